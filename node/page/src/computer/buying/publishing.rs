//! The screens that send a wish to one company in the user's name, or with `public` to markets.
//!
//! She first picks what goes along, and then sees all that would leave. Only the last button sends it.

use allod_api::{
    AddCompany, CompanyJson, ComputedAnswerJson, IntoField, ListCompanies, ListComputedAnswers, PreviewWish,
    PublishWish, SendWish, ShowCompany, TellRequest, WishChannel, WishPreviewJson, company_letter_stem,
};
use allod_client::ClientError;
use allod_messages::{buying, insights::figures::day, letter_format};
use allod_protocol::{model::limits::WISH_ANSWERS_MAX, step::command::Delivery};
use axum::response::Response;
use maud::{Markup, html};
use serde_json::Value;

use super::parts::{self, Form, Mistake, offers_here, path, problems};
use crate::{
    computer::companies,
    framework::{FormData, Locale, PageContext, PageError, PageResult, Tab, back, bdi, lent_row, marked},
    terms::numbered,
};

/// The controls of the first step, which the second passes on.
const PASSED_ON: [&str; 5] = ["public", "who", "other", "tell", "say"];

pub async fn form(context: PageContext, id: String, wanted: FormData) -> PageResult {
    // An address must not tick anything.
    let typed = FormData::of(&[("public", wanted.one("public")), ("who", wanted.one("who"))]);
    first_step(context, &id, &typed, None).await
}

async fn first_step(mut context: PageContext, id: &str, typed: &FormData, mistake: Option<Mistake>) -> PageResult {
    let (comparison, is_public) = (offers_here(&context, id).await?, typed.some("public").is_some());
    let mut answers = context.items(ListComputedAnswers::new()).await?;
    answers.retain(|answer| answer.value.is_some() && !answer.delicate);
    let companies = if is_public { Vec::new() } else { context.items(ListCompanies::new()).await? };
    let (context, form) = Form::new(&mut context, typed, mistake);
    let (locale, home) = (&context.locale, path(id));
    let title = if is_public { "wishes-page-publish-title" } else { "wishes-page-ask-title" };
    let content = html! {
        (back(home.as_str(), bdi(&comparison.wish.text)))
        (locale.heading(title, msg!(format!("{title}-lead"), area = &comparison.wish.area)))
        @if is_public && comparison.markets.iter().all(|market| market.problem.is_some()) {
            div.part {
                (problems(locale, &comparison.markets))
                p { b { (locale.say("wishes-page-no-market")) } " " (locale.say("wishes-page-market-how")) }
                div.actions { a.button href="/settings/markets" { (locale.say("wishes-page-market-add")) } }
            }
        } @else {
            form.stack method="post" action=(context.to(path(id).word("tell").as_str())) {
                (form.hidden(&["public"]))
                @if !is_public { (whom(locale, &form, &companies)) }
                (what(locale, &form, &answers))
                (form.text("say", "wishes-page-say"))
                div.actions {
                    button name="step" value="look" { (locale.say("wishes-page-look")) }
                    (locale.link(home.as_str(), "page-not-now"))
                }
            }
        }
    };
    Ok(context.question(Tab::Buy, &locale.text(title), &content))
}

fn whom(locale: &Locale, form: &Form<'_>, companies: &[CompanyJson]) -> Markup {
    let mut companies = Vec::from_iter(companies.iter().map(|company| &company.who));
    companies.sort_by_key(|company| company.peer.is_none());
    let mut options = vec![("", locale.text("wishes-page-who-none"))];
    options.extend(companies.iter().map(|company| {
        let id = if company.peer.is_some() { "wishes-page-who-connected" } else { "wishes-page-who-letter" };
        (company.handle.as_str(), locale.text(msg!(id, peer = allod_messages::plain(&company.company))))
    }));
    html! {
        div.part {
            @if !companies.is_empty() { (form.select("who", "wishes-page-who", options)) }
            (form.text("other", if companies.is_empty() { "wishes-page-from" } else { "wishes-page-who-other" }))
        }
    }
}

fn what(locale: &Locale, form: &Form<'_>, answers: &[ComputedAnswerJson]) -> Markup {
    html! {
        fieldset.part {
            legend { (locale.say("wishes-page-tell")) }
            @if answers.is_empty() {
                p { (locale.say("wishes-page-tell-none")) }
            } @else {
                p { (locale.say(msg!("wishes-page-tell-how", count = WISH_ANSWERS_MAX))) }
                div.asked {
                    @for (place, ComputedAnswerJson { path, value, .. }) in answers.iter().enumerate() {
                        @let value = value.as_ref().unwrap_or(&Value::Null);
                        @let (label, value) = buying::answer(locale.lang(), path, value);
                        div.item {
                            input type="checkbox" id={ "tell" (place) } name="tell" value=(path)
                                checked[form.typed.all("tell").contains(&path.as_str())];
                            label for={ "tell" (place) } {
                                span.what { (label) } " " span.value { (marked(value)) } " "
                                span.stays { (locale.say("page-ask-stays")) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Takes the form of either step. `step` says which button was pressed.
pub async fn step(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (locale, is_public) = (&context.locale, sent.some("public").is_some());
    let who = sent.some("other").or(sent.some("who")).filter(|_| !is_public);
    let mistake = match sent.one("step") {
        "change" => None,
        _ if !is_public && who.is_none() => Some(Mistake::of(locale, "other", "wishes-page-from-wrong")),
        _ if sent.all("tell").len() > WISH_ANSWERS_MAX => Some(Mistake::of(locale, "", "wishes-page-tell-wrong")),
        step => {
            if let Some(name) = sent.some("other").filter(|_| !is_public) {
                add_if_unknown(&context, &id, name).await?;
            }
            let [say, who, lang, digest] = [sent.some("say"), who, Some(locale.lang().as_str()), sent.some("digest")]
                .map(|text| text.map(str::to_owned));
            let body = TellRequest { tell: sent.all("tell").into_field(), say, who, lang, digest };
            let refused = match step {
                "look" => match context.try_call(PreviewWish::new(&id, body)).await {
                    Ok(preview) => return second_step(context, &id, &sent, &preview).await,
                    Err(error) => error,
                },
                _ => match send(&context, &id, body, step).await {
                    Ok(screen) => return Ok(screen),
                    Err(error) => error,
                },
            };
            Some(Mistake::refused(&context, &refused)?)
        }
    };
    first_step(context, &id, &sent, mistake).await
}

/// A letter goes only to a company of her list.
async fn add_if_unknown(context: &PageContext, id: &str, name: &str) -> Result<(), PageError> {
    if let Ok(None) = context.try_call_or_none(ShowCompany::new(name)).await {
        let added = context.try_call(AddCompany::new(name)).await;
        added.map_err(|error| context.refused(path(id).word("tell").as_str(), &error))?;
    }
    Ok(())
}

/// Sends the wish, or gives her its letter in the format that `step` names.
async fn send(context: &PageContext, id: &str, body: TellRequest, step: &str) -> Result<Response, ClientError> {
    let (locale, home) = (&context.locale, path(id));
    let Some(who) = body.who.clone() else {
        let wish = context.try_call(PublishWish::new(id, body)).await?;
        let markets = parts::markets(locale, &wish.markets);
        return Ok(match wish.markets.is_empty() {
            true => context.tell(home.as_str(), locale.say("wishes-queued")),
            false => context.done(home.as_str(), locale.say(msg!("wishes-published", markets))),
        });
    };
    let sent = context.try_call(SendWish::new(id, body)).await?;
    Ok(match (sent.letter, sent.told.first()) {
        (Some(written), _) => letter_format::download(&written, &company_letter_stem("wish", &who), step, &[]),
        (None, Some(told)) if told.state == Delivery::Delivered => {
            context.done(home.as_str(), locale.about("wishes-page-sent", &told.peer))
        }
        (None, told) => {
            context.tell(home.as_str(), locale.about("wishes-page-sent-later", told.map_or(&who, |told| &told.peer)))
        }
    })
}

async fn second_step(mut context: PageContext, id: &str, sent: &FormData, preview: &WishPreviewJson) -> PageResult {
    let to = preview.to.as_deref().unwrap_or_default();
    let who = sent.some("other").unwrap_or(sent.one("who"));
    let is_guessed = preview.letter.is_some() && companies::read(&context, who).await.is_ok_and(|one| one.who.guessed);
    let (context, form) = Form::new(&mut context, sent, None);
    let (locale, title) = (&context.locale, format!("wishes-page-leaves-{}", preview.via));
    let button = |step: &str, id: &str, is_second: bool| {
        html! { button.second[is_second] name="step" value=(step) { (locale.about(id, to)) } }
    };
    let content = html! {
        (back(path(id).as_str(), locale.say("wishes-page-back")))
        div.top { h1 { (locale.about(&title, to)) } }
        @if let Some(letter) = &preview.letter {
            p.lead { (locale.say("wishes-page-letter-lead")) }
            (letter_format::markup(letter))
            @if is_guessed { p.note { (locale.about("letter-guessed", to)) } }
        } @else {
            (leaving(locale, preview))
        }
        form.actions method="post" action=(context.to(path(id).word("tell").as_str())) {
            (form.hidden(&PASSED_ON))
            input type="hidden" name="digest" value=(preview.digest);
            @match preview.via.known() {
                Some(WishChannel::Letter) => {
                    (button("eml", "terms-page-letter-mail", false)) (button("pdf", "terms-page-letter-print", true))
                },
                Some(WishChannel::Market) => (button("send", "wishes-page-publish", false)),
                _ => (button("send", "wishes-page-send", false)),
            }
            (button("change", "wishes-page-change", true))
            (locale.link(path(id).as_str(), "wishes-page-back"))
        }
    };
    Ok(context.question(Tab::Buy, &locale.text(msg!(title, peer = to)), &content))
}

/// All that leaves, where it goes, and what stays.
fn leaving(locale: &Locale, preview: &WishPreviewJson) -> Markup {
    let row = |id: &str, value: &str| lent_row(&locale.text(id), value);
    let usable = preview.markets.iter().filter(|one| one.problem.is_none()).map(|one| &one.market);
    html! {
        section.part {
            @match &preview.to {
                Some(peer) => p.lead { (locale.about("wishes-leaves-peer", peer)) },
                None => p.lead {
                    (locale.say(msg!("wishes-leaves-market", markets = parts::markets(locale, usable))))
                },
            }
            dl.record {
                (row("wishes-column-category", &buying::category(locale.lang(), &preview.category)))
                (row("wishes-letter-area", &preview.area))
                (row("wishes-last-day", &locale.date_text(day(&preview.last_day))))
                @for (path, value) in &preview.tells {
                    @let (label, value) = buying::answer(locale.lang(), path, value);
                    (lent_row(&label, &value))
                }
                @if let Some(says) = &preview.says { (row("wishes-sentence", says)) }
            }
            p { (locale.say(if preview.to.is_some() { "wishes-stays-peer" } else { "wishes-stays-market" })) }
            (problems(locale, &preview.markets))
        }
        @if !preview.clauses.is_empty() {
            section.part { h2 { (locale.say("wishes-page-row-terms")) } (numbered(locale, &preview.clauses)) }
        }
        section.note {
            h2 { (locale.say("page-ask-cannot-undo")) }
            @if preview.to.is_none() { p { (locale.say("wishes-market-sees")) } }
            @if let Some(to) = preview.to.as_deref().filter(|_| !preview.published_at.is_empty()) {
                @let markets = &preview.published_at.join(", ");
                p { (locale.say(msg!("wishes-also-published", peer = to, markets))) }
            }
            p { (locale.say("wishes-page-stays-read")) }
        }
    }
}
