//! The reasons and positions of skipped input, and descriptions of files that give no records.
//!
//! These are ids with facts. The sentences are in the message catalogues.

use allod_protocol::model::refusal::Fact;
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Position {
    Line(u64),
    /// An item of a format without lines.
    Item(u64),
    /// One of several lists in an object.
    List(String),
    /// A sheet of a workbook.
    Sheet(String),
    /// A record of our own export.
    Record(u64),
    /// A field of a record of our own export.
    RecordField {
        item: u64,
        field: String,
    },
    /// All rows about somebody.
    About {
        name: String,
    },
    /// The row that matches a stored record.
    RowOf(String),
    /// The rest of the file, after the last listed skip.
    FurtherOn,
    /// All lists of a health export that are not read.
    OtherLists,
}

impl Position {
    /// The arguments with which a message describes this position. `place` selects the wording, and
    /// the others are its number or name.
    fn facts(&self) -> Vec<(&'static str, Fact)> {
        let (word, number, field) = match self {
            Self::Line(line) => ("line", Some(("line", *line)), None),
            Self::Item(item) => ("item", Some(("item", *item)), None),
            Self::Record(item) => ("record", Some(("item", *item)), None),
            Self::RecordField { item, field } => {
                ("record-field", Some(("item", *item)), Some(field.clone()))
            }
            Self::About { name } => ("about", None, Some(name.clone())),
            Self::RowOf(record) => ("row-of", None, Some(record.clone())),
            Self::List(name) => ("list", None, Some(name.clone())),
            Self::Sheet(name) => ("sheet", None, Some(name.clone())),
            Self::FurtherOn => ("further-on", None, None),
            Self::OtherLists => ("others", None, None),
        };
        let mut facts = vec![("place", Fact::Text(word.to_owned()))];
        facts.extend(number.map(|(name, number)| (name, Fact::Number(number))));
        facts.extend(field.map(|field| ("field", Fact::Text(field))));
        facts
    }
}

allod_protocol::refusals! {
    /// Why something was left out.
    #[derive(Serialize, Deserialize)]
    Reason:

    /// A line above the one that names the columns.
    AboveHeader { } = "import-skip-above-header";
    /// The names of the columns again.
    HeaderAgain { } = "import-skip-header-again";
    /// Another table in the same file.
    OtherTable { last_line: Number } = "import-skip-other-table";
    /// A row of units below the header.
    Units { } = "import-skip-units";
    /// A sum of the rows.
    Total { } = "import-skip-total";
    /// An opening or closing balance.
    Balance { } = "import-skip-balance";
    /// A payment without an amount.
    NoAmount { } = "import-skip-no-amount";
    /// A payment that never took place.
    Undone { } = "import-skip-undone";
    /// Text below or between the rows.
    NoDay { } = "import-skip-no-day";
    /// A line that begins with `#`.
    Remark { } = "import-skip-remark";
    /// A row with fewer cells than the header. It is still imported.
    ShortRow { cells: Number, columns: Number } = "import-skip-short-row";
    /// A date or number that cannot be parsed. It is imported as text.
    StaysText { column: Text } = "import-skip-stays-text";
    /// A byte that is invalid in the file's encoding. The rest of the line is imported.
    BrokenLetter { } = "import-skip-broken-letter";
    /// A payment before this one is missing, or its balance is wrong.
    BalanceGap { } = "import-skip-balance-gap";
    /// An amount with the other sign than the rest of its column. It is imported as going the other
    /// way.
    Reversal { } = "import-skip-reversal";
    /// The first or last row of a table without titles, if it is much shorter than the others.
    ShortEnd { } = "import-skip-short-end";
    /// Balances that don't match the payments.
    BalancesUnrelated { } = "import-skip-balances-unrelated";
    /// A quotation mark that never closes.
    OpenQuote { } = "import-skip-open-quote";
    /// An unclosed quotation mark that swallowed further lines.
    OpenQuotes { last_line: Number } = "import-skip-open-quotes";
    /// More cells than the header has.
    OtherWidth { cells: Number, columns: Number } = "import-skip-other-width";
    /// More fields than a record can have.
    TooManyFields { fields: Number, most: Number } = "import-skip-too-many-fields";
    /// A row, an item or a card without anything in it.
    NoValue { } = "import-skip-no-value";
    /// The same row again.
    SameRow { } = "import-skip-same-row";
    /// The same item again.
    SameItem { } = "import-skip-same-item";
    /// The same card again.
    SameCard { } = "import-skip-same-card";
    /// The value of `what` exceeds the size limit.
    ValueTooLarge { what: Text } = "import-skip-value-too-large";
    /// A JSON item that is not an object. `noun` names its type.
    NoObject { noun: Text } = "import-skip-no-object";
    /// A list beside the one whose items were taken.
    OtherList { count: Number, taken: Text } = "import-skip-other-list";
    /// A member of an export that is not a record.
    NoRecord { } = "import-skip-no-record";
    /// A record of a kind that was not asked for.
    OtherKind { kind: Text, wanted: Text } = "import-skip-other-kind";
    /// An invalid field name.
    NoName { text: Text } = "import-skip-no-name";
    /// The field `id`.
    OwnId { } = "import-skip-own-id";
    /// An unknown type.
    NoType { word: Text } = "import-skip-no-type";
    /// A value that is not of its type.
    NotOfType { text: Text, expected: Text } = "import-skip-not-of-type";
    /// A malformed list or map.
    BadShape { most: Number } = "import-skip-bad-shape";
    /// A card without its end.
    CardCutOff { } = "import-skip-card-cut-off";
    /// A card with too many properties.
    CardTooLong { most: Number } = "import-skip-card-too-long";
    /// A card that holds nothing.
    EmptyCard { } = "import-skip-empty-card";
    /// Lines that belong to no card.
    OutsideCards { lines: Number } = "import-skip-outside-cards";
    /// A property that exceeds the size limit.
    PropertyTooLarge { bytes: Number, most: Number } = "import-skip-property-too-large";
    /// A line that is not a property.
    NoColon { } = "import-skip-no-colon";
    /// A property whose value cannot be decoded.
    Unreadable { property: Text } = "import-skip-unreadable";
    /// A property that does not fit because its record has too many fields.
    RecordFull { property: Text, most: Number } = "import-skip-record-full";
    /// Records about somebody who is not a peer.
    NoPeer { records: Number } = "import-skip-no-peer";
    /// Rows about a name that the company is not known to have chosen itself. The peer `id` has
    /// that name.
    NotChosen { records: Number, id: Text } = "import-skip-not-chosen";
    /// Rows about a name that matches several relationships.
    SeveralPeers { records: Number, fits: Text } = "import-skip-several-peers";
    /// A row whose record is about somebody else.
    AboutOther { record: Text, about: Text } = "import-skip-about-other";
    /// A row whose record, or a part of it, a customer had erased.
    Erased { record: Text } = "import-skip-erasure";
    /// A row with the number of a customer who was erased.
    ErasedNumber { number: Text } = "import-skip-erasure-number";
    /// Rules, terms, companies or requests in a file that the user did not declare as their own.
    Reserved { kind: Text } = "import-skip-reserved";
    /// Who sent documents and that they are paid, in a file that the user did not declare as their
    /// own. The rest of each document is imported.
    Origins { records: Number } = "import-skip-origins";
    /// Records of the kind that computed answers have.
    Computed { } = "import-skip-computed";
    /// A gift in an export that was not accepted.
    WaitingGift { } = "import-skip-waiting-gift";
    /// A gift in an export that does not say whether it was accepted.
    OlderGift { kind: Text } = "import-skip-older-gift";
    /// A payment that is not booked yet, and could not be matched once it is.
    Pending { } = "import-skip-pending";
    /// The file ends or breaks in the middle of something.
    CutOff { } = "import-skip-cut-off";
    /// A part of the file that holds things of another sort, such as securities or tasks.
    OtherThing { what: Text } = "import-skip-other-thing";
    /// A time without a known zone. It is imported as text.
    NoZone { } = "import-skip-no-zone";
    /// An event or a card of which the file holds a later version.
    OlderVersion { later_line: Number } = "import-skip-older-version";
    /// The parts of a batch beyond the limit. The batch itself is imported with its whole amount.
    BatchParts { parts: Number, most: Number } = "import-skip-batch-parts";
    /// A file whose debits have no minus. They are imported as money out.
    UnsignedDebits { } = "import-skip-unsigned-debits";
    /// A correction of a payment that is not in this file.
    Corrects { identifier: Text } = "import-skip-corrects";
    /// A reading that lies between the meter's regular ones.
    BetweenReadings { } = "import-skip-between-readings";
    /// A row of a meter's table that holds another quantity, such as reactive energy.
    NotEnergy { } = "import-skip-not-energy";
    /// A column of a meter's table whose numbers are in no reading.
    ColumnNotCounted { column: Text } = "import-skip-column-not-counted";
    /// A row of a second meter, in a table that says of none what it measures.
    OtherMeter { } = "import-skip-other-meter";
    /// A counter that is lower than before, as after a change of the meter.
    CounterFell { } = "import-skip-counter-fell";
    /// A sheet from which no record could be read.
    NoTable { } = "import-skip-no-table";
    /// The entries of a health export that are something else than steps, sleep, weight or pulse.
    OtherMeasure { count: Number } = "import-skip-other-measure";
    /// Samples whose time, value or unit cannot be read.
    UnreadableSamples { count: Number } = "import-skip-unreadable-samples";
    /// The rest of a health export that exceeds the limits.
    ExportFull { } = "import-skip-export-full";
    /// The number of further skips, which are not listed.
    More { count: Number } = "import-skip-more";
}

/// Something that was left out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Skipped {
    pub place: Position,
    pub reason: Reason,
}

impl Skipped {
    /// The id of the reason's sentence in the catalogues.
    #[must_use]
    pub fn id(&self) -> &'static str {
        self.reason.id()
    }

    /// The message arguments of both the position and the reason.
    #[must_use]
    pub fn facts(&self) -> Vec<(&'static str, Fact)> {
        let mut facts = self.place.facts();
        facts.extend(self.reason.facts());
        facts
    }
}

/// The apparent type of a file that cannot be imported or has no records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LooksLike {
    Pdf,
    Zip,
    Gzip,
    Tar,
    SevenZip,
    Rar,
    /// A file that bzip2, xz or Zstandard has compressed.
    Compressed,
    Picture,
    Sqlite,
    OldOffice,
    Empty,
    Binary,
    Mail,
    /// An archive or a workbook that is damaged, or locked by a password.
    Damaged,
    /// An archive that unpacks to more than the limit.
    TooLarge,
    Invitation,
    Markup,
    /// A table in HTML or in Excel's old XML, which some banks offer as an Excel file.
    MarkupTable,
    PlainText,
    /// A vCard file without one whole card.
    CutCards,
    NoCards,
    NoRows,
    NoObjects,
    /// An export without records.
    NoRecords,
    /// An electrocardiogram or a clinic's record in an export of Apple Health.
    MedicalRecord,
    /// XML that is not one whole invoice with a total.
    NoInvoice,
}

impl LooksLike {
    /// The name by which a message selects its sentence.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The kind of a JSON syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum JsonFault {
    Cut,
    Value,
    Separator,
    TrailingComma,
    Name,
    Number,
    Text,
    More,
    TooDeep,
    Records,
    Other,
}

impl JsonFault {
    /// The name by which a message selects its sentence.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Classifies an error message of `serde_json`.
    pub(super) fn from_message(message: &str) -> Self {
        const BEGINNINGS: [(&str, JsonFault); 14] = [
            ("expected value", JsonFault::Value),
            ("expected ident", JsonFault::Value),
            ("expected `", JsonFault::Separator),
            ("trailing comma", JsonFault::TrailingComma),
            ("trailing characters", JsonFault::More),
            ("key must be a string", JsonFault::Name),
            ("invalid number", JsonFault::Number),
            ("number out of range", JsonFault::Number),
            ("invalid escape", JsonFault::Text),
            ("invalid unicode", JsonFault::Text),
            ("control character", JsonFault::Text),
            ("lone leading surrogate", JsonFault::Text),
            ("recursion limit", JsonFault::TooDeep),
            ("invalid type", JsonFault::Records),
        ];
        BEGINNINGS
            .iter()
            .find(|(beginning, _)| message.starts_with(beginning))
            .map_or(Self::Other, |(_, fault)| *fault)
    }
}
