//! Seals and opens the copy of a retired home (`docs/protocol/move.md` §34.2).
//!
//! A copy has the layout of a backup, under a key of the move. Unlike a backup it holds every row
//! as it is, a vault without a passphrase, and the [`CarriedSettings`].

use std::io::{self, Cursor, Read, Write};

use allod_crypto::{CryptoRng, SecretKey, Vault, XWingSecret, xwing::CIPHERTEXT_BYTES};
use allod_protocol::{
    model::{codec::Coded, time::Now},
    operations::relocation::{self, Departure, MoveCode, MoveKey, Way},
    step::{
        store::{Batch, Row, Store, View},
        tx::{StepError, Tx},
    },
};
use allod_upgrade::{Context, UpgradeError};
use serde::{Deserialize, Serialize};

use crate::{
    backup::{
        BackupMetadata, BackupWriter, ClosedBackup, OpenBackup, ReadError, RowReader, WriteError,
        scan_all_rows,
    },
    failure::{Failure, NodeRefusal},
    restore::copy_rows,
    vault,
};

const FILE_MAGIC: &[u8; 8] = b"ALLODMOV";
/// The first byte of a copy at a relay. A mark has another.
const COPY_TAG: u8 = 0;
/// The key of the row that holds the settings. It sorts first, and belongs to no table.
const SETTINGS_KEY: [u8; 1] = [0];

/// What a computer keeps outside its rows, and a move carries although no backup does.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CarriedSettings {
    /// The name of the store's engine. A phone has none.
    pub store_engine: Option<String>,
    /// The content of the file by which the home owns its folder for daily backups.
    pub backup_mark: Option<Vec<u8>>,
    /// The content of the file that names the SOCKS proxy, around which nothing may go.
    pub socks_proxy: Option<String>,
}

impl Coded for CarriedSettings {}

/// Writes the copy of a retired home, in the form that its way needs, and returns the writer.
///
/// # Errors
/// [`WriteError::Store`] if the rows can't be read, and [`WriteError::File`] if the output fails.
pub fn write<W: Write>(
    mut out: W,
    departure: &Departure,
    (about, settings): (&BackupMetadata, &CarriedSettings),
    (view, vault): (&dyn View, &Vault),
    rng: &mut dyn CryptoRng,
) -> Result<W, WriteError> {
    let key = match &departure.way {
        Way::Relay(code) => {
            out.write_all(&[COPY_TAG])?;
            out.write_all(&departure.copy.to_be_bytes())?;
            code.copy_key(departure.copy)
        }
        Way::File(recipient) => {
            let (ciphertext, key) = recipient.seal_file_key(rng);
            out.write_all(FILE_MAGIC)?;
            out.write_all(&ciphertext)?;
            key
        }
    };

    let mut open_vault = vault.duplicate();
    vault::set_passphrase(&mut open_vault, None, rng);
    let vault_file = open_vault.to_bytes(rng);

    let mut writer = BackupWriter::begin_unredacted(out, about, key, &vault_file, rng)?;
    writer.write_row(&SETTINGS_KEY, &settings.encode())?;
    for row in scan_all_rows(view) {
        let (key, value) = row?;
        writer.write_row(&key, &value)?;
    }
    Ok(writer.finish()?.0)
}

/// A copy whose vault is open, and whose rows are still to be read.
pub struct OpenCopy<R> {
    pub about: BackupMetadata,
    /// It has no passphrase.
    pub vault: Vault,
    pub settings: CarriedSettings,
    /// The first row of an older program's copy, which has no settings.
    first_row: Option<Row>,
    rows: RowReader<R>,
}

/// A copy that came from a relay.
pub type FetchedCopy = OpenCopy<Cursor<Vec<u8>>>;

impl FetchedCopy {
    /// Opens what a relay keeps for this code. Returns the copy's number too.
    ///
    /// # Errors
    /// If the bytes are no copy of this move, or come from a newer program.
    pub fn from_relay(bytes: Vec<u8>, code: &MoveCode) -> Result<(u64, Self), Failure> {
        let mut input = Cursor::new(bytes);
        let [COPY_TAG, number @ ..] = read_array::<9>(&mut input)? else {
            return Err(NodeRefusal::RelocationDamaged {}.into());
        };

        let number = u64::from_be_bytes(number);
        let copy = Self::open(input, code.copy_key(number)).map_err(read_failure)?;
        Ok((number, copy))
    }
}

impl<R: Read> OpenCopy<R> {
    /// Opens a file with the secret key of the home that it was sealed to.
    ///
    /// # Errors
    /// If it is no file of a move, is for another home, is damaged, or comes from a newer
    /// program.
    pub fn from_file(mut input: R, secret: XWingSecret) -> Result<Self, Failure> {
        if read_array(&mut input).ok().as_ref() != Some(FILE_MAGIC) {
            return Err(NodeRefusal::RelocationNoFile {}.into());
        }

        let ciphertext = read_array::<CIPHERTEXT_BYTES>(&mut input)?;
        let key =
            MoveKey::open_file_key(secret, &ciphertext).ok_or(NodeRefusal::RelocationDamaged {})?;
        Self::open(input, key).map_err(|error| match error {
            ReadError::WrongPhrase => NodeRefusal::RelocationOtherKey {}.into(),
            error => read_failure(error),
        })
    }

    /// Copies the rows into an empty `store`, upgrades them, and makes a running home of them.
    /// Returns the move as the copy held it. After a failure the store must be discarded.
    ///
    /// # Errors
    /// If the rows are unreadable or damaged, or if the store fails.
    pub fn store_into(
        &mut self,
        store: &mut dyn Store,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) -> Result<Departure, Failure> {
        if let Some((key, value)) = self.first_row.take() {
            let mut batch = Batch::new();
            batch.put(key, value);
            store.commit(&batch)?;
        }
        copy_rows(&mut self.rows, store, read_failure)?;
        store.check()?;

        let mut context = Context {
            vault: &self.vault,
            rng,
            now,
            name_database: |_| None,
        };
        let converted = match self.rows.upgrade.rows(store, &mut context) {
            Ok(writes) => writes,
            Err(UpgradeError::Store(fault)) => return Err(fault.into()),
            Err(UpgradeError::Older) => return Err(read_failure(ReadError::Older)),
        };
        store.commit(&converted)?;

        let mut tx = Tx::new(store, &self.vault, rng, now);
        let departure = relocation::arrive(&mut tx).map_err(|error| match error {
            StepError::Fault(fault) => Failure::from(fault),
            StepError::Refused(_) | StepError::Misbehaved(_) => read_failure(ReadError::Damaged),
        })?;
        let (writes, _) = tx.finish();
        store.commit(&writes)?;
        Ok(departure)
    }

    fn open(input: R, key: SecretKey) -> Result<Self, ReadError> {
        let OpenBackup {
            about,
            vault,
            mut rows,
        } = ClosedBackup::read(input)?.open_with_key(key)?;
        let vault = Vault::read(&vault)
            .ok()
            .and_then(|file| file.unlock_unprotected().ok())
            .ok_or(ReadError::Damaged)?;

        let mut first_row = Some(rows.next_row()?.ok_or(ReadError::Damaged)?);
        let settings = match first_row.take_if(|(key, _)| *key == SETTINGS_KEY) {
            Some((_, bytes)) => CarriedSettings::decode(&bytes).map_err(|_| ReadError::Damaged)?,
            None => CarriedSettings::default(),
        };
        Ok(Self {
            about,
            vault,
            settings,
            first_row,
            rows,
        })
    }
}

fn read_array<const N: usize>(input: &mut impl Read) -> Result<[u8; N], Failure> {
    let mut bytes = [0; N];
    input
        .read_exact(&mut bytes)
        .map_err(|error| read_failure(error.into()))?;
    Ok(bytes)
}

fn read_failure(error: ReadError) -> Failure {
    match error {
        ReadError::File(error) if error.kind() != io::ErrorKind::UnexpectedEof => {
            NodeRefusal::RelocationUnread {
                detail: error.to_string(),
            }
        }
        ReadError::Newer { .. } | ReadError::Older => NodeRefusal::RelocationOtherVersion {},
        ReadError::File(_)
        | ReadError::NotABackup
        | ReadError::Damaged
        | ReadError::WrongPhrase => NodeRefusal::RelocationDamaged {},
    }
    .into()
}

#[cfg(test)]
mod tests {
    use allod_crypto::Protection;
    use allod_platform::rng;
    use allod_protocol::{
        model::relay::RelayUrl,
        operations::relocation::Relocate,
        step::{table::Table, task::Task},
    };

    use super::*;
    use crate::{backup, kind::ConfiguredKind, memory_store::MemoryStore};

    /// The key of a row that no backup holds.
    const CELL: [u8; 2] = [Table::Cells.byte(), 1];

    struct RetiredHome {
        store: MemoryStore,
        vault: Vault,
        departure: Departure,
    }

    fn about() -> BackupMetadata {
        BackupMetadata::new("id".to_owned(), "Ana".to_owned(), ConfiguredKind::Person)
    }

    fn settings() -> CarriedSettings {
        CarriedSettings {
            store_engine: Some("redb".to_owned()),
            backup_mark: Some(vec![1, 2, 3, 4]),
            socks_proxy: Some("socks5://127.0.0.1:9050\n\n".to_owned()),
        }
    }

    fn now() -> Now {
        Now {
            wall: Default::default(),
            running: Default::default(),
        }
    }

    impl RetiredHome {
        fn new(way: Way) -> Self {
            let rng = &mut rng();
            let (vault, _) = Vault::create(Protection::None, rng);
            let mut store = MemoryStore::new();
            let mut cell = Batch::new();
            cell.put(CELL.to_vec(), b"lent to us".to_vec());
            store.commit(&cell).unwrap();

            let mut tx = Tx::new(&store, &vault, rng, now());
            let has_words = true;
            let departure = Relocate::Begin { way, has_words }.run(&mut tx);
            let (writes, _) = tx.finish();
            store.commit(&writes).unwrap();
            Self {
                store,
                vault,
                departure: departure.unwrap().unwrap(),
            }
        }

        fn sealed(&self) -> Vec<u8> {
            let home: (&dyn View, _) = (&self.store, &self.vault);
            let about = (&about(), &settings());
            write(Vec::new(), &self.departure, about, home, &mut rng()).unwrap()
        }
    }

    fn code() -> MoveCode {
        MoveCode::random(RelayUrl::parse("relay.example").unwrap(), &mut rng())
    }

    #[test]
    fn a_file_opens_only_with_its_homes_key_and_holds_what_no_backup_does() {
        let seed = XWingSecret::generate(&mut rng()).to_bytes();
        let secret = || XWingSecret::from_bytes(&seed);
        let key = MoveKey::parse(&MoveKey::of(&secret()).to_text()).unwrap();
        let file = RetiredHome::new(Way::File(key)).sealed();
        let refusal = |file: &[u8], secret| {
            let stored = OpenCopy::from_file(file, secret)
                .and_then(|mut copy| copy.store_into(&mut MemoryStore::new(), now(), &mut rng()));
            stored.unwrap_err().id
        };

        let stranger = XWingSecret::generate(&mut rng());
        assert_eq!(refusal(&file, stranger), "node-relocation-other-key");
        assert_eq!(refusal(&file[1..], secret()), "node-relocation-no-file");
        for length in [100, file.len() - 1] {
            assert_eq!(
                refusal(&file[..length], secret()),
                "node-relocation-damaged"
            );
        }

        let mut store = MemoryStore::new();
        let mut copy = OpenCopy::from_file(&file[..], secret()).unwrap();
        copy.store_into(&mut store, now(), &mut rng()).unwrap();
        assert_eq!(store.get(&CELL).unwrap().unwrap(), b"lent to us");
        assert!(!Departure::exists(&store).unwrap());
        assert_eq!(copy.settings, settings());
        assert_eq!(store.get(&SETTINGS_KEY).unwrap(), None);
    }

    #[test]
    fn an_older_programs_later_copy_has_no_settings_and_loses_no_row() {
        let rng = &mut rng();
        let code = code();
        let home = RetiredHome::new(Way::Relay(MoveCode::parse(&code.to_text()).unwrap()));
        let head = [[COPY_TAG].as_slice(), &2_u64.to_be_bytes()].concat();
        let vault_file = home.vault.to_bytes(rng);
        let key = code.copy_key(2);
        let mut writer =
            BackupWriter::begin_unredacted(head, &about(), key, &vault_file, &mut *rng).unwrap();
        for row in scan_all_rows(&home.store) {
            let (key, value) = row.unwrap();
            writer.write_row(&key, &value).unwrap();
        }
        let (bytes, _) = writer.finish().unwrap();

        let (number, mut copy) = FetchedCopy::from_relay(bytes, &code).unwrap();
        assert_eq!((number, &copy.settings), (2, &CarriedSettings::default()));
        let mut store = MemoryStore::new();
        copy.store_into(&mut store, now(), rng).unwrap();
        assert_eq!(store.get(&CELL).unwrap().unwrap(), b"lent to us");
    }

    #[test]
    fn a_relay_cannot_pass_one_copy_off_as_a_later_one() {
        let text = code().to_text();
        let same_code = || MoveCode::parse(&text).unwrap();
        let mut bytes = RetiredHome::new(Way::Relay(same_code())).sealed();
        let opened = FetchedCopy::from_relay(bytes.clone(), &same_code());
        assert_eq!(opened.unwrap().0, 1);
        assert!(FetchedCopy::from_relay(bytes.clone(), &code()).is_err());

        bytes[8] = 2;
        assert!(FetchedCopy::from_relay(bytes, &same_code()).is_err());
    }

    #[test]
    fn the_backup_of_a_retired_home_does_not_hold_its_move() {
        let home = RetiredHome::new(Way::Relay(code()));
        let (file, _) =
            backup::write(Vec::new(), &about(), &home.store, &home.vault, &mut rng()).unwrap();

        let closed = ClosedBackup::read(&file[..]).unwrap();
        let mut rows = closed.open(home.vault.phrase()).unwrap().rows;
        assert_eq!(rows.next_row().unwrap(), None);
    }
}
