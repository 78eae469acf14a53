//! A request as it is sent, which still knows the type of its answer.

use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{route::Route, url::Url};

/// What a client can send: an operation, or a [`Call`] that was made of one.
pub trait Request {
    type Answer;

    /// Different operations with the same answer become the same type here.
    fn to_call(&self) -> Call<Self::Answer>;
}

/// An encoded request whose answer is an `A`.
pub struct Call<A> {
    pub method: &'static str,
    pub url: Url,
    pub body: Option<Value>,
    /// Parses the answer. It comes with the call, so that this crate compiles each parser once for
    /// all callers.
    pub parse: fn(&[u8]) -> serde_json::Result<A>,
}

/// What an operation answers with.
pub trait ParseAnswer: Sized {
    fn parse(body: &[u8]) -> serde_json::Result<Self>;
}

impl<A: DeserializeOwned> ParseAnswer for A {
    fn parse(body: &[u8]) -> serde_json::Result<Self> {
        serde_json::from_slice(body)
    }
}

impl<A> Call<A> {
    /// `parts` are the values of [`Route::parts`], and `fields` is a JSON object with all others.
    #[doc(hidden)]
    pub fn new(route: &Route, parts: &[&str], fields: Value) -> Self
    where
        A: ParseAnswer,
    {
        let url = build_url(route, parts, &fields);
        let has_body = !route.has_query() && route.method != "DELETE";
        Self {
            method: route.method,
            url,
            body: has_body.then_some(fields),
            parse: A::parse,
        }
    }

    /// Asks for one page of a listing.
    #[must_use]
    pub fn page(self, limit: usize, after: Option<&str>) -> Self {
        Self {
            url: self
                .url
                .with_param("limit", &limit.to_string())
                .with_optional_param("after", after),
            ..self
        }
    }

    /// Leaves the answer as JSON, so that members which this version does not know are passed on.
    #[must_use]
    pub fn untyped(self) -> Call<Value> {
        Call {
            method: self.method,
            url: self.url,
            body: self.body,
            parse: Value::parse,
        }
    }
}

impl<A> Request for Call<A> {
    type Answer = A;

    fn to_call(&self) -> Self {
        Self {
            url: self.url.clone(),
            body: self.body.clone(),
            ..*self
        }
    }
}

impl<R: Request> Request for &R {
    type Answer = R::Answer;

    fn to_call(&self) -> Call<R::Answer> {
        R::to_call(self)
    }
}

/// The URL of a request: its path with the parts filled in, and its query.
fn build_url(route: &Route, parts: &[&str], fields: &Value) -> Url {
    let named_parts = || route.parts.iter().copied().zip(parts.iter().copied());

    let mut url = Url::new("");
    for segment in route.path.split('/').skip(1) {
        let placeholder = segment
            .strip_prefix('{')
            .and_then(|name| name.strip_suffix('}'));
        url = match named_parts().find(|(name, _)| Some(*name) == placeholder) {
            Some((_, value)) => url.segment(value),
            None => url.segment(segment),
        };
    }

    for (name, value) in named_parts() {
        if !route.has_segment(name) {
            url = url.with_param(name, value);
        }
    }
    if route.has_query()
        && let Some(fields) = fields.as_object()
    {
        for (name, field) in fields {
            url = add_to_query(url, name, field);
        }
    }
    url
}

/// Adds a field to the query. A list becomes one parameter for each of its items.
fn add_to_query(mut url: Url, name: &str, field: &Value) -> Url {
    let values = match field {
        Value::Array(items) => items.as_slice(),
        single => std::slice::from_ref(single),
    };
    for value in values {
        url = match value {
            Value::String(text) => url.with_param(name, text),
            other => url.with_param(name, &other.to_string()),
        };
    }
    url
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    operations! {
        GET "/v1/shelves/{shelf}/books" Find[shelf](title: Vec<String>) { lent: bool, limit: Option<usize> } -> Value;
        POST "/v1/shelves/{shelf}" Put[shelf, room](title: String) { note: Option<String> } -> Value;
    }

    #[test]
    fn a_name_that_a_stranger_chose_stays_in_its_place_in_the_url() {
        let call = Find::new("../{shelf}?x", ["a&b", "c"])
            .lent(true)
            .limit(5)
            .to_call();
        assert_eq!(
            call.url.as_str(),
            "/v1/shelves/..%2F%7Bshelf%7D%3Fx/books?title=a%26b&title=c&lent=true&limit=5"
        );
        assert_eq!(call.body, None);
    }

    #[test]
    fn a_body_has_neither_the_parts_of_the_url_nor_absent_fields_which_an_older_node_may_not_know()
    {
        let call = Put::new("top", "hall", "Emma")
            .note(None::<String>)
            .to_call();
        assert_eq!(
            (call.url.as_str(), call.body),
            (
                "/v1/shelves/top?room=hall",
                Some(json!({ "title": "Emma" }))
            )
        );
    }
}
