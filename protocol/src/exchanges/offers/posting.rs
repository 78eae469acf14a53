//! A company's offers at markets: signing them, and what still has to be posted where.

use allod_crypto::{SecretKey, XWingSecret};
use serde::{Deserialize, Serialize};

use super::own::{
    Audience, Destination, OfferIndex, OutgoingPost, OwnOffer, SellerRow, Signing, Target,
};
use crate::{
    model::{
        codec::Coded,
        relay::{Area, MailboxAddress, MailboxSecret, OfferId, RelayAccess, RelayUrl},
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{
        domain::{self, DomainClaim, ManageDomain},
        relays::{self, Relay},
    },
    step::{
        secret::StoredKey,
        shard,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{
        header::Hash,
        offer::Offer,
        post::{Inbox, Post, SellerSignature, SignedOffer, Withdrawal},
    },
};

/// The shard that works at markets for its company. It is the one that has the keys and mailboxes
/// from before a move.
pub const SELLING_SHARD: u8 = 0;
/// The most offers whose postings one call lists.
const OFFERS_AT_ONCE: usize = 100;

/// The relays at whose markets we sell something. A relay that we only use to be reached gets no
/// offers.
///
/// Of a company's shards only the first sells there, so that an offer is posted once and its
/// choices have one reader.
fn selling_relays(tx: &Tx<'_>) -> StoreResult<Vec<Relay>> {
    let mut own_relays = relays::load_with_logins(tx)?;
    let is_seller = shard::load_number(tx)?.is_none_or(|number| number == SELLING_SHARD);
    own_relays.retain(|relay| is_seller && !relay.sells.is_empty());
    Ok(own_relays)
}

/// Signs `parts` of a post with our domain's key. `signed_as` is the label that separates the
/// signatures of different kinds of post. Returns `None` if we have no domain.
pub(super) fn sign_as_seller(
    tx: &Tx<'_>,
    signed_as: &'static str,
    parts: &impl Serialize,
) -> StoreResult<Option<SellerSignature>> {
    let signed = domain::sign(tx, signed_as, |domain| {
        SellerSignature::statement(domain, parts)
    })?;
    Ok(
        signed.map(|(DomainClaim { domain, key }, signature)| SellerSignature {
            domain,
            key,
            signature,
        }),
    )
}

/// Signs an offer together with our inbox: the public key and the mailboxes to which buyers send
/// their choice. The inbox's secrets are created on first use. For a quote, `quote_request` is the
/// hash of the quote request.
///
/// Returns `None` without a domain, or without a market at which we sell.
pub(super) fn sign_offer(
    tx: &mut Tx<'_>,
    offer: Offer,
    quote_request: Option<Hash>,
) -> StoreResult<Option<SignedOffer>> {
    let relays = selling_relays(tx)?;
    if relays.is_empty() {
        return Ok(None);
    }

    let mut random_key = || StoredKey::from_key(&SecretKey::random(tx.rng));
    let new_secrets = (random_key(), random_key());
    let inbox = SellerRow::update(tx, |shop| {
        let (receiver, seed) = shop.secrets.get_or_insert(new_secrets);
        let address = |relay: Relay| MailboxAddress {
            name: MailboxSecret::derive(&seed.key(), &relay.url).name(),
            relay: relay.url,
        };
        let receiver = XWingSecret::from_bytes(receiver.bytes()).public().to_vec();
        Inbox {
            receiver,
            mailboxes: relays.into_iter().map(address).collect(),
        }
    })?;
    let seller = sign_as_seller(
        tx,
        SignedOffer::SIGNATURE_DOMAIN,
        &(&offer, &inbox, &quote_request),
    )?;

    Ok(seller.map(|seller| SignedOffer {
        offer,
        inbox,
        quote_request,
        seller,
    }))
}

/// The countries of an offer's areas, sorted and without duplicates.
fn countries_of(offer: &Offer) -> Vec<Area> {
    let mut countries: Vec<Area> = offer.areas.iter().map(Area::country).collect();
    countries.compact_sort();
    countries.dedup();
    countries
}

/// The offer's board in each of these countries, at each of these markets.
fn board_destinations(relays: &[RelayUrl], offer: &Offer, countries: &[Area]) -> Vec<Destination> {
    let mut destinations = Vec::new();
    for relay in relays {
        for country in countries {
            destinations.push(Destination {
                relay: relay.clone(),
                to: Target::Board(offer.category, country.clone()),
                is_posted: false,
            });
        }
    }
    destinations
}

/// Signs a standing offer for our present domain and markets. Each signed form is issued later than
/// the one before, so that it replaces it. The caller saves the offer.
pub(super) fn sign_standing(tx: &mut Tx<'_>, own: &mut OwnOffer) -> StoreResult<()> {
    let issued = if own.post_ids.is_empty() {
        own.offer.issued
    } else {
        SellerRow::next_issue_time(tx)?
    };
    sign_with_issue_time(tx, own, issued)
}

/// Replaces a standing offer's signed form by one that is issued at `issued`. It has none
/// afterwards if we cannot sign.
pub(super) fn sign_with_issue_time(
    tx: &mut Tx<'_>,
    own: &mut OwnOffer,
    issued: Timestamp,
) -> StoreResult<()> {
    let offer = Offer {
        issued,
        ..own.offer.clone()
    };
    let signed = sign_offer(tx, offer, None)?;
    withdraw_from_left_markets(tx, own)?;
    own.signed = None;
    own.outgoing = None;
    let Some(signed) = signed else { return Ok(()) };

    let relays: Vec<RelayUrl> = signed
        .inbox
        .mailboxes
        .iter()
        .map(|address| address.relay.clone())
        .collect();
    let by = DomainClaim {
        domain: signed.seller.domain.clone(),
        key: signed.seller.key,
    };
    let destinations = board_destinations(&relays, &own.offer, &countries_of(&own.offer));
    own.note_post(tx, signed.id());
    own.signed = Some(Signing { issued, by, relays });
    own.outgoing = Some(OutgoingPost {
        post: Post::Offer(Box::new(signed)).encode(),
        until: own.offer.until,
        destinations,
    });
    Ok(())
}

/// Replaces a standing offer's pending post with a signed withdrawal. The caller saves the offer.
///
/// `next` is the offer that replaces it. Boards that get `next` need no withdrawal, unless `next`
/// expires earlier.
pub(super) fn withdraw(
    tx: &mut Tx<'_>,
    own: &mut OwnOffer,
    next: Option<&OwnOffer>,
) -> StoreResult<()> {
    withdraw_from_left_markets(tx, own)?;
    own.outgoing = None;
    let Some(Signing { issued, relays, .. }) = own.signed.take() else {
        return Ok(());
    };

    let successor = next.filter(|next| {
        next.signed.is_some()
            && next.offer.category == own.offer.category
            && next.offer.until >= own.offer.until
    });
    let replaced = successor.map_or_else(Vec::new, |successor| countries_of(&successor.offer));
    let mut countries = countries_of(&own.offer);
    countries.retain(|country| !replaced.contains(country));

    own.outgoing = sign_withdrawal(tx, &own.offer, issued, countries, &relays)?;
    Ok(())
}

/// Signs the withdrawal of the form of an offer that was issued `at` that time, for its boards in
/// these countries at these markets. `None` if there are no such boards, or we have no domain.
fn sign_withdrawal(
    tx: &Tx<'_>,
    offer: &Offer,
    at: Timestamp,
    countries: Vec<Area>,
    relays: &[RelayUrl],
) -> StoreResult<Option<OutgoingPost>> {
    let destinations = board_destinations(relays, offer, &countries);
    if destinations.is_empty() {
        return Ok(None);
    }
    let parts = (&offer.name, offer.category, &countries, at, offer.until);
    let Some(seller) = sign_as_seller(tx, Withdrawal::SIGNATURE_DOMAIN, &parts)? else {
        return Ok(None);
    };

    let withdrawal = Withdrawal {
        name: offer.name.clone(),
        category: offer.category,
        countries,
        at,
        until: offer.until,
        seller,
    };
    Ok(Some(OutgoingPost {
        post: Post::Withdrawal(withdrawal).encode(),
        until: offer.until,
        destinations,
    }))
}

/// The withdrawal of an offer from the markets where we have stopped selling. It has a row of its
/// own, since the offer goes on elsewhere.
#[derive(Serialize, Deserialize)]
struct LeftMarkets {
    offer: OfferId,
    withdrawal: OutgoingPost,
}

impl Coded for LeftMarkets {}

impl LeftMarkets {
    fn prefix(offer: OfferId) -> Key {
        OfferIndex::LeftMarkets.key().join(offer.as_bytes())
    }

    /// Lists what is to be posted for all of them, and deletes those that have nothing left.
    fn list_postings(tx: &mut Tx<'_>) -> StoreResult<Vec<Posting>> {
        let mut all = Vec::new();
        for (key, left) in tx.scan_all::<Self>(&OfferIndex::LeftMarkets.key())? {
            let postings = withdrawal_postings(tx, left.offer, &left.withdrawal)?;
            if postings.is_empty() {
                tx.delete(&key);
            }
            all.extend(postings);
        }
        Ok(all)
    }
}

/// Withdraws a standing offer's signed form from the markets where we have stopped selling, and
/// takes those out of the form's list. A later form outranks this withdrawal, also at a market that
/// is linked with one of those.
fn withdraw_from_left_markets(tx: &mut Tx<'_>, own: &mut OwnOffer) -> StoreResult<()> {
    let Some(signed) = &mut own.signed else {
        return Ok(());
    };

    let selling = selling_relays(tx)?;
    let is_left = |url: &mut RelayUrl| selling.iter().all(|relay| relay.url != *url);
    let left = Vec::from_iter(signed.relays.extract_if(.., is_left));
    let countries = countries_of(&own.offer);
    if let Some(withdrawal) = sign_withdrawal(tx, &own.offer, signed.issued, countries, &left)? {
        let key = LeftMarkets::prefix(own.id).join(&signed.issued.as_millis().to_be_bytes());
        let offer = own.id;
        tx.put(&key, &LeftMarkets { offer, withdrawal });
    }
    Ok(())
}

/// An offer, a quote or a withdrawal that a relay does not have yet.
#[derive(Clone, Debug)]
pub struct Posting {
    /// The offer that it is about.
    pub offer: OfferId,
    /// The relay that gets it.
    pub relay: RelayAccess,
    /// The board or mailbox there.
    pub to: Target,
    /// The encoded post.
    pub post: Vec<u8>,
}

/// Lists what is to be posted, for up to a hundred offers after this one, and gives the next
/// cursor. Standing offers are first signed anew if our domain or our markets have changed.
#[derive(Debug, Default)]
pub struct ListPostings(pub Option<OfferId>);

impl Task for ListPostings {
    type Output = (Vec<Posting>, Option<OfferId>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        sign_outdated_standing(tx)?;

        let own_relays = relays::load_with_logins(tx)?;
        let after = self
            .0
            .map(|id| OfferIndex::Unposted.key().join(id.as_bytes()));
        let page = OwnOffer::load_from_index(
            tx,
            &OfferIndex::Unposted.key(),
            after.as_ref(),
            OFFERS_AT_ONCE,
        )?;
        let mut postings = Vec::new();
        for own in &page {
            postings.extend(pending_postings(tx, own, &own_relays)?);
        }
        if after.is_none() {
            postings.extend(LeftMarkets::list_postings(tx)?);
        }
        Ok((postings, page.get(OFFERS_AT_ONCE - 1).map(|last| last.id)))
    }
}

/// Signs the standing offers again whose signed form is not for our present domain and markets.
fn sign_outdated_standing(tx: &mut Tx<'_>) -> StepResult<()> {
    let claim = ManageDomain::Show.run(tx)?;
    let urls: Vec<RelayUrl> = selling_relays(tx)?
        .into_iter()
        .map(|relay| relay.url)
        .collect();
    let expected = match &claim {
        Some(claim) if !urls.is_empty() => Some((claim, &urls)),
        _ => None,
    };

    for mut own in OwnOffer::load_standing(tx)? {
        let actual = own
            .signed
            .as_ref()
            .map(|signed| (&signed.by, &signed.relays));
        if actual != expected {
            sign_standing(tx, &mut own)?;
            own.save(tx);
        }
    }
    Ok(())
}

/// Lists what is to be posted for one offer.
#[derive(Debug)]
pub struct ListPostingsOf(pub OfferId);

impl Task for ListPostingsOf {
    type Output = Vec<Posting>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Posting>> {
        let own_relays = relays::load_with_logins(tx)?;
        match OwnOffer::find(tx, self.0)? {
            Some(own) => Ok(pending_postings(tx, &own, &own_relays)?),
            None => Ok(Vec::new()),
        }
    }
}

/// What is still to be posted for one offer.
fn pending_postings(
    tx: &Tx<'_>,
    own: &OwnOffer,
    own_relays: &[Relay],
) -> StoreResult<Vec<Posting>> {
    let Some(outgoing) = own
        .outgoing
        .as_ref()
        .filter(|outgoing| tx.wall() < outgoing.until)
    else {
        return Ok(Vec::new());
    };
    if own.ended.is_some() && matches!(own.audience, Audience::Everybody) {
        return withdrawal_postings(tx, own.id, outgoing);
    }

    let mut postings = Vec::new();
    for destination in &outgoing.destinations {
        // A quote goes to the relays that its quote request names. The boards of a relay that was
        // removed get no more offers.
        let is_quote = matches!(destination.to, Target::Mailbox(_));
        let is_own_relay = own_relays
            .iter()
            .any(|relay| relay.url == destination.relay);
        if !destination.is_posted && (is_quote || is_own_relay) {
            postings.push(Posting {
                offer: own.id,
                relay: relays::access_for(own_relays, &destination.relay),
                to: destination.to.clone(),
                post: outgoing.post.clone(),
            });
        }
    }
    Ok(postings)
}

/// What is still to be posted of a withdrawal. It also goes to a relay that was removed.
fn withdrawal_postings(
    tx: &Tx<'_>,
    offer: OfferId,
    withdrawal: &OutgoingPost,
) -> StoreResult<Vec<Posting>> {
    let mut postings = Vec::new();
    for destination in &withdrawal.destinations {
        if !destination.is_posted
            && tx.wall() < withdrawal.until
            && let Some(relay) = relays::present_or_former_access(tx, &destination.relay)?
        {
            postings.push(Posting {
                offer,
                relay,
                to: destination.to.clone(),
                post: withdrawal.post.clone(),
            });
        }
    }
    Ok(postings)
}

/// What a relay answered to a posting. A report that comes too late changes nothing.
#[derive(Debug)]
pub enum RecordPostResult {
    /// The relay has stored it.
    Stored(Posting),
    /// It will never take it, for example since the quote request has ended. It is not tried there
    /// again.
    Refused(Posting),
}

impl RecordPostResult {
    /// Records the answer in `outgoing`, and returns whether it is about that post.
    fn apply(&self, outgoing: &mut OutgoingPost) -> bool {
        let (Self::Stored(posting) | Self::Refused(posting)) = self;
        if outgoing.post != posting.post {
            return false;
        }

        let is_target = |destination: &Destination| {
            destination.relay == posting.relay.url && destination.to == posting.to
        };
        match self {
            Self::Stored(_) => {
                for destination in &mut outgoing.destinations {
                    destination.is_posted |= is_target(destination);
                }
            }
            Self::Refused(_) => outgoing
                .destinations
                .retain(|destination| !is_target(destination)),
        }
        true
    }
}

impl Task for RecordPostResult {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let (Self::Stored(posting) | Self::Refused(posting)) = &self;
        for (key, mut left) in tx.scan_all::<LeftMarkets>(&LeftMarkets::prefix(posting.offer))? {
            if self.apply(&mut left.withdrawal) {
                tx.put(&key, &left);
            }
        }

        if let Some(mut own) = OwnOffer::find(tx, posting.offer)?
            && let Some(outgoing) = &mut own.outgoing
            && self.apply(outgoing)
        {
            own.save(tx);
        }
        Ok(())
    }
}

/// Has the standing offers and the newest hundred others posted again at a relay that lost what it
/// had.
#[derive(Debug)]
pub struct PostAgain(pub RelayUrl);

impl Task for PostAgain {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let mut offers = OwnOffer::load_standing(tx)?;
        offers.extend(OwnOffer::issued_before(tx, None, OFFERS_AT_ONCE)?);

        for mut own in offers {
            let mut is_changed = false;
            for destination in own
                .outgoing
                .iter_mut()
                .flat_map(|outgoing| &mut outgoing.destinations)
            {
                if destination.relay == self.0 && destination.is_posted {
                    destination.is_posted = false;
                    is_changed = true;
                }
            }

            if is_changed {
                own.save(tx);
            }
        }
        Ok(())
    }
}

/// Lists the mailboxes in which choices arrive: one at each relay where we sell, and none before
/// the first signed offer. They are to be opened before an offer is posted.
#[derive(Debug)]
pub struct ListChoiceMailboxes;

impl Task for ListChoiceMailboxes {
    type Output = Vec<(RelayAccess, MailboxSecret)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Some((_, seed)) = SellerRow::load_or_default(tx)?.secrets else {
            return Ok(Vec::new());
        };
        Ok(selling_relays(tx)?
            .iter()
            .map(|relay| {
                (
                    relay.access(),
                    MailboxSecret::derive(&seed.key(), &relay.url),
                )
            })
            .collect())
    }
}
