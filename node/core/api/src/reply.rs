//! The JSON types that many answers share, such as pages of a listing and delivery statuses.

use allod_protocol::step::command::{self, Answer, Delivery, DeliveryObstacle, DeliveryStatus};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Word, convert_all, field::IntoField};

/// A page of a listing.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct Items<T> {
    // A reference would name a schema that nothing adds to the document.
    #[schema(inline)]
    pub items: Vec<T>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

/// An answer with `items`, and with `next` unless it is the last page.
pub trait Listing {
    type Item;
}

impl<T> Listing for Items<T> {
    type Item = T;
}

impl<T> FromIterator<T> for Items<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Self {
            items: items.into_iter().collect(),
            next: None,
        }
    }
}

impl<T> Items<T> {
    /// A page of the engine's listing.
    pub fn from_listing<U: Into<T>>(listing: command::Listing<U>) -> Self {
        Self {
            items: convert_all(listing.items),
            next: listing.next,
        }
    }

    /// A listing that has one page.
    pub fn single_page<U: Into<T>>(items: Vec<U>) -> Self {
        Self {
            items: convert_all(items),
            next: None,
        }
    }
}

impl<T, U: Into<T>> From<Answer<command::Listing<U>>> for Items<T> {
    fn from((listing, _): Answer<command::Listing<U>>) -> Self {
        Self::from_listing(listing)
    }
}

impl<T, U: Into<T>> From<Answer<Vec<U>>> for Items<T> {
    fn from((items, _): Answer<Vec<U>>) -> Self {
        Self::single_page(items)
    }
}

json_structs! {
    /// Whether a peer has been told, or will be.
    pub struct DeliveryJson from status: DeliveryStatus {
        peer: String,
        /// `queued` (not sent yet), `relayed` (waiting at a relay) or `delivered`.
        state: Word<Delivery> as String,
        /// Why it is not delivered: `offline`, `relay` (no relay took it), `unanswered`,
        /// `suspended`, `paused`, `paused_there`, `contested`, `older_copy` or
        /// `forked`. The last three let only revocations out.
        because?: Option<Word<DeliveryObstacle>> as Option<String> = status.obstacle.into_field(),
        /// The relays that were offered it, if none took it.
        failing_relays?: Vec<String> = crate::to_texts(status.failing_relays),
        /// The relays through which it can't leave until their proxy has its login again.
        needs_login?: Vec<String> = crate::to_texts(status.relays_lacking_login),
    }
}

/// Says for each peer how far a change has come.
pub fn deliveries_json(deliveries: Vec<DeliveryStatus>) -> Vec<DeliveryJson> {
    convert_all(deliveries)
}

/// A command that has nothing to say.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct DoneJson {
    done: bool,
}

impl DoneJson {
    pub const fn done() -> Self {
        Self { done: true }
    }
}

impl From<Answer<()>> for DoneJson {
    fn from(_: Answer<()>) -> Self {
        Self::done()
    }
}
