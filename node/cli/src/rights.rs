//! Rights requests: what a company has about a person, and its erasure.

mod outcome;

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerRight, ExplanationJson, ListRights, OutcomeWord, Request, RequestDirection,
    RequestJson, RequestRight, RequestState, RightWord, SentRequestJson, ShowCompany, ShowPeer, ShowRight, StepKind,
    WithdrawRight, Word,
};
use allod_messages::Facts;
use allod_protocol::step::command::{Hindrance, PeerState};
use clap::{Args, Subcommand};
use serde_json::Value;

use self::outcome::{CompanyOptions, LendArgs};
use crate::{
    letters,
    peers::shown,
    terminal::{CliError, Done, Pages, PagingArgs, Row, Screen, Session, answers, asking, forms, notes::Notes},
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
        to: Option<std::path::PathBuf>,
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
    #[arg(long, short)]
    yes: bool,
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
    #[arg(long, short)]
    yes: bool,
}

async fn rights(session: &Session, args: RightsArgs) -> Done {
    let (call, done) = match args.action {
        None => return list(session, &args).await,
        Some(Action::Lend(args)) => return outcome::lend(session, args).await,
        Some(Action::Letter(action)) => return letters::run(session, action).await,
        Some(Action::Show { request, to: Some(to) }) => return letters::export(session, &request, &to).await,
        Some(Action::Show { request, .. }) => return show(session, &request).await,
        Some(Action::Request(args)) => return request(session, *args).await,
        Some(Action::Withdraw { request }) if letters::by_letter(session, &request).await?.is_some() => {
            return letters::note(session, AddLetterStep::new(request, StepKind::Withdrawn)).await;
        }
        Some(Action::Withdraw { request }) => (WithdrawRight::new(request).to_call(), "rights-withdrawn"),
        Some(Action::Answer(AnswerArgs { request, outcome, filing, ground, told, text, company, yes })) => {
            let answer = AnswerRight {
                id: request,
                outcome,
                ground: ground.unwrap_or_default(),
                text: text.unwrap_or_default(),
                told,
                keep: company.keep,
                until: session.typed_end(company.until.as_deref())?,
                by_hand: company.by_hand,
                include: company.include,
            };
            if letters::file_answer(session, &answer, &filing, yes).await? {
                return Ok(());
            }
            if matches!(outcome, OutcomeWord::Done | OutcomeWord::Partly) && !yes {
                outcome::confirm(session, &answer).await?;
            }
            let done = if outcome == OutcomeWord::Extend { "rights-extended" } else { "rights-answered" };
            (answer.to_call(), done)
        }
    };
    say_sent(session, &session.json(call).await?, done)
}

/// It does not end the command with `--json`, since the number of a contract is noted afterwards.
fn say_sent(screen: &Screen, answer: &Value, done: &str) -> Done {
    if screen.is_json() {
        return screen.print_json(answer);
    }
    let sent: SentRequestJson = answers::read(answer)?;
    let facts = facts(screen, &sent.request);
    screen.say(msg!(done, ..facts))?;
    outcome::say(screen, &sent.request, &facts)?;
    outcome::say_left_out(screen, &sent)?;
    match sent.told.first().and_then(|told| told.because.as_ref()).map(Word::known) {
        None if sent.told.is_empty() => screen.say(msg!("rights-not-told", ..facts)),
        None => screen.say(msg!("rights-delivered", ..facts)),
        Some(Some(Hindrance::Offline | Hindrance::Unanswered)) => screen.say(msg!("rights-queued", ..facts)),
        Some(_) => screen.say_with_try(msg!("rights-stuck", ..facts)),
    }
}

/// Sends the request over Allod if the company's node can read it, and otherwise writes a letter.
async fn request(session: &Session, mut args: RequestArgs) -> Done {
    let mut new =
        RequestRight { who: args.who, right: args.right, paths: args.paths, text: args.text.unwrap_or_default() };
    let company = session.call(ShowCompany::new(&new.who)).await?;
    let may_go_direct = args.letter.prepare(session, &new, args.yes).await?;
    if let (Some(peer), Some(relationship), true) = (&company.who.peer, &company.who.relationship, may_go_direct) {
        let own_words = std::mem::take(&mut new.text);
        new.text = args.letter.with_number(&own_words);
        let is_by_id = relationship.starts_with(&new.who) && new.who.starts_with("c-");
        new.who = peer.to_owned();
        if new.right == RightWord::Rectify && new.paths == [ADDRESS_PATH] {
            new.paths = ["street", "postcode", "city"].map(|field| format!("contact/me/{field}")).into();
        }
        confirm(session, &new, is_by_id, args.yes).await?;
        new.who.clone_from(relationship);
        match session.json(&new).await {
            Err(CliError::Failed(failure)) if failure.id == "peer-too-old" => {}
            answer => {
                say_sent(session, &answer?, "rights-requested")?;
                return args.letter.remember(session, &company.who.id).await;
            }
        }
        new.text = own_words;
        session.remark(msg!("letter-too-old", peer));
    }
    letters::request(session, &new, &args.letter, args.yes).await?;
    args.letter.remember(session, &company.who.id).await
}

/// Shows the text and its recipient, and asks.
async fn confirm(session: &Session, new: &RequestRight, is_by_id: bool, yes: bool) -> Done {
    let consent = asking::consent(yes);
    let peer = session.call(ShowPeer::new(&new.who)).await?;
    let facts = facts!(peer = &new.who, paths = new.paths.join(", "));
    // A correction carries values, and a forgotten peer may share its name with the company that the person means.
    if new.right == RightWord::Rectify && peer.state == PeerState::Closed && !is_by_id {
        return Err(CliError::usage(msg!("rights-forgotten", id = &peer.id, ..facts)));
    }
    if session.has_reader(consent.required()?) {
        session.note(&format!("{} {}", session.text(msg!("leaving", ..facts)), shown::unproven(session, &peer)));
        let only = if new.paths.is_empty() { String::new() } else { session.text(msg!("rights-only", ..facts)) };
        for line in [session.text(new.right.message("right")), only, forms::text(&new.text)]
            .iter()
            .filter(|line| !line.is_empty())
        {
            session.note(&format!("  {line}"));
        }
        outcome::note_corrections(session, new).await?;
        let warning = format!("letter-{}", new.right.message("warn"));
        if session.has(&warning) {
            session.notice(msg!(warning, ..facts));
        }
    }
    session.confirm_or_end(consent, msg!("rights-ask", ..facts)).await
}

fn row(screen: &Screen, request: &RequestJson) -> Row {
    let state = match request.letter.as_ref().map(|letter| &letter.proceeding) {
        Some(proceeding) if proceeding.is_in_doubt() => "doubtful",
        Some(proceeding) if proceeding.mishap().is_some() => "bounced",
        _ => request.state.as_str(),
    };
    let is_stopped =
        matches!(request.state.known(), Some(RequestState::Draft | RequestState::Paused | RequestState::Cancelled));
    row! {
        "rights-column-request" => forms::short(&request.request),
        "column-peer" => request.who,
        "column-direction" => screen.term("rights-direction", &request.direction),
        "column-what" => allod_messages::rights::subject(request, screen.lang()),
        "rights-column-due" => if is_stopped { String::new() } else { screen.day(&request.due) },
        "column-state" => screen.term("rights-state", state),
    }
}

async fn list(session: &Session, args: &RightsArgs) -> Done {
    let direction = args.incoming.then_some(RequestDirection::In).or(args.outgoing.then_some(RequestDirection::Out));
    Pages::new(session, ListRights::new().direction(direction), &args.page).show(row, "rights-none").await
}

async fn show(session: &Session, id: &str) -> Done {
    let request = session.answer(ShowRight::new(id)).await?;
    if let Some(letter) = &request.letter {
        return letters::show(session, letter);
    }
    let explained = |at, one: &ExplanationJson| {
        row! {
            at => session.time(&one.at),
            "rights-column-ground" => one.ground,
            "rights-column-text" => one.text,
            "rights-column-passed" => one.passed_to.join(", "),
        }
    };
    let mut lines = row(session, &request);
    lines.extend(row! {
        "rights-column-asked" => session.time(&request.asked),
        "rights-column-paths" => request.paths.join(", "),
        "rights-column-text" => request.text,
        "rights-column-received" => session.time(&request.received),
    });
    lines.extend(request.extension.iter().flat_map(|one| explained("rights-column-extended", one)));
    lines.extend(request.answer.iter().flat_map(|one| explained("column-ended", one)));
    session.properties(&lines)?;
    outcome::show(session, &request, &facts(session, &request)).await?;
    let is_ours = request.is_ours();
    let notes = [
        (request.received.is_none(), "rights-no-receipt"),
        (is_ours && request.state == RequestState::Overdue, "rights-late"),
        (!is_ours && request.in_doubt, "rights-in-doubt"),
        (!is_ours, &request.right.message("rights-how")),
    ];
    let mut notes = notes.into_iter().filter(|(applies, _)| *applies && request.next.is_some());
    notes.try_for_each(|(_, id)| session.say(msg!(id, ..facts(session, &request))))
}

fn facts(screen: &Screen, request: &RequestJson) -> Facts {
    facts!(peer = &request.who, id = forms::short(&request.request), day = screen.day(&request.due))
}
