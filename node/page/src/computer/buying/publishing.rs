//! The screens that send a wish to one company in the user's name, or with `public` to markets.
//!
//! The user first picks what goes along, and then sees all that would leave. Only the last button
//! sends it.

use allod_api::{
    AddCompany, CompanyJson, ComputedAnswerJson, IntoField, ListCompanies, ListComputedAnswers,
    PreviewWish, PublishWish, SendWish, ShowCompany, TellRequest, Text, WishChannel,
    WishPreviewJson, company_letter_stem, to_texts,
};
use allod_client::ClientError;
use allod_messages::{buying, letter_format, plain};
use allod_protocol::{model::limits::WISH_ANSWERS_MAX, step::command::Delivery};
use axum::response::Response;
use itertools::Itertools;
use maud::{Markup, html};
use serde_json::Value;

use super::parts::{self, Form, offers_here, passed_on, path, problems};
use crate::{
    computer::{companies, insights::amounts::date, offer_form::Mistake},
    framework::{Choice, FormData, PageContext, PageResult, Tab, bdi, lent_row, marked, parts::*},
    terms::numbered,
};

/// The controls of the first step, which the second passes on.
const PASSED_ON: [&str; 5] = ["public", "who", "other", "tell", "say"];

pub async fn form(context: PageContext, id: String, wanted: FormData) -> PageResult {
    // An address must not tick anything.
    let typed = FormData::from_pairs(&[
        ("public", wanted.value("public")),
        ("who", wanted.value("who")),
    ]);
    first_step(context, &id, &typed, None).await
}

async fn first_step(
    mut context: PageContext,
    id: &str,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let comparison = offers_here(&context, id).await?;
    let is_public = typed.has("public");
    let mut answers = context.list_first_page(ListComputedAnswers::new()).await?;
    answers.retain(|answer| answer.value.is_some() && !answer.delicate);
    let companies = if is_public {
        Vec::new()
    } else {
        context.list_first_page(ListCompanies::new()).await?
    };
    let form = Form::new(&mut context, typed, mistake);
    let home = path(id);
    let title = if is_public {
        "wishes-page-publish-title"
    } else {
        "wishes-page-ask-title"
    };

    context.question_screen(Tab::Buy, title).show(html! {
        (back_link(&home, bdi(&comparison.wish.text)))
        (heading(title, msg!(format!("{title}-lead"), area = &comparison.wish.area)))
        @if is_public && comparison.markets.iter().all(|market| market.problem.is_some()) {
            div.part {
                (problems(&comparison.markets))
                p { (bold("wishes-page-no-market")) " " (say("wishes-page-market-how")) }
                (action_row_to("/settings/markets", "wishes-page-market-add"))
            }
        } @else {
            (context.form(path(id).literal_segment("tell"), html! {
                (passed_on(typed, &["public"]))
                @if !is_public { (whom(&form, &companies)) }
                (what(&form, &answers))
                (form.text("say", "wishes-page-say"))
                div.actions {
                    button name="step" value="look" { (say("wishes-page-look")) }
                    (link_to(&home, "page-not-now"))
                }
            }))
        }
    })
}

fn whom(form: &Form<'_>, companies: &[CompanyJson]) -> Markup {
    let options = companies
        .iter()
        .map(|company| &company.who)
        .sorted_by_cached_key(|who| who.peer.is_none())
        .map(|who| {
            let id = if who.peer.is_some() {
                "wishes-page-who-connected"
            } else {
                "wishes-page-who-letter"
            };
            (
                who.handle.as_str(),
                say_text(msg!(id, peer = plain(&who.company))),
            )
        });
    html! {
        div.part {
            @if !companies.is_empty() { (form.select("who", "wishes-page-who", "wishes-page-who-none", options)) }
            (form.text("other", if companies.is_empty() { "wishes-page-from" } else { "wishes-page-who-other" }))
        }
    }
}

fn what(form: &Form<'_>, answers: &[ComputedAnswerJson]) -> Markup {
    html! {
        fieldset.part {
            (legend("wishes-page-tell"))
            @if answers.is_empty() {
                (paragraph("wishes-page-tell-none"))
            } @else {
                p { (msg!("wishes-page-tell-how", count = WISH_ANSWERS_MAX)) }
                div.asked {
                    @for (place, ComputedAnswerJson { path, value, .. }) in answers.iter().enumerate() {
                        @let (label, value) = buying::describe_answer(
                            lang(), path, value.as_ref().unwrap_or(&Value::Null)
                        );
                        @let is_ticked = form.typed.values("tell").contains(&path.as_str());
                        (Choice::checkbox("tell", &format!("tell{place}"), path).checked(is_ticked)
                            .lendable_item(label, marked(value), "page-ask-stays"))
                    }
                }
            }
        }
    }
}

/// Takes the form of either step. `step` says which button was pressed.
pub async fn step(context: PageContext, id: String, sent: FormData) -> PageResult {
    let is_public = sent.has("public");
    let other = if is_public {
        None
    } else {
        sent.non_empty("other")
    };
    let who = if is_public {
        None
    } else {
        other.or(sent.non_empty("who"))
    };
    let mistake = match sent.value("step") {
        "change" => None,
        _ if !is_public && who.is_none() => Some(Mistake::at("other", "wishes-page-from-wrong")),
        _ if sent.values("tell").len() > WISH_ANSWERS_MAX => {
            Some(Mistake::at("", "wishes-page-tell-wrong"))
        }
        _ => {
            // A letter goes only to a company of the user's list.
            if let Some(name) = other
                && let Ok(None) = context.try_call_or_none(ShowCompany::new(name)).await
            {
                context
                    .call_or_redirect(AddCompany::new(name), path(&id).literal_segment("tell"))
                    .await?;
            }
            match send(&context, &id, &sent, who).await {
                Ok(screen) => return Ok(screen),
                Err(error) => Some(Mistake::refused(&context, &error)?),
            }
        }
    };
    first_step(context, &id, &sent, mistake).await
}

/// Shows what would leave, sends the wish, or returns its letter in the format that the form's
/// `step` names.
async fn send(
    context: &PageContext,
    id: &str,
    sent: &FormData,
    who: Option<&str>,
) -> Result<Response, ClientError> {
    let home = path(id);
    let step = sent.value("step");
    let body = TellRequest {
        tell: to_texts(sent.values("tell")),
        say: sent.non_empty("say").into_field(),
        who: who.into_field(),
        lang: lang().as_str().into_field(),
        digest: sent.non_empty("digest").into_field(),
    };
    if step == "look" {
        let preview = context.try_call(PreviewWish::new(id, body)).await?;
        return Ok(second_step(context, id, sent, &preview).await);
    }

    let Some(who) = who else {
        let wish = context.try_call(PublishWish::new(id, body)).await?;
        return Ok(match wish.markets.is_empty() {
            true => context.redirect_with_message(&home, "wishes-queued"),
            false => context.redirect_with_success(
                &home,
                msg!("wishes-published", markets = parts::markets(&wish.markets)),
            ),
        });
    };

    let sent = context.try_call(SendWish::new(id, body)).await?;
    Ok(match (sent.letter, sent.told.first()) {
        (Some(written), _) => {
            letter_format::download(&written, &company_letter_stem("wish", who), step, &[])
        }
        (None, Some(told)) if told.state == Delivery::Delivered => {
            context.redirect_with_success(&home, say_about("wishes-page-sent", &told.peer))
        }
        (None, told) => context.redirect_with_message(
            &home,
            say_about(
                "wishes-page-sent-later",
                told.map_or(who, |told| &told.peer),
            ),
        ),
    })
}

async fn second_step(
    context: &PageContext,
    id: &str,
    sent: &FormData,
    preview: &WishPreviewJson,
) -> Response {
    let to = preview.to.as_text();
    let who = sent.value_or("other", sent.value("who"));
    let is_guessed = preview.letter.is_some()
        && companies::read(context, who)
            .await
            .is_ok_and(|one| one.who.guessed);
    let title = format!("wishes-page-leaves-{}", preview.via);
    let button = |step: &str, id: &str, is_second: bool| {
        html! { button.second[is_second] name="step" value=(step) { (say_about(id, to)) } }
    };

    context.question_screen(Tab::Buy, msg!(title, peer = to)).response(html! {
        (back_link(path(id), "wishes-page-back"))
        (headline(say_about(&title, to)))
        @if let Some(letter) = &preview.letter {
            (lead_line("wishes-page-letter-lead"))
            (letter_format::markup(letter))
            @if is_guessed { p.note { (say_about("letter-guessed", to)) } }
        } @else {
            (leaving(preview))
        }
        (context.actions_form(path(id).literal_segment("tell"), html! {
            (passed_on(sent, &PASSED_ON))
            (hidden_field("digest", &preview.digest))
            @match preview.via.known() {
                Some(WishChannel::Letter) => {
                    (button("eml", "terms-page-letter-mail", false)) (button("pdf", "terms-page-letter-print", true))
                },
                Some(WishChannel::Market) => (button("send", "wishes-page-publish", false)),
                _ => (button("send", "wishes-page-send", false)),
            }
            (button("change", "wishes-page-change", true))
            (link_to(path(id), "wishes-page-back"))
        }))
    })
}

/// All that leaves, where it goes, and what stays.
fn leaving(preview: &WishPreviewJson) -> Markup {
    let row = |id: &str, value: &str| lent_row(&say_text(id), value);
    let usable = preview
        .markets
        .iter()
        .filter(|one| one.problem.is_none())
        .map(|one| &one.market);
    html! {
        section.part {
            @match &preview.to {
                Some(peer) => (lead_line(say_about("wishes-leaves-peer", peer))),
                None => (lead_line(msg!("wishes-leaves-market", markets = parts::markets(usable)))),
            }
            dl.record {
                (row("wishes-column-category", &buying::category(lang(), &preview.category)))
                (row("wishes-letter-area", &preview.area))
                (row("wishes-last-day", &date(&preview.last_day)))
                @for (path, value) in &preview.tells {
                    @let (label, value) = buying::describe_answer(lang(), path, value);
                    (lent_row(&label, &value))
                }
                @if let Some(says) = &preview.says { (row("wishes-sentence", says)) }
            }
            (paragraph(if preview.to.is_some() { "wishes-stays-peer" } else { "wishes-stays-market" }))
            (problems(&preview.markets))
        }
        @if !preview.clauses.is_empty() {
            section.part { (subheading("wishes-page-row-terms")) (numbered(&preview.clauses)) }
        }
        section.note {
            (subheading("page-ask-cannot-undo"))
            @if let Some(to) = preview.to.as_deref() {
                @if !preview.published_at.is_empty() {
                    @let markets = preview.published_at.join(", ");
                    p { (msg!("wishes-also-published", peer = to, markets = &markets)) }
                }
            } @else {
                (paragraph("wishes-market-sees"))
            }
            (paragraph("wishes-page-stays-read"))
        }
    }
}
