//! The method, path and headers of an operation.

/// How an operation is reached over HTTP.
#[derive(Clone, Copy)]
pub struct Route {
    pub method: &'static str,
    /// The path, with `{name}` for each variable segment.
    pub path: &'static str,
    /// The fields that are always in the URL.
    pub parts: &'static [&'static str],
    /// Whether the request's body is a file.
    pub is_upload: bool,
    /// The request's headers, each with whether it is required and what it means.
    pub headers: &'static [(&'static str, bool, &'static str)],
    /// The answer's media type.
    pub media_type: &'static str,
    /// What the answer is, where its schema does not say so.
    pub answer: &'static str,
    /// The answer's headers, each with its JSON type and what it means.
    pub answer_headers: &'static [(&'static str, &'static str, &'static str)],
}

impl Route {
    pub(crate) const fn new(method: &'static str, path: &'static str, parts: &'static [&'static str]) -> Self {
        let (media_type, answer) = ("application/json", "Done");
        Self { method, path, parts, is_upload: false, headers: &[], media_type, answer, answer_headers: &[] }
    }

    /// Whether a request has this method, and this path as it is declared.
    #[must_use]
    pub fn is(&self, method: &str, path: &str) -> bool {
        self.method == method && self.path == path
    }

    /// Whether the fields that are not among the parts travel in the query.
    #[must_use]
    pub fn has_query(&self) -> bool {
        self.method == "GET" || self.is_upload
    }

    /// Whether this part is a segment of the path.
    #[must_use]
    pub fn has_segment(&self, part: &str) -> bool {
        self.path.contains(&format!("{{{part}}}"))
    }
}
