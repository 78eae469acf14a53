//! Paths with queries, for requests and for the links of the page.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// All but the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~');

/// A path with its query, escaped where it must be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Url(String);

impl AsRef<str> for Url {
    fn as_ref(&self) -> &str {
        self.as_str()
    }
}

impl Url {
    /// Begins with a path that needs no escaping.
    #[must_use]
    pub fn new(path: &str) -> Self {
        Self(path.to_owned())
    }

    /// Appends a path segment, and escapes it.
    #[must_use]
    pub fn segment(mut self, segment: &str) -> Self {
        self.0.push('/');
        self.0.extend(utf8_percent_encode(segment, ESCAPED));
        self
    }

    /// Appends a path segment that needs no escaping.
    #[must_use]
    pub fn literal_segment(mut self, segment: &'static str) -> Self {
        self.0.push('/');
        self.0.push_str(segment);
        self
    }

    /// Appends a query parameter, and escapes its value.
    #[must_use]
    pub fn with_param(mut self, name: &str, value: &str) -> Self {
        self.0.push(if self.0.contains('?') { '&' } else { '?' });
        self.0.push_str(name);
        self.0.push('=');
        self.0.extend(utf8_percent_encode(value, ESCAPED));
        self
    }

    /// Appends a query parameter if it has a value.
    #[must_use]
    pub fn with_optional_param(self, name: &str, value: Option<&str>) -> Self {
        match value {
            Some(value) => self.with_param(name, value),
            None => self,
        }
    }

    /// The path and query as they are sent.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}
