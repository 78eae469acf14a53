//! Routes that import a file (`/v1/import`), and list and undo imports (`/v1/imports`).
//!
//! A child process reads the file, and its records are written in pages of one engine step each.
//! Repeating an import changes nothing, so one that was interrupted between two pages is simply run
//! again.

mod contradictions;
mod me;
pub mod number;
mod originals;
mod tables;
mod unknown;
mod writing;

use std::collections::BTreeSet;

use allod_api::{
    DOCUMENT_KIND, ImportFile, ImportJson, ImportedJson, Items, ListImports, STORED_FILE_MAX_BYTES,
    SkippedJson, UndoImport, UndoneJson, WAITING_DOCUMENT_KIND,
};
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
};
use allod_formats::{
    export,
    import::{
        self, Format, Hints, ImportError, Imported, Position, Reason, Records, Skipped, TableMap,
        TableMaps,
    },
};
use allod_messages::{Lang, failure::facts};
use allod_protocol::{
    model::{
        id::ImportId,
        path::{Kind, Selector},
        refusal::Refusal,
    },
    operations::import::Imports,
    sharing::summary::Summary,
    step::command::{self, Consent, FieldView, GrantState, Mode},
};

use self::writing::hold_back;
pub use self::{contradictions::contradiction, originals::is_no_bill, writing::Writing};
use super::{health, mailed::Mailed};
use crate::{
    books,
    peers::loans,
    records::{labels, routes::remove_traces},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{Whole, path, read_kind},
        page,
    },
};

pub fn routes() -> Routes {
    routes!("records", [import_file, imports, undo])
}

fn skipped_json(skipped: Skipped) -> SkippedJson {
    let (place, why) =
        allod_messages::skipped(Lang::English, skipped.id(), &skipped.facts().into());
    SkippedJson {
        r#where: place,
        why,
        id: skipped.id().into(),
        facts: facts(&skipped.facts()),
        file: None,
    }
}

async fn import_file(api: Api, file: Whole, request: ImportFile) -> Reply<ImportedJson> {
    let ImportFile {
        from,
        about,
        number,
        me: has_mine,
        yes,
        dry_run,
        ..
    } = request;
    let name = request.name.unwrap_or_default();
    let name = from
        .as_ref()
        .map(|company| format!("{company}/{name}"))
        .unwrap_or(name);
    let is_exported_original = from.is_none() && export::is_original(&name);
    let read_format = |word: String| {
        Format::parse(&word).ok_or_else(|| bad_parameter("format", "is none that can be read"))
    };
    let format = request.format.map(read_format).transpose()?;
    let kind = request.kind.map(|text| read_kind(&text)).transpose()?;
    let import = request.import.map(whole_id).transpose()?;
    let map = request.map.map(|text| TableMap::parse(&text)).transpose();
    let map = map.map_err(|why| NodeRefusal::ImportBadMap { why })?;
    if about.is_some() && number.is_some() {
        return Err(bad_parameter("number", "does not go with about"));
    }

    let wants_reserved = has_mine || kind.as_ref().is_some_and(Kind::is_reserved);
    let writing = Writing {
        name: name.clone(),
        import,
        dry_run,
        yes,
    };
    if is_exported_original {
        return writing.return_original(&api, file.as_ref()).await;
    }
    let home = api.home().to_owned();
    let has_map = map.is_some();
    // A larger file is not a paper, and is freed as soon as the child has it.
    let original = (file.as_ref().len() <= STORED_FILE_MAX_BYTES).then(|| file.clone());
    let read = move || {
        let maps = TableMaps::load(&home);
        let map = map.as_ref();
        let about = about.as_deref();
        Ok(import::confined::read(
            file,
            Hints {
                map,
                maps: Some(&maps),
                about,
                ..Hints::of(&name, format, kind.as_ref())
            },
        )?)
    };
    let mut read = blocking(read).await?;
    let _turn = health::merge(&api, &writing.name, &mut read).await?;
    let Imported {
        format,
        mut records,
        mut skipped,
        notes,
        shape,
    } = read;
    let original = if format.is_paper() { original } else { None };
    let table = match notes.table {
        Some(table) if request.ask => return Err(ImportError::Unsure(Box::new(table)).into()),
        table => table,
    };
    let kinds = records.kinds();
    let other_papers = originals::is_no_bill(format, &records).then_some(1);
    // An export names its records itself, so a company could plant a rule or replace the person's
    // own details with one.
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
    if let Some(columns) = request
        .ask_number
        .then(|| number::columns(format, &records, &notes.columns))
        .flatten()
    {
        return Ok(ImportedJson {
            format: format.as_str().to_owned(),
            columns,
            ..ImportedJson::default()
        });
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
                // The export of a home without own details still has its corrections, letters and
                // rules.
                Err(failure) if format == Format::Allod && failure.id == "node-no-own-card" => None,
                card => Some(records.remove(card?)),
            }
        }
        false => None,
    };
    if !yes
        && !request.replace
        && let Some(refusal) = contradiction(&api, format, &records).await?
    {
        // Readings that contradict those of electricity are most likely those of gas.
        let question = table
            .as_ref()
            .and_then(import::Understood::doubting_the_supply);
        return Err(question.map_or(refusal.into(), |table| {
            ImportError::Unsure(Box::new(table)).into()
        }));
    }
    let imported = match original {
        Some(original) => {
            writing
                .write_paper(&api, format, records, original.as_ref())
                .await?
        }
        None => writing.write(&api, format.as_str(), mine, records).await?,
    };
    if let (Some(table), Some(shape), false) = (&table, shape, dry_run) {
        tables::remember(&api, shape, table, has_map, imported.import.clone()).await?;
    }
    if let Some(kind) = kinds.first()
        && !dry_run
    {
        let titles = notes
            .columns
            .into_iter()
            .map(|(title, field)| (kind.clone(), field, title.trim().to_owned()));
        labels::remember(&api, titles.collect()).await?;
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
        other_papers,
        ..imported
    })
}

/// Removes from a file's documents what only the mail reader or the person may say: who sent them,
/// and that they are paid. Anybody can write these fields into a file.
pub fn strip_origins(records: &mut Records) {
    let is_document = |kind: &Kind| [DOCUMENT_KIND, WAITING_DOCUMENT_KIND].contains(&kind.as_str());
    if records.kinds().iter().any(is_document) {
        let is_origin = |name: &str| {
            [
                "received_at",
                "sender",
                "sender_host",
                "mail_digest",
                "paid_by",
            ]
            .contains(&name)
        };

        records.edit(|_, item| {
            item.fields
                .retain(|(name, _)| !(is_document(&item.record.kind) && is_origin(name.as_str())))
        });
        records.retain_items(|item| !item.fields.is_empty());
    }
}

/// Drops computed records, and those of reserved kinds unless they are wanted. Any file may be a
/// stranger's renamed export, made to change a rule or the address to which a letter goes.
fn leave_out_kinds(
    records: &mut Records,
    kinds: &BTreeSet<Kind>,
    wants_reserved: bool,
) -> Vec<Skipped> {
    let reason = |kind: &Kind| match kind.is_reserved() && !wants_reserved {
        true => Some(Reason::Reserved {
            kind: kind.to_string(),
        }),
        false => kind.is_computed().then_some(Reason::Computed {}),
    };
    let unwanted: Vec<(&str, Reason)> = kinds
        .iter()
        .filter_map(|kind| Some((kind.as_str(), reason(kind)?)))
        .collect();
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

/// Whether importing records of these kinds could disclose something. The engine holds back changes
/// to lent values, but allows new values in a lent column, and changes under a suspended grant.
pub async fn would_leave(api: &Api, kinds: &BTreeSet<Kind>) -> Reply<bool> {
    let loans = loans(api, None).await?;
    Ok(loans
        .iter()
        .filter(|loan| loan.mode != Mode::Once)
        .any(|loan| {
            let mut lent = loan
                .selectors
                .iter()
                .filter(|lent| kinds.contains(lent.kind()) && !loan.taken_back.contains(lent));
            match loan.state {
                GrantState::Active => lent.any(|lent| !matches!(lent, Selector::Field(_))),
                GrantState::Suspended => lent.next().is_some(),
                GrantState::Revoked | GrantState::Expired => false,
            }
        }))
}

pub fn whole_id(text: String) -> Reply<ImportId> {
    match ImportId::beginning(&text).and_then(|bytes| bytes.try_into().ok()) {
        Some(bytes) => Ok(ImportId::from_bytes(bytes)),
        None => Err(Failure::from(Refusal::NoSuchImport { id: text })),
    }
}

/// Returns the fields of `contact/me`, or none if it does not exist yet.
async fn own_details(api: &Api) -> Reply<Vec<FieldView>> {
    match api
        .output(command::Get::new(vec![path("contact/me")?], None))
        .await
    {
        Err(failure) if failure.id == "no-record" => Ok(Vec::new()),
        fields => fields,
    }
}

async fn imports(api: Api, request: ListImports) -> Reply<Items<ImportJson>> {
    let mut all: Items<ImportJson> = api
        .answer(Imports {
            page: page(request.limit, request.after)?,
        })
        .await?;
    let Mailed(mut mailed) = api.row().await?;
    for import in &mut all.items {
        import.from_mailbox = mailed.remove(&import.import);
    }
    Ok(all)
}

async fn undo(api: Api, request: UndoImport) -> Reply<UndoneJson> {
    let consent = if request.yes {
        Consent::Given
    } else {
        Consent::Missing
    };
    undo_all(&api, request.id, consent).await
}

pub async fn undo_all(api: &Api, id: String, consent: Consent) -> Reply<UndoneJson> {
    let mut all = api
        .output(command::UndoImport {
            import: id,
            consent,
            after: None,
        })
        .await?;

    // A new import could make the short id ambiguous between two pages.
    let import = all.import.import.long();
    while all.next.is_some() {
        let page = api
            .output(command::UndoImport {
                import: import.clone(),
                consent,
                after: all.next,
            })
            .await?;
        all.removed += page.removed;
        all.restored += page.restored;
        all.kept += page.kept;

        hold_back(
            &mut all.held_back,
            &mut all.held_back_more,
            page.held_back,
            page.held_back_more,
        );
        all.import = page.import;
        all.next = page.next;
    }

    remove_traces(api, None).await?;
    // The removed values leave memory now, and not only at the next search.
    books::forget(api).await;
    tables::forget(api, import).await?;
    Ok(all.into())
}

#[cfg(test)]
mod tests;
