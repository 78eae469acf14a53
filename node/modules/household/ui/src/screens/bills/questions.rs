//! The questions that settle many bills at once: whether those from before the person's statements
//! are paid, and whether a statement that Allod collected is their own.

use allod_api::{
    AcceptStatement, AnswerEarlierBills, BillState, CollectedStatementJson, ListDocuments,
    OwedJson, ShowOwed, Url,
};
use allod_messages::Message;
use allod_page::framework::{
    Choice, FormData, PageContext, PageResult, Routes, bdi, call_with_index, parts::*,
};
use itertools::Itertools;
use maud::{Html, html};

use super::{
    bill::{Bill, LIST_PATH, join_with_dots, render_optional, show_below_list},
    totals::render_amounts,
};
use crate::screens::forms::undo_button;

pub const EARLIER_PATH: &str = "/documents/earlier";
/// How many earlier bills, the newest first, can be kept open in the answer.
const CHOICES_MAX: usize = 200;
/// With more of them, the list starts folded, so that the answer stays in view.
const CHOICES_IN_VIEW: usize = 8;
/// How many collected statements are asked about at a time.
pub const STATEMENTS_MAX: usize = 5;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(EARLIER_PATH, show_earlier, answer_earlier)
        .post("/statements/{id}", accept_statement)
}

pub fn earlier_question(owed: &OwedJson) -> Message {
    msg!("documents-ask-earlier", count = owed.earlier.count)
}

/// Renders what the earlier bills come to, and why Allod can't tell whether they are paid.
pub fn render_earlier_summary(owed: &OwedJson) -> Html {
    let begin = owed
        .statements_begin
        .as_ref()
        .and_then(|day| day.parse().ok());
    let reason = match begin {
        Some(day) => say(msg!(
            "documents-before-statements",
            day = locale().date_text(day)
        )),
        None => say("documents-no-statements"),
    };
    join_with_dots([render_amounts(&owed.earlier), reason])
}

pub fn statement_question(statement: &CollectedStatementJson) -> Message {
    msg!("documents-ask-statement", name = &statement.name)
}

pub fn statement_summary(statement: &CollectedStatementJson) -> Message {
    msg!("documents-statement-pays", count = statement.bills)
}

pub fn statement_path(id: &str) -> Url {
    Url::new("/statements").segment(id)
}

/// Returns a card with the open questions.
pub fn build_card(context: &PageContext, owed: &OwedJson) -> Card {
    let mut questions = Vec::new();
    if owed.earlier.count > 0 {
        let question = say(earlier_question(owed));
        let action = row_link(EARLIER_PATH, "documents-review", &question);
        let row = Row::new(link_to(EARLIER_PATH, question)).line(render_earlier_summary(owed));
        questions.push(row.action(action));
    }

    for statement in owed.statements.iter().take(STATEMENTS_MAX) {
        let button = row_button("documents-statement-yes", bdi(&statement.name));
        let row = Row::new(statement_question(statement))
            .line(statement_summary(statement))
            .action(context.post_form(statement_path(&statement.id), button))
            .menu(Menu::new(bdi(&statement.name)).link("/import", "documents-see-imports"));
        questions.push(row);
    }

    let questions = questions
        .into_iter()
        .map(|row| row.badge(icon_badge(Tone::Ask, Icon::Question)));
    Card::untitled().id("questions").part(rows(questions))
}

async fn show_earlier(context: PageContext) -> PageResult {
    let owed = call_with_index(&context, ShowOwed::new()).await?;
    if owed.earlier.count == 0 {
        return Ok(context.redirect_keeping_message(LIST_PATH));
    }

    let documents = context.call(ListDocuments::new().due(true)).await?.items;
    let locale = locale();
    let earlier = documents
        .iter()
        .filter(|document| document.state == BillState::Earlier)
        .map(|document| Bill::new(document, &locale))
        .collect_vec();
    let (shown, others) = earlier.split_at(earlier.len().min(CHOICES_MAX));

    let choices = html! { @for bill in shown { (render_choice(bill)) } };
    let rest = html! {
        @if !others.is_empty() { (footnote(msg!("documents-news-more", count = others.len()))) }
    };
    let exceptions = html! { (choice_group("documents-earlier-which", choices)) (rest) };
    let no = value_button("answer", "unpaid", "documents-earlier-no");
    let yes = html! { button name="answer" value="paid" { (say("documents-earlier-yes")) } };
    let fields = html! {
        (no_default_button())
        (card(fold_open_if("documents-earlier-except", shown.len() <= CHOICES_IN_VIEW, exceptions)))
        (decision("documents-earlier-undo", no, yes))
    };

    show_below_list(
        &context,
        "documents-place",
        html! {
            (heading(earlier_question(&owed), render_earlier_summary(&owed)))
            (context.form(EARLIER_PATH, fields))
        },
    )
}

fn render_choice(bill: &Bill<'_>) -> Html {
    let label = join_with_dots([
        bdi(&bill.listed_name()),
        bill.render_day(),
        render_optional(bill.formatted(bill.main_field())),
    ]);
    let id = format!("open-{}", bill.id());
    Choice::checkbox("open", &id, bill.id()).label(label)
}

async fn answer_earlier(context: PageContext, form: FormData) -> PageResult {
    let (request, message) = if form.value("answer") == "paid" {
        let request = AnswerEarlierBills::new().paid(true);
        (
            request.except(form.values("open")),
            "documents-earlier-paid",
        )
    } else {
        (AnswerEarlierBills::new(), "documents-earlier-unpaid")
    };
    context.call(request).await?;
    Ok(context.redirect_with_success(LIST_PATH, message))
}

async fn accept_statement(context: PageContext, id: String, form: FormData) -> PageResult {
    let undo = form.has("undo");
    context.call(AcceptStatement::new(&id).undo(undo)).await?;
    let then = if form.has("then") {
        form.return_path()
    } else {
        LIST_PATH.to_owned()
    };
    if undo {
        return Ok(context.redirect_with_success(then, "documents-statement-undone"));
    }

    let message = html! {
        (success_text("documents-statement-accepted"))
        (undo_button(&context, statement_path(&id), &then, "undo", "yes"))
    };
    Ok(context.redirect_with_message(then, message))
}
