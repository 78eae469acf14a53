//! Parses the numbers and dates in tables, but only if they are unambiguous.
//!
//! `1.234` may be about one or about a thousand, and `03/04/2026` may be in March or April. Unambiguous cells of the same column or file,
//! such as `12,50` and `13/04/2026`, decide. Without any, the cell is not parsed. The text of a parsed number is not kept: its digits are
//! exact, and a copy would outlive the field's removal.

use allod_protocol::value::{Date, Decimal, Moment};

use super::words::{Way, is_filler, measure, month};

/// The longest number or date, with its prefix and suffix. Bytes.
const WRITTEN_MAX_BYTES: usize = 48;
/// The longest prefix and suffix of a number together: sign, currency and direction. Bytes.
const BESIDE_MAX_BYTES: usize = 20;

/// The decimal separators that the cells have shown so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Numbers {
    dot: bool,
    comma: bool,
}

/// A parsed number with its sign, direction and unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Amount {
    /// Without its sign.
    pub(super) size: Decimal,
    /// It has a minus or stands in parentheses.
    pub(super) is_negative: bool,
    /// `DR` or `CR` stands beside it.
    pub(super) way: Option<Way>,
    /// Its currency or unit.
    pub(super) measure: Option<&'static str>,
}

impl Amount {
    /// The number with the sign that it was written with.
    pub(super) fn signed(self) -> Decimal {
        if self.is_negative || self.way == Some(Way::Out) { self.size.negated() } else { self.size }
    }
}

/// A number whose decimal separator is not decided yet.
struct Shape<'t> {
    body: &'t str,
    says: Says,
    beside: Beside,
}

/// The prefix and suffix of a number.
#[derive(Default)]
struct Beside {
    signs: usize,
    is_negative: bool,
    opened: bool,
    closed: bool,
    way: Option<Way>,
    measure: Option<&'static str>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Says {
    /// There is no point or comma.
    Whole,
    /// The point is this character.
    Point(char),
    /// This character is a decimal or a thousands separator.
    Either(char),
}

/// Whether this character can only be a thousands separator.
fn is_blank_or_apostrophe(letter: char) -> bool {
    matches!(letter, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’')
}

impl Beside {
    /// Parses signs, parentheses, a currency and a direction. Anything else means that the cell is text.
    fn read(&mut self, text: &str) -> Option<()> {
        let mut rest = text.trim_start();
        while let Some(letter) = rest.chars().next() {
            let end = match letter {
                '-' | '−' | '–' | '+' => {
                    self.signs += 1;
                    self.is_negative |= letter != '+';
                    letter.len_utf8()
                }
                '(' => {
                    self.opened = true;
                    1
                }
                ')' => {
                    self.closed = true;
                    1
                }
                _ => {
                    let ends =
                        |letter: char| letter.is_whitespace() || matches!(letter, '-' | '−' | '–' | '+' | '(' | ')');
                    let end = rest.find(ends).unwrap_or(rest.len());
                    self.word(&rest[..end])?;
                    end
                }
            };
            rest = rest[end..].trim_start();
        }
        Some(())
    }

    fn word(&mut self, word: &str) -> Option<()> {
        if let Some(found) = measure(word).filter(|_| self.measure.is_none()) {
            self.measure = Some(found);
        } else {
            self.way = Some(Way::of(word).filter(|_| self.way.is_none())?);
        }
        Some(())
    }
}

fn shape(text: &str) -> Option<Shape<'_>> {
    let text = text.trim();
    if text.len() > WRITTEN_MAX_BYTES {
        return None;
    }
    let first = text.find(|letter: char| letter.is_ascii_digit())?;
    let end = text.rfind(|letter: char| letter.is_ascii_digit())? + 1;
    // `.5`, but not `Fr.5`.
    let before = text[..first].strip_suffix(['.', ',']).filter(|before| !before.ends_with(char::is_alphabetic));
    let body = &text[before.map_or(first, str::len)..end];
    let fits = |letter: char| letter.is_ascii_digit() || matches!(letter, '.' | ',') || is_blank_or_apostrophe(letter);
    if text.len() - body.len() > BESIDE_MAX_BYTES || !body.chars().all(fits) {
        return None;
    }
    let mut beside = Beside::default();
    beside.read(&text[..end - body.len()])?;
    // `C12` is a seat.
    if beside.way.is_some() {
        return None;
    }
    // The Swiss write zero cents as a dash.
    let behind = &text[end..];
    beside.read([".-", ".–", ".—"].iter().find_map(|dash| behind.strip_prefix(dash)).unwrap_or(behind))?;
    if beside.signs > 1 || beside.opened != beside.closed {
        return None;
    }
    let count = |mark: char| body.matches(mark).count();
    let says = match (count('.'), count(',')) {
        (0, 0) => Says::Whole,
        (1, 0) => one_mark(body, '.'),
        (0, 1) => one_mark(body, ','),
        (_, 0) => Says::Point(','),
        (0, _) => Says::Point('.'),
        _ if body.rfind('.') > body.rfind(',') => Says::Point('.'),
        _ => Says::Point(','),
    };
    Some(Shape { body, says, beside })
}

/// Three digits behind one to three that do not begin with 0 may be thousands; anything else is a fraction.
fn one_mark(body: &str, mark: char) -> Says {
    let (before, behind) = body.split_once(mark).expect("the mark was counted");
    let thousands = behind.len() == 3
        && (1..=3).contains(&before.len())
        && !before.starts_with('0')
        && before.bytes().all(|byte| byte.is_ascii_digit());
    if thousands { Says::Either(mark) } else { Says::Point(mark) }
}

/// Parses digits with this decimal separator. Returns `None` if they are wrongly grouped.
fn size(body: &str, point: char) -> Option<Decimal> {
    let (whole, fraction) = body.rsplit_once(point).unwrap_or((body, ""));
    let groups: Vec<&str> = whole.split(|letter| letter == other(point) || is_blank_or_apostrophe(letter)).collect();
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let grouped =
        groups.len() == 1 || ((1..=3).contains(&groups[0].len()) && groups[1..].iter().all(|group| group.len() == 3));
    if !grouped || !groups.iter().all(|group| digits(group)) || !digits(fraction) {
        return None;
    }
    let whole = if whole.is_empty() { "0".to_owned() } else { groups.concat() };
    Decimal::parse(&if fraction.is_empty() { whole } else { format!("{whole}.{fraction}") })
}

fn other(point: char) -> char {
    if point == '.' { ',' } else { '.' }
}

impl Numbers {
    /// The format with a known decimal separator.
    pub(super) const fn with_point(point: char) -> Self {
        Self { dot: point == '.', comma: point == ',' }
    }

    /// Takes a cell into account, and says whether it is a number.
    pub(super) fn observe(&mut self, text: &str) -> bool {
        let Some(Shape { body, says, .. }) = shape(text) else { return false };
        let point = match says {
            Says::Whole => '.',
            Says::Either(_) => return true,
            Says::Point(point) => point,
        };
        let reads = size(body, point).is_some();
        self.dot |= reads && says == Says::Point('.');
        self.comma |= reads && says == Says::Point(',');
        reads
    }

    /// This column's format, or the file's if the column has no evidence.
    pub(super) fn or(self, file: Self) -> Self {
        if self == Self::default() { file } else { self }
    }

    /// Combines the evidence of both.
    pub(super) fn and(self, other: Self) -> Self {
        Self { dot: self.dot || other.dot, comma: self.comma || other.comma }
    }

    /// Whether this number is still ambiguous.
    pub(super) fn is_unclear(self, text: &str) -> bool {
        self.dot == self.comma && shape(text).is_some_and(|shape| matches!(shape.says, Says::Either(_)))
    }

    /// The number, if it can be read in one way only.
    pub(super) fn amount(self, text: &str) -> Option<Amount> {
        let Shape { body, says, beside } = shape(text)?;
        let point = match says {
            Says::Whole => '.',
            Says::Point(point) => point,
            Says::Either(_) if self.dot == self.comma => return None,
            Says::Either(_) if self.dot => '.',
            Says::Either(_) => ',',
        };
        let Beside { is_negative, opened, way, measure, .. } = beside;
        Some(Amount { size: size(body, point)?, is_negative: is_negative || opened, way, measure })
    }
}

/// The orders of day and month that the cells have shown so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Days {
    day_first: bool,
    month_first: bool,
}

/// Three numbers with one mark between them.
fn three(text: &str) -> Option<(char, [&str; 3])> {
    let mark = text.chars().find(|letter| !letter.is_ascii_digit()).filter(|mark| matches!(mark, '.' | '/' | '-'))?;
    let mut parts = text.split(mark);
    let three = [parts.next()?, parts.next()?, parts.next()?];
    let digits = three.iter().all(|part| (1..=4).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_digit()));
    (digits && parts.next().is_none()).then_some((mark, three))
}

/// `05 MAR 2021`, `May 23, 2023`, `1er août 2024`: day, month and year.
fn named(text: &str) -> Option<(&str, u8, &str)> {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    if text.len() > WRITTEN_MAX_BYTES || !(3..=6).contains(&digits) {
        return None;
    }
    let separates = |letter: char| letter.is_whitespace() || matches!(letter, '.' | ',' | '-' | '/' | '\'' | '’' | 'º');
    let (mut month_named, mut numbers) = (None, [""; 2]);
    let mut rest = text.trim_matches(separates);
    while let Some(letter) = rest.chars().next() {
        let is_digit = letter.is_ascii_digit();
        let ends = |letter: char| letter.is_ascii_digit() != is_digit || separates(letter);
        let (word, behind) = rest.split_at(rest.find(ends).unwrap_or(rest.len()));
        rest = behind.trim_start_matches(separates);
        if is_digit {
            *numbers.iter_mut().find(|number| number.is_empty())? = word;
        } else if let Some(month) = month(word).filter(|_| month_named.is_none()) {
            month_named = Some(month);
        } else if !is_filler(word) {
            return None;
        }
    }
    let [first, second] = numbers;
    let month = month_named.filter(|_| !second.is_empty())?;
    Some(if first.len() == 4 { (second, month, first) } else { (first, month, second) })
}

fn date(year: &str, month: &str, day: &str, century: Option<u8>) -> Option<Date> {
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

impl Days {
    /// The format with a known order.
    pub(super) const fn in_order(day_first: bool) -> Self {
        Self { day_first, month_first: !day_first }
    }

    /// Takes a cell into account.
    pub(super) fn observe(&mut self, text: &str) {
        let Some((mark, [first, second, _])) = three(text.trim()) else { return };
        if mark == '.' || first.len() > 2 {
            return;
        }
        self.day_first |= is_over_12(first);
        self.month_first |= is_over_12(second);
    }

    /// This column's format, or the file's if the column has no evidence.
    pub(super) fn or(self, file: Self) -> Self {
        if self == Self::default() { file } else { self }
    }

    /// Combines the evidence of both.
    pub(super) fn and(self, other: Self) -> Self {
        Self { day_first: self.day_first || other.day_first, month_first: self.month_first || other.month_first }
    }

    /// Uses the user's answer only if the cells prove nothing, since the answer may have been about another file.
    pub(super) fn or_said(self, said: Option<Self>) -> Self {
        said.filter(|_| self.day_first == self.month_first).unwrap_or(self)
    }

    /// Whether this date is still ambiguous.
    pub(super) fn is_unclear(self, text: &str) -> bool {
        self.date(text, Some(20)).is_none() && Self::in_order(true).date(text, Some(20)).is_some()
    }

    /// The day, if it can be read in one way only: with a named month, year first, day first with points, one part over 12, or what the
    /// other cells say. A year of two digits needs the century that the field's schema knows.
    pub(super) fn date(self, text: &str, century: Option<u8>) -> Option<Date> {
        let text = text.trim();
        if text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_digit()) {
            return date(&text[..4], &text[4..6], &text[6..], None);
        }
        let Some((mark, [first, second, third])) = three(text) else {
            let (day, month, year) = named(text)?;
            return date(year, &month.to_string(), day, century);
        };
        if first.len() == 4 {
            return date(first, second, third, None);
        }
        let day_first = match (self.day_first, self.month_first) {
            _ if mark == '.'
                || is_over_12(first)
                || first.trim_start_matches('0') == second.trim_start_matches('0') =>
            {
                true
            }
            _ if is_over_12(second) => false,
            (day_first, month_first) if day_first != month_first => day_first,
            _ => return None,
        };
        let (day, month) = if day_first { (first, second) } else { (second, first) };
        date(third, month, day, century)
    }
}

/// Whether this is a day, however its parts are read.
pub(super) fn is_day(text: &str) -> bool {
    // Most cells are texts and amounts, and end here.
    if text.len() > WRITTEN_MAX_BYTES || text.bytes().filter(u8::is_ascii_digit).count() < 3 {
        return false;
    }
    [true, false].iter().any(|day_first| Days::in_order(*day_first).date(text, Some(20)).is_some())
}

/// Strips the time from a text such as `2024-03-05 12:30`, and returns whether it had one.
pub(super) fn without_hour(text: &str) -> (&str, bool) {
    let text = text.trim();
    let Some(colon) = text.find(':') else { return (text, false) };
    let day = text[..colon].trim_end_matches(|letter: char| letter.is_ascii_digit());
    (day.trim_end_matches(|letter: char| letter == 'T' || letter == ',' || letter.is_whitespace()), true)
}

/// A moment that names its zone: RFC 3339, or as `2018-02-25 12:34:56 +0000` and `2018-02-25 12:34:56 UTC`. A time without a zone is none.
pub(super) fn instant(text: &str) -> Option<Moment> {
    let text = text.trim();
    if let Some(moment) = Moment::parse(text) {
        return Some(moment);
    }
    let zone_at = text.get(19..)?.find(|letter: char| !letter.is_ascii_digit() && letter != '.')? + 19;
    let (clock, zone) = (text.get(..zone_at)?, text.get(zone_at..)?.trim());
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
pub(super) fn compact_day(text: &str) -> Option<Date> {
    Date::parse(&format!("{}-{}-{}", text.get(..4)?, text.get(4..6)?, text.get(6..8)?))
}

/// A number of a format that has no thousands, with a point or a comma: `-6.60`, `107,`, `+.5`.
pub(super) fn plain_number(text: &str) -> Option<Decimal> {
    let text = text.trim();
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (whole, fraction) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    let size =
        Decimal::parse(&format!("0{whole}.{fraction}0")).filter(|_| !(whole.is_empty() && fraction.is_empty()))?;
    Some(if text.starts_with('-') { size.negated() } else { size })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn numbers(cells: &[&str]) -> Vec<Option<String>> {
        let mut seen = Numbers::default();
        cells.iter().for_each(|cell| {
            seen.observe(cell);
        });
        cells.iter().map(|cell| seen.amount(cell).map(|amount| amount.signed().to_string())).collect()
    }

    fn days(cells: &[&str]) -> Vec<Option<String>> {
        let mut seen = Days::default();
        cells.iter().for_each(|cell| seen.observe(cell));
        cells.iter().map(|cell| seen.date(cell, None).map(|date| date.to_string())).collect()
    }

    fn some(texts: &[&str]) -> Vec<Option<String>> {
        texts.iter().map(|text| Some((*text).to_owned())).collect()
    }

    #[test]
    fn one_clear_number_tells_how_the_others_are_read() {
        assert_eq!(numbers(&["-36,99", "1.234"]), some(&["-36.99", "1234"]));
        assert_eq!(numbers(&["-36.99", "1,234", "1.234"]), some(&["-36.99", "1234", "1.234"]));
        assert_eq!(numbers(&["1.234.567"]), some(&["1234567"]));
        assert_eq!(numbers(&["1'234.50", "−2.5", "12.00-", "+7"]), some(&["1234.5", "-2.5", "-12", "7"]));
        assert_eq!(numbers(&["1 234,50", "1\u{a0}234,5", ",5"]), some(&["1234.5", "1234.5", "0.5"]));
        assert_eq!(numbers(&["0.123", "12345.678"]), some(&["0.123", "12345.678"]));
    }

    #[test]
    fn a_number_that_can_be_read_in_two_ways_is_none() {
        assert_eq!(numbers(&["1.234", "100"]), [None, Some("100".to_owned())]);
        assert_eq!(numbers(&["1,50", "1.50", "1.234"])[2], None);
        for text in
            ["", "-", "n/a", "1,2,3.4.5", "12,", "1.23.4", "1 2", "--1", "Room 12", "12 %", "(5", "05 MAR 2021", "C12"]
        {
            assert_eq!(numbers(&[text]), [None], "{text}");
        }
    }

    #[test]
    fn what_stands_beside_a_number_is_read_with_it() {
        for (text, number, currency) in [
            ("-5318,20 €", "-5318.2", Some("EUR")),
            ("($31.50)", "-31.5", Some("$")),
            ("(1 031,50)", "-1031.5", None),
            ("12.30DR", "-12.3", None),
            ("0.75 CR", "0.75", None),
            ("12,30 EUR S", "-12.3", Some("EUR")),
            ("+ £1,100.00", "1100", Some("GBP")),
            ("£-8.99", "-8.99", Some("GBP")),
            ("CHF 12.-", "12", Some("CHF")),
            ("Fr.12.50", "12.5", Some("CHF")),
            ("8,2 kWh", "8.2", Some("kWh")),
        ] {
            let read = Numbers::default().amount(text);
            let told = read.map_or_else(String::new, |amount| amount.signed().to_string());
            assert_eq!((told.as_str(), read.and_then(|amount| amount.measure)), (number, currency), "{text}");
        }
    }

    #[test]
    fn a_month_may_have_a_name_in_any_common_language() {
        for text in [
            "05 MAR 2021",
            "5-Mar-21",
            "Mar 5, 2021",
            "5. März 2021",
            "5 mars 2021",
            "5 de marzo de 2021",
            "2021 Mar 5",
        ] {
            let read = Days::default().date(text, Some(20)).map(|date| date.to_string());
            assert_eq!(read.as_deref(), Some("2021-03-05"), "{text}");
        }
        assert_eq!(Days::default().date("1er août 2024", None).unwrap().to_string(), "2024-08-01");
        for text in ["5 Bahn 2021", "March 2021", "31 Feb 2021", "5 Mar 21 7"] {
            assert_eq!(Days::default().date(text, None), None, "{text}");
        }
    }

    #[test]
    fn an_hour_is_told_from_its_day() {
        assert_eq!(without_hour("2024-03-05T12:30"), ("2024-03-05", true));
        assert_eq!(without_hour("May 23, 2023, 12:40:57 PM"), ("May 23, 2023", true));
        assert_eq!(without_hour("05.03.2024"), ("05.03.2024", false));
    }

    #[test]
    fn one_clear_day_tells_how_the_others_are_read() {
        assert_eq!(days(&["03/04/2026", "13/04/2026"]), some(&["2026-04-03", "2026-04-13"]));
        assert_eq!(days(&["03/04/2026", "04/13/2026"]), some(&["2026-03-04", "2026-04-13"]));
        assert_eq!(
            days(&["27.5.2018", "2018-05-27", "2018/05/27", "20180527"]),
            vec![Some("2018-05-27".to_owned()); 4]
        );
    }

    #[test]
    fn a_day_that_can_be_read_in_two_ways_is_none() {
        assert_eq!(days(&["03/04/2026"]), [None]);
        assert_eq!(days(&["13/04/2026", "04/13/2026", "03/04/2026"])[2], None);
        assert_eq!(days(&["22.02.18"]), [None]);
        assert_eq!(Days::default().date("22.02.18", Some(20)).unwrap().to_string(), "2018-02-22");
        for text in ["", "2026-02-30", "1.2", "1.2.3.4", "a.b.c", "2026-1-1-1"] {
            assert_eq!(days(&[text]), [None], "{text}");
        }
    }

    #[test]
    fn a_moment_needs_its_zone() {
        for text in [
            "2018-02-25 12:34:56 +0000",
            "2018-02-25T12:34:56Z",
            "2018-02-25 13:34:56 +01:00",
            "2018-02-25 12:34:56 UTC",
        ] {
            assert_eq!(instant(text).unwrap().to_string(), "2018-02-25T12:34:56Z", "{text}");
        }
        assert_eq!(instant("2018-02-25 12:34:56"), None);
    }

    proptest! {
        #[test]
        fn no_text_makes_it_stumble(text in any::<String>(), digits in "[0-9.,/ +:TZ-]{0,30}") {
            for text in [text, digits] {
                let (mut numbers, mut days) = (Numbers::default(), Days::default());
                numbers.observe(&text);
                days.observe(&text);
                let _ = (numbers.amount(&text), days.date(&text, Some(20)), days.is_unclear(&text), without_hour(&text), instant(&text));
            }
        }
    }
}
