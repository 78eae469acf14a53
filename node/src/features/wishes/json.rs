//! What the routes for buying take and answer.
//!
//! | route | takes | answers |
//! |---|---|---|
//! | `GET /v1/wishes` | | `Items<`[`WishJson`]`>`, newest first |
//! | `POST /v1/wishes` | [`WishRequest`] | [`WishJson`] |
//! | `GET /v1/wishes/{id}` | | [`WishJson`] |
//! | `POST /v1/wishes/{id}/close` | | [`WishJson`] |
//! | `POST /v1/wishes/{id}/cancel` | | [`WishJson`]; ends a choice that waits, and keeps the wish |
//! | `POST /v1/wishes/{id}/preview` | [`TellRequest`] | [`WishPreviewJson`]; nothing leaves |
//! | `POST /v1/wishes/{id}/publish` | [`TellRequest`] | [`WishJson`] |
//! | `POST /v1/wishes/{id}/send` | [`TellRequest`] with `who` | [`WishSentJson`] |
//! | `GET /v1/wishes/{id}/offers?offline=` | | [`ComparisonJson`]; `offline=true` contacts no market |
//! | `POST /v1/wishes/{id}/offers` | [`TypedOfferRequest`] | [`OfferIdJson`] |
//! | `POST /v1/compared/{offer}/remove` | | [`OfferIdJson`]; only for an offer that she typed in |
//! | `POST /v1/compared/{offer}/preview` | [`ChoiceRequest`] | [`ChoicePreviewJson`]; nothing leaves |
//! | `POST /v1/compared/{offer}/accept` | [`ChoiceRequest`] | [`ChoiceJson`] |
//! | `GET /v1/blocked` | | `Items<`[`BlockedJson`]`>` |
//! | `POST /v1/blocked`, `POST /v1/blocked/remove` | [`BlockRequest`] | [`BlockedJson`] |
//! | `GET /v1/followed` | | `Items<`[`FollowedJson`]`>` |
//! | `POST /v1/peers/{name}/follow` | [`FollowRequest`] | [`FollowedJson`] |
//! | `POST /v1/peers/{name}/unfollow` | | [`FollowedJson`] |
//!
//! An amount is a text such as `620.00 EUR`. Every text of an offer is a stranger's, unless its `via` is `typed`.
//! Such a text has lost its quotation marks, its direction marks and its runs of white space.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{
    api::{
        ToldJson,
        json::{ClauseJson, FieldJson},
    },
    letter::Letter,
};

/// A new wish. It stays at home.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WishRequest {
    /// Her own words, which never leave.
    pub text: String,
    pub category: String,
    /// `FR` or `FR-69`. Without it, the country of `contact/me/country`.
    pub area: Option<String>,
    /// The most that she wants to pay in the first year, as an amount. It never leaves.
    pub max: Option<String>,
    /// Without it, the wish lasts as long as it may: 30 days.
    pub until: Option<String>,
    /// A set of terms. Without it, her usual terms.
    pub terms: Option<String>,
}

/// One wish of ours.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct WishJson {
    pub intent: String,
    pub text: String,
    pub category: String,
    pub area: String,
    pub until: String,
    /// `private`, `queued`, `published`, `chosen` or `closed`. A wish whose time is over is closed.
    pub state: String,
    pub max: Option<String>,
    /// The code or name of the terms that it goes under.
    pub terms: Option<String>,
    /// The markets that have it. Once it has ended, those that could not be told yet.
    pub markets: Vec<String>,
    /// The markets that it is meant for and that don't have it yet, each with the reason.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waits_for: Vec<MarketUseJson>,
    /// The peers that it was sent to in her name.
    pub sent_to: Vec<String>,
    /// Her last choice, also if that failed. The wish is then open again until its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choice: Option<ChoiceJson>,
}

/// What goes along with a wish. Nothing does unless it is named here.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TellRequest {
    /// The paths of at most three computed answers. Income is never told.
    #[serde(default)]
    pub tell: Vec<String>,
    /// One sentence for the companies, of at most 400 bytes.
    pub say: Option<String>,
    /// The company that is asked in her name. Without it, the wish is for markets.
    pub who: Option<String>,
    /// `en` or `fr`: the language of a letter.
    pub lang: Option<String>,
    /// The `digest` of the preview. If anything else would leave now, the request is refused with `conflict`.
    pub digest: Option<String>,
}

/// All that would leave with a wish, and where it would go.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WishPreviewJson {
    /// `market`, `allod` or `letter`.
    pub via: String,
    pub category: String,
    pub area: String,
    /// The last day, in UTC, as `2027-01-13`.
    pub last_day: String,
    /// The values of the answers, by path.
    #[schema(value_type = Object)]
    pub tells: BTreeMap<String, Value>,
    pub says: Option<String>,
    /// With `market`: each of her markets. Those without a `problem` get the wish and see her internet address.
    pub markets: Vec<MarketUseJson>,
    /// With `allod` and `letter`: the company, which knows whom the wish is from.
    pub to: Option<String>,
    /// With `allod` and `letter`: the terms that go along.
    pub clauses: Vec<ClauseJson>,
    /// With `allod` and `letter`: the markets that this wish is published at, where the company can recognise it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub published_at: Vec<String>,
    /// With `letter`: the whole letter. Allod does not send it.
    pub letter: Option<Letter>,
    pub digest: String,
}

/// One market, and what kept it from being used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MarketUseJson {
    pub market: String,
    /// `of_peer`, `unreachable`, `refused`, `limit` or `partly`. In this order: a company that knows her runs it, so it
    /// gets no new wish and its board is not read; it did not answer; it said no; one of its limits is reached; it was
    /// only read in part.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The company that runs it, if that is the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
}

/// How a wish went to one company.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WishSentJson {
    /// `allod` or `letter`.
    pub via: String,
    /// The files of a letter. The command line writes them, so the route leaves this empty.
    pub files: Vec<String>,
    pub told: Vec<ToldJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub letter: Option<Letter>,
}

/// An offer that she types in. It needs either `price` or `file`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TypedOfferRequest {
    /// The company's name.
    pub from: String,
    /// An amount that is paid once.
    pub price: Option<String>,
    /// The text of an offer's file.
    pub file: Option<String>,
    /// It is what she has now. It takes the place of the offer that was.
    #[serde(default)]
    pub current: bool,
}

/// An offer's id.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OfferIdJson {
    pub offer: String,
}

/// The offers for one wish, judged at home.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ComparisonJson {
    /// Eligible ones first. Then those with a price in `currency`, cheapest first, then other currencies, then those
    /// without a price.
    pub items: Vec<ComparedJson>,
    pub wish: WishJson,
    /// That of her present offer, else of her highest price, else of most offers.
    pub currency: Option<String>,
    /// The readings that prices by kWh were computed from, if there are any.
    pub usage: Option<UsageJson>,
    /// Each of her markets. One that was asked saw her internet address, and the wish's category and country.
    pub markets: Vec<MarketUseJson>,
    /// How many standing offers of markets are left out since she blocked their domain.
    pub blocked: u64,
}

/// The readings behind prices by kWh.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UsageJson {
    /// The first and the last month, as `2026-01`.
    pub from: String,
    pub to: String,
    /// How many days have readings, at most 365.
    pub days: u64,
    /// Their sum, as a decimal.
    pub kwh: String,
}

/// One offer, judged at home.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[allow(clippy::struct_excessive_bools, reason = "each is a key of the JSON")]
pub struct ComparedJson {
    pub offer: String,
    pub name: String,
    /// The seller's domain, else its name.
    pub from: String,
    /// The peer that sent it. An offer from a market never has one, whichever domain it names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// `typed`, `peer` or `market`.
    pub via: String,
    /// It was made for this wish, and is no standing offer.
    pub quote: bool,
    /// It is what she has now.
    pub current: bool,
    /// `market` or `me`: who checked that the domain is the seller's. Null if nobody did.
    pub checked_by: Option<String>,
    /// The cost of the first year, with taxes. Null if it can't be computed.
    pub price: Option<String>,
    /// `no_readings`, `no_off_peak`, `unknown_zone`, `two_clocks` or `out_of_range`: why there is no price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unpriced_because: Option<String>,
    /// What it costs less than her present offer, which is negative if it costs more. Both have one currency.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub saves: Option<String>,
    pub estimated: bool,
    /// Why it is: `few_days` were scaled up to a year, or `coarse_readings` were spread evenly over their hours.
    pub estimated_because: Vec<String>,
    /// The price as the seller states it.
    pub tariff: TariffJson,
    /// What each month of her readings would have cost, oldest first, without what is paid once.
    pub months: Vec<MonthCostJson>,
    /// Its price is in another currency than the comparison's, so it is compared with nothing.
    pub other_currency: bool,
    /// It is for energy and names no price per kWh, while another offer does. It has no `saves` then.
    pub omits_kwh: bool,
    /// Another offer in the list with the same seller, name, price, facts and request. The page shows one of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub same_as: Option<String>,
    pub over_max: bool,
    /// She meets all of `requires`.
    pub eligible: bool,
    pub requires: Vec<RequirementJson>,
    #[schema(value_type = Object)]
    pub facts: BTreeMap<String, Value>,
    /// The paths that are lent if she chooses it.
    pub asks: Vec<String>,
    pub purpose: String,
    /// For how long they are lent, as `30d` or `1y`.
    pub keeps: String,
    /// Whether the seller accepts the wish's terms. Null for a typed offer.
    pub takes_terms: Option<bool>,
    /// The codes of the terms that the seller accepts.
    pub terms: Vec<String>,
    /// When it ends. Null for a typed offer, which lasts as long as its wish.
    pub valid: Option<String>,
}

/// A price as its seller states it. All numbers are decimals in `currency`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TariffJson {
    pub currency: String,
    pub once: String,
    pub monthly: String,
    pub kwh: Option<String>,
    pub rates: Vec<TariffRateJson>,
    /// The time zone of the rates' hours, if its clock differs from hers. It is a stranger's text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
}

/// The price of a kWh at some hours.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TariffRateJson {
    /// Such as `22:00-06:00`, or the word meter for the off-peak hours that the grid set.
    pub hours: String,
    /// 1 is Monday. It is empty for every day.
    pub days: Vec<u8>,
    pub kwh: String,
}

/// The cost of one month.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MonthCostJson {
    /// As `2026-01`.
    pub month: String,
    /// A decimal in the offer's currency.
    pub cost: String,
    /// The readings cover only a part of the month.
    pub partial: bool,
}

/// One criterion of a seller, tested at home.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RequirementJson {
    /// The path of a computed answer.
    pub answer: String,
    pub met: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is: Option<Value>,
    /// Her own answer, which stays at home.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
    /// `too_low`, `too_high`, `differs`, `missing`, `other_currency` or `unknown`: why it is not met.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub because: Option<String>,
}

/// How an offer is chosen.
#[derive(Clone, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChoiceRequest {
    /// The wish, which is needed only if the offer fits several open ones.
    pub wish: Option<String>,
    /// Lends only these of the paths that the offer asks for. A delicate one is lent only if it is named here.
    /// It may also name the answers of the preview's `reveals`.
    pub only: Option<Vec<String>>,
    /// Terms in place of the wish's.
    pub terms: Option<String>,
    /// The `digest` of the preview. If anything else would leave now, the request is refused with `conflict`.
    pub digest: Option<String>,
}

/// All that would leave with a choice. An offer that is over, not eligible or against her terms has no preview.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ChoicePreviewJson {
    pub wish: String,
    /// The seller also learns that she meets its `requires`.
    pub offer: ComparedJson,
    /// The name by which her Allod introduces her, if the seller does not know her yet.
    pub introduced_as: Option<String>,
    /// What is lent.
    pub values: Vec<FieldJson>,
    /// The paths that are asked for and have no value. She can't choose until they have one.
    pub missing: Vec<String>,
    /// The paths that are lent only if `only` names them.
    pub delicate: Vec<String>,
    /// The criteria on a delicate answer. Choosing tells the seller that her answer lies within them, under no loan.
    #[serde(default)]
    pub reveals: Vec<RequirementJson>,
    /// When the loan would end.
    pub until: String,
    /// The code or name of the terms that it goes under, and their clauses.
    pub terms: Option<String>,
    pub clauses: Vec<ClauseJson>,
    /// The web site that is asked whether the offer is its own. It sees her internet address.
    pub site: Option<String>,
    /// The seller's markets, at which the choice is left. They see her internet address.
    pub markets: Vec<String>,
    /// The markets that the choice can't avoid, although another company that knows her runs them.
    pub watched: Vec<MarketUseJson>,
    pub digest: String,
}

/// A choice, and how far it has come.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChoiceJson {
    pub offer: String,
    /// `lent`, `queued` or `failed`. Choosing itself never answers the last.
    pub state: String,
    pub name: String,
    pub from: String,
    /// The seller, once it is connected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    /// Why it waits or failed: the message `wishes-choice-` and this word says it, with the facts `from` and `name`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub because: Option<String>,
}

/// A domain to block or to unblock.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BlockRequest {
    pub domain: String,
}

/// A domain whose offers are not shown, nor those of any name under it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct BlockedJson {
    pub domain: String,
}

/// Which standing offers a company is asked for. The company learns this.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FollowRequest {
    /// Without any, all categories.
    #[serde(default)]
    pub categories: Vec<String>,
}

/// A connected company whose standing offers she asked to see.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct FollowedJson {
    pub peer: String,
    /// It is empty once she no longer follows it.
    pub categories: Vec<String>,
    /// How many of its standing offers are here.
    pub offers: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub told: Vec<ToldJson>,
}
