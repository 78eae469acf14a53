//! The `log` command, which lists the entries exchanged with peers, newest last and without values.
//!
//! `--follow` reads again from the last page whenever the node reports an event, and skips entries
//! already shown by their log and sequence. It misses an entry that arrives late and is dated
//! before the last page. `--verify` makes the node check chains and signatures.

use std::collections::HashSet;

use allod_api::{EntryJson, Items, LineJson, ReadLog, Request, VerifiedJson, VerifyLogs};
use allod_messages::{Facts, Lang};
use allod_protocol::{model::refusal::Code, step::command::VerifiedView};
use clap::Args;
use itertools::Itertools;
use serde_json::Value;

use crate::terminal::{
    CliError, Done, Explained, PagingArgs, Row, Session, answers,
    arguments::Since,
    forms::{safe_text, short_form},
    notes::Notes,
    screen::{has_message, is_json, lang, print, print_json, say, still_read, term, translate},
};

commands! {
    Log(LogArgs) => log, Notes::items::<EntryJson>().or::<VerifiedJson>("--verify");
}

#[derive(Args)]
pub struct LogArgs {
    peer: Option<String>,
    #[command(flatten)]
    since: Since,
    #[arg(long, conflicts_with = "verify")]
    follow: bool,
    #[arg(long)]
    verify: bool,
    #[command(flatten)]
    page: PagingArgs,
}

async fn log(session: &Session, args: LogArgs) -> Done {
    if args.verify {
        return verify(session, args.peer.as_deref()).await;
    }

    let request = ReadLog::new().peer(args.peer).since(args.since.read()?);
    if args.follow {
        return follow(session, &request, &args.page).await;
    }

    session
        .pages(request, &args.page)
        .show("no-entries", row)
        .await
}

/// This entry is written at each start, and when a market or a proof changes. It means nothing to a
/// person, so it is hidden.
const UNSAID: &str = "log-mailbox";

/// An entry's row in a table. A hidden entry has no cells.
pub fn row(entry: &EntryJson) -> Row {
    if entry.summary_of.id == UNSAID {
        return Row::new();
    }
    row! {
        "column-at" => entry.at,
        "column-peer" => entry.peer,
        "column-way" => term("way", &entry.direction),
        "column-what" => summary(entry),
        "column-seq" => entry.seq,
    }
}

/// Returns what an entry did in a few words. The node's English summary is the fallback if the
/// catalogue has none.
fn summary(entry: &EntryJson) -> String {
    let english = short_form(&entry.summary);
    if lang() == Lang::English && !english.is_empty() {
        return english;
    }

    match line(&entry.summary_of) {
        Some(translated) => translated,
        None if english.is_empty() => safe_text(&entry.kind),
        None => english,
    }
}

/// Translates a line of the node, if the catalogue has its message.
fn line(line: &LineJson) -> Option<String> {
    has_message(&line.id).then(|| translate(msg!(line.id, ..Facts::of_map(&line.facts))))
}

/// Prints the entries, and then new ones as they come, until the node stops.
async fn follow(session: &Session, request: &ReadLog, page: &PagingArgs) -> Done {
    // Subscribe before reading the first page, so that no entry is missed in between.
    let mut events = session.client.watch_all().await.explained(session)?;
    let mut cursor = page.after.clone();
    let mut shown = HashSet::new();
    loop {
        print_new_entries(session, request, &mut cursor, &mut shown).await?;

        if events.next().await.explained(session)?.is_none() {
            return Err(CliError::failed(Code::NotRunning, "cli-node-stopped"));
        }

        events.forget_ready();
        // A large company lists customer by customer, with a dot in its cursors. A new entry can
        // then be on any page.
        cursor.take_if(|cursor| cursor.contains('.'));
    }
}

/// Prints the entries from `cursor` on whose log and sequence are not in `shown` yet. It leaves the
/// cursor at the last page.
async fn print_new_entries(
    session: &Session,
    request: &ReadLog,
    cursor: &mut Option<String>,
    shown: &mut HashSet<(String, u64)>,
) -> Done {
    loop {
        let call = request.to_call().page(500, cursor.as_deref());
        let page: Items<Value> = answers::read(&session.json(call).await?)?;
        for json in &page.items {
            let entry: EntryJson = answers::read(json)?;
            // Remembering only the highest sequence is not enough, since entries are sorted by time
            // and a clock may have been set back.
            if !shown.insert((safe_text(&entry.log), entry.seq)) {
                continue;
            }
            if is_json() {
                print_json(json)?;
            } else {
                show_line(&entry)?;
            }
        }

        still_read()?;
        if page.next.is_none() || page.next == *cursor {
            return Ok(());
        }
        *cursor = page.next;
    }
}

fn show_line(entry: &EntryJson) -> Done {
    let cells = row(entry);
    if cells.is_empty() {
        Ok(())
    } else {
        print(&cells.iter().map(|(_, cell)| cell).join("  "))
    }
}

async fn verify(session: &Session, peer: Option<&str>) -> Done {
    // A large company has a million signatures to check.
    let json = session
        .json_within(VerifyLogs::new().peer(peer), allod_client::IMPORT_DEADLINE)
        .await?;
    let answer: VerifiedJson = answers::read(&json)?;

    if is_json() {
        print_json(&json)?;
    } else if answer.ok {
        say(msg!("verify-ok", count = answer.entries))?;
    } else {
        for (index, gap) in answer.gaps.iter().enumerate() {
            let translated = answer.gaps_of.get(index).and_then(line);
            print(&translated.unwrap_or_else(|| short_form(gap)))?;
        }
    }

    if answer.ok {
        Ok(())
    } else {
        Err(verdict(&answer.gaps_of))
    }
}

/// The error for these gaps. A history that is older than the peer's, or differs from it, is not
/// damaged.
fn verdict(gaps: &[LineJson]) -> CliError {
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
