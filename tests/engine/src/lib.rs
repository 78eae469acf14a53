//! An engine on a store in memory, for the tests of the crates that add commands to it. Its peers
//! are paired, and never online.

#[path = "../../../protocol/src/engine/fixtures/store.rs"]
mod store;

use std::time::Duration;

use allod_crypto::Vault;
use allod_protocol::{
    engine::{Engine, Settings, Step},
    model::{refusal::Refusal, time::Now},
    peer::relationship::Side,
    step::{
        command::{Command, EventKind, NodeKind, PeerState, Ticket, downcast},
        effect::Effect,
        event::Event,
        tx::Tx,
    },
};

use self::store::{Memory, TestRng, now, relationship, vault};

/// Our node.
pub struct Ours {
    pub memory: Memory,
    /// The time that has passed since the test began.
    pub late: Duration,
    /// The watch events, each with its peer.
    pub happened: Vec<(EventKind, String)>,
    engine: Engine,
    rng: TestRng,
}

impl Ours {
    /// Creates a node of this kind, with peers of these names.
    pub fn new(kind: NodeKind, peers: &[&str]) -> Self {
        let mut rng = TestRng::default();
        let mut memory = Memory::default();
        let vault = vault(&mut rng);
        for name in peers {
            let mut tx = Tx::new(&memory, &vault, &mut rng, now());
            relationship(&mut tx, Side::Inviter, name, PeerState::Paired);
            let (batch, _) = tx.finish();
            memory.apply(&batch);
        }

        let settings = Settings::new("ours", kind);
        let (engine, step) = Engine::open(&memory, vault, settings, now(), &mut rng).unwrap();
        memory.apply(&step.writes);
        Self {
            memory,
            late: Duration::ZERO,
            happened: Vec::new(),
            engine,
            rng,
        }
    }

    /// Restarts our node, which loses what it had only in memory.
    pub fn starts_again_as(&mut self, kind: NodeKind) {
        let vault = self.vault();
        let now = self.now();
        let settings = Settings::new("ours", kind);
        let (engine, step) =
            Engine::open(&self.memory, vault, settings, now, &mut self.rng).unwrap();
        self.memory.apply(&step.writes);
        self.engine = engine;
    }

    /// Handles one event.
    pub fn takes(&mut self, event: Event) -> Step {
        let now = self.now();
        let handled = self.engine.handle(event, now, &mut self.rng, &self.memory);
        let step = handled.expect("the store does not fail");
        self.memory.apply(&step.writes);
        for effect in &step.effects {
            if let Effect::Notify(notice) = effect {
                self.happened
                    .push((notice.event, notice.peer.clone().unwrap_or_default()));
            }
        }
        step
    }

    /// Runs a command. Its output is `None` while the answer waits for a peer.
    pub fn does<C: Command>(&mut self, command: C) -> Result<Option<C::Output>, Refusal> {
        let step = self.takes(Event::Command {
            ticket: Ticket(1),
            command: command.into_any(),
        });
        let outcome = step.effects.into_iter().find_map(|effect| match effect {
            Effect::Reply { outcome, .. } => Some(outcome),
            _ => None,
        });
        Ok(outcome
            .transpose()?
            .and_then(downcast)
            .map(|(output, _)| output))
    }

    /// Reads our store.
    pub fn sees<T>(&mut self, look: impl FnOnce(&mut Tx<'_>) -> T) -> T {
        let vault = self.vault();
        let now = self.now();
        look(&mut Tx::new(
            &self.memory,
            &vault,
            &mut TestRng::default(),
            now,
        ))
    }

    fn now(&self) -> Now {
        Now {
            wall: now().wall.after(self.late),
            running: now().running + self.late,
        }
    }

    fn vault(&mut self) -> Vault {
        let file = self.engine.vault_bytes(&mut self.rng);
        Vault::read(&file).unwrap().unlock_unprotected().unwrap()
    }
}
