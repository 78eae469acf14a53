//! The mirror, which keeps what customers lend in a company's PostgreSQL database.

use crate::Word;

operations! {
    /// How the mirror is doing. It looks at the database first, for up to five seconds.
    GET "/v1/mirror" ShowMirror -> MirrorJson;

    /// Creates the schema `allod` in a database and fills it from now on. A former database is
    /// emptied first.
    POST "/v1/mirror" SetMirror(
        /// A libpq URL, which may name several hosts.
        url: String,
    ) {
        /// Declares that the copies in the former database are gone, if it can't be emptied.
        copies_are_gone: bool,
    } -> MirrorJson;

    /// Removes the mirror, and empties the database of its rows. The schema stays.
    POST "/v1/mirror/remove" RemoveMirror {
        /// Declares that the copies in the database are gone, if it can't be emptied.
        copies_are_gone: bool,
    } -> MirrorRemovedJson;
}

states! {
    /// The mirror's states, from the best to the worst.
    pub enum MirrorState {
        Current = "current",
        Behind = "behind",
        Filling = "filling",
        /// A restore left out its URL. It is left alone until it is set again.
        NeedsUrl = "needs_url",
        Down = "down",
    }
}

json_structs! {
    /// How the mirror is doing.
    pub struct MirrorJson {
        /// `filling`, `current`, `behind`, `needs_url` or `down`.
        state: Word<MirrorState> as String,
        /// The people whose rows may be out of date. Counting stops at 100,000.
        due: u64,
        /// Those of them whose rows the database would not change, mostly because of a lock. They
        /// are tried again.
        locked: u64,
        /// How long ago the person changed who has waited longest.
        lag_s: u64,
        /// Hosts, ports and name of the database.
        database: String,
        /// One word for why it is down.
        fault: Option<String>,
        /// The server's error code, if it gave one.
        sqlstate: Option<String>,
        /// Only after setting: the former database could not be emptied, and its copies were
        /// declared gone.
        left_copies: Option<bool>,
    }
}

json_structs! {
    /// A mirror that was removed.
    pub struct MirrorRemovedJson {
        removed: bool,
        /// The database could not be emptied, and its copies were declared gone.
        left_copies: bool,
    }
}
