//! Routes under `/v1/gifts`, which list, accept and refuse gifts by giver and kind.

use std::collections::BTreeMap;

use allod_api::{AcceptGift, GiftJson, Items, ListGifts, RefuseGift, ShowGift, deliveries_json};
use allod_protocol::{
    model::path::Kind,
    sharing::gift::acceptance::{Decide, GetDecision, ListDecisions},
    step::command,
};

use crate::{
    index::with_index,
    server::{Api, Reply, Routes, input::parse_kind},
};

/// Records that are named as examples.
const NEWEST_SHOWN: usize = 5;

pub fn routes() -> Routes {
    routes!("gifts", [list_gifts, one_gift, accept_gift, refuse_gift])
}

/// Handles `GET /v1/gifts`. It lists, for each giver and kind of record, the person's decision and
/// the number of records that were given.
async fn list_gifts(api: Api, _: ListGifts) -> Reply<Items<GiftJson>> {
    let given = with_index(&api, |index| index.gift_counts())
        .await?
        .into_iter();
    let counts: BTreeMap<_, _> = given
        .filter_map(|(giver, kind, records)| Some(((giver, Kind::parse(&kind).ok()?), records)))
        .collect();
    let decisions = api
        .output(ListDecisions(counts.keys().cloned().collect()))
        .await?;

    let mut gifts = Vec::new();
    for decision in decisions {
        let key = (decision.giver, decision.kind.clone());
        let records = counts.get(&key).copied().unwrap_or(0);
        gifts.push(GiftJson::new(decision, records));
    }
    Ok(Items::single_page(gifts))
}

/// Handles `GET /v1/gifts/{name}`. It returns the person's decision on one giver's gifts of one
/// kind, with the paths of the newest few.
async fn one_gift(api: Api, ShowGift { name: peer, kind }: ShowGift) -> Reply<GiftJson> {
    let decision = api
        .output(GetDecision {
            peer,
            kind: parse_kind(&kind)?,
        })
        .await?;

    let giver = decision.giver;
    let mut newest = with_index(&api, move |index| index.gift_paths(giver, &kind)).await?;
    let gift = GiftJson::new(decision, newest.len() as u64);
    newest.truncate(NEWEST_SHOWN);
    Ok(GiftJson { newest, ..gift })
}

/// Handles `POST /v1/gifts/{name}/accept`.
async fn accept_gift(api: Api, AcceptGift { name: peer, kind }: AcceptGift) -> Reply<GiftJson> {
    let kind = parse_kind(&kind)?;
    decide(
        &api,
        Decide {
            peer,
            kind,
            accepts: true,
        },
    )
    .await
}

/// Handles `POST /v1/gifts/{name}/refuse`.
async fn refuse_gift(api: Api, RefuseGift { name: peer, kind }: RefuseGift) -> Reply<GiftJson> {
    let kind = parse_kind(&kind)?;
    decide(
        &api,
        Decide {
            peer,
            kind,
            accepts: false,
        },
    )
    .await
}

/// Accepts or refuses all gifts of one kind from one giver. Refused gifts are given back even if
/// the caller disconnects.
async fn decide(api: &Api, command: Decide) -> Reply<GiftJson> {
    api.run_to_completion(|api| decide_and_give_back(api, command))
        .await
}

/// Stores the decision on a giver's gifts of one kind, and ends the active grants that a refusal
/// makes unwanted. The result's `deliveries` is the delivery status of the last of these endings.
async fn decide_and_give_back(api: Api, command: Decide) -> Reply<GiftJson> {
    let (decision, unwanted_grants) = api.output(command).await?;

    let giver = decision.giver;
    let kind = decision.kind.to_string();
    let records = with_index(&api, move |index| index.gift_paths(giver, &kind)).await?;
    let mut gift = GiftJson::new(decision, records.len() as u64);

    for grant in unwanted_grants {
        let (_, deliveries) = api
            .run(command::GiveBack {
                grant: grant.into(),
            })
            .await?;
        gift.deliveries = deliveries_json(deliveries);
    }
    Ok(gift)
}
