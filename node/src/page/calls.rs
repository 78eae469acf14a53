//! A screen's calls to the control API. An error becomes the screen that explains it; the `try_` calls leave it to the caller.
//!
//! The client's futures are boxed here, so that they are not compiled into each screen's own.

use futures::FutureExt;
use serde_json::{Value, json};

use super::{auth::PageContext, frame::Trouble, json::items};
use crate::client::{Client, ClientError, Url};

impl PageContext {
    pub async fn try_get(&self, url: &Url) -> Result<Value, ClientError> {
        self.page.client().get(url).boxed().await
    }

    pub async fn get(&self, url: &Url) -> Result<Value, Trouble> {
        self.try_get(url).await.map_err(|error| self.trouble(&error))
    }

    pub async fn try_get_or_null(&self, url: &Url) -> Result<Value, ClientError> {
        match self.try_get(url).await {
            Err(ClientError::Answered(error)) if error["code"] == "not_found" => Ok(Value::Null),
            other => other,
        }
    }

    /// Null stands for "not found".
    pub async fn get_or_null(&self, url: &Url) -> Result<Value, Trouble> {
        self.try_get_or_null(url).await.map_err(|error| self.trouble(&error))
    }

    pub async fn all(&self, url: &Url, most: usize) -> Result<Vec<Value>, Trouble> {
        all(self.page.client(), url, most).await.map_err(|error| self.trouble(&error))
    }

    pub async fn try_post(&self, url: &Url, body: Value) -> Result<Value, ClientError> {
        self.page.client().clone().speaking(self.locale.lang()).post(url, body).boxed().await
    }

    pub async fn post(&self, url: &Url, body: Value) -> Result<Value, Trouble> {
        self.try_post(url, body).await.map_err(|error| self.trouble(&error))
    }

    /// For a route that takes the passphrase each time.
    pub async fn post_proved(&self, url: &Url, body: Value, passphrase: &str) -> Result<Value, ClientError> {
        let client = self.page.client().clone();
        client.prove(passphrase);
        client.post(url, body).boxed().await
    }

    pub async fn peer(&self, name: &str) -> Result<Value, Trouble> {
        self.get(&Url::new("/v1/peers").part(name)).await
    }

    /// The same guest on a screen about this peer, so that a person is not called "it".
    pub async fn about(mut self, peer: &str) -> Self {
        self.locale.of_person = self.peer(peer).await.is_ok_and(|peer| peer["kind"] == "person");
        self
    }

    /// The values that a peer gets under these selectors.
    pub async fn preview(&self, peer: &str, selectors: &[&str]) -> Result<Vec<Value>, Trouble> {
        let asked = json!({ "peer": peer, "selectors": selectors, "skip_missing": true });
        Ok(items(&self.post(&Url::new("/v1/preview"), asked).await?).to_vec())
    }
}

/// The items of a listing, page by page, until it ends or has given `most`.
pub async fn all(client: &Client, url: &Url, most: usize) -> Result<Vec<Value>, ClientError> {
    let (mut found, mut after) = (Vec::new(), Value::Null);
    loop {
        let mut page =
            client.get(&url.clone().with("limit", "1000").with_some("after", after.as_str())).boxed().await?;
        found.append(page["items"].as_array_mut().unwrap_or(&mut Vec::new()));
        after = page["next"].take();
        if !after.is_string() || found.len() >= most {
            return Ok(found);
        }
    }
}
