//! A screen's calls to the control API.
//!
//! An error becomes the screen that explains it, so that `?` shows it. Only the `try_` calls and
//! [`PageContext::try_call_with_passphrase`] return the client's own error.

use allod_api::{
    FieldJson, GrantDirection, GrantJson, Items, ListGrants, OptionalWord, PeerJson, PreviewGrant,
    ReadFields, Request, ShowGrant, ShowPeer, ShowStatus, StatusJson,
};
use allod_client::{Client, ClientError, JsonRequest, PendingAnswer, parse_answer};
use allod_protocol::{model::refusal::Code, step::command::NodeKind};
use serde::de::DeserializeOwned;

use super::{Locale, context::PageContext, page_error::PageError, parts::*};

impl PageContext {
    /// Sends a request in the page's language, and leaves its error to the caller.
    pub fn try_call<R: JsonRequest>(&self, request: R) -> PendingAnswer<'static, R::Answer> {
        call_with_owned_client(self.client.clone().with_lang(lang()), request.to_call())
    }

    /// Sends a request. If it fails, the error is the screen that says why.
    pub async fn call<R: JsonRequest>(&self, request: R) -> Result<R::Answer, PageError> {
        self.try_call(request)
            .await
            .map_err(|error| self.error_screen(&error))
    }

    /// Sends a request. If the node refuses it, the error redirects to `return_path`, whose screen
    /// says why.
    pub async fn call_or_redirect<R: JsonRequest>(
        &self,
        request: R,
        return_path: impl AsRef<str>,
    ) -> Result<R::Answer, PageError> {
        self.try_call(request)
            .await
            .map_err(|error| self.redirect_with_refusal(return_path, &error))
    }

    /// Like [`Self::try_call`], but returns `None` for "not found".
    pub async fn try_call_or_none<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, ClientError> {
        match self.try_call(request).await {
            Err(ClientError::Rejected(error)) if error.code == Code::NotFound => Ok(None),
            other => other.map(Some),
        }
    }

    /// Like [`Self::call`], but returns `None` for "not found".
    pub async fn call_or_none<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, PageError> {
        self.try_call_or_none(request)
            .await
            .map_err(|error| self.error_screen(&error))
    }

    /// Asks for something that the screen can do without, and returns `None` if the call fails.
    /// Only an answer that can't be parsed is an error.
    pub async fn call_optional<R: JsonRequest>(
        &self,
        request: R,
    ) -> Result<Option<R::Answer>, PageError> {
        let Ok(answer) = self.try_call(request.to_call().untyped()).await else {
            return Ok(None);
        };
        parse_answer(answer)
            .map(Some)
            .map_err(|error| self.error_screen(&error))
    }

    /// Sends a request that requires the passphrase each time.
    pub fn try_call_with_passphrase<R: JsonRequest>(
        &self,
        request: R,
        passphrase: &str,
    ) -> PendingAnswer<'static, R::Answer> {
        let client = self.client.clone();
        client.set_passphrase(passphrase);
        call_with_owned_client(client, request.to_call())
    }

    /// Fetches the items of the first page of a listing.
    pub async fn list_first_page<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        Ok(self.call(request).await?.items)
    }

    /// Fetches the first page of a listing that the screen can do without. It is empty if the call
    /// fails.
    pub async fn list_optional<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        let page = self.call_optional(request).await?;
        Ok(page.map(|page| page.items).unwrap_or_default())
    }

    /// Fetches the items of all pages of a listing.
    pub async fn list_all<T: DeserializeOwned + Send + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        self.list_at_least(usize::MAX, request).await
    }

    /// Fetches pages of a listing until they hold at least `count` items, or the listing ends.
    pub async fn list_at_least<T: DeserializeOwned + Send + 'static>(
        &self,
        count: usize,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, PageError> {
        self.client
            .list_at_least(count, request)
            .await
            .map_err(|error| self.error_screen(&error))
    }

    /// Fetches the relationship with this petname or id.
    pub async fn load_peer(&self, name: &str) -> Result<PeerJson, PageError> {
        self.call(ShowPeer::new(name)).await
    }

    /// Loads one grant without its entries and uses.
    pub async fn load_grant(&self, id: &str) -> Result<GrantJson, PageError> {
        Ok(self.call(ShowGrant::new(id).brief(true)).await?.grant)
    }

    /// Loads the node's status in its brief form.
    pub async fn load_brief_status(&self) -> Result<StatusJson, PageError> {
        self.call(ShowStatus::new().brief(true)).await
    }

    /// Fetches the grants that were given to this peer, or to all, in any state.
    pub async fn load_given_grants(&self, peer: Option<&str>) -> Result<Vec<GrantJson>, PageError> {
        let request = ListGrants::new()
            .direction(GrantDirection::Given)
            .peer(peer);
        self.list_all(request).await
    }

    /// Adapts the context to a screen about this peer, so that a person is not called "it".
    pub async fn with_wording_for(self, peer: &str) -> Self {
        let peer = self.load_peer(peer).await;
        let is_person = peer.is_ok_and(|peer| peer.kind.is(NodeKind::Person));
        Locale::set_of_person(is_person);
        self
    }

    /// Fetches the fields of a record. There are none if it does not exist.
    pub async fn load_fields_or_empty(&self, record: &str) -> Result<Vec<FieldJson>, PageError> {
        let page = self.call_or_none(ReadFields::new([record])).await?;
        Ok(page.map(|page| page.items).unwrap_or_default())
    }

    /// Fetches the values that a peer would get under these selectors.
    pub async fn preview_grant(
        &self,
        peer: &str,
        selectors: &[&str],
    ) -> Result<Vec<FieldJson>, PageError> {
        self.preview_with_address(peer, selectors, None).await
    }

    /// Like [`Self::preview_grant`], with the address in this record instead of the proposed one.
    pub async fn preview_with_address(
        &self,
        peer: &str,
        selectors: &[&str],
        address: Option<&str>,
    ) -> Result<Vec<FieldJson>, PageError> {
        let request = PreviewGrant::new(selectors)
            .peer(peer)
            .address(address)
            .skip_missing(true);
        self.list_first_page(request).await
    }
}

/// Sends a call with a future that owns its client, and so borrows nothing from the screen.
fn call_with_owned_client<A: DeserializeOwned + 'static>(
    client: Client,
    call: allod_api::Call<A>,
) -> PendingAnswer<'static, A> {
    Box::pin(async move { client.call(call).await })
}
