//! An offer's JSON file, as a company or a person writes it (`docs/reference/make-offers.md`).
//!
//! Reading is strict, since a misspelt member would publish another price than its writer meant. A
//! stranger's offer never comes this way: it arrives as [`Offer`], and [`write`] shows whatever it
//! holds.

mod amount;
mod error;
pub mod facts;
mod hours;
mod member;
mod price;
#[cfg(test)]
mod tests;

use std::time::Duration;

use allod_protocol::{
    model::{
        limits::{OFFER_LIFETIME_MAX, SHORT_TEXT_MAX_BYTES},
        path::{FieldPath, Selector},
        postal,
        purpose::Purpose,
        relay::{Area, Category, ComputedAnswer},
        time::Timestamp,
        value::{Scalar, Type, Value},
    },
    sharing::clauses::sets::PREDEFINED,
    wire::{
        extras::WithinLimits,
        offer::{Criterion, Offer, RETENTION_MAX},
    },
};
use allod_text::{
    json::{from_json, scalar_to_json},
    time_text::{self, TimeBound},
};
use jiff::tz::TimeZone;
use serde_json::{Value as Json, json};
use strum::IntoEnumIterator;

use self::member::Member;
pub use self::{
    amount::Amount,
    error::{Fault, OfferError},
    hours::HourRange,
};

/// The largest file. A full offer with generous spacing has a tenth of it.
pub const FILE_MAX_BYTES: usize = 128 * 1024;
/// How long an offer is valid, and how long it keeps what it asks for, if its file does not say.
const DEFAULT_SPAN: Duration = Duration::from_secs(30 * 86_400);
/// The members that a file may have.
pub const MEMBERS: [&str; 11] = [
    "name", "category", "areas", "valid", "price", "requires", "facts", "asks", "purpose", "keeps",
    "terms",
];

/// What applies where the file is silent.
#[derive(Clone, Debug, Default)]
pub struct Defaults {
    /// The quote request's category. Without one, the file must name it.
    pub category: Option<Category>,
    pub areas: Vec<Area>,
    /// The codes of the sets of terms that the company accepts.
    pub terms: Vec<String>,
}

/// Reads a file's bytes as an offer that is issued `now`. The result is within the limits of the
/// wire.
///
/// # Errors
/// An [`OfferError`] that names the first member that is wrong.
pub fn read(bytes: &[u8], now: Timestamp, defaults: &Defaults) -> Result<Offer, OfferError> {
    from_value(&parse(bytes)?, now, defaults)
}

/// Parses a file's bytes as JSON, for a command that passes them to a route.
///
/// # Errors
/// [`Fault::TooLarge`] beyond `FILE_MAX_BYTES`, and [`Fault::Json`] with the line of a syntax
/// error.
pub fn parse(bytes: &[u8]) -> Result<Json, OfferError> {
    if bytes.len() > FILE_MAX_BYTES {
        return Err(OfferError::for_whole_file(Fault::TooLarge, String::new()));
    }
    serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes))
        .map_err(|error| OfferError::for_whole_file(Fault::Json, error.line().to_string()))
}

/// As [`read`], from JSON that is already parsed. A member that is `null` counts as missing.
///
/// # Errors
/// An [`OfferError`] that names the first member that is wrong, or [`Fault::TooLarge`] if the offer
/// exceeds the limits of the wire.
pub fn from_value(json: &Json, now: Timestamp, defaults: &Defaults) -> Result<Offer, OfferError> {
    let file = Member::root(json).require_object(&MEMBERS)?;
    let name = file.required("name")?.read_name()?;
    let price = price::read(file.required("price")?)?;
    let category = match (file.get("category"), defaults.category) {
        (None, Some(category)) => category,
        _ => file
            .required("category")?
            .read_keyword(Category::iter().map(Category::as_str), Category::parse)?,
    };
    let areas = file.read_list("areas", |area| area.parse_text(Fault::Area, Area::parse))?;
    let until = match file.get("valid") {
        Some(valid) => read_valid_until(&valid, now)?,
        None => now.after(DEFAULT_SPAN),
    };
    let requires = file.read_list("requires", |member| read_criterion(member, &price.currency))?;
    let facts = match file.get("facts") {
        Some(facts) => read_facts(facts, category)?,
        None => Vec::new(),
    };
    let asks = file.read_list("asks", |path| {
        path.parse_text(Fault::Path, parse_askable_path)
    })?;
    let purpose = match file.get("purpose") {
        Some(purpose) => purpose.read_keyword(Purpose::all(), |word| Purpose::parse(word).ok())?,
        None => Purpose::parse("CustomerCare").expect("it is a term of the list"),
    };
    let retention = match file.get("keeps") {
        Some(keeps) => keeps.parse_text(Fault::Keeps, parse_retention)?,
        None => DEFAULT_SPAN,
    };
    let terms = file.read_list("terms", read_terms_code)?;

    let offer = Offer {
        name,
        category,
        areas: areas.unwrap_or_else(|| defaults.areas.clone()),
        issued: now,
        until,
        requires: requires.unwrap_or_default(),
        price,
        facts,
        asks: with_address_lines(asks.unwrap_or_default()),
        purpose,
        keeps_s: retention.as_secs(),
        terms: terms.unwrap_or_else(|| defaults.terms.clone()),
    };
    if !offer.is_within_limits() {
        return Err(OfferError::for_whole_file(Fault::TooLarge, String::new()));
    }
    Ok(offer)
}

/// The file of an offer with a single payment, as `--price AMOUNT` makes it. A caller may add
/// members such as `asks` and `valid`, and then reads it with [`from_value`].
#[must_use]
pub fn single_payment_file(name: &str, price: &Amount) -> Json {
    json!({ "name": name, "price": { "currency": price.currency, "once": price.format_number() } })
}

/// Converts an offer to the JSON of its file. `valid` is written as the time of its end, and
/// `keeps` in the largest unit that divides it.
#[must_use]
pub fn write(offer: &Offer) -> Json {
    let facts: Json = offer
        .facts
        .iter()
        .map(|(name, value)| (name.clone(), scalar_to_json(value)))
        .collect();
    let units = [(365 * 86_400, 'y'), (86_400, 'd'), (3_600, 'h'), (60, 'm')];
    let (seconds, unit) = units
        .into_iter()
        .find(|(seconds, _)| offer.keeps_s.is_multiple_of(*seconds))
        .unwrap_or((1, 's'));

    json!({
        "name": offer.name,
        "category": offer.category.as_str(),
        "areas": offer.areas.iter().map(Area::as_str).collect::<Json>(),
        "valid": time_text::rfc3339(offer.until),
        "price": price::write(&offer.price),
        "requires": offer.requires.iter().map(criterion_to_json).collect::<Json>(),
        "facts": facts,
        "asks": offer.asks.iter().map(FieldPath::text).collect::<Json>(),
        "purpose": offer.purpose.as_str(),
        "keeps": format!("{}{unit}", offer.keeps_s / seconds),
        "terms": offer.terms,
    })
}

fn criterion_to_json(criterion: &Criterion) -> Json {
    without_nulls(json!({
        "answer": criterion.answer,
        "min": criterion.min.map(|min| min.to_string()),
        "max": criterion.max.map(|max| max.to_string()),
        "is": criterion.is.as_ref().map(scalar_to_json),
    }))
}

fn without_nulls(mut object: Json) -> Json {
    if let Some(members) = object.as_object_mut() {
        members.retain(|_, value| !value.is_null());
    }
    object
}

/// Reads the member `valid` as the time at which the offer ends. It may be a duration, a date or a
/// time, and must lie in the future and within an offer's longest lifetime.
fn read_valid_until(valid: &Member<'_>, now: Timestamp) -> Result<Timestamp, OfferError> {
    let is_allowed = |until: &Timestamp| *until > now && until.since(now) <= OFFER_LIFETIME_MAX;
    valid.parse_text(Fault::Valid, |text| {
        time_text::parse_time(text, TimeBound::Until, now, &TimeZone::system()).filter(is_allowed)
    })
}

fn parse_retention(text: &str) -> Option<Duration> {
    time_text::parse_duration(text).filter(|span| !span.is_zero() && *span <= RETENTION_MAX)
}

/// Parses the path of a field that an offer may ask for: a known computed answer, or a field of any
/// kind that is not reserved.
fn parse_askable_path(text: &str) -> Option<FieldPath> {
    let path: FieldPath = text.parse().ok()?;
    let is_askable = if path.record.kind.as_str() == "answer" {
        ComputedAnswer::parse(text).is_some()
    } else {
        !path.record.kind.is_reserved()
    };
    is_askable.then_some(path)
}

/// Makes each address whole, as in any other request. `contact/me/address` stands for the lines of
/// the home address.
fn with_address_lines(asks: Vec<FieldPath>) -> Vec<FieldPath> {
    let named = Vec::from_iter(asks.into_iter().map(Selector::Field));
    let asked = postal::widen(&postal::expand_whole(&named, &postal::own_selectors()));
    let fields = asked.into_iter().filter_map(|selector| match selector {
        Selector::Field(path) => Some(path),
        Selector::Column { .. } => None,
    });
    fields.collect()
}

/// Reads the code of a predefined set of terms in any case, and returns its standard spelling.
fn read_terms_code(code: Member<'_>) -> Result<String, OfferError> {
    let codes = PREDEFINED.map(|(code, _)| code);
    code.read_keyword(codes, |typed| {
        codes
            .iter()
            .find(|code| code.eq_ignore_ascii_case(typed))
            .map(|code| (*code).to_owned())
    })
}

/// Reads one item of `requires`: a condition on a computed answer about the person, with a range or
/// an exact value. Amounts may name `currency`, which is the price's. A criterion that nobody could
/// meet is refused.
fn read_criterion(member: Member<'_>, currency: &str) -> Result<Criterion, OfferError> {
    let member = member.require_object(&["answer", "min", "max", "is"])?;
    let names = ComputedAnswer::iter().map(ComputedAnswer::as_str);
    let answer = member
        .required("answer")?
        .read_keyword(names, ComputedAnswer::parse)?;

    // An amount is always in the currency of the price.
    let read_number = |number: Member<'_>| match number.json.as_str().and_then(Amount::parse) {
        Some(amount) if amount.currency == currency => Ok(amount.to_decimal()),
        _ => number.read_number(),
    };
    let read_exact = |value: Member<'_>| match answer {
        ComputedAnswer::Over18 => value
            .json
            .as_bool()
            .map(Scalar::Boolean)
            .ok_or_else(|| value.error(Fault::Boolean)),
        ComputedAnswer::HomeArea => value
            .parse_text(Fault::Area, Area::parse)
            .map(|area| Scalar::Text(area.to_string())),
        _ => read_number(value).map(Scalar::Decimal),
    };
    let min = member.get("min").map(read_number).transpose()?;
    let max = member.get("max").map(read_number).transpose()?;
    let is = member.get("is").map(read_exact).transpose()?;

    let has_order = !matches!(answer, ComputedAnswer::Over18 | ComputedAnswer::HomeArea);
    let can_be_met = match (min, max) {
        (None, None) => is.is_some(),
        (Some(min), Some(max)) => has_order && min.millionths() <= max.millionths(),
        _ => has_order,
    };
    if !can_be_met {
        return Err(member.error(Fault::Criterion));
    }
    Ok(Criterion {
        answer: answer.as_str().to_owned(),
        min,
        max,
        is,
    })
}

/// Reads the member `facts`, which holds the company's claims by which offers of this `category`
/// are compared. Each must be known for the category and have its type. They are returned sorted by
/// name.
fn read_facts(member: Member<'_>, category: Category) -> Result<Vec<(String, Scalar)>, OfferError> {
    let known = facts::for_category(category);
    let names: Vec<_> = known.iter().map(|fact| fact.name.as_str()).collect();
    let member = member.require_object(&names)?;

    let mut values = Vec::new();
    for fact in known {
        let Some(value) = member.get(&fact.name) else {
            continue;
        };
        let scalar = match (fact.of, from_json(fact.of, value.json)) {
            (Type::Decimal, _) => Scalar::Decimal(value.read_number()?),
            (Type::Integer, Ok(Value::Scalar(Scalar::Integer(whole @ 0..1_000_000_000)))) => {
                Scalar::Integer(whole)
            }
            (Type::Integer, _) => return Err(value.error(Fault::Integer)),
            (Type::Boolean, Ok(Value::Scalar(boolean))) => boolean,
            (Type::Boolean, _) => return Err(value.error(Fault::Boolean)),
            _ => Scalar::Text(value.read_line(SHORT_TEXT_MAX_BYTES)?),
        };
        values.push((fact.name.clone(), scalar));
    }

    values.sort_by(|(left, _), (right, _)| left.cmp(right));
    Ok(values)
}
