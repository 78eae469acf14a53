//! Paths with queries, for requests and for the links of the page.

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
    pub fn part(mut self, part: &str) -> Self {
        self.0.push('/');
        escape(part, &mut self.0);
        self
    }

    /// Appends a path segment that needs no escaping.
    #[must_use]
    pub fn word(mut self, word: &'static str) -> Self {
        self.0.push('/');
        self.0.push_str(word);
        self
    }

    /// Appends a query parameter, and escapes its value.
    #[must_use]
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.0.push(if self.0.contains('?') { '&' } else { '?' });
        self.0.push_str(name);
        self.0.push('=');
        escape(value, &mut self.0);
        self
    }

    /// Appends a query parameter if it has a value.
    #[must_use]
    pub fn with_some(self, name: &str, value: Option<&str>) -> Self {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    /// The path and query as they are sent.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

fn escape(text: &str, into: &mut String) {
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) {
            into.push(char::from(byte));
        } else {
            into.push_str(&format!("%{byte:02X}"));
        }
    }
}
