//! Deserialises the node's answers into the types of its routes.
//!
//! After an update, the node that is still running may be older than this command. Keys that it
//! does not send yet read as empty.

use allod_api::Described;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::error::{CliError, Done};

/// A type that a route answers with.
pub trait Answer: DeserializeOwned + ToSchema {}

impl<T: DeserializeOwned + ToSchema> Answer for T {}

pub fn read<T: Answer>(answer: &Value) -> Done<T> {
    // Answers are always parsed from bytes, so that each type is compiled for one deserialiser.
    match serde_json::from_slice(answer.to_string().as_bytes()) {
        Ok(read) => Ok(read),
        Err(_) => serde_json::from_slice(filled(answer, Described::of::<T>()).as_bytes())
            .map_err(CliError::internal),
    }
}

pub fn to_json(answer: &impl Serialize) -> Done<Value> {
    serde_json::to_value(answer).map_err(CliError::internal)
}

/// The items of one page of a listing.
pub fn items<T: Answer>(page: &Value) -> Done<Vec<T>> {
    page["items"]
        .as_array()
        .into_iter()
        .flatten()
        .map(read)
        .collect()
}

/// The answer's text, with an empty value for each key that it lacks.
fn filled(answer: &Value, described: Described) -> String {
    let mut answer = answer.clone();
    let (schema, named) = described.schemas();
    fill(&mut answer, &schema, &named.into());
    answer.to_string()
}

fn fill(value: &mut Value, schema: &Value, named: &Value) {
    if let Some((_, name)) = schema["$ref"]
        .as_str()
        .and_then(|path| path.rsplit_once('/'))
    {
        return fill(value, &named[name], named);
    }

    if value.is_null() {
        let empty =
            json!({ "string": "", "integer": 0, "boolean": false, "array": [], "object": {} });
        let Some(kind) = schema["type"].as_str() else {
            return;
        };
        *value = empty[kind].clone();
    }

    for part in ["allOf", "oneOf"]
        .iter()
        .filter_map(|key| schema[key].as_array())
        .flatten()
    {
        fill(value, part, named);
    }

    match (value, schema["properties"].as_object()) {
        (Value::Array(items), _) => items
            .iter_mut()
            .for_each(|item| fill(item, &schema["items"], named)),
        (value @ Value::Object(_), Some(members)) => members
            .iter()
            .for_each(|(key, of)| fill(&mut value[key], of, named)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use allod_api::ToldJson;

    use super::*;

    #[test]
    fn a_missing_key_is_empty_an_unknown_one_is_ignored_and_a_wrong_type_is_a_failure() {
        let told: ToldJson = read(&json!({ "peer": "acme", "of_2031": 1 })).unwrap();
        assert_eq!(
            (&*told.peer, told.state.as_str(), told.because),
            ("acme", "", None)
        );
        assert!(read::<ToldJson>(&json!({ "peer": 7 })).is_err());
    }
}
