//! One random run, in which people and companies act for a day or for weeks under the faults of
//! their seed.
//!
//! The invariants hold throughout. At the end all faults stop, and more is checked: both sides of
//! each pair agree, lent values are current, revoked ones are confirmed as deleted, and the nodes
//! go quiet.

mod convergence;
mod gifts;
mod relays;

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{
        limits::RESTORES_AHEAD_MAX,
        path::{FieldPath, Selector},
    },
    operations::view,
    sharing::grant::Ended,
    step::{
        command::{self, Direction, Mode, NodeKind, PeerState, PurgeState},
        table::{Key, Table},
    },
    wire::header::Hash,
};

pub use self::relays::relay_faults_for_seed;
use crate::{
    action::{Action, Actors, SIDE_ACTIONS},
    disk::{SimDisk, WriteFailure},
    fault::FaultProfile,
    invariant::{check_commits, check_home},
    listing_check::check_listings,
    model::{Backup, GrantFacts, Model, Span},
    network::{LinkQuality, NodeId},
    node::Reach,
    peer_attack::PeerAttack,
    rng::TestRng,
    world::World,
};

/// Frames that are kept to be played back.
const FRAMES_KEPT: usize = 400;
/// Steps of one node in ten quiet minutes.
const QUIET_STEPS_MAX: u64 = 400;

/// Two nodes and the tag of one relationship, since they may have paired more than once.
type Both<'a> = ((NodeId, NodeId), &'a Hash);

/// The statistics of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub simulated: Duration,
    pub steps: u64,
    pub actions: u64,
    pub faults: BTreeMap<&'static str, u64>,
    /// Watch events by kind, and how often keys were rotated.
    pub events: BTreeMap<&'static str, u64>,
    pub digest: [u8; 32],
}

/// A run under way.
pub struct Simulation {
    pub world: World,
    model: Model,
    rng: TestRng,
    room_rng: TestRng,
    relay_rng: TestRng,
    fault_profile: FaultProfile,
    next_text: u64,
    pace: u32,
    villain: Option<NodeId>,
    /// The widest jump of a clock. Heads signed during it become valid only after this long.
    wrong_by_ms: u64,
    snapshots: BTreeMap<NodeId, SimDisk>,
    backups: BTreeMap<NodeId, Vec<Backup>>,
    restores: BTreeMap<NodeId, u64>,
    side_rng: Vec<TestRng>,
    actions: u64,
}

impl Simulation {
    /// The beginning of the run of a seed.
    #[must_use]
    pub fn from_seed(seed: u64) -> Self {
        let mut rng = TestRng::stream(seed, "life");
        let mut world = World::seeded(seed);
        world.seen = Some(Vec::new());
        let fault_profile = FaultProfile::from_seed(seed);
        if fault_profile.replay > 0 {
            world.wiretap = Some(Vec::new());
        }

        let most = if seed % 50 == 49 { 10 } else { 3 };
        let persons = rng.between(1, most);
        let companies = rng.between(1, most);
        let mut relay_rng = TestRng::stream(seed, "markets");
        let mut reach = |usual, number| {
            relay_faults_for_seed(seed).map_or(usual, |_| relays::reach(&mut relay_rng, number))
        };
        for number in 0..persons {
            let reach = reach(
                if rng.below(2) == 0 {
                    Reach::Anyone
                } else {
                    Reach::Nobody
                },
                number,
            );
            world.node(&format!("person {number}"), NodeKind::Person, reach);
        }

        for number in 0..companies {
            world.node(
                &format!("company {number}"),
                NodeKind::Company,
                reach(Reach::Anyone, number),
            );
        }

        Self {
            world,
            model: Model::default(),
            rng,
            room_rng: TestRng::stream(seed, "room"),
            relay_rng,
            fault_profile,
            next_text: 0,
            // One run in nine is of weeks, so that keys are changed in it.
            pace: if seed % 9 == 8 { 72 } else { 1 },
            villain: None,
            wrong_by_ms: 0,
            snapshots: BTreeMap::new(),
            backups: BTreeMap::new(),
            restores: BTreeMap::new(),
            side_rng: SIDE_ACTIONS
                .iter()
                .map(|(name, ..)| TestRng::stream(seed, name))
                .collect(),
            actions: 0,
        }
    }

    /// Executes the whole run.
    ///
    /// # Panics
    /// If an invariant or a final check fails.
    pub fn run(&mut self) -> Report {
        let fault_rates = relay_faults_for_seed(self.world.seed);
        if fault_rates.is_some() {
            self.choose_relays();
        }

        self.meet();
        if let Some(fault_rates) = fault_rates {
            self.part_two();
            self.world.relays.fault_rates = fault_rates;
        }

        let actions = 140;
        self.world.network.lines = self.fault_profile.lines;
        for number in 0..actions {
            let gap = self.pace * Duration::from_millis(self.rng.between(10, 1_200_000));
            let gap = if self.rng.below(3) == 0 {
                gap / 100
            } else {
                gap
            };
            self.world.run_for(gap);
            self.trouble();
            self.act();
            if number % 12 == 0 {
                self.check_homes();
            }
        }

        self.calm_down();
        self.check_homes();
        self.check_agreement();
        self.check_quiet();
        Report {
            simulated: Duration::from_micros(self.world.now_us),
            steps: self.world.steps,
            actions: self.actions,
            faults: self.world.faults.clone(),
            events: self.events(),
            digest: self.world.trace.digest(),
        }
    }

    fn events(&self) -> BTreeMap<&'static str, u64> {
        let mut events: BTreeMap<&'static str, u64> = BTreeMap::new();
        for (_, happening) in &self.world.happened {
            *events.entry(happening.event.as_str()).or_default() += 1;
        }

        let changed = self
            .ids()
            .into_iter()
            .map(|id| self.world.key_changes(id))
            .sum();
        events.insert("keys changed", changed);
        events.insert(
            "relayed messages posted",
            self.world.relays.posted.len() as u64,
        );
        events
    }

    fn actors(&mut self) -> Actors<'_> {
        Actors {
            world: &mut self.world,
            model: &mut self.model,
            rng: &mut self.rng,
            next_text: &mut self.next_text,
            pace: self.pace,
            cut_off: self.fault_profile.cut_off,
        }
    }

    /// Pairs people with most companies before the faults begin.
    fn meet(&mut self) {
        let of_kind = |world: &World, kind| -> Vec<NodeId> {
            world
                .nodes
                .iter()
                .filter(|node| node.kind == kind)
                .map(|node| node.id)
                .collect()
        };

        for person in of_kind(&self.world, NodeKind::Person) {
            for company in of_kind(&self.world, NodeKind::Company) {
                if self.rng.below(3) > 0 {
                    self.actors().pair(person, company);
                }
            }
        }
        self.world.settle();
    }

    fn act(&mut self) {
        let action = Action::draw(&mut self.rng);
        self.actions += 1;
        self.actors().act(action);
        check_commits(&mut self.world, &mut self.model);
        for (place, (_, one_in, act)) in SIDE_ACTIONS.iter().enumerate() {
            if self.side_rng[place].below(*one_in) == 0 {
                std::mem::swap(&mut self.rng, &mut self.side_rng[place]);
                act(&mut self.actors());
                std::mem::swap(&mut self.rng, &mut self.side_rng[place]);
                check_commits(&mut self.world, &mut self.model);
            }
        }

        // A crashed node restarts some time later.
        for node in 0..self.world.nodes.len() {
            let id = NodeId(node);
            if !self.world.is_running(id) && !self.world.starts_later(id) {
                let spell = FaultProfile::draw_outage(&mut self.rng);
                self.world.start_in(id, spell);
            }
        }
    }

    fn anyone(&mut self) -> NodeId {
        let count = u64::try_from(self.world.nodes.len()).expect("a small world");
        NodeId(usize::try_from(self.rng.below(count)).expect("a small world"))
    }

    /// Injects faults before an action.
    fn trouble(&mut self) {
        let fault_profile = self.fault_profile.clone();
        let victim = self.anyone();
        if self.rng.happens(fault_profile.crash) {
            let boundaries = self.rng.below(40);
            self.world.crash_after(victim, boundaries);
        }

        if self.rng.happens(fault_profile.refused_commit) {
            let how = [
                WriteFailure::Full,
                WriteFailure::FailedAndLost,
                WriteFailure::FailedAndKept,
            ];
            let how = *self.rng.pick(&how).expect("three ways");
            if self.rng.below(4) == 0 {
                self.world.nodes[victim.0].disk.refuse_vault(how);
            } else {
                self.world.nodes[victim.0].disk.refuse_next(how);
            }
            self.world.note_fault("refused commit");
        }

        if self.rng.happens(fault_profile.stop) {
            self.world.stop(victim);
        }

        self.fill_and_empty_disks(fault_profile.short_of_room);
        if relay_faults_for_seed(self.world.seed).is_some() {
            self.trouble_relays(victim);
        }

        if self.rng.happens(fault_profile.cut) {
            let other = self.anyone();
            if other != victim {
                self.world.cut(victim, other);
            }
        } else if !self.world.network.is_whole() && self.rng.below(4) == 0 {
            self.world.heal();
        }

        if self.rng.happens(fault_profile.moves)
            && self.world.nodes[victim.0].reach == Reach::Anyone
        {
            self.world.change_addresses(victim);
        }

        if self.rng.happens(fault_profile.clock) {
            // The jump is hours in a one-day run, and days in a run of weeks.
            let most = i64::from(self.pace) * 10_800_000;
            let jump =
                i64::try_from(self.rng.below(2 * most.unsigned_abs())).expect("some days") - most;
            self.model.clock_was_set(victim);
            self.wrong_by_ms = self.wrong_by_ms.max(jump.unsigned_abs());
            self.world.note_fault("clock jump");
            self.world.set_clock_ahead(victim, jump);
        }

        for id in self.ids() {
            if self.world.nodes[id.0].clock_ahead_ms != 0 && self.rng.below(6) == 0 {
                self.world.set_clock_ahead(id, 0);
            }
        }
        if self.rng.happens(fault_profile.replay) {
            self.play_back(victim);
        }
        if self.rng.happens(fault_profile.rollback) {
            self.put_back(victim);
        }
        if self.rng.happens(fault_profile.evil) {
            self.turn_evil(victim);
        }

        if fault_profile.backup > 0 {
            if self.rng.happens(fault_profile.backup) {
                self.back_up_or_restore(victim);
            }
            if self.rng.below(3) == 0 {
                self.resume(victim);
            }
        }
    }

    /// Nearly fills some disk, and frees others. It has its own random stream, so that it does not
    /// change the other draws of a run.
    fn fill_and_empty_disks(&mut self, chance: u32) {
        for id in self.ids() {
            if self.world.is_low_on_space(id) && self.room_rng.below(8) == 0 {
                self.world.set_low_on_space(id, false);
            }
        }
        if self.room_rng.happens(chance) {
            let victim = self
                .room_rng
                .pick(&self.ids())
                .copied()
                .expect("a world is not empty");
            self.world.note_fault("disk nearly full");
            self.world.set_low_on_space(victim, true);
        }
    }

    /// Backs up a home, or loses it and restores one of its backups.
    fn back_up_or_restore(&mut self, victim: NodeId) {
        check_commits(&mut self.world, &mut self.model);
        let backups = self.backups.entry(victim).or_default();
        let picked = self.rng.pick(backups).cloned();
        let backup = match picked {
            Some(backup) if self.rng.below(2) == 0 => backup,
            _ => {
                let now = Span {
                    begun_us: self.world.now_us,
                    done_us: self.world.now_us,
                };
                self.model.observe_grants(&self.world, victim, now);
                let backup = self.model.backup(&self.world, victim);
                self.backups.entry(victim).or_default().push(backup);
                self.world.note_fault("backup");
                return;
            }
        };

        // A person who is interrupted or unsure restores again, although peers may have heard of
        // the first restore.
        let times = if self.rng.below(4) == 0 { 2 } else { 1 };
        for _ in 0..times {
            let restores = self.restores.entry(victim).or_default();
            if *restores == RESTORES_AHEAD_MAX {
                // Peers refuse a node that is restored more often.
                return;
            }

            *restores += 1;
            self.world.crash(victim);
            check_commits(&mut self.world, &mut self.model);
            self.model.learn_pseudonyms(&self.world, victim);
            self.world.restore_unannounced(victim, backup.disk.clone());
            self.model.record_restore(&self.world, victim, &backup);
            self.world.start(victim);
            self.world
                .run_for(Duration::from_millis(self.rng.between(1, 5_000)));
        }
    }

    /// Says yes to the restores that a node is asked about, and resumes its suspended grants.
    fn resume(&mut self, node: NodeId) {
        if !self.world.is_running(node) {
            return;
        }

        check_commits(&mut self.world, &mut self.model);
        // From then on a company resumes most customers by itself.
        self.world.command(
            node,
            allod_protocol::operations::review::Approve("gifts".to_owned()),
        );
        for restored in self.restores.keys() {
            self.world.say_yes_to(node, *restored);
        }
        for known in self.world.known_peers(node) {
            if known.state == PeerState::Restored && self.world.is_running(node) {
                let peer = known.petname;
                self.world.command(node, command::Resume { peer });
                self.world.note_fault("what a restore suspended goes on");
            }
        }
    }

    fn play_back(&mut self, victim: NodeId) {
        let Some(frames) = &mut self.world.wiretap else {
            return;
        };
        if frames.len() > FRAMES_KEPT {
            frames.drain(..frames.len() - FRAMES_KEPT);
        }
        let Some(frame) = self.rng.pick(frames).cloned() else {
            return;
        };

        let mut bytes = frame.bytes;
        if self.rng.below(2) == 0 && !bytes.is_empty() {
            let place =
                usize::try_from(self.rng.below(bytes.len() as u64)).expect("within a frame");
            bytes[place] ^= 1 << self.rng.below(8);
        }

        self.world.note_fault("replayed frame");
        let links = self
            .world
            .network
            .links_of(self.world.nodes[victim.0].process());
        match self.rng.pick(&links).copied() {
            Some(link) if self.rng.below(2) == 0 => {
                self.world.inject_over(victim, link, frame.channel, bytes);
            }
            _ => self.world.inject(victim, frame.channel, bytes),
        }
    }

    /// The one node of this run that is evil does something to another.
    fn turn_evil(&mut self, victim: NodeId) {
        let villain = *self.villain.get_or_insert(victim);
        if victim == villain || self.model.is_tampered(victim) {
            return;
        }

        check_commits(&mut self.world, &mut self.model);
        let kind = PeerAttack::draw(&mut self.rng);
        if kind.try_run(&mut self.world, &mut self.rng, villain, victim) {
            self.model.mark_tampered(villain);
            check_commits(&mut self.world, &mut self.model);
            self.model.mark_tampered(villain);
        }
    }

    /// Takes a snapshot of a home, or rolls it back to its snapshot.
    fn put_back(&mut self, victim: NodeId) {
        match self.snapshots.remove(&victim) {
            None => {
                self.snapshots
                    .insert(victim, self.world.nodes[victim.0].disk.clone());
            }
            Some(old) => {
                self.world.crash(victim);
                self.world.nodes[victim.0].disk = old;
                self.world.note_fault("home put back");
                check_commits(&mut self.world, &mut self.model);
                self.model.mark_tampered(victim);
                self.world.start(victim);
            }
        }
    }

    fn ids(&self) -> Vec<NodeId> {
        self.world.nodes.iter().map(|node| node.id).collect()
    }

    fn check_homes(&mut self) {
        check_commits(&mut self.world, &mut self.model);
        for id in self.ids() {
            check_home(&self.world, &self.model, id);
            self.check_gifts_stay(id);
        }
    }

    /// All faults end, and there is time for everything to arrive.
    fn calm_down(&mut self) {
        for id in self.ids() {
            self.world.set_low_on_space(id, false);
        }

        self.world.network.lines = LinkQuality::CALM;
        self.world.heal();
        self.calm_relays();
        for id in self.ids() {
            if self.world.nodes[id.0].clock_ahead_ms != 0 {
                self.world.set_clock_ahead(id, 0);
            }
            self.world.nodes[id.0].disk.clear_failures();
            self.world.recover(id);
        }

        for restored in self.restores.keys() {
            self.world.announce_restore(*restored);
        }
        self.have_companies_meet();
        self.bring_calls_forward();
        // Heads signed in the future are accepted only when their time has come.
        self.world
            .run_for(Duration::from_millis(self.wrong_by_ms) + Duration::from_secs(2_700));
        self.resume_all();
        if relay_faults_for_seed(self.world.seed).is_some() {
            self.wait_for_posts();
            // Two restored peers may meet only during that wait, and have loans to resume.
            self.resume_all();
        }

        if self.bring_calls_forward() {
            self.world.run_for(Duration::from_secs(900));
        }

        // A grant may end after its holder's system has followed, which then has to follow again.
        for _ in 0..16 {
            self.let_systems_follow();
            // The end of a grant that expires about now may still be in flight.
            while self.model.is_an_end_near(self.world.now_us) {
                self.world.run_for(Duration::from_secs(60));
            }

            if self
                .model
                .connectors
                .keys()
                .all(|node| self.world.rows(*node, Table::HeldPurges) == 0)
            {
                break;
            }
        }

        let span = Span {
            begun_us: self.world.now_us,
            done_us: self.world.now_us,
        };
        for id in self.ids() {
            self.model.observe_grants(&self.world, id, span);
        }
    }

    /// Lets each company's system catch up, and gives the confirmations that this releases the time
    /// to arrive.
    fn let_systems_follow(&mut self) {
        for connector in self.model.connectors.values_mut() {
            connector.follow(&mut self.world);
            if !self.model.tampered.contains(&connector.node) {
                connector.check(&mut self.world);
            }
        }
        if !self.model.connectors.is_empty() {
            self.world.run_for(Duration::from_secs(900));
        }
    }

    /// Makes companies sync with each other, since neither dials without a reason. They stay
    /// connected afterwards.
    fn have_companies_meet(&mut self) {
        let is_company = |world: &World, id: NodeId| world.nodes[id.0].kind == NodeKind::Company;
        for id in self.ids() {
            for known in self.world.known_peers(id) {
                let other = self.world.named(&known.calls_itself);
                if is_company(&self.world, id)
                    && other.is_some_and(|other| is_company(&self.world, other))
                {
                    self.world.command(
                        id,
                        command::Sync {
                            peer: Some(known.petname.into()),
                        },
                    );
                }
            }
        }
    }

    /// Has each person call the companies that rest, which she would do only within a month. Returns
    /// whether there are any.
    fn bring_calls_forward(&mut self) -> bool {
        let mut has_called = false;
        for id in self.ids() {
            if self.world.nodes[id.0].kind != NodeKind::Person || !self.world.is_running(id) {
                continue;
            }
            for known in self.world.known_peers(id) {
                let name = known.petname.clone().into();
                let shown = self.world.try_run(id, command::Peer { name });
                if shown.is_ok_and(|shown| shown.next_visit.is_some()) {
                    let peer = known.petname.into();
                    self.world.command(id, command::Sync { peer: Some(peer) });
                    has_called = true;
                }
            }
        }
        has_called
    }

    /// Has every node resume what restores have suspended, and lets that arrive.
    fn resume_all(&mut self) {
        if self.fault_profile.backup == 0 {
            return;
        }

        for id in self.ids() {
            self.resume(id);
        }
        self.world.run_for(Duration::from_secs(2_700));
    }

    fn check_agreement(&mut self) {
        let mut honest = self.ids();
        honest.retain(|id| !self.model.is_tampered(*id));
        for id in &honest {
            let view = self.world.run_ok(*id, view::Verify { peer: None });
            let known = self.world.known_peers(*id);
            let bad: Vec<_> = view
                .gaps
                .iter()
                .filter(|(_, facts)| !self.is_of_tampered(facts, &known))
                .collect();
            assert!(
                bad.is_empty(),
                "the logs of {} do not verify: {bad:?}",
                self.world.name(*id)
            );

            check_listings(&self.world, &self.model, *id);
            for known in self.world.known_peers(*id) {
                let other = self
                    .world
                    .named(&known.calls_itself)
                    .expect("all peers are in this world");
                if self.model.is_tampered(other) {
                    continue;
                }

                let name = self.world.name(*id);
                let peer = self.world.name(other);
                assert_ne!(
                    known.state,
                    PeerState::Frozen,
                    "{name} froze {peer}, and both are honest"
                );

                let there = self
                    .world
                    .known_peer_by_tag(other, &known.tag)
                    .is_some_and(|there| there.state != PeerState::Pending);
                let both = ((*id, other), &known.tag);
                let meet = self.find_each_other(both) && !self.wait_for_each_other(both);
                if known.state == PeerState::Paired && there && meet {
                    assert_eq!(
                        known.queued, 0,
                        "{name} has entries that {peer} did not take in"
                    );
                    self.check_alike(both);
                }
            }
        }

        let grants: Vec<_> = self.model.grants.values().cloned().collect();
        for facts in grants {
            if !honest.contains(&facts.owner) || !honest.contains(&facts.peer) {
                continue;
            }
            self.check_grant(&facts);
        }
    }

    /// Whether one of two nodes can be dialled where the other believes it to be. If both moved
    /// before one could tell, they have lost each other until somebody tells one of them.
    fn find_each_other(&self, ((one, other), tag): Both<'_>) -> bool {
        // A company calls when it has news or has moved. One that can't be dialled does not know
        // who looks for it.
        let calls = |node: NodeId| {
            let node = &self.world.nodes[node.0];
            node.kind == NodeKind::Person || matches!(node.reach, Reach::Anyone | Reach::Public)
        };
        let there = self.finds(one, other, tag);
        let back = self.finds(other, one, tag);
        there && (back || calls(one)) || back && calls(other)
    }

    /// Whether a node can be dialled where another believes it to be.
    fn finds(&self, from: NodeId, to: NodeId, tag: &Hash) -> bool {
        let known = self.world.known_peer_by_tag(from, tag);
        known.is_some_and(|known| self.world.found_at(&known.addresses) == Some(to))
            || self.finds_mailbox(from, to, tag)
    }

    /// Whether a restored node is rightly still waiting for its peer. It has only an outdated
    /// address, and the peer has closed the relationship or is a company with nothing to send.
    fn wait_for_each_other(&self, ((one, other), tag): Both<'_>) -> bool {
        let mut waits = false;
        for (back, away) in [(one, other), (other, one)] {
            if self
                .world
                .known_peer_by_tag(back, tag)
                .is_some_and(|known| known.waits)
            {
                waits = true;
                // Its own backup may be from before they met.
                let there = self
                    .world
                    .known_peer_by_tag(away, tag)
                    .filter(|known| known.state != PeerState::Pending);
                let Some(there) = there else { continue };

                let ended = there.state == PeerState::Closed;
                let calls = self.world.nodes[away.0].kind == NodeKind::Person
                    && self.finds(away, back, tag);
                let back_name = self.world.name(back);
                let name = self.world.name(away);
                let finds = self.finds(back, away, tag);
                assert!(
                    !finds,
                    "{back_name} was put back, finds {name} and has not met it since"
                );
                assert!(
                    ended || !calls,
                    "{name} finds {back_name}, which was put back, and has not met it since"
                );
            }
        }
        waits
    }

    fn is_of_tampered(
        &self,
        facts: &[(&str, String)],
        known: &[crate::inspect::KnownPeer],
    ) -> bool {
        let peer = facts
            .iter()
            .find(|(name, _)| *name == "peer")
            .map(|(_, peer)| peer);
        let known = known.iter().find(|known| Some(&known.petname) == peer);
        known
            .and_then(|known| self.world.named(&known.calls_itself))
            .is_some_and(|id| self.model.is_tampered(id))
    }

    /// Both sides of a grant hold what they should.
    fn check_grant(&mut self, facts: &GrantFacts) {
        let owner = self.world.name(facts.owner).to_owned();
        let peer = self.world.name(facts.peer).to_owned();
        let given = self.world.stored_grants(facts.owner, Direction::Given);
        let known =
            [facts.owner, facts.peer].map(|node| self.world.known_peer_by_tag(node, &facts.tag));
        let [Some(at_owner), Some(at_peer)] = known else {
            return;
        };

        let both = ((facts.owner, facts.peer), &facts.tag);
        let pending = [&at_owner, &at_peer]
            .iter()
            .any(|known| known.state == PeerState::Pending);
        if pending || !self.find_each_other(both) || self.wait_for_each_other(both) {
            return;
        }

        let closed = at_owner.state != PeerState::Paired;
        let given = given.iter().find(|row| row.id == facts.id);
        for (place, selector) in facts.selectors.iter().enumerate() {
            let place = u16::try_from(place).expect("few");
            let cells = self.world.inspect(facts.peer, |tx| {
                let Some(grant) = self.world.scoped_grant_id(facts.peer, facts.id) else {
                    return 0;
                };
                tx.scan_raw(&Key::cells_of(grant, place), None, usize::MAX)
                    .map_or(0, |rows| rows.len())
            });
            let Some(given) = given else {
                assert!(facts.lost, "looked at in every home");
                assert_eq!(
                    cells, 0,
                    "{peer} kept {selector}, which {owner} had lent in a home that was lost"
                );
                continue;
            };

            if self.model.gone_for_good.contains(&(facts.id, place)) {
                let gone = given.selectors[usize::from(place)].revoked_at.is_some()
                    || given.ended.is_some();
                assert!(
                    gone,
                    "I2: {owner} was put back, and lends {selector} again, which {peer} had said is gone"
                );
            }

            let over =
                given.ended.is_some() || given.selectors[usize::from(place)].revoked_at.is_some();
            if over {
                assert_eq!(
                    cells, 0,
                    "{peer} kept cells of {selector}, which {owner} lends no more"
                );
            } else if facts.mode == Mode::Follow
                && given.is_active(self.world.wall_clock(facts.owner))
                && !closed
            {
                self.check_followed(facts, &at_peer.petname, selector, cells);
            } else if facts.mode == Mode::Give
                && given.is_active(self.world.wall_clock(facts.owner))
                && !closed
            {
                self.check_given(facts, selector);
            }
        }

        if let Some(given) =
            given.filter(|given| matches!(given.ended, Some(Ended::Revoked { .. })))
        {
            assert!(
                given.purge == PurgeState::Confirmed || given.is_purge_lost(),
                "{owner} never heard that {peer} purged {}",
                facts.id
            );
        }
    }

    fn check_followed(&self, facts: &GrantFacts, petname: &str, selector: &Selector, cells: usize) {
        let owner = facts.owner;
        let peer = facts.peer;
        let name = self.world.name(owner);
        let reader = self.world.name(peer);
        let value = |path: &FieldPath| {
            let is_theirs = self.world.may_have(owner, &facts.tag, selector, path);
            let stored = self.world.stored_value(owner, path);
            if is_theirs { stored } else { None }
        };

        match selector {
            Selector::Field(path) => {
                let source = facts.source_of(path);
                let mut own = value(&source).map(|(text, _)| text);
                if source != *path && self.world.has_lost_address(owner, facts.id) {
                    own = None;
                }
                assert_eq!(
                    cells,
                    usize::from(own.is_some()),
                    "{reader} does not have {path} of {name} as it is"
                );

                let place = (0..).zip(&facts.selectors).find(|(_, it)| *it == selector);
                let held =
                    place.and_then(|(place, _)| self.world.held_text(peer, facts.id, place, None));
                assert_eq!(
                    held, own,
                    "{reader} does not hold {source} of {name} as it is"
                );

                // A read of the path alone gives the latest of the addresses that are lent.
                let has_other_address = self.model.grants.values().any(|other| {
                    (other.owner, other.tag) == (owner, facts.tag)
                        && (other.source_of(path) != source
                            || self.world.has_lost_address(owner, other.id))
                        && other.taken.contains(&None)
                });
                // A value that was lent once stays readable after its owner removes it.
                if own.is_some() && !has_other_address && !facts.is_for_order {
                    let read = self.world.peek_named(peer, petname, &path.to_string());
                    assert_eq!(
                        read, own,
                        "{reader} does not read {path} of {name} as it is"
                    );
                }
            }
            Selector::Column { kind, field } => {
                let has = |id: &allod_protocol::model::path::RecordId| {
                    let record = allod_protocol::model::path::RecordPath {
                        kind: kind.clone(),
                        id: id.clone(),
                    };
                    value(&record.field(field.clone()))
                };
                let there = self
                    .model
                    .record_ids(owner, kind)
                    .iter()
                    .filter(|id| has(id).is_some())
                    .count();
                assert_eq!(
                    cells, there,
                    "{reader} does not have {selector} of {name} as it is"
                );
            }
        }
    }

    /// Checks that the nodes send nothing except lease renewals.
    fn check_quiet(&mut self) {
        let before = self.world.steps;
        self.world.run_for(Duration::from_secs(600));
        let steps = self.world.steps - before;
        let nodes = u64::try_from(self.world.nodes.len()).expect("a small world");
        assert!(
            steps <= QUIET_STEPS_MAX * nodes,
            "{steps} steps in ten minutes in which nothing happened"
        );

        // An expiring grant can start a job at any moment, but each job ends soon.
        let rests = (0..5).any(|_| {
            self.world.run_for(Duration::from_secs(10));
            self.at_work().is_none()
        });
        assert!(rests, "{:?} is at a job without an end", self.at_work());
    }

    /// An honest node that has a job to do.
    fn at_work(&self) -> Option<&str> {
        let honest = self
            .ids()
            .into_iter()
            .filter(|id| !self.model.is_tampered(*id));
        let mut at_work = honest.filter(|id| self.world.rows(*id, Table::Jobs) > 0);
        at_work.next().map(|id| self.world.name(id))
    }
}
