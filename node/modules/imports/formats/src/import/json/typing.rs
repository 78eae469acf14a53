//! Reads the dates and numbers that JSON holds as texts, such as `13/11/2026` and `4,20`, as the
//! cells of a table are read.

use allod_protocol::model::{
    schema::{Field, Schema},
    value::{Scalar, Type, Value},
};

use crate::import::{
    Collector, Reason,
    cell_parsing::{DateFormat, NumberFormat, parse_instant, strip_time},
    drafts::Draft,
};

/// The order of days and the decimal separator that the texts of a file have shown.
#[derive(Default)]
struct Formats {
    days: DateFormat,
    numbers: NumberFormat,
}

impl Formats {
    fn observe(&mut self, field: &Field, text: &str) {
        match field.value_type {
            Type::Date => self.days.observe(text),
            Type::Decimal => {
                self.numbers.observe(text);
            }
            _ => {}
        }
    }

    fn parse(&self, field: &Field, text: &str) -> Option<Scalar> {
        match field.value_type {
            Type::Date => self.days.parse_date(text, field.century).map(Scalar::Date),
            Type::Decimal => {
                let amount = self.numbers.parse_amount(text)?;
                Some(Scalar::Decimal(amount.signed()))
            }
            Type::Instant => parse_instant(text).map(Scalar::Instant),
            _ => None,
        }
    }
}

/// Gives each text the type that the schema has for its field. A date or a number that can't be
/// read, or can be read in two ways, stays text and is reported.
pub(super) fn type_texts(schema: &Schema, drafts: &mut [Draft], collected: &mut Collector) {
    let mut formats = Formats::default();
    for (name, value) in drafts.iter().flat_map(|draft| &draft.fields) {
        if let (Some(field), Value::Scalar(Scalar::Text(text))) = (schema.field(name), value) {
            formats.observe(field, text);
        }
    }

    for draft in drafts {
        for (name, value) in &mut draft.fields {
            let (Some(field), Value::Scalar(Scalar::Text(text))) = (schema.field(name), &*value)
            else {
                continue;
            };

            // A day with its time loses nothing as text.
            let (day, has_time) = strip_time(text);
            let is_expected = match field.value_type {
                Type::Date => !(has_time && formats.parse(field, day).is_some()),
                other => other == Type::Decimal,
            };
            let is_reported = is_expected && !text.trim().is_empty();

            if let Some(scalar) = formats.parse(field, text) {
                *value = Value::Scalar(scalar);
            } else if is_reported {
                let column = name.to_string();
                collected.skip(draft.position.clone(), Reason::StaysText { column });
            }
        }
    }
}
