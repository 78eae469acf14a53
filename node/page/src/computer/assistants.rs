//! Screens that connect an assistant, show what it holds and has read, and remove it.

pub(crate) mod question;
pub(crate) mod shown;

use std::{cmp::Reverse, collections::BTreeSet, time::Duration};

use allod_api::{
    AddAgent, AgentJson, AskJson, AskWay, ListAgents, ListAsks, ListGrants, ListUses, RUNS_HERE,
    RemoveAgent, RevokePeer, Text, UsedJson,
};
use allod_formats::time_text;
use allod_messages::{assistants::setup::snippets, fields::selector_label};
use allod_protocol::{
    model::time::Timestamp,
    step::command::{AskState, GrantState},
};
use futures::future::try_join_all;
use itertools::Itertools;
use maud::{Markup, html};

use self::shown::{goes_to, may_keep, passphrase, path, when, wrong};
use crate::{
    computer::places::back_to_companies,
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes, Tab, as_strs, bdi,
        company_path, go, marked, mention_own, parts::*, timestamp_of,
    },
    server::auth::ASSISTANTS,
};

const WEEK: Duration = Duration::from_secs(7 * 86_400);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(ASSISTANTS, new, add)
        .get("/assistants/{name}", one)
        .get("/assistants/{name}/lines", lines)
        .post("/assistants/{name}/take-back", take_back)
        .post("/assistants/{name}/end", end)
        .post("/assistant-asks/{id}", question::lend)
}

/// Finds an assistant by name. If it was removed, redirects to its history under Companies.
async fn named(context: &PageContext, name: &str) -> Result<AgentJson, PageError> {
    let found = context
        .items(ListAgents::new())
        .await?
        .into_iter()
        .find(|agent| agent.agent == name);
    found.ok_or_else(|| go(company_path(name)).into())
}

/// What an assistant has now, and what it read in the last seven days. The reads are those of
/// `allod used NAME --since 7d`.
struct Week {
    has: Vec<String>,
    until: Option<Timestamp>,
    reads: Vec<UsedJson>,
}

impl Week {
    async fn of(context: &PageContext, agent: &AgentJson) -> Result<Self, PageError> {
        let reads = context
            .all(
                ListUses::new()
                    .peer(&agent.id)
                    .since(time_text::now().before(WEEK)),
            )
            .await?;
        let mut grants = context.all(ListGrants::new().peer(&agent.id)).await?;
        grants.retain(|grant| grant.state == GrantState::Active);

        let has = grants
            .iter()
            .flat_map(|grant| &grant.selectors)
            .sorted()
            .dedup()
            .cloned()
            .collect();
        Ok(Self {
            has,
            until: grants
                .iter()
                .filter_map(|grant| timestamp_of(&grant.until))
                .max(),
            reads,
        })
    }

    fn title(&self, peer: &str) -> Markup {
        say(msg!(
            "agent-read",
            peer,
            count = self.reads.iter().unique_by(|read| &read.path).count()
        ))
    }

    fn holding(&self) -> Markup {
        let until = self.until.map(when).unwrap_or_default();
        say(msg!("agent-has", count = self.has.len(), until))
    }

    /// Returns a line for each ask under which the assistant read and for each declined ask, newest
    /// first.
    fn days(&self, asks: &[AskJson]) -> Vec<(Timestamp, Markup)> {
        let by_grant = self
            .reads
            .iter()
            .into_group_map_by(|read| read.grant.as_str());
        let line = |ask: &AskJson| {
            let (id, at, count, paths): (_, _, _, BTreeSet<&String>) =
                match by_grant.get(ask.grant.as_text()) {
                    Some(reads) => (
                        "agent-did-read",
                        &reads.last()?.at,
                        reads.len(),
                        reads.iter().map(|read| &read.path).collect(),
                    ),
                    None if ask.state == AskState::Declined => (
                        "agent-was-refused",
                        &ask.at,
                        0,
                        ask.selectors.iter().map(|one| &one.selector).collect(),
                    ),
                    None => return None,
                };

            let said = msg!(
                id,
                things = all_of(paths.into_iter().map(|path| mention_own(&[path]))),
                count
            );
            let reason = msg!("agent-quoted", reason = ask.reason.as_text());
            let at = timestamp_of(at).filter(|at| at.after(WEEK) >= time_text::now())?;
            Some((at, html! { (said) " " (soft(reason)) }))
        };

        asks.iter()
            .filter_map(line)
            .sorted_by_key(|(at, _)| Reverse(*at))
            .collect()
    }
}

/// The part of Companies that lists assistants.
pub async fn section(context: &PageContext, agents: &[AgentJson]) -> Result<Markup, PageError> {
    let weeks = try_join_all(agents.iter().map(|agent| Week::of(context, agent))).await?;
    Ok(html! {
        section.part {
            (subheading("agent-yours"))
            @if !agents.is_empty() {
                (ledger(agents.iter().zip(&weeks), |(AgentJson { agent: name, .. }, week)| html! {
                    h3.name { (name_link(path(name, ""), name)) }
                    p { (week.title(name)) ". " (week.holding()) }
                }))
            }
            (link_line(ASSISTANTS, "agent-connect"))
        }
    })
}

/// The part of Settings that leads to connecting an assistant.
pub fn setting() -> Markup {
    html! {
        section.part {
            (subheading("agent-yours"))
            (paragraph("agent-connect-lead"))
            (link_line(ASSISTANTS, "agent-connect"))
        }
    }
}

async fn new(context: PageContext) -> PageResult {
    let name = say_text("agent-my");
    // Without the passphrase this request connects nothing. Its error shows whether this home can
    // have an assistant.
    let tried = context.try_call(AddAgent::new(&name, RUNS_HERE)).await;
    let Some(error) = tried.err().filter(|error| !error.needs_passphrase()) else {
        return form(&context, &FormData::of(&[("name", &name)]), None);
    };

    context
        .question(Tab::Companies, "agent-connect")
        .show(html! {
            (back_to_companies())
            (heading("agent-not-yet", wrong(&context, &error)?))
            (action_to("/settings", "page-place-settings"))
        })
}

fn form(context: &PageContext, sent: &FormData, mistake: Option<Markup>) -> PageResult {
    let place = |place| {
        Choice::radio("where", place, place)
            .required(true)
            .checked(sent.one("where") == place)
    };
    context.question(Tab::Companies, "agent-connect").show(html! {
        (back_to_companies())
        form.stack data-still method="post" action=(context.to(ASSISTANTS)) {
            div.part {
                (heading("agent-connect", "agent-connect-lead"))
                (Field::text("name", "agent-name", sent.one("name")))
            }
            fieldset.part {
                (legend("agent-where"))
                div.choices {
                    (place("here").titled("agent-here", "agent-here-means"))
                    (place("there").titled("agent-there", "agent-there-means"))
                }
                (Field::text("whose", hinted("agent-whose", "agent-whose-why"), sent.one("whose")))
            }
            section.part {
                (subheading("agent-more-often"))
                (paragraph("agent-more-often-when"))
                (passphrase("page-passphrase", mistake))
            }
            (submit_or("page-go-on", "/companies", "page-not-now"))
        }
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let runs_at = if sent.one("where") == "here" {
        RUNS_HERE
    } else {
        sent.one("whose")
    };
    match context
        .call_proved(AddAgent::new(sent.one("name"), runs_at), sent.exact("pass"))
        .await
    {
        Ok(added) => {
            context.wake();
            Ok(go(path(&added.agent, "/lines")))
        }
        Err(error) => form(&context, &sent, Some(wrong(&context, &error)?)),
    }
}

async fn lines(context: PageContext, name: String) -> PageResult {
    let agent = named(&context, &name).await?;
    let [file, code, claude, codex] =
        snippets(&agent).map(|lines| html! { pre.code tabindex="0" { (lines) } });
    context.question(Tab::Companies, "agent-lines").show(html! {
        (back(path(&name, ""), bdi(&name)))
        (heading("agent-lines", "agent-lines-lead"))
        section.part {
            (subheading("agent-lines-file"))
            (file)
            (folded("agent-lines-where", html! {
                (paragraph("agent-lines-where-is")) (paragraph("agent-lines-code")) (code)
            }))
            (folded("agent-lines-typed", html! {
                (paragraph("agent-lines-terminal")) (claude) (codex)
            }))
        }
        ol.way aria-live="polite" {
            li {
                (bold("agent-ready"))
                span.soft { (locale().moment(agent.since.0)) }
            }
            @if !agent.seen {
                li.now data-wait {
                    b { (say_about("agent-waiting", &name)) } (soft("agent-lines-restart"))
                }
            }
            li.ahead[!agent.seen] {
                (bold("agent-connected")) (soft("agent-connected-then"))
            }
        }
        div.actions {
            @if agent.seen {
                (button_to(path(&name, ""), "page-go-on"))
            } @else {
                (button_to(path(&name, "/lines"), "page-look-again"))
                (link_to(path(&name, ""), "page-not-now"))
            }
        }
    })
}

async fn one(context: PageContext, name: String) -> PageResult {
    let agent = named(&context, &name).await?;
    let week = Week::of(&context, &agent).await?;
    let mut asks = context.all(ListAsks::new().direction(AskWay::In)).await?;
    asks.retain(|ask| ask.peer == name);
    let has = as_strs(&week.has);
    let values = if has.is_empty() {
        Vec::new()
    } else {
        context.preview(&agent.id, &has).await?
    };
    let days = week.days(&asks);

    context.screen(Tab::Companies, &name).show(html! {
        (back_to_companies())
        div.top {
            h1 { (week.title(&name)) }
            p.lead { (week.holding()) " " (goes_to(&agent.runs_at)) }
            @for ask in asks.iter().filter(|ask| ask.state == AskState::Open) {
                p {
                    b { (msg!("page-company-asks", peer = &name, count = ask.selectors.len())) ". " }
                    (link_to(format!("/asks/{}", ask.ask), "page-ask-see"))
                }
            }
        }
        @if let Some(why) = &agent.cut_off { p.note.bad { (say(why)) } }
        @if !has.is_empty() {
            section.part {
                dl.record {
                    @for value in &values {
                        @let reads = Vec::from_iter(week.reads.iter().filter(|read| read.path == value.path));
                        @let last = reads.last().map(|read| locale().moment(read.at.0)).unwrap_or_default();
                        div {
                            dt { (bdi(&selector_label(&locale(), &value.path))) }
                            dd.value { (marked(shown::value(value))) }
                            dd.small.soft { (msg!("agent-read-at", count = reads.len(), when = last)) }
                        }
                    }
                }
                @let take_back = msg!("agent-take-back", count = has.len());
                (context.post_button("actions", "second", path(&name, "/take-back"), take_back))
            }
        }
        @if !days.is_empty() {
            section.part {
                (subheading("agent-days"))
                ul.happened {
                    @for (at, line) in &days {
                        li { time datetime=(time_text::rfc3339(*at)) { (locale().moment(*at)) } div { p { (line) } } }
                    }
                }
            }
        }
        (link_line(path(&name, "/lines"), "agent-lines-again"))
        section.note {
            h2 { (say_about("agent-end", &name)) }
            p { (say("agent-end-means")) " " (may_keep(&agent.runs_at)) }
            (context.post_button("", "second", path(&name, "/end"), "agent-end-do"))
        }
    })
}

async fn take_back(context: PageContext, name: String) -> PageResult {
    context.call(RevokePeer::new(&name)).await?;
    Ok(context.done(path(&name, ""), "agent-taken-back"))
}

async fn end(context: PageContext, name: String) -> PageResult {
    context.call(RemoveAgent::new(&name)).await?;
    Ok(context.done("/companies", say_about("agent-removed", &name)))
}
