//! An address is lent, changed and taken back whole, and each loan has its own.

use std::time::Duration;

use allod_protocol::{
    back_office::feed::{ActivityKind, RecentActivity},
    exchanges::rights::Right,
    model::{
        id::RelationshipId,
        path::Path,
        postal::{self, Line},
        purpose::Purpose,
        refusal::{Code, Refusal},
    },
    operations::view::{AccessField, ListLatestEntries},
    peer::relationship::Relationship,
    sharing::{
        reading::{self, ReadOutcome},
        recipients::RecipientsTask,
        usage::totals::ReadUseTotals,
    },
    step::command::{
        self, AnswerAsk, CompleteAddress, Get, Mode, NodeKind, PersonView, ReadPeople, ReadPerson,
        Recipient, Remove, RemoveAddress, ReplaceAddress, ReportUse, RevokePeer, SetAddress, Usage,
    },
};
use allod_sim::{
    World,
    network::NodeId,
    node::Reach,
    rng::TestRng,
    scenario::{GrantOptions, set, text_of},
};

use super::{
    quote_requests::has_seen,
    restore::backup,
    rights_answers::{ask, done},
};

const HOME: &str = "contact/me";
const OFFICE: &str = "address/office";
const PHONE: &str = "contact/me/phone";
const THREE_LINES: [&str; 3] = [
    "contact/me/street",
    "contact/me/postcode",
    "contact/me/city",
];

// Each has its lines in the order of `Line::ALL`.
pub const LYON: &str = "8 rue Haute|||69003|Lyon||FR";
pub const BRISTOL: &str = "18 Weaver Street|Flat 3B||BS1 4ZZ|Bristol||GB";
const DOHA: &str = "Street 850||||Doha||QA";
const RENO: &str = "5 Elm St|||89501|Reno|NV|US";
const NOTHING: &str = "||||||";

pub fn set_address(record: &str, address: &str) -> SetAddress {
    let lines = Line::ALL.into_iter().zip(address.split('|'));
    SetAddress {
        records: vec![record.parse().unwrap()],
        lines: lines
            .filter(|(_, text)| !text.is_empty())
            .map(|(line, text)| (line, text.to_owned()))
            .collect(),
        beside: Vec::new(),
    }
}

fn replace(grant: &str, record: &str) -> ReplaceAddress {
    ReplaceAddress {
        grant: grant.to_owned(),
        record: record.parse().unwrap(),
    }
}

/// The command that lends the whole address, and the other selectors with it.
fn lending(
    world: &World,
    alice: NodeId,
    shop: NodeId,
    mode: Mode,
    others: &[&str],
) -> command::Grant {
    let lines = Line::ALL.map(|line| format!("{HOME}/{}", line.name()));
    let mut selectors = Vec::from_iter(lines.iter().map(String::as_str));
    selectors.extend(others);
    let options = GrantOptions {
        mode,
        until: None,
        lease: None,
    };
    world.grant_command(alice, shop, &selectors, &options)
}

/// Lends the whole address that is proposed, and the other selectors with it.
fn lend(world: &mut World, alice: NodeId, shop: NodeId, mode: Mode, others: &[&str]) -> String {
    let command = lending(world, alice, shop, mode, others);
    world.run_ok(alice, command).grant
}

/// Lends the whole address in this record.
fn lend_whole(world: &mut World, alice: NodeId, shop: NodeId, mode: Mode, record: &str) -> String {
    let mut command = lending(world, alice, shop, mode, &[]);
    command.address = Some(record.parse().unwrap());
    world.run_ok(alice, command).grant
}

/// Lends these selectors, with the lines among them from this record.
pub fn lend_address(
    world: &mut World,
    alice: NodeId,
    shop: NodeId,
    selectors: &[&str],
    mode: Mode,
    record: &str,
) -> String {
    let mut command = lending(world, alice, shop, mode, &[]);
    command.lending.selectors = selectors.iter().map(|it| it.parse().unwrap()).collect();
    command.address = Some(record.parse().unwrap());
    world.run_ok(alice, command).grant
}

/// Has the shop name a mailing house for the addresses that it asks for with this purpose.
pub fn name_recipient(world: &mut World, shop: NodeId, purpose: &str) {
    let house = Recipient::new(
        "Mailer".to_owned(),
        "mailer.example".into(),
        postal::own_selectors(),
    );
    world.run_ok(
        shop,
        RecipientsTask::Add(Purpose::parse(purpose).unwrap(), house),
    );
}

/// Answers a new ask for the address.
fn answer_with(world: &mut World, alice: NodeId, shop: NodeId, record: Option<&str>) -> String {
    let ask = world.ask(shop, alice, &THREE_LINES, &[]);
    world.settle();
    let answer = AnswerAsk {
        ask,
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: record.map(|record| record.parse().unwrap()),
    };
    world.run_ok(alice, answer).grant
}

/// The lines that the shop's only customer has under each loan that yields any, oldest loan first.
fn read_as(world: &mut World, shop: NodeId, usage: Usage) -> Vec<String> {
    let people = vec![only_customer(world, shop)];
    let read = ReadPeople {
        people,
        purposes: None,
        usage,
    };
    addresses_in(world.run_ok(shop, read).remove(0))
}

/// Like [`read_as`], for a read of one customer or of one of her loans.
fn read_one(
    world: &mut World,
    shop: NodeId,
    grant: Option<&str>,
    usage: Usage,
) -> Result<Vec<String>, Refusal> {
    let read = ReadPerson {
        person: only_customer(world, shop),
        purposes: None,
        grant: grant.map(str::to_owned),
        usage,
    };
    world.try_run(shop, read).map(addresses_in)
}

fn only_customer(world: &mut World, shop: NodeId) -> RelationshipId {
    world.settle();
    world.inspect(shop, |tx| Relationship::load_all(tx).unwrap())[0].id
}

fn addresses_in(person: PersonView) -> Vec<String> {
    let mut addresses = Vec::new();
    for loan in person.grants {
        let text = |line: Line| {
            let mut fields = loan.records.iter().flat_map(|(_, fields)| fields);
            let field = fields.find(|(name, _)| name.as_str() == line.name());
            field.map_or_else(String::new, |(_, value)| text_of(value))
        };
        addresses.push(Line::ALL.map(text).join("|"));
    }
    addresses.retain(|address| address != NOTHING);
    addresses
}

/// What the gateway and the mirror read.
pub fn by_loan(world: &mut World, shop: NodeId) -> Vec<String> {
    read_as(world, shop, Usage::Retained)
}

/// What the mailing house gets.
pub fn passed(world: &mut World, shop: NodeId) -> Vec<String> {
    read_as(world, shop, to_mailer())
}

fn to_mailer() -> Usage {
    Usage::Passed {
        to: "Mailer".to_owned(),
        reason: String::new(),
    }
}

/// What the table of customers shows.
fn shown(world: &mut World, shop: NodeId) -> Vec<String> {
    let usage = Usage::Shown {
        day: world.wall_clock(shop),
        reason: String::new(),
        only: None,
    };
    read_as(world, shop, usage)
}

/// What the shop would read of each line at this very moment.
fn held(world: &mut World, shop: NodeId) -> String {
    world.inspect(shop, |tx| {
        let alice = Relationship::resolve(tx, "alice").unwrap();
        let text = |line: Line| match reading::read(
            tx,
            &alice,
            &line.path_in(&postal::home()),
            None,
            None,
        ) {
            Ok(ReadOutcome::Value { view, .. }) => text_of(&view.value),
            _ => String::new(),
        };
        Line::ALL.map(text).join("|")
    })
}

fn settled(world: &mut World, shop: NodeId) -> String {
    world.settle();
    held(world, shop)
}

fn in_lyon(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    world.run_ok(alice, set_address(HOME, LYON));
    (world, alice, shop)
}

#[test]
fn a_shown_address_with_one_new_line_counts_as_a_use_of_all_its_lines() {
    let (mut world, alice, shop) = in_lyon(96_100);
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    let count_uses = |world: &mut World| {
        world.settle();
        shown(world, shop);
        world.run_for(Duration::from_secs(120));
        let reported = world.reported_uses(alice, shop);
        reported.iter().map(|line| line.count).sum::<u64>()
    };
    assert_eq!(count_uses(&mut world), 4);

    world.run_ok(alice, set_address(HOME, RENO));
    assert_eq!(count_uses(&mut world), 4 + 5);
}

#[test]
fn an_address_that_gains_or_loses_a_line_has_changed_and_only_an_empty_one_is_removed() {
    let (mut world, alice, shop) = in_lyon(78_101);
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    world.settle();

    let deeds = |world: &mut World| -> Vec<ActivityKind> {
        world.settle();
        let activities = world.run_ok(shop, RecentActivity);
        activities.iter().map(|activity| activity.kind).collect()
    };
    for address in ["8 rue Haute|Attic||69003|Lyon||FR", RENO, DOHA] {
        world.run_ok(alice, set_address(HOME, address));
        let deeds = deeds(&mut world);
        assert!(deeds.contains(&ActivityKind::Changed), "{address}");
        assert!(!deeds.contains(&ActivityKind::Removed), "{address}");
    }

    let record = postal::home();
    world.run_ok(alice, RemoveAddress { record });
    assert!(deeds(&mut world).contains(&ActivityKind::Removed));
}

#[test]
fn an_asked_address_has_all_its_lines_so_a_later_flat_arrives_and_a_postcode_goes() {
    let (mut world, alice, shop) = in_lyon(78_001);
    let ask = world.ask(shop, alice, &THREE_LINES, &[]);
    world.settle();
    world.answer_ask(alice, &ask, &[]);
    assert_eq!(settled(&mut world, shop), LYON);
    assert!(matches!(
        world.read(shop, alice, "contact/me/region"),
        Err(Refusal::EmptyLine { .. })
    ));

    for address in [BRISTOL, DOHA, RENO] {
        world.run_ok(alice, set_address(HOME, address));
        assert_eq!(settled(&mut world, shop), address);
    }
}

#[test]
fn a_shop_that_asks_for_the_city_gets_the_city() {
    let (mut world, alice, shop) = in_lyon(78_002);
    let ask = world.ask(shop, alice, &["contact/me/city"], &[]);
    world.settle();
    world.answer_ask(alice, &ask, &[]);
    assert_eq!(settled(&mut world, shop), "||||Lyon||");
}

#[test]
fn taking_back_the_postcode_takes_back_the_address_and_leaves_the_phone() {
    let (mut world, alice, shop) = in_lyon(78_003);
    world.set(alice, PHONE, "06");
    lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
    assert_eq!(settled(&mut world, shop), LYON);

    world.revoke_fields(alice, shop, &["contact/me/postcode"]);
    assert_eq!(settled(&mut world, shop), NOTHING);
    assert_eq!(world.text(shop, alice, PHONE), "06");
}

#[test]
fn a_line_taken_back_after_a_restore_keeps_the_whole_address_from_resuming() {
    let (mut world, alice, shop) = in_lyon(78_101);
    world.set(alice, PHONE, "06");
    lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
    world.settle();
    let disk = backup(&world, alice);
    world.stop_and_restore(alice, disk);
    world.settle();

    world.revoke_fields(alice, shop, &["contact/me/postcode"]);
    world.settle();
    world.resume(alice, shop);
    world.settle();
    assert_eq!(settled(&mut world, shop), NOTHING);
    assert_eq!(world.text(shop, alice, PHONE), "06");
}

#[test]
fn a_correction_gives_a_shop_the_address_that_it_was_lent() {
    for path in [HOME, "contact/me/city"] {
        let (mut world, alice, shop) = in_lyon(78_102);
        world.set_about(shop, "contact/17/city", "Paris", "alice");
        world.run_ok(alice, set_address(OFFICE, BRISTOL));
        lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
        lend_whole(&mut world, alice, shop, Mode::Once, HOME);

        let id = ask(&mut world, alice, "shop", Right::Rectify, &[path]);
        done(&mut world, shop, id);
        assert_eq!(world.own_text(shop, "contact/17/city"), "Bristol");
    }
}

#[test]
fn a_loan_of_three_lines_stays_so_until_she_completes_it() {
    let (mut world, alice, shop) = in_lyon(78_004);
    let grant = world.grant(alice, shop, THREE_LINES);
    world.run_ok(alice, set_address(HOME, BRISTOL));
    assert_eq!(
        settled(&mut world, shop),
        "18 Weaver Street|||BS1 4ZZ|Bristol||"
    );
    assert!(postal::is_incomplete(
        &world.grant_of(shop, &grant).selectors
    ));

    let whole = world.run_ok(alice, CompleteAddress { grant });
    assert!(!postal::is_incomplete(&whole.selectors));
    assert_eq!(settled(&mut world, shop), BRISTOL);

    world.revoke_fields(alice, shop, &["contact/me/country"]);
    assert_eq!(settled(&mut world, shop), NOTHING, "both loans end");
}

#[test]
fn an_empty_line_is_not_filled_from_an_older_loan() {
    let (mut world, alice, shop) = in_lyon(78_005);
    lend(&mut world, alice, shop, Mode::Once, &[]);
    world.run_ok(alice, set_address(HOME, DOHA));
    assert_eq!(settled(&mut world, shop), LYON);

    lend(&mut world, alice, shop, Mode::Once, &[]);
    assert_eq!(settled(&mut world, shop), DOHA);
}

#[test]
fn one_shop_gets_her_office_and_never_her_home() {
    let (mut world, alice, shop) = in_lyon(78_006);
    let bank = world.company("bank");
    world.pair(bank, alice);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let loan = lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    lend(&mut world, alice, bank, Mode::Follow, &[]);
    assert_eq!(settled(&mut world, shop), BRISTOL);
    assert_eq!(held(&mut world, bank), LYON);

    let (_, told) = world
        .run_with_delivery(alice, set_address(HOME, RENO))
        .unwrap();
    assert_eq!(Vec::from_iter(told.iter().map(|told| &told.peer)), ["bank"]);
    world.run_ok(alice, set_address(OFFICE, DOHA));
    assert_eq!(settled(&mut world, shop), DOHA);
    assert_eq!(held(&mut world, bank), RENO);

    for (record, holder) in [(HOME, "bank"), (OFFICE, "shop")] {
        let path = format!("{record}/street").parse().unwrap();
        let loans = world.run_ok(alice, AccessField { path });
        assert_eq!(
            Vec::from_iter(loans.iter().map(|loan| &loan.peer)),
            [holder]
        );
    }

    world.remove(alice, OFFICE);
    assert_eq!(settled(&mut world, shop), NOTHING);
    let again = lending(&world, alice, shop, Mode::Follow, &[]);
    assert!(
        world.try_run(alice, again).is_err(),
        "her home is no default"
    );
    assert!(world.try_run(alice, replace(&loan, HOME)).is_err());
    lend_whole(&mut world, alice, shop, Mode::Follow, HOME);
    assert_eq!(settled(&mut world, shop), RENO);
}

#[test]
fn an_address_that_is_removed_and_saved_again_reaches_none_of_its_old_loans() {
    for is_removed_by_line in [false, true] {
        let (mut world, alice, shop) = in_lyon(94_020);
        world.run_ok(alice, set_address(OFFICE, DOHA));
        let early = backup(&world, shop);
        lend_whole(&mut world, alice, shop, Mode::Once, OFFICE);
        let loan = lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
        world.settle();

        if is_removed_by_line {
            for line in ["street", "city", "country"] {
                world.remove(alice, &format!("{OFFICE}/{line}"));
            }
        } else {
            world.remove(alice, OFFICE);
        }
        let (_, told) = world
            .run_with_delivery(alice, set_address(OFFICE, RENO))
            .unwrap();
        assert!(told.is_empty());
        let unchosen = lending(&world, alice, shop, Mode::Follow, &[]);
        assert_eq!(
            world.try_run(alice, unchosen).err(),
            Some(Refusal::AddressRemoved {})
        );

        // A restored shop is sent all its values again.
        world.settle();
        world.stop_and_restore(shop, early);
        world.run_for(Duration::from_secs(800));
        world.confirm_restore(alice, shop);
        assert_eq!(by_loan(&mut world, shop), [""; 0]);

        assert!(world.try_run(alice, replace(&loan, OFFICE)).is_err());
        lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
        assert_eq!(by_loan(&mut world, shop), [RENO]);
    }
}

#[test]
fn a_live_read_gets_nothing_of_an_address_that_took_the_name_of_a_removed_one() {
    let (mut world, alice, shop) = in_lyon(94_021);
    world.run_ok(alice, set_address(OFFICE, DOHA));
    lend_whole(&mut world, alice, shop, Mode::Reference, OFFICE);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Doha");

    world.remove(alice, OFFICE);
    world.run_ok(alice, set_address(OFFICE, RENO));
    assert!(world.read(shop, alice, "contact/me/city").is_err());
}

#[test]
fn taking_back_and_counting_uses_go_by_the_address_that_a_loan_lends() {
    let (mut world, alice, shop) = in_lyon(78_040);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let home = lend_whole(&mut world, alice, shop, Mode::Follow, HOME);
    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Bristol");
    world.run_for(Duration::from_secs(600));

    let peer = world.name_at(alice, shop);
    let totals = world.run_ok(alice, ReadUseTotals(peer.clone()));
    let used = Vec::from_iter(totals.tallies.keys().map(|(path, ..)| path.as_str()));
    assert_eq!(used, ["address/office/city"]);

    let latest = ListLatestEntries {
        peer: None,
        skip: 0,
        limit: 100,
    };
    let entries = world.run_ok(alice, latest).items;
    for id in ["log-granted", "log-used"] {
        let newest = entries.iter().find(|entry| entry.summary.0 == id).unwrap();
        let line = format!("{newest:?}");
        assert!(
            line.contains("address/office/city") && !line.contains("contact/me"),
            "{line}"
        );
    }

    let selectors = vec!["address/office/street".parse().unwrap()];
    let ended = world.run_ok(
        alice,
        RevokePeer {
            peer: peer.into(),
            selectors,
        },
    );
    assert_eq!(ended.revoked.len(), 1);
    assert_eq!(ended.revoked[0].selectors.len(), Line::ALL.len());
    assert!(ended.still_lent.is_empty());
    assert_eq!(settled(&mut world, shop), LYON);

    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    assert!(world.revoke(alice, &home).still_lent.is_empty());
}

#[test]
fn two_loans_for_one_purpose_each_follow_their_own_address() {
    let (mut world, alice, shop) = in_lyon(94_001);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    name_recipient(&mut world, shop, "DeliveryOfGoods");
    answer_with(&mut world, alice, shop, Some(OFFICE));
    let newer = lend_whole(&mut world, alice, shop, Mode::Follow, HOME);
    assert_eq!(by_loan(&mut world, shop), [BRISTOL, LYON]);
    assert_eq!(passed(&mut world, shop), [BRISTOL]);
    assert_eq!(shown(&mut world, shop), [LYON]);
    assert_eq!(held(&mut world, shop), LYON, "it has no flat in Lyon");

    world.run_ok(alice, set_address(HOME, DOHA));
    assert_eq!(by_loan(&mut world, shop), [BRISTOL, DOHA]);
    world.run_ok(alice, set_address(OFFICE, RENO));
    assert_eq!(by_loan(&mut world, shop), [RENO, DOHA]);
    assert_eq!(passed(&mut world, shop), [RENO]);
    assert_eq!(held(&mut world, shop), DOHA);

    world.revoke(alice, &newer);
    assert_eq!(shown(&mut world, shop), [RENO]);
}

#[test]
fn an_address_that_is_lent_once_is_not_hidden_by_an_older_loan_that_follows_another() {
    let (mut world, alice, shop) = in_lyon(94_002);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    lend_whole(&mut world, alice, shop, Mode::Once, OFFICE);
    assert_eq!(by_loan(&mut world, shop), [LYON, BRISTOL]);
    assert_eq!(shown(&mut world, shop), [BRISTOL]);
    assert_eq!(held(&mut world, shop), BRISTOL);
}

#[test]
fn single_lines_of_two_addresses_never_add_up() {
    let [street, _, city] = THREE_LINES;
    let (mut world, alice, shop) = in_lyon(94_003);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    lend_address(&mut world, alice, shop, &[street], Mode::Follow, HOME);
    lend_address(&mut world, alice, shop, &[city], Mode::Follow, OFFICE);
    assert_eq!(shown(&mut world, shop), ["||||Bristol||"]);

    let get = |world: &mut World, paths: &[&str]| {
        let paths = paths.iter().map(|path| path.parse().unwrap()).collect();
        match world.try_run(shop, Get::new(paths, Some("alice".to_owned()))) {
            Ok(fields) => Ok(Vec::from_iter(fields.iter().map(|it| text_of(&it.value))).join("|")),
            Err(refusal) => Err(refusal.id()),
        }
    };
    assert_eq!(get(&mut world, &[street, city]), Err("mixed-address"));
    assert_eq!(get(&mut world, &[HOME]).unwrap(), "Bristol");

    // A single line that is lent later does not displace a whole address.
    lend_whole(&mut world, alice, shop, Mode::Follow, HOME);
    lend_address(&mut world, alice, shop, &[city], Mode::Follow, OFFICE);
    assert_eq!(shown(&mut world, shop), [LYON]);
    assert_eq!(held(&mut world, shop), LYON);
}

#[test]
fn a_recipient_that_two_loans_name_gets_the_address_of_the_one_that_the_shop_names() {
    let (mut world, alice, shop) = in_lyon(94_004);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    name_recipient(&mut world, shop, "DeliveryOfGoods");
    let loans = [OFFICE, HOME].map(|record| answer_with(&mut world, alice, shop, Some(record)));
    let unnamed = lend_whole(&mut world, alice, shop, Mode::Follow, HOME);

    let guessed = read_one(&mut world, shop, None, to_mailer());
    assert!(matches!(guessed, Err(Refusal::SeveralAddresses { .. })));
    for (loan, address) in loans.iter().zip([BRISTOL, LYON]) {
        let id = world.grant_of(shop, loan).grant;
        assert_eq!(
            read_one(&mut world, shop, Some(&id), to_mailer()).unwrap(),
            [address]
        );
    }

    let unnamed = world.grant_of(shop, &unnamed).grant;
    for id in [&unnamed, "g-", ""] {
        let refused = read_one(&mut world, shop, Some(id), to_mailer());
        assert!(
            matches!(refused, Err(Refusal::NoReadableGrant { .. })),
            "{id}"
        );
    }
}

#[test]
fn each_order_is_read_and_counted_under_its_own_loan() {
    let (mut world, alice, shop) = in_lyon(94_022);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let mut orders = vec![lend_whole(&mut world, alice, shop, Mode::Once, OFFICE)];
    for address in [DOHA, RENO] {
        world.run_ok(alice, set_address(HOME, address));
        orders.push(lend_whole(&mut world, alice, shop, Mode::Once, HOME));
    }
    world.settle();
    let ids = Vec::from_iter(orders.iter().map(|it| world.grant_of(shop, it).grant));

    let report = ReportUse {
        peer: "alice".into(),
        paths: vec!["contact/me/city".parse().unwrap()],
        purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
        grant: Some(ids[0].clone()),
        reason: String::new(),
    };
    world.run_ok(shop, report);
    world.run_for(Duration::from_secs(600));
    let totals = world.run_ok(alice, ReadUseTotals("shop".to_owned()));
    let used = Vec::from_iter(totals.tallies.keys().map(|(path, ..)| path.as_str()));
    assert_eq!(used, ["address/office/city"]);

    let usage = Usage::Shown {
        day: world.wall_clock(shop),
        reason: String::new(),
        only: None,
    };
    assert_eq!(
        read_one(&mut world, shop, None, usage.clone()).unwrap(),
        [BRISTOL, RENO]
    );
    for (id, address) in ids.iter().zip([BRISTOL, DOHA, RENO]) {
        assert_eq!(
            read_one(&mut world, shop, Some(id), usage.clone()).unwrap(),
            [address]
        );
    }
}

#[test]
fn a_renewal_lends_the_address_of_its_purpose_and_not_the_one_lent_last() {
    let (mut world, alice, shop) = in_lyon(94_005);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let expiring = answer_with(&mut world, alice, shop, Some(OFFICE));
    world.revoke(alice, &expiring);
    let mut other = lending(&world, alice, shop, Mode::Follow, &[]);
    other.lending.purpose = Purpose::parse("IdentityVerification").unwrap();
    other.address = Some(postal::home());
    world.run_ok(alice, other);

    answer_with(&mut world, alice, shop, None);
    assert_eq!(by_loan(&mut world, shop), [LYON, BRISTOL]);
}

#[test]
fn replacing_the_address_of_a_loan_changes_no_other_and_keeps_its_recipient() {
    let (mut world, alice, shop) = in_lyon(94_006);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    world.run_ok(alice, set_address("address/cabin", RENO));
    name_recipient(&mut world, shop, "DeliveryOfGoods");
    let first = answer_with(&mut world, alice, shop, Some(OFFICE));
    lend_whole(&mut world, alice, shop, Mode::Follow, HOME);

    world.run_ok(alice, replace(&first, "address/cabin"));
    assert_eq!(by_loan(&mut world, shop), [LYON, RENO]);
    assert_eq!(passed(&mut world, shop), [RENO]);
    assert!(matches!(
        world.try_run(alice, replace(&first, HOME)),
        Err(Refusal::GrantIsOver { .. })
    ));

    // The office is still named as an address that the shop has had.
    let path = "address/office/street".parse().unwrap();
    let [former] = world
        .run_ok(alice, AccessField { path })
        .try_into()
        .unwrap();
    assert_eq!(former.grant, first);

    world.remove(alice, "address/cabin");
    assert_eq!(by_loan(&mut world, shop), [LYON]);
}

#[test]
fn each_loan_has_its_address_after_a_restore_of_either_side() {
    let (mut world, alice, shop) = in_lyon(94_007);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let early = backup(&world, shop);
    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    lend_whole(&mut world, alice, shop, Mode::Follow, HOME);
    world.settle();
    let sorted = |world: &mut World| {
        let mut addresses = by_loan(world, shop);
        addresses.sort();
        addresses
    };

    world.stop_and_restore(shop, early);
    world.run_for(Duration::from_secs(800));
    world.settle();
    assert_eq!(sorted(&mut world), [BRISTOL, LYON]);

    let (mut world, alice, shop) = in_lyon(94_008);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let replaced = lend(&mut world, alice, shop, Mode::Follow, &[]);
    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    world.settle();
    let disk = backup(&world, alice);
    world.run_ok(alice, replace(&replaced, OFFICE));
    world.settle();

    world.stop_and_restore(alice, disk);
    world.settle();
    world.resume(alice, shop);
    world.settle();
    assert_eq!(
        by_loan(&mut world, shop),
        [BRISTOL],
        "her home does not come back"
    );
}

#[test]
fn a_removed_home_is_not_sent_while_another_loan_has_her_office() {
    let (mut world, alice, shop) = in_lyon(78_201);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    world.settle();

    // The move is sealed, and never arrives.
    world.cut(alice, shop);
    world.run_ok(alice, set_address(HOME, DOHA));
    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    let record = postal::home();
    world.run_ok(alice, RemoveAddress { record });
    world.run_for(Duration::from_secs(120));

    world.heal();
    watch(&mut world, shop, &[LYON, NOTHING, BRISTOL], 900);
    assert_eq!(held(&mut world, shop), BRISTOL);
}

#[test]
fn an_answer_that_lends_no_line_changes_no_address() {
    let (mut world, alice, shop) = in_lyon(78_202);
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    let ask = world.ask(shop, alice, &[PHONE], &[]);
    world.settle();

    let answer = || AnswerAsk {
        ask: ask.clone(),
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: Some(OFFICE.parse().unwrap()),
    };
    assert!(world.try_run(alice, answer()).is_err(), "she has no phone");
    assert_eq!(settled(&mut world, shop), LYON);

    world.set(alice, PHONE, "06");
    world.run_ok(alice, answer());
    assert_eq!(settled(&mut world, shop), LYON);
}

#[test]
fn her_history_has_a_change_of_address_and_no_other_delivery() {
    let (mut world, alice, shop) = in_lyon(78_203);
    let changes = |world: &mut World| {
        world.settle();
        let latest = ListLatestEntries {
            peer: None,
            skip: 0,
            limit: 100,
        };
        let entries = world.run_ok(alice, latest).items;
        let ids = entries.iter().map(|entry| entry.summary.0);
        ids.filter(|id| *id == "log-cells").count()
    };
    world.set(alice, PHONE, "06");
    lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
    world.set(alice, PHONE, "07");
    assert_eq!(changes(&mut world), 0);

    world.run_ok(alice, set_address(HOME, DOHA));
    assert_eq!(changes(&mut world), 1);

    let disk = backup(&world, shop);
    world.stop_and_restore(shop, disk);
    world.run_for(Duration::from_secs(800));
    world.settle();
    assert_eq!(changes(&mut world), 1, "all lines are sent again");
}

#[test]
fn only_an_address_of_her_own_can_be_chosen() {
    let (mut world, alice, shop) = in_lyon(78_007);
    let loan = lend(&mut world, alice, shop, Mode::Follow, &[]);
    world.run_ok(alice, set_address("contact/zoe", RENO));
    for record in ["contact/zoe", OFFICE] {
        let refusal = world.try_run(alice, replace(&loan, record)).unwrap_err();
        assert_eq!(refusal.code(), Code::Usage, "{record}");
    }

    // One loan does not lend a line under two paths.
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    let mut twice = lending(&world, alice, shop, Mode::Follow, &["address/office/city"]);
    twice.address = Some(OFFICE.parse().unwrap());
    assert!(world.try_run(alice, twice).is_err());
    assert_eq!(settled(&mut world, shop), LYON);
}

#[test]
fn what_was_lent_once_is_resent_as_it_was_after_she_lent_another_address() {
    let (mut world, alice, shop) = in_lyon(78_008);
    world.set(alice, PHONE, "06");
    world.run_ok(alice, set_address(OFFICE, BRISTOL));
    world.stop(shop);
    lend(&mut world, alice, shop, Mode::Once, &[PHONE]);
    lend_whole(&mut world, alice, shop, Mode::Follow, OFFICE);
    // This withdraws the entry, so the address is cut again.
    world.revoke_fields(alice, shop, &[PHONE]);

    world.start(shop);
    world.run_for(Duration::from_secs(600));
    assert_eq!(by_loan(&mut world, shop), [LYON, BRISTOL]);
}

#[test]
fn a_live_read_gets_the_chosen_address_without_its_empty_lines() {
    let (mut world, alice, shop) = in_lyon(78_009);
    world.run_ok(alice, set_address(OFFICE, DOHA));
    lend(&mut world, alice, shop, Mode::Follow, &[]);
    lend_whole(&mut world, alice, shop, Mode::Reference, OFFICE);
    world.settle();

    let get = Get::new(vec![Path::Record(postal::home())], Some("alice".to_owned()));
    let fields = world.run_ok(shop, get);
    let texts = Vec::from_iter(fields.iter().map(|field| text_of(&field.value)));
    assert_eq!(texts, ["Doha", "QA", "Street 850"]);
}

#[test]
fn a_withdrawn_entry_does_not_take_the_postcode_from_the_old_address() {
    let (mut world, alice, shop) = in_lyon(78_010);
    world.set(alice, PHONE, "06");
    lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
    world.settle();

    // The move is on its way when the revocation drops its payload.
    world.submit(alice, set_address(HOME, DOHA));
    let revocation = RevokePeer {
        peer: "shop".into(),
        selectors: vec![PHONE.parse().unwrap()],
    };
    world.submit(alice, revocation);
    watch(&mut world, shop, &[LYON, DOHA], 600);
    assert_eq!(held(&mut world, shop), DOHA);
}

#[test]
fn a_removed_address_goes_whole_is_shredded_and_leaves_the_phone() {
    let mut world = World::seeded(78_011);
    let (alice, shop) = world.paired("alice", "shop");
    world.nodes[alice.0].disk.record_all_writes();
    world.run_ok(alice, set_address(HOME, LYON));
    world.set(alice, PHONE, "06");
    lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
    assert_eq!(settled(&mut world, shop), LYON);
    assert!(has_seen(&world, alice, "8 rue Haute"));

    let removal = || RemoveAddress {
        record: postal::home(),
    };
    world.submit(alice, removal());
    watch(&mut world, shop, &[LYON, NOTHING], 600);
    assert_eq!(held(&mut world, shop), NOTHING);
    assert_eq!(world.text(shop, alice, PHONE), "06");
    assert!(!has_seen(&world, alice, "8 rue Haute"));
    assert!(matches!(
        world.try_run(alice, removal()),
        Err(Refusal::NotAnAddress { .. })
    ));
}

#[test]
fn a_removed_address_takes_the_flat_that_she_left_earlier_with_it() {
    for record in [HOME, OFFICE] {
        let mut world = World::seeded(78_012);
        let (alice, shop) = world.paired("alice", "shop");
        world.nodes[alice.0].disk.record_all_writes();
        world.set(alice, PHONE, "06");
        world.run_ok(alice, set_address(record, BRISTOL));
        lend_whole(&mut world, alice, shop, Mode::Follow, record);
        world.settle();
        world.run_ok(alice, set_address(record, LYON));
        assert_eq!(settled(&mut world, shop), LYON);
        assert!(has_seen(&world, alice, "Flat 3B"));

        let removal = RemoveAddress {
            record: record.parse().unwrap(),
        };
        world.submit(alice, removal);
        watch(&mut world, shop, &[LYON, NOTHING], 600);
        assert_eq!(held(&mut world, shop), NOTHING);
        assert!(!has_seen(&world, alice, "Flat 3B"), "{record}");
    }
}

/// Runs the world for some seconds, and checks after each event that the shop has one of these
/// addresses.
fn watch(world: &mut World, shop: NodeId, addresses: &[&str], seconds: u64) {
    let end_us = world.now_us + seconds * 1_000_000;
    while world.step_before(end_us) {
        if world.is_running(shop) {
            let address = held(world, shop);
            assert!(addresses.contains(&address.as_str()), "{address}");
        }
    }
}

#[test]
fn no_shop_ever_has_half_a_move_in_sessions_or_through_a_relay() {
    const ADDRESSES: [&str; 4] = [LYON, BRISTOL, DOHA, RENO];

    for seed in 0..6 {
        let mut world = World::seeded(78_100 + seed);
        let (alice, shop) = if seed % 2 == 0 {
            world.paired("alice", "shop")
        } else {
            let alice = world.person_at_home("alice", &["one"]);
            let shop = world.node("shop", NodeKind::Company, Reach::Private);
            world.add_relay(shop, "one");
            world.pair(shop, alice);
            (alice, shop)
        };
        world.run_ok(alice, set_address(HOME, LYON));
        world.run_ok(alice, set_address(OFFICE, RENO));
        world.set(alice, PHONE, "06");
        lend(&mut world, alice, shop, Mode::Follow, &[PHONE]);
        lend(&mut world, alice, shop, Mode::Follow, &[]);
        world.run_for(Duration::from_secs(60));

        let lend_anew = |world: &mut World, record: &str| {
            let mut command = lending(world, alice, shop, Mode::Follow, &[]);
            command.address = Some(record.parse().unwrap());
            world.submit(alice, command);
        };
        let mut rng = TestRng::stream(seed, "moves");
        for _ in 0..20 {
            let record = [HOME, OFFICE][rng.below(2) as usize];
            match rng.below(6) {
                0 => lend_anew(&mut world, record),
                1 if world.is_running(shop) => world.stop(shop),
                1 => world.start(shop),
                // Removing the phone withdraws the entries that have it.
                2 => {
                    world.submit(alice, set(PHONE, "07"));
                    let path = PHONE.parse().unwrap();
                    world.submit(alice, Remove { path });
                }
                _ => {
                    let address = ADDRESSES[rng.below(4) as usize];
                    world.submit(alice, set_address(record, address));
                }
            }
            watch(&mut world, shop, &ADDRESSES, rng.below(3) * 10);
        }

        if !world.is_running(shop) {
            world.start(shop);
        }
        lend_anew(&mut world, HOME);
        world.submit(alice, set_address(HOME, DOHA));
        watch(&mut world, shop, &ADDRESSES, 1_800);
        assert_eq!(held(&mut world, shop), DOHA, "seed {seed}");
    }
}
