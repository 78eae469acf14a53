//! Updates grants when a record comes to be about somebody else, or when a home switches between
//! the lending rules of a person and of a company.

use std::collections::BTreeSet;

use crate::{
    model::{
        id::{GrantId, RelationshipId},
        path::{RecordPath, Selector},
    },
    peer::about::{RuleRow, note, rule, whose},
    record,
    sharing::{
        delivery::{Followers, withdraw_removed},
        flight, suspended,
    },
    step::{
        command::{NodeKind, Whose, Written},
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// Changes whom records are about. Peers that lose a record are notified that it is gone, and peers
/// that gain it get it. Returns the grants with something to send, each with its peer.
pub(crate) fn records(
    tx: &mut Tx<'_>,
    records: &[(RecordPath, Whose)],
    written: &[Written],
) -> StepResult<BTreeSet<(RelationshipId, GrantId)>> {
    let mut marked = BTreeSet::new();
    if records.is_empty() {
        return Ok(marked);
    }

    let mut followers = Followers::of(tx)?;
    // A record that this step made has been sent to nobody.
    let created: BTreeSet<&RecordPath> = written
        .iter()
        .filter(|write| write.made_record)
        .map(|write| &write.path.record)
        .collect();
    let mut losers = Vec::new();
    for (record, after) in records
        .iter()
        .filter(|(record, _)| !created.contains(record))
    {
        let before = whose(tx, record)?;
        if before != *after {
            losers.push(before);
        }
    }

    let mut in_flight = flight::under_way(tx, losers)?;
    for (record, after) in records {
        let before = whose(tx, record)?;
        let fields = record::all_of(tx, record)?;
        if before == *after {
            continue;
        }
        if matches!(before, Whose::Peer(_)) {
            record::changes_hands(tx, record, written)?;
        }

        note(tx, record, *after)?;
        tx.note_changed(record);
        let loses = |peer, selector: &Selector| {
            before.goes_to(peer, selector) && !after.goes_to(peer, selector)
        };
        let gains = |peer, selector: &Selector| {
            !before.goes_to(peer, selector) && after.goes_to(peer, selector)
        };
        marked.extend(withdraw_removed(
            tx,
            &mut in_flight,
            record,
            &fields,
            loses,
        )?);
        for field in &fields {
            marked.extend(followers.mark(tx, &field.path, Some(field.version), before, loses)?);
            marked.extend(followers.mark(tx, &field.path, None, *after, gains)?);
        }
    }
    Ok(marked)
}

/// Switches a home to the lending rule of its kind, including a home that predates the rule. A `*`
/// then covers different records, so such grants are suspended until the person has reviewed them.
pub(crate) fn adopt_rule(tx: &mut Tx<'_>, kind: NodeKind) -> StepResult<()> {
    let is_company = kind == NodeKind::Vendor;
    if rule(tx)?.is_some_and(|rule| rule.companys) != is_company {
        suspended::columns(tx, kind)?;
        tx.put(
            &Key::meta("about"),
            &RuleRow {
                companys: is_company,
                since: tx.wall(),
            },
        );
    }
    Ok(())
}
