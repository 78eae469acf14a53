//! Screens on which a company asks one customer or all of them for something, or withdraws an ask.

use allod_api::{
    AskDelivery, AskEverybody, PeerJson, RoundJson, RoundState, SendAsk, ShowAskRound, Text,
    WithdrawAsk,
};
use maud::{Markup, html};

use super::{Step, back_to, below, open, purpose, who};
use crate::{
    computer::tabs::for_a_company,
    framework::{
        FormData, PageContext, PageResult, Routes, Tab,
        ask_form::{self, AskDraft},
        companies_navigation, customer_path, list_peer_details,
        parts::*,
        redirect, warning_span,
    },
};

const ALL: &str = "/ask-all";

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/customers/{id}/ask", one, ask_one)
        .post("/customers/{id}/withdraw", withdraw)
        .get_post(ALL, all, ask_all)
}

async fn one(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    form_for_one(&context, &peer, &FormData::default())
}

fn form_for_one(context: &PageContext, peer: &PeerJson, sent: &FormData) -> PageResult {
    context
        .question_screen(Tab::Customers, "page-serve-ask")
        .show(html! {
            (back_to(peer))
            div.top { h1 { (say_about("page-serve-ask-title", &peer.peer)) } (muted_paragraph(who(peer))) }
            (context.form(below(peer, "ask"), html! {
                (ask_form::questions(sent))
                (submit_or("page-request-send", customer_path(&peer.id), "page-not-now"))
            }))
        })
}

async fn ask_one(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    let why = match AskDraft::from_form(&sent) {
        Err(missing) => failure_text(missing),
        Ok(wish) => {
            let ask = SendAsk::new(&peer.id, &wish.selectors, &wish.purpose).until(wish.until());
            match context
                .try_call(ask.optional(wish.optional).reason(wish.reason))
                .await
            {
                Err(error) => warning_span(context.refusal_text(&error)?),
                Ok(asked) => {
                    let said = if asked.state == AskDelivery::Sent {
                        "page-serve-ask-sent"
                    } else {
                        "page-serve-ask-queued"
                    };
                    return Ok(context.redirect_with_success(
                        customer_path(&peer.id),
                        say_about(said, &peer.peer),
                    ));
                }
            }
        }
    };
    context.flash = Some(why);
    form_for_one(&context, &peer, &sent)
}

async fn withdraw(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = customer_path(&id);
    context
        .call_or_redirect(WithdrawAsk::new(sent.value("ask")), &here)
        .await?;
    Ok(context.redirect_with_success(&here, "page-serve-withdrawn"))
}

async fn all(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    form_for_all(&context, &FormData::default()).await
}

/// What a round asks for, and who is left out.
fn summary(round: &RoundJson) -> Markup {
    html! {
        p { (list_peer_details(&round.selectors)) " · " (purpose(round.purpose.as_text())) }
        @for (id, count) in round.skipped_groups() { (muted_paragraph(msg!(id, count))) }
    }
}

/// The form, below the round that ran last. While one runs, the screen shows only how far it has
/// come.
async fn form_for_all(context: &PageContext, sent: &FormData) -> PageResult {
    let round = context.call(ShowAskRound::new()).await?;
    let count = round.asked;
    let is_running = round.state == RoundState::Running;
    context.screen(Tab::Customers, "page-serve-all").show(html! {
        div.top { h1 { (say("page-serve-all")) } (companies_navigation(ALL)) }
        @if round.state != RoundState::None {
            section.part #round aria-live="polite" data-wait[is_running] {
                h2 { (msg!("page-serve-all-last", day = round.began)) }
                @match round.state.known() {
                    Some(RoundState::Running) => (lead_line(msg!("page-serve-all-running", count))),
                    Some(RoundState::Stopped) => (warning_line(msg!("page-serve-all-stopped", count))),
                    _ => (lead_line(msg!("ask-everybody-done", count))),
                }
                @if !round.left_out.is_empty() { (warning_line("page-shards-not-asked")) }
                (summary(&round))
                @if is_running { (link_line(ALL, "page-look-again")) }
            }
        }
        @if !is_running {
            (context.form(ALL, html! {
                (ask_form::questions(sent))
                (submit("page-serve-all-count"))
            }))
        }
    })
}

/// Counts first. Only the confirmation, with `step=send`, asks anybody.
async fn ask_all(mut context: PageContext, sent: FormData) -> PageResult {
    for_a_company(&context, "/")?;
    let step = Step::of(&sent);
    let sends = step == Step::Send;
    context.flash = match AskDraft::from_form(&sent) {
        _ if step == Step::Change => None,
        Err(missing) => Some(failure_text(missing)),
        Ok(wish) => {
            let ask = AskEverybody::new(&wish.selectors, &wish.purpose).until(wish.until());
            match context
                .try_call(
                    ask.optional(wish.optional)
                        .reason(wish.reason)
                        .dry_run(!sends),
                )
                .await
            {
                Err(error) => Some(warning_span(context.refusal_text(&error)?)),
                Ok(_) if sends && context.have_all_shards_answered() => return Ok(redirect(ALL)),
                Ok(_) if sends => {
                    return Ok(
                        context.redirect_with_message(ALL, failure_text("page-shards-not-asked"))
                    );
                }
                Ok(counted) => return confirm(&context, &sent, &counted),
            }
        }
    };
    form_for_all(&context, &sent).await
}

fn confirm(context: &PageContext, sent: &FormData, counted: &RoundJson) -> PageResult {
    let count = counted.asked as usize;
    let title = msg!("page-serve-all-confirm", count);
    context
        .question_screen(Tab::Customers, "page-serve-all")
        .show(html! {
            (back_link(ALL, "page-serve-all"))
            (headline(context.count_title(count, title)))
            div.tight {
                (summary(counted))
                @if let Some(reason) = sent.non_empty("reason") { p { (quoted(reason)) } }
            }
            @if count > 0 { (paragraph("page-serve-all-then")) }
            (context.actions_form(ALL, html! {
                (ask_form::hidden_answers(sent))
                (Step::buttons("page-serve-all-send", count))
            }))
        })
}
