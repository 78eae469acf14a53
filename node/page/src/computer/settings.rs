//! The parts of Settings for a company, for assistants, and for the export with the original files.

use std::io;

use allod_api::ZIP_FORMAT;
use allod_client::files::{Archive, ArchiveChunk};
use axum::body::Body;
use futures::stream;
use maud::{Markup, html};

use crate::{
    framework::{PageContext, PageResult, parts::*},
    screens::settings::attached,
};

pub fn sections(context: &PageContext) -> Markup {
    html! {
        @if context.is_company() {
            section.part {
                (subheading("page-settings-firm"))
                ul.ledger {
                    li { h3 { (link_to("/staff", "staff-title")) } (paragraph("staff-setting-how")) }
                    li { h3 { (link_to("/audit", "audit-title")) } (paragraph("audit-lead")) }
                    li { h3 { (link_to("/systems", "systems-title")) } (paragraph("systems-lead")) }
                    @for name in ["terms", "recipients", "domain", "leak"] {
                        li {
                            h3 { a href={ "/shop/" (name) } { (say(format!("page-settings-firm-{name}"))) } }
                            p { (say(format!("page-settings-firm-{name}-how"))) }
                        }
                    }
                }
            }
        }
        (super::assistants::setting())
    }
}

pub fn export_link() -> Markup {
    link_line(
        format!("/settings/everything?format={ZIP_FORMAT}"),
        "page-leaving-do",
    )
}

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
