//! The oracle for one customer: what they have lent, and what the company has been seen to know of
//! it.
//!
//! Each loan is one field. Its text names the customer, the loan and the version, so any copy can
//! be judged by itself.

use std::collections::BTreeSet;

use crate::real::Findings;

/// How far a loan is. It only moves on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Lent,
    Revoked,
    /// A gateway has shown it, and later answered without it.
    Dropped,
    /// The customer has been told that no copy is left.
    Purged,
}

#[derive(Clone, Debug)]
pub struct Loan {
    pub grant: String,
    pub stage: Stage,
    /// The newest version that the customer wrote, from 1.
    pub version: u64,
    /// The newest version that any gateway has shown, or 0.
    pub shown: u64,
    /// Whether the random workload must not revoke it.
    pub is_reserved: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Ledger {
    pub customer: usize,
    pub loans: Vec<Loan>,
    /// The numbers of the invoices that a gateway acknowledged.
    pub invoices: Vec<u64>,
}

impl Ledger {
    pub fn text(&self, loan: usize, version: u64) -> String {
        format!("c{}-l{loan}-v{version}", self.customer)
    }

    /// What the company must hold once all is delivered.
    pub fn lent(&self) -> BTreeSet<String> {
        let lent = self
            .loans
            .iter()
            .enumerate()
            .filter(|(_, loan)| loan.stage == Stage::Lent);
        lent.map(|(number, loan)| self.text(number, loan.version))
            .collect()
    }

    /// Judges a gateway's answer, and notes it. `before` is this ledger as it was when the call
    /// began.
    pub fn note_answer(&mut self, before: &Self, texts: &BTreeSet<String>) -> Findings {
        let mut findings = Findings::new();
        let mut known = 0;
        for number in 0..self.loans.len() {
            let version = self.version_among(number, texts);
            let name = format!("c{}-l{number}", self.customer);
            let (stage, shown) = before
                .loans
                .get(number)
                .map_or((Stage::Lent, 0), |loan| (loan.stage, loan.shown));
            let loan = &mut self.loans[number];
            match version {
                Some(_) if stage >= Stage::Dropped => {
                    findings.push(format!("{name} was {stage:?}, and is shown again"))
                }
                Some(version) if version < shown => {
                    findings.push(format!("{name} went from v{shown} to v{version}"))
                }
                Some(version) => loan.shown = loan.shown.max(version),
                None if shown == 0 => {}
                None if loan.stage == Stage::Lent => {
                    findings.push(format!("{name} is lent, was shown, and is lost"))
                }
                None => loan.stage = loan.stage.max(Stage::Dropped),
            }
            known += usize::from(version.is_some());
        }

        if known != texts.len() {
            findings.push(format!(
                "c{} is shown with what they did not lend: {texts:?}",
                self.customer
            ));
        }
        findings
    }

    /// Judges the texts of the mirror, which was read after this ledger.
    pub fn judge_mirror(&self, texts: &BTreeSet<String>) -> Findings {
        let purged =
            (0..self.loans.len()).filter(|number| self.loans[*number].stage == Stage::Purged);
        let kept = purged.filter(|number| self.version_among(*number, texts).is_some());
        kept.map(|number| {
            format!(
                "the purge of c{}-l{number} is confirmed, and the mirror has it",
                self.customer
            )
        })
        .collect()
    }

    fn version_among(&self, loan: usize, texts: &BTreeSet<String>) -> Option<u64> {
        let start = format!("c{}-l{loan}-v", self.customer);
        texts
            .range(start.clone()..)
            .next()?
            .strip_prefix(&start)?
            .parse()
            .ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(texts: &[&str]) -> BTreeSet<String> {
        texts.iter().map(|text| (*text).to_owned()).collect()
    }

    fn ledger(stage: Stage, shown: u64) -> Ledger {
        let loan = Loan {
            grant: String::new(),
            stage,
            version: 3,
            shown,
            is_reserved: false,
        };
        Ledger {
            customer: 7,
            loans: vec![loan],
            invoices: Vec::new(),
        }
    }

    #[test]
    fn an_answer_may_lag_behind_the_customer_but_not_behind_an_earlier_answer() {
        let cases: [(Stage, u64, &[&str], usize); 9] = [
            (Stage::Lent, 0, &[], 0),
            (Stage::Lent, 2, &["c7-l0-v2"], 0),
            (Stage::Revoked, 2, &["c7-l0-v3"], 0),
            (Stage::Revoked, 2, &[], 0),
            (Stage::Lent, 2, &["c7-l0-v1"], 1),
            (Stage::Lent, 2, &[], 1),
            (Stage::Dropped, 2, &["c7-l0-v2"], 1),
            (Stage::Purged, 0, &["c7-l0-v3"], 1),
            (Stage::Lent, 2, &["c7-l0-v2", "c8-l0-v1"], 1),
        ];
        for (stage, shown, answer, found) in cases {
            let findings = ledger(stage, shown).note_answer(&ledger(stage, shown), &texts(answer));
            assert_eq!(
                findings.len(),
                found,
                "{stage:?}, {shown}, {answer:?}: {findings:?}"
            );
        }
    }

    #[test]
    fn each_answer_raises_what_the_next_must_show() {
        let mut ledger = ledger(Stage::Revoked, 0);
        let answers: [&[&str]; 4] = [&["c7-l0-v3"], &["c7-l0-v2"], &[], &["c7-l0-v3"]];
        assert_eq!(
            answers.map(|answer| ledger.note_answer(&ledger.clone(), &texts(answer)).len()),
            [0, 1, 0, 1]
        );
    }

    #[test]
    fn the_mirror_may_hold_what_is_revoked_until_the_purge_is_confirmed() {
        let mirror = texts(&["c1-l0-v1", "c7-l0-v1"]);
        assert_eq!(
            [Stage::Dropped, Stage::Purged]
                .map(|stage| ledger(stage, 1).judge_mirror(&mirror).len()),
            [0, 1]
        );
    }
}
