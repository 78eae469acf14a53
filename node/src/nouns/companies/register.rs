//! Joins what is known about companies, by their names.
//!
//! Three sorts of records have the kind `company`: what the person typed (`company/corner-shop`), what the mail of one sender shows
//! (`company/corner-shop.fr`), and a name that the person took off the list (`company/corner-shop_removed`). Payments and relationships are
//! not copied into records. They are joined at each reading, so the register follows every import and every undo.

use std::collections::{BTreeMap, HashMap, HashSet};

use allod_protocol::{
    command::{Answer, Command, Input, NodeKind, Page, PeerState, PeerView, SetItem},
    path::{Path, RecordPath},
    value::{Scalar, Value},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value as Json};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, answered,
        input::{field_path, read_kind, record_path},
    },
    daemon::limits::PAGE_MAX,
    failure::{Failure, NodeRefusal},
    import::{
        mail::{Sender, is_filler, key, label},
        record_name,
    },
    index::Index,
    json,
    nouns::records::search::with_index,
};

/// One record with its values.
pub struct Stored {
    pub path: RecordPath,
    fields: Map<String, Json>,
}

impl Stored {
    pub async fn all(api: &Api, kind: &str) -> Result<Vec<Self>, Failure> {
        let (mut all, mut after) = (Vec::new(), None);
        loop {
            let command = Command::Export { kind: Some(read_kind(kind)?), page: Page { limit: PAGE_MAX, after } };
            answered!(Answer::Exported(listing) = api.ask(command).await?);
            all.extend(listing.items.into_iter().map(|record| Self {
                fields:
                    record.fields.iter().map(|(name, field)| (name.to_string(), json::to_json(&field.value))).collect(),
                path: record.record,
            }));
            after = listing.next;
            if after.is_none() {
                all.sort_by_cached_key(|record| record.path.to_string());
                return Ok(all);
            }
        }
    }

    pub fn text(&self, name: &str) -> Option<String> {
        self.fields.get(name)?.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
    }

    /// Since when the person says that the company has each thing; `None` where the person says that it does not.
    pub fn notes(&self) -> BTreeMap<String, Option<String>> {
        let notes = self.fields.get("has").and_then(Json::as_object).into_iter().flatten();
        notes.map(|(what, since)| (what.clone(), since.as_str().map(str::to_owned))).collect()
    }

    pub fn sender(&self) -> Option<Sender> {
        let text = |name| self.text(name).unwrap_or_default();
        let count = |name: &str| self.fields.get(name).and_then(|count| count.as_u64()?.try_into().ok()).unwrap_or(0);
        Some(Sender {
            sender: self.text("sender")?,
            name: self.text("name")?,
            proven: self.fields.get("proven") == Some(&Json::Bool(true)),
            mails: count("mails"),
            purchases: count("purchases"),
            ads: count("ads"),
            first: text("first"),
            last: text("last"),
            to: text("to"),
            reply: text("reply"),
        })
    }

    /// The keys of a company that was taken off the list.
    pub fn removed(&self) -> impl Iterator<Item = &str> {
        self.fields.get("removed").and_then(Json::as_array).into_iter().flatten().filter_map(Json::as_str)
    }
}

/// One company.
#[derive(Default)]
pub struct Entry {
    pub name: String,
    /// Every name under which it is known, as [`key`] makes them.
    pub keys: Vec<String>,
    pub peer: Option<PeerView>,
    pub typed: Option<Stored>,
    /// The best evidence comes first.
    pub senders: Vec<Sender>,
    pub paid: Option<PaidJson>,
    records: Vec<RecordPath>,
}

#[derive(Default)]
pub struct Register {
    pub entries: Vec<Entry>,
    places: HashMap<String, usize>,
    /// Those who were only paid by transfer. They are not listed, but the person can name them.
    unlisted: Vec<PaidJson>,
}

impl Register {
    pub async fn read(api: &Api) -> Result<Self, Failure> {
        Self::join(api, Stored::all(api, "company").await?, payees(api).await?).await
    }

    /// Where there is nothing to join them with, the relationships are not read. They may be thousands.
    pub async fn unless_empty(api: &Api) -> Result<Self, Failure> {
        let (stored, payees) = (Stored::all(api, "company").await?, payees(api).await?);
        if stored.is_empty() && payees.is_empty() { Ok(Self::default()) } else { Self::join(api, stored, payees).await }
    }

    /// The companies that are not connected.
    pub async fn without_allod(api: &Api) -> Result<Vec<Entry>, Failure> {
        let mut entries = Self::unless_empty(api).await?.entries;
        entries.retain(|entry| entry.peer.as_ref().is_none_or(|peer| peer.state == PeerState::Closed));
        entries.retain(|entry| !entry.records.is_empty() || entry.paid.is_some());
        Ok(entries)
    }

    async fn join(api: &Api, stored: Vec<Stored>, mut payees: Vec<(PaidJson, bool)>) -> Result<Self, Failure> {
        answered!(Answer::Peers(peers) = api.ask(Command::Peers).await?);
        let mut register = Self::default();
        let removed: HashSet<String> = stored.iter().flat_map(Stored::removed).map(str::to_owned).collect();
        let is_listed = |peer: &PeerView| match peer.state {
            PeerState::Pending => false,
            PeerState::Closed => !removed.contains(&key(&peer.peer)),
            _ => true,
        };
        for peer in peers.into_iter().filter(|peer| peer.kind == Some(NodeKind::Vendor) && is_listed(peer)) {
            // Two relationships are never one company, however alike their names are.
            let entry = register.entry(None, &peer.peer, &[key(&peer.peer)]);
            entry.peer = Some(peer);
        }
        let mut senders = Vec::new();
        for record in stored.into_iter().filter(|record| record.removed().next().is_none()) {
            if let Some(sender) = record.sender() {
                senders.push((sender, record.path));
                continue;
            }
            let name = record.text("name").unwrap_or_else(|| record.path.id.to_string());
            let keys = [key(&name)];
            let entry = register.entry(register.place(&keys), &name, &keys);
            entry.records.push(record.path.clone());
            entry.typed.get_or_insert(record);
        }
        senders
            .sort_by_key(|(sender, _)| (sender.sender.contains('@'), !sender.proven, std::cmp::Reverse(sender.mails)));
        for (sender, record) in senders {
            register.add_sender(sender, record);
        }
        // "Orange" must be there before "Orange Mobile" looks for it.
        payees.sort_by_key(|(paid, is_unsure)| (*is_unsure, paid.name.len()));
        for (paid, is_unsure) in payees {
            let keys = [key(&paid.name), short_key(&paid.name)];
            let place = register.place(&keys);
            // A transfer may go to a friend and a fee names nobody, so either only adds to a company that is known otherwise.
            if place.is_some() || !(is_unsure || keys.iter().any(|key| removed.contains(key))) {
                register.entry(place, &paid.name, &keys[..1]).add_payments(paid);
            } else if !removed.contains(&keys[0]) {
                register.unlisted.push(paid);
            }
        }
        Ok(register)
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
        let keys = [key(&name), key(label(&sender.sender)), key(&sender.sender)];
        let entry = self.entry(place.or_else(|| self.place(&keys)), &name, &keys);
        entry.senders.push(sender);
        entry.records.push(record);
    }

    fn place(&self, keys: &[String]) -> Option<usize> {
        keys.iter().find_map(|key| self.places.get(key)).copied()
    }

    /// The entry at `place`, or a new one. From now on it is also found by these keys.
    fn entry(&mut self, place: Option<usize>, name: &str, keys: &[String]) -> &mut Entry {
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
        &mut self.entries[place]
    }

    /// The company of this name or domain. A part of a name is not enough, since a letter must not go to a similar company.
    pub fn take(mut self, who: &str) -> Result<Entry, Failure> {
        let place = self.entries.iter().position(|entry| entry.name == who).or_else(|| self.place(&[key(who)]));
        if let Some(place) = place {
            return Ok(self.entries.swap_remove(place));
        }
        let paid = self.unlisted.into_iter().find(|paid| key(&paid.name) == key(who));
        let paid = paid.ok_or_else(|| NodeRefusal::NoCompany { name: who.to_owned() })?;
        Ok(Entry { paid: Some(paid.clone()), ..Entry::named(&paid.name) })
    }
}

/// The key of a name without the "SAS", "Europe" or ".com" at its end.
pub fn short_key(name: &str) -> String {
    match name.rsplit_once([' ', '.']) {
        Some((rest, last)) if is_filler(last) => short_key(rest),
        _ => key(name),
    }
}

impl Entry {
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), keys: vec![key(name)], ..Self::default() }
    }

    fn add_payments(&mut self, more: PaidJson) {
        self.paid = Some(match self.paid.take() {
            None => more,
            Some(known) => PaidJson {
                name: if more.payments > known.payments { more.name } else { known.name },
                payments: known.payments + more.payments,
                first: known.first.min(more.first),
                last: known.last.max(more.last),
            },
        });
    }

    /// Writes what the person typed. A company that was taken off the list is on it again.
    pub async fn write(&self, api: &Api, mut fields: Vec<(&str, Value)>) -> Result<(), Failure> {
        if let Some(typed) = &self.typed {
            return set(api, &typed.path, fields).await;
        }
        for record in Stored::all(api, "company").await? {
            if record.removed().any(|removed| removed == key(&self.name)) {
                remove(api, record.path).await?;
            }
        }
        fields.extend([("name", Value::text(&self.name)), ("added", Value::text(now(api)))]);
        set(api, &self.record("")?, fields).await
    }

    /// Removes its records. Its names are kept if mail, payments or an ended relationship would bring it back.
    pub async fn remove(&self, api: &Api) -> Result<(), Failure> {
        if self.paid.is_some() || self.peer.is_some() || !self.senders.is_empty() {
            let keys = Value::List(self.keys.iter().cloned().map(Scalar::Text).collect());
            set(api, &self.record("_removed")?, vec![("removed", keys)]).await?;
        }
        for record in &self.records {
            remove(api, record.clone()).await?;
        }
        Ok(())
    }

    fn record(&self, ending: &str) -> Result<RecordPath, Failure> {
        let (mut id, key) = (record_name(&self.name), key(&self.name));
        // A long name is cut short in an id, and another one may begin the same way.
        if self::key(&id) != key {
            id = format!("{id}-{:x}", crate::api::rows::fingerprint(key.as_bytes()));
        }
        record_path(&format!("company/{id}{ending}"))
    }
}

pub fn now(api: &Api) -> String {
    crate::time_text::known_time(api.node().clock().now().wall)
}

async fn set(api: &Api, record: &RecordPath, fields: Vec<(&str, Value)>) -> Result<(), Failure> {
    let mut items = Vec::new();
    for (name, value) in fields {
        let path = field_path(&format!("{record}/{name}"))?;
        items.push(SetItem { path, explicit: Some(value.kind_of()), schema: None, input: Input::Typed(value) });
    }
    if !items.is_empty() {
        api.ask(Command::Set { items, about: Vec::new() }).await?;
        api.changed([record.to_string()]).await;
    }
    Ok(())
}

async fn remove(api: &Api, record: RecordPath) -> Result<(), Failure> {
    api.ask(Command::Remove { path: Path::Record(record.clone()) }).await?;
    api.changed([record.to_string()]).await;
    Ok(())
}

/// Everybody whom the person paid, and whether no payment shows that it is a company.
async fn payees(api: &Api) -> Result<Vec<(PaidJson, bool)>, Failure> {
    let (books, mut payees) = (with_index(api, Index::books).await?, BTreeMap::new());
    for (payee, day) in books.payments.iter().filter_map(|payment| Some((payment.payee.as_ref()?, payment.day))) {
        let (_, payments, _, last, is_unsure) = payees.entry(&payee.key).or_insert((&payee.name, 0, day, day, true));
        (*payments, *last, *is_unsure) = (*payments + 1, day, *is_unsure && !payee.is_company());
    }
    let payees = payees.into_values().map(|(name, payments, first, last, is_unsure)| {
        (PaidJson { name: name.clone(), payments, first: noon(first), last: noon(last) }, is_unsure)
    });
    Ok(payees.collect())
}

/// A payment has a day and no time. Noon in UTC is that day almost everywhere.
fn noon(day: jiff::civil::Date) -> String {
    format!("{day}T12:00:00.000Z")
}

/// The payments to one company.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PaidJson {
    /// What the bank calls it.
    pub name: String,
    pub payments: u64,
    pub first: String,
    pub last: String,
}

/// A change reads the register before it writes, so changes take turns.
#[derive(Default)]
pub struct Turn(pub tokio::sync::Mutex<()>);
