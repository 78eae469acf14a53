//! The `companies` command, which lists, adds, finds and discovers companies that hold the person's data.

use std::path::{Path, PathBuf};

use allod_api::{
    AddCompany, CNIL, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, DirectoryJson, DiscoverCompanies,
    ID_PREFIX, KnownBy, ListCompanies, ListCorrections, ListImports, ListedCompanyJson, MergeCompany, NoteCompany,
    RemoveCompany, RenameCompany, Request, ResetCompany, SearchDirectory, ShowCompany, UndoCorrection, Unsubscribe,
    UnsubscribeJson, UnsubscribeState, UpdateDirectory, Who, things,
};
use allod_client::imports::{
    files::{Content, last_part},
    survey::send_survey,
};
use allod_formats::import::mail::Survey;
use allod_messages::{
    corrections::{category_name, consequences, sentence},
    plain,
};
use allod_platform::file::canonical;
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand, builder::BoolishValueParser};

use crate::{
    imports::queue::FileQueue,
    peers::shown::unproven_of,
    terminal::{
        CliError, Done, Pages, PagingArgs, Row, Screen, Session, answers, asking, error::AtPath, forms, joined::Joined,
        notes::Notes,
    },
};

commands! {
    Companies(CompaniesArgs) => companies,
        Notes::items::<CompanyJson>()
            .or::<DirectoryJson>("find, update")
            .or::<CorrectionJson>("corrections, undo")
            .or::<UnsubscribeJson>("unsubscribe")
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
        #[arg(long, short)]
        yes: bool,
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
        #[arg(long, short)]
        yes: bool,
    },
}

async fn companies(session: &Session, args: CompaniesArgs) -> Done {
    let (request, done) = match args.action {
        None => {
            let empty = if args.has.is_some() { "companies-nobody-has" } else { "companies-none" };
            return Pages::whole(session, ListCompanies::new().has(args.has), &args.page).show(row, empty).await;
        }
        Some(Action::Find { text }) => return find(session, &text.join(" ")).await,
        Some(Action::Update { from }) => return update(session, from).await,
        Some(Action::Discover { file }) => return discover(session, &file).await,
        Some(Action::Unsubscribe { who, yes }) => return unsubscribe(session, &who, yes).await,
        Some(Action::Remove { who }) => {
            let removed = session.answer(RemoveCompany::new(who)).await?;
            session.say(msg!("companies-removed", name = plain(&removed.who.company)))?;
            return say_how_to_undo(
                session,
                removed.corrections.first().filter(|one| one.what == CorrectionKind::NoCompany),
            );
        }
        Some(Action::Rename { who, name }) => return correct(session, RenameCompany { who, name }, 1).await,
        Some(Action::Set { who, category, contract, amount }) => {
            let count = usize::from(category.is_some()) + usize::from(contract.is_some());
            return correct(session, CorrectCompany { who, category, contract, amount }, count).await;
        }
        Some(Action::Corrections) => {
            let pages = Pages::whole(session, ListCorrections::new(), &args.page);
            return pages.show(correction_row, "corrections-none").await;
        }
        Some(Action::Undo { id }) => {
            return session.order(UndoCorrection { id }, msg!("corrections-undone", count = 1_u64)).await;
        }
        Some(Action::Merge { who, into, yes }) => {
            (confirm_merge(session, &who, &into, yes).await?.to_call(), Some("companies-merged"))
        }
        Some(Action::Reset { who }) => return session.order(ResetCompany { who }, "companies-apart").await,
        Some(Action::Show { who }) => (ShowCompany::new(who).to_call(), None),
        Some(Action::Add { name, email, address, web, contract_email, contract_address, number }) => {
            let request = AddCompany { name, email, address, web, contract_email, contract_address, number };
            (request.to_call(), Some("companies-added"))
        }
        Some(Action::Note { who, what, not }) => {
            (NoteCompany::new(who, what).not(not).to_call(), Some("companies-noted"))
        }
    };
    let company = session.answer(request).await?;
    let who = &company.who;
    let facts = facts!(name = &who.company, who = &who.handle);
    if let Some(done) = done {
        session.say(msg!(done, ..facts))?;
    }
    show(session, &company)?;
    if let Some(other) = company.namesakes.first() {
        session.say(msg!("companies-namesake", other, ..facts))?;
    }
    if who.needs_country {
        session.say(msg!("companies-next-country", ..facts))?;
    }
    let next = if who.peer.is_some() || who.is_confirmed() { "companies-next-ask" } else { how_to_address(who) };
    session.say(msg!(next, claims = who.claimed_by(), ..facts))
}

/// Corrects a company, and prints its newest `count` corrections. A peer is renamed without one.
async fn correct(session: &Session, request: impl Request<Answer = CompanyJson>, count: usize) -> Done {
    let company = session.answer(request).await?;
    if !company.who.id.starts_with(ID_PREFIX) {
        return show(session, &company);
    }
    for correction in company.corrections.iter().take(count).rev() {
        session.print(&correction_text(session, correction))?;
        say_how_to_undo(session, Some(correction))?;
    }
    Ok(())
}

fn say_how_to_undo(screen: &Screen, correction: Option<&CorrectionJson>) -> Done {
    correction.map_or(Ok(()), |one| screen.say(msg!("corrections-next-undo", id = &one.correction)))
}

fn correction_text(screen: &Screen, correction: &CorrectionJson) -> String {
    let locale = screen.locale();
    plain(&locale.text(sentence(&locale, correction)))
}

fn correction_row(screen: &Screen, correction: &CorrectionJson) -> Row {
    row! {
        "corrections-id" => correction.correction,
        "corrections-day" => screen.day(&correction.at),
        "corrections-what" => correction_text(screen, correction),
    }
}

/// Prints how to address a letter whose recipient the person has not confirmed.
pub fn say_how_to_address(screen: &Screen, who: &Who) {
    let facts = facts!(name = &who.company, who = who.letter_handle());
    if who.needs_country {
        screen.notice(msg!("companies-next-country", ..facts));
    }
    screen.notice(msg!(how_to_address(who), claims = who.claimed_by(), ..facts));
}

fn how_to_address(who: &Who) -> &'static str {
    match who.claims.is_empty() {
        _ if who.guessed => "companies-next-check",
        true => "companies-next-address",
        false => "companies-next-choose",
    }
}

/// Shows the effects of a merge and asks for confirmation. The request uses ids, so it merges exactly the two that were
/// shown.
async fn confirm_merge(session: &Session, who: &str, into: &str, yes: bool) -> Done<MergeCompany> {
    let consent = asking::consent(yes);
    let who = session.call(ShowCompany::new(who).all(true)).await?;
    let into = session.call(ShowCompany::new(into).all(true)).await?;
    let request = MergeCompany::new(&who.who.id, &into.who.id).dry_run(true);
    let merged = session.call(&request).await?;
    if session.has_reader(consent) {
        for one in [&who, &into] {
            let mut known = vec![evidence(session, one)];
            known.extend(one.mail.iter().map(|mail| plain(&mail.sender)));
            session.note(&format!("  {} ({})", plain(&one.who.company), known.join(", ")));
        }
        consequences(&merged.who).into_iter().for_each(|message| session.notice(message));
        for peer in &merged.peers {
            session.note(&session.labelled(plain(peer), unproven_of(session, peer).await));
        }
        session.notice(msg!("companies-merge-undo", who = &merged.who.handle));
    }
    session.confirm_or_end(consent, "companies-merge-ask").await?;
    Ok(request.dry_run(false))
}

/// Names the sites that would be called, asks, and calls exactly those.
async fn unsubscribe(session: &Session, who: &str, yes: bool) -> Done {
    let consent = asking::consent(yes);
    let mut answer = session.json(Unsubscribe::new(who).dry_run(true)).await?;
    let offer: UnsubscribeJson = answers::read(&answer)?;
    let facts = facts!(name = &offer.company, who);
    if offer.state == UnsubscribeState::Offered {
        if session.has_reader(consent) {
            for list in &offer.lists {
                session.notice(msg!("unsubscribe-list", sender = &list.sender, host = &list.host));
            }
            session.notice("unsubscribe-learns");
        }
        session.confirm_or_end(consent, msg!("unsubscribe-ask", ..facts)).await?;
        let hosts: Vec<_> = offer.lists.iter().map(|list| &list.host).collect();
        answer = session.json(Unsubscribe::new(&offer.id).hosts(hosts)).await?;
    }
    let done = session.json_or::<UnsubscribeJson>(&answer)?;
    match done.state {
        UnsubscribeState::Unsubscribed => session.say(msg!("unsubscribe-done", ..facts)),
        UnsubscribeState::Offered => session.say(msg!("unsubscribe-changed", ..facts)),
        UnsubscribeState::NotOffered => {
            session.say(msg!("unsubscribe-not-offered", ..facts))?;
            session.say(msg!("unsubscribe-next-object", ..facts))
        }
    }
}

/// Returns a summary such as "58 mails, 61 payments".
fn evidence(screen: &Screen, company: &CompanyJson) -> String {
    let each = company.counts().into_iter().map(|(id, count)| screen.text(msg!(id, count)));
    let others = company.known_by.iter().filter(|way| matches!(way.known(), Some(KnownBy::Typed | KnownBy::Peer)));
    each.chain(others.map(|way| screen.text(format!("companies-by-{way}")))).joined(", ")
}

fn row(screen: &Screen, company: &CompanyJson) -> Row {
    let holds = |sure| {
        let names = company.holds.iter().filter(|hold| hold.sure == sure).map(|hold| match &hold.what {
            what if things::known().any(|known| known == what) => screen.text(format!("companies-your-{what}")),
            what => plain(&screen.thing(what)),
        });
        names.joined(", ")
    };
    let name = match &company.who {
        who if who.handle == who.company => plain(&who.company),
        who => format!("{} ({})", plain(&who.company), forms::short(&who.handle)),
    };

    row! {
        "companies-company" => name,
        "companies-has" => holds(true),
        "companies-may-have" => holds(false),
        "companies-known-by" => evidence(screen, company),
        "companies-first" => screen.day(&company.first),
        "companies-last" => screen.day(&company.last),
    }
}

fn one_line(text: &Option<String>) -> String {
    plain(&text.as_deref().unwrap_or_default().replace('\n', ", "))
}

fn show(screen: &Screen, company: &CompanyJson) -> Done {
    let who = &company.who;
    let senders = company.mail.iter().map(|mail| plain(&mail.sender)).joined(", ");
    let mut lines = row(screen, company);
    lines.extend(company.guess.category.as_deref().map(|category| {
        let name = category_name(&screen.locale(), category);
        let guess = screen.text(msg!("corrections-guess", category = &name));
        ("corrections-category", if company.guess.category_guessed { guess } else { name })
    }));
    lines.extend(row! {
        "companies-merged-from" => forms::texts(&company.merged),
        "companies-connected-as" => forms::texts(&company.peers),
        "companies-writes-from" => senders,
        "companies-legal-name" => one_line(&who.legal_name),
        "companies-thing-email" => one_line(&who.email),
        "companies-thing-address" => one_line(&who.address),
        "companies-web" => one_line(&who.web),
        "companies-contract-email" => one_line(&who.contract_email),
        "companies-contract-address" => one_line(&who.contract_address),
        "companies-number" => one_line(&who.number),
    });
    lines.extend((company.requests > 0).then(|| ("companies-requests", company.requests.to_string())));
    screen.properties(&lines)
}

async fn find(session: &Session, text: &str) -> Done {
    let answer = session.json(SearchDirectory::new().q(text)).await?;
    let list: DirectoryJson = answers::read(&answer)?;
    if list.companies == 0 {
        return Err(CliError::failed(Code::NotFound, "companies-no-list"));
    }
    session.end_if_json(&answer)?;
    let Some(first) = list.items.first() else {
        return session.say(msg!("companies-not-listed", name = text));
    };
    let row = |_: &Screen, listed: &ListedCompanyJson| {
        row! {
            "companies-company" => listed.company,
            "companies-web" => one_line(&listed.domain),
            "companies-thing-email" => one_line(&listed.email),
            "companies-thing-address" => one_line(&listed.address),
        }
    };
    session.print_table(&list.items, row)?;
    if list.found > list.items.len() {
        session.say(msg!("import-and-more", count = list.found - list.items.len()))?;
    }
    session.say(msg!("companies-next-add", name = &first.company))
}

async fn update(session: &Session, mut from: Option<String>) -> Done {
    if let Some(file) = from.as_deref().filter(|from| !from.contains("://") && *from != CNIL).map(Path::new) {
        from = Some(canonical(file).at_path(file)?.display().to_string());
    }
    let list = session.answer(UpdateDirectory { from }).await?;
    session.say(msg!("companies-updated", count = list.companies, day = session.day(&list.date)))
}

async fn discover(session: &Session, paths: &[PathBuf]) -> Done {
    let mut survey = Survey::default();
    // Fail on a stopped or locked node before reading gigabytes of mail.
    session.json(ListImports::new().limit(1)).await?;
    for path in paths {
        std::fs::metadata(path).at_path(path)?;
    }
    let mut files = FileQueue::behind(paths);
    while let Some(file) = files.next(session).await? {
        match file.content {
            Content::Mail(mail) => survey.add(mail),
            Content::Stopped(why) => return Err(allod_core::failure::Failure::stopped(why, &file.name).into()),
            _ if file.is_named => return Err(no_mail(&file.name)),
            _ => {}
        }
    }
    if let Some(name) = paths.first().map(|path| last_part(path)) {
        if survey.mails == 0 {
            return Err(no_mail(&name));
        }
        send_survey(&session.client, &name, &survey, None, false).await.map_err(|error| session.explain(error))?;
    }
    let mut answer = session.json(DiscoverCompanies::new()).await?;
    let all: Vec<CompanyJson> = answers::items(&answer)?;
    let (count, new): (_, Vec<_>) = (all.len(), all.into_iter().filter(|one| one.new == Some(true)).collect());
    (answer["mails"], answer["new"]) = (survey.mails.into(), new.len().into());
    session.end_if_json(&answer)?;
    session.print_table(&new, row)?;
    if survey.mails > 0 {
        session.say(msg!("companies-mail-read", count = survey.mails))?;
    }
    if count > 0 {
        session.say(msg!("companies-discovered", count, new = new.len()))?;
    }
    session.say(if count == 0 { "companies-none" } else { "companies-next-list" })
}

fn no_mail(name: &str) -> CliError {
    CliError::failed(Code::Invalid, msg!("companies-no-mail", name))
}
