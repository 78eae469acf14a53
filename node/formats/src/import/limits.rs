//! Every cap of the importers: name, value, unit, and why.

use allod_platform::sandbox::{Allowance, Limits, MIB};

/// One file. It is read into memory, and its records take several times as much. Bytes.
pub const FILE_MAX_BYTES: usize = 256 * 1024 * 1024;
/// Records of one file: ten years of a busy shop's sales. Count.
pub const RECORDS_MAX: usize = 1_000_000;
/// Skips that are listed. Further ones are only counted. Count.
pub const SKIPS_MAX: usize = 10_000;
/// The texts that the listed skips quote, such as the title of a column in each row. Bytes.
pub const SKIPS_MAX_BYTES: usize = 1024 * 1024;
/// A text that a file states once and each of its records repeats. An IBAN has 34. Bytes.
pub const LABEL_MAX_BYTES: usize = 256;
/// A field name derived from a file. It leaves room for a number and a suffix such as `.label`. Bytes.
pub const FOREIGN_NAME_MAX_BYTES: usize = 48;
/// A record id made from a name: still a word and not a paragraph. Bytes.
pub const SLUG_MAX_BYTES: usize = 64;
/// The sample from which the format is detected. Bytes.
pub const SNIFF_MAX_BYTES: usize = 64 * 1024;
/// The sample from which a legacy encoding is guessed. More does not improve the guess. Bytes.
pub const ENCODING_SAMPLE_MAX_BYTES: usize = 4 * 1024 * 1024;
/// Lines that are searched for a table's separator and header. Count.
pub const HEADER_SEARCH_LINES: usize = 50;
/// Restarts after an unclosed quotation mark. Each may scan the rest of the file. Count.
pub const UNCLOSED_QUOTES_MAX: usize = 20;
/// Columns of a table: a year of quarter hours of a day, side by side. Count.
pub const COLUMNS_MAX: usize = 4_096;
/// One object of a JSON file. In memory it may take thirty times as much. Bytes.
pub const JSON_ITEM_MAX_BYTES: usize = 8 * 1024 * 1024;
/// One property of a vCard: the largest value in Base64, folded, has 356 KiB. Bytes.
pub const PROPERTY_MAX_BYTES: usize = 1024 * 1024;
/// Properties of one vCard: many times what a record holds. Count.
pub const PROPERTIES_PER_CARD_MAX: usize = 4_096;
/// Parts of one batch of payments that become fields. Each takes up to six of the 512 that a record has. Count.
pub const BATCH_PARTS_MAX: usize = 80;
/// Elements of an XML file: twenty years of quarter hours. Each takes about 150 bytes of memory. Count.
pub const ELEMENTS_MAX: usize = 4_000_000;
/// How many times its own size an archive may unpack to. Exports reach 30, and bombs 1,000. Ratio.
pub const RATIO_MAX: u64 = 200;
/// All that is unpacked of one archive. Pictures and the like are passed over, and hardly count. Bytes.
pub const ARCHIVE_MAX_BYTES: u64 = 4 * 1024 * 1024 * 1024;
/// The headers of one mail. Those of large providers reach 20 KiB. Bytes.
pub const MAIL_HEAD_MAX_BYTES: usize = 64 * 1024;
/// The block in which an mbox is read. It fits the processor's cache. Bytes.
pub const MAIL_BLOCK_BYTES: usize = 512 * 1024;
/// Companies in one survey of mail, and likewise people. Twenty years of mail have a few thousand. Count.
pub const SENDERS_MAX: usize = 20_000;
/// One sender or person of a survey as JSON: several times the longest names and addresses. Bytes.
pub const SENDER_MAX_BYTES: usize = 4 * 1024;
/// The name of a file in an archive, with its folders. Bytes.
pub const MEMBER_NAME_MAX_BYTES: usize = 1024;
/// All that a reader says about a file besides its records, as JSON. Mostly these are the listed skips. Bytes.
pub const OUTCOME_MAX_BYTES: usize = 8 * 1024 * 1024;

/// What the records of a file may take in memory. Bank rows take 15 times their bytes, and terse readings or a
/// compressed workbook up to 60 times. The base is small, since each file of an archive gets it anew. Bytes.
pub const PRODUCED_BYTES: Allowance = Allowance { base: MIB / 4, per_mib: 96 * MIB, most: 4_096 * MIB };
/// All files of a collected archive may together become as much as one file of this many times its size. Ratio.
pub const COLLECTED_RATIO_MAX: u64 = 4;
/// Optimised, a MiB of rows takes under a second, and one of a workbook a few. Seconds.
const PROCESSOR_SECONDS: Allowance = Allowance { base: 30, per_mib: 30, most: 1_800 };
/// The child that reads records. While it works, a reader holds up to three times what it produces.
pub const READING: Limits = Limits {
    memory_bytes: Allowance { base: 512 * MIB, per_mib: 192 * MIB, most: 12_288 * MIB },
    processor_seconds: PROCESSOR_SECONDS,
    output_bytes: Allowance { base: 64 * MIB, ..PRODUCED_BYTES },
    children: 2,
};
/// The child that unpacks archives and sums up mail. It holds one member, in a buffer that doubles as it grows.
pub const OPENING: Limits = Limits {
    memory_bytes: Allowance::fixed(1_536 * MIB),
    processor_seconds: PROCESSOR_SECONDS,
    output_bytes: Allowance { base: 16 * MIB, per_mib: RATIO_MAX * MIB, most: 2 * ARCHIVE_MAX_BYTES },
    children: 4,
};
