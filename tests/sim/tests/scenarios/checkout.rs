//! A customer's side of a web checkout: one loan for each order, and no loan without an order.

use std::time::Duration;

use allod_protocol::{
    model::{
        limits::{LEASE_MAX, ORDER_PATIENCE},
        postal,
        refusal::Refusal,
    },
    operations::{addresses::ListAddresses, older_grants::ListOlderGrants, view::ListEntries},
    peer::{
        domain::ManageDomain,
        pairing::{card_check::SiteKey, checkout_link::ListedCheckout},
        platform::Platform,
    },
    step::{
        command::{
            self, CheckIn, CheckInTerms, Direction, GrantState, Mode, OwnCheckInView,
            ParcelOutcome, ReadParcel,
        },
        table::Table,
    },
};
use allod_sim::{
    World,
    network::NodeId,
    scanning::{checkout_code, published_checkout, take_parcel_code, tap},
    scenario::{full_page, text_of},
};

use super::{
    check_ins::{add_code, lend_by, receipt},
    postal_addresses::{BRISTOL, LYON, set_address},
    restore::backup,
};

const HOME: &str = "contact/me";
const MUM: &str = "address/mum";
const PARIS: &str = "3 rue Basse|||75011|Paris||FR";
const STATE: &str = "0123456789abcdef";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

/// A web shop with a relay, and a customer on a phone who has never met it.
struct WebShop {
    world: World,
    shop: NodeId,
    alice: NodeId,
    code: String,
}

impl WebShop {
    fn new(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let shop = world.company("shop");
        world.add_relay(shop, "one");
        world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
        let code = world.run_ok(shop, checkout_code()).text;

        let alice = world.person_behind_nat("alice");
        world.stop(alice);
        world.nodes[alice.0].platform = Platform::Phone;
        world.start(alice);
        world.set(alice, "contact/me/name", "Alice");
        world.run_ok(alice, set_address(HOME, LYON));
        world.run_ok(alice, set_address(MUM, BRISTOL));
        world.set(alice, "address/mum/recipient", "Mum");
        world.settle();
        Self {
            world,
            shop,
            alice,
            code,
        }
    }

    fn order(&mut self, address: &str) -> OwnCheckInView {
        self.world.order(self.alice, &self.code, Some(address))
    }

    /// Her tap alone, before she has the parcel code.
    fn tap(&mut self) -> OwnCheckInView {
        let seen = self.world.scan_checkout(self.alice, &self.code).unwrap();
        self.world.run_ok(self.alice, tap(&seen))
    }

    /// The name and the street on the label of an order, if the shop gets one.
    fn label(&mut self, check_in: &OwnCheckInView) -> Option<String> {
        let read = ReadParcel {
            code: check_in.order.as_ref().unwrap().code,
            order: check_in.grants[0].clone(),
            if_other: command::IfOtherOrder::Ask,
            recipient: None,
        };
        let Ok(ParcelOutcome::Label(parcel)) = self.world.try_run(self.shop, read) else {
            return None;
        };

        let (_, fields) = &parcel.loan.records[0];
        let text = |name: &str| {
            let found = fields.iter().find(|(field, _)| field.as_str() == name);
            found.map(|(_, value)| text_of(value)).unwrap_or_default()
        };
        Some(format!("{}, {}", text("name"), text("street")))
    }

    fn running_loans(&mut self, node: NodeId, direction: Direction) -> usize {
        let loans = self.world.grants(node, direction).into_iter();
        loans.filter(|it| it.state == GrantState::Active).count()
    }
}

#[test]
fn each_order_follows_its_own_address_and_a_gift_has_its_recipients_name() {
    let mut it = WebShop::new(100_001);
    let first = it.order(HOME);
    let gift = it.order(MUM);
    let second = it.order(HOME);
    assert_eq!(it.running_loans(it.alice, Direction::Given), 3);
    assert_eq!(it.label(&first).unwrap(), "Alice, 8 rue Haute");

    it.world.run_ok(it.alice, set_address(HOME, PARIS));
    it.world.run_for(MINUTE);
    assert_eq!(it.label(&gift).unwrap(), "Mum, 18 Weaver Street");

    it.world.run_ok(it.alice, set_address(MUM, LYON));
    it.world.set(it.alice, "address/mum/recipient", "Dad");
    it.world.run_for(MINUTE);
    assert_eq!(it.label(&first).unwrap(), "Alice, 3 rue Basse");
    assert_eq!(it.label(&second).unwrap(), "Alice, 3 rue Basse");
    assert_eq!(it.label(&gift).unwrap(), "Dad, 8 rue Haute");

    let revoked = it.world.revoke(it.alice, &first.grants[0]);
    assert!(revoked.still_lent.is_empty());
    it.world.run_for(MINUTE);
    assert_eq!(it.label(&first), None);
    assert_eq!(it.label(&second).unwrap(), "Alice, 3 rue Basse");
}

#[test]
fn an_order_and_her_other_loans_leave_each_other_alone() {
    let mut it = WebShop::new(100_002);
    let counter = add_code(&mut it.world, it.shop, checkout_code().ask);
    let list = ListAddresses {
        peer: Some(it.order(MUM).name),
        purpose: None,
    };
    assert_eq!(it.world.run_ok(it.alice, list).1, postal::home());

    let order = it.order(HOME);
    let older = ListOlderGrants {
        peer: order.name.clone(),
        selectors: postal::own_selectors(),
        purpose: None,
        until: Some(it.world.wall_clock(it.alice).after(DAY)),
        mode: Mode::Once,
        address: None,
    };
    assert!(it.world.run_ok(it.alice, older).is_empty());

    let replace = command::ReplaceAddress {
        grant: order.grants[0].clone(),
        record: MUM.parse().unwrap(),
    };
    let refusal = it.world.try_run(it.alice, replace).err();
    assert_eq!(refusal, Some(Refusal::OrderIsFixed {}));

    let standing = lend_by(&mut it.world, it.alice, &counter.text);
    assert_eq!(standing.grants.len(), 1, "an order is not lent already");
    let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();
    assert!(seen.lent.is_empty());
    assert_eq!(it.order(HOME).lend, order.lend);
}

#[test]
fn a_second_tap_on_one_sheet_makes_no_second_loan() {
    let mut it = WebShop::new(100_003);
    let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();
    let first = it.world.run_ok(it.alice, tap(&seen));
    assert_eq!(it.world.run_ok(it.alice, tap(&seen)).grants, first.grants);
}

#[test]
fn a_saved_address_needs_a_recipient_and_an_order_needs_an_address() {
    let mut it = WebShop::new(100_004);
    it.world.remove(it.alice, "address/mum/recipient");
    let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();

    let gift = CheckIn {
        address: Some(MUM.parse().unwrap()),
        ..tap(&seen)
    };
    let record = MUM.to_owned();
    let refusal = it.world.try_run(it.alice, gift).err();
    assert_eq!(refusal, Some(Refusal::CheckoutNeedsRecipient { record }));

    let nothing = CheckIn {
        lend: Vec::new(),
        ..tap(&seen)
    };
    let refusal = it.world.try_run(it.alice, nothing).err();
    assert_eq!(refusal, Some(Refusal::CheckoutNeedsAddress {}));
    assert!(it.world.run_ok(it.alice, command::Peers {}).is_empty());

    it.world.set(it.alice, "address/mum/recipient", "Mum");
    it.world.remove(it.alice, "contact/me/name");
    let gift = it.order(MUM);
    assert_eq!(it.label(&gift).unwrap(), "Mum, 18 Weaver Street");
}

#[test]
fn a_sleeping_shop_prints_the_label_weeks_after_she_has_closed_her_phone() {
    let mut it = WebShop::new(100_005);
    it.world.stop(it.shop);
    let home = it.order(HOME);
    let gift = it.order(MUM);
    let loan = it.world.grant_of(it.alice, &home.grants[0]);
    assert_eq!((loan.lease_until, loan.lapses), (loan.until, None));
    it.world.stop(it.alice);

    it.world.run_for(DAY);
    it.world.start(it.shop);
    it.world.run_for(28 * DAY);
    assert_eq!(it.label(&home).unwrap(), "Alice, 8 rue Haute");
    assert_eq!(it.label(&gift).unwrap(), "Mum, 18 Weaver Street");

    it.world.run_for(2 * DAY);
    assert_eq!(it.label(&home), None);
}

#[test]
fn an_order_ends_within_the_longest_lease_whatever_the_shop_asks() {
    let mut it = WebShop::new(100_006);
    let mut endless = checkout_code();
    endless.ask.duration = None;
    endless.ask.mode = Mode::Reference;
    it.code = it.world.run_ok(it.shop, endless).text;
    it.world.run_for(MINUTE);

    let order = it.order(HOME);
    let loan = it.world.grant_of(it.alice, &order.grants[0]);
    assert_eq!(loan.mode, Mode::Follow);
    assert_eq!(loan.until, Some(loan.from.after(LEASE_MAX)));
}

#[test]
fn a_loan_whose_code_she_never_got_does_not_leave_later() {
    for closes_her_phone in [false, true] {
        let mut it = WebShop::new(100_007);
        it.world.stop(it.shop);
        let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();
        it.world.set_relay_down("one", true);
        let tapped = it.world.run_ok(it.alice, tap(&seen));
        it.world.run_for(ORDER_PATIENCE / 3);
        let waiting = it.world.run_ok(it.alice, take_parcel_code(&tapped));
        assert!(waiting.order.is_none(), "no relay has the loan");

        if closes_her_phone {
            it.world.crash(it.alice);
            it.world.start(it.alice);
        } else {
            it.world.run_for(ORDER_PATIENCE);
        }
        let refusal = it.world.try_run(it.alice, take_parcel_code(&tapped)).err();
        assert_eq!(refusal, Some(Refusal::CheckoutNotSent {}));

        it.world.set_relay_down("one", false);
        it.world.start(it.shop);
        let has_heard = (0..100_000).any(|_| {
            it.world.step();
            assert_eq!(it.world.rows(it.shop, Table::Cells), 0);
            let held = it.world.grants(it.shop, Direction::Held);
            held.iter().any(|loan| loan.state == GrantState::Revoked)
        });
        assert!(has_heard);
        it.world.run_for(DAY);
        assert_eq!(it.world.rows(it.shop, Table::Cells), 0);
        assert_eq!(it.running_loans(it.shop, Direction::Held), 0);

        let again = it.order(HOME);
        assert_eq!(it.label(&again).unwrap(), "Alice, 8 rue Haute");
    }
}

#[test]
fn a_new_checkout_ends_only_a_loan_whose_code_she_never_got() {
    let mut it = WebShop::new(100_008);
    let kept = it.order(HOME);
    let abandoned = it.tap();
    it.order(HOME);
    it.world.crash(it.alice);
    it.world.start(it.alice);
    it.world.run_for(MINUTE);

    let ended = it.world.grant_of(it.alice, &abandoned.grants[0]);
    assert_eq!(ended.state, GrantState::Revoked);
    assert_eq!(it.running_loans(it.alice, Direction::Given), 2);
    assert!(
        receipt(&mut it.world, it.alice, kept.person)
            .order
            .is_some()
    );
}

#[test]
fn her_history_does_not_say_that_she_took_back_a_loan_that_her_node_ended() {
    let mut it = WebShop::new(100_008);
    let abandoned = it.tap();
    let shipped = it.order(HOME);
    it.label(&shipped).unwrap();
    it.world.run_for(MINUTE);
    it.world.revoke(it.alice, &shipped.grants[0]);

    let history = ListEntries {
        peer: None,
        since: None,
        page: full_page(),
    };
    let entries = it.world.run_ok(it.alice, history).items;
    let ending_of = |order: &OwnCheckInView| {
        let mut of_loan = entries
            .iter()
            .filter(|entry| entry.grant.as_ref() == order.grants.first());
        let ending = of_loan.find(|entry| entry.kind == "Revoked");
        ending.unwrap().summary.0
    };
    assert_eq!(ending_of(&abandoned), "log-order-ended");
    assert_eq!(ending_of(&shipped), "log-revoked");
}

#[test]
fn terms_that_the_shop_has_yet_to_sign_stop_an_order_and_leave_nothing_behind() {
    let mut it = WebShop::new(100_009);
    let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();
    let strict = CheckIn {
        terms: CheckInTerms::Named("SD-BASE-DP".to_owned()),
        ..tap(&seen)
    };
    let peer = "shop".to_owned();
    let refusal = it.world.try_run(it.alice, strict).err();
    assert_eq!(refusal, Some(Refusal::CheckoutTermsUnsigned { peer }));

    it.world.run_for(MINUTE);
    for node in [it.alice, it.shop] {
        assert!(it.world.run_ok(node, command::Peers {}).is_empty());
    }
}

#[test]
fn only_the_file_of_the_verified_domain_makes_a_checkout_and_names_its_page() {
    let mut it = WebShop::new(100_010);
    let other = it.world.run_ok(it.shop, checkout_code()).text;
    let counter = add_code(&mut it.world, it.shop, checkout_code().ask).text;
    it.world.run_for(MINUTE);
    let (site, listed) = published_checkout(&it.code);
    let link = format!(
        "web+allod:{}&checkout={STATE}&page=https://evil.example/",
        it.code
    );

    let seen = it
        .world
        .scan_with_file(it.alice, &link, site, Some(&listed));
    let back = seen.unwrap().checkout.unwrap().way_back(&[]);
    assert_eq!(back.unwrap(), format!("{}#allod={STATE}", listed.page));

    let on_page = |page: &str| ListedCheckout {
        page: page.to_owned(),
        ..listed.clone()
    };
    let counter_link = format!("{counter}&checkout={STATE}");
    for (text, site, listed) in [
        (&link, site, None),
        (&it.code, site, None),
        (&link, SiteKey::Unknown, Some(listed.clone())),
        (&link, site, Some(on_page("https://evil.example/"))),
        (&link, site, Some(on_page("http://shop.example/"))),
        (&link, site, Some(published_checkout(&other).1)),
        (&counter_link, site, Some(published_checkout(&counter).1)),
    ] {
        let seen = it
            .world
            .scan_with_file(it.alice, text, site, listed.as_ref());
        assert_eq!(
            seen.err(),
            Some(Refusal::CheckoutUnverified {}),
            "{listed:?}"
        );
    }
}

#[test]
fn after_a_restore_of_either_side_a_code_gives_the_right_label_or_none() {
    for restores_shop in [false, true] {
        let mut it = WebShop::new(100_011);
        let early = it.order(HOME);
        it.world.run_for(MINUTE);
        let restored = if restores_shop { it.shop } else { it.alice };
        let saved = backup(&it.world, restored);
        let late = it.order(MUM);

        it.world.stop_and_restore(restored, saved);
        it.world.run_for(10 * MINUTE);
        for (order, right) in [
            (early, "Alice, 8 rue Haute"),
            (late, "Mum, 18 Weaver Street"),
        ] {
            assert!(it.label(&order).is_none_or(|label| label == right));
        }
    }
}

#[test]
fn two_hundred_orders_fit_and_her_lists_have_only_the_latest_that_ended() {
    let mut it = WebShop::new(100_012);
    for _ in 0..200 {
        let order = it.order(HOME);
        it.world.revoke(it.alice, &order.grants[0]);
    }
    let open = it.order(MUM);
    it.world.run_for(MINUTE);

    assert_eq!(it.label(&open).unwrap(), "Mum, 18 Weaver Street");
    assert_eq!(it.world.grants(it.alice, Direction::Given).len(), 1 + 3);
    assert!(it.world.asks(it.alice).is_empty());
    for node in [it.alice, it.shop] {
        assert!(it.world.run_ok(node, command::LimitsReached {}).is_empty());
    }
}

#[test]
fn an_order_is_lent_on_exactly_her_terms_or_refused() {
    let mut it = WebShop::new(113_011);
    let try_tap = |it: &mut WebShop, mode, days, address: &str| {
        let seen = it.world.scan_checkout(it.alice, &it.code).unwrap();
        let chosen = CheckIn {
            mode: Some(mode),
            until: Some(it.world.wall_clock(it.alice).after(DAY * days)),
            address: Some(address.parse().unwrap()),
            ..tap(&seen)
        };
        it.world.try_run(it.alice, chosen)
    };
    for (mode, days, address, refusal) in [
        (Mode::Reference, 30, MUM, Refusal::OrderMode {}),
        (Mode::Reference, 30, HOME, Refusal::OrderMode {}),
        (Mode::Follow, 91, HOME, Refusal::OrderTooLong { days: 90 }),
    ] {
        assert_eq!(try_tap(&mut it, mode, days, address).err(), Some(refusal));
    }

    let tapped = try_tap(&mut it, Mode::Once, 10, HOME).unwrap();
    it.world.run_for(ORDER_PATIENCE / 3);
    let order = it.world.run_ok(it.alice, take_parcel_code(&tapped));
    it.world.run_ok(it.alice, set_address(HOME, PARIS));
    it.world.run_for(MINUTE);
    assert_eq!(it.label(&order).unwrap(), "Alice, 8 rue Haute");
}

#[test]
fn removing_a_saved_address_ends_its_order_whole_and_no_other() {
    let mut it = WebShop::new(113_012);
    let gift = it.order(MUM);
    let own = it.order(HOME);
    assert_eq!(it.label(&gift).unwrap(), "Mum, 18 Weaver Street");

    it.world.remove(it.alice, MUM);
    it.world.run_for(MINUTE);
    assert_eq!(
        it.world.grant_of(it.alice, &gift.grants[0]).state,
        GrantState::Revoked
    );
    assert_eq!(it.label(&gift), None);
    assert_eq!(it.label(&own).unwrap(), "Alice, 8 rue Haute");
}

#[test]
fn taking_one_order_back_names_it_and_the_one_that_goes_on() {
    let mut it = WebShop::new(113_013);
    let orders = [it.order(HOME), it.order(HOME)];
    let [first, second] = orders
        .each_ref()
        .map(|it| it.order.as_ref().unwrap().code.to_string());

    let revoked = it.world.revoke(it.alice, &orders[0].grants[0]);
    assert_eq!(revoked.revoked[0].order, Some(first));
    assert_eq!(revoked.open_orders, [second]);
}
