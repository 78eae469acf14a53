//! A scripted engine for tests. The program's tests include this file too.

#![allow(dead_code, reason = "each of the two crates uses a part")]

use std::{
    sync::{Arc, Mutex, OnceLock},
    time::Duration,
};

use allod_crypto::{Protection, Vault};
use allod_daemon::{
    MakeOpener,
    engine::{Machine, Opener},
};
use allod_platform::rng;
use allod_protocol::{
    engine::Step,
    model::{
        id::{OutboundId, RelationshipId},
        refusal::Refusal,
        time::{Now, Timestamp},
    },
    operations::view,
    step::{
        command::{
            self, AnyCommand, AnyOutput, Command, EventKind, Listing, NodeKind, PeerState,
            PeerView, StatusView, Ticket, VerifiedView, WatchEvent, WrittenField,
        },
        edit::Edit,
        effect::{Effect, Message},
        event::Event,
        store::{StoreFault, View},
        tx::RecordChange,
    },
};
use rand_core::CryptoRng;

/// The instructions for a [`Puppet`], and the events that it saw.
#[derive(Default)]
pub struct Script {
    pub events: Mutex<Vec<String>>,
    pub wake_at: Mutex<Option<Timestamp>>,
    /// How many bytes each `Set` writes. If it is not zero, the closing step writes as many.
    pub write_bytes: Mutex<usize>,
    /// The fault that the closing step returns.
    pub closing: Mutex<Option<StoreFault>>,
    /// The gap that `Verify` reports.
    pub gap: Mutex<Option<&'static str>>,
    /// The paired peers.
    pub peers: Mutex<Vec<PeerView>>,
    /// Answers the edits of a module.
    pub answer_edit: OnceLock<fn(&dyn Edit) -> AnyOutput>,
}

impl Script {
    /// Takes the events that were seen since the last call.
    pub fn seen(&self) -> Vec<String> {
        std::mem::take(&mut self.events.lock().unwrap())
    }
}

/// Plays the engine: `Set` writes a row a field and tells watchers, a few others answer, the rest
/// return `()`.
pub struct Puppet {
    script: Arc<Script>,
    vault: Vault,
    writes: u64,
    waiting: Vec<Ticket>,
}

/// The key of the row that holds the number of the latest `Set`.
pub const LATEST: &[u8] = b"latest";

/// The key of the puppet's write with this number.
pub fn row_key(number: u64) -> Vec<u8> {
    [b"w".as_slice(), &number.to_be_bytes()].concat()
}

impl Puppet {
    pub fn new(script: Arc<Script>, vault: Vault) -> Self {
        Self {
            script,
            vault,
            writes: 0,
            waiting: Vec::new(),
        }
    }

    fn command(&mut self, ticket: Ticket, command: AnyCommand, now: Now, step: &mut Step) {
        let outcome = match command {
            AnyCommand::Set { items, .. } => {
                let mut written = Vec::new();
                for item in items {
                    self.writes += 1;
                    let bytes = vec![7; *self.script.write_bytes.lock().unwrap()];
                    step.writes.put(row_key(self.writes), bytes);
                    step.writes
                        .put(LATEST.to_vec(), self.writes.to_be_bytes().to_vec());
                    step.effects.push(Effect::Notify(WatchEvent {
                        record: Some(item.path.record.clone()),
                        fields: vec![item.path.field.clone()],
                        ..WatchEvent::new(EventKind::RecordChanged, now.wall)
                    }));

                    step.changed
                        .push(RecordChange::Record(item.path.record.clone()));
                    written.push(WrittenField {
                        path: item.path,
                        version: self.writes,
                        unchanged: false,
                        made_record: false,
                    });
                }
                Ok(command::Set::box_output(written))
            }
            AnyCommand::Status { .. } => Ok(command::Status::box_output(StatusView {
                name: "alice".to_owned(),
                kind: NodeKind::Person,
                peers_paired: self.script.peers.lock().unwrap().len() as u64,
                peers_back: 0,
                peers_away: 0,
                peers_online: 0,
                records: self.writes,
                fields: self.writes,
                grants_given: 0,
                grants_held: 0,
                due: 0,
                older_than: Vec::new(),
                addresses: Vec::new(),
            })),
            AnyCommand::Edit { 0: edit, .. } => {
                let answer = self.script.answer_edit.get().expect("the test says how");
                Ok(answer(&*edit))
            }
            AnyCommand::Task { 0: task, .. }
                if (&*task as &dyn std::any::Any).is::<view::Verify>() =>
            {
                let gaps: Vec<_> = self
                    .script
                    .gap
                    .lock()
                    .unwrap()
                    .iter()
                    .map(|gap| (*gap, Vec::new()))
                    .collect();
                Ok(view::Verify::box_output(VerifiedView {
                    ok: gaps.is_empty(),
                    entries: 0,
                    gaps,
                    heads: Vec::new(),
                }))
            }
            AnyCommand::Get { .. } => Ok(command::Get::box_output(Vec::new())),
            AnyCommand::Peers { .. } => Ok(command::Peers::box_output(
                self.script.peers.lock().unwrap().clone(),
            )),
            AnyCommand::List { .. } => Ok(command::List::box_output(Listing {
                items: Vec::new(),
                next: None,
            })),
            AnyCommand::Peer { name, .. } => Err(Refusal::NoPeer {
                name: name.to_string(),
                nearest: String::new(),
            }),
            AnyCommand::Sync { .. } => {
                step.effects.push(Effect::Dial {
                    outbound_id: OutboundId(5),
                    private: allod_protocol::model::local_network::PrivateAddresses::Any,
                    addresses: vec!["/ip4/192.0.2.1/tcp/1".to_owned()],
                });
                Ok(command::Sync::box_output(Vec::new()))
            }
            AnyCommand::Remove { .. } => {
                self.vault
                    .begin_rotation(1, &mut rng())
                    .expect("one rotation a test");
                step.effects.push(Effect::ReplaceVault);
                Ok(command::Remove::box_output(1))
            }
            AnyCommand::AwaitPairing { .. } => {
                self.waiting.push(ticket);
                return;
            }
            AnyCommand::CancelInvitations { .. } => panic!("a step that fails"),
            _ => Ok(command::Rename::box_output(())),
        };
        step.effects.push(Effect::Reply {
            ticket,
            outcome: outcome.map(|output| (output, Vec::new())),
        });
    }
}

impl Machine for Puppet {
    fn handle(
        &mut self,
        event: Event,
        now: Now,
        _rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Step, StoreFault> {
        let mut step = Step::default();
        // Earlier writes must be visible, including those of the same batch.
        if self.writes > 0 {
            assert!(
                view.get(&row_key(self.writes))?.is_some(),
                "a write is not seen by the next step"
            );
        }

        let seen = match &event {
            Event::Command { command, .. } => {
                let name = format!("{command:?}");
                name.split([' ', '{', '(']).next().unwrap().to_owned()
            }
            other => format!("{other:?}"),
        };
        self.script.events.lock().unwrap().push(seen);
        match event {
            Event::Command { ticket, command } => self.command(ticket, command, now, &mut step),
            Event::Closing => {
                if let Some(fault) = self.script.closing.lock().unwrap().take() {
                    return Err(fault);
                }
                let bytes = *self.script.write_bytes.lock().unwrap();
                if bytes > 0 {
                    self.writes += 1;
                    step.writes.put(row_key(self.writes), vec![7; bytes]);
                }
            }
            Event::Tick => *self.script.wake_at.lock().unwrap() = None,
            Event::Request {
                exchange, bytes, ..
            } => {
                self.writes += 1;
                step.writes.put(row_key(self.writes), bytes);
                step.effects.push(Effect::Answer {
                    exchange,
                    message: Message::Bytes(row_key(self.writes)),
                });
            }
            _ => {}
        }
        Ok(step)
    }

    /// Returns the row that the message names, which must be committed by now.
    fn message_bytes(
        &mut self,
        message: Message,
        _now: Now,
        _rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Option<Vec<u8>>, StoreFault> {
        match message {
            Message::Bytes(key) => Ok(view.get(&key)?),
            _ => Ok(None),
        }
    }

    fn wake_in(&self, now: Now) -> Option<Duration> {
        self.script
            .wake_at
            .lock()
            .unwrap()
            .map(|at| at.since(now.wall))
    }

    fn vault(&mut self) -> &mut Vault {
        &mut self.vault
    }
}

/// A connected peer.
pub fn peer(name: &str, state: PeerState) -> PeerView {
    PeerView {
        is_device: false,
        id: RelationshipId::from_bytes([7; 16]),
        peer: name.to_owned(),
        kind: None,
        announced_name: name.to_owned(),
        account: None,
        customer: None,
        self_named: false,
        shown_number: None,
        by_code: false,
        words: Vec::new(),
        number: Some(4821),
        receipt_words: Vec::new(),
        domain: None,
        restore_check: None,
        since: Timestamp::from_millis(0),
        online: true,
        via: Some(allod_protocol::step::command::Via::Direct),
        relays: Vec::new(),
        other_relays: Vec::new(),
        last_seen: None,
        lease_until: None,
        their_sequence: 0,
        our_sequence: 0,
        queued: 0,
        due: 0,
        state,
        suspended: state == PeerState::Restored,
        is_away: false,
        knows_newer: false,
        may_hold_unlisted: false,
        all_revoked_at: None,
        lost_mailbox_at: None,
        needs_letters: false,
        doubts: Vec::new(),
        addresses: Vec::new(),
        announced_addresses: Vec::new(),
        last_problem: None,
        next_visit: None,
        concerns: Vec::new(),
        undelivered_revocations: None,
    }
}

/// Opens a puppet.
pub fn opener(script: &Arc<Script>) -> Opener {
    make_opener(script)(Vault::create(Protection::None, &mut rng()).0)
}

/// Makes openers of puppets.
pub fn make_opener(script: &Arc<Script>) -> MakeOpener {
    let script = Arc::clone(script);
    Arc::new(move |vault| {
        let script = Arc::clone(&script);
        Box::new(move |_, _, _| {
            let machine: Box<dyn Machine> = Box::new(Puppet::new(script, vault));
            Ok((machine, Step::default()))
        })
    })
}
