//! The gateway's calls that list people, read the feed and confirm it.

use allod_api::{
    ChangedPersonJson, FeedConfirmedJson, FeedJson, GatewayDone, GatewayListPeople,
    GatewayReadFeed, Items, ListedPersonJson, PersonState,
};
use allod_handlers::server::{Api, Parameters, Reply, bad_parameter, parse_page};
use allod_protocol::{
    back_office::{
        feed::{ListPeople, ReadFeed, cursor_text},
        systems::ConfirmProgress,
    },
    model::{id::RelationshipId, refusal::Refusal},
};
use allod_runtime::system::wait_for_flag;
use allod_shop_engine::api_keys::UseKey;
use tokio::time::{Instant, sleep_until};

use super::caller::Caller;
use crate::feed_query::FeedQuery;

/// Lists the customers in the order of their ids, or those with one customer number.
pub async fn list_people(
    api: Api,
    query: Parameters,
    request: GatewayListPeople,
) -> Reply<Items<ListedPersonJson>> {
    // `request` treats an empty number as none, but a caller whose variable is empty by mistake
    // must not get everybody.
    let customer = query.parse("customer", "a text")?;
    let page = parse_page(request.limit, request.after)?;
    let parse_cursor = |id: &str| {
        RelationshipId::parse(id)
            .ok_or_else(|| bad_parameter("after", "is not the `next` of a page"))
    };
    let after = page.after.as_deref().map(parse_cursor).transpose()?;

    let mut people = api
        .output(ListPeople {
            customer,
            after,
            limit: page.limit + 1,
        })
        .await?;
    let next = (people.len() > page.limit).then(|| {
        let (last_id, ..) = &people[page.limit - 1];
        last_id.to_full_string()
    });
    people.truncate(page.limit);

    let items = people
        .into_iter()
        .map(|(id, customer, state, is_paused)| ListedPersonJson {
            person: id.to_full_string(),
            customer,
            state: PersonState::new(state, is_paused),
        });
    Ok(Items {
        items: items.collect(),
        next,
    })
}

/// Lists the customers who changed after a cursor. If there are none, it waits for as long as the
/// caller asks.
pub async fn read_feed(api: Api, caller: Caller, request: GatewayReadFeed) -> Reply<FeedJson> {
    let FeedQuery { after, limit, wait } = FeedQuery::parse(request)?;
    let shard = api.shard().unwrap_or(0);
    let position = after.map(|text| cursor_text::parse(shard, &text));
    let (after, is_foreign) = match position.transpose()? {
        Some(own) => (own, own.is_none()),
        None => (None, false),
    };

    let mut feed_changes = api.event_buffer().changes.subscribe_feed();
    let deadline = Instant::now() + wait;
    loop {
        let page = api.output(ReadFeed { after, limit }).await?;
        let restarted = page.is_restarted || is_foreign;
        let is_empty = page.people.is_empty() && !restarted;
        let has_moved = is_empty
            && tokio::select! {
                biased;
                () = sleep_until(deadline) => false,
                () = wait_for_flag(api.stopping()) => false,
                changed = feed_changes.changed() => changed.is_ok(),
            };

        if !has_moved {
            let items = page
                .people
                .into_iter()
                .map(|(id, customer)| ChangedPersonJson {
                    person: id.to_full_string(),
                    customer,
                });
            let cursor = cursor_text::format(shard, page.cursor);
            return Ok(FeedJson {
                items: items.collect(),
                cursor,
                restarted,
                missing: Vec::new(),
            });
        }

        // The key may have expired or been removed while the call waited.
        api.run(UseKey(caller.hash)).await?;
    }
}

/// Confirms that the caller's system has processed the feed up to a cursor.
pub async fn done(api: Api, caller: Caller, request: GatewayDone) -> Reply<FeedConfirmedJson> {
    let system = caller.require_system()?;
    let shard = api.shard().unwrap_or(0);
    let cursor = cursor_text::parse(shard, &request.cursor)?.ok_or(Refusal::OldCursor {})?;

    api.run(ConfirmProgress {
        system: system.clone(),
        cursor,
        except: Vec::new(),
    })
    .await?;
    Ok(FeedConfirmedJson {
        system,
        missing: Vec::new(),
    })
}
