//! Reads Green Button meter data (NAESB ESPI).
//!
//! The file is an Atom feed whose links lead from each block of readings to its unit and its meter.

use std::collections::HashMap;

use allod_api::file_format::Format;
use allod_protocol::model::value::{Decimal, Moment};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    csv::entries::{Entries, Entry},
    markup::{Document, Tree},
    text::decode,
};

/// ESPI's code of a unit, our unit, and the power of ten from one to the other.
const UNITS: [(&str, &str, i32); 6] = [
    ("72", "kWh", -3),
    ("38", "kW", -3),
    ("42", "m³", 0),
    ("119", "ft³", 0),
    ("128", "gal", 0),
    ("169", "therm", 0),
];
const COMMODITIES: [(&str, &str); 3] = [("0", "electricity"), ("1", "gas"), ("2", "water")];
const DIRECTIONS: [(&str, &str); 3] = [("1", "drawn"), ("4", "net"), ("19", "fed in")];
const CURRENCIES: [(&str, &str); 3] = [("840", "USD"), ("124", "CAD"), ("978", "EUR")];
/// Costs are in hundred-thousandths of the currency.
const COST_POWER: i32 = -5;

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with('<') && text.contains("naesb.org/espi")
}

/// Reads a Green Button feed into one reading for each `IntervalReading`. A block with an unknown
/// unit, or with the values of a cumulative counter, is reported and skipped.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let feed = document.root().find_all(&["entry"]);
    let meters = LinkIndex::new(&feed, "UsagePoint", "related");
    let series = LinkIndex::new(&feed, "MeterReading", "related");
    let types = LinkIndex::new(&feed, "ReadingType", "self");
    let mut entries = Entries::for_readings(bytes);
    for block in feed
        .iter()
        .copied()
        .filter(|entry| contains_element(*entry, "IntervalReading"))
    {
        let series = series.follow(block, "up");
        let meter = meters.follow(series, "up");
        let reading_type = types.follow(series, "related");
        let Some((_, unit, power)) = UNITS
            .iter()
            .find(|(code, ..)| *code == reading_type.text_at("uom"))
        else {
            let property = "uom".to_owned();
            entries.skip(block.line(), Reason::Unreadable { property });
            continue;
        };

        let power = power
            + reading_type
                .text_at("powerOfTenMultiplier")
                .parse::<i16>()
                .map_or(0, i32::from);

        // These are the codes of `cumulative` and `summation`, whose values are those of a counter.
        if ["3", "9"].contains(&reading_type.text_at("accumulationBehaviour")) {
            let property = "accumulationBehaviour".to_owned();
            entries.skip(block.line(), Reason::Unreadable { property });
            continue;
        }

        // These are ESPI's codes for natural gas and propane.
        let is_gas = ["7", "8"].contains(&reading_type.text_at("commodity"));
        let commodity = if is_gas {
            "gas"
        } else {
            translate_code(&COMMODITIES, meter.text_at("ServiceCategory/kind"))
        };
        let direction = translate_code(&DIRECTIONS, reading_type.text_at("flowDirection"));
        let meter_link = links(meter, "self").next();
        let meter_id = meter_link.and_then(|link| link.rsplit('/').next());
        let shared = [
            ("unit", *unit),
            ("commodity", commodity),
            ("direction", direction),
            (
                "currency",
                translate_code(&CURRENCIES, reading_type.text_at("currency")),
            ),
            ("meter", meter_id.unwrap_or_default()),
        ];

        for reading in block.find_all(&["IntervalReading"]) {
            let micros = |path| {
                reading
                    .text_at(path)
                    .parse::<u32>()
                    .ok()
                    .map(|seconds| i64::from(seconds) * 1_000_000)
            };
            let end = micros("start")
                .zip(micros("duration"))
                .map(|(start, duration)| start + duration);
            let mut entry = Entry::at_line(reading.line());
            entry
                .add_moment("from", micros("start").and_then(Moment::from_micros))
                .add_moment("to", end.and_then(Moment::from_micros))
                .add_number("amount", parse_scaled(reading.text_at("value"), power))
                .add_number("cost", parse_scaled(reading.text_at("cost"), COST_POWER));
            for (name, text) in shared {
                entry.add_text(name, text);
            }
            entries.push(entry)?;
        }
    }

    if let Some(line) = document.broken_at {
        entries.skip(line, Reason::CutOff {});
    }
    entries.finish(Format::GreenButton)
}

/// The entries of one sort, by their links.
struct LinkIndex<'d> {
    by_link: HashMap<&'d str, Tree<'d>>,
    /// The only entry, if there is just one. Many suppliers then omit the links.
    only: Option<Tree<'d>>,
}

impl<'d> LinkIndex<'d> {
    /// Indexes the entries of `feed` that contain `element`, by the targets of their links with
    /// `rel` equal to `relation`.
    fn new(feed: &[Tree<'d>], element: &str, relation: &'static str) -> Self {
        let entries: Vec<_> = feed
            .iter()
            .copied()
            .filter(|entry| contains_element(*entry, element))
            .collect();
        let by_link = entries
            .iter()
            .flat_map(|entry| links(*entry, relation).map(|link| (link, *entry)))
            .collect();

        Self {
            by_link,
            only: if entries.len() == 1 {
                entries.first().copied()
            } else {
                None
            },
        }
    }

    /// The indexed entry that a link of `from` with this `relation` leads to, or else the only
    /// indexed entry. It is an empty element if there is neither.
    fn follow(&self, from: Tree<'d>, relation: &'static str) -> Tree<'d> {
        links(from, relation)
            .find_map(|link| self.by_link.get(link).copied())
            .or(self.only)
            .unwrap_or_default()
    }
}

fn contains_element(entry: Tree<'_>, name: &str) -> bool {
    entry.find(name).name() == name
}

/// The targets (`href`) of an Atom entry's links whose `rel` is `relation`.
fn links<'d>(entry: Tree<'d>, relation: &'static str) -> impl Iterator<Item = &'d str> {
    entry
        .find_all(&["link"])
        .into_iter()
        .filter(move |link| link.attribute("rel") == relation)
        .map(|link| link.attribute("href"))
}

/// Looks up an ESPI code in a table of codes and our words for them. An unknown code is returned as
/// it is.
fn translate_code<'c>(words: &[(&str, &'static str)], code: &'c str) -> &'c str {
    words
        .iter()
        .find(|(known, _)| *known == code)
        .map_or(code, |(_, word)| word)
}

/// Parses an integer, and multiplies it by ten to this power.
fn parse_scaled(text: &str, power: i32) -> Option<Decimal> {
    let whole = text
        .parse::<i128>()
        .ok()?
        .checked_mul(10_i128.checked_pow(power.max(0).unsigned_abs())?)?;
    let scale = u8::try_from(-power.min(0)).ok()?;
    (scale < 20).then(|| Decimal::new(whole, scale))
}
