//! Turns the form of an offer into the offer's file, and a file back into the form.
//!
//! A file can say more than the form. When such an offer is changed, those parts stay as they are.

use allod_api::{Text, to_texts};
use allod_finance::offer::facts;
use allod_messages::answers;
use allod_page::{
    computer::filled_form::typed_price,
    framework::{FormData, ask_form, parts::*, timestamp_of},
};
use allod_protocol::model::{
    relay::{Category, ComputedAnswer},
    value::Type,
};
use itertools::chain;
use serde_json::Value;

use crate::{
    screens::offer_file::{Criterion, OfferFile, Price, Rate},
    wording::{buying, selling},
};

/// The answers that the form can bound. Those about electricity come last.
const BOUNDED: [ComputedAnswer; 5] = [
    ComputedAnswer::AgeBand,
    ComputedAnswer::SpendMonthly,
    ComputedAnswer::IncomeMonthly,
    ComputedAnswer::EnergyYearly,
    ComputedAnswer::NightShare,
];

/// The answers for which the form of a category has a least and a most.
pub fn bounded(category: Category) -> &'static [ComputedAnswer] {
    if category == Category::Energy {
        &BOUNDED
    } else {
        &BOUNDED[..3]
    }
}

/// The name of the form's control for one bound of an answer.
pub fn bound_name(answer: ComputedAnswer, bound: &str) -> String {
    format!("{}-{bound}", answers::id_suffix(answer))
}

/// The parts of a file that the form does not show.
#[derive(Default)]
pub struct Rest {
    asks: Vec<String>,
    requires: Vec<Criterion>,
    /// The price, if the form can't hold its `kwh`, `zone` and `rates`.
    pub energy: Option<Price>,
}

impl Rest {
    pub fn is_empty(&self) -> bool {
        self.asks.is_empty() && self.requires.is_empty() && self.energy.is_none()
    }
}

/// The file that a form describes, or `None` if its off-peak hours can't be read. The route checks
/// the rest.
pub fn file(category: Category, sent: &FormData, rest: Rest) -> Option<OfferFile> {
    let text = |name| sent.non_empty(name).map(str::to_owned);
    let figure = |name: &str| sent.non_empty(name).map(amount);
    let per_kwh = |name: &str| sent.non_empty(name).map(rate);
    let mut energy = Price {
        kwh: per_kwh("price-kwh"),
        ..Price::default()
    };
    if let Some(kept) = rest.energy {
        energy = kept;
    } else if sent.has("price-rates") || sent.has("hours") {
        energy.rates = Rate::off_peak(sent.non_empty("hours"), per_kwh("price-rates"))?;
        energy.zone = Some(sent.value("price-zone").into());
    }

    let fact = |fact: &facts::Fact| {
        let text = sent.non_empty(&format!("facts-{}", fact.name))?;
        let written = amount(text);
        let value = match fact.of {
            Type::Boolean => Value::Bool(text.parse().unwrap_or(false)),
            Type::Integer => written.parse::<u64>().map_or(written.into(), Value::from),
            Type::Decimal => written.into(),
            _ => text.into(),
        };
        Some((fact.name.clone(), value))
    };

    let bounds = bounded(category).iter().filter_map(|answer| {
        let [min, max] = ["min", "max"].map(|bound| figure(&bound_name(*answer, bound)));
        (min.is_some() || max.is_some()).then(|| Criterion {
            answer: answer.as_str().into(),
            min,
            max,
            is: None,
        })
    });

    let ticked = ask_form::askable_details()
        .into_iter()
        .filter(|(name, _)| sent.values("asks").contains(&name.as_str()));
    let areas = |text: &str| to_texts(text.split([',', ';', ' ']).filter(|area| !area.is_empty()));
    Some(OfferFile {
        name: text("name"),
        category: Some(category.as_str().into()),
        areas: sent.non_empty("areas").map(areas),
        valid: text("valid"),
        price: Price {
            currency: sent.value("price-currency").into(),
            once: figure("price-once"),
            monthly: figure("price-monthly"),
            ..energy
        },
        requires: chain!(sent.has("adult").then(adult), bounds, rest.requires).collect(),
        facts: facts::for_category(category)
            .iter()
            .filter_map(fact)
            .collect(),
        asks: ticked
            .flat_map(|(_, selectors)| selectors)
            .chain(rest.asks)
            .collect(),
        purpose: text("purpose"),
        keeps: text("keeps"),
        terms: Vec::new(),
    })
}

fn adult() -> Criterion {
    Criterion {
        answer: ComputedAnswer::Over18.as_str().into(),
        min: None,
        max: None,
        is: Some(true.into()),
    }
}

/// A typed amount as the file writes it. It has more than two decimals only if it can't be read
/// otherwise.
fn amount(text: &str) -> String {
    typed_price(text, 2).unwrap_or_else(|| rate(text))
}

/// A typed price per kWh as the file writes it. What can't be read is left for the route to refuse.
fn rate(text: &str) -> String {
    typed_price(text, 6).unwrap_or_else(|| text.to_owned())
}

/// The form as it is filled in for this file, and what it leaves out.
pub fn filled(category: Category, file: OfferFile) -> (FormData, Rest) {
    let number = |text: &str| buying::format_number(lang(), text);
    let last_day = timestamp_of(file.valid.as_text()).and_then(|until| locale().local_date(until));
    let mut form = FormData::from_pairs(&[
        ("name", file.name.as_text()),
        ("purpose", file.purpose.as_text()),
        ("keeps", file.keeps.as_text()),
        ("areas", &file.areas_text()),
        (
            "valid",
            &last_day.map(|day| day.to_string()).unwrap_or_default(),
        ),
        ("price-currency", &file.price.currency),
    ]);
    let price = file.price;
    let mut rest = Rest {
        asks: file.asks,
        ..Rest::default()
    };

    for (name, amount) in [
        ("price-once", &price.once),
        ("price-monthly", &price.monthly),
        ("price-kwh", &price.kwh),
    ] {
        if let Some(amount) = amount {
            form.push(name, selling::amount(lang(), amount));
        }
    }

    let ranges = price
        .rates
        .iter()
        .map(|rate| Some(format!("{}-{}", rate.from.as_ref()?, rate.to.as_ref()?)));
    let hours = ranges
        .collect::<Option<Vec<_>>>()
        .map(|ranges| ranges.join(", "));
    let first = price.rates.first();
    let is_shown = first.is_none_or(|first| {
        Rate::off_peak(hours.as_deref(), first.kwh.clone()).as_ref() == Some(&price.rates)
    });

    if !is_shown || category != Category::Energy && price.kwh.is_some() {
        rest.energy = Some(price);
    } else if let Some(first) = first {
        form.push("price-rates", number(first.kwh.as_text()));
        form.push("hours", hours.as_text());
        form.push("price-zone", price.zone.as_text());
    }

    for fact in facts::for_category(category) {
        let Some(value) = file.facts.get(&fact.name) else {
            continue;
        };

        let text = value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned);
        form.push(
            format!("facts-{}", fact.name),
            if fact.of == Type::Decimal {
                number(&text)
            } else {
                text
            },
        );
    }

    let mut free = bounded(category).to_vec();
    for criterion in file.requires {
        let place = free
            .iter()
            .position(|answer| criterion.answer == answer.as_str() && criterion.is.is_none());
        match place.map(|place| free.remove(place)) {
            Some(answer) => {
                criterion
                    .bounds()
                    .for_each(|(bound, text)| form.push(bound_name(answer, bound), number(text)));
            }
            None if criterion == adult() => form.push("adult", "yes"),
            None => rest.requires.push(criterion),
        }
    }

    for (name, selectors) in ask_form::askable_details() {
        if selectors
            .iter()
            .all(|selector| rest.asks.contains(selector))
        {
            rest.asks.retain(|asked| !selectors.contains(asked));
            form.push("asks", name);
        }
    }
    (form, rest)
}

#[cfg(test)]
mod tests {
    use allod_finance::offer::{Defaults, from_value, write};
    use allod_messages::{Lang, locale::Locale};
    use allod_text::time_text::now;
    use serde_json::json;
    use strum::IntoEnumIterator;

    use super::*;

    #[test]
    fn changing_an_offer_in_the_form_loses_nothing_of_its_file() {
        let night = json!({ "from": "22:00", "to": "06:00", "kwh": "0.120" });
        let weekend = json!({ "days": [6, 7], "kwh": "0.1" });
        let meter = json!({ "hours": "meter", "kwh": "0.15" });
        for (rates, is_shown) in [
            (json!([night]), true),
            (json!([meter]), true),
            (json!([night, weekend]), false),
        ] {
            for locale in Lang::iter().map(Locale::new) {
                let price = json!({
                    "currency": "EUR",
                    "once": "1200.500",
                    "kwh": "0.27",
                    "zone": "UTC",
                    "rates": rates
                });
                let written = json!({
                    "name": "Night", "category": "energy", "areas": ["FR-69", "BE"], "price": price, "keeps": "90d",
                    "valid": locale.day_ahead(9).to_string(), "facts": { "binding_months": 12, "exit_fee": "9.90" },
                    "requires": [adult(), { "answer": "answer/energy/yearly", "min": 2000 },
                        { "answer": "answer/home/area", "is": "FR-69" }],
                    "asks": ["contact/me/name", "contact/me/city"],
                });
                let whole =
                    |file: &Value| write(&from_value(file, now(), &Defaults::default()).unwrap());

                locale.sync_scope(|| {
                    let (sent, rest) = filled(
                        Category::Energy,
                        serde_json::from_value(whole(&written)).unwrap(),
                    );
                    assert_eq!(
                        (rest.energy.is_none(), rest.asks.len(), rest.requires.len()),
                        (is_shown, 1, 1)
                    );
                    assert_eq!(
                        whole(&file(Category::Energy, &sent, rest).unwrap().to_json()),
                        whole(&written)
                    );
                });
            }
        }
    }

    #[test]
    fn a_price_below_one_is_never_read_as_thousands() {
        let read = Locale::new(Lang::English)
            .sync_scope(|| [amount("0,270"), amount("1,270"), rate("1,270")]);
        assert_eq!(read, ["0.270", "1270", "1.270"]);
    }

    #[test]
    fn a_price_has_a_comma_or_a_point_in_either_language() {
        for locale in Lang::iter().map(Locale::new) {
            assert_eq!(
                locale.sync_scope(|| ["15,50", "15.50", "15,50 €"].map(amount)),
                ["15.50"; 3]
            );
        }
    }
}
