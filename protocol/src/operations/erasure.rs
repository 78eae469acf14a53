//! The row that an erasure leaves at a company, which imports and restores obey.
//!
//! The row holds no value and no name, only keyed tags. It lists what went, and not the request's
//! scope: a scope would miss a record that was linked only for the erasure, and would cover the
//! customer's later invoices. Each tag is also indexed, as a [`Trace`], for imports to look up.

use serde::{Deserialize, Serialize};

use super::customer_list::NUMBER_FIELD;
use crate::{
    back_office::{audit, downloads, showings},
    dispatch::cases,
    exchanges::{
        offers::PersonalItem,
        rights::{Request, RequestId},
    },
    model::{
        codec::Coded,
        id::RelationshipId,
        local_network::Locality,
        path::{FieldName, Kind, RecordPath},
        time::Timestamp,
    },
    peer::{
        case::{Case, CaseTable},
        chosen_labels::{ChosenLabels, normalise_label},
        fallback_addresses::FallbackAddresses,
        log, petname,
        relationship::Relationship,
    },
    record::{self, RecordRow},
    step::{
        command::PeerState,
        job::Job,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepError, StepResult, Tx},
    },
};

/// One erasure. Its row is never changed or deleted.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Erasure {
    id: [u8; 16],
    person: RelationshipId,
    request: RequestId,
    at: Timestamp,
    extent: Extent,
    /// The tags of the customer numbers that were dropped.
    numbers: Vec<[u8; 16]>,
    records: Vec<ErasedRecord>,
    /// The tags of the messages, quote requests, quotes and choices that went.
    items: Vec<[u8; 16]>,
}

impl Coded for Erasure {}

/// How far an erasure went. Each extent includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Extent {
    /// The request named what to erase.
    Named,
    /// The request covered everything, and something is kept. The texts of the customer's requests
    /// and the audit trail went.
    AllButKept,
    /// Nothing is kept.
    All,
    /// The customer has left, so the name, the number and the account went too.
    AllWithName,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct ErasedRecord {
    kind: [u8; 8],
    tag: [u8; 16],
    /// As in [`Trace`].
    fields: Option<Vec<[u8; 8]>>,
    number: Option<[u8; 16]>,
}

/// What an import finds under the tag of an erased record or of a dropped customer number.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Trace {
    /// The customer who asked for the erasure.
    pub person: RelationshipId,
    /// The tags of the erased fields. `None` if the whole record went.
    pub fields: Option<Vec<[u8; 8]>>,
    /// The tag of the customer number that the record carried.
    pub number: Option<[u8; 16]>,
}

impl Coded for Trace {}

impl Trace {
    /// The trace under this tag, if there is one.
    pub fn find(tx: &Tx<'_>, tag: [u8; 16]) -> StoreResult<Option<Self>> {
        tx.get(&Key::erased_tag(tag))
    }

    /// Stores the trace. It adds to the fields that earlier erasures took from the same record.
    fn save(mut self, tx: &mut Tx<'_>, tag: [u8; 16]) -> StoreResult<()> {
        let earlier = Self::find(tx, tag)?.and_then(|trace| trace.fields);
        if let (Some(fields), Some(mut earlier)) = (&mut self.fields, earlier) {
            earlier.retain(|field| !fields.contains(field));
            fields.append(&mut earlier);
        }
        tx.put(&Key::erased_tag(tag), &self);
        Ok(())
    }
}

impl Erasure {
    /// Begins the row for the answer to a request.
    pub(crate) fn new(tx: &mut Tx<'_>, request: &Request, extent: Extent) -> Self {
        Self {
            id: tx.random_bytes(),
            person: request.relationship,
            request: request.body.request,
            at: tx.wall(),
            extent,
            numbers: Vec::new(),
            records: Vec::new(),
            items: Vec::new(),
        }
    }

    /// Adds a record that is about to be removed, or `only` some of its fields.
    pub(crate) fn add_record(
        &mut self,
        tx: &Tx<'_>,
        record: &RecordPath,
        only: Option<&[FieldName]>,
    ) -> StoreResult<()> {
        let number_path = record.field(FieldName::from_literal(NUMBER_FIELD));
        let number = record::current_value(tx, &number_path)?
            .map(|number| number_tag(tx, &number.value.to_string()));

        // The company may never have given the number on her card to her relationship.
        if self.extent >= Extent::All && record.kind.as_str() == "contact" {
            self.numbers.extend(number);
        }

        self.records.push(ErasedRecord {
            kind: tx.kind_tag(&record.kind),
            tag: tx.record_tag(record),
            fields: only.map(|names| names.iter().map(|name| tx.field_tag(name)).collect()),
            number,
        });
        Ok(())
    }

    /// Adds a message or the like that is about to be removed.
    pub(crate) fn add_item(&mut self, tx: &Tx<'_>, item: &PersonalItem) {
        self.items.push(item_tag(tx, item));
    }

    /// Stores the row and its traces, and removes the texts and names that its extent covers.
    pub(crate) fn finish(mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(mut peer) = Relationship::find(tx, self.person)? {
            if self.extent >= Extent::AllButKept {
                self.clear_request_texts(tx)?;
            }
            if self.extent == Extent::AllWithName {
                self.drop_name(tx, &mut peer)?;
            }
        }

        let whole = Trace {
            person: self.person,
            fields: None,
            number: None,
        };
        for number in &self.numbers {
            whole.clone().save(tx, *number)?;
        }
        for record in &self.records {
            let trace = Trace {
                fields: record.fields.clone(),
                number: record.number,
                ..whole
            };
            trace.save(tx, record.tag)?;
        }

        tx.put(&Key::erasure(self.person, self.id), &self);
        Ok(())
    }

    /// Empties the customer's own words in this request and in all that have ended.
    fn clear_request_texts(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for mut request in Request::load_all_with(tx, self.person)? {
            let is_covered = request.is_over() || request.body.request == self.request;
            if is_covered && !request.is_ours && !request.body.text.is_empty() {
                request.body.text.clear();
                request.save(tx);
                Job::schedule_reseal(tx, Request::key_prefix(CaseTable::Ended).bucket())?;
            }
        }
        Ok(())
    }

    /// Calls the customer by the short number, and drops all other names and numbers.
    fn drop_name(&mut self, tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
        let labels = ChosenLabels::load_or_default(tx, peer.id)?;
        for number in labels.account.iter().chain(&labels.customer) {
            let tag = number_tag(tx, number);
            if !self.numbers.contains(&tag) {
                self.numbers.push(tag);
            }
        }
        ChosenLabels::default().save(tx, peer.id)?;

        peer.their_profile.name.clear();
        if peer.shown_number().is_none() {
            let number = peer
                .number
                .unwrap_or_else(|| petname::short_number(&peer.tag));
            peer.number = Some(number);
            let name = petname::find_free_petname(tx, &petname::numbered_name(number))?;
            peer.set_petname(tx, &name);
        }
        peer.save(tx);
        Job::schedule_reseal(tx, Key::relationship(peer.id).bucket())
    }

    /// When it was carried out.
    #[must_use]
    pub const fn at(&self) -> Timestamp {
        self.at
    }

    /// Carries the erasure out in a home that was restored from an earlier backup, and does not run
    /// yet. Returns `false`, and changes nothing, if the home has it already.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn repeat(self, tx: &mut Tx<'_>) -> StoreResult<bool> {
        if tx.has(&Key::erasure(self.person, self.id))? {
            return Ok(false);
        }

        for record in &self.records {
            record.remove(tx).map_err(StepError::into_fault)?;
        }

        if let Some(mut peer) = Relationship::find(tx, self.person)? {
            for item in PersonalItem::load_all(tx, &peer)? {
                if self.items.contains(&item_tag(tx, &item)) {
                    item.erase(tx)?;
                }
            }

            downloads::mark_due_for_person(tx, peer.id)?;
            if self.extent >= Extent::AllButKept {
                audit::erase(tx, peer.id)?;
                showings::erase(tx, peer.id)?;
            }
            // This home has no reply to deliver.
            if self.extent == Extent::AllWithName {
                drop_addresses(tx, &mut peer)?;
            }
        }

        self.finish(tx)?;
        Ok(true)
    }
}

impl ErasedRecord {
    /// Removes what the home has of it, whomever it is about there.
    fn remove(&self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some(row) = tx.get_packed::<RecordRow>(&Key::record(self.kind, self.tag))? else {
            return Ok(());
        };

        let path = row.path();
        if let Some(erased) = &self.fields {
            for field in &row.fields {
                if erased.contains(&tx.field_tag(&field.name)) {
                    record::remove(tx, &path, Some(&field.name))?;
                }
            }
        } else {
            record::remove(tx, &path, None)?;
        }
        Ok(Job::schedule_reseal(tx, self.tag[0])?)
    }
}

/// Drops the name of a customer who leaves after a full erasure, unless the company has records
/// about them again.
pub(crate) fn drop_name_on_leaving(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    let Some(full) = find_erasure(tx, person, Extent::All)? else {
        return Ok(());
    };
    if tx.has_any(&Key::records_about(person))? {
        return Ok(());
    }

    let erasure = Erasure {
        id: tx.random_bytes(),
        at: tx.wall(),
        extent: Extent::AllWithName,
        numbers: Vec::new(),
        records: Vec::new(),
        items: Vec::new(),
        ..full
    };
    erasure.finish(tx)
}

/// Drops the network addresses of a customer whose name was erased, once all replies have arrived.
pub(crate) fn drop_addresses_if_answered(
    tx: &mut Tx<'_>,
    person: RelationshipId,
) -> StoreResult<()> {
    let Some(mut peer) = Relationship::find(tx, person)? else {
        return Ok(());
    };
    if peer.state == PeerState::Closed
        && find_erasure(tx, person, Extent::AllWithName)?.is_some()
        && !log::load_own(tx, &peer)?.has_unacknowledged()
        && !cases::has_unsettled(tx, person)?
    {
        drop_addresses(tx, &mut peer)?;
    }
    Ok(())
}

fn drop_addresses(tx: &mut Tx<'_>, peer: &mut Relationship) -> StoreResult<()> {
    if peer.addresses().is_empty() && peer.local_address().is_none() {
        return Ok(());
    }

    peer.their_profile.addresses.clear();
    peer.fallback_addresses = FallbackAddresses::default();
    if let Locality::Restricted { place, .. } = &mut peer.locality {
        *place = None;
    }
    peer.save(tx);
    Job::schedule_reseal(tx, Key::relationship(peer.id).bucket())
}

/// An erasure of this customer that went at least so far.
fn find_erasure(
    tx: &Tx<'_>,
    person: RelationshipId,
    extent_min: Extent,
) -> StoreResult<Option<Erasure>> {
    let all = tx.scan_values::<Erasure>(&Key::erasures_of(person))?;
    Ok(all.into_iter().find(|erasure| erasure.extent >= extent_min))
}

/// Whether any erasure has left a trace that imports must look for.
pub fn has_traces(tx: &Tx<'_>) -> StoreResult<bool> {
    tx.has_any(&Key::table(Table::ErasedTags))
}

/// The keyed tag of a customer number.
pub fn number_tag(tx: &Tx<'_>, number: &str) -> [u8; 16] {
    tx.petname_tag(&normalise_label(number))
}

fn item_tag(tx: &Tx<'_>, item: &PersonalItem) -> [u8; 16] {
    let (kind, id) = item.kind_and_id();
    let kind = Kind::parse(kind).expect("a plain name");
    tx.identity_tag(&kind, b"erased", &id)
}
