//! Notes on a command for its help and errors, such as the JSON that it prints and an example.

use allod_api::SchemaSource;
use itertools::Itertools;
use serde_json::Value;
use utoipa::ToSchema;

/// Renders the keys of a type. It only runs when help is shown.
type RenderShape = fn() -> String;

/// Finds the notes of the command with these words.
type FindNotes = fn(&[&str]) -> HelpNotes;

/// One command's notes, as the tree of commands gives them.
#[derive(Default)]
pub struct HelpNotes {
    /// The shapes of its JSON, each with the option that selects it.
    shapes: Vec<(&'static str, RenderShape)>,
    /// A whole command, shown when an argument is missing.
    pub example: Option<&'static str>,
    /// Whether the command ends with a reminder if an ask waits for an answer.
    pub reminds_of_asks: bool,
    /// Finds the notes of its subcommands, if they have their own.
    subcommands: Option<FindNotes>,
}

impl HelpNotes {
    /// For a command that prints this type of the control API.
    pub fn json<T: ToSchema>() -> Self {
        Self::default().with_option::<T>("")
    }

    /// For a command that prints a listing of this type.
    pub fn items<T: ToSchema>() -> Self {
        let listing: RenderShape = || format!(r#"{{"items":[{}],"next"?}}"#, shape_of::<T>());
        Self {
            shapes: vec![("", listing)],
            ..Self::default()
        }
    }

    /// For a command that builds its JSON itself.
    pub fn keys(keys: &'static str) -> Self {
        Self {
            shapes: vec![(keys, String::new)],
            ..Self::default()
        }
    }

    /// For a noun whose subcommands have their own notes.
    pub fn group(subcommands: FindNotes) -> Self {
        Self::default().with_subcommands(subcommands)
    }

    /// For a verb that also has subcommands with their own notes.
    pub fn with_subcommands(self, subcommands: FindNotes) -> Self {
        Self {
            subcommands: Some(subcommands),
            ..self
        }
    }

    /// The notes of the subcommand with these words, or these notes if there are none.
    ///
    /// A subcommand without notes of its own shares these. It has the shape that is labelled with
    /// its name, and `list` has the others.
    pub fn of_subcommand(mut self, words: &[&str]) -> Self {
        let Some(action) = words.first() else {
            return self;
        };
        if let Some(find) = self.subcommands {
            return find(words);
        }

        let shapes = std::mem::take(&mut self.shapes);
        for (label, render) in shapes {
            if label.split(", ").contains(action) {
                self.shapes.push(("", render));
            } else if *action == "list" && !label.starts_with(char::is_lowercase) {
                self.shapes.push((label, render));
            }
        }
        self
    }

    /// With `option`, or with one of the actions that it lists, the command prints this type
    /// instead.
    pub fn with_option<T: ToSchema>(mut self, option: &'static str) -> Self {
        self.shapes.push((option, shape_of::<T>));
        self
    }

    /// Sets the command line that is shown when an argument is missing.
    pub fn example(self, example: &'static str) -> Self {
        Self {
            example: Some(example),
            ..self
        }
    }

    /// Makes the command end with a reminder of the asks that wait for an answer.
    pub fn with_ask_reminder(self) -> Self {
        Self {
            reminds_of_asks: true,
            ..self
        }
    }

    /// The keys as the manual shows them, or an empty text if the command prints no JSON.
    pub fn json_keys(&self) -> String {
        let mut shapes = self
            .shapes
            .iter()
            .map(|(option, render)| format!("{option} {}", render()).trim().to_owned());
        shapes.join("; ")
    }
}

fn shape_of<T: ToSchema>() -> String {
    let (schema, definitions) = SchemaSource::of::<T>().schemas();
    summarize_schema(&schema, &definitions.into())
}

/// Summarises a JSON schema. A scalar has no shape, unless its description begins with a list of
/// words in backticks.
fn summarize_schema(schema: &Value, definitions: &Value) -> String {
    let reference = schema["$ref"].as_str();
    if let Some((_, name)) = reference.and_then(|path| path.rsplit_once('/')) {
        summarize_schema(&definitions[name], definitions)
    } else if let Some(parts) = schema["allOf"].as_array().or(schema["oneOf"].as_array()) {
        // Adjacent objects are merged into one.
        let joined: String = parts
            .iter()
            .map(|part| summarize_schema(part, definitions))
            .collect();
        joined.replace("}{", ",")
    } else if let Some(item) = schema.get("items") {
        format!("[{}]", summarize_schema(item, definitions))
    } else if let Some(properties) = schema["properties"].as_object() {
        let mut members = properties
            .keys()
            .map(|key| summarize_property(schema, key, definitions));
        format!("{{{}}}", members.join(","))
    } else {
        summarize_scalar(schema)
    }
}

/// Renders one property of an object as `"key":shape`. An optional key has a question mark.
fn summarize_property(object: &Value, key: &str, definitions: &Value) -> String {
    let is_required = object["required"]
        .as_array()
        .is_some_and(|keys| keys.iter().any(|required| required == key));
    let mark = if is_required { "" } else { "?" };

    let value = summarize_schema(&object["properties"][key], definitions);
    format!("\"{key}\"{mark}:{value}")
        .trim_end_matches(':')
        .to_owned()
}

/// Renders the words that a description lists in backticks as `"a"|"b"`.
fn summarize_scalar(schema: &Value) -> String {
    let description = schema["description"].as_str().unwrap_or_default();
    let Some(list) = description.strip_prefix('`') else {
        return String::new();
    };

    let words = list.split('`').step_by(2);
    words.map(|word| format!("\"{word}\"")).join("|")
}

#[cfg(test)]
mod tests {
    use allod_api::{DeliveryJson, DoneJson};

    use super::*;

    #[test]
    fn the_keys_in_help_come_from_the_type() {
        assert_eq!(
            HelpNotes::items::<DeliveryJson>()
                .with_option::<DoneJson>("--undo")
                .json_keys(),
            r#"{"items":[{"because"?,"failing_relays"?:[],"needs_login"?:[],"peer","state":"queued"|"relayed"|"delivered"}],"next"?}; --undo {"done"}"#
        );
    }
}
