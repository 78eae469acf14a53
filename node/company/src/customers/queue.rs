//! The routes of the queue at a company's counter.

use allod_api::{CustomerDeedJson, DoneJson, MarkServed, QueueJson, ShowQueue};
use allod_app::{
    server::{Api, Reply, Routes, bad_parameter},
    shards::OtherShards,
};
use allod_protocol::{
    back_office::queue::{ListScans, Serve},
    model::id::RelationshipId,
};
use futures::future::join;

use super::{merge::mark_shared_numbers, roster};

/// The most scans that are listed at once. Older ones follow as these are served.
const LISTED_MAX: usize = 500;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [show_queue, mark_served])
}

async fn show_queue(api: Api, others: OtherShards, _: ShowQueue) -> Reply<QueueJson> {
    let (own, remote) = join(local_queue(&api), others.forward_request::<QueueJson>()).await;
    let mut queue = own?;
    for (_, part) in remote {
        queue.scans.extend(part.scans);
        queue.is_cut |= part.is_cut;
    }

    queue.scans.sort_by_key(|scan| scan.did.at);
    mark_shared_numbers(queue.scans.iter_mut().map(|scan| &mut scan.who));
    Ok(queue)
}

async fn local_queue(api: &Api) -> Reply<QueueJson> {
    let limit = LISTED_MAX + 1;
    let mut waiting = api.output(ListScans { limit }).await?;
    let is_cut = waiting.len() > LISTED_MAX;
    waiting.truncate(LISTED_MAX);

    let people = waiting.iter().map(|scan| scan.person).collect();
    let roster = roster::lock_including(api, people).await?;
    let scans = waiting.iter().rev().map(|scan| CustomerDeedJson {
        who: roster.name_of(scan.person),
        did: scan.into(),
    });
    Ok(QueueJson {
        scans: scans.collect(),
        is_cut,
    })
}

async fn mark_served(api: Api, others: OtherShards, request: MarkServed) -> Reply<DoneJson> {
    let parse = |id: String| {
        RelationshipId::parse(&id).ok_or_else(|| bad_parameter("person", "must be a whole `c-` id"))
    };
    let person = request.person.map(parse).transpose()?;
    let until = request.until.0;

    let own = async {
        let mut next = Some(Serve::new(person, until));
        while let Some(task) = next {
            next = api.output(task).await?;
        }
        Reply::Ok(())
    };
    let (own, _) = join(own, others.forward_request::<DoneJson>()).await;
    own?;
    Ok(DoneJson::done())
}
