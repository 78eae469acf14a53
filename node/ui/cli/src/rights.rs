//! Rights requests: what a company has about a person, and its erasure.

mod outcome;
pub mod row;

use allod_api::{
    ADDRESS_PATH, AnswerRight, ExplanationJson, ListRights, OrText, OutcomeWord,
    PreviewRectification, RequestDirection, RequestJson, RequestRight, RequestState, RightWord,
    SentRequestJson, ShowBackups, ShowRight, WithdrawRight,
};
use allod_messages::{Facts, plain};
use allod_protocol::step::command::{DeliveryObstacle, PeerState};
use clap::{Args, Subcommand};
use serde_json::Value;

use self::outcome::{CompanyOptions, LendArgs};
use crate::{
    peers::descriptions,
    rights::row::request_row,
    terminal::{
        CliError, CliResult, Consent, Row, Session,
        arguments::InOutArgs,
        formatting::{format_utc_day, print_delivery_statuses, print_with_hint},
        help_notes::HelpNotes,
        response,
        screen::{
            eprint_line, eprint_message, is_json, print_json, print_lines, print_message,
            print_properties, translate, translate_applicable,
        },
    },
};

#[derive(Subcommand)]
pub enum Action {
    List(InOutArgs),
    Write {
        #[command(flatten)]
        request: RequestArgs,
        #[command(flatten)]
        consent: Consent,
    },
    Show {
        request: String,
    },
    Answer {
        #[command(flatten)]
        outcome: OutcomeArgs,
        #[command(flatten)]
        details: AnswerArgs,
    },
    Lend(LendArgs),
    Withdraw {
        request: String,
    },
}

#[derive(Args)]
pub struct RequestArgs {
    who: String,
    right: RightWord,
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long)]
    text: Option<String>,
}

impl From<RequestArgs> for RequestRight {
    fn from(args: RequestArgs) -> Self {
        Self {
            who: args.who,
            right: args.right,
            paths: args.paths,
            text: args.text.unwrap_or_default(),
        }
    }
}

#[derive(Args)]
pub struct OutcomeArgs {
    request: String,
    outcome: OutcomeWord,
}

#[derive(Args)]
pub struct AnswerArgs {
    #[arg(long, value_name = "TEXT")]
    ground: Option<String>,
    #[arg(long, value_name = "NAME")]
    told: Vec<String>,
    #[arg(long)]
    text: Option<String>,
    #[command(flatten)]
    company: CompanyOptions,
    #[command(flatten)]
    pub consent: Consent,
}

impl OutcomeArgs {
    pub fn with(self, args: AnswerArgs) -> CliResult<AnswerRight> {
        Ok(AnswerRight {
            id: self.request,
            outcome: self.outcome,
            ground: args.ground.unwrap_or_default(),
            text: args.text.unwrap_or_default(),
            told: args.told,
            keep: args.company.keep,
            until: args.company.until.parse_future()?.map(OrText::Value),
            by_hand: args.company.by_hand,
            include: args.company.include,
        })
    }
}

#[must_use]
pub fn notes() -> HelpNotes {
    HelpNotes::items::<RequestJson>().example("allod letter write 'Corner Shop' access")
}

pub async fn rights(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(args) => list(session, &args).await,
        Action::Write { request, consent } => {
            let mut request = RequestRight::from(request);
            let peer = session.load_peer(&request.who).await?;
            send_request(session, &mut request, &peer.peer, &peer.id, consent).await
        }
        Action::Show { request } => {
            let request = session.call_or_print_json(ShowRight::new(request)).await?;
            show_request(session, &request).await
        }
        Action::Answer { outcome, details } => {
            let consent = details.consent;
            answer_request(session, outcome.with(details)?, consent).await
        }
        Action::Lend(args) => outcome::lend(session, args).await,
        Action::Withdraw { request } => withdraw(session, request).await,
    }
}

pub async fn withdraw(session: &Session, id: String) -> CliResult {
    let sent = session.call_raw(WithdrawRight::new(id)).await?;
    print_sent(&sent, "rights-withdrawn")
}

/// Sends the answer to a rights request.
pub async fn answer_request(session: &Session, answer: AnswerRight, consent: Consent) -> CliResult {
    let has_effects = matches!(answer.outcome, OutcomeWord::Done | OutcomeWord::Partly);
    if has_effects && !consent.yes {
        outcome::confirm_answer(session, &answer).await?;
    }

    let success = if answer.outcome == OutcomeWord::Extend {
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
        Some(_) => print_delivery_statuses(&sent.deliveries),
    }
}

/// Asks, and sends a request to the peer with this name and this id.
pub async fn send_request(
    session: &Session,
    request: &mut RequestRight,
    name: &str,
    id: &str,
    consent: Consent,
) -> CliResult {
    let is_by_id = id.starts_with(&request.who) && request.who.starts_with("c-");
    request.who = name.to_owned();
    if request.right == RightWord::Rectify && request.paths == [ADDRESS_PATH] {
        // A correction carries values, so it can't name an empty line.
        let preview = PreviewRectification::new(id).paths(&request.paths);
        let lines = session.call(preview).await?.items;
        request.paths = lines.into_iter().map(|line| line.path).collect();
    }

    confirm_request(session, request, is_by_id, consent).await?;
    request.who = id.to_owned();
    print_sent(&session.call_raw(&*request).await?, "rights-requested")
}

/// Shows the request and its recipient, and asks. `is_by_id` says whether the person named the
/// relationship by its id.
async fn confirm_request(
    session: &Session,
    request: &RequestRight,
    is_by_id: bool,
    consent: Consent,
) -> CliResult {
    let peer = session.load_peer(&request.who).await?;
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

async fn list(session: &Session, args: &InOutArgs) -> CliResult {
    let direction = args.direction(RequestDirection::In, RequestDirection::Out);
    session
        .paged_listing(ListRights::new().direction(direction), &args.page)
        .print("rights-none", request_row)
        .await
}

/// Shows a request that went over Allod.
pub async fn show_request(session: &Session, request: &RequestJson) -> CliResult {
    let mut lines = request_row(request);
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

    let facts = request_facts(request);
    outcome::print_outcome(session, request, &facts).await?;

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
