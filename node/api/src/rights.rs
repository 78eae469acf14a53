//! Rights requests and their answers, whether they go over Allod or by letter.

mod outcome;

use allod_protocol::{
    exchanges::rights::{Answered, Explanation, Right, State, View},
    operations::fulfil::parts::OpenRequest,
    peer::case::Case,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

pub use self::outcome::*;
use crate::{FieldJson, Items, LetterJson, LetterReply, Mailing, Time, ToldJson, Word};

operations! {
    /// What the answer `done` to a request would give, erase or correct now.
    GET "/v1/rights/{id}/preview" PreviewRight[id] {
        /// Also finds the unlinked records with these words
        q: Option<String>,
        /// Also shows these records
        record: Vec<String>,
    } -> RightPreviewJson;

    /// Our fields that the answer to a request brought, as they are now.
    GET "/v1/rights/{id}/values" ReadRightValues[id] -> Items<FieldJson>;

    /// The open requests to a company, each with the systems whose part it waits for.
    GET "/v1/parts" ListOpenRights { limit: Option<usize>, after: Option<String> } -> Items<OpenRightJson>;

    /// Gives a system's part of the answer to a request. It replaces the earlier one.
    #[serde(transparent)]
    POST "/v1/parts/{id}" GivePart[id, system](body: RightPartRequest) -> WaitingForJson;

    /// Asks a company for access or erasure. This also works after the relationship has ended.
    POST "/v1/rights" RequestRight(who: String, right: RightWord) {
        /// Records, fields or columns; none for everything.
        #[schema(max_items = 256)]
        paths: Vec<String>,
        #[schema(max_length = 2048)]
        text: String,
    } -> SentRequestJson;

    /// Requests both ways, oldest first, of all shards.
    GET "/v1/rights" ListRights {
        /// `in` or `out`
        direction: Option<RequestDirection>,
        /// Only those that wait for our answer, by due date
        waiting: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<RequestJson>;

    /// One request.
    GET "/v1/rights/{id}" ShowRight[id] -> RequestJson;

    /// Signs the company's answer, or takes two more months. `done` and `partly` give, erase or correct the records
    /// about the person. Every outcome but `done` needs a ground or a text.
    POST "/v1/rights/{id}/answer" AnswerRight[id](outcome: OutcomeWord) {
        #[schema(max_length = 2048)]
        ground: String,
        #[schema(max_length = 2048)]
        text: String,
        /// Others to whom the request was passed on.
        #[schema(max_items = 64)]
        told: Vec<String>,
        /// With `partly`: the kinds, records, fields or columns to leave out. A partial erasure without any keeps all
        /// own records.
        keep: Vec<String>,
        /// With `partly`: until when they are kept, as RFC 3339.
        until: Option<String>,
        /// The company did it in another way, and its node only signs the answer.
        by_hand: bool,
        /// With `done` or `partly` to `access`, `port` or `erase`: unlinked records that are about the person. They
        /// are linked first. No other unlinked record is ever included.
        #[schema(max_items = 256)]
        include: Vec<String>,
    } -> SentRequestJson;

    /// Withdraws a request of ours.
    POST "/v1/rights/{id}/withdraw" WithdrawRight[id] -> SentRequestJson;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum OutcomeWord {
    Done,
    Partly,
    Refuse,
    Extend,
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
    #[schema(value_type = String)]
    pub direction: Word<RequestDirection>,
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
    pub replies: Option<Vec<LetterReply>>,
    /// `waiting`, `extended`, `overdue`, `answered`, `partly`, `refused` or `withdrawn`.
    #[schema(value_type = String)]
    pub state: Word<RequestState>,
    pub asked: Time,
    /// The time of the company's receipt. Until there is one, `due` counts from `asked`.
    pub received: Option<Time>,
    /// The last second of the last day, in UTC.
    pub due: Time,
    /// None once the request has ended.
    pub next: Option<NextStepJson>,
    pub extension: Option<ExplanationJson>,
    pub answer: Option<ExplanationJson>,
    /// The other side is frozen or was restored lately, so it may not be who it was.
    pub in_doubt: bool,
    #[serde(flatten)]
    pub outcome: RightOutcomeJson,
}

impl RequestJson {
    /// Whether this node made the request.
    pub fn is_ours(&self) -> bool {
        self.direction == RequestDirection::Out
    }

    /// Returns the message id for lent copies that an answered erasure may have left so far.
    pub fn copies_message(&self) -> Option<&'static str> {
        let id = if self.is_ours() { "rights-copies-remain" } else { "rights-copies-remain-here" };
        self.outcome.copies_remain.then_some(id)
    }

    /// Returns the message id for a transfer of values that is not complete.
    pub fn transfer_message(&self) -> Option<&'static str> {
        let is_answer = self.outcome.given.is_some();
        let we_receive = is_answer == self.is_ours();
        match (self.outcome.transfer.as_ref()?.known().filter(|_| is_answer || self.next.is_some())?, we_receive) {
            (TransferState::UnderWay, true) => Some("rights-data-coming"),
            (TransferState::UnderWay, false) => Some("rights-data-ready"),
            (TransferState::Held, _) => Some("rights-data-held"),
            (TransferState::Lost, _) => Some("rights-data-lost"),
            _ => None,
        }
    }
}

impl From<View> for RequestJson {
    fn from(View { request, peer, state, in_doubt, transfer, copies_remain }: View) -> Self {
        let due = Time(request.answer_due());
        let (direction, what) = if request.is_ours {
            (RequestDirection::Out, NextStep::Remind)
        } else {
            (RequestDirection::In, NextStep::Answer)
        };
        let explained = |Answered { at, explanation: Explanation { ground, text, told }, .. }| ExplanationJson {
            at: Time(at),
            ground,
            text,
            passed_to: told,
        };
        Self {
            outcome: RightOutcomeJson::of(&request, transfer, copies_remain),
            person: (!request.is_ours).then(|| request.key().0.long()),
            shard: None,
            request: request.shown.long(),
            next: request.end.is_none().then(|| NextStepJson { what: what.into(), to: peer.clone(), on: due }),
            who: peer,
            direction: direction.into(),
            right: request.body.right.into(),
            paths: request.body.paths,
            text: request.body.text,
            state: Word::Known(match state {
                State::Waiting => RequestState::Waiting,
                State::Extended => RequestState::Extended,
                State::Overdue => RequestState::Overdue,
                State::Answered => RequestState::Answered,
                State::Partly => RequestState::Partly,
                State::Refused => RequestState::Refused,
                State::Withdrawn => RequestState::Withdrawn,
            }),
            asked: Time(request.body.asked),
            received: request.body.received.map(Time),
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

states! {
    /// Whether we received a request or made it.
    #[derive(Serialize, Deserialize, ToSchema)]
    #[serde(rename_all = "lowercase")]
    pub enum RequestDirection { In = "in", Out = "out" }

    /// The state of a request. Only one by letter can have the last four.
    pub enum RequestState {
        Waiting = "waiting",
        Extended = "extended",
        Overdue = "overdue",
        Answered = "answered",
        Partly = "partly",
        Refused = "refused",
        Withdrawn = "withdrawn",
        Draft = "draft",
        Paused = "paused",
        Complained = "complained",
        Cancelled = "cancelled",
    }

    /// The step that comes next. It is `Nothing` once a request by letter has ended.
    pub enum NextStep {
        Answer = "answer",
        Remind = "remind",
        Send = "send",
        Resume = "resume",
        Complain = "complain",
        Inquire = "inquire",
        Nothing = "",
    }
}

impl Word<RequestState> {
    /// Whether the request was refused or withdrawn.
    pub fn is_void(&self) -> bool {
        matches!(self.known(), Some(RequestState::Refused | RequestState::Withdrawn))
    }

    /// Whether there is reason for a reminder or a complaint.
    pub fn is_unsatisfied(&self) -> bool {
        matches!(self.known(), Some(RequestState::Overdue | RequestState::Refused | RequestState::Partly))
    }

    /// Whether the company still has time to answer.
    pub fn is_running(&self) -> bool {
        matches!(self.known(), Some(RequestState::Waiting | RequestState::Extended))
    }
}

/// What our side should do next.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct NextStepJson {
    /// `answer` by that time, or `remind` after it. For a letter also `send`, `resume`, `complain` or `inquire`.
    #[schema(value_type = String)]
    pub what: Word<NextStep>,
    pub to: String,
    pub on: Time,
}

/// An answer or an extension, in its writer's words.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExplanationJson {
    pub at: Time,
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

impl SentRequestJson {
    pub fn new(request: RequestJson, via: &str, told: Vec<ToldJson>) -> Self {
        Self { request, via: via.to_owned(), files: Vec::new(), told, left_out: Vec::new(), left_out_more: None }
    }
}

/// An open request, as a company's systems see it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OpenRightJson {
    pub request: String,
    /// The `c-` id of who asks.
    pub person: String,
    /// The customer number, or else the account. Without one, the company does not know who this is.
    pub customer: Option<String>,
    pub right: RightWord,
    /// Records, fields or columns; none for everything.
    pub paths: Vec<String>,
    pub due: Time,
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

impl From<OpenRequest> for OpenRightJson {
    fn from(OpenRequest { request, person, customer, right, paths, due, waiting_for }: OpenRequest) -> Self {
        let (request, person, due) = (request.long(), person.long(), Time(due));
        Self { request, person, customer, right: right.into(), paths, due, waiting_for }
    }
}

/// One system's part of an answer, or one page of it. `{}` says that the system holds nothing about the person.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RightPartRequest {
    /// What it hands over, for `access` and `port` only. One page takes 512 KiB. A part has up to 32 kinds, with 512
    /// names of fields in all.
    #[serde(default)]
    #[schema(max_items = 1000)]
    pub records: Vec<PartRecordJson>,
    /// What it has removed.
    #[serde(default)]
    #[schema(max_items = 32)]
    pub erased: Vec<KindCountJson>,
    /// What it leaves as it is. Anything here makes the answer `partly`.
    #[serde(default)]
    #[schema(max_items = 32)]
    pub kept: Vec<KindKeptJson>,
    /// 1 unless given. A page replaces the one of its number and drops all later ones, so page 1 begins again.
    #[schema(minimum = 1, maximum = 32)]
    pub page: Option<u32>,
    /// Another page follows. Until the last one has come, the part counts as missing.
    #[serde(default)]
    pub more: bool,
}

/// A record that a system hands over.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PartRecordJson {
    /// `KIND/ID`, such as `order/7`.
    pub record: String,
    /// The values by name. One that is `null` is left out.
    #[schema(value_type = Object)]
    pub fields: serde_json::Map<String, Value>,
}

/// What an answer still waits for.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WaitingForJson {
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

/// One of the nine rights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum RightWord {
    Access,
    Erase,
    Port,
    Rectify,
    Restrict,
    Object,
    Review,
    Cancel,
    Undo,
}

impl RightWord {
    pub fn word(self) -> &'static str {
        Right::from(self).word()
    }

    /// Whether it is about `data` or about a `contract`.
    pub fn family(self) -> &'static str {
        if matches!(self, Self::Cancel | Self::Undo) { "contract" } else { "data" }
    }

    /// The id of one of its sentences.
    pub fn message(self, family: &str) -> String {
        format!("{family}-{}", self.word())
    }
}

// Both enums list the rights in the same order.
impl From<RightWord> for Right {
    fn from(word: RightWord) -> Self {
        Self::ALL[word as usize]
    }
}

impl From<Right> for RightWord {
    fn from(right: Right) -> Self {
        use RightWord::*;
        [Access, Erase, Port, Rectify, Restrict, Object, Review, Cancel, Undo][right as usize]
    }
}
