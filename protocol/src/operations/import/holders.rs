//! Finds the peers that would see a change of a field, because they follow it or read it live.
//!
//! A `once` grant is not affected by later changes.

use std::collections::BTreeSet;

use crate::{
    model::{
        id::RelationshipId,
        path::{FieldName, FieldPath, Selector},
    },
    peer::{about, case::Case, relationship::Relationship},
    sharing::{delivery::Followers, grant::Grant},
    step::{
        command::{ImportItem, Mode, PeerState, Whose},
        store::StoreResult,
        tx::Tx,
    },
};

/// The holders, looked up lazily and once per step.
pub(super) struct Holders {
    followers: Followers,
    live: Option<Vec<(RelationshipId, Selector)>>,
}

impl Holders {
    pub(super) fn of(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(Self {
            followers: Followers::of(tx)?,
            live: None,
        })
    }

    /// Whether a peer would be told of this item's record if it were new. Only a field that has had
    /// a value can be lent by name, so that takes a column.
    pub(super) fn follow_new(&mut self, tx: &Tx<'_>, item: &ImportItem) -> StoreResult<bool> {
        for name in item
            .fields
            .iter()
            .map(|(name, _)| name)
            .chain([&FieldName::id()])
        {
            if self.followers.any_of_column(tx, &item.record.kind, name)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The names of the peers that would see the change. A new field counts only for peers that
    /// borrow it by name, since lending a column includes its future values.
    pub(super) fn named(
        &mut self,
        tx: &Tx<'_>,
        path: &FieldPath,
        has_value: bool,
        most: usize,
    ) -> StoreResult<Vec<String>> {
        let whose = about::audience(tx, &path.record)?;
        let live = match (whose, &mut self.live) {
            (Whose::Peer(peer), _) => &live_readers(tx, Grant::open_with(tx, peer)?),
            (_, Some(live)) => &*live,
            (_, unread) => &*unread.insert(live_readers(tx, Grant::all_open(tx)?)),
        };
        let concerned = |peer, selector: &Selector| {
            (has_value || matches!(selector, Selector::Field(_))) && whose.goes_to(peer, selector)
        };
        let reads = |(peer, selector): &&(RelationshipId, Selector)| {
            selector.covers(path) && concerned(*peer, selector)
        };

        let mut peers: BTreeSet<RelationshipId> = live
            .iter()
            .filter(reads)
            .map(|(peer, _)| *peer)
            .take(most)
            .collect();
        peers.extend(
            self.followers
                .of_field(tx, path, whose, concerned)?
                .into_iter()
                .take(most),
        );
        let mut names = Vec::new();

        for peer in peers.into_iter().take(most) {
            let relationship = Relationship::load(tx, peer)?;
            // A frozen or closed peer gets no values.
            if !matches!(relationship.state, PeerState::Frozen | PeerState::Closed) {
                names.push(relationship.petname);
            }
        }
        Ok(names)
    }
}

fn live_readers(tx: &Tx<'_>, grants: Vec<Grant>) -> Vec<(RelationshipId, Selector)> {
    let mut live = Vec::new();
    for grant in grants {
        if grant.mode == Mode::Reference && grant.is_lending(tx.wall()) {
            let lent = grant
                .selectors
                .into_iter()
                .filter(|lent| lent.taken_back.is_none());
            live.extend(lent.map(|lent| (grant.relationship, lent.selector)));
        }
    }
    live
}
