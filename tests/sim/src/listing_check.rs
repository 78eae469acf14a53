//! Checks a node's listings of records, versions and access against the model.
//!
//! It also checks that no two peers see the same identifier.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{
    model::path::{FieldPath, Kind, RecordPath, Selector},
    operations::view,
    peer::{
        arrival,
        relationship::{Relationship, Side},
    },
    record,
    sharing::gift,
    step::{
        command::{Direction, ExportedRecord, GrantView, Mode, Page, PurgeState},
        tx::Tx,
    },
};

use crate::{model::Model, network::NodeId, scenario::text_of, world::World};

/// Texts and versions by field.
type Values = BTreeMap<FieldPath, (String, u64)>;

/// Runs all these checks on a node whose home was not tampered with.
///
/// # Panics
/// If a listing is wrong.
pub fn check_listings(world: &World, model: &Model, node: NodeId) {
    let name = world.name(node);
    let there = |path: &FieldPath, text: &str, version| (path.clone(), (text.to_owned(), version));
    let present = model
        .present(node)
        .filter_map(|(path, now)| now.map(|now| there(path, &now.text, now.version)));
    let present: Values = present.collect();
    let kinds: BTreeSet<&Kind> = present.keys().map(|path| &path.record.kind).collect();
    world.inspect(node, |tx| {
        assert!(
            exported(tx, None) == present,
            "I5: {name} exports other records than it has"
        );

        for kind in kinds {
            let of_kind = present.iter().filter(|(path, _)| path.record.kind == *kind);
            let of_kind: Values = of_kind
                .map(|(path, value)| (path.clone(), value.clone()))
                .collect();
            assert!(
                exported(tx, Some(kind)) == of_kind,
                "I5: {name} exports other records of {kind} than it has"
            );
        }

        for path in present.keys() {
            let kept = model
                .history(node, path)
                .iter()
                .rev()
                .filter(|one| one.removed_us.is_none());
            let kept: Vec<_> = kept.map(|one| (one.text.clone(), one.version)).collect();
            assert!(
                versions(tx, path) == kept,
                "I5: {name} remembers other versions of {path} than it wrote"
            );
        }
        check_in_common(tx, name);
    });
    check_access(world, node, &present);
}

fn exported(tx: &Tx<'_>, kind: Option<&Kind>) -> Values {
    let mut found = Values::new();
    let mut page = Page {
        limit: 7,
        after: None,
    };
    loop {
        let listing = record::export(tx, kind, &page).expect("a home that nobody touched reads");
        for ExportedRecord { record, fields, .. } in listing
            .items
            .into_iter()
            .filter(|one| !gift::is_given(&one.record))
        {
            let values = fields
                .into_iter()
                .map(|(field, view)| (record.field(field), (text_of(&view.value), view.version)));
            found.extend(values);
        }

        match listing.next {
            None => return found,
            next => page.after = next,
        }
    }
}

/// All versions of a field, newest first.
fn versions(tx: &Tx<'_>, path: &FieldPath) -> Vec<(String, u64)> {
    let mut found = Vec::new();
    let mut page = Page {
        limit: 3,
        after: None,
    };
    loop {
        let listing = record::history(tx, path, &page).expect("the field is there");
        found.extend(
            listing
                .items
                .into_iter()
                .map(|view| (text_of(&view.value), view.version)),
        );
        match listing.next {
            None => return found,
            next => page.after = next,
        }
    }
}

/// Checks the list of who has a field: its current holders, and former ones with their last
/// confirmed deletion.
fn check_access(world: &World, node: NodeId, present: &Values) {
    let name = world.name(node);
    let now = world.wall_clock(node);
    for grant in world.stored_grants(node, Direction::Given) {
        let dropped = grant.mode != Mode::Give
            && grant.ended.is_some()
            && grant.purge == PurgeState::Confirmed;
        let Some(tag) = world.inspect(node, |tx| {
            Some(Relationship::find(tx, grant.relationship).ok()??.tag)
        }) else {
            continue;
        };

        for lent in &grant.selectors {
            let theirs = |path: &&FieldPath| world.may_have(node, &tag, &lent.selector, path);
            let path = match &lent.selector {
                Selector::Field(path) => Some(path).filter(theirs),
                column @ Selector::Column { .. } => present
                    .keys()
                    .filter(|path| column.covers(path))
                    .find(theirs),
            };
            let Some(path) = path else { continue };
            let path = &grant.source_of(path);

            let told = world.inspect(node, |tx| {
                view::field_access(tx, path).expect("a home that nobody touched reads")
            });
            let named = told.iter().find(|view| view.grant == grant.id.to_string());
            let has = grant.is_active(now) && lent.revoked_at.is_none();
            assert!(
                named.is_some() || !has,
                "{name} is not told that {path} is lent under {}",
                grant.id
            );

            let is_last =
                |view: &GrantView| told.iter().filter(|other| other.peer == view.peer).count() == 1;
            assert!(
                !dropped || named.is_none_or(is_last),
                "{name} is told twice of {path} under {}",
                grant.id
            );
        }
    }
}

/// Checks that two peers who compare what they see of a node find nothing in common.
fn check_in_common(tx: &Tx<'_>, name: &str) {
    let record: RecordPath = "contact/me".parse().expect("a record");
    let mut seen = BTreeSet::new();
    for peer in Relationship::load_all(tx).expect("a home that nobody touched reads") {
        // A company has published the keys of an opened relationship in its card, for everybody.
        let by_code = arrival::came_by_code(tx, &peer).expect("a home that nobody touched reads");
        let is_by_own_card = by_code && peer.side == Side::Inviter;
        let mut keys = vec![peer.tag.to_vec()];
        if !is_by_own_card {
            keys.push(peer.my_key().to_bytes().to_vec());
            keys.push(peer.agreement_identity().public().to_vec());
        }
        let ids = [
            peer.my_first_log.as_bytes().to_vec(),
            peer.pseudonym(&record).as_bytes().to_vec(),
        ];
        let routes = peer
            .key_sets
            .iter()
            .map(|set| set.my_route.as_bytes().to_vec());

        for bytes in keys.into_iter().chain(ids).chain(routes) {
            assert!(
                seen.insert(bytes),
                "{name} shows {} something that it shows another peer",
                peer.petname
            );
        }
    }
}
