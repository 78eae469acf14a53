//! The statement after a restore, which lists all cases that its writer knows to be open
//! (`docs/PROTOCOL.md` §7.2).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        id::GrantId,
        limits::{EPOCH_MAX, SELECTORS_MAX, STATED_IN_ALL_MAX, STATED_MAX, STATED_SELECTORS_MAX},
    },
    wire::extras::WithinLimits,
};

/// The case type of grants.
pub const GRANT: u16 = 1;
/// The case type of asks.
pub const ASK: u16 = 2;

/// The first entry of every log but a side's first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resumed {
    pub open: Vec<Open>,
}

/// One open case. A reader skips the types that it does not know.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Open {
    pub case: u16,
    pub id: [u8; 16],
    /// Whether the writer began it, as the lender or the asker.
    pub mine: bool,
    /// Its state, as pairs of numbers whose meaning depends on the type.
    pub state: Vec<(u16, u32)>,
}

/// An open case that is a grant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stated {
    pub grant: GrantId,
    /// Its selectors that are not taken back, each with the newest epoch of its key that the writer
    /// knows.
    pub live: Vec<(u16, u32)>,
}

impl Resumed {
    /// Lists as many of these cases as fit in one entry.
    pub fn of(cases: impl IntoIterator<Item = Open>) -> Self {
        let mut room = Room::default();
        Self {
            open: cases.into_iter().filter(|open| room.takes(open)).collect(),
        }
    }

    /// Lists exactly these grants, without checking the limits.
    #[must_use]
    pub fn of_grants(given: Vec<Stated>, held: Vec<Stated>) -> Self {
        let open = |mine| {
            move |one: Stated| Open {
                case: GRANT,
                id: *one.grant.as_bytes(),
                mine,
                state: one.live,
            }
        };
        Self {
            open: given
                .into_iter()
                .map(open(true))
                .chain(held.into_iter().map(open(false)))
                .collect(),
        }
    }

    /// What it says of one case.
    #[must_use]
    pub fn find(&self, case: u16, id: &[u8; 16], mine: bool) -> Option<&Open> {
        self.open
            .iter()
            .find(|open| (open.case, &open.id, open.mine) == (case, id, mine))
    }
}

impl WithinLimits for Resumed {
    fn is_within_limits(&self) -> bool {
        let mut room = Room::default();
        self.open.iter().all(|open| room.takes(open))
    }
}

/// Counts cases and pairs by type and side, so that what one side began cannot crowd out what the
/// other did.
#[derive(Default)]
struct Room {
    all: usize,
    used: BTreeMap<(u16, bool), (usize, usize)>,
}

impl Room {
    fn takes(&mut self, open: &Open) -> bool {
        let (cases, pairs) = self.used.entry((open.case, open.mine)).or_default();
        let lends =
            || !open.state.is_empty() && open.state.iter().all(|(_, epoch)| *epoch <= EPOCH_MAX);
        let fits = (open.case != GRANT || lends())
            && open.state.len() <= SELECTORS_MAX
            && self.all < STATED_IN_ALL_MAX
            && *cases < STATED_MAX
            && *pairs + open.state.len() <= STATED_SELECTORS_MAX;
        if fits {
            self.all += 1;
            *cases += 1;
            *pairs += open.state.len();
        }
        fits
    }
}
