//! Parses the numbers and dates in tables, but only if they are unambiguous.
//!
//! `1.234` may be about one or about a thousand, and `03/04/2026` may be in March or April.
//! Unambiguous cells of the same column or file, such as `12,50` and `13/04/2026`, decide. Without
//! any, the cell is not parsed. The text of a parsed number is not kept: its digits are exact, and
//! a copy would outlive the field's removal.

/// The order of dates that a column map states.
pub(super) fn mapped_day_order(map: &TableMap) -> Option<DateFormat> {
    map.days.map(|order| match order {
        DayOrder::Ymd => DateFormat::year_first(),
        DayOrder::Dmy => DateFormat::DAY_FIRST,
        DayOrder::Mdy => DateFormat::MONTH_FIRST,
    })
}

/// The format of numbers that a column map states.
pub(super) fn mapped_number_format(map: &TableMap) -> Option<NumberFormat> {
    map.decimal
        .map(|point| NumberFormat::with_point(if point == Point::Dot { '.' } else { ',' }))
}

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use allod_api::table::{DayOrder, Point, TableMap};
use allod_protocol::model::value::{Date, Decimal, Moment};
use allod_text::vocabulary::{Direction, is_date_filler, parse_measure, parse_month};
use jiff::{fmt::strtime::BrokenDownTime, tz::TimeZone};
use serde::{Deserialize, Serialize};

/// The longest number or date, with its prefix and suffix.
const CELL_MAX_BYTES: usize = 48;
/// The longest prefix and suffix of a number together, which hold its sign, currency and direction.
const AFFIXES_MAX_BYTES: usize = 20;

/// The decimal separators that the cells have shown so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct NumberFormat {
    has_decimal_dot: bool,
    has_decimal_comma: bool,
}

/// A parsed number with its sign, direction and unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Amount {
    /// The absolute value.
    pub(super) magnitude: Decimal,
    /// Whether it has a minus or parentheses.
    pub(super) is_negative: bool,
    /// The direction, from a `DR` or `CR` next to it.
    pub(super) direction: Option<Direction>,
    /// Its currency or unit. A draft has it among its fields instead.
    #[serde(skip)]
    pub(super) measure: Option<&'static str>,
}

impl Amount {
    /// The number with the sign that it was written with.
    pub(super) fn signed(self) -> Decimal {
        if self.is_negative || self.direction == Some(Direction::Out) {
            self.magnitude.negated()
        } else {
            self.magnitude
        }
    }
}

/// A number whose decimal separator is not decided yet.
struct NumberParts<'t> {
    digits: &'t str,
    separator: Separator,
    affixes: Affixes,
}

/// The prefix and suffix of a number.
#[derive(Default)]
struct Affixes {
    sign_count: usize,
    is_negative: bool,
    has_open_parenthesis: bool,
    has_close_parenthesis: bool,
    direction: Option<Direction>,
    measure: Option<&'static str>,
}

/// What the digits of one cell show about the decimal separator.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Separator {
    /// There is no point or comma.
    Absent,
    /// The decimal separator is this character.
    Decimal(char),
    /// This character is a decimal or a thousands separator.
    Ambiguous(char),
}

/// Whether this character can only be a thousands separator.
fn is_blank_or_apostrophe(letter: char) -> bool {
    matches!(letter, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’')
}

impl Affixes {
    /// Parses the text before or after a number's digits, and records its signs, parentheses,
    /// currency or unit, and direction (such as `DR`). Returns `None` for anything else, which
    /// means that the cell is text.
    fn parse(&mut self, text: &str) -> Option<()> {
        let mut rest = text.trim_start();
        while let Some(letter) = rest.chars().next() {
            let end = match letter {
                '-' | '−' | '–' | '+' => {
                    self.sign_count += 1;
                    self.is_negative |= letter != '+';
                    letter.len_utf8()
                }
                '(' => {
                    self.has_open_parenthesis = true;
                    1
                }
                ')' => {
                    self.has_close_parenthesis = true;
                    1
                }
                _ => {
                    let ends = |letter: char| {
                        letter.is_whitespace()
                            || matches!(letter, '-' | '−' | '–' | '+' | '(' | ')')
                    };
                    let end = rest.find(ends).unwrap_or(rest.len());
                    self.parse_word(&rest[..end])?;
                    end
                }
            };
            rest = rest[end..].trim_start();
        }
        Some(())
    }

    /// Records a word as the currency or unit, or as the direction. Returns `None` if it is
    /// neither, or if that part is already set.
    fn parse_word(&mut self, word: &str) -> Option<()> {
        if let Some(found) = parse_measure(word)
            && self.measure.is_none()
        {
            self.measure = Some(found);
        } else if self.direction.is_none() {
            self.direction = Some(Direction::from_marker(word)?);
        } else {
            return None;
        }
        Some(())
    }
}

/// Whether blanks stand between a cell's separator and its quotation mark, as in `a, "b"`.
pub(super) fn is_quoted_after_blank(cell: &str) -> bool {
    cell.starts_with(' ') && cell.trim_start().starts_with('"')
}

/// A cell's text without the blanks around it, and without what only guards it from a spreadsheet:
/// the formula `="0042"`, or an apostrophe before a code or a formula. `'s-Hertogenbosch` keeps its
/// apostrophe.
pub(super) fn bare_text(cell: &str) -> &str {
    let text = cell.trim();
    // After a blank, a quotation mark does not open a cell, so the pair is still there.
    let opening = if is_quoted_after_blank(cell) {
        "\""
    } else {
        "=\""
    };
    if let Some(quoted) = text
        .strip_prefix(opening)
        .and_then(|rest| rest.strip_suffix('"'))
        && !quoted.contains('"')
    {
        return quoted.trim();
    }

    let Some(guarded) = text.strip_prefix('\'') else {
        return text;
    };
    let is_code = guarded.contains(|letter: char| letter.is_ascii_digit())
        && !guarded.contains(char::is_lowercase);
    if is_code {
        guarded.strip_suffix('\'').unwrap_or(guarded)
    } else if guarded.starts_with(['=', '+', '-', '@']) {
        guarded
    } else {
        text
    }
}

/// Strips whitespace, bidirectional marks, and the quoting that keeps a spreadsheet from
/// reformatting a cell.
fn unquote(text: &str) -> &str {
    let text = text.trim_matches(|letter: char| {
        letter.is_whitespace() || matches!(letter, '\u{200e}' | '\u{200f}')
    });
    text.strip_prefix("=\"")
        .or_else(|| text.strip_prefix('"'))
        .and_then(|text| text.strip_suffix('"'))
        .unwrap_or(text.trim_matches('\''))
}

/// Splits a cell into its digits and its affixes. Returns `None` if it is not a number.
fn split_number(text: &str) -> Option<NumberParts<'_>> {
    let text = unquote(text);
    if text.len() > CELL_MAX_BYTES {
        return None;
    }

    let first = text.find(|letter: char| letter.is_ascii_digit())?;
    let end = text.rfind(|letter: char| letter.is_ascii_digit())? + 1;
    // Accept `.5`, but not `Fr.5`.
    let before = text[..first]
        .strip_suffix(['.', ','])
        .filter(|before| !before.ends_with(char::is_alphabetic));
    let body = &text[before.map_or(first, str::len)..end];
    let is_number_char = |letter: char| {
        letter.is_ascii_digit() || matches!(letter, '.' | ',') || is_blank_or_apostrophe(letter)
    };
    if text.len() - body.len() > AFFIXES_MAX_BYTES || !body.chars().all(is_number_char) {
        return None;
    }

    let mut affixes = Affixes::default();
    affixes.parse(&text[..end - body.len()])?;
    // `C12` is a seat number, not a credit.
    if affixes.direction.is_some() && !body.contains(['.', ',']) {
        return None;
    }

    // Some countries write zero cents as a dash.
    let suffix = &text[end..];
    affixes.parse(
        [".-", ".–", ".—", ",-", ",–"]
            .iter()
            .find_map(|dash| suffix.strip_prefix(dash))
            .unwrap_or(suffix),
    )?;
    if affixes.sign_count > 1 || affixes.has_open_parenthesis != affixes.has_close_parenthesis {
        return None;
    }

    let count = |mark: char| body.matches(mark).count();
    let separator = match (count('.'), count(',')) {
        (0, 0) => Separator::Absent,
        (1, 0) => classify_single_mark(body, '.'),
        (0, 1) => classify_single_mark(body, ','),
        // A mark that occurs several times separates thousands, so the other one is the decimal
        // separator. If both occur, the last one is.
        (_, 0) => Separator::Decimal(','),
        (0, _) => Separator::Decimal('.'),
        _ if body.rfind('.') > body.rfind(',') => Separator::Decimal('.'),
        _ => Separator::Decimal(','),
    };
    Some(NumberParts {
        digits: body,
        separator,
        affixes,
    })
}

/// Classifies a single point or comma. It may separate thousands only if three digits follow and
/// one to three precede it, without a leading 0.
fn classify_single_mark(body: &str, mark: char) -> Separator {
    let (before, after) = body.split_once(mark).expect("the mark was counted");
    let may_separate_thousands = after.len() == 3
        && (1..=3).contains(&before.len())
        && !before.starts_with('0')
        && before.bytes().all(|byte| byte.is_ascii_digit());
    if may_separate_thousands {
        Separator::Ambiguous(mark)
    } else {
        Separator::Decimal(mark)
    }
}

/// Parses the digits and separators of a number, with `point` as the decimal separator. Returns
/// `None` if the digits are wrongly grouped or too many.
fn parse_magnitude(body: &str, point: char) -> Option<Decimal> {
    let (whole, fraction) = body.rsplit_once(point).unwrap_or((body, ""));
    let groups = whole
        .split(|letter| letter == thousands_separator_for(point) || is_blank_or_apostrophe(letter));
    let all_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let mut middle = groups.clone();
    let is_well_grouped = match (middle.next(), middle.next_back()) {
        // India groups by two, except for the last three digits.
        (Some(first), Some(last)) => {
            let are_of = |length: usize| middle.clone().all(|group| group.len() == length);
            let is_indian = point == '.'
                && first.len() < 3
                && are_of(2)
                && !whole.contains(is_blank_or_apostrophe);
            (1..=3).contains(&first.len()) && last.len() == 3 && (are_of(3) || is_indian)
        }
        _ => true,
    };

    if !is_well_grouped || !groups.clone().all(all_digits) || !all_digits(fraction) {
        return None;
    }

    let fraction = fraction.trim_end_matches('0');
    let mut digits = whole
        .bytes()
        .filter(u8::is_ascii_digit)
        .chain(fraction.bytes());
    let coefficient = digits.try_fold(0_i128, |sum, digit| {
        sum.checked_mul(10)?.checked_add((digit - b'0').into())
    })?;
    let scale = u8::try_from(fraction.len()).ok()?;
    if scale > Decimal::SCALE_MAX {
        return None;
    }
    Some(Decimal::new(coefficient, scale))
}

/// Writes a number that is known to have a decimal point as a cell that can be read in one way
/// only: 1.234 could be thousands, and 1.2340 cannot.
pub(super) fn unambiguous_number(text: String) -> String {
    if text
        .split_once('.')
        .is_some_and(|(_, fraction)| fraction.len() == 3)
    {
        text + "0"
    } else {
        text
    }
}

fn thousands_separator_for(point: char) -> char {
    if point == '.' { ',' } else { '.' }
}

impl NumberFormat {
    /// The format with a known decimal separator.
    pub(super) const fn with_point(point: char) -> Self {
        Self {
            has_decimal_dot: point == '.',
            has_decimal_comma: point == ',',
        }
    }

    /// The decimal separator, if the cells have shown one and no other.
    pub(super) fn decimal_separator(self) -> Option<char> {
        match (self.has_decimal_dot, self.has_decimal_comma) {
            (true, false) => Some('.'),
            (false, true) => Some(','),
            _ => None,
        }
    }

    /// Learns the decimal separator from a cell. Returns whether the cell is a number.
    pub(super) fn observe(&mut self, text: &str) -> bool {
        let Some(NumberParts {
            digits: body,
            separator,
            ..
        }) = split_number(text)
        else {
            return false;
        };

        let point = match separator {
            Separator::Absent => '.',
            Separator::Ambiguous(_) => return true,
            Separator::Decimal(point) => point,
        };
        let is_number = parse_magnitude(body, point).is_some();
        self.has_decimal_dot |= is_number && separator == Separator::Decimal('.');
        self.has_decimal_comma |= is_number && separator == Separator::Decimal(',');
        is_number
    }

    /// This column's format, or the file's if the column has no evidence.
    pub(super) fn or(self, file: Self) -> Self {
        if self == Self::default() { file } else { self }
    }

    /// Combines the decimal separators that two columns have shown.
    pub(super) fn merge(self, other: Self) -> Self {
        Self {
            has_decimal_dot: self.has_decimal_dot || other.has_decimal_dot,
            has_decimal_comma: self.has_decimal_comma || other.has_decimal_comma,
        }
    }

    /// Whether `text` is a number such as `1,234` that can be read in two ways, because the cells
    /// have shown no decimal separator, or both.
    pub(super) fn is_ambiguous(self, text: &str) -> bool {
        self.has_decimal_dot == self.has_decimal_comma
            && split_number(text)
                .is_some_and(|shape| matches!(shape.separator, Separator::Ambiguous(_)))
    }

    /// Parses a cell as a number with its sign, direction and unit. Returns `None` if it is not a
    /// number, or if its decimal separator is ambiguous.
    pub(super) fn parse_amount(self, text: &str) -> Option<Amount> {
        let NumberParts {
            digits: body,
            separator: says,
            affixes: beside,
        } = split_number(text)?;
        let point = match says {
            Separator::Absent => '.',
            Separator::Decimal(point) => point,
            Separator::Ambiguous(_) if self.has_decimal_dot == self.has_decimal_comma => {
                return None;
            }
            Separator::Ambiguous(_) if self.has_decimal_dot => '.',
            Separator::Ambiguous(_) => ',',
        };
        let Affixes {
            is_negative,
            has_open_parenthesis: opened,
            direction: way,
            measure,
            ..
        } = beside;

        Some(Amount {
            magnitude: parse_magnitude(body, point)?,
            is_negative: is_negative || opened,
            direction: way,
            measure,
        })
    }
}

/// The orders of day and month that the cells have shown so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct DateFormat {
    day_first: bool,
    month_first: bool,
    /// Whether the user said that a two-digit year comes first.
    year_first: bool,
    /// Whether the user gave the order, which allows dates of six digits.
    is_user_defined: bool,
}

/// Splits a numeric date such as `14.03.26`, `2026. 03. 14.`, `03/14'26` or `2026年3月14日`. Returns
/// its first separator and its three numbers in the written order. A time without a colon may
/// follow.
fn split_date(text: &str) -> Option<(char, [&str; 3])> {
    /// Splits a text after its leading digits, if there are one to four.
    fn take_digits(text: &str) -> Option<(&str, &str)> {
        let end = text
            .find(|letter: char| !letter.is_ascii_digit())
            .unwrap_or(text.len());
        (1..=4).contains(&end).then(|| text.split_at(end))
    }
    let (first, rest) = take_digits(text)?;
    let mark = rest
        .chars()
        .next()
        .filter(|mark| matches!(mark, '.' | '/' | '-' | '年' | '년'))?;
    let (second, rest) = take_digits(rest[mark.len_utf8()..].trim_start())?;
    let (third, rest) = take_digits(rest.strip_prefix([mark, '\'', '月', '월'])?.trim_start())?;

    let is_time = rest.strip_prefix([' ', 'T', '-']).is_some_and(|time| {
        time.len() >= 4
            && time
                .bytes()
                .all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b'h' | b'Z'))
    });
    // Japanese, Chinese and Korean dates end in the word for "day", and Russian and Polish ones in
    // an abbreviation of "year".
    let is_end = matches!(
        rest.trim().trim_end_matches('.'),
        "" | "日" | "일" | "г" | "r" | "Z"
    );
    (is_time || is_end).then_some((mark, [first, second, third]))
}

fn is_digits_of_length(text: &str, lengths: &[usize]) -> bool {
    lengths.contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses day, month and year from `05 MAR 2021`, `May 23, 2023` or `1er août 2024`.
fn split_date_with_month_name(text: &str) -> Option<(&str, u8, &str)> {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    if text.len() > CELL_MAX_BYTES || !(3..=6).contains(&digits) {
        return None;
    }

    let separates = |letter: char| {
        letter.is_whitespace() || matches!(letter, '.' | ',' | '-' | '/' | '\'' | '’' | 'º')
    };
    let mut named_month = None;
    let mut numbers = [""; 2];
    let mut rest = text.trim_matches(separates);
    while let Some(letter) = rest.chars().next() {
        let is_digit = letter.is_ascii_digit();
        let ends = |letter: char| letter.is_ascii_digit() != is_digit || separates(letter);
        let (word, after) = rest.split_at(rest.find(ends).unwrap_or(rest.len()));
        rest = after.trim_start_matches(separates);
        if is_digit {
            *numbers.iter_mut().find(|number| number.is_empty())? = word;
        } else if let Some(month) = parse_month(word)
            && named_month.is_none()
        {
            named_month = Some(month);
        } else if !is_date_filler(word) {
            return None;
        }
    }

    let [first, second] = numbers;
    if second.is_empty() {
        return None;
    }

    let month = named_month?;
    Some(if first.len() == 4 {
        (second, month, first)
    } else {
        (first, month, second)
    })
}

/// Builds a date from its digits. A year of two digits needs `century`, which is its missing first
/// two digits, such as 20.
fn date_from_parts(year: &str, month: &str, day: &str, century: Option<u8>) -> Option<Date> {
    let year = match (year.len(), century) {
        (4, _) => year.parse().ok()?,
        (2, Some(century)) => i16::from(century) * 100 + year.parse::<i16>().ok()?,
        _ => return None,
    };
    Date::new(year, month.parse().ok()?, day.parse().ok()?)
}

fn is_over_12(number: &str) -> bool {
    number.parse().is_ok_and(|number: u16| number > 12)
}

impl DateFormat {
    /// The format in which `03/04/26` is in April.
    pub(super) const DAY_FIRST: Self = Self {
        day_first: true,
        month_first: false,
        year_first: false,
        is_user_defined: true,
    };

    /// The format in which `03/04/26` is in March.
    pub(super) const MONTH_FIRST: Self = Self {
        day_first: false,
        month_first: true,
        year_first: false,
        is_user_defined: true,
    };

    /// The format in which `26-03-14` is in 2026.
    pub(super) const fn year_first() -> Self {
        Self {
            day_first: false,
            month_first: false,
            year_first: true,
            is_user_defined: true,
        }
    }

    /// Learns the order of day and month from a cell.
    pub(super) fn observe(&mut self, text: &str) {
        let Some((mark, [first, second, _])) = split_date(unquote(text)) else {
            return;
        };
        if first.len() > 2 {
            return;
        }
        // Points prove nothing about the dates with slashes in other columns.
        self.day_first |= mark != '.' && is_over_12(first);
        self.month_first |= is_over_12(second);
    }

    /// This column's format, or the file's if the column has no evidence.
    pub(super) fn or(self, file: Self) -> Self {
        if self == Self::default() { file } else { self }
    }

    /// Combines the orders of day and month that two columns have shown.
    pub(super) fn merge(self, other: Self) -> Self {
        Self {
            day_first: self.day_first || other.day_first,
            month_first: self.month_first || other.month_first,
            ..self
        }
    }

    /// Applies the order that the user gave, if any. The answer may have been about another file,
    /// so an order that the cells prove wins, unless the answer is that the year comes first.
    pub(super) fn or_answer(self, answer: Option<Self>) -> Self {
        match answer {
            Some(answer) if answer.year_first || self.day_first == self.month_first => answer,
            _ => Self {
                is_user_defined: answer.is_some(),
                ..self
            },
        }
    }

    /// Whether `text` is a date that this format can't parse, but that would be valid if the order
    /// of its parts were known.
    pub(super) fn is_ambiguous(self, text: &str) -> bool {
        let orders = [Self::DAY_FIRST, Self::MONTH_FIRST, Self::year_first()];
        // Only a date of six digits is also tried with the year first.
        let orders = &orders[..if is_digits_of_length(text, &[6]) {
            3
        } else {
            2
        }];
        self.parse_date(text, Some(20)).is_none()
            && orders
                .iter()
                .any(|order| order.parse_date(text, Some(20)).is_some())
    }

    /// Parses a date if it is unambiguous. It is if the month is named, the year comes first,
    /// points separate the parts, one part exceeds 12, or other cells show the order. A two-digit
    /// year needs `century`.
    pub(super) fn parse_date(self, text: &str, century: Option<u8>) -> Option<Date> {
        let text = unquote(text);
        // OFX writes the zone in brackets, and some banks copy that into their tables.
        let timed = text
            .split_once([' ', 'T'])
            .filter(|(_, time)| is_digits_of_length(time, &[4, 6]));
        let compact = timed
            .or_else(|| text.split_once('['))
            .map_or(text, |(day, _)| day);
        // These are the lengths of `YYYYMMDD`, alone or followed by `HHMM` or `HHMMSS`.
        if is_digits_of_length(compact, &[8, 12, 14])
            && let Some(day) = date_from_parts(&compact[..4], &compact[4..6], &compact[6..8], None)
        {
            return Some(day);
        }

        let ends_with_year = is_digits_of_length(text, &[8]) && matches!(&text[4..6], "19" | "20");
        let is_compact =
            ends_with_year || (self.is_user_defined && is_digits_of_length(text, &[6]));
        let parts = if is_compact {
            Some(('/', [&text[..2], &text[2..4], &text[4..]]))
        } else {
            split_date(text)
        };
        let Some((mark, [first, second, third])) = parts else {
            let (day, month, year) = split_date_with_month_name(text)?;
            return date_from_parts(year, &month.to_string(), day, century);
        };
        if first.len() == 4 {
            return date_from_parts(first, second, third, None);
        }
        if self.year_first && first.len() == 2 && third.len() <= 2 {
            return date_from_parts(first, second, third, century);
        }

        let are_equal = first.trim_start_matches('0') == second.trim_start_matches('0');
        let day_first = match (self.day_first, self.month_first) {
            _ if is_over_12(first) || are_equal => true,
            _ if is_over_12(second) => false,
            // Points mean that the day is first, unless other cells prove the opposite. The user's
            // answer may be about slashes.
            (_, month_first) if mark == '.' => !month_first || self.is_user_defined,
            (day_first, month_first) if day_first != month_first => day_first,
            _ => return None,
        };

        let (day, month) = if day_first {
            (first, second)
        } else {
            (second, first)
        };
        date_from_parts(third, month, day, century)
    }
}

/// Whether a cell is a date, with either the day or the month first. Plain numbers of 6, 12 or 14
/// digits are left to [`is_compact_date`].
pub(super) fn is_date(text: &str) -> bool {
    // This quickly rejects texts and amounts, which most cells are.
    if text.len() > CELL_MAX_BYTES
        || text.bytes().filter(u8::is_ascii_digit).count() < 3
        || is_digits_of_length(unquote(text), &[6, 12, 14])
    {
        return false;
    }
    [DateFormat::DAY_FIRST, DateFormat::MONTH_FIRST]
        .iter()
        .any(|order| order.parse_date(text, Some(20)).is_some())
}

/// Whether these are digits that may be a day, but are as likely a number: `260314`,
/// `20260314120000`.
pub(super) fn is_compact_date(text: &str) -> bool {
    is_digits_of_length(text, &[6, 12, 14])
        && (DateFormat::default().parse_date(text, Some(20)).is_some()
            || DateFormat::default().is_ambiguous(text))
}

/// Whether a column of dates such as `26-03-14` looks as if the year came first. All its dates must
/// be valid in that order. Then either the last number varies more than the first, or the dates
/// have hyphens and a constant first number that exceeds the last.
pub(super) fn may_begin_with_year<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let mut firsts = BTreeSet::new();
    let mut lasts = BTreeSet::new();
    let mut first_exceeds_last = true;
    for cell in cells {
        let compact =
            is_digits_of_length(cell, &[6]).then(|| ('-', [&cell[..2], &cell[2..4], &cell[4..]]));
        let Some((mark, [first, _, last])) = compact.or_else(|| split_date(cell)) else {
            continue;
        };

        if first.len() != 2
            || last.len() != 2
            || first < "10"
            || DateFormat::year_first()
                .parse_date(cell, Some(20))
                .is_none()
        {
            return false;
        }

        first_exceeds_last &= mark == '-' && first > last;
        firsts.insert(first);
        lasts.insert(last);
    }
    lasts.len() > firsts.len() || firsts.len() == 1 && first_exceeds_last
}

/// The day with which a cell begins, by a pattern of `strptime`.
pub(super) fn parse_with_pattern(format: &str, text: &str) -> Option<Date> {
    let (parts, _) = BrokenDownTime::parse_prefix(format, unquote(text)).ok()?;
    let day = parts
        .to_date()
        .or_else(|_| {
            parts
                .to_timestamp()
                .map(|time| TimeZone::UTC.to_datetime(time).date())
        })
        .ok()?;

    Date::new(
        day.year(),
        day.month().unsigned_abs(),
        day.day().unsigned_abs(),
    )
}

/// Parses a day between 2000 and 2060 from a spreadsheet's serial number or from Unix time in UTC.
pub(super) fn parse_serial_date(text: &str) -> Option<Date> {
    const SPREADSHEET_1970: i64 = 25_569;
    // Each range is the years 2000 to 2059: in spreadsheet days, Unix seconds and milliseconds.
    let seconds = match text.trim().parse::<i64>().ok()? {
        days @ 36_526..58_440 => (days - SPREADSHEET_1970) * 86_400,
        seconds @ 946_684_800..2_840_140_800 => seconds,
        millis @ 946_684_800_000..2_840_140_800_000 => millis / 1_000,
        _ => return None,
    };
    let moment = Moment::from_micros(seconds * 1_000_000)?;
    Date::parse(moment.to_string().get(..10)?)
}

/// Strips the time from a text such as `2024-03-05 12:30`, and returns whether it had one.
pub(super) fn strip_time(text: &str) -> (&str, bool) {
    let text = text.trim();
    let Some(colon) = text.find(':') else {
        return (text, false);
    };

    let day = text[..colon].trim_end_matches(|letter: char| letter.is_ascii_digit());
    let day =
        day.trim_end_matches(|letter: char| matches!(letter, 'T' | ',') || letter.is_whitespace());
    (day, true)
}

/// Parses a time with a zone, in RFC 3339 or as `2018-02-25 12:34:56 +0000` or
/// `2018-02-25 12:34:56 UTC`.
pub(super) fn parse_instant(text: &str) -> Option<Moment> {
    let text = text.trim();
    if let Some(moment) = Moment::parse(text) {
        return Some(moment);
    }

    // The date and the time up to its seconds take 19 bytes. A fraction may follow.
    let zone_at = text
        .get(19..)?
        .find(|letter: char| !letter.is_ascii_digit() && letter != '.')?
        + 19;
    let clock = text.get(..zone_at)?;
    let zone = text.get(zone_at..)?.trim();
    let zone = match zone.as_bytes() {
        b"UTC" | b"GMT" => "Z".to_owned(),
        [b'+' | b'-', digits @ ..] if digits.len() == 4 && digits.is_ascii() => {
            format!("{}:{}", &zone[..3], &zone[3..])
        }
        _ => zone.to_owned(),
    };
    Moment::parse(&format!("{clock}{zone}"))
}

/// The day with which `20261231` or `20261231T1800` begins.
pub(super) fn parse_compact_date(text: &str) -> Option<Date> {
    Date::parse(&format!(
        "{}-{}-{}",
        text.get(..4)?,
        text.get(4..6)?,
        text.get(6..8)?
    ))
}

/// Parses a number without thousands separators, such as `-6.60`, `107,` or `+.5`.
pub(super) fn parse_plain_number(text: &str) -> Option<Decimal> {
    let text = text.trim();
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (whole, fraction) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    let magnitude = Decimal::parse(&format!("0{whole}.{fraction}0"))?;
    Some(if text.starts_with('-') {
        magnitude.negated()
    } else {
        magnitude
    })
}
