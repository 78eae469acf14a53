//! Finds the grants that follow a field, and marks the field as due for them.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use super::DueRow;
use crate::{
    model::{
        id::{GrantId, RelationshipId},
        path::{FieldName, FieldPath, Kind, Selector},
        postal,
    },
    peer::{case::Case, subject},
    sharing::{
        gift,
        grant::{FollowerRow, Grant},
    },
    step::{
        command::RecordSubject,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The followers of fields, cached for one step so that each column is looked up once.
#[derive(Debug)]
pub struct Followers {
    /// No grant follows any field.
    is_empty: bool,
    /// The only grants that are looked at, if not all are.
    among: Option<Vec<GrantId>>,
    columns: BTreeMap<(Kind, FieldName), Vec<(GrantId, FollowerRow)>>,
}

impl Followers {
    /// Creates an empty cache for this step.
    pub fn new(tx: &Tx<'_>) -> StoreResult<Self> {
        let none = !tx.has_any(&Key::table(Table::Followers))?;
        Ok(Self {
            is_empty: none,
            among: None,
            columns: BTreeMap::new(),
        })
    }

    /// Like [`Self::new`], for these grants alone. Its cost does not grow with the other followers
    /// of a column.
    pub(crate) fn for_grants(grants: impl Iterator<Item = GrantId>) -> Self {
        Self {
            is_empty: false,
            among: Some(grants.collect()),
            columns: BTreeMap::new(),
        }
    }

    /// Queues a changed field for delivery under each unexpired grant that follows its changes.
    /// Returns those grants, each with its peer.
    ///
    /// `removed_version` is the field's last version if it was removed. `whose` is whom its record
    /// is about, and `concerned` filters the grants by peer and selector.
    pub fn mark_due(
        &mut self,
        tx: &mut Tx<'_>,
        path: &FieldPath,
        removed_version: Option<u64>,
        whose: RecordSubject,
        concerned: impl Fn(RelationshipId, &Selector) -> bool,
    ) -> StoreResult<BTreeSet<(RelationshipId, GrantId)>> {
        let mut marked = BTreeSet::new();
        if self.is_empty {
            return Ok(marked);
        }

        for (grant, row) in self.find(tx, path, whose, concerned)? {
            if row.not_after.is_some_and(|end| tx.wall() >= end) {
                continue;
            }

            let record = if row.is_lent_as_home {
                postal::home()
            } else {
                path.record.clone()
            };
            let is_home_line = postal::Line::at(path).is_some() && record == postal::home();
            if is_home_line && removed_version.is_none() {
                note_address_change(tx, grant, row)?;
            }
            let mark = DueRow {
                record,
                removed_version,
            };
            mark.put(tx, grant, row.selector);
            marked.insert((row.relationship, grant));
            tx.note_has_news(row.relationship);
        }
        Ok(marked)
    }

    /// Whether any grant follows this field in all records of a kind.
    pub fn is_column_followed(
        &mut self,
        tx: &Tx<'_>,
        kind: &Kind,
        field: &FieldName,
    ) -> StoreResult<bool> {
        Ok(!self.is_empty && !self.load_column(tx, kind, field)?.is_empty())
    }

    /// Returns the peers that would be notified if this field changed. `whose` is whom its record
    /// is about, and `concerned` filters their grants by peer and selector.
    pub fn peers_following(
        &mut self,
        tx: &Tx<'_>,
        path: &FieldPath,
        whose: RecordSubject,
        concerned: impl Fn(RelationshipId, &Selector) -> bool,
    ) -> StoreResult<BTreeSet<RelationshipId>> {
        if self.is_empty {
            return Ok(BTreeSet::new());
        }
        let wall = tx.wall();
        let found = self.find(tx, path, whose, concerned)?;
        let live = found
            .iter()
            .filter(|(_, row)| row.not_after.is_none_or(|end| wall < end));
        Ok(live.map(|(_, row)| row.relationship).collect())
    }

    /// Finds the grants that follow the changes of a field, whether they name it or its column.
    /// `whose` is whom its record is about, and `concerned` filters the grants by peer and
    /// selector.
    fn find(
        &mut self,
        tx: &Tx<'_>,
        path: &FieldPath,
        whose: RecordSubject,
        concerned: impl Fn(RelationshipId, &Selector) -> bool,
    ) -> StoreResult<Vec<(GrantId, FollowerRow)>> {
        let by_name = Selector::Field(path.clone());
        let column = Selector::Column {
            kind: path.record.kind.clone(),
            field: path.field.clone(),
        };
        let mut found = Vec::new();
        for (grant, row) in load_followers(tx, &by_name, self.among.as_deref())? {
            if concerned(row.relationship, &by_name) {
                found.push((grant, row));
            }
        }

        // A company may lend one column to all its customers, so only the grants of peers that may
        // get this record are loaded.
        let column_followers: &[_] = match whose {
            RecordSubject::Nobody => &[],
            RecordSubject::Peer(peer) => &load_followers_of_peer(tx, &column, peer)?,
            RecordSubject::Ours | RecordSubject::Everybody => {
                self.load_column(tx, &path.record.kind, &path.field)?
            }
        };
        // A column can leave out a record that we received as a gift, or a field that a company has
        // not given individually. Only then must each grant be loaded and checked.
        let may_be_withheld = !column_followers.is_empty()
            && (gift::is_given(&path.record)
                || (whose != RecordSubject::Ours
                    && !subject::given_fields(tx, &path.record)?.contains(&path.field)));
        for (id, row) in column_followers
            .iter()
            .filter(|(_, row)| concerned(row.relationship, &column))
        {
            if may_be_withheld
                && let Some(grant) = Grant::find(tx, row.relationship, *id)?
                && gift::was_always_withheld(tx, &grant, &column, &path.record)?
            {
                continue;
            }
            found.push((*id, *row));
        }
        Ok(found)
    }

    /// Returns the grants that follow this field in all records of a kind, from the cache if
    /// possible.
    fn load_column(
        &mut self,
        tx: &Tx<'_>,
        kind: &Kind,
        field: &FieldName,
    ) -> StoreResult<&[(GrantId, FollowerRow)]> {
        match self.columns.entry((kind.clone(), field.clone())) {
            Entry::Occupied(known) => Ok(known.into_mut()),
            Entry::Vacant(unknown) => {
                let (kind, field) = unknown.key().clone();
                Ok(unknown.insert(load_followers(
                    tx,
                    &Selector::Column { kind, field },
                    self.among.as_deref(),
                )?))
            }
        }
    }
}

/// Records that a grant's next cells carry a change of a person's address, which her history shows.
/// The entry alone does not tell, since a restore of either side sends all lines again.
fn note_address_change(tx: &mut Tx<'_>, id: GrantId, follower: FollowerRow) -> StoreResult<()> {
    if !subject::is_company(tx)?
        && let Some(grant) = Grant::find(tx, follower.relationship, id)?
        && grant.delivered_through > 0
        && postal::is_in_named_address(grant.selector(follower.selector), grant.live_selectors())
    {
        let key = Key::address_change(grant.scoped(), grant.next_version());
        if !tx.has(&key)? {
            tx.put_raw(&key, Vec::new());
        }
    }
    Ok(())
}

/// Loads the grants that follow the changes under a selector. If `among` is set, it looks only at
/// those grants.
fn load_followers(
    tx: &Tx<'_>,
    selector: &Selector,
    among: Option<&[GrantId]>,
) -> StoreResult<Vec<(GrantId, FollowerRow)>> {
    if let Some(grants) = among {
        let tag = tx.selector_tag(selector);
        let mut found = Vec::new();
        for id in grants {
            if let Some(row) = tx.get(&Key::follower(tag, *id))? {
                found.push((*id, row));
            }
        }
        return Ok(found);
    }

    let rows = tx.scan_all::<FollowerRow>(&Key::followers_of(tx.selector_tag(selector)))?;
    Ok(rows
        .into_iter()
        .map(|(key, row)| (GrantId::from_bytes(key.second_id()), row))
        .collect())
}

/// The grants of one peer that follow a selector.
fn load_followers_of_peer(
    tx: &Tx<'_>,
    selector: &Selector,
    peer: RelationshipId,
) -> StoreResult<Vec<(GrantId, FollowerRow)>> {
    let tag = tx.selector_tag(selector);
    let mut found = Vec::new();
    for key in tx.scan_keys(&Key::grants_of(peer))? {
        let grant = GrantId::from_bytes(key.last_id());
        // A peer chooses the ids of the grants that we hold, and may repeat the id of our grant to
        // another.
        let row = tx
            .get::<FollowerRow>(&Key::follower(tag, grant))?
            .filter(|row| row.relationship == peer);
        found.extend(row.map(|row| (grant, row)));
    }
    Ok(found)
}
