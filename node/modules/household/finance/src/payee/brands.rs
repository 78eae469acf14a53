//! Recognises a known company at the beginning of a name, or by its web domain.
//!
//! `brands/own.txt` is written by hand and is searched first. `brands/open.txt` is made from
//! OpenStreetMap's list of brands. A name that is also a word, a person or a town is weak: it
//! matches only if nothing follows but a branch, a town or a legal form. So `ORANGE SA` is Orange,
//! and `ORANGE PRESSEE` is not.

mod list;
#[cfg(test)]
mod tests;

use std::{collections::HashMap, sync::LazyLock};

use self::list::{Alias, Lists, Origin, Strength};
use super::{spelling, trades};

/// A name of up to this many letters is likely to mean something else in another country.
const SHORT_LETTERS: usize = 4;
/// A strong name of at least this many letters begins no other long word, so `DELIVEROOLUIGIS` is
/// Deliveroo.
const LONG_LETTERS: usize = 7;
/// What may follow a brand's name, and what the departments of a large shop sell.
static SUFFIXES: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
    let entries = spelling::section_entries(include_str!("brands/tails.txt"));
    entries
        .map(|(title, entry)| (spelling::normalise_words(entry).concat(), title))
        .collect()
});
static LISTS: LazyLock<Lists> = LazyLock::new(Lists::parse);

/// The countries whose brands are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Country {
    France,
    Britain,
    UnitedStates,
    Germany,
}

/// A known company.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Brand {
    /// The same for all of the company's spellings and chains.
    pub name: &'static str,
    /// What the chain that was named sells. Banks and payment services have none.
    pub category: Option<&'static str>,
}

/// The company with which a name begins. A branch, a town or a reference may follow it.
///
/// `country` is that of the bank or of the shop, if it is known.
#[must_use]
pub fn find(name: &str, country: Option<Country>) -> Option<Brand> {
    let words = spelling::normalise_words(name);
    let words = list::strip_name_prefix(&words);
    find_leading(&LISTS.own, words, country)
        .map(|(alias, tail)| with_department(alias.brand, tail))
        .or_else(|| find_leading(&LISTS.open, words, country).map(|(alias, _)| alias.brand))
        .or_else(|| find_after_trade(words, country))
}

/// The company that owns a host's registered domain. Domains at which anybody can have a mail
/// account have none.
#[must_use]
pub fn find_by_domain(host: &str) -> Option<Brand> {
    *LISTS
        .domains
        .get(allod_text::sender_names::registered_domain(
            &host.to_ascii_lowercase(),
        )?)?
}

/// Whether a text is the name of one of the larger towns in the four countries.
#[must_use]
pub fn is_town(text: &str) -> bool {
    let words = spelling::normalise_words(text);
    spelling::town_length(&words) == Some(words.len())
}

/// Finds the longest brand name of a sorted `list` with which these normalised words begin, and
/// which allows what follows it. Returns its alias and the words after it.
fn find_leading<'w>(
    list: &'static [Alias],
    words: &'w [String],
    country: Option<Country>,
) -> Option<(&'static Alias, &'w [String])> {
    let letters = words.concat();
    let ends: Vec<usize> = (1..=words.len())
        .map(|count| words[..count].iter().map(String::len).sum())
        .collect();

    // No name shares more letters with the text than its neighbours in the list do.
    let index = list.partition_point(|alias| alias.key < letters);
    let shared_length = |alias: &Alias| {
        let pairs = alias.key.bytes().zip(letters.bytes());
        pairs.take_while(|(left, right)| left == right).count()
    };
    let neighbours = list[index.saturating_sub(1)..].iter().take(2);
    let longest = neighbours.map(shared_length).max()?;

    (1..=longest).rev().find_map(|end| {
        let last_word = ends.partition_point(|word_end| *word_end < end);
        let prefix = Prefix {
            words,
            head: letters.get(..end)?,
            glued: &letters[end..ends[last_word]],
            word_count: last_word + 1,
            country,
        };
        Some((prefix.find_alias(list)?, prefix.tail()))
    })
}

/// The beginning of a text, taken as the name of a brand.
struct Prefix<'p, 'w> {
    /// The words of the whole text.
    words: &'w [String],
    /// The letters of the name, without spaces.
    head: &'p str,
    /// The rest of the word in which the name ends.
    glued: &'p str,
    /// The number of words that the name touches.
    word_count: usize,
    country: Option<Country>,
}

impl<'w> Prefix<'_, 'w> {
    /// The words after the name.
    fn tail(&self) -> &'w [String] {
        &self.words[self.word_count..]
    }

    /// The alias in `list` whose name is exactly this prefix, or else one that a bank may have
    /// truncated to it. The alias must allow the words that follow. Returns `None` if the matching
    /// aliases disagree about the category.
    fn find_alias(&self, list: &'static [Alias]) -> Option<&'static Alias> {
        let head = self.head;
        let candidates = &list[list.partition_point(|alias| alias.key.as_str() < head)..];
        let exact = || candidates.iter().take_while(|alias| alias.key == head);

        // A name that is weak in one country is weak if the country is unknown.
        let is_doubted =
            self.country.is_none() && exact().any(|alias| alias.strength == Strength::Weak);
        let max_strength = if is_doubted {
            Strength::Weak
        } else {
            Strength::Strong
        };
        if let Some(alias) =
            first_if_unanimous(exact().filter(|alias| self.fits(alias, max_strength)))
        {
            return Some(alias);
        }

        if !self.glued.is_empty() || head.len() < 8 {
            return None;
        }
        let truncated = candidates
            .iter()
            .take_while(|alias| alias.key.starts_with(head))
            .filter(|alias| {
                alias.may_be_truncated_to(head.len()) && self.fits(alias, Strength::Fair)
            });
        let alias = first_if_unanimous(truncated)?;
        // `BOULANGERIE LOUIS` is not the chain Boulangerie Louise.
        (self.word_count == 1 || trades::leading_trade(self.words).is_none()).then_some(alias)
    }

    /// Whether this prefix can mean `alias`, given the text that follows it. A weak alias allows
    /// only a branch after it, a fair one anything but another trade, and a strong one anything.
    /// `max_strength` caps the alias's strength.
    fn fits(&self, alias: &Alias, max_strength: Strength) -> bool {
        let Some(own_strength) = effective_strength(alias, self.word_count, self.country) else {
            return false;
        };

        let begins_long_word = self.word_count == 1
            && self.head.len() >= LONG_LETTERS
            && self.glued.len() > SHORT_LETTERS;
        match own_strength.min(max_strength) {
            Strength::Weak => self.glued.is_empty() && is_branch(alias, self.words, self.tail()),
            Strength::Strong if begins_long_word => true,
            _ if !self.glued.is_empty() && !may_be_glued(self.head, self.glued) => false,
            Strength::Fair => !names_other_trade(alias, self.tail()),
            Strength::Strong => true,
        }
    }
}

/// The first of the aliases, unless another of them has a different category of spending.
fn first_if_unanimous(mut aliases: impl Iterator<Item = &'static Alias>) -> Option<&'static Alias> {
    let first = aliases.next()?;
    aliases
        .all(|other| other.brand.category == first.brand.category)
        .then_some(first)
}

/// How safely an alias identifies its brand in a label that spells it in `word_count` words. A
/// short name, or one of a brand that is not listed in `country`, is weaker than the list says.
/// Returns `None` if the brand can't be meant in that country.
fn effective_strength(
    alias: &Alias,
    word_count: usize,
    country: Option<Country>,
) -> Option<Strength> {
    let is_short = alias.key.len() <= SHORT_LETTERS;
    let is_abroad = country.is_some_and(|country| !alias.is_in(country));
    Some(match alias.strength {
        strength if is_abroad && (strength == Strength::Weak || is_short) => return None,
        Strength::Fair if is_abroad => Strength::Weak,
        // These may be somebody's initials, or other words: `AL DI LA` is not Aldi.
        _ if is_short && word_count > alias.word_count => Strength::Weak,
        Strength::Strong if is_abroad || (is_short && country.is_none()) => Strength::Fair,
        strength => strength,
    })
}

/// Whether a word that is a brand's `name` followed directly by `rest` still means that brand.
/// `rest` must be a known suffix or a town: `TESCOSTORES` is Tesco, but `AMAZONIA` is not Amazon.
fn may_be_glued(name: &str, rest: &str) -> bool {
    let is_known =
        || SUFFIXES.contains_key(rest) || spelling::town_length(&[rest.to_owned()]).is_some();
    // After a short name, two letters are more often the end of another word.
    name.len() >= SHORT_LETTERS && rest.len() >= 2 && name.len() + rest.len() >= 9 && is_known()
}

/// Whether the words mention a trade, such as a bakery, whose category differs from that of the
/// alias's brand.
fn names_other_trade(alias: &Alias, words: &[String]) -> bool {
    alias
        .brand
        .category
        .is_some_and(|own| trades::category_of_words(words).is_some_and(|trade| trade != own))
}

/// Whether `tail`, the words after a brand's alias, only says which branch of the company it is, by
/// a number, a town or a known suffix. `name` is the whole text, including the alias.
fn is_branch(alias: &Alias, name: &[String], mut tail: &[String]) -> bool {
    if alias.origin == Origin::Open && names_other_trade(alias, name) {
        return false;
    }

    while let Some(word) = tail.first() {
        let title = SUFFIXES.get(word).copied();
        let own_trade =
            trades::leading_trade(tail).filter(|(trade, _)| Some(*trade) == alias.brand.category);

        // One letter before a number belongs to it, as in `TARGET T-1234`.
        let is_number = |word: &String| word.starts_with(char::is_numeric);
        if is_number(word)
            || (word.len() == 1 && tail.get(1).is_some_and(is_number))
            || title == Some("last")
        {
            return true;
        } else if let Some(length) = spelling::town_length(tail) {
            return !names_other_trade(alias, &tail[length..]);
        }

        tail = match own_trade {
            _ if title == Some("branch") => &tail[1..],
            // `Bäckerei Schmidt` is any baker of that name, so the open list gains nothing from a
            // trade.
            Some((_, length)) if alias.origin == Origin::Own => &tail[length..],
            _ => return false,
        };
    }
    true
}

/// Gives a supermarket the category of the department that the next three words name, such as its
/// petrol station or pharmacy. Any other brand is returned unchanged.
fn with_department(brand: Brand, tail: &[String]) -> Brand {
    let department = || {
        tail.iter()
            .take(3)
            .find_map(|word| super::category::from_id(SUFFIXES.get(word)?))
    };
    if brand.category == Some("groceries") {
        Brand {
            category: department().or(brand.category),
            ..brand
        }
    } else {
        brand
    }
}

/// A well-known company after the word for its trade or its department, as in `HOTEL IBIS` or
/// `STATION AUCHAN`.
fn find_after_trade(words: &[String], country: Option<Country>) -> Option<Brand> {
    let (trade, length) = trades::leading_trade(words)?;
    let (alias, _) = find_leading(&LISTS.own, &words[length..], country)
        .filter(|(alias, _)| alias.strength != Strength::Weak)?;

    // The pharmacy in a supermarket's gallery is a business of its own, unlike its pumps.
    let is_fuel = trade == "transport" && SUFFIXES.get(&words[0]) == Some(&trade);
    let is_its_own = alias.brand.category == Some(trade)
        || (is_fuel && alias.brand.category == Some("groceries"));
    is_its_own.then_some(Brand {
        category: Some(trade),
        ..alias.brand
    })
}
