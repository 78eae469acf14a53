//! A company's screens for its counter codes.

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, ListCodes, OrText, PlannedAskJson, RemoveCode,
    ReplaceCodes, ShowDomain, ShowStatus, Text, Url,
};
use allod_messages::customers::labels;
use maud::{Markup, html};

use crate::{
    computer::{places::for_a_company, review::codes_off},
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, Tab,
        ask_form::{self, Wish},
        bdi, company_places, nothing_there,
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
        .items(ListCodes::new())
        .await?
        .into_iter()
        .find(|code| code.id == id))
}

fn path(code: &CodeJson) -> Url {
    Url::new("/code").segment(&code.id)
}

async fn list(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    let codes = context.items(ListCodes::new()).await?;
    if codes.is_empty() {
        return form(&context, &FormData::default(), None);
    }

    context.screen(Tab::Customers, "page-place-code").show(html! {
        div.top {
            h1 { (say("page-code-title")) }
            (company_places("/code"))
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
            (second_action_to("/code/new", "page-code-another"))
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
            Some(CodeReach::Internet | CodeReach::Market) => (aside(said)),
            reach => div.note.bad[reach != Some(CodeReach::Network)] { p { (said) } },
        }
        @if let Some(risk) = &code.risk {
            div.note.bad[*risk == CodeRisk::Down] { p { (say(format!("code-risk-{risk}"))) } }
        }
        @if let Some(id) = code.phones_message_id() {
            @if code.dead_for_phones { div.note.bad { (paragraph(id)) } } @else { (aside(id)) }
        }
    }
}

/// Says what the code asks for.
fn request(code: &CodeJson) -> Markup {
    let Some(ask) = &code.ask else {
        return paragraph("page-code-asks-nothing");
    };

    let named = |selectors| all_names(labels(&locale(), selectors));
    let purpose = format!("purpose-{}", ask.purpose.as_text());
    let lasts = match (ask.lasts_s, timestamp_of(&ask.until)) {
        (Some(seconds), None) => say(msg!("page-code-days", count = seconds.div_ceil(DAY_S))),
        (None, None) => say("page-code-no-end"),
        (_, until) => locale().until(until),
    };
    html! {
        dl.record {
            @if !ask.selectors.is_empty() { (detail("page-code-needed", named(&ask.selectors))) }
            @if !ask.optional.is_empty() { (detail("page-code-optional", named(&ask.optional))) }
            (detail(
                "page-code-purpose",
                if locale().has(&purpose) { say(purpose) } else { bdi(ask.purpose.as_text()) }
            ))
            (detail("page-code-lasts", lasts))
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
            (company_places("/code"))
            (lead_line("page-code-new-lead"))
        }
        @if let Some(wrong) = wrong { div.note.bad role="alert" { (bold_line(wrong)) } }
        form.part method="post" action=(context.to("/code/new")) data-still {
            (ask_form::fields(sent))
            details open[sent.has("app")] {
                (summary_line("page-code-link"))
                div.opened { (Field::text("app", hinted("page-code-app", "page-code-app-hint"), sent.one("app"))) }
            }
            (submit("page-code-make"))
        }
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Wish {
        selectors,
        optional,
        purpose,
        reason,
        days,
    } = match Wish::read(&sent) {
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
        .try_call(AddCode::new().ask(ask).app(sent.some("app")))
        .await
    {
        Ok(_) => Ok(context.done("/code", "page-code-added")),
        Err(error) => form(&context, &sent, Some(bdi(&context.refusal(&error)?))),
    }
}

/// The sheet for the counter or a letter. Only the sheet is printed.
async fn sheet(context: PageContext, id: String) -> PageResult {
    let Some(code) = one(&context, &id).await? else {
        return Ok(nothing_there(context).await);
    };

    let status = context.call(ShowStatus::new().brief(true)).await?;
    context.question(Tab::Customers, "page-place-code").show(html! {
        (back("/code", "page-place-code"))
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
        return Ok(nothing_there(context).await);
    };
    context.question(Tab::Customers, "page-code-withdraw-title").show(html! {
        (back("/code", "page-place-code"))
        (heading("page-code-withdraw-title", "page-code-withdraw-how"))
        (request(&code))
        (context.confirm(path(&code).literal_segment("withdraw"), &[], "page-code-withdraw", "/code", "page-code-keep"))
    })
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(RemoveCode::new(id)).await?;
    Ok(context.done("/code", "page-code-withdrawn"))
}

async fn ask_to_replace(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    context.question(Tab::Customers, "page-code-replace-title").show(html! {
        (back("/code", "page-place-code"))
        (heading("page-code-replace-title", "page-code-replace-why"))
        (paragraph("page-code-replace-how"))
        (context.confirm("/code/replace", &[], "page-code-replace", "/code", "page-code-keep-all"))
    })
}

async fn replace(context: PageContext) -> PageResult {
    context.call(ReplaceCodes::new()).await?;
    // The published file names the counter's boxes, which have changed.
    let has_domain = context
        .try_call(ShowDomain::new().unchecked(true))
        .await
        .is_ok();
    Ok(context.done(
        "/code",
        if has_domain {
            "page-code-replaced-publish"
        } else {
            "page-code-replaced"
        },
    ))
}
