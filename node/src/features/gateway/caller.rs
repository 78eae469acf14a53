//! Extractors for the key that a call carries, and for the customer that its path names.

use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::{
    model::{id::RelationshipId, refusal::Refusal},
    sharing::{
        api_keys::{ApiKey, SecretHash},
        feed::FindPerson,
    },
    step::command::DeliveryStatus,
};
use axum::{
    extract::{FromRequestParts, Path},
    http::request::Parts,
};

use crate::api::{Api, ApiError, ToldJson, shown};

/// The key of a call, as it was when the call began.
#[derive(Clone)]
pub struct Caller {
    pub key: ApiKey,
    pub hash: SecretHash,
}

impl Caller {
    /// The system that the key belongs to.
    pub fn system(&self) -> Result<String, NodeRefusal> {
        self.key.system.clone().ok_or(NodeRefusal::NeedsSystem {})
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        Ok(parts.extensions.get::<Self>().cloned().ok_or(Refusal::Unauthorized {})?)
    }
}

/// The variable segments of a call's path, of which the route has exactly `N`.
pub struct Segments<const N: usize>(pub [String; N]);

impl<const N: usize, S: Send + Sync> FromRequestParts<S> for Segments<N> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let all = Path::<Vec<String>>::from_request_parts(parts, state).await.ok();
        let all = all.and_then(|Path(all)| all.try_into().ok());
        Ok(Self(all.ok_or_else(|| NodeRefusal::GatewayNoRoute { path: shown(&parts.uri) })?))
    }
}

/// The customer that has this whole id. A name or the beginning of an id finds nobody.
pub async fn person(api: &Api, id: String) -> Result<RelationshipId, Failure> {
    Ok(api.run(FindPerson(id)).await?.0)
}

/// Whether one customer was told. It names them by their id, since a key may have no right to their name.
pub fn told_to(person: RelationshipId, told: Vec<DeliveryStatus>) -> Vec<ToldJson> {
    told.into_iter().map(|told| ToldJson { peer: person.long(), ..told.into() }).collect()
}
