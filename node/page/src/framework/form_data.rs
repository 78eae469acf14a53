//! The fields that a form or a query sent.

use allod_api::{Secret, Url};
use allod_client::ClientError;
use allod_core::failure::NodeRefusal;
use allod_messages::{Lang, failure::error_json};
use axum::{
    body::Bytes,
    extract::{Form, FromRequest, Multipart, Query, Request, multipart::MultipartError},
    http::{Method, Uri},
    response::{IntoResponse, Response},
};
use serde::de::DeserializeOwned;

/// The fields of a form or a query. They are wiped on drop, since one may be a passphrase.
#[derive(Default)]
pub struct FormData(Vec<(String, String)>);

impl Drop for FormData {
    fn drop(&mut self) {
        self.0
            .iter_mut()
            .for_each(|(_, value)| zeroize::Zeroize::zeroize(value));
    }
}

impl FormData {
    /// A form as if it had been filled in like this.
    pub fn of(pairs: &[(&str, &str)]) -> Self {
        Self(
            pairs
                .iter()
                .map(|&(name, value)| (name.into(), value.into()))
                .collect(),
        )
    }

    pub fn push(&mut self, name: impl Into<String>, value: impl Into<String>) {
        self.0.push((name.into(), value.into()));
    }

    pub fn of_query(uri: &Uri) -> Self {
        Query::try_from_uri(uri)
            .map(|query| Self(query.0))
            .unwrap_or_default()
    }

    /// The text fields of a form with files, and the name and content of each file that was chosen.
    pub async fn with_files(
        mut form: Multipart,
    ) -> Result<(Self, Vec<(String, Bytes)>), MultipartError> {
        let mut sent = Self::default();
        let mut files = Vec::new();
        while let Some(field) = form.next_field().await? {
            match field
                .file_name()
                .filter(|file| !file.is_empty())
                .map(str::to_owned)
            {
                Some(file) => files.push((file, field.bytes().await?)),
                None => {
                    // Our pages send UTF-8. `text` would add the tables of all other encodings to a
                    // phone's download.
                    let name = field.name().unwrap_or_default().to_owned();
                    sent.0.push((
                        name,
                        String::from_utf8_lossy(&field.bytes().await?).into_owned(),
                    ));
                }
            }
        }
        Ok((sent, files))
    }

    /// The value of a field, unless it is empty.
    pub fn some(&self, name: &str) -> Option<&str> {
        Some(self.one(name)).filter(|value| !value.is_empty())
    }

    /// The value of a field, or `usual` if it is empty.
    pub fn one_or<'f>(&'f self, name: &str, usual: &'f str) -> &'f str {
        self.some(name).unwrap_or(usual)
    }

    /// Whether a field is filled in or ticked.
    pub fn has(&self, name: &str) -> bool {
        self.some(name).is_some()
    }

    /// The trimmed value of a field, or an empty string if it is missing.
    #[must_use]
    pub fn one(&self, name: &str) -> &str {
        self.exact(name).trim()
    }

    /// The value without trimming, since spaces are part of a passphrase.
    #[must_use]
    pub fn exact(&self, name: &str) -> &str {
        self.0
            .iter()
            .find(|(known, _)| known == name)
            .map_or("", |(_, value)| value)
    }

    /// A passphrase as it was typed, unless its field is empty.
    pub fn secret(&self, name: &str) -> Option<Secret> {
        Some(self.exact(name))
            .filter(|typed| !typed.is_empty())
            .map(Secret::new)
    }

    /// The new passphrase that was typed twice.
    ///
    /// # Errors
    /// The id of the sentence that says what is wrong.
    pub fn new_passphrase(&self) -> Result<&str, &'static str> {
        match self.exact("p1") {
            "" => Err("page-passphrase-none"),
            typed if allod_core::passphrase::is_weak(typed) => Err("page-passphrase-weak"),
            typed if typed != self.exact("p2") => Err("page-passphrase-differs"),
            typed => Ok(typed),
        }
    }

    /// The language that was chosen.
    pub fn lang(&self) -> Lang {
        if self.one("lang") == Lang::French.as_str() {
            Lang::French
        } else {
            Lang::English
        }
    }

    /// All values of a name, such as the ticked checkboxes.
    #[must_use]
    pub fn all(&self, name: &str) -> Vec<&str> {
        self.0
            .iter()
            .filter(|(known, _)| known == name)
            .map(|(_, value)| value.as_str())
            .collect()
    }

    /// All values of a name, split at spaces, since one checkbox may stand for several selectors.
    pub fn words(&self, name: &str) -> Vec<&str> {
        self.all(name)
            .into_iter()
            .flat_map(|value| value.split(' '))
            .collect()
    }

    /// The fields that were filled in, with `prefix` before each name.
    pub fn filled(&self, prefix: &str) -> Vec<(String, &str)> {
        let fields = self
            .0
            .iter()
            .map(|(name, value)| (format!("{prefix}{name}"), value.trim()));
        fields.filter(|(_, value)| !value.is_empty()).collect()
    }

    /// Returns where to redirect afterwards: to the pairing screen with a company's `link`, or to
    /// `then`. It is never another site.
    pub fn then(&self) -> String {
        if let Some(link) = self.some("link") {
            return Url::new("/connect")
                .with_param("text", link)
                .as_str()
                .to_owned();
        }

        let then = self.exact("then");
        let is_plain = then
            .bytes()
            .all(|byte| byte.is_ascii_graphic() && byte != b'\\');
        if is_plain && then.starts_with('/') && !then.starts_with("//") {
            then
        } else {
            "/"
        }
        .to_owned()
    }
}

/// Reads a form's choice. A word that the form does not offer gets the node's own refusal.
pub fn chosen<T: DeserializeOwned>(word: &str) -> Result<T, ClientError> {
    serde_json::from_value(word.into()).map_err(|error| {
        let refusal = NodeRefusal::BadBody {
            why: error.to_string(),
        };
        ClientError::Rejected(Box::new(error_json(&refusal.into()).error))
    })
}

impl<S: Send + Sync> FromRequest<S> for FormData {
    type Rejection = Response;

    async fn from_request(request: Request, _: &S) -> Result<Self, Response> {
        if request.method() != Method::POST {
            return Ok(Self::of_query(request.uri()));
        }
        Form::from_request(request, &())
            .await
            .map(|form| Self(form.0))
            .map_err(IntoResponse::into_response)
    }
}
