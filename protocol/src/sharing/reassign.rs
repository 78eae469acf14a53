//! Updates grants when a record comes to be about somebody else, or when a home switches between
//! the lending rules of a person and of a company.

use std::collections::BTreeSet;

use crate::{
    model::{
        id::{GrantId, RelationshipId},
        path::{RecordPath, Selector},
    },
    peer::subject::{HomeKindRow, load_home_kind, load_subject, set_subject},
    record,
    sharing::{
        delivery::{Followers, withdraw_removed},
        flight, suspended,
    },
    step::{
        command::{NodeKind, RecordSubject, WrittenField},
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// Changes whom these records are about. Peers that lose a record are notified that it is gone, and
/// peers that gain it get it. `written` has the fields that this step has already written. Returns
/// the grants with something to send, each with its peer.
pub(crate) fn reassign_records(
    tx: &mut Tx<'_>,
    records: &[(RecordPath, RecordSubject)],
    written: &[WrittenField],
) -> StepResult<BTreeSet<(RelationshipId, GrantId)>> {
    let mut marked = BTreeSet::new();
    if records.is_empty() {
        return Ok(marked);
    }

    let mut followers = Followers::new(tx)?;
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
        let before = load_subject(tx, record)?;
        if before != *after {
            losers.push(before);
        }
    }

    let mut in_flight = flight::grants_in_flight(tx, losers)?;
    for (record, after) in records {
        let before = load_subject(tx, record)?;
        let fields = record::field_versions(tx, record)?;
        if before == *after {
            continue;
        }
        if matches!(before, RecordSubject::Peer(_)) {
            record::mark_subject_changed(tx, record, written)?;
        }

        set_subject(tx, record, *after)?;
        tx.note_record_changed(record);
        let loses = |peer, selector: &Selector| {
            before.may_go_to(peer, selector) && !after.may_go_to(peer, selector)
        };
        let gains = |peer, selector: &Selector| {
            !before.may_go_to(peer, selector) && after.may_go_to(peer, selector)
        };
        marked.extend(withdraw_removed(
            tx,
            &mut in_flight,
            record,
            &fields,
            loses,
        )?);
        for field in &fields {
            marked.extend(followers.mark_due(
                tx,
                &field.path,
                Some(field.version),
                before,
                loses,
            )?);
            marked.extend(followers.mark_due(tx, &field.path, None, *after, gains)?);
        }
    }
    Ok(marked)
}

/// Stores whether this home is a company's or a person's, if that has changed. A home without the
/// row is taken as a person's.
///
/// The kind decides which records a column (`*`) covers, so a change suspends such grants until the
/// user has reviewed them.
pub(crate) fn adopt_rule(tx: &mut Tx<'_>, kind: NodeKind) -> StepResult<()> {
    let is_company = kind == NodeKind::Company;
    if load_home_kind(tx)?.is_some_and(|rule| rule.is_company) != is_company {
        suspended::suspend_column_grants(tx, kind)?;
        tx.put(
            &Key::meta("about"),
            &HomeKindRow {
                is_company,
                since: tx.wall(),
            },
        );
    }
    Ok(())
}
