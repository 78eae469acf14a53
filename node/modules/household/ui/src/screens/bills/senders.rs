//! The question about each sender, its three answers, and what a bill's screen says about its
//! warnings.

use std::collections::HashSet;

use allod_api::{
    AnswerSender, BillWarning, CompanyJson, ConfirmDocument, DocumentJson, ListCompanies,
    ListSenders, OddBillJson, SenderJson, SenderKind, ShowSender, Standing, Text, UndoSenderAnswer,
    Url,
};
use allod_household_wording::{
    bills::{Worded, id_of},
    senders::{accounts, evidence, odd_account, terms_of, warnings},
};
use allod_page::{
    computer::amounts::money,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, Select, bdi, call_with_index,
        company_path, labelled_control, parts::*,
    },
};
use maud::{Html, ToHtml, html};

use super::{
    bill::{LIST_PATH, document_path, render_optional, show_below_list},
    correction::render_way_to_pay,
    harmless_senders,
};
use crate::screens::forms::undo_button;

pub use allod_household_wording::senders::question;

const PATH: &str = "/senders";
/// How many senders a card asks about. Anybody can add more.
const QUESTIONS_MAX: usize = 5;
/// How many companies the field for another company suggests.
const SUGGESTED_MAX: usize = 300;

pub fn routes() -> Routes {
    Routes::new()
        .get(PATH, show_all)
        .get_post("/senders/{id}", show_one, answer)
        .post("/documents/{id}/confirm", confirm)
}

/// The path of a sender's screen.
pub fn path_of(sender: &SenderJson) -> String {
    Url::new(PATH).segment(&sender.id).as_str().to_owned()
}

/// Renders how many bills a sender has unpaid, their sum and their first due day. With none, it
/// counts all of its documents.
pub fn render_summary(sender: &SenderJson) -> Html {
    let locale = locale();
    let count = sender.unpaid.count;
    let first_due = sender.first_due.as_ref().and_then(|day| day.parse().ok());
    html! {
        @if count > 0 {
            (msg!("senders-unpaid", count))
        } @else {
            (msg!("senders-documents", count = sender.documents))
        }
        @for sum in &sender.unpaid.amounts { " · " (bdi(&money(&sum.amount, &sum.currency))) }
        @if let Some(day) = first_due { " · " (msg!("senders-due", count, day = locale.date_text(day))) }
    }
}

/// Builds the row that leads to a sender's question, or to its answer.
pub fn question_row(sender: &SenderJson) -> Row {
    let mut row = Row::new(link_to(path_of(sender), question(sender))).line(render_summary(sender));
    let count = sender.odd_bills.len();
    if count > 0 {
        row = row.line(html! { span.late { (msg!("senders-odd-count", count)) } });
    }

    match sender.standing {
        Standing::Confirmed if !sender.asks_terms => row.badge(letter_badge(&sender.company)),
        Standing::Scam => row.badge(icon_badge(Tone::Plain, Icon::Warning)),
        Standing::Unanswered if sender.suspect && sender.is_suspect_itself() => row
            .badge(icon_badge(Tone::Danger, Icon::Warning))
            .tag(Tone::Danger, "documents-tag-scam"),
        Standing::Unanswered | Standing::Confirmed => row
            .badge(icon_badge(Tone::Ask, Icon::Question))
            .action(row_link(
                path_of(sender),
                "senders-answer",
                question(sender),
            )),
    }
}

fn build_questions(senders: &[SenderJson]) -> Card {
    let (harmless, mut others): (Vec<_>, Vec<_>) = senders.iter().partition(|it| it.harmless);
    let mut questions = Vec::new();
    if harmless.len() > 1 {
        questions.push(harmless_senders::build_row(&harmless));
    } else {
        others = senders.iter().collect();
    }

    // A suspect sender's bills have their own red rows, so it displaces no other question.
    others.sort_by_key(|sender| sender.is_suspect_itself());
    questions.extend(others.into_iter().take(QUESTIONS_MAX).map(question_row));
    Card::with_count("senders-new", senders.len())
        .id("senders")
        .hint("senders-new-hint")
        .part(rows(questions))
}

/// Renders the open questions, and the way to all senders.
pub async fn render_questions(context: &PageContext) -> Result<Html, PageError> {
    let senders = context.list_optional(ListSenders::new()).await?;
    let to_all = link_to(PATH, "senders-all");
    if senders.is_empty() {
        return Ok(footnote(to_all));
    }
    Ok(build_questions(&senders).footer(to_all).to_html())
}

/// Renders the open questions about senders that may be the company with this id.
pub async fn render_questions_about(context: &PageContext, id: &str) -> Result<Html, PageError> {
    let senders = context
        .list_optional(ListSenders::new().company(id))
        .await?;
    Ok(build_questions(&senders).to_html())
}

async fn show_all(context: PageContext) -> PageResult {
    let mut senders = call_with_index(&context, ListSenders::new().all(true))
        .await?
        .items;
    // A file that needed no question has no sender to speak of.
    senders.retain(|sender| sender.kind != SenderKind::File || sender.answered || sender.is_open());
    senders.sort_by_key(|sender| !sender.is_open());

    let content = if senders.is_empty() {
        empty_state(Icon::Mail, "senders-none", Html::default())
    } else {
        rows(context.current_page(&senders).iter().map(question_row))
    };
    show_below_list(
        &context,
        "senders-all",
        html! {
            (headline("senders-all"))
            (Card::untitled().part(content).footer(context.pager(senders.len())))
        },
    )
}

async fn show_one(context: PageContext, id: String) -> PageResult {
    let sender = call_with_index(&context, ShowSender::new(&id)).await?;
    let is_open = sender.is_open();
    let card = add_answers(&context, Card::untitled(), &sender, LIST_PATH).await?;

    show_below_list(
        &context,
        question(&sender),
        html! {
            (headline(question(&sender)))
            @if is_open && !warnings(&sender).is_empty() {
                (scam_notice(html! { @for warning in warnings(&sender) { (warning) " " } }))
            }
            (card)
        },
    )
}

/// Adds the evidence on a sender to a card, and the answers that it can get. They lead on to
/// `then`.
async fn add_answers(
    context: &PageContext,
    card: Card,
    sender: &SenderJson,
    then: &str,
) -> Result<Card, PageError> {
    let path = path_of(sender);
    let hidden = html! { (hidden_field("version", &sender.version)) (hidden_field("then", then)) };
    let can_answer = sender.standing != Standing::Scam && sender.documents > 0;
    let is_open = sender.is_open();

    let is_suspect = is_open && sender.is_suspect_itself();
    // A real sender's mail account can be broken into, so the bill that differs is offered first.
    let is_partly_suspect = !sender.odd_bills.is_empty() && !sender.is_suspect_itself();

    let buttons = html! {
        (hidden)
        @if is_suspect {
            button name="answer" value="scam" { (say("senders-scam")) }
        } @else {
            @if is_open { (value_button("answer", "yes", "senders-yes")) }
            @if sender.answered && !is_open { (value_button("answer", "undo", "senders-undo")) }
            @if can_answer && !is_partly_suspect { (value_button("answer", "scam", "senders-scam")) }
        }
    };
    let odd_rows = sender
        .odd_bills
        .iter()
        .map(|bill| build_odd_row(context, sender, bill, then));
    let mut card = card.part(render_facts(sender));
    if can_answer && is_partly_suspect {
        card = card.part(rows(odd_rows));
    }
    card = card.padded(html! {
        @if is_open { p { @for line in evidence(sender) { (line) " " } } }
        @if is_open && !is_suspect && !terms_of(sender).is_empty() {
            (context.form(&path, html! { (render_terms(sender)) div.actions { (buttons) } }))
        } @else {
            (context.actions_form(&path, buttons))
        }
    });
    if !can_answer {
        return Ok(card);
    }

    if is_suspect {
        let fields = html! {
            (hidden)
            (hidden_field("answer", "yes"))
            (paragraph(msg!("senders-yes-why", name = &sender.company)))
        };
        card = card.part(context.folded_form(
            "senders-yes-checked",
            &path,
            "documents-confirm-do",
            fields,
        ));
    }
    if is_partly_suspect {
        let fields = html! {
            (hidden) (hidden_field("answer", "scam")) (paragraph("senders-all-scam-why"))
        };
        card = card.part(context.folded_form("senders-all-scam", &path, "senders-scam", fields));
    }

    let mut known = context
        .list_optional(ListCompanies::new().brief(true))
        .await?;
    known.retain(|company| company.bank.is_some());
    let input = html! { input #sender-company name="company" list="sender-companies" required; };
    let fields = html! {
        (hidden)
        (labelled_control("sender-company", &say("label-company"), input))
        datalist #sender-companies {
            @for company in known.iter().take(SUGGESTED_MAX) { option value=(company.who.company) {} }
        }
    };
    Ok(card.part(context.folded_form("senders-other", &path, "page-save", fields)))
}

/// Renders the fields for what a yes confirms about a sender's bills.
fn render_terms(sender: &SenderJson) -> Html {
    html! {
        div.fields {
            @if sender.direct_debit_guessed {
                (render_way_to_pay(&sender.direct_debit.to_string()).id("sender-debit"))
            }
            @if let Some(currency) = &sender.currency {
                (Field::text("currency", "label-currency", currency).id("sender-currency"))
            }
            @if let Some(is_month_first) = sender.month_first {
                (Select::new("month_first", "senders-terms-dates")
                    .option(false, "senders-terms-day")
                    .option(true, "senders-terms-month")
                    .selected(is_month_first.to_string()))
            }
        }
    }
}

/// Builds the row of a bill with another account, with the button that marks only it as a scam.
fn build_odd_row(
    context: &PageContext,
    sender: &SenderJson,
    bill: &OddBillJson,
    then: &str,
) -> Row {
    let currency = bill.currency.as_text();
    let name = html! {
        (say("documents-category-bill")) " " (render_optional(bill.reference.as_ref()))
        @if let Some(amount) = &bill.amount { " · " (bdi(&money(amount, currency))) }
    };
    let fields = html! {
        (hidden_field("answer", "scam"))
        (hidden_field("document", &bill.id))
        (hidden_field("then", then))
        (row_button("senders-odd-scam", &name))
    };

    Row::new(link_to(document_path(&bill.id), name))
        .badge(icon_badge(Tone::Danger, Icon::Warning))
        .line(odd_account(bill))
        .action(context.post_form(path_of(sender), fields))
}

fn render_facts(sender: &SenderJson) -> Html {
    let its_documents = Url::new(LIST_PATH).with_param("sender", &sender.id);
    facts(html! {
        @if let (Standing::Confirmed, Some(id)) = (sender.standing, &sender.company_id) {
            (fact("label-company", name_link(company_path(id), &sender.company)))
        }
        @if sender.documents > 0 { (fact("senders-sent", link_to(its_documents, render_summary(sender)))) }
        @if let Some(author) = &sender.author { (fact("senders-prints", quoted(author))) }
        @if let Some(accounts) = accounts(sender) {
            @let label = if sender.direct_debit { "senders-account-debited" } else { "documents-label-iban" };
            (fact(label, bdi(&accounts)))
        }
    })
}

async fn answer(context: PageContext, id: String, form: FormData) -> PageResult {
    let then = form.return_path();
    if form.value("answer") == "undo" {
        context.call(UndoSenderAnswer::new(&id)).await?;
        return Ok(context.redirect_with_success(then, "senders-undone"));
    }

    let seen = context.call(ShowSender::new(&id)).await?;
    if seen.standing == Standing::Confirmed && !seen.asks_terms && form.value("answer") == "yes" {
        return Ok(context.redirect_with_success(then, question(&seen)));
    }
    let version = form.non_empty("version");
    if version.is_some() && form.value("version") != seen.version {
        return Ok(context.redirect_with_message(path_of(&seen), failure_text("senders-changed")));
    }

    let mut direct_debit = form.value("direct_debit").parse::<bool>().ok();
    direct_debit.take_if(|chosen| *chosen == seen.direct_debit);
    let request = AnswerSender::new(&id)
        .direct_debit(direct_debit)
        .currency(form.non_empty("currency"))
        .month_first(form.value("month_first").parse::<bool>().ok())
        .scam(form.value("answer") == "scam")
        .company(form.non_empty("company"))
        .document(form.non_empty("document"))
        .version(version);
    let sender = match context.try_call(request).await {
        Ok(sender) => sender,
        Err(error) => return Err(context.redirect_with_refusal(path_of(&seen), &error)),
    };

    let message = html! {
        (success_text(question(&sender)))
        (undo_button(&context, path_of(&sender), &then, "answer", "undo"))
    };
    Ok(context.redirect_with_message(then, message))
}

fn scam_notice(reasons: Html) -> Notice {
    Notice::warning(html! { (reasons) (say("documents-advice")) }).title("documents-scam-title")
}

/// Renders the notice above a scam, or above a possible one.
pub fn render_scam_notice(bill: &Worded<'_>) -> Notice {
    if bill.standing == Standing::Scam {
        return Notice::new(Icon::Warning, "senders-scam-noted");
    }
    scam_notice(html! {
        @if bill.warnings.contains(&BillWarning::Imitation) { (bill.say("documents-warning-imitation")) " " }
        @if bill.warnings.contains(&BillWarning::AccountChanged) { (bill.say("documents-warning-account")) " " }
        @if bill.warnings.contains(&BillWarning::TransferDemand) { (bill.say("documents-warning-demand")) " " }
    })
}

/// Renders what the person can say about a document's origin: who its sender is, or whether its
/// account is right, or that an answer was wrong.
pub async fn render_confirmation(
    context: &PageContext,
    document: &DocumentJson,
) -> Result<Html, PageError> {
    let Some(id) = &document.sender_id else {
        return Ok(Html::default());
    };
    let locale = locale();
    let bill = Worded::new(document, &locale);
    if bill.standing != Standing::Confirmed {
        let sender = context.call(ShowSender::new(id)).await?;
        let card = Card::new(question(&sender)).id("warnings");
        let card = add_answers(context, card, &sender, &bill.path()).await?;
        return Ok(card.to_html());
    }

    let sender_path = Url::new(PATH).segment(id);
    if bill.warnings.is_empty() {
        let has_sender = bill.confirmed || bill.received.is_some();
        return Ok(html! { @if has_sender { (footnote(link_to(sender_path, "senders-wrong"))) } });
    }

    let scam_fields = html! {
        (hidden_field("document", bill.id()))
        (hidden_field("then", bill.path()))
        (value_button("answer", "scam", "senders-scam"))
    };
    let sender = context.call(ShowSender::new(id)).await?;
    let mut usual_accounts = None;
    if bill.warnings.contains(&BillWarning::AccountChanged) && sender.iban != bill.iban {
        usual_accounts = accounts(&sender);
    }
    // The notice above a possible scam has said why.
    let content = html! {
        @if !bill.is_suspect() { p { @for id in bill.warning_ids() { (bill.say(id)) " " } } }
        @if let Some(accounts) = usual_accounts { (paragraph(msg!("senders-usual-account", accounts))) }
        (context.actions_form(sender_path, scam_fields))
    };
    let confirmation = context.folded_form(
        "documents-confirm-open",
        bill.path() + "/confirm",
        "documents-confirm-do",
        paragraph(bill.say("documents-confirm-bill")),
    );
    let title = if bill.warnings.contains(&BillWarning::TransferDemand) {
        "documents-ask-demand"
    } else {
        "documents-ask-account"
    };
    let card = Card::new(title).id("warnings");
    Ok(card.padded(content).part(confirmation).to_html())
}

async fn confirm(context: PageContext, id: String, form: FormData) -> PageResult {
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

/// Loads the ids of the connected companies that the person marked as a scam.
pub async fn load_reported_peers(context: &PageContext) -> Result<Vec<String>, PageError> {
    if context.is_company() {
        return Ok(Vec::new());
    }
    let mut senders = context.list_optional(ListSenders::new().all(true)).await?;
    senders.retain(|it| it.kind == SenderKind::Connected && it.standing == Standing::Scam);
    Ok(senders.into_iter().filter_map(|it| it.own_id).collect())
}

/// The ids of the register's entries that are no more than the sender of a possible scam.
pub struct SuspectCompanies(HashSet<String>);

impl SuspectCompanies {
    pub async fn load(context: &PageContext) -> Result<Self, PageError> {
        let senders = context.list_optional(ListSenders::new()).await?;
        let suspects = senders.into_iter().filter(|sender| sender.suspect);
        Ok(Self(suspects.filter_map(|sender| sender.own_id).collect()))
    }

    /// Whether this company is one. A company that the person has paid is not, whoever uses its
    /// name.
    pub fn contains(&self, company: &CompanyJson) -> bool {
        company.bank.is_none() && self.0.contains(&company.who.id)
    }
}
