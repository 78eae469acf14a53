//! Routes under `/v1/downloads`. Each shard records its own customers' part of a file, under the
//! same id.

use allod_api::{
    CustomerFileJson, DoneJson, DownloadCustomers, DownloadJson, DownloadRequest, DownloadRows,
    ForgetDownload, Items, ListDownloads, ListedCustomerJson, ShowCustomerOrder, Time,
    WrittenFileJson,
};
use allod_app::{
    server::{Api, Reply, Routes, bad_parameter},
    shards::OtherShards,
};
use allod_client::ClientError;
use allod_messages::{Lang, locale::Locale};
use allod_protocol::{
    model::{
        id::{RelationshipId, join_first_ids},
        refusal::Refusal,
    },
    sharing::downloads::{self, BeginDownload, DOWNLOADS_MAX, DownloadId, DownloadView},
    step::command::Usage,
};
use itertools::Itertools;
use serde::de::IgnoredAny;
use strum::IntoEnumIterator;

use super::{
    roster,
    roster::CustomerFilter,
    rows::{row, wanted},
};
use crate::{
    customers::{merge, sheet::Sheet},
    shards::away,
};

/// Values of one column in a row of a file.
const COLUMN_WRITTEN: usize = 10_000;
/// People whose values are in memory at once while a file is made.
const WRITTEN_AT_ONCE: usize = 50;

pub fn routes() -> Routes {
    routes!(
        "customers",
        [
            download_customers,
            download_rows,
            list_downloads,
            forget_download
        ]
    )
}

async fn download_customers(
    api: Api,
    others: OtherShards,
    DownloadCustomers { body: request }: DownloadCustomers,
) -> Reply<CustomerFileJson> {
    let search = request.search.as_deref();
    let purpose = request.purpose.as_deref();
    let wanted = wanted(&api, search, purpose).await?;
    let lang = Lang::iter().find(|lang| lang.as_str() == request.lang.as_deref().unwrap_or("en"));
    let locale = Locale::new(lang.ok_or_else(|| bad_parameter("lang", "is not en or fr"))?);
    let found = roster::current(&api).await?.find(&wanted, api.now());
    let mut elsewhere = others
        .call_each(|_| Some(ShowCustomerOrder::new().search(search).purpose(purpose)))
        .await;
    elsewhere.retain(|(_, order)| order.found > order.unconnected);
    let missing = others.missing().first().copied();
    if found.is_empty() && elsewhere.is_empty() {
        return Err(missing.map_or_else(|| Refusal::NothingToDownload {}.into(), away));
    }

    let id = DownloadId::random(&mut allod_platform::rng());
    let file = request
        .file
        .filter(|file| !file.is_empty())
        .unwrap_or_else(|| {
            let stem = if missing.is_some() {
                "customers-file-stem-incomplete"
            } else {
                "customers-file-stem"
            };
            format!(
                "{}-{}-{}.csv",
                locale.text(stem),
                locale.day_ahead(0),
                id.short()
            )
        });
    let mut sheet = Sheet::new(locale);
    record(&api, id, &file, &wanted, &found, |row| sheet.add(&row)).await?;

    let part = DownloadRows::new(
        id.long(),
        DownloadRequest {
            file: Some(file.clone()),
            lang: None,
            ..request
        },
    );

    for (shard, _) in elsewhere {
        let rows = others
            .call(shard, &part)
            .await
            .map_err(|error| match error {
                ClientError::Rejected(error) if error.id == "downloads-too-many" => {
                    Refusal::TooManyDownloads {
                        most: DOWNLOADS_MAX as u64,
                    }
                    .into()
                }
                _ => away(shard),
            })?;
        rows.items.iter().for_each(|row| sheet.add(row));
    }

    let recorded = WrittenFileJson {
        download: id.long(),
        file,
        rows: sheet.rows(),
    };
    Ok(CustomerFileJson {
        recorded,
        csv: sheet.written(),
    })
}

async fn download_rows(
    api: Api,
    DownloadRows { id, body: request }: DownloadRows,
) -> Reply<Items<ListedCustomerJson>> {
    let wanted = wanted(&api, request.search.as_deref(), request.purpose.as_deref()).await?;
    let known = api.output(downloads::ListDownloads).await?;
    let id = DownloadId::parse(&id).filter(|id| known.iter().all(|view| view.download.id != *id));
    let id = id.ok_or_else(|| bad_parameter("id", "is not the whole id of a new download"))?;
    let found = roster::current(&api).await?.find(&wanted, api.now());
    let mut rows = Vec::new();
    record(
        &api,
        id,
        &request.file.unwrap_or_default(),
        &wanted,
        &found,
        |row| rows.push(row),
    )
    .await?;
    Ok(Items::single_page(rows))
}

/// Records that these people are in a file, and passes on the row of each.
async fn record(
    api: &Api,
    id: DownloadId,
    file: &str,
    wanted: &CustomerFilter,
    found: &[RelationshipId],
    mut add: impl FnMut(ListedCustomerJson),
) -> Reply<()> {
    if !found.is_empty() {
        api.run(BeginDownload {
            id,
            file: file.to_owned(),
            purpose: wanted.purpose.clone(),
        })
        .await?;
    }

    for people in found.chunks(WRITTEN_AT_ONCE) {
        let purposes = Vec::from_iter(wanted.purpose.clone());
        let mut views = roster::read(api, people, Some(purposes), &Usage::Downloaded(id)).await?;
        if wanted.purpose.is_none() {
            views = roster::read(api, people, None, &Usage::NoValues).await?;
        }
        let roster = roster::current(api).await?;
        views
            .iter()
            .filter(|view| wanted.fits(view))
            .for_each(|view| add(row(&roster, view, COLUMN_WRITTEN)));
    }
    Ok(())
}

async fn list_downloads(
    api: Api,
    others: OtherShards,
    _: ListDownloads,
) -> Reply<Items<DownloadJson>> {
    let parts = parts(&api, &others)
        .await?
        .into_iter()
        .map(|(_, part)| part);
    Ok(Items::single_page(merge::downloads(parts)))
}

/// What each shard has recorded, with its number.
async fn parts(api: &Api, others: &OtherShards) -> Reply<Vec<(u8, DownloadJson)>> {
    let theirs = others.call_each(|_| Some(ListDownloads::new())).await;
    let theirs = theirs
        .into_iter()
        .flat_map(|(shard, page)| page.items.into_iter().map(move |part| (shard, part)));
    let views = api.output(downloads::ListDownloads).await?;
    let named = Vec::from_iter(views.iter().flat_map(|view| view.due_for.iter().copied()));
    let roster = roster::knowing(api, named).await?;
    let shown = |DownloadView {
                     download,
                     due_for,
                     is_truncated: is_cut,
                 }| DownloadJson {
        download: download.id.long(),
        file: download.file,
        at: Time(download.at),
        purpose: download.purpose.map(|purpose| purpose.to_string()),
        rows: download.people,
        delete_for: due_for.into_iter().map(|id| roster.who(id)).collect(),
        more: is_cut,
    };

    Ok(views
        .into_iter()
        .map(|view| (others.own_shard(), shown(view)))
        .chain(theirs)
        .collect())
}

async fn forget_download(
    api: Api,
    mut others: OtherShards,
    ForgetDownload { id }: ForgetDownload,
) -> Reply<DoneJson> {
    if !others.is_empty() {
        let mut parts = parts(&api, &others).await?;
        parts.retain(|(_, part)| {
            id.len() > DownloadId::PREFIX.len() && part.download.starts_with(&id)
        });
        let has_part = |shard| parts.iter().any(|(known, _)| *known == shard);
        let ids = parts.iter().map(|(_, part)| part.download.clone());
        if !ids.clone().all_equal() {
            return Err(Refusal::Ambiguous {
                beginning: id,
                fits: join_first_ids(ids),
            }
            .into());
        }

        others.retain(has_part);
        let is_forgotten = !others.forward_request::<IgnoredAny>().await.is_empty();
        match others.missing().first() {
            _ if has_part(others.own_shard()) => {}
            _ if is_forgotten => return Ok(DoneJson::done()),
            Some(shard) => return Err(away(*shard)),
            None => {}
        }
    }

    // A download that was forgotten by half would miss revocations, so this goes on if the caller
    // hangs up.
    let forgotten = api.run_to_completion(|api| async move {
        while !api.output(downloads::ForgetDownload(id.clone())).await? {}
        Ok(())
    });
    forgotten.await?;
    Ok(DoneJson::done())
}
