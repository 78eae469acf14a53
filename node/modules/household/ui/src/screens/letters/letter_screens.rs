//! Screens for reading a letter, choosing how to send it, and noting when it was sent.

use allod_api::{
    Letter, LetterJson, LetterStep, Medium, NextStep, Proceeding, RequestState, StepKind,
};
use allod_export::letter_file;
use allod_household_wording::letters::{contracts, standing, wording};
use allod_messages::{letter_format, rights::path};
use allod_page::{
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Tab, TextArea, bdi, labelled_control,
        not_found_screen, parts::*,
    },
    rights::{company_of, new_request::hidden, summary::StateLabel},
};
use axum::response::Response;
use maud::{Html, ToHtml, html};

use super::{letter_path, load_letter, mail, path_below, render_back_link, step_of};

/// The formats in which a letter can be downloaded, each with the id of its name.
const DOWNLOADS: [(&str, &str); 3] = [
    ("pdf", "letter-as-pdf"),
    ("eml", "letter-as-eml"),
    ("txt", "letter-as-txt"),
];

fn download(proceeding: &Proceeding, place: usize, format: &str) -> Response {
    let letter = proceeding.steps[place].letter.clone().unwrap_or_default();
    letter_file::download(
        &letter,
        &proceeding.file_stem(place),
        format,
        &proceeding.enclosures(place),
    )
}

/// Shows a stored letter, or downloads it in the format that is `wanted`.
pub async fn read(context: PageContext, id_and_place: String, wanted: FormData) -> PageResult {
    let (id, place) = id_and_place.rsplit_once('/').unwrap_or_default();
    let view = load_letter(&context, id).await?;
    let is_letter = |place: &usize| {
        let step = view.proceeding.steps.get(*place);
        step.is_some_and(|step| step.letter.is_some())
    };
    let Some(place) = place.parse().ok().filter(is_letter) else {
        return Ok(not_found_screen(context).await);
    };

    Ok(match wanted.non_empty("format") {
        Some(format) => download(&view.proceeding, place, format),
        None => stored_letter_screen(&context, &view, place),
    })
}

/// Shows a stored letter, with the ways to send it if it has not been sent yet.
pub fn stored_letter_screen(context: &PageContext, view: &LetterJson, place: usize) -> Response {
    let step = &view.proceeding.steps[place];
    let is_unsent =
        view.standing.next == NextStep::Send && place == view.proceeding.newest_letter_index();
    if !is_unsent {
        let downloads = Card::new("label-download").padded(render_downloads(view, place));
        return letter_screen(context, view, place, Menu::new(title_id(step)), downloads);
    }

    let change_path = match step.what {
        StepKind::Request => format!("/requests/new?draft={}", view.proceeding.request),
        StepKind::Reminder => path_below(view, "write?what=reminder"),
        _ => path_below(view, "write?what=complaint"),
    };
    let mut menu = Menu::new(title_id(step)).link(change_path, "letter-change");
    if view
        .outgoing
        .as_ref()
        .is_some_and(|outgoing| outgoing.from.is_empty())
    {
        menu = menu.link("/mail", "letter-mail-connect");
    }
    if place == 0 {
        let discard = html! { (hidden_field("what", "withdrawn")) (main_button("letter-discard")) };
        menu = menu.item(context.post_form(path_below(view, "step"), discard));
    }

    letter_screen(
        context,
        view,
        place,
        menu,
        sending_card(context, view, step),
    )
}

/// The card that sends a stored letter through the mail account, or asks how the user will send it.
fn sending_card(context: &PageContext, view: &LetterJson, step: &LetterStep) -> Card {
    let by_hand = |button: Html| {
        html! { form.part action=(path_below(view, "sent")) { (render_ways(view, step)) (button) } }
    };

    let section = cautions_card(view, step);
    match view
        .outgoing
        .as_ref()
        .filter(|outgoing| !outgoing.from.is_empty())
    {
        Some(outgoing) => section
            .part(mail::render_send_form(context, view, outgoing))
            .part(form_fold(
                "letter-own-yourself",
                false,
                by_hand(secondary_submit("page-go-on")),
            )),
        None => section.part(by_hand(submit_or(
            "page-go-on",
            "/requests",
            "page-not-now",
        ))),
    }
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

    // A change is shown in the letter before it can be stored.
    let step = &view.proceeding.steps[place];
    let is_complaint = step.what == StepKind::Complaint;
    let fields = html! {
        (hidden_field("what", asked.what.word()))
        (TextArea::new("text", "letter-own-words", &asked.text).max_length(4000))
        @if is_complaint && !view.proceeding.is_about_contract() {
            (Choice::checkbox("named", "named", "on")
                .checked(asked.named)
                .label(with_hint("letter-named", "letter-named-hint")))
        }
        (secondary_submit("letter-update"))
    };
    let form = context.part_form(format!("{home}/write"), fields);
    let changes = form_fold("letter-change", is_complaint, form);

    let action = if view.over_allod { "write" } else { "step" };
    let confirmation = html! {
        (no_default_button())
        (hidden(&sent, &["what", "text", "named"]))
        (render_ways(&view, step))
        @if view.over_allod {
            div.actions { @for (format, name) in DOWNLOADS { (value_button("format", format, name)) } }
        } @else {
            (submit_or("page-go-on", &home, "page-not-now"))
        }
    };

    let controls = cautions_card(&view, step)
        .part(changes)
        .part(context.part_form(format!("{home}/{action}"), confirmation));
    Ok(letter_screen(
        &context,
        &view,
        place,
        Menu::new(title_id(step)),
        controls,
    ))
}

fn title_id(step: &LetterStep) -> &'static str {
    match step.what {
        StepKind::Request => "letter-title-request",
        StepKind::Reminder => "letter-title-reminder",
        _ => "letter-title-complaint",
    }
}

/// Shows a letter and its enclosures, with `controls` beside it. Only the letter is printed.
fn letter_screen(
    context: &PageContext,
    view: &LetterJson,
    place: usize,
    menu: Menu,
    controls: Card,
) -> Response {
    let proceeding = &view.proceeding;
    let step = &proceeding.steps[place];
    let letter = step.letter.clone().unwrap_or_default();
    let is_draft = view.standing.state == RequestState::Draft;

    let company = name_link(company_of(view), &proceeding.who);
    let line = html! { (company) @if is_draft { " " (StateLabel::of_letter(view)) } };
    let mishap = if place == proceeding.newest_letter_index() {
        mail::mishap_notice(context, view)
    } else {
        None
    };

    let main = html! {
        (letter_format::markup(&letter))
        div.stack.unprinted {
            (enclosures_card(view, place))
            @if is_draft { (mail::emails_card(context, view)) }
        }
    };
    let controls = controls
        .padded(render_font_note(&letter))
        .part(render_law_fold(view, step));

    context.screen(Tab::Companies, title_id(step)).response(html! {
        @if is_draft { (render_back_link(view)) } @else { (back_link(path(&proceeding.request), "letter-back")) }
        div.stack.unprinted data-still {
            (PageHeader::new(title_id(step)).line(line).menu(menu))
            @if let Some(notice) = mishap { (notice) }
        }
        (sides(main, html! { div.unprinted { (controls) } }))
    })
}

fn enclosures_card(view: &LetterJson, place: usize) -> Card {
    let mut section = Card::new("letter-enclosed");
    for copy in view.proceeding.enclosures(place) {
        let text = letter_format::markup(&copy);
        section = section.part(fold_open_if(
            copy.subject.to_html(),
            view.outgoing.is_some(),
            text,
        ));
    }
    section
}

/// Says which characters of a letter its PDF can't show, if there are any.
pub fn render_font_note(letter: &Letter) -> Html {
    let missing = letter_file::unprintable_characters(letter);
    html! { @if !missing.is_empty() { (footnote(msg!("letter-font-lacks", letters = missing))) } }
}

fn render_law_fold(view: &LetterJson, step: &LetterStep) -> Html {
    let content = html! {
        @if let (StepKind::Request, Some(notice)) = (step.what, &view.proceeding.notice) {
            p.small { (contracts::rule_note(notice, lang())) }
        }
        p.hint { (wording::law_note(view, lang())) }
    };
    fold("letter-rule", content)
}

/// Begins the card that sends a letter with what the user must know first.
fn cautions_card(view: &LetterJson, step: &LetterStep) -> Card {
    let authority = &view.proceeding.authority;
    Card::new("letter-sending").padded(html! {
        @if step.what == StepKind::Complaint { p.small { (msg!("letter-complaint-lead", authority)) } }
        @for warning in wording::warnings(view, lang(), step) { p.small { (warning) } }
    })
}

/// Renders a choice for each known way to send the letter.
fn render_ways(view: &LetterJson, step: &LetterStep) -> Html {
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

    html! {
        fieldset aria-label=(say_text("letter-sending")) {
            @for (index, (by, to)) in ways.into_iter().enumerate() {
                @let [name, _] = way_message_ids(by, paper.is_some());
                (Choice::radio("by", by.word(), by.word())
                    .checked(index == 0)
                    .label(say_text(msg!(name, to = to.replace('\n', ", "))).to_html()))
            }
        }
    }
}

/// The ids of a way's name and of its instructions. A notice that must be on paper goes by
/// registered post.
const fn way_message_ids(by: Medium, is_paper: bool) -> [&'static str; 2] {
    match by {
        Medium::Email => ["letter-by-email", "letter-by-email-hint"],
        Medium::Post if is_paper => ["letter-by-registered", "letter-by-registered-hint"],
        Medium::Post => ["letter-by-post", "letter-by-post-hint"],
        Medium::Hand => ["letter-by-hand", "letter-by-hand-hint"],
        Medium::Form | Medium::Button | Medium::Insurer => {
            ["letter-by-form", "letter-by-form-hint"]
        }
    }
}

/// Renders a text to select, which the script gives a button that copies it.
fn render_copyable(id: &str, label: &'static str, text: &str, lang: &str) -> Html {
    let line_count = if text.contains('\n') { 8 } else { 2 };
    let area = html! { textarea id=(id) readonly rows=(line_count) lang=(lang) { (text) } };
    html! {
        div.part data-copy=(say_text("letter-do-copy")) data-copied=(say_text("letter-copied")) {
            (labelled_control(id, &say(label), area))
        }
    }
}

/// Renders the link that opens the letter in the mail program, and its texts for webmail.
pub fn render_email_options(letter: &Letter, has_enclosures: bool) -> Html {
    html! {
        (secondary_action_row_to(letter_format::mailto(letter), "letter-open-mail"))
        @if has_enclosures { (footnote("letter-open-mail-enclosed")) }
        (fold("letter-webmail", html! {
            (render_copyable("copy-to", "letter-own-to", &letter.email, &letter.lang))
            (render_copyable("copy-subject", "letter-copy-subject", &letter.subject, &letter.lang))
            (render_copyable("copy", "letter-copy", &letter.text(), &letter.lang))
        }))
    }
}

fn render_downloads(view: &LetterJson, place: usize) -> Html {
    let is_paper = standing::paper_ways(&view.proceeding, place).is_some();
    html! {
        div.actions {
            @for (format, name) in DOWNLOADS {
                @if !is_paper || format == "pdf" {
                    a.button.quiet href={ (letter_path(view, place)) "?format=" (format) } { (say(name)) }
                }
            }
        }
    }
}

/// Offers the newest letter in the chosen way, and asks when it was sent.
pub async fn show_sending(context: PageContext, id: String, sent: FormData) -> PageResult {
    let view = load_letter(&context, &id).await?;
    let proceeding = &view.proceeding;
    let place = proceeding.newest_letter_index();
    let earlier = proceeding.sent_step(place);

    let chosen_way = step_of(&id, &sent).by.or(earlier.and_then(|step| step.by));
    let mut by = chosen_way.unwrap_or(Medium::Email);
    let paper = standing::paper_ways(proceeding, place);
    if let Some(ways) = paper.filter(|ways| !ways.contains(&by)) {
        by = ways[0];
    }

    let title = if earlier.is_some() {
        "letter-when"
    } else {
        "letter-send-now"
    };
    let mut header = PageHeader::new(title);
    if earlier.is_none() && !by.needs_no_letter() {
        let [_, instructions] = way_message_ids(by, paper.is_some());
        header = header.line(instructions);
    }

    let sent_on = String::from(earlier.map_or(view.standing.today, |step| step.on));
    let received = earlier.and_then(|step| step.received).map(String::from);
    let fields = html! {
        (hidden_field("by", by.word()))
        div.fields data-still {
            (Field::date("on", "letter-sent-on", &sent_on))
            @if by == Medium::Post || earlier.is_some() {
                (Field::date("received", "letter-came-on", &received.unwrap_or_default()))
            }
        }
        (decision(
            Html::default(),
            secondary_button_to("/requests", "page-not-now"),
            html! { button name="what" value="sent" { (say("letter-i-sent")) } },
        ))
    };

    context.sheet(title).show(html! {
        (back_link(letter_path(&view, place), "letter-read"))
        (header)
        @if earlier.is_none() { (render_handover(&view, place, by)) }
        (context.form(path_below(&view, "step"), fields))
    })
}

/// Renders the letter in the form that the user needs in order to send it this way.
fn render_handover(view: &LetterJson, place: usize, by: Medium) -> Html {
    let proceeding = &view.proceeding;
    let step = &proceeding.steps[place];
    let letter = step.letter.clone().unwrap_or_default();
    let is_printed = matches!(by, Medium::Post | Medium::Hand);

    let options = html! {
        @if by == Medium::Form {
            (render_copyable("copy", "letter-copy", &letter.text(), &letter.lang))
            @if step.web.starts_with("https://") {
                p { a href=(step.web) target="_blank" rel="noreferrer" { (bdi(&step.web)) } }
            }
        }
        @if by == Medium::Email { (render_email_options(&letter, !proceeding.enclosures(place).is_empty())) }
    };
    let downloads = html! { span.hint { (say("label-download")) } (render_downloads(view, place)) };

    html! {
        @if is_printed && place == 0 && letter.from.len() < 3 {
            @let change_path = format!("/requests/new?return=yes&draft={}", proceeding.request);
            (Notice::new(Icon::Mail, "letter-no-return").link(change_path, "letter-change"))
        }
        (Card::untitled().padded(options).footer(downloads))
    }
}
