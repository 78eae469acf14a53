//! A run of one customer and one shop over several years, in which either is away for months.
//!
//! She lends, orders, takes back, removes an address, moves to a new device and restores backups. A
//! thief runs her backups. The relay is slow, lets posts expire and loses its disk. After each action
//! the shop reads all that it can, and [`reads`] checks that against the invariants I6 and I7.

mod reads;

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{id::GrantId, limits::ORDER_PATIENCE, path::Selector, postal, time::Timestamp},
    operations::restore::early_resume::ResumeWhenHeard,
    peer::{domain::ManageDomain, platform::Platform},
    step::command::{self, CheckIn, Delivery, Direction, Lending, Mode, NodeKind},
};

use crate::{
    action::purpose,
    disk::SimDisk,
    network::NodeId,
    node::Reach,
    rng::TestRng,
    scanning::{checkout_code, take_parcel_code, tap},
    scenario::set,
    simulation::Report,
    world::{World, micros},
};

const ACTIONS: u64 = 30;
const DAY: Duration = Duration::from_secs(86_400);
/// How long the nodes that are there run after an action.
const PAUSE: Duration = Duration::from_secs(40);
/// Just over the leases and the lives of posts, just under the longest, and far beyond all.
const ABSENCES_DAYS: [u32; 4] = [8, 31, 89, 400];
const FIELDS: [&str; 3] = ["contact/me/email", "contact/me/phone", "contact/me/name"];
const SAVED_ADDRESS: &str = "address/mum";

/// A run under way.
pub struct Absence {
    pub world: World,
    rng: TestRng,
    shop: NodeId,
    /// The device that she uses. Those that she has lost stay off.
    device: NodeId,
    checkout: String,
    her_backups: Vec<SimDisk>,
    shop_backups: Vec<SimDisk>,
    /// How long the relay keeps a post: as today's, or as an older one.
    post_life: Duration,
    /// The date that the answer to each revocation has named, and the device that gave it.
    dates: BTreeMap<GrantId, (NodeId, Timestamp)>,
    /// The revocations that the relay holds for the stopped shop, each with the time of its post.
    at_relay: BTreeMap<GrantId, u64>,
    /// Whether a backup was restored, so that another copy may replace a post or miss a mailbox.
    has_copies: bool,
    events: BTreeMap<&'static str, u64>,
}

impl Absence {
    /// The beginning of the run of a seed.
    #[must_use]
    pub fn from_seed(seed: u64) -> Self {
        let mut rng = TestRng::stream(seed, "absence");
        let mut world = World::seeded(seed);
        world.signed_heads = Some(Default::default());
        let shop = world.node("shop", NodeKind::Company, Reach::Private);
        world.add_relay(shop, "one");
        world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
        let checkout = world.run_ok(shop, checkout_code()).text;

        let device = world.person_behind_nat("ana");
        if rng.below(2) == 0 {
            world.stop(device);
            world.nodes[device.0].platform = Platform::Phone;
            world.start(device);
        }
        Self {
            post_life: if rng.below(4) == 0 {
                30 * DAY
            } else {
                91 * DAY
            },
            world,
            rng,
            shop,
            device,
            checkout,
            her_backups: Vec::new(),
            shop_backups: Vec::new(),
            dates: BTreeMap::new(),
            at_relay: BTreeMap::new(),
            has_copies: false,
            events: BTreeMap::new(),
        }
    }

    /// Executes the whole run.
    ///
    /// # Panics
    /// If an invariant fails.
    pub fn run(&mut self) -> Report {
        self.meet();
        for _ in 0..ACTIONS {
            self.act();
            self.world.run_for(PAUSE);
            self.check_reads();
        }

        // She is gone for good, and so is her thief.
        self.stop_all();
        self.world.run_for(90 * DAY + PAUSE);
        self.start_shop();

        Report {
            simulated: Duration::from_micros(self.world.now_us),
            steps: self.world.steps,
            actions: ACTIONS,
            faults: self.world.faults.clone(),
            events: self.events.clone(),
            digest: self.world.trace.digest(),
        }
    }

    /// She orders for the first time, perhaps while the shop is off.
    fn meet(&mut self) {
        for field in FIELDS {
            self.world.set(self.device, field, "first");
        }
        self.write_address("contact/me");
        self.world.settle();

        if self.rng.below(2) == 0 {
            self.world.stop(self.shop);
        }
        self.order();
        self.back_up();
    }

    fn act(&mut self) {
        self.world.recover(self.device);
        match self.rng.below(32) {
            0..=5 => self.lend(),
            6..=8 => self.order(),
            9..=13 => self.take_back(),
            14 => self.remove_address(),
            15..=19 => self.stay_away(),
            20..=22 => self.world.stop(self.shop),
            23..=25 => self.start_shop(),
            26 => self.back_up(),
            27 => self.restore_her(),
            28 => self.move_to_new_device(),
            29 => {
                self.at_relay.clear();
                self.world.wipe_relays();
            }
            30 => self.steal(),
            _ => self.restore_shop(),
        }
    }

    fn write_address(&mut self, record: &str) {
        for line in ["street", "postcode", "city"] {
            let path = format!("{record}/{line}");
            self.world.command(self.device, set(&path, "1"));
        }
        if record == SAVED_ADDRESS {
            let path = format!("{record}/recipient");
            self.world.command(self.device, set(&path, "Mum"));
        }
    }

    fn lend(&mut self) {
        let mut address = None;
        let field = self.rng.pick(&FIELDS).expect("there are some");
        let mut selectors: Vec<Selector> = vec![field.parse().expect("a selector")];
        if self.rng.below(3) == 0 {
            self.write_address(SAVED_ADDRESS);
            address = Some(SAVED_ADDRESS.parse().expect("a record"));
            selectors.extend(postal::own_selectors());
        }

        let lending = Lending {
            peer: self.shop_name(self.device).into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: *self
                .rng
                .pick(&[Mode::Once, Mode::Follow])
                .expect("there are two"),
            terms: None,
        };
        let lease = (self.rng.below(3) == 0).then_some(7 * DAY);
        self.world.command(
            self.device,
            command::Grant {
                lending,
                lease,
                address,
            },
        );
    }

    fn shop_name(&self, device: NodeId) -> String {
        self.world.petname(device, self.shop).unwrap_or_default()
    }

    fn order(&mut self) {
        let mut address = None;
        if self.rng.below(2) == 0 {
            self.write_address(SAVED_ADDRESS);
            address = Some(SAVED_ADDRESS.parse().expect("a record"));
        }

        let Ok(seen) = self.world.scan_checkout(self.device, &self.checkout) else {
            return;
        };
        let Ok(tapped) = self.world.try_run(
            self.device,
            CheckIn {
                address,
                ..tap(&seen)
            },
        ) else {
            return;
        };
        self.world.run_for(ORDER_PATIENCE / 3);
        self.world.command(self.device, take_parcel_code(&tapped));
    }

    fn take_back(&mut self) {
        let mut loans = self.world.stored_grants(self.device, Direction::Given);
        loans.retain(|loan| loan.ended.is_none());
        let Some(id) = self.rng.pick(&loans).map(|loan| loan.id) else {
            return;
        };

        let revoke = command::RevokeGrant {
            grant: id.to_full_string(),
        };
        let Ok((view, told)) = self.world.run_with_delivery(self.device, revoke) else {
            return;
        };
        match view.lease_until {
            Some(date) => drop(self.dates.insert(id, (self.device, date))),
            None => drop(self.dates.remove(&id)),
        }

        let is_relayed = told.iter().any(|told| told.state == Delivery::Relayed);
        if is_relayed && !self.has_copies && !self.world.is_running(self.shop) {
            self.at_relay.insert(id, self.world.now_us);
        }
    }

    fn remove_address(&mut self) {
        self.world.note_fault("a saved address is removed");
        let path = SAVED_ADDRESS.parse().expect("a path");
        self.world.command(self.device, command::Remove { path });
    }

    /// One side is away. The other, if it ran, runs again at the end, which is all that can matter.
    fn stay_away(&mut self) {
        let is_she_away = self.rng.below(2) == 0;
        self.world.note_fault(if is_she_away {
            "she is away for long"
        } else {
            "the shop is away for long"
        });

        self.pass_days();
        if is_she_away {
            self.start_shop();
        } else {
            self.world.start(self.device);
        }
    }

    fn pass_days(&mut self) {
        self.stop_all();
        let days = *self.rng.pick(&ABSENCES_DAYS).expect("there are some");
        self.world.run_for(days * DAY);

        self.world.expire_posts(self.post_life);
        // The post may be a moment older than the answer that reported it.
        let oldest_us = self
            .world
            .now_us
            .saturating_sub(micros(self.post_life - PAUSE));
        self.at_relay.retain(|_, at_us| *at_us >= oldest_us);
    }

    fn stop_all(&mut self) {
        for node in 0..self.world.nodes.len() {
            self.world.stop(NodeId(node));
        }
    }

    /// The shop starts and reads at once, while its relay may be slow.
    fn start_shop(&mut self) {
        self.world.relays.answer_delay_us = *self
            .rng
            .pick(&[0, 3_000_000, 9_000_000])
            .expect("there are some");
        self.world.start(self.shop);
        self.check_reads();
        self.at_relay.clear();
        self.world.relays.answer_delay_us = 0;
    }

    fn back_up(&mut self) {
        self.her_backups
            .push(self.world.nodes[self.device.0].backup());
        self.shop_backups
            .push(self.world.nodes[self.shop.0].backup());
    }

    /// She loses her device, and with it all loans and revocations since a backup.
    fn restore_her(&mut self) {
        self.world.stop(self.device);
        self.device = self.run_her_backup();
        self.world.announce_restore(self.device);
    }

    fn steal(&mut self) {
        self.world.note_fault("a thief uses a backup");
        self.run_her_backup();
    }

    /// Restores one of her backups on a new node, which resumes its loans.
    fn run_her_backup(&mut self) -> NodeId {
        self.note_copy();
        let name = format!("copy {}", self.world.nodes.len());
        let copy = self.world.person_behind_nat(&name);
        self.world.nodes[copy.0].platform = self.world.nodes[self.device.0].platform;

        let backup = self
            .rng
            .pick(&self.her_backups)
            .expect("one was made at the beginning");
        self.world
            .stop_and_restore_unannounced(copy, backup.clone());
        self.world
            .command(copy, ResumeWhenHeard(self.shop_name(copy)));
        copy
    }

    fn restore_shop(&mut self) {
        self.note_copy();
        let backup = self
            .rng
            .pick(&self.shop_backups)
            .expect("one was made at the beginning");
        self.world.stop_and_restore(self.shop, backup.clone());
    }

    fn note_copy(&mut self) {
        self.has_copies = true;
        self.at_relay.clear();
    }

    /// Her copy waits for long before the new device starts it.
    fn move_to_new_device(&mut self) {
        self.world.note_fault("a move lasts long");
        self.world.retire(self.device);
        self.pass_days();
        self.start_shop();

        self.world.arrive(self.device);
        self.world.start(self.device);
    }
}
