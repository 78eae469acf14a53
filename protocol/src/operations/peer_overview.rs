//! Lists the asks, requests, proposals and records that concern one peer. Only that peer's rows are
//! read, however many others there are.

use std::cmp::Reverse;

use crate::{
    back_office::{audit, systems::System},
    exchanges::rights::{self, Request},
    model::{audit::AuditAction, id::RelationshipId, path::Kind, sorting::CompactSort},
    operations::customer_list::{NUMBER_FIELD, load_indexed_records},
    peer::{case::Case, chosen_labels::ChosenLabels, relationship::Relationship},
    record::{self, RecordRow},
    sharing::{ask::Ask, terms},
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
/// Most records about one customer that are read and counted.
pub const RECORDS_COUNTED: usize = 1_000;

/// All that concerns one peer besides grants. Each list has at most 50 items: the open ones first,
/// and then the newest.
#[derive(Debug)]
pub struct PeerOverview {
    /// The asks in both directions.
    pub asks: Vec<AskView>,
    /// The rights requests in both directions.
    pub requests: Vec<rights::RequestView>,
    /// The proposals of terms. Those that wait for our answer come first.
    pub proposals: Vec<terms::ProposalView>,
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

/// Reads the [`PeerOverview`] with the peer of this name or id.
#[derive(Debug)]
pub struct ReadPeerOverview(pub String);

impl Task for ReadPeerOverview {
    type Output = PeerOverview;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PeerOverview> {
        let peer = Relationship::resolve(tx, &self.0)?;
        audit::note_action(tx, peer.id, AuditAction::Opened);

        let asks = list_asks(tx, &peer)?;
        let requests = list_requests(tx, peer.id)?;
        let proposals = list_proposals(tx, self.0)?;
        let rows = load_records_about(tx, peer.id)?;
        let mut records = Vec::new();
        for row in rows.iter().take(RECORDS_SHOWN) {
            records.push(record::read_fields(tx, &row.path())?);
        }

        Ok(PeerOverview {
            asks,
            requests,
            proposals,
            records,
            contact: read_contact(tx, peer.id)?,
            record_count: rows.len() as u64,
            waits_for: systems_delaying_purge(tx, peer.id)?,
            sharing_number: count_sharing_number(tx, peer.id)?,
        })
    }
}

fn list_asks(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<AskView>> {
    let mut asks = Ask::load_all_with(tx, peer.id)?;
    asks.retain(|ask| !ask.is_own_order());
    asks.compact_sort_by_key(|ask| (ask.is_over(), Reverse(ask.at)));
    asks.truncate(LISTED_MAX);
    Ok(asks
        .into_iter()
        .map(|ask| ask.effective_in(peer.state).view(&peer.petname))
        .collect())
}

fn list_requests(tx: &Tx<'_>, peer: RelationshipId) -> StepResult<Vec<rights::RequestView>> {
    let mut requests = Request::load_all_with(tx, peer)?;
    requests.compact_sort_by_key(|request| (request.is_over(), Reverse(request.body.asked)));

    let mut views = Vec::new();
    for request in requests.into_iter().take(LISTED_MAX) {
        views.push(rights::to_view(tx, request)?);
    }
    Ok(views)
}

fn list_proposals(tx: &mut Tx<'_>, peer: String) -> StepResult<Vec<terms::ProposalView>> {
    let list = terms::ListProposals {
        peer: Some(peer),
        state: None,
        page: Page::ALL,
    };
    let mut proposals = list.run(tx)?.items;
    proposals.reverse();
    proposals.compact_sort_by_key(|view| !view.proposal.is_our_turn());
    proposals.truncate(LISTED_MAX);
    Ok(proposals)
}

/// Counts the other customers who have this one's customer number as a label.
fn count_sharing_number(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<u64> {
    let Some(number) = ChosenLabels::load_or_default(tx, peer)?.customer else {
        return Ok(0);
    };
    let holders = ChosenLabels::peers_with_label(tx, &number)?;
    Ok(holders.iter().filter(|holder| **holder != peer).count() as u64)
}

/// The records about a customer, the last changed first.
fn load_records_about(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<RecordRow>> {
    let mut rows = load_indexed_records(tx, &Key::records_about(peer), RECORDS_COUNTED)?;
    rows.compact_sort_by_cached_key(|row| Reverse(row.fields.iter().map(|field| field.at).max()));
    Ok(rows)
}

/// The fields of the contact record about a customer. Of several, the first that carries a customer
/// number is chosen.
fn read_contact(tx: &Tx<'_>, peer: RelationshipId) -> StepResult<Vec<FieldView>> {
    let kind = tx.kind_tag(&Kind::parse("contact").expect("it is a kind"));
    let rows = load_indexed_records(
        tx,
        &Key::records_of_kind_about(Some(peer), kind),
        RECORDS_COUNTED,
    )?;
    let lacks_number = |row: &RecordRow| {
        row.fields
            .iter()
            .all(|field| field.name.as_str() != NUMBER_FIELD)
    };
    match rows.iter().min_by_key(|row| (lacks_number(row), &row.id)) {
        Some(row) => record::read_fields(tx, &row.path()),
        None => Ok(Vec::new()),
    }
}

/// The names of the systems that have yet to confirm a purge of this customer's data.
fn systems_delaying_purge(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<String>> {
    let mut names = Vec::new();
    if tx.has_any(&Key::held_purges_of(peer))? {
        for system in System::load_all(tx)? {
            if !system.has_confirmed(tx, peer)? {
                names.push(system.name);
            }
        }
    }
    Ok(names)
}
