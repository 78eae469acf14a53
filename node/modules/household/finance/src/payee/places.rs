//! Finds the town that a card terminal writes beside a shop's name.

use itertools::Itertools;

use super::{
    brands::{self, Country},
    words::{Class, Gap, Word, begins_with_class, leading_phrase},
};

const TOWN_WORDS_MAX: usize = 4;
/// Crédit Mutuel and CIC cut a town's name after this many letters.
const TOWN_LETTERS_MAX: usize = 13;

fn join_words(words: &[Word<'_>]) -> String {
    words.iter().map(|word| word.text).join(" ")
}

pub(super) fn is_town(words: &[Word<'_>]) -> bool {
    !words.is_empty() && brands::is_town(&join_words(words))
}

/// How many of the last words are a known town, or `None` if they end with none. The first word is
/// never taken as a part of it.
pub(super) fn known_town_at_end(words: &[Word<'_>]) -> Option<usize> {
    let is_cut = |end: &[Word<'_>]| {
        leading_phrase(end, Class::CutTown).is_some_and(|(length, _)| length == end.len())
    };
    let mut ends = (1..words.len().min(TOWN_WORDS_MAX + 1))
        .rev()
        .map(|length| &words[words.len() - length..]);
    ends.find(|end| is_town(end) || is_cut(end)).map(<[_]>::len)
}

/// How many of the last words are the town, in a label whose shape says that it ends with one. An
/// unknown town is taken to be one word, unless its first or last word is typical of a longer name.
fn town_length_at_end(words: &[Word<'_>]) -> usize {
    let has_class = |from_end: usize, class| {
        words.len() > from_end && words[words.len() - from_end].has_class(class)
    };
    let length =
        known_town_at_end(words).unwrap_or(if words.len() > 2 && has_class(1, Class::TownEnd) {
            2
        } else {
            1
        });
    length + usize::from(has_class(length + 1, Class::TownStart))
}

/// Cuts off a town or a country that touches the name, in labels that give the name a column of
/// fixed width.
pub(super) fn strip_glued_town(label: &str) -> &str {
    // Banque Populaire gives it 15 letters. A payment abroad goes on with a country's code and ends
    // with a rate.
    let card = label
        .find("CB*")
        .and_then(|card| Some(card + label[card..].find(' ')? + 1))
        .unwrap_or(0);
    let is_code = |rest: &str| matches!(rest.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b' ', ..]);

    // American Express gives it 20.
    let is_glued = |(name, town): &(&str, &str)| {
        !name.ends_with(' ') && town.len() >= 6 && brands::is_town(town)
    };
    let abroad = label
        .split_at_checked(card + 15)
        .filter(|(_, rest)| is_code(rest) && rest.contains("1 EURO ="));
    abroad
        .or_else(|| label.split_at_checked(20).filter(is_glued))
        .map_or(label, |(name, _)| name)
}

/// The end of a label that has the shape `NAME TOWN STATE` or `NAME TOWN COUNTRY`.
pub(super) struct Address {
    /// Where the town begins, counted in words from the name's first.
    pub(super) start: usize,
    pub(super) is_american: bool,
}

impl Address {
    /// Finds the shop's address in `words`, which begin with its name: a town followed by the code
    /// of a state or a country. `country` is where the payment was probably made.
    pub(super) fn find(words: &[Word<'_>], country: Option<Country>) -> Option<Self> {
        let may_be_american = matches!(country, None | Some(Country::UnitedStates));
        (1..words.len()).find_map(|index| {
            let word = &words[index];
            let after = &words[index + 1..];
            let is_last = after
                .first()
                .is_none_or(|next| next.is_code() || next.gap >= Gap::Wide)
                || begins_with_class(after, [Class::End, Class::Country]);

            if !is_last || word.text.contains('.') {
                None
            } else if word.has_class([Class::State, Class::Country]) {
                Self::ending_with_code(words, index, country)
            } else if may_be_american {
                Self::with_glued_state(&words[..index], word)
            } else {
                None
            }
        })
    }

    /// The address that ends at `index` with the code of a state or a country, if a town precedes
    /// it.
    fn ending_with_code(
        words: &[Word<'_>],
        index: usize,
        country: Option<Country>,
    ) -> Option<Self> {
        let before = &words[..index];
        let code = &words[index];
        let has_known_town = known_town_at_end(before).is_some();
        let may_be_american = matches!(country, None | Some(Country::UnitedStates));
        let is_state = code.has_class(Class::State)
            && may_be_american
            && (code.key != "de" || !has_known_town);

        // These are also a word, or the end of a name that was cut short.
        let is_ambiguous = matches!(
            code.key.as_str(),
            "co" | "de" | "in" | "or" | "me" | "la" | "id"
        );
        let words_before_min = if is_ambiguous { 3 } else { 2 };
        let looks_like_code = (code.is_in_capitals() || country == Some(Country::UnitedStates))
            && index >= words_before_min
            && words.get(index + 1).is_none_or(is_not_after_colon);
        let is_place = is_state || (code.has_class(Class::Country) && !is_ambiguous);

        (has_known_town || (looks_like_code && is_place)).then(|| Self {
            start: index.saturating_sub(town_length_at_end(before)).max(1),
            is_american: is_state,
        })
    }

    /// Finds an American address whose last `word` is the end of a known town with the state's code
    /// glued to it, as in `SAN FRANCISCOCA`. That happens if the town fills its column. `before`
    /// are the words from the name's first up to `word`.
    fn with_glued_state(before: &[Word<'_>], word: &Word<'_>) -> Option<Self> {
        let (end, state) = word
            .text
            .split_at_checked(word.text.len().checked_sub(2).filter(|index| *index >= 4)?)?;
        if !word.is_in_capitals() || !Word::new(state, state, Gap::Space).has_class(Class::State) {
            return None;
        }

        let first = before.len().saturating_sub(2).max(1);
        let start = (first..=before.len()).find(|index| {
            let town = format!("{} {end}", join_words(&before[*index..]));
            town.trim().len() >= 10 && brands::is_town(town.trim())
        })?;
        Some(Self {
            start,
            is_american: true,
        })
    }
}

/// Whether no colon precedes `next`. If one does, the word before it is a tag and not a state, as
/// in `ID: 123`.
fn is_not_after_colon(next: &Word<'_>) -> bool {
    next.gap != Gap::Colon
}

/// How many of the first words are the town, in a label that puts it before the shop's name. A
/// known brand ends the town. Returns 0 if no name would be left after it.
pub(super) fn town_length_at_start(words: &[Word<'_>]) -> usize {
    let known = (1..=words.len().min(TOWN_WORDS_MAX))
        .rev()
        .find(|length| is_town(&words[..*length]));
    let known = leading_phrase(words, Class::CutTown)
        .map(|(length, _)| length)
        .or(known);
    let is_brand_at = |index: &usize| {
        words
            .get(*index)
            .is_some_and(|word| brands::find(word.rest, Some(Country::France)).is_some())
    };
    let has_class =
        |index: usize, class| words.get(index).is_some_and(|word| word.has_class(class));
    let fits = |length: usize| {
        words
            .get(..length)
            .is_some_and(|town| join_words(town).len() <= TOWN_LETTERS_MAX)
    };
    let mut length = known.unwrap_or(1 + usize::from(has_class(0, Class::TownStart)));

    // After a known town, an article begins the shop's name.
    if fits(length + 1)
        && (has_class(length, Class::TownLink)
            || (known.is_none() && has_class(length, Class::TownArticle)))
    {
        length += if fits(length + 2) {
            2
        } else {
            usize::from(!has_class(length, Class::TownStart))
        };
    }

    let first = known.unwrap_or(1);
    let before_brand = (first..=TOWN_WORDS_MAX)
        .take_while(|index| *index == first || fits(*index))
        .find(is_brand_at);
    let has_name = words.get(length).is_some() && !begins_with_class(&words[length..], Class::End);
    before_brand.unwrap_or(if has_name { length } else { 0 })
}
