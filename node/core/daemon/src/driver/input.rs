//! Chooses the thread's next input from orders, the network and the courier, and sleeps while there
//! is none.

use std::time::Duration;

use allod_network::NetworkEvent;
use allod_platform::process;
use allod_protocol::step::{event::Event, store::CheckProgress};
use allod_runtime::limits::DISK_CHECK_INTERVAL;

use super::EngineThread;
use crate::handle::Order;

/// The longest sleep. It bounds how late a clock change or a resume from suspend is noticed.
const SLEEP_MAX: Duration = Duration::from_secs(30);
/// While so much that came through relays waits for its turn, no more is taken from the courier.
const COURIER_WAITING_BYTES: usize = 32 << 20;
/// After these idle times, freed memory is returned to the system. The second comes after the
/// network's caches expire, which takes a minute.
const TRIM_MEMORY_AFTER: [Duration; 2] = [Duration::from_secs(1), Duration::from_secs(75)];

/// What the thread handles next.
pub(super) enum Input {
    Order(Order),
    /// An order that has waited for the turn of long work.
    LongWork(Order),
    Network(NetworkEvent),
    Courier(Event),
    Tick,
    /// There is no input, but background work is due.
    Idle,
    /// All handles are dropped, so no order can come.
    OrdersClosed,
    NetworkGone,
}

impl EngineThread {
    /// The next queued input, without blocking.
    pub(super) fn try_next_input(&mut self) -> Option<Input> {
        if let Some(input) = self.try_next_long_work() {
            return Some(input);
        }

        for _ in 0..3 {
            self.last_source = (self.last_source + 1) % 3;
            let input = match self.last_source {
                0 => self.orders.try_recv().ok().map(Input::Order),
                1 => self.try_next_network_event().map(Input::Network),
                _ => self.try_next_courier_event().map(Input::Courier),
            };
            if input.is_some() {
                return input;
            }
        }
        None
    }

    /// The next order of long work, if it has its turn.
    fn try_next_long_work(&mut self) -> Option<Input> {
        if !self.long_work_in().is_zero() {
            return None;
        }
        self.long_work.try_recv().ok().map(Input::LongWork)
    }

    fn long_work_in(&self) -> Duration {
        self.turns.long_work_in(self.driver.clock.now().running)
    }

    fn try_next_network_event(&mut self) -> Option<NetworkEvent> {
        // The network's own windows and budgets bound the size of its events.
        while self.network_queue.has_capacity(usize::MAX)
            && let Ok(event) = self.driver.network.try_recv()
        {
            self.network_queue
                .push(self.driver.bridge.classify_network_event(&event), event);
        }
        self.network_queue.pop()
    }

    fn try_next_courier_event(&mut self) -> Option<Event> {
        while self.courier_queue.has_capacity(COURIER_WAITING_BYTES)
            && let Some(event) = self.driver.bridge.try_recv_from_courier()
        {
            self.courier_queue
                .push(self.driver.bridge.classify_courier_event(&event), event);
        }
        self.courier_queue.pop()
    }

    /// Sleeps until an input arrives or work is due.
    pub(super) fn wait_for_input(&mut self) -> Input {
        loop {
            // This comes first, so that due work advances in each of its turns under any load.
            let turn_in = self.long_work_in();
            let wake_in = self
                .machine
                .as_ref()
                .and_then(|machine| machine.wake_in(self.driver.clock.now()));
            // Until long work has its turn, all that counts is when that comes.
            let wake_in = if turn_in.is_zero() {
                wake_in
            } else {
                Some(turn_in)
            };
            if wake_in == Some(Duration::ZERO) {
                return Input::Tick;
            }
            if let Some(input) = self.try_next_input() {
                self.reset_idle_timer();
                return input;
            }
            if self.counted == CheckProgress::Unfinished || !self.snapshots.is_empty() {
                return Input::Idle;
            }

            let disk_check_in = if self.driver.disk_watch.is_low() {
                DISK_CHECK_INTERVAL
            } else {
                SLEEP_MAX
            };
            let sleep = sleep_duration(wake_in, self.trim_memory_if_idle(), disk_check_in);
            let Self {
                orders,
                long_work,
                driver,
                runtime,
                ..
            } = self;

            let input = runtime.block_on(async {
                tokio::select! {
                    order = orders.recv() => Some(order.map_or(Input::OrdersClosed, Input::Order)),
                    Some(order) = long_work.recv(), if turn_in.is_zero() => {
                        Some(Input::LongWork(order))
                    }
                    event = driver.network.recv() => {
                        Some(event.map_or(Input::NetworkGone, Input::Network))
                    }
                    event = driver.bridge.recv_from_courier() => {
                        Some(event.map_or(Input::NetworkGone, Input::Courier))
                    }
                    () = tokio::time::sleep(sleep) => None,
                }
            });

            if let Some(input) = input {
                self.reset_idle_timer();
                return input;
            }
            if self.driver.disk_watch.is_low() {
                return Input::Idle;
            }
        }
    }

    fn reset_idle_timer(&mut self) {
        self.last_input_at = self.driver.clock.now().running;
        self.memory_trims = 0;
    }

    /// Returns freed memory to the system if the node has been idle long enough, and says when to
    /// check again.
    fn trim_memory_if_idle(&mut self) -> Duration {
        let Some(threshold) = TRIM_MEMORY_AFTER.get(self.memory_trims) else {
            return SLEEP_MAX;
        };
        let idle_for = self
            .driver
            .clock
            .now()
            .running
            .saturating_sub(self.last_input_at);
        if idle_for < *threshold {
            return *threshold - idle_for;
        }

        process::give_back_memory();
        self.memory_trims += 1;
        self.trim_memory_if_idle()
    }
}

/// The time until the earliest deadline. It is capped, because a change of the clock does not wake
/// the thread.
fn sleep_duration(
    wake_in: Option<Duration>,
    trim_in: Duration,
    disk_check_in: Duration,
) -> Duration {
    wake_in
        .unwrap_or(SLEEP_MAX)
        .min(trim_in)
        .min(disk_check_in)
        .min(SLEEP_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_idle_node_looks_at_its_clocks_twice_a_minute() {
        let hour = Duration::from_secs(3_600);
        let second = Duration::from_secs(1);
        for (wake_in, sleep) in [
            (None, 30 * second),
            (Some(hour), 30 * second),
            (Some(second), second),
        ] {
            assert_eq!(sleep_duration(wake_in, hour, hour), sleep, "{wake_in:?}");
        }
    }
}
