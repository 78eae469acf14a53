//! The command `data search`.

use std::collections::HashMap;

use allod_api::{FoundJson, Search, Text, value_text};
use allod_messages::{fields::split_path, record_text::record_summary};
use clap::Args;

use crate::terminal::{
    CliResult, PagingArgs, Session,
    formatting::fit_cell,
    help_notes::HelpNotes,
    screen::{is_json, locale},
};

/// The default number of search results.
const SEARCH_LIMIT: u32 = 50;

#[derive(Args)]
pub struct SearchArgs {
    #[arg(required = true, allow_negative_numbers = true)]
    text: Vec<String>,
    #[arg(long)]
    kind: Option<String>,
    #[arg(long, value_name = "PEER")]
    from: Option<String>,
    #[arg(long, requires = "from")]
    purpose: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

#[must_use]
pub fn notes() -> HelpNotes {
    HelpNotes::items::<FoundJson>().example("allod data search lyon")
}

pub async fn search(session: &Session, args: SearchArgs) -> CliResult {
    search_with_names(session, args, async { HashMap::new() }).await
}

/// Searches, and calls each of our records that is among `names` by that name.
pub async fn search_with_names(
    session: &Session,
    args: SearchArgs,
    names: impl Future<Output = HashMap<String, String>>,
) -> CliResult {
    let empty = if args.from.is_some() {
        "search-nothing-lent"
    } else {
        "search-nothing"
    };
    let page = PagingArgs {
        limit: args.page.limit.or(Some(SEARCH_LIMIT)),
        ..args.page
    };
    let senders = if args.from.is_some() || is_json() {
        HashMap::new()
    } else {
        names.await
    };
    let request = Search::new(args.text.join(" "))
        .kind(args.kind)
        .from(args.from)
        .purpose(args.purpose);
    let row = |found: &FoundJson| {
        let (kind, id, _) = split_path(&found.path);
        let name = senders.get(&format!("{kind}/{id}")).map(String::as_str);
        let mut record = vec![
            fit_cell(name.unwrap_or(found.record.as_text())),
            record_summary(locale(), &found.beside),
        ];
        record.retain(|part| !part.is_empty());
        row! {
            "column-path" => found.path,
            "column-value" => fit_cell(&value_text(&found.value)),
            "column-record" => record,
        }
    };
    session
        .paged_listing(request, &page)
        .print(empty, row)
        .await
}
