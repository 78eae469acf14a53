//! Quote requests to strangers, sealed quotes, and the pairing that a choice begins. The tests
//! carry the posts by hand.

use std::time::Duration;

use allod_crypto::Invitation;
use allod_protocol::{
    exchanges::{
        offers::{self, RecordPostResult, Target},
        quote_requests::{
            self, BlockedDomains, DealFailure, DealState, MailboxState, QuoteRequestState,
            RelayReport,
        },
    },
    model::{
        refusal::Refusal,
        relay::{Area, Category, Proxy, QuoteRequestId},
    },
    peer::{
        domain::ManageDomain,
        relationship::Relationship,
        relays::{self, ManageRelays, Relay},
    },
    sharing::terms::sets::SetsTask,
    step::{
        command::{
            self, ChoiceStatus, ChooseOffer, ChosenOffer, Direction, NodeKind, PeerState,
            TakeChoice,
        },
        table::Table,
    },
    wire::{
        offer::Offer,
        post::{Choice, Post, QuoteRequest, SignedOffer},
    },
};
use allod_sim::{World, network::NodeId, node::Reach, offer_fixtures, relay::url, rng::TestRng};

use super::quote_requests::{DAY, NAME, choice, deal, found, has_seen, offer};

const MINUTE: Duration = Duration::from_secs(60);

fn sell_at(world: &mut World, shop: NodeId, relay: &str) {
    let areas = Area::parse("FR").into_iter().collect();
    world.run_ok(
        shop,
        ManageRelays::Add(Relay {
            url: url(relay),
            proxy: None,
            sells: vec![Category::Energy],
            areas,
        }),
    );
}

fn seller(world: &mut World, name: &str) -> NodeId {
    let shop = world.node(name, NodeKind::Company, Reach::Private);
    world.nodes[shop.0].disk.record_all_writes();
    world.run_ok(shop, ManageDomain::Prove(format!("{name}.example")));
    world.run_ok(shop, SetsTask::Accept(vec!["SD-BASE-DP".to_owned()]));
    sell_at(world, shop, "two");
    shop
}

/// A person with a published quote request, and that quote request as a board shows it.
fn buyer(world: &mut World, name: &str) -> (NodeId, QuoteRequestId, QuoteRequest) {
    let person = world.person_at_home(name, &["one", "suppliers"]);
    world.set(person, NAME, "Anastasia");
    let quote_request = world
        .run_ok(person, offer_fixtures::quote_request(Some("SD-BASE-DP")))
        .id;
    let publish = quote_requests::PublishQuoteRequest {
        quote_request: quote_request.into(),
        tells: Vec::new(),
        says: String::new(),
        relays: vec![url("one")],
    };
    assert_eq!(
        world.run_ok(person, publish).state,
        QuoteRequestState::Queued
    );

    let [own] = &world.run_ok(person, quote_requests::ListRelayWork).0[..] else {
        panic!("one relay has it")
    };

    world.run_ok(person, RelayReport::Posted(quote_request, url("one")));
    let Ok(Post::QuoteRequest(posted)) = Post::decode(&own.post) else {
        panic!("a quote request")
    };
    assert_eq!(
        (own.state, posted.inbox.mailboxes[0].name),
        (MailboxState::ToPost, own.secret.name())
    );
    (person, quote_request, posted)
}

/// What a seller has to post, which the relays then store.
fn posts(world: &mut World, shop: NodeId) -> Vec<(Target, Vec<u8>)> {
    let (postings, _) = world.run_ok(shop, offers::ListPostings(None));
    postings
        .iter()
        .for_each(|posting| world.run_ok(shop, RecordPostResult::Stored(posting.clone())));
    postings
        .into_iter()
        .map(|posting| (posting.to, posting.post))
        .collect()
}

fn quote(world: &mut World, shop: NodeId, quote_request: &QuoteRequest) -> Vec<u8> {
    world.run_ok(
        shop,
        offers::QuoteBoard {
            quote_request: quote_request.clone(),
            offer: offer(world, shop, "Quote"),
        },
    );
    let (to, post) = posts(world, shop).remove(0);
    assert_eq!(to, Target::Mailbox(quote_request.inbox.mailboxes[0].name));
    post
}

fn standing(world: &mut World, shop: NodeId) -> Box<SignedOffer> {
    world.run_ok(shop, offers::PublishOffer(offer(world, shop, "Flat")));
    let Ok(Post::Offer(signed)) = Post::decode(&posts(world, shop)[0].1) else {
        panic!("an offer")
    };
    signed
}

fn take(
    world: &mut World,
    person: NodeId,
    quote_request: QuoteRequestId,
    posts: &[Vec<u8>],
) -> usize {
    world.run_ok(
        person,
        quote_requests::StoreQuotes {
            quote_request,
            relay: url("one"),
            posts: posts.to_vec(),
            cursor: Some("7".into()),
        },
    )
}

/// Her newest choice, which the seller's relay then stores.
fn choice_post(world: &mut World, person: NodeId) -> Option<Vec<u8>> {
    let one = world
        .run_ok(person, quote_requests::ListRelayWork)
        .1
        .pop()?;
    world.run_ok(
        person,
        RelayReport::ChoicePosted(one.quote_request, one.relay.url, Post::id(&one.post)),
    );
    Some(one.post)
}

fn choosing(quote_request: QuoteRequestId, signed: &SignedOffer) -> ChooseOffer {
    ChooseOffer {
        offer: ChosenOffer::Board(Box::new(signed.clone())),
        ..choice(quote_request, signed.id())
    }
}

fn choose_standing(
    world: &mut World,
    person: NodeId,
    quote_request: QuoteRequestId,
    signed: &SignedOffer,
) -> bool {
    world.run_ok(person, choosing(quote_request, signed))
}

fn deliver(world: &mut World, shop: NodeId, post: &[u8]) -> ChoiceStatus {
    world.run_ok(
        shop,
        TakeChoice {
            post: post.to_vec(),
        },
    );
    world.run_for(Duration::from_secs(45));
    world.run_ok(
        shop,
        TakeChoice {
            post: post.to_vec(),
        },
    )
}

#[test]
fn a_chosen_stranger_connects_unattended_and_a_loser_learns_nothing() {
    let mut world = World::seeded(31_100);
    let (ana, quote_request, posted) = buyer(&mut world, "anastasia");
    let [volt, watt] = ["volt", "watt"].map(|name| seller(&mut world, name));
    world.pair(volt, ana);
    world.run_for(MINUTE);
    let before = world.peer(volt, ana).their_sequence;
    let quotes = [volt, watt].map(|shop| quote(&mut world, shop, &posted));
    assert_eq!(
        (
            take(&mut world, ana, quote_request, &quotes),
            take(&mut world, ana, quote_request, &quotes)
        ),
        (2, 0)
    );
    let is_watts =
        |one: &&quote_requests::OfferView| format!("{:?}", one.origin).contains("watt.example");
    let picked = found(&mut world, ana, quote_request)
        .iter()
        .find(is_watts)
        .unwrap()
        .id;
    assert!(!world.run_ok(ana, choice(quote_request, picked)));
    let post = choice_post(&mut world, ana).unwrap();
    world.crash(ana);
    world.start(ana);
    assert_eq!(deliver(&mut world, volt, &post), ChoiceStatus::Refused);
    assert_ne!(deliver(&mut world, watt, &post), ChoiceStatus::Waiting);
    assert_eq!(world.text(watt, ana, NAME), "Anastasia");
    assert!(matches!(
        deal(&mut world, ana, quote_request),
        DealState::Lent(_)
    ));
    assert_eq!(
        world.run_ok(watt, offers::ListQuotesFor(vec![posted.id()]))[0][0]
            .chosen_by
            .len(),
        1
    );

    let hers = world.run_ok(
        ana,
        command::Peer {
            name: "watt.example".into(),
        },
    );
    let theirs = world.peer(watt, ana);
    assert_eq!(
        hers.peer, "watt.example",
        "the seller does not pick its own name"
    );
    assert!(
        hers.by_code && theirs.by_code && hers.words == theirs.words,
        "nobody compared the words"
    );
    let addresses = world.inspect(watt, |tx| {
        Relationship::load(tx, theirs.id).unwrap().addresses()
    });
    assert_eq!(addresses, [""; 0], "her private address is never dialled");
    assert_eq!(world.peer(volt, ana).their_sequence, before);
    assert!(
        !has_seen(&world, volt, "Anastasia") && !has_seen(&world, watt, offer_fixtures::OWN_TEXT)
    );

    world.crash(ana);
    world.start(ana);
    let (mailboxes, choices) = world.run_ok(ana, quote_requests::ListRelayWork);
    assert_eq!(
        (mailboxes[0].state, choices.len()),
        (MailboxState::ToClose, 0)
    );
    world.run_ok(ana, RelayReport::Closed(quote_request, url("one")));
    assert!(
        world
            .run_ok(ana, quote_requests::ListRelayWork)
            .0
            .is_empty()
    );
}

#[test]
fn a_quote_request_keeps_only_genuine_quotes_for_itself_and_three_of_a_domain() {
    let mut world = World::seeded(31_101);
    let (ana, quote_request, posted) = buyer(&mut world, "ana");
    let (_, _, his) = buyer(&mut world, "bob");
    let [volt, watt] = ["volt", "watt"].map(|name| seller(&mut world, name));
    let mut flipped = quote(&mut world, watt, &posted);
    flipped[2_000] ^= 1;
    let anothers = quote(&mut world, watt, &his);
    let blocked = quote(&mut world, watt, &posted);
    assert_eq!(
        take(
            &mut world,
            ana,
            quote_request,
            &[flipped, anothers, vec![1, 0, 9]]
        ),
        0
    );
    world.run_ok(ana, BlockedDomains::Add("watt.example".to_owned()));
    assert_eq!(take(&mut world, ana, quote_request, &[blocked]), 0);

    let copy = super::restore::backup(&world, volt);
    let mut quotes = [(); 3].map(|()| quote(&mut world, volt, &posted)).to_vec();
    let fourth = offers::QuoteBoard {
        quote_request: posted.clone(),
        offer: offer(&world, volt, "Quote"),
    };
    assert_eq!(
        world.try_run(volt, fourth).err(),
        Some(Refusal::TooManyQuotes { most: 3 })
    );
    world.stop_and_restore(volt, copy);
    quotes.push(quote(&mut world, volt, &posted));
    assert_eq!(take(&mut world, ana, quote_request, &quotes), 3);
    assert_eq!(
        world.run_ok(ana, quote_requests::ListRelayWork).0[0]
            .cursor
            .as_deref(),
        Some("7")
    );
    world.run_ok(ana, RelayReport::Lost(quote_request, url("one")));
    let again = world.run_ok(ana, quote_requests::ListRelayWork).0.remove(0);
    assert_eq!(
        (again.state, again.cursor, again.post),
        (
            MailboxState::ToPost,
            None,
            Post::QuoteRequest(posted).encode()
        )
    );
}

#[test]
fn a_scanner_without_the_offers_domain_key_never_gets_her_profile() {
    let mut world = World::seeded(31_102);
    let (ana, quote_request, _) = buyer(&mut world, "anastasia");
    let volt = seller(&mut world, "volt");
    let signed = standing(&mut world, volt);
    let genuine = super::restore::backup(&world, volt);
    choose_standing(&mut world, ana, quote_request, &signed);

    // It can open the choice, and has no domain at first, then the same one with another key.
    for change in [
        ManageDomain::Remove,
        ManageDomain::Prove("volt.example".to_owned()),
    ] {
        world.run_ok(volt, change);
        let post = choice_post(&mut world, ana).expect("a used invitation is replaced");
        assert_eq!(deliver(&mut world, volt, &post), ChoiceStatus::Refused);
        world.run_for(3 * MINUTE);
        assert!(!has_seen(&world, volt, "anastasia") && world.rows(ana, Table::Relationships) == 0);
    }

    world.stop_and_restore(volt, genuine);
    let post = choice_post(&mut world, ana).unwrap();
    assert_eq!(deliver(&mut world, volt, &post), ChoiceStatus::Connected);
    assert_eq!(world.text(volt, ana, NAME), "Anastasia");
}

#[test]
fn a_choice_is_renewed_hourly_waits_for_a_sleeper_and_reuses_a_relationship() {
    let mut world = World::seeded(31_103);
    let (ana, quote_request, _) = buyer(&mut world, "ana");
    let volt = seller(&mut world, "volt");
    let signed = standing(&mut world, volt);
    choose_standing(&mut world, ana, quote_request, &signed);
    let first = choice_post(&mut world, ana).unwrap();
    world.run_for(59 * MINUTE);
    assert_eq!(choice_post(&mut world, ana), None);
    world.run_for(2 * MINUTE);
    let second = choice_post(&mut world, ana).unwrap();
    assert_eq!(deliver(&mut world, volt, &first), ChoiceStatus::Refused);
    world.stop(ana);
    assert_eq!(deliver(&mut world, volt, &second), ChoiceStatus::Waiting);
    world.run_for(MINUTE);
    world.start(ana);
    assert_eq!(deliver(&mut world, volt, &second), ChoiceStatus::Connected);
    world.crash(volt);
    world.start(volt);
    // She closes the mailbox once she has noticed that the link through it is down.
    world.run_for(MINUTE);
    assert_eq!(
        deliver(&mut world, volt, &second),
        ChoiceStatus::Waiting,
        "her mailbox is closed, so nobody answers"
    );

    world.run_for(5 * MINUTE);
    let next = world
        .run_ok(ana, offer_fixtures::quote_request(Some("SD-BASE-DP")))
        .id;
    assert!(
        choose_standing(&mut world, ana, next, &signed),
        "the terms are signed already"
    );
    world.settle();
    assert_eq!(
        (
            world.known_peers(volt).len(),
            world.grants(volt, Direction::Held).len()
        ),
        (1, 2)
    );
    assert_eq!(world.peer(volt, ana).state, PeerState::Paired);
}

#[test]
fn a_cancelled_choice_and_a_withdrawn_offer_connect_nobody() {
    let mut world = World::seeded(31_104);
    let volt = seller(&mut world, "volt");
    let signed = standing(&mut world, volt);
    let (ana, quote_request, _) = buyer(&mut world, "ana");
    choose_standing(&mut world, ana, quote_request, &signed);
    let post = choice_post(&mut world, ana).unwrap();
    world.run_ok(ana, quote_requests::CloseQuoteRequest(quote_request.into()));
    deliver(&mut world, volt, &post);
    assert_eq!(
        deal(&mut world, ana, quote_request),
        DealState::Failed(DealFailure::Cancelled)
    );

    let (bob, quote_request, _) = buyer(&mut world, "bob");
    let mut forged = signed.clone();
    forged.offer.keeps_s += 1;
    assert!(matches!(
        world.try_run(bob, choosing(quote_request, &forged)),
        Err(Refusal::NoSuchOffer { .. })
    ));
    choose_standing(&mut world, bob, quote_request, &signed);
    let own = world.run_ok(volt, offers::ListStandingOffers)[0].id;
    world.run_ok(volt, offers::WithdrawOffer(own.to_full_string()));
    let post = choice_post(&mut world, bob).unwrap();
    assert_eq!(deliver(&mut world, volt, &post), ChoiceStatus::Refused);
    assert!(
        [ana, bob, volt]
            .iter()
            .all(|node| world.rows(*node, Table::Relationships) == 0)
    );
}

#[test]
fn a_seller_that_drops_its_proof_after_the_pairing_is_not_invited_again() {
    let mut world = World::seeded(31_107);
    let (ana, quote_request, _) = buyer(&mut world, "ana");
    let volt = seller(&mut world, "volt");
    let signed = standing(&mut world, volt);
    choose_standing(&mut world, ana, quote_request, &signed);
    let post = choice_post(&mut world, ana).unwrap();
    let _ = world.submit(volt, TakeChoice { post });
    while world.rows(ana, Table::Relationships) == 0 {
        assert!(world.step());
    }

    world.run_ok(volt, ManageDomain::Remove);
    world.run_for(120 * MINUTE);
    assert_eq!(
        deal(&mut world, ana, quote_request),
        DealState::Failed(DealFailure::Unproven)
    );
    assert!(
        choice_post(&mut world, ana).is_none() && world.grants(ana, Direction::Given).is_empty()
    );
}

#[test]
fn a_choice_ends_after_three_days_on_her_word_or_on_a_block_and_leaves_the_quote_request_with_its_quotes()
 {
    let mut world = World::seeded(31_108);
    let (ana, quote_request, posted) = buyer(&mut world, "ana");
    let [volt, watt] = ["volt", "watt"].map(|name| seller(&mut world, name));
    let quotes = [quote(&mut world, watt, &posted)];
    take(&mut world, ana, quote_request, &quotes);
    world.run_ok(
        volt,
        offers::PublishOffer(offer_fixtures::offer(
            "Bait",
            &[NAME],
            world.wall_clock(volt).after(300 * DAY),
        )),
    );

    let Ok(Post::Offer(bait)) = Post::decode(&posts(&mut world, volt)[0].1) else {
        panic!("an offer")
    };

    for end in ["cancel", "wait", "block"] {
        choose_standing(&mut world, ana, quote_request, &bait);
        match end {
            "cancel" => drop(world.run_ok(
                ana,
                quote_requests::CancelChoice(quote_request.to_full_string()),
            )),
            "wait" => world.run_for(3 * DAY + MINUTE),
            _ => drop(world.run_ok(ana, BlockedDomains::Add("https://Volt.example/".to_owned()))),
        }

        let why = if end == "wait" {
            DealFailure::TimedOut
        } else {
            DealFailure::Cancelled
        };
        assert_eq!(
            (
                deal(&mut world, ana, quote_request),
                choice_post(&mut world, ana)
            ),
            (DealState::Failed(why), None)
        );
        assert_eq!(
            world
                .run_ok(ana, quote_requests::ShowQuoteRequest(quote_request.into()))
                .state,
            QuoteRequestState::Published
        );
        assert_eq!(found(&mut world, ana, quote_request).len(), 1);
    }
}

#[test]
fn an_offer_from_the_future_is_neither_kept_nor_chosen() {
    let mut world = World::seeded(31_109);
    let (ana, quote_request, posted) = buyer(&mut world, "ana");
    let volt = seller(&mut world, "volt");
    world.set_clock_ahead(volt, 2 * 86_400_000);
    let quotes = [quote(&mut world, volt, &posted)];
    let signed = standing(&mut world, volt);
    assert_eq!(take(&mut world, ana, quote_request, &quotes), 0);
    assert!(matches!(
        world.try_run(ana, choosing(quote_request, &signed)),
        Err(Refusal::NoSuchOffer { .. })
    ));
}

#[test]
fn a_choice_avoids_her_suppliers_relay_while_there_is_another() {
    let mut world = World::seeded(31_110);
    let (ana, quote_request, _) = buyer(&mut world, "ana");
    let volt = seller(&mut world, "volt");
    sell_at(&mut world, volt, "suppliers");
    let signed = standing(&mut world, volt);
    let shunning = |names: &[&str]| ChooseOffer {
        avoided_relays: names.iter().map(|name| url(name)).collect(),
        ..choosing(quote_request, &signed)
    };
    assert_eq!(
        world
            .run_ok(
                ana,
                quote_requests::PreviewChoice(shunning(&["suppliers", "two"]))
            )
            .route
            .theirs
            .len(),
        2
    );

    world.run_ok(ana, shunning(&["suppliers"]));
    let [only] = &world.run_ok(ana, quote_requests::ListRelayWork).1[..] else {
        panic!("it goes to one relay")
    };
    assert_eq!(only.relay.url, url("two"));

    world.set_relay_down("two", true);
    assert_eq!(
        deliver(&mut world, volt, &only.post),
        ChoiceStatus::Waiting,
        "she has no mailbox at another"
    );

    world.set_relay_down("two", false);
    world.run_for(5 * MINUTE);
    assert_eq!(
        deliver(&mut world, volt, &only.post),
        ChoiceStatus::Connected
    );
}

#[test]
fn a_lying_relay_displaces_no_quote_of_another_and_blocked_ones_make_room() {
    let mut world = World::seeded(31_111);
    let (ana, quote_request, posted) = buyer(&mut world, "ana");
    let mut quotes_of = |name: &str, domain: &str| {
        let shop = seller(&mut world, name);
        world.run_ok(shop, ManageDomain::Prove(domain.to_owned()));
        [(); 3].map(|()| quote(&mut world, shop, &posted))
    };
    let honest = quotes_of("volt", "volt.example");
    let late = quotes_of("watt", "watt.example");
    let forged = Vec::from_iter(
        (0..34).flat_map(|number| quotes_of(&format!("forger{number}"), "volt.example")),
    );
    assert_eq!(
        (
            take(&mut world, ana, quote_request, &forged),
            take(&mut world, ana, quote_request, &late)
        ),
        (100, 0)
    );

    let elsewhere = quote_requests::StoreQuotes {
        quote_request,
        relay: url("suppliers"),
        posts: honest.to_vec(),
        cursor: None,
    };
    assert_eq!(world.run_ok(ana, elsewhere), 3);

    world.run_ok(ana, BlockedDomains::Add("volt.example".to_owned()));
    assert_eq!(
        (
            take(&mut world, ana, quote_request, &late),
            world.rows(ana, Table::QuoteRequestOffers)
        ),
        (3, 103)
    );
}

#[test]
fn a_choice_cannot_make_a_seller_dial_an_address_or_pair_without_bound() {
    let mut world = World::seeded(31_105);
    let volt = seller(&mut world, "volt");
    let signed = standing(&mut world, volt);
    let mut rng = TestRng::stream(1, "choices");
    let mut sealed = |world: &mut World, inviter: NodeId| {
        let text = world.run_ok(inviter, command::Invite::new(60 * MINUTE)).1;
        let invitation = Invitation::parse(&text).unwrap().to_bytes().to_vec();
        Post::Choice(
            Choice {
                offer: signed.hash(),
                invitation,
            }
            .seal(&signed.inbox, &mut rng)
            .unwrap(),
        )
        .encode()
    };
    let inside = world.person_at_home("inside", &["one"]);
    let post = sealed(&mut world, inside);
    assert_eq!(deliver(&mut world, volt, &post), ChoiceStatus::Refused);

    let flood = world.node("flood", NodeKind::Company, Reach::Nobody);
    world.add_relay(flood, "one");
    let post = sealed(&mut world, flood);
    assert_ne!(deliver(&mut world, volt, &post), ChoiceStatus::Connected);
    assert_eq!(
        world.rows(volt, Table::Relationships),
        0,
        "a seller calls at no relay that a stranger names"
    );

    let flood = world.node("neighbour", NodeKind::Company, Reach::Nobody);
    world.add_relay(flood, "two");
    for _ in 0..40 {
        let post = sealed(&mut world, flood);
        world.run_ok(volt, TakeChoice { post });
        world.settle();
    }
    assert_eq!(world.rows(volt, Table::Relationships), 32);
    world.run_for(12 * MINUTE);
    assert_eq!(world.rows(volt, Table::Relationships), 0);
}

#[test]
fn a_standing_offer_is_signed_anew_for_other_relays_and_withdrawn_from_the_boards_that_it_leaves() {
    let mut world = World::seeded(31_106);
    let volt = seller(&mut world, "volt");
    let first = standing(&mut world, volt);
    assert!(posts(&mut world, volt).is_empty());
    world.add_relay(volt, "reach-only");
    sell_at(&mut world, volt, "three");
    let again = posts(&mut world, volt);
    let Ok(Post::Offer(second)) = Post::decode(&again[0].1) else {
        panic!("an offer")
    };
    assert!(
        again.len() == 2
            && second.inbox.mailboxes.len() == 2
            && second.offer.issued > first.offer.issued
    );
    let names: Vec<_> = world
        .run_ok(volt, offers::ListChoiceMailboxes)
        .iter()
        .map(|(_, secret)| secret.name())
        .collect();
    assert!(
        second
            .inbox
            .mailboxes
            .iter()
            .all(|one| names.contains(&one.name))
    );
    world.run_ok(volt, offers::PostAgain(url("two")));
    assert_eq!(posts(&mut world, volt), again[..1]);

    let belgium = Offer {
        areas: Area::parse("BE").into_iter().collect(),
        ..offer(&world, volt, "Flat")
    };
    world.run_ok(volt, offers::PublishOffer(belgium));
    let mut all = posts(&mut world, volt);
    all.retain(|(to, _)| *to == Target::Board(Category::Energy, Area::parse("FR").unwrap()));
    let Ok(Post::Withdrawal(gone)) = Post::decode(&all[0].1) else {
        panic!("a withdrawal")
    };
    assert_eq!((all.len(), gone.at), (2, second.offer.issued));
    assert_eq!(world.run_ok(volt, offers::ListStandingOffers).len(), 1);
}

#[test]
fn an_offer_is_withdrawn_from_a_market_that_is_left_through_its_proxy_and_stays_at_the_others() {
    for is_removed in [true, false] {
        let mut world = World::seeded(113_500);
        let shop = seller(&mut world, "shop");
        let mut market = Relay {
            url: url("three"),
            proxy: Some(Proxy::new("socks5://shop:secret@127.0.0.1:9050")),
            sells: vec![Category::Energy],
            areas: Area::parse("FR").into_iter().collect(),
        };
        let ours = world.run_ok(shop, ManageRelays::Add(market.clone()));
        let access = relays::access_for(&ours, &market.url);
        let first = standing(&mut world, shop);

        market.sells.clear();
        market.proxy = Some(Proxy::new("socks5://127.0.0.1:9050"));
        let expected = if is_removed {
            world.run_ok(shop, ManageRelays::Remove(url("three")));
            access
        } else {
            world.run_ok(shop, ManageRelays::Add(market.clone()));
            market.access()
        };

        // The market is down, and the shop restarts before it tries again.
        world.run_ok(shop, offers::ListPostings(None));
        world.stop(shop);
        world.start(shop);
        let (postings, _) = world.run_ok(shop, offers::ListPostings(None));
        let [stays, leaves] = postings.try_into().unwrap();
        let (Ok(Post::Offer(renewed)), Ok(Post::Withdrawal(withdrawal))) =
            (Post::decode(&stays.post), Post::decode(&leaves.post))
        else {
            panic!("an offer and a withdrawal")
        };
        assert_eq!((stays.relay.url, leaves.relay), (url("two"), expected));
        assert!(first.offer.issued <= withdrawal.at && withdrawal.at < renewed.offer.issued);

        posts(&mut world, shop);
        assert!(posts(&mut world, shop).is_empty());
    }
}

#[test]
fn a_withdrawal_that_waits_still_goes_to_a_market_that_is_then_removed() {
    let mut world = World::seeded(113_501);
    let shop = seller(&mut world, "shop");
    standing(&mut world, shop);
    let mut shorter = offer(&world, shop, "Flat");
    shorter.until = shorter.until.before(MINUTE);
    world.run_ok(shop, offers::PublishOffer(shorter));
    world.run_ok(shop, ManageRelays::Remove(url("two")));

    let posted = posts(&mut world, shop);
    let is_withdrawal = |post: &[u8]| matches!(Post::decode(post), Ok(Post::Withdrawal(_)));
    assert!(posted.len() == 2 && posted.iter().all(|(_, post)| is_withdrawal(post)));
}
