//! The relays of a run: who uses them, how they fail, and the two nodes that are never online
//! together.

use std::time::Duration;

use allod_protocol::{
    peer::{
        relationship::Relationship,
        relays::{ManageRelays, Relay},
    },
    step::command::NodeKind,
    wire::header::Hash,
};

use super::Simulation;
use crate::{
    inspect::intact,
    network::NodeId,
    node::Reach,
    relay::{RelayFaults, url},
    rng::TestRng,
};

const NAMES: [&str; 2] = ["one", "two"];
/// Enough for a post that a relay lost to be repeated, answered and followed by the next.
const REPEATED_WITHIN: Duration = Duration::from_secs(15 * 3_600);

/// How the relays of a seed behave; none if its run has no relays.
#[must_use]
pub fn relay_faults_for_seed(seed: u64) -> Option<RelayFaults> {
    match seed % 7 {
        2 => Some(RelayFaults::FLAKY),
        6 => Some(RelayFaults::LYING),
        _ => None,
    }
}

/// Where a node of a run with relays can be dialled. The first person and the first company are
/// behind routers.
pub(super) fn reach(rng: &mut TestRng, number: u64) -> Reach {
    let all = [
        Reach::Private,
        Reach::Private,
        Reach::Nobody,
        Reach::Anyone,
        Reach::Public,
    ];
    if number == 0 {
        Reach::Private
    } else {
        *rng.pick(&all).expect("there are some")
    }
}

impl Simulation {
    /// Gives all companies and most persons a relay.
    pub(super) fn choose_relays(&mut self) {
        for id in self.ids() {
            if id.0 == 0
                || self.world.nodes[id.0].kind == NodeKind::Company
                || self.relay_rng.below(3) > 0
            {
                self.world.add_relay(id, NAMES[0]);
            }
        }
    }

    /// In every second run with relays, the first person and the first company pair, and then
    /// never meet again.
    pub(super) fn part_two(&mut self) {
        let company = self
            .world
            .nodes
            .iter()
            .find(|node| node.kind == NodeKind::Company)
            .map(|node| node.id);
        let Some(company) = company else {
            return;
        };
        if self.world.seed / 7 % 2 != 1 {
            return;
        }
        if self.world.known_peer(company, NodeId(0)).is_none() {
            self.actors().pair(company, NodeId(0));
            self.world.settle();
        }

        self.world.keep_apart(NodeId(0), company);
        self.world.note_fault("two that are never online together");
    }

    /// A relay goes down or comes back, lies without a cause, or is added or removed by somebody.
    pub(super) fn trouble_relays(&mut self, victim: NodeId) {
        let name = *self.relay_rng.pick(&NAMES).expect("there are some");
        match self.relay_rng.below(40) {
            0 => self.world.set_relay_down(name, true),
            1..=8 => self.world.set_relay_down(name, false),
            9 | 10 => {
                let relay = Relay {
                    url: url(NAMES[1]),
                    proxy: None,
                    sells: Vec::new(),
                    areas: Vec::new(),
                };
                self.world.command(victim, ManageRelays::Add(relay));
            }
            11 => drop(
                self.world
                    .command(victim, ManageRelays::Remove(url(NAMES[1]))),
            ),
            12..=24 if self.world.relays.fault_rates.lies > 0 => self.world.lie(),
            _ => {}
        }
    }

    /// The relays work again. The two that were apart both run, and still never meet unless a
    /// restore needs it.
    pub(super) fn calm_relays(&mut self) {
        self.world.relays.fault_rates = RelayFaults::default();
        NAMES
            .iter()
            .for_each(|name| self.world.set_relay_down(name, false));
        self.world.takes_shifts = false;
        if self.fault_profile.backup > 0 {
            self.world.network.apart = None;
        }
    }

    pub(super) fn wait_for_posts(&mut self) {
        self.world.run_for(REPEATED_WITHIN);
    }

    /// Whether a node reads a mailbox at which another calls it.
    pub(super) fn finds_mailbox(&self, from: NodeId, to: NodeId, tag: &Hash) -> bool {
        let all = self
            .world
            .inspect(from, |tx| intact(Relationship::load_all(tx)));
        let mut mailboxes = all
            .iter()
            .filter(|known| known.tag == *tag)
            .flat_map(|known| known.mailboxes.shared_mailboxes());
        mailboxes.any(|(at, name)| {
            self.world
                .reader_of(&(at.url, name))
                .is_some_and(|(reader, _)| reader.node == to)
        })
    }
}
