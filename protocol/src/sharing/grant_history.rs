//! Describes grants in watch events and in the lines of a relationship's history.
//!
//! A line of an address that we lend is named in the record that fills it.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    model::{id::GrantId, path::Selector, time::Timestamp},
    peer::{
        entry_handler::{LogContext, LogLine},
        relationship::Relationship,
        watch_event,
    },
    sharing::grant::Grant,
    step::{
        command::{EventKind, Mode, WatchEvent},
        store::StoreResult,
        tx::Tx,
    },
};

/// Emits a watch event about the selectors of a grant that have not been revoked.
pub(crate) fn emit_for_grant(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: EventKind,
    grant: &Grant,
    at: Timestamp,
) {
    let indexes = to_index_set(&grant.live_indexes());
    emit_for_selectors(tx, peer, event, grant, &indexes, at);
}

/// Emits the watch event about selectors that have ended before their time: the holder gave the
/// grant back, or else the lender revoked them.
pub(crate) fn emit_early_end(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
    indexes: &[u16],
    at: Timestamp,
) {
    let event = if grant.given_back {
        EventKind::GaveBack
    } else {
        EventKind::Revoked
    };
    emit_for_selectors(tx, peer, event, grant, &to_index_set(indexes), at);
}

/// Emits a watch event about some selectors of a grant.
pub(crate) fn emit_for_selectors(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: EventKind,
    grant: &Grant,
    indexes: &BTreeSet<usize>,
    at: Timestamp,
) {
    let selectors = indexes
        .iter()
        .filter_map(|index| grant.selectors.get(*index))
        .map(|lent| grant.source_selector(&lent.selector).text())
        .collect();
    let grant = Some(grant.shown_id.to_string());
    tx.notify_watchers(WatchEvent {
        grant,
        selectors,
        ..watch_event::about_peer(peer, event, at)
    });
}

impl LogContext<'_, '_> {
    /// Builds a line of a relationship's history about a grant's selectors at `indexes`. `id` names
    /// the line's message. Unknown indexes are left out.
    pub(crate) fn grant_line(
        &self,
        id: &'static str,
        grant: GrantId,
        indexes: impl IntoIterator<Item = u16>,
    ) -> StoreResult<LogLine> {
        let row = self.find_case::<Grant>(grant)?;
        let selectors: Vec<Selector> = indexes
            .into_iter()
            .filter_map(|index| source_at(row.as_ref()?, index))
            .collect();
        let mut line = LogLine::new(id);
        line.grant = Some(grant);
        Ok(line.selectors(&selectors))
    }

    /// Builds a line of a relationship's history about selectors of several grants, each given as a
    /// grant and an index. `id` names the line's message. Duplicates are left out, and the line
    /// names a grant only if all selectors belong to it.
    pub fn multi_grant_line(
        &self,
        id: &'static str,
        selectors: &[(GrantId, u16)],
    ) -> StoreResult<LogLine> {
        let mut line = LogLine::new(id);
        let mut rows = BTreeMap::new();
        let mut seen = BTreeSet::new();
        for (grant, index) in selectors.iter().filter(|index| seen.insert(**index)) {
            if !rows.contains_key(grant) {
                rows.insert(grant, self.find_case::<Grant>(*grant)?);
            }
            let source = rows[grant].as_ref().and_then(|row| source_at(row, *index));
            line.selectors.extend(source.as_ref().map(Selector::text));
        }

        line.grant = selectors
            .first()
            .map(|(grant, _)| *grant)
            .filter(|first| selectors.iter().all(|(grant, _)| grant == first));
        Ok(line)
    }
}

/// The source of a grant's selector at `index`, unless a peer has made up that index.
fn source_at(grant: &Grant, index: u16) -> Option<Selector> {
    Some(grant.source_selector(&grant.lent_at(index)?.selector))
}

/// Notifies watchers that the holder of a grant of ours has confirmed a purge under the selectors
/// at `indexes`. If the grant names recipients, a second event says that they may still have
/// values.
pub(crate) fn emit_purge(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
    indexes: &[u16],
    at: Timestamp,
) {
    let indexes = to_index_set(indexes);
    if grant.mode != Mode::Give {
        emit_for_selectors(tx, peer, EventKind::Purged, grant, &indexes, at);
    }
    if !grant.recipients.is_empty() {
        emit_for_selectors(tx, peer, EventKind::RecipientsRemain, grant, &indexes, at);
    }
}

/// The indexes of selectors, in order and without duplicates.
pub(crate) fn to_index_set(indexes: &[u16]) -> BTreeSet<usize> {
    indexes.iter().copied().map(usize::from).collect()
}
