//! Works out what a rule may lend, which is never more than the person lent this company by hand.

use std::time::Duration;

use super::{Rule, RuleAnswer, flags};
use crate::{
    exchanges::{
        breach,
        rights::{Request, Right},
    },
    model::{path::Selector, postal, relay::ComputedAnswer, sorting::CompactSort, time::Timestamp},
    peer::{
        case::Case,
        domain::{self, State},
        incarnation, log,
        relationship::Relationship,
    },
    record,
    sharing::{
        agreement,
        ask::Ask,
        grant::{Grant, GrantTerms, LentSelector, overlap},
        lending::is_in_lendable_address,
        lent_address, recipients,
        terms::choice::agreement_for,
    },
    step::{
        command::{Mode, NodeKind},
        store::StoreResult,
        tx::{StepError, Tx},
    },
};

/// After this many grants to one company in 24 hours, its asks wait for the person.
const GRANTS_A_DAY: usize = 10;
const DAY: Duration = Duration::from_secs(86_400);

/// The time after which a grant made by hand lets a rule lend the same fields again, or `None` if
/// no rule may lend to this peer now. A restore of either side, a breach, a change of domain or a
/// rights request to stop requires new consent, so this is the latest of those events.
fn trusted_since(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Timestamp>> {
    let domain = domain::status(tx, peer)?;
    let is_denied = domain
        .as_ref()
        .is_some_and(|domain| matches!(domain.state, State::Gone | State::Denied));
    if is_denied || !peer.may_receive_values() || peer.their_profile.kind != NodeKind::Company {
        return Ok(None);
    }

    let mut restored_at = None;
    if incarnation::is_peer_log_resumed(tx, peer)? {
        // Our current log began at that restore, so its first entry gives the time.
        restored_at =
            log::load_body(tx, peer, log::load_own(tx, peer)?.log, 1)?.map(|first| first.at);
    }

    let asks_to_stop = |request: &Request| {
        request.is_ours
            && matches!(
                request.body.right,
                Right::Erase | Right::Restrict | Right::Object | Right::Cancel
            )
    };
    let stopped_at = Request::load_all_with(tx, peer.id)?
        .into_iter()
        .filter(asks_to_stop)
        .map(|request| request.body.asked)
        .max();

    let doubts = [
        stopped_at,
        restored_at,
        peer.doubts.rival_at,
        domain.and_then(|domain| domain.moved),
        breach::last_notice_time(tx, peer.id)?,
    ];
    Ok(Some(doubts.into_iter().flatten().max().unwrap_or_default()))
}

/// Loads the precedents for this peer, newest first: the grants that the user made by hand and
/// whose consent is still valid, each reduced to the fields that a rule may lend again.
pub(super) fn load_precedents(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Grant>> {
    let Some(since) = trusted_since(tx, peer)? else {
        return Ok(Vec::new());
    };

    let mut given = Grant::load_all_with(tx, peer.id)?;
    given.retain(|grant| grant.is_ours() && grant.mode != Mode::Give);
    given.compact_sort_by_key(|grant| std::cmp::Reverse(grant.not_before));
    let revoked: Vec<_> = given.iter().flat_map(revoked_by_person).collect();

    let mut precedents = Vec::new();
    for grant in given.iter().filter(|grant| grant.not_before > since) {
        // What she lent for one order is no consent to more.
        if grant.parcel.is_some() || RuleAnswer::exists_for(tx, peer.id, grant.ask)? {
            continue;
        }

        let mut selectors = Vec::new();
        for lent in &grant.selectors {
            if may_lend_again(tx, grant, &lent.selector, &revoked)? {
                selectors.push(lent.clone());
            }
        }

        precedents.push(Grant {
            selectors,
            ..grant.clone()
        });
    }
    Ok(precedents)
}

/// The selectors of a grant that the person revoked, without those that the company gave back.
fn revoked_by_person(grant: &Grant) -> impl Iterator<Item = &LentSelector> {
    let given_back_at = if grant.given_back {
        grant.ended_at()
    } else {
        None
    };
    grant
        .selectors
        .iter()
        .filter(move |lent| lent.revoked_at.is_some() && lent.revoked_at != given_back_at)
}

/// Whether a rule may lend a selector of this grant again. `revoked` is all that the person has
/// revoked from the company.
fn may_lend_again(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    revoked: &[&LentSelector],
) -> StoreResult<bool> {
    // A column may since have gained records that the person never lent.
    let Selector::Field(path) = selector else {
        return Ok(false);
    };
    if selector.is_sensitive() {
        return Ok(false);
    }

    // Each month's answer needs its own consent, since a series of them shows more than one does.
    if let Some(answer) = ComputedAnswer::from_path(path)
        && !record::answers::is_unchanged_since(tx, answer, grant.not_before)?
    {
        return Ok(false);
    }

    let is_revoked_since = revoked
        .iter()
        .any(|lent| lent.revoked_at >= Some(grant.not_before) && overlap(&lent.selector, selector));
    let lent = grant.selectors_at(&grant.live_indexes());
    let has_value = record::current_value(tx, &grant.source_of(path))?.is_some()
        || is_in_lendable_address(tx, &grant.address_record(), selector, &lent)?;
    Ok(!is_revoked_since && has_value)
}

/// Works out the grant with which a lending rule answers this ask. Each field needs a precedent: a
/// grant that the user made by hand to this peer, with the same purpose and mode, that allowed the
/// same recipients. For a line of an address, it must have lent the address that is proposed now.
/// Optional fields without one are left out.
///
/// Returns `None` if the user has to decide: for example if a required field has no precedent, the
/// ask wants new fields or brings its own terms, or the daily limit is reached.
pub(super) fn terms_to_lend(
    tx: &Tx<'_>,
    peer: &Relationship,
    rule: &Rule,
    ask: &Ask,
) -> StoreResult<Option<GrantTerms>> {
    let is_recent = |grant: &&Grant| grant.is_ours() && tx.wall().since(grant.not_before) < DAY;
    if ask.terms.is_some()
        || !flags::newly_asked(tx, ask)?.is_empty()
        || Grant::load_all_with(tx, peer.id)?
            .iter()
            .filter(is_recent)
            .count()
            >= GRANTS_A_DAY
    {
        return Ok(None);
    }

    let precedents = load_precedents(tx, peer)?;
    let address = lent_address::proposed(tx, Some(peer.id), Some(&ask.purpose))?;
    let mut selectors = Vec::new();
    let mut used = Vec::new();
    for selector in ask.selectors() {
        let newest = precedents.iter().find(|grant| {
            grant.purpose == ask.purpose
                && grant
                    .selectors
                    .iter()
                    .any(|lent| lent.selector == *selector)
        });
        let mode = if selector.kind().is_computed() {
            Mode::Once
        } else {
            ask.mode
        };
        let is_accepted = |grant: &Grant| {
            let is_other_address =
                postal::selects_home_line(selector) && grant.address_record() != address;
            !is_other_address
                && recipients::are_all_listed(&ask.recipients, &grant.recipients, selector)
        };

        match newest.filter(|grant| {
            grant.mode == mode && rule.matches_selector(selector) && is_accepted(grant)
        }) {
            Some(grant) => {
                selectors.push(selector.clone());
                used.push(grant);
            }
            None if ask.required.contains(selector) => return Ok(None),
            None => {}
        }
    }

    // What the person lent under signed terms is only lent again under the same terms.
    let is_compatible = |hash| {
        used.iter()
            .all(|grant| grant.agreement == hash || agreement::is_built_in(&grant.agreement))
    };
    let agreement = match agreement_for(tx, peer, &ask.purpose, Some(ask.id), None) {
        Ok(hash) if is_compatible(hash) => Some(hash),
        Ok(_) | Err(StepError::Refused(_)) => return Ok(None),
        Err(error) => return Err(error.into_fault()),
    };

    // The new grant lasts no longer than any of its precedents did.
    let durations = used
        .iter()
        .filter_map(|grant| Some(grant.not_after?.since(grant.not_before)));
    let until = durations
        .map(|duration| tx.wall().after(duration))
        .chain(ask.until)
        .min();
    let leases = used
        .iter()
        .filter_map(|grant| grant.lease())
        .chain(ask.lease());
    Ok((!selectors.is_empty()).then(|| GrantTerms {
        selectors,
        purpose: ask.purpose.clone(),
        mode: ask.mode,
        until,
        lease: leases.min().filter(|_| ask.mode.is_leased()),
        ask: Some(ask.id),
        agreement,
        address,
    }))
}
