//! The limits of the importers, each with its reason.

mod children;

use allod_platform::sandbox::{Allowance, MIB};

pub(crate) use self::children::*;

/// The largest file. It is read into memory, and its encoded records take about twice as much.
pub const FILE_MAX_BYTES: usize = 256 * 1024 * 1024;
/// The most records in one file, enough for ten years of a busy shop's sales.
pub const RECORDS_MAX: usize = 1_000_000;
/// The most texts that a file's encoded records share, enough for forty years of days. Further ones
/// are spelled out.
pub(crate) const WORDS_MAX: usize = 16_384;
/// The longest of those texts, enough for a field's name and for a natural key with an account.
pub(crate) const WORD_MAX_BYTES: usize = 120;
/// The most natural keys of a record. A reader makes one for a field at most, and a few for the
/// whole.
pub(crate) const NATURAL_KEYS_MAX: usize = 1_024;
/// The most skips that are listed. Further ones are only counted.
pub(crate) const SKIPS_MAX: usize = 10_000;
/// The total size of the texts that the listed skips quote, such as a column's title for each row.
pub(crate) const SKIPS_MAX_BYTES: usize = 1024 * 1024;
/// The longest text that a file states once and each of its records repeats. An IBAN has 34 bytes.
pub const LABEL_MAX_BYTES: usize = 256;
/// The size of the sample from which the format is detected.
pub(crate) const SNIFF_MAX_BYTES: usize = 64 * 1024;
/// The number of lines that are searched for a table's separator and header.
pub(crate) const HEADER_SEARCH_LINES: usize = 50;
/// The most restarts after an unclosed quotation mark. Each may scan the rest of the file.
pub(crate) const UNCLOSED_QUOTES_MAX: usize = 20;
/// The most columns of a table, far more than one for each day of a year or each quarter hour of a
/// day.
pub const COLUMNS_MAX: usize = 4_096;
/// The largest object in a JSON file. In memory it may take thirty times as much.
pub const JSON_ITEM_MAX_BYTES: usize = 8 * 1024 * 1024;
/// The largest property of a vCard. The largest value takes 356 KiB in folded Base64.
pub(crate) const PROPERTY_MAX_BYTES: usize = 1024 * 1024;
/// The most properties of one vCard, many times what a record holds.
pub(crate) const PROPERTIES_PER_CARD_MAX: usize = 4_096;
/// The most parts of a payment batch that become fields. Each takes up to six of a record's 512
/// fields.
pub(crate) const BATCH_PARTS_MAX: usize = 80;
/// The most elements of an XML file, enough for twenty years of quarter hours. Each takes about 150
/// bytes of memory.
pub(crate) const ELEMENTS_MAX: usize = 4_000_000;
/// How many times its own size an archive may unpack to. Real exports reach 30, and zip bombs
/// 1,000.
pub(crate) const RATIO_MAX: u64 = 200;
/// The total that is unpacked from one archive. Pictures and the like are skipped, and hardly
/// count.
pub(crate) const ARCHIVE_MAX_BYTES: u64 = 4 * 1024 * 1024 * 1024;
/// The size of one mail's headers. Those of large providers reach 20 KiB.
pub(crate) const MAIL_HEAD_MAX_BYTES: usize = 64 * 1024;
/// The largest mail that is read. The largest document takes 44 MiB in Base64.
pub const MAIL_MAX_BYTES: usize = 48 << 20;
/// The size of the blocks in which a health export is read. One fits the processor's cache.
pub(crate) const HEALTH_BLOCK_BYTES: usize = 512 * 1024;
/// The longest address for unsubscribing. Those of mailing services reach 1,000 bytes.
pub(crate) const UNSUBSCRIBE_MAX_BYTES: usize = 2_000;
/// The most samples that are kept of a health export, each in about four bytes. A gigabyte of XML
/// has two million.
pub(crate) const HEALTH_SAMPLES_MAX: usize = 20_000_000;
/// The most records of a health export, enough for thirty years with four sources of each measure.
pub(crate) const HEALTH_DAYS_MAX: usize = 250_000;
/// The most sources of a health export, and the most lists that are named as left out. HealthKit
/// has about 200 types.
pub(crate) const HEALTH_NAMES_MAX: usize = 1_000;
/// The largest bill or other document, enough for a long contract from a scanner.
pub const DOCUMENT_MAX_BYTES: usize = 32 * 1024 * 1024;
/// The text of a document that is kept for search, about twenty full pages.
pub(crate) const DOCUMENT_TEXT_MAX_BYTES: usize = 64 * 1024;
/// The most pages of a PDF whose text is read. A bill has its total long before.
pub(crate) const PAGES_MAX: usize = 50;
/// The most letters of one page. Small print has 20,000.
pub(crate) const PAGE_LETTERS_MAX: usize = 50_000;
/// How deep the forms of a PDF and the parents of a page are followed. Either may form a circle.
pub(crate) const PDF_DEPTH_MAX: usize = 12;

/// The memory that a file's records would take if all were decoded. Bank rows take 15 times their
/// size, and terse readings or a compressed workbook up to 60 times. The base is small, since each
/// file of an archive gets its own.
pub(crate) const PRODUCED_BYTES: Allowance = Allowance {
    base: MIB / 4,
    per_mib: 96 * MIB,
    max: 4_096 * MIB,
};
/// The files of a collected archive together get the budget of one file of this many times the
/// archive's size.
pub(crate) const COLLECTED_RATIO_MAX: u64 = 4;
/// The documents of a collected archive may take this much in any case, since invoices in XML
/// shrink far more than that.
pub(crate) const COLLECTED_ORIGINALS_BYTES: u64 = MIB;
