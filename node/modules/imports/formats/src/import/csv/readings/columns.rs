//! Finds the columns that hold a meter's numbers, and those that say what a row measures.

use allod_api::table::{DayOrder, Point, Topic};
use allod_protocol::model::{schema::Schema, value::Type};
use allod_text::vocabulary::{Flow, WORDS, is_currency};
use itertools::Itertools;

use crate::import::{
    cell_parsing::NumberFormat,
    csv::{
        meter::{
            Channel, Commodity, HOURS_MIN, Meter, Quantity, Times, Unit, is_clock, is_energy_unit,
        },
        table::Table,
    },
};

impl Table<'_> {
    /// Finds the columns with the times, the numbers and the registers of a meter's table, and
    /// stores them in `self.meter`. What is missing or guessed is marked as unsure. Columns with
    /// known titles must already have their fields.
    pub(in crate::import::csv) fn find_meter(&mut self, schema: &Schema) {
        let Some(times) = Times::find(&mut self.columns, &self.sample, &self.map, self.hints.zone)
        else {
            self.unsure.insert(Topic::Date);
            return;
        };

        let (quantities, uncounted) = self.find_quantities(&times);
        if let Some(named) = self.columns.index_of("amount") {
            self.columns[named].field = None;
            self.columns[named].is_amount = false;
        }

        for index in quantities.iter().flat_map(|quantity| &quantity.columns) {
            let column = &mut self.columns[*index];
            column.field = None;
            column.value_type = Some(Type::Decimal);
            column.is_amount = true;
            // No country that writes a decimal comma puts the month first.
            if column.number_format.decimal_separator() == Some(',') {
                self.map.days.get_or_insert(DayOrder::Dmy);
            }
        }

        // A meter often has three decimals, so a mark before three digits more likely is the
        // decimal one.
        let first = quantities.first().map(|first| first.columns[0]);
        let is_undecided = self
            .columns
            .iter()
            .all(|column| column.number_format.decimal_separator().is_none());
        let mut cells = self.sample.iter().filter_map(|row| row.get(first?));
        if let Some(cell) =
            cells.find(|cell| is_undecided && NumberFormat::default().is_ambiguous(cell))
        {
            let guess = if cell.contains('.') {
                Point::Dot
            } else {
                Point::Comma
            };
            self.answer_or_guess(Topic::Decimal, |map| &mut map.decimal, guess);
        }

        match quantities.first() {
            Some(first) => self.columns.assign(first.columns[0], schema, "amount"),
            None => {
                self.unsure.insert(Topic::Amount);
            }
        }

        let registers = (0..self.columns.len())
            .filter(|index| self.is_register_column(*index, &times))
            .collect();
        self.meter = Some(Meter {
            times,
            quantities,
            registers,
            uncounted,
        });
    }

    /// Whether the cells of the column at `index` state what each row measures, such as its tariff,
    /// direction or unit.
    fn is_register_column(&self, index: usize, times: &Times) -> bool {
        let fields = ["commodity", "direction", "unit"];
        if fields
            .iter()
            .any(|field| self.columns.index_of(field) == Some(index))
        {
            return true;
        }

        let column = &self.columns[index];
        let values = column.stats.distinct_values();
        let is_obis_code = |value: &String| {
            value.matches('.').count() > 1 && value.len() < 16 && value.contains(".8.")
        };
        let is_text =
            (column.stats.are_texts() && !times.includes(index)) || values.iter().any(is_obis_code);
        if !is_text || values.is_empty() {
            return false;
        }

        let words = &WORDS.meters;
        let has_register_title = words.register.occur_in(&column.plain_title)
            && !words.other.occur_in(&column.plain_title);
        let flows = values.iter().filter_map(|value| Flow::detect(value));
        has_register_title
            || flows.unique().count() > 1
            || values.iter().any(|value| is_energy_unit(value))
    }

    /// Chooses the columns whose numbers are imported as readings, grouped by what they measure.
    /// Also returns the indices of the other columns that may hold readings. A doubtful choice
    /// marks the amount as unsure.
    fn find_quantities(&mut self, times: &Times) -> (Vec<Quantity>, Vec<usize>) {
        let mapped = if self.map.has_column("amount") {
            self.columns.index_of("amount")
        } else {
            None
        };
        let candidates: Vec<_> = (0..self.columns.len())
            .filter(|index| mapped == Some(*index) || self.may_hold_readings(*index, times))
            .map(|index| self.describe_candidate(index, mapped))
            .collect();

        let hours: Vec<_> = candidates
            .iter()
            .map(|candidate| candidate.index)
            .filter(|index| is_clock(&self.columns[*index].title))
            .collect();
        if hours.len() >= HOURS_MIN && mapped.is_none() {
            let whole_day = Quantity {
                columns: hours,
                channel: Channel::default(),
                may_be_counter: false,
            };
            return (vec![whole_day], Vec::new());
        }

        let (mut chosen, mut others): (Vec<_>, Vec<_>) =
            candidates.into_iter().partition(Candidate::is_evident);
        if chosen.is_empty() {
            let titled = self
                .columns
                .index_of("amount")
                .or(self.columns.index_of("reading"));
            chosen = others
                .extract_if(.., |other| {
                    titled.is_none_or(|titled| titled == other.index)
                })
                .collect();
        }
        let mut uncounted: Vec<_> = others.iter().map(|other| other.index).collect();

        // Columns that measure the same thing compete with each other.
        chosen.sort_by_cached_key(|candidate| candidate.channel.suffix());
        let mut quantities = Vec::new();
        let mut is_unsure = false;
        for group in chosen.chunk_by(|left, right| left.channel.suffix() == right.channel.suffix())
        {
            let mut best = group.iter().min_set_by_key(|candidate| candidate.rank());
            if best[0].is_mapped {
                let rest = group.iter().filter(|candidate| !candidate.is_mapped);
                uncounted.extend(rest.map(|candidate| candidate.index));
            }
            if best.len() > 1 && !best[0].is_part {
                is_unsure = true;
                best.sort_by_key(|candidate| candidate.channel.flow != Some(Flow::Drawn));
                best.truncate(1);
            }

            // Only gas is measured both by its volume and by its energy.
            let mut channel = best[0].channel;
            let has_volume = group
                .iter()
                .any(|candidate| candidate.channel.unit == Some(Unit::CubicMetre));
            if channel.unit == Some(Unit::KilowattHour) && has_volume {
                channel.commodity.get_or_insert(Commodity::Gas);
            }
            quantities.push(Quantity {
                columns: best.iter().map(|candidate| candidate.index).collect(),
                channel,
                may_be_counter: best[0].is_counter,
            });
        }

        uncounted.retain(|index| !self.columns[*index].stats.is_constant());
        // If energy was only fed in, the column of energy drawn probably has an unknown title.
        let has_drawn = quantities
            .iter()
            .any(|quantity| quantity.channel.is_drawn_electricity());
        let may_miss_drawn = !uncounted.is_empty() && !has_drawn;
        if (is_unsure || may_miss_drawn) && mapped.is_none() {
            self.unsure.insert(Topic::Amount);
        }
        (quantities, uncounted)
    }

    /// Whether a column has numbers that are not times, prices or the meter's own number.
    fn may_hold_readings(&self, index: usize, times: &Times) -> bool {
        let column = &self.columns[index];
        let is_price =
            column.measure.is_some_and(is_currency) && Unit::detect(&column.plain_title).is_none();
        let is_other = WORDS.meters.other.occur_in(&column.plain_title)
            || is_price
            || self.columns.index_of("meter") == Some(index);
        column.stats.are_mostly_numbers() && !times.includes(index) && !is_other
    }

    /// Describes the column at `index` by what its title says about its readings. `mapped` is the
    /// column that the user's map names for the amount.
    fn describe_candidate(&self, index: usize, mapped: Option<usize>) -> Candidate {
        let column = &self.columns[index];
        // Some tables have the units, or the rest of their titles, in a second line.
        let second_line = self
            .sample
            .first()
            .filter(|row| !row.iter().any(|cell| NumberFormat::default().observe(cell)));
        let subtitle = second_line
            .and_then(|row| row.get(index))
            .unwrap_or_default();

        Candidate {
            index,
            channel: Channel::detect(&column.title).or(Channel::detect(subtitle)),
            is_mapped: mapped == Some(index),
            is_counter: WORDS.meters.counter.occur_in(&column.plain_title),
            is_part: WORDS.meters.part.occur_in(&column.plain_title),
        }
    }
}

/// A column that may hold readings, with what its title says.
struct Candidate {
    index: usize,
    channel: Channel,
    /// Whether the map names it for the amount.
    is_mapped: bool,
    is_counter: bool,
    /// Whether it adds up with others, as the tariffs of day and night do.
    is_part: bool,
}

impl Candidate {
    /// Whether the user's map or the column's title shows that the column holds readings.
    fn is_evident(&self) -> bool {
        self.is_mapped || self.channel != Channel::default() || (self.is_part && self.is_counter)
    }

    /// The sort key among columns that measure the same thing, of which the lowest are imported. It
    /// prefers the column that the map names, then usage to a counter, then the better unit, and
    /// then a total to its parts.
    fn rank(&self) -> (bool, bool, usize, bool) {
        (
            !self.is_mapped,
            self.is_counter,
            Unit::rank(self.channel.unit),
            self.is_part,
        )
    }
}
