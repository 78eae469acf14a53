//! Routes that list the entries exchanged with peers (`/v1/log`) and verify the logs
//! (`/v1/verify`).
//!
//! Values are never shown.

use allod_api::{
    EntryJson, HeadJson, Items, LineJson, ReadLatest, ReadLog, ReadRecent, Time, VerifiedJson,
    VerifyLogs, Word,
};
use allod_messages::{Facts, Lang, Messages};
use allod_protocol::{
    operations::view,
    step::command::{self, EntryView},
};
use allod_runtime::limits::{PAGE_DEFAULT, PAGE_MAX};
use serde_json::{Map, Value};

use crate::server::{Api, Reply, Routes, parse_optional_timestamp, parse_page};

pub fn routes() -> Routes {
    routes!("log", [log, latest, recent, verify])
}

/// Renders a message id with its facts, such as an entry's summary. Returns the English text, and
/// the id and facts as JSON, from which a client can write it in another language.
fn render_line((id, facts): (&'static str, Vec<(&'static str, String)>)) -> (String, LineJson) {
    let mut message_facts = Facts::none();
    let mut json = Map::new();
    for (name, text) in facts {
        // Counts must be numbers, because they select a plural form.
        let count = if ["count", "gone"].contains(&name) {
            text.parse::<u64>().ok()
        } else {
            None
        };
        message_facts = match count {
            Some(count) => message_facts.with(name, count),
            None => message_facts.with(name, &text),
        };
        json.insert(name.to_owned(), count.map_or(text.into(), Value::from));
    }

    (
        Messages::of(Lang::English).text(msg!(id, ..message_facts)),
        LineJson {
            id: id.into(),
            facts: json,
        },
    )
}

/// An entry of a log, with its summary in English.
pub fn entry_json(entry: EntryView) -> EntryJson {
    let (summary, summary_of) = render_line(entry.summary);
    EntryJson {
        at: Time(entry.at),
        used_at: entry.used_at.map(Time),
        peer: entry.peer,
        direction: Word::parse(entry.direction),
        log: entry.log,
        seq: entry.seq,
        kind: entry.kind,
        summary,
        summary_of,
        grant: entry.grant,
        selectors: entry.selectors,
    }
}

fn entries_json(listing: command::Listing<EntryView>) -> Items<EntryJson> {
    Items {
        items: listing.items.into_iter().map(entry_json).collect(),
        next: listing.next,
    }
}

/// Handles `GET /v1/log`.
async fn log(api: Api, request: ReadLog) -> Reply<Items<EntryJson>> {
    let peer = request.peer;
    let since = parse_optional_timestamp(&request.since)?;
    let page = parse_page(request.limit, request.after)?;

    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && peer.is_none() {
        let listing = crate::listings::read_page(&api, view::stepwise::Log(since), page).await?;
        return Ok(entries_json(listing));
    }
    Ok(entries_json(
        api.output(view::ListEntries {
            peer: peer.map(Into::into),
            since,
            page,
        })
        .await?,
    ))
}

/// Handles `GET /v1/latest`, which lists the entries of one peer or of all, newest first and
/// without routine ones.
async fn latest(api: Api, request: ReadLatest) -> Reply<Items<EntryJson>> {
    let peer = request.peer;
    let skip = request.skip.unwrap_or(0);
    let limit = request.limit.unwrap_or(PAGE_DEFAULT).min(PAGE_MAX);

    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && peer.is_none() {
        return Ok(entries_json(
            crate::listings::latest(&api, skip, limit).await?,
        ));
    }
    Ok(entries_json(
        api.output(view::ListLatestEntries { peer, skip, limit })
            .await?,
    ))
}

/// Handles `GET /v1/recent`. It is a cheaper `GET /v1/latest` that may miss older entries, except
/// across all of a company's customers, where the two are the same.
async fn recent(api: Api, ReadRecent { peer, limit }: ReadRecent) -> Reply<Items<EntryJson>> {
    let limit = parse_page(limit, None)?.limit;
    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && peer.is_none() {
        return Ok(entries_json(crate::listings::latest(&api, 0, limit).await?));
    }
    Ok(entries_json(
        api.output(view::ListRecentEntries { peer, limit }).await?,
    ))
}

/// Handles `GET /v1/verify`.
async fn verify(api: Api, VerifyLogs { peer }: VerifyLogs) -> Reply<VerifiedJson> {
    let verified = match peer {
        #[cfg(not(target_arch = "wasm32"))]
        None if api.is_company() => crate::listings::verify(&api).await?,
        peer => {
            api.output(view::Verify {
                peer: peer.map(Into::into),
            })
            .await?
        }
    };

    let (gaps, gaps_of) = verified.gaps.into_iter().map(render_line).unzip();
    let heads = verified
        .heads
        .into_iter()
        .map(|(log, seq, hash)| (log, HeadJson { seq, hash }))
        .collect();

    Ok(VerifiedJson {
        ok: verified.ok,
        entries: verified.entries,
        gaps,
        gaps_of,
        heads,
    })
}
