//! The bodies of the entries about wishes and offers, and the payload of a wish.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::WISH_BYTES,
        relay::{Area, Category, ComputedAnswer, OfferId, WishId},
        value::Scalar,
    },
    sharing::clauses::{TermsText, is_within_limits},
    wire::{
        extras::{Clause, WithinLimits},
        offer::Offer,
    },
};

/// A person asks a company for a quote. Its payload is a [`WishPayload`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wished {
    /// It is drawn for this company alone.
    pub wish: WishId,
    /// What kind of thing is wanted.
    pub category: Category,
    /// Where it is wanted.
    pub area: Area,
    /// The last day on which it is open, in days since 1970.
    pub last_day: u16,
    /// The terms under which the user would lend. They bind nobody until both have signed them.
    pub terms: Vec<Clause>,
}

/// What a wish reveals about its owner. It is a payload, so that it is in no log once the wish has
/// ended.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct WishPayload {
    /// The computed answers that the person chose to reveal, with their values.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// The person's own description of the wish.
    pub says: String,
}

impl Coded for WishPayload {
    const MAX_BYTES: usize = WISH_BYTES;
}

/// A wish is over. It gives no reason, so a company that lost does not learn that another won.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WishEnded {
    /// The id under which this company knows the wish.
    pub wish: WishId,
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
    /// The wish that it answers, if it is a quote.
    pub wish: Option<WishId>,
    /// Whether the company signs that wish's terms when the quote is chosen.
    pub takes_wish_terms: bool,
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

impl WithinLimits for Wished {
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
        self.offer.is_within_limits() && (self.wish.is_some() || !self.takes_wish_terms)
    }
}

impl WithinLimits for WishEnded {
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
