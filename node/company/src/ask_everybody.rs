//! Routes under `/v1/ask-everybody`, with which a company asks all its customers at once.

use allod_api::{AskEverybody, PlannedAskJson, RoundJson, RoundState, ShowAskRound};
use allod_app::{
    pairing::routes::parse_planned_ask,
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_protocol::{
    model::refusal::Refusal,
    sharing::ask_everybody::{BeginRound, CountPage, LastRound, Tally},
    step::command::PairingAsk,
};

pub fn routes() -> Routes {
    routes!("asks", [ask_everybody, asked_everybody])
}

async fn ask_everybody(api: Api, others: OtherShards, request: AskEverybody) -> Reply<RoundJson> {
    let last = others
        .call_each(|_| (!request.dry_run).then(ShowAskRound::new))
        .await;
    if let Some((_, running)) = last
        .iter()
        .find(|(_, round)| round.state == RoundState::Running)
    {
        return Err(Refusal::StillAskingEverybody {
            count: running.asked,
        }
        .into());
    }

    // This shard goes first, so that no other begins what it refuses.
    let mut rounds = vec![(others.own_shard(), own_round(&api, request).await?)];
    rounds.extend(others.forward_request().await);
    Ok(RoundJson::merge_shards(rounds))
}

async fn own_round(api: &Api, request: AskEverybody) -> Reply<RoundJson> {
    let AskEverybody {
        selectors,
        optional,
        purpose,
        reason,
        benefit,
        until,
        mode,
        terms,
        dry_run,
    } = request;

    let planned = PlannedAskJson {
        selectors,
        optional,
        purpose,
        reason,
        benefit,
        until,
        mode,
        terms,
        lasts_s: None,
    };
    let question = *parse_planned_ask(planned)?;
    if !dry_run {
        return Ok(api.output(BeginRound(question)).await?.into());
    }

    let mut page = CountPage {
        question,
        tally: Tally::default(),
        after: None,
    };
    loop {
        (page.tally, page.after) = api.output(page.clone()).await?;
        if page.after.is_none() {
            let PairingAsk {
                required,
                optional,
                purpose,
                ..
            } = page.question;
            return Ok(RoundJson::new(
                RoundState::Counted,
                [required, optional],
                &purpose,
                page.tally,
            ));
        }
    }
}

async fn asked_everybody(api: Api, others: OtherShards, _: ShowAskRound) -> Reply<RoundJson> {
    let none = || RoundJson {
        state: RoundState::None.into(),
        ..RoundJson::default()
    };
    let mut rounds = vec![(
        others.own_shard(),
        api.output(LastRound)
            .await?
            .map_or_else(none, RoundJson::from),
    )];
    rounds.extend(others.forward_request().await);
    Ok(RoundJson::merge_shards(rounds))
}
