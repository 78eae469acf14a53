//! Reads each distinct label once, since most payments repeat an earlier one's with another date or
//! reference.

use std::{collections::HashMap, sync::Arc};

use allod_formats::payee::{Guess, Payee, Texts, means::Means};

use super::{
    label::{self, Label},
    owner::Owner,
};

/// The most labels that are remembered, and the most bytes of each. Others are read again each
/// time.
const REMEMBERED_MAX: usize = 30_000;
const PATTERN_MAX_BYTES: usize = 400;

/// All that was read from the texts of a payment.
#[derive(Clone)]
pub(super) struct Reading {
    pub(super) label: Arc<Label>,
    pub(super) payee: Option<Arc<Payee>>,
    pub(super) category: &'static str,
    pub(super) paid_by: Option<Means>,
    /// The file's own category says that the money stayed with its owner.
    pub(super) is_filed_as_savings: bool,
}

/// The labels that were parsed so far, by their pattern without dates and references.
#[derive(Default)]
pub(super) struct Labels {
    readings: HashMap<Box<[u8]>, Reading>,
    /// The one payee for each key.
    payees: HashMap<String, Arc<Payee>>,
    /// A buffer that is reused for each label's pattern.
    pattern: Vec<u8>,
}

impl Labels {
    /// Parses the texts of a payment, or returns the cached result for their pattern.
    pub(super) fn read(&mut self, texts: &Texts<'_>, owner: &Owner) -> Reading {
        self.pattern.clear();
        texts.write_pattern(&mut self.pattern);
        if let Some(cached) = self.readings.get(&self.pattern[..]) {
            return cached.clone();
        }

        let Guess {
            payee,
            category,
            means,
            told: stated_means,
        } = Guess::of(texts);
        let parsed = Reading {
            label: Label::read(texts, stated_means, owner).into(),
            payee: payee.map(|payee| self.shared(payee)),
            category,
            paid_by: means,
            is_filed_as_savings: label::is_savings(texts.heading),
        };

        // The digits of a repayment tell which card it repays.
        if !parsed.label.is_repayment
            && self.readings.len() < REMEMBERED_MAX
            && self.pattern.len() <= PATTERN_MAX_BYTES
        {
            self.readings
                .insert(self.pattern[..].into(), parsed.clone());
        }
        parsed
    }

    /// Returns the one shared payee for this key. A company replaces a payee that is none.
    fn shared(&mut self, payee: Payee) -> Arc<Payee> {
        let known = self
            .payees
            .entry(payee.key.clone())
            .or_insert_with(|| payee.clone().into());
        if payee.is_company() && !known.is_company() {
            *known = payee.into();
        }
        Arc::clone(known)
    }

    /// Makes a payee a company if any other of its payments showed that it is one.
    pub(super) fn update(&self, payee: &mut Arc<Payee>) {
        if !payee.is_company()
            && let Some(known) = self.payees.get(&payee.key)
        {
            *payee = Arc::clone(known);
        }
    }
}
