//! The commands `get`, `list` and `history`, which show values, records and earlier versions.
//!
//! For a single field, `get` prints only the value, so that scripts can use it. The other details
//! are in JSON and in `history`.

use std::io::{self, IsTerminal};

use allod_api::{
    FieldJson, ListRecords, PassOn, ReadFields, ReadHistory, RecordJson, claims_age, value_text,
};
use allod_messages::plain_lines;
use allod_protocol::model::{
    answer::SOURCE_COMPUTED,
    path::{FieldPath, Kind},
    schema::Schema,
    value::Type,
};
use clap::Args;
use itertools::Itertools;

use crate::terminal::{
    Done, PagingArgs, Row, Session,
    forms::{about_whom, fit_cell, safe_text},
    row::print_table,
    screen::{notice, print, term, translate},
};

/// Fields of a record that a line of `list` names.
const FIELDS_SHOWN: usize = 6;

#[derive(Args)]
pub struct GetArgs {
    #[arg(required_unless_present = "recipient", value_name = "PATH")]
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
}

pub async fn get(session: &Session, args: GetArgs) -> Done {
    if let Some((from, to)) = args.from.as_ref().zip(args.recipient) {
        let request = PassOn::new(from, to)
            .purpose(args.purpose)
            .reason(args.reason.unwrap_or_default());
        return crate::recipients::pass_on(session, request).await;
    }

    let request = ReadFields::new(&args.paths)
        .from(args.from)
        .purpose(args.purpose)
        .reason(args.reason);
    let items = session.answer(request).await?.items;
    if items
        .iter()
        .any(|item| item.peer.is_some() && item.source != SOURCE_COMPUTED && claims_age(&item.path))
    {
        notice("checked-their-word");
    }

    if let ([path], [item]) = (&args.paths[..], &items[..])
        && path.parse::<FieldPath>().is_ok()
    {
        if item.source == SOURCE_COMPUTED {
            notice(if item.peer.is_some() {
                "answers-held"
            } else {
                "answers-leaving"
            });
        }

        let value = value_text(&item.value);
        return print(&if io::stdout().is_terminal() {
            plain_lines(&value)
        } else {
            value
        });
    }

    let is_shown = |item: &&FieldJson| {
        let path = item.path.as_str();
        args.paths.iter().any(|asked| asked == path)
            || !is_technical(path.rsplit('/').next().unwrap_or_default())
    };
    print_table(items.iter().filter(is_shown), field)?;
    let count = items.iter().filter(|item| !is_shown(item)).count();
    if count > 0 {
        notice(msg!("get-technical", count));
    }
    Ok(())
}

/// Whether a field only records the format of an imported card.
fn is_technical(field: &str) -> bool {
    let about = field.rsplit_once('.').map(|(_, about)| about);
    matches!(about, Some("property" | "media_type"))
        || matches!(field, "vcard_version" | "prodid" | "x-abuid")
        || ["x-abadr", "x-ms-ol-", "x-couchdb-"]
            .iter()
            .any(|begins| field.starts_with(begins))
}

fn field(item: &FieldJson) -> Row {
    let source = match &item.peer {
        Some(peer) if item.source != SOURCE_COMPUTED => peer.clone(),
        _ => source(&item.source),
    };
    row! {
        "column-path" => item.path,
        "column-value" => in_table(item),
        "column-type" => term("type", &item.r#type),
        "column-at" => item.at,
        "column-source" => source,
        "column-about" => about_whom(&item.about),
    }
}

/// Formats a value as a table cell. Bytes show their size, and long text is cut. `get PATH` prints
/// the whole value.
fn in_table(item: &FieldJson) -> String {
    let value = value_text(&item.value);
    if item.r#type == Type::Bytes {
        let bytes = value.trim_end_matches('=').len() * 3 / 4;
        return translate(msg!("value-of-bytes", bytes));
    }
    fit_cell(&value)
}

/// Where a value came from: typed here, a file, a peer.
fn source(source: &str) -> String {
    match source.split_once(':') {
        Some(("peer", name)) => name.to_owned(),
        Some(("given", name)) => translate(msg!("source-given-by", name)),
        Some(("import", name)) => translate(msg!("source-import-of", name)),
        _ => term("source", source),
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

pub async fn list(session: &Session, args: ListArgs) -> Done {
    // One record is shown whole.
    let most = if args
        .prefix
        .as_ref()
        .is_some_and(|prefix| prefix.contains('/'))
    {
        usize::MAX
    } else {
        FIELDS_SHOWN
    };

    let empty = if args.from.is_some() {
        "nothing-lent-here"
    } else {
        "no-records"
    };
    session
        .pages(
            ListRecords::new().prefix(args.prefix).from(args.from),
            &args.page,
        )
        .show(empty, |item| {
            row! {
                "column-record" => item.id,
                "column-fields" => field_names(item, most),
                "column-at" => item.at,
                "column-about" => about_whom(&item.about),
            }
        })
        .await
}

/// Lists a record's field names. If there are more than `most`, lists those of its schema in schema
/// order, and counts the rest.
fn field_names(record: &RecordJson, most: usize) -> String {
    let mut names = record.fields.iter().map(safe_text).collect_vec();
    if names.len() <= most {
        return names.join(", ");
    }

    let schema = Kind::parse(&safe_text(&record.kind))
        .ok()
        .and_then(|kind| Schema::of(&kind));
    let place = |name: &String| {
        let mut known = schema.iter().flat_map(|schema| &schema.fields);
        known
            .position(|field| field.name.as_str() == name)
            .unwrap_or(usize::MAX)
    };
    names.sort_by_cached_key(place);
    let all = names.len();
    let known = names.iter().filter(|name| place(name) < usize::MAX).count();
    names.truncate(if known > 0 { most.min(known) } else { most });
    let count = all - names.len();
    translate(msg!("fields-more", fields = names.join(", "), count))
}

#[derive(Args)]
pub struct HistoryArgs {
    path: String,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn history(session: &Session, args: HistoryArgs) -> Done {
    session
        .pages(ReadHistory::new(args.path), &args.page)
        .show("no-versions", |item| {
            row! {
                "column-version" => item.version,
                "column-value" => in_table(item),
                "column-at" => item.at,
                "column-source" => source(&item.source),
            }
        })
        .await
}
