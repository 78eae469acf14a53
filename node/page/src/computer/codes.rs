//! A company's screens for its counter codes.

use allod_api::{AddCode, CodeJson, CodeReach, CodeRisk, ListCodes, PlannedAskJson, RemoveCode, ShowStatus, Url};
use allod_messages::customers::labels;
use axum::{Router, http::StatusCode, response::IntoResponse};
use maud::{Markup, html};

use crate::{
    framework::{
        FormData, Locale, Page, PageContext, PageError, PageResult, Tab,
        ask_form::{self, Wish},
        back, bdi, company_places, get, get_post, go, nothing_there, time,
    },
    pairing::drawn,
};

const DAY_S: u64 = 86_400;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/code", get(list))
        .route("/code/new", get_post(new, add))
        .route("/code/{id}", get(sheet))
        .route("/code/{id}/withdraw", get_post(ask_to_withdraw, withdraw))
}

async fn one(context: &PageContext, id: &str) -> Result<Option<CodeJson>, PageError> {
    Ok(context.items(ListCodes::new()).await?.into_iter().find(|code| code.id == id))
}

fn path(code: &CodeJson) -> Url {
    Url::new("/code").part(&code.id)
}

async fn list(context: PageContext) -> PageResult {
    if !context.is_company() {
        return Ok(go("/connect"));
    }
    let (codes, locale) = (context.items(ListCodes::new()).await?, &context.locale);
    if codes.is_empty() {
        return Ok(form(&context, &FormData::default(), None));
    }
    let off = crate::computer::review::codes_off(&context).await;
    let content = html! {
        div.top {
            h1 { (locale.say("page-code-title")) }
            (company_places(locale, "/code"))
            p.lead { (locale.say("page-code-lead")) }
        }
        (off)
        @for code in &codes {
            section.part {
                h2 { (locale.say(msg!("page-code-made", day = locale.day(&code.made)))) }
                (warning(locale, code))
                (picture(locale, code))
                (request(locale, code.ask.as_ref()))
                details { summary { (locale.say("page-code-as-text")) } p.opened.code { (code.code) } }
                div.actions {
                    a.button href=(path(code).as_str()) { (locale.say("page-code-print")) }
                    (locale.link(path(code).word("withdraw").as_str(), "page-code-withdraw"))
                }
            }
        }
        section.part {
            p { (locale.say("page-code-accounts")) }
            div.actions { a.button.second href="/code/new" { (locale.say("page-code-another")) } }
        }
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-place-code"), &content))
}

fn picture(locale: &Locale, code: &CodeJson) -> Markup {
    html! { div.qr role="img" aria-label=(locale.text("page-code-picture")) { (drawn(&code.code)) } }
}

/// Says from where the code works, as far as its addresses tell.
fn warning(locale: &Locale, code: &CodeJson) -> Markup {
    let said = locale.say(format!("page-code-reach-{}", code.reach));
    html! {
        @match code.reach.known() {
            Some(CodeReach::Internet | CodeReach::Market) => p.soft { (said) },
            reach => div.note.bad[reach != Some(CodeReach::Network)] { p { (said) } },
        }
        @if let Some(risk) = &code.risk {
            div.note.bad[*risk == CodeRisk::Down] { p { (locale.say(format!("code-risk-{risk}"))) } }
        }
    }
}

/// Says what the code asks for.
fn request(locale: &Locale, ask: Option<&PlannedAskJson>) -> Markup {
    let Some(ask) = ask else { return html! { p { (locale.say("page-code-asks-nothing")) } } };
    let named =
        |selectors: &[String]| locale.list(&Vec::from_iter(labels(locale, selectors).iter().map(|label| bdi(label))));
    let purpose = format!("purpose-{}", ask.purpose);
    html! {
        dl.record {
            @for (id, selectors) in [("page-code-needed", &ask.selectors), ("page-code-optional", &ask.optional)] {
                @if !selectors.is_empty() { div { dt { (locale.say(id)) } dd { (named(selectors)) } } }
            }
            div {
                dt { (locale.say("page-code-purpose")) }
                dd { @if locale.has(&purpose) { (locale.say(&purpose)) } @else { (bdi(&ask.purpose)) } }
            }
            div {
                dt { (locale.say("page-code-lasts")) }
                dd {
                    @match (ask.lasts_s, time(&ask.until)) {
                        (_, Some(until)) => (locale.until(Some(until))),
                        (Some(seconds), None) => (locale.say(msg!("page-code-days", count = seconds.div_ceil(DAY_S)))),
                        (None, None) => (locale.say("page-code-no-end")),
                    }
                }
            }
        }
    }
}

async fn new(context: PageContext) -> PageResult {
    Ok(if context.is_company() { form(&context, &FormData::default(), None) } else { go("/connect") })
}

fn form(context: &PageContext, sent: &FormData, wrong: Option<Markup>) -> axum::response::Response {
    let locale = &context.locale;
    let content = html! {
        div.top {
            h1 { (locale.say("page-code-new-title")) }
            (company_places(locale, "/code"))
            p.lead { (locale.say("page-code-new-lead")) }
        }
        @if let Some(wrong) = &wrong { div.note.bad role="alert" { p { b { (wrong) } } } }
        form.part method="post" action=(context.to("/code/new")) data-still {
            (ask_form::fields(locale, sent))
            (locale.submit("page-code-make"))
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    (status, context.screen(Tab::Customers, &locale.text("page-code-new-title"), &content)).into_response()
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Wish { selectors, optional, purpose, reason, days } = match Wish::read(&sent) {
        Ok(wish) => wish,
        Err(id) => return Ok(form(&context, &sent, Some(context.locale.say(id)))),
    };
    let lasts_s = days.map(|days| u64::from(days) * DAY_S);
    let ask = PlannedAskJson { selectors, optional, purpose, reason, lasts_s, ..PlannedAskJson::default() };
    match context.try_call(AddCode::new().ask(ask)).await {
        Ok(_) => Ok(context.done("/code", context.locale.say("page-code-added"))),
        Err(error) => Ok(form(&context, &sent, Some(bdi(&context.refusal(&error)?)))),
    }
}

/// The sheet for the counter or a letter. Only the sheet is printed.
async fn sheet(context: PageContext, id: String) -> PageResult {
    let Some(code) = one(&context, &id).await? else { return Ok(nothing_there(context).await) };
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let locale = &context.locale;
    let content = html! {
        (back("/code", locale.say("page-place-code")))
        div.top.unprinted {
            h1 { (locale.say("page-code-print-title")) }
            p.lead { (locale.say("page-code-print-how")) }
            (warning(locale, &code))
        }
        article.letter {
            h2 { (locale.say(msg!("page-code-sheet-title", name = &status.name))) }
            p { (locale.say("page-code-sheet-how")) }
            (picture(locale, &code))
            p { (locale.say("page-code-sheet-yours")) }
            p.code { (code.code) }
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-place-code"), &content))
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let Some(code) = one(&context, &id).await? else { return Ok(nothing_there(context).await) };
    let (locale, action) = (&context.locale, path(&code).word("withdraw"));
    let content = html! {
        (back("/code", locale.say("page-place-code")))
        (locale.heading("page-code-withdraw-title", "page-code-withdraw-how"))
        (request(locale, code.ask.as_ref()))
        (context.confirm(action.as_str(), &[], locale.say("page-code-withdraw"), "/code", "page-code-keep"))
    };
    Ok(context.question(Tab::Customers, &locale.text("page-code-withdraw-title"), &content))
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(RemoveCode::new(id)).await?;
    Ok(context.done("/code", context.locale.say("page-code-withdrawn")))
}
