//! Finds the columns that hold a meter's numbers, and those that say what a row measures.

use allod_protocol::model::{schema::Schema, value::Type};
use csv::StringRecord;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    DRAWN, Meter, Sort, direction_of,
    times::{self, Times},
};
use crate::import::{
    cell_parsing::Numbers,
    csv::{
        columns::Column,
        map::{DayOrder, Point, Topic, plain_title},
        table::Table,
    },
    words::{WORDS, is_currency},
};

/// Each unit as a word of a title, and as it is stored. Of two columns for the same thing, the
/// earlier unit is taken.
const UNITS: [(&str, &str); 15] = [
    ("kwh", "kWh"),
    ("wh", "Wh"),
    ("mwh", "MWh"),
    ("therm", "therm"),
    ("therms", "therm"),
    ("m3", "m³"),
    ("smc", "m³"),
    ("ccf", "ccf"),
    ("gallons", "gal"),
    ("litres", "l"),
    ("liter", "l"),
    ("l", "l"),
    ("dl", "dl"),
    ("kw", "kW"),
    ("w", "W"),
];
/// A table with this many columns that are titled like `00:30` has a row for each day.
const HOURS_MIN: usize = 12;

/// The columns whose numbers add up to one reading of each row.
pub(super) struct Quantity {
    pub(super) columns: Vec<usize>,
    pub(super) sort: Sort,
    pub(super) may_be_counter: bool,
}

pub(super) fn unit_of(plain: &str) -> &'static str {
    // The French "l’énergie" has no litres in it.
    let has = |word: &str| {
        if word.len() == 1 {
            plain.rsplit('_').next() == Some(word)
        } else {
            plain.split('_').contains(&word)
        }
    };
    let plain_unit = UNITS
        .iter()
        .find(|(word, _)| has(word))
        .map(|(_, unit)| *unit);
    plain_unit
        .or(plain.ends_with("k_wh").then_some("kWh"))
        .unwrap_or_default()
}

/// Whether these are titles that only a meter's table has.
pub(in crate::import::csv) fn are_meters_titles(titles: &StringRecord) -> bool {
    let is_telling = |title: &str| {
        let plain = plain_title(title);
        let sort = Sort::of(title);
        let is_own = [
            "meterstand",
            "zahlerstand",
            "zaehlerstand",
            "teruglever",
            "verbruik",
        ]
        .iter()
        .any(|it| plain.contains(it));
        let has_unit = ["kWh", "Wh", "MWh", "m³", "therm", "kW"].contains(&sort.unit);
        (has_unit || is_own || !sort.commodity.is_empty() && !sort.direction.is_empty())
            && !WORDS.meters.other.are_in(&plain)
    };
    titles.iter().any(is_telling)
        || titles.iter().filter(|title| times::is_clock(title)).count() >= HOURS_MIN
}

/// Whether a cell is such a unit and nothing else.
pub(in crate::import::csv) fn is_energy_unit(cell: &str) -> bool {
    cell.len() <= 6
        && ["kwh", "wh", "m3", "m³", "therms"].contains(&cell.trim().to_lowercase().as_str())
}

impl Quantity {
    /// The sum of a row's cells, and the unit that one of them names.
    pub(super) fn sum(
        &self,
        table: &Table<'_>,
        cells: &StringRecord,
    ) -> Option<(Decimal, &'static str)> {
        let number = |index: &usize| {
            let amount = table.columns.0[*index].numbers.amount(cells.get(*index)?)?;
            let number = amount.signed().to_string().parse::<Decimal>().ok()?;
            // No sum of such numbers overflows.
            (number.abs() < 1_000_000_000_000_000_i64.into()).then_some((number, amount.measure))
        };
        let (sum, unit) = self
            .columns
            .iter()
            .filter_map(number)
            .reduce(|one, other| (one.0 + other.0, one.1))?;
        Some((sum, unit.map_or("", |unit| unit_of(&plain_title(unit)))))
    }
}

impl Table<'_> {
    /// Finds the parts of the readings. The schema has named the columns that it knows.
    pub(in crate::import::csv) fn find_meter(&mut self, schema: &Schema) {
        let Some(times) = Times::find(self) else {
            return self.unsure.extend([Topic::Date]);
        };

        let (quantities, uncounted) = self.quantities(&times);
        if let Some(named) = self.columns.of("amount") {
            self.columns.0[named].name = None;
            self.columns.0[named].is_amount = false;
        }

        for index in quantities.iter().flat_map(|quantity| &quantity.columns) {
            let column = &mut self.columns.0[*index];
            column.name = None;
            column.value_type = Some(Type::Decimal);
            column.is_amount = true;
            // No country that writes a decimal comma puts the month first.
            if column.numbers.point() == Some(',') {
                self.map.days.get_or_insert(DayOrder::Dmy);
            }
        }

        // A meter often has three decimals, so a mark before three digits more likely is the
        // decimal one.
        let first = quantities.first().map(|first| first.columns[0]);
        let is_open = self
            .columns
            .0
            .iter()
            .all(|column| column.numbers.point().is_none());
        let mut cells = self.sample.iter().filter_map(|row| row.get(first?));
        if let Some(cell) = cells.find(|cell| is_open && Numbers::default().is_unclear(cell)) {
            let guess = if cell.contains('.') {
                Point::Dot
            } else {
                Point::Comma
            };
            self.answer(Topic::Decimal, |map| &mut map.decimal, guess);
        }

        match quantities.first() {
            Some(first) => self.columns.assign(first.columns[0], schema, "amount"),
            None => self.unsure.extend([Topic::Amount]),
        }

        let is_register = |(index, column): &(usize, &Column)| {
            let values = column.seen.values();
            let is_named = ["commodity", "direction", "unit"]
                .iter()
                .any(|field| self.columns.of(field) == Some(*index));
            let is_two_way = values
                .iter()
                .map(|value| direction_of(value))
                .filter(|way| !way.is_empty())
                .unique()
                .count()
                > 1;
            let tells = WORDS.meters.register.are_in(&column.plain)
                && !WORDS.meters.other.are_in(&column.plain);
            let is_text = column.seen.are_texts() && !times.takes(*index)
                || values
                    .iter()
                    .any(|it| it.matches('.').count() > 1 && it.len() < 16 && it.contains(".8."));
            is_named
                || is_text
                    && !values.is_empty()
                    && (tells || is_two_way || values.iter().any(|it| is_energy_unit(it)))
        };

        let registers = self
            .columns
            .0
            .iter()
            .enumerate()
            .filter(is_register)
            .map(|(index, _)| index)
            .collect();

        self.meter = Some(Meter {
            times,
            quantities,
            registers,
            uncounted,
        });
    }

    /// The columns that are counted, and those of which nothing says that they need not be.
    fn quantities(&mut self, times: &Times) -> (Vec<Quantity>, Vec<usize>) {
        let columns = &self.columns;
        let words = &WORDS.meters;
        let said = if self.map.has_column("amount") {
            columns.of("amount")
        } else {
            None
        };
        let may_be = |index: &usize| {
            let column = &columns.0[*index];
            let is_money =
                column.measure.is_some_and(is_currency) && unit_of(&column.plain).is_empty();
            let is_other = words.other.are_in(&column.plain)
                || is_money
                || columns.of("meter") == Some(*index);
            said == Some(*index) || column.seen.are_figures() && !times.takes(*index) && !is_other
        };
        let all = Vec::from_iter((0..columns.0.len()).filter(may_be));
        let hours = Vec::from_iter(
            all.iter()
                .copied()
                .filter(|index| times::is_clock(&columns.0[*index].title)),
        );

        if hours.len() >= HOURS_MIN && said.is_none() {
            return (
                vec![Quantity {
                    columns: hours,
                    sort: Sort::default(),
                    may_be_counter: false,
                }],
                Vec::new(),
            );
        }

        // Some tables have the units, or the rest of their titles, in a second line.
        let below = self
            .sample
            .first()
            .filter(|row| !row.iter().any(|cell| Numbers::default().observe(cell)));
        let sort = |index: usize| {
            Sort::of(&columns.0[index].title).or(Sort::of(
                below.and_then(|row| row.get(index)).unwrap_or_default(),
            ))
        };
        let is_register = |index: usize| {
            [&words.part, &words.counter]
                .iter()
                .all(|stems| stems.are_in(&columns.0[index].plain))
        };
        let is_telling = |index: &usize| {
            said == Some(*index) || sort(*index) != Sort::default() || is_register(*index)
        };
        let (mut chosen, mut uncounted): (Vec<_>, Vec<_>) = all.into_iter().partition(is_telling);

        if chosen.is_empty() {
            let named = columns.of("amount").or(columns.of("reading"));
            chosen = uncounted
                .extract_if(.., |index| named.is_none_or(|named| named == *index))
                .collect();
        }

        let group = |index: &usize| {
            Sort {
                unit: "",
                ..sort(*index)
            }
            .mark()
        };
        let groups = chosen
            .into_iter()
            .sorted_by_cached_key(group)
            .chunk_by(group);
        let mut quantities = Vec::new();
        let mut is_unsure = false;

        for (_, group) in &groups {
            let group = Vec::from_iter(group);
            let is_counter = |index: usize| words.counter.are_in(&columns.0[index].plain);
            let is_part = |index: &usize| words.part.are_in(&columns.0[*index].plain);
            let unit = |index: usize| {
                UNITS
                    .iter()
                    .position(|(_, unit)| *unit == sort(index).unit)
                    .unwrap_or(UNITS.len())
            };

            let mut best = group.iter().copied().min_set_by_key(|index| {
                (
                    said != Some(*index),
                    is_counter(*index),
                    unit(*index),
                    is_part(index),
                )
            });

            if said == Some(best[0]) {
                uncounted.extend(group.iter().filter(|index| said != Some(**index)));
            }

            if best.len() > 1 && !is_part(&best[0]) {
                is_unsure = true;
                best.sort_by_cached_key(|index| sort(*index).direction != DRAWN);
                best.truncate(1);
            }

            // Only gas is measured both by its volume and by its energy.
            let has_volume =
                sort(best[0]).unit == "kWh" && group.iter().any(|index| sort(*index).unit == "m³");
            let sort = sort(best[0]).or(Sort {
                commodity: if has_volume { "gas" } else { "" },
                ..Sort::default()
            });
            quantities.push(Quantity {
                may_be_counter: is_counter(best[0]),
                columns: best,
                sort,
            });
        }

        uncounted.retain(|index| !columns.0[*index].seen.is_constant());
        // Energy that was only fed in is a sign that the column of energy drawn has a title that is
        // not known.
        let lacks_use =
            !uncounted.is_empty() && quantities.iter().all(|one| !one.sort.mark().is_empty());
        if (is_unsure || lacks_use) && said.is_none() {
            self.unsure.insert(Topic::Amount);
        }
        (quantities, uncounted)
    }
}
