//! Describes grants in watch events and in the lines of a relationship's history.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    model::{id::GrantId, time::Timestamp},
    peer::{
        entry_handler::{LogLine, Names},
        relationship::Relationship,
    },
    sharing::grant::Grant,
    step::{
        command::{Mode, WatchEvent},
        store::StoreResult,
        tx::Tx,
    },
};

pub(crate) fn of_grant(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: &'static str,
    grant: &Grant,
    at: Timestamp,
) {
    of_selectors(
        tx,
        peer,
        event,
        grant,
        &(0..grant.selectors.len()).collect(),
        at,
    );
}

pub(crate) fn of_selectors(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    event: &'static str,
    grant: &Grant,
    places: &BTreeSet<usize>,
    at: Timestamp,
) {
    let selectors = places
        .iter()
        .filter_map(|place| Some(grant.selectors.get(*place)?.selector.text()))
        .collect();
    let peer = Some(peer.petname.clone());
    let grant = Some(grant.shown.to_string());
    tx.happened(WatchEvent {
        peer,
        grant,
        selectors,
        ..WatchEvent::new(event, at)
    });
}

impl Names<'_, '_> {
    /// A line about some selectors of one grant.
    pub(crate) fn of_grant(
        &self,
        id: &'static str,
        grant: GrantId,
        places: impl IntoIterator<Item = u16>,
    ) -> StoreResult<LogLine> {
        let row = self.case::<Grant>(grant)?;
        let selectors = places
            .into_iter()
            .filter_map(|place| Some(&row.as_ref()?.lent(place)?.selector));
        Ok(LogLine {
            grant: Some(grant),
            ..LogLine::new(id)
        }
        .selectors(selectors))
    }

    /// A line about selectors of several grants, each named once. It names the grant if there is
    /// just one.
    pub fn of_grants(&self, id: &'static str, places: &[(GrantId, u16)]) -> StoreResult<LogLine> {
        let mut line = LogLine::new(id);
        let mut rows = BTreeMap::new();
        let mut named = BTreeSet::new();
        for (grant, place) in places.iter().filter(|place| named.insert(**place)) {
            if !rows.contains_key(grant) {
                rows.insert(grant, self.case::<Grant>(*grant)?);
            }
            let lent = rows[grant].as_ref().and_then(|row| row.lent(*place));
            line.selectors
                .extend(lent.map(|lent| lent.selector.to_string()));
        }

        line.grant = places
            .first()
            .map(|(grant, _)| *grant)
            .filter(|first| places.iter().all(|(grant, _)| grant == first));
        Ok(line)
    }
}

/// Announces that the holder of a grant of ours has confirmed a purge.
pub(crate) fn of_purge(tx: &mut Tx<'_>, peer: &Relationship, grant: &Grant, at: Timestamp) {
    if grant.mode != Mode::Give {
        of_grant(tx, peer, "purged", grant, at);
    }
    if !grant.recipients.is_empty() {
        of_grant(tx, peer, "recipients_remain", grant, at);
    }
}
