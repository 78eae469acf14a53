//! Whom a record is about, and who may have it for that.
//!
//! A person lends what is their own, and a `*` covers every record of its kind. A company keeps records about many people: there no selector
//! gives what is about one peer to another, a `*` covers what is about its borrower or about everybody, and a record that is about nobody
//! leaves only by its own name. Whatever lends, shows or hands over asks here: [`Whose::goes_to`] of one record, [`covered`] of a `*`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    codec::Coded,
    command::{Direction, NodeKind, PeerState},
    delivery::{Followers, withdraw_removed},
    gift,
    grant::Grant,
    id::{GrantId, RelationshipId},
    path::{FieldPath, Kind, RecordPath, Selector},
    record::{self, RecordRow},
    refusal::Refusal,
    relationship::Relationship,
    store::StoreFault,
    suspended,
    table::Key,
    time::Timestamp,
    tx::{Stop, Tx},
};

/// What stands where a peer's name could: all peers, and none. No peer is called so.
pub const EVERYBODY: &str = "everybody";
pub const NOBODY: &str = "nobody";

/// Whom a record is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whose {
    /// The person whose home this is.
    Ours,
    Nobody,
    Everybody,
    Peer(RelationshipId),
}

impl Whose {
    /// Whether a peer may have the record under this selector.
    #[must_use]
    pub fn goes_to(self, peer: RelationshipId, selector: &Selector) -> bool {
        match self {
            Self::Ours | Self::Everybody => true,
            Self::Nobody => matches!(selector, Selector::Field(_)),
            Self::Peer(about) => about == peer,
        }
    }
}

/// Whom a company's record is about; a record about nobody has no row. None: everybody.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct AboutRow(Option<RelationshipId>);

impl Coded for AboutRow {}

/// A record among those about its peer, or about everybody: what a `*` covers is found without looking through all others.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct AmongRow;

impl Coded for AmongRow {}

/// By whose rule a home lends, and since when.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct RuleRow {
    companys: bool,
    since: Timestamp,
}

impl Coded for RuleRow {}

fn rule(tx: &Tx<'_>) -> Result<Option<RuleRow>, StoreFault> {
    tx.get(&Key::meta("about"))
}

/// Whether this home keeps records about others.
///
/// # Errors
/// [`StoreFault`].
pub fn is_companys(tx: &Tx<'_>) -> Result<bool, StoreFault> {
    if let Some(known) = tx.companys.get() {
        return Ok(*known);
    }
    let found = rule(tx)?.is_some_and(|rule| rule.companys);
    Ok(*tx.companys.get_or_init(|| found))
}

/// Whom a record of ours is about.
///
/// # Errors
/// [`StoreFault`].
pub fn whose(tx: &Tx<'_>, record: &RecordPath) -> Result<Whose, StoreFault> {
    if !is_companys(tx)? {
        return Ok(Whose::Ours);
    }
    let row: Option<AboutRow> = tx.get(&Key::about(tx.record_tag(record)))?;
    Ok(row.map_or(Whose::Nobody, |row| row.0.map_or(Whose::Everybody, Whose::Peer)))
}

/// The same as people write it: a peer's name, or `everybody`.
///
/// # Errors
/// [`StoreFault`].
pub fn named(tx: &Tx<'_>, record: &RecordPath) -> Result<Option<String>, StoreFault> {
    Ok(match whose(tx, record)? {
        Whose::Ours | Whose::Nobody => None,
        Whose::Everybody => Some(EVERYBODY.to_owned()),
        Whose::Peer(peer) => Some(Relationship::load(tx, peer)?.petname),
    })
}

/// A field of a record that is about another peer is lent to nobody else, by whatever name.
///
/// # Errors
/// [`Refusal::AboutAnother`].
pub fn refuse_another(tx: &Tx<'_>, peer: Option<RelationshipId>, path: &FieldPath) -> Result<(), Stop> {
    match whose(tx, &path.record)? {
        Whose::Peer(about) if Some(about) != peer => {
            let about = Relationship::load(tx, about)?.petname;
            Err(Refusal::AboutAnother { path: path.to_string(), about }.into())
        }
        _ => Ok(()),
    }
}

/// Whom a name means.
///
/// # Errors
/// [`Refusal::AboutUs`] in a person's home, [`Refusal::NoPeer`] or [`Refusal::PeerPending`].
pub fn read(tx: &Tx<'_>, name: &str) -> Result<Whose, Stop> {
    if !is_companys(tx)? {
        return Err(Refusal::AboutUs {}.into());
    }
    match name {
        EVERYBODY => Ok(Whose::Everybody),
        NOBODY => Ok(Whose::Nobody),
        name => {
            let peer = Relationship::named(tx, name)?;
            if peer.state == PeerState::Pending {
                return Err(Refusal::PeerPending { peer: name.to_owned() }.into());
            }
            Ok(Whose::Peer(peer.id))
        }
    }
}

fn among(tx: &Tx<'_>, record: &RecordPath, whose: Whose) -> Option<Key> {
    let peer = match whose {
        Whose::Ours | Whose::Nobody => return None,
        Whose::Everybody => None,
        Whose::Peer(peer) => Some(peer),
    };
    Some(Key::among(peer, tx.kind_tag(&record.kind), tx.record_tag(record)))
}

/// Notes whom a record is about, and tells nobody.
///
/// # Errors
/// [`StoreFault`].
pub(crate) fn note(tx: &mut Tx<'_>, record: &RecordPath, now: Whose) -> Result<(), StoreFault> {
    let before = whose(tx, record)?;
    if before == now || before == Whose::Ours {
        return Ok(());
    }
    if let Some(key) = among(tx, record, before) {
        tx.delete(&key);
    }
    let about = Key::about(tx.record_tag(record));
    match among(tx, record, now) {
        Some(key) => {
            let peer = if let Whose::Peer(peer) = now { Some(peer) } else { None };
            tx.put(&key, &AmongRow);
            tx.put(&about, &AboutRow(peer));
        }
        None => tx.delete(&about),
    }
    Ok(())
}

/// Records become about others. Who may not have one any more is told that it is gone, as at a removal, and who may have it now gets it. Returns
/// which grants have something to say, and of whom they are.
///
/// # Errors
/// [`Refusal::NoRecord`].
pub(crate) fn change(
    tx: &mut Tx<'_>,
    records: &[(RecordPath, Whose)],
) -> Result<BTreeSet<(RelationshipId, GrantId)>, Stop> {
    let mut marked = BTreeSet::new();
    if records.is_empty() {
        return Ok(marked);
    }
    let mut followers = Followers::of(tx)?;
    let mut under_way = Grant::all_live(tx)?;
    under_way.retain(|grant| grant.direction == Direction::Given && !grant.unacknowledged.is_empty());
    for (record, now) in records {
        let (before, all) = (whose(tx, record)?, record::all_of(tx, record)?);
        if before == *now {
            continue;
        }
        note(tx, record, *now)?;
        let loses = |peer, selector: &Selector| before.goes_to(peer, selector) && !now.goes_to(peer, selector);
        let gains = |peer, selector: &Selector| !before.goes_to(peer, selector) && now.goes_to(peer, selector);
        marked.extend(withdraw_removed(tx, &mut under_way, record, &all, loses)?);
        for one in &all {
            marked.extend(followers.mark(tx, &one.path, Some(one.version), loses)?);
            marked.extend(followers.mark(tx, &one.path, None, gains)?);
        }
    }
    Ok(marked)
}

/// What was about a peer that is erased is about nobody.
///
/// # Errors
/// [`StoreFault`].
pub(crate) fn forget(tx: &mut Tx<'_>, peer: RelationshipId) -> Result<(), StoreFault> {
    for (key, _) in tx.scan_raw(&Key::all_among(peer), None, usize::MAX)? {
        tx.delete(&Key::about(key.sixteen(24)));
        tx.delete(&key);
    }
    Ok(())
}

/// The records of a kind that a `*` covers for a peer, after this one. Where no peer is named it is what anybody may have.
///
/// # Errors
/// [`Stop`].
pub(crate) fn covered(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    kind: &Kind,
    after: Option<&RecordPath>,
    limit: usize,
) -> Result<Vec<RecordRow>, Stop> {
    if !is_companys(tx)? {
        return record::chunk(tx, kind, after, limit);
    }
    let (kind, after) = (tx.kind_tag(kind), after.map(|record| tx.record_tag(record)));
    let mut tags = BTreeSet::new();
    for about in std::iter::once(None).chain(peer.map(Some)) {
        let start = after.map(|record| Key::among(about, kind, record));
        let rows = tx.scan::<AmongRow>(&Key::kind_among(about, kind), start.as_ref(), limit)?;
        tags.extend(rows.iter().map(|(key, _)| key.sixteen(24)));
    }
    let missing = || StoreFault::Damaged { detail: "a record about somebody is missing".to_owned() };
    let rows = tags.into_iter().take(limit).map(|tag| tx.get(&Key::record(kind, tag))?.ok_or_else(missing));
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether a grant may have given a field to its borrower. What was lent by a `*` before this home kept to its rule went to whoever had it.
///
/// # Errors
/// [`StoreFault`].
pub(crate) fn may_have_gone(tx: &Tx<'_>, whose: Whose, grant: &Grant, path: &FieldPath) -> Result<bool, StoreFault> {
    let selectors = grant.selectors.iter().map(|lent| &lent.selector).filter(|selector| selector.covers(path));
    let mut is_theirs = false;
    for selector in selectors {
        is_theirs |=
            whose.goes_to(grant.relationship, selector) && !gift::is_withheld(tx, grant, selector, &path.record)?;
    }
    Ok(is_theirs || rule(tx)?.is_some_and(|rule| grant.not_before < rule.since))
}

/// A home begins to lend by the rule of its kind. What is lent by a `*` covers something else from then on: it is suspended until our person
/// has seen what that is, also where the home is older than the rule.
///
/// # Errors
/// [`Stop`].
pub(crate) fn begin(tx: &mut Tx<'_>, kind: NodeKind) -> Result<(), Stop> {
    let companys = kind == NodeKind::Vendor;
    if rule(tx)?.is_some_and(|rule| rule.companys) != companys {
        suspended::columns(tx, kind)?;
        tx.put(&Key::meta("about"), &RuleRow { companys, since: tx.wall() });
    }
    Ok(())
}
