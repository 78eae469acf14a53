//! Screens that connect an assistant, show what it holds and has read, and remove it.

pub(crate) mod question;
pub(crate) mod shared_markup;

use std::{cmp::Reverse, collections::BTreeSet, time::Duration};

use allod_api::{
    AddAgent, AgentJson, AskJson, AskWay, FieldJson, ListAgents, ListAsks, ListGrants, ListUses,
    RUNS_HERE, RemoveAgent, RevokePeer, Text, UsedJson,
};
use allod_messages::assistants::setup::snippets;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{AskState, GrantState},
};
use allod_text::time_text;
use futures::future::try_join_all;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use self::shared_markup::{clock_text, goes_to, may_keep, mistake_text, passphrase_field, path};
use crate::{
    computer::tabs::back_to_companies,
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes, Tab, as_strs, bdi,
        company_path, list_own_details, marked, parts::*, redirect, timestamp_of,
    },
    server::auth::ASSISTANTS_PATH,
};

const WEEK: Duration = Duration::from_hours(7 * 24);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(ASSISTANTS_PATH, new_assistant_screen, add_assistant)
        .get("/assistants/{name}", assistant_screen)
        .get("/assistants/{name}/lines", setup_screen)
        .post("/assistants/{name}/take-back", take_back)
        .get_post("/assistants/{name}/end", disconnect_screen, disconnect)
        .post("/assistant-asks/{id}", question::lend)
}

/// Finds an assistant by name. If it was removed, redirects to its history under Companies.
async fn load_assistant(context: &PageContext, name: &str) -> Result<AgentJson, PageError> {
    let found = context
        .list_first_page(ListAgents::new())
        .await?
        .into_iter()
        .find(|agent| agent.agent == name);
    found.ok_or_else(|| redirect(company_path(name)).into())
}

/// What an assistant has now, and what it read in the last seven days. The reads are those of
/// `allod loans used NAME --since 7d`.
struct Week {
    selectors: Vec<String>,
    until: Option<Timestamp>,
    reads: Vec<UsedJson>,
}

impl Week {
    async fn load(context: &PageContext, agent: &AgentJson) -> Result<Self, PageError> {
        let since = time_text::now().before(WEEK);
        let reads = context
            .list_all(ListUses::new().peer(&agent.id).since(since))
            .await?;
        let mut grants = context.list_all(ListGrants::new().peer(&agent.id)).await?;
        grants.retain(|grant| grant.state == GrantState::Active);

        let selectors = grants
            .iter()
            .flat_map(|grant| &grant.selectors)
            .sorted()
            .dedup()
            .cloned()
            .collect();
        let until = grants
            .iter()
            .filter_map(|grant| timestamp_of(&grant.until))
            .max();
        Ok(Self {
            selectors,
            until,
            reads,
        })
    }

    /// Says how many details it read.
    fn reading_summary(&self) -> Html {
        let count = self.reads.iter().unique_by(|read| &read.path).count();
        say(msg!("agent-read", count))
    }

    /// Says how many details it has, and until when.
    fn holding_summary(&self) -> Html {
        let until = self.until.map(clock_text).unwrap_or_default();
        say(msg!("agent-has", count = self.selectors.len(), until))
    }

    /// Renders a row for each ask of this week that was declined or under which the assistant read,
    /// newest first.
    fn activity_rows(&self, asks: &[AskJson]) -> Html {
        let mut events: Vec<_> = asks
            .iter()
            .filter_map(|ask| self.activity_of(ask))
            .collect();
        events.retain(|(at, _)| at.after(WEEK) >= time_text::now());
        events.sort_by_key(|(at, _)| Reverse(*at));
        rows(
            events
                .into_iter()
                .map(|(at, row)| row.line(locale().moment(at).to_html())),
        )
    }

    /// What came of an ask, and when.
    fn activity_of(&self, ask: &AskJson) -> Option<(Timestamp, Row)> {
        let reads: Vec<&UsedJson> = self
            .reads
            .iter()
            .filter(|read| read.grant == ask.grant.as_text())
            .collect();
        let (at, sentence) = if let Some(last) = reads.last() {
            let things = list_each_detail(reads.iter().map(|read| &read.path));
            (last.at, msg!("agent-did-read", things, count = reads.len()))
        } else if ask.state == AskState::Declined {
            let things = list_each_detail(ask.selectors.iter().map(|asked| &asked.selector));
            (ask.at, msg!("agent-was-refused", things))
        } else {
            return None;
        };

        Some((
            timestamp_of(&at)?,
            Row::plain(sentence).line(quoted(ask.reason.as_text())),
        ))
    }

    /// Renders a value that the assistant has, and how often it has read it.
    fn value_row(&self, value: &FieldJson) -> Row {
        let count = self
            .reads
            .iter()
            .filter(|read| read.path == value.path)
            .count();
        let label = selector_name(&value.path);
        Row::labelled(label, marked(shared_markup::format_value(value)))
            .tag(Tone::Plain, msg!("agent-read-count", count))
    }
}

/// Names each of these details once.
fn list_each_detail<'p>(paths: impl Iterator<Item = &'p String>) -> Html {
    let paths: BTreeSet<&String> = paths.collect();
    join_full_list(paths.into_iter().map(|path| list_own_details(&[path])))
}

/// Renders the card of Companies that lists the assistants, if there are any.
pub async fn section(context: &PageContext, agents: &[AgentJson]) -> Result<Html, PageError> {
    let weeks = try_join_all(agents.iter().map(|agent| Week::load(context, agent))).await?;
    let lines = agents.iter().zip(&weeks).map(|(agent, week)| {
        Row::new(name_link(path(&agent.agent, ""), &agent.agent))
            .badge(letter_badge(&agent.agent))
            .line(html! { (week.holding_summary()) " · " (week.reading_summary()) })
    });
    Ok(Card::new("agent-yours")
        .link(ASSISTANTS_PATH, "agent-connect")
        .part(rows(lines))
        .to_html())
}

/// Renders the card of Settings that leads to connecting an assistant.
pub fn setting() -> Html {
    let row = Row::new("agent-yours")
        .icon(Icon::Message)
        .line("agent-connect-lead")
        .action(row_link(
            ASSISTANTS_PATH,
            "label-connect",
            say("agent-yours"),
        ));
    card(rows([row]))
}

async fn new_assistant_screen(context: PageContext) -> PageResult {
    let name = say_text("agent-my");
    // Without the passphrase this request connects nothing. Its error shows whether this home can
    // have an assistant.
    let tried = context.try_call(AddAgent::new(&name, RUNS_HERE)).await;
    let Some(error) = tried.err().filter(|error| !error.needs_passphrase()) else {
        return render_form(&context, &FormData::from_pairs(&[("name", &name)]), None);
    };

    context.sheet("agent-connect").show(html! {
        (heading("agent-not-yet", mistake_text(&context, &error)?))
        (action_row_to("/settings", "page-place-settings"))
    })
}

fn render_form(context: &PageContext, sent: &FormData, mistake: Option<Html>) -> PageResult {
    let place = |place| {
        Choice::radio("where", place, place)
            .required(true)
            .checked(sent.value("where") == place)
    };

    context.sheet("agent-connect").show(html! {
        (heading("agent-connect", "agent-connect-lead"))
        form.stack data-still method="post" action=(context.form_action(ASSISTANTS_PATH)) {
            (Field::text("name", "label-name", sent.value("name")))
            (choice_group("agent-where", html! {
                (place("here").label_with_title("agent-here", "agent-here-means"))
                (place("there").label_with_title("agent-there", "agent-there-means"))
                div.if-ticked { (Field::text("whose", "agent-whose", sent.value("whose"))) }
            }))
            (passphrase_field("page-passphrase", mistake))
            (confirm_or_leave("agent-more-often", "label-connect", "/settings"))
        }
    })
}

async fn add_assistant(context: PageContext, sent: FormData) -> PageResult {
    let runs_at = if sent.value("where") == "here" {
        RUNS_HERE
    } else {
        sent.value("whose")
    };
    let request = AddAgent::new(sent.value("name"), runs_at);

    match context
        .try_call_with_passphrase(request, sent.untrimmed("pass"))
        .await
    {
        Ok(added) => {
            context.unlock_session();
            Ok(redirect(path(&added.agent, "/lines")))
        }
        Err(error) => render_form(&context, &sent, Some(mistake_text(&context, &error)?)),
    }
}

/// Shows the lines to copy into the assistant, and waits until it has connected.
async fn setup_screen(context: PageContext, name: String) -> PageResult {
    let agent = load_assistant(&context, &name).await?;
    let [file, code, claude, codex] =
        snippets(&agent).map(|lines| html! { pre.code tabindex="0" { (lines) } });
    let lines = Card::untitled()
        .padded(file)
        .part(fold(
            "agent-lines-where",
            html! {
                (paragraph("agent-lines-where-is")) (paragraph("agent-lines-code")) (code)
            },
        ))
        .part(fold(
            "agent-lines-typed",
            html! { (paragraph("agent-lines-terminal")) (claude) (codex) },
        ));

    context.sheet("agent-lines").show(html! {
        (back_link(path(&name, ""), bdi(&name)))
        (heading("agent-lines", "agent-lines-lead"))
        (lines)
        div aria-live="polite" data-wait[!agent.seen] {
            @if agent.seen {
                (Notice::new(Icon::Check, "agent-connected-then").title("agent-connected"))
            } @else {
                (Notice::new(Icon::Clock, "agent-lines-restart")
                    .title(say_about("agent-waiting", &name))
                    .link(path(&name, "/lines"), "page-look-again"))
            }
        }
        @if agent.seen { (action_row_to(path(&name, ""), "page-go-on")) }
    })
}

async fn assistant_screen(context: PageContext, name: String) -> PageResult {
    let agent = load_assistant(&context, &name).await?;
    let week = Week::load(&context, &agent).await?;
    let mut asks = context
        .list_all(ListAsks::new().direction(AskWay::In))
        .await?;
    asks.retain(|ask| ask.peer == name);

    let menu = Menu::new(bdi(&name))
        .link(path(&name, "/lines"), "agent-lines-again")
        .link(path(&name, "/end"), "agent-end-do");
    let header = PageHeader::new(bdi(&name))
        .badge(letter_badge(&name))
        .line(goes_to(&agent.runs_at))
        .menu(menu);
    let open_asks = asks
        .iter()
        .filter(|ask| ask.state == AskState::Open)
        .map(open_ask_row);
    let holdings = render_holdings(&context, &agent, &week).await?;
    let activity = Card::new("agent-days")
        .hint(week.reading_summary())
        .id("activity")
        .part(week.activity_rows(&asks));

    context.screen(Tab::Companies, &name).show(html! {
        (back_to_companies())
        (header)
        @if let Some(why) = &agent.cut_off { (Notice::warning(say(why))) }
        (card(rows(open_asks)))
        (even_sides(holdings, activity.to_html()))
    })
}

fn open_ask_row(ask: &AskJson) -> Row {
    let title = say(msg!("agent-asks-for", count = ask.selectors.len()));
    let review = row_link(format!("/asks/{}", ask.ask), "label-review", &title);
    Row::new(title)
        .line(quoted(ask.reason.as_text()))
        .action(review)
}

/// Renders the card with the values that the assistant can read now.
async fn render_holdings(
    context: &PageContext,
    agent: &AgentJson,
    week: &Week,
) -> Result<Html, PageError> {
    let holdings = Card::new("agent-holdings");
    if week.selectors.is_empty() {
        return Ok(holdings.padded(footnote(week.holding_summary())).to_html());
    }

    let values = context
        .preview_grant(&agent.id, &as_strs(&week.selectors))
        .await?;
    let button = row_button("page-take-back-all", bdi(&agent.agent));
    let take_back = context.post_form(path(&agent.agent, "/take-back"), button);
    Ok(holdings
        .part(rows(values.iter().map(|value| week.value_row(value))))
        .footer(html! { (footnote(week.holding_summary())) (take_back) })
        .to_html())
}

async fn take_back(context: PageContext, name: String) -> PageResult {
    context.call(RevokePeer::new(&name)).await?;
    Ok(context.redirect_with_success(path(&name, ""), "agent-taken-back"))
}

async fn disconnect_screen(context: PageContext, name: String) -> PageResult {
    let agent = load_assistant(&context, &name).await?;
    let title = msg!("agent-end", peer = &name);
    let header = heading(
        title.clone(),
        html! { (say("agent-end-means")) " " (may_keep(&agent.runs_at)) },
    );

    context.sheet(title).show(html! {
        (header)
        (context.confirmation_form(path(&name, "/end"), &[], "agent-end-do", path(&name, ""), "page-not-now"))
    })
}

async fn disconnect(context: PageContext, name: String) -> PageResult {
    context.call(RemoveAgent::new(&name)).await?;
    Ok(context.redirect_with_success("/companies", say_about("agent-removed", &name)))
}
