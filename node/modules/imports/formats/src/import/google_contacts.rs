//! Reads the CSV export of Google Contacts, in the layouts of 2024 and before.
//!
//! `Phone 1 - Label` describes `Phone 1 - Value`, and ` ::: ` joins several values.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_api::file_format::Format;
use allod_protocol::model::{
    path::Kind,
    schema::Schema,
    value::{Date, Scalar, Value},
};

use super::{
    EncodedImport, Hints, ImportError,
    csv::{
        self,
        entries::{Entries, Entry},
    },
    names::FieldNamer,
};

const VALUE_SEPARATOR: &str = " ::: ";
/// The prefix of each numbered group of columns, with its field.
const LISTS: [(&str, &str); 3] = [
    ("e_mail_", "email"),
    ("phone_", "phone"),
    ("website_", "url"),
];

/// Whether the first line of a text has the column titles of Google Contacts.
pub(super) fn recognises(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    first.contains(',') && (first.contains("E-mail 1 - Value") || first.contains("Phone 1 - Value"))
}

/// Reads Google's table into one `contact` record for each row. Email addresses, phone numbers and
/// websites become numbered fields with their labels.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut entries = Entries::new(bytes, "contact", &[]);
    let (titles, rows) = csv::read_titled_rows(bytes, &mut entries);
    let schema = Kind::parse("contact")
        .ok()
        .and_then(|kind| Schema::for_kind(&kind));
    let fields = FieldNamer::new(schema).assign(&titles);

    for (line, cells) in rows {
        let mut entry = Entry::at_line(line);
        let cell_under = |name: String| {
            titles
                .iter()
                .position(|title| *title == name)
                .and_then(|index| cells.get(index))
        };
        for ((title, (field, _)), cell) in titles
            .iter()
            .zip(&fields)
            .zip(&cells)
            .filter(|(_, cell)| !cell.trim().is_empty())
        {
            let list = LISTS.iter().find(|(start, _)| title.starts_with(start));
            match (list, title.rsplit_once('_'), title.as_str()) {
                (Some((_, field)), Some((column, "value")), _) => {
                    let label = cell_under(format!("{column}_label"))
                        .or_else(|| cell_under(format!("{column}_type")));
                    let label = strip_star(label.unwrap_or_default()).to_lowercase();
                    for value in cell.split(VALUE_SEPARATOR) {
                        let name = entry.next_field_name(field);
                        entry
                            .add_text(field, value)
                            .add_text(&format!("{name}.label"), &label);
                    }
                    continue;
                }
                (Some(_), Some((_, "label" | "type")), _) => continue,
                (_, _, "labels" | "group_membership") => {
                    let labels = cell
                        .split(VALUE_SEPARATOR)
                        .map(|label| Scalar::Text(strip_star(label).to_owned()));
                    entry.add("categories", Some(Value::List(labels.collect())))
                }
                (_, _, "birthday") if Date::parse(cell).is_some() => {
                    entry.add_date("birthday", Date::parse(cell))
                }
                (_, _, "birthday") => entry.add_text("birthday_text", cell),
                (_, _, "photo") => entry.add_text("photo_url", cell),
                _ => entry.add_text(field.as_str(), cell),
            };
        }

        if entry.get("name").is_empty() {
            let parts = ["given_name", "additional_names", "family_name"]
                .map(|part| entry.get(part))
                .join(" ");
            entry.add_text("name", &parts.replace("  ", " "));
        }
        entries.push(entry)?;
    }
    entries.finish(Format::GoogleContacts)
}

/// Removes the `* ` with which Google marks a default label.
fn strip_star(label: &str) -> &str {
    label.trim_start_matches(['*', ' '])
}
