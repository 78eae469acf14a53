//! Reads each distinct label once, since most payments repeat an earlier one's with another date or
//! reference.

use std::{collections::HashMap, sync::Arc};

use allod_api::Means;

use super::{
    label::{self, Label},
    owner::Owner,
};
use crate::payee::{
    Guess, Payee, PaymentTexts,
    boilerplate::{Boilerplates, Suspects},
};

/// The most labels that are remembered, and the most bytes of each. Others are read again each
/// time.
const CACHED_MAX: usize = 30_000;
const PATTERN_MAX_BYTES: usize = 400;

/// All that was read from the texts of a payment.
#[derive(Clone)]
pub(super) struct ParsedTexts {
    pub(super) label: Arc<Label>,
    pub(super) payee: Option<Arc<Payee>>,
    pub(super) category: &'static str,
    pub(super) paid_by: Option<Means>,
    /// The file's own category says that the money stayed with its owner.
    pub(super) is_filed_as_savings: bool,
}

/// The labels that were parsed so far, by their pattern without dates and references. It lasts
/// while the statements are read for one set of books.
#[derive(Default)]
pub(super) struct LabelCache {
    parsed: HashMap<Box<[u8]>, ParsedTexts>,
    /// The one payee for each key.
    payees: HashMap<String, Arc<Payee>>,
    /// A buffer that is reused for each label's pattern.
    pattern: Vec<u8>,
    /// What an earlier pass over the same labels has found. Without any, the suspects are collected.
    boilerplates: Boilerplates,
    suspects: Suspects,
}

impl LabelCache {
    /// An empty cache that looks for the payees behind these words.
    pub(super) fn new(boilerplates: Boilerplates) -> Self {
        Self {
            boilerplates,
            ..Self::default()
        }
    }

    /// Parses the texts of a payment, or returns the cached result for their pattern.
    pub(super) fn parse(&mut self, texts: &PaymentTexts<'_>, owner: &Owner) -> ParsedTexts {
        self.pattern.clear();
        texts.write_pattern(&mut self.pattern);
        if let Some(cached) = self.parsed.get(&self.pattern[..]) {
            return cached.clone();
        }

        let Guess {
            payee,
            category,
            means,
            stated_means,
        } = self.guess(texts);
        let parsed = ParsedTexts {
            label: Label::parse(texts, stated_means, owner).into(),
            payee: payee.map(|payee| self.intern_payee(payee)),
            category,
            paid_by: means,
            is_filed_as_savings: label::is_savings(texts.heading),
        };

        // A repayment is not cached: its digits identify the card, and the pattern omits them.
        if !parsed.label.is_repayment
            && self.parsed.len() < CACHED_MAX
            && self.pattern.len() <= PATTERN_MAX_BYTES
        {
            self.parsed.insert(self.pattern[..].into(), parsed.clone());
        }
        parsed
    }

    /// The bank's words that were taken for a company in the labels so far.
    pub(super) fn take_boilerplates(&mut self) -> Boilerplates {
        std::mem::take(&mut self.suspects).find_boilerplates()
    }

    /// Guesses from a payment's texts, and again from the name behind a boilerplate if they have one.
    fn guess(&mut self, texts: &PaymentTexts<'_>) -> Guess {
        let guess = Guess::from_texts(texts);
        if self.boilerplates.is_empty() {
            self.suspects.add(texts, &guess);
            return guess;
        }

        let Some(counterparty) = self.boilerplates.find_payee(texts, &guess) else {
            return guess;
        };
        Guess::from_texts(&PaymentTexts {
            counterparty,
            types: texts.types.clone(),
            evident_means: guess.stated_means,
            ..*texts
        })
    }

    /// Returns the one shared payee for this payee's key. If the new one is known to be a company
    /// and the stored one is not, the new one replaces it.
    fn intern_payee(&mut self, payee: Payee) -> Arc<Payee> {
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
    pub(super) fn upgrade_to_company(&self, payee: &mut Arc<Payee>) {
        if !payee.is_company()
            && let Some(known) = self.payees.get(&payee.key)
        {
            *payee = Arc::clone(known);
        }
    }
}
