//! An assistant's ask on the page: the exact values, its reason, where its model runs, and the passphrase.

use std::time::Duration;

use allod_formats::time_text;
use allod_protocol::model::{
    limits::{AGENT_LOAN, AGENT_LOAN_MAX},
    time::Timestamp,
};
use axum::response::Response;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::shown::{goes_to, may_keep, passphrase, when, wrong};
use crate::{
    client::Url,
    page::{
        Choice, Locale, PageContext, Sent, Shown, Tab, back, bdi, go, lent_row, list, marked, number, text,
        things::{purpose, selector_label},
        time,
    },
};

fn wished(ask: &Value) -> Duration {
    Duration::from_secs(60 * number(&ask["agent"]["minutes"]))
}

/// The longer time on offer: what it asked for, or else the rest of the day.
fn longer(locale: &Locale, ask: &Value) -> Option<Timestamp> {
    let now = time_text::now();
    if wished(ask) > AGENT_LOAN {
        return Some(now.after(wished(ask)));
    }
    let tonight = time(&locale.end_of_day(&locale.day_ahead(0).to_string())?.into())?;
    Some(tonight.min(now.after(AGENT_LOAN_MAX))).filter(|end| *end > now.after(AGENT_LOAN))
}

fn value<'a>(ask: &'a Value, path: &str) -> Option<&'a str> {
    list(&ask["values"]).iter().find(|value| value["path"] == path).map(|value| text(&value["value"]))
}

/// The question. After a mistake, `sent` keeps what the person had unticked.
pub fn screen(context: &PageContext, ask: &Value, sent: Option<(&Sent, Markup)>) -> Response {
    let (locale, id, runs_at) = (&context.locale, text(&ask["ask"]), text(&ask["agent"]["runs_at"]));
    let (span, (sent, mistake)) = (wished(ask).min(AGENT_LOAN), sent.unzip());
    let paths = Vec::from_iter(list(&ask["selectors"]).iter().map(|each| text(&each["selector"])));
    let minutes = || ("minutes", (span.as_secs() / 60).into());
    let title = || [("peer", text(&ask["peer"]).into()), ("count", paths.len().into()), minutes()];
    let content = html! {
        (back("/", locale.word("page-place-today")))
        div.top { h1 { (locale.say("agent-asks", title())) } p.lead { (goes_to(locale, runs_at)) } }
        form.stack method="post" action=(context.to(&format!("/assistant-asks/{id}"))) {
            fieldset.part {
                legend { (locale.word("agent-exactly")) }
                p { (locale.word("page-ask-untick")) }
                div.asked {
                    @for (place, path) in paths.iter().enumerate() {
                        @let value = value(ask, path);
                        @let is_delicate = ask["selectors"][place]["delicate"] == true;
                        @let is_ticked = value.is_some() && sent.map_or(!is_delicate, |sent| sent.all("lend").contains(path));
                        div.item {
                            input type="checkbox" id={ "thing" (place) } name="lend" value=(path) checked[is_ticked] disabled[value.is_none()];
                            label for={ "thing" (place) } {
                                span.what { (bdi(&selector_label(locale, path))) } " "
                                @if let Some(value) = value { span.value { (marked(value)) } " " span.stays { (locale.word(if is_delicate { "page-ask-delicate" } else { "agent-stays" })) } }
                                @else { span.soft { (locale.word("agent-missing")) } }
                            }
                        }
                    }
                }
            }
            section.part {
                h2 { (locale.word("agent-why")) }
                p.lead { (locale.say("agent-quoted", [("reason", text(&ask["reason"]).into())])) }
                p.soft { (locale.word("agent-own-words")) }
                @if ask["purpose"] != "RequestedServiceProvision" {
                    p { (locale.say("page-ask-purpose", [("purpose", purpose(locale, ask).into())])) }
                }
            }
            fieldset.part {
                legend { (locale.word("agent-how-long")) }
                div.choices {
                    @let hour = locale.say("agent-hour", [minutes(), ("until", locale.clock(time_text::now().after(span)).into())]);
                    (Choice::new("radio", "span", "u1", "").checked(true).titled(hour, locale.word("agent-hour-then")))
                    @if let Some(end) = longer(locale, ask) {
                        @let until = locale.say(if wished(ask) > AGENT_LOAN { "agent-as-asked" } else { "agent-tonight" }, [("until", when(locale, end).into())]);
                        (Choice::new("radio", "span", "u2", "longer").titled(until, locale.word("agent-longer-then")))
                    }
                }
            }
            section.note { h2 { (locale.word("page-ask-cannot-undo")) } p { (locale.word("agent-any-time")) " " (may_keep(locale, runs_at)) } }
            div.part {
                (passphrase(locale, Some("agent-passphrase-why"), mistake))
                div.actions {
                    button.counts { (locale.word("page-ask-lend")) }
                    button.second formaction=(context.to(&format!("/asks/{id}/why"))) { (locale.word("page-ask-no")) }
                    a href="/" { (locale.word("page-ask-later")) }
                }
            }
        }
    };
    context.question(Tab::Companies, &locale.text("agent-asks", title()), &content)
}

/// The second step, before more than an hour. Nothing is lent yet.
fn once_more(context: &PageContext, ask: &Value, sent: &Sent, end: Timestamp, mistake: Option<Markup>) -> Response {
    let (locale, id) = (&context.locale, text(&ask["ask"]));
    let title = || [("peer", text(&ask["peer"]).into()), ("until", when(locale, end).into())];
    let content = html! {
        (back(&format!("/asks/{id}"), locale.word("agent-back")))
        div.top { h1 { (locale.say("agent-longer-ask", title())) } p.lead { (goes_to(locale, text(&ask["agent"]["runs_at"]))) } }
        dl.record { @for path in sent.all("lend") { (lent_row(&selector_label(locale, path), value(ask, path).unwrap_or_default())) } }
        form.part method="post" action=(context.to(&format!("/assistant-asks/{id}"))) {
            @for path in sent.all("lend") { input type="hidden" name="lend" value=(path); }
            input type="hidden" name="until" value=(time_text::rfc3339(end));
            (passphrase(locale, None, mistake))
            div.actions { button { (locale.word("agent-longer-do")) } a href={ "/asks/" (id) } { (locale.word("page-not-now")) } }
        }
    };
    context.question(Tab::Companies, &locale.text("agent-longer-ask", title()), &content)
}

pub async fn lend(context: PageContext, id: String, sent: Sent) -> Shown {
    let url = Url::new("/v1/asks").part(&id);
    let ask = context.get(&url).await?;
    if ask["state"] != "open" || ask["agent"].is_null() {
        return Ok(go(Url::new("/asks").part(&id).as_str()));
    }
    if sent.all("lend").is_empty() {
        return Ok(screen(&context, &ask, Some((&sent, context.locale.word("page-ask-nothing-ticked")))));
    }
    if let Some(end) = longer(&context.locale, &ask).filter(|_| sent.one("span") == "longer") {
        return Ok(once_more(&context, &ask, &sent, end, None));
    }
    let until = time_text::parse_rfc3339(sent.one("until"));
    let answer = json!({ "only": sent.all("lend"), "until": until.map(time_text::rfc3339) });
    Ok(match (context.post_proved(&url.word("answer"), answer, sent.exact("pass")).await, until) {
        (Ok(_), _) => context.done(&super::shown::path(text(&ask["peer"]), ""), context.locale.word("agent-go-on")),
        (Err(error), Some(end)) => once_more(&context, &ask, &sent, end, Some(wrong(&context, &error)?)),
        (Err(error), None) => screen(&context, &ask, Some((&sent, wrong(&context, &error)?))),
    })
}
