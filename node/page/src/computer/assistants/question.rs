//! Screen on which the person answers an assistant's ask.
//!
//! It shows the exact values, the reason and where the model runs, and it asks for the passphrase.

use std::time::Duration;

use allod_api::{AnswerAsk, AskDetailJson, AskJson, ShowAsk, Text, Url, to_texts};
use allod_formats::time_text;
use allod_messages::fields::{purpose, selector_label};
use allod_protocol::{
    model::{
        limits::{AGENT_GRANT_DURATION, AGENT_GRANT_DURATION_MAX},
        time::Timestamp,
    },
    step::command::AskState,
};
use maud::{Markup, html};

use super::shared_markup::{self, goes_to, may_keep, passphrase, when, wrong};
use crate::framework::{
    Choice, FormData, PageContext, PageResult, Tab, bdi, lent_row, marked, parts::*, redirect,
};

fn wished(detail: &AskDetailJson) -> Duration {
    Duration::from_secs(60 * detail.agent.as_ref().map_or(0, |agent| agent.minutes))
}

fn runs_at(detail: &AskDetailJson) -> &str {
    detail.agent.as_ref().map_or("", |agent| &agent.runs_at)
}

/// Returns the end of the longer loan on offer: the time that was asked for, or else the end of the
/// day.
fn longer(detail: &AskDetailJson) -> Option<Timestamp> {
    let now = time_text::now();
    if wished(detail) > AGENT_GRANT_DURATION {
        return Some(now.after(wished(detail)));
    }
    let tonight = locale().end_of_day(&locale().day_ahead(0).to_string())?;
    Some(tonight.min(now.after(AGENT_GRANT_DURATION_MAX)))
        .filter(|end| *end > now.after(AGENT_GRANT_DURATION))
}

fn value(detail: &AskDetailJson, path: &str) -> Option<String> {
    detail
        .values
        .iter()
        .find(|value| value.path == path)
        .map(shared_markup::value)
}

/// Renders the ask. After a mistake, `sent` preserves what the person had unticked.
pub fn screen(
    context: &PageContext,
    detail: &AskDetailJson,
    sent: Option<(&FormData, Markup)>,
) -> PageResult {
    let ask = &detail.ask;
    let id = &detail.ask.ask;
    let runs_at = runs_at(detail);
    let span = wished(detail).min(AGENT_GRANT_DURATION);
    let (sent, mistake) = sent.unzip();
    let minutes = span.as_secs() / 60;
    let title = msg!(
        "agent-asks",
        peer = &ask.peer,
        count = ask.selectors.len(),
        minutes
    );

    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link("/", "page-place-today"))
        (heading(title, goes_to(runs_at)))
        (context.form(format!("/assistant-asks/{id}"), html! {
            fieldset.part {
                (legend("agent-exactly"))
                (paragraph("page-ask-untick"))
                div.asked {
                    @for (place, asked) in ask.selectors.iter().enumerate() {
                        @let path = asked.selector.as_str();
                        @let value = value(detail, path);
                        @let is_ticked =
                            value.is_some() && sent.map_or(!asked.delicate, |sent| sent.values("lend").contains(&path));
                        div.item {
                            input type="checkbox" id={ "thing" (place) } name="lend" value=(path) checked[is_ticked]
                                disabled[value.is_none()];
                            label for={ "thing" (place) } {
                                span.what { (bdi(&selector_label(&locale(), path))) } " "
                                @if let Some(value) = &value {
                                    span.value { (marked(value)) }
                                    " "
                                    span.stays {
                                        (say(if asked.delicate { "page-ask-delicate" } else { "agent-stays" }))
                                    }
                                } @else {
                                    (muted_text("agent-missing"))
                                }
                            }
                        }
                    }
                }
            }
            section.part {
                (subheading("agent-why"))
                (lead_line(msg!("agent-quoted", reason = ask.reason.as_text())))
                (muted_paragraph("agent-own-words"))
                @if ask.purpose != "RequestedServiceProvision" {
                    p { (msg!("page-ask-purpose", purpose = purpose(&locale(), &ask.purpose))) }
                }
            }
            (choice_group("agent-how-long", html! {
                @let until = locale().time_of_day(time_text::now().after(span));
                @let hour = msg!("agent-hour", minutes, until);
                (Choice::radio("span", "u1", "").checked(true).label_with_title(hour, "agent-hour-then"))
                @if let Some(end) = longer(detail) {
                    @let how = if wished(detail) > AGENT_GRANT_DURATION { "agent-as-asked" } else { "agent-tonight" };
                    @let until = msg!(how, until = when(end));
                    (Choice::radio("span", "u2", "longer").label_with_title(until, "agent-longer-then"))
                }
            }))
            section.note {
                (subheading("page-ask-cannot-undo"))
                p { (say("agent-any-time")) " " (may_keep(runs_at)) }
            }
            div.part {
                (passphrase(with_hint("page-passphrase", "agent-passphrase-why"), mistake))
                div.actions {
                    button.counts { (say("page-ask-lend")) }
                    button.second formaction=(context.form_action(format!("/asks/{id}/why"))) { (say("page-ask-no")) }
                    (link_to("/", "page-ask-later"))
                }
            }
        }))
    })
}

/// Renders the second confirmation, which a loan of more than an hour needs. Nothing is lent yet.
fn once_more(
    context: &PageContext,
    detail: &AskDetailJson,
    sent: &FormData,
    end: Timestamp,
    mistake: Option<Markup>,
) -> PageResult {
    let AskJson { ask: id, peer, .. } = &detail.ask;
    let title = msg!("agent-longer-ask", peer, until = when(end));
    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(format!("/asks/{id}"), "agent-back"))
        (heading(title, goes_to(runs_at(detail))))
        dl.record {
            @for path in sent.values("lend") {
                (lent_row(&selector_label(&locale(), path), &value(detail, path).unwrap_or_default()))
            }
        }
        (context.part_form(format!("/assistant-asks/{id}"), html! {
            @for path in sent.values("lend") { (hidden_field("lend", path)) }
            (hidden_field("until", time_text::rfc3339(end)))
            (passphrase("page-passphrase", mistake))
            (submit_or("agent-longer-do", format!("/asks/{id}"), "page-not-now"))
        }))
    })
}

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

    if let Some(end) = longer(&detail)
        && sent.value("span") == "longer"
    {
        return once_more(&context, &detail, &sent, end, None);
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

    let mistake = wrong(&context, &error)?;
    match until {
        Some(end) => once_more(&context, &detail, &sent, end, Some(mistake)),
        None => screen(&context, &detail, Some((&sent, mistake))),
    }
}
