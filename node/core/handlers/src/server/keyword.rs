//! The keywords of JSON Schema that the OpenAPI document adds to the derived schemas.

use serde::Serialize;
use serde_json::{Value, json};

/// One member of a schema.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Keyword {
    #[serde(rename = "$ref")]
    Ref(String),
    Type(&'static str),
    Description(&'static str),
    Format(&'static str),
    Enum(Vec<&'static str>),
    Minimum(u64),
    Maximum(u64),
    MinLength(usize),
    MaxLength(usize),
    Pattern(String),
    Items(Value),
    MinItems(usize),
    MaxItems(usize),
    Required(Vec<&'static str>),
}

/// The schema that has these keywords.
pub fn schema_of(keywords: impl IntoIterator<Item = Keyword>) -> Value {
    let mut schema = Value::Null;
    add_keywords(&mut schema, keywords);
    schema
}

/// Adds keywords to a schema, and replaces those that it has.
pub fn add_keywords(schema: &mut Value, keywords: impl IntoIterator<Item = Keyword>) {
    for keyword in keywords {
        if let Value::Object(member) = json!(keyword) {
            for (name, value) in member {
                schema[name] = value;
            }
        }
    }
}
