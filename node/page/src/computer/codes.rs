//! A company's screens for its counter codes.

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, ListCodes, OrText, PlannedAskJson, RemoveCode,
    ReplaceCodes, ShowDomain, ShowStatus, Text, Url,
};
use allod_messages::customers::labels;
use maud::{Markup, html};

use crate::{
    computer::{restore_review::codes_off, tabs::for_a_company},
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, Tab,
        ask_form::{self, AskDraft},
        bdi, companies_navigation, not_found_screen,
        parts::*,
        timestamp_of,
    },
    pairing::drawn,
};

const DAY_S: u64 = 86_400;

pub fn routes() -> Routes {
    Routes::new()
        .get("/code", list)
        .get_post("/code/new", new, add)
        .get_post("/code/replace", ask_to_replace, replace)
        .get("/code/{id}", sheet)
        .get_post("/code/{id}/withdraw", ask_to_withdraw, withdraw)
}

async fn one(context: &PageContext, id: &str) -> Result<Option<CodeJson>, PageError> {
    Ok(context
        .list_first_page(ListCodes::new())
        .await?
        .into_iter()
        .find(|code| code.id == id))
}

fn path(code: &CodeJson) -> Url {
    Url::new("/code").segment(&code.id)
}

async fn list(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    let codes = context.list_first_page(ListCodes::new()).await?;
    if codes.is_empty() {
        return form(&context, &FormData::default(), None);
    }

    context.screen(Tab::Customers, "page-place-code").show(html! {
        div.top {
            h1 { (say("page-code-title")) }
            (companies_navigation("/code"))
            (lead_line("page-code-lead"))
        }
        (codes_off(&context).await)
        @for code in &codes {
            section.part {
                h2 { (msg!("page-code-made", day = locale().day(&code.made))) }
                (warning(code))
                (picture(code))
                (request(code))
                details { (summary_line("page-code-as-text")) p.opened.code { (code.qr_text()) } }
                div.actions {
                    (button_to(path(code), "page-code-print"))
                    @if context.is_owner() { (link_to(path(code).literal_segment("withdraw"), "page-code-withdraw")) }
                }
            }
        }
        section.part {
            (paragraph("page-code-accounts"))
            (secondary_action_row_to("/code/new", "page-code-another"))
            @if context.is_owner() { (link_line("/code/replace", "page-code-replace")) }
        }
    })
}

fn picture(code: &CodeJson) -> Markup {
    html! { div.qr role="img" aria-label=(say_text("page-code-picture")) { (drawn(code.qr_text())) } }
}

/// Says from where the code works, as far as its addresses tell.
fn warning(code: &CodeJson) -> Markup {
    let said = say(format!("page-code-reach-{}", code.reach));
    html! {
        @match code.reach.known() {
            Some(CodeReach::Internet | CodeReach::Market) => (muted_paragraph(said)),
            reach => div.note.bad[reach != Some(CodeReach::Network)] { p { (said) } },
        }
        @if let Some(risk) = &code.risk {
            div.note.bad[*risk == CodeRisk::Down] { p { (say(format!("code-risk-{risk}"))) } }
        }
        @if let Some(id) = code.phones_message_id() {
            @if code.dead_for_phones { div.note.bad { (paragraph(id)) } } @else { (muted_paragraph(id)) }
        }
    }
}

/// Says what the code asks for.
fn request(code: &CodeJson) -> Markup {
    let Some(ask) = &code.ask else {
        return paragraph("page-code-asks-nothing");
    };

    let named = |selectors| join_all_names(labels(&locale(), selectors));
    let purpose = format!("purpose-{}", ask.purpose.as_text());
    let lasts = match (ask.lasts_s, timestamp_of(&ask.until)) {
        (Some(seconds), None) => say(msg!("page-code-days", count = seconds.div_ceil(DAY_S))),
        (None, None) => say("page-code-no-end"),
        (_, until) => locale().until(until),
    };
    html! {
        dl.record {
            @if !ask.selectors.is_empty() { (definition_row("page-code-needed", named(&ask.selectors))) }
            @if !ask.optional.is_empty() { (definition_row("page-code-optional", named(&ask.optional))) }
            (definition_row(
                "page-code-purpose",
                if locale().has(&purpose) { say(purpose) } else { bdi(ask.purpose.as_text()) }
            ))
            (definition_row("page-code-lasts", lasts))
        }
    }
}

async fn new(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    form(&context, &FormData::default(), None)
}

fn form(context: &PageContext, sent: &FormData, wrong: Option<Markup>) -> PageResult {
    context.screen(Tab::Customers, "page-code-new-title").bad_request_if(wrong.is_some()).show(html! {
        div.top {
            h1 { (say("page-code-new-title")) }
            (companies_navigation("/code"))
            (lead_line("page-code-new-lead"))
        }
        @if let Some(wrong) = wrong { div.note.bad role="alert" { (bold_line(wrong)) } }
        form.part method="post" action=(context.form_action("/code/new")) data-still {
            (ask_form::questions(sent))
            details open[sent.has("app")] {
                (summary_line("page-code-link"))
                div.opened { (Field::text("app", with_hint("page-code-app", "page-code-app-hint"), sent.value("app"))) }
            }
            (submit("page-code-make"))
        }
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let AskDraft {
        selectors,
        optional,
        purpose,
        reason,
        days,
    } = match AskDraft::from_form(&sent) {
        Ok(wish) => wish,
        Err(id) => return form(&context, &sent, Some(say(id))),
    };
    let lasts_s = days.map(|days| u64::from(days) * DAY_S);

    let ask = PlannedAskJson {
        selectors,
        optional,
        purpose: OrText::Text(purpose),
        reason,
        lasts_s,
        ..PlannedAskJson::default()
    };

    match context
        .try_call(AddCode::new().ask(ask).app(sent.non_empty("app")))
        .await
    {
        Ok(_) => Ok(context.redirect_with_success("/code", "page-code-added")),
        Err(error) => form(&context, &sent, Some(bdi(&context.refusal_text(&error)?))),
    }
}

/// The sheet for the counter or a letter. Only the sheet is printed.
async fn sheet(context: PageContext, id: String) -> PageResult {
    let Some(code) = one(&context, &id).await? else {
        return Ok(not_found_screen(context).await);
    };

    let status = context.call(ShowStatus::new().brief(true)).await?;
    context.question_screen(Tab::Customers, "page-place-code").show(html! {
        (back_link("/code", "page-place-code"))
        div.top.unprinted {
            h1 { (say("page-code-print-title")) }
            (lead_line("page-code-print-how"))
            (warning(&code))
        }
        article.letter {
            h2 { (msg!("page-code-sheet-title", name = &status.name)) }
            (paragraph("page-code-sheet-what"))
            @match code.app().map(|app| app.trim_start_matches("https://").trim_end_matches('/')) {
                Some(app) => (paragraph(msg!("page-code-sheet-get", app))),
                None => (paragraph("page-code-sheet-ask")),
            }
            (paragraph("page-code-sheet-how"))
            (picture(&code))
            (paragraph("page-code-sheet-yours"))
            p.code { (code.code) }
        }
    })
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let Some(code) = one(&context, &id).await? else {
        return Ok(not_found_screen(context).await);
    };
    context.question_screen(Tab::Customers, "page-code-withdraw-title").show(html! {
        (back_link("/code", "page-place-code"))
        (heading("page-code-withdraw-title", "page-code-withdraw-how"))
        (request(&code))
        (context.confirmation_form(path(&code).literal_segment("withdraw"), &[], "page-code-withdraw", "/code", "page-code-keep"))
    })
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(RemoveCode::new(id)).await?;
    Ok(context.redirect_with_success("/code", "page-code-withdrawn"))
}

async fn ask_to_replace(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    context.question_screen(Tab::Customers, "page-code-replace-title").show(html! {
        (back_link("/code", "page-place-code"))
        (heading("page-code-replace-title", "page-code-replace-why"))
        (paragraph("page-code-replace-how"))
        (context.confirmation_form("/code/replace", &[], "page-code-replace", "/code", "page-code-keep-all"))
    })
}

async fn replace(context: PageContext) -> PageResult {
    context.call(ReplaceCodes::new()).await?;
    // The published file names the counter's boxes, which have changed.
    let has_domain = context
        .try_call(ShowDomain::new().unchecked(true))
        .await
        .is_ok();
    Ok(context.redirect_with_success(
        "/code",
        if has_domain {
            "page-code-replaced-publish"
        } else {
            "page-code-replaced"
        },
    ))
}
