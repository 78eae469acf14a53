//! What Today says about bills: what is owed, each open bill, and the questions about them.
//!
//! The row of an open bill can be postponed but not dismissed, so Today never says that there is
//! nothing to do while one is open.

use std::{cmp::Reverse, collections::HashSet};

use allod_api::{
    BillState, DOCUMENT_NEW_DAYS, ListDocuments, ListSenders, OwedJson, SenderJson, ShowOwed,
    ShowStatements, Standing, Subtype, Text,
};
use allod_client::ClientError;
use allod_household_wording::bills::id_of;
use allod_messages::{Message, figures::parse_day};
use allod_page::framework::{
    NewsContext, NewsItem, Rank, bdi, news::interleave_by_sender, parts::*,
};
use itertools::Itertools;
use maud::{Html, html};

use super::{
    bill::{Bill, LIST_PATH, Status, WAITING_PATH, join_with_dots, render_optional},
    questions::{self, EARLIER_PATH, STATEMENTS_MAX},
    senders, totals,
};
use crate::screens::statements;

/// A bill is pressing from a week before its due day, so that one visit a week misses none.
const PRESSING_DAYS: i64 = 7;
/// A bill that is due later than this asks nothing of the person yet.
const AHEAD_DAYS: i64 = 31;
/// A bill that is older than this is not news, even if its mail was just copied into the mail
/// account.
const NEW_AGE_MAX_DAYS: i64 = 45;
/// How many bills of each sort get a row of their own. Those in doubt are a sort, so they displace
/// no others.
const NAMED_MAX: usize = 20;
/// How many new senders their row names.
const SENDERS_NAMED_MAX: usize = 3;
const SENDERS_PATH: &str = "/documents#senders";

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let current = reader
        .list_first_page(ListDocuments::new().current(true))
        .await?;
    let owed = reader.call(ShowOwed::new()).await?;
    let mut senders = Vec::new();
    if current
        .iter()
        .any(|bill| bill.standing == Standing::Unanswered)
    {
        senders = reader.list_first_page(ListSenders::new()).await?;
    }
    let locale = locale();
    let bills = Bill::all(&current, &locale);

    let mut items = Vec::new();
    if !bills.is_empty() || owed.earlier.count > 0 {
        let figures = totals::main_figures(&owed);
        items.extend(figures.into_iter().map(NewsItem::figure));
    }
    items.extend(build_counted_items(reader, &bills));
    // It is the first of its kind, so that it is never folded away.
    items.extend(build_senders_item(senders, &bills));
    items.extend(build_earlier_item(&owed));
    items.extend(load_statement_items(reader, &owed).await?);
    items.extend(build_doubtful_items(&bills));
    items.extend(build_other_items(&bills));
    items.extend(build_waiting_item(&bills));
    Ok(items)
}

/// The days until its due day, unless it is sure that the person need not pay it.
fn days_to_pay(bill: &Bill<'_>) -> Option<i64> {
    let is_debited = bill.direct_debit && !bill.is_guessed("direct_debit") && !bill.overdue;
    if bill.state != BillState::Due || is_debited {
        return None;
    }
    bill.days_left()
}

fn is_pressing(bill: &Bill<'_>) -> bool {
    let Some(days) = days_to_pay(bill) else {
        return false;
    };
    // What seems to be a direct debit may only lack its statement once its day has passed.
    days <= PRESSING_DAYS && (days >= 0 || bill.status != Status::DirectDebit)
}

fn is_new(bill: &Bill<'_>) -> bool {
    let written = bill
        .date
        .as_ref()
        .or(bill.due.as_ref())
        .and_then(|date| date.parse().ok());
    let is_dealt_with = bill.state == BillState::Paid
        && (bill.marked_paid || bill.is_settled() || !bill.documents.is_empty());

    bill.is_bill_or_credit()
        && !is_dealt_with
        && !is_other_news(bill)
        && bill
            .arrival_day()
            .is_some_and(|day| bill.age_of(day) <= DOCUMENT_NEW_DAYS)
        && written.is_none_or(|day| bill.age_of(day) <= NEW_AGE_MAX_DAYS)
}

/// Begins the item of one document. A document that may change a bill shares that bill's row.
fn begin_item(rank: Rank, bill: &Bill<'_>, line: Html) -> NewsItem {
    let matter = match &bill.maybe_part_of {
        Some(whole) if bill.status != Status::Suspect => id_of(&whole.document),
        _ => bill.id(),
    };
    let item = NewsItem::new(rank, bdi(&bill.listed_name()), bill.path(), line)
        .icon(Icon::Bill)
        .matter(format!("bill/{matter}"))
        .cause(format!("{:?} {}", bill.status, bill.changes.len()));

    let item = if bill.state == BillState::Due {
        item.without_done_button()
    } else {
        item
    };
    if bill.is_owed() || bill.is_trusted() && !bill.in_doubt {
        item
    } else {
        item.untrusted()
    }
}

fn render_amount(bill: &Bill<'_>) -> Html {
    render_optional(bill.formatted(bill.main_field()))
}

/// Returns the items of the bills that are in the total, and of those that came paid.
fn build_counted_items(reader: &NewsContext, bills: &[Bill<'_>]) -> Vec<NewsItem> {
    let mut overdue = Vec::new();
    let mut others = Vec::new();
    let mut debits = Vec::new();
    for bill in bills.iter().sorted_by_cached_key(|bill| bill.due_day()) {
        match bill.status {
            Status::Overdue => overdue.push(bill),
            Status::ToPay => others.push(bill),
            Status::DirectDebit if is_new(bill) || is_pressing(bill) || is_changed(bill) => {
                others.push(bill)
            }
            Status::DirectDebit => debits.push(bill),
            Status::Paid if is_new(bill) && bill.is_trusted() => others.push(bill),
            _ => {}
        }
    }

    let questioned: HashSet<&str> = bills
        .iter()
        .filter(|document| document.status == Status::ToCheck)
        .filter_map(|document| Some(document.maybe_part_of.as_ref()?.document.as_str()))
        .collect();
    let summary = count_bills_to_pay(bills);
    let mut items = Vec::new();
    for (rank, bills) in [(Rank::Unpaid, overdue), (Rank::NewBill, others)] {
        let (named, rest) = bills.split_at(bills.len().min(NAMED_MAX));
        for bill in named {
            let is_questioned = questioned.contains(bill.document.as_str());
            let mut item = build_counted_item(reader, bill, is_questioned);
            if is_worth_notifying(bill) {
                item = item.notification(summary.clone(), notification_line(bill));
            }
            items.push(item);
        }
        if !rest.is_empty() {
            let name = say(msg!("documents-news-more", count = rest.len()));
            items.push(build_shared_item(rank, name, rest));
        }
    }

    if !debits.is_empty() {
        let name = say(msg!("documents-news-debits", count = debits.len()));
        items.push(build_shared_item(Rank::Ends, name, &debits));
    }
    items
}

/// The title of the one notification that all bills share, such as "6 bills to pay, 2 overdue".
fn count_bills_to_pay(bills: &[Bill<'_>]) -> String {
    let count = bills.iter().filter(|bill| bill.is_to_pay()).count();
    let overdue = bills.iter().filter(|bill| bill.is_surely_late()).count();
    say_text(msg!("documents-notice-count", count, overdue))
}

/// The line of that notification, which says when the statements end.
fn notification_line(bill: &Bill<'_>) -> Message {
    match bill.as_of.as_deref().map(parse_day) {
        Some(end) => msg!("documents-notice-as-of", day = bill.locale.date_text(end)),
        None => "documents-notice-line".into(),
    }
}

fn is_worth_notifying(bill: &Bill<'_>) -> bool {
    bill.is_to_pay() && (is_pressing(bill) || is_new(bill))
}

fn is_changed(bill: &Bill<'_>) -> bool {
    !bill.changes.is_empty()
}

/// Returns one item for several open bills.
fn build_shared_item(rank: Rank, name: Html, bills: &[&Bill<'_>]) -> NewsItem {
    let names = join_short_names(bills.iter().map(|bill| bill.listed_name()).unique());
    NewsItem::new(rank, name, LIST_PATH, names)
        .icon(Icon::Bill)
        .cause(bills.iter().map(|bill| bill.id()).join(" "))
        .without_done_button()
}

/// Returns a bill's item. It `is_questioned` if another document would change it after the person's
/// yes.
fn build_counted_item(reader: &NewsContext, bill: &Bill<'_>, is_questioned: bool) -> NewsItem {
    let is_far = days_to_pay(bill).is_some_and(|days| days > AHEAD_DAYS);
    let rank = match bill.status {
        Status::Overdue => Rank::Unpaid,
        Status::ToPay if is_pressing(bill) || bill.due.is_none() => Rank::Due,
        // It only seems to be a direct debit.
        _ if is_pressing(bill) => Rank::Waits,
        _ if is_far && !is_new(bill) => Rank::Ends,
        _ => Rank::NewBill,
    };
    let mut item = begin_item(rank, bill, render_counted_line(bill, is_questioned));
    if days_to_pay(bill).is_some() {
        item = item.deadline(bill.due_day());
    }
    if bill.state != BillState::Paid {
        item = item.money(bill.main_amount());
    }

    let (tone, state) = match (bill.days_left(), bill.formatted("due")) {
        (Some(days), _) if bill.is_surely_late() => (Tone::Bad, say(bill.lateness(days))),
        (_, Some(day)) if bill.state == BillState::Due && !bill.awaits_statement => {
            (Tone::Plain, say(msg!("request-due", day)))
        }
        _ => bill.status_tag(),
    };
    item = item.tag(tone, state);

    if bill.lacks_due_day() {
        item = item.menu_link(bill.due_day_path(), "documents-add-due");
    }
    if bill.is_to_pay() && is_questioned {
        item = item.action(bill.path(), "documents-review");
    } else if bill.is_to_pay() {
        item = item.action_control(html! {
            form method="post" action=(reader.form_action(bill.path() + "/paid")) {
                (hidden_field("then", "/"))
                (row_button("documents-mark-paid", bdi(&bill.listed_name())))
            }
        });
    }

    item
}

fn render_counted_line(bill: &Bill<'_>, is_questioned: bool) -> Html {
    let what = match bill.formatted(bill.main_field()) {
        Some(amount) if bill.awaits_statement => {
            let day = bill.formatted("due").unwrap_or_default();
            say(msg!("statements-was-due", amount, day))
        }
        Some(amount) if bill.is_to_pay() => match &bill.later {
            Some(later) => {
                let later = bill.own_money(later);
                say(msg!("documents-news-instalment", amount, later))
            }
            None => say(msg!("documents-news-left", amount)),
        },
        Some(amount) if bill.status == Status::DirectDebit => say(msg!(
            "documents-news-debit",
            amount,
            guesses = u64::from(bill.is_guessed("direct_debit"))
        )),
        _ => join_with_dots([html! { (bill.type_name()) }, render_amount(bill)]),
    };
    let caveat = html! {
        @if is_questioned {
            (say("documents-may-change"))
        } @else if let Some(id) = bill.payment_note_id() {
            (say(id))
        } @else if bill.is_unchecked() {
            (say("documents-unchecked"))
        }
    };
    let warnings = html! { (bill.short_warnings()) };
    join_with_dots([what, bill.render_last_change(), warnings, caveat])
}

/// Returns an item for each bill that is suspect or has to be checked. None causes a notification,
/// which has no room for a warning.
fn build_doubtful_items(bills: &[Bill<'_>]) -> Vec<NewsItem> {
    // A stranger chooses the due day of such a bill, but not when it arrived. Unconfirmed senders
    // share one turn.
    let current = bills
        .iter()
        .filter(|bill| matches!(bill.status, Status::Suspect | Status::ToCheck))
        .sorted_by_cached_key(|bill| (bill.status, bill.received.clone()));
    let current = interleave_by_sender(current, |bill| bill.sender.as_text());

    let mut items = current
        .iter()
        .take(NAMED_MAX)
        .map(|bill| build_check_item(bill))
        .collect_vec();
    let count = current.len().saturating_sub(NAMED_MAX);
    if count > 0 {
        let name = msg!("documents-news-more", count);
        let item = NewsItem::new(Rank::Waits, name, LIST_PATH, "documents-not-counted");
        items.push(item.cause(count).untrusted());
    }
    items
}

fn build_check_item(bill: &Bill<'_>) -> NewsItem {
    let line = join_with_dots([render_amount(bill), bill.render_doubt()]);
    let (tone, state) = bill.status_tag();

    let mut item = begin_item(Rank::Waits, bill, line)
        .tag(tone, state)
        .action(bill.path(), "documents-review");
    if days_to_pay(bill).is_some() {
        item = item.deadline(bill.due_day()).money(bill.main_amount());
    }
    if bill.status == Status::Suspect {
        item = item.icon(Icon::Warning);
    }
    item
}

/// Returns the one item about those of the `asked` senders that have current bills. Its place
/// depends on no day or amount, and it causes no notification.
fn build_senders_item(mut asked: Vec<SenderJson>, bills: &[Bill<'_>]) -> Option<NewsItem> {
    let is_asked_about = |bill: &&Bill<'_>| {
        bill.status == Status::NewSender
            || bill.status == Status::Paid && bill.standing == Standing::Unanswered
    };
    let bills = bills.iter().filter(is_asked_about).collect_vec();
    let ids: HashSet<&str> = bills.iter().map(|bill| bill.sender_id.as_text()).collect();
    // Several are counted as Bills counts them, with those that have a warning of their own.
    let count = asked.len().max(ids.len());
    asked.retain(|sender| ids.contains(sender.id.as_str()));
    let has_open_bill = bills.iter().any(|bill| bill.state == BillState::Due);
    if asked.is_empty() && !has_open_bill {
        return None;
    }

    let mut item = if let [sender] = &asked[..] {
        build_sender_item(sender)
    } else {
        let name = msg!("documents-news-senders", count);
        let names = bills.iter().map(|bill| bill.listed_name()).unique();
        let names = names.take(SENDERS_NAMED_MAX).collect_vec();
        let more = count.saturating_sub(names.len());
        let names = html! {
            @if more == 0 {
                (join_short_names(&names))
            } @else {
                @for (index, name) in names.iter().enumerate() { @if index > 0 { ", " } (bdi(name)) }
                " " (msg!("senders-and-more", count = more))
            }
        };
        NewsItem::new(Rank::Waits, name, SENDERS_PATH, names)
            .tag(Tone::Ask, "documents-tag-check")
            .action(SENDERS_PATH, "documents-review")
    };
    if has_open_bill {
        item = item.without_done_button();
    }

    let payable = bills.iter().filter(|bill| days_to_pay(bill).is_some());
    let deadline = payable.filter_map(|bill| bill.due_day()).min();
    let cause = bills.iter().map(|bill| bill.id()).join(" ");
    Some(item.deadline(deadline).cause(cause).untrusted())
}

fn build_sender_item(sender: &SenderJson) -> NewsItem {
    let path = senders::path_of(sender);
    let line = senders::render_summary(sender);
    NewsItem::new(Rank::Waits, senders::question(sender), &path, line)
        .tag(Tone::Ask, "documents-tag-new-sender")
        .action(&path, "documents-review")
}

/// Returns one item for all earlier bills.
fn build_earlier_item(owed: &OwedJson) -> Option<NewsItem> {
    if owed.earlier.count == 0 {
        return None;
    }

    let name = questions::earlier_question(owed);
    let line = questions::render_earlier_summary(owed);
    let item = NewsItem::new(Rank::Waits, name, EARLIER_PATH, line)
        .action(EARLIER_PATH, "documents-review")
        .cause(owed.earlier.count);
    Some(item.without_done_button())
}

/// Returns an item for each collected statement. If a newer statement is needed, the first of them
/// stands at the top, and shares the row of the request for one.
async fn load_statement_items(
    reader: &NewsContext,
    owed: &OwedJson,
) -> Result<Vec<NewsItem>, ClientError> {
    if owed.statements.is_empty() {
        return Ok(Vec::new());
    }
    let is_needed = reader.call(ShowStatements::new()).await?.needed;

    let mut items = Vec::new();
    for statement in owed.statements.iter().take(STATEMENTS_MAX) {
        let is_first = is_needed && items.is_empty();
        let rank = if is_first {
            Rank::Outdated
        } else {
            Rank::Waits
        };
        let name = questions::statement_question(statement);
        let line = questions::statement_summary(statement);
        let path = questions::statement_path(&statement.id);
        let yes = html! {
            form method="post" action=(reader.form_action(path)) {
                (hidden_field("then", "/"))
                (row_button("documents-statement-yes", bdi(&statement.name)))
            }
        };

        let mut item = NewsItem::new(rank, name, "/import", line)
            .icon(Icon::Question)
            .action_control(yes)
            .cause(format!("{} {}", statement.id, statement.bills))
            .untrusted();
        if is_first {
            item = item.matter(statements::MATTER);
        }
        items.push(item);
    }
    Ok(items)
}

/// Whether it asks for no payment, and can be news all the same.
fn is_other_news(bill: &Bill<'_>) -> bool {
    match bill.status {
        Status::Credit => true,
        Status::Paid => {
            bill.reminded.is_some()
                || bill.may_be_paid_twice()
                || is_changed(bill) && !bill.marked_paid
        }
        Status::NoBill => matches!(bill.subtype, Some(Subtype::PriceNotice | Subtype::Unread)),
        _ => false,
    }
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
        Some(Subtype::PriceNotice) if bill.standing != Standing::Confirmed => (
            Rank::Dearer,
            join_with_dots([
                bill.say("documents-news-price"),
                say("documents-short-unconfirmed"),
            ]),
        ),
        Some(Subtype::PriceNotice) => (Rank::Dearer, bill.say("documents-news-price")),
        Some(Subtype::Unread) => (
            Rank::NewBill,
            say(msg!("documents-news-unread", title = &bill.title)),
        ),
        _ if bill.state == BillState::Credit => (
            Rank::NewBill,
            join_with_dots([bill.say("documents-news-back"), bill.render_last_change()]),
        ),
        _ if bill.may_be_paid_twice() => (Rank::Waits, bill.say("documents-maybe-paid-twice")),
        _ if bill.reminded.is_some() => (Rank::NewBill, say("documents-news-reminded")),
        _ => (
            Rank::NewBill,
            join_with_dots([say("documents-settled"), bill.render_last_change()]),
        ),
    };
    begin_item(rank, bill, line).icon(Icon::Mail).cause(format!(
        "{} {}",
        bill.left.as_text(),
        bill.changes.len()
    ))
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
    if waiting.iter().any(|bill| bill.is_trusted()) {
        return Some(item);
    }
    Some(item.untrusted())
}
