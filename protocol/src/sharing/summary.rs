//! Summaries of the person's payments, which an assistant may ask for.
//!
//! Each is one text in a field of the record `summary/payments`, so it is shown and lent like any
//! other field. It exists only while it is asked for or lent, and does not change during that time:
//! a grant is read live, and nothing may leave that the person has not seen.

use crate::{
    model::{
        answer::SOURCE_COMPUTED,
        path::{FieldPath, RecordPath},
        refusal::Refusal,
        value::Value,
    },
    peer::case::Case,
    record::{self, writing::remove_without_digests},
    sharing::{
        ask::Ask,
        grant::{Grant, covers},
    },
    step::{
        command::{AskDirection, AskState, Direction},
        job::Job,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// What a summary is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Summary {
    /// `regular`: the running contracts.
    Regular,
    /// `months`: the spending and income of each recent month.
    Months,
    /// `month_YYYY_MM`: one month's spending by category.
    Month {
        /// From 1900 to 2199.
        year: i16,
        /// From 1 to 12.
        month: i8,
    },
}

impl Summary {
    /// Whether this is the record of the summaries.
    #[must_use]
    pub fn is_record(record: &RecordPath) -> bool {
        (record.kind.as_str(), record.id.as_str()) == ("summary", "payments")
    }

    /// Parses the path of a summary. `None` if the path names no summary.
    #[must_use]
    pub fn from_path(path: &FieldPath) -> Option<Self> {
        if !Self::is_record(&path.record) {
            return None;
        }

        match path.field.as_str() {
            "regular" => Some(Self::Regular),
            "months" => Some(Self::Months),
            name => {
                let (year, month) = name.strip_prefix("month_")?.split_once('_')?;
                let year = year.parse().ok()?;
                let month = month.parse().ok()?;
                let is_month = (1900..2200).contains(&year) && (1..=12).contains(&month);
                (is_month && name == format!("month_{year}_{month:02}"))
                    .then_some(Self::Month { year, month })
            }
        }
    }
}

/// Removes the summaries that no open ask and no open grant covers, and then writes these texts. A
/// summary that is covered, for whichever peer, stays as it is.
#[derive(Debug)]
pub struct RenewSummaries(pub Vec<(FieldPath, Value)>);

impl Task for RenewSummaries {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let record: RecordPath = "summary/payments".parse().expect("it is a path");
        let row = record::find_row(tx, &record)?;
        if row.is_none() && self.0.is_empty() {
            return Ok(());
        }

        let mut asks = Ask::load_all_open(tx)?;
        let mut grants = Grant::load_all_open(tx)?;
        asks.retain(|ask| ask.direction == AskDirection::In && ask.state == AskState::Open);
        grants.retain(|grant| grant.direction == Direction::Given && !grant.is_over());
        let is_free = |path: &FieldPath| {
            let is_asked = asks
                .iter()
                .flat_map(Ask::selectors)
                .any(|selector| selector.covers(path));
            !is_asked && !grants.iter().any(|grant| covers(grant, path))
        };

        for field in row.iter().flat_map(|row| &row.fields) {
            if field.source == SOURCE_COMPUTED && is_free(&record.field(field.name.clone())) {
                remove_without_digests(tx, &record, Some(&field.name))?;
                Job::schedule_reseal(tx, tx.record_tag(&record)[0])?;
            }
        }

        for (path, text) in self.0.into_iter().filter(|(path, _)| is_free(path)) {
            let text = text
                .validated()
                .map_err(|error| Refusal::bad_value(&path.text(), &error))?;
            record::write_field(tx, &path, text, SOURCE_COMPUTED)?;
        }
        Ok(())
    }
}
