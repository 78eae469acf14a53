//! The `export` command, which writes own records as JSON, vCard, CSV or iCalendar to stdout or a file.
//!
//! [`Document`] writes the output page by page, and the file appears only once it is complete.

use std::{
    io::{self, BufWriter, Write},
    path::PathBuf,
};

use allod_formats::export::{Document, ExportFormat};
use clap::{
    Args,
    builder::{PossibleValuesParser, TypedValueParser},
};
use serde_json::json;

use crate::{
    cli::{
        CliError, Done, Page, Pages, Session, answers, forms,
        new_file::{Former, NewFile},
    },
    client::Url,
    features::records::routes::ExportedJson,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct ExportArgs {
    #[arg(long, value_name = "FORMAT", value_parser = format_parser())]
    pub format: Option<ExportFormat>,
    #[arg(long, value_name = "FILE")]
    pub to: Option<PathBuf>,
    #[arg(long, value_name = "KIND")]
    pub kind: Option<String>,
}

pub async fn export(session: &Session, args: ExportArgs) -> Done {
    let extension = args.to.as_ref().and_then(|to| to.extension()).unwrap_or_default();
    let named = ExportFormat::ALL
        .iter()
        .map(|(_, format)| format)
        .find(|format| extension.eq_ignore_ascii_case(format.file().0));
    let format = args.format.or(named.copied()).unwrap_or_default();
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

fn format_parser() -> impl TypedValueParser<Value = ExportFormat> {
    let named = |word: String| ExportFormat::ALL.into_iter().find(|format| format.0 == word).unwrap_or_default().1;
    PossibleValuesParser::new(ExportFormat::ALL.map(|format| format.0)).map(named)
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
    loop {
        for item in &items {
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
    let (_, records) = document.end().map_err(failed)?;
    Ok(records)
}
