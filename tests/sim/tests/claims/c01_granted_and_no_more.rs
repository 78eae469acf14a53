//! C1: a company's whole state opens exactly the cells granted to it.
//!
//! Random grants of fields and columns, in all modes, to three companies. From each company the
//! attacker gets every byte that its node ever wrote, every number that it ever drew, and all that
//! was on any line; it must open every value that was lent, and none of the others.

use std::{collections::BTreeSet, time::Duration};

use allod_crypto::SecretKey;
use allod_protocol::{
    dispatch::kinds::Body,
    peer::{log, relationship::Relationship},
    step::{command::Mode, tx::Tx},
    wire::body::Read,
};
use allod_sim::attacker::{Search, decrypt_all, simulated::Exposed, try_all};
use allod_sim::{World, network::NodeId, rng::TestRng, scenario::GrantOptions};

const FIELDS: [&str; 9] = [
    "contact/me/city",
    "contact/me/street",
    "contact/me/email",
    "transaction/1/amount",
    "transaction/2/amount",
    "transaction/3/amount",
    "transaction/1/note",
    "transaction/2/note",
    "transaction/3/note",
];
const COLUMNS: [&str; 2] = ["transaction/*/amount", "transaction/*/note"];

fn covers(selector: &str, path: &str) -> bool {
    match selector.split_once('*') {
        Some((before, after)) => path.starts_with(before) && path.ends_with(after),
        None => selector == path,
    }
}

struct Lent {
    company: usize,
    selectors: Vec<&'static str>,
    mode: Mode,
}

/// What happens in one seed, and what each company may know by then.
struct Simulation {
    world: World,
    alice: NodeId,
    companies: Vec<NodeId>,
    grants: Vec<Lent>,
    chance: TestRng,
    values: Vec<(&'static str, String)>,
    allowed: Vec<BTreeSet<String>>,
}

impl Simulation {
    fn begin(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let alice = world.person("alice");
        let companies: Vec<NodeId> = ["shop", "bank", "gym"]
            .iter()
            .map(|name| world.company(name))
            .collect();
        for company in &companies {
            world.expose(*company);
        }

        for company in &companies {
            world.pair(alice, *company);
        }

        let allowed = vec![BTreeSet::new(); companies.len()];
        let chance = TestRng::stream(seed, "grants");
        Self {
            world,
            alice,
            companies,
            grants: Vec::new(),
            chance,
            values: Vec::new(),
            allowed,
        }
    }

    fn set(&mut self, path: &'static str) {
        let text = format!("CANARY-{}-{path}-{}!", self.world.seed, self.values.len());
        self.world.set(self.alice, path, &text);
        self.world.settle();
        for grant in self
            .grants
            .iter()
            .filter(|grant| grant.mode == Mode::Follow)
        {
            if grant
                .selectors
                .iter()
                .any(|selector| covers(selector, path))
            {
                self.allowed[grant.company].insert(text.clone());
            }
        }
        self.values.push((path, text));
    }

    fn present(&self, path: &str) -> Option<&String> {
        self.values
            .iter()
            .rev()
            .find(|(set, _)| *set == path)
            .map(|(_, text)| text)
    }

    fn lend(&mut self) {
        let company = usize::try_from(self.chance.below(3)).unwrap();
        let mode = *self
            .chance
            .pick(&[Mode::Follow, Mode::Once, Mode::Reference])
            .unwrap();
        let mut selectors = Vec::new();
        for selector in FIELDS.iter().chain(&COLUMNS) {
            if self.chance.happens(250_000) {
                selectors.push(*selector);
            }
        }
        if selectors.is_empty() {
            return;
        }

        let terms = GrantOptions {
            mode,
            ..GrantOptions::default()
        };
        self.world
            .grant_with_view(self.alice, self.companies[company], &selectors, terms);
        self.world.settle();
        let lent = FIELDS
            .iter()
            .filter(|path| selectors.iter().any(|selector| covers(selector, path)));
        let lent: Vec<&str> = lent.copied().collect();

        if mode == Mode::Reference {
            // One live read, of a field that is named.
            if let Some(path) = selectors.iter().find(|selector| !selector.contains('*')) {
                // A copy under another grant is read first; either way it is what this company may
                // know.
                let text = self.world.text(self.companies[company], self.alice, path);
                self.allowed[company].insert(text);
            }
        } else {
            let texts: Vec<String> = lent
                .iter()
                .filter_map(|path| self.present(path))
                .cloned()
                .collect();
            self.allowed[company].extend(texts);
        }

        self.grants.push(Lent {
            company,
            selectors,
            mode,
        });
    }
}

fn simulate(seed: u64) -> Simulation {
    let mut simulation = Simulation::begin(seed);
    for path in FIELDS {
        simulation.set(path);
    }

    for _ in 0..4 {
        simulation.lend();
        let path = *simulation.chance.pick(&FIELDS).unwrap();
        simulation.set(path);
    }

    simulation.world.settle();
    simulation
}

fn check(simulation: &Simulation, search: Search) -> (usize, u64) {
    let seed = simulation.world.seed;
    let mut opened = 0;
    let mut tries = 0;
    let spoils: Vec<_> = simulation
        .companies
        .iter()
        .map(|company| decrypt_all(&simulation.world.loot(*company, Vec::new()), search))
        .collect();
    for (company, spoils) in spoils.iter().enumerate() {
        let known = spoils.known_among(simulation.values.iter().map(|(_, text)| text.as_str()));
        let allowed: BTreeSet<&str> = simulation.allowed[company]
            .iter()
            .map(String::as_str)
            .collect();
        let beyond: Vec<_> = known.difference(&allowed).collect();
        let missed: Vec<_> = allowed.difference(&known).collect();
        assert!(
            beyond.is_empty(),
            "seed {seed}, company {company} opens what was not lent: {beyond:?}"
        );
        assert!(
            missed.is_empty(),
            "seed {seed}, the attacker is too weak, it misses {missed:?}"
        );
        opened += known.len();
        tries += spoils.tries;
    }

    // Each company's keys are tried on the other companies' cells, with the correct AAD.
    for (company, spoils_of_company) in spoils.iter().enumerate() {
        let keys: Vec<SecretKey> = spoils_of_company
            .keys
            .iter()
            .map(|bytes| SecretKey::from_bytes(*bytes))
            .collect();
        for (other, theirs) in spoils
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != company)
        {
            let (stolen, tried) = try_all(&keys, &theirs.sealed);
            assert!(
                stolen.is_empty(),
                "seed {seed}: a key of company {company} opens a value of company {other}"
            );
            tries += tried;
        }
    }
    (opened, tries)
}

#[test]
fn a_companys_whole_state_opens_exactly_what_was_lent() {
    let mut opened = 0;
    let mut tries = 0;
    for seed in 1_000..1_040 {
        let (some, tried) = check(&simulate(seed), Search::Keys);
        opened += some;
        tries += tried;
    }

    println!(
        "40 seeds, 3 companies each: {opened} values opened, all of them lent; {tries} keys tried on values"
    );
    assert!(opened > 300, "{opened}");
}

#[test]
fn not_even_with_each_32_bytes_that_it_ever_had_as_a_key() {
    let mut opened = 0;
    let mut tries = 0;
    for seed in 2_000..2_002 {
        let (some, tried) = check(&simulate(seed), Search::Everything);
        opened += some;
        tries += tried;
    }
    println!(
        "2 seeds with everything for a key: {opened} values opened, all of them lent; {tries} tries"
    );
}

#[test]
fn a_live_read_under_a_grant_to_somebody_else_is_answered_with_nothing() {
    let mut world = World::seeded(3_000);
    let alice = world.person("alice");
    let [shop, bank] = ["shop", "bank"].map(|name| world.company(name));
    for company in [shop, bank] {
        world.expose(company);
        world.pair(alice, company);
    }

    world.set(alice, "contact/me/city", "CANARY-city!");
    let live = GrantOptions {
        mode: Mode::Reference,
        ..GrantOptions::default()
    };
    world.grant_on(alice, bank, ["contact/me/city"], live);
    world.settle();
    assert_eq!(world.text(bank, alice, "contact/me/city"), "CANARY-city!");

    // The shop names the bank's grant, as a modified node could.
    let grant = world.held_grants(bank)[0];
    let before = world.height_of(alice, shop).0;
    world.stop(shop);
    let now_us = world.now_us;
    let node = &mut world.nodes[shop.0];
    let vault = node.vault();
    let now = node.now(now_us);
    let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
    let relationship = Relationship::resolve(&tx, "alice").unwrap();

    let read = Body::Read(Read {
        grant,
        selector: 0,
        record: None,
        nonce: [9; 16],
    });
    log::append(&mut tx, &relationship, &read, None).unwrap();
    let (writes, _) = tx.finish();
    node.disk.commit(&writes).unwrap();
    world.start(shop);
    world.run_for(Duration::from_secs(120));
    assert!(
        world.height_of(alice, shop).0 > before,
        "the shop's words have to arrive for this to say something"
    );

    let spoils = decrypt_all(&world.loot(shop, Vec::new()), Search::Everything);
    assert!(spoils.sessions > 0 && !spoils.knows("CANARY-city!"));
    assert!(decrypt_all(&world.loot(bank, Vec::new()), Search::Keys).knows("CANARY-city!"));
}
