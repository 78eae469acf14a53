//! The `log` command, which lists the entries exchanged with peers, newest last and without values.
//!
//! `--follow` reads again from the last page whenever the node reports an event, and skips entries already shown by
//! their log and sequence. It misses an entry that arrives late and is dated before the last page. `--verify` makes the
//! node check chains and signatures.

use std::collections::HashSet;

use allod_api::{EntryJson, Items, LineJson, ReadLog, Request, VerifiedJson, VerifyLogs};
use allod_formats::time_text::Meaning;
use allod_messages::{Facts, Lang};
use allod_protocol::model::refusal::Code;
use clap::Args;
use serde_json::Value;

use crate::terminal::{CliError, Done, Pages, PagingArgs, Row, Screen, Session, answers, forms, notes::Notes};

commands! {
    Log(LogArgs) => log, Notes::items::<EntryJson>().or::<VerifiedJson>("--verify");
}

#[derive(Args)]
pub struct LogArgs {
    peer: Option<String>,
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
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
    let since = session.typed_time("--since", args.since.as_deref(), Meaning::Since)?;
    let request = ReadLog::new().peer(args.peer).since(since);
    if args.follow {
        return follow(session, &request, &args.page).await;
    }
    Pages::new(session, request, &args.page).show(row, "no-entries").await
}

/// This entry is written at each start and means nothing to a person, so it is hidden.
const UNSAID: &str = "log-mailbox";

pub fn row(screen: &Screen, entry: &EntryJson) -> Row {
    if entry.summary_of.id == UNSAID {
        return Default::default();
    }
    row! {
        "column-at" => screen.time(&entry.at),
        "column-peer" => entry.peer,
        "column-way" => screen.term("way", &entry.direction),
        "column-what" => summary(screen, entry),
        "column-seq" => entry.seq.to_string(),
    }
}

/// Returns what an entry did in a few words. The node's English summary is the fallback if the catalogue has none.
fn summary(screen: &Screen, entry: &EntryJson) -> String {
    let sent = forms::short(&entry.summary);
    if screen.lang() == Lang::English && !sent.is_empty() {
        return sent;
    }
    line(screen, &entry.summary_of).unwrap_or(if sent.is_empty() { forms::text(&entry.kind) } else { sent })
}

fn line(screen: &Screen, line: &LineJson) -> Option<String> {
    screen.has(&line.id).then(|| screen.text(msg!(line.id, ..Facts::of_map(&line.facts))))
}

async fn follow(session: &Session, request: &ReadLog, page: &PagingArgs) -> Done {
    // Subscribe before reading the first page, so that no entry is missed in between.
    let mut events = session.client.watch_all().await.map_err(|error| session.explain(error))?;
    let mut cursor = page.after.clone();
    let mut shown: HashSet<(String, u64)> = HashSet::new();
    loop {
        loop {
            let answer: Items<Value> =
                answers::read(&session.json(request.to_call().page(500, cursor.as_deref())).await?)?;
            for json in &answer.items {
                let entry: EntryJson = answers::read(json)?;
                // Remembering only the highest sequence is not enough, since entries are sorted by time and a clock may
                // have been set back.
                if shown.insert((forms::text(&entry.log), entry.seq)) {
                    if session.is_json() { session.print_json(json)? } else { show_line(session, &entry)? }
                }
            }
            session.still_read()?;
            match answer.next.as_deref() {
                Some(next) if Some(next) != cursor.as_deref() => cursor = Some(next.to_owned()),
                _ => break,
            }
        }
        let event = events.next().await.map_err(|error| session.explain(error))?;
        if event.is_none() {
            return Err(CliError::failed(Code::NotRunning, "cli-node-stopped"));
        }
        events.forget_ready();
    }
}

fn show_line(screen: &Screen, entry: &EntryJson) -> Done {
    let cells: Vec<String> = row(screen, entry).into_iter().map(|(_, cell)| cell).collect();
    if cells.is_empty() { Ok(()) } else { screen.print(&cells.join("  ")) }
}

async fn verify(session: &Session, peer: Option<&str>) -> Done {
    let json = session.json(VerifyLogs::new().peer(peer)).await?;
    let answer: VerifiedJson = answers::read(&json)?;
    let whole = answer.ok;
    if session.is_json() {
        session.print_json(&json)?;
    } else if whole {
        session.say(msg!("verify-ok", count = answer.entries))?;
    } else {
        for (place, gap) in answer.gaps.iter().enumerate() {
            let known = answer.gaps_of.get(place).and_then(|gap| line(session, gap));
            session.print(&known.unwrap_or_else(|| forms::short(gap)))?;
        }
    }
    if whole { Ok(()) } else { Err(CliError::failed(Code::Damaged, "cli-log-not-whole")) }
}
