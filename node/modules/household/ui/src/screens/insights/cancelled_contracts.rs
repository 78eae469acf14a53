//! Contracts that the user cancelled, and the warning that a payment followed.

use allod_api::CancelledJson;
use allod_messages::{Message, figures::parse_day, rights};
use allod_page::{
    computer::amounts::{date, is_within, money},
    framework::{NewsItem, Rank, bdi, parts::*},
    rights::summary::contract_matter,
};

/// A payment after the end is news for this many days, so that a monthly statement still brings it
/// in time.
const DEBIT_DAYS: i64 = 60;
/// A cancellation is news until the contract's last day, and for at least this many days.
const CANCELLED_DAYS: i64 = 14;

/// Says when a contract ends, or else when it was cancelled.
pub fn describe_end(cancelled: &CancelledJson) -> Message {
    match &cancelled.last_day {
        Some(day) => msg!(
            "contracts-ends",
            day = date(day),
            sure = u64::from(cancelled.sure)
        ),
        None => msg!("contracts-notice-given", day = date(&cancelled.sent)),
    }
}

/// Says that a payment followed the cancellation, if one did.
pub fn describe_late_debit(cancelled: &CancelledJson) -> Option<Message> {
    let debit = cancelled.debit.as_ref()?;
    Some(msg!(
        "contracts-charged-after",
        amount = money(&debit.amount, &debit.currency),
        day = date(&debit.date)
    ))
}

/// Returns a news item if the contract is ending, or was paid after its end.
pub fn build_item(cancelled: &CancelledJson) -> Option<NewsItem> {
    let begin_item = |rank, line: Message| {
        NewsItem::new(
            rank,
            bdi(&cancelled.company),
            rights::path(&cancelled.request),
            line,
        )
        .icon(Icon::Contract)
        .matter(contract_matter(&cancelled.company))
    };

    if let Some(debit) = cancelled
        .debit
        .as_ref()
        .filter(|debit| is_within(&debit.date, DEBIT_DAYS))
    {
        let item = begin_item(Rank::Waits, describe_late_debit(cancelled)?)
            .money(&debit.amount)
            .cause(&debit.date)
            .notification("insights-notice-debit", "insights-debit-check");
        return Some(item);
    }

    let is_ending = cancelled
        .last_day
        .as_ref()
        .is_some_and(|last| is_within(last, 0));
    if !is_ending && !is_within(&cancelled.sent, CANCELLED_DAYS) {
        return None;
    }

    let item = begin_item(Rank::Ends, describe_end(cancelled))
        .tag(Tone::Plain, "contracts-cancelled")
        .cause(&cancelled.sent)
        .deadline(cancelled.last_day.as_deref().map(parse_day));
    Some(item)
}
