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

/// Changes whom records are about. Peers that lose a record are told that it is gone, and peers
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
    let made: BTreeSet<&RecordPath> = written
        .iter()
        .filter(|one| one.made_record)
        .map(|one| &one.path.record)
        .collect();
    let mut losers = Vec::new();
    for (record, now) in records.iter().filter(|(record, _)| !made.contains(record)) {
        losers.extend(Some(whose(tx, record)?).filter(|before| before != now));
    }

    let mut under_way = flight::under_way(tx, losers)?;
    for (record, now) in records {
        let before = whose(tx, record)?;
        let all = record::all_of(tx, record)?;
        if before == *now {
            continue;
        }
        if matches!(before, Whose::Peer(_)) {
            record::changes_hands(tx, record, written)?;
        }

        note(tx, record, *now)?;
        tx.note_changed(record);
        let loses = |peer, selector: &Selector| {
            before.goes_to(peer, selector) && !now.goes_to(peer, selector)
        };
        let gains = |peer, selector: &Selector| {
            !before.goes_to(peer, selector) && now.goes_to(peer, selector)
        };
        marked.extend(withdraw_removed(tx, &mut under_way, record, &all, loses)?);
        for one in &all {
            marked.extend(followers.mark(tx, &one.path, Some(one.version), before, loses)?);
            marked.extend(followers.mark(tx, &one.path, None, *now, gains)?);
        }
    }
    Ok(marked)
}

/// Switches a home to the lending rule of its kind, including a home that predates the rule. A `*`
/// then covers different records, so such grants are suspended until the person has reviewed them.
pub(crate) fn adopt_rule(tx: &mut Tx<'_>, kind: NodeKind) -> StepResult<()> {
    let companys = kind == NodeKind::Vendor;
    if rule(tx)?.is_some_and(|rule| rule.companys) != companys {
        suspended::columns(tx, kind)?;
        tx.put(
            &Key::meta("about"),
            &RuleRow {
                companys,
                since: tx.wall(),
            },
        );
    }
    Ok(())
}
