//! What the table, the search and Today need to know of each customer. It is in memory alone, and
//! dropped by `lock`.
//!
//! It follows the feed, so that no screen reads all relationships. It holds no lent value: only
//! hashes of their words, under a key that is drawn anew for each roster. The engine has the last
//! word on whatever is shown.
//!
//! A large company takes a while to read after a start. [`current`] waits for that. Screens use
//! [`so_far`] or [`knowing`], and give no count while the roster [is partial](Roster::is_partial).

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap, HashSet, btree_map::Entry},
    hash::{BuildHasher, RandomState},
    sync::Arc,
    time::Duration,
};

use allod_api::CustomerNameJson;
use allod_app::{customer_numbers::link_numbers, server::Api};
use allod_core::failure::Failure;
use allod_protocol::{
    exchanges::rights::{Request, RequestId},
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        path::Selector,
        purpose::Purpose,
        refusal::Code,
        time::Timestamp,
    },
    peer::{
        case::{Case, CaseTable},
        chosen_labels::ChosenLabels,
        relationship::Relationship,
    },
    sharing::{
        ask::Ask,
        feed::{self, Activity, ActivityKind, Cursor, ReadFeed},
        terms::Proposal,
    },
    step::{
        command::{self, AskDirection, HeldGrantView, PeerState, PersonView, Usage},
        table::{Key, Table},
        tx::{StepError, Tx},
    },
};
use allod_search::Index;
use indexmap::IndexMap;
use itertools::Itertools;
use memchr::memmem::Finder;
use tokio::sync::{Mutex, OwnedMutexGuard};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// People that are read in one step, which then takes a few milliseconds.
const READ_AT_ONCE: usize = 50;
/// So many are read even for a screen, so that a small shop never sees a partial one. That takes a
/// third of a second.
const AWAITED: usize = 1_000;
/// Most words of one customer that can be found, and most purposes. A customer alone decides how
/// much is lent, and this keeps each below 4 KiB.
const WORDS_MAX: usize = 256;
const PURPOSES_MAX: usize = 16;
/// The pause after following the feed, so that a customer's changes in quick succession are read
/// once.
const PAUSE: Duration = Duration::from_millis(250);

/// All customers of a company.
#[derive(Default)]
pub struct Roster {
    cursor: Option<Cursor>,
    key: RandomState,
    /// When it first read the feed.
    began: Option<Timestamp>,
    /// The numbers of those who have connected since then, until the records that carry them are
    /// linked.
    new_numbers: HashSet<String>,
    /// Whether it has been at the end of the feed.
    is_filled: bool,
    /// They lie side by side in the order in which they were read, since each screen goes through
    /// all of them.
    pub people: IndexMap<RelationshipId, Customer>,
    /// What the last activities were about. Most customers lend the same, and a list each would
    /// double the roster.
    selections: HashSet<Arc<[Selector]>>,
    /// How many customers have each pair of [`Customer::purposes`].
    purposes: BTreeMap<(Option<usize>, Timestamp), usize>,
}

/// One customer.
pub struct Customer {
    name: Box<str>,
    number: Option<Box<str>>,
    /// Both, as the search compares them.
    searched: Box<str>,
    pub state: PeerState,
    /// When the last activity happened, or else the pairing.
    pub changed: Timestamp,
    last: Option<(ActivityKind, Arc<[Selector]>)>,
    /// The [`place`] of each purpose that is lent for, with the time when the last such loan ends.
    purposes: Box<[(Option<usize>, Timestamp)]>,
    /// The hashes of each word with its purpose.
    words: Box<[u64]>,
    pub standing: Standing,
}

/// What is known of a customer besides the loans.
pub struct Standing {
    is_named: bool,
    pub is_doubted: bool,
    /// The open rights requests, each with its deadline.
    pub requests: Vec<(Timestamp, RequestId)>,
    /// One of the customer's open asks.
    pub ask: Option<AskId>,
    /// Whether terms that the customer proposed wait for an answer.
    pub proposes: bool,
}

/// Reads the standing and the last activity of each of these customers.
fn standings(
    tx: &mut Tx<'_>,
    people: Vec<RelationshipId>,
) -> Result<Vec<(Standing, Option<Activity>)>, StepError> {
    let mut all = Vec::new();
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

    for id in people {
        let chosen = ChosenLabels::load_or_default(tx, id)?;
        let peer = Relationship::find(tx, id)?;
        let peer = peer.filter(|peer| peer.state != PeerState::Closed);
        let requests = Request::load_open_with(tx, id)?
            .into_iter()
            .filter(|request| !request.is_ours);
        let ask = Ask::load_open_with(tx, id)?
            .into_iter()
            .find(|ask| ask.direction == AskDirection::In);

        let standing = Standing {
            is_named: chosen.name.is_some(),
            is_doubted: peer.as_ref().is_some_and(|peer| {
                peer.doubts
                    .views(tx.wall())
                    .any(|doubt| doubt.id != "doubt-we-are-paused")
            }),
            proposes: peer.is_some()
                && Proposal::load_open_with(tx, id)?
                    .iter()
                    .any(Proposal::is_our_turn),
            requests: requests
                .map(|request| (request.answer_due(), request.shown_id))
                .collect(),
            ask: if peer.is_some() {
                ask.map(|ask| ask.shown_id)
            } else {
                None
            },
        };
        all.push((standing, feed::last_activity(tx, id)?));
    }
    Ok(all)
}

impl Customer {
    /// Whether the customer lends anything at this time.
    pub fn is_lending(&self, now: Timestamp) -> bool {
        self.purposes.iter().any(|(_, ends)| now < *ends)
    }
}

/// A purpose's place in [`Purpose::all`]. A customer can make one up, and nothing can be read for
/// such a one.
fn place(purpose: &Purpose) -> Option<usize> {
    Purpose::all().position(|known| known == purpose.as_str())
}

/// What is looked for.
pub struct CustomerFilter {
    pub words: Vec<String>,
    /// For each customer, one bit for each word that stands in the company's own contact record
    /// about them.
    pub in_contacts: HashMap<RelationshipId, u64>,
    /// Only those who lend for it are wanted, and the words are also looked for in what they lend
    /// for it.
    pub purpose: Option<Purpose>,
}

impl CustomerFilter {
    pub fn new(search: &str, purpose: Option<Purpose>) -> Self {
        let mut words = words(search);
        // Signs alone find nobody, rather than everybody.
        if words.is_empty() && !search.trim().is_empty() {
            words.push(search.to_owned());
        }

        words.truncate(Index::SEARCH_WORDS_MAX);
        Self {
            words,
            in_contacts: HashMap::new(),
            purpose,
        }
    }

    fn is_in_contact(&self, customer: RelationshipId, place: usize) -> bool {
        self.in_contacts
            .get(&customer)
            .is_some_and(|met| (met >> place) & 1 == 1)
    }

    /// Whether a customer fits by what the engine has just read.
    pub fn fits(&self, view: &PersonView) -> bool {
        let searched = searched(&view.name, view.customer.as_deref());
        let is_lent = |word: &String| {
            view.grants
                .iter()
                .flat_map(lent_words)
                .any(|lent| lent == *word)
        };
        (self.purpose.is_none() || !view.grants.is_empty())
            && self.words.iter().enumerate().all(|(place, word)| {
                searched.contains(word.as_str())
                    || self.is_in_contact(view.id, place)
                    || is_lent(word)
            })
    }
}

/// The words of a text, in lower case and without accents.
fn words(text: &str) -> Vec<String> {
    let plain: String = text
        .nfkd()
        .filter(|letter| !is_combining_mark(*letter))
        .flat_map(char::to_lowercase)
        .collect();
    plain
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

fn searched(name: &str, number: Option<&str>) -> String {
    [words(name), words(number.unwrap_or_default())]
        .concat()
        .join(" ")
}

fn lent_words(loan: &HeldGrantView) -> impl Iterator<Item = String> {
    loan.records
        .iter()
        .flat_map(|(_, fields)| fields)
        .flat_map(|(_, value)| words(&value.to_string()))
}

impl Roster {
    /// Who this is. Somebody who has just joined may still be unknown.
    pub fn who(&self, id: RelationshipId) -> CustomerNameJson {
        let known = self.people.get(&id);
        CustomerNameJson {
            person: id.long(),
            name: known.map_or_else(|| id.short(), |known| known.name.to_string()),
            self_named: known.is_some_and(|known| !known.standing.is_named),
            customer: known.and_then(|known| known.number.as_deref().map(str::to_owned)),
        }
    }

    /// What a customer did last.
    pub fn last_deed(&self, person: RelationshipId) -> Option<Activity> {
        let known = self.people.get(&person)?;
        let (deed, selectors) = known.last.as_ref()?;
        Some(Activity {
            person,
            kind: *deed,
            selectors: selectors.to_vec(),
            at: known.changed,
        })
    }

    /// Whether customers may be missing, because they were not read yet.
    pub const fn is_partial(&self) -> bool {
        !self.is_filled
    }

    /// The purposes that any customer lends for at this time.
    pub fn purposes(&self, now: Timestamp) -> Vec<String> {
        let is_lent_for = |place| {
            let mut pairs = self
                .purposes
                .range((Some(place), now)..=(Some(place), Timestamp::NEVER));
            pairs.next_back().is_some_and(|((_, ends), _)| now < *ends)
        };
        let lent_for = Purpose::all()
            .enumerate()
            .filter(|(place, _)| is_lent_for(*place));
        lent_for.map(|(_, purpose)| purpose.to_owned()).collect()
    }

    /// The customers that fit, those who did something last first. A word fits a part of a name or
    /// of a customer number, the company's contact record, or a whole word of a value.
    pub fn find(&self, wanted: &CustomerFilter, now: Timestamp) -> Vec<RelationshipId> {
        self.find_first(wanted, now, usize::MAX).1
    }

    /// How many customers [`Self::find`] would return, and so many of the first.
    pub fn find_first(
        &self,
        wanted: &CustomerFilter,
        now: Timestamp,
        count: usize,
    ) -> (usize, Vec<RelationshipId>) {
        let hash = |word: &String| {
            wanted
                .purpose
                .as_ref()
                .map(|purpose| self.hash(purpose, word))
        };
        let words = Vec::from_iter(
            wanted
                .words
                .iter()
                .map(|word| (Finder::new(word), hash(word))),
        );
        let purpose = wanted.purpose.as_ref().map(place);

        let fits = |id: RelationshipId, one: &Customer| {
            purpose.is_none_or(|wanted| {
                one.purposes
                    .iter()
                    .any(|(purpose, ends)| *purpose == wanted && now < *ends)
            }) && words.iter().enumerate().all(|(place, (word, hash))| {
                word.find(one.searched.as_bytes()).is_some()
                    || wanted.is_in_contact(id, place)
                    || hash.is_some_and(|hash| one.words.contains(&hash))
            })
        };
        let found = self.people.iter().filter(|(id, one)| fits(**id, one));
        let mut found = Vec::from_iter(found.map(|(id, one)| (Reverse(one.changed), id)));
        let all = found.len();
        if count < all {
            found.select_nth_unstable(count);
            found.truncate(count);
        }

        (
            all,
            found
                .into_iter()
                .sorted_unstable()
                .map(|(_, id)| *id)
                .collect(),
        )
    }

    fn hash(&self, purpose: &Purpose, word: &str) -> u64 {
        self.key.hash_one((purpose.as_str(), word))
    }

    fn put(&mut self, mut view: PersonView, (standing, last): (Standing, Option<Activity>)) {
        let was_connected = self
            .people
            .get(&view.id)
            .is_some_and(|known| known.state != PeerState::Pending);
        if !was_connected && self.began.is_some_and(|began| began <= view.since) {
            self.new_numbers.extend(view.customer.clone());
        }

        // Small loans come first, so that a long column can't keep an address from being found.
        view.grants.sort_by_key(|loan| loan.records.len());
        let mut purposes = Vec::<(Option<usize>, Timestamp)>::new();
        let mut words = Vec::new();
        for loan in &view.grants {
            let place = place(&loan.purpose);
            let ends = loan.ends.unwrap_or(Timestamp::NEVER);
            match purposes.iter_mut().find(|(purpose, _)| *purpose == place) {
                Some((_, known)) => *known = ends.max(*known),
                None => purposes.push((place, ends)),
            }

            words.extend(
                lent_words(loan)
                    .take(WORDS_MAX - words.len())
                    .map(|word| self.hash(&loan.purpose, &word)),
            );
        }

        purposes.truncate(PURPOSES_MAX);
        purposes
            .iter()
            .for_each(|pair| *self.purposes.entry(*pair).or_default() += 1);
        let customer = Customer {
            searched: searched(&view.name, view.customer.as_deref()).into(),
            changed: last.as_ref().map_or(view.since, |last| last.at),
            last: last.map(|last| (last.kind, self.shared(last.selectors))),
            name: view.name.into(),
            number: view.customer.map(Into::into),
            state: view.state,
            purposes: purposes.into(),
            words: words.into(),
            standing,
        };

        let Some(former) = self.people.insert(view.id, customer) else {
            return;
        };

        for pair in former.purposes {
            if let Entry::Occupied(mut count) = self.purposes.entry(pair) {
                *count.get_mut() -= 1;
                if *count.get() == 0 {
                    count.remove();
                }
            }
        }

        // The set holds the only other reference.
        if let Some((_, unused)) = former
            .last
            .filter(|(_, selection)| Arc::strong_count(selection) == 2)
        {
            self.selections.remove(&unused);
        }
    }

    fn shared(&mut self, selectors: Vec<Selector>) -> Arc<[Selector]> {
        let selection = self
            .selections
            .get(&selectors[..])
            .cloned()
            .unwrap_or_else(|| selectors.into());
        self.selections.insert(Arc::clone(&selection));
        selection
    }

    /// Reads a page of the feed, and returns whether that was its end. If this is cut short, the
    /// roster is still right up to its cursor.
    async fn read_on(&mut self, api: &Api) -> Result<bool, Failure> {
        self.began.get_or_insert_with(|| api.now());
        let page = api
            .output(ReadFeed {
                after: self.cursor,
                limit: READ_AT_ONCE,
            })
            .await?;
        if page.is_restarted {
            self.people.clear();
            self.selections.clear();
            self.purposes.clear();
            self.is_filled = false;
        }

        let people = Vec::from_iter(page.people.into_iter().map(|(id, _)| id));
        self.learn(api, &people).await?;
        let is_end = people.len() < READ_AT_ONCE;
        self.cursor = Some(page.cursor);
        self.is_filled |= is_end;
        Ok(is_end)
    }

    async fn learn(&mut self, api: &Api, people: &[RelationshipId]) -> Result<(), Failure> {
        for some in people.chunks(READ_AT_ONCE) {
            let views = read(api, some, None, &Usage::Indexed).await?;
            let some = some.to_vec();
            let standings = api.step(|tx| standings(tx, some)).await?;
            views
                .into_iter()
                .zip(standings)
                .for_each(|(view, standing)| self.put(view, standing));
        }
        Ok(())
    }
}

/// Reads all these people from the engine, in their order, with at most 512 KiB of the values of
/// each.
pub async fn read(
    api: &Api,
    people: &[RelationshipId],
    purposes: Option<Vec<Purpose>>,
    usage: &Usage,
) -> Result<Vec<PersonView>, Failure> {
    let mut views = Vec::new();
    while views.len() < people.len() {
        let people = people[views.len()..]
            .iter()
            .take(READ_AT_ONCE)
            .copied()
            .collect();
        let command = command::ReadPeople {
            people,
            purposes: purposes.clone(),
            usage: usage.clone(),
        };
        views.extend(api.output(command).await?.into_iter().map(trimmed));
    }
    Ok(views)
}

/// Leaves out the values beyond what a row can show, since any stranger can lend megabytes.
fn trimmed(mut view: PersonView) -> PersonView {
    const PERSON_MAX_BYTES: usize = 512 * 1024;
    /// What a value takes in memory besides its own bytes.
    const OVERHEAD_BYTES: usize = 64;
    let mut spent_bytes = 0;
    for loan in &mut view.grants {
        loan.records.retain_mut(|(_, fields)| {
            fields.retain(|(_, value)| {
                spent_bytes += value.encode().len() + OVERHEAD_BYTES;
                spent_bytes <= PERSON_MAX_BYTES
            });
            !fields.is_empty()
        });
        loan.records.shrink_to_fit();
    }

    view.is_truncated |= spent_bytes > PERSON_MAX_BYTES;
    view
}

/// The roster as it is now. Others wait while it is held.
///
/// # Errors
/// The node is locked, or a person's.
pub async fn current(api: &Api) -> Result<OwnedMutexGuard<Roster>, Failure> {
    read_up(api, usize::MAX).await
}

/// The same for a screen, which does not wait until a large company is read after a start.
///
/// # Errors
/// As [`current`].
pub async fn so_far(api: &Api) -> Result<OwnedMutexGuard<Roster>, Failure> {
    read_up(api, AWAITED).await
}

/// Like [`so_far`], but all that it says of these people is as it is now.
///
/// # Errors
/// As [`current`].
pub async fn knowing(
    api: &Api,
    mut people: Vec<RelationshipId>,
) -> Result<OwnedMutexGuard<Roster>, Failure> {
    let mut roster = so_far(api).await?;
    if roster.is_partial() && !people.is_empty() {
        people.sort_unstable();
        people.dedup();
        // The feed would never correct somebody whom it does not list.
        let listed = api.step(move |tx| {
            tx.prefetch([Table::FeedPositions], people.iter().copied())?;
            let listed = people.into_iter().map(|id| {
                tx.has(&Key::feed_position_of(id))
                    .map(|is| is.then_some(id))
            });
            Ok(listed.flatten_ok().collect::<Result<Vec<_>, _>>()?)
        });
        let listed = listed.await?;
        roster.learn(api, &listed).await?;
    }
    Ok(roster)
}

/// Reads the feed to its end, unless the roster is partial with so many people. Others get their
/// turn after each page.
async fn read_up(api: &Api, enough: usize) -> Result<OwnedMutexGuard<Roster>, Failure> {
    loop {
        let mut roster = api.state::<Mutex<Roster>>().lock_owned().await;
        if roster.is_partial() && roster.people.len() >= enough || roster.read_on(api).await? {
            return Ok(roster);
        }
    }
}

/// Drops the roster. The engine must be locked already, or it could be filled again.
pub async fn forget(api: &Api) {
    *api.state::<Mutex<Roster>>().lock().await = Roster::default();
}

/// Brings a company's roster up to date, as after unlocking, and links the records of those who
/// came with a number.
pub async fn prepare(api: Api) {
    if !api.is_company() {
        return;
    }

    let numbers = loop {
        match current(&api)
            .await
            .map(|mut roster| std::mem::take(&mut roster.new_numbers))
        {
            Ok(numbers) => break numbers,
            Err(failure) if failure.code == Code::Locked || *api.stopping().borrow() => return,
            // No screen would finish a partial roster.
            Err(_) => tokio::time::sleep(4 * PAUSE).await,
        }
    };
    // If this fails, the screen of each such record still offers the link.
    let _ = link_numbers(&api, numbers).await;
}

/// Keeps the roster up to date until the node stops, so that no screen has much to catch up with.
pub async fn follow(api: Api) {
    let mut moved = api.event_buffer().changes.subscribe_feed();
    let following = async {
        loop {
            prepare(api.clone()).await;
            if moved.changed().await.is_err() {
                return;
            }
            tokio::time::sleep(PAUSE).await;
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
        };

        let standing = Standing {
            is_named: false,
            is_doubted: false,
            requests: Vec::new(),
            ask: None,
            proposes: false,
        };
        roster.put(view, (standing, None));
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
