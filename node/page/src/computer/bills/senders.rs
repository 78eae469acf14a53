//! The question about each new sender, and what a bill's screen says about its warnings.

use allod_api::{BillWarning, ConfirmDocument, Url};
use allod_messages::{
    Message,
    bills::{Worded, id_of},
};
use itertools::Itertools;
use maud::{Markup, Render, html};

use super::{
    bill::{Bill, LIST_PATH, Status, has_sender_warning, join_with_dots, render_optional},
    totals::Sum,
};
use crate::framework::{FormData, PageContext, PageResult, bdi, parts::*};

/// How many new senders the list of bills asks about.
const QUESTIONS_MAX: usize = 20;
/// A sender with no unpaid bill is asked about for this many days after its last one.
const ASKED_DAYS: i64 = 60;

/// The bills of one sender that the person has neither confirmed nor paid.
pub struct NewSender<'b> {
    /// The most urgent first. There is at least one.
    pub bills: Vec<Bill<'b>>,
}

impl<'b> NewSender<'b> {
    /// Groups bills by their sender. Those who wrote first come first, since no stranger can choose
    /// that.
    pub fn group(bills: impl IntoIterator<Item = Bill<'b>>) -> Vec<Self> {
        let groups = bills
            .into_iter()
            .into_group_map_by(|bill| bill.issuer().to_owned());
        let groups = groups.into_iter().sorted_by_cached_key(|(issuer, bills)| {
            (
                bills.iter().map(|bill| bill.received.clone()).min(),
                issuer.clone(),
            )
        });

        let senders = groups.map(|(_, mut bills)| {
            bills.sort_by_key(|bill| bill.status);
            Self { bills }
        });
        senders.collect()
    }

    pub fn first(&self) -> &Bill<'b> {
        &self.bills[0]
    }

    /// The screen of its only bill, or the list of its bills.
    pub fn path(&self) -> String {
        match &self.bills[..] {
            [bill] => bill.path(),
            _ => Url::new(LIST_PATH)
                .with_param("sender", self.first().issuer())
                .as_str()
                .to_owned(),
        }
    }

    /// Renders what it sent, and under which name.
    pub fn render_summary(&self) -> Markup {
        join_with_dots([summarise(&self.bills), self.first().render_claim()])
    }
}

/// Renders the number, the sum and a day of new senders' bills. If some are unpaid, it leaves out
/// the others.
pub fn summarise(bills: &[Bill<'_>]) -> Markup {
    let has_unpaid = bills.iter().any(Bill::is_uncounted);
    let shown = bills
        .iter()
        .filter(|bill| bill.is_uncounted() || !has_unpaid)
        .collect_vec();
    let unpaid = shown.iter().filter(|bill| bill.is_uncounted());
    let first_due = unpaid.filter_map(|bill| bill.due_day()).min();
    let first_due = first_due.map(|day| locale().date_text(day));

    if let [bill] = shown[..] {
        let amount = render_optional(bill.formatted(bill.main_field()));
        let due = first_due.map(|day| say(msg!("documents-due-on", day)));
        return join_with_dots([amount, due.unwrap_or_default()]);
    }

    let last_day = shown.iter().filter_map(|bill| bill.day()).max();
    let when = match (first_due, last_day) {
        (Some(day), _) => say(msg!("documents-first-due", day)),
        (None, Some(day)) => say(msg!("documents-latest", day = locale().date_text(day))),
        (None, None) => Markup::default(),
    };
    let count = say(msg!("documents-count", count = shown.len()));
    let sum = Sum::of(shown.into_iter().filter(|bill| bill.amount.is_some()));
    join_with_dots([count, sum.render_amounts(), when])
}

/// Renders a card with one question for each new sender.
pub fn render_questions(bills: &[Bill<'_>]) -> Card {
    let is_asked_about = |bill: &Bill<'_>| {
        bill.status == Status::NewSender
            || bill.day().is_some_and(|day| bill.age_of(day) <= ASKED_DAYS)
    };
    let unconfirmed = bills
        .iter()
        .filter(|bill| has_sender_warning(bill) && bill.is_bill_or_credit());
    let mut senders = NewSender::group(
        unconfirmed
            .filter(|bill| bill.status != Status::Scam)
            .copied(),
    );
    senders.retain(|sender| sender.bills.iter().any(is_asked_about));

    let build_row = |sender: &NewSender<'_>| {
        let first = sender.first();
        Row::new(link_to(sender.path(), question(first)))
            .badge(icon_badge(Tone::Ask, Icon::Question))
            .line(sender.render_summary())
            .action(row_link(
                first.path(),
                "documents-review",
                bdi(&first.listed_name()),
            ))
    };
    let card = Card::new("documents-new-senders")
        .id("senders")
        .hint("documents-new-senders-hint")
        .part(rows(senders.iter().take(QUESTIONS_MAX).map(build_row)));

    if senders.len() > QUESTIONS_MAX {
        return card.footer(link_to(
            Url::new(LIST_PATH).with_param("all", "true"),
            "page-see-all",
        ));
    }
    card
}

/// What the person has to find out about a bill with a warning.
fn question(bill: &Bill<'_>) -> Message {
    let is_named_like_payee = bill.warnings.contains(&BillWarning::UnknownSender);
    match &bill.sender {
        _ if !has_sender_warning(bill) => Message::from("documents-ask-account"),
        Some(sender) if is_named_like_payee => {
            msg!("documents-ask-belongs", sender, name = bill.name())
        }
        None if bill.is_only_claimed() => msg!("documents-ask-really", name = bill.name()),
        _ => msg!("documents-ask-known", sender = bill.issuer()),
    }
}

/// Renders the notice above a possible scam.
pub fn render_scam_notice(bill: &Bill<'_>) -> Notice {
    let text = html! {
        @if bill.imitated.is_some() { (bill.render_suspicion()) ". " }
        @if bill.has_other_account() { (bill.say("documents-warning-account")) " " }
        (say("documents-advice"))
    };
    Notice::warning(text).title("documents-scam-title")
}

/// Renders the card in which the person confirms a bill with a warning.
pub fn render_confirmation(context: &PageContext, bill: &Bill<'_>) -> Markup {
    if bill.warnings.is_empty() {
        return Markup::default();
    }

    let warnings = html! { @for id in bill.warning_ids() { (bill.say(id)) " " } };
    let consequence = paragraph(bill.say(bill.confirming_id()));
    let action = bill.path() + "/confirm";
    let card = if bill.status == Status::Scam {
        let fields = html! { (paragraph(warnings)) (consequence) };
        Card::untitled().part(context.folded_form(
            "documents-scam-genuine",
            action,
            "documents-confirm-do",
            fields,
        ))
    } else {
        let text = html! { p { (warnings) @if bill.is_alarming() { (say("documents-advice")) } } };
        let form = context.folded_form(
            "documents-confirm-open",
            action,
            "documents-confirm-do",
            consequence,
        );
        Card::new(question(bill)).padded(text).part(form)
    };
    card.id("warnings").render()
}

pub async fn confirm(context: PageContext, id: String, form: FormData) -> PageResult {
    let undo = form.has("undo");
    let document = context
        .call(ConfirmDocument::new(id_of(&id)).undo(undo))
        .await?;

    let locale = locale();
    let bill = Worded::new(&document, &locale);
    let message = bill.say(if undo {
        "documents-unconfirmed"
    } else {
        "documents-confirmed"
    });
    Ok(context.redirect_with_success(bill.path(), message))
}
