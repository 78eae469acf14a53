//! A person's quote requests, the offers that are compared for them, and the choice
//! (`docs/protocol/offers.md` §24).
//!
//! A quote request stays on the node until the user publishes it at markets or sends it to a
//! company. Their own text, highest price and typed-in offers never leave. The node judges prices
//! and criteria, and does all HTTP: it asks [`ListRelayWork`] what to do, and answers with
//! [`RelayReport`] and [`StoreQuotes`]. An offer is chosen with
//! [`crate::step::command::ChooseOffer`].

mod comparison;
mod deal;
mod exported;
mod plan;
mod publication;
mod row;
mod sending;

use std::time::Duration;

pub use comparison::{
    AddOffer, BlockedDomains, ListQuoteRequestOffers, OfferView, Origin, RemoveOffer, TermsFor,
};
pub(crate) use deal::{
    DealContext, cancel_choices_after_restore, choose, handle_closed, handle_due, recheck_choices,
    resend_choices,
};
pub(crate) use exported::add_to_export;
pub use plan::{Plan, PreviewChoice};
pub use publication::{
    ChoicePost, ListRelayWork, MailboxState, PublishQuoteRequest, QuoteRequestMailbox, RelayReport,
    StoreQuotes,
};
pub use row::{Amount, DealFailure, DealState, Route};
use row::{Deal, QuoteRequestRow};
pub use sending::{DraftNeed, Follow, FollowView, ListFollowed, SendQuoteRequest};
use strum::{EnumString, IntoStaticStr};

use crate::{
    exchanges::offers::PeerQuoteRequest,
    model::{
        limits::{QUOTE_REQUEST_LIFETIME_MAX, TEXT_MAX_BYTES},
        lookup::Lookup,
        path::FieldPath,
        refusal::Refusal,
        relay::{Area, Category, QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    peer::{log, relationship::Relationship, subject},
    sharing::clauses::sets,
    step::{
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::Need,
};

/// The most quote requests that are open at once.
pub const OPEN_MAX: usize = 64;
/// The most quote requests that are stored. The one that ended first is evicted.
const STORED_MAX: usize = 256;

/// How far a quote request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum QuoteRequestState {
    /// It has not left this home.
    Private,
    /// It is to leave, and no market or company has it yet.
    Queued,
    /// A market or a company has it.
    Published,
    /// An offer is chosen. [`DealView::state`] says whether anything is lent yet.
    Chosen,
    /// It was closed, or its time is over.
    Closed,
}

impl QuoteRequestState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A quote request as its owner sees it.
#[derive(Clone, Debug)]
pub struct QuoteRequestView {
    /// Our own id for it.
    pub id: QuoteRequestId,
    /// What the user wants, in their own words. It never leaves.
    pub text: String,
    /// What kind of thing is wanted.
    pub category: Category,
    /// Where it is wanted.
    pub area: Option<Area>,
    /// The user's highest price.
    pub price_max: Option<Amount>,
    /// When it was added.
    pub added: Timestamp,
    /// When it expires.
    pub until: Timestamp,
    /// The name of the user's terms for it. `None` means the default.
    pub terms: Option<String>,
    /// How far it has come.
    pub state: QuoteRequestState,
    /// When it ended, if it did.
    pub ended: Option<Timestamp>,
    /// What was published.
    pub published: Option<Need>,
    /// The markets that it is for, each with whether it has arrived there. Empty once the quote
    /// request has ended.
    pub relays: Vec<(RelayUrl, bool)>,
    /// The companies at which it is open.
    pub sent: Vec<SentView>,
    /// The user's newest choice, also if it failed.
    pub deal: Option<DealView>,
}

/// A quote request at one connected company.
#[derive(Clone, Debug)]
pub struct SentView {
    /// The company's petname.
    pub peer: String,
    /// What was sent to it.
    pub need: Need,
    /// Whether it has acknowledged the quote request.
    pub has_arrived: bool,
}

/// A choice, and what has become of it.
#[derive(Clone, Debug)]
pub struct DealView {
    /// The offer as the user saw it.
    pub offer: OfferView,
    /// When the user chose it.
    pub at: Timestamp,
    /// The fields that are lent for it.
    pub lends: Vec<FieldPath>,
    /// The relays through which the seller is reached.
    pub route: Route,
    /// The seller's petname, once the user is connected with it.
    pub peer: Option<String>,
    /// How far it has come.
    pub state: DealState,
}

/// Builds the view of one of our quote requests, and derives its state from its choice and from the
/// markets and companies that have received it.
fn to_view(tx: &Tx<'_>, quote_request: QuoteRequestRow) -> StepResult<QuoteRequestView> {
    let mut sent = Vec::new();
    for copy in PeerQuoteRequest::load_open(tx, &quote_request.copies)? {
        let peer = Relationship::load(tx, copy.relationship)?;
        let own_log = log::load_own(tx, &peer)?;
        let has_arrived = copy
            .entry
            .is_none_or(|(log, sequence)| log != own_log.log || sequence <= own_log.acknowledged);
        sent.push(SentView {
            peer: peer.petname,
            need: copy.need,
            has_arrived,
        });
    }

    let relays = match &quote_request.publication {
        Some(publication) if quote_request.is_open(tx.wall()) => publication
            .mailboxes
            .iter()
            .map(|quote_request_mailbox| {
                (
                    quote_request_mailbox.relay.clone(),
                    quote_request_mailbox.is_posted,
                )
            })
            .collect::<Vec<_>>(),
        _ => Vec::new(),
    };

    let state = match &quote_request.deal {
        Some(deal) if !matches!(deal.state, DealState::Failed(_)) => QuoteRequestState::Chosen,
        _ if !quote_request.is_open(tx.wall()) => QuoteRequestState::Closed,
        _ if relays.iter().any(|(_, is_posted)| *is_posted)
            || sent.iter().any(|sent| sent.has_arrived) =>
        {
            QuoteRequestState::Published
        }
        _ if relays.is_empty() && sent.is_empty() => QuoteRequestState::Private,
        _ => QuoteRequestState::Queued,
    };

    let deal = match quote_request.deal {
        Some(deal) => Some(deal_view(tx, deal)?),
        None => None,
    };

    Ok(QuoteRequestView {
        id: quote_request.id,
        text: quote_request.text,
        category: quote_request.category,
        area: quote_request.area,
        price_max: quote_request.price_max,
        added: quote_request.added,
        until: quote_request.until,
        terms: quote_request.terms,
        state,
        ended: quote_request.ended,
        published: quote_request.published,
        relays,
        sent,
        deal,
    })
}

/// Builds the view of the user's choice of an offer.
fn deal_view(tx: &Tx<'_>, deal: Deal) -> StepResult<DealView> {
    let peer = Relationship::find_optional(tx, deal.peer)?.map(|peer| peer.petname);
    let takes_terms = true;
    Ok(DealView {
        offer: deal.offer.into_view(tx, takes_terms)?,
        at: deal.at,
        lends: deal.lends,
        route: deal.route,
        peer,
        state: deal.state,
    })
}

/// Stores a new quote request, which stays private until it is published or sent.
#[derive(Debug)]
pub struct AddQuoteRequest {
    /// What the user wants, in their own words. It never leaves.
    pub text: String,
    /// What kind of thing is wanted.
    pub category: Category,
    /// It cannot leave without one.
    pub area: Option<Area>,
    /// The user's highest price. It never leaves.
    pub price_max: Option<Amount>,
    /// At most the end of the thirtieth day from now, and thirty days if it is left out.
    pub until: Option<Timestamp>,
    /// The name of the user's terms for it. `None` means the default.
    pub terms: Option<String>,
}

impl Task for AddQuoteRequest {
    type Output = QuoteRequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        let Self {
            text,
            category,
            area,
            price_max,
            until,
            terms,
        } = self;
        let now = tx.wall();
        if subject::is_company(tx)? {
            return Err(Refusal::OnlyPeopleQuoteRequest {}.into());
        }

        Refusal::check_length("text", &text, TEXT_MAX_BYTES)?;
        if text.trim().is_empty() {
            return Err(Refusal::QuoteRequestWithoutText {}.into());
        }

        let until = until.unwrap_or(now.after(QUOTE_REQUEST_LIFETIME_MAX));
        if until <= now
            || until.since(now) > QUOTE_REQUEST_LIFETIME_MAX + Duration::from_secs(86_400)
        {
            return Err(Refusal::BadQuoteRequestEnd {}.into());
        }

        let terms = terms
            .map(|name| sets::load(tx, &name).map(|set| set.name))
            .transpose()?;
        reserve_slot(tx)?;

        let quote_request = QuoteRequestRow {
            id: QuoteRequestId::random(tx.rng),
            text,
            category,
            area,
            price_max,
            added: now,
            until,
            terms,
            ended: None,
            published: None,
            publication: None,
            copies: Vec::new(),
            deal: None,
        };
        quote_request.set_deadline(tx, until);
        quote_request.save(tx);
        to_view(tx, quote_request)
    }
}

/// Refuses if too many quote requests are open, and evicts an ended one if too many are stored.
fn reserve_slot(tx: &mut Tx<'_>) -> StepResult<()> {
    let quote_requests = QuoteRequestRow::load_all(tx)?;
    if quote_requests
        .iter()
        .filter(|quote_request| quote_request.ended.is_none())
        .count()
        >= OPEN_MAX
    {
        return Err(Refusal::TooManyQuoteRequests {
            most: OPEN_MAX as u64,
        }
        .into());
    }

    if quote_requests.len() >= STORED_MAX {
        // A quote request whose mailbox still has to be closed is evicted last.
        let ended = quote_requests
            .iter()
            .filter(|quote_request| quote_request.ended.is_some());
        if let Some(oldest) = ended
            .min_by_key(|quote_request| (quote_request.publication.is_some(), quote_request.ended))
        {
            oldest.remove(tx)?;
        }
    }
    Ok(())
}

/// Lists all stored quote requests, newest first.
#[derive(Debug)]
pub struct ListQuoteRequests;

impl Task for ListQuoteRequests {
    type Output = Vec<QuoteRequestView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<QuoteRequestView>> {
        let mut quote_requests = QuoteRequestRow::load_all(tx)?;
        quote_requests.sort_by_key(|quote_request| std::cmp::Reverse(quote_request.added));
        quote_requests
            .into_iter()
            .map(|quote_request| to_view(tx, quote_request))
            .collect()
    }
}

/// Shows a quote request.
#[derive(Debug)]
pub struct ShowQuoteRequest(pub Lookup<QuoteRequestId>);

impl Task for ShowQuoteRequest {
    type Output = QuoteRequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        to_view(tx, QuoteRequestRow::look_up(tx, &self.0)?)
    }
}

/// Cancels a choice that still waits, and leaves its quote request as it was. It is refused once
/// something is lent.
#[derive(Debug)]
pub struct CancelChoice(pub String);

impl Task for CancelChoice {
    type Output = QuoteRequestView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        let mut quote_request = QuoteRequestRow::find_by_prefix(tx, &self.0)?;
        if quote_request
            .deal
            .as_ref()
            .is_some_and(|deal| matches!(deal.state, DealState::Lent(_)))
        {
            return Err(Refusal::CaseIsOver {
                id: quote_request.id.to_string(),
                verb: "quote list".to_owned(),
            }
            .into());
        }

        deal::fail_choice(tx, &mut quote_request, DealFailure::Cancelled)?;
        quote_request.save(tx);
        to_view(tx, quote_request)
    }
}

/// Ends a quote request everywhere, and cancels a choice that still waits. Closing it again changes
/// nothing.
#[derive(Debug)]
pub struct CloseQuoteRequest(pub Lookup<QuoteRequestId>);

impl Task for CloseQuoteRequest {
    type Output = QuoteRequestView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        let mut quote_request = QuoteRequestRow::look_up(tx, &self.0)?;
        deal::fail_choice(tx, &mut quote_request, DealFailure::Cancelled)?;
        quote_request.end(tx)?;
        to_view(tx, quote_request)
    }
}
