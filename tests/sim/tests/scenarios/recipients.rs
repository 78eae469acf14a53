//! Tests that a recipient gets only what a loan names it for, and that each handing over reaches
//! the lender.

use std::time::Duration;

use allod_protocol::{
    exchanges::{
        offers, quote_requests,
        rules::{AddRule, Rule},
    },
    model::{purpose::Purpose, refusal::Refusal, relay::Category},
    peer::case::Case,
    sharing::{
        agreement,
        ask::Ask,
        ask_everybody::CountPage,
        grant::hex,
        recipients::RecipientsTask,
        terms::{
            Propose, Reply, Response,
            receipt::{IssueReceipt, statement},
        },
    },
    step::command::{self, AskState, Mode, PairingAsk, ReadPeople, Recipient, Usage},
};
use allod_sim::{World, malicious_peer::MaliciousPeer, network::NodeId, offer_fixtures};

use super::{
    quote_requests::{choice, found},
    restore::backup,
};

const NAME: &str = "contact/me/name";
const STREET: &str = "contact/me/street";
const EMAIL: &str = "contact/me/email";
const ALL: [&str; 3] = [NAME, STREET, EMAIL];
const MINUTE: Duration = Duration::from_secs(60);

fn delivery() -> Purpose {
    Purpose::parse("DeliveryOfGoods").unwrap()
}

struct Wine {
    world: World,
    ana: NodeId,
    shop: NodeId,
}

impl Wine {
    /// The shop gives name and street to DPD.
    fn opens(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let (ana, shop) = world.paired("ana", "shop");
        for path in ALL {
            world.set(ana, path, "hers");
        }
        let mut wine = Self { world, ana, shop };
        wine.adds("DPD", "dpd.example", &[NAME, STREET]).unwrap();
        wine
    }

    fn adds(&mut self, name: &str, site: &str, gets: &[&str]) -> Result<(), &'static str> {
        let new = Recipient::new(
            name.into(),
            site.into(),
            gets.iter().map(|one| one.parse().unwrap()).collect(),
        );
        self.world
            .try_run(self.shop, RecipientsTask::Add(delivery(), new))
            .map(drop)
            .map_err(|refusal| refusal.id())
    }

    fn asks(&mut self) -> String {
        let ask = self
            .world
            .ask(self.shop, self.ana, &[EMAIL], &[NAME, STREET]);
        self.world.settle();
        ask
    }

    fn lends(&mut self, only: &[&str]) -> String {
        let ask = self.asks();
        let grant = self.world.answer_ask(self.ana, &ask, only);
        self.world.settle();
        grant
    }

    /// The names of the fields that are handed over.
    fn passes(&mut self, to: &str) -> Vec<String> {
        let people = vec![self.world.peer(self.shop, self.ana).id];
        let usage = Usage::Passed {
            to: to.into(),
            reason: "parcel 7".into(),
        };
        let read = match self.world.try_run(
            self.shop,
            ReadPeople {
                people,
                purposes: None,
                usage,
            },
        ) {
            Err(Refusal::RecipientNotNamed { .. }) => return Vec::new(),
            other => other.unwrap(),
        };

        let records = read
            .into_iter()
            .flat_map(|person| person.grants)
            .flat_map(|loan| loan.records);
        let fields = Vec::from_iter(
            records
                .flat_map(|record| record.1)
                .map(|field| field.0.to_string()),
        );
        assert!(!fields.is_empty());
        fields
    }
}

#[test]
fn a_recipient_gets_its_own_fields_of_running_loans_and_no_others() {
    let mut wine = Wine::opens(53_601);
    wine.world.grant(wine.ana, wine.shop, ALL);
    wine.world.settle();
    assert!(
        wine.passes("DPD").is_empty(),
        "a loan without a request allows nobody"
    );
    let grant = wine.lends(&[]);
    assert_eq!(
        wine.world.grant_of(wine.shop, &grant).agreement,
        hex(&agreement::with_recipients_hash())
    );
    wine.world.grant(wine.ana, wine.shop, ALL);
    wine.adds("Poste", "poste.example", &[NAME]).unwrap();
    wine.adds("DPD", "dpd.example", &ALL).unwrap();
    wine.world.settle();
    assert_eq!(wine.passes("DPD"), ["name", "street"]);
    assert!(wine.passes("Poste").is_empty());
    wine.adds("DPD", "other.example", &ALL).unwrap();
    assert!(
        wine.passes("DPD").is_empty(),
        "the name stands for somebody else"
    );
    wine.adds("DPD", "dpd.example", &ALL).unwrap();

    wine.world.settle();
    let revoked = wine.world.revoke_fields(wine.ana, wine.shop, &[STREET]);
    assert_eq!(revoked.recipients[0].passed, [STREET.parse().unwrap()]);
    assert_eq!(wine.passes("DPD"), ["name"]);
    wine.world.revoke(wine.ana, &grant);
    assert!(wine.passes("DPD").is_empty());
}

#[test]
fn only_what_she_lends_is_named_and_only_until_its_end() {
    let mut wine = Wine::opens(53_602);
    let grant = wine.lends(&[EMAIL]);
    assert_eq!(
        wine.world.grant_of(wine.shop, &grant).agreement,
        hex(&agreement::built_in_hash())
    );
    assert!(wine.passes("DPD").is_empty());

    let ask = wine.asks();
    let until = Some(wine.world.wall_clock(wine.ana).after(10 * MINUTE));
    let only = vec![STREET.parse().unwrap()];
    wine.world.run_ok(
        wine.ana,
        command::AnswerAsk {
            ask,
            only,
            until,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        },
    );
    wine.world.settle();
    assert_eq!(wine.passes("DPD"), ["street"]);

    wine.world.stop(wine.ana);
    wine.world.run_for(10 * MINUTE);
    assert!(wine.passes("DPD").is_empty());
}

#[test]
fn a_lender_whose_program_skips_the_extra_allows_nobody() {
    let mut wine = Wine::opens(53_603);
    let ask = wine.asks();
    MaliciousPeer::take_over(&mut wine.world, wine.ana, wine.shop).edit_home(
        &mut wine.world,
        |tx, shop| {
            Ask {
                recipients: Vec::new(),
                ..Ask::load_all_with(tx, shop.id).unwrap().remove(0)
            }
            .save(tx);
        },
    );
    wine.world.start(wine.ana);
    wine.world.answer_ask(wine.ana, &ask, &[]);
    wine.world.run_for(5 * MINUTE);
    assert_eq!(wine.world.text(wine.shop, wine.ana, NAME), "hers");
    assert!(wine.passes("DPD").is_empty());
}

#[test]
fn what_left_is_reported_after_a_crash_though_she_was_away() {
    let mut wine = Wine::opens(53_604);
    let grant = wine.lends(&[]);
    wine.world.stop(wine.ana);
    assert_eq!(wine.passes("DPD").len(), 2);

    wine.world.crash(wine.shop);
    wine.world.start(wine.shop);
    wine.world.start(wine.ana);
    wine.world.run_for(5 * MINUTE);
    let used = wine.world.reported_uses(wine.ana, wine.shop);
    let said = Vec::from_iter(
        used.iter()
            .map(|one| (one.path.as_str(), one.passed_to.as_deref())),
    );
    assert_eq!(said, [(NAME, Some("DPD")), (STREET, Some("DPD"))]);
    assert!(
        wine.world.grant_of(wine.ana, &grant).recipients[0]
            .passed_at
            .is_some()
    );
}

#[test]
fn a_handover_that_crosses_her_disconnecting_is_shown_to_her() {
    let mut wine = Wine::opens(53_690);
    let grant = wine.lends(&[]);
    wine.world.stop(wine.ana);
    wine.world.run_for(MINUTE);
    assert_eq!(wine.passes("DPD").len(), 2);
    wine.world.stop(wine.shop);
    wine.world.start(wine.ana);
    wine.world.run_ok(
        wine.ana,
        command::Forget {
            peer: "shop".into(),
        },
    );
    wine.world.start(wine.shop);
    wine.world.run_for(10 * MINUTE);

    assert!(
        wine.world.grant_of(wine.ana, &grant).recipients[0]
            .passed_at
            .is_some()
    );
    assert_eq!(wine.world.reported_uses(wine.ana, wine.shop).len(), 2);
    assert!(
        wine.world.network.links.is_empty(),
        "nothing is left to exchange"
    );
}

#[test]
fn a_read_in_the_moment_before_she_disconnects_is_reported() {
    let mut wine = Wine::opens(53_691);
    wine.lends(&[]);
    wine.world.text(wine.shop, wine.ana, EMAIL);
    wine.world.run_ok(
        wine.ana,
        command::Forget {
            peer: "shop".into(),
        },
    );
    wine.world.run_for(10 * MINUTE);

    let used = wine.world.reported_uses(wine.ana, wine.shop);
    assert_eq!(
        Vec::from_iter(used.iter().map(|one| (one.path.as_str(), one.count))),
        [(EMAIL, 1)]
    );
    assert!(
        wine.world.network.links.is_empty(),
        "nothing is left to exchange"
    );
}

#[test]
fn a_restored_shop_gets_the_recipients_with_the_loan_that_it_lost() {
    let mut wine = Wine::opens(53_605);
    let before = backup(&wine.world, wine.shop);
    wine.lends(&[]);
    wine.world.stop_and_restore(wine.shop, before);
    wine.world.run_for(5 * MINUTE);
    let held = wine.world.grants(wine.shop, command::Direction::Held);
    assert_eq!(held[0].recipients[0].name, "DPD");
}

#[test]
fn no_rule_lends_to_a_recipient_that_she_never_accepted() {
    let mut wine = Wine::opens(53_606);
    wine.lends(&[]);
    wine.world.run_ok(
        wine.ana,
        AddRule(Rule {
            lends: true,
            peer: Some("shop".to_owned()),
            ..Rule::default()
        }),
    );

    let mut answer_after = |name, site, gets: &[&str]| {
        wine.adds(name, site, gets).unwrap();
        let ask = wine.world.ask(wine.shop, wine.ana, &ALL, &[]);
        wine.world.settle();
        wine.world
            .asks(wine.ana)
            .into_iter()
            .find(|one| one.ask == ask)
            .unwrap()
            .state
    };
    assert_eq!(answer_after("DPD", "dpd.example", &ALL), AskState::Open);
    assert_eq!(
        answer_after("DPD", "other.example", &[NAME]),
        AskState::Open
    );
    assert_eq!(
        answer_after("DPD", "dpd.example", &[NAME]),
        AskState::Granted
    );
    assert_eq!(
        answer_after("Poste", "poste.example", &[NAME]),
        AskState::Open
    );
}

#[test]
fn both_sign_the_recipients_of_a_loan_under_signed_terms() {
    let mut wine = Wine::opens(53_607);
    let terms = Propose {
        peer: "shop".into(),
        terms: "SD-BASE-DP".into(),
        until: None,
    };
    let id = wine
        .world
        .run_ok(wine.ana, terms)
        .proposal
        .shown_id
        .to_full_string();
    wine.world.run_ok(
        wine.shop,
        Reply {
            id,
            response: Response::Accept,
        },
    );
    let grant = wine.lends(&[]);

    for node in [wine.ana, wine.shop] {
        let receipt = wine.world.run_ok(node, IssueReceipt(grant.clone()));
        assert!(receipt.signatures.iter().all(Option::is_some));
        assert!(
            statement(&receipt.grant, &receipt.recipients)
                .ends_with("\nrecipient dpd.example 1,2 DPD")
        );
    }
}

#[test]
fn everybody_is_asked_again_for_a_new_recipient() {
    let mut wine = Wine::opens(53_608);
    wine.lends(&[]);
    let question = PairingAsk {
        required: vec![NAME.parse().unwrap()],
        optional: Vec::new(),
        purpose: delivery(),
        reason: None,
        benefit: None,
        until: None,
        duration: None,
        mode: Mode::Follow,
        terms: None,
    };

    let count = CountPage {
        question,
        tally: Default::default(),
        after: None,
    };
    assert_eq!(wine.world.run_ok(wine.shop, count.clone()).0.asked, 0);
    wine.adds("Poste", "poste.example", &[NAME]).unwrap();
    assert_eq!(wine.world.run_ok(wine.shop, count).0.asked, 1);
}

#[test]
fn a_chosen_offer_is_followed_by_a_request_that_names_the_recipient() {
    let mut wine = Wine::opens(53_609);
    let until = wine.world.wall_clock(wine.shop).after(600 * MINUTE);
    wine.world.run_ok(
        wine.shop,
        offers::PublishOffer(offer_fixtures::offer("Case", &[NAME, EMAIL], until)),
    );
    wine.world.run_ok(
        wine.ana,
        quote_requests::Follow {
            peer: "shop".to_owned(),
            categories: vec![Category::Energy],
        },
    );
    let quote_request = wine
        .world
        .run_ok(wine.ana, offer_fixtures::quote_request(None))
        .id;
    let offer = found(&mut wine.world, wine.ana, quote_request)[0].id;
    wine.world.run_ok(wine.ana, choice(quote_request, offer));
    wine.world.settle();
    assert!(wine.passes("DPD").is_empty());

    let ask = wine.world.asks(wine.ana).remove(0).ask;
    wine.world.answer_ask(wine.ana, &ask, &[]);
    wine.world.settle();
    assert_eq!(wine.passes("DPD"), ["name"]);
}

#[test]
fn the_list_of_recipients_has_limits() {
    let mut wine = Wine::opens(53_610);
    assert_eq!(
        wine.adds(&"x".repeat(65), "a.example", &[NAME]),
        Err("recipient-bad-name")
    );

    for name in ["two\nlines", "\u{202e}DPD", " "] {
        assert_eq!(
            wine.adds(name, "a.example", &[NAME]),
            Err("recipient-bad-name")
        );
    }
    assert_eq!(
        wine.adds("A", "https://a.example", &[NAME]),
        Err("recipient-bad-site")
    );
    assert_eq!(
        wine.adds("A", "a.example", &[NAME; 33]),
        Err("recipient-bad-selection")
    );

    (1..8).for_each(|number| {
        wine.adds(&number.to_string(), "a.example", &[NAME])
            .unwrap()
    });
    assert_eq!(
        wine.adds("A", "a.example", &[NAME]),
        Err("recipient-too-many")
    );
    wine.lends(&[]);
    assert_eq!(wine.passes("7"), ["name"]);
}
