//! The `export` command, which writes own records as JSON, vCard, CSV or iCalendar to stdout or a
//! file, or as a ZIP file with their originals.
//!
//! [`ExportWriter`] writes the output page by page, and the file appears only once it is complete.

use std::{
    io::{self, BufWriter, Write},
    path::{Path, PathBuf},
};

use allod_api::{ExportRecords, ExportedJson, ZIP_FORMAT, export_layout::ORIGINALS_FOLDER};
use allod_export::{
    archive::{Archive, ArchiveChunk, original_fingerprint},
    records::{ExportFormat, ExportWriter},
};
use clap::{Args, builder::PossibleValuesParser};
use serde::Serialize;

use crate::terminal::{
    CliError, CliResult, ExplainError, Pages, PagingArgs, Session,
    arguments::PassphraseFileArgs,
    error::AtPath,
    formatting::safe_text,
    new_file::{IfExists, NewFile},
    response,
    screen::{end_if_json, eprint_message, eprint_unless_json, print_message},
};

#[derive(Args)]
pub struct ExportArgs {
    #[arg(long, value_parser = format_parser())]
    format: Option<String>,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
    #[arg(long)]
    kind: Option<String>,
    #[command(flatten)]
    pub(crate) rescue: PassphraseFileArgs,
}

/// Exports in the format that `--format` names, or else the extension of `--to`.
pub async fn export(session: &Session, args: ExportArgs) -> CliResult {
    let extension = args
        .to
        .as_ref()
        .and_then(|to| to.extension())
        .unwrap_or_default();
    let is_zip = match &args.format {
        Some(name) => name == ZIP_FORMAT,
        None => extension.eq_ignore_ascii_case(ZIP_FORMAT),
    };
    if is_zip {
        return write_archive(session, args.kind.as_deref(), args.to).await;
    }

    let is_requested = |(name, format): &(&str, ExportFormat)| match &args.format {
        Some(given) => given == name,
        None => extension.eq_ignore_ascii_case(format.extension_and_media_type().0),
    };
    let (_, format) = ExportFormat::ALL
        .into_iter()
        .find(is_requested)
        .unwrap_or_default();
    if format == ExportFormat::Csv && args.kind.is_none() {
        return Err(CliError::usage("export-needs-kind"));
    }

    let request = ExportRecords::new().kind(args.kind.as_deref().or(format.kind()));
    let mut pages = session.paged_listing(request, &PagingArgs::default());
    let Some(to) = args.to else {
        let write_error = |error: io::Error| match error.kind() {
            io::ErrorKind::BrokenPipe => CliError::PipeClosed,
            _ => error.into(),
        };
        let records = write_document(format, &mut pages, &mut io::stdout(), write_error).await?;
        explain_if_empty(records);
        return Ok(());
    };

    let write_error = |error| CliError::file(&to, &error);
    let mut out = BufWriter::new(NewFile::create(&to, IfExists::Fail)?);
    let records = write_document(format, &mut pages, &mut out, write_error).await?;
    out.into_inner()
        .map_err(|error| write_error(error.into_error()))?
        .finish()?;
    print_written(&to, records, None)
}

#[derive(Serialize)]
struct ExportFileJson {
    records: u64,
    file: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    originals: Option<u64>,
}

fn print_written(to: &Path, records: u64, originals: Option<u64>) -> CliResult {
    end_if_json(&ExportFileJson {
        records,
        file: to.display().to_string(),
        originals,
    })?;
    print_message(msg!("export-done", count = records, file = to.display()))?;
    if let Some(count @ 1..) = originals {
        print_message(msg!("files-exported", count, folder = ORIGINALS_FOLDER))?;
    }

    explain_if_empty(records);
    Ok(())
}

/// Explains an empty export: the person may have expected borrowed values in it.
fn explain_if_empty(records: u64) {
    if records == 0 {
        eprint_unless_json("export-nothing");
    }
}

/// Writes the records with their originals.
async fn write_archive(session: &Session, kind: Option<&str>, to: Option<PathBuf>) -> CliResult {
    let to = to.ok_or_else(|| CliError::usage("files-zip-needs-file"))?;
    let mut file = NewFile::create_untrusted(&to)?;
    let mut archive = Archive::begin(&session.client, kind)
        .await
        .explain_error(session)?;
    let counts = loop {
        match archive.next().await.explain_error(session)? {
            ArchiveChunk::Bytes(bytes) => file.write_all(&bytes).at_path(&to)?,
            ArchiveChunk::End(counts) => break counts,
        }
    };
    file.finish()?;
    print_written(&to, counts.records, Some(counts.originals))
}

fn format_parser() -> PossibleValuesParser {
    let names = ExportFormat::ALL.map(|(name, _)| name);
    PossibleValuesParser::new(names.into_iter().chain([ZIP_FORMAT]))
}

/// Writes the document, and returns the number of records.
async fn write_document(
    format: ExportFormat,
    pages: &mut Pages<'_, ExportedJson>,
    out: &mut impl Write,
    write_error: impl Fn(io::Error) -> CliError,
) -> CliResult<u64> {
    let mut items = pages.next_page().await?.unwrap_or_default();
    let mut document = ExportWriter::begin(out, format, &safe_text(&pages.metadata()["exported"]))
        .map_err(&write_error)?;
    let mut has_originals = false;
    loop {
        for item in &items {
            has_originals |= original_fingerprint(item).is_some();
            if !document.add(item).map_err(&write_error)? {
                eprint_message(msg!(
                    "export-no-day",
                    path = response::parse::<ExportedJson>(item)?.record
                ));
            }
        }

        let Some(next) = pages.next_page().await? else {
            break;
        };
        items = next;
    }

    if document.records_with_pending_gifts > 0 {
        eprint_unless_json(msg!(
            "gifts-not-exported",
            count = document.records_with_pending_gifts
        ));
    }
    if has_originals && format == ExportFormat::Json {
        eprint_unless_json("files-not-exported");
    }

    let (_, record_count) = document.finish().map_err(write_error)?;
    Ok(record_count)
}
