//! Test fixtures: our engine on an in-memory store, and peers with real keys that can send
//! anything.

mod store;

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{MessageKind, SessionInitiator, SessionKeys, Vault, session::answer};

pub use self::store::{Memory, TestRng, now, vault};
use self::store::{name16, relationship};
use crate::{
    dispatch::kinds::Body,
    engine::{Engine, Settings, Step},
    exchanges::rekey,
    model::{
        codec::Coded,
        id::{Exchange, Link, OutboundId, RelationshipId, THROUGH_RELAY},
        refusal::Refusal,
        time::Now,
    },
    peer::{
        log,
        relationship::{Relationship, Side},
    },
    step::{
        command::{Command, NodeKind, PeerState, Ticket},
        effect::{Channel, Effect, Message},
        event::Event,
        tx::Tx,
    },
    wire::{
        header::{Acknowledged, ENTRY_DOMAIN, Header},
        session::{PROTOCOL, SessionAnswer, SessionId, SessionRequest, SyncMessage},
    },
};

fn settings() -> Settings {
    Settings::new("ours", NodeKind::Company)
}

/// Wraps a body as raw bytes, which bypasses the check that the peer can read it.
fn whatever(body: &Body) -> Body {
    Body::Unknown {
        kind: body.kind(),
        bytes: body.encode(),
    }
}

/// Our node.
pub struct Ours {
    pub memory: Memory,
    engine: Engine,
    side: Side,
    rng: TestRng,
    links: u64,
    /// The time that has passed here since the test began.
    pub late: Duration,
    /// The outcomes of our user's commands.
    pub replies: Vec<crate::step::command::Outcome>,
    /// The watch events, each with its peer.
    pub happened: Vec<(crate::step::command::EventKind, String)>,
    /// The open links, and whether each was marked as protected.
    pub lines: BTreeMap<Link, bool>,
    /// How many hints were gossiped.
    pub hints: usize,
}

/// A peer of ours and its session with us.
pub struct Peer {
    name: String,
    memory: Memory,
    vault: Vault,
    rng: TestRng,
    pub relationship: RelationshipId,
    pub ours: RelationshipId,
    pub link: Link,
    session: SessionId,
    pub keys: Option<SessionKeys>,
    counter: u64,
}

impl Ours {
    /// Creates a node with these peers. It takes `side` in each pairing.
    pub fn with(side: Side, peers: &[&str], state: PeerState) -> (Self, Vec<Peer>) {
        let mut rng = TestRng::default();
        let mut memory = Memory::default();
        let ours = vault(&mut rng);
        let mut made = Vec::new();
        for (number, name) in peers.iter().enumerate() {
            let mut tx = Tx::new(&memory, &ours, &mut rng, now());
            let id = relationship(&mut tx, side, name, state);
            let (batch, _) = tx.finish();
            memory.apply(&batch);
            made.push(Peer::new(
                side,
                name,
                state,
                id,
                1_000 * (1 + number as u64),
            ));
        }

        let (engine, step) = Engine::open(&memory, ours, settings(), now(), &mut rng).unwrap();
        memory.apply(&step.writes);
        let replies = Vec::new();
        let happened = Vec::new();
        let lines = BTreeMap::new();
        let late = Duration::ZERO;
        let links = 0;
        let mut ours = Self {
            memory,
            engine,
            side,
            rng,
            links,
            late,
            replies,
            happened,
            lines,
            hints: 0,
        };

        // Further peers are paired, and have not called yet.
        for peer in made.iter_mut().take(crate::model::limits::SESSIONS_MAX) {
            ours.greeted_by(peer);
            if state == PeerState::Paired {
                let first = peer.entries(1..=1);
                peer.tells(&mut ours, first)
                    .expect("what an honest peer says first");
            }
        }
        (ours, made)
    }

    /// The current time on our node.
    pub fn now(&self) -> Now {
        Now {
            wall: now().wall.after(self.late),
            running: now().running + self.late,
        }
    }

    /// Handles one event. It panics on a store fault.
    pub fn takes(&mut self, event: Event) -> Step {
        let now = self.now();
        let mut step = self
            .engine
            .handle(event, now, &mut self.rng, &self.memory)
            .expect("no peer damages a store");
        self.memory.apply(&step.writes);
        let (replies, effects) = step
            .effects
            .into_iter()
            .partition(|effect| matches!(effect, Effect::Reply { .. }));
        step.effects = effects;
        self.replies
            .extend(Vec::into_iter(replies).filter_map(|effect| match effect {
                Effect::Reply { outcome, .. } => Some(outcome),
                _ => None,
            }));

        for effect in &step.effects {
            match effect {
                Effect::Notify(happening) => {
                    self.happened
                        .push((happening.event, happening.peer.clone().unwrap_or_default()));
                }
                Effect::Publish { .. } => self.hints += 1,
                Effect::Protect { link } => drop(self.lines.insert(*link, true)),
                Effect::Close { link } if self.lines.remove(link).is_some() => {
                    self.takes(Event::LinkDown { link: *link });
                }
                _ => {}
            }
        }
        step
    }

    /// Counts these bytes against a peer's share at relays, as if we had sent them.
    pub fn has_sent_through_relays(&mut self, peer: &Peer, bytes: usize) {
        let running = self.now().running;
        self.engine
            .state
            .links
            .record_sent(Link(THROUGH_RELAY), peer.ours, bytes, running);
    }

    /// How long the engine would sleep.
    pub fn sleeps(&self) -> Option<Duration> {
        self.engine.wake_in(self.now())
    }

    /// Runs one tick, and confirms a replacement of the vault if the tick asks for one.
    pub fn works(&mut self) -> Step {
        let step = self.takes(Event::Tick);
        if step
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::ReplaceVault))
        {
            self.takes(Event::VaultReplaced);
        }
        step
    }

    /// Writes to our store while the node is off, and restarts it. Peers have to send a new hello.
    pub fn begins_again_with(&mut self, write: impl FnOnce(&mut Tx<'_>)) {
        let now = self.now();
        let vault = self.engine.vault_bytes(&mut self.rng);
        let vault = Vault::read(&vault).unwrap().unlock_unprotected().unwrap();
        let mut tx = Tx::new(&self.memory, &vault, &mut self.rng, now);
        write(&mut tx);
        let (batch, _) = tx.finish();
        self.memory.apply(&batch);
        let (engine, step) =
            Engine::open(&self.memory, vault, settings(), now, &mut self.rng).unwrap();
        self.memory.apply(&step.writes);
        self.engine = engine;
    }

    /// Builds the requests that a step sends. Returns their outbound ids.
    pub fn sends(&mut self, step: Step) -> Vec<OutboundId> {
        let now = self.now();
        let mut outbound_ids = Vec::new();
        for effect in step.effects {
            if let Effect::Send {
                outbound_id,
                message,
                ..
            } = effect
            {
                self.engine
                    .message_bytes(message, now, &mut self.rng, &self.memory)
                    .unwrap();
                outbound_ids.push(outbound_id);
            }
        }
        outbound_ids
    }

    /// A command of our person. Its output is `None` while the answer waits for a peer.
    pub fn does<C: Command>(&mut self, command: C) -> Result<Option<C::Output>, Refusal> {
        self.replies.clear();
        self.takes(Event::Command {
            ticket: Ticket(1),
            command: command.into_any(),
        });
        self.reply::<C>()
    }

    /// Takes the newest answer. Its output is `None` unless it answers such a command.
    pub fn reply<C: Command>(&mut self) -> Result<Option<C::Output>, Refusal> {
        Ok(self
            .replies
            .pop()
            .transpose()?
            .and_then(crate::step::command::downcast)
            .map(|(output, _)| output))
    }

    /// Restarts our node, which loses its links and its in-memory state.
    pub fn starts_again(&mut self) {
        self.starts_again_as(settings().kind);
    }

    /// Restarts our node as a node of this kind.
    pub fn starts_again_as(&mut self, kind: NodeKind) {
        self.starts_again_with(Settings { kind, ..settings() });
    }

    /// Restarts our node with these settings.
    pub fn starts_again_with(&mut self, settings: Settings) {
        let file = self.engine.vault_bytes(&mut self.rng);
        let vault = Vault::read(&file).unwrap().unlock_unprotected().unwrap();
        let (engine, step) =
            Engine::open(&self.memory, vault, settings, self.now(), &mut self.rng).unwrap();
        self.memory.apply(&step.writes);
        self.engine = engine;
        self.lines.clear();
    }

    /// Breaks all links.
    pub fn is_cut_off(&mut self) {
        for link in std::mem::take(&mut self.lines).into_keys() {
            self.takes(Event::LinkDown { link });
        }
    }

    /// Reads our store.
    pub fn sees<T>(&mut self, look: impl FnOnce(&mut Tx<'_>) -> T) -> T {
        let mut rng = TestRng::default();
        let now = self.now();
        look(&mut Tx::new(
            &self.memory,
            self.engine.vault_mut(),
            &mut rng,
            now,
        ))
    }

    pub fn asked(&mut self, link: Link, request: &SessionRequest) -> Option<SessionAnswer> {
        let bytes = request.encode();
        let now = self.now();
        let step = self.takes(Event::Request {
            link,
            exchange: Exchange(1),
            channel: Channel::Session,
            bytes,
        });
        let mut answer = None;

        for effect in step.effects {
            let message = match effect {
                Effect::Answer { message, .. } => message,
                Effect::Send { message, .. } => {
                    self.engine
                        .message_bytes(message, now, &mut self.rng, &self.memory)
                        .unwrap();
                    continue;
                }
                _ => continue,
            };

            let bytes = match message {
                Message::Bytes(bytes) => Some(bytes),
                message => self
                    .engine
                    .message_bytes(message, now, &mut self.rng, &self.memory)
                    .unwrap(),
            };
            answer = bytes.map(|bytes| SessionAnswer::decode(&bytes).unwrap());
        }
        answer
    }

    /// Appends an entry of another version, which our node would not write itself.
    pub fn wrote(&mut self, peer: &Peer, body: &Body) {
        let now = self.now();
        let mut tx = Tx::new(&self.memory, self.engine.vault_mut(), &mut self.rng, now);
        let relationship = Relationship::load(&tx, peer.ours).unwrap();
        log::append(&mut tx, &relationship, &whatever(body), None).unwrap();
        let (batch, _) = tx.finish();
        self.memory.apply(&batch);
    }

    /// Makes our node dial a peer. Returns the link, the outbound id and the hello.
    pub fn calls(&mut self) -> (Link, OutboundId, SessionRequest) {
        // This is longer than any backoff after a failure.
        self.late += Duration::from_secs(600);
        let dialled = self
            .takes(Event::Tick)
            .effects
            .into_iter()
            .find_map(|effect| match effect {
                Effect::Dial { outbound_id, .. } => Some(outbound_id),
                _ => None,
            });
        self.links += 1;
        let link = Link(self.links);
        let step = self.takes(Event::LinkUp {
            link,
            outbound_id: Some(dialled.expect("it dials")),
        });

        let said = step.effects.into_iter().find_map(|effect| match effect {
            Effect::Send {
                outbound_id,
                message: Message::Bytes(bytes),
                ..
            } => Some((outbound_id, bytes)),
            _ => None,
        });
        let (outbound_id, bytes) = said.expect("it says hello");
        (link, outbound_id, SessionRequest::decode(&bytes).unwrap())
    }

    /// Breaks the link to a peer.
    pub fn loses(&mut self, peer: &Peer) {
        self.takes(Event::LinkDown { link: peer.link });
    }

    /// The peer says hello over a new link.
    pub fn greeted_by(&mut self, peer: &mut Peer) {
        assert!(self.is_welcome(peer), "not welcome");
    }

    /// Lets the peer say hello over a new link, and returns whether it is welcomed.
    pub fn is_welcome(&mut self, peer: &mut Peer) -> bool {
        self.is_welcome_as(peer, &format!("session {}", self.links + 1))
    }

    /// Like [`Ours::is_welcome`], with a session id derived from this name.
    pub fn is_welcome_as(&mut self, peer: &mut Peer, session: &str) -> bool {
        self.links += 1;
        peer.link = Link(self.links);
        self.lines.insert(peer.link, false);
        self.takes(Event::LinkUp {
            link: peer.link,
            outbound_id: None,
        });
        self.greeted(peer, session)
    }

    /// The peer says hello over its existing link, since our network treats a second connection
    /// from one node as the same link.
    pub fn greeted_again_by(&mut self, peer: &mut Peer) {
        assert!(
            self.greeted(peer, &format!("session {} again", self.links)),
            "not welcome"
        );
    }

    /// Lets the peer say hello over its existing link, and returns whether it is welcomed.
    pub fn greeted(&mut self, peer: &mut Peer, session: &str) -> bool {
        peer.session = SessionId(name16(session));
        let (initiator, hello) = peer.hello(self.side);
        let Some(SessionAnswer::Welcome { noise }) = self.asked(peer.link, &hello) else {
            return false;
        };
        peer.keys = Some(initiator.finish(&noise).unwrap().0);
        peer.counter = 0;
        true
    }
}

impl Peer {
    fn new(side: Side, name: &str, state: PeerState, ours: RelationshipId, seed: u64) -> Self {
        let mut rng = TestRng(seed << 32);
        let mut memory = Memory::default();
        let vault = vault(&mut rng);
        let other = if side == Side::Inviter {
            Side::Scanner
        } else {
            Side::Inviter
        };
        let mut tx = Tx::new(&memory, &vault, &mut rng, now());
        let relationship = relationship(&mut tx, other, name, state);
        let (batch, _) = tx.finish();
        memory.apply(&batch);
        let session = SessionId([0; 16]);

        Self {
            name: name.to_owned(),
            memory,
            vault,
            rng,
            relationship,
            ours,
            link: Link(0),
            session,
            keys: None,
            counter: 0,
        }
    }

    /// Runs a step on the peer's own store.
    pub fn step<T>(&mut self, act: impl FnOnce(&mut Tx<'_>, Relationship) -> T) -> T {
        let mut tx = Tx::new(&self.memory, &self.vault, &mut self.rng, now());
        let relationship = Relationship::load(&tx, self.relationship).unwrap();
        let done = act(&mut tx, relationship);
        let (batch, _) = tx.finish();
        self.memory.apply(&batch);
        done
    }

    fn hello(&mut self, ours: Side) -> (SessionInitiator, SessionRequest) {
        let session = self.session;
        self.step(|tx, relationship| {
            let keys = relationship.hello_keys();
            let role = if ours == Side::Inviter {
                Side::Scanner
            } else {
                Side::Inviter
            }
            .role();
            let answerer = keys.their_route.as_bytes();
            let asker = keys.my_route.as_bytes();

            let prologue = [
                PROTOCOL,
                answerer,
                asker,
                &[role.byte()],
                &keys.generation.to_le_bytes(),
            ]
            .concat();
            let mine = relationship.agreement_identity();
            let psk = keys.psk.key();
            let started = SessionInitiator::start(
                &mine,
                &relationship.their_static_key,
                &psk,
                &prologue,
                tx.rng,
            );
            let (initiator, noise) = started.unwrap();
            let route = keys.their_route;
            let generation = keys.generation;

            (
                initiator,
                SessionRequest::Hello {
                    route,
                    generation,
                    session,
                    noise,
                },
            )
        })
    }

    /// Answers a hello of ours.
    pub fn welcomes(&mut self, request: &SessionRequest) -> Vec<u8> {
        let SessionRequest::Hello {
            generation, noise, ..
        } = request
        else {
            panic!("a hello")
        };
        self.step(|tx, relationship| {
            let keys = relationship
                .key_set(*generation)
                .expect("it has these keys");
            let answerer = keys.my_route.as_bytes();
            let asker = keys.their_route.as_bytes();
            let role = relationship.side.role().other();
            let prologue = [
                PROTOCOL,
                answerer,
                asker,
                &[role.byte()],
                &generation.to_le_bytes(),
            ]
            .concat();
            let mine = relationship.agreement_identity();
            let psk = keys.psk.key();

            let (noise, _) = answer(
                &mine,
                &relationship.their_static_key,
                &psk,
                &prologue,
                noise,
                &[],
                tx.rng,
            )
            .unwrap();
            SessionAnswer::Welcome { noise }.encode()
        })
    }

    /// Appends any entry to the peer's log, without checks.
    pub fn writes(&mut self, body: &Body, payload: Option<&[u8]>) -> u64 {
        self.step(|tx, relationship| {
            log::append(tx, &relationship, &whatever(body), payload).unwrap()
        })
    }

    /// Entries of its log, as they are sent.
    pub fn entries(
        &mut self,
        sequences: std::ops::RangeInclusive<u64>,
    ) -> Vec<crate::wire::header::WireEntry> {
        self.step(|tx, relationship| {
            sequences
                .map(|sequence| {
                    log::load_wire_entry(
                        tx,
                        relationship.id.scope(relationship.my_first_log),
                        sequence,
                    )
                    .unwrap()
                    .unwrap()
                })
                .collect()
        })
    }

    /// A valid message with these entries.
    pub fn message(&mut self, entries: Vec<crate::wire::header::WireEntry>) -> SyncMessage {
        self.step(|tx, relationship| {
            let their = log::load_peer(tx, &relationship).unwrap();
            let head = log::sign_head(
                tx,
                &relationship,
                tx.wall().after(crate::model::limits::LEASE_MAX),
            )
            .unwrap();
            let have = Acknowledged {
                log: their.log,
                sequence: their.next_sequence - 1,
                hash: their.last_hash,
            };

            SyncMessage {
                heads: vec![head],
                have: vec![have],
                entries,
                proof: log::acknowledgement::load_proof(tx, &relationship, &their).unwrap(),
            }
        })
    }

    /// A message that shows an entry which our key signed and our home does not have, as if the
    /// home were an older copy.
    pub fn knows_more(&mut self, ours: &mut Ours, sequence: u64) -> SyncMessage {
        let message = self.message(Vec::new());
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, self.ours).unwrap();
            let first = log::load_header(tx, self.ours.scope(relationship.my_first_log), 1)
                .unwrap()
                .unwrap();
            let header = Header { sequence, ..first };
            let proof = [
                &header.to_bytes()[..],
                &relationship.sign(tx, ENTRY_DOMAIN, &header.to_bytes()),
            ]
            .concat();

            SyncMessage {
                have: vec![Acknowledged {
                    log: header.log,
                    sequence,
                    hash: header.hash(),
                }],
                proof,
                ..message
            }
        })
    }

    /// Sends a message to our node. `None` if there is no answer.
    pub fn says(&mut self, ours: &mut Ours, sync: &SyncMessage) -> Option<SessionAnswer> {
        let counter = self.counter;
        let keys = self.keys.as_ref().expect("it said hello");
        self.counter += 1;
        let sealed =
            keys.seal_message(counter, MessageKind::Request, &sync.encode(), &mut self.rng);
        ours.asked(
            self.link,
            &SessionRequest::Sealed {
                session: self.session,
                counter,
                sealed,
            },
        )
    }

    /// Receives and answers the requests that a step sends. Returns the links that they came over.
    pub fn answers(&mut self, ours: &mut Ours, step: Step) -> Vec<Link> {
        let mut links = Vec::new();
        for effect in step.effects {
            let Effect::Send {
                outbound_id,
                link,
                message,
                ..
            } = effect
            else {
                continue;
            };

            let now = ours.now();
            let bytes = ours
                .engine
                .message_bytes(message, now, &mut ours.rng, &ours.memory)
                .unwrap()
                .unwrap();
            let Ok(SessionRequest::Sealed {
                counter, sealed, ..
            }) = SessionRequest::decode(&bytes)
            else {
                panic!("a sealed request")
            };

            let keys = self.keys.take().expect("it said hello");
            self.hears(
                SyncMessage::decode(
                    &keys
                        .open_message(counter, MessageKind::Request, &sealed)
                        .unwrap(),
                )
                .unwrap(),
            );

            let sealed = keys.seal_message(
                counter,
                MessageKind::Answer,
                &self.message(Vec::new()).encode(),
                &mut self.rng,
            );
            self.keys = Some(keys);
            ours.takes(Event::Answered {
                outbound_id,
                bytes: SessionAnswer::Sealed { sealed }.encode(),
            });
            links.push(link);
        }
        links
    }

    /// Sends entries to our node. `None` if there is no sealed answer.
    pub fn tells(
        &mut self,
        ours: &mut Ours,
        entries: Vec<crate::wire::header::WireEntry>,
    ) -> Option<SyncMessage> {
        let message = self.message(entries);
        let counter = self.counter;
        match self.says(ours, &message)? {
            SessionAnswer::Sealed { sealed } => {
                let keys = self.keys.as_ref().expect("it said hello");
                Some(
                    SyncMessage::decode(
                        &keys
                            .open_message(counter, MessageKind::Answer, &sealed)
                            .unwrap(),
                    )
                    .unwrap(),
                )
            }
            _ => None,
        }
    }

    /// Appends an entry and sends it. `None` if there is no sealed answer.
    pub fn claims(
        &mut self,
        ours: &mut Ours,
        body: &Body,
        payload: Option<&[u8]>,
    ) -> Option<SyncMessage> {
        let sequence = self.writes(body, payload);
        let entries = self.entries(sequence..=sequence);
        self.tells(ours, entries)
    }

    /// Sends an entry that the peer wrote, and handles any key rotation step in the answer as an
    /// honest peer would.
    pub fn says_entry(&mut self, ours: &mut Ours, sequence: u64) {
        let entries = self.entries(sequence..=sequence);
        let answer = self.tells(ours, entries).expect("an answer");
        self.hears(answer);
    }

    /// Receives a message's entries, and applies those of a key rotation.
    pub fn hears(&mut self, said: SyncMessage) {
        for entry in said.entries {
            self.step(|tx, mut relationship| {
                if let log::EntryReceived::New(verified) =
                    log::receive(tx, &relationship, &entry).unwrap()
                    && let Some(step) = verified.body().decode_as()
                {
                    rekey::handle_step(tx, &mut relationship, &step).unwrap();
                }
            });
        }
    }

    /// Our petname for the peer.
    pub fn name(&self) -> &str {
        &self.name
    }
}
