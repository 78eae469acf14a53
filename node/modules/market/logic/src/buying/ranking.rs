//! Prices and ranks offers locally, from the user's own readings and answers.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use allod_api::{
    CheckedBy, ComparedJson, EstimateReason, MonthCostJson, OfferNumber, OfferSource,
    READING_DAYS_ENOUGH, RequirementJson, SuggestionJson, TariffJson, TariffRateJson, Time,
    UsageJson, Word, to_texts,
};
use allod_finance::{
    Books,
    offer::{self, Amount},
    readings::MeterReading,
    tariff::{self, Cost, PricingError, ReadingYear, Verdict},
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_household::{books::books, computed, suggestions::ConfirmedBills};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::quote_requests::{OfferView, Origin, QuoteRequestView},
    model::{
        relay::{Category, ComputedAnswer},
        value::Scalar,
    },
    peer::domain::Standing,
    step::command,
    wire::offer::{Criterion, Hours, Offer, Price, Rate},
};
use allod_text::json::scalar_to_json;
use itertools::Itertools;
use jiff::ToSpan;
use rust_decimal::Decimal;

use super::sellers::{is_proven, seller_label};

/// The user's data by which offers are priced and ranked.
pub struct Ranker {
    books: Arc<Books>,
    /// Stands in for the meter readings while there are too few.
    stated_usage: Option<StatedUsage>,
    /// The user's computed answers, against which the sellers' criteria are tested.
    answers: Vec<(ComputedAnswer, Option<Scalar>)>,
    /// The domains and keys that this node has verified.
    proven_domains: Vec<Standing>,
    price_max: Option<Amount>,
    is_for_energy: bool,
}

/// A yearly consumption that the user typed, or that a confirmed bill states.
struct StatedUsage {
    kwh: u32,
    /// The bill that states it, if the user typed none.
    bill: Option<SuggestionJson>,
    /// That consumption, spread evenly over a year.
    year: ReadingYear,
}

impl StatedUsage {
    /// What the user typed beats any bill. Bills are read only for a quote request for energy.
    async fn load(api: &Api, quote_request: &QuoteRequestView) -> Reply<Option<Self>> {
        let stated = match with_index(api, |index| computed::typed_kwh(index)).await? {
            Some(kwh) => Some((kwh, None)),
            None if quote_request.category == Category::Energy => {
                let bills = ConfirmedBills::load(api).await?;
                let billed = bills.suggest_yearly_kwh(api).await?;
                billed.map(|(kwh, bill)| (kwh, Some(bill)))
            }
            None => None,
        };

        Ok(stated.map(|(kwh, bill)| Self {
            kwh,
            bill,
            year: spread_over_year(api, kwh),
        }))
    }
}

/// Offers in their order, and the basis on which they are compared.
pub struct Ranking {
    /// The best offer comes first.
    pub items: Vec<ComparedJson>,
    pub currency: Option<String>,
    /// The readings by which tariffs are priced.
    pub usage: Option<UsageJson>,
    /// The yearly consumption that the user typed, if it is used instead of readings.
    pub typed_kwh: Option<u64>,
    /// The one on a confirmed bill, if that is used instead.
    pub billed_kwh: Option<SuggestionJson>,
}

impl Ranker {
    /// Loads the data for ranking the offers for `quote_request`.
    pub async fn load(api: &Api, quote_request: &QuoteRequestView) -> Reply<Self> {
        let peers = api.output(command::Peers {}).await?;
        let books = books(api).await?;

        let mut stated_usage = None;
        if books.newest_year().days() < READING_DAYS_ENOUGH {
            stated_usage = StatedUsage::load(api, quote_request).await?;
        }

        Ok(Self {
            books,
            stated_usage,
            answers: computed::current_values(api).await?,
            proven_domains: peers
                .into_iter()
                .filter_map(|peer| peer.domain)
                .filter(is_proven)
                .collect(),
            price_max: highest_price(quote_request),
            is_for_energy: quote_request.category == Category::Energy,
        })
    }

    /// Ranks offers against each other. A thousand tariffs take most of a second, so call it where
    /// blocking is allowed.
    pub fn rank(&self, offers: &[OfferView]) -> Ranking {
        let current_offer = offers.iter().find(|view| is_current(view));
        let currency = current_offer
            .map(|view| &view.offer.price.currency)
            .or(self.price_max.as_ref().map(|max| &max.currency))
            .or_else(|| most_common_currency(offers));
        let current_total = current_offer
            .and_then(|view| self.compute_cost(&view.offer.price).ok())
            .map(|cost| cost.total);
        let is_any_metered = any_priced_per_kwh(offers);

        let mut evaluated = Vec::new();
        for (view, duplicate) in offers.iter().zip(find_earlier_duplicates(offers)) {
            let (mut json, total) = self.evaluate(view, is_any_metered);
            json.same_as = duplicate.map(|duplicate| duplicate.id.to_full_string());
            json.other_currency = currency != Some(&view.offer.price.currency);

            if let (Some(current_total), Some(total)) = (&current_total, &total)
                && !json.current
                && !json.omits_kwh
            {
                json.saves = current_total.minus(total).map(Into::into);
            }
            evaluated.push((json, total));
        }
        evaluated.sort_by_cached_key(|(json, total)| ranking_key(json, total.as_ref()));

        let mut ranking = Ranking {
            items: evaluated.into_iter().map(|(json, _)| json).collect(),
            currency: currency.cloned(),
            usage: None,
            typed_kwh: None,
            billed_kwh: None,
        };
        match &self.stated_usage {
            _ if !is_any_metered => {}
            Some(stated) if stated.bill.is_some() => ranking.billed_kwh.clone_from(&stated.bill),
            Some(stated) => ranking.typed_kwh = Some(u64::from(stated.kwh)),
            None => ranking.usage = self.describe_readings(),
        }
        ranking
    }

    /// Computes what a price would cost the user, from the readings or from the typed consumption.
    pub fn compute_cost(&self, price: &Price) -> Result<Cost, PricingError> {
        let Some(typed) = &self.stated_usage else {
            return self.books.cost(price);
        };

        // One figure for the year says nothing about its months.
        let cost = tariff::compute_cost(price, &typed.year, &self.books.off_peak)?;
        Ok(Cost {
            months_cents: Vec::new(),
            ..cost
        })
    }

    /// Summarises the newest year of meter readings, if there are any.
    fn describe_readings(&self) -> Option<UsageJson> {
        let year = self.books.newest_year();
        Some(UsageJson {
            from: format_month(year.months().first()?),
            to: format_month(year.months().last()?),
            days: year.days().into(),
            kwh: OfferNumber(year.kwh()),
        })
    }

    /// Describes one offer and tests its criteria. Also returns its total cost, if it can be
    /// priced.
    ///
    /// `is_any_metered` is whether any of the compared offers has a price per kWh.
    pub fn evaluate(
        &self,
        view: &OfferView,
        is_any_metered: bool,
    ) -> (ComparedJson, Option<Amount>) {
        let offer = &view.offer;
        let price = &offer.price;
        let (cost, unpriced_because) = match self.compute_cost(price) {
            Ok(cost) => (Some(cost), None),
            Err(error) => (None, Some(error.as_str().to_owned())),
        };
        let total = cost.as_ref().map(|cost| cost.total.clone());

        let (source, peer) = match &view.origin {
            Origin::Typed { .. } => (OfferSource::Typed, None),
            Origin::Peer { peer, .. } => (OfferSource::Peer, Some(peer.clone())),
            Origin::Relay { .. } => (OfferSource::Relay, None),
        };
        let is_typed = source == OfferSource::Typed;
        let current = is_current(view);

        let requires: Vec<_> = offer
            .requires
            .iter()
            .map(|criterion| self.test_criterion(criterion, &price.currency))
            .collect();
        let foreign_zone = tariff::foreign_zone(price, self.books.newest_year());

        let mut json = ComparedJson {
            offer: view.id.to_full_string(),
            name: offer.name.clone(),
            from: seller_label(&view.origin).to_owned(),
            peer,
            via: source.into(),
            quote: view.is_quote,
            current,
            checked_by: self.domain_checked_by(&view.origin).map(Into::into),
            price: total.clone().map(Into::into),
            unpriced_because,
            saves: None,
            estimated: cost.as_ref().is_some_and(Cost::is_estimated),
            estimated_because: match &cost {
                Some(cost) => self.reasons_for_estimate(cost),
                None => Vec::new(),
            },
            tariff: describe_tariff(price, foreign_zone),
            months: match &cost {
                Some(cost) if price.kwh.is_some() => self.monthly_costs(cost),
                _ => Vec::new(),
            },
            other_currency: false,
            // What the user pays now may be a monthly sum that covers their consumption.
            omits_kwh: self.is_for_energy && is_any_metered && price.kwh.is_none() && !current,
            same_as: None,
            over_max: total
                .as_ref()
                .is_some_and(|total| self.exceeds_price_max(total)),
            eligible: requires.iter().all(|requirement| requirement.met),
            requires,
            facts: offer
                .facts
                .iter()
                .map(|(name, value)| (name.clone(), scalar_to_json(value)))
                .collect(),
            asks: to_texts(&offer.asks),
            purpose: offer.purpose.as_str().to_owned(),
            keeps: offer::write(offer)["keeps"]
                .as_str()
                .unwrap_or_default()
                .to_owned(),
            takes_terms: (!is_typed).then_some(view.takes_terms),
            terms: offer.terms.clone(),
            valid: (!is_typed).then_some(Time(offer.until)),
        };

        if !is_typed {
            sanitize_seller_texts(&mut json);
        }
        (json, total)
    }

    /// Who has verified that the seller owns its domain, if anybody has.
    fn domain_checked_by(&self, origin: &Origin) -> Option<CheckedBy> {
        match origin {
            Origin::Peer {
                domain: Some(domain),
                ..
            } if is_proven(domain) => Some(CheckedBy::Me),
            Origin::Peer { .. } | Origin::Typed { .. } => None,
            Origin::Relay { seller, .. } => {
                let is_proven_here = self
                    .proven_domains
                    .iter()
                    .any(|proven| proven.domain == seller.domain && proven.key == seller.key);
                Some(if is_proven_here {
                    CheckedBy::Me
                } else {
                    CheckedBy::Relay
                })
            }
        }
    }

    /// The values of [`ComparedJson::estimated_because`] for a cost.
    fn reasons_for_estimate(&self, cost: &Cost) -> Vec<Word<EstimateReason>> {
        let mut reasons = Vec::new();
        if cost.scaled_from_days.is_some() {
            reasons.push(EstimateReason::FewDays.into());
        }
        if cost.is_spread {
            reasons.push(match self.stated_usage {
                Some(_) => EstimateReason::TypedUsage.into(),
                None => EstimateReason::CoarseReadings.into(),
            });
        }
        if cost.has_cut_readings {
            reasons.push(EstimateReason::CutReadings.into());
        }
        reasons
    }

    /// Whether a total is above the user's highest price, if the two can be compared.
    fn exceeds_price_max(&self, total: &Amount) -> bool {
        let margin = self.price_max.as_ref().and_then(|max| max.minus(total));
        margin.is_some_and(|margin| margin.cents < 0)
    }

    fn monthly_costs(&self, cost: &Cost) -> Vec<MonthCostJson> {
        let months = self.books.newest_year().months();
        months
            .iter()
            .zip(&cost.months_cents)
            .map(|(month, cents)| MonthCostJson {
                month: format_month(month),
                cost: OfferNumber::from_cents(*cents),
                partial: month.is_partial(),
            })
            .collect()
    }

    /// Tests a seller's criterion against the user's own answer.
    fn test_criterion(&self, criterion: &Criterion, currency: &str) -> RequirementJson {
        let verdict = tariff::evaluate_criterion(criterion, currency, &self.answers);
        let is_met = verdict == Verdict::Met;
        let own_value = self
            .answers
            .iter()
            .find(|(answer, _)| answer.as_str() == criterion.answer)
            .and_then(|(_, value)| value.as_ref());

        RequirementJson {
            answer: criterion.answer.clone(),
            met: is_met,
            min: criterion.min.map(Into::into),
            max: criterion.max.map(Into::into),
            is: criterion.is.as_ref().map(scalar_to_json),
            value: own_value.map(scalar_to_json),
            because: (!is_met).then(|| verdict.as_str().to_owned()),
        }
    }
}

/// Sorts eligible offers first, then priced ones, then those in the comparison's currency, and then
/// by price. The seller and the id break ties.
fn ranking_key(json: &ComparedJson, total: Option<&Amount>) -> impl Ord + use<> {
    let price = total.map(|total| (total.currency.clone(), total.cents));
    (
        !json.eligible,
        total.is_none(),
        json.other_currency,
        price,
        json.from.clone(),
        json.offer.clone(),
    )
}

/// Makes up readings for the 365 days before this month, each with the same share of `yearly_kwh`.
fn spread_over_year(api: &Api, yearly_kwh: u32) -> ReadingYear {
    let month = computed::current_month(api);
    let daily_kwh = Decimal::from(yearly_kwh) / Decimal::from(365);
    let midnight_s = |days_back: i32| {
        let day = month.first_day.saturating_sub(days_back.days());
        month.start_of(day).as_millis().cast_signed() / 1_000
    };

    let readings = (0..=365)
        .rev()
        .map(midnight_s)
        .tuple_windows()
        .map(|(start_s, end_s)| MeterReading {
            start_s,
            end_s,
            kwh: daily_kwh,
        })
        .collect_vec();
    ReadingYear::from_readings(&readings, &api.system().zone())
}

/// Makes each text that the seller chose [`quotable`], once for the terminal, the page and
/// programs.
fn sanitize_seller_texts(json: &mut ComparedJson) {
    let sanitize_value = |value: &serde_json::Value| match value.as_str() {
        Some(text) => serde_json::Value::String(quotable(text)),
        None => value.clone(),
    };

    json.name = quotable(&json.name);
    json.facts = json
        .facts
        .iter()
        .map(|(name, value)| (quotable(name), sanitize_value(value)))
        .collect();
    json.terms = json.terms.iter().map(|code| quotable(code)).collect();
    json.tariff.zone = json.tariff.zone.as_deref().map(quotable);

    for requirement in &mut json.requires {
        requirement.answer = quotable(&requirement.answer);
        requirement.is = requirement.is.as_ref().map(sanitize_value);
    }
}

/// Whether the user typed this offer in as their current contract.
fn is_current(view: &OfferView) -> bool {
    matches!(
        view.origin,
        Origin::Typed {
            is_current: true,
            ..
        }
    )
}

/// Whether any of these offers has a price per kWh.
pub fn any_priced_per_kwh<'v>(offers: impl IntoIterator<Item = &'v OfferView>) -> bool {
    offers
        .into_iter()
        .any(|view| view.offer.price.kwh.is_some())
}

/// For each offer, finds the first earlier one with the same seller, name and conditions. A seller
/// is identified by its key too, so a forgery never counts as a duplicate of a real offer.
fn find_earlier_duplicates(offers: &[OfferView]) -> Vec<Option<&OfferView>> {
    let mut duplicates = Vec::new();
    let mut earlier_by_name = BTreeMap::<_, Vec<&OfferView>>::new();

    for view in offers {
        let seller_key = match &view.origin {
            Origin::Typed { .. } => {
                duplicates.push(None);
                continue;
            }
            Origin::Peer { domain, .. } => domain.as_ref().map(|claim| claim.key),
            Origin::Relay { seller, .. } => Some(seller.key),
        };

        let earlier = earlier_by_name
            .entry((seller_label(&view.origin), seller_key, &view.offer.name))
            .or_default();
        let duplicate = earlier
            .iter()
            .copied()
            .find(|other| have_same_conditions(&other.offer, &view.offer));
        duplicates.push(duplicate);
        earlier.push(view);
    }
    duplicates
}

fn have_same_conditions(first: &Offer, second: &Offer) -> bool {
    first.price == second.price
        && first.facts == second.facts
        && first.asks == second.asks
        && first.purpose == second.purpose
        && first.keeps_s == second.keeps_s
}

fn format_month(month: &tariff::CoveredMonth) -> String {
    month.first_day.strftime("%Y-%m").to_string()
}

/// The currency of the most offers. A tie goes to the first in alphabetical order.
fn most_common_currency(offers: &[OfferView]) -> Option<&String> {
    let counts = offers.iter().counts_by(|view| &view.offer.price.currency);
    counts
        .into_iter()
        .max_by_key(|&(currency, count)| (count, Reverse(currency)))
        .map(|(currency, _)| currency)
}

/// Describes a price as the seller states it.
fn describe_tariff(price: &Price, foreign_zone: Option<&str>) -> TariffJson {
    TariffJson {
        currency: price.currency.clone(),
        once: price.once.into(),
        monthly: price.monthly.into(),
        kwh: price.kwh.map(Into::into),
        rates: price.rates.iter().map(describe_rate).collect(),
        zone: foreign_zone.map(str::to_owned),
    }
}

fn describe_rate(rate: &Rate) -> TariffRateJson {
    let clock_time = |minute: u16| format!("{:02}:{:02}", minute / 60, minute % 60);
    let hours = match rate.hours {
        Hours::Between {
            from_minute,
            to_minute,
        } => format!("{}-{}", clock_time(from_minute), clock_time(to_minute)),
        Hours::Meter => TariffRateJson::METER.to_owned(),
    };

    // `rate.days` has one bit for each weekday. A rate for every day lists none.
    let days = (1..=7)
        .filter(|day| rate.days != Rate::EVERY_DAY && rate.days & (1 << (day - 1)) != 0)
        .collect();

    TariffRateJson {
        hours,
        days,
        kwh: rate.kwh.into(),
    }
}

/// The user's highest price for a quote request, in whole cents.
pub fn highest_price(quote_request: &QuoteRequestView) -> Option<Amount> {
    let max = quote_request.price_max.as_ref()?;
    Some(Amount {
        cents: max.value.millionths()? / 10_000,
        currency: max.currency.clone(),
    })
}
