//! Tests an offer's criteria against the person's computed answers.

use allod_protocol::{
    model::{
        relay::ComputedAnswer,
        value::{Decimal, Scalar},
    },
    wire::offer::Criterion,
};
use strum::{EnumString, IntoStaticStr};

/// Whether a criterion is met, or why not. All but the first make the offer fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Verdict {
    Met,
    TooLow,
    TooHigh,
    /// The answer is not the one that `is` names.
    Differs,
    /// The person has too little data for the answer.
    Missing,
    /// The answer is an amount in another currency than the offer's.
    OtherCurrency,
    /// This version does not know the answer, or the test does not fit its type.
    Unknown,
}

impl Verdict {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Tests one criterion of an offer whose price is in `currency`.
#[must_use]
pub fn evaluate_criterion(
    criterion: &Criterion,
    currency: &str,
    answers: &[(ComputedAnswer, Option<Scalar>)],
) -> Verdict {
    match check_criterion(criterion, currency, answers) {
        Ok(()) => Verdict::Met,
        Err(verdict) => verdict,
    }
}

/// Tests the person's computed answer against a criterion's `min`, `max` and `is`. The error is the
/// verdict that says why it is not met.
fn check_criterion(
    criterion: &Criterion,
    currency: &str,
    answers: &[(ComputedAnswer, Option<Scalar>)],
) -> Result<(), Verdict> {
    let answer = ComputedAnswer::parse(&criterion.answer).ok_or(Verdict::Unknown)?;
    let value = answers
        .iter()
        .find(|(known, _)| *known == answer)
        .and_then(|(_, value)| value.as_ref())
        .ok_or(Verdict::Missing)?;

    if let Some(min) = criterion.min
        && to_millionths(value, currency)? < min.millionths().ok_or(Verdict::Unknown)?
    {
        return Err(Verdict::TooLow);
    }
    if let Some(max) = criterion.max
        && to_millionths(value, currency)? > max.millionths().ok_or(Verdict::Unknown)?
    {
        return Err(Verdict::TooHigh);
    }

    let is_same = match (value, &criterion.is) {
        (_, None) => true,
        (Scalar::Boolean(value), Some(Scalar::Boolean(expected))) => value == expected,
        // A country includes all its areas.
        (Scalar::Text(area), Some(Scalar::Text(expected)))
            if answer == ComputedAnswer::HomeArea =>
        {
            area == expected || area.split('-').next() == Some(expected)
        }
        (_, Some(expected)) => {
            to_millionths(value, currency)? == to_millionths(expected, currency)?
        }
    };
    if is_same {
        Ok(())
    } else {
        Err(Verdict::Differs)
    }
}

/// A number, or an amount such as `1250 EUR`, in millionths.
fn to_millionths(value: &Scalar, currency: &str) -> Result<i128, Verdict> {
    let number = match value {
        Scalar::Integer(whole) => Some(Decimal::new(*whole, 0)),
        Scalar::Decimal(number) => Some(*number),
        Scalar::Text(text) => match text.split_once(' ') {
            Some((number, unit)) if unit == currency => Decimal::parse(number),
            Some((number, _)) if Decimal::parse(number).is_some() => {
                return Err(Verdict::OtherCurrency);
            }
            _ => None,
        },
        _ => None,
    };
    number.and_then(Decimal::millionths).ok_or(Verdict::Unknown)
}
