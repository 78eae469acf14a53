//! Schedules the dials of a connection attempt over several addresses.
//!
//! libp2p takes a list of addresses only for a peer whose key is known, and our keys change at each
//! start. So each address is dialled separately. QUIC comes before TCP, because its TLS agrees on a
//! post-quantum key. The next address is dialled as soon as the previous one fails or is slow to
//! answer, and the first to connect wins.
//!
//! A host name is resolved for each attempt. A few of its addresses take its place in the list, and
//! the rest goes to the end. They pass the same checks as the others.
//!
//! A busy computer accepts a connection and then takes too long for the handshake. The engine dials
//! a known peer again by itself, but a pairing has one attempt. So that attempt starts over if one
//! of its dials stalled.

use std::{
    collections::{HashMap, VecDeque},
    net::IpAddr,
    time::{Duration, Instant},
};

use allod_connect::system_proxy;
use allod_crypto::pairing::{DialAddress, Host};
use allod_protocol::model::address::{parse_multiaddr, to_multiaddr};
use itertools::Itertools;
use libp2p::{Multiaddr, multiaddr::Protocol, swarm::ConnectionId};

use crate::{DialFailure, OutboundId, PrivateAddresses, limits, reach, resolver::by_family};

/// One dial command of the engine, which tries several addresses. It lasts until all its dials have
/// ended and no address is left to try.
struct Attempt {
    /// The addresses as the engine gave them.
    addresses: Vec<String>,
    /// Whether addresses on this machine may be dialled.
    allows_loopback: bool,
    private: PrivateAddresses,
    /// The IP addresses of each host name, or `None` during its lookup.
    names: HashMap<String, Option<Vec<IpAddr>>>,
    /// The deadline for the lookups.
    lookup_deadline: Instant,
    tried: Vec<Multiaddr>,
    queue: VecDeque<Multiaddr>,
    /// The dials in flight, each with the time at which it began.
    in_flight: HashMap<ConnectionId, Instant>,
    next_dial_at: Instant,
    is_connected: bool,
    retry: Option<StallRetry>,
    /// Whether a dial of this round has stalled.
    has_stalled: bool,
}

/// When an attempt starts over instead of failing.
#[derive(Clone, Copy)]
struct StallRetry {
    /// A dial that fails after this long has stalled. One that reaches nobody fails sooner.
    stalled_after: Duration,
    rounds_left: u32,
}

impl Attempt {
    /// Creates an attempt with its IP addresses queued. Its host names wait for their lookups.
    fn new(
        addresses: &[String],
        allows_loopback: bool,
        private: PrivateAddresses,
        now: Instant,
    ) -> Self {
        let host_name = |address: &String| parse_named(address).map(|(host_name, _)| host_name);
        let names = addresses
            .iter()
            .filter_map(host_name)
            .take(limits::DIAL_ADDRESSES)
            .map(|host_name| (host_name, None))
            .collect();

        // A name that comes first gets a head start. Otherwise a stranger at an old address would
        // always answer before it.
        let is_led_by_name = addresses.first().and_then(host_name).is_some();
        let mut attempt = Self {
            addresses: addresses.to_vec(),
            allows_loopback,
            private,
            names,
            lookup_deadline: now + limits::LOOKUP_TIMEOUT,
            tried: Vec::new(),
            queue: VecDeque::new(),
            in_flight: HashMap::new(),
            next_dial_at: if is_led_by_name {
                now + limits::DIAL_STAGGER
            } else {
                now
            },
            is_connected: false,
            retry: None,
            has_stalled: false,
        };
        attempt.refill_queue();
        attempt
    }

    /// Queues the addresses that are known so far and have not been tried.
    fn refill_queue(&mut self) {
        // A few addresses of each name take its place in the list, and the rest goes to the end.
        let mut known = self.expand_names(limits::NAME_ADDRESSES_PER_FAMILY);
        known.extend(self.expand_names(usize::MAX));
        known.retain(|address| {
            let address = address.parse();
            address.is_ok_and(|address| reach::is_permitted(&address, &self.private))
        });

        self.queue = rank_addresses(&known, self.allows_loopback)
            .into_iter()
            .filter(|address| !self.tried.contains(address))
            .take(limits::DIAL_ADDRESSES.saturating_sub(self.tried.len()))
            .collect();
    }

    /// The attempt's addresses, with each host name replaced by up to `per_family` of its IPv4 and
    /// of its IPv6 addresses. A name that is not resolved is left out.
    fn expand_names(&self, per_family: usize) -> Vec<String> {
        let mut expanded = Vec::new();
        for address in &self.addresses {
            let Some((name, parsed)) = parse_named(address) else {
                expanded.push(address.clone());
                continue;
            };
            let Some(Some(resolved)) = self.names.get(&name) else {
                continue;
            };

            for family in by_family(resolved) {
                expanded.extend(
                    family
                        .iter()
                        .take(per_family)
                        .map(|ip| with_ip(&parsed, *ip)),
                );
            }
        }
        expanded
    }

    /// The host names whose lookups the attempt still waits for. A connected attempt waits for
    /// none.
    fn unresolved_names(&self) -> impl Iterator<Item = &String> {
        self.names
            .iter()
            .filter(|(_, found)| !self.is_connected && found.is_none())
            .map(|(name, _)| name)
    }

    fn has_open_lookup(&self) -> bool {
        self.unresolved_names().next().is_some()
    }

    /// Why it failed, once it is over. If its names were resolved and yet nothing was dialled, all
    /// their addresses were forbidden.
    fn failure(&self) -> DialFailure {
        let has_resolved = self
            .names
            .values()
            .flatten()
            .any(|resolved| !resolved.is_empty());
        if self.tried.is_empty() && has_resolved {
            DialFailure::BadAddress
        } else {
            DialFailure::Unreachable
        }
    }

    /// Whether it has no dial, address or lookup left.
    fn is_over(&self) -> bool {
        self.in_flight.is_empty()
            && (self.is_connected || self.queue.is_empty())
            && !self.has_open_lookup()
    }

    /// Starts a failed attempt again from its first address, if one of its dials stalled in the
    /// handshake and it has a retry left.
    fn start_over_if_stalled(&mut self, now: Instant) {
        let Some(patience) = self.retry.filter(|patience| patience.rounds_left > 0) else {
            return;
        };
        if self.has_stalled && !self.is_connected && self.is_over() {
            let patience = Some(StallRetry {
                rounds_left: patience.rounds_left - 1,
                ..patience
            });
            *self = Self {
                retry: patience,
                ..Self::new(
                    &self.addresses,
                    self.allows_loopback,
                    self.private.clone(),
                    now,
                )
            };
        }
    }

    /// Whether its next address may be dialled while `total_in_flight` dials are under way. If one
    /// of them is its own, the lower `parallel_limit` applies.
    fn may_dial(&self, total_in_flight: usize, parallel_limit: usize) -> bool {
        let limit = if self.in_flight.is_empty() {
            limits::PENDING_OUT
        } else {
            parallel_limit
        };
        !self.is_connected && !self.queue.is_empty() && total_in_flight < limit
    }
}

/// The meaning of a new connection for its attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Established {
    /// It is the attempt's first connection.
    Won(OutboundId),
    /// A slower address of an attempt that is already answered.
    TooLate,
    /// It belongs to no attempt.
    Foreign,
}

/// All open attempts.
#[derive(Default)]
pub(super) struct DialScheduler {
    attempts: HashMap<OutboundId, Attempt>,
    by_connection: HashMap<ConnectionId, OutboundId>,
}

impl DialScheduler {
    /// Begins an attempt. [`Self::take_due`] then returns its first address, and
    /// [`Self::unresolved_names`] the names to look up.
    pub(super) fn begin(
        &mut self,
        outbound_id: OutboundId,
        addresses: &[String],
        allows_loopback: bool,
        private: PrivateAddresses,
        now: Instant,
    ) -> Result<(), DialFailure> {
        if addresses.is_empty() {
            return Err(DialFailure::NoAddress);
        }

        let attempt = Attempt::new(addresses, allows_loopback, private, now);
        if attempt.is_over() {
            return Err(DialFailure::BadAddress);
        }
        if self.attempts.len() >= limits::PENDING_OUT || self.attempts.contains_key(&outbound_id) {
            return Err(DialFailure::Busy);
        }

        self.attempts.insert(outbound_id, attempt);
        Ok(())
    }

    /// Lets an attempt start over if it fails and one of its dials took at least `stalled_after`,
    /// up to [`limits::STALLED_DIAL_ROUNDS`] rounds in all.
    pub(super) fn retry_if_stalled(&mut self, outbound_id: OutboundId, stalled_after: Duration) {
        if let Some(attempt) = self.attempts.get_mut(&outbound_id) {
            attempt.retry = Some(StallRetry {
                stalled_after,
                rounds_left: limits::STALLED_DIAL_ROUNDS - 1,
            });
        }
    }

    /// Restarts each open attempt from its first address, after a network change. Dials in flight
    /// continue, since they can't be cancelled. `allows_loopback` says whether an attempt with
    /// these addresses may dial this machine.
    pub(super) fn restart(&mut self, allows_loopback: impl Fn(&[String]) -> bool, now: Instant) {
        for attempt in self
            .attempts
            .values_mut()
            .filter(|attempt| !attempt.is_connected)
        {
            let in_flight = std::mem::take(&mut attempt.in_flight);
            let patience = attempt.retry;
            let allows_loopback = allows_loopback(&attempt.addresses);
            *attempt = Attempt {
                in_flight,
                retry: patience,
                ..Attempt::new(
                    &attempt.addresses,
                    allows_loopback,
                    attempt.private.clone(),
                    now,
                )
            };
        }
    }

    /// Whether any attempt is open.
    pub(super) fn is_busy(&self) -> bool {
        self.attempts.values().any(|attempt| !attempt.is_connected)
    }

    /// The names whose lookups the attempts wait for.
    pub(super) fn unresolved_names(&self) -> impl Iterator<Item = &String> {
        self.attempts.values().flat_map(Attempt::unresolved_names)
    }

    /// Records the result of a lookup. Call [`Self::take_exhausted`] afterwards.
    pub(super) fn on_resolved(&mut self, name: &str, addresses: &[IpAddr], now: Instant) {
        for attempt in self.attempts.values_mut() {
            let Some(slot @ None) = attempt.names.get_mut(name) else {
                continue;
            };
            *slot = Some(addresses.to_vec());
            attempt.refill_queue();
            if !attempt.has_open_lookup() && attempt.in_flight.is_empty() {
                attempt.next_dial_at = now;
            }
        }
    }

    /// Drops the lookups that timed out, and ends the attempts that have nothing left to dial.
    pub(super) fn take_exhausted(&mut self, now: Instant) -> Vec<(OutboundId, DialFailure)> {
        for attempt in self.attempts.values_mut() {
            if attempt.lookup_deadline <= now {
                attempt.names.retain(|_, resolved| resolved.is_some());
            }
        }

        self.attempts
            .extract_if(|_, attempt| attempt.is_over())
            .map(|(outbound_id, attempt)| (outbound_id, attempt.failure()))
            .collect()
    }

    /// Takes the next address that should be dialled now, with the id of its attempt. That
    /// attempt's following address is then due after [`limits::DIAL_STAGGER`].
    pub(super) fn take_due(&mut self, now: Instant) -> Option<(OutboundId, Multiaddr)> {
        let in_flight = self.by_connection.len();
        let parallel_limit = self.parallel_dial_limit();
        let is_ready = |attempt: &Attempt| {
            attempt.may_dial(in_flight, parallel_limit) && attempt.next_dial_at <= now
        };
        let ready = self
            .attempts
            .iter_mut()
            .filter(|(_, attempt)| is_ready(attempt));

        // Attempts without a dial in flight come first.
        let (outbound_id, attempt) =
            ready.min_by_key(|(_, attempt)| !attempt.in_flight.is_empty())?;

        attempt.next_dial_at = now + limits::DIAL_STAGGER;
        let address = attempt.queue.pop_front()?;
        attempt.tried.push(address.clone());
        Some((*outbound_id, address))
    }

    /// When to call [`Self::take_due`] and [`Self::take_exhausted`] again, unless a dial or a
    /// lookup ends sooner.
    pub(super) fn next_deadline(&self) -> Option<Instant> {
        let in_flight = self.by_connection.len();
        let parallel_limit = self.parallel_dial_limit();

        let dials = self
            .attempts
            .values()
            .filter(|attempt| attempt.may_dial(in_flight, parallel_limit))
            .map(|attempt| attempt.next_dial_at);
        let lookups = self
            .attempts
            .values()
            .filter(|attempt| attempt.has_open_lookup())
            .map(|attempt| attempt.lookup_deadline);
        dials.chain(lookups).min()
    }

    /// The total number of dials below which an attempt may dial several addresses in parallel.
    ///
    /// Half of the slots are reserved for first dials, so a few dead peers with many addresses
    /// block nobody. Each started attempt frees one reserved slot. So 16 attempts (the engine's 15
    /// and a pairing) get two each, and TCP need not wait for QUIC to time out.
    fn parallel_dial_limit(&self) -> usize {
        let begun = self
            .attempts
            .values()
            .filter(|attempt| !attempt.is_connected)
            .count();
        (limits::PENDING_OUT / 2 + begun).min(limits::PENDING_OUT)
    }

    /// Records that a dial was passed to libp2p.
    pub(super) fn on_started(
        &mut self,
        outbound_id: OutboundId,
        connection: ConnectionId,
        now: Instant,
    ) {
        if let Some(attempt) = self.attempts.get_mut(&outbound_id) {
            attempt.in_flight.insert(connection, now);
            self.by_connection.insert(connection, outbound_id);
        }
    }

    /// Records a failed dial, and makes the attempt's next address due at once. Returns `failure`
    /// if the whole attempt has thereby failed, and `None` if it goes on or has already connected.
    pub(super) fn on_failed(
        &mut self,
        outbound_id: OutboundId,
        connection: ConnectionId,
        failure: DialFailure,
        now: Instant,
    ) -> Option<DialFailure> {
        self.by_connection.remove(&connection);
        let attempt = self.attempts.get_mut(&outbound_id)?;
        if let Some(began) = attempt.in_flight.remove(&connection)
            && let Some(patience) = attempt.retry
        {
            attempt.has_stalled |= now >= began + patience.stalled_after;
        }

        attempt.next_dial_at = now;
        attempt.start_over_if_stalled(now);
        if !attempt.is_over() {
            return None;
        }

        let attempt = self.attempts.remove(&outbound_id)?;
        if attempt.is_connected {
            None
        } else {
            Some(failure)
        }
    }

    /// The attempt that a failed connection belonged to.
    pub(super) fn outbound_id(&self, connection: ConnectionId) -> Option<OutboundId> {
        self.by_connection.get(&connection).copied()
    }

    /// The key hash of the one listener to which this dial may lead, if it follows an announcement.
    pub(super) fn expected_listener(&self, connection: ConnectionId) -> Option<[u8; 16]> {
        match self.attempts.get(&self.outbound_id(connection)?)?.private {
            PrivateAddresses::Announced(key_hash) => Some(key_hash),
            PrivateAddresses::Any | PrivateAddresses::Only { .. } => None,
        }
    }

    /// Records a new connection, and returns what it means for its attempt.
    pub(super) fn on_established(&mut self, connection: ConnectionId) -> Established {
        let Some(outbound_id) = self.by_connection.remove(&connection) else {
            return Established::Foreign;
        };
        let Some(attempt) = self.attempts.get_mut(&outbound_id) else {
            return Established::TooLate;
        };

        attempt.in_flight.remove(&connection);
        let is_first = !std::mem::replace(&mut attempt.is_connected, true);
        if attempt.in_flight.is_empty() {
            self.attempts.remove(&outbound_id);
        }

        if is_first {
            Established::Won(outbound_id)
        } else {
            Established::TooLate
        }
    }
}

/// The host name of an address that has one, and the whole address.
fn parse_named(address: &str) -> Option<(String, DialAddress)> {
    let parsed = parse_multiaddr(address)?;
    let Host::Dns(name) = &parsed.host else {
        return None;
    };
    Some((name.clone(), parsed))
}

/// The multiaddr of `address`, with this IP address in place of its host.
fn with_ip(address: &DialAddress, ip: IpAddr) -> String {
    let host = match ip {
        IpAddr::V4(ip) => Host::Ip4(ip),
        IpAddr::V6(ip) => Host::Ip6(ip),
    };
    to_multiaddr(&DialAddress {
        host,
        ..address.clone()
    })
}

/// The addresses that can be dialled, best first and without their peer ids.
fn rank_addresses(addresses: &[String], allows_loopback: bool) -> VecDeque<Multiaddr> {
    let permitted = addresses
        .iter()
        .filter_map(|address| rank_address(&address.parse().ok()?, allows_loopback));
    // The list is cut before it is sorted, or many QUIC addresses would leave no place for TCP.
    let first = permitted.unique().take(limits::DIAL_ADDRESSES);
    first
        .sorted_by_key(|(rank, _)| *rank)
        .map(|(_, address)| address)
        .collect()
}

/// Whether a dial of this address would go around a SOCKS proxy. No proxy carries QUIC.
pub(super) fn goes_around_proxy(address: &Multiaddr) -> bool {
    matches!(address.iter().nth(1), Some(Protocol::Udp(_)))
        && reach::ip_of(address).is_some_and(|ip| !system_proxy::allows_direct(&ip.to_string()))
}

/// Ranks a permitted address, 0 for QUIC and 1 for TCP, and returns it without its peer id. Returns
/// `None` for any other address.
fn rank_address(address: &Multiaddr, allows_loopback: bool) -> Option<(u8, Multiaddr)> {
    let mut parts = address.iter();
    let host = parts.next()?;
    let ip = reach::ip_of(address)?;
    let transport = parts.next()?;
    let bare = Multiaddr::empty().with(host).with(transport.clone());
    let (rank, port, bare) = match transport {
        Protocol::Tcp(port) => (1, port, bare),
        Protocol::Udp(port) if parts.next() == Some(Protocol::QuicV1) => {
            (0, port, bare.with(Protocol::QuicV1))
        }
        _ => return None,
    };

    if !reach::may_be_dialled(ip, port, allows_loopback) {
        return None;
    }
    if goes_around_proxy(&bare) {
        return None;
    }

    match (parts.next(), parts.next()) {
        (None | Some(Protocol::P2p(_)), None) => Some((rank, bare)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    const TCP: &str = "/ip4/192.0.2.1/tcp/4001";
    const QUIC: &str = "/ip4/192.0.2.1/udp/4001/quic-v1";
    const NAME: &str = "/dns/shop.example/tcp/4001";
    const KEY: &str = "12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA";

    fn strings(addresses: &[&str]) -> Vec<String> {
        addresses
            .iter()
            .map(|&address| address.to_owned())
            .collect()
    }

    #[test]
    fn quic_is_dialled_before_tcp_and_keys_are_left_out() {
        let with_key = format!("{TCP}/p2p/{KEY}");
        let order: Vec<String> = rank_addresses(
            &strings(&[
                &with_key,
                TCP,
                QUIC,
                "/dns4/x.example/tcp/1",
                "/ip4/192.0.2.1/udp/1",
                "junk",
                "",
            ]),
            false,
        )
        .iter()
        .map(Multiaddr::to_string)
        .collect();
        assert_eq!(order, [QUIC, TCP]);
    }

    #[test]
    fn a_name_leads_only_where_its_address_may_lead() {
        let now = Instant::now();
        let outbound_id = OutboundId(1);
        for (ip, we_are_local, is_dialled) in [
            ("192.0.2.1", false, true),
            ("127.0.0.1", false, false),
            ("127.0.0.1", true, true),
            ("0.0.0.0", true, false),
        ] {
            let mut dialling = DialScheduler::default();
            dialling
                .begin(
                    outbound_id,
                    &strings(&[NAME]),
                    we_are_local,
                    PrivateAddresses::Any,
                    now,
                )
                .unwrap();
            assert_eq!(
                dialling.unresolved_names().collect::<Vec<_>>(),
                ["shop.example"]
            );

            dialling.on_resolved("shop.example", &[ip.parse().unwrap()], now);
            let refused = dialling.take_exhausted(now);
            assert_eq!(
                refused,
                Vec::from_iter((!is_dialled).then_some((outbound_id, DialFailure::BadAddress))),
                "{ip}"
            );

            let address = format!("/ip4/{ip}/tcp/4001").parse().unwrap();
            assert_eq!(
                dialling.take_due(now),
                is_dialled.then_some((outbound_id, address)),
                "{ip}"
            );
        }
    }

    #[test]
    fn many_addresses_of_one_family_leave_room_for_the_other() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        dialling
            .begin(
                OutboundId(1),
                &strings(&[NAME, TCP]),
                false,
                PrivateAddresses::Any,
                now,
            )
            .unwrap();
        let found = (1..=8)
            .map(|host| format!("2001:db8::{host}"))
            .chain(["192.0.2.9".to_owned()]);
        dialling.on_resolved(
            "shop.example",
            &Vec::from_iter(found.map(|ip| ip.parse().unwrap())),
            now,
        );
        let dialled = (1..).map_while(|turn| dialling.take_due(now + limits::DIAL_STAGGER * turn));
        let hosts =
            Vec::from_iter(dialled.map(|(_, address)| reach::ip_of(&address).unwrap().to_string()));
        let expected = "::1 ::2 192.0.2.9 192.0.2.1 ::3 ::4 ::5 ::6";
        assert_eq!(hosts.join(" ").replace("2001:db8", ""), expected);
    }

    #[test]
    fn a_name_that_comes_first_is_dialled_first() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        let outbound_id = OutboundId(1);
        dialling
            .begin(
                outbound_id,
                &strings(&[NAME, TCP]),
                false,
                PrivateAddresses::Any,
                now,
            )
            .unwrap();
        assert_eq!(dialling.take_due(now), None);

        dialling.on_resolved("shop.example", &["192.0.2.9".parse().unwrap()], now);
        assert_eq!(
            dialling.take_due(now),
            Some((outbound_id, "/ip4/192.0.2.9/tcp/4001".parse().unwrap()))
        );
    }

    #[test]
    fn a_name_without_an_answer_holds_up_no_address_and_ends_its_attempt() {
        let mut dialling = DialScheduler::default();
        let start = Instant::now();
        let outbound_id = OutboundId(1);
        dialling
            .begin(
                outbound_id,
                &strings(&[NAME, TCP]),
                false,
                PrivateAddresses::Any,
                start,
            )
            .unwrap();
        let now = start + limits::DIAL_STAGGER;
        let connection = ConnectionId::new_unchecked(1);
        assert_eq!(
            dialling.take_due(now),
            Some((outbound_id, TCP.parse().unwrap()))
        );

        dialling.on_started(outbound_id, connection, now);
        assert_eq!(
            dialling.on_failed(outbound_id, connection, DialFailure::Unreachable, now),
            None
        );
        assert_eq!(dialling.take_exhausted(now), []);

        let end = start + limits::LOOKUP_TIMEOUT;
        assert_eq!(dialling.next_deadline(), Some(end));
        assert_eq!(
            dialling.take_exhausted(end),
            [(outbound_id, DialFailure::Unreachable)]
        );
        assert_eq!(dialling.next_deadline(), None);
    }

    #[test]
    fn an_attempt_that_restarts_dials_again_and_looks_its_names_up_again() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        let outbound_id = OutboundId(1);
        dialling
            .begin(
                outbound_id,
                &strings(&[TCP, NAME]),
                true,
                PrivateAddresses::Any,
                now,
            )
            .unwrap();
        dialling.on_resolved("shop.example", &[], now);
        let [before, after] = [1, 2].map(ConnectionId::new_unchecked);
        assert!(dialling.take_due(now).is_some());

        dialling.on_started(outbound_id, before, now);
        dialling.restart(|_| false, now);
        assert_eq!(dialling.unresolved_names().count(), 1);
        assert_eq!(
            dialling.take_due(now),
            Some((outbound_id, TCP.parse().unwrap()))
        );

        dialling.on_started(outbound_id, after, now);
        dialling.on_resolved("shop.example", &["127.0.0.1".parse().unwrap()], now);
        assert_eq!(
            dialling.take_due(now + limits::DIAL_STAGGER),
            None,
            "loopback was allowed only without a network"
        );
        assert_eq!(
            dialling.on_failed(outbound_id, before, DialFailure::Unreachable, now),
            None
        );
        assert_eq!(
            dialling.on_established(after),
            Established::Won(outbound_id)
        );
    }

    #[test]
    fn more_addresses_than_the_limit_are_not_dialled() {
        let many: Vec<String> = (1..=100)
            .map(|port| format!("/ip4/192.0.2.1/tcp/{port}"))
            .collect();
        assert_eq!(
            rank_addresses(&many[..limits::DIAL_ADDRESSES], false).len(),
            limits::DIAL_ADDRESSES
        );
        assert_eq!(rank_addresses(&many, false).len(), limits::DIAL_ADDRESSES);
    }

    #[test]
    fn the_second_address_waits_its_turn_and_comes_at_once_after_a_failure() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        let outbound_id = OutboundId(1);
        dialling
            .begin(
                outbound_id,
                &strings(&[TCP, QUIC]),
                false,
                PrivateAddresses::Any,
                now,
            )
            .unwrap();
        let first = ConnectionId::new_unchecked(1);
        assert_eq!(
            dialling.take_due(now),
            Some((outbound_id, QUIC.parse().unwrap()))
        );

        dialling.on_started(outbound_id, first, now);
        assert_eq!(dialling.take_due(now), None);
        assert_eq!(dialling.next_deadline(), Some(now + limits::DIAL_STAGGER));
        assert_eq!(
            dialling.on_failed(outbound_id, first, DialFailure::Unreachable, now),
            None
        );
        assert_eq!(
            dialling.take_due(now),
            Some((outbound_id, TCP.parse().unwrap()))
        );

        let second = ConnectionId::new_unchecked(2);
        dialling.on_started(outbound_id, second, now);
        assert_eq!(
            dialling.on_failed(outbound_id, second, DialFailure::Busy, now),
            Some(DialFailure::Busy)
        );
        assert_eq!(dialling.next_deadline(), None);
        assert!(dialling.attempts.is_empty() && dialling.by_connection.is_empty());
    }

    #[test]
    fn the_first_connection_wins_and_a_slower_one_is_too_late() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        let outbound_id = OutboundId(1);
        dialling
            .begin(
                outbound_id,
                &strings(&[TCP, QUIC]),
                false,
                PrivateAddresses::Any,
                now,
            )
            .unwrap();
        for id in [1, 2] {
            assert!(dialling.take_due(now + Duration::from_secs(id)).is_some());
            dialling.on_started(outbound_id, ConnectionId::new_unchecked(id as usize), now);
        }
        assert_eq!(
            dialling.on_established(ConnectionId::new_unchecked(2)),
            Established::Won(outbound_id)
        );
        assert_eq!(
            dialling.on_established(ConnectionId::new_unchecked(1)),
            Established::TooLate
        );
        assert_eq!(
            dialling.on_established(ConnectionId::new_unchecked(9)),
            Established::Foreign
        );
        assert!(dialling.attempts.is_empty() && dialling.by_connection.is_empty());
    }

    #[test]
    fn many_addresses_of_dead_peers_hold_up_no_other_and_none_is_lost() {
        let mut dialling = DialScheduler::default();
        let mut now = Instant::now();
        let many: Vec<String> = (1..=limits::DIAL_ADDRESSES)
            .map(|port| format!("/ip4/192.0.2.1/tcp/{port}"))
            .collect();
        let mut ids = (0..).map(ConnectionId::new_unchecked);
        let dead = limits::PENDING_OUT / limits::DIAL_ADDRESSES;
        for outbound_id in 0..dead as u64 {
            dialling
                .begin(
                    OutboundId(outbound_id),
                    &many,
                    false,
                    PrivateAddresses::Any,
                    now,
                )
                .unwrap();
        }

        let mut tried = Vec::new();
        for _ in 0..limits::DIAL_ADDRESSES {
            while let Some((outbound_id, _)) = dialling.take_due(now) {
                let id = ids.next().unwrap();
                dialling.on_started(outbound_id, id, now);
                tried.push((outbound_id, id));
            }
            now += limits::DIAL_STAGGER;
        }
        assert!(
            tried.len() < limits::PENDING_OUT,
            "libp2p's places are not all taken"
        );
        assert_eq!(
            dialling.next_deadline(),
            None,
            "the rest waits for one of these to end"
        );

        let alive = OutboundId(100);
        dialling
            .begin(alive, &strings(&[TCP]), false, PrivateAddresses::Any, now)
            .unwrap();
        assert_eq!(dialling.take_due(now), Some((alive, TCP.parse().unwrap())));

        let mut count = tried.len();
        while let Some((outbound_id, id)) = tried.pop() {
            let over = dialling.on_failed(outbound_id, id, DialFailure::Unreachable, now);
            while let Some((outbound_id, _)) = dialling.take_due(now) {
                let id = ids.next().unwrap();
                dialling.on_started(outbound_id, id, now);
                tried.push((outbound_id, id));
                count += 1;
            }
            assert_eq!(
                over.is_some(),
                !dialling.attempts.contains_key(&outbound_id)
            );
        }
        assert_eq!(
            count,
            dead * limits::DIAL_ADDRESSES,
            "each address had its turn"
        );
    }

    #[test]
    fn where_quic_gets_no_answer_each_of_many_peers_is_soon_tried_over_tcp() {
        let mut dialling = DialScheduler::default();
        let start = Instant::now();
        let peers = limits::PENDING_OUT / 2;
        for outbound_id in 0..peers as u64 {
            dialling
                .begin(
                    OutboundId(outbound_id),
                    &strings(&[QUIC, TCP]),
                    false,
                    PrivateAddresses::Any,
                    start,
                )
                .unwrap();
        }

        let mut ids = (0..).map(ConnectionId::new_unchecked);
        for (now, address) in [(start, QUIC), (start + limits::DIAL_STAGGER, TCP)] {
            let mut tried = 0;
            while let Some((outbound_id, dialled)) = dialling.take_due(now) {
                assert_eq!(dialled.to_string(), address);
                dialling.on_started(outbound_id, ids.next().unwrap(), now);
                tried += 1;
            }
            assert_eq!(tried, peers, "{address}");
        }
    }

    #[test]
    fn attempts_have_a_limit_and_an_outbound_call_is_tried_once_at_a_time() {
        let mut dialling = DialScheduler::default();
        let now = Instant::now();
        for id in 0..limits::PENDING_OUT as u64 {
            dialling
                .begin(
                    OutboundId(id),
                    &strings(&[TCP]),
                    false,
                    PrivateAddresses::Any,
                    now,
                )
                .unwrap();
        }

        let over = dialling.begin(
            OutboundId(1000),
            &strings(&[TCP]),
            false,
            PrivateAddresses::Any,
            now,
        );
        assert_eq!(over, Err(DialFailure::Busy));
        assert_eq!(
            DialScheduler::default().begin(OutboundId(1), &[], false, PrivateAddresses::Any, now),
            Err(DialFailure::NoAddress)
        );
        assert_eq!(
            DialScheduler::default().begin(
                OutboundId(1),
                &strings(&["junk"]),
                false,
                PrivateAddresses::Any,
                now
            ),
            Err(DialFailure::BadAddress)
        );
    }

    #[test]
    fn a_private_address_is_dialled_only_as_the_engine_allows_also_behind_a_name() {
        let [paired, other, mapped, public] = [
            "/ip4/192.168.1.2/tcp/4001",
            "/ip4/192.168.1.1/tcp/80",
            "/ip6/::ffff:192.168.1.1/tcp/80",
            "/ip4/203.0.113.7/tcp/4001",
        ];
        let addresses = strings(&[paired, other, mapped, "/dns/shop.example/tcp/80", public]);
        let queued = |private| {
            let now = Instant::now();
            let mut dials = DialScheduler::default();
            dials
                .begin(OutboundId(1), &addresses, false, private, now)
                .unwrap();
            dials.restart(|_| false, now);
            dials.on_resolved("shop.example", &[[169, 254, 169, 254].into()], now);
            let queue = &dials.attempts[&OutboundId(1)].queue;
            Vec::from_iter(queue.iter().map(Multiaddr::to_string))
        };
        let elsewhere = allod_protocol::model::local_network::LocalNetwork {
            own_address: [192, 168, 1, 20].into(),
            subnet: [192, 168, 1, 0].into(),
            router: Some([2; 6]),
        };
        let only = |address: Option<&str>| PrivateAddresses::Only {
            network: Some(elsewhere.clone()),
            allows_tunnels: false,
            address: address.map(str::to_owned),
        };

        assert_eq!(queued(PrivateAddresses::Any).len(), 5);
        assert_eq!(queued(only(None)), [public]);
        // Whether a revocation may try the paired address depends on this machine's routes.
        let mut for_revocation = queued(only(Some(paired)));
        for_revocation.retain(|address| address != paired);
        assert_eq!(for_revocation, [public]);
    }
}
