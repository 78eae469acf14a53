//! Rows about somebody whom this company's node does not know: they are left out and named, and all others come in. Once that customer is
//! paired, the same file again brings what was left out.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::command::{Answer, Command, ImportItem};

use crate::{
    api::{Api, answered},
    failure::Failure,
    import::{Position, Reason, Skipped},
};

/// Leaves them out of `records`. Returns one reason for each unknown name.
///
/// # Errors
/// On a person's node, if the file says of any record whom it is about.
pub(super) async fn leave_out(api: &Api, records: &mut Vec<ImportItem>) -> Result<Vec<Skipped>, Failure> {
    let mut counts: BTreeMap<String, u64> = BTreeMap::new();
    for name in records.iter().filter_map(|record| record.about.clone()) {
        *counts.entry(name).or_default() += 1;
    }
    if counts.is_empty() {
        return Ok(Vec::new());
    }
    let names = counts.keys().cloned().collect();
    answered!(Answer::Unknown(unknown) = api.ask(Command::Unknown { names }).await?);
    let unknown: BTreeSet<String> = unknown.into_iter().collect();
    records.retain(|record| record.about.as_ref().is_none_or(|name| !unknown.contains(name)));
    let skipped = |name: String| {
        let records = counts[&name];
        Skipped { place: Position::About { name }, reason: Reason::NoPeer { records } }
    };
    Ok(unknown.into_iter().map(skipped).collect())
}
