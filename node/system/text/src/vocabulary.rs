//! Looks up column titles, cell values, currencies and month names in `words.toml`.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    sync::LazyLock,
};

use serde::{Deserialize, Serialize};

use super::names::{normalise_name, plain_title};

/// The longest cells that are looked up as a direction, as a placeholder and as a balance.
const WORD_MAX_BYTES: usize = 24;
const PLACEHOLDER_MAX_BYTES: usize = 8;
const BALANCE_MAX_BYTES: usize = 32;

pub static WORDS: LazyLock<Vocabulary> = LazyLock::new(|| {
    toml::from_str(include_str!("words.toml")).expect("the tests of this file read it")
});
static MEASURES: LazyLock<HashMap<&str, &str>> = LazyLock::new(|| WORDS.measures.by_sign());
static PLAIN_MEASURES: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
    // `R$` without its sign is not a currency. The order makes the result the same in every run.
    let all: BTreeMap<_, _> = MEASURES
        .iter()
        .filter(|(sign, _)| !sign.contains('$'))
        .collect();
    all.into_iter()
        .filter_map(|(sign, measure)| Some((normalise_name(sign, "")?, *measure)))
        .collect()
});
/// Each name of a month with its number, sorted by name. Any cell with a few digits is looked up.
static MONTHS: LazyLock<Vec<(&str, u8)>> = LazyLock::new(|| {
    let mut months = Vec::new();
    for (names, month) in WORDS.dates.months.iter().zip(1_u8..) {
        months.extend(names.iter().map(|name| (name.as_str(), month)));
    }
    months.sort_unstable();
    months
});

/// The content of `words.toml`, which explains each list.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vocabulary {
    pub columns: ColumnWords,
    pub cells: CellWords,
    pub meters: MeterWords,
    measures: Measures,
    dates: Dates,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ColumnWords {
    pub debit: Vec<String>,
    pub credit: Vec<String>,
    pub identifier: Vec<String>,
    pub state: HashSet<String>,
    pub account: HashSet<String>,
    pub currency: HashSet<String>,
    pub name: HashSet<String>,
    pub payer: HashSet<String>,
    pub card: HashSet<String>,
    pub amount: HashSet<String>,
    pub quantity: HashSet<String>,
    pub net: HashSet<String>,
    pub cents: HashSet<String>,
    pub direction: HashSet<String>,
    pub payee: HashSet<String>,
    pub not_a_name: HashSet<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CellWords {
    out: HashSet<String>,
    into: HashSet<String>,
    out_types: HashSet<String>,
    into_types: HashSet<String>,
    repayment: Vec<String>,
    memo: HashSet<String>,
    total: HashSet<String>,
    pub balance: HashSet<String>,
    undone: HashSet<String>,
    pending: HashSet<String>,
    nothing: HashSet<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MeterWords {
    pub electricity: Stems,
    pub gas: Stems,
    pub water: Stems,
    pub drawn: Stems,
    pub fed_in: Stems,
    pub generated: Stems,
    pub other: Stems,
    pub part: Stems,
    pub counter: Stems,
    pub register: Stems,
    pub start: Stems,
    pub end: Stems,
    pub hour: Stems,
}

/// A list of words to look for. One that ends with `*` also matches anywhere inside a longer word.
#[derive(Debug, Deserialize)]
pub struct Stems(Vec<String>);

impl Stems {
    /// Whether one of these words occurs in a normalised name, whose words are joined by `_`.
    pub fn occur_in(&self, plain: &str) -> bool {
        let is_in = |word: &String| match word.strip_suffix('*') {
            Some(stem) => plain.contains(stem),
            None => plain.split('_').any(|other| other == word),
        };
        self.0.iter().any(is_in)
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Measures {
    codes: String,
    signs: HashMap<String, String>,
    shared: HashMap<String, String>,
    without_cents: HashSet<String>,
    units: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Dates {
    months: [Vec<String>; 12],
    fillers: HashSet<String>,
}

/// Whether money leaves an account or comes in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Direction {
    Out,
    In,
}

impl Direction {
    /// Parses a direction marker such as `DR`, `Haben` or `-`.
    pub fn from_marker(cell: &str) -> Option<Self> {
        match cell.trim() {
            "-" | "−" => return Some(Self::Out),
            "+" => return Some(Self::In),
            other if other.len() > WORD_MAX_BYTES || has_digit(other) => return None,
            _ => {}
        }

        let plain = normalise_name(cell, "")?;
        if WORDS.cells.out.contains(&plain) {
            Some(Self::Out)
        } else {
            WORDS.cells.into.contains(&plain).then_some(Self::In)
        }
    }

    /// Parses a cell of a direction column. It accepts the markers of [`Direction::from_marker`],
    /// and also payment types such as `Expense` or `Einnahme`.
    pub fn from_column_value(cell: &str) -> Option<Self> {
        if let Some(direction) = Self::from_marker(cell) {
            return Some(direction);
        }

        let plain = normalise_name(cell, "").unwrap_or_else(|| cell.trim().to_lowercase());
        if WORDS.cells.out_types.contains(&plain) {
            Some(Self::Out)
        } else {
            WORDS.cells.into_types.contains(&plain).then_some(Self::In)
        }
    }
}

impl Vocabulary {
    pub fn has_cents(&self, currency: &str) -> bool {
        !self.measures.without_cents.contains(currency)
    }

    /// Whether the currency as it is `written` may mean `code`: it is that code, or a sign such as
    /// `$` that this currency shares with others.
    pub fn may_stand_for(&self, written: &str, code: &str) -> bool {
        written == code
            || self
                .measures
                .shared
                .get(written)
                .is_some_and(|codes| codes.split(' ').any(|candidate| candidate == code))
    }
}

impl CellWords {
    /// Whether a cell begins a total, as `Totals:` and `Summe Januar` do.
    pub fn begins_total(&self, cell: &str) -> bool {
        let plain = normalise_name(cell, "").unwrap_or_default();
        let first = plain.split('_').next().unwrap_or_default();
        self.total.contains(first) || self.total.contains(&plain) || self.balance.contains(&plain)
    }

    /// Whether the whole cell names a balance, such as `Solde précédent`.
    pub fn is_balance(&self, cell: &str) -> bool {
        cell.len() <= BALANCE_MAX_BYTES
            && normalise_name(cell, "").is_some_and(|plain| self.balance.contains(&plain))
    }

    /// Whether it is the state of a payment that never took place, such as `DECLINED` or
    /// `storniert`.
    pub fn is_cancelled(&self, cell: &str) -> bool {
        normalise_name(cell, "").is_some_and(|plain| self.undone.contains(&plain))
    }

    /// Whether it is the state of a payment that is not booked yet.
    pub fn is_pending(&self, cell: &str) -> bool {
        normalise_name(cell, "").is_some_and(|plain| self.pending.contains(&plain))
    }

    /// Whether it is the state of a row that moves no money, such as an authorisation.
    pub fn is_memo(&self, cell: &str) -> bool {
        normalise_name(cell, "").is_some_and(|plain| self.memo.contains(&plain))
    }

    /// Whether a text, reduced to lowercase letters, is how a card issuer labels a repayment.
    pub fn is_repayment(&self, letters: &str) -> bool {
        // This runs for each row. On short texts `contains` calls `memcmp` at each offset.
        let has = |words: &[u8]| {
            letters
                .as_bytes()
                .windows(words.len())
                .any(|part| part[0] == words[0] && part == words)
        };
        self.repayment.iter().any(|words| has(words.as_bytes()))
    }

    /// Whether a cell is blank or a placeholder such as `-` or `n/a`.
    pub fn is_placeholder(&self, cell: &str) -> bool {
        let cell = cell.trim();
        cell.len() <= PLACEHOLDER_MAX_BYTES
            && !has_digit(cell)
            && match normalise_name(cell, "") {
                Some(plain) => self.nothing.contains(&plain),
                // Words of other scripts and currency signs have no plain name either.
                None => !cell.contains(char::is_alphabetic) && parse_measure(cell).is_none(),
            }
    }
}

impl Measures {
    /// Maps each way of writing a currency or unit to what is stored for it. A sign such as `€`
    /// gives its code. Codes, units and signs that several currencies share stay as they are.
    fn by_sign(&self) -> HashMap<&str, &str> {
        let codes = self.codes.split(' ').map(|code| (code, code));
        let signs = self
            .signs
            .iter()
            .map(|(sign, code)| (sign.as_str(), code.as_str()));
        let as_written = self
            .shared
            .keys()
            .chain(&self.units)
            .map(|sign| (sign.as_str(), sign.as_str()));
        codes.chain(signs).chain(as_written).collect()
    }
}

fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

/// Recognises the currency or unit that is written beside a number, and returns its stored form:
/// `€` gives `EUR`.
pub fn parse_measure(written: &str) -> Option<&'static str> {
    let look_up = |written: &str| MEASURES.get(written).copied();
    // `CAD$` names its dollar, and `kr.` is `kr`.
    let with_dollar = || {
        look_up(written.strip_suffix('$').or(written.strip_prefix('$'))?)
            .filter(|code| is_currency_code(code))
    };
    look_up(written)
        .or_else(with_dollar)
        .or_else(|| look_up(written.strip_suffix('.')?))
}

/// Whether ISO 4217 has a currency with this code.
pub fn is_known_currency(code: &str) -> bool {
    is_currency_code(code) && parse_measure(code) == Some(code) && is_currency(code)
}

pub fn is_currency_code(measure: &str) -> bool {
    measure.len() == 3 && measure.bytes().all(|byte| byte.is_ascii_uppercase())
}

/// Splits a title such as `Betrag (€)` or `EUR Amount` into its plain name without the currency,
/// and its currency or unit.
pub fn split_title_measure(title: &str, plain: &str) -> (String, Option<&'static str>) {
    let words = title.split(|letter: char| letter.is_whitespace() || "()[]{},:_/".contains(letter));
    let found = words.rev().find_map(|word| {
        // A sign may follow its word without a blank. A single letter is too often something else.
        let sign = word.trim_start_matches(char::is_alphabetic);
        let parts = [word, sign]
            .into_iter()
            .filter(|part| part.len() > 1 || *part == "$");
        parts
            .filter_map(|part| Some((part, parse_measure(part)?)))
            .find(|(_, measure)| is_currency(measure))
    });

    let Some((sign, currency)) = found else {
        return (plain.to_owned(), split_measure_suffix(plain).1);
    };

    let (before, after) = title.rsplit_once(sign).unwrap_or((title, ""));
    let lower = before.to_lowercase();
    let preposition = [" in ", " en ", " em ", " i ", " w ", "(in ", "(en "]
        .iter()
        .find(|word| lower.ends_with(**word));
    let before = preposition
        .and_then(|word| before.get(..before.len().checked_sub(word.len())?))
        .unwrap_or(before);
    (
        normalise_name(&format!("{before} {after}"), "").unwrap_or_else(|| plain.to_owned()),
        Some(currency),
    )
}

/// Splits a plain name such as `amount_eur` or `solde_en_euros` into the name and its currency or
/// unit.
pub fn split_measure_suffix(plain: &str) -> (&str, Option<&'static str>) {
    let Some((name, last)) = plain.rsplit_once('_') else {
        return (plain, None);
    };
    let Some(measure) = PLAIN_MEASURES.get(last) else {
        return (plain, None);
    };

    let name = name
        .strip_suffix("_en")
        .or_else(|| name.strip_suffix("_in"))
        .unwrap_or(name);
    (name, Some(measure))
}

/// Whether a measure that [`parse_measure`] returned is a currency, and not a unit such as `kWh`.
pub fn is_currency(measure: &str) -> bool {
    !WORDS.measures.units.iter().any(|unit| unit == measure)
}

/// The number, from 1, of the month with this name in any known language. An abbreviation must have
/// at least three letters, and fit only one month.
pub fn parse_month(word: &str) -> Option<u8> {
    let plain = normalise_name(word, "").filter(|plain| plain.len() >= 3)?;
    let start = MONTHS.partition_point(|(name, _)| *name < plain.as_str());
    let mut fitting = MONTHS[start..]
        .iter()
        .take_while(|(name, _)| name.starts_with(plain.as_str()));

    // A whole name sorts before the longer ones that begin with it.
    let &(name, month) = fitting.next()?;
    let is_unambiguous = name == plain.as_str() || fitting.all(|(_, other)| *other == month);
    is_unambiguous.then_some(month)
}

/// Whether this word may appear between the parts of a date.
pub fn is_date_filler(word: &str) -> bool {
    WORDS.dates.fillers.contains(&word.to_lowercase())
}

/// The direction in which energy went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Flow {
    Drawn,
    FedIn,
    Generated,
    /// Energy drawn less energy fed in.
    Net,
}

impl Flow {
    /// Detects the direction of energy that a title or a cell mentions, by a word or by an OBIS
    /// code. Those are the standard register numbers: `1.8.x` is drawn, and `2.8.x` is fed in.
    pub fn detect(text: &str) -> Option<Self> {
        let words = &WORDS.meters;
        let plain = plain_title(text);
        let has_code = |codes: [&str; 3]| {
            codes
                .iter()
                .any(|code| text.contains(code) || plain.contains(code))
        };

        if has_code(["2.8.", "2.29.", "to_grid"]) || words.fed_in.occur_in(&plain) {
            Some(Self::FedIn)
        } else if words.generated.occur_in(&plain) {
            Some(Self::Generated)
        } else if has_code(["1.8.", "1.29.", "from_grid"]) || words.drawn.occur_in(&plain) {
            Some(Self::Drawn)
        } else {
            None
        }
    }

    /// The text that is stored.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Drawn => "drawn",
            Self::FedIn => "fed in",
            Self::Generated => "generated",
            Self::Net => "net",
        }
    }
}

/// The direction that a register's name or OBIS code stands for: `drawn`, `fed in`, `generated`, or
/// else nothing.
#[must_use]
pub fn direction_of(text: &str) -> &'static str {
    Flow::detect(text).map_or("", Flow::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_word_stands_in_its_plain_form() {
        let columns = &WORDS.columns;
        let cells = &WORDS.cells;
        let lists = [&columns.debit, &columns.credit, &columns.identifier];
        let sets = [
            &columns.state,
            &columns.account,
            &columns.currency,
            &cells.out,
            &cells.into,
            &cells.total,
            &cells.balance,
            &cells.undone,
        ];
        let months = WORDS.dates.months.iter().flatten();

        for word in lists
            .into_iter()
            .flatten()
            .chain(sets.into_iter().flatten())
            .chain(months)
        {
            assert_eq!(normalise_name(word, "").as_ref(), Some(word));
        }
    }

    #[test]
    fn a_month_is_known_by_its_beginning_unless_two_begin_so() {
        for (word, number) in [
            ("MAR", 3),
            ("März", 3),
            ("juil.", 7),
            ("Dez", 12),
            ("août", 8),
            ("ene", 1),
            ("červen", 6),
            ("červenec", 7),
        ] {
            assert_eq!(parse_month(word), Some(number), "{word}");
        }
        for word in ["jui", "červ", "ma", "Bahn", "zzz", ""] {
            assert_eq!(parse_month(word), None, "{word}");
        }
    }

    #[test]
    fn every_currency_sign_of_unicode_is_known() {
        let blocks = ('\u{20a0}'..='\u{20c1}').chain("$¢£¤¥֏؋߾߿৲৳৻૱௹฿៛꠸﷼﹩＄￠￡￥￦".chars());
        for sign in blocks {
            assert!(
                parse_measure(&sign.to_string()).is_some_and(is_currency),
                "{sign}"
            );
        }
    }

    #[test]
    fn a_currency_is_taken_off_a_columns_name() {
        for (plain, bare, currency) in [
            ("amount_eur", "amount", Some("EUR")),
            ("montant_euros", "montant", Some("EUR")),
            ("solde_en_euros", "solde", Some("EUR")),
            ("verbrauch_kwh", "verbrauch", Some("kWh")),
            ("value_date", "value_date", None),
        ] {
            assert_eq!(split_measure_suffix(plain), (bare, currency));
        }
    }
}
