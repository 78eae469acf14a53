//! Reads the table of a meter: what it measures, in which direction, and for which time.
//!
//! A row may give several readings, as with a column each for energy drawn and fed in. A counter's
//! row gives what was used since the row before. So all rows are read before any becomes a record.
//! What the table leaves open is asked, with one exception: kWh without any other sign are taken
//! for electricity, and the preview says so.

mod columns;
mod series;
#[cfg(test)]
mod tests;
mod times;

use std::collections::{BTreeMap, HashMap};

use allod_protocol::model::{
    path::FieldName,
    value::{self, Moment, Scalar, Value},
};
use csv::StringRecord;
use jiff::{Timestamp, civil::Date};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub(super) use self::columns::{are_meters_titles, is_energy_unit};
use self::{columns::Quantity, times::Times};
use super::{
    drafts::field_name,
    map::{Measure, Supply, Topic, plain_title},
    rows::Row,
    table::Table,
};
use crate::import::{Reason, words::WORDS};

const DRAWN: &str = "drawn";
const FED_IN: &str = "fed in";
const GENERATED: &str = "generated";
const ELECTRICITY: &str = "electricity";

/// Where a table has the parts of its readings.
pub(super) struct Meter {
    times: Times,
    quantities: Vec<Quantity>,
    /// The columns whose cells say what a row measures.
    registers: Vec<usize>,
    /// The columns that may hold readings too, and are not counted.
    pub(super) uncounted: Vec<usize>,
}

/// What a row's readings are of. An empty text means that nothing says so.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Sort {
    commodity: &'static str,
    direction: &'static str,
    unit: &'static str,
}

/// One number of the table with all that is known about it.
#[derive(Clone)]
pub(super) struct Reading {
    line: u64,
    sort: Sort,
    /// The number of its meter and its register, in the order in which the table names them.
    meter: usize,
    register: usize,
    /// Whether its register is one that adds up with others.
    is_part: bool,
    /// Whether the title of its column speaks of a counter.
    may_be_counter: bool,
    from: Timestamp,
    to: Option<Timestamp>,
    /// Its day, unless the table gives moments with their offsets.
    date: Option<Date>,
    has_time: bool,
    amount: Decimal,
    counter: Option<Decimal>,
}

/// The readings of each line, or why it has none. A line whose numbers went into another's has
/// neither.
pub(super) type Readings = HashMap<u64, Result<Vec<Reading>, Reason>>;

/// The total of a table's readings of one sort.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = TableReadings)]
pub struct ReadingSum {
    /// `electricity`, `gas`, `water`, `fed_in`, `generated` or `net`.
    pub group: String,
    /// The table does not say that it is electricity, and nobody did.
    pub assumed: bool,
    /// A decimal number.
    pub amount: String,
    pub unit: String,
    /// The first and the last day, as `2026-03-14`.
    pub from: String,
    pub to: String,
}

/// The direction that a register's name or OBIS code stands for: `drawn`, `fed in`, `generated`, or
/// else nothing.
#[must_use]
pub fn direction_of(text: &str) -> &'static str {
    let words = &WORDS.meters;
    let plain = plain_title(text);
    let has = |codes: [&str; 3]| {
        codes
            .iter()
            .any(|code| text.contains(code) || plain.contains(code))
    };
    match () {
        () if has(["2.8.", "2.29.", "to_grid"]) || words.fed_in.are_in(&plain) => FED_IN,
        () if words.generated.are_in(&plain) => GENERATED,
        () if has(["1.8.", "1.29.", "from_grid"]) || words.drawn.are_in(&plain) => DRAWN,
        () => "",
    }
}

fn commodity_of(plain: &str) -> &'static str {
    let words = &WORDS.meters;
    let all = [
        (&words.gas, "gas"),
        (&words.electricity, ELECTRICITY),
        (&words.water, "water"),
    ];
    all.into_iter()
        .find(|(stems, _)| stems.are_in(plain))
        .map_or("", |(_, commodity)| commodity)
}

impl Sort {
    fn of(text: &str) -> Self {
        let plain = plain_title(text);
        Self {
            commodity: commodity_of(&plain),
            direction: direction_of(text),
            unit: columns::unit_of(&plain),
        }
    }

    /// Fills in what is not known.
    fn or(self, other: Self) -> Self {
        let or = |own: &'static str, other| if own.is_empty() { other } else { own };
        Self {
            commodity: or(self.commodity, other.commodity),
            direction: or(self.direction, other.direction),
            unit: or(self.unit, other.unit),
        }
    }

    /// What sets it apart from electricity that was drawn. It is a part of a reading's identity.
    fn mark(self) -> String {
        let words = [self.commodity, self.direction]
            .into_iter()
            .filter(|word| ![ELECTRICITY, DRAWN].contains(word));
        words.collect()
    }
}

impl Meter {
    pub(super) fn takes(&self, column: usize) -> bool {
        self.times.takes(column) || self.holds_amounts(column)
    }

    pub(super) fn holds_amounts(&self, column: usize) -> bool {
        self.quantities
            .iter()
            .any(|quantity| quantity.columns.contains(&column))
    }
}

impl Table<'_> {
    /// Reads all rows of a meter's table, and notes what is unsure about them.
    pub(super) fn read_meter(&mut self, rows: impl Iterator<Item = Row>) -> Option<Readings> {
        let meter = self.meter.take()?;
        let mut all = Vec::new();
        let mut left_out = Readings::new();
        let mut names = Names::default();
        for row in rows.filter(|row| row.open_quote.is_none()) {
            match self.readings_of(&meter, &row, &mut names) {
                Ok(readings) => all.extend(readings),
                Err(reason) => drop(left_out.insert(row.line, Err(reason))),
            }
        }

        let lack = |reason: Reason| {
            left_out
                .values()
                .filter(|why| why.as_ref().err() == Some(&reason))
                .count()
        };
        if lack(Reason::NoDay {}) > all.len() {
            self.unsure.insert(Topic::Date);
        }
        if all.is_empty() && lack(Reason::NoAmount {}) > 0 {
            self.unsure.insert(Topic::Amount);
        }

        // One answer about the unit can't be right for a meter of gas and one of electricity.
        let is_unknown = |one: &Reading| {
            one.meter > 0 && one.sort.unit.is_empty() && one.sort.commodity.is_empty()
        };
        left_out.extend(
            all.extract_if(.., |one| is_unknown(one))
                .map(|one| (one.line, Err(Reason::OtherMeter {}))),
        );
        let is_assumed = self.complete_sorts(&mut all);
        let all = self.settle(&meter, all, &mut left_out);

        // The map that she confirms must hold no guess that she was not asked about.
        if is_assumed && !self.unsure.is_empty() {
            self.unsure.insert(Topic::Supply);
        }

        self.sums = sums(&all, &meter.times, is_assumed);
        for reading in all {
            if let Ok(readings) = left_out.entry(reading.line).or_insert(Ok(Vec::new())) {
                readings.push(reading);
            }
        }

        self.meter = Some(meter);
        Some(left_out)
    }

    fn readings_of(
        &self,
        meter: &Meter,
        row: &Row,
        names: &mut Names,
    ) -> Result<Vec<Reading>, Reason> {
        let cell = |column: usize| row.cells.get(column).unwrap_or_default().trim();
        let span = meter
            .times
            .of(&self.columns, &row.cells)
            .ok_or(Reason::NoDay {})?;
        let (register, of_row, is_part) =
            names.register(meter.registers.iter().map(|column| cell(*column)).collect());
        let mut of_row = of_row.ok_or(Reason::NotEnergy {})?;
        if let (Some(used), Some(column)) = (&self.map.out, self.columns.of("direction")) {
            of_row.direction = if used.iter().any(|value| value == cell(column)) {
                DRAWN
            } else {
                FED_IN
            };
        }

        let next = names.meters.len();
        let name = self.columns.of("meter").map_or("", cell);
        let of_meter = *names.meters.entry(name.to_owned()).or_insert(next);
        let reading = |quantity: &Quantity| {
            let (amount, unit) = quantity.sum(self, &row.cells)?;
            // A title such as "Consumption" also stands above rows of energy that was fed in.
            let sort = Sort {
                unit,
                ..Sort::default()
            }
            .or(of_row)
            .or(quantity.sort);
            let (amount, sort) = if sort.unit == "dl" {
                (amount / Decimal::TEN, Sort { unit: "l", ..sort })
            } else {
                (amount, sort)
            };

            Some(Reading {
                line: row.line,
                sort,
                meter: of_meter,
                register,
                is_part,
                may_be_counter: quantity.may_be_counter,
                from: span.from,
                to: span.to,
                date: span.date,
                has_time: span.has_time,
                amount,
                counter: None,
            })
        };

        Some(Vec::from_iter(meter.quantities.iter().filter_map(reading)))
            .filter(|all| !all.is_empty())
            .ok_or(Reason::NoAmount {})
    }

    /// Gives each reading a unit and a supply, by the map or by a guess. Returns whether
    /// electricity is assumed.
    fn complete_sorts(&mut self, all: &mut [Reading]) -> bool {
        let lacking = || {
            all.iter()
                .map(|one| one.sort)
                .filter(|sort| sort.unit.is_empty())
        };
        let is_volume = |sort: Sort| ["gas", "water"].contains(&sort.commodity);
        let lacks_unit = lacking().next().is_some();
        let is_mixed = !lacking().all(is_volume);
        let guess = if is_mixed && !is_volume(Sort::of(&self.above.words)) {
            Measure::Kwh
        } else {
            Measure::M3
        };

        let unit =
            match lacks_unit.then(|| self.answer(Topic::Measure, |map| &mut map.measure, guess)) {
                Some(Measure::Kwh) | None => "kWh",
                Some(Measure::Wh) => "Wh",
                Some(Measure::M3) => "m³",
                Some(Measure::L) => "l",
                Some(Measure::Kw) => "kW",
                Some(Measure::W) => "W",
            };

        for one in all.iter_mut() {
            // Her answer is then about the electricity, and the preview shows the rest in cubic
            // metres.
            one.sort = one.sort.or(Sort {
                unit: if is_mixed && is_volume(one.sort) {
                    "m³"
                } else {
                    unit
                },
                ..Sort::default()
            });
        }

        let is_two_way = all
            .iter()
            .any(|one| [FED_IN, GENERATED].contains(&one.sort.direction));
        let is_open =
            |sort: Sort| sort.commodity.is_empty() && !(is_two_way && sort.unit.contains('W'));
        if !all.iter().any(|one| is_open(one.sort)) {
            return false;
        }

        let has_volume = all
            .iter()
            .any(|one| is_open(one.sort) && !one.sort.unit.contains('W'));

        // Suppliers give gas and electricity the same titles, so only an answer of "electricity" is
        // used again.
        let earlier = self
            .map
            .supply
            .take_if(|_| self.is_remembered)
            .filter(|said| *said != Supply::Electricity);

        // A later word of a file's name is as often a part of the supplier's.
        let name = plain_title(
            self.hints
                .name
                .rsplit(['/', '\\'])
                .next()
                .unwrap_or_default(),
        );
        let name = Sort::of(&name.split('_').take(2).collect::<Vec<_>>().join(" "));
        let cells = self
            .columns
            .0
            .iter()
            .filter(|column| column.seen.is_constant())
            .flat_map(|column| column.seen.values());
        let titles = if all.iter().all(|one| is_open(one.sort)) {
            self.columns.0.iter().map(|column| &column.title).collect()
        } else {
            Vec::new()
        };

        let hinted = match [&self.above.words]
            .into_iter()
            .chain(titles)
            .chain(cells)
            .fold(name, |sort, text| sort.or(Sort::of(text)))
        {
            Sort {
                commodity: "water", ..
            } => Some(Supply::Water),
            Sort {
                commodity: "gas", ..
            } => Some(Supply::Gas),
            _ => has_volume.then_some(Supply::Gas),
        };

        let Some(guess) = self.map.supply.or(earlier).or(hinted) else {
            self.map.supply = Some(Supply::Electricity);
            return true;
        };

        let (commodity, direction) = match self.answer(Topic::Supply, |map| &mut map.supply, guess)
        {
            Supply::Electricity => ("", DRAWN),
            Supply::Exported => ("", FED_IN),
            Supply::Gas => ("gas", DRAWN),
            Supply::Water => ("water", DRAWN),
        };
        for one in all.iter_mut().filter(|one| is_open(one.sort)) {
            one.sort = Sort {
                commodity,
                direction,
                ..one.sort
            };
        }
        false
    }

    /// What identifies a reading besides the columns that the schema knows.
    pub(super) fn marks(&self, reading: &Reading, cells: &StringRecord) -> [String; 2] {
        let columns = self
            .meter
            .iter()
            .flat_map(|meter| meter.times.start_columns());
        let time = columns
            .filter(|column| !self.told_by.contains(column))
            .filter_map(|column| cells.get(column));
        let is_named = ["commodity", "direction"]
            .iter()
            .any(|field| self.columns.of(field).is_some());
        let has_one = self
            .meter
            .as_ref()
            .is_some_and(|meter| meter.quantities.len() == 1);

        [
            time.collect(),
            if is_named && has_one {
                String::new()
            } else {
                reading.sort.mark()
            },
        ]
    }
}

/// The meters and the registers of a table.
#[derive(Default)]
struct Names {
    meters: HashMap<String, usize>,
    registers: HashMap<String, (usize, Option<Sort>, bool)>,
}

impl Names {
    /// A register's number, what it measures unless that is no energy, and whether it adds up with
    /// others.
    fn register(&mut self, cells: Vec<&str>) -> (usize, Option<Sort>, bool) {
        let next = self.registers.len();
        *self
            .registers
            .entry(cells.join(" "))
            .or_insert_with_key(|name| {
                let plain = plain_title(name);
                let sort = Sort::of(name);
                let is_part = !sort.direction.is_empty() || WORDS.meters.part.are_in(&plain);
                let is_other = WORDS.meters.other.are_in(&plain);
                (next, (!is_other).then_some(sort), is_part)
            })
    }
}

impl Reading {
    /// Writes it into the fields of its row.
    pub(super) fn complete(&self, fields: &mut Vec<(FieldName, Value)>) {
        let number =
            |number: Decimal| value::Decimal::parse(&number.to_string()).map(Scalar::Decimal);
        let moment = |at: Timestamp| Moment::from_micros(at.as_microsecond()).map(Scalar::Instant);
        let text = |text: &str| (!text.is_empty()).then(|| Scalar::Text(text.to_owned()));
        let has_direction = fields.iter().any(|(name, _)| name.as_str() == "direction");
        let direction = if self.sort.direction.is_empty() {
            DRAWN
        } else {
            self.sort.direction
        };
        let direction = if has_direction || direction != DRAWN {
            text(direction)
        } else {
            None
        };
        let from = if self.has_time || self.to.is_some() {
            moment(self.from)
        } else {
            None
        };

        for (name, value) in [
            ("commodity", text(self.sort.commodity)),
            ("from", from),
            ("to", self.to.and_then(moment)),
            (
                "date",
                self.date
                    .and_then(|day| value::Date::parse(&day.to_string()))
                    .map(Scalar::Date),
            ),
            ("amount", number(self.amount)),
            ("unit", text(self.sort.unit)),
            ("direction", direction),
            ("reading", self.counter.and_then(number)),
        ] {
            if let Some(value) = value {
                fields.retain(|(other, _)| other.as_str() != name);
                fields.push((field_name(name), Value::Scalar(value)));
            }
        }
    }
}

fn sums(all: &[Reading], times: &Times, is_assumed: bool) -> Vec<ReadingSum> {
    let mut sums = BTreeMap::<_, (Decimal, Timestamp, Timestamp)>::new();
    for Reading {
        sort,
        from,
        to,
        amount,
        ..
    } in all
    {
        let group = match (sort.direction, sort.commodity) {
            (FED_IN, _) => "fed_in",
            (other @ (GENERATED | series::NET), _) => other,
            (_, "") => ELECTRICITY,
            (_, commodity) => commodity,
        };
        let last = to
            .and_then(|to| to.checked_sub(jiff::SignedDuration::from_secs(1)).ok())
            .unwrap_or(*from);
        let sum = sums
            .entry((group, sort.unit, is_assumed && sort.commodity.is_empty()))
            .or_insert((Decimal::ZERO, *from, last));
        *sum = (
            sum.0.saturating_add(*amount),
            sum.1.min(*from),
            sum.2.max(last),
        );
    }

    let sum =
        |((group, unit, assumed), (amount, from, to)): ((&str, &str, bool), (Decimal, _, _))| {
            ReadingSum {
                group: group.to_owned(),
                assumed,
                amount: amount.round_dp(3).normalize().to_string(),
                unit: unit.to_owned(),
                from: times.day(from).to_string(),
                to: times.day(to).to_string(),
            }
        };
    sums.into_iter().map(sum).collect()
}
