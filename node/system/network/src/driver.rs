//! The event loop that owns the swarm.
//!
//! It waits only for the swarm, a command, a DNS lookup, mDNS, space in the event channel, and the
//! clock. No branch blocks, so pings continue whatever the engine does.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::{Duration, Instant},
};

use allod_connect::system_proxy;
use allod_platform::bucket::Bucket;
use futures::StreamExt;
use libp2p::{
    Multiaddr, Swarm, TransportError,
    core::transport::ListenerId,
    multiaddr::Protocol,
    request_response::{InboundRequestId, OutboundRequestId, ResponseChannel},
    swarm::{ConnectionId, DialError, dial_opts::DialOpts},
};
use tokio::sync::{mpsc, oneshot};
use tracing::{debug, info};

use crate::{
    Channel, DialFailure, DiscoveryAction, Exchange, Link, NetworkCommand, NetworkConfig,
    NetworkEvent, NetworkTiming, OutboundId, PrivateAddresses, RequestFailure, StartError,
    admission::ConnectionLimits,
    behaviour::{self, Behaviour},
    codec::{Frame, Reservation},
    dialling::DialScheduler,
    discovery::Discovery,
    frame_max_bytes,
    gossip::{self, EverSubscribed},
    limits,
    links::Links,
    outbox::Outbox,
    ports,
    reach::{self, Routes},
    resolver::Resolver,
    watch::NetworkWatch,
};

mod change;
mod inbound;

/// A request of a peer that the engine has not answered.
struct OpenExchange {
    link: Link,
    channel: Channel,
    request: InboundRequestId,
    reply: ResponseChannel<Frame>,
    /// It is held until the answer, since the engine still has the request in memory.
    _reservation: Option<Arc<Reservation>>,
}

/// The swarm, with all that is tracked about its links, dials and requests.
pub(super) struct SwarmLoop {
    swarm: Swarm<Behaviour>,
    outbox: Outbox,
    links: Links,
    dials: DialScheduler,
    resolver: Resolver,
    discovery: Discovery,
    pacing: NetworkTiming,
    forwards_hints: bool,
    subscribed: EverSubscribed,
    /// The rate limit for the hints of all neighbours together.
    hint_limit: Bucket,
    /// Whether the configuration always allows dialling this machine.
    dials_itself: bool,
    /// Whether we listen on loopback only, or not at all.
    listens_locally: bool,
    /// Whether the listeners were closed for a while.
    is_hidden: bool,
    /// The addresses that the user typed last. They may be on this machine.
    expected: Vec<String>,
    /// Whether the `expected` addresses have not been dialled yet. Their first dial is for a
    /// pairing, which the engine does not retry.
    is_expected_new: bool,
    routes: Routes,
    watch: NetworkWatch,
    /// Links that may be dead and have a session request pending, each with its deadline for an
    /// answer.
    answer_deadlines: HashMap<Link, Instant>,
    listening: Vec<(ListenerId, Multiaddr)>,
    /// Our unanswered requests.
    requests: HashMap<(Channel, OutboundRequestId), (OutboundId, Link)>,
    open_exchanges: HashMap<Exchange, OpenExchange>,
    exchange_by_request: HashMap<(Channel, InboundRequestId), Exchange>,
    /// Answers that were passed to libp2p and are not yet on the wire.
    flushing: HashSet<(Channel, InboundRequestId)>,
    last_answer_at: Option<Instant>,
    last_exchange: u64,
    /// When to look for idle strangers and expired mutes next.
    sweep_at: Option<Instant>,
    /// Links that are closed as soon as their last answer has had time to arrive.
    closing: HashMap<Link, Instant>,
}

/// Whether a port that another program has is an error.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PortSharing {
    Exclusive,
    Shared,
}

/// Binds the addresses, and spawns the loop on the current runtime.
pub(super) fn start(
    config: NetworkConfig,
    connection_limits: ConnectionLimits,
    events: mpsc::Sender<NetworkEvent>,
) -> Result<mpsc::Sender<NetworkCommand>, StartError> {
    let driver = SwarmLoop::new(config, connection_limits, events)?;
    let (sender, commands) = mpsc::channel(limits::COMMANDS_WAITING);
    tokio::spawn(driver.run(commands));
    Ok(sender)
}

impl SwarmLoop {
    /// Builds the swarm and binds its listeners. It refuses to start while `SSLKEYLOGFILE` is set,
    /// since QUIC would write its secrets to that file.
    fn new(
        config: NetworkConfig,
        connection_limits: ConnectionLimits,
        events: mpsc::Sender<NetworkEvent>,
    ) -> Result<Self, StartError> {
        if std::env::var_os("SSLKEYLOGFILE").is_some() {
            return Err(StartError::SecretsWouldBeLogged);
        }

        let subscribed = EverSubscribed::default();
        let hints = Bucket::full(connection_limits.hints, Instant::now());
        let mut swarm = behaviour::build_swarm(&config, connection_limits, subscribed.clone())
            .map_err(|error| StartError::Setup {
                reason: error.to_string(),
            })?;
        let sharing = if config.shares_ports {
            PortSharing::Shared
        } else {
            PortSharing::Exclusive
        };
        let listens_locally = listen(&mut swarm, &config.listen, sharing)?;

        let mut driver = Self {
            swarm,
            outbox: Outbox::new(events),
            links: Links::default(),
            dials: DialScheduler::default(),
            resolver: Resolver::default(),
            discovery: Discovery::new(),
            pacing: config.pacing,
            forwards_hints: config.forwards_hints,
            subscribed,
            hint_limit: hints,
            dials_itself: config.dials_itself,
            listens_locally,
            is_hidden: false,
            expected: Vec::new(),
            is_expected_new: false,
            routes: Routes::query(),
            watch: NetworkWatch::new(Instant::now()),
            answer_deadlines: HashMap::new(),
            listening: Vec::new(),
            requests: HashMap::new(),
            open_exchanges: HashMap::new(),
            exchange_by_request: HashMap::new(),
            flushing: HashSet::new(),
            last_answer_at: None,
            last_exchange: 0,
            sweep_at: None,
            closing: HashMap::new(),
        };
        driver.subscribe(&[]);
        Ok(driver)
    }

    /// Runs the loop until a `Shutdown` command comes or the command channel closes.
    async fn run(mut self, mut commands: mpsc::Receiver<NetworkCommand>) {
        loop {
            let wake_at = self.wake_at();
            tokio::select! {
                event = self.swarm.select_next_some() => self.on_swarm_event(event),
                command = commands.recv() => match command {
                    Some(NetworkCommand::Shutdown { done }) => {
                        return self.shut_down(Some(done)).await;
                    }
                    Some(command) => self.on_command(command),
                    None => return self.shut_down(None).await,
                },
                (name, addresses) = self.resolver.next() => {
                    self.dials.on_resolved(&name, &addresses, Instant::now());
                    self.advance_dials(Instant::now());
                }
                event = self.discovery.next() => {
                    self.outbox.try_send_unsolicited(event);
                }
                () = self.outbox.ready() => self.outbox.flush(),
                () = sleep_until(wake_at) => self.on_clock(),
            }
        }
    }

    /// Returns when [`Self::on_clock`] must run next, if at all. It first schedules the periodic
    /// check for idle strangers and expired mutes, if any link needs one.
    fn wake_at(&mut self) -> Option<Instant> {
        if self.sweep_at.is_none() && self.links.needs_sweep() {
            let interval = (self.pacing.stranger_idle / 4).min(Duration::from_secs(5));
            self.sweep_at = Some(Instant::now() + interval);
        }

        let timers = [
            self.sweep_at,
            self.dials.next_deadline(),
            self.next_change_check(),
        ];
        let link_deadlines = self
            .closing
            .values()
            .chain(self.answer_deadlines.values())
            .copied();
        timers.into_iter().flatten().chain(link_deadlines).min()
    }

    /// Does all that is due: polls for a network change, closes the links whose deadline has
    /// passed, advances the dials, and checks for idle strangers.
    fn on_clock(&mut self) {
        let now = Instant::now();
        if self.next_change_check().is_some() {
            self.check_for_change(now);
        }

        self.close_silent_links(now);
        self.advance_dials(now);
        for (link, _) in self.closing.extract_if(|_, deadline| *deadline <= now) {
            if let Some((peer, _)) = self.links.by_link_mut(link) {
                let _ = self.swarm.disconnect_peer_id(peer);
            }
        }

        if self.sweep_at.take_if(|deadline| *deadline <= now).is_some() {
            self.sweep_links(now);
        }
    }

    /// Disconnects idle strangers, and unmutes the peers whose time is over.
    fn sweep_links(&mut self, now: Instant) {
        let (idle_strangers, unmuted) = self.links.sweep(now, self.pacing.stranger_idle);
        for peer in idle_strangers {
            // This fails only if the peer is already disconnected.
            let _ = self.swarm.disconnect_peer_id(peer);
        }

        let gossip = &mut self.swarm.behaviour_mut().gossip;
        for peer in unmuted {
            gossip.set_application_score(&peer, 0.0);
        }
    }

    fn on_command(&mut self, command: NetworkCommand) {
        match command {
            NetworkCommand::Dial {
                outbound_id,
                addresses,
                private,
            } => self.dial(outbound_id, &addresses, private),
            NetworkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes,
            } => {
                if let Err(reason) = self.send_request(outbound_id, link, channel, bytes) {
                    self.outbox.send(NetworkEvent::Failed {
                        outbound_id,
                        reason,
                    });
                }
            }
            NetworkCommand::Answer { exchange, bytes } => self.send_answer(exchange, bytes),
            NetworkCommand::Refuse { exchange } => drop(self.close_exchange(exchange)),
            NetworkCommand::Close { link } => self.close_link(link),
            NetworkCommand::Publish { topic, bytes } => self.publish_hint(topic, bytes),
            NetworkCommand::Subscribe { topics } => self.subscribe(&topics),
            // A SOCKS proxy may be Tor, whose user shows herself to no network.
            NetworkCommand::Discovery(_) if system_proxy::uses_socks() => {}
            NetworkCommand::Discovery(DiscoveryAction::Browse) => self.discovery.browse(),
            NetworkCommand::Discovery(DiscoveryAction::Announce(announcement)) => {
                self.discovery.announce(&announcement);
            }
            NetworkCommand::Protect { link } => self.protect(link),
            NetworkCommand::Expect { addresses } => {
                self.expected = addresses;
                self.is_expected_new = true;
            }
            NetworkCommand::ProxyChanged => {
                if system_proxy::uses_socks() {
                    self.discovery.stop_browsing();
                    self.close_all_links();
                }
                self.on_change(Instant::now());
                self.advance_dials(Instant::now());
            }
            NetworkCommand::Admit { is_open } => {
                self.swarm.behaviour_mut().admission.is_open = is_open;
            }
            NetworkCommand::Listen { addresses, done } => {
                // The caller may have stopped waiting.
                let _ = done.send(self.replace_listeners(&addresses));
            }
            NetworkCommand::Hide => self.hide(),
            NetworkCommand::Shutdown { .. } => unreachable!("the loop takes it first"),
        }
    }

    /// Begins an attempt to connect to one of `addresses`, or reports at once why it can't. The
    /// first dial of addresses that the user typed is a pairing's, and is retried if its handshake
    /// stalls.
    fn dial(&mut self, outbound_id: OutboundId, addresses: &[String], private: PrivateAddresses) {
        self.poll_routes();
        let now = Instant::now();
        // A change that came before this dial is no reason to repeat it, or to doubt its link.
        self.check_for_change(now);

        let allows_loopback = self.loopback_policy()(addresses);
        let is_pairing = self.is_expected_new
            && addresses
                .iter()
                .any(|address| self.expected.contains(address));
        if let Err(reason) = self
            .dials
            .begin(outbound_id, addresses, allows_loopback, private, now)
        {
            self.report_dial_failure(outbound_id, reason);
        } else if is_pairing {
            self.is_expected_new = false;
            self.dials
                .retry_if_stalled(outbound_id, self.pacing.connect_timeout);
        }

        self.advance_dials(now);
    }

    /// Disconnects a link's peer, as soon as our last answer has had time to arrive.
    fn close_link(&mut self, link: Link) {
        let Some((peer, state)) = self.links.by_link_mut(link) else {
            return;
        };
        if let Some(until) = state.lingers_until.filter(|until| Instant::now() < *until) {
            self.closing.entry(link).or_insert(until);
        } else {
            let _ = self.swarm.disconnect_peer_id(peer);
        }
    }

    /// Publishes a hint in a gossip topic. One with a wrong topic or length is dropped.
    fn publish_hint(&mut self, topic: u8, bytes: Vec<u8>) {
        if topic >= limits::MAIL_TOPICS || bytes.len() != limits::HINT_BYTES {
            debug!(topic, bytes = bytes.len(), "not a hint, not published");
            return;
        }

        // No subscribers, full queues and duplicates are all normal for a hint.
        let hash = gossip::topic(topic).hash();
        let _ = self.swarm.behaviour_mut().gossip.publish(hash, bytes);
    }

    /// Lifts the limits for strangers from a peer that the engine has authenticated. If the peer
    /// called from a public address, the engine also learns that we can be reached from there.
    fn protect(&mut self, link: Link) {
        let Some((peer, state)) = self.links.by_link_mut(link) else {
            return;
        };
        if let Some(from) = state.called_from.take() {
            self.outbox.try_send(NetworkEvent::Reached { from });
        }

        state.is_protected = true;
        state.last_used_at = Instant::now();
        let behaviour = self.swarm.behaviour_mut();
        behaviour.admission.protect(&peer);
        behaviour.session.set_proven(&peer);
    }

    /// Whether loopback addresses may be dialled.
    fn is_local(&self) -> bool {
        self.dials_itself || self.listens_locally
    }

    /// Returns a predicate for whether a dial of some addresses may use loopback addresses. That is
    /// always allowed if the configuration says so, if we listen on loopback only, or if there is
    /// no default route. Otherwise the user must have typed one of the addresses.
    fn loopback_policy(&self) -> impl Fn(&[String]) -> bool + use<> {
        let always = self.is_local() || self.routes.lack_default_route();
        let expected = self.expected.clone();
        move |addresses| always || addresses.iter().any(|address| expected.contains(address))
    }

    /// Tells the engine that an attempt has failed, and starts polling for a network change that
    /// may let a retry succeed.
    fn report_dial_failure(&mut self, outbound_id: OutboundId, reason: DialFailure) {
        self.watch.record_failure(Instant::now());
        self.outbox.send(NetworkEvent::DialFailed {
            outbound_id,
            reason,
        });
    }

    /// Closes all listeners and connections.
    fn hide(&mut self) {
        self.is_hidden = true;
        self.discovery = Discovery::new();
        for (listener, _) in std::mem::take(&mut self.listening) {
            self.swarm.remove_listener(listener);
        }

        let peers: Vec<_> = self.swarm.connected_peers().copied().collect();
        for peer in peers {
            let _ = self.swarm.disconnect_peer_id(peer);
        }
    }

    /// Listens at these addresses, after [`Self::hide`] or in place of the loopback listeners. It
    /// does nothing if we already listen beyond loopback.
    fn replace_listeners(&mut self, addresses: &[String]) -> Result<(), StartError> {
        if self.is_hidden {
            listen(&mut self.swarm, addresses, PortSharing::Exclusive)?;
            self.is_hidden = false;
            return Ok(());
        }

        if !self.listens_locally {
            // We already listen beyond loopback, so others reach us as soon as this machine has a
            // network.
            return Ok(());
        }

        // While a loopback listener has a port, the system refuses the wildcard address at that
        // port. So that listener stays, and each interface gets its own.
        let mut obsolete = self.listening.clone();
        let mut new_addresses = Vec::new();
        for address in addresses {
            if let Ok(wildcard) = address.parse::<Multiaddr>()
                && self
                    .listening
                    .iter()
                    .any(|(_, own)| ports::covers(&wildcard, own))
            {
                new_addresses.extend(reach::on_each_interface(&wildcard));
                obsolete.retain(|(_, own)| !ports::covers(&wildcard, own));
            } else {
                new_addresses.push(address.clone());
            }
        }

        self.listens_locally = listen(&mut self.swarm, &new_addresses, PortSharing::Exclusive)?;
        for (listener, _) in obsolete {
            self.swarm.remove_listener(listener);
        }
        Ok(())
    }

    /// Reports the attempts that are exhausted, starts the lookups, and dials each address that is
    /// due.
    fn advance_dials(&mut self, now: Instant) {
        for (outbound_id, reason) in self.dials.take_exhausted(now) {
            self.report_dial_failure(outbound_id, reason);
        }

        for name in self.dials.unresolved_names() {
            self.resolver.look_up(name.clone());
        }

        while let Some((outbound_id, address)) = self.dials.take_due(now) {
            if let Some(destination) = reach::ip_of(&address) {
                self.watch.track_destination(destination);
            }

            let options = DialOpts::unknown_peer_id()
                .address(address)
                .allocate_new_port()
                .build();
            let connection = options.connection_id();
            self.dials.on_started(outbound_id, connection, now);

            // An error here raises no event.
            if let Err(error) = self.swarm.dial(options) {
                self.on_dial_error(connection, &error, now);
            }
        }
    }

    /// Fails the attempt of this connection, if that was its last address.
    fn on_dial_error(&mut self, connection: ConnectionId, error: &DialError, now: Instant) {
        let failure = match error {
            DialError::LocalPeerId { .. } | DialError::NoAddresses => DialFailure::Ourselves,
            DialError::Denied { .. } => DialFailure::Busy,
            _ => DialFailure::Unreachable,
        };
        if let Some(outbound_id) = self.dials.outbound_id(connection)
            && let Some(reason) = self.dials.on_failed(outbound_id, connection, failure, now)
        {
            self.report_dial_failure(outbound_id, reason);
        }
    }

    fn exchanges(&mut self, channel: Channel) -> &mut crate::exchanges::Exchanges {
        let behaviour = self.swarm.behaviour_mut();
        match channel {
            Channel::Pair => &mut behaviour.pair,
            Channel::Session => &mut behaviour.session,
        }
    }

    /// Sends a request, if the link exists and has capacity for it.
    fn send_request(
        &mut self,
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    ) -> Result<(), RequestFailure> {
        let (peer, state) = self.links.by_link_mut(link).ok_or(RequestFailure::Gone)?;
        if bytes.len() > frame_max_bytes(channel) {
            return Err(RequestFailure::TooLarge);
        }
        if state.requests >= limits::WINDOW_REQUESTS {
            return Err(RequestFailure::Busy);
        }

        state.requests += 1;
        state.last_used_at = Instant::now();
        // The network has changed since the peer's last message, so the link may be dead. It is
        // closed unless the peer answers soon.
        if state.is_doubted && channel == Channel::Session {
            self.answer_deadlines
                .entry(link)
                .or_insert(state.last_used_at + limits::DOUBTED_LINK_TIMEOUT);
        }

        let request = self.exchanges(channel).request(&peer, bytes);
        self.requests
            .insert((channel, request), (outbound_id, link));
        Ok(())
    }

    /// Answers a peer's request. An answer over the size limit is not sent, which refuses the
    /// request.
    fn send_answer(&mut self, exchange: Exchange, bytes: Vec<u8>) {
        let Some(open) = self.close_exchange(exchange) else {
            return;
        };
        if bytes.len() > frame_max_bytes(open.channel) {
            debug!(bytes = bytes.len(), "an answer over the cap, not sent");
            return;
        }

        if self.exchanges(open.channel).answer(open.reply, bytes) {
            self.flushing.insert((open.channel, open.request));
            self.last_answer_at = Some(Instant::now());
            // A session resends what a closed connection lost, but a pairing can't.
            if open.channel == Channel::Pair
                && let Some((_, state)) = self.links.by_link_mut(open.link)
            {
                state.lingers_until = Some(Instant::now() + limits::SHUTDOWN_LINGER);
            }
        }
    }

    /// Removes an open exchange. Dropping the result refuses the request.
    fn close_exchange(&mut self, exchange: Exchange) -> Option<OpenExchange> {
        let open = self.open_exchanges.remove(&exchange)?;
        self.exchange_by_request
            .remove(&(open.channel, open.request));
        if let Some((_, state)) = self.links.by_link_mut(open.link) {
            state.exchanges -= 1;
            state.last_used_at = Instant::now();
        }
        Some(open)
    }

    /// Subscribes to these topics and to no others. A node that forwards hints subscribes to all.
    fn subscribe(&mut self, topics: &[u8]) {
        let gossip = &mut self.swarm.behaviour_mut().gossip;
        for number in 0..limits::MAIL_TOPICS {
            let topic = gossip::topic(number);
            if self.forwards_hints || topics.contains(&number) {
                self.subscribed.add(number);
                if gossip.subscribe(&topic).is_err() {
                    debug!(number, "could not subscribe");
                }
            } else {
                gossip.unsubscribe(&topic);
            }
        }
    }

    /// Refuses what is unanswered, flushes answers, closes connections and sockets.
    async fn shut_down(mut self, done: Option<oneshot::Sender<()>>) {
        self.open_exchanges.clear();
        self.exchange_by_request.clear();

        if tokio::time::timeout(limits::SHUTDOWN_GRACE, self.flush_and_disconnect())
            .await
            .is_err()
        {
            info!("connections cut at shutdown: a peer did not take its answer in time");
        }

        drop(self);
        if let Some(done) = done {
            // This fails only if the caller stopped waiting.
            let _ = done.send(());
        }
    }

    /// Drives the swarm until our pending answers are sent and have had time to arrive, then closes
    /// all listeners and connections and waits for that.
    async fn flush_and_disconnect(&mut self) {
        while !self.flushing.is_empty() {
            let event = self.swarm.select_next_some().await;
            self.track_flushed_answer(&event);
        }

        // libp2p reports an answer as sent once it is buffered, and closing the connection would
        // discard the buffer.
        let lingers_until = self
            .last_answer_at
            .map(|answered_at| answered_at + limits::SHUTDOWN_LINGER);
        while lingers_until.is_some_and(|until| Instant::now() < until) {
            tokio::select! {
                _ = self.swarm.select_next_some() => {}
                () = sleep_until(lingers_until) => {}
            }
        }

        // Listeners are removed only now, since QUIC connections end with theirs.
        self.hide();
        while self.swarm.network_info().num_peers() > 0 {
            self.swarm.select_next_some().await;
        }
    }
}

/// Listens at all of these addresses, or at none of them. Returns whether they are all local to
/// this machine.
fn listen(
    swarm: &mut Swarm<Behaviour>,
    addresses: &[String],
    sharing: PortSharing,
) -> Result<bool, StartError> {
    let bad_address = |address: &String| StartError::BadAddress {
        address: address.clone(),
    };
    let parsed = addresses.iter().map(|address| {
        address
            .parse::<Multiaddr>()
            .map_err(|_| bad_address(address))
    });
    let parsed = parsed.collect::<Result<Vec<_>, _>>()?;

    // All ports are checked before any is bound, or our own listeners would look like conflicts.
    for (address, parsed) in addresses.iter().zip(&parsed) {
        if sharing == PortSharing::Exclusive
            && let Some(port) = ports::taken_port(parsed)
        {
            return Err(StartError::PortTaken {
                address: address.clone(),
                port,
            });
        }
    }

    let mut listeners = Vec::with_capacity(parsed.len());
    for (address, parsed) in addresses.iter().zip(&parsed) {
        match swarm.listen_on(parsed.clone()) {
            Ok(listener) => listeners.push(listener),
            Err(error) => {
                for listener in listeners {
                    swarm.remove_listener(listener);
                }
                return Err(match error {
                    TransportError::MultiaddrNotSupported(_) => bad_address(address),
                    TransportError::Other(error) => StartError::Listen {
                        address: address.clone(),
                        reason: error.to_string(),
                    },
                });
            }
        }
    }
    Ok(parsed.iter().all(reach::is_loopback))
}

/// Sleeps until the deadline, or for ever if there is none.
async fn sleep_until(deadline: Option<Instant>) {
    match deadline {
        Some(deadline) => tokio::time::sleep_until(deadline.into()).await,
        None => std::future::pending().await,
    }
}

fn without_peer_id(address: &Multiaddr) -> Multiaddr {
    address
        .iter()
        .filter(|part| !matches!(part, Protocol::P2p(_)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_a_node_that_no_other_machine_reaches_lets_peers_send_it_to_its_own() {
        let here = "/ip4/127.0.0.1/tcp/0";
        let everywhere = "/ip4/0.0.0.0/tcp/0";
        for (listen, dials_itself) in [
            (vec![], true),
            (vec![here], true),
            (vec![here, everywhere], false),
            (vec![everywhere, here], false),
        ] {
            let addresses = listen
                .iter()
                .map(|address: &&str| (*address).to_owned())
                .collect();
            let config = NetworkConfig {
                listen: addresses,
                ..NetworkConfig::default()
            };
            let driver =
                SwarmLoop::new(config, ConnectionLimits::default(), mpsc::channel(1).0).unwrap();
            assert_eq!(driver.is_local(), dials_itself, "{listen:?}");
        }
    }
}
