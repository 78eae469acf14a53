//! The tasks that mark a device, keep linked devices up to date, list them, and ask one to revoke a
//! grant.

use allod_crypto::{Zeroizing, sha256};

use super::{Detail, DeviceEntry, DeviceRow, DeviceState, LinkState, ListedGrant};
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{DEVICES_MAX, LEASE_MAX},
        postal::{self, Line},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        arrival::Arrival, capabilities::ignore_peer_too_old, log, relationship::Relationship,
        subject,
    },
    record,
    step::{
        command::{Delivery, NodeKind, PeerState},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::extras::{Extras, UndeliveredGrants},
};

/// Marks the peer with this name as a device. It must come before our person confirms the six
/// words.
#[derive(Debug)]
pub struct MarkDevice(pub String);

impl Task for MarkDevice {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::resolve(tx, &self.0)?;
        if DeviceRow::find(tx, peer.id)?.is_some() {
            return Ok(());
        }

        let are_persons = peer.their_profile.kind == NodeKind::Person && !subject::is_company(tx)?;
        // Nobody compares the words of a counter code or of a chosen offer.
        let Arrival {
            by_code, by_offer, ..
        } = Arrival::load_or_default(tx, peer.id)?;
        if !are_persons || by_code.is_some() || by_offer.is_some() || peer.confirmed_here {
            return Err(Refusal::NotADevice {}.into());
        }

        let devices = DeviceRow::load_all(tx)?;
        let open_count = devices
            .iter()
            .filter(|(other, _)| other.state != PeerState::Closed)
            .count();
        if open_count >= DEVICES_MAX {
            return Err(Refusal::TooManyDevices {
                most: DEVICES_MAX as u64,
            }
            .into());
        }

        tx.put(&Key::device(peer.id), &DeviceRow::default());
        Ok(())
    }
}

/// Sends each device what it does not know yet. The node runs it at its start, and after records or
/// grants change.
///
/// The output is the relationships whose link a restore or a conflict has ended. The caller closes
/// them.
#[derive(Debug)]
pub struct SyncDevices;

impl Task for SyncDevices {
    type Output = Vec<RelationshipId>;
    const AWAITS_DELIVERY: bool = false;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RelationshipId>> {
        let mut ended = Vec::new();
        for (peer, mut row) in DeviceRow::load_all(tx)? {
            if peer.state != PeerState::Closed {
                row.follow_removals(tx, peer.id)?;
            }
            match row.link_state(tx, &peer)? {
                LinkState::Blocked if peer.state != PeerState::Closed => ended.push(peer.id),
                LinkState::Blocked => {
                    // By then the leases of a device that is no longer opened have run out.
                    let outdated = row
                        .their_state
                        .take_if(|(_, at)| tx.wall().since(*at) > LEASE_MAX);
                    if outdated.is_some() {
                        row.save_shredding(tx, peer.id)?;
                    }
                }
                state @ (LinkState::Waiting | LinkState::Linked) if peer.may_receive_values() => {
                    send_updates(tx, &peer, row, state)?
                }
                _ => {}
            }
        }
        Ok(ended)
    }
}

/// Tells the peer once that our user has marked it as a device. If it is linked, also sends it our
/// contact details and list of grants, unless they are unchanged since we last sent them.
fn send_updates(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    mut row: DeviceRow,
    state: LinkState,
) -> StepResult<()> {
    if !row.has_sent_mark {
        // A device with an older release stays waiting until it is updated.
        if ignore_peer_too_old(log::append(tx, peer, &DeviceEntry::Marked, None))?.is_none() {
            return Ok(());
        }
        row.has_sent_mark = true;
        tx.put(&Key::device(peer.id), &row);
    }

    if state != LinkState::Linked {
        return Ok(());
    }

    let (own_state, undelivered) = DeviceState::load_own(tx)?;
    let payload = Zeroizing::new(own_state.encode());
    let extras = if undelivered.is_empty() {
        Extras::default()
    } else {
        Extras::default().with(&UndeliveredGrants(undelivered))
    };
    let digest = sha256(&[&payload, &extras.append_to(Vec::new())]);
    if row.sent.is_some_and(|(sent, _)| sent == digest) {
        return Ok(());
    }

    row.drop_sent_state(tx, peer);
    let appended = log::append_with_extras(tx, peer, &DeviceEntry::State, &extras, Some(&payload));
    row.sent = ignore_peer_too_old(appended)?.map(|sequence| (digest, sequence));
    tx.put(&Key::device(peer.id), &row);
    Ok(())
}

/// A device as its person sees it.
#[derive(Debug)]
pub struct DeviceView {
    /// The relationship with it.
    pub id: RelationshipId,
    /// Its petname.
    pub name: String,
    /// How far the link has come.
    pub state: LinkState,
    /// Whether our side ended the link.
    pub is_blocked_here: bool,
    /// When we were last in contact with it.
    pub last_seen: Option<Timestamp>,
    /// Its grants that their holders may still read.
    pub grants: Vec<DeviceGrant>,
    /// How many of its grants did not fit in its list.
    pub unlisted: u32,
    /// Its details that we lack, or that differ and were written later there, each with our value.
    pub newer: Vec<(Detail, Option<String>)>,
}

/// A grant of another device.
#[derive(Debug)]
pub struct DeviceGrant {
    /// The grant, as the device lists it.
    pub grant: ListedGrant,
    /// Whether we have asked the device to revoke it.
    pub is_requested: bool,
    /// Whether the device has revoked it. That has not reached the holder yet.
    pub is_revoked: bool,
    /// How far the grant or its end had come when the device last reported.
    pub delivery: Delivery,
}

impl DeviceRow {
    /// Builds the view of one of the other device's grants, with whether we asked for its
    /// revocation and how far the device has delivered it.
    fn grant_view(&self, listed: ListedGrant) -> DeviceGrant {
        let undelivered = self
            .undelivered
            .iter()
            .find(|undelivered| undelivered.grant == listed.grant);
        DeviceGrant {
            is_requested: self.requested.contains(&listed.grant),
            is_revoked: undelivered.is_some_and(|undelivered| undelivered.is_taken_back),
            delivery: match undelivered {
                Some(undelivered) if undelivered.is_relayed => Delivery::Relayed,
                Some(_) => Delivery::Queued,
                None => Delivery::Delivered,
            },
            grant: listed,
        }
    }
}

/// Lists the devices, with the blocked ones.
#[derive(Debug)]
pub struct ListDevices;

impl Task for ListDevices {
    type Output = Vec<DeviceView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<DeviceView>> {
        let mut views = Vec::new();
        for (peer, mut row) in DeviceRow::load_all(tx)? {
            let state = row.link_state(tx, &peer)?;
            let last_seen = log::load_peer(tx, &peer)?.last_contact();
            let (their_state, received_at) = row.their_state.take().unzip();
            let their_state = their_state.unwrap_or_default();

            let mut grants = their_state.loans;
            grants.retain(|listed| listed.until.is_none_or(|until| tx.wall() < until));

            views.push(DeviceView {
                id: peer.id,
                name: peer.petname,
                state,
                is_blocked_here: row.is_blocked_here,
                last_seen: last_seen.max(received_at),
                grants: grants
                    .into_iter()
                    .map(|listed| row.grant_view(listed))
                    .collect(),
                unlisted: their_state.unlisted,
                newer: if state == LinkState::Linked {
                    newer_details(tx, their_state.details)?
                } else {
                    Vec::new()
                },
            });
        }
        Ok(views)
    }
}

/// Filters another device's contact details down to those that we lack, or that differ from ours
/// and were written later. Each comes with our own value, if we have one. An address is newer with
/// all its lines, or not at all.
fn newer_details(tx: &Tx<'_>, details: Vec<Detail>) -> StoreResult<Vec<(Detail, Option<String>)>> {
    let has_address = details
        .iter()
        .any(|detail| detail.field == Line::Street.name());
    let is_address_newer = has_address && is_address_newer(tx, &details)?;

    let mut newer = Vec::new();
    for detail in details {
        let own = record::current_value(tx, &detail.path())?;
        if has_address && Line::parse(&detail.field).is_some() {
            if is_address_newer {
                newer.push((detail, own.map(|own| own.value.to_string())));
            }
            continue;
        }

        let Some(own) = own else {
            newer.push((detail, None));
            continue;
        };

        let own_value = own.value.to_string();
        if own_value != detail.value && own.at < detail.at {
            newer.push((detail, Some(own_value)));
        }
    }
    Ok(newer)
}

/// Whether the address among another device's details differs from ours, and was written later.
fn is_address_newer(tx: &Tx<'_>, details: &[Detail]) -> StoreResult<bool> {
    let mut differs = false;
    let mut ours_at = None;
    let mut theirs_at = None;
    for line in Line::ALL {
        let ours = record::current_value(tx, &line.path_in(&postal::home()))?;
        let theirs = details.iter().find(|detail| detail.field == line.name());
        ours_at = ours_at.max(ours.as_ref().map(|ours| ours.at));
        theirs_at = theirs_at.max(theirs.map(|theirs| theirs.at));
        differs |=
            ours.map(|ours| ours.value.to_string()).as_ref() != theirs.map(|theirs| &theirs.value);
    }
    Ok(differs && ours_at < theirs_at)
}

/// Asks the linked device that lists the grant with this id to revoke it. The output is that
/// device's name.
#[derive(Debug)]
pub struct RequestRevocation(pub String);

impl Task for RequestRevocation {
    type Output = String;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<String> {
        for (peer, mut row) in DeviceRow::load_all(tx)? {
            let mut listed = row
                .their_state
                .iter()
                .flat_map(|(state, _)| &state.loans)
                .map(|loan| loan.grant);
            let grant = listed
                .find(|grant| grant.to_string() == self.0 || grant.to_full_string() == self.0);
            if let Some(grant) = grant
                && row.link_state(tx, &peer)? == LinkState::Linked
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
