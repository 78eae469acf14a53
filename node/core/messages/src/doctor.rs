//! The doctor's report, which a node makes, or the command line if none runs.

use allod_api::{CheckJson, DoctorJson};
use allod_runtime::doctor::Check;

use crate::{Message, failure};

/// The JSON of these checks, with their texts in English.
pub fn report(checks: impl IntoIterator<Item = Check>) -> DoctorJson {
    DoctorJson {
        checks: checks.into_iter().map(check_json).collect(),
    }
}

fn check_json(check: Check) -> CheckJson {
    let facts = failure::facts_json(&check.facts);
    let (detail, advice) = crate::english(Message::new(check.id, check.facts.into()));
    CheckJson {
        name: check.name.into(),
        ok: check.ok,
        detail,
        r#try: if check.ok { None } else { Some(advice) },
        id: check.id.into(),
        facts,
    }
}
