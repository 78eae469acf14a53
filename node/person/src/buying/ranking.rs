//! Prices and ranks offers locally, from the user's own readings and answers.

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use allod_api::{
    CheckedBy, ComparedJson, EstimateReason, MonthCostJson, OfferNumber, OfferSource,
    READING_DAYS_ENOUGH, RequirementJson, TariffJson, TariffRateJson, Time, UsageJson, to_texts,
};
use allod_app::{
    books::books,
    computed,
    index::with_index,
    server::{Api, Reply},
};
use allod_finance::{
    Books,
    readings::MeterReading,
    tariff,
    tariff::{Cost, PricingError, ReadingYear, Verdict},
};
use allod_formats::{json::scalar_to_json, offer, offer::Amount};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::wishes::{OfferView, Origin, WishView},
    model::{
        market::{Category, ComputedAnswer},
        value::Scalar,
    },
    peer::domain::Standing,
    step::command,
    wire::offer::{Criterion, Hours, Offer, Price, Rate},
};
use itertools::Itertools;
use jiff::ToSpan;
use rust_decimal::Decimal;

use super::{views, views::is_proven};

/// The user's data by which offers are priced and ranked.
pub struct Ranker {
    books: Arc<Books>,
    /// The yearly kWh that the user typed and the year made of it, while there are too few
    /// readings.
    typed: Option<(u32, ReadingYear)>,
    answers: Vec<(ComputedAnswer, Option<Scalar>)>,
    /// The domains and keys that this node has checked.
    proven: Vec<Standing>,
    highest: Option<Amount>,
    is_for_energy: bool,
}

/// Offers in their order, and the currency in which they are compared.
pub struct Ranking {
    pub items: Vec<ComparedJson>,
    pub currency: Option<String>,
    pub usage: Option<UsageJson>,
    pub typed_kwh: Option<u64>,
}

impl Ranker {
    pub async fn of(api: &Api, wish: &WishView) -> Reply<Self> {
        let peers = api.output(command::Peers {}).await?;
        let books = books(api).await?;
        let kwh = with_index(api, |index| computed::typed_kwh(index)).await?;
        let kwh = if books.newest_year().days() < READING_DAYS_ENOUGH {
            kwh
        } else {
            None
        };
        Ok(Self {
            books,
            typed: kwh.map(|kwh| (kwh, even_year(api, kwh))),
            answers: computed::current_values(api).await?,
            proven: peers
                .into_iter()
                .filter_map(|peer| peer.domain)
                .filter(is_proven)
                .collect(),
            highest: views::highest_price(wish),
            is_for_energy: wish.category == Category::Energy,
        })
    }

    /// Ranks offers against each other. A thousand tariffs take most of a second, so call it where
    /// blocking is allowed.
    pub fn rank(&self, offers: &[OfferView]) -> Ranking {
        let current = offers.iter().find(|view| is_current(view));
        let currency = current.map(|view| &view.offer.price.currency);
        let currency = currency
            .or(self.highest.as_ref().map(|most| &most.currency))
            .or_else(|| commonest(offers));
        let present = current
            .and_then(|view| self.cost(&view.offer.price).ok())
            .map(|cost| cost.total);
        let is_metered = is_metered(offers);

        let judged = offers.iter().zip(twins(offers)).map(|(view, twin)| {
            let (mut json, total) = self.judge(view, is_metered);
            json.same_as = twin.map(|twin| twin.id.long());
            json.other_currency = currency != Some(&view.offer.price.currency);
            let saves = present
                .as_ref()
                .zip(total.as_ref())
                .and_then(|(present, total)| present.minus(total));
            if !json.current && !json.omits_kwh {
                json.saves = saves.map(Into::into);
            }
            (json, total)
        });

        let ranked = judged.sorted_by_cached_key(|(json, total)| {
            let price = total
                .as_ref()
                .map(|total| (total.currency.clone(), total.cents));
            (
                !json.eligible,
                total.is_none(),
                json.other_currency,
                price,
                json.from.clone(),
                json.offer.clone(),
            )
        });

        let usage = if is_metered && self.typed.is_none() {
            self.usage()
        } else {
            None
        };
        let typed_kwh = match &self.typed {
            Some((kwh, _)) if is_metered => Some(u64::from(*kwh)),
            _ => None,
        };

        Ranking {
            items: ranked.map(|(json, _)| json).collect(),
            currency: currency.cloned(),
            usage,
            typed_kwh,
        }
    }

    fn cost(&self, price: &Price) -> Result<Cost, PricingError> {
        let Some((_, year)) = &self.typed else {
            return self.books.cost(price);
        };
        // One figure for the year says nothing about its months.
        tariff::compute_cost(price, year, &self.books.off_peak).map(|cost| Cost {
            months_cents: Vec::new(),
            ..cost
        })
    }

    fn usage(&self) -> Option<UsageJson> {
        let year = self.books.newest_year();
        let from = month(year.months().first()?);
        let to = month(year.months().last()?);
        Some(UsageJson {
            from,
            to,
            days: year.days().into(),
            kwh: OfferNumber(year.kwh()),
        })
    }

    /// One offer by itself, and its price. `is_metered` is what [`is_metered`] says of the offers
    /// beside it.
    pub fn judge(&self, view: &OfferView, is_metered: bool) -> (ComparedJson, Option<Amount>) {
        let offer = &view.offer;
        let cost = self.cost(&view.offer.price);
        let unpriced = cost.as_ref().err().map(|why| why.as_str().to_owned());
        let cost = cost.ok();
        let total = cost.as_ref().map(|cost| cost.total.clone());
        let (via, peer, checked_by) = match &view.origin {
            Origin::Typed { .. } => (OfferSource::Typed, None, None),
            Origin::Peer { peer, domain } => (
                OfferSource::Peer,
                Some(peer),
                domain
                    .as_ref()
                    .is_some_and(is_proven)
                    .then_some(CheckedBy::Me),
            ),
            Origin::Market { seller, .. } => {
                let is_known = self
                    .proven
                    .iter()
                    .any(|one| (&one.domain, one.key) == (&seller.domain, seller.key));
                (
                    OfferSource::Market,
                    None,
                    Some(if is_known {
                        CheckedBy::Me
                    } else {
                        CheckedBy::Market
                    }),
                )
            }
        };

        let requires = Vec::from_iter(
            offer
                .requires
                .iter()
                .map(|one| self.requirement(one, &offer.price.currency)),
        );
        let spread = if self.typed.is_some() {
            EstimateReason::TypedUsage
        } else {
            EstimateReason::CoarseReadings
        };

        let reasons = cost.iter().flat_map(|cost| {
            [
                cost.scaled_from_days.map(|_| EstimateReason::FewDays),
                cost.is_spread.then_some(spread),
                cost.has_cut_readings.then_some(EstimateReason::CutReadings),
            ]
        });
        let room = self
            .highest
            .as_ref()
            .zip(total.as_ref())
            .and_then(|(most, total)| most.minus(total));
        let is_typed = via == OfferSource::Typed;
        let current = is_current(view);

        let mut json = ComparedJson {
            offer: view.id.long(),
            name: offer.name.clone(),
            from: views::seller(&view.origin).to_owned(),
            peer: peer.cloned(),
            via: via.into(),
            quote: view.is_quote,
            current,
            checked_by: checked_by.map(Into::into),
            price: total.clone().map(Into::into),
            unpriced_because: unpriced,
            saves: None,
            estimated: cost.as_ref().is_some_and(Cost::is_estimated),
            estimated_because: reasons.flatten().map(Into::into).collect(),
            tariff: stated(
                &offer.price,
                tariff::foreign_zone(&offer.price, self.books.newest_year()),
            ),
            months: match &cost {
                Some(cost) if offer.price.kwh.is_some() => self.months(cost).collect(),
                _ => Vec::new(),
            },
            other_currency: false,
            // What the user pays now may be a monthly sum that covers their consumption.
            omits_kwh: self.is_for_energy && is_metered && offer.price.kwh.is_none() && !current,
            same_as: None,
            over_max: room.is_some_and(|room| room.cents < 0),
            eligible: requires.iter().all(|one| one.met),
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
            clean(&mut json);
        }
        (json, total)
    }

    fn months(&self, cost: &Cost) -> impl Iterator<Item = MonthCostJson> {
        self.books
            .newest_year()
            .months()
            .iter()
            .zip(&cost.months_cents)
            .map(|(one, cents)| MonthCostJson {
                month: month(one),
                cost: OfferNumber::from_cents(*cents),
                partial: one.is_partial(),
            })
    }

    fn requirement(&self, criterion: &Criterion, currency: &str) -> RequirementJson {
        let verdict = tariff::evaluate_criterion(criterion, currency, &self.answers);
        let own = self
            .answers
            .iter()
            .find(|(answer, _)| answer.as_str() == criterion.answer);
        RequirementJson {
            answer: criterion.answer.clone(),
            met: verdict == Verdict::Met,
            min: criterion.min.map(Into::into),
            max: criterion.max.map(Into::into),
            is: criterion.is.as_ref().map(scalar_to_json),
            value: own
                .and_then(|(_, value)| value.as_ref())
                .map(scalar_to_json),
            because: (verdict != Verdict::Met).then(|| verdict.as_str().to_owned()),
        }
    }
}

/// The 365 days before this month, each with the same share of a yearly figure.
fn even_year(api: &Api, kwh: u32) -> ReadingYear {
    let as_of = computed::current_month(api);
    let kwh = Decimal::from(kwh) / Decimal::from(365);
    let midnight = |back: i32| {
        as_of
            .start_of(as_of.first_day.saturating_sub(back.days()))
            .as_millis()
            .cast_signed()
            / 1_000
    };

    let days = (0..=365)
        .rev()
        .map(midnight)
        .tuple_windows()
        .map(|(start_s, end_s)| MeterReading {
            start_s,
            end_s,
            kwh,
        });
    ReadingYear::from_readings(&days.collect_vec(), &api.system().zone())
}

/// Makes each text that the seller chose [`quotable`], once for the terminal, the page and
/// programs.
fn clean(json: &mut ComparedJson) {
    let cleaned = |value: &serde_json::Value| match value.as_str() {
        Some(text) => serde_json::Value::String(quotable(text)),
        None => value.clone(),
    };
    json.name = quotable(&json.name);
    json.facts = json
        .facts
        .iter()
        .map(|(name, value)| (quotable(name), cleaned(value)))
        .collect();
    json.terms = json.terms.iter().map(|code| quotable(code)).collect();
    json.tariff.zone = json.tariff.zone.as_deref().map(quotable);
    for one in &mut json.requires {
        one.answer = quotable(&one.answer);
        one.is = one.is.as_ref().map(cleaned);
    }
}

/// Whether this is what the user has now.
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
pub fn is_metered<'v>(offers: impl IntoIterator<Item = &'v OfferView>) -> bool {
    offers
        .into_iter()
        .any(|view| view.offer.price.kwh.is_some())
}

/// For each offer, the first one before it that says the same. A seller includes its key, so a
/// forgery has no twin.
fn twins(offers: &[OfferView]) -> Vec<Option<&OfferView>> {
    let is_same = |one: &Offer, other: &Offer| {
        (&one.price, &one.facts, &one.asks, &one.purpose, one.keeps_s)
            == (
                &other.price,
                &other.facts,
                &other.asks,
                &other.purpose,
                other.keeps_s,
            )
    };
    let mut earlier = BTreeMap::<_, Vec<&OfferView>>::new();

    Vec::from_iter(offers.iter().map(|view| {
        let key = match &view.origin {
            Origin::Typed { .. } => return None,
            Origin::Peer { domain, .. } => domain.as_ref().map(|claim| claim.key),
            Origin::Market { seller, .. } => Some(seller.key),
        };
        let named = earlier
            .entry((views::seller(&view.origin), key, &view.offer.name))
            .or_default();
        let twin = named
            .iter()
            .copied()
            .find(|other| is_same(&other.offer, &view.offer));
        named.push(view);
        twin
    }))
}

fn month(month: &tariff::CoveredMonth) -> String {
    month.first_day.strftime("%Y-%m").to_string()
}

fn commonest(offers: &[OfferView]) -> Option<&String> {
    let counts = offers.iter().counts_by(|view| &view.offer.price.currency);
    counts
        .into_iter()
        .max_by_key(|&(currency, count)| (count, Reverse(currency)))
        .map(|(currency, _)| currency)
}

fn stated(price: &Price, zone: Option<&str>) -> TariffJson {
    let time = |minute: u16| format!("{:02}:{:02}", minute / 60, minute % 60);
    let rate = |rate: &Rate| TariffRateJson {
        hours: match rate.hours {
            Hours::Between {
                from_minute,
                to_minute,
            } => format!("{}-{}", time(from_minute), time(to_minute)),
            Hours::Meter => TariffRateJson::METER.to_owned(),
        },
        days: (1..=7)
            .filter(|day| rate.days != Rate::EVERY_DAY && rate.days & (1 << (day - 1)) != 0)
            .collect(),
        kwh: rate.kwh.into(),
    };

    TariffJson {
        currency: price.currency.clone(),
        once: price.once.into(),
        monthly: price.monthly.into(),
        kwh: price.kwh.map(Into::into),
        rates: price.rates.iter().map(rate).collect(),
        zone: zone.map(str::to_owned),
    }
}
