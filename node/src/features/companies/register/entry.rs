//! One company of the register, and the changes to its records.

use std::collections::BTreeMap;

use allod_core::failure::Failure;
use allod_formats::{
    import::{
        mail::{Sender, key},
        record_name,
    },
    payee::merged,
};
use allod_protocol::{
    model::{path::RecordPath, value::Value},
    step::command::{PeerState, PeerView},
};

use crate::{
    api::{Api, input::record_path, rows::fingerprint},
    features::companies::{
        paid::PaidJson,
        stored::{Stored, now, remove, set, texts},
    },
};

/// The prefix of a company's id, unless the company is only a peer. A petname cannot contain `/`.
pub const ID_PREFIX: &str = "company/";

/// One company.
#[derive(Default)]
pub struct Entry {
    pub name: String,
    /// Every name under which notes, mail and payments know it, as [`key`] makes them.
    pub keys: Vec<String>,
    /// Several only after a merge. Those that are connected come first.
    pub peers: Vec<PeerView>,
    /// The records that the person typed. There are several only after a merge, and the first wins where they differ.
    pub typed: Vec<Stored>,
    /// The best evidence comes first.
    pub senders: Vec<Sender>,
    pub paid: Option<PaidJson>,
    /// Empty unless the person merged it.
    pub merges: Vec<Merge>,
    /// The ids of the other entries that its name fits.
    pub namesakes: Vec<String>,
    pub(super) is_name_shared: bool,
    pub(super) is_listed: bool,
    /// It has a peer that is neither pending nor taken off the list.
    pub(super) is_in_sight: bool,
    /// The `c-` id of the peer that the person singled out.
    pub(super) chosen: Option<String>,
    pub(super) records: Vec<RecordPath>,
}

/// Entries that the person declared to be one company. In each list, the target of the merge comes first.
#[derive(Clone, Default)]
pub struct Merge {
    /// Empty if only peers were merged.
    pub name: String,
    pub keys: Vec<String>,
    /// `c-` ids.
    pub peers: Vec<String>,
    /// What the parts were called.
    pub parts: Vec<String>,
    pub record: Option<RecordPath>,
}

impl Merge {
    pub(super) fn of(record: &Stored) -> Option<Self> {
        let [keys, peers, parts] = [merged::FIELD, "relationships", "parts"]
            .map(|name| record.list(name).map(str::to_owned).collect::<Vec<_>>());
        let (name, record) = (record.text("name").unwrap_or_default(), Some(record.path.clone()));
        (!parts.is_empty()).then_some(Self { name, keys, peers, parts, record })
    }

    /// The merged company takes the name of `into`, unless that is only the name that a peer gave itself.
    pub fn new(who: &Entry, into: &Entry) -> Self {
        let both = [into, who];
        let named = both.iter().find(|entry| !entry.keys.is_empty());
        Self {
            name: named.map(|entry| entry.name.clone()).unwrap_or_default(),
            keys: both.iter().flat_map(|entry| entry.keys.clone()).collect(),
            peers: both.iter().flat_map(|entry| &entry.peers).map(|peer| peer.id.long()).collect(),
            parts: both.iter().flat_map(|entry| entry.parts()).collect(),
            record: None,
        }
    }

    /// Stores the merge, and then removes the earlier merges that it replaces.
    pub async fn write(self, api: &Api, former: Vec<RecordPath>) -> Result<(), Failure> {
        let record = record(self.keys.first().or(self.peers.first()).unwrap_or(&self.name), "_merged")?;
        let lists = [(merged::FIELD, self.keys), ("relationships", self.peers), ("parts", self.parts)];
        let mut fields = Vec::from(lists.map(|(name, list)| (name, texts(list))));
        fields.push(("name", Value::text(&self.name)));
        set(api, &record, fields).await?;
        for other in former.into_iter().filter(|other| *other != record) {
            remove(api, other).await?;
        }
        Ok(())
    }
}

impl Entry {
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), keys: vec![key(name)], ..Self::default() }
    }

    pub(super) fn add_payments(&mut self, more: PaidJson, is_company: bool) {
        self.is_listed |= is_company;
        match &mut self.paid {
            Some(known) => known.add(more),
            None => self.paid = Some(more),
        }
    }

    pub(super) fn put_in_order(&mut self) {
        let Some(merge) = self.merges.first() else { return };
        let place = |list: &[String], wanted: String| list.iter().position(|one| *one == wanted).unwrap_or(usize::MAX);
        self.peers.sort_by_key(|peer| (peer.state == PeerState::Closed, place(&merge.peers, peer.id.long())));
        self.typed.sort_by_key(|typed| place(&merge.keys, key(&typed.text("name").unwrap_or_default())));
        if let Some(peer) = self.peers.first().filter(|_| self.keys.is_empty()) {
            self.name.clone_from(&peer.peer);
        }
    }

    /// Every id that names it, its own first.
    pub fn ids(&self) -> impl Iterator<Item = String> {
        let named = self.keys.iter().map(|key| format!("{ID_PREFIX}{key}"));
        named.chain(self.peers.iter().map(|peer| peer.id.long()))
    }

    pub fn id(&self) -> String {
        self.ids().next().unwrap_or_default()
    }

    /// Its name, unless that could be taken for another company.
    pub fn handle(&self) -> String {
        // A sender's name can be any text, even another company's id.
        let is_like_an_id = self.name.starts_with("c-") || self.name.starts_with(ID_PREFIX);
        if self.is_name_shared || is_like_an_id { self.id() } else { self.name.clone() }
    }

    /// Returns the names of the merged entries, or its own name if nothing was merged.
    pub fn parts(&self) -> Vec<String> {
        let longest = self.merges.iter().max_by_key(|merge| merge.parts.len());
        longest.map_or_else(|| vec![self.name.clone()], |merge| merge.parts.clone())
    }

    /// Returns the peer that gets its requests. A forgotten peer is skipped if the person confirmed an address.
    pub fn peer(&self) -> Option<&PeerView> {
        let gives_way = |peer: &PeerView| peer.state == PeerState::Closed && self.addressed().is_some();
        self.chosen().or_else(|| self.peers.first().filter(|peer| !gives_way(peer)))
    }

    /// The peer that the person named by its id or its petname.
    pub fn chosen(&self) -> Option<&PeerView> {
        let id = self.chosen.as_ref()?;
        self.peers.iter().find(|peer| peer.id.long() == *id)
    }

    pub fn is_connected(&self) -> bool {
        self.peers.iter().any(|peer| peer.state != PeerState::Closed)
    }

    /// Whether the person typed or merged it, so that letters or requests with values may go to it.
    pub(super) fn is_vouched_for(&self) -> bool {
        !self.typed.is_empty() || !self.merges.is_empty()
    }

    /// The record in which the person said where its letters go.
    pub fn addressed(&self) -> Option<&Stored> {
        self.typed.iter().find(|typed| ["email", "address", "web"].iter().any(|way| typed.text(way).is_some()))
    }

    /// Returns the record for the person's notes. A peer's record is used only if the entry consists of peers alone.
    pub fn noted(&self) -> Option<&Stored> {
        self.typed.first().filter(|typed| self.keys.is_empty() || typed.text("relationship").is_none())
    }

    /// As [`Stored::notes`], over all of its records.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        self.typed.iter().rev().flat_map(Stored::notes).collect()
    }

    /// Writes what the person typed to `typed`, or else to a new record. This lists a removed company again.
    pub async fn write(
        &self,
        api: &Api,
        typed: Option<&Stored>,
        mut fields: Vec<(&str, Value)>,
    ) -> Result<(), Failure> {
        if let Some(typed) = typed {
            return set(api, &typed.path, fields).await;
        }
        let (field, name, ending, known_as) = match self.keys.is_empty() {
            true => ("relationship", self.id(), "_peer", self.id()),
            false => ("name", self.name.clone(), "", key(&self.name)),
        };
        for record in Stored::all(api, "company").await? {
            if record.removed().any(|removed| removed == known_as) {
                remove(api, record.path).await?;
            }
        }
        fields.extend([(field, Value::text(&name)), ("added", Value::text(now(api)))]);
        set(api, &record(&name, ending)?, fields).await
    }

    /// Removes its records. Its names are kept if mail, payments or an ended relationship would bring it back.
    pub async fn remove(&self, api: &Api) -> Result<(), Failure> {
        if self.paid.is_some() || !self.peers.is_empty() || !self.senders.is_empty() {
            let names = self.keys.iter().cloned().chain(self.peers.iter().map(|peer| peer.id.long()));
            let name = if self.keys.is_empty() { self.id() } else { self.name.clone() };
            set(api, &record(&name, "_removed")?, vec![("removed", texts(names))]).await?;
        }
        for record in self.records.iter().cloned().chain(self.merge_records()) {
            remove(api, record).await?;
        }
        Ok(())
    }

    pub fn merge_records(&self) -> Vec<RecordPath> {
        self.merges.iter().filter_map(|merge| merge.record.clone()).collect()
    }
}

fn record(name: &str, ending: &str) -> Result<RecordPath, Failure> {
    let (mut id, key) = (record_name(name), key(name));
    // A long name is cut short in an id, and another one may begin the same way.
    if self::key(&id) != key {
        id = format!("{id}-{:x}", fingerprint(key.as_bytes()));
    }
    record_path(&format!("company/{id}{ending}"))
}
