//! Notes on a command for its help and errors, such as the JSON that it prints and an example.

use allod_api::Described;
use itertools::Itertools;
use serde_json::Value;
use utoipa::ToSchema;

/// Renders the keys of a type. It only runs when help is shown.
type Shape = fn() -> String;

/// One command's notes, as its feature's `commands!` table gives them.
#[derive(Default)]
pub struct Notes {
    /// The shapes of its JSON, each with the option that selects it.
    shapes: Vec<(&'static str, Shape)>,
    /// A whole command, shown when an argument is missing.
    pub example: Option<&'static str>,
    /// Whether the command ends with a reminder if an ask waits for an answer.
    pub reminds: bool,
}

impl Notes {
    /// For a command that prints this type of the control API.
    pub fn json<T: ToSchema>() -> Self {
        Self::default().or::<T>("")
    }

    /// For a command that prints a listing of this type.
    pub fn items<T: ToSchema>() -> Self {
        let listing: Shape = || format!(r#"{{"items":[{}],"next"?}}"#, shape_of::<T>());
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

    /// With `option`, the command prints this type instead.
    pub fn or<T: ToSchema>(mut self, option: &'static str) -> Self {
        self.shapes.push((option, shape_of::<T>));
        self
    }

    pub fn example(self, example: &'static str) -> Self {
        Self {
            example: Some(example),
            ..self
        }
    }

    pub fn reminding(self) -> Self {
        Self {
            reminds: true,
            ..self
        }
    }

    /// The keys as `--help` shows them, or an empty text if the command prints no JSON.
    pub fn json_keys(&self) -> String {
        let mut shapes = self
            .shapes
            .iter()
            .map(|(before, shape)| format!("{before} {}", shape()).trim().to_owned());
        shapes.join("; ")
    }
}

fn shape_of<T: ToSchema>() -> String {
    let (schema, named) = Described::of::<T>().schemas();
    shape(&schema, &named.into())
}

/// Summarises a JSON schema. A scalar has no shape, unless its description begins with a list of
/// words in backticks.
fn shape(schema: &Value, named: &Value) -> String {
    let each = |parts: &[Value]| {
        parts
            .iter()
            .map(|part| shape(part, named))
            .collect::<String>()
    };
    if let Some((_, name)) = schema["$ref"]
        .as_str()
        .and_then(|path| path.rsplit_once('/'))
    {
        shape(&named[name], named)
    } else if let Some(parts) = schema["allOf"].as_array().or(schema["oneOf"].as_array()) {
        each(parts).replace("}{", ",")
    } else if let Some(item) = schema.get("items") {
        format!("[{}]", shape(item, named))
    } else if let Some(members) = schema["properties"].as_object() {
        let member = |(key, value): (&String, &Value)| {
            let is_required = schema["required"]
                .as_array()
                .is_some_and(|keys| keys.iter().any(|required| required == key));
            let mark = if is_required { "" } else { "?" };
            format!("\"{key}\"{mark}:{}", shape(value, named))
                .trim_end_matches(':')
                .to_owned()
        };
        format!("{{{}}}", members.iter().map(member).join(","))
    } else {
        let words = schema["description"]
            .as_str()
            .and_then(|text| text.strip_prefix('`'));
        let words = words
            .into_iter()
            .flat_map(|text| text.split('`').step_by(2));
        words.map(|word| format!("\"{word}\"")).join("|")
    }
}

#[cfg(test)]
mod tests {
    use allod_api::{DoneJson, ToldJson};

    use super::*;

    #[test]
    fn the_keys_in_help_come_from_the_type() {
        assert_eq!(
            Notes::items::<ToldJson>()
                .or::<DoneJson>("--undo")
                .json_keys(),
            r#"{"items":[{"because"?,"peer","state":"queued"|"kept"|"delivered"}],"next"?}; --undo {"done"}"#
        );
    }
}
