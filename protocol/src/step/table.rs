//! The tables of the store, and the layout of their keys.
//!
//! A key is `table ‖ sixteen bytes ‖ …`. The first of the sixteen is the row's bucket, so that one
//! bucket of one table is a prefix and can be resealed by itself. Names are blinded, and ids are
//! random. An id that a peer chose is [`Scoped`], or comes with the id of its relationship.

use crate::model::{
    id::{
        CodeId, DownloadId, GrantId, ImportId, InvitationId, LogId, Pseudonym, RelationshipId,
        RouteId, Scoped,
    },
    time::Timestamp,
};

/// How a table's rows are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sealing {
    /// Sealed and padded to a Padmé size, for rows that hold values.
    Padded,
    /// Sealed without padding.
    Unpadded,
    /// Stored as given, since the content is sealed already.
    Raw,
}

macro_rules! tables {
    ($( $(#[$doc:meta])* $name:ident = $letter:literal, $sealing:ident; )*) => {
        /// A table: the first byte of its keys.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Table { $( $(#[$doc])* $name, )* }

        impl Table {
            /// All of them.
            pub const ALL: &'static [Self] = &[ $( Self::$name, )* ];

            /// The byte.
            #[must_use]
            pub const fn byte(self) -> u8 {
                match self { $( Self::$name => $letter, )* }
            }

            /// How its rows are stored.
            #[must_use]
            pub const fn sealing(self) -> Sealing {
                match self { $( Self::$name => Sealing::$sealing, )* }
            }

            /// The table of a key.
            #[must_use]
            pub fn from_key(key: &[u8]) -> Option<Self> {
                match key.first()? { $( &$letter => Some(Self::$name), )* _ => None }
            }
        }
    };
}

tables! {
    /// The keys of records. The records themselves are in [`Table::RecordPacks`].
    Records = b'R', Padded;
    /// Superseded versions, one row each.
    Versions = b'V', Padded;
    /// Values too long for the record's row.
    LongValues = b'B', Padded;
    /// The last version of a removed record, so that no version is reused. Also a record's version
    /// when it stopped being about a peer.
    Tombstones = b'X', Unpadded;
    /// Counts and the node's own state.
    Meta = b'M', Unpadded;
    /// Relationships: keys, names, addresses.
    Relationships = b'P', Unpadded;
    /// The keys of gossip hints. They have their own table because all of them are read at each
    /// start.
    HintKeys = b'h', Unpadded;
    /// A relationship's state across restores: its first routes, the logs that ended, and where a
    /// new one begins.
    Incarnations = b'i', Unpadded;
    /// Petname to relationship.
    Petnames = b'Y', Unpadded;
    /// The account and the name that our side chose for a relationship, with a reverse index for
    /// each.
    ChosenNames = b'=', Unpadded;
    /// Route to relationship.
    Routes = b'N', Unpadded;
    /// The position of our log to a peer.
    OwnLogs = b'O', Unpadded;
    /// The position of a peer's log to us.
    TheirLogs = b'T', Unpadded;
    /// Entries: header and signature (0), sealed body (1), sealed payload (2).
    Entries = b'L', Raw;
    /// The keys of entries: body (1), payload (2).
    EntryKeys = b'K', Unpadded;
    /// Where a log is whole again, if a backup left out its older entries.
    LogStarts = 0xb7, Unpadded;
    /// Pairs of conflicting entries that prove a fork.
    ForkProofs = b'Z', Raw;
    /// Open grants, both ways.
    Grants = b'G', Unpadded;
    /// Ended grants, kept apart so that finding the open ones stays cheap.
    EndedGrants = b'H', Unpadded;
    /// The shown id of a grant to its row.
    GrantIds = b'g', Unpadded;
    /// Field keys, ours and those lent to us.
    FieldKeys = b'F', Unpadded;
    /// The grants that follow each selector of ours.
    Followers = b'I', Unpadded;
    /// Which grants let us read a selector.
    Readable = b'E', Unpadded;
    /// Cells that we hold.
    Cells = b'C', Raw;
    /// Fields whose newest version a follower does not have.
    Due = b'D', Unpadded;
    /// Entries with a grant's payload that the peer has not received yet.
    Flights = b'q', Unpadded;
    /// The deadlines of cases and of unconfirmed pairings, in order of time.
    Deadlines = b'e', Unpadded;
    /// Open asks, both ways.
    Asks = b'A', Unpadded;
    /// Ended asks, kept apart so that counting the open ones stays cheap.
    EndedAsks = b'S', Unpadded;
    /// The shown id of an ask to its row.
    AskIds = b'a', Unpadded;
    /// Uses that are counted and not reported.
    Uses = b'U', Unpadded;
    /// Uses that were reported, both ways.
    UseReports = b'u', Unpadded;
    /// Background jobs.
    Jobs = b'J', Unpadded;
    /// Open and used invitations.
    Invitations = b'v', Unpadded;
    /// The peers that a company has to dial, because they lack entries.
    PeersToDial = b'W', Unpadded;
    /// Held grants that have ended by our clock alone, by peer and time, until the peer's head
    /// confirms the end.
    Overdue = b'o', Unpadded;
    /// Digests of the last imported values of fields that were edited or removed since.
    ImportDigests = b'b', Unpadded;
    /// The keys of the index in [`Table::IdentityPacks`], from a file's identifier or a natural key
    /// to its records.
    Identities = b'd', Unpadded;
    /// The time, files and counts of each import.
    Imports = b'm', Unpadded;
    /// What each page of an import wrote, for undoing it.
    ImportPages = b'p', Unpadded;
    /// Whom a company's record is about.
    RecordSubjects = b'w', Unpadded;
    /// The reverse index: the records about a peer, or about everybody, by kind.
    RecordsBySubject = b'r', Unpadded;
    /// Suspended grants.
    Suspended = b's', Unpadded;
    /// The accepted terms that we announced to each peer, and the peer's signature for each grant.
    Terms = b't', Unpadded;
    /// The kinds of entry that each side of a relationship has announced that it reads.
    Capabilities = b'0', Unpadded;
    /// Entries of a peer that wait for an update of this program.
    Backlogs = b'1', Unpadded;
    /// The payloads of these entries.
    BacklogPayloads = b'2', Padded;
    /// Warnings about a peer that do not end the relationship, what it has used of its budgets (0),
    /// the sweeps of both sides (2), and what an upgrade from format 2 leaves (3 to 5).
    Concerns = b'f', Unpadded;
    /// The session keys that a peer's restore replaced.
    FormerKeys = b'j', Unpadded;
    /// The versions of ours that a grant lent once, with one row for each entry.
    OnceVersions = b'c', Unpadded;
    /// The fields of our records that a company gave.
    Gifts = b'y', Unpadded;
    /// Open cases of every type but grants and asks, by type and relationship.
    Cases = b'3', Unpadded;
    /// The same, once they are over.
    EndedCases = b'4', Unpadded;
    /// The shown ids of these.
    CaseIds = b'5', Unpadded;
    /// The keys and values that belong to rights requests.
    Rights = b'k', Padded;
    /// What the checks of a peer's domain showed (0), and which domain of ours we announced to a
    /// peer (1). The keys of our restores (2), and those that a peer's domain names (3). The
    /// company key that a peer has proven (5), and which of ours it knows (6). The same for card
    /// keys (7, 8).
    Domains = b'8', Unpadded;
    /// The asks that a rule answered.
    AsksAnsweredByRules = b'9', Unpadded;
    /// The notices of breaches that we received.
    Breaches = b'7', Unpadded;
    /// The person's assistants.
    Agents = b'@', Unpadded;
    /// The vault of each assistant's engine.
    AgentVaults = b'$', Unpadded;
    /// The rows of these engines, sealed under their own vaults.
    AgentRows = b'#', Raw;
    /// Which given values count as our own: the giver of each gift, our decisions, and the values
    /// that answers held.
    Acceptance = b'+', Unpadded;
    /// A company's feed: its customers in the order of their last change. The keys hold all the
    /// data, so the rows are empty.
    Feed = b'>', Raw;
    /// Each customer's position in the feed.
    FeedPositions = b'<', Unpadded;
    /// What a company's customers did last, newest first.
    Activity = b'?', Unpadded;
    /// A company's systems that keep copies.
    Systems = b'^', Unpadded;
    /// Confirmations of purges that wait for these systems.
    HeldPurges = b'~', Unpadded;
    /// What these systems gave for the answers to open rights requests.
    SystemParts = b'%', Padded;
    /// How a relationship began: the ask that waits for the end of its pairing, and the counter
    /// code that it came by. The mailboxes that it came through follow it (0), and when it last
    /// checked in (1).
    Arrivals = b'Q', Unpadded;
    /// Which database a company's mirror is in, and how far it has come.
    Mirror = b')', Padded;
    /// The keys of a company's gateway, by the hash of their secret.
    ApiKeys = b'6', Unpadded;
    /// A company's counter codes.
    Codes = b'x', Unpadded;
    /// A company's card keys (0) and prekeys (1).
    CardSecrets = 0xd1, Unpadded;
    /// The openings that a company has taken, each with its relationship.
    Openings = 0xd2, Unpadded;
    /// The receipt of our latest check-in at each company.
    OwnCheckIns = 0xd0, Padded;
    /// The files that a company downloaded. Each is followed by its people (0), and by when it is
    /// due for whom (1).
    Downloads = b'z', Unpadded;
    /// What these files hold of each customer (0). At a lender, the selectors that a holder
    /// downloaded (1).
    Downloaded = b'!', Unpadded;
    /// The proposals of terms that are neither accepted nor declined.
    AwaitedTerms = b']', Unpadded;
    /// The relationships that use mailboxes, so that a start reads no others.
    PeersWithMailboxes = b':', Unpadded;
    /// The mailboxes of a person's invitations, and of a company's counter.
    PairingMailboxes = b';', Unpadded;
    /// A person's quote requests.
    QuoteRequests = b'(', Padded;
    /// The offers that the user typed in for each, and its quotes from markets.
    QuoteRequestOffers = b'*', Padded;
    /// The standing offers of the companies that the user follows.
    FollowedOffers = b'.', Padded;
    /// A company's own offers and quotes.
    Offers = b',', Unpadded;
    /// The indexes of these offers, and who chose them.
    OfferIndex = b'/', Unpadded;
    /// What we last left at a relay for each peer, and what we took from it there.
    Postings = b'{', Unpadded;
    /// The records of one kind with neighbouring tags, under the last tag that the pack covers.
    RecordPacks = b'&', Padded;
    /// The identities with neighbouring tags, likewise.
    IdentityPacks = b'|', Unpadded;
    /// What this shard had applied of the others' changes, in an earlier version.
    Agreed = b'}', Unpadded;
    /// What it had yet to publish to them. Nothing reads it.
    Unpublished = b'_', Unpadded;
    /// The name, size and key of each original file.
    Files = b'-', Padded;
    /// The parts of these files, sealed under their keys.
    FileParts = b'`', Raw;
    /// The relationships that are the person's other devices, with what each last showed.
    Devices = b'"', Padded;
    /// The messages of each relationship, newest first.
    Messages = 0x8d, Padded;
    /// Each relationship's thread: whether it is muted or awaits an answer, and its counts of the
    /// day.
    Threads = 0x8e, Unpadded;
    /// The threads in the order in which they are listed. The keys hold all the data, so the rows
    /// are empty.
    ThreadOrder = 0x8f, Raw;
    /// The logins of a company's employees.
    Logins = 0x90, Unpadded;
    /// What each employee or key did about each customer.
    Audit = 0x91, Unpadded;
    /// These lines by their time, for everybody and for each name. The keys hold all the data, so
    /// the rows are empty.
    AuditOrder = 0x92, Raw;
    /// Which lent values of each customer each employee was shown on the last day that they looked.
    Showings = 0x93, Unpadded;
    /// The calls of the gateway that a program may repeat, and how many bytes those of each key
    /// take (0).
    Calls = 0xa0, Padded;
    /// These calls in the order in which they expire. The keys hold all the data, so the rows are
    /// empty.
    CallEnds = 0xa1, Raw;
    /// The secrets that open something outside Allod.
    OutsideSecrets = 0xa8, Padded;
    /// The revocations that each peer has not confirmed.
    Recalls = 0xb0, Unpadded;
    /// The peers that have not synced since a relay lost our mailbox for them.
    LostMailboxes = 0xb1, Unpadded;
    /// The totals of the uses that each peer has reported.
    UseTotals = 0xb8, Unpadded;
    /// The deliveries that carry a change of a person's address. The rows are empty.
    AddressChanges = 0xca, Raw;
    /// The customers who have got a number, until the records that carry it are linked to them. The
    /// rows are empty.
    NumbersToLink = 0xe3, Raw;
    /// When the first of each lender's loans to us may stop being readable.
    LoanChecks = 0xe8, Unpadded;
    /// The loans of a web shop's orders, by their parcel codes and by their numbers.
    Parcels = 0xec, Unpadded;
    /// What each of a company's erasures took. It sorts first, so that a restore reads only the
    /// beginning of the other backups.
    Erasures = 0x1d, Unpadded;
    /// The erased records and dropped customer numbers that imports leave out, by their tags.
    ErasedTags = 0x1e, Unpadded;
    /// The scans that wait at a company's counter (0), and the scan of each customer (1).
    Queue = 0x1f, Unpadded;
    /// The lists of a company's customers, whose rows are empty, and which of them each customer is
    /// on (0). It is derived from the other tables.
    Roster = 0xf0, Raw;
}

impl Table {
    /// The letter of a key's table, for messages about damage.
    #[must_use]
    pub fn letter(key: &[u8]) -> char {
        key.first().map_or('?', |byte| char::from(*byte))
    }
}

/// A store key, or a prefix of one.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Key(Vec<u8>);

impl Key {
    /// All rows of a table.
    #[must_use]
    pub fn table(table: Table) -> Self {
        Self(vec![table.byte()])
    }

    /// All rows of one bucket of a table.
    #[must_use]
    pub(crate) fn bucket_prefix(table: Table, bucket: u8) -> Self {
        Self(vec![table.byte(), bucket])
    }

    /// Concatenates the table's byte and `parts`.
    fn from_parts(table: Table, parts: &[&[u8]]) -> Self {
        let mut bytes = Vec::with_capacity(1 + parts.iter().map(|part| part.len()).sum::<usize>());
        bytes.push(table.byte());
        for part in parts {
            bytes.extend_from_slice(part);
        }
        Self(bytes)
    }

    /// A key as it came out of the store.
    #[must_use]
    pub fn from_stored(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }

    /// Its bytes.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// This key with more bytes behind it.
    #[must_use]
    pub fn join(mut self, bytes: &[u8]) -> Self {
        self.0.extend_from_slice(bytes);
        self
    }

    /// The last sixteen bytes of the key, which are an id or a tag. They are zeros if the key is
    /// shorter.
    #[must_use]
    pub fn last_id(&self) -> [u8; 16] {
        self.0.last_chunk().copied().unwrap_or_default()
    }

    /// The row's bucket, which selects the key that seals it. It is the byte after the table's, or
    /// 0 if there is none.
    #[must_use]
    pub fn bucket(&self) -> u8 {
        Self::bucket_of(&self.0).unwrap_or(0)
    }

    /// The bucket of a stored key.
    #[must_use]
    pub fn bucket_of(key: &[u8]) -> Option<u8> {
        key.get(1).copied()
    }

    /// The sixteen bytes that start at `offset` after the table byte, or zeros if the key is too
    /// short. Prefer an accessor that names the part.
    #[must_use]
    pub fn id_at(&self, offset: usize) -> [u8; 16] {
        let mut bytes = [0; 16];
        if let Some(found) = self.0.get(1 + offset..17 + offset) {
            bytes.copy_from_slice(found);
        }
        bytes
    }

    /// The index of a selector within its grant, from a key that starts with the grant's id: a
    /// [`Key::field_key`] or a [`Key::due`].
    pub(crate) fn selector_index(&self) -> u16 {
        u16::from_be_bytes([self.0[17], self.0[18]])
    }

    /// The big-endian number in the eight bytes that start at `offset` after the table byte, or 0
    /// if the key is too short.
    #[must_use]
    pub fn u64_at(&self, offset: usize) -> u64 {
        self.0
            .get(1 + offset..9 + offset)
            .and_then(|bytes| bytes.try_into().ok())
            .map_or(0, u64::from_be_bytes)
    }
}

/// The parts of stored keys, by the layouts that the constructors below declare.
impl Key {
    /// The id or tag that a key starts with.
    #[must_use]
    pub fn first_id(&self) -> [u8; 16] {
        self.id_at(0)
    }

    /// The second id of a key that starts with two, such as the grant in [`Key::grant`].
    #[must_use]
    pub fn second_id(&self) -> [u8; 16] {
        self.id_at(16)
    }

    /// The third id of a key that starts with three, such as the grant in [`Key::readable`].
    #[must_use]
    pub fn third_id(&self) -> [u8; 16] {
        self.id_at(32)
    }

    /// The relationship that a key starts with.
    #[must_use]
    pub fn relationship_id(&self) -> RelationshipId {
        self.first_id().into()
    }

    /// The invitation that a key starts with.
    #[must_use]
    pub fn invitation_id(&self) -> InvitationId {
        self.first_id().into()
    }

    /// The import that a key starts with.
    #[must_use]
    pub fn import_id(&self) -> ImportId {
        self.first_id().into()
    }

    /// The sequence in a key that starts with a log, such as [`Key::entry`] or [`Key::flight`].
    #[must_use]
    pub fn sequence(&self) -> u64 {
        self.u64_at(16)
    }

    /// The blinded name of the record that a [`Key::record_about`] points to. It follows the peer's
    /// id (16 bytes) and the kind (8).
    #[must_use]
    pub fn indexed_record_tag(&self) -> [u8; 16] {
        self.id_at(24)
    }

    /// The key of the record that a [`Key::record_about`] points to. That index key consists of the
    /// peer's id (16 bytes), the blinded kind (8) and the record's tag.
    #[must_use]
    pub fn indexed_record_key(&self) -> Self {
        let kind = self.u64_at(16).to_be_bytes();
        Self::record(kind, self.indexed_record_tag())
    }

    /// The record's pseudonym in a [`Key::cell`]. It follows the grant's id (16 bytes) and the
    /// selector's index (2).
    #[must_use]
    pub fn cell_pseudonym(&self) -> Pseudonym {
        self.id_at(18).into()
    }

    /// The time in a [`Key::deadline`] or a [`Key::call_end`]. It follows the bucket's byte.
    #[must_use]
    pub fn deadline_at(&self) -> Timestamp {
        Timestamp::from_millis(self.u64_at(1))
    }

    /// The id of the case in a [`Key::deadline`]. It follows the bucket's byte and the time (8
    /// bytes).
    #[must_use]
    pub fn deadline_case_id(&self) -> [u8; 16] {
        self.id_at(9)
    }

    /// The time in a [`Key::download_due`]. It follows the download's id (16 bytes) and a marker
    /// byte.
    #[must_use]
    pub fn due_at(&self) -> Timestamp {
        Timestamp::from_millis(self.u64_at(17))
    }

    /// The position in a [`Key::feed`]. It follows the bucket's byte.
    #[must_use]
    pub fn feed_position(&self) -> u64 {
        self.u64_at(1)
    }
}

impl From<Table> for Key {
    fn from(table: Table) -> Self {
        Self::table(table)
    }
}

/// Declares the constructors of [`Key`]: each names its table, and the parts that follow the
/// table's byte. A plural name, or one that ends in `_of`, makes a prefix for scans.
macro_rules! keys {
    ($(
        $(#[$doc:meta])*
        $name:ident($($argument:ident: $type:ty),*) = $table:ident[$($part:expr),*];
    )*) => {
        impl Key {
            $(
                $(#[$doc])*
                #[doc = ""]
                #[doc = concat!("A key or a prefix in [`Table::", stringify!($table), "`].")]
                #[must_use]
                pub fn $name($($argument: $type),*) -> Self {
                    Self::from_parts(Table::$table, &[$($part),*])
                }
            )*
        }
    };
}

keys! {
    // Records.
    /// A record's row. The bucket comes before the kind, so that a removal reseals only a 256th of
    /// a kind.
    record(kind: [u8; 8], record: [u8; 16]) = Records[&record[..1], &kind, &record];
    /// All records of a kind in one bucket.
    records_of(bucket: u8, kind: [u8; 8]) = Records[&[bucket], &kind];
    version(record: [u8; 16], field: [u8; 8], version: u64) =
        Versions[&record, &field, &version.to_be_bytes()];
    versions_of(record: [u8; 16], field: [u8; 8]) = Versions[&record, &field];
    long_value(record: [u8; 16], field: [u8; 8], version: u64) =
        LongValues[&record, &field, &version.to_be_bytes()];
    long_values_of(record: [u8; 16], field: [u8; 8]) = LongValues[&record, &field];
    /// Superseded versions of all fields of a record, including removed fields.
    all_versions_of(record: [u8; 16]) = Versions[&record];
    /// Long values of all fields of a record.
    all_long_values_of(record: [u8; 16]) = LongValues[&record];
    file(file: [u8; 16]) = Files[&file];
    file_part(file: [u8; 16], number: u32) = FileParts[&file, &number.to_be_bytes()];
    tombstone(record: [u8; 16]) = Tombstones[&record];
    /// The record's last version from the time when it was about another peer.
    last_about_another(record: [u8; 16]) = Tombstones[&record, &[1]];
    import_digests(record: [u8; 16]) = ImportDigests[&record];
    gift(record: [u8; 16], field: [u8; 8]) = Gifts[&record, &field];
    gifts_of(record: [u8; 16]) = Gifts[&record];
    /// The peer that gave this gift.
    giver(grant: Scoped<GrantId>) = Acceptance[grant.as_bytes()];
    /// The digest of the value that an answer to a rights request held for this field.
    answered_value(record: [u8; 16], field: [u8; 8]) = Acceptance[&record, &field];
    /// The prefix of all decisions, so that they can be listed.
    decisions() = Acceptance[&[0; 16]];
    /// Whether the person accepts what a giver gives of a kind.
    decision(giver: RelationshipId, kind: [u8; 8]) = Acceptance[&[0; 16], giver.as_bytes(), &kind];
    identity(tag: [u8; 16]) = Identities[&tag];
    parcel(code: [u8; 16], lender: RelationshipId, grant: GrantId) =
        Parcels[&code, lender.as_bytes(), grant.as_bytes()];
    /// All loans that have one parcel code.
    parcels_of(code: [u8; 16]) = Parcels[&code];
    import(id: ImportId) = Imports[id.as_bytes()];
    /// All imports whose ids start with these bytes.
    imports(beginning: &[u8]) = Imports[beginning];
    /// Pages sort newest first, which is the order in which they are undone.
    import_page(id: ImportId, page: u32) =
        ImportPages[id.as_bytes(), &(u32::MAX - page).to_be_bytes()];
    import_pages_of(id: ImportId) = ImportPages[id.as_bytes()];
    /// A page that an earlier import, which was undone, has left to this one. Such pages sort after
    /// its own, and newest first.
    inherited_page(id: ImportId, at_millis: u64, unique: ImportId) =
        ImportPages[id.as_bytes(), &[0xff; 5], &(!at_millis).to_be_bytes(), unique.as_bytes()];
    inherited_pages_of(id: ImportId) = ImportPages[id.as_bytes(), &[0xff; 5]];
    record_subject(record: [u8; 16]) = RecordSubjects[&record];
    /// All records about a peer.
    records_about(peer: RelationshipId) = RecordsBySubject[peer.as_bytes()];
    /// All records about everybody.
    records_about_everybody() = RecordsBySubject[&[0; 16]];
    /// The records of a kind about a peer, or about everybody if `peer` is `None`.
    records_of_kind_about(peer: Option<RelationshipId>, kind: [u8; 8]) =
        RecordsBySubject[&peer.map_or([0; 16], |peer| *peer.as_bytes()), &kind];
    /// One record about a peer, or about everybody if `peer` is `None`.
    record_about(peer: Option<RelationshipId>, kind: [u8; 8], record: [u8; 16]) =
        RecordsBySubject[&peer.map_or([0; 16], |peer| *peer.as_bytes()), &kind, &record];
    outside_secret(tag: [u8; 16]) = OutsideSecrets[&tag];
    /// A single row with a fixed name.
    meta(name: &str) = Meta[&[0], name.as_bytes()];

    // Relationships and logs.
    relationship(id: RelationshipId) = Relationships[id.as_bytes()];
    /// All relationships whose ids start with these bytes.
    relationships(beginning: &[u8]) = Relationships[beginning];
    device(id: RelationshipId) = Devices[id.as_bytes()];
    address_change(grant: Scoped<GrantId>, version: u64) =
        AddressChanges[grant.as_bytes(), &version.to_be_bytes()];
    hint_key(id: RelationshipId) = HintKeys[id.as_bytes()];
    /// It sorts directly after the current hint key.
    former_hint_key(id: RelationshipId) = HintKeys[id.as_bytes(), &[0]];
    former_keys(id: RelationshipId) = FormerKeys[id.as_bytes()];
    incarnation(id: RelationshipId) = Incarnations[id.as_bytes()];
    petname(tag: [u8; 16]) = Petnames[&tag];
    chosen_names(id: RelationshipId) = ChosenNames[id.as_bytes()];
    route(id: RouteId) = Routes[id.as_bytes()];
    own_log(id: RelationshipId) = OwnLogs[id.as_bytes()];
    their_log(id: RelationshipId) = TheirLogs[id.as_bytes()];
    entry(log: Scoped<LogId>, sequence: u64, part: EntryPart) =
        Entries[log.as_bytes(), &sequence.to_be_bytes(), &[part as u8]];
    entries_of(log: Scoped<LogId>) = Entries[log.as_bytes()];
    entry_key(log: Scoped<LogId>, sequence: u64, part: EntryPart) =
        EntryKeys[log.as_bytes(), &sequence.to_be_bytes(), &[part as u8]];
    log_start(log: Scoped<LogId>) = LogStarts[log.as_bytes()];
    fork_proof(log: Scoped<LogId>, sequence: u64) =
        ForkProofs[log.as_bytes(), &sequence.to_be_bytes()];
    peer_to_dial(id: RelationshipId) = PeersToDial[id.as_bytes()];
    capabilities(id: RelationshipId) = Capabilities[id.as_bytes()];
    backlog(id: RelationshipId) = Backlogs[id.as_bytes()];
    backlog_payload(id: RelationshipId, sequence: u64) =
        BacklogPayloads[id.as_bytes(), &sequence.to_be_bytes()];
    concerns(id: RelationshipId) = Concerns[id.as_bytes()];
    budgets(id: RelationshipId) = Concerns[id.as_bytes(), &[0]];
    sweeps(id: RelationshipId) = Concerns[id.as_bytes(), &[2]];
    former_mailboxes(id: RelationshipId) = Concerns[id.as_bytes(), &[3]];
    awaited_live_key(id: RelationshipId) = Concerns[id.as_bytes(), &[4]];
    unconfirmed_restore(id: RelationshipId) = Concerns[id.as_bytes(), &[5]];
    recalls(id: RelationshipId) = Recalls[id.as_bytes()];
    lost_mailbox(id: RelationshipId) = LostMailboxes[id.as_bytes()];
    number_to_link(id: RelationshipId) = NumbersToLink[id.as_bytes()];
    /// The listings of all customers whose ids start with these bytes.
    roster_entries(beginning: &[u8]) = Roster[&[0], beginning];
    roster_list(list: [u8; 9]) = Roster[&list];
    roster_listing(list: [u8; 9], order: u64, id: RelationshipId) =
        Roster[&list, &order.to_be_bytes(), id.as_bytes()];

    // Lending.
    grant(relationship: RelationshipId, grant: GrantId) =
        Grants[relationship.as_bytes(), grant.as_bytes()];
    grants_of(relationship: RelationshipId) = Grants[relationship.as_bytes()];
    ended_grant(relationship: RelationshipId, grant: GrantId) =
        EndedGrants[relationship.as_bytes(), grant.as_bytes()];
    suspended(relationship: RelationshipId, grant: GrantId) =
        Suspended[relationship.as_bytes(), grant.as_bytes()];
    all_suspended(relationship: RelationshipId) = Suspended[relationship.as_bytes()];
    shown_grant_id(grant: GrantId) = GrantIds[grant.as_bytes()];
    field_key(grant: Scoped<GrantId>, selector: u16, epoch: u32) =
        FieldKeys[grant.as_bytes(), &selector.to_be_bytes(), &epoch.to_be_bytes()];
    field_keys_of(grant: Scoped<GrantId>, selector: u16) =
        FieldKeys[grant.as_bytes(), &selector.to_be_bytes()];
    follower(selector: [u8; 16], grant: GrantId) = Followers[&selector, grant.as_bytes()];
    followers_of(selector: [u8; 16]) = Followers[&selector];
    readable(relationship: RelationshipId, selector: [u8; 16], grant: GrantId) =
        Readable[relationship.as_bytes(), &selector, grant.as_bytes()];
    readable_by(relationship: RelationshipId, selector: [u8; 16]) =
        Readable[relationship.as_bytes(), &selector];
    /// The cell of a literal selector has no pseudonym.
    cell(grant: Scoped<GrantId>, selector: u16, record: Option<Pseudonym>) =
        Cells[
            grant.as_bytes(),
            &selector.to_be_bytes(),
            &record.map_or([0; 16], |pseudonym| *pseudonym.as_bytes())
        ];
    cells_of(grant: Scoped<GrantId>, selector: u16) =
        Cells[grant.as_bytes(), &selector.to_be_bytes()];
    due(grant: GrantId, selector: u16, record: [u8; 16]) =
        Due[grant.as_bytes(), &selector.to_be_bytes(), &record];
    due_of(grant: GrantId) = Due[grant.as_bytes()];
    once_versions(grant: GrantId, sequence: u64) =
        OnceVersions[grant.as_bytes(), &sequence.to_be_bytes()];
    once_versions_of(grant: GrantId) = OnceVersions[grant.as_bytes()];
    flight(log: LogId, sequence: u64) = Flights[log.as_bytes(), &sequence.to_be_bytes()];
    flights_of(log: LogId) = Flights[log.as_bytes()];
    /// All deadlines share one bucket, so that they sort by time.
    deadline(at: Timestamp, relationship: RelationshipId, id: impl Into<[u8; 16]>) =
        Deadlines[&[0], &at.as_millis().to_be_bytes(), &id.into(), relationship.as_bytes()];
    overdue(relationship: RelationshipId, at: Timestamp, grant: GrantId) =
        Overdue[relationship.as_bytes(), &at.as_millis().to_be_bytes(), grant.as_bytes()];
    overdue_of(relationship: RelationshipId) = Overdue[relationship.as_bytes()];
    loan_check(lender: RelationshipId) = LoanChecks[lender.as_bytes()];
    asks_of(relationship: RelationshipId) = Asks[relationship.as_bytes()];
    uses(relationship: RelationshipId, grant: GrantId, selector: u16, reason: [u8; 16]) =
        Uses[relationship.as_bytes(), grant.as_bytes(), &selector.to_be_bytes(), &reason];
    uses_of(relationship: RelationshipId) = Uses[relationship.as_bytes()];
    use_report(relationship: RelationshipId, log: LogId, sequence: u64, index: u16) =
        UseReports[
            relationship.as_bytes(),
            log.as_bytes(),
            &sequence.to_be_bytes(),
            &index.to_be_bytes()
        ];
    use_reports_of(relationship: RelationshipId) = UseReports[relationship.as_bytes()];
    use_reports_in(relationship: RelationshipId, log: LogId, sequence: u64) =
        UseReports[relationship.as_bytes(), log.as_bytes(), &sequence.to_be_bytes()];
    use_totals(relationship: RelationshipId) = UseTotals[relationship.as_bytes()];
    job(id: [u8; 16]) = Jobs[&id];
    invitation(id: InvitationId) = Invitations[id.as_bytes()];
    peer_with_mailboxes(id: RelationshipId) = PeersWithMailboxes[id.as_bytes()];
    postings(id: RelationshipId) = Postings[id.as_bytes()];
    pairing_mailboxes(id: InvitationId) = PairingMailboxes[id.as_bytes()];
    arrival(id: RelationshipId) = Arrivals[id.as_bytes()];
    last_check_in(id: RelationshipId) = Arrivals[id.as_bytes(), &[1]];
    own_check_in(id: RelationshipId) = OwnCheckIns[id.as_bytes()];
    code(id: CodeId) = Codes[id.as_bytes()];
    opening(tag: [u8; 16]) = Openings[&tag];

    // A company's feed and systems.
    feed(position: u64, person: RelationshipId) =
        Feed[&[0], &position.to_be_bytes(), person.as_bytes()];
    feed_position_of(person: RelationshipId) = FeedPositions[person.as_bytes()];
    /// What the customer did last. It sorts directly after their position in the feed.
    last_activity(person: RelationshipId) = FeedPositions[person.as_bytes(), &[0]];
    activity(number: u64) = Activity[&[0], &(u64::MAX - number).to_be_bytes()];
    /// The newest scan sorts first.
    scan(number: u64) = Queue[&[0], &(u64::MAX - number).to_be_bytes()];
    scans() = Queue[&[0]];
    scan_of(person: RelationshipId) = Queue[&[1], person.as_bytes()];
    erasure(person: RelationshipId, id: [u8; 16]) = Erasures[person.as_bytes(), &id];
    erasures_of(person: RelationshipId) = Erasures[person.as_bytes()];
    erased_tag(tag: [u8; 16]) = ErasedTags[&tag];
    system(name: [u8; 16]) = Systems[&name];
    api_key(hash: [u8; 32]) = ApiKeys[&hash];
    call(id: [u8; 16]) = Calls[&id];
    /// How many bytes the stored calls of one API key take.
    calls_size(key: [u8; 16]) = Calls[&key, &[0]];
    call_end(at: Timestamp, id: [u8; 16]) = CallEnds[&[0], &at.as_millis().to_be_bytes(), &id];
    held_purges_of(person: RelationshipId) = HeldPurges[person.as_bytes()];
    system_parts_of(person: RelationshipId, request: [u8; 16]) =
        SystemParts[person.as_bytes(), &request];
    /// Page 0 says which pages there are.
    system_part(person: RelationshipId, request: [u8; 16], system: [u8; 16], page: u32) =
        SystemParts[person.as_bytes(), &request, &system, &page.to_be_bytes()];

    // Messages.
    message(peer: RelationshipId, number: u64) =
        Messages[peer.as_bytes(), &(u64::MAX - number).to_be_bytes()];
    messages_of(peer: RelationshipId) = Messages[peer.as_bytes()];
    thread(peer: RelationshipId) = Threads[peer.as_bytes()];
    /// Threads that await an answer sort first, and within each group the newest.
    thread_order(awaits_answer: bool, position: u64, peer: RelationshipId) =
        ThreadOrder[
            &[0, u8::from(!awaits_answer)],
            &(u64::MAX - position).to_be_bytes(),
            peer.as_bytes()
        ];
    awaiting_threads() = ThreadOrder[&[0, 0]];

    // Employees.
    login(id: [u8; 16]) = Logins[&id];
    audit_of(person: RelationshipId) = Audit[person.as_bytes()];
    audit_order(name: [u8; 16]) = AuditOrder[&name];
    showings_of(person: RelationshipId) = Showings[person.as_bytes()];

    // Downloads.
    download(id: DownloadId) = Downloads[id.as_bytes()];
    download_person(id: DownloadId, person: RelationshipId) =
        Downloads[id.as_bytes(), &[0], person.as_bytes()];
    download_due(id: DownloadId, at: Timestamp, person: RelationshipId) =
        Downloads[id.as_bytes(), &[1], &at.as_millis().to_be_bytes(), person.as_bytes()];
    download_dues(id: DownloadId) = Downloads[id.as_bytes(), &[1]];
    downloads_of(person: RelationshipId) = Downloaded[person.as_bytes(), &[0]];
    downloaded(holder: RelationshipId, grant: GrantId, selector: u16) =
        Downloaded[holder.as_bytes(), &[1], grant.as_bytes(), &selector.to_be_bytes()];
}

/// The parts of an entry, each of which is stored in a row of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryPart {
    /// Header and signature.
    Header = 0,
    /// Sealed body, or its key.
    Body = 1,
    /// Sealed payload, or its key.
    Payload = 2,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_table_has_a_byte_of_its_own() {
        let mut bytes: Vec<_> = Table::ALL.iter().map(|table| table.byte()).collect();
        bytes.sort_unstable();
        bytes.dedup();
        assert_eq!(bytes.len(), Table::ALL.len());
        assert!(
            !bytes.contains(&0xfe),
            "0xFE belongs to the engines' slices"
        );
    }

    #[test]
    fn the_longest_key_is_within_the_limit() {
        let id = [0xff; 16];
        let longest = Key::use_report(
            RelationshipId::from_bytes(id),
            LogId::from_bytes(id),
            u64::MAX,
            u16::MAX,
        );
        assert!(longest.as_bytes().len() <= crate::step::store::KEY_MAX_BYTES);
    }
}
