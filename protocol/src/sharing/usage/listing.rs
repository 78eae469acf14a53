//! Lists the stored reports of use, a page at a time.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use super::{
    GrantCache, ReportRow, is_download,
    totals::{Totals, clamped_month, flag_unusual},
};
use crate::{
    model::{
        id::{LogId, RelationshipId},
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::relationship::Relationship,
    sharing::grant::hex,
    step::{
        command::{Direction, Listing, Page, UsedView},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The rows that a page reads at least while it looks for reports since a time.
const SEARCHED_AT_ONCE: usize = 1_000;

/// One page of the reports exchanged with a peer, or with all.
///
/// The pages go through one peer after the other, and each page is in the order of time. With
/// `since`, a page may be short or empty although more follow. A cursor that can't be read starts
/// from the beginning.
pub(crate) fn list_page(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    since: Option<Timestamp>,
    page: &Page,
) -> StoreResult<Listing<UsedView>> {
    let prefix = peer.map_or_else(|| Key::table(Table::UseReports), Key::use_reports_of);
    let after = page
        .after
        .as_deref()
        .and_then(parse_cursor)
        .filter(|key| key.as_bytes().starts_with(prefix.as_bytes()));
    let scan_limit = if since.is_some() {
        page.limit.max(SEARCHED_AT_ONCE)
    } else {
        page.limit
    };

    let mut rows = tx.scan::<ReportRow>(&prefix, after.as_ref(), scan_limit.saturating_add(1))?;
    let mut last = None;
    if rows.len() > scan_limit {
        rows.truncate(scan_limit);
        last = rows.last().map(|(key, _)| key.clone());
    }
    rows.retain(|(_, report)| Some(report.at) >= since);
    if rows.len() > page.limit {
        rows.truncate(page.limit);
        last = rows.last().map(|(key, _)| key.clone());
    }

    let next = last.map(|key| hex(&key.as_bytes()[1..]));
    Ok(Listing {
        items: to_views(tx, rows)?,
        next,
    })
}

/// The reports in these entries of a relationship's logs, oldest first.
pub(crate) fn list_in_entries(
    tx: &Tx<'_>,
    peer: RelationshipId,
    entries: &[(LogId, u64)],
) -> StoreResult<Vec<UsedView>> {
    let mut rows = Vec::new();
    for (log, sequence) in entries {
        rows.extend(tx.scan_all(&Key::use_reports_in(peer, *log, *sequence))?);
    }
    to_views(tx, rows)
}

/// Decodes a hexadecimal cursor into the key of a stored report. `None` if it is malformed.
fn parse_cursor(cursor: &str) -> Option<Key> {
    let byte = |at: usize| u8::from_str_radix(cursor.get(at..at + 2)?, 16).ok();
    let bytes: Vec<u8> = (0..cursor.len())
        .step_by(2)
        .map(byte)
        .collect::<Option<_>>()?;
    Some(Key::table(Table::UseReports).join(&bytes))
}

/// Describes stored reports in the order of time. Those whose peer or grant is gone are left out.
fn to_views(tx: &Tx<'_>, rows: Vec<(Key, ReportRow)>) -> StoreResult<Vec<UsedView>> {
    let peer_of = |key: &Key| key.relationship_id();
    let ids: BTreeSet<_> = rows.iter().map(|(key, _)| peer_of(key)).collect();
    tx.prefetch(
        [Table::Relationships, Table::Grants, Table::EndedGrants],
        ids.iter().copied(),
    )?;
    let mut peers = BTreeMap::new();
    for id in ids {
        peers.insert(id, Relationship::find(tx, id)?);
    }

    let mut grants = GrantCache::default();
    let mut months = BTreeMap::new();
    let mut views = Vec::new();
    for (key, report) in rows {
        let Some(peer) = &peers[&peer_of(&key)] else {
            continue;
        };
        let Some(grant) = grants.grant_of_line(tx, peer.id, &report.line)? else {
            continue;
        };

        let mut flagged = None;
        if report.direction == Direction::Given {
            let months = match months.entry(peer.id) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(Totals::load(tx, peer)?.by_month()),
            };
            flagged = flag_unusual(months, clamped_month(tx, peer, report.at));
        }

        let downloaded = is_download(&key);
        let has_reason = !report.note.reason.is_empty() && !downloaded;
        views.push(UsedView {
            unusual: flagged,
            passed_to: report.passed_to,
            at: report.at,
            peer: peer.petname.clone(),
            direction: report.direction,
            grant: grant.shown_id.to_string(),
            path: grant.followed_selector(report.line.selector).text(),
            purpose: report.line.purpose,
            count: report.line.count,
            from: report.line.from,
            to: report.line.to,
            reason: has_reason.then_some(report.note.reason),
            downloaded,
            kept: report.note.kept,
        });
    }
    views.compact_sort_by_key(|view| view.at);
    Ok(views)
}
