//! A person who follows a company's standing offers, and the entries that bring and withdraw
//! offers.
//!
//! The company notes which offers each follower has, and sends the difference. So the job that
//! updates all followers can restart at any time, and one who was left out catches up at the next
//! connection.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use serde::{Deserialize, Serialize};

use super::{
    entries::{Followed, Offered, Withdrawn},
    own::{OwnOffer, STANDING_MAX},
    peer_quote_request::PeerQuoteRequest,
};
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{QUOTES_PER_SELLER_MAX, STEP_MAX_BYTES},
        refusal::Refusal,
        relay::{Category, OfferId},
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        case::{Case, CaseTable},
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        subject, watch_event,
    },
    step::{
        command::{EventKind, PeerState},
        job::Job,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::statement::OpenCase,
};

/// A relationship has one following at most, and this is its id.
const FOLLOWING_ID: OfferId = OfferId::from_bytes([0; 16]);
/// The most followers that one step updates. Each costs a few signatures.
const FOLLOWERS_PER_STEP: usize = 50;
/// How many changes of a customer's subscription are answered in one day. Further ones wait until
/// that day is over, since each small entry can make the company send all its offers.
const CHANGES_MAX: u8 = 8;
const DAY: Duration = Duration::from_secs(86_400);

/// A person's subscription to a company's standing offers, as either side stores it. It is created
/// when the person first follows a category, and deleted when they stop or the relationship is
/// closed.
#[derive(Debug, Serialize, Deserialize)]
pub struct Following {
    pub(crate) relationship: RelationshipId,
    /// Whether we are the person who follows.
    is_ours: bool,
    /// Empty only at a company, which retains the row for a day after the customer stopped.
    pub(crate) categories: Vec<Category>,
    /// At the company: the offers that the customer was sent.
    sent_offers: Vec<(OfferId, Category)>,
    /// At the company: how often the customer changed the subscription, and when that count is
    /// reset.
    changes: Option<(u8, Timestamp)>,
}

impl Coded for Following {}

/// The prefix of the standing offers that we have received from a company.
fn received_offers_key(peer: RelationshipId) -> Key {
    Key::table(Table::FollowedOffers).join(peer.as_bytes())
}

impl Following {
    /// An empty subscription, as the person who follows stores it.
    fn outgoing(relationship: RelationshipId) -> Self {
        Self {
            is_ours: true,
            ..Self::incoming(relationship)
        }
    }

    /// An empty subscription, as the company stores it.
    fn incoming(relationship: RelationshipId) -> Self {
        Self {
            relationship,
            is_ours: false,
            categories: Vec::new(),
            sent_offers: Vec::new(),
            changes: None,
        }
    }

    /// Notifies a company of what we follow from now on, and drops its other offers.
    pub(crate) fn set_categories(
        tx: &mut Tx<'_>,
        peer: &Relationship,
        categories: Vec<Category>,
    ) -> StepResult<()> {
        let row = Self::find(tx, peer.id, FOLLOWING_ID)?.unwrap_or_else(|| Self::outgoing(peer.id));
        if !row.is_ours || row.categories == categories {
            return Ok(());
        }

        let body = Followed {
            categories: categories.clone(),
        };
        let appended = log::append(tx, peer, &body, None);
        if categories.is_empty() {
            // A company must not keep the user following by claiming that it can't read this.
            ignore_peer_too_old(appended)?;
        } else {
            appended?;
        }

        for (key, held) in tx.scan_all::<Offered>(&received_offers_key(peer.id))? {
            if !categories.contains(&held.offer.category) {
                tx.delete(&key);
            }
        }
        if categories.is_empty() {
            return Ok(row.remove(tx)?);
        }

        Self { categories, ..row }.save(tx);
        Ok(())
    }

    /// The standing offers that we hold of one company or of all, without those that have expired.
    pub(crate) fn received_offers(
        tx: &Tx<'_>,
        company: Option<RelationshipId>,
    ) -> StoreResult<Vec<(RelationshipId, Offered)>> {
        let rows = tx.scan_all::<Offered>(
            &company.map_or(Key::table(Table::FollowedOffers), received_offers_key),
        )?;
        let valid = rows
            .into_iter()
            .filter(|(_, held)| tx.wall() < held.offer.until);
        Ok(valid
            .map(|(key, held)| (key.first_id().into(), held))
            .collect())
    }

    fn row_key(peer: RelationshipId) -> Key {
        Self::key_prefix(CaseTable::Open)
            .join(peer.as_bytes())
            .join(FOLLOWING_ID.as_bytes())
    }

    /// Deletes the row, and the offers that were received under it.
    pub(super) fn remove(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        tx.delete(&Self::row_key(self.relationship));
        tx.delete_all(&received_offers_key(self.relationship))
    }

    /// Brings a subscriber up to date: sends the `standing` offers in their categories that they
    /// lack, and withdraws those that they were sent and should no longer have. Does nothing if the
    /// subscription is our own, or changed too often today.
    fn sync_follower(
        mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        standing: &[OwnOffer],
    ) -> StepResult<()> {
        let changes_too_often = self.changes.is_some_and(|(count, _)| count > CHANGES_MAX);
        // Shards of an earlier version may have passed the limit together, and a follower takes no
        // more than that.
        let followed = standing
            .iter()
            .filter(|own| self.categories.contains(&own.offer.category));
        let offers: Vec<&OwnOffer> = followed.take(STANDING_MAX).collect();
        let offer_ids: Vec<_> = offers
            .iter()
            .map(|own| (own.id, own.offer.category))
            .collect();

        if self.is_ours
            || changes_too_often
            || offer_ids == self.sent_offers
            || !matches!(peer.state, PeerState::Paired | PeerState::Restored)
        {
            return Ok(());
        }

        for (offer, _) in self
            .sent_offers
            .iter()
            .filter(|sent| !offer_ids.contains(sent))
        {
            ignore_peer_too_old(log::append(tx, peer, &Withdrawn { offer: *offer }, None))?;
        }

        for own in offers
            .iter()
            .filter(|own| self.sent_offers.iter().all(|(id, _)| *id != own.id))
        {
            let body = Offered {
                id: own.id,
                quote_request: None,
                takes_quote_request_terms: false,
                offer: own.offer.clone(),
            };
            ignore_peer_too_old(log::append(tx, peer, &body, None))?;
        }

        self.sent_offers = offer_ids;
        self.save(tx);
        Ok(())
    }
}

/// Sends and withdraws standing offers until this peer has the current ones, if it subscribes to
/// them.
pub(crate) fn catch_up(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    let Some(row) = Following::find(tx, peer.id, FOLLOWING_ID)?.filter(|row| !row.is_ours) else {
        return Ok(());
    };
    let standing = OwnOffer::load_standing(tx)?;
    row.sync_follower(tx, peer, &standing)
}

/// Starts or restarts the job that updates all followers.
pub(super) fn schedule_follower_sync(tx: &mut Tx<'_>) {
    tx.put(
        &Key::job([Table::Offers.byte(); 16]),
        &Job::NotifyFollowers { after: None },
    );
    tx.note_job();
}

/// Runs one step of the job that sends changes of the standing offers to all followers. Returns the
/// last follower that it handled, as the next step's `after`, or `None` if none was left.
pub(crate) fn sync_followers_step(
    tx: &mut Tx<'_>,
    after: Option<RelationshipId>,
) -> StepResult<Option<RelationshipId>> {
    let standing = OwnOffer::load_standing(tx)?;
    let after = after.map(Following::row_key);
    let mut last = None;
    for (_, row) in tx.scan::<Following>(
        &Following::key_prefix(CaseTable::Open),
        after.as_ref(),
        FOLLOWERS_PER_STEP,
    )? {
        let peer = Relationship::load(tx, row.relationship)?;
        row.sync_follower(tx, &peer, &standing)?;
        last = Some(peer.id);
        let (_, written_bytes) = tx.write_totals();
        if written_bytes > STEP_MAX_BYTES / 2 {
            break;
        }
    }
    Ok(last)
}

/// Whether a peer has acknowledged every entry of ours.
pub(super) fn has_acknowledged_all(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    log::load_own(tx, peer).map(|own| !own.has_unacknowledged())
}

/// Who follows a company's offers, in numbers.
#[derive(Clone, Debug, Default)]
pub struct FollowerCounts {
    /// How many follow any category.
    pub total: u64,
    /// How many follow each category.
    pub by_category: BTreeMap<Category, u64>,
    /// The standing offers that some follower is known to have.
    pub received: BTreeSet<OfferId>,
    /// The standing offers that were sent to some follower, and whose withdrawal was not.
    pub sent: BTreeSet<OfferId>,
    /// The categories in which some follower may not have acknowledged all our offers and
    /// withdrawals.
    pub behind: BTreeSet<Category>,
}

/// Counts up to 10,000 followers.
#[derive(Debug)]
pub struct CountFollowers;

impl Task for CountFollowers {
    type Output = FollowerCounts;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<FollowerCounts> {
        const COUNTED_MAX: usize = 10_000;
        /// The followers whose logs are looked at. All further ones count as behind.
        const CHECKED_MAX: u64 = 500;
        let mut counts = FollowerCounts::default();
        for (_, row) in
            tx.scan::<Following>(&Following::key_prefix(CaseTable::Open), None, COUNTED_MAX)?
        {
            if row.is_ours || row.categories.is_empty() {
                continue;
            }

            counts.total += 1;
            for category in &row.categories {
                *counts.by_category.entry(*category).or_default() += 1;
            }
            counts.sent.extend(row.sent_offers.iter().map(|(id, _)| id));
            if counts.total <= CHECKED_MAX
                && has_acknowledged_all(tx, &Relationship::load(tx, row.relationship)?)?
            {
                counts
                    .received
                    .extend(row.sent_offers.iter().map(|(id, _)| id));
            } else {
                counts.behind.extend(row.categories);
            }
        }
        Ok(counts)
    }
}

impl Case for Following {
    type Id = OfferId;
    const TYPE: u16 = 8;
    const OUTLIVES_RELATIONSHIP: bool = false;

    fn key(&self) -> (RelationshipId, OfferId) {
        (self.relationship, FOLLOWING_ID)
    }

    /// People see no id of it.
    fn set_shown_id(&mut self, _: OfferId) {}

    fn is_ours(&self) -> bool {
        self.is_ours
    }

    fn is_over(&self) -> bool {
        false
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchOffer { id: id.to_owned() }
    }

    fn deadline(&self) -> Option<Timestamp> {
        self.changes.map(|(_, until)| until)
    }

    /// Resets the daily count of changes, and sends the offers that the limit held back. The row of
    /// a customer who has unsubscribed is deleted instead.
    fn on_deadline(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.categories.is_empty() {
            return Ok(self.remove(tx)?);
        }
        Self {
            changes: None,
            ..self
        }
        .save(tx);
        catch_up(tx, peer)
    }

    /// The followed categories, for the statement after a restore. The second number is unused.
    fn stated_state(&self) -> Vec<(u16, u32)> {
        self.categories
            .iter()
            .map(|category| (*category as u16, 0))
            .collect()
    }

    /// After a restore, both sides delete the subscription, and the user's side subscribes again. A
    /// restored user retains only the categories that the company still lists, since they may have
    /// unsubscribed since the backup.
    fn reconcile(
        self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let is_listed = |category: &Category| {
            theirs.is_some_and(|open| open.state.contains(&(*category as u16, 0)))
        };
        let mut categories = self.categories.clone();
        categories.retain(|category| {
            self.is_ours && (peer.state == PeerState::Paired || is_listed(category))
        });
        self.remove(tx)?;
        if peer.state == PeerState::Closed {
            Ok(())
        } else {
            Self::set_categories(tx, peer, categories)
        }
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        self.categories == theirs.categories
    }
}

impl EntryHandler for Followed {
    type Row = Following;
    const LINES: LogMessages = &[("log-followed", &[]), ("log-unfollowed", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Following>> {
        let row = Following::find(tx, peer.id, FOLLOWING_ID)?
            .unwrap_or_else(|| Following::incoming(peer.id));
        Ok(subject::is_company(tx)?.then_some(row))
    }

    /// Stores a customer's new list of categories, counts the change towards the daily limit, and
    /// sends the offers that they lack.
    fn apply(
        entry: &Authorized<Self>,
        mut row: Following,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        row.categories.clone_from(&entry.body().categories);
        // The customer's node has itself dropped the offers of the other categories.
        row.sent_offers
            .retain(|(_, category)| row.categories.contains(category));
        let (count, until) = row.changes.unwrap_or((0, tx.wall().after(DAY)));
        row.changes = Some((count.saturating_add(1), until));
        row.save(tx);
        catch_up(tx, peer)
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(if self.categories.is_empty() {
            "log-unfollowed"
        } else {
            "log-followed"
        }))
    }
}

impl EntryHandler for Offered {
    /// The quote request that it answers.
    type Row = Option<PeerQuoteRequest>;
    const LINES: LogMessages = &[("log-offered", &["name"]), ("log-quoted", &["name"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    /// Accepts only what the user asked for, within the limits: a quote for an open quote request
    /// of ours, or a standing offer in a category that we follow. Returns
    /// `Some(Some(quote_request))` for a quote, and `Some(None)` for a standing offer.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let category = self.offer.category;
        if let Some(id) = self.quote_request {
            let accepts_quote = |quote_request: &PeerQuoteRequest| {
                quote_request.quotes.len() < QUOTES_PER_SELLER_MAX
                    && quote_request.quotes.iter().all(|quote| quote.id != self.id)
            };
            let quote_request = PeerQuoteRequest::find(tx, peer.id, id)?;
            return Ok(quote_request
                .filter(|quote_request| {
                    quote_request.is_ours()
                        && quote_request.need.category == category
                        && accepts_quote(quote_request)
                })
                .map(Some));
        }

        let follows = Following::find(tx, peer.id, FOLLOWING_ID)?
            .is_some_and(|row| row.is_ours && row.categories.contains(&category));
        let is_accepted =
            follows && tx.count_up_to(&received_offers_key(peer.id), STANDING_MAX)? < STANDING_MAX;
        Ok(is_accepted.then_some(None))
    }

    fn apply(
        entry: &Authorized<Self>,
        quote_request: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        match quote_request {
            Some(mut quote_request) => {
                quote_request.quotes.push(entry.body().clone());
                quote_request.save(tx);
            }
            None => tx.put(
                &received_offers_key(peer.id).join(entry.body().id.as_bytes()),
                entry.body(),
            ),
        }

        watch_event::emit_for_peer(tx, peer, EventKind::Offer);
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let line = match self.quote_request {
            Some(_) => LogLine::new("log-quoted"),
            None => LogLine::new("log-offered"),
        };
        Ok(line.fact("name", &self.offer.name))
    }
}

impl EntryHandler for Withdrawn {
    /// The quote request that it answers, if it is a quote.
    type Row = Option<PeerQuoteRequest>;
    const LINES: LogMessages = &[("log-offer-withdrawn", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Accepts the withdrawal of an offer that we have from this peer. Returns
    /// `Some(Some(quote_request))` for a quote, and `Some(None)` for a standing offer.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        if tx.has(&received_offers_key(peer.id).join(self.offer.as_bytes()))? {
            return Ok(Some(None));
        }
        let has_quote = |quote_request: &PeerQuoteRequest| {
            quote_request.is_ours()
                && quote_request
                    .quotes
                    .iter()
                    .any(|quote| quote.id == self.offer)
        };
        Ok(PeerQuoteRequest::load_open_with(tx, peer.id)?
            .into_iter()
            .find(has_quote)
            .map(Some))
    }

    fn apply(
        entry: &Authorized<Self>,
        quote_request: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let id = entry.body().offer;
        match quote_request {
            Some(mut quote_request) => {
                quote_request.quotes.retain(|quote| quote.id != id);
                quote_request.save(tx);
            }
            None => tx.delete(&received_offers_key(peer.id).join(id.as_bytes())),
        }
        watch_event::emit_for_peer(tx, peer, EventKind::OfferWithdrawn);
        Ok(())
    }
}
