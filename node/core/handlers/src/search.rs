//! The route `/v1/search`, which searches values.

mod lent;

use allod_api::{FoundJson, Items, Search, Time, Word, convert_all};
use allod_search::SearchHit;

use self::lent::LentSearch;
use crate::{
    index::{FOUND_MAX, with_index},
    server::{
        Api, Reply, Routes,
        input::{parse_kind, parse_purpose},
        parse_timestamp,
    },
};

pub fn routes() -> Routes {
    routes!("records", [search])
}

fn found_json(hit: SearchHit) -> FoundJson {
    FoundJson {
        path: hit.path,
        record: hit.record_name,
        beside: hit.context,
        value: hit.value,
        r#type: Word::parse(&hit.value_type),
        at: Time(parse_timestamp(&hit.at).unwrap_or_default()),
        source: hit.source,
        peer: None,
    }
}

/// Handles `GET /v1/search`. It searches our own values in the index, or with `from` the values
/// that this peer lends us. The cursor is the number of hits to skip.
async fn search(api: Api, request: Search) -> Reply<Items<FoundJson>> {
    let text = request.q;
    let kind = request.kind.as_deref().map(parse_kind).transpose()?;
    let purpose = request.purpose.as_deref().map(parse_purpose).transpose()?;
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let skip = request.after.unwrap_or(0);
    let end = skip.saturating_add(limit);

    let (items, has_more) = if let Some(peer) = request.from {
        let search = LentSearch {
            peer,
            text,
            kind,
            purpose,
            after: None,
        };
        let (found, has_more) = search.run(&api, skip, limit).await?;
        (convert_all(found), has_more)
    } else {
        let kind = kind.map(|kind| kind.to_string());
        // One more hit shows whether another page follows.
        let hits_max = end.saturating_add(1);
        let hits = with_index(&api, move |index| {
            index.search(&text, kind.as_deref(), hits_max)
        })
        .await?;
        let has_more = hits.len() > end;
        let items = hits.into_iter().take(end).skip(skip).map(found_json);
        (items.collect(), has_more)
    };

    Ok(Items {
        items,
        next: has_more.then(|| end.to_string()),
    })
}
