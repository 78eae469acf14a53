//! Routes under `/v1/gifts`, which list, accept and refuse gifts by giver and kind.

use std::collections::BTreeMap;

use allod_api::{AcceptGift, GiftJson, Items, ListGifts, RefuseGift, ShowGift, told};
use allod_protocol::{
    model::path::Kind,
    sharing::gift::acceptance::{Decide, Decided, Decision, Decisions},
    step::command,
};

use crate::{
    index::with_index,
    server::{Api, Reply, Routes, input::read_kind},
};

/// Records that are named as examples.
const NEWEST_SHOWN: usize = 5;

pub fn routes() -> Routes {
    routes!("gifts", [list_gifts, one_gift, accept_gift, refuse_gift])
}

async fn list_gifts(api: Api, _: ListGifts) -> Reply<Items<GiftJson>> {
    let given = with_index(&api, |index| index.gifts()).await?.into_iter();
    let counts: BTreeMap<_, _> = given
        .filter_map(|(giver, kind, records)| Some(((giver, Kind::parse(&kind).ok()?), records)))
        .collect();
    let decisions = api
        .output(Decisions(counts.keys().cloned().collect()))
        .await?;
    let json = |decision: Decision| {
        let records = counts
            .get(&(decision.giver, decision.kind.clone()))
            .copied()
            .unwrap_or(0);
        GiftJson::of(decision, records)
    };
    Ok(decisions.into_iter().map(json).collect())
}

async fn one_gift(api: Api, ShowGift { name: peer, kind }: ShowGift) -> Reply<GiftJson> {
    let decision = api
        .output(Decided {
            peer,
            kind: read_kind(&kind)?,
        })
        .await?;
    let giver = decision.giver;
    let mut newest = with_index(&api, move |index| index.given(giver, &kind)).await?;
    let gift = GiftJson::of(decision, newest.len() as u64);
    newest.truncate(NEWEST_SHOWN);
    Ok(GiftJson { newest, ..gift })
}

async fn accept_gift(api: Api, AcceptGift { name: peer, kind }: AcceptGift) -> Reply<GiftJson> {
    decide(
        &api,
        Decide {
            peer,
            kind: read_kind(&kind)?,
            accepts: true,
        },
    )
    .await
}

async fn refuse_gift(api: Api, RefuseGift { name: peer, kind }: RefuseGift) -> Reply<GiftJson> {
    decide(
        &api,
        Decide {
            peer,
            kind: read_kind(&kind)?,
            accepts: false,
        },
    )
    .await
}

async fn decide(api: &Api, decide: Decide) -> Reply<GiftJson> {
    // Unwanted gifts must be given back even if the caller disconnects.
    let decided = api.to_its_end(|api| async move {
        let (decision, unwanted) = api.output(decide).await?;
        let giver = decision.giver;
        let kind = decision.kind.to_string();
        let records = with_index(&api, move |index| index.given(giver, &kind)).await?;
        let mut gift = GiftJson::of(decision, records.len() as u64);
        for grant in unwanted {
            let (_, peers) = api
                .run(command::GiveBack {
                    grant: grant.long(),
                })
                .await?;
            gift.told = told(peers);
        }
        Ok(gift)
    });
    decided.await
}
