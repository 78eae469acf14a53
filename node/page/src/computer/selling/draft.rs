//! Turns the form of an offer into the offer's file, and a file back into the form.
//!
//! A file can say more than the form. When such an offer is changed, those parts stay as they are.

use allod_formats::offer::{HourRange, facts};
use allod_messages::{Lang, answers, selling, typed};
use allod_protocol::model::{
    market::{Category, ComputedAnswer},
    value::Type,
};
use serde_json::{Value, json};

use crate::framework::{FormData, Locale, ask_form, time};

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
    if category == Category::Energy { &BOUNDED } else { &BOUNDED[..3] }
}

/// The name of the form's control for one bound of an answer.
pub fn bound_name(answer: ComputedAnswer, bound: &str) -> String {
    format!("{}-{bound}", answers::key(answer))
}

/// The parts of a file that the form does not show.
#[derive(Default)]
pub struct Rest {
    asks: Vec<Value>,
    requires: Vec<Value>,
    /// `kwh`, `zone` and `rates`, if the form can't hold them.
    pub energy: Option<Value>,
}

impl Rest {
    pub fn is_empty(&self) -> bool {
        self.asks.is_empty() && self.requires.is_empty() && self.energy.is_none()
    }
}

/// The file that a form describes. It is the route that checks it.
///
/// # Errors
/// The off-peak hours can't be read.
pub fn file(locale: &Locale, category: Category, sent: &FormData, rest: &Rest) -> Result<Value, BadHours> {
    let number = |name: &str| sent.some(name).map(|text| number(text, locale.lang()));
    let mut price = json!({
        "currency": sent.one("price-currency"), "once": number("price-once"), "monthly": number("price-monthly"),
        "kwh": number("price-kwh"),
    });
    if let Some(energy) = &rest.energy {
        ["kwh", "zone", "rates"].into_iter().for_each(|name| price[name] = energy[name].clone());
    } else if number("price-rates").is_some() || sent.some("hours").is_some() {
        price["rates"] = rates(sent.some("hours"), number("price-rates"))?;
        price["zone"] = sent.one("price-zone").into();
    }
    let fact = |fact: &facts::Fact| {
        let text = sent.some(&format!("facts-{}", fact.name))?;
        let value = match fact.of {
            Type::Boolean => json!(text == "true"),
            Type::Integer => {
                let written = self::number(text, locale.lang());
                written.parse::<u64>().map_or(json!(written), Value::from)
            }
            Type::Decimal => json!(self::number(text, locale.lang())),
            _ => json!(text),
        };
        Some((fact.name.clone(), value))
    };
    let bounds = bounded(category).iter().filter_map(|answer| {
        let [min, max] = ["min", "max"].map(|bound| number(&bound_name(*answer, bound)));
        (min.is_some() || max.is_some()).then(|| json!({ "answer": answer.as_str(), "min": min, "max": max }))
    });
    let requires = sent.some("adult").map(|_| adult()).into_iter().chain(bounds).chain(rest.requires.iter().cloned());
    let ticked = ask_form::offered().into_iter().filter(|(name, _)| sent.all("asks").contains(&name.as_str()));
    let asks = ticked.flat_map(|(_, selectors)| selectors).map(Value::from).chain(rest.asks.iter().cloned());
    let areas = sent.some("areas").map(|text| Vec::from_iter(text.split([',', ';', ' ']).filter(|a| !a.is_empty())));
    Ok(json!({
        "name": sent.some("name"), "category": category.as_str(), "areas": areas, "valid": sent.some("valid"),
        "price": price, "requires": Vec::from_iter(requires),
        "facts": facts::of(category).iter().filter_map(fact).collect::<serde_json::Map<_, _>>(),
        "asks": Vec::from_iter(asks), "purpose": sent.some("purpose"), "keeps": sent.some("keeps"),
    }))
}

/// Off-peak hours that are no ranges of times.
#[derive(Debug)]
pub struct BadHours;

fn rates(hours: Option<&str>, kwh: Option<String>) -> Result<Value, BadHours> {
    let Some(hours) = hours else { return Ok(json!([{ "hours": "meter", "kwh": kwh }])) };
    let rate = |range: HourRange| {
        let text = range.to_string();
        let (from, to) = text.split_once('-').unwrap_or_default();
        json!({ "from": from, "to": to, "kwh": kwh })
    };
    Ok(HourRange::parse_all(hours).ok_or(BadHours)?.into_iter().map(rate).collect())
}

fn adult() -> Value {
    json!({ "answer": ComputedAnswer::Over18.as_str(), "is": true })
}

/// A typed number as the file writes it. In either language `0,270` is less than one.
fn number(text: &str, lang: Lang) -> String {
    let small = text.strip_prefix("0,").map(|decimals| format!("0.{decimals}"));
    small.or_else(|| typed::written(Type::Decimal, text, lang)).unwrap_or_else(|| text.to_owned())
}

/// The form as it is filled in for this file, and what it leaves out.
pub fn filled(locale: &Locale, category: Category, file: &Value) -> (FormData, Rest) {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let number = |value: &Value| text(value).replace('.', if locale.lang() == Lang::French { "," } else { "." });
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let (price, mut rest) = (&file["price"], Rest { asks: list(&file["asks"]), ..Rest::default() });
    let mut pairs = Vec::from(["name", "purpose", "keeps"].map(|name| (name.to_owned(), text(&file[name]))));
    let mut set = |name: &str, value: String| pairs.push((name.to_owned(), value));
    set("areas", Vec::from_iter(list(&file["areas"]).iter().map(text)).join(", "));
    let last_day = time(&text(&file["valid"])).and_then(|until| locale.local_date(until));
    set("valid", last_day.map(|day| day.to_string()).unwrap_or_default());
    set("price-currency", text(&price["currency"]));
    for name in ["once", "monthly", "kwh"].into_iter().filter(|name| !price[name].is_null()) {
        set(&format!("price-{name}"), selling::amount(locale.lang(), &text(&price[name])));
    }
    let rates = list(&price["rates"]);
    let ranges = rates.iter().map(|rate| Some(format!("{}-{}", rate["from"].as_str()?, rate["to"].as_str()?)));
    let hours = ranges.collect::<Option<Vec<_>>>().map(|ranges| ranges.join(", "));
    let kwh = rates.first().map(|first| text(&first["kwh"]));
    let is_shown = rates.is_empty() || self::rates(hours.as_deref(), kwh).is_ok_and(|same| same == price["rates"]);
    if !is_shown || category != Category::Energy && !price["kwh"].is_null() {
        rest.energy = Some(price.clone());
    } else if let Some(first) = rates.first() {
        set("price-rates", number(&first["kwh"]));
        set("hours", hours.unwrap_or_default());
        set("price-zone", text(&price["zone"]));
    }
    for fact in facts::of(category).iter().filter(|fact| !file["facts"][&fact.name].is_null()) {
        let value = &file["facts"][&fact.name];
        set(&format!("facts-{}", fact.name), if fact.of == Type::Decimal { number(value) } else { text(value) });
    }
    let mut free = bounded(category).to_vec();
    for criterion in list(&file["requires"]) {
        let place = free.iter().position(|answer| criterion["answer"] == answer.as_str() && criterion["is"].is_null());
        match place.map(|place| free.remove(place)) {
            Some(answer) => (["min", "max"].into_iter().filter(|bound| !criterion[bound].is_null()))
                .for_each(|bound| set(&bound_name(answer, bound), number(&criterion[bound]))),
            None if criterion == adult() => set("adult", "yes".to_owned()),
            None => rest.requires.push(criterion),
        }
    }
    for (name, selectors) in ask_form::offered() {
        if selectors.iter().all(|selector| rest.asks.iter().any(|asked| asked == selector)) {
            rest.asks.retain(|asked| selectors.iter().all(|selector| asked != selector));
            set("asks", name);
        }
    }
    (FormData::of(&Vec::from_iter(pairs.iter().map(|(name, value)| (name.as_str(), value.as_str())))), rest)
}

#[cfg(test)]
mod tests {
    use allod_formats::{
        offer::{Defaults, from_value, write},
        time_text::now,
    };

    use super::*;

    #[test]
    fn changing_an_offer_in_the_form_loses_nothing_of_its_file() {
        let night = json!({ "from": "22:00", "to": "06:00", "kwh": "0.120" });
        let (weekend, meter) = (json!({ "days": [6, 7], "kwh": "0.1" }), json!({ "hours": "meter", "kwh": "0.15" }));
        for (rates, is_shown) in [(json!([night]), true), (json!([meter]), true), (json!([night, weekend]), false)] {
            for locale in Lang::ALL.map(Locale::new) {
                let price =
                    json!({ "currency": "EUR", "once": "1200.500", "kwh": "0.27", "zone": "UTC", "rates": rates });
                let written = json!({
                    "name": "Night", "category": "energy", "areas": ["FR-69", "BE"], "price": price, "keeps": "90d",
                    "valid": locale.day_ahead(9).to_string(), "facts": { "binding_months": 12, "exit_fee": "9.90" },
                    "requires": [adult(), { "answer": "answer/energy/yearly", "min": 2000 },
                        { "answer": "answer/home/area", "is": "FR-69" }],
                    "asks": ["contact/me/name", "contact/me/city"],
                });
                let whole = |file: &Value| write(&from_value(file, now(), &Defaults::default()).unwrap());
                let (sent, rest) = filled(&locale, Category::Energy, &whole(&written));
                assert_eq!((rest.energy.is_none(), rest.asks.len(), rest.requires.len()), (is_shown, 1, 1));
                assert_eq!(whole(&file(&locale, Category::Energy, &sent, &rest).unwrap()), whole(&written));
            }
        }
    }

    #[test]
    fn a_price_below_one_is_never_read_as_thousands() {
        assert_eq!([number("0,270", Lang::English), number("1,270", Lang::English)], ["0.270", "1270"]);
    }
}
