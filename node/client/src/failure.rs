//! Turns a failure into the JSON that a caller receives, whether the node or the client raised it.

use allod_api::{ErrorBody, ErrorJson};
use allod_core::failure::Failure;
use allod_formats::time_text::time;
use allod_messages::Message;
use allod_protocol::model::refusal::Fact;
use serde_json::{Map, Value};

/// The JSON of a failure. A pairing that ended has the same as its `error`.
#[must_use]
pub fn error_json(failure: &Failure) -> ErrorJson {
    let (message, attempt) = allod_messages::english(Message::new(failure.id, failure.facts.clone().into()));
    let (facts, table) = (facts(&failure.facts), failure.table.clone());
    let (code, id) = (failure.code.into(), failure.id.to_owned());
    ErrorJson { error: ErrorBody { code, message, r#try: attempt, id, facts, table } }
}

pub fn facts(facts: &[(&str, Fact)]) -> Map<String, Value> {
    let json = |fact: &Fact| match fact {
        Fact::Text(text) => Value::from(text.as_str()),
        Fact::Number(number) => Value::from(*number),
        Fact::Time(at) => time(*at).into(),
    };
    facts.iter().map(|(name, fact)| ((*name).to_owned(), json(fact))).collect()
}
