//! What the routes for selling take and answer, on the control socket and at the gateway.

use std::collections::BTreeMap;

use allod_protocol::{model::value::Value as Stored, wire::post::Need};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};

use crate::{
    api::{json::ClauseJson, known_time},
    features::customers::json::CustomerNameJson,
    messages::quotable,
};

/// An open wish. A stranger's has only what she posted.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct IntentJson {
    pub intent: String,
    pub category: String,
    pub area: String,
    pub until: String,
    /// The computed answers that she tells, by path. None is proven.
    #[schema(value_type = Object)]
    pub tells: BTreeMap<String, Value>,
    /// Her own sentence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub says: Option<String>,
    /// The customer who sent it. At the gateway it is her `c-` id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// The same customer as the table of customers shows her. The gateway leaves it out.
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
    /// Our quotes that she can choose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub quotes: Vec<String>,
    /// How many more quotes we may make. It is absent until the first is made.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quotes_left: Option<usize>,
}

impl IntentJson {
    pub(super) fn of(intent: String, need: &Need) -> Self {
        let told = need.tells.iter().map(|(answer, value)| {
            (answer.as_str().to_owned(), allod_formats::json::to_json(&Stored::Scalar(value.clone())))
        });
        Self {
            intent,
            category: need.category.as_str().to_owned(),
            area: need.area.to_string(),
            until: known_time(need.until()),
            tells: told.collect(),
            says: Some(quotable(&need.says)).filter(|says| !says.is_empty()),
            peer: None,
            who: None,
            terms: None,
            clauses: Vec::new(),
            accepts_terms: None,
            quotes: Vec::new(),
            quotes_left: None,
        }
    }
}

/// Documents what narrows a listing of wishes.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[allow(dead_code, reason = "only the OpenAPI document reads it")]
pub struct IntentFilter {
    pub category: Option<String>,
    /// Only wishes that overlap this area, such as `FR` or `FR-69`.
    pub area: Option<String>,
    /// `customers` or `markets`.
    pub from: Option<String>,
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

/// A quote for one wish. It needs either `price` or `file`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuoteRequest {
    /// One payment, such as `620.00 EUR`.
    pub price: Option<String>,
    /// An offer's file. The next three members replace its own.
    #[schema(value_type = Option<Object>)]
    pub file: Option<Value>,
    pub name: Option<String>,
    /// What she lends if she chooses it.
    pub asks: Option<Vec<String>>,
    /// A duration or a time. Without it, 30 days.
    pub valid: Option<String>,
    /// Promises a customer to sign her terms if she chooses it, although the company does not accept them from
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
    pub state: String,
    /// `expired`, `withdrawn` or `replaced`
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended: Option<String>,
    pub until: String,
    /// When it was made, in milliseconds since 1970. It is present if the company's store is in PostgreSQL.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub issued_ms: Option<u64>,
    /// The wish that it answers, if it is a quote.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub intent: Option<String>,
    /// The customer whose wish that is. At the gateway it is her `c-` id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// Present if the company signs that customer's terms when she chooses it.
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

/// One market that an offer is for.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OfferPlaceJson {
    pub market: String,
    /// `sent` or `queued`
    pub state: String,
    /// The id of the error that the last attempt met, such as `node-markets-unreachable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// One choice of an offer.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OwnChoiceJson {
    pub who: CustomerNameJson,
    pub at: String,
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
