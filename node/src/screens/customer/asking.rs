//! Screens on which a company asks one customer or all of them for something, or withdraws an ask.

use axum::Router;
use maud::{Markup, html};
use serde_json::json;

use super::{back_to, below, for_a_company, open, purpose, who};
use crate::{
    api::json::{PeerJson, Text},
    client::Url,
    features::asks::{
        everybody::{ROUTE, RoundJson},
        routes::AskedJson,
    },
    page::{
        Locale, Page, PageContext, Sent, Shown, Tab,
        ask_form::{self, Wish},
        back, bdi, company_places, customer_path, get_post, go, late, mention_theirs, post, texts,
    },
};

const ALL: &str = "/ask-all";

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/customers/{id}/ask", get_post(one, ask_one))
        .route("/customers/{id}/withdraw", post(withdraw))
        .route(ALL, get_post(all, ask_all))
}

async fn one(mut context: PageContext, id: String) -> Shown {
    let peer = open(&mut context, &id).await?;
    form_for_one(&context, &peer, &Sent::default())
}

fn form_for_one(context: &PageContext, peer: &PeerJson, sent: &Sent) -> Shown {
    let locale = &context.locale;
    let content = html! {
        (back_to(peer))
        div.top { h1 { (locale.about("page-serve-ask-title", &peer.peer)) } p.soft { (who(locale, peer)) } }
        form.stack method="post" action=(context.to(&below(peer, "ask"))) {
            (ask_form::fields(locale, sent))
            div.actions {
                button { (locale.word("page-request-send")) }
                a href=(customer_path(&peer.id)) { (locale.word("page-not-now")) }
            }
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-serve-ask", []), &content))
}

async fn ask_one(mut context: PageContext, id: String, sent: Sent) -> Shown {
    let peer = open(&mut context, &id).await?;
    let why = match Wish::read(&sent) {
        Err(missing) => late(context.locale.word(missing)),
        Ok(wish) => {
            let mut ask = wish.body(&context.locale);
            ask["peer"] = peer.id.as_str().into();
            match context.try_post_for::<AskedJson>(&Url::new("/v1/asks"), ask).await {
                Err(error) => late(context.refusal(&error)?),
                Ok(asked) => {
                    let said = if asked.state == "sent" { "page-serve-ask-sent" } else { "page-serve-ask-queued" };
                    return Ok(context.done(&customer_path(&peer.id), context.locale.about(said, &peer.peer)));
                }
            }
        }
    };
    context.said = Some(why);
    form_for_one(&context, &peer, &sent)
}

async fn withdraw(context: PageContext, id: String, sent: Sent) -> Shown {
    let (here, url) = (customer_path(&id), Url::new("/v1/asks").part(sent.one("ask")).word("withdraw"));
    context.try_post(&url, json!({})).await.map_err(|error| context.refused(&here, &error))?;
    Ok(context.done(&here, context.locale.word("page-serve-withdrawn")))
}

async fn all(context: PageContext) -> Shown {
    for_a_company(&context)?;
    form_for_all(&context, &Sent::default()).await
}

/// What a round asks for, and who is left out.
fn summary(locale: &Locale, round: &RoundJson) -> Markup {
    html! {
        p { (mention_theirs(locale, &texts(&round.selectors))) " · " (purpose(locale, round.purpose.as_text())) }
        @for (id, count) in round.passed_over() { p.soft { (locale.say(id, [("count", count.into())])) } }
    }
}

/// The form, below the round that ran last. While one runs, the screen shows only how far it has come.
async fn form_for_all(context: &PageContext, sent: &Sent) -> Shown {
    let (locale, round) = (&context.locale, context.get::<RoundJson>(&Url::new(ROUTE)).await?);
    let (asked, is_running) = (|| [("count", round.asked.into())], round.state == "running");
    let content = html! {
        div.top { h1 { (locale.word("page-serve-all")) } (company_places(locale, ALL)) }
        @if round.state != "none" {
            section.part #round aria-live="polite" data-wait[is_running] {
                h2 { (locale.say("page-serve-all-last", [("day", locale.day(&round.began).into())])) }
                @match round.state.as_str() {
                    "running" => { p.lead { (locale.say("page-serve-all-running", asked())) } }
                    "stopped" => { p.late { (locale.say("page-serve-all-stopped", asked())) } }
                    _ => { p.lead { (locale.say("ask-everybody-done", asked())) } }
                }
                @if !round.left_out.is_empty() { p.late { (locale.word("page-shards-not-asked")) } }
                (summary(locale, &round))
                @if is_running { p { a href=(ALL) { (locale.word("page-look-again")) } } }
            }
        }
        @if !is_running {
            form.stack method="post" action=(context.to(ALL)) {
                (ask_form::fields(locale, sent))
                div.actions { button { (locale.word("page-serve-all-count")) } }
            }
        }
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-serve-all", []), &content))
}

/// Counts first. Only the confirmation, with `step=send`, asks anybody.
async fn ask_all(mut context: PageContext, sent: Sent) -> Shown {
    for_a_company(&context)?;
    let sends = sent.one("step") == "send";
    context.said = match Wish::read(&sent) {
        _ if sent.one("step") == "change" => None,
        Err(missing) => Some(late(context.locale.word(missing))),
        Ok(wish) => {
            let mut ask = wish.body(&context.locale);
            ask["dry_run"] = (!sends).into();
            match context.try_post_for::<RoundJson>(&Url::new(ROUTE), ask).await {
                Err(error) => Some(late(context.refusal(&error)?)),
                Ok(_) if sends && context.is_complete() => return Ok(go(ALL)),
                Ok(_) if sends => return Ok(context.tell(ALL, late(context.locale.word("page-shards-not-asked")))),
                Ok(counted) => return confirm(&context, &sent, &counted),
            }
        }
    };
    form_for_all(&context, &sent).await
}

fn confirm(context: &PageContext, sent: &Sent, counted: &RoundJson) -> Shown {
    let (locale, count) = (&context.locale, || [("count", counted.asked.into())]);
    let title = locale.say("page-serve-all-confirm", count());
    let content = html! {
        (back(ALL, locale.word("page-serve-all")))
        div.top { h1 { (context.counted(counted.asked as usize, title)) } }
        div.tight {
            (summary(locale, counted))
            @if let Some(reason) = sent.some("reason") { p { q { (bdi(reason)) } } }
        }
        @if counted.asked > 0 { p { (locale.word("page-serve-all-then")) } }
        form.actions method="post" action=(context.to(ALL)) {
            (ask_form::hidden(sent))
            @if counted.asked > 0 { button name="step" value="send" { (locale.say("page-serve-all-send", count())) } }
            button.second name="step" value="change" { (locale.word("page-change-it")) }
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-serve-all", []), &content))
}
