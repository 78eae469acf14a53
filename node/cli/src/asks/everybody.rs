//! The command `ask everybody`, with which a company asks all its customers at once.

use std::time::Duration;

use allod_api::{AskEverybody, RoundJson, RoundState, SendAsk, ShowAskRound};
use allod_protocol::model::refusal::Code;
use clap::Args;
use tokio::time::sleep;

use crate::terminal::{
    CliError, Consent, Done, Session, answers,
    screen::{json_or_show, note_lines, print_lines, remark, translate},
};

/// How often the command checks whether the round has ended.
const LOOK_EVERY: Duration = Duration::from_millis(200);

#[derive(Args)]
pub struct EverybodyArgs {
    #[command(flatten)]
    request: super::NewAskArgs,
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Sends an ask to all customers, after a dry run that counts them, and waits until all are asked.
pub async fn ask(session: &Session, args: EverybodyArgs) -> Done {
    let SendAsk {
        selectors,
        purpose,
        optional,
        reason,
        benefit,
        until,
        mode,
        terms,
        ..
    } = args.request.into_request(String::new())?;

    let request = AskEverybody {
        selectors,
        purpose,
        optional,
        reason,
        benefit,
        until,
        mode,
        terms,
        dry_run: true,
    };

    let consent = args
        .consent
        .or(args.dry_run)
        .required_by_node(session)
        .await?;
    if consent.is_asked() {
        let dry_run_round = session.call(&request).await?;
        if dry_run_round.asked > 0 {
            note_lines(lines(&dry_run_round));
            session.remark_missing();
            consent.confirm("ask-everybody-confirm").await?;
        }
    }

    let started = session.json(request.dry_run(args.dry_run)).await?;
    let answer = wait_for_round(session, started).await?;

    let round: RoundJson = answers::read(&answer)?;
    if round.state == RoundState::Stopped {
        return Err(CliError::failed(
            Code::Failed,
            msg!("ask-everybody-stopped", count = round.asked),
        ));
    }

    json_or_show(&answer, |round| print_lines(lines(&round)))?;
    if args.dry_run {
        Ok(())
    } else {
        session.fail_if_missing("ask-everybody-shards-missing")
    }
}

/// Polls until the round that `answer` describes has ended, and returns the last answer.
async fn wait_for_round(
    session: &Session,
    mut answer: serde_json::Value,
) -> Done<serde_json::Value> {
    const POLLS_BEFORE_HINT: u32 = 10;

    let mut polls = 0;
    while answers::read::<RoundJson>(&answer)?.state == RoundState::Running {
        if polls == POLLS_BEFORE_HINT {
            remark("ask-everybody-goes-on");
        }
        polls += 1;

        sleep(LOOK_EVERY).await;
        answer = session.json(ShowAskRound::new()).await?;
    }
    Ok(answer)
}

/// Says how many customers a round asks, and how many it skips for each reason.
fn lines(round: &RoundJson) -> Vec<String> {
    let first = if round.state == RoundState::Counted {
        "ask-everybody-counted"
    } else {
        "ask-everybody-done"
    };
    let mut lines = vec![translate(msg!(first, count = round.asked))];
    for (id, count) in round.passed_over() {
        lines.push(translate(msg!(id, count)));
    }
    lines
}
