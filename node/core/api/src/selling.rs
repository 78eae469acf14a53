//! A company's side of buying: the quote requests that it can answer, and its offers and quotes.

use std::collections::BTreeMap;

use allod_protocol::exchanges::offers::Ending;
use serde_json::Value;

use crate::{ClauseJson, CustomerNameJson, Items, Listing, Time, Word};

operations! {
    /// The open quote requests of customers and markets, oldest first. The first page asks the
    /// relays, for at most five seconds.
    GET "/v1/received-quote-requests" ListReceivedQuoteRequests {
        category: Option<String>,
        /// Only quote requests that overlap this area, such as `FR` or `FR-69`.
        area: Option<String>,
        /// `customers` or `markets`.
        from: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
        /// Lists the newest first
        newest: bool,
        /// Asks no relay, and lists what was read before
        offline: bool,
    } -> ReceivedQuoteRequestsJson;

    /// One open quote request.
    GET "/v1/received-quote-requests/{id}" ShowReceivedQuoteRequest[id]
        -> ReceivedQuoteRequestJson;

    /// Answers a quote request with a quote, of which a company may make three. It waits for relays
    /// for at most five seconds.
    #[serde(transparent)]
    POST "/v1/received-quote-requests/{id}/offers" MakeQuote[id](body: QuoteInput)
        -> OwnOfferJson;

    /// Our standing offers and quotes, newest first. One that has ended stays for a week, or a year
    /// if it was chosen.
    GET "/v1/offers" ListOwnOffers { limit: Option<usize>, after: Option<String> }
        -> Items<OwnOfferJson>;

    /// Publishes a standing offer, which replaces the one with the same name. The body is the
    /// offer's file.
    #[serde(transparent)]
    POST "/v1/offers" PublishOffer(#[schema(value_type = Object)] body: Value)
        -> OwnOfferJson;

    /// One offer or quote.
    GET "/v1/offers/{id}" ShowOwnOffer[id] -> OwnOfferJson;

    /// Withdraws an offer or a quote. Those who chose it stay customers.
    POST "/v1/offers/{id}/withdraw" WithdrawOffer[id] -> OwnOfferJson;

    /// The standing offers, whom they can reach, and how many quote requests are open. No relay is
    /// asked.
    GET "/v1/selling" ShowSelling -> SellingJson;
}

states! {
    /// Whether an offer, or its withdrawal, has reached those that it is for.
    pub enum OfferDelivery {
        Sent = "sent",
        Queued = "queued",
        Unsent = "unsent",
    }

    /// Why an offer has ended.
    pub enum OfferEnding {
        Expired = "expired",
        Withdrawn = "withdrawn",
        Replaced = "replaced",
    }
}

same_cases!(Ending => OfferEnding: Expired, Withdrawn, Replaced);

json_structs! {
    /// An open quote request. That of a stranger has only what they posted.
    #[derive(Default)]
    pub struct ReceivedQuoteRequestJson {
        quote_request: String,
        category: String,
        area: String,
        until: Time,
        /// The computed answers that the buyer shares, by path. None is proven.
        tells: BTreeMap<String, Value> as Object,
        /// The buyer's own sentence.
        says?: Option<String>,
        /// The customer who sent it. At the gateway it is their `c-` id.
        peer?: Option<String>,
        /// The same customer as the table of customers shows them. The gateway leaves it out.
        who?: Option<CustomerNameJson>,
        /// The code of a customer's terms, such as `SD-BASE-DP` or `built-in`, or else `own`.
        terms?: Option<String>,
        clauses?: Vec<ClauseJson>,
        /// Whether the company accepts these terms from everybody.
        accepts_terms?: Option<bool>,
        /// Our quotes that the buyer can choose.
        quotes?: Vec<String>,
        /// How many more quotes we may make. It is absent until the first is made.
        quotes_left?: Option<usize>,
    }

    /// A page of the open quote requests, in the order in which they came.
    #[derive(Default)]
    pub struct ReceivedQuoteRequestsJson {
        items: Vec<ReceivedQuoteRequestJson>,
        /// Give it as `after` to read on; absent on the last page.
        next?: Option<String>,
        /// Give it as `after` to get the quote requests that come later. After a restart or an
        /// unlock, an older cursor lists all open quote requests again.
        cursor: String,
        /// How many quote requests fit, on all pages.
        found: usize,
        /// The relays that did not answer, or are still being read. Their quote requests may be
        /// missing or closed.
        behind?: Vec<String>,
        /// Present if the boards hold more quote requests than Allod keeps, so that the oldest are
        /// missing.
        cut?: bool,
    }
}

impl Listing for ReceivedQuoteRequestsJson {
    type Item = ReceivedQuoteRequestJson;
}

json_structs! {
    /// A quote for one quote request. It needs either `price` or `file`.
    #[derive(Default)]
    #[serde(deny_unknown_fields)]
    pub struct QuoteInput {
        /// One payment, such as `620.00 EUR`.
        price: Option<String>,
        /// An offer's file. The next three members replace its own.
        file: Option<Value> as Option<Object>,
        name: Option<String>,
        /// What the buyer lends by choosing it.
        asks: Option<Vec<String>>,
        /// A duration or a time. Without it, 30 days.
        valid: Option<String>,
        /// Promises a customer to sign their terms if they choose it, although the company does not
        /// accept them from everybody.
        #[serde(default)]
        takes_terms: bool,
    }

    /// A standing offer or a quote of ours.
    #[derive(Clone)]
    pub struct OwnOfferJson {
        offer: String,
        name: String,
        /// `sent`, `queued` or `unsent`
        state: Word<OfferDelivery> as String,
        /// `expired`, `withdrawn` or `replaced`
        ended?: Option<Word<OfferEnding>> as Option<String>,
        until: Time,
        /// When it was made, in milliseconds since 1970. It is present if the company's store is in
        /// PostgreSQL.
        issued_ms?: Option<u64>,
        /// The quote request that it answers, if it is a quote.
        quote_request?: Option<String>,
        /// Present if that quote request is no longer open, and this quote was not chosen. The
        /// seller is not told why.
        closed?: bool,
        /// The customer who sent that quote request. At the gateway it is their `c-` id.
        peer?: Option<String>,
        /// Present if the company signs that customer's terms when they choose it.
        takes_terms?: bool,
        /// The relays that it is for. Once it has ended, they are those of its withdrawal.
        relays: Vec<OfferPlaceJson>,
        /// How many customers follow the category of a running standing offer.
        followers?: Option<u64>,
        /// Up to a thousand customers who chose it, newest first. At the gateway they are `c-` ids.
        chosen_by: Vec<String>,
        /// The same customers with the time of their choice. The gateway leaves it out.
        choices?: Vec<OwnChoiceJson>,
        /// The whole offer, as its file.
        file: Value as Object,
    }
}

impl OwnOfferJson {
    /// Whether it is a quote that its buyer chose.
    #[must_use]
    pub fn is_won(&self) -> bool {
        self.quote_request.is_some() && !self.chosen_by.is_empty()
    }

    /// Whether the company has ended it before its time.
    #[must_use]
    pub fn is_taken_down(&self) -> bool {
        self.ended
            .as_ref()
            .is_some_and(|why| *why != OfferEnding::Expired)
    }
}

json_structs! {
    /// One relay that an offer is for.
    #[derive(Clone)]
    pub struct OfferPlaceJson {
        relay: String,
        /// `sent` or `queued`
        state: Word<OfferDelivery> as String,
        /// The id of the error that the last attempt met, such as `node-relays-unreachable`.
        problem?: Option<String>,
    }

    /// One choice of an offer.
    #[derive(Clone)]
    pub struct OwnChoiceJson {
        who: CustomerNameJson,
        at: Time,
    }

    /// How selling stands.
    pub struct SellingJson {
        /// The standing offers that can be chosen, oldest first.
        standing: Vec<OwnOfferJson>,
        /// How many customers follow any category. Counting stops at 10,000.
        followers: u64,
        /// Whether the company has named its web site.
        has_domain: bool,
        /// The markets at which it sells.
        relays: Vec<String>,
        /// The open quote requests of customers that have no quote.
        unanswered: usize,
        /// The open quote requests on boards.
        on_boards: usize,
    }
}
