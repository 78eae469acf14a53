//! Screens on which a company asks one customer or all of them for something, or withdraws an ask.

use allod_api::{
    AskDelivery, AskEverybody, PeerJson, RoundJson, RoundState, SendAsk, ShowAskRound, Text,
    WithdrawAsk,
};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        FormData, PageContext, PageResult, Routes, Tab,
        ask_form::{self, AskDraft},
        customer_names::petname_text,
        customer_path, list_peer_details,
        parts::*,
        redirect, warning_span,
    },
};
use maud::{Html, html};

use super::{Step, load_customer, render_identity, render_purpose, subpath};

const ALL: &str = "/ask-all";

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/customers/{id}/ask", show_form_for_one, ask_one)
        .post("/customers/{id}/withdraw", withdraw)
        .get_post(ALL, show_form_for_all, ask_all)
}

async fn show_form_for_one(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    form_for_one(&context, &peer, &FormData::default())
}

fn form_for_one(context: &PageContext, peer: &PeerJson, sent: &FormData) -> PageResult {
    context.sheet("page-serve-ask").show(html! {
        (heading(say_about("page-serve-ask-title", &petname_text(peer)), render_identity(peer)))
        (context.form(subpath(peer, "ask"), html! {
            (ask_form::questions(sent))
            (submit_or("label-send", customer_path(&peer.id), "page-not-now"))
        }))
    })
}

async fn ask_one(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let why = match AskDraft::from_form(&sent) {
        Err(missing) => failure_text(missing),
        Ok(draft) => {
            let ask = SendAsk::new(&peer.id, &draft.selectors, &draft.purpose).until(draft.until());
            match context
                .try_call(ask.optional(draft.optional).reason(draft.reason))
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
                        say_about(said, &petname_text(&peer)),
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

async fn show_form_for_all(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    form_for_all(&context, &FormData::default()).await
}

/// Renders what a round asks for, and why.
fn render_round_facts(round: &RoundJson) -> Html {
    html! {
        (fact("page-ask-details", list_peer_details(&round.selectors)))
        (fact("column-purpose", render_purpose(round.purpose.as_text())))
    }
}

/// Renders who is left out of a round.
fn render_skipped(round: &RoundJson) -> Html {
    html! { @for (id, count) in round.skipped_groups() { (footnote(msg!(id, count))) } }
}

/// Renders how far the last round has come.
fn render_last_round(round: &RoundJson) -> Html {
    let (state, remark) = match round.state.known() {
        Some(RoundState::None) => return Html::default(),
        Some(RoundState::Running) => (
            tag(Tone::Ask, "page-serve-all-sending"),
            footnote("page-serve-all-running"),
        ),
        Some(RoundState::Stopped) => (
            tag(Tone::Bad, "page-serve-all-halted"),
            paragraph(failure_text("page-serve-all-stopped")),
        ),
        _ => (tag(Tone::Good, "page-serve-all-sent"), Html::default()),
    };
    let is_running = round.state == RoundState::Running;

    let mut card = Card::new(html! { (say("page-serve-all-last")) " " (state) })
        .part(facts(html! {
            (fact("page-serve-date", locale().day(&round.began)))
            (fact("page-serve-all-to", msg!("customers-title", count = round.asked)))
            (render_round_facts(round))
        }))
        .padded(html! {
            (remark)
            (render_skipped(round))
        });
    if is_running {
        card = card.link(ALL, "page-look-again");
    }
    html! { div #round aria-live="polite" data-wait[is_running] { (card) } }
}

/// Shows the form below the round that ran last. While one runs, the screen shows only how far it
/// has come.
async fn form_for_all(context: &PageContext, sent: &FormData) -> PageResult {
    let round = context.call(ShowAskRound::new()).await?;
    let tabs = context.companies_tabs(ALL).await?;
    let form = context.form(
        ALL,
        html! { (ask_form::questions(sent)) (submit("page-go-on")) },
    );

    context
        .screen(Tab::Customers, "page-serve-all")
        .show(html! {
            (headline("page-serve-all"))
            (tabs)
            (render_last_round(&round))
            @if round.state != RoundState::Running { (form) }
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
        Ok(draft) => {
            let ask = AskEverybody::new(&draft.selectors, &draft.purpose).until(draft.until());
            match context
                .try_call(
                    ask.optional(draft.optional)
                        .reason(draft.reason)
                        .dry_run(!sends),
                )
                .await
            {
                Err(error) => Some(warning_span(context.refusal_text(&error)?)),
                Ok(_) if sends => return Ok(redirect(ALL)),
                Ok(counted) => return confirm(&context, &sent, &counted),
            }
        }
    };
    form_for_all(&context, &sent).await
}

fn confirm(context: &PageContext, sent: &FormData, counted: &RoundJson) -> PageResult {
    let count = counted.asked as usize;
    let title = msg!("page-serve-all-confirm", count);
    let asked = html! {
        (render_round_facts(counted))
        @if let Some(reason) = sent.non_empty("reason") { (fact("page-serve-message", quoted(reason))) }
    };

    context.sheet("page-serve-all").show(html! {
        (headline(title))
        (Card::untitled().part(facts(asked)).padded(render_skipped(counted)))
        (context.form(ALL, html! {
            (ask_form::hidden_answers(sent))
            (Step::render_decision("page-serve-all-then", count))
        }))
    })
}
