//! The screen that says what became of each file of the last upload.

use allod_api::{BroughtState, ImportedJson, SkippedJson, file_format::Format};
use allod_messages::{Facts, Message, describe_skipped, fields};
use allod_page::framework::{PageContext, PageResult, bdi, parts::*, redirect};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::{
    ImportExtras, Outcome, forget_after_erasure, held_values, import_of, last_outcomes,
    number_column, own_export, render_file_form, table, undo,
};
use crate::wording::describe_omissions;

/// How many left-out parts of a file are in view. The others are folded away.
const SKIPPED_SHOWN: usize = 20;
/// How many left-out files of archives are named.
const FILES_SHOWN: usize = 200;
/// How many new or changed records of a file are named.
const NAMES_SHOWN: usize = 3;

pub(super) async fn show(context: PageContext) -> PageResult {
    forget_after_erasure(&context).await?;
    let outcomes = last_outcomes(&context);
    if outcomes.is_empty() {
        return Ok(redirect("/import"));
    }
    if let [only] = &outcomes[..]
        && only.read.is_err()
        && let Some(form) = &only.bill_form
    {
        return Ok(redirect(form));
    }
    if let Some((place, list)) = outcomes
        .iter()
        .find_position(|outcome| outcome.list.is_some())
    {
        return number_column::ask(&context, place, list);
    }
    if let Some((place, export)) = outcomes
        .iter()
        .find_position(|outcome| outcome.export.is_some())
    {
        return own_export::ask(&context, place, export);
    }

    let answers = outcomes
        .iter()
        .flat_map(|outcome| &outcome.read)
        .collect_vec();
    let original_count = outcomes
        .iter()
        .filter(|outcome| is_original(outcome))
        .count();
    let files = html! {
        @for (place, outcome) in outcomes.iter().enumerate() {
            @if !outcome.is_passed_over() && !is_original(outcome) { (render_file(&context, place, outcome)) }
        }
        @if original_count > 0 { (paragraph(msg!("files-returned", count = original_count))) }
        (render_passed_over(&outcomes))
        @if answers.is_empty() && !outcomes.iter().any(Outcome::waits) { (card(render_file_form(&context))) }
    };
    let has_payments = answers.iter().any(|answer| answer.has_payments()) && !context.is_company();
    let held_count = held_values::waiting_values(&outcomes).len();

    context
        .screen(context.import_tab(), "label-import")
        .show(html! {
            (back_link("/import", "label-import"))
            (render_header(&context, &outcomes, &answers))
            @if held_count > 0 {
                (Notice::new(Icon::Question, msg!("page-import-held", count = held_count))
                    .link(held_values::PATH, "label-compare"))
            }
            @if has_payments && let Some(extras) = context.contribution::<ImportExtras>() {
                ((extras.around_payments)(&context, files.to_html()).await)
            } @else {
                (files)
            }
        })
}

/// Whether it is the original file of a document, from an export.
fn is_original(outcome: &Outcome) -> bool {
    outcome
        .read
        .as_ref()
        .is_ok_and(|answer| answer.originals.is_some())
}

fn title(outcomes: &[Outcome], answers: &[&ImportedJson]) -> Message {
    match (outcomes, answers) {
        ([_], [answer]) => msg!("page-import-new", count = answer.new),
        ([_], _) => "page-import-nothing".into(),
        _ => msg!(
            "page-import-files",
            read = answers.len(),
            count = outcomes.len()
        ),
    }
}

fn render_header(
    context: &PageContext,
    outcomes: &[Outcome],
    answers: &[&ImportedJson],
) -> PageHeader {
    let header = PageHeader::new(title(outcomes, answers));
    if answers.is_empty() {
        return header;
    }

    let has_documents = answers.iter().any(|answer| {
        answer.mail_documents > Some(0)
            || Format::parse(&answer.format).is_some_and(Format::is_document)
    });
    let see = if has_documents && !context.is_company() {
        secondary_button_to("/documents", "documents-place")
    } else {
        secondary_button_to("/data", "page-place-data")
    };

    let mut menu = Menu::new("label-import");
    if let Some(id) = import_of(outcomes) {
        menu = menu.link(undo::path(id), "page-undo-do");
    }
    header.action(see).menu(menu)
}

fn render_passed_over(outcomes: &[Outcome]) -> Html {
    let files = outcomes
        .iter()
        .filter(|outcome| outcome.is_passed_over())
        .collect_vec();
    if files.is_empty() {
        return Html::default();
    }

    let named = files.iter().take(FILES_SHOWN).map(|file| {
        Row::new(bdi(&file.name)).line(html! { @if let Err(reason) = &file.read { (reason) } })
    });
    let unnamed = files.len().saturating_sub(FILES_SHOWN);
    let list = html! {
        (rows(named))
        @if unnamed > 0 { (footnote(msg!("import-and-more", count = unnamed))) }
    };
    card(fold(
        msg!("page-import-passed-over", count = files.len()),
        list,
    ))
}

fn render_file(context: &PageContext, place: usize, outcome: &Outcome) -> Card {
    let card = Card::new(bdi(&outcome.name));
    match &outcome.read {
        Ok(answer) => with_answer(context, card, place, outcome, answer),
        Err(reason) if outcome.waits() => card
            .padded(html! { p { (reason) } })
            .footer(secondary_button_to(table::path(place), "page-table-answer")),
        Err(reason) if outcome.contradicting.is_some() => {
            let replace = value_button("file", &outcome.name, "page-import-replace");
            card.padded(html! { p { (reason) } })
                .footer(context.actions_form(format!("/import/replace/{place}"), replace))
        }
        Err(reason) if outcome.repeating.is_some() => {
            let answers = html! {
                (hidden_field("file", &outcome.name))
                (value_button("same", "no", "import-same-no"))
                (value_button("same", "yes", "import-same-yes"))
            };
            card.padded(html! { p { (reason) " " (say("import-same-ask")) } })
                .footer(context.actions_form(format!("/import/replace/{place}"), answers))
        }
        Err(reason) if outcome.bill_form.is_some() => card
            .padded(html! { p { (reason) } })
            .footer(render_bill_button(outcome)),
        Err(reason) => card.padded(html! { p.late role="alert" { (reason) } }),
    }
}

fn render_bill_button(outcome: &Outcome) -> Html {
    html! { @if let Some(form) = &outcome.bill_form { (secondary_button_to(form, "paper-bill-add-this")) } }
}

/// Fills the card of a file that was read.
fn with_answer(
    context: &PageContext,
    card: Card,
    place: usize,
    outcome: &Outcome,
    answer: &ImportedJson,
) -> Card {
    let counts = [
        ("page-import-is-new", answer.new, Some(BroughtState::New)),
        (
            "page-import-changed",
            answer.changed,
            Some(BroughtState::Changed),
        ),
        ("page-import-before", answer.already_known(), None),
    ];
    let counts =
        counts
            .into_iter()
            .filter(|(_, count, _)| *count > 0)
            .map(|(label, count, state)| {
                let names = state.map(|state| render_names(answer, state, count));
                Row::new(label)
                    .line(names.unwrap_or_default())
                    .end(bold(locale().amount(&count.to_string()).to_html()))
            });

    let list = |parts: &[SkippedJson]| {
        rows(
            parts
                .iter()
                .map(|part| render_skipped(context, place, outcome, part)),
        )
    };
    let (shown, folded) = answer
        .skipped
        .split_at(answer.skipped.len().min(SKIPPED_SHOWN));
    let skipped = html! {
        (list(shown))
        @if !folded.is_empty() { (fold(msg!("import-and-more", count = folded.len()), list(folded))) }
    };
    let mut card = card
        .part(rows(counts))
        .padded(render_remarks(outcome, answer));
    if !answer.skipped.is_empty() {
        let count = tag(Tone::Doubt, answer.skipped.len().to_html());
        card = card
            .padded(html! { h3 { (say("page-import-left-out")) " " (count) } })
            .part(skipped);
    }

    if let Some(table) = answer.table.as_ref().filter(|table| table.has_preview()) {
        let title = if table.remembered {
            "page-table-read-as-before"
        } else {
            "page-table-read"
        };
        card = card
            .padded(html! { h3 { (say(title)) } })
            .part(table::render_preview(table));
    }

    card.footer(html! {
        (render_bill_button(outcome))
        (render_links(answer))
        @if answer.table.is_some() && outcome.table.is_some() { (link_to(table::path(place), "page-table-correct")) }
    })
}

/// Renders a part that was left out. One that a customer had erased can be imported anyway.
fn render_skipped(
    context: &PageContext,
    place: usize,
    outcome: &Outcome,
    part: &SkippedJson,
) -> Row {
    let Some(name) = part.erased_name() else {
        return Row::plain(describe_skipped_part(part).to_html());
    };

    let controls = html! {
        (hidden_field("file", &outcome.name))
        (value_button("allow", name, "import-erasure-anyway"))
    };
    Row::new(bdi(name))
        .line(say("import-erasure-row"))
        .action(context.actions_form(format!("/import/replace/{place}"), controls))
}

/// Names the first of the `count` records in this state, or else their kind.
fn render_names(answer: &ImportedJson, state: BroughtState, count: u64) -> Html {
    let records = || answer.brought.iter().filter(|record| record.state == state);
    let mut names = records()
        .filter_map(|record| record.name.as_deref())
        .take(NAMES_SHOWN)
        .map(bdi)
        .collect_vec();
    if names.is_empty() {
        let kinds = records()
            .map(|record| fields::split_path(&record.record).0)
            .unique();
        return join_short_list(kinds.map(|kind| fields::kind_label(&locale(), kind)));
    }

    let other_count = count.saturating_sub(names.len() as u64);
    if other_count > 0 {
        names.push(say(msg!("page-import-others", count = other_count)));
    }
    join_full_list(names)
}

/// Renders what was left out, and what else there is to know about a customer list or mail.
fn render_remarks(outcome: &Outcome, answer: &ImportedJson) -> Html {
    html! {
        @if let Some(count) = answer.numbered { (paragraph(msg!("customer-list-numbered", count))) }
        @if let Some(count) = answer.mails { (paragraph(msg!("companies-mail-read", count))) }
        @if let Some(count @ 1..) = answer.mail_documents { (paragraph(msg!("companies-mail-documents", count))) }
        @if let Some(count @ 1..) = answer.mail_replies { (paragraph(msg!("companies-mail-replies", count))) }
        @for sentence in describe_omissions(answer) { (footnote(sentence)) }
        @if !locale().for_company {
            @if answer.other_documents.is_some() && !outcome.is_packed {
                (link_line("/import/how/bank", "page-import-pdf"))
            }
        }
    }
}

/// Renders links to the screens that show what came in.
fn render_links(answer: &ImportedJson) -> Html {
    html! {
        @if answer.numbered.is_some() { (link_to("/customers", "page-place-customers")) }
        @if !locale().for_company {
            @if answer.has_payments() { (link_to("/insights", "insights-place")) }
            @if answer.is_health() { (link_to("/insights/health", "page-import-health")) }
            @if answer.is_mail() || answer.has_payments() {
                (link_to("/companies/found", "page-import-companies"))
            }
        }
    }
}

/// Says where and why a part was skipped, in the reader's language.
fn describe_skipped_part(part: &SkippedJson) -> String {
    if locale().has(&part.id) {
        let (place, why) = describe_skipped(lang(), &part.id, &Facts::from_map(&part.facts));
        return say_text(msg!("import-where-why", place, why));
    }
    format!("{}: {}", part.r#where, part.why)
}
