//! Tests that importing a file changes no lent value without consent.

use allod_imports_engine::{
    commands::{Import, UndoImport},
    page::ImportPage,
};
use allod_protocol::{
    model::{path::FieldName, value::Value},
    step::command::{Consent, ImportItem, ImportedView, RecordIdentity},
};
use allod_sim::{World, network::NodeId};

/// An address book card, with its phone fields numbered as the importer numbers them.
fn card(uid: &str, name: &str, phones: &[&str]) -> ImportItem {
    let field = |name: &str, text: &str| (FieldName::parse(name).unwrap(), Value::text(text));
    let mut fields = vec![field("name", name)];
    let names = ["phone", "phone_2", "phone_3"];
    fields.extend(
        names
            .iter()
            .zip(phones)
            .map(|(name, phone)| field(name, phone)),
    );
    let mut item = ImportItem::new(
        format!("contact/{}", name.to_lowercase()).parse().unwrap(),
        fields,
    );
    item.identity = RecordIdentity {
        source_id: Some(format!("uid:{uid}")),
        natural_keys: Vec::new(),
    };
    item
}

fn import(
    world: &mut World,
    node: NodeId,
    items: Vec<ImportItem>,
    consent: Consent,
) -> ImportedView {
    let source = "import:contacts.vcf".to_owned();
    let page = ImportPage {
        items,
        source,
        consent,
        ..ImportPage::default()
    };
    let view = world.run_ok(node, Import { page });
    world.settle();
    view
}

#[test]
fn a_company_keeps_the_right_number_whatever_the_order_of_the_file() {
    let mut world = World::seeded(140);
    let (alice, shop) = world.paired("alice", "shop");
    import(
        &mut world,
        alice,
        vec![card("a", "Jan", &["111", "222"]), card("b", "Bo", &["333"])],
        Consent::Missing,
    );
    world.grant(
        alice,
        shop,
        [
            "contact/jan/phone",
            "contact/jan/phone_2",
            "contact/bo/phone",
        ],
    );
    world.settle();

    let view = import(
        &mut world,
        alice,
        vec![card("b", "Bo", &["333"]), card("a", "Jan", &["222", "111"])],
        Consent::Missing,
    );
    assert_eq!((view.counts.unchanged, view.held_back.len()), (2, 0));

    for (path, number) in [
        ("contact/jan/phone", "111"),
        ("contact/jan/phone_2", "222"),
        ("contact/bo/phone", "333"),
    ] {
        assert_eq!(world.text(shop, alice, path), number);
    }
}

#[test]
fn a_newer_number_reaches_a_company_after_a_yes_and_an_old_one_is_taken_from_it() {
    let mut world = World::seeded(141);
    let (alice, shop) = world.paired("alice", "shop");
    import(
        &mut world,
        alice,
        vec![card("a", "Jan", &["111", "222"])],
        Consent::Missing,
    );
    world.grant(alice, shop, ["contact/jan/phone", "contact/jan/phone_2"]);
    world.settle();
    let newer = || vec![card("a", "Jan", &["444"])];
    assert_eq!(
        import(&mut world, alice, newer(), Consent::Missing)
            .held_back
            .len(),
        2
    );
    assert_eq!(world.text(shop, alice, "contact/jan/phone"), "111");

    let import_id = import(&mut world, alice, newer(), Consent::Given)
        .progress
        .import
        .unwrap()
        .to_full_string();
    assert_eq!(world.text(shop, alice, "contact/jan/phone"), "444");
    assert_eq!(
        world.refused(shop, alice, "contact/jan/phone_2"),
        allod_protocol::model::refusal::Code::NotFound
    );

    world.run_ok(
        alice,
        UndoImport {
            import: import_id,
            consent: Consent::Given,
            after: None,
            later: Default::default(),
        },
    );
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/jan/phone"), "111");
    assert_eq!(world.text(shop, alice, "contact/jan/phone_2"), "222");
}

#[test]
fn whom_an_undone_import_had_brought_is_gone_at_the_company_too() {
    let mut world = World::seeded(142);
    let (alice, shop) = world.paired("alice", "shop");
    world.grant(alice, shop, ["contact/*/phone"]);
    let view = import(
        &mut world,
        alice,
        vec![card("a", "Jan", &["111"]), card("b", "Bo", &["333"])],
        Consent::Missing,
    );
    assert_eq!((view.counts.new, view.held_back.len()), (2, 0));
    assert_eq!(world.column(shop, alice, "contact", "phone").len(), 2);

    let undo = |consent| UndoImport {
        import: view.progress.import.unwrap().to_full_string(),
        consent,
        after: None,
        later: Default::default(),
    };
    let asked = world.run_ok(alice, undo(Consent::Missing));
    assert_eq!((asked.removed, asked.held_back.len()), (0, 2));

    world.run_ok(alice, undo(Consent::Given));
    world.settle();
    assert!(world.column(shop, alice, "contact", "phone").is_empty());
}
