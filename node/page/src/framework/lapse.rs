//! Says when a loan lapses, on the lender's screens and on the company's.
//!
//! A loan that is kept up to date lapses if the company hears nothing from the lender for too long.
//! It has not ended: it can be read again as soon as the two are in contact.

use allod_api::GrantJson;
use allod_messages::locale::timestamp_of;
use allod_protocol::model::time::Timestamp;
use allod_text::time_text::now;
use maud::{Markup, html};

use super::{context::PageContext, parts::*};

/// When the first of these grants lapses or lapsed, if one does before its end.
pub fn first<'g>(grants: impl IntoIterator<Item = &'g GrantJson>) -> Option<Timestamp> {
    grants
        .into_iter()
        .filter_map(|grant| timestamp_of(&grant.lapses))
        .min()
}

/// Whether this time of a lapse has come.
pub fn is_past(lapses: Option<Timestamp>) -> bool {
    lapses.is_some_and(|at| at < now())
}

/// Renders the sentence with the day on which a loan lapses or lapsed. It is empty without one.
pub fn line(lapses: Option<Timestamp>) -> Markup {
    let id = if is_past(lapses) {
        "lapse-past"
    } else {
        "lapse-ahead"
    };
    html! { @if let Some(day) = lapses { span.hint.lapse { (msg!(id, day)) } } }
}

/// Works like [`line`] for a loan of the person's own. A computer renews its loans by itself, so it
/// only speaks of a lapse that has happened.
pub fn line_for_lender(context: &PageContext, lapses: Option<Timestamp>) -> Markup {
    html! { @if context.is_phone() || is_past(lapses) { (line(lapses)) } }
}

/// Renders the tag "Lapsed" once this time has come.
pub fn state_tag(lapses: Option<Timestamp>) -> Markup {
    html! { @if is_past(lapses) { (tag(Tone::Bad, "lapse-tag")) } }
}
