//! A screen's calls to the control API. An error becomes the screen that explains it, but the `try_` calls and
//! `post_proved` return it.
//!
//! Each answer is read into its route's type, and one that does not fit is an error.
//!
//! The client's futures are boxed here, so that they are not compiled into each screen's own.

use futures::FutureExt;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::{Value, json};

use super::{auth::PageContext, frame::Trouble};
use crate::{
    api::{
        json::{FieldJson, PeerJson, Text},
        reply::Items,
    },
    client::{Client, ClientError, Url, read},
};

impl PageContext {
    pub async fn try_get<T: DeserializeOwned>(&self, url: &Url) -> Result<T, ClientError> {
        self.client.fetch(url).await
    }

    pub async fn get<T: DeserializeOwned>(&self, url: &Url) -> Result<T, Trouble> {
        self.try_get(url).await.map_err(|error| self.trouble(&error))
    }

    pub async fn try_get_or_none<T: DeserializeOwned>(&self, url: &Url) -> Result<Option<T>, ClientError> {
        match self.try_get(url).await {
            Err(ClientError::Answered(error)) if error.code == "not_found" => Ok(None),
            other => other.map(Some),
        }
    }

    /// Returns `None` for "not found".
    pub async fn get_or_none<T: DeserializeOwned>(&self, url: &Url) -> Result<Option<T>, Trouble> {
        self.try_get_or_none(url).await.map_err(|error| self.trouble(&error))
    }

    /// Asks for something that the screen can do without. Only an answer that does not fit is an error.
    pub async fn get_if_any<T: DeserializeOwned>(&self, url: &Url) -> Result<Option<T>, Trouble> {
        self.try_get(url).await.ok().map(read).transpose().map_err(|error| self.trouble(&error))
    }

    /// The items of the first page of a listing.
    pub async fn items<T: DeserializeOwned>(&self, url: &Url) -> Result<Vec<T>, Trouble> {
        Ok(self.get::<Items<T>>(url).await?.items)
    }

    /// The same for a listing that the screen can do without.
    pub async fn items_if_any<T: DeserializeOwned>(&self, url: &Url) -> Result<Vec<T>, Trouble> {
        Ok(self.get_if_any::<Items<T>>(url).await?.map(|page| page.items).unwrap_or_default())
    }

    pub async fn all<T: DeserializeOwned>(&self, url: &Url, most: usize) -> Result<Vec<T>, Trouble> {
        all(&self.client, url, most).await.map_err(|error| self.trouble(&error))
    }

    pub async fn try_post_for<T: DeserializeOwned>(&self, url: &Url, body: Value) -> Result<T, ClientError> {
        read(self.client.clone().speaking(self.locale.lang()).post(url, body).boxed().await?)
    }

    /// Posts, and reads the answer.
    pub async fn post_for<T: DeserializeOwned>(&self, url: &Url, body: Value) -> Result<T, Trouble> {
        self.try_post_for(url, body).await.map_err(|error| self.trouble(&error))
    }

    pub async fn try_post(&self, url: &Url, body: Value) -> Result<(), ClientError> {
        self.try_post_for::<IgnoredAny>(url, body).await.map(drop)
    }

    /// Posts, where only success matters.
    pub async fn post(&self, url: &Url, body: Value) -> Result<(), Trouble> {
        self.try_post(url, body).await.map_err(|error| self.trouble(&error))
    }

    /// Posts to a route that requires the passphrase each time.
    pub async fn post_proved<T: DeserializeOwned>(
        &self,
        url: &Url,
        body: Value,
        passphrase: &str,
    ) -> Result<T, ClientError> {
        let client = self.client.clone();
        client.prove(passphrase);
        read(client.post(url, body).boxed().await?)
    }

    pub async fn peer(&self, name: &str) -> Result<PeerJson, Trouble> {
        self.get(&Url::new("/v1/peers").part(name)).await
    }

    /// Adapts the context to a screen about this peer, so that a person is not called "it".
    pub async fn about(mut self, peer: &str) -> Self {
        self.locale.of_person = self.peer(peer).await.is_ok_and(|peer| peer.kind.as_text() == "person");
        self
    }

    /// The fields of a record, or none if it does not exist.
    pub async fn fields_or_none(&self, record: &str) -> Result<Vec<FieldJson>, Trouble> {
        let found: Option<Items<FieldJson>> = self.get_or_none(&Url::new("/v1/fields").with("path", record)).await?;
        Ok(found.map(|page| page.items).unwrap_or_default())
    }

    /// The values that a peer gets under these selectors.
    pub async fn preview(&self, peer: &str, selectors: &[&str]) -> Result<Vec<FieldJson>, Trouble> {
        let asked = json!({ "peer": peer, "selectors": selectors, "skip_missing": true, "as_lent": true });
        Ok(self.post_for::<Items<FieldJson>>(&Url::new("/v1/preview"), asked).await?.items)
    }
}

/// Fetches the items of a listing page by page, until it ends or at least `most` are fetched.
pub async fn all<T: DeserializeOwned>(client: &Client, url: &Url, most: usize) -> Result<Vec<T>, ClientError> {
    let (mut found, mut after) = (Vec::new(), None::<String>);
    loop {
        let page: Items<T> =
            client.fetch(&url.clone().with("limit", "1000").with_some("after", after.as_deref())).await?;
        found.extend(page.items);
        after = page.next;
        if after.is_none() || found.len() >= most {
            return Ok(found);
        }
    }
}
