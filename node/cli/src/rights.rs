//! Rights requests: what a company has about a person, and its erasure.

mod outcome;

use std::path::PathBuf;

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerRight, ExplanationJson, ListRights, OrText, OutcomeWord,
    RequestDirection, RequestJson, RequestRight, RequestState, RightWord, SentRequestJson,
    ShowCompany, ShowPeer, ShowRight, StepKind, WithdrawRight,
};
use allod_messages::{Facts, plain};
use allod_protocol::step::command::{Hindrance, PeerState};
use clap::{Args, Subcommand};
use serde_json::Value;

use self::outcome::{CompanyOptions, LendArgs};
use crate::{
    letters,
    peers::shown,
    terminal::{
        CliError, Consent, Done, PagingArgs, Row, Session, answers,
        forms::{say_with_try, short_form, utc_day},
        notes::Notes,
        screen::{
            has_message, is_json, lang, note, notice, print_json, print_lines, print_properties,
            remark, say, term, translate, translate_those,
        },
    },
};

commands! {
    Rights(RightsArgs) => rights,
        Notes::items::<RequestJson>().example("allod rights request 'Corner Shop' access");
}

#[derive(Args)]
pub struct RightsArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long = "in", conflicts_with = "outgoing")]
    incoming: bool,
    #[arg(long = "out")]
    outgoing: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
enum Action {
    Request(Box<RequestArgs>),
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
struct RequestArgs {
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
struct AnswerArgs {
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

async fn rights(session: &Session, args: RightsArgs) -> Done {
    let Some(action) = args.action else {
        return list(session, &args).await;
    };

    match action {
        Action::Request(args) => request(session, *args).await,
        Action::Show {
            request,
            to: Some(file),
        } => letters::export(session, &request, &file).await,
        Action::Show { request, to: None } => show(session, &request).await,
        Action::Answer(args) => answer_request(session, args).await,
        Action::Lend(args) => outcome::lend(session, args).await,
        Action::Withdraw { request } => withdraw(session, request).await,
        Action::Letter(action) => letters::run(session, action).await,
    }
}

async fn withdraw(session: &Session, id: String) -> Done {
    if letters::by_letter(session, &id).await?.is_some() {
        let step = AddLetterStep::new(id, StepKind::Withdrawn);
        return letters::add_step(session, step).await;
    }

    let sent = session.json(WithdrawRight::new(id)).await?;
    say_sent(&sent, "rights-withdrawn")
}

/// Sends the answer to a rights request, or files the answer that came to a letter.
async fn answer_request(session: &Session, args: AnswerArgs) -> Done {
    let answer = AnswerRight {
        id: args.request,
        outcome: args.outcome,
        ground: args.ground.unwrap_or_default(),
        text: args.text.unwrap_or_default(),
        told: args.told,
        keep: args.company.keep,
        until: args.company.until.end()?.map(OrText::Value),
        by_hand: args.company.by_hand,
        include: args.company.include,
    };
    if letters::file_answer(session, &answer, &args.filing, args.consent).await? {
        return Ok(());
    }

    let has_effects = matches!(args.outcome, OutcomeWord::Done | OutcomeWord::Partly);
    if has_effects && !args.consent.yes {
        outcome::confirm(session, &answer).await?;
    }

    let success = if args.outcome == OutcomeWord::Extend {
        "rights-extended"
    } else {
        "rights-answered"
    };
    say_sent(&session.json(answer).await?, success)
}

/// Prints the message `done`, the effects of what was sent, and whether it was delivered.
///
/// With `--json` it does not end the command, since the caller may still save a contract number.
fn say_sent(answer: &Value, done: &str) -> Done {
    if is_json() {
        return print_json(answer);
    }

    let sent: SentRequestJson = answers::read(answer)?;
    let facts = facts(&sent.request);
    say(msg!(done, ..facts))?;
    outcome::say_effects(&sent.request, &facts)?;
    outcome::say_left_out(&sent)?;

    let Some(status) = sent.told.first() else {
        return say(msg!("rights-not-told", ..facts));
    };
    let Some(hindrance) = &status.because else {
        return say(msg!("rights-delivered", ..facts));
    };
    match hindrance.known() {
        Some(Hindrance::OlderCopy | Hindrance::Forked | Hindrance::Contested) | None => {
            say_with_try(msg!("rights-stuck", ..facts))
        }
        Some(_) => crate::terminal::forms::say_told(&sent.told),
    }
}

/// Sends the request over Allod if the company's node can read it, and otherwise writes a letter.
async fn request(session: &Session, mut args: RequestArgs) -> Done {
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
        request.text = args.letter.with_number(&typed_text);
        let is_by_id = relationship.starts_with(&request.who) && request.who.starts_with("c-");
        request.who = peer.to_owned();
        if request.right == RightWord::Rectify && request.paths == [ADDRESS_PATH] {
            request.paths = ["street", "postcode", "city"]
                .map(|field| format!("contact/me/{field}"))
                .into();
        }

        confirm(session, &request, is_by_id, args.consent).await?;
        request.who.clone_from(relationship);
        match session.json(&request).await {
            Err(CliError::Failed(failure)) if failure.id == "peer-too-old" => {}
            answer => {
                say_sent(&answer?, "rights-requested")?;
                return args.letter.remember(session, &company.who.id).await;
            }
        }

        request.text = typed_text;
        remark(msg!("letter-too-old", peer));
    }

    letters::request(session, &request, &args.letter, args.consent).await?;
    args.letter.remember(session, &company.who.id).await
}

/// Shows the request and its recipient, and asks. `is_by_id` says whether the person named the
/// relationship by its id.
async fn confirm(
    session: &Session,
    request: &RequestRight,
    is_by_id: bool,
    consent: Consent,
) -> Done {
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

    if consent.required()?.has_reader() {
        note(&format!(
            "{} {}",
            translate(msg!("leaving", ..facts)),
            shown::unproven(&peer)
        ));
        note(&format!("  {}", translate(request.right.message("right"))));
        if !request.paths.is_empty() {
            note(&format!("  {}", translate(msg!("rights-only", ..facts))));
        }
        let text = plain(&request.text);
        if !text.is_empty() {
            note(&format!("  {text}"));
        }

        outcome::note_corrections(session, request).await?;
        let warning = format!("letter-{}", request.right.message("warn"));
        if has_message(&warning) {
            notice(msg!(warning, ..facts));
        }
    }
    consent.confirm(msg!("rights-ask", ..facts)).await
}

fn row(request: &RequestJson) -> Row {
    let state = match request.letter.as_ref().map(|letter| &letter.proceeding) {
        Some(proceeding) if proceeding.is_in_doubt() => "doubtful",
        Some(proceeding) if proceeding.mishap().is_some() => "bounced",
        _ => request.state.as_str(),
    };
    let is_stopped = matches!(
        request.state.known(),
        Some(RequestState::Draft | RequestState::Paused | RequestState::Cancelled)
    );

    row! {
        "rights-column-request" => short_form(&request.request),
        "column-peer" => request.who,
        "column-direction" => term("rights-direction", &request.direction),
        "column-what" => allod_messages::rights::subject(request, lang()),
        "rights-column-due" => (!is_stopped).then(|| utc_day(&request.due)),
        "column-state" => term("rights-state", state),
    }
}

async fn list(session: &Session, args: &RightsArgs) -> Done {
    let direction = if args.incoming {
        Some(RequestDirection::In)
    } else if args.outgoing {
        Some(RequestDirection::Out)
    } else {
        None
    };
    session
        .pages(ListRights::new().direction(direction), &args.page)
        .show("rights-none", row)
        .await
}

async fn show(session: &Session, id: &str) -> Done {
    let request = session.answer(ShowRight::new(id)).await?;
    if let Some(letter) = &request.letter {
        return letters::show(letter);
    }

    let mut lines = row(&request);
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

    let facts = facts(&request);
    outcome::show(session, &request, &facts).await?;

    let is_ours = request.is_ours();
    let notes = [
        ("rights-no-receipt", request.received.is_none()),
        (
            "rights-late",
            is_ours && request.state == RequestState::Overdue,
        ),
        ("rights-in-doubt", !is_ours && request.in_doubt),
        (&request.right.message("rights-how"), !is_ours),
    ];

    if request.next.is_some() {
        print_lines(translate_those(&notes, &facts))
    } else {
        Ok(())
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

fn facts(request: &RequestJson) -> Facts {
    facts!(
        peer = &request.who,
        id = &request.request,
        day = utc_day(&request.due)
    )
}
