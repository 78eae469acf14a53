//! The JSON types that many answers share, such as pages of a listing and delivery statuses.

pub(crate) use allod_formats::time_text::{known_time, time};
use allod_protocol::step::command::{DeliveryStatus, Hindrance, Listing};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::ApiError;

/// The result of a handler.
pub type Reply<T> = Result<Json<T>, ApiError>;

/// A page of a listing.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct Items<T> {
    pub items: Vec<T>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

impl<T> Items<T> {
    /// A page of the engine's listing.
    pub fn of<U>(listing: Listing<U>) -> Self
    where
        T: From<U>,
    {
        Self { items: listing.items.into_iter().map(T::from).collect(), next: listing.next }
    }

    /// A listing that has one page.
    pub fn all<U>(items: Vec<U>) -> Self
    where
        T: From<U>,
    {
        Self { items: items.into_iter().map(T::from).collect(), next: None }
    }
}

/// Whether a peer has been told, or will be.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct ToldJson {
    pub peer: String,
    /// `delivered`, `queued` or `kept`: a market says that it has it for the peer, who has not received it yet.
    pub state: String,
    /// Why it is queued: `offline`, `unanswered`, `suspended`, `paused`, `contested`, `older_copy` or `forked`. The
    /// last three never go out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub because: Option<String>,
}

impl From<DeliveryStatus> for ToldJson {
    fn from(told: DeliveryStatus) -> Self {
        Self {
            peer: told.peer,
            state: told.state.as_str().into(),
            because: told.because.map(Hindrance::as_str).map(Into::into),
        }
    }
}

pub(crate) fn told(told: Vec<DeliveryStatus>) -> Vec<ToldJson> {
    told.into_iter().map(ToldJson::from).collect()
}

/// A command that has nothing to say.
#[derive(Debug, Serialize, ToSchema)]
pub struct DoneJson {
    done: bool,
}

impl DoneJson {
    pub(crate) const fn done() -> Self {
        Self { done: true }
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::time::Timestamp;

    use super::*;

    #[test]
    fn times_sort_as_texts() {
        let times: Vec<String> =
            [1_795_507_200_000, 1_795_507_200_820, 1_795_507_200_822, 1_795_507_201_000, 1_795_507_260_001]
                .map(|millis| time(Timestamp::from_millis(millis)).unwrap())
                .to_vec();
        assert_eq!(times[1], "2026-11-24T08:00:00.820Z");
        assert!(times.is_sorted(), "{times:?}");
        assert_eq!(time(Timestamp::NEVER), None);
    }
}
