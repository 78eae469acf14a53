//! Describes computed answers for people, on the page and in the terminal alike.

use allod_api::value_text;
use allod_protocol::model::{
    relay::{Area, ComputedAnswer},
    value::Scalar,
};
use allod_text::{
    answers::{AGE_BANDS, MONTHLY_MAX, NO_CURRENCY, YEARLY_MAX_KWH},
    json::scalar_to_json,
};
use serde_json::{Value, Value as Json};

use crate::{Lang, Message, Messages, answers, currency::currency_affixes, plain};

/// The end of the ids of an answer's messages, such as `age-band`.
#[must_use]
pub fn id_suffix(answer: ComputedAnswer) -> String {
    answer
        .as_str()
        .trim_start_matches("answer/")
        .replace('/', "-")
}

/// What an answer is about, such as "Electricity used".
#[must_use]
pub fn label(lang: Lang, answer: ComputedAnswer) -> String {
    Messages::of(lang).text(match answer {
        ComputedAnswer::Over18 => "answers-label-age-over-18",
        ComputedAnswer::AgeBand => "answers-label-age-band",
        ComputedAnswer::HomeArea => "answers-label-home-area",
        ComputedAnswer::EnergyYearly => "answers-label-energy-yearly",
        ComputedAnswer::NightShare => "answers-label-energy-night-share",
        ComputedAnswer::SpendMonthly => "answers-label-spend-monthly",
        ComputedAnswer::IncomeMonthly => "answers-label-income-monthly",
    })
}

/// The label for a place where an answer is listed among other data. It adds that the answer is not
/// proven.
#[must_use]
pub fn unproven_label(lang: Lang, answer: ComputedAnswer) -> String {
    Messages::of(lang).text(msg!("answers-unproven-label", label = label(lang, answer)))
}

/// An answer as a sentence names it.
#[must_use]
pub fn mention(lang: Lang, answer: ComputedAnswer) -> String {
    Messages::of(lang).text(msg!("answers-mention", label = label(lang, answer)))
}

/// A value in words, such as "About 3,000 kWh a year". It is plain text, which a screen has to
/// escape.
#[must_use]
pub fn value(lang: Lang, answer: ComputedAnswer, value: &Scalar) -> String {
    json_value(lang, answer, &scalar_to_json(value))
}

/// Like [`value`], for a value as the API gives it. A stranger may send any value, which is then
/// shown as it is.
#[must_use]
pub fn json_value(lang: Lang, answer: ComputedAnswer, value: &Json) -> String {
    if let Some(message) = value_message(lang, answer, value) {
        return Messages::of(lang).text(message);
    }
    match value.as_str() {
        Some(text) => plain(text),
        None => plain(&value.to_string()),
    }
}

/// The message for a value, or `None` if this answer can't have such a value.
fn value_message(lang: Lang, answer: ComputedAnswer, value: &Json) -> Option<Message> {
    Some(match answer {
        ComputedAnswer::Over18 => Message::from(if value.as_bool()? {
            "answers-adult"
        } else {
            "answers-minor"
        }),
        ComputedAnswer::AgeBand => age_band_message(value.as_u64()?)?,
        ComputedAnswer::HomeArea => {
            let area = Area::parse(value.as_str()?)?;
            let (country, start) = area.as_str().split_once('-')?;
            msg!("answers-area", country, start)
        }
        // Zero stands for all that is below half of the step to which an answer is rounded.
        ComputedAnswer::EnergyYearly => match value.as_u64()? {
            0 => msg!("answers-yearly-least", number = 250_u64),
            kwh if kwh == YEARLY_MAX_KWH.unsigned_abs() => {
                msg!("answers-yearly-most", number = kwh)
            }
            kwh => msg!("answers-yearly", number = kwh),
        },
        ComputedAnswer::NightShare => match value.as_u64()? {
            0 => msg!("answers-night-least", number = 5_u64),
            percent => msg!("answers-night", number = percent),
        },
        ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly => {
            monthly_amount_message(lang, answer, value.as_str()?)?
        }
    })
}

/// The message for the band of ages that begins at `lower`.
fn age_band_message(lower: u64) -> Option<Message> {
    let bands = AGE_BANDS.map(|band| u64::from(band.unsigned_abs()));
    let index = bands.iter().position(|band| *band == lower)?;
    Some(match bands.get(index + 1) {
        _ if lower == 0 => "answers-minor".into(),
        Some(next) => msg!("answers-band", number = lower, last = next - 1),
        None => msg!("answers-band-last", number = lower),
    })
}

/// The message for what is spent or earned in a month. `text` has the form `1500 EUR`, and any
/// other gives `None`.
fn monthly_amount_message(lang: Lang, answer: ComputedAnswer, text: &str) -> Option<Message> {
    let (amount, currency) = text.split_once(' ')?;
    if currency.len() != 3 {
        return None;
    }

    // Zero stands for less than half of the rounding step, which is 250 for spending and 500 for
    // income.
    let (id, amount) = match amount.parse::<u64>().ok()? {
        0 if answer == ComputedAnswer::SpendMonthly => ("answers-monthly-least", 125),
        0 => ("answers-monthly-least", 250),
        amount if amount == MONTHLY_MAX.unsigned_abs() => ("answers-monthly-most", amount),
        amount => ("answers-monthly", amount),
    };
    let currency = if currency == NO_CURRENCY {
        ""
    } else {
        currency
    };
    let [before, after] = currency_affixes(lang, currency);
    Some(msg!(id, number = amount, currency, before, after))
}

/// The label and the formatted value of a computed answer. A path that is no known answer is
/// returned with its value as it is.
pub fn describe_answer(lang: Lang, path: &str, value: &Value) -> (String, String) {
    match ComputedAnswer::parse(path) {
        Some(answer) => (
            answers::label(lang, answer),
            answers::json_value(lang, answer, value),
        ),
        None => (plain(path), plain(&value_text(value))),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use strum::IntoEnumIterator;

    use super::*;

    #[test]
    fn values_read_as_words_and_a_strangers_value_as_it_is() {
        for (answer, value, expected) in [
            (ComputedAnswer::Over18, json!(true), "18 or over"),
            (ComputedAnswer::AgeBand, json!(35), "35 to 49 years"),
            (ComputedAnswer::AgeBand, json!(65), "65 years or older"),
            (
                ComputedAnswer::EnergyYearly,
                json!(3_000),
                "About 3,000 kWh a year",
            ),
            (
                ComputedAnswer::SpendMonthly,
                json!("10000 EUR"),
                "About €10,000 a month, or more",
            ),
            (
                ComputedAnswer::SpendMonthly,
                json!("250 XXX"),
                "About 250 a month, in an unknown currency",
            ),
            (
                ComputedAnswer::SpendMonthly,
                json!("0 EUR"),
                "Less than €125 a month",
            ),
            (
                ComputedAnswer::IncomeMonthly,
                json!("0 EUR"),
                "Less than €250 a month",
            ),
            (
                ComputedAnswer::EnergyYearly,
                json!(0),
                "Less than 250 kWh a year",
            ),
            (
                ComputedAnswer::NightShare,
                json!(0),
                "Less than 5% from 22:00 to 06:00",
            ),
            (ComputedAnswer::Over18, json!("proven"), "proven"),
            (ComputedAnswer::AgeBand, json!(41), "41"),
        ] {
            assert_eq!(json_value(Lang::English, answer, &value), expected);
        }
        for answer in ComputedAnswer::iter() {
            let label_id = format!("answers-label-{}", id_suffix(answer));
            assert!(Messages::of(Lang::French).has(&label_id));
        }
    }
}
