//! What a company holds of one person's shopping: their quote requests, its quotes, what they
//! follow and chose, and the messages between the two.
//!
//! None of it is a record, so an answer to their request about their data collects it here.

use super::{
    Following, PeerWish,
    own::{Index, OwnOffer},
};
use crate::{
    exchanges::threads,
    model::{
        market::OfferId,
        path::FieldName,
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

/// One such thing.
#[derive(Debug)]
pub(crate) enum Personal {
    Wish(Box<PeerWish>),
    Following(Following),
    Quote(Box<Quote>),
    Choice {
        row: Key,
        offer: OfferId,
        at: Timestamp,
    },
    Message(threads::Stored),
}

/// A quote that we made to the customer.
#[derive(Debug)]
pub(crate) struct Quote(OwnOffer);

impl Personal {
    /// All that we hold of this person.
    pub(crate) fn of(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Self>> {
        let wishes = PeerWish::open_with(tx, peer.id)?
            .into_iter()
            .filter(|wish| !wish.is_ours());
        let following = Following::open_with(tx, peer.id)?.into_iter();
        let following = following.filter(|row| !row.is_ours() && !row.categories.is_empty());
        let mut all = Vec::from_iter(
            wishes
                .map(|wish| Self::Wish(wish.into()))
                .chain(following.map(Self::Following)),
        );
        all.extend(
            OwnOffer::made_to(tx, peer.id)?
                .into_iter()
                .map(|own| Self::Quote(Quote(own).into())),
        );

        for row in tx.keys(&Index::Choosers.key())? {
            if row.last_id() == *peer.id.as_bytes()
                && let Some(at) = tx.get(&row)?
            {
                all.push(Self::Choice {
                    offer: row.sixteen(1).into(),
                    row,
                    at,
                });
            }
        }

        all.extend(
            threads::Stored::all(tx, peer)?
                .into_iter()
                .map(Self::Message),
        );
        Ok(all)
    }

    /// Its kind and id as a record of an answer.
    pub(crate) fn name(&self) -> (&'static str, String) {
        match self {
            Self::Wish(wish) => ("quote_request", wish.shown.long()),
            Self::Quote(quote) => ("quote", quote.0.id.long()),
            Self::Following(_) => ("followed_offers", "all".to_owned()),
            Self::Choice { offer, .. } => ("chosen_offer", offer.long()),
            Self::Message(stored) => (threads::KIND, stored.id.clone()),
        }
    }

    pub(crate) fn fields(&self) -> Vec<(FieldName, Value)> {
        let list = |texts: &mut dyn Iterator<Item = String>| {
            Value::List(texts.map(Scalar::Text).collect())
        };
        let fields = match self {
            Self::Message(stored) => stored.fields(),
            Self::Quote(quote) => vec![
                ("name", Value::text(&quote.0.offer.name)),
                ("category", Value::text(quote.0.offer.category.as_str())),
                ("made_at", Value::from(quote.0.offer.issued)),
                ("open_until", Value::from(quote.0.offer.until)),
            ],
            Self::Wish(wish) => vec![
                ("category", Value::text(wish.need.category.as_str())),
                ("area", Value::text(wish.need.area.to_string())),
                ("description", Value::text(&wish.need.says)),
                (
                    "answers",
                    list(
                        &mut wish
                            .need
                            .tells
                            .iter()
                            .map(|(answer, value)| format!("{}: {value}", answer.path())),
                    ),
                ),
                ("received_at", Value::from(wish.at)),
                ("open_until", Value::from(wish.need.until())),
            ],
            Self::Following(row) => {
                vec![(
                    "categories",
                    list(&mut row.categories.iter().map(|one| one.as_str().to_owned())),
                )]
            }
            Self::Choice { offer, at, .. } => {
                vec![
                    ("offer", Value::text(offer.long())),
                    ("chosen_at", Value::from(*at)),
                ]
            }
        };

        fields
            .into_iter()
            .map(|(name, value)| (FieldName::known(name), value))
            .collect()
    }

    pub(crate) fn erase(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        match self {
            Self::Message(stored) => stored.erase(tx),
            Self::Wish(wish) => wish.remove(tx),
            Self::Quote(quote) => quote.0.erase(tx),
            Self::Following(row) => row.remove(tx),
            Self::Choice { row, .. } => {
                tx.delete(&row);
                Job::reseal(tx, row.bucket())
            }
        }
    }
}

/// Ends our quote requests and our following at a company that says that it has erased them.
pub(crate) fn ended_by_erasure(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    erased: impl Fn(&str) -> bool,
) -> StepResult<()> {
    let wishes = PeerWish::open_with(tx, peer.id)?;
    if erased("quote_request") {
        for wish in wishes {
            wish.end(tx, peer)?;
        }
    }

    if erased("followed_offers") && peer.may_be_told() {
        Following::set(tx, peer, Vec::new())
    } else {
        Ok(())
    }
}
