//! The tasks that mark a device, keep linked devices up to date, list them, and ask one to take a
//! loan back.

use allod_crypto::{Zeroizing, sha256};

use super::{Detail, DeviceEntry, DeviceRow, DeviceState, LinkState, Loan};
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{DEVICES_MAX, LEASE_MAX},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        about, arrival::Arrival, capabilities::unless_too_old, log, relationship::Relationship,
    },
    record,
    step::{
        command::{Delivery, NodeKind, PeerState},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::extras::{Extras, UndeliveredLoans},
};

/// Marks the peer with this name as a device. It must come before our person confirms the six
/// words.
#[derive(Debug)]
pub struct Mark(pub String);

impl Task for Mark {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::named(tx, &self.0)?;
        if DeviceRow::of(tx, peer.id)?.is_some() {
            return Ok(());
        }

        let are_persons = peer.their_profile.kind == NodeKind::Person && !about::is_companys(tx)?;
        // Nobody compares the words of a counter code or of a chosen offer.
        let Arrival {
            by_code, by_offer, ..
        } = Arrival::of(tx, peer.id)?;
        if !are_persons || by_code.is_some() || by_offer.is_some() || peer.confirmed_here {
            return Err(Refusal::NotADevice {}.into());
        }

        if DeviceRow::all(tx)?
            .iter()
            .filter(|(other, _)| other.state != PeerState::Closed)
            .count()
            >= DEVICES_MAX
        {
            return Err(Refusal::TooManyDevices {
                most: DEVICES_MAX as u64,
            }
            .into());
        }

        tx.put(&Key::device(peer.id), &DeviceRow::default());
        Ok(())
    }
}

/// Tells each device what it does not know yet. The node runs it at its start, and after records or
/// loans change.
///
/// The output is the relationships whose link a restore or a conflict has ended. The caller closes
/// them.
#[derive(Debug)]
pub struct Tend;

impl Task for Tend {
    type Output = Vec<RelationshipId>;
    const AWAITS_DELIVERY: bool = false;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RelationshipId>> {
        let mut ended = Vec::new();
        for (peer, mut row) in DeviceRow::all(tx)? {
            if peer.state != PeerState::Closed {
                row.follow_removals(tx, peer.id)?;
            }
            match row.state(tx, &peer)? {
                LinkState::Blocked if peer.state != PeerState::Closed => ended.push(peer.id),
                // By then the leases of a device that is no longer opened have run out.
                LinkState::Blocked
                    if row
                        .theirs
                        .take_if(|(_, at)| tx.wall().since(*at) > LEASE_MAX)
                        .is_some() =>
                {
                    row.save_shredding(tx, peer.id)?;
                }
                state @ (LinkState::Waiting | LinkState::Linked) if peer.gets_values() => {
                    tell(tx, &peer, row, state)?
                }
                _ => {}
            }
        }
        Ok(ended)
    }
}

fn tell(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    mut row: DeviceRow,
    state: LinkState,
) -> StepResult<()> {
    if !row.has_told_mark {
        // An older program stays waiting until it is updated.
        let Some(_) = unless_too_old(log::append(tx, peer, &DeviceEntry::Marked, None))? else {
            return Ok(());
        };
        row.has_told_mark = true;
        tx.put(&Key::device(peer.id), &row);
    }

    if state == LinkState::Linked {
        let (ours, undelivered) = DeviceState::ours(tx)?;
        let payload = Zeroizing::new(ours.encode());
        let extras = if undelivered.is_empty() {
            Extras::default()
        } else {
            Extras::default().with(&UndeliveredLoans(undelivered))
        };
        let digest = sha256(&[&payload, &extras.behind(Vec::new())]);
        if row.sent.is_none_or(|(sent, _)| sent != digest) {
            row.withdraw(tx, peer);
            let sequence = unless_too_old(log::append_with(
                tx,
                peer,
                &DeviceEntry::State,
                &extras,
                Some(&payload),
            ))?;
            row.sent = sequence.map(|sequence| (digest, sequence));
            tx.put(&Key::device(peer.id), &row);
        }
    }
    Ok(())
}

/// A device as its person sees it.
#[derive(Debug)]
pub struct DeviceView {
    pub id: RelationshipId,
    pub name: String,
    pub state: LinkState,
    /// Whether our side ended the link.
    pub is_blocked_here: bool,
    pub last_seen: Option<Timestamp>,
    /// Its loans that their holders may still read.
    pub loans: Vec<DeviceLoan>,
    pub unlisted: u32,
    /// Its details that we lack, or that differ and were written later there, each with our value.
    pub newer: Vec<(Detail, Option<String>)>,
}

/// A loan of another device.
#[derive(Debug)]
pub struct DeviceLoan {
    pub loan: Loan,
    /// Whether we have asked the device to take it back.
    pub is_requested: bool,
    /// Whether the device has taken it back. The holder has not heard that yet.
    pub is_taken_back: bool,
    /// How far the loan has come, or else its end, when the device last said.
    pub delivery: Delivery,
}

/// Lists the devices, with the blocked ones.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Vec<DeviceView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<DeviceView>> {
        let mut views = Vec::new();
        for (peer, row) in DeviceRow::all(tx)? {
            let state = row.state(tx, &peer)?;
            let last_seen = log::theirs(tx, &peer)?.last_contact();
            let (shown, heard) = row.theirs.unzip();
            let DeviceState {
                details,
                mut loans,
                unlisted,
            } = shown.unwrap_or_default();
            loans.retain(|loan| loan.until.is_none_or(|until| tx.wall() < until));

            let with_request = |loan: Loan| {
                let undelivered = row.undelivered.iter().find(|one| one.grant == loan.grant);
                DeviceLoan {
                    is_requested: row.requested.contains(&loan.grant),
                    is_taken_back: undelivered.is_some_and(|one| one.is_taken_back),
                    delivery: match undelivered {
                        Some(one) if one.is_kept => Delivery::Kept,
                        Some(_) => Delivery::Queued,
                        None => Delivery::Delivered,
                    },
                    loan,
                }
            };

            views.push(DeviceView {
                id: peer.id,
                name: peer.petname,
                state,
                is_blocked_here: row.is_blocked_here,
                last_seen: last_seen.max(heard),
                loans: loans.into_iter().map(with_request).collect(),
                unlisted,
                newer: if state == LinkState::Linked {
                    newer(tx, details)?
                } else {
                    Vec::new()
                },
            });
        }
        Ok(views)
    }
}

fn newer(tx: &Tx<'_>, details: Vec<Detail>) -> StoreResult<Vec<(Detail, Option<String>)>> {
    let mut newer = Vec::new();
    for detail in details {
        let ours =
            record::present(tx, &detail.path())?.map(|ours| (ours.value.to_string(), ours.at));
        if ours
            .as_ref()
            .is_none_or(|(value, at)| *value != detail.value && *at < detail.at)
        {
            newer.push((detail, ours.map(|(value, _)| value)));
        }
    }
    Ok(newer)
}

/// Asks the linked device that lists the loan with this id to take it back. The output is that
/// device's name.
#[derive(Debug)]
pub struct AskToTakeBack(pub String);

impl Task for AskToTakeBack {
    type Output = String;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<String> {
        for (peer, mut row) in DeviceRow::all(tx)? {
            let mut listed = row
                .theirs
                .iter()
                .flat_map(|(state, _)| &state.loans)
                .map(|loan| loan.grant);
            let grant = listed.find(|grant| grant.to_string() == self.0 || grant.long() == self.0);
            if let Some(grant) = grant
                && row.state(tx, &peer)? == LinkState::Linked
            {
                log::append(tx, &peer, &DeviceEntry::TakeBack { grant }, None)?;
                if !row.requested.contains(&grant) {
                    row.requested.push(grant);
                    tx.put(&Key::device(peer.id), &row);
                }
                return Ok(peer.petname);
            }
        }
        Err(Refusal::NoSuchDeviceLoan { id: self.0 }.into())
    }
}
