//! Links a company's records to its customers, by hand or by the customer number that a record
//! carries.
//!
//! Only a number that the company itself gave to exactly one customer links anything. No link takes
//! a record away from another customer.

use crate::{
    model::{
        audit::Deed,
        id::RelationshipId,
        path::{FieldName, RecordPath},
        refusal::Refusal,
    },
    peer::{
        about::{self, Origin},
        chosen::{Chosen, normalised},
        naming::{SetAccount, SetCustomer},
        relationship::Relationship,
    },
    record::{self, RecordRow},
    sharing::{audit, feed::Head, reassign},
    step::{
        command::{PeerState, Whose},
        store::{StoreFault, StoreResult},
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The field in which a record carries its customer number.
pub const NUMBER: &str = "customer_number";

/// The one customer who has this number. Customers who left count, and names never do.
fn with_number(tx: &Tx<'_>, number: &str) -> StoreResult<Option<Relationship>> {
    let mut found = Vec::new();
    for peer in Relationship::chosen_as(tx, number)? {
        if peer.state != PeerState::Pending
            && Chosen::of(tx, peer.id)?.number() == Some(normalised(number))
        {
            found.push(peer);
        }
    }
    Ok(if found.len() == 1 { found.pop() } else { None })
}

/// The customer who has the number that a record carries.
fn numbered(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<Relationship>> {
    match record::present(tx, &record.field(FieldName::known(NUMBER)))? {
        Some(number) => with_number(tx, &number.value.to_string()),
        None => Ok(None),
    }
}

/// Links records that are about nobody to one customer. Refuses a record that is missing or about
/// somebody else.
pub(crate) fn link(
    tx: &mut Tx<'_>,
    records: &[RecordPath],
    person: RelationshipId,
) -> StepResult<()> {
    for record in records {
        // This refuses a record that does not exist.
        record::one(tx, record)?;
        let subject = about::whose(tx, record)?;
        if subject != Whose::Nobody && subject != Whose::Peer(person) {
            let about = about::named(tx, record)?.unwrap_or_default();
            return Err(Refusal::AboutTaken {
                record: record.to_string(),
                about,
                name: person.long(),
            }
            .into());
        }
    }

    let links: Vec<_> = records
        .iter()
        .map(|record| (record.clone(), Whose::Peer(person)))
        .collect();
    apply(tx, &links)
}

/// Stores whom each record is about, and notes the grants to which that makes changes due.
fn apply(tx: &mut Tx<'_>, links: &[(RecordPath, Whose)]) -> StepResult<()> {
    let marked = reassign::records(tx, links, &[])?;
    tx.marked.extend(marked);
    Ok(())
}

/// Loads up to `limit` of the records about one customer, whose index entries have this prefix.
pub(crate) fn rows_among(tx: &Tx<'_>, prefix: &Key, limit: usize) -> StoreResult<Vec<RecordRow>> {
    let mut rows = Vec::new();
    for (key, _) in tx.scan_raw(prefix, None, limit)? {
        let row = tx.packed(&key.indexed_record_key())?;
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

/// Changes a label of a customer. Its output is their id, and the number whose records are now to
/// be linked to them.
///
/// If they lose their number, the records that carry it are unlinked in the same step, since it may
/// have been a typo. Those that were given to them stay, and so do all records of a customer who
/// has left.
#[derive(Debug)]
pub struct Renumber {
    /// The customer's name or id.
    pub peer: String,
    /// The label to change.
    pub label: Label,
}

impl Task for Renumber {
    type Output = (RelationshipId, Option<String>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Relationship { id, state, .. } = Relationship::named(tx, &self.peer)?;
        let old_number = Chosen::of(tx, id)?.number();
        let peer = id.long();
        let (Label::Account(typed) | Label::Customer(typed)) = &self.label;
        let typed = typed.as_deref().map(normalised);
        match self.label {
            Label::Account(account) => SetAccount { peer, account }.run(tx)?,
            Label::Customer(customer) => SetCustomer { peer, customer }.run(tx)?,
        };

        let labels = Chosen::of(tx, id)?;
        if old_number != labels.clone().number() {
            audit::note_deed(tx, id, Deed::Numbered);
        }

        let has_lost_number = state != PeerState::Closed
            && old_number != labels.account
            && old_number != labels.customer;
        if has_lost_number && let Some(lost) = &old_number {
            unlink(tx, id, lost)?;
        }

        let number = labels.number();
        let should_link = number != old_number || number == typed;
        Ok((id, if should_link { number } else { None }))
    }
}

/// Unlinks a customer's records that carry this number, except those that were given to them.
fn unlink(tx: &mut Tx<'_>, person: RelationshipId, number: &str) -> StepResult<()> {
    let mut links = Vec::new();
    for row in rows_among(tx, &Key::all_among(person), usize::MAX)? {
        let carried = record::present_in(tx, &row, &FieldName::known(NUMBER))?;
        let carries_it =
            carried.is_some_and(|carried| normalised(&carried.value.to_string()) == number);
        if carries_it && about::given(tx, &row.path())?.is_empty() {
            links.push((row.path(), Whose::Nobody));
        }
    }
    apply(tx, &links)
}

/// Finds the customer of each number, where exactly one has it. A person's home refuses.
#[derive(Debug)]
pub struct WithNumbers(pub Vec<String>);

impl Task for WithNumbers {
    type Output = Vec<Option<RelationshipId>>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Head::of(tx)?;
        self.0
            .iter()
            .map(|number| Ok(with_number(tx, number)?.map(|peer| peer.id)))
            .collect()
    }
}

/// Whether and how a record is linked to a customer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It is about this customer, who has this petname.
    Linked(RelationshipId, String),
    /// It is about nobody, and carries the number of this customer.
    Offered(RelationshipId, String),
    /// It is about nobody, and no single customer has its number.
    Unlinked,
    /// It is about all customers.
    Everybody,
}

/// Returns the [`Standing`] of each of these records. A person's home refuses.
#[derive(Debug)]
pub struct Standings(pub Vec<RecordPath>);

impl Task for Standings {
    type Output = Vec<Standing>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Head::of(tx)?;
        self.0
            .iter()
            .map(|record| link_status(tx, record))
            .collect()
    }
}

fn link_status(tx: &Tx<'_>, record: &RecordPath) -> StepResult<Standing> {
    Ok(match about::whose(tx, record)? {
        Whose::Peer(id) => Standing::Linked(id, Relationship::load(tx, id)?.petname),
        Whose::Everybody => Standing::Everybody,
        Whose::Ours | Whose::Nobody => match numbered(tx, record)? {
            Some(peer) => Standing::Offered(peer.id, peer.petname),
            None => Standing::Unlinked,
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
        match about::read(tx, &self.customer, Origin::Typed)? {
            Whose::Peer(person) => link(tx, &[self.record], person),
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
            if about::whose(tx, &record)? == Whose::Nobody
                && let Some(peer) = numbered(tx, &record)?
            {
                links.push((record, Whose::Peer(peer.id)));
            }
        }
        apply(tx, &links)?;
        Ok(links.len() as u64)
    }
}
