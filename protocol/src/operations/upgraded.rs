//! Derives what follows from other rows, once an upgrade has brought those into today's layouts.
//!
//! Everything here is done only where it is missing, so it suits data of any earlier format.

use crate::{
    back_office::feed,
    dispatch::kinds::Body,
    model::{path::RecordPath, postal, sorting::CompactSort},
    operations::{feed_updates, restore::unconfirmed},
    peer::{
        case::Case,
        chosen_labels::ChosenLabels,
        concern, log,
        petname::{self, looks_like_customer_number},
        relationship::Relationship,
        subject,
    },
    sharing::{
        grant::Grant, lent_address, reading::events, recalls::Recalls, usage::totals::Totals,
    },
    step::{
        command::Direction,
        job::{Job, ResealStage},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// Completes an upgraded home. It reads every relationship and every loan, and so checks them too.
///
/// # Errors
/// A fault if the store fails, or a row can't be read.
pub fn complete(tx: &mut Tx<'_>) -> StoreResult<()> {
    restart_reseals(tx)?;
    tx.list_stored_groups()?;
    crate::back_office::queue::fill_if_missing(tx)?;

    let mut addresses = Vec::new();
    for key in tx.scan_keys(&Key::table(Table::Relationships))? {
        let mut peer = Relationship::load(tx, key.relationship_id())?;
        let recalls = Recalls::load_or_default(tx, peer.id)?;
        let mut has_new_lease = false;
        for mut grant in Grant::load_all_with(tx, peer.id)? {
            if grant.ended.is_none() && grant.impose_lease(tx, &peer)? {
                grant.save(tx);
                has_new_lease = true;
            }

            let is_unconfirmed =
                grant.direction == Direction::Given && !grant.awaiting_purge().is_empty();
            if is_unconfirmed && recalls.revocation_delivery(grant.id).is_none() {
                Recalls::add_revocation(tx, &grant)?;
            }
            addresses.extend(grant.address);
        }

        // The company's systems must learn until when they may read their copies.
        if has_new_lease {
            feed::mark_changed(tx, peer.id)?;
            feed_updates::update_renewal_time(tx, &peer)?;
        }
        Totals::rebuild_if_missing(tx, &peer)?;
        events::reschedule_check(tx, peer.id)?;
        rename_if_like_a_number(tx, &mut peer)?;
    }

    addresses.compact_sort();
    addresses.dedup();
    addresses.retain(|record| !postal::is_removed(record));
    let removed = lent_address::find_removed(tx, addresses)?;
    unfollow(tx, &removed)?;
    lent_address::detach_removed(tx, &removed)
}

/// Stops the grants of these removed addresses from following a new record of the same name.
fn unfollow(tx: &mut Tx<'_>, removed: &[RecordPath]) -> StoreResult<()> {
    if removed.is_empty() {
        return Ok(());
    }

    for grant in Grant::load_all_open(tx)? {
        for index in lent_address::lost_indexes(&grant, removed) {
            let followed = grant.followed_selector(index);
            if followed != *grant.selector(index) {
                tx.delete(&Key::follower(tx.selector_tag(&followed), grant.id));
            }
        }
    }
    Ok(())
}

/// Writes one entry to each peer whose restore waits for a yes. Its relationship is frozen, so nothing
/// else would show that peer that this node has updated.
///
/// # Errors
/// A fault if the store fails.
pub fn tell_waiting_peers(tx: &mut Tx<'_>) -> StoreResult<()> {
    for key in tx.scan_keys(&Key::table(Table::Relationships))? {
        let peer = Relationship::load(tx, key.relationship_id())?;
        if unconfirmed::is_waiting(tx, &peer)?
            && let Err(StepError::Fault(fault)) =
                log::append(tx, &peer, &Body::supported_kinds(), None)
        {
            return Err(fault);
        }
    }
    Ok(())
}

/// A reseal counts tables by their place in the list, which differs between formats. It starts over,
/// and passes the rows that it has done.
fn restart_reseals(tx: &mut Tx<'_>) -> StoreResult<()> {
    for (key, mut job) in tx.scan_all::<Job>(&Key::table(Table::Jobs))? {
        if let Job::Reseal {
            stage: ResealStage::Rows { table, after },
            ..
        } = &mut job
        {
            *table = 0;
            *after = None;
            tx.put(&key, &job);
        }
    }
    Ok(())
}

/// Renames a customer who called herself like a customer number, so that she can't stand in for
/// whoever has that number.
fn rename_if_like_a_number(tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
    if !looks_like_customer_number(&peer.petname) || !subject::is_company(tx)? {
        return Ok(());
    }
    if !ChosenLabels::peers_with_label(tx, &peer.petname)?.contains(&peer.id) {
        let name = petname::find_free_petname(tx, &peer.petname)?;
        peer.set_petname(tx, &name);
    }
    Ok(())
}

/// Lists the petnames of a person's peers that still run a program of format 2. A company has too
/// many to search, and finds this among each customer's concerns.
#[derive(Debug)]
pub struct ListOlderPeers;

impl Task for ListOlderPeers {
    type Output = Vec<String>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<String>> {
        let mut older = Vec::new();
        if !subject::is_company(tx)? {
            for peer in Relationship::load_all(tx)? {
                if concern::reads_only_long_headers(tx, &peer)? {
                    older.push(peer.petname);
                }
            }
        }
        Ok(older)
    }
}
