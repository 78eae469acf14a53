//! The command `ask everybody`, with which a company asks all its customers at once.

use std::time::Duration;

use allod_api::{AskEverybody, RoundJson, RoundState, SendAsk, ShowAskRound};
use allod_protocol::model::refusal::Code;
use clap::Args;
use tokio::time::sleep;

use super::NewAskArgs;
use crate::terminal::{
    CliError, CliResult, Consent, Session, response,
    screen::{eprint_lines, eprint_unless_json, print_json_or_else, print_lines, translate},
};

/// How often the command checks whether the round has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Args)]
pub struct EverybodyArgs {
    #[command(flatten)]
    request: NewAskArgs,
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Sends an ask to all customers, after a dry run that counts them, and waits until all are asked.
pub async fn ask_everybody(session: &Session, args: EverybodyArgs) -> CliResult {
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
        .waived_if(args.dry_run)
        .require_node_and_obtainable(session)
        .await?;
    if consent.will_prompt() {
        let dry_run_round = session.call(&request).await?;
        if dry_run_round.asked > 0 {
            eprint_lines(summary_lines(&dry_run_round));
            consent.confirm("ask-everybody-confirm").await?;
        }
    }

    let started = session.call_raw(request.dry_run(args.dry_run)).await?;
    let answer = wait_for_round(session, started).await?;

    let round: RoundJson = response::parse(&answer)?;
    if round.state == RoundState::Stopped {
        return Err(CliError::failed(
            Code::Failed,
            msg!("ask-everybody-stopped", count = round.asked),
        ));
    }

    print_json_or_else(&answer, |round| print_lines(summary_lines(&round)))
}

/// Polls until the round that `answer` describes has ended, and returns the last answer.
async fn wait_for_round(
    session: &Session,
    mut answer: serde_json::Value,
) -> CliResult<serde_json::Value> {
    const POLLS_BEFORE_HINT: u32 = 10;

    let mut polls = 0;
    while response::parse::<RoundJson>(&answer)?.state == RoundState::Running {
        if polls == POLLS_BEFORE_HINT {
            eprint_unless_json("ask-everybody-goes-on");
        }
        polls += 1;

        sleep(POLL_INTERVAL).await;
        answer = session.call_raw(ShowAskRound::new()).await?;
    }
    Ok(answer)
}

/// Says how many customers a round asks, and how many it skips for each reason.
fn summary_lines(round: &RoundJson) -> Vec<String> {
    let first = if round.state == RoundState::Counted {
        "ask-everybody-counted"
    } else {
        "ask-everybody-done"
    };
    let mut lines = vec![translate(msg!(first, count = round.asked))];
    for (id, count) in round.skipped_groups() {
        lines.push(translate(msg!(id, count)));
    }
    lines
}
