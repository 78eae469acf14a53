//! The protocol's engine as the daemon's thread runs it.

use std::{sync::Arc, time::Duration};

use allod_crypto::Vault;
use allod_protocol::{
    effect::Message,
    engine::{self, Step},
    event::Event,
    host::Host,
    store::{StoreFault, View},
    time::Now,
};
use rand_core::CryptoRng;

use crate::config::Settings;

/// What the thread runs: the engine, or in tests something that plays its part.
pub trait Machine: Send {
    /// One event, and what follows from it.
    ///
    /// # Errors
    /// [`StoreFault`]: the process says so and stops.
    fn handle(&mut self, event: Event, now: Now, rng: &mut dyn CryptoRng, view: &dyn View) -> Result<Step, StoreFault>;

    /// The bytes of a message as they leave, after all that it depends on is durable; `None` if there is nothing left to say.
    ///
    /// # Errors
    /// [`StoreFault`]: the process says so and stops.
    fn message_bytes(
        &mut self,
        message: Message,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> Result<Option<Vec<u8>>, StoreFault>;

    /// How long it can sleep if nothing comes in.
    fn wake_in(&self, now: Now) -> Option<Duration>;

    /// Its keys, to be written to the vault's file and to change how that opens.
    fn vault(&mut self) -> &mut Vault;
}

/// Makes a machine over the store, with keys that it brings along.
pub type Opener =
    Box<dyn FnOnce(&dyn View, Now, &mut dyn CryptoRng) -> Result<(Box<dyn Machine>, Step), StoreFault> + Send>;

/// Makes an engine's opener of an open vault.
pub type MakeOpener = Arc<dyn Fn(Vault) -> Opener + Send + Sync>;

impl Machine for Host {
    fn handle(&mut self, event: Event, now: Now, rng: &mut dyn CryptoRng, view: &dyn View) -> Result<Step, StoreFault> {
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

/// Makes openers of engines for a home with these settings.
#[must_use]
pub fn make_opener(settings: &Settings) -> MakeOpener {
    let settings =
        engine::Settings { name: settings.name.clone(), kind: settings.kind.into_kind(), carrier: settings.carries() };
    Arc::new(move |vault| {
        let settings = settings.clone();
        Box::new(move |view, now, rng| {
            let (engine, step) = Host::open(view, vault, settings, now, rng)?;
            let machine: Box<dyn Machine> = Box::new(engine);
            Ok((machine, step))
        })
    })
}
