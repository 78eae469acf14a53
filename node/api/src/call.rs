//! A request as it is sent, which still knows the type of its answer.

use std::marker::PhantomData;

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
    answer: PhantomData<fn() -> A>,
}

impl<A> Call<A> {
    pub(crate) fn new(route: &Route, parts: &[&str], fields: Value) -> Self {
        let url = url_of(route, parts, &fields);
        let has_body = !route.has_query() && route.method != "DELETE";
        Self {
            method: route.method,
            url,
            body: has_body.then_some(fields),
            answer: PhantomData,
        }
    }

    /// Asks for one page of a listing.
    #[must_use]
    pub fn page(self, limit: usize, after: Option<&str>) -> Self {
        Self {
            url: self
                .url
                .with("limit", &limit.to_string())
                .with_some("after", after),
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
            answer: PhantomData,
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

fn url_of(route: &Route, parts: &[&str], fields: &Value) -> Url {
    let parts = || route.parts.iter().zip(parts);
    let mut url = Url::new("");
    for segment in route.path.split('/').skip(1) {
        let name = segment
            .strip_prefix('{')
            .and_then(|name| name.strip_suffix('}'));
        url = url.part(
            parts()
                .find(|(part, _)| Some(**part) == name)
                .map_or(segment, |(_, value)| value),
        );
    }

    for (name, value) in parts().filter(|(name, _)| !route.has_segment(name)) {
        url = url.with(name, value);
    }

    if route.has_query()
        && let Some(fields) = fields.as_object()
    {
        for (name, field) in fields {
            for value in field
                .as_array()
                .map_or(std::slice::from_ref(field), Vec::as_slice)
            {
                url = url.with(
                    name,
                    &value
                        .as_str()
                        .map_or_else(|| value.to_string(), str::to_owned),
                );
            }
        }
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
