//! The one way by which an employee's command enters the engine.
//!
//! The page decides which routes a role may use. This decides by what a command does, so a new
//! route or command needs no code of its own: only an owner changes a customer's labels, and every
//! change by a login is audited.

use std::collections::BTreeSet;

use crate::{
    engine::Live,
    model::{
        audit::Deed,
        id::RelationshipId,
        path::{Path, RecordPath},
        refusal::Refusal,
    },
    peer::{about, relationship::Relationship},
    sharing::{audit, staff::Role},
    step::{
        command::{AnyCommand, Ticket, Whose},
        store::StoreResult,
        table::Table,
        tx::{RecordChange, StepResult, Tx},
    },
};

impl Live {
    /// Runs the command of a login that has this role.
    ///
    /// # Errors
    /// [`Refusal::OwnerLabels`] if anybody but an owner would change a customer's name, account or
    /// number. Records and programs find a customer by these, so whoever sets one can pass a friend
    /// off as somebody else.
    pub(super) fn command_of_login(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        role: Role,
        command: AnyCommand,
    ) -> StepResult<()> {
        if role != Role::Owner && promises_label(&command) {
            return Err(Refusal::OwnerLabels {}.into());
        }
        if let AnyCommand::Get {
            paths, from: None, ..
        } = &command
        {
            note_own_records(tx, paths)?;
        }

        // Saying that the words differ removes a pairing together with its labels.
        let may_change_labels =
            role == Role::Owner || matches!(command, AnyCommand::Confirm { .. });
        let deed = deed_of(&command);
        let subject = subject_of(tx, &command);
        let written_before = tx.written();

        self.command(tx, ticket, command)?;

        if !may_change_labels && has_changed_labels(tx) {
            return Err(Refusal::OwnerLabels {}.into());
        }
        let is_unnoted_change = tx.written() != written_before && tx.audit.lines.is_empty();
        if is_unnoted_change && let Some(deed) = deed {
            note_change(tx, deed, subject.as_ref())?;
        }
        Ok(())
    }
}

/// Whether the command names a label that a customer gets later, in a step that no login runs.
fn promises_label(command: &AnyCommand) -> bool {
    match command {
        AnyCommand::Invite {
            account, customer, ..
        } => account.is_some() || customer.is_some(),
        AnyCommand::Accept { petname, .. } => petname.is_some(),
        _ => false,
    }
}

fn has_changed_labels(tx: &Tx<'_>) -> bool {
    tx.written_keys()
        .any(|(key, _)| Table::of(key.as_bytes()) == Some(Table::Chosen))
}

/// What the audit calls the changes of this command, unless the command notes a deed of its own.
fn deed_of(command: &AnyCommand) -> Option<Deed> {
    match command {
        // It only stores the audit's lines that were still in memory.
        AnyCommand::ReadAudit { .. } => None,
        AnyCommand::Give { .. } => Some(Deed::Gave),
        AnyCommand::Rename { .. } => Some(Deed::Renamed),
        AnyCommand::Ask { .. } => Some(Deed::Asked),
        AnyCommand::Invite { .. } | AnyCommand::Accept { .. } | AnyCommand::Confirm { .. } => {
            Some(Deed::Connected)
        }
        AnyCommand::Forget { .. } => Some(Deed::Disconnected),
        _ => Some(Deed::Changed),
    }
}

/// What the audit's line for this command names: the record that it gives, such as
/// `invoice/2027-14`, or its operation.
fn subject_of(tx: &Tx<'_>, command: &AnyCommand) -> Option<String> {
    match command {
        AnyCommand::Give { items, .. } => items.first().map(|item| item.path.record.to_string()),
        _ if deed_of(command) == Some(Deed::Changed) => {
            tx.audit.actor.as_ref()?.operation.map(str::to_owned)
        }
        _ => None,
    }
}

/// Audits a change once for each customer whose rows or records the step wrote, or else as one that
/// concerns nobody.
fn note_change(tx: &mut Tx<'_>, deed: Deed, subject: Option<&String>) -> StoreResult<()> {
    // The keys of a customer's rows begin with the id of the relationship.
    let key_prefixes: BTreeSet<_> = tx
        .written_keys()
        .map(|(key, _)| key.relationship_id())
        .collect();
    let mut customers = BTreeSet::new();
    for id in key_prefixes {
        if Relationship::find(tx, id)?.is_some() {
            customers.insert(id);
        }
    }

    for change in &tx.changed {
        if let RecordChange::Record(record) = change {
            customers.extend(customer_of(tx, record)?);
        }
    }

    if customers.is_empty() {
        audit::note(tx, audit::NOBODY, deed, None, subject);
    }
    for customer in customers {
        audit::note(tx, customer, deed, None, subject);
    }
    Ok(())
}

/// Audits that the company's own records at these paths are viewed. Its own details concern no
/// customer.
fn note_own_records(tx: &mut Tx<'_>, paths: &[Path]) -> StoreResult<()> {
    for path in paths {
        let record = match path {
            Path::Field(field) => &field.record,
            Path::Record(record) => record,
        };
        if record.id.as_str() != "me" {
            let customer = customer_of(tx, record)?;
            audit::note_deed(tx, customer.unwrap_or(audit::NOBODY), Deed::Viewed);
        }
    }
    Ok(())
}

/// The customer whom a record is about, if any.
fn customer_of(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<RelationshipId>> {
    Ok(match about::whose(tx, record)? {
        Whose::Peer(customer) => Some(customer),
        Whose::Ours | Whose::Nobody | Whose::Everybody => None,
    })
}
