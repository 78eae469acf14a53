//! Reads the bank's words in front of a name: the means of payment, dates, card numbers and payment
//! processors.

use std::ops::Range;

use allod_api::Means;
use allod_text::names::key;

use super::{
    brands::{self, Country},
    places,
    words::{Class, Entry, Gap, Word, begins_with_class, leading_phrase},
};

const MEANS: [(Class, Means); 4] = [
    (Class::Card, Means::Card),
    (Class::Standing, Means::Rent),
    (Class::Debit, Means::DirectDebit),
    (Class::Transfer, Means::Transfer),
];
const BANK_WORD_CLASSES: [Class; 7] = [
    Class::Card,
    Class::Debit,
    Class::Transfer,
    Class::Standing,
    Class::Lead,
    Class::Cash,
    Class::Cheque,
];

/// The most words of an unknown phrase that leads to the name, with its `to` or `from`.
const LINKED_WORDS_MAX: usize = 4;

/// The bank's words in front of the name in a label, and what they show about the payment.
#[derive(Default)]
pub(super) struct LabelPrefix {
    /// The number of these words.
    pub(super) length: usize,
    /// [`Means::Rent`] stands for any standing order.
    pub(super) means: Option<Means>,
    pub(super) country: Option<Country>,
    /// The words of the last payment processor among them.
    pub(super) processor: Option<Range<usize>>,
    /// That processor is one through which friends pay each other too.
    pub(super) is_wallet: bool,
    pub(super) is_cash: bool,
    pub(super) is_cheque: bool,
    pub(super) has_legal_form: bool,
    /// `CB` or `CARTE` is among the words, which alone does not show the country.
    pub(super) has_french_card: bool,
    /// Another field says that a card was used.
    is_known_card: bool,
}

impl LabelPrefix {
    /// Reads the bank's words at the beginning of a label, up to the payee's name. `known` is the
    /// means of payment that another field shows. `country` is where the payment was probably made,
    /// unless the words show another.
    pub(super) fn parse(
        words: &[Word<'_>],
        known: Option<Means>,
        country: Option<Country>,
    ) -> Self {
        let mut lead = Self {
            country,
            is_known_card: known == Some(Means::Card),
            ..Self::default()
        };
        while lead.length < words.len() {
            let skipped = lead.consume_next(words);
            if skipped == 0 {
                break;
            }
            lead.length += skipped;
        }

        lead.has_french_card = words
            .iter()
            .take(lead.length)
            .any(|word| matches!(word.key.as_str(), "cb" | "carte"));
        lead
    }

    /// Reads the word or phrase of the label `all` that follows the prefix so far, and records what
    /// it shows. Returns how many words it adds to the prefix, or 0 if the payee's name begins
    /// there.
    fn consume_next(&mut self, all: &[Word<'_>]) -> usize {
        let (before, words) = all.split_at(self.length);
        let word = &words[0];
        let next = words.get(1);
        if is_date_before_town(before, word) {
            self.means = Some(Means::Card);
            return 1 + places::town_length_at_start(&words[1..]);
        }
        if let Some(length) = town_between_commas(before, words) {
            return length;
        }

        let processor = leading_phrase(words, Class::Processor).map(|(length, _)| length);
        if let Some((length, entry)) = leading_phrase(words, BANK_WORD_CLASSES)
            && processor.is_none()
        {
            let is_name = self.begins_brand(word) || self.is_word_of_shop(entry, words, length);
            return if is_name {
                0
            } else {
                self.consume_phrase(entry, length)
            };
        }
        if word.is_code() {
            return self.consume_code(word);
        }
        if processor.is_none() && self.is_unknown_code(words) {
            return 1;
        }
        if let Some(length) = self.phrase_before_link(before, words) {
            return length;
        }

        // Some files have a space where the star was.
        let star = if word.key.len() == 2 && word.has_class(Class::StarProcessor) {
            Gap::Wide
        } else {
            Gap::Star
        };
        let has_star = next.is_some_and(|next| next.gap == Gap::Star || next.gap == star);

        // Many small processors put two or three letters and a star before the shop.
        let is_short = || {
            word.key.len() <= 3 && next.is_some_and(|next| !next.is_code()) && !self.is_brand(word)
        };
        let is_star_processor = has_star && (word.has_class(Class::StarProcessor) || is_short());
        if let Some(length) = processor.or(is_star_processor.then_some(1)) {
            self.processor = Some(self.length..self.length + length);
            self.is_wallet = matches!(word.key.as_str(), "paypal" | "venmo" | "cash");
            return length;
        }

        // As the label's first word, only a legal form, the `To` of a transfer or a sign such as
        // `&` belongs to the prefix.
        let Some(last) = before.last() else {
            self.has_legal_form = word.has_class(Class::FirstForm) && next.is_some();
            self.means = (word.text == "To" && !self.is_known_card).then_some(Means::Transfer);
            return usize::from(self.has_legal_form || self.means.is_some() || word.key.is_empty());
        };

        self.has_legal_form |= word.has_class(Class::FirstForm);
        usize::from(self.is_filler(last, word, next))
    }

    /// In `PAYMENT BY ORDER TO NAME`, the bank's words go on up to the `TO`. If `words` begin
    /// with such a phrase, this returns its number of words. `before` is the label up to there.
    fn phrase_before_link(&self, before: &[Word<'_>], words: &[Word<'_>]) -> Option<usize> {
        let is_link = |word: &Word<'_>| matches!(word.key.as_str(), "to" | "from");
        let is_shop =
            self.is_known_card || self.means == Some(Means::Card) || self.processor.is_some();
        if is_shop
            || before.is_empty()
            || before.iter().any(is_link)
            || !words[0].has_class(Class::Generic)
        {
            return None;
        }

        let length = 1 + words.iter().take(LINKED_WORDS_MAX).position(is_link)?;
        let is_name = !words.get(length)?.is_bank_word();
        (is_name && !self.is_brand(&words[0])).then_some(length)
    }

    /// Whether `word`, between `last` and `next`, is still in front of the payee's name. That holds
    /// for a linking word such as `to`, a part of a date, a bank's letter code and a leading legal
    /// form.
    fn is_filler(&self, last: &Word<'_>, word: &Word<'_>, next: Option<&Word<'_>>) -> bool {
        // After a card's words, `A`, `DE` and `CHEZ` begin a French shop's name.
        let is_chez = word.key == "chez" && next.is_some_and(|next| !self.is_brand(next));
        let may_begin = is_chez || (word.key.len() <= 2 && self.country == Some(Country::France));
        let is_french_card = self.means == Some(Means::Card) && may_begin;
        let is_link = word.has_class(Class::Link)
            && !is_french_card
            && (word.key != "a" || self.country == Some(Country::France));
        let is_of_date = (word.has_class(Class::BeforeDate)
            && next.is_some_and(|next| next.digit_count > 2))
            || (last.is_code() && word.has_class(Class::Month));

        // NatWest writes `C`, `D` or `CD` between the date and the name.
        let is_letter = last.is_code()
            && word.key.len() <= 2
            && next.is_some_and(|next| next.text != "&" && next.gap == Gap::Wide)
            && matches!(word.key.as_str(), "c" | "d" | "cd");
        is_link
            || is_of_date
            || is_letter
            || word.key.is_empty()
            || word.has_class(Class::FirstForm)
    }

    /// Reads a number, date or reference in front of the name. Returns how many words it adds to
    /// the prefix: 1 if it is the bank's, and 0 if the payee's name begins with it.
    fn consume_code(&mut self, word: &Word<'_>) -> usize {
        if word.digit_count <= 4 && self.begins_brand(word) {
            return 0;
        }
        let Some(letters) = word.before_digits() else {
            return 1;
        };

        // The letters that are glued to a number are the bank's (`POS31AUG`), or else a name
        // (`FOURNIL75`).
        if let Some((_, entry)) = leading_phrase(std::slice::from_ref(&letters), BANK_WORD_CLASSES)
        {
            return self.consume_phrase(entry, 1);
        }
        let has_vowel = letters.key.contains(['a', 'e', 'i', 'o', 'u']);
        usize::from(letters.key.len() < 4 || !has_vowel || letters.has_class(Class::End))
    }

    /// Records the means of payment, the country, and the cash or cheque that a phrase of the
    /// bank's shows. Returns `length`, the phrase's number of words, unchanged.
    fn consume_phrase(&mut self, entry: Entry, length: usize) -> usize {
        let means = MEANS
            .iter()
            .find(|(class, _)| entry.has_class(class))
            .map(|(_, means)| *means);
        if self.processor.is_none() && (self.means.is_none() || means == Some(Means::Rent)) {
            self.means = means;
        }

        self.country = entry.country.or(self.country);
        self.is_cash |= entry.has_class(Class::Cash);
        self.is_cheque |= entry.has_class(Class::Cheque);
        length
    }

    /// Whether the bank's phrase `entry`, which is the first `length` of the `words`, really begins
    /// a name here, as in `CB CASH PISCINES`. It must be a single word that a plain word follows,
    /// and be a given name or a common word after a sign of a card payment.
    fn is_word_of_shop(&self, entry: Entry, words: &[Word<'_>], length: usize) -> bool {
        let goes_on = words
            .get(length)
            .is_some_and(|next| next.gap == Gap::Space && !next.is_code())
            && !begins_with_class(&words[length..], BANK_WORD_CLASSES);
        let is_common = matches!(
            words[0].key.as_str(),
            "cash" | "check" | "online" | "pin" | "tip" | "giro" | "ben"
        );
        let is_after_card =
            self.is_known_card || self.means == Some(Means::Card) || self.processor.is_some();
        length == 1 && goes_on && ((is_common && is_after_card) || entry.has_class(Class::Given))
    }

    /// Whether a few letters before a number are a code of the bank's that the table lacks.
    ///
    /// They are if a brand follows the number, or if the number is a card's last two digits and a
    /// comma ends it.
    fn is_unknown_code(&self, words: &[Word<'_>]) -> bool {
        let [word, number, rest @ ..] = words else {
            return false;
        };
        if word.key.len() != 3 || !word.is_in_capitals() || !number.is_code() {
            return false;
        }

        let is_card = number.digit_count == 2 && number.rest.get(2..4) == Some(", ");
        let name = rest
            .iter()
            .find(|word| !word.is_code())
            .filter(|name| !brands::is_town(name.text));
        name.is_some_and(|name| is_card || self.is_brand(name)) && !self.is_brand(word)
    }

    /// Whether the label, from this word on, begins with a known brand.
    fn is_brand(&self, word: &Word<'_>) -> bool {
        brands::find(word.rest, self.country).is_some()
    }

    /// Whether a brand's name begins with this word, as Card Factory's and 24 Hour Fitness's do.
    fn begins_brand(&self, word: &Word<'_>) -> bool {
        brands::find(word.rest, self.country).is_some_and(|brand| {
            let name = key(brand.name).replace(' ', "");
            name.starts_with(&word.key)
                && (name != word.key
                    || (word.digit_count > 0 && word.digit_count < word.text.len()))
        })
    }
}

/// Santander's cards write `PURCHASE - DOMESTIC, TOWN, NAME`. If `words` begin with such a town,
/// this returns its number of words. `before` is the label up to there.
fn town_between_commas(before: &[Word<'_>], words: &[Word<'_>]) -> Option<usize> {
    let (town, rest) = words.split_first()?;
    if before.last()?.key != "domestic" || town.gap != Gap::Wide {
        return None;
    }
    Some(1 + rest.iter().position(|word| word.gap == Gap::Wide)?)
}

/// Whether `word` is the date in `PAIEMENT CB 1203 TOWN NAME`, as Crédit Mutuel and CIC write it.
/// `before` is the label up to that word.
fn is_date_before_town(before: &[Word<'_>], word: &Word<'_>) -> bool {
    let is_date = word.digit_count == 4 && word.text.len() == 4;
    let [.., payment, card] = before else {
        return false;
    };
    is_date && payment.key == "paiement" && matches!(card.key.as_str(), "cb" | "psc" | "mob")
}
