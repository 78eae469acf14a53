//! Makes a home of one that has moved from another device, and erases one that has moved away.
//!
//! A home that came through a relay has the file `arriving` until the relay has taken its mark,
//! and does not run before. Unlike an unfinished home, it is deleted by no other command, since it
//! may be the only copy. A home that came as a file was sealed to the folder's `move-key`, which
//! is deleted once it has served.

use std::{
    fs, io,
    io::Read,
    path::{Path, PathBuf},
};

use allod_crypto::XWingSecret;
use allod_platform::{
    file::display_path,
    home::{self, Home, WithPath, replace_file, sync_directory},
    rng,
};
use allod_protocol::{
    model::refusal::Code,
    operations::relocation::{MoveCode, MoveKey},
};
use allod_runtime::{
    computer::{COMPUTER, blocking},
    failure::{Failure, NodeRefusal},
    relocation::{
        arrival::{self, Arrival, NewHome},
        copy::{CarriedSettings, FetchedCopy, OpenCopy},
    },
    system::BoxFuture,
};
use allod_store::EngineName;
use zeroize::Zeroizing;

use crate::{
    backup,
    clock::{self, Clock},
    config::Settings,
    disk_reserve,
    init::{self, ARRIVING, MOVE_KEY, MOVED, PROXY_FILE, Unfinished},
    passphrase, restore, vault_file,
};

/// What a node keeps in its home beside the files of a new one. The owner's own files stay.
const FILES_OF_A_RUNNING_NODE: [&str; 11] = [
    disk_reserve::FILE,
    disk_reserve::SPARE_FOLDER,
    crate::revocation_mark::FILE,
    "outside.toml",
    "page.toml",
    "ports.toml",
    "public-companies-cnil.json",
    "public-companies.json",
    "staff.json",
    "staff.pem",
    "tables.toml",
];

/// A folder into which a home moves.
#[derive(Clone)]
pub struct Destination {
    dir: PathBuf,
    passphrase: Option<Zeroizing<String>>,
}

impl Destination {
    /// With no `passphrase`, anybody who can read the vault file can open it.
    ///
    /// # Errors
    /// If the passphrase is rejected, or the clock is before 1970.
    pub fn new(dir: PathBuf, passphrase: Option<Zeroizing<String>>) -> Result<Self, Failure> {
        clock::require_after_1970()?;
        Ok(Self {
            dir,
            passphrase: passphrase.map(passphrase::validate).transpose()?,
        })
    }

    /// Fetches the home that waits under this code. It can run afterwards. If an earlier call has
    /// stored the same copy, that keeps the passphrase which it got then.
    ///
    /// # Errors
    /// If the folder is taken or can't be written, or as [`arrival::receive`].
    pub async fn receive(&self, code: &MoveCode) -> Result<(), Failure> {
        require_available(&self.dir)?;
        arrival::receive(COMPUTER, code, load_arrival(&self.dir)?, self).await?;
        let_run(&self.dir)
    }

    /// Reads a file that was sealed to this folder's key. The home can run afterwards. It blocks,
    /// and after a failure the folder has its key as before.
    ///
    /// # Errors
    /// If the folder is taken, has no key or can't be written, or the file does not open.
    pub fn read_file(&self, file: impl Read) -> Result<(), Failure> {
        init::require_available(&self.dir)?;
        let secret = load_secret(&self.dir)?.ok_or(NodeRefusal::RelocationOtherKey {})?;
        let copy = OpenCopy::from_file(file, secret)?;

        self.write_home(Unfinished::begin(&self.dir)?, copy, None)?;
        let_run(&self.dir)
    }

    /// Writes the whole home, with the bytes of its arrival if it has to wait for a relay.
    fn write_home(
        &self,
        unfinished: Unfinished,
        mut copy: OpenCopy<impl Read>,
        arrival: Option<&[u8]>,
    ) -> Result<(), Failure> {
        let dir = &self.dir;
        let mut write = || {
            let named = copy.settings.store_engine.as_deref();
            let engine = [EngineName::Sled, EngineName::Redb]
                .into_iter()
                .find(|engine| named == Some(engine.as_str()));
            let mut store = restore::create_store(dir, &copy.about, engine.unwrap_or_default())?;
            copy.store_into(&mut *store, Clock::start().now(), &mut rng())?;
            drop(store);

            restore::write_vault(dir, &mut copy.vault, self.passphrase.as_ref())?;
            // The old home saves no more backups, so this one takes over its folder.
            if let Some(mark) = &copy.settings.backup_mark {
                replace_file(&dir.join(backup::MARK_FILE), mark).with_path(dir)?;
            }
            if let Some(proxy) = &copy.settings.socks_proxy {
                replace_file(&dir.join(PROXY_FILE), proxy.as_bytes()).with_path(dir)?;
            }
            if let Some(arrival) = arrival {
                replace_file(&dir.join(ARRIVING), arrival).with_path(dir)?;
            }
            Ok(())
        };

        match write() {
            Ok(()) => unfinished.finish(),
            Err(failure) => {
                unfinished.discard();
                Err(failure)
            }
        }
    }
}

impl NewHome for Destination {
    fn stage<'a>(
        &'a self,
        copy: FetchedCopy,
        arrival: &'a Arrival,
        replaced: Option<&'a Arrival>,
    ) -> BoxFuture<'a, Result<(), Failure>> {
        let destination = self.clone();
        let arrival = arrival.to_bytes();
        let replaced = replaced.map(Arrival::to_bytes);

        Box::pin(blocking(move || {
            let dir = &destination.dir;
            if let Some(replaced) = replaced {
                let home = Home::open(dir)?;
                // Another process may have let the staged home run since.
                if read_if_found(dir, ARRIVING)?.is_some_and(|found| *found == replaced) {
                    Unfinished::mark(&home).with_path(dir)?;
                }
            }
            destination.write_home(Unfinished::begin(dir)?, copy, Some(&arrival))
        }))
    }
}

/// Reads what the copy of this home carries beside its rows. The `socks_proxy` is the one in use,
/// since saving it may have failed.
///
/// # Errors
/// If one of the home's files can't be read.
pub fn carried_settings(
    dir: &Path,
    socks_proxy: Option<String>,
) -> Result<CarriedSettings, Failure> {
    Ok(CarriedSettings {
        store_engine: Some(Settings::load(dir)?.store.engine.as_str().to_owned()),
        backup_mark: read_if_found(dir, backup::MARK_FILE)?.map(|mark| mark.to_vec()),
        socks_proxy,
    })
}

/// Checks that a home can move into this folder by a code: it is free, or holds a staged one.
///
/// # Errors
/// As [`init::require_available`].
pub fn require_available(dir: &Path) -> Result<(), Failure> {
    if is_staged(dir) {
        return Ok(());
    }
    init::require_available(dir)
}

/// Whether the folder holds a whole home that waits for its relay's answer.
#[must_use]
pub fn is_staged(dir: &Path) -> bool {
    dir.join(ARRIVING).exists() && !init::is_unfinished(dir)
}

/// Returns the key to which a file for this empty folder is sealed. The first call makes it.
///
/// # Errors
/// If the folder is taken or can't be written.
pub fn offer_key(dir: &Path) -> Result<MoveKey, Failure> {
    let unfinished = Unfinished::begin(dir)?;
    let secret = match load_secret(dir)? {
        Some(secret) => secret,
        None => {
            let secret = XWingSecret::generate(&mut rng());
            replace_file(&dir.join(MOVE_KEY), secret.to_bytes().as_slice()).with_path(dir)?;
            secret
        }
    };
    unfinished.finish()?;
    Ok(MoveKey::of(&secret))
}

/// Finishes what a move has left undone in a home that is about to run. The caller has locked it.
///
/// # Errors
/// As [`Arrival::confirm`] if the home is staged. It must not run then.
pub async fn finish_arrival(home: &Home) -> Result<(), Failure> {
    let dir = home.dir();
    match load_arrival(dir)? {
        Some(arrival) => match arrival.confirm(COMPUTER).await {
            Err(failure) if failure.code == Code::Unreachable => {
                return Err(NodeRefusal::RelocationStaged {}.into());
            }
            outcome => outcome?,
        },
        None if dir.join(MOVE_KEY).exists() => {}
        None => return Ok(()),
    }
    let_run(dir)
}

/// Lets a staged home run although its relay can't confirm the move, because its owner says that
/// the old device runs no more.
///
/// # Errors
/// As [`Arrival::settle_by_force`], or if the folder can't be written.
pub async fn force_arrival(dir: &Path) -> Result<(), Failure> {
    if let Some(arrival) = load_arrival(dir)? {
        arrival.settle_by_force(COMPUTER).await?;
    }
    let_run(dir)
}

/// Deletes a staged home whose move was cancelled, or won by another device.
///
/// # Errors
/// `NodeRefusal::RelocationNotLost` unless the relay shows one of those two marks, since the old home
/// may have erased itself otherwise. Or if the folder can't be written.
pub async fn discard_staged(dir: &Path) -> Result<(), Failure> {
    let home = Home::open(dir)?;
    let Some(arrival) = load_arrival(dir)? else {
        return Ok(());
    };
    let losses = [
        NodeRefusal::RelocationUsed {},
        NodeRefusal::RelocationCancelled {},
    ]
    .map(Failure::from);
    let outcome = arrival.confirm(COMPUTER).await;
    if !outcome.is_err_and(|failure| losses.contains(&failure)) {
        return Err(NodeRefusal::RelocationNotLost {}.into());
    }

    Unfinished::mark(&home).with_path(dir)?;
    Ok(init::delete_unfinished(dir).with_path(dir)?)
}

/// Removes the files that keep a home that has arrived from running.
fn let_run(dir: &Path) -> Result<(), Failure> {
    for name in [ARRIVING, MOVE_KEY] {
        home::remove(&dir.join(name)).with_path(dir)?;
    }
    Ok(sync_directory(dir).with_path(dir)?)
}

/// Erases a home that has moved away, and leaves a note that says so. Its store must be closed.
///
/// # Errors
/// If a file can't be removed. [`refuse_if_moved`] then goes on at the next start.
pub fn erase(home: &Home) -> Result<(), Failure> {
    let dir = home.dir();
    let erase = || -> io::Result<()> {
        // The reserve makes room for the two markers.
        home::remove(&dir.join(disk_reserve::FILE))?;
        replace_file(&dir.join(MOVED), b"")?;
        Unfinished::mark(home)?;

        // Without the vault, nothing else can be read.
        home::remove(&dir.join(vault_file::FILE))?;
        for name in FILES_OF_A_RUNNING_NODE {
            home::remove(&dir.join(name))?;
        }
        init::delete_unfinished(dir)
    };
    Ok(erase().with_path(dir)?)
}

/// Refuses to run a home that has moved away, and finishes erasing it if that was interrupted.
///
/// # Errors
/// `NodeRefusal::HomeRelocated`, or as [`erase`].
pub fn refuse_if_moved(dir: &Path) -> Result<(), Failure> {
    if !init::has_moved_away(dir) {
        return Ok(());
    }
    if init::is_unfinished(dir) {
        erase(&Home::open(dir)?)?;
    }
    Err(NodeRefusal::HomeRelocated {
        home: display_path(dir),
    }
    .into())
}

fn load_arrival(dir: &Path) -> Result<Option<Arrival>, Failure> {
    if !is_staged(dir) {
        return Ok(None);
    }
    let Some(bytes) = read_if_found(dir, ARRIVING)? else {
        return Ok(None);
    };
    let arrival = Arrival::from_bytes(&bytes).map_err(|_| NodeRefusal::RelocationDamaged {})?;
    Ok(Some(arrival))
}

fn load_secret(dir: &Path) -> Result<Option<XWingSecret>, Failure> {
    let bytes = read_if_found(dir, MOVE_KEY)?;
    Ok(bytes.and_then(|bytes| Some(XWingSecret::from_bytes(bytes.as_slice().try_into().ok()?))))
}

fn read_if_found(dir: &Path, name: &str) -> Result<Option<Zeroizing<Vec<u8>>>, Failure> {
    let path = dir.join(name);
    Ok(home::if_found(fs::read(&path))
        .with_path(&path)?
        .map(Zeroizing::new))
}
