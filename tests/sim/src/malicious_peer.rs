//! A malicious peer that holds a relationship's real keys.
//!
//! It takes over the home of a stopped node. It signs what an honest node would not, sends false
//! heads, speaks for others, and replays messages. Its victim is an ordinary node.

use std::collections::BTreeMap;

use allod_crypto::{CryptoRng, MessageKind, SessionInitiator, SessionKeys};
use allod_protocol::{
    dispatch::kinds::Body,
    model::{
        codec::Coded,
        id::{Exchange, Link, LogId},
    },
    operations::restore,
    peer::{
        case::Case, doubts::ClaimId, incarnation::Incarnation, log, relationship::Relationship,
    },
    sharing::grant::Grant,
    step::{
        command::{AcceptBackup, Direction},
        effect::Channel,
        store::StoreFault,
        table::Key,
        tx::Tx,
    },
    wire::{
        doubt::Objection,
        header::{Acknowledged, ENTRY_DOMAIN, Header, LogHead, SignedHead, WireEntry},
        session::{
            LogOffer, PROTOCOL, Resumption, SessionAnswer, SessionId, SessionRequest, SyncMessage,
        },
    },
};

use crate::{
    network::{NodeId, Process},
    node::SimNode,
    rng::TestRng,
    world::World,
};

/// One evil peer and its session with a victim.
pub struct MaliciousPeer {
    pub node: NodeId,
    pub victim: NodeId,
    link: Link,
    session: SessionId,
    keys: SessionKeys,
    counter: u64,
    rng: TestRng,
    /// Whether it connects as a restored node, with the log in `offer`.
    restored: bool,
    pub offer: Option<(LogId, [u8; 32])>,
}

/// The victim's reaction to a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// The session carries nothing, for this reason.
    Objection(Objection),
    /// The message was accepted, with this answer.
    Answer(Box<SyncMessage>),
    /// The victim has no such session any more.
    Unknown,
    /// No answer came.
    Silence,
}

impl MaliciousPeer {
    /// Stops a node, takes over its home, and says hello to a victim with its real keys.
    ///
    /// # Panics
    /// If the victim does not answer the hello.
    pub fn take_over(world: &mut World, node: NodeId, victim: NodeId) -> Self {
        let seed = world.seed;
        let greeted = Self::try_take_over(world, node, victim);
        greeted.unwrap_or_else(|| {
            panic!(
                "seed {seed}: {} does not answer real keys",
                world.name(victim)
            )
        })
    }

    /// Like [`Self::take_over`], but returns `None` if the victim is down or cut off.
    ///
    /// # Panics
    /// If the two never met.
    pub fn try_take_over(world: &mut World, node: NodeId, victim: NodeId) -> Option<Self> {
        Self::calls(world, node, victim, false)
    }

    /// Stops a node, restores its home from its current state, and says hello under the restore
    /// keys. The victim has said yes to its offer, and takes it with the next message.
    ///
    /// # Panics
    /// If the two never met.
    pub fn take_over_restored(world: &mut World, node: NodeId, victim: NodeId) -> Option<Self> {
        world.stop(node);
        let backup = world.nodes[node.0].disk.clone();
        world.restore_unannounced(node, backup);

        Self::calls_with_offer(world, node, victim)?.get_yes(world)
    }

    /// Makes its claim, has the victim say yes to it, and says hello again with the same offer. The
    /// victim takes the offer with the next message.
    pub fn get_yes(mut self, world: &mut World) -> Option<Self> {
        let claim = SyncMessage {
            have: Vec::new(),
            ..self.message(world, self.entries(world, 1..=1))
        };
        if let Reaction::Objection(_) = self.send_sync(world, &claim) {
            let (log, chain) = self.offer?;
            let tag = self.read(world, |_, relationship| Ok(relationship.tag));
            let words = ClaimId::of(&tag, &LogOffer { log, chain }).words();
            let peers = world.inspect(self.victim, Relationship::load_all).ok()?;
            let yes = AcceptBackup {
                peer: peers.into_iter().find(|peer| peer.tag == tag)?.petname,
                words: words.join(" "),
                shown: String::new(),
            };
            world.submit(self.victim, yes);
        }

        let mut again = Self::calls(world, self.node, self.victim, true)?;
        again.offer = self.offer;
        Some(again)
    }

    /// Says hello under the restore keys, with the offer of a stopped node that was restored.
    fn calls_with_offer(world: &mut World, node: NodeId, victim: NodeId) -> Option<Self> {
        let mut evil = Self::calls(world, node, victim, true)?;
        evil.offer = evil.read(world, |tx, relationship| {
            let own = log::load_own(tx, relationship)?.log;
            let offer =
                Incarnation::load(tx, relationship)?.and_then(|incarnation| incarnation.offer(own));
            Ok(offer.map(|offer| (offer.log, offer.chain)))
        });
        Some(evil)
    }

    fn calls(world: &mut World, node: NodeId, victim: NodeId, restored: bool) -> Option<Self> {
        world.stop(node);
        world.nodes[node.0].disk.clear_failures();
        world.settle();
        let mut rng = TestRng::stream(world.seed, &format!("evil at {}", world.now_us));
        let mut id = [0; 16];
        {
            let rng: &mut dyn CryptoRng = &mut rng;
            rng.fill_bytes(&mut id);
        }
        let session = SessionId(id);
        let petname = called(world, node, victim);

        let (initiator, hello) = world.inspect(node, |tx| {
            let relationship = Relationship::resolve(tx, &petname).expect("they are paired");
            let keys =
                restore::keys_for_hello(tx, &relationship, restored).expect("its own home reads");
            let mut prologue = PROTOCOL.to_vec();
            prologue.extend(keys.their_route.as_bytes());
            prologue.extend(keys.my_route.as_bytes());
            prologue.push(relationship.side.role().byte());
            prologue.extend(keys.generation.to_le_bytes());
            let (initiator, noise) = SessionInitiator::start(
                &relationship.agreement_identity(),
                &relationship.their_static_key,
                &keys.psk.key(),
                &prologue,
                &mut rng,
            )
            .expect("real keys start a handshake");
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
        });
        let link = world.link_from_stranger(victim);
        let answer = world.request_from_outside(victim, link, Channel::Session, hello.encode());
        let Some(Ok(SessionAnswer::Welcome { noise })) =
            answer.map(|bytes| SessionAnswer::decode(&bytes))
        else {
            return None;
        };

        let (keys, _) = initiator
            .finish(&noise)
            .expect("the victim holds the other keys");
        Some(Self {
            node,
            victim,
            link,
            session,
            keys,
            counter: 0,
            rng,
            restored,
            offer: None,
        })
    }

    /// The link that it says hello over.
    #[must_use]
    pub fn link(&self) -> Link {
        self.link
    }

    /// Starts a new, empty log to the victim, optionally under a chosen id.
    ///
    /// # Panics
    /// If its own home cannot be read.
    pub fn begin_log(&mut self, world: &mut World, under: Option<LogId>) {
        let petname = called(world, self.node, self.victim);
        let vault = world.nodes[self.node.0].vault();
        let now = world.nodes[self.node.0].now(world.now_us);
        let SimNode { disk, .. } = &world.nodes[self.node.0];
        let mut tx = Tx::new(disk, &vault, &mut self.rng, now);
        let relationship = Relationship::resolve(&tx, &petname).expect("they are paired");
        let chain = log::begin_own_log(&mut tx, &relationship);
        let mut own = log::load_own(&tx, &relationship).expect("it was begun");
        own.log = under.unwrap_or(own.log);
        tx.put(&Key::own_log(relationship.id), &own);
        self.offer = Some((own.log, *chain.bytes()));
        let (batch, _) = tx.finish();
        world.nodes[self.node.0]
            .disk
            .commit(&batch)
            .expect("its disk is honest");
    }

    /// Edits its home so that it still holds the grants that its victim revoked.
    ///
    /// # Panics
    /// If its own home cannot be read.
    pub fn undo_revocations(&mut self, world: &mut World) {
        self.edit_home(world, |tx, relationship| {
            for mut grant in Grant::load_all_with(tx, relationship.id).expect("its own home reads")
            {
                if grant.direction == Direction::Held && grant.ended.take().is_some() {
                    grant
                        .selectors
                        .iter_mut()
                        .for_each(|lent| lent.revoked_at = None);
                    tx.delete(&Key::ended_grant(relationship.id, grant.id));
                    grant.save(tx);
                }
            }
        });
    }

    /// Appends any entry to its log to the victim, and returns the sequence.
    ///
    /// # Panics
    /// If its own home cannot be read.
    pub fn append_entry(&mut self, world: &mut World, body: &Body, payload: Option<&[u8]>) -> u64 {
        // The body goes as raw bytes, to bypass the checks that stop an honest node from writing
        // it.
        let body = Body::Unknown {
            kind: body.kind(),
            bytes: body.encode(),
        };
        self.edit_home(world, |tx, relationship| {
            log::append(tx, relationship, &body, payload).expect("its own home reads")
        })
    }

    /// Changes its own home behind the back of the engine that runs there.
    pub fn edit_home<T>(
        &mut self,
        world: &mut World,
        change: impl FnOnce(&mut Tx<'_>, &Relationship) -> T,
    ) -> T {
        let petname = called(world, self.node, self.victim);
        let vault = world.nodes[self.node.0].vault();
        let now = world.nodes[self.node.0].now(world.now_us);
        let SimNode { disk, .. } = &world.nodes[self.node.0];
        let mut tx = Tx::new(disk, &vault, &mut self.rng, now);
        let relationship = Relationship::resolve(&tx, &petname).expect("they are paired");
        let changed = change(&mut tx, &relationship);
        let (batch, _) = tx.finish();
        world.nodes[self.node.0]
            .disk
            .commit(&batch)
            .expect("its disk is honest");
        changed
    }

    /// Entries of its own log, as they would be sent.
    #[must_use]
    pub fn entries(
        &self,
        world: &World,
        sequences: std::ops::RangeInclusive<u64>,
    ) -> Vec<WireEntry> {
        self.read(world, |tx, relationship| {
            let own = log::load_own(tx, relationship)?;
            sequences
                .map(|sequence| log::load_wire_entry(tx, relationship.id.scope(own.log), sequence))
                .collect::<Result<Option<Vec<_>>, _>>()
        })
        .unwrap_or_default()
    }

    /// Entries of the victim's log, as they came in.
    #[must_use]
    pub fn received(&self, world: &World) -> Vec<WireEntry> {
        self.read(world, |tx, relationship| {
            let their = log::load_peer(tx, relationship)?;
            (1..their.next_sequence)
                .map(|sequence| {
                    log::load_wire_entry(tx, relationship.id.scope(their.log), sequence)
                })
                .collect::<Result<Option<Vec<_>>, _>>()
        })
        .unwrap_or_default()
    }

    /// How many entries its own log has.
    #[must_use]
    pub fn written(&self, world: &World) -> u64 {
        self.read(world, |tx, relationship| {
            Ok(log::load_own(tx, relationship)?.next_sequence - 1)
        })
    }

    /// The current head of its own log, for the caller to change and sign.
    #[must_use]
    pub fn head(&self, world: &World) -> LogHead {
        let at = world.nodes[self.node.0].now(world.now_us).wall;
        self.read(world, |tx, relationship| {
            let own = log::load_own(tx, relationship)?;
            Ok(LogHead {
                log: own.log,
                sequence: own.next_sequence - 1,
                hash: own.last_hash,
                at,
                until: at,
            })
        })
    }

    /// The hash that an entry of its own log has.
    ///
    /// # Panics
    /// If it never wrote that entry.
    #[must_use]
    pub fn hash_of(&self, world: &World, sequence: u64) -> [u8; 32] {
        let header = self.read(world, |tx, relationship| {
            let own = log::load_own(tx, relationship)?;
            log::load_header(tx, relationship.id.scope(own.log), sequence)
        });
        header.expect("an entry that it wrote").hash()
    }

    /// Signs a head, whatever it says.
    #[must_use]
    pub fn sign_head(&self, world: &World, head: LogHead) -> SignedHead {
        self.read(world, |_, relationship| {
            Ok(head.sign(&relationship.signing_identity()))
        })
    }

    /// How far it really has the victim's log.
    #[must_use]
    pub fn acknowledged(&self, world: &World) -> Acknowledged {
        self.read(world, |tx, relationship| {
            let their = log::load_peer(tx, relationship)?;
            Ok(Acknowledged {
                log: their.log,
                sequence: their.next_sequence - 1,
                hash: their.last_hash,
            })
        })
    }

    /// A valid message, for the caller to change.
    #[must_use]
    pub fn message(&self, world: &World, entries: Vec<WireEntry>) -> SyncMessage {
        let head = self.head(world);
        let until = head.at.after(allod_protocol::model::limits::LEASE_MAX);
        let proof = self.read(world, |tx, with| {
            log::acknowledgement::load_proof(tx, with, &log::load_peer(tx, with)?)
        });
        SyncMessage {
            heads: vec![self.sign_head(world, LogHead { until, ..head })],
            have: vec![self.acknowledged(world)],
            entries,
            proof,
        }
    }

    /// A message that shows an entry which the victim's key signed and its home does not have, as
    /// if that home were an older copy.
    ///
    /// # Panics
    /// If it has no entry of the victim.
    #[must_use]
    pub fn rollback_evidence(&self, world: &World, sequence: u64) -> SyncMessage {
        let message = self.message(world, Vec::new());
        let newest = message
            .proof
            .get(..Header::BYTES)
            .and_then(Header::from_bytes)
            .expect("an entry of the victim");
        let header = Header { sequence, ..newest };
        let petname = called(world, self.victim, self.node);
        let key = world.inspect(self.victim, |tx| {
            Relationship::resolve(tx, &petname)
                .expect("they are paired")
                .signing_identity()
        });
        let proof = [
            &header.to_bytes()[..],
            &key.sign(ENTRY_DOMAIN, &header.to_bytes()),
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
    }

    /// Seals a message under the next counter.
    pub fn sealed(&mut self, sync: &SyncMessage) -> Vec<u8> {
        let plain = if self.restored {
            let offer = self.offer.map(|(log, chain)| LogOffer { log, chain });
            Resumption::new(offer, sync.clone()).encode()
        } else {
            sync.encode()
        };
        self.sealed_bytes(&plain)
    }

    /// Seals any plaintext under the next counter.
    pub fn sealed_bytes(&mut self, plain: &[u8]) -> Vec<u8> {
        let counter = self.counter;
        self.counter += 1;
        let sealed = self
            .keys
            .seal_message(counter, MessageKind::Request, plain, &mut self.rng);
        SessionRequest::Sealed {
            session: self.session,
            counter,
            sealed,
        }
        .encode()
    }

    /// Sends bytes, whatever they are.
    pub fn send_bytes(&self, world: &mut World, request: Vec<u8>) -> Option<Vec<u8>> {
        world.request_from_outside(self.victim, self.link, Channel::Session, request)
    }

    /// Seals and sends a message.
    pub fn send_sync(&mut self, world: &mut World, sync: &SyncMessage) -> Reaction {
        let counter = self.counter;
        let request = self.sealed(sync);
        let Some(bytes) = self.send_bytes(world, request) else {
            return Reaction::Silence;
        };

        match SessionAnswer::decode(&bytes) {
            Ok(SessionAnswer::Sealed { sealed }) => {
                let plain = self
                    .keys
                    .open_message(counter, MessageKind::Answer, &sealed);
                let plain = plain.expect("the victim answers under the session's keys");
                if let Some(objection) = Objection::from_bytes(&plain) {
                    return Reaction::Objection(objection);
                }

                let said = if self.restored {
                    Resumption::decode(&plain).map(|said| said.sync)
                } else {
                    SyncMessage::decode(&plain)
                };
                Reaction::Answer(Box::new(said.expect("the victim is honest")))
            }
            _ => Reaction::Unknown,
        }
    }

    /// Appends an entry and sends it with all that belongs to it.
    pub fn append_and_send(
        &mut self,
        world: &mut World,
        body: &Body,
        payload: Option<&[u8]>,
    ) -> Reaction {
        let sequence = self.append_entry(world, body, payload);
        let entries = self.entries(world, sequence..=sequence);
        if payload.is_some() {
            // The payload is dropped, because its own engine runs again later and must not send one
            // without a grant.
            self.edit_home(world, |tx, relationship| {
                let own = log::load_own(tx, relationship)
                    .expect("its log is there")
                    .log;
                log::drop_payload(tx, relationship.id.scope(own), sequence);
            });
        }

        let message = self.message(world, entries);
        self.send_sync(world, &message)
    }

    fn read<T>(
        &self,
        world: &World,
        look: impl FnOnce(&Tx<'_>, &Relationship) -> Result<T, StoreFault>,
    ) -> T {
        let petname = called(world, self.node, self.victim);
        world.inspect(self.node, |tx| {
            let relationship = Relationship::resolve(tx, &petname).expect("they are paired");
            look(tx, &relationship).expect("its own home reads")
        })
    }
}

/// What a node calls another, in whatever state they are.
fn called(world: &World, node: NodeId, other: NodeId) -> String {
    world
        .known_peer(node, other)
        .expect("they have met")
        .petname
}

/// Answers to requests that nobody in the world sent.
#[derive(Default)]
pub struct StrayAnswers(BTreeMap<Exchange, Option<Vec<u8>>>);

impl StrayAnswers {
    pub(crate) fn keep(&mut self, exchange: Exchange, bytes: Option<Vec<u8>>) {
        self.0.insert(exchange, bytes);
    }
}

impl World {
    /// A link to a node from outside this world.
    pub fn link_from_stranger(&mut self, to: NodeId) -> Link {
        let process = self.nodes[to.0].process();
        let link = self.network.link(
            Process {
                node: to,
                boot: u32::MAX,
            },
            process,
        );
        self.link_from_outside(to, link);
        link
    }

    /// Sends a request from outside and waits a few seconds for the answer.
    pub fn request_from_outside(
        &mut self,
        to: NodeId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    ) -> Option<Vec<u8>> {
        let exchange = self.inject_over(to, link, channel, bytes);
        self.run_for(std::time::Duration::from_secs(3));
        self.strays.0.remove(&exchange).flatten()
    }
}
