//! Joins what is known about companies, and finds the one that a name stands for.
//!
//! Notes, mail and payments are joined by name. A peer chose its own name, so it joins a company only if the person
//! merged the two. Payments and relationships are not copied into records. They are joined on each read, so the
//! register follows every import and every undo.

mod entry;

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
};

use allod_core::failure::{Failure, NodeRefusal};
use allod_formats::import::mail::{Sender, is_filler, key, label};
use allod_protocol::{
    model::path::RecordPath,
    step::command::{self, NodeKind, PeerState, PeerView},
};

pub use self::entry::{Entry, ID_PREFIX, Merge};
use super::{paid::PaidJson, stored::Stored};
use crate::api::Api;

/// The data from which the register is built.
#[derive(Clone)]
pub struct Sources {
    stored: Vec<Stored>,
    pub merges: Vec<Merge>,
    /// Each with whether a payment shows that it is a company.
    payees: Vec<(PaidJson, bool)>,
    peers: Vec<PeerView>,
}

impl Sources {
    pub async fn read(api: &Api) -> Result<Self, Failure> {
        Self::without_peers(api).await?.with_peers(api).await
    }

    async fn without_peers(api: &Api) -> Result<Self, Failure> {
        let mut stored = Stored::all(api, "company").await?;
        let merges = stored.iter().filter_map(Merge::of).collect();
        stored.retain(|record| Merge::of(record).is_none());
        Ok(Self { stored, merges, payees: PaidJson::all(api).await?, peers: Vec::new() })
    }

    async fn with_peers(self, api: &Api) -> Result<Self, Failure> {
        let (peers, _) = api.run(command::Peers {}).await?;
        Ok(Self { peers, ..self })
    }

    /// Whether there is nothing to join the relationships with. Then they need not be read, and there may be thousands.
    fn is_empty(&self) -> bool {
        self.stored.is_empty() && self.merges.is_empty() && self.payees.is_empty()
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
}

/// The index of an entry that matches a text, and the `c-` id of the peer that the text names, if any.
type Fit = (usize, Option<String>);

impl Register {
    pub async fn read(api: &Api) -> Result<Self, Failure> {
        Ok(Self::join(Sources::read(api).await?))
    }

    /// The company or the peer that `who` names.
    pub async fn find(api: &Api, who: &str) -> Result<Entry, Failure> {
        let sources = Sources::without_peers(api).await?;
        if sources.is_empty()
            && let Ok((peer, _)) = api.run(command::Peer { name: who.to_owned() }).await
        {
            return Self::join(Sources { peers: vec![peer], ..sources }).take(who);
        }
        Self::join(sources.with_peers(api).await?).take(who)
    }

    /// The companies that are not connected.
    pub async fn without_allod(api: &Api) -> Result<Vec<Entry>, Failure> {
        let sources = Sources::without_peers(api).await?;
        if sources.is_empty() {
            return Ok(Vec::new());
        }
        let mut entries = Self::join(sources.with_peers(api).await?).listed();
        entries.retain(|entry| !entry.is_connected() && (!entry.keys.is_empty() || !entry.typed.is_empty()));
        Ok(entries)
    }

    pub fn join(Sources { stored, merges, mut payees, peers }: Sources) -> Self {
        let mut register = Self::default();
        let removed: HashSet<String> = stored.iter().flat_map(Stored::removed).map(str::to_owned).collect();
        for merge in merges {
            register.add_merge(merge);
        }
        for peer in peers {
            register.add_peer(peer, &removed);
        }
        let mut senders = Vec::new();
        for record in stored.into_iter().filter(|record| record.removed().next().is_none()) {
            match record.sender() {
                Some(sender) => senders.push((sender, record.path)),
                None => register.add_typed(record),
            }
        }
        senders.sort_by_key(|(sender, _)| (sender.sender.contains('@'), !sender.proven, Reverse(sender.mails)));
        for (sender, record) in senders {
            register.add_sender(sender, record);
        }
        // Shorter names go first, so that "Orange" exists when "Orange Mobile" is looked up.
        payees.sort_by_key(|(paid, is_company)| (!is_company, paid.name.len()));
        for (paid, is_company) in payees {
            let keys = [key(&paid.name), short_key(&paid.name)];
            let place = register.place(&keys);
            if place.is_some() || !keys.iter().any(|key| removed.contains(key)) {
                // A transfer may go to a friend and a fee names nobody, so neither makes an entry listed.
                let place = register.entry(place, &paid.name, &keys[..1]);
                register.entries[place].add_payments(paid, is_company);
            }
        }
        register.entries.iter_mut().for_each(Entry::put_in_order);
        for place in 0..register.entries.len() {
            let entry = &register.entries[place];
            let mut peers = register.petnames.get(&key(&entry.name)).into_iter().flatten();
            let is_shared = !entry.keys.is_empty() && peers.any(|(other, _)| *other != place);
            let namesakes = register.namesakes(place);
            register.entries[place].is_name_shared = is_shared || !namesakes.is_empty();
            register.entries[place].namesakes = namesakes;
        }
        register
    }

    fn add_merge(&mut self, merge: Merge) {
        // A crash in the middle of a merge leaves an older record, whose parts are all in the newer one.
        let known = merge.peers.iter().find_map(|id| self.relationships.get(id)).copied();
        let place = self.entry(self.place(&merge.keys).or(known), &merge.name, &merge.keys);
        self.relationships.extend(merge.peers.iter().map(|id| (id.clone(), place)));
        self.entries[place].merges.push(merge);
    }

    fn add_peer(&mut self, peer: PeerView, removed: &HashSet<String>) {
        let id = peer.id.long();
        let place = self.entry(self.relationships.get(&id).copied(), &peer.peer, &[]);
        self.relationships.insert(id.clone(), place);
        let is_shown = match peer.state {
            PeerState::Pending => false,
            // Older homes took a peer off the list by its name.
            PeerState::Closed => !removed.contains(&id) && !removed.contains(&key(&peer.peer)),
            _ => true,
        };
        self.petnames.entry(key(&peer.peer)).or_default().push((place, id));
        let entry = &mut self.entries[place];
        entry.is_listed |= is_shown && peer.kind == Some(NodeKind::Vendor);
        entry.is_in_sight |= is_shown;
        entry.peers.push(peer);
    }

    fn add_typed(&mut self, record: Stored) {
        let place = match record.text("relationship") {
            // An export may come from a home with other relationships.
            Some(id) => self.relationships.get(&id).copied(),
            None => {
                let name = record.text("name").unwrap_or_else(|| record.path.id.to_string());
                let keys = [key(&name)];
                Some(self.entry(self.place(&keys), &name, &keys))
            }
        };
        if let Some(entry) = place.map(|place| &mut self.entries[place]) {
            entry.is_listed = true;
            entry.records.push(record.path.clone());
            entry.typed.push(record);
        }
    }

    fn add_sender(&mut self, sender: Sender, record: RecordPath) {
        let mut name = sender.name.clone();
        let mut place = self.place(&[key(label(&sender.sender))]);
        if place.is_none() {
            place = self.place(&[key(&name)]);
            // Anybody can open a mailbox under the name of a company that writes from its own domain.
            if sender.sender.contains('@') && place.is_some_and(|place| !self.entries[place].senders.is_empty()) {
                (name, place) = (format!("{name} ({})", sender.sender), None);
            }
        }
        let mut keys = vec![key(&name), key(label(&sender.sender)), key(&sender.sender)];
        let place = place.or_else(|| self.place(&keys));
        // A company that gets letters could send mail under another's name, and so receive that one's letters too.
        if let Some(entry) = place.map(|place| &self.entries[place]).filter(|entry| entry.is_vouched_for()) {
            let own = key(&entry.name);
            keys.retain(|key| own.contains(key) || *key == self::key(&sender.sender) && key.starts_with(&own));
        }
        let place = self.entry(place, &name, &keys);
        self.domains.insert(sender.sender.clone(), place);
        let entry = &mut self.entries[place];
        entry.is_listed = true;
        entry.senders.push(sender);
        entry.records.push(record);
    }

    fn place(&self, keys: &[String]) -> Option<usize> {
        keys.iter().find_map(|key| self.places.get(key)).copied()
    }

    /// Returns `place`, or the index of a new entry, and registers these keys for it.
    fn entry(&mut self, place: Option<usize>, name: &str, keys: &[String]) -> usize {
        let place = place.unwrap_or_else(|| {
            self.entries.push(Entry { name: name.to_owned(), ..Entry::default() });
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

    /// The company with this id, name or domain. A part of a name is not enough, since a letter must not go to a
    /// similar company.
    ///
    /// # Errors
    /// `node-no-company`, or `node-several-companies` if a peer has the name too.
    pub fn take(self, who: &str) -> Result<Entry, Failure> {
        let fits = self.by_id(who).unwrap_or_else(|| self.by_name(who));
        self.only(who, fits)
    }

    /// Works like [`Register::take`], but never matches a peer by its name alone. An unknown name gives a new entry.
    pub fn take_or_add(self, name: &str) -> Result<Entry, Failure> {
        match self.by_id(name).or_else(|| Some(vec![(self.named(name)?, None)])) {
            Some(fits) => self.only(name, fits),
            None => Ok(Entry::named(name)),
        }
    }

    fn only(mut self, who: &str, fits: Vec<Fit>) -> Result<Entry, Failure> {
        let typed = |(place, peer): &Fit| peer.clone().unwrap_or_else(|| self.entries[*place].id());
        match fits.as_slice() {
            [] => Err(NodeRefusal::NoCompany { name: who.to_owned() }.into()),
            [(place, peer)] => {
                let entry = self.entries.swap_remove(*place);
                Ok(Entry { chosen: peer.clone(), ..entry })
            }
            [first, .., last] => Err(NodeRefusal::SeveralCompanies {
                name: who.to_owned(),
                peer: typed(last),
                other: typed(first),
                fits: fits.iter().map(typed).collect::<Vec<_>>().join(", "),
                sort: if first.1.is_some() { "peers" } else { "both" }.to_owned(),
            }
            .into()),
        }
    }

    /// Returns `None` if the text is not an id. No petname looks like either kind of id.
    fn by_id(&self, who: &str) -> Option<Vec<Fit>> {
        if let Some(name) = who.strip_prefix(ID_PREFIX) {
            return Some(self.place(&[key(name)]).map(|place| (place, None)).into_iter().collect());
        }
        let is_meant = |(_, id): &&(usize, String)| who.len() > "c-".len() && id.starts_with(who);
        let peers = self.petnames.values().flatten().filter(is_meant);
        Some(peers.map(|(place, id)| (*place, Some(id.clone()))).collect::<Vec<_>>()).filter(|fits| !fits.is_empty())
    }

    fn named(&self, name: &str) -> Option<usize> {
        self.domains.get(&name.to_lowercase()).copied().or_else(|| self.place(&[key(name)]))
    }

    /// Returns the company with this name, followed by the peers with it.
    fn by_name(&self, who: &str) -> Vec<Fit> {
        let mut peers = self.petnames.get(&key(who)).cloned().unwrap_or_default();
        // A peer that was taken off the list is found only by its id.
        peers.retain(|(place, _)| {
            let entry = &self.entries[*place];
            entry.is_in_sight || entry.peers.iter().any(|peer| peer.state == PeerState::Pending)
        });
        let is_exact = |(place, id): &(usize, String)| {
            self.entries[*place].peers.iter().any(|peer| peer.peer == who && peer.id.long() == *id)
        };
        if peers.iter().any(is_exact) {
            peers.retain(is_exact);
        }
        // A peer called "Ondelle SAS" could otherwise pass for the company Ondelle.
        let mut named = self.named(who).or_else(|| self.place(&[short_key(who)]).filter(|_| !peers.is_empty()));
        if let Some(company) = named {
            peers.retain(|(place, _)| *place != company && self.entries[*place].is_in_sight);
            // A friend or customer who was paid by transfer does not count as a second company.
            let is_person = |(place, _): &(usize, String)| !self.entries[*place].is_listed;
            if !self.entries[company].is_listed && !peers.is_empty() && peers.iter().all(is_person) {
                named = None;
            }
        }
        let peers = peers.into_iter().map(|(place, id)| (place, Some(id)));
        named.map(|place| (place, None)).into_iter().chain(peers).collect()
    }

    /// The ids of the other entries that go by the name of this one.
    fn namesakes(&self, place: usize) -> Vec<String> {
        let name = &self.entries[place].name;
        let fits = self.by_name(name).into_iter().map(|(other, _)| other);
        fits.filter(|other| *other != place).map(|other| self.entries[other].id()).collect()
    }
}

/// The key of a name without the "SAS", "Europe" or ".com" at its end.
pub fn short_key(name: &str) -> String {
    match name.rsplit_once([' ', '.']) {
        Some((rest, last)) if is_filler(last) => short_key(rest),
        _ => key(name),
    }
}
