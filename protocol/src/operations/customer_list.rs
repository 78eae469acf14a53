//! Links a company's records to its customers, by hand or by the customer number that a record
//! carries.
//!
//! Only a number that the company itself gave to exactly one customer links anything. No link takes
//! a record away from another customer.

use crate::{
    back_office::audit,
    model::{
        audit::AuditAction,
        id::RelationshipId,
        lookup::PeerLookup,
        path::{FieldName, RecordPath},
        refusal::Refusal,
    },
    peer::{
        chosen_labels::{ChosenLabels, normalise_label},
        naming::{SetAccount, SetCustomer},
        relationship::Relationship,
        subject::{self, NameOrigin},
    },
    record::{self, RecordRow},
    sharing::reassign,
    step::{
        command::{PeerState, RecordSubject},
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The field in which a record carries its customer number.
pub const NUMBER_FIELD: &str = "customer_number";

/// Finds the customer to whom the company gave this customer number. Returns `None` if no customer
/// or several have it. Customers who have left are included, and a name never matches.
fn find_by_number(tx: &Tx<'_>, number: &str) -> StoreResult<Option<Relationship>> {
    let mut found = Vec::new();
    for peer in Relationship::find_by_label(tx, number)? {
        if peer.state != PeerState::Pending
            && ChosenLabels::load_or_default(tx, peer.id)?.customer_or_account()
                == Some(normalise_label(number))
        {
            found.push(peer);
        }
    }
    Ok(if found.len() == 1 { found.pop() } else { None })
}

/// The customer who has the number that a record carries.
fn find_by_records_number(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<Relationship>> {
    match record::current_value(tx, &record.field(FieldName::from_literal(NUMBER_FIELD)))? {
        Some(number) => find_by_number(tx, &number.value.to_string()),
        None => Ok(None),
    }
}

/// Links records that are about nobody to one customer. Refuses a record that is missing or about
/// somebody else.
pub(crate) fn link_records(
    tx: &mut Tx<'_>,
    records: &[RecordPath],
    person: RelationshipId,
) -> StepResult<()> {
    for record in records {
        // This refuses a record that does not exist.
        record::describe(tx, record)?;
        let subject = subject::load_subject(tx, record)?;
        if subject != RecordSubject::Nobody && subject != RecordSubject::Peer(person) {
            let about = subject::subject_name(tx, record)?.unwrap_or_default();
            return Err(Refusal::AboutTaken {
                record: record.to_string(),
                about,
                name: person.to_full_string(),
            }
            .into());
        }
    }

    let links: Vec<_> = records
        .iter()
        .map(|record| (record.clone(), RecordSubject::Peer(person)))
        .collect();
    assign_subjects(tx, &links)
}

/// Stores whom each record is about, and queues delivery for the grants that this affects.
fn assign_subjects(tx: &mut Tx<'_>, links: &[(RecordPath, RecordSubject)]) -> StepResult<()> {
    let marked = reassign::reassign_records(tx, links, &[])?;
    tx.due_grants.extend(marked);
    Ok(())
}

/// Loads up to `limit` of the records about one customer, whose index entries have this prefix.
pub(crate) fn load_indexed_records(
    tx: &Tx<'_>,
    prefix: &Key,
    limit: usize,
) -> StoreResult<Vec<RecordRow>> {
    let mut rows = Vec::new();
    for (key, _) in tx.scan_raw(prefix, None, limit)? {
        let row = tx.get_packed(&key.indexed_record_key())?;
        rows.push(row.ok_or_else(|| StoreFault::damaged("a record about somebody is missing"))?);
    }
    Ok(rows)
}

/// A label that can serve as a customer's number, with its new value.
#[derive(Debug)]
pub enum Label {
    /// The customer's account, such as a login. `None` removes it.
    Account(Option<String>),
    /// The customer number. `None` removes it.
    Customer(Option<String>),
}

/// Changes a label of a customer. If they get a number, it is queued for linking. Its output is
/// their id.
///
/// If they lose their number, the records that carry it are unlinked in the same step, since it may
/// have been a typo. Those that were given to them stay, and so do all records of a customer who
/// has left.
#[derive(Debug)]
pub struct Renumber {
    /// The customer.
    pub peer: PeerLookup,
    /// The label to change.
    pub label: Label,
}

impl Task for Renumber {
    type Output = RelationshipId;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Relationship { id, state, .. } = Relationship::look_up(tx, &self.peer)?;
        let old_number = ChosenLabels::load_or_default(tx, id)?.customer_or_account();
        let peer = PeerLookup::Id(id);
        let (Label::Account(typed) | Label::Customer(typed)) = &self.label;
        let typed = typed.as_deref().map(normalise_label);
        match self.label {
            Label::Account(account) => SetAccount { peer, account }.run(tx)?,
            Label::Customer(customer) => SetCustomer { peer, customer }.run(tx)?,
        };

        let labels = ChosenLabels::load_or_default(tx, id)?;
        if old_number != labels.clone().customer_or_account() {
            audit::note_action(tx, id, AuditAction::Numbered);
        }

        let has_lost_number = state != PeerState::Closed
            && old_number != labels.account
            && old_number != labels.customer;
        if has_lost_number && let Some(lost) = &old_number {
            unlink_by_number(tx, id, lost)?;
        }

        let number = labels.customer_or_account();
        if number != old_number || number == typed {
            ChosenLabels::queue_linking(tx, id)?;
        }
        Ok(id)
    }
}

/// Unlinks a customer's records that carry this number, except those that were given to them.
fn unlink_by_number(tx: &mut Tx<'_>, person: RelationshipId, number: &str) -> StepResult<()> {
    let mut links = Vec::new();
    for row in load_indexed_records(tx, &Key::records_about(person), usize::MAX)? {
        let carried = record::current_value_in(tx, &row, &FieldName::from_literal(NUMBER_FIELD))?;
        let carries_it =
            carried.is_some_and(|carried| normalise_label(&carried.value.to_string()) == number);
        if carries_it && subject::given_fields(tx, &row.path())?.is_empty() {
            links.push((row.path(), RecordSubject::Nobody));
        }
    }
    assign_subjects(tx, &links)
}

/// Lists the customers whose records are yet to be linked, each with their number.
#[derive(Debug)]
pub struct ListNumbersToLink {
    /// The most customers to list.
    pub limit: usize,
}

impl Task for ListNumbersToLink {
    type Output = Vec<(RelationshipId, Option<String>)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut queued = Vec::new();
        for (key, _) in tx.scan_raw(&Key::table(Table::NumbersToLink), None, self.limit)? {
            let id = key.relationship_id();
            let number = ChosenLabels::load_or_default(tx, id)?.customer_or_account();
            queued.push((id, number));
        }
        Ok(queued)
    }
}

/// Takes these customers off the queue, since the records that carry these numbers are linked. A
/// customer who has got another number meanwhile stays.
#[derive(Debug)]
pub struct FinishLinking(pub Vec<(RelationshipId, Option<String>)>);

impl Task for FinishLinking {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (id, linked) in self.0 {
            if ChosenLabels::load_or_default(tx, id)?.customer_or_account() == linked {
                tx.delete(&Key::number_to_link(id));
            }
        }
        Ok(())
    }
}

/// Finds the customer of each number, where exactly one has it. A person's home refuses.
#[derive(Debug)]
pub struct FindByNumbers(pub Vec<String>);

impl Task for FindByNumbers {
    type Output = Vec<Option<RelationshipId>>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        subject::require_company(tx)?;
        ChosenLabels::prefetch_named(tx, self.0.iter())?;
        self.0
            .iter()
            .map(|number| Ok(find_by_number(tx, number)?.map(|peer| peer.id)))
            .collect()
    }
}

/// Whether and how a record is linked to a customer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkStatus {
    /// It is about this customer, who has this petname.
    Linked(RelationshipId, String),
    /// It is about nobody, and carries the number of this customer.
    Suggested(RelationshipId, String),
    /// It is about nobody, and no single customer has its number.
    Unlinked,
    /// It is about all customers.
    Everybody,
}

/// Returns the [`LinkStatus`] of each of these records. A person's home refuses.
#[derive(Debug)]
pub struct LinkStatuses(pub Vec<RecordPath>);

impl Task for LinkStatuses {
    type Output = Vec<LinkStatus>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        subject::require_company(tx)?;
        self.0
            .iter()
            .map(|record| link_status(tx, record))
            .collect()
    }
}

/// Whom a record is linked to, or else which customer its customer number suggests.
fn link_status(tx: &Tx<'_>, record: &RecordPath) -> StepResult<LinkStatus> {
    Ok(match subject::load_subject(tx, record)? {
        RecordSubject::Peer(id) => LinkStatus::Linked(id, Relationship::load(tx, id)?.petname),
        RecordSubject::Everybody => LinkStatus::Everybody,
        RecordSubject::Ours | RecordSubject::Nobody => match find_by_records_number(tx, record)? {
            Some(peer) => LinkStatus::Suggested(peer.id, peer.petname),
            None => LinkStatus::Unlinked,
        },
    })
}

/// Links one record that is about nobody to a customer.
#[derive(Debug)]
pub struct Link {
    /// The record to link.
    pub record: RecordPath,
    /// A label that the company chose for the customer, or their id.
    pub customer: String,
}

impl Task for Link {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        match subject::resolve_subject(tx, &self.customer, NameOrigin::Typed)? {
            RecordSubject::Peer(person) => link_records(tx, &[self.record], person),
            _ => Err(Refusal::AboutUnknown {
                name: self.customer,
            }
            .into()),
        }
    }
}

/// Links those of these records that are about nobody and carry a customer's number. Its output is
/// how many they were.
#[derive(Debug)]
pub struct LinkByNumber(pub Vec<RecordPath>);

impl Task for LinkByNumber {
    type Output = u64;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<u64> {
        let mut links = Vec::new();
        for record in self.0 {
            if subject::load_subject(tx, &record)? == RecordSubject::Nobody
                && let Some(peer) = find_by_records_number(tx, &record)?
            {
                links.push((record, RecordSubject::Peer(peer.id)));
            }
        }
        assign_subjects(tx, &links)?;
        Ok(links.len() as u64)
    }
}
