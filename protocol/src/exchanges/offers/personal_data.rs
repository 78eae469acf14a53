//! What a company holds of one person's shopping: their quote requests, its quotes, what they
//! follow and chose, and the messages between the two.
//!
//! None of it is a record, so an answer to their request about their data collects it here.

use super::{
    Following, PeerQuoteRequest,
    own::{OfferIndex, OwnOffer},
};
use crate::{
    exchanges::threads,
    model::{
        path::FieldName,
        relay::OfferId,
        time::Timestamp,
        value::{Scalar, Value},
    },
    peer::{case::Case, relationship::Relationship},
    step::{
        job::Job,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// One item of personal data that is not a record.
#[derive(Debug)]
pub(crate) enum PersonalItem {
    QuoteRequest(Box<PeerQuoteRequest>),
    Following(Following),
    Quote(Box<CustomerQuote>),
    Choice {
        row: Key,
        offer: OfferId,
        at: Timestamp,
    },
    Message(threads::StoredMessage),
}

/// A quote that we made to the customer.
#[derive(Debug)]
pub(crate) struct CustomerQuote(OwnOffer);

impl PersonalItem {
    /// Loads all that we hold of this person.
    pub(crate) fn load_all(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Self>> {
        let mut items = Vec::new();
        for quote_request in PeerQuoteRequest::load_open_with(tx, peer.id)? {
            if !quote_request.is_ours() {
                items.push(Self::QuoteRequest(quote_request.into()));
            }
        }
        for following in Following::load_open_with(tx, peer.id)? {
            if !following.is_ours() && !following.categories.is_empty() {
                items.push(Self::Following(following));
            }
        }
        for own in OwnOffer::quotes_made_to(tx, peer.id)? {
            items.push(Self::Quote(CustomerQuote(own).into()));
        }

        for row in tx.scan_keys(&OfferIndex::Choosers.key())? {
            if row.last_id() == *peer.id.as_bytes()
                && let Some(at) = tx.get(&row)?
            {
                items.push(Self::Choice {
                    offer: row.id_at(1).into(),
                    row,
                    at,
                });
            }
        }

        items.extend(
            threads::StoredMessage::load_all(tx, peer)?
                .into_iter()
                .map(Self::Message),
        );
        Ok(items)
    }

    /// The record kind and record id under which this item appears in the answer to a rights
    /// request.
    pub(crate) fn kind_and_id(&self) -> (&'static str, String) {
        match self {
            Self::QuoteRequest(quote_request) => {
                ("quote_request", quote_request.shown_id.to_full_string())
            }
            Self::Quote(quote) => ("quote", quote.0.id.to_full_string()),
            Self::Following(_) => ("followed_offers", "all".to_owned()),
            Self::Choice { offer, .. } => ("chosen_offer", offer.to_full_string()),
            Self::Message(stored) => (threads::KIND, stored.id.clone()),
        }
    }

    /// The fields with which this item appears in the answer to a rights request.
    pub(crate) fn fields(&self) -> Vec<(FieldName, Value)> {
        let fields = match self {
            Self::Message(stored) => stored.fields(),
            Self::Quote(quote) => {
                let CustomerQuote(OwnOffer { offer, .. }) = quote.as_ref();
                vec![
                    ("name", Value::text(&offer.name)),
                    ("category", Value::text(offer.category.as_str())),
                    ("made_at", Value::from(offer.issued)),
                    ("open_until", Value::from(offer.until)),
                ]
            }
            Self::QuoteRequest(quote_request) => {
                let answers = quote_request
                    .need
                    .tells
                    .iter()
                    .map(|(answer, value)| format!("{}: {value}", answer.path()));
                vec![
                    (
                        "category",
                        Value::text(quote_request.need.category.as_str()),
                    ),
                    ("area", Value::text(quote_request.need.area.to_string())),
                    ("description", Value::text(&quote_request.need.says)),
                    ("answers", text_list(answers)),
                    ("received_at", Value::from(quote_request.at)),
                    ("open_until", Value::from(quote_request.need.until())),
                ]
            }
            Self::Following(row) => {
                let categories = row
                    .categories
                    .iter()
                    .map(|category| category.as_str().to_owned());
                vec![("categories", text_list(categories))]
            }
            Self::Choice { offer, at, .. } => {
                vec![
                    ("offer", Value::text(offer.to_full_string())),
                    ("chosen_at", Value::from(*at)),
                ]
            }
        };

        fields
            .into_iter()
            .map(|(name, value)| (FieldName::from_literal(name), value))
            .collect()
    }

    /// Deletes it from the store.
    pub(crate) fn erase(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        match self {
            Self::Message(stored) => stored.erase(tx),
            Self::QuoteRequest(quote_request) => quote_request.remove(tx),
            Self::Quote(quote) => quote.0.erase(tx),
            Self::Following(row) => row.remove(tx),
            Self::Choice { row, .. } => {
                tx.delete(&row);
                Job::schedule_reseal(tx, row.bucket())
            }
        }
    }
}

fn text_list(texts: impl Iterator<Item = String>) -> Value {
    Value::List(texts.map(Scalar::Text).collect())
}

/// Ends our quote requests and our following at a company that reports having erased them.
/// `is_erased` says whether it erased a kind.
pub(crate) fn end_erased(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    is_erased: impl Fn(&str) -> bool,
) -> StepResult<()> {
    let quote_requests = PeerQuoteRequest::load_open_with(tx, peer.id)?;
    if is_erased("quote_request") {
        for quote_request in quote_requests {
            quote_request.end(tx, peer)?;
        }
    }

    if is_erased("followed_offers") && peer.may_notify() {
        Following::set_categories(tx, peer, Vec::new())
    } else {
        Ok(())
    }
}
