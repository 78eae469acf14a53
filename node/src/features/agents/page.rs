//! Assistants on the page: connecting one, what it has and has read, and ending it.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_formats::time_text;
use allod_protocol::model::time::Timestamp;
use axum::{Router, response::Response};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    commands::wants_passphrase,
    routes::{AgentJson, HERE},
    shown::{goes_to, may_keep, passphrase, path, when, wrong},
    tools::handed,
};
use crate::{
    client::Url,
    page::{
        Choice, Field, Guest, Page, Room, Sent, Shown, Speech, Trouble, auth::ASSISTANTS, back, bdi, company_path, get,
        get_post, go, list, marked, mention_own, post, text, texts, things::selector_label, time,
    },
};

const WEEK: Duration = Duration::from_secs(7 * 86_400);

pub fn routes() -> Router<Page> {
    Router::new()
        .route(ASSISTANTS, get_post(new, add))
        .route("/assistants/{name}", get(one))
        .route("/assistants/{name}/lines", get(lines))
        .route("/assistants/{name}/take-back", post(take_back))
        .route("/assistants/{name}/end", post(end))
        .route("/assistant-asks/{id}", post(super::question::lend))
}

pub async fn all(guest: &Guest) -> Result<Vec<AgentJson>, Trouble> {
    Ok(serde_json::from_value(guest.get(&Url::new("/v1/agents")).await?["items"].take()).unwrap_or_default())
}

/// One that was removed keeps its history under Companies.
async fn named(guest: &Guest, name: &str) -> Result<AgentJson, Trouble> {
    let found = all(guest).await?.into_iter().find(|agent| agent.agent == name);
    found.ok_or_else(|| go(&company_path(name)).into())
}

/// What an assistant has now, and what it read in the last seven days. The reads are those of `allod used NAME --since 7d`.
struct Week {
    has: BTreeSet<String>,
    until: Option<Timestamp>,
    reads: Vec<Value>,
}

impl Week {
    async fn of(guest: &Guest, agent: &AgentJson) -> Result<Self, Trouble> {
        let since = time_text::rfc3339(time_text::now().before(WEEK));
        let reads = guest.all(&Url::new("/v1/used").with("peer", &agent.id).with("since", &since), usize::MAX).await?;
        let mut grants = guest.all(&Url::new("/v1/grants").with("peer", &agent.id), usize::MAX).await?;
        grants.retain(|grant| grant["state"] == "active");
        let has = grants.iter().flat_map(|grant| texts(&grant["selectors"])).map(str::to_owned).collect();
        Ok(Self { has, until: grants.iter().filter_map(|grant| time(&grant["until"])).max(), reads })
    }

    fn things_read(&self) -> usize {
        BTreeSet::from_iter(self.reads.iter().map(|read| text(&read["path"]))).len()
    }

    fn holding(&self, speech: &Speech) -> Markup {
        let until = self.until.map(|until| when(speech, until)).unwrap_or_default();
        speech.say("agent-has", [("count", self.has.len().into()), ("until", until.into())])
    }

    /// A line for each ask under which it read, and for each that the person refused; newest first.
    fn days(&self, speech: &Speech, asks: &[Value]) -> Vec<(Timestamp, Markup)> {
        let mut by_grant: BTreeMap<&str, Vec<&Value>> = BTreeMap::new();
        self.reads.iter().for_each(|read| by_grant.entry(text(&read["grant"])).or_default().push(read));
        let line = |ask: &Value| {
            let (id, at, count, named, key) = match by_grant.get(text(&ask["grant"])) {
                Some(reads) => ("agent-did-read", &reads.last()?["at"], reads.len(), reads.clone(), "path"),
                None if ask["state"] == "declined" => {
                    ("agent-was-refused", &ask["at"], 0, list(&ask["selectors"]).iter().collect(), "selector")
                }
                None => return None,
            };
            let paths = BTreeSet::from_iter(named.into_iter().map(|one| text(&one[key])));
            let things = Vec::from_iter(paths.into_iter().map(|path| mention_own(speech, &[path])));
            let said = speech.say(id, [("things", speech.list(&things).into()), ("count", count.into())]);
            let reason = speech.say("agent-quoted", [("reason", text(&ask["reason"]).into())]);
            let at = time(at).filter(|at| at.after(WEEK) >= time_text::now())?;
            Some((at, html! { (said) " " span.soft { (reason) } }))
        };
        let mut days = Vec::from_iter(asks.iter().filter_map(line));
        days.sort_by_key(|(at, _)| std::cmp::Reverse(*at));
        days
    }
}

/// The part of Companies that lists assistants.
pub async fn section(guest: &Guest, agents: &[AgentJson]) -> Result<Markup, Trouble> {
    let speech = &guest.speech;
    let weeks = futures::future::try_join_all(agents.iter().map(|agent| Week::of(guest, agent))).await?;
    Ok(html! {
        section.part {
            h2 { (speech.word("agent-yours")) }
            @if !agents.is_empty() {
                ul.ledger {
                    @for (agent, week) in agents.iter().zip(&weeks) {
                        li {
                            h3.name { a href=(path(&agent.agent, "")) { (bdi(&agent.agent)) } }
                            p { (speech.say("agent-read", [("peer", (&agent.agent).into()), ("count", week.things_read().into())])) ". " (week.holding(speech)) }
                        }
                    }
                }
            }
            p { a href=(ASSISTANTS) { (speech.word("agent-connect")) } }
        }
    })
}

async fn new(guest: Guest) -> Shown {
    let (speech, name) = (&guest.speech, guest.speech.text("agent-my", []));
    // Without the passphrase this connects nothing, and tells whether this home can have an assistant.
    let tried = guest.try_post(&Url::new("/v1/agents"), json!({ "name": name, "runs_at": HERE })).await;
    let Some(error) = tried.err().filter(|error| !wants_passphrase(error)) else {
        return Ok(form(&guest, &Sent::of(&[("name", &name)]), None));
    };
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        div.top { h1 { (speech.word("agent-not-yet")) } p.lead { (wrong(&guest, &error)?) } }
        div.actions { a.button href="/settings" { (speech.word("page-place-settings")) } }
    };
    Ok(guest.question(Room::Companies, &speech.text("agent-connect", []), &content))
}

fn form(guest: &Guest, sent: &Sent, mistake: Option<Markup>) -> Response {
    let speech = &guest.speech;
    let field = |name, label| Field::text(name, label, sent.one(name));
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        form.stack data-still method="post" action=(guest.to(ASSISTANTS)) {
            div.part {
                div.top { h1 { (speech.word("agent-connect")) } p.lead { (speech.word("agent-connect-lead")) } }
                (field("name", speech.word("agent-name")))
            }
            fieldset.part {
                legend { (speech.word("agent-where")) }
                div.choices {
                    @for (place, title, hint) in [("here", "agent-here", "agent-here-means"), ("there", "agent-there", "agent-there-means")] {
                        (Choice::new("radio", "where", place, place).required(true).checked(sent.one("where") == place).titled(speech.word(title), speech.word(hint)))
                    }
                }
                (field("whose", html! { (speech.word("agent-whose")) " " span.hint { (speech.word("agent-whose-why")) } }))
            }
            section.part { h2 { (speech.word("agent-more-often")) } p { (speech.word("agent-more-often-when")) } (passphrase(speech, None, mistake)) }
            div.actions { button { (speech.word("page-go-on")) } a href="/companies" { (speech.word("page-not-now")) } }
        }
    };
    guest.question(Room::Companies, &speech.text("agent-connect", []), &content)
}

async fn add(guest: Guest, sent: Sent) -> Shown {
    let request = json!({ "name": sent.one("name"), "runs_at": if sent.one("where") == "here" { HERE } else { sent.one("whose") } });
    match guest.post_proved(&Url::new("/v1/agents"), request, sent.exact("pass")).await {
        Ok(added) => {
            guest.wake();
            Ok(go(&path(text(&added["agent"]), "/lines")))
        }
        Err(error) => Ok(form(&guest, &sent, Some(wrong(&guest, &error)?))),
    }
}

async fn lines(guest: Guest, name: String) -> Shown {
    let (agent, speech) = (named(&guest, &name).await?, &guest.speech);
    let [file, code, claude, codex] = agent.lines();
    let block = |lines: &str| html! { pre.code tabindex="0" { (lines) } };
    let content = html! {
        (back(&path(&name, ""), bdi(&name)))
        div.top { h1 { (speech.word("agent-lines")) } p.lead { (speech.word("agent-lines-lead")) } }
        section.part {
            h2 { (speech.word("agent-lines-file")) }
            (block(&file))
            details { summary { (speech.word("agent-lines-where")) } div.opened { p { (speech.word("agent-lines-where-is")) } p { (speech.word("agent-lines-code")) } (block(&code)) } }
            details { summary { (speech.word("agent-lines-typed")) } div.opened { p { (speech.word("agent-lines-terminal")) } (block(&claude)) (block(&codex)) } }
        }
        ol.way aria-live="polite" {
            li { b { (speech.word("agent-ready")) } span.soft { (time_text::parse_rfc3339(&agent.since).map(|at| speech.moment(at)).unwrap_or_default()) } }
            @if !agent.seen { li.now data-wait { b { (speech.about("agent-waiting", &name)) } span.soft { (speech.word("agent-lines-restart")) } } }
            li.ahead[!agent.seen] { b { (speech.word("agent-connected")) } span.soft { (speech.word("agent-connected-then")) } }
        }
        div.actions {
            @if agent.seen { a.button href=(path(&name, "")) { (speech.word("page-go-on")) } }
            @else { a.button href=(path(&name, "/lines")) { (speech.word("page-look-again")) } a href=(path(&name, "")) { (speech.word("page-not-now")) } }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("agent-lines", []), &content))
}

async fn one(guest: Guest, name: String) -> Shown {
    let (agent, speech) = (named(&guest, &name).await?, &guest.speech);
    let week = Week::of(&guest, &agent).await?;
    let mut asks = guest.all(&Url::new("/v1/asks").with("direction", "in"), usize::MAX).await?;
    asks.retain(|ask| ask["peer"] == name);
    let has = Vec::from_iter(week.has.iter().map(String::as_str));
    let values = if has.is_empty() { Vec::new() } else { guest.preview(&agent.id, &has).await? };
    let days = week.days(speech, &asks);
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        div.top {
            h1 { (speech.say("agent-read", [("peer", (&name).into()), ("count", week.things_read().into())])) }
            p.lead { (week.holding(speech)) " " (goes_to(speech, &agent.runs_at)) }
            @for ask in asks.iter().filter(|ask| ask["state"] == "open") {
                p { b { (speech.say("page-company-asks", [("peer", (&name).into()), ("count", list(&ask["selectors"]).len().into())])) ". " } a href={ "/asks/" (text(&ask["ask"])) } { (speech.word("page-ask-see")) } }
            }
        }
        @if let Some(why) = &agent.cut_off { p.note.bad { (speech.word(why)) } }
        @if !week.has.is_empty() {
            section.part {
                dl.record {
                    @for value in &values {
                        @let reads = Vec::from_iter(week.reads.iter().filter(|read| read["path"] == value["path"]).filter_map(|read| time(&read["at"])));
                        @let last = reads.last().map(|at| speech.moment(*at)).unwrap_or_default();
                        div {
                            dt { (bdi(&selector_label(speech, text(&value["path"])))) }
                            dd.value { (marked(handed(&value["value"]))) }
                            dd.small.soft { (speech.say("agent-read-at", [("count", reads.len().into()), ("when", last.into())])) }
                        }
                    }
                }
                form.actions method="post" action=(guest.to(&path(&name, "/take-back"))) { button.second { (speech.say("agent-take-back", [("count", week.has.len().into())])) } }
            }
        }
        @if !days.is_empty() {
            section.part {
                h2 { (speech.word("agent-days")) }
                ul.happened { @for (at, line) in &days { li { time datetime=(time_text::rfc3339(*at)) { (speech.moment(*at)) } div { p { (line) } } } } }
            }
        }
        p { a href=(path(&name, "/lines")) { (speech.word("agent-lines-again")) } }
        section.note {
            h2 { (speech.about("agent-end", &name)) }
            p { (speech.word("agent-end-means")) " " (may_keep(speech, &agent.runs_at)) }
            form method="post" action=(guest.to(&path(&name, "/end"))) { button.second { (speech.word("agent-end-do")) } }
        }
    };
    Ok(guest.screen(Room::Companies, &name, &content))
}

async fn take_back(guest: Guest, name: String) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("revoke"), json!({ "selectors": [] })).await?;
    Ok(guest.done(&path(&name, ""), guest.speech.word("agent-taken-back")))
}

async fn end(guest: Guest, name: String) -> Shown {
    guest.post(&Url::new("/v1/agents").part(&name).word("remove"), json!({})).await?;
    Ok(guest.done("/companies", guest.speech.about("agent-removed", &name)))
}
