//! Two fictional releases for tests: the first adds a kind and an even extra, and the second an
//! enum variant.

use serde::{Deserialize, Serialize};

use crate::{
    peer::{
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        relationship::Relationship,
        watch_event,
    },
    step::{
        command::EventKind,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::extras::{WithinLimits, made_up::RELEASE},
};

/// The new kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Greeted {
    Waved,
    /// The new case.
    Bowed,
}

impl Greeted {
    /// The event by which a test sees that the entry was applied.
    pub(crate) fn event(self) -> EventKind {
        match self {
            Self::Waved => EventKind::Message,
            Self::Bowed => EventKind::Offer,
        }
    }
}

impl EntryHandler for Greeted {
    type Row = ();
    const LINES: LogMessages = &[];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        watch_event::emit_for_peer(tx, peer, entry.body().event());
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new("log-unknown"))
    }
}

impl WithinLimits for Greeted {
    fn is_within_limits(&self) -> bool {
        true
    }

    fn version(&self) -> u16 {
        if *self == Self::Waved { 1 } else { 2 }
    }

    fn newest_version() -> u16 {
        RELEASE.get()
    }
}
