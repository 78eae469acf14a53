//! Routes that import a file (`/v1/import`), and list and undo imports (`/v1/imports`).
//!
//! A child process reads the file, and its records are written in pages of one engine step each. Repeating an import
//! changes nothing, so one that was interrupted between two pages is simply run again.

mod me;
pub mod number;
mod originals;
mod tables;
#[cfg(test)]
mod tests;
mod unknown;
mod writing;

use std::collections::BTreeSet;

use allod_core::{
    daemon::node::blocking,
    failure::{Failure, NodeRefusal},
};
use allod_formats::{
    export,
    import::{
        self, Format, Hints, ImportError, Imported, Position, Reason, Records, Skipped, TableMap, TableMaps, Understood,
    },
    json,
};
use allod_protocol::{
    model::{
        id::ImportId,
        path::{Kind, Selector},
        refusal::Refusal,
        value::Value as Kept,
    },
    step::command::{self, AboutOtherView, BroughtView, Consent, GrantState, HeldBackView, ImportView, Mode},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use self::writing::hold_back;
pub use self::{originals::is_no_bill, writing::Writing};
use super::mailed::Mailed;
use crate::{
    api::{
        Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, bad_parameter,
        errors::facts,
        input::{Whole, path, read_kind},
        known_time, routes, time,
    },
    features::{files, records::search},
    messages::Lang,
};

/// After an import of more records than this, index and sums are made only when somebody asks for them. Together they
/// take more memory than the import.
pub const SUMMED_RECORDS_MAX: u64 = 200_000;

pub fn routes() -> Routes {
    routes!("records", [import_file, imports, undo])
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
    pub columns: Vec<number::ListColumnJson>,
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
    pub state: String,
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
    pub state: String,
}

impl From<BroughtView> for BroughtJson {
    fn from(brought: BroughtView) -> Self {
        let state = if brought.is_new { "new" } else { "changed" }.to_owned();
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

impl From<&AboutOtherView> for SkippedJson {
    fn from(other: &AboutOtherView) -> Self {
        let (record, about) = (other.record.to_string(), other.about.clone());
        Skipped { place: Position::RowOf(record.clone()), reason: Reason::AboutOther { record, about } }.into()
    }
}

impl From<HeldBackView> for HeldBackJson {
    fn from(held: HeldBackView) -> Self {
        let value = |value: Option<Kept>| value.as_ref().map_or(Value::Null, json::to_json);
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
    pub at: String,
    /// The names of its files.
    pub files: Vec<String>,
    pub new: u64,
    pub changed: u64,
    /// When it was taken back.
    pub undone: Option<String>,
    /// `bills` or `companies`, if it holds what the mailboxes brought. Undoing it does not read those mails again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from_mailbox: Option<String>,
}

impl From<ImportView> for ImportJson {
    fn from(import: ImportView) -> Self {
        let name = |source: &String| source.strip_prefix("import:").unwrap_or_default().to_owned();
        Self {
            import: import.import.long(),
            at: known_time(import.at),
            files: import.sources.iter().map(name).filter(|name| !name.is_empty()).collect(),
            new: import.new,
            changed: import.changed,
            undone: import.undone.and_then(time),
            from_mailbox: None,
        }
    }
}

/// What `POST /v1/imports/{id}/undo` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UndoRequest {
    /// Also what others have.
    #[serde(default)]
    yes: bool,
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

impl From<Skipped> for SkippedJson {
    fn from(skipped: Skipped) -> Self {
        let (place, why) = crate::messages::skipped(Lang::English, skipped.id(), &skipped.facts().into());
        Self { r#where: place, why, id: skipped.id().into(), facts: facts(&skipped.facts()), file: None }
    }
}

/// Reads a file into records. The body is the file as it is.
#[utoipa::path(post, path = "/v1/import", request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 200, body = ImportedJson)),
    params(
        ("name" = Option<String>, Query,
            description = "The file's name: helps to tell what it is, and is kept as the source"),
        ("from" = Option<String>, Query,
            description = "The company that sent the file: it is kept as the source, and may not write reserved kinds"),
        ("format" = Option<String>, Query,
            description = "A word of `allod import --format`, such as `csv`; found out unless given"),
        ("kind" = Option<String>, Query, description = "What the records are, where the format does not say"),
        ("map" = Option<String>, Query,
            description = "TOML that says what the columns of a table are; kept for others of its shape"),
        ("ask" = Option<bool>, Query,
            description = "Refuses a table of payments as if it were unsure, to show how it is understood"),
        ("about" = Option<String>, Query,
            description = "The column that says whom each record is about, as `about` of `/v1/set` does"),
        ("number" = Option<String>, Query,
            description = "The column with customer numbers. Unlike with `about`, other rows come in unlinked"),
        ("ask_number" = Option<bool>, Query, description = "Writes no table of contacts, and lists its columns"),
        ("me" = Option<bool>, Query,
            description = "One card is the person's own: it goes to `contact/me`, where no other one goes"),
        ("yes" = Option<bool>, Query, description = "Also changes what others have, which else is held back"),
        ("import" = Option<String>, Query, description = "The whole id of an import that this file belongs to"),
        ("dry_run" = Option<bool>, Query, description = "Says what would happen, and writes nothing")))]
async fn import_file(api: Api, parameters: Parameters, file: Whole) -> Reply<ImportedJson> {
    let (name, from) = (parameters.one("name")?.unwrap_or_default(), parameters.one("from")?);
    let name = from.as_ref().map(|company| format!("{company}/{name}")).unwrap_or(name);
    let is_exported_original = from.is_none() && export::is_original(&name);
    let format = match parameters.one("format")? {
        None => None,
        Some(word) => Some(Format::parse(&word).ok_or_else(|| bad_parameter("format", "is none that can be read"))?),
    };
    let kind = parameters.one("kind")?.map(|text| read_kind(&text)).transpose()?;
    let (has_mine, yes, dry_run) = (parameters.flag("me")?, parameters.flag("yes")?, parameters.flag("dry_run")?);
    let asks_number = parameters.flag("ask_number")?;
    let import = parameters.one("import")?.map(whole_id).transpose()?;
    let map = parameters.one("map")?.map(|text| TableMap::parse(&text)).transpose();
    let map = map.map_err(|why| Failure::from(NodeRefusal::ImportBadMap { why }))?;
    let (about, number) = (parameters.one("about")?, parameters.one("number")?);
    if about.is_some() && number.is_some() {
        return Err(bad_parameter("number", "does not go with about").into());
    }

    let wants_reserved = has_mine || kind.as_ref().is_some_and(Kind::is_reserved);
    let writing = Writing { name: name.clone(), import, dry_run, yes };
    if is_exported_original {
        return Ok(Json(writing.return_original(&api, file.as_ref()).await?));
    }
    let (home, has_map) = (api.node().home().to_owned(), map.is_some());
    // A larger file is no paper, and is freed as soon as the child has it.
    let original = (file.as_ref().len() <= files::MAX_BYTES).then(|| file.clone());
    let read = move || {
        let (maps, map, about) = (TableMaps::load(&home), map.as_ref(), about.as_deref());
        Ok(import::confined::read(
            file,
            Hints { map, maps: Some(&maps), about, ..Hints::of(&name, format, kind.as_ref()) },
        )?)
    };
    let mut read = blocking(read).await?;
    let _turn = super::health::merge(&api, &writing.name, &mut read).await?;
    let Imported { format, mut records, mut skipped, notes, shape } = read;
    let original = original.filter(|_| format.is_paper());
    let table = match notes.table {
        Some(table) if parameters.flag("ask")? => return Err(ImportError::Unsure(Box::new(table)).into()),
        table => table,
    };
    let kinds = records.kinds();
    let other_papers = originals::is_no_bill(format, &records).then_some(1);
    // An export names its records itself, so a company could plant a rule or replace the person's own details with one.
    if from.is_some() && (format == Format::Allod || kinds.iter().any(Kind::is_reserved)) {
        return Err(NodeRefusal::ImportForeignExport {}.into());
    }
    if from.is_some() && !yes && would_leave(&api, &kinds).await? {
        return Err(NodeRefusal::ImportWouldLeave {}.into());
    }
    skipped.extend(leave_out_kinds(&mut records, &kinds, wants_reserved));
    if !has_mine {
        strip_origins(&mut records);
    }
    if let Some(columns) = asks_number.then(|| number::columns(format, &records)).flatten() {
        return Ok(Json(ImportedJson { format: format.as_str().to_owned(), columns, ..ImportedJson::default() }));
    }
    skipped.extend(unknown::leave_out(&api, &mut records).await?);
    let numbered = match number {
        Some(column) => Some(number::link(&api, &column, &mut records).await?),
        None => None,
    };

    let mine = match has_mine {
        true => {
            let card = me::own_card(format, &records, &own_details(&api).await?);
            match card {
                // The export of a home without own details still has its corrections, letters and rules.
                Err(failure) if format == Format::Allod && failure.id == "node-no-own-card" => None,
                card => Some(records.remove(card?)),
            }
        }
        false => None,
    };
    let imported = match original {
        Some(original) => writing.write_paper(&api, format, records, original.as_ref()).await?,
        None => writing.write(&api, format.as_str(), mine, records).await?,
    };
    if let (Some(table), Some(shape), false) = (&table, shape, dry_run) {
        tables::remember(&api, shape, table, has_map, imported.import.clone()).await?;
    }
    let skipped = skipped.into_iter().map(SkippedJson::from).chain(imported.skipped).collect();
    Ok(Json(ImportedJson { table, skipped, numbered, other_papers, ..imported }))
}

/// Removes from a file's documents what only the mail reader or the person may say: who sent them, and that they are
/// paid. Anybody can write these fields into a file.
pub fn strip_origins(records: &mut Records) {
    let is_document = |kind: &Kind| ["document", "waiting_document"].contains(&kind.as_str());
    if records.kinds().iter().any(is_document) {
        let is_origin = |name: &str| ["received_at", "sender", "sender_host", "paid_by"].contains(&name);
        records.edit(|_, item| {
            item.fields.retain(|(name, _)| !(is_document(&item.record.kind) && is_origin(name.as_str())))
        });
        records.retain_items(|item| !item.fields.is_empty());
    }
}

/// Drops computed records, and those of reserved kinds unless they are wanted. Any file may be a stranger's renamed
/// export, made to change a rule or the address to which a letter goes.
fn leave_out_kinds(records: &mut Records, kinds: &BTreeSet<Kind>, wants_reserved: bool) -> Vec<Skipped> {
    let reason = |kind: &Kind| match kind.is_reserved() && !wants_reserved {
        true => Some(Reason::Reserved { kind: kind.to_string() }),
        false => kind.is_computed().then_some(Reason::Computed {}),
    };
    let unwanted: Vec<(&str, Reason)> = kinds.iter().filter_map(|kind| Some((kind.as_str(), reason(kind)?))).collect();
    if !unwanted.is_empty() {
        records.retain(|kind, _| unwanted.iter().all(|(other, _)| *other != kind));
    }
    // A summary of payments that is lent must stay what the person saw, and Allod writes it anew for each ask.
    if kinds.iter().any(|kind| kind.as_str() == "summary") {
        records.retain_items(|item| !allod_protocol::sharing::summary::Summary::is_record(&item.record));
    }
    unwanted.into_iter().map(|(kind, reason)| Skipped { place: Position::List(kind.to_owned()), reason }).collect()
}

/// Whether importing records of these kinds could disclose something. The engine holds back changes to lent
/// values, but allows new values in a lent column, and changes under a suspended grant.
pub async fn would_leave(api: &Api, kinds: &BTreeSet<Kind>) -> Result<bool, Failure> {
    let loans = crate::features::peers::routes::loans(api, None).await?;
    Ok(loans.iter().filter(|loan| loan.mode != Mode::Once).any(|loan| {
        let mut lent =
            loan.selectors.iter().filter(|lent| kinds.contains(lent.kind()) && !loan.taken_back.contains(lent));
        match loan.state {
            GrantState::Active => lent.any(|lent| !matches!(lent, Selector::Field(_))),
            GrantState::Suspended => lent.next().is_some(),
            GrantState::Revoked | GrantState::Expired => false,
        }
    }))
}

pub fn whole_id(text: String) -> Result<ImportId, Failure> {
    match ImportId::beginning(&text).and_then(|bytes| bytes.try_into().ok()) {
        Some(bytes) => Ok(ImportId::from_bytes(bytes)),
        None => Err(Failure::from(Refusal::NoSuchImport { id: text })),
    }
}

/// Returns the fields of `contact/me`, or none if it does not exist yet.
async fn own_details(api: &Api) -> Result<Vec<allod_protocol::step::command::FieldView>, Failure> {
    match api.run(command::Get::new(vec![path("contact/me")?], None)).await {
        Ok((fields, _)) => Ok(fields),
        Err(failure) if failure.id == "no-record" => Ok(Vec::new()),
        Err(failure) => Err(failure),
    }
}

/// What each import brought, newest first.
#[utoipa::path(get, path = "/v1/imports", responses((status = 200, body = Items<ImportJson>)), params(Paged))]
async fn imports(api: Api, parameters: Parameters) -> Reply<Items<ImportJson>> {
    let page = parameters.page()?;
    let (listing, _) = api.run(command::Imports { page }).await?;
    let Mailed(mut mailed) = api.row::<Mailed>().await?;
    let mut all: Items<ImportJson> = Items::of(listing);
    for import in &mut all.items {
        import.from_mailbox = mailed.remove(&import.import);
    }
    Ok(Json(all))
}

/// Takes an import back, except what was changed since. What others have is held back until the request says `yes`.
#[utoipa::path(post, path = "/v1/imports/{id}/undo", request_body = UndoRequest,
    responses((status = 200, body = UndoneJson)))]
async fn undo(api: Api, PathPart(id): PathPart, Body(request): Body<UndoRequest>) -> Reply<UndoneJson> {
    let consent = if request.yes { Consent::Given } else { Consent::Missing };
    Ok(undo_all(&api, id, consent).await.map(Json)?)
}

pub async fn undo_all(api: &Api, id: String, consent: Consent) -> Result<UndoneJson, Failure> {
    let (mut removed, mut restored, mut kept) = (0, 0, 0);
    let (mut held_back, mut held_back_more) = (Vec::new(), 0);
    let (mut import, mut after) = (id, None);
    loop {
        let command = command::UndoImport { import: import.clone(), consent, after };
        let (page, _) = api.run(command).await?;
        removed += page.removed;
        restored += page.restored;
        kept += page.kept;
        hold_back(&mut held_back, &mut held_back_more, page.held_back, page.held_back_more);
        if page.next.is_none() {
            // The removed values leave memory now, and not only at the next search.
            search::forget(api).await;
            files::remove_unnamed(api).await?;
            tables::forget(api, page.import.import.long()).await?;
            return Ok(UndoneJson {
                import: page.import.into(),
                removed,
                restored,
                kept,
                held_back: held_back.into_iter().map(HeldBackJson::from).collect(),
                held_back_more,
            });
        }
        // A new import could make the short id ambiguous between two pages.
        import = page.import.import.long();
        after = page.next;
    }
}
