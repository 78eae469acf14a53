//! The paths of computed answers, and the month for which their values hold
//! (`docs/protocol/lending.md` §10.6). A computed answer is a rounded value, such as an age band,
//! that a person lends in place of the data behind it.

use serde::{Deserialize, Serialize};

use crate::model::{
    path::{FieldPath, Kind, Selector},
    refusal::Refusal,
    relay::ComputedAnswer,
    time::Timestamp,
    value::Scalar,
};

/// The source of a computed answer, for its owner and for its holders.
pub const SOURCE_COMPUTED: &str = "computed";

/// A calendar month in the person's time zone, which the engine does not know.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Month {
    /// The year of the Gregorian calendar.
    pub year: i16,
    /// From 1 to 12.
    pub month: i8,
    /// When the next month begins.
    pub ends: Timestamp,
}

/// Answers as they were computed for one month.
#[derive(Clone, Debug)]
pub struct MonthlyAnswers {
    /// The month for which the values hold.
    pub month: Month,
    /// Each answer with its value.
    pub values: Vec<(ComputedAnswer, Scalar)>,
    /// Those that come from what the person typed. They follow her corrections within the month.
    pub typed: Vec<ComputedAnswer>,
}

impl Kind {
    /// Whether this is `answer`, the kind in the paths of computed answers. No record can be
    /// written under it.
    #[must_use]
    pub fn is_computed(&self) -> bool {
        self.as_str() == "answer"
    }
}

impl ComputedAnswer {
    /// The computed answer that a path such as `answer/age/band` names, or `None` for any other
    /// path.
    #[must_use]
    pub fn from_path(path: &FieldPath) -> Option<Self> {
        if !path.record.kind.is_computed() {
            return None;
        }
        Self::parse(&path.text())
    }

    /// The answer that a selector names, or `None` if it selects ordinary fields.
    ///
    /// # Errors
    /// The selector is of the kind `answer`, and has a `*` or an unknown name.
    pub fn from_selector(selector: &Selector) -> Result<Option<Self>, Refusal> {
        if !selector.kind().is_computed() {
            return Ok(None);
        }

        match selector {
            Selector::Column { .. } => Err(Refusal::AnswersByName {}),
            Selector::Field(path) => Self::from_path(path)
                .map(Some)
                .ok_or_else(|| Refusal::NoSuchAnswer { path: path.text() }),
        }
    }

    /// The path of this computed answer, such as `answer/age/band`.
    #[must_use]
    pub fn path(self) -> FieldPath {
        self.as_str()
            .parse()
            .expect("the word of each answer is a path, as a test checks")
    }

    /// The selector under which it is asked for and lent.
    #[must_use]
    pub fn selector(self) -> Selector {
        Selector::Field(self.path())
    }

    /// The fields that the person types, and from which it may be computed.
    #[must_use]
    pub const fn typed_sources(self) -> &'static [&'static str] {
        match self {
            Self::Over18 | Self::AgeBand => &["contact/me/birthday"],
            Self::HomeArea => &["contact/me/country", "contact/me/postcode"],
            Self::EnergyYearly => &["preference/energy/yearly_kwh"],
            Self::NightShare | Self::SpendMonthly | Self::IncomeMonthly => &[],
        }
    }

    /// Whether imports change it. Two such values of one month would give away what was imported in
    /// between, so the first one holds for the month.
    #[must_use]
    pub const fn drifts_with_imports(self) -> bool {
        !matches!(self, Self::Over18 | Self::AgeBand | Self::HomeArea)
    }

    /// Whether it is sensitive, so that it needs separate consent and is never part of a quote
    /// request.
    #[must_use]
    pub const fn is_sensitive(self) -> bool {
        matches!(self, Self::IncomeMonthly)
    }
}

/// Whether any of these selectors is of the kind `answer`.
pub fn includes_computed_answer<'s>(selectors: impl IntoIterator<Item = &'s Selector>) -> bool {
    selectors
        .into_iter()
        .any(|selector| selector.kind().is_computed())
}

#[cfg(test)]
mod tests {
    use strum::IntoEnumIterator;

    use super::*;

    #[test]
    fn each_answer_is_named_by_its_path_and_only_income_is_delicate() {
        for answer in ComputedAnswer::iter() {
            assert_eq!(
                ComputedAnswer::from_selector(&answer.selector()),
                Ok(Some(answer))
            );
            assert_eq!(
                answer.selector().is_sensitive(),
                answer == ComputedAnswer::IncomeMonthly
            );
        }

        let named = |text: &str| {
            ComputedAnswer::from_selector(&text.parse().unwrap()).map_err(|refusal| refusal.id())
        };
        assert_eq!(named("contact/me/birthday"), Ok(None));
        assert_eq!(named("answer/*/band"), Err("answers-by-name"));
        assert_eq!(named("answer/age/over-41"), Err("answers-unknown"));
    }
}
