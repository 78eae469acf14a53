//! A screen's calls to the control API. An error becomes the screen that explains it, but the
//! `try_` calls and `call_proved` return it.

use allod_api::{
    FieldJson, GrantDirection, GrantJson, Items, ListGrants, OptionalWord, PeerJson, PreviewGrant,
    ReadFields, Request, ShowPeer,
};
use allod_client::{Client, ClientError, JsonRequest, PendingAnswer, parse_answer};
use allod_protocol::{model::refusal::Code, step::command::NodeKind};
use serde::de::DeserializeOwned;

use super::{Locale, context::PageContext, frame::PageError, parts::*};

impl PageContext {
    pub fn try_call<R: JsonRequest>(&self, request: R) -> PendingAnswer<'static, R::Answer> {
        send(self.client.clone().with_lang(lang()), request.to_call())
    }

    pub async fn call<R: JsonRequest>(&self, request: R) -> Result<R::Answer, PageError> {
        self.try_call(request)
            .await
            .map_err(|error| self.trouble(&error))
    }

    /// If the node refuses, the screen at `back` says why.
    pub async fn call_or_back<R: JsonRequest>(
        &self,
        request: R,
        back: impl AsRef<str>,
    ) -> Result<R::Answer, PageError> {
        self.try_call(request)
            .await
            .map_err(|error| self.refused(back, &error))
    }

    pub async fn try_call_or_none<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, ClientError> {
        match self.try_call(request).await {
            Err(ClientError::Rejected(error)) if error.code == Code::NotFound => Ok(None),
            other => other.map(Some),
        }
    }

    /// Returns `None` for "not found".
    pub async fn call_or_none<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, PageError> {
        self.try_call_or_none(request)
            .await
            .map_err(|error| self.trouble(&error))
    }

    /// Asks for something that the screen can do without. Only an answer that does not fit is an
    /// error.
    pub async fn call_if_any<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, PageError> {
        self.try_call(request.to_call().untyped())
            .await
            .ok()
            .map(parse_answer)
            .transpose()
            .map_err(|error| self.trouble(&error))
    }

    /// Sends a request that requires the passphrase each time.
    pub fn call_proved<R: JsonRequest>(
        &self,
        request: R,
        passphrase: &str,
    ) -> PendingAnswer<'static, R::Answer> {
        let client = self.client.clone();
        client.set_passphrase(passphrase);
        send(client, request.to_call())
    }

    /// The items of the first page of a listing.
    pub async fn items<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        Ok(self.call(request).await?.items)
    }

    /// The same for a listing that the screen can do without.
    pub async fn items_if_any<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        Ok(self
            .call_if_any(request)
            .await?
            .map(|page| page.items)
            .unwrap_or_default())
    }

    /// The items of all pages of a listing.
    pub async fn all<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        self.at_least(usize::MAX, request).await
    }

    /// The items of as many pages as it takes to get `count`.
    pub async fn at_least<T: DeserializeOwned + 'static>(
        &self,
        count: usize,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        all(&self.client, request.to_call(), count)
            .await
            .map_err(|error| self.trouble(&error))
    }

    pub async fn peer(&self, name: &str) -> Result<PeerJson, PageError> {
        self.call(ShowPeer::new(name)).await
    }

    /// The grants that were given to this peer, or to all, in any state.
    pub async fn given(&self, peer: Option<&str>) -> Result<Vec<GrantJson>, PageError> {
        self.all(
            ListGrants::new()
                .direction(GrantDirection::Given)
                .peer(peer),
        )
        .await
    }

    /// Adapts the context to a screen about this peer, so that a person is not called "it".
    pub async fn about(self, peer: &str) -> Self {
        Locale::set_of_person(
            self.peer(peer)
                .await
                .is_ok_and(|peer| peer.kind.is(NodeKind::Person)),
        );
        self
    }

    /// The fields of a record, or none if it does not exist.
    pub async fn fields_or_none(&self, record: &str) -> Result<Vec<FieldJson>, PageError> {
        let found = self.call_or_none(ReadFields::new([record])).await?;
        Ok(found.map(|page| page.items).unwrap_or_default())
    }

    /// The values that a peer gets under these selectors.
    pub async fn preview(
        &self,
        peer: &str,
        selectors: &[&str],
    ) -> Result<Vec<FieldJson>, PageError> {
        self.items(
            PreviewGrant::new(selectors)
                .peer(peer)
                .skip_missing(true)
                .as_lent(true),
        )
        .await
    }
}

/// Fetches the items of a listing page by page, until it ends or at least `most` are fetched.
pub async fn all<T: DeserializeOwned + 'static>(
    client: &Client,
    call: allod_api::Call<Items<T>>,
    most: usize,
) -> Result<Vec<T>, ClientError> {
    let mut found = Vec::new();
    let mut after = None::<String>;
    loop {
        let page = client
            .call(call.to_call().page(1_000, after.as_deref()))
            .await?;
        found.extend(page.items);
        after = page.next;
        if after.is_none() || found.len() >= most {
            return Ok(found);
        }
    }
}

fn send<A: DeserializeOwned + 'static>(
    client: Client,
    call: allod_api::Call<A>,
) -> PendingAnswer<'static, A> {
    Box::pin(async move { client.call(call).await })
}
