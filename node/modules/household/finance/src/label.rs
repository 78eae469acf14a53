//! Reads a bank's label to find how money moved, who the counterparty is, and what it was for.
//!
//! All of it is guessed from the words in `words.toml`.

use std::{
    collections::{BTreeSet, HashSet},
    sync::LazyLock,
};

use allod_api::Means;
use allod_text::names::key;
use itertools::Itertools;
use serde::Deserialize;

use super::owner::Owner;
use crate::payee::PaymentTexts;

type WordSet = HashSet<String>;

/// The word lists of `words.toml`, which explains each.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WordLists {
    card: WordSet,
    transfer: WordSet,
    debit: WordSet,
    savings: WordSet,
    always_own: WordSet,
    not_savings: WordSet,
    savings_banks: Vec<String>,
    refund: WordSet,
    income: WordSet,
    borrowed: WordSet,
    marketplaces: WordSet,
    funding: WordSet,
    repayment: WordSet,
    repayment_alone: WordSet,
    issuers: WordSet,
    received: WordSet,
    brands: Vec<Vec<String>>,
    filler: WordSet,
    titles: WordSet,
    and: WordSet,
    to: WordSet,
    from: WordSet,
    ends: WordSet,
    forms: WordSet,
    banks: WordSet,
}

static LISTS: LazyLock<WordLists> = LazyLock::new(|| {
    toml::from_str(include_str!("words.toml")).expect("the table is built in, and a test reads it")
});

/// The most words in a phrase of the lists.
const PHRASE_WORDS_MAX: usize = 3;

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
    pub(super) card_marks: BTreeSet<String>,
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
    fn is_in(&self, set: &WordSet) -> bool {
        set.contains(&self.text)
    }

    /// Whether it is a reference or a masked card number.
    fn is_code(&self) -> bool {
        let is_masked = self.text.len() > 1 && self.text.bytes().all(|letter| letter == b'x');
        is_masked
            || (self.text.bytes().any(|letter| letter.is_ascii_digit())
                && !self.is_in(&LISTS.banks))
    }

    /// Whether it cannot be part of a name.
    fn is_boilerplate(&self) -> bool {
        let lists = &*LISTS;
        let sets = [
            &lists.filler,
            &lists.titles,
            &lists.and,
            &lists.card,
            &lists.transfer,
            &lists.debit,
        ];
        self.is_code() || sets.iter().any(|set| self.is_in(set))
    }
}

/// Splits a label into words, in lowercase and without accents. Each word records what the
/// punctuation around it means.
fn split_words(text: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut rest = text;
    let mut previous_gap = "";
    let is_letter = |letter: char| {
        letter.is_alphanumeric() || unicode_normalization::char::is_combining_mark(letter)
    };

    while !rest.is_empty() {
        let word_end = rest.find(|letter| !is_letter(letter)).unwrap_or(rest.len());
        let (word, after) = rest.split_at(word_end);
        let (gap, next) = after.split_at(after.find(is_letter).unwrap_or(after.len()));
        if !word.is_empty() {
            let text = if word.is_ascii() {
                word.to_ascii_lowercase()
            } else {
                key(word)
            };
            let is_tag = previous_gap.ends_with('/') || gap.trim_start().starts_with(':');
            words.push(Word {
                text,
                is_tag,
                is_joined: previous_gap == "-",
            });
        }

        rest = next;
        previous_gap = gap;
    }
    words
}

/// Returns every run of one to [`PHRASE_WORDS_MAX`] consecutive words of `text`, ordered by where
/// it begins, for looking up in the word lists. The words of `text` are separated by single spaces.
fn phrases(text: &str) -> Vec<&str> {
    let starts = std::iter::once(0).chain(text.match_indices(' ').map(|(index, _)| index + 1));
    let mut phrases = Vec::new();
    for start in starts {
        let rest = &text[start..];
        let ends = rest
            .match_indices(' ')
            .map(|(index, _)| index)
            .chain([rest.len()]);
        phrases.extend(ends.take(PHRASE_WORDS_MAX).map(|end| &rest[..end]));
    }
    phrases
}

fn contains_any(phrases: &[&str], set: &WordSet) -> bool {
    phrases.iter().any(|phrase| set.contains(*phrase))
}

fn join_words<'w>(words: impl IntoIterator<Item = &'w Word>) -> String {
    words.into_iter().map(|word| &word.text).join(" ")
}

/// Whether a bank's own category says that money stayed with its owner.
pub(super) fn is_savings(category: &str) -> bool {
    contains_any(&phrases(&key(category)), &LISTS.savings)
}

/// Whether the name of an account shows that it is a card's.
pub(super) fn is_card_account(name: &str) -> bool {
    let name = key(name);
    let name_phrases = phrases(&name);
    let is_brand = LISTS
        .brands
        .iter()
        .flatten()
        .any(|brand| name_phrases.contains(&brand.as_str()));
    is_brand
        || [&LISTS.card, &LISTS.issuers, &LISTS.repayment_alone]
            .iter()
            .any(|set| contains_any(&name_phrases, set))
}

/// Whether the name of an account says that money which goes there is not saved, as a loan's does.
pub(super) fn is_not_savings(name: &str) -> bool {
    contains_any(&phrases(&key(name)), &LISTS.not_savings)
}

/// Whether people also sell through the company with this key, so that its transfers may be income.
pub(super) fn is_marketplace(key: &str) -> bool {
    LISTS.marketplaces.contains(key)
}

/// How money moved. `stated` is what the bank's own words say. Without it, the first phrase that
/// names a means decides.
fn detect_means(stated: Option<Means>, phrases: &[&str]) -> Means {
    match stated {
        Some(means @ (Means::Card | Means::DirectDebit)) => means,
        Some(_) => Means::Transfer,
        None => phrases
            .iter()
            .find_map(|phrase| means_named_by(phrase))
            .unwrap_or(Means::Unknown),
    }
}

fn means_named_by(phrase: &str) -> Option<Means> {
    if LISTS.transfer.contains(phrase) {
        Some(Means::Transfer)
    } else if LISTS.debit.contains(phrase) {
        Some(Means::DirectDebit)
    } else if LISTS.card.contains(phrase) {
        Some(Means::Card)
    } else {
        None
    }
}

/// Extracts the tokens by which two texts can be matched to the same card: the card's brand, and
/// the last four digits of each number.
pub(super) fn card_marks(text: &str) -> BTreeSet<String> {
    let mut marks = BTreeSet::new();
    for digits in text.split(|letter: char| !letter.is_ascii_digit()) {
        // Many labels and file names contain a year.
        let is_year = digits.len() == 4 && digits.starts_with("20");
        if digits.len() >= 4 && !is_year {
            marks.insert(digits[digits.len() - 4..].to_owned());
        }
    }

    for word in split_words(text) {
        if let Some(names) = LISTS.brands.iter().find(|names| names.contains(&word.text)) {
            marks.insert(names[0].clone());
        }
    }
    marks
}

impl Label {
    /// Reads a movement's counterparty, description and type. `stated_means` is what the bank's own
    /// words say about how money moved.
    pub(super) fn parse(
        texts: &PaymentTexts<'_>,
        stated_means: Option<Means>,
        owner: &Owner,
    ) -> Self {
        let lists = &*LISTS;
        let is_credit = texts.is_credit;
        let type_text = texts
            .types
            .iter()
            .copied()
            .find(|text| !text.is_empty())
            .unwrap_or_default();
        let counterparty = split_words(texts.counterparty);
        let description = split_words(texts.description);
        let booking = split_words(type_text);
        let all_words = || booking.iter().chain(&counterparty).chain(&description);

        let text = mask_savings_banks(join_words(all_words()));
        let label_phrases = phrases(&text);
        let mentions = |set| contains_any(&label_phrases, set);
        let means = detect_means(stated_means, &label_phrases);

        let tags = if is_credit { &lists.from } else { &lists.to };
        let is_french = label_phrases
            .iter()
            .any(|phrase| matches!(*phrase, "vir" | "virt" | "virement"));
        let side = PartyWords::find(&counterparty, tags, Column::Counterparty)
            .or_else(|| PartyWords::find(&description, tags, Column::Description));
        let party = side
            .as_ref()
            .map_or(Party::Nobody, |side| side.classify(owner, is_french));
        let is_issuer = side.is_some_and(|side| side.is_card_issuer());
        let is_relative =
            names_relative(&counterparty, owner) || names_relative(&description, owner);

        // A word for savings means the owner's own savings only if the label names nobody else.
        let may_be_own_account = match &party {
            Party::Owner => true,
            _ if mentions(&lists.always_own) => true,
            _ if is_relative => false,
            Party::Bank | Party::Nobody => true,
            Party::Unsure => means != Means::Unknown,
            Party::Other(_) => means != Means::DirectDebit && !owner.has_name(),
        };
        let mentions_savings = mentions(&lists.savings) || mentions(&lists.always_own);
        let is_savings = may_be_own_account && mentions_savings && !mentions(&lists.not_savings);

        let is_to_owner = party == Party::Owner && means != Means::Card;
        let names_only_banks = || {
            all_words().all(|word| {
                word.is_boilerplate() || word.is_in(&lists.banks) || word.is_in(&lists.ends)
            })
        };
        let is_repayment = is_issuer
            || mentions(&lists.repayment)
            || (is_credit && mentions(&lists.received))
            || (mentions(&lists.repayment_alone) && (is_to_owner || names_only_banks()));

        Self {
            means,
            party,
            is_savings,
            is_relative,
            is_wallet: if is_credit {
                mentions(&lists.funding)
            } else {
                label_phrases.contains(&"paypal")
            },
            is_refund: mentions(&lists.refund),
            is_income: mentions(&lists.income),
            is_borrowed: mentions(&lists.borrowed),
            is_repayment,
            is_issuer,
            card_marks: if is_repayment {
                card_marks(&[texts.counterparty, texts.description, type_text].join(" "))
            } else {
                BTreeSet::new()
            },
        }
    }
}

/// Replaces the names of savings banks by "bank", so that they are not mistaken for savings.
fn mask_savings_banks(mut text: String) -> String {
    for bank in &LISTS.savings_banks {
        if text.contains(bank) {
            text = text.replace(bank, "bank");
        }
    }
    text
}

/// The column of a statement from which some words come.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    Counterparty,
    Description,
}

/// The part of a label that names the counterparty.
struct PartyWords<'w> {
    words: &'w [Word],
    /// Where the name begins, after the bank's words and titles.
    start: usize,
    /// Whether the words are only a name. Otherwise a purpose may follow it.
    is_exact: bool,
}

impl<'w> PartyWords<'w> {
    /// Finds the counterparty's name among the words of one column. `tags` are the words that
    /// introduce it, such as `/BEN`, and the name follows the first that occurs. Returns `None` if
    /// only the bank's boilerplate is there.
    fn find(all: &'w [Word], tags: &WordSet, column: Column) -> Option<Self> {
        let tag = all.iter().position(|word| word.is_tag && word.is_in(tags));
        let words = &all[tag.map_or(0, |tag| tag + 1)..];
        let start = words.iter().position(|word| !word.is_boilerplate())?;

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
            is_exact: tag.is_some() || (column == Column::Counterparty && is_bare),
        })
    }

    fn name(&self) -> &'w [Word] {
        &self.words[self.start..]
    }

    /// Whether the counterparty's name begins with the name of a card issuer.
    fn is_card_issuer(&self) -> bool {
        let name = join_words(self.name());
        phrases(&name)
            .iter()
            .any(|phrase| name.starts_with(phrase) && LISTS.issuers.contains(*phrase))
    }

    /// Whether the owner's name begins at the word with index `from`, and is not part of a longer
    /// name.
    fn names_owner_at(&self, from: usize, owner: &Owner, is_french: bool) -> bool {
        let texts: Vec<&str> = self.words[from..]
            .iter()
            .map(|word| word.text.as_str())
            .collect();

        // In French, an "M" is the title Monsieur unless another title precedes it.
        let follows_title = from > 0 && self.words[from - 1].is_in(&LISTS.titles);
        if is_french && texts.first() == Some(&"m") && !follows_title {
            return false;
        }

        let Some(length) = owner.match_name(&texts) else {
            return false;
        };
        match self.words.get(from + length) {
            None => true,
            Some(next) if next.is_joined || next.is_in(&LISTS.forms) => false,
            Some(next) => !self.is_exact || next.is_boilerplate() || next.is_in(&LISTS.banks),
        }
    }

    /// Decides whom the name refers to: the owner, a bank, somebody else, or nobody. `is_french`
    /// says that the label is a French transfer's, where "M" is a title and not an initial.
    fn classify(&self, owner: &Owner, is_french: bool) -> Party {
        // An initial may look like one of the bank's words, so the name may begin among them.
        let mut starts = self.start.saturating_sub(2)..=self.start;
        if starts.any(|from| self.names_owner_at(from, owner, is_french)) {
            return Party::Owner;
        }

        let name: Vec<&Word> = self
            .name()
            .iter()
            .filter(|word| !word.is_boilerplate())
            .collect();
        match name[..] {
            [] => Party::Nobody,
            _ if name.iter().any(|word| word.is_in(&LISTS.banks)) => Party::Bank,
            [_] => Party::Unsure,
            _ => Party::Other(join_words(name)),
        }
    }
}

/// Whether the words name a relative: the owner's family name appears next to another name, and the
/// owner's full name appears nowhere.
fn names_relative(words: &[Word], owner: &Owner) -> bool {
    let texts: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
    let is_name_at = |index: usize| words.get(index).is_some_and(may_be_name);
    let has_name_beside =
        |index: usize| is_name_at(index + 1) || (index > 0 && is_name_at(index - 1));

    let has_family_name =
        (0..texts.len()).any(|index| owner.is_family_name(texts[index]) && has_name_beside(index));
    has_family_name && (0..texts.len()).all(|index| owner.match_name(&texts[index..]).is_none())
}

fn may_be_name(word: &Word) -> bool {
    let other_words = [&LISTS.savings, &LISTS.ends, &LISTS.banks];
    !word.is_tag && !word.is_boilerplate() && !other_words.iter().any(|set| word.is_in(set))
}
