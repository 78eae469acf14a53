//! Unsubscribes from a company's newsletters by RFC 8058, and detects when advertising continues.

use std::{collections::BTreeMap, time::Duration};

use allod_api::{
    Items, ListUnsubscribed, MailingListJson, RightWord, Sender, Time, Unsubscribe,
    UnsubscribeJson, UnsubscribeState, UnsubscribedJson,
};
use allod_handlers::server::{
    Api, Reply,
    rows::{SingletonRow, short_digest},
};
use allod_household_wording::senders::unsubscribe_site;
use allod_protocol::model::{codec::Coded, time::Timestamp};
use allod_runtime::{
    computer::web::post_one_click,
    failed_path::FailedPath,
    failure::{Failure, NodeRefusal},
    http_client::WebError,
};
use allod_text::time_text::parse_rfc3339;
use serde::{Deserialize, Serialize};

use super::{
    register::{CompanyEntry, Register, RegisterSources},
    stored_record::StoredRecord,
};

/// How long a company's site may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(20);
/// Mail that was on its way is not held against a company. Gmail and Yahoo give senders two days.
const GRACE: Duration = Duration::from_hours(48);
/// How many senders are remembered. Beyond that, the oldest is dropped.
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

/// Lists a company's newsletters that offer to unsubscribe with one click, and unsubscribes from
/// those whose hosts the request confirms.
pub async fn companies_unsubscribe(api: Api, request: Unsubscribe) -> Reply<UnsubscribeJson> {
    let entry = Register::find_entry(&api, &request.who).await?;
    let mut newsletters: Vec<_> = entry
        .senders
        .iter()
        .filter_map(|sender| Some((sender, unsubscribe_site(sender)?)))
        .collect();
    let is_confirmed =
        |list: &MailingListJson| !request.dry_run && request.hosts.contains(&list.host);

    let state = if newsletters.is_empty() {
        UnsubscribeState::NotOffered
    } else if !newsletters.iter().any(|(_, list)| is_confirmed(list)) {
        UnsubscribeState::Offered
    } else {
        newsletters.retain(|(_, list)| is_confirmed(list));

        // Every site is tried, and then the first failure is reported.
        let mut outcome = Ok(());
        for (sender, list) in &newsletters {
            outcome = outcome.and(unsubscribe_from(&api, &entry, sender, &list.host).await);
        }
        outcome?;
        UnsubscribeState::Unsubscribed
    };

    Ok(UnsubscribeJson {
        id: entry.id(),
        company: entry.name.clone(),
        state,
        lists: newsletters.into_iter().map(|(_, list)| list).collect(),
    })
}

/// Posts the one-click request to a sender's site, and records when that succeeded.
async fn unsubscribe_from(
    api: &Api,
    entry: &CompanyEntry,
    sender: &Sender,
    host: &str,
) -> Reply<()> {
    let refusal = |error: WebError| match FailedPath::to_site(&sender.unsubscribe) {
        Some(path) if path.is_on_our_side() => Failure::from(path),
        _ => Failure::from(NodeRefusal::NotUnsubscribed {
            name: entry.handle(),
            host: host.to_owned(),
            fault: error.as_str().to_owned(),
        }),
    };
    post_one_click(&sender.unsubscribe, ANSWER_TIMEOUT)
        .await
        .map_err(refusal)?;

    let fingerprint = short_digest(sender.sender.as_bytes());
    let now = api.now();
    api.change_row(move |row: &mut Unsubscribed| row.add(fingerprint, now))
        .await?;
    Ok(())
}

/// Lists the senders from which the person unsubscribed, and whether their advertising continues.
pub async fn companies_unsubscribed(
    api: Api,
    _: ListUnsubscribed,
) -> Reply<Items<UnsubscribedJson>> {
    let Unsubscribed(unsubscribed_at) = api.load_row().await?;
    let mut items = Vec::new();
    if unsubscribed_at.is_empty() {
        return Ok(Items::single_page(items));
    }

    let objected_to = load_objection_addressees(&api).await?;
    let register = RegisterSources::load_without_peers(&api).await?.register();
    for entry in register.listed() {
        for sender in &entry.senders {
            let Some(&at) = unsubscribed_at.get(&short_digest(sender.sender.as_bytes())) else {
                continue;
            };

            let late_ad = parse_rfc3339(&sender.last_ad).filter(|ad| ad.since(at) > GRACE);
            items.push(UnsubscribedJson {
                company: entry.name.clone(),
                id: entry.id(),
                sender: sender.sender.clone(),
                at: Time(at),
                goes_on: late_ad.map(Time),
                objected: entry.ids().any(|id| objected_to.contains(&id)),
            });
        }
    }
    Ok(Items::single_page(items))
}

/// Loads the ids of the companies to which the person wrote an objection.
async fn load_objection_addressees(api: &Api) -> Reply<Vec<String>> {
    let letters = StoredRecord::load_all(api, "request").await?;
    let objections = letters.iter().filter(|letter| {
        letter
            .text("right")
            .is_some_and(|right| right == RightWord::Object.word())
    });
    Ok(objections.map(StoredRecord::addressee_id).collect())
}
