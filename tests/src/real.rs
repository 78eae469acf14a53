//! Fault injection into the real binary: kills, power cuts, bad disks, damage, clocks, hostile
//! peers and bad networks.
//!
//! A [`process::Node`] is the real program in its own home, driven only through its control socket
//! by [`api::Api`]. An [`oracle::Oracle`] records what it acknowledges, and so knows after any
//! fault what must exist, what may exist, and what must never come back. Each other module runs one
//! family of faults in a short or a long form, and returns its [`Findings`]. No findings is a pass,
//! unless the family was noted as [`LeftOut`].

pub mod api;
pub mod clock;
pub mod company;
pub mod cpu_affinity;
pub mod damage;
pub mod disk;
pub mod disk_flood;
pub mod hint_flood;
pub mod hostile;
pub mod kill;
pub mod network;
pub mod oracle;
pub mod pairing;
pub mod pairing_race;
pub mod power_cut;
pub mod process;
pub mod raw_peer;
pub mod relay;
pub mod rng;
pub mod workload;

use std::{
    path::PathBuf,
    sync::{Arc, Mutex, PoisonError},
};

/// The storage engines that all families run on.
pub const ENGINES: [&str; 2] = ["sled", "redb"];

/// How much is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// In every check of a change, on two cores.
    Short,
    /// Overnight.
    Soak,
}

impl Form {
    /// The number for this form.
    #[must_use]
    pub const fn pick(self, short: usize, soak: usize) -> usize {
        match self {
            Self::Short => short,
            Self::Soak => soak,
        }
    }
}

/// How faults are run.
#[derive(Clone, Debug)]
pub struct Plan {
    pub form: Form,
    pub seed: u64,
    /// The binary.
    pub exe: PathBuf,
    /// Where homes are made, and kept if something was found.
    pub dir: PathBuf,
    pub engines: Vec<String>,
    /// In place of the form's own number of rounds.
    pub rounds: Option<usize>,
    /// In place of the form's own number of customers in `company`.
    pub customers: Option<usize>,
    /// Their binary, if it is another than the company's.
    pub customers_exe: Option<PathBuf>,
    /// The binary from which `update` begins.
    pub older_exe: Option<PathBuf>,
    /// The one attack of `hostile` to make, instead of all.
    pub attack: Option<String>,
    /// What could not be done here, and why.
    pub left_out: LeftOut,
}

/// What could not be run here, which does not count as a pass.
#[derive(Clone, Debug, Default)]
pub struct LeftOut(Arc<Mutex<Vec<(Extent, String)>>>);

/// How much of a family could not be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    Whole,
    Part,
}

impl LeftOut {
    /// Notes what could not be done, and why.
    pub fn note(&self, extent: Extent, why: impl Into<String>) {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push((extent, why.into()));
    }

    /// What was noted since the last look.
    #[must_use]
    pub fn take(&self) -> Vec<(Extent, String)> {
        std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Plan {
    /// The number of rounds.
    #[must_use]
    pub fn rounds(&self, short: usize, soak: usize) -> usize {
        self.rounds.unwrap_or(self.form.pick(short, soak))
    }

    /// The engines of a family that takes one of them in its short form, and all in its long one.
    #[must_use]
    pub fn engines_of_its_form(&self) -> &[String] {
        &self.engines[..self
            .form
            .pick(1.min(self.engines.len()), self.engines.len())]
    }
}

/// What went wrong, a sentence each.
pub type Findings = Vec<String>;

/// Whether this process may mount, make namespaces and trace others.
#[must_use]
pub fn is_root() -> bool {
    std::fs::metadata("/proc/self")
        .is_ok_and(|metadata| std::os::unix::fs::MetadataExt::uid(&metadata) == 0)
}

/// Whether a program is installed.
#[must_use]
pub fn has_program(name: &str) -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path)
        .chain(["/usr/sbin".into(), "/sbin".into()])
        .any(|dir| dir.join(name).is_file())
}
