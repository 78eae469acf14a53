//! A company's offers: standing ones for boards and followers, and quotes for single quote requests
//! (`docs/protocol/offers.md` §24).
//!
//! The node does all HTTP. It asks [`ListPostings`] what to post and answers with
//! [`RecordPostResult`], and it reads the mailboxes of [`ListChoiceMailboxes`] and passes what they
//! hold to [`crate::step::command::TakeChoice`]. The quote requests of boards stay in its memory.
//! The cases that both sides store, a quote request at a company and a following, are here too.

mod choosing;
mod entries;
mod following;
mod own;
mod peer_quote_request;
mod personal_data;
mod posting;
mod quoting;
mod standing;

pub(crate) use choosing::open_choice;
pub use entries::{
    Chosen, Followed, Offered, QuoteRequestEnded, QuoteRequestPayload, QuoteRequestSent, Withdrawn,
};
pub use following::{CountFollowers, FollowerCounts, Following};
pub(crate) use following::{catch_up, sync_followers_step};
use own::{Audience, OwnOffer, SellerRow};
pub use own::{Ending, STANDING_MAX, Target};
pub use peer_quote_request::PeerQuoteRequest;
pub(crate) use personal_data::{PersonalItem, end_erased};
pub use posting::{
    ListChoiceMailboxes, ListPostings, ListPostingsOf, PostAgain, Posting, RecordPostResult,
    SELLING_SHARD,
};
pub use quoting::{
    ListPeerQuoteRequests, ListQuotesFor, PeerQuoteRequestView, QuoteBoard, QuotePeer,
    ShowPeerQuoteRequest,
};

use crate::{
    model::{
        id::RelationshipId,
        lookup::Lookup,
        refusal::Refusal,
        relay::{OfferId, QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    peer::{case::Case, log, relationship::Relationship},
    sharing::terms,
    step::{
        command::{Listing, Page},
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::offer::Offer,
};

/// The most people who are named in one view.
const CHOSEN_SHOWN_MAX: usize = 1_000;

/// An offer as its seller sees it.
#[derive(Clone, Debug)]
pub struct OwnOfferView {
    /// Our own id for it.
    pub id: OfferId,
    /// What is offered.
    pub offer: Offer,
    /// The quote request that it answers, if it is a quote.
    pub quote_request: Option<QuoteRequestId>,
    /// The customer whose quote request that is.
    pub peer: Option<String>,
    /// The relationship with that customer.
    pub person: Option<RelationshipId>,
    /// Whether that customer has acknowledged all that we sent them, and so this quote or its
    /// withdrawal.
    pub is_delivered: bool,
    /// Whether we sign that customer's terms when they choose it.
    pub takes_terms: bool,
    /// Why it can no longer be chosen.
    pub ended: Option<Ending>,
    /// The markets that it is posted to, each with whether it has received the current post. That
    /// is the offer, or its withdrawal once it was withdrawn.
    pub relays: Vec<(RelayUrl, bool)>,
    /// Up to a thousand of those who chose it, newest first.
    pub chosen_by: Vec<ChosenBy>,
}

/// Somebody who chose an offer. They may not have lent anything yet.
#[derive(Clone, Debug)]
pub struct ChosenBy {
    /// Their petname.
    pub peer: String,
    /// The relationship with them.
    pub person: RelationshipId,
    /// When their choice arrived.
    pub at: Timestamp,
}

/// Builds the seller's view of an offer or quote: whom it is for, how far it was delivered, and who
/// chose it.
fn to_view(tx: &Tx<'_>, own: OwnOffer) -> StoreResult<OwnOfferView> {
    let mut chosen_by = Vec::new();
    for (person, at) in own.chosen_by(tx, CHOSEN_SHOWN_MAX)? {
        if let Some(peer) = Relationship::find(tx, person)? {
            chosen_by.push(ChosenBy {
                peer: peer.petname,
                person,
                at,
            });
        }
    }
    chosen_by.sort_by_key(|chooser| std::cmp::Reverse(chooser.at));

    let (quote_request, peer) = match own.audience {
        Audience::Everybody => (None, None),
        Audience::Stranger { quote_request } => (Some(quote_request), None),
        Audience::Peer {
            relationship,
            shown,
            ..
        } => (Some(shown), Relationship::find(tx, relationship)?),
    };

    let is_delivered = match &peer {
        Some(peer) => following::has_acknowledged_all(tx, peer)?,
        None => false,
    };
    let relays = posted_by_relay(&own);
    let (person, peer) = peer.map(|peer| (peer.id, peer.petname)).unzip();
    let ended = own.ending(tx.wall());
    let takes_terms = matches!(own.audience, Audience::Peer { terms: Some(_), .. });
    Ok(OwnOfferView {
        id: own.id,
        ended,
        takes_terms,
        offer: own.offer,
        quote_request,
        peer,
        person,
        is_delivered,
        relays,
        chosen_by,
    })
}

fn to_views(tx: &Tx<'_>, offers: Vec<OwnOffer>) -> StoreResult<Vec<OwnOfferView>> {
    offers.into_iter().map(|own| to_view(tx, own)).collect()
}

/// The markets that an offer's post is for, each with whether all its postings there are done.
fn posted_by_relay(own: &OwnOffer) -> Vec<(RelayUrl, bool)> {
    let mut relays: Vec<(RelayUrl, bool)> = Vec::new();
    for destination in own
        .outgoing
        .iter()
        .flat_map(|outgoing| &outgoing.destinations)
    {
        match relays
            .iter_mut()
            .find(|(relay, _)| *relay == destination.relay)
        {
            Some((_, is_posted)) => *is_posted &= destination.is_posted,
            None => relays.push((destination.relay.clone(), destination.is_posted)),
        }
    }
    relays
}

/// Publishes a standing offer to followers, and at the markets where we sell. It replaces the one
/// with the same name.
///
/// Here and for quotes the engine sets `issued`, and fills empty `terms` with the predefined sets
/// that the company accepts.
#[derive(Debug)]
pub struct PublishOffer(pub Offer);

impl Task for PublishOffer {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        if self.0.areas.is_empty() {
            return Err(Refusal::OfferWithoutArea {}.into());
        }

        let mut own = OwnOffer::create(tx, self.0, Audience::Everybody, Timestamp::default())?;
        let standing = OwnOffer::load_standing(tx)?;
        let is_full = standing.len() >= STANDING_MAX;
        let former = standing
            .into_iter()
            .find(|other| other.offer.name == own.offer.name);
        if former.is_none() && is_full {
            return Err(Refusal::TooManyOffers {
                most: STANDING_MAX as u64,
            }
            .into());
        }

        posting::sign_standing(tx, &mut own)?;
        standing::publish(tx, &own, former)?;
        Ok(to_view(tx, own)?)
    }
}

/// Ends an offer, and notifies those who have it. A stranger's quote stays in their mailbox, and
/// their choice of it is refused.
fn withdraw(tx: &mut Tx<'_>, mut own: OwnOffer) -> StepResult<OwnOffer> {
    own.ended = Some(Ending::Withdrawn);
    match own.audience {
        Audience::Everybody => return Ok(standing::retire(tx, own, Ending::Withdrawn, None)?),
        Audience::Stranger { .. } => own.outgoing = None,
        Audience::Peer {
            relationship,
            quote_request,
            ..
        } => {
            if let Some(mut quote_request) =
                PeerQuoteRequest::find(tx, relationship, quote_request)?
            {
                quote_request.quotes.retain(|quote| quote.id != own.id);
                quote_request.save(tx);
                let peer = Relationship::load(tx, relationship)?;
                log::append(tx, &peer, &Withdrawn { offer: own.id }, None)?;
            }
        }
    }

    own.save(tx);
    Ok(own)
}

/// Withdraws the offer or quote whose id begins like this. Withdrawing it again changes nothing.
#[derive(Debug)]
pub struct WithdrawOffer(pub String);

impl Task for WithdrawOffer {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        let own = OwnOffer::find_by_prefix(tx, &self.0)?;
        let own = if own.ending(tx.wall()).is_none() {
            withdraw(tx, own)?
        } else {
            own
        };
        Ok(to_view(tx, own)?)
    }
}

/// Shows one of our offers or quotes.
#[derive(Debug)]
pub struct ShowOffer(pub Lookup<OfferId>);

impl Task for ShowOffer {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        Ok(to_view(tx, OwnOffer::look_up(tx, &self.0)?)?)
    }
}

/// Lists offers and quotes, newest first. One that has ended is retained for a week, or for a year
/// if it was chosen.
#[derive(Debug)]
pub struct ListOffers(pub Page);

impl Task for ListOffers {
    type Output = Listing<OwnOfferView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<OwnOfferView>> {
        let Self(page) = self;
        let after = page
            .after
            .as_ref()
            .and_then(|cursor| cursor.parse().ok())
            .map(Timestamp::from_millis);
        let newest = OwnOffer::issued_before(tx, after, page.limit.saturating_add(1))?;

        let cursor_of = |own: &OwnOffer| own.offer.issued.as_millis().to_string();
        let Listing { items, next } = page.collect(newest.into_iter(), cursor_of);
        Ok(Listing {
            items: to_views(tx, items)?,
            next,
        })
    }
}

/// Lists the standing offers that can be chosen, oldest first. There are at most [`STANDING_MAX`].
#[derive(Debug)]
pub struct ListStandingOffers;

impl Task for ListStandingOffers {
    type Output = Vec<OwnOfferView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<OwnOfferView>> {
        Ok(to_views(tx, OwnOffer::load_standing(tx)?)?)
    }
}

/// Handles an offer's deadline: drops its post if that has expired, takes an expired offer off the
/// list of standing offers, and deletes the offer once its retention time is over.
pub(crate) fn handle_deadline(tx: &mut Tx<'_>, id: OfferId) -> StoreResult<()> {
    let Some(mut own) = OwnOffer::find(tx, id)? else {
        return Ok(());
    };

    let expired_post = own.outgoing.take_if(|outgoing| outgoing.until <= tx.wall());
    if expired_post.is_some() {
        own.save(tx);
    }
    if own.offer.until <= tx.wall() && SellerRow::load_or_default(tx)?.standing.contains(&id) {
        SellerRow::update(tx, |shop| shop.standing.retain(|other| *other != id))?;
        following::schedule_follower_sync(tx);
    }
    own.remove_when_due(tx)
}

/// Deletes the quote requests, the subscription to offers and our promise to sign terms of a
/// relationship that was closed.
pub(crate) fn handle_closed(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    terms::promised::delete(tx, peer.id)?;
    for quote_request in PeerQuoteRequest::load_open_with(tx, peer.id)? {
        quote_request.remove(tx)?;
    }
    for following in Following::load_open_with(tx, peer.id)? {
        following.remove(tx)?;
    }
    Ok(())
}
