//! [`Interface`], the one value by which a module adds its screens, commands and sentences.
//!
//! A module's logic is a value of its own, `allod_handlers::server::Logic`. An interface reaches it
//! only through the operations of the control API.

#[cfg(not(target_arch = "wasm32"))]
use allod_cli::Commands;
use allod_messages::Catalogue;
use allod_page::framework::Screens;
#[cfg(not(target_arch = "wasm32"))]
use allod_platform::sandbox::Job;

/// A module's interface. It names what it has, and takes the rest from [`Interface::NONE`].
pub struct Interface {
    pub screens: &'static dyn Screens,
    #[cfg(not(target_arch = "wasm32"))]
    pub commands: &'static [Commands],
    /// The sentences of its screens and commands.
    pub catalogues: &'static [Catalogue],
    /// Its readers of untrusted files, which the program runs in a sandbox.
    #[cfg(not(target_arch = "wasm32"))]
    pub jobs: &'static [&'static Job],
}

impl Interface {
    /// The interface that adds nothing.
    pub const NONE: Self = Self {
        screens: &NoScreens,
        #[cfg(not(target_arch = "wasm32"))]
        commands: &[],
        catalogues: &[],
        #[cfg(not(target_arch = "wasm32"))]
        jobs: &[],
    };
}

struct NoScreens;

impl Screens for NoScreens {}
