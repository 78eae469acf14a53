//! The one way by which an employee's command enters the engine.
//!
//! The page decides which routes a role may use. This decides by what a command does, so a new
//! route or command needs no code of its own: only an owner changes a customer's labels, and every
//! change by a login is audited.

use std::collections::BTreeSet;

use crate::{
    back_office::{audit, staff::Role},
    engine::EngineState,
    model::{
        audit::AuditAction,
        id::RelationshipId,
        path::{Path, RecordPath},
        refusal::Refusal,
    },
    peer::{relationship::Relationship, subject},
    step::{
        command::{AnyCommand, RecordSubject, Ticket},
        store::StoreResult,
        table::Table,
        tx::{RecordChange, StepResult, Tx},
    },
};

impl EngineState {
    /// Runs the command of an employee's login that has this role, and audits what it changed.
    ///
    /// # Errors
    /// [`Refusal::OwnerLabels`] if anybody but an owner would change a customer's name, account or
    /// number. Records and programs find a customer by these, so whoever sets one can pass a friend
    /// off as somebody else.
    pub(super) fn run_login_command(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        role: Role,
        command: AnyCommand,
    ) -> StepResult<()> {
        if role != Role::Owner && assigns_label_later(&command) {
            return Err(Refusal::OwnerLabels {}.into());
        }
        if let AnyCommand::Get {
            paths, from: None, ..
        } = &command
        {
            audit_own_records_viewed(tx, paths)?;
        }

        // Saying that the words differ removes a pairing together with its labels.
        let may_change_labels =
            role == Role::Owner || matches!(command, AnyCommand::Confirm { .. });
        let deed = audited_deed(&command);
        let subject = audited_subject(tx, &command);
        let written_before = tx.write_totals();

        self.run_command(tx, ticket, command)?;

        if !may_change_labels && has_changed_labels(tx) {
            return Err(Refusal::OwnerLabels {}.into());
        }
        let is_unnoted_change = tx.write_totals() != written_before && tx.audit.lines.is_empty();
        if is_unnoted_change && let Some(deed) = deed {
            audit_change(tx, deed, subject.as_ref())?;
        }
        Ok(())
    }
}

/// Whether the command carries a name, an account or a customer number for a future peer. That
/// label is written when the pairing happens, in a later step that no login runs, so it has to be
/// checked now.
fn assigns_label_later(command: &AnyCommand) -> bool {
    match command {
        AnyCommand::Invite {
            account, customer, ..
        } => account.is_some() || customer.is_some(),
        AnyCommand::Accept { petname, .. } => petname.is_some(),
        _ => false,
    }
}

/// Whether this step has written any peer's name, account or customer number.
fn has_changed_labels(tx: &Tx<'_>) -> bool {
    tx.written_keys()
        .any(|(key, _)| Table::from_key(key.as_bytes()) == Some(Table::ChosenNames))
}

/// The action under which the audit records this command's changes, if the command adds no audit
/// line of its own. `None` for a command that is not audited.
fn audited_deed(command: &AnyCommand) -> Option<AuditAction> {
    match command {
        // It only stores the audit's lines that were still in memory.
        AnyCommand::ReadAudit { .. } => None,
        AnyCommand::Give { .. } => Some(AuditAction::Gave),
        AnyCommand::Rename { .. } => Some(AuditAction::Renamed),
        AnyCommand::Ask { .. } => Some(AuditAction::Asked),
        AnyCommand::Invite { .. } | AnyCommand::Accept { .. } | AnyCommand::Confirm { .. } => {
            Some(AuditAction::Connected)
        }
        AnyCommand::Forget { .. } => Some(AuditAction::Disconnected),
        _ => Some(AuditAction::Changed),
    }
}

/// What the audit's line for this command names: the record that it gives, such as
/// `invoice/2027-14`, or its operation.
fn audited_subject(tx: &Tx<'_>, command: &AnyCommand) -> Option<String> {
    match command {
        AnyCommand::Give { items, .. } => items.first().map(|item| item.path.record.to_string()),
        _ if audited_deed(command) == Some(AuditAction::Changed) => {
            tx.audit.actor.as_ref()?.operation.map(str::to_owned)
        }
        _ => None,
    }
}

/// Adds an audit line with the action `deed` for each customer whose rows or records the step
/// wrote. If there is no such customer, it adds one line that concerns nobody. `subject` is the
/// record or operation that the line names.
fn audit_change(tx: &mut Tx<'_>, deed: AuditAction, subject: Option<&String>) -> StoreResult<()> {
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

    for change in &tx.changed_records {
        if let RecordChange::Record(record) = change {
            customers.extend(find_customer_of(tx, record)?);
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

/// Adds an audit line for each of these records that an employee views, under the customer whom the
/// record is about. Records with the id `me` are the company's own details, and are not audited.
fn audit_own_records_viewed(tx: &mut Tx<'_>, paths: &[Path]) -> StoreResult<()> {
    for path in paths {
        let record = match path {
            Path::Field(field) => &field.record,
            Path::Record(record) => record,
        };
        if record.id.as_str() != "me" {
            let customer = find_customer_of(tx, record)?;
            audit::note_action(tx, customer.unwrap_or(audit::NOBODY), AuditAction::Viewed);
        }
    }
    Ok(())
}

/// The customer whom a record is about, if any.
fn find_customer_of(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<RelationshipId>> {
    Ok(match subject::load_subject(tx, record)? {
        RecordSubject::Peer(customer) => Some(customer),
        RecordSubject::Ours | RecordSubject::Nobody | RecordSubject::Everybody => None,
    })
}
