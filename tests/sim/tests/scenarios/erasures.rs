//! Tests that an erasure takes the name of a customer who has left, and that imports and restores
//! obey its row. Also that a lapsed value leads to no record.

use std::time::Duration;

use allod_imports_engine::{commands::Import, page::ImportPage};
use allod_protocol::{
    exchanges::{
        rights::{RequestId, RequestStep, Right, SendRequest},
        threads::WriteMessage,
    },
    model::{path::FieldName, value::Value},
    operations::{
        customer_list::{Label, Renumber},
        erasure::Erasure,
        fulfil::{LinkAndFulfil, clues::GatherClues},
    },
    peer::{chosen_labels::ChosenLabels, relationship::Relationship},
    step::{
        command::{Consent, ImportItem, ImportProgress, ImportedView},
        table::{Key, Table},
        tx::Tx,
    },
};
use allod_sim::{World, disk::SimDisk, network::NodeId, scenario::GrantOptions};

use super::{
    restore::backup,
    rights::{A_WHILE, both_are_off, show},
    rights_answers::{answer, ask, done, marks},
};

struct Shop {
    world: World,
    shop: NodeId,
    ben: NodeId,
}

impl Shop {
    /// Ben has the number K-42 and an address at which he can be dialled.
    fn new(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let ben = world.person("ben");
        let shop = world.company("shop");
        world.pair(shop, ben);
        world.settle();

        let renumber = Renumber {
            peer: "ben".into(),
            label: Label::Customer(Some("K-42".to_owned())),
        };
        world.run_ok(shop, renumber);
        Self { world, shop, ben }
    }

    fn leaves(&mut self) {
        self.world.forget(self.ben, self.shop);
        self.world.run_for(A_WHILE);
    }

    fn asks(&mut self, paths: &[&str]) -> RequestId {
        ask(&mut self.world, self.ben, "shop", Right::Erase, paths)
    }

    fn erases(&mut self, paths: &[&str]) {
        let id = self.asks(paths);
        done(&mut self.world, self.shop, id);
    }

    fn imports(&mut self, items: Vec<ImportItem>, allowed: &[&str]) -> ImportedView {
        let allowed = allowed.iter().map(ToString::to_string).collect();
        let page = ImportPage {
            items,
            consent: Consent::Given,
            source: "import:till.csv".into(),
            progress: ImportProgress::default().allowing(allowed),
            ..ImportPage::default()
        };
        self.world.run_ok(self.shop, Import { page })
    }

    fn has(&self, path: &str) -> bool {
        let stored = self.world.stored_value(self.shop, &path.parse().unwrap());
        stored.is_some()
    }

    fn relationship(&self) -> (Relationship, ChosenLabels) {
        self.world.inspect(self.shop, |tx| {
            let peer = Relationship::load_all(tx).unwrap().remove(0);
            let labels = ChosenLabels::load_or_default(tx, peer.id).unwrap();
            (peer, labels)
        })
    }

    fn is_nameless(&self) -> bool {
        let (peer, labels) = self.relationship();
        peer.shown_number().is_some()
            && peer.their_profile.name.is_empty()
            && labels == ChosenLabels::default()
    }

    /// Restores a backup, and repeats the erasures of the lost home. Returns how many it lacked.
    fn restores(&mut self, earlier: SimDisk) -> usize {
        let Self { world, shop, .. } = self;
        let rows = world.inspect(*shop, |tx| {
            tx.scan::<Erasure>(&Key::table(Table::Erasures), None, usize::MAX)
        });
        world.stop(*shop);
        world.restore(*shop, earlier);

        let now_us = world.now_us;
        let node = &mut world.nodes[shop.0];
        let vault = node.vault();
        let now = node.now(now_us);
        let mut repeated = 0;
        for (_, erasure) in rows.unwrap() {
            let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
            repeated += usize::from(erasure.repeat(&mut tx).unwrap());
            let (writes, _) = tx.finish();
            node.disk.commit(&writes).unwrap();
        }

        world.start(*shop);
        world.run_for(A_WHILE);
        repeated
    }
}

/// A row of the till's list, known by its email address.
fn row(id: &str, about: Option<&str>, email: &str, cells: &[(&str, &str)]) -> ImportItem {
    let fields = [("email", email)]
        .iter()
        .chain(cells)
        .map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(*text)))
        .collect();
    let mut item = ImportItem::new(format!("contact/{id}").parse().unwrap(), fields);
    item.identity.natural_keys.push(format!("email:{email}"));
    item.about = about.map(str::to_owned);
    item
}

#[test]
fn a_full_erasure_takes_the_name_of_who_has_left_and_his_addresses_once_he_has_the_reply() {
    let mut it = Shop::new(9_101);
    it.leaves();
    let request = SendRequest {
        peer: "shop".to_owned(),
        right: Right::Erase,
        paths: Vec::new(),
        text: "I am Ben Roussel of 3 rue Neuve".to_owned(),
    };
    let id = it.world.run_ok(it.ben, request).request.shown_id;
    it.world.settle();

    it.world.stop(it.ben);
    done(&mut it.world, it.shop, id);
    assert!(it.is_nameless());
    assert_eq!(show(&mut it.world, it.shop, id).request.body.text, "");
    assert!(!it.relationship().0.addresses().is_empty());

    it.world.start(it.ben);
    it.world.run_for(A_WHILE);
    assert!(show(&mut it.world, it.ben, id).request.end.is_some());
    assert!(it.relationship().0.addresses().is_empty());
}

#[test]
fn the_name_stays_while_he_is_connected_or_something_is_kept() {
    let mut it = Shop::new(9_102);
    it.erases(&[]);
    assert!(!it.is_nameless());
    it.leaves();
    assert!(it.is_nameless());
    assert!(it.relationship().0.addresses().is_empty());

    let mut it = Shop::new(9_103);
    it.world.set_about(it.shop, "invoice/1/note", "lamp", "ben");
    it.leaves();
    let id = it.asks(&[]);
    let partly = answer(id, RequestStep::Partly, &["invoice"]);
    it.world.run_ok(it.shop, partly);
    assert!(!it.is_nameless());
}

#[test]
fn a_changed_row_brings_no_erased_record_back_until_the_owner_names_it() {
    let mut it = Shop::new(9_104);
    let ben = |id, points| row(id, Some("K-42"), "ben@example.org", &[("points", points)]);
    it.imports(vec![ben("ben", "10")], &[]);
    it.erases(&[]);

    for id in ["ben", "benjamin"] {
        let view = it.imports(vec![ben(id, "11")], &[]);
        assert_eq!((view.counts.new, view.erased_rows.len()), (0, 1), "{id}");
    }

    let view = it.imports(vec![ben("ben", "11")], &["contact/ben"]);
    assert!(view.erased_rows.is_empty() && it.has("contact/ben/points"));
}

#[test]
fn a_dropped_number_keeps_his_rows_out_and_lets_a_namesake_in() {
    let mut it = Shop::new(9_105);
    let card = |about, email, number| row("ben", about, email, &[("customer_number", number)]);
    it.imports(vec![card(Some("K-42"), "ben@example.org", "K-42")], &[]);
    it.leaves();
    it.erases(&[]);

    let his = || card(None, "new@example.org", "K-42");
    let namesake = card(None, "other@example.org", "K-77");
    let view = it.imports(vec![his(), namesake], &[]);
    assert_eq!(view.erased_rows[0].number.as_deref(), Some("K-42"));
    assert_eq!((view.counts.new, view.erased_rows.len()), (1, 1));
    assert!(it.has("contact/ben-2/email") && !it.has("contact/ben/email"));

    assert_eq!(it.imports(vec![his()], &["K-42"]).counts.new, 1);
    assert!(it.imports(vec![his()], &[]).erased_rows.is_empty());
}

#[test]
fn an_erased_field_stays_out_and_the_rest_of_its_record_follows_the_file() {
    let mut it = Shop::new(9_106);
    let ben = |cells| row("ben", Some("K-42"), "ben@example.org", cells);
    it.imports(vec![ben(&[("mood", "calm"), ("points", "10")])], &[]);
    it.erases(&["contact/me/mood"]);

    let view = it.imports(vec![ben(&[("mood", "angry"), ("points", "11")])], &[]);
    assert_eq!((view.counts.changed, view.erased_rows.len()), (1, 1));
    assert!(!it.has("contact/ben/mood"));
}

#[test]
fn a_restore_repeats_exactly_the_erasures_that_its_backup_lacks() {
    let mut it = Shop::new(9_107);
    let shop = it.shop;
    it.world.set_about(shop, "order/1/note", "first", "ben");
    it.erases(&["order/1"]);
    it.world.set_about(shop, "order/1/note", "again", "ben");
    it.world.set_about(shop, "profile/ben/mood", "calm", "ben");
    it.world.set_about(shop, "profile/ben/size", "40", "ben");
    it.world.set(shop, "profile/17/mood", "unlinked");
    let earlier = backup(&it.world, shop);

    let erasure = LinkAndFulfil {
        records: vec!["profile/17".parse().unwrap()],
        answer: answer(it.asks(&["profile/*/mood"]), RequestStep::Done, &[]),
    };
    it.world.run_ok(shop, erasure);
    assert_eq!(it.restores(earlier), 1);

    let paths = [
        "order/1/note",
        "profile/ben/size",
        "profile/ben/mood",
        "profile/17/mood",
    ];
    assert_eq!(paths.map(|path| it.has(path)), [true, true, false, false]);
    assert!(!it.is_nameless());
}

#[test]
fn a_restore_brings_back_no_name_message_or_given_record() {
    let mut it = Shop::new(9_108);
    let (shop, ben) = (it.shop, it.ben);
    it.world.set_about(shop, "profile/ben/mood", "calm", "ben");
    it.world.grant(shop, ben, ["profile/ben/mood"]);
    let message = WriteMessage {
        peer: "shop".into(),
        text: "It's Ben".to_owned(),
    };
    it.world.run_ok(ben, message);
    it.world.settle();
    let earlier = backup(&it.world, shop);

    it.leaves();
    it.erases(&[]);
    assert_eq!(it.restores(earlier), 1);
    assert!(it.is_nameless() && !it.has("profile/ben/mood"));
    assert!(it.relationship().0.addresses().is_empty());
    assert_eq!(it.world.rows(shop, Table::Messages), 0);
}

#[test]
fn a_lapsed_value_is_no_clue_and_still_goes_back_to_its_lender() {
    let Shop {
        mut world,
        shop,
        ben,
    } = Shop::new(9_109);
    world.set(ben, "contact/me/email", "#ben@example.org");
    let options = GrantOptions {
        lease: Some(Duration::from_secs(86_400)),
        ..GrantOptions::default()
    };
    world.grant_on(ben, shop, ["contact/me/email"], options);
    let id = ask(&mut world, ben, "shop", Right::Access, &[]);

    let has_email = |world: &mut World| {
        let clues = world.run_ok(shop, GatherClues(id.to_full_string())).clues;
        clues.unwrap().iter().any(|clue| clue.text.contains('@'))
    };
    assert!(has_email(&mut world));

    world.stop(ben);
    world.run_for(Duration::from_secs(2 * 86_400));
    assert!(!has_email(&mut world));

    done(&mut world, shop, id);
    both_are_off(&mut world, [shop, ben], 0);
    assert_eq!(marks(&world, ben).len(), 1);
}
