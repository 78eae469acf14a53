//! Skips imported rows about somebody whom this company's node does not know.
//!
//! They are reported, and all other rows are imported. Once that customer is paired, importing the
//! file again adds them.

use allod_formats::import::{Position, Reason, Records, Skipped};
use allod_handlers::server::{Api, Reply};
use allod_protocol::{model::refusal::Refusal, peer::subject::FindUnusableNames};

/// How many names the engine resolves in one step, which must stay short.
const NAMES_PER_STEP: usize = 1_000;

/// Removes from `records` the rows whose subject names no single customer that may be used. Returns
/// one reason for each such name, with the number of its rows.
///
/// # Errors
/// On a person's node, if the file says of any record whom it is about.
pub(super) async fn drop_rows(api: &Api, records: &mut Records) -> Reply<Vec<Skipped>> {
    let mut counts = records.subjects();
    if counts.is_empty() {
        return Ok(Vec::new());
    }

    let mut skipped = Vec::new();
    let names: Vec<String> = counts.keys().cloned().collect();
    for batch in names.chunks(NAMES_PER_STEP) {
        for (name, refusal) in api.output(FindUnusableNames(batch.to_vec())).await? {
            let records = counts.remove(&name).unwrap_or_default();
            let reason = match refusal {
                Refusal::AboutNotChosen { id, .. } => Reason::NotChosen { records, id },
                Refusal::AboutSeveral { fits, .. } => Reason::SeveralPeers { records, fits },
                _ => Reason::NoPeer { records },
            };
            skipped.push(Skipped {
                place: Position::About { name },
                reason,
            });
        }
    }

    records.retain(|_, about| about.is_none_or(|name| counts.contains_key(name)));
    Ok(skipped)
}
