//! Lists the values that a peer holds under our open grants, and those that a revocation would end.
//!
//! A grant that is kept up to date has the present value, although a change may still be on its
//! way. A grant in mode `once` has the version that it sealed, and nothing for a line that was
//! empty then. If several grants lend one selector from the same source, the peer reads one that is
//! kept up to date, or else the latest.

use std::collections::BTreeMap;

use crate::{
    model::{
        answer::SOURCE_COMPUTED,
        lookup::PeerLookup,
        path::{FieldPath, ONLY_FOR, RecordPath, Selector},
        relay::ComputedAnswer,
        sorting::CompactSort,
    },
    operations::view,
    peer::{case::Case, relationship::Relationship},
    record,
    sharing::{
        delivery,
        grant::Grant,
        revocation_scope::{RevocationScope, columns_covering},
        suspended,
    },
    step::{
        command::{FieldView, Mode, OnMissingField},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// What a peer holds under one selector, from one source.
#[derive(Clone, Debug)]
pub struct HeldValue {
    /// The selector under which the peer reads it.
    pub selector: Selector,
    /// For a line of `contact/me`: the record that fills it, if that is another one.
    pub address: Option<RecordPath>,
    /// The ids of the open grants that lend it, oldest first.
    pub grants: Vec<String>,
    /// Whether one of them is kept up to date.
    pub follows: bool,
    /// The value. There is none for a column other than of [`ONLY_FOR`], for an empty field, and
    /// for a version that we have removed since.
    pub field: Option<FieldView>,
}

/// Lists what a peer holds under our active and suspended grants, in the order of lending.
#[derive(Debug)]
pub struct ListHeldValues {
    /// The peer.
    pub peer: PeerLookup,
    /// Only under the grants whose ids begin so. None stands for all.
    pub grants: Vec<String>,
}

impl Task for ListHeldValues {
    type Output = Vec<HeldValue>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = Relationship::look_up(tx, &self.peer)?;
        let mut chosen = Vec::new();
        for id in &self.grants {
            chosen.push(Grant::find_by_prefix_where(tx, id, Grant::is_ours)?.id);
        }

        let mut open = load_open_grants(tx, &peer)?;
        open.retain(|open| chosen.is_empty() || chosen.contains(&open.grant.id));
        list(tx, &open)
    }
}

/// What a revocation would change for a peer.
#[derive(Clone, Debug, Default)]
pub struct RevocationPreview {
    /// The selectors that revoke exactly `ending`.
    pub selectors: Vec<Selector>,
    /// What the peer would lose.
    pub ending: Vec<HeldValue>,
    /// What it would still have.
    pub staying: Vec<HeldValue>,
}

/// Shows what it takes to revoke these selectors. Unlike the revocation itself, it skips one that
/// is not lent, and for a field that is lent as a part of a column it adds that column.
#[derive(Debug)]
pub struct PreviewRevocation {
    /// The peer.
    pub peer: PeerLookup,
    /// What to revoke. None stands for everything.
    pub selectors: Vec<Selector>,
}

impl Task for PreviewRevocation {
    type Output = RevocationPreview;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = Relationship::look_up(tx, &self.peer)?;
        let columns = columns_covering(tx, &peer, &self.selectors)?;
        let scope = RevocationScope::load(tx, &peer, &[self.selectors, columns].concat())?;

        let mut preview = RevocationPreview::default();
        let mut ending = Vec::new();
        let mut staying = Vec::new();
        for OpenGrant { grant, selectors } in load_open_grants(tx, &peer)? {
            let lines = scope.lines_ended_in(tx, &grant)?;
            let (ended, kept): (Vec<_>, Vec<_>) = selectors
                .into_iter()
                .partition(|lent| scope.ends_in_all_grants(lent) || lines.contains(lent));

            for lent in &ended {
                let named = if scope.ends_in_all_grants(lent) {
                    lent.clone()
                } else {
                    grant.source_selector(lent)
                };
                if !preview.selectors.contains(&named) {
                    preview.selectors.push(named);
                }
            }
            ending.push(OpenGrant {
                grant: grant.clone(),
                selectors: ended,
            });
            staying.push(OpenGrant {
                grant,
                selectors: kept,
            });
        }

        preview.ending = list(tx, &ending)?;
        preview.staying = list(tx, &staying)?;
        Ok(preview)
    }
}

/// A grant of ours, with selectors that it lends or would lend when resumed.
struct OpenGrant {
    grant: Grant,
    selectors: Vec<Selector>,
}

/// Our active and suspended grants to a peer, oldest first.
fn load_open_grants(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<OpenGrant>> {
    let mut grants = Grant::load_all_with(tx, peer.id)?;
    grants.retain(Grant::is_ours);
    grants.compact_sort_by_key(|grant| (grant.not_before, grant.granted_in.map(|(_, at)| at)));

    let mut open = Vec::new();
    for grant in grants {
        let selectors = if grant.is_active(tx.wall()) {
            grant.live_selectors().cloned().collect()
        } else if suspended::is_suspended(tx, &grant)? {
            suspended::load_selectors(tx, &grant)?
        } else {
            continue;
        };
        open.push(OpenGrant { grant, selectors });
    }
    Ok(open)
}

/// The values under these grants, which are in the order of lending.
fn list(tx: &Tx<'_>, open: &[OpenGrant]) -> StepResult<Vec<HeldValue>> {
    let mut values: Vec<HeldValue> = Vec::new();
    let mut places = BTreeMap::new();
    for OpenGrant { grant, selectors } in open {
        let versions = delivery::versions_lent_once(tx, grant)?;
        for selector in selectors {
            let source = grant.source_selector(selector);
            let key = (selector.text(), source.text());
            let place = *places.entry(key).or_insert(values.len());
            if place == values.len() {
                let is_line = source != *selector;
                values.push(HeldValue {
                    selector: selector.clone(),
                    address: grant.address.clone().filter(|_| is_line),
                    grants: Vec::new(),
                    follows: false,
                    field: None,
                });
            }

            let held = &mut values[place];
            held.grants.push(grant.shown_id.to_string());
            if held.follows {
                continue;
            }
            held.follows = grant.mode != Mode::Once && !selector.kind().is_computed();
            if let Some(path) = single_field(grant, selector) {
                held.field = load_value(tx, grant, selector, &path, &versions)?;
            }
        }
    }
    Ok(values)
}

/// The field that a selector of this grant lends, unless it may lend several.
fn single_field(grant: &Grant, selector: &Selector) -> Option<FieldPath> {
    match selector {
        Selector::Field(path) => Some(path.clone()),
        Selector::Column { kind, field } if kind.as_str() == ONLY_FOR => {
            Some(record::record_only_for(grant.relationship).field(field.clone()))
        }
        Selector::Column { .. } => None,
    }
}

/// The value that a grant's selector lends as `path`. `versions` are those that it has lent once.
fn load_value(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    path: &FieldPath,
    versions: &BTreeMap<u16, u64>,
) -> StepResult<Option<FieldView>> {
    let selector = selector.clone();
    let answer = ComputedAnswer::from_path(path);
    let is_followed_order = grant.parcel.is_some() && grant.mode != Mode::Once;
    let lent = if grant.mode == Mode::Once {
        let mut indexed = (0..).zip(&grant.selectors);
        let index = indexed.find(|(_, lent)| lent.selector == selector);
        match index.and_then(|(index, _)| versions.get(&index)) {
            Some(version) => record::value_at_version(tx, &grant.source_of(path), *version)?,
            None => None,
        }
    } else if let Some(answer) = answer {
        // An assistant reads the answer that it was lent, even if another month has begun since.
        record::answers::find_newest(tx, answer, |fixed, _| fixed.at <= grant.not_before)?
    } else if is_followed_order {
        // The name on an order may be a recipient's, which no preview knows.
        record::current_value(tx, &grant.source_of(path))?
    } else {
        let peer = Some(grant.relationship);
        let address = grant.address_record();
        return Ok(view::preview(tx, peer, &address, &[selector], OnMissingField::Skip)?.pop());
    };

    // A record that was removed and written anew counts its versions from the start.
    let Some(lent) = lent.filter(|lent| is_followed_order || lent.at <= grant.not_before) else {
        return Ok(None);
    };
    let (at, source) = match answer {
        Some(_) => (grant.not_before, SOURCE_COMPUTED.to_owned()),
        None => (
            lent.at,
            record::source_of_version(tx, &grant.source_of(path), lent.version)?,
        ),
    };
    Ok(Some(FieldView {
        selector: Some(selector),
        ..FieldView::new(path.text(), lent.value, lent.version, at, source)
    }))
}
