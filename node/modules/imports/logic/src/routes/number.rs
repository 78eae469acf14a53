//! Links the rows of a company's list to the customers who have their numbers.
//!
//! Each row keeps its number in the field `customer_number`, so that it can be linked when its
//! customer has connected.

use std::collections::HashMap;

use allod_api::{ListColumnJson, file_format::Format};
use allod_formats::import::Records;
use allod_handlers::{
    index::contacts,
    server::{Api, Reply},
};
use allod_protocol::{model::path::RecordPath, step::command::RecordIdentity};
use allod_protocol::{
    model::{
        path::{FieldName, ID_FIELD},
        value::Value,
    },
    operations::customer_list::{FindByNumbers, NUMBER_FIELD},
};
use allod_runtime::failure::NodeRefusal;
use allod_text::names::derive_field_name;
use itertools::Itertools;

/// How many rows are looked through for columns, how many values of each are shown, and how much of
/// each value.
const ROWS_SAMPLED: usize = 200;
const EXAMPLES_MAX: usize = 3;
const EXAMPLE_MAX_CHARS: usize = 40;
/// How many numbers the engine looks up in one step.
const NUMBERS_PER_STEP: usize = 1_000;

/// Lists the columns of a table of contacts, each with its title and a few example values, so that
/// the user can choose the one with customer numbers. Returns `None` unless the file is CSV or XLSX
/// and all its rows are contacts.
pub(super) fn list_columns(
    format: Format,
    records: &Records,
    titles: &[(String, FieldName)],
) -> Option<Vec<ListColumnJson>> {
    let is_list = records
        .kinds()
        .iter()
        .all(|kind| kind.as_str() == "contact");

    let mut columns: Vec<ListColumnJson> = Vec::new();
    for (name, value) in records
        .iter()
        .take(ROWS_SAMPLED)
        .flat_map(|item| item.fields)
    {
        let example = value.to_string().chars().take(EXAMPLE_MAX_CHARS).collect();
        match columns
            .iter_mut()
            .find(|known| known.column == name.as_str())
        {
            Some(known) if known.examples.len() < EXAMPLES_MAX => known.examples.push(example),
            Some(_) => {}
            None => {
                let title = titles
                    .iter()
                    .find(|(title, field)| *field == name && !title.trim().is_empty());
                let title = title.map(|(title, _)| title.chars().take(EXAMPLE_MAX_CHARS).collect());
                columns.push(ListColumnJson {
                    column: name.to_string(),
                    title,
                    examples: vec![example],
                });
            }
        }
    }

    (matches!(format, Format::Csv | Format::Xlsx) && is_list && !columns.is_empty())
        .then_some(columns)
}

/// Copies each row's value in `column` to its field `customer_number`, and makes the row about the
/// customer with that number, if exactly one has it. Returns how many rows were linked to a
/// customer.
///
/// `column` is a column's title, or the name of the field that it became.
pub(super) async fn link_to_customers(
    api: &Api,
    column: &str,
    records: &mut Records,
) -> Reply<u64> {
    // A record's own id is no column, so a column of that name is stored under another.
    let field_name = match derive_field_name(column).as_str() {
        ID_FIELD => "source_id".to_owned(),
        // This is also the name of a title without any letter.
        "note" => String::new(),
        name => name.to_owned(),
    };
    let number_of = |fields: &[(FieldName, Value)]| {
        let value_of = |name: &str| fields.iter().find(|(field, _)| field.as_str() == name);
        let (_, value) = value_of(column).or_else(|| value_of(&field_name))?;
        Some(value.to_string().trim().to_owned())
    };

    let numbers: Vec<String> = records
        .iter()
        .filter_map(|item| number_of(&item.fields))
        .collect();
    let customers = find_customers(api, &numbers).await?;

    if numbers.is_empty() {
        return Err(NodeRefusal::ImportNoColumn {
            column: column.to_owned(),
        }
        .into());
    }

    let linked = customers.iter().flatten().count() as u64;
    let known = find_contacts(api, &numbers).await?;
    let mut customers = customers.into_iter();
    records.edit(|_, item| {
        let Some(number) = number_of(&item.fields) else {
            return;
        };
        // An item without identities is matched by its path.
        if let Some(record) = known
            .get(&number)
            .filter(|record| record.kind == item.record.kind)
        {
            item.record = record.clone();
            item.identity = RecordIdentity::default();
        }
        item.fields
            .retain(|(name, _)| name.as_str() != NUMBER_FIELD);
        item.fields.push((
            FieldName::parse(NUMBER_FIELD).expect("a plain name"),
            Value::text(number),
        ));
        item.about = customers.next().flatten().or(item.about.take());
    });
    Ok(linked)
}

/// The contact that an earlier import has stored for each of these numbers, whatever else has changed.
/// A number that several rows or several contacts have names none.
async fn find_contacts(api: &Api, numbers: &[String]) -> Reply<HashMap<String, RecordPath>> {
    let in_file = numbers.iter().counts();
    let wanted = numbers.to_vec();
    let stored = contacts::find(api, move |index| index.contacts_with_numbers(&wanted)).await?;
    // A stored number may have the apostrophe by which a spreadsheet kept it a text.
    let stored = stored
        .into_iter()
        .filter_map(|it| Some((it.number?.trim_matches('\'').to_owned(), it.record)));

    let mut known = HashMap::new();
    for (number, paths) in stored.into_group_map() {
        if let ([path], Some(1)) = (&paths[..], in_file.get(&number)) {
            known.insert(number, path.clone());
        }
    }
    Ok(known)
}

/// Returns, for each of `numbers` in order, the full id of the customer with that number, or `None`
/// unless exactly one has it.
async fn find_customers(api: &Api, numbers: &[String]) -> Reply<Vec<Option<String>>> {
    // This empty look-up makes a person's node refuse even if there are no numbers.
    let mut found = api.output(FindByNumbers(Vec::new())).await?;
    for batch in numbers.chunks(NUMBERS_PER_STEP) {
        found.extend(api.output(FindByNumbers(batch.to_vec())).await?);
    }
    Ok(found
        .into_iter()
        .map(|id| id.map(|id| id.to_full_string()))
        .collect())
}
