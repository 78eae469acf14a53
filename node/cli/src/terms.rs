//! The commands `terms`, `agreements` and `receipt`.

use std::path::PathBuf;

use allod_api::{
    AcceptTerms, AddTerms, AgreementJson, AnswerProposal, AskDetailJson, AskJson, AskWay,
    ClauseJson, Items, ListAgreements, ListProposals, ListTerms, ProposalJson, ProposeTerms,
    SetDefaultTerms, ShowAsk, ShowCompany, ShowProposal, ShowReceipt, ShowTerms, TermsAnswerWord,
    TermsChangeJson, TermsChoiceJson, TermsJson, TermsState, WriteTermsLetter, company_letter_stem,
    needs_letter,
};
use allod_client::ClientError;
use allod_messages::{
    for_shell, plain, plain_lines,
    terms::{receipt_text, title},
};
use allod_protocol::{
    model::{id::AskId, refusal::Refusal},
    sharing::terms::{AgreementId, ProposalId, clauses::READY, sets},
    step::command::Delivery,
};
use clap::{Args, Subcommand, ValueEnum};
use itertools::Itertools;
use serde::Serialize;

use crate::{
    companies::say_how_to_address,
    peers::shown,
    terminal::{
        CliError, Done, Explained, PagingArgs, Session,
        arguments::{ListingArgs, Until},
        forms::{safe_text, short_form},
        letter_files,
        notes::Notes,
        row::print_table,
        screen::{
            end_if_json, has_message, is_json, json_or, lang, local_time, print, print_bytes,
            print_json, print_lines, print_properties, purpose_name, say, term, translate,
        },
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
    until: Until,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

async fn terms(session: &Session, args: ListingArgs<Action>) -> Done {
    let Some(action) = args.action else {
        return list(session, &args.page).await;
    };
    match action {
        Action::Clauses => ready_clauses(),
        Action::Show { set }
            if set.starts_with(ProposalId::PREFIX) || set.starts_with(AgreementId::PREFIX) =>
        {
            let one = session.answer(ShowProposal::new(set)).await?;
            show_proposal(&one, Detail::MachineLines)?;
            if one.direction == AskWay::Out {
                print(&shown::unproven_of(session, &one.who).await)?;
            }
            Ok(())
        }
        Action::Show { set } if set.starts_with(AskId::PREFIX) => show_ask(session, set).await,
        Action::Show { set } => show_set(&session.answer(ShowTerms::new(set)).await?, None),
        Action::New {
            name,
            clauses,
            replace,
        } => {
            let set = session
                .answer(AddTerms {
                    name,
                    clauses,
                    replace,
                })
                .await?;
            show_set(&set, Some("terms-written"))
        }
        Action::Default { set, scope } => {
            let set = session.answer(SetDefaultTerms { name: set, scope }).await?;
            let is_built_in = set.terms == sets::BUILT_IN;
            show_set(
                &set,
                Some(if is_built_in {
                    "terms-chosen-built-in"
                } else {
                    "terms-chosen"
                }),
            )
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

            let answered = session
                .answer(AnswerProposal {
                    id: proposal,
                    answer,
                    terms: set,
                })
                .await?;
            show_proposal(&answered, Detail::Sentences)
        }
        Action::Accept { sets, none } => {
            let id = if none {
                "terms-accepting-none"
            } else {
                "terms-accepting"
            };
            session
                .order(AcceptTerms::new(&sets), msg!(id, names = sets.join(", ")))
                .await
        }
    }
}

fn used_for(set: &TermsJson) -> String {
    let scope = |scope: &String| {
        let id = format!("terms-scope-{scope}");
        if has_message(&id) {
            translate(&id)
        } else {
            purpose_name(scope)
        }
    };
    let accepted = set.accepted.then(|| translate("terms-scope-accepted"));
    set.default_for.iter().map(scope).chain(accepted).join(", ")
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    session
        .list(ListTerms::new(), page)
        .show("terms-none", |set| {
            row! {
                "column-agreement" => set.terms,
                "terms-column-name" => title(&set.terms, lang()),
                "terms-column-clauses" => set.clauses.len(),
                "terms-column-used" => used_for(set),
            }
        })
        .await?;
    if is_json() { Ok(()) } else { say("terms-more") }
}

fn ready_clauses() -> Done {
    let all: Vec<ClauseJson> = READY.iter().map(|ready| (&ready.clause()).into()).collect();
    end_if_json(&Items::from_iter(&all))?;
    print_table(&all, |one| {
        row! {
            "terms-column-word" => one.clause,
            "terms-column-kept" => term("terms-kept", &one.kept_by),
            "terms-column-sentence" => one.said(lang()),
        }
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    Sentences,
    MachineLines,
}

fn clause_lines(clauses: &[ClauseJson], detail: Detail) -> Vec<String> {
    let mut lines = Vec::new();
    for (one, number) in clauses.iter().zip(1..) {
        lines.push(format!(
            "{number:>3}. {} ({})",
            one.said(lang()),
            term("terms-kept", &one.kept_by)
        ));
        if detail == Detail::MachineLines {
            lines.push(format!("     {}", safe_text(&one.machine)));
        }
    }
    lines
}

fn change_lines(changes: &[TermsChangeJson]) -> Vec<String> {
    let line = |id: &str, clause: &Option<ClauseJson>| {
        let said = match clause {
            Some(clause) => translate(msg!("terms-quoted", text = clause.said(lang()))),
            None => translate("terms-says-nothing"),
        };
        translate(msg!(id, text = said))
    };
    let pairs = changes.iter().map(|one| {
        [
            line("terms-you-say", &one.person),
            line("terms-it-says", &one.company),
        ]
    });
    pairs
        .flat_map(|[ours, theirs]| [format!("  - {ours}"), format!("    {theirs}")])
        .collect()
}

fn show_set(set: &TermsJson, done: Option<&str>) -> Done {
    print_properties(&row! {
        "column-agreement" => title(&set.terms, lang()),
        "terms-column-used" => used_for(set),
    })?;
    print_lines(clause_lines(
        &set.clauses,
        done.map_or(Detail::MachineLines, |_| Detail::Sentences),
    ))?;
    if done.is_some()
        && !sets::covers_basics(
            &set.clauses
                .iter()
                .map(|one| one.machine.as_str())
                .collect_vec(),
        )
    {
        say("terms-weaker")?;
    }

    let warning =
        (done.is_some() && set.clauses.iter().any(ClauseJson::is_own)).then_some("terms-own-words");
    warning
        .into_iter()
        .chain(done)
        .try_for_each(|id| say(msg!(id, name = for_shell(&set.terms))))
}

fn show_proposal(one: &ProposalJson, detail: Detail) -> Done {
    let id = short_form(one.agreement.as_ref().unwrap_or(&one.proposal));
    let facts = facts!(peer = &one.who, id = &id);
    print(&format!(
        "{} ({id})",
        translate(msg!(one.standing(), ..facts))
    ))?;
    print_lines(clause_lines(&one.clauses, detail))?;
    if one.until.is_some() {
        say(msg!("terms-until", day = one.until))?;
    }
    if !one.changes.is_empty() && one.direction == AskWay::Out {
        say(msg!("terms-changes", ..facts))?;
        print_lines(change_lines(&one.changes))?;
    }

    if one
        .told
        .iter()
        .any(|told| told.state != Delivery::Delivered)
    {
        say(msg!("terms-queued", ..facts))?;
    }

    one.answers.iter().try_for_each(|answer| {
        let insists = *answer == TermsAnswerWord::Decline && one.direction == AskWay::Out;
        say(if insists {
            msg!("terms-next-insist", ..facts)
        } else {
            msg!(format!("terms-next-{answer}"), ..facts)
        })
    })
}

async fn show_ask(session: &Session, id: String) -> Done {
    let AskDetailJson {
        ask: AskJson { ask, peer, .. },
        under,
        ..
    } = session.call(ShowAsk::new(&id)).await?;
    let Some(choice) = under else {
        return Err(Refusal::TermsAnswered { id }.into());
    };

    end_if_json(&choice)?;
    print_lines(choice_lines(&ask, &peer, Some(&choice)))?;
    print(&shown::unproven_of(session, &peer).await)?;
    if choice.state == TermsState::BuiltIn {
        print_lines(clause_lines(&choice.clauses, Detail::Sentences))?;
    }

    let theirs = choice
        .changes
        .into_iter()
        .filter_map(|change| change.company)
        .collect_vec();
    if !theirs.is_empty() {
        say("terms-page-machine")?;
    }
    print_lines(clause_lines(&theirs, Detail::MachineLines))
}

/// Returns the lines about the terms that a person reads before answering an ask. The built-in
/// terms have none.
pub fn choice_lines(ask: &str, peer: &str, choice: Option<&TermsChoiceJson>) -> Vec<String> {
    let Some(choice) = choice.filter(|choice| choice.state != TermsState::BuiltIn) else {
        return Vec::new();
    };

    let facts = facts!(peer, id = choice.proposal.as_deref().unwrap_or(ask));
    let mut lines = vec![translate(msg!(choice.standing(), ..facts))];
    if choice.changes.is_empty() {
        lines.extend(clause_lines(&choice.clauses, Detail::Sentences));
    }

    lines.extend(change_lines(&choice.changes));
    if choice.needs_answer() {
        lines.extend(
            ["terms-next-accept", "terms-next-insist"].map(|id| translate(msg!(id, ..facts))),
        );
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
    let until = args.until.end()?;
    let request = ProposeTerms::new(&args.who, &args.set).until(until.clone());
    match session.try_json(request).await {
        Err(ClientError::Answered(error)) if needs_letter(&error.id) => {}
        answer => return show_proposal(&json_or(&answer.explained(session)?)?, Detail::Sentences),
    }

    if until.is_some() {
        return Err(CliError::usage(msg!(
            "terms-letter-has-no-end",
            peer = args.who
        )));
    }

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

    say(msg!(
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

async fn proposals(session: &Session, args: AgreementsArgs) -> Done {
    session
        .pages(ListProposals::new().who(args.peer), &args.page)
        .show("terms-none", |one| {
            row! {
                "terms-column-proposal" => short_form(&one.proposal),
                "column-at" => one.at,
                "column-state" => msg!(one.standing(), peer = &one.who),
            }
        })
        .await
}

async fn agreements(session: &Session, args: AgreementsArgs) -> Done {
    session
        .pages(ListAgreements::new().who(args.peer), &args.page)
        .show("terms-no-agreements", |one| {
            let is_proposal = one.terms.starts_with(ProposalId::PREFIX);
            row! {
                "terms-column-agreement" => short_form(&one.agreement),
                "column-peer" => one.who,
                "column-agreement" => if is_proposal { short_form(&one.terms) } else { plain(&one.terms) },
                "terms-column-signed" => one.since,
                "column-until" => if one.ended { translate("terms-ended") } else { local_time(&one.until) },
            }
        })
        .await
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
    if is_json() || args.format == Some(Format::Iso27560) {
        return print_json(&receipt);
    }
    print_bytes(receipt_text(&receipt, lang()).as_bytes())
}
