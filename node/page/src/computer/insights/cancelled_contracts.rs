//! Contracts that the user cancelled, and the warning that a payment followed.

use allod_api::CancelledJson;
use allod_messages::{
    insights::figures::{late_debit_warning, parse_day},
    rights::path,
};
use maud::{Render, html};

use super::amounts::{date, is_within};
use crate::framework::{NewsItem, Rank, parts::*};

/// A payment after the end is news for this many days, so that a monthly statement still brings it
/// in time.
const DEBIT_DAYS: i64 = 60;
/// A cancellation is news until the contract's last day, and for at least this many days.
const CANCELLED_DAYS: i64 = 14;

/// Says when a contract was cancelled, and when it ends.
pub fn dates(cancelled: &CancelledJson) -> String {
    let last = cancelled.last_day.as_deref().map(date).unwrap_or_default();
    say_text(msg!(
        "insights-cancelled-when",
        sent = date(&cancelled.sent),
        last,
        sure = u64::from(cancelled.sure)
    ))
}

/// Returns a news item for each contract that is ending, or that was paid after its end.
pub fn news(all: &[CancelledJson]) -> Vec<NewsItem> {
    let item = |one: &CancelledJson| {
        if let Some(debit) = one
            .debit
            .as_ref()
            .filter(|debit| is_within(&debit.date, DEBIT_DAYS))
        {
            let line = html! { (dates(one)) " " (say("insights-debit-check")) };
            let item = NewsItem::new(
                Rank::Waits,
                late_debit_warning(&locale(), one)?.render(),
                path(&one.request),
                line,
            );
            return Some(
                item.money(&debit.amount)
                    .cause(&debit.date)
                    .notification("insights-notice-debit", "insights-debit-check"),
            );
        }

        let is_ending = one.last_day.as_ref().is_some_and(|last| is_within(last, 0));
        let title = msg!("insights-cancelled", name = &one.company);
        let item = NewsItem::new(Rank::Ends, title, path(&one.request), dates(one).render())
            .cause(&one.sent);
        (is_ending || is_within(&one.sent, CANCELLED_DAYS))
            .then(|| item.deadline(one.last_day.as_deref().map(parse_day)))
    };
    all.iter().filter_map(item).collect()
}
