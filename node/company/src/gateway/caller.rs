//! The key that a call carries, and the customer that its path names.

use allod_api::ToldJson;
use allod_app::server::{Api, ApiError};
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::{
    model::{
        audit::{Actor, ActorKind},
        id::RelationshipId,
        refusal::Refusal,
    },
    sharing::{
        api_keys::{ApiKey, SecretHash},
        feed::FindPerson,
    },
    step::command::DeliveryStatus,
};
use axum::{extract::FromRequestParts, http::request::Parts};

/// The key of a call, as it was when the call began.
#[derive(Clone)]
pub struct Caller {
    pub key: ApiKey,
    pub hash: SecretHash,
}

impl Caller {
    /// The key as the audit names it.
    pub fn actor(&self) -> Actor {
        Actor {
            kind: ActorKind::Key,
            id: self.key.id.into(),
            name: self.key.name.clone(),
            operation: None,
        }
    }

    /// The system that the key belongs to.
    pub fn system(&self) -> Result<String, NodeRefusal> {
        self.key.system.clone().ok_or(NodeRefusal::NeedsSystem {})
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        Ok(parts
            .extensions
            .get::<Self>()
            .cloned()
            .ok_or(Refusal::Unauthorized {})?)
    }
}

/// The customer that has this whole id. A name or the beginning of an id finds nobody.
pub async fn person(api: &Api, id: String) -> Result<RelationshipId, Failure> {
    api.output(FindPerson(id)).await
}

/// Whether one customer was told. It names them by their id, since a key may have no right to their
/// name.
pub fn told_to(person: RelationshipId, told: Vec<DeliveryStatus>) -> Vec<ToldJson> {
    told.into_iter()
        .map(|told| ToldJson {
            peer: person.long(),
            ..told.into()
        })
        .collect()
}
