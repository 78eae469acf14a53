//! JSON types for a rights request and its answer, whether it went over Allod or by letter.

use allod_protocol::{
    exchanges::rights::{self, Answered, Explanation, Outcome, Right, SystemOutcome, Tally, Transfer, View},
    model::path::Kind,
    peer::case::Case,
};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    letters::{
        mail::{Mailing, Reply},
        proceeding::LetterJson,
    },
    probable::UnlinkedJson,
    right::RightWord,
};
use crate::{
    api::reply::{ToldJson, known_time},
    shards::Listed,
};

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
    /// With `done` or `partly` to `access`, `port` or `erase`: unlinked records that are about the person. They are
    /// linked first. No other unlinked record is ever included.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 256)]
    pub include: Vec<String>,
}

/// One request.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RequestJson {
    pub request: String,
    pub who: String,
    /// The `c-` id of who asks, in a request to us.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<String>,
    /// In a listing: its shard, if that is another than this node's. Customers choose the ids of their requests, so two
    /// shards can have the same.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shard: Option<u8>,
    /// `in` or `out`.
    pub direction: String,
    pub right: RightWord,
    pub paths: Vec<String>,
    pub text: String,
    /// Only for a request by letter. Its state can also be `draft`, `paused` or `complained`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub letter: Option<LetterJson>,
    /// The last letter that Allod sent, and that did not come back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent: Option<Mailing>,
    /// Only for a request by letter: the mails that came about it, in order of arrival. Listings leave out their texts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replies: Option<Vec<Reply>>,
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

impl Listed for RequestJson {
    fn id(&self) -> &str {
        &self.request
    }

    fn lies_on(&mut self, shard: u8) {
        self.shard = Some(shard);
    }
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
    /// The unlinked records that may be about the person, and that an answer left out. They are not told.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<UnlinkedJson>,
    /// At least so many more are not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub left_out_more: Option<u64>,
}

impl From<View> for RequestJson {
    fn from(View { request, peer, state, in_doubt, transfer, copies_remain }: View) -> Self {
        let due = known_time(request.answer_due());
        let (direction, what) = if request.is_ours { ("out", "remind") } else { ("in", "answer") };
        let explained = |Answered { at, explanation: Explanation { ground, text, told }, .. }| ExplanationJson {
            at: known_time(at),
            ground,
            text,
            passed_to: told,
        };
        Self {
            outcome: RightOutcomeJson::of(&request, transfer, copies_remain),
            person: (!request.is_ours).then(|| request.key().0.long()),
            shard: None,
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
            sent: None,
            replies: None,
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
    /// The company's other systems that the answer covers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub systems: Vec<SystemPartJson>,
    /// An erasure was answered, and the company has not yet confirmed that all its lent copies are gone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub copies_remain: bool,
    /// The lent copies that the erasure gave back. Once they are confirmed to be gone, they are among `erased`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub given_back: Option<Vec<RightTallyJson>>,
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

/// One system's part of an answer, without values.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SystemPartJson {
    pub system: String,
    pub given: Vec<KindCountJson>,
    pub erased: Vec<KindCountJson>,
    pub kept: Vec<KindKeptJson>,
}

/// How many records of a kind.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KindCountJson {
    pub kind: String,
    pub records: u32,
}

/// Records of a kind that a system leaves as they are.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KindKeptJson {
    pub kind: String,
    pub records: u32,
    /// RFC 3339.
    pub until: Option<String>,
    /// Why, in words for the person.
    #[schema(min_length = 1, max_length = 256)]
    pub ground: String,
}

impl From<&SystemOutcome> for SystemPartJson {
    fn from(system: &SystemOutcome) -> Self {
        let counts = |list: &[(Kind, u32)]| {
            list.iter().map(|(kind, records)| KindCountJson { kind: kind.to_string(), records: *records }).collect()
        };
        let kept = system.kept.iter().map(|one| KindKeptJson {
            kind: one.kind.to_string(),
            records: one.records,
            until: one.until.map(known_time),
            ground: one.ground.clone(),
        });
        let (given, erased) = (counts(&system.given), counts(&system.erased));
        Self { system: system.name.clone(), given, erased, kept: kept.collect() }
    }
}

impl SystemPartJson {
    /// Each kind that it gave or removed, with the id of its sentence.
    pub fn done(&self) -> impl Iterator<Item = (&'static str, &KindCountJson)> {
        let given = self.given.iter().map(|one| ("rights-system-given", one));
        given.chain(self.erased.iter().map(|one| ("rights-system-gone", one)))
    }

    pub fn is_empty(&self) -> bool {
        self.done().next().is_none() && self.kept.is_empty()
    }
}

impl KindKeptJson {
    /// The id of its sentence.
    pub const fn message(&self) -> &'static str {
        if self.until.is_some() { "rights-system-keeps" } else { "rights-system-keeps-no-end" }
    }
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
    pub fn of(request: &rights::Request, transfer: Option<Transfer>, copies_remain: bool) -> Self {
        let transfer = transfer.map(|transfer| match transfer {
            Transfer::UnderWay => "under_way",
            Transfer::Held => "held",
            Transfer::Complete => "complete",
            Transfer::Lost => "lost",
        });
        let proof_until = request.proof_until().map(known_time);
        let covered = request.covered.clone().unwrap_or_default();
        let (transfer, systems) = (transfer.map(str::to_owned), covered.systems.iter().map(Into::into).collect());
        let plain = Self { transfer, proof_until, systems, copies_remain, ..Self::default() };
        let Some(Outcome { done, kept, until, .. }) = &request.outcome else { return plain };
        let right = request.body.right;
        let (awaited, dropped): (Vec<_>, Vec<_>) = covered.given_back.into_iter().partition(|_| copies_remain);
        Self {
            records: right.brings_records().then(|| done.iter().map(|tally| u64::from(tally.records)).sum()),
            given: right.brings_records().then(|| tallies(done)),
            erased: (right == Right::Erase).then(|| tallies(&[&done[..], &dropped[..]].concat())),
            given_back: (!awaited.is_empty()).then(|| tallies(&awaited)),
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
            ("rights-list-given-back", self.given_back.as_deref()),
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
