//! JSON types for a rights request and its answer, whether it went over Allod or by letter.

use allod_protocol::exchanges::rights::{self, Answered, Explanation, Outcome, Right, Tally, Transfer, View};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{letters::proceeding::LetterJson, right::RightWord};
use crate::api::reply::{ToldJson, known_time};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum OutcomeWord {
    Done,
    Partly,
    Refuse,
    Extend,
}

/// What `POST /v1/rights` takes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRightRequest {
    pub who: String,
    pub right: RightWord,
    /// Records, fields or columns; none for everything.
    #[serde(default)]
    #[schema(max_items = 256)]
    pub paths: Vec<String>,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub text: String,
}

/// What `POST /v1/rights/{id}/answer` takes. Every outcome but `done` needs a ground or a text.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RightAnswerRequest {
    pub outcome: OutcomeWord,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub ground: String,
    #[serde(default)]
    #[schema(max_length = 2048)]
    pub text: String,
    /// Others to whom the request was passed on.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub told: Vec<String>,
    /// With `partly`: the kinds, records, fields or columns to leave out. A partial erasure without any keeps all own
    /// records.
    #[serde(default)]
    pub keep: Vec<String>,
    /// With `partly`: until when they are kept, as RFC 3339.
    pub until: Option<String>,
    /// The company did it in another way, and its node only signs the answer.
    #[serde(default)]
    pub by_hand: bool,
}

/// One request.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RequestJson {
    pub request: String,
    pub who: String,
    /// `in` or `out`.
    pub direction: String,
    pub right: RightWord,
    pub paths: Vec<String>,
    pub text: String,
    /// Only for a request by letter. Its state can also be `draft`, `paused` or `complained`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub letter: Option<LetterJson>,
    /// `waiting`, `extended`, `overdue`, `answered`, `partly`, `refused` or `withdrawn`.
    pub state: String,
    pub asked: String,
    /// The time of the company's receipt. Until there is one, `due` counts from `asked`.
    pub received: Option<String>,
    /// The last second of the last day, in UTC.
    pub due: String,
    /// None once the request has ended.
    pub next: Option<NextStepJson>,
    pub extension: Option<ExplanationJson>,
    pub answer: Option<ExplanationJson>,
    /// The other side is frozen or was restored lately, so it may not be who it was.
    pub in_doubt: bool,
    #[serde(flatten)]
    pub outcome: RightOutcomeJson,
}

/// What our side should do next.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct NextStepJson {
    /// `answer` by that time, or `remind` after it. For a letter also `send`, `resume`, `complain` or `inquire`.
    pub what: String,
    pub to: String,
    pub on: String,
}

/// An answer or an extension, in its writer's words.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExplanationJson {
    pub at: String,
    pub ground: String,
    pub text: String,
    /// Others to whom the request was passed on.
    pub passed_to: Vec<String>,
}

/// A request after a step of ours.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SentRequestJson {
    #[serde(flatten)]
    pub request: RequestJson,
    /// How it went out: `allod` or `letter`.
    pub via: String,
    /// The letters that were written; none when it goes by Allod.
    pub files: Vec<String>,
    pub told: Vec<ToldJson>,
}

impl From<View> for RequestJson {
    fn from(View { request, peer, state, in_doubt, transfer }: View) -> Self {
        let due = known_time(request.answer_due());
        let (direction, what) = if request.is_ours { ("out", "remind") } else { ("in", "answer") };
        let explained = |Answered { at, explanation: Explanation { ground, text, told }, .. }| ExplanationJson {
            at: known_time(at),
            ground,
            text,
            passed_to: told,
        };
        Self {
            outcome: RightOutcomeJson::of(&request, transfer),
            request: request.shown.long(),
            next: request.end.is_none().then(|| NextStepJson {
                what: what.to_owned(),
                to: peer.clone(),
                on: due.clone(),
            }),
            who: peer,
            direction: direction.to_owned(),
            right: request.body.right.into(),
            paths: request.body.paths,
            text: request.body.text,
            state: format!("{state:?}").to_lowercase(),
            asked: known_time(request.body.asked),
            received: request.body.received.map(known_time),
            due,
            extension: request.extension.map(explained),
            answer: request.end.map(explained),
            in_doubt,
            letter: None,
        }
    }
}

/// What an answer did. All of it is absent where the answer is only words.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct RightOutcomeJson {
    /// How many records the answer gives.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub records: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub given: Option<Vec<RightTallyJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub erased: Option<Vec<RightTallyJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub corrected: Option<Vec<RightTallyJson>>,
    /// What the request covers and the company left as it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept: Option<Vec<RightTallyJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_until: Option<String>,
    /// How far the values have come: `under_way`, `held`, `complete` or `lost`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transfer: Option<String>,
    /// Until when request and answer stay as proof.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_until: Option<String>,
}

/// Some records of one kind.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RightTallyJson {
    pub kind: String,
    /// They are copies of what the person lent.
    pub lent: bool,
    pub records: u64,
    pub fields: Vec<String>,
}

pub fn tallies(list: &[Tally]) -> Vec<RightTallyJson> {
    let one = |tally: &Tally| RightTallyJson {
        kind: tally.kind.to_string(),
        lent: tally.lent,
        records: tally.records.into(),
        fields: tally.fields.iter().map(ToString::to_string).collect(),
    };
    list.iter().map(one).collect()
}

impl RightOutcomeJson {
    pub fn of(request: &rights::Request, transfer: Option<Transfer>) -> Self {
        let transfer = transfer.map(|transfer| match transfer {
            Transfer::UnderWay => "under_way",
            Transfer::Held => "held",
            Transfer::Complete => "complete",
            Transfer::Lost => "lost",
        });
        let proof_until = request.proof_until().map(known_time);
        let plain = Self { transfer: transfer.map(str::to_owned), proof_until, ..Self::default() };
        let Some(Outcome { done, kept, until, .. }) = &request.outcome else { return plain };
        let right = request.body.right;
        Self {
            records: right.brings_records().then(|| done.iter().map(|tally| u64::from(tally.records)).sum()),
            given: right.brings_records().then(|| tallies(done)),
            erased: (right == Right::Erase).then(|| tallies(done)),
            corrected: (right == Right::Rectify).then(|| tallies(done)),
            kept: Some(tallies(kept)),
            kept_until: until.map(known_time),
            ..plain
        }
    }

    /// Returns the lists that are present, each with the message id of its heading.
    pub fn lists(&self) -> Vec<(&'static str, &[RightTallyJson])> {
        let kept = match (&self.given, &self.corrected) {
            (Some(_), _) => "rights-list-withheld",
            (_, Some(_)) => "rights-list-unchanged",
            _ => "rights-list-kept",
        };
        let all = [
            ("rights-list-given", self.given.as_deref()),
            ("rights-list-gone", self.erased.as_deref()),
            ("rights-list-corrected", self.corrected.as_deref()),
            (kept, self.kept.as_deref().filter(|kept| !kept.is_empty())),
        ];
        all.into_iter().filter_map(|(id, list)| Some((id, list?))).collect()
    }

    /// Whether an erasure keeps something without giving an end date.
    pub fn keeps_without_end(&self) -> bool {
        self.erased.is_some() && self.kept_until.is_none() && self.kept.as_ref().is_some_and(|kept| !kept.is_empty())
    }
}
