//! The stream of a node's events.

pub use allod_protocol::step::command::EventKind;
use allod_protocol::step::command::WatchEvent;

use crate::{Time, Word, to_texts};

operations! {
    /// Events as they happen, from now on, or after the one whose id stands in `Last-Event-ID`. If
    /// the node no longer has all events after that id, the stream begins with `missed`.
    GET "/v1/watch" Watch -> EventJson,
        media_type = "text/event-stream",
        answer = "Server-sent events without end. Each has an `id:`, its kind as `event:`, and \
            this object as `data:`",
        headers = &[(
            "Last-Event-ID",
            false,
            "The id of the last event that was handled, or `0` to begin with `missed`",
        )],
        is_stable = true, is_for_computers = true;
}

json_structs! {
    /// Something that happened. It names things, and never holds a value. The book's page on events
    /// says which members each kind has.
    #[derive(Clone, PartialEq, Eq)]
    pub struct EventJson from event: WatchEvent {
        /// What happened, such as `record_changed`, `record_removed`, `kind_changed` or `missed`.
        /// Later versions add words, so ignore one that you don't know.
        event: Word<EventKind> as String,
        at: Time,
        /// Our own name for the peer that it concerns. In an event about records, that peer lends
        /// them.
        peer?: Option<String>,
        /// That peer's id, which never changes and is taken wherever a peer is named.
        peer_id?: Option<String> = event.peer_id.map(|id| id.to_full_string()),
        /// The record that it concerns, such as `contact/me`.
        record?: Option<String>,
        /// The names of that record's fields that were written, or that can't be read any more.
        fields?: Vec<String> = to_texts(event.fields),
        /// The kind of the records that it concerns, such as `transaction`.
        kind?: Option<String>,
        /// The id of the grant that it concerns.
        grant?: Option<String>,
        /// The id of the ask that it concerns.
        ask?: Option<String>,
        /// The id of anything else that it concerns, such as a rights request or an offer.
        id?: Option<String>,
        /// The selectors of that grant or ask, such as `contact/me/city`.
        selectors?: Vec<String>,
    }
}
