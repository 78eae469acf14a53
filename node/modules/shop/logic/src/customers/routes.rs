//! Routes under `/v1/customers`, and the table of customers. They are for a company, and none reads
//! all relationships.

use allod_api::{CustomerTableJson, ListCustomers, ListedCustomerJson};
use allod_handlers::{
    index::contacts::{self, Wait},
    relationships::overview::shown_today,
    server::{Api, Reply, Routes, input::parse_offset, parse_page},
};
use allod_protocol::{
    back_office::audit,
    model::id::RelationshipId,
    operations::roster::Position,
    sharing::parcels::CountOpenOrders,
    step::command::{Page, PersonView, Usage},
};
use allod_search::contacts::{Contact, load_contacts_of};

use super::{
    filter::CustomerFilter,
    reading::read_customers,
    roster::{self, Names},
    rows::{contact_json, customer_row, unconnected_row},
    search::{Matches, lock_contacts},
};

/// The most values of one lent column in a row of the table.
const COLUMN_VALUES_MAX: usize = 5;

/// The routes of this module, and those of downloads, names, news and the queue.
pub fn routes() -> Routes {
    routes!("customers", [customer_table])
        .merge(super::downloads::routes())
        .merge(super::names::routes())
        .merge(super::news::routes())
        .merge(super::numbers::routes())
        .merge(super::queue::routes())
}

/// Where a page begins: after a customer of the roster, or after so many rows.
#[derive(Clone, Copy)]
struct Start {
    after: Option<Position>,
    skip: usize,
}

impl Start {
    fn parse(cursor: Option<&str>, filter: &CustomerFilter) -> Reply<Self> {
        match cursor.map(str::parse) {
            Some(Ok(position)) if filter.words.is_empty() => Ok(Self {
                after: Some(position),
                skip: 0,
            }),
            _ => Ok(Self {
                after: None,
                skip: parse_offset(cursor)? as usize,
            }),
        }
    }
}

/// A page's customers who have connected.
struct Connected {
    people: Vec<RelationshipId>,
    /// How many rows of the page they take. Some of those may match no more.
    row_count: usize,
    total: usize,
    /// The cursor, if more of them follow.
    next: Option<String>,
    /// Whether the company's other contacts may match too.
    admits_unconnected: bool,
    is_complete: bool,
}

/// A page's customers who are only in the company's own records.
#[derive(Default)]
struct Unconnected {
    contacts: Vec<Contact>,
    total: usize,
    is_partial: bool,
}

/// Those who have connected come first, and then those who are only in the company's own records.
async fn customer_table(api: Api, request: ListCustomers) -> Reply<CustomerTableJson> {
    let filter = CustomerFilter {
        is_for_screen: request.shown,
        ..CustomerFilter::parse(request.search.as_deref(), request.purpose.as_deref())?
    };
    let Page { limit, after } = parse_page(request.limit, request.after)?;
    let start = Start::parse(after.as_deref(), &filter)?;
    let wait = Wait::from_so_far(request.so_far);

    let is_listed = roster::catch_up(&api, wait).await?;
    if let Some(purpose) = &filter.purpose
        && !filter.words.is_empty()
    {
        api.run(audit::RecordSearch(purpose.clone())).await?;
    }

    let connected = if filter.words.is_empty() {
        list_connected(&api, &filter, start, limit).await?
    } else {
        search_connected(&api, &filter, wait, start.skip, limit).await?
    };
    let skip = start.skip.saturating_sub(connected.total);
    let room = limit - connected.row_count;
    let unconnected = if connected.admits_unconnected {
        search_unconnected(&api, &filter, wait, skip, room).await?
    } else {
        Unconnected::default()
    };

    let has_unconnected = !unconnected.contacts.is_empty();
    let mut items = load_rows(&api, &connected.people, &filter, has_unconnected).await?;
    let mut found = connected.total + unconnected.total;
    found = found.saturating_sub(connected.row_count - items.len());
    items.extend(unconnected.contacts.into_iter().map(unconnected_row));
    // The count on a page beyond the last row would confirm a lent value, although its lender is
    // not notified of any use.
    if filter.searches_values() && items.is_empty() {
        found = 0;
    }

    let has_more = skip + room < unconnected.total;
    let next_offset = has_more.then(|| (connected.total + skip + room).to_string());
    Ok(CustomerTableJson {
        items,
        next: connected.next.or(next_offset),
        found,
        unconnected: unconnected.total,
        partial: !(is_listed && connected.is_complete) || unconnected.is_partial,
        purposes: api.step(roster::load_purposes).await?,
    })
}

async fn list_connected(
    api: &Api,
    filter: &CustomerFilter,
    start: Start,
    limit: usize,
) -> Reply<Connected> {
    let total = roster::count(api, filter.purpose.clone()).await?;
    let mut page = Vec::new();
    if start.skip < total {
        let purpose = filter.purpose.as_ref();
        page = roster::page(api, purpose, start.after, start.skip, limit + 1).await?;
    }

    let next = (page.len() > limit).then(|| page[limit - 1].to_string());
    page.truncate(limit);
    Ok(Connected {
        people: page.iter().map(|position| position.person).collect(),
        row_count: page.len(),
        total,
        next,
        admits_unconnected: filter.purpose.is_none(),
        is_complete: true,
    })
}

async fn search_connected(
    api: &Api,
    filter: &CustomerFilter,
    wait: Wait,
    skip: usize,
    limit: usize,
) -> Reply<Connected> {
    let matches = Matches::find(api, filter, wait).await?;
    let total = matches.count();
    Ok(Connected {
        people: matches.load(api, skip, limit).await?,
        row_count: total.saturating_sub(skip).min(limit),
        total,
        next: (skip + limit < total).then(|| (skip + limit).to_string()),
        admits_unconnected: filter.purpose.is_none() && !matches.is_by_number,
        is_complete: matches.is_complete,
    })
}

async fn search_unconnected(
    api: &Api,
    filter: &CustomerFilter,
    wait: Wait,
    skip: usize,
    limit: usize,
) -> Reply<Unconnected> {
    let index = lock_contacts(api, wait).await?;
    let is_partial = index.filled_so_far().is_some();
    let words = filter.words.clone();
    let searching = move || Ok(index.search_unlinked(&words, skip, limit));
    let (total, keys) = api.system().run_blocking(searching).await?;
    Ok(Unconnected {
        contacts: contacts::load(api, &keys).await?,
        total,
        is_partial,
    })
}

/// Reads the rows of these customers, and audits that an employee sees their contacts.
async fn load_rows(
    api: &Api,
    people: &[RelationshipId],
    filter: &CustomerFilter,
    has_unconnected: bool,
) -> Reply<Vec<ListedCustomerJson>> {
    let ids = people.to_vec();
    let mut contacts = api.step(move |tx| Ok(load_contacts_of(tx, &ids)?)).await?;
    if api.login().is_some() {
        // `None` stands for the records that belong to no relationship.
        let mut viewed: Vec<_> = contacts.keys().copied().map(Some).collect();
        if has_unconnected {
            viewed.push(None);
        }
        api.run(audit::RecordView(viewed)).await?;
    }

    let mut views = read_for_table(api, people, filter).await?;
    views.retain(|view| filter.purpose.is_none() || !view.grants.is_empty());
    let listed = Vec::from_iter(views.iter().map(|view| view.id));
    let open_orders = api.output(CountOpenOrders(listed.clone())).await?;
    let names = Names::load(api, listed).await?;

    let row = |(view, open_orders): (&PersonView, usize)| ListedCustomerJson {
        contact: contacts.remove(&view.id).map(contact_json),
        open_orders: (open_orders > 0).then_some(open_orders),
        ..customer_row(&names, view, COLUMN_VALUES_MAX)
    };
    Ok(views.iter().zip(open_orders).map(row).collect())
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
    read_customers(api, people, purposes, &usage).await
}
