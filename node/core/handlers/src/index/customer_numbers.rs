//! Links a company's records to its customers by their number, whichever of the two gets it first.
//!
//! This happens only at the moment when one of them gets the number. So a record that was unlinked
//! by hand stays so. Only an index can find the records that carry a number, so the engine queues
//! each customer who gets one. [`link_queued`] empties that queue before anybody reads one.

use allod_protocol::{
    model::{id::RelationshipId, lookup::PeerLookup, path::RecordPath},
    operations::customer_list::{FinishLinking, Label, LinkByNumber, ListNumbersToLink, Renumber},
    step::command::Command,
};
use allod_runtime::system::downcast_answer;
use futures::FutureExt;

use super::contacts::{self, Wait};
use crate::server::{Api, Reply};

/// How many records the engine links in one step, and how many customers it takes off its queue.
const LINKS_PER_STEP: usize = 250;

/// Sets or removes a customer's account or number, and links the records that carry it. Returns the
/// customer's id.
pub async fn renumber(api: &Api, peer: PeerLookup, label: Label) -> Reply<RelationshipId> {
    let id = api.output(Renumber { peer, label }).await?;
    link_queued(api).await?;
    Ok(id)
}

/// Links the records of each customer who has got a number. If this fails, or a large company's
/// contacts are still being read, the customer stays in the queue for the next call.
pub async fn link_queued(api: &Api) -> Reply<()> {
    if !api.is_company() {
        return Ok(());
    }

    // The links are no act of the employee or the program whose request happens to come next.
    let api = api.unattributed();
    api.run_to_completion(drain_queue).boxed().await
}

async fn drain_queue(api: Api) -> Reply<()> {
    loop {
        let list = ListNumbersToLink {
            limit: LINKS_PER_STEP,
        };
        let answer = api.system().run_erased(list.into_any()).await?;
        let (queued, _): (Vec<(RelationshipId, Option<String>)>, _) = downcast_answer(answer)?;
        if queued.is_empty() {
            return Ok(());
        }
        let so_far = contacts::lock(&api, Wait::ForScreen).await?.filled_so_far();
        if so_far.is_some() {
            return Ok(());
        }

        let numbers = queued.iter().filter_map(|(_, number)| number.clone());
        link_numbers(&api, numbers.collect()).await?;

        let is_last_page = queued.len() < LINKS_PER_STEP;
        api.run(FinishLinking(queued)).await?;
        if is_last_page {
            return Ok(());
        }
    }
}

/// Links each record that has no subject yet, and carries one of these customer numbers, to the
/// customer with that number.
async fn link_numbers(api: &Api, numbers: Vec<String>) -> Reply<()> {
    let wanted = numbers.clone();
    let mut found = contacts::find(api, move |index| index.unlinked_with_numbers(&wanted)).await?;
    found.retain(|it| it.number.as_ref().is_some_and(|it| numbers.contains(it)));
    link_records(api, found.into_iter().map(|it| it.record).collect()).await
}

/// Links each of these records that has no subject yet to the customer whose number it carries, if
/// exactly one customer has that number.
pub(crate) async fn link_records(api: &Api, records: Vec<RecordPath>) -> Reply<()> {
    for batch in records.chunks(LINKS_PER_STEP) {
        api.run(LinkByNumber(batch.to_vec())).await?;
    }
    Ok(())
}
