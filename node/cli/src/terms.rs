//! The commands `terms`, `agreements` and `receipt`.

use std::path::PathBuf;

use allod_api::{
    AcceptTerms, AddTerms, AgreementJson, AnswerProposal, AskDetailJson, AskJson, AskWay, ClauseJson, Items,
    ListAgreements, ListProposals, ListTerms, ProposalJson, ProposeTerms, SetDefaultTerms, ShowAsk, ShowCompany,
    ShowProposal, ShowReceipt, ShowTerms, TermsAnswerWord, TermsChangeJson, TermsChoiceJson, TermsJson, TermsState,
    Word, WriteTermsLetter, company_letter_stem, needs_letter,
};
use allod_client::ClientError;
use allod_messages::{
    for_shell,
    terms::{receipt_text, title},
};
use allod_protocol::{
    model::{id::AskId, refusal::Refusal},
    sharing::terms::{AgreementId, ProposalId, clauses::READY, sets},
    step::command::Delivery,
};
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;

use crate::{
    companies::say_how_to_address,
    peers::shown,
    terminal::{
        CliError, Done, Pages, PagingArgs, Screen, Session, arguments::ListingArgs, forms, joined::Joined,
        letter_files, notes::Notes,
    },
};

commands! {
    Terms(ListingArgs<Action>) => terms,
        Notes::items::<TermsJson>().example("allod terms new mine SD-BASE-DP no-ads");
    Agreements(AgreementsArgs) => agreements, Notes::items::<AgreementJson>();
    Receipt(ReceiptArgs) => receipt,
        Notes::keys(r#"{"@context","@type","dct:identifier","dpv:hasProcess","agreement","signatures",…}"#)
            .example("allod receipt g-7f1k --format iso27560");
}

#[derive(Subcommand)]
pub enum Action {
    Show {
        #[arg(value_name = "REF")]
        set: String,
    },
    Clauses,
    New {
        name: String,
        #[arg(value_name = "CLAUSE", required = true)]
        clauses: Vec<String>,
        #[arg(long)]
        replace: bool,
    },
    Default {
        #[arg(value_name = "REF")]
        set: String,
        #[arg(long = "for", value_name = "PURPOSE|CLASS")]
        scope: Option<String>,
    },
    Propose(ProposeArgs),
    Proposals(AgreementsArgs),
    Answer {
        proposal: String,
        answer: TermsAnswerWord,
        #[arg(value_name = "REF")]
        set: Option<String>,
    },
    Accept {
        #[arg(value_name = "REF", required_unless_present = "none", conflicts_with = "none")]
        sets: Vec<String>,
        #[arg(long)]
        none: bool,
    },
}

#[derive(Args)]
pub struct ProposeArgs {
    who: String,
    #[arg(value_name = "REF")]
    set: String,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

async fn terms(session: &Session, args: ListingArgs<Action>) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(Action::Clauses) => ready_clauses(session),
        Some(Action::Show { set }) if set.starts_with(ProposalId::PREFIX) || set.starts_with(AgreementId::PREFIX) => {
            let one = session.answer(ShowProposal::new(set)).await?;
            show_proposal(session, &one, Detail::MachineLines)?;
            if one.direction == AskWay::Out {
                session.print(&shown::unproven_of(session, &forms::text(&one.who)).await)?;
            }
            Ok(())
        }
        Some(Action::Show { set }) if set.starts_with(AskId::PREFIX) => show_ask(session, set).await,
        Some(Action::Show { set }) => show_set(session, &session.answer(ShowTerms::new(set)).await?, None),
        Some(Action::New { name, clauses, replace }) => {
            let set = session.answer(AddTerms { name, clauses, replace }).await?;
            show_set(session, &set, Some("terms-written"))
        }
        Some(Action::Default { set, scope }) => {
            let set = session.answer(SetDefaultTerms { name: set, scope }).await?;
            let is_built_in = set.terms == sets::BUILT_IN;
            show_set(session, &set, Some(if is_built_in { "terms-chosen-built-in" } else { "terms-chosen" }))
        }
        Some(Action::Propose(args)) => propose(session, args).await,
        Some(Action::Proposals(args)) => proposals(session, args).await,
        Some(Action::Answer { proposal, answer, set }) => {
            if set.is_some() != matches!(answer, TermsAnswerWord::Counter) {
                return Err(CliError::usage(msg!("terms-counter-with-what", id = proposal)));
            }
            let answered = session.answer(AnswerProposal { id: proposal, answer, terms: set }).await?;
            show_proposal(session, &answered, Detail::Sentences)
        }
        Some(Action::Accept { sets, none }) => {
            let id = if none { "terms-accepting-none" } else { "terms-accepting" };
            session.order(AcceptTerms::new(&sets), msg!(id, names = sets.join(", "))).await
        }
    }
}

fn used_for(screen: &Screen, set: &TermsJson) -> String {
    let scope = |scope: &String| {
        let id = format!("terms-scope-{scope}");
        if screen.has(&id) { screen.text(&id) } else { screen.purpose(scope) }
    };
    let accepted = set.accepted.then(|| screen.text("terms-scope-accepted"));
    set.default_for.iter().map(scope).chain(accepted).joined(", ")
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let row = |screen: &Screen, set: &TermsJson| {
        row! {
            "column-agreement" => set.terms,
            "terms-column-name" => title(&set.terms, screen.lang()),
            "terms-column-clauses" => set.clauses.len().to_string(),
            "terms-column-used" => used_for(screen, set),
        }
    };
    Pages::whole(session, ListTerms::new(), page).show(row, "terms-none").await?;
    if session.is_json() { Ok(()) } else { session.say("terms-more") }
}

fn ready_clauses(screen: &Screen) -> Done {
    let all: Vec<ClauseJson> = READY.iter().map(|ready| (&ready.clause()).into()).collect();
    screen.end_if_json(&Items::from_iter(&all))?;
    let row = |screen: &Screen, one: &ClauseJson| {
        row! {
            "terms-column-word" => one.clause,
            "terms-column-kept" => screen.term("terms-kept", &one.kept_by),
            "terms-column-sentence" => one.said(screen.lang()),
        }
    };
    screen.print_table(&all, row)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    Sentences,
    MachineLines,
}

fn clause_lines(screen: &Screen, clauses: &[ClauseJson], detail: Detail) -> Vec<String> {
    let mut lines = Vec::new();
    for (one, number) in clauses.iter().zip(1..) {
        lines.push(format!("{number:>3}. {} ({})", one.said(screen.lang()), screen.term("terms-kept", &one.kept_by)));
        lines.extend((detail == Detail::MachineLines).then(|| format!("     {}", forms::text(&one.machine))));
    }
    lines
}

fn change_lines(screen: &Screen, changes: &[TermsChangeJson]) -> Vec<String> {
    let line = |id: &str, clause: &Option<ClauseJson>| {
        let said = match clause {
            Some(clause) => screen.text(msg!("terms-quoted", text = clause.said(screen.lang()))),
            None => screen.text("terms-says-nothing"),
        };
        screen.text(msg!(id, text = said))
    };
    let pairs = changes.iter().map(|one| [line("terms-you-say", &one.person), line("terms-it-says", &one.company)]);
    pairs.flat_map(|[ours, theirs]| [format!("  - {ours}"), format!("    {theirs}")]).collect()
}

fn show_set(screen: &Screen, set: &TermsJson, done: Option<&str>) -> Done {
    screen.properties(&row! {
        "column-agreement" => title(&set.terms, screen.lang()),
        "terms-column-used" => used_for(screen, set),
    })?;
    screen.print_lines(clause_lines(screen, &set.clauses, done.map_or(Detail::MachineLines, |_| Detail::Sentences)))?;
    if done.is_some() && !sets::covers_basics(&set.clauses.iter().map(|one| one.machine.as_str()).collect::<Vec<_>>()) {
        screen.say("terms-weaker")?;
    }
    let warning = (done.is_some() && set.clauses.iter().any(ClauseJson::is_own)).then_some("terms-own-words");
    warning.into_iter().chain(done).try_for_each(|id| screen.say(msg!(id, name = for_shell(&set.terms))))
}

fn show_proposal(screen: &Screen, one: &ProposalJson, detail: Detail) -> Done {
    let id = forms::short(one.agreement.as_ref().unwrap_or(&one.proposal));
    let facts = facts!(peer = &one.who, id = &id);
    screen.print(&format!("{} ({id})", screen.text(msg!(one.standing(), ..facts))))?;
    screen.print_lines(clause_lines(screen, &one.clauses, detail))?;
    if one.until.is_some() {
        screen.say(msg!("terms-until", day = one.until))?;
    }
    if !one.changes.is_empty() && one.direction == AskWay::Out {
        screen.say(msg!("terms-changes", ..facts))?;
        screen.print_lines(change_lines(screen, &one.changes))?;
    }
    if one.told.iter().any(|told| told.state != Delivery::Delivered) {
        screen.say(msg!("terms-queued", ..facts))?;
    }
    let next = |answer: &Word<TermsAnswerWord>| match answer.known() {
        Some(TermsAnswerWord::Decline) if one.direction == AskWay::Out => {
            screen.say(msg!("terms-next-insist", ..facts))
        }
        _ => screen.say(msg!(format!("terms-next-{answer}"), ..facts)),
    };
    one.answers.iter().try_for_each(next)
}

async fn show_ask(session: &Session, id: String) -> Done {
    let AskDetailJson { ask: AskJson { ask, peer, .. }, under, .. } = session.call(ShowAsk::new(&id)).await?;
    let Some(choice) = under else { return Err(Refusal::TermsAnswered { id }.into()) };
    session.end_if_json(&choice)?;
    session.print_lines(choice_lines(session, &ask, &peer, Some(&choice)))?;
    session.print(&shown::unproven_of(session, &peer).await)?;
    if choice.state == TermsState::BuiltIn {
        session.print_lines(clause_lines(session, &choice.clauses, Detail::Sentences))?;
    }
    let theirs: Vec<ClauseJson> = choice.changes.into_iter().filter_map(|change| change.company).collect();
    if !theirs.is_empty() {
        session.say("terms-page-machine")?;
    }
    session.print_lines(clause_lines(session, &theirs, Detail::MachineLines))
}

/// Returns the lines about the terms that a person reads before answering an ask. The built-in terms have none.
pub fn choice_lines(screen: &Screen, ask: &str, peer: &str, choice: Option<&TermsChoiceJson>) -> Vec<String> {
    let Some(choice) = choice.filter(|choice| choice.state != TermsState::BuiltIn) else { return Vec::new() };
    let facts = facts!(peer, id = forms::short(choice.proposal.as_deref().unwrap_or(ask)));
    let mut lines = vec![screen.text(msg!(choice.standing(), ..facts))];
    if choice.changes.is_empty() {
        lines.extend(clause_lines(screen, &choice.clauses, Detail::Sentences));
    }
    lines.extend(change_lines(screen, &choice.changes));
    if choice.needs_answer() {
        lines.extend(["terms-next-accept", "terms-next-insist"].map(|id| screen.text(msg!(id, ..facts))));
    }
    lines
}

#[derive(Serialize)]
struct ProposedByLetterJson<'a> {
    proposal: Option<String>,
    state: &'a str,
    via: &'a str,
    files: &'a [String],
}

/// Sends terms through Allod, or writes a letter to a company that cannot sign there.
async fn propose(session: &Session, args: ProposeArgs) -> Done {
    let until = session.typed_end(args.until.as_deref())?;
    let request = ProposeTerms::new(&args.who, &args.set).until(until.clone());
    match session.try_json(request).await {
        Ok(answer) => {
            return show_proposal(session, &session.json_or(&answer)?, Detail::Sentences);
        }
        Err(ClientError::Answered(error)) if needs_letter(&error.id) => {}
        Err(error) => return Err(session.explain(error)),
    }
    if until.is_some() {
        return Err(CliError::usage(msg!("terms-letter-has-no-end", peer = args.who)));
    }
    let letter = session.call(WriteTermsLetter::new(&args.set, &args.who).lang(session.lang().as_str())).await?;
    let files =
        letter_files::save(&letter, session, args.to.as_deref(), &company_letter_stem("terms", &args.who), &[])?;
    session.end_if_json(&ProposedByLetterJson { proposal: None, state: "proposed", via: "letter", files: &files })?;
    session.write(allod_messages::plain_lines(&letter.text()).as_bytes())?;
    session.print("")?;
    let company = session.call(ShowCompany::new(&args.who)).await?;
    if !company.who.is_confirmed() {
        say_how_to_address(session, &company.who);
    }
    session.say(msg!("terms-letter-written", peer = company.who.company, files = files.join(", ")))
}

#[derive(Args)]
pub struct AgreementsArgs {
    #[arg(value_name = "WHO")]
    peer: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn proposals(session: &Session, args: AgreementsArgs) -> Done {
    let row = |screen: &Screen, one: &ProposalJson| {
        row! {
            "terms-column-proposal" => forms::short(&one.proposal),
            "column-at" => screen.time(&one.at),
            "column-state" => screen.text(msg!(one.standing(), peer = &one.who)),
        }
    };
    Pages::new(session, ListProposals::new().who(args.peer), &args.page).show(row, "terms-none").await
}

async fn agreements(session: &Session, args: AgreementsArgs) -> Done {
    let row = |screen: &Screen, one: &AgreementJson| {
        let is_proposal = one.terms.starts_with(ProposalId::PREFIX);
        row! {
            "terms-column-agreement" => forms::short(&one.agreement),
            "column-peer" => one.who,
            "column-agreement" => if is_proposal { forms::short(&one.terms) } else { forms::text(&one.terms) },
            "terms-column-signed" => screen.time(&one.since),
            "column-until" => if one.ended { screen.text("terms-ended") } else { screen.time(&one.until) },
        }
    };
    Pages::new(session, ListAgreements::new().who(args.peer), &args.page).show(row, "terms-no-agreements").await
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    Text,
    Iso27560,
}

#[derive(Args)]
pub struct ReceiptArgs {
    grant: String,
    #[arg(long)]
    format: Option<Format>,
}

async fn receipt(session: &Session, args: ReceiptArgs) -> Done {
    let receipt = session.json(ShowReceipt::new(&args.grant)).await?;
    if session.is_json() || args.format == Some(Format::Iso27560) {
        return session.print_json(&receipt);
    }
    session.write(receipt_text(&receipt, session.lang()).as_bytes())
}
