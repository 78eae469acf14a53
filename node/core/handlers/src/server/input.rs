//! Reads and validates requests, and refuses any unknown member or parameter.
//!
//! A member that is `null` counts as absent, at any depth.
//!
//! The server reads the whole body, within its size and time limits, before a handler runs. The
//! body is wiped afterwards, since it may hold a passphrase or a value.

use std::{str::FromStr, sync::Arc};

use allod_api::{Operation, OrText, Word};
use allod_protocol::{
    model::{
        path::{FieldPath, Kind, Path, PathError, RecordPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
    },
    step::command::{Mode, Page},
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::{PAGE_DEFAULT, PAGE_MAX},
};
use axum::{
    Router,
    extract::{FromRequestParts, MatchedPath, Query, RawPathParams, Request, State},
    http::{Uri, request::Parts},
    middleware,
};
use futures::FutureExt;
use itertools::Itertools;
use serde_json::{Map, Value};
use zeroize::Zeroizing;

use super::{
    Api, ApiError,
    nulls::without_null_members,
    openapi::{OperationEntry, QueryField},
    path_excerpt,
};

/// The complete body of a request.
#[derive(Clone)]
pub struct BufferedBody(pub Arc<Zeroizing<Vec<u8>>>);

impl AsRef<[u8]> for BufferedBody {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

impl<S: Sync> FromRequestParts<S> for BufferedBody {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, ApiError> {
        // It is taken out, so that a handler can free a large body before it answers.
        Ok(parts
            .extensions
            .remove::<Self>()
            .unwrap_or_else(|| Self(Arc::default())))
    }
}

/// Reads an operation from the URL and the body. An empty body is an empty object.
pub(super) fn parse_operation<O: Operation>(
    request: &mut Parts,
    entry: &OperationEntry,
) -> Result<O, Failure> {
    let (parts, mut fields) = split_request(request, entry)?;
    if let Some(json) = without_null_members(fields.as_ref()) {
        fields = BufferedBody(Arc::new(json));
    }

    let mut operation: O = serde_json::from_slice(fields.as_ref()).map_err(bad_body)?;
    for (field, part) in operation.parts_mut().into_iter().zip(parts) {
        *field = part;
    }
    Ok(operation)
}

/// The refusal of a body that does not parse. Serde's reason may quote the body, so it goes to the
/// caller that sent the request, and nowhere else.
fn bad_body(error: serde_json::Error) -> Failure {
    NodeRefusal::BadBody {
        why: error.to_string(),
    }
    .into()
}

/// Refuses each query parameter that its operation does not have.
pub fn reject_unknown_parameters(
    router: Router<Api>,
    entries: &[Arc<OperationEntry>],
) -> Router<Api> {
    router.route_layer(middleware::map_request_with_state(
        Arc::from(entries),
        check_parameters,
    ))
}

/// The middleware that refuses a request with a query parameter that its route does not declare.
/// `HEAD` counts as `GET`.
async fn check_parameters(
    State(entries): State<Arc<[Arc<OperationEntry>]>>,
    path: MatchedPath,
    Parameters(given): Parameters,
    request: Request,
) -> Result<Request, ApiError> {
    let method = if request.method() == "HEAD" {
        "GET"
    } else {
        request.method().as_str()
    };
    let is_known = |name| {
        entries
            .iter()
            .any(|entry| entry.route.matches(method, path.as_str()) && entry.has_parameter(name))
    };
    match given.iter().find(|(name, _)| !is_known(name)) {
        Some((name, _)) => Err(bad_parameter(name, "is none of this route's").into()),
        None => Ok(request),
    }
}

/// Reads a cursor that is the number of rows to skip.
pub fn parse_offset(after: Option<&str>) -> Result<u32, Failure> {
    after
        .map_or(Ok(0), str::parse)
        .map_err(|_| bad_parameter("after", "is not a cursor"))
}

/// Splits a request into the values of the operation's URL fields (`route.parts`), which come from
/// the path or else the query, and its other fields as a JSON object. That object is the body, or
/// is built from the query if the body is empty or the operation takes none.
fn split_request(
    request: &mut Parts,
    entry: &OperationEntry,
) -> Result<(Vec<String>, BufferedBody), Failure> {
    // Escaped bytes that are not UTF-8 name nothing.
    let segments = RawPathParams::from_request_parts(request, &())
        .now_or_never()
        .and_then(Result::ok);
    let segments = segments.ok_or_else(|| NodeRefusal::NoRoute {
        path: path_excerpt(&request.uri),
    })?;

    let query = Parameters::from_uri(&request.uri)?;
    let mut parts = Vec::new();
    for name in entry.route.parts {
        match segments.iter().find(|(segment, _)| segment == name) {
            Some((_, text)) => parts.push(text.to_owned()),
            None => parts.push(query.required(name)?),
        }
    }

    let body = request.extensions.remove::<BufferedBody>();
    let fields = match body {
        Some(body) if entry.has_body && !body.0.trim_ascii().is_empty() => require_object(body)?,
        _ => query.to_json_body(&entry.query)?,
    };
    Ok((parts, fields))
}

/// Refuses a body that is not a JSON object, since Serde would also read a struct from an array.
fn require_object(body: BufferedBody) -> Result<BufferedBody, Failure> {
    if !body.0.trim_ascii().starts_with(b"{") {
        return Err(NodeRefusal::BadBody {
            why: "expected an object".to_owned(),
        }
        .into());
    }
    Ok(body)
}

/// The page of a listing that a request names.
pub fn parse_page(limit: Option<usize>, after: Option<String>) -> Result<Page, Failure> {
    let limit = limit.unwrap_or(PAGE_DEFAULT);
    if !(1..=PAGE_MAX).contains(&limit) {
        return Err(bad_parameter(
            "limit",
            &format!("is not from 1 to {PAGE_MAX}"),
        ));
    }
    Ok(Page { limit, after })
}

/// The query parameters of a request. Any that its route does not document have already been
/// refused.
#[derive(Debug)]
pub struct Parameters(pub Vec<(String, String)>);

impl<S: Sync> FromRequestParts<S> for Parameters {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, ApiError> {
        Ok(Self::from_uri(&parts.uri)?)
    }
}

impl Parameters {
    /// Parses the query of a URI.
    pub fn from_uri(uri: &Uri) -> Result<Self, Failure> {
        match Query::try_from_uri(uri) {
            Ok(Query(pairs)) => Ok(Self(pairs)),
            Err(error) => Err(bad_parameter("?", &error.body_text())),
        }
    }

    /// These fields of an operation as a JSON object, so that a query is parsed like a body.
    fn to_json_body(&self, fields: &[QueryField]) -> Result<BufferedBody, Failure> {
        let mut object = Map::new();
        for field in fields {
            if let Some(value) = self.field_value(field)? {
                object.insert(field.name.clone(), value);
            }
        }
        let json = Value::Object(object).to_string();
        Ok(BufferedBody(Arc::new(json.into_bytes().into())))
    }

    /// One field of an operation, as the JSON value that its schema asks for.
    fn field_value(&self, field: &QueryField) -> Result<Option<Value>, Failure> {
        let QueryField {
            name,
            schema,
            is_required,
        } = field;
        let expected_number = match name.as_str() {
            "after" => "a cursor",
            "wait" => "a number of seconds",
            _ => "a number",
        };
        let value = match schema["type"].as_str() {
            Some("boolean") => self.parse(name, "true or false")?.map(Value::Bool),
            Some("integer") => self.parse::<u64>(name, expected_number)?.map(Value::from),
            Some("array") => Some(self.all(name).into()),
            _ => self.optional(name)?.map(Value::String),
        };

        match (value, schema["enum"].as_array()) {
            (None, _) if *is_required => Err(bad_parameter(name, "is missing")),
            (Some(word), Some(words)) if !words.contains(&word) => {
                let words: Vec<_> = words.iter().filter_map(Value::as_str).collect();
                Err(bad_parameter(
                    name,
                    &format!("is not {}", words.join(" or ")),
                ))
            }
            (value, _) => Ok(value),
        }
    }

    /// All values of this name.
    pub fn all(&self, name: &str) -> Vec<String> {
        self.0
            .iter()
            .filter(|(key, _)| key == name)
            .map(|(_, value)| value.clone())
            .collect()
    }

    /// Parses a parameter that may occur only once. `expected` describes its type in the error. An
    /// empty one counts as absent, unless its type can be empty.
    pub fn parse<T: FromStr>(&self, name: &str, expected: &str) -> Result<Option<T>, Failure> {
        match &self.all(name)[..] {
            [] => Ok(None),
            [text] => match text.parse() {
                Ok(value) => Ok(Some(value)),
                Err(_) if text.is_empty() => Ok(None),
                Err(_) => Err(bad_parameter(name, &format!("is not {expected}"))),
            },
            _ => Err(bad_parameter(name, "is given twice")),
        }
    }

    /// Returns a parameter that may occur only once. An empty one counts as absent.
    fn optional(&self, name: &str) -> Result<Option<String>, Failure> {
        Ok(self
            .parse::<String>(name, "a text")?
            .filter(|value| !value.is_empty()))
    }

    fn required(&self, name: &str) -> Result<String, Failure> {
        self.optional(name)?
            .ok_or_else(|| bad_parameter(name, "is missing"))
    }

    /// The page of a listing that `limit` and `after` name.
    pub fn page(&self) -> Result<Page, Failure> {
        parse_page(self.parse("limit", "a number")?, self.optional("after")?)
    }
}

/// The refusal of one parameter or member. `why` continues a sentence that begins with its name.
pub fn bad_parameter(name: &str, why: &str) -> Failure {
    NodeRefusal::BadParameter {
        name: name.chars().take(64).collect(),
        why: why.to_owned(),
    }
    .into()
}

fn parse_as<T: FromStr<Err = PathError>>(text: &str) -> Result<T, Failure> {
    text.parse()
        .map_err(|error| Refusal::bad_path(text, &error).into())
}

/// Parses the path of a record or of a field.
pub fn parse_path(text: &str) -> Result<Path, Failure> {
    parse_as(text)
}

/// Parses the path of a field, and refuses that of a record.
pub fn parse_field_path(text: &str) -> Result<FieldPath, Failure> {
    match parse_path(text)? {
        Path::Field(path) => Ok(path),
        Path::Record(_) => Err(Refusal::NeedsField {
            path: text.to_owned(),
        }
        .into()),
    }
}

pub fn parse_record_path(text: &str) -> Result<RecordPath, Failure> {
    parse_as(text)
}

pub fn parse_selectors(texts: &[String]) -> Result<Vec<Selector>, Failure> {
    texts.iter().map(|text| parse_as(text)).collect()
}

/// Parses what a company asks for, passes on or reports as leaked, where `contact/me/address` stands
/// for the lines of the home address. A selector that is named twice is returned once.
pub fn parse_asked_selectors(texts: &[String]) -> Result<Vec<Selector>, Failure> {
    let mut selectors = Vec::new();
    for text in texts {
        if text == postal::WHOLE {
            selectors.extend(postal::own_selectors());
        } else {
            selectors.push(parse_as(text)?);
        }
    }
    Ok(selectors.into_iter().unique().collect())
}

/// Parses a purpose. The refusal of an unknown one suggests the nearest.
pub fn parse_purpose(word: &str) -> Result<Purpose, Failure> {
    Purpose::parse(word).map_err(|nearest| {
        Refusal::UnknownPurpose {
            word: word.chars().take(64).collect(),
            nearest: nearest.join(", "),
        }
        .into()
    })
}

/// The purpose that a request names, or the refusal of [`parse_purpose`].
pub fn require_purpose(member: &OrText<Purpose>) -> Result<Purpose, Failure> {
    match member {
        OrText::Value(purpose) => Ok(purpose.clone()),
        OrText::Text(text) => parse_purpose(text),
    }
}

/// The mode that a request names. An unknown word is refused.
pub fn require_mode(word: &Word<Mode>) -> Result<Mode, Failure> {
    word.known()
        .ok_or_else(|| bad_parameter("mode", "is not follow, once, reference or give"))
}

/// Returns the mode of a grant or an ask: the one that `word` names, or else the default for
/// `selectors`, which are the required and the optional ones. If all of them are computed answers,
/// the mode is `once`, and any other is refused.
pub fn require_mode_for(
    word: Option<&Word<Mode>>,
    selectors: [&[Selector]; 2],
) -> Result<Mode, Failure> {
    let usual = Mode::default_for(selectors.into_iter().flatten());
    match word.map_or(Ok(usual), require_mode)? {
        mode if usual == Mode::Once && mode != usual => Err(Refusal::AnswersOnce {}.into()),
        mode => Ok(mode),
    }
}

pub fn parse_kind(text: &str) -> Result<Kind, Failure> {
    Kind::parse(text).map_err(|error| Refusal::bad_path(text, &error).into())
}

#[cfg(test)]
mod tests {
    use super::{parse_asked_selectors, postal};

    #[test]
    fn only_the_own_address_stands_for_its_lines() {
        let own = ["contact/me/address", "contact/me/city"].map(String::from);
        assert_eq!(
            parse_asked_selectors(&own).ok(),
            Some(postal::own_selectors())
        );

        let other = parse_asked_selectors(&["wallet/main/address".to_owned()]);
        assert_eq!(
            other.ok(),
            Some(vec!["wallet/main/address".parse().unwrap()])
        );
    }
}
