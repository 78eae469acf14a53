//! What a person asks of a connected company: a quote, or its standing offers.

use super::{
    OfferView, QuoteRequestView,
    comparison::{from_peer_offer, offer_views, terms_for},
    row::QuoteRequestRow,
    to_view,
};
use crate::{
    exchanges::offers::{Following, PeerQuoteRequest, QuoteRequestSent},
    model::{
        lookup::Lookup,
        purpose::Purpose,
        refusal::Refusal,
        relay::{Category, ComputedAnswer, QuoteRequestId},
        value::Scalar,
    },
    peer::{capabilities::peer_reads, case::Case, relationship::Relationship, subject},
    step::{
        command::NodeKind,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{extras::Extras, kind::EntryKind, post::Need},
};

/// Finds a paired company by name. Refuses in a company's own home.
fn find_company(tx: &Tx<'_>, name: &str) -> StepResult<Relationship> {
    if subject::is_company(tx)? {
        return Err(Refusal::OnlyPeopleQuoteRequest {}.into());
    }
    let peer = Relationship::resolve_paired(tx, name)?;
    if peer.their_profile.kind == NodeKind::Company {
        Ok(peer)
    } else {
        Err(Refusal::NotASeller { peer: peer.petname }.into())
    }
}

/// Shows what a quote request would reveal to markets or to a connected company. It changes
/// nothing.
#[derive(Debug)]
pub struct DraftNeed {
    /// The quote request.
    pub quote_request: Lookup<QuoteRequestId>,
    /// The company's petname. `None` for markets.
    pub peer: Option<String>,
    /// The computed answers to reveal, with their values.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// The description that the reader would get.
    pub says: String,
}

impl Task for DraftNeed {
    type Output = Need;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Need> {
        let quote_request = QuoteRequestRow::find_open(tx, &self.quote_request)?;
        if let Some(name) = &self.peer {
            let peer = find_company(tx, name)?;
            if !peer_reads(tx, peer.id, (QuoteRequestSent::KIND, 1), &Extras::default())? {
                return Err(Refusal::PeerTooOld { peer: peer.petname }.into());
            }
        }
        Ok(quote_request.to_need(tx.wall(), self.tells, &self.says)?)
    }
}

/// Sends a quote request to a connected company, in the user's name and with their terms. Sending
/// the same again changes nothing. The view is from before it left, and the answer's delivery
/// status says whether it has arrived.
#[derive(Debug)]
pub struct SendQuoteRequest {
    /// The quote request.
    pub quote_request: Lookup<QuoteRequestId>,
    /// The company's petname.
    pub peer: String,
    /// The computed answers to reveal, with their values.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// The description that the company gets.
    pub says: String,
}

impl Task for SendQuoteRequest {
    type Output = QuoteRequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        let mut quote_request = QuoteRequestRow::find_open(tx, &self.quote_request)?;
        let peer = find_company(tx, &self.peer)?;

        let need = quote_request.to_need(tx.wall(), self.tells, &self.says)?;
        if let Some(copy) = PeerQuoteRequest::load_open(tx, &quote_request.copies)?
            .iter()
            .find(|copy| copy.relationship == peer.id)
        {
            quote_request.require_same_need(&copy.need, &need)?;
            return to_view(tx, quote_request);
        }

        let purpose = Purpose::parse("CustomerCare").expect("it is in the list of purposes");
        let terms = terms_for(tx, quote_request.terms.as_deref(), &purpose)?;
        let id = PeerQuoteRequest::send(tx, &peer, need, terms.clauses)?;
        quote_request.copies.retain(|(known, _)| *known != peer.id);
        quote_request.copies.push((peer.id, id));
        quote_request.save(tx);
        to_view(tx, quote_request)
    }
}

/// Sets the categories in which a company sends the user its standing offers. With none, following
/// stops.
#[derive(Debug)]
pub struct Follow {
    /// The company's petname.
    pub peer: String,
    /// All categories to follow from now on.
    pub categories: Vec<Category>,
}

impl Task for Follow {
    type Output = ();

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.categories.sort();
        self.categories.dedup();
        let peer = if self.categories.is_empty() {
            Relationship::resolve(tx, &self.peer)
        } else {
            find_company(tx, &self.peer)
        };
        Following::set_categories(tx, &peer?, self.categories)
    }
}

/// A company that the user follows.
#[derive(Clone, Debug)]
pub struct FollowView {
    /// Its petname.
    pub peer: String,
    /// The categories that the user follows.
    pub categories: Vec<Category>,
    /// Its standing offers in them that have not expired.
    pub offers: Vec<OfferView>,
}

/// Lists the companies that the user follows, by name.
#[derive(Debug)]
pub struct ListFollowed;

impl Task for ListFollowed {
    type Output = Vec<FollowView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<FollowView>> {
        let mut companies = Vec::new();
        for following in Following::load_all_open(tx)? {
            if !following.is_ours() {
                continue;
            }

            let received = Following::received_offers(tx, Some(following.relationship))?;
            let held = received
                .into_iter()
                .map(|(peer, offer)| from_peer_offer(peer, offer))
                .collect();
            let offers = offer_views(tx, None, held)?;
            let peer = Relationship::load(tx, following.relationship)?.petname;
            companies.push(FollowView {
                peer,
                categories: following.categories,
                offers,
            });
        }

        companies.sort_by(|a, b| a.peer.cmp(&b.peer));
        Ok(companies)
    }
}
