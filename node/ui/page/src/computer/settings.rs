//! The parts of Settings for a company, for assistants, and for the export with the original files.

use std::io;

use allod_api::ZIP_FORMAT;
use allod_filing::export::{Archive, ArchiveChunk};
use axum::body::Body;
use futures::stream;
use maud::{Html, ToHtml, html};

use crate::{
    framework::{PageContext, PageResult, parts::*},
    screens::settings::{attached, export_row},
};

/// The screens of a company's settings: each one's path, and the id of its name.
const COMPANY_SETTINGS: [(&str, &str); 9] = [
    (super::app_address::IN_SETTINGS, "app-page-title"),
    ("/staff", "staff-title"),
    ("/audit", "audit-title"),
    ("/systems", "systems-title"),
    ("/shop/terms", "page-serve-terms"),
    ("/shop/recipients", "page-settings-firm-recipients"),
    ("/shop/domain", "page-serve-site"),
    (super::checkout::HERE, "page-checkout"),
    ("/shop/leak", "page-serve-leak"),
];

/// Renders the cards that only a computer has.
pub fn render_cards(context: &PageContext) -> Html {
    let links = COMPANY_SETTINGS.map(|(path, name)| Row::plain(link_to(path, name)));
    html! {
        @if context.is_company() { (Card::new("page-settings-firm").part(rows(links))) }
        (super::assistants::setting())
    }
}

/// Renders the row of the export that includes the original files.
pub fn render_export_row() -> Html {
    export_row(ZIP_FORMAT, "page-leaving-do").to_html()
}

/// Sends everything as an archive, with the original files.
pub async fn with_originals(context: &PageContext) -> PageResult {
    let archive = Archive::begin(&context.client, None)
        .await
        .map_err(|error| context.error_screen(&error))?;
    let pieces = stream::try_unfold(archive, |mut archive| async move {
        match archive.next().await {
            Ok(ArchiveChunk::Bytes(bytes)) => Ok(Some((bytes, archive))),
            Ok(ArchiveChunk::End(_)) => Ok(None),
            Err(_) => Err(io::Error::from(io::ErrorKind::UnexpectedEof)),
        }
    });
    Ok(attached(
        ZIP_FORMAT,
        "application/zip",
        Body::from_stream(pieces),
    ))
}
