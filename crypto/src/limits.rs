//! Every cap of this crate: name, value, unit, and why. A test hits each one.

/// Padded plaintexts up to this size are sealed in one piece, and larger ones in chunks of this size.
pub const SEAL_CHUNK_BYTES: usize = 64 * 1024;

/// The smallest padded plaintext: short values of a record (a first name, a postcode, a date) all look alike.
pub const PADDED_MIN_BYTES: usize = 256;

/// The sizes to which messages of a session are padded. The first holds a revocation or a few changed fields. The third stays below the 64 KiB
/// that the network takes from any peer without delay.
pub const MESSAGE_SIZES_BYTES: [usize; 4] = [4 * 1024, 16 * 1024, 56 * 1024, 256 * 1024];

/// The plaintext of one part of a backup, which its reader holds in memory at once.
pub const BACKUP_PART_MAX_BYTES: usize = 4 * SEAL_CHUNK_BYTES;

/// Argon2's memory cost. One try takes about 130 ms on one core of a small server.
pub const PASSPHRASE_MEMORY_KIB: u32 = 64 * 1024;
pub const PASSPHRASE_PASSES: u32 = 3;
pub const PASSPHRASE_LANES: u32 = 1;

/// A vault file that asks for more is damaged or hostile: reading one must not take the machine's memory or minutes.
pub const PASSPHRASE_MEMORY_MAX_KIB: u32 = 1024 * 1024;
pub const PASSPHRASE_PASSES_MAX: u32 = 10;
pub const PASSPHRASE_LANES_MAX: u32 = 4;

/// Longest text that is read as a recovery phrase: 24 words of at most 8 letters, with room for odd spacing.
pub const PHRASE_TEXT_MAX_BYTES: usize = 1024;

/// The size of the replay window. It exceeds the number of requests that can be in flight.
pub const REPLAY_WINDOW_MESSAGES: u64 = 1024;

/// Longest payload in the answer to a session's first message: Noise ends at 65,535 bytes, and the answer needs 48 of them.
pub const SESSION_PAYLOAD_MAX_BYTES: usize = 32 * 1024;

/// The addresses in an invitation of version 1.
pub const INVITATION_V1_ADDRESSES_MAX: usize = 2;

/// The ways in an invitation of version 2: a name and both families over two transports are six, and later kinds need
/// room.
pub const INVITATION_WAYS_MAX: usize = 16;

/// Longest host name in an invitation's address, as DNS has it.
pub const HOST_NAME_MAX_BYTES: usize = 253;

/// Longest text of an invitation: six addresses, two of them with the longest host name, take 1,075 characters.
pub const INVITATION_TEXT_MAX_BYTES: usize = 2048;

/// Longest text that is searched for an invitation: a long mail.
pub const INVITATION_SEARCHED_MAX_BYTES: usize = 64 * 1024;
