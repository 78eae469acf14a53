//! Says when a loan lapses, on the lender's screens and on the company's.
//!
//! A loan lapses if the company hears nothing from the lender for too long.
//! It has not ended: it can be read again as soon as the two are in contact.

use std::time::Duration;

use allod_api::GrantJson;
use allod_messages::locale::timestamp_of;
use allod_protocol::model::time::Timestamp;
use allod_text::time_text::now;
use maud::{Html, html};

use super::{context::PageContext, parts::*};

/// How long before a lapse the company is warned. A computer that runs renews its leases at
/// least twice a day, so only a silent customer comes this close.
const COMPANY_WARNED_FOR: Duration = Duration::from_hours(3 * 24);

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
pub fn line(lapses: Option<Timestamp>) -> Html {
    let id = if is_past(lapses) {
        "lapse-past"
    } else {
        "lapse-ahead"
    };
    html! { @if let Some(day) = lapses { span.hint.lapse { (msg!(id, day)) } } }
}

/// Works like [`line`] for a loan of the person's own. A computer renews its loans by itself, so it
/// only speaks of a lapse that has happened.
pub fn line_for_lender(context: &PageContext, lapses: Option<Timestamp>) -> Html {
    html! { @if context.is_phone() || is_past(lapses) { (line(lapses)) } }
}

/// Whether a company should know of this lapse, because it is near or has happened.
pub fn is_near(lapses: Option<Timestamp>) -> bool {
    lapses.is_some_and(|at| at < now().after(COMPANY_WARNED_FOR))
}

/// Works like [`line`] for a customer's loan, whose lapse is only named once it [is near](is_near).
pub fn line_for_company(lapses: Option<Timestamp>) -> Html {
    html! { @if is_near(lapses) { (line(lapses)) } }
}

/// Renders the tag "Lapsed" once this time has come.
pub fn state_tag(lapses: Option<Timestamp>) -> Html {
    html! { @if is_past(lapses) { (tag(Tone::Bad, "lapse-tag")) } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_company_is_warned_only_of_a_customer_who_has_been_silent() {
        let day = Duration::from_secs(86_400);
        assert!(!is_near(None));
        assert!(!is_near(Some(now().after(6 * day))));
        assert!(is_near(Some(now().after(2 * day))));
        assert!(is_near(Some(now().before(day))));
    }
}
