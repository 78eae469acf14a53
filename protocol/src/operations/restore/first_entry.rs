//! Writes and reads the extras of `Resumed`, the first entry of a log after a restore
//! (`docs/protocol/restore.md` §7.2).
//!
//! It is the only entry that a restored side sends before it believes its peer. So it carries all
//! that may prove who wrote it, and the mailboxes at which its writer is reached.

use allod_crypto::{SigningIdentity, VerifyKey};

use crate::{
    dispatch::capability_entries,
    model::relay::MailboxAddress,
    peer::{
        incarnation::{self, Incarnation},
        log,
        relationship::Relationship,
    },
    sharing::sweeps,
    step::tx::{Misbehaviour, StepResult, Tx},
    wire::{
        body::{Resumed, WireBody},
        extras::{Extras, LiveKey, LiveProof, MailboxList, RestoreProof},
        header::{Acknowledged, WireEntry},
        kind::EntryKind,
        session::LogOffer,
    },
};

/// Writes the first entry of a restored home's new log: the statement of what is open. A company
/// adds a proof that is signed with `signer`, the key of this restore.
pub(super) fn write_restored(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    statement: &Resumed,
    signer: Option<&SigningIdentity>,
) -> StepResult<()> {
    let own_log = log::load_own(tx, peer)?.log;
    let offer = Incarnation::load(tx, peer)?.and_then(|row| row.offer(own_log));
    let proof = match (signer, offer) {
        (Some(signer), Some(offer)) => Some(RestoreProof::new(
            signer,
            &peer.tag,
            peer.side.role(),
            &offer,
        )),
        _ => None,
    };
    write_statement(tx, peer, statement, Extras::from_option(proof.as_ref()))
}

/// Writes the first entry of the log that we begin in answer to a peer's restore: our statement of
/// what is open. It adds a proof signed with our live key, which is in no backup, to show that we
/// were not restored ourselves.
pub(super) fn write_answer(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    statement: &Resumed,
) -> StepResult<()> {
    let logs = [log::load_own(tx, peer)?.log, log::load_peer(tx, peer)?.log];
    let proof = LiveProof::new(&peer.live_identity(), &peer.tag, peer.side.role(), logs);
    write_statement(tx, peer, statement, Extras::default().with(&proof))
}

/// Appends the statement as our log's first entry, with these extras and the sweeps that we have
/// already applied.
fn write_statement(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    statement: &Resumed,
    extras: Extras,
) -> StepResult<()> {
    let extras = extras.with_optional(sweeps::spent_extra(tx, peer.id)?);
    capability_entries::begin_log_with(tx, peer, statement, extras)
}

/// What the first entry of an offered log shows, before the offer is accepted.
pub(crate) struct FirstEntry {
    /// How far its writer has our log.
    pub(super) acknowledged: Acknowledged,
    /// The key of a restore that has signed this offer.
    pub(super) restore_key: Option<[u8; 32]>,
    /// Whether it was signed for our present log by the home whose live key we know.
    pub(crate) is_from_live_home: bool,
    /// The mailboxes of its writer.
    pub(super) mailboxes: Vec<MailboxAddress>,
}

impl FirstEntry {
    /// Opens the first entry of an offered log, and verifies the proofs in it.
    pub(crate) fn open(
        tx: &Tx<'_>,
        peer: &Relationship,
        offer: &LogOffer,
        first: &WireEntry,
    ) -> StepResult<Self> {
        let body = log::open_first_entry(peer, offer, first)?;
        let extras = resumed_extras(&body).ok_or(Misbehaviour::Malformed)?;
        let role = peer.side.role().other();
        let logs = [offer.log, log::load_own(tx, peer)?.log];

        let restore_proof = extras
            .get::<RestoreProof>()
            .filter(|proof| proof.is_signed_for(&peer.tag, role, offer));
        // A backup from before live keys knows none. Only a home that was not restored sends a proof.
        let live_key = match extras.get::<LiveKey>() {
            Some(LiveKey(key))
                if peer.awaits_live_key(tx)? && incarnation::awaits_peer(tx, peer)? =>
            {
                Some(VerifyKey::from_bytes(key))
            }
            _ => peer.their_live_key(),
        };
        let is_from_live_home = match (extras.get::<LiveProof>(), live_key) {
            (Some(proof), Some(key)) => proof.is_signed_for(&key, &peer.tag, role, logs),
            _ => false,
        };
        let MailboxList(mailboxes) = extras.get().unwrap_or_default();
        Ok(Self {
            acknowledged: body.acknowledged,
            restore_key: restore_proof.map(|proof| proof.key),
            is_from_live_home,
            mailboxes,
        })
    }
}

fn resumed_extras(body: &WireBody) -> Option<Extras> {
    if body.kind != Resumed::KIND {
        return None;
    }
    Resumed::decode_body(&body.bytes)
        .ok()
        .map(|(_, extras)| extras)
}
