//! Tests that standing rules answer asks unattended, and never lend more than the person did.
//!
//! Domain proofs and breaches decide whether a rule may answer.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::{
        breach::{self, NOTICES_MAX, NotifyBreach},
        rights::{Right, SendRequest},
        rules::{AddRule, GetFlags, ListLendable, ListRules, Rule},
    },
    model::{purpose::Purpose, refusal::Refusal},
    peer::domain::{CheckResult, ManageDomain, NextCheck, RecordCheck, State},
    sharing::terms::{Propose, sets::SetsTask},
    step::command::{self, AskState, Direction, Mode, NodeKind},
    wire::notice::Notice,
};
use allod_sim::{
    World, malicious_peer::MaliciousPeer, network::NodeId, node::Reach, scenario::GrantOptions,
};

use super::restore::backup;

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const IBAN: &str = "account/main/iban";
const COLUMN: &str = "order/*/total";
const HOUR: Duration = Duration::from_secs(3_600);

struct Night {
    world: World,
    alice: NodeId,
    shop: NodeId,
}

impl Night {
    /// Alice lent the shop three things for an hour, which is over, and has a rule for it.
    fn falls(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let (alice, shop) = world.paired("alice", "shop");
        for path in [CITY, PHONE, IBAN] {
            world.set(alice, path, "Lyon");
        }

        world.grant_on(
            alice,
            shop,
            [CITY, IBAN, COLUMN],
            GrantOptions {
                until: Some(HOUR),
                ..GrantOptions::default()
            },
        );

        world
            .try_run(
                alice,
                AddRule(Rule {
                    lends: true,
                    peer: Some("shop".to_owned()),
                    ..Rule::default()
                }),
            )
            .unwrap();
        world.run_for(2 * HOUR);
        Self { world, alice, shop }
    }

    fn asks_on(&mut self, who: NodeId, selectors: &[&str], purpose: &str, mode: Mode) -> AskState {
        let terms = GrantOptions {
            mode,
            ..GrantOptions::default()
        };
        let mut lending = self
            .world
            .grant_command(who, self.alice, selectors, &terms)
            .lending;
        lending.purpose = Purpose::parse(purpose).unwrap();

        self.world.run_ok(
            who,
            command::Ask {
                lending,
                optional: Vec::new(),
                reason: None,
                benefit: None,
                lease: None,
            },
        );
        self.world.run_for(Duration::from_secs(10));

        let [ours, theirs] = [self.alice, who].map(|node| {
            self.world
                .asks(node)
                .into_iter()
                .max_by_key(|ask| ask.at)
                .unwrap()
        });
        assert_eq!((ours.ask, ours.state), (theirs.ask, theirs.state));
        ours.state
    }

    fn asks(&mut self, who: NodeId, selectors: &[&str]) -> AskState {
        self.asks_on(who, selectors, "delivery", Mode::Follow)
    }

    fn lends_again(&mut self) -> bool {
        self.asks(self.shop, &[CITY]) == AskState::Granted
    }

    fn proves(&mut self, task: ManageDomain) {
        self.world.try_run(self.shop, task).unwrap();
        self.world.settle();
    }

    fn finds(&mut self, found: CheckResult) -> State {
        let check = self
            .world
            .try_run(self.alice, NextCheck(None))
            .unwrap()
            .unwrap();
        self.world
            .try_run(self.alice, RecordCheck(check, found, Default::default()))
            .unwrap();
        self.world.peer(self.alice, self.shop).domain.unwrap().state
    }
}

fn leak(selector: &str) -> NotifyBreach {
    NotifyBreach {
        selectors: vec![selector.parse().unwrap()],
        text: "A disk was stolen.".to_owned(),
        ..NotifyBreach::default()
    }
}

#[test]
fn a_rule_does_not_lend_under_other_terms_than_the_person_did() {
    let mut night = Night::falls(22);
    let terms = "SD-BASE-DP".to_owned();
    let until = Some(night.world.wall_clock(night.alice).after(HOUR));
    night
        .world
        .try_run(night.shop, SetsTask::Accept(vec![terms.clone()]))
        .unwrap();
    night
        .world
        .try_run(
            night.alice,
            Propose {
                peer: "shop".into(),
                terms,
                until,
            },
        )
        .unwrap();

    night.world.grant_on(
        night.alice,
        night.shop,
        [CITY],
        GrantOptions {
            until: Some(HOUR / 4),
            ..GrantOptions::default()
        },
    );
    night.world.run_for(HOUR / 2);
    assert!(night.lends_again());
    night.world.run_for(HOUR);
    assert!(!night.lends_again(), "the agreement is over");
}

#[test]
fn a_rule_lends_the_address_of_its_precedent_and_never_falls_back_to_her_home() {
    let mut night = Night::falls(94);
    let alice = night.alice;
    let shop = night.shop;
    let world = &mut night.world;
    world.set(alice, "address/office/city", "Brest");
    super::postal_addresses::lend_address(
        world,
        alice,
        shop,
        &[CITY],
        Mode::Follow,
        "address/office",
    );
    let mut other = world.grant_command(alice, shop, &[CITY], &GrantOptions::default());
    other.lending.purpose = Purpose::parse("IdentityVerification").unwrap();
    other.address = Some("contact/me".parse().unwrap());
    world.run_ok(alice, other);
    world.run_for(HOUR);

    assert!(night.lends_again());
    let given = night.world.stored_grants(alice, Direction::Given);
    let by_rule = given.iter().max_by_key(|grant| grant.not_before).unwrap();
    assert_eq!(by_rule.address_record().to_string(), "address/office");

    night.world.remove(alice, "address/office");
    assert!(!night.lends_again());
}

#[test]
fn an_impostor_with_the_right_name_and_purpose_gets_nothing_at_night() {
    let mut night = Night::falls(1);
    let alice = night.alice;
    let shop = night.shop;
    let impostor = night.world.company("impostor");
    night.world.pair(alice, impostor);
    // It even had the same thing once, so only the rule's binding stands in its way.
    night.world.grant_on(
        alice,
        impostor,
        [CITY],
        GrantOptions {
            until: Some(HOUR),
            ..GrantOptions::default()
        },
    );
    for (old, new) in [("shop", "old shop"), ("impostor", "shop")] {
        night.world.run_ok(
            alice,
            command::Rename {
                old: old.to_owned(),
                new: new.to_owned(),
            },
        );
    }
    night.world.run_for(2 * HOUR);
    night.world.set(alice, CITY, "Nantes");
    assert_eq!(night.asks(impostor, &[CITY]), AskState::Open);
    assert!(night.world.read(impostor, alice, CITY).is_err());
    assert!(night.lends_again());
    assert_eq!(night.world.text(shop, alice, CITY), "Nantes");

    night.world.run_for(HOUR);
    assert!(
        night.world.read(shop, alice, CITY).is_err(),
        "it is lent for no longer than by hand"
    );
    let (_, deeds) = night.world.try_run(alice, ListRules).unwrap();
    assert_eq!(
        Vec::from_iter(
            deeds
                .iter()
                .map(|deed| (&*deed.peer, deed.unreviewed.is_some()))
        ),
        [("old shop", true)]
    );
}

#[test]
fn the_first_companies_by_name_that_were_lent_to_and_have_no_rule_are_offered_for_one() {
    let Night {
        mut world, alice, ..
    } = Night::falls(1);
    for name in ["tailor", "baker", "grocer", "florist"] {
        let company = world.company(name);
        world.pair(alice, company);
        if name != "florist" {
            world.grant(alice, company, [CITY]);
        }
    }

    let mut offered = |limit| {
        let companies = world.try_run(alice, ListLendable { limit }).unwrap();
        Vec::from_iter(companies.into_iter().map(|(name, _)| name))
    };
    assert_eq!(offered(2), ["baker", "grocer"]);
    assert_eq!(offered(9), ["baker", "grocer", "tailor"]);
}

#[test]
fn a_rule_lends_nothing_new_or_delicate_and_in_no_other_way() {
    let mut night = Night::falls(2);
    let alice = night.alice;
    let shop = night.shop;
    for more in [PHONE, IBAN, COLUMN] {
        assert_eq!(night.asks(shop, &[CITY, more]), AskState::Open, "{more}");
    }
    assert_eq!(
        night.asks_on(shop, &[CITY], "marketing", Mode::Follow),
        AskState::Open
    );
    assert_eq!(
        night.asks_on(shop, &[CITY], "delivery", Mode::Once),
        AskState::Open
    );

    for (optional, state) in [(PHONE, AskState::Open), (IBAN, AskState::Partly)] {
        let id = night.world.ask(shop, alice, &[CITY], &[optional]);
        night.world.settle();
        assert!(
            night
                .world
                .asks(alice)
                .iter()
                .any(|ask| ask.ask == id && ask.state == state),
            "{optional}"
        );
    }
    assert_eq!(
        (0..12).filter(|_| night.lends_again()).count(),
        8,
        "ten loans a day are the most"
    );
}

#[test]
fn after_a_doubt_the_person_must_lend_by_hand_again() {
    let doubts: [fn(&mut Night); 5] = [
        |night| {
            let request = SendRequest {
                peer: "shop".to_owned(),
                right: Right::Erase,
                paths: Vec::new(),
                text: String::new(),
            };
            night.world.try_run(night.alice, request).unwrap();
        },
        |night| drop(night.world.revoke_fields(night.alice, night.shop, &[CITY])),
        |night| drop(night.world.try_run(night.shop, leak(IBAN))),
        |night| {
            let copy = backup(&night.world, night.alice);
            night.world.stop_and_restore(night.alice, copy);
            night.world.run_for(HOUR / 4);
            night.world.resume(night.alice, night.shop);
            night.world.settle();
        },
        |night| {
            for domain in ["shop.example", "thief.example"] {
                night.proves(ManageDomain::Prove(domain.to_owned()));
                assert_eq!(night.finds(CheckResult::Named), State::Proven);
            }
        },
    ];
    for (seed, doubt) in (10..).zip(doubts) {
        let mut night = Night::falls(seed);
        assert!(night.lends_again());
        doubt(&mut night);
        assert!(!night.lends_again(), "{seed}");
        night.world.grant(night.alice, night.shop, [CITY]);
        assert!(night.lends_again(), "{seed}");
    }
}

#[test]
fn a_silent_domain_stops_nothing_and_a_lost_proof_stops_the_rule() {
    let mut night = Night::falls(3);
    let prove = |name: &str| ManageDomain::Prove(name.to_owned());
    assert_eq!(
        night.world.try_run(night.alice, prove("alice.example")),
        Err(Refusal::OnlyCompaniesProve {})
    );

    for name in [
        "localhost",
        "203.0.113.7",
        "shop.example:8443",
        "shop.example/x",
        "a..example",
    ] {
        assert!(
            night.world.try_run(night.shop, prove(name)).is_err(),
            "{name}"
        );
    }

    night.proves(prove("shop.example"));
    for (found, state, lends) in [
        (CheckResult::NotNamed, State::Denied, false),
        (CheckResult::Named, State::Proven, true),
        (CheckResult::NoAnswer, State::Stale, true),
        (CheckResult::NotNamed, State::Gone, false),
        (CheckResult::NoAnswer, State::Gone, false),
        (CheckResult::Named, State::Proven, true),
    ] {
        assert_eq!((night.finds(found), night.lends_again()), (state, lends));
    }

    let wait = |night: &mut Night| {
        night
            .world
            .try_run(night.alice, NextCheck(None))
            .unwrap()
            .unwrap()
            .wait
    };
    assert!((143 * HOUR..168 * HOUR).contains(&wait(&mut night)));

    night.proves(ManageDomain::Remove);
    assert!(
        !night.lends_again(),
        "hiding the proof does not help a thief"
    );

    night.proves(prove("shop.example"));
    for _ in 0..8 {
        assert_eq!(
            night.finds(CheckResult::NoAnswer),
            State::Gone,
            "a new key inherits nothing"
        );
    }

    night.proves(prove("victim.example"));
    assert!(
        !wait(&mut night).is_zero(),
        "a peer cannot make us call host after host"
    );
}

#[test]
fn on_a_full_disk_a_domain_is_still_checked_and_no_other_task_writes() {
    let mut night = Night::falls(3);
    night.proves(ManageDomain::Prove("shop.example".to_owned()));
    night.world.fill_disk(night.alice);
    let rule = Rule {
        subjects: vec!["contact/*".to_owned()],
        ..Rule::default()
    };
    assert_eq!(
        night.world.try_run(night.alice, AddRule(rule)).unwrap_err(),
        Refusal::DiskFull {}
    );
    assert_eq!(night.finds(CheckResult::Named), State::Proven);
}

#[test]
fn a_refusal_wins_and_no_rule_answers_an_assistant() {
    let mut night = Night::falls(4);
    let alice = night.alice;
    let shop = night.shop;
    let agent = night.world.node("agent", NodeKind::Agent, Reach::Anyone);
    night.world.pair(alice, agent);
    let refuse = |thing: &str| {
        AddRule(Rule {
            subjects: vec![thing.to_owned()],
            ..Rule::default()
        })
    };
    night.world.try_run(alice, refuse("contact/*")).unwrap();
    assert_eq!(night.asks(shop, &["contact/zoe/name"]), AskState::Declined);
    assert!(night.lends_again());

    night.world.try_run(alice, refuse("phone")).unwrap();
    assert_eq!(
        night.asks(shop, &["contact/me/phone_2"]),
        AskState::Declined
    );

    night.world.try_run(alice, refuse(CITY)).unwrap();
    assert_eq!(
        [shop, agent].map(|who| night.asks(who, &[CITY])),
        [AskState::Declined, AskState::Open]
    );

    let named = night.world.try_run(
        alice,
        AddRule(Rule {
            peer: Some("agent".to_owned()),
            ..Rule::default()
        }),
    );
    assert!(matches!(named, Err(Refusal::NoRuleForAgent { .. })));
}

#[test]
fn a_withdrawn_ask_gets_nothing_and_makes_nothing_familiar() {
    let Night {
        mut world,
        alice,
        shop,
    } = Night::falls(5);
    world.stop(alice);
    for selector in [CITY, PHONE] {
        let ask = world.ask(shop, alice, &[selector], &[]);
        world.run_ok(shop, command::WithdrawAsk { ask });
    }

    let ask = world.ask(shop, alice, &[CITY, PHONE, IBAN], &[]);
    world.start(alice);
    world.run_for(HOUR / 4);
    assert_eq!(world.grants(alice, Direction::Given).len(), 1);

    let flags = world.try_run(alice, GetFlags(ask)).unwrap();
    assert_eq!(
        [flags.beyond_purpose, flags.beyond_before],
        [IBAN, PHONE].map(|one| vec![one.parse().unwrap()])
    );
}

#[test]
fn a_breach_notice_on_its_way_outlives_a_restore_of_either_side() {
    for is_shop_restored in [true, false] {
        let Night {
            mut world,
            alice,
            shop,
        } = Night::falls(7);
        world.run_ok(shop, leak(IBAN));
        world.settle();
        let read = world.run_ok(alice, breach::ListBreaches).remove(0);
        world.run_ok(alice, breach::MarkBreachDone(read.id));

        let her_backup = backup(&world, alice);
        world.stop(alice);
        world.run_ok(shop, leak(CITY));
        if is_shop_restored {
            let its_backup = backup(&world, shop);
            world.stop_and_restore(shop, its_backup);
            world.start(alice);
        } else {
            world.stop_and_restore(alice, her_backup);
        }
        world.run_for(HOUR);
        if is_shop_restored {
            world.settle();
        }

        // The notice that she had read does not come again.
        let views = world.run_ok(alice, breach::ListBreaches);
        let listed = Vec::from_iter(views.iter().map(|view| {
            let (_, selector) = &view.breach.affected[0];
            (selector.text(), view.breach.is_done)
        }));
        let expected = [(CITY.to_owned(), false), (IBAN.to_owned(), true)];
        assert_eq!(listed, expected, "{is_shop_restored}");
    }
}

#[test]
fn a_breach_reaches_those_whom_it_touches_and_names_only_their_loans() {
    let Night {
        mut world,
        alice,
        shop,
    } = Night::falls(6);
    let ben = world.person("ben");
    let bank = world.company("bank");
    world.pair(ben, shop);
    world.pair(alice, bank);
    world.set(ben, CITY, "Brest");
    world.grant(ben, shop, [CITY]);
    world.grant(alice, bank, [PHONE]);
    let since = Some(world.wall_clock(shop));
    world.forget(ben, shop);
    world.settle();
    for _ in 0..2 {
        assert_eq!(
            world
                .try_run(
                    shop,
                    NotifyBreach {
                        since,
                        ..leak(CITY)
                    }
                )
                .unwrap()
                .0,
            ["ben"]
        );
        assert_eq!(
            world.try_run(shop, leak("account/*/iban")).unwrap().0,
            ["alice"]
        );
    }
    world.run_for(HOUR / 4);
    let touched = |world: &mut World, node| {
        let views = world.try_run(node, breach::ListBreaches).unwrap();
        Vec::from_iter(
            views
                .iter()
                .flat_map(|view| &view.breach.affected)
                .map(|(_, selector)| selector.text()),
        )
    };
    assert_eq!(
        [alice, ben].map(|node| touched(&mut world, node)),
        [[IBAN], [CITY]]
    );

    let named = [bank, shop].map(|holder| (world.stored_grants(holder, Direction::Held)[0].id, 0));
    let mut evil = MaliciousPeer::take_over(&mut world, bank, alice);
    for number in 0..=NOTICES_MAX {
        let notice = Notice::Breach {
            touched: named.to_vec(),
            since: None,
            text: number.to_string(),
        };
        evil.append_and_send(&mut world, &Body::Notice(notice), None);
    }
    assert_eq!(
        touched(&mut world, alice),
        [vec![PHONE; NOTICES_MAX], vec![IBAN]].concat()
    );
}
