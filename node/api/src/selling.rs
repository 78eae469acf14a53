//! A company's side of buying: the wishes that it can answer, and its offers and quotes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{ClauseJson, CustomerNameJson, Items, Listing, Time, Word};

operations! {
    /// The open wishes of customers and markets, oldest first. The first page asks the markets, for at most five
    /// seconds.
    GET "/v1/intents" ListIntents {
        category: Option<String>,
        /// Only wishes that overlap this area, such as `FR` or `FR-69`.
        area: Option<String>,
        /// `customers` or `markets`.
        from: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
        /// Lists the newest first
        newest: bool,
        /// Asks no market, and lists what was read before
        offline: bool,
    } -> IntentsJson;

    /// One open wish.
    GET "/v1/intents/{id}" ShowIntent[id] -> IntentJson;

    /// Answers a wish with a quote, of which a company may make three. It waits for markets for at most five seconds.
    #[serde(transparent)]
    POST "/v1/intents/{id}/offers" MakeQuote[id](body: QuoteRequest) -> OwnOfferJson;

    /// Our standing offers and quotes, newest first. One that has ended stays for a week, or a year if it was chosen.
    GET "/v1/offers" ListOwnOffers { limit: Option<usize>, after: Option<String> } -> Items<OwnOfferJson>;

    /// Publishes a standing offer, which replaces the one with the same name. The body is the offer's file.
    #[serde(transparent)]
    POST "/v1/offers" PublishOffer(#[schema(value_type = Object)] body: Value) -> OwnOfferJson;

    /// One offer or quote.
    GET "/v1/offers/{id}" ShowOwnOffer[id] -> OwnOfferJson;

    /// Withdraws an offer or a quote. Those who chose it stay customers.
    POST "/v1/offers/{id}/withdraw" WithdrawOffer[id] -> OwnOfferJson;

    /// The standing offers, whom they can reach, and how many wishes are open. No market is asked.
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

/// An open wish. A stranger's has only what they posted.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct IntentJson {
    pub intent: String,
    pub category: String,
    pub area: String,
    pub until: Time,
    /// The computed answers that the buyer shares, by path. None is proven.
    #[schema(value_type = Object)]
    pub tells: BTreeMap<String, Value>,
    /// The buyer's own sentence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub says: Option<String>,
    /// The customer who sent it. At the gateway it is their `c-` id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// The same customer as the table of customers shows them. The gateway leaves it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub who: Option<CustomerNameJson>,
    /// The code of a customer's terms, such as `SD-BASE-DP` or `built-in`, or else `own`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clauses: Vec<ClauseJson>,
    /// Whether the company accepts these terms from everybody.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accepts_terms: Option<bool>,
    /// Our quotes that the buyer can choose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub quotes: Vec<String>,
    /// How many more quotes we may make. It is absent until the first is made.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quotes_left: Option<usize>,
}

/// A page of the open wishes, in the order in which they came.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct IntentsJson {
    pub items: Vec<IntentJson>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// Give it as `after` to get the wishes that come later. After a restart or an unlock, an older cursor lists all
    /// open wishes again.
    pub cursor: String,
    /// How many wishes fit, on all pages.
    pub found: usize,
    /// The markets that did not answer, or are still being read. Their wishes may be missing or closed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub behind: Vec<String>,
    /// Present if the boards hold more wishes than Allod keeps, so that the oldest are missing.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub cut: bool,
}

impl Listing for IntentsJson {
    type Item = IntentJson;
}

/// A quote for one wish. It needs either `price` or `file`.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuoteRequest {
    /// One payment, such as `620.00 EUR`.
    pub price: Option<String>,
    /// An offer's file. The next three members replace its own.
    #[schema(value_type = Option<Object>)]
    pub file: Option<Value>,
    pub name: Option<String>,
    /// What the buyer lends by choosing it.
    pub asks: Option<Vec<String>>,
    /// A duration or a time. Without it, 30 days.
    pub valid: Option<String>,
    /// Promises a customer to sign their terms if they choose it, although the company does not accept them from
    /// everybody.
    #[serde(default)]
    pub takes_terms: bool,
}

/// A standing offer or a quote of ours.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OwnOfferJson {
    pub offer: String,
    pub name: String,
    /// `sent`, `queued` or `unsent`
    #[schema(value_type = String)]
    pub state: Word<OfferDelivery>,
    /// `expired`, `withdrawn` or `replaced`
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub ended: Option<Word<OfferEnding>>,
    pub until: Time,
    /// When it was made, in milliseconds since 1970. It is present if the company's store is in PostgreSQL.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub issued_ms: Option<u64>,
    /// The wish that it answers, if it is a quote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub intent: Option<String>,
    /// The customer whose wish that is. At the gateway it is their `c-` id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// Present if the company signs that customer's terms when they choose it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub takes_terms: bool,
    /// The markets that it is for. Once it has ended, they are those of its withdrawal.
    pub markets: Vec<OfferPlaceJson>,
    /// How many customers follow the category of a running standing offer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub followers: Option<u64>,
    /// Up to a thousand customers who chose it, newest first. At the gateway they are `c-` ids.
    pub chosen_by: Vec<String>,
    /// The same customers with the time of their choice. The gateway leaves it out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<OwnChoiceJson>,
    /// The whole offer, as its file.
    #[schema(value_type = Object)]
    pub file: Value,
}

impl OwnOfferJson {
    /// Whether the company has ended it before its time.
    #[must_use]
    pub fn is_taken_down(&self) -> bool {
        self.ended.as_ref().is_some_and(|why| *why != OfferEnding::Expired)
    }
}

/// One market that an offer is for.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OfferPlaceJson {
    pub market: String,
    /// `sent` or `queued`
    #[schema(value_type = String)]
    pub state: Word<OfferDelivery>,
    /// The id of the error that the last attempt met, such as `node-markets-unreachable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// One choice of an offer.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OwnChoiceJson {
    pub who: CustomerNameJson,
    pub at: Time,
}

/// How selling stands.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SellingJson {
    /// The standing offers that can be chosen, oldest first.
    pub standing: Vec<OwnOfferJson>,
    /// How many customers follow any category. Counting stops at 10,000.
    pub followers: u64,
    /// Whether the company has named its web site.
    pub has_domain: bool,
    /// The markets at which it sells.
    pub markets: Vec<String>,
    /// The open wishes of customers that have no quote.
    pub unanswered: usize,
    /// The open wishes on boards.
    pub on_boards: usize,
}
