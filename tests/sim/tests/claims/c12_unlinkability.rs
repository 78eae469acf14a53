//! C12: two companies pooling all that the protocol gives them share no 16-byte string of ours.
//!
//! The attacker gets both companies' rows, opened sessions, entries, keys, cells and hints. Any 16
//! bytes that both have of one person would link them. Bytes that they also have of different
//! people do not, such as field names, the built-in agreement and layouts. So the same run is
//! repeated with other people, and what is found there too is left out.
//!
//! A hint topic is one byte that strangers share by chance, and has its own test. The claim does
//! not cover addresses, timing, or the values and literal record ids themselves.

use std::{collections::HashSet, time::Duration};

use allod_crypto::{Role, Vault};
use allod_protocol::{
    peer::{case::Case, relationship::Relationship},
    sharing::terms::{Proposal, Propose, sets::SetsTask, text_hash},
    step::{command::NodeKind, effect::Channel, tx::Tx},
    wire::hint,
};
use allod_sim::attacker::{Search, decrypt_all, simulated::Exposed};
use allod_sim::{
    World,
    network::NodeId,
    node::{BEGINNING_MS, Reach},
};

/// Both companies sign these terms, and all is lent under them.
const TERMS: &str = "SD-BASE-DP";

type Windows = HashSet<[u8; 16]>;

/// Blanks millisecond timestamps, since the claim excludes linking by timing.
fn without_times(bytes: &[u8]) -> Vec<u8> {
    let within = |number: u64| (BEGINNING_MS..BEGINNING_MS + 100 * 86_400_000).contains(&number);
    let mut blanked = bytes.to_vec();
    for place in 0..bytes.len().saturating_sub(7) {
        let eight: [u8; 8] = bytes[place..place + 8].try_into().expect("eight");
        if within(u64::from_le_bytes(eight)) || within(u64::from_be_bytes(eight)) {
            blanked[place..place + 8].fill(0);
        }
    }
    blanked
}

/// Whether a window has more than four different values. Sixteen random bytes almost always have
/// ten or more, while padding and blanked times agree by chance.
fn says_something(mut window: &[u8]) -> bool {
    // This runs for each byte of the loot, so it uses no set and no iterator, which are slow unless
    // optimised.
    let mut seen = [false; 256];
    let mut different = 0;
    while let [byte, rest @ ..] = window
        && different <= 4
    {
        if !seen[*byte as usize] {
            seen[*byte as usize] = true;
            different += 1;
        }
        window = rest;
    }
    different > 4
}

fn windows(bytes: &[u8], into: &mut Windows) {
    let bytes = without_times(bytes);
    let windows = bytes.windows(16).filter(|window| says_something(window));
    into.extend(windows.map(|window| <[u8; 16]>::try_from(window).expect("sixteen")));
}

/// All that a company's node ever had of one person: what opened, and what was on its lines.
fn pool(world: &World, company: NodeId, older: Vault) -> Windows {
    let loot = world.loot(company, vec![older]);
    let spoils = decrypt_all(&loot, Search::Keys);
    assert!(spoils.sessions > 0 && !spoils.cells.is_empty());

    let mut pool = Windows::new();
    for plain in &spoils.plaintexts {
        windows(plain, &mut pool);
    }

    for (key, stored) in &loot.rows {
        windows(key, &mut pool);
        windows(stored, &mut pool);
    }

    for (cell, plain) in &spoils.cells {
        windows(&cell.sealed, &mut pool);
        windows(plain, &mut pool);
    }

    for key in &spoils.keys {
        windows(key, &mut pool);
    }

    let frames = world
        .wiretap
        .iter()
        .flatten()
        .filter(|frame| frame.from == company || frame.to == company);
    for frame in frames {
        windows(&frame.bytes, &mut pool);
    }

    let tags = tags(world, company);
    let mut hints = 0;
    for (_, hint) in world
        .published
        .iter()
        .filter(|(_, hint)| tags.contains(&hint[2..18]))
    {
        windows(hint, &mut pool);
        hints += 1;
    }
    assert!(hints > 0, "nobody hinted");

    for tag in tags {
        windows(&tag, &mut pool);
    }
    pool
}

/// Each hint topic that her profiles ever named, including the one of the pairing. It is the byte
/// after her last address.
fn her_hint_topics(pool: &Windows) -> HashSet<u8> {
    pool.iter()
        .filter(|window| window[..15].ends_with(b".0.1/tcp/4433"))
        .map(|window| window[15])
        .collect()
}

/// What a company's row says of ana.
fn of_ana<T>(world: &World, company: NodeId, say: impl Fn(&Relationship) -> T) -> T {
    let node = &world.nodes[company.0];
    let vault = node.vault();
    let now = node.now(world.now_us);
    let mut rng = node.rng.clone();
    let tx = Tx::new(&node.disk, &vault, &mut rng, now);
    say(&Relationship::resolve(&tx, "ana").expect("they are paired"))
}

/// The tags by which this company knows hints of ana, and ana its own.
fn tags(world: &World, company: NodeId) -> HashSet<Vec<u8>> {
    let now = hint::hour(world.wall_clock(company));
    let key = of_ana(world, company, Relationship::hint_key);
    let all = [Role::Scanner, Role::Inviter]
        .into_iter()
        .flat_map(|sender| (now - 1..=now + 1).map(move |hour| (sender, hour)));
    all.map(|(sender, hour)| hint::tag(&key, hour, sender).to_vec())
        .collect()
}

/// Runs the same scenario in each world, with different random draws.
fn live(seed: u64, her_role: Role) -> (World, [(NodeId, Vault); 2]) {
    let mut world = World::seeded(seed);
    // Only a node that can be dialled sends hints. Its address is the same in every world.
    let person = world.node("ana", NodeKind::Person, Reach::Anyone);
    let companies = ["shop", "bank"].map(|name| world.company(name));
    for company in companies {
        world.expose(company);
        match her_role {
            Role::Inviter => world.pair(person, company),
            Role::Scanner => world.pair(company, person),
        }
    }

    for company in companies {
        world
            .try_run(company, SetsTask::Accept(vec![TERMS.to_owned()]))
            .expect("it is a company");
        let peer = world.name(company).to_owned();
        world
            .try_run(
                person,
                Propose {
                    peer: peer.into(),
                    terms: TERMS.to_owned(),
                    until: None,
                },
            )
            .expect("they are paired");
        world.run_for(Duration::from_millis(20_700));
    }

    // Values' times travel in whole seconds: the same ones in both worlds.
    world.run_for(Duration::from_micros(1_000_000_000 - world.now_us));
    world.set(person, "contact/me/city", "a value that both were lent");
    for id in ["an-id-that-is-not-lent-1", "an-id-that-is-not-lent-2"] {
        world.set(
            person,
            &format!("transaction/{id}/amount"),
            "another value that both were lent",
        );
    }

    world.run_for(Duration::from_micros(1_010_000_000 - world.now_us));
    let grants = companies.map(|company| {
        world.run_for(Duration::from_millis(700));
        world.grant(person, company, ["contact/me/city", "transaction/*/amount"])
    });
    world.settle();
    for company in companies {
        assert_eq!(
            world.text(company, person, "contact/me/city"),
            "a value that both were lent"
        );
    }

    world.run_for(Duration::from_micros(1_100_000_000 - world.now_us));
    world.set(
        person,
        "contact/me/city",
        "a newer value that both were lent",
    );
    world.settle();

    // Away and back, so that hints and new sessions are among it.
    for company in companies {
        world.stop(company);
    }

    // A line that broke is noticed: from then on there are hints.
    world.run_for(Duration::from_secs(70));
    world.set(
        person,
        "contact/me/city",
        "a third value that both were lent",
    );
    for company in companies {
        world.start(company);
        world.run_for(Duration::from_millis(1_300));
    }

    world.run_for(Duration::from_secs(400));
    world.remove(person, "transaction/an-id-that-is-not-lent-1");
    world.settle();

    // Purging will rotate them away.
    let vaults = companies.map(|company| (company, world.nodes[company.0].vault()));
    for grant in grants {
        world.run_for(Duration::from_millis(900));
        world.revoke(person, &grant);
    }

    world.settle();
    (world, vaults)
}

#[test]
fn what_two_companies_have_of_one_person_they_also_have_of_any_other() {
    nothing_links(Role::Inviter);
}

#[test]
fn that_holds_too_when_she_scans_their_codes() {
    nothing_links(Role::Scanner);
}

fn nothing_links(her_role: Role) {
    let pools = |seed| {
        let (world, companies) = live(seed, her_role);
        companies.map(|(company, vault)| pool(&world, company, vault))
    };
    let anybody: Windows = (12_001..=12_006).flat_map(pools).flatten().collect();
    // One random byte beside fifteen that everybody has is the same at two companies once in 256
    // times, and names nobody.
    let constants: HashSet<&[u8]> = anybody
        .iter()
        .flat_map(|window| window.windows(15))
        .collect();
    let links = |window: &&[u8; 16]| !window.windows(15).any(|part| constants.contains(part));
    // Seeds in which two companies share a hint topic by chance are skipped, since hint topics have
    // their own test.
    let seeds: Vec<u64> = (12_010..12_030)
        .filter(|seed| {
            let (world, [(one, _), (other, _)]) = live(*seed, her_role);
            let hint_topics = |company| {
                of_ana(&world, company, |ana| {
                    [ana.hint_topic, ana.their_profile.hint_topic]
                })
            };
            hint_topics(one)
                .iter()
                .all(|hint_topic| !hint_topics(other).contains(hint_topic))
        })
        .filter(|seed| {
            let [one, other] = pools(*seed).map(|pool| her_hint_topics(&pool));
            one.is_disjoint(&other)
        })
        .take(4)
        .collect();
    assert_eq!(
        seeds.len(),
        4,
        "two companies are told one hint topic more often than not"
    );

    // The first two bytes of some two signatures agree by chance in some worlds. An identifier
    // would in all of them.
    let short_constants: HashSet<&[u8]> = anybody
        .iter()
        .flat_map(|window| window.windows(14))
        .collect();
    let is_short = |window: &&[u8; 16]| {
        window
            .windows(14)
            .any(|part| short_constants.contains(part))
    };
    let mut is_always_short_link = true;

    for seed in seeds {
        let [one, other] = pools(seed);
        let common: Vec<&[u8; 16]> = one.intersection(&other).collect();
        let (short, linking): (Vec<&[u8; 16]>, Vec<_>) =
            common.iter().copied().filter(links).partition(is_short);
        is_always_short_link &= !short.is_empty();
        println!(
            "{} and {} strings, {} in common, {} that link",
            one.len(),
            other.len(),
            common.len(),
            linking.len()
        );
        for window in linking.iter().take(20) {
            println!("  {window:02x?} {:?}", String::from_utf8_lossy(*window));
        }
        assert!(
            linking.is_empty(),
            "seed {seed}: {} strings link the two companies",
            linking.len()
        );
    }
    assert!(
        !is_always_short_link,
        "two bytes link the two companies in every world"
    );
}

#[test]
fn two_companies_are_told_one_hint_topic_no_more_often_than_strangers_are() {
    const PERSONS: usize = 24;
    let mut alike = 0;
    let mut seen = HashSet::new();
    for seed in (12_200..).take(PERSONS) {
        let mut world = World::seeded(seed);
        let person = world.node("ana", NodeKind::Person, Reach::Nobody);
        let companies = ["shop", "bank"].map(|name| world.company(name));
        for company in companies {
            world.pair(person, company);
        }
        let [one, other] =
            companies.map(|company| of_ana(&world, company, |ana| ana.their_profile.hint_topic));
        alike += usize::from(one == other);
        seen.extend([one, other]);
    }

    println!(
        "{PERSONS} persons, {} hint topics, {alike} times the same",
        seen.len()
    );
    assert!(
        seen.len() > PERSONS / 2,
        "they are drawn for each relationship"
    );
    assert!(alike <= 3, "{alike} of {PERSONS}");
}

/// An unsalted hash would be the same for other people too, so the first test would let it pass.
#[test]
fn the_same_terms_have_other_hashes_at_each_company() {
    let (world, companies) = live(12_101, Role::Inviter);
    let [one, other] = companies.map(|(company, _)| {
        world.inspect(company, |tx| {
            Proposal::load_all(tx).expect("it reads").remove(0)
        })
    });
    assert_eq!(one.body.text().clauses, other.body.text().clauses);
    assert_ne!(text_hash(one.body.text()), text_hash(other.body.text()));
    assert_ne!(
        one.agreement.expect("it is signed"),
        other.agreement.expect("it is signed")
    );
}

#[test]
fn a_lent_column_tells_no_record_id() {
    let (world, companies) = live(12_100, Role::Inviter);
    for (company, vault) in companies {
        let spoils = decrypt_all(&world.loot(company, vec![vault]), Search::Keys);
        assert!(spoils.knows("another value that both were lent"));
        assert!(!spoils.knows("an-id-that-is-not-lent"));
    }

    let frames = world
        .wiretap
        .iter()
        .flatten()
        .filter(|frame| frame.channel == Channel::Session);
    assert!(frames.count() > 20);
}
