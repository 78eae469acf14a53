//! Every cap of the daemon and its control API: name, value, unit, and why.

use std::time::Duration;

use allod_protocol::model::limits::STEP_MAX_BYTES;

/// Connections to the control socket at once. Further ones wait in the system's backlog. Count.
pub const CONNECTIONS_MAX: usize = 256;
/// Watchers at once: each holds its connection for good, so most connections stay free for commands. Count.
pub const WATCHERS_MAX: usize = 32;
/// One request's line and headers: a few hundred paths in one `get`. Bytes.
pub const HEAD_MAX_BYTES: usize = 64 * 1024;
/// One request's body: two values of the largest size as Base64, and their paths. Bytes.
pub const BODY_MAX_BYTES: usize = 1024 * 1024;
/// One imported file: some years of a bank's or a phone's export. Bytes.
pub const IMPORT_MAX_BYTES: usize = 256 * 1024 * 1024;
/// How long a caller may take for its headers, and then for its body.
pub const CALLER_DEADLINE: Duration = Duration::from_secs(10);
/// How long a caller may wait for a pairing's next stage. It is below the usual timeouts of proxies and clients.
pub const LONG_POLL: Duration = Duration::from_secs(25);
/// Events that are kept for a watcher that reconnects. Count.
pub const RING_MAX: usize = 1_024;
/// A watcher hears something at least this often, so that both sides notice a dead connection.
pub const WATCH_KEEP_ALIVE: Duration = Duration::from_secs(15);
/// Pairings whose last view is kept for a caller whose wait ran out. Count.
pub const PAIRINGS_SHOWN_MAX: usize = 128;
/// Items of a listing unless the caller says otherwise. Count.
pub const PAGE_DEFAULT: usize = 100;
/// Items of a listing at most. Count.
pub const PAGE_MAX: usize = 1_000;
/// Field writes of an import in one command: one step of the engine. Count.
pub const IMPORT_WRITES_MAX: usize = 1_000;
/// Bytes of an import in one command, unless one record alone has more. Bytes.
pub const IMPORT_CHUNK_MAX_BYTES: usize = 200 * 1024;

/// Orders queued for the engine's thread: one for each possible connection. Count.
pub const ORDERS_MAX: usize = 256;
/// Network events that wait for the engine's thread: beyond it peers are told that we are busy. Count.
pub const NETWORK_EVENTS_MAX: usize = 512;
/// Commands that are not answered yet. Count.
pub const TICKETS_MAX: usize = 1_024;
/// Events that share one commit: their callers wait for each other. Count.
pub const BATCH_EVENTS_MAX: usize = 256;
/// Writes that share one commit; one step may exceed it, alone. Bytes.
pub const BATCH_MAX_BYTES: usize = STEP_MAX_BYTES;
/// A passphrase: a long sentence. Bytes.
pub const PASSPHRASE_MAX_BYTES: usize = 1_024;
/// Rows of a backup that are read from the store at once: some tens of KiB, or a few MiB where values are long. Count.
pub const BACKUP_PAGE_ROWS: usize = 64;
/// Rows of a backup that share a commit when it is restored. Count.
pub const RESTORE_WRITES_MAX: usize = 1_000;
/// Backups that are made or fetched at once: each is a file as long as the store until its caller has it. Count.
pub const BACKUPS_MAX: usize = 1;
/// Files that the process must be allowed to have open: about twenty of its own, some callers and some peers. Count.
pub const FILES_MIN: u64 = 64;
/// The limit of open files that the process asks for: several times all callers, links and strangers at their caps. Count.
pub const FILES_WANTED: u64 = 4_096;
/// How long the engine waits for a free file descriptor. Silent strangers are disconnected sooner than that.
pub const FILES_AWAITED: Duration = Duration::from_secs(15);
/// One part in this many of the disk is reserved for the owner. While less is free, each peer has a small quota. Count.
pub const ROOM_KEPT_SHARE: u64 = 20;
/// The smallest reserve: several times the writes that can be in flight when the shortage is noticed. Bytes.
pub const ROOM_KEPT_MIN_BYTES: u64 = 16 * 1024 * 1024;
/// The largest reserve: some hundred thousand entries, or the backup of a usual home. Bytes.
pub const ROOM_KEPT_MAX_BYTES: u64 = 256 * 1024 * 1024;
/// The disk is full while less than this is free, or less than an eighth of a small disk. Bytes.
pub const FULL_BELOW_BYTES: u64 = 2 * 1024 * 1024;
/// The file that is held for taking back on a full disk, or a quarter of a small disk. Bytes.
pub const RESERVE_MAX_BYTES: u64 = 8 * 1024 * 1024;
/// What any write gets from that file: two segments of sled's log, since a commit may end one and begin the next. Bytes.
pub const RELEASED_MIN_BYTES: u64 = 1024 * 1024;
/// A write gets this many times its own size on top, since the stores rewrite whole pages. Count.
pub const RELEASED_FACTOR: u64 = 4;
/// How often an idle node with a nearly full disk checks for free space.
pub const ROOM_LOOKED_AT: Duration = Duration::from_secs(2);
/// How often the node checks that its home has not been moved or removed.
pub const HOME_LOOKED_AT: Duration = Duration::from_secs(2);
/// How long a stopping node gives the network to say goodbye, and callers to read their answers.
pub const GOODBYE: Duration = Duration::from_secs(3);
/// How long a starting node waits for one that is stopping.
pub const PREDECESSOR: Duration = Duration::from_secs(5);
