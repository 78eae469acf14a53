//! Asks for announcements on the local networks, and answers with ours, by mDNS
//! (`docs/protocol/connections.md` §7.7).
//!
//! The engine makes and judges the announcements. It makes a new one for each answer, and nothing is
//! sent unasked. So no record is kept here that could be repeated on another day or in another
//! network, and none of a stranger's is cached. Tunnels and loopback are never used.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::Arc,
    time::{Duration, Instant},
};

use allod_platform::rng;
use allod_protocol::{
    model::{address::is_public, local_network::LocalListener},
    wire::announcement::Announcement,
};
use if_addrs::Interface;
use itertools::Itertools;
use libp2p::{Multiaddr, multiaddr::Protocol};
use rand_core::Rng;
use tokio::{
    sync::mpsc,
    task::JoinSet,
    time::{sleep, timeout},
};

use self::socket::MdnsSocket;
use crate::{NetworkEvent, limits, reach};

mod packet;
mod socket;

/// How often a browse asks, since multicast is lossy.
const QUESTIONS_PER_BROWSE: usize = 3;
/// How long it waits after each question. By then, a node that had just answered does so again.
const QUESTION_PAUSE: Duration = Duration::from_millis(1_200);

/// This node's responders and its browse. Their tasks end when it is dropped.
pub(super) struct Discovery {
    /// Where we listen in the local networks.
    listeners: Vec<LocalListener>,
    /// The socket that answers for each of their hosts.
    sockets: HashMap<IpAddr, Arc<MdnsSocket>>,
    responders: JoinSet<()>,
    browse: JoinSet<()>,
    sender: mpsc::Sender<NetworkEvent>,
    events: mpsc::Receiver<NetworkEvent>,
}

impl Discovery {
    pub(super) fn new() -> Self {
        let (sender, events) = mpsc::channel(1);
        Self {
            listeners: Vec::new(),
            sockets: HashMap::new(),
            responders: JoinSet::new(),
            browse: JoinSet::new(),
            sender,
            events,
        }
    }

    /// Reports the browses in each local network in which we listen at one of these addresses.
    pub(super) fn respond_for(&mut self, listening: &[Multiaddr], key_hash: [u8; 16]) {
        let (interfaces, listeners): (Vec<_>, Vec<_>) = local_interfaces()
            .into_iter()
            .filter_map(|own| listener_at(own.ip(), listening, key_hash).map(|found| (own, found)))
            .take(limits::MDNS_NETWORKS)
            .unzip();
        if listeners == self.listeners {
            return;
        }

        self.sockets.clear();
        self.responders = JoinSet::new();
        for (interface, listener) in interfaces.into_iter().zip(&listeners) {
            if let Some(socket) = MdnsSocket::open(interface).map(Arc::new) {
                self.sockets.insert(listener.host, Arc::clone(&socket));
                let events = self.sender.clone();
                self.responders.spawn(respond(socket, *listener, events));
            }
        }
        self.listeners = listeners;
    }

    /// Asks the local networks for their announcements, in place of a browse that is under way.
    pub(super) fn browse(&mut self) {
        self.browse = JoinSet::new();
        let interfaces = local_interfaces().into_iter();
        let usable = interfaces.filter(Interface::is_oper_up);
        for socket in usable
            .take(limits::MDNS_NETWORKS)
            .filter_map(MdnsSocket::open)
        {
            self.browse.spawn(browse(socket, self.sender.clone()));
        }
    }

    /// Waits for the next browse of somebody else, or the next announcement that ours finds.
    pub(super) async fn next(&mut self) -> NetworkEvent {
        self.events.recv().await.expect("it holds a sender itself")
    }

    /// Sends an announcement to the network of its host, if we still listen there.
    pub(super) fn announce(&self, announcement: &Announcement) {
        if let Some(socket) = self.sockets.get(&announcement.host)
            && let Some(answer) = packet::encode_answer(announcement)
        {
            socket.send(&answer);
        }
    }
}

/// Lets one question a second be answered. Each answer goes to the whole network, so it serves
/// those who asked meanwhile too.
#[derive(Default)]
struct AnswerPace(Option<Instant>);

impl AnswerPace {
    fn admits(&mut self, packet: &[u8], now: Instant) -> bool {
        let is_due = self.0.is_none_or(|next| next <= now) && packet::is_question(packet);
        if is_due {
            self.0 = Some(now + limits::MDNS_ANSWER_PAUSE);
        }
        is_due
    }
}

/// How many announcements one browse has read of each sender.
#[derive(Default)]
struct BrowseBudget(HashMap<IpAddr, usize>);

impl BrowseBudget {
    fn has_room_for(&self, sender: IpAddr) -> bool {
        match self.0.get(&sender) {
            Some(count) => *count < limits::BROWSE_PER_SENDER,
            None => self.0.len() < limits::BROWSE_SENDERS,
        }
    }

    fn charge(&mut self, sender: IpAddr) {
        *self.0.entry(sender).or_default() += 1;
    }
}

/// Reports the questions in one listener's network.
async fn respond(
    socket: Arc<MdnsSocket>,
    listener: LocalListener,
    events: mpsc::Sender<NetworkEvent>,
) {
    let mut pace = AnswerPace::default();
    let mut buffer = vec![0; packet::RECEIVED_MAX_BYTES];
    loop {
        let (packet, _) = socket.receive(&mut buffer).await;
        if !pace.admits(packet, Instant::now()) {
            continue;
        }

        // RFC 6762 has each responder wait 20 to 120 ms, so that their answers don't collide.
        sleep(Duration::from_millis(20 + rng().next_u64() % 100)).await;
        if events
            .send(NetworkEvent::Browsed { listener })
            .await
            .is_err()
        {
            return;
        }
    }
}

/// Asks one network for its announcements, and reports them.
async fn browse(socket: MdnsSocket, events: mpsc::Sender<NetworkEvent>) {
    let mut budget = BrowseBudget::default();
    for _ in 0..QUESTIONS_PER_BROWSE {
        socket.send_when_ready(&packet::encode_question()).await;
        // Collecting ends by running out of time.
        let _ = timeout(QUESTION_PAUSE, collect(&socket, &mut budget, &events)).await;
    }
}

/// Reports the announcements of hosts in the socket's network.
async fn collect(
    socket: &MdnsSocket,
    budget: &mut BrowseBudget,
    events: &mpsc::Sender<NetworkEvent>,
) {
    let mut buffer = vec![0; packet::RECEIVED_MAX_BYTES];
    loop {
        let (packet, sender) = socket.receive(&mut buffer).await;
        if budget.has_room_for(sender)
            && let Some(announcement) = packet::decode_answer(packet)
            && socket.is_neighbour(announcement.host)
        {
            budget.charge(sender);
            if events
                .send(NetworkEvent::Announced(announcement))
                .await
                .is_err()
            {
                return;
            }
        }
    }
}

/// The ports at which we listen on this host, if there are any.
fn listener_at(host: IpAddr, listening: &[Multiaddr], key_hash: [u8; 16]) -> Option<LocalListener> {
    let mut listener = LocalListener {
        host,
        tcp_port: 0,
        quic_port: 0,
        key_hash,
    };
    for address in listening {
        if reach::ip_of(address) != Some(host) {
            continue;
        }
        match address.iter().nth(1) {
            Some(Protocol::Tcp(port)) => listener.tcp_port = port,
            Some(Protocol::Udp(port)) => listener.quic_port = port,
            _ => {}
        }
    }
    (listener.tcp_port != 0 || listener.quic_port != 0).then_some(listener)
}

/// Our addresses in local networks, those of the default routes first.
fn local_interfaces() -> Vec<Interface> {
    let mut interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    interfaces.retain(|own| !own.is_p2p() && !own.is_loopback());

    // A default route's IPv6 address is a temporary one, if the system has those.
    let preferred = reach::default_route_sources();
    interfaces.sort_by_key(|own| !preferred.contains(&own.ip()));

    // Other IPv6 addresses may last for years, and would identify this machine.
    let (ipv4, ipv6): (Vec<_>, Vec<_>) = interfaces.iter().partition(|own| own.ip().is_ipv4());
    let private = ipv4.iter().filter(|own| !is_public(own.ip()));
    let ipv6_only = ipv6
        .iter()
        .filter(|own| !own.is_link_local() && ipv4.iter().all(|other| other.name != own.name))
        .unique_by(|own| own.name.clone());
    private.chain(ipv6_only).map(|own| (*own).clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_on_loopback_opens_no_socket() {
        let listening = ["/ip4/127.0.0.1/tcp/4001", "/ip6/::1/tcp/4001"];
        let mut discovery = Discovery::new();
        discovery.respond_for(&listening.map(|text| text.parse().unwrap()), [0; 16]);
        assert!(discovery.listeners.is_empty() && discovery.sockets.is_empty());
    }

    #[test]
    fn a_flood_of_questions_gets_one_answer_a_second() {
        let start = Instant::now();
        let mut pace = AnswerPace::default();
        assert!(!pace.admits(b"no question", start));

        let question = packet::encode_question();
        let answered: Vec<u64> = (0..2_500)
            .filter(|millis| pace.admits(&question, start + Duration::from_millis(*millis)))
            .collect();
        assert_eq!(answered, [0, 1_000, 2_000]);
    }

    #[test]
    fn a_browse_reads_only_so_much_and_one_sender_crowds_out_no_other() {
        let mut budget = BrowseBudget::default();
        let mut counts = Vec::new();
        for number in 0..=u8::MAX {
            let sender = IpAddr::from([192, 168, 1, number]);
            let mut count = 0;
            while budget.has_room_for(sender) {
                budget.charge(sender);
                count += 1;
            }
            counts.push(count);
        }

        let (read, unread) = counts.split_at(limits::BROWSE_SENDERS);
        assert!(read.iter().all(|count| *count == limits::BROWSE_PER_SENDER));
        assert!(unread.iter().all(|count| *count == 0));
    }
}
