//! Routes under `/v1/downloads`.

use allod_api::{
    CustomerFileJson, DoneJson, DownloadCustomers, DownloadJson, ForgetDownload, Items,
    ListDownloads, ListedCustomerJson, Time, WrittenFileJson,
};
use allod_app::server::{Api, Reply, Routes, bad_parameter};
use allod_messages::{Lang, locale::Locale};
use allod_protocol::{
    back_office::downloads::{self, BeginDownload, DownloadId, DownloadView},
    model::{id::RelationshipId, refusal::Refusal},
    step::command::Usage,
};
use strum::IntoEnumIterator;

use super::{
    roster,
    roster::{CustomerFilter, Roster},
    rows::{build_filter, customer_row},
};
use crate::customers::sheet::Sheet;

/// The most values of one lent column in a row of a file.
const COLUMN_VALUES_MAX: usize = 10_000;
/// People whose values are in memory at once while a file is made.
const CUSTOMERS_PER_BATCH: usize = 50;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!(
        "customers",
        [download_customers, list_downloads, forget_download]
    )
}

async fn download_customers(
    api: Api,
    DownloadCustomers { body: request }: DownloadCustomers,
) -> Reply<CustomerFileJson> {
    let search = request.search.as_deref();
    let purpose = request.purpose.as_deref();
    let filter = build_filter(&api, search, purpose).await?;
    let locale = parse_locale(request.lang.as_deref())?;

    let customers = roster::lock_complete(&api).await?.find(&filter, api.now());
    if customers.is_empty() {
        return Err(Refusal::NothingToDownload {}.into());
    }

    let id = DownloadId::random(&mut allod_platform::rng());
    let file = match request.file {
        Some(file) if !file.is_empty() => file,
        _ => default_file_name(&locale, id),
    };
    let mut sheet = Sheet::new(locale);
    record_download(&api, id, &file, &filter, &customers, |row| sheet.add(&row)).await?;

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

/// A file name with the day and the download's id.
fn default_file_name(locale: &Locale, id: DownloadId) -> String {
    let stem = locale.text("customers-file-stem");
    let today = locale.day_ahead(0);
    format!("{stem}-{today}-{}.csv", id.short())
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

/// Lists the downloads. Those that must be deleted come first, and then the newest.
async fn list_downloads(api: Api, _: ListDownloads) -> Reply<Items<DownloadJson>> {
    let mut views = api.output(downloads::ListDownloads).await?;
    views.sort_by_key(|view| (view.due_for.is_empty(), std::cmp::Reverse(view.download.at)));
    let named = views
        .iter()
        .flat_map(|view| view.due_for.iter().copied())
        .collect();
    let roster = roster::lock_including(&api, named).await?;
    Ok(views
        .into_iter()
        .map(|view| download_json(view, &roster))
        .collect())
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

async fn forget_download(api: Api, ForgetDownload { id }: ForgetDownload) -> Reply<DoneJson> {
    // A half-forgotten download would miss revocations, so this goes on if the caller disconnects.
    let forgotten = api.run_to_completion(|api| async move {
        while !api.output(downloads::ForgetDownload(id.clone())).await? {}
        Ok(())
    });
    forgotten.await?;
    Ok(DoneJson::done())
}
