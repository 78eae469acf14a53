//! Routes under `/v1/customers`. They are for a company, cover all its shards, and none reads all
//! relationships.

use std::{cmp::Reverse, collections::HashSet};

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, CustomerOrderJson, CustomerTableJson, DueRequestJson,
    HeldPurgesJson, ListCustomers, ListedCustomerJson, OwnContactJson, ShowCustomerNews,
    ShowCustomerOrder, Time,
};
use allod_app::{
    index::with_index,
    server::{Api, Reply, Routes, input::parse_offset, parse_page},
    shards::{MergedCursor, OtherShards},
};
use allod_protocol::{
    exchanges::rights::Request,
    model::{id::RelationshipId, purpose::Purpose},
    peer::case::{Case, CaseTable},
    sharing::{
        audit,
        feed::RecentActivity,
        systems::{ListPendingPurges, System},
    },
    step::{
        command::{Page, PeerState, Usage},
        task::Task,
        tx::{StepError, Tx},
    },
};
use futures::future::join;
use tokio::sync::OwnedMutexGuard;

use super::{
    roster,
    roster::{CustomerFilter, Roster},
    rows::{row, unconnected_row, wanted},
};
use crate::customers::{merge, merge::NAMED};

/// Values of one column in a row of the table.
const COLUMN_LISTED: usize = 5;

pub fn routes() -> Routes {
    routes!("customers", [customer_table, customer_order, customer_news])
        .merge(super::downloads::routes())
}

async fn customer_table(
    api: Api,
    others: OtherShards,
    request: ListCustomers,
) -> Reply<CustomerTableJson> {
    let wanted = wanted(&api, request.search.as_deref(), request.purpose.as_deref()).await?;
    let Page { limit, after } = parse_page(request.limit, request.after.clone())?;
    let at = MergedCursor::parse(if others.is_empty() {
        None
    } else {
        after.as_deref()
    });
    let skipped = if at.0.is_empty() {
        parse_offset(after.as_deref())? as usize
    } else {
        0
    };
    let searched = if wanted.words.is_empty() {
        None
    } else {
        wanted.purpose.clone()
    };
    if let Some(purpose) = searched.clone() {
        api.run(audit::RecordSearch(purpose)).await?;
    }

    let table = if others.is_empty() {
        own_table(&api, &wanted, request.so_far, skipped, limit).await?
    } else {
        whole_table(&api, &others, &request, &wanted, at, skipped, limit).await?
    };

    // A page beyond the last row would confirm a lent value without a use that its lender hears of.
    Ok(if searched.is_some() && table.items.is_empty() {
        CustomerTableJson { found: 0, ..table }
    } else {
        table
    })
}

async fn roster_for(api: &Api, so_far: bool) -> Reply<OwnedMutexGuard<Roster>> {
    if so_far {
        roster::so_far(api).await
    } else {
        roster::current(api).await
    }
}

async fn own_table(
    api: &Api,
    wanted: &CustomerFilter,
    so_far: bool,
    skipped: usize,
    limit: usize,
) -> Reply<CustomerTableJson> {
    let roster = roster_for(api, so_far).await?;
    let (found, first) = roster.find_first(wanted, api.now(), skipped + limit);
    let partial = roster.is_partial();
    drop(roster);
    let people = Vec::from_iter(first.into_iter().skip(skipped));
    let (unconnected, rest) = unconnected(
        api,
        wanted,
        skipped.saturating_sub(found),
        limit - people.len(),
    )
    .await?;
    let shown = people.clone();
    let mut contacts = with_index(api, move |index| index.contacts_of(&shown)).await?;

    if api.login().is_some() {
        let mut viewed = Vec::from_iter(contacts.keys().copied().map(Some));
        if !rest.is_empty() {
            viewed.push(None);
        }
        api.run(audit::RecordView(viewed)).await?;
    }

    let usage = if wanted.purpose.is_some() {
        Usage::Counted {
            reason: String::new(),
        }
    } else {
        Usage::NoValues
    };
    let views = roster::read(
        api,
        &people,
        wanted.purpose.clone().map(|purpose| vec![purpose]),
        &usage,
    )
    .await?;
    let roster = roster::knowing(api, people.clone()).await?;
    let now = api.now();
    let fitting = views.iter().filter(|view| wanted.fits(view));

    let mut items = Vec::from_iter(fitting.map(|view| {
        ListedCustomerJson {
            contact: contacts
                .remove(&view.id)
                .map(|(record, fields)| OwnContactJson { record, fields }),
            ..row(&roster, view, COLUMN_LISTED)
        }
    }));
    let all = found + unconnected;
    let end = skipped + people.len() + rest.len();
    let unfitting = people.len() - items.len();
    items.extend(rest);

    Ok(CustomerTableJson {
        next: (end < all).then(|| end.to_string()),
        found: all - unfitting,
        unconnected,
        partial,
        purposes: roster.purposes(now),
        items,
    })
}

/// How many customers fit who are only in the company's own records, and a page of them. None lends
/// for a purpose.
async fn unconnected(
    api: &Api,
    wanted: &CustomerFilter,
    skipped: usize,
    limit: usize,
) -> Reply<(usize, Vec<ListedCustomerJson>)> {
    if wanted.purpose.is_some() {
        return Ok((0, Vec::new()));
    }
    let words = wanted.words.clone();
    let [skip, limit] = [skipped, limit].map(|n| u32::try_from(n).unwrap_or(u32::MAX));
    let (count, contacts) = with_index(api, move |index| {
        index.search_unlinked_contacts(&words, skip, limit)
    })
    .await?;
    Ok((count, contacts.into_iter().map(unconnected_row).collect()))
}

/// A page of all shards' customers, so many rows after `at`. The order is settled before any value
/// is read, so that only those who are shown are told of a use.
async fn whole_table(
    api: &Api,
    others: &OtherShards,
    request: &ListCustomers,
    wanted: &CustomerFilter,
    mut at: MergedCursor,
    skipped: usize,
    limit: usize,
) -> Reply<CustomerTableJson> {
    let start = |shard: u8| {
        at.0.get(&shard)
            .and_then(|at| at.parse::<u32>().ok())
            .unwrap_or(0) as usize
    };
    let own = others.own_shard();
    let first = skipped + limit;
    let search = request.search.as_deref();
    let purpose = request.purpose.as_deref();
    let so_far = request.so_far;

    let order_of = |shard| {
        Some(
            ShowCustomerOrder::new()
                .search(search)
                .purpose(purpose)
                .after(start(shard))
                .first(first)
                .so_far(so_far),
        )
    };

    let (order, mut orders) = join(
        own_order(api, wanted, so_far, start(own), first),
        others.call_each(order_of),
    )
    .await;
    orders.push((own, order?));
    let shares = merge::shares(&orders, skipped, limit);
    let share = |shard: u8| {
        let (before, on_it) = shares.get(&shard).copied().unwrap_or_default();
        (start(shard) + before, on_it)
    };

    let rows_of = |shard| {
        let (after, limit) = share(shard);
        let rows = ListCustomers::new()
            .search(search)
            .purpose(purpose)
            .so_far(so_far);
        (limit > 0).then(|| rows.after(after.to_string()).limit(limit))
    };
    let (after, count) = share(own);
    let (table, mut tables) = join(
        own_table(api, wanted, so_far, after, count),
        others.call_each(rows_of),
    )
    .await;
    tables.push((own, table?));
    let missing = others.missing();
    orders.retain(|(shard, _)| !missing.contains(shard));
    let ends = Vec::from_iter(
        orders
            .iter()
            .map(|(shard, order)| (*shard, share(*shard).0 + share(*shard).1, order)),
    );
    at.0.extend(ends.iter().map(|(shard, end, _)| (*shard, end.to_string())));

    let found_on = |(shard, order): &(u8, CustomerOrderJson)| {
        tables
            .iter()
            .find(|(known, _)| known == shard)
            .map_or(order.found, |(_, table)| table.found)
    };
    let found = orders.iter().map(found_on).sum();
    let of_shard = |(shard, table): (u8, CustomerTableJson)| {
        table.items.into_iter().map(move |one| ListedCustomerJson {
            shard: Some(shard),
            ..one
        })
    };
    let mut items = Vec::from_iter(tables.into_iter().flat_map(of_shard));

    items.sort_by_key(|one| {
        (
            Reverse(one.last.as_ref().map(|last| last.at).or(one.since)),
            one.shard,
        )
    });
    Ok(CustomerTableJson {
        next: ends
            .iter()
            .any(|(_, end, order)| *end < order.found)
            .then(|| at.encode()),
        purposes: purposes(
            orders
                .iter()
                .flat_map(|(_, order)| &order.purposes)
                .map(String::as_str),
        ),
        found,
        partial: orders.iter().any(|(_, order)| order.partial),
        unconnected: orders.iter().map(|(_, order)| order.unconnected).sum(),
        items,
    })
}

/// Each of these purposes once.
fn purposes<'p>(lent_for: impl Iterator<Item = &'p str>) -> Vec<String> {
    let lent_for: HashSet<_> = lent_for.collect();
    Purpose::all()
        .filter(|purpose| lent_for.contains(purpose))
        .map(str::to_owned)
        .collect()
}

async fn customer_order(api: Api, request: ShowCustomerOrder) -> Reply<CustomerOrderJson> {
    let wanted = wanted(&api, request.search.as_deref(), request.purpose.as_deref()).await?;
    own_order(
        &api,
        &wanted,
        request.so_far,
        request.after.unwrap_or(0),
        request.first.unwrap_or(0),
    )
    .await
}

async fn own_order(
    api: &Api,
    wanted: &CustomerFilter,
    so_far: bool,
    skipped: usize,
    first: usize,
) -> Reply<CustomerOrderJson> {
    let (unconnected, _) = unconnected(api, wanted, 0, 0).await?;
    let roster = roster_for(api, so_far).await?;
    let now = api.now();
    let (found, people) = roster.find_first(wanted, now, skipped.saturating_add(first));
    let changed = people
        .iter()
        .map(|id| roster.people[id].changed.as_millis());
    Ok(CustomerOrderJson {
        found: found + unconnected,
        unconnected,
        partial: roster.is_partial(),
        purposes: roster.purposes(now),
        changed: changed
            .chain(std::iter::repeat_n(0, unconnected))
            .skip(skipped)
            .take(first)
            .collect(),
    })
}

/// Finds out who keeps confirmations of purges waiting.
fn held_purges(tx: &mut Tx<'_>) -> Result<Option<HeldPurgesJson>, StepError> {
    const LOOKED_AT: usize = 100;
    let mut waiting = Task::run(ListPendingPurges, tx)?;
    let mut systems = Vec::new();
    waiting.sort_by_key(|(_, since)| *since);
    for system in System::load_all(tx)? {
        for (person, _) in waiting.iter().take(LOOKED_AT) {
            if !system.has_confirmed(tx, *person)? {
                systems.push(system.name);
                break;
            }
        }
    }

    let first = if systems.is_empty() {
        None
    } else {
        waiting.first()
    };
    Ok(first.map(|(_, since)| HeldPurgesJson {
        people: waiting.len(),
        since: Time(*since),
        systems,
    }))
}

async fn customer_news(
    api: Api,
    others: OtherShards,
    request: ShowCustomerNews,
) -> Reply<CustomerNewsJson> {
    let (own, theirs) = join(own_news(&api, request.so_far), others.forward_request()).await;
    Ok(theirs.into_iter().fold(own?, merge::news))
}

/// Some of the customers who have an open request.
fn requesting(tx: &mut Tx<'_>) -> Result<Vec<RelationshipId>, StepError> {
    const LOOKED_AT: usize = 50;
    let rows = tx.scan_raw(&Request::key_prefix(CaseTable::Open), None, LOOKED_AT)?;
    Ok(rows
        .iter()
        .map(|(key, _)| RelationshipId::from_bytes(key.id_at(2)))
        .collect())
}

async fn own_news(api: &Api, so_far: bool) -> Reply<CustomerNewsJson> {
    let activity = api.output(RecentActivity).await?;
    let purges = api.step(held_purges).await?;
    let mut named = Vec::from_iter(activity.iter().map(|one| one.person));
    if roster_for(api, so_far)
        .await
        .map(|roster| roster.is_partial())?
    {
        named.extend(api.step(requesting).await?);
    }

    let roster = roster::knowing(api, named.clone()).await?;
    let now = api.now();
    // What a partial roster has read of anybody else may be out of date.
    let partial = roster.is_partial();
    let named = HashSet::<_>::from_iter(named);
    let mut proposing = 0;
    let mut connected = 0;
    let mut lending = 0;
    let mut requests = Vec::new();
    let mut asks = Vec::new();
    let mut doubted = Vec::new();

    for (id, one) in roster
        .people
        .iter()
        .filter(|(id, _)| !partial || named.contains(*id))
    {
        connected += usize::from(one.state != PeerState::Closed);
        lending += usize::from(one.is_lending(now));
        proposing += usize::from(one.standing.proposes);
        requests.extend(
            one.standing
                .requests
                .iter()
                .map(|(due, request)| (*due, *request, *id)),
        );
        asks.extend(one.standing.ask);
        if one.standing.is_doubted {
            doubted.push(*id);
        }
    }

    requests.sort_unstable();
    asks.sort_unstable();
    doubted.sort_unstable();
    let due = requests
        .iter()
        .take(NAMED)
        .map(|(due, request, id)| DueRequestJson {
            request: request.long(),
            who: roster.who(*id),
            due: Time(*due),
            shard: None,
        });

    Ok(CustomerNewsJson {
        partial,
        connected,
        lending,
        deeds: activity
            .iter()
            .map(|one| CustomerDeedJson {
                who: roster.who(one.person),
                did: one.into(),
            })
            .collect(),
        requests: requests.len(),
        due: due.collect(),
        proposing,
        asks: asks.iter().take(NAMED).map(ToString::to_string).collect(),
        doubted: doubted
            .iter()
            .take(NAMED)
            .map(RelationshipId::long)
            .collect(),
        others: asks.len().saturating_sub(NAMED) + doubted.len().saturating_sub(NAMED),
        purges,
    })
}
