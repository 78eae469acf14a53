//! A scanner's further tries at a counter code, whose ways may lead to several nodes of one
//! company.
//!
//! The first dial takes all addresses, and the first node to connect wins. If that one is busy,
//! lacks the code or falls silent, each host and port is dialled alone. A single address is tried
//! several times too, since a name or a load balancer may lead to another node each time.

use std::time::Duration;

use allod_crypto::pairing::CounterCode;

use super::STEP_DEADLINE;
use crate::model::{
    address::{any_is_open_to_all, group_by_host_and_port, to_multiaddr},
    refusal::Refusal,
};

/// How long a dial or a `Fetch` may take while another try is left.
const TRY_TIMEOUT: Duration = Duration::from_secs(5);
/// No try begins later than this after the scan, so that the last one ends before a caller stops
/// waiting.
const RETRY_WINDOW: Duration = Duration::from_secs(25);
/// The fewest tries after the first.
const RETRIES_MIN: usize = 4;

/// What is left to try.
pub(super) struct Retries {
    pub(super) code: CounterCode,
    /// The addresses of each further dial, the next one last. They are used only once some node has
    /// connected.
    single_dials: Vec<Vec<String>>,
    /// The one repetition of a first dial that reached nobody. A code with mailboxes has had those
    /// as its second chance.
    repeated_dial: Option<Vec<String>>,
    has_connected: bool,
    /// The end of the time for tries, on the monotonic clock.
    until: Duration,
    /// What a node has answered. `CounterBusy` stays, since it shows that the code is good.
    pub(super) refusal: Option<Refusal>,
}

impl Retries {
    /// Plans the tries for a counter code, and also returns the addresses of the first dial. Those
    /// begin with a host that `random_byte` picks, so that the scanners of one code spread over its
    /// nodes.
    pub(super) fn new(
        code: &CounterCode,
        random_byte: u8,
        running: Duration,
    ) -> (Self, Vec<String>) {
        let multiaddrs: Vec<String> = code.addresses().iter().map(to_multiaddr).collect();
        let mut hosts = group_by_host_and_port(&multiaddrs);
        let start = usize::from(random_byte) % hosts.len().max(1);
        hosts.rotate_left(start);
        let first_dial = hosts.concat();

        // The first host has probably answered the first dial, so it comes last.
        let dial_count = hosts.len().max(RETRIES_MIN);
        let mut single_dials: Vec<_> = hosts
            .iter()
            .cycle()
            .skip(1)
            .take(dial_count)
            .cloned()
            .collect();
        single_dials.reverse();

        let may_repeat = code.mailboxes().is_empty() || any_is_open_to_all(&first_dial);
        let tries = Self {
            code: code.clone(),
            single_dials,
            repeated_dial: may_repeat.then(|| first_dial.clone()),
            has_connected: false,
            until: running + RETRY_WINDOW,
            refusal: None,
        };
        (tries, first_dial)
    }

    /// Notes a connection, and returns how long its `Fetch` may take.
    pub(super) fn on_connected(&mut self, running: Duration) -> Duration {
        self.has_connected = true;
        self.timeout(running)
    }

    /// How long the present try may take. The timeout is short if another try can follow it.
    pub(super) fn timeout(&self, running: Duration) -> Duration {
        let has_more = self.has_connected
            && !self.single_dials.is_empty()
            && running + TRY_TIMEOUT < self.until;
        if has_more { TRY_TIMEOUT } else { STEP_DEADLINE }
    }

    /// Takes the addresses of the next dial, unless the tries or their time are used up.
    pub(super) fn take_next_dial(&mut self, running: Duration) -> Option<Vec<String>> {
        let addresses = if self.has_connected {
            self.single_dials.pop()
        } else {
            self.repeated_dial.take()
        };
        if running < self.until {
            addresses
        } else {
            None
        }
    }
}
