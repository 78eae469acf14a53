//! The doctor's report, which a node makes, or the command line if none runs.

use allod_api::{CheckJson, DoctorJson};
use allod_core::doctor::Check;

use crate::{Message, failure};

pub fn report(checks: impl IntoIterator<Item = Check>) -> DoctorJson {
    let json = |Check {
                    name,
                    ok,
                    id,
                    facts,
                }| {
        let (facts, (detail, attempt)) = (
            failure::facts(&facts),
            crate::english(Message::new(id, facts.into())),
        );
        CheckJson {
            name: name.into(),
            ok,
            detail,
            r#try: (!ok).then_some(attempt),
            id: id.into(),
            facts,
        }
    };
    DoctorJson {
        checks: checks.into_iter().map(json).collect(),
    }
}
