//! Screen on which the person answers an assistant's ask.
//!
//! It shows the exact values, the reason and where the model runs, and it asks for the passphrase.

use std::time::Duration;

use allod_api::{AnswerAsk, AskDetailJson, AskJson, ShowAsk, Text, Url, to_texts};
use allod_protocol::{
    model::{
        limits::{AGENT_GRANT_DURATION, AGENT_GRANT_DURATION_MAX},
        time::Timestamp,
    },
    step::command::AskState,
};
use allod_text::time_text;
use maud::{Html, html};

use super::shared_markup::{self, clock_text, goes_to, may_keep, mistake_text, passphrase_field};
use crate::{
    asks::{loan_form::with_sensitive_tag, purpose_fact},
    framework::{Choice, FormData, PageContext, PageResult, marked, parts::*, redirect},
};

/// For how long the assistant asks.
fn asked_duration(detail: &AskDetailJson) -> Duration {
    Duration::from_mins(detail.agent.as_ref().map_or(0, |agent| agent.minutes))
}

fn runs_at(detail: &AskDetailJson) -> &str {
    detail.agent.as_ref().map_or("", |agent| &agent.runs_at)
}

/// Returns the end of the longer loan on offer: the time that was asked for, or else the end of the
/// day.
fn longer_end(detail: &AskDetailJson) -> Option<Timestamp> {
    let now = time_text::now();
    if asked_duration(detail) > AGENT_GRANT_DURATION {
        return Some(now.after(asked_duration(detail)));
    }
    let tonight = locale().end_of_day(&locale().day_ahead(0).to_string())?;
    Some(tonight.min(now.after(AGENT_GRANT_DURATION_MAX)))
        .filter(|end| *end > now.after(AGENT_GRANT_DURATION))
}

/// The value that the assistant would get for this path, if the person has saved one.
fn value_at(detail: &AskDetailJson, path: &str) -> Option<String> {
    let value = detail.values.iter().find(|value| value.path == path);
    value.map(shared_markup::format_value)
}

/// Renders the ask. After a mistake, `sent` preserves what the person had unticked.
pub fn screen(
    context: &PageContext,
    detail: &AskDetailJson,
    sent: Option<(&FormData, Html)>,
) -> PageResult {
    let ask = &detail.ask;
    let id = &ask.ask;
    let (sent, mistake) = sent.unzip();
    let title = msg!("page-lend-title", peer = &ask.peer);
    let reasons = facts(html! {
        (fact("agent-why", quoted(ask.reason.as_text())))
        @if ask.purpose != "RequestedServiceProvision" { (purpose_fact(&ask.purpose)) }
    });
    let say_no = html! {
        button.second formaction=(context.form_action(format!("/asks/{id}/why"))) { (say("label-say-no")) }
    };

    context.sheet(&title).show(html! {
        (back_link("/", "page-place-today"))
        (heading(title, goes_to(runs_at(detail))))
        (context.form(format!("/assistant-asks/{id}"), html! {
            (no_default_button())
            (render_details(detail, sent))
            (card(reasons))
            (render_durations(detail))
            (passphrase_field("agent-passphrase", mistake))
            (decision(may_keep(runs_at(detail)), say_no, main_button("page-ask-lend")))
        }))
    })
}

/// Renders a checkbox for each detail that is asked for. A sensitive one starts unticked.
fn render_details(detail: &AskDetailJson, sent: Option<&FormData>) -> Html {
    html! {
        fieldset.card.asked {
            legend.unseen { (say("page-ask-details")) }
            @for (place, asked) in detail.ask.selectors.iter().enumerate() {
                @let path = asked.selector.as_str();
                @let label = selector_name(path);
                @if let Some(value) = value_at(detail, path) {
                    @let is_ticked = sent.map_or(!asked.delicate, |sent| sent.values("lend").contains(&path));
                    @let label = with_sensitive_tag(label, asked.delicate);
                    (Choice::checkbox("lend", &format!("thing{place}"), path)
                        .checked(is_ticked)
                        .detail(label, marked(value)))
                } @else {
                    (rows([Row::labelled(label, muted_text("agent-missing"))]))
                }
            }
        }
    }
}

/// Renders the choice between at most an hour and, if there is one, a longer loan.
fn render_durations(detail: &AskDetailJson) -> Html {
    let minutes = detail
        .agent
        .as_ref()
        .map_or(0, |agent| agent.default_minutes);
    let until = locale().time_of_day(time_text::now().after(Duration::from_mins(minutes)));
    let short = msg!("agent-hour", minutes, until);
    let longer_id = if asked_duration(detail) > AGENT_GRANT_DURATION {
        "agent-as-asked"
    } else {
        "agent-tonight"
    };

    choice_group(
        "page-asking-days",
        html! {
            (Choice::radio("span", "u1", "").checked(true).label(short))
            @if let Some(end) = longer_end(detail) {
                (Choice::radio("span", "u2", "longer").label(msg!(longer_id, until = clock_text(end))))
            }
        },
    )
}

/// Renders the second confirmation, which a loan of more than an hour needs. Nothing is lent yet.
fn confirm_longer_screen(
    context: &PageContext,
    detail: &AskDetailJson,
    sent: &FormData,
    end: Timestamp,
    mistake: Option<Html>,
) -> PageResult {
    let AskJson { ask: id, peer, .. } = &detail.ask;
    let title = msg!("agent-longer-ask", peer, until = clock_text(end));
    let values = facts(html! {
        @for path in sent.values("lend") {
            (fact(selector_name(path), marked_value(&value_at(detail, path).unwrap_or_default())))
        }
    });

    context.sheet(&title).show(html! {
        (heading(title, goes_to(runs_at(detail))))
        (card(values))
        (context.form(format!("/assistant-asks/{id}"), html! {
            (no_default_button())
            @for path in sent.values("lend") { (hidden_field("lend", path)) }
            (hidden_field("until", time_text::rfc3339(end)))
            (passphrase_field("page-passphrase", mistake))
            (submit_or("page-ask-lend", format!("/asks/{id}"), "page-not-now"))
        }))
    })
}

/// Lends what is ticked, after the second confirmation if the loan is a longer one.
pub async fn lend(context: PageContext, id: String, sent: FormData) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    if detail.ask.state != AskState::Open || detail.agent.is_none() {
        return Ok(redirect(Url::new("/asks").segment(&id)));
    }

    if sent.values("lend").is_empty() {
        return screen(
            &context,
            &detail,
            Some((&sent, say("page-ask-nothing-ticked"))),
        );
    }

    if let Some(end) = longer_end(&detail)
        && sent.value("span") == "longer"
    {
        return confirm_longer_screen(&context, &detail, &sent, end, None);
    }

    let until = time_text::parse_rfc3339(sent.value("until"));
    let answer = AnswerAsk::new(id)
        .only(to_texts(sent.values("lend")))
        .until(until);
    let Err(error) = context
        .try_call_with_passphrase(answer, sent.untrimmed("pass"))
        .await
    else {
        return Ok(
            context.redirect_with_success(shared_markup::path(&detail.ask.peer, ""), "agent-go-on")
        );
    };

    let mistake = mistake_text(&context, &error)?;
    match until {
        Some(end) => confirm_longer_screen(&context, &detail, &sent, end, Some(mistake)),
        None => screen(&context, &detail, Some((&sent, mistake))),
    }
}
