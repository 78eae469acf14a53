//! A shop turns the parcel code of an order into a label, and no other order or reader gets it.

use std::time::Duration;

use allod_protocol::{
    exchanges::rules::{AddRule, Rule},
    model::{parcel_code::ParcelCode, path::Selector, postal, purpose::Purpose, refusal::Refusal},
    peer::{case::Case, domain::ManageDomain},
    sharing::{ask::Ask, grant::Grant, parcels::FindOrderers, recipients::RecipientsTask},
    step::command::{
        self, AskState, IfOtherOrder, Parcel, ParcelOutcome, ParcelView, Recipient, Usage,
    },
};
use allod_sim::{World, network::NodeId, scanning::checkout_code};

use super::{
    postal_addresses::{BRISTOL, LYON, set_address},
    restore::backup,
};

const NAME: &str = "contact/me/name";
const STREET: &str = "contact/me/street";
const HOME: &str = "8 rue Haute";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

struct WebShop {
    world: World,
    shop: NodeId,
    ana: NodeId,
    /// The text of its checkout code.
    checkout: String,
}

impl WebShop {
    /// It gives name and address to DPD and puts them on invoices. Ana lives in Lyon.
    fn opens(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let shop = world.company("shop");
        let ana = world.person_behind_nat("ana");
        world.add_relay(shop, "one");
        world.set(ana, NAME, "Ana Roux");
        world.run_ok(ana, set_address("contact/me", LYON));

        for name in ["DPD", Recipient::INVOICE] {
            let recipient = Recipient::new(name.into(), "some.example".into(), name_and_address());
            let delivery = Purpose::parse("delivery").unwrap();
            world.run_ok(shop, RecipientsTask::Add(delivery, recipient));
        }
        world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
        let checkout = world.run_ok(shop, checkout_code()).text;
        world.settle();
        Self {
            world,
            shop,
            ana,
            checkout,
        }
    }

    /// She checks out, to her home or to a saved address, and gets the order's parcel code.
    fn orders(&mut self, address: &str) -> ParcelCode {
        let check_in = self.world.order(self.ana, &self.checkout, Some(address));
        self.wait();
        check_in.order.unwrap().code
    }

    fn wait(&mut self) {
        self.world.run_for(10 * MINUTE);
    }

    fn her_grants(&mut self) -> Vec<Grant> {
        self.world
            .inspect(self.ana, |tx| Grant::load_all(tx).unwrap())
    }

    fn her_parcels(&mut self) -> Vec<Parcel> {
        let grants = self.her_grants().into_iter();
        grants.filter_map(|grant| grant.parcel).collect()
    }

    /// The asks for orders that wait for her.
    fn her_asks(&mut self) -> Vec<Ask> {
        let mut asks = self
            .world
            .inspect(self.ana, |tx| Ask::load_all(tx).unwrap());
        asks.retain(|ask| ask.state == AskState::Open);
        asks
    }

    fn read(
        &mut self,
        code: ParcelCode,
        order: &str,
        recipient: Option<&str>,
    ) -> Result<ParcelView, &'static str> {
        self.read_or(code, order, IfOtherOrder::Ask, recipient)
    }

    /// Gives the code the number `order` in place of a `mistyped` one. Returns why that is refused.
    fn correct(&mut self, code: ParcelCode, mistyped: &str, order: &str) -> Option<&'static str> {
        let correction = IfOtherOrder::Correct(mistyped.to_owned());
        self.read_or(code, order, correction, None).err()
    }

    fn read_or(
        &mut self,
        code: ParcelCode,
        order: &str,
        if_other: IfOtherOrder,
        recipient: Option<&str>,
    ) -> Result<ParcelView, &'static str> {
        let read = command::ReadParcel {
            code,
            order: order.to_owned(),
            if_other,
            recipient: recipient.map(str::to_owned),
        };
        let outcome = self.world.try_run(self.shop, read);
        self.wait();
        match outcome.as_ref().map_err(Refusal::id)? {
            ParcelOutcome::Label(view) => Ok((**view).clone()),
            ParcelOutcome::Asked => Err("asked"),
        }
    }

    /// The street on the order's label, or else why there is none.
    fn street(&mut self, code: ParcelCode, order: &str) -> String {
        match self.read(code, order, None) {
            Ok(view) => field(&view, "street"),
            Err(why) => why.to_owned(),
        }
    }

    fn says_yes(&mut self) {
        let ask = self.her_asks().remove(0).shown_id.to_string();
        self.world.answer_ask(self.ana, &ask, &[]);
        self.wait();
    }

    fn says_no(&mut self) {
        let ask = self.her_asks().remove(0).shown_id.to_string();
        let decline = command::DeclineAsk { ask, reason: None };
        self.world.run_ok(self.ana, decline);
        self.wait();
    }

    fn takes_back_all(&mut self) {
        for grant in self.her_grants() {
            if grant.ended.is_none() {
                let grant = grant.shown_id.to_string();
                self.world.run_ok(self.ana, command::RevokeGrant { grant });
            }
        }
        self.wait();
    }
}

fn name_and_address() -> Vec<Selector> {
    [vec![NAME.parse().unwrap()], postal::own_selectors()].concat()
}

fn field(view: &ParcelView, name: &str) -> String {
    let (_, fields) = &view.loan.records[0];
    let found = fields.iter().find(|(field, _)| field.as_str() == name);
    found.unwrap().1.to_string()
}

#[test]
fn a_code_gives_its_label_and_she_learns_the_order_and_who_got_it() {
    let mut web = WebShop::opens(100_400);
    let code = web.orders("contact/me");
    assert_eq!(
        web.read(code, "7", Some("UPS")),
        Err("parcel-recipient-not-named")
    );
    assert_eq!(web.her_parcels()[0].order, None);

    let label = web.read(code, "#1042", Some("DPD")).unwrap();
    assert_eq!(
        [field(&label, "name"), field(&label, "street")],
        ["Ana Roux", HOME]
    );
    assert!(!label.has_moved);
    let told = web.her_grants().remove(0);
    let parcel = told.parcel.unwrap();
    assert_eq!(parcel.order.as_deref(), Some("1042"));
    assert!(parcel.is_labelled);
    assert!(!told.recipients[0].passed.is_empty());

    // A second print is no news to her, and an invoice is.
    web.read(code, "1042", Some("DPD")).unwrap();
    assert_eq!(web.her_grants()[0].uses, told.uses);
    web.read(code, "1042", Some(Recipient::INVOICE)).unwrap();
    assert!(!web.her_grants()[0].recipients[1].passed.is_empty());

    let unknown = ParcelCode::derive(&[0; 32], told.id);
    assert_eq!(web.street(unknown, "1042"), "parcel-unknown");
}

#[test]
fn a_thief_who_orders_with_her_code_gets_nothing_and_she_is_asked_once() {
    let mut web = WebShop::opens(100_401);
    let code = web.orders("contact/me");
    assert_eq!(web.street(code, "1042"), HOME);
    web.world.stop(web.shop);
    web.world.start(web.shop);

    for _ in 0..2 {
        assert_eq!(
            web.read(code, "666", Some(Recipient::INVOICE)),
            Err("asked")
        );
    }
    let asks = web.her_asks();
    assert_eq!(
        Vec::from_iter(asks.iter().map(|ask| ask.order.as_deref())),
        [Some("666")]
    );

    web.says_no();
    assert_eq!(web.street(code, "666"), "parcel-declined");
    assert!(web.her_asks().is_empty());
    assert_eq!(web.street(code, "1042"), HOME);

    let more = ["667", "668", "669"].map(|order| web.street(code, order));
    assert_eq!(more, ["asked", "asked", "parcel-overused"]);
    assert_eq!(web.her_asks().len(), 2);
}

#[test]
fn no_rule_lends_for_an_order_that_may_be_a_thiefs() {
    let mut web = WebShop::opens(100_402);
    let code = web.orders("contact/me");
    web.street(code, "1042");

    // What she has lent by hand, her rule lends again.
    let asked = Vec::from_iter(name_and_address().iter().map(Selector::text));
    let asked = Vec::from_iter(asked.iter().map(String::as_str));
    web.world.ask(web.shop, web.ana, &asked, &[]);
    web.wait();
    web.says_yes();
    let rule = Rule {
        lends: true,
        peer: Some("shop".to_owned()),
        ..Rule::default()
    };
    web.world.run_ok(web.ana, AddRule(rule));

    assert_eq!(web.street(code, "666"), "asked");
    assert_eq!(web.street(code, "666"), "asked");
}

#[test]
fn her_yes_is_a_loan_for_that_order_alone() {
    let mut web = WebShop::opens(100_403);
    let code = web.orders("contact/me");
    web.street(code, "1042");
    assert_eq!(web.street(code, "1043"), "asked");
    web.says_yes();

    let second = web.read(code, "1043", Some(Recipient::INVOICE)).unwrap();
    assert_eq!(field(&second, "street"), HOME);
    assert_ne!(second.code, code);
    let invoiced = web
        .her_parcels()
        .into_iter()
        .find(|it| it.code == second.code);
    assert!(!invoiced.unwrap().is_labelled, "an invoice is no label");
    assert_eq!(web.street(second.code, "666"), "asked");

    web.takes_back_all();
    assert_eq!(web.street(code, "1043"), "parcel-gone");
}

#[test]
fn after_the_end_of_its_loan_an_order_needs_her_yes() {
    for (seed, end) in (100_404..).zip(["taken back", "given back", "run out"]) {
        let mut web = WebShop::opens(seed);
        let code = web.orders("contact/me");
        web.street(code, "1042");
        match end {
            "taken back" => web.takes_back_all(),
            "given back" => {
                for _ in 0..2 {
                    web.world.run_ok(web.shop, command::GiveBackParcel { code });
                }
                web.wait();
            }
            _ => web.world.run_for(31 * DAY),
        }
        assert!(web.her_grants()[0].is_dropped(), "{end}");

        assert_eq!(web.street(code, "1042"), "asked", "{end}");
        web.says_yes();
        assert_eq!(web.street(code, "1042"), HOME, "{end}");

        web.world.run_ok(web.shop, command::GiveBackParcel { code });
        web.wait();
        assert!(web.her_grants().iter().all(Grant::is_dropped), "{end}");
    }
}

#[test]
fn a_second_yes_goes_where_the_order_went_and_she_chooses_if_that_is_unknown() {
    let mut web = WebShop::opens(100_409);
    web.world
        .run_ok(web.ana, set_address("address/mum", BRISTOL));
    web.world.set(web.ana, "address/mum/recipient", "Mum");
    let home = web.orders("contact/me");
    let gift = web.orders("address/mum");
    web.street(gift, "2");
    web.takes_back_all();

    assert_eq!(web.street(gift, "2"), "asked");
    web.says_yes();
    assert_eq!(field(&web.read(gift, "2", None).unwrap(), "name"), "Mum");

    assert_eq!(web.street(home, "1"), "asked");
    let yes = command::AnswerAsk {
        ask: web.her_asks().remove(0).shown_id.to_string(),
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    };
    let refused = web.world.try_run(web.ana, yes).err();
    assert_eq!(refused.map(|it| it.id()), Some("order-needs-address"));
}

#[test]
fn each_order_has_its_own_address_and_a_move_changes_only_the_one_to_her_home() {
    let mut web = WebShop::opens(100_410);
    web.world
        .run_ok(web.ana, set_address("address/mum", BRISTOL));
    web.world.set(web.ana, "address/mum/recipient", "Mum");
    let home = web.orders("contact/me");
    let gift = web.orders("address/mum");
    assert_eq!(web.street(home, "1"), HOME);

    let nantes = "3 quai Neuf|||44000|Nantes||FR";
    web.world.run_ok(web.ana, set_address("contact/me", nantes));
    web.wait();
    let moved = web.read(home, "1", None).unwrap();
    assert_eq!(field(&moved, "street"), "3 quai Neuf");
    assert!(moved.has_moved);

    let same = web.read(gift, "2", None).unwrap();
    assert_eq!(
        [field(&same, "name"), field(&same, "street")],
        ["Mum", "18 Weaver Street"]
    );
    assert!(!same.has_moved);
}

#[test]
fn her_restore_does_not_put_the_address_that_she_left_on_a_label() {
    let mut web = WebShop::opens(100_414);
    let code = web.orders("contact/me");
    let saved = backup(&web.world, web.ana);
    let nantes = "3 quai Neuf|||44000|Nantes||FR";
    web.world.run_ok(web.ana, set_address("contact/me", nantes));
    web.wait();
    assert_eq!(web.street(code, "1"), "3 quai Neuf");

    web.world.stop_and_restore(web.ana, saved);
    web.world.settle();
    web.world.resume(web.ana, web.shop);
    web.wait();
    assert_eq!(web.street(code, "1"), "asked");
}

#[test]
fn giving_a_code_back_leaves_the_loan_of_another_order_that_used_it() {
    let mut web = WebShop::opens(100_415);
    let code = web.orders("contact/me");
    web.street(code, "1");
    web.street(code, "2");
    web.says_yes();
    assert_eq!(web.street(code, "2"), HOME);

    web.world.run_ok(web.shop, command::GiveBackParcel { code });
    assert_eq!(web.street(code, "2"), HOME);
}

#[test]
fn a_move_while_the_shop_sleeps_is_shown_too() {
    let mut web = WebShop::opens(100_411);
    web.world.stop(web.shop);
    let code = web.orders("contact/me");
    web.world
        .run_ok(web.ana, set_address("contact/me", BRISTOL));
    web.wait();
    web.world.start(web.shop);
    web.wait();

    let label = web.read(code, "1", None).unwrap();
    assert_eq!(field(&label, "street"), "18 Weaver Street");
    assert!(label.has_moved);
}

#[test]
fn only_its_parcel_code_reads_the_loan_of_an_order() {
    let mut web = WebShop::opens(100_412);
    web.orders("contact/me");
    let peer = web.world.run_ok(web.shop, command::Peers {}).remove(0);

    let to_carrier = Usage::Passed {
        to: "DPD".to_owned(),
        reason: String::new(),
    };
    for usage in [Usage::Retained, Usage::Indexed, to_carrier] {
        let read = command::ReadPerson {
            person: peer.id,
            purposes: None,
            grant: None,
            usage,
        };
        let view = web.world.try_run(web.shop, read);
        assert!(!view.is_ok_and(|view| !view.grants.is_empty()));
    }

    // The second read would come from the cache.
    for _ in 0..2 {
        let get = command::Get {
            paths: vec![STREET.parse().unwrap()],
            from: Some(peer.peer.clone()),
            why: command::ReadContext::default(),
        };
        assert_eq!(
            web.world.try_run(web.shop, get).unwrap_err().id(),
            "no-grant"
        );
    }
}

#[test]
fn a_restored_shop_does_not_take_a_used_code_for_a_new_one() {
    let mut web = WebShop::opens(100_413);
    let labelled = web.orders("contact/me");
    let open = web.orders("contact/me");
    web.street(labelled, "1");
    let saved = backup(&web.world, web.shop);
    let later = web.orders("contact/me");
    web.street(open, "2");
    web.street(later, "3");

    web.world.stop_and_restore(web.shop, saved);
    assert_eq!(web.street(labelled, "1"), "parcel-not-heard");
    web.world.settle();

    assert_eq!(web.street(labelled, "1"), HOME);
    for code in [labelled, open, later] {
        assert_eq!(web.street(code, "666"), "asked");
    }
}

#[test]
fn staff_correct_a_mistyped_number_and_she_is_not_asked() {
    let mut web = WebShop::opens(114_001);
    let code = web.orders("contact/me");
    assert_eq!(web.street(code, "1024"), HOME);

    let compared = web.read_or(code, "1042", IfOtherOrder::Refuse, None);
    assert_eq!(compared, Err("parcel-other-order"));
    assert_eq!(
        web.correct(code, "999", "1042"),
        Some("parcel-never-served")
    );
    assert_eq!(web.correct(code, "#1024", "1042"), None);
    assert_eq!(web.correct(code, "1024", "1042"), None);
    assert!(web.her_asks().is_empty());
    assert_eq!(web.her_parcels()[0].order.as_deref(), Some("1042"));

    for (search, count) in [("1024", 0), ("#1042", 1), (&code.to_string(), 1)] {
        let found = web.world.run_ok(web.shop, FindOrderers(search.to_owned()));
        assert_eq!(found.len(), count, "{search}");
    }
    assert_eq!(web.street(code, "1024"), "asked");
}

#[test]
fn a_correction_withdraws_an_open_question_and_never_overrules_her() {
    let mut web = WebShop::opens(114_002);
    let code = web.orders("contact/me");
    web.street(code, "1024");
    assert_eq!(web.street(code, "666"), "asked");
    web.says_no();
    assert_eq!(web.correct(code, "1024", "666"), Some("parcel-declined"));

    assert_eq!(web.street(code, "1042"), "asked");
    assert_eq!(web.correct(code, "1024", "1042"), None);
    assert!(web.her_asks().is_empty());
    assert_eq!(web.street(code, "1042"), HOME);

    web.takes_back_all();
    assert_eq!(web.correct(code, "1042", "7"), Some("asked"));
}

#[test]
fn an_order_lends_her_phone_number_only_for_the_carrier_that_gets_it() {
    let mut web = WebShop::opens(114_003);
    web.world
        .set(web.ana, "contact/me/phone", "+33 6 39 98 12 34");
    let mut gets = name_and_address();
    gets.push("contact/me/phone".parse().unwrap());
    let dhl = Recipient::new("DHL".into(), "dhl.example".into(), gets);
    let delivery = Purpose::parse("delivery").unwrap();
    web.world
        .run_ok(web.shop, RecipientsTask::Add(delivery, dhl));
    web.wait();

    let code = web.orders("contact/me");
    let label = web.read(code, "1", Some("DHL")).unwrap();
    assert_eq!(field(&label, "phone"), "+33 6 39 98 12 34");
    let (_, fields) = &web.read(code, "1", Some("DPD")).unwrap().loan.records[0];
    assert!(fields.iter().all(|(name, _)| name.as_str() != "phone"));
}
