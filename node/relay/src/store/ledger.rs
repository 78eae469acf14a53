//! The open database, with what a relay keeps in memory beside it.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use allod_platform::{disk, file, rng};
use allod_protocol::model::{
    relay::{MailboxName, RelayUrl},
    time::Timestamp,
};
use allod_runtime::relay::json::Item;
use allod_text::sender_names::registered_domain;
use rand_core::Rng as _;
use rusqlite::{Connection, OptionalExtension, Params, Row, params, types::FromSql};

use super::{
    call_table::Calls,
    frames::{Frames, micros},
    reader_table::Readers,
    slot_table::Slots,
    verified_proofs::VerifiedProofs,
    watchers::Watchers,
};
use crate::{
    limits::{
        self, DAY, DISK_RESERVE_BYTES, MAILBOX_UNREAD_DAYS, SWEEP_ROWS, WEIGHT_MIN_BYTES, weight,
    },
    outside::Outside,
    quota::{AddressQuota, ClientAddress, Quota},
    refusal::{Refusal, RequestResult},
};

/// The database's name in a home.
pub(crate) const FILE: &str = "relay.sqlite";
pub(super) const FORMAT: i64 = allod_upgrade::CURRENT.relay;
/// How long the relay and an operator's command wait for each other.
const BUSY_WAIT: Duration = Duration::from_secs(20);
/// `secure_delete` overwrites what is removed, so that the file does not keep closed quote requests
/// and old messages.
pub(super) const SETTINGS: &str =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;
    PRAGMA secure_delete = ON; PRAGMA cache_size = -16384; PRAGMA journal_size_limit = 16777216;
    PRAGMA temp_store = MEMORY; PRAGMA fullfsync = ON;";

/// The open database. Its methods are spread over the modules of `store`, by their subject.
pub(crate) struct Ledger {
    db: Connection,
    pub(super) home: PathBuf,
    outside: Arc<dyn Outside>,
    pub(crate) url: RelayUrl,
    /// A random number that identifies this database, so that a cursor from another is recognised.
    pub(super) database_id: u64,
    pub(crate) size_max_bytes: u64,
    /// Measured when the transaction began.
    is_full: bool,
    used_bytes: u64,
    pub(super) free_bytes: u64,
    pub(super) frames: Frames,
    pub(super) calls: Calls,
    pub(super) slots: Slots,
    pub(crate) watchers: Watchers,
    pub(crate) readers: Readers,
    pub(super) verified_proofs: VerifiedProofs,
    /// The mailboxes that were used, each with its new `read_day`, until a sweep writes that.
    pub(super) touched: BTreeMap<MailboxName, i64>,
    pub(super) daily: DailyQuotas,
    /// What each address has read in this minute.
    pub(super) reads: AddressQuota,
    /// What was read of each mailbox beyond its reader's allowance.
    pub(super) spare_reads: Quota,
}

/// What each address has used today.
pub(super) struct DailyQuotas {
    pub(super) quote_requests: AddressQuota,
    pub(super) choices: AddressQuota,
    pub(super) mailboxes: AddressQuota,
    pub(super) frame_bytes: AddressQuota,
    /// These four count by address and mailbox.
    pub(super) slots: AddressQuota,
    pub(super) short_frames: AddressQuota,
    pub(super) short_frames_this_minute: AddressQuota,
    pub(super) pairing_frames: AddressQuota,
    pub(super) backups: AddressQuota,
    pub(super) backup_growth: AddressQuota,
    /// This counts by address and direction.
    pub(super) backup_bytes: AddressQuota,
    pub(super) bytes: AddressQuota,
    pub(super) counters: AddressQuota,
    /// These two count by address and counter.
    pub(super) visitor_mailboxes: AddressQuota,
    pub(super) visitor_bytes: AddressQuota,
    /// These two count by pass, and the last one by backup.
    pub(super) pass_uses: Quota,
    pub(super) pass_frame_bytes: Quota,
    pub(super) free_fetches: Quota,
    pub(super) cards: AddressQuota,
    pub(super) opening_mailboxes: AddressQuota,
    /// This counts by address and mailbox.
    pub(super) openings: AddressQuota,
    /// These two count by card and by slot.
    pub(super) spare_filings: Quota,
    pub(super) spare_replacements: Quota,
}

impl DailyQuotas {
    fn new() -> Self {
        let quota = AddressQuota::new;
        Self {
            quote_requests: quota(limits::QUOTE_REQUESTS_A_DAY, DAY),
            choices: quota(limits::CHOICES_A_DAY, DAY),
            mailboxes: quota(limits::MAILBOXES_A_DAY, DAY),
            frame_bytes: quota(limits::FRAME_BYTES_A_DAY, DAY),
            slots: quota(limits::SLOTS_A_DAY, DAY),
            short_frames: quota(limits::SHORT_FRAMES_A_DAY, DAY),
            short_frames_this_minute: quota(limits::SHORT_FRAMES_A_MINUTE, Duration::from_secs(60)),
            pairing_frames: quota(limits::PAIRING_FRAMES_A_DAY, DAY),
            backups: quota(limits::BACKUPS_A_DAY, DAY),
            backup_growth: quota(limits::BACKUP_GROWTH_A_DAY, DAY),
            backup_bytes: quota(limits::BACKUP_BYTES_A_DAY, DAY),
            bytes: AddressQuota::with_network(
                limits::BYTES_A_DAY,
                limits::NETWORK_BYTES_A_DAY,
                DAY,
            ),
            counters: quota(limits::COUNTERS_A_DAY, DAY),
            visitor_mailboxes: quota(limits::VISITOR_MAILBOXES_A_DAY, DAY),
            visitor_bytes: quota(limits::VISITOR_BYTES_A_DAY, DAY),
            pass_uses: Quota::new(limits::PASS_USES_A_DAY, DAY),
            pass_frame_bytes: Quota::new(limits::PASS_FRAME_BYTES_A_DAY, DAY),
            free_fetches: Quota::new(limits::FREE_FETCHES_A_DAY, DAY),
            cards: quota(limits::CARDS_A_DAY, DAY),
            opening_mailboxes: quota(limits::OPENING_MAILBOXES_A_DAY, DAY),
            openings: quota(limits::OPENINGS_A_DAY, DAY),
            spare_filings: Quota::new(limits::SPARE_FILINGS_A_DAY, DAY),
            spare_replacements: Quota::new(limits::SPARE_REPLACEMENTS_A_DAY, DAY),
        }
    }
}

/// What a relay holds. Its sizes are those at the last transaction.
pub(crate) struct StorageStats {
    pub(crate) mailboxes: u64,
    pub(crate) messages: u64,
    pub(crate) openings: u64,
    pub(crate) cards: u64,
    pub(crate) backups: u64,
    pub(crate) is_full: bool,
    pub(crate) used_bytes: u64,
    pub(crate) size_max_bytes: u64,
    pub(crate) backups_bytes: u64,
    pub(crate) backups_max_bytes: u64,
    pub(crate) free_bytes: u64,
}

impl Ledger {
    /// Opens a home's database, and makes it for `url` if it is new. `None` if it has another
    /// format.
    pub(crate) fn open(
        home: &Path,
        url: Option<&RelayUrl>,
        outside: Arc<dyn Outside>,
    ) -> rusqlite::Result<Option<Self>> {
        // SQLite would make the file, which holds the key for pushes, readable for all. It reports
        // a failure itself.
        if !home.join(FILE).exists() {
            let _ = file::private().open(home.join(FILE));
        }

        let db = Connection::open(home.join(FILE))?;
        db.busy_timeout(BUSY_WAIT)?;
        db.set_prepared_statement_cache_capacity(128);
        db.execute_batch(SETTINGS)?;

        let format: i64 = db.pragma_query_value(None, "user_version", |row| row.get(0))?;
        match (format, url) {
            (0, Some(url)) => create_schema(&db, url)?,
            (0 | FORMAT, _) => {}
            _ => return Ok(None),
        }

        let sql = "SELECT url, disk FROM relay";
        let (url, disk): (String, i64) = db.query_row(sql, [], |row| row.try_into())?;

        Ok(Some(Self {
            db,
            home: home.to_owned(),
            outside,
            url: url
                .try_into()
                .map_err(|why: &str| rusqlite::Error::ToSqlConversionFailure(why.into()))?,
            database_id: disk.cast_unsigned(),
            size_max_bytes: u64::MAX,
            is_full: false,
            used_bytes: 0,
            free_bytes: 0,
            frames: Frames::default(),
            calls: Calls::default(),
            slots: Slots::default(),
            watchers: Watchers::default(),
            readers: Readers::default(),
            verified_proofs: VerifiedProofs::default(),
            touched: BTreeMap::new(),
            daily: DailyQuotas::new(),
            reads: AddressQuota::new(limits::READ_BYTES_A_MINUTE, Duration::from_secs(60)),
            spare_reads: Quota::new(limits::SPARE_READ_BYTES_A_MINUTE, Duration::from_secs(60)),
        }))
    }

    /// Begins a transaction, and measures whether the relay is full.
    pub(crate) fn begin(&mut self) -> RequestResult<()> {
        self.execute("BEGIN IMMEDIATE", [])?;

        let pragma = |name| self.query_number(name, []).unwrap_or_default();
        let page_bytes = pragma("PRAGMA page_size");
        let spare_bytes = pragma("PRAGMA freelist_count") * page_bytes;
        let used_bytes = (pragma("PRAGMA page_count") * page_bytes).saturating_sub(spare_bytes);

        self.used_bytes = used_bytes.saturating_sub(self.backups_bytes().unwrap_or_default());
        self.free_bytes = disk::free_and_whole_bytes(&self.home)
            .map_or(u64::MAX, |(free, _)| free)
            .max(spare_bytes);
        self.is_full =
            self.used_bytes >= self.size_max_bytes || self.free_bytes < DISK_RESERVE_BYTES;
        Ok(())
    }

    /// Runs work inside the transaction, and undoes it if it is refused.
    pub(crate) fn with_savepoint<T>(
        &mut self,
        work: impl FnOnce(&mut Self) -> RequestResult<T>,
    ) -> RequestResult<T> {
        if self.db.is_autocommit() {
            return Err(Refusal::Fault(None));
        }

        self.execute("SAVEPOINT attempt", [])?;
        let outcome = work(self);
        if outcome.is_err() {
            // This fails only if SQLite has given up the transaction, and then so does the commit.
            let _ = self.execute("ROLLBACK TO attempt", []);
        }

        let released = self.execute("RELEASE attempt", []);
        let value = outcome?;
        released?;
        Ok(value)
    }

    /// Commits the transaction, or rolls it back if that fails.
    pub(crate) fn commit(&mut self) -> RequestResult<()> {
        if let Err(refusal) = self.execute("COMMIT", []) {
            let _ = self.execute("ROLLBACK", []);
            return Err(refusal);
        }
        Ok(())
    }

    /// Removes expired frames and readers, and up to `SWEEP_ROWS` expired rows of each table. It
    /// first writes which mailboxes were used. Returns whether more work may be left.
    pub(crate) fn remove_expired(&mut self) -> RequestResult<bool> {
        let now = to_sql_millis(self.now());
        let today = self.today();
        self.frames.remove_expired(self.now());
        self.readers.remove_expired(self.now());
        self.drop_readers_if_restored()?;

        for _ in 0..SWEEP_ROWS {
            let Some((name, day)) = self.touched.pop_first() else {
                break;
            };
            self.execute(
                "UPDATE mailboxes SET read_day = max(read_day, ?) WHERE name = ?",
                params![day, name.0],
            )?;
        }
        // No mailbox may expire while its use is not written.
        if !self.touched.is_empty() {
            return Ok(true);
        }

        // A row has expired once its column is at or below the bound.
        let tables = [
            ("messages", "seq", "until", now),
            ("quote_requests", "id", "until", now),
            ("notices", "seq", "kept_until", now),
            ("listings", "seq", "until", now),
            ("backups", "name", "until", now),
            ("cards", "rowid", "until", now),
            (
                "mailboxes",
                "name",
                "read_day",
                today - MAILBOX_UNREAD_DAYS - 1,
            ),
        ];

        let sql = format!(
            "DELETE FROM mailboxes WHERE name IN
                (SELECT name FROM guest_mailboxes WHERE until <= ? LIMIT {SWEEP_ROWS})"
        );
        let mut has_more = self.execute(&sql, [now])? == SWEEP_ROWS;
        for (table, key, column, bound) in tables {
            let expired =
                format!("SELECT {key} FROM {table} WHERE {column} <= ? LIMIT {SWEEP_ROWS}");
            let sql = format!("DELETE FROM {table} WHERE {key} IN ({expired})");
            let removed = self.execute(&sql, [bound])?;
            has_more |= removed == SWEEP_ROWS;
        }
        Ok(has_more)
    }

    pub(crate) fn storage_stats(&self) -> RequestResult<StorageStats> {
        Ok(StorageStats {
            mailboxes: self.query_number("SELECT count(*) FROM mailboxes", [])?,
            messages: self.query_number("SELECT count(*) FROM messages", [])?,
            openings: self.query_number("SELECT count(*) FROM openings", [])?,
            cards: self.query_number("SELECT count(*) FROM cards", [])?,
            backups: self.query_number("SELECT count(*) FROM backups", [])?,
            is_full: self.is_full,
            used_bytes: self.used_bytes,
            size_max_bytes: self.size_max_bytes,
            backups_bytes: self.backups_reserved_bytes()?,
            backups_max_bytes: self.size_max_bytes / limits::BACKUPS_SHARE,
            free_bytes: self.free_bytes,
        })
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.outside.now()
    }

    /// The current UTC day, in days since 1970.
    pub(super) fn today(&self) -> i64 {
        self.now().day().cast_signed()
    }

    pub(super) fn require_free_space(&self) -> RequestResult<()> {
        if self.is_full {
            Err(Refusal::FULL)
        } else {
            Ok(())
        }
    }

    /// Charges an answer's `items` and its number of `gone` ids to the reader's allowance for this
    /// minute. Only the next read can be refused, since this one's work is done.
    pub(super) fn count_read<'a>(
        &mut self,
        by: ClientAddress,
        items: impl Iterator<Item = &'a Item>,
        gone: usize,
    ) {
        let items_bytes: u64 = items.map(|item| weight(item.body.as_bytes())).sum();
        let bytes = items_bytes + (gone * WEIGHT_MIN_BYTES) as u64;
        if bytes > 0 {
            self.reads.add(by, bytes, self.now());
        }
    }

    /// Allocates the next position for a stored row. It is the time in microseconds, raised if
    /// needed so that it only grows. So a cursor does not reveal how much others have posted.
    pub(super) fn next_seq(&self) -> RequestResult<i64> {
        self.execute(
            "UPDATE relay SET seq = max(seq + 1, ?)",
            [micros(self.now())],
        )?;
        self.last_seq()
    }

    /// The last position that was allocated to a stored row.
    pub(super) fn last_seq(&self) -> RequestResult<i64> {
        self.query_value("SELECT seq FROM relay", [])?
            .ok_or(Refusal::Fault(None))
    }

    /// Writes positions as a cursor: the database's id and each position in hexadecimal, joined by
    /// dots.
    pub(super) fn format_cursor(&self, positions: &[i64]) -> String {
        let mut cursor = format!("{:x}", self.database_id);
        for position in positions {
            cursor = format!("{cursor}.{position:x}");
        }
        cursor
    }

    /// Parses a cursor into its positions. `None` if it is malformed, of another database, or ahead
    /// of this one.
    pub(super) fn parse_cursor<const N: usize>(
        &self,
        cursor: &str,
    ) -> RequestResult<Option<[i64; N]>> {
        let Some(rest) = cursor.strip_prefix(&format!("{:x}.", self.database_id)) else {
            return Ok(None);
        };

        let numbers: Option<Vec<i64>> = rest
            .split('.')
            .map(|part| i64::from_str_radix(part, 16).ok())
            .collect();
        let last = self.last_seq()?;
        Ok(numbers
            .and_then(|numbers| <[i64; N]>::try_from(numbers).ok())
            .filter(|positions| positions[0] <= last))
    }

    /// Runs a statement, and returns how many rows it changed.
    pub(super) fn execute(&self, sql: &str, values: impl Params) -> RequestResult<usize> {
        Ok(self.db.prepare_cached(sql)?.execute(values)?)
    }

    /// The first column of the first row.
    pub(super) fn query_value<T: FromSql>(
        &self,
        sql: &str,
        values: impl Params,
    ) -> RequestResult<Option<T>> {
        Ok(self
            .db
            .prepare_cached(sql)?
            .query_row(values, |row| row.get(0))
            .optional()?)
    }

    /// A count or a sum, where no row means 0.
    pub(super) fn query_number(&self, sql: &str, values: impl Params) -> RequestResult<u64> {
        let number: Option<i64> = self.query_value::<Option<i64>>(sql, values)?.flatten();
        Ok(number.unwrap_or(0).cast_unsigned())
    }

    /// The first column of all rows.
    pub(super) fn query_column<T: FromSql>(
        &self,
        sql: &str,
        values: impl Params,
    ) -> RequestResult<Vec<T>> {
        let rows: Vec<(T,)> = self.query_rows(sql, values)?;
        Ok(rows.into_iter().map(|(value,)| value).collect())
    }

    /// All rows, as tuples.
    pub(super) fn query_rows<T>(&self, sql: &str, values: impl Params) -> RequestResult<Vec<T>>
    where
        T: for<'a> TryFrom<&'a Row<'a>, Error = rusqlite::Error>,
    {
        let mut statement = self.db.prepare_cached(sql)?;
        let rows = statement.query_map(values, |row| T::try_from(row))?;
        Ok(rows.collect::<Result<_, _>>()?)
    }
}

/// Creates the tables and the database's id.
fn create_schema(db: &Connection, url: &RelayUrl) -> rusqlite::Result<()> {
    let disk = rng().next_u64().cast_signed();
    db.execute_batch(concat!("BEGIN IMMEDIATE;", include_str!("schema.sql")))?;
    db.execute(
        "INSERT INTO relay VALUES (?, randomblob(32), ?, 0, '')",
        params![url.as_str(), disk],
    )?;
    db.execute_batch(&format!("PRAGMA user_version = {FORMAT}; COMMIT"))
}

/// A time as the database stores it.
pub(super) fn to_sql_millis(time: Timestamp) -> i64 {
    i64::try_from(time.as_millis()).unwrap_or(i64::MAX)
}

pub(super) fn from_sql_millis(millis: i64) -> Timestamp {
    Timestamp::from_millis(millis.cast_unsigned())
}

/// The registered domain of a host, or else the host. Limits count by it, since subdomains are
/// free.
pub(crate) fn registered_name(host: &str) -> &str {
    registered_domain(host).unwrap_or(host)
}
