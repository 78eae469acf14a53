//! What a company stores of its own offers, and the indexes that find them.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{CLOCK_AHEAD_MAX, STEP_WRITES_MAX},
        lookup::Lookup,
        refusal::Refusal,
        relay::{Area, Category, MailboxName, OfferId, QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    peer::{domain::DomainClaim, subject},
    sharing::clauses::sets,
    step::{
        deadline::{Deadline, OFFER},
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        extras::{Clause, WithinLimits},
        offer::Offer,
    },
};

/// The most standing offers of one company. All of them go to a new follower in one step.
pub const STANDING_MAX: usize = 50;
/// The most offers and quotes that are stored.
const STORED_MAX: u64 = 100_000;
/// How long an offer is retained after its end.
const RETENTION: Duration = Duration::from_secs(7 * 86_400);
/// How much longer it is retained if somebody chose it.
const RETENTION_IF_CHOSEN: Duration = Duration::from_secs(366 * 86_400);

/// Why an offer can no longer be chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ending {
    /// Its time ran out.
    Expired,
    /// The company withdrew it.
    Withdrawn,
    /// A standing offer of the same name took its place.
    Replaced,
}

/// Where a post goes at a relay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Target {
    /// The board of offers of this category and country.
    Board(Category, Area),
    /// The mailbox of a quote request.
    Mailbox(MailboxName),
}

/// The stored row of an offer or quote that we made. It is deleted a week after the offer and its
/// quote request have expired, or a year later if somebody chose it.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct OwnOffer {
    pub(super) id: OfferId,
    /// No two have the same `issued`.
    pub(super) offer: Offer,
    pub(super) audience: Audience,
    pub(super) ended: Option<Ending>,
    /// When it is removed unless somebody chose it.
    retained_until: Timestamp,
    /// The ids of its signed forms, by which strangers choose it.
    pub(super) post_ids: Vec<OfferId>,
    /// Its newest signed form.
    pub(super) signed: Option<Signing>,
    /// Its post, or its withdrawal.
    pub(super) outgoing: Option<OutgoingPost>,
}

impl Coded for OwnOffer {}

/// Who may choose an offer.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Audience {
    /// A standing offer.
    Everybody,
    /// A quote that answers a quote request on a board.
    Stranger { quote_request: QuoteRequestId },
    /// A quote that answers a connected customer's quote request.
    Peer {
        relationship: RelationshipId,
        quote_request: QuoteRequestId,
        /// The id by which users know that quote request.
        shown: QuoteRequestId,
        /// The quote request's terms, if the quote takes them.
        terms: Option<Vec<Clause>>,
    },
}

/// When and for what a standing offer was signed.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Signing {
    pub(super) issued: Timestamp,
    pub(super) by: DomainClaim,
    pub(super) relays: Vec<RelayUrl>,
}

/// A signed post, and where it has to go.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct OutgoingPost {
    #[serde(with = "serde_bytes")]
    pub(super) post: Vec<u8>,
    /// After this no relay takes it.
    pub(super) until: Timestamp,
    pub(super) destinations: Vec<Destination>,
}

/// A board or mailbox at one relay, and whether it has the post.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Destination {
    pub(super) relay: RelayUrl,
    pub(super) to: Target,
    pub(super) is_posted: bool,
}

/// The state that all offers of a company share. It is first stored with the first offer.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct SellerRow {
    pub(super) standing: Vec<OfferId>,
    /// The X-Wing key that choices are sealed to, and the seed of their mailboxes.
    pub(super) secrets: Option<(StoredKey, StoredKey)>,
    last_issued: Timestamp,
    stored_count: u64,
}

impl Coded for SellerRow {}

impl SellerRow {
    pub(super) fn load_or_default(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta("shop"))?.unwrap_or_default())
    }

    pub(super) fn update<T>(
        tx: &mut Tx<'_>,
        change: impl FnOnce(&mut Self) -> T,
    ) -> StoreResult<T> {
        let mut shop = Self::load_or_default(tx)?;
        let output = change(&mut shop);
        tx.put(&Key::meta("shop"), &shop);
        Ok(output)
    }

    /// Reserves the issue time for a new offer or post: now, or just after the last issue time if
    /// that is later. Times must increase, since a later offer replaces an earlier one of the same
    /// name.
    pub(super) fn next_issue_time(tx: &mut Tx<'_>) -> StoreResult<Timestamp> {
        let now = tx.wall();
        Self::update(tx, |shop| {
            // A clock that once ran far ahead must not date all later offers.
            let next = shop.last_issued.after(Duration::from_millis(1));
            shop.last_issued = if next.since(now) > CLOCK_AHEAD_MAX {
                now
            } else {
                now.max(next)
            };
            shop.last_issued
        })
    }
}

/// The indexes. A row holds the id of an offer, except among the choosers and the markets that were
/// left.
#[derive(Clone, Copy)]
pub(super) enum OfferIndex {
    /// The id of a signed form, to the offer's own.
    Posts,
    /// An offer and a person who chose it, to the time.
    Choosers,
    /// A quote request from a board, and a quote for it.
    Quotes,
    /// The offers with something to post.
    Unposted,
    /// All offers, newest first.
    Issued,
    /// An offer and the time of a signed form, to that form's withdrawal from markets that we left.
    LeftMarkets,
}

impl OfferIndex {
    pub(super) fn key(self) -> Key {
        Key::bucket_prefix(Table::OfferIndex, self as u8)
    }
}

impl Coded for OfferId {}
impl Coded for Timestamp {}

/// The key of an issue time in the index of all offers. The time is inverted, so that the newest
/// comes first.
fn issued_key(at: Timestamp) -> Key {
    OfferIndex::Issued
        .key()
        .join(&(u64::MAX - at.as_millis()).to_be_bytes())
}

impl OwnOffer {
    /// Validates a new offer and enters it in the indexes. The caller saves it.
    ///
    /// For a quote, `quote_request_until` is the end of the quote request that it answers. The
    /// quote is retained at least that long, since it counts towards that request's limit of
    /// quotes.
    pub(super) fn create(
        tx: &mut Tx<'_>,
        mut offer: Offer,
        audience: Audience,
        quote_request_until: Timestamp,
    ) -> StepResult<Self> {
        subject::require_company(tx)?;
        if offer.terms.is_empty() {
            offer.terms = sets::announced(tx)?.unwrap_or_default().0;
        }

        offer.issued = SellerRow::next_issue_time(tx)?;
        if offer.until <= offer.issued {
            return Err(Refusal::BadEnd {}.into());
        }
        if !offer.is_within_limits() {
            return Err(Refusal::BadOffer {}.into());
        }

        if let Some(path) = offer
            .asks
            .iter()
            .find(|path| path.record.kind.is_reserved())
        {
            return Err(Refusal::ReservedKind {
                kind: path.record.kind.to_string(),
            }
            .into());
        }

        if SellerRow::load_or_default(tx)?.stored_count >= STORED_MAX {
            return Err(Refusal::TooManyOffers { most: STORED_MAX }.into());
        }

        let id = OfferId::random(tx.rng);
        Ok(Self::register(
            tx,
            id,
            offer,
            audience,
            quote_request_until,
        )?)
    }

    /// Counts and indexes a new offer, and schedules its expiry. The caller saves it.
    fn register(
        tx: &mut Tx<'_>,
        id: OfferId,
        offer: Offer,
        audience: Audience,
        quote_request_until: Timestamp,
    ) -> StoreResult<Self> {
        SellerRow::update(tx, |shop| shop.stored_count += 1)?;
        let retained_until = offer.until.max(quote_request_until).after(RETENTION);
        tx.put(&issued_key(offer.issued), &id);
        let own = Self {
            id,
            offer,
            audience,
            ended: None,
            retained_until,
            post_ids: Vec::new(),
            signed: None,
            outgoing: None,
        };
        own.set_deadline(tx, own.offer.until);
        Ok(own)
    }

    fn key(id: OfferId) -> Key {
        Key::table(Table::Offers).join(id.as_bytes())
    }

    pub(super) fn find(tx: &Tx<'_>, id: OfferId) -> StoreResult<Option<Self>> {
        tx.get(&Self::key(id))
    }

    /// Finds an offer by the id of a signed form of it.
    pub(super) fn find_by_post_id(tx: &Tx<'_>, id: OfferId) -> StoreResult<Option<Self>> {
        match tx.get(&OfferIndex::Posts.key().join(id.as_bytes()))? {
            Some(own_id) => Self::find(tx, own_id),
            None => Ok(None),
        }
    }

    /// Finds an offer by its id or by a prefix of it, and refuses if there is none.
    pub(super) fn look_up(tx: &Tx<'_>, wanted: &Lookup<OfferId>) -> StepResult<Self> {
        match wanted {
            Lookup::Id(id) => {
                Self::find(tx, *id)?.ok_or_else(|| Self::not_found(id.to_string()).into())
            }
            Lookup::Text(id_prefix) => Self::find_by_prefix(tx, id_prefix),
        }
    }

    fn not_found(id: String) -> Refusal {
        let verb = "offer sent".to_owned();
        Refusal::NoSuchCase { id, verb }
    }

    /// Finds the one offer whose id has this prefix, and refuses if there is none or several.
    pub(super) fn find_by_prefix(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Self> {
        let missing = || Self::not_found(id_prefix.to_owned());
        let prefix =
            Key::table(Table::Offers).join(&OfferId::parse_prefix(id_prefix).ok_or_else(missing)?);
        let rows = tx.scan_raw(&prefix, None, STEP_WRITES_MAX)?;
        let mut ids: Vec<_> = rows
            .iter()
            .map(|(key, _)| OfferId::from(key.last_id()))
            .collect();
        ids.retain(|id| id.to_full_string().starts_with(id_prefix));

        match ids.as_slice() {
            [] => Err(missing().into()),
            [id] => Ok(Self::find(tx, *id)?.ok_or_else(missing)?),
            ids => {
                Err(Refusal::ambiguous(id_prefix, ids.iter().map(OfferId::to_full_string)).into())
            }
        }
    }

    fn load_many(tx: &Tx<'_>, ids: impl IntoIterator<Item = OfferId>) -> StoreResult<Vec<Self>> {
        ids.into_iter()
            .filter_map(|id| Self::find(tx, id).transpose())
            .collect()
    }

    /// The offers that the rows of an index name.
    pub(super) fn load_from_index(
        tx: &Tx<'_>,
        prefix: &Key,
        after: Option<&Key>,
        limit: usize,
    ) -> StoreResult<Vec<Self>> {
        let rows = tx.scan::<OfferId>(prefix, after, limit)?;
        Self::load_many(tx, rows.into_iter().map(|(_, id)| id))
    }

    /// Loads up to `limit` offers that were issued before `at`, newest first.
    pub(super) fn issued_before(
        tx: &Tx<'_>,
        at: Option<Timestamp>,
        limit: usize,
    ) -> StoreResult<Vec<Self>> {
        Self::load_from_index(
            tx,
            &OfferIndex::Issued.key(),
            at.map(issued_key).as_ref(),
            limit,
        )
    }

    /// Loads the standing offers that have not ended.
    pub(super) fn load_standing(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut offers = Self::load_many(tx, SellerRow::load_or_default(tx)?.standing)?;
        offers.retain(|own| own.ending(tx.wall()).is_none());
        Ok(offers)
    }

    /// Stores it, and updates the index of offers with something to post.
    pub(super) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(self.id), self);
        let unposted = OfferIndex::Unposted.key().join(self.id.as_bytes());
        let mut destinations = self
            .outgoing
            .iter()
            .flat_map(|outgoing| &outgoing.destinations);
        if destinations.any(|destination| !destination.is_posted) {
            tx.put(&unposted, &self.id);
        } else {
            tx.delete(&unposted);
        }
    }

    pub(super) fn set_deadline(&self, tx: &mut Tx<'_>, at: Timestamp) {
        Deadline::without_relationship(OFFER).schedule(tx, at, self.id);
    }

    /// Records the id of a signed post of this offer, by which strangers can choose it from now on.
    /// The caller saves the offer.
    pub(super) fn note_post(&mut self, tx: &mut Tx<'_>, id: OfferId) {
        tx.put(&OfferIndex::Posts.key().join(id.as_bytes()), &self.id);
        self.post_ids.push(id);
    }

    /// Why it can no longer be chosen at `now`. `None` if it can.
    pub(super) fn ending(&self, now: Timestamp) -> Option<Ending> {
        self.ended
            .or((self.offer.until <= now).then_some(Ending::Expired))
    }

    /// The key prefix of the index rows that record who chose this offer.
    pub(super) fn choosers_key(&self) -> Key {
        OfferIndex::Choosers.key().join(self.id.as_bytes())
    }

    /// Loads up to `limit` of the customers who chose this offer, each with the time of their
    /// choice.
    pub(super) fn chosen_by(
        &self,
        tx: &Tx<'_>,
        limit: usize,
    ) -> StoreResult<Vec<(RelationshipId, Timestamp)>> {
        let rows = tx.scan::<Timestamp>(&self.choosers_key(), None, limit)?;
        Ok(rows
            .into_iter()
            .map(|(key, at)| (key.last_id().into(), at))
            .collect())
    }

    /// Deletes the offer if its retention time is over, and otherwise sets a deadline for that
    /// time. The rows of the customers who chose it are deleted first, a few in each call, to keep
    /// the step short.
    pub(super) fn remove_when_due(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let is_chosen = !self.chosen_by(tx, 1)?.is_empty();
        let at = if is_chosen {
            self.retained_until.after(RETENTION_IF_CHOSEN)
        } else {
            self.retained_until
        };
        if tx.wall() < at {
            self.set_deadline(tx, at);
            return Ok(());
        }

        if is_chosen {
            for (key, _) in tx.scan_raw(&self.choosers_key(), None, 16)? {
                tx.delete(&key);
            }
            self.set_deadline(tx, tx.wall().after(Duration::from_secs(1)));
            return Ok(());
        }
        self.remove(tx)
    }

    /// The quotes that were made to this customer.
    pub(super) fn quotes_made_to(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<Self>> {
        let mut quotes = Vec::new();
        let mut after = None;
        loop {
            let page =
                tx.scan::<Self>(&Key::table(Table::Offers), after.as_ref(), STEP_WRITES_MAX)?;
            let Some((last, _)) = page.last() else {
                return Ok(quotes);
            };
            after = Some(last.clone());
            for (_, own) in page {
                if let Audience::Peer { relationship, .. } = own.audience
                    && relationship == peer
                {
                    quotes.push(own);
                }
            }
        }
    }

    /// Deletes the offer, whether it has ended or not, and schedules the key rotation that makes
    /// the deleted row unrecoverable.
    pub(super) fn erase(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.remove(tx)?;
        Job::schedule_reseal(tx, Self::key(self.id).bucket())
    }

    /// Deletes the offer and its index rows, except those of the customers who chose it.
    fn remove(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for id in &self.post_ids {
            tx.delete(&OfferIndex::Posts.key().join(id.as_bytes()));
        }
        if let Audience::Stranger { quote_request } = self.audience {
            tx.delete(
                &OfferIndex::Quotes
                    .key()
                    .join(quote_request.as_bytes())
                    .join(self.id.as_bytes()),
            );
        }

        tx.delete(&OfferIndex::Unposted.key().join(self.id.as_bytes()));
        tx.delete(&issued_key(self.offer.issued));
        tx.delete(&Self::key(self.id));
        SellerRow::update(tx, |shop| {
            shop.stored_count = shop.stored_count.saturating_sub(1)
        })
    }
}
