//! Routes under `/v1/ask-everybody`, with which a company asks all its customers at once.

use allod_api::{AskEverybody, PlannedAskJson, RoundJson, RoundState, ShowAskRound};
use allod_handlers::{
    pairing::routes::parse_planned_ask,
    server::{Api, Reply, Routes},
};
use allod_protocol::{
    sharing::ask_everybody::{BeginRound, CountPage, LastRound, Tally},
    step::command::PairingAsk,
};

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("asks", [ask_everybody, asked_everybody])
}

/// Begins a round of asks. A dry run only counts who would be asked.
async fn ask_everybody(api: Api, request: AskEverybody) -> Reply<RoundJson> {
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

    count_dry_run(&api, question).await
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

async fn asked_everybody(api: Api, _: ShowAskRound) -> Reply<RoundJson> {
    Ok(match api.output(LastRound).await? {
        Some(round) => RoundJson::from(round),
        None => RoundJson {
            state: RoundState::None.into(),
            ..RoundJson::default()
        },
    })
}
