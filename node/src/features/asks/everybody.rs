//! The route `/v1/ask-everybody` and the command `ask everybody`, with which a company asks all its customers at once.

use std::time::Duration;

use allod_core::failure::Failure;
use allod_formats::time_text::parse_rfc3339;
use allod_protocol::{
    model::{
        path::Selector,
        purpose::Purpose,
        refusal::{Code, Refusal},
    },
    sharing::ask_everybody::{Begin, Count, Last, Round, Stage, Tally},
    step::command::Asking,
};
use axum::Json;
use clap::Args;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, Reply, Routes,
        input::{read_mode_for, read_purpose, selectors},
        known_time, read_time, routes,
    },
    cli::{CliError, Consent, Done, Screen, Session, answers, asking, forms},
    client::Url,
    messages::Facts,
    shards::Others,
};

/// The path of both routes.
pub const ROUTE: &str = "/v1/ask-everybody";
/// How often the command looks whether the round has ended.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Shards that begin the same ask within this time are in one round. Their clocks may differ.
const BEGUN_WITHIN: Duration = Duration::from_secs(60);

pub fn routes() -> Routes {
    routes!("asks", [ask_everybody, asked_everybody])
}

/// What `POST /v1/ask-everybody` takes: an ask without its `peer`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AskEverybodyRequest {
    selectors: Vec<String>,
    #[serde(default)]
    optional: Vec<String>,
    purpose: String,
    reason: Option<String>,
    benefit: Option<String>,
    until: Option<String>,
    mode: Option<String>,
    terms: Option<String>,
    /// Only counts.
    #[serde(default)]
    dry_run: bool,
}

/// One time that everybody is asked. Customers who left are not counted.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct RoundJson {
    /// `counted` for a dry run, `running`, `done`, `stopped` if a full disk ended it, or `none` before the first.
    pub state: String,
    pub began: Option<String>,
    /// The required ones first.
    pub selectors: Vec<String>,
    pub purpose: Option<String>,
    /// So far, or as it would be. Whoever is offline gets the ask later.
    pub asked: u64,
    /// Not asked: they lend it for this purpose, apart from optional things that they left out.
    pub lending: u64,
    /// Not asked: an open ask for this purpose has all that they don't lend.
    pub waiting: u64,
    /// Could not be asked, for example because the relationship is frozen or too many asks are open.
    pub unable: u64,
    /// The shards that answer, and have had no part in this round.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<u8>,
}

impl RoundJson {
    fn of(state: &str, selectors: [Vec<Selector>; 2], purpose: &Purpose, tally: Tally) -> Self {
        let Tally { asked, lending, waiting, unable } = tally;
        let selectors = selectors.iter().flatten().map(ToString::to_string).collect();
        let purpose = Some(purpose.to_string());
        Self { state: state.to_owned(), selectors, purpose, asked, lending, waiting, unable, ..Self::default() }
    }

    /// The newest round of the company, from the last round of each shard.
    fn of_all(mut rounds: Vec<(u8, Self)>) -> Self {
        rounds.sort_by(|(_, one), (_, other)| one.began.cmp(&other.began));
        let (_, mut all) = rounds.pop().unwrap_or_default();
        let began = |round: &Self| round.began.as_deref().and_then(parse_rfc3339);
        for (shard, round) in rounds {
            let is_same = (&round.selectors, &round.purpose) == (&all.selectors, &all.purpose)
                && began(&round).map(|at| at.after(BEGUN_WITHIN)) >= began(&all);
            if !is_same {
                all.left_out.push(shard);
                continue;
            }
            if round.state == "running" || round.state == "stopped" && all.state == "done" {
                all.state = round.state;
            }
            all.asked += round.asked;
            all.lending += round.lending;
            all.waiting += round.waiting;
            all.unable += round.unable;
        }
        all
    }

    /// The message id and the count of each group that is not asked and not empty.
    pub fn passed_over(&self) -> impl Iterator<Item = (&'static str, u64)> {
        let groups = [
            ("ask-everybody-lending", self.lending),
            ("ask-everybody-waiting", self.waiting),
            ("ask-everybody-unable", self.unable),
        ];
        groups.into_iter().filter(|(_, count)| *count > 0)
    }
}

impl From<Round> for RoundJson {
    fn from(round: Round) -> Self {
        let state = match round.stage {
            Stage::Running => "running",
            Stage::Done => "done",
            Stage::Stopped => "stopped",
        };
        let (asked, began) = (round.question, Some(known_time(round.began)));
        Self { began, ..Self::of(state, [asked.required, asked.optional], &asked.purpose, round.tally) }
    }
}

/// On a company's node: begins to ask each customer who has something new to answer. It goes on by itself, also after
/// a restart.
#[utoipa::path(post, path = "/v1/ask-everybody", request_body = AskEverybodyRequest,
    responses((status = 200, body = RoundJson)))]
async fn ask_everybody(api: Api, others: Others, Body(request): Body<AskEverybodyRequest>) -> Reply<RoundJson> {
    let last = others.get::<RoundJson>(|_| (!request.dry_run).then(|| Url::new(ROUTE))).await;
    if let Some((_, running)) = last.iter().find(|(_, round)| round.state == "running") {
        return Err(Refusal::StillAskingEverybody { count: running.asked }.into());
    }
    // This shard goes first, so that no other begins what it refuses.
    let mut rounds = vec![(others.own(), own_round(&api, request).await?)];
    rounds.extend(others.repeat().await);
    Ok(Json(RoundJson::of_all(rounds)))
}

async fn own_round(api: &Api, request: AskEverybodyRequest) -> Result<RoundJson, Failure> {
    let (required, optional) = (selectors(&request.selectors)?, selectors(&request.optional)?);
    let mode = read_mode_for(request.mode.as_deref(), [&required, &optional])?;
    let question = Asking {
        lasts: None,
        required,
        optional,
        purpose: read_purpose(&request.purpose)?,
        until: request.until.as_deref().map(read_time).transpose()?,
        mode,
        terms: request.terms,
        reason: request.reason,
        benefit: request.benefit,
    };
    if !request.dry_run {
        return Ok(api.run(Begin(question)).await?.0.into());
    }
    let mut page = Count { question, tally: Tally::default(), after: None };
    loop {
        (page.tally, page.after) = api.run(page.clone()).await?.0;
        if page.after.is_none() {
            let Asking { required, optional, purpose, .. } = page.question;
            return Ok(RoundJson::of("counted", [required, optional], &purpose, page.tally));
        }
    }
}

/// How far the round has come that runs or ran last.
#[utoipa::path(get, path = "/v1/ask-everybody", responses((status = 200, body = RoundJson)))]
async fn asked_everybody(api: Api, others: Others) -> Reply<RoundJson> {
    let none = || RoundJson { state: "none".to_owned(), ..RoundJson::default() };
    let mut rounds = vec![(others.own(), api.run(Last).await?.0.map_or_else(none, RoundJson::from))];
    rounds.extend(others.repeat().await);
    Ok(Json(RoundJson::of_all(rounds)))
}

#[derive(Args, Debug)]
pub struct EverybodyArgs {
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long, value_name = "PATH")]
    optional: Vec<String>,
    #[arg(long, value_name = "PURPOSE", required = true)]
    purpose: String,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "TEXT")]
    benefit: Option<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_name = "MODE", value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long)]
    dry_run: bool,
    #[arg(long, short)]
    yes: bool,
}

pub async fn ask(session: &Session, args: EverybodyArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new(ROUTE));
    if args.paths.is_empty() && args.optional.is_empty() {
        return Err(CliError::usage("cli-nothing-asked", Facts::none()));
    }
    let (purpose, until) = (forms::purpose(&args.purpose)?, forms::end(session, args.until.as_deref())?);
    let request = |dry_run: bool| {
        forms::without_nulls(json!({
            "selectors": args.paths, "optional": args.optional, "purpose": purpose, "reason": args.reason,
            "benefit": args.benefit, "until": until, "terms": args.terms, "mode": args.mode, "dry_run": dry_run,
        }))
    };
    let consent = asking::consent(args.yes || args.dry_run).required_by_node(session).await?;
    if consent == Consent::Asked {
        let counted: RoundJson = answers::read(&session.post(&url, request(true)).await?)?;
        if counted.asked > 0 {
            lines(screen, &counted).iter().for_each(|line| screen.note(line));
            session.remark_missing();
            asking::confirm_or_end(session, consent, "ask-everybody-confirm", &Facts::none()).await?;
        }
    }
    let mut answer = session.post(&url, request(args.dry_run)).await?;
    for looks in 0.. {
        if answers::read::<RoundJson>(&answer)?.state != "running" {
            break;
        }
        if looks == 10 {
            screen.remark("ask-everybody-goes-on", &Facts::none());
        }
        tokio::time::sleep(LOOK_EVERY).await;
        answer = session.get(&url).await?;
    }
    let round: RoundJson = answers::read(&answer)?;
    if round.state == "stopped" {
        let facts = Facts::none().number("count", round.asked);
        return Err(CliError::failed(Code::Failed, "ask-everybody-stopped", facts));
    }
    if screen.is_json() {
        screen.json(&answer)?;
    } else {
        lines(screen, &round).iter().try_for_each(|line| screen.print(line))?;
    }
    if args.dry_run { Ok(()) } else { session.fail_if_missing("ask-everybody-shards-missing") }
}

fn lines(screen: &Screen, round: &RoundJson) -> Vec<String> {
    let first = if round.state == "counted" { "ask-everybody-counted" } else { "ask-everybody-done" };
    let all = [(first, round.asked)].into_iter().chain(round.passed_over());
    all.map(|(id, count)| screen.text(id, &Facts::none().number("count", count))).collect()
}
