//! The routes behind the screen of one peer: what goes on with it, and the values that a customer
//! lends.

use std::cmp::Reverse;

use allod_api::{
    ChosenOfferJson, DealingsJson, ListAgeChecks, PassOn, ReadLent, ReadLentJson, ReadValueJson,
    ShowDealings, Time, to_texts,
};
use allod_formats::{json, offer};
use allod_protocol::{
    exchanges::offers::{self, OwnView},
    model::purpose::Purpose,
    operations::{checks::ChecksWith, dealings::DealingsWith},
    step::command::{self, Mode, Page, Usage},
};

use crate::server::{Api, Reply, Routes, input::read_purpose};

/// A customer's choices are looked for among the standing offers, and so many of the newest others.
const OFFERS_READ: usize = 200;

pub fn routes() -> Routes {
    routes!(
        "peers",
        [
            dealings,
            read_lent,
            pass_on,
            age_checks = |ListAgeChecks { name }| Ok(ChecksWith(name))
        ]
    )
}

async fn dealings(api: Api, ShowDealings { name }: ShowDealings) -> Reply<DealingsJson> {
    let dealings = api.output(DealingsWith(name.clone())).await?.into();
    let chosen = if api.is_company() {
        chosen_offers(&api, name).await?
    } else {
        Vec::new()
    };
    Ok(DealingsJson { chosen, ..dealings })
}

async fn chosen_offers(api: &Api, name: String) -> Reply<Vec<ChosenOfferJson>> {
    let person = api.output(command::Peer { name }).await?.id;
    let mut newest = api
        .output(offers::List(Page {
            limit: OFFERS_READ,
            after: None,
        }))
        .await?;
    if newest.next.is_some() {
        newest
            .items
            .retain(|view| view.wish.is_some() || view.ended.is_some());
        newest.items.extend(api.output(offers::Standing).await?);
    }

    let theirs = |view: OwnView| {
        let at = Time(view.chosen_by.iter().find(|by| by.person == person)?.at);
        Some(ChosenOfferJson {
            offer: view.id.long(),
            file: offer::write(&view.offer),
            name: view.offer.name,
            at,
        })
    };
    let mut chosen = Vec::from_iter(newest.items.into_iter().filter_map(theirs));
    chosen.sort_by_key(|one| Reverse(one.at));
    Ok(chosen)
}

async fn read_lent(api: Api, request: ReadLent) -> Reply<ReadLentJson> {
    let purposes = Some(vec![read_purpose(&request.purpose)?]);
    let usage = Usage::Counted {
        reason: request.reason,
    };
    lent_values(&api, request.name, purposes, usage).await
}

async fn pass_on(
    api: Api,
    PassOn {
        name,
        to,
        purpose,
        reason,
    }: PassOn,
) -> Reply<ReadLentJson> {
    let purposes = purpose
        .as_deref()
        .map(read_purpose)
        .transpose()?
        .map(|purpose| vec![purpose]);
    lent_values(&api, name, purposes, Usage::Passed { to, reason }).await
}

async fn lent_values(
    api: &Api,
    name: String,
    purposes: Option<Vec<Purpose>>,
    usage: Usage,
) -> Reply<ReadLentJson> {
    let people = vec![api.output(command::Peer { name }).await?.id];
    let read = api
        .output(command::ReadPeople {
            people,
            purposes,
            usage,
        })
        .await?;
    let is_cut = read.iter().any(|person| person.is_cut);
    let mut answer = ReadLentJson {
        values: Vec::new(),
        live: Vec::new(),
        is_cut,
    };

    for loan in read.into_iter().flat_map(|person| person.loans) {
        if loan.mode == Mode::Reference {
            answer.live.extend(to_texts(loan.selectors));
        }
        for (record, fields) in loan.records {
            answer
                .values
                .extend(fields.into_iter().map(|(name, value)| ReadValueJson {
                    path: record.field(name).to_string(),
                    r#type: value.kind_of().into(),
                    value: json::to_json(&value),
                    as_of: loan.as_of.and_then(Time::unless_never),
                }));
        }
    }
    Ok(answer)
}
