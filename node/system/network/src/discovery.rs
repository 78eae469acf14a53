//! Asks for announcements on the local networks, and answers with ours, by mDNS
//! (`docs/protocol/connections.md` §7.7).
//!
//! The engine makes and judges the announcements. It makes a new one for each answer, and nothing is
//! sent unasked. So no record is kept here that could be repeated on another day or in another
//! network, and none of a stranger's is cached. Tunnels and loopback are never used.

use std::{
    collections::HashMap,
    net::{IpAddr, Ipv6Addr},
    sync::Arc,
    time::{Duration, Instant},
};

use allod_platform::rng;
use allod_protocol::{model::local_network::LocalListener, wire::announcement::Announcement};
use if_addrs::Interface;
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
        self.stop_browsing();
        let interfaces = local_interfaces().into_iter();
        let usable = interfaces.filter(Interface::is_oper_up);
        for socket in usable
            .take(limits::MDNS_NETWORKS)
            .filter_map(MdnsSocket::open)
        {
            self.browse.spawn(browse(socket, self.sender.clone()));
        }
    }

    /// Ends the browse that is under way.
    pub(super) fn stop_browsing(&mut self) {
        self.browse = JoinSet::new();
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

/// Our addresses in local networks, the most useful first.
fn local_interfaces() -> Vec<Interface> {
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    choose_addresses(
        interfaces,
        &reach::default_route_sources(),
        reach::source_for,
    )
}

/// All IPv4 addresses outside tunnels and loopback, and one IPv6 address of each interface. They
/// take turns by interface and family, so that many addresses of one crowd out no other.
fn choose_addresses(
    mut interfaces: Vec<Interface>,
    default_sources: &[IpAddr],
    source_for: impl Fn(IpAddr) -> Option<IpAddr>,
) -> Vec<Interface> {
    // The system sends from a temporary IPv6 address if it has one. The others may last for years,
    // and would identify this machine.
    let is_shown_anyway = |own: &Interface| match own.ip() {
        IpAddr::V4(_) => true,
        IpAddr::V6(ip) if ip.is_unicast_link_local() => false,
        IpAddr::V6(ip) => {
            let neighbour = Ipv6Addr::from_bits(ip.to_bits() ^ u128::from(u32::MAX));
            default_sources.contains(&own.ip()) || source_for(neighbour.into()) == Some(own.ip())
        }
    };
    interfaces.retain(|own| !own.is_p2p() && !own.is_loopback() && is_shown_anyway(own));

    // Sorting by address makes two neighbours with the same prefixes choose the same one.
    let is_default = |own: &Interface| default_sources.contains(&own.ip());
    interfaces.sort_by_key(|own| (!is_default(own), own.ip()));
    let main_interfaces: Vec<_> = interfaces
        .iter()
        .filter(|own| is_default(own))
        .map(|own| own.index)
        .collect();

    let mut counts = HashMap::new();
    let mut ranked = Vec::new();
    for own in interfaces {
        let turn = counts
            .entry((own.index, own.ip().is_ipv4()))
            .or_insert(0_usize);
        if own.ip().is_ipv4() || *turn == 0 {
            ranked.push((
                (*turn, !main_interfaces.contains(&own.index), own.index),
                own,
            ));
        }
        *turn += 1;
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, own)| own).collect()
}

#[cfg(test)]
mod tests {
    use if_addrs::{IfAddr, IfOperStatus, Ifv4Addr, Ifv6Addr};

    use super::*;

    #[test]
    fn a_node_on_loopback_opens_no_socket() {
        let listening = ["/ip4/127.0.0.1/tcp/4001", "/ip6/::1/tcp/4001"];
        let mut discovery = Discovery::new();
        discovery.respond_for(&listening.map(|text| text.parse().unwrap()), [0; 16]);
        assert!(discovery.listeners.is_empty() && discovery.sockets.is_empty());
    }

    #[test]
    fn both_families_and_public_subnets_are_used_but_no_address_that_packets_hide() {
        let [stable, temporary] = ["2001:db8::5", "2001:db8::77"];
        let addresses = ["134.157.0.5", "192.168.1.5", stable, temporary, "fe80::5"];
        let mut interfaces = Vec::from(addresses.map(|address| interface(2, address)));
        interfaces.push(interface(1, "127.0.0.1"));
        interfaces.push(Interface {
            is_p2p: true,
            ..interface(3, "10.8.0.2")
        });

        let source = temporary.parse().unwrap();
        for default_sources in [&[][..], &[source]] {
            let chosen = choose_addresses(interfaces.clone(), default_sources, |_| Some(source));
            let mut chosen = texts(&chosen);
            chosen.sort();
            assert_eq!(chosen, ["134.157.0.5", "192.168.1.5", temporary]);
        }
    }

    #[test]
    fn neither_aliases_nor_bridges_crowd_out_a_network() {
        let aliases = (1..20).map(|number| interface(1, &format!("203.0.113.{number}")));
        let bridges = (3..20).map(|number| interface(number, &format!("172.17.{number}.1")));
        let main = ["192.168.1.5", "fd00::5"];
        let interfaces = aliases
            .chain(bridges)
            .chain(main.map(|address| interface(30, address)));

        let default_sources = [main[0].parse().unwrap()];
        let chosen = choose_addresses(interfaces.collect(), &default_sources, |_| {
            main[1].parse().ok()
        });
        assert_eq!(
            texts(&chosen[..4]),
            [main[0], main[1], "203.0.113.1", "172.17.3.1"]
        );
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

    fn interface(index: u32, address: &str) -> Interface {
        let addr = match address.parse().unwrap() {
            IpAddr::V4(ip) => IfAddr::V4(Ifv4Addr {
                ip,
                netmask: [255, 255, 255, 0].into(),
                prefixlen: 24,
                broadcast: None,
            }),
            IpAddr::V6(ip) => IfAddr::V6(Ifv6Addr {
                ip,
                netmask: Ipv6Addr::from_bits(u128::MAX << 64),
                prefixlen: 64,
                broadcast: None,
            }),
        };
        Interface {
            name: format!("eth{index}"),
            addr,
            index: Some(index),
            oper_status: IfOperStatus::Up,
            is_p2p: false,
            mac_addr: None,
            #[cfg(windows)]
            adapter_name: String::new(),
        }
    }

    fn texts(interfaces: &[Interface]) -> Vec<String> {
        interfaces.iter().map(|own| own.ip().to_string()).collect()
    }
}
