//! Finds amounts and days in running text.

use std::ops::Range;

use allod_protocol::model::value::{Date, Decimal};
use allod_text::vocabulary::{WORDS, is_currency, is_date_filler, parse_measure, parse_month};
use itertools::Itertools;

use super::labels::split_words;
use crate::import::document::{add_days, to_civil};

const MINUSES: [char; 3] = ['-', '−', '–'];
/// What may stand between the thousands of a number, and before its cents.
const NUMBER_SEPARATORS: [char; 5] = ['.', ',', '\'', '’', ' '];

/// An amount, and the currency or sign beside it.
#[derive(Clone, Copy)]
pub struct Money {
    pub amount: Decimal,
    pub(super) currency: Option<&'static str>,
}

/// A date in a text, as it reads in either order of day and month.
#[derive(Clone)]
pub(super) struct WrittenDate {
    pub(super) range: Range<usize>,
    pub(super) day_first: Option<Date>,
    pub(super) month_first: Option<Date>,
}

impl WrittenDate {
    /// The date. An ambiguous one is read in the order that `is_month_first` gives.
    pub(super) fn resolve(&self, is_month_first: bool) -> Option<Date> {
        if is_month_first {
            self.month_first.or(self.day_first)
        } else {
            self.day_first.or(self.month_first)
        }
    }
}

/// Finds the amounts in a text that has dates too. Those are removed first, so that the year in "4
/// Nov 2025 CAD 7.50" is not taken for one.
pub fn find_amounts_among_dates(text: &str) -> Vec<Money> {
    let mut without_dates = text.to_owned();
    for day in find_dates(text).into_iter().rev() {
        without_dates.replace_range(day.range, ";");
    }
    find_amounts(&without_dates)
}

/// Finds the amounts of money in a text: the numbers that have cents or a currency, and no other
/// unit.
pub(super) fn find_amounts(text: &str) -> Vec<Money> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(offset) = text[from..].find(|letter: char| letter.is_ascii_digit()) {
        let start = from + offset;
        from = start + number_length(&text[start..]);
        found.extend(parse_money(
            &text[..start],
            &text[start..from],
            &text[from..],
        ));
    }
    found
}

/// The length of the number with which the text begins. A blank belongs to it only before a group
/// of three digits.
fn number_length(text: &str) -> usize {
    let digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
    let mut end = digits(text);
    let mut may_have_blank = end <= 3;
    while let Some(mark) = text[end..]
        .chars()
        .next()
        .filter(|mark| NUMBER_SEPARATORS.contains(mark))
    {
        let group = digits(&text[end + mark.len_utf8()..]);
        if group == 0 || (mark == ' ' && !(may_have_blank && group == 3)) {
            break;
        }
        may_have_blank &= mark == ' ';
        end += mark.len_utf8() + group;
    }
    end
}

/// Parses a number as an amount, with the sign and the currency that stand before or after it.
fn parse_money(before: &str, number: &str, after: &str) -> Option<Money> {
    let is_delimiter = |letter: char| {
        letter.is_whitespace() || letter.is_ascii_digit() || "():,*".contains(letter)
    };
    let unsigned = before.trim_end().trim_end_matches(MINUSES).trim_end();
    let sign = unsigned
        .rsplit(|letter| is_delimiter(letter) || MINUSES.contains(&letter))
        .next()
        .unwrap_or_default();
    let unit = after
        .trim_start_matches([',', '.', '-'])
        .trim_start()
        .split(is_delimiter)
        .next()
        .unwrap_or_default();
    if unit.starts_with('%') || parse_measure(unit).is_some_and(|unit| !is_currency(unit)) {
        return None;
    }

    // In "2027 $112.40" the sign is that of the next number.
    let rest = after.trim_start();
    let is_unit_of_next = rest.len() < after.len()
        && !unit.is_empty()
        && rest
            .strip_prefix(unit)
            .is_some_and(|next| next.starts_with(|letter: char| letter.is_ascii_digit()));
    let unit = if is_unit_of_next { "" } else { unit };

    let leading = parse_measure(sign).filter(|sign| is_currency(sign));
    let currency = leading.or_else(|| parse_measure(unit));
    let has_dash_for_cents = after
        .strip_prefix([',', '.'])
        .and_then(|rest| rest.strip_prefix(MINUSES))
        .is_some_and(|rest| !rest.starts_with(char::is_numeric));
    let groups: Vec<&str> = number.split(NUMBER_SEPARATORS).collect();
    let (whole, cents) = match &groups[..] {
        [whole @ .., cents] if !whole.is_empty() && cents.len() == 2 => (whole, *cents),
        whole if currency.is_some() || has_dash_for_cents => (whole, "0"),
        _ => return None,
    };
    if whole[1..].iter().any(|group| group.len() != 3) {
        return None;
    }

    // A dash that stands apart from the number and its currency is punctuation.
    let has_minus_at_symbol = || {
        unsigned != before.trim_end() || unsigned[..unsigned.len() - sign.len()].ends_with(MINUSES)
    };
    // Accounting programs write a credit as `9,90-`.
    let has_minus_behind = whole.len() < groups.len()
        && after
            .strip_prefix('-')
            .is_some_and(|rest| !rest.trim_start().starts_with(char::is_numeric));
    let is_in_credit = unit == "CR"
        || rest.starts_with("in credit")
        || unsigned[..unsigned.len() - sign.len()]
            .trim_end()
            .ends_with("in credit by");
    let is_negative = before.ends_with(MINUSES)
        || is_in_credit
        || has_minus_behind
        || (leading.is_some() && has_minus_at_symbol());
    let magnitude = Decimal::parse(&format!("{}.{cents}", whole.concat()))?;
    let amount = if is_negative {
        magnitude.negated()
    } else {
        magnitude
    };
    Some(Money { amount, currency })
}

/// The code of the currency that is `written` beside an amount, or without one, of a common
/// currency that `text` mentions. For a sign that several currencies share, it is the code that
/// `text` names. A `$` defaults to `USD`.
pub(super) fn currency_code(written: Option<&'static str>, text: &str) -> Option<&'static str> {
    let words = text.split(|letter: char| {
        letter.is_whitespace() || letter.is_ascii_digit() || "():,".contains(letter)
    });
    let mut named = words
        .filter_map(parse_measure)
        .filter(|named| is_currency(named));

    // A word in capitals may be a code by chance, so a sign that stands for itself comes first.
    let written = written.or_else(|| {
        named
            .clone()
            .find(|currency| ["EUR", "GBP", "CHF", "USD", "$"].contains(currency))
    })?;
    let code = named.find(|code| *code != written && WORDS.may_stand_for(written, code));
    code.or(Some(if written == "$" { "USD" } else { written }))
}

/// The days in a text, in numbers or with the name of their month.
pub(super) fn find_dates(text: &str) -> Vec<WrittenDate> {
    let mut words = split_words(text);
    words.retain(|(word, _)| !is_date_filler(word));
    let mut found: Vec<WrittenDate> = Vec::new();
    for window in words.windows(3) {
        let [
            (first, first_range),
            (second, second_range),
            (third, third_range),
        ] = window
        else {
            continue;
        };
        let place = first_range.start..third_range.end;
        if found
            .last()
            .is_some_and(|last| last.range.end > place.start)
        {
            continue;
        }

        let mark = text[first_range.end..second_range.start].trim();
        let second_mark = text[second_range.end..third_range.start].trim();
        let is_marked = mark == second_mark && ["/", ".", "-"].contains(&mark);

        // Three numbers within a longer run are a phone number or a reference.
        let after = text[place.end..].strip_prefix(mark).unwrap_or_default();
        let before = text[..place.start].strip_suffix(mark).unwrap_or_default();
        let is_alone = !after.starts_with(|letter: char| letter.is_ascii_digit())
            && !before.ends_with(char::is_numeric);
        let named_month = |name: &str| {
            if name.starts_with(char::is_alphabetic) {
                parse_month(name)
            } else {
                None
            }
        };
        let both = |day| (day, day);
        // In "5 Jan 27", unlike in "5 Jan 27.50" and across two cells.
        let is_short_year = third.parse().is_ok_and(|year: u8| (20..40).contains(&year))
            && &text[second_range.end..third_range.start] == " "
            && !text[place.end..]
                .trim_start_matches(['.', ',', ':'])
                .starts_with(char::is_numeric);

        let (day_first, month_first) = match (parse_day_or_month(first), parse_day_or_month(second))
        {
            (Some(left), Some(right)) if is_marked && is_alone => {
                let day_first = plausible_date(third, right, left);
                let is_european = mark == "." && day_first.is_some();
                (
                    day_first,
                    if is_european {
                        None
                    } else {
                        plausible_date(third, left, right)
                    },
                )
            }
            (None, Some(month))
                if is_marked && is_alone && first.len() == 4 && named_month(first).is_none() =>
            {
                both(parse_day_or_month(third).and_then(|day| plausible_date(first, month, day)))
            }
            (Some(day), None) if third.len() == 4 || is_marked || is_short_year => {
                both(named_month(second).and_then(|number| plausible_date(third, number, day)))
            }
            (None, Some(day)) if third.len() == 4 => {
                both(named_month(first).and_then(|month| plausible_date(third, month, day)))
            }
            _ => continue,
        };

        if day_first.is_some() || month_first.is_some() {
            found.push(WrittenDate {
                range: place,
                day_first,
                month_first,
            });
        }
    }
    found
}

/// The days in a text in its order, with those that lack a year. Such a one counts if it is
/// at most `ahead_days` after `earliest`.
pub(super) fn find_dates_from(
    text: &str,
    earliest: Option<Date>,
    ahead_days: u16,
) -> Vec<WrittenDate> {
    let mut found = find_dates(text);
    let Some(earliest) = earliest else {
        return found;
    };

    let mut taken = vec![false; text.len()];
    for date in &found {
        taken[date.range.clone()].fill(true);
    }
    let mut words = split_words(text);
    words.retain(|(word, _)| !is_date_filler(word));
    for ((first, first_range), (second, second_range)) in words.iter().tuple_windows() {
        let range = first_range.start..second_range.end;
        let after = &text[range.end..];
        let is_in_number = text[..range.start].ends_with(['.', ',', '/', '£', '$', '€'])
            || after
                .strip_prefix(['.', ','])
                .is_some_and(|rest| rest.starts_with(char::is_numeric));
        if is_in_number || taken[range.clone()].contains(&true) {
            continue;
        }

        let between = &text[first_range.end..second_range.start];
        let month_and_day = match (parse_day_or_month(first), parse_day_or_month(second)) {
            (Some(day), Some(month)) if between == "." && after.starts_with('.') => {
                Some((month, day))
            }
            (Some(day), None) => parse_month(second).map(|month| (month, day)),
            (None, Some(day)) => parse_month(first).map(|month| (month, day)),
            _ => None,
        };
        if let Some(date) = month_and_day.and_then(|(month, day)| next_date(month, day, earliest))
            && Some(date) <= add_days(earliest, ahead_days)
        {
            taken[range.clone()].fill(true);
            found.push(WrittenDate {
                range,
                day_first: Some(date),
                month_first: Some(date),
            });
        }
    }
    found.sort_by_key(|date| date.range.start);
    found
}

/// The first date with this month and day from `earliest` on.
fn next_date(month: u8, day: u8, earliest: Date) -> Option<Date> {
    let year = to_civil(earliest)?.year();
    [year, year + 1]
        .into_iter()
        .filter_map(|year| Date::new(year, month, day))
        .find(|date| *date >= earliest)
}

fn parse_day_or_month(number: &str) -> Option<u8> {
    if number.len() > 2 {
        return None;
    }
    number.parse().ok()
}

/// Builds a date if its year is from 1990 to 2099. A year of two digits is in the 2000s.
fn plausible_date(year: &str, month: u8, day: u8) -> Option<Date> {
    let number = year.parse::<i16>().ok()?;
    let year = if year.len() == 2 {
        2000 + number
    } else {
        number
    };
    if !(1990..2100).contains(&year) {
        return None;
    }
    Date::new(year, month, day)
}
