//! Importing files, and listing and undoing imports.

use allod_formats::{
    import::{Format, Understood},
    json,
};
use allod_protocol::step::command::{AboutOtherView, BroughtView, HeldBackView, ImportView};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::{Items, Time, Word};

/// The word for an export with its originals, and the ending of its file.
pub const ZIP_FORMAT: &str = "zip";
/// After an import of more records than this, index and sums are made only when somebody asks for them. Together they
/// take more memory than the import.
pub const SUMMED_RECORDS_MAX: u64 = 200_000;
/// The refusal of a file that was given up. It names the file itself.
pub const FILE_STOPPED: &str = "node-file-stopped";

operations! {
    /// Reads a file into records. The body is the file as it is.
    #[derive(Clone)]
    POST "/v1/import" ImportFile {
        /// The file's name: helps to tell what it is, and is kept as the source
        name: Option<String>,
        /// The company that sent the file: it is kept as the source, and may not write reserved kinds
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
        /// Also changes what others have, which else is held back
        yes: bool,
    } -> ImportedJson, is_upload = true;

    /// What each import brought, newest first.
    GET "/v1/imports" ListImports { limit: Option<usize>, after: Option<String> } -> Items<ImportJson>;

    /// Takes an import back, except what was changed since. What others have is held back until the request says `yes`.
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

/// What an import did, or would do.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct ImportedJson {
    /// Its id: `allod import --undo` takes it. None where nothing was to be written.
    pub import: Option<String>,
    pub format: String,
    pub records: u64,
    pub new: u64,
    pub changed: u64,
    pub unchanged: u64,
    /// How many of those unchanged a person had removed: they stay removed.
    pub stay_removed: u64,
    /// The new and the changed ones, a hundred at most.
    pub brought: Vec<BroughtJson>,
    /// What stays as it was. Where others have it, the same request with `yes` changes it.
    pub held_back: Vec<HeldBackJson>,
    /// How much more is held back than listed.
    pub held_back_more: u64,
    pub skipped: Vec<SkippedJson>,
    /// How a table of payments was understood, or one that was read by a map.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub table: Option<Understood>,
    /// With `number`: how many rows have the number of a connected customer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub numbered: Option<u64>,
    /// With `ask_number`: the columns of a table of contacts. Nothing was written then.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub columns: Vec<ListColumnJson>,
    /// How many PDFs are kept as documents without being read as bills.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_papers: Option<u64>,
    /// How many files of an export went back to their records.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub originals: Option<u64>,
    /// The command adds how many mails it read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mails: Option<u64>,
    /// The command adds its files, unless it was given a single one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<ImportedFileJson>,
}

impl ImportedJson {
    /// Whether it added or changed payments.
    pub fn has_payments(&self) -> bool {
        self.brought.iter().any(|brought| brought.record.starts_with("transaction/"))
    }

    /// Whether it is that of an Apple Health export.
    pub fn is_health(&self) -> bool {
        self.format == Format::AppleHealth.as_str()
    }

    /// Adds the answer for one more file.
    pub fn add(&mut self, file: &str, more: Self) {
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
        self.skipped.extend(more.skipped.into_iter().map(|one| SkippedJson { file: Some(file.to_owned()), ..one }));
        self.numbered = self.numbered.into_iter().chain(more.numbered).reduce(u64::saturating_add);
        self.originals = self.originals.into_iter().chain(more.originals).reduce(u64::saturating_add);
        self.other_papers = self.other_papers.into_iter().chain(more.other_papers).reduce(u64::saturating_add);
        self.mails = self.mails.into_iter().chain(more.mails).reduce(u64::saturating_add);
    }
}

/// One of several files.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ImportedFileJson {
    pub name: String,
    /// `read`, `known` or `unknown`.
    #[schema(value_type = String)]
    pub state: Word<ImportedFileState>,
    pub records: u64,
    /// How it was understood, if it is a table. It has the schema `Table`.
    #[schema(value_type = Option<Object>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub table: Option<Understood>,
}

/// A record that an import made or changed.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BroughtJson {
    pub record: String,
    /// What a person would call it.
    pub name: Option<String>,
    /// `new` or `changed`.
    #[schema(value_type = String)]
    pub state: Word<BroughtState>,
}

impl From<BroughtView> for BroughtJson {
    fn from(brought: BroughtView) -> Self {
        let state = if brought.is_new { BroughtState::New } else { BroughtState::Changed }.into();
        Self { record: brought.record.to_string(), name: brought.name, state }
    }
}

/// A field that would change for a peer who has it, or a record that is about somebody else than its row.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct HeldBackJson {
    pub path: String,
    pub peer: String,
    /// Its value, `null` if it has none.
    pub now: Value,
    /// What it would be, `null` if it would be gone.
    pub then: Value,
    /// `path` is a record about `peer`, and the row is not. No `yes` changes it, and `skipped` says what to do.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub about_other: bool,
}

impl From<&AboutOtherView> for HeldBackJson {
    fn from(other: &AboutOtherView) -> Self {
        let (path, peer) = (other.record.to_string(), other.about.clone());
        Self { path, peer, now: Value::Null, then: Value::Null, about_other: true }
    }
}

impl From<HeldBackView> for HeldBackJson {
    fn from(held: HeldBackView) -> Self {
        let value = |value: Option<_>| value.as_ref().map_or(Value::Null, json::to_json);
        Self {
            path: held.path.to_string(),
            peer: held.peer,
            now: value(held.now),
            then: value(held.then),
            about_other: false,
        }
    }
}

/// What an import brought.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ImportJson {
    pub import: String,
    pub at: Time,
    /// The names of its files.
    pub files: Vec<String>,
    pub new: u64,
    pub changed: u64,
    /// When it was taken back.
    pub undone: Option<Time>,
    /// `bills` or `companies`, if it holds what the mailboxes brought. Undoing it does not read those mails again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from_mailbox: Option<String>,
}

impl From<ImportView> for ImportJson {
    fn from(import: ImportView) -> Self {
        let name = |source: &String| source.strip_prefix("import:").unwrap_or_default().to_owned();
        Self {
            import: import.import.long(),
            at: Time(import.at),
            files: import.sources.iter().map(name).filter(|name| !name.is_empty()).collect(),
            new: import.new,
            changed: import.changed,
            undone: import.undone.and_then(Time::unless_never),
            from_mailbox: None,
        }
    }
}

/// What undoing an import did.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UndoneJson {
    #[serde(flatten)]
    pub import: ImportJson,
    /// Records that it had made.
    pub removed: u64,
    /// Records that are again what they were.
    pub restored: u64,
    /// Records that were changed since, and stay.
    pub kept: u64,
    pub held_back: Vec<HeldBackJson>,
    pub held_back_more: u64,
}

/// Something that was left out.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SkippedJson {
    /// In English.
    pub r#where: String,
    /// In English.
    pub why: String,
    /// The key of this reason in the message catalogues.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// The facts of both: texts and numbers.
    #[schema(value_type = Object)]
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub facts: Map<String, Value>,
    /// The command adds the file, if there are several.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
}

/// A column of a table of contacts.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ListColumnJson {
    /// The field that it becomes, which `number` takes.
    pub column: String,
    pub examples: Vec<String>,
}
