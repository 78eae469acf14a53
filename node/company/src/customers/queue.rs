//! The queue at a company's counter: the customers who have scanned, and are not served yet.
//!
//! It is made from the recent activity, so only the marks of served scans are stored. A mark names
//! one scan exactly, so that no change of the clock hides a later one.

use allod_api::{CustomerDeedJson, DoneJson, MarkServed, QueueJson, ShowQueue};
use allod_app::{
    server::{Api, Reply, Routes, bad_parameter, rows::SingletonRow},
    shards::OtherShards,
};
use allod_protocol::{
    back_office::feed::{Activity, ActivityKind, RecentActivity},
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
};
use futures::future::join;
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::{
    merge::{ACTIVITIES_MAX, mark_shared_numbers},
    roster,
};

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
    let recent = api.output(RecentActivity).await?;
    let served: ServedScans = api.load_row().await?;
    let waiting = served.waiting(&recent);

    let people = waiting.iter().map(|scan| scan.person).collect();
    let roster = roster::lock_including(api, people).await?;
    let scans = waiting.iter().rev().map(|scan| CustomerDeedJson {
        who: roster.name_of(scan.person),
        did: (*scan).into(),
    });
    Ok(QueueJson {
        scans: scans.collect(),
        is_cut: served.may_lack_scans(&recent),
    })
}

async fn mark_served(api: Api, others: OtherShards, request: MarkServed) -> Reply<DoneJson> {
    let parse = |id: String| {
        RelationshipId::parse(&id).ok_or_else(|| bad_parameter("person", "must be a whole `c-` id"))
    };
    let person = request.person.map(parse).transpose()?;
    let until = request.until.0;

    let recent = api.output(RecentActivity).await?;
    let own = api.change_row(move |served: &mut ServedScans| served.mark(&recent, person, until));
    let (own, _) = join(own, others.forward_request::<DoneJson>()).await;
    own?;
    Ok(DoneJson::done())
}

/// The served scans, each as its customer and its arrival, in the order in which they were marked.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct ServedScans(Vec<(RelationshipId, Timestamp)>);

impl Coded for ServedScans {}

impl SingletonRow for ServedScans {
    const NAME: &'static str = "counter.served";
}

impl ServedScans {
    /// Marks the scans that arrived by the time `until`, of one customer or of all.
    fn mark(&mut self, recent: &[Activity], person: Option<RelationshipId>, until: Timestamp) {
        // The marks of scans that have left the recent activity are not needed.
        self.0
            .retain(|mark| recent.iter().any(|it| (it.person, it.at) == *mark));

        for scan in self.waiting(recent) {
            if scan.at <= until && person.is_none_or(|person| person == scan.person) {
                self.0.push((scan.person, scan.at));
            }
        }
    }

    /// The latest scan of each customer, unless it is served. Like `recent`, it has the newest
    /// first.
    fn waiting<'a>(&self, recent: &'a [Activity]) -> Vec<&'a Activity> {
        latest_scans(recent)
            .filter(|scan| !self.contains(scan))
            .collect()
    }

    /// Whether a waiting scan may have left the recent activity, since that is full and its oldest
    /// scan still waits.
    fn may_lack_scans(&self, recent: &[Activity]) -> bool {
        let oldest = latest_scans(recent).last();
        recent.len() >= ACTIVITIES_MAX && oldest.is_some_and(|scan| !self.contains(scan))
    }

    fn contains(&self, scan: &Activity) -> bool {
        self.0.contains(&(scan.person, scan.at))
    }
}

/// The latest scan of each customer who has not disconnected since.
fn latest_scans(recent: &[Activity]) -> impl Iterator<Item = &Activity> {
    use ActivityKind::{Joined, Left, Returned};
    recent
        .iter()
        .filter(|it| matches!(it.kind, Joined | Returned | Left))
        .unique_by(|it| it.person)
        .filter(|it| it.kind != Left)
}

#[cfg(test)]
mod tests {
    use ActivityKind::{Joined, Left, Lent, Returned};

    use super::*;

    #[test]
    fn a_customer_who_has_disconnected_does_not_wait() {
        let recent = [did(1, Left, 30), did(2, Joined, 20), did(1, Joined, 10)];
        assert_eq!(waiting(&ServedScans::default(), &recent), [customer(2)]);
    }

    #[test]
    fn a_served_customer_waits_again_once_she_scans_again() {
        let mut recent = vec![did(2, Joined, 20), did(1, Lent, 11), did(1, Joined, 10)];
        let mut served = ServedScans::default();
        served.mark(&recent, Some(customer(1)), Timestamp::from_millis(20));
        assert_eq!(waiting(&served, &recent), [customer(2)]);

        recent.insert(0, did(1, Returned, 30));
        assert_eq!(waiting(&served, &recent), [customer(1), customer(2)]);
    }

    #[test]
    fn marking_all_leaves_a_scan_that_the_clerk_has_not_seen() {
        let recent = [did(3, Joined, 30), did(2, Joined, 20), did(1, Joined, 10)];
        let mut served = ServedScans::default();
        served.mark(&recent, None, Timestamp::from_millis(20));
        assert_eq!(waiting(&served, &recent), [customer(3)]);
    }

    #[test]
    fn a_flood_says_that_it_cut_the_queue_and_leaves_no_marks_behind() {
        let flood = Vec::from_iter((1..=200).rev().map(|it| did(it, Joined, it.into())));
        let mut served = ServedScans::default();
        assert!(!served.may_lack_scans(&flood[1..]));
        assert!(served.may_lack_scans(&flood));

        served.mark(&flood, None, Timestamp::from_millis(200));
        assert!(waiting(&served, &flood).is_empty() && !served.may_lack_scans(&flood));
        served.mark(&[did(201, Joined, 201)], None, Timestamp::from_millis(201));
        assert_eq!(served.0.len(), 1);
    }

    fn customer(number: u8) -> RelationshipId {
        RelationshipId::from_bytes([number; 16])
    }

    fn did(number: u8, kind: ActivityKind, at_ms: u64) -> Activity {
        Activity {
            person: customer(number),
            kind,
            selectors: Vec::new(),
            at: Timestamp::from_millis(at_ms),
            waited_since: None,
        }
    }

    fn waiting(served: &ServedScans, recent: &[Activity]) -> Vec<RelationshipId> {
        served.waiting(recent).iter().map(|it| it.person).collect()
    }
}
