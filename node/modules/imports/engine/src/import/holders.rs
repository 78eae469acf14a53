//! Finds the peers that would see a change of a field, because they follow it or read it live.
//!
//! A `once` grant is not affected by later changes.

use std::collections::BTreeSet;

use allod_protocol::{
    model::{
        id::RelationshipId,
        path::{FieldName, FieldPath, Selector},
    },
    peer::{case::Case, relationship::Relationship, subject},
    sharing::{delivery::Followers, grant::Grant},
    step::{
        command::{ImportItem, Mode, PeerState, RecordSubject},
        store::StoreResult,
        tx::Tx,
    },
};

/// Whether a field has a value before a change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldIs {
    Existing,
    New,
}

/// The holders, looked up lazily and once per step.
pub(super) struct Holders {
    followers: Followers,
    /// The selectors that are read live, each with its holder. `None` until they are needed.
    live_selectors: Option<Vec<(RelationshipId, Selector)>>,
}

impl Holders {
    pub(super) fn new(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(Self {
            followers: Followers::new(tx)?,
            live_selectors: None,
        })
    }

    /// Whether importing this item as a new record would send values to a peer. Only a grant of a
    /// whole column can cause that, since a field can be lent by name only once it has had a value.
    pub(super) fn would_follow_new(&mut self, tx: &Tx<'_>, item: &ImportItem) -> StoreResult<bool> {
        let names = item.fields.iter().map(|(name, _)| name);
        for name in names.chain([&FieldName::id()]) {
            if self
                .followers
                .is_column_followed(tx, &item.record.kind, name)?
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The petnames of up to `limit` peers that would see a change of this field. A new field
    /// counts only for peers that hold it by name, since lending a column includes its future
    /// values.
    pub(super) fn affected_petnames(
        &mut self,
        tx: &Tx<'_>,
        path: &FieldPath,
        field: FieldIs,
        limit: usize,
    ) -> StoreResult<Vec<String>> {
        let audience = subject::load_audience(tx, &path.record)?;
        let live = match (audience, &mut self.live_selectors) {
            (RecordSubject::Peer(peer), _) => {
                &collect_live_selectors(tx, Grant::load_open_with(tx, peer)?)
            }
            (_, Some(cached)) => &*cached,
            (_, cache) => &*cache.insert(collect_live_selectors(tx, Grant::load_all_open(tx)?)),
        };
        let is_affected = |peer, selector: &Selector| {
            let is_by_name = matches!(selector, Selector::Field(_));
            (field == FieldIs::Existing || is_by_name) && audience.may_go_to(peer, selector)
        };

        let mut peers: BTreeSet<RelationshipId> = live
            .iter()
            .filter(|(peer, selector)| selector.covers(path) && is_affected(*peer, selector))
            .map(|(peer, _)| *peer)
            .take(limit)
            .collect();
        let followers = self
            .followers
            .peers_following(tx, path, audience, is_affected)?;
        peers.extend(followers.into_iter().take(limit));

        let mut names = Vec::new();
        for peer in peers.into_iter().take(limit) {
            let relationship = Relationship::load(tx, peer)?;
            // A frozen or closed peer gets no values.
            if !matches!(relationship.state, PeerState::Frozen | PeerState::Closed) {
                names.push(relationship.petname);
            }
        }
        Ok(names)
    }
}

/// The selectors that these grants let their holders read live, each with its holder.
fn collect_live_selectors(tx: &Tx<'_>, grants: Vec<Grant>) -> Vec<(RelationshipId, Selector)> {
    let mut live = Vec::new();
    for grant in grants {
        if grant.mode == Mode::Reference && grant.is_lending(tx.wall()) {
            let sources = grant
                .live_selectors()
                .map(|lent| grant.source_selector(lent));
            live.extend(sources.map(|source| (grant.relationship, source)));
        }
    }
    live
}
