//! The route `/v1/search`, which searches values.

mod lent;

use allod_api::{FoundJson, Items, Search, Time, Word, convert_all};
use allod_core::index::SearchHit;

use self::lent::LentSearch;
use crate::{
    index::{FOUND_MAX, with_index},
    server::{
        Api, Reply, Routes,
        input::{read_kind, read_purpose},
        read_time,
    },
};

pub fn routes() -> Routes {
    routes!("records", [search])
}

fn found_json(
    SearchHit {
        path,
        record,
        beside,
        value,
        value_type,
        at,
        source,
    }: SearchHit,
) -> FoundJson {
    let at = Time(read_time(&at).unwrap_or_default());
    FoundJson {
        path,
        record,
        beside,
        value,
        r#type: Word::parse(&value_type),
        at,
        source,
        peer: None,
    }
}

async fn search(api: Api, request: Search) -> Reply<Items<FoundJson>> {
    let text = request.q;
    let kind = request.kind.as_deref().map(read_kind).transpose()?;
    let purpose = request.purpose.as_deref().map(read_purpose).transpose()?;
    let limit = request.limit.unwrap_or(50).min(FOUND_MAX);
    let skip = request.after.unwrap_or(0);
    let end = skip.saturating_add(limit);
    let (items, has_more) = if let Some(peer) = request.from {
        let (found, has_more) = LentSearch {
            peer,
            text,
            kind,
            purpose,
            after: None,
        }
        .read(&api, skip, limit)
        .await?;
        (convert_all(found), has_more)
    } else {
        let kind = kind.map(|kind| kind.to_string());
        let found = with_index(&api, move |index| {
            index.search(&text, kind.as_deref(), end.saturating_add(1))
        })
        .await?;
        let has_more = found.len() > end;
        (
            found
                .into_iter()
                .take(end)
                .skip(skip)
                .map(found_json)
                .collect(),
            has_more,
        )
    };

    Ok(Items {
        items,
        next: has_more.then(|| end.to_string()),
    })
}
