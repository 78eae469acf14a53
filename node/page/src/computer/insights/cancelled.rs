//! Contracts that the person cancelled, and the warning that a payment followed.

use allod_api::CancelledJson;
use allod_messages::{
    insights::figures::{day, warning},
    rights::path,
};
use maud::html;

use crate::framework::{Item, Locale, Rank};

/// A payment after the end is news for this many days, so that a monthly statement still brings it in time.
const DEBIT_DAYS: i64 = 60;
/// A cancellation is news until the contract's last day, and for at least this many days.
const CANCELLED_DAYS: i64 = 14;

/// Says when a contract was cancelled, and when it ends.
pub fn dates(locale: &Locale, cancelled: &CancelledJson) -> String {
    let last = cancelled.last_day.as_ref().map(|last| locale.date_text(day(last))).unwrap_or_default();
    let (sent, sure) = (locale.date_text(day(&cancelled.sent)), u64::from(cancelled.sure));
    locale.text(msg!("insights-cancelled-when", sent, last, sure))
}

/// Returns a news item for each contract that is ending, or that was paid after its end.
pub fn news(locale: &Locale, all: &[CancelledJson]) -> Vec<Item> {
    let item = |one: &CancelledJson| {
        if one.debit.as_ref().is_some_and(|debit| day(&debit.date) >= locale.day_ahead(-DEBIT_DAYS)) {
            let line = html! { (dates(locale, one)) " " (locale.say("insights-debit-check")) };
            let item = Item::new(Rank::Waits, html! { (warning(locale, one)?) }, path(&one.request), line);
            return Some(item.notice(locale.text("insights-notice-debit"), locale.text("insights-debit-check")));
        }
        let is_ending = one.last_day.as_ref().is_some_and(|last| day(last) >= locale.day_ahead(0));
        let title = locale.say(msg!("insights-cancelled", name = &one.company));
        (is_ending || day(&one.sent) >= locale.day_ahead(-CANCELLED_DAYS))
            .then(|| Item::new(Rank::Ends, title, path(&one.request), html! { (dates(locale, one)) }))
    };
    all.iter().filter_map(item).collect()
}
