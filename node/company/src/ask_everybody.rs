//! Routes under `/v1/ask-everybody`, with which a company asks all its customers at once.

use allod_api::{AskEverybody, PlannedAskJson, RoundJson, RoundState, ShowAskRound};
use allod_app::{
    pairing::routes::read_planned_ask,
    server::{Api, Reply, Routes},
    shards::Others,
};
use allod_protocol::{
    model::refusal::Refusal,
    sharing::ask_everybody::{Begin, Count, Last, Recipients},
    step::command::Asking,
};

pub fn routes() -> Routes {
    routes!("asks", [ask_everybody, asked_everybody])
}

async fn ask_everybody(api: Api, others: Others, request: AskEverybody) -> Reply<RoundJson> {
    let last = others
        .get(|_| (!request.dry_run).then(ShowAskRound::new))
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
    let mut rounds = vec![(others.own(), own_round(&api, request).await?)];
    rounds.extend(others.repeat().await);
    Ok(RoundJson::of_all(rounds))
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
    let question = *read_planned_ask(planned)?;
    if !dry_run {
        return Ok(api.output(Begin(question)).await?.into());
    }

    let mut page = Count {
        question,
        tally: Recipients::default(),
        after: None,
    };
    loop {
        (page.tally, page.after) = api.output(page.clone()).await?;
        if page.after.is_none() {
            let Asking {
                required,
                optional,
                purpose,
                ..
            } = page.question;
            return Ok(RoundJson::of(
                RoundState::Counted,
                [required, optional],
                &purpose,
                page.tally,
            ));
        }
    }
}

async fn asked_everybody(api: Api, others: Others, _: ShowAskRound) -> Reply<RoundJson> {
    let none = || RoundJson {
        state: RoundState::None.into(),
        ..RoundJson::default()
    };
    let mut rounds = vec![(
        others.own(),
        api.output(Last).await?.map_or_else(none, RoundJson::from),
    )];
    rounds.extend(others.repeat().await);
    Ok(RoundJson::of_all(rounds))
}
