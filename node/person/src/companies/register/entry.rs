//! One company of the register, and the changes to its records.

use std::collections::BTreeMap;

use allod_api::{ID_PREFIX, PaidJson, PayeeGuessJson};
use allod_app::server::{Api, Reply, rows::short_digest};
use allod_finance::corrections::{Change, CorrectedCompany, Correction, Corrections};
use allod_formats::import::{
    derive_record_id,
    mail::{Sender, name_key},
};
use allod_protocol::{
    model::value::Value,
    step::command::{PeerState, PeerView},
};
use itertools::Itertools;

use crate::companies::{
    payee_summary::PayeeSummary,
    stored_record::{StoredRecord, now, remove, set},
};

/// One company.
#[derive(Default)]
pub struct Entry {
    pub name: String,
    /// Its name without the person's renames. Records are written under it, so that undoing a
    /// rename loses none.
    pub(super) first_name: String,
    /// Every name under which notes, mail and payments know it, as [`name_key`] makes them.
    pub keys: Vec<String>,
    /// Several only after a merge. Those that are connected come first.
    pub peers: Vec<PeerView>,
    /// The records that the person typed. There are several only after a merge, and the first wins
    /// where they differ.
    pub typed: Vec<StoredRecord>,
    /// The best evidence comes first.
    pub senders: Vec<Sender>,
    pub paid: Option<PaidJson>,
    pub guess: PayeeGuessJson,
    /// Set if the person renamed or merged it.
    pub(super) joined: Option<CorrectedCompany>,
    /// The newest first.
    pub corrections: Vec<Correction>,
    /// The ids of the other entries that its name fits.
    pub namesakes: Vec<String>,
    pub(super) is_name_shared: bool,
    pub is_listed: bool,
    /// Only a correction can name it: the person took it off the list, or it got no spending and
    /// paid no salary.
    pub(super) is_aside: bool,
    /// It has a peer that is neither pending nor taken off the list.
    pub(super) is_in_sight: bool,
    /// The `c-` id of the peer that the person singled out.
    pub(super) chosen: Option<String>,
}

impl Entry {
    pub fn named(name: &str) -> Self {
        Self {
            keys: vec![name_key(name)],
            ..Self::called(name)
        }
    }

    pub(super) fn called(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            first_name: name.to_owned(),
            ..Self::default()
        }
    }

    pub(super) fn add_payments(&mut self, more: &PayeeSummary) {
        self.is_listed |= more.is_company;
        let count = |paid: &Option<PaidJson>| paid.as_ref().map_or(0, |paid| paid.payments);
        if self.guess.category.is_none() || count(&more.paid) > count(&self.paid) {
            self.guess.category.clone_from(&more.guess.category);
            self.guess.category_guessed = more.guess.category_guessed;
        }

        self.guess
            .contracts
            .extend(more.guess.contracts.iter().cloned());
        self.guess
            .currencies
            .extend(more.guess.currencies.iter().cloned());
        match (&mut self.paid, more.paid.clone()) {
            (Some(known), Some(more)) => known.add(more),
            (None, more) => self.paid = more,
            (_, None) => {}
        }
    }

    /// Collects its corrections, once all its keys and peers are known.
    pub(super) fn take_corrections(&mut self, corrections: &Corrections) {
        if corrections.all().is_empty() {
            return;
        }

        let ids = self
            .keys
            .iter()
            .cloned()
            .chain(self.peer_ids())
            .collect_vec();
        self.corrections = corrections.history_of(ids.iter().map(String::as_str));
        let all = || ids.iter().filter_map(|id| corrections.find(id));
        self.is_aside |= !self.is_connected() && all().any(|said| said.is_removed);
        self.is_listed &= !self.is_aside;
        if let Some(category) = all().find_map(|said| said.category) {
            self.guess.category = Some(category.to_owned());
            self.guess.category_guessed = false;
        }
        self.put_in_order();
    }

    fn put_in_order(&mut self) {
        let Some(said) = &self.joined else { return };
        let place = |list: &[String], wanted: String| {
            list.iter()
                .position(|one| *one == wanted)
                .unwrap_or(usize::MAX)
        };
        self.peers.sort_by_cached_key(|peer| {
            (
                peer.state == PeerState::Closed,
                place(&said.peers, peer.id.long()),
            )
        });
        self.typed.sort_by_cached_key(|typed| {
            place(
                &said.keys,
                name_key(&typed.text("name").unwrap_or_default()),
            )
        });
        if let Some(peer) = self.peers.first()
            && self.keys.is_empty()
        {
            self.name.clone_from(&peer.peer);
        }
    }

    /// A correction of this company, still without its id and time. It leaves out what earlier
    /// corrections joined to the company, so that undoing one of those parts them again.
    pub fn correction(&self, change: Change) -> Correction {
        let is_joined = |key: &String| {
            self.joined
                .as_ref()
                .is_some_and(|said| said.keys.iter().skip(1).any(|one| one == key))
        };
        let keys = self
            .keys
            .iter()
            .filter(|key| !is_joined(key))
            .cloned()
            .collect_vec();
        let (name, peers) = match keys.is_empty() {
            true => (String::new(), self.peer_ids().take(1).collect()),
            false => (self.first_name.clone(), Vec::new()),
        };

        Correction {
            id: String::new(),
            made_at: None,
            name,
            displayed_name: self.name.clone(),
            keys,
            peers,
            change,
        }
    }

    /// The correction that merges `who` into this company. Its name stays, unless a peer gave that
    /// name to itself.
    pub fn merge(&self, who: &Self) -> Correction {
        let change = Change::Merge(vec![self.name.clone(), who.name.clone()]);
        let mut merge = self.correction(change.clone());
        let other = who.correction(change);
        if merge.keys.is_empty() {
            merge.name = other.name;
        }
        merge.keys.extend(other.keys);
        merge.peers.extend(other.peers);
        merge
    }

    /// Every id that names it, its own first.
    pub fn ids(&self) -> impl Iterator<Item = String> {
        self.keys
            .iter()
            .map(|key| format!("{ID_PREFIX}{key}"))
            .chain(self.peer_ids())
    }

    fn peer_ids(&self) -> impl Iterator<Item = String> {
        self.peers.iter().map(|peer| peer.id.long())
    }

    pub fn id(&self) -> String {
        self.ids().next().unwrap_or_default()
    }

    /// Its name, unless that could be taken for another company.
    pub fn handle(&self) -> String {
        // A sender's name can be any text, even another company's id.
        let is_like_an_id = self.name.starts_with("c-") || self.name.starts_with(ID_PREFIX);
        if self.is_name_shared || is_like_an_id {
            self.id()
        } else {
            self.name.clone()
        }
    }

    /// The names of the entries that the person merged, if any.
    pub fn parts(&self) -> &[String] {
        self.joined.as_ref().map_or(&[], |said| &said.merged_names)
    }

    /// Returns the peer that gets its requests. A forgotten peer is skipped if the person confirmed
    /// an address.
    pub fn peer(&self) -> Option<&PeerView> {
        let gives_way =
            |peer: &PeerView| peer.state == PeerState::Closed && self.addressed().is_some();
        self.chosen()
            .or_else(|| self.peers.first().filter(|peer| !gives_way(peer)))
    }

    /// The peer that the person named by its id or its petname.
    pub fn chosen(&self) -> Option<&PeerView> {
        let id = self.chosen.as_ref()?;
        self.peers.iter().find(|peer| peer.id.long() == *id)
    }

    pub fn is_connected(&self) -> bool {
        self.peers
            .iter()
            .any(|peer| peer.state != PeerState::Closed)
    }

    /// Whether the person typed, renamed or merged it, so that letters or requests with values may
    /// go to it.
    pub(super) fn is_vouched_for(&self) -> bool {
        !self.typed.is_empty() || self.joined.is_some()
    }

    /// The record in which the person said where its letters go.
    pub fn addressed(&self) -> Option<&StoredRecord> {
        self.typed.iter().find(|typed| {
            ["email", "address", "web"]
                .iter()
                .any(|way| typed.text(way).is_some())
        })
    }

    /// Returns the record for the person's notes. A peer's record is used only if the entry
    /// consists of peers alone.
    pub fn noted(&self) -> Option<&StoredRecord> {
        self.typed
            .first()
            .filter(|typed| self.keys.is_empty() || typed.text("relationship").is_none())
    }

    /// As [`StoredRecord::notes`], over all of its records.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        self.typed
            .iter()
            .rev()
            .flat_map(StoredRecord::notes)
            .collect()
    }

    /// Writes what the person typed to `typed`, or else to a new record. This lists a removed
    /// company again.
    pub async fn write(
        &self,
        api: &Api,
        typed: Option<&StoredRecord>,
        mut fields: Vec<(&str, Value)>,
    ) -> Reply<()> {
        for removal in self
            .corrections
            .iter()
            .filter(|one| one.change == Change::NoCompany)
        {
            undo(api, removal).await?;
        }
        if let Some(typed) = typed {
            return set(api, &typed.path, fields).await;
        }

        let (field, name, ending) = match self.keys.is_empty() {
            true => ("relationship", self.id(), "_peer"),
            false => ("name", self.first_name.clone(), ""),
        };
        fields.extend([
            (field, Value::text(&name)),
            ("added", Value::text(now(api))),
        ]);
        set(api, &record(&name, ending), fields).await
    }

    /// Whether only what the person typed shows it, so that nothing would bring it back.
    pub fn is_only_typed(&self) -> bool {
        !self.typed.is_empty()
            && self.paid.is_none()
            && self.peers.is_empty()
            && self.senders.is_empty()
    }

    /// Removes what the person typed about it, and its corrections.
    pub async fn forget(&self, api: &Api) -> Reply<()> {
        for typed in &self.typed {
            remove(api, &typed.path).await?;
        }
        for correction in &self.corrections {
            undo(api, correction).await?;
        }
        Ok(())
    }
}

/// Undoes a correction by removing its record.
pub async fn undo(api: &Api, correction: &Correction) -> Reply<()> {
    remove(api, &format!("company/{}", correction.id)).await
}

fn record(name: &str, ending: &str) -> String {
    let mut id = derive_record_id(name);
    let key = name_key(name);
    // A long name is cut short in an id, and another one may begin the same way.
    if self::name_key(&id) != key {
        id = format!("{id}-{:x}", short_digest(key.as_bytes()));
    }
    format!("company/{id}{ending}")
}
