//! The actions of `letter` that take a request over Allod or by letter, whichever the company needs.

use std::path::PathBuf;

use allod_api::{AddLetterStep, ErrorId, RequestRight, ShowCompany, ShowRight, StepKind};
use allod_cli::{
    rights::{self, AnswerArgs, OutcomeArgs, RequestArgs, row::request_row},
    terminal::{CliError, CliResult, Consent, Session, screen::eprint_unless_json},
};
use clap::Subcommand;

use super::letters::{self, FilingOptions, LetterOptions};

#[derive(Subcommand)]
pub enum Action {
    Write {
        #[command(flatten)]
        request: RequestArgs,
        #[command(flatten)]
        letter: Box<LetterOptions>,
        #[command(flatten)]
        consent: Consent,
    },
    Show {
        request: String,
        #[arg(long, value_name = "FILE")]
        to: Option<PathBuf>,
    },
    Answer {
        #[command(flatten)]
        outcome: OutcomeArgs,
        #[command(flatten)]
        filing: FilingOptions,
        #[command(flatten)]
        details: AnswerArgs,
    },
    Withdraw {
        request: String,
    },
    #[command(flatten)]
    Letter(letters::Action),
}

pub async fn run(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Write {
            request,
            letter,
            consent,
        } => write(session, request.into(), *letter, consent).await,
        Action::Show {
            request,
            to: Some(file),
        } => letters::export(session, &request, &file).await,
        Action::Show { request, to: None } => {
            let request = session.call_or_print_json(ShowRight::new(request)).await?;
            match &request.letter {
                Some(letter) => letters::show(request_row(&request), letter),
                None => rights::show_request(session, &request).await,
            }
        }
        Action::Answer {
            outcome,
            filing,
            details,
        } => {
            let consent = details.consent;
            let answer = outcome.with(details)?;
            if letters::file_answer(session, &answer, &filing, consent).await? {
                return Ok(());
            }
            rights::answer_request(session, answer, consent).await
        }
        Action::Withdraw { request } => {
            if letters::find_letter(session, &request).await?.is_none() {
                return rights::withdraw(session, request).await;
            }
            letters::add_step(session, AddLetterStep::new(request, StepKind::Withdrawn)).await
        }
        Action::Letter(action) => letters::run(session, action).await,
    }
}

/// Sends the request over Allod if the company's node can read it, and otherwise writes a letter.
async fn write(
    session: &Session,
    mut request: RequestRight,
    mut letter: LetterOptions,
    consent: Consent,
) -> CliResult {
    let company = session.call(ShowCompany::new(&request.who)).await?.who;
    let may_go_direct = letter.prepare(session, &request, consent).await?;

    if may_go_direct
        && let Some(peer) = &company.peer
        && let Some(relationship) = &company.relationship
    {
        let typed_text = std::mem::take(&mut request.text);
        request.text = letter.prefix_contract_number(&typed_text);
        match rights::send_request(session, &mut request, peer, relationship, consent).await {
            Err(CliError::Failed(failure)) if failure.id == ErrorId::PeerTooOld => {}
            sent => {
                sent?;
                return letter.store_contract_number(session, &company.id).await;
            }
        }
        request.text = typed_text;
        eprint_unless_json(msg!("letter-too-old", peer));
    }

    letters::request(session, &request, &letter, consent).await?;
    letter.store_contract_number(session, &company.id).await
}
