//! The country of an imported address, which is stored as its code (`docs/protocol/fields.md`
//! §35.2).

use allod_protocol::{
    model::{
        path::FieldName,
        postal::{self, Line},
        value::{Scalar, Value},
    },
    step::command::ImportItem,
};
use allod_text::address::Country;

/// The field that keeps what a file has in place of a known country.
const AS_WRITTEN: &str = "country_as_written";

/// Replaces the country of a contact or an address by its code. A value that names no known country
/// moves to a field of its own, so that it is neither lost nor lent as a country.
pub(super) fn write_as_code(item: &mut ImportItem) {
    if !postal::has_addresses(item.record.kind.as_str()) {
        return;
    }

    for (name, value) in &mut item.fields {
        if name.as_str() != Line::Country.name() {
            continue;
        }
        let country = match &*value {
            Value::Scalar(Scalar::Text(text)) => Country::find(text),
            _ => None,
        };
        match country {
            Some(country) => *value = Value::text(country.code),
            None => *name = FieldName::parse(AS_WRITTEN).expect("it is a field's name"),
        }
    }
}
