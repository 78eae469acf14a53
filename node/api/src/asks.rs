//! Asks for data, sent to one peer or to all customers, and their answers.

use std::time::Duration;

use allod_protocol::{
    model::{path::Selector, purpose::Purpose, value::Type},
    sharing::ask_everybody::{Round, Stage, Tally},
    step::command::{AskDirection, AskState, AskView, Mode},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{AgentAskJson, DoneJson, FieldJson, GrantedJson, Items, TermsChoiceJson, Time, Word};

/// Shards that begin the same ask within this time are in one round. Their clocks may differ.
const BEGUN_WITHIN: Duration = Duration::from_secs(60);

operations! {
    /// On a company's node: begins to ask each customer who has something new to answer. It goes on by itself, also
    /// after a restart. It takes an ask without its `peer`.
    POST "/v1/ask-everybody" AskEverybody(selectors: Vec<String>, purpose: String) {
        optional: Vec<String>,
        reason: Option<String>,
        benefit: Option<String>,
        until: Option<String>,
        mode: Option<String>,
        terms: Option<String>,
        /// Only counts.
        dry_run: bool,
    } -> RoundJson;

    /// How far the round has come that runs or ran last.
    GET "/v1/ask-everybody" ShowAskRound -> RoundJson;

    /// Asks a peer to lend.
    POST "/v1/asks" SendAsk(
        peer: String,
        /// What is required.
        selectors: Vec<String>,
        purpose: String,
    ) {
        /// What is welcome.
        optional: Vec<String>,
        reason: Option<String>,
        benefit: Option<String>,
        /// RFC 3339.
        until: Option<String>,
        /// `follow` unless given, `once` or `reference`. With a computed answer it is always `once`.
        mode: Option<String>,
        /// The name of the company's own terms.
        terms: Option<String>,
    } -> AskedJson;

    /// Asks both ways.
    GET "/v1/asks" ListAsks {
        direction: Option<AskWay>,
        /// Leaves out those that were answered or withdrawn
        open: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<AskJson>;

    /// One ask, with the exact values that would leave.
    GET "/v1/asks/{id}" ShowAsk[id] -> AskDetailJson;

    /// Lends what was asked, or a part of it.
    POST "/v1/asks/{id}/answer" AnswerAsk[id] {
        /// All that was asked unless given, optional selectors too, but nothing sensitive. It must name something.
        only: Option<Vec<String>>,
        /// RFC 3339; as asked unless given.
        until: Option<String>,
        /// `follow`, `once` or `reference`; as asked unless given.
        mode: Option<String>,
        /// The terms to lend under; the person's default unless given.
        terms: Option<String>,
    } -> GrantedJson;

    /// Does not lend.
    POST "/v1/asks/{id}/decline" DeclineAsk[id] { reason: Option<String> } -> DoneJson;

    /// Takes our own ask back.
    POST "/v1/asks/{id}/withdraw" WithdrawAsk[id] -> DoneJson;
}

states! {
    /// Whether an ask came in or went out.
    #[derive(Serialize, Deserialize, ToSchema)]
    #[serde(rename_all = "snake_case")]
    pub enum AskWay { In = "in", Out = "out" }

    /// Whether a new ask has reached its peer.
    pub enum AskDelivery { Sent = "sent", Queued = "queued" }

    /// The progress of asking everybody.
    pub enum RoundState { None = "none", Counted = "counted", Running = "running", Done = "done", Stopped = "stopped" }
}

/// One ask.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct AskJson {
    pub ask: String,
    pub peer: String,
    /// `in`: we were asked. `out`: we asked.
    #[schema(value_type = String)]
    pub direction: Word<AskWay>,
    pub selectors: Vec<AskedSelectorJson>,
    pub purpose: String,
    pub reason: Option<String>,
    pub benefit: Option<String>,
    #[schema(value_type = String)]
    pub mode: Word<Mode>,
    pub until: Option<Time>,
    /// The asker's terms, if it brings any: the code of a ready set, or `own`.
    pub terms: Option<String>,
    pub at: Time,
    /// `open`, `granted`, `partly`, `declined` or `withdrawn`.
    #[schema(value_type = String)]
    pub state: Word<AskState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub declined_because: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    /// A second grant, which has the computed answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers_grant: Option<String>,
}

impl From<AskView> for AskJson {
    fn from(ask: AskView) -> Self {
        let selector = |(selector, required): (Selector, bool)| AskedSelectorJson {
            selector: selector.to_string(),
            required,
            delicate: selector.is_delicate(),
        };
        Self {
            ask: ask.ask,
            peer: ask.peer,
            direction: if ask.direction == AskDirection::Incoming { AskWay::In } else { AskWay::Out }.into(),
            selectors: ask.selectors.into_iter().map(selector).collect(),
            purpose: ask.purpose.as_str().to_owned(),
            reason: ask.reason,
            benefit: ask.benefit,
            mode: ask.mode.into(),
            until: ask.until.and_then(Time::unless_never),
            terms: ask.terms,
            at: Time(ask.at),
            state: ask.state.into(),
            declined_because: ask.declined_because,
            grant: ask.grant,
            answers_grant: ask.answers_grant,
        }
    }
}

/// A selector that is asked for.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct AskedSelectorJson {
    pub selector: String,
    pub required: bool,
    /// It is lent only if the answer names it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub delicate: bool,
}

/// An ask, and what would leave if it were answered in full.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskDetailJson {
    #[serde(flatten)]
    pub ask: AskJson,
    pub values: Vec<FieldJson>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub flags: Vec<AskFlagJson>,
    /// The terms that they would go under, while the ask waits for us.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub under: Option<TermsChoiceJson>,
    /// Where something like a value is that is asked for and missing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub alike: Vec<AlikeJson>,
    /// Present if one of the person's own assistants asks. The values are then the texts that it would read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agent: Option<AgentAskJson>,
}

/// Something to notice about an ask before answering it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskFlagJson {
    /// `purpose`: its purpose does not usually need these. `before`: the peer has not asked for these before.
    pub beyond: String,
    pub selectors: Vec<String>,
}

/// A value that may be the one that is asked for.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AlikeJson {
    /// What is asked for, and is not there.
    pub selector: String,
    /// Where something like it is.
    pub path: String,
    pub value: serde_json::Value,
    #[schema(value_type = String)]
    pub r#type: Word<Type>,
}

/// One time that everybody is asked. Customers who left are not counted.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct RoundJson {
    /// `counted` for a dry run, `running`, `done`, `stopped` if a full disk ended it, or `none` before the first.
    #[schema(value_type = String)]
    pub state: Word<RoundState>,
    pub began: Option<Time>,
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
    #[must_use]
    pub fn of(state: RoundState, selectors: [Vec<Selector>; 2], purpose: &Purpose, tally: Tally) -> Self {
        let Tally { asked, lending, waiting, unable } = tally;
        let selectors = selectors.iter().flatten().map(ToString::to_string).collect();
        let purpose = Some(purpose.to_string());
        Self { state: state.into(), selectors, purpose, asked, lending, waiting, unable, ..Self::default() }
    }

    /// The newest round of the company, from the last round of each shard.
    #[must_use]
    pub fn of_all(mut rounds: Vec<(u8, Self)>) -> Self {
        rounds.sort_by_key(|(_, round)| round.began);
        let (_, mut all) = rounds.pop().unwrap_or_default();
        for (shard, round) in rounds {
            let is_same = (&round.selectors, &round.purpose) == (&all.selectors, &all.purpose)
                && round.began.map(|at| Time(at.0.after(BEGUN_WITHIN))) >= all.began;
            if !is_same {
                all.left_out.push(shard);
                continue;
            }
            if round.state == RoundState::Running || round.state == RoundState::Stopped && all.state == RoundState::Done
            {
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
            Stage::Running => RoundState::Running,
            Stage::Done => RoundState::Done,
            Stage::Stopped => RoundState::Stopped,
        };
        let (asked, began) = (round.question, Some(Time(round.began)));
        Self { began, ..Self::of(state, [asked.required, asked.optional], &asked.purpose, round.tally) }
    }
}

/// An ask that is on its way.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AskedJson {
    pub ask: String,
    /// `sent` or `queued`.
    #[schema(value_type = String)]
    pub state: Word<AskDelivery>,
}
