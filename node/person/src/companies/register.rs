//! Joins what is known about companies, and finds the one that a name stands for.
//!
//! Notes, mail and payments are joined by name. A peer chose its own name, so it joins a company
//! only if the person merged the two. Payments and relationships are not copied into records. They
//! are joined on each read, so the register follows every import and every undo.

mod entry;

use std::{cmp::Reverse, collections::HashMap, sync::Arc};

use allod_api::ID_PREFIX;
use allod_app::{
    books::books,
    index::with_index,
    server::{Api, Reply},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{
    Books,
    corrections::{Change, CorrectedCompany, Correction, Corrections},
};
pub use allod_formats::import::mail::short_name_key;
use allod_formats::{
    import::mail::{Sender, first_label, name_key},
    payee::brands,
};
use allod_protocol::step::{
    command,
    command::{NodeKind, PeerState, PeerView},
};
use itertools::Itertools;
use tokio::sync::Mutex;

pub use self::entry::{Entry, undo};
use super::{payee_summary::PayeeSummary, peer_cache, stored_record::StoredRecord};

/// The data from which the register is built.
pub struct Sources {
    pub books: Arc<Books>,
    known: Arc<CachedSources>,
    pub peers: Vec<PeerView>,
}

/// What is cached with the books, and read again when a `company` record has changed.
struct CachedSources {
    revision: u64,
    typed: Vec<StoredRecord>,
    /// The best evidence comes first.
    senders: Vec<Sender>,
    payees: Arc<Vec<PayeeSummary>>,
}

impl CachedSources {
    async fn read(api: &Api, books: &Books, revision: u64) -> Reply<Arc<Self>> {
        let records = StoredRecord::all(api, "company")
            .await?
            .into_iter()
            .filter(|record| !record.is_correction());
        let (mut senders, typed): (Vec<Sender>, _) = records
            .map(|record| record.sender().ok_or(record))
            .partition_result();
        senders.sort_by_key(|sender| {
            (
                sender.sender.contains('@'),
                !sender.proven,
                Reverse(sender.mails),
            )
        });

        Ok(Arc::new(Self {
            revision,
            typed,
            senders,
            payees: books.get_or_derive(PayeeSummary::all),
        }))
    }
}

impl Sources {
    pub async fn read(api: &Api) -> Reply<Self> {
        Self::without_peers(api).await?.with_peers(api).await
    }

    pub async fn without_peers(api: &Api) -> Reply<Self> {
        let books = books(api).await?;
        let revision = with_index(api, |index| index.revision("company")).await?;
        let shared = books.get_or_derive(|_| Mutex::<Option<Arc<CachedSources>>>::default());
        let mut cached = shared.lock().await;
        let known = match cached.take().filter(|known| known.revision == revision) {
            Some(known) => known,
            None => CachedSources::read(api, &books, revision).await?,
        };
        *cached = Some(Arc::clone(&known));
        Ok(Self {
            books,
            known,
            peers: Vec::new(),
        })
    }

    pub async fn with_peers(self, api: &Api) -> Reply<Self> {
        Ok(Self {
            peers: peer_cache::peers(api, &self.books).await?,
            ..self
        })
    }

    /// A number that changes with the `company` records, as long as the books are the same.
    pub fn revision(&self) -> u64 {
        self.known.revision
    }

    /// Whether there is nothing to join the relationships with. Then they need not be read, and
    /// there may be thousands.
    pub fn is_empty(&self) -> bool {
        let CachedSources {
            typed,
            senders,
            payees,
            ..
        } = &*self.known;
        typed.is_empty()
            && senders.is_empty()
            && payees.is_empty()
            && self.books.corrections.all().is_empty()
    }

    pub fn join(&self) -> Register {
        Register::join(self, &self.books.corrections)
    }
}

#[derive(Default)]
pub struct Register {
    entries: Vec<Entry>,
    /// Indexes into `entries` by name key. Peers' names are not included.
    places: HashMap<String, usize>,
    domains: HashMap<String, usize>,
    /// Indexes into `entries` by `c-` id.
    relationships: HashMap<String, usize>,
    /// The entry indexes and `c-` ids of the peers, by the keys of their petnames.
    petnames: HashMap<String, Vec<(usize, String)>>,
    /// Whether lookups also find the entries that are aside.
    finds_all: bool,
}

/// The index of an entry that matches a text, and the `c-` id of the peer that the text names, if
/// any.
type Fit = (usize, Option<String>);

impl Register {
    pub async fn read(api: &Api) -> Reply<Self> {
        Ok(Sources::read(api).await?.join())
    }

    /// The company or the peer that `who` names.
    pub async fn find(api: &Api, who: &str) -> Reply<Entry> {
        let sources = Sources::without_peers(api).await?;
        if sources.is_empty()
            && let Ok(peer) = api
                .output(command::Peer {
                    name: who.to_owned(),
                })
                .await
        {
            return Sources {
                peers: vec![peer],
                ..sources
            }
            .join()
            .take(who);
        }
        sources.with_peers(api).await?.join().take(who)
    }

    /// Also finds the entries that are set aside.
    pub async fn find_any(api: &Api, who: &str) -> Reply<Entry> {
        Self::read(api).await?.take_any(who)
    }

    /// Joins the sources under these corrections, which differ from those of the books for a
    /// preview.
    pub fn join(Sources { known, peers, .. }: &Sources, corrections: &Corrections) -> Self {
        let mut register = Self::default();
        corrections
            .renamed_or_merged()
            .for_each(|said| register.add_joined(said));
        peers
            .iter()
            .for_each(|peer| register.add_peer(peer.clone(), corrections));
        known
            .typed
            .iter()
            .for_each(|record| register.add_typed(record.clone()));
        known
            .senders
            .iter()
            .for_each(|sender| register.add_sender(sender.clone()));

        for tally in known.payees.iter() {
            let known = register.place(&tally.keys);
            // A transfer may go to a friend and a fee names nobody, so neither makes an entry
            // listed.
            let place = register.entry(known, &tally.payee.name, &tally.keys[..1]);
            let entry = &mut register.entries[place];
            let is_removed = || {
                corrections
                    .find_by_payee(&tally.payee)
                    .is_some_and(|said| said.is_removed)
            };
            entry.is_aside |= known.is_none() && (tally.paid.is_none() || is_removed());
            entry.add_payments(tally);
        }

        // A correction must be found by its name also when nothing else shows that name.
        for correction in corrections
            .all()
            .iter()
            .filter(|correction| !correction.keys.is_empty())
        {
            if register.place(&correction.keys).is_none() {
                let place = register.entry(None, &correction.name, &correction.keys);
                register.entries[place].is_aside = true;
            }
        }

        register
            .entries
            .iter_mut()
            .for_each(|entry| entry.take_corrections(corrections));
        for place in 0..register.entries.len() {
            let entry = &register.entries[place];
            if register.petnames.is_empty() && entry.senders.is_empty() {
                continue;
            }

            let mut peers = register
                .petnames
                .get(&name_key(&entry.name))
                .into_iter()
                .flatten();
            let is_shared = !entry.keys.is_empty() && peers.any(|(other, _)| *other != place);
            let namesakes = register.namesakes(place);
            register.entries[place].is_name_shared = is_shared || !namesakes.is_empty();
            register.entries[place].namesakes = namesakes;
        }
        register
    }

    fn add_joined(&mut self, said: &CorrectedCompany) {
        let place = self.entry(None, &said.name, &said.keys);
        self.relationships
            .extend(said.peers.iter().map(|id| (id.clone(), place)));
        let entry = &mut self.entries[place];
        entry.name = said.display_name().unwrap_or_default().to_owned();
        entry.joined = Some(said.clone());
    }

    fn add_peer(&mut self, peer: PeerView, corrections: &Corrections) {
        let id = peer.id.long();

        let was_removed =
            |one: &&Correction| one.made_at.is_none() && one.change == Change::NoCompany;
        let place = self.entry(self.relationships.get(&id).copied(), &peer.peer, &[]);
        self.relationships.insert(id.clone(), place);
        let is_shown = match peer.state {
            PeerState::Pending => false,
            PeerState::Closed => {
                // Older homes took a peer off the list by its name.
                let name = name_key(&peer.peer);
                !corrections.is_removed(&id)
                    && !corrections
                        .all()
                        .iter()
                        .filter(was_removed)
                        .any(|one| one.keys.contains(&name))
            }
            _ => true,
        };
        self.petnames
            .entry(name_key(&peer.peer))
            .or_default()
            .push((place, id));
        let entry = &mut self.entries[place];
        entry.is_listed |= is_shown && peer.kind == Some(NodeKind::Company);
        entry.is_in_sight |= is_shown;
        entry.peers.push(peer);
    }

    fn add_typed(&mut self, record: StoredRecord) {
        let place = match record.text("relationship") {
            // An export may come from a home with other relationships.
            Some(id) => self.relationships.get(&id).copied(),
            None => {
                let name = record
                    .text("name")
                    .unwrap_or_else(|| record.path.trim_start_matches("company/").to_owned());
                let keys = [name_key(&name)];
                Some(self.entry(self.place(&keys), &name, &keys))
            }
        };
        if let Some(entry) = place.map(|place| &mut self.entries[place]) {
            entry.is_listed = true;
            entry.typed.push(record);
        }
    }

    fn add_sender(&mut self, sender: Sender) {
        // A sender can choose any name, but only a brand can write from the brand's own domain.
        let is_mailbox = sender.sender.contains('@');
        let brand = if is_mailbox {
            None
        } else {
            brands::find_by_domain(&sender.sender)
        }
        .map(|brand| brand.name);
        let mut name = brand.unwrap_or(&sender.name).to_owned();
        let mut place = self.place(&[name_key(brand.unwrap_or(first_label(&sender.sender)))]);

        if place.is_none() {
            place = self.place(&[name_key(&name)]);
            // Anybody can open a mailbox under the name of a company that writes from its own
            // domain.
            let has_domain = || place.is_some_and(|place| !self.entries[place].senders.is_empty());
            if is_mailbox && (has_domain() || brands::find(&name, None).is_some()) {
                name = format!("{name} ({})", sender.sender);
                place = None;
            }
        }

        let mut keys = vec![
            name_key(&name),
            name_key(first_label(&sender.sender)),
            name_key(&sender.sender),
        ];
        keys.extend(brand.map(|_| name_key(&sender.name)));
        let place = place.or_else(|| self.place(&keys));

        // A company that gets letters could send mail under another's name, and so receive that
        // one's letters too.
        if let Some(entry) = place
            .map(|place| &self.entries[place])
            .filter(|entry| entry.is_vouched_for())
        {
            let own = name_key(&entry.first_name);
            keys.retain(|key| {
                own.contains(key) || *key == self::name_key(&sender.sender) && key.starts_with(&own)
            });
        }

        let place = self.entry(place, &name, &keys);
        self.domains.insert(sender.sender.clone(), place);
        let entry = &mut self.entries[place];
        entry.is_listed = true;
        entry.senders.push(sender);
    }

    fn place(&self, keys: &[String]) -> Option<usize> {
        keys.iter().find_map(|key| self.places.get(key)).copied()
    }

    /// Returns `place`, or the index of a new entry, and registers these keys for it.
    fn entry(&mut self, place: Option<usize>, name: &str, keys: &[String]) -> usize {
        let place = place.unwrap_or_else(|| {
            self.entries.push(Entry::called(name));
            self.entries.len() - 1
        });
        for key in keys {
            if !self.places.contains_key(key) {
                self.places.insert(key.clone(), place);
                self.entries[place].keys.push(key.clone());
            }
        }
        place
    }

    /// The companies that the person sees.
    pub fn listed(mut self) -> Vec<Entry> {
        self.entries.retain(|entry| entry.is_listed);
        self.entries
    }

    /// Works like [`Register::take`], but also finds every payee, and the companies that were taken
    /// off the list.
    pub fn take_any(self, who: &str) -> Reply<Entry> {
        Self {
            finds_all: true,
            ..self
        }
        .take(who)
    }

    /// The entry that has this id or else this name, whatever peers call themselves. It is for what
    /// is said about payments, which never reaches a peer.
    pub fn payee(&self, who: &str) -> Option<&Entry> {
        let place = self.place(&[name_key(who.strip_prefix(ID_PREFIX).unwrap_or(who))]);
        place
            .map(|place| &self.entries[place])
            .or_else(|| self.sender(&who.to_lowercase()))
    }

    /// The entry under which this sender's mail is counted.
    pub fn sender(&self, sender: &str) -> Option<&Entry> {
        self.domains.get(sender).map(|place| &self.entries[*place])
    }

    /// The company with this id, name or domain. A part of a name is not enough, since a letter
    /// must not go to a similar company.
    ///
    /// # Errors
    /// `node-no-company`, or `node-several-companies` if a peer has the name too.
    pub fn take(self, who: &str) -> Reply<Entry> {
        let fits = self.by_id(who).unwrap_or_else(|| self.by_name(who));
        self.only(who, fits)
    }

    /// Works like [`Register::take`], but never matches a peer by its name alone. An unknown name
    /// gives a new entry.
    pub fn take_or_add(mut self, name: &str) -> Reply<Entry> {
        self.finds_all = true;
        match self
            .by_id(name)
            .or_else(|| Some(vec![(self.named(name)?, None)]))
        {
            Some(fits) => self.only(name, fits),
            None => Ok(Entry::named(name)),
        }
    }

    fn only(mut self, who: &str, fits: Vec<Fit>) -> Reply<Entry> {
        let typed = |(place, peer): &Fit| peer.clone().unwrap_or_else(|| self.entries[*place].id());
        match fits.as_slice() {
            [] => Err(NodeRefusal::NoCompany {
                name: who.to_owned(),
            }
            .into()),
            [(place, peer)] => {
                let entry = self.entries.swap_remove(*place);
                Ok(Entry {
                    chosen: peer.clone(),
                    ..entry
                })
            }
            [first, .., last] => Err(NodeRefusal::SeveralCompanies {
                name: who.to_owned(),
                peer: typed(last),
                other: typed(first),
                fits: fits.iter().map(typed).join(", "),
                sort: if first.1.is_some() { "peers" } else { "both" }.to_owned(),
            }
            .into()),
        }
    }

    /// Returns `None` if the text is not an id. No petname looks like either kind of id.
    fn by_id(&self, who: &str) -> Option<Vec<Fit>> {
        if let Some(name) = who.strip_prefix(ID_PREFIX) {
            return Some(
                self.found(&name_key(name))
                    .map(|place| (place, None))
                    .into_iter()
                    .collect(),
            );
        }

        let is_meant = |(_, id): &&(usize, String)| who.len() > "c-".len() && id.starts_with(who);
        let peers = self.petnames.values().flatten().filter(is_meant);
        Some(
            peers
                .map(|(place, id)| (*place, Some(id.clone())))
                .collect_vec(),
        )
        .filter(|fits| !fits.is_empty())
    }

    fn named(&self, name: &str) -> Option<usize> {
        let by_domain = self
            .domains
            .get(&name.to_lowercase())
            .copied()
            .filter(|place| self.is_found(*place));
        by_domain.or_else(|| self.found(&name_key(name)))
    }

    fn found(&self, key: &str) -> Option<usize> {
        self.places
            .get(key)
            .copied()
            .filter(|place| self.is_found(*place))
    }

    fn is_found(&self, place: usize) -> bool {
        self.finds_all || !self.entries[place].is_aside
    }

    /// Returns the company with this name, followed by the peers with it.
    fn by_name(&self, who: &str) -> Vec<Fit> {
        let mut peers = self
            .petnames
            .get(&name_key(who))
            .cloned()
            .unwrap_or_default();
        // A peer that was taken off the list is found only by its id.
        peers.retain(|(place, _)| {
            let entry = &self.entries[*place];
            entry.is_in_sight
                || entry
                    .peers
                    .iter()
                    .any(|peer| peer.state == PeerState::Pending)
        });

        let is_exact = |(place, id): &(usize, String)| {
            self.entries[*place]
                .peers
                .iter()
                .any(|peer| peer.peer == who && peer.id.long() == *id)
        };
        if peers.iter().any(is_exact) {
            peers.retain(is_exact);
        }

        // A peer called "Ondelle SAS" could otherwise pass for the company Ondelle.
        let mut named = self.named(who);
        if named.is_none() && !peers.is_empty() {
            named = self.found(&short_name_key(who));
        }

        if let Some(company) = named {
            peers.retain(|(place, _)| *place != company && self.entries[*place].is_in_sight);
            // A friend or customer who was paid by transfer does not count as a second company.
            let is_person = |(place, _): &(usize, String)| !self.entries[*place].is_listed;
            if !self.entries[company].is_listed && !peers.is_empty() && peers.iter().all(is_person)
            {
                named = None;
            }
        }

        let peers = peers.into_iter().map(|(place, id)| (place, Some(id)));
        named
            .map(|place| (place, None))
            .into_iter()
            .chain(peers)
            .collect()
    }

    /// The ids of the other entries that go by the name of this one.
    fn namesakes(&self, place: usize) -> Vec<String> {
        let others = self
            .by_name(&self.entries[place].name)
            .into_iter()
            .filter(|(other, _)| *other != place);
        others.map(|(other, _)| self.entries[other].id()).collect()
    }
}
