//! A person's other devices, such as a phone and a computer (`docs/protocol/devices.md` §29.2).
//!
//! Two devices are ordinary peers, each with its own home and its own grants. They are linked once
//! the person has marked the relationship on both, and each has announced that. Each then shows the
//! other its details and a list of its grants, and revokes a grant when the other asks. Nothing
//! else follows from a link, and no entry can mark a relationship.
//!
//! `Waiting -> Linked -> Blocked`. The end of the relationship blocks a device for good, and so
//! does a restore on either side, since a thief may have made it.

mod state;
mod tasks;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

pub use self::{
    state::{DETAILS, Detail, DeviceState, ListedGrant},
    tasks::{DeviceGrant, DeviceView, ListDevices, MarkDevice, RequestRevocation, SyncDevices},
};
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        time::Timestamp,
    },
    peer::{
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::revocation::revoke,
    step::{
        command::{EventKind, PeerState},
        job::Job,
        store::StoreResult,
        table::{Key, Table},
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::{
        extras::{UndeliveredGrant, UndeliveredGrants, WithinLimits},
        header::Hash,
    },
};

/// How far a link has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum LinkState {
    /// The other side has not announced that it is a device of the same person.
    Waiting,
    /// Both sides have marked each other.
    Linked,
    /// The link has ended for good.
    Blocked,
}

impl LinkState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The body of an entry between two devices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeviceEntry {
    /// The writer's person has marked the reader as a device.
    Marked,
    /// The payload is a [`DeviceState`], which replaces the one before. It is left out once a newer
    /// one exists.
    State,
    /// The reader is asked to revoke a grant that it has listed.
    TakeBack {
        /// The grant to revoke.
        grant: GrantId,
    },
}

/// The state of the link with another device of our user. [`MarkDevice`] creates it, so a
/// relationship is "marked" as a device exactly if it has this row.
#[derive(Debug, Default, Serialize, Deserialize)]
struct DeviceRow {
    /// Whether we have sent [`DeviceEntry::Marked`].
    has_sent_mark: bool,
    /// Whether we have received [`DeviceEntry::Marked`].
    is_marked_there: bool,
    /// The digest of the state that we last sent, and the sequence of its entry.
    sent: Option<(Hash, u64)>,
    /// The state that the device last sent, and when it arrived.
    their_state: Option<(DeviceState, Timestamp)>,
    /// Its grants that we have asked it to revoke, for as long as it lists them.
    requested: Vec<GrantId>,
    /// Whether our side closed the relationship.
    is_blocked_here: bool,
    /// The names of our own [`DETAILS`] that had a value at the last sync.
    our_fields: Vec<String>,
    /// The details that we have removed, and when. What the device wrote before that is not stored
    /// here.
    removed: Vec<(String, Timestamp)>,
    /// The grants in `their_state` whose creation or revocation has not reached the holder.
    undelivered: Vec<UndeliveredGrant>,
}

impl Coded for DeviceRow {}

impl DeviceRow {
    fn find(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::device(id))
    }

    /// Loads all marked relationships, each with its row.
    fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<(Relationship, Self)>> {
        let mut devices = Vec::new();
        for (key, row) in tx.scan_all::<Self>(&Key::table(Table::Devices))? {
            let peer = Relationship::load(tx, key.relationship_id())?;
            devices.push((peer, row));
        }
        Ok(devices)
    }

    /// Whether the link with this device is waiting for its confirmation, established, or ended for
    /// good. A restore on either side ends it, as does a closed or frozen relationship.
    fn link_state(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<LinkState> {
        // A restore on either side begins a new log.
        let has_first_logs = log::load_own(tx, peer)?.log == peer.my_first_log
            && log::load_peer(tx, peer)?.log == peer.their_first_log;
        Ok(match peer.state {
            PeerState::Pending => LinkState::Waiting,
            PeerState::Paired if has_first_logs && self.is_marked_there => LinkState::Linked,
            PeerState::Paired if has_first_logs => LinkState::Waiting,
            _ => LinkState::Blocked,
        })
    }

    /// Drops the payload of our last [`DeviceEntry::State`], so that the peer no longer gets it if
    /// it has not fetched it yet. The caller saves the row.
    fn drop_sent_state(&mut self, tx: &mut Tx<'_>, peer: &Relationship) {
        if let Some((_, sequence)) = self.sent.take() {
            log::drop_payload(tx, peer.id.scope(peer.my_first_log), sequence);
        }
    }

    /// Records which of our own contact details the user has removed since the last call, and
    /// deletes the same fields from our copy of the other device's state.
    fn follow_removals(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        let fields = state::load_details(tx)?
            .into_iter()
            .map(|detail| detail.field)
            .collect();
        let former_fields = std::mem::replace(&mut self.our_fields, fields);
        if former_fields == self.our_fields {
            return Ok(());
        }

        for field in former_fields {
            if self.our_fields.contains(&field) {
                continue;
            }

            if let Some((state, _)) = &mut self.their_state {
                state.details.retain(|detail| detail.field != field);
            }
            self.removed.retain(|(other, _)| *other != field);
            self.removed.push((field, tx.wall()));
        }
        self.save_shredding(tx, id)
    }

    /// Takes over the state that the device sent, without the details that we have removed since it
    /// wrote them.
    fn set_their_state(&mut self, mut state: DeviceState, now: Timestamp) {
        for (field, removed_at) in &self.removed {
            state
                .details
                .retain(|detail| detail.field != *field || *removed_at < detail.at);
        }
        self.requested
            .retain(|grant| state.loans.iter().any(|listed| listed.grant == *grant));
        self.their_state = Some((state, now));
    }

    /// Saves the row after values were removed from it, and schedules a rotation of its storage
    /// key, so that the old values cannot be recovered from the disk.
    fn save_shredding(&self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        tx.put(&Key::device(id), self);
        Job::schedule_reseal(tx, Key::device(id).bucket())
    }
}

/// Checks whether `entry`, given as log and sequence, is our latest [`DeviceEntry::State`] to this
/// peer. Returns `None` if it is not, and otherwise whether the device is still linked.
pub fn state_sent_in(
    tx: &Tx<'_>,
    peer: &Relationship,
    entry: (LogId, u64),
) -> StoreResult<Option<bool>> {
    let Some(row) = DeviceRow::find(tx, peer.id)? else {
        return Ok(None);
    };
    let sent_in = row.sent.map(|(_, sequence)| (peer.my_first_log, sequence));
    if sent_in != Some(entry) {
        return Ok(None);
    }
    Ok(Some(row.link_state(tx, peer)? == LinkState::Linked))
}

/// If the peer is a device, records that we closed the relationship, and deletes our copy of its
/// contact details. Its grants stay listed, since its owner may have lost it.
pub(crate) fn handle_closed_by_us(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(mut row) = DeviceRow::find(tx, peer.id)? else {
        return Ok(());
    };
    row.drop_sent_state(tx, peer);
    if let Some((state, _)) = &mut row.their_state {
        state.details.clear();
    }
    row.is_blocked_here = true;
    row.save_shredding(tx, peer.id)
}

/// If the peer is a device and has closed the relationship, deletes our copy of its state. We may
/// be the device that was lost, and so must retain nothing of the other.
pub(crate) fn handle_closed_by_peer(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(mut row) = DeviceRow::find(tx, peer.id)? else {
        return Ok(());
    };
    row.drop_sent_state(tx, peer);
    row.their_state = None;
    row.requested = Vec::new();
    row.save_shredding(tx, peer.id)
}

impl WithinLimits for DeviceEntry {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for DeviceEntry {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-device-marked", &[]),
        ("log-device-state", &[]),
        ("log-device-take-back", &[]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    /// Accepts entries only from a peer that our user marked as a device: `Marked` while the link
    /// is waiting, and the others once it is established.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        let Some(row) = DeviceRow::find(tx, peer.id)? else {
            return Ok(None);
        };
        let needed = if *self == Self::Marked {
            LinkState::Waiting
        } else {
            LinkState::Linked
        };
        Ok((row.link_state(tx, peer)? == needed).then_some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let mut row = DeviceRow::find(tx, peer.id)?.unwrap_or_default();
        match (entry.body(), entry.payload()) {
            (Self::TakeBack { grant }, _) => return revoke_for_device(tx, *grant),
            // The device dropped this payload, since it has a newer state.
            (Self::State, None) => return Ok(()),
            (Self::State, Some(payload)) => {
                let state = DeviceState::decode(payload)
                    .ok()
                    .filter(DeviceState::is_within_limits);
                let state = state.ok_or(Misbehaviour::Malformed)?;
                let UndeliveredGrants(undelivered) = entry.extras().get().unwrap_or_default();
                row.set_their_state(state, tx.wall());
                row.undelivered = undelivered;
                row.save_shredding(tx, peer.id)?;
            }
            (Self::Marked, _) => {
                row.is_marked_there = true;
                tx.put(&Key::device(peer.id), &row);
            }
        }

        watch_event::emit_for_peer(tx, peer, EventKind::Device);
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(match self {
            Self::Marked => "log-device-marked",
            Self::State => "log-device-state",
            Self::TakeBack { .. } => "log-device-take-back",
        }))
    }
}

/// Revokes one of our grants at the request of a linked device, as if the user had asked here. A
/// grant that has ended meanwhile is left as it is.
fn revoke_for_device(tx: &mut Tx<'_>, id: GrantId) -> StepResult<()> {
    let Some((holder, mut grant)) = state::active_grants(tx)?
        .into_iter()
        .find(|(_, grant)| grant.id == id)
    else {
        return Ok(());
    };

    let indexes = grant.live_indexes();
    revoke(tx, &holder, &mut grant, &indexes)?;
    tx.note(Note::Ended(holder.id));
    Ok(())
}
