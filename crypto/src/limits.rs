//! The limits of this crate, each with its reason. A test hits each one.

/// Padded plaintexts up to this size are sealed in one piece, and larger ones in chunks of this
/// size.
pub const SEAL_CHUNK_BYTES: usize = 64 * 1024;

/// The smallest padded plaintext. It gives short values, such as a first name, a postcode or a
/// date, the same length.
pub const PADDED_MIN_BYTES: usize = 256;

/// The sizes to which messages of a session are padded. The first holds a revocation or a few
/// changed fields. The third stays below the 64 KiB that the network takes from any peer without
/// delay.
pub const MESSAGE_SIZES_BYTES: [usize; 4] = [4 * 1024, 16 * 1024, 56 * 1024, 256 * 1024];

/// The largest plaintext of one part of a backup, which its reader holds in memory at once.
pub const BACKUP_PART_MAX_BYTES: usize = 4 * SEAL_CHUNK_BYTES;

/// Argon2's memory cost. One try takes about 130 ms on one core of a small server.
pub const PASSPHRASE_MEMORY_KIB: u32 = 64 * 1024;
/// Argon2's time cost, in passes over the memory.
pub const PASSPHRASE_PASSES: u32 = 3;
/// Argon2's degree of parallelism.
pub const PASSPHRASE_LANES: u32 = 1;

/// The most memory that a vault file may demand. These maximums keep a damaged or hostile file from
/// exhausting memory or taking minutes.
pub const PASSPHRASE_MEMORY_MAX_KIB: u32 = 1024 * 1024;
/// The most passes that a vault file may demand.
pub const PASSPHRASE_PASSES_MAX: u32 = 10;
/// The most lanes that a vault file may demand.
pub const PASSPHRASE_LANES_MAX: u32 = 4;

/// The longest text that is parsed as a recovery phrase. It allows for 24 words of at most 8
/// letters and extra spacing.
pub const PHRASE_TEXT_MAX_BYTES: usize = 1024;

/// The size of the replay window. It exceeds the number of requests that can be in flight.
pub const REPLAY_WINDOW_MESSAGES: u64 = 1024;

/// The longest payload in the answer to a session's first message. A Noise message has at most
/// 65,535 bytes, and the answer itself needs 48.
pub const SESSION_PAYLOAD_MAX_BYTES: usize = 32 * 1024;

/// The most ways in an invitation. A name, IPv4 and IPv6 over two transports make six,
/// and the rest is for later kinds.
pub const INVITATION_WAYS_MAX: usize = 16;

/// The longest host name in an invitation's address, which is the limit of DNS.
pub const HOST_NAME_MAX_BYTES: usize = 253;

/// The longest text of an invitation. Six addresses, two of them with the longest host name, take
/// 1,075 characters.
pub const INVITATION_TEXT_MAX_BYTES: usize = 2048;

/// The longest text that is searched for an invitation. It allows for a long mail.
pub const INVITATION_SEARCHED_MAX_BYTES: usize = 64 * 1024;
