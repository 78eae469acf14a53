//! The limits of the daemon and its control API, each with its reason.

use std::time::Duration;

use allod_protocol::model::limits::STEP_MAX_BYTES;

/// Simultaneous connections to the control socket. Further ones wait in the system's backlog.
pub const CONNECTIONS_MAX: usize = 256;
/// Simultaneous watchers. Each holds its connection indefinitely, so this leaves most connections
/// for commands.
pub const WATCHERS_MAX: usize = 32;
/// The size of a request's line and headers, enough for a few hundred paths in one `get`.
pub const REQUEST_HEAD_MAX_BYTES: usize = 64 * 1024;
/// The size of a request's body, enough for two values of the largest size in Base64 and their
/// paths.
pub const BODY_MAX_BYTES: usize = 1024 * 1024;
/// The size of an imported file, enough for some years of a bank's or a phone's export.
pub const IMPORT_MAX_BYTES: usize = 256 * 1024 * 1024;
/// How long a caller may take for its headers, and then for its body.
pub const CALLER_DEADLINE: Duration = Duration::from_secs(10);
/// The number of events that are kept for a watcher that reconnects.
pub const EVENTS_RETAINED_MAX: usize = 1_024;
/// A watcher is sent something at least this often, so that both sides notice a dead connection.
pub const WATCH_KEEP_ALIVE: Duration = Duration::from_secs(15);
/// The number of pairings whose last state is kept for a caller whose wait timed out.
pub const PAIRINGS_SHOWN_MAX: usize = 128;
/// The default number of items in one page of a listing.
pub const PAGE_DEFAULT: usize = 100;
/// The most items in one page of a listing.
pub const PAGE_MAX: usize = 1_000;
/// The most field writes of an import in one command, which is one step of the engine.
pub const IMPORT_WRITES_MAX: usize = 1_000;
/// The most bytes of an import in one command, unless a single record is larger.
pub const IMPORT_CHUNK_MAX_BYTES: usize = 200 * 1024;

/// The length of the engine thread's queue of orders, which is one for each possible connection.
pub const ORDERS_MAX: usize = 256;
/// The length of the engine thread's queue of network events. When it is full, peers are told that
/// we are busy.
pub const NETWORK_EVENTS_MAX: usize = 512;
/// The most commands that may wait for their answers.
pub const TICKETS_MAX: usize = 1_024;
/// The most events that share one commit. Their callers wait for each other.
pub const BATCH_EVENTS_MAX: usize = 256;
/// The size of the writes that share one commit. A single step may exceed it.
pub const BATCH_MAX_BYTES: usize = STEP_MAX_BYTES;
/// The longest passphrase, enough for a long sentence.
pub const PASSPHRASE_MAX_BYTES: usize = 1_024;
/// The number of rows that a backup reads at once. They take some tens of KiB, or a few MiB if
/// values are long.
pub const BACKUP_PAGE_ROWS: usize = 64;
/// The number of rows that share a commit during a restore.
pub const RESTORE_WRITES_MAX: usize = 1_000;
/// Simultaneous downloads of backups. Each takes as much disk space as the store until its caller
/// has fetched it.
pub const BACKUPS_MAX: usize = 1;
/// The lowest acceptable limit of open files. The node needs about twenty, and the rest is for
/// callers and peers.
pub const FILES_MIN: u64 = 64;
/// The limit of open files that the process asks for. It is several times the most callers, links
/// and strangers.
pub const FILES_WANTED: u64 = 4_096;
/// How long the engine waits for a free file descriptor. Silent strangers are disconnected sooner
/// than that.
pub const FILE_DESCRIPTOR_TIMEOUT: Duration = Duration::from_secs(15);
/// One part in this many of the disk is reserved for the owner. While less is free, each peer has a
/// small quota.
pub const OWNER_RESERVE_DIVISOR: u64 = 20;
/// The least space kept for the owner. It is several times the writes in flight when a shortage is
/// noticed.
pub const OWNER_RESERVE_MIN_BYTES: u64 = 16 * 1024 * 1024;
/// The most space kept for the owner, enough for some hundred thousand entries or the backup of a
/// usual home.
pub const OWNER_RESERVE_MAX_BYTES: u64 = 256 * 1024 * 1024;
/// The disk counts as full while less than this is free, or less than an eighth of a small disk.
pub const FULL_BELOW_BYTES: u64 = 2 * 1024 * 1024;
/// The size of the reserve file that allows revoking on a full disk. On a small disk it takes a
/// quarter.
pub const RESERVE_MAX_BYTES: u64 = 8 * 1024 * 1024;
/// The free space that every write is given. It is two segments of sled's log, since a commit may
/// end one and begin the next.
pub const RELEASED_MIN_BYTES: u64 = 1024 * 1024;
/// A write is also given this many times its own size, since the stores rewrite whole pages.
pub const RELEASED_FACTOR: u64 = 4;
/// How often an idle node with a nearly full disk checks for free space.
pub const DISK_CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// How often the node checks that its home has not been moved or removed.
pub const HOME_CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// How long a stopping node waits for the network to close its connections, and for callers to read
/// their answers.
pub const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);
/// How long a starting node waits for one that is stopping.
pub const PREDECESSOR_TIMEOUT: Duration = Duration::from_secs(5);
/// The largest settings file, which is a hundred times what the settings need.
pub const CONFIG_MAX_BYTES: u64 = 64 * 1024;
/// The largest vault file, which is several times its 256 buckets with two generations each.
pub const VAULT_MAX_BYTES: u64 = 1024 * 1024;
/// Keys that begin with this byte are reserved for the store engines' own rows.
pub const RESERVED_TABLE: u8 = 0xFE;
