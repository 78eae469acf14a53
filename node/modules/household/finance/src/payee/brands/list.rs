//! Reads the two lists of brands.
//!
//! A section's title has the countries (`fr,de` or `all`) and the category (or `none`). A line is
//! one company: `Name; Other name; @domain`. `?` marks a weak name, `~` one of fair [`Strength`],
//! and `=` a name that is shown but not looked for. No name of the open list is more than fair.

use std::collections::HashMap;

use super::{Brand, Country};
use crate::payee::{category, spelling};

pub(super) const OWN_LIST: &str = include_str!("own.txt");
pub(super) const OPEN_LIST: &str = include_str!("open.txt");
/// These may stand before a name without being part of it.
const NAME_PREFIXES: [&str; 9] = ["the", "www", "sa", "sas", "sarl", "snc", "ets", "ste", "fa"];
/// A name of the open list that ends with one of these is also an address, after which other
/// businesses are named.
const ADDRESS_WORDS: [&str; 9] = [
    "street", "road", "avenue", "lane", "square", "park", "hill", "bridge", "valley",
];
/// Companies that give their customers addresses at their own domain, so that a mail from it proves
/// nothing.
const MAIL_PROVIDER_DOMAINS: [&str; 12] = [
    "orange.fr",
    "free.fr",
    "sfr.fr",
    "laposte.net",
    "sky.com",
    "o2.co.uk",
    "talktalk.net",
    "virginmedia.com",
    "vodafone.de",
    "freenet.de",
    "cox.net",
    "spectrum.net",
];

/// Which list a name is from: our own, or the one made from OpenStreetMap.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Own,
    Open,
}

/// How safely a listed name identifies its brand, which decides what may follow it in a label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Strength {
    /// Only a branch, a town or a legal form may follow.
    Weak,
    /// Anything may follow but another trade.
    Fair,
    Strong,
}

/// One name under which a company appears.
#[derive(Clone)]
pub(super) struct Alias {
    /// Its words, without spaces.
    pub(super) key: String,
    pub(super) brand: Brand,
    pub(super) origin: Origin,
    pub(super) strength: Strength,
    pub(super) word_count: usize,
    countries: &'static str,
    last_word_bytes: usize,
}

impl Alias {
    /// Builds an alias from one name in a list of brands. The mark before the name (`?` or `~`) and
    /// the list's `origin` decide its strength. `countries` comes from the section's title.
    fn new(entry: &str, brand: Brand, origin: Origin, countries: &'static str) -> Self {
        let words = spelling::normalise_words(entry);
        let strength = match origin {
            _ if entry.starts_with('?') => Strength::Weak,
            Origin::Open
                if words
                    .last()
                    .is_some_and(|last| ADDRESS_WORDS.contains(&last.as_str())) =>
            {
                Strength::Weak
            }
            Origin::Own if !entry.starts_with('~') => Strength::Strong,
            _ => Strength::Fair,
        };
        let words = strip_name_prefix(&words);
        let last_word_bytes = words.last().map_or(0, String::len);

        Self {
            key: words.concat(),
            brand,
            origin,
            strength,
            word_count: words.len(),
            countries,
            last_word_bytes,
        }
    }

    pub(super) fn is_in(&self, country: Country) -> bool {
        let code = match country {
            Country::France => "fr",
            Country::Britain => "gb",
            Country::UnitedStates => "us",
            Country::Germany => "de",
        };
        self.countries == "all" || self.countries.contains(code)
    }

    /// Whether the first `bytes` bytes of this name still identify it, after a bank has cut it
    /// short. The cut must leave three quarters of the name, and three letters of its last word. A
    /// weak name is never matched in part.
    pub(super) fn may_be_truncated_to(&self, bytes: usize) -> bool {
        let missing = self.key.len().saturating_sub(bytes);
        let leaves_enough =
            missing > 0 && missing * 3 <= bytes && missing + 3 <= self.last_word_bytes;
        // Without its `s`, a name such as Marshalls is somebody's surname.
        let may_be_surname = missing == 1 && self.key.ends_with('s') && bytes < 12;
        let is_long_enough = self.origin == Origin::Own || bytes >= 11;
        leaves_enough && !may_be_surname && self.strength != Strength::Weak && is_long_enough
    }

    fn shares_a_country(&self, other: &Self) -> bool {
        let is_shared = |code| other.countries.contains(code);
        self.countries == "all"
            || other.countries == "all"
            || self.countries.split(',').any(is_shared)
    }
}

pub(super) struct Lists {
    /// Both lists are sorted by key.
    pub(super) own: Vec<Alias>,
    pub(super) open: Vec<Alias>,
    /// A domain that several companies of the open list share has no brand.
    pub(super) domains: HashMap<&'static str, Option<Brand>>,
}

impl Lists {
    /// Parses both built-in lists of brands, and indexes the brands by web domain. Our own list
    /// wins, and the domains of mail providers are left out.
    pub(super) fn parse() -> Self {
        let (own, own_domains) = parse_list(OWN_LIST, Origin::Own, &[]);
        let (open, open_domains) = parse_list(OPEN_LIST, Origin::Open, &own);
        let mut domains = HashMap::new();
        for (domain, brand) in open_domains {
            let known = domains.entry(domain).or_insert(Some(brand));
            *known = known.filter(|known| known.name == brand.name);
        }

        domains.extend(
            own_domains
                .into_iter()
                .map(|(domain, brand)| (domain, Some(brand))),
        );
        domains.retain(|domain, _| !MAIL_PROVIDER_DOMAINS.contains(domain));
        Self { own, open, domains }
    }
}

/// Removes a leading word such as `the`, `www` or `sarl`, unless it is the only word.
pub(super) fn strip_name_prefix(words: &[String]) -> &[String] {
    match words {
        [first, rest @ ..] if !rest.is_empty() && NAME_PREFIXES.contains(&first.as_str()) => rest,
        _ => words,
    }
}

/// Parses a list of brands. Returns its aliases sorted by key, and each web domain with its brand.
/// A name that `own` already has for the same country is left out, and if it is a company's first
/// name, the company takes the brand from `own`.
fn parse_list(
    list: &'static str,
    origin: Origin,
    own: &[Alias],
) -> (Vec<Alias>, Vec<(&'static str, Brand)>) {
    let mut aliases = Vec::new();
    let mut domains = Vec::new();
    let known = |alias: &Alias| {
        let from = &own[own.partition_point(|known| known.key < alias.key)..];
        from.iter()
            .take_while(|known| known.key == alias.key)
            .find(|known| known.shares_a_country(alias))
    };
    for (title, line) in spelling::section_lines(list) {
        let (countries, category) = title.split_once(' ').unwrap_or_default();
        let name = line
            .split("; ")
            .next()
            .unwrap_or(line)
            .trim_start_matches(['?', '~', '=']);
        let mut brand = Brand {
            name,
            category: category::from_id(category),
        };

        for (position, part) in line.split("; ").enumerate() {
            if let Some(domain) = part.strip_prefix('@') {
                domains.push((domain, brand));
                continue;
            }

            let alias = Alias::new(part, brand, origin, countries);
            match known(&alias) {
                Some(known) if position == 0 => brand = known.brand,
                None if !part.starts_with('=') => {
                    // Many banks drop the `&`, but `C&A` without it is anybody's initials.
                    if alias.key.contains(spelling::AND) && alias.key.len() > 5 {
                        aliases.push(Alias {
                            key: alias.key.replace(spelling::AND, ""),
                            ..alias.clone()
                        });
                    }
                    aliases.push(alias);
                }
                _ => {}
            }
        }
    }

    aliases.sort_by(|left, right| left.key.cmp(&right.key));
    (aliases, domains)
}
