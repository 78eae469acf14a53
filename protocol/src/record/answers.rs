//! The computed answers that were disclosed (`docs/protocol/lending.md` §10.6). One that comes from
//! imports is fixed for its month, and one that comes from a typed field follows its corrections.
//!
//! The node computes answers, and the engine sees a value only in the step that discloses it. They
//! are not records, so nothing that writes, removes, imports, searches or exports records reaches
//! them. Lending reads them through [`super::current_value`] and `value_at_version`. An answer's
//! version is its position in the list, which only grows: by seven small entries a month at most,
//! unless the person corrects a source or the clock is set back and forth.

use serde::{Deserialize, Serialize};

use super::VersionedValue;
use crate::{
    model::{
        answer::{Month, MonthlyAnswers},
        codec::Coded,
        path::Kind,
        refusal::Refusal,
        relay::ComputedAnswer,
        time::Timestamp,
        value::{Scalar, Value},
    },
    peer::subject::is_company,
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

const ROW: &str = "answers";

/// An answer that was disclosed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixedAnswer {
    /// Which answer it is.
    pub answer: ComputedAnswer,
    /// The month for which it holds.
    pub month: Month,
    /// Its value.
    pub value: Scalar,
    /// When it was first disclosed.
    pub at: Timestamp,
}

impl FixedAnswer {
    /// Whether this is the disclosed value of `answer` for the calendar month `month`. The month's
    /// end is not compared, since a change of time zone moves it.
    #[must_use]
    pub fn is_for(&self, answer: ComputedAnswer, month: Month) -> bool {
        self.answer == answer && self.month.year == month.year && self.month.month == month.month
    }
}

#[derive(Default, Serialize, Deserialize)]
struct AnswersRow(Vec<FixedAnswer>);

impl Coded for AnswersRow {}

/// Loads every computed answer that was disclosed, oldest first.
fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<FixedAnswer>> {
    let AnswersRow(answers) = tx.get(&Key::meta(ROW))?.unwrap_or_default();
    Ok(answers)
}

/// Lists every answer that was disclosed, oldest first.
#[derive(Debug)]
pub struct ListFixedAnswers;

impl Task for ListFixedAnswers {
    type Output = Vec<FixedAnswer>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Ok(load_all(tx)?)
    }
}

/// Stores computed answers that are about to be disclosed without a grant, so that they keep their
/// value for the month. Returns the values that may be disclosed.
#[derive(Debug)]
pub struct PinAnswers(pub MonthlyAnswers);

impl Task for PinAnswers {
    type Output = Vec<(ComputedAnswer, Scalar)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        fix_for_month(tx, self.0)
    }
}

/// Stores freshly computed answers as the ones that are lent from now on, and returns the values
/// that may be disclosed. An answer that was already disclosed in that month keeps its value, unless
/// it comes from typed fields. Refuses in a company's home.
pub(crate) fn fix_for_month(
    tx: &mut Tx<'_>,
    computed: MonthlyAnswers,
) -> StepResult<Vec<(ComputedAnswer, Scalar)>> {
    let MonthlyAnswers {
        month,
        mut values,
        typed,
    } = computed;
    if values.is_empty() {
        return Ok(values);
    }
    if is_company(tx)? {
        return Err(Refusal::AnswersOfPersons {}.into());
    }

    let mut fixed = load_all(tx)?;
    let count_before = fixed.len();
    for (answer, value) in &mut values {
        let disclosed = fixed.iter().rfind(|earlier| earlier.is_for(*answer, month));
        if let Some(disclosed) = disclosed.filter(|_| !typed.contains(answer)) {
            value.clone_from(&disclosed.value);
        }

        let latest = fixed.iter().rfind(|earlier| earlier.answer == *answer);
        if !latest.is_some_and(|latest| latest.is_for(*answer, month) && latest.value == *value) {
            fixed.push(FixedAnswer {
                answer: *answer,
                month,
                value: value.clone(),
                at: tx.wall(),
            });
        }
    }

    if fixed.len() > count_before {
        tx.put(&Key::meta(ROW), &AnswersRow(fixed));
    }
    Ok(values)
}

/// Returns the newest disclosed value of a computed answer that `matches` accepts. `matches` gets
/// each value with its version, which is its position in the list, counted from 1.
pub(crate) fn find_newest(
    tx: &Tx<'_>,
    answer: ComputedAnswer,
    matches: impl Fn(&FixedAnswer, u64) -> bool,
) -> StoreResult<Option<VersionedValue>> {
    let found = load_all(tx)?
        .into_iter()
        .zip(1..)
        .filter(|(fixed, version)| fixed.answer == answer && matches(fixed, *version));
    // The time is left at zero, so that a holder sees the time of lending. An earlier time would
    // show that somebody else had the answer before.
    Ok(found.last().map(|(fixed, version)| VersionedValue {
        value: Value::Scalar(fixed.value),
        version,
        at: Timestamp::default(),
    }))
}

/// Whether the value of a computed answer that was lent at `lent_at` is still current: its month is
/// not over, no other value was disclosed since, and the person has not corrected its source.
pub(crate) fn is_unchanged_since(
    tx: &Tx<'_>,
    answer: ComputedAnswer,
    lent_at: Timestamp,
) -> StoreResult<bool> {
    for source in answer.typed_sources() {
        let path = source.parse().expect("each source is a path");
        let is_corrected = match super::current_value(tx, &path)? {
            Some(current) => current.at > lent_at,
            None => !answer.drifts_with_imports(),
        };
        if is_corrected {
            return Ok(false);
        }
    }

    let newest = load_all(tx)?
        .into_iter()
        .rfind(|fixed| fixed.answer == answer);
    Ok(newest.is_some_and(|fixed| fixed.at <= lent_at && tx.wall() < fixed.month.ends))
}

/// Refuses to write a record that would look like a computed answer.
pub fn reject_computed_kind(kind: &Kind) -> Result<(), Refusal> {
    if kind.is_computed() {
        Err(Refusal::AnswersAreComputed {})
    } else {
        Ok(())
    }
}
