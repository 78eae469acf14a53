//! The time zones that a calendar defines itself, each in a `VTIMEZONE`.

use std::collections::HashMap;

use jiff::{
    SignedDuration, Timestamp,
    civil::{Date, DateTime, Weekday},
    tz::Offset,
};

use super::Property;

const WEEKDAYS: [&str; 7] = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"];

/// The zones of one file, by their `TZID`.
pub(super) struct Zones(HashMap<String, Vec<Observance>>);

/// A `STANDARD` or `DAYLIGHT` part: the local times at which the clocks change from one offset to
/// another.
#[derive(Default)]
struct Observance {
    start: Option<DateTime>,
    from: Option<Offset>,
    to: Option<Offset>,
    rule: String,
    dates: Vec<DateTime>,
}

impl Zones {
    /// Reads all zones of the file first, since a zone may come after the events that use it.
    pub(super) fn parse(lines: &[(u64, String)]) -> Self {
        let mut zones = HashMap::new();
        let mut open = None::<(String, Vec<Observance>)>;
        for property in lines.iter().filter_map(|(_, text)| Property::parse(text)) {
            let value = property.value.trim();
            let is_zone = value.eq_ignore_ascii_case("VTIMEZONE");
            match (property.name.as_str(), &mut open) {
                ("BEGIN", _) if is_zone => open = Some((String::new(), Vec::new())),
                ("END", _) if is_zone => zones.extend(open.take()),
                ("TZID", Some((name, _))) => property
                    .unescaped_value()
                    .trim()
                    .trim_matches('"')
                    .clone_into(name),
                ("BEGIN", Some((_, parts))) => parts.push(Observance::default()),
                (name, Some((_, parts))) => {
                    if let Some(part) = parts.last_mut() {
                        part.set_property(name, value);
                    }
                }
                _ => {}
            }
        }
        Self(zones)
    }

    /// The moment of a local time, or nothing if the zone is missing or has a rule that is not
    /// understood.
    ///
    /// As RFC 5545 says, a time that is skipped or comes twice is read by the offset before the
    /// change.
    pub(super) fn resolve(&self, zone: &str, time: DateTime) -> Option<Timestamp> {
        let parts = self.0.get(zone)?;
        let mut changes = Vec::new();
        for part in parts {
            let from = part.from?;
            let to = part.to?;
            let skipped =
                SignedDuration::from_secs(i64::from((to.seconds() - from.seconds()).max(0)));
            let past = part
                .transitions(time.year())?
                .into_iter()
                .filter(|at| time.duration_since(*at) >= skipped);
            changes.extend(past.map(|at| (at, to)));
        }

        let offset = match changes.into_iter().max() {
            Some((_, offset)) => offset,
            // The time lies before the first change.
            None => parts.iter().min_by_key(|part| part.start)?.from?,
        };
        offset.to_timestamp(time).ok()
    }
}

impl Observance {
    /// Stores one property of a `STANDARD` or `DAYLIGHT` part. Unknown properties are ignored.
    fn set_property(&mut self, name: &str, value: &str) {
        match name {
            "DTSTART" => self.start = parse_local_time(value),
            "TZOFFSETFROM" => self.from = parse_offset(value),
            "TZOFFSETTO" => self.to = parse_offset(value),
            "RRULE" => self.rule = value.to_uppercase(),
            "RDATE" => self
                .dates
                .extend(value.split(',').filter_map(parse_local_time)),
            _ => {}
        }
    }

    /// The local times at which this observance takes effect: enough of them to include the last
    /// one before any time in `year`. Returns `None` if it has no start, or a recurrence rule that
    /// is not supported.
    fn transitions(&self, year: i16) -> Option<Vec<DateTime>> {
        let start = self.start?;
        let mut changes = [&[start][..], &self.dates].concat();
        if self.rule.is_empty() {
            return Some(changes);
        }

        let rule: HashMap<&str, &str> = self
            .rule
            .split(';')
            .filter_map(|part| part.split_once('='))
            .collect();
        let is_known = |(name, value): (&&str, &&str)| match *name {
            "FREQ" => *value == "YEARLY",
            "INTERVAL" => *value == "1",
            "BYHOUR" => value.parse() == Ok(start.hour()),
            "BYMINUTE" => value.parse() == Ok(start.minute()),
            other => matches!(
                other,
                "BYMONTH" | "BYDAY" | "BYMONTHDAY" | "UNTIL" | "COUNT" | "WKST"
            ),
        };

        if !rule.iter().all(is_known) {
            return None;
        }

        let until = match (rule.get("UNTIL"), rule.get("COUNT")) {
            // It is in UTC, so the last change may be up to a day later on the local clock.
            (Some(until), _) => {
                parse_local_time(until)?.saturating_add(SignedDuration::from_hours(24))
            }
            (_, Some(count)) => {
                let last = start
                    .year()
                    .saturating_add(count.parse::<i16>().ok()?.saturating_sub(1));
                Date::new(last, 12, 31).map_or(DateTime::MAX, |day| day.at(23, 59, 59, 0))
            }
            _ => DateTime::MAX,
        };
        let last = year.min(until.year());

        for year in [last.saturating_sub(1), last] {
            let at = day_of_rule(year, &rule, start.date())?.to_datetime(start.time());
            if (start..=until).contains(&at) {
                changes.push(at);
            }
        }
        Some(changes)
    }
}

/// The day in `year` that a yearly recurrence rule names: `BYDAY=-1SU`,
/// `BYDAY=SU;BYMONTHDAY=8,9,10,11,12,13,14`, or a fixed day. A month or day that the rule omits is
/// taken from `start`.
fn day_of_rule(year: i16, rule: &HashMap<&str, &str>, start: Date) -> Option<Date> {
    let month = rule
        .get("BYMONTH")
        .map_or(Some(start.month()), |month| month.parse().ok())?;
    let first = Date::new(year, month, 1).ok()?;
    let of_month = |day: i8| {
        let day = if day < 0 {
            first.days_in_month() + 1 + day
        } else {
            day
        };
        Date::new(year, month, day).ok()
    };

    let mut days = rule
        .get("BYMONTHDAY")
        .into_iter()
        .flat_map(|days| days.split(','))
        .map(|day| of_month(day.parse().ok()?));
    let Some(by_day) = rule.get("BYDAY") else {
        return days.next().unwrap_or_else(|| of_month(start.day()));
    };

    let (nth, weekday) = (0..)
        .zip(WEEKDAYS)
        .find_map(|(at, name)| Some((by_day.strip_suffix(name)?, at)))?;
    let weekday = Weekday::from_monday_zero_offset(weekday).ok()?;
    match nth {
        "" => days.flatten().find(|day| day.weekday() == weekday),
        // Windows calls the last one the fifth.
        "5" => first.nth_weekday_of_month(-1, weekday).ok(),
        nth => first.nth_weekday_of_month(nth.parse().ok()?, weekday).ok(),
    }
}

fn parse_local_time(text: &str) -> Option<DateTime> {
    text.trim().trim_end_matches('Z').parse().ok()
}

/// Parses an offset from UTC such as `+0200`, or with seconds `-013015`.
fn parse_offset(text: &str) -> Option<Offset> {
    let part = |at: usize| text.get(at..at + 2)?.parse::<i32>().ok();
    let seconds = part(1)? * 3600 + part(3)? * 60 + part(5).unwrap_or(0);
    match text.get(..1)? {
        "+" => Offset::from_seconds(seconds).ok(),
        "-" => Offset::from_seconds(-seconds).ok(),
        _ => None,
    }
}
