//! Verifies whole logs, for `log --verify` and `doctor`.

use allod_crypto::sha256;

use crate::{
    dispatch::kinds,
    model::id::LogId,
    peer::{
        incarnation, log,
        relationship::{Freeze, Relationship},
    },
    record,
    sharing::grant::hex,
    step::{
        command::{PeerState, VerifiedView},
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
    pub peer: Option<String>,
}

impl Task for Verify {
    type Output = VerifiedView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut view = verify_logs(tx, &Relationship::named_or_all(tx, self.peer.as_deref())?)?;
        if self.peer.is_none() {
            verify_counts(tx, &mut view)?;
        }
        Ok(view)
    }
}

pub(super) fn verify_logs(tx: &Tx<'_>, relationships: &[Relationship]) -> StepResult<VerifiedView> {
    let mut view = VerifiedView {
        ok: true,
        entries: 0,
        gaps: Vec::new(),
        heads: Vec::new(),
    };
    for relationship in relationships {
        let own = log::own(tx, relationship)?;
        let their = log::theirs(tx, relationship)?;
        let place = |log: LogId, sequence: u64| {
            facts(&relationship.petname, log.to_string(), sequence.to_string())
        };
        let key = |sent| {
            if sent {
                relationship.my_key()
            } else {
                relationship.their_key()
            }
        };
        let former = incarnation::former(tx, relationship)?;
        let former = former
            .iter()
            .map(|former| (former.log, former.next, former.last, key(former.sent)));
        let sides = former.chain([
            (own.log, own.next, own.last, key(true)),
            (their.log, their.next, their.last, key(false)),
        ]);

        for (log, next, last, key) in sides {
            let start = log::pruned::Start::of(tx, relationship.id.scope(log))?;
            let mut previous = start.previous;
            for sequence in start.sequence..next {
                if let Some(problem) =
                    check_entry(tx, relationship, log, sequence, &mut previous, &key)
                {
                    view.gaps.push((problem, place(log, sequence)));
                }
                view.entries += 1;
            }

            if previous != last {
                view.gaps.push(("verify-head", place(log, next - 1)));
            }
            view.heads.push((log.long(), next - 1, hex(&last)));
        }

        match relationship.frozen {
            Some(Freeze::Forked) => view
                .gaps
                .push(("verify-fork", place(their.log, their.next - 1))),
            // Once the relationship has ended, there is nothing left to do about it.
            Some(Freeze::WeAreOlder) if relationship.state != PeerState::Closed => {
                view.gaps
                    .push((VerifiedView::OLDER_COPY, place(their.log, their.next - 1)));
            }
            _ => {}
        }
    }

    view.ok = view.gaps.is_empty();
    Ok(view)
}

/// Counts the records, and adds a gap if another count is stored.
pub fn verify_counts(tx: &Tx<'_>, view: &mut VerifiedView) -> StepResult<()> {
    let kept = record::counts(tx)?;
    let counted = record::recount(tx)?;
    if kept != counted {
        let records = format!("{}/{}", counted.records, kept.records);
        view.gaps
            .push(("verify-counts", facts("", String::new(), records)));
        view.ok = false;
    }
    Ok(())
}

fn facts(peer: &str, log: String, sequence: String) -> Vec<(&'static str, String)> {
    vec![("peer", peer.to_owned()), ("log", log), ("seq", sequence)]
}

fn check_entry(
    tx: &Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
    previous: &mut [u8; 32],
    key: &allod_crypto::VerifyKey,
) -> Option<&'static str> {
    let stored = match tx.get_raw(&Key::entry(
        relationship.id.scope(log),
        sequence,
        EntryPart::Header,
    )) {
        Ok(Some(stored)) if stored.len() == Header::BYTES + 64 => stored,
        _ => return Some("verify-missing"),
    };
    let (bytes, signature) = stored.split_at(Header::BYTES);
    let bytes: &[u8; Header::BYTES] = bytes.try_into().ok()?;
    let signature: &[u8; 64] = signature.try_into().ok()?;
    let Some(header) = Header::from_bytes(bytes) else {
        return Some("verify-missing");
    };
    if key.verify(ENTRY_DOMAIN, bytes, signature).is_err() {
        return Some("verify-signature");
    }

    let follows = header.previous == *previous && header.sequence == sequence && header.log == log;
    *previous = header.hash();
    if !follows {
        return Some("verify-broken");
    }

    let body = tx
        .get_raw(&Key::entry(
            relationship.id.scope(log),
            sequence,
            EntryPart::Body,
        ))
        .ok()
        .flatten()
        .unwrap_or_default();

    let intact = sha256(&[&body]) == header.body_hash
        && matches!(
            kinds::kept_body(tx, relationship, log, sequence),
            Ok(Some(_))
        );
    (!intact).then_some("verify-body")
}
