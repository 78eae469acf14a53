//! The limits of the sandbox's children, and of what they send.

use allod_platform::sandbox::{Allowance, Limits, MIB};

use super::{PRODUCED_BYTES, RATIO_MAX};

/// The size of an encoded record without its fields. Its identifier and its subject come from a
/// cell each.
pub(crate) const HEAD_MAX_BYTES: usize = 1024 * 1024;
/// The longest name of a file in an archive, including its folders.
pub(crate) const MEMBER_NAME_MAX_BYTES: usize = 1024;
/// The size of a reader's result as JSON, without the records. Most of it is the listed skips.
pub(crate) const OUTCOME_MAX_BYTES: usize = 8 * 1024 * 1024;
/// All that is passed on from one archive or file of mail. A large provider stores a third of it.
const OPENED_MAX_BYTES: u64 = 64 * 1024 * MIB;

/// In an optimised build, a MiB of rows takes under a second, and a MiB of a workbook a few
/// seconds.
const PROCESSOR_SECONDS: Allowance = Allowance {
    base: 30,
    per_mib: 30,
    max: 1_800,
};
/// The limits of the child that reads records. While it works, a reader holds up to three times
/// what it produces.
pub(crate) const READER_LIMITS: Limits = Limits {
    memory_bytes: Allowance {
        base: 512 * MIB,
        per_mib: 192 * MIB,
        max: 12_288 * MIB,
    },
    processor_seconds: PROCESSOR_SECONDS,
    output_bytes: Allowance {
        base: 64 * MIB,
        ..PRODUCED_BYTES
    },
    children: 2,
};
/// The limits of the child that unpacks archives and cuts up mail. It holds one member, in a
/// buffer that doubles as it grows.
pub(crate) const OPENER_LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(1_536 * MIB),
    processor_seconds: PROCESSOR_SECONDS,
    output_bytes: Allowance {
        base: 16 * MIB,
        per_mib: RATIO_MAX * MIB,
        max: OPENED_MAX_BYTES,
    },
    children: 4,
};
/// The limits of the child that reads the headers of mails. A MiB of them
/// takes a few milliseconds.
pub(crate) const MAIL_HEADER_LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance {
        base: 10,
        per_mib: 2,
        max: 120,
    },
    output_bytes: Allowance {
        base: 16 * MIB,
        per_mib: 8 * MIB,
        max: 256 * MIB,
    },
    children: 2,
};
/// The limits of the child that reads a document. Anybody can mail one, so they don't grow with the
/// file.
pub(crate) const DOCUMENT_LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance::fixed(10),
    output_bytes: Allowance::fixed(MIB),
    children: 2,
};
