//! The method, path and headers of an operation, and the shards that answer it.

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
    pub routing: Routing,
    /// Whether later versions keep the operation, and only add to it. Any other may change or go.
    pub is_stable: bool,
    /// Whether a phone leaves out the operation's handler, since none of its screens sends it.
    pub is_for_computers: bool,
}

/// Which of a company's shards answer an operation. From `Customer` to `FeedDone`, the cases are
/// for the gateway alone.
#[derive(Clone, Copy)]
pub enum Routing {
    /// This node's shard, whose handler may ask the others. A gateway without a lease passes the
    /// call to any writer.
    Own,
    /// This node itself, with or without a lease.
    Node,
    /// The shard of the customer whose id stands first in the path.
    Customer,
    /// The shard of the pairing whose id stands first in the path.
    Pairing,
    /// The running shard that has the fewest customers.
    Emptiest,
    /// All shards, with their customers in the order of their ids.
    People,
    /// All shards, with their rights requests in the order of their due dates.
    Rights,
    /// All shards, each from its own position in the feed's cursor.
    Feed,
    /// Each shard that the feed's cursor names, for its own position.
    FeedDone,
    /// The one shard that has a loan with the parcel code in the path.
    Parcel,
    /// The shards that have a part in this.
    Selling(SellingSubject),
}

/// What an operation about selling concerns.
#[derive(Clone, Copy)]
pub enum SellingSubject {
    QuoteRequests,
    /// One quote request, which one shard has.
    QuoteRequest,
    Offers,
    /// A standing offer that this node's shard publishes for all.
    NewOffer,
    /// A quote, which one shard has, or a standing offer, which all have.
    Offer,
    /// How selling stands.
    Overview,
}

impl Route {
    pub(crate) const fn new(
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
            routing: Routing::Own,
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
