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
        refusal::Refusal,
        time::Now,
    },
    peer::relationship::Relationship,
    sharing::agent::{Agent, AgentId, Change, PERSON, VaultRow},
    step::{
        command::{
            self, AnyCommand, Command, NodeKind, Outcome, PeerState, Ticket, WordsAre, downcast,
        },
        effect::{Effect, Message},
        event::Event,
        store::{Overlay, Row, StoreFault, StoreResult, View},
        table::{Key, Table},
        tx::{StepError, StepResult, Tx},
    },
};

/// Links and exchanges in memory are numbered from here. The network counts up from 1.
const INSIDE: u64 = 1 << 63;

/// Whether a link leads to an assistant of this host.
pub(super) fn is_inside(link: Link) -> bool {
    link.0 >= INSIDE
}

/// The tickets of the host's own commands: one whose answer it reads, and one whose answer it
/// drops.
const AWAITED: Ticket = Ticket(u64::MAX);
const IGNORED: Ticket = Ticket(u64::MAX - 1);
/// Ticks that a removed assistant gets to confirm that it dropped its loans. Each loan takes one,
/// between those of other jobs.
const LAST_TICKS: usize = 256;

/// The engines of one home.
pub struct Host {
    person: Engine,
    holders: BTreeMap<AgentId, Holder>,
    last_number: u64,
    /// Rows of a removed assistant may still be in the store.
    sweeps: bool,
}

struct Holder {
    engine: Engine,
    space: [u8; 16],
    /// Its relationship id in the person's engine. `None` while the two are pairing.
    relationship: Option<RelationshipId>,
    link: Option<Link>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Person,
    Agent(AgentId),
}

/// One step of the host, under way.
struct HostStep<'a> {
    host: &'a mut Host,
    view: &'a dyn View,
    rng: &'a mut dyn CryptoRng,
    now: Now,
    step: Step,
    queue: VecDeque<(Side, Event)>,
    /// Who waits for the answer to each request.
    requests: BTreeMap<u64, (Side, OutboundId)>,
    reply: Option<Outcome>,
}

impl Host {
    /// Opens all engines. Assistants are removed if the home was restored or no longer has a
    /// passphrase.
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
            holders: BTreeMap::new(),
            last_number: INSIDE,
            sweeps: true,
        };
        let mut turn = HostStep::new(&mut host, view, rng, now);
        turn.step = step;
        let agents = turn.read(Agent::all)?;

        for agent in &agents {
            let id = AgentId::of(&agent.name);
            let row: Option<VaultRow> = turn.read(|tx| tx.get(&id.key(Table::AgentVaults)))?;
            let vault = row.and_then(|row| Vault::read(&row.0).ok()?.unlock_open().ok());
            let vault =
                vault.ok_or_else(|| StoreFault::damaged("an assistant's keys are missing"))?;
            turn.start(&agent.name, vault, agent.space, Some(agent.relationship))?;
        }

        // All are started first, since the person's engine dials all its peers at once.
        for agent in agents {
            let id = AgentId::of(&agent.name);
            turn.connect(id)?;

            let is_restored = turn.state(agent.relationship)? == PeerState::Restored;
            if is_restored {
                // The assistant comes from the same backup, so it has no reason to pause the
                // person.
                let command = command::Resume {
                    peer: PERSON.to_owned(),
                }
                .erase();
                turn.run(
                    Side::Agent(id),
                    Event::Command {
                        ticket: IGNORED,
                        command,
                    },
                )?;
            }
            if is_restored || !is_protected {
                turn.tell(command::Forget {
                    peer: agent.relationship.long(),
                })?;
            }
        }

        let step = turn.finish()?;
        Ok((host, step))
    }

    /// As [`Engine::handle`].
    pub fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Step> {
        let is_ours = matches!(
            event,
            Event::Command {
                command: AnyCommand::AddAgent { .. } | AnyCommand::AsAgent(..),
                ..
            }
        );
        if self.holders.is_empty() && !self.sweeps && !is_ours {
            return self.person.handle(event, now, rng, view);
        }

        let mut turn = HostStep::new(self, view, rng, now);
        match event {
            Event::Command { ticket, command } => turn.command(ticket, command)?,
            Event::Tick => turn.tick()?,
            event => turn.run(Side::Person, event)?,
        }
        turn.finish()
    }

    /// As [`Engine::wake_in`].
    #[must_use]
    pub fn wake_in(&self, now: Now) -> Option<Duration> {
        if self.sweeps {
            return Some(Duration::ZERO);
        }
        let holders = self
            .holders
            .values()
            .filter_map(|holder| holder.engine.wake_in(now));
        holders.chain(self.person.wake_in(now)).min()
    }

    /// The person's engine, which builds every message for the network.
    pub fn person(&mut self) -> &mut Engine {
        &mut self.person
    }

    fn number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    fn is_due(&self, id: AgentId, now: Now) -> bool {
        self.holders[&id].engine.wake_in(now) == Some(Duration::ZERO)
    }

    fn at(&self, link: Link) -> Option<AgentId> {
        self.holders
            .iter()
            .find(|(_, holder)| holder.link == Some(link))
            .map(|(id, _)| *id)
    }

    fn holder(&mut self, id: AgentId) -> &mut Holder {
        self.holders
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

    fn command(&mut self, ticket: Ticket, command: AnyCommand) -> StoreResult<()> {
        let outcome = match command {
            AnyCommand::AsAgent(id, command) if self.host.holders.contains_key(&id) => {
                self.connect(id)?;
                return self.run(
                    Side::Agent(id),
                    Event::Command {
                        ticket,
                        command: *command,
                    },
                );
            }
            AnyCommand::AsAgent(id, _) => Err(Refusal::NoAgent {
                name: id.to_string(),
            }),
            AnyCommand::AddAgent { name, company } => match self.add(name, company) {
                Ok(()) => Ok((command::AddAgent::output(()), Vec::new())),
                Err(StepError::Refused(refusal)) => Err(refusal),
                Err(stop) => return Err(stop.into_fault()),
            },
            command => return self.run(Side::Person, Event::Command { ticket, command }),
        };
        self.step.effects.push(Effect::Reply { ticket, outcome });
        Ok(())
    }

    fn add(&mut self, name: String, company: Option<String>) -> StepResult<()> {
        self.ask(Side::Person, Change::MakeRoom(name.clone()))?;
        let id = AgentId::of(&name);
        let mut space = [0; 16];
        self.rng.fill_bytes(&mut space);
        let (vault, _) = Vault::create(Protection::None, self.rng);
        self.start(&name, vault, space, None)?;
        let relationship = self.pair(id, &name)?;
        self.host.holder(id).relationship = Some(relationship);
        self.save_vault(id);

        Ok(self.tell(Change::Add(Agent {
            name,
            company,
            relationship,
            space,
        }))?)
    }

    /// Pairs an assistant with the person. No words are compared, because the invitation never
    /// leaves this step.
    fn pair(&mut self, id: AgentId, name: &str) -> StepResult<RelationshipId> {
        let agent = Side::Agent(id);
        let failed = || StepError::from(Refusal::PairingFailed {});
        let confirm = |id| command::Confirm {
            id,
            words: WordsAre::TheSame,
        };
        let invite = command::Invite::new(INVITATION_LIFETIME);
        let (invitation, text, _) = self.ask(agent, invite)?;
        let ours = self.ask(
            Side::Person,
            command::Accept {
                text,
                petname: None,
            },
        )?;
        let theirs = self.ask(agent, confirm(invitation))?;
        self.ask(Side::Person, confirm(ours.id))?;

        self.ask(
            agent,
            command::Rename {
                old: theirs.peer.ok_or_else(failed)?,
                new: PERSON.to_owned(),
            },
        )?;
        self.ask(
            Side::Person,
            command::Rename {
                old: ours.peer.ok_or_else(failed)?,
                new: name.to_owned(),
            },
        )?;
        Ok(self.read(|tx| Relationship::paired(tx, name))?.id)
    }

    fn start(
        &mut self,
        name: &str,
        vault: Vault,
        space: [u8; 16],
        relationship: Option<RelationshipId>,
    ) -> StoreResult<()> {
        let id = AgentId::of(name);
        let settings = Settings::new(name, NodeKind::Agent);
        let view = Space {
            all: Overlay::new(self.view, &self.step.writes),
            space,
        };
        let (engine, step) = Engine::open(&view, vault, settings, self.now, self.rng)?;
        self.host.holders.insert(
            id,
            Holder {
                engine,
                space,
                relationship,
                link: None,
            },
        );
        self.take(Side::Agent(id), step)?;

        self.run(
            Side::Agent(id),
            Event::Listening {
                addresses: vec![address(space)],
            },
        )
    }

    fn connect(&mut self, id: AgentId) -> StoreResult<()> {
        match *self.host.holder(id) {
            Holder {
                link: None,
                relationship: Some(peer),
                ..
            } => self.tell(command::Sync {
                peer: Some(peer.long()),
            }),
            _ => Ok(()),
        }
    }

    /// One engine works per tick, because the step in which the person's engine changes a key of
    /// its vault must write nothing.
    fn tick(&mut self) -> StoreResult<()> {
        match self
            .host
            .holders
            .keys()
            .copied()
            .find(|id| self.host.is_due(*id, self.now))
        {
            Some(id) => self.run(Side::Agent(id), Event::Tick),
            None if self.host.sweeps => self.sweep(),
            None => self.run(Side::Person, Event::Tick),
        }
    }

    /// Deletes one page of the rows that belong to no assistant.
    fn sweep(&mut self) -> StoreResult<()> {
        let mut after = None;
        while let Some((key, _)) = self
            .view
            .scan(&[Table::AgentRows.byte()], after.as_deref(), 1)?
            .pop()
        {
            let space = Key::from_stored(key).sixteen(0);
            if self
                .host
                .holders
                .values()
                .all(|holder| holder.space != space)
            {
                let rows = self.view.scan(&within(space, &[]), None, STEP_WRITES_MAX)?;
                self.host.sweeps = !rows.is_empty();
                rows.into_iter()
                    .for_each(|(key, _)| self.step.writes.delete(key));
                return Ok(());
            }
            after = Some(within(space, &[u8::MAX]));
        }

        self.host.sweeps = false;
        Ok(())
    }

    /// Removes the assistants whose relationship ended in this step, or never began.
    fn finish(mut self) -> StoreResult<Step> {
        for (id, peer) in Vec::from_iter(
            self.host
                .holders
                .iter()
                .map(|(id, holder)| (*id, holder.relationship)),
        ) {
            if let Some(peer) = peer
                && (self
                    .step
                    .writes
                    .written(Key::relationship(peer).as_bytes())
                    .is_none()
                    || self.state(peer)? != PeerState::Closed)
            {
                continue;
            }

            self.connect(id)?;
            for _ in 0..LAST_TICKS {
                if self.host.is_due(id, self.now) {
                    self.run(Side::Agent(id), Event::Tick)?;
                }
            }

            self.cut(id);
            self.tell(Change::Remove(id))?;
            self.host.holders.remove(&id);
            self.host.sweeps = true;
        }
        Ok(self.step)
    }

    fn read<T>(&mut self, look: impl FnOnce(&Tx<'_>) -> T) -> T {
        look(&Tx::new(
            &Overlay::new(self.view, &self.step.writes),
            self.host.person.vault_mut(),
            self.rng,
            self.now,
        ))
    }

    fn state(&mut self, peer: RelationshipId) -> StoreResult<PeerState> {
        Ok(self.read(|tx| Relationship::load(tx, peer))?.state)
    }

    fn ask<C: Command>(&mut self, side: Side, command: C) -> StepResult<C::Output> {
        self.run(
            side,
            Event::Command {
                ticket: AWAITED,
                command: command.erase(),
            },
        )?;
        Ok(self
            .reply
            .take()
            .transpose()?
            .and_then(downcast)
            .ok_or(Refusal::PairingFailed {})?
            .0)
    }

    fn tell(&mut self, command: impl Command) -> StoreResult<()> {
        self.run(
            Side::Person,
            Event::Command {
                ticket: IGNORED,
                command: command.erase(),
            },
        )
    }

    /// Handles an event and all that follows from it between the engines.
    fn run(&mut self, side: Side, event: Event) -> StoreResult<()> {
        self.queue.push_back((side, event));
        while let Some((side, event)) = self.queue.pop_front() {
            let step = self.with(side, |engine, now, rng, view| {
                engine.handle(event, now, rng, view)
            })?;
            self.take(side, step)?;

            // An engine answers at once or never.
            if self.queue.is_empty() {
                let unanswered = std::mem::take(&mut self.requests).into_values();
                self.queue.extend(
                    unanswered.map(|(side, outbound_id)| (side, Event::Failed { outbound_id })),
                );
            }
        }
        Ok(())
    }

    fn with<T>(
        &mut self,
        side: Side,
        work: impl FnOnce(&mut Engine, Now, &mut dyn CryptoRng, &dyn View) -> T,
    ) -> T {
        let all = Overlay::new(self.view, &self.step.writes);
        match side {
            Side::Person => work(&mut self.host.person, self.now, self.rng, &all),
            Side::Agent(id) => {
                let holder = self.host.holder(id);
                work(
                    &mut holder.engine,
                    self.now,
                    self.rng,
                    &Space {
                        all,
                        space: holder.space,
                    },
                )
            }
        }
    }

    fn take(&mut self, side: Side, step: Step) -> StoreResult<()> {
        if let Side::Agent(id) = side {
            let space = self.host.holder(id).space;
            for (key, value) in step.writes.writes() {
                match value {
                    Some(value) => self.step.writes.put(within(space, key), value.to_vec()),
                    None => self.step.writes.delete(within(space, key)),
                }
            }
        } else {
            self.step.writes.append(step.writes);
            self.step.changed.extend(step.changed);
        }
        step.effects
            .into_iter()
            .try_for_each(|effect| self.perform(side, effect))
    }

    fn perform(&mut self, side: Side, effect: Effect) -> StoreResult<()> {
        match (side, effect) {
            (
                _,
                Effect::Reply {
                    ticket: AWAITED,
                    outcome,
                },
            ) => self.reply = Some(outcome),
            (
                _,
                Effect::Reply {
                    ticket: IGNORED, ..
                }
                | Effect::Protect {
                    link: Link(INSIDE..),
                }
                | Effect::Refuse {
                    exchange: Exchange(INSIDE..),
                },
            ) => {}
            (
                _,
                Effect::Close {
                    link: link @ Link(INSIDE..),
                },
            ) => {
                if let Some(id) = self.host.at(link) {
                    self.cut(id);
                }
            }
            (
                _,
                Effect::Send {
                    outbound_id,
                    link: link @ Link(INSIDE..),
                    channel,
                    message,
                },
            ) => {
                let Some(bytes) = self.bytes(side, message)? else {
                    return Ok(());
                };

                let exchange = Exchange(self.host.number());
                self.requests.insert(exchange.0, (side, outbound_id));
                if let Some(id) = self.host.at(link) {
                    let other = if side == Side::Person {
                        Side::Agent(id)
                    } else {
                        Side::Person
                    };
                    self.queue.push_back((
                        other,
                        Event::Request {
                            link,
                            exchange,
                            channel,
                            bytes,
                        },
                    ));
                }
            }
            (
                _,
                Effect::Answer {
                    exchange: Exchange(number @ INSIDE..),
                    message,
                },
            ) => {
                if let Some(bytes) = self.bytes(side, message)?
                    && let Some((asker, outbound_id)) = self.requests.remove(&number)
                {
                    self.queue
                        .push_back((asker, Event::Answered { outbound_id, bytes }));
                }
            }
            (
                Side::Person,
                Effect::Dial {
                    outbound_id,
                    addresses,
                },
            ) => self.dial(outbound_id, addresses),
            (Side::Person, effect) | (_, effect @ Effect::Reply { .. }) => {
                self.step.effects.push(effect)
            }
            (Side::Agent(_), Effect::Dial { outbound_id, .. }) => self
                .queue
                .push_back((side, Event::DialFailed { outbound_id })),
            (Side::Agent(id), Effect::ReplaceVault) => {
                self.save_vault(id);
                self.queue.push_back((side, Event::VaultReplaced));
            }
            // Nothing of an assistant reaches the network or the person's watchers.
            (Side::Agent(_), _) => {}
        }
        Ok(())
    }

    fn bytes(&mut self, side: Side, message: Message) -> StoreResult<Option<Vec<u8>>> {
        self.with(side, |engine, now, rng, view| {
            engine.message_bytes(message, now, rng, view)
        })
    }

    fn dial(&mut self, outbound_id: OutboundId, addresses: Vec<String>) {
        let Some((&id, _)) = self
            .host
            .holders
            .iter()
            .find(|(_, holder)| addresses == [address(holder.space)])
        else {
            return self.step.effects.push(Effect::Dial {
                outbound_id,
                addresses,
            });
        };

        self.cut(id);
        let link = Link(self.host.number());
        self.host.holder(id).link = Some(link);
        self.queue.push_back((
            Side::Agent(id),
            Event::LinkUp {
                link,
                outbound_id: None,
            },
        ));

        self.queue.push_back((
            Side::Person,
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            },
        ));
    }

    fn cut(&mut self, id: AgentId) {
        if let Some(link) = self.host.holder(id).link.take() {
            self.queue.extend(
                [Side::Agent(id), Side::Person].map(|side| (side, Event::LinkDown { link })),
            );
        }
    }

    fn save_vault(&mut self, id: AgentId) {
        let vault = VaultRow(self.host.holder(id).engine.vault_bytes(self.rng).to_vec());
        let command = Change::Vault(id, vault).erase();
        self.queue.push_back((
            Side::Person,
            Event::Command {
                ticket: IGNORED,
                command,
            },
        ));
    }
}

/// The address that an assistant claims to listen on. No such host can exist (RFC 6761).
fn address(space: [u8; 16]) -> String {
    format!("/dns/{:032x}.invalid/tcp/1", u128::from_be_bytes(space))
}

fn within(space: [u8; 16], key: &[u8]) -> Vec<u8> {
    [&[Table::AgentRows.byte()][..], &space, key].concat()
}

/// The store as one assistant's engine sees it.
struct Space<'a> {
    all: Overlay<'a>,
    space: [u8; 16],
}

impl View for Space<'_> {
    fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
        self.all.get(&within(self.space, key))
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>> {
        let after = after.map(|key| within(self.space, key));
        let rows = self
            .all
            .scan(&within(self.space, prefix), after.as_deref(), limit)?;
        Ok(rows
            .into_iter()
            .map(|(key, value)| (key[1 + self.space.len()..].to_vec(), value))
            .collect())
    }
}
