//! The commands `terms`, `agreements` and `receipt`.

use std::path::PathBuf;

use allod_protocol::{
    model::{id::AskId, refusal::Refusal},
    sharing::terms::{AgreementId, ProposalId, clauses::READY, sets},
};
use clap::{Args, Subcommand, ValueEnum};
use serde_json::{Value, json};

use super::{
    json::{AgreementJson, ProposalJson, TermsJson, title},
    routes::TermsAnswerWord,
};
use crate::{
    api::json::{AskDetailJson, AskJson, ClauseJson, TermsChangeJson, TermsChoiceJson},
    cli::{CliError, Done, Page, Pages, Screen, Session, answers, forms},
    client::{ClientError, Url},
    features::{
        companies::{commands::say_how_to_address, who::CompanyJson},
        peers::shown,
    },
    letter::Letter,
    messages::{Facts, for_shell},
};

#[derive(Args, Debug)]
pub struct TermsArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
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

#[derive(Args, Debug)]
struct ProposeArgs {
    who: String,
    #[arg(value_name = "REF")]
    set: String,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

pub async fn terms(session: &Session, args: TermsArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/terms"));
    match args.action {
        None => list(session, &args.page).await,
        Some(Action::Clauses) => ready_clauses(screen),
        Some(Action::Show { set }) if set.starts_with(ProposalId::PREFIX) || set.starts_with(AgreementId::PREFIX) => {
            let one = session.get(&Url::new("/v1/proposals").part(&set)).await?;
            show_proposal(screen, &one, Detail::MachineLines)?;
            let one: ProposalJson = answers::read(&one)?;
            if !screen.is_json() && one.direction == "out" {
                screen.print(&shown::unproven_of(session, &forms::text(&one.who)).await)?;
            }
            Ok(())
        }
        Some(Action::Show { set }) if set.starts_with(AskId::PREFIX) => show_ask(session, set).await,
        Some(Action::Show { set }) => show_set(screen, &session.get(&url.part(&set)).await?, None),
        Some(Action::New { name, clauses, replace }) => {
            let set = session.post(&url, json!({ "name": name, "clauses": clauses, "replace": replace })).await?;
            show_set(screen, &set, Some("terms-written"))
        }
        Some(Action::Default { set, scope }) => {
            let set = session.post(&url.part(&set).word("default"), json!({ "for": scope })).await?;
            let is_built_in = answers::read::<TermsJson>(&set)?.terms == sets::BUILT_IN;
            show_set(screen, &set, Some(if is_built_in { "terms-chosen-built-in" } else { "terms-chosen" }))
        }
        Some(Action::Propose(args)) => propose(session, args).await,
        Some(Action::Proposals(args)) => proposals(session, args).await,
        Some(Action::Answer { proposal, answer, set }) => {
            if set.is_some() != matches!(answer, TermsAnswerWord::Counter) {
                return Err(CliError::usage("terms-counter-with-what", Facts::none().text("id", proposal)));
            }
            let url = Url::new("/v1/proposals").part(&proposal).word("answer");
            show_proposal(
                screen,
                &session.post(&url, json!({ "answer": answer, "terms": set })).await?,
                Detail::Sentences,
            )
        }
        Some(Action::Accept { sets, none }) => {
            let answer = session.post(&Url::new("/v1/accepted-terms"), json!({ "terms": sets })).await?;
            let id = if none { "terms-accepting-none" } else { "terms-accepting" };
            screen.json_or_say(&answer, id, &Facts::none().text("names", sets.join(", ")))
        }
    }
}

fn used_for(screen: &Screen, set: &TermsJson) -> String {
    let scope = |scope: &String| {
        let id = format!("terms-scope-{scope}");
        if screen.has(&id) { screen.word(&id) } else { screen.purpose(scope) }
    };
    let accepted = set.accepted.then(|| screen.word("terms-scope-accepted"));
    set.default_for.iter().map(scope).chain(accepted).collect::<Vec<_>>().join(", ")
}

async fn list(session: &Session, page: &Page) -> Done {
    let row = |screen: &Screen, set: &TermsJson| {
        vec![
            ("column-agreement", forms::text(&set.terms)),
            ("terms-column-name", title(&set.terms, screen.lang())),
            ("terms-column-clauses", set.clauses.len().to_string()),
            ("terms-column-used", used_for(screen, set)),
        ]
    };
    Pages::whole(session, Url::new("/v1/terms"), page).show(row, "terms-none").await?;
    if session.screen.is_json() { Ok(()) } else { session.screen.say("terms-more", &Facts::none()) }
}

fn ready_clauses(screen: &Screen) -> Done {
    let all: Vec<ClauseJson> = READY.iter().map(|ready| (&ready.clause()).into()).collect();
    if screen.is_json() {
        return screen.json(&json!({ "items": all }));
    }
    let row = |screen: &Screen, one: &ClauseJson| {
        vec![
            ("terms-column-word", one.clause.clone()),
            ("terms-column-kept", screen.term("terms-kept", &one.kept_by)),
            ("terms-column-sentence", one.said(screen.lang())),
        ]
    };
    screen.table(screen.tabulate(&all, row))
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
    let line = |id, clause: &Option<ClauseJson>| {
        let said = match clause {
            Some(clause) => screen.text("terms-quoted", &Facts::none().text("text", clause.said(screen.lang()))),
            None => screen.word("terms-says-nothing"),
        };
        screen.text(id, &Facts::none().text("text", said))
    };
    let pairs = changes.iter().map(|one| [line("terms-you-say", &one.person), line("terms-it-says", &one.company)]);
    pairs.flat_map(|[ours, theirs]| [format!("  - {ours}"), format!("    {theirs}")]).collect()
}

fn print(screen: &Screen, lines: &[String]) -> Done {
    lines.iter().try_for_each(|line| screen.print(line))
}

fn show_set(screen: &Screen, answer: &Value, done: Option<&str>) -> Done {
    let Some(set) = screen.json_or::<TermsJson>(answer)? else { return Ok(()) };
    screen.properties(&[
        ("column-agreement", title(&set.terms, screen.lang())),
        ("terms-column-used", used_for(screen, &set)),
    ])?;
    print(screen, &clause_lines(screen, &set.clauses, done.map_or(Detail::MachineLines, |_| Detail::Sentences)))?;
    if done.is_some() && !sets::covers_basics(&set.clauses.iter().map(|one| one.machine.as_str()).collect::<Vec<_>>()) {
        screen.say("terms-weaker", &Facts::none())?;
    }
    let warning = (done.is_some() && set.clauses.iter().any(ClauseJson::is_own)).then_some("terms-own-words");
    warning
        .into_iter()
        .chain(done)
        .try_for_each(|id| screen.say(id, &Facts::none().text("name", for_shell(&set.terms))))
}

fn show_proposal(screen: &Screen, answer: &Value, detail: Detail) -> Done {
    let Some(one) = screen.json_or::<ProposalJson>(answer)? else { return Ok(()) };
    let id = forms::short(one.agreement.as_ref().unwrap_or(&one.proposal));
    let facts = Facts::none().text("peer", &one.who).text("id", &id);
    screen.print(&format!("{} ({id})", screen.text(&one.standing(), &facts)))?;
    print(screen, &clause_lines(screen, &one.clauses, detail))?;
    if one.until.is_some() {
        screen.say("terms-until", &Facts::none().text("day", screen.time(&one.until)))?;
    }
    if !one.changes.is_empty() && one.direction == "out" {
        screen.say("terms-changes", &facts)?;
        print(screen, &change_lines(screen, &one.changes))?;
    }
    if one.told.iter().any(|told| told.state != "delivered") {
        screen.say("terms-queued", &facts)?;
    }
    let next = |answer: &String| match answer.as_str() {
        "decline" if one.direction == "out" => screen.say("terms-next-insist", &facts),
        answer => screen.say(&format!("terms-next-{answer}"), &facts),
    };
    one.answers.iter().try_for_each(next)
}

async fn show_ask(session: &Session, id: String) -> Done {
    let screen = &session.screen;
    let AskDetailJson { ask: AskJson { ask, peer, .. }, under, .. } =
        session.fetch(&Url::new("/v1/asks").part(&id)).await?;
    let Some(choice) = under else { return Err(Refusal::TermsAnswered { id }.into()) };
    if screen.is_json() {
        return screen.json(&json!(choice));
    }
    print(screen, &choice_lines(screen, &ask, &peer, Some(&choice)))?;
    screen.print(&shown::unproven_of(session, &peer).await)?;
    if choice.state == "built_in" {
        print(screen, &clause_lines(screen, &choice.clauses, Detail::Sentences))?;
    }
    let theirs: Vec<ClauseJson> = choice.changes.into_iter().filter_map(|change| change.company).collect();
    if !theirs.is_empty() {
        screen.say("terms-page-machine", &Facts::none())?;
    }
    print(screen, &clause_lines(screen, &theirs, Detail::MachineLines))
}

/// Returns the lines about the terms that a person reads before answering an ask. The built-in terms have none.
pub fn choice_lines(screen: &Screen, ask: &str, peer: &str, choice: Option<&TermsChoiceJson>) -> Vec<String> {
    let Some(choice) = choice.filter(|choice| choice.state != "built_in") else { return Vec::new() };
    let facts = Facts::none().text("peer", peer).text("id", forms::short(choice.proposal.as_deref().unwrap_or(ask)));
    let mut lines = vec![screen.text(&choice.standing(), &facts)];
    if choice.changes.is_empty() {
        lines.extend(clause_lines(screen, &choice.clauses, Detail::Sentences));
    }
    lines.extend(change_lines(screen, &choice.changes));
    if ["differs", "countered"].contains(&choice.state.as_str()) {
        lines.extend(["terms-next-accept", "terms-next-insist"].map(|id| screen.text(id, &facts)));
    }
    lines
}

/// Sends terms through Allod, or writes a letter to a company that cannot sign there.
async fn propose(session: &Session, args: ProposeArgs) -> Done {
    let (screen, until) = (&session.screen, forms::end(session, args.until.as_deref())?);
    let request = json!({ "who": args.who, "terms": args.set, "until": until });
    match session.client.post(&Url::new("/v1/proposals"), request).await {
        Ok(answer) => return show_proposal(screen, &answer, Detail::Sentences),
        Err(ClientError::Answered(error)) if super::letter::is_needed(&error) => {}
        Err(error) => return Err(session.explain(error)),
    }
    if until.is_some() {
        return Err(CliError::usage("terms-letter-has-no-end", Facts::none().text("peer", args.who)));
    }
    let url = Url::new("/v1/terms").part(&args.set).word("letter").with("who", &args.who);
    let letter: Letter = answers::read(&session.get(&url.with("lang", screen.lang().as_str())).await?)?;
    let files = letter.save(screen, args.to.as_deref(), &super::letter::stem(&args.who), &[])?;
    if screen.is_json() {
        return screen.json(&json!({ "proposal": null, "state": "proposed", "via": "letter", "files": files }));
    }
    screen.write(crate::messages::plain_lines(&letter.text()).as_bytes())?;
    screen.print("")?;
    let company: CompanyJson = session.fetch(&Url::new("/v1/companies").part(&args.who)).await?;
    if !company.who.is_confirmed() {
        say_how_to_address(screen, &company.who);
    }
    screen.say("terms-letter-written", &Facts::none().text("peer", company.who.company).text("files", files.join(", ")))
}

#[derive(Args, Debug)]
pub struct AgreementsArgs {
    #[arg(value_name = "WHO")]
    peer: Option<String>,
    #[command(flatten)]
    page: Page,
}

async fn proposals(session: &Session, args: AgreementsArgs) -> Done {
    let row = |screen: &Screen, one: &ProposalJson| {
        vec![
            ("terms-column-proposal", forms::short(&one.proposal)),
            ("column-at", screen.time(&one.at)),
            ("column-state", screen.text(&one.standing(), &Facts::none().text("peer", &one.who))),
        ]
    };
    let url = Url::new("/v1/proposals").with_some("who", args.peer.as_deref());
    Pages::new(session, url, &args.page).show(row, "terms-none").await
}

pub async fn agreements(session: &Session, args: AgreementsArgs) -> Done {
    let row = |screen: &Screen, one: &AgreementJson| {
        vec![
            ("terms-column-agreement", forms::short(&one.agreement)),
            ("column-peer", forms::text(&one.who)),
            (
                "column-agreement",
                if one.terms.starts_with(ProposalId::PREFIX) {
                    forms::short(&one.terms)
                } else {
                    forms::text(&one.terms)
                },
            ),
            ("terms-column-signed", screen.time(&one.since)),
            ("column-until", if one.ended { screen.word("terms-ended") } else { screen.time(&one.until) }),
        ]
    };
    let url = Url::new("/v1/agreements").with_some("who", args.peer.as_deref());
    Pages::new(session, url, &args.page).show(row, "terms-no-agreements").await
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    Text,
    Iso27560,
}

#[derive(Args, Debug)]
pub struct ReceiptArgs {
    grant: String,
    #[arg(long)]
    format: Option<Format>,
}

pub async fn receipt(session: &Session, args: ReceiptArgs) -> Done {
    let (screen, receipt) =
        (&session.screen, session.get(&Url::new("/v1/grants").part(&args.grant).word("receipt")).await?);
    if screen.is_json() || args.format == Some(Format::Iso27560) {
        return screen.json(&receipt);
    }
    screen.write(super::receipt::as_text(&receipt, screen.lang()).as_bytes())
}
