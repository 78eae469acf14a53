//! A life of one customer and one shop, with a thief of either's backups, a phone that stays
//! closed, and markets that lose their data or end.
//!
//! - After every step: if she reads "confirmed" on any of her devices, the shop has no key of that
//!   loan.
//! - At the end, when the faults have stopped: each revocation has arrived if there is a route.
//! - A replayed "take back everything" has ended no later loan.
//!
//! The first two have two exceptions, each with a thief who was believed. That device has believed
//! a thief of the shop's backup after a whole pause. Or it has disconnected, and the shop was then
//! restored and has believed a thief of her backup.

use std::{collections::BTreeSet, time::Duration};

use allod_protocol::{
    model::id::{GrantId, LogId},
    operations::view,
    peer::{
        domain::{self, CheckResult, ListedAddresses, ManageDomain, RecordCheck},
        log,
        markets::ManageMarkets,
        pairing::invitation_boxes::ListCounterBoxes,
        platform::Platform,
        relationship::Relationship,
        routes::FollowMarkets,
    },
    step::{
        command::{self, Delivery, Direction, Lending, Mode, NodeKind, PeerState},
        tx::Tx,
    },
};

use crate::{
    action::purpose,
    disk::SimDisk,
    inspect::intact,
    life::Report,
    market::{MarketFaults, url},
    network::NodeId,
    node::Reach,
    rng::TestRng,
    scenario::{full_page, set},
    world::{World, micros},
};

const ACTIONS: u64 = 40;
const FIELDS: [&str; 3] = ["contact/me/city", "contact/me/street", "contact/me/phone"];
const MARKETS: [&str; 2] = ["one", "two"];
/// Enough for a lost post to be repeated, and for the counter to get its turn of dials.
const CALM: Duration = Duration::from_secs(15 * 3_600);

/// A run under way.
pub struct Theft {
    pub world: World,
    rng: TestRng,
    shop: NodeId,
    /// Her first device, and a second one once she has restored a backup there.
    devices: Vec<NodeId>,
    thief: Option<NodeId>,
    her_backups: Vec<SimDisk>,
    shop_backups: Vec<SimDisk>,
    has_first_market_ended: bool,
    /// The loans that the shop held when a device took them back.
    revoked: Vec<(NodeId, GrantId)>,
    /// The loans that nobody has taken back.
    running: BTreeSet<GrantId>,
    confirmed: BTreeSet<(NodeId, GrantId)>,
    /// The logs that the shop had in its backups.
    shops_logs: BTreeSet<LogId>,
    thiefs_logs: BTreeSet<LogId>,
    /// The devices that have believed the thief, or whose place he has taken.
    deceived: BTreeSet<NodeId>,
    /// The devices that had disconnected when the shop was restored. They never call it again, so
    /// it can't learn from them what its backup lacks.
    gone_before_restore: BTreeSet<NodeId>,
    /// How many of the world's watch events have been looked at.
    seen: usize,
}

impl Theft {
    /// The beginning of the run of a seed.
    #[must_use]
    pub fn from_seed(seed: u64) -> Self {
        let mut rng = TestRng::stream(seed, "theft");
        let mut world = World::seeded(seed);
        let shop_reach = if rng.below(2) == 0 {
            Reach::Private
        } else {
            Reach::Public
        };
        let shop = world.node("shop", NodeKind::Company, shop_reach);
        let ana = world.node("ana", NodeKind::Person, Reach::Private);
        if rng.below(2) == 0 {
            world.stop(ana);
            world.nodes[ana.0].platform = Platform::Phone;
            world.nodes[ana.0].reach = Reach::Nobody;
            world.start(ana);
        }

        Self {
            world,
            rng,
            shop,
            devices: vec![ana],
            thief: None,
            her_backups: Vec::new(),
            shop_backups: Vec::new(),
            has_first_market_ended: false,
            revoked: Vec::new(),
            running: BTreeSet::new(),
            confirmed: BTreeSet::new(),
            shops_logs: BTreeSet::new(),
            thiefs_logs: BTreeSet::new(),
            deceived: BTreeSet::new(),
            gone_before_restore: BTreeSet::new(),
            seen: 0,
        }
    }

    /// Executes the whole run.
    ///
    /// # Panics
    /// If an invariant or a final check fails.
    pub fn run(&mut self) -> Report {
        self.meet();
        self.world.markets.temper = if self.rng.below(2) == 0 {
            MarketFaults::LYING
        } else {
            MarketFaults::default()
        };
        for _ in 0..ACTIONS {
            self.act();
            let longest_s = *self
                .rng
                .pick(&[1, 20, 20, 900, 900, 900, 20_000, 150_000])
                .expect("there are some");
            let gap = Duration::from_millis(self.rng.between(1, longest_s * 1_000));
            self.run_for(gap);
        }

        self.calm_down();
        self.check_arrivals();
        self.check_later_loans();
        Report {
            simulated: Duration::from_micros(self.world.now_us),
            steps: self.world.steps,
            actions: ACTIONS,
            faults: self.world.faults.clone(),
            events: [(
                "revocations confirmed beside a thief or a lost market",
                self.confirmed.len() as u64,
            )]
            .into(),
            digest: self.world.trace.digest(),
        }
    }

    fn meet(&mut self) {
        let ana = self.devices[0];
        self.world.add_market(self.shop, MARKETS[0]);
        self.world
            .run_ok(self.shop, ManageDomain::Prove("shop.example".to_owned()));
        self.world.pair(self.shop, ana);
        for field in FIELDS {
            self.world.set(ana, field, "first");
        }

        self.lend(ana);
        self.world.settle();
        self.read_domain(ana);
        self.back_up();
    }

    fn act(&mut self) {
        let device = *self.rng.pick(&self.devices).expect("she has one");
        match self.rng.below(40) {
            0..=6 => self.lend(device),
            7..=12 => self.take_back(device),
            13 | 14 => self.take_back_everything(device),
            15 if self.rng.below(3) == 0 => self.disconnect(device),
            15..=17 => self.back_up(),
            18..=20 => self.steal(),
            21 => self
                .thief
                .into_iter()
                .for_each(|thief| self.world.stop(thief)),
            22 => self.restore_her(),
            23 if self.rng.below(2) == 0 => self.restore_shop(),
            23..=25 => {
                self.world.note_fault("a device stays closed");
                self.world.stop(device);
            }
            26..=28 => self.world.stop(self.shop),
            29..=31 => drop(self.world.recover(self.shop)),
            32 | 33 => self.world.wipe_markets(),
            34 => self.end_first_market(),
            35 | 36 => self.follow_markets(device),
            37 => self.resume(device),
            _ => self.open(device),
        }
    }

    fn open(&mut self, device: NodeId) {
        self.world.recover(device);
    }

    fn lend(&mut self, device: NodeId) {
        self.open(device);
        let field = self.rng.pick(&FIELDS).expect("there are some");
        self.world
            .command(device, set(field, &format!("value {}", self.world.now_us)));

        let selectors = vec![field.parse().expect("a selector")];
        let mode = if self.rng.below(4) == 0 {
            Mode::Once
        } else {
            Mode::Follow
        };
        let lending = Lending {
            peer: "shop".to_owned(),
            selectors,
            purpose: purpose(),
            until: None,
            mode,
            terms: None,
        };
        let before = self.given(device);
        self.world.command(
            device,
            command::Grant {
                lending,
                lease: None,
                address: None,
            },
        );
        self.running.extend(self.given(device).difference(&before));
    }

    fn given(&self, device: NodeId) -> BTreeSet<GrantId> {
        let grants = self.world.stored_grants(device, Direction::Given);
        grants
            .iter()
            .filter(|grant| grant.ended.is_none())
            .map(|grant| grant.id)
            .collect()
    }

    fn take_back(&mut self, device: NodeId) {
        self.open(device);
        let given = Vec::from_iter(self.given(device));
        let Some(grant) = self.rng.pick(&given).copied() else {
            return;
        };

        self.end_loans(
            device,
            vec![grant],
            command::RevokeGrant {
                grant: grant.to_full_string(),
            },
        );
    }

    fn take_back_everything(&mut self, device: NodeId) {
        self.open(device);
        let held = self.held();
        self.end_loans(
            device,
            held,
            command::RevokePeer {
                peer: "shop".to_owned(),
                selectors: Vec::new(),
            },
        );
    }

    fn disconnect(&mut self, device: NodeId) {
        self.open(device);
        let held = self.held();
        self.end_loans(
            device,
            held,
            command::Forget {
                peer: "shop".to_owned(),
            },
        );
    }

    fn held(&self) -> Vec<GrantId> {
        self.world
            .stored_grants(self.shop, Direction::Held)
            .iter()
            .map(|grant| grant.id)
            .collect()
    }

    fn end_loans(
        &mut self,
        device: NodeId,
        mut loans: Vec<GrantId>,
        command: impl command::Command,
    ) {
        loans.retain(|grant| self.is_readable(*grant));
        let before = self.given(device);
        if self.world.try_run(device, command).is_ok() {
            self.revoked
                .extend(loans.into_iter().map(|grant| (device, grant)));
        }

        let after = self.given(device);
        self.running
            .retain(|grant| after.contains(grant) || !before.contains(grant));
    }

    fn is_readable(&self, grant: GrantId) -> bool {
        self.world.has_key(self.shop, grant, 0)
    }

    fn back_up(&mut self) {
        self.shops_logs
            .insert(self.inspect_peer(self.shop, |tx, peer| intact(log::load_own(tx, peer)).log));
        self.her_backups
            .push(self.world.nodes[self.devices[0].0].backup());
        self.shop_backups
            .push(self.world.nodes[self.shop.0].backup());
    }

    /// The thief restores a backup, or runs it as it is. He may also answer at the shop's address.
    fn steal(&mut self) {
        let thief = *self.thief.get_or_insert_with(|| {
            let kind = if self.rng.below(3) == 0 {
                NodeKind::Person
            } else {
                NodeKind::Company
            };
            self.world.node("thief", kind, Reach::Public)
        });
        let is_shop = self.world.nodes[thief.0].kind == NodeKind::Company;
        let backups = if is_shop {
            &self.shop_backups
        } else {
            &self.her_backups
        };
        let stolen = self
            .rng
            .pick(backups)
            .expect("one was made at the beginning")
            .clone();

        self.world.note_fault("a thief uses a backup");
        self.world.stop(thief);
        if self.rng.below(4) == 0 {
            self.world.nodes[thief.0].disk = stolen;
        } else {
            self.world.restore(thief, stolen);
        }
        if is_shop && self.rng.below(3) == 0 {
            self.world.nodes[thief.0].took_over = self.world.nodes[self.shop.0].addresses();
        }

        self.world.start(thief);
        if !is_shop {
            self.run_for(Duration::from_secs(60));
            self.world.command(
                thief,
                command::Resume {
                    peer: "shop".to_owned(),
                },
            );
        }
    }

    fn restore_her(&mut self) {
        if self.devices.len() > 1 {
            return;
        }

        let device = self.world.node(
            "new device",
            NodeKind::Person,
            self.world.nodes[self.devices[0].0].reach,
        );
        self.world.nodes[device.0].platform = self.world.nodes[self.devices[0].0].platform;
        let backup = self
            .rng
            .pick(&self.her_backups)
            .expect("one was made at the beginning")
            .clone();
        self.world.stop_and_restore(device, backup);
        self.devices.push(device);
    }

    fn restore_shop(&mut self) {
        let backup = self
            .rng
            .pick(&self.shop_backups)
            .expect("one was made at the beginning")
            .clone();
        for device in self.devices.clone() {
            if self.inspect_peer(device, |_, peer| peer.state == PeerState::Closed) {
                self.gone_before_restore.insert(device);
            }
        }

        self.world.stop_and_restore(self.shop, backup);
        if self.has_first_market_ended {
            self.world.add_market(self.shop, MARKETS[1]);
        }
    }

    /// She lets her own loans go on after a restore. She never vouches for the shop.
    fn resume(&mut self, device: NodeId) {
        self.open(device);
        if self
            .world
            .known_peers(device)
            .iter()
            .any(|known| known.state == PeerState::Restored)
        {
            self.world.command(
                device,
                command::Resume {
                    peer: "shop".to_owned(),
                },
            );
        }
    }

    fn end_first_market(&mut self) {
        self.world.note_fault("a market ends");
        self.world.set_market_down(MARKETS[0], true);
        self.has_first_market_ended = true;

        self.world.recover(self.shop);
        self.world.add_market(self.shop, MARKETS[1]);
        if self.rng.below(2) == 0 {
            self.world
                .command(self.shop, ManageMarkets::Remove(url(MARKETS[0])));
        }
    }

    /// Her app reads the shop's file, and she taps on each new market.
    fn follow_markets(&mut self, device: NodeId) {
        self.open(device);
        self.read_domain(device);
        let markets = self.world.peer(device, self.shop).other_markets;
        if !markets.is_empty() {
            self.world.run_ok(
                device,
                FollowMarkets {
                    peer: "shop".to_owned(),
                    markets,
                },
            );
        }
    }

    fn read_domain(&mut self, device: NodeId) {
        let counter = self
            .world
            .would_answer(self.shop, ListCounterBoxes)
            .expect("a shop has a counter");
        if let Ok(Some(check)) = self
            .world
            .would_answer(device, domain::NextCheck(Some("shop".to_owned())))
        {
            self.world.run_ok(
                device,
                RecordCheck(
                    check,
                    CheckResult::Named,
                    ListedAddresses {
                        counter,
                        ..ListedAddresses::default()
                    },
                ),
            );
        }
    }

    /// Lets time pass, and checks the invariant after each step.
    fn run_for(&mut self, span: Duration) {
        let until_us = self.world.now_us + micros(span);
        let mut checked = None;
        while self.world.step_before(until_us) {
            self.note_confirmations();

            // Only a commit of the shop or a further confirmation can change the outcome.
            let shop_commits = self.world.nodes[self.shop.0].disk.commits;
            let state = Some((shop_commits, self.confirmed.len()));
            if state != checked {
                self.check_confirmations();
                checked = state;
            }
        }
    }

    fn note_confirmations(&mut self) {
        // Both a confirmation and the end of a pause are announced, or else lead to an
        // announcement.
        if self.seen != self.world.happened.len() {
            self.seen = self.world.happened.len();
            for device in self.devices.clone() {
                self.look_at(device);
            }
        }
    }

    fn check_confirmations(&self) {
        for (device, grant) in &self.confirmed {
            let is_excused = self.deceived.contains(device);
            let name = self.world.name(*device);
            assert!(
                is_excused || !self.is_readable(*grant),
                "{name} reads \"confirmed\", and the shop can read {grant}"
            );
        }
    }

    fn look_at(&mut self, device: NodeId) {
        let is_replaced = self.gone_before_restore.contains(&device) && self.shop_believes_thief();
        if self.believes_thief(device) || is_replaced {
            self.deceived.insert(device);
        }

        let listing = view::ListGrants {
            direction: Some(Direction::Given),
            peer: None,
            page: full_page(),
        };
        let views = self
            .world
            .would_answer(device, listing)
            .expect("loans can be listed")
            .items;
        for grant in self.world.stored_grants(device, Direction::Given) {
            let shown = grant.shown_id.to_string();
            if views
                .iter()
                .any(|view| view.grant == shown && view.delivery == Some(Delivery::Confirmed))
            {
                self.confirmed.insert((device, grant.id));
            }
        }
    }

    /// Whether a device takes a log of the shop's thief, and does not doubt him.
    fn believes_thief(&mut self, device: NodeId) -> bool {
        let Some(thief) = self
            .thief
            .filter(|thief| self.world.nodes[thief.0].kind == NodeKind::Company)
        else {
            return false;
        };

        // A backup that he runs as it is has the shop's log, and not one of his.
        let log = self.inspect_peer(thief, |tx, peer| intact(log::load_own(tx, peer)).log);
        if !self.shops_logs.contains(&log) {
            self.thiefs_logs.insert(log);
        }

        self.inspect_peer(device, |tx, peer| {
            !peer.is_doubted()
                && self
                    .thiefs_logs
                    .contains(&intact(log::load_peer(tx, peer)).log)
        })
    }

    /// Whether the shop takes the log of her thief, and does not doubt him.
    fn shop_believes_thief(&self) -> bool {
        let Some(thief) = self
            .thief
            .filter(|thief| self.world.nodes[thief.0].kind == NodeKind::Person)
        else {
            return false;
        };

        let log = self.inspect_peer(thief, |tx, peer| intact(log::load_own(tx, peer)).log);
        self.inspect_peer(self.shop, |tx, peer| {
            peer.state == PeerState::Paired
                && !peer.is_doubted()
                && intact(log::load_peer(tx, peer)).log == log
        })
    }

    /// Looks at the one relationship that each node of this life has.
    fn inspect_peer<T>(&self, node: NodeId, look: impl FnOnce(&Tx<'_>, &Relationship) -> T) -> T {
        self.world
            .inspect(node, |tx| look(tx, &intact(Relationship::load_all(tx))[0]))
    }

    fn calm_down(&mut self) {
        self.world.markets.temper = MarketFaults::default();
        if let Some(thief) = self.thief {
            self.world.stop(thief);
            self.world.nodes[thief.0].took_over.clear();
        }

        // The simulated counter has one reader, which may have been the thief.
        self.world.stop(self.shop);
        self.world.start(self.shop);
        for device in self.devices.clone() {
            self.follow_markets(device);
        }
        self.run_for(CALM);
    }

    fn check_arrivals(&self) {
        for (device, grant) in &self.revoked {
            if !self.deceived.contains(device) {
                let name = self.world.name(*device);
                assert!(
                    !self.is_readable(*grant),
                    "{name} took back {grant}, and the shop can still read it"
                );
            }
        }
    }

    fn check_later_loans(&self) {
        // Any other copy of either home may rightly have ended them.
        if self.thief.is_some() || self.devices.len() > 1 {
            return;
        }

        let given = self.given(self.devices[0]);
        for grant in &self.running {
            assert!(
                given.contains(grant),
                "{grant} has ended, and she never took it back"
            );
        }
    }
}
