//! Reads and writes the content of a backup as a stream, since it may be larger than memory.
//!
//! ```text
//! content = version:u32 ‖ at:u64 ‖ node ‖ name ‖ kind:u8 ‖ carry:u8 ‖ records:u64 ‖ peers:u64
//!           ‖ listen ‖ announce ‖ gateway ‖ length:u32 ‖ vault ‖ row × n ‖ 0:u8 ‖ n:u64
//! row     = 1:u8 ‖ length:u8 ‖ key ‖ length:u32 ‖ value
//! ```
//!
//! [`allod_crypto::backup`] cuts the content into sealed parts, and `docs/protocol/files.md` §21
//! specifies every byte. Rows are in key order and stay sealed under the keys of the included
//! vault, which is from the same moment. [`export_row`] decides what of each row gets in. A backup
//! does not depend on the store engine.

use std::io::{self, Read, Write};

use allod_crypto::{
    BackupError, BackupHeader, BackupOpener, BackupSealer, CryptoRng, OpenError, PartPosition,
    Phrase, SecretKey, Vault,
    backup::{BACKUP_HEADER_BYTES, BACKUP_SEALED_MAX_BYTES},
    limits::BACKUP_PART_MAX_BYTES,
    seal::SEAL_OVERHEAD_BYTES,
};
use allod_protocol::{
    model::{limits::PETNAME_MAX_BYTES, time::Timestamp},
    operations::backup::export_row,
    step::store::{KEY_MAX_BYTES, Row, StoreFault, View},
};
use allod_upgrade::{Unsupported, Upgrade};
use zeroize::Zeroizing;

use crate::{
    kind::ConfiguredKind,
    limits::{BACKUP_PAGE_ROWS, CONFIG_MAX_BYTES, RESERVED_TABLE, VAULT_MAX_BYTES},
};

/// The listen addresses of a person's new computer, also if it is restored from a phone's backup.
/// They accept connections from this machine only.
pub const DEFAULT_LISTEN_ADDRESSES: [&str; 2] =
    ["/ip4/127.0.0.1/udp/0/quic-v1", "/ip4/127.0.0.1/tcp/0"];
/// The longest value in a backup, which is the store's own limit (64 Ki slices of 4 KiB).
const BACKUP_VALUE_MAX_BYTES: usize = 256 * 1024 * 1024;
/// The tag that precedes each row.
const ROW_TAG: u8 = 1;
/// The tag that precedes the final row count.
const END_TAG: u8 = 0;
/// The content version, which also stands for the layout of the rows. No other one is read.
const VERSION: u32 = allod_upgrade::CURRENT.backup;
/// The last version without `gateway`.
const VERSION_WITHOUT_GATEWAY: u32 = 4;

/// The metadata that precedes the rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackupMetadata {
    /// When the backup was made.
    pub created_at: Timestamp,
    /// The node's own id.
    pub node_id: String,
    /// What the node calls itself.
    pub name: String,
    pub kind: ConfiguredKind,
    /// Whether the node forwards other nodes' hints, if its settings say so explicitly.
    pub carry: Option<bool>,
    /// The listen addresses.
    pub listen: Vec<String>,
    /// The addresses that are announced instead of the listen addresses.
    pub announce: Vec<String>,
    /// The lines of the settings' table `[gateway]`. They name its certificate and key, and hold
    /// neither.
    pub gateway: String,
    pub records: u64,
    /// The number of paired peers.
    pub peers: u64,
}

impl BackupMetadata {
    /// Creates metadata with the settings of a person's new computer. The caller fills in the time
    /// and the counts.
    #[must_use]
    pub fn new(node: String, name: String, kind: ConfiguredKind) -> Self {
        Self {
            created_at: Timestamp::default(),
            node_id: node,
            name,
            kind,
            carry: None,
            listen: DEFAULT_LISTEN_ADDRESSES.map(str::to_owned).to_vec(),
            announce: Vec::new(),
            gateway: String::new(),
            records: 0,
            peers: 0,
        }
    }
}

/// A backup that is being written.
pub struct BackupWriter<W, R> {
    out: W,
    rng: R,
    /// A snapshot of the vault, since the home's own vault may change its keys while the rows are
    /// copied. Without it, rows are written as they are.
    vault: Option<Vault>,
    sealer: BackupSealer,
    part: Zeroizing<Vec<u8>>,
    row_count: u64,
    size_bytes: u64,
}

impl<W: Write, R: CryptoRng> BackupWriter<W, R> {
    /// Writes the header, the metadata and the vault.
    ///
    /// # Errors
    /// If `out` fails, or if a part of the metadata is longer than a reader accepts.
    pub fn begin(out: W, metadata: &BackupMetadata, vault: &Vault, mut rng: R) -> io::Result<Self> {
        let vault_file = vault.to_bytes(&mut rng);
        Self::begin_with_file(out, metadata, vault, &vault_file, rng)
    }

    /// Like [`Self::begin`], with the bytes of the vault's file as they go into the backup.
    fn begin_with_file(
        out: W,
        metadata: &BackupMetadata,
        vault: &Vault,
        vault_file: &[u8],
        rng: R,
    ) -> io::Result<Self> {
        let writer = Self::begin_unredacted(out, metadata, vault.backup_key(), vault_file, rng)?;
        Ok(Self {
            vault: Some(vault.duplicate()),
            ..writer
        })
    }

    /// Begins the copy of a home that moves. It is sealed under `key`, and holds all rows as they
    /// are.
    pub(crate) fn begin_unredacted(
        mut out: W,
        metadata: &BackupMetadata,
        key: SecretKey,
        vault_file: &[u8],
        mut rng: R,
    ) -> io::Result<Self> {
        let (sealer, header) = BackupSealer::begin(key, &mut rng);
        out.write_all(&header)?;

        // The buffer never grows, since reallocating would leave plaintext behind.
        let part = Zeroizing::new(Vec::with_capacity(BACKUP_PART_MAX_BYTES));
        let mut writer = Self {
            out,
            rng,
            vault: None,
            sealer,
            part,
            row_count: 0,
            size_bytes: header.len() as u64,
        };

        writer.push_metadata(metadata)?;
        writer.push_length_prefixed(vault_file, VAULT_MAX_BYTES as usize)?;
        Ok(writer)
    }

    fn push_metadata(&mut self, metadata: &BackupMetadata) -> io::Result<()> {
        let kind = u8::from(metadata.kind == ConfiguredKind::Company);
        let carry = match metadata.carry {
            None => 0,
            Some(false) => 1,
            Some(true) => 2,
        };
        let listen = metadata.listen.join("\n");
        let announce = metadata.announce.join("\n");

        self.push(&VERSION.to_le_bytes())?;
        self.push(&metadata.created_at.as_millis().to_le_bytes())?;
        self.push_length_prefixed(metadata.node_id.as_bytes(), PETNAME_MAX_BYTES)?;
        self.push_length_prefixed(metadata.name.as_bytes(), PETNAME_MAX_BYTES)?;
        self.push(&[kind, carry])?;
        self.push(&metadata.records.to_le_bytes())?;
        self.push(&metadata.peers.to_le_bytes())?;
        self.push_length_prefixed(listen.as_bytes(), CONFIG_MAX_BYTES as usize)?;
        self.push_length_prefixed(announce.as_bytes(), CONFIG_MAX_BYTES as usize)?;
        self.push_length_prefixed(metadata.gateway.as_bytes(), CONFIG_MAX_BYTES as usize)
    }

    /// Adds what a backup may hold of a row. Rows must come in key order, or the backup is read as
    /// damaged.
    ///
    /// # Errors
    /// If the row does not open with the vault, if its value is longer than a backup holds, or if
    /// the output can't be written.
    ///
    /// # Panics
    /// If the key is longer than 255 bytes.
    pub fn write_row(&mut self, key: &[u8], value: &[u8]) -> io::Result<()> {
        let exported = match &self.vault {
            Some(vault) => {
                export_row(vault, key, value, &mut self.rng).map_err(io::Error::other)?
            }
            None => Some(value.into()),
        };
        let Some(value) = exported else { return Ok(()) };

        let key_length = u8::try_from(key.len()).expect("keys have 128 bytes at most");
        self.row_count += 1;
        self.push(&[ROW_TAG, key_length])?;
        self.push(key)?;
        self.push_length_prefixed(&value, BACKUP_VALUE_MAX_BYTES)
    }

    /// Writes the last part, and returns the writer and the backup's size in bytes.
    ///
    /// # Errors
    /// If the output can't be written.
    pub fn finish(mut self) -> io::Result<(W, u64)> {
        self.push(&[END_TAG])?;
        self.push(&self.row_count.to_le_bytes())?;
        self.seal_and_write_part(PartPosition::Last)?;
        self.out.flush()?;
        Ok((self.out, self.size_bytes))
    }

    /// Writes a length and the bytes. It rejects what the reader would reject, since nobody would
    /// notice that before the backup is needed.
    fn push_length_prefixed(&mut self, bytes: &[u8], size_max_bytes: usize) -> io::Result<()> {
        let length = match u32::try_from(bytes.len()) {
            Ok(length) if bytes.len() <= size_max_bytes => length,
            _ => {
                return Err(io::Error::new(
                    io::ErrorKind::InvalidData,
                    "a part of it is longer than a backup holds",
                ));
            }
        };
        self.push(&length.to_le_bytes())?;
        self.push(bytes)
    }

    /// Appends bytes to the content, and seals each part that they fill.
    fn push(&mut self, mut bytes: &[u8]) -> io::Result<()> {
        while !bytes.is_empty() {
            // A full part is sealed only when more bytes follow, so the last part is never empty.
            if self.part.len() == BACKUP_PART_MAX_BYTES {
                self.seal_and_write_part(PartPosition::Inner)?;
            }

            let capacity = BACKUP_PART_MAX_BYTES - self.part.len();
            let (chunk, rest) = bytes.split_at(bytes.len().min(capacity));
            self.part.extend_from_slice(chunk);
            bytes = rest;
        }
        Ok(())
    }

    fn seal_and_write_part(&mut self, position: PartPosition) -> io::Result<()> {
        let sealed = self.sealer.seal_part(&self.part, position, &mut self.rng);
        self.part.clear();
        self.size_bytes += sealed.len() as u64;
        self.out.write_all(&sealed)
    }
}

/// Why a backup could not be written.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    #[error("{0}")]
    Store(#[from] StoreFault),
    #[error("{0}")]
    File(#[from] io::Error),
}

/// Writes a whole backup, and returns the writer and the backup's size in bytes.
///
/// # Errors
/// [`WriteError::Store`] if the rows can't be read, and [`WriteError::File`] if one can't be
/// exported or the output can't be written.
pub fn write<W: Write>(
    out: W,
    metadata: &BackupMetadata,
    view: &dyn View,
    vault: &Vault,
    rng: &mut dyn CryptoRng,
) -> Result<(W, u64), WriteError> {
    let mut writer = BackupWriter::begin(out, metadata, vault, rng)?;
    for row in scan_all_rows(view) {
        let (key, value) = row?;
        writer.write_row(&key, &value)?;
    }
    Ok(writer.finish()?)
}

/// All rows in key order, read page by page.
pub fn scan_all_rows(view: &dyn View) -> impl Iterator<Item = Result<Row, StoreFault>> {
    let mut page = Vec::new().into_iter();
    let mut last_key = None::<Vec<u8>>;

    std::iter::from_fn(move || {
        if page.len() == 0 {
            let rows = match view.scan(&[], last_key.as_deref(), BACKUP_PAGE_ROWS) {
                Ok(rows) => rows,
                Err(fault) => return Some(Err(fault)),
            };
            let (key, _) = rows.last()?;
            last_key = Some(key.clone());
            page = rows.into_iter();
        }
        page.next().map(Ok)
    })
}

/// Why a backup cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error("{0}")]
    File(#[from] io::Error),
    #[error("this is no backup")]
    NotABackup,
    #[error(
        "the backup, or the home in it, has version {version}, which is newer than this program"
    )]
    Newer { version: u64 },
    #[error("the backup has the layout of an older program")]
    Older,
    /// It was truncated, modified, or spliced from several backups.
    #[error("the backup is damaged")]
    Damaged,
    #[error("these words do not open the backup")]
    WrongPhrase,
}

/// A backup whose header has been read.
pub struct ClosedBackup<R> {
    input: R,
    header: BackupHeader,
}

impl<R: Read> ClosedBackup<R> {
    /// Reads the header, so that a wrong file is refused before the user types 24 words.
    ///
    /// # Errors
    /// [`ReadError::NotABackup`], [`ReadError::Newer`] or [`ReadError::Damaged`] for a header that
    /// this program does not accept, and [`ReadError::File`] if the input can't be read.
    pub fn read(mut input: R) -> Result<Self, ReadError> {
        let bytes = read_up_to(&mut input, BACKUP_HEADER_BYTES)?;
        let header = BackupHeader::parse(&bytes).map_err(|error| match error {
            BackupError::NotABackup => ReadError::NotABackup,
            BackupError::Damaged => ReadError::Damaged,
            BackupError::Newer { version } => ReadError::Newer {
                version: version.into(),
            },
        })?;
        Ok(Self { input, header })
    }

    /// Opens the backup and reads its metadata and vault.
    ///
    /// # Errors
    /// [`ReadError::WrongPhrase`] if `phrase` belongs to another home, and the other variants if
    /// the content is damaged or has a version that this program does not read.
    pub fn open(self, phrase: &Phrase) -> Result<OpenBackup<R>, ReadError> {
        self.open_with_key(phrase.backup_key())
    }

    /// Like [`Self::open`], with the key under which it was sealed.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn open_with_key(self, key: SecretKey) -> Result<OpenBackup<R>, ReadError> {
        let opener = self
            .header
            .open_with_key(key)
            .map_err(|OpenError| ReadError::WrongPhrase)?;
        let mut rows = RowReader {
            input: self.input,
            opener,
            part: Zeroizing::default(),
            offset: 0,
            part_position: PartPosition::Inner,
            next_length: None,
            last_key: Vec::new(),
            row_count: 0,
            upgrade: Upgrade::default(),
        };

        let about = rows.read_metadata()?;
        let vault = Zeroizing::new(rows.read_length_prefixed(VAULT_MAX_BYTES as usize)?);
        Ok(OpenBackup { about, vault, rows })
    }
}

/// A backup that is being read.
pub struct OpenBackup<R> {
    pub about: BackupMetadata,
    /// The content of the vault file.
    pub vault: Zeroizing<Vec<u8>>,
    pub rows: RowReader<R>,
}

/// The unread rest of a backup.
pub struct RowReader<R> {
    input: R,
    opener: BackupOpener,
    part: Zeroizing<Vec<u8>>,
    /// The read position in `part`.
    offset: usize,
    part_position: PartPosition,
    /// The next part's length, which was read ahead to find out whether this part is the last.
    next_length: Option<Vec<u8>>,
    last_key: Vec<u8>,
    row_count: u64,
    /// What its rows have to go through.
    pub(crate) upgrade: Upgrade,
}

impl<R: Read> RowReader<R> {
    /// The next row, or `None` once the backup has been read and found complete.
    ///
    /// # Errors
    /// [`ReadError::Damaged`] if the backup is truncated or altered, or its rows are out of order.
    /// [`ReadError::File`] if the input can't be read.
    pub fn next_row(&mut self) -> Result<Option<Row>, ReadError> {
        match self.read_array()? {
            [END_TAG] => {
                let count = u64::from_le_bytes(self.read_array()?);
                let is_at_end =
                    self.part_position == PartPosition::Last && self.offset == self.part.len();
                if count == self.row_count && is_at_end {
                    Ok(None)
                } else {
                    Err(ReadError::Damaged)
                }
            }
            [ROW_TAG] => {
                let [length] = self.read_array()?;
                let mut key = vec![0; usize::from(length)];
                self.read_exact(&mut key)?;

                let is_valid_key =
                    key > self.last_key && key.len() <= KEY_MAX_BYTES && key[0] != RESERVED_TABLE;
                if !is_valid_key {
                    return Err(ReadError::Damaged);
                }

                let value = self.read_length_prefixed(BACKUP_VALUE_MAX_BYTES)?;
                self.last_key.clone_from(&key);
                self.row_count += 1;
                Ok(Some((key, value)))
            }
            _ => Err(ReadError::Damaged),
        }
    }

    fn read_metadata(&mut self) -> Result<BackupMetadata, ReadError> {
        let version = u32::from_le_bytes(self.read_array()?);
        self.upgrade = Upgrade::of_backup(version).map_err(|unsupported| match unsupported {
            Unsupported::Newer => ReadError::Newer {
                version: version.into(),
            },
            Unsupported::Older => ReadError::Older,
        })?;

        Ok(BackupMetadata {
            created_at: Timestamp::from_millis(u64::from_le_bytes(self.read_array()?)),
            node_id: self.read_text(PETNAME_MAX_BYTES)?,
            name: self.read_text(PETNAME_MAX_BYTES)?,
            kind: match self.read_array()? {
                [0] => ConfiguredKind::Person,
                [1] => ConfiguredKind::Company,
                _ => return Err(ReadError::Damaged),
            },
            carry: match self.read_array()? {
                [0] => None,
                [1] => Some(false),
                [2] => Some(true),
                _ => return Err(ReadError::Damaged),
            },
            records: u64::from_le_bytes(self.read_array()?),
            peers: u64::from_le_bytes(self.read_array()?),
            listen: self.read_addresses()?,
            announce: self.read_addresses()?,
            gateway: if version > VERSION_WITHOUT_GATEWAY {
                self.read_text(CONFIG_MAX_BYTES as usize)?
            } else {
                String::new()
            },
        })
    }

    fn read_addresses(&mut self) -> Result<Vec<String>, ReadError> {
        let text = self.read_text(CONFIG_MAX_BYTES as usize)?;
        Ok(text.lines().map(str::to_owned).collect())
    }

    fn read_text(&mut self, size_max_bytes: usize) -> Result<String, ReadError> {
        String::from_utf8(self.read_length_prefixed(size_max_bytes)?)
            .map_err(|_| ReadError::Damaged)
    }

    fn read_length_prefixed(&mut self, size_max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        let length = u32::from_le_bytes(self.read_array()?) as usize;
        if length > size_max_bytes {
            return Err(ReadError::Damaged);
        }
        let mut bytes = vec![0; length];
        self.read_exact(&mut bytes)?;
        Ok(bytes)
    }

    fn read_array<const N: usize>(&mut self) -> Result<[u8; N], ReadError> {
        let mut bytes = [0; N];
        self.read_exact(&mut bytes)?;
        Ok(bytes)
    }

    fn read_exact(&mut self, mut buffer: &mut [u8]) -> Result<(), ReadError> {
        while !buffer.is_empty() {
            if self.offset == self.part.len() {
                self.open_next_part()?;
            }
            // Writing to a slice advances it.
            self.offset += buffer.write(&self.part[self.offset..])?;
        }
        Ok(())
    }

    /// Reads and decrypts the next sealed part of the backup into `part`. Needing another part
    /// after the last one means that the backup is damaged.
    fn open_next_part(&mut self) -> Result<(), ReadError> {
        if self.part_position == PartPosition::Last {
            return Err(ReadError::Damaged);
        }

        let length_bytes = match self.next_length.take() {
            Some(bytes) => bytes,
            None => read_up_to(&mut self.input, 4)?,
        };
        let length_bytes = length_bytes.try_into().map_err(|_| ReadError::Damaged)?;
        let length = u32::from_le_bytes(length_bytes) as usize;

        // Empty parts would allow an endless file.
        if !(SEAL_OVERHEAD_BYTES + 1..=BACKUP_SEALED_MAX_BYTES).contains(&length) {
            return Err(ReadError::Damaged);
        }

        let sealed = read_up_to(&mut self.input, length)?;
        if sealed.len() < length {
            return Err(ReadError::Damaged);
        }

        // The last part is sealed differently, and only the end of the input shows which it is.
        let next_length = read_up_to(&mut self.input, 4)?;
        match next_length.len() {
            0 => self.part_position = PartPosition::Last,
            4 => self.next_length = Some(next_length),
            _ => return Err(ReadError::Damaged),
        }

        self.part = self
            .opener
            .open_part(&sealed, self.part_position)
            .map_err(|OpenError| ReadError::Damaged)?;
        self.offset = 0;
        Ok(())
    }
}

/// Reads `length` bytes, or fewer if the input ends.
fn read_up_to(input: &mut dyn Read, length: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(length);
    input.take(length as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use allod_crypto::Protection;
    use allod_platform::rng;
    use allod_protocol::model::limits::ENTRY_MAX_BYTES;

    use super::*;

    fn about() -> BackupMetadata {
        BackupMetadata {
            created_at: Timestamp::from_millis(1_795_507_200_820),
            node_id: "abcdefgh".to_owned(),
            name: "Zoë".to_owned(),
            kind: ConfiguredKind::Company,
            carry: Some(false),
            listen: vec![
                "/ip4/127.0.0.1/tcp/0".to_owned(),
                "/ip4/127.0.0.1/udp/0/quic-v1".to_owned(),
            ],
            announce: Vec::new(),
            gateway: String::new(),
            records: 3,
            peers: 2,
        }
    }

    fn rows() -> Vec<Row> {
        // More than two parts in all, with a value as long as the longest entry: what waits for a
        // peer is a row too.
        (0..40_u8)
            .map(|number| {
                (
                    vec![b'R', number],
                    vec![number; if number == 20 { ENTRY_MAX_BYTES } else { 9_000 }],
                )
            })
            .chain([(vec![0xFF; KEY_MAX_BYTES], Vec::new())])
            .collect()
    }

    struct Made {
        phrase: Phrase,
        file: Vec<u8>,
    }

    fn made(rows: &[Row]) -> Made {
        let (vault, phrase) = Vault::create(Protection::None, &mut rng());
        let rng = &mut rng();
        let mut writer =
            BackupWriter::begin_with_file(Vec::new(), &about(), &vault, b"the vault", rng).unwrap();
        rows.iter()
            .try_for_each(|(key, value)| writer.write_row(key, value))
            .unwrap();
        let (file, size_bytes) = writer.finish().unwrap();
        assert_eq!(file.len() as u64, size_bytes);
        Made { phrase, file }
    }

    impl Made {
        fn read(&self, file: &[u8]) -> Result<(BackupMetadata, Vec<u8>, Vec<Row>), ReadError> {
            let OpenBackup {
                about,
                vault,
                mut rows,
            } = ClosedBackup::read(file)?.open(&self.phrase)?;
            let rows =
                std::iter::from_fn(|| rows.next_row().transpose()).collect::<Result<_, _>>()?;
            Ok((about, vault.to_vec(), rows))
        }

        fn is_damaged(&self, file: &[u8], what: &str) {
            assert!(matches!(self.read(file), Err(ReadError::Damaged)), "{what}");
        }

        /// Where each part begins, and the end.
        fn parts(&self) -> Vec<usize> {
            let mut starts = vec![BACKUP_HEADER_BYTES];
            while let Some(length) = self.file[starts[starts.len() - 1]..].first_chunk() {
                starts.push(starts[starts.len() - 1] + 4 + u32::from_le_bytes(*length) as usize);
            }
            starts
        }
    }

    #[test]
    fn what_went_in_comes_out() {
        let made = made(&rows());
        assert_eq!(
            made.read(&made.file).unwrap(),
            (about(), b"the vault".to_vec(), rows())
        );
    }

    #[test]
    fn each_kind_of_home_comes_back_as_what_it_was() {
        let names = ["/dns/shop.example/tcp/1", "/dns/shop.example/udp/1/quic-v1"]
            .map(str::to_owned)
            .to_vec();
        let gateway = "address = \"127.0.0.1:8400\"\n".to_owned();
        for (kind, announce, gateway) in [
            (ConfiguredKind::Person, Vec::new(), String::new()),
            (ConfiguredKind::Company, names, gateway),
        ] {
            let about = BackupMetadata {
                kind,
                carry: None,
                listen: Vec::new(),
                announce,
                gateway,
                ..about()
            };
            let (vault, phrase) = Vault::create(Protection::None, &mut rng());
            let rng = &mut rng();
            let writer =
                BackupWriter::begin_with_file(Vec::new(), &about, &vault, b"the vault", rng)
                    .unwrap();
            let (file, _) = writer.finish().unwrap();
            let made = Made { phrase, file };
            assert_eq!(made.read(&made.file).unwrap().0, about);
        }
    }

    #[test]
    fn a_backup_of_a_version_that_no_step_reads_is_refused_as_older() {
        for version in (1..VERSION).filter(|version| ![4, 5, 11].contains(version)) {
            let (vault, phrase) = Vault::create(Protection::None, &mut rng());
            let rng = &mut rng();
            let (sealer, out) = BackupSealer::begin(vault.backup_key(), rng);
            let mut writer = BackupWriter {
                out,
                rng,
                vault: Some(vault),
                sealer,
                part: Zeroizing::default(),
                row_count: 0,
                size_bytes: 0,
            };
            writer.push(&version.to_le_bytes()).unwrap();

            // Each number is zero, and each name and list is empty.
            writer.push(&[0; 46]).unwrap();
            writer.push_length_prefixed(b"the vault", 9).unwrap();
            writer.write_row(b"Ra", b"loose").unwrap();
            let made = Made {
                phrase,
                file: writer.finish().unwrap().0,
            };
            assert!(
                matches!(made.read(&made.file), Err(ReadError::Older)),
                "version {version}"
            );
        }
    }

    #[test]
    fn a_backup_of_a_newer_home_is_known_as_such() {
        let (vault, phrase) = Vault::create(Protection::None, &mut rng());
        let rng = &mut rng();
        let (sealer, out) = BackupSealer::begin(vault.backup_key(), rng);
        let mut writer = BackupWriter {
            out,
            rng,
            vault: Some(vault),
            sealer,
            part: Zeroizing::default(),
            row_count: 0,
            size_bytes: 0,
        };
        writer.push(&(VERSION + 1).to_le_bytes()).unwrap();
        let (file, _) = writer.finish().unwrap();
        let made = Made { phrase, file };
        let refused = made.read(&made.file).unwrap_err();
        assert!(
            matches!(refused, ReadError::Newer { version } if version == u64::from(VERSION) + 1),
            "{refused:?}"
        );
    }

    #[test]
    fn what_no_restore_takes_is_not_written() {
        let (vault, _) = Vault::create(Protection::None, &mut rng());
        let begun = |about: &BackupMetadata, vault_bytes: usize| {
            BackupWriter::begin_with_file(
                Vec::new(),
                about,
                &vault,
                &vec![0; vault_bytes],
                &mut rng(),
            )
            .map(|_| ())
        };

        let named = |node: usize, name: usize| BackupMetadata {
            node_id: "n".repeat(node),
            name: "n".repeat(name),
            ..about()
        };
        let vault_max_bytes = VAULT_MAX_BYTES as usize;
        begun(&named(64, 64), vault_max_bytes).unwrap();
        for (about, vault_bytes) in [
            (named(65, 1), 1),
            (named(1, 65), 1),
            (named(1, 1), vault_max_bytes + 1),
        ] {
            assert_eq!(
                begun(&about, vault_bytes).unwrap_err().kind(),
                io::ErrorKind::InvalidData,
                "{about:?}"
            );
        }
    }

    #[test]
    fn a_content_that_ends_with_a_part_has_no_empty_one_behind_it() {
        let empty = made(&[(vec![1], Vec::new())]);
        let fits = BACKUP_PART_MAX_BYTES
            - (empty.file.len() - BACKUP_HEADER_BYTES - 4 - SEAL_OVERHEAD_BYTES);
        for (more, parts) in [(0, 1), (1, 2)] {
            let rows = [(vec![1], vec![5; fits + more])];
            let made = made(&rows);
            assert_eq!(made.parts().len() - 1, parts, "{more} bytes more");
            assert_eq!(made.read(&made.file).unwrap().2, rows);
        }
    }

    #[test]
    fn a_file_that_was_cut_anywhere_is_damaged() {
        let made = made(&rows());
        let parts = made.parts();
        let around = parts
            .iter()
            .flat_map(|at| [at - 1, *at, at + 1, at + 3, at + 4, at + 5, at + 100]);
        for cut in around
            .filter(|cut| *cut < made.file.len())
            .chain([8, 9, 50])
        {
            made.is_damaged(&made.file[..cut], &format!("cut after {cut}"));
        }
    }

    #[test]
    fn a_file_in_which_anything_was_changed_is_damaged() {
        let made = made(&rows());
        let parts = made.parts();
        assert!(parts.len() > 3, "{} parts", parts.len());

        for at in parts[..parts.len() - 1]
            .iter()
            .flat_map(|at| (*at..at + 70).chain([at + 40_000]))
        {
            for bit in [0x01, 0x80] {
                let mut changed = made.file.clone();
                changed[at] ^= bit;
                made.is_damaged(&changed, &format!("byte {at}"));
            }
        }

        for more in [&[0][..], &[0; 4], &[7; 200], &made.file] {
            made.is_damaged(
                &[&made.file, more].concat(),
                &format!("{} bytes more", more.len()),
            );
        }

        let part = |number: usize| &made.file[parts[number]..parts[number + 1]];
        let header = &made.file[..BACKUP_HEADER_BYTES];
        made.is_damaged(&[header, part(1), part(0), part(2)].concat(), "exchanged");
        made.is_damaged(
            &[header, part(0), part(0), part(1), part(2)].concat(),
            "repeated",
        );
        let nothing = [4_u32.to_le_bytes().as_slice(), &[0; 4]].concat();
        made.is_damaged(
            &[header, &nothing, part(0), part(1), part(2)].concat(),
            "a part that is too short",
        );
    }

    #[test]
    fn no_backup_and_other_words_are_told_from_damage() {
        let mine = made(&[]);
        let other = made(&[]);
        for file in [&b""[..], b"ALLODVLT", b"{\"allod\":1}"] {
            assert!(matches!(mine.read(file), Err(ReadError::NotABackup)));
        }
        assert!(matches!(
            mine.read(&other.file),
            Err(ReadError::WrongPhrase)
        ));
        assert!(mine.read(&mine.file).is_ok());
    }

    #[test]
    fn rows_out_of_order_or_of_the_reserved_table_are_damaged() {
        let row = |key: &[u8]| (key.to_vec(), b"value".to_vec());
        for keys in [
            [&b"Rb"[..], b"Ra"],
            [b"Ra", b"Ra"],
            [b"Ra", &[RESERVED_TABLE, 1]],
            [b"", b"Ra"],
        ] {
            let made = made(&keys.map(row));
            made.is_damaged(&made.file, &format!("{keys:?}"));
        }

        let long = made(&[row(&[b'R'; KEY_MAX_BYTES + 1])]);
        long.is_damaged(&long.file, "a long key");
    }

    #[test]
    fn a_value_longer_than_a_store_keeps_is_damaged_and_no_room_is_made_for_it() {
        let (vault, phrase) = Vault::create(Protection::None, &mut rng());
        let rng = &mut rng();
        let mut writer =
            BackupWriter::begin_with_file(Vec::new(), &about(), &vault, b"the vault", rng).unwrap();
        writer.push(&[ROW_TAG, 1, 7]).unwrap();
        writer.push(&u32::MAX.to_le_bytes()).unwrap();
        let (file, _) = writer.finish().unwrap();
        let made = Made { phrase, file };
        made.is_damaged(&made.file, "four gigabytes");
    }
}
