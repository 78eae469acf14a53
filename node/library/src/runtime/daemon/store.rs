//! Opens a node's store and its vault, in the home or in PostgreSQL.

use std::{path::Path, sync::Arc};

use allod_crypto::{ProtectionKind, Vault};
use allod_daemon::node::blocking_with_keys;
use allod_data_folder::{
    config::{PostgresSettings, Settings},
    disk_reserve::DiskReserve,
    init,
    passphrase::PassphraseSources,
    vault_file::{VaultFile, VaultSecret},
};
use allod_platform::{
    file::display_path,
    home::{Pinned, WithPath},
    rng,
};
use allod_protocol::step::store::{Store, StoreFault};
use allod_runtime::{
    disk_space::{DiskSpace, DiskWatch},
    failure::{Failure, NodeRefusal},
    gate::{Gate, fingerprint},
};
use allod_store::postgres::{PostgresStore, Shard};
use zeroize::Zeroizing;

/// A start writes sled's snapshot, which is smaller than the store's size divided by this.
const SNAPSHOT_SHARE: u64 = 64;

/// Where the passphrase for a start comes from.
pub enum Passphrase {
    /// The program `allod` looks for it in a file, in its service's credentials and at a prompt.
    Sources(PassphraseSources),
    /// Another program hands it over, or has none. That program's credentials are never read.
    Given(Option<Zeroizing<String>>),
}

impl Passphrase {
    fn is_from_file(&self) -> bool {
        matches!(self, Self::Sources(sources) if sources.has_file())
    }

    /// The key for a vault with this protection. A given passphrase that protects nothing is
    /// refused, since its caller believes that the keys are encrypted.
    fn obtain_key(self, protection: ProtectionKind, dir: &Path) -> Result<VaultSecret, Failure> {
        let is_protected = protection != ProtectionKind::None;
        match self {
            Self::Sources(sources) => sources.obtain_key(protection),
            Self::Given(Some(text)) if is_protected => Ok(VaultSecret::Passphrase(text)),
            Self::Given(Some(_)) => Err(NodeRefusal::NoPassphraseSet {}.into()),
            Self::Given(None) if is_protected => {
                let home = display_path(dir);
                Err(NodeRefusal::PassphraseNotGiven { home }.into())
            }
            Self::Given(None) => Ok(VaultSecret::None),
        }
    }
}

/// An open store, with all that depends on where it is.
pub struct Storage {
    pub store: Box<dyn Store>,
    pub store_is_new: bool,
    /// The store's data file, if it is in the home.
    pub store_file: Option<Pinned>,
    pub shard: Option<Arc<Shard>>,
    pub vault_file: Arc<VaultFile>,
    /// `None` on a locked start, and before a takeover.
    pub vault: Option<Vault>,
    pub gate: Arc<Gate>,
    pub disk_watch: DiskWatch,
    pub reserve: DiskReserve,
}

impl Storage {
    /// Opens the home's own store, and its vault unless the start is `locked`.
    pub async fn open_in_home(
        dir: &Path,
        settings: &Settings,
        passphrase: Passphrase,
        locked: bool,
    ) -> Result<Self, Failure> {
        let vault_file = Arc::new(VaultFile::for_home(dir));
        let protection = vault_file.read()?.protection();
        // A vault without a passphrase is always opened.
        let locked = locked && protection != ProtectionKind::None;
        let from_file = protection == ProtectionKind::Passphrase && passphrase.is_from_file();
        let key = if locked {
            None
        } else {
            Some(passphrase.obtain_key(protection, dir)?)
        };

        let OpenedStore {
            vault,
            store,
            store_is_new,
        } = {
            let file = Arc::clone(&vault_file);
            let settings = settings.clone();
            let dir = dir.to_owned();
            blocking_with_keys(move || open_store(&file, key.as_ref(), &settings, &dir)).await?
        };

        let vault_fingerprint = vault
            .as_ref()
            .map(|vault| fingerprint(vault).into())
            .unwrap_or_default();
        let gate = Arc::new(Gate {
            vault_fingerprint,
            is_passphrase_from_file: from_file.into(),
            ..Gate::default()
        });
        gate.reload(&*store)?;

        let store_file = allod_store::pin_data_file(settings.store.engine, &dir.join(init::STORE));
        let store_file = Some(store_file.with_path(dir)?);
        let watched_dir = dir.to_owned();
        let room = DiskWatch::new(move || DiskSpace::measure(&watched_dir));
        let reserve = DiskReserve::for_home(dir);

        Ok(Self {
            store,
            store_is_new,
            store_file,
            shard: None,
            vault_file,
            vault,
            gate,
            disk_watch: room,
            reserve,
        })
    }

    /// Connects to the database, and reads no row yet. The home's disk holds no rows, so its free
    /// space limits nothing.
    pub async fn open_in_database(
        dir: &Path,
        settings: &Settings,
        postgres: &PostgresSettings,
    ) -> Result<Self, Failure> {
        let shard = super::shard::open_shard(postgres, &settings.node, dir).await?;
        Ok(Self {
            store: Box::new(PostgresStore::new(Arc::clone(&shard))),
            store_is_new: false,
            store_file: None,
            vault_file: Arc::new(VaultFile::in_database(dir, Arc::clone(&shard))),
            shard: Some(shard),
            vault: None,
            gate: Arc::default(),
            disk_watch: DiskWatch::new(|| None),
            reserve: DiskReserve::disabled(),
        })
    }
}

/// The open store, and the vault if a key was given.
struct OpenedStore {
    vault: Option<Vault>,
    store: Box<dyn Store>,
    store_is_new: bool,
}

/// Opens the vault and the store. The vault records that a store exists, so a missing store is
/// later reported instead of recreated.
fn open_store(
    file: &VaultFile,
    key: Option<&VaultSecret>,
    settings: &Settings,
    dir: &Path,
) -> Result<OpenedStore, Failure> {
    let engine = settings.store.engine;
    let store_dir = dir.join(init::STORE);
    settings.require_matching_engine(dir)?;
    let open = |must_exist| open_using_reserve(settings, dir, must_exist);

    let Some(key) = key else {
        let store_is_new = allod_store::is_absent(engine, &store_dir);
        file.recreate_if_removed()?;
        return Ok(OpenedStore {
            vault: None,
            store: open(!store_is_new)?,
            store_is_new,
        });
    };

    let mut vault = file.unlock(key)?;
    let store = open(vault.store_created())?;
    if !vault.store_created() {
        vault.set_store_created();
        file.replace(&vault, &mut rng())?;
    }

    file.recreate_if_removed()?;
    Ok(OpenedStore {
        vault: Some(vault),
        store,
        store_is_new: false,
    })
}

/// Opens the store with space from the disk reserve. Another program may take that space first, so
/// a full disk gets three attempts.
fn open_using_reserve(
    settings: &Settings,
    dir: &Path,
    must_exist: bool,
) -> Result<Box<dyn Store>, Failure> {
    const ATTEMPTS: u32 = 3;
    let store_dir = dir.join(init::STORE);
    let if_missing = if must_exist {
        allod_store::IfMissing::Fail
    } else {
        allod_store::IfMissing::Create
    };

    for _ in 0..ATTEMPTS {
        let snapshot_bytes = allod_store::size_of_files_bytes(&store_dir) / SNAPSHOT_SHARE;
        let reserve = DiskReserve::for_home(dir);
        let _released = reserve.release(snapshot_bytes);
        let _inode = reserve.release_inode();
        match allod_store::open(settings.store.engine, &store_dir, if_missing) {
            Err(StoreFault::Full) => {}
            outcome => return outcome.map_err(start_failure),
        }
    }
    Err(start_failure(StoreFault::Full))
}

/// The failure for a fault of the store before the node is ready.
pub fn start_failure(fault: StoreFault) -> Failure {
    if fault == StoreFault::Full {
        NodeRefusal::NoRoomToStart {}.into()
    } else {
        fault.into()
    }
}
