//! Drives the person's engine and the engines of their assistants as one.
//!
//! Each assistant has its own engine, vault and range of store keys. The host acts as the network
//! between the assistant and the person. Messages pass in memory, but are sealed, signed and
//! checked as between any two nodes. An assistant can reach nobody else.
//!
//! All messages that an event causes are exchanged within its step, and both sides' writes share
//! one commit. After a crash neither side is ahead of the other, and no answer leaves before its
//! read is counted on disk.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use allod_crypto::{Protection, ProtectionKind, Vault};
use rand_core::CryptoRng;

use crate::{
    engine::{Engine, Settings, Step},
    model::{
        id::{Exchange, Link, OutboundId, RelationshipId},
        limits::{INVITATION_LIFETIME, STEP_WRITES_MAX},
        local_network::PrivateAddresses,
        refusal::Refusal,
        time::Now,
    },
    peer::{incarnation, relationship::Relationship},
    sharing::agent::{Agent, AgentChange, AgentId, BelievePerson, PERSON, VaultRow},
    step::{
        command::{
            self, AnyCommand, Command, NodeKind, Outcome, PeerState, Ticket, WordsComparison,
            downcast,
        },
        effect::{Channel, Effect, Message},
        event::Event,
        store::{Overlay, Row, StoreFault, StoreResult, View},
        table::{Key, Table},
        tx::{StepError, StepResult, Tx},
    },
};

/// Links and exchanges in memory are numbered from here. The network counts up from 1.
const FIRST_INTERNAL_ID: u64 = 1 << 63;

/// Whether a link leads to an assistant of this host.
pub(super) fn is_internal(link: Link) -> bool {
    link.0 >= FIRST_INTERNAL_ID
}

/// The ticket of the host's own commands whose reply it reads.
const AWAITED: Ticket = Ticket(u64::MAX);
/// The ticket of the host's own commands whose reply it drops.
const IGNORED: Ticket = Ticket(u64::MAX - 1);
/// Ticks that a removed assistant gets to confirm that it purged its grants. Each grant takes one,
/// between those of other jobs.
const LAST_TICKS: usize = 256;

/// The engines of one home: the person's, and one for each of their assistants. A driver uses it
/// like a single [`Engine`].
pub struct Host {
    person: Engine,
    assistants: BTreeMap<AgentId, Assistant>,
    last_internal_id: u64,
    /// Rows of a removed assistant may still be in the store.
    may_have_orphaned_rows: bool,
}

struct Assistant {
    engine: Engine,
    /// The prefix under which its rows are stored.
    namespace: [u8; 16],
    /// Its relationship id in the person's engine. `None` while the two are pairing.
    relationship: Option<RelationshipId>,
    link: Option<Link>,
}

/// One of the host's engines.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Person,
    Agent(AgentId),
}

/// One step of the host, under way. It collects the writes and the outward effects of all engines,
/// and lasts for one event.
struct HostStep<'a> {
    host: &'a mut Host,
    view: &'a dyn View,
    rng: &'a mut dyn CryptoRng,
    now: Now,
    step: Step,
    /// The events that the engines have yet to handle, each with its engine.
    queue: VecDeque<(Side, Event)>,
    /// The unanswered requests between the engines, by the number of their exchange, each with its
    /// sender and the sender's id for it.
    requests: BTreeMap<u64, (Side, OutboundId)>,
    /// The reply to the last command with the ticket [`AWAITED`].
    reply: Option<Outcome>,
}

impl Host {
    /// Opens all engines. Assistants are removed if the home was restored or no longer has a
    /// passphrase.
    ///
    /// # Errors
    /// As [`Engine::open`], and [`StoreFault::Damaged`] if an assistant's keys are missing.
    pub fn open(
        view: &dyn View,
        vault: Vault,
        settings: Settings,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) -> StoreResult<(Self, Step)> {
        let is_protected = vault.protection() == ProtectionKind::Passphrase;
        let (person, step) = Engine::open(view, vault, settings, now, rng)?;
        let mut host = Self {
            person,
            assistants: BTreeMap::new(),
            last_internal_id: FIRST_INTERNAL_ID,
            may_have_orphaned_rows: true,
        };
        if host.person.is_retired() {
            return Ok((host, step));
        }

        let mut host_step = HostStep::new(&mut host, view, rng, now);
        host_step.step = step;
        let agents = host_step.read(Agent::load_all)?;

        // All are started first, since the person's engine dials all its peers at once.
        for agent in &agents {
            let vault = host_step.load_vault(AgentId::from_name(&agent.name))?;
            host_step.start_assistant(
                &agent.name,
                vault,
                agent.key_prefix,
                Some(agent.relationship),
            )?;
        }

        for agent in agents {
            let id = AgentId::from_name(&agent.name);
            let own_offer = host_step.read(|tx| {
                incarnation::open_offer(tx, &Relationship::load(tx, agent.relationship)?)
            })?;
            if let Some(claim) = own_offer {
                let yes = command_event(IGNORED, BelievePerson(claim));
                host_step.run_to_completion(Side::Agent(id), yes)?;
            }
            host_step.connect(id)?;

            let is_restored = host_step.peer_state(agent.relationship)? == PeerState::Restored;
            if is_restored || !is_protected {
                host_step.command_person(command::Forget {
                    peer: agent.relationship.into(),
                })?;
            }
        }

        let step = host_step.finish()?;
        Ok((host, step))
    }

    /// Handles one event as [`Engine::handle`] does, together with all the messages that it causes
    /// between the engines.
    ///
    /// # Errors
    /// As [`Engine::handle`].
    pub fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Step> {
        let is_host_command = matches!(
            event,
            Event::Command {
                command: AnyCommand::AddAgent { .. } | AnyCommand::AsAgent(..),
                ..
            }
        );
        let is_alone =
            self.assistants.is_empty() && !self.may_have_orphaned_rows && !is_host_command;
        // The assistants move with the person, so their engines rest too.
        if is_alone || self.person.is_retired() {
            return self.person.handle(event, now, rng, view);
        }

        let mut host_step = HostStep::new(self, view, rng, now);
        match event {
            Event::Command { ticket, command } => host_step.run_command(ticket, command)?,
            Event::Tick => host_step.tick()?,
            event => host_step.run_to_completion(Side::Person, event)?,
        }
        host_step.finish()
    }

    /// How long the driver may wait before it sends [`Event::Tick`]: the shortest
    /// [`Engine::wake_in`] of all engines.
    #[must_use]
    pub fn wake_in(&self, now: Now) -> Option<Duration> {
        if self.person.is_retired() {
            return self.person.wake_in(now);
        }
        if self.may_have_orphaned_rows {
            return Some(Duration::ZERO);
        }
        let assistants = self
            .assistants
            .values()
            .filter_map(|assistant| assistant.engine.wake_in(now));
        assistants.chain(self.person.wake_in(now)).min()
    }

    /// The person's engine, which builds every message for the network.
    pub fn person(&mut self) -> &mut Engine {
        &mut self.person
    }

    /// A new number for an in-memory link or exchange, which the network never uses.
    fn new_internal_id(&mut self) -> u64 {
        self.last_internal_id += 1;
        self.last_internal_id
    }

    /// Whether an assistant's engine needs a tick right now.
    fn is_tick_due(&self, id: AgentId, now: Now) -> bool {
        self.assistants[&id].engine.wake_in(now) == Some(Duration::ZERO)
    }

    /// The assistant that is connected to the person over this in-memory link.
    fn assistant_at(&self, link: Link) -> Option<AgentId> {
        self.assistants
            .iter()
            .find(|(_, assistant)| assistant.link == Some(link))
            .map(|(id, _)| *id)
    }

    fn assistant_mut(&mut self, id: AgentId) -> &mut Assistant {
        self.assistants
            .get_mut(&id)
            .expect("a holder is removed only when nothing is queued for it")
    }
}

impl<'a> HostStep<'a> {
    fn new(host: &'a mut Host, view: &'a dyn View, rng: &'a mut dyn CryptoRng, now: Now) -> Self {
        Self {
            host,
            view,
            rng,
            now,
            step: Step::default(),
            queue: VecDeque::new(),
            requests: BTreeMap::new(),
            reply: None,
        }
    }

    /// Runs a command in the engine that it is for, or adds an assistant.
    fn run_command(&mut self, ticket: Ticket, command: AnyCommand) -> StoreResult<()> {
        let outcome = match command {
            AnyCommand::AsAgent(id, command) if self.host.assistants.contains_key(&id) => {
                self.connect(id)?;
                let command = *command;
                return self.run_to_completion(Side::Agent(id), Event::Command { ticket, command });
            }
            AnyCommand::AsAgent(id, _) => Err(Refusal::NoAgent {
                name: id.to_string(),
            }),
            AnyCommand::AddAgent { name, company } => match self.add_assistant(name, company) {
                Ok(()) => Ok((command::AddAgent::box_output(()), Vec::new())),
                Err(StepError::Refused(refusal)) => Err(refusal),
                Err(error) => return Err(error.into_fault()),
            },
            command => {
                return self.run_to_completion(Side::Person, Event::Command { ticket, command });
            }
        };
        self.step.effects.push(Effect::Reply { ticket, outcome });
        Ok(())
    }

    /// Creates an assistant with a vault of its own, and pairs it with the person.
    fn add_assistant(&mut self, name: String, company: Option<String>) -> StepResult<()> {
        self.call(Side::Person, AgentChange::FreeName(name.clone()))?;

        let id = AgentId::from_name(&name);
        let mut namespace = [0; 16];
        self.rng.fill_bytes(&mut namespace);
        let (vault, _) = Vault::create(Protection::None, self.rng);
        self.start_assistant(&name, vault, namespace, None)?;

        let relationship = self.pair(id, &name)?;
        self.host.assistant_mut(id).relationship = Some(relationship);
        self.save_vault(id);

        Ok(self.command_person(AgentChange::Add(Agent {
            name,
            company,
            relationship,
            key_prefix: namespace,
        }))?)
    }

    /// Pairs an assistant with the person, and returns its relationship id in the person's engine.
    /// No words are compared, because the invitation never leaves this step.
    fn pair(&mut self, id: AgentId, name: &str) -> StepResult<RelationshipId> {
        let agent = Side::Agent(id);
        let failed = || StepError::from(Refusal::PairingFailed {});
        let confirm = |id| command::Confirm {
            id,
            words: WordsComparison::Same,
        };

        let invite = command::Invite::new(INVITATION_LIFETIME);
        let (invitation, text, _) = self.call(agent, invite)?;
        let accept = command::Accept {
            text,
            petname: None,
        };
        let persons_pairing = self.call(Side::Person, accept)?;
        let agents_pairing = self.call(agent, confirm(invitation))?;
        self.call(Side::Person, confirm(persons_pairing.id))?;

        let name_person = command::Rename {
            old: agents_pairing.peer.ok_or_else(failed)?,
            new: PERSON.to_owned(),
        };
        self.call(agent, name_person)?;
        let name_agent = command::Rename {
            old: persons_pairing.peer.ok_or_else(failed)?,
            new: name.to_owned(),
        };
        self.call(Side::Person, name_agent)?;

        Ok(self.read(|tx| Relationship::resolve_paired(tx, name))?.id)
    }

    /// Reads and opens an assistant's vault, which is stored among the person's rows.
    fn load_vault(&mut self, id: AgentId) -> StoreResult<Vault> {
        let row: Option<VaultRow> = self.read(|tx| tx.get(&id.key(Table::AgentVaults)))?;
        let vault = row.and_then(|row| Vault::read(&row.0).ok()?.unlock_unprotected().ok());
        vault.ok_or_else(|| StoreFault::damaged("an assistant's keys are missing"))
    }

    /// Opens an assistant's engine on its part of the store.
    fn start_assistant(
        &mut self,
        name: &str,
        vault: Vault,
        namespace: [u8; 16],
        relationship: Option<RelationshipId>,
    ) -> StoreResult<()> {
        let id = AgentId::from_name(name);
        let settings = Settings::new(name, NodeKind::Agent);
        let view = NamespacedView {
            all: Overlay::new(self.view, &self.step.writes),
            namespace,
        };
        let (engine, step) = Engine::open(&view, vault, settings, self.now, self.rng)?;
        let assistant = Assistant {
            engine,
            namespace,
            relationship,
            link: None,
        };
        self.host.assistants.insert(id, assistant);
        self.merge_step(Side::Agent(id), step)?;

        let addresses = vec![fake_address(namespace)];
        self.run_to_completion(Side::Agent(id), Event::Listening { addresses })
    }

    /// Has the person's engine dial an assistant, unless the two are connected or still pairing.
    fn connect(&mut self, id: AgentId) -> StoreResult<()> {
        let assistant = self.host.assistant_mut(id);
        match (assistant.link, assistant.relationship) {
            (None, Some(peer)) => self.command_person(command::Sync {
                peer: Some(peer.into()),
            }),
            _ => Ok(()),
        }
    }

    /// Does one piece of timed work: it ticks an assistant that is due, or else deletes rows of a
    /// removed assistant, or else ticks the person's engine. Only one of these happens per tick,
    /// because the step in which the person's engine changes a key of its vault must write nothing.
    fn tick(&mut self) -> StoreResult<()> {
        let mut assistants = self.host.assistants.keys().copied();
        match assistants.find(|id| self.host.is_tick_due(*id, self.now)) {
            Some(id) => self.run_to_completion(Side::Agent(id), Event::Tick),
            None if self.host.may_have_orphaned_rows => self.delete_orphaned_rows(),
            None => self.run_to_completion(Side::Person, Event::Tick),
        }
    }

    /// Deletes one page of the rows that belong to no assistant.
    fn delete_orphaned_rows(&mut self) -> StoreResult<()> {
        let table = [Table::AgentRows.byte()];
        let mut after = None;
        while let Some((key, _)) = self.view.scan(&table, after.as_deref(), 1)?.pop() {
            let namespace = Key::from_stored(key).first_id();
            let is_used = self
                .host
                .assistants
                .values()
                .any(|assistant| assistant.namespace == namespace);
            if is_used {
                // Skip to the next namespace.
                after = Some(namespaced_key(namespace, &[u8::MAX]));
                continue;
            }

            let rows = self
                .view
                .scan(&namespaced_key(namespace, &[]), None, STEP_WRITES_MAX)?;
            self.host.may_have_orphaned_rows = !rows.is_empty();
            for (key, _) in rows {
                self.step.writes.delete(key);
            }
            return Ok(());
        }

        self.host.may_have_orphaned_rows = false;
        Ok(())
    }

    /// Returns the step, after removing the assistants whose relationship ended in it, or never
    /// began.
    fn finish(mut self) -> StoreResult<Step> {
        let assistants: Vec<_> = self
            .host
            .assistants
            .iter()
            .map(|(id, assistant)| (*id, assistant.relationship))
            .collect();
        for (id, relationship) in assistants {
            let has_ended = match relationship {
                Some(peer) => self.was_closed_in_this_step(peer)?,
                None => true,
            };
            if has_ended {
                self.remove_assistant(id)?;
            }
        }
        Ok(self.step)
    }

    /// Whether this step wrote the person's relationship with this peer, and left it closed.
    fn was_closed_in_this_step(&mut self, peer: RelationshipId) -> StoreResult<bool> {
        let key = Key::relationship(peer);
        let is_written = self.step.writes.written(key.as_bytes()).is_some();
        Ok(is_written && self.peer_state(peer)? == PeerState::Closed)
    }

    /// Lets an assistant confirm its purges, and then drops its engine. Later ticks delete its
    /// rows.
    fn remove_assistant(&mut self, id: AgentId) -> StoreResult<()> {
        self.connect(id)?;
        for _ in 0..LAST_TICKS {
            if self.host.is_tick_due(id, self.now) {
                self.run_to_completion(Side::Agent(id), Event::Tick)?;
            }
        }

        self.disconnect(id);
        self.command_person(AgentChange::Remove(id))?;
        self.host.assistants.remove(&id);
        self.host.may_have_orphaned_rows = true;
        Ok(())
    }

    /// Reads the person's rows, with this step's writes so far.
    fn read<T>(&mut self, query: impl FnOnce(&Tx<'_>) -> T) -> T {
        let view = Overlay::new(self.view, &self.step.writes);
        let tx = Tx::new(&view, self.host.person.vault_mut(), self.rng, self.now);
        query(&tx)
    }

    fn peer_state(&mut self, peer: RelationshipId) -> StoreResult<PeerState> {
        Ok(self.read(|tx| Relationship::load(tx, peer))?.state)
    }

    /// Runs a command in one engine, and returns its output. The host uses it to add and pair an
    /// assistant, so a missing reply is reported as a failed pairing.
    fn call<C: Command>(&mut self, side: Side, command: C) -> StepResult<C::Output> {
        self.run_to_completion(side, command_event(AWAITED, command))?;
        let reply = self.reply.take().transpose()?;
        let (output, _) = reply.and_then(downcast).ok_or(Refusal::PairingFailed {})?;
        Ok(output)
    }

    /// Runs a command in the person's engine, and drops its reply.
    fn command_person(&mut self, command: impl Command) -> StoreResult<()> {
        self.run_to_completion(Side::Person, command_event(IGNORED, command))
    }

    /// Handles an event and all that follows from it between the engines.
    fn run_to_completion(&mut self, side: Side, event: Event) -> StoreResult<()> {
        self.queue.push_back((side, event));
        while let Some((side, event)) = self.queue.pop_front() {
            let step = self.with_engine(side, |engine, now, rng, view| {
                engine.handle(event, now, rng, view)
            })?;
            self.merge_step(side, step)?;

            // An engine answers at once or never, so the requests that are still open have failed.
            if self.queue.is_empty() {
                for (side, outbound_id) in std::mem::take(&mut self.requests).into_values() {
                    self.queue.push_back((side, Event::Failed { outbound_id }));
                }
            }
        }
        Ok(())
    }

    /// Calls `work` with one engine and its view of the store.
    fn with_engine<T>(
        &mut self,
        side: Side,
        work: impl FnOnce(&mut Engine, Now, &mut dyn CryptoRng, &dyn View) -> T,
    ) -> T {
        let all = Overlay::new(self.view, &self.step.writes);
        match side {
            Side::Person => work(&mut self.host.person, self.now, self.rng, &all),
            Side::Agent(id) => {
                let assistant = self.host.assistant_mut(id);
                let view = NamespacedView {
                    all,
                    namespace: assistant.namespace,
                };
                work(&mut assistant.engine, self.now, self.rng, &view)
            }
        }
    }

    /// Adds one engine's writes to the host's step, and performs its effects.
    fn merge_step(&mut self, side: Side, step: Step) -> StoreResult<()> {
        if let Side::Agent(id) = side {
            let namespace = self.host.assistant_mut(id).namespace;
            for (key, value) in step.writes.writes() {
                match value {
                    Some(value) => self
                        .step
                        .writes
                        .put(namespaced_key(namespace, key), value.to_vec()),
                    None => self.step.writes.delete(namespaced_key(namespace, key)),
                }
            }
        } else {
            self.step.writes.append(step.writes);
            self.step.changed.extend(step.changed);
        }

        for effect in step.effects {
            self.perform_effect(side, effect)?;
        }
        Ok(())
    }

    /// Performs an effect in memory if it is between the engines. The person's other effects, and
    /// all other replies, go to the driver.
    fn perform_effect(&mut self, side: Side, effect: Effect) -> StoreResult<()> {
        match effect {
            Effect::Reply {
                ticket: AWAITED,
                outcome,
            } => self.reply = Some(outcome),
            Effect::Reply {
                ticket: IGNORED, ..
            } => {}
            Effect::Reply { .. } => self.step.effects.push(effect),
            Effect::Protect { link } if is_internal(link) => {}
            Effect::Refuse {
                exchange: Exchange(FIRST_INTERNAL_ID..),
            } => {}
            Effect::Close { link } if is_internal(link) => {
                if let Some(id) = self.host.assistant_at(link) {
                    self.disconnect(id);
                }
            }
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } if is_internal(link) => {
                self.pass_request(side, outbound_id, link, channel, message)?;
            }
            Effect::Answer {
                exchange: Exchange(number @ FIRST_INTERNAL_ID..),
                message,
            } => {
                if let Some(bytes) = self.message_bytes(side, message)?
                    && let Some((asker, outbound_id)) = self.requests.remove(&number)
                {
                    self.queue
                        .push_back((asker, Event::Answered { outbound_id, bytes }));
                }
            }
            effect => self.perform_outward_effect(side, effect),
        }
        Ok(())
    }

    /// Handles an effect that an engine means for the network or the disk. The person's effects go
    /// to the driver, except a dial to an assistant. An assistant's dials fail, its vault is stored
    /// among the person's rows, and its other effects are dropped.
    fn perform_outward_effect(&mut self, side: Side, effect: Effect) {
        match (side, effect) {
            (
                Side::Person,
                Effect::Dial {
                    outbound_id,
                    addresses,
                    private,
                },
            ) => self.dial(outbound_id, addresses, private),
            (Side::Person, effect) => self.step.effects.push(effect),
            (Side::Agent(_), Effect::Dial { outbound_id, .. }) => {
                self.queue
                    .push_back((side, Event::DialFailed { outbound_id }));
            }
            (Side::Agent(id), Effect::ReplaceVault) => {
                self.save_vault(id);
                self.queue.push_back((side, Event::VaultReplaced));
            }
            // Nothing of an assistant reaches the network or the person's watchers.
            (Side::Agent(_), _) => {}
        }
    }

    /// Queues a request for the engine at the other end of an internal link.
    fn pass_request(
        &mut self,
        sender: Side,
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        message: Message,
    ) -> StoreResult<()> {
        let Some(bytes) = self.message_bytes(sender, message)? else {
            return Ok(());
        };

        let exchange = Exchange(self.host.new_internal_id());
        self.requests.insert(exchange.0, (sender, outbound_id));
        if let Some(id) = self.host.assistant_at(link) {
            let receiver = match sender {
                Side::Person => Side::Agent(id),
                Side::Agent(_) => Side::Person,
            };
            let request = Event::Request {
                link,
                exchange,
                channel,
                bytes,
            };
            self.queue.push_back((receiver, request));
        }
        Ok(())
    }

    fn message_bytes(&mut self, side: Side, message: Message) -> StoreResult<Option<Vec<u8>>> {
        self.with_engine(side, |engine, now, rng, view| {
            engine.message_bytes(message, now, rng, view)
        })
    }

    /// Connects the person to the assistant that has this address. Any other dial goes to the
    /// driver.
    fn dial(&mut self, outbound_id: OutboundId, addresses: Vec<String>, private: PrivateAddresses) {
        let mut assistants = self.host.assistants.iter();
        let target =
            assistants.find(|(_, assistant)| addresses == [fake_address(assistant.namespace)]);
        let Some((&id, _)) = target else {
            self.step.effects.push(Effect::Dial {
                outbound_id,
                addresses,
                private,
            });
            return;
        };

        self.disconnect(id);
        let link = Link(self.host.new_internal_id());
        self.host.assistant_mut(id).link = Some(link);

        let link_up = |outbound_id| Event::LinkUp { link, outbound_id };
        self.queue.push_back((Side::Agent(id), link_up(None)));
        self.queue
            .push_back((Side::Person, link_up(Some(outbound_id))));
    }

    /// Drops an assistant's in-memory link, if it has one, and queues `LinkDown` for both engines.
    fn disconnect(&mut self, id: AgentId) {
        if let Some(link) = self.host.assistant_mut(id).link.take() {
            self.queue
                .push_back((Side::Agent(id), Event::LinkDown { link }));
            self.queue
                .push_back((Side::Person, Event::LinkDown { link }));
        }
    }

    /// Queues the command that stores an assistant's vault among the person's rows.
    fn save_vault(&mut self, id: AgentId) {
        let vault = VaultRow(
            self.host
                .assistant_mut(id)
                .engine
                .vault_bytes(self.rng)
                .to_vec(),
        );
        let event = command_event(IGNORED, AgentChange::StoreVault(id, vault));
        self.queue.push_back((Side::Person, event));
    }
}

fn command_event(ticket: Ticket, command: impl Command) -> Event {
    Event::Command {
        ticket,
        command: command.into_any(),
    }
}

/// The address that an assistant claims to listen on. No such host can exist (RFC 6761).
fn fake_address(namespace: [u8; 16]) -> String {
    format!("/dns/{:032x}.invalid/tcp/1", u128::from_be_bytes(namespace))
}

/// The key under which the home's store has an assistant's row.
fn namespaced_key(namespace: [u8; 16], key: &[u8]) -> Vec<u8> {
    [&[Table::AgentRows.byte()][..], &namespace, key].concat()
}

/// The store as one assistant's engine sees it.
struct NamespacedView<'a> {
    all: Overlay<'a>,
    namespace: [u8; 16],
}

impl View for NamespacedView<'_> {
    fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
        self.all.get(&namespaced_key(self.namespace, key))
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>> {
        let after = after.map(|key| namespaced_key(self.namespace, key));
        let rows = self.all.scan(
            &namespaced_key(self.namespace, prefix),
            after.as_deref(),
            limit,
        )?;

        let prefix_len = 1 + self.namespace.len();
        Ok(rows
            .into_iter()
            .map(|(key, value)| (key[prefix_len..].to_vec(), value))
            .collect())
    }
}
