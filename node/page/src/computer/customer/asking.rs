//! Screens on which a company asks one customer or all of them for something, or withdraws an ask.

use allod_api::{AskDelivery, AskEverybody, PeerJson, RoundJson, RoundState, SendAsk, ShowAskRound, Text, WithdrawAsk};
use axum::Router;
use maud::{Markup, html};

use super::{back_to, below, for_a_company, open, purpose, who};
use crate::framework::{
    FormData, Locale, Page, PageContext, PageResult, Tab,
    ask_form::{self, Wish},
    back, bdi, company_places, customer_path, get_post, go, late, mention_theirs, post, texts,
};

const ALL: &str = "/ask-all";

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/customers/{id}/ask", get_post(one, ask_one))
        .route("/customers/{id}/withdraw", post(withdraw))
        .route(ALL, get_post(all, ask_all))
}

async fn one(mut context: PageContext, id: String) -> PageResult {
    let peer = open(&mut context, &id).await?;
    form_for_one(&context, &peer, &FormData::default())
}

fn form_for_one(context: &PageContext, peer: &PeerJson, sent: &FormData) -> PageResult {
    let locale = &context.locale;
    let content = html! {
        (back_to(peer))
        div.top { h1 { (locale.about("page-serve-ask-title", &peer.peer)) } p.soft { (who(locale, peer)) } }
        form.stack method="post" action=(context.to(&below(peer, "ask"))) {
            (ask_form::fields(locale, sent))
            (locale.submit_or("page-request-send", customer_path(&peer.id), "page-not-now"))
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-serve-ask"), &content))
}

async fn ask_one(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&mut context, &id).await?;
    let why = match Wish::read(&sent) {
        Err(missing) => late(context.locale.say(missing)),
        Ok(wish) => {
            let ask = SendAsk::new(&peer.id, &wish.selectors, &wish.purpose).until(wish.until(&context.locale));
            match context.try_call(ask.optional(wish.optional).reason(wish.reason)).await {
                Err(error) => late(context.refusal(&error)?),
                Ok(asked) => {
                    let said =
                        if asked.state == AskDelivery::Sent { "page-serve-ask-sent" } else { "page-serve-ask-queued" };
                    return Ok(context.done(&customer_path(&peer.id), context.locale.about(said, &peer.peer)));
                }
            }
        }
    };
    context.said = Some(why);
    form_for_one(&context, &peer, &sent)
}

async fn withdraw(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = customer_path(&id);
    context.try_call(WithdrawAsk::new(sent.one("ask"))).await.map_err(|error| context.refused(&here, &error))?;
    Ok(context.done(&here, context.locale.say("page-serve-withdrawn")))
}

async fn all(context: PageContext) -> PageResult {
    for_a_company(&context)?;
    form_for_all(&context, &FormData::default()).await
}

/// What a round asks for, and who is left out.
fn summary(locale: &Locale, round: &RoundJson) -> Markup {
    html! {
        p { (mention_theirs(locale, &texts(&round.selectors))) " · " (purpose(locale, round.purpose.as_text())) }
        @for (id, count) in round.passed_over() { p.soft { (locale.say(msg!(id, count))) } }
    }
}

/// The form, below the round that ran last. While one runs, the screen shows only how far it has come.
async fn form_for_all(context: &PageContext, sent: &FormData) -> PageResult {
    let (locale, round) = (&context.locale, context.call(ShowAskRound::new()).await?);
    let (count, is_running) = (round.asked, round.state == RoundState::Running);
    let content = html! {
        div.top { h1 { (locale.say("page-serve-all")) } (company_places(locale, ALL)) }
        @if round.state != RoundState::None {
            section.part #round aria-live="polite" data-wait[is_running] {
                h2 { (locale.say(msg!("page-serve-all-last", day = round.began))) }
                @match round.state.known() {
                    Some(RoundState::Running) => { p.lead { (locale.say(msg!("page-serve-all-running", count))) } }
                    Some(RoundState::Stopped) => { p.late { (locale.say(msg!("page-serve-all-stopped", count))) } }
                    _ => { p.lead { (locale.say(msg!("ask-everybody-done", count))) } }
                }
                @if !round.left_out.is_empty() { p.late { (locale.say("page-shards-not-asked")) } }
                (summary(locale, &round))
                @if is_running { p { (locale.link(ALL, "page-look-again")) } }
            }
        }
        @if !is_running {
            form.stack method="post" action=(context.to(ALL)) {
                (ask_form::fields(locale, sent))
                (locale.submit("page-serve-all-count"))
            }
        }
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-serve-all"), &content))
}

/// Counts first. Only the confirmation, with `step=send`, asks anybody.
async fn ask_all(mut context: PageContext, sent: FormData) -> PageResult {
    for_a_company(&context)?;
    let sends = sent.one("step") == "send";
    context.said = match Wish::read(&sent) {
        _ if sent.one("step") == "change" => None,
        Err(missing) => Some(late(context.locale.say(missing))),
        Ok(wish) => {
            let ask = AskEverybody::new(&wish.selectors, &wish.purpose).until(wish.until(&context.locale));
            match context.try_call(ask.optional(wish.optional).reason(wish.reason).dry_run(!sends)).await {
                Err(error) => Some(late(context.refusal(&error)?)),
                Ok(_) if sends && context.is_complete() => return Ok(go(ALL)),
                Ok(_) if sends => return Ok(context.tell(ALL, late(context.locale.say("page-shards-not-asked")))),
                Ok(counted) => return confirm(&context, &sent, &counted),
            }
        }
    };
    form_for_all(&context, &sent).await
}

fn confirm(context: &PageContext, sent: &FormData, counted: &RoundJson) -> PageResult {
    let (locale, count) = (&context.locale, counted.asked);
    let title = locale.say(msg!("page-serve-all-confirm", count));
    let content = html! {
        (back(ALL, locale.say("page-serve-all")))
        div.top { h1 { (context.counted(count as usize, title)) } }
        div.tight {
            (summary(locale, counted))
            @if let Some(reason) = sent.some("reason") { p { q { (bdi(reason)) } } }
        }
        @if count > 0 { p { (locale.say("page-serve-all-then")) } }
        form.actions method="post" action=(context.to(ALL)) {
            (ask_form::hidden(sent))
            @if count > 0 { button name="step" value="send" { (locale.say(msg!("page-serve-all-send", count))) } }
            button.second name="step" value="change" { (locale.say("page-change-it")) }
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-serve-all"), &content))
}
