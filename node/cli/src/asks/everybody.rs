//! The command `ask everybody`, with which a company asks all its customers at once.

use std::time::Duration;

use allod_api::{AskEverybody, RoundJson, RoundState, ShowAskRound};
use allod_protocol::model::refusal::Code;
use clap::Args;

use crate::terminal::{CliError, Consent, Done, Screen, Session, answers, asking, forms};

/// How often the command looks whether the round has ended.
const LOOK_EVERY: Duration = Duration::from_millis(200);

#[derive(Args)]
pub struct EverybodyArgs {
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long, value_name = "PATH")]
    optional: Vec<String>,
    #[arg(long, required = true)]
    purpose: String,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "TEXT")]
    benefit: Option<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long)]
    dry_run: bool,
    #[arg(long, short)]
    yes: bool,
}

pub async fn ask(session: &Session, args: EverybodyArgs) -> Done {
    if args.paths.is_empty() && args.optional.is_empty() {
        return Err(CliError::usage("cli-nothing-asked"));
    }
    let (purpose, until) = (forms::purpose(&args.purpose)?, session.typed_end(args.until.as_deref())?);
    let EverybodyArgs { paths: selectors, optional, reason, benefit, mode, terms, .. } = args;
    let request = AskEverybody { selectors, purpose, optional, reason, benefit, until, mode, terms, dry_run: true };
    let consent = asking::consent(args.yes || args.dry_run).required_by_node(session).await?;
    if consent == Consent::Asked {
        let counted = session.call(&request).await?;
        if counted.asked > 0 {
            session.note_lines(lines(session, &counted));
            session.remark_missing();
            session.confirm_or_end(consent, "ask-everybody-confirm").await?;
        }
    }
    let mut answer = session.json(request.dry_run(args.dry_run)).await?;
    for looks in 0.. {
        if answers::read::<RoundJson>(&answer)?.state != RoundState::Running {
            break;
        }
        if looks == 10 {
            session.remark("ask-everybody-goes-on");
        }
        tokio::time::sleep(LOOK_EVERY).await;
        answer = session.json(ShowAskRound::new()).await?;
    }
    let round: RoundJson = answers::read(&answer)?;
    if round.state == RoundState::Stopped {
        return Err(CliError::failed(Code::Failed, msg!("ask-everybody-stopped", count = round.asked)));
    }
    if session.is_json() {
        session.print_json(&answer)?;
    } else {
        session.print_lines(lines(session, &round))?;
    }
    if args.dry_run { Ok(()) } else { session.fail_if_missing("ask-everybody-shards-missing") }
}

fn lines(screen: &Screen, round: &RoundJson) -> Vec<String> {
    let first = if round.state == RoundState::Counted { "ask-everybody-counted" } else { "ask-everybody-done" };
    let all = [(first, round.asked)].into_iter().chain(round.passed_over());
    all.map(|(id, count)| screen.text(msg!(id, count))).collect()
}
