//! Rewrites the schemas of an OpenAPI document into the few forms from which generators make
//! clients that work, and that go on working with a later node.
//!
//! - An object lists all its members itself, also those that its type takes from another. Only
//!   objects have names.
//! - No list of words is closed. The known words stand in `x-extensible-enum` and in the
//!   description, and the node refuses a wrong one itself.
//! - An answer allows unknown keys, and has no limits that a client could hold against it.
//! - Each optional member of a request may be `null`.
//!
//! Any other form is left as it is, so that the test `openapi` in `node/tests/end_to_end` names it.

use serde_json::{Map, Value, json};

use super::{reference_to, referenced_name, resolve_ref};

/// The keywords that change a generated client for the worse. It would send a default that the node
/// may no longer have, or take a set where its user has a list.
const HARMFUL_KEYWORDS: [&str; 3] = ["default", "propertyNames", "uniqueItems"];
/// The keywords that limit a value, and that a generated client checks.
const LIMIT_KEYWORDS: [&str; 7] = [
    "minimum",
    "maximum",
    "minLength",
    "maxLength",
    "pattern",
    "minItems",
    "maxItems",
];

/// Simplifies all schemas of a document, and drops those that no operation uses.
#[must_use]
pub fn simplify(mut document: Value) -> Value {
    let declared = document["components"]["schemas"].take();
    let mut requests = Rewriter::new(Side::Request, &declared, Map::new());
    for operation in operations_mut(&mut document) {
        for part in ["parameters", "requestBody"] {
            if let Some(part) = operation.get_mut(part) {
                requests.rewrite_all_in(part);
            }
        }
    }

    let mut answers = Rewriter::new(Side::Answer, &declared, requests.named);
    for operation in operations_mut(&mut document) {
        answers.rewrite_all_in(&mut operation["responses"]);
    }

    let mut schemas = answers.of_requests;
    schemas.extend(answers.named);
    schemas.sort_keys();
    document["components"]["schemas"] = schemas.into();
    document
}

fn operations_mut(document: &mut Value) -> impl Iterator<Item = &mut Value> {
    let paths = document["paths"].as_object_mut().into_iter();
    paths
        .flat_map(Map::values_mut)
        .filter_map(Value::as_object_mut)
        .flat_map(Map::values_mut)
}

#[derive(Clone, Copy, PartialEq)]
enum Side {
    Request,
    Answer,
}

/// Rewrites the schemas of either requests or answers.
struct Rewriter<'d> {
    side: Side,
    /// The named schemas as their types declare them.
    declared: &'d Value,
    /// The rewritten schemas of requests, whose names an answer must not take.
    of_requests: Map<String, Value>,
    /// The rewritten schemas that this side refers to.
    named: Map<String, Value>,
}

impl<'d> Rewriter<'d> {
    fn new(side: Side, declared: &'d Value, of_requests: Map<String, Value>) -> Self {
        Self {
            side,
            declared,
            of_requests,
            named: Map::new(),
        }
    }

    /// Rewrites each member `schema` in a part of an operation.
    fn rewrite_all_in(&mut self, part: &mut Value) {
        match part {
            Value::Array(items) => items.iter_mut().for_each(|item| self.rewrite_all_in(item)),
            Value::Object(members) => {
                for (name, member) in members {
                    if name == "schema" {
                        *member = self.rewrite(member);
                    } else {
                        self.rewrite_all_in(member);
                    }
                }
            }
            _ => {}
        }
    }

    fn rewrite(&mut self, schema: &Value) -> Value {
        if let Some(value) = without_null_case(schema) {
            return nullable(self.rewrite(&value));
        }
        if let Some(name) = referenced_name(schema) {
            return self.rewrite_reference(name, schema);
        }

        let mut schema = self.flatten(schema);
        let Some(keywords) = schema.as_object_mut() else {
            return schema;
        };
        keywords.retain(|keyword, _| self.keeps(keyword));
        open_word_list(keywords);
        for keyword in ["items", "additionalProperties"] {
            if let Some(inner) = keywords.get_mut(keyword) {
                *inner = self.rewrite(inner);
            }
        }
        if has_type(&schema, "object") {
            self.rewrite_members(&mut schema);
        }
        schema
    }

    fn keeps(&self, keyword: &str) -> bool {
        let limits_an_answer = self.side == Side::Answer && LIMIT_KEYWORDS.contains(&keyword);
        !limits_an_answer && !HARMFUL_KEYWORDS.contains(&keyword)
    }

    /// Returns a reference to the rewritten schema `name`, or that schema itself if it is no
    /// object. Either has the keywords that stood beside the declared `reference`.
    fn rewrite_reference(&mut self, name: &str, reference: &Value) -> Value {
        let target = self.flatten(&self.declared[name]);
        let mut beside = reference.as_object().cloned().unwrap_or_default();
        beside.retain(|keyword, _| keyword != "$ref" && self.keeps(keyword));
        if target.get("properties").is_none() {
            return self.rewrite(&with_keywords(target, beside));
        }

        // A type that both sides use is strict in a request and open in an answer.
        let name = if self.of_requests.contains_key(name) {
            format!("{name}Output")
        } else {
            name.to_owned()
        };
        if !self.named.contains_key(&name) {
            // The name is taken first, since a type may contain itself.
            self.named.insert(name.clone(), Value::Null);
            let rewritten = self.rewrite(&target);
            self.named.insert(name.clone(), rewritten);
        }
        with_keywords(reference_to(&name), beside)
    }

    /// Rewrites the members of an object, and says whether it may have others.
    fn rewrite_members(&mut self, object: &mut Value) {
        let required = object["required"].as_array().cloned().unwrap_or_default();
        let members = object.get_mut("properties").and_then(Value::as_object_mut);
        for (name, member) in members.into_iter().flatten() {
            *member = self.rewrite(member);
            if self.side == Side::Request && !required.contains(&name.as_str().into()) {
                *member = nullable(member.take());
            }
        }

        let is_map = object["additionalProperties"].is_object();
        let has_any_keys = object.get("properties").is_none();
        if !is_map && (has_any_keys || self.side == Side::Answer) {
            object["additionalProperties"] = true.into();
        }
    }

    /// Joins the parts of an `allOf`, which a flattened field declares, into one object.
    fn flatten(&self, schema: &Value) -> Value {
        let Some(parts) = schema["allOf"].as_array() else {
            return schema.clone();
        };

        let mut required = Vec::new();
        let mut members = Map::new();
        for part in parts {
            let part = self.flatten(resolve_ref(part, self.declared));
            let Some(own_members) = part["properties"].as_object() else {
                return schema.clone();
            };
            members.extend(own_members.clone());
            required.extend(part["required"].as_array().into_iter().flatten().cloned());
        }

        let mut object = json!({ "type": "object", "required": required, "properties": members });
        if let Some(description) = schema.get("description") {
            object["description"] = description.clone();
        }
        object
    }
}

/// If a schema allows `null` or one other case, returns that case with the schema's keywords.
fn without_null_case(schema: &Value) -> Option<Value> {
    let case = match schema["oneOf"].as_array()?.as_slice() {
        [null, case] | [case, null] if null["type"] == "null" => case.clone(),
        _ => return None,
    };
    let mut beside = schema.as_object()?.clone();
    beside.retain(|keyword, _| keyword != "oneOf");
    Some(with_keywords(case, beside))
}

/// Lets a rewritten schema allow `null` too.
fn nullable(mut schema: Value) -> Value {
    if let Some(name) = referenced_name(&schema) {
        let mut either = json!({ "oneOf": [reference_to(name), { "type": "null" }] });
        if let Some(description) = schema.get("description") {
            either["description"] = description.clone();
        }
        return either;
    }

    if schema["type"].is_string() {
        schema["type"] = json!([schema["type"], "null"]);
    }
    schema
}

/// Replaces the keyword `enum` by `x-extensible-enum`, and names the words in the description
/// unless it has them all.
fn open_word_list(keywords: &mut Map<String, Value>) {
    let Some(Value::Array(mut words)) = keywords.shift_remove("enum") else {
        return;
    };
    words.retain(Value::is_string);

    let quoted = Vec::from_iter(
        words
            .iter()
            .filter_map(Value::as_str)
            .map(|word| format!("`{word}`")),
    );
    let description = keywords.get("description").and_then(Value::as_str);
    let description = description.unwrap_or_default();
    if !quoted.iter().all(|word| description.contains(word)) {
        let longer = format!("{description}\n\nKnown words: {}.", quoted.join(", "));
        keywords.insert("description".to_owned(), longer.trim_start().into());
    }
    keywords.insert("x-extensible-enum".to_owned(), words.into());
}

fn has_type(schema: &Value, name: &str) -> bool {
    match &schema["type"] {
        Value::Array(names) => names.contains(&name.into()),
        only => only == name,
    }
}

/// Adds keywords to a schema, and replaces those that it has.
fn with_keywords(mut schema: Value, keywords: Map<String, Value>) -> Value {
    for (keyword, value) in keywords {
        schema[keyword] = value;
    }
    schema
}
