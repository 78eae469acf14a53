//! A run of one customer and one shop, with a thief of either's backups, a phone that stays
//! closed, and relays that lose their data or end.
//!
//! After every step:
//!
//! - If she reads "confirmed" on any of her devices, the shop has no key of that loan.
//! - No device of hers believes the shop's thief, whom neither she nor the domain confirms.
//! - The shop believes her thief only by its yes, or after 72 hours in which her device that it
//!   believed has not answered the warning.
//! - A thief who is not believed has at most the first entry of a log, which a restored side
//!   offers.
//!
//! At the end, when the faults have stopped:
//!
//! - Each revocation has arrived if there is a route.
//! - A replayed "take back everything" has ended no later loan.
//!
//! A revocation has one exception. The shop was restored after it, and then believes a copy of her
//! home that proves its live key and has never heard of that revocation.

mod belief;

use std::{collections::BTreeSet, time::Duration};

use allod_protocol::{
    model::id::GrantId,
    operations::{restore::early_resume::ResumeWhenHeard, view},
    peer::{
        domain::{self, CheckResult, ListedAddresses, ManageDomain, RecordCheck},
        pairing::invitation_mailboxes::ListCounterMailboxes,
        platform::Platform,
        relationship::Relationship,
        relays::ManageRelays,
        restore_key::{self, RecordKeyCheck},
        routes::FollowRelays,
    },
    step::{
        command::{self, Delivery, Direction, Lending, Mode, NodeKind, PeerState},
        tx::Tx,
    },
};

use self::belief::Beliefs;
use crate::{
    action::purpose,
    disk::SimDisk,
    inspect::intact,
    network::NodeId,
    node::Reach,
    relay::{RelayFaults, url},
    rng::TestRng,
    scenario::{full_page, set},
    simulation::Report,
    world::{World, micros},
};

/// How long she has her phone's app open.
const GLANCE: Duration = Duration::from_secs(60);
const ACTIONS: u64 = 40;
const FIELDS: [&str; 3] = ["contact/me/city", "contact/me/street", "contact/me/phone"];
const RELAYS: [&str; 2] = ["one", "two"];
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
    has_first_relay_ended: bool,
    /// The loans that the shop held when a device took them back.
    revoked: Vec<(NodeId, GrantId)>,
    /// The loans that nobody has taken back.
    running: BTreeSet<GrantId>,
    confirmed: BTreeSet<(NodeId, GrantId)>,
    /// Whether she closes the app a minute after each use.
    is_glancing: bool,
    beliefs: Beliefs,
    /// The loans that were taken back before a restore of the shop, whose backup may still have
    /// them.
    revoked_before_restore: BTreeSet<GrantId>,
    /// Those of them that a copy of her home has lent on, since it never heard of their end.
    lent_on: BTreeSet<GrantId>,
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
        let is_phone = rng.below(2) == 0;
        if is_phone {
            world.stop(ana);
            world.nodes[ana.0].platform = Platform::Phone;
            world.nodes[ana.0].reach = Reach::Nobody;
            world.start(ana);
        }

        Self {
            is_glancing: is_phone && rng.below(3) > 0,
            world,
            rng,
            shop,
            devices: vec![ana],
            thief: None,
            her_backups: Vec::new(),
            shop_backups: Vec::new(),
            has_first_relay_ended: false,
            revoked: Vec::new(),
            running: BTreeSet::new(),
            confirmed: BTreeSet::new(),
            beliefs: Beliefs::default(),
            revoked_before_restore: BTreeSet::new(),
            lent_on: BTreeSet::new(),
            seen: 0,
        }
    }

    /// Executes the whole run.
    ///
    /// # Panics
    /// If an invariant or a final check fails.
    pub fn run(&mut self) -> Report {
        self.meet();
        self.world.relays.fault_rates = if self.rng.below(2) == 0 {
            RelayFaults::LYING
        } else {
            RelayFaults::default()
        };
        if self.rng.below(3) == 0 {
            self.restore_both();
        }

        for _ in 0..ACTIONS {
            self.act();
            if self.is_glancing {
                self.close_apps();
            }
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
                "revocations confirmed beside a thief or a lost relay",
                self.confirmed.len() as u64,
            )]
            .into(),
            digest: self.world.trace.digest(),
        }
    }

    fn meet(&mut self) {
        let ana = self.devices[0];
        self.world.add_relay(self.shop, RELAYS[0]);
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
        match self.rng.below(48) {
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
            32 | 33 => self.world.wipe_relays(),
            34 => self.end_first_relay(),
            35 | 36 => self.follow_relays(device),
            37 => self.resume(device),
            38 | 39 => self.confirm_shop(device),
            40 | 41 => self.read_restore_keys(device),
            42 | 43 => self.confirm_customer(device),
            44 => self.thief_says_yes(),
            _ => self.open(device),
        }
    }

    fn close_apps(&mut self) {
        self.run_for(GLANCE);
        for device in self.devices.clone() {
            self.world.stop(device);
        }
    }

    /// She ends a loan that both backups have, and then both sides lose their disks.
    fn restore_both(&mut self) {
        self.world.note_fault("both sides are restored");
        let ana = self.devices[0];
        self.lend(ana);
        self.run_for(GLANCE);
        self.back_up();
        self.take_back(ana);
        self.run_for(GLANCE);

        self.world.stop(ana);
        self.restore_shop();
        self.restore_her();
    }

    /// The real shop has told her its words.
    fn confirm_shop(&mut self, device: NodeId) {
        self.open(device);
        self.run_for(GLANCE);
        self.world.say_yes_to(device, self.shop);
    }

    /// Her app reads the shop's file, which names the key of the real shop's restore.
    fn read_restore_keys(&mut self, device: NodeId) {
        self.open(device);
        self.run_for(GLANCE);
        let Ok(Some(check)) = self.world.would_answer(device, restore_key::NextKeyCheck) else {
            return;
        };

        let keys = self
            .world
            .inspect(self.shop, |tx| intact(restore_key::load_recent(tx)));
        let published_keys = keys.iter().map(|restore| restore.key).collect();
        self.world.run_ok(
            device,
            RecordKeyCheck {
                check,
                published_keys,
            },
        );
    }

    /// The shop says yes to her restored device, or now and then to her thief.
    fn confirm_customer(&mut self, device: NodeId) {
        let claimant = match self.thief_of(NodeKind::Person) {
            Some(thief) if self.rng.below(3) == 0 => {
                self.beliefs.note_yes(self.own_log(thief));
                thief
            }
            _ => device,
        };
        self.world.say_yes_to(self.shop, claimant);
    }

    /// A thief believes everybody.
    fn thief_says_yes(&mut self) {
        let Some(thief) = self.thief else { return };
        for other in self.devices.clone().into_iter().chain([self.shop]) {
            self.world.say_yes_to(thief, other);
        }
    }

    /// The thief, if he has the backups of a node of this kind.
    fn thief_of(&self, kind: NodeKind) -> Option<NodeId> {
        self.thief
            .filter(|thief| self.world.nodes[thief.0].kind == kind)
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
            peer: "shop".into(),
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
                peer: "shop".into(),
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
                peer: "shop".into(),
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
            self.world.restore_unannounced(thief, stolen);
            self.note_theft(thief);
        }
        self.note_stolen_logs(thief);
        if is_shop && self.rng.below(3) == 0 {
            self.world.nodes[thief.0].took_over = self.world.nodes[self.shop.0].addresses();
        }

        self.world.start(thief);
        if !is_shop {
            self.world
                .command(thief, ResumeWhenHeard("shop".to_owned()));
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
        self.world.stop_and_restore_unannounced(device, backup);
        self.devices.push(device);
    }

    fn restore_shop(&mut self) {
        let backup = self
            .rng
            .pick(&self.shop_backups)
            .expect("one was made at the beginning")
            .clone();
        let revoked = self.revoked.iter().chain(&self.confirmed);
        self.revoked_before_restore
            .extend(revoked.map(|(_, grant)| *grant));

        self.world.stop_and_restore_unannounced(self.shop, backup);
        if self.has_first_relay_ended {
            self.world.add_relay(self.shop, RELAYS[1]);
        }
    }

    /// She lets her own loans go on after a restore.
    fn resume(&mut self, device: NodeId) {
        self.open(device);
        let peer = "shop".to_owned();
        let waits = self.world.try_run(device, ResumeWhenHeard(peer.clone()));
        let is_restored = self.inspect_peer(device, |_, peer| peer.state == PeerState::Restored);
        if waits == Ok(false) && is_restored {
            self.world.command(device, command::Resume { peer });
        }
    }

    fn end_first_relay(&mut self) {
        self.world.note_fault("a relay ends");
        self.world.set_relay_down(RELAYS[0], true);
        self.has_first_relay_ended = true;

        self.world.recover(self.shop);
        self.world.add_relay(self.shop, RELAYS[1]);
        if self.rng.below(2) == 0 {
            self.world
                .command(self.shop, ManageRelays::Remove(url(RELAYS[0])));
        }
    }

    /// Her app reads the shop's file, and she taps on each new relay.
    fn follow_relays(&mut self, device: NodeId) {
        self.open(device);
        self.read_domain(device);
        let relays = self.world.peer(device, self.shop).other_relays;
        if !relays.is_empty() {
            self.world.run_ok(
                device,
                FollowRelays {
                    peer: "shop".to_owned(),
                    relays,
                },
            );
        }
    }

    fn read_domain(&mut self, device: NodeId) {
        let counter = self
            .world
            .would_answer(self.shop, ListCounterMailboxes)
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
            self.check_beliefs();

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
        // A confirmation is announced, or else leads to an announcement.
        if self.seen != self.world.happened.len() {
            self.seen = self.world.happened.len();
            for device in self.devices.clone() {
                self.look_at(device);
            }
        }
    }

    fn check_confirmations(&mut self) {
        for (device, grant) in self.confirmed.clone() {
            assert!(
                !self.is_readable(grant) || self.is_lent_on(grant),
                "{} reads \"confirmed\", and the shop can read {grant}",
                self.world.name(device)
            );
        }
    }

    /// Whether the shop has this loan again because its restore lost the revocation, and the copy
    /// of her home that it follows has proved its live key and never heard of it.
    fn is_lent_on(&mut self, grant: GrantId) -> bool {
        if self.revoked_before_restore.contains(&grant)
            && let Some(lender) = self.followed_by_shop()
            && self.has_answered_shops_restore(lender)
            && self.given(lender).contains(&grant)
        {
            self.world.note_fault("a copy lends on what another ended");
            self.lent_on.insert(grant);
        }
        self.lent_on.contains(&grant)
    }

    fn look_at(&mut self, device: NodeId) {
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

    /// Looks at the one relationship that each node of this run has.
    fn inspect_peer<T>(&self, node: NodeId, look: impl FnOnce(&Tx<'_>, &Relationship) -> T) -> T {
        self.world
            .inspect(node, |tx| look(tx, &intact(Relationship::load_all(tx))[0]))
    }

    fn calm_down(&mut self) {
        self.world.relays.fault_rates = RelayFaults::default();
        if let Some(thief) = self.thief {
            self.world.stop(thief);
            self.world.nodes[thief.0].took_over.clear();
        }

        // The simulated counter has one reader, which may have been the thief.
        self.world.stop(self.shop);
        self.world.start(self.shop);
        self.world.announce_restore(self.shop);
        for device in self.devices.clone() {
            self.follow_relays(device);
        }
        self.run_for(CALM);
    }

    fn check_arrivals(&mut self) {
        for (device, grant) in self.revoked.clone() {
            assert!(
                !self.is_readable(grant) || self.is_lent_on(grant),
                "{} took back {grant}, and the shop can still read it",
                self.world.name(device)
            );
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
