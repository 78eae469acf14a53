//! Routes under `/v1/customers`. They are for a company, and none reads all relationships.

use std::collections::HashSet;

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, CustomerTableJson, DueRequestJson, HeldPurgesJson,
    ListCustomers, ListedCustomerJson, OwnContactJson, ShowCustomerNews, Time,
};
use allod_app::{
    index::with_index,
    relationships::overview::shown_today,
    server::{Api, Reply, Routes, input::parse_offset, parse_page},
};
use allod_protocol::{
    back_office::{audit, feed::RecentActivity, systems::System},
    exchanges::rights::Request,
    model::id::RelationshipId,
    peer::case::{Case, CaseTable},
    sharing::{parcels::CountOpenOrders, purges::ListPendingPurges},
    step::{
        command::{Page, PeerState, PersonView, Usage},
        task::Task,
        tx::{StepError, Tx},
    },
};
use tokio::sync::OwnedMutexGuard;

use super::{
    roster,
    roster::{CustomerFilter, Roster},
    rows::{build_filter, customer_row, unconnected_row},
};

/// The most asks, requests or doubted customers that the news names.
const NAMED_MAX: usize = 3;
/// The most values of one lent column in a row of the table.
const COLUMN_VALUES_MAX: usize = 5;

/// How much of the roster a request waits for.
#[derive(Clone, Copy)]
enum RosterWait {
    /// All customers.
    Complete,
    /// Enough for a screen, so that the answer may be partial.
    Partial,
}

impl RosterWait {
    /// The choice that a request makes with its parameter `so_far`.
    fn from_so_far(so_far: bool) -> Self {
        if so_far {
            Self::Partial
        } else {
            Self::Complete
        }
    }
}

/// The routes of this module, and those of downloads, names and the queue.
pub fn routes() -> Routes {
    routes!("customers", [customer_table, customer_news])
        .merge(super::downloads::routes())
        .merge(super::names::routes())
        .merge(super::numbers::routes())
        .merge(super::queue::routes())
}

async fn customer_table(api: Api, request: ListCustomers) -> Reply<CustomerTableJson> {
    let mut filter =
        build_filter(&api, request.search.as_deref(), request.purpose.as_deref()).await?;
    if request.shown {
        let roster = lock_roster(&api, RosterWait::from_so_far(request.so_far)).await?;
        roster.match_lent_names(&mut filter, api.now());
    }
    filter.is_for_screen = request.shown;
    let Page { limit, after } = parse_page(request.limit, request.after.clone())?;

    let skipped = parse_offset(after.as_deref())? as usize;

    let searched_purpose = if filter.words.is_empty() {
        None
    } else {
        filter.purpose.clone()
    };
    if let Some(purpose) = searched_purpose.clone() {
        api.run(audit::RecordSearch(purpose)).await?;
    }

    let wait = RosterWait::from_so_far(request.so_far);
    let mut table = local_table(&api, &filter, wait, skipped, limit).await?;

    // The count on a page beyond the last row would confirm a lent value, although its lender is
    // not notified of any use.
    let has_searched_values =
        searched_purpose.is_some() || (request.shown && !filter.words.is_empty());
    if has_searched_values && table.items.is_empty() {
        table.found = 0;
    }
    Ok(table)
}

async fn lock_roster(api: &Api, wait: RosterWait) -> Reply<OwnedMutexGuard<Roster>> {
    match wait {
        RosterWait::Partial => roster::lock_partial(api).await,
        RosterWait::Complete => roster::lock_complete(api).await,
    }
}

/// A page of the customers. Those who have paired come first, and then those who are only
/// in the company's own records.
async fn local_table(
    api: &Api,
    filter: &CustomerFilter,
    wait: RosterWait,
    skipped: usize,
    limit: usize,
) -> Reply<CustomerTableJson> {
    let roster = lock_roster(api, wait).await?;
    let (paired_count, first) = roster.find_first(filter, api.now(), skipped + limit);
    let partial = roster.is_partial();
    drop(roster);

    let people: Vec<_> = first.into_iter().skip(skipped).collect();
    let (unconnected_count, unconnected_rows) = search_unconnected(
        api,
        filter,
        skipped.saturating_sub(paired_count),
        limit - people.len(),
    )
    .await?;
    let ids = people.clone();
    let mut contacts = with_index(api, move |index| index.contacts_of(&ids)).await?;

    if api.login().is_some() {
        // `None` stands for the records that belong to no relationship.
        let mut viewed: Vec<_> = contacts.keys().copied().map(Some).collect();
        if !unconnected_rows.is_empty() {
            viewed.push(None);
        }
        api.run(audit::RecordView(viewed)).await?;
    }

    let views = read_for_table(api, &people, filter).await?;
    let listed = views.iter().map(|view| view.id).collect();
    let open_orders = api.output(CountOpenOrders(listed)).await?;
    let roster = roster::lock_including(api, people.clone()).await?;
    let now = api.now();
    let mut items = Vec::new();
    for (view, open_orders) in views
        .iter()
        .zip(open_orders)
        .filter(|(view, _)| roster.still_matches(filter, view))
    {
        let contact = contacts
            .remove(&view.id)
            .map(|(record, fields)| OwnContactJson { record, fields });
        items.push(ListedCustomerJson {
            contact,
            open_orders: (open_orders > 0).then_some(open_orders),
            ..customer_row(&roster, view, COLUMN_VALUES_MAX)
        });
    }

    let total = paired_count + unconnected_count;
    let end = skipped + people.len() + unconnected_rows.len();
    let no_longer_matching = people.len() - items.len();
    items.extend(unconnected_rows);

    Ok(CustomerTableJson {
        next: (end < total).then(|| end.to_string()),
        found: total - no_longer_matching,
        unconnected: unconnected_count,
        partial,
        purposes: roster.purposes(now),
        items,
    })
}

/// Reads these customers from the engine. Values are read only for the filter's purpose, and that
/// counts as a use.
async fn read_for_table(
    api: &Api,
    people: &[RelationshipId],
    filter: &CustomerFilter,
) -> Reply<Vec<PersonView>> {
    let (purposes, usage) = match &filter.purpose {
        Some(purpose) if filter.is_for_screen => (
            Some(vec![purpose.clone()]),
            shown_today(api, String::new(), None),
        ),
        Some(purpose) => (
            Some(vec![purpose.clone()]),
            Usage::Counted {
                reason: String::new(),
            },
        ),
        None => (None, Usage::NoValues),
    };
    roster::read_customers(api, people, purposes, &usage).await
}

/// Searches the customers who are only in the company's own records. Returns their count and a page
/// of them. None of them lends for a purpose.
async fn search_unconnected(
    api: &Api,
    filter: &CustomerFilter,
    skipped: usize,
    limit: usize,
) -> Reply<(usize, Vec<ListedCustomerJson>)> {
    if filter.purpose.is_some() {
        return Ok((0, Vec::new()));
    }

    let words = filter.words.clone();
    let skip = u32::try_from(skipped).unwrap_or(u32::MAX);
    let limit = u32::try_from(limit).unwrap_or(u32::MAX);
    let (count, contacts) = with_index(api, move |index| {
        index.search_unlinked_contacts(&words, skip, limit)
    })
    .await?;
    Ok((count, contacts.into_iter().map(unconnected_row).collect()))
}

/// Finds the company's systems that hold up the confirmation of purges, if any do.
fn find_held_purges(tx: &mut Tx<'_>) -> Result<Option<HeldPurgesJson>, StepError> {
    const PURGES_CHECKED_MAX: usize = 100;

    let mut waiting = Task::run(ListPendingPurges, tx)?;
    waiting.sort_by_key(|(_, since)| *since);

    let mut systems = Vec::new();
    for system in System::load_all(tx)? {
        for (person, _) in waiting.iter().take(PURGES_CHECKED_MAX) {
            if !system.has_confirmed(tx, *person)? {
                systems.push(system.name);
                break;
            }
        }
    }

    if systems.is_empty() {
        return Ok(None);
    }
    Ok(waiting.first().map(|(_, since)| HeldPurgesJson {
        people: waiting.len(),
        since: Time(*since),
        systems,
    }))
}

async fn customer_news(api: Api, request: ShowCustomerNews) -> Reply<CustomerNewsJson> {
    let wait = RosterWait::from_so_far(request.so_far);
    local_news(&api, wait).await
}

/// Lists some of the customers who have an open rights request.
fn list_requesters(tx: &mut Tx<'_>) -> Result<Vec<RelationshipId>, StepError> {
    const REQUESTS_MAX: usize = 50;

    let rows = tx.scan_raw(&Request::key_prefix(CaseTable::Open), None, REQUESTS_MAX)?;
    Ok(rows
        .iter()
        .map(|(key, _)| RelationshipId::from_bytes(key.id_at(2)))
        .collect())
}

/// The recent activity of the customers, their counts, and the cases that wait for the
/// company.
async fn local_news(api: &Api, wait: RosterWait) -> Reply<CustomerNewsJson> {
    let activities = api.output(RecentActivity).await?;
    let purges = api.step(find_held_purges).await?;

    let mut named: Vec<_> = activities.iter().map(|activity| activity.person).collect();
    let was_partial = lock_roster(api, wait).await?.is_partial();
    if was_partial {
        named.extend(api.step(list_requesters).await?);
    }

    let roster = roster::lock_including(api, named.clone()).await?;
    let now = api.now();
    // What a partial roster has read of anybody else may be out of date.
    let partial = roster.is_partial();
    let named: HashSet<_> = named.into_iter().collect();

    let mut proposing = 0;
    let mut connected = 0;
    let mut lending = 0;
    let mut requests = Vec::new();
    let mut asks = Vec::new();
    let mut doubted = Vec::new();
    for (id, customer) in &roster.people {
        if partial && !named.contains(id) {
            continue;
        }

        let standing = &customer.standing;
        connected += usize::from(customer.state != PeerState::Closed);
        lending += usize::from(customer.is_lending(now));
        proposing += usize::from(standing.has_open_proposal);
        for (due, request) in &standing.requests {
            requests.push((*due, *request, *id));
        }
        asks.extend(standing.ask);
        if standing.is_doubted {
            doubted.push(*id);
        }
    }

    requests.sort_unstable();
    asks.sort_unstable();
    doubted.sort_unstable();
    let due = requests
        .iter()
        .take(NAMED_MAX)
        .map(|(due, request, id)| DueRequestJson {
            request: request.to_full_string(),
            who: roster.name_of(*id),
            due: Time(*due),
        });

    let deeds = activities.iter().map(|activity| CustomerDeedJson {
        who: roster.name_of(activity.person),
        did: activity.into(),
    });

    Ok(CustomerNewsJson {
        partial,
        connected,
        lending,
        deeds: deeds.collect(),
        requests: requests.len(),
        due: due.collect(),
        proposing,
        asks: asks
            .iter()
            .take(NAMED_MAX)
            .map(ToString::to_string)
            .collect(),
        doubted: doubted
            .iter()
            .take(NAMED_MAX)
            .map(RelationshipId::to_full_string)
            .collect(),
        others: asks.len().saturating_sub(NAMED_MAX) + doubted.len().saturating_sub(NAMED_MAX),
        purges,
    })
}
