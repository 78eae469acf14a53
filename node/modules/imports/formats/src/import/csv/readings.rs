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

use std::collections::{BTreeMap, HashMap};

use allod_api::table::{Measure, ReadingSum, Supply, Topic};
use allod_text::{
    names::plain_title,
    vocabulary::{Flow, WORDS},
};
use jiff::{SignedDuration, Timestamp};
use rust_decimal::Decimal;

use super::{
    meter::{Channel, Commodity, Meter, Reading, Readings, Times, Unit},
    rows::Row,
    table::Table,
};
use crate::import::Reason;

impl Table<'_> {
    /// Reads all rows of a meter's table, and adds what had to be guessed to `self.unsure`. Returns
    /// the readings by line, or `None` if the table is not a meter's.
    pub(super) fn read_meter(&mut self, rows: impl Iterator<Item = Row>) -> Option<Readings> {
        let meter = self.meter.take()?;
        let mut readings = Vec::new();
        let mut by_line = Readings::new();
        let mut numbering = Numbering::default();
        for row in rows.filter(|row| row.open_quote.is_none()) {
            match self.read_meter_row(&meter, &row, &mut numbering) {
                Ok(of_row) => readings.extend(of_row),
                Err(reason) => {
                    by_line.insert(row.line, Err(reason));
                }
            }
        }

        let count_skipped = |reason: Reason| {
            let reasons = by_line.values().filter_map(|line| line.as_ref().err());
            reasons.filter(|other| **other == reason).count()
        };
        if count_skipped(Reason::NoDay {}) > readings.len() {
            self.unsure.insert(Topic::Date);
        }
        if readings.is_empty() && count_skipped(Reason::NoAmount {}) > 0 {
            self.unsure.insert(Topic::Amount);
        }

        // One answer about the unit can't be right for a meter of gas and one of electricity.
        let is_of_unknown_meter = |reading: &mut Reading| {
            reading.meter > 0
                && reading.channel.unit.is_none()
                && reading.channel.commodity.is_none()
        };
        for reading in readings.extract_if(.., is_of_unknown_meter) {
            by_line.insert(reading.line, Err(Reason::OtherMeter {}));
        }

        self.fill_missing_units(&mut readings);
        let assumes_electricity = self.fill_missing_supplies(&mut readings);
        let readings = self.convert_to_usage(&meter, readings, &mut by_line);

        // The map that the user confirms must hold no guess that she was not asked about.
        if assumes_electricity && !self.unsure.is_empty() {
            self.unsure.insert(Topic::Supply);
        }

        self.sums = sum_by_group(&readings, &meter.times, assumes_electricity);
        for reading in readings {
            if let Ok(of_line) = by_line.entry(reading.line).or_insert(Ok(Vec::new())) {
                of_line.push(reading);
            }
        }

        self.meter = Some(meter);
        Some(by_line)
    }

    /// Returns one reading for each quantity that a row has, or the reason to skip the row.
    fn read_meter_row(
        &self,
        meter: &Meter,
        row: &Row,
        numbering: &mut Numbering,
    ) -> Result<Vec<Reading>, Reason> {
        let cell = |column: usize| row.cells.get(column).unwrap_or_default().trim();
        let span = meter
            .times
            .read_span(&self.columns, &row.cells)
            .ok_or(Reason::NoDay {})?;

        let register_cells: Vec<_> = meter.registers.iter().map(|column| cell(*column)).collect();
        let register = numbering.register(register_cells.join(" "));
        let mut row_channel = register.channel.ok_or(Reason::NotEnergy {})?;
        if let (Some(drawn_values), Some(column)) =
            (&self.map.out, self.columns.index_of("direction"))
        {
            let is_drawn = drawn_values.iter().any(|value| value == cell(column));
            row_channel.flow = Some(if is_drawn { Flow::Drawn } else { Flow::FedIn });
        }
        let meter_number = numbering.meter(self.columns.index_of("meter").map_or("", cell));

        let mut readings = Vec::new();
        for quantity in &meter.quantities {
            let Some((mut amount, unit)) = quantity.sum(&self.columns, &row.cells) else {
                continue;
            };

            // The row's own cells win over the column's title, since a title such as "Consumption"
            // may also head rows of energy that was fed in.
            let mut channel = row_channel.or(quantity.channel);
            channel.unit = unit.or(channel.unit);
            if channel.unit == Some(Unit::Decilitre) {
                amount /= Decimal::TEN;
                channel.unit = Some(Unit::Litre);
            }

            readings.push(Reading {
                line: row.line,
                channel,
                meter: meter_number,
                register: register.number,
                is_part: register.is_part,
                may_be_counter: quantity.may_be_counter,
                from: span.from,
                to: span.to,
                date: span.date,
                has_time: span.has_time,
                amount,
                counter: None,
            });
        }

        if readings.is_empty() {
            return Err(Reason::NoAmount {});
        }
        Ok(readings)
    }

    /// Gives a unit to each reading that lacks one, by the map or by a guess.
    fn fill_missing_units(&mut self, readings: &mut [Reading]) {
        let mut unitless: Vec<_> = readings
            .iter_mut()
            .map(|reading| &mut reading.channel)
            .filter(|channel| channel.unit.is_none())
            .collect();
        if unitless.is_empty() {
            return;
        }

        let may_have_electricity = !unitless.iter().all(|channel| channel.is_gas_or_water());
        let guess =
            if may_have_electricity && !Channel::detect(&self.preamble.text).is_gas_or_water() {
                Measure::Kwh
            } else {
                Measure::M3
            };
        let unit = match self.answer_or_guess(Topic::Measure, |map| &mut map.measure, guess) {
            Measure::Kwh => Unit::KilowattHour,
            Measure::Wh => Unit::WattHour,
            Measure::M3 => Unit::CubicMetre,
            Measure::L => Unit::Litre,
            Measure::Kw => Unit::Kilowatt,
            Measure::W => Unit::Watt,
        };

        for channel in &mut unitless {
            // In a mixed table the answer is about the electricity, and the preview shows the rest
            // in cubic metres.
            let is_other_supply = may_have_electricity && channel.is_gas_or_water();
            channel.unit = Some(if is_other_supply {
                Unit::CubicMetre
            } else {
                unit
            });
        }
    }

    /// Decides what was supplied (electricity, gas or water, or electricity that was fed in) for
    /// the readings that don't state it. It goes by the map, or guesses from the file's name and
    /// texts. Returns true if electricity is assumed without any evidence.
    fn fill_missing_supplies(&mut self, readings: &mut [Reading]) -> bool {
        // Only electricity flows both ways.
        let is_two_way = readings
            .iter()
            .any(|reading| matches!(reading.channel.flow, Some(Flow::FedIn | Flow::Generated)));
        let is_unknown = |channel: Channel| {
            channel.commodity.is_none() && !(is_two_way && channel.is_energy_or_power())
        };
        let channels = || readings.iter().map(|reading| reading.channel);
        if !channels().any(is_unknown) {
            return false;
        }

        // Suppliers give gas and electricity the same titles, so a remembered answer other than
        // "electricity" is only a guess.
        let earlier = if self.is_remembered {
            self.map.supply.take()
        } else {
            None
        };
        let earlier = earlier.filter(|supply| *supply != Supply::Electricity);

        let mut context = vec![&self.preamble.text];
        if channels().all(is_unknown) {
            context.extend(self.columns.iter().map(|column| &column.title));
        }
        for column in self
            .columns
            .iter()
            .filter(|column| column.stats.is_constant())
        {
            context.extend(column.stats.distinct_values());
        }
        let hinted_commodity = commodity_in_file_name(self.hints.name).or_else(|| {
            context
                .iter()
                .find_map(|text| Channel::detect(text).commodity)
        });
        let has_volume =
            channels().any(|channel| is_unknown(channel) && !channel.is_energy_or_power());
        let hinted = match hinted_commodity {
            Some(Commodity::Water) => Some(Supply::Water),
            Some(Commodity::Gas) => Some(Supply::Gas),
            _ => has_volume.then_some(Supply::Gas),
        };

        let Some(guess) = self.map.supply.or(earlier).or(hinted) else {
            self.map.supply = Some(Supply::Electricity);
            return true;
        };
        let (commodity, flow) =
            match self.answer_or_guess(Topic::Supply, |map| &mut map.supply, guess) {
                Supply::Electricity => (None, Flow::Drawn),
                Supply::Exported => (None, Flow::FedIn),
                Supply::Gas => (Some(Commodity::Gas), Flow::Drawn),
                Supply::Water => (Some(Commodity::Water), Flow::Drawn),
            };

        for reading in readings {
            if is_unknown(reading.channel) {
                reading.channel.commodity = commodity;
                reading.channel.flow = Some(flow);
            }
        }
        false
    }
}

/// The commodity that a file's name mentions. Only the first two words are used, since a later one
/// is as often a part of the supplier's name.
fn commodity_in_file_name(path: &str) -> Option<Commodity> {
    let name = plain_title(path.rsplit(['/', '\\']).next().unwrap_or_default());
    let first_words: Vec<_> = name.split('_').take(2).collect();
    Channel::detect(&first_words.join(" ")).commodity
}

/// Numbers the meters and the registers of a table in the order in which they appear.
#[derive(Default)]
struct Numbering {
    meters: HashMap<String, usize>,
    registers: HashMap<String, Register>,
}

/// One of a meter's counters, such as that of the night tariff.
#[derive(Clone, Copy)]
struct Register {
    number: usize,
    /// What it measures, or `None` if that is not energy.
    channel: Option<Channel>,
    /// Whether it adds up with others.
    is_part: bool,
}

impl Numbering {
    /// The number of the meter with this name. A new name gets the next number, from 0.
    fn meter(&mut self, name: &str) -> usize {
        let next = self.meters.len();
        *self.meters.entry(name.to_owned()).or_insert(next)
    }

    /// The register with this name. A new name gets the next number, and what it measures is
    /// detected from its words.
    fn register(&mut self, name: String) -> Register {
        let number = self.registers.len();
        *self.registers.entry(name).or_insert_with_key(|name| {
            let plain = plain_title(name);
            let channel = Channel::detect(name);
            let is_energy = !WORDS.meters.other.occur_in(&plain);
            Register {
                number,
                channel: is_energy.then_some(channel),
                is_part: channel.flow.is_some() || WORDS.meters.part.occur_in(&plain),
            }
        })
    }
}

/// Adds up the readings for the preview, by what they measure and by their unit.
fn sum_by_group(readings: &[Reading], times: &Times, assumes_electricity: bool) -> Vec<ReadingSum> {
    struct Total {
        amount: Decimal,
        first: Timestamp,
        last: Timestamp,
    }

    let mut totals = BTreeMap::new();
    for reading in readings {
        let channel = reading.channel;
        let group = match channel.flow {
            Some(Flow::FedIn) => "fed_in",
            Some(flow @ (Flow::Generated | Flow::Net)) => flow.as_str(),
            Some(Flow::Drawn) | None => {
                channel.commodity.unwrap_or(Commodity::Electricity).as_str()
            }
        };
        let assumed = assumes_electricity && channel.commodity.is_none();
        // An interval that ends at midnight belongs to the day before.
        let last = reading
            .to
            .and_then(|to| to.checked_sub(SignedDuration::from_secs(1)).ok())
            .unwrap_or(reading.from);

        let total = totals
            .entry((group, channel.unit, assumed))
            .or_insert(Total {
                amount: Decimal::ZERO,
                first: reading.from,
                last,
            });
        total.amount = total.amount.saturating_add(reading.amount);
        total.first = total.first.min(reading.from);
        total.last = total.last.max(last);
    }

    totals
        .into_iter()
        .map(|((group, unit, assumed), total)| ReadingSum {
            group: group.to_owned(),
            assumed,
            amount: total.amount.round_dp(3).normalize().to_string(),
            unit: unit.map_or("", Unit::as_str).to_owned(),
            from: times.local_date(total.first).to_string(),
            to: times.local_date(total.last).to_string(),
        })
        .collect()
}
