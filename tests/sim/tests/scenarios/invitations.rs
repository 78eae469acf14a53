//! A company's invitations: thousands at once, each with a customer number and an ask.

use std::time::Duration;

use allod_crypto::{BundleSecrets, Invitation, pairing::Scanner};
use allod_protocol::{
    model::{
        codec::Coded, id::InvitationId, limits::COMPANY_INVITATIONS_MAX, purpose::Purpose,
        refusal::Refusal,
    },
    peer::naming::{SetAccount, SetCustomer},
    step::{
        command::{self, Invite, Mode, PairingAsk, PairingStage, WordsComparison},
        effect::Channel,
    },
    wire::pair::{PairAnswer, PairRequest},
};
use allod_sim::{World, network::NodeId, rng::TestRng};

const HOUR: Duration = Duration::from_secs(3_600);

pub fn asking(selector: &str) -> Box<PairingAsk> {
    Box::new(PairingAsk {
        required: vec![selector.parse().unwrap()],
        optional: Vec::new(),
        purpose: Purpose::parse("delivery").unwrap(),
        reason: None,
        benefit: None,
        until: None,
        duration: None,
        mode: Mode::Follow,
        terms: None,
    })
}

fn invite(customer: &str, ask: Option<Box<PairingAsk>>) -> Invite {
    Invite {
        lifetime: HOUR,
        account: Some("alice@example.org".to_owned()),
        customer: Some(customer.to_owned()),
        ask,
    }
}

fn agree(id: InvitationId, account: &str) -> command::AgreeToAccount {
    command::AgreeToAccount {
        id,
        account: account.to_owned(),
    }
}

#[test]
fn no_connection_is_made_to_an_account_that_she_has_not_called_hers() {
    let mut world = World::seeded(30_191);
    let (alice, shop) = world.paired("alice", "shop");
    let (_, text, _) = world.run_ok(shop, invite("K-7", None));
    let petname = Some("shop again".to_owned());
    let id = world.run_ok(alice, command::Accept { text, petname }).id;
    let confirm = || command::Confirm {
        id,
        words: WordsComparison::Same,
    };

    for agreed in [None, Some("eve@example.org")] {
        if let Some(account) = agreed {
            world.run_ok(alice, agree(id, account));
        }
        let refused = world.try_run(alice, confirm());
        assert!(matches!(
            refused,
            Err(Refusal::PairingAccountNotAgreed { .. })
        ));
    }

    world.run_ok(alice, agree(id, "alice@example.org"));
    assert_eq!(world.run_ok(alice, confirm()).stage, PairingStage::Waiting);
}

#[test]
fn an_invitation_keeps_its_customer_and_its_ask_over_every_restart() {
    let mut world = World::seeded(30_100);
    let shop = world.company("shop");
    let alice = world.person("alice");
    let restart = |world: &mut World| {
        world.crash(shop);
        world.start(shop);
    };
    let ask = Box::new(PairingAsk {
        terms: Some("SD-BASE-DP".to_owned()),
        duration: Some(24 * HOUR),
        ..*asking("contact/me/city")
    });
    let (id, text, _) = world.run_ok(shop, invite("K-7", Some(ask)));
    restart(&mut world);
    let awaited = world.submit(
        shop,
        command::AwaitPairing {
            id,
            seen: PairingStage::Open,
        },
    );
    let scanned = world.accept_invitation(alice, &text);
    assert_eq!(
        (&scanned.customer, scanned.account.as_deref()),
        (&None, Some("alice@example.org")),
        "the number is never sent"
    );
    let allod_sim::world::CommandResult::Answer(Ok((shown, _))) = world.wait_for(awaited) else {
        panic!("it is known")
    };
    assert_eq!(
        (&shown.words, shown.customer.as_deref()),
        (&scanned.words, Some("K-7"))
    );

    world.run_ok(
        shop,
        command::Confirm {
            id,
            words: WordsComparison::Same,
        },
    );
    world.settle();
    assert!(world.asks(shop).is_empty(), "she has not confirmed");
    restart(&mut world);
    world.run_ok(alice, agree(scanned.id, "alice@example.org"));
    world.run_ok(
        alice,
        command::Confirm {
            id: scanned.id,
            words: WordsComparison::Same,
        },
    );
    world.run_for(Duration::from_secs(400));
    restart(&mut world);
    world.run_for(Duration::from_secs(400));

    let asks = world.asks(alice);
    assert_eq!(asks.len(), 1, "{asks:?}");
    assert_eq!(
        (asks[0].terms.as_deref(), asks[0].until.is_some()),
        (Some("SD-BASE-DP"), true)
    );
    let shown = world.pairing(shop, id, PairingStage::Waiting);
    let numbered = world.run_ok(shop, command::Peer { name: "K-7".into() });
    assert_eq!(
        (shown.stage, shown.person),
        (PairingStage::Paired, Some(numbered.id))
    );
}

#[test]
fn an_invitation_with_a_bad_ask_or_number_is_not_made() {
    let mut world = World::seeded(30_101);
    let shop = world.company("shop");
    let alice = world.person("alice");
    let city = || *asking("contact/me/city");
    let soon = world.wall_clock(shop).after(HOUR / 2);
    for ask in [
        PairingAsk {
            until: Some(soon),
            ..city()
        },
        PairingAsk {
            required: Vec::new(),
            ..city()
        },
        PairingAsk {
            mode: Mode::Give,
            ..city()
        },
        PairingAsk {
            terms: Some("unheard-of".to_owned()),
            ..city()
        },
    ] {
        assert!(
            world
                .try_run(shop, invite("K-7", Some(Box::new(ask.clone()))))
                .is_err(),
            "{ask:?}"
        );
    }
    assert!(matches!(
        world.try_run(shop, invite("everybody", None)),
        Err(Refusal::BadAccount { .. })
    ));
    assert_eq!(
        world.try_run(alice, invite("K-7", None)),
        Err(Refusal::OnlyCompaniesHaveAccounts {})
    );
    assert!(world.run_ok(shop, command::Invitations {}).is_empty());
}

/// The rows that a node reads while something happens.
fn rows_read(world: &mut World, node: NodeId, work: impl FnOnce(&mut World)) -> usize {
    world.settle();
    let before = world.nodes[node.0].disk.rows_read();
    work(world);
    world.settle();
    world.nodes[node.0].disk.rows_read() - before
}

#[test]
fn a_pairing_reads_no_more_among_ten_thousand_invitations_and_an_older_scanner_is_still_found() {
    let mut world = World::seeded(30_102);
    let shop = world.company("shop");
    let alice = world.person("alice");
    let bob = world.person("bob");
    let (_, oldest, _) = world.run_ok(shop, invite("first", None));
    let among_few = rows_read(&mut world, shop, |world| world.pair(shop, alice));
    for number in 2..COMPANY_INVITATIONS_MAX {
        world.submit(shop, invite(&number.to_string(), None));
    }
    let among_many = rows_read(&mut world, shop, |world| world.pair(shop, bob));
    assert!(
        among_many < among_few * 3 / 2,
        "{among_few} rows, and then {among_many}"
    );
    let (_, newest, _) = world.run_ok(shop, invite("last", None));
    let full = Refusal::TooManyOpen {
        most: COMPANY_INVITATIONS_MAX as u64,
    };
    assert_eq!(world.try_run(shop, invite("one more", None)), Err(full));

    let mut rng = TestRng::stream(30_102, "scanners");
    let mut is_begun = |world: &mut World, text: &str| {
        let invitation = Invitation::parse(text).unwrap();
        let (_, noise) =
            Scanner::start(&invitation, BundleSecrets::generate(&mut rng), &mut rng).unwrap();
        let link = world.link_from_stranger(shop);
        let answer = world.request_from_outside(
            shop,
            link,
            Channel::Pair,
            PairRequest::First {
                name: invitation.name(),
                noise,
            }
            .encode(),
        );
        matches!(
            answer.map(|bytes| PairAnswer::decode(&bytes)),
            Some(Ok(PairAnswer::Second { .. }))
        )
    };
    assert!(is_begun(&mut world, &oldest));
    let for_junk = rows_read(&mut world, shop, |world| {
        for _ in 0..40 {
            world.inject(
                shop,
                Channel::Pair,
                PairRequest::First {
                    name: [7; 16],
                    noise: vec![7; 80],
                }
                .encode(),
            );
        }
    });
    assert!(for_junk < COMPANY_INVITATIONS_MAX / 10, "{for_junk} rows");
    assert!(is_begun(&mut world, &newest));
}

#[test]
fn no_account_or_customer_number_has_look_alike_letters() {
    const DISGUISED: &str = "\u{41a}-7";

    let mut world = World::seeded(30_190);
    let (alice, shop) = world.paired("alice", "shop");
    let peer = world.name_at(shop, alice);
    let disguised = || Some(DISGUISED.to_owned());
    let with_account = Invite {
        account: disguised(),
        ..invite("K-7", None)
    };
    let set_account = SetAccount {
        peer: peer.clone().into(),
        account: disguised(),
    };
    let set_number = SetCustomer {
        peer: peer.into(),
        customer: disguised(),
    };

    for refusal in [
        world.try_run(shop, with_account).err(),
        world.try_run(shop, invite(DISGUISED, None)).err(),
        world.try_run(shop, set_account).err(),
        world.try_run(shop, set_number).err(),
    ] {
        assert!(matches!(refusal, Some(Refusal::LookAlikeLabel { .. })));
    }
}
