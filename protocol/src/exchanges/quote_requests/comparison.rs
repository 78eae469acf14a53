//! The offers that are compared for a quote request: typed in, quoted at a market, or sent by a
//! connected company.

use allod_crypto::sha256;
use serde::{Deserialize, Serialize};

use super::row::{HeldOffer, OfferSource, QuoteRequestRow};
use crate::{
    exchanges::offers::{Following, Offered, PeerQuoteRequest},
    model::{
        address::parse_domain,
        codec::Coded,
        id::RelationshipId,
        limits::LABEL_MAX_BYTES,
        lookup::Lookup,
        purpose::Purpose,
        refusal::Refusal,
        relay::{OfferId, QuoteRequestId, RelayUrl, truncate_hash},
    },
    peer::{
        case::Case,
        domain::{self, DomainClaim, Standing},
        relationship::Relationship,
    },
    sharing::{
        clauses::{
            are_same,
            sets::{self, BUILT_IN, ClauseSet},
        },
        terms::Proposal,
    },
    step::{
        command::{NodeKind, PeerState},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepError, StepResult, Tx},
    },
    wire::{extras::WithinLimits, offer::Offer, post::SignedOffer},
};

/// The most offers that can be typed in for one quote request.
const TYPED_MAX: usize = 100;
const BLOCKED_MAX: usize = 1_000;

/// An offer before its price and criteria are judged.
#[derive(Clone, Debug)]
pub struct OfferView {
    /// It changes with the offer's content, so it always names what the user saw.
    pub id: OfferId,
    /// What is offered.
    pub offer: Offer,
    /// Who offers it.
    pub origin: Origin,
    /// Whether it answers the user's quote request. If not, it is a standing offer or was typed in.
    pub is_quote: bool,
    /// Whether its seller says that it signs the user's terms, or has signed them. False if it was
    /// typed in.
    pub takes_terms: bool,
}

/// Who makes an offer.
#[derive(Clone, Debug)]
pub enum Origin {
    /// The user typed it in.
    Typed {
        /// The seller's name, as the user typed it.
        from: String,
        /// Whether it is what the user has now.
        is_current: bool,
    },
    /// A connected company.
    Peer {
        /// Its petname.
        peer: String,
        /// What is known of its domain, if it claims one.
        domain: Option<Standing>,
    },
    /// A stranger.
    Relay {
        /// Its domain and key, which only a relay has checked.
        seller: DomainClaim,
        /// The relays to which a choice goes.
        relays: Vec<RelayUrl>,
    },
}

impl OfferView {
    /// The view of a board's offer. `terms` are those of [`TermsFor`] its purpose, unless the user
    /// has removed them.
    #[must_use]
    pub fn from_board(signed: &SignedOffer, terms: Option<&ClauseSet>) -> Self {
        let seller = DomainClaim {
            domain: signed.seller.domain.clone(),
            key: signed.seller.key,
        };
        let relays = signed
            .inbox
            .mailboxes
            .iter()
            .map(|address| address.relay.clone())
            .collect();
        let offer = signed.offer.clone();
        let origin = Origin::Relay { seller, relays };
        let takes_terms = terms.is_some_and(|terms| lists_terms(&offer, terms));

        Self {
            id: signed.id(),
            takes_terms,
            offer,
            origin,
            is_quote: false,
        }
    }
}

/// Whether an offer lists these terms. The built-in ones bind every company.
fn lists_terms(offer: &Offer, terms: &ClauseSet) -> bool {
    terms.name == BUILT_IN
        || sets::code_of(&terms.clauses).is_some_and(|code| offer.terms.contains(&code))
}

/// Converts an offer from a board, or a quote that arrived at the relay `quoted_at`.
pub(super) fn from_signed_offer(signed: SignedOffer, quoted_at: Option<RelayUrl>) -> HeldOffer {
    let hash = signed.hash();
    let SignedOffer {
        offer,
        inbox,
        quote_request,
        seller,
    } = signed;
    let seller = DomainClaim {
        domain: seller.domain,
        key: seller.key,
    };

    HeldOffer {
        id: truncate_hash(hash).into(),
        offer,
        source: OfferSource::Relay {
            seller,
            inbox,
            hash,
            is_quote: quote_request.is_some(),
            quoted_at,
        },
    }
}

/// Converts an offer of a connected company. Its id here is a hash of its content, so that it
/// always names what the user saw.
pub(super) fn from_peer_offer(relationship: RelationshipId, offered: Offered) -> HeldOffer {
    let shown = truncate_hash(sha256(&[
        b"allod/shown-offer/1",
        relationship.as_bytes(),
        &offered.encode(),
    ]))
    .into();
    let Offered {
        id,
        quote_request,
        takes_quote_request_terms,
        offer,
    } = offered;

    HeldOffer {
        id: shown,
        offer,
        source: OfferSource::Peer {
            relationship,
            id,
            is_quote: quote_request.is_some(),
            takes_quote_request_terms,
        },
    }
}

impl HeldOffer {
    /// The domain that signed it, if it came from a market.
    pub(super) fn signing_domain(&self) -> Option<&str> {
        if let OfferSource::Relay { seller, .. } = &self.source {
            Some(&seller.domain)
        } else {
            None
        }
    }

    /// Whether the seller's domain is on this list of blocked domains. For a connected company, the
    /// domain that it claims counts even if it is unproven.
    pub(super) fn is_blocked(&self, tx: &Tx<'_>, list: &[String]) -> StoreResult<bool> {
        let OfferSource::Peer { relationship, .. } = self.source else {
            return Ok(self
                .signing_domain()
                .is_some_and(|domain| BlockedDomains::covers(list, domain)));
        };
        let claimed = Relationship::find(tx, relationship)?.and_then(|peer| peer.their_domain);
        Ok(claimed.is_some_and(|proof| BlockedDomains::covers(list, &proof.domain)))
    }

    /// Whether this peer is the offer's seller: it sent us the offer, or it is a company that
    /// presents the domain key that signed the offer.
    pub(super) fn is_made_by(&self, peer: &Relationship) -> bool {
        match (&self.source, &peer.their_domain) {
            (OfferSource::Peer { relationship, .. }, _) => *relationship == peer.id,
            (OfferSource::Relay { seller, .. }, Some(proof)) => {
                (&proof.domain, proof.key) == (&seller.domain, seller.key)
                    && peer.their_profile.kind == NodeKind::Company
            }
            _ => false,
        }
    }

    /// The confirmed relationship with its seller. One that is frozen or closed does not count for
    /// a market's offer.
    pub(super) fn find_seller(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        if let OfferSource::Peer { relationship, .. } = self.source {
            return Relationship::find(tx, relationship);
        }
        let is_open =
            |peer: &Relationship| matches!(peer.state, PeerState::Paired | PeerState::Restored);
        Ok(Relationship::load_all(tx)?
            .into_iter()
            .find(|peer| is_open(peer) && self.is_made_by(peer)))
    }

    /// Converts it for display. `takes_terms` says whether its seller takes the user's terms.
    pub(super) fn into_view(self, tx: &Tx<'_>, takes_terms: bool) -> StoreResult<OfferView> {
        let (origin, is_quote) = match self.source {
            OfferSource::Typed { from, is_current } => (Origin::Typed { from, is_current }, false),
            OfferSource::Peer {
                relationship,
                is_quote,
                ..
            } => {
                let peer = Relationship::load(tx, relationship)?;
                let domain = domain::status(tx, &peer)?;
                (
                    Origin::Peer {
                        peer: peer.petname,
                        domain,
                    },
                    is_quote,
                )
            }
            OfferSource::Relay {
                seller,
                inbox,
                is_quote,
                ..
            } => {
                let relays = inbox
                    .mailboxes
                    .into_iter()
                    .map(|address| address.relay)
                    .collect();
                (Origin::Relay { seller, relays }, is_quote)
            }
        };
        Ok(OfferView {
            id: self.id,
            offer: self.offer,
            origin,
            is_quote,
            takes_terms,
        })
    }

    /// Whether the offer's seller accepts the user's `terms`: the offer lists them, it is a quote
    /// that promises to sign the terms sent with `quote_request`, or the seller has signed them
    /// before. Always false for an offer that was typed in.
    pub(super) fn takes_terms(
        &self,
        tx: &Tx<'_>,
        quote_request: Option<&QuoteRequestRow>,
        terms: &ClauseSet,
    ) -> StoreResult<bool> {
        let OfferSource::Peer {
            relationship,
            takes_quote_request_terms,
            ..
        } = self.source
        else {
            return Ok(self.signing_domain().is_some() && lists_terms(&self.offer, terms));
        };

        let copies = PeerQuoteRequest::load_open(
            tx,
            quote_request.map_or(&[][..], |quote_request| &quote_request.copies),
        )?;
        let were_sent = |copy: &PeerQuoteRequest| {
            copy.relationship == relationship && are_same(&copy.terms, &terms.clauses)
        };
        let is_agreement = |proposal: &Proposal| {
            proposal.agreement.is_some() && are_same(&proposal.body.text().clauses, &terms.clauses)
        };
        Ok(lists_terms(&self.offer, terms)
            || (takes_quote_request_terms && copies.iter().any(were_sent))
            || Proposal::load_all_with(tx, relationship)?
                .iter()
                .any(is_agreement))
    }
}

/// The named terms, or else the user's default for the purpose.
pub(super) fn terms_for(
    tx: &Tx<'_>,
    named: Option<&str>,
    purpose: &Purpose,
) -> StepResult<ClauseSet> {
    match named {
        Some(name) => sets::load(tx, name),
        None => sets::default_for(tx, purpose),
    }
}

/// The terms under which the user would lend for a purpose.
#[derive(Debug)]
pub struct TermsFor {
    /// The quote request's terms, or those that the user names in their place.
    pub named: Option<String>,
    /// The purpose, which selects the default.
    pub purpose: Purpose,
}

impl Task for TermsFor {
    type Output = ClauseSet;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ClauseSet> {
        terms_for(tx, self.named.as_deref(), &self.purpose)
    }
}

/// Collects the stored offers for a quote request: those typed in, the quotes from markets and
/// connected companies, and matching standing offers of the companies that we follow. Offers from
/// blocked domains, and those dated in the future, are left out.
pub(super) fn gather_offers(
    tx: &Tx<'_>,
    quote_request: &QuoteRequestRow,
) -> StoreResult<Vec<HeldOffer>> {
    let mut received = Following::received_offers(tx, None)?;
    received.retain(|(_, offered)| {
        quote_request.is_open(tx.wall()) && quote_request.is_met_by(&offered.offer)
    });
    for copy in PeerQuoteRequest::load_open(tx, &quote_request.copies)? {
        for quote in copy.quotes {
            received.push((copy.relationship, quote));
        }
    }

    let mut candidates = quote_request.load_offers(tx)?;
    for (peer, offered) in received {
        if !offered.offer.is_postdated(tx.wall()) {
            candidates.push(from_peer_offer(peer, offered));
        }
    }

    let blocked = load_blocked_domains(tx)?;
    let mut offers = Vec::new();
    for held in candidates {
        if !held.is_blocked(tx, &blocked)? {
            offers.push(held);
        }
    }
    Ok(offers)
}

/// Builds the views of these offers, each with whether its seller accepts the user's terms. That is
/// false if the user has deleted those terms.
pub(super) fn offer_views(
    tx: &Tx<'_>,
    quote_request: Option<&QuoteRequestRow>,
    offers: Vec<HeldOffer>,
) -> StepResult<Vec<OfferView>> {
    let named_terms = quote_request.and_then(|quote_request| quote_request.terms.as_deref());
    let mut views = Vec::new();
    for held in offers {
        let takes_terms = match terms_for(tx, named_terms, &held.offer.purpose) {
            Ok(terms) => held.takes_terms(tx, quote_request, &terms)?,
            Err(StepError::Refused(_)) => false,
            Err(error) => return Err(error),
        };
        views.push(held.into_view(tx, takes_terms)?);
    }
    Ok(views)
}

/// Lists the offers for a quote request, in no order. Expired quotes are among them, and the
/// standing offers of boards are not.
#[derive(Debug)]
pub struct ListQuoteRequestOffers(pub Lookup<QuoteRequestId>);

impl Task for ListQuoteRequestOffers {
    type Output = Vec<OfferView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<OfferView>> {
        let quote_request = QuoteRequestRow::look_up(tx, &self.0)?;
        offer_views(tx, Some(&quote_request), gather_offers(tx, &quote_request)?)
    }
}

/// Types an offer in. It gets the quote request's category.
#[derive(Debug)]
pub struct AddOffer {
    /// The quote request.
    pub quote_request: Lookup<QuoteRequestId>,
    /// The seller's name.
    pub from: String,
    /// What is offered.
    pub offer: Offer,
    /// Whether it is what the user has now. An earlier one then no longer is.
    pub is_current: bool,
}

impl Task for AddOffer {
    type Output = OfferId;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OfferId> {
        let Self {
            quote_request,
            from,
            offer,
            is_current,
        } = self;
        let quote_request = QuoteRequestRow::find_open(tx, &quote_request)?;
        let offer = Offer {
            category: quote_request.category,
            ..offer
        };
        Refusal::check_length("name", &from, LABEL_MAX_BYTES)?;
        if !offer.is_within_limits() || from.trim().is_empty() {
            return Err(Refusal::BadOffer {}.into());
        }

        let mut typed = quote_request.load_offers(tx)?;
        // A stored offer without a signing domain was typed in.
        typed.retain(|held| held.signing_domain().is_none());
        if typed.len() >= TYPED_MAX {
            return Err(Refusal::TooManyTyped {
                most: TYPED_MAX as u64,
            }
            .into());
        }

        if is_current {
            for mut held in typed {
                if let OfferSource::Typed {
                    is_current: was_current,
                    ..
                } = &mut held.source
                    && *was_current
                {
                    *was_current = false;
                    quote_request.store_offer(tx, &held);
                }
            }
        }

        let id = OfferId::random(tx.rng);
        let source = OfferSource::Typed { from, is_current };
        quote_request.store_offer(tx, &HeldOffer { id, offer, source });
        Ok(id)
    }
}

/// Removes the typed-in offer whose id begins like this. The output is its quote request and its
/// whole id.
#[derive(Debug)]
pub struct RemoveOffer(pub String);

impl Task for RemoveOffer {
    type Output = (QuoteRequestId, OfferId);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let id = |key: &Key| OfferId::from_bytes(key.last_id());
        let mut matches = Vec::new();
        for key in tx.scan_keys(&Key::table(Table::QuoteRequestOffers))? {
            let has_prefix = OfferId::parse_prefix(&self.0).is_some()
                && id(&key).to_full_string().starts_with(&self.0);
            // A stored offer without a signing domain was typed in.
            if has_prefix
                && tx
                    .get::<HeldOffer>(&key)?
                    .is_some_and(|held| held.signing_domain().is_none())
            {
                matches.push(key);
            }
        }

        match &matches[..] {
            [] => Err(Refusal::NoSuchOffer { id: self.0 }.into()),
            [key] => {
                tx.delete(key);
                Ok((key.first_id().into(), id(key)))
            }
            _ => Err(Refusal::ambiguous(
                &self.0,
                matches.iter().map(|key| id(key).to_full_string()),
            )
            .into()),
        }
    }
}

#[derive(Default, Serialize, Deserialize)]
struct BlockedRow(Vec<String>);

impl Coded for BlockedRow {}

pub(super) fn load_blocked_domains(tx: &Tx<'_>) -> StoreResult<Vec<String>> {
    let BlockedRow(domains) = tx.get(&Key::meta("blocked"))?.unwrap_or_default();
    Ok(domains)
}

/// Lists or changes the domains whose offers the user does not want to see. The output is the list
/// afterwards.
#[derive(Debug)]
pub enum BlockedDomains {
    /// Changes nothing.
    List,
    /// Blocks this domain and all under it.
    Add(String),
    /// Unblocks this domain.
    Remove(String),
}

impl BlockedDomains {
    /// Whether a domain is on this list, or lies under one that is.
    #[must_use]
    pub fn covers(list: &[String], domain: &str) -> bool {
        list.iter().any(|blocked_domain| {
            domain
                .strip_suffix(blocked_domain)
                .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        })
    }
}

impl Task for BlockedDomains {
    type Output = Vec<String>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<String>> {
        let mut list = load_blocked_domains(tx)?;
        let (Self::Add(name) | Self::Remove(name)) = &self else {
            return Ok(list);
        };

        let domain = parse_domain(name).ok_or_else(|| Refusal::BadDomain { name: name.clone() })?;
        list.retain(|blocked_domain| *blocked_domain != domain);
        if matches!(self, Self::Add(_)) {
            if list.len() >= BLOCKED_MAX {
                return Err(Refusal::TooManyBlocked {
                    most: BLOCKED_MAX as u64,
                }
                .into());
            }
            list.push(domain);
            list.sort();
        }

        tx.put(&Key::meta("blocked"), &BlockedRow(list.clone()));
        // Waiting choices are checked again, so that one with a blocked seller is cancelled.
        for quote_request in QuoteRequestRow::load_all(tx)?
            .iter()
            .filter(|quote_request| quote_request.has_waiting_choice())
        {
            tx.note(Note::QuoteRequestDue(quote_request.id));
        }
        Ok(list)
    }
}
