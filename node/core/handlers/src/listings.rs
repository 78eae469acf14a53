//! Puts a company's listings together from many short steps of the engine, between which customers
//! are served.
//!
//! A customer's items are from one moment, but those of two customers need not be.

use allod_protocol::{
    model::id::RelationshipId,
    operations::view::{
        stepwise::{self, Dated, HasMorePeers, ReadPart, Stepwise},
        verify_counts,
    },
    step::command::{EntryView, Listing, Output, Page, VerifiedView},
};

use crate::server::{Api, Reply};

/// A company with more customers lists them one after the other, since sorting by time means
/// reading everything for each page.
const BY_TIME_MAX: usize = 1_000;

/// Passes each item of a listing to `visit`.
async fn for_each<L: Stepwise>(
    api: &Api,
    listing: L,
    mut visit: impl FnMut(L::Item) + Send,
) -> Reply<()> {
    let mut after = None;
    loop {
        let part = api
            .output(ReadPart {
                listing: listing.clone(),
                after,
            })
            .await?;
        for (_, item) in part.items {
            visit(item);
        }

        after = part.next;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// All items of a listing, customer by customer.
pub(crate) async fn collect_all<L: Stepwise>(api: &Api, listing: L) -> Reply<Vec<L::Item>> {
    let mut items = Vec::new();
    for_each(api, listing, |item| items.push(item)).await?;
    Ok(items)
}

/// Reads a page of one of a company's listings. The items are sorted oldest first, unless the
/// company has more than [`BY_TIME_MAX`] customers: then they come customer by customer. A cursor
/// that begins with a customer's id continues that second order.
pub(crate) async fn read_page<T: Output, L: Stepwise<Item = Dated<T>>>(
    api: &Api,
    listing: L,
    page: Page,
) -> Reply<Listing<T>> {
    let cursor_customer = page
        .after
        .as_deref()
        .and_then(|after| RelationshipId::parse(after.split_once('.')?.0));
    let is_by_customer = cursor_customer.is_some() || api.output(HasMorePeers(BY_TIME_MAX)).await?;

    let Listing { items, next } = if is_by_customer {
        read_page_by_customer(api, listing, cursor_customer, &page).await?
    } else {
        let mut items = collect_all(api, listing).await?;
        items.sort_by_key(|dated| dated.at);
        page.select(items, |dated| dated.cursor.clone())
    };
    Ok(Listing {
        items: items.into_iter().map(|dated| dated.item).collect(),
        next,
    })
}

/// Reads a page of a listing in the order of the customers' ids. A cursor here is a customer's id,
/// a dot, and the item's own cursor. `from` is the customer in the cursor of `page`.
async fn read_page_by_customer<T: Output, L: Stepwise<Item = Dated<T>>>(
    api: &Api,
    listing: L,
    from: Option<RelationshipId>,
    page: &Page,
) -> Reply<Listing<Dated<T>>> {
    // A step begins after a customer, and the cursor's own customer may have more items.
    let mut after = from.and_then(preceding_id);
    let mut found = Vec::new();
    loop {
        let part = api
            .output(ReadPart {
                listing: listing.clone(),
                after,
            })
            .await?;
        for (customer, dated) in part.items {
            let cursor = format!("{}.{}", customer.to_full_string(), dated.cursor);
            found.push(Dated { cursor, ..dated });
        }

        let is_at_cursor = |dated: &Dated<T>| Some(&dated.cursor) == page.after.as_ref();
        if let Some(index) = found.iter().position(is_at_cursor) {
            found.drain(..=index);
        }

        after = part.next;
        if after.is_none() || found.len() > page.limit {
            return Ok(page.select(found, |dated| dated.cursor.clone()));
        }
    }
}

/// The id that sorts directly before this one.
fn preceding_id(id: RelationshipId) -> Option<RelationshipId> {
    let number = u128::from_be_bytes(*id.as_bytes()).checked_sub(1)?;
    Some(RelationshipId::from_bytes(number.to_be_bytes()))
}

/// Returns the newest entries of a company's logs with all its customers, newest first: `limit` of
/// them after the first `skip`.
pub(crate) async fn latest(api: &Api, skip: usize, limit: usize) -> Reply<Listing<EntryView>> {
    let needed = skip.saturating_add(limit);
    let mut newest = Vec::<EntryView>::new();
    let insert_sorted = |entry: EntryView| {
        let index = newest.partition_point(|known| known.at >= entry.at);
        newest.insert(index, entry);
        newest.truncate(needed);
    };
    for_each(api, stepwise::Latest(needed), insert_sorted).await?;

    Ok(Listing {
        items: newest.into_iter().skip(skip).collect(),
        next: None,
    })
}

/// Verifies a company's logs a few customers at a time, and then its stored count of records.
/// Returns the combined result.
pub(crate) async fn verify(api: &Api) -> Reply<VerifiedView> {
    let mut total = VerifiedView {
        ok: true,
        entries: 0,
        gaps: Vec::new(),
        heads: Vec::new(),
    };
    let add = |part: VerifiedView| {
        total.ok &= part.ok;
        total.entries += part.entries;
        total.gaps.extend(part.gaps);
        total.heads.extend(part.heads);
    };
    for_each(api, stepwise::Verify, add).await?;

    api.step(move |tx| verify_counts(tx, &mut total).map(|()| total))
        .await
}
