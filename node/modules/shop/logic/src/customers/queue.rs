//! The routes of the queue at a company's counter.

use allod_api::{CustomerDeedJson, DoneJson, MarkServed, QueueJson, ShowQueue};
use allod_handlers::server::{Api, Reply, Routes, bad_parameter};
use allod_protocol::{
    back_office::queue::{ListScans, Serve},
    model::id::RelationshipId,
};

use super::roster::Names;

/// The most scans that are listed at once. Older ones follow as these are served.
const LISTED_MAX: usize = 500;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [show_queue, mark_served])
}

async fn show_queue(api: Api, _: ShowQueue) -> Reply<QueueJson> {
    let limit = LISTED_MAX + 1;
    let mut waiting = api.output(ListScans { limit }).await?;
    let is_cut = waiting.len() > LISTED_MAX;
    waiting.truncate(LISTED_MAX);

    let people = waiting.iter().map(|scan| scan.person).collect();
    let names = Names::load(&api, people).await?;
    waiting.reverse();
    waiting.sort_by_key(|scan| scan.at);
    let scans = waiting.iter().map(|scan| CustomerDeedJson {
        who: names.name_of(scan.person),
        did: scan.into(),
    });
    Ok(QueueJson {
        scans: scans.collect(),
        is_cut,
    })
}

async fn mark_served(api: Api, request: MarkServed) -> Reply<DoneJson> {
    let parse = |id: String| {
        RelationshipId::parse(&id).ok_or_else(|| bad_parameter("person", "must be a whole `c-` id"))
    };
    let person = request.person.map(parse).transpose()?;
    let until = request.until.0;

    let mut next = Some(Serve::new(person, until));
    while let Some(task) = next {
        next = api.output(task).await?;
    }
    Ok(DoneJson::done())
}
