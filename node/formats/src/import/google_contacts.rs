//! Reads the CSV export of Google Contacts, in the layouts of 2024 and before.
//!
//! `Phone 1 - Label` describes `Phone 1 - Value`, and ` ::: ` joins several values.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_protocol::model::{
    path::Kind,
    schema::Schema,
    value::{Date, Scalar, Value},
};

use super::{
    Encoded, Format, Hints, ImportError,
    csv::{
        self,
        entries::{Entries, Entry},
    },
    names::Naming,
};

const BETWEEN: &str = " ::: ";
/// The prefix of each numbered group of columns, with its field.
const LISTS: [(&str, &str); 3] = [
    ("e_mail_", "email"),
    ("phone_", "phone"),
    ("website_", "url"),
];

pub(super) fn recognises(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    first.contains(',') && (first.contains("E-mail 1 - Value") || first.contains("Phone 1 - Value"))
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Encoded, ImportError> {
    let mut entries = Entries::of(bytes, "contact", &[]);
    let (titles, rows) = csv::titled_rows(bytes, &mut entries);
    let schema = Kind::parse("contact")
        .ok()
        .and_then(|kind| Schema::of(&kind));
    let fields = Naming::new(schema).assign(&titles);

    for (line, cells) in rows {
        let mut entry = Entry::on(line);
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
                    let label = unstarred(label.unwrap_or_default()).to_lowercase();
                    for value in cell.split(BETWEEN) {
                        let name = entry.free_name(field);
                        entry
                            .text(field, value)
                            .text(&format!("{name}.label"), &label);
                    }
                    continue;
                }
                (Some(_), Some((_, "label" | "type")), _) => continue,
                (_, _, "labels" | "group_membership") => {
                    let labels = cell
                        .split(BETWEEN)
                        .map(|label| Scalar::Text(unstarred(label).to_owned()));
                    entry.add("categories", Some(Value::List(labels.collect())))
                }
                (_, _, "birthday") if Date::parse(cell).is_some() => {
                    entry.day("birthday", Date::parse(cell))
                }
                (_, _, "birthday") => entry.text("birthday_text", cell),
                (_, _, "photo") => entry.text("photo_url", cell),
                _ => entry.text(field.as_str(), cell),
            };
        }

        if entry.get("name").is_empty() {
            let parts = ["given_name", "additional_names", "family_name"]
                .map(|part| entry.get(part))
                .join(" ");
            entry.text("name", &parts.replace("  ", " "));
        }
        entries.push(entry)?;
    }
    entries.finish(Format::GoogleContacts)
}

/// Removes the `* ` with which Google marks a default label.
fn unstarred(label: &str) -> &str {
    label.trim_start_matches(['*', ' '])
}
