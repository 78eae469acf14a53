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

/// How often the command looks whether the round has ended.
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
        let counted = session.call(&request).await?;
        if counted.asked > 0 {
            note_lines(lines(&counted));
            session.remark_missing();
            consent.confirm("ask-everybody-confirm").await?;
        }
    }

    let mut answer = session.json(request.dry_run(args.dry_run)).await?;
    for looks in 0.. {
        if answers::read::<RoundJson>(&answer)?.state != RoundState::Running {
            break;
        }
        if looks == 10 {
            remark("ask-everybody-goes-on");
        }
        sleep(LOOK_EVERY).await;
        answer = session.json(ShowAskRound::new()).await?;
    }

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

fn lines(round: &RoundJson) -> Vec<String> {
    let first = if round.state == RoundState::Counted {
        "ask-everybody-counted"
    } else {
        "ask-everybody-done"
    };
    let all = [(first, round.asked)]
        .into_iter()
        .chain(round.passed_over());
    all.map(|(id, count)| translate(msg!(id, count))).collect()
}
