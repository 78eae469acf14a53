//! The routes by which a mailbox's owner asks to be woken (`docs/protocol/reach.md` §27.5).

use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::PushSubscription;
use hyper::body::Incoming;
use serde_json::json;

use super::{MeteredBody, Server};
use crate::{
    limits::SMALL_BODY_BYTES,
    push_service::find_origin,
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

impl Server {
    /// Stores the subscription of a mailbox whose secret the caller has shown.
    pub(super) async fn put_push(
        &self,
        name: MailboxName,
        body: Incoming,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let body = self.receive_body(body, SMALL_BODY_BYTES, from).await?;
        let wanted: PushSubscription = serde_json::from_slice(&body.bytes)
            .map_err(|_| Refusal::Malformed("The body is not a subscription's JSON."))?;
        if find_origin(&self.context.config.push_services, &wanted.endpoint).is_none() {
            return Err(Refusal::Malformed(
                "The endpoint is not at a push service that this relay calls.",
            ));
        }

        let store = &self.context.store;
        store
            .write(move |ledger| ledger.subscribe(name, wanted))
            .await?;
        self.json_body(&json!({}), from)
    }

    /// Forgets the subscription of a mailbox whose secret the caller has shown.
    pub(super) async fn delete_push(
        &self,
        name: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let store = &self.context.store;
        store.write(move |ledger| ledger.unsubscribe(name)).await?;
        self.json_body(&json!({}), from)
    }
}
