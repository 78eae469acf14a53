//! What Today says about bills: those that are due soon, those that just came, and those that wait.

use allod_api::{BillState, DOCUMENT_NEW_DAYS, ListDocuments};
use allod_client::ClientError;
use allod_core::finance::days_between;
use allod_messages::bills::Worded;
use maud::{Render, html};

use crate::framework::{Item, Rank, Reader, parts::*, time};

/// A bill is on Today from a week before its due day, so that one visit a week misses none, until two weeks after.
/// From then on it is only counted.
const DUE_DAYS: std::ops::RangeInclusive<i64> = -14..=7;
/// A bill that is older than this is no news, even if its mail was just copied into the mailbox.
const NEW_AGE_MAX_DAYS: i64 = 45;
/// How many bills of each sort get a line of their own.
const NAMED_MAX: usize = 3;

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let all = reader.items(ListDocuments::new().current(true)).await?;
    let locale = locale();
    let (mut due, mut new): (Vec<_>, Vec<_>) = all.iter().map(|one| Worded::new(one, &locale)).partition(is_pressing);
    let is_overdue = |bill: &&Worded<'_>| days_left(bill).is_some_and(|days| days < *DUE_DAYS.start());
    let overdue = new.iter().filter(is_overdue).count();
    new.retain(is_new);
    // A stranger must not push a real bill out of sight.
    due.sort_by_key(|bill| (!bill.warnings.is_empty(), bill.due_day()));
    new.sort_by_key(|bill| !bill.warnings.is_empty());

    let mut items: Vec<Item> = due.iter().take(NAMED_MAX).map(|bill| due_item(reader, bill)).collect();
    let new_item = |bill| item(bill, Rank::NewBill, "documents-news-new", Some("documents-notice-new"));
    items.extend(new.iter().take(NAMED_MAX).map(new_item));
    let more_due =
        due.len().saturating_sub(NAMED_MAX) + overdue - new.iter().take(NAMED_MAX).filter(is_overdue).count();
    let more_new = new.len().saturating_sub(NAMED_MAX);
    let waiting = all.iter().filter(|one| one.waiting).count();
    for (count, rank, title, line, link) in [
        (more_due, Rank::Waits, "documents-news-more-due", "documents-news-see", "/documents?due=true"),
        (more_new, Rank::NewBill, "documents-news-more-new", "documents-news-see", "/documents"),
        (waiting, Rank::Waits, "documents-news-waiting", "documents-waiting-why", "/documents?waiting=true"),
    ] {
        items.extend((count > 0).then(|| Item::new(rank, msg!(title, count), link, line)));
    }
    Ok(items)
}

/// The days until its due day, unless it is sure that the user need not pay it.
fn days_left(bill: &Worded<'_>) -> Option<i64> {
    let is_debited = bill.direct_debit && !bill.is_guessed("direct_debit");
    let due = bill.due_day().filter(|_| bill.state == BillState::Due && !is_debited)?;
    Some(days_between(bill.locale.day_ahead(0), due))
}

fn is_pressing(bill: &Worded<'_>) -> bool {
    days_left(bill).is_some_and(|days| DUE_DAYS.contains(&days))
}

fn is_new(bill: &Worded<'_>) -> bool {
    let age = |day| days_between(day, bill.locale.day_ahead(0));
    let came = time(&bill.received).and_then(|at| bill.locale.local_date(at));
    let written = bill.date.as_ref().or(bill.due.as_ref()).and_then(|date| date.parse().ok());
    bill.is_bill_or_credit()
        && came.is_some_and(|day| age(day) <= DOCUMENT_NEW_DAYS)
        && written.is_none_or(|day| age(day) <= NEW_AGE_MAX_DAYS)
}

fn item(bill: &Worded<'_>, rank: Rank, title: &str, notice: Option<&'static str>) -> Item {
    let mut item = Item::new(rank, bill.say(title), bill.path(), bill.line());
    if let Some(amount) = bill.shown("amount") {
        item = item.end(amount.render());
    }
    match notice {
        // A notification has no room for a warning, so a bill with one gets none.
        Some(id) if bill.warnings.is_empty() => item.notice(id, "documents-notice-line"),
        _ => item,
    }
}

fn due_item(reader: &Reader, bill: &Worded<'_>) -> Item {
    // Calling a bill due that seems to be a direct debit could get it paid twice.
    if !bill.warnings.is_empty() || bill.direct_debit {
        let look = second_button_to(bill.path(), "documents-look");
        return item(bill, Rank::Waits, "documents-news-check", None).actions(look);
    }
    let paid = html! {
        form method="post" action=(reader.to(bill.path() + "/paid")) {
            (hidden_field("then", "/"))
            (second_button("documents-mark-paid"))
        }
    };
    item(bill, Rank::Due, "documents-news-due", Some("documents-notice-due")).actions(paid)
}
