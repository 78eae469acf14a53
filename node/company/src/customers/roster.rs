//! The roster: what the table, the search and the Today screen need to know of each customer. It
//! exists only in memory, and `lock` drops it.
//!
//! It follows the feed, so that no screen reads all relationships. It holds no lent value: only
//! hashes of their words, under a key that is drawn anew for each roster. Whatever is shown is read
//! from the engine again.
//!
//! A large company takes a while to read after a start. [`lock_complete`] waits for that. Screens use
//! [`lock_partial`] or [`lock_including`], and give no count while the roster [is partial](Roster::is_partial).

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap, HashSet, btree_map::Entry},
    hash::{BuildHasher, RandomState},
    sync::Arc,
    time::Duration,
};

use allod_api::CustomerNameJson;
use allod_api::DoubtJson;
use allod_app::{index::customer_numbers::link_queued, server::Api};
use allod_core::failure::Failure;
use allod_protocol::{
    back_office::feed::{self, Activity, ActivityKind, Cursor, ReadFeed},
    exchanges::rights::{Request, RequestId},
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        path::Selector,
        purpose::Purpose,
        refusal::Code,
        time::Timestamp,
    },
    operations::{customer_list::NUMBER_FIELD, restore::unconfirmed},
    peer::{
        case::{Case, CaseTable},
        chosen_labels::ChosenLabels,
        relationship::Relationship,
    },
    sharing::{ask::Ask, terms::Proposal},
    step::{
        command::{self, AskDirection, HeldGrantView, PeerState, PersonView, Usage},
        table::{Key, Table},
        tx::{StepError, Tx},
    },
};
use allod_search::{Index, terms};
use indexmap::IndexMap;
use memchr::memmem::Finder;
use tokio::sync::{Mutex, OwnedMutexGuard};

use super::lent_name::lent_name;

/// People that are read in one step, which then takes a few milliseconds.
const CUSTOMERS_PER_STEP: usize = 50;
/// Even a screen waits until this many customers are read, so that a small company never sees a
/// partial roster. That takes a third of a second.
const SCREEN_CUSTOMERS_MIN: usize = 1_000;
/// The most searchable words of one customer, and the most purposes. The customer alone decides how
/// much is lent, and these limits hold each entry below 4 KiB.
const WORDS_MAX: usize = 256;
const PURPOSES_MAX: usize = 16;
/// The most searchable words of the names that one customer lends.
const NAME_WORDS_MAX: usize = 16;
/// The pause after following the feed, so that a customer's changes in quick succession are read
/// once.
const FOLLOW_PAUSE: Duration = Duration::from_millis(250);

/// All customers of a company.
#[derive(Default)]
pub struct Roster {
    cursor: Option<Cursor>,
    word_hasher: RandomState,
    /// Whether it has been at the end of the feed.
    is_filled: bool,
    /// The customers, stored contiguously in the order in which they were read, since each screen
    /// goes through all of them.
    pub people: IndexMap<RelationshipId, Customer>,
    /// The interned selectors of the last activities. Most customers lend the same fields, and a
    /// list for each would double the roster's size.
    selections: HashSet<Arc<[Selector]>>,
    /// How many customers have each pair of [`Customer::purposes`].
    purposes: BTreeMap<(Option<usize>, Timestamp), usize>,
    /// How many customers have each short number.
    short_numbers: HashMap<u16, usize>,
}

/// One customer.
pub struct Customer {
    name: Box<str>,
    number: Option<Box<str>>,
    /// The name and the number, normalised for the search.
    search_text: Box<str>,
    pub state: PeerState,
    /// When the last activity happened, or else the pairing.
    pub changed_at: Timestamp,
    last_activity: Option<(ActivityKind, Arc<[Selector]>)>,
    /// When the customer tapped for that activity, if it has waited for the company.
    waited_since: Option<Timestamp>,
    /// The index ([`purpose_index_of`]) of each purpose that the customer lends for, with the time when the
    /// last such grant ends.
    purposes: Box<[(Option<usize>, Timestamp)]>,
    /// The hashes of each word with its purpose.
    word_hashes: Box<[u64]>,
    /// For a customer without a name: the hashes of the words of each name that they lend, with the
    /// time until which it may be read.
    name_hashes: Box<[(u64, Timestamp)]>,
    pub standing: Standing,
}

/// The open cases of a customer, and what else is known besides the grants.
pub struct Standing {
    /// Whether the company has chosen a name for the customer.
    is_named: bool,
    /// The short number of the relationship, unless it was erased.
    short_number: Option<u16>,
    /// What stands for the name of a customer who came without one.
    shown_number: Option<Box<str>>,
    pub is_doubted: bool,
    /// The open rights requests, each with its deadline.
    pub requests: Vec<(Timestamp, RequestId)>,
    /// One of the customer's open asks.
    pub ask: Option<AskId>,
    /// Whether terms that the customer proposed wait for an answer.
    pub has_open_proposal: bool,
}

/// Reads the standing and the last activity of each of these customers.
fn load_standings(
    tx: &mut Tx<'_>,
    people: Vec<RelationshipId>,
) -> Result<Vec<(Standing, Option<Activity>)>, StepError> {
    let cases = [
        Request::key_prefix(CaseTable::Open),
        Ask::key_prefix(CaseTable::Open),
        Proposal::key_prefix(CaseTable::Open),
    ];
    let tables = [
        Table::FeedPositions,
        Table::ChosenNames,
        Table::Relationships,
    ];
    tx.prefetch(
        cases.into_iter().chain(tables.map(Key::table)),
        people.iter().copied(),
    )?;

    let mut all = Vec::new();
    for id in people {
        all.push((Standing::load(tx, id)?, feed::last_activity(tx, id)?));
    }
    Ok(all)
}

impl Standing {
    fn load(tx: &mut Tx<'_>, id: RelationshipId) -> Result<Self, StepError> {
        let labels = ChosenLabels::load_or_default(tx, id)?;
        let peer = Relationship::find(tx, id)?;
        let short_number = peer.as_ref().and_then(|peer| peer.number);
        let shown_number = peer.as_ref().and_then(Relationship::shown_number);
        let open_peer = peer.filter(|peer| peer.state != PeerState::Closed);
        let requests = Request::load_open_with(tx, id)?
            .into_iter()
            .filter(|request| !request.is_ours)
            .map(|request| (request.answer_due(), request.shown_id))
            .collect();
        let incoming_ask = Ask::load_open_with(tx, id)?
            .into_iter()
            .find(|ask| ask.direction == AskDirection::In);

        let mut standing = Self {
            is_named: labels.name.is_some(),
            short_number,
            shown_number: shown_number.map(Into::into),
            is_doubted: false,
            requests,
            ask: None,
            has_open_proposal: false,
        };

        // After a relationship has closed, only its rights requests still need an answer.
        if let Some(peer) = open_peer {
            // After the company's own restore every customer doubts it, which the review counts.
            let doubts = peer.doubts.views(None, tx.wall());
            let settled = [DoubtJson::APPROVED, DoubtJson::DECLINED];
            standing.is_doubted = doubts.iter().any(|doubt| !settled.contains(&doubt.id))
                || unconfirmed::is_waiting(tx, &peer)?;
            standing.has_open_proposal = Proposal::load_open_with(tx, id)?
                .iter()
                .any(Proposal::is_our_turn);
            standing.ask = incoming_ask.map(|ask| ask.shown_id);
        }
        Ok(standing)
    }
}

impl Customer {
    /// Whether the name is the customer's own choice.
    fn is_self_named(&self) -> bool {
        !self.standing.is_named && self.standing.shown_number.is_none()
    }

    /// Whether the customer lends anything at this time.
    pub fn is_lending(&self, now: Timestamp) -> bool {
        self.purposes.iter().any(|(_, ends)| now < *ends)
    }

    /// Whether the customer lends for the purpose with this index at this time.
    fn is_lending_for(&self, purpose_index: Option<usize>, now: Timestamp) -> bool {
        self.purposes
            .iter()
            .any(|(index, ends)| *index == purpose_index && now < *ends)
    }
}

/// A purpose's index in [`Purpose::all`]. It is `None` for one that a customer made up, for which
/// nothing can be read.
fn purpose_index_of(purpose: &Purpose) -> Option<usize> {
    Purpose::all().position(|known| known == purpose.as_str())
}

/// Which customers a search or a download selects.
pub struct CustomerFilter {
    /// The normalised search words, all of which must match.
    pub words: Vec<String>,
    /// For each customer, one bit for each word that occurs in the company's own contact record
    /// about them, or that [`Roster::match_lent_names`] found.
    pub contact_matches: HashMap<RelationshipId, u64>,
    /// If set, only those who lend for it match, and the words are also looked for in what they
    /// lend for it.
    pub purpose: Option<Purpose>,
    /// Whether the rows are for a screen, whose values count once for each employee and day.
    pub is_for_screen: bool,
}

impl CustomerFilter {
    /// Parses a search text. The caller fills [`Self::contact_matches`].
    pub fn new(search: &str, purpose: Option<Purpose>) -> Self {
        let mut words = terms::words(search);
        // A search of only punctuation finds nobody, rather than everybody.
        if words.is_empty() && !search.trim().is_empty() {
            words.push(search.to_owned());
        }

        words.truncate(Index::SEARCH_WORDS_MAX);
        Self {
            words,
            contact_matches: HashMap::new(),
            is_for_screen: false,
            purpose,
        }
    }

    /// Whether the search word with this index occurs in the customer's contact record.
    fn is_in_contact(&self, customer: RelationshipId, word_index: usize) -> bool {
        self.contact_matches
            .get(&customer)
            .is_some_and(|bits| (bits >> word_index) & 1 == 1)
    }

    /// The search as a short number, if it is nothing else.
    fn short_number(&self) -> Option<u16> {
        match &self.words[..] {
            [word] => word.parse().ok(),
            _ => None,
        }
    }

    /// Whether a customer matches, judged by what the engine has just read. `short_number` is theirs.
    fn matches(&self, view: &PersonView, short_number: Option<u16>) -> bool {
        if self.purpose.is_some() && view.grants.is_empty() {
            return false;
        }

        if short_number.is_some() && short_number == self.short_number() {
            return true;
        }

        let name_and_number = search_text_of(&view.name, view.customer.as_deref());
        let lent = Vec::from_iter(view.grants.iter().flat_map(lent_terms));
        let has_all_words = self.words.iter().enumerate().all(|(index, word)| {
            name_and_number.contains(word.as_str())
                || self.is_in_contact(view.id, index)
                || lent.contains(word)
        });
        let whole_terms = terms::of_search(&self.words);
        has_all_words || whole_terms.iter().any(|term| lent.contains(term))
    }
}

/// The search terms of a customer's name and number, as one text.
fn search_text_of(name: &str, number: Option<&str>) -> String {
    [
        terms::of_value("name", name),
        terms::of_value(NUMBER_FIELD, number.unwrap_or_default()),
    ]
    .concat()
    .join(" ")
}

/// The search terms of all values of a grant.
fn lent_terms(grant: &HeldGrantView) -> impl Iterator<Item = String> {
    grant
        .records
        .iter()
        .flat_map(|(_, fields)| fields)
        .flat_map(|(name, value)| terms::of_value(name.as_str(), &value.to_string()))
}

impl Roster {
    /// The name and number of a customer. One who has just paired may not be in the roster yet, and
    /// is named by the short id.
    pub fn name_of(&self, id: RelationshipId) -> CustomerNameJson {
        let known = self.people.get(&id);
        let standing = known.map(|known| &known.standing);
        let number = standing.and_then(|standing| standing.short_number);
        let holders = number.and_then(|number| self.short_numbers.get(&number));
        CustomerNameJson {
            person: id.to_full_string(),
            name: known.map_or_else(|| id.short(), |known| known.name.to_string()),
            self_named: known.is_some_and(Customer::is_self_named),
            shown_number: standing
                .and_then(|standing| standing.shown_number.as_deref().map(str::to_owned)),
            number,
            shares_number: holders.is_some_and(|count| *count > 1),
            customer: known.and_then(|known| known.number.as_deref().map(str::to_owned)),
        }
    }

    /// What a customer did last.
    pub fn last_activity(&self, person: RelationshipId) -> Option<Activity> {
        let customer = self.people.get(&person)?;
        let (kind, selectors) = customer.last_activity.as_ref()?;
        Some(Activity {
            person,
            kind: *kind,
            selectors: selectors.to_vec(),
            at: customer.changed_at,
            waited_since: customer.waited_since,
        })
    }

    /// Whether customers may be missing, because they were not read yet.
    pub const fn is_partial(&self) -> bool {
        !self.is_filled
    }

    /// The purposes that any customer lends for at this time.
    pub fn purposes(&self, now: Timestamp) -> Vec<String> {
        let mut lent_for = Vec::new();
        for (index, purpose) in Purpose::all().enumerate() {
            let from_now = (Some(index), now)..=(Some(index), Timestamp::NEVER);
            let last_to_end = self.purposes.range(from_now).next_back();
            if last_to_end.is_some_and(|((_, ends), _)| now < *ends) {
                lent_for.push(purpose.to_owned());
            }
        }
        lent_for
    }

    /// The customers that match, the most recently active first. A word matches a part of a name or
    /// of a customer number, the company's contact record, or a whole word of a value.
    pub fn find(&self, filter: &CustomerFilter, now: Timestamp) -> Vec<RelationshipId> {
        let (_, customers) = self.find_first(filter, now, usize::MAX);
        customers
    }

    /// Whether a customer who was found matches, judged by what the engine has read since.
    pub fn still_matches(&self, filter: &CustomerFilter, view: &PersonView) -> bool {
        let known = self.people.get(&view.id);
        filter.matches(view, known.and_then(|known| known.standing.short_number))
    }

    /// Lets the filter's words also match the names that customers without one lend at this time.
    pub fn match_lent_names(&self, filter: &mut CustomerFilter, now: Timestamp) {
        for (index, word) in filter.words.iter().enumerate() {
            let wanted = self.word_hasher.hash_one(word);
            let is_match = |(hash, until): &(u64, Timestamp)| *hash == wanted && now < *until;
            for (id, customer) in &self.people {
                if customer.name_hashes.iter().any(is_match) {
                    *filter.contact_matches.entry(*id).or_default() |= 1 << index;
                }
            }
        }
    }

    /// Returns how many customers [`Self::find`] would return, and the first `count` of them.
    pub fn find_first(
        &self,
        filter: &CustomerFilter,
        now: Timestamp,
        count: usize,
    ) -> (usize, Vec<RelationshipId>) {
        let purpose = filter.purpose.as_ref();
        let purpose_index = purpose.map(purpose_index_of);
        let mut patterns = Vec::new();
        for word in &filter.words {
            let hash = purpose.map(|purpose| self.hash_word(purpose, word));
            patterns.push((Finder::new(word), hash));
        }
        let mut whole_hashes = Vec::new();
        for term in terms::of_search(&filter.words) {
            whole_hashes.extend(purpose.map(|purpose| self.hash_word(purpose, &term)));
        }

        let number = filter.short_number();
        let mut found = Vec::new();
        for (id, customer) in &self.people {
            if purpose_index.is_some_and(|index| !customer.is_lending_for(index, now)) {
                continue;
            }

            let has_all_words = patterns.iter().enumerate().all(|(index, (finder, hash))| {
                finder.find(customer.search_text.as_bytes()).is_some()
                    || filter.is_in_contact(*id, index)
                    || hash.is_some_and(|hash| customer.word_hashes.contains(&hash))
            });
            let is_lent = |hash: &u64| customer.word_hashes.contains(hash);
            let has_number = number.is_some() && customer.standing.short_number == number;
            if has_all_words || has_number || whole_hashes.iter().any(is_lent) {
                found.push((Reverse(customer.changed_at), id));
            }
        }

        // Only those that are returned need sorting.
        let total = found.len();
        if count < total {
            found.select_nth_unstable(count);
            found.truncate(count);
        }
        found.sort_unstable();
        (total, found.into_iter().map(|(_, id)| *id).collect())
    }

    fn hash_word(&self, purpose: &Purpose, word: &str) -> u64 {
        self.word_hasher.hash_one((purpose.as_str(), word))
    }

    /// Adds a customer, or replaces the former entry.
    fn insert(&mut self, mut view: PersonView, (standing, last): (Standing, Option<Activity>)) {
        // Small grants come first, so that a long column can't keep an address from being found.
        view.grants.sort_by_key(|grant| grant.records.len());
        let hashes = self.hash_lent_words(&view.grants);
        let purposes = last_end_by_purpose(&view.grants);
        for pair in &purposes {
            *self.purposes.entry(*pair).or_default() += 1;
        }

        if let Some(number) = standing.short_number {
            *self.short_numbers.entry(number).or_default() += 1;
        }

        let name_hashes = if standing.shown_number.is_some() {
            self.hash_lent_names(&view)
        } else {
            Vec::new()
        };
        let customer = Customer {
            name_hashes: name_hashes.into(),
            search_text: search_text_of(&view.name, view.customer.as_deref()).into(),
            changed_at: last.as_ref().map_or(view.since, |last| last.at),
            waited_since: last.as_ref().and_then(|last| last.waited_since),
            last_activity: last.map(|last| (last.kind, self.intern(last.selectors))),
            name: view.name.into(),
            number: view.customer.map(Into::into),
            state: view.state,
            purposes: purposes.into(),
            word_hashes: hashes.into(),
            standing,
        };
        if let Some(former) = self.people.insert(view.id, customer) {
            self.release(former);
        }
    }

    /// Hashes the first [`WORDS_MAX`] words of these grants' values, each with its purpose.
    fn hash_lent_words(&self, grants: &[HeldGrantView]) -> Vec<u64> {
        let mut hashes = Vec::new();
        for grant in grants {
            let first_words = lent_terms(grant).take(WORDS_MAX - hashes.len());
            hashes.extend(first_words.map(|word| self.hash_word(&grant.purpose, &word)));
        }
        hashes
    }

    /// Hashes the first [`NAME_WORDS_MAX`] words of the names that a customer without one lends.
    fn hash_lent_names(&self, view: &PersonView) -> Vec<(u64, Timestamp)> {
        let mut hashes = Vec::new();
        for grant in &view.grants {
            let until = grant.ends.into_iter().chain(grant.readable_until).min();
            let until = until.unwrap_or(Timestamp::NEVER);
            let words = terms::of_value("name", &lent_name([grant]));
            let first_words = words.iter().take(NAME_WORDS_MAX - hashes.len());
            hashes.extend(first_words.map(|word| (self.word_hasher.hash_one(word), until)));
        }
        hashes
    }

    /// Removes a replaced entry from the counts and from the interned selectors.
    fn release(&mut self, former: Customer) {
        if let Some(number) = former.standing.short_number
            && let Some(count) = self.short_numbers.get_mut(&number)
        {
            *count -= 1;
        }

        for pair in former.purposes {
            if let Entry::Occupied(mut count) = self.purposes.entry(pair) {
                *count.get_mut() -= 1;
                if *count.get() == 0 {
                    count.remove();
                }
            }
        }

        // With two references, the set holds the only other one.
        if let Some((_, selection)) = former.last_activity
            && Arc::strong_count(&selection) == 2
        {
            self.selections.remove(&selection);
        }
    }

    /// Returns the one shared copy of this list of selectors.
    fn intern(&mut self, selectors: Vec<Selector>) -> Arc<[Selector]> {
        if let Some(interned) = self.selections.get(&selectors[..]) {
            return Arc::clone(interned);
        }

        let selection: Arc<[Selector]> = selectors.into();
        self.selections.insert(Arc::clone(&selection));
        selection
    }

    /// Reads a page of the feed, and returns whether that was its end. If this is cancelled, the
    /// roster is still correct up to its cursor.
    async fn read_next_page(&mut self, api: &Api) -> Result<bool, Failure> {
        let page = api
            .output(ReadFeed {
                after: self.cursor,
                limit: CUSTOMERS_PER_STEP,
            })
            .await?;
        if page.is_restarted {
            self.people.clear();
            self.selections.clear();
            self.purposes.clear();
            self.short_numbers.clear();
            self.is_filled = false;
        }

        let people: Vec<_> = page.people.into_iter().map(|(id, _)| id).collect();
        self.refresh(api, &people).await?;

        let is_end = people.len() < CUSTOMERS_PER_STEP;
        self.cursor = Some(page.cursor);
        self.is_filled |= is_end;
        Ok(is_end)
    }

    /// Reads these customers from the engine, and replaces their entries.
    async fn refresh(&mut self, api: &Api, people: &[RelationshipId]) -> Result<(), Failure> {
        for batch in people.chunks(CUSTOMERS_PER_STEP) {
            let views = read_customers(api, batch, None, &Usage::Indexed).await?;
            let batch = batch.to_vec();
            let loaded = api.step(|tx| load_standings(tx, batch)).await?;
            for (view, standing) in views.into_iter().zip(loaded) {
                self.insert(view, standing);
            }
        }
        Ok(())
    }
}

/// The index of each purpose of these grants, with the time when its last grant ends. It returns at
/// most [`PURPOSES_MAX`].
fn last_end_by_purpose(grants: &[HeldGrantView]) -> Vec<(Option<usize>, Timestamp)> {
    let mut purposes = Vec::<(Option<usize>, Timestamp)>::new();
    for grant in grants {
        let index = purpose_index_of(&grant.purpose);
        // A renewal lists the customer in the feed again, long before the loan would lapse.
        let ends = grant.readable_until.or(grant.ends);
        let ends = ends.unwrap_or(Timestamp::NEVER);
        match purposes.iter_mut().find(|(known, _)| *known == index) {
            Some((_, last_end)) => *last_end = ends.max(*last_end),
            None => purposes.push((index, ends)),
        }
    }

    purposes.truncate(PURPOSES_MAX);
    purposes
}

/// Reads all these people from the engine, in their order, with at most 512 KiB of the values of
/// each.
pub async fn read_customers(
    api: &Api,
    people: &[RelationshipId],
    purposes: Option<Vec<Purpose>>,
    usage: &Usage,
) -> Result<Vec<PersonView>, Failure> {
    let mut views = Vec::new();
    while views.len() < people.len() {
        let people = people[views.len()..]
            .iter()
            .take(CUSTOMERS_PER_STEP)
            .copied()
            .collect();
        let command = command::ReadPeople {
            people,
            purposes: purposes.clone(),
            usage: usage.clone(),
        };
        views.extend(api.output(command).await?.into_iter().map(truncate_values));
    }
    Ok(views)
}

/// Leaves out the values beyond what a row can show, since any stranger can lend megabytes.
fn truncate_values(mut view: PersonView) -> PersonView {
    const PERSON_MAX_BYTES: usize = 512 * 1024;
    /// What a value takes in memory besides its own bytes.
    const OVERHEAD_BYTES: usize = 64;

    let mut spent_bytes = 0;
    for grant in &mut view.grants {
        grant.records.retain_mut(|(_, fields)| {
            fields.retain(|(_, value)| {
                spent_bytes += value.encode().len() + OVERHEAD_BYTES;
                spent_bytes <= PERSON_MAX_BYTES
            });
            !fields.is_empty()
        });
        grant.records.shrink_to_fit();
    }

    view.is_truncated |= spent_bytes > PERSON_MAX_BYTES;
    view
}

/// Brings the roster up to date, and locks it. Others wait while the guard is held.
///
/// # Errors
/// If the node is locked or belongs to a person.
pub async fn lock_complete(api: &Api) -> Result<OwnedMutexGuard<Roster>, Failure> {
    catch_up(api, usize::MAX).await
}

/// Like [`lock_complete`], but does not wait until a large company is read after a start. The roster may
/// be partial.
///
/// # Errors
/// As [`lock_complete`].
pub async fn lock_partial(api: &Api) -> Result<OwnedMutexGuard<Roster>, Failure> {
    catch_up(api, SCREEN_CUSTOMERS_MIN).await
}

/// Like [`lock_partial`], but the entries of these people are up to date even in a partial roster.
///
/// # Errors
/// As [`lock_complete`].
pub async fn lock_including(
    api: &Api,
    mut people: Vec<RelationshipId>,
) -> Result<OwnedMutexGuard<Roster>, Failure> {
    let mut roster = lock_partial(api).await?;
    if roster.is_partial() && !people.is_empty() {
        people.sort_unstable();
        people.dedup();
        // The feed would never correct the entry of somebody whom it does not list.
        let listed = api
            .step(move |tx| filter_listed_in_feed(tx, people))
            .await?;
        roster.refresh(api, &listed).await?;
    }
    Ok(roster)
}

/// Those of these people whom the feed lists.
fn filter_listed_in_feed(
    tx: &mut Tx<'_>,
    people: Vec<RelationshipId>,
) -> Result<Vec<RelationshipId>, StepError> {
    tx.prefetch([Table::FeedPositions], people.iter().copied())?;

    let mut listed = Vec::new();
    for id in people {
        if tx.has(&Key::feed_position_of(id))? {
            listed.push(id);
        }
    }
    Ok(listed)
}

/// Reads the feed to its end, or until a partial roster has `enough` customers. The lock is
/// released after each page, so that others get their turn.
async fn catch_up(api: &Api, enough: usize) -> Result<OwnedMutexGuard<Roster>, Failure> {
    loop {
        let mut roster = api.state::<Mutex<Roster>>().lock_owned().await;
        let has_enough = roster.is_partial() && roster.people.len() >= enough;
        if has_enough || roster.read_next_page(api).await? {
            return Ok(roster);
        }
    }
}

/// Drops the roster. The engine must be locked already, or it could be filled again.
pub async fn clear(api: &Api) {
    *api.state::<Mutex<Roster>>().lock().await = Roster::default();
}

/// Brings a company's roster up to date, as after unlocking, and links the records of those who
/// paired with a customer number.
pub async fn update(api: Api) {
    if !api.is_company() {
        return;
    }

    loop {
        match lock_complete(&api).await {
            Ok(_) => break,
            Err(failure) if failure.code == Code::Locked || *api.stopping().borrow() => return,
            // Screens never complete a partial roster, so this must try again.
            Err(_) => tokio::time::sleep(4 * FOLLOW_PAUSE).await,
        }
    }

    // If this fails, the next change or search tries again.
    let _ = link_queued(&api).await;
}

/// Keeps the roster up to date until the node stops, so that no screen has much to catch up with.
pub async fn follow_feed(api: Api) {
    let mut feed_changes = api.event_buffer().changes.subscribe_feed();
    let following = async {
        loop {
            update(api.clone()).await;
            if feed_changes.changed().await.is_err() {
                return;
            }
            tokio::time::sleep(FOLLOW_PAUSE).await;
        }
    };
    api.until_stopped(following).await;
}

#[cfg(test)]
mod tests {
    use allod_protocol::step::command::Mode;

    use super::*;

    fn lends(roster: &mut Roster, customer: u8, loans: &[(&Purpose, Option<Timestamp>)]) {
        let loans = loans.iter().map(|&(purpose, ends)| HeldGrantView {
            grant: String::new(),
            purpose: purpose.clone(),
            mode: Mode::Follow,
            as_of: None,
            ends,
            readable_until: None,
            selectors: Vec::new(),
            records: Vec::new(),
        });

        let view = PersonView {
            id: RelationshipId::from_bytes([customer; 16]),
            name: String::new(),
            customer: None,
            state: PeerState::Paired,
            since: Timestamp::from_millis(0),
            grants: loans.collect(),
            is_truncated: false,
            is_paused: false,
            withheld: Vec::new(),
            lapsed: Vec::new(),
        };

        let standing = Standing {
            is_named: false,
            short_number: Some(1_000 + u16::from(view.id.as_bytes()[0] % 10)),
            shown_number: None,
            is_doubted: false,
            requests: Vec::new(),
            ask: None,
            has_open_proposal: false,
        };
        roster.insert(view, (standing, None));
    }

    #[test]
    fn both_customers_who_share_a_short_number_are_marked() {
        let mut roster = Roster::default();
        let is_marked = |roster: &Roster, byte| {
            roster
                .name_of(RelationshipId::from_bytes([byte; 16]))
                .shares_number
        };
        for byte in [1, 2, 1] {
            lends(&mut roster, byte, &[]);
        }
        assert!(!is_marked(&roster, 1), "she was only read again");

        lends(&mut roster, 11, &[]);
        assert_eq!(
            [1, 2, 11].map(|byte| is_marked(&roster, byte)),
            [true, false, true]
        );
    }

    #[test]
    fn a_purpose_is_listed_until_its_last_loan_ends_or_is_taken_back() {
        let terms = Vec::from_iter(Purpose::all().take(2));
        let [first, second] = [0, 1].map(|place| Purpose::parse(terms[place]).unwrap());
        let mut roster = Roster::default();
        let at = Timestamp::from_millis;
        lends(&mut roster, 1, &[(&first, None), (&second, Some(at(10)))]);
        lends(&mut roster, 2, &[(&first, None)]);
        assert_eq!(roster.purposes(at(9)), terms);
        assert_eq!(roster.purposes(at(10)), terms[..1]);

        lends(&mut roster, 1, &[]);
        assert_eq!(
            roster.purposes(at(9)),
            terms[..1],
            "the other customer still lends for it"
        );
        lends(&mut roster, 2, &[]);
        assert!(roster.purposes(at(9)).is_empty() && roster.purposes.is_empty());
    }
}
