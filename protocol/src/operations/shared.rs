//! Maintains one shard's copy of the items that the whole company shares.
//!
//! The company has numbered versions of each item. A shard stores the version that it last agreed
//! on, and a mark for each item that it changed since. Both are written in the step that changes
//! the item, so no crash confuses who changed what. The node carries the items: it publishes what
//! [`ListUnpublished`] lists, and passes those of other shards to [`Adopt`].

mod records;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, fmt};

use allod_crypto::Zeroizing;
use serde::{Deserialize, Serialize};

use crate::{
    back_office::{api_keys, mirror, staff, systems},
    exchanges::offers,
    model::{codec::Coded, limits::STEP_MAX_BYTES},
    peer::{
        card_key, company_key, domain,
        pairing::{app_address, checkout_settings, code, invitation_mailboxes},
        relays, restore_key, subject,
    },
    sharing::recipients,
    step::{
        shared,
        shared::{ShardMembership, SharedKind},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// The kinds of shared items.
const SORTS: &[SharedKind] = &[
    systems::SHARED,
    recipients::SHARED,
    api_keys::SHARED,
    staff::SHARED,
    domain::SHARED,
    company_key::SHARED,
    card_key::SHARED,
    restore_key::SHARED,
    mirror::SHARED,
    relays::SHARED,
    app_address::SHARED,
    checkout_settings::SHARED,
    invitation_mailboxes::SHARED,
    code::SHARED,
    offers::SHARED,
    records::SHARED,
];

/// Most items that one step lists.
const LISTED_AT_ONCE: usize = 500;
/// Most items that one step adopts. Each field of a record may go out to many customers.
const ADOPTED_AT_ONCE: usize = 50;

/// One version of an item.
#[derive(Clone, PartialEq, Eq)]
pub struct Item {
    /// The item's kind and its id within that kind, separated by a slash.
    pub name: String,
    /// The company's number for this version. It is 0 for an item that the company does not have.
    pub version: i64,
    /// The encoded item. It is empty for an item that was removed.
    pub value: Zeroizing<Vec<u8>>,
}

/// Prints neither name nor value, since both may be secret.
impl fmt::Debug for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Item(..)")
    }
}

/// The version of an item that this shard last agreed on. The row that marks an item as unpublished
/// has the same form, with version 0.
#[derive(Serialize, Deserialize)]
struct VersionRow {
    name: String,
    version: i64,
}

impl Coded for VersionRow {}

/// An item of a kind that this program knows.
struct ItemRef<'n> {
    sort: &'static SharedKind,
    name: &'n str,
    id: &'n str,
}

impl<'n> ItemRef<'n> {
    fn parse(name: &'n str) -> Option<Self> {
        let (word, id) = name.split_once('/')?;
        Some(Self {
            sort: SORTS.iter().find(|sort| sort.prefix == word)?,
            name,
            id,
        })
    }

    /// The key of the row that marks this item as changed here and not yet published.
    fn mark_key(&self, tx: &Tx<'_>) -> Key {
        Key::unpublished(self.sort.rank, tx.shared_tag(self.name))
    }

    /// The version that this shard last agreed on, or 0.
    fn load_agreed_version(&self, tx: &Tx<'_>) -> StoreResult<i64> {
        let row: Option<VersionRow> = tx.get(&Key::agreed(tx.shared_tag(self.name)))?;
        Ok(row.map_or(0, |row| row.version))
    }

    /// This shard's value of the item, which is empty if it has none.
    fn load_value(&self, tx: &Tx<'_>) -> StoreResult<Zeroizing<Vec<u8>>> {
        let value = (self.sort.read)(tx, self.id)?;
        Ok(Zeroizing::new(value.unwrap_or_default()))
    }

    fn save_agreed_version(&self, tx: &mut Tx<'_>, version: i64) {
        let row = VersionRow {
            name: self.name.to_owned(),
            version,
        };
        tx.put(&Key::agreed(tx.shared_tag(self.name)), &row);
    }

    /// Records that this shard has changed the item, and has to publish it to the others.
    fn mark_unpublished(&self, tx: &mut Tx<'_>) {
        let row = VersionRow {
            name: self.name.to_owned(),
            version: 0,
        };
        tx.put(&self.mark_key(tx), &row);
    }
}

/// At the end of a step on a company's shard, marks the shared items that the step changed as
/// unpublished. Items that it only took over from other shards are left out.
pub(crate) fn mark_changed_items(tx: &mut Tx<'_>) -> StoreResult<()> {
    let is_unchanged = tx.changed_shared_items.is_empty() && tx.changed_records.is_empty();
    if is_unchanged || !subject::is_company(tx)? || shared::load_shard(tx)?.is_none() {
        return Ok(());
    }

    records::note_changes(tx)?;
    let mut names: BTreeSet<_> = std::mem::take(&mut tx.changed_shared_items)
        .into_iter()
        .collect();
    names.retain(|name| !tx.adopted_shared_items.contains(name));
    for item in names.iter().filter_map(|name| ItemRef::parse(name)) {
        item.mark_unpublished(tx);
    }

    if let Some(report) = tx.changed_names.take() {
        report.get_or_init(|| names.into_iter().collect());
    }
    Ok(())
}

/// Forgets that a restored home has agreed on a card key, since its backup held none. It then adopts
/// that of the other shards, if there are any, and their printed codes go on working.
pub(crate) fn ask_for_card_key(tx: &mut Tx<'_>) {
    let name = card_key::SHARED.item_name("");
    let item = ItemRef {
        sort: &card_key::SHARED,
        name: &name,
        id: "",
    };
    tx.delete(&item.mark_key(tx));
    tx.delete(&Key::agreed(tx.shared_tag(&name)));
}

/// Makes this home the shard with this number, and marks as unpublished all its shared items that
/// the company has never had. Each run does a part of that. At each start it is repeated until it
/// returns `true`.
#[derive(Debug)]
pub struct Join(pub u8);

impl Task for Join {
    type Output = bool;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let mut membership: ShardMembership = tx.get(&ShardMembership::key())?.unwrap_or_default();
        membership.shard = self.0;

        // The records come first, a page at a time. The last run lists all other items.
        let is_last_run = membership.is_listed;
        let mut names = Vec::new();
        if is_last_run {
            for sort in SORTS {
                names.extend((sort.ids)(tx)?.iter().map(|id| sort.item_name(id)));
            }
        } else {
            (names, membership.after) = records::list_page(tx, membership.after, LISTED_AT_ONCE)?;
        }

        for item in names.iter().filter_map(|name| ItemRef::parse(name)) {
            if item.load_agreed_version(tx)? == 0 {
                item.mark_unpublished(tx);
            }
        }

        membership.is_listed = membership.after.is_none();
        tx.put(&ShardMembership::key(), &membership);
        Ok(is_last_run)
    }
}

/// Lists a page of the agreed versions, after the item of this name. The page after the last is
/// empty.
#[derive(Debug)]
pub struct ListVersions(pub Option<String>);

impl Task for ListVersions {
    type Output = Vec<(String, i64)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let after = self.0.map(|name| Key::agreed(tx.shared_tag(&name)));
        let rows =
            tx.scan::<VersionRow>(&Key::table(Table::Agreed), after.as_ref(), LISTED_AT_ONCE)?;
        Ok(rows
            .into_iter()
            .map(|(_, row)| (row.name, row.version))
            .collect())
    }
}

/// Lists the first shared items that changed on this shard and are not published, each with the
/// version that it is to replace. The `bool` is `true` if no more remain.
#[derive(Debug)]
pub struct ListUnpublished;

impl Task for ListUnpublished {
    type Output = (Vec<Item>, bool);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let marks = tx.scan::<VersionRow>(&Key::table(Table::Unpublished), None, LISTED_AT_ONCE)?;
        let mut items = Vec::new();
        let mut size_bytes = 0;
        for item in marks
            .iter()
            .filter_map(|(_, mark)| ItemRef::parse(&mark.name))
        {
            if size_bytes > STEP_MAX_BYTES {
                return Ok((items, false));
            }
            let value = item.load_value(tx)?;
            size_bytes += value.len();
            items.push(Item {
                name: item.name.to_owned(),
                version: item.load_agreed_version(tx)?,
                value,
            });
        }

        let is_all = marks.len() < LISTED_AT_ONCE || items.is_empty();
        Ok((items, is_all))
    }
}

/// Records that the company has stored these versions from us. An item that changed again meanwhile
/// stays unpublished.
#[derive(Debug)]
pub struct MarkPublished(pub Vec<Item>);

impl Task for MarkPublished {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for sent in &self.0 {
            let Some(item) = ItemRef::parse(&sent.name) else {
                continue;
            };
            item.save_agreed_version(tx, sent.version);
            if item.load_value(tx)? == sent.value {
                tx.delete(&item.mark_key(tx));
            }
        }
        Ok(())
    }
}

/// Sorts the company's items into the order in which they have to be adopted, and splits them into
/// steps of at most 50 items.
#[must_use]
pub fn split_into_steps(mut items: Vec<Item>) -> Vec<Adopt> {
    items.sort_by_cached_key(|item| ItemRef::parse(&item.name).map(|known| known.sort.rank));
    let mut steps = Vec::<Adopt>::new();
    let mut size_bytes = 0;
    for item in items {
        size_bytes += item.value.len();
        match steps.last_mut() {
            Some(Adopt(step)) if step.len() < ADOPTED_AT_ONCE && size_bytes <= STEP_MAX_BYTES => {
                step.push(item)
            }
            _ => {
                size_bytes = item.value.len();
                steps.push(Adopt(vec![item]));
            }
        }
    }
    steps
}

/// Compares the company's items with ours, and adopts those that are newer.
#[derive(Debug)]
pub struct Adopt(Vec<Item>);

/// What came of [`Adopt`].
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Adopted {
    /// The names of the items that also changed here. Our change will never be published.
    pub lost: Vec<String>,
    /// How many were left alone, because they are of a newer program or clash with a record of this
    /// shard.
    pub skipped: usize,
}

impl Task for Adopt {
    type Output = Adopted;
    const MAY_USE_RESERVE: bool = true;
    // A shard connects to no customer until it has adopted everything.
    const AWAITS_DELIVERY: bool = false;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Adopted> {
        let mut outcome = Adopted::default();
        for remote in &self.0 {
            match ItemRef::parse(&remote.name) {
                Some(item) => reconcile(tx, &item, remote, &mut outcome)?,
                None => outcome.skipped += 1,
            }
        }
        Ok(outcome)
    }
}

/// Reconciles one shared item with `remote`, the company's version of it. A newer version replaces
/// ours, and a local change that is lost that way is reported in `outcome`. If the company's
/// version is older than the one that we agreed on and differs from ours, ours is published again.
fn reconcile(
    tx: &mut Tx<'_>,
    item: &ItemRef<'_>,
    remote: &Item,
    outcome: &mut Adopted,
) -> StoreResult<()> {
    let agreed = item.load_agreed_version(tx)?;
    if remote.version == agreed {
        return Ok(());
    }

    let is_same = item.load_value(tx)? == remote.value;
    if remote.version < agreed && !is_same {
        // The company's copy was rolled back without this shard, and must not bring back a key that
        // was removed.
        item.save_agreed_version(tx, remote.version);
        item.mark_unpublished(tx);
        return Ok(());
    }

    if tx.has(&item.mark_key(tx))? {
        tx.delete(&item.mark_key(tx));
        // Shards that begin together each draw the company's keys, and so does a restored one.
        let is_key =
            [company_key::SHARED.prefix, card_key::SHARED.prefix].contains(&item.sort.prefix);
        let is_first_key = agreed == 0 && is_key;
        if !is_same && !is_first_key {
            outcome.lost.push(remote.name.clone());
        }
    }

    tx.adopted_shared_items.push(remote.name.clone());
    let value = if remote.value.is_empty() {
        None
    } else {
        Some(remote.value.as_slice())
    };
    let result = if is_same {
        Ok(())
    } else {
        tx.with_savepoint(|tx| (item.sort.adopt)(tx, item.id, value))
    };
    match result {
        Ok(()) => item.save_agreed_version(tx, remote.version),
        Err(StepError::Fault(fault)) => return Err(fault),
        Err(StepError::Refused(_) | StepError::Misbehaved(_)) => outcome.skipped += 1,
    }
    Ok(())
}
