//! The part of a customer's screen that shows and records a check of their age.

use allod_api::{CHECK_KIND, GiveToPeer, ListAgeChecks, PeerJson};
use allod_protocol::step::command::PeerState;
use maud::{Markup, html};
use serde_json::{Map, Value};

use super::{below, open};
use crate::framework::{
    FormData, PageContext, PageError, PageResult, Routes, customer_path, parts::*, redirect,
};

pub fn routes() -> Routes {
    Routes::new().post("/customers/{id}/age", record)
}

pub async fn section(context: &PageContext, peer: &PeerJson) -> Result<Markup, PageError> {
    let checks = context
        .list_first_page(ListAgeChecks::new(&peer.id))
        .await?;
    Ok(html! {
        section.part #age {
            (subheading("checked-title"))
            @if let Some(newest) = checks.first() {
                @let day = newest.on.parse().map(|day| locale().date_text(day)).unwrap_or_default();
                (bold_line(msg!(if newest.over_18 { "checked-over" } else { "checked-under" }, day)))
            } @else {
                (paragraph("checked-none"))
            }
            @if peer.state == PeerState::Paired {
                (context.actions_form(below(peer, "age"), html! {
                    (value_button("over_18", "true", "checked-seen-over"))
                    (value_button("over_18", "false", "checked-seen-under"))
                }))
            }
        }
    })
}

async fn record(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    let here = customer_path(&peer.id);
    let day = locale().day_ahead(0).to_string();
    let Ok(is_over) = sent.value("over_18").parse::<bool>() else {
        return Ok(redirect(&here));
    };

    // One record for each day, so that the other button undoes a slip.
    let record = format!("{CHECK_KIND}/{}.{day}", peer.id);
    let fields: [(_, Value); 3] = [
        ("over_18", is_over.into()),
        ("how", "document".into()),
        ("on", day.into()),
    ];
    let fields = Map::from_iter(fields.map(|(name, value)| (name.to_owned(), value)));
    context
        .call_or_redirect(GiveToPeer::new(&peer.id, record, fields), &here)
        .await?;
    Ok(context.redirect_with_success(&here, say_about("checked-saved", &peer.peer)))
}
