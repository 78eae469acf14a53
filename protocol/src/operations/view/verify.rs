//! Verifies whole logs, for `log --verify` and `doctor`.

use allod_crypto::{VerifyKey, sha256};

use crate::{
    dispatch::kinds,
    model::{id::LogId, lookup::PeerLookup},
    peer::{
        incarnation, log,
        relationship::{Freeze, Relationship},
    },
    record,
    sharing::grant::hex,
    step::{
        command::{PeerState, VerifiedView},
        store::StoreResult,
        table::{EntryPart, Key},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::header::{ENTRY_DOMAIN, Header},
};

/// Checks each entry's signature, chain link and body, and that each log ends at its stored head.
/// Without `peer`, it checks all logs and the record counts.
#[derive(Debug)]
pub struct Verify {
    /// The peer whose logs to check.
    pub peer: Option<PeerLookup>,
}

impl Task for Verify {
    type Output = VerifiedView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut view = verify_logs(tx, &Relationship::look_up_or_all(tx, self.peer.as_ref())?)?;
        if self.peer.is_none() {
            verify_counts(tx, &mut view)?;
        }
        Ok(view)
    }
}

/// A log to verify, with where it has to end.
struct ExpectedLog {
    id: LogId,
    /// The sequence after its last entry.
    next: u64,
    last_hash: [u8; 32],
    writers_key: VerifyKey,
}

/// Verifies all logs of these relationships, and reports those that are forked or superseded too.
pub(super) fn verify_logs(tx: &Tx<'_>, relationships: &[Relationship]) -> StepResult<VerifiedView> {
    let mut view = VerifiedView {
        ok: true,
        entries: 0,
        gaps: Vec::new(),
        heads: Vec::new(),
    };
    for relationship in relationships {
        for log in expected_logs(tx, relationship)? {
            verify_log(tx, relationship, &log, &mut view)?;
        }

        let problem = match relationship.frozen {
            Some(Freeze::Forked) => "verify-fork",
            // Once the relationship has ended, there is nothing left to do about it.
            Some(Freeze::WeAreOlder) if relationship.state != PeerState::Closed => {
                VerifiedView::OLDER_COPY
            }
            _ => continue,
        };
        let their_log = log::load_peer(tx, relationship)?;
        let location = entry_location(relationship, their_log.log, their_log.next_sequence - 1);
        view.gaps.push((problem, location));
    }

    view.ok = view.gaps.is_empty();
    Ok(view)
}

/// The logs of a relationship: those that a restore ended, then ours, then the peer's.
fn expected_logs(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Vec<ExpectedLog>> {
    let mut logs = Vec::new();
    for former in incarnation::former_logs(tx, relationship)? {
        let writers_key = if former.is_ours {
            relationship.my_key()
        } else {
            relationship.their_key()
        };
        logs.push(ExpectedLog {
            id: former.log,
            next: former.next_sequence,
            last_hash: former.last_hash,
            writers_key,
        });
    }

    let ours = log::load_own(tx, relationship)?;
    logs.push(ExpectedLog {
        id: ours.log,
        next: ours.next_sequence,
        last_hash: ours.last_hash,
        writers_key: relationship.my_key(),
    });
    let theirs = log::load_peer(tx, relationship)?;
    logs.push(ExpectedLog {
        id: theirs.log,
        next: theirs.next_sequence,
        last_hash: theirs.last_hash,
        writers_key: relationship.their_key(),
    });
    Ok(logs)
}

/// Checks each stored entry of one log and its end, and adds the results to the view.
fn verify_log(
    tx: &Tx<'_>,
    peer: &Relationship,
    log: &ExpectedLog,
    view: &mut VerifiedView,
) -> StoreResult<()> {
    let start = log::pruned::LogStart::load_or_default(tx, peer.id.scope(log.id))?;
    let mut previous = start.previous;
    for sequence in start.sequence..log.next {
        if let Some(problem) =
            check_entry(tx, peer, log.id, sequence, &mut previous, &log.writers_key)
        {
            view.gaps
                .push((problem, entry_location(peer, log.id, sequence)));
        }
        view.entries += 1;
    }

    let last = log.next - 1;
    if previous != log.last_hash {
        view.gaps
            .push(("verify-head", entry_location(peer, log.id, last)));
    }
    view.heads
        .push((log.id.to_full_string(), last, hex(&log.last_hash)));
    Ok(())
}

/// Counts the records, and adds a gap to the view if another count is stored.
///
/// # Errors
/// A fault of the store.
pub fn verify_counts(tx: &Tx<'_>, view: &mut VerifiedView) -> StepResult<()> {
    let stored = record::load_counts(tx)?;
    let counted = record::recount(tx)?;
    if stored != counted {
        let records = format!("{}/{}", counted.records, stored.records);
        view.gaps.push((
            "verify-counts",
            message_arguments("", String::new(), records),
        ));
        view.ok = false;
    }
    Ok(())
}

/// The arguments that name one log entry in the message about a problem.
fn entry_location(peer: &Relationship, log: LogId, sequence: u64) -> Vec<(&'static str, String)> {
    message_arguments(&peer.petname, log.to_string(), sequence.to_string())
}

fn message_arguments(peer: &str, log: String, sequence: String) -> Vec<(&'static str, String)> {
    vec![("peer", peer.to_owned()), ("log", log), ("seq", sequence)]
}

/// Checks one stored entry, and returns the message id of its problem, if it has one. `previous` is
/// the hash that the entry must follow, and becomes that of this entry if its signature is valid.
fn check_entry(
    tx: &Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
    previous: &mut [u8; 32],
    key: &VerifyKey,
) -> Option<&'static str> {
    let part_key = |part| Key::entry(relationship.id.scope(log), sequence, part);
    let stored = tx.get_raw(&part_key(EntryPart::Header)).ok().flatten();
    let Some((header, signature)) = stored.as_deref().and_then(Header::from_signed) else {
        return Some("verify-missing");
    };
    if key
        .verify(ENTRY_DOMAIN, &header.to_bytes(), signature)
        .is_err()
    {
        return Some("verify-signature");
    }

    let follows = header.previous == *previous && header.sequence == sequence && header.log == log;
    *previous = header.hash();
    if !follows {
        return Some("verify-broken");
    }

    let body = tx
        .get_raw(&part_key(EntryPart::Body))
        .ok()
        .flatten()
        .unwrap_or_default();
    let is_intact = sha256(&[&body]) == header.body_hash
        && matches!(
            kinds::load_body(tx, relationship, log, sequence),
            Ok(Some(_))
        );
    if is_intact { None } else { Some("verify-body") }
}
