//! Rights requests: what a company has about a person, and its erasure.

mod outcome;

use std::path::PathBuf;

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerRight, ErrorId, ExplanationJson, ListRights, OrText,
    OutcomeWord, PreviewRectification, RequestDirection, RequestJson, RequestRight, RequestState,
    RightWord, SentRequestJson, ShowBackups, ShowCompany, ShowPeer, ShowRight, StepKind,
    WithdrawRight,
};
use allod_messages::{Facts, plain};
use allod_protocol::step::command::{DeliveryObstacle, PeerState};
use clap::{Args, Subcommand};
use serde_json::Value;

use self::outcome::{CompanyOptions, LendArgs};
use crate::{
    letters,
    peers::descriptions,
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::{format_utc_day, print_with_hint, short_id},
        response,
        screen::{
            eprint_line, eprint_message, eprint_unless_json, is_json, lang, print_json,
            print_lines, print_message, print_properties, translate, translate_applicable,
            translate_word,
        },
    },
};

#[derive(Args)]
pub struct ListArgs {
    #[arg(long = "in", conflicts_with = "outgoing")]
    incoming: bool,
    #[arg(long = "out")]
    outgoing: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum Action {
    List(ListArgs),
    Write(Box<RequestArgs>),
    Show {
        request: String,
        #[arg(long, value_name = "FILE")]
        to: Option<PathBuf>,
    },
    Answer(AnswerArgs),
    Lend(LendArgs),
    Withdraw {
        request: String,
    },
    #[command(flatten)]
    Letter(letters::Action),
}

#[derive(Args)]
pub struct RequestArgs {
    who: String,
    right: RightWord,
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long)]
    text: Option<String>,
    #[command(flatten)]
    letter: letters::LetterOptions,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Args)]
pub struct AnswerArgs {
    request: String,
    outcome: OutcomeWord,
    #[command(flatten)]
    filing: letters::FilingOptions,
    #[arg(long, value_name = "TEXT")]
    ground: Option<String>,
    #[arg(long, value_name = "NAME")]
    told: Vec<String>,
    #[arg(long)]
    text: Option<String>,
    #[command(flatten)]
    company: CompanyOptions,
    #[command(flatten)]
    consent: Consent,
}

pub async fn rights(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(args) => list(session, &args).await,
        Action::Write(args) => send_request(session, *args).await,
        Action::Show {
            request,
            to: Some(file),
        } => letters::export(session, &request, &file).await,
        Action::Show { request, to: None } => show_request(session, &request).await,
        Action::Answer(args) => answer_request(session, args).await,
        Action::Lend(args) => outcome::lend(session, args).await,
        Action::Withdraw { request } => withdraw(session, request).await,
        Action::Letter(action) => letters::run(session, action).await,
    }
}

async fn withdraw(session: &Session, id: String) -> CliResult {
    if letters::find_letter(session, &id).await?.is_some() {
        let step = AddLetterStep::new(id, StepKind::Withdrawn);
        return letters::add_step(session, step).await;
    }

    let sent = session.call_raw(WithdrawRight::new(id)).await?;
    print_sent(&sent, "rights-withdrawn")
}

/// Sends the answer to a rights request, or files the answer that came to a letter.
async fn answer_request(session: &Session, args: AnswerArgs) -> CliResult {
    let answer = AnswerRight {
        id: args.request,
        outcome: args.outcome,
        ground: args.ground.unwrap_or_default(),
        text: args.text.unwrap_or_default(),
        told: args.told,
        keep: args.company.keep,
        until: args.company.until.parse_future()?.map(OrText::Value),
        by_hand: args.company.by_hand,
        include: args.company.include,
    };
    if letters::file_answer(session, &answer, &args.filing, args.consent).await? {
        return Ok(());
    }

    let has_effects = matches!(args.outcome, OutcomeWord::Done | OutcomeWord::Partly);
    if has_effects && !args.consent.yes {
        outcome::confirm_answer(session, &answer).await?;
    }

    let success = if args.outcome == OutcomeWord::Extend {
        "rights-extended"
    } else {
        "rights-answered"
    };
    let sent = session.call_raw(answer).await?;
    print_sent(&sent, success)?;

    if has_effects && !is_json() && sent["right"] == serde_json::json!(RightWord::Erase) {
        // Only a later backup lets a restore repeat the erasure.
        let backups = session.call(ShowBackups::new()).await;
        if backups.is_ok_and(|backups| backups.folder.is_none() && backups.last.is_some()) {
            print_message("erasure-make-backup")?;
        }
    }
    Ok(())
}

/// Prints the message `done`, the effects of what was sent, and whether it was delivered.
///
/// With `--json` it does not end the command, since the caller may still save a contract number.
fn print_sent(answer: &Value, done: &str) -> CliResult {
    if is_json() {
        return print_json(answer);
    }

    let sent: SentRequestJson = response::parse(answer)?;
    let facts = request_facts(&sent.request);
    print_message(msg!(done, ..facts))?;
    outcome::print_effects(&sent.request, &facts)?;
    outcome::print_left_out(&sent)?;

    let Some(status) = sent.deliveries.first() else {
        return print_message(msg!("rights-not-told", ..facts));
    };
    let Some(hindrance) = &status.because else {
        return print_message(msg!("rights-delivered", ..facts));
    };
    match hindrance.known() {
        Some(
            DeliveryObstacle::OlderCopy | DeliveryObstacle::Forked | DeliveryObstacle::Contested,
        )
        | None => print_with_hint(msg!("rights-stuck", ..facts)),
        Some(_) => crate::terminal::formatting::print_delivery_statuses(&sent.deliveries),
    }
}

/// Sends the request over Allod if the company's node can read it, and otherwise writes a letter.
async fn send_request(session: &Session, mut args: RequestArgs) -> CliResult {
    let mut request = RequestRight {
        who: args.who,
        right: args.right,
        paths: args.paths,
        text: args.text.unwrap_or_default(),
    };
    let company = session.call(ShowCompany::new(&request.who)).await?;
    let may_go_direct = args.letter.prepare(session, &request, args.consent).await?;

    if may_go_direct
        && let Some(peer) = &company.who.peer
        && let Some(relationship) = &company.who.relationship
    {
        let typed_text = std::mem::take(&mut request.text);
        request.text = args.letter.prefix_contract_number(&typed_text);
        let is_by_id = relationship.starts_with(&request.who) && request.who.starts_with("c-");
        request.who = peer.to_owned();
        if request.right == RightWord::Rectify && request.paths == [ADDRESS_PATH] {
            // A correction carries values, so it can't name an empty line.
            let preview = PreviewRectification::new(relationship).paths(&request.paths);
            let lines = session.call(preview).await?.items;
            request.paths = lines.into_iter().map(|line| line.path).collect();
        }

        confirm_request(session, &request, is_by_id, args.consent).await?;
        request.who.clone_from(relationship);
        match session.call_raw(&request).await {
            Err(CliError::Failed(failure)) if failure.id == ErrorId::PeerTooOld => {}
            answer => {
                print_sent(&answer?, "rights-requested")?;
                return args
                    .letter
                    .store_contract_number(session, &company.who.id)
                    .await;
            }
        }

        request.text = typed_text;
        eprint_unless_json(msg!("letter-too-old", peer));
    }

    letters::request(session, &request, &args.letter, args.consent).await?;
    args.letter
        .store_contract_number(session, &company.who.id)
        .await
}

/// Shows the request and its recipient, and asks. `is_by_id` says whether the person named the
/// relationship by its id.
async fn confirm_request(
    session: &Session,
    request: &RequestRight,
    is_by_id: bool,
    consent: Consent,
) -> CliResult {
    let peer = session.call(ShowPeer::new(&request.who)).await?;
    let facts = facts!(peer = &request.who, paths = request.paths.join(", "));
    // A correction carries values, and a forgotten peer may share its name with the company that
    // the person means.
    if request.right == RightWord::Rectify && peer.state == PeerState::Closed && !is_by_id {
        return Err(CliError::usage(msg!(
            "rights-forgotten",
            id = &peer.id,
            ..facts
        )));
    }

    if consent.require_obtainable()?.has_human_reader() {
        eprint_line(&format!(
            "{} {}",
            translate(msg!("leaving", ..facts)),
            descriptions::describe_identity(&peer)
        ));
        eprint_line(&format!("  {}", translate(request.right.subject_id())));
        if !request.paths.is_empty() {
            eprint_line(&format!("  {}", translate(msg!("rights-only", ..facts))));
        }
        let text = plain(&request.text);
        if !text.is_empty() {
            eprint_line(&format!("  {text}"));
        }

        outcome::eprint_corrections(session, request, &peer.id).await?;
        if let Some(warning) = warning_id(request.right) {
            eprint_message(msg!(warning, ..facts));
        }
    }
    consent.confirm(msg!("rights-ask", ..facts)).await
}

/// The id of the warning that the person reads before she exercises a right, if it has one.
const fn warning_id(right: RightWord) -> Option<&'static str> {
    match right {
        RightWord::Erase => Some("letter-warn-erase"),
        RightWord::Restrict => Some("letter-warn-restrict"),
        RightWord::Cancel => Some("letter-warn-cancel"),
        _ => None,
    }
}

pub fn request_row(request: &RequestJson) -> Row {
    let state = match request.letter.as_ref().map(|letter| &letter.proceeding) {
        Some(proceeding) if proceeding.is_in_doubt() => translate("rights-state-doubtful"),
        Some(proceeding) if proceeding.failed_mailing().is_some() => {
            translate("rights-state-bounced")
        }
        _ => translate_word(&request.state, state_id),
    };
    let is_stopped = matches!(
        request.state.known(),
        Some(RequestState::Draft | RequestState::Paused | RequestState::Cancelled)
    );

    row! {
        "rights-column-request" => short_id(&request.request),
        "column-peer" => request.who,
        "column-direction" => translate_word(&request.direction, direction_id),
        "column-what" => allod_messages::rights::subject(request, lang()),
        "rights-column-due" => (!is_stopped).then(|| format_utc_day(&request.due)),
        "column-state" => state,
    }
}

const fn direction_id(direction: RequestDirection) -> &'static str {
    match direction {
        RequestDirection::In => "rights-direction-in",
        RequestDirection::Out => "rights-direction-out",
    }
}

const fn state_id(state: RequestState) -> &'static str {
    match state {
        RequestState::Waiting => "rights-state-waiting",
        RequestState::Extended => "rights-state-extended",
        RequestState::Overdue => "rights-state-overdue",
        RequestState::Answered => "rights-state-answered",
        RequestState::Partly => "rights-state-partly",
        RequestState::Refused => "rights-state-refused",
        RequestState::Withdrawn => "rights-state-withdrawn",
        RequestState::Draft => "rights-state-draft",
        RequestState::Paused => "rights-state-paused",
        RequestState::Complained => "rights-state-complained",
        RequestState::Cancelled => "rights-state-cancelled",
    }
}

async fn list(session: &Session, args: &ListArgs) -> CliResult {
    let direction = if args.incoming {
        Some(RequestDirection::In)
    } else if args.outgoing {
        Some(RequestDirection::Out)
    } else {
        None
    };
    session
        .paged_listing(ListRights::new().direction(direction), &args.page)
        .print("rights-none", request_row)
        .await
}

async fn show_request(session: &Session, id: &str) -> CliResult {
    let request = session.call_or_print_json(ShowRight::new(id)).await?;
    if let Some(letter) = &request.letter {
        return letters::show(request_row(&request), letter);
    }

    let mut lines = request_row(&request);
    lines.extend(row! {
        "rights-column-asked" => request.asked,
        "rights-column-paths" => request.paths,
        "rights-column-text" => request.text,
        "rights-column-received" => request.received,
    });
    if let Some(extension) = &request.extension {
        lines.extend(explanation_row("rights-column-extended", extension));
    }
    if let Some(answer) = &request.answer {
        lines.extend(explanation_row("column-ended", answer));
    }
    print_properties(&lines)?;

    let facts = request_facts(&request);
    outcome::print_outcome(session, &request, &facts).await?;

    let is_ours = request.is_ours();
    let notes = [
        ("rights-no-receipt", request.received.is_none()),
        (
            "rights-late",
            is_ours && request.state == RequestState::Overdue,
        ),
        ("rights-in-doubt", !is_ours && request.in_doubt),
        (how_to_answer_id(request.right), !is_ours),
    ];

    if request.next.is_some() {
        print_lines(translate_applicable(&notes, &facts))
    } else {
        Ok(())
    }
}

/// The id of the note that tells a company how to answer a request.
const fn how_to_answer_id(right: RightWord) -> &'static str {
    match right {
        RightWord::Access => "rights-how-access",
        RightWord::Erase => "rights-how-erase",
        RightWord::Port => "rights-how-port",
        RightWord::Rectify => "rights-how-rectify",
        RightWord::Restrict => "rights-how-restrict",
        RightWord::Object => "rights-how-object",
        RightWord::Review => "rights-how-review",
        RightWord::Cancel => "rights-how-cancel",
        RightWord::Undo => "rights-how-undo",
    }
}

/// The properties of an extension or an answer, with `time_label` as the name of its time.
fn explanation_row(time_label: &'static str, explanation: &ExplanationJson) -> Row {
    row! {
        time_label => explanation.at,
        "rights-column-ground" => explanation.ground,
        "rights-column-text" => explanation.text,
        "rights-column-passed" => explanation.passed_to,
    }
}

fn request_facts(request: &RequestJson) -> Facts {
    facts!(
        peer = &request.who,
        id = &request.request,
        day = format_utc_day(&request.due)
    )
}
