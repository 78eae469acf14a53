//! Deserialises the node's answers into the types of its routes.
//!
//! After an update, the node that is still running may be older than this command. Keys that it
//! does not send yet read as empty.

use allod_api::SchemaSource;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::error::{CliError, CliResult};

/// A type that a route answers with.
pub trait Answer: DeserializeOwned + ToSchema {}

impl<T: DeserializeOwned + ToSchema> Answer for T {}

/// Deserialises an answer. If that fails, it tries again with empty values for missing keys.
pub fn parse<T: Answer>(answer: &Value) -> CliResult<T> {
    // Answers are always parsed from bytes, so that each type is compiled for one deserialiser.
    match serde_json::from_slice(answer.to_string().as_bytes()) {
        Ok(parsed) => Ok(parsed),
        Err(_) => {
            let completed = to_json_with_defaults(answer, SchemaSource::of::<T>());
            serde_json::from_slice(completed.as_bytes()).map_err(CliError::internal)
        }
    }
}

/// Serialises an answer that the command has built itself.
pub fn to_json(answer: &impl Serialize) -> CliResult<Value> {
    serde_json::to_value(answer).map_err(CliError::internal)
}

/// Deserialises the items of one page of a listing.
pub fn parse_items<T: Answer>(page: &Value) -> CliResult<Vec<T>> {
    page["items"]
        .as_array()
        .into_iter()
        .flatten()
        .map(parse)
        .collect()
}

/// The answer's text, with an empty value for each key that it lacks.
fn to_json_with_defaults(answer: &Value, described: SchemaSource) -> String {
    let mut answer = answer.clone();
    let (schema, definitions) = described.schemas();
    fill_missing_keys(&mut answer, &schema, &definitions.into());
    answer.to_string()
}

/// Replaces each missing or null part of `value` by the empty value of its type in `schema`.
/// `definitions` has the schemas that a `$ref` can name.
fn fill_missing_keys(value: &mut Value, schema: &Value, definitions: &Value) {
    let reference = schema["$ref"].as_str();
    if let Some((_, name)) = reference.and_then(|path| path.rsplit_once('/')) {
        return fill_missing_keys(value, &definitions[name], definitions);
    }

    if value.is_null() {
        let Some(json_type) = schema["type"].as_str() else {
            return;
        };
        let empty_values =
            json!({ "string": "", "integer": 0, "boolean": false, "array": [], "object": {} });
        *value = empty_values[json_type].clone();
    }

    for combinator in ["allOf", "oneOf"] {
        for part in schema[combinator].as_array().into_iter().flatten() {
            fill_missing_keys(value, part, definitions);
        }
    }

    if let Value::Array(items) = value {
        for item in items {
            fill_missing_keys(item, &schema["items"], definitions);
        }
    } else if value.is_object()
        && let Some(properties) = schema["properties"].as_object()
    {
        for (key, property_schema) in properties {
            fill_missing_keys(&mut value[key], property_schema, definitions);
        }
    }
}

#[cfg(test)]
mod tests {
    use allod_api::DeliveryJson;

    use super::*;

    #[test]
    fn a_missing_key_is_empty_an_unknown_one_is_ignored_and_a_wrong_type_is_a_failure() {
        let status: DeliveryJson = parse(&json!({ "peer": "acme", "of_2031": 1 })).unwrap();
        assert_eq!(
            (&*status.peer, status.state.as_str(), status.because),
            ("acme", "", None)
        );
        assert!(parse::<DeliveryJson>(&json!({ "peer": 7 })).is_err());
    }
}
