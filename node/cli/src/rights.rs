//! Rights requests: what a company has about a person, and its erasure.

mod outcome;

use std::path::PathBuf;

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerRight, ExplanationJson, ListRights, OutcomeWord, Request,
    RequestDirection, RequestJson, RequestRight, RequestState, RightWord, SentRequestJson,
    ShowCompany, ShowPeer, ShowRight, StepKind, WithdrawRight, Word,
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
            has_message, is_json, lang, note, note_lines, notice, print_json, print_lines,
            print_properties, remark, say, term, translate, translate_those,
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

    let (call, done) = match action {
        Action::Lend(args) => return outcome::lend(session, args).await,
        Action::Letter(action) => return letters::run(session, action).await,
        Action::Show {
            request,
            to: Some(to),
        } => return letters::export(session, &request, &to).await,
        Action::Show { request, .. } => return show(session, &request).await,
        Action::Request(args) => return request(session, *args).await,
        Action::Withdraw { request } if letters::by_letter(session, &request).await?.is_some() => {
            return letters::add_step(session, AddLetterStep::new(request, StepKind::Withdrawn))
                .await;
        }
        Action::Withdraw { request } => (WithdrawRight::new(request).to_call(), "rights-withdrawn"),
        Action::Answer(AnswerArgs {
            request,
            outcome,
            filing,
            ground,
            told,
            text,
            company,
            consent,
        }) => {
            let answer = AnswerRight {
                id: request,
                outcome,
                ground: ground.unwrap_or_default(),
                text: text.unwrap_or_default(),
                told,
                keep: company.keep,
                until: company.until.end()?,
                by_hand: company.by_hand,
                include: company.include,
            };

            if letters::file_answer(session, &answer, &filing, consent).await? {
                return Ok(());
            }
            if matches!(outcome, OutcomeWord::Done | OutcomeWord::Partly) && !consent.yes {
                outcome::confirm(session, &answer).await?;
            }

            let done = if outcome == OutcomeWord::Extend {
                "rights-extended"
            } else {
                "rights-answered"
            };
            (answer.to_call(), done)
        }
    };
    say_sent(&session.json(call).await?, done)
}

/// It does not end the command with `--json`, since the number of a contract is noted afterwards.
fn say_sent(answer: &Value, done: &str) -> Done {
    if is_json() {
        return print_json(answer);
    }

    let sent: SentRequestJson = answers::read(answer)?;
    let facts = facts(&sent.request);
    say(msg!(done, ..facts))?;
    outcome::say_effects(&sent.request, &facts)?;
    outcome::say_left_out(&sent)?;
    match sent
        .told
        .first()
        .and_then(|told| told.because.as_ref())
        .map(Word::known)
    {
        None if sent.told.is_empty() => say(msg!("rights-not-told", ..facts)),
        None => say(msg!("rights-delivered", ..facts)),
        Some(Some(Hindrance::OlderCopy | Hindrance::Forked | Hindrance::Contested) | None) => {
            say_with_try(msg!("rights-stuck", ..facts))
        }
        Some(Some(_)) => crate::terminal::forms::say_told(&sent.told),
    }
}

/// Sends the request over Allod if the company's node can read it, and otherwise writes a letter.
async fn request(session: &Session, mut args: RequestArgs) -> Done {
    let mut new = RequestRight {
        who: args.who,
        right: args.right,
        paths: args.paths,
        text: args.text.unwrap_or_default(),
    };
    let company = session.call(ShowCompany::new(&new.who)).await?;
    let may_go_direct = args.letter.prepare(session, &new, args.consent).await?;
    if let (Some(peer), Some(relationship), true) =
        (&company.who.peer, &company.who.relationship, may_go_direct)
    {
        let own_words = std::mem::take(&mut new.text);
        new.text = args.letter.with_number(&own_words);
        let is_by_id = relationship.starts_with(&new.who) && new.who.starts_with("c-");
        new.who = peer.to_owned();
        if new.right == RightWord::Rectify && new.paths == [ADDRESS_PATH] {
            new.paths = ["street", "postcode", "city"]
                .map(|field| format!("contact/me/{field}"))
                .into();
        }

        confirm(session, &new, is_by_id, args.consent).await?;
        new.who.clone_from(relationship);
        match session.json(&new).await {
            Err(CliError::Failed(failure)) if failure.id == "peer-too-old" => {}
            answer => {
                say_sent(&answer?, "rights-requested")?;
                return args.letter.remember(session, &company.who.id).await;
            }
        }

        new.text = own_words;
        remark(msg!("letter-too-old", peer));
    }

    letters::request(session, &new, &args.letter, args.consent).await?;
    args.letter.remember(session, &company.who.id).await
}

/// Shows the text and its recipient, and asks.
async fn confirm(session: &Session, new: &RequestRight, is_by_id: bool, consent: Consent) -> Done {
    let peer = session.call(ShowPeer::new(&new.who)).await?;
    let facts = facts!(peer = &new.who, paths = new.paths.join(", "));
    // A correction carries values, and a forgotten peer may share its name with the company that
    // the person means.
    if new.right == RightWord::Rectify && peer.state == PeerState::Closed && !is_by_id {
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
        let only = (!new.paths.is_empty()).then(|| translate(msg!("rights-only", ..facts)));
        let lines = [
            translate(new.right.message("right")),
            only.unwrap_or_default(),
            plain(&new.text),
        ];

        note_lines(
            lines
                .iter()
                .filter(|line| !line.is_empty())
                .map(|line| format!("  {line}")),
        );
        outcome::note_corrections(session, new).await?;
        let warning = format!("letter-{}", new.right.message("warn"));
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
    let direction = args
        .incoming
        .then_some(RequestDirection::In)
        .or(args.outgoing.then_some(RequestDirection::Out));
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

    let explained = |at, one: &ExplanationJson| {
        row! {
            at => one.at,
            "rights-column-ground" => one.ground,
            "rights-column-text" => one.text,
            "rights-column-passed" => one.passed_to,
        }
    };
    let mut lines = row(&request);

    lines.extend(row! {
        "rights-column-asked" => request.asked,
        "rights-column-paths" => request.paths,
        "rights-column-text" => request.text,
        "rights-column-received" => request.received,
    });
    lines.extend(
        request
            .extension
            .iter()
            .flat_map(|one| explained("rights-column-extended", one)),
    );

    lines.extend(
        request
            .answer
            .iter()
            .flat_map(|one| explained("column-ended", one)),
    );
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

fn facts(request: &RequestJson) -> Facts {
    facts!(
        peer = &request.who,
        id = &request.request,
        day = utc_day(&request.due)
    )
}
