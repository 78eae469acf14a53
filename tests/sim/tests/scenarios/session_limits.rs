//! Tests of a company with more customers than sessions: who is dismissed, who returns when, and
//! what it reseals.

use std::time::Duration;

use allod_protocol::{
    model::{
        id::RelationshipId,
        limits::{
            IDLE_SESSIONS_MAX, RESEAL_ROUND, RESEALED_AT_ONCE_MAX, SESSIONS_MAX, VISIT_WITHIN,
        },
    },
    peer::{capabilities::Capabilities, relationship::Relationship},
    step::{
        command::{self, Delivery, DeliveryObstacle, EventKind, Mode, PurgeState},
        job::ResealRound,
        table::Key,
        tx::Tx,
    },
    wire::dismissal::Dismissal,
};
use allod_sim::{
    World,
    malicious_peer::MaliciousPeer,
    network::NodeId,
    rng::TestRng,
    scenario::{GrantOptions, set},
};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);

/// A customer who can't be dialled, and lends a city.
fn joins(world: &mut World, shop: NodeId, name: &str, terms: GrantOptions) -> (NodeId, String) {
    let customer = world.person_behind_nat(name);
    world.pair(shop, customer);
    world.set(customer, CITY, "Paris");
    (customer, world.grant_on(customer, shop, [CITY], terms))
}

/// So many more customers, who only stay online.
fn crowd(world: &mut World, shop: NodeId, count: usize) -> Vec<NodeId> {
    let join = |_| {
        let customer = world.person_behind_nat(&format!("customer {}", world.nodes.len()));
        world.pair(shop, customer);
        customer
    };
    (0..count).map(join).collect()
}

/// How often a node has connected since then.
fn calls(world: &World, node: NodeId, since: usize) -> usize {
    world.happened[since..]
        .iter()
        .filter(|(who, what)| *who == node && what.event == EventKind::PeerOnline)
        .count()
}

/// Changes the home of a node while it is stopped.
pub fn edit(world: &mut World, node: NodeId, change: impl FnOnce(&mut Tx<'_>)) {
    world.stop(node);
    let home = &mut world.nodes[node.0];
    let mut rng = TestRng::stream(1, "edit");
    let vault = home.vault();
    let mut tx = Tx::new(&home.disk, &vault, &mut rng, home.now(world.now_us));
    change(&mut tx);
    let (batch, _) = tx.finish();
    home.disk.commit(&batch).unwrap();
    world.start(node);
}

#[test]
fn a_full_shop_lets_its_longest_idle_customers_go_and_they_return_in_time_or_with_news() {
    let mut world = World::seeded(3_070);
    let shop = world.company("shop");
    let (live, _) = joins(
        &mut world,
        shop,
        "live",
        GrantOptions {
            mode: Mode::Reference,
            ..GrantOptions::default()
        },
    );
    let (ana, grant) = joins(&mut world, shop, "ana", GrantOptions::default());
    let (ben, _) = joins(&mut world, shop, "ben", GrantOptions::default());
    let (brief, _) = joins(
        &mut world,
        shop,
        "brief",
        GrantOptions {
            lease: Some(4 * HOUR),
            ..GrantOptions::default()
        },
    );
    let (sleeper, _) = joins(&mut world, shop, "sleeper", GrantOptions::default());
    let dialled = world.person("dialled");
    world.pair(shop, dialled);
    let others = crowd(&mut world, shop, IDLE_SESSIONS_MAX);
    world.settle();
    assert!(world.run_ok(shop, command::Status {}).peers_online <= IDLE_SESSIONS_MAX as u64);
    assert!(world.peer(others[IDLE_SESSIONS_MAX - 1], shop).online);
    assert_eq!(
        world.text(shop, live, CITY),
        "Paris",
        "who is read live goes last"
    );
    for (customer, within) in [(ana, VISIT_WITHIN), (brief, HOUR), (dialled, VISIT_WITHIN)] {
        let seen = world.peer(customer, shop);
        let now = world.wall_clock(customer);
        assert!(!seen.online && seen.last_problem.is_none(), "{seen:?}");
        assert!(
            (now.after(within / 3)..=now.after(within)).contains(&seen.next_visit.unwrap()),
            "{seen:?}"
        );
    }

    // News goes at once, and the person reads that it has arrived.
    assert_eq!(
        world.run_with_delivery(ben, set(CITY, "Lyon")).unwrap().1[0].state,
        Delivery::Delivered
    );
    assert_eq!(world.text(shop, ben, CITY), "Lyon");
    let (_, told) = world
        .run_with_delivery(
            ana,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap();
    assert_eq!(told[0].state, Delivery::Delivered);
    world.ask(shop, dialled, &[CITY], &[]);
    world.settle();
    assert_eq!(
        (world.grant_of(ana, &grant).purge, world.asks(dialled).len()),
        (PurgeState::Confirmed, 1)
    );

    // A laptop's monotonic clock stands still while it sleeps.
    let since = world.happened.len();
    world.set_clock_ahead(sleeper, VISIT_WITHIN.as_millis() as i64);
    world.run_for(MINUTE);
    assert_eq!(
        (calls(&world, sleeper, since), calls(&world, brief, since)),
        (1, 0)
    );
    world.run_for(HOUR);
    assert_eq!(calls(&world, brief, since), 1);
    assert_eq!(
        calls(&world, shop, since),
        2,
        "nobody else calls, and the shop calls nobody back"
    );

    // Those who compare the words of a pairing hold connections too, and room is made for them.
    for number in 0..100 {
        let newcomer = world.person_behind_nat(&format!("new {number}"));
        let (_, text) = world.invitation(shop);
        world.accept_invitation(newcomer, &text);
    }
    world.settle();
    assert!(world.network.links_of(world.nodes[shop.0].process()).len() <= SESSIONS_MAX);

    // A shop that is really gone is called that.
    let away = *others
        .iter()
        .find(|other| world.peer(**other, shop).next_visit.is_some())
        .unwrap();
    world.stop(shop);
    world.set(away, CITY, "Nice");
    let lend = world.grant_command(away, shop, &[CITY], &GrantOptions::default());
    assert_eq!(
        world.run_with_delivery(away, lend).unwrap().1[0].obstacle,
        Some(DeliveryObstacle::Offline)
    );
    let seen = world.peer(away, shop);
    assert!(
        seen.next_visit.is_none() && seen.last_problem.is_some(),
        "{seen:?}"
    );
}

#[test]
fn older_customers_are_told_nothing_that_they_cannot_read_and_call_ever_more_rarely() {
    const SURPLUS: usize = 10;
    let mut world = World::seeded(3_071);
    let shop = world.company("shop");
    let mut customers = Vec::new();

    // They join as they are, and then the shop's rows say that they are older. Those who were
    // dismissed call again.
    for count in [IDLE_SESSIONS_MAX, SURPLUS] {
        for customer in crowd(&mut world, shop, count) {
            // With nothing open, she would hang up by herself.
            world.set(customer, "contact/me/phone", "0612");
            world.grant(customer, shop, ["contact/me/phone"]);
            customers.push(customer);
        }
        edit(&mut world, shop, |tx| {
            for peer in Relationship::load_all(tx).unwrap() {
                let mut row = Capabilities::load_or_default(tx, peer.id).unwrap();
                row.theirs
                    .kinds
                    .retain(|spoken| spoken.kind != Dismissal::KIND);
                tx.put(&Key::capabilities(peer.id), &row);
            }
        });
        world.run_for(MINUTE);
        for customer in &customers {
            world.submit(*customer, command::Sync { peer: None });
        }
        world.run_for(20 * MINUTE);
    }

    let since = world.happened.len();
    world.run_for(HOUR);
    let calls = calls(&world, shop, since);
    assert!(
        (SURPLUS * 10..=SURPLUS * 30).contains(&calls),
        "{calls} calls, where each makes one in 150 to 300 s"
    );

    let mut away = Vec::new();
    for customer in customers {
        let seen = world.peer(customer, shop);
        assert!(
            seen.next_visit.is_none() && seen.last_problem.is_none(),
            "{seen:?}"
        );
        if !seen.online {
            away.push(customer);
        }
    }

    world.set(away[0], CITY, "Paris");
    world.grant(away[0], shop, [CITY]);
    world.run_for(Duration::from_secs(5));
    assert_eq!(world.peek(shop, away[0], CITY).as_deref(), Some("Paris"));
}

#[test]
fn a_dismissal_holds_back_no_revocation_and_lasts_no_longer_than_the_customer_allows() {
    for (revokes, lease, back_within) in [
        (true, None, 6 * MINUTE),
        (false, Some(4 * HOUR), HOUR),
        (false, None, 6 * HOUR),
    ] {
        let mut world = World::seeded(3_072);
        let shop = world.company("shop");
        let ana = world.person("ana");
        world.pair(shop, ana);
        world.set(ana, CITY, "Paris");
        let grant = world.grant_on(
            ana,
            shop,
            [CITY],
            GrantOptions {
                lease,
                ..GrantOptions::default()
            },
        );
        world.settle();
        let mut evil = MaliciousPeer::take_over(&mut world, shop, ana);
        if revokes {
            world.revoke(ana, &grant);
        }

        let for_ever = evil.sealed_bytes(&Dismissal { seconds: u32::MAX }.to_bytes());
        assert!(evil.send_bytes(&mut world, for_ever).is_some());
        world.break_link(evil.link());
        world.run_for(Duration::from_secs(5));
        assert_eq!(world.peer(ana, shop).next_visit.is_none(), revokes);

        world.start(shop);
        world.run_for(back_within);
        assert!(world.peer(ana, shop).online, "{lease:?}");
        assert_eq!(world.peek(shop, ana, CITY).is_none(), revokes);
    }
}

#[test]
fn a_large_shop_reseals_each_bucket_once_a_day_whatever_its_clock_does() {
    let mut world = World::seeded(3_073);
    let shop = world.company("shop");
    let customers =
        ["ana", "ben"].map(|name| joins(&mut world, shop, name, GrantOptions::default()));
    // Only their number matters, so the other customers are copies of a row.
    edit(&mut world, shop, |tx| {
        let mut peer = Relationship::load_all(tx).unwrap().remove(0);
        for _ in 0..RESEALED_AT_ONCE_MAX {
            peer.id = RelationshipId::random(&mut *tx.rng);
            peer.save(tx);
        }
    });
    world.run_for(MINUTE);
    let generations = |world: &World| -> Vec<u32> {
        world.nodes[shop.0].with_vault(|vault| {
            (0..=u8::MAX)
                .map(|bucket| vault.bucket(bucket).generation())
                .collect()
        })
    };
    let before = generations(&world);
    let rotations = |world: &World| {
        Vec::from_iter(
            generations(world)
                .iter()
                .zip(&before)
                .map(|(now, was)| now - was),
        )
    };
    let waiting =
        |world: &World| world.inspect(shop, |tx| ResealRound::load_or_default(tx).unwrap().waiting);
    for (customer, grant) in &customers {
        world.revoke(*customer, grant);
        world.settle();
        assert_eq!(
            world.grant_of(*customer, grant).purge,
            PurgeState::Confirmed
        );
    }
    assert!(!waiting(&world).is_empty() && rotations(&world).iter().sum::<u32>() <= 1);

    // A removal lets every bucket wait, again and again. Restarts and jumps of the clock neither
    // stop nor rush them.
    for (hour, ahead_days) in [0, -400, 400, 0].into_iter().cycle().take(24).enumerate() {
        world.set(shop, "thing/x/a", "1");
        world.remove(shop, "thing/x/a");
        if hour % 6 == 5 {
            world.crash(shop);
            world.start(shop);
        }
        if hour < 4 {
            world.set_clock_ahead(shop, ahead_days * 86_400_000);
        }

        world.run_for(HOUR - MINUTE);
        let done = rotations(&world).iter().sum::<u32>() as usize;
        assert!(
            ((hour + 1) * 10..=(hour + 1) * 11 + 4).contains(&done),
            "{done} buckets after {hour} hours"
        );
    }
    assert!(rotations(&world).iter().all(|times| *times <= 1));
    world.run_for(RESEAL_ROUND);
    assert!(
        waiting(&world).is_empty()
            && rotations(&world)
                .iter()
                .all(|times| (1..=2).contains(times))
    );
}
