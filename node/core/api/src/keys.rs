//! The keys of a company's gateway, and the systems that keep copies.

use allod_protocol::{
    back_office::{api_keys::ApiKey, systems::SystemView},
    model::time::Timestamp,
};

use crate::{DoneJson, Items, OrText, Time, to_texts};

operations! {
    /// The keys of the gateway, without their secrets, each with its last use.
    GET "/v1/keys" ListKeys -> Items<KeyJson>;

    /// Makes a key of the gateway.
    POST "/v1/keys" AddKey(
        name: String,
        /// One or more of `connect`, `ask`, `feed`, `give`, `rights`, `offers`, `metrics` and
        /// `read:PURPOSE`.
        scopes: Vec<String>,
    ) {
        /// The system that keeps what this key reads.
        system: Option<String>,
        /// RFC 3339.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
    } -> AddedKeyJson;

    /// Ends a key, which is named by its name or the beginning of its id.
    POST "/v1/keys/{id}/remove" RemoveKey[id] -> KeyJson;

    /// The systems that purges wait for.
    GET "/v1/systems" ListSystems -> Items<SystemJson>;

    /// Registers a system. From then on no purge is confirmed before it has followed the feed.
    POST "/v1/systems" AddSystem(name: String) {
        /// Whether it owes a part of every answer to a rights request.
        rights: bool,
        /// The URL at which it is told that the feed moved.
        webhook: Option<String>,
    } -> AddedSystemJson;

    /// Changes the address or the secret of a system's webhook, or gives it one. No notification is
    /// lost by that.
    POST "/v1/systems/{name}/webhook" ChangeWebhook[name] {
        /// The new address.
        url: Option<String>,
        /// Whether to draw a new secret. The former one then signs too, for 24 hours.
        new_secret: bool,
    } -> ChangedWebhookJson;

    /// Removes a system with its keys, which declares that its copies are gone.
    POST "/v1/systems/{name}/remove" RemoveSystem[name] -> DoneJson;
}

json_structs! {
    /// A new key.
    pub struct AddedKeyJson {
        key: String,
        /// It is shown this once. Only its hash is kept.
        secret: String,
    }

    /// A key without its secret.
    pub struct KeyJson from key: ApiKey {
        key: String = key.id.to_full_string(),
        name: String,
        scopes: Vec<String> = to_texts(key.scopes),
        system: Option<String>,
        until: Option<Time>,
        /// It may have been used for up to ten minutes after this.
        last_use: Option<Time>,
    }

    /// A new system.
    pub struct AddedSystemJson {
        system: String,
        /// It signs the webhooks, and is shown this once.
        webhook_secret?: Option<String>,
    }

    /// A webhook that was changed.
    pub struct ChangedWebhookJson {
        system: String,
        /// Present if a secret was drawn. It is shown this once.
        webhook_secret?: Option<String>,
        /// Present if that replaced another, which signs too until then.
        former_secret_until?: Option<Time>,
    }

    /// A program that keeps copies, and how far it has followed the feed.
    pub struct SystemJson from view: SystemView {
        system: String = view.system.name,
        /// How many people it has not confirmed.
        behind: u64,
        /// When the one changed who has waited longest.
        oldest: Option<Time>,
        rights: bool = view.system.answers_rights,
        /// Whether it has a webhook. An answer of 410 ends one.
        webhook: bool = view.webhook.is_some(),
        /// Present while a restore has left out its webhook. It is not notified until it gets an
        /// address again.
        needs_webhook?: bool = view.needs_webhook,
        /// If its last notification failed: the HTTP status that it answered, or 0 if no answer
        /// came.
        webhook_failed?: Option<u16> = None,
    }
}
