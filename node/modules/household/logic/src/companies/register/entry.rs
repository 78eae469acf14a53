//! One company of the register, and the changes to its records.

use std::collections::BTreeMap;

use allod_api::{ID_PREFIX, PaidJson, PayeeGuessJson, Sender};
use allod_finance::corrections::{Change, CorrectedCompany, Correction, Corrections};
use allod_handlers::server::{Api, Reply, rows::short_digest};
use allod_protocol::{
    model::value::Value,
    step::command::{PeerState, PeerView},
};
use allod_text::{names::derive_record_id, sender_names::name_key};
use itertools::Itertools;

use crate::companies::{
    payee_summary::PayeeSummary,
    stored_record::{StoredRecord, now_as_text, remove_path, set_fields},
};

/// The most keys that a record holds for one company. Each of its senders can add one.
const OWN_KEYS_MAX: usize = 16;

/// All that is known about one company or other payee, from notes, mail, payments and
/// relationships.
#[derive(Clone, Default)]
pub struct CompanyEntry {
    /// The name that the person sees.
    pub name: String,
    /// Its name without the person's renames. Records are written under it, so that undoing a
    /// rename loses none.
    pub(super) original_name: String,
    /// Every name under which notes, mail and payments know it, as [`name_key`] makes them.
    pub keys: Vec<String>,
    /// Several only after a merge. Those that are connected come first.
    pub peers: Vec<PeerView>,
    /// The records that the person typed. There are several only after a merge, and the first wins
    /// where they differ.
    pub typed_records: Vec<StoredRecord>,
    /// The best evidence comes first.
    pub senders: Vec<Sender>,
    /// Its payments, unless it got no spending and paid no salary.
    pub paid: Option<PaidJson>,
    /// Its category and its contracts.
    pub guess: PayeeGuessJson,
    /// Set if the person renamed or merged it.
    pub(super) corrected: Option<CorrectedCompany>,
    /// Whether the person said that a sender of bills is this company.
    pub(super) is_answered: bool,
    /// Whether one of its addresses is a brand's own, or was confirmed by the person.
    pub(super) has_confirmed_address: bool,
    /// The first of its senders that is a brand's own domain.
    pub(super) listed_domain: Option<String>,
    /// The corrections that concern it, newest first.
    pub corrections: Vec<Correction>,
    /// The ids of the other entries that its name fits.
    pub namesakes: Vec<String>,
    /// Whether its name also fits a peer or another entry.
    pub(super) is_name_shared: bool,
    /// Whether it appears in the list of companies.
    pub is_listed: bool,
    /// Whether ordinary lookups skip it, because the person took it off the list, or because it got
    /// no spending and paid no salary. It can still be corrected.
    pub(super) is_hidden: bool,
    /// Whether it has a peer that is neither pending nor taken off the list.
    pub(super) has_visible_peer: bool,
    /// The `c-` id of the peer that the person singled out.
    pub(super) chosen_peer_id: Option<String>,
}

impl CompanyEntry {
    /// Creates an entry that is found by its name.
    pub fn with_name_key(name: &str) -> Self {
        Self {
            keys: vec![name_key(name)],
            ..Self::new(name)
        }
    }

    /// Creates an entry without any key.
    pub(super) fn new(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            original_name: name.to_owned(),
            ..Self::default()
        }
    }

    /// Adds the payments with one more payee. The payee with the most payments decides the
    /// category.
    pub(super) fn add_payments(&mut self, summary: &PayeeSummary) {
        // A transfer may go to a friend and a fee names nobody, so neither makes an entry listed.
        self.is_listed |= summary.is_company;

        let count = |paid: &Option<PaidJson>| paid.as_ref().map_or(0, |paid| paid.payments);
        let guess = &mut self.guess;
        if guess.category.is_none() || count(&summary.paid) > count(&self.paid) {
            guess.category.clone_from(&summary.guess.category);
            guess.category_guessed = summary.guess.category_guessed;
        }
        guess
            .contracts
            .extend(summary.guess.contracts.iter().cloned());
        guess
            .currencies
            .extend(summary.guess.currencies.iter().cloned());

        match (&mut self.paid, summary.paid.clone()) {
            (Some(paid), Some(more)) => paid.add(more),
            (None, more) => self.paid = more,
            (_, None) => {}
        }
    }

    /// Collects and applies its corrections. All its keys and peers must be known by now.
    pub(super) fn apply_corrections(&mut self, corrections: &Corrections) {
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

        let corrected = ids
            .iter()
            .filter_map(|id| corrections.find(id))
            .collect_vec();
        let is_removed = corrected.iter().any(|company| company.is_removed);
        self.is_hidden |= is_removed && !self.is_connected();
        self.is_listed &= !self.is_hidden;

        if let Some(category) = corrected.iter().find_map(|company| company.category) {
            self.guess.category = Some(category.to_owned());
            self.guess.category_guessed = false;
        }
        self.sort_merged_parts();
    }

    /// Sorts the peers and the typed records in the order of the merge, with closed peers last. An
    /// entry of peers alone takes the name of the first.
    fn sort_merged_parts(&mut self) {
        let Some(corrected) = &self.corrected else {
            return;
        };
        let position = |list: &[String], item: &str| {
            list.iter()
                .position(|other| other == item)
                .unwrap_or(usize::MAX)
        };

        self.peers.sort_by_cached_key(|peer| {
            let is_closed = peer.state == PeerState::Closed;
            (
                is_closed,
                position(&corrected.peers, &peer.id.to_full_string()),
            )
        });
        self.typed_records.sort_by_cached_key(|record| {
            let name = record.text("name").unwrap_or_default();
            position(&corrected.keys, &name_key(&name))
        });

        if let Some(peer) = self.peers.first()
            && self.keys.is_empty()
        {
            self.name.clone_from(&peer.peer);
        }
    }

    /// Builds a correction of this company, still without its id and time. It leaves out the names
    /// that earlier corrections joined to the company, so that undoing those separates them again.
    pub fn new_correction(&self, change: Change) -> Correction {
        let mut keys = self.keys.clone();
        if let Some(corrected) = &self.corrected {
            let joined_keys = corrected.keys.get(1..).unwrap_or_default();
            keys.retain(|key| !joined_keys.contains(key));
        }

        // Without a name, the correction refers to the company by its first peer.
        let (name, peers) = if keys.is_empty() {
            (String::new(), self.peer_ids().take(1).collect())
        } else {
            (self.original_name.clone(), Vec::new())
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

    /// Builds the correction that merges `other` into this company. This one's name stays, unless a
    /// peer gave that name to itself.
    pub fn new_merge_correction(&self, other: &Self) -> Correction {
        let change = Change::Merge(vec![self.name.clone(), other.name.clone()]);
        let mut merge = self.new_correction(change.clone());
        let other_part = other.new_correction(change);

        if merge.keys.is_empty() {
            merge.name = other_part.name;
        }
        merge.keys.extend(other_part.keys);
        merge.peers.extend(other_part.peers);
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
        self.peers.iter().map(|peer| peer.id.to_full_string())
    }

    /// Its own id: that of its first name key, or else that of its first peer.
    pub fn id(&self) -> String {
        self.ids().next().unwrap_or_default()
    }

    /// The text by which the person can refer to it: its name, or its id if the name could be taken
    /// for another company.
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
    pub fn merged_names(&self) -> &[String] {
        self.corrected
            .as_ref()
            .map_or(&[], |corrected| &corrected.merged_names)
    }

    /// Returns the peer that gets its requests. A closed relationship is skipped if the person
    /// confirmed an address.
    pub fn recipient_peer(&self) -> Option<&PeerView> {
        if let Some(chosen) = self.chosen_peer() {
            return Some(chosen);
        }

        let first = self.peers.first()?;
        let prefers_letters = first.state == PeerState::Closed && self.address_record().is_some();
        (!prefers_letters).then_some(first)
    }

    /// The peer that the person named by its id or its petname.
    pub fn chosen_peer(&self) -> Option<&PeerView> {
        let id = self.chosen_peer_id.as_ref()?;
        self.peers
            .iter()
            .find(|peer| peer.id.to_full_string() == *id)
    }

    /// Whether it has a relationship that is not closed.
    pub fn is_connected(&self) -> bool {
        self.peers
            .iter()
            .any(|peer| peer.state != PeerState::Closed)
    }

    /// Whether the person typed, renamed, merged or confirmed it, so that letters or requests with
    /// values may go to it.
    pub(super) fn is_vouched_for(&self) -> bool {
        !self.typed_records.is_empty() || self.corrected.is_some() || self.is_answered
    }

    /// Whether the person said that one of its senders is this company.
    pub fn has_answered_sender(&self) -> bool {
        self.is_answered && self.has_confirmed_address
    }

    /// Whether it is known from more than what a stranger can send.
    pub fn is_known(&self) -> bool {
        self.paid.is_some() || self.is_vouched_for() || self.has_confirmed_address
    }

    /// The brand's own domain from which it writes, if any.
    pub fn listed_domain(&self) -> Option<&str> {
        self.listed_domain.as_deref()
    }

    /// Whether its own address is known, and the person did not merge the sender with this name key
    /// into it.
    pub(super) fn excludes_sender(&self, key: &str) -> bool {
        let is_merged = self.corrected.as_ref().is_some_and(|corrected| {
            !corrected.merged_names.is_empty() && corrected.keys.iter().any(|own| own == key)
        });
        self.has_confirmed_address && !is_merged
    }

    /// Its name and its keys without what the person's corrections and its senders' addresses added,
    /// so that a record which holds them keeps nothing joined.
    pub fn own_name_and_keys(&self) -> (String, Vec<String>) {
        let mut keys = self.new_correction(Change::Skip).keys;
        let is_address = |key: &String| self.senders.iter().any(|it| name_key(&it.sender) == *key);
        keys.retain(|key| Some(key) == self.keys.first() || !is_address(key));
        keys.truncate(OWN_KEYS_MAX);
        (self.original_name.clone(), keys)
    }

    /// The typed record that has the address for its letters.
    pub fn address_record(&self) -> Option<&StoredRecord> {
        self.typed_records.iter().find(|typed| {
            ["email", "address", "web"]
                .iter()
                .any(|field| typed.text(field).is_some())
        })
    }

    /// Returns the record for the person's notes. A peer's record is used only if the entry
    /// consists of peers alone.
    pub fn notes_record(&self) -> Option<&StoredRecord> {
        self.typed_records
            .first()
            .filter(|typed| self.keys.is_empty() || typed.text("relationship").is_none())
    }

    /// The [`StoredRecord::notes`] of all its records. Where they differ, the first record wins.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        self.typed_records
            .iter()
            .rev()
            .flat_map(StoredRecord::notes)
            .collect()
    }

    /// Writes fields that the person typed to the record `existing`, or else to a new one. This
    /// lists a removed company again.
    pub async fn write_typed_fields(
        &self,
        api: &Api,
        existing: Option<&StoredRecord>,
        mut fields: Vec<(&str, Value)>,
    ) -> Reply<()> {
        for correction in &self.corrections {
            if correction.change == Change::NoCompany {
                undo_correction(api, correction).await?;
            }
        }
        if let Some(existing) = existing {
            return set_fields(api, &existing.path, fields).await;
        }

        // A new record says whom it is about: a peer by its id, any other company by its name.
        let path = if self.keys.is_empty() {
            fields.push(("relationship", Value::text(self.id())));
            typed_record_path(&self.id(), "_peer")
        } else {
            fields.push(("name", Value::text(&self.original_name)));
            typed_record_path(&self.original_name, "")
        };
        fields.push(("added", Value::text(now_as_text(api))));
        set_fields(api, &path, fields).await
    }

    /// Whether it is known only from what the person typed, so that nothing would bring it back.
    pub fn is_only_typed(&self) -> bool {
        !self.typed_records.is_empty()
            && self.paid.is_none()
            && self.peers.is_empty()
            && self.senders.is_empty()
            && !self.is_answered
    }

    /// Removes what the person typed about it, and its corrections.
    pub async fn remove_records(&self, api: &Api) -> Reply<()> {
        for typed in &self.typed_records {
            remove_path(api, &typed.path).await?;
        }
        for correction in &self.corrections {
            undo_correction(api, correction).await?;
        }
        Ok(())
    }
}

/// Undoes a correction by removing its record.
pub async fn undo_correction(api: &Api, correction: &Correction) -> Reply<()> {
    remove_path(api, &format!("company/{}", correction.id)).await
}

/// The path of the record for what the person types about the company with this name.
fn typed_record_path(name: &str, suffix: &str) -> String {
    let mut id = derive_record_id(name);
    let key = name_key(name);

    // A long name is cut short in an id, and another one may begin the same way.
    if name_key(&id) != key {
        id = format!("{id}-{:x}", short_digest(key.as_bytes()));
    }
    format!("company/{id}{suffix}")
}
