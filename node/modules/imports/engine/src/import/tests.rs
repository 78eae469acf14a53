//! Tests of imports with repeated, reordered and updated files, and with people of the same name.

use allod_engine_fixtures::Ours;
use allod_protocol::{
    model::{
        limits::FIELDS_PER_RECORD_MAX,
        path::{FieldName, Kind},
        purpose::Purpose,
        refusal::Refusal,
        value::Value,
    },
    operations::view,
    record,
    sharing::gift::acceptance::Decide,
    step::{
        command::{
            self, Command, Consent, HeldBackView, ImportCounts, ImportItem, ImportOrigin,
            ImportedView, Input, Lending, Mode, NodeKind, Page, RecordIdentity, SetItem, Ticket,
            UndoneView,
        },
        event::Event,
        tx::RecordChange,
    },
};
use proptest::prelude::*;

use crate::{import::ListImports, page::ImportPage};

/// A card as a file reader returns it, with its phone fields numbered by position.
fn card(uid: &str, name: &str, phones: &[&str]) -> ImportItem {
    let mut fields = vec![field("name", name)];
    for (place, phone) in phones.iter().enumerate() {
        let number = if place == 0 {
            String::new()
        } else {
            format!("_{}", place + 1)
        };
        fields.push(field(&format!("phone{number}"), phone));
        fields.push(field(
            &format!("phone{number}.property"),
            &format!("TEL;TYPE=T{}", &phone[..1]),
        ));
    }

    let id = name.to_lowercase().replace(' ', "-");
    let mut item = ImportItem::new(format!("contact/{id}").parse().unwrap(), fields);
    item.identity = RecordIdentity {
        source_id: (!uid.is_empty()).then(|| format!("uid:{uid}")),
        natural_keys: phones
            .iter()
            .map(|phone| format!("{name} {phone}"))
            .collect(),
    };
    item
}

fn field(name: &str, value: &str) -> (FieldName, Value) {
    (FieldName::parse(name).unwrap(), Value::text(value))
}

fn with(mut item: ImportItem, name: &str, value: &str) -> ImportItem {
    item.fields.push(field(name, value));
    item
}

/// Assigns ids as a file reader does, numbering cards of the same name by position.
fn file(mut cards: Vec<ImportItem>) -> Vec<ImportItem> {
    for at in 0..cards.len() {
        let same = cards[..at]
            .iter()
            .filter(|card| card.fields[0] == cards[at].fields[0])
            .count();
        if same > 0 {
            cards[at].record = format!("{}-{}", cards[at].record, same + 1)
                .parse()
                .unwrap();
        }
    }
    cards
}

fn ours() -> Ours {
    Ours::new(NodeKind::Person, &["shop"])
}

fn takes(ours: &mut Ours, page: ImportPage) -> ImportedView {
    ours.does(crate::commands::Import { page })
        .unwrap()
        .unwrap()
}

fn imports(ours: &mut Ours, cards: Vec<ImportItem>) -> ImportedView {
    takes(
        ours,
        ImportPage {
            items: file(cards),
            source: "import:contacts.vcf".to_owned(),
            ..ImportPage::default()
        },
    )
}

fn agrees(ours: &mut Ours, cards: Vec<ImportItem>) -> ImportedView {
    let items = file(cards);
    let source = "import:contacts.vcf".to_owned();
    takes(
        ours,
        ImportPage {
            items,
            source,
            consent: Consent::Given,
            ..ImportPage::default()
        },
    )
}

fn imports_from(
    ours: &mut Ours,
    origin: ImportOrigin,
    source: &str,
    items: Vec<ImportItem>,
) -> ImportedView {
    let page = ImportPage {
        items,
        source: source.to_owned(),
        origin,
        ..ImportPage::default()
    };
    takes(ours, page)
}

#[track_caller]
fn did(view: &ImportedView, new: u64, changed: u64, unchanged: u64) {
    assert_eq!(
        view.counts,
        ImportCounts {
            records: new + changed + unchanged,
            new,
            changed,
            unchanged
        }
    );
}

fn sets(ours: &mut Ours, path: &str, text: &str) {
    let input = Input::Typed(Value::text(text));
    let item = SetItem {
        path: path.parse().unwrap(),
        explicit_type: None,
        schema_type: None,
        input,
    };
    ours.does(command::Set {
        items: vec![item],
        about: Vec::new(),
    })
    .unwrap();
}

fn removes(ours: &mut Ours, path: &str) {
    ours.does(command::Remove {
        path: path.parse().unwrap(),
    })
    .unwrap();
}

fn lends(ours: &mut Ours, selector: &str, mode: Mode) {
    let selectors = vec![selector.parse().unwrap()];
    let purpose = Purpose::parse("delivery").unwrap();
    let lending = Lending {
        peer: "shop".into(),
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
}

fn value(ours: &mut Ours, path: &str) -> String {
    match ours.does(command::Get::new(vec![path.parse().unwrap()], None)) {
        Ok(Some(fields)) => fields[0].value.to_string(),
        Err(Refusal::NoField { .. } | Refusal::NoRecord { .. }) => String::new(),
        other => panic!("{other:?}"),
    }
}

fn records(ours: &mut Ours) -> Vec<String> {
    let all = command::List {
        kind: None,
        record: None,
        from: None,
        page: Page {
            limit: 999,
            after: None,
        },
    };

    let Some(list) = ours.does(all).unwrap() else {
        panic!("a listing")
    };

    let counted = ours.sees(|tx| {
        (
            record::load_counts(tx).unwrap(),
            record::recount(tx).unwrap(),
        )
    });
    assert_eq!(counted.0, counted.1);
    let mut ids: Vec<_> = list.items.into_iter().map(|record| record.id).collect();
    ids.sort();
    ids
}

fn undoes(ours: &mut Ours, import: &str, consent: Consent) -> Result<UndoneView, Refusal> {
    Ok(ours
        .does(crate::commands::UndoImport {
            import: import.to_owned(),
            consent,
            after: None,
            later: Default::default(),
        })?
        .unwrap())
}

fn held(view: &[HeldBackView]) -> Vec<(String, &str, String, String)> {
    let text = |value: &Option<Value>| value.as_ref().map_or(String::new(), ToString::to_string);
    view.iter()
        .map(|one| {
            (
                one.path.to_string(),
                one.peer.as_str(),
                text(&one.current),
                text(&one.proposed),
            )
        })
        .collect()
}

#[test]
fn a_number_that_stands_twice_keeps_its_labels_whatever_their_order() {
    let mut ours = ours();
    let labelled = |first, second| {
        vec![with(
            with(card("a", "Jan", &["100", "100"]), "phone.label", first),
            "phone_2.label",
            second,
        )]
    };
    did(&imports(&mut ours, labelled("home", "fax")), 1, 0, 0);
    did(&imports(&mut ours, labelled("fax", "home")), 0, 0, 1);
}

#[test]
fn two_of_one_name_keep_their_numbers_whatever_their_order() {
    let mut ours = ours();
    did(
        &imports(
            &mut ours,
            vec![
                card("a", "Jan Novak", &["100"]),
                card("b", "Jan Novak", &["200"]),
            ],
        ),
        2,
        0,
        0,
    );

    did(
        &imports(
            &mut ours,
            vec![
                card("b", "Jan Novak", &["200"]),
                card("a", "Jan Novak", &["100"]),
            ],
        ),
        0,
        0,
        2,
    );
    assert_eq!(value(&mut ours, "contact/jan-novak/phone"), "100");
}

#[test]
fn two_of_one_name_in_two_files_are_two_people_also_without_identifiers() {
    let mut ours = ours();
    imports(&mut ours, vec![card("", "Jean Martin", &["01"])]);
    did(
        &imports(&mut ours, vec![card("", "Jean Martin", &["04"])]),
        1,
        0,
        0,
    );
    did(
        &imports(&mut ours, vec![card("", "Jean Martin", &["04"])]),
        0,
        0,
        1,
    );
    assert_eq!(
        records(&mut ours),
        ["contact/jean-martin", "contact/jean-martin-2"]
    );
    assert_eq!(value(&mut ours, "contact/jean-martin/phone"), "01");
}

#[test]
fn different_identifiers_are_different_people_also_at_one_number() {
    let mut ours = ours();
    imports(&mut ours, vec![card("father", "Jean Martin", &["01"])]);
    did(
        &imports(&mut ours, vec![card("son", "Jean Martin", &["01"])]),
        1,
        0,
        0,
    );
}

#[test]
fn two_cards_of_one_file_stay_two_and_change_nothing_when_they_are_read_again() {
    let mut ours = ours();
    let cards = || vec![card("", "Ana", &["1", "2"]), card("", "Ana", &["1", "3"])];
    did(&imports(&mut ours, cards()), 2, 0, 0);
    did(&imports(&mut ours, cards()), 0, 0, 2);
    did(
        &imports(&mut ours, cards().into_iter().rev().collect()),
        0,
        0,
        2,
    );
}

#[test]
fn a_number_keeps_its_field_as_long_as_it_is_in_the_card() {
    let mut ours = ours();
    imports(&mut ours, vec![card("k", "Karin Moe", &["111", "222"])]);
    did(
        &imports(&mut ours, vec![card("k", "Karin Moe", &["222", "111"])]),
        0,
        0,
        1,
    );
    did(
        &imports(
            &mut ours,
            vec![card("k", "Karin Moe", &["333", "222", "111"])],
        ),
        0,
        1,
        0,
    );

    for (field, number) in [("phone", "111"), ("phone_2", "222"), ("phone_3", "333")] {
        assert_eq!(
            value(&mut ours, &format!("contact/karin-moe/{field}")),
            number
        );
    }
    assert_eq!(
        value(&mut ours, "contact/karin-moe/phone_3.property"),
        "TEL;TYPE=T3"
    );
}

#[test]
fn a_new_number_takes_the_place_of_the_one_of_its_sort() {
    let mut ours = ours();
    imports(&mut ours, vec![card("k", "Karin", &["111", "222"])]);
    imports(&mut ours, vec![card("k", "Karin", &["299", "199"])]);
    assert_eq!(
        (
            value(&mut ours, "contact/karin/phone"),
            value(&mut ours, "contact/karin/phone_2")
        ),
        ("199".into(), "299".into())
    );
}

#[test]
fn a_city_never_stands_beside_the_street_of_another_address() {
    let mut ours = ours();
    let home = |item, number: &str| {
        let item = with(item, &format!("street{number}"), "12 rue des Lilas");
        with(
            with(item, &format!("city{number}"), "Lyon"),
            &format!("region{number}"),
            "Rhône",
        )
    };

    let work = |item, number: &str| {
        with(
            with(item, &format!("street{number}"), "1 quai"),
            &format!("city{number}"),
            "Paris",
        )
    };
    imports(&mut ours, vec![work(home(card("a", "Ana", &[]), ""), "_2")]);
    did(
        &imports(&mut ours, vec![home(work(card("a", "Ana", &[]), ""), "_2")]),
        0,
        0,
        1,
    );

    // The home address is removed, and another address is added.
    let new = with(
        with(card("a", "Ana", &[]), "street_2", "3 cours"),
        "city_2",
        "Nice",
    );
    imports(&mut ours, vec![work(new, "")]);
    let read = |ours: &mut Ours, field: &str| value(ours, &format!("contact/ana/{field}"));
    assert_eq!(read(&mut ours, "street"), "3 cours");
    assert_eq!(
        (read(&mut ours, "city"), read(&mut ours, "region")),
        ("Nice".to_owned(), String::new())
    );
    assert_eq!(read(&mut ours, "city_2"), "Paris");
}

#[test]
fn a_renamed_card_stays_one_record_and_its_old_number_is_no_longer_current() {
    let mut ours = ours();
    imports(&mut ours, vec![card("77aa", "Mira Olsen", &["111", "222"])]);
    did(
        &imports(&mut ours, vec![card("77aa", "Mira Berg", &["222"])]),
        0,
        1,
        0,
    );
    assert_eq!(records(&mut ours), ["contact/mira-olsen"]);
    assert_eq!(value(&mut ours, "contact/mira-olsen/name"), "Mira Berg");
    assert_eq!(value(&mut ours, "contact/mira-olsen/phone"), "");
    assert_eq!(value(&mut ours, "contact/mira-olsen/phone_2"), "222");

    let past = view::History {
        path: "contact/mira-olsen/phone".parse().unwrap(),
        page: Page {
            limit: 9,
            after: None,
        },
    };
    let Some(past) = ours.does(past).unwrap() else {
        panic!("versions")
    };
    assert_eq!(past.items[0].value, Value::text("111"));

    removes(&mut ours, "contact/mira-olsen");
    assert!(
        ours.sees(|tx| tx.scan_raw(
            &allod_protocol::step::table::Key::table(allod_protocol::step::table::Table::Versions),
            None,
            9
        ))
        .unwrap()
        .is_empty()
    );
}

#[test]
fn what_was_typed_stays_until_the_file_brings_something_new_and_the_person_agrees() {
    let mut ours = ours();
    imports(&mut ours, vec![card("a", "Ana", &["111"])]);
    sets(&mut ours, "contact/ana/phone", "999");
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["111"])]),
        0,
        0,
        1,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone"), "999");

    for _ in 0..2 {
        let view = imports(&mut ours, vec![card("a", "Ana", &["112"])]);
        let path = "contact/ana/phone".to_owned();
        assert_eq!(
            held(&view.held_back),
            [(path, "", "999".to_owned(), "112".to_owned())]
        );
        assert_eq!(value(&mut ours, "contact/ana/phone"), "999");
    }

    did(
        &agrees(&mut ours, vec![card("a", "Ana", &["112"])]),
        0,
        1,
        0,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone"), "112");

    // The file catches up with the typed value, and then the person types another one.
    sets(&mut ours, "contact/ana/phone", "113");
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["113"])]),
        0,
        0,
        1,
    );
    sets(&mut ours, "contact/ana/phone", "999");
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["113"])]),
        0,
        0,
        1,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone"), "999");
}

#[test]
fn what_was_removed_stays_removed_until_the_file_brings_something_new() {
    let mut ours = ours();
    imports(&mut ours, vec![card("a", "Ana", &["111", "222"])]);
    removes(&mut ours, "contact/ana/phone");
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["222", "111"])]),
        0,
        0,
        1,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone"), "");

    removes(&mut ours, "contact/ana");
    let again = imports(&mut ours, vec![card("a", "Ana", &["111", "222"])]);
    did(&again, 0, 0, 1);
    assert_eq!((again.stay_removed, records(&mut ours).len()), (1, 0));

    did(
        &imports(&mut ours, vec![card("a", "Ana", &["111", "333"])]),
        1,
        0,
        0,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone"), "111");
}

#[test]
fn a_typed_line_holds_back_its_whole_address_and_each_line_is_named() {
    let mut ours = ours();
    let ana = || card("a", "Ana", &[]);
    imports(&mut ours, vec![with(ana(), "street", "1 quai")]);
    sets(&mut ours, "contact/ana/street", "2 quai");

    let moved = with(with(ana(), "street", "3 cours"), "city", "Nice");
    let view = imports(&mut ours, vec![moved]);
    let paths = Vec::from_iter(view.held_back.iter().map(|held| held.path.to_string()));
    assert_eq!(paths, ["contact/ana/street", "contact/ana/city"]);
    assert_eq!(value(&mut ours, "contact/ana/city"), "");
}

#[test]
fn a_collected_file_adds_and_neither_replaces_nor_removes() {
    let mut ours = ours();
    let ana = with(card("a", "Ana", &["111"]), "note", "met in May");
    imports(&mut ours, vec![ana]);

    let cards = vec![
        with(card("a", "Ana", &["112"]), "title", "Baker"),
        card("b", "Bo", &["5"]),
    ];
    let view = imports_from(&mut ours, ImportOrigin::Collected, "collected:a.vcf", cards);
    did(&view, 1, 1, 0);
    assert_eq!(view.held_back.len(), 2);
    for (field, kept) in [("phone", "111"), ("note", "met in May"), ("title", "Baker")] {
        assert_eq!(value(&mut ours, &format!("contact/ana/{field}")), kept);
    }
}

#[test]
fn a_removed_document_comes_back_only_if_the_person_chooses_its_file() {
    let mut ours = ours();
    let bill = |name: &str| {
        let fields = vec![field("amount", "30"), field("file_name", name)];
        let mut item = ImportItem::new("document/ab".parse().unwrap(), fields);
        item.identity.source_id = Some("sha256:ab".to_owned());
        vec![item]
    };
    imports_from(&mut ours, ImportOrigin::Chosen, "import", bill("a.pdf"));
    removes(&mut ours, "document/ab");

    for origin in [ImportOrigin::Collected, ImportOrigin::Received] {
        for name in ["a.pdf", "a (1).pdf"] {
            let view = imports_from(&mut ours, origin, "import", bill(name));
            assert_eq!((view.counts.new, view.stay_removed), (0, 1));
        }
    }

    let view = imports_from(&mut ours, ImportOrigin::Chosen, "import", bill("a.pdf"));
    did(&view, 1, 0, 0);
    assert_eq!(value(&mut ours, "document/ab/amount"), "30");
}

#[test]
fn a_corrected_contact_from_ones_own_export_is_found_by_its_card_and_keeps_the_correction() {
    let mut ours = ours();
    let exported = ImportItem {
        identity: RecordIdentity::default(),
        ..card("", "Ben", &["199"])
    };
    let chosen = ImportOrigin::Chosen;
    imports_from(&mut ours, chosen, "export:all.json", vec![exported]);

    // A card with a detail that the record never had is somebody else's.
    let namesake = with(card("", "Ben", &["300"]), "email", "ben@example.org");
    let page = ImportPage {
        items: vec![namesake],
        dry_run: true,
        ..ImportPage::default()
    };
    did(&takes(&mut ours, page), 1, 0, 0);

    for _ in 0..2 {
        let cards = vec![card("", "Ben", &["111"])];
        let view = imports_from(&mut ours, chosen, "import:book.vcf", cards);
        assert_eq!(held(&view.held_back)[0].0, "contact/ben/phone");
        assert_eq!(records(&mut ours), ["contact/ben"]);
        assert_eq!(value(&mut ours, "contact/ben/phone"), "199");
    }
}

#[test]
fn ones_own_card_is_written_only_where_the_person_says_so() {
    let mut ours = ours();
    sets(&mut ours, "contact/me/phone", "0611");
    did(
        &imports(&mut ours, vec![card("x", "Me", &["000"])]),
        1,
        0,
        0,
    );
    let unmarked = || {
        vec![ImportItem::new(
            "contact/me".parse().unwrap(),
            vec![field("phone", "0611")],
        )]
    };
    did(&imports(&mut ours, unmarked()), 1, 0, 0);
    did(&imports(&mut ours, unmarked()), 0, 0, 1);
    assert_eq!(value(&mut ours, "contact/me/phone"), "0611");

    let page = || ImportPage {
        items: vec![card("ana", "Ana", &["0622"])],
        is_me: true,
        ..ImportPage::default()
    };
    let view = takes(&mut ours, page());
    assert_eq!(held(&view.held_back)[0].0, "contact/me/phone");
    assert_eq!(value(&mut ours, "contact/me/phone"), "0611");

    let agreed = ImportPage {
        consent: Consent::Given,
        ..page()
    };
    did(&takes(&mut ours, agreed), 0, 1, 0);
    assert_eq!(value(&mut ours, "contact/me/phone"), "0622");

    did(&takes(&mut ours, page()), 0, 0, 1);
    // The same card in a whole address book is an ordinary contact.
    did(
        &imports(&mut ours, vec![card("ana", "Ana", &["0633"])]),
        1,
        0,
        0,
    );
    assert_eq!(value(&mut ours, "contact/me/phone"), "0622");
}

#[test]
fn a_person_who_was_typed_in_is_found_by_a_number_and_never_by_the_name() {
    let mut ours = ours();
    sets(&mut ours, "contact/jean/name", "Jean");
    did(
        &imports(&mut ours, vec![card("a", "Jean", &["01"])]),
        1,
        0,
        0,
    );
    sets(&mut ours, "contact/ana/phone", "02");

    did(
        &imports(&mut ours, vec![card("b", "Ana", &["01", "02"])]),
        0,
        1,
        0,
    );
    assert_eq!(value(&mut ours, "contact/ana/phone_2"), "01");
}

#[test]
fn what_somebody_has_waits_for_a_yes_and_the_rest_comes_in() {
    for mode in [Mode::Follow, Mode::Reference] {
        let mut ours = ours();
        imports(&mut ours, vec![card("a", "Ana", &["111"])]);
        lends(&mut ours, "contact/ana/phone", mode);
        let newer = || {
            vec![
                with(card("a", "Ana", &["112"]), "note", "moved"),
                card("b", "Bo", &["5"]),
            ]
        };

        for _ in 0..2 {
            let view = imports(&mut ours, newer());
            let path = "contact/ana/phone".to_owned();
            assert_eq!(
                held(&view.held_back),
                [(path, "shop", "111".to_owned(), "112".to_owned())]
            );
            assert_eq!(value(&mut ours, "contact/ana/phone"), "111");
            assert_eq!(value(&mut ours, "contact/ana/note"), "moved");
        }

        did(&agrees(&mut ours, newer()), 0, 1, 1);
        assert_eq!(value(&mut ours, "contact/ana/phone"), "112");
        // Removing a value from the card is a change too.
        let view = imports(&mut ours, vec![card("a", "Ana", &[])]);
        assert_eq!(held(&view.held_back)[0].3, "");
        assert_eq!(value(&mut ours, "contact/ana/phone"), "112");
        agrees(&mut ours, vec![card("a", "Ana", &[])]);
        assert_eq!(value(&mut ours, "contact/ana/phone"), "");
    }
}

#[test]
fn who_was_lent_once_gets_nothing_newer_and_a_lent_column_takes_new_people_in() {
    let mut ours = ours();
    imports(&mut ours, vec![card("a", "Ana", &["111"])]);
    lends(&mut ours, "contact/ana/phone", Mode::Once);
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["112"])]),
        0,
        1,
        0,
    );
    lends(&mut ours, "contact/*/phone", Mode::Follow);
    let view = imports(
        &mut ours,
        vec![card("a", "Ana", &["113"]), card("b", "Bo", &["5"])],
    );
    did(&view, 1, 0, 1);
    assert_eq!(held(&view.held_back)[0].0, "contact/ana/phone");
}

#[test]
fn a_trial_says_what_would_happen_and_writes_nothing() {
    let mut ours = ours();
    imports(&mut ours, vec![card("a", "Ana", &["111"])]);
    lends(&mut ours, "contact/ana/phone", Mode::Follow);
    let items = || file(vec![card("a", "Ana", &["112"]), card("b", "Bo", &["5"])]);
    let page = || ImportPage {
        items: items(),
        dry_run: true,
        ..ImportPage::default()
    };
    let view = takes(&mut ours, page());
    did(&view, 1, 0, 1);
    assert_eq!(
        (view.held_back.len(), view.listed_records[0].name.as_deref()),
        (1, Some("Bo"))
    );
    did(&takes(&mut ours, page()), 1, 0, 1);
}

#[test]
fn an_import_is_undone_but_for_what_was_changed_since() {
    let mut ours = ours();
    imports(&mut ours, vec![card("a", "Ana", &["111", "777"])]);
    sets(&mut ours, "contact/ana/phone", "typed");
    let newer = || {
        vec![
            card("a", "Ana", &["112"]),
            card("b", "Bo", &["5"]),
            card("c", "Cleo", &["6"]),
        ]
    };
    let import = agrees(&mut ours, newer()).progress.import.unwrap();
    sets(&mut ours, "contact/cleo/note", "met in May");
    lends(&mut ours, "contact/bo/phone", Mode::Follow);

    let undone = undoes(&mut ours, &import.to_string(), Consent::Missing).unwrap();
    assert_eq!((undone.removed, undone.restored, undone.kept), (0, 1, 1));
    assert_eq!(held(&undone.held_back)[0].0, "contact/bo/phone");
    assert_eq!(value(&mut ours, "contact/ana/phone"), "typed");
    assert_eq!(value(&mut ours, "contact/ana/phone_2"), "777");
    let undone = undoes(&mut ours, &import.to_full_string(), Consent::Given).unwrap();
    assert_eq!((undone.removed, undone.next), (1, None));
    assert_eq!(records(&mut ours), ["contact/ana", "contact/cleo"]);
    assert!(matches!(
        undoes(&mut ours, &import.to_full_string(), Consent::Given),
        Err(Refusal::ImportIsUndone { .. })
    ));
    // The older file is still known, and the undone one can be imported again.
    did(
        &imports(&mut ours, vec![card("a", "Ana", &["111", "777"])]),
        0,
        0,
        1,
    );
    did(&imports(&mut ours, newer()), 1, 1, 1);
}

#[test]
fn imports_are_undone_in_turn_and_listed_newest_first() {
    let mut ours = ours();
    let mut ids = Vec::new();
    for phone in ["111", "112", "113"] {
        ids.push(
            imports(&mut ours, vec![card("a", "Ana", &[phone])])
                .progress
                .import
                .unwrap(),
        );
        ours.late += std::time::Duration::from_secs(60);
    }

    let mut listed = Vec::new();
    let mut after = None;
    loop {
        let page = Page { limit: 2, after };
        let Some(page) = ours.does(ListImports { page }).unwrap() else {
            panic!("a listing")
        };
        listed.extend(page.items);
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    assert_eq!(
        listed
            .iter()
            .rev()
            .map(|one| one.import)
            .collect::<Vec<_>>(),
        ids
    );
    assert_eq!(
        (listed[2].new, listed[0].changed, &listed[0].sources[0][..]),
        (1, 1, "import:contacts.vcf")
    );

    for (id, left) in ids.iter().rev().zip(["112", "111", ""]) {
        undoes(&mut ours, &id.to_full_string(), Consent::Missing).unwrap();
        assert_eq!(value(&mut ours, "contact/ana/phone"), left);
    }
}

#[test]
fn rows_about_two_customers_are_never_exchanged() {
    let mut ours = Ours::new(NodeKind::Company, &["ana", "bo"]);
    for name in ["ana", "bo"] {
        ours.does(command::Rename {
            old: name.to_owned(),
            new: name.to_owned(),
        })
        .unwrap();
    }

    let row = |id: &str, about: &str| {
        let mut item = ImportItem::new(
            format!("transaction/{id}").parse().unwrap(),
            vec![field("amount", "9.99")],
        );
        item.identity.natural_keys = vec!["2026-01-01 9.99 1".to_owned()];
        item.about = Some(about.to_owned());
        item
    };

    let take = |ours: &mut Ours, items| {
        takes(
            ours,
            ImportPage {
                items,
                ..ImportPage::default()
            },
        )
    };

    let named = |view: ImportedView| {
        view.listed_records
            .into_iter()
            .map(|one| one.record.to_string())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        named(take(&mut ours, vec![row("x", "ana")])),
        ["transaction/x"]
    );
    assert_eq!(
        named(take(&mut ours, vec![row("x", "bo")])),
        ["transaction/x-2"]
    );

    did(
        &take(&mut ours, vec![row("x", "bo"), row("x-2", "ana")]),
        0,
        0,
        2,
    );
}

fn shuffled<T: Clone + std::fmt::Debug + 'static>(items: Vec<T>) -> impl Strategy<Value = Vec<T>> {
    Just(items).prop_shuffle()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(50))]

    #[test]
    fn another_order_changes_nothing(
        people in shuffled(vec![0usize, 1, 2, 3, 4]),
        phones in shuffled(vec!["1", "2", "3"]),
        columns in shuffled(vec![0usize, 1, 2, 3, 4, 5, 6]),
        uids in any::<bool>(),
    ) {
        let cards = |people: &[usize], phones: &[&str], columns: &[usize]| {
            let card = |person: &usize| {
                let phones: Vec<String> = phones.iter().map(|phone| format!("{phone}{person}")).collect();
                let phones: Vec<&str> = phones.iter().map(String::as_str).collect();
                let uid = if uids { person.to_string() } else { String::new() };
                let mut card = card(&uid, if person.is_multiple_of(2) { "Jan Novak" } else { "Ana" }, &phones);
                let fields = card.fields.clone();
                // The name stays first, because this test derives the ids from it.
                card.fields.truncate(1);
                card.fields.extend(columns.iter().filter_map(|column| fields.get(column + 1).cloned()));
                card
            };
            people.iter().map(card).collect::<Vec<_>>()
        };
        let mut ours = ours();
        imports(&mut ours, cards(&[0, 1, 2, 3, 4], &["1", "2", "3"], &[0, 1, 2, 3, 4, 5]));
        let lent = ["contact/jan-novak/phone", "contact/ana/phone_2", "contact/jan-novak-2/name"];
        lent.iter().for_each(|path| lends(&mut ours, path, Mode::Follow));
        let before = lent.map(|path| value(&mut ours, path));
        let view = imports(&mut ours, cards(&people, &phones, &columns));
        prop_assert_eq!(view.counts.unchanged, 5);
        prop_assert!(view.held_back.is_empty());
        prop_assert_eq!(lent.map(|path| value(&mut ours, path)), before);
        prop_assert_eq!(records(&mut ours).len(), 5);
    }
}

#[test]
fn a_path_is_who_a_record_is_where_nothing_else_says_so() {
    let mut ours = ours();
    let item = |amount: &str| {
        vec![ImportItem::new(
            "transaction/1".parse().unwrap(),
            vec![field("amount", amount)],
        )]
    };
    ours.does(crate::commands::Import::new(item("1"), "bank.csv"))
        .unwrap();
    ours.does(crate::commands::Import::new(item("2"), "bank.csv"))
        .unwrap();
    assert_eq!(value(&mut ours, "transaction/1/amount"), "2");
}

fn changed(ours: &mut Ours, command: impl Command) -> Vec<RecordChange> {
    ours.takes(Event::Command {
        ticket: Ticket(0),
        command: command.into_any(),
    })
    .changed
}

#[test]
fn a_step_names_the_records_that_it_changes_whoever_writes_them() {
    let mut ours = ours();
    let [ann, bob] =
        ["contact/ann", "contact/bob"].map(|path| [RecordChange::Record(path.parse().unwrap())]);
    let import =
        |name| crate::commands::Import::new(vec![card(name, name, &[])], "import:contacts.vcf");
    assert_eq!(changed(&mut ours, import("Ann")), ann);
    assert_eq!(changed(&mut ours, import("Ann")), []);
    assert_eq!(
        changed(
            &mut ours,
            command::Remove {
                path: "contact/ann".parse().unwrap()
            }
        ),
        ann
    );

    let import = imports(&mut ours, vec![card("Bob", "Bob", &[])])
        .progress
        .import
        .unwrap()
        .to_full_string();
    let mut undone = changed(
        &mut ours,
        crate::commands::UndoImport {
            import,
            consent: Consent::Given,
            after: None,
            later: Default::default(),
        },
    );
    undone.dedup();
    assert_eq!(undone, bob);

    let kind = Kind::parse("invoice").unwrap();
    let decide = Decide {
        peer: "shop".to_owned(),
        kind: kind.clone(),
        accepts: true,
    };
    let decided = changed(&mut ours, decide);
    assert!(matches!(&decided[..], [RecordChange::Gift(_, of)] if *of == kind));
}

#[test]
fn a_record_reads_back_however_long_the_name_of_its_file_is() {
    let mut ours = ours();
    let record = "contact/me".parse().unwrap();
    let field = |number: usize| {
        (
            FieldName::parse(&format!("f{number}")).unwrap(),
            Value::text("x".repeat(1_000)),
        )
    };
    let fields = (0..FIELDS_PER_RECORD_MAX).map(field).collect();
    let source = format!("import:{}", "é".repeat(10_000));
    ours.does(crate::commands::Import::new(
        vec![ImportItem::new(record, fields)],
        &source,
    ))
    .unwrap();
    let page = Page {
        limit: 10,
        after: None,
    };
    let Ok(Some(exported)) = ours.does(view::Export { kind: None, page }) else {
        panic!("an export")
    };
    assert_eq!(exported.items[0].fields.len(), FIELDS_PER_RECORD_MAX);
}
