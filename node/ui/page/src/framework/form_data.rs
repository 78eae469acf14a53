//! The fields that a form or a query sent.

use allod_api::{Secret, Url};
use allod_client::ClientError;
use allod_messages::{Lang, failure::error_json};
use allod_runtime::failure::NodeRefusal;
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
        for (_, value) in &mut self.0 {
            zeroize::Zeroize::zeroize(value);
        }
    }
}

impl FormData {
    /// Creates a form as if it had been submitted with these names and values.
    pub fn from_pairs(pairs: &[(&str, &str)]) -> Self {
        let fields = pairs
            .iter()
            .map(|&(name, value)| (name.into(), value.into()));
        Self(fields.collect())
    }

    /// Adds a field.
    pub fn push(&mut self, name: impl Into<String>, value: impl Into<String>) {
        self.0.push((name.into(), value.into()));
    }

    /// Reads the query of an address. A malformed one has no fields.
    pub fn from_query(uri: &Uri) -> Self {
        Query::try_from_uri(uri)
            .map(|query| Self(query.0))
            .unwrap_or_default()
    }

    /// Reads a multipart form into its text fields, and the name and content of each chosen file.
    ///
    /// # Errors
    /// The form is malformed or too large, or its connection fails.
    pub async fn from_multipart(
        mut form: Multipart,
    ) -> Result<(Self, Vec<(String, Bytes)>), MultipartError> {
        let mut fields = Self::default();
        let mut files = Vec::new();

        while let Some(field) = form.next_field().await? {
            let file_name = field.file_name().unwrap_or_default().to_owned();
            let name = field.name().unwrap_or_default().to_owned();
            let bytes = field.bytes().await?;

            if file_name.is_empty() {
                // Our pages send UTF-8. `Field::text` would add the tables of all other encodings
                // to a phone's download.
                fields.push(name, String::from_utf8_lossy(&bytes));
            } else {
                files.push((file_name, bytes));
            }
        }
        Ok((fields, files))
    }

    /// The trimmed value of a field, unless it is empty or missing.
    pub fn non_empty(&self, name: &str) -> Option<&str> {
        Some(self.value(name)).filter(|value| !value.is_empty())
    }

    /// The trimmed value of a field, or `default` if it is empty or missing.
    pub fn value_or<'f>(&'f self, name: &str, default: &'f str) -> &'f str {
        self.non_empty(name).unwrap_or(default)
    }

    /// Whether a field is filled in or ticked.
    pub fn has(&self, name: &str) -> bool {
        self.non_empty(name).is_some()
    }

    /// The trimmed value of a field, or an empty string if it is missing.
    #[must_use]
    pub fn value(&self, name: &str) -> &str {
        self.untrimmed(name).trim()
    }

    /// The value without trimming, since spaces are part of a passphrase.
    #[must_use]
    pub fn untrimmed(&self, name: &str) -> &str {
        self.0
            .iter()
            .find(|(field, _)| field == name)
            .map_or("", |(_, value)| value)
    }

    /// A passphrase as it was typed, unless its field is empty.
    pub fn secret(&self, name: &str) -> Option<Secret> {
        Some(self.untrimmed(name))
            .filter(|typed| !typed.is_empty())
            .map(Secret::new)
    }

    /// The new passphrase that was typed twice.
    ///
    /// # Errors
    /// The id of the sentence that says what is wrong.
    pub fn new_passphrase(&self) -> Result<&str, &'static str> {
        match self.untrimmed("p1") {
            "" => Err("page-passphrase-none"),
            typed if allod_runtime::passphrase::is_weak(typed) => Err("page-passphrase-weak"),
            typed if typed != self.untrimmed("p2") => Err("page-passphrase-differs"),
            typed => Ok(typed),
        }
    }

    /// The language that was chosen.
    pub fn lang(&self) -> Lang {
        if self.value("lang") == Lang::French.as_str() {
            Lang::French
        } else {
            Lang::English
        }
    }

    /// All values of a name, such as the ticked checkboxes.
    #[must_use]
    pub fn values(&self, name: &str) -> Vec<&str> {
        self.0
            .iter()
            .filter(|(field, _)| field == name)
            .map(|(_, value)| value.as_str())
            .collect()
    }

    /// All values of a name, split at spaces, since one checkbox may stand for several selectors.
    pub fn split_values(&self, name: &str) -> Vec<&str> {
        self.values(name)
            .into_iter()
            .flat_map(|value| value.split(' '))
            .collect()
    }

    /// The fields that were filled in, with `prefix` before each name.
    pub fn filled_fields(&self, prefix: &str) -> Vec<(String, &str)> {
        self.0
            .iter()
            .map(|(name, value)| (format!("{prefix}{name}"), value.trim()))
            .filter(|(_, value)| !value.is_empty())
            .collect()
    }

    /// Returns where to redirect afterwards: to the pairing screen if the field `link` has a
    /// company's link, and otherwise to the path in the field `then`. It is never another site.
    pub fn return_path(&self) -> String {
        if let Some(link) = self.non_empty("link") {
            return Url::new("/connect")
                .with_param("text", link)
                .as_str()
                .to_owned();
        }

        let path = self.untrimmed("then");
        if is_local_path(path) {
            path.to_owned()
        } else {
            "/".to_owned()
        }
    }
}

/// Whether a redirect to this address stays on our own site. A browser reads `//` as the start of
/// another host, treats a backslash as a slash, and drops tabs and line breaks.
fn is_local_path(address: &str) -> bool {
    let is_plain = address
        .bytes()
        .all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    is_plain && address.starts_with('/') && !address.starts_with("//")
}

/// Parses the value of a form's choice into one of the API's enums.
///
/// # Errors
/// The refusal that the node itself gives for a value that it does not know.
pub fn parse_choice<T: DeserializeOwned>(value: &str) -> Result<T, ClientError> {
    serde_json::from_value(value.into()).map_err(|error| {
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
            return Ok(Self::from_query(request.uri()));
        }

        Form::from_request(request, &())
            .await
            .map(|form| Self(form.0))
            .map_err(IntoResponse::into_response)
    }
}
