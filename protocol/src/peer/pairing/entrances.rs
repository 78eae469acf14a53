//! The boxes that invitations and counter codes name (`docs/PROTOCOL.md` §27.1).
//!
//! A node with a market always names them, since a phone can't dial even a public address.
//!
//! A person has new ones for each invitation, so that two invitations share nothing. A company has
//! one lasting set for all its invitations and codes, since a market allows few new boxes a day.
//! Each of its shards draws its own set, so that no two read one box.

use std::collections::BTreeMap;

use allod_crypto::{
    SecretKey,
    pairing::{MarketBox, Ways},
};
use serde::{Deserialize, Serialize};

use super::invitation::{InvitationRow, InvitationState, to_name};
use crate::{
    model::{
        address::dial_address,
        codec::Coded,
        id::InvitationId,
        market::{BoxAddress, MarketAccess, NamedBy},
        time::Timestamp,
    },
    peer::{
        about, boxes,
        markets::{self, Market},
    },
    step::{
        effect::Serves,
        secret::StoredKey,
        shared::{self, Sort},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// The id under which a company's boxes are stored.
pub(crate) const COUNTER: InvitationId = InvitationId::from_bytes([0; 16]);
/// The id of the boxes that it had before it last replaced its codes. They stay open, since a
/// customer's backup may know no other way to send a revocation.
const FORMER_COUNTER: InvitationId = InvitationId::from_bytes([0xff; 16]);

/// The ids of a company's own boxes, which its backups hold.
pub(crate) const COUNTERS: [InvitationId; 2] = [COUNTER, FORMER_COUNTER];

/// The boxes of one invitation, or of the counter.
#[derive(Serialize, Deserialize)]
pub(super) struct Entrance {
    /// The seed from which the secret of each box is derived.
    seed: StoredKey,
    /// The markets at which a box is open.
    open: Vec<MarketAccess>,
    /// Whether known peers may call here too, as at the addresses beside it (`docs/PROTOCOL.md`
    /// §7.4).
    takes_hellos: bool,
}

impl Coded for Entrance {}

impl Entrance {
    /// The ways that a new invitation or code names. A person's boxes come with them, and are not
    /// open yet.
    pub(super) fn ways(tx: &mut Tx<'_>, addresses: &[String]) -> StoreResult<(Ways, Option<Self>)> {
        let accesses: Vec<_> = markets::ours(tx)?.iter().map(Market::access).collect();
        Self::ways_at(tx, addresses, &accesses)
    }

    /// Like [`Self::ways`], with a person's boxes at these markets.
    pub(super) fn ways_at(
        tx: &mut Tx<'_>,
        addresses: &[String],
        accesses: &[MarketAccess],
    ) -> StoreResult<(Ways, Option<Self>)> {
        let dial_addresses = if shared::shard(tx)?.is_some() {
            // A shard's addresses include its standby's, and either of the two may be the one that
            // serves.
            addresses
                .iter()
                .filter_map(|address| dial_address(address))
                .collect()
        } else {
            to_name(addresses)
        };
        let mut ways = Ways::from(dial_addresses);
        if accesses.is_empty() {
            return Ok((ways, None));
        }

        if !about::is_companys(tx)? {
            let fresh = Self::generate(tx, addresses, accesses);
            ways.boxes = fresh.market_boxes();
            return Ok((ways, Some(fresh)));
        }

        let counter: Self = match tx.get(&Key::pairing_boxes(COUNTER))? {
            Some(counter) => counter,
            None => {
                let counter = Self::generate(tx, addresses, accesses);
                counter.save(tx, COUNTER, &[]);
                counter
            }
        };
        ways.boxes = counter.market_boxes();
        Ok((ways, None))
    }

    /// New boxes at these markets, for an invitation that also names `addresses`.
    fn generate(tx: &mut Tx<'_>, addresses: &[String], accesses: &[MarketAccess]) -> Self {
        Self {
            seed: StoredKey::keep(&SecretKey::random(tx.rng)),
            open: accesses.to_vec(),
            takes_hellos: !addresses.is_empty(),
        }
    }

    /// The boxes in the form that an invitation holds.
    fn market_boxes(&self) -> Vec<MarketBox> {
        boxes::addresses(&self.seed.key(), &self.open)
            .into_iter()
            .map(|address| MarketBox {
                market: address.market.to_string(),
                name: address.name.0,
            })
            .collect()
    }

    /// Stores it, and opens and closes what differs from `before`.
    fn save(&self, tx: &mut Tx<'_>, id: InvitationId, before: &[MarketAccess]) {
        self.shift(tx, id, before, &self.open);
        tx.put(&Key::pairing_boxes(id), self);
    }

    /// Opens and closes boxes, so that they are at the `new` markets and no longer at the `old`
    /// ones.
    fn shift(&self, tx: &mut Tx<'_>, id: InvitationId, old: &[MarketAccess], new: &[MarketAccess]) {
        let serves = if COUNTERS.contains(&id) {
            Serves::Counter
        } else {
            Serves::Invitation(id)
        };
        boxes::shift(tx, &self.seed.key(), serves, old, new);
    }

    /// Closes all boxes, and deletes the row.
    fn close(&self, tx: &mut Tx<'_>, id: InvitationId) {
        self.shift(tx, id, &self.open, &[]);
        tx.delete(&Key::pairing_boxes(id));
    }

    fn all(tx: &Tx<'_>) -> StoreResult<Vec<(InvitationId, Self)>> {
        let rows = tx.scan_all(&Key::table(Table::PairingBoxes))?;
        Ok(rows
            .into_iter()
            .map(|(key, row)| (key.invitation_id(), row))
            .collect())
    }
}

/// A person's invitations whose boxes are open, each with its expiry for as long as it can be used.
#[derive(Default)]
pub(super) struct Entrances(BTreeMap<InvitationId, Option<Timestamp>>);

impl Entrances {
    /// Opens the boxes of an earlier run again, and closes those whose invitation is spent.
    pub(super) fn take_up(tx: &mut Tx<'_>) -> StoreResult<Self> {
        let mut expiries = BTreeMap::new();
        for (id, entrance) in Entrance::all(tx)? {
            let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
            if let Some(row) = row
                && row.state == InvitationState::Open
                && row.expires > tx.wall()
            {
                expiries.insert(id, Some(row.expires));
            } else if !COUNTERS.contains(&id) {
                entrance.close(tx, id);
                continue;
            }
            entrance.shift(tx, id, &[], &entrance.open);
        }

        provide_counter(tx)?;
        Ok(Self(expiries))
    }

    /// Stores and opens the boxes of a new invitation.
    pub(super) fn open(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        entrance: &Entrance,
        expires: Timestamp,
    ) {
        entrance.save(tx, id, &[]);
        self.0.insert(id, Some(expires));
    }

    /// Notes that an invitation was used or cancelled.
    pub(super) fn spend(&mut self, id: InvitationId) {
        if let Some(expires) = self.0.get_mut(&id) {
            *expires = None;
        }
    }

    /// Closes the boxes of invitations that are spent or expired, unless they are still in use.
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
            if let Some(entrance) = tx.get::<Entrance>(&Key::pairing_boxes(id))? {
                entrance.close(tx, id);
            }
        }
        Ok(())
    }

    pub(super) fn next_expiry(&self) -> Option<Timestamp> {
        self.0.values().flatten().copied().min()
    }
}

/// Closes the boxes at markets that are no longer ours. The counter also gets one at each new
/// market.
pub(crate) fn follow_markets(tx: &mut Tx<'_>) -> StoreResult<()> {
    let our_markets = markets::ours(tx)?;
    for (id, mut entrance) in Entrance::all(tx)? {
        let old = std::mem::take(&mut entrance.open);
        for market in &our_markets {
            if id == COUNTER || old.iter().any(|access| access.url == market.url) {
                entrance.open.push(market.access());
            }
        }

        // A choice has its boxes at the seller's markets, which stay.
        for access in &old {
            let is_ours = our_markets.iter().any(|market| market.url == access.url);
            if access.named_by == NamedBy::Others && !is_ours {
                entrance.open.push(access.clone());
            }
        }
        entrance.save(tx, id, &old);
    }
    provide_counter(tx)
}

/// Opens the counter of a company that has a market. Its customers find it there once their own
/// boxes are gone.
fn provide_counter(tx: &mut Tx<'_>) -> StoreResult<()> {
    if about::is_companys(tx)? {
        Entrance::ways(tx, &[])?;
    }
    Ok(())
}

/// The boxes of this company's counter, in ascending order of market. Each shard has its own.
pub(crate) fn counter_boxes(tx: &Tx<'_>) -> StoreResult<Vec<BoxAddress>> {
    let counter = tx.get::<Entrance>(&Key::pairing_boxes(COUNTER))?;
    Ok(counter
        .map(|counter| boxes::addresses(&counter.seed.key(), &counter.open))
        .unwrap_or_default())
}

/// Lists the boxes of this company's counter, for the file at its domain.
#[derive(Debug)]
pub struct ListCounter;

impl Task for ListCounter {
    type Output = Vec<BoxAddress>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<BoxAddress>> {
        Ok(counter_boxes(tx)?)
    }
}

/// Changes whenever the company replaces its codes. Its shards share this, and not their seeds.
#[derive(PartialEq, Serialize, Deserialize)]
struct Generation([u8; 16]);

impl Coded for Generation {}

impl Generation {
    fn key() -> Key {
        Key::meta("counter-generation")
    }

    fn of(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Self::key())
    }

    /// Gives this shard's counter new boxes, unless it has done so for this generation.
    fn begin(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if Self::of(tx)?.as_ref() == Some(&self) {
            return Ok(());
        }

        tx.put(&Self::key(), &self);
        SHARED.changed(tx, "");
        if let Some(mut entrance) = tx.get::<Entrance>(&Key::pairing_boxes(COUNTER))? {
            if let Some(oldest) = tx.get::<Entrance>(&Key::pairing_boxes(FORMER_COUNTER))? {
                oldest.close(tx, FORMER_COUNTER);
            }
            tx.put(&Key::pairing_boxes(FORMER_COUNTER), &entrance);
            entrance.seed = StoredKey::keep(&SecretKey::random(tx.rng));
            entrance.save(tx, COUNTER, &[]);
        }
        Ok(())
    }
}

/// Every shard moves its counter when one does.
pub(crate) const SHARED: Sort = Sort {
    word: "counter",
    rank: 59,
    // There is one such item at most, and its id is empty.
    ids: |tx| {
        Ok(Generation::of(tx)?
            .map(|_| String::new())
            .into_iter()
            .collect())
    },
    read: |tx, _| Ok(Generation::of(tx)?.map(|generation| generation.encode())),
    adopt: |tx, _, bytes| {
        let generation: Generation = shared::decode(bytes.ok_or(shared::UNREADABLE)?)?;
        generation.begin(tx)?;
        tx.note(Note::ProfileChanged);
        Ok(())
    },
};

/// Gives the counter's boxes a new seed. Whoever has the old one can read and close the old boxes.
pub(super) fn move_counter(tx: &mut Tx<'_>) -> StoreResult<()> {
    Generation(tx.random_bytes()).begin(tx)
}

/// Whether a known peer may call at the boxes of this invitation.
pub(crate) fn takes_hellos(tx: &Tx<'_>, id: InvitationId) -> StoreResult<bool> {
    Ok(tx
        .get::<Entrance>(&Key::pairing_boxes(id))?
        .is_some_and(|entrance| entrance.takes_hellos))
}
