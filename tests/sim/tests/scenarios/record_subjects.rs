//! Tests that only a label chosen by the company decides whom a record is about, and that no import
//! reassigns one.

use std::time::Duration;

use allod_imports_engine::{commands::Import, page::ImportPage};
use allod_protocol::{
    model::{path::FieldName, refusal::Refusal, value::Value},
    operations::customer_list::{FinishLinking, Label, ListNumbersToLink, Renumber},
    peer::{
        naming::SetAccount,
        relationship::Relationship,
        subject::{self, FindUnusableNames, NameOrigin},
    },
    step::{
        command::{
            self, Consent, ImportItem, ImportedView, PairingStage, RecordSubject, WordsComparison,
        },
        tx::StepError,
    },
};
use allod_sim::{World, network::NodeId};

struct Shop(World, NodeId);

/// A value of a row, with its field.
type Cell = (&'static str, &'static str);

impl Shop {
    fn new(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let node = world.company("shop");
        Self(world, node)
    }

    /// Pairs with a new person, and returns the relationship's id.
    fn pairs(
        &mut self,
        name: &str,
        shop_invites: bool,
        account: Option<&str>,
        typed: Option<&str>,
    ) -> String {
        let Self(world, shop) = self;
        let ids = |world: &World| world.inspect(*shop, |tx| Relationship::load_all(tx).unwrap());
        let before = ids(world);
        let person = world.person(name);
        let (inviter, scanner) = if shop_invites {
            (*shop, person)
        } else {
            (person, *shop)
        };
        let invite = command::Invite {
            account: account.map(str::to_owned),
            ..command::Invite::new(Duration::from_secs(120))
        };
        let (id, text, _) = world.run_ok(inviter, invite);
        let accept = command::Accept {
            text,
            petname: typed.map(str::to_owned),
        };
        let scanned = world.run_ok(scanner, accept);
        world.pairing(inviter, id, PairingStage::Open);
        if let Some(account) = scanned.account {
            world.run_ok(
                scanner,
                command::AgreeToAccount {
                    id: scanned.id,
                    account,
                },
            );
        }
        let sides = [(inviter, id), (scanner, scanned.id)];

        for (node, id) in sides {
            world.run_ok(
                node,
                command::Confirm {
                    id,
                    words: WordsComparison::Same,
                },
            );
        }

        for (node, id) in sides {
            assert_eq!(
                world.pairing(node, id, PairingStage::Waiting).stage,
                PairingStage::Paired
            );
        }

        ids(world)
            .iter()
            .find(|new| before.iter().all(|old| old.id != new.id))
            .unwrap()
            .id
            .to_full_string()
    }

    fn invites(&mut self, name: &str, account: &str) -> String {
        self.pairs(name, true, Some(account), None)
    }

    /// The id that a typed word means, or the id of the refusal.
    fn reads(&self, word: &str) -> String {
        self.0.inspect(self.1, |tx| {
            match subject::resolve_subject(tx, word, NameOrigin::Typed) {
                Ok(RecordSubject::Peer(peer)) => peer.to_full_string(),
                Err(StepError::Refused(why)) => why.id().to_owned(),
                other => format!("{other:?}"),
            }
        })
    }

    fn renames(&mut self, old: &str, new: &str) -> Result<(), Refusal> {
        self.0
            .try_run(
                self.1,
                command::Rename {
                    old: old.to_owned(),
                    new: new.to_owned(),
                },
            )
            .map(drop)
    }

    /// Imports with consent.
    fn imports(&mut self, items: Vec<ImportItem>) -> ImportedView {
        let page = ImportPage {
            items,
            consent: Consent::Given,
            source: "import:a.csv".into(),
            ..ImportPage::default()
        };
        self.0.run_ok(self.1, Import { page })
    }

    fn about(&self, record: &str) -> String {
        self.0
            .about(self.1, &record.parse().unwrap())
            .unwrap_or_default()
    }

    fn value(&self, path: &str) -> String {
        self.0
            .stored_value(self.1, &path.parse().unwrap())
            .map(|(text, _)| text)
            .unwrap_or_default()
    }
}

/// A record of an export: only its path says which one it is.
fn exported(record: &str, about: &str, cells: &[Cell]) -> ImportItem {
    let fields = cells
        .iter()
        .map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(*text)))
        .collect();
    let about = (!about.is_empty()).then(|| about.to_owned());
    ImportItem {
        about,
        ..ImportItem::new(record.parse().unwrap(), fields)
    }
}

/// A row of a table. All of them have the same identifier.
fn row(record: &str, about: &str, cells: &[Cell]) -> ImportItem {
    let mut item = exported(record, about, cells);
    item.identity.source_id = Some("id:INV-1".to_owned());
    item
}

fn counts(view: &ImportedView) -> [u64; 4] {
    [
        view.counts.new,
        view.counts.changed,
        view.counts.unchanged,
        view.about_others.len() as u64,
    ]
}

#[test]
fn who_calls_himself_like_an_account_never_stands_for_it() {
    let mut shop = Shop::new(6_201);
    let eve = shop.invites("10042", "10077");
    assert_eq!(
        [shop.reads("10042"), shop.reads("10077")],
        ["about-not-chosen", &eve]
    );

    let ana = shop.invites("Ana", "10042");
    let late = shop.pairs("10077", false, None, None);
    assert_eq!([shop.reads("10042"), shop.reads("10077")], [&*ana, &eve]);

    for numbered in ["peer-10042", "peer-10077", "Ana"] {
        assert_eq!(shop.reads(numbered), "about-not-chosen", "{numbered}");
    }

    // Other commands, such as `grant`, take the word for the same customer.
    assert_eq!(
        ["10042", "peer-10042", "peer-10077"].map(|name| shop.0.id_of(shop.1, name)),
        [&*ana, &eve, &late]
    );
    assert!(matches!(
        shop.renames(&eve, "10042"),
        Err(Refusal::PetnameTaken { .. })
    ));
}

#[test]
fn a_customers_own_invitation_chooses_no_account_and_his_name_is_no_id_and_not_everybody() {
    let mut shop = Shop::new(6_202);
    let ana = shop.invites("Ana", "10001");
    shop.pairs("Eve", false, Some("10042"), None);
    shop.pairs(&ana, false, None, None);
    shop.pairs("everybody", false, None, None);
    assert_eq!(
        ["10042", "c-", "", "Everybody"].map(|word| shop.reads(word)),
        ["about-unknown"; 4]
    );
    assert_eq!(
        [
            shop.reads(&ana),
            shop.reads(&ana[..7]),
            shop.reads("everybody")
        ],
        [&*ana, &ana, "Ok(Everybody)"]
    );

    let unusable = shop
        .0
        .try_run(
            shop.1,
            FindUnusableNames(vec![ana[..7].to_owned(), ana[..10].to_owned()]),
        )
        .unwrap();
    assert_eq!(
        unusable.len(),
        1,
        "in a file, a few letters are a customer's number"
    );

    let invite = command::Invite {
        account: Some("Everybody ".to_owned()),
        ..command::Invite::new(Duration::from_secs(120))
    };
    assert!(matches!(
        shop.0.try_run(shop.1, invite),
        Err(Refusal::BadAccount { .. })
    ));
}

#[test]
fn a_typed_name_counts_exactly_and_only_while_it_is_one_customers() {
    let mut shop = Shop::new(6_203);
    let eve = shop.pairs("Zo\u{e9}", false, None, None);
    let zoe = shop.pairs("first", false, None, Some("Zo\u{e9}"));
    assert_eq!(
        ["Zo\u{e9}", "Zoe\u{301}"].map(|word| shop.reads(word)),
        [&*zoe; 2]
    );
    assert_eq!(
        ["zo\u{e9}", "Zoe"].map(|word| shop.reads(word)),
        ["about-unknown"; 2]
    );

    let second = shop.pairs("second", false, None, Some("Zo\u{e9}"));
    assert_eq!(shop.reads("Zo\u{e9}"), "about-several");
    shop.renames(&second, "Zo\u{e9} B").unwrap();
    shop.renames(&eve, "Zo\u{e9}-2").unwrap();
    assert_eq!(
        ["Zo\u{e9}", "Zo\u{e9} B", "Zo\u{e9}-2"].map(|word| shop.reads(word)),
        [zoe, second, eve]
    );
}

#[test]
fn an_account_outlives_its_relationship_and_means_nobody_while_two_have_it() {
    let mut shop = Shop::new(6_204);
    let former = shop.invites("Ana", "10042");
    shop.imports(vec![exported("order/1", "10042", &[("item", "lamp")])]);
    shop.0.run_ok(
        shop.1,
        command::Forget {
            peer: former.clone().into(),
        },
    );
    assert_eq!(
        shop.reads("10042"),
        former,
        "she may still ask for her records"
    );

    let next = shop.invites("Ben", "10042");
    assert_eq!(
        [shop.reads("10042"), shop.about("order/1")],
        ["about-several", &former]
    );

    shop.0
        .try_run(
            shop.1,
            SetAccount {
                peer: former.clone().into(),
                account: None,
            },
        )
        .unwrap();
    assert_eq!([shop.reads("10042"), shop.about("order/1")], [next, former]);
}

#[test]
fn a_new_number_waits_for_its_records_through_a_crash_and_a_change_of_number() {
    let mut shop = Shop::new(6_290);
    shop.pairs("Ana", true, None, None);
    let ben = shop.invites("Ben", "0042");
    let Shop(mut world, shop) = shop;
    let queued = |world: &mut World| world.run_ok(shop, ListNumbersToLink { limit: 9 });
    let renumber = |world: &mut World, number: &str| {
        let label = Label::Account(Some(number.to_owned()));
        let peer = ben.clone();
        world.run_ok(
            shop,
            Renumber {
                peer: peer.into(),
                label,
            },
        )
    };

    world.crash(shop);
    world.start(shop);
    let first = queued(&mut world);
    let id = renumber(&mut world, "0043");
    assert_eq!(first, [(id, Some("0042".to_owned()))]);

    world.run_ok(shop, FinishLinking(first));
    let second = queued(&mut world);
    assert_eq!(second, [(id, Some("0043".to_owned()))]);

    world.run_ok(shop, FinishLinking(second));
    assert_eq!(queued(&mut world), []);
}

#[test]
fn one_identifier_is_a_record_for_each_customer() {
    let mut shop = Shop::new(6_205);
    shop.invites("Ana", "1");
    shop.invites("Ben", "2");
    let anas = || row("order/x", "1", &[("item", "lamp"), ("door_code", "4711")]);
    let bens = |item| row("order/x", "2", &[("item", item)]);
    assert_eq!(counts(&shop.imports(vec![anas()])), [1, 0, 0, 0]);
    assert_eq!(counts(&shop.imports(vec![bens("chair")])), [1, 0, 0, 0]);
    assert_eq!(
        counts(&shop.imports(vec![bens("desk"), anas()])),
        [0, 1, 1, 0]
    );
    assert_eq!([shop.about("order/x"), shop.about("order/x-2")], ["1", "2"]);

    let values =
        ["order/x/item", "order/x-2/item", "order/x-2/door_code"].map(|path| shop.value(path));
    assert_eq!(values, ["lamp", "desk", ""]);
    shop.0.remove(shop.1, "order/x");
    assert_eq!(shop.imports(vec![anas()]).stay_removed, 1);
}

#[test]
fn an_identifier_that_was_stored_without_its_customer_matches_only_that_customers_rows() {
    let mut shop = Shop::new(6_206);
    shop.invites("Ana", "1");
    shop.invites("Ben", "2");

    // This leaves the rows that older programs left.
    shop.imports(vec![row(
        "order/x",
        "",
        &[("item", "lamp"), ("door_code", "4711")],
    )]);
    shop.0.set_subject(shop.1, "order/x", "1");
    assert_eq!(
        counts(&shop.imports(vec![row("order/y", "2", &[("item", "chair")])])),
        [1, 0, 0, 0]
    );
    assert_eq!(
        counts(&shop.imports(vec![row("order/z", "1", &[("item", "desk")])])),
        [0, 1, 0, 0]
    );
    assert_eq!(
        ["order/x/item", "order/y/door_code"].map(|path| shop.value(path)),
        ["desk", ""]
    );
}

#[test]
fn no_yes_lets_an_import_move_a_record_or_write_to_anothers() {
    let mut shop = Shop::new(6_207);
    shop.invites("Ana", "1");
    shop.invites("Ben", "2");
    let all = ["1", "2", "everybody", ""];
    for (number, from) in all.into_iter().enumerate() {
        let record = format!("order/{number}");
        shop.imports(vec![exported(
            &record,
            from,
            &[("item", "lamp"), ("door_code", "4711")],
        )]);
        for to in all.into_iter().filter(|to| *to != from) {
            let view = shop.imports(vec![exported(&record, to, &[("item", "chair")])]);
            assert_eq!(counts(&view), [0, 0, 1, 1], "from {from:?} to {to:?}");
            assert_eq!(
                [shop.about(&record), shop.value(&format!("{record}/item"))],
                [from, "lamp"]
            );
        }
    }

    let twice = ["1", "2"].map(|about| exported("order/new", about, &[("item", "lamp")]));
    assert_eq!(
        counts(&shop.imports(twice.into())),
        [1, 0, 1, 1],
        "also within one step"
    );

    // The company has corrected whom a record is about, and the old file comes again.
    shop.imports(vec![row("order/x", "1", &[("item", "lamp")])]);
    shop.0.set_subject(shop.1, "order/x", "2");
    assert_eq!(
        counts(&shop.imports(vec![row("order/x", "1", &[("item", "lamp")])])),
        [0, 0, 1, 1]
    );
}

#[test]
fn a_record_about_nobody_becomes_a_customers_if_her_row_repeats_all_of_it() {
    let mut shop = Shop::new(6_208);
    shop.invites("Ana", "1");
    let file = |about| {
        vec![
            row("order/x", about, &[("item", "lamp")]),
            exported("order/y", about, &[("item", "desk")]),
        ]
    };
    shop.0.set(shop.1, "order/y/item", "a stranger's");
    shop.imports(file(""));
    assert_eq!(counts(&shop.imports(file("1"))), [0, 1, 1, 1]);
    assert_eq!(
        [shop.about("order/x"), shop.about("order/y")],
        ["1", ""],
        "an answer would show its former value"
    );
    assert_eq!(
        counts(&shop.imports(file(""))),
        [0, 0, 2, 0],
        "the first file again changes nothing"
    );
}
