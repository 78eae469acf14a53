//! The parts of the `rights` command that handle letters.

mod mail;
mod moving;
mod notices;

use std::path::{Path, PathBuf};

use allod_api::{
    ADDRESS_PATH, AddCompany, AddLetterStep, AnswerRight, Law, LetterJson, Medium, NextStep,
    NoticeRequest, OutcomeWord, Request, RequestJson, RequestRight, RequestState, RightWord,
    SentRequestJson, ShowCompany, ShowMove, ShowRight, StepKind, Text, WriteLetter,
};
use allod_client::letters;
use allod_core::failure::Failure;
use allod_messages::{
    letter_format::long_date,
    letters::{
        refusal::LetterRefusal,
        standing,
        wording::{self, question_text},
    },
    plain,
};
use clap::{Args, Subcommand};
use serde::Serialize;
use serde_json::Value;

use self::notices::NoticeOptions;
use crate::{
    companies::say_how_to_address,
    terminal::{
        CliError, CliResult, Consent, ExplainError, Session,
        error::AtPath,
        formatting::safe_list,
        letter_files::{self, find_unused_stem, is_folder, output_paths, write_new},
        new_file::{IfExists, NewFile},
        response,
        screen::{
            eprint_line, eprint_lines, eprint_message, is_json, lang, print, print_json,
            print_json_or_message, translate,
        },
    },
};

/// The actions of `rights` that exist for letters.
#[derive(Subcommand)]
pub enum Action {
    Send(mail::SendArgs),
    Sent {
        #[command(flatten)]
        step: Dated,
        #[arg(long, value_name = "DATE")]
        received: Option<String>,
        #[arg(long)]
        by: Option<Medium>,
    },
    Remind(FollowUp),
    Complain {
        #[command(flatten)]
        letter: FollowUp,
        #[arg(long)]
        named: bool,
    },
    Pause(Dated),
    Resume(Dated),
    Ends {
        request: String,
        #[arg(value_name = "DATE")]
        day: String,
    },
    Moving(Box<moving::MovingArgs>),
}

#[derive(Args)]
pub struct Dated {
    request: String,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
}

#[derive(Args)]
pub struct FollowUp {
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

impl LetterOptions {
    /// Asks what a cancellation needs. Returns whether the request may go over Allod.
    pub async fn prepare(
        &mut self,
        session: &Session,
        new: &RequestRight,
        consent: Consent,
    ) -> CliResult<bool> {
        if new.right == RightWord::Rectify && new.paths == [ADDRESS_PATH] {
            // Before the day, only a letter can give the new address.
            return Ok(!session
                .call(ShowMove::new().brief(true))
                .await?
                .stage
                .is_pending());
        }

        if new.right != RightWord::Cancel {
            return Ok(true);
        }

        let (contract, may_go_direct) = self.notice.ask(session, new, self.law, consent).await?;
        self.contract = Some(contract);
        Ok(may_go_direct)
    }

    /// The person's own words, after the number of the contract that is cancelled.
    pub fn with_number(&self, text: &str) -> String {
        let number = if self.contract.is_some() {
            self.notice.number.as_deref()
        } else {
            None
        };
        format!("{} {text}", number.unwrap_or_default())
            .trim()
            .to_owned()
    }

    /// Notes the number with the company, so that the next letter need not ask for it.
    pub async fn remember(&self, session: &Session, company: &str) -> CliResult {
        let is_tenancy = self
            .contract
            .as_ref()
            .is_some_and(|contract| contract.kind.is_tenancy());
        if let Some(number) = self
            .notice
            .number
            .as_ref()
            .filter(|number| !is_tenancy && !number.is_empty())
        {
            session
                .call_raw(AddCompany::new(company).number(number))
                .await?;
        }
        Ok(())
    }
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

pub async fn run(session: &Session, action: Action) -> CliResult {
    let lang = lang().as_str();
    let (what, Dated { request, on }, received, by) = match action {
        Action::Send(args) => return mail::send(session, args).await,
        Action::Remind(letter) => {
            return follow_up(session, StepKind::Reminder, letter, false).await;
        }
        Action::Complain { letter, named } => {
            return follow_up(session, StepKind::Complaint, letter, named).await;
        }
        Action::Moving(args) => return moving::run(session, *args).await,
        Action::Ends { request, day } => {
            return add_step(
                session,
                AddLetterStep::new(request, StepKind::Checked)
                    .ends(day)
                    .lang(lang),
            )
            .await;
        }
        Action::Sent { step, received, by } => (StepKind::Sent, step, received, by),
        Action::Pause(step) => (StepKind::Paused, step, None, None),
        Action::Resume(step) => (StepKind::Resumed, step, None, None),
    };

    add_step(
        session,
        AddLetterStep::new(request, what)
            .on(on.as_text())
            .received(received.as_text())
            .by(by)
            .lang(lang),
    )
    .await
}

/// Adds a step, and prints the request's new state.
pub async fn add_step(session: &Session, step: AddLetterStep) -> CliResult {
    tell(&session.call_raw(step).await?)
}

/// The request with this id, if it went by letter.
pub async fn by_letter(session: &Session, id: &str) -> CliResult<Option<LetterJson>> {
    Ok(session.call(ShowRight::new(id)).await?.letter)
}

pub async fn request(
    session: &Session,
    new: &RequestRight,
    options: &LetterOptions,
    consent: Consent,
) -> CliResult {
    let RequestRight {
        who,
        right,
        paths,
        text,
    } = new;

    let letter = |dry_run: bool, request: Option<&str>| {
        WriteLetter::new(who, *right)
            .paths(paths)
            .text(text)
            .law(options.law)
            .contract(options.contract.clone())
            .number(options.notice.number.as_text())
            .on(options.notice.on.as_text())
            .return_address(options.return_address)
            .lang(lang().as_str())
            .dry_run(dry_run)
            .request(request)
    };
    if options
        .contract
        .as_ref()
        .is_some_and(|contract| contract.by.is_some())
    {
        return tell(&session.call_raw(letter(false, None)).await?);
    }
    write(session, letter, options.to.as_deref(), consent).await
}

async fn follow_up(session: &Session, what: StepKind, args: FollowUp, named: bool) -> CliResult {
    let text = args.text.as_text();
    let lang = lang().as_str();
    let step = || {
        AddLetterStep::new(&args.request, what)
            .text(text)
            .named(named)
            .lang(lang)
    };
    write(
        session,
        |dry_run, _| step().dry_run(dry_run),
        args.to.as_deref(),
        args.consent,
    )
    .await
}

/// Shows a letter and its recipient. After confirmation, stores it and writes it to files.
///
/// `request` is told whether it is the dry run, and afterwards the id that the dry run gave.
async fn write<R: Request<Answer = SentRequestJson>>(
    session: &Session,
    request: impl Fn(bool, Option<&str>) -> R,
    to: Option<&Path>,
    consent: Consent,
) -> CliResult {
    let lang = lang();
    let draft = letter_of(&session.call_raw(request(true, None)).await?)?;
    let place = draft.proceeding.newest_letter_index();
    let step = &draft.proceeding.steps[place];

    // Check that the files can be created before anything is stored.
    let (to, stem) = target(&draft, to);
    for (_, path) in output_paths(to.as_deref(), &stem) {
        NewFile::create(&path, IfExists::Fail)?;
    }

    if consent.has_human_reader() {
        let letter = step.letter.clone().unwrap_or_default();
        eprint_line(&letter.text());
        for (by, to) in [
            ("email", &letter.email),
            ("post", &step.address),
            ("form", &step.web),
        ] {
            if !to.is_empty() {
                let by = if standing::paper_ways(&draft.proceeding, place).is_some() {
                    "registered"
                } else {
                    by
                };
                eprint_message(msg!(format!("letter-by-{by}"), to = to.replace('\n', ", ")));
            }
        }

        if step.what != StepKind::Complaint
            && !step.address.is_empty()
            && letter.from.len() < 3
            && place == 0
        {
            eprint_message("letter-how-return");
        }

        eprint_line(&wording::law_note(&draft, lang));
        eprint_lines(wording::warnings(&draft, lang, step));
        if step.what != StepKind::Complaint
            && (step.guessed || (letter.email.is_empty() && step.address.is_empty()))
        {
            let company = session
                .call(ShowCompany::new(draft.proceeding.addressee()))
                .await?;
            say_how_to_address(&company.who);
        }
    }

    consent.confirm("letter-ask").await?;
    let mut stored = session
        .call_raw(request(false, Some(&draft.proceeding.request)))
        .await?;
    let files = save(&letter_of(&stored)?, to.as_deref())?;
    stored["files"] = files.clone().into();
    print_json_or_message(&stored, msg!("letter-written", files = files.join(", ")))?;
    if is_json() || draft.over_allod {
        Ok(())
    } else {
        print(&wording::sentence(
            &draft,
            lang,
            &format!("letter-how-{}", how_to_send(&draft)),
            step.on,
        ))
    }
}

fn letter_of(answer: &Value) -> CliResult<LetterJson> {
    response::parse::<RequestJson>(answer)?
        .letter
        .ok_or_else(|| CliError::internal("the answer has no letter"))
}

fn how_to_send(view: &LetterJson) -> &'static str {
    let proceeding = &view.proceeding;
    let place = view.proceeding.newest_letter_index();
    match &proceeding.steps[place].letter {
        _ if standing::paper_ways(proceeding, place).is_some() => "post",
        _ if proceeding.is_in_doubt() => "doubt",
        Some(letter) if !letter.email.is_empty() => "mail",
        _ => "send",
    }
}

/// Where the newest letter is saved, and under which name. One that must be on paper is saved only
/// as a PDF.
fn target(
    LetterJson { proceeding, .. }: &LetterJson,
    to: Option<&Path>,
) -> (Option<PathBuf>, String) {
    let place = proceeding.newest_letter_index();
    let stem = find_unused_stem(to, &proceeding.file_stem(place));
    if standing::paper_ways(proceeding, place).is_some() && to.is_none_or(is_folder) {
        return (
            Some(to.unwrap_or(Path::new("")).join(format!("{stem}.pdf"))),
            stem,
        );
    }
    (to.map(Path::to_owned), stem)
}

fn save(view: &LetterJson, to: Option<&Path>) -> CliResult<Vec<String>> {
    let proceeding = &view.proceeding;
    let place = view.proceeding.newest_letter_index();
    let (to, stem) = target(view, to);
    let none = || CliError::usage(msg!("letter-none-written", id = proceeding.reference()));
    let letter = proceeding.steps[place].letter.as_ref().ok_or_else(none)?;
    letter_files::save(letter, to.as_deref(), &stem, &proceeding.enclosures(place))
}

fn over_allod(id: &str) -> CliError {
    let refusal = LetterRefusal::OverAllod { id: id.to_owned() };
    CliError::failed(refusal.code(), msg!(refusal.id(), ..refusal.facts().into()))
}

#[derive(Serialize)]
struct LetterFilesJson<'a> {
    request: &'a str,
    files: &'a [String],
}

/// Handles `rights show R --to FILE`, which writes the newest letter again, or the deadline as an
/// `.ics` file.
pub async fn export(session: &Session, id: &str, to: &Path) -> CliResult {
    let view = by_letter(session, id)
        .await?
        .ok_or_else(|| over_allod(id))?;
    let files = if to.extension().is_some_and(|ending| ending == "ics") {
        let none = || CliError::usage(msg!("letter-not-running", id));
        vec![write_new(
            to,
            &wording::calendar_event(&view, lang()).ok_or_else(none)?,
        )?]
    } else {
        save(&view, Some(to))?
    };

    let answer = LetterFilesJson {
        request: &view.proceeding.request,
        files: &files,
    };
    print_json_or_message(&answer, msg!("letter-written", files = files.join(", ")))
}

/// Files what a company answered to a letter. Returns false for a request that goes over Allod.
pub async fn file_answer(
    session: &Session,
    answer: &AnswerRight,
    options: &FilingOptions,
    consent: Consent,
) -> CliResult<bool> {
    let id = &answer.id;
    let Some(view) = by_letter(session, id).await? else {
        if !options.file.is_empty() {
            return Err(CliError::usage("rights-takes-no-file"));
        }
        return if options.on.is_none() && options.reply.is_none() {
            Ok(false)
        } else {
            Err(over_allod(id))
        };
    };

    if let Some(reply) = options
        .reply
        .as_ref()
        .and_then(|id| view.proceeding.find_reply(id))
        .filter(|one| one.may_answer())
    {
        mail::confirm_reply(&view, reply, consent).await?;
    }

    let mut files = Vec::new();
    for path in &options.file {
        let bytes = std::fs::read(path).at_path(path)?;
        files.push((
            path.file_name()
                .unwrap_or_default()
                .to_string_lossy()
                .into_owned(),
            bytes.into(),
        ));
    }

    let what = match answer.outcome {
        OutcomeWord::Done => StepKind::Answered,
        OutcomeWord::Partly => StepKind::Partly,
        OutcomeWord::Refuse => StepKind::Refused,
        OutcomeWord::Extend => StepKind::Extended,
    };
    let step = AddLetterStep::new(id, what)
        .on(options.on.as_text())
        .reply(options.reply.as_text())
        .lang(lang().as_str());
    let step = step
        .ground(&answer.ground)
        .text(&answer.text)
        .told(&answer.told);

    tell(
        &letters::file_answer(&session.client, &view.proceeding, step, files)
            .await
            .explain_error(session)?,
    )
    .map(|()| true)
}

fn tell(answer: &Value) -> CliResult {
    if is_json() {
        print_json(answer)
    } else {
        show(&letter_of(answer)?)
    }
}

/// Prints the state of a request, what happened so far, and what to do next.
pub fn show(view: &LetterJson) -> CliResult {
    let LetterJson {
        proceeding,
        standing,
        ..
    } = view;
    let lang = lang();
    let mut lines = vec![format!(
        "{}  {}",
        proceeding.reference(),
        wording::subject(view, lang)
    )];

    for (day, what, place) in wording::history(view, lang) {
        lines.push(format!("  {:>17}  {what}", long_date(day.0, lang)));
        let Some(step) = place.map(|place| &proceeding.steps[place]) else {
            continue;
        };

        let mut more = vec![plain(&step.ground), plain(&step.text)];
        if !step.told.is_empty() {
            more.push(format!(
                "{} {}",
                translate("rights-column-passed"),
                safe_list(&step.told)
            ));
        }

        for file in &step.found.files {
            more.push(translate(wording::filed_file_message(file)));
            if file.would_leave {
                more.push(translate("node-import-would-leave"));
            }
            let stopped =
                letters::stop_cause(file).map(|why| Failure::from_stopped_reader(why, &file.name));
            more.extend(stopped.map(|failure| translate(msg!(failure.id, ..failure.facts.into()))));
        }

        if !step.found.things.is_empty() {
            more.push(translate(msg!(
                "letter-things",
                things = step.found.things.join(", ")
            )));
        }

        lines.extend(
            more.iter()
                .filter(|line| !line.is_empty())
                .map(|line| format!("{:21}{line}", "")),
        );
    }

    for reply in proceeding.replies_by_arrival() {
        lines.push(String::new());
        lines.extend(mail::lines(view, reply));
        if proceeding.is_open(reply) {
            let how = msg!(
                "letter-how-reply",
                reply = &reply.reply,
                ..wording::facts(view, lang, standing.today)
            );
            lines.push(format!("  {}", translate(how)));
        }
    }

    if view.is_full() {
        lines.push(translate("letter-replies-full"));
    }

    lines.extend(proceeding.replies.first().map(|_| String::new()));
    lines.push(format!("{}.", wording::title(view, lang)));
    lines.extend(wording::mishap_note(view, lang));
    lines.extend(wording::contract_end_note(view, lang));
    lines.extend(wording::clock_notes(view, lang));
    lines.extend(wording::advice(view, lang));
    let mut hows = Vec::new();
    match standing.next.known() {
        Some(NextStep::Nothing) => match standing.state.known() {
            Some(RequestState::Answered | RequestState::Partly) if !standing.missing.is_empty() => {
                lines.push(translate("letter-not-found"));
                lines.extend(
                    standing
                        .missing
                        .iter()
                        .map(|asked| format!("  {}", plain(&question_text(lang, asked)))),
                );
                hows.push("missing");
            }
            Some(RequestState::Partly) => hows.push("missing"),
            Some(RequestState::Refused) => hows.push("complain"),
            _ => {}
        },
        Some(NextStep::Send)
            if proceeding.failed_mailing().is_some() && !proceeding.is_in_doubt() =>
        {
            hows.extend(["correct", how_to_send(view)]);
        }
        Some(NextStep::Send) => hows.push(how_to_send(view)),
        Some(NextStep::Resume) => hows.push("resume"),
        Some(next @ (NextStep::Remind | NextStep::Complain)) if view.is_next_step_due() => {
            hows.extend([next.as_str(), "answer"])
        }
        _ => hows.extend(["calendar", "answer"]),
    }

    if proceeding
        .replies
        .iter()
        .any(|reply| proceeding.is_open(reply) && !reply.is_doubtful())
    {
        hows.retain(|how| *how != "answer");
    }
    if standing.state != RequestState::Draft && wording::contract_end_note(view, lang).is_some() {
        hows.push("ends");
    }

    let tried_on = proceeding
        .failed_mailing()
        .map_or(standing.today, |mailing| mailing.day());
    let on = String::from(tried_on);
    let who = proceeding.addressee();
    let facts = facts!(
        on,
        who,
        about = proceeding.family(),
        ..wording::facts(view, lang, standing.today)
    );
    lines.extend(
        hows.iter()
            .map(|how| translate(msg!(format!("letter-how-{how}"), ..facts))),
    );
    print(&lines.join("\n"))
}
