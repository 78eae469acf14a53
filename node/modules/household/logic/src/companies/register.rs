//! Joins what is known about companies, and finds the one that a name stands for.
//!
//! Notes, mail and payments are joined by name. A peer chose its own name, so it joins a company
//! only if the person said so. The same holds for a sender of bills, once the company's own address
//! is known. Payments and relationships are not copied into records. They are joined again whenever
//! one of them has changed, so the register follows every import and every undo.

mod entry;

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
    sync::{Arc, OnceLock},
};

use allod_api::{ID_PREFIX, Sender, SenderKind};
use allod_bills::document::sender::SenderAnswer;
use allod_finance::{
    Books,
    corrections::{CorrectedCompany, Corrections},
    payee::brands,
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_protocol::step::command::{self, NodeKind, PeerState, PeerView};
use allod_runtime::{failure::NodeRefusal, system::locked};
use allod_text::{
    look_alike::spelling_key,
    sender_names::{first_label, is_government, is_mail_domain_of, name_key},
};
use itertools::Itertools;
use tokio::sync::Mutex;

use super::{
    payee_summary::PayeeSummary,
    peer_cache,
    sender_answers::{SenderAnswers, read_answer},
    stored_record::StoredRecord,
};
use crate::collected_statements::believed_books;

pub use allod_text::sender_names::short_name_key;

pub use self::entry::{CompanyEntry, undo_correction};

/// The data from which the register is built.
pub struct RegisterSources {
    pub books: Arc<Books>,
    cached: Arc<CachedSources>,
    /// Empty until [`Self::with_peers`] has loaded them.
    pub peers: Arc<[PeerView]>,
}

/// What is cached with the books, and read again when a `company` record has changed.
struct CachedSources {
    /// The revision of the `company` records.
    revision: u64,
    /// The records that the person entered by hand.
    typed: Vec<StoredRecord>,
    /// The best evidence comes first. Those that the person called a scam are left out.
    senders: Vec<Sender>,
    answers: SenderAnswers,
    payees: Arc<Vec<PayeeSummary>>,
    /// The register of these sources alone.
    without_peers: OnceLock<Arc<Register>>,
    /// The last one that was built with peers.
    with_peers: std::sync::Mutex<Option<RegisterWithPeers>>,
}

/// A register, and the peers that it was built from.
struct RegisterWithPeers {
    peers: Arc<[PeerView]>,
    register: Arc<Register>,
}

impl CachedSources {
    /// Reads the `company` records, and sorts them into senders, answers and typed records.
    async fn load(api: &Api, books: &Books, revision: u64) -> Reply<Arc<Self>> {
        let mut senders = Vec::new();
        let mut typed = Vec::new();
        let mut answers = SenderAnswers::default();
        for record in StoredRecord::load_all(api, "company").await? {
            if record.is_correction() {
                continue;
            }
            if let Some(answer) = read_answer(&record) {
                answers.add(answer);
                continue;
            }
            match record.to_sender() {
                Some(sender) => senders.push(sender),
                None => typed.push(record),
            }
        }

        remove_scams(&mut senders, &answers);

        // The best evidence is a brand's domain, then any domain of its own, then a proven sender,
        // then the most mail.
        senders.sort_by_cached_key(|sender| {
            (
                brand_of(sender).is_none(),
                is_single_address(sender),
                !sender.proven,
                Reverse(sender.mails),
            )
        });
        Ok(Arc::new(Self {
            revision,
            typed,
            senders,
            answers,
            payees: books.get_or_derive(PayeeSummary::summarize_all),
            without_peers: OnceLock::new(),
            with_peers: std::sync::Mutex::default(),
        }))
    }
}

/// Removes the senders that the person called a scam. A forgery removes no address that is also a
/// real sender's: one at a service that the person confirmed, or one that the forgery only claimed.
fn remove_scams(senders: &mut Vec<Sender>, answers: &SenderAnswers) {
    let mut scams = HashSet::new();
    let mut claimed = HashSet::new();
    let mut confirmed = HashSet::new();
    for answer in answers.all() {
        let members = match answer.kind {
            _ if !answer.is_scam => &mut confirmed,
            SenderKind::UnconfirmedMail => &mut claimed,
            _ => &mut scams,
        };
        members.extend(answer.members.iter().map(String::as_str));
    }

    senders.retain(|sender| {
        let address = sender.sender.as_str();
        let is_scam = scams.contains(address) || !sender.proven && claimed.contains(address);
        !is_scam || confirmed.contains(address)
    });
}

/// The name of the brand whose own domain this sender has.
fn brand_of(sender: &Sender) -> Option<&'static str> {
    if is_single_address(sender) {
        return None;
    }
    brands::find_by_domain(&sender.sender).map(|brand| brand.name)
}

/// Whether a sender's name is only a part of its domain, as Shop is of `shopmail.com`.
fn has_borrowed_name(sender: &Sender) -> bool {
    !is_single_address(sender) && is_mail_domain_of(&sender.name, &sender.sender)
}

/// Whether a sender is one address at a mail provider, and has no domain of its own.
fn is_single_address(sender: &Sender) -> bool {
    sender.sender.contains('@')
}

impl RegisterSources {
    /// Loads all sources, including the relationships.
    pub async fn load(api: &Api) -> Reply<Self> {
        Self::load_without_peers(api).await?.with_peers(api).await
    }

    /// Loads the books and the `company` records, from the cache if they have not changed.
    pub async fn load_without_peers(api: &Api) -> Reply<Self> {
        let books = believed_books(api).await?;
        let revision = with_index(api, |index| index.revision("company")).await?;

        let shared = books.get_or_derive(|_| Mutex::<Option<Arc<CachedSources>>>::default());
        let mut slot = shared.lock().await;
        let cached = match slot.take().filter(|cached| cached.revision == revision) {
            Some(cached) => cached,
            None => CachedSources::load(api, &books, revision).await?,
        };
        *slot = Some(Arc::clone(&cached));

        Ok(Self {
            books,
            cached,
            peers: Arc::default(),
        })
    }

    /// Adds all relationships.
    pub async fn with_peers(self, api: &Api) -> Reply<Self> {
        Ok(Self {
            peers: peer_cache::load_peers(api, &self.books).await?,
            ..self
        })
    }

    /// A number that changes with the `company` records, as long as the books are the same.
    pub fn revision(&self) -> u64 {
        self.cached.revision
    }

    /// What the person said about the senders of bills.
    pub fn answers(&self) -> &SenderAnswers {
        &self.cached.answers
    }

    /// Whether there is nothing to join the relationships with. Then they need not be read, and
    /// there may be thousands.
    pub fn is_empty(&self) -> bool {
        self.cached.typed.is_empty()
            && self.cached.senders.is_empty()
            && self.cached.answers.all().is_empty()
            && self.cached.payees.is_empty()
            && self.books.corrections.all().is_empty()
    }

    /// The register under the stored corrections. One screen asks for it many times, so it is built
    /// once for the same sources.
    pub fn register(&self) -> Arc<Register> {
        let build = || Arc::new(Register::build(self, &self.books.corrections));
        if self.peers.is_empty() {
            return Arc::clone(self.cached.without_peers.get_or_init(build));
        }

        let mut slot = locked(&self.cached.with_peers);
        slot.take_if(|built| !Arc::ptr_eq(&built.peers, &self.peers));
        let built = slot.get_or_insert_with(|| RegisterWithPeers {
            peers: Arc::clone(&self.peers),
            register: build(),
        });
        Arc::clone(&built.register)
    }
}

/// All companies and other payees, with the indexes by which a name, a domain or an id finds them.
#[derive(Default)]
pub struct Register {
    entries: Vec<CompanyEntry>,
    /// Indexes into `entries` by name key. Peers' names are not included.
    by_name_key: HashMap<String, usize>,
    /// The same for known entries, by how their names look. Only bills need it.
    known_by_look: OnceLock<HashMap<String, usize>>,
    /// Indexes into `entries` by a sender's domain or address.
    by_sender: HashMap<String, usize>,
    /// The same for the company whose name a sender has, where it was not joined to that company.
    by_imitator: HashMap<String, usize>,
    /// Indexes into `entries` by `c-` id.
    by_peer_id: HashMap<String, usize>,
    /// The peers, by the keys of their petnames.
    by_petname_key: HashMap<String, Vec<IndexedPeer>>,
}

/// The entries that a lookup finds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Visible,
    IncludingHidden,
}

/// A peer, and the entry that it belongs to.
#[derive(Clone)]
struct IndexedPeer {
    entry_index: usize,
    /// Its `c-` id.
    id: String,
}

/// An entry that a name or an id may mean.
struct Candidate {
    entry_index: usize,
    /// The `c-` id of the peer, if the text names a peer of the entry.
    peer_id: Option<String>,
}

impl Candidate {
    fn company(entry_index: usize) -> Self {
        Self {
            entry_index,
            peer_id: None,
        }
    }

    fn peer(peer: IndexedPeer) -> Self {
        Self {
            entry_index: peer.entry_index,
            peer_id: Some(peer.id),
        }
    }
}

impl Register {
    /// Loads the register of all sources.
    pub async fn load(api: &Api) -> Reply<Arc<Self>> {
        Ok(RegisterSources::load(api).await?.register())
    }

    /// Finds the company or the peer that `who` names.
    ///
    /// # Errors
    /// Those of [`Register::resolve`].
    pub async fn find_entry(api: &Api, who: &str) -> Reply<CompanyEntry> {
        let mut sources = RegisterSources::load_without_peers(api).await?;

        // If there are only peers, the engine finds the one that is meant without reading all.
        let get_peer = command::Peer { name: who.into() };
        if sources.is_empty()
            && let Ok(peer) = api.output(get_peer).await
        {
            sources.peers = Arc::from([peer]);
        } else {
            sources = sources.with_peers(api).await?;
        }
        sources.register().resolve(who)
    }

    /// Works like [`Register::find_entry`], but also finds the hidden entries.
    pub async fn find_including_hidden(api: &Api, who: &str) -> Reply<CompanyEntry> {
        Self::load(api).await?.resolve_including_hidden(who)
    }

    /// Joins the sources under these corrections, which differ from those of the books for a
    /// preview.
    pub fn build(sources: &RegisterSources, corrections: &Corrections) -> Self {
        // The source that first has a name creates its entry, so the order matters.
        let mut register = Self::default();
        for corrected in corrections.renamed_or_merged() {
            register.add_corrected(corrected);
        }
        for answer in sources.cached.answers.all() {
            register.add_answer(answer);
        }
        for peer in sources.peers.iter() {
            register.add_peer(peer.clone(), corrections);
        }
        for record in &sources.cached.typed {
            register.add_typed(record.clone());
        }
        for sender in &sources.cached.senders {
            register.add_sender(sender.clone());
        }
        for summary in sources.cached.payees.iter() {
            register.add_payee(summary, corrections);
        }
        register.unmask_lookalikes();
        register.add_orphaned_corrections(corrections);

        for entry in &mut register.entries {
            entry.apply_corrections(corrections);
        }
        register.mark_shared_names();
        register
    }

    /// Adds a company that the person renamed or merged, so that all its names and peers lead to
    /// one entry.
    fn add_corrected(&mut self, corrected: &CorrectedCompany) {
        let index = self.upsert_entry(None, &corrected.name, &corrected.keys);
        for id in &corrected.peers {
            self.by_peer_id.insert(id.clone(), index);
        }

        let entry = &mut self.entries[index];
        entry.name = corrected.display_name().unwrap_or_default().to_owned();
        entry.corrected = Some(corrected.clone());
    }

    /// Adds the company that the person said a sender is, so that the sender's mail leads to that
    /// entry. A peer would get the company's letters too, so only a merge joins it.
    fn add_answer(&mut self, answer: &SenderAnswer) {
        let Some(first_key) = answer.company_keys.first() else {
            return;
        };
        let existing = self.by_name_key.get(first_key).copied();
        let index = self.upsert_entry(existing, &answer.name, &answer.company_keys);

        if answer.kind != SenderKind::Connected {
            for member in &answer.members {
                self.by_sender.insert(member.clone(), index);
                self.entries[index].has_confirmed_address = true;
            }
        }
        self.entries[index].is_answered = true;
    }

    /// Adds a peer to the entry that the person merged it into, or else to a new one.
    fn add_peer(&mut self, peer: PeerView, corrections: &Corrections) {
        let id = peer.id.to_full_string();
        let merged_into = self.by_peer_id.get(&id).copied();
        let entry_index = self.upsert_entry(merged_into, &peer.peer, &[]);

        self.by_peer_id.insert(id.clone(), entry_index);
        let same_petname = self.by_petname_key.entry(name_key(&peer.peer)).or_default();
        same_petname.push(IndexedPeer { entry_index, id });

        let is_visible = match peer.state {
            PeerState::Pending => false,
            PeerState::Closed => !corrections.is_removed(&peer.id.to_full_string()),
            _ => true,
        };
        let entry = &mut self.entries[entry_index];
        entry.is_listed |= is_visible && peer.kind == Some(NodeKind::Company);
        entry.has_visible_peer |= is_visible;
        entry.peers.push(peer);
    }

    /// Adds a record that the person typed to the entry of its peer or of its name.
    fn add_typed(&mut self, record: StoredRecord) {
        let index = match record.text("relationship") {
            Some(id) => match self.by_peer_id.get(&id) {
                Some(index) => *index,
                // An export may come from a home with other relationships.
                None => return,
            },
            None => {
                let record_id = record.path.trim_start_matches("company/");
                let name = record.text("name").unwrap_or_else(|| record_id.to_owned());
                let keys = [name_key(&name)];
                self.upsert_entry(self.index_of_keys(&keys), &name, &keys)
            }
        };

        let entry = &mut self.entries[index];
        entry.is_listed = true;
        entry.typed_records.push(record);
    }

    /// Adds a sender of mail to the entry that the person named for it, or else to the one that it
    /// seems to belong to.
    fn add_sender(&mut self, sender: Sender) {
        let index = match self.by_sender.get(&sender.sender).copied() {
            Some(named) => self.upsert_entry(Some(named), "", &[name_key(&sender.sender)]),
            None => self.upsert_entry_of(&sender),
        };

        self.by_sender.insert(sender.sender.clone(), index);
        let entry = &mut self.entries[index];
        if sender.proven && brand_of(&sender).is_some() {
            entry.has_confirmed_address = true;
            entry
                .listed_domain
                .get_or_insert_with(|| sender.sender.clone());
        }
        entry.is_listed = true;
        entry.senders.push(sender);
    }

    /// Returns the index of the entry with a sender's domain or name, or else that of a new one.
    fn upsert_entry_of(&mut self, sender: &Sender) -> usize {
        // A sender can choose any name, but only a brand can write from the brand's own domain.
        let brand = brand_of(sender);
        let domain_label = first_label(&sender.sender);
        let mut name = brand.unwrap_or(&sender.name).to_owned();

        // Anybody can register a company's name with "mail" behind it, so that name joins nothing.
        if brand.is_none() && has_borrowed_name(sender) {
            let keys = [name_key(domain_label), name_key(&sender.sender)];
            return self.upsert_entry(self.index_of_keys(&keys), &name, &keys);
        }

        let mut index = self.index_of_keys(&[name_key(brand.unwrap_or(domain_label))]);
        if index.is_none() {
            // Anybody can open a mail account under the name of a company that writes from its own
            // domain.
            if is_single_address(sender) && self.is_name_of_sender_or_brand(&name) {
                name = format!("{name} ({})", sender.sender);
            } else {
                index = self.index_of_keys(&[name_key(&name)]);
            }
        }

        let sender_key = name_key(&sender.sender);
        let mut keys = vec![name_key(&name), name_key(domain_label), sender_key.clone()];
        if brand.is_some() {
            keys.push(name_key(&sender.name));
        }
        let index = index.or_else(|| self.index_of_keys(&keys));

        // Where a company's own address is known, bills from another one get an entry of their own.
        if let Some(imitated) = index
            && brand.is_none()
            && sender.purchases > 0
            && self.entries[imitated].excludes_sender(&sender_key)
        {
            self.by_imitator.insert(sender.sender.clone(), imitated);
            let keys = [format!("from{sender_key}")];
            return self.upsert_entry(self.index_of_keys(&keys), &sender.sender, &keys);
        }

        // A company that gets letters could send mail under another's name, and so receive that
        // one's letters too. So it gains only keys that resemble the name that it already has.
        if let Some(index) = index
            && self.entries[index].is_vouched_for()
        {
            let own_key = name_key(&self.entries[index].original_name);
            keys.retain(|key| {
                own_key.contains(key) || (*key == sender_key && key.starts_with(&own_key))
            });
        }

        self.upsert_entry(index, &name, &keys)
    }

    /// Lists a sender under its bare domain if its name would pass for another company's. It joins
    /// that company once the person says that it is the same.
    fn unmask_lookalikes(&mut self) {
        for index in 0..self.entries.len() {
            let entry = &self.entries[index];
            let Some(sender) = entry.senders.first() else {
                continue;
            };
            let is_settled = entry.is_known() || entry.name == sender.sender;
            let has_own_name = brand_of(sender).is_some() || is_government(&sender.sender);
            if is_settled || has_own_name || is_single_address(sender) {
                continue;
            }

            let brand = brands::find(&entry.name, None).map(|brand| brand.name);
            let names = brand.into_iter().chain([entry.name.as_str()]);
            let keys = names.map(short_name_key).collect_vec();
            let company = self.index_of_keys(&keys).filter(|other| *other != index);
            let domain = sender.sender.clone();
            match company {
                Some(company) => {
                    self.by_imitator.insert(domain.clone(), company);
                }
                None if brand.is_some() && has_borrowed_name(sender) => {}
                None => {
                    // Its bills find it by this name.
                    let key = name_key(&entry.name);
                    self.upsert_entry(Some(index), "", &[key]);
                    continue;
                }
            }

            let entry = &mut self.entries[index];
            entry.original_name.clone_from(&domain);
            entry.name = domain;
        }
    }

    /// Whether this is the name of a known brand, or of an entry that already has mail.
    fn is_name_of_sender_or_brand(&self, name: &str) -> bool {
        let index = self.index_of_keys(&[name_key(name)]);
        let has_mail = index.is_some_and(|index| !self.entries[index].senders.is_empty());
        has_mail || brands::find(name, None).is_some()
    }

    /// Adds the payments with one payee to the entry of its name, or else to a new one.
    fn add_payee(&mut self, summary: &PayeeSummary, corrections: &Corrections) {
        let existing = self.index_of_keys(&summary.keys);
        let index = self.upsert_entry(existing, &summary.payee.name, &summary.keys[..1]);
        let entry = &mut self.entries[index];

        if existing.is_none() {
            let corrected = corrections.find_by_payee(&summary.payee);
            let is_removed = corrected.is_some_and(|corrected| corrected.is_removed);
            entry.is_hidden |= summary.paid.is_none() || is_removed;
        }
        entry.add_payments(summary);
    }

    /// Adds a hidden entry for each correction whose name no other source has, so that the person
    /// can still find and undo it.
    fn add_orphaned_corrections(&mut self, corrections: &Corrections) {
        for correction in corrections.all() {
            if !correction.keys.is_empty() && self.index_of_keys(&correction.keys).is_none() {
                let index = self.upsert_entry(None, &correction.name, &correction.keys);
                self.entries[index].is_hidden = true;
            }
        }
    }

    /// Notes in each entry whether its name also fits a peer or another entry.
    fn mark_shared_names(&mut self) {
        for index in 0..self.entries.len() {
            let entry = &self.entries[index];
            if self.by_petname_key.is_empty() && entry.senders.is_empty() {
                continue;
            }

            let peers = self.peers_with_petname(&entry.name);
            let is_name_of_other_peer =
                !entry.keys.is_empty() && peers.iter().any(|peer| peer.entry_index != index);
            let namesakes = self.namesakes(index);

            let entry = &mut self.entries[index];
            entry.is_name_shared = is_name_of_other_peer || !namesakes.is_empty();
            entry.namesakes = namesakes;
        }
    }

    /// The index of the entry that has the first known one of these name keys.
    fn index_of_keys(&self, keys: &[String]) -> Option<usize> {
        keys.iter()
            .find_map(|key| self.by_name_key.get(key))
            .copied()
    }

    /// Returns the index `existing`, or else that of a new entry with this name. The entry gets
    /// those of `keys` that no entry has yet.
    fn upsert_entry(&mut self, existing: Option<usize>, name: &str, keys: &[String]) -> usize {
        let index = existing.unwrap_or_else(|| {
            self.entries.push(CompanyEntry::new(name));
            self.entries.len() - 1
        });

        for key in keys {
            if !self.by_name_key.contains_key(key) {
                self.by_name_key.insert(key.clone(), index);
                self.entries[index].keys.push(key.clone());
            }
        }
        index
    }

    /// Returns the companies that the person sees in the list.
    pub fn listed(&self) -> Vec<&CompanyEntry> {
        let entries = self.entries.iter();
        entries.filter(|entry| entry.is_listed).collect()
    }

    /// Works like [`Register::resolve`], but also finds every payee, and the companies that were taken
    /// off the list.
    pub fn resolve_including_hidden(&self, who: &str) -> Reply<CompanyEntry> {
        self.resolve_in(Scope::IncludingHidden, who)
    }

    /// Finds the entry with this id, name or sender, and ignores what peers call themselves. It
    /// serves corrections of payments, which never reach a peer.
    pub fn find_payee(&self, who: &str) -> Option<&CompanyEntry> {
        let name = who.strip_prefix(ID_PREFIX).unwrap_or(who);
        match self.index_of_keys(&[name_key(name)]) {
            Some(index) => Some(&self.entries[index]),
            None => self.find_by_sender(&who.to_lowercase()),
        }
    }

    /// Like [`Self::find_payee`], but refuses a name that fits no payee.
    pub fn require_payee(&self, who: &str) -> Reply<&CompanyEntry> {
        let name = who.to_owned();
        Ok(self
            .find_payee(who)
            .ok_or(NodeRefusal::NoCompany { name })?)
    }

    /// Finds the known company that has a name with this key, or else one that looks the same.
    pub fn find_known(&self, key: &str) -> Option<&CompanyEntry> {
        if let Some(entry) = self.find_payee(key)
            && entry.is_known()
        {
            return Some(entry);
        }

        let known_by_look = self.known_by_look.get_or_init(|| self.index_known_looks());
        let index = *known_by_look.get(&spelling_key(key))?;
        Some(&self.entries[index])
    }

    fn index_known_looks(&self) -> HashMap<String, usize> {
        let mut by_look = HashMap::new();
        let entries = self.entries.iter().enumerate();
        for (index, entry) in entries.filter(|(_, entry)| entry.is_known()) {
            for key in &entry.keys {
                by_look.entry(spelling_key(key)).or_insert(index);
            }
        }
        by_look
    }

    /// Finds the entry under which this sender's mail is counted.
    pub fn find_by_sender(&self, sender: &str) -> Option<&CompanyEntry> {
        self.by_sender
            .get(sender)
            .map(|index| &self.entries[*index])
    }

    /// Finds the company whose name this sender has, if its mail is counted apart from that
    /// company's.
    pub fn find_imitated_by(&self, sender: &str) -> Option<&CompanyEntry> {
        let index = *self.by_imitator.get(sender)?;
        // The person may have merged it into another company since.
        let is_alone = self.find_by_sender(sender)?.merged_names().is_empty();
        is_alone.then(|| &self.entries[index])
    }

    /// Finds the entry of the peer with this `c-` id. If the peers are not loaded, it finds only
    /// those that the person joined to a company.
    pub fn find_by_peer(&self, id: &str) -> Option<&CompanyEntry> {
        self.by_peer_id.get(id).map(|index| &self.entries[*index])
    }

    /// Returns the company with this id, name or domain. A part of a name is not enough, since a
    /// letter must not go to a similar company.
    ///
    /// # Errors
    /// `node-no-company`, or `node-several-companies` if a peer has the name too.
    pub fn resolve(&self, who: &str) -> Reply<CompanyEntry> {
        self.resolve_in(Scope::Visible, who)
    }

    fn resolve_in(&self, scope: Scope, who: &str) -> Reply<CompanyEntry> {
        let candidates = self
            .candidates_by_id(scope, who)
            .unwrap_or_else(|| self.candidates_by_name(scope, who));
        self.only_candidate(who, &candidates)
    }

    /// Works like [`Register::resolve_including_hidden`], but never matches a peer by its name alone. An unknown
    /// name gives a new entry.
    pub fn resolve_or_create(&self, name: &str) -> Reply<CompanyEntry> {
        if let Some(candidates) = self.candidates_by_id(Scope::IncludingHidden, name) {
            return self.only_candidate(name, &candidates);
        }

        match self.find_by_sender_or_name(Scope::IncludingHidden, name) {
            Some(index) => Ok(self.entries[index].clone()),
            None => Ok(CompanyEntry::with_name_key(name)),
        }
    }

    /// Returns the entry of the only candidate, and refuses `who` if it has none or several.
    fn only_candidate(&self, who: &str, candidates: &[Candidate]) -> Reply<CompanyEntry> {
        let name = who.to_owned();
        match candidates {
            [] => Err(NodeRefusal::NoCompany { name }.into()),
            [only] => {
                let mut entry = self.entries[only.entry_index].clone();
                entry.chosen_peer_id.clone_from(&only.peer_id);
                Ok(entry)
            }
            [first, .., last] => {
                // A company comes before the peers.
                let sort = if first.peer_id.is_some() {
                    "peers"
                } else {
                    "both"
                };
                let mut ids = candidates
                    .iter()
                    .map(|candidate| self.candidate_id(candidate));
                Err(NodeRefusal::SeveralCompanies {
                    name,
                    peer: self.candidate_id(last),
                    other: self.candidate_id(first),
                    fits: ids.join(", "),
                    sort: sort.to_owned(),
                }
                .into())
            }
        }
    }

    /// The id that the person can type to choose this candidate.
    fn candidate_id(&self, candidate: &Candidate) -> String {
        match &candidate.peer_id {
            Some(id) => id.clone(),
            None => self.entries[candidate.entry_index].id(),
        }
    }

    /// Returns the company with this id, or the peers whose id begins with it. Returns `None` if
    /// the text is not an id. No petname looks like either kind of id.
    fn candidates_by_id(&self, scope: Scope, who: &str) -> Option<Vec<Candidate>> {
        if let Some(name) = who.strip_prefix(ID_PREFIX) {
            let company = self.find_by_key(scope, &name_key(name));
            return Some(company.into_iter().map(Candidate::company).collect());
        }
        if who.len() <= "c-".len() {
            return None;
        }

        let peers = self.by_petname_key.values().flatten();
        let candidates = peers
            .filter(|peer| peer.id.starts_with(who))
            .cloned()
            .map(Candidate::peer)
            .collect_vec();
        (!candidates.is_empty()).then_some(candidates)
    }

    /// Finds the index of the entry that has this sender, or else this name. Petnames don't count.
    fn find_by_sender_or_name(&self, scope: Scope, name: &str) -> Option<usize> {
        match self.by_sender.get(&name.to_lowercase()) {
            Some(&index) if self.is_findable(scope, index) => Some(index),
            _ => self.find_by_key(scope, &name_key(name)),
        }
    }

    fn find_by_key(&self, scope: Scope, key: &str) -> Option<usize> {
        let index = *self.by_name_key.get(key)?;
        self.is_findable(scope, index).then_some(index)
    }

    fn is_findable(&self, scope: Scope, index: usize) -> bool {
        scope == Scope::IncludingHidden || !self.entries[index].is_hidden
    }

    /// Returns the company with this name, followed by the peers with it.
    fn candidates_by_name(&self, scope: Scope, who: &str) -> Vec<Candidate> {
        let mut peers = self.findable_peers_with_petname(who);

        let mut company = self.find_by_sender_or_name(scope, who);
        // A peer called "Ondelle SAS" could otherwise pass for the company Ondelle.
        if company.is_none() && !peers.is_empty() {
            company = self.find_by_key(scope, &short_name_key(who));
        }

        if let Some(index) = company {
            peers.retain(|peer| {
                peer.entry_index != index && self.entries[peer.entry_index].has_visible_peer
            });

            // A friend or customer who was paid by transfer does not count as a second company.
            let is_person = |index: usize| !self.entries[index].is_listed;
            if is_person(index)
                && !peers.is_empty()
                && peers.iter().all(|peer| is_person(peer.entry_index))
            {
                company = None;
            }
        }

        let company = company.map(Candidate::company);
        company
            .into_iter()
            .chain(peers.into_iter().map(Candidate::peer))
            .collect()
    }

    /// The peers whose petname has the same key as `name`.
    fn peers_with_petname(&self, name: &str) -> &[IndexedPeer] {
        self.by_petname_key
            .get(&name_key(name))
            .map_or(&[], Vec::as_slice)
    }

    /// The peers that `name` may mean. A petname that is spelled exactly so excludes the others.
    fn findable_peers_with_petname(&self, name: &str) -> Vec<IndexedPeer> {
        let mut peers = self.peers_with_petname(name).to_vec();

        // A peer that was taken off the list is found only by its id.
        peers.retain(|peer| {
            let entry = &self.entries[peer.entry_index];
            entry.has_visible_peer
                || entry
                    .peers
                    .iter()
                    .any(|view| view.state == PeerState::Pending)
        });

        let is_exact = |peer: &IndexedPeer| {
            let mut views = self.entries[peer.entry_index].peers.iter();
            views.any(|view| view.peer == name && view.id.to_full_string() == peer.id)
        };
        if peers.iter().any(is_exact) {
            peers.retain(is_exact);
        }
        peers
    }

    /// The ids of the other entries that go by the name of this one.
    fn namesakes(&self, index: usize) -> Vec<String> {
        self.candidates_by_name(Scope::Visible, &self.entries[index].name)
            .into_iter()
            .filter(|candidate| candidate.entry_index != index)
            .map(|candidate| self.entries[candidate.entry_index].id())
            .collect()
    }
}
