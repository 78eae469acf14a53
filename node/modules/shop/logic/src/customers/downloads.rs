//! Routes under `/v1/downloads`.

use allod_api::{
    CustomerFileJson, DoneJson, DownloadCustomers, DownloadJson, ForgetDownload, Items,
    ListDownloads, Time, WrittenFileJson,
};
use allod_handlers::{
    index::contacts::Wait,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_messages::{Lang, locale::Locale};
use allod_protocol::{
    back_office::downloads::{self, BeginDownload, DownloadId, DownloadView},
    model::{id::RelationshipId, purpose::Purpose, refusal::Refusal},
    step::command::Usage,
};
use strum::IntoEnumIterator;

use super::{
    filter::CustomerFilter,
    reading::{CUSTOMERS_PER_STEP, read_customers},
    roster::{self, Names},
    rows::customer_row,
    search::Matches,
    sheet::Sheet,
};

/// The most values of one lent column in a row of a file.
const COLUMN_VALUES_MAX: usize = 10_000;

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
    let filter = CustomerFilter::parse(request.search.as_deref(), request.purpose.as_deref())?;
    let locale = parse_locale(request.lang.as_deref())?;

    roster::catch_up(&api, Wait::ForAll).await?;
    let customers = if filter.words.is_empty() {
        roster::all(&api, filter.purpose.as_ref()).await?
    } else {
        let matches = Matches::find(&api, &filter, Wait::ForAll).await?;
        matches.load(&api, 0, usize::MAX).await?
    };
    if customers.is_empty() {
        return Err(Refusal::NothingToDownload {}.into());
    }

    let id = DownloadId::random(&mut allod_platform::rng());
    let file = match request.file {
        Some(file) if !file.is_empty() => file,
        _ => default_file_name(&locale, id),
    };
    api.run(BeginDownload {
        id,
        file: file.clone(),
        purpose: filter.purpose.clone(),
    })
    .await?;
    let mut sheet = Sheet::new(locale);
    for batch in customers.chunks(CUSTOMERS_PER_STEP) {
        add_rows(&api, id, filter.purpose.as_ref(), batch, &mut sheet).await?;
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

/// A file name with the day and the download's id.
fn default_file_name(locale: &Locale, id: DownloadId) -> String {
    let stem = locale.text("customers-file-stem");
    let today = locale.day_ahead(0);
    format!("{stem}-{today}-{}.csv", id.short())
}

/// Records that these customers are in a downloaded file, and adds their rows to it.
async fn add_rows(
    api: &Api,
    id: DownloadId,
    purpose: Option<&Purpose>,
    customers: &[RelationshipId],
    sheet: &mut Sheet,
) -> Reply<()> {
    let purposes = purpose.into_iter().cloned().collect();
    let mut views = read_customers(api, customers, Some(purposes), &Usage::Downloaded(id)).await?;
    if purpose.is_some() {
        views.retain(|view| !view.grants.is_empty());
    } else {
        // The file then lists all of a customer's grants, without their values.
        views = read_customers(api, customers, None, &Usage::NoValues).await?;
    }

    let names = Names::load(api, customers.to_vec()).await?;
    for view in &views {
        sheet.add(&customer_row(&names, view, COLUMN_VALUES_MAX));
    }
    Ok(())
}

async fn list_downloads(api: Api, _: ListDownloads) -> Reply<Items<DownloadJson>> {
    let views = api.output(downloads::ListDownloads).await?;
    let named = views.iter().flat_map(|view| view.due_for.iter().copied());
    let names = Names::load(&api, named.collect()).await?;
    let downloads = views.into_iter().map(|view| download_json(view, &names));
    Ok(downloads.collect())
}

fn download_json(view: DownloadView, names: &Names) -> DownloadJson {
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
        delete_for: due_for.into_iter().map(|id| names.name_of(id)).collect(),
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
