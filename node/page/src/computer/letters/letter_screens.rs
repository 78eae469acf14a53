//! Screens for reading a letter, choosing how to send it, and noting when it was sent.

use allod_api::{
    Letter, LetterJson, LetterStep, Medium, NextStep, Proceeding, RequestState, StepKind,
};
use allod_messages::{
    letter_format::{self, FORMATS},
    letters::{contracts, standing, wording},
    rights::path,
};
use axum::response::Response;
use itertools::Itertools;
use maud::{Markup, Render, html};

use super::{below, hinted_label, letter_path, load, mail, step_of, way_back};
use crate::{
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Tab, TextArea, bdi, not_found_screen,
        parts::*,
    },
    rights::new_request::hidden,
};

fn download(proceeding: &Proceeding, place: usize, format: &str) -> Response {
    let letter = proceeding.steps[place].letter.clone().unwrap_or_default();
    letter_format::download(
        &letter,
        &proceeding.file_stem(place),
        format,
        &proceeding.enclosures(place),
    )
}

pub async fn read(context: PageContext, named: String, wanted: FormData) -> PageResult {
    let (id, place) = named.rsplit_once('/').unwrap_or_default();
    let view = load(&context, id).await?;
    let is_letter = |place: &usize| {
        view.proceeding
            .steps
            .get(*place)
            .is_some_and(|step| step.letter.is_some())
    };
    Ok(
        match (
            place.parse().ok().filter(is_letter),
            wanted.non_empty("format"),
        ) {
            (Some(place), Some(format)) => download(&view.proceeding, place, format),
            (Some(place), None) => stored(&context, &view, place),
            (None, _) => not_found_screen(context).await,
        },
    )
}

/// Shows a stored letter, with the ways to send it if it has not been sent yet.
pub fn stored(context: &PageContext, view: &LetterJson, place: usize) -> Response {
    let proceeding = &view.proceeding;
    let step = &proceeding.steps[place];
    let sendable = view
        .outgoing
        .as_ref()
        .filter(|outgoing| !outgoing.from.is_empty());
    let change = match step.what {
        StepKind::Request => format!("/requests/new?draft={}", proceeding.request),
        StepKind::Reminder => below(view, "write?what=reminder"),
        _ => below(view, "write?what=complaint"),
    };

    let by_hand = html! {
        form.stack.unprinted action=(below(view, "sent")) {
            @if sendable.is_none() { (cautions(view, step)) }
            (ways(view, step))
            (submit_or("letter-get-ready", change, "letter-change"))
        }
    };
    let controls = html! {
        @if view.standing.next == NextStep::Send && place == proceeding.newest_letter_index() {
            @if let Some(outgoing) = sendable {
                (mail::send_form(context, view, outgoing, &cautions(view, step)))
                details.unprinted { (summary_line("letter-mail-yourself")) div.opened { (by_hand) } }
            } @else {
                (by_hand)
                @if view.outgoing.is_some() {
                    p.unprinted { (link_to("/mail", "letter-mail-connect")) }
                }
            }
            @if place == 0 {
                (context.actions_form(below(view, "step"), html! {
                    button.plain name="what" value="withdrawn" { (say("letter-discard")) }
                }))
            }
        } @else {
            (downloads(view, place, ""))
        }
    };

    screen(
        context,
        view,
        place,
        &format!("letter-title-{}", step.what.word()),
        &controls,
    )
}

/// Previews a reminder or a complaint. Nothing is stored until the user confirms it.
pub async fn preview(context: PageContext, id: String, sent: FormData) -> PageResult {
    let asked = step_of(&id, &sent).dry_run(true);
    let home = path(&id);
    let draft = context.call_or_redirect(&asked, &home).await?;
    let view = match draft.request.letter {
        Some(view) if asked.what.is_letter() => view,
        _ => return Ok(not_found_screen(context).await),
    };
    let place = view.proceeding.newest_letter_index();
    if let Some(format) = sent.non_empty("format") {
        return Ok(download(&view.proceeding, place, format));
    }

    let step = &view.proceeding.steps[place];
    let action = format!("{home}/{}", if view.over_allod { "write" } else { "step" });
    let controls = html! {
        // A change is shown in the letter before it can be stored.
        details.unprinted open[step.what == StepKind::Complaint] {
            (summary_line("letter-change"))
            (context.unfolded_form(format!("{home}/write"), html! {
                (TextArea::new("text", "letter-own-words", &asked.text).max_length(4000))
                @if step.what == StepKind::Complaint && !view.proceeding.is_about_contract() {
                    div.choice {
                        input #named type="checkbox" name="named" checked[asked.named];
                        label for="named" { (hinted_label("letter-named")) }
                    }
                }
                div.actions { (value_button("what", &asked.what.word(), "letter-update")) }
            }))
        }
        form.stack.unprinted method="post" action=(context.form_action(action)) {
            (hidden(&sent, &["what", "text", "named"]))
            (cautions(&view, step))
            (ways(&view, step))
            div.actions {
                @if view.over_allod {
                    @for format in FORMATS {
                        (value_button("format", format, say(format!("letter-as-{format}"))))
                    }
                } @else {
                    (main_button("letter-get-ready"))
                }
                (link_to(&home, "page-not-now"))
            }
        }
    };

    Ok(screen(
        &context,
        &view,
        place,
        &format!("letter-offer-{}", step.what.word()),
        &controls,
    ))
}

fn screen(
    context: &PageContext,
    view: &LetterJson,
    place: usize,
    title: &str,
    controls: &Markup,
) -> Response {
    let proceeding = &view.proceeding;
    let lang = lang();
    let step = &proceeding.steps[place];
    let enclosed = proceeding.enclosures(place);
    let title = wording::sentence(view, lang, title, step.on);
    let letter = step.letter.clone().unwrap_or_default();
    let missing = letter_format::unprintable_characters(&letter);
    context.question_screen(Tab::Companies, &title).response(html! {
        @if view.standing.state == RequestState::Draft { (way_back(view)) }
        @else { (back_link(path(&proceeding.request), "letter-back")) }
        div.top.unprinted data-still {
            h1 { (title) }
            p { (link_to(crate::rights::company_of(view), msg!("company-page-see", name = &proceeding.who))) }
            @if place > 0 && view.standing.state == RequestState::Overdue {
                p.late { (wording::title(view, lang)) "." }
            }
            @let lead = if step.what == StepKind::Complaint { "letter-complaint-lead" } else { "letter-lead" };
            p { (wording::sentence(view, lang, lead, step.on)) }
        }
        @if place == proceeding.newest_letter_index() { (mail::mishap(context, view)) }
        @if view.standing.state == RequestState::Draft { (mail::replies(context, view)) }
        (letter_format::markup(&letter))
        p.soft.unprinted { (wording::law_note(view, lang)) }
        @if !missing.is_empty() { p.note.unprinted { (msg!("letter-font-lacks", letters = missing)) } }
        @if !enclosed.is_empty() {
            section.part.unprinted {
                h2 { (msg!("letter-enclosed", count = enclosed.len())) }
                @for copy in &enclosed {
                    details open[view.outgoing.is_some()] { summary { (copy.subject) } (letter_format::markup(copy)) }
                }
            }
        }
        (controls)
    })
}

/// Renders what the user must know before the letter goes out.
fn cautions(view: &LetterJson, step: &LetterStep) -> Markup {
    let lang = lang();
    let notice = if step.what == StepKind::Request {
        view.proceeding.notice.as_ref()
    } else {
        None
    };
    html! {
        @if let Some(notice) = notice { p { (contracts::rule_note(notice, lang)) } }
        @for warning in wording::warnings(view, lang, step) { p.note { (warning) } }
    }
}

/// Renders a choice for each known way to send the letter.
fn ways(view: &LetterJson, step: &LetterStep) -> Markup {
    let email = step.letter.as_ref().map_or("", |letter| &letter.email);
    let mut ways = vec![
        (Medium::Email, email),
        (Medium::Post, &step.address),
        (Medium::Form, &step.web),
    ];
    ways.retain(|(by, to)| !to.is_empty() || *by == Medium::Form);
    if step.what == StepKind::Complaint {
        ways.reverse();
    }

    let paper = standing::paper_ways(&view.proceeding, view.proceeding.newest_letter_index());
    if let Some(paper) = paper {
        ways = paper
            .iter()
            .map(|by| (*by, step.address.as_str()))
            .collect();
    }

    choice_group(
        "letter-how-out",
        html! {
            @for (place, (by, to)) in ways.into_iter().enumerate() {
                @let id = way_id(by, paper.is_some());
                @let title = say_text(msg!(id, to = to.replace('\n', ", ")));
                (Choice::radio("by", by.word(), by.word())
                    .checked(place == 0)
                    .label_with_title(title.render(), say(format!("{id}-hint"))))
            }
        },
    )
}

/// The id of the sentence about a way. A notice that must be on paper goes by registered post.
fn way_id(by: Medium, is_paper: bool) -> String {
    format!(
        "letter-by-{}",
        if is_paper && by == Medium::Post {
            "registered"
        } else {
            by.word()
        }
    )
}

/// A text to select, which the script gives a button that copies it.
fn to_copy(id: &str, text: &str, lang: &str) -> Markup {
    html! {
        div.field data-copy=(say_text("letter-do-copy")) data-copied=(say_text("letter-copied")) {
            label for=(id) { (say(format!("letter-{id}"))) }
            textarea id=(id) readonly rows=(if text.contains('\n') { 12 } else { 2 }) lang=(lang) { (text) }
        }
    }
}

/// Opens the letter in the mail program, or has it copied into webmail.
pub fn by_email(letter: &Letter, has_enclosures: bool) -> Markup {
    html! {
        div.part {
            (action_row_to(letter_format::mailto(letter), "letter-open-mail"))
            (muted_paragraph(if has_enclosures { "letter-open-mail-enclosed" } else { "letter-open-mail-hint" }))
            (collapsible("letter-webmail", html! {
                (to_copy("copy-to", &letter.email, &letter.lang))
                (to_copy("copy-subject", &letter.subject, &letter.lang))
                (to_copy("copy", &letter.text(), &letter.lang))
            }))
        }
    }
}

fn downloads(view: &LetterJson, place: usize, best: &str) -> Markup {
    let is_paper = standing::paper_ways(&view.proceeding, place).is_some();
    let formats = FORMATS
        .into_iter()
        .filter(|format| !is_paper || *format == "pdf");
    html! {
        div.actions {
            @for format in formats.sorted_by_key(|format| *format != best) {
                a.button[format == best] href={ (letter_path(view, place)) "?format=" (format) } {
                    (say(format!("letter-as-{format}")))
                }
            }
        }
    }
}

/// Offers the newest letter in the chosen format, and asks when it was sent.
pub async fn sending(context: PageContext, id: String, sent: FormData) -> PageResult {
    let view = load(&context, &id).await?;
    let proceeding = &view.proceeding;
    let home = path(&id);
    let place = proceeding.newest_letter_index();
    let step = &proceeding.steps[place];
    let before = proceeding.sent_step(place);
    let by = step_of(&id, &sent)
        .by
        .or(before.and_then(|step| step.by))
        .unwrap_or(Medium::Email);
    let paper = standing::paper_ways(proceeding, place);
    let letter = step.letter.clone().unwrap_or_default();
    let by = paper
        .filter(|ways| !ways.contains(&by))
        .map_or(by, |ways| ways[0]);
    let is_printed = matches!(by, Medium::Post | Medium::Hand);
    let on = String::from(before.map_or(view.standing.today, |step| step.on));
    let received = before
        .and_then(|step| step.received)
        .map(String::from)
        .unwrap_or_default();
    let title = say_text(if before.is_some() {
        "letter-when"
    } else {
        "letter-send-now"
    });

    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(format!("{home}/letter/{place}"), "letter-read"))
        div.top data-still {
            h1 { (title) }
            @if before.is_none() && !by.needs_no_letter() {
                (lead_line(say(format!("{}-hint", way_id(by, paper.is_some())))))
            }
        }
        @if before.is_none() {
            @if by == Medium::Form {
                (to_copy("copy", &letter.text(), &letter.lang))
                @if step.web.starts_with("https://") {
                    p { a href=(step.web) target="_blank" rel="noreferrer" { (bdi(&step.web)) } }
                }
            }
            @if by == Medium::Email { (by_email(&letter, !proceeding.enclosures(place).is_empty())) }
            @if is_printed && place == 0 && letter.from.len() < 3 {
                p.note {
                    (say("letter-no-return")) " "
                    (link_to(format!("/requests/new?return=yes&draft={}", proceeding.request), "letter-return"))
                }
            }
            (downloads(&view, place, if is_printed { "pdf" } else { "" }))
        }
        (context.part_form(format!("{home}/step"), html! {
            @if before.is_none() { (subheading("letter-when")) }
            (paragraph("letter-when-why"))
            (hidden_field("by", by.word()))
            (Field::date("on", "letter-sent-on", &on))
            @if by == Medium::Post || before.is_some() {
                @let hint = wording::sentence(&view, lang(), "letter-came-on-hint", step.on);
                (Field::date("received", with_hint("letter-came-on", hint.render()), &received))
            }
            div.actions {
                button name="what" value="sent" { (say("letter-i-sent")) }
                (link_to("/requests", "page-not-now"))
            }
        }))
    })
}
