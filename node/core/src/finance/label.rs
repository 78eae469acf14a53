//! Reads a bank's label to find how money moved, who the counterparty is, and what it was for.
//!
//! All of it is guessed from the words in `words.toml`.

use std::{
    collections::{BTreeSet, HashSet},
    sync::LazyLock,
};

use allod_formats::payee::{Texts, key, means::Means};
use itertools::Itertools;
use serde::Deserialize;

use super::owner::Owner;

type Set = HashSet<String>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Lists {
    card: Set,
    transfer: Set,
    debit: Set,
    savings: Set,
    always_own: Set,
    not_savings: Set,
    savings_banks: Vec<String>,
    refund: Set,
    income: Set,
    borrowed: Set,
    marketplaces: Set,
    funding: Set,
    repayment: Set,
    repayment_alone: Set,
    issuers: Set,
    received: Set,
    brands: Vec<Vec<String>>,
    filler: Set,
    titles: Set,
    and: Set,
    to: Set,
    from: Set,
    ends: Set,
    forms: Set,
    banks: Set,
}

static LISTS: LazyLock<Lists> = LazyLock::new(|| {
    toml::from_str(include_str!("words.toml")).expect("the table is built in, and a test reads it")
});

const PHRASE_WORDS: usize = 3;

/// The counterparty of a movement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Party {
    Owner,
    Bank,
    Nobody,
    /// One word, which may be a name or a purpose.
    Unsure,
    /// Somebody else, with the words of their name.
    Other(String),
}

/// The facts that were read from a label.
#[derive(Debug)]
pub(super) struct Label {
    /// How money moved: `Card`, `Transfer`, `DirectDebit` or `Unknown`.
    pub(super) means: Means,
    pub(super) party: Party,
    /// It names the owner's savings, or a transfer between their accounts.
    pub(super) is_savings: bool,
    /// It names somebody else with the owner's family name.
    pub(super) is_relative: bool,
    /// It names PayPal, or it is the arrival of money that PayPal took from a bank or a card.
    pub(super) is_wallet: bool,
    pub(super) is_refund: bool,
    pub(super) is_income: bool,
    /// It is the payout of a loan.
    pub(super) is_borrowed: bool,
    /// It repays a card, or it is that money's arrival on the card.
    pub(super) is_repayment: bool,
    /// The other side issues cards.
    pub(super) is_issuer: bool,
    /// The [`card_marks`] of the label, if it is a repayment.
    pub(super) marks: BTreeSet<String>,
}

/// One word of a label, as [`key`] writes it.
struct Word {
    text: String,
    /// It is written as `/BEN` or `Naam:`.
    is_tag: bool,
    /// A hyphen joins it to the word before.
    is_joined: bool,
}

impl Word {
    fn is_in(&self, set: &Set) -> bool {
        set.contains(&self.text)
    }

    fn is_code(&self) -> bool {
        let is_masked = self.text.len() > 1 && self.text.bytes().all(|letter| letter == b'x');
        is_masked
            || (self.text.bytes().any(|letter| letter.is_ascii_digit())
                && !self.is_in(&LISTS.banks))
    }

    fn names_nobody(&self) -> bool {
        let Lists {
            filler,
            titles,
            and,
            card,
            transfer,
            debit,
            ..
        } = &*LISTS;
        self.is_code()
            || [filler, titles, and, card, transfer, debit]
                .iter()
                .any(|set| self.is_in(set))
    }
}

fn words(text: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut rest = text;
    let mut before = "";
    let is_letter = |letter: char| {
        letter.is_alphanumeric() || unicode_normalization::char::is_combining_mark(letter)
    };
    while !rest.is_empty() {
        let (word, after) =
            rest.split_at(rest.find(|letter| !is_letter(letter)).unwrap_or(rest.len()));
        let (gap, next) = after.split_at(after.find(is_letter).unwrap_or(after.len()));
        if !word.is_empty() {
            let text = if word.is_ascii() {
                word.to_ascii_lowercase()
            } else {
                key(word)
            };
            let is_tag = before.ends_with('/') || gap.trim_start().starts_with(':');
            words.push(Word {
                text,
                is_tag,
                is_joined: before == "-",
            });
        }

        rest = next;
        before = gap;
    }
    words
}

/// Returns each word of a text and each run of words that may be a phrase, ordered by where they
/// begin.
fn phrases(text: &str) -> Vec<&str> {
    let starts = std::iter::once(0).chain(text.match_indices(' ').map(|(at, _)| at + 1));
    let runs = starts.flat_map(|start| {
        let rest = &text[start..];
        let ends = rest
            .match_indices(' ')
            .map(|(at, _)| at)
            .chain([rest.len()]);
        ends.take(PHRASE_WORDS).map(move |end| &rest[..end])
    });
    runs.collect()
}

fn has(phrases: &[&str], set: &Set) -> bool {
    phrases.iter().any(|phrase| set.contains(*phrase))
}

fn joined<'w>(words: impl IntoIterator<Item = &'w Word>) -> String {
    words.into_iter().map(|word| &word.text).join(" ")
}

/// Whether a bank's own category says that money stayed with its owner.
pub(super) fn is_savings(category: &str) -> bool {
    has(&phrases(&key(category)), &LISTS.savings)
}

pub(super) fn is_card_account(name: &str) -> bool {
    let name = key(name);
    let said = phrases(&name);
    let is_brand = LISTS
        .brands
        .iter()
        .flatten()
        .any(|brand| said.contains(&brand.as_str()));
    is_brand
        || [&LISTS.card, &LISTS.issuers, &LISTS.repayment_alone]
            .iter()
            .any(|set| has(&said, set))
}

/// Whether the name of an account says that money which goes there is not saved, as a loan's does.
pub(super) fn is_not_savings(name: &str) -> bool {
    has(&phrases(&key(name)), &LISTS.not_savings)
}

/// Whether people also sell through the company with this key, so that its transfers may be income.
pub(super) fn is_marketplace(key: &str) -> bool {
    LISTS.marketplaces.contains(key)
}

/// How money moved: as the bank's words `told`, or else as the first phrase anywhere says.
fn means_of(told: Option<Means>, said: &[&str]) -> Means {
    let kinds = [
        (&LISTS.transfer, Means::Transfer),
        (&LISTS.debit, Means::DirectDebit),
        (&LISTS.card, Means::Card),
    ];
    match told {
        Some(means @ (Means::Card | Means::DirectDebit)) => means,
        Some(_) => Means::Transfer,
        None => {
            let found = said
                .iter()
                .find_map(|phrase| kinds.iter().find(|(set, _)| set.contains(*phrase)));
            found.map_or(Means::Unknown, |(_, means)| *means)
        }
    }
}

/// Finds what identifies a card in a text: its brand, and the last four digits of each number.
pub(super) fn card_marks(text: &str) -> BTreeSet<String> {
    let brand = |word: Word| {
        Some(
            LISTS
                .brands
                .iter()
                .find(|names| names.contains(&word.text))?[0]
                .clone(),
        )
    };

    let numbers = text
        .split(|letter: char| !letter.is_ascii_digit())
        .filter(|digits| digits.len() >= 4);

    // Many labels and file names contain a year.
    let numbers = numbers.filter(|digits| digits.len() > 4 || !digits.starts_with("20"));
    numbers
        .map(|digits| digits[digits.len() - 4..].to_owned())
        .chain(words(text).into_iter().filter_map(brand))
        .collect()
}

impl Label {
    /// Reads a movement's counterparty, description and type.
    pub(super) fn read(texts: &Texts<'_>, told: Option<Means>, owner: &Owner) -> Self {
        let lists = &*LISTS;
        let is_credit = texts.is_credit;
        let typed = texts
            .types
            .iter()
            .copied()
            .find(|text| !text.is_empty())
            .unwrap_or_default();
        let texts = [texts.counterparty, texts.description, typed];
        let [counterparty, description, booking] = texts.map(words);
        let all = || booking.iter().chain(&counterparty).chain(&description);
        let mut text = joined(all());
        for bank in &lists.savings_banks {
            if text.contains(bank) {
                text = text.replace(bank, "bank");
            }
        }

        let said = phrases(&text);
        let says = |set| has(&said, set);
        let means = means_of(told, &said);
        let tags = if is_credit { &lists.from } else { &lists.to };
        let is_french = said
            .iter()
            .any(|phrase| matches!(*phrase, "vir" | "virt" | "virement"));
        let side =
            Side::of(&counterparty, tags, true).or_else(|| Side::of(&description, tags, false));
        let party = side
            .as_ref()
            .map_or(Party::Nobody, |side| side.party(owner, is_french));

        let is_issuer = side.is_some_and(|side| {
            let name = joined(side.name());
            phrases(&name)
                .iter()
                .any(|phrase| name.starts_with(phrase) && lists.issuers.contains(*phrase))
        });
        let is_relative =
            names_relative(&counterparty, owner) || names_relative(&description, owner);
        let is_theirs = match &party {
            Party::Owner => true,
            _ if says(&lists.always_own) => true,
            _ if is_relative => false,
            Party::Bank | Party::Nobody => true,
            Party::Unsure => means != Means::Unknown,
            Party::Other(_) => means != Means::DirectDebit && !owner.has_name(),
        };

        let is_alone = || {
            all().all(|word| {
                word.names_nobody() || word.is_in(&lists.banks) || word.is_in(&lists.ends)
            })
        };
        let is_repayment = is_issuer
            || says(&lists.repayment)
            || (is_credit && says(&lists.received))
            || (says(&lists.repayment_alone)
                && (party == Party::Owner && means != Means::Card || is_alone()));
        let is_saved = says(&lists.savings) || says(&lists.always_own);

        Self {
            means,
            party,
            is_savings: is_theirs && is_saved && !says(&lists.not_savings),
            is_relative,
            is_wallet: if is_credit {
                says(&lists.funding)
            } else {
                said.contains(&"paypal")
            },
            is_refund: says(&lists.refund),
            is_income: says(&lists.income),
            is_borrowed: says(&lists.borrowed),
            is_repayment,
            is_issuer,
            marks: if is_repayment {
                card_marks(&texts.join(" "))
            } else {
                BTreeSet::new()
            },
        }
    }
}

/// The part of a label that names the counterparty.
struct Side<'w> {
    words: &'w [Word],
    /// Where the name begins, after the bank's words and titles.
    start: usize,
    /// Whether the words are only a name. Otherwise a purpose may follow it.
    is_exact: bool,
}

impl<'w> Side<'w> {
    fn of(all: &'w [Word], tags: &Set, is_counterparty: bool) -> Option<Self> {
        let tag = all.iter().position(|word| word.is_tag && word.is_in(tags));
        let words = &all[tag.map_or(0, |tag| tag + 1)..];
        let start = words.iter().position(|word| !word.names_nobody())?;
        let is_end = |word: &Word| {
            word.is_tag || word.is_code() || word.is_in(&LISTS.ends) || word.is_in(&LISTS.savings)
        };
        let end = words[start..]
            .iter()
            .position(is_end)
            .map_or(words.len(), |end| start + end);
        let is_bare = words[..start].iter().all(|word| word.is_in(&LISTS.titles));
        Some(Self {
            words: &words[..end],
            start,
            is_exact: tag.is_some() || (is_counterparty && is_bare),
        })
    }

    fn name(&self) -> &'w [Word] {
        &self.words[self.start..]
    }

    fn party(&self, owner: &Owner, is_french: bool) -> Party {
        let texts: Vec<&str> = self.words.iter().map(|word| word.text.as_str()).collect();
        // An initial may look like one of the bank's words, so the name may begin among them.
        let is_owner = (self.start.saturating_sub(2)..=self.start).any(|from| {
            let follows_title = from > 0 && self.words[from - 1].is_in(&LISTS.titles);
            let is_monsieur = is_french && texts.get(from) == Some(&"m") && !follows_title;
            let ends_well = |length: usize| match self.words.get(from + length) {
                None => true,
                Some(next) if next.is_joined || next.is_in(&LISTS.forms) => false,
                Some(next) => !self.is_exact || next.names_nobody() || next.is_in(&LISTS.banks),
            };
            !is_monsieur && owner.named_by(&texts[from..]).is_some_and(ends_well)
        });

        let name: Vec<&Word> = self
            .name()
            .iter()
            .filter(|word| !word.names_nobody())
            .collect();
        match name[..] {
            _ if is_owner => Party::Owner,
            [] => Party::Nobody,
            _ if name.iter().any(|word| word.is_in(&LISTS.banks)) => Party::Bank,
            [_] => Party::Unsure,
            _ => Party::Other(joined(name)),
        }
    }
}

/// Whether the owner's family name appears next to another given name.
fn names_relative(words: &[Word], owner: &Owner) -> bool {
    let texts: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
    let is_name = |at: usize| {
        let is_plain =
            |word: &Word| !word.is_tag && !word.is_in(&LISTS.savings) && !word.is_in(&LISTS.ends);
        words
            .get(at)
            .is_some_and(|word| is_plain(word) && !word.names_nobody() && !word.is_in(&LISTS.banks))
    };
    let is_beside = |at: usize| is_name(at + 1) || at.checked_sub(1).is_some_and(is_name);
    (0..texts.len()).any(|at| owner.is_family(texts[at]) && is_beside(at))
        && (0..texts.len()).all(|at| owner.named_by(&texts[at..]).is_none())
}
