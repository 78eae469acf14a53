//! Every bound on what a server may make us hold or wait for.

use std::time::Duration;

/// For all paths to a server. It leaves ten seconds of [`LOGIN_TIMEOUT`].
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);
/// For connecting and logging in. Providers delay a refused login by several seconds.
pub const LOGIN_TIMEOUT: Duration = Duration::from_secs(25);
/// How long a server may stay silent in the middle of a command.
pub const SILENCE_MAX: Duration = Duration::from_secs(90);
/// For one whole command. The largest mail takes this long at 700 kbit/s. RFC 5321 asks for as much
/// after `DATA`.
pub const COMMAND_TIMEOUT: Duration = Duration::from_secs(600);
/// For logging out, whose answer does not matter.
pub const LOGOUT_TIMEOUT: Duration = Duration::from_secs(2);

/// How many summaries one call fetches.
pub const BATCH_MAX: usize = 500;
/// A mail's header is cut here. Those of large providers have up to 20 KiB.
pub const HEADER_MAX_BYTES: usize = 64 << 10;
/// A file of 32 MiB has 44 MiB in Base64.
pub const BODY_MAX_BYTES: usize = 48 << 20;
/// One response, apart from the body that was asked for. A longer one is skipped.
pub const RESPONSE_MAX_BYTES: usize = 512 << 10;
/// The list of a folder's UIDs, which has room for a million mails.
pub const SEARCH_MAX_BYTES: usize = 12 << 20;
/// The UIDs of a folder that a server lists in several answers.
pub const UIDS_MAX: usize = 2_000_000;
/// All that one command may read, including what is skipped. Before the login it is
/// [`RESPONSE_MAX_BYTES`].
pub const COMMAND_MAX_BYTES: usize = 256 << 20;
/// How deep the lists of a response may nest. A signed, forwarded mail with pictures reaches about
/// ten.
pub const DEPTH_MAX: usize = 32;
/// How many values one response may have. A part of a mail has about twenty.
pub const VALUES_MAX: usize = 20_000;
/// The most folders that are listed.
pub const FOLDERS_MAX: usize = 5_000;
/// The name of a folder.
pub const NAME_MAX_BYTES: usize = 1_000;
/// How much of a server's refusal is shown.
pub const REASON_MAX_CHARS: usize = 200;

/// How many names of a mail's files are reported, and how many bytes of each. A file's name is
/// often given twice.
pub const FILE_NAMES_MAX: usize = 20;
pub const FILE_NAME_MAX_BYTES: usize = 200;
