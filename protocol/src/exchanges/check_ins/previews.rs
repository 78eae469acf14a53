//! The ask of a preview, as both sides make it for one check-in.

use std::time::Duration;

use super::order_ask;
use crate::{
    model::{
        id::{AskId, RelationshipId},
        path::{RecordPath, Selector},
        postal,
        time::Timestamp,
    },
    peer::case::Case,
    sharing::{ask, ask::Ask, grant::Grant, lent_address, recipients},
    step::{
        command::{AskDirection, AskState, Mode},
        store::StoreResult,
        tx::Tx,
    },
    wire::preview::{PreviewBody, ShownAsk},
};

/// The whole ask of a preview, as the row with this `key` for a tap at the time `at`. `None` if it has
/// none, or one that an entry could not bring either.
pub(super) fn shown_ask(
    preview: &PreviewBody,
    key: (RelationshipId, AskId),
    direction: AskDirection,
    at: Timestamp,
) -> Option<Ask> {
    let ShownAsk::Here {
        asked,
        lasts_ms,
        terms,
        recipients,
    } = &preview.ask
    else {
        return None;
    };
    let selectors = || asked.required.iter().chain(&asked.optional);
    if asked.mode == Mode::Give || selectors().any(ask::is_never_lent) {
        return None;
    }

    // Computed answers are only ever lent once.
    let mode = match Mode::default_for(selectors()) {
        Mode::Once => Mode::Once,
        _ => asked.mode,
    };
    let (relationship, id) = key;
    let ask = Ask {
        id,
        shown_id: id,
        relationship,
        direction,
        required: asked.required.clone(),
        optional: asked.optional.clone(),
        purpose: asked.purpose.clone(),
        reason: asked.reason.clone(),
        benefit: asked.benefit.clone(),
        until: ask::earliest_end(asked.until, lasts_ms.map(Duration::from_millis), at),
        mode,
        at,
        state: AskState::Open,
        end_reason: String::new(),
        grant: None,
        answers_grant: None,
        is_for_order: preview.checkout,
        order: None,
        proposed_lease: None,
        terms: terms.clone(),
        recipients: recipients::from_extra(recipients.clone(), selectors()),
    };
    if preview.checkout {
        return order_ask::to_order_ask(ask, at);
    }
    Some(ask)
}

/// The ask with only the selectors at these indexes, required first. `None` if there are none.
pub(super) fn narrow(mut ask: Ask, indexes: &[u16]) -> Option<Ask> {
    let kept: Vec<Selector> = indexes
        .iter()
        .filter_map(|index| ask.selectors().nth(usize::from(*index)).cloned())
        .collect();
    ask.required.retain(|selector| kept.contains(selector));
    ask.optional.retain(|selector| kept.contains(selector));
    ask.recipients = recipients::narrow_to_selectors(&ask.recipients, &kept);
    (!kept.is_empty()).then_some(ask)
}

/// The selectors of an ask that its company can read already, for the same purpose and with the
/// same recipients. What was lent once may be out of date, and an address counts only as a whole.
/// It must be the `chosen` address, or else the one that would be proposed. Each order has a loan of
/// its own, which neither counts here nor needs another.
pub(super) fn lent_already(
    tx: &Tx<'_>,
    ask: &Ask,
    chosen: Option<&RecordPath>,
) -> StoreResult<Vec<Selector>> {
    if ask.is_for_order {
        return Ok(Vec::new());
    }

    let address = match chosen {
        Some(record) => record.clone(),
        None => lent_address::proposed(tx, Some(ask.relationship), Some(&ask.purpose))?,
    };
    let mut grants = Grant::load_open_with(tx, ask.relationship)?;
    grants.retain(|grant| {
        grant.is_lending(tx.wall())
            && grant.purpose == ask.purpose
            && grant.mode != Mode::Once
            && grant.parcel.is_none()
    });
    let lends = |grant: &Grant, selector: &Selector| {
        let is_live = grant
            .selectors
            .iter()
            .any(|lent| lent.revoked_at.is_none() && lent.selector == *selector);
        let is_other_address =
            postal::selects_home_line(selector) && grant.address_record() != address;
        is_live
            && !is_other_address
            && recipients::are_all_listed(&ask.recipients, &grant.recipients, selector)
    };

    let (mut lent, missing): (Vec<_>, Vec<_>) = ask
        .selectors()
        .cloned()
        .partition(|selector| grants.iter().any(|grant| lends(grant, selector)));
    lent.retain(|line| {
        !missing
            .iter()
            .any(|other| postal::are_of_one_address(line, other))
    });
    Ok(lent)
}
