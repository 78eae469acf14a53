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
    /// Whether later versions keep the operation, and only add to it. Any other may change or go.
    pub is_stable: bool,
    /// Whether a phone leaves out the operation's handler, since none of its screens sends it.
    pub is_for_computers: bool,
}

impl Route {
    #[doc(hidden)]
    pub const fn new(
        method: &'static str,
        path: &'static str,
        parts: &'static [&'static str],
    ) -> Self {
        Self {
            method,
            path,
            parts,
            is_upload: false,
            headers: &[],
            media_type: "application/json",
            answer: "Done",
            answer_headers: &[],
            is_stable: false,
            is_for_computers: false,
        }
    }

    /// Whether a request has this method, and this path as it is declared.
    #[must_use]
    pub fn matches(&self, method: &str, path: &str) -> bool {
        self.method == method && self.path == path
    }

    /// Whether the fields that are not among the parts travel in the query.
    #[must_use]
    pub const fn has_query(&self) -> bool {
        matches!(self.method.as_bytes(), b"GET") || self.is_upload
    }

    /// Whether this part is a segment of the path.
    #[must_use]
    pub fn has_segment(&self, part: &str) -> bool {
        self.path.contains(&format!("{{{part}}}"))
    }
}
