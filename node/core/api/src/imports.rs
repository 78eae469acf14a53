//! Importing files, and listing and undoing imports.

use allod_protocol::step::command::{
    AboutOtherView, HeldBackView, ImportView, ImportedRecordView, UndoneView,
};
use serde_json::{Map, Value};

use crate::{
    Items, MailSkippedJson, Time, Word, field::IntoField, file_format::Format, table::Understood,
    to_texts,
};

/// The word for an export with its originals, and the ending of its file.
pub const ZIP_FORMAT: &str = "zip";
/// After an import of more records than this, index and sums are made only when somebody asks for
/// them. Together they take more memory than the import.
pub const SUMMED_RECORDS_MAX: u64 = 200_000;
/// The refusal of a file that was given up. It names the file itself.
pub const FILE_STOPPED: &str = "node-file-stopped";
/// The refusal of a file that contradicts known values.
pub const IMPORT_CONTRADICTS: &str = "node-import-contradicts";
/// The refusal of a file whose payments may be those of another. `same_payments` answers it.
pub const IMPORT_MAY_REPEAT: &str = "node-import-may-repeat";
/// How many skipped mails an answer lists.
const SKIPPED_MAILS_MAX: usize = 20;

operations! {
    /// Reads a file into records. The body is the file as it is.
    #[derive(Clone)]
    POST "/v1/import" ImportFile {
        /// The file's name: helps to tell what it is, and is kept as the source
        name: Option<String>,
        /// The company that sent the file: it is kept as the source, and may not write reserved
        /// kinds
        from: Option<String>,
        /// A word of `allod import --format`, such as `csv`; found out unless given
        format: Option<String>,
        /// What the records are, where the format does not say
        kind: Option<String>,
        /// TOML that says what the columns of a table are; kept for others of its shape
        map: Option<String>,
        /// Refuses a table of payments as if it were unsure, to show how it is understood
        ask: bool,
        /// The column that says whom each record is about, as `about` of `/v1/set` does
        about: Option<String>,
        /// The column with customer numbers. Unlike with `about`, other rows come in unlinked
        number: Option<String>,
        /// Writes no table of contacts, and lists its columns
        ask_number: bool,
        /// The whole id of an import that this file belongs to
        import: Option<String>,
        /// Says what would happen, and writes nothing
        dry_run: bool,
        /// One card is the person's own: it goes to `contact/me`, where no other one goes
        me: bool,
        /// Without `me`, writes no export of Allod, and says that it is one
        ask_me: bool,
        /// Also changes what others have and what the person typed, which else is held back
        yes: bool,
        /// Takes a file that contradicts most known values, which else is refused. `yes` does so
        /// too
        replace: bool,
        /// Whether payments that look like those of another file are the same ones. Without it, a
        /// file that leaves this open is refused
        same_payments: Option<bool>,
        /// Records and customer numbers that come in although a customer had them erased. `yes`
        /// does not do that
        allow: Vec<String>,
    } -> ImportedJson, is_upload = true;

    /// What each import brought, newest first.
    GET "/v1/imports" ListImports { limit: Option<usize>, after: Option<String> }
        -> Items<ImportJson>;

    /// Takes an import back, except what was changed or imported again since. What others have is held back until the
    /// request says `yes`.
    POST "/v1/imports/{id}/undo" UndoImport[id] {
        /// Also what others have.
        yes: bool,
    } -> UndoneJson;
}

states! {
    /// What became of one of several files.
    pub enum ImportedFileState { Read = "read", Known = "known", Unknown = "unknown" }

    /// What an import did to a record.
    pub enum BroughtState { New = "new", Changed = "changed" }
}

json_structs! {
    /// What an import did, or would do.
    #[derive(Clone, Default)]
    pub struct ImportedJson {
        /// Its id: `allod import --undo` takes it. None where nothing was to be written.
        import: Option<String>,
        format: String,
        records: u64,
        new: u64,
        changed: u64,
        unchanged: u64,
        /// How many of those unchanged a person had removed: they stay removed.
        stay_removed: u64,
        /// The new and the changed ones, a hundred at most.
        brought: Vec<BroughtJson>,
        /// What stays as it was. Where others have it or the person typed it, the same request with
        /// `yes` changes it.
        held_back: Vec<HeldBackJson>,
        /// How much more is held back than listed.
        held_back_more: u64,
        skipped: Vec<SkippedJson>,
        /// How a table of payments or readings was understood, or one that was read by a map.
        table?: Option<Understood>,
        /// With `number`: how many rows have the number of a connected customer.
        numbered?: Option<u64>,
        /// With `ask_number`: the columns of a table of contacts. Nothing was written then.
        columns?: Vec<ListColumnJson>,
        /// With `ask_me`: it is an export of Allod, which may be the person's own. Nothing was
        /// written then.
        may_be_own?: bool,
        /// How many PDFs are kept as documents without being read as bills.
        other_documents?: Option<u64>,
        /// How many files of an export went back to their records.
        originals?: Option<u64>,
        /// How many mails were read.
        mails?: Option<u64>,
        /// How many new documents and new replies to letters they brought.
        mail_documents?: Option<u64>,
        mail_replies?: Option<u64>,
        /// The first of those mails that could not be read in full.
        skipped_mails?: Vec<MailSkippedJson>,
        /// How many more of them there are than are listed.
        skipped_mails_more?: Option<u64>,
        /// The command adds its files, unless it was given a single one.
        files?: Vec<ImportedFileJson>,
    }
}

impl SkippedJson {
    /// If a customer had the row erased: what `allow` must name to import it anyway.
    pub fn erased_name(&self) -> Option<&str> {
        let fact = match self.id.as_str() {
            "import-skip-erasure" => "record",
            "import-skip-erasure-number" => "number",
            _ => return None,
        };
        self.facts.get(fact)?.as_str()
    }
}

impl ImportedJson {
    /// Whether it added or changed payments.
    pub fn has_payments(&self) -> bool {
        self.brought
            .iter()
            .any(|brought| brought.record.starts_with("transaction/"))
    }

    /// Whether it is that of an Apple Health export.
    pub fn is_health(&self) -> bool {
        self.format == Format::AppleHealth.as_str()
    }

    /// Whether it is that of mail.
    pub const fn is_mail(&self) -> bool {
        self.mails.is_some()
    }

    /// How many of its records Allod had already. It is 0 if anything is held back, since those
    /// records count as unchanged too.
    pub fn already_known(&self) -> u64 {
        if !self.held_back.is_empty() {
            return 0;
        }
        self.unchanged.saturating_sub(self.stay_removed)
    }

    /// Adds the answer for one more file.
    pub fn add(&mut self, file: &str, more: Self) {
        let sum =
            |left: Option<u64>, right| left.into_iter().chain(right).reduce(u64::saturating_add);

        self.import = self.import.take().or(more.import);
        if self.format.is_empty() {
            self.format = more.format;
        }

        self.records += more.records;
        self.new += more.new;
        self.changed += more.changed;
        self.unchanged += more.unchanged;
        self.stay_removed += more.stay_removed;
        self.brought.extend(more.brought);
        self.held_back.extend(more.held_back);
        self.held_back_more += more.held_back_more;
        for mut skipped in more.skipped {
            skipped.file = Some(file.to_owned());
            self.skipped.push(skipped);
        }
        self.numbered = sum(self.numbered, more.numbered);
        self.originals = sum(self.originals, more.originals);
        self.other_documents = sum(self.other_documents, more.other_documents);
        self.mails = sum(self.mails, more.mails);
        self.mail_documents = sum(self.mail_documents, more.mail_documents);
        self.mail_replies = sum(self.mail_replies, more.mail_replies);
        self.skipped_mails.extend(more.skipped_mails);
        let unlisted = self.skipped_mails.len().saturating_sub(SKIPPED_MAILS_MAX) as u64;
        self.skipped_mails.truncate(SKIPPED_MAILS_MAX);
        self.skipped_mails_more = sum(
            sum(self.skipped_mails_more, more.skipped_mails_more),
            (unlisted > 0).then_some(unlisted),
        );
    }
}

json_structs! {
    /// One of several files.
    #[derive(Clone)]
    pub struct ImportedFileJson {
        name: String,
        /// `read`, `known` or `unknown`.
        state: Word<ImportedFileState> as String,
        records: u64,
        /// How it was understood, if it is a table. It has the schema `Table`.
        table?: Option<Understood> as Option<Object>,
    }

    /// A record that an import made or changed.
    #[derive(Clone)]
    pub struct BroughtJson from brought: ImportedRecordView {
        record: String,
        /// What a person would call it.
        name: Option<String>,
        /// `new` or `changed`.
        state: Word<BroughtState> as String =
            if brought.is_new { BroughtState::New } else { BroughtState::Changed }.into(),
    }

    /// A field that would change for a peer who has it, one that the person typed, or a record that
    /// is about somebody else than its row.
    #[derive(Clone)]
    pub struct HeldBackJson from held: HeldBackView {
        path: String,
        /// Empty if nobody has it, and it waits because it is the person's own.
        peer: String,
        /// Its value, `null` if it has none.
        now: Value = held.current.into_field(),
        /// What it would be, `null` if it would be gone.
        then: Value = held.proposed.into_field(),
        /// `path` is a record about `peer`, and the row is not. No `yes` changes it, and `skipped`
        /// says what to do.
        about_other?: bool = false,
    }
}

impl From<&AboutOtherView> for HeldBackJson {
    fn from(other: &AboutOtherView) -> Self {
        let path = other.record.to_string();
        let peer = other.about.clone();
        Self {
            path,
            peer,
            now: Value::Null,
            then: Value::Null,
            about_other: true,
        }
    }
}

json_structs! {
    /// What an import brought.
    pub struct ImportJson from import: ImportView {
        import: String,
        at: Time,
        /// The names of its files.
        files: Vec<String> =
            to_texts(import.sources.iter().filter_map(|source| file_name(source))),
        new: u64,
        changed: u64,
        /// When it was taken back.
        undone: Option<Time>,
        /// `bills` or `companies`, if it holds what was read from the mail accounts. Undoing it
        /// does not read those mails again.
        from_mail_account?: Option<String> = None,
    }

    /// What undoing an import did.
    pub struct UndoneJson from undone: UndoneView {
        #[serde(flatten)]
        import: ImportJson = undone.import.into(),
        /// Records that it had made.
        removed: u64,
        /// Records that are again what they were.
        restored: u64,
        /// Records that were changed since, and stay.
        kept: u64,
        held_back: Vec<HeldBackJson>,
        held_back_more: u64,
    }

    /// Something that was left out.
    #[derive(Clone)]
    pub struct SkippedJson {
        /// In English.
        r#where: String,
        /// In English.
        why: String,
        /// The key of this reason in the message catalogues.
        id?: String,
        /// The facts of both: texts and numbers.
        facts?: Map<String, Value> as Object,
        /// The command adds the file, if there are several.
        file?: Option<String>,
    }

    /// A column of a table of contacts.
    #[derive(Clone)]
    pub struct ListColumnJson {
        /// The field that it becomes, which `number` takes.
        column: String,
        /// Its heading in the file.
        title?: Option<String>,
        examples: Vec<String>,
    }
}

/// The name of the file in the source of an imported field.
fn file_name(source: &str) -> Option<&str> {
    source
        .strip_prefix("import:")
        .or_else(|| source.strip_prefix("collected:"))
        .or_else(|| source.strip_prefix("export:"))
        .filter(|name| !name.is_empty())
}
