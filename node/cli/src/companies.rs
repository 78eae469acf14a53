//! The `companies` command, which lists, adds, finds and discovers companies that hold the person's
//! data.

use std::path::{Path, PathBuf};

use allod_api::{
    AddCompany, CNIL, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, DirectoryJson,
    DiscoverCompanies, ID_PREFIX, KnownBy, ListCompanies, ListCorrections, ListImports,
    MergeCompany, NoteCompany, RemoveCompany, RenameCompany, Request, ResetCompany,
    SearchDirectory, ShowCompany, Text, UndoCorrection, Unsubscribe, UnsubscribeJson,
    UnsubscribeState, UpdateDirectory, Who, data_categories,
};
use allod_client::imports::{
    files::{Content, file_name_of},
    survey::send_survey,
};
use allod_core::failure::Failure;
use allod_formats::import::mail::Survey;
use allod_messages::{
    corrections::{category_name, correction_message, merge_consequences},
    plain,
};
use allod_platform::file::canonical;
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand, builder::BoolishValueParser};
use itertools::Itertools;

use crate::{
    imports::queue::FileQueue,
    peers::descriptions::fetch_identity_description,
    terminal::{
        CliError, CliResult, Consent, ExplainError, PagingArgs, Row, Session,
        error::AtPath,
        formatting::{describe_selector, format_utc_day, short_id},
        help_notes::HelpNotes,
        response,
        row::print_table,
        screen::{
            end_if_json, eprint_line, eprint_message, labelled, locale, parse_or_print_json, print,
            print_message, print_properties, translate,
        },
    },
};

commands! {
    Companies(CompaniesArgs) => companies,
        HelpNotes::items::<CompanyJson>()
            .with_option::<DirectoryJson>("find, update")
            .with_option::<CorrectionJson>("corrections, undo")
            .with_option::<UnsubscribeJson>("unsubscribe")
            .example("allod companies note 'Corner Shop' address");
}

#[derive(Args)]
pub struct CompaniesArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long, value_name = "WHAT")]
    has: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
enum Action {
    Show {
        who: String,
    },
    Add {
        name: String,
        #[arg(long)]
        email: Option<String>,
        #[arg(long)]
        address: Option<String>,
        #[arg(long, value_name = "URL")]
        web: Option<String>,
        #[arg(long, value_name = "EMAIL")]
        contract_email: Option<String>,
        #[arg(long, value_name = "ADDRESS")]
        contract_address: Option<String>,
        #[arg(long)]
        number: Option<String>,
    },
    Note {
        who: String,
        #[arg(required = true)]
        what: Vec<String>,
        #[arg(long)]
        not: bool,
    },
    Remove {
        who: String,
    },
    Merge {
        who: String,
        into: String,
        #[command(flatten)]
        consent: Consent,
    },
    Rename {
        who: String,
        name: String,
    },
    Set {
        who: String,
        #[arg(long, value_name = "C|own", required_unless_present = "contract")]
        category: Option<String>,
        #[arg(long, value_name = "yes|no", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
        contract: Option<bool>,
        #[arg(long, requires = "contract")]
        amount: Option<String>,
    },
    Reset {
        who: String,
    },
    Corrections,
    Undo {
        id: String,
    },
    Find {
        #[arg(required = true)]
        text: Vec<String>,
    },
    Update {
        #[arg(long, value_name = "FILE|URL")]
        from: Option<String>,
    },
    Discover {
        file: Vec<PathBuf>,
    },
    Unsubscribe {
        who: String,
        #[command(flatten)]
        consent: Consent,
    },
}

async fn companies(session: &Session, args: CompaniesArgs) -> CliResult {
    let Some(action) = args.action else {
        let empty = if args.has.is_some() {
            "companies-nobody-has"
        } else {
            "companies-none"
        };
        return session
            .unpaged_listing(ListCompanies::new().has(args.has), &args.page)
            .print(empty, row)
            .await;
    };

    let (request, done) = match action {
        Action::Find { text } => return find(session, &text.join(" ")).await,
        Action::Update { from } => return update(session, from).await,
        Action::Discover { file } => return discover(session, &file).await,
        Action::Unsubscribe { who, consent } => return unsubscribe(session, &who, consent).await,
        Action::Remove { who } => {
            let removed = session.call_or_print_json(RemoveCompany::new(who)).await?;
            print_message(msg!("companies-removed", name = removed.who.company))?;
            return say_how_to_undo(
                removed
                    .corrections
                    .first()
                    .filter(|one| one.what == CorrectionKind::NoCompany),
            );
        }
        Action::Rename { who, name } => {
            return correct(session, RenameCompany { who, name }, 1).await;
        }
        Action::Set {
            who,
            category,
            contract,
            amount,
        } => {
            let count = usize::from(category.is_some()) + usize::from(contract.is_some());
            return correct(
                session,
                CorrectCompany {
                    who,
                    category,
                    contract,
                    amount,
                },
                count,
            )
            .await;
        }
        Action::Corrections => {
            let pages = session.unpaged_listing(ListCorrections::new(), &args.page);
            return pages.print("corrections-none", correction_row).await;
        }
        Action::Undo { id } => {
            return session
                .call_and_report(
                    UndoCorrection { id },
                    msg!("corrections-undone", count = 1_u64),
                )
                .await;
        }
        Action::Merge { who, into, consent } => (
            confirm_merge(session, &who, &into, consent)
                .await?
                .to_call(),
            Some("companies-merged"),
        ),
        Action::Reset { who } => {
            return session
                .call_and_report(ResetCompany { who }, "companies-apart")
                .await;
        }
        Action::Show { who } => (ShowCompany::new(who).to_call(), None),
        Action::Add {
            name,
            email,
            address,
            web,
            contract_email,
            contract_address,
            number,
        } => {
            let request = AddCompany {
                name,
                email,
                address,
                web,
                contract_email,
                contract_address,
                number,
            };
            (request.to_call(), Some("companies-added"))
        }
        Action::Note { who, what, not } => (
            NoteCompany::new(who, what).not(not).to_call(),
            Some("companies-noted"),
        ),
    };
    let company = session.call_or_print_json(request).await?;
    let who = &company.who;
    let facts = facts!(name = &who.company, who = &who.handle);
    if let Some(done) = done {
        print_message(msg!(done, ..facts))?;
    }

    show(&company)?;
    if let Some(other) = company.namesakes.first() {
        print_message(msg!("companies-namesake", other, ..facts))?;
    }
    if who.needs_country {
        print_message(msg!("companies-next-country", ..facts))?;
    }

    let next = if who.peer.is_some() || who.is_confirmed() {
        "companies-next-ask"
    } else {
        how_to_address(who)
    };
    print_message(msg!(next, claims = who.claimed_by(), ..facts))
}

/// Corrects a company, and prints its newest `count` corrections. A peer is renamed without one.
async fn correct(
    session: &Session,
    request: impl Request<Answer = CompanyJson>,
    count: usize,
) -> CliResult {
    let company = session.call_or_print_json(request).await?;
    if !company.who.id.starts_with(ID_PREFIX) {
        return show(&company);
    }
    for correction in company.corrections.iter().take(count).rev() {
        print(&correction_text(correction))?;
        say_how_to_undo(Some(correction))?;
    }
    Ok(())
}

fn say_how_to_undo(correction: Option<&CorrectionJson>) -> CliResult {
    correction.map_or(Ok(()), |one| {
        print_message(msg!("corrections-next-undo", id = &one.correction))
    })
}

fn correction_text(correction: &CorrectionJson) -> String {
    plain(&locale().text(correction_message(locale(), correction)))
}

fn correction_row(correction: &CorrectionJson) -> Row {
    row! {
        "corrections-id" => correction.correction,
        "corrections-day" => format_utc_day(&correction.at),
        "corrections-what" => correction_text(correction),
    }
}

/// Prints how to address a letter whose recipient the person has not confirmed.
pub fn say_how_to_address(who: &Who) {
    let facts = facts!(name = &who.company, who = who.letter_handle());
    if who.needs_country {
        eprint_message(msg!("companies-next-country", ..facts));
    }
    eprint_message(msg!(
        how_to_address(who),
        claims = who.claimed_by(),
        ..facts
    ));
}

fn how_to_address(who: &Who) -> &'static str {
    match who.claims.is_empty() {
        _ if who.guessed => "companies-next-check",
        true => "companies-next-address",
        false => "companies-next-choose",
    }
}

/// Shows the effects of a merge and asks for confirmation. The request uses ids, so it merges
/// exactly the two that were shown.
async fn confirm_merge(
    session: &Session,
    who: &str,
    into: &str,
    consent: Consent,
) -> CliResult<MergeCompany> {
    let who = session.call(ShowCompany::new(who).all(true)).await?;
    let into = session.call(ShowCompany::new(into).all(true)).await?;
    let request = MergeCompany::new(&who.who.id, &into.who.id).dry_run(true);
    let merged = session.call(&request).await?;
    if consent.has_human_reader() {
        for one in [&who, &into] {
            let known = [evidence(one)].into_iter().chain(senders(one)).join(", ");
            eprint_line(&format!("  {} ({known})", plain(&one.who.company)));
        }
        merge_consequences(&merged.who)
            .into_iter()
            .for_each(eprint_message);
        for peer in &merged.peers {
            eprint_line(&labelled(
                plain(peer),
                fetch_identity_description(session, peer).await,
            ));
        }
        eprint_message(msg!("companies-merge-undo", who = &merged.who.handle));
    }

    consent.confirm("companies-merge-ask").await?;
    Ok(request.dry_run(false))
}

/// Names the sites that would be called, asks, and calls exactly those.
async fn unsubscribe(session: &Session, who: &str, consent: Consent) -> CliResult {
    let mut answer = session
        .call_raw(Unsubscribe::new(who).dry_run(true))
        .await?;
    let offer: UnsubscribeJson = response::parse(&answer)?;
    let facts = facts!(name = &offer.company, who);
    if offer.state == UnsubscribeState::Offered {
        if consent.has_human_reader() {
            for list in &offer.lists {
                eprint_message(msg!(
                    "unsubscribe-list",
                    sender = &list.sender,
                    host = &list.host
                ));
            }
            eprint_message("unsubscribe-learns");
        }

        consent.confirm(msg!("unsubscribe-ask", ..facts)).await?;
        let hosts = offer.lists.iter().map(|list| &list.host).collect_vec();
        answer = session
            .call_raw(Unsubscribe::new(&offer.id).hosts(hosts))
            .await?;
    }

    match parse_or_print_json::<UnsubscribeJson>(&answer)?.state {
        UnsubscribeState::Unsubscribed => print_message(msg!("unsubscribe-done", ..facts)),
        UnsubscribeState::Offered => print_message(msg!("unsubscribe-changed", ..facts)),
        UnsubscribeState::NotOffered => {
            print_message(msg!("unsubscribe-not-offered", ..facts))?;
            print_message(msg!("unsubscribe-next-object", ..facts))
        }
    }
}

/// Returns a summary such as "58 mails, 61 payments".
fn evidence(company: &CompanyJson) -> String {
    let each = company
        .counts()
        .into_iter()
        .map(|(id, count)| translate(msg!(id, count)));
    let others = company
        .known_by
        .iter()
        .filter(|way| matches!(way.known(), Some(KnownBy::Typed | KnownBy::Peer)));
    each.chain(others.map(|way| translate(format!("companies-by-{way}"))))
        .join(", ")
}

fn row(company: &CompanyJson) -> Row {
    let holds = |sure| {
        let mut names =
            company
                .holds
                .iter()
                .filter(|hold| hold.sure == sure)
                .map(|hold| match &hold.what {
                    what if data_categories::category_names().any(|known| known == what) => {
                        translate(format!("companies-your-{what}"))
                    }
                    what => plain(&describe_selector(what)),
                });
        names.join(", ")
    };
    let name = match &company.who {
        who if who.handle == who.company => plain(&who.company),
        who => format!("{} ({})", plain(&who.company), short_id(&who.handle)),
    };

    row! {
        "companies-company" => name,
        "companies-has" => holds(true),
        "companies-may-have" => holds(false),
        "companies-known-by" => evidence(company),
        "companies-first" => format_utc_day(&company.first),
        "companies-last" => format_utc_day(&company.last),
    }
}

fn senders(company: &CompanyJson) -> impl Iterator<Item = String> {
    company.mail.iter().map(|mail| plain(&mail.sender))
}

fn one_line(text: &Option<String>) -> String {
    text.as_text().replace('\n', ", ")
}

fn show(company: &CompanyJson) -> CliResult {
    let who = &company.who;

    let mut lines = row(company);
    lines.extend(company.guess.category.as_deref().map(|category| {
        let name = category_name(locale(), category);
        let guess = translate(msg!("corrections-guess", category = &name));
        (
            "corrections-category",
            if company.guess.category_guessed {
                guess
            } else {
                name
            },
        )
    }));
    lines.extend(row! {
        "companies-merged-from" => company.merged,
        "companies-connected-as" => company.peers,
        "companies-writes-from" => senders(company).join(", "),
        "companies-legal-name" => one_line(&who.legal_name),
        "companies-thing-email" => one_line(&who.email),
        "companies-thing-address" => one_line(&who.address),
        "companies-web" => one_line(&who.web),
        "companies-contract-email" => one_line(&who.contract_email),
        "companies-contract-address" => one_line(&who.contract_address),
        "companies-number" => one_line(&who.number),
        "companies-requests" => (company.requests > 0).then_some(company.requests),
    });
    print_properties(&lines)
}

async fn find(session: &Session, text: &str) -> CliResult {
    let answer = session.call_raw(SearchDirectory::new().q(text)).await?;
    let list: DirectoryJson = response::parse(&answer)?;
    if list.companies == 0 {
        return Err(CliError::failed(Code::NotFound, "companies-no-list"));
    }

    end_if_json(&answer)?;
    let Some(first) = list.items.first() else {
        return print_message(msg!("companies-not-listed", name = text));
    };

    print_table(&list.items, |listed| {
        row! {
            "companies-company" => listed.company,
            "companies-web" => one_line(&listed.domain),
            "companies-thing-email" => one_line(&listed.email),
            "companies-thing-address" => one_line(&listed.address),
        }
    })?;

    if list.found > list.items.len() {
        print_message(msg!(
            "import-and-more",
            count = list.found - list.items.len()
        ))?;
    }
    print_message(msg!("companies-next-add", name = &first.company))
}

async fn update(session: &Session, mut from: Option<String>) -> CliResult {
    if let Some(file) = from
        .as_deref()
        .filter(|from| !from.contains("://") && *from != CNIL)
        .map(Path::new)
    {
        from = Some(canonical(file).at_path(file)?.display().to_string());
    }

    let list = session.call_or_print_json(UpdateDirectory { from }).await?;
    print_message(msg!(
        "companies-updated",
        count = list.companies,
        day = format_utc_day(&list.date)
    ))
}

async fn discover(session: &Session, paths: &[PathBuf]) -> CliResult {
    let mut survey = Survey::default();
    // Fail on a stopped or locked node before reading gigabytes of mail.
    session.call_raw(ListImports::new().limit(1)).await?;
    for path in paths {
        std::fs::metadata(path).at_path(path)?;
    }

    let mut files = FileQueue::new(paths);
    while let Some(file) = files.next().await? {
        match file.content {
            Content::Mail(mail) => survey.add(mail),
            Content::Stopped(why) => {
                return Err(Failure::from_stopped_reader(why, &file.name).into());
            }
            _ if file.is_named => return Err(no_mail(&file.name)),
            _ => {}
        }
    }

    if let Some(name) = paths.first().map(|path| file_name_of(path)) {
        if survey.mails == 0 {
            return Err(no_mail(&name));
        }
        send_survey(&session.client, &name, &survey, None, false)
            .await
            .explain_error(session)?;
    }

    let mut answer = session.call_raw(DiscoverCompanies::new()).await?;
    let all: Vec<CompanyJson> = response::parse_items(&answer)?;
    let count = all.len();
    let new = all
        .into_iter()
        .filter(|one| one.new == Some(true))
        .collect_vec();
    answer["mails"] = survey.mails.into();
    answer["new"] = new.len().into();
    end_if_json(&answer)?;
    print_table(&new, row)?;
    if survey.mails > 0 {
        print_message(msg!("companies-mail-read", count = survey.mails))?;
    }
    if count > 0 {
        print_message(msg!("companies-discovered", count, new = new.len()))?;
    }

    print_message(if count == 0 {
        "companies-none"
    } else {
        "companies-next-list"
    })
}

fn no_mail(name: &str) -> CliError {
    CliError::failed(Code::Invalid, msg!("companies-no-mail", name))
}
