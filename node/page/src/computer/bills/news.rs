//! What Today says about bills: what is owed, each bill that is late, due soon or new, and what has
//! to be checked.

use std::cmp::Reverse;

use allod_api::{BillState, DOCUMENT_NEW_DAYS, ListDocuments, Subtype, Text};
use allod_client::ClientError;
use itertools::Itertools;
use maud::{Markup, html};

use super::{
    bill::{
        Bill, LIST_PATH, Status, TrustedSenders, WAITING_PATH, join_with_dots, render_optional,
    },
    senders::{NewSender, summarise},
    totals::{Sum, Totals},
};
use crate::framework::{NewsContext, NewsItem, Rank, bdi, news::interleave_by_sender, parts::*};

/// A bill is pressing from a week before its due day, so that one visit a week misses none.
const PRESSING_DAYS: i64 = 7;
/// A bill without a warning is listed from this many days before its due day.
const AHEAD_DAYS: i64 = 31;
/// A bill that is older than this is no news, even if its mail was just copied into the mailbox.
const NEW_AGE_MAX_DAYS: i64 = 45;
/// How many bills of each sort get a row of their own. Those with a warning are a sort, so they
/// displace no others.
const NAMED_MAX: usize = 20;
const SENDERS_PATH: &str = "/documents#senders";

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let current = reader
        .list_first_page(ListDocuments::new().current(true))
        .await?;
    // A forgery can imitate a sender of long ago, and a bill in doubt need not be a current one.
    let documents = reader.list_first_page(ListDocuments::new()).await?;
    let trusted = TrustedSenders::among(&documents);
    let locale = locale();
    let all_bills = Bill::assess_all(&documents, &trusted, &locale);
    let bills = Bill::assess_all(&current, &trusted, &locale);

    let mut items = Vec::new();
    if !all_bills.is_empty() {
        items.extend(Totals::of(&all_bills).main_figures().map(NewsItem::figure));
    }
    items.extend(build_trusted_items(reader, &bills));
    // It is the first of its kind, so that it is never folded away.
    items.extend(build_senders_item(&all_bills));
    items.extend(build_doubtful_items(&bills));
    items.extend(build_other_items(&bills));
    items.extend(build_waiting_item(&bills));
    Ok(items)
}

/// The days until its due day, unless it is sure that the person need not pay it.
fn days_to_pay(bill: &Bill<'_>) -> Option<i64> {
    let is_debited = bill.direct_debit && !bill.is_guessed("direct_debit");
    if bill.state != BillState::Due || is_debited {
        return None;
    }
    bill.days_left()
}

fn is_pressing(bill: &Bill<'_>) -> bool {
    days_to_pay(bill).is_some_and(|days| days <= PRESSING_DAYS)
}

fn is_new(bill: &Bill<'_>) -> bool {
    let written = bill
        .date
        .as_ref()
        .or(bill.due.as_ref())
        .and_then(|date| date.parse().ok());
    let is_dealt_with = bill.state == BillState::Paid
        && (bill.marked_paid || bill.is_settled() || !bill.papers.is_empty());

    bill.is_bill_or_credit()
        && !is_dealt_with
        && !is_other_news(bill)
        && bill
            .arrival_day()
            .is_some_and(|day| bill.age_of(day) <= DOCUMENT_NEW_DAYS)
        && written.is_none_or(|day| bill.age_of(day) <= NEW_AGE_MAX_DAYS)
}

/// Whether it has a warning, or may be a bill that is counted already.
fn needs_a_check(bill: &Bill<'_>) -> bool {
    !bill.warnings.is_empty() || bill.maybe_part_of.is_some()
}

/// Begins the item of one document.
fn begin_item(rank: Rank, bill: &Bill<'_>, line: Markup) -> NewsItem {
    let item = NewsItem::new(rank, bdi(&bill.listed_name()), bill.path(), line)
        .icon(Icon::Bill)
        .matter(format!("bill/{}", bill.id()))
        .cause(bill.warning_ids().join(" "));
    if bill.warnings.is_empty() && !bill.is_only_claimed() {
        item
    } else {
        item.untrusted()
    }
}

fn render_amount(bill: &Bill<'_>) -> Markup {
    render_optional(bill.formatted(bill.main_field()))
}

/// Returns an item for each bill without a warning that is late, due soon or new.
fn build_trusted_items(reader: &NewsContext, bills: &[Bill<'_>]) -> Vec<NewsItem> {
    let is_ahead = |bill: &Bill<'_>| {
        bill.is_to_pay() && days_to_pay(bill).is_some_and(|days| days <= AHEAD_DAYS)
    };
    let current = bills
        .iter()
        .filter(|bill| {
            !needs_a_check(bill) && (is_pressing(bill) || is_ahead(bill) || is_new(bill))
        })
        .sorted_by_cached_key(|bill| bill.due_day());
    let (overdue, others): (Vec<&Bill<'_>>, _) =
        current.partition(|bill| bill.status == Status::Overdue);

    let mut items = Vec::new();
    for (rank, bills) in [(Rank::Unpaid, overdue), (Rank::NewBill, others)] {
        let (named, rest) = bills.split_at(bills.len().min(NAMED_MAX));
        items.extend(named.iter().map(|bill| build_trusted_item(reader, bill)));
        if !rest.is_empty() {
            let name = msg!("documents-news-more", count = rest.len());
            let item = NewsItem::new(
                rank,
                name,
                LIST_PATH,
                Sum::of(rest.iter().copied()).render_amounts(),
            );
            items.push(item.cause(rest.iter().map(|bill| bill.id()).join(" ")));
        }
    }
    items
}

fn build_trusted_item(reader: &NewsContext, bill: &Bill<'_>) -> NewsItem {
    let rank = match bill.status {
        Status::Overdue => Rank::Unpaid,
        Status::ToPay if is_pressing(bill) => Rank::Due,
        // It only seems to be a direct debit.
        _ if is_pressing(bill) => Rank::Waits,
        _ => Rank::NewBill,
    };
    let mut item = begin_item(rank, bill, render_trusted_line(bill));
    if days_to_pay(bill).is_some() {
        item = item.deadline(bill.due_day());
    }
    if bill.state != BillState::Paid {
        item = item.money(bill.main_amount());
    }

    let (tone, state) = match (bill.days_left(), bill.formatted("due")) {
        (Some(days), _) if bill.is_surely_late() => (
            Tone::Bad,
            say(msg!("documents-days-late", count = days.unsigned_abs())),
        ),
        (_, Some(day)) if bill.state == BillState::Due => {
            (Tone::Plain, say(msg!("request-due", day)))
        }
        _ => bill.status_tag(),
    };
    item = item.tag(tone, state);

    if bill.is_to_pay() {
        item = item.without_done_button().action_control(html! {
            form method="post" action=(reader.form_action(bill.path() + "/paid")) {
                (hidden_field("then", "/"))
                (row_button("documents-mark-paid", bdi(bill.name())))
            }
        });
    }

    match rank {
        Rank::Unpaid | Rank::Due => {
            item.notification("documents-notice-due", "documents-notice-line")
        }
        Rank::NewBill if is_new(bill) => {
            item.notification("documents-notice-new", "documents-notice-line")
        }
        _ => item,
    }
}

fn render_trusted_line(bill: &Bill<'_>) -> Markup {
    let what = match bill.formatted(bill.main_field()) {
        Some(amount) if bill.is_to_pay() => say(msg!("documents-news-left", amount)),
        Some(amount) if bill.status == Status::DirectDebit => say(msg!(
            "documents-news-debit",
            amount,
            guesses = u64::from(bill.is_guessed("direct_debit"))
        )),
        _ => join_with_dots([html! { (bill.type_name()) }, render_amount(bill)]),
    };
    let caveat = html! {
        @if bill.is_guessed("paid_by") {
            (say("documents-may-be-paid"))
        } @else if bill.is_unchecked() {
            (say("documents-unchecked"))
        }
    };
    join_with_dots([what, caveat])
}

/// Returns an item for each bill that has to be checked, other than those of new senders. None
/// causes a notification, which has no room for a warning.
fn build_doubtful_items(bills: &[Bill<'_>]) -> Vec<NewsItem> {
    // A stranger chooses the due day of such a bill, but not when it arrived. Unconfirmed senders
    // share one turn.
    let current = bills
        .iter()
        .filter(|bill| needs_a_check(bill) && bill.status != Status::NewSender)
        .filter(|bill| is_pressing(bill) || is_new(bill))
        .sorted_by_cached_key(|bill| bill.received.clone());
    let current = interleave_by_sender(current, |bill| bill.sender.as_text());

    let mut items = current
        .iter()
        .take(NAMED_MAX)
        .map(|bill| build_check_item(bill))
        .collect_vec();
    let count = current.len().saturating_sub(NAMED_MAX);
    if count > 0 {
        let name = msg!("documents-news-more", count);
        let item = NewsItem::new(Rank::Waits, name, LIST_PATH, "documents-new-senders-hint");
        items.push(item.cause(count).untrusted());
    }
    items
}

fn rank_of_doubtful(bill: &Bill<'_>) -> Rank {
    if is_pressing(bill) || bill.status == Status::Scam {
        Rank::Waits
    } else {
        Rank::NewBill
    }
}

fn build_check_item(bill: &Bill<'_>) -> NewsItem {
    let reason = if bill.status == Status::Scam {
        bill.render_suspicion()
    } else if bill.warnings.is_empty() {
        say("documents-short-maybe-part")
    } else {
        html! { (bill.short_warnings()) }
    };
    let (tone, state) = bill.status_tag();

    let mut item = begin_item(
        rank_of_doubtful(bill),
        bill,
        join_with_dots([render_amount(bill), reason]),
    )
    .tag(tone, state)
    .action(bill.path(), "documents-review");
    if days_to_pay(bill).is_some() {
        item = item.deadline(bill.due_day()).money(bill.main_amount());
    }
    if bill.status == Status::Scam {
        item = item.icon(Icon::Warning);
    }
    item
}

/// Returns the one item about all new senders with unpaid bills, unless those are all direct debits
/// that are no news. Its place depends on no day or amount, and it causes no notification.
fn build_senders_item(all_bills: &[Bill<'_>]) -> Option<NewsItem> {
    let mut bills = all_bills.to_vec();
    bills.retain(|bill| bill.status == Status::NewSender && bill.is_uncounted());
    let pressing_count = bills.iter().filter(|bill| is_pressing(bill)).count();
    if pressing_count == 0 && bills.iter().all(|bill| bill.direct_debit && !is_new(bill)) {
        return None;
    }

    let senders = NewSender::group(bills.iter().copied());
    let item = if let [sender] = &senders[..] {
        let name = bdi(&sender.first().listed_name());
        NewsItem::new(Rank::Waits, name, sender.path(), sender.render_summary())
            .tag(Tone::Ask, "documents-tag-new-sender")
            .action(sender.first().path(), "documents-review")
    } else {
        let name = msg!("documents-news-senders", count = senders.len());
        let names = join_short_names(senders.iter().map(|sender| sender.first().listed_name()));
        let line = join_with_dots([names, summarise(&bills)]);
        NewsItem::new(Rank::Waits, name, SENDERS_PATH, line)
            .tag(Tone::Ask, "documents-tag-check")
            .action(SENDERS_PATH, "documents-review")
    };

    let payable = bills.iter().filter(|bill| days_to_pay(bill).is_some());
    let deadline = payable.filter_map(|bill| bill.due_day()).min();
    let ids = bills.iter().map(|bill| bill.id()).join(" ");
    let cause = format!("{pressing_count} {ids}");
    Some(item.deadline(deadline).cause(cause).untrusted())
}

/// Whether it asks for no payment, and can be news all the same.
fn is_other_news(bill: &Bill<'_>) -> bool {
    matches!(bill.subtype, Some(Subtype::PriceNotice | Subtype::Unread))
        || bill.state == BillState::Credit
        || bill.reminded.is_some()
}

fn build_other_items(bills: &[Bill<'_>]) -> Vec<NewsItem> {
    let current = bills.iter().filter(|bill| is_other_news(bill));
    let current = current.sorted_by_cached_key(|bill| Reverse(bill.received.clone()));
    let current = interleave_by_sender(current, |bill| bill.sender.as_text());
    current
        .into_iter()
        .take(NAMED_MAX)
        .map(build_other_item)
        .collect()
}

fn build_other_item(bill: &Bill<'_>) -> NewsItem {
    let (rank, line) = match bill.subtype {
        Some(Subtype::PriceNotice) => (Rank::Dearer, bill.say("documents-news-price")),
        Some(Subtype::Unread) => (
            Rank::NewBill,
            say(msg!("documents-news-unread", title = &bill.title)),
        ),
        _ if bill.state == BillState::Credit => (Rank::NewBill, bill.say("documents-news-back")),
        _ => (Rank::NewBill, say("documents-news-reminded")),
    };

    let item = begin_item(rank, bill, line)
        .icon(Icon::Mail)
        .cause(bill.left.as_text());
    if bill.is_in_doubt() {
        let (tone, state) = bill.status_tag();
        return item.tag(tone, state);
    }
    item
}

fn build_waiting_item(bills: &[Bill<'_>]) -> Option<NewsItem> {
    let waiting = bills.iter().filter(|bill| bill.waiting).collect_vec();
    if waiting.is_empty() {
        return None;
    }

    let line = msg!("documents-news-waiting", count = waiting.len());
    let item = NewsItem::new(Rank::Waits, "documents-place", WAITING_PATH, line)
        .action(WAITING_PATH, "documents-review")
        .cause(waiting.iter().map(|bill| bill.id()).join(" "));
    if waiting.iter().all(|bill| !bill.warnings.is_empty()) {
        return Some(item.untrusted());
    }
    Some(item)
}
