//! The member `price` of an offer's file.

use allod_protocol::{
    model::value::Decimal,
    wire::offer::{Hours, Price, Rate},
};
use allod_text::time_text;
use serde_json::{Value as Json, json};

use super::{
    amount::parse_currency,
    error::{Fault, OfferError},
    hours::{format_minute_of_day, parse_minute_of_day},
    member::Member,
};

/// Reads the member `price` of an offer's file. It needs a currency and at least one amount. Rates
/// for certain hours also need a base price `kwh` and a time zone.
pub(super) fn read(price: Member<'_>) -> Result<Price, OfferError> {
    let price = price.require_object(&["currency", "once", "monthly", "kwh", "zone", "rates"])?;
    let code = price
        .required("currency")?
        .parse_text(Fault::Currency, parse_currency)?;
    let read_amount = |name| {
        price
            .get(name)
            .map(|amount| amount.read_number())
            .transpose()
    };
    let once = read_amount("once")?;
    let monthly = read_amount("monthly")?;
    let kwh = read_amount("kwh")?;
    let rates = price.read_list("rates", read_rate)?.unwrap_or_default();
    let zone_name = |name: &str| Some(time_text::find_zone(name)?.iana_name()?.to_owned());
    let zone = price
        .get("zone")
        .map(|zone| zone.parse_text(Fault::Zone, zone_name))
        .transpose()?;

    if !rates.is_empty() {
        price.required("kwh")?;
        price.required("zone")?;
    }
    if once.or(monthly).or(kwh).is_none() {
        return Err(price.error(Fault::NoAmount));
    }

    let zero = Decimal::new(0, 0);
    Ok(Price {
        currency: code,
        once: once.unwrap_or(zero),
        monthly: monthly.unwrap_or(zero),
        kwh,
        zone: match zone {
            Some(zone) if !rates.is_empty() => zone,
            _ => String::new(),
        },
        rates,
    })
}

/// Reads one rate: a price per kWh for a range of the day or for the meter's off-peak hours, and
/// perhaps only on certain weekdays. The weekdays 1 to 7 become the bits 0 to 6. A rate with only
/// `days` covers those whole days.
fn read_rate(rate: Member<'_>) -> Result<Rate, OfferError> {
    let rate = rate.require_object(&["from", "to", "hours", "days", "kwh"])?;
    let minute = |name| {
        rate.required(name)?
            .parse_text(Fault::Time, parse_minute_of_day)
    };
    let read_day_bit = |day: Member<'_>| match day.json.as_u64() {
        Some(number @ 1..=7) => Ok(1_u8 << (number - 1)),
        _ => Err(day.error(Fault::Days)),
    };
    let days = rate
        .read_list("days", read_day_bit)?
        .map(|days| days.into_iter().sum::<u8>());
    if days == Some(0) {
        return Err(rate.required("days")?.error(Fault::Days));
    }

    let hours = match (rate.get("hours"), rate.get("from").or(rate.get("to"))) {
        (Some(_), Some(_)) => return Err(rate.error(Fault::Hours)),
        (Some(hours), None) => {
            hours.read_keyword(["meter"], |word| (word == "meter").then_some(Hours::Meter))?
        }
        (None, None) if days.is_some() => Hours::Between {
            from_minute: 0,
            to_minute: 0,
        },
        (None, _) => Hours::Between {
            from_minute: minute("from")?,
            to_minute: minute("to")?,
        },
    };

    Ok(Rate {
        hours,
        days: days.unwrap_or(Rate::EVERY_DAY),
        kwh: rate.required("kwh")?.read_number()?,
    })
}

/// Converts a price to the member `price` of an offer's file.
pub(super) fn write(price: &Price) -> Json {
    let mut written = json!({
        "currency": price.currency,
        "once": price.once.to_string(),
        "monthly": price.monthly.to_string(),
    });
    if let Some(kwh) = price.kwh {
        written["kwh"] = kwh.to_string().into();
    }
    if !price.rates.is_empty() {
        written["zone"] = price.zone.clone().into();
        written["rates"] = price.rates.iter().map(write_rate).collect();
    }
    written
}

/// Converts a rate to its JSON in an offer's file. `days` is left out if the rate applies every
/// day.
fn write_rate(rate: &Rate) -> Json {
    let mut written = match rate.hours {
        Hours::Between {
            from_minute,
            to_minute,
        } => {
            json!({ "from": format_minute_of_day(from_minute), "to": format_minute_of_day(to_minute) })
        }
        Hours::Meter => json!({ "hours": "meter" }),
    };
    if rate.days != Rate::EVERY_DAY {
        written["days"] = (1..=7_u8)
            .filter(|day| rate.days & (1 << (day - 1)) != 0)
            .collect();
    }
    written["kwh"] = rate.kwh.to_string().into();
    written
}
