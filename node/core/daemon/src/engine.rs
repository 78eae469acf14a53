//! The interface through which the driver runs the protocol's engine.

use std::{sync::Arc, time::Duration};

use allod_crypto::Vault;
use allod_data_folder::config::Settings;
use allod_protocol::{
    engine::{self, Step, host::Host},
    model::time::Now,
    operations::takeover::ShardPlace,
    step::{
        effect::{Effect, Message},
        event::Event,
        store::{StoreFault, View},
    },
};
use rand_core::CryptoRng;

/// The state machine that the thread runs: the engine, or a fake in tests.
pub trait Machine: Send {
    /// Handles one event. An error stops the process.
    ///
    /// # Errors
    /// If the store can't be read, or a row is damaged.
    fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Step, StoreFault>;

    /// Encodes a message once everything it depends on is durable. Returns `None` if nothing is
    /// left to send.
    ///
    /// # Errors
    /// If the store can't be read, or a row is damaged.
    fn message_bytes(
        &mut self,
        message: Message,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Option<Vec<u8>>, StoreFault>;

    /// How long the thread may sleep if no event arrives. `None` means that no work is scheduled.
    fn wake_in(&self, now: Now) -> Option<Duration>;

    /// The open vault, which the thread needs to rewrite its file and to change the passphrase.
    fn vault(&mut self) -> &mut Vault;
}

/// Opens a machine over the store. The closure owns the keys.
pub type Opener = Box<
    dyn FnOnce(&dyn View, Now, &mut dyn CryptoRng) -> Result<(Box<dyn Machine>, Step), StoreFault>
        + Send,
>;

/// Turns an open vault into an [`Opener`].
pub type MakeOpener = Arc<dyn Fn(Vault) -> Opener + Send + Sync>;

impl Machine for Host {
    fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Step, StoreFault> {
        Host::handle(self, event, now, rng, view)
    }

    fn message_bytes(
        &mut self,
        message: Message,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Option<Vec<u8>>, StoreFault> {
        self.person().message_bytes(message, now, rng, view)
    }

    fn wake_in(&self, now: Now) -> Option<Duration> {
        Host::wake_in(self, now)
    }

    fn vault(&mut self) -> &mut Vault {
        self.person().vault_mut()
    }
}

/// Returns the [`MakeOpener`] for a home with these settings. `shard` is its place in a store in
/// PostgreSQL.
#[must_use]
pub fn make_opener(settings: &Settings, shard: Option<ShardPlace>) -> MakeOpener {
    let defaults = engine::Settings::new(&settings.name, settings.kind.into_kind());
    let settings = engine::Settings {
        carrier: settings.forwards_hints(),
        shard,
        ..defaults
    };
    Arc::new(move |vault| {
        let settings = settings.clone();
        Box::new(move |view, now, rng| {
            let (engine, step) = Host::open(view, vault, settings, now, rng)?;
            let machine: Box<dyn Machine> = Box::new(engine);
            Ok((machine, step))
        })
    })
}

/// Wraps a [`MakeOpener`], so that its machines answer callers and contact nobody.
#[must_use]
pub fn isolate(make_opener: MakeOpener) -> MakeOpener {
    Arc::new(move |vault| {
        let open = make_opener(vault);
        Box::new(move |view, now, rng| {
            let (machine, step) = open(view, now, rng)?;
            let machine: Box<dyn Machine> = Box::new(Isolated(machine));
            Ok((machine, keep_local_effects(step)))
        })
    })
}

/// A machine whose effects on the outside are dropped.
struct Isolated(Box<dyn Machine>);

impl Machine for Isolated {
    fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Step, StoreFault> {
        self.0.handle(event, now, rng, view).map(keep_local_effects)
    }

    fn message_bytes(
        &mut self,
        _: Message,
        _: Now,
        _: &mut dyn CryptoRng,
        _: &dyn View,
    ) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(None)
    }

    fn wake_in(&self, now: Now) -> Option<Duration> {
        self.0.wake_in(now)
    }

    fn vault(&mut self) -> &mut Vault {
        self.0.vault()
    }
}

fn keep_local_effects(mut step: Step) -> Step {
    step.effects.retain(|effect| {
        matches!(
            effect,
            Effect::Reply { .. } | Effect::Notify(_) | Effect::ReplaceVault
        )
    });
    step
}
