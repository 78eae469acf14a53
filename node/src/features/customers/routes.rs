//! Routes under `/v1/customers` and `/v1/downloads`. They are for a company, and none reads all relationships but the
//! one that makes a file of them.

use std::collections::BTreeSet;

use allod_core::failure::Failure;
use allod_protocol::{
    model::{id::RelationshipId, purpose::Purpose, refusal::Refusal, time::Timestamp},
    sharing::{
        downloads::{BeginDownload, DownloadId, DownloadView, ForgetDownload, ListDownloads},
        feed::RecentActivity,
        systems::{System, WaitingPurges},
    },
    step::{
        command::{PeerState, PersonView, Usage},
        task::Task,
        tx::{StepError, Tx},
    },
};
use axum::Json;

use super::{
    file::Sheet,
    json::{
        CustomerDeedJson, CustomerFileJson, CustomerNewsJson, CustomerTableJson, DownloadJson, DownloadRequest,
        DueRequestJson, HeldPurgesJson, ListedCustomerJson, ListedLoanJson, WrittenFileJson,
    },
    roster::{self, Roster, Wanted},
};
use crate::{
    api::{
        Api, Body, DoneJson, Items, Paged, Parameters, PathPart, Reply, Routes, bad_parameter, input::read_purpose,
        known_time, routes,
    },
    messages::Lang,
    page::Locale,
};

/// The longest search, in bytes.
const SEARCH_MAX_BYTES: usize = 256;
/// Values of one column in a row of the table, and in a row of a file.
const COLUMN_LISTED: usize = 5;
const COLUMN_WRITTEN: usize = 10_000;
/// People whose values are in memory at once while a file is made.
const WRITTEN_AT_ONCE: usize = 50;
/// Requests, asks and doubts that the news names.
const NAMED: usize = 3;

pub fn routes() -> Routes {
    routes!("customers", [customer_table, customer_news, download_customers, list_downloads, forget_download])
}

fn wanted(search: Option<&str>, purpose: Option<&str>) -> Result<Wanted, Failure> {
    let search = search.unwrap_or_default();
    if search.len() > SEARCH_MAX_BYTES {
        return Err(bad_parameter("search", &format!("is longer than {SEARCH_MAX_BYTES} bytes")));
    }
    Ok(Wanted::new(search, purpose.map(read_purpose).transpose()?))
}

fn now(api: &Api) -> Timestamp {
    api.node().clock().now().wall
}

fn row(roster: &Roster, view: &PersonView, column_max: usize) -> ListedCustomerJson {
    ListedCustomerJson {
        who: roster.who(view.id),
        state: view.state.as_str().to_owned(),
        since: known_time(view.since),
        lent: view.loans.iter().map(|loan| ListedLoanJson::of(loan, column_max)).collect(),
        last: roster.people.get(&view.id).and_then(|known| known.standing.last.as_ref()).map(Into::into),
    }
}

/// The customers, those who did something last first. With a purpose, only those who lend for it are listed, with
/// their values and five of each column. Each of these counts as a use.
#[utoipa::path(get, path = "/v1/customers", responses((status = 200, body = CustomerTableJson)),
    params(("purpose" = Option<String>, Query), Paged, ("search" = Option<String>, Query,
        description = "Parts of a name or a customer number. With a purpose, also whole words of lent values.")))]
async fn customer_table(api: Api, parameters: Parameters) -> Reply<CustomerTableJson> {
    let wanted = wanted(parameters.one("search")?.as_deref(), parameters.one("purpose")?.as_deref())?;
    let (limit, skipped) = (parameters.page()?.limit, parameters.read::<u32>("after", "a cursor")?.unwrap_or(0));
    let (roster, now) = (roster::current(&api).await?, now(&api));
    let found = roster.find(&wanted, now);
    let people = Vec::from_iter(found.iter().skip(skipped as usize).take(limit).copied());
    let usage = if wanted.purpose.is_some() { Usage::Counted { reason: String::new() } } else { Usage::NoValues };
    let views = roster::read(&api, &people, wanted.purpose.clone().map(|purpose| vec![purpose]), &usage).await?;
    let fitting = views.iter().filter(|view| wanted.fits(view));
    let items = Vec::from_iter(fitting.map(|view| row(&roster, view, COLUMN_LISTED)));
    let purposes = roster.people.values().flat_map(|one| one.purposes(now)).map(|purpose| purpose.as_str());
    let lent_for = purposes.fold(BTreeSet::new(), |mut all, purpose| {
        all.insert(purpose);
        all
    });
    // A customer can make up a purpose, and nothing can be read for such a one.
    let known = Purpose::all().filter(|purpose| lent_for.contains(purpose));
    let end = skipped as usize + people.len();
    Ok(Json(CustomerTableJson {
        next: (end < found.len()).then(|| end.to_string()),
        found: found.len() - (people.len() - items.len()),
        purposes: known.map(str::to_owned).collect(),
        items,
    }))
}

/// Finds out who keeps confirmations of purges waiting.
#[derive(Debug)]
struct WhoHoldsPurges;

impl Task for WhoHoldsPurges {
    /// How many people wait, since when, and for which systems.
    type Output = Option<(usize, Timestamp, Vec<String>)>;

    fn run(self, tx: &mut Tx<'_>) -> Result<Self::Output, StepError> {
        const LOOKED_AT: usize = 100;
        let (mut waiting, mut systems) = (WaitingPurges.run(tx)?, Vec::new());
        waiting.sort_unstable_by_key(|(_, since)| *since);
        for system in System::all(tx)? {
            for (person, _) in waiting.iter().take(LOOKED_AT) {
                if !system.has_followed(tx, *person)? {
                    systems.push(system.name);
                    break;
                }
            }
        }
        Ok(waiting.first().filter(|_| !systems.is_empty()).map(|(_, since)| (waiting.len(), *since, systems)))
    }
}

/// What customers did last, and what waits for the company. It holds no lent value, and counts no use.
#[utoipa::path(get, path = "/v1/customers/news", responses((status = 200, body = CustomerNewsJson)))]
async fn customer_news(api: Api) -> Reply<CustomerNewsJson> {
    let (activity, _) = api.run(RecentActivity).await?;
    let (purges, _) = api.run(WhoHoldsPurges).await?;
    let (roster, now) = (roster::current(&api).await?, now(&api));
    let (mut connected, mut lending, mut requests, mut asks, mut doubted) = (0, 0, Vec::new(), Vec::new(), Vec::new());
    for (id, one) in &roster.people {
        connected += usize::from(one.state != PeerState::Closed);
        lending += usize::from(one.purposes(now).next().is_some());
        requests.extend(one.standing.requests.iter().map(|(due, request)| (*due, *request, *id)));
        asks.extend(one.standing.ask);
        doubted.extend(one.standing.is_doubted.then_some(*id));
    }
    requests.sort_unstable();
    asks.sort_unstable();
    doubted.sort_unstable();
    let due = requests.iter().take(NAMED).map(|(due, request, id)| DueRequestJson {
        request: request.long(),
        who: roster.who(*id),
        due: known_time(*due),
    });
    Ok(Json(CustomerNewsJson {
        connected,
        lending,
        deeds: activity.iter().map(|one| CustomerDeedJson { who: roster.who(one.person), did: one.into() }).collect(),
        requests: requests.len(),
        due: due.collect(),
        proposing: roster.people.values().filter(|one| one.standing.proposes).count(),
        asks: asks.iter().take(NAMED).map(ToString::to_string).collect(),
        doubted: doubted.iter().take(NAMED).map(RelationshipId::long).collect(),
        others: asks.len().saturating_sub(NAMED) + doubted.len().saturating_sub(NAMED),
        purges: purges.map(|(people, since, systems)| HeldPurgesJson { people, since: known_time(since), systems }),
    }))
}

/// Makes a CSV file of the customers that fit. It is recorded durably before the answer, and each customer whose values
/// it holds is told.
#[utoipa::path(post, path = "/v1/downloads", request_body = DownloadRequest,
    responses((status = 200, body = CustomerFileJson)))]
async fn download_customers(api: Api, Body(request): Body<DownloadRequest>) -> Reply<CustomerFileJson> {
    let wanted = wanted(request.search.as_deref(), request.purpose.as_deref())?;
    let lang = Lang::ALL.into_iter().find(|lang| lang.as_str() == request.lang.as_deref().unwrap_or("en"));
    let locale = Locale::new(lang.ok_or_else(|| bad_parameter("lang", "is not en or fr"))?);
    let found = roster::current(&api).await?.find(&wanted, now(&api));
    if found.is_empty() {
        return Err(Refusal::NothingToDownload {}.into());
    }
    let id = DownloadId::random(&mut allod_platform::rng());
    let file = request.file.filter(|file| !file.is_empty()).unwrap_or_else(|| {
        let (stem, day) = (locale.text("customers-file-stem", []), locale.day_ahead(0));
        format!("{stem}-{day}-{}.csv", id.short())
    });
    api.run(BeginDownload { id, file: file.clone(), purpose: wanted.purpose.clone() }).await?;
    let mut sheet = Sheet::new(locale);
    for people in found.chunks(WRITTEN_AT_ONCE) {
        let purposes = Vec::from_iter(wanted.purpose.clone());
        let mut views = roster::read(&api, people, Some(purposes), &Usage::Downloaded(id)).await?;
        if wanted.purpose.is_none() {
            views = roster::read(&api, people, None, &Usage::NoValues).await?;
        }
        let roster = roster::current(&api).await?;
        views.iter().filter(|view| wanted.fits(view)).for_each(|view| sheet.add(&row(&roster, view, COLUMN_WRITTEN)));
    }
    let recorded = WrittenFileJson { download: id.long(), file, rows: sheet.rows() };
    Ok(Json(CustomerFileJson { recorded, csv: sheet.written() }))
}

/// The downloads that are not yet deleted: first those that have to be, and then the newest.
#[utoipa::path(get, path = "/v1/downloads", responses((status = 200, body = Items<DownloadJson>)))]
async fn list_downloads(api: Api) -> Reply<Items<DownloadJson>> {
    let (views, _) = api.run(ListDownloads).await?;
    let roster = roster::current(&api).await?;
    let shown = |DownloadView { download, due_for, is_cut }| DownloadJson {
        download: download.id.long(),
        file: download.file,
        at: known_time(download.at),
        purpose: download.purpose.map(|purpose| purpose.to_string()),
        rows: download.people,
        delete_for: due_for.into_iter().map(|id| roster.who(id)).collect(),
        more: is_cut,
    };
    Ok(Json(Items::all(views.into_iter().map(shown).collect())))
}

/// Declares that a downloaded file and all its copies were deleted. It is then listed no more.
#[utoipa::path(post, path = "/v1/downloads/{id}/gone", responses((status = 200, body = DoneJson)))]
async fn forget_download(api: Api, PathPart(id): PathPart) -> Reply<DoneJson> {
    let own = api.clone();
    // A download that was forgotten by half would miss revocations, so this goes on if the caller hangs up.
    let forgotten = api.node().to_its_end(|_| async move {
        while !own.run(ForgetDownload(id.clone())).await?.0 {}
        Ok(())
    });
    forgotten.await?;
    Ok(Json(DoneJson::done()))
}
