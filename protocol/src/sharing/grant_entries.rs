//! Handlers for the log entries of a grant, from `Granted` to `Purged`.
//!
//! The holder's work on keys and cells is in [`crate::sharing::holding`].

use std::collections::BTreeSet;

use crate::{
    model::id::GrantId,
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
    },
    sharing::{
        expiry, give_back, grant::Grant, grant_history, holding, parcels, revocation::stop_lending,
    },
    step::{
        command::{Direction, Mode, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::body::{Cells, Granted, KeysChanged, Purged, Revoked},
};

impl EntryHandler for Granted {
    type Row = ();
    const LINES: LogMessages = &[("log-granted", &["selectors", "purpose", "mode"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    /// Accepts a grant only if its id is new, and the peer is not a linked device of ours.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        let is_allowed =
            !tx.has(&Key::device(peer.id))? && Grant::find(tx, peer.id, self.grant)?.is_none();
        Ok(is_allowed.then_some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        holding::apply_granted(tx, peer, entry)?;
        parcels::register(tx, peer, entry.body().grant)?;
        if entry.body().mode == Mode::Give {
            give_back::refuse_unwanted(tx, peer, entry.body().grant)?;
        }
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let mut line =
            names.grant_line("log-granted", self.grant, (0..).take(self.selectors.len()))?;
        // A grant that was refused or erased has no row.
        if line.selectors.is_empty() {
            line = line.selectors(&self.selectors);
        }
        Ok(line
            .fact("purpose", &self.purpose)
            .fact("mode", self.mode.as_str()))
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl EntryHandler for KeysChanged {
    type Row = Grant;
    const LINES: LogMessages = &[("log-keys", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_with_direction(tx, peer.id, self.grant, Direction::Held)
    }

    fn apply(
        entry: &Authorized<Self>,
        mut grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        holding::apply_keys_changed(tx, peer, &mut grant, entry)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        names.grant_line(
            "log-keys",
            self.grant,
            self.keys.iter().map(|(index, _)| *index),
        )
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl EntryHandler for Cells {
    type Row = Grant;
    const LINES: LogMessages = &[("log-cells", &["selectors", "count", "gone", "changed"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_with_direction(tx, peer.id, self.grant, Direction::Held)
    }

    fn apply(
        entry: &Authorized<Self>,
        grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        parcels::watch_for_move(tx, grant, |tx, grant| {
            holding::apply_cells(tx, peer, grant, entry)
        })
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let indexes: BTreeSet<u16> = self.cells.iter().map(|cell| cell.selector).collect();
        let gone = self.cells.iter().filter(|cell| cell.gone).count();
        let line = names
            .grant_line("log-cells", self.grant, indexes)?
            .fact("count", self.cells.len() - gone)
            .fact("gone", gone);

        if let Some(cell) = self.cells.iter().find(|cell| !cell.gone) {
            let key = Key::address_change(names.peer.id.scope(self.grant), cell.version);
            if names.tx.has(&key)? {
                return Ok(line.fact("changed", "address"));
            }
        }
        Ok(line)
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl Revoked {
    /// Whether our node wrote this because the holder had ended the relationship, and not because
    /// its owner took anything back.
    fn follows_close_by_holder(&self, grant: &Grant) -> bool {
        let ends_with_grant = |index: &u16| {
            let lent = grant.selectors.get(usize::from(*index));
            lent.is_some_and(|lent| lent.revoked_at == grant.ended_at())
        };
        grant.direction == Direction::Given
            && grant.given_back
            && self.selectors.iter().all(ends_with_grant)
    }
}

impl EntryHandler for Revoked {
    type Row = Option<Grant>;
    const LINES: LogMessages = &[
        ("log-revoked", &["selectors"]),
        ("log-revoked-on-close", &["selectors"]),
        ("log-order-ended", &["selectors"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Accepts a revocation of a grant that we hold, as `Some(Some(grant))`. In a closed
    /// relationship it also accepts one of an unknown grant, as `Some(None)`.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Option<Grant>>> {
        Ok(match Grant::find(tx, peer.id, self.grant)? {
            Some(grant) => (grant.direction == Direction::Held).then_some(Some(grant)),
            // Its `Granted` came after we closed, so nothing of it was ever held.
            None => (peer.state == PeerState::Closed).then_some(None),
        })
    }

    fn apply(
        entry: &Authorized<Self>,
        grant: Option<Grant>,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if let Some(mut grant) = grant {
            return holding::apply_revoked(tx, peer, &mut grant, entry);
        }
        // We never held anything of an unknown grant, so its purge is confirmed at once.
        let Self { grant, selectors } = entry.body().clone();
        log::append(tx, peer, &Purged::Selectors { grant, selectors }, None).map(drop)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let id = match names.find_case::<Grant>(self.grant)? {
            Some(grant) if self.follows_close_by_holder(&grant) => "log-revoked-on-close",
            // Our node ends such a loan by itself if its owner never got the parcel code.
            Some(grant) if grant.is_lent_for_unknown_order() => "log-order-ended",
            _ => "log-revoked",
        };
        names.grant_line(id, self.grant, self.selectors.iter().copied())
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

impl EntryHandler for Purged {
    type Row = Grant;
    const LINES: LogMessages = &[
        ("log-purged-unknown", &[]),
        ("log-purged", &["selectors"]),
        ("log-purged-cells", &["selectors", "count"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        let (Self::Selectors { grant, .. } | Self::Cells { grant, .. }) = self;
        Grant::find_with_direction(tx, peer.id, *grant, Direction::Given)
    }

    /// Records that the holder has dropped selectors or single cells of a grant of ours. Dropped
    /// selectors that we still lend are ended.
    fn apply(
        entry: &Authorized<Self>,
        mut grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let indexes = match entry.body() {
            Self::Selectors { selectors, .. } => {
                expiry::end_if_expired_at_holder(tx, peer, &mut grant, (selectors, entry.at()))?;
                end_dropped_selectors(tx, peer, &mut grant, selectors)?;
                grant.mark_purged(tx, selectors);
                selectors.clone()
            }
            Self::Cells { cells, .. } => cells.iter().map(|cell| cell.selector).collect(),
        };
        grant_history::emit_purge(tx, peer, &grant, &indexes, entry.at());
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        match self {
            // A home that was restored from an older backup receives purges of unknown grants.
            Self::Selectors { grant, .. } if names.find_case::<Grant>(*grant)?.is_none() => {
                Ok(LogLine::new("log-purged-unknown"))
            }
            Self::Selectors { grant, selectors } => {
                names.grant_line("log-purged", *grant, selectors.iter().copied())
            }
            Self::Cells { grant, cells } => {
                let indexes = cells.iter().map(|cell| cell.selector);
                Ok(names
                    .grant_line("log-purged-cells", *grant, indexes)?
                    .fact("count", cells.len()))
            }
        }
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        let (Self::Selectors { grant: id, .. } | Self::Cells { grant: id, .. }) = self;
        *id == grant
    }
}

/// Ends the selectors that a holder has dropped while we still lend them. Another copy of our home
/// revoked them.
fn end_dropped_selectors(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    dropped: &[u16],
) -> StepResult<()> {
    let mut indexes = grant.live_indexes();
    indexes.retain(|index| dropped.contains(index));
    if grant.ended.is_some() || indexes.is_empty() {
        return Ok(());
    }

    stop_lending(tx, peer, grant, &indexes)?;
    Ok(())
}
