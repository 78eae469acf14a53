//! Names and summarises a record, from its fields as the search index gives them.

use allod_protocol::operations::customer_list::NUMBER_FIELD;
use allod_text::address::Address;
use itertools::Itertools;
use serde_json::Value;

use crate::{fields, locale::Locale, plain};

/// Returns the summary beside a record's name: an amount with its day, or how to reach a person.
pub fn record_summary(locale: &Locale, fields: &Value) -> String {
    let value_of = |name: &str| fields::format_named_field(locale, fields, name);
    let number = text_in(fields, "amount")
        .parse()
        .or_else(|_| text_in(fields, "total").parse());
    let amount = match number {
        Ok(number) if fields.get("unit").is_none() => locale.money(number, &value_of("currency")),
        _ if fields.get("amount").is_none() => String::new(),
        _ => {
            let unit = value_of("currency") + &value_of("unit");
            format!("{}\u{a0}{unit}", value_of("amount"))
                .trim()
                .to_owned()
        }
    };

    let parts = [
        amount,
        value_of("date"),
        value_of("phone"),
        value_of("city"),
    ];
    parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .take(3)
        .join(", ")
}

/// The text of one field, out of a record's fields as the search index gives them. It is empty if
/// there is none.
pub fn text_in(fields: &Value, name: &str) -> String {
    let (_, value) = fields::type_and_value(fields, name);
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// The name of the person or company in such fields. It is empty if they have none.
pub fn name_in(fields: &Value) -> String {
    let text = |name| text_in(fields, name);
    let joined = format!("{} {}", text("given_name"), text("family_name"))
        .trim()
        .to_owned();
    [text("name"), joined, text("organisation")]
        .into_iter()
        .find(|name| !name.is_empty())
        .unwrap_or_default()
}

/// What to call a record with such fields: its name, or else its kind and id.
pub fn record_title(locale: &Locale, record: &str, fields: &Value) -> String {
    let (kind, id, _) = fields::split_path(record);
    let name = name_in(fields);
    let title = match (kind, name.as_str()) {
        ("contact", name) if !name.is_empty() => name.to_owned(),
        (_, name) if fields::is_generated(id) => {
            format!("{} {name}", fields::kind_label(locale, kind))
        }
        (_, name) => format!("{} {id} {name}", fields::kind_label(locale, kind)),
    };
    fields::shortened(&plain(title.trim()))
}

/// The values by which a company tells one customer's record from another's, in one line.
pub fn distinguishing_values(locale: &Locale, fields: &Value) -> String {
    let text = |name: &str| plain(&text_in(fields, name));
    let formatted = |name| fields::format_named_field(locale, fields, name);
    let values = [
        text(NUMBER_FIELD),
        formatted("email"),
        text("phone"),
        Address::from_fn(text).one_line(locale.lang()),
        formatted("birthday"),
        formatted("date"),
        formatted("amount"),
    ];
    let line = values.iter().filter(|value| !value.is_empty()).join(" · ");
    fields::shortened(&line)
}
