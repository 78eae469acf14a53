//! The routes behind the screen of one peer: what goes on with it, and the values that a customer
//! lends.

use allod_api::{
    DealingsJson, ListAgeChecks, PassOn, ReadLent, ReadLentJson, ReadValueJson, ShowDealings, Time,
    to_texts,
};
use allod_protocol::{
    model::{id::RelationshipId, path::Selector, purpose::Purpose, time::Timestamp},
    operations::{checks::ListChecks, peer_overview::ReadPeerOverview},
    step::command::{self, Mode, Usage},
};
use allod_text::{json, time_text};
use jiff::tz::TimeZone;

use crate::{
    index::customer_numbers::link_queued,
    server::{
        Api, Reply, Routes,
        input::{parse_purpose, require_purpose},
    },
};

pub fn routes() -> Routes {
    routes!(
        "peers",
        [
            dealings,
            read_lent,
            pass_on,
            age_checks = |ListAgeChecks { name }| Ok(ListChecks(name.into()))
        ]
    )
}

/// Handles `GET /v1/peers/{name}/dealings`, which returns the asks, requests, terms and records of
/// one peer, and what the modules know of it.
async fn dealings(api: Api, ShowDealings { name }: ShowDealings) -> Reply<DealingsJson> {
    // A customer who has just paired is shown with their records, unless those can't be linked now.
    let _ = link_queued(&api).await;

    let mut dealings = api.output(ReadPeerOverview(name.clone())).await?.into();
    for describe in api.hooks(|logic| logic.describe_dealings) {
        describe(&api, name.clone(), &mut dealings).await?;
    }
    Ok(dealings)
}

/// Handles `POST /v1/peers/{name}/read`, by which a company reads all that a customer lends for one
/// purpose. It counts as one use of each field.
async fn read_lent(api: Api, request: ReadLent) -> Reply<ReadLentJson> {
    let purposes = Some(vec![require_purpose(&request.purpose)?]);
    let reason = request.reason;
    let usage = if request.shown {
        shown_today(&api, reason, None)
    } else {
        Usage::Counted { reason }
    };
    let name = request.name.into();
    let person = api.output(command::Peer { name }).await?.id;
    read_lent_values(&api, person, purposes, request.grant, usage).await
}

/// The use of values that a screen shows, on the current day of this computer's time zone. With
/// `only`, no other selector is read.
#[must_use]
pub fn shown_today(api: &Api, reason: String, only: Option<Vec<Selector>>) -> Usage {
    let now = api.now();
    let day = start_of_local_day(now).unwrap_or(now);
    Usage::Shown { day, reason, only }
}

fn start_of_local_day(time: Timestamp) -> Option<Timestamp> {
    let local = time_text::to_jiff(time)?.to_zoned_datetime(TimeZone::system());
    time_text::from_jiff(local.start_of_day().ok()?.timestamp())
}

/// Handles `POST /v1/peers/{name}/passed`, by which a company reads the lent values that the
/// recipient `to` may get. The customer is notified that they were handed over.
async fn pass_on(api: Api, request: PassOn) -> Reply<ReadLentJson> {
    let purpose = request.purpose.as_deref().map(parse_purpose).transpose()?;
    let purposes = purpose.map(|purpose| vec![purpose]);
    let usage = Usage::Passed {
        to: request.to,
        reason: request.reason,
    };
    let name = request.name.into();
    let person = api.output(command::Peer { name }).await?.id;
    read_lent_values(&api, person, purposes, request.grant, usage).await
}

/// Reads what the customer `name` lends for these purposes, or for any if there are none. With
/// a `grant`, it reads that loan. `usage` is the kind of use that is reported to the customer. In
/// the result, `live` lists the selectors that are lent by reference, and `is_cut` says that some
/// values were left out.
pub async fn read_lent_values(
    api: &Api,
    person: RelationshipId,
    purposes: Option<Vec<Purpose>>,
    grant: Option<String>,
    usage: Usage,
) -> Reply<ReadLentJson> {
    let read = api
        .output(command::ReadPerson {
            person,
            purposes,
            grant,
            usage,
        })
        .await?;
    let mut answer = ReadLentJson {
        values: Vec::new(),
        live: Vec::new(),
        is_cut: read.is_truncated,
    };

    for loan in read.grants {
        if loan.mode == Mode::Reference {
            answer.live.extend(to_texts(loan.selectors));
        }
        for (record, fields) in loan.records {
            for (name, value) in fields {
                answer.values.push(ReadValueJson {
                    path: record.field(name).to_string(),
                    r#type: value.value_type().into(),
                    value: json::to_json(&value),
                    as_of: loan.as_of.and_then(Time::unless_never),
                    grant: Some(loan.grant.clone()),
                });
            }
        }
    }
    Ok(answer)
}
