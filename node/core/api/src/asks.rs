//! Asks for data, sent to one peer or to all customers, and their answers.

pub use allod_protocol::step::command::AskDirection as AskWay;
use allod_protocol::{
    model::{path::Selector, purpose::Purpose, time::Timestamp, value::Type},
    sharing::ask_everybody::{Round, Stage, Tally},
    step::command::{Answer, AskState, AskView, Delivery, Mode},
};

use crate::{
    AgentAskJson, DoneJson, FieldJson, GrantedJson, Items, OrText, RecipientJson, TermsChoiceJson,
    Time, Word, to_texts, word::AskDirectionSchema,
};

operations! {
    /// On a company's node: begins to ask each customer who has something new to answer. It goes on
    /// by itself, also after a restart. It takes an ask without its `peer`.
    POST "/v1/ask-everybody" AskEverybody(
        selectors: Vec<String>,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        optional: Vec<String>,
        reason: Option<String>,
        benefit: Option<String>,
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        terms: Option<String>,
        /// Only counts.
        dry_run: bool,
    } -> RoundJson;

    /// How far the round has come that runs or ran last.
    GET "/v1/ask-everybody" ShowAskRound -> RoundJson;

    /// Asks a peer to lend.
    POST "/v1/asks" SendAsk(
        peer: String,
        /// What is required. It may be empty if `optional` is not.
        selectors: Vec<String>,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        /// What is welcome.
        optional: Vec<String>,
        reason: Option<String>,
        benefit: Option<String>,
        /// RFC 3339.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// `follow` unless given, `once` or `reference`. With a computed answer it is always
        /// `once`.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// The name of the company's own terms.
        terms: Option<String>,
        /// The lease that it proposes, in seconds. It must be a whole number of days.
        lease_s: Option<u64>,
    } -> AskedJson, is_stable = true, is_for_computers = true;

    /// Asks both ways. A company with more than 1,000 customers lists them one after the other.
    GET "/v1/asks" ListAsks {
        /// Whether an ask came in or went out.
        #[schema(value_type = Option<AskDirectionSchema>)]
        direction: Option<AskWay>,
        /// Leaves out those that were answered or withdrawn
        open: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<AskJson>, is_stable = true;

    /// One ask, with the exact values that would leave.
    GET "/v1/asks/{id}" ShowAsk[id] {
        /// The `only` of an answer that is being considered. It decides `chosen`.
        only: Vec<String>,
        /// The record whose address that answer would lend, in place of the proposed one.
        address: Option<String>,
    } -> AskDetailJson, is_stable = true;

    /// Lends what was asked, or a part of it.
    POST "/v1/asks/{id}/answer" AnswerAsk[id] {
        /// It must name something. Street, postcode and city together bring the other asked lines
        /// of their address, and so does `contact/me/address`. Without it, the required selectors
        /// are lent, except sensitive ones; that is refused if the ask has a `namesake` or
        /// `site_denies`. With it, a further answer can lend what earlier ones left out, unless the
        /// ask is an assistant's or about an order.
        only: Option<Vec<String>>,
        /// RFC 3339; as asked unless given.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// `follow`, `once` or `reference`; as asked unless given, but `once` for an order to a saved
        /// address.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// How long the copy can be read without news from us; as proposed, or else the default.
        lease_s: Option<u64>,
        /// The terms to lend under; the person's default unless given.
        terms: Option<String>,
        /// The record whose address this loan lends, such as `address/office`; the one that
        /// `GET /v1/addresses` proposes unless given.
        address: Option<String>,
        /// The ids of older loans that end in the same step, such as those of `POST /v1/older-loans`.
        end: Vec<String>,
    } -> GrantedJson, is_stable = true;

    /// Does not lend.
    POST "/v1/asks/{id}/decline" DeclineAsk[id] { reason: Option<String> } -> DoneJson,
        is_stable = true;

    /// Takes our own ask back.
    POST "/v1/asks/{id}/withdraw" WithdrawAsk[id] -> DoneJson, is_stable = true,
        is_for_computers = true;
}

states! {
    /// Whether a new ask has reached its peer.
    pub enum AskDelivery { Sent = "sent", Queued = "queued" }

    /// The progress of asking everybody.
    pub enum RoundState {
        None = "none",
        Counted = "counted",
        Running = "running",
        Done = "done",
        Stopped = "stopped",
    }
}

states! {
    /// What an ask goes beyond.
    pub enum AskFlag {
        /// What its purpose usually needs.
        Purpose = "purpose",
        /// What the peer has asked for before.
        Before = "before",
    }
}

json_structs! {
    /// One ask.
    #[derive(Clone)]
    pub struct AskJson from ask: AskView {
        ask: String,
        peer: String,
        /// `in`: we were asked. `out`: we asked.
        direction: Word<AskWay> as String,
        selectors: Vec<AskedSelectorJson>,
        purpose: String,
        reason: Option<String>,
        benefit: Option<String>,
        /// Present if a web shop asks for this order, which holds a parcel code that does not serve
        /// it. Somebody else may have placed it, so no rule lends for it.
        order?: Option<String>,
        mode: Word<Mode> as String,
        until: Option<Time>,
        /// The lease that it proposes in place of the lender's default.
        lease_s?: Option<u64> = ask.lease.map(|lease| lease.as_secs()),
        /// The asker's terms, if it brings any: the code of a ready set, or `own`.
        terms: Option<String>,
        at: Time,
        /// `open`, `granted`, `partly`, `declined` or `withdrawn`.
        state: Word<AskState> as String,
        declined_because?: Option<String>,
        grant?: Option<String>,
        /// A second grant, which has the computed answers.
        answers_grant?: Option<String>,
        /// Who else would get some of it.
        recipients?: Vec<RecipientJson>,
    }

    /// A selector that is asked for.
    #[derive(Clone)]
    pub struct AskedSelectorJson from asked: (Selector, bool) {
        selector: String = asked.0.to_string(),
        required: bool = asked.1,
        /// It is lent only if the answer names it.
        delicate?: bool = asked.0.is_sensitive(),
    }

    /// An ask, and what would leave if it were answered in full.
    pub struct AskDetailJson {
        #[serde(flatten)]
        ask: AskJson,
        values: Vec<FieldJson>,
        /// While the ask waits for us: the selectors that an answer with the same `only` lends. The
        /// preview of a code has none.
        chosen?: Vec<String>,
        /// While the ask waits for us: its selectors that have no value. Such a field can't be
        /// lent, while a column can. An empty line of an address that can be lent is not listed.
        missing?: Vec<String>,
        /// For an ask about an order: the record whose address a yes lends. Without it, the answer
        /// must name one.
        order_address?: Option<String>,
        /// When a grant that answers it now would lapse if the asker never heard from us again, if
        /// that is before its end.
        lapses?: Option<Time>,
        /// While the ask waits for us: the lease of an answer that names neither a lease nor a mode.
        answer_lease_s?: Option<u64>,
        flags?: Vec<AskFlagJson>,
        /// The terms that they would go under, while the ask waits for us.
        under?: Option<TermsChoiceJson>,
        /// Where something like a value is that is asked for and missing.
        alike?: Vec<AlikeJson>,
        /// Present if one of the person's own assistants asks. The values are then the texts that
        /// it would read.
        agent?: Option<AgentAskJson>,
        /// The earlier connection that the asker may be posing as, until it is lent something.
        namesake?: Option<NamesakeJson>,
        /// The site that the asker names does not confirm it.
        site_denies?: bool,
    }

    /// A connection whose name a newcomer has, or resembles.
    #[derive(Clone)]
    pub struct NamesakeJson {
        /// Our name for that connection.
        peer: String,
        /// The two names look the same. Otherwise they are only similar.
        same_name: bool,
    }

    /// Something to notice about an ask before answering it.
    pub struct AskFlagJson {
        /// `purpose`: its purpose does not usually need these. `before`: the peer has not asked for
        /// these before.
        beyond: Word<AskFlag> as String,
        selectors: Vec<String>,
    }

    /// A value that may be the one that is asked for.
    pub struct AlikeJson {
        /// What is asked for, and is not there.
        selector: String,
        /// Where something like it is.
        path: String,
        value: serde_json::Value,
        r#type: Word<Type> as String,
    }

    /// One time that everybody is asked. Customers who left are not counted.
    #[derive(Default)]
    pub struct RoundJson {
        /// `counted` for a dry run, `running`, `done`, `stopped` if a full disk ended it, or `none`
        /// before the first.
        state: Word<RoundState> as String,
        began: Option<Time>,
        /// The required ones first.
        selectors: Vec<String>,
        purpose: Option<String>,
        /// So far, or as it would be. Whoever is offline gets the ask later.
        asked: u64,
        /// Not asked: they lend it for this purpose, apart from optional things that they left out.
        lending: u64,
        /// Not asked: an open ask for this purpose has all that they don't lend.
        waiting: u64,
        /// Not asked: they said no to an ask for this purpose, and have lent nothing for it since.
        declined: u64,
        /// Could not be asked, for example because the relationship is frozen or too many asks are
        /// open.
        unable: u64,
    }
}

impl AskDetailJson {
    /// An ask, with nothing about its answer.
    #[must_use]
    pub const fn new(ask: AskJson) -> Self {
        Self {
            order_address: None,
            ask,
            values: Vec::new(),
            chosen: Vec::new(),
            missing: Vec::new(),
            lapses: None,
            answer_lease_s: None,
            flags: Vec::new(),
            under: None,
            alike: Vec::new(),
            agent: None,
            namesake: None,
            site_denies: false,
        }
    }

    /// Whether the asker may be posing as somebody else, so that nothing is chosen for the person.
    #[must_use]
    pub const fn may_be_impostor(&self) -> bool {
        self.namesake.is_some() || self.site_denies
    }
}

impl RoundJson {
    /// A round without its start. `selectors` are the required ones and the optional ones.
    #[must_use]
    pub fn new(
        state: RoundState,
        selectors: [Vec<Selector>; 2],
        purpose: &Purpose,
        tally: Tally,
    ) -> Self {
        Self {
            state: state.into(),
            selectors: to_texts(selectors.iter().flatten()),
            purpose: Some(purpose.to_string()),
            asked: tally.asked,
            lending: tally.lending,
            waiting: tally.waiting,
            declined: tally.declined,
            unable: tally.unable,
            ..Self::default()
        }
    }

    /// The message id and the count of each group that is not asked and not empty.
    pub fn skipped_groups(&self) -> impl Iterator<Item = (&'static str, u64)> {
        let groups = [
            ("ask-everybody-lending", self.lending),
            ("ask-everybody-waiting", self.waiting),
            ("ask-everybody-declined", self.declined),
            ("ask-everybody-unable", self.unable),
        ];
        groups.into_iter().filter(|(_, count)| *count > 0)
    }
}

same_cases!(Stage => RoundState: Running, Done, Stopped);

impl From<Round> for RoundJson {
    fn from(round: Round) -> Self {
        let question = round.question;
        let began = Some(Time(round.began));
        Self {
            began,
            ..Self::new(
                round.stage.into(),
                [question.required, question.optional],
                &question.purpose,
                round.tally,
            )
        }
    }
}

json_structs! {
    /// An ask that is on its way.
    pub struct AskedJson {
        ask: String,
        /// `sent` or `queued`.
        state: Word<AskDelivery> as String,
    }
}

impl From<Answer<String>> for AskedJson {
    fn from((ask, deliveries): Answer<String>) -> Self {
        let state = match deliveries.first() {
            Some(delivery) if delivery.state == Delivery::Delivered => AskDelivery::Sent,
            _ => AskDelivery::Queued,
        };
        Self {
            ask,
            state: state.into(),
        }
    }
}
