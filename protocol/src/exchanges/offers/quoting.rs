//! The quote requests that a company can answer, and its quotes for them.

use super::{
    Offered, OwnOfferView, PeerQuoteRequest,
    own::{Audience, Destination, OfferIndex, OutgoingPost, OwnOffer, Target},
    posting, to_view, to_views,
};
use crate::{
    model::{
        id::RelationshipId,
        limits::QUOTES_PER_SELLER_MAX,
        lookup::Lookup,
        refusal::Refusal,
        relay::{MailboxAddress, OfferId, QuoteRequestId},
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
        post::{Need, Post, Quote, QuoteRequest},
    },
};

/// A customer's open quote request.
#[derive(Clone, Debug)]
pub struct PeerQuoteRequestView {
    /// The id that people see.
    pub id: QuoteRequestId,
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

/// Builds the company's view of a customer's quote request, with whether we accept its terms and
/// how many quotes we may still make.
fn quote_request_view(
    tx: &Tx<'_>,
    quote_request: PeerQuoteRequest,
) -> StepResult<PeerQuoteRequestView> {
    let terms_code = sets::code_of(&quote_request.terms);
    let is_accepted = sets::load_accepted(tx)?
        .iter()
        .any(|set| are_same(&set.clauses, &quote_request.terms));
    Ok(PeerQuoteRequestView {
        id: quote_request.shown_id,
        peer: Relationship::load(tx, quote_request.relationship)?.petname,
        person: quote_request.relationship,
        arrived: quote_request.at,
        accepts_terms: is_accepted || terms_code.as_deref() == Some(BUILT_IN),
        terms_code,
        quotes: quote_request.quotes.iter().map(|quote| quote.id).collect(),
        quotes_left: QUOTES_PER_SELLER_MAX.saturating_sub(quote_request.quote_count.into()),
        need: quote_request.need,
        terms: quote_request.terms,
    })
}

/// Whether this is a customer's quote request that has not expired.
fn is_open_incoming(tx: &Tx<'_>, quote_request: &PeerQuoteRequest) -> bool {
    !quote_request.is_ours() && tx.wall() < quote_request.need.until()
}

/// Lists the open quote requests of customers, grouped by customer. A page may be shorter than its
/// limit and still have a next.
#[derive(Debug)]
pub struct ListPeerQuoteRequests(pub Page);

impl Task for ListPeerQuoteRequests {
    type Output = Listing<PeerQuoteRequestView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Self(page) = self;
        let prefix = PeerQuoteRequest::key_prefix(CaseTable::Open);
        let after = page.after.as_deref().and_then(parse_cursor);
        let rows =
            tx.scan::<PeerQuoteRequest>(&prefix, after.as_ref(), page.limit.saturating_add(1))?;

        let Listing { items, next } = page.collect(
            rows.into_iter().map(|(_, quote_request)| quote_request),
            cursor_of,
        );
        let views = items
            .into_iter()
            .filter(|quote_request| is_open_incoming(tx, quote_request))
            .map(|quote_request| quote_request_view(tx, quote_request));
        Ok(Listing {
            items: views.collect::<Result<_, _>>()?,
            next,
        })
    }
}

fn cursor_of(quote_request: &PeerQuoteRequest) -> String {
    let (peer, id) = quote_request.key();
    format!("{peer}.{id}")
}

/// The key of the quote request that a cursor names.
fn parse_cursor(cursor: &str) -> Option<Key> {
    let (peer, quote_request) = cursor.split_once('.')?;
    let peer = RelationshipId::parse(peer)?;
    let quote_request = QuoteRequestId::parse(quote_request)?;
    Some(
        PeerQuoteRequest::key_prefix(CaseTable::Open)
            .join(peer.as_bytes())
            .join(quote_request.as_bytes()),
    )
}

/// Shows the customer's open quote request whose id begins like this.
#[derive(Debug)]
pub struct ShowPeerQuoteRequest(pub String);

impl Task for ShowPeerQuoteRequest {
    type Output = PeerQuoteRequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PeerQuoteRequestView> {
        let quote_request = PeerQuoteRequest::find_by_prefix_where(tx, &self.0, |quote_request| {
            is_open_incoming(tx, quote_request)
        })?;
        quote_request_view(tx, quote_request)
    }
}

fn too_many_quotes() -> StepError {
    Refusal::TooManyQuotes {
        most: QUOTES_PER_SELLER_MAX as u64,
    }
    .into()
}

/// Answers a customer's quote request. The offer gets the request's category.
#[derive(Debug)]
pub struct QuotePeer {
    /// The quote request.
    pub quote_request: Lookup<QuoteRequestId>,
    /// What is offered.
    pub offer: Offer,
    /// Promises to sign the customer's terms if they choose it, even if the company does not accept
    /// them from everybody.
    pub takes_terms: bool,
}

impl Task for QuotePeer {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        let mut quote_request =
            PeerQuoteRequest::look_up_where(tx, &self.quote_request, |quote_request| {
                is_open_incoming(tx, quote_request)
            })?;
        let peer = Relationship::load_paired(tx, quote_request.relationship)?;
        if usize::from(quote_request.quote_count) >= QUOTES_PER_SELLER_MAX {
            return Err(too_many_quotes());
        }

        let takes_quote_request_terms =
            self.takes_terms || quote_request_view(tx, quote_request.clone())?.accepts_terms;
        let (_, id) = quote_request.key();
        let terms = takes_quote_request_terms.then(|| quote_request.terms.clone());
        let audience = Audience::Peer {
            relationship: peer.id,
            quote_request: id,
            shown: quote_request.shown_id,
            terms,
        };

        let offer = Offer {
            category: quote_request.need.category,
            ..self.offer
        };
        let own = OwnOffer::create(tx, offer, audience, quote_request.need.until())?;

        let quote = Offered {
            id: own.id,
            quote_request: Some(id),
            takes_quote_request_terms,
            offer: own.offer.clone(),
        };
        log::append(tx, &peer, &quote, None)?;
        quote_request.quotes.push(quote);
        quote_request.quote_count += 1;
        quote_request.save(tx);
        own.save(tx);
        Ok(to_view(tx, own)?)
    }
}

/// Answers a quote request from a board with a sealed quote, which [`super::ListPostings`] then
/// lists. The offer gets the request's category.
#[derive(Debug)]
pub struct QuoteBoard {
    /// The quote request, as its board shows it.
    pub quote_request: QuoteRequest,
    /// What is offered.
    pub offer: Offer,
}

impl Task for QuoteBoard {
    type Output = OwnOfferView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnOfferView> {
        let Self {
            quote_request,
            offer,
        } = self;
        let id = quote_request.id();
        let hash = quote_request.hash();
        let quotes_prefix = OfferIndex::Quotes.key().join(quote_request.id().as_bytes());
        let quote_request_is_over = || Refusal::CaseIsOver {
            id: id.to_string(),
            verb: "quote received".to_owned(),
        };
        if quote_request.need.until() <= tx.wall() {
            return Err(quote_request_is_over().into());
        }
        if tx.count_up_to(&quotes_prefix, QUOTES_PER_SELLER_MAX)? == QUOTES_PER_SELLER_MAX {
            return Err(too_many_quotes());
        }

        // A stranger's last day must not keep our rows for years.
        let until = quote_request
            .need
            .until()
            .min(tx.wall().after(PeerQuoteRequest::LIFETIME_MAX));
        let offer = Offer {
            category: quote_request.need.category,
            ..offer
        };
        let mut own = OwnOffer::create(tx, offer, Audience::Stranger { quote_request: id }, until)?;

        ManageDomain::Show.run(tx)?.ok_or(Refusal::NoDomain {})?;
        let signed = posting::sign_offer(tx, own.offer.clone(), Some(hash))?
            .ok_or(Refusal::NoRelayToUse {})?;
        let envelope =
            Quote::seal(&signed, &quote_request, tx.rng).ok_or_else(quote_request_is_over)?;
        let seller = posting::sign_as_seller(tx, Quote::SIGNATURE_DOMAIN, &(&hash, &envelope))?
            .ok_or(Refusal::NoDomain {})?;

        let destination = |address: MailboxAddress| Destination {
            relay: address.relay,
            to: Target::Mailbox(address.name),
            is_posted: false,
        };

        let post = Post::Quote(Quote {
            quote_request: hash,
            envelope,
            seller,
        })
        .encode();
        let until = until.min(own.offer.until);
        own.outgoing = Some(OutgoingPost {
            post,
            until,
            destinations: quote_request
                .inbox
                .mailboxes
                .into_iter()
                .map(destination)
                .collect(),
        });

        own.note_post(tx, signed.id());
        own.set_deadline(tx, until);
        tx.put(&quotes_prefix.join(own.id.as_bytes()), &own.id);
        own.save(tx);
        Ok(to_view(tx, own)?)
    }
}

/// Lists our quotes for each of these quote requests from boards, withdrawn ones included, since
/// they count towards the limit.
#[derive(Debug)]
pub struct ListQuotesFor(pub Vec<QuoteRequestId>);

impl Task for ListQuotesFor {
    type Output = Vec<Vec<OwnOfferView>>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut views = Vec::new();
        for quote_request in &self.0 {
            let prefix = OfferIndex::Quotes.key().join(quote_request.as_bytes());
            let quotes = OwnOffer::load_from_index(tx, &prefix, None, QUOTES_PER_SELLER_MAX)?;
            views.push(to_views(tx, quotes)?);
        }
        Ok(views)
    }
}
