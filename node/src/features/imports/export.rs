//! The `export` command, which writes own records as JSON, vCard, CSV or iCalendar to stdout or a file, or as a ZIP
//! file with their originals.
//!
//! [`Document`] writes the output page by page, and the file appears only once it is complete.

use std::{
    io::{self, BufWriter, Write},
    path::PathBuf,
};

use allod_formats::export::{Document, ExportFormat, ORIGINALS};
use clap::{Args, builder::PossibleValuesParser};
use serde_json::json;

use crate::{
    cli::{
        CliError, Done, Page, Pages, Session, answers, forms,
        new_file::{Former, NewFile},
    },
    client::Url,
    features::{
        files::archive::{Archive, Piece, ZIP, original_of},
        records::routes::ExportedJson,
    },
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct ExportArgs {
    #[arg(long, value_name = "FORMAT", value_parser = format_parser())]
    pub format: Option<String>,
    #[arg(long, value_name = "FILE")]
    pub to: Option<PathBuf>,
    #[arg(long, value_name = "KIND")]
    pub kind: Option<String>,
}

pub async fn export(session: &Session, args: ExportArgs) -> Done {
    let extension = args.to.as_ref().and_then(|to| to.extension()).unwrap_or_default();
    if args.format.as_ref().map_or(extension.eq_ignore_ascii_case(ZIP), |word| word == ZIP) {
        return write_archive(session, args.kind.as_deref(), args.to).await;
    }
    let is_meant = |(word, format): &(&str, ExportFormat)| match &args.format {
        Some(given) => given == word,
        None => extension.eq_ignore_ascii_case(format.file().0),
    };
    let (_, format) = ExportFormat::ALL.into_iter().find(is_meant).unwrap_or_default();
    if format == ExportFormat::Csv && args.kind.is_none() {
        return Err(CliError::usage("export-needs-kind", Facts::none()));
    }
    let url = Url::new("/v1/export").with_some("kind", args.kind.as_deref().or(format.kind()));
    let mut pages = Pages::new(session, url, &Page::default());
    let Some(to) = args.to else {
        let mut out = io::stdout();
        let failed = |error: io::Error| match error.kind() {
            io::ErrorKind::BrokenPipe => CliError::PipeClosed,
            _ => error.into(),
        };
        let records = write_document(session, format, &mut pages, &mut out, failed).await?;
        say_if_nothing(session, records);
        return Ok(());
    };
    let failed = |error: io::Error| CliError::file(&to, &error);
    let mut out = BufWriter::new(NewFile::begin(&to, Former::Kept)?);
    let records = write_document(session, format, &mut pages, &mut out, failed).await?;
    out.into_inner().map_err(|error| failed(error.into_error()))?.finish()?;
    let screen = &session.screen;
    if screen.is_json() {
        return screen.json(&json!({ "records": records, "file": to.display().to_string() }));
    }
    let facts = Facts::none().number("count", records).text("file", to.display().to_string());
    screen.say("export-done", &facts)?;
    say_if_nothing(session, records);
    Ok(())
}

/// Explains an empty export: the person may have expected borrowed values in it.
fn say_if_nothing(session: &Session, records: u64) {
    if records == 0 {
        session.screen.remark("export-nothing", &Facts::none());
    }
}

/// Writes the records with their originals.
async fn write_archive(session: &Session, kind: Option<&str>, to: Option<PathBuf>) -> Done {
    let to = to.ok_or_else(|| CliError::usage("files-zip-needs-file", Facts::none()))?;
    let mut file = NewFile::begin_foreign(&to)?;
    let mut archive = Archive::begin(&session.client, kind).await.map_err(|error| session.explain(error))?;
    let counts = loop {
        match archive.next().await.map_err(|error| session.explain(error))? {
            Piece::Bytes(bytes) => file.write_all(&bytes).map_err(|error| CliError::file(&to, &error))?,
            Piece::End(counts) => break counts,
        }
    };
    file.finish()?;
    let (screen, file) = (&session.screen, to.display().to_string());
    if screen.is_json() {
        return screen.json(&json!({ "records": counts.records, "file": file, "originals": counts.originals }));
    }
    screen.say("export-done", &Facts::none().number("count", counts.records).text("file", file))?;
    if counts.originals > 0 {
        screen.say("files-exported", &Facts::none().number("count", counts.originals).text("folder", ORIGINALS))?;
    }
    say_if_nothing(session, counts.records);
    Ok(())
}

fn format_parser() -> PossibleValuesParser {
    PossibleValuesParser::new(ExportFormat::ALL.map(|format| format.0).into_iter().chain([ZIP]))
}

/// Writes the document, and returns the number of records.
async fn write_document(
    session: &Session,
    format: ExportFormat,
    pages: &mut Pages<'_>,
    out: &mut impl Write,
    failed: impl Fn(io::Error) -> CliError,
) -> Done<u64> {
    let mut items = pages.next().await?.unwrap_or_default();
    let mut document = Document::begin(out, format, &forms::text(&pages.about["exported"])).map_err(&failed)?;
    let mut has_originals = false;
    loop {
        for item in &items {
            has_originals |= original_of(item).is_some();
            if !document.add(item).map_err(&failed)? {
                let facts = Facts::none().text("path", forms::text(&answers::read::<ExportedJson>(item)?.record));
                session.screen.note(&session.screen.text("export-no-day", &facts));
            }
        }
        match pages.next().await? {
            Some(next) => items = next,
            None => break,
        }
    }
    if document.waiting > 0 {
        session.screen.remark("gifts-not-exported", &Facts::none().number("count", document.waiting));
    }
    if has_originals && format == ExportFormat::Json {
        session.screen.remark("files-not-exported", &Facts::none());
    }
    let (_, records) = document.end().map_err(failed)?;
    Ok(records)
}
