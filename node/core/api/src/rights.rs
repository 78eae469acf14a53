//! Rights requests and their answers, whether they go over Allod or by letter.

mod outcome;

pub use allod_protocol::step::command::AskDirection as RequestDirection;
use allod_protocol::{
    exchanges::rights::{
        Answered, Explanation, RequestState as EngineRequestState, RequestView, Right, Transfer,
    },
    model::{purpose::Purpose, time::Timestamp},
    operations::fulfil::parts::OpenRequest,
    peer::case::Case,
    step::command::Answer,
};
use serde_json::Value;

pub use self::outcome::*;
use crate::{
    DeliveryJson, FieldJson, GrantedJson, Items, LetterJson, LetterReply, Mailing, OrText, Time,
    Word, deliveries_json, word::AskDirectionSchema,
};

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

    /// Lends those fields to another peer, once and as they are now. The first company's own ids
    /// and conclusions are left out. Every 256 fields take a grant of their own.
    POST "/v1/rights/{id}/lend" LendRightValues[id](
        peer: String,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        /// Kinds, records, fields or columns; all unless given. A sensitive field is lent only if
        /// one of them names that field.
        paths: Vec<String>,
        /// RFC 3339.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// Shows what would be lent, and lends nothing.
        dry_run: bool,
    } -> LentRightValuesJson;

    /// The open requests to a company, each with the systems whose part it waits for.
    GET "/v1/parts" ListOpenRights { limit: Option<usize>, after: Option<String> }
        -> Items<OpenRightJson>;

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

    /// The values that a request to rectify these paths would send to a company. The lines of
    /// `contact/me` are those of the address that this company gets.
    POST "/v1/peers/{name}/rectify/preview" PreviewRectification[name] {
        /// Records and fields. `address` alone stands for the lines of that address that have a
        /// value.
        #[schema(max_items = 256)]
        paths: Vec<String>,
    } -> Items<FieldJson>;

    /// Requests both ways, oldest first.
    GET "/v1/rights" ListRights {
        /// `in` or `out`
        #[schema(value_type = Option<AskDirectionSchema>)]
        direction: Option<RequestDirection>,
        /// Only those that wait for our answer, by due date
        waiting: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<RequestJson>;

    /// One request.
    GET "/v1/rights/{id}" ShowRight[id] -> RequestJson;

    /// Signs the company's answer, or takes two more months. `done` and `partly` give, erase or
    /// correct the records about the person. Every outcome but `done` needs a ground or a text.
    POST "/v1/rights/{id}/answer" AnswerRight[id](outcome: OutcomeWord) {
        #[schema(max_length = 2048)]
        ground: String,
        #[schema(max_length = 2048)]
        text: String,
        /// Others to whom the request was passed on.
        #[schema(max_items = 64)]
        told: Vec<String>,
        /// With `partly`: the kinds, records, fields or columns to leave out. A partial erasure
        /// without any keeps all own records.
        keep: Vec<String>,
        /// With `partly`: until when they are kept, as RFC 3339.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// The company did it in another way, and its node only signs the answer.
        by_hand: bool,
        /// With `done` or `partly` to `access`, `port` or `erase`: unlinked records that are about
        /// the person. They are linked first. No other unlinked record is ever included.
        #[schema(max_items = 256)]
        include: Vec<String>,
    } -> SentRequestJson;

    /// Withdraws a request of ours.
    POST "/v1/rights/{id}/withdraw" WithdrawRight[id] -> SentRequestJson;
}

json_enums! {
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum OutcomeWord {
        Done,
        Partly,
        Refuse,
        Extend,
    }
}

json_structs! {
    /// What is lent of the fields that an answer brought.
    pub struct LentRightValuesJson {
        values: Vec<FieldJson>,
        /// The columns that were left out because they are sensitive.
        left_out?: Vec<String>,
        /// The new grants. There are none in a dry run, or without values.
        grants: Vec<GrantedJson>,
    }

    /// One request.
    pub struct RequestJson {
        request: String,
        who: String,
        /// For a customer who came without a name: the number to show in place of `who`, such as
        /// `4821`, or `4821-2` if an earlier customer has it too.
        shown_number?: Option<String>,
        /// The `c-` id of who asks, in a request to us.
        person?: Option<String>,
        /// `in` or `out`.
        direction: Word<RequestDirection> as String,
        right: RightWord,
        paths: Vec<String>,
        text: String,
        /// Only for a request by letter. Its state can also be `draft`, `paused` or `complained`.
        #[cfg_attr(target_arch = "wasm32", serde(skip))]
        letter?: Option<LetterJson>,
        /// The last letter that Allod sent, and that did not come back.
        sent?: Option<Mailing>,
        /// Only for a request by letter: the mails that came about it, in order of arrival.
        /// Listings leave out their texts.
        #[cfg_attr(target_arch = "wasm32", serde(skip))]
        replies?: Option<Vec<LetterReply>>,
        /// `waiting`, `extended`, `overdue`, `answered`, `partly`, `refused` or `withdrawn`.
        state: Word<RequestState> as String,
        asked: Time,
        /// The time of the company's receipt. Until there is one, `due` counts from `asked`.
        received: Option<Time>,
        /// The last second of the last day, in UTC.
        due: Time,
        /// None once the request has ended.
        next: Option<NextStepJson>,
        extension: Option<ExplanationJson>,
        answer: Option<ExplanationJson>,
        /// The other side is frozen or was restored lately, so it may not be who it was.
        in_doubt: bool,
        #[serde(flatten)]
        outcome: RightOutcomeJson,
    }
}

impl RequestJson {
    /// Whether this node made the request.
    pub fn is_ours(&self) -> bool {
        self.direction == RequestDirection::Out
    }

    /// Returns the message id for lent copies that an answered erasure may have left so far.
    pub fn copies_message_id(&self) -> Option<&'static str> {
        let id = if self.is_ours() {
            "rights-copies-remain"
        } else {
            "rights-copies-remain-here"
        };
        self.outcome.copies_remain.then_some(id)
    }

    /// Returns the message id for a transfer of values that is not complete.
    pub fn transfer_message_id(&self) -> Option<&'static str> {
        let is_answer = self.outcome.given.is_some();
        if !is_answer && self.next.is_none() {
            return None;
        }

        let we_receive = is_answer == self.is_ours();
        match (self.outcome.transfer.as_ref()?.known()?, we_receive) {
            (Transfer::UnderWay, true) => Some("rights-data-coming"),
            (Transfer::UnderWay, false) => Some("rights-data-ready"),
            (Transfer::Held, _) => Some("rights-data-held"),
            (Transfer::Lost, _) => Some("rights-data-lost"),
            _ => None,
        }
    }
}

impl From<RequestView> for RequestJson {
    fn from(view: RequestView) -> Self {
        let RequestView {
            request,
            peer,
            shown_number,
            state,
            in_doubt,
            transfer,
            copies_remain,
        } = view;
        let due = Time(request.answer_due());
        let (direction, what) = if request.is_ours {
            (RequestDirection::Out, NextStep::Remind)
        } else {
            (RequestDirection::In, NextStep::Answer)
        };

        Self {
            outcome: RightOutcomeJson::new(&request, transfer, copies_remain),
            person: (!request.is_ours).then(|| request.key().0.to_full_string()),
            request: request.shown_id.to_full_string(),
            next: request.end.is_none().then(|| NextStepJson {
                what: what.into(),
                to: peer.clone(),
                on: due,
            }),
            who: peer,
            shown_number,
            direction: direction.into(),
            right: request.body.right.into(),
            paths: request.body.paths,
            text: request.body.text,
            state: RequestState::from(state).into(),
            asked: Time(request.body.asked),
            received: request.body.received.map(Time),
            due,
            extension: request.extension.map(Into::into),
            answer: request.end.map(Into::into),
            in_doubt,
            letter: None,
            sent: None,
            replies: None,
        }
    }
}

impl From<Answered> for ExplanationJson {
    fn from(answered: Answered) -> Self {
        let Explanation { ground, text, told } = answered.explanation;
        Self {
            at: Time(answered.at),
            ground,
            text,
            passed_to: told,
        }
    }
}

states! {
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

same_cases!(
    EngineRequestState => RequestState:
        Waiting, Extended, Overdue, Answered, Partly, Refused, Withdrawn
);

impl Word<RequestState> {
    /// Whether the request was refused or withdrawn.
    pub fn is_void(&self) -> bool {
        matches!(
            self.known(),
            Some(RequestState::Refused | RequestState::Withdrawn)
        )
    }

    /// Whether there is reason for a reminder or a complaint.
    pub fn is_unsatisfied(&self) -> bool {
        matches!(
            self.known(),
            Some(RequestState::Overdue | RequestState::Refused | RequestState::Partly)
        )
    }

    /// Whether the company still has time to answer.
    pub fn is_running(&self) -> bool {
        matches!(
            self.known(),
            Some(RequestState::Waiting | RequestState::Extended)
        )
    }
}

json_structs! {
    /// What our side should do next.
    pub struct NextStepJson {
        /// `answer` by that time, or `remind` after it. For a letter also `send`, `resume`,
        /// `complain` or `inquire`.
        what: Word<NextStep> as String,
        to: String,
        on: Time,
    }

    /// An answer or an extension, in its writer's words.
    pub struct ExplanationJson {
        at: Time,
        ground: String,
        text: String,
        /// Others to whom the request was passed on.
        passed_to: Vec<String>,
    }

    /// A request after a step of ours.
    pub struct SentRequestJson {
        #[serde(flatten)]
        request: RequestJson,
        /// How it went out: `allod` or `letter`.
        via: String,
        /// The letters that were written; none when it goes by Allod.
        files: Vec<String>,
        deliveries: Vec<DeliveryJson>,
        /// The unlinked records that may be about the person, and that an answer left out. They are
        /// not told.
        left_out?: Vec<UnlinkedJson>,
        /// At least so many more are not listed.
        left_out_more?: Option<u64>,
    }
}

impl SentRequestJson {
    /// A request that went out `via` Allod or a letter, without files or records that were left
    /// out.
    pub fn new(request: RequestJson, via: &str, deliveries: Vec<DeliveryJson>) -> Self {
        Self {
            request,
            via: via.to_owned(),
            files: Vec::new(),
            deliveries,
            left_out: Vec::new(),
            left_out_more: None,
        }
    }
}

impl From<Answer<RequestView>> for SentRequestJson {
    fn from((view, deliveries): Answer<RequestView>) -> Self {
        Self::new(view.into(), "allod", deliveries_json(deliveries))
    }
}

json_structs! {
    /// An open request, as a company's systems see it.
    pub struct OpenRightJson from open: OpenRequest {
        request: String,
        /// The `c-` id of who asks.
        person: String,
        /// The customer number, or else the account. Without one, the company does not know who
        /// this is.
        customer: Option<String>,
        right: RightWord = open.right.into(),
        /// Records, fields or columns; none for everything.
        paths: Vec<String>,
        due: Time,
        /// The systems whose part is missing or incomplete.
        waiting_for: Vec<String>,
    }

    /// One system's part of an answer, or one page of it. `{}` says that the system holds nothing
    /// about the person.
    #[serde(deny_unknown_fields)]
    pub struct RightPartRequest {
        /// What it hands over, for `access` and `port` only. One page takes 512 KiB. A part has up
        /// to 32 kinds, with 512 names of fields in all.
        #[serde(default)]
        #[schema(max_items = 1000)]
        records: Vec<PartRecordJson>,
        /// What it has removed.
        #[serde(default)]
        #[schema(max_items = 32)]
        erased: Vec<KindCountJson>,
        /// What it leaves as it is. Anything here makes the answer `partly`.
        #[serde(default)]
        #[schema(max_items = 32)]
        kept: Vec<KindKeptJson>,
        /// 1 unless given. A page replaces the one of its number and drops all later ones, so page
        /// 1 begins again.
        #[schema(minimum = 1, maximum = 32)]
        page: Option<u32>,
        /// Another page follows. Until the last one has come, the part counts as missing.
        #[serde(default)]
        more: bool,
    }

    /// A record that a system hands over.
    #[serde(deny_unknown_fields)]
    pub struct PartRecordJson {
        /// `KIND/ID`, such as `order/7`.
        record: String,
        /// The values by name. One that is `null` is left out.
        fields: serde_json::Map<String, Value> as Object,
    }

    /// What an answer still waits for.
    pub struct WaitingForJson {
        /// The systems whose part is missing or incomplete.
        waiting_for: Vec<String>,
    }
}

json_enums! {
    /// One of the nine rights.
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
}

impl RightWord {
    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        Right::from(self).as_str()
    }

    /// Whether it is about `data` or about a `contract`.
    pub fn family(self) -> &'static str {
        if self.is_about_contract() {
            "contract"
        } else {
            "data"
        }
    }

    pub fn is_about_contract(self) -> bool {
        matches!(self, Self::Cancel | Self::Undo)
    }

    /// The id of the message that says in a few words what is asked.
    pub const fn subject_id(self) -> &'static str {
        match self {
            Self::Access => "right-access",
            Self::Erase => "right-erase",
            Self::Port => "right-port",
            Self::Rectify => "right-rectify",
            Self::Restrict => "right-restrict",
            Self::Object => "right-object",
            Self::Review => "right-review",
            Self::Cancel => "right-cancel",
            Self::Undo => "right-undo",
        }
    }

    /// The id of one of its sentences.
    pub fn message(self, family: &str) -> String {
        format!("{family}-{}", self.word())
    }
}

same_cases!(
    RightWord => Right: Access, Erase, Port, Rectify, Restrict, Object, Review, Cancel, Undo
);
same_cases!(
    Right => RightWord: Access, Erase, Port, Rectify, Restrict, Object, Review, Cancel, Undo
);
