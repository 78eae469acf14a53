//! Extractors that validate requests, and refuse any unknown member or parameter.
//!
//! The server reads the whole body, within its size and time limits, before a handler runs. The body is wiped
//! afterwards, since it may hold a passphrase or a value.

use std::{str::FromStr, sync::Arc};

use allod_core::{
    daemon::limits::{PAGE_DEFAULT, PAGE_MAX},
    failure::{Failure, NodeRefusal},
};
use allod_protocol::{
    model::{
        path::{FieldPath, Kind, Path, RecordPath, Selector},
        purpose::Purpose,
        refusal::Refusal,
    },
    step::command::{Mode, Page},
};
use axum::{
    extract::{self, FromRequestParts, Query},
    http::request::Parts,
};
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use super::{ApiError, shown};

/// The complete body of a request.
#[derive(Clone)]
pub struct Whole(pub Arc<Zeroizing<Vec<u8>>>);

impl AsRef<[u8]> for Whole {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

impl<S: Sync> FromRequestParts<S> for Whole {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, ApiError> {
        // It is taken out, so that a handler can free a large body before it answers.
        Ok(parts.extensions.remove::<Self>().unwrap_or_else(|| Self(Arc::default())))
    }
}

/// The body of a request, as JSON of this type. An empty body is an empty object.
pub struct Body<T>(pub T);

impl<T: DeserializeOwned, S: Sync> FromRequestParts<S> for Body<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let Whole(bytes) = Whole::from_request_parts(parts, state).await?;
        let bytes: &[u8] = if bytes.trim_ascii().is_empty() { b"{}" } else { &bytes };
        // Serde would also read a struct from an array.
        if !bytes.trim_ascii().starts_with(b"{") {
            return Err(NodeRefusal::BadBody { why: "expected an object".to_owned() }.into());
        }
        // The reason goes to the caller that sent the body, and nowhere else.
        serde_json::from_slice(bytes).map(Self).map_err(|error| NodeRefusal::BadBody { why: error.to_string() }.into())
    }
}

/// A text that is wiped when it is dropped.
#[derive(serde::Deserialize)]
#[serde(transparent)]
pub struct Secret(String);

impl Secret {
    pub fn wiped(mut self) -> Zeroizing<String> {
        Zeroizing::new(std::mem::take(&mut self.0))
    }
}

impl Drop for Secret {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.0);
    }
}

/// The variable segment of a request's path.
pub struct PathPart(pub String);

impl<S: Send + Sync> FromRequestParts<S> for PathPart {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let part = extract::Path::<String>::from_request_parts(parts, state).await;
        // The escaped bytes are not UTF-8, so they name nothing.
        part.map(|extract::Path(text)| Self(text)).map_err(|_| NodeRefusal::NoRoute { path: shown(&parts.uri) }.into())
    }
}

/// The query parameters of a request. Any that its route does not document have already been refused.
#[derive(Debug)]
pub struct Parameters(pub(crate) Vec<(String, String)>);

impl<S: Sync> FromRequestParts<S> for Parameters {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, ApiError> {
        Ok(Self(Query::try_from_uri(&parts.uri).map_err(|error| bad_parameter("?", &error.body_text()))?.0))
    }
}

/// Documents the parameters that [`Parameters::page`] reads.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub struct Paged {
    pub limit: Option<usize>,
    pub after: Option<String>,
}

impl Parameters {
    /// All values of this name.
    pub fn all(&self, name: &str) -> Vec<String> {
        self.0.iter().filter(|pair| pair.0 == name).map(|pair| pair.1.clone()).collect()
    }

    /// Parses a parameter that may occur only once. `expected` describes its type in the error.
    pub fn read<T: FromStr>(&self, name: &str, expected: &str) -> Result<Option<T>, Failure> {
        match &self.all(name)[..] {
            [] => Ok(None),
            [text] => text.parse().map(Some).map_err(|_| bad_parameter(name, &format!("is not {expected}"))),
            _ => Err(bad_parameter(name, "is given twice")),
        }
    }

    /// Returns a parameter that may occur only once. An empty one counts as absent.
    pub fn one(&self, name: &str) -> Result<Option<String>, Failure> {
        Ok(self.read::<String>(name, "a text")?.filter(|value| !value.is_empty()))
    }

    pub fn required(&self, name: &str) -> Result<String, Failure> {
        self.one(name)?.ok_or_else(|| bad_parameter(name, "is missing"))
    }

    pub fn flag(&self, name: &str) -> Result<bool, Failure> {
        Ok(self.read(name, "true or false")?.unwrap_or(false))
    }

    /// Returns the value that `words` gives for a parameter, and refuses any other word.
    pub fn word<T: Clone>(&self, name: &str, words: &[(&str, T)]) -> Result<Option<T>, Failure> {
        let Some(given) = self.one(name)? else { return Ok(None) };
        let why = format!("is not {}", Vec::from_iter(words.iter().map(|word| word.0)).join(" or "));
        Ok(Some(words.iter().find(|word| word.0 == given).ok_or_else(|| bad_parameter(name, &why))?.1.clone()))
    }

    /// The page of a listing that `limit` and `after` name.
    pub fn page(&self) -> Result<Page, Failure> {
        let limit: usize = self.read("limit", "a number")?.unwrap_or(PAGE_DEFAULT);
        if !(1..=PAGE_MAX).contains(&limit) {
            return Err(bad_parameter("limit", &format!("is not from 1 to {PAGE_MAX}")));
        }
        Ok(Page { limit, after: self.one("after")? })
    }
}

pub(crate) fn bad_parameter(name: &str, why: &str) -> Failure {
    NodeRefusal::BadParameter { name: name.chars().take(64).collect(), why: why.to_owned() }.into()
}

pub(crate) fn path(text: &str) -> Result<Path, Failure> {
    text.parse().map_err(|error| Refusal::bad_path(text, &error).into())
}

pub(crate) fn field_path(text: &str) -> Result<FieldPath, Failure> {
    match path(text)? {
        Path::Field(path) => Ok(path),
        Path::Record(_) => Err(Refusal::NeedsField { path: text.to_owned() }.into()),
    }
}

pub(crate) fn record_path(text: &str) -> Result<RecordPath, Failure> {
    text.parse().map_err(|error| Refusal::bad_path(text, &error).into())
}

pub(crate) fn selectors(texts: &[String]) -> Result<Vec<Selector>, Failure> {
    let read = |text: &String| text.parse().map_err(|error| Refusal::bad_path(text, &error).into());
    texts.iter().map(read).collect()
}

pub(crate) fn read_purpose(word: &str) -> Result<Purpose, Failure> {
    Purpose::parse(word).map_err(|nearest| {
        Refusal::UnknownPurpose { word: word.chars().take(64).collect(), nearest: nearest.join(", ") }.into()
    })
}

pub(crate) fn read_mode(word: &str) -> Result<Mode, Failure> {
    Mode::parse(word).ok_or_else(|| bad_parameter("mode", "is not follow, once, reference or give"))
}

/// Reads the mode for these selectors. For computed answers alone it is `once`, and no other can be named.
pub(crate) fn read_mode_for(word: Option<&str>, selectors: [&[Selector]; 2]) -> Result<Mode, Failure> {
    let usual = Mode::usual_for(selectors.into_iter().flatten());
    match word.map_or(Ok(usual), read_mode)? {
        mode if usual == Mode::Once && mode != usual => Err(Refusal::AnswersOnce {}.into()),
        mode => Ok(mode),
    }
}

pub fn read_kind(text: &str) -> Result<Kind, Failure> {
    Kind::parse(text).map_err(|error| Refusal::bad_path(text, &error).into())
}
