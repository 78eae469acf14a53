//! The bodies of the entries about quote requests and offers, and the payload of a quote request.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::QUOTE_REQUEST_BYTES,
        relay::{Area, Category, ComputedAnswer, OfferId, QuoteRequestId},
        value::Scalar,
    },
    sharing::clauses::{TermsText, is_within_limits},
    wire::{
        extras::{Clause, WithinLimits},
        offer::Offer,
    },
};

/// A person asks a company for a quote. Its payload is a [`QuoteRequestPayload`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuoteRequestSent {
    /// It is drawn for this company alone.
    pub quote_request: QuoteRequestId,
    /// What kind of thing is wanted.
    pub category: Category,
    /// Where it is wanted.
    pub area: Area,
    /// The last day on which it is open, in days since 1970.
    pub last_day: u16,
    /// The terms under which the user would lend. They bind nobody until both have signed them.
    pub terms: Vec<Clause>,
}

/// What a quote request reveals about its owner. It is a payload, so that it is in no log once the
/// request has ended.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct QuoteRequestPayload {
    /// The computed answers that the person chose to reveal, with their values.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// The person's own description of the quote request.
    pub says: String,
}

impl Coded for QuoteRequestPayload {
    const MAX_BYTES: usize = QUOTE_REQUEST_BYTES;
}

/// A quote request is over. It gives no reason, so a company that lost does not learn that another
/// won.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuoteRequestEnded {
    /// The id under which this company knows the quote request.
    pub quote_request: QuoteRequestId,
}

/// The categories in which a person wants a company's standing offers from now on, in strictly
/// ascending order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Followed {
    /// Empty if the person stops following.
    pub categories: Vec<Category>,
}

/// A quote, or a standing offer for a follower.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offered {
    /// The company's id for it.
    pub id: OfferId,
    /// The quote request that it answers, if it is a quote.
    pub quote_request: Option<QuoteRequestId>,
    /// Whether the company signs that quote request's terms when the quote is chosen.
    pub takes_quote_request_terms: bool,
    /// What is offered.
    pub offer: Offer,
}

/// An offer can no longer be chosen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Withdrawn {
    /// The id that it had in its [`Offered`].
    pub offer: OfferId,
}

/// A person chose an offer, or their choice came to nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chosen {
    /// Its id in an [`Offered`], or that of its post.
    pub offer: OfferId,
    /// `true` for a choice, and `false` if an earlier choice was cancelled or failed.
    pub stands: bool,
}

impl WithinLimits for QuoteRequestSent {
    fn is_within_limits(&self) -> bool {
        is_within_limits(&TermsText {
            salt: [0; 16],
            clauses: self.terms.clone(),
        })
    }
}

impl WithinLimits for Followed {
    fn is_within_limits(&self) -> bool {
        self.categories
            .is_sorted_by(|previous, next| previous < next)
    }
}

impl WithinLimits for Offered {
    fn is_within_limits(&self) -> bool {
        self.offer.is_within_limits()
            && (self.quote_request.is_some() || !self.takes_quote_request_terms)
    }
}

impl WithinLimits for QuoteRequestEnded {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Withdrawn {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Chosen {
    fn is_within_limits(&self) -> bool {
        true
    }
}
