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

/// Reads a value of this type as it is typed in this language.
#[must_use]
pub fn read(expected: Type, text: &str, lang: Lang) -> Option<Value> {
    Value::parse(expected, &written(expected, text, lang)?).ok()
}

/// Converts typed text to the form that [`Value::parse`] reads. Text that has this form already may
/// give `None`.
#[must_use]
pub fn written(expected: Type, text: &str, lang: Lang) -> Option<String> {
    let text = text.trim();
    match expected {
        Type::Boolean => boolean(text, lang).map(str::to_owned),
        Type::Date => date(text, lang == Lang::French),
        Type::Instant => moment(text, lang),
        Type::Integer | Type::Decimal => number(text, lang),
        _ => None,
    }
}

fn boolean(text: &str, lang: Lang) -> Option<&'static str> {
    let yes = lang.pick(["yes", "y"], ["oui", "vrai"]);
    let no = lang.pick(["no", "n"], ["non", "faux"]);
    let text = text.to_lowercase();
    let is = |words: [&str; 2]| words.contains(&text.as_str());
    if is(yes) {
        Some("true")
    } else {
        is(no).then_some("false")
    }
}

/// Converts a date from a form that asks for the day first, and shows afterwards what it has read.
#[must_use]
pub fn day_first(text: &str) -> Option<String> {
    date(text, true)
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

/// Converts `31/12/2026`, `1er mars 1984` or `March 17, 1984`. A year needs all four digits.
fn date(text: &str, is_day_first: bool) -> Option<String> {
    let text = (text.len() <= DATE_MAX_BYTES).then(|| folded(text))?;
    let parts = text.split(|sign: char| sign.is_whitespace() || "/.-,".contains(sign));
    let (first, second, year) = parts
        .filter(|part| !["", "le", "of"].contains(part))
        .collect_tuple()?;
    if !is_digits(year) || year.len() != 4 {
        return None;
    }

    let small = |part: &str| {
        if part.len() > 2 || !is_digits(part) {
            return None;
        }
        part.parse::<u8>().ok()
    };
    let ordinal = |part: &str| {
        small(
            ["st", "nd", "rd", "th", "er"]
                .iter()
                .find_map(|end| part.strip_suffix(end))?,
        )
    };
    let day_of = |part: &str| small(part).or_else(|| ordinal(part));

    let (day, month) = match (day_of(first), small(second)) {
        (Some(day), Some(month)) => {
            (is_day_first || day > 12 || day == month).then_some((day, month))?
        }
        (Some(day), None) => (day, month_named(second)?),
        (None, _) => (day_of(second)?, month_named(first)?),
    };
    Some(format!("{year}-{month:02}-{day:02}"))
}

/// The only month whose English or French name begins with these letters, which are at least three.
fn month_named(word: &str) -> Option<u8> {
    let lists: Vec<_> = Lang::iter()
        .map(|lang| folded(&Messages::of(lang).text("page-months")))
        .collect();
    let months = lists.iter().flat_map(|list| list.split('|').zip(1..));
    let fitting = months.filter(|(name, _)| word.len() >= 3 && name.starts_with(word));
    fitting.map(|(_, number)| number).all_equal_value().ok()
}

/// Converts `17 March 2026, 09:30` or `17/03/2026, 9 h 30`, in this computer's time zone.
fn moment(text: &str, lang: Lang) -> Option<String> {
    let (day, clock) = text.rsplit_once(',')?;
    let (hour, minute) = clock.split([':', 'h']).map(str::trim).collect_tuple()?;
    let local: DateTime = format!("{}T{hour:0>2}:{minute}", date(day, lang == Lang::French)?)
        .parse()
        .ok()?;
    Some(TimeZone::system().to_timestamp(local).ok()?.to_string())
}

/// Converts `1 234,50`, `1,234.50` or `15,50`. The other language's decimal sign is refused where
/// it could separate thousands, as in a French `1.234`.
fn number(text: &str, lang: Lang) -> Option<String> {
    let (sign, digits) = text
        .strip_prefix(['-', '\u{2212}'])
        .map_or(("", text), |digits| ("-", digits));
    let (own, other) = lang.pick(('.', ','), (',', '.'));
    let may_be_thousands = digits
        .split_once(other)
        .is_some_and(|(whole, rest)| rest.len() == 3 && is_digits(rest) && !whole.starts_with('0'));
    let read = match (may_be_thousands, lang) {
        (true, Lang::French) => None,
        (true, Lang::English) => ungrouped(digits, own, other),
        (false, _) => ungrouped(digits, own, other).or_else(|| ungrouped(digits, other, own)),
    };
    Some(format!("{sign}{}", read?))
}

/// Digits must be grouped by threes, with spaces or with `apart`, or not at all. No thousands begin
/// with a zero.
fn ungrouped(digits: &str, point: char, apart: char) -> Option<String> {
    let (whole, rest) = digits
        .split_once(point)
        .map_or((digits, None), |(whole, rest)| (whole, Some(rest)));
    let signs: &[char] = if whole.contains(apart) {
        &[apart]
    } else {
        &[' ', '\u{a0}', '\u{202f}']
    };
    let groups: Vec<&str> = whole.split(signs).collect();
    let begins_well = groups[0].len() <= 3 && !groups[0].starts_with('0');
    let by_threes =
        groups.len() == 1 || (begins_well && groups[1..].iter().all(|group| group.len() == 3));
    if !by_threes || !groups.iter().all(|group| is_digits(group)) || !rest.is_none_or(is_digits) {
        return None;
    }
    Some(groups.concat() + &rest.map(|rest| format!(".{rest}")).unwrap_or_default())
}

/// Converts a number that may have a currency's sign or code beside it, as a bill prints it.
#[must_use]
pub fn amount(typed: &str, lang: Lang) -> Option<String> {
    let typed = typed.trim();
    let (sign, rest) = typed
        .strip_prefix(['-', '\u{2212}'])
        .map_or(("", typed), |rest| ("-", rest));
    let is_code =
        |word: &str| word.len() == 3 && word.bytes().all(|letter| letter.is_ascii_uppercase());
    let rest = rest
        .rsplit_once(char::is_whitespace)
        .filter(|(_, last)| is_code(last))
        .map_or(rest, |(rest, _)| rest);
    let digits = rest.trim_matches(|letter: char| letter.is_whitespace() || "€$£".contains(letter));
    number(&format!("{sign}{digits}"), lang)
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
                written(expected, text, lang).as_deref(),
                form,
                "{lang:?}: {text}"
            );
        }
        assert_eq!(read(Type::Date, "31/02/2026", Lang::French), None);
    }
}
