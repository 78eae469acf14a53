//! Tests that a planned import does what matching each item does.

use allod_engine_fixtures::Ours;
use allod_protocol::{
    model::{path::FieldName, purpose::Purpose, value::Value},
    record::RecordRow,
    step::{
        command::{
            self, Consent, EventKind, ImportCounts, ImportedView, Lending, Mode, NodeKind,
            RecordIdentity,
        },
        table::{Key, Table},
    },
};
use proptest::prelude::*;

use super::*;
use crate::page::ImportPage;

fn home(kind: NodeKind) -> Ours {
    Ours::new(kind, &["shop"])
}

fn item(
    path: &str,
    given: Option<String>,
    likely: Vec<String>,
    fields: &[(&str, String)],
) -> ImportItem {
    let fields = fields
        .iter()
        .map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(text)));
    ImportItem {
        identity: RecordIdentity {
            source_id: given,
            natural_keys: likely,
        },
        ..ImportItem::new(path.parse().unwrap(), fields.collect())
    }
}

fn payments(numbers: std::ops::Range<usize>) -> Vec<ImportItem> {
    let payment = |number| {
        let likely = vec![
            format!("row:{number}"),
            format!("cells:{number}"),
            format!("former:content:{number}"),
        ];
        item(
            &format!("transaction/{number}"),
            None,
            likely,
            &[("amount", format!("{number}")), ("text", "x".into())],
        )
    };
    numbers.map(payment).collect()
}

/// Plans the items, and returns them as one page.
fn planned(ours: &mut Ours, items: &[ImportItem], dry_run: bool) -> ImportPage {
    let mut plan = ours
        .does(TagItems(Plan::new(dry_run), items.to_vec()))
        .unwrap()
        .unwrap()
        .sort();
    while !plan.is_ready() {
        plan = ours.does(plan).unwrap().unwrap();
    }

    let order = plan.into_order();
    ImportPage {
        items: order
            .iter()
            .map(|(index, _)| items[*index as usize].clone())
            .collect(),
        planned: order.iter().filter_map(|(_, settled)| *settled).collect(),
        source: "import:file".to_owned(),
        dry_run,
        ..ImportPage::default()
    }
}

fn takes(ours: &mut Ours, page: ImportPage) -> ImportedView {
    ours.does(crate::commands::Import { page })
        .unwrap()
        .unwrap()
}

fn imports(ours: &mut Ours, items: &[ImportItem]) -> ImportedView {
    let page = planned(ours, items, false);
    takes(ours, page)
}

fn counts(new: u64, unchanged: u64) -> ImportCounts {
    ImportCounts {
        records: new + unchanged,
        new,
        changed: 0,
        unchanged,
    }
}

fn rows(ours: &mut Ours) -> Vec<(Key, RecordRow)> {
    ours.sees(|tx| {
        assert_eq!(record::load_counts(tx), record::recount(tx));
        tx.scan_packed(&Key::table(Table::Records), None, usize::MAX)
            .unwrap()
    })
}

#[test]
fn a_plan_that_was_interrupted_leads_nobody_to_a_namesake() {
    let mut ours = home(NodeKind::Person);
    let jean = |uid: &str| {
        let fields = [
            ("name", "Jean Martin".to_owned()),
            ("email", format!("{uid}@example.org")),
        ];
        [item(
            "contact/jean-martin",
            Some(format!("uid:{uid}")),
            Vec::new(),
            &fields,
        )]
    };
    planned(&mut ours, &jean("a"), false);
    imports(&mut ours, &jean("b"));
    assert_eq!(imports(&mut ours, &jean("a")).counts, counts(1, 0));
    assert_eq!(rows(&mut ours).len(), 2);
}

/// Items from so few paths, identities and values that they often meet.
fn any_item() -> impl Strategy<Value = ImportItem> {
    let kind = prop::sample::select(vec!["transaction", "contact"]);
    let sort = prop::sample::select(vec!["row:", "cells:", "former:row:"]);
    let likely = prop::collection::vec((sort, 0..6), 0..3);
    let parts = (
        kind,
        0..5_usize,
        prop::option::of(0..6),
        likely,
        (0..2, 0..2),
        any::<bool>(),
    );

    parts.prop_map(|(kind, id, given, likely, (week, text), is_about)| {
        let path = format!("{kind}/{}", ["a", "a-2", "b", "c", "me"][id]);
        let likely = likely
            .iter()
            .map(|(sort, number)| format!("{sort}{number}"))
            .collect();
        let fields = [
            ("date", format!("2026-01-{week}1")),
            ("email", format!("{text}")),
        ];
        let about = is_about.then(|| "everybody".to_owned());

        ImportItem {
            about,
            ..item(
                &path,
                given.map(|given| format!("uid:{given}")),
                likely,
                &fields,
            )
        }
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    fn a_planned_import_leaves_what_matching_each_item_leaves(
        files in prop::collection::vec(prop::collection::vec(any_item(), 1..4), 1..3),
        turns in prop::collection::vec((any::<prop::sample::Index>(), any::<bool>()), 2..6),
        is_companys: bool,
    ) {
        let kind = if is_companys { NodeKind::Company } else { NodeKind::Person };
        let mut ours = home(kind);
        let mut twin = home(kind);
        for (file, removes) in turns {
            let mut items = file.get(&files).clone();
            if !is_companys {
                for item in &mut items {
                    item.about = None;
                }
            }
            let page = planned(&mut ours, &items, false);
            let same = page.items.clone();
            let source = page.source.clone();
            let matched = ImportPage { items: same, source, ..ImportPage::default() };
            let one = takes(&mut ours, page);
            let other = takes(&mut twin, matched);
            prop_assert_eq!((one.counts, one.stay_removed), (other.counts, other.stay_removed));
            prop_assert_eq!(one.listed_records, other.listed_records);
            prop_assert_eq!(rows(&mut ours), rows(&mut twin));
            if removes {
                for home in [&mut ours, &mut twin] {
                    let path = items[0].record.to_string().parse().unwrap();
                    let _ = home.does(command::Remove { path });
                }
            }
        }
    }
}

#[test]
fn new_payments_are_written_whole_found_again_and_undone() {
    let mut ours = home(NodeKind::Person);
    ours.happened.clear();
    let first = imports(&mut ours, &payments(0..600));
    assert_eq!((first.counts, first.written_whole), (counts(600, 0), 600));
    assert_eq!(ours.happened, [(EventKind::KindChanged, String::new())]);

    let stored = ours.memory.0.clone();
    let page = planned(&mut ours, &payments(500..700), true);
    assert_eq!(
        (page.planned.len(), takes(&mut ours, page).counts),
        (200, counts(100, 100))
    );
    assert!(ours.memory.0 == stored, "a dry run writes nothing");

    // Only its identity leads to this payment.
    let moved = ImportItem {
        record: "transaction/moved".parse().unwrap(),
        ..payments(7..8).remove(0)
    };
    assert_eq!(imports(&mut ours, &[moved]).counts, counts(0, 1));

    let import = first.progress.import.unwrap().to_full_string();
    let mut after = None;
    for is_last in [false, true] {
        let undo = crate::commands::UndoImport {
            import: import.clone(),
            consent: Consent::Missing,
            after,
            later: Default::default(),
        };
        after = ours.does(undo).unwrap().unwrap().next;
        assert_eq!(after.is_none(), is_last);
    }
    assert_eq!(rows(&mut ours), []);
}

#[test]
fn an_import_that_ends_after_its_plan_is_repeated_without_matching() {
    let mut ours = home(NodeKind::Person);
    planned(&mut ours, &payments(0..20), false);
    ours.starts_again_as(NodeKind::Person);
    let again = imports(&mut ours, &payments(0..20));
    assert_eq!((again.counts, again.written_whole), (counts(20, 0), 20));
}

#[test]
fn a_matched_card_does_not_take_the_path_of_a_settled_one() {
    let card = |id: &str, uid: &str| {
        item(
            &format!("contact/{id}"),
            Some(format!("uid:{uid}")),
            Vec::new(),
            &[("email", uid.to_owned())],
        )
    };

    // The order of two tags is by chance, so several names are tried.
    let mut ours = home(NodeKind::Person);
    let names = ["ann", "bo", "cy", "di", "ed", "flo", "gus", "hal"];
    imports(&mut ours, &names.map(|name| card(name, name)));
    let namesakes = names.map(|name| {
        [
            card(name, &format!("{name}1")),
            card(&format!("{name}-2"), &format!("{name}2")),
        ]
    });
    assert_eq!(
        imports(&mut ours, namesakes.as_flattened()).counts,
        counts(16, 0)
    );
}

#[test]
fn a_watcher_and_the_follower_of_a_column_are_told_of_new_payments() {
    let mut ours = home(NodeKind::Person);
    ours.happened.clear();
    imports(&mut ours, &payments(0..3));
    let events = Vec::from_iter(ours.happened.iter().map(|(event, _)| *event));
    assert_eq!(events, [EventKind::RecordChanged; 3]);

    for (number, column) in [(3, "transaction/*/amount"), (4, "transaction/*/id")] {
        let mut ours = home(NodeKind::Person);
        let selectors = vec![column.parse().unwrap()];
        let purpose = Purpose::parse("delivery").unwrap();
        let peer = "shop".to_owned();
        let mode = Mode::Follow;
        let lending = Lending {
            peer: peer.into(),
            selectors,
            purpose,
            until: None,
            mode,
            terms: None,
        };

        ours.does(command::Grant {
            lending,
            lease: None,
            address: None,
        })
        .unwrap();
        let due = |ours: &mut Ours| {
            ours.sees(|tx| {
                tx.scan_raw(&Key::table(Table::Due), None, 99)
                    .unwrap()
                    .len()
            })
        };
        let before = due(&mut ours);
        imports(&mut ours, &payments(0..number));
        assert_eq!(due(&mut ours) - before, number, "{column}");
    }
}
