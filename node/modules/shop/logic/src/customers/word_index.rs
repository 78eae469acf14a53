//! The index of all customers' [`CustomerTerms`], in about a hundred bytes each.
//!
//! It exists only in memory, since the store's keys are not sealed and must not derive from a lent
//! value. It is filled in the background, follows the feed, and `lock` drops it.
//!
//! It keeps three bytes of each hash. So a search for one word finds about one stranger among a
//! million customers, and whoever is shown or downloaded is first checked by the whole hashes.

use std::hash::RandomState;

use allod_handlers::{
    index::contacts::Wait,
    server::{Api, Reply},
};
use allod_protocol::{
    back_office::feed::{self, Cursor, ReadFeed},
    model::{id::RelationshipId, time::Timestamp},
    operations::roster::Position,
    step::{command::Usage, tx::Tx},
};
use allod_search::blocks::{Blocks, Entry, key_of};
use tokio::sync::{Mutex, OwnedMutexGuard};

use super::{
    reading::{CUSTOMERS_PER_STEP, read_customers},
    roster::load_profiles,
    terms::{CustomerTerms, PurposeIndex, Query, Searched},
};

/// The customers that the fill reads before others get their turn.
const FILLED_AT_ONCE: usize = 4 * CUSTOMERS_PER_STEP;
/// A time takes six bytes, which last until the year 10889.
const TIME_BYTES: usize = 6;
const HASH_BYTES: usize = 3;

#[derive(Default)]
pub struct WordIndex {
    blocks: Blocks,
    pub hasher: RandomState,
    /// How far it has followed the feed, once the fill has begun.
    cursor: Option<Cursor>,
    /// The last customer whom the fill has read, which goes by their ids, and how many it has.
    after: Option<RelationshipId>,
    read_count: usize,
    is_filled: bool,
}

impl WordIndex {
    /// Whether it has all customers.
    pub const fn is_filled(&self) -> bool {
        self.is_filled
    }

    /// The order and the key of each customer who matches. `contact_mask_of` gives what
    /// [`Query::matches`] needs for a key.
    pub fn search(&self, query: &Query, contact_mask_of: impl Fn(u64) -> u32) -> Vec<(u64, u64)> {
        let mut found = Vec::new();
        let visit = |key, head: &[u8], text: &[u8]| {
            let customer = ShortTerms::decode(head, text);
            if query.matches(&customer, contact_mask_of(key)) {
                found.push((Position::latest_first(customer.changed_at), key));
            }
        };
        self.blocks.scan(|_| true, visit);
        found
    }

    /// Reads some customers who have changed, and then some who are not read yet. Returns whether
    /// none is left. If this fails or is cancelled, nothing is lost.
    async fn advance(&mut self, api: &Api, wait: Wait) -> Reply<bool> {
        let cursor = match self.cursor {
            Some(cursor) => cursor,
            None => api.step(|tx| feed::end_cursor(tx)).await?,
        };
        let next = ReadFeed {
            after: Some(cursor),
            limit: CUSTOMERS_PER_STEP,
        };
        let page = api.output(next).await?;
        if page.is_restarted {
            *self = Self::default();
            return Ok(false);
        }

        let changed = Vec::from_iter(page.people.into_iter().map(|(id, _)| id));
        self.refresh(api, &changed).await?;
        self.cursor = Some(page.cursor);
        if changed.len() == CUSTOMERS_PER_STEP {
            return Ok(false);
        }
        if self.is_filled || wait.is_over(Some(self.read_count)) {
            return Ok(true);
        }

        let after = self.after;
        let list = move |tx: &mut Tx<'_>| Ok(feed::listed_ids(tx, after, FILLED_AT_ONCE)?);
        let people = api.step(list).await?;
        self.refresh(api, &people).await?;
        self.after = people.last().copied();
        self.read_count += people.len();
        self.is_filled = people.len() < FILLED_AT_ONCE;
        Ok(false)
    }

    async fn refresh(&mut self, api: &Api, people: &[RelationshipId]) -> Reply<()> {
        let terms = load_terms(api, people, &self.hasher).await?;
        let keys = people.iter().map(|id| key_of((*id).into()));
        let entries = terms.into_iter().map(|terms| Some(encode(terms)));
        self.blocks.apply(keys.zip(entries).collect());
        Ok(())
    }
}

/// Brings the index up to date, and locks it. The lock is released after each step, so that others
/// get their turn.
///
/// # Errors
/// If the node is locked or belongs to a person.
pub async fn lock(api: &Api, wait: Wait) -> Reply<OwnedMutexGuard<WordIndex>> {
    loop {
        let mut index = api.state::<Mutex<WordIndex>>().lock_owned().await;
        if index.advance(api, wait).await? {
            return Ok(index);
        }
    }
}

/// Drops the index. The engine must be locked already, or it could be filled again.
pub async fn wipe(api: &Api) {
    *api.state::<Mutex<WordIndex>>().lock().await = WordIndex::default();
}

/// Reads the terms of these customers as they are now, in their order. That counts as no use.
pub async fn load_terms(
    api: &Api,
    people: &[RelationshipId],
    hasher: &RandomState,
) -> Reply<Vec<CustomerTerms>> {
    let mut terms = Vec::new();
    for people in people.chunks(CUSTOMERS_PER_STEP) {
        let views = read_customers(api, people, None, &Usage::Indexed).await?;
        let profiles = load_profiles(api, people).await?;
        let pairs = views.iter().zip(&profiles);
        terms.extend(pairs.map(|(view, profile)| CustomerTerms::new(view, profile, hasher)));
    }
    Ok(terms)
}

/// A head has the time, the number of names and of purposes, each purpose with its end, and the
/// hashes.
fn encode(terms: CustomerTerms) -> Entry {
    let time = |time: Timestamp| {
        let millis = time.as_millis().min((1 << (8 * TIME_BYTES)) - 1);
        millis.to_le_bytes().into_iter().take(TIME_BYTES)
    };

    let mut head = Vec::from_iter(time(terms.changed_at));
    head.extend([terms.name_count as u8, terms.purposes.len() as u8]);
    for (purpose, end) in terms.purposes {
        head.push(purpose);
        head.extend(time(end));
    }
    head.extend(terms.hashes.into_iter().flat_map(shorten));
    let text = terms.text.into_bytes().into();
    Entry { head, text }
}

const fn shorten(hash: u64) -> [u8; HASH_BYTES] {
    let [first, second, third, ..] = hash.to_le_bytes();
    [first, second, third]
}

fn decode_time(bytes: &[u8]) -> Timestamp {
    let mut millis = [0; 8];
    millis[..TIME_BYTES].copy_from_slice(&bytes[..TIME_BYTES]);
    Timestamp::from_millis(u64::from_le_bytes(millis))
}

/// A customer's terms as the index holds them.
struct ShortTerms<'a> {
    text: &'a [u8],
    changed_at: Timestamp,
    purposes: &'a [[u8; 1 + TIME_BYTES]],
    hashes: &'a [[u8; HASH_BYTES]],
    name_count: usize,
}

impl<'a> ShortTerms<'a> {
    fn decode(head: &'a [u8], text: &'a [u8]) -> Self {
        let (counts, rest) = head[TIME_BYTES..].split_at(2);
        let (purposes, hashes) = rest.split_at(usize::from(counts[1]) * (1 + TIME_BYTES));
        Self {
            text,
            changed_at: decode_time(head),
            purposes: purposes.as_chunks().0,
            hashes: hashes.as_chunks().0,
            name_count: counts[0].into(),
        }
    }
}

impl Searched for ShortTerms<'_> {
    fn text(&self) -> &[u8] {
        self.text
    }

    fn purposes(&self, now: Timestamp) -> impl Iterator<Item = PurposeIndex> {
        let running = self.purposes.iter();
        let running = running.filter(move |[_, end @ ..]| now < decode_time(end));
        running.map(|[purpose, ..]| *purpose)
    }

    fn lends_word(&self, hash: u64) -> bool {
        self.hashes.contains(&shorten(hash))
    }

    fn lends_name(&self, hash: u64) -> bool {
        self.hashes[..self.name_count].contains(&shorten(hash))
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::{
        model::{path::FieldName, postal, purpose::Purpose, value::Value},
        operations::roster::Profile,
        step::command::{HeldGrantView, Mode, PeerState, PersonView},
    };

    use super::*;
    use crate::customers::filter::CustomerFilter;

    const END: Timestamp = Timestamp::from_millis(1_000);

    /// A customer who came without a name, and lends these fields for delivery until [`END`].
    fn lender(fields: &[(&str, &str)], hasher: &RandomState) -> CustomerTerms {
        let field =
            |(name, text): &(&str, &str)| (FieldName::parse(name).unwrap(), Value::text(*text));
        let loan = HeldGrantView {
            grant: String::new(),
            purpose: Purpose::parse("delivery").unwrap(),
            mode: Mode::Follow,
            as_of: None,
            ends: Some(END),
            readable_until: Some(END),
            selectors: Vec::new(),
            records: vec![(postal::home(), fields.iter().map(field).collect())],
        };
        let view = PersonView {
            id: RelationshipId::from_bytes([1; 16]),
            name: "customer-4821".to_owned(),
            customer: Some("K-0017".to_owned()),
            state: PeerState::Paired,
            since: Timestamp::default(),
            grants: vec![loan],
            is_truncated: false,
            is_paused: false,
            withheld: Vec::new(),
            lapsed: Vec::new(),
        };
        let profile = Profile {
            person: view.id,
            name: None,
            customer: None,
            is_named: false,
            short_number: Some(4821),
            shown_number: Some("4821".to_owned()),
            last_activity: None,
            changed_at: Timestamp::default(),
        };
        CustomerTerms::new(&view, &profile, hasher)
    }

    #[test]
    fn a_lent_word_is_found_only_for_its_purpose_or_as_a_name_and_only_while_it_is_lent() {
        let mut index = WordIndex::default();
        let fields = [("name", "Ana Lima"), ("city", "Porto")];
        let entry = encode(lender(&fields, &index.hasher));
        index.blocks.apply([(1, Some(entry))].into());

        for (search, purpose, is_for_screen, now, is_expected) in [
            ("porto", Some("delivery"), false, 999, true),
            ("porto 001", Some("delivery"), false, 999, true),
            ("port", Some("delivery"), false, 999, false),
            ("porto", Some("delivery"), false, 1_000, false),
            ("porto", Some("marketing"), false, 999, false),
            ("porto", None, true, 999, false),
            ("lima", None, true, 999, true),
            ("lima", None, true, 1_000, false),
            ("lima", None, false, 999, false),
            ("k0017", None, false, 1_000, true),
            ("@", None, true, 999, false),
        ] {
            let filter = CustomerFilter {
                is_for_screen,
                ..CustomerFilter::parse(Some(search), purpose).unwrap()
            };
            let query = Query::new(&filter, &index.hasher, Timestamp::from_millis(now));
            let in_full = query.matches(&lender(&fields, &index.hasher), 0);
            let in_short = !index.search(&query, |_| 0).is_empty();
            assert_eq!(
                [in_full, in_short],
                [is_expected; 2],
                "{search} {purpose:?}"
            );
        }
    }
}
