//! The commands `get`, `data list` and `data history`, which show values, records and earlier
//! versions.
//!
//! For a single field, `get` prints only the value, so that scripts can use it. The other details
//! are in JSON and in `data history`.

use std::io::{self, IsTerminal};

use allod_api::{
    FieldJson, ListRecords, PassOn, ReadFields, ReadHistory, ReadLent, ReadLentJson, RecordJson,
    ShowGrant, claims_age, value_text,
};
use allod_messages::{plain, plain_lines};
use allod_protocol::model::{
    answer::SOURCE_COMPUTED,
    path::{FieldPath, Kind},
    postal,
    schema::Schema,
    value::Type,
};
use allod_protocol::record::SOURCE_TYPED;
use clap::Args;
use itertools::Itertools;

use crate::terminal::{
    CliResult, PagingArgs, Row, Session,
    formatting::{describe_subject, fit_cell, safe_text},
    row::print_table,
    screen::{eprint_message, print, translate, translate_word},
};

/// How many fields of a record a line of `data list` names.
const FIELDS_SHOWN: usize = 6;

#[derive(Args)]
pub struct GetArgs {
    #[arg(required_unless_present_any = ["recipient", "loan"], value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long, value_name = "PEER")]
    from: Option<String>,
    #[arg(long, requires = "from")]
    purpose: Option<String>,
    #[arg(long, value_name = "TEXT", requires = "from")]
    reason: Option<String>,
    #[arg(
        long = "for",
        value_name = "NAME",
        requires = "from",
        conflicts_with = "paths"
    )]
    recipient: Option<String>,
    #[arg(long, value_name = "ID", requires = "from", conflicts_with = "paths")]
    loan: Option<String>,
}

/// Prints values of our own, or those that a peer lends to us.
pub async fn get(session: &Session, args: GetArgs) -> CliResult {
    if let Some(lender) = &args.from
        && let Some(recipient) = args.recipient
    {
        let request = PassOn::new(lender, recipient)
            .purpose(args.purpose)
            .grant(args.loan)
            .reason(args.reason.unwrap_or_default());
        return print_lent(&session.call_or_print_json(request).await?);
    }
    if let Some(lender) = &args.from
        && let Some(id) = args.loan
    {
        let purpose = match args.purpose {
            Some(purpose) => purpose,
            None => {
                session
                    .call(ShowGrant::new(&id).brief(true))
                    .await?
                    .grant
                    .purpose
            }
        };
        let request = ReadLent::new(lender, purpose.as_str())
            .grant(id)
            .reason(args.reason.unwrap_or_default());
        return print_lent(&session.call_or_print_json(request).await?);
    }

    let request = ReadFields::new(&args.paths)
        .from(args.from)
        .purpose(args.purpose)
        .reason(args.reason);
    let items = session.call_or_print_json(request).await?.items;
    if items.iter().any(is_age_claimed_by_peer) {
        eprint_message("checked-their-word");
    }

    match (&args.paths[..], &items[..]) {
        // A lone line must not pass for the whole address.
        ([path], [item]) if path == postal::WHOLE && item.path != *path => {
            print_fields(&items, &args.paths)
        }
        ([path], [item]) if path.parse::<FieldPath>().is_ok() => print_bare_value(item),
        _ => print_fields(&items, &args.paths),
    }
}

fn print_lent(read: &ReadLentJson) -> CliResult {
    print_table(
        &read.values,
        |field| row! { "column-path" => field.path, "column-value" => value_text(&field.value) },
    )
}

/// Whether the field states an age for which there is only the peer's word.
fn is_age_claimed_by_peer(item: &FieldJson) -> bool {
    item.peer.is_some() && item.source != SOURCE_COMPUTED && claims_age(&item.path)
}

/// Prints only the value. A pipe gets it unchanged, and a terminal without control characters.
fn print_bare_value(item: &FieldJson) -> CliResult {
    if item.source == SOURCE_COMPUTED {
        eprint_message(if item.peer.is_some() {
            "answers-held"
        } else {
            "answers-leaving"
        });
    }

    let value = value_text(&item.value);
    if io::stdout().is_terminal() {
        print(&plain_lines(&value))
    } else {
        print(&value)
    }
}

/// Prints fields as a table. Technical ones are only counted, unless `requested` names them.
fn print_fields(items: &[FieldJson], requested: &[String]) -> CliResult {
    let (shown, hidden): (Vec<_>, Vec<_>) = items.iter().partition(|item| {
        let name = item.path.rsplit('/').next().unwrap_or_default();
        requested.contains(&item.path) || !is_technical(name)
    });

    print_table(shown, field_row)?;
    if !hidden.is_empty() {
        eprint_message(msg!("get-technical", count = hidden.len()));
    }
    Ok(())
}

/// Whether a field only records the format of an imported card.
fn is_technical(field: &str) -> bool {
    let suffix = field.rsplit_once('.').map(|(_, suffix)| suffix);
    matches!(suffix, Some("property" | "media_type"))
        || matches!(field, "vcard_version" | "prodid" | "x-abuid")
        || ["x-abadr", "x-ms-ol-", "x-couchdb-"]
            .iter()
            .any(|prefix| field.starts_with(prefix))
}

fn field_row(item: &FieldJson) -> Row {
    let source = match &item.peer {
        Some(peer) if item.source != SOURCE_COMPUTED => peer.clone(),
        _ => describe_source(&item.source),
    };
    row! {
        "column-path" => item.path,
        "column-value" => value_cell(item),
        "column-type" => translate_word(&item.r#type, type_id),
        "column-at" => item.at,
        "column-source" => source,
        "column-about" => describe_subject(&item.about),
    }
}

const fn type_id(value_type: Type) -> &'static str {
    match value_type {
        Type::Text => "type-text",
        Type::Integer => "type-integer",
        Type::Decimal => "type-decimal",
        Type::Boolean => "type-boolean",
        Type::Date => "type-date",
        Type::Instant => "type-instant",
        Type::Bytes => "type-bytes",
        Type::List => "type-list",
        Type::Map => "type-map",
    }
}

/// Formats a value as a table cell. Bytes show their size, and long text is cut. `get PATH` prints
/// the whole value.
fn value_cell(item: &FieldJson) -> String {
    let value = value_text(&item.value);
    if item.r#type == Type::Bytes {
        let bytes = value.trim_end_matches('=').len() * 3 / 4;
        return translate(msg!("value-of-bytes", bytes));
    }
    fit_cell(&value)
}

/// Where a value came from: typed here, a file, a peer.
fn describe_source(source: &str) -> String {
    match source.split_once(':') {
        Some(("peer", name)) => name.to_owned(),
        Some(("given", name)) => translate(msg!("source-given-by", name)),
        Some(("import" | "collected" | "export", name)) => {
            translate(msg!("source-import-of", name))
        }
        None if source == SOURCE_COMPUTED => translate("source-computed"),
        None if source == SOURCE_TYPED => translate("source-typed"),
        _ => plain(source),
    }
}

#[derive(Args)]
pub struct ListArgs {
    prefix: Option<String>,
    #[arg(long, value_name = "PEER")]
    from: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

/// Lists records with the names of their fields.
pub async fn list(session: &Session, args: ListArgs) -> CliResult {
    // A prefix with a slash names one record, whose fields are all shown.
    let is_one_record = args
        .prefix
        .as_ref()
        .is_some_and(|prefix| prefix.contains('/'));
    let max_fields = if is_one_record {
        usize::MAX
    } else {
        FIELDS_SHOWN
    };

    let empty_id = if args.from.is_some() {
        "nothing-lent-here"
    } else {
        "no-records"
    };

    let request = ListRecords::new().prefix(args.prefix).from(args.from);
    session
        .paged_listing(request, &args.page)
        .print_sorted(empty_id, |item| {
            row! {
                "column-record" => item.id,
                "column-fields" => summarize_field_names(item, max_fields),
                "column-at" => item.at,
                "column-about" => describe_subject(&item.about),
            }
        })
        .await
}

/// Lists a record's field names. If there are more than `max_fields`, lists those of its schema in
/// schema order, and counts the rest.
fn summarize_field_names(record: &RecordJson, max_fields: usize) -> String {
    let mut names = record.fields.iter().map(safe_text).collect_vec();
    if names.len() <= max_fields {
        return names.join(", ");
    }

    let schema = Kind::parse(&safe_text(&record.kind))
        .ok()
        .and_then(|kind| Schema::for_kind(&kind));
    let schema_position = |name: &String| {
        schema?
            .fields
            .iter()
            .position(|field| field.name.as_str() == name)
    };
    names.sort_by_cached_key(|name| schema_position(name).unwrap_or(usize::MAX));

    let total = names.len();
    let in_schema = names.iter().filter_map(schema_position).count();
    let shown = if in_schema > 0 {
        max_fields.min(in_schema)
    } else {
        max_fields
    };
    names.truncate(shown);

    let count = total - names.len();
    translate(msg!("fields-more", fields = names.join(", "), count))
}

#[derive(Args)]
pub struct HistoryArgs {
    path: String,
    #[command(flatten)]
    page: PagingArgs,
}

/// Lists the versions of a field.
pub async fn history(session: &Session, args: HistoryArgs) -> CliResult {
    session
        .paged_listing(ReadHistory::new(args.path), &args.page)
        .print("no-versions", |item| {
            row! {
                "column-version" => item.version,
                "column-value" => value_cell(item),
                "column-at" => item.at,
                "column-source" => describe_source(&item.source),
            }
        })
        .await
}
