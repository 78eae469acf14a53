//! The questions about mail from private addresses that looks like a bill, and their row on Today.
//!
//! A question names the address, and never the name that its sender chose.

use allod_api::{
    AnswerMailQuestions, ListMailQuestions, MailQuestionJson, SyncMail, UndoMailAnswer,
};
use allod_client::{ClientError, IMPORT_DEADLINE};
use allod_page::framework::{
    FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, bdi, parts::*,
};
use itertools::Itertools;
use maud::{Html, html};

use super::{bills::show_below_list, mail_accounts::AWAITED};

const HERE: &str = "/mail/questions";
const KEEP_PATH: &str = "/mail/questions/keep";
const IGNORE_PATH: &str = "/mail/questions/ignore";
const UNDO_PATH: &str = "/mail/questions/undo";
const BILLS_PATH: &str = "/documents";

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, questions_screen)
        .post(KEEP_PATH, keep)
        .post(IGNORE_PATH, ignore)
        .post(UNDO_PATH, undo)
}

async fn questions_screen(context: PageContext) -> PageResult {
    let open = context.call(ListMailQuestions::new()).await?;
    let ids = open.questions.iter().map(|question| &question.id).join(" ");
    let question_rows = open
        .questions
        .iter()
        .map(|question| question_row(&context, question));
    let ignore_all = context.post_form(
        IGNORE_PATH,
        html! { (hidden_field("questions", ids)) (secondary_button("private-mail-ignore-all")) },
    );

    show_below_list(
        &context,
        "private-mail-title",
        html! {
            (heading("private-mail-title", "private-mail-lead"))
            @if open.questions.is_empty() {
                (card(empty_state(Icon::Mail, "private-mail-none", Html::default())))
            } @else if open.questions.len() == 1 {
                (card(rows(question_rows)))
            } @else {
                (Card::untitled().part(rows(question_rows)).footer(ignore_all))
            }
            @if open.has_more { (footnote("private-mail-more")) }
        },
    )
}

fn question_row(context: &PageContext, question: &MailQuestionJson) -> Row {
    let address = &question.address;
    let button = |path: &'static str, text: &'static str| {
        let fields = html! {
            (hidden_field("questions", &question.id))
            (hidden_field("address", address))
            (row_button(text, address))
        };
        context.post_form(path, fields)
    };

    let row = Row::new(bdi(address))
        .badge(icon_badge(Tone::Plain, Icon::Mail))
        .line(render_mail(question))
        .action(button(IGNORE_PATH, "private-mail-ignore"))
        .action(button(KEEP_PATH, "private-mail-keep"));
    if question.confirmed {
        row
    } else {
        row.line("private-mail-unconfirmed")
    }
}

/// Renders the subject and the day of a question's mail.
fn render_mail(question: &MailQuestionJson) -> Html {
    html! {
        @if !question.subject.is_empty() { (quoted(&question.subject)) " · " }
        (locale().date(question.received.0))
    }
}

async fn keep(context: PageContext, sent: FormData) -> PageResult {
    let request = AnswerMailQuestions::new(question_ids(&sent)).keep(true);
    let left = context.call_or_redirect(request, HERE).await?;
    read_mail_accounts(&context).await;

    let next = if left.questions.is_empty() && !left.has_more {
        BILLS_PATH
    } else {
        HERE
    };
    let address = sent.value("address");
    Ok(context.redirect_with_success(next, msg!("private-mail-kept", address)))
}

async fn ignore(context: PageContext, sent: FormData) -> PageResult {
    let had_more = context.call(ListMailQuestions::new()).await?.has_more;
    let request = AnswerMailQuestions::new(question_ids(&sent));
    let left = context.call_or_redirect(request, HERE).await?;
    if had_more && left.questions.is_empty() {
        read_mail_accounts(&context).await;
    }

    let message = html! {
        (success_text("private-mail-ignored"))
        @if let Some(address) = sent.non_empty("address") {
            " "
            (context.post_form(UNDO_PATH, html! {
                (hidden_field("address", address))
                button.plain { (say("page-undo")) }
            }))
        }
    };
    Ok(context.redirect_with_message(HERE, message))
}

async fn undo(context: PageContext, sent: FormData) -> PageResult {
    let address = sent.value("address");
    context
        .call_or_redirect(UndoMailAnswer::new(address), HERE)
        .await?;
    read_mail_accounts(&context).await;
    Ok(context.redirect_with_success(HERE, msg!("private-mail-undone", address)))
}

fn question_ids(sent: &FormData) -> Vec<String> {
    sent.value("questions")
        .split_whitespace()
        .map(str::to_owned)
        .collect()
}

/// Starts a reading of all mail accounts, and waits a little for it. An account that fails has its
/// own row on Today, and its next reading catches up.
async fn read_mail_accounts(context: &PageContext) {
    let client = context.client.clone();
    let reading = async move {
        let _ = client.call_within(SyncMail::new(), IMPORT_DEADLINE).await;
    };
    let _ = tokio::time::timeout(AWAITED, tokio::spawn(reading)).await;
}

/// One item for all questions. Anybody can cause one, so it is never notified.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let questions = reader.call(ListMailQuestions::new()).await?.questions;
    let line = match &questions[..] {
        [] => return Ok(Vec::new()),
        [question] => html! { (bdi(&question.address)) " · " (render_mail(question)) },
        _ => join_short_names(questions.iter().map(|question| &question.address)),
    };

    let name = msg!("private-mail-news", count = questions.len());
    let item = NewsItem::new(Rank::Waits, name, HERE, line)
        .icon(Icon::Mail)
        .action(HERE, "private-mail-answer")
        .cause(questions.iter().map(|question| &question.id).join(" "))
        .untrusted();
    Ok(vec![item])
}
