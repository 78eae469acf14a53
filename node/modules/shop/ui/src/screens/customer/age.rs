//! The part of a customer's screen that shows and records a check of their age.

use allod_api::{CHECK_KIND, GiveToPeer, ListAgeChecks, PeerJson};
use allod_page::framework::{
    FormData, PageContext, PageError, PageResult, Routes, customer_names::petname_text,
    customer_path, parts::*, redirect,
};
use allod_protocol::step::command::PeerState;
use maud::{Html, html};
use serde_json::{Map, Value};

use super::{load_customer, subpath};

pub fn routes() -> Routes {
    Routes::new().post("/customers/{id}/age", save_check)
}

/// Fetches and renders the result of the newest check.
pub async fn load_newest(context: &PageContext, peer: &PeerJson) -> Result<Html, PageError> {
    let checks = context
        .list_first_page(ListAgeChecks::new(&peer.id))
        .await?;
    let Some(newest) = checks.first() else {
        return Ok(muted_text("checked-none"));
    };

    let result = if newest.over_18 {
        tag(Tone::Good, "checked-over")
    } else {
        tag(Tone::Bad, "checked-under")
    };
    let day = newest
        .on
        .parse()
        .map(|day| locale().date_text(day))
        .unwrap_or_default();
    Ok(html! { (result) " " span.hint { (msg!("checked-day", day)) } })
}

/// Renders the disclosure in which a check is recorded.
pub fn render_form(context: &PageContext, peer: &PeerJson) -> Html {
    if peer.state != PeerState::Paired {
        return Html::default();
    }

    let form = context.part_form(
        subpath(peer, "age"),
        html! {
            (footnote("checked-how"))
            div.actions {
                (value_button("over_18", "true", "checked-over"))
                (value_button("over_18", "false", "checked-under"))
            }
        },
    );
    html! { details.fold #age { summary { (say("checked-check")) } (form) } }
}

async fn save_check(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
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
    Ok(context.redirect_with_success(&here, say_about("checked-saved", &petname_text(&peer))))
}
