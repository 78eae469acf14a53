//! The `company` command, which lists, adds, finds and discovers companies that hold the person's
//! data.

use std::path::{Path, PathBuf};

use allod_api::{
    AddCompany, CNIL, CompanyJson, CorrectCompany, CorrectionJson, DirectoryJson,
    DiscoverCompanies, ID_PREFIX, KnownBy, ListCompanies, ListCorrections, ListImports,
    ListSenders, MergeCompany, NoteCompany, RemoveCompany, RenameCompany, Request, ResetCompany,
    SearchDirectory, SenderKind, ShowCompany, Standing, Text, UndoCorrection, Unsubscribe,
    UnsubscribeJson, UnsubscribeState, UpdateDirectory,
};
use allod_cli::{
    peers::descriptions::fetch_identity_description,
    terminal::{
        CliError, CliResult, Consent, ExplainError, PagingArgs, Row, Session,
        error::AtPath,
        formatting::{describe_selector, format_utc_day, mark_guess, short_id},
        letter_files::address_hint_id,
        response,
        row::print_table,
        screen::{
            end_if_json, eprint_line, eprint_message, labelled, locale, parse_or_print_json, print,
            print_message, print_notes, print_properties, translate,
        },
    },
};
use allod_formats::files::{Content, file_name_of};
use allod_household_wording::corrections::{category_name, correction_message, merge_consequences};
use allod_imports_ui::{commands::queue::FileQueue, mail_upload::MailUpload};
use allod_messages::plain;
use allod_platform::file::canonical;
use allod_protocol::model::refusal::Code;
use allod_runtime::failure::Failure;
use clap::{Args, Subcommand, builder::BoolishValueParser};
use itertools::Itertools;

use crate::labels::category_messages;

#[derive(Args)]
pub struct ListArgs {
    #[arg(long, value_name = "WHAT")]
    has: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum Action {
    List(ListArgs),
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
        #[arg(long, value_name = "yes|no", value_parser = BoolishValueParser::new())]
        #[arg(hide_possible_values = true)]
        contract: Option<bool>,
        #[arg(long, requires = "contract")]
        amount: Option<String>,
    },
    Reset {
        who: String,
    },
    Corrections(PagingArgs),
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

async fn list(session: &Session, args: ListArgs) -> CliResult {
    let empty_id = if args.has.is_some() {
        "companies-nobody-has"
    } else {
        "companies-none"
    };
    let pages = session.unpaged_listing(ListCompanies::new().has(args.has), &args.page);
    let reported = fetch_reported_peers(session).await;
    let to_row = |company: &CompanyJson| mark_scam(summary_row(company), company, &reported);
    pages.print(empty_id, to_row).await
}

pub async fn companies(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(args) => list(session, args).await,
        Action::Show { who } => {
            let company = session.call_or_print_json(ShowCompany::new(who)).await?;
            let reported = fetch_reported_peers(session).await;
            print_properties(&mark_scam(detail_row(&company), &company, &reported))?;
            print_warnings(&company)
        }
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
            change(session, request, "companies-added").await
        }
        Action::Note { who, what, not } => {
            let request = NoteCompany::new(who, what).not(not);
            change(session, request, "companies-noted").await
        }
        Action::Merge { who, into, consent } => {
            let request = confirm_merge(session, &who, &into, consent).await?;
            change(session, request, "companies-merged").await
        }
        Action::Remove { who } => {
            let removed = session.call_or_print_json(RemoveCompany::new(who)).await?;
            print_message(msg!("companies-removed", name = removed.who.company))
        }
        Action::Rename { who, name } => correct(session, RenameCompany { who, name }, 1).await,
        Action::Set {
            who,
            category,
            contract,
            amount,
        } => {
            let count = usize::from(category.is_some()) + usize::from(contract.is_some());
            let request = CorrectCompany {
                who,
                category,
                contract,
                amount,
            };
            correct(session, request, count).await
        }
        Action::Reset { who } => {
            let request = ResetCompany { who };
            session.call_and_report(request, "companies-apart").await
        }
        Action::Corrections(page) => {
            let pages = session.unpaged_listing(ListCorrections::new(), &page);
            pages.print("corrections-none", correction_row).await
        }
        Action::Undo { id } => {
            let success = msg!("corrections-undone", count = 1_u64);
            session
                .call_and_report(UndoCorrection { id }, success)
                .await
        }
        Action::Find { text } => find(session, &text.join(" ")).await,
        Action::Update { from } => update(session, from).await,
        Action::Discover { file } => discover(session, &file).await,
        Action::Unsubscribe { who, consent } => unsubscribe(session, &who, consent).await,
    }
}

/// Sends a request that changes a company. Prints the message `success`, and the warnings that the
/// company has afterwards.
async fn change(
    session: &Session,
    request: impl Request<Answer = CompanyJson>,
    success: &'static str,
) -> CliResult {
    let company = session.call_or_print_json(request).await?;
    print_message(msg!(success, name = &company.who.company))?;
    print_warnings(&company)
}

/// Warns if another entry has the same name, or if the recipient of letters is in doubt.
fn print_warnings(company: &CompanyJson) -> CliResult {
    let who = &company.who;
    let lacks_recipient = who.peer.is_none() && !who.is_confirmed();
    let has_candidate = who.guessed || !who.claims.is_empty();
    let notes = [
        ("companies-namesake", !company.namesakes.is_empty()),
        ("companies-next-country", who.needs_country),
        (address_hint_id(who), lacks_recipient && has_candidate),
    ];
    let facts = facts!(
        name = &who.company,
        who = &who.handle,
        other = company.namesakes.first().map_or("", String::as_str),
        claims = who.claimed_by()
    );
    print_notes(&notes, &facts)
}

/// Corrects a company, and prints its newest `count` corrections.
async fn correct(
    session: &Session,
    request: impl Request<Answer = CompanyJson>,
    count: usize,
) -> CliResult {
    let company = session.call_or_print_json(request).await?;
    // A peer is renamed without a correction.
    if !company.who.id.starts_with(ID_PREFIX) {
        return print_message(msg!("companies-changed", name = &company.who.company));
    }

    for correction in company.corrections.iter().take(count).rev() {
        print(&correction_text(correction))?;
    }
    Ok(())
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
        for company in [&who, &into] {
            let sources = [evidence(company), senders(company)].concat().join(", ");
            eprint_line(&format!("  {} ({sources})", plain(&company.who.company)));
        }
        for consequence in merge_consequences(&merged.who) {
            eprint_message(consequence);
        }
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

/// The ids of the connected companies that the person marked as a scam. A token that may not read
/// documents gets none.
async fn fetch_reported_peers(session: &Session) -> Vec<String> {
    let Ok(senders) = session.call(ListSenders::new().all(true)).await else {
        return Vec::new();
    };
    senders
        .items
        .into_iter()
        .filter(|it| it.kind == SenderKind::Connected && it.standing == Standing::Scam)
        .filter_map(|it| it.own_id)
        .collect()
}

/// Adds a warning to a company's row if its id is among the `reported` ones.
fn mark_scam(mut cells: Row, company: &CompanyJson, reported: &[String]) -> Row {
    let is_scam = company.ids.iter().any(|id| reported.contains(id));
    if !reported.is_empty() {
        cells.extend(row! {
            "documents-label-warning" => is_scam.then(|| translate("documents-tag-reported")),
        });
    }
    cells
}

fn summary_row(company: &CompanyJson) -> Row {
    let who = &company.who;
    let mut has = Vec::new();
    let mut may_have = Vec::new();
    for hold in &company.holds {
        let list = if hold.sure { &mut has } else { &mut may_have };
        list.push(describe_held_data(&hold.what));
    }

    row! {
        "companies-company" => who.company,
        // Commands take the name, unless several entries share it.
        "corrections-id" => (who.handle != who.company).then(|| short_id(&who.handle)),
        "companies-has" => has,
        "companies-may-have" => may_have,
        "companies-known-by" => evidence(company),
        "companies-first" => format_utc_day(&company.first),
        "companies-last" => format_utc_day(&company.last),
    }
}

fn detail_row(company: &CompanyJson) -> Row {
    let who = &company.who;
    let guess = &company.guess;
    let category = guess.category.as_deref();
    let category = category.map(|category| category_name(locale(), category));

    let mut properties = summary_row(company);
    properties.extend(row! {
        "corrections-category" => category.map(|name| mark_guess(name, guess.category_guessed)),
        "companies-merged-from" => company.merged,
        "companies-connected-as" => company.peers,
        "companies-writes-from" => senders(company),
        "companies-legal-name" => one_line(&who.legal_name),
        "companies-thing-email" => one_line(&who.email),
        "companies-thing-address" => one_line(&who.address),
        "companies-web" => one_line(&who.web),
        "companies-contract-email" => one_line(&who.contract_email),
        "companies-contract-address" => one_line(&who.contract_address),
        "companies-number" => one_line(&who.number),
        "companies-requests" => (company.requests > 0).then_some(company.requests),
    });
    properties
}

/// Describes what a company holds: a category of data, a selector, or the person's own words.
fn describe_held_data(what: &str) -> String {
    match category_messages(what) {
        Some([_, mention]) => translate(mention),
        None => describe_selector(what),
    }
}

/// How Allod knows of a company, such as "58 emails" and "61 payments".
fn evidence(company: &CompanyJson) -> Vec<String> {
    let mut sources = Vec::new();
    for (id, count) in company.counts() {
        sources.push(translate(msg!(id, count)));
    }
    for source in &company.known_by {
        match source.known() {
            Some(KnownBy::Typed) => sources.push(translate("companies-by-typed")),
            Some(KnownBy::Peer) => sources.push(translate("companies-by-peer")),
            _ => {}
        }
    }
    sources
}

fn senders(company: &CompanyJson) -> Vec<String> {
    company
        .mail
        .iter()
        .map(|mail| plain(&mail.sender))
        .collect()
}

/// Joins the lines of an address with commas. A missing text is empty.
fn one_line(text: &Option<String>) -> String {
    text.as_text().replace('\n', ", ")
}

/// Searches the public list of companies.
async fn find(session: &Session, text: &str) -> CliResult {
    let answer = session.call_raw(SearchDirectory::new().q(text)).await?;
    let list: DirectoryJson = response::parse(&answer)?;
    if list.companies == 0 {
        return Err(CliError::failed(Code::NotFound, "companies-no-list"));
    }

    end_if_json(&answer)?;
    if list.items.is_empty() {
        return print_message(msg!("companies-not-listed", name = text));
    }

    print_table(&list.items, |listed| {
        row! {
            "companies-company" => listed.company,
            "companies-web" => one_line(&listed.domain),
            "companies-thing-email" => one_line(&listed.email),
            "companies-thing-address" => one_line(&listed.address),
        }
    })?;

    let count = list.found.saturating_sub(list.items.len());
    print_notes(&[("import-and-more", count > 0)], &facts!(count))
}

/// Loads the public list of companies.
async fn update(session: &Session, mut from: Option<String>) -> CliResult {
    // The node has another working directory, so it gets a file's absolute path.
    if let Some(source) = &from
        && !source.contains("://")
        && source != CNIL
    {
        let file = Path::new(source);
        from = Some(canonical(file).at_path(file)?.display().to_string());
    }

    let list = session.call_or_print_json(UpdateDirectory { from }).await?;
    print_message(msg!(
        "companies-updated",
        count = list.companies,
        day = format_utc_day(&list.date)
    ))
}

/// Finds companies in the given mail files and in the stored payments, and lists the new ones.
async fn discover(session: &Session, paths: &[PathBuf]) -> CliResult {
    // Fail on a stopped or locked node before reading gigabytes of mail.
    session.call_raw(ListImports::new().limit(1)).await?;
    let mail_count = import_mail(session, paths).await?;
    if let Some(path) = paths.first()
        && mail_count == 0
    {
        return Err(no_mail_error(&file_name_of(path)));
    }

    let mut answer = session.call_raw(DiscoverCompanies::new()).await?;
    let all: Vec<CompanyJson> = response::parse_items(&answer)?;
    let new = all.iter().filter(|it| it.new == Some(true)).collect_vec();
    answer["mails"] = mail_count.into();
    answer["new"] = new.len().into();
    end_if_json(&answer)?;
    if all.is_empty() {
        return print_message("companies-none");
    }

    let summary = msg!("companies-discovered", count = all.len(), new = new.len());
    print_table(new, summary_row)?;
    print_message(summary)
}

/// Imports the mail in these files and folders, and returns the number of mails.
async fn import_mail(session: &Session, paths: &[PathBuf]) -> CliResult<u64> {
    for path in paths {
        std::fs::metadata(path).at_path(path)?;
    }

    let mut mail = MailUpload::default();
    let mut import = None;
    let mut files = FileQueue::new(paths);
    while let Some(file) = files.next().await? {
        match file.content {
            Content::Mail(piece) => mail
                .add(&session.client, &file.name, &piece, &mut import)
                .await
                .explain_error(session)?,
            Content::Stopped(why) => {
                return Err(Failure::from_stopped_reader(why, &file.name).into());
            }
            _ if file.is_named => return Err(no_mail_error(&file.name)),
            _ => {}
        }
    }

    let imported = mail.finish(&session.client, &mut import).await;
    let imported = imported.explain_error(session)?;
    Ok(imported.and_then(|(_, answer)| answer.mails).unwrap_or(0))
}

fn no_mail_error(name: &str) -> CliError {
    CliError::failed(Code::Invalid, msg!("companies-no-mail", name))
}
