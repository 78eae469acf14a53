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
use allod_core::failure::Failure;
use allod_messages::{Lang, locale::Locale};
use allod_protocol::{
    back_office::downloads::{self, BeginDownload, DOWNLOADS_MAX, DownloadId, DownloadView},
    model::{
        id::{RelationshipId, join_first_ids},
        refusal::Refusal,
    },
    step::command::Usage,
};
use itertools::Itertools;
use serde::de::IgnoredAny;
use strum::IntoEnumIterator;

use super::{
    roster,
    roster::{CustomerFilter, Roster},
    rows::{build_filter, customer_row},
};
use crate::{
    customers::{merge, sheet::Sheet},
    shards::no_answer_from,
};

/// The most values of one lent column in a row of a file.
const COLUMN_VALUES_MAX: usize = 10_000;
/// People whose values are in memory at once while a file is made.
const CUSTOMERS_PER_BATCH: usize = 50;

/// The routes of this module.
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
    let filter = build_filter(&api, search, purpose).await?;
    let locale = parse_locale(request.lang.as_deref())?;

    let customers = roster::lock_complete(&api).await?.find(&filter, api.now());
    let mut remote_matches = others
        .call_each(|_| Some(ShowCustomerOrder::new().search(search).purpose(purpose)))
        .await;
    remote_matches.retain(|(_, order)| order.found > order.unconnected);
    let missing_shard = others.missing().first().copied();
    if customers.is_empty() && remote_matches.is_empty() {
        return Err(match missing_shard {
            Some(shard) => no_answer_from(shard),
            None => Refusal::NothingToDownload {}.into(),
        });
    }

    let id = DownloadId::random(&mut allod_platform::rng());
    let file = match request.file {
        Some(file) if !file.is_empty() => file,
        _ => default_file_name(&locale, id, missing_shard),
    };
    let mut sheet = Sheet::new(locale);
    record_download(&api, id, &file, &filter, &customers, |row| sheet.add(&row)).await?;

    let remote_request = DownloadRequest {
        file: Some(file.clone()),
        lang: None,
        ..request
    };
    let remote_request = DownloadRows::new(id.to_full_string(), remote_request);
    for (shard, _) in remote_matches {
        let rows = others
            .call(shard, &remote_request)
            .await
            .map_err(|error| shard_failure(shard, error))?;
        for row in &rows.items {
            sheet.add(row);
        }
    }

    let recorded = WrittenFileJson {
        download: id.to_full_string(),
        file,
        rows: sheet.row_count(),
    };
    Ok(CustomerFileJson {
        recorded,
        csv: sheet.to_csv(),
    })
}

/// The locale that the parameter `lang` names. The default is English.
fn parse_locale(code: Option<&str>) -> Reply<Locale> {
    let code = code.unwrap_or("en");
    let lang = Lang::iter()
        .find(|lang| lang.as_str() == code)
        .ok_or_else(|| bad_parameter("lang", "is not en or fr"))?;
    Ok(Locale::new(lang))
}

/// A file name with the day and the download's id. It warns if a shard's customers are missing.
fn default_file_name(locale: &Locale, id: DownloadId, missing_shard: Option<u8>) -> String {
    let stem = match missing_shard {
        Some(_) => locale.text("customers-file-stem-incomplete"),
        None => locale.text("customers-file-stem"),
    };
    let today = locale.day_ahead(0);
    format!("{stem}-{today}-{}.csv", id.short())
}

/// The failure of a download for which another shard did not return its rows.
fn shard_failure(shard: u8, error: ClientError) -> Failure {
    match error {
        ClientError::Rejected(error) if error.id == "downloads-too-many" => {
            Refusal::TooManyDownloads {
                most: DOWNLOADS_MAX as u64,
            }
            .into()
        }
        _ => no_answer_from(shard),
    }
}

async fn download_rows(
    api: Api,
    DownloadRows { id, body: request }: DownloadRows,
) -> Reply<Items<ListedCustomerJson>> {
    let filter = build_filter(&api, request.search.as_deref(), request.purpose.as_deref()).await?;
    let existing = api.output(downloads::ListDownloads).await?;
    let id = DownloadId::parse(&id)
        .filter(|id| existing.iter().all(|view| view.download.id != *id))
        .ok_or_else(|| bad_parameter("id", "is not the whole id of a new download"))?;

    let customers = roster::lock_complete(&api).await?.find(&filter, api.now());
    let file = request.file.unwrap_or_default();
    let mut rows = Vec::new();
    record_download(&api, id, &file, &filter, &customers, |row| rows.push(row)).await?;
    Ok(Items::single_page(rows))
}

/// Records that these customers are in a downloaded file, and passes the row of each to `add_row`.
async fn record_download(
    api: &Api,
    id: DownloadId,
    file: &str,
    filter: &CustomerFilter,
    customers: &[RelationshipId],
    mut add_row: impl FnMut(ListedCustomerJson),
) -> Reply<()> {
    if !customers.is_empty() {
        api.run(BeginDownload {
            id,
            file: file.to_owned(),
            purpose: filter.purpose.clone(),
        })
        .await?;
    }

    for batch in customers.chunks(CUSTOMERS_PER_BATCH) {
        let purposes = filter.purpose.iter().cloned().collect();
        let mut views =
            roster::read_customers(api, batch, Some(purposes), &Usage::Downloaded(id)).await?;
        if filter.purpose.is_none() {
            // The file then lists all of a customer's grants, without their values.
            views = roster::read_customers(api, batch, None, &Usage::NoValues).await?;
        }

        let roster = roster::lock_complete(api).await?;
        for view in views
            .iter()
            .filter(|view| roster.still_matches(filter, view))
        {
            add_row(customer_row(&roster, view, COLUMN_VALUES_MAX));
        }
    }
    Ok(())
}

async fn list_downloads(
    api: Api,
    others: OtherShards,
    _: ListDownloads,
) -> Reply<Items<DownloadJson>> {
    let parts = list_parts_by_shard(&api, &others)
        .await?
        .into_iter()
        .map(|(_, part)| part);
    Ok(Items::single_page(merge::join_downloads(parts)))
}

/// Lists the part of each download that each shard has recorded, with that shard's number.
async fn list_parts_by_shard(api: &Api, others: &OtherShards) -> Reply<Vec<(u8, DownloadJson)>> {
    let remote_lists = others.call_each(|_| Some(ListDownloads::new())).await;
    let views = api.output(downloads::ListDownloads).await?;
    let named = views
        .iter()
        .flat_map(|view| view.due_for.iter().copied())
        .collect();
    let roster = roster::lock_including(api, named).await?;

    let mut all = Vec::new();
    for view in views {
        all.push((others.own_shard(), download_json(view, &roster)));
    }
    for (shard, list) in remote_lists {
        all.extend(list.items.into_iter().map(|part| (shard, part)));
    }
    Ok(all)
}

fn download_json(view: DownloadView, roster: &Roster) -> DownloadJson {
    let DownloadView {
        download,
        due_for,
        is_truncated,
    } = view;
    DownloadJson {
        download: download.id.to_full_string(),
        file: download.file,
        at: Time(download.at),
        purpose: download.purpose.map(|purpose| purpose.to_string()),
        rows: download.people,
        delete_for: due_for.into_iter().map(|id| roster.name_of(id)).collect(),
        more: is_truncated,
    }
}

async fn forget_download(
    api: Api,
    mut others: OtherShards,
    ForgetDownload { id }: ForgetDownload,
) -> Reply<DoneJson> {
    if !others.is_empty() {
        let mut parts = list_parts_by_shard(&api, &others).await?;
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
        let is_forgotten_elsewhere = !others.forward_request::<IgnoredAny>().await.is_empty();
        if !has_part(others.own_shard()) {
            if is_forgotten_elsewhere {
                return Ok(DoneJson::done());
            }
            if let Some(shard) = others.missing().first() {
                return Err(no_answer_from(*shard));
            }
        }
    }

    // A half-forgotten download would miss revocations, so this goes on if the caller disconnects.
    let forgotten = api.run_to_completion(|api| async move {
        while !api.output(downloads::ForgetDownload(id.clone())).await? {}
        Ok(())
    });
    forgotten.await?;
    Ok(DoneJson::done())
}
