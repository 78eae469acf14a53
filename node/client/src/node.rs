//! The doctor's report, which a node makes, or the command line if none runs.

use allod_api::{CheckJson, DoctorJson};
use allod_core::daemon::doctor::{self, Check};
use allod_messages::Message;
use serde_json::Value;

use crate::failure;

pub fn report(checks: impl IntoIterator<Item = Check>) -> DoctorJson {
    let json = |Check { name, ok, id, facts }| {
        let (facts, (detail, attempt)) =
            (failure::facts(&facts), allod_messages::english(Message::new(id, facts.into())));
        CheckJson { name: name.into(), ok, detail, r#try: (!ok).then_some(attempt), id: id.into(), facts }
    };
    DoctorJson { checks: checks.into_iter().map(json).collect() }
}

/// Runs the doctor's checks from the command line, on a home in which no node runs.
#[must_use]
pub fn examine_offline(home: &std::path::Path) -> Value {
    serde_json::json!(report(doctor::examine_offline(home).into_iter().chain(doctor::examine_defences())))
}
