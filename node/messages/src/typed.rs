//! Parses dates, numbers, yes and no as people type them in their language.
//!
//! Ambiguous input is refused. An English `3/4/2026` is a day in March for some and in April for others.

use allod_protocol::model::value::{Type, Value};
use itertools::Itertools;

use crate::Lang;

/// Reads a value of this type as it is typed in this language.
#[must_use]
pub fn read(expected: Type, text: &str, lang: Lang) -> Option<Value> {
    Value::parse(expected, &written(expected, text, lang)?).ok()
}

/// Converts typed text to the form that [`Value::parse`] reads. Text that has this form already may give `None`.
#[must_use]
pub fn written(expected: Type, text: &str, lang: Lang) -> Option<String> {
    let text = text.trim();
    match expected {
        Type::Boolean => boolean(text, lang).map(str::to_owned),
        Type::Date if lang == Lang::French => day_first(text),
        Type::Integer | Type::Decimal => number(text, lang),
        _ => None,
    }
}

fn boolean(text: &str, lang: Lang) -> Option<&'static str> {
    let (yes, no) = (lang.pick(["yes", "y"], ["oui", "vrai"]), lang.pick(["no", "n"], ["non", "faux"]));
    let text = text.to_lowercase();
    let is = |words: [&str; 2]| words.contains(&text.as_str());
    if is(yes) { Some("true") } else { is(no).then_some("false") }
}

/// Converts `31/12/2026`, also with points or hyphens.
fn day_first(text: &str) -> Option<String> {
    let (day, month, year) = text.split(['/', '.', '-']).collect_tuple()?;
    let is_number =
        |part: &str, most: usize| (1..=most).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_digit());
    (is_number(day, 2) && is_number(month, 2) && is_number(year, 4) && year.len() == 4)
        .then(|| format!("{year}-{month:0>2}-{day:0>2}"))
}

/// Converts `1 234,50` or `1,234.50`. Digits must be grouped by threes, or not at all. No thousands begin with a zero,
/// so an English `0,270` is refused.
fn number(text: &str, lang: Lang) -> Option<String> {
    let (apart, point): (&[char], char) = match lang {
        Lang::English => (&[','], '.'),
        Lang::French => (&[' ', '\u{a0}', '\u{202f}'], ','),
    };
    let (sign, digits) = text.strip_prefix(['-', '\u{2212}']).map_or(("", text), |digits| ("-", digits));
    let (whole, rest) = digits.split_once(point).map_or((digits, None), |(whole, rest)| (whole, Some(rest)));
    let groups: Vec<&str> = whole.split(apart).collect();
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    let begins_well = groups[0].len() <= 3 && !groups[0].starts_with('0');
    let by_threes = groups.len() == 1 || (begins_well && groups[1..].iter().all(|group| group.len() == 3));
    if !by_threes || !groups.iter().all(|group| is_digits(group)) || !rest.is_none_or(is_digits) {
        return None;
    }
    Some(format!("{sign}{}{}", groups.concat(), rest.map(|rest| format!(".{rest}")).unwrap_or_default()))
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
            (Lang::French, Type::Decimal, "62,5", Some("62.5")),
            (Lang::French, Type::Decimal, "-1\u{202f}234,50", Some("-1234.50")),
            (Lang::French, Type::Decimal, "12 34,5", None),
            (Lang::English, Type::Decimal, "1,234.50", Some("1234.50")),
            (Lang::English, Type::Decimal, "62,5", None),
            (Lang::English, Type::Decimal, "0,270", None),
            (Lang::English, Type::Decimal, "0.270", Some("0.270")),
            (Lang::French, Type::Decimal, "0,270", Some("0.270")),
            (Lang::French, Type::Integer, "0 270", None),
            (Lang::English, Type::Integer, "1,234", Some("1234")),
            (Lang::French, Type::Boolean, "Oui", Some("true")),
            (Lang::French, Type::Boolean, "yes", None),
            (Lang::English, Type::Boolean, "no", Some("false")),
            (Lang::French, Type::Text, "62,5", None),
        ] {
            assert_eq!(written(expected, text, lang).as_deref(), form, "{lang:?}: {text}");
        }
        assert_eq!(read(Type::Date, "31/02/2026", Lang::French), None);
    }
}
