//! The route for what customers did last, and for what waits for the company.

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, DueRequestJson, HeldPurgesJson, ShowCustomerNews, Time,
    to_texts,
};
use allod_handlers::{
    index::contacts::Wait,
    server::{Api, Reply, Routes},
};
use allod_protocol::{
    back_office::{feed::RecentActivity, systems::System},
    exchanges::rights::RequestId,
    model::{
        id::{AskId, RelationshipId},
        time::Timestamp,
    },
    operations::roster::{self, List, Position, Totals},
    sharing::purges::ListPendingPurges,
    step::{
        task::Task,
        tx::{StepError, Tx},
    },
};

use super::roster::{Names, catch_up};

/// The most rights requests, asks and doubted customers that the news names, of each.
const NAMED_MAX: usize = 3;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [customer_news])
}

/// The counts, and the first of the cases that wait for the company.
struct Waiting {
    totals: Totals,
    requests: Vec<(Timestamp, RequestId, RelationshipId)>,
    asks: Vec<AskId>,
    doubted: Vec<Position>,
    purges: Option<HeldPurgesJson>,
}

impl Waiting {
    fn load(tx: &mut Tx<'_>) -> Result<Self, StepError> {
        Ok(Self {
            totals: Totals::load(tx)?,
            requests: roster::load_due_requests(tx, NAMED_MAX)?,
            asks: roster::load_asks(tx, NAMED_MAX)?,
            doubted: roster::scan(tx, List::DOUBTED, None, NAMED_MAX)?,
            purges: find_held_purges(tx)?,
        })
    }
}

async fn customer_news(api: Api, request: ShowCustomerNews) -> Reply<CustomerNewsJson> {
    let is_complete = catch_up(&api, Wait::from_so_far(request.so_far)).await?;
    let activities = api.output(RecentActivity).await?;
    let waiting = api.step(Waiting::load).await?;

    let actors = activities.iter().map(|activity| activity.person);
    let requesters = waiting.requests.iter().map(|(_, _, person)| *person);
    let names = Names::load(&api, actors.chain(requesters).collect()).await?;
    let deeds = activities.iter().map(|activity| CustomerDeedJson {
        who: names.name_of(activity.person),
        did: activity.into(),
    });
    let requests = waiting.requests.iter();
    let due = requests.map(|(due, request, person)| DueRequestJson {
        request: request.to_full_string(),
        who: names.name_of(*person),
        due: Time(*due),
    });

    let count = |list| waiting.totals.count(list);
    let unnamed = |list| count(list).saturating_sub(NAMED_MAX);
    let doubted = waiting.doubted.iter().map(|it| it.person.to_full_string());
    Ok(CustomerNewsJson {
        partial: !is_complete,
        connected: count(List::CONNECTED),
        lending: count(List::LENDING),
        deeds: deeds.collect(),
        requests: count(List::REQUESTS).max(waiting.requests.len()),
        due: due.collect(),
        proposing: count(List::PROPOSING),
        asks: to_texts(&waiting.asks),
        doubted: doubted.collect(),
        others: unnamed(List::ASKS) + unnamed(List::DOUBTED),
        purges: waiting.purges,
    })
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
