//! The mirror, which keeps what customers lend in a company's PostgreSQL database.

use crate::Word;

operations! {
    /// How the mirror is doing on all shards. It looks at the database first, for up to five
    /// seconds.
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

    /// Removes the mirror, and has each shard empty the database of its rows. The schema stays.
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

impl MirrorJson {
    /// Adds another shard's part. The worse state counts.
    #[must_use]
    pub fn merge(self, other: Self) -> Self {
        let due = self.due.saturating_add(other.due);
        let locked = self.locked.saturating_add(other.locked);
        let lag_s = self.lag_s.max(other.lag_s);
        let database = self.database.clone();

        let worse = if other.severity() > self.severity() {
            other
        } else {
            self
        };
        Self {
            due,
            locked,
            lag_s,
            database,
            ..worse
        }
    }

    /// How bad its state is. A newer shard's unknown state must not pass for a good one, and must
    /// not hide the fault of a shard that is down.
    fn severity(&self) -> u8 {
        match self.state.known() {
            Some(MirrorState::Current) => 0,
            Some(MirrorState::Behind) => 1,
            Some(MirrorState::Filling) => 2,
            Some(MirrorState::NeedsUrl) => 3,
            None => 4,
            Some(MirrorState::Down) => 5,
        }
    }
}

json_structs! {
    /// A mirror that was removed.
    pub struct MirrorRemovedJson {
        removed: bool,
        /// The database could not be emptied, and its copies were declared gone.
        left_copies: bool,
        /// The other shards that may still have rows there. Each confirms no further purge until it
        /// has removed them.
        waiting?: Vec<u8>,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_state_of_a_shard_is_worse_than_all_but_down() {
        for (known, expected) in [
            ("current", "migrating"),
            ("needs_url", "migrating"),
            ("down", "down"),
        ] {
            assert_eq!(
                part(known).merge(part("migrating")).state.as_str(),
                expected
            );
            assert_eq!(
                part("migrating").merge(part(known)).state.as_str(),
                expected
            );
        }
    }

    fn part(state: &str) -> MirrorJson {
        MirrorJson {
            state: Word::parse(state),
            due: 0,
            locked: 0,
            lag_s: 0,
            database: String::new(),
            fault: None,
            sqlstate: None,
            left_copies: None,
        }
    }
}
