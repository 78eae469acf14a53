//! What Today says about bills: those that are due soon, those that just came, and those that wait.

use allod_api::{BillState, DOCUMENT_NEW_DAYS, DocumentJson, ListDocuments, Subtype, Text};
use allod_client::ClientError;
use allod_finance::days_between;
use allod_messages::{bills::Worded, insights::figures::parse_number};
use itertools::Itertools;
use maud::{Markup, Render, html};
use rust_decimal::Decimal;

use crate::framework::{
    NewsContext, NewsItem, Rank, news::interleave_by_sender, parts::*, timestamp_of,
};

/// A bill is pressing from a week before its due day, so that one visit a week misses none, until
/// two weeks after. From then on it is only counted.
const DUE_DAYS: std::ops::RangeInclusive<i64> = -14..=7;
/// A bill that is older than this is no news, even if its mail was just copied into the mailbox.
const NEW_AGE_MAX_DAYS: i64 = 45;
/// A bill without a warning is listed from this many days before its due day.
const AHEAD_DAYS: i64 = 31;
/// How many bills of each sort get a line of their own. Those with a warning are a sort, so they
/// displace no others.
const NAMED_MAX: usize = 20;
const DUE: &str = "/documents?due=true";

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let all = reader
        .list_first_page(ListDocuments::new().current(true))
        .await?;
    let locale = locale();
    let (sound, mut doubtful): (Vec<_>, Vec<_>) = all.iter().partition(|bill| !needs_a_check(bill));
    let sound = sound
        .into_iter()
        .map(|one| Worded::new(one, &locale))
        .sorted_by_cached_key(|bill| bill.due_day())
        .collect_vec();

    // A stranger chooses the due day of such a bill, but not when it arrived. Unconfirmed senders
    // share one turn.
    doubtful.sort_by_key(|bill| &bill.received);
    let doubtful = interleave_by_sender(doubtful, |bill| bill.sender.as_text());
    let doubtful = doubtful
        .into_iter()
        .map(|one| Worded::new(one, &locale))
        .collect_vec();
    let mut items = Vec::from_iter(summary(&sound, &doubtful));
    let others = all
        .iter()
        .filter(|one| other_news(one).is_some())
        .sorted_by_key(|one| std::cmp::Reverse(&one.received));
    let others = interleave_by_sender(others, |one| one.sender.as_text())
        .into_iter()
        .take(NAMED_MAX);
    items.extend(others.filter_map(|one| other_item(&Worded::new(one, &locale))));
    let mut more_due = Vec::new();
    let mut more_new = Vec::new();

    for bills in [&sound, &doubtful] {
        let mut due = 0;
        let mut new = 0;
        for bill in bills {
            let is_ahead = is_to_pay(bill)
                && days_left(bill).is_some_and(|days| (0..=AHEAD_DAYS).contains(&days));
            if (is_pressing(bill) || is_ahead) && due < NAMED_MAX {
                due += 1;
                items.push(item(reader, bill));
            } else if is_new(bill) && !is_pressing(bill) && new < NAMED_MAX {
                new += 1;
                items.push(item(reader, bill));
            } else if is_ahead || days_left(bill).is_some_and(|days| days <= *DUE_DAYS.end()) {
                more_due.push(bill);
            } else if is_new(bill) {
                more_new.push(bill);
            }
        }
    }

    let waiting = sound
        .iter()
        .chain(&doubtful)
        .filter(|one| one.waiting)
        .collect();
    let are_old = more_due
        .iter()
        .all(|bill| days_left(bill).is_some_and(|days| days < *DUE_DAYS.start()));
    let due_title = if are_old {
        "documents-news-old"
    } else {
        "documents-news-more-due"
    };

    for (bills, rank, title, line, link) in [
        (more_due, Rank::Due, due_title, "documents-news-see", DUE),
        (
            more_new,
            Rank::NewBill,
            "documents-news-more-new",
            "documents-news-see",
            "/documents",
        ),
        (
            waiting,
            Rank::Waits,
            "documents-news-waiting",
            "documents-waiting-why",
            "/documents?waiting=true",
        ),
    ] {
        let item = NewsItem::new(rank, msg!(title, count = bills.len()), link, line)
            .done_label("page-today-ignore");
        let item = if bills.iter().all(|bill| !bill.warnings.is_empty()) {
            item.untrusted()
        } else {
            item
        };
        if !bills.is_empty() {
            items.push(item.cause(bills.iter().map(|bill| bill.id()).join(" ")));
        }
    }
    Ok(items)
}

/// Whether a bill has a warning, or may be one that is counted already.
fn needs_a_check(bill: &DocumentJson) -> bool {
    !bill.warnings.is_empty() || bill.maybe_part_of.is_some()
}

/// The rank and the title of a document that asks for no payment, and is news all the same.
fn other_news(one: &DocumentJson) -> Option<(Rank, &'static str)> {
    match one.subtype {
        Some(Subtype::PriceNotice) => Some((Rank::Dearer, "documents-news-price")),
        Some(Subtype::Unread) => Some((Rank::NewBill, "documents-news-unread")),
        _ if one.state == BillState::Credit => Some((Rank::NewBill, "documents-news-back")),
        _ => one
            .reminded
            .as_ref()
            .map(|_| (Rank::NewBill, "documents-news-reminded")),
    }
}

fn other_item(one: &Worded<'_>) -> Option<NewsItem> {
    let (rank, title) = other_news(one)?;
    // Anybody can take a company's name, so the sender stands beside it.
    let line = html! {
        @if one.subtype == Some(Subtype::Unread) { (quoted(&one.title)) " " } @else { (one.line()) }
        @if one.state == BillState::None {
            (one.say(if one.sender.is_some() { "documents-news-sent-by" } else { "documents-warning-unconfirmed" }))
        }
    };
    let item = NewsItem::new(rank, one.say(title), one.path(), line)
        .cause(one.left.as_text())
        .done_label("page-today-ignore");

    Some(
        if one.warnings.is_empty() && (one.sender.is_some() || one.state != BillState::None) {
            item
        } else {
            item.untrusted()
        },
    )
}

/// Says what is to pay within a week, overdue bills included. A bill with a warning is in no total.
fn summary(sound: &[Worded<'_>], doubtful: &[Worded<'_>]) -> Option<NewsItem> {
    sound
        .iter()
        .chain(doubtful)
        .find(|bill| bill.state == BillState::Due)?;
    let today = locale().day_ahead(0);
    let last = locale().day_ahead(*DUE_DAYS.end());
    let is_owed = |bill: &&Worded<'_>| {
        let is_in_time = |due| due <= last && (today <= due || days_left(bill).is_some());
        bill.state == BillState::Due && bill.due_day().is_some_and(is_in_time)
    };
    let (debited, to_pay): (Vec<&Worded<'_>>, Vec<_>) = sound
        .iter()
        .filter(is_owed)
        .partition(|bill| bill.direct_debit);
    let late = to_pay
        .iter()
        .filter(|bill| bill.due_day() < Some(today))
        .count();
    let unchecked = doubtful.iter().filter(is_owed).count();

    let line = html! {
        @if !to_pay.is_empty() { (msg!("documents-week-pay", amount = total(&to_pay), count = to_pay.len())) " " }
        @if late > 0 { (msg!("documents-week-late", count = late)) " " }
        @if !debited.is_empty() { (msg!("documents-week-debited", amount = total(&debited))) " " }
        @if unchecked > 0 { (msg!("documents-week-check", count = unchecked)) }
        @if to_pay.len() + debited.len() + unchecked == 0 { (say("documents-week-none")) }
    };
    Some(NewsItem::new(Rank::Summary, "documents-week", DUE, line))
}

/// The field that says how much is to pay.
fn owed_field(bill: &Worded<'_>) -> &'static str {
    if bill.left.is_some() && bill.state != BillState::Paid {
        "left"
    } else {
        "amount"
    }
}

fn owed(bill: &Worded<'_>) -> Decimal {
    parse_number(bill.field_value(owed_field(bill)).unwrap_or_default())
}

/// Adds up each currency, and says so if a part of the total is a guess.
fn total(bills: &[&Worded<'_>]) -> Markup {
    let amounts = bills
        .iter()
        .map(|bill| (bill.currency.as_deref().unwrap_or_default(), owed(bill)));
    let sums = amounts
        .into_grouping_map()
        .fold(Decimal::ZERO, |sum, _, amount| sum.saturating_add(amount));
    let value = bold(join_short_list(
        sums.into_iter()
            .sorted()
            .map(|(currency, sum)| locale().money(sum, currency)),
    ));
    let is_guess =
        |bill: &&Worded<'_>| bill.is_guessed(owed_field(bill)) || bill.is_guessed("direct_debit");
    if bills.iter().any(is_guess) {
        say(msg!("documents-guessed", value))
    } else {
        value
    }
}

/// Whether Allod may ask the user to pay it. One that seems to be a direct debit could get paid
/// twice.
fn is_to_pay(bill: &Worded<'_>) -> bool {
    bill.state == BillState::Due && !needs_a_check(bill) && !bill.direct_debit
}

/// The days until its due day, unless it is sure that the user need not pay it.
fn days_left(bill: &Worded<'_>) -> Option<i64> {
    let is_debited = bill.direct_debit && !bill.is_guessed("direct_debit");
    if bill.state != BillState::Due || is_debited {
        return None;
    }
    let due = bill.due_day()?;
    Some(days_between(bill.locale.day_ahead(0), due))
}

fn is_pressing(bill: &Worded<'_>) -> bool {
    days_left(bill).is_some_and(|days| DUE_DAYS.contains(&days))
}

fn is_new(bill: &Worded<'_>) -> bool {
    let age = |day| days_between(day, bill.locale.day_ahead(0));
    let came = timestamp_of(&bill.received).and_then(|at| bill.locale.local_date(at));
    let written = bill
        .date
        .as_ref()
        .or(bill.due.as_ref())
        .and_then(|date| date.parse().ok());
    bill.is_bill_or_credit()
        && other_news(bill).is_none()
        && !(bill.state == BillState::Paid
            && (bill.marked_paid || bill.is_settled() || !bill.papers.is_empty()))
        && came.is_some_and(|day| age(day) <= DOCUMENT_NEW_DAYS)
        && written.is_none_or(|day| age(day) <= NEW_AGE_MAX_DAYS)
}

fn item(reader: &NewsContext, bill: &Worded<'_>) -> NewsItem {
    let (rank, title, notice) = match (is_pressing(bill), is_to_pay(bill)) {
        (true, true) => (
            Rank::Due,
            "documents-news-due",
            Some("documents-notice-due"),
        ),
        (true, false) => (Rank::Waits, "documents-news-check", None),
        _ if is_new(bill) => (
            Rank::NewBill,
            "documents-news-new",
            Some("documents-notice-new"),
        ),
        _ => (Rank::NewBill, "documents-news-due", None),
    };

    let mut item = NewsItem::new(rank, bill.say(title), bill.path(), bill.line())
        .deadline(days_left(bill).and(bill.due_day()))
        .money(if bill.state == BillState::Paid {
            Decimal::ZERO
        } else {
            owed(bill)
        })
        .cause(bill.warning_ids().join(" "))
        // "Done" could be taken for "paid".
        .done_label("page-today-ignore");

    if let Some(amount) = bill.shown(owed_field(bill)) {
        item = item.trailing_text(bold(amount.render()));
    }

    if is_to_pay(bill) {
        item = item.without_done_button().action_control(html! {
            form method="post" action=(reader.form_action(bill.path() + "/paid")) {
                (hidden_field("then", "/"))
                (main_button("documents-mark-paid"))
            }
        });
    }

    match notice {
        // A notification has no room for a warning, so a bill with one gets none.
        _ if !bill.warnings.is_empty() => item.untrusted(),
        Some(id) => item.notification(id, "documents-notice-line"),
        None => item,
    }
}
