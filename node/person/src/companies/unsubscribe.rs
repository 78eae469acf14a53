//! Unsubscribes from a company's newsletters by RFC 8058, and detects when advertising continues.

use std::{collections::BTreeMap, time::Duration};

use allod_api::{
    Items, ListUnsubscribed, MailingListJson, RightWord, Time, Unsubscribe, UnsubscribeJson,
    UnsubscribeState, UnsubscribedJson,
};
use allod_app::server::{
    Api, Reply,
    rows::{SingletonRow, short_digest},
};
use allod_core::{computer::web::post_one_click, failure::NodeRefusal, http_client::WebError};
use allod_formats::{import::mail::Sender, time_text::parse_rfc3339};
use allod_messages::imports::unsubscribe_site;
use allod_protocol::model::{codec::Coded, time::Timestamp};
use serde::{Deserialize, Serialize};

use super::{
    register::{Entry, Register, Sources},
    stored_record::StoredRecord,
};

/// How long a company's site may take to answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(20);
/// Mail that was on its way is not held against a company. Gmail and Yahoo give senders two days.
const GRACE: Duration = Duration::from_secs(2 * 86_400);
/// How many senders are remembered. The oldest makes room.
const SENDERS_MAX: usize = 5_000;

/// When the person last unsubscribed from each sender's newsletters, by the fingerprint of the
/// sender.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Unsubscribed(BTreeMap<u64, Timestamp>);

impl Coded for Unsubscribed {}

impl SingletonRow for Unsubscribed {
    const NAME: &'static str = "unsubscribed";
}

impl Unsubscribed {
    fn add(&mut self, sender: u64, at: Timestamp) {
        self.0.insert(sender, at);
        if self.0.len() > SENDERS_MAX
            && let Some((&oldest, _)) = self.0.iter().min_by_key(|(_, at)| **at)
        {
            self.0.remove(&oldest);
        }
    }
}

pub async fn companies_unsubscribe(api: Api, request: Unsubscribe) -> Reply<UnsubscribeJson> {
    let entry = Register::find(&api, &request.who).await?;
    let mut offers: Vec<_> = entry
        .senders
        .iter()
        .filter_map(|one| Some((one, unsubscribe_site(one)?)))
        .collect();
    let is_agreed = |list: &MailingListJson| !request.dry_run && request.hosts.contains(&list.host);
    let mut state = if offers.is_empty() {
        UnsubscribeState::NotOffered
    } else {
        UnsubscribeState::Offered
    };

    if offers.iter().any(|(_, list)| is_agreed(list)) {
        offers.retain(|(_, list)| is_agreed(list));
        let mut outcome = Ok(());
        for (sender, list) in &offers {
            outcome = outcome.and(leave(&api, &entry, sender, &list.host).await);
        }
        outcome?;
        state = UnsubscribeState::Unsubscribed;
    }

    let lists = offers.into_iter().map(|(_, list)| list).collect();
    Ok(UnsubscribeJson {
        id: entry.id(),
        company: entry.name.clone(),
        state,
        lists,
    })
}

async fn leave(api: &Api, entry: &Entry, sender: &Sender, host: &str) -> Reply<()> {
    let refusal = |error: WebError| NodeRefusal::NotUnsubscribed {
        name: entry.handle(),
        host: host.to_owned(),
        fault: error.as_str().to_owned(),
    };
    post_one_click(&sender.unsubscribe, ANSWER_WITHIN)
        .await
        .map_err(refusal)?;
    let sender = short_digest(sender.sender.as_bytes());
    let now = api.now();
    api.change_row(move |row: &mut Unsubscribed| row.add(sender, now))
        .await
        .map(drop)
}

pub async fn companies_unsubscribed(
    api: Api,
    _: ListUnsubscribed,
) -> Reply<Items<UnsubscribedJson>> {
    let Unsubscribed(left) = api.load_row().await?;
    let mut all = Vec::new();
    if left.is_empty() {
        return Ok(Items::single_page(all));
    }

    let mut objections = StoredRecord::all(&api, "request").await?;
    objections.retain(|letter| {
        letter
            .text("right")
            .is_some_and(|right| right == RightWord::Object.word())
    });
    let objected_to = Vec::from_iter(objections.iter().map(StoredRecord::addressee));
    for entry in Sources::without_peers(&api).await?.join().listed() {
        for sender in &entry.senders {
            let Some(at) = left.get(&short_digest(sender.sender.as_bytes())) else {
                continue;
            };

            let is_late = |ad: &Timestamp| ad.since(*at) > GRACE;
            all.push(UnsubscribedJson {
                company: entry.name.clone(),
                id: entry.id(),
                sender: sender.sender.clone(),
                at: Time(*at),
                goes_on: parse_rfc3339(&sender.last_ad).filter(is_late).map(Time),
                objected: entry.ids().any(|id| objected_to.contains(&id)),
            });
        }
    }
    Ok(Items::single_page(all))
}
