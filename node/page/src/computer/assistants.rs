//! Screens that connect an assistant, show what it holds and has read, and remove it.

pub(crate) mod question;
pub(crate) mod shared_markup;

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

use self::shared_markup::{goes_to, may_keep, passphrase, path, when, wrong};
use crate::{
    computer::tabs::back_to_companies,
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes, Tab, as_strs, bdi,
        company_path, list_own_details, marked, parts::*, redirect, timestamp_of,
    },
    server::auth::ASSISTANTS_PATH,
};

const WEEK: Duration = Duration::from_secs(7 * 86_400);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(ASSISTANTS_PATH, new, add)
        .get("/assistants/{name}", one)
        .get("/assistants/{name}/lines", lines)
        .post("/assistants/{name}/take-back", take_back)
        .post("/assistants/{name}/end", end)
        .post("/assistant-asks/{id}", question::lend)
}

/// Finds an assistant by name. If it was removed, redirects to its history under Companies.
async fn named(context: &PageContext, name: &str) -> Result<AgentJson, PageError> {
    let found = context
        .list_first_page(ListAgents::new())
        .await?
        .into_iter()
        .find(|agent| agent.agent == name);
    found.ok_or_else(|| redirect(company_path(name)).into())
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
            .list_all(
                ListUses::new()
                    .peer(&agent.id)
                    .since(time_text::now().before(WEEK)),
            )
            .await?;
        let mut grants = context.list_all(ListGrants::new().peer(&agent.id)).await?;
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
                things = join_full_list(paths.into_iter().map(|path| list_own_details(&[path]))),
                count
            );
            let reason = msg!("agent-quoted", reason = ask.reason.as_text());
            let at = timestamp_of(at).filter(|at| at.after(WEEK) >= time_text::now())?;
            Some((at, html! { (said) " " (muted_text(reason)) }))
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
            (link_line(ASSISTANTS_PATH, "agent-connect"))
        }
    })
}

/// The part of Settings that leads to connecting an assistant.
pub fn setting() -> Markup {
    html! {
        section.part {
            (subheading("agent-yours"))
            (paragraph("agent-connect-lead"))
            (link_line(ASSISTANTS_PATH, "agent-connect"))
        }
    }
}

async fn new(context: PageContext) -> PageResult {
    let name = say_text("agent-my");
    // Without the passphrase this request connects nothing. Its error shows whether this home can
    // have an assistant.
    let tried = context.try_call(AddAgent::new(&name, RUNS_HERE)).await;
    let Some(error) = tried.err().filter(|error| !error.needs_passphrase()) else {
        return form(&context, &FormData::from_pairs(&[("name", &name)]), None);
    };

    context
        .question_screen(Tab::Companies, "agent-connect")
        .show(html! {
            (back_to_companies())
            (heading("agent-not-yet", wrong(&context, &error)?))
            (action_row_to("/settings", "page-place-settings"))
        })
}

fn form(context: &PageContext, sent: &FormData, mistake: Option<Markup>) -> PageResult {
    let place = |place| {
        Choice::radio("where", place, place)
            .required(true)
            .checked(sent.value("where") == place)
    };
    context.question_screen(Tab::Companies, "agent-connect").show(html! {
        (back_to_companies())
        form.stack data-still method="post" action=(context.form_action(ASSISTANTS_PATH)) {
            div.part {
                (heading("agent-connect", "agent-connect-lead"))
                (Field::text("name", "agent-name", sent.value("name")))
            }
            fieldset.part {
                (legend("agent-where"))
                div.choices {
                    (place("here").label_with_title("agent-here", "agent-here-means"))
                    (place("there").label_with_title("agent-there", "agent-there-means"))
                }
                (Field::text("whose", with_hint("agent-whose", "agent-whose-why"), sent.value("whose")))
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
    let runs_at = if sent.value("where") == "here" {
        RUNS_HERE
    } else {
        sent.value("whose")
    };
    match context
        .try_call_with_passphrase(
            AddAgent::new(sent.value("name"), runs_at),
            sent.untrimmed("pass"),
        )
        .await
    {
        Ok(added) => {
            context.unlock_session();
            Ok(redirect(path(&added.agent, "/lines")))
        }
        Err(error) => form(&context, &sent, Some(wrong(&context, &error)?)),
    }
}

async fn lines(context: PageContext, name: String) -> PageResult {
    let agent = named(&context, &name).await?;
    let [file, code, claude, codex] =
        snippets(&agent).map(|lines| html! { pre.code tabindex="0" { (lines) } });
    context.question_screen(Tab::Companies, "agent-lines").show(html! {
        (back_link(path(&name, ""), bdi(&name)))
        (heading("agent-lines", "agent-lines-lead"))
        section.part {
            (subheading("agent-lines-file"))
            (file)
            (collapsible("agent-lines-where", html! {
                (paragraph("agent-lines-where-is")) (paragraph("agent-lines-code")) (code)
            }))
            (collapsible("agent-lines-typed", html! {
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
                    b { (say_about("agent-waiting", &name)) } (muted_text("agent-lines-restart"))
                }
            }
            li.ahead[!agent.seen] {
                (bold("agent-connected")) (muted_text("agent-connected-then"))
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
    let mut asks = context
        .list_all(ListAsks::new().direction(AskWay::In))
        .await?;
    asks.retain(|ask| ask.peer == name);
    let has = as_strs(&week.has);
    let values = if has.is_empty() {
        Vec::new()
    } else {
        context.preview_grant(&agent.id, &has).await?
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
                            dd.value { (marked(shared_markup::value(value))) }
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
    Ok(context.redirect_with_success(path(&name, ""), "agent-taken-back"))
}

async fn end(context: PageContext, name: String) -> PageResult {
    context.call(RemoveAgent::new(&name)).await?;
    Ok(context.redirect_with_success("/companies", say_about("agent-removed", &name)))
}
