//! The key that a call carries, and the customer that its path names.

use allod_api::DeliveryJson;
use allod_handlers::server::{Api, ApiError, Reply};
use allod_protocol::{
    back_office::{
        api_keys::{ApiKey, Scope, SecretHash},
        feed::FindPerson,
    },
    model::{
        audit::{Actor, ActorKind},
        id::RelationshipId,
        purpose::Purpose,
        refusal::Refusal,
    },
    step::command::DeliveryStatus,
};
use allod_runtime::failure::NodeRefusal;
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

    /// Refuses a key that may not read for this purpose.
    pub fn require_purpose(&self, purpose: Purpose) -> Result<(), NodeRefusal> {
        let required = Scope::Read(purpose);
        if self.key.scopes.contains(&required) {
            return Ok(());
        }
        Err(NodeRefusal::LacksScope {
            scope: required.to_string(),
        })
    }

    /// The name of the system that the key belongs to. It refuses a key that belongs to none.
    pub fn require_system(&self) -> Result<String, NodeRefusal> {
        self.key.system.clone().ok_or(NodeRefusal::NeedsSystem {})
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        let caller = parts.extensions.get::<Self>().cloned();
        Ok(caller.ok_or(Refusal::Unauthorized {})?)
    }
}

/// Finds the customer that has this whole id. A name or a prefix of an id finds nobody.
pub async fn find_customer(api: &Api, id: String) -> Reply<RelationshipId> {
    api.output(FindPerson(id)).await
}

/// Describes deliveries to one customer. It names the customer by id, since a key may have no right
/// to the name.
pub fn deliveries_by_id(
    customer: RelationshipId,
    deliveries: Vec<DeliveryStatus>,
) -> Vec<DeliveryJson> {
    deliveries
        .into_iter()
        .map(|delivery| DeliveryJson {
            peer: customer.to_full_string(),
            ..delivery.into()
        })
        .collect()
}
