//! Routes that import a file (`/v1/import`), and list and undo imports (`/v1/imports`).
//!
//! A child process reads the file, and its records are written in pages of one engine step each.
//! Repeating an import changes nothing, so one that was interrupted between two pages is simply run
//! again.

mod contradictions;
pub mod number;
mod originals;
mod own_card;
mod table_maps;
mod unknown_customers;
mod writing;

use std::{collections::BTreeSet, sync::Arc};

use allod_api::{
    DOCUMENT_KIND, ImportFile, ImportJson, ImportedJson, Items, ListImports, STORED_FILE_MAX_BYTES,
    SkippedJson, UndoImport, UndoneJson, WAITING_DOCUMENT_KIND,
    export_layout::is_original,
    file_format::Format,
    table::{TableMap, Understood},
};
use allod_formats::import::{
    self, Hints, ImportError, Imported, Position, Reason, Records, Skipped, TableMaps,
};
use allod_handlers::{
    index,
    peers::load_given_grants,
    records::{labels, routes::remove_traces},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{BufferedBody, parse_kind, parse_path},
        parse_page,
    },
};
use allod_imports_engine::{
    commands,
    import::{ListImports as ListImportsTask, Survey},
};
use allod_messages::{Lang, describe_skipped, failure::facts_json};
use allod_protocol::{
    model::{
        id::ImportId,
        path::{FieldName, Kind, Selector},
        postal,
        refusal::Refusal,
    },
    sharing::summary::Summary,
    step::command::{self, Consent, FieldView, GrantState, ImportOrigin, Mode},
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
};

use self::writing::append_held_back;
use super::{health, mailed::MailImports};
use crate::pairing::Pairing;

pub use self::{
    contradictions::find_contradiction, originals::is_other_document, writing::ImportWriter,
};

/// The fields of a document that only the mail reader or the person may write.
const ORIGIN_FIELDS: [&str; 6] = [
    "received_at",
    "claimed_sender",
    "sender",
    "sender_host",
    "mail_digest",
    "paid_by",
];

pub fn routes() -> Routes {
    routes!("records", [import_file, imports, undo])
}

/// Describes an item of a file that was not imported: where it is and why, in English and also as a
/// message id with facts.
fn skipped_json(skipped: Skipped) -> SkippedJson {
    let (position, why) = describe_skipped(Lang::English, skipped.id(), &skipped.facts().into());
    SkippedJson {
        r#where: position,
        why,
        id: skipped.id().into(),
        facts: facts_json(&skipped.facts()),
        file: None,
    }
}

/// Handles `POST /v1/import`. It parses the file in a child process, drops the records that may not
/// be imported, checks the rest against the stored values, and writes them.
///
/// - `from` names the company that sent the file, which is then trusted less.
/// - `number` names the column with customer numbers, by which rows are linked to customers.
/// - `me` says that one card in the file is the person's own.
/// - `yes` allows changes to lent and typed values. It and `replace` both accept a file that
///   contradicts the stored values.
/// - `same_payments` answers whether doubtful payments are those of another file.
/// - `ask`, `ask_number` and `ask_me` may return a question about the file instead of importing it.
///
/// A file from the originals of an Allod export is stored without being parsed.
async fn import_file(api: Api, file: BufferedBody, request: ImportFile) -> Reply<ImportedJson> {
    let ImportFile {
        from,
        about,
        number,
        me: has_own_card,
        yes,
        dry_run,
        ..
    } = request;
    let file_name = request.name.unwrap_or_default();
    let name = match &from {
        Some(company) => format!("{company}/{file_name}"),
        None => file_name,
    };
    let format = request.format.as_deref().map(parse_format).transpose()?;
    let kind = request.kind.as_deref().map(parse_kind).transpose()?;
    let import = request.import.map(parse_import_id).transpose()?;
    let map = request.map.as_deref().map(TableMap::parse).transpose();
    let map = map.map_err(|why| NodeRefusal::ImportBadMap { why })?;
    if about.is_some() && number.is_some() {
        return Err(bad_parameter("number", "does not go with about"));
    }

    let mut writer = ImportWriter {
        name: name.clone(),
        import,
        dry_run,
        may_change_lent: yes,
        origin: match from {
            Some(_) => ImportOrigin::Received,
            None => ImportOrigin::Chosen,
        },
        is_own_export: false,
        allowed: request.allow,
    };
    if from.is_none() && is_original(&name) {
        return writer.restore_original(&api, file.as_ref()).await;
    }

    let wants_reserved = has_own_card || kind.as_ref().is_some_and(Kind::is_reserved);
    let has_map = map.is_some();
    // The bytes are retained in case the file is a document, whose original is stored. A larger
    // file can't be stored, and is freed as soon as the child process has it.
    let original = (file.as_ref().len() <= STORED_FILE_MAX_BYTES).then(|| file.clone());
    let options = ReadOptions {
        name,
        format,
        kind,
        map,
        about,
    };
    let mut parsed = read_in_sandbox(&api, file, options).await?;
    let _merge_guard = health::merge(&api, &writer.name, &mut parsed).await?;
    let Imported {
        format,
        mut records,
        mut skipped,
        notes,
        shape,
    } = parsed;
    let original = if format.is_document() { original } else { None };
    let table = match notes.table {
        Some(table) if request.ask => return Err(ImportError::Unsure(Box::new(table)).into()),
        table => table,
    };

    writer.is_own_export = has_own_card && format == Format::Allod;
    if request.ask_me && !has_own_card && format == Format::Allod {
        return Ok(ImportedJson {
            format: format.as_str().to_owned(),
            may_be_own: true,
            ..ImportedJson::default()
        });
    }

    let kinds = records.kinds();
    // The answer counts this file if it is a document, but neither a bill nor a credit note.
    let other_documents = originals::is_other_document(format, &records).then_some(1);
    if from.is_some() {
        reject_foreign_export(format, &kinds)?;
        if !yes && would_disclose(&api, &kinds).await? {
            return Err(NodeRefusal::ImportWouldLeave {}.into());
        }
    }
    skipped.extend(drop_forbidden_kinds(&mut records, &kinds, wants_reserved));
    if !has_own_card {
        skipped.extend(strip_origins(&mut records));
    }

    if request.ask_number
        && let Some(columns) = number::list_columns(format, &records, &notes.columns)
    {
        return Ok(ImportedJson {
            format: format.as_str().to_owned(),
            columns,
            ..ImportedJson::default()
        });
    }
    skipped.extend(unknown_customers::drop_rows(&api, &mut records).await?);
    let numbered = match number {
        Some(column) => Some(number::link_to_customers(&api, &column, &mut records).await?),
        None => None,
    };

    let own_card = if has_own_card {
        take_own_card(&api, format, &mut records).await?
    } else {
        None
    };
    if from.is_none() && format != Format::Allod {
        let pairing = Pairing {
            file: writer.name.clone(),
            are_same: request.same_payments,
            is_read_anew: has_map,
            is_collected: false,
        };
        records = pairing.apply(&api, records).await??;
    }
    if !yes && !request.replace {
        reject_contradictions(&api, format, &records, table.as_ref()).await?;
    }

    let imported = match original {
        Some(original) => {
            writer
                .write_document(&api, format, records, original.as_ref())
                .await?
        }
        None => {
            writer
                .write(&api, format.as_str(), own_card, records)
                .await?
        }
    };

    if !dry_run {
        if let (Some(table), Some(shape)) = (&table, shape) {
            table_maps::remember(&api, shape, table, has_map, imported.import.clone()).await?;
        }
        if let Some(kind) = kinds.first() {
            remember_column_titles(&api, kind, notes.columns).await?;
        }
    }

    let skipped = skipped
        .into_iter()
        .map(skipped_json)
        .chain(imported.skipped)
        .collect();
    Ok(ImportedJson {
        table,
        skipped,
        numbered,
        other_documents,
        ..imported
    })
}

fn parse_format(word: &str) -> Reply<Format> {
    Format::parse(word).ok_or_else(|| bad_parameter("format", "is none that can be read"))
}

/// What a request says about how its file is to be read.
struct ReadOptions {
    name: String,
    format: Option<Format>,
    kind: Option<Kind>,
    map: Option<TableMap>,
    about: Option<String>,
}

/// Parses a file in a child process, with the maps of tables that this home remembers.
async fn read_in_sandbox(
    api: &Api,
    file: BufferedBody,
    options: ReadOptions,
) -> Reply<import::EncodedImport> {
    let home = api.home().to_owned();
    blocking(move || {
        let maps = TableMaps::load(&home);
        let hints = Hints {
            map: options.map.as_ref(),
            maps: Some(&maps),
            about: options.about.as_deref(),
            ..Hints::new(&options.name, options.format, options.kind.as_ref())
        };
        Ok(import::confined::read(file, hints)?)
    })
    .await
}

/// Refuses a company's file that is an Allod export or has reserved kinds. An export names its
/// records itself, so the company could plant a rule or replace the person's own details.
fn reject_foreign_export(format: Format, kinds: &BTreeSet<Kind>) -> Reply<()> {
    if format == Format::Allod || kinds.iter().any(Kind::is_reserved) {
        return Err(NodeRefusal::ImportForeignExport {}.into());
    }
    Ok(())
}

/// Removes the person's own contact card from `records`, and returns it. Returns `None` only for an
/// Allod export that has no such card.
async fn take_own_card(
    api: &Api,
    format: Format,
    records: &mut Records,
) -> Reply<Option<command::ImportItem>> {
    // The export of a home without own details still has its corrections, letters and rules.
    let own_path = postal::home();
    if format == Format::Allod && records.iter().all(|item| item.record != own_path) {
        return Ok(None);
    }

    let known_details = load_own_details(api).await?;
    let index = own_card::find_own_card(format, records, &known_details)?;
    Ok(Some(command::ImportItem {
        record: own_path,
        ..records.remove(index)
    }))
}

/// Refuses a file that contradicts the stored values.
async fn reject_contradictions(
    api: &Api,
    format: Format,
    records: &Records,
    table: Option<&Understood>,
) -> Reply<()> {
    let Some(refusal) = find_contradiction(api, format, records).await? else {
        return Ok(());
    };

    // Readings that contradict those of electricity are most likely those of gas.
    match table.and_then(Understood::with_supply_unsure) {
        Some(question) => Err(ImportError::Unsure(Box::new(question)).into()),
        None => Err(refusal.into()),
    }
}

/// Stores the titles of a table's columns as the labels of the fields that they became.
async fn remember_column_titles(
    api: &Api,
    kind: &Kind,
    columns: Vec<(String, FieldName)>,
) -> Reply<()> {
    let titles = columns
        .into_iter()
        .map(|(title, field)| (kind.clone(), field, title.trim().to_owned()));
    labels::remember(api, titles.collect()).await
}

/// Removes from a file's documents what only the mail reader or the person may say: who sent them,
/// and that they are paid. Anybody can write these fields into a file. Returns the reason if any
/// document had one.
pub fn strip_origins(records: &mut Records) -> Option<Skipped> {
    let is_document = |kind: &Kind| [DOCUMENT_KIND, WAITING_DOCUMENT_KIND].contains(&kind.as_str());
    if !records.kinds().iter().any(is_document) {
        return None;
    }

    let mut stripped = 0_u64;
    records.edit(|_, item| {
        if is_document(&item.record.kind) {
            let count_before = item.fields.len();
            item.fields
                .retain(|(name, _)| !ORIGIN_FIELDS.contains(&name.as_str()));
            stripped += u64::from(item.fields.len() < count_before);
        }
    });
    records.retain_items(|item| !item.fields.is_empty());

    (stripped > 0).then(|| Skipped {
        place: Position::List(DOCUMENT_KIND.to_owned()),
        reason: Reason::Origins { records: stripped },
    })
}

/// Removes from `records` those of computed kinds, those of reserved kinds (such as rules) unless
/// `wants_reserved`, and summaries of payments. `kinds` are all kinds in `records`. Returns a
/// reason for each kind that was dropped as a whole.
///
/// Any file may be a stranger's renamed export, made to change a rule or the address to which a
/// letter goes.
fn drop_forbidden_kinds(
    records: &mut Records,
    kinds: &BTreeSet<Kind>,
    wants_reserved: bool,
) -> Vec<Skipped> {
    let mut unwanted = Vec::new();
    for kind in kinds {
        if kind.is_reserved() && !wants_reserved {
            let reason = Reason::Reserved {
                kind: kind.to_string(),
            };
            unwanted.push((kind.as_str(), reason));
        } else if kind.is_computed() {
            unwanted.push((kind.as_str(), Reason::Computed {}));
        }
    }
    if !unwanted.is_empty() {
        records.retain(|kind, _| unwanted.iter().all(|(other, _)| *other != kind));
    }

    // A summary of payments that is lent must stay what the person saw, and Allod writes it again
    // for each ask.
    if kinds.iter().any(|kind| kind.as_str() == "summary") {
        records.retain_items(|item| !Summary::is_record(&item.record));
    }

    unwanted
        .into_iter()
        .map(|(kind, reason)| Skipped {
            place: Position::List(kind.to_owned()),
            reason,
        })
        .collect()
}

/// Whether importing records of these kinds could send something to a peer under one of our grants.
/// The engine holds back an import's changes to lent values. But it allows new values in a lent
/// column, and changes under a suspended grant.
pub async fn would_disclose(api: &Api, kinds: &BTreeSet<Kind>) -> Reply<bool> {
    let grants = load_given_grants(api, None).await?;
    Ok(grants.iter().any(|grant| discloses_imports(grant, kinds)))
}

/// Whether this grant would pass imported records of these kinds on to its holder, without the
/// engine asking for consent first. That is so if it is active and lends a whole column of such a
/// kind, or is suspended and lends anything of such a kind. A grant in the mode `Once` sends
/// nothing further.
fn discloses_imports(grant: &command::GrantView, kinds: &BTreeSet<Kind>) -> bool {
    if grant.mode == Mode::Once {
        return false;
    }

    let mut lent = grant.selectors.iter().filter(|selector| {
        kinds.contains(selector.kind()) && !grant.revoked_selectors.contains(selector)
    });
    match grant.state {
        GrantState::Active => lent.any(|selector| !matches!(selector, Selector::Field(_))),
        GrantState::Suspended => lent.next().is_some(),
        GrantState::Revoked | GrantState::Expired => false,
    }
}

/// Parses the whole id of an import. A beginning of it is refused.
pub fn parse_import_id(text: String) -> Reply<ImportId> {
    match ImportId::parse_prefix(&text).and_then(|bytes| bytes.try_into().ok()) {
        Some(bytes) => Ok(ImportId::from_bytes(bytes)),
        None => Err(Failure::from(Refusal::NoSuchImport { id: text })),
    }
}

/// Returns the fields of `contact/me`, or none if it does not exist yet.
async fn load_own_details(api: &Api) -> Reply<Vec<FieldView>> {
    let get = command::Get::new(vec![parse_path("contact/me")?], None);
    match api.output(get).await {
        Err(failure) if failure.id == "no-record" => Ok(Vec::new()),
        fields => fields,
    }
}

/// Handles `GET /v1/imports`.
async fn imports(api: Api, request: ListImports) -> Reply<Items<ImportJson>> {
    let mut listing: Items<ImportJson> = api
        .answer(ListImportsTask {
            page: parse_page(request.limit, request.after)?,
        })
        .await?;

    let MailImports(mut mailed) = api.load_row().await?;
    for import in &mut listing.items {
        import.from_mail_account = mailed.remove(&import.import);
    }
    Ok(listing)
}

/// Handles `POST /v1/imports/{id}/undo`.
async fn undo(api: Api, request: UndoImport) -> Reply<UndoneJson> {
    let consent = if request.yes {
        Consent::Given
    } else {
        Consent::Missing
    };
    undo_import(&api, request.id, consent).await
}

/// Undoes the import whose id begins with `id`, a page at a time, and returns the totals. It then
/// removes the files, labels and table maps that only this import needed. Without `consent`,
/// changes to lent values are held back.
pub async fn undo_import(api: &Api, id: String, consent: Consent) -> Reply<UndoneJson> {
    let mut survey = Survey::new(id.clone());
    while !survey.is_done() {
        survey = api.output(survey).await?;
    }
    let later = Arc::new(survey.finish());
    let undo_page = |import, after| {
        api.output(commands::UndoImport {
            import,
            consent,
            after,
            later: Arc::clone(&later),
        })
    };
    let mut total = undo_page(id, None).await?;

    // A new import could make the short id ambiguous between two pages.
    let import = total.import.import.to_full_string();
    while total.next.is_some() {
        let page = undo_page(import.clone(), total.next.take()).await?;
        total.removed += page.removed;
        total.restored += page.restored;
        total.kept += page.kept;

        append_held_back(
            &mut total.held_back,
            &mut total.held_back_more,
            page.held_back,
            page.held_back_more,
        );
        total.import = page.import;
        total.next = page.next;
    }

    remove_traces(api, None).await?;
    // The removed values leave memory now, and not only at the next search.
    index::wipe(api).await;
    table_maps::forget(api, import).await?;
    Ok(total.into())
}

#[cfg(test)]
mod tests;
