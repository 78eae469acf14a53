//! The computed answers that have left, each fixed for its month.
//!
//! The node computes answers, and the engine sees a value only in the step in which it leaves. They
//! are no records, so nothing that writes, removes, imports, searches or exports records reaches
//! them. Lending reads them through [`super::present`] and [`super::at_version`]. An answer's
//! version is its place in the list, which only grows: by seven small entries a month at most,
//! unless the clock is set back and forth.

use serde::{Deserialize, Serialize};

use super::Present;
use crate::{
    model::{
        answer::{Month, MonthlyAnswers},
        codec::Coded,
        market::ComputedAnswer,
        path::Kind,
        refusal::Refusal,
        time::Timestamp,
        value::{Scalar, Value},
    },
    peer::about::is_companys,
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

const ROW: &str = "answers";

/// An answer that has left.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixedAnswer {
    pub answer: ComputedAnswer,
    pub month: Month,
    pub value: Scalar,
    /// When it first left.
    pub at: Timestamp,
}

impl FixedAnswer {
    /// Whether this is that answer in that month. A change of time zone moves a month's end, which
    /// is not compared.
    #[must_use]
    pub fn is(&self, answer: ComputedAnswer, month: Month) -> bool {
        (self.answer, self.month.year, self.month.month) == (answer, month.year, month.month)
    }
}

#[derive(Default, Serialize, Deserialize)]
struct AnswersRow(Vec<FixedAnswer>);

impl Coded for AnswersRow {}

fn all(tx: &Tx<'_>) -> StoreResult<Vec<FixedAnswer>> {
    Ok(tx.get::<AnswersRow>(&Key::meta(ROW))?.unwrap_or_default().0)
}

/// Lists every answer that has left, oldest first.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Vec<FixedAnswer>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Ok(all(tx)?)
    }
}

/// Fixes answers that are about to leave without a grant. Returns the values that may leave.
#[derive(Debug)]
pub struct Fix(pub MonthlyAnswers);

impl Task for Fix {
    type Output = Vec<(ComputedAnswer, Scalar)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        fix(tx, self.0)
    }
}

/// Makes these the answers that are lent from now on. One that has left in that month keeps its
/// value.
pub(crate) fn fix(
    tx: &mut Tx<'_>,
    computed: MonthlyAnswers,
) -> StepResult<Vec<(ComputedAnswer, Scalar)>> {
    let MonthlyAnswers { month, mut values } = computed;
    if values.is_empty() {
        return Ok(values);
    }
    if is_companys(tx)? {
        return Err(Refusal::AnswersOfPersons {}.into());
    }

    let mut fixed = all(tx)?;
    let before = fixed.len();
    for (answer, value) in &mut values {
        if let Some(first) = fixed.iter().find(|one| one.is(*answer, month)) {
            value.clone_from(&first.value);
        }
        if !fixed
            .iter()
            .rfind(|one| one.answer == *answer)
            .is_some_and(|newest| newest.is(*answer, month))
        {
            fixed.push(FixedAnswer {
                answer: *answer,
                month,
                value: value.clone(),
                at: tx.wall(),
            });
        }
    }

    if fixed.len() > before {
        tx.put(&Key::meta(ROW), &AnswersRow(fixed));
    }
    Ok(values)
}

/// The newest value of an answer among those that `is_wanted` accepts, which gets each with its
/// version.
pub(crate) fn newest(
    tx: &Tx<'_>,
    answer: ComputedAnswer,
    is_wanted: impl Fn(&FixedAnswer, u64) -> bool,
) -> StoreResult<Option<Present>> {
    let found = all(tx)?
        .into_iter()
        .zip(1..)
        .filter(|(one, version)| one.answer == answer && is_wanted(one, *version));
    // A holder sees the time of lending. An earlier one would show that somebody else had the
    // answer before.
    Ok(found.last().map(|(one, version)| Present {
        value: Value::Scalar(one.value),
        version,
        at: Timestamp::default(),
    }))
}

/// Whether what was lent at this time is still the answer: its month is not over, and no other
/// value has left since.
pub(crate) fn holds_since(
    tx: &Tx<'_>,
    answer: ComputedAnswer,
    lent_at: Timestamp,
) -> StoreResult<bool> {
    let newest = all(tx)?.into_iter().rfind(|one| one.answer == answer);
    Ok(newest.is_some_and(|one| one.at <= lent_at && tx.wall() < one.month.ends))
}

/// Refuses to write a record that would look like a computed answer.
pub(crate) fn refuse_writing(kind: &Kind) -> Result<(), Refusal> {
    if kind.is_computed() {
        Err(Refusal::AnswersAreComputed {})
    } else {
        Ok(())
    }
}
