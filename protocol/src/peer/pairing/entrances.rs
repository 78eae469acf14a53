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
    seed: StoredKey,
    open: Vec<MarketAccess>,
    /// Whether known peers may call here too, as at the addresses beside it (§7.4).
    takes_hellos: bool,
}

impl Coded for Entrance {}

impl Entrance {
    /// The ways that a new invitation or code names. A person's boxes come with them, and are not
    /// open yet.
    pub(super) fn ways(tx: &mut Tx<'_>, addresses: &[String]) -> StoreResult<(Ways, Option<Self>)> {
        let ours = Vec::from_iter(markets::ours(tx)?.iter().map(Market::access));
        Self::ways_at(tx, addresses, &ours)
    }

    /// Like [`Self::ways`], with a person's boxes at these markets.
    pub(super) fn ways_at(
        tx: &mut Tx<'_>,
        addresses: &[String],
        ours: &[MarketAccess],
    ) -> StoreResult<(Ways, Option<Self>)> {
        // A shard's addresses include its standby's, and either of the two may be the one that
        // serves.
        let all = || {
            addresses
                .iter()
                .filter_map(|address| dial_address(address))
                .collect()
        };
        let mut ways = Ways::from(if shared::shard(tx)?.is_some() {
            all()
        } else {
            to_name(addresses)
        });
        if ours.is_empty() {
            return Ok((ways, None));
        }

        let is_company = about::is_companys(tx)?;
        let known: Option<Self> = if is_company {
            tx.get(&Key::pairing_boxes(COUNTER))?
        } else {
            None
        };
        let is_new = known.is_none();
        let entrance = known.unwrap_or_else(|| Self {
            seed: StoredKey::keep(&SecretKey::random(tx.rng)),
            open: ours.to_vec(),
            takes_hellos: !addresses.is_empty(),
        });
        let named = boxes::addresses(&entrance.seed.key(), &entrance.open).into_iter();

        ways.boxes = named
            .map(|one| MarketBox {
                market: one.market.to_string(),
                name: one.name.0,
            })
            .collect();
        if is_company && is_new {
            entrance.save(tx, COUNTER, &[]);
        }
        Ok((ways, (!is_company).then_some(entrance)))
    }

    /// Stores it, and opens and closes what differs from `before`.
    fn save(&self, tx: &mut Tx<'_>, id: InvitationId, before: &[MarketAccess]) {
        self.shift(tx, id, before, &self.open);
        tx.put(&Key::pairing_boxes(id), self);
    }

    fn shift(
        &self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        before: &[MarketAccess],
        now: &[MarketAccess],
    ) {
        let serves = if COUNTERS.contains(&id) {
            Serves::Counter
        } else {
            Serves::Invitation(id)
        };
        boxes::shift(tx, &self.seed.key(), serves, before, now);
    }

    fn close(&self, tx: &mut Tx<'_>, id: InvitationId) {
        self.shift(tx, id, &self.open, &[]);
        tx.delete(&Key::pairing_boxes(id));
    }

    fn all(tx: &Tx<'_>) -> StoreResult<Vec<(InvitationId, Self)>> {
        let rows = tx.scan_all(&Key::table(Table::PairingBoxes))?;
        Ok(rows
            .into_iter()
            .map(|(key, row)| (InvitationId::from_bytes(key.sixteen(0)), row))
            .collect())
    }
}

/// A person's invitations whose boxes are open, each with its expiry for as long as it can be used.
#[derive(Default)]
pub(super) struct Entrances(BTreeMap<InvitationId, Option<Timestamp>>);

impl Entrances {
    /// Opens the boxes of an earlier run again, and closes those whose invitation is spent.
    pub(super) fn take_up(tx: &mut Tx<'_>) -> StoreResult<Self> {
        let mut entrances = Self::default();
        for (id, entrance) in Entrance::all(tx)? {
            let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
            match row.filter(|row| row.state == InvitationState::Open && row.expires > tx.wall()) {
                Some(row) => drop(entrances.0.insert(id, Some(row.expires))),
                None if COUNTERS.contains(&id) => {}
                None => {
                    entrance.close(tx, id);
                    continue;
                }
            }
            entrance.shift(tx, id, &[], &entrance.open);
        }

        provide_counter(tx)?;
        Ok(entrances)
    }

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
        self.0.entry(id).and_modify(|expires| *expires = None);
    }

    /// Closes the boxes of invitations that are spent or expired, unless they are still in use.
    pub(super) fn close_spent(
        &mut self,
        tx: &mut Tx<'_>,
        is_in_use: impl Fn(InvitationId) -> bool,
    ) -> StoreResult<()> {
        let now = tx.wall();
        let spent = self.0.extract_if(.., |id, expires| {
            expires.take_if(|at| *at <= now);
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
    let ours = markets::ours(tx)?;
    for (id, mut entrance) in Entrance::all(tx)? {
        let before = std::mem::take(&mut entrance.open);
        let is_named =
            |at: &MarketAccess| id == COUNTER || before.iter().any(|was| was.url == at.url);
        entrance.open = ours.iter().map(Market::access).filter(is_named).collect();

        // A choice has its boxes at the seller's markets.
        let is_sellers = |at: &&MarketAccess| {
            at.named_by == NamedBy::Others && ours.iter().all(|own| own.url != at.url)
        };
        entrance
            .open
            .extend(before.iter().filter(is_sellers).cloned());
        entrance.save(tx, id, &before);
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
    ids: |tx| Ok(Vec::from_iter(Generation::of(tx)?.map(|_| String::new()))),
    read: |tx, _| Ok(Generation::of(tx)?.map(|generation| generation.encode())),
    adopt: |tx, _, bytes| {
        shared::decode::<Generation>(bytes.ok_or(shared::UNREADABLE)?)?.begin(tx)?;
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
