//! The mailboxes that invitations and counter codes name (`docs/protocol/reach.md` §27.1).
//!
//! A node with a relay always names them, since a phone can't dial even a public address.
//!
//! A person has new ones for each invitation, so that two invitations share nothing. A company has
//! one lasting set for all its invitations and codes, since a relay allows few new mailboxes a day.
//!
//! A company's cards name a further set, which takes openings. No backup holds its seed.

use std::collections::BTreeMap;

use allod_crypto::{
    SecretKey,
    pairing::{RelayMailbox, Ways},
};
use serde::{Deserialize, Serialize};

use super::{
    invitation::{InvitationRow, InvitationState, pick_addresses},
    prekeys::Prekeys,
};
use crate::{
    model::{
        address::parse_multiaddr,
        codec::Coded,
        id::InvitationId,
        relay::{MailboxAddress, NamedBy, RelayAccess},
        time::Timestamp,
    },
    peer::{
        mailboxes,
        relays::{self, Relay},
        subject,
    },
    step::{
        effect::{MailboxAudience, OwnMailbox},
        secret::StoredKey,
        shard,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The id under which a company's mailboxes are stored.
pub(crate) const COUNTER_ID: InvitationId = InvitationId::from_bytes([0; 16]);
/// The id of the mailboxes that it had before it last replaced its codes. They stay open, since a
/// customer's backup may know no other way to send a revocation.
const FORMER_COUNTER: InvitationId = InvitationId::from_bytes([0xff; 16]);

/// The ids of a company's own mailboxes, which its backups hold.
pub(crate) const COUNTERS: [InvitationId; 2] = [COUNTER_ID, FORMER_COUNTER];

/// The id of the mailboxes that take openings.
const OPENINGS_ID: InvitationId = InvitationId::from_bytes([0xfe; 16]);

/// The mailboxes of one invitation, of the counter, or for openings.
#[derive(Serialize, Deserialize)]
pub(super) struct InvitationMailboxes {
    /// The seed from which the secret of each mailbox is derived.
    seed: StoredKey,
    /// The relays at which a mailbox is open.
    relays: Vec<RelayAccess>,
    /// Whether known peers may call here too, as at the addresses beside it
    /// (`docs/protocol/connections.md` §7.4).
    accepts_hellos: bool,
}

impl Coded for InvitationMailboxes {}

impl InvitationMailboxes {
    /// The addresses and mailboxes that a new invitation or code lists. For a person, it also
    /// returns the new mailboxes, which the caller has to open. A company uses its counter's
    /// mailboxes, which are opened here if they don't exist yet.
    pub(super) fn prepare_ways(
        tx: &mut Tx<'_>,
        addresses: &[String],
    ) -> StoreResult<(Ways, Option<Self>)> {
        let accesses: Vec<_> = relays::load_ours(tx)?.iter().map(Relay::access).collect();
        Self::prepare_ways_at(tx, addresses, &accesses)
    }

    /// Like [`Self::prepare_ways`], with a person's mailboxes at these relays.
    pub(super) fn prepare_ways_at(
        tx: &mut Tx<'_>,
        addresses: &[String],
        accesses: &[RelayAccess],
    ) -> StoreResult<(Ways, Option<Self>)> {
        let dial_addresses = if shard::load_number(tx)?.is_some() {
            // A shard's addresses include its standby's, and either of the two may be the one that
            // serves.
            addresses
                .iter()
                .filter_map(|address| parse_multiaddr(address))
                .collect()
        } else {
            pick_addresses(addresses)
        };
        let mut ways = Ways::from(dial_addresses);
        if accesses.is_empty() {
            return Ok((ways, None));
        }

        if !subject::is_company(tx)? {
            let fresh = Self::generate(tx, addresses, accesses);
            ways.mailboxes = fresh.relay_mailboxes();
            return Ok((ways, Some(fresh)));
        }

        let counter: Self = match tx.get(&Key::pairing_mailboxes(COUNTER_ID))? {
            Some(counter) => counter,
            None => {
                let counter = Self::generate(tx, addresses, accesses);
                counter.save(tx, COUNTER_ID, &[]);
                counter
            }
        };
        ways.mailboxes = counter.relay_mailboxes();
        Ok((ways, None))
    }

    /// New mailboxes at these relays, for an invitation that also names `addresses`.
    fn generate(tx: &mut Tx<'_>, addresses: &[String], accesses: &[RelayAccess]) -> Self {
        Self {
            seed: StoredKey::from_key(&SecretKey::random(tx.rng)),
            relays: accesses.to_vec(),
            accepts_hellos: !addresses.is_empty(),
        }
    }

    /// The mailboxes in the form that an invitation holds.
    fn relay_mailboxes(&self) -> Vec<RelayMailbox> {
        mailboxes::derive_addresses(&self.seed.key(), &self.relays)
            .into_iter()
            .map(|address| RelayMailbox {
                relay: address.relay.to_string(),
                name: address.name.0,
            })
            .collect()
    }

    /// Stores the row under `id`, and opens and closes mailboxes where its relays differ from
    /// `before`.
    fn save(&self, tx: &mut Tx<'_>, id: InvitationId, before: &[RelayAccess]) {
        self.move_mailboxes(tx, id, before, &self.relays);
        tx.put(&Key::pairing_mailboxes(id), self);
    }

    /// Opens and closes mailboxes, so that they are at the `new` relays and no longer at the `old`
    /// ones.
    fn move_mailboxes(
        &self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        old: &[RelayAccess],
        new: &[RelayAccess],
    ) {
        let serves = if COUNTERS.contains(&id) {
            MailboxAudience::Counter
        } else if id == OPENINGS_ID {
            MailboxAudience::Openings
        } else {
            MailboxAudience::Invitation(id)
        };
        mailboxes::move_mailboxes(tx, &self.seed.key(), serves, old, new);
    }

    /// Closes all mailboxes, and deletes the row.
    fn close(&self, tx: &mut Tx<'_>, id: InvitationId) {
        self.move_mailboxes(tx, id, &self.relays, &[]);
        tx.delete(&Key::pairing_mailboxes(id));
    }

    fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<(InvitationId, Self)>> {
        let rows = tx.scan_all(&Key::table(Table::PairingMailboxes))?;
        Ok(rows
            .into_iter()
            .map(|(key, row)| (key.invitation_id(), row))
            .collect())
    }
}

/// A person's invitations whose mailboxes are open. Each has its expiry, or `None` once it is used,
/// cancelled or expired. An entry is removed when its mailboxes are closed.
#[derive(Default)]
pub(super) struct OpenInvitationMailboxes(BTreeMap<InvitationId, Option<Timestamp>>);

impl OpenInvitationMailboxes {
    /// Opens the mailboxes of the counter and of usable invitations again at the start. Those of
    /// invitations that are used, cancelled or expired are closed.
    pub(super) fn reopen(tx: &mut Tx<'_>) -> StoreResult<Self> {
        let mut expiries = BTreeMap::new();
        for (id, entrance) in InvitationMailboxes::load_all(tx)? {
            let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
            if let Some(row) = row
                && row.state == InvitationState::Open
                && row.expires > tx.wall()
            {
                expiries.insert(id, Some(row.expires));
            } else if !COUNTERS.contains(&id) && id != OPENINGS_ID {
                entrance.close(tx, id);
                continue;
            }
            entrance.move_mailboxes(tx, id, &[], &entrance.relays);
        }

        ensure_counter_mailboxes(tx)?;
        Ok(Self(expiries))
    }

    /// Stores and opens the mailboxes of a new invitation.
    pub(super) fn open(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        entrance: &InvitationMailboxes,
        expires: Timestamp,
    ) {
        entrance.save(tx, id, &[]);
        self.0.insert(id, Some(expires));
    }

    /// Notes that an invitation was used or cancelled.
    pub(super) fn mark_spent(&mut self, id: InvitationId) {
        if let Some(expires) = self.0.get_mut(&id) {
            *expires = None;
        }
    }

    /// Closes the mailboxes of invitations that are used, cancelled or expired, unless they are
    /// still in use.
    pub(super) fn close_spent(
        &mut self,
        tx: &mut Tx<'_>,
        is_in_use: impl Fn(InvitationId) -> bool,
    ) -> StoreResult<()> {
        let now = tx.wall();
        let spent = self.0.extract_if(.., |id, expires| {
            // An expired invitation counts as spent from now on, so that it wakes the engine only
            // once.
            if expires.is_some_and(|at| at <= now) {
                *expires = None;
            }
            expires.is_none() && !is_in_use(*id)
        });
        for (id, _) in spent {
            if let Some(entrance) = tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(id))? {
                entrance.close(tx, id);
            }
        }
        Ok(())
    }

    /// When the next unused invitation with open mailboxes expires.
    pub(super) fn next_expiry(&self) -> Option<Timestamp> {
        self.0.values().flatten().copied().min()
    }
}

/// Closes the mailboxes at relays that are no longer ours. A company also gets its own at each new
/// relay.
pub(crate) fn apply_relay_changes(tx: &mut Tx<'_>) -> StoreResult<()> {
    let our_relays = relays::load_ours(tx)?;
    for (id, mut entrance) in InvitationMailboxes::load_all(tx)? {
        let old = std::mem::take(&mut entrance.relays);
        for relay in &our_relays {
            if [COUNTER_ID, OPENINGS_ID].contains(&id)
                || old.iter().any(|access| access.url == relay.url)
            {
                entrance.relays.push(relay.access());
            }
        }

        // A choice has its mailboxes at the seller's relays, which stay.
        for access in &old {
            let is_ours = our_relays.iter().any(|relay| relay.url == access.url);
            if access.named_by == NamedBy::Others && !is_ours {
                entrance.relays.push(access.clone());
            }
        }
        entrance.save(tx, id, &old);
    }
    ensure_counter_mailboxes(tx)
}

/// Opens the counter of a company that has a relay. Its customers find it there once their own
/// mailboxes are gone.
fn ensure_counter_mailboxes(tx: &mut Tx<'_>) -> StoreResult<()> {
    if subject::is_company(tx)? {
        InvitationMailboxes::prepare_ways(tx, &[])?;
    }
    Ok(())
}

/// The mailboxes of this company's counter, in ascending order of relay.
pub(crate) fn counter_mailboxes(tx: &Tx<'_>) -> StoreResult<Vec<MailboxAddress>> {
    let counter = tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(COUNTER_ID))?;
    Ok(counter
        .map(|counter| mailboxes::derive_addresses(&counter.seed.key(), &counter.relays))
        .unwrap_or_default())
}

/// This company's mailboxes for openings, in ascending order of relay.
pub(crate) fn opening_mailboxes(tx: &Tx<'_>) -> StoreResult<Vec<OwnMailbox>> {
    let row = tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(OPENINGS_ID))?;
    let derive = |row: InvitationMailboxes| {
        mailboxes::derive_own(&row.seed.key(), MailboxAudience::Openings, &row.relays)
    };
    Ok(row.map(derive).unwrap_or_default())
}

/// Like [`opening_mailboxes`], but opens them if this company has a relay and none yet.
pub(crate) fn ensure_opening_mailboxes(tx: &mut Tx<'_>) -> StoreResult<Vec<OwnMailbox>> {
    let accesses: Vec<_> = relays::load_ours(tx)?.iter().map(Relay::access).collect();
    if !accesses.is_empty() && !tx.has(&Key::pairing_mailboxes(OPENINGS_ID))? {
        InvitationMailboxes::generate(tx, &[], &accesses).save(tx, OPENINGS_ID, &[]);
    }
    opening_mailboxes(tx)
}

/// Drops our mailboxes for openings at a restore. They are not closed, since the node that was copied
/// may still read them.
pub(crate) fn forget_opening_mailboxes(tx: &mut Tx<'_>) {
    tx.delete(&Key::pairing_mailboxes(OPENINGS_ID));
}

/// Lists the mailboxes of this company's counter, for the file at its domain.
#[derive(Debug)]
pub struct ListCounterMailboxes;

impl Task for ListCounterMailboxes {
    type Output = Vec<MailboxAddress>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<MailboxAddress>> {
        Ok(counter_mailboxes(tx)?)
    }
}

/// Gives the counter's mailboxes a new seed, since whoever has the old one can read and close them.
///
/// The present mailboxes stay open as the former counter, and the ones before them are closed. The
/// prekeys and the mailboxes for openings go at once, since they served only withdrawn codes.
pub(super) fn replace_counter_mailboxes(tx: &mut Tx<'_>) -> StoreResult<()> {
    Prekeys::load(tx)?.shred_all(tx)?;
    if let Some(row) = tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(OPENINGS_ID))? {
        row.close(tx, OPENINGS_ID);
    }

    if let Some(mut entrance) =
        tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(COUNTER_ID))?
    {
        if let Some(oldest) =
            tx.get::<InvitationMailboxes>(&Key::pairing_mailboxes(FORMER_COUNTER))?
        {
            oldest.close(tx, FORMER_COUNTER);
        }
        tx.put(&Key::pairing_mailboxes(FORMER_COUNTER), &entrance);
        entrance.seed = StoredKey::from_key(&SecretKey::random(tx.rng));
        entrance.save(tx, COUNTER_ID, &[]);
    }
    Ok(())
}

/// Whether a known peer may call at the mailboxes of this invitation.
pub(crate) fn accepts_hellos(tx: &Tx<'_>, id: InvitationId) -> StoreResult<bool> {
    Ok(tx
        .get::<InvitationMailboxes>(&Key::pairing_mailboxes(id))?
        .is_some_and(|entrance| entrance.accepts_hellos))
}
