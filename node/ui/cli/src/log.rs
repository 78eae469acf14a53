//! The `log` command, which lists the entries exchanged with peers, newest last and without values.
//!
//! `--follow` reads again from the last page whenever the node reports an event, and skips entries
//! already shown by their log and sequence. An entry that arrives late can be dated before that
//! page, so the log of the event's peer is read from its start. `--verify` makes the node check
//! chains and signatures.

use std::collections::{BTreeSet, HashSet};

use allod_api::{
    EntryDirection, EntryJson, Items, LineJson, ReadLog, Request, VerifiedJson, VerifyLogs,
};
use allod_client::IMPORT_DEADLINE;
use allod_messages::{Facts, Lang};
use allod_protocol::{model::refusal::Code, step::command::VerifiedView};
use clap::Args;
use itertools::Itertools;
use serde_json::Value;

use crate::terminal::{
    CliError, CliResult, ExplainError, PagingArgs, Row, Session,
    arguments::SinceArg,
    formatting::{safe_text, short_id},
    response,
    screen::{
        has_message, is_json, lang, print, print_json, print_message, require_stdout_open,
        translate, translate_word,
    },
};

#[derive(Args)]
pub struct LogArgs {
    peer: Option<String>,
    #[command(flatten)]
    since: SinceArg,
    #[arg(long, conflicts_with = "verify")]
    follow: bool,
    #[arg(long)]
    verify: bool,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn log(session: &Session, args: LogArgs) -> CliResult {
    if args.verify {
        return verify(session, args.peer.as_deref()).await;
    }

    let request = ReadLog::new().peer(args.peer).since(args.since.parse()?);
    if args.follow {
        return follow(session, &request, &args.page).await;
    }

    session
        .paged_listing(request, &args.page)
        .print("no-entries", entry_row)
        .await
}

/// This entry is written at each start, and when a relay or a proof changes. It means nothing to a
/// person, so it is hidden.
const HIDDEN_SUMMARY_ID: &str = "log-hint-topic";

/// An entry's row in a table. A hidden entry has no cells.
pub fn entry_row(entry: &EntryJson) -> Row {
    if entry.summary_of.id == HIDDEN_SUMMARY_ID {
        return Row::new();
    }
    row! {
        "column-at" => entry.at,
        "column-peer" => entry.peer,
        "column-way" => translate_word(&entry.direction, direction_id),
        "column-what" => summary(entry),
        "column-seq" => entry.seq,
    }
}

const fn direction_id(direction: EntryDirection) -> &'static str {
    match direction {
        EntryDirection::Sent => "way-sent",
        EntryDirection::Received => "way-received",
    }
}

/// Returns what an entry did in a few words. The node's English summary is the fallback if the
/// catalogue has none.
fn summary(entry: &EntryJson) -> String {
    let english = short_id(&entry.summary);
    if lang() == Lang::English && !english.is_empty() {
        return english;
    }

    match translate_line(&entry.summary_of) {
        Some(translated) => translated,
        None if english.is_empty() => safe_text(&entry.kind),
        None => english,
    }
}

/// Translates a line of the node, if the catalogue has its message.
fn translate_line(line: &LineJson) -> Option<String> {
    has_message(&line.id).then(|| translate(msg!(line.id, ..Facts::from_map(&line.facts))))
}

/// Prints the entries, and then new ones as they come, until the node stops.
async fn follow(session: &Session, request: &ReadLog, page: &PagingArgs) -> CliResult {
    // Subscribe before reading the first page, so that no entry is missed in between.
    let mut events = session.client.watch(None).await.explain_error(session)?;
    let mut cursor = page.after.clone();
    let mut shown = HashSet::new();
    loop {
        print_new_entries(session, request, &mut cursor, &mut shown).await?;

        let Some(first) = events.next().await.explain_error(session)? else {
            return Err(CliError::failed(Code::NotRunning, "cli-node-stopped"));
        };
        let others = events.take_buffered().explain_error(session)?;
        let batch = std::iter::once(first).chain(others);
        let peers: BTreeSet<String> = batch.filter_map(|event| event.data.peer).collect();

        // A large company lists customer by customer, with a dot in its cursors. A new entry can
        // then be on any page.
        cursor.take_if(|cursor| cursor.contains('.'));
        if request.peer.is_some() || page.after.is_some() {
            cursor.clone_from(&page.after);
        } else if cursor.is_some() {
            for peer in peers {
                let of_peer = ReadLog {
                    peer: Some(peer),
                    since: request.since.clone(),
                    ..ReadLog::new()
                };
                match print_new_entries(session, &of_peer, &mut None, &mut shown).await {
                    // The peer has been renamed or removed since the event.
                    Err(CliError::Failed(failure)) if failure.code == Code::NotFound => {}
                    outcome => outcome?,
                }
            }
        }
    }
}

/// Prints the entries from `cursor` on whose log and sequence are not in `shown` yet. It leaves the
/// cursor at the last page.
async fn print_new_entries(
    session: &Session,
    request: &ReadLog,
    cursor: &mut Option<String>,
    shown: &mut HashSet<(String, u64)>,
) -> CliResult {
    loop {
        let call = request.to_call().page(500, cursor.as_deref());
        let page: Items<Value> = response::parse(&session.call_raw(call).await?)?;
        for json in &page.items {
            let entry: EntryJson = response::parse(json)?;
            // Remembering only the highest sequence is not enough, since entries are sorted by time
            // and a clock may have been set back.
            if !shown.insert((safe_text(&entry.log), entry.seq)) {
                continue;
            }
            if is_json() {
                print_json(json)?;
            } else {
                print_entry_line(&entry)?;
            }
        }

        require_stdout_open()?;
        if page.next.is_none() || page.next == *cursor {
            return Ok(());
        }
        *cursor = page.next;
    }
}

fn print_entry_line(entry: &EntryJson) -> CliResult {
    let cells = entry_row(entry);
    if cells.is_empty() {
        Ok(())
    } else {
        print(&cells.iter().map(|(_, cell)| cell).join("  "))
    }
}

async fn verify(session: &Session, peer: Option<&str>) -> CliResult {
    // A large company has a million signatures to check.
    let json = session
        .call_raw_within(VerifyLogs::new().peer(peer), IMPORT_DEADLINE)
        .await?;
    let answer: VerifiedJson = response::parse(&json)?;

    if is_json() {
        print_json(&json)?;
    } else if answer.ok {
        print_message(msg!("verify-ok", count = answer.entries))?;
    } else {
        for (index, gap) in answer.gaps.iter().enumerate() {
            let translated = answer.gaps_of.get(index).and_then(translate_line);
            print(&translated.unwrap_or_else(|| short_id(gap)))?;
        }
    }

    if answer.ok {
        Ok(())
    } else {
        Err(error_for_gaps(&answer.gaps_of))
    }
}

/// The error for these gaps. A history that is older than the peer's, or differs from it, is not
/// damaged.
fn error_for_gaps(gaps: &[LineJson]) -> CliError {
    let are_all_among =
        |ids: &[&str]| !gaps.is_empty() && gaps.iter().all(|gap| ids.contains(&gap.id.as_str()));
    if are_all_among(&[VerifiedView::OLDER_COPY]) {
        CliError::failed(Code::Forked, "cli-log-older")
    } else if are_all_among(&[VerifiedView::OLDER_COPY, "verify-fork"]) {
        CliError::failed(Code::Forked, "cli-log-forked")
    } else {
        CliError::failed(Code::Damaged, "cli-log-not-whole")
    }
}
