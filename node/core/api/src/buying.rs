//! Buying: quote requests, the offers that are compared for them, and the choice of one.
//!
//! Every text of an offer is a stranger's, unless it was typed in. Such a text has lost its
//! quotation marks, its direction marks and its runs of white space.

mod amount;
mod switch;

use std::{collections::BTreeMap, ops::RangeInclusive};

use allod_protocol::{
    exchanges::quote_requests::{FollowView, QuoteRequestState},
    model::{
        relay::{Category, RelayUrl},
        time::Timestamp,
    },
};
use serde_json::Value;

pub use self::{amount::*, switch::*};
use crate::{
    ClauseJson, DeliveryJson, FieldJson, Items, Letter, Listing, OrText, Time, Word, to_texts,
};

operations! {
    /// Our quote requests, newest first. One that has ended is kept for 90 days.
    GET "/v1/quote-requests" ListQuoteRequests -> Items<QuoteRequestJson>;

    /// Stores a new quote request on this node, and sends it nowhere.
    POST "/v1/quote-requests" AddQuoteRequest(
        /// The user's own words, which never leave.
        text: String,
        #[schema(value_type = String)]
        category: Word<Category>,
    ) {
        /// `FR` or `FR-69`. Without it, the country of `contact/me/country`.
        area: Option<String>,
        /// The most that the user wants to pay in the first year, as an amount. It never leaves.
        max: Option<String>,
        /// Without it, the quote request lasts as long as it may: 30 days.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// A set of terms. Without it, the user's usual terms.
        terms: Option<String>,
    } -> QuoteRequestJson;

    /// One quote request.
    GET "/v1/quote-requests/{id}" ShowQuoteRequest[id] -> QuoteRequestJson;

    /// Ends a quote request everywhere, and cancels a choice that still waits. `relays` lists the
    /// relays that may still have it.
    POST "/v1/quote-requests/{id}/close" CloseQuoteRequest[id] -> QuoteRequestJson;

    /// Cancels a choice that still waits. The quote request stays, with its offers.
    POST "/v1/quote-requests/{id}/cancel" CancelChoice[id] -> QuoteRequestJson;

    /// Notes how far the switch to the chosen offer has come, or which contract it replaces.
    /// Nothing leaves.
    POST "/v1/quote-requests/{id}/switch" NoteSwitch[id] {
        /// `chosen`, `confirmed`, `done` or `dropped`.
        #[schema(value_type = Option<String>)]
        stage: Option<Word<SwitchStage>>,
        /// The `record` of a contract, `current` for the offer that was typed in as the current
        /// one, or `none`.
        replaces: Option<String>,
    } -> QuoteRequestJson;

    /// Shows all that would leave with a quote request. Nothing leaves.
    #[serde(transparent)]
    POST "/v1/quote-requests/{id}/preview" PreviewQuoteRequest[id](body: TellRequest) -> QuoteRequestPreviewJson;

    /// Posts a quote request on our relays' markets. It waits for them for at most five seconds.
    #[serde(transparent)]
    POST "/v1/quote-requests/{id}/publish" PublishQuoteRequest[id](body: TellRequest) -> QuoteRequestJson;

    /// Sends a quote request to a connected company, or writes it as a letter.
    #[serde(transparent)]
    POST "/v1/quote-requests/{id}/send" SendQuoteRequest[id](body: TellRequest) -> QuoteRequestSentJson;

    /// The offers for a quote request, judged locally. It asks our relays first, which learn the
    /// category and the country.
    GET "/v1/quote-requests/{id}/offers" CompareOffers[id] {
        /// Contacts no relay.
        offline: bool,
    } -> ComparisonJson;

    /// Types an offer in. It needs either `price` or `file`.
    POST "/v1/quote-requests/{id}/offers" TypeOffer[id](
        /// The company's name.
        from: String,
    ) {
        /// An amount that is paid once.
        price: Option<String>,
        /// The text of an offer's file.
        file: Option<String>,
        /// It is what the user has now. It replaces the previous such offer.
        current: bool,
    } -> OfferIdJson;

    /// Removes an offer that was typed in.
    POST "/v1/compared/{offer}/remove" RemoveTypedOffer[offer] -> OfferIdJson;

    /// Shows all that would leave if an offer were chosen. The seller is not contacted.
    #[serde(transparent)]
    POST "/v1/compared/{offer}/preview" PreviewChoice[offer](body: ChoiceRequest)
        -> ChoicePreviewJson;

    /// Chooses an offer, and waits at most five seconds for the loan. The choice of a typed offer
    /// is only noted.
    #[serde(transparent)]
    POST "/v1/compared/{offer}/accept" ChooseOffer[offer](body: ChoiceRequest) -> ChoiceJson;

    /// The domains whose offers are not shown.
    GET "/v1/blocked" ListBlocked -> Items<BlockedJson>;

    /// Hides the offers of a domain, and of every name under it. A choice that waits for it is
    /// cancelled.
    POST "/v1/blocked" BlockDomain(domain: String) -> BlockedJson;

    /// Takes a domain off that list.
    POST "/v1/blocked/remove" UnblockDomain(domain: String) -> BlockedJson;

    /// The companies whose standing offers we asked to see.
    GET "/v1/followed" ListFollowed -> Items<FollowedJson>;

    /// Asks a connected company for its standing offers. The categories replace those that were
    /// asked for before. The company learns them.
    POST "/v1/peers/{name}/follow" FollowOffers[name] {
        /// Without any, all categories.
        categories: Vec<String>,
    } -> FollowedJson;

    /// Stops following a company's offers.
    POST "/v1/peers/{name}/unfollow" UnfollowOffers[name] -> FollowedJson;
}

/// Where the user types how many kWh of electricity they use in a year.
pub const YEARLY_KWH: &str = "preference/energy/yearly_kwh";
/// A figure outside this range is a typing mistake, and is not used.
pub const YEARLY_KWH_RANGE: RangeInclusive<u32> = 1..=1_000_000;
/// With readings for this many days, the typed figure is no longer used.
pub const READING_DAYS_ENOUGH: u16 = 90;

states! {
    /// How a quote request reaches companies.
    pub enum QuoteRequestChannel { Relay = "relay", Allod = "allod", Letter = "letter" }

    /// Where an offer came from.
    pub enum OfferSource { Typed = "typed", Peer = "peer", Relay = "relay" }

    /// Who checked that a domain is the seller's.
    pub enum CheckedBy { Relay = "relay", Me = "me" }

    /// How far a choice has come.
    pub enum ChoiceState { Lent = "lent", Queued = "queued", Failed = "failed", Noted = "noted" }
}

states! {
    /// Why the price of an offer is an estimate.
    pub enum EstimateReason {
        /// The readings of a few days were scaled up to a year.
        FewDays = "few_days",
        /// A rate begins in the middle of some readings.
        CutReadings = "cut_readings",
        /// Readings were spread evenly over their hours.
        CoarseReadings = "coarse_readings",
        /// The usage was typed in, or taken from a bill.
        TypedUsage = "typed_usage",
    }
}

json_structs! {
    /// One of our quote requests.
    #[derive(Clone)]
    pub struct QuoteRequestJson {
        quote_request: String,
        text: String,
        category: Word<Category> as String,
        area: String,
        until: Time,
        /// `private`, `queued`, `published`, `chosen` or `closed`. A quote request whose time is
        /// over is closed.
        state: Word<QuoteRequestState> as String,
        max: Option<OfferAmount> as Option<String>,
        /// The code or name of the terms that it goes under.
        terms: Option<String>,
        /// The markets that have it. Once it has ended, those that could not be told yet.
        relays: Vec<String>,
        /// The markets that it is meant for and that don't have it yet, each with the reason.
        waits_for?: Vec<RelayUseJson>,
        /// The peers that it was sent to in the user's name.
        sent_to: Vec<String>,
        /// The user's last choice, also if that failed. The quote request is then open again until
        /// its end.
        choice?: Option<ChoiceJson>,
        /// What follows the choice, unless that has failed.
        switch?: Option<SwitchJson>,
    }
}

impl QuoteRequestJson {
    /// Whether it is chosen or closed.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.state == QuoteRequestState::Chosen || self.state == QuoteRequestState::Closed
    }

    /// Whether a choice is made, and nothing is lent for it yet.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        self.chosen()
            .is_some_and(|choice| choice.state == ChoiceState::Queued)
            && self.state != QuoteRequestState::Closed
    }

    /// Whether the user can still ask for offers, and choose one.
    #[must_use]
    pub fn is_open(&self) -> bool {
        !self.has_ended() && !self.is_waiting()
    }

    /// The choice, unless it has failed.
    #[must_use]
    pub fn chosen(&self) -> Option<&ChoiceJson> {
        self.choice
            .as_ref()
            .filter(|choice| choice.state != ChoiceState::Failed)
    }

    /// Whether this is the offer that was chosen.
    #[must_use]
    pub fn has_chosen(&self, offer: &ComparedJson) -> bool {
        self.chosen()
            .is_some_and(|choice| choice.offer == offer.offer)
    }
}

json_structs! {
    /// What goes along with a quote request. Nothing does unless it is named here.
    #[derive(Clone, Default)]
    #[serde(deny_unknown_fields)]
    pub struct TellRequest {
        /// The paths of at most three computed answers. Income is never told.
        #[serde(default)]
        tell: Vec<String>,
        /// One sentence for the companies, of at most 400 bytes.
        say: Option<String>,
        /// The company that is asked in the user's name. Without it, the quote request is for
        /// markets.
        who: Option<String>,
        /// `en` or `fr`: the language of a letter.
        lang: Option<String>,
        /// The `digest` of the preview. If anything else would leave now, the request is refused
        /// with `conflict`.
        digest: Option<String>,
    }

    /// All that would leave with a quote request, and where it would go.
    #[derive(Default)]
    pub struct QuoteRequestPreviewJson {
        /// `relay`, `allod` or `letter`.
        via: Word<QuoteRequestChannel> as String,
        category: String,
        area: String,
        /// The last day, in UTC, as `2027-01-13`.
        last_day: String,
        /// The values of the answers, by path.
        tells: BTreeMap<String, Value> as Object,
        says: Option<String>,
        /// With `relay`: each relay in use. Those without a `problem` get the quote request and see
        /// the user's IP address.
        relays: Vec<RelayUseJson>,
        /// With `allod` and `letter`: the company, which knows who sent the quote request.
        to: Option<String>,
        /// With `allod` and `letter`: the terms that go along.
        clauses: Vec<ClauseJson>,
        /// With `allod` and `letter`: the markets on which this quote request is published, where
        /// the company can recognise it.
        published_at?: Vec<String>,
        /// With `letter`: the whole letter. Allod does not send it.
        letter: Option<Letter>,
        digest: String,
    }

    /// One relay, and what kept it from being used.
    #[derive(Clone, PartialEq, Eq)]
    pub struct RelayUseJson {
        relay: String,
        /// `of_peer`, `unreachable`, `refused`, `limit` or `partly`. In this order: a company that
        /// knows the user runs it, so it gets no new quote request and its board is not read; it
        /// did not answer; it said no; one of its limits is reached; it was only read in part.
        problem?: Option<String>,
        /// The company that runs it, if that is the problem.
        peer?: Option<String>,
    }
}

impl RelayUseJson {
    #[must_use]
    pub fn new(relay: &RelayUrl, problem: Option<&str>) -> Self {
        Self {
            relay: relay.to_string(),
            problem: problem.map(str::to_owned),
            peer: None,
        }
    }
}

json_structs! {
    /// How a quote request went to one company.
    pub struct QuoteRequestSentJson {
        /// `allod` or `letter`.
        via: Word<QuoteRequestChannel> as String,
        /// The files of a letter. The command line writes them, so the route leaves this empty.
        files: Vec<String>,
        deliveries: Vec<DeliveryJson>,
        letter?: Option<Letter>,
    }

    /// An offer's id.
    pub struct OfferIdJson {
        offer: String,
    }

    /// The offers for one quote request, judged locally.
    pub struct ComparisonJson {
        /// Eligible ones first. Then those with a price in `currency`, cheapest first, then other
        /// currencies, then those without a price.
        items: Vec<ComparedJson>,
        quote_request: QuoteRequestJson,
        /// That of the user's present offer, else of their highest price, else of most offers.
        currency: Option<String>,
        /// The readings that prices by kWh were computed from, if there are any.
        usage: Option<UsageJson>,
        /// The yearly kWh that the user typed, if prices were computed from that instead.
        typed_kwh?: Option<u64>,
        /// The yearly kWh on a confirmed bill, if prices were computed from that because the user
        /// typed none.
        billed_kwh?: Option<crate::SuggestionJson>,
        /// Each relay in use. One that was asked saw the user's IP address, and the quote request's
        /// category and country.
        relays: Vec<RelayUseJson>,
        /// How many standing offers of markets are left out since the user blocked their domain.
        blocked: u64,
    }
}

impl Listing for ComparisonJson {
    type Item = ComparedJson;
}

json_structs! {
    /// The readings behind prices by kWh.
    pub struct UsageJson {
        /// The first and the last month, as `2026-01`.
        from: String,
        to: String,
        /// How many days have readings, at most 365.
        days: u64,
        /// Their sum, as a decimal.
        kwh: OfferNumber,
    }

    /// One offer, judged locally.
    #[derive(Clone)]
    #[allow(clippy::struct_excessive_bools, reason = "each is a key of the JSON")]
    pub struct ComparedJson {
        offer: String,
        name: String,
        /// The seller's domain, else its name.
        from: String,
        /// The peer that sent it. An offer from a market never has one, whichever domain it names.
        peer?: Option<String>,
        /// `typed`, `peer` or `relay`.
        via: Word<OfferSource> as String,
        /// It was made for this quote request, and is not a standing offer.
        quote: bool,
        /// It is what the user has now.
        current: bool,
        /// `relay` or `me`: who checked that the domain is the seller's. Null if nobody did.
        checked_by: Option<Word<CheckedBy>> as Option<String>,
        /// The cost of the first year, with taxes. Null if it can't be computed.
        price: Option<OfferAmount> as Option<String>,
        /// `no_readings`, `no_off_peak`, `unknown_zone`, `two_clocks` or `out_of_range`: why there
        /// is no price.
        unpriced_because?: Option<String>,
        /// The saving on the user's present offer, which is negative if it costs more. Both have
        /// one currency.
        saves?: Option<OfferAmount> as Option<String>,
        estimated: bool,
        /// Why it is: `few_days` were scaled up to a year, a rate begins in the middle of
        /// `cut_readings`, `coarse_readings` were spread evenly over their hours, or
        /// `typed_usage` stands in for readings.
        estimated_because: Vec<Word<EstimateReason>> as Vec<String>,
        /// The price as the seller states it.
        tariff: TariffJson,
        /// What each month of the user's readings would have cost, oldest first, without what is
        /// paid once.
        months: Vec<MonthCostJson>,
        /// Its price is in another currency than the comparison's, so it is compared with nothing.
        other_currency: bool,
        /// It is for energy and names no price per kWh, while another offer does. It has no `saves`
        /// then.
        omits_kwh: bool,
        /// Another offer in the list with the same seller, name, price, facts and request. The page
        /// shows one of them.
        same_as?: Option<String>,
        over_max: bool,
        /// The user meets all of `requires`.
        eligible: bool,
        requires: Vec<RequirementJson>,
        facts: BTreeMap<String, Value> as Object,
        /// The paths that are lent if the user chooses it.
        asks: Vec<String>,
        purpose: String,
        /// For how long they are lent, as `30d` or `1y`.
        keeps: String,
        /// Whether the seller accepts the quote request's terms. Null for a typed offer.
        takes_terms: Option<bool>,
        /// The codes of the terms that the seller accepts.
        terms: Vec<String>,
        /// When it ends. Null for a typed offer, which lasts as long as its quote request.
        valid: Option<Time>,
    }
}

impl ComparedJson {
    /// Whether the user typed it in.
    #[must_use]
    pub fn is_typed(&self) -> bool {
        self.via == OfferSource::Typed
    }

    /// Whether it asks for something, and does not accept the user's terms for it.
    #[must_use]
    pub fn is_against_terms(&self) -> bool {
        self.takes_terms == Some(false) && !self.asks.is_empty()
    }
}

json_structs! {
    /// A price as its seller states it. All numbers are decimals in `currency`.
    #[derive(Clone)]
    pub struct TariffJson {
        currency: String,
        once: OfferNumber,
        monthly: OfferNumber,
        kwh: Option<OfferNumber>,
        rates: Vec<TariffRateJson>,
        /// The time zone of the rates' hours, if its clock differs from the user's. It is a
        /// stranger's text.
        zone?: Option<String>,
    }

    /// The price of a kWh at some hours.
    #[derive(Clone)]
    pub struct TariffRateJson {
        /// Such as `22:00-06:00`, or the word meter for the off-peak hours that the grid set.
        hours: String,
        /// 1 is Monday. It is empty for every day.
        days: Vec<u8>,
        kwh: OfferNumber,
    }
}

impl TariffRateJson {
    /// The `hours` of a rate that holds in the off-peak hours which the grid sets.
    pub const METER: &str = "meter";

    #[must_use]
    pub fn is_by_meter(&self) -> bool {
        self.hours == Self::METER
    }
}

json_structs! {
    /// The cost of one month.
    #[derive(Clone)]
    pub struct MonthCostJson {
        /// As `2026-01`.
        month: String,
        /// A decimal in the offer's currency.
        cost: OfferNumber,
        /// The readings cover only a part of the month.
        partial: bool,
    }

    /// One criterion of a seller, tested locally.
    #[derive(Clone)]
    pub struct RequirementJson {
        /// The path of a computed answer.
        answer: String,
        met: bool,
        min?: Option<OfferNumber>,
        max?: Option<OfferNumber>,
        is?: Option<Value>,
        /// The user's own answer, which never leaves this node.
        value?: Option<Value>,
        /// `too_low`, `too_high`, `differs`, `missing`, `other_currency` or `unknown`: why it is
        /// not met.
        because?: Option<String>,
    }

    /// How an offer is chosen.
    #[derive(Clone, Default)]
    #[serde(deny_unknown_fields)]
    pub struct ChoiceRequest {
        /// The quote request, which is needed only if the offer fits several open ones.
        quote_request: Option<String>,
        /// Lends only these of the paths that the offer asks for. A sensitive one is lent only if
        /// it is named here. It may also name the answers of the preview's `reveals`.
        only: Option<Vec<String>>,
        /// Terms in place of the quote request's.
        terms: Option<String>,
        /// The `digest` of the preview. If anything else would leave now, the request is refused
        /// with `conflict`.
        digest: Option<String>,
        /// The ids of older loans that end in the same step, such as those of the preview.
        end?: Vec<String>,
    }

    /// All that would leave with a choice. An offer that is over, not eligible or against the
    /// user's terms has no preview.
    pub struct ChoicePreviewJson {
        quote_request: String,
        /// The seller also learns that the user meets its `requires`.
        offer: ComparedJson,
        /// The name by which Allod introduces the user, if the seller does not know them yet.
        introduced_as: Option<String>,
        /// What is lent.
        values: Vec<FieldJson>,
        /// The paths that are asked for and have no value. The user can't choose until they have
        /// one.
        missing: Vec<String>,
        /// The paths that are lent only if `only` names them.
        delicate: Vec<String>,
        /// The criteria on a sensitive answer. Choosing tells the seller that the answer lies
        /// within them, under no loan.
        #[serde(default)]
        reveals: Vec<RequirementJson>,
        /// When the loan would end.
        until: Time,
        /// The code or name of the terms that it goes under, and their clauses.
        terms: Option<String>,
        clauses: Vec<ClauseJson>,
        /// The web site that is asked whether the offer is its own. It sees the user's IP address.
        site: Option<String>,
        /// The seller's relays, at which the choice is left. They see the user's IP address.
        relays: Vec<String>,
        /// The relays that the choice can't avoid, although another company that knows the user
        /// runs them.
        watched: Vec<RelayUseJson>,
        /// The running loans to the seller that share a field with this one and outlast it.
        older_loans?: Vec<crate::GrantJson>,
        digest: String,
    }

    /// A choice, and how far it has come.
    #[derive(Clone)]
    pub struct ChoiceJson {
        offer: String,
        /// `lent`, `queued`, `noted` for a typed offer, or `failed`. Choosing itself never answers
        /// the last.
        state: Word<ChoiceState> as String,
        name: String,
        from: String,
        /// The seller, once it is connected.
        peer?: Option<String>,
        grant?: Option<String>,
        /// Why it waits or failed: the message `quote-requests-choice-` and this word says it, with
        /// the facts `from` and `name`.
        because?: Option<String>,
    }
}

impl ChoiceJson {
    /// The `because` of a choice that the user cancelled.
    pub const CANCELLED: &str = "cancelled";

    /// Whether the user called it off, which is not shown as a failure.
    #[must_use]
    pub fn is_cancelled(&self) -> bool {
        self.because.as_deref() == Some(Self::CANCELLED)
    }
}

json_structs! {
    /// A domain whose offers are not shown, nor those of any name under it.
    pub struct BlockedJson {
        domain: String,
    }

    /// A connected company whose standing offers the user asked to see.
    pub struct FollowedJson from view: FollowView {
        peer: String,
        /// It is empty once the user no longer follows it.
        categories: Vec<String> =
            to_texts(view.categories.iter().map(|category| category.as_str())),
        /// How many of its standing offers are here.
        offers: u64 = view.offers.len() as u64,
        deliveries?: Vec<DeliveryJson> = Vec::new(),
    }
}
