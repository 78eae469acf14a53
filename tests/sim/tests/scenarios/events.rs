//! Tests that events alone keep a copy equal to what a node can read.

use std::{collections::BTreeMap, time::Duration};

use allod_imports_engine::{
    commands::{Import, UndoImport},
    page::ImportPage,
};
use allod_protocol::{
    model::{
        limits::RECORD_EVENTS_MAX,
        path::{FieldName, Kind, Path, RecordPath},
        value::Value,
    },
    step::{
        command::{self, Consent, EventKind, ImportItem, Mode, WatchEvent},
        table::Table,
    },
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, full_page},
};

const CITY: &str = "contact/me/city";
const EMAIL: &str = "contact/me/email";
const AMOUNTS: &str = "transaction/*/amount";
const HOUR: Duration = Duration::from_secs(3_600);
/// More records than events name.
const MANY: usize = RECORD_EVENTS_MAX + 6;

/// Values by record and then by path.
type Records = BTreeMap<RecordPath, BTreeMap<String, Value>>;

/// A copy of a node's own records, or of what one peer lends it. It reads only what events name.
struct Follower {
    node: NodeId,
    /// The lender's id.
    from: Option<String>,
    seen: usize,
    copy: Records,
}

impl Follower {
    fn of_own_records(node: NodeId) -> Self {
        Self {
            node,
            from: None,
            seen: 0,
            copy: Records::new(),
        }
    }

    fn of_loans(world: &mut World, holder: NodeId, lender: NodeId) -> Self {
        Self {
            from: Some(world.peer(holder, lender).id.to_full_string()),
            ..Self::of_own_records(holder)
        }
    }

    /// Acts on the new events, and checks that the copy then equals the node and has so many
    /// values. Returns the kinds of those events.
    #[track_caller]
    fn expect(&mut self, world: &mut World, values: usize) -> Vec<EventKind> {
        let mut kinds = Vec::new();
        while let Some((node, event)) = world.happened.get(self.seen).cloned() {
            self.seen += 1;
            let peer = event.peer_id.map(|id| id.to_full_string());
            if node == self.node && peer == self.from {
                kinds.push(event.event);
                self.apply(world, event);
            }
        }

        assert_eq!(self.copy, self.read_all(world, None), "after {kinds:?}");
        assert_eq!(self.copy.values().map(BTreeMap::len).sum::<usize>(), values);
        kinds
    }

    fn apply(&mut self, world: &mut World, event: WatchEvent) {
        match event.event {
            EventKind::RecordChanged => {
                let record = event.record.unwrap();
                match self.read(world, &record) {
                    Some(fields) => self.copy.insert(record, fields),
                    None => self.copy.remove(&record),
                };
            }
            EventKind::RecordRemoved => {
                self.copy.remove(&event.record.unwrap());
            }
            EventKind::KindChanged => {
                let kind = event.kind.unwrap();
                self.copy.retain(|record, _| record.kind != kind);
                self.copy.extend(self.read_all(world, Some(kind)));
            }
            _ => {}
        }
    }

    fn read(&self, world: &mut World, record: &RecordPath) -> Option<BTreeMap<String, Value>> {
        let mut get = command::Get::new(vec![Path::Record(record.clone())], self.from.clone());
        get.why.copies_only = true;
        let fields = world.try_run(self.node, get).ok()?.into_iter();
        Some(fields.map(|field| (field.path, field.value)).collect())
    }

    fn read_all(&self, world: &mut World, kind: Option<Kind>) -> Records {
        let list = command::List {
            kind,
            record: None,
            from: self.from.clone(),
            page: full_page(),
        };
        let listed = world.try_run(self.node, list).into_iter();

        let mut records = Records::new();
        for view in listed.flat_map(|listing| listing.items) {
            let record = view.id.parse().unwrap();
            let fields = self.read(world, &record).expect("it is listed");
            records.insert(record, fields);
        }
        records
    }
}

/// Imports so many payments, and returns the import's id.
fn import_payments(world: &mut World, node: NodeId, count: usize) -> String {
    let payment = |number| {
        let amount = (FieldName::parse("amount").unwrap(), Value::text("1"));
        let record = format!("transaction/p{number}").parse().unwrap();
        ImportItem::new(record, vec![amount])
    };
    let page = ImportPage {
        items: (0..count).map(payment).collect(),
        source: "import:bank.csv".to_owned(),
        consent: Consent::Given,
        ..ImportPage::default()
    };
    let view = world.run_ok(node, Import { page });
    view.progress.import.unwrap().to_full_string()
}

fn undo(world: &mut World, node: NodeId, import: String) {
    let undo = UndoImport {
        import,
        consent: Consent::Given,
        after: None,
        later: Default::default(),
    };
    assert!(world.run_ok(node, undo).next.is_none());
}

/// Alice with a city and an email address, a shop, and its follower of her loans.
fn shop_that_follows(seed: u64) -> (World, NodeId, NodeId, Follower) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    world.set(alice, EMAIL, "alice@example.org");
    let follower = Follower::of_loans(&mut world, shop, alice);
    (world, alice, shop, follower)
}

/// Takes a node's events about the ends of loans and relationships, each with its selectors.
fn take_ends(world: &mut World, of: NodeId) -> Vec<String> {
    let kinds = [
        EventKind::Revoked,
        EventKind::GaveBack,
        EventKind::Purged,
        EventKind::Closed,
    ];
    let ends = world.happened.extract_if(.., |(node, event)| {
        *node == of && kinds.contains(&event.event)
    });
    ends.map(|(_, event)| {
        let selectors: Vec<_> = event.selectors.iter().map(ToString::to_string).collect();
        format!("{:?} {}", event.event, selectors.join(" "))
    })
    .collect()
}

#[test]
fn the_end_of_a_loan_names_only_the_selectors_that_it_concerns() {
    let (mut world, alice, shop, _) = shop_that_follows(9_710);
    let grant = world.grant(alice, shop, [CITY, EMAIL]);
    world.settle();

    world.remove(alice, CITY);
    world.settle();
    assert_eq!(take_ends(&mut world, alice), ["Purged contact/me/city"]);

    world.revoke_fields(alice, shop, &[EMAIL]);
    world.settle();
    assert_eq!(
        take_ends(&mut world, alice),
        ["Revoked contact/me/email", "Purged contact/me/email"]
    );
    assert_eq!(take_ends(&mut world, shop), ["Revoked contact/me/email"]);

    world.give_back(shop, &grant);
    world.settle();
    assert_eq!(take_ends(&mut world, shop), ["GaveBack contact/me/city"]);
    assert_eq!(take_ends(&mut world, alice)[0], "GaveBack contact/me/city");
}

#[test]
fn both_sides_report_the_loans_that_end_with_their_relationship() {
    for (is_lender_leaving, end) in [
        (true, "Revoked contact/me/city"),
        (false, "GaveBack contact/me/city"),
    ] {
        let (mut world, alice, shop, _) = shop_that_follows(9_711);
        world.grant(alice, shop, [CITY]);
        world.settle();

        if is_lender_leaving {
            world.forget(alice, shop);
        } else {
            world.forget(shop, alice);
        }
        world.settle();
        for node in [alice, shop] {
            let mut ends = take_ends(&mut world, node);
            ends.retain(|end| !end.starts_with("Purged"));
            assert_eq!(ends, [end, "Closed "]);
        }
    }
}

#[test]
fn own_records_stay_in_step_through_writes_removals_imports_and_undoing() {
    let mut world = World::seeded(9_700);
    let alice = world.person("alice");
    let mut follower = Follower::of_own_records(alice);

    world.set(alice, CITY, "Paris");
    world.set(alice, EMAIL, "alice@example.org");
    follower.expect(&mut world, 2);
    world.set(alice, CITY, "Paris");
    assert_eq!(follower.expect(&mut world, 2), []);

    world.remove(alice, EMAIL);
    assert_eq!(follower.expect(&mut world, 1), [EventKind::RecordChanged]);
    let (_, last) = world.happened.last().unwrap();
    assert_eq!(last.fields, [FieldName::parse("email").unwrap()]);
    world.remove(alice, CITY);
    assert_eq!(follower.expect(&mut world, 0), [EventKind::RecordRemoved]);

    let few = import_payments(&mut world, alice, 2);
    assert_eq!(
        follower.expect(&mut world, 2),
        [EventKind::RecordChanged; 2]
    );
    undo(&mut world, alice, few);
    assert_eq!(
        follower.expect(&mut world, 0),
        [EventKind::RecordRemoved; 2]
    );

    let many = import_payments(&mut world, alice, MANY);
    assert_eq!(follower.expect(&mut world, MANY), [EventKind::KindChanged]);
    undo(&mut world, alice, many);
    assert_eq!(follower.expect(&mut world, 0), [EventKind::KindChanged]);
}

#[test]
fn lent_fields_stay_in_step_through_changes_revocations_and_a_disconnection() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_701);
    let city = world.grant(alice, shop, [CITY]);
    let email = world.grant(alice, shop, [EMAIL]);
    world.settle();
    follower.expect(&mut world, 2);

    let rename = command::Rename {
        old: "alice".to_owned(),
        new: "regular".to_owned(),
    };
    world.run_ok(shop, rename);
    world.set(alice, CITY, "Lyon");
    world.settle();
    follower.expect(&mut world, 2);

    world.revoke(alice, &email);
    world.settle();
    follower.expect(&mut world, 1);
    world.remove(alice, CITY);
    world.settle();
    assert!(
        follower
            .expect(&mut world, 0)
            .contains(&EventKind::RecordRemoved)
    );

    world.set(alice, CITY, "Nice");
    world.settle();
    follower.expect(&mut world, 1);
    world.give_back(shop, &city);
    follower.expect(&mut world, 0);

    world.grant(alice, shop, [CITY, EMAIL]);
    world.settle();
    follower.expect(&mut world, 2);
    world.forget(alice, shop);
    world.settle();
    follower.expect(&mut world, 0);
    assert_eq!(world.rows(shop, Table::LoanChecks), 0);
}

#[test]
fn a_lent_column_names_its_records_unless_there_are_too_many() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_702);
    import_payments(&mut world, alice, 3);
    let grant = world.grant(alice, shop, [AMOUNTS]);
    world.settle();
    follower.expect(&mut world, 3);

    world.set(alice, "transaction/p1/amount", "2");
    world.remove(alice, "transaction/p2");
    world.settle();
    let heard = follower.expect(&mut world, 2);
    assert!(!heard.contains(&EventKind::KindChanged), "{heard:?}");

    world.revoke(alice, &grant);
    world.settle();
    let heard = follower.expect(&mut world, 0);
    assert!(heard.contains(&EventKind::RecordRemoved), "{heard:?}");

    // The import does not bring back the payment that she removed.
    import_payments(&mut world, alice, MANY);
    world.grant(alice, shop, [AMOUNTS]);
    world.settle();
    follower.expect(&mut world, MANY - 1);
    world.forget(shop, alice);
    assert!(
        follower
            .expect(&mut world, 0)
            .contains(&EventKind::KindChanged)
    );
}

#[test]
fn a_lease_that_runs_out_removes_the_values_until_the_lender_is_heard() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_703);
    let terms = GrantOptions {
        lease: Some(HOUR),
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, [CITY], terms);
    world.run_for(3 * HOUR);
    assert!(!follower.expect(&mut world, 1).contains(&EventKind::Lapsed));
    assert_eq!(world.rows(shop, Table::LoanChecks), 1);

    for is_shop_restarted in [false, true] {
        world.stop(alice);
        if is_shop_restarted {
            world.stop(shop);
            world.start(shop);
        }
        world.run_for(2 * HOUR);
        assert!(follower.expect(&mut world, 0).contains(&EventKind::Lapsed));

        world.start(alice);
        world.run_for(HOUR / 4);
        follower.expect(&mut world, 1);
    }
}

#[test]
fn a_loan_that_ends_is_removed_whether_or_not_its_lender_is_there() {
    for is_lender_away in [false, true] {
        let (mut world, alice, shop, mut follower) = shop_that_follows(9_704);
        let terms = GrantOptions {
            mode: Mode::Once,
            until: Some(HOUR),
            lease: None,
        };
        world.grant_on(alice, shop, [CITY], terms);
        world.settle();
        follower.expect(&mut world, 1);

        if is_lender_away {
            world.stop(alice);
        }
        world.run_for(2 * HOUR);
        let heard = follower.expect(&mut world, 0);
        assert_eq!(heard.contains(&EventKind::Expired), !is_lender_away);
    }
}

#[test]
fn a_value_lent_once_is_hidden_for_as_long_as_a_loan_follows_its_deletion() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_711);
    let once = GrantOptions {
        mode: Mode::Once,
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, [EMAIL], once);
    let following = world.grant(alice, shop, [EMAIL]);
    world.settle();
    follower.expect(&mut world, 1);

    world.remove(alice, EMAIL);
    world.settle();
    follower.expect(&mut world, 0);
    assert!(world.read(shop, alice, EMAIL).is_err());

    world.revoke(alice, &following);
    world.settle();
    follower.expect(&mut world, 1);
}

#[test]
fn a_copy_has_the_rest_of_a_record_of_which_a_field_is_lent_by_reference() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_712);
    let by_reference = GrantOptions {
        mode: Mode::Reference,
        ..GrantOptions::default()
    };
    world.grant_on(alice, shop, [EMAIL], by_reference);
    world.grant(alice, shop, [CITY]);
    world.settle();
    follower.expect(&mut world, 1);

    world.stop(alice);
    world.settle();
    follower.expect(&mut world, 1);
}

#[test]
fn a_copy_follows_a_lender_who_restores_a_backup() {
    let (mut world, alice, shop, mut follower) = shop_that_follows(9_705);
    import_payments(&mut world, alice, 1);
    world.grant(alice, shop, [CITY, AMOUNTS]);
    world.settle();
    let backup = world.nodes[alice.0].backup();

    world.set(alice, "transaction/later/amount", "2");
    world.grant(alice, shop, [EMAIL]);
    world.settle();
    follower.expect(&mut world, 4);

    world.stop_and_restore(alice, backup);
    world.settle();
    world.confirm_restore(shop, alice);
    follower.expect(&mut world, 0);
    world.resume(alice, shop);
    world.settle();
    follower.expect(&mut world, 2);
}
