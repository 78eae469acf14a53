//! Parses dates, numbers, yes and no as people type them in their language.
//!
//! Ambiguous input is refused. An English `3/4/2026` is a day in March for some and in April for
//! others.

use allod_protocol::model::value::{Type, Value};
use itertools::Itertools;
use jiff::{civil::DateTime, tz::TimeZone};
use strum::IntoEnumIterator;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use crate::{Lang, Messages};

/// No date is longer. Any text may be tried as one.
const DATE_MAX_BYTES: usize = 64;

/// What is known about the order of day and month in a date of numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DateOrder {
    DayFirst,
    /// Only a date that can be read in one way is accepted.
    Unknown,
}

impl DateOrder {
    const fn usual_in(lang: Lang) -> Self {
        match lang {
            Lang::French => Self::DayFirst,
            Lang::English => Self::Unknown,
        }
    }
}

/// Reads a value of this type as it is typed in this language.
#[must_use]
pub fn parse_value(expected: Type, text: &str, lang: Lang) -> Option<Value> {
    Value::parse(expected, &normalise(expected, text, lang)?).ok()
}

/// Converts typed text to the form that [`Value::parse`] reads. Text that has this form already may
/// give `None`.
#[must_use]
pub fn normalise(expected: Type, text: &str, lang: Lang) -> Option<String> {
    let text = text.trim();
    match expected {
        Type::Boolean => normalise_boolean(text, lang).map(str::to_owned),
        Type::Date => normalise_date(text, DateOrder::usual_in(lang)),
        Type::Instant => normalise_instant(text, lang),
        Type::Integer | Type::Decimal => normalise_number(text, lang),
        _ => None,
    }
}

/// Converts a typed yes or no in this language to `true` or `false`.
fn normalise_boolean(text: &str, lang: Lang) -> Option<&'static str> {
    let yes = lang.pick(["yes", "y"], ["oui", "vrai"]);
    let no = lang.pick(["no", "n"], ["non", "faux"]);
    let text = text.to_lowercase();
    if yes.contains(&text.as_str()) {
        Some("true")
    } else if no.contains(&text.as_str()) {
        Some("false")
    } else {
        None
    }
}

/// Converts a typed date to ISO form, and reads a date of numbers as day before month in any
/// language. It is for forms that ask for this order and then show what they have read.
#[must_use]
pub fn normalise_day_first(text: &str) -> Option<String> {
    normalise_date(text, DateOrder::DayFirst)
}

/// The text in small letters and without accents.
pub(crate) fn folded(text: &str) -> String {
    text.nfd()
        .filter(|letter| !is_combining_mark(*letter))
        .flat_map(char::to_lowercase)
        .collect()
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit())
}

/// Converts `31/12/2026`, `1er mars 1984` or `March 17, 1984` to `YYYY-MM-DD`. A year needs all
/// four digits. A date of numbers is read day first, and is refused if `order` is unknown and it
/// could be read both ways.
fn normalise_date(text: &str, order: DateOrder) -> Option<String> {
    if text.len() > DATE_MAX_BYTES {
        return None;
    }

    let text = folded(text);
    let parts = text.split(|sign: char| sign.is_whitespace() || "/.-,".contains(sign));
    let (first, second, year) = parts
        .filter(|part| !["", "le", "of"].contains(part))
        .collect_tuple()?;
    if !is_digits(year) || year.len() != 4 {
        return None;
    }

    let (day, month) = match (parse_day(first), parse_two_digits(second)) {
        (Some(day), Some(month)) => {
            let is_clear = order == DateOrder::DayFirst || day > 12 || day == month;
            if !is_clear {
                return None;
            }
            (day, month)
        }
        (Some(day), None) => (day, month_named(second)?),
        (None, _) => (parse_day(second)?, month_named(first)?),
    };
    Some(format!("{year}-{month:02}-{day:02}"))
}

/// Parses a number of one or two digits.
fn parse_two_digits(text: &str) -> Option<u8> {
    if text.len() > 2 || !is_digits(text) {
        return None;
    }
    text.parse().ok()
}

/// Parses a day of the month, which may be an ordinal such as `1st` or `1er`.
fn parse_day(text: &str) -> Option<u8> {
    let suffixes = ["st", "nd", "rd", "th", "er"];
    let without_suffix = suffixes.iter().find_map(|suffix| text.strip_suffix(suffix));
    parse_two_digits(without_suffix.unwrap_or(text))
}

/// The number (1 to 12) of the only month whose English or French name begins with `word`, which
/// must have at least three letters.
fn month_named(word: &str) -> Option<u8> {
    let lists: Vec<_> = Lang::iter()
        .map(|lang| folded(&Messages::of(lang).text("page-months")))
        .collect();
    let months = lists.iter().flat_map(|list| list.split('|').zip(1..));
    let fitting = months.filter(|(name, _)| word.len() >= 3 && name.starts_with(word));
    fitting.map(|(_, number)| number).all_equal_value().ok()
}

/// Converts `17 March 2026, 09:30` or `17/03/2026, 9 h 30`, in this computer's time zone.
fn normalise_instant(text: &str, lang: Lang) -> Option<String> {
    let (day, clock) = text.rsplit_once(',')?;
    let (hour, minute) = clock.split([':', 'h']).map(str::trim).collect_tuple()?;
    let day = normalise_date(day, DateOrder::usual_in(lang))?;
    let local: DateTime = format!("{day}T{hour:0>2}:{minute}").parse().ok()?;
    Some(TimeZone::system().to_timestamp(local).ok()?.to_string())
}

/// Converts `1 234,50`, `1,234.50` or `15,50`. The other language's decimal sign is refused where
/// it could separate thousands, as in a French `1.234`.
fn normalise_number(text: &str, lang: Lang) -> Option<String> {
    let (sign, digits) = split_sign(text);
    let (own_point, other_point) = lang.pick(('.', ','), (',', '.'));
    let may_be_thousands = digits
        .split_once(other_point)
        .is_some_and(|(whole, rest)| rest.len() == 3 && is_digits(rest) && !whole.starts_with('0'));
    let normalised = match (may_be_thousands, lang) {
        (true, Lang::French) => None,
        (true, Lang::English) => remove_grouping(digits, own_point, other_point),
        (false, _) => remove_grouping(digits, own_point, other_point)
            .or_else(|| remove_grouping(digits, other_point, own_point)),
    };
    Some(format!("{sign}{}", normalised?))
}

/// Splits a leading minus sign off a number, and returns it in ASCII.
fn split_sign(text: &str) -> (&'static str, &str) {
    match text.strip_prefix(['-', '\u{2212}']) {
        Some(rest) => ("-", rest),
        None => ("", text),
    }
}

/// Removes the thousands separators from a number, and writes its decimal `point` as a dot.
///
/// Digits must be grouped by threes, with spaces or with `separator`, or not at all. No thousands
/// begin with a zero.
fn remove_grouping(digits: &str, point: char, separator: char) -> Option<String> {
    let (whole, fraction) = match digits.split_once(point) {
        Some((whole, fraction)) => (whole, Some(fraction)),
        None => (digits, None),
    };
    let separators: &[char] = if whole.contains(separator) {
        &[separator]
    } else {
        &[' ', '\u{a0}', '\u{202f}']
    };

    let groups: Vec<&str> = whole.split(separators).collect();
    let begins_well = groups[0].len() <= 3 && !groups[0].starts_with('0');
    let is_by_threes =
        groups.len() == 1 || (begins_well && groups[1..].iter().all(|group| group.len() == 3));
    let has_only_digits =
        groups.iter().all(|group| is_digits(group)) && fraction.is_none_or(is_digits);
    if !is_by_threes || !has_only_digits {
        return None;
    }

    let whole = groups.concat();
    Some(match fraction {
        Some(fraction) => format!("{whole}.{fraction}"),
        None => whole,
    })
}

/// Converts a number that may have a currency's sign or code beside it, as a bill prints it.
#[must_use]
pub fn normalise_amount(typed: &str, lang: Lang) -> Option<String> {
    let (sign, rest) = split_sign(typed.trim());
    let is_code =
        |word: &str| word.len() == 3 && word.bytes().all(|letter| letter.is_ascii_uppercase());
    let rest = match rest.rsplit_once(char::is_whitespace) {
        Some((before, last_word)) if is_code(last_word) => before,
        _ => rest,
    };
    let digits = rest.trim_matches(|letter: char| letter.is_whitespace() || "€$£".contains(letter));
    normalise_number(&format!("{sign}{digits}"), lang)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_typed_as_the_persons_language_writes_it_and_nothing_is_guessed() {
        for (lang, expected, text, form) in [
            (Lang::French, Type::Date, "12/03/1985", Some("1985-03-12")),
            (Lang::French, Type::Date, "1.3.1985", Some("1985-03-01")),
            (Lang::French, Type::Date, "12/03/85", None),
            (Lang::English, Type::Date, "12/03/1985", None),
            (Lang::English, Type::Date, "17/03/1984", Some("1984-03-17")),
            (Lang::English, Type::Date, "03/17/1984", None),
            (
                Lang::English,
                Type::Date,
                "3rd Apr 1984",
                Some("1984-04-03"),
            ),
            (
                Lang::English,
                Type::Date,
                "March 4, 1984",
                Some("1984-03-04"),
            ),
            (
                Lang::English,
                Type::Date,
                "17 mars 1984",
                Some("1984-03-17"),
            ),
            (
                Lang::French,
                Type::Date,
                "1er aout 1984",
                Some("1984-08-01"),
            ),
            (Lang::French, Type::Date, "2 Févr. 1984", Some("1984-02-02")),
            (Lang::French, Type::Date, "2 jui 1984", None),
            (Lang::French, Type::Decimal, "1.234", None),
            (Lang::French, Type::Decimal, "1.234,5", Some("1234.5")),
            (Lang::English, Type::Decimal, "1 234,56", Some("1234.56")),
            (Lang::English, Type::Decimal, "1,234,567", Some("1234567")),
            (Lang::English, Type::Decimal, "1,234,56", None),
            (Lang::English, Type::Decimal, "1234,567", None),
            (Lang::French, Type::Decimal, "62,5", Some("62.5")),
            (
                Lang::French,
                Type::Decimal,
                "-1\u{202f}234,50",
                Some("-1234.50"),
            ),
            (Lang::French, Type::Decimal, "12 34,5", None),
            (Lang::English, Type::Decimal, "1,234.50", Some("1234.50")),
            (Lang::English, Type::Decimal, "62,5", Some("62.5")),
            (Lang::English, Type::Decimal, "0,270", Some("0.270")),
            (Lang::English, Type::Decimal, "0.270", Some("0.270")),
            (Lang::French, Type::Decimal, "0,270", Some("0.270")),
            (Lang::French, Type::Integer, "0 270", None),
            (Lang::English, Type::Integer, "1,234", Some("1234")),
            (Lang::French, Type::Boolean, "Oui", Some("true")),
            (Lang::French, Type::Boolean, "yes", None),
            (Lang::English, Type::Boolean, "no", Some("false")),
            (Lang::French, Type::Text, "62,5", None),
        ] {
            assert_eq!(
                normalise(expected, text, lang).as_deref(),
                form,
                "{lang:?}: {text}"
            );
        }
        assert_eq!(parse_value(Type::Date, "31/02/2026", Lang::French), None);
    }
}
