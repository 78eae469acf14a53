//! Localised text for the page: catalogue messages filled with names, values, numbers and dates.
//!
//! A message may contain `<b>` and `<mark>`, since it is built in. Its arguments are escaped first.
//! Names from elsewhere are also isolated, so that a right-to-left name cannot reorder the text
//! around it.

mod current;

use std::{collections::BTreeMap, sync::Arc};

use allod_api::MaybeTime;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::{id::abbreviate_ids, time::Timestamp};
use allod_runtime::failure::Failure;
use allod_text::time_text;
use jiff::{ZonedDateTime, civil::Date, tz::TimeZone};
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

pub use self::current::locale;
use crate::{
    Argument, Lang, Message, Messages,
    currency::currency_affixes,
    group_thousands,
    letter_format::{long_date, month_name},
    plain,
};

/// What a message is formatted as.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    Html,
    Text,
}

/// One reader's language, time zone and current time.
#[derive(Clone)]
pub struct Locale {
    lang: Lang,
    now: ZonedDateTime,
    /// Whether the screen is about a person. If so, a message's `-person` variant is used where it
    /// exists.
    pub of_person: bool,
    /// Whether the reader is a company. If so, a message's `-shop` variant is used where it exists.
    pub for_company: bool,
    /// Whether the reader is trying a demo. If so, every screen says that.
    pub in_demo: bool,
    /// The labels of fields that no schema knows, by kind and field.
    pub(crate) labels: Arc<BTreeMap<(String, String), String>>,
}

impl Locale {
    /// Creates a locale for this language, with the system's time and time zone.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        Self::at(lang, time_text::now(), TimeZone::system())
    }

    /// Creates a locale for this language, time and time zone.
    #[must_use]
    pub fn at(lang: Lang, now: Timestamp, zone: TimeZone) -> Self {
        let now = time_text::to_jiff(now)
            .unwrap_or(jiff::Timestamp::MAX)
            .to_zoned_datetime(zone);
        Self {
            lang,
            now,
            of_person: false,
            for_company: false,
            in_demo: false,
            labels: Arc::default(),
        }
    }

    /// The reader's language.
    #[must_use]
    pub const fn lang(&self) -> Lang {
        self.lang
    }

    fn messages(&self) -> &'static Messages {
        Messages::of(self.lang)
    }

    /// The id of the variant of a message that fits this reader and screen, or else `id` itself.
    ///
    /// A variant's id is derived from the message's, because a catalogue can give any message one.
    fn variant_id(&self, id: String, output: Output) -> String {
        if self.for_company {
            let for_company = format!("{id}-shop");
            if self.has(&for_company) {
                return for_company;
            }
        }
        if self.of_person && output == Output::Html {
            let of_person = format!("{id}-person");
            if self.has(&of_person) {
                return of_person;
            }
        }
        id
    }

    /// Whether the catalogue has such a sentence.
    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        self.messages().has(id)
    }

    /// Returns a message as plain text, if the catalogue has it.
    #[must_use]
    pub fn find(&self, id: &str) -> Option<String> {
        self.has(id).then(|| self.text(id))
    }

    /// Renders a message as HTML, with its arguments escaped.
    #[must_use]
    pub fn say(&self, message: impl Into<Message>) -> Html {
        Html::from_already_escaped(self.format(message.into(), Output::Html))
    }

    /// Returns a message as plain text, for titles, labels that are read aloud, and notifications.
    #[must_use]
    pub fn text(&self, message: impl Into<Message>) -> String {
        self.format(message.into(), Output::Text)
    }

    /// Formats a message. For HTML, its arguments are escaped first.
    fn format(&self, Message { id, mut facts }: Message, output: Output) -> String {
        let is_html = output == Output::Html;
        for (_, argument) in &mut facts.0 {
            *argument = match argument {
                Argument::Text(text) if is_html => abbreviate_ids(text).to_html().into(),
                Argument::Name(name) if is_html => bdi(name).into(),
                Argument::Time(time) => self.date(*time).into(),
                _ => continue,
            };
        }

        let id = self.variant_id(id, output);
        self.messages().text(Message { id, facts })
    }

    /// A sentence about several companies.
    pub fn say_about_peers(&self, id: &str, peers: &[&str]) -> Html {
        let names = self.short_list(&peers.iter().map(|peer| bdi(peer)).collect::<Vec<_>>());
        self.say(msg!(id, peers = names, count = peers.len()))
    }

    /// Returns the first line of one of the terminal's messages as plain text, if the catalogue has
    /// it.
    #[must_use]
    pub fn terminal_line(&self, message: impl Into<Message>) -> Option<String> {
        let message = message.into();
        self.has(&message.id)
            .then(|| abbreviate_ids(&self.messages().two_lines(message).0))
    }

    /// What to try after this error, as plain text.
    #[must_use]
    pub fn advice(&self, message: impl Into<Message>) -> String {
        self.messages().two_lines(message).1
    }

    /// Why the sandbox stopped reading a file, as plain text.
    #[must_use]
    pub fn stopped_text(&self, file: &str, why: Stopped) -> String {
        let failure = Failure::from_stopped_reader(why, file);
        self.messages()
            .text(msg!(failure.id, ..failure.facts.into()))
    }

    /// Joins parts as in "a, b and c".
    #[must_use]
    pub fn list(&self, parts: &[Html]) -> Html {
        let and = self.messages().text("page-and");
        html! {
            @for (index, part) in parts.iter().enumerate() {
                @if index > 0 { @if index + 1 == parts.len() { " " (and) " " } @else { ", " } }
                (part)
            }
        }
    }

    /// Works like [`Locale::list`], but shortens a long list to "a, b, c, d and 26 others".
    #[must_use]
    pub fn short_list(&self, parts: &[Html]) -> Html {
        const NAMED: usize = 4;
        if parts.len() <= NAMED + 1 {
            return self.list(parts);
        }

        let mut shortened = parts[..NAMED].to_vec();
        shortened.push(self.say(msg!("page-others", count = parts.len() - NAMED)));
        self.list(&shortened)
    }

    /// Formats a decimal such as `-1234.50` with the separators of the reader's language.
    #[must_use]
    pub fn amount(&self, decimal: &str) -> String {
        let (sign, digits) = match decimal.strip_prefix('-') {
            Some(digits) => ("\u{2212}", digits),
            None => ("", decimal),
        };
        let (whole, fraction) = digits.split_at(digits.find('.').unwrap_or(digits.len()));
        format!(
            "{sign}{}{}",
            group_thousands(whole, self.lang),
            fraction.replace('.', self.lang.pick(".", ","))
        )
    }

    /// Formats an amount of money, such as `−€1,234.50` or `−1 234,50 €`. The currency may be
    /// empty.
    #[must_use]
    pub fn money(&self, amount: Decimal, currency: &str) -> String {
        let places_min = if currency == "JPY" { 0 } else { 2 };
        let places = amount.normalize().scale().max(places_min) as usize;
        let minus = if amount < Decimal::ZERO {
            "\u{2212}"
        } else {
            ""
        };

        // Decimal's own padding has room for 32 characters only, and a record may hold a longer
        // number.
        let digits = amount.abs().normalize().to_string();
        let (whole, fraction) = digits.split_once('.').unwrap_or((&digits, ""));
        let digits = self.amount(format!("{whole}.{fraction:0<places$}").trim_end_matches('.'));
        let [before, after] = currency_affixes(self.lang, currency);
        format!("{minus}{before}{digits}{after}")
    }

    /// Formats a month as `January`, or `January 2025` in another year.
    #[must_use]
    pub fn month(&self, time: Timestamp) -> String {
        let Some(local) = self.local(time) else {
            return String::new();
        };
        let month = month_name(local.date(), self.lang);
        if local.year() == self.now.year() {
            month
        } else {
            format!("{month} {}", local.year())
        }
    }

    /// Formats a start as `since 09:12 today` or `since 3 March`.
    #[must_use]
    pub fn since(&self, time: Timestamp) -> String {
        if self.local_date(time) == Some(self.now.date()) {
            self.text(msg!("page-since-time", time = self.time_of_day(time)))
        } else {
            self.text(msg!("page-since", day = time))
        }
    }

    fn local(&self, time: Timestamp) -> Option<ZonedDateTime> {
        Some(time_text::to_jiff(time)?.to_zoned_datetime(self.now.time_zone().clone()))
    }

    /// The day of a time in the reader's zone.
    #[must_use]
    pub fn local_date(&self, time: Timestamp) -> Option<Date> {
        self.local(time).map(|time| time.date())
    }

    /// Formats a date. The year is left out if it is the current one.
    #[must_use]
    pub fn date_text(&self, date: Date) -> String {
        let long = long_date(date, self.lang);
        if date.year() != self.now.year() {
            return long;
        }

        let (day_and_month, _year) = long.rsplit_once(' ').unwrap_or_default();
        day_and_month.to_owned()
    }

    /// Formats the local date as `3 March` or `3 March 2028`.
    #[must_use]
    pub fn date(&self, time: Timestamp) -> String {
        self.local(time)
            .map_or_else(String::new, |time| self.date_text(time.date()))
    }

    /// Works like [`Locale::date`] for an optional time from the API. It is empty if there is none.
    pub fn day(&self, text: &(impl MaybeTime + ?Sized)) -> String {
        timestamp_of(text).map_or_else(String::new, |time| self.date(time))
    }

    /// Formats the time of day as `09:12` or `9 h 12`.
    #[must_use]
    pub fn time_of_day(&self, time: Timestamp) -> String {
        let Some(time) = self.local(time) else {
            return String::new();
        };
        match self.lang {
            Lang::English => format!("{:02}:{:02}", time.hour(), time.minute()),
            Lang::French => format!("{}\u{a0}h\u{a0}{:02}", time.hour(), time.minute()),
        }
    }

    /// Formats a past time as `Today, 09:12`, `Yesterday`, `Saturday` or `3 March`.
    #[must_use]
    pub fn moment(&self, time: Timestamp) -> String {
        let Some(local) = self.local(time) else {
            return String::new();
        };

        let days_ago = self.now.date().duration_since(local.date()).as_hours() / 24;
        let messages = self.messages();
        match days_ago {
            0 => format!(
                "{}, {}",
                messages.text("page-today-word"),
                self.time_of_day(time)
            ),
            1 => messages.text("page-yesterday-word"),
            2..=6 => self.weekday(&local),
            _ => self.date_text(local.date()),
        }
    }

    /// Works like [`Locale::moment`] for an optional time from the API. It is empty if there is
    /// none.
    pub fn when(&self, at: &impl MaybeTime) -> String {
        timestamp_of(at).map_or_else(String::new, |at| self.moment(at))
    }

    fn weekday(&self, time: &ZonedDateTime) -> String {
        self.messages()
            .listed_name("page-weekdays", time.weekday().to_monday_one_offset())
    }

    /// Formats today's date, such as `Monday 11 January`.
    #[must_use]
    pub fn today(&self) -> String {
        format!(
            "{} {}",
            self.weekday(&self.now),
            self.date_text(self.now.date())
        )
    }

    /// Renders `until 3 March` with the day in bold, or `with no end`.
    #[must_use]
    pub fn until(&self, time: Option<Timestamp>) -> Html {
        let Some(time) = time else {
            return self.say("page-no-end");
        };
        if self.local_date(time) == Some(self.now.date()) {
            self.say(msg!("page-until-time", time = self.time_of_day(time)))
        } else {
            self.say(msg!("page-until", day = time))
        }
    }

    /// Returns the date that is `days` from today.
    #[must_use]
    pub fn day_ahead(&self, days: i64) -> Date {
        self.now.date().saturating_add(jiff::Span::new().days(days))
    }

    /// The end of a day that was chosen in a form.
    #[must_use]
    pub fn end_of_day(&self, day: &str) -> Option<Timestamp> {
        let now = time_text::from_jiff(self.now.timestamp())?;
        time_text::parse_time(day, time_text::TimeBound::Until, now, self.now.time_zone())
    }
}

/// The timestamp in a value from the API, if it holds one.
pub fn timestamp_of(text: &(impl MaybeTime + ?Sized)) -> Option<Timestamp> {
    text.timestamp()
}

/// Renders an untrusted name, escaped, isolated, and without characters that could reorder text.
#[must_use]
pub fn bdi(name: &str) -> Html {
    html! { bdi { (plain(name)) } }
}

/// Renders a sentence in the style of a warning.
pub fn warning_span(sentence: impl ToHtml) -> Html {
    html! { span.late { (sentence) } }
}

/// Highlights something that a company has or would get.
#[must_use]
pub fn marked(text: impl ToHtml) -> Html {
    html! { mark { (text) } }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::HtmlExt;

    fn locale(lang: Lang) -> Locale {
        let zone = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        Locale::at(lang, time("2027-01-11T09:00:00Z"), zone)
    }

    fn time(text: &str) -> Timestamp {
        time_text::parse_rfc3339(text).unwrap()
    }

    #[test]
    fn days_read_as_people_say_them() {
        let english = locale(Lang::English);
        let french = locale(Lang::French);
        for (at, en, fr) in [
            (
                "2027-01-11T08:12:00Z",
                "Today, 09:12",
                "Aujourd’hui, 9\u{a0}h\u{a0}12",
            ),
            ("2027-01-10T20:00:00Z", "Yesterday", "Hier"),
            ("2027-01-09T10:00:00Z", "Saturday", "Samedi"),
            ("2027-01-01T10:00:00Z", "1 January", "1er janvier"),
            (
                "2026-12-01T10:00:00Z",
                "1 December 2026",
                "1er décembre 2026",
            ),
            ("2025-03-03T10:00:00Z", "3 March 2025", "3 mars 2025"),
        ] {
            assert_eq!(
                (
                    english.moment(time(at)).as_str(),
                    french.moment(time(at)).as_str()
                ),
                (en, fr)
            );
        }
        assert_eq!(english.today(), "Monday 11 January");
    }

    #[test]
    fn amounts_have_the_signs_of_the_language() {
        assert_eq!(locale(Lang::English).amount("-1234.50"), "\u{2212}1,234.50");
        assert_eq!(
            locale(Lang::French).amount("1234567.5"),
            "1\u{202f}234\u{202f}567,5"
        );
        assert_eq!(locale(Lang::French).amount("120"), "120");

        let money =
            |lang, amount: &str, currency| locale(lang).money(amount.parse().unwrap(), currency);
        assert_eq!(money(Lang::English, "-29", "EUR"), "\u{2212}€29.00");
        assert_eq!(money(Lang::French, "-29", "EUR"), "\u{2212}29,00\u{a0}€");
        assert_eq!(money(Lang::English, "1200", "JPY"), "1,200\u{a0}JPY");
        assert_eq!(money(Lang::English, "0.125", ""), "0.125");
    }

    #[test]
    fn a_name_cannot_be_markup_and_cannot_turn_a_sentence_around() {
        let said = locale(Lang::English).say(msg!(
            "page-company-asks",
            peer = "<b>\u{202e}X</b>",
            count = 1usize
        ));
        assert!(
            said.source().contains("<bdi>&lt;b&gt;X&lt;/b&gt;</bdi>"),
            "{}",
            said.source()
        );
    }
}
