//! Puts a company's listings together from many short steps of the engine, between which customers
//! are served.
//!
//! A customer's items are from one moment, but those of two customers need not be.

use std::cmp::Reverse;

use allod_protocol::{
    model::id::RelationshipId,
    operations::view::{
        stepwise::{self, Dated, HasMorePeers, Step, Stepwise},
        verify_counts,
    },
    step::command::{EntryView, Listing, Output, Page, VerifiedView},
};

use crate::server::{Api, Reply};

/// A company with more customers lists them one after the other. The order of time takes reading
/// all for each page.
const BY_TIME_MAX: usize = 1_000;

/// Passes each item of a listing to `take`.
async fn for_each<L: Stepwise>(
    api: &Api,
    listing: L,
    mut take: impl FnMut(L::Item) + Send,
) -> Reply<()> {
    let mut after = None;
    loop {
        let part = api
            .output(Step {
                listing: listing.clone(),
                after,
            })
            .await?;
        part.items.into_iter().for_each(|(_, item)| take(item));
        after = part.next;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// All items of a listing, customer by customer.
pub(crate) async fn all<L: Stepwise>(api: &Api, listing: L) -> Reply<Vec<L::Item>> {
    let mut all = Vec::new();
    for_each(api, listing, |item| all.push(item)).await?;
    Ok(all)
}

/// A page of a listing: oldest first, or customer by customer in a large company.
pub(crate) async fn page<T: Output, L: Stepwise<Item = Dated<T>>>(
    api: &Api,
    listing: L,
    page: Page,
) -> Reply<Listing<T>> {
    let from = page
        .after
        .as_deref()
        .and_then(|after| RelationshipId::whole(after.split_once('.')?.0));
    let Listing { items, next } = if from.is_some() || api.output(HasMorePeers(BY_TIME_MAX)).await?
    {
        by_customer(api, listing, from, &page).await?
    } else {
        let mut all = all(api, listing).await?;
        all.sort_by_key(|one| one.at);
        page.of(all, |one| one.cursor.clone())
    };

    Ok(Listing {
        items: items.into_iter().map(|one| one.item).collect(),
        next,
    })
}

/// Here a cursor is the customer's id, a dot, and the item's own cursor. `from` is the customer of
/// the page's cursor.
async fn by_customer<T: Output, L: Stepwise<Item = Dated<T>>>(
    api: &Api,
    listing: L,
    from: Option<RelationshipId>,
    page: &Page,
) -> Reply<Listing<Dated<T>>> {
    let before = |id: RelationshipId| {
        u128::from_be_bytes(*id.as_bytes())
            .checked_sub(1)
            .map(u128::to_be_bytes)
    };
    let mut after = from.and_then(before).map(RelationshipId::from_bytes);
    let mut found = Vec::new();
    loop {
        let part = api
            .output(Step {
                listing: listing.clone(),
                after,
            })
            .await?;
        let named = |(id, one): (RelationshipId, Dated<T>)| {
            let cursor = format!("{}.{}", id.long(), one.cursor);
            Dated { cursor, ..one }
        };
        found.extend(part.items.into_iter().map(named));

        if let Some(place) = found
            .iter()
            .position(|one| Some(&one.cursor) == page.after.as_ref())
        {
            found.drain(..=place);
        }

        after = part.next;
        if after.is_none() || found.len() > page.limit {
            return Ok(page.of(found, |one| one.cursor.clone()));
        }
    }
}

/// The newest entries of all logs.
pub(crate) async fn latest(api: &Api, skip: usize, limit: usize) -> Reply<Listing<EntryView>> {
    let wanted = skip.saturating_add(limit);
    let mut newest = Vec::<EntryView>::new();
    let take = |entry: EntryView| {
        newest.insert(
            newest.partition_point(|known| Reverse(known.at) <= Reverse(entry.at)),
            entry,
        );
        newest.truncate(wanted);
    };
    for_each(api, stepwise::Latest(wanted), take).await?;
    Ok(Listing {
        items: newest.into_iter().skip(skip).collect(),
        next: None,
    })
}

/// Checks all logs, and the count of records.
pub(crate) async fn verify(api: &Api) -> Reply<VerifiedView> {
    let mut all = VerifiedView {
        ok: true,
        entries: 0,
        gaps: Vec::new(),
        heads: Vec::new(),
    };
    let add = |one: VerifiedView| {
        all.ok = all.ok && one.ok;
        all.entries += one.entries;
        all.gaps.extend(one.gaps);
        all.heads.extend(one.heads);
    };
    for_each(api, stepwise::Verify, add).await?;
    api.step(move |tx| verify_counts(tx, &mut all).map(|()| all))
        .await
}
