//! Finds the words that a bank puts before the name of every payee, in a language that the table
//! lacks.
//!
//! Such words are taken for a name, so all their payees seem to be one company. One label can't show
//! that, but several can: they share a long run of unknown words, and then go on with different
//! names. A payee's own name followed by different purposes looks much the same. So the run must go
//! on beyond the name, and nothing may confirm that name.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_text::vocabulary::parse_month;

use super::{
    Guess, PaymentTexts, brands,
    name::WORDS_MAX,
    trades,
    words::{Class, Word, begins_with_class, contains_class, split_label},
};

/// The most labels that are compared. A household has a few hundred with such a run.
const LABELS_MAX: usize = 5_000;
/// The fewest unknown words in a run. Two may be a name and the word for "purpose".
const UNKNOWN_WORDS_MIN: usize = 3;
/// The unknown words of a run and the different names behind it must add up to this. So two names
/// prove a run of four words, and three names one of three.
const EVIDENCE_MIN: usize = 6;

/// What a word may be in a label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// A word of the table, a month or a town.
    Known,
    /// Another word of the name that was extracted, if that name has an end.
    InName,
    /// Any other word that can't begin a name.
    Unknown,
    /// A word behind the extracted name with which another may begin.
    Capitalised,
}

/// One word of a label, as it is compared.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Token {
    key: String,
    role: Role,
}

/// The labels whose company may be only the bank's words.
#[derive(Default)]
pub(crate) struct Suspects(BTreeSet<Vec<Token>>);

/// The runs of a bank's words, each with the words that follow all its payees.
#[derive(Default)]
pub(crate) struct Boilerplates(HashMap<Vec<String>, HashSet<String>>);

impl Suspects {
    /// Adds a payment's label, if nothing confirms the company that was guessed from it.
    pub(crate) fn add(&mut self, texts: &PaymentTexts<'_>, guess: &Guess) {
        if self.0.len() < LABELS_MAX
            && let Some(words) = doubtful_words(texts, guess)
        {
            self.0
                .insert(words.into_iter().map(|(_, token)| token).collect());
        }
    }

    pub(crate) fn find_boilerplates(self) -> Boilerplates {
        let mut found = Boilerplates::default();
        found.search(&Vec::from_iter(self.0), 0);
        found
    }
}

impl Boilerplates {
    /// Adds the shortest runs among sorted labels, which share their first `shared` words.
    fn search(&mut self, labels: &[Vec<Token>], shared: usize) {
        let [first, _, ..] = labels else { return };
        let branches = || labels.chunk_by(move |one, next| one.get(shared) == next.get(shared));
        let begins_name = |branch: &&[Vec<Token>]| {
            let next = branch[0].get(shared);
            next.is_some_and(|token| token.role == Role::Capitalised)
        };
        let names = branches().filter(begins_name).count();

        let run = &first[..shared];
        let unknown = run.iter().filter(|token| token.role != Role::Known).count();
        let goes_on = run.iter().any(|token| token.role > Role::InName);
        if !goes_on || names < 2 || unknown < UNKNOWN_WORDS_MIN || unknown + names < EVIDENCE_MIN {
            for branch in branches() {
                self.search(branch, shared + 1);
            }
            return;
        }

        let follows_all =
            |token: &&Token| labels.iter().all(|label| label[shared..].contains(token));
        let ends = first[shared..].iter().filter(follows_all);
        self.0.insert(
            run.iter().map(|token| token.key.clone()).collect(),
            ends.map(|token| token.key.clone()).collect(),
        );
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The part of a label that names its payee, if `guess` has taken one of these runs for it.
    pub(crate) fn find_payee<'t>(
        &self,
        texts: &PaymentTexts<'t>,
        guess: &Guess,
    ) -> Option<&'t str> {
        let words = doubtful_words(texts, guess)?;
        let keys = Vec::from_iter(words.iter().map(|(_, token)| token.key.clone()));
        let (start, ends) =
            (1..keys.len()).find_map(|start| Some((start, self.0.get(&keys[..start])?)))?;

        let (from_name, _) = words[start];
        let end = words[start + 1..]
            .iter()
            .find(|(_, token)| ends.contains(&token.key));
        let rest_bytes = end.map_or(0, |(rest, _)| rest.len());
        Some(&from_name[..from_name.len() - rest_bytes])
    }
}

/// The words of a label from the name of the guessed company on, without numbers and references.
/// Each comes with the label from that word on. Returns `None` if anything confirms the name.
fn doubtful_words<'t>(texts: &PaymentTexts<'t>, guess: &Guess) -> Option<Vec<(&'t str, Token)>> {
    let payee = guess.payee.as_ref().filter(|payee| payee.is_company())?;
    let booking_text = texts.types.first().copied().unwrap_or_default();
    let label = [texts.counterparty, texts.description, booking_text]
        .into_iter()
        .find(|text| !text.is_empty())?;
    if label.len() <= payee.name.len() {
        return None;
    }

    let all = split_label(label);
    let name = split_label(&payee.name);
    let start = (0..all.len()).find(|start| {
        let keys = all[*start..].iter().take(name.len()).map(|word| &word.key);
        keys.eq(name.iter().map(|word| &word.key))
    })?;
    let words = &all[start..];
    let after = &words[name.len()..];
    let is_confirmed = words.iter().filter(|word| !word.is_code()).count() <= UNKNOWN_WORDS_MIN
        || is_known_end(after)
        || contains_class(&name, Class::Firm)
        || trades::category_of_name(&payee.name).is_some()
        || brands::find(&payee.name, texts.country).is_some();
    if is_confirmed {
        return None;
    }

    // A name that runs into the limit on its words has no end, so all of it may be the bank's.
    let particles = after.iter().take_while(|word| word.has_class(Class::Small));
    let is_endless = name.len() + particles.count() >= WORDS_MAX;
    let mut tokens = Vec::new();
    for (index, word) in words.iter().enumerate().filter(|(_, word)| !word.is_code()) {
        let is_in_name = index < name.len();
        let role = if is_in_name && is_endless {
            Role::Unknown
        } else if is_known(word) {
            Role::Known
        } else if is_in_name {
            Role::InName
        } else if word.text.starts_with(char::is_uppercase) {
            Role::Capitalised
        } else {
            Role::Unknown
        };
        let key = word.key.clone();
        tokens.push((word.rest, Token { key, role }));
    }
    Some(tokens)
}

/// Whether the words `after` a name begin as they only do behind one, with a legal form, a purpose
/// or a reference.
fn is_known_end(after: &[Word<'_>]) -> bool {
    use Class::{Card, Debit, End, Form, Lead, Purpose, Tag, Transfer};
    begins_with_class(after, [End, Form, Purpose, Tag])
        && !begins_with_class(after, [Lead, Card, Debit, Transfer])
}

fn is_known(word: &Word<'_>) -> bool {
    word.is_bank_word()
        || word.has_class([Class::Small, Class::Link, Class::BeforeDate, Class::Form])
        || parse_month(word.text).is_some()
        || brands::is_town(word.text)
}
