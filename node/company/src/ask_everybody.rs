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

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("asks", [ask_everybody, asked_everybody])
}

async fn ask_everybody(api: Api, others: OtherShards, request: AskEverybody) -> Reply<RoundJson> {
    let last_rounds = others
        .call_each(|_| (!request.dry_run).then(ShowAskRound::new))
        .await;
    for (_, round) in &last_rounds {
        if round.state == RoundState::Running {
            return Err(Refusal::StillAskingEverybody { count: round.asked }.into());
        }
    }

    // This shard goes first, so that no other shard begins a round that this one refuses.
    let own = begin_local_round(&api, request).await?;
    let mut rounds = vec![(others.own_shard(), own)];
    rounds.extend(others.forward_request().await);
    Ok(RoundJson::merge_shards(rounds))
}

/// Begins a round of asks on this shard. A dry run only counts who would be asked.
async fn begin_local_round(api: &Api, request: AskEverybody) -> Reply<RoundJson> {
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

    count_dry_run(api, question).await
}

/// Counts the customers whom a round with this question would ask, one page in each step.
async fn count_dry_run(api: &Api, question: PairingAsk) -> Reply<RoundJson> {
    let mut page = CountPage {
        question,
        tally: Tally::default(),
        after: None,
    };
    loop {
        (page.tally, page.after) = api.output(page.clone()).await?;
        if page.after.is_none() {
            break;
        }
    }

    let PairingAsk {
        required,
        optional,
        purpose,
        ..
    } = page.question;
    Ok(RoundJson::new(
        RoundState::Counted,
        [required, optional],
        &purpose,
        page.tally,
    ))
}

async fn asked_everybody(api: Api, others: OtherShards, _: ShowAskRound) -> Reply<RoundJson> {
    let own = match api.output(LastRound).await? {
        Some(round) => RoundJson::from(round),
        None => RoundJson {
            state: RoundState::None.into(),
            ..RoundJson::default()
        },
    };

    let mut rounds = vec![(others.own_shard(), own)];
    rounds.extend(others.forward_request().await);
    Ok(RoundJson::merge_shards(rounds))
}
