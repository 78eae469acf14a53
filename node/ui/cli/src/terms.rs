//! The commands `terms`, `terms agreements` and `loans receipt`: the terms under which a person
//! lends, and the proof of what both sides signed.

use std::path::PathBuf;

use allod_api::{
    AcceptTerms, AddTerms, AgreementJson, AnswerProposal, AskDetailJson, AskJson, AskWay,
    ClauseJson, Enforcement, Items, ListAgreements, ListProposals, ListTerms, ProposalJson,
    ProposeTerms, SetDefaultTerms, ShowAsk, ShowCompany, ShowProposal, ShowReceipt, ShowTerms,
    TermsAnswerWord, TermsChangeJson, TermsChoiceJson, TermsJson, TermsState, WriteTermsLetter,
    company_letter_stem, needs_letter, placeholder_id,
};
use allod_client::ClientError;
use allod_messages::{
    for_shell, plain, plain_lines,
    terms::{receipt_text, title},
};
use allod_protocol::{
    model::{id::AskId, refusal::Refusal},
    sharing::terms::{AgreementId, ProposalId, clauses::PREDEFINED, sets},
    step::command::Delivery,
};
use clap::{Args, Subcommand, ValueEnum};
use itertools::Itertools;
use serde::Serialize;

use crate::{
    peers::descriptions,
    terminal::{
        CliError, CliResult, ExplainError, PagingArgs, Row, Session,
        arguments::UntilArg,
        formatting::{safe_text, short_id},
        letter_files::{self, say_how_to_address},
        row::print_table,
        screen::{
            end_if_json, format_local_time, is_json, lang, parse_or_print_json, print, print_bytes,
            print_json, print_lines, print_message, print_properties, purpose_name, translate,
            translate_word,
        },
    },
};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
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
        #[arg(
            value_name = "REF",
            required_unless_present = "none",
            conflicts_with = "none"
        )]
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
    #[command(flatten)]
    until: UntilArg,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

pub async fn terms(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => list(session, &page).await,
        Action::Clauses => list_built_in_clauses(),
        Action::Show { set } => show_by_reference(session, set).await,
        Action::New {
            name,
            clauses,
            replace,
        } => {
            let request = AddTerms {
                name,
                clauses,
                replace,
            };
            print_saved_set(&session.call_or_print_json(request).await?, "terms-written")
        }
        Action::Default { set, scope } => {
            let set = session
                .call_or_print_json(SetDefaultTerms { name: set, scope })
                .await?;
            let success = if set.terms == sets::BUILT_IN {
                "terms-chosen-built-in"
            } else {
                "terms-chosen"
            };
            print_saved_set(&set, success)
        }
        Action::Propose(args) => propose(session, args).await,
        Action::Proposals(args) => proposals(session, args).await,
        Action::Answer {
            proposal,
            answer,
            set,
        } => {
            if set.is_some() != matches!(answer, TermsAnswerWord::Counter) {
                return Err(CliError::usage(msg!(
                    "terms-counter-with-what",
                    id = proposal
                )));
            }

            let request = AnswerProposal {
                id: proposal,
                answer,
                terms: set,
            };
            print_proposal(
                &session.call_or_print_json(request).await?,
                ClauseDetail::Sentences,
            )
        }
        Action::Accept { sets, none } => {
            let id = if none {
                "terms-accepting-none"
            } else {
                "terms-accepting"
            };
            session
                .call_and_report(AcceptTerms::new(&sets), msg!(id, names = sets.join(", ")))
                .await
        }
    }
}

/// Shows a proposal, an agreement or the terms of an ask by its id, or a set of terms by its name.
async fn show_by_reference(session: &Session, reference: String) -> CliResult {
    if reference.starts_with(ProposalId::PREFIX) || reference.starts_with(AgreementId::PREFIX) {
        let proposal = session
            .call_or_print_json(ShowProposal::new(reference))
            .await?;
        print_proposal(&proposal, ClauseDetail::WithMachineForm)?;
        if proposal.direction == AskWay::Out {
            print(&descriptions::fetch_identity_description(session, &proposal.who).await)?;
        }
        Ok(())
    } else if reference.starts_with(AskId::PREFIX) {
        show_terms_of_ask(session, reference).await
    } else {
        let set = session
            .call_or_print_json(ShowTerms::new(reference))
            .await?;
        print_set(&set, ClauseDetail::WithMachineForm)
    }
}

/// Lists the purposes for which a set of terms is the default, and whether it is accepted.
fn describe_scopes(set: &TermsJson) -> String {
    let mut scopes: Vec<_> = set
        .default_for
        .iter()
        .map(|scope| scope_name(scope))
        .collect();
    if set.accepted {
        scopes.push(translate("terms-scope-accepted"));
    }
    scopes.join(", ")
}

/// The name of what a default applies to: all purposes, a class of them, or one.
fn scope_name(scope: &str) -> String {
    let id = match scope {
        "all" => "terms-scope-all",
        "everyday" => "terms-scope-everyday",
        "tailoring" => "terms-scope-tailoring",
        "promotion" => "terms-scope-promotion",
        "studies" => "terms-scope-studies",
        purpose => return purpose_name(purpose),
    };
    translate(id)
}

const fn enforcement_id(enforcement: Enforcement) -> &'static str {
    match enforcement {
        Enforcement::Software => "terms-kept-software",
        Enforcement::Check => "terms-kept-check",
        Enforcement::Promise => "terms-kept-promise",
    }
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    session
        .unpaged_listing(ListTerms::new(), page)
        .print("terms-none", |set| {
            row! {
                "column-agreement" => set.terms,
                "terms-column-name" => title(&set.terms, lang()),
                "terms-column-clauses" => set.clauses.len(),
                "terms-column-used" => describe_scopes(set),
            }
        })
        .await?;
    if is_json() {
        Ok(())
    } else {
        print_message("terms-more")
    }
}

fn list_built_in_clauses() -> CliResult {
    let clauses: Vec<ClauseJson> = PREDEFINED
        .iter()
        .map(|ready| (&ready.to_clause()).into())
        .collect();
    end_if_json(&Items::from_iter(&clauses))?;
    print_table(&clauses, |clause| {
        row! {
            "terms-column-word" => clause.clause,
            "terms-column-kept" => translate_word(&clause.kept_by, enforcement_id),
            "terms-column-sentence" => clause.text_in(lang()),
        }
    })
}

/// Whether a clause's machine-readable form is printed below its sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ClauseDetail {
    Sentences,
    WithMachineForm,
}

fn clause_lines(clauses: &[ClauseJson], detail: ClauseDetail) -> Vec<String> {
    let mut lines = Vec::new();
    for (clause, number) in clauses.iter().zip(1..) {
        lines.push(format!(
            "{number:>3}. {} ({})",
            clause.text_in(lang()),
            translate_word(&clause.kept_by, enforcement_id)
        ));
        if detail == ClauseDetail::WithMachineForm {
            lines.push(format!("     {}", safe_text(&clause.machine)));
        }
    }
    lines
}

/// Renders each difference as two lines, with the person's clause above the company's.
pub fn change_lines(changes: &[TermsChangeJson]) -> Vec<String> {
    let mut lines = Vec::new();
    for change in changes {
        let person = translate(msg!(
            "terms-you-say",
            text = quote_clause(change.person.as_ref())
        ));
        let company = translate(msg!(
            "terms-it-says",
            text = quote_clause(change.company.as_ref())
        ));
        lines.push(format!("  - {person}"));
        lines.push(format!("    {company}"));
    }
    lines
}

fn quote_clause(clause: Option<&ClauseJson>) -> String {
    match clause {
        Some(clause) => translate(msg!("terms-quoted", text = clause.text_in(lang()))),
        None => translate("terms-says-nothing"),
    }
}

fn print_set(set: &TermsJson, detail: ClauseDetail) -> CliResult {
    print_properties(&row! {
        "column-agreement" => title(&set.terms, lang()),
        "terms-column-used" => describe_scopes(set),
    })?;
    print_lines(clause_lines(&set.clauses, detail))
}

/// Prints a set that was just written or chosen, any warnings about it, and the message `success`.
fn print_saved_set(set: &TermsJson, success: &str) -> CliResult {
    print_set(set, ClauseDetail::Sentences)?;

    let machine_forms = set
        .clauses
        .iter()
        .map(|clause| clause.machine.as_str())
        .collect_vec();
    if !sets::covers_basics(&machine_forms) {
        print_message("terms-weaker")?;
    }

    let facts = facts!(name = for_shell(&set.terms));
    if set.clauses.iter().any(ClauseJson::is_own) {
        print_message(msg!("terms-own-words", ..facts))?;
    }
    print_message(msg!(success, ..facts))
}

/// Prints a proposal's state and clauses, and the commands that answer it.
fn print_proposal(proposal: &ProposalJson, detail: ClauseDetail) -> CliResult {
    let id = short_id(proposal.agreement.as_ref().unwrap_or(&proposal.proposal));
    let facts = facts!(peer = &proposal.who, id = &id);
    print(&format!(
        "{} ({id})",
        translate(msg!(proposal.state_message_id(), ..facts))
    ))?;
    print_lines(clause_lines(&proposal.clauses, detail))?;
    if proposal.until.is_some() {
        print_message(msg!("terms-until", day = proposal.until))?;
    }
    if !proposal.changes.is_empty() && proposal.direction == AskWay::Out {
        print_message(msg!("terms-changes", ..facts))?;
        print_lines(change_lines(&proposal.changes))?;
    }

    if proposal
        .deliveries
        .iter()
        .any(|status| status.state != Delivery::Delivered)
    {
        print_message(msg!("terms-queued", ..facts))?;
    }

    for answer in &proposal.answers {
        let hint_id = match answer.known() {
            Some(TermsAnswerWord::Accept) => "terms-next-accept",
            Some(TermsAnswerWord::Decline) if proposal.direction == AskWay::Out => {
                "terms-next-insist"
            }
            Some(TermsAnswerWord::Decline) => "terms-next-decline",
            Some(TermsAnswerWord::Counter) => "terms-next-counter",
            None => &placeholder_id("terms-next", answer.as_str()),
        };
        print_message(msg!(hint_id, ..facts))?;
    }
    Ok(())
}

async fn show_terms_of_ask(session: &Session, id: String) -> CliResult {
    let AskDetailJson {
        ask: AskJson { ask, peer, .. },
        under,
        ..
    } = session.call(ShowAsk::new(&id)).await?;
    let Some(choice) = under else {
        return Err(Refusal::TermsAnswered { id }.into());
    };

    end_if_json(&choice)?;
    print_lines(terms_choice_lines(&ask, &peer, Some(&choice)))?;
    print(&descriptions::fetch_identity_description(session, &peer).await)?;
    if choice.state == TermsState::BuiltIn {
        print_lines(clause_lines(&choice.clauses, ClauseDetail::Sentences))?;
    }

    let company_clauses = choice
        .changes
        .into_iter()
        .filter_map(|change| change.company)
        .collect_vec();
    if !company_clauses.is_empty() {
        print_message("terms-page-machine")?;
    }
    print_lines(clause_lines(
        &company_clauses,
        ClauseDetail::WithMachineForm,
    ))
}

/// Returns the lines about the terms that a person reads before answering an ask. The built-in
/// terms have none.
pub fn terms_choice_lines(ask: &str, peer: &str, choice: Option<&TermsChoiceJson>) -> Vec<String> {
    let Some(choice) = choice.filter(|choice| choice.state != TermsState::BuiltIn) else {
        return Vec::new();
    };

    let facts = facts!(peer, id = choice.proposal.as_deref().unwrap_or(ask));
    let mut lines = vec![translate(msg!(choice.state_message_id(), ..facts))];
    if choice.changes.is_empty() {
        lines.extend(clause_lines(&choice.clauses, ClauseDetail::Sentences));
    }

    lines.extend(change_lines(&choice.changes));
    if choice.needs_answer() {
        lines.push(translate(msg!("terms-next-accept", ..facts)));
        lines.push(translate(msg!("terms-next-insist", ..facts)));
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
async fn propose(session: &Session, args: ProposeArgs) -> CliResult {
    let until = args.until.parse_future()?;
    let request = ProposeTerms::new(&args.who, &args.set).until(until);
    match session.try_call_raw(request).await {
        Err(ClientError::Rejected(error)) if needs_letter(&error.id) => {}
        answer => {
            let proposal = parse_or_print_json(&answer.explain_error(session)?)?;
            return print_proposal(&proposal, ClauseDetail::Sentences);
        }
    }

    if until.is_some() {
        return Err(CliError::usage(msg!(
            "terms-letter-has-no-end",
            peer = &args.who
        )));
    }
    propose_by_letter(session, args).await
}

/// Saves and prints a letter that proposes the terms.
async fn propose_by_letter(session: &Session, args: ProposeArgs) -> CliResult {
    let letter = session
        .call(WriteTermsLetter::new(&args.set, &args.who).lang(lang().as_str()))
        .await?;
    let files = letter_files::save(
        &letter,
        args.to.as_deref(),
        &company_letter_stem("terms", &args.who),
        &[],
    )?;

    end_if_json(&ProposedByLetterJson {
        proposal: None,
        state: "proposed",
        via: "letter",
        files: &files,
    })?;

    print(&plain_lines(&letter.text()))?;
    let company = session.call(ShowCompany::new(&args.who)).await?;
    if !company.who.is_confirmed() {
        say_how_to_address(&company.who);
    }

    print_message(msg!(
        "terms-letter-written",
        peer = company.who.company,
        files = files.join(", ")
    ))
}

#[derive(Args)]
pub struct AgreementsArgs {
    #[arg(value_name = "WHO")]
    peer: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn proposals(session: &Session, args: AgreementsArgs) -> CliResult {
    session
        .paged_listing(ListProposals::new().who(args.peer), &args.page)
        .print("terms-none", |proposal| {
            row! {
                "terms-column-proposal" => short_id(&proposal.proposal),
                "column-at" => proposal.at,
                "column-state" => msg!(proposal.state_message_id(), peer = &proposal.who),
            }
        })
        .await
}

pub async fn agreements(session: &Session, args: AgreementsArgs) -> CliResult {
    session
        .paged_listing(ListAgreements::new().who(args.peer), &args.page)
        .print("terms-no-agreements", agreement_row)
        .await
}

fn agreement_row(agreement: &AgreementJson) -> Row {
    let terms = if agreement.terms.starts_with(ProposalId::PREFIX) {
        short_id(&agreement.terms)
    } else {
        plain(&agreement.terms)
    };
    let until = if agreement.ended {
        translate("terms-ended")
    } else {
        format_local_time(&agreement.until)
    };
    row! {
        "terms-column-agreement" => short_id(&agreement.agreement),
        "column-peer" => agreement.who,
        "column-agreement" => terms,
        "terms-column-signed" => agreement.since,
        "column-until" => until,
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ReceiptFormat {
    Text,
    Iso27560,
}

#[derive(Args)]
pub struct ReceiptArgs {
    grant: String,
    #[arg(long)]
    format: Option<ReceiptFormat>,
}

pub async fn receipt(session: &Session, args: ReceiptArgs) -> CliResult {
    let receipt = session.call_raw(ShowReceipt::new(&args.grant)).await?;
    if is_json() || args.format == Some(ReceiptFormat::Iso27560) {
        return print_json(&receipt);
    }
    print_bytes(receipt_text(&receipt, lang()).as_bytes())
}
