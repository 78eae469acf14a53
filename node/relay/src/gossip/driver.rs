//! Runs the swarm, and connects it with the links' tasks. It never waits for the database or for a
//! link.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use allod_protocol::model::{codec::Coded, relay::RelayUrl};
use futures::StreamExt;
use libp2p::{
    Multiaddr, PeerId, Swarm,
    gossipsub::{self, MessageAcceptance, MessageId, TopicHash},
    request_response::{self, Message, OutboundFailure, OutboundRequestId, ResponseChannel},
    swarm::{SwarmEvent, dial_opts::DialOpts},
};
use tokio::{
    sync::{Notify, Semaphore, mpsc, oneshot},
    task::JoinSet,
    time::{interval, sleep},
};

use super::swarm::{Behaviour, BehaviourEvent, Topics, board_topic};
use crate::{
    catch_up::Request,
    config::BoardFilter,
    context::Context,
    limits::{GOSSIP_FLOOD, PAGE_PACE},
    quota::Quota,
};

/// How soon a link whose task has ended loses its connections.
const TICK: Duration = Duration::from_millis(250);

/// What the driver knows of a linked relay.
#[derive(Clone)]
pub(super) struct LinkedPeer {
    pub(super) peer: PeerId,
    /// Whether that key has answered under this link's address.
    pub(super) is_confirmed: bool,
    /// The link's queue of messages. The peer is no longer admitted once this closes.
    pub(super) inbox: mpsc::Sender<GossipMessage>,
    pub(super) signals: Arc<Signals>,
}

/// What the driver tells a link's task.
pub(super) struct Signals {
    /// Something happened that is a reason to read the other relay now.
    pub(super) wake: Notify,
    /// The other relay has exceeded its quota of gossip, and must be cut off.
    pub(super) flood: Notify,
    /// One page is served to it at a time.
    pub(super) serving: Arc<Semaphore>,
}

/// A message of gossip, which is forwarded only after [`Command::Validate`] accepts it.
pub(super) struct GossipMessage {
    pub(super) id: MessageId,
    pub(super) from: PeerId,
    pub(super) topic: TopicHash,
    pub(super) bytes: Vec<u8>,
}

/// The answer to a request, or why there is none.
pub(super) type RequestOutcome = Result<Vec<u8>, OutboundFailure>;

/// What the other tasks ask of the driver.
pub(super) enum Command {
    /// Lets a linked relay connect.
    Admit(RelayUrl, LinkedPeer),
    /// Sends a request, and dials first if it must.
    Request(
        PeerId,
        Vec<Multiaddr>,
        Request,
        oneshot::Sender<RequestOutcome>,
    ),
    /// Tells gossipsub whether to forward a message.
    Validate(MessageId, PeerId, MessageAcceptance),
    /// Subscribes to a board, and publishes a notice of our own if one is given.
    Share(String, Option<Vec<u8>>),
    /// Tells every linked relay that we have stored something.
    News,
}

/// An encoded page, and the request that it answers.
type ReadyPage = (ResponseChannel<Vec<u8>>, Vec<u8>);

/// The task that owns the swarm.
pub(super) struct Driver {
    swarm: Swarm<Behaviour>,
    topics: Topics,
    context: Arc<Context>,
    linked_peers: HashMap<RelayUrl, LinkedPeer>,
    pending_requests: HashMap<OutboundRequestId, oneshot::Sender<RequestOutcome>>,
    pages: JoinSet<Option<ReadyPage>>,
    gossip_quota: Quota,
}

impl Driver {
    pub(super) fn new(swarm: Swarm<Behaviour>, topics: Topics, context: Arc<Context>) -> Self {
        let gossiped = Quota::new(GOSSIP_FLOOD, Duration::from_secs(10));
        Self {
            swarm,
            topics,
            context,
            linked_peers: HashMap::new(),
            pending_requests: HashMap::new(),
            pages: JoinSet::new(),
            gossip_quota: gossiped,
        }
    }

    /// Drives the swarm, carries out commands, and sends finished pages of notices. It never
    /// returns.
    pub(super) async fn run(mut self, mut commands: mpsc::Receiver<Command>) {
        let mut ticks = interval(TICK);
        loop {
            tokio::select! {
                event = self.swarm.select_next_some() => self.handle_swarm_event(event),
                Some(command) = commands.recv() => self.handle_command(command),
                Some(page) = self.pages.join_next() => if let Ok(Some((channel, bytes))) = page {
                    // The other relay may have hung up.
                    let _ = self.swarm.behaviour_mut().catch_up.send_response(channel, bytes);
                },
                _ = ticks.tick() => self.update_allowed_peers(),
            }
        }
    }

    /// Carries out one command of a link's task or of the task that announces notices.
    fn handle_command(&mut self, command: Command) {
        match command {
            Command::Admit(url, linked_peer) => {
                self.linked_peers.insert(url, linked_peer);
                self.update_allowed_peers();
            }
            Command::Request(peer, addresses, request, reply) => {
                // The dial uses a new port. If two relays dialled each other from their listening
                // ports, TCP would merge both into one connection with two initiators, whose
                // handshake fails. The dial is refused if we are connected already, and any other
                // failure reaches the request.
                let dial = DialOpts::peer_id(peer)
                    .allocate_new_port()
                    .addresses(addresses)
                    .build();
                let _ = self.swarm.dial(dial);

                let catch_up = &mut self.swarm.behaviour_mut().catch_up;
                let request_id = catch_up.send_request(&peer, request.encode());
                self.pending_requests.insert(request_id, reply);
            }
            Command::Validate(id, from, verdict) => self.report_validation(&id, &from, verdict),
            Command::Share(board, notice) => {
                let gossip = &mut self.swarm.behaviour_mut().gossip;
                let topic = board_topic(&board);
                // Gossip promises nothing. What it can't send, the others get by catching up.
                if self.topics.add(topic.hash()) {
                    let _ = gossip.subscribe(&topic);
                }
                if let Some(bytes) = notice {
                    let _ = gossip.publish(topic, bytes);
                }
            }
            Command::News => {
                for peer in self.swarm.connected_peers().copied().collect::<Vec<_>>() {
                    self.swarm
                        .behaviour_mut()
                        .catch_up
                        .send_request(&peer, Request::News.encode());
                }
            }
        }
    }

    /// Allows the keys of the linked relays, and disconnects all others.
    fn update_allowed_peers(&mut self) {
        self.linked_peers
            .retain(|_, linked_peer| !linked_peer.inbox.is_closed());
        let admitted: HashSet<PeerId> = self
            .linked_peers
            .values()
            .map(|linked_peer| linked_peer.peer)
            .collect();
        let linked = &mut self.swarm.behaviour_mut().linked;
        // `^` gives the peers that are in only one of the two sets.
        for peer in linked.allowed_peers() ^ &admitted {
            if admitted.contains(&peer) {
                linked.allow_peer(peer);
            } else {
                linked.disallow_peer(peer);
            }
        }
    }

    /// Handles an event of the swarm. A linked relay that connects to us, or a confirmed one whose
    /// last connection closes, wakes its link's task. Gossip and catch-up messages are passed on.
    fn handle_swarm_event(&mut self, event: SwarmEvent<BehaviourEvent>) {
        match event {
            SwarmEvent::ConnectionEstablished {
                peer_id, endpoint, ..
            } => {
                // An explicit peer gets every message, whatever the mesh is.
                self.swarm
                    .behaviour_mut()
                    .gossip
                    .add_explicit_peer(&peer_id);
                if endpoint.is_listener() {
                    self.wake_link(peer_id);
                }
            }
            SwarmEvent::ConnectionClosed {
                peer_id,
                num_established: 0,
                ..
            } => {
                self.swarm
                    .behaviour_mut()
                    .gossip
                    .remove_explicit_peer(&peer_id);
                if self
                    .find_linked_peer(peer_id)
                    .is_some_and(|(_, linked_peer)| linked_peer.is_confirmed)
                {
                    self.wake_link(peer_id);
                }
            }
            SwarmEvent::Behaviour(BehaviourEvent::Gossip(gossipsub::Event::Message {
                propagation_source,
                message_id,
                message,
            })) => self.receive_gossip(GossipMessage {
                id: message_id,
                from: propagation_source,
                topic: message.topic,
                bytes: message.data,
            }),
            SwarmEvent::Behaviour(BehaviourEvent::CatchUp(event)) => {
                self.handle_catch_up_event(event)
            }
            _ => {}
        }
    }

    /// Queues a message for its link's task. One that exceeds the quota or the queue is ignored.
    fn receive_gossip(&mut self, message: GossipMessage) {
        let id = message.id.clone();
        let from = message.from;
        let is_flood = self
            .gossip_quota
            .charge(from, 1, self.context.outside.now())
            .is_err();

        let is_queued = match self.find_linked_peer(from) {
            Some((_, linked)) if is_flood => {
                linked.signals.flood.notify_one();
                false
            }
            Some((_, linked)) => linked.inbox.try_send(message).is_ok(),
            None => false,
        };
        if !is_queued {
            self.report_validation(&id, &from, MessageAcceptance::Ignore);
        }
    }

    /// Answers a linked relay's catch-up request, or passes the outcome of a request of ours to the
    /// task that waits for it.
    fn handle_catch_up_event(&mut self, event: request_response::Event<Vec<u8>, Vec<u8>>) {
        let (id, outcome) = match event {
            request_response::Event::Message {
                peer,
                message:
                    Message::Request {
                        request, channel, ..
                    },
                ..
            } => {
                return self.answer_request(peer, &request, channel);
            }
            request_response::Event::Message {
                message:
                    Message::Response {
                        request_id,
                        response,
                    },
                ..
            } => (request_id, Ok(response)),
            request_response::Event::OutboundFailure {
                request_id, error, ..
            } => (request_id, Err(error)),
            _ => return,
        };
        if let Some(reply) = self.pending_requests.remove(&id) {
            let _ = reply.send(outcome);
        }
    }

    /// Answers a linked relay's request: `News` wakes its link's task, and `Read` gets a page of
    /// notices. An invalid request, or a second `Read` at the same time, is refused by dropping the
    /// channel.
    fn answer_request(&mut self, peer: PeerId, request: &[u8], channel: ResponseChannel<Vec<u8>>) {
        match Request::decode(request) {
            Ok(Request::News) => {
                self.wake_link(peer);
                let _ = self
                    .swarm
                    .behaviour_mut()
                    .catch_up
                    .send_response(channel, Vec::new());
            }
            Ok(Request::Read {
                after,
                origin,
                countries,
                categories,
            }) => {
                let Some((asker, linked)) = self.find_linked_peer(peer) else {
                    return;
                };
                let Ok(permit) = Arc::clone(&linked.signals.serving).try_acquire_owned() else {
                    return;
                };

                let asker = asker.clone();
                let store = self.context.store.clone();
                let carried = BoardFilter {
                    countries,
                    categories,
                };
                self.pages.spawn(async move {
                    let _permit = permit;
                    sleep(PAGE_PACE).await;
                    let page = store
                        .read(move |ledger| {
                            ledger.read_notice_page(&after, origin.as_ref(), &carried, &asker)
                        })
                        .await;
                    Some((channel, page.ok()?.encode()))
                });
            }
            Err(_) => {}
        }
    }

    fn report_validation(&mut self, id: &MessageId, from: &PeerId, verdict: MessageAcceptance) {
        self.swarm
            .behaviour_mut()
            .gossip
            .report_message_validation_result(id, from, verdict);
    }

    /// Makes the task of each link with this peer's key catch up, or reconnect, now.
    fn wake_link(&self, peer: PeerId) {
        self.linked_peers
            .values()
            .filter(|linked| linked.peer == peer)
            .for_each(|linked| linked.signals.wake.notify_one());
    }

    /// Finds the link to the relay with this peer id. If two links name the same key, the confirmed
    /// one wins, since the key has answered under its URL.
    fn find_linked_peer(&self, peer: PeerId) -> Option<(&RelayUrl, &LinkedPeer)> {
        self.linked_peers
            .iter()
            .filter(|(_, linked)| linked.peer == peer)
            .max_by_key(|(_, linked)| linked.is_confirmed)
    }
}
