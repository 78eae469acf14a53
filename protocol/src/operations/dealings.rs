//! Lists what goes on with one peer besides grants. Only that peer's rows are read, however many
//! others there are.

use std::cmp::Reverse;

use crate::{
    exchanges::rights::{self, Request},
    model::{id::RelationshipId, path::Kind},
    operations::customer_list::{NUMBER, rows_among},
    peer::{case::Case, chosen::Chosen, relationship::Relationship},
    record::{self, RecordRow},
    sharing::{ask::Ask, systems::System, terms},
    step::{
        command::{AskView, FieldView, Page},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most items of each list.
const LISTED_MAX: usize = 50;
/// Most records that are shown with their values.
const RECORDS_SHOWN: usize = 20;
/// Most records about one customer that are looked at.
pub const RECORDS_COUNTED: usize = 1_000;

/// What goes on with one peer. Each list has at most 50 items: the open ones first, and then the
/// newest.
#[derive(Debug)]
pub struct Dealings {
    pub asks: Vec<AskView>,
    pub requests: Vec<rights::View>,
    pub proposals: Vec<terms::View>,
    /// The fields of each of the 20 records about this customer that changed last, among those that
    /// were counted.
    pub records: Vec<Vec<FieldView>>,
    /// The fields of the company's contact record about this customer. It is empty if there is
    /// none.
    pub contact: Vec<FieldView>,
    /// How many records are about this customer. Counting stops at [`RECORDS_COUNTED`].
    pub record_count: u64,
    /// The systems for which the confirmation of a purge waits.
    pub waits_for: Vec<String>,
    /// How many other customers have this one's customer number as a label.
    pub sharing_number: u64,
}

/// Reads the [`Dealings`] with the peer of this name or id.
#[derive(Debug)]
pub struct DealingsWith(pub String);

impl Task for DealingsWith {
    type Output = Dealings;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Dealings> {
        let peer = Relationship::named(tx, &self.0)?;
        crate::sharing::audit::note_deed(tx, peer.id, crate::model::audit::Deed::Opened);
        let mut asks = Ask::with(tx, peer.id)?;
        asks.sort_by_key(|ask| (ask.is_over(), Reverse(ask.at)));
        let asks = asks
            .into_iter()
            .take(LISTED_MAX)
            .map(|ask| ask.shown_in(peer.state).view(&peer.petname))
            .collect();
        let mut requests = Request::with(tx, peer.id)?;
        requests.sort_by_key(|request| (request.is_over(), Reverse(request.body.asked)));
        requests.truncate(LISTED_MAX);
        let requests = requests
            .into_iter()
            .map(|request| rights::view(tx, request))
            .collect::<Result<_, _>>()?;

        let mut proposals = terms::List {
            peer: Some(self.0),
            state: None,
            page: Page::ALL,
        }
        .run(tx)?
        .items;
        proposals.reverse();
        proposals.sort_by_key(|view| !view.proposal.is_our_turn());
        proposals.truncate(LISTED_MAX);
        let rows = rows_about(tx, peer.id)?;
        let records = rows
            .iter()
            .take(RECORDS_SHOWN)
            .map(|row| record::fields(tx, &row.path()));
        let number = Chosen::of(tx, peer.id)?.customer;
        let holders = number
            .map(|number| Chosen::holders(tx, &number))
            .transpose()?
            .unwrap_or_default();

        Ok(Dealings {
            asks,
            requests,
            proposals,
            records: records.collect::<Result<_, _>>()?,
            contact: contact(tx, peer.id)?,
            record_count: rows.len() as u64,
            waits_for: waits_for(tx, peer.id)?,
            sharing_number: holders.iter().filter(|holder| **holder != peer.id).count() as u64,
        })
    }
}

/// The records about a customer, the last changed first.
fn rows_about(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<RecordRow>> {
    let mut rows = rows_among(tx, &Key::all_among(peer), RECORDS_COUNTED)?;
    rows.sort_by_cached_key(|row| Reverse(row.fields.iter().map(|field| field.at).max()));
    Ok(rows)
}

/// Of several contacts about one customer, the first that carries a customer number stands for
/// them.
fn contact(tx: &Tx<'_>, peer: RelationshipId) -> StepResult<Vec<FieldView>> {
    let kind = tx.kind_tag(&Kind::parse("contact").expect("it is a kind"));
    let rows = rows_among(tx, &Key::kind_among(Some(peer), kind), RECORDS_COUNTED)?;
    let lacks_number =
        |row: &RecordRow| row.fields.iter().all(|field| field.name.as_str() != NUMBER);
    let first = rows.iter().min_by_key(|row| (lacks_number(row), &row.id));
    first.map_or(Ok(Vec::new()), |row| record::fields(tx, &row.path()))
}

fn waits_for(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<String>> {
    let mut names = Vec::new();
    if tx.has_any(&Key::held_purges_of(peer))? {
        for system in System::all(tx)? {
            if !system.has_followed(tx, peer)? {
                names.push(system.name);
            }
        }
    }
    Ok(names)
}
