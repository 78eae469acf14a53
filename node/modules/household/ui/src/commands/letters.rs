//! The parts of the `letter` command that write to companies without Allod.

mod details;
mod mail;
mod moving;
mod notices;
mod suggestions;
mod writing;

use std::path::PathBuf;

use allod_api::{
    ADDRESS_PATH, AddCompany, AddLetterStep, AnswerRight, Law, LetterJson, Medium, NoticeRequest,
    OutcomeWord, RequestJson, RequestRight, RightWord, ShowMove, ShowRight, StepKind, Text,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, ExplainError, Session,
    error::AtPath,
    response,
    screen::{is_json, lang, print, print_json, print_lines},
};
use allod_household_wording::letters::{refusal::LetterRefusal, wording};
use clap::{Args, Subcommand};
use serde_json::Value;

use self::notices::NoticeOptions;
use crate::letter_files as letters;

pub use self::{
    details::show,
    writing::{export, request},
};

/// The actions of `letter` that apply only to requests by letter.
#[derive(Subcommand)]
pub enum Action {
    Send(mail::SendArgs),
    Sent {
        #[command(flatten)]
        step: StepArgs,
        #[arg(long, value_name = "DATE")]
        received: Option<String>,
        #[arg(long)]
        by: Option<Medium>,
    },
    Remind(FollowUpArgs),
    Complain {
        #[command(flatten)]
        letter: FollowUpArgs,
        #[arg(long)]
        named: bool,
    },
    Pause(StepArgs),
    Resume(StepArgs),
    Ends {
        request: String,
        #[arg(value_name = "DATE")]
        day: String,
    },
    Moving(Box<moving::MovingArgs>),
}

#[derive(Args)]
pub struct StepArgs {
    request: String,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
}

#[derive(Args)]
pub struct FollowUpArgs {
    request: String,
    #[arg(long)]
    text: Option<String>,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Args)]
pub struct LetterOptions {
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
    #[arg(long)]
    law: Option<Law>,
    #[arg(long)]
    return_address: bool,
    #[command(flatten)]
    notice: NoticeOptions,
    #[arg(skip)]
    contract: Option<NoticeRequest>,
}

#[derive(Args)]
pub struct FilingOptions {
    #[arg(long)]
    file: Vec<PathBuf>,
    #[arg(long, value_name = "ID")]
    reply: Option<String>,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
}

impl LetterOptions {
    /// Asks what a cancellation needs. Returns whether the request may go over Allod.
    pub async fn prepare(
        &mut self,
        session: &Session,
        request: &RequestRight,
        consent: Consent,
    ) -> CliResult<bool> {
        if request.right == RightWord::Rectify && request.paths == [ADDRESS_PATH] {
            // Before the day of a move, only a letter can give the new address.
            let plan = session.call(ShowMove::new().brief(true)).await?;
            return Ok(!plan.stage.is_pending());
        }
        if request.right != RightWord::Cancel {
            return Ok(true);
        }

        let (contract, may_go_direct) = self
            .notice
            .complete(session, request, self.law, consent)
            .await?;
        self.contract = Some(contract);
        Ok(may_go_direct)
    }

    /// Puts the number of the contract that is cancelled, if any, before the person's own text.
    pub fn prefix_contract_number(&self, text: &str) -> String {
        match (&self.contract, &self.notice.number) {
            (Some(_), Some(number)) => format!("{number} {text}").trim().to_owned(),
            _ => text.trim().to_owned(),
        }
    }

    /// Stores the contract number with the company, so that the next letter need not ask for it.
    pub async fn store_contract_number(&self, session: &Session, company: &str) -> CliResult {
        // For a tenancy, the option holds an address instead of a number.
        let is_tenancy = self
            .contract
            .as_ref()
            .is_some_and(|contract| contract.kind.is_tenancy());
        if let Some(number) = &self.notice.number
            && !number.is_empty()
            && !is_tenancy
        {
            session
                .call_raw(AddCompany::new(company).number(number))
                .await?;
        }
        Ok(())
    }
}

/// Runs one of the actions of `letter` that apply only to requests by letter.
pub async fn run(session: &Session, action: Action) -> CliResult {
    let step = match action {
        Action::Send(args) => return mail::send(session, args).await,
        Action::Moving(args) => return moving::run(session, *args).await,
        Action::Remind(letter) => {
            let step = AddLetterStep::new(&letter.request, StepKind::Reminder);
            return writing::write_follow_up(session, step, letter).await;
        }
        Action::Complain { letter, named } => {
            let step = AddLetterStep::new(&letter.request, StepKind::Complaint).named(named);
            return writing::write_follow_up(session, step, letter).await;
        }
        Action::Ends { request, day } => AddLetterStep::new(request, StepKind::Checked).ends(day),
        Action::Sent { step, received, by } => step
            .into_step(StepKind::Sent)
            .received(received.as_text())
            .by(by),
        Action::Pause(step) => step.into_step(StepKind::Paused),
        Action::Resume(step) => step.into_step(StepKind::Resumed),
    };
    add_step(session, step.lang(lang().as_str())).await
}

impl StepArgs {
    fn into_step(self, kind: StepKind) -> AddLetterStep {
        AddLetterStep::new(self.request, kind).on(self.on.as_text())
    }
}

/// Adds a step, and prints the request's new state.
pub async fn add_step(session: &Session, step: AddLetterStep) -> CliResult {
    print_new_state(&session.call_raw(step).await?)
}

/// Fetches the request with this id. Returns `None` if it went over Allod.
pub async fn find_letter(session: &Session, id: &str) -> CliResult<Option<LetterJson>> {
    Ok(session.call(ShowRight::new(id)).await?.letter)
}

/// Files what a company answered to a letter. Returns false for a request that goes over Allod.
pub async fn file_answer(
    session: &Session,
    answer: &AnswerRight,
    options: &FilingOptions,
    consent: Consent,
) -> CliResult<bool> {
    let id = &answer.id;
    let Some(view) = find_letter(session, id).await? else {
        if !options.file.is_empty() {
            return Err(CliError::usage("rights-takes-no-file"));
        }
        if options.on.is_some() || options.reply.is_some() {
            return Err(not_a_letter_error(id));
        }
        return Ok(false);
    };

    if let Some(reply_id) = &options.reply
        && let Some(reply) = view.proceeding.find_reply(reply_id)
        && reply.may_answer()
    {
        mail::confirm_reply(&view, reply, consent).await?;
    }

    let mut files = Vec::new();
    for path in &options.file {
        let bytes = std::fs::read(path).at_path(path)?;
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        files.push((name.into_owned(), bytes.into()));
    }

    let kind = match answer.outcome {
        OutcomeWord::Done => StepKind::Answered,
        OutcomeWord::Partly => StepKind::Partly,
        OutcomeWord::Refuse => StepKind::Refused,
        OutcomeWord::Extend => StepKind::Extended,
    };
    let step = AddLetterStep::new(id, kind)
        .on(options.on.as_text())
        .reply(options.reply.as_text())
        .lang(lang().as_str())
        .ground(&answer.ground)
        .text(&answer.text)
        .told(&answer.told);
    let filed = letters::file_answer(&session.client, &view.proceeding, step, files)
        .await
        .explain_error(session)?;

    print_new_state(&filed)?;
    Ok(true)
}

/// Prints the state of a changed request in one line, and warns of files that its newest step did
/// not store or import in full.
fn print_new_state(answer: &Value) -> CliResult {
    if is_json() {
        return print_json(answer);
    }

    let view = parse_letter(answer)?;
    let title = allod_messages::letter_state::title(&view, lang());
    match wording::contract_end_note(&view, lang()) {
        Some(contract_end) => print(&format!("{title}. {contract_end}"))?,
        None => print(&format!("{title}."))?,
    }

    let newest_step = view.proceeding.steps.last();
    print_lines(newest_step.into_iter().flat_map(details::file_warnings))
}

/// Takes the letter out of an answer that describes a request.
fn parse_letter(answer: &Value) -> CliResult<LetterJson> {
    response::parse::<RequestJson>(answer)?
        .letter
        .ok_or_else(|| CliError::internal("the answer has no letter"))
}

/// The error for a request that went over Allod, where only a letter will do.
fn not_a_letter_error(id: &str) -> CliError {
    let refusal = LetterRefusal::OverAllod { id: id.to_owned() };
    CliError::failed(refusal.code(), msg!(refusal.id(), ..refusal.facts().into()))
}
