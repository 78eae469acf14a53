//! The wishes that a company can answer, and its quotes for them.

use super::{
    Offered, OwnOfferView, PeerWish,
    own::{Audience, Destination, OfferIndex, OutgoingPost, OwnOffer, Target},
    posting, to_view, to_views,
};
use crate::{
    model::{
        id::RelationshipId,
        limits::QUOTES_PER_SELLER_MAX,
        refusal::Refusal,
        relay::{MailboxAddress, OfferId, WishId},
        time::Timestamp,
    },
    peer::{
        case::{Case, CaseTable},
        domain::ManageDomain,
        log,
        relationship::Relationship,
    },
    sharing::clauses::{
        are_same,
        sets::{self, BUILT_IN},
    },
    step::{
        command::{Listing, Page},
        table::Key,
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        extras::Clause,
        offer::Offer,
        post::{Need, Post, Quote, Wish},
    },
};

/// A customer's open wish.
#[derive(Clone, Debug)]
pub struct PeerWishView {
    /// The id that people see.
    pub id: WishId,
    /// The customer's petname.
    pub peer: String,
    /// The relationship with the customer.
    pub person: RelationshipId,
    /// When it arrived.
    pub arrived: Timestamp,
    /// What the customer wants.
    pub need: Need,
    /// The terms under which the customer would lend.
    pub terms: Vec<Clause>,
    /// Their code if they are a predefined set, such as `SD-BASE-DP` or `built-in`.
    pub terms_code: Option<String>,
    /// Whether they need no signature, or the company signs them by itself.
    pub accepts_terms: bool,
    /// Our quotes that the customer can choose.
    pub quotes: Vec<OfferId>,
    /// How many more quotes we may make.
    pub quotes_left: usize,
}

/// Builds the company's view of a customer's wish, with whether we accept its terms and how many
/// quotes we may still make.
fn wish_view(tx: &Tx<'_>, wish: PeerWish) -> StepResult<PeerWishView> {
    let terms_code = sets::code_of(&wish.terms);
    let is_accepted = sets::load_accepted(tx)?
        .iter()
        .any(|set| are_same(&set.clauses, &wish.terms));
    Ok(PeerWishView {
        id: wish.shown_id,
        peer: Relationship::load(tx, wish.relationship)?.petname,
        person: wish.relationship,
        arrived: wish.at,
        accepts_terms: is_accepted || terms_code.as_deref() == Some(BUILT_IN),
        terms_code,
        quotes: wish.quotes.iter().map(|quote| quote.id).collect(),
        quotes_left: QUOTES_PER_SELLER_MAX.saturating_sub(wish.quote_count.into()),
        need: wish.need,
        terms: wish.terms,
    })
}

/// Whether this is a customer's wish that has not expired.
fn is_open_incoming(tx: &Tx<'_>, wish: &PeerWish) -> bool {
    !wish.is_ours() && tx.wall() < wish.need.until()
}

/// Lists the open wishes of customers, grouped by customer. A page may be shorter than its limit
/// and still have a next.
#[derive(Debug)]
pub struct ListPeerWishes(pub Page);

impl Task for ListPeerWishes {
    type Output = Listing<PeerWishView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Self(page) = self;
        let prefix = PeerWish::key_prefix(CaseTable::Open);
        let after = page.after.as_deref().and_then(parse_cursor);
        let rows = tx.scan::<PeerWish>(&prefix, after.as_ref(), page.limit.saturating_add(1))?;

        let Listing { items, next } =
            page.collect(rows.into_iter().map(|(_, wish)| wish), cursor_of);
        let views = items
            .into_iter()
            .filter(|wish| is_open_incoming(tx, wish))
            .map(|wish| wish_view(tx, wish));
        Ok(Listing {
            items: views.collect::<Result<_, _>>()?,
            next,
        })
    }
}

fn cursor_of(wish: &PeerWish) -> String {
    let (peer, id) = wish.key();
    format!("{peer}.{id}")
}

/// The key of the wish that a cursor names.
fn parse_cursor(cursor: &str) -> Option<Key> {
    let (peer, wish) = cursor.split_once('.')?;
    let peer = RelationshipId::parse(peer)?;
    let wish = WishId::parse(wish)?;
    Some(
        PeerWish::key_prefix(CaseTable::Open)
            .join(peer.as_bytes())
            .join(wish.as_bytes()),
    )
}

/// Shows the customer's open wish whose id begins like this.
#[derive(Debug)]
pub struct ShowPeerWish(pub String);

impl Task for ShowPeerWish {
    type Output = PeerWishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PeerWishView> {
        let wish = PeerWish::find_by_prefix_where(tx, &self.0, |wish| is_open_incoming(tx, wish))?;
        wish_view(tx, wish)
    }
}

fn too_many_quotes() -> StepError {
    Refusal::TooManyQuotes {
        most: QUOTES_PER_SELLER_MAX as u64,
    }
    .into()
}

/// Answers a customer's wish. The offer gets the wish's category.
#[derive(Debug)]
pub struct QuotePeer {
    /// A prefix of the wish's id.
    pub wish: String,
    /// What is offered.
    pub offer: Offer,
    /// Promises to sign the customer's terms if they choose it, even if the company does not accept
    /// them from everybody.
    pub takes_terms: bool,
}

impl Task for QuotePeer {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        let mut wish =
            PeerWish::find_by_prefix_where(tx, &self.wish, |wish| is_open_incoming(tx, wish))?;
        let peer =
            Relationship::resolve_paired(tx, &Relationship::load(tx, wish.relationship)?.petname)?;
        if usize::from(wish.quote_count) >= QUOTES_PER_SELLER_MAX {
            return Err(too_many_quotes());
        }

        let takes_wish_terms = self.takes_terms || wish_view(tx, wish.clone())?.accepts_terms;
        let (_, id) = wish.key();
        let terms = takes_wish_terms.then(|| wish.terms.clone());
        let audience = Audience::Peer {
            relationship: peer.id,
            wish: id,
            shown: wish.shown_id,
            terms,
        };

        let offer = Offer {
            category: wish.need.category,
            ..self.offer
        };
        let own = OwnOffer::create(tx, offer, audience, wish.need.until())?;

        let quote = Offered {
            id: own.id,
            wish: Some(id),
            takes_wish_terms,
            offer: own.offer.clone(),
        };
        log::append(tx, &peer, &quote, None)?;
        wish.quotes.push(quote);
        wish.quote_count += 1;
        wish.save(tx);
        own.save(tx);
        Ok(to_view(tx, own)?)
    }
}

/// Answers a board's wish with a sealed quote, which [`super::ListPostings`] then lists. The offer
/// gets the wish's category.
#[derive(Debug)]
pub struct QuoteBoard {
    /// The wish, as its board shows it.
    pub wish: Wish,
    /// What is offered.
    pub offer: Offer,
}

impl Task for QuoteBoard {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        let Self { wish, offer } = self;
        let id = wish.id();
        let hash = wish.hash();
        let quotes_prefix = OfferIndex::Quotes.key().join(wish.id().as_bytes());
        let wish_is_over = || Refusal::CaseIsOver {
            id: id.to_string(),
            verb: "intents".to_owned(),
        };
        if wish.need.until() <= tx.wall() {
            return Err(wish_is_over().into());
        }
        if tx.count_up_to(&quotes_prefix, QUOTES_PER_SELLER_MAX)? == QUOTES_PER_SELLER_MAX {
            return Err(too_many_quotes());
        }

        // A stranger's last day must not keep our rows for years.
        let until = wish
            .need
            .until()
            .min(tx.wall().after(PeerWish::LIFETIME_MAX));
        let offer = Offer {
            category: wish.need.category,
            ..offer
        };
        let mut own = OwnOffer::create(tx, offer, Audience::Stranger { wish: id }, until)?;

        ManageDomain::Show.run(tx)?.ok_or(Refusal::NoDomain {})?;
        let signed = posting::sign_offer(tx, own.offer.clone(), Some(hash))?
            .ok_or(Refusal::NoRelayToUse {})?;
        let envelope = Quote::seal(&signed, &wish, tx.rng).ok_or_else(wish_is_over)?;
        let seller = posting::sign_as_seller(tx, Quote::SIGNATURE_DOMAIN, &(&hash, &envelope))?
            .ok_or(Refusal::NoDomain {})?;

        let destination = |address: MailboxAddress| Destination {
            relay: address.relay,
            to: Target::Box(address.name),
            is_posted: false,
        };

        let post = Post::Quote(Quote {
            wish: hash,
            envelope,
            seller,
        })
        .encode();
        let until = until.min(own.offer.until);
        own.outgoing = Some(OutgoingPost {
            post,
            until,
            destinations: wish.inbox.mailboxes.into_iter().map(destination).collect(),
        });

        own.note_post(tx, signed.id());
        own.set_deadline(tx, until);
        tx.put(&quotes_prefix.join(own.id.as_bytes()), &own.id);
        own.save(tx);
        Ok(to_view(tx, own)?)
    }
}

/// Lists our quotes for each of these wishes of boards, withdrawn ones included, since they count
/// towards the limit.
#[derive(Debug)]
pub struct ListQuotesFor(pub Vec<WishId>);

impl Task for ListQuotesFor {
    type Output = Vec<Vec<OwnOfferView>>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut views = Vec::new();
        for wish in &self.0 {
            let prefix = OfferIndex::Quotes.key().join(wish.as_bytes());
            let quotes = OwnOffer::load_from_index(tx, &prefix, None, QUOTES_PER_SELLER_MAX)?;
            views.push(to_views(tx, quotes)?);
        }
        Ok(views)
    }
}
