//! Routes under `/v1/downloads`. Each shard records its own customers' part of a file, under the same id.

use allod_core::failure::Failure;
use allod_protocol::{
    model::{
        id::{RelationshipId, some_of},
        refusal::Refusal,
    },
    sharing::downloads::{BeginDownload, DOWNLOADS_MAX, DownloadId, DownloadView, ForgetDownload, ListDownloads},
    step::command::Usage,
};
use axum::Json;
use serde::de::IgnoredAny;
use serde_json::json;

use super::{
    file::Sheet,
    json::{CustomerFileJson, CustomerOrderJson, DownloadJson, DownloadRequest, ListedCustomerJson, WrittenFileJson},
    merged,
    roster::{self, Wanted},
    rows::{ORDER, now, row, wanted},
};
use crate::{
    api::{Api, Body, DoneJson, Items, PathPart, Reply, Routes, bad_parameter, known_time, routes},
    client::{ClientError, Url},
    messages::Lang,
    page::Locale,
    shards::{Others, away},
};

const DOWNLOADS: &str = "/v1/downloads";
/// Values of one column in a row of a file.
const COLUMN_WRITTEN: usize = 10_000;
/// People whose values are in memory at once while a file is made.
const WRITTEN_AT_ONCE: usize = 50;

pub fn routes() -> Routes {
    routes!("customers", [download_customers, download_rows, list_downloads, forget_download])
}

/// Makes a CSV file of the customers that fit. It is recorded durably before the answer, and each customer whose values
/// it holds is told. If it leaves a shard out, the name that it gets by default says so.
#[utoipa::path(post, path = "/v1/downloads", request_body = DownloadRequest,
    responses((status = 200, body = CustomerFileJson)))]
async fn download_customers(api: Api, others: Others, Body(request): Body<DownloadRequest>) -> Reply<CustomerFileJson> {
    let (search, purpose) = (request.search.as_deref(), request.purpose.as_deref());
    let wanted = wanted(search, purpose)?;
    let lang = Lang::ALL.into_iter().find(|lang| lang.as_str() == request.lang.as_deref().unwrap_or("en"));
    let locale = Locale::new(lang.ok_or_else(|| bad_parameter("lang", "is not en or fr"))?);
    let found = roster::current(&api).await?.find(&wanted, now(&api));
    let order = Url::new(ORDER).with_some("search", search).with_some("purpose", purpose);
    let mut elsewhere = others.get::<CustomerOrderJson>(|_| Some(order.clone())).await;
    elsewhere.retain(|(_, order)| order.found > 0);
    let missing = others.missing().first().copied();
    if found.is_empty() && elsewhere.is_empty() {
        return Err(missing.map_or_else(|| Refusal::NothingToDownload {}.into(), away).into());
    }
    let id = DownloadId::random(&mut allod_platform::rng());
    let file = request.file.filter(|file| !file.is_empty()).unwrap_or_else(|| {
        let stem = if missing.is_some() { "customers-file-stem-incomplete" } else { "customers-file-stem" };
        format!("{}-{}-{}.csv", locale.text(stem, []), locale.day_ahead(0), id.short())
    });
    let mut sheet = Sheet::new(locale);
    record(&api, id, &file, &wanted, &found, |row| sheet.add(&row)).await?;
    let url = Url::new(DOWNLOADS).part(&id.long()).word("rows");
    for (shard, _) in elsewhere {
        let rows = others.post(shard, &url, json!({ "search": search, "purpose": purpose, "file": file })).await;
        let rows: Items<ListedCustomerJson> = rows.map_err(|error| match error {
            ClientError::Answered(error) if error.id == "downloads-too-many" => {
                Refusal::TooManyDownloads { most: DOWNLOADS_MAX as u64 }.into()
            }
            _ => away(shard),
        })?;
        rows.items.iter().for_each(|row| sheet.add(row));
    }
    let recorded = WrittenFileJson { download: id.long(), file, rows: sheet.rows() };
    Ok(Json(CustomerFileJson { recorded, csv: sheet.written() }))
}

/// Records this shard's part of a file that another shard's node makes, and returns its rows.
#[utoipa::path(post, path = "/v1/downloads/{id}/rows", request_body = DownloadRequest,
    responses((status = 200, body = Items<ListedCustomerJson>)))]
async fn download_rows(
    api: Api,
    PathPart(id): PathPart,
    Body(request): Body<DownloadRequest>,
) -> Reply<Items<ListedCustomerJson>> {
    let wanted = wanted(request.search.as_deref(), request.purpose.as_deref())?;
    let is_new = |id: &DownloadId, known: &[DownloadView]| known.iter().all(|view| view.download.id != *id);
    let (known, _) = api.run(ListDownloads).await?;
    let id = DownloadId::whole(&id).filter(|id| is_new(id, &known));
    let id = id.ok_or_else(|| bad_parameter("id", "is not the whole id of a new download"))?;
    let (found, mut rows) = (roster::current(&api).await?.find(&wanted, now(&api)), Vec::new());
    record(&api, id, &request.file.unwrap_or_default(), &wanted, &found, |row| rows.push(row)).await?;
    Ok(Json(Items::all(rows)))
}

/// Records that these people are in a file, and passes on the row of each.
async fn record(
    api: &Api,
    id: DownloadId,
    file: &str,
    wanted: &Wanted,
    found: &[RelationshipId],
    mut add: impl FnMut(ListedCustomerJson),
) -> Result<(), Failure> {
    if !found.is_empty() {
        api.run(BeginDownload { id, file: file.to_owned(), purpose: wanted.purpose.clone() }).await?;
    }
    for people in found.chunks(WRITTEN_AT_ONCE) {
        let purposes = Vec::from_iter(wanted.purpose.clone());
        let mut views = roster::read(api, people, Some(purposes), &Usage::Downloaded(id)).await?;
        if wanted.purpose.is_none() {
            views = roster::read(api, people, None, &Usage::NoValues).await?;
        }
        let roster = roster::current(api).await?;
        views.iter().filter(|view| wanted.fits(view)).for_each(|view| add(row(&roster, view, COLUMN_WRITTEN)));
    }
    Ok(())
}

/// The downloads that are not yet deleted: first those that have to be, and then the newest.
#[utoipa::path(get, path = "/v1/downloads", responses((status = 200, body = Items<DownloadJson>)))]
async fn list_downloads(api: Api, others: Others) -> Reply<Items<DownloadJson>> {
    let parts = parts(&api, &others).await?.into_iter().map(|(_, part)| part);
    Ok(Json(Items::all(merged::downloads(parts))))
}

/// What each shard has recorded, with its number.
async fn parts(api: &Api, others: &Others) -> Result<Vec<(u8, DownloadJson)>, Failure> {
    let theirs = others.get::<Items<DownloadJson>>(|_| Some(Url::new(DOWNLOADS))).await;
    let theirs = theirs.into_iter().flat_map(|(shard, page)| page.items.into_iter().map(move |part| (shard, part)));
    let (views, _) = api.run(ListDownloads).await?;
    let roster = roster::current(api).await?;
    let shown = |DownloadView { download, due_for, is_cut }| DownloadJson {
        download: download.id.long(),
        file: download.file,
        at: known_time(download.at),
        purpose: download.purpose.map(|purpose| purpose.to_string()),
        rows: download.people,
        delete_for: due_for.into_iter().map(|id| roster.who(id)).collect(),
        more: is_cut,
    };
    Ok(views.into_iter().map(|view| (others.own(), shown(view))).chain(theirs).collect())
}

/// Declares that a downloaded file and all its copies were deleted. It is then listed no more, except by a shard that
/// is missing now.
#[utoipa::path(post, path = "/v1/downloads/{id}/gone", responses((status = 200, body = DoneJson)))]
async fn forget_download(api: Api, mut others: Others, PathPart(id): PathPart) -> Reply<DoneJson> {
    if !others.is_empty() {
        let mut parts = parts(&api, &others).await?;
        parts.retain(|(_, part)| id.len() > DownloadId::PREFIX.len() && part.download.starts_with(&id));
        let has_part = |shard| parts.iter().any(|(known, _)| *known == shard);
        if parts.iter().any(|(_, part)| part.download != parts[0].1.download) {
            let fits = some_of(parts.iter().map(|(_, part)| part.download.clone()));
            return Err(Refusal::Ambiguous { beginning: id, fits }.into());
        }
        others.retain(has_part);
        let is_forgotten = !others.repeat::<IgnoredAny>().await.is_empty();
        match others.missing().first() {
            _ if has_part(others.own()) => {}
            _ if is_forgotten => return Ok(Json(DoneJson::done())),
            Some(shard) => return Err(away(*shard).into()),
            None => {}
        }
    }
    let own = api.clone();
    // A download that was forgotten by half would miss revocations, so this goes on if the caller hangs up.
    let forgotten = api.node().to_its_end(|_| async move {
        while !own.run(ForgetDownload(id.clone())).await?.0 {}
        Ok(())
    });
    forgotten.await?;
    Ok(Json(DoneJson::done()))
}
