//! The `companies` command, which lists, adds, finds and discovers companies that hold the person's data.

use std::path::{Path, PathBuf};

use allod_formats::import::mail::Survey;
use allod_platform::file::canonical;
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand};
use serde_json::json;

use super::{
    correct::{CompanySetRequest, consequences},
    correction::CorrectionJson,
    register::ID_PREFIX,
    routes::{CompanyRequest, DirectoryJson, ListedJson},
    things,
    unsubscribe::{UnsubscribeJson, UnsubscribeState},
    who::{CompanyJson, Who},
};
use crate::{
    cli::{CliError, Consent, Done, Page, Pages, Row, Screen, Session, answers, asking, forms},
    client::Url,
    features::{
        corrections::category_name,
        imports::{
            files::{Content, Files, last_part},
            survey::send_survey,
        },
        peers::shown::unproven_of,
    },
    messages::{Facts, plain},
    page::Locale,
};

#[derive(Args, Debug)]
pub struct CompaniesArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long, value_name = "WHAT")]
    has: Option<String>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Show {
        who: String,
    },
    Add(CompanyRequest),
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
        #[command(flatten)]
        said: CompanySetRequest,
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

pub async fn companies(session: &Session, args: CompaniesArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/companies"));
    let (answer, done) = match args.action {
        None => {
            let empty = if args.has.is_some() { "companies-nobody-has" } else { "companies-none" };
            let url = url.with_some("has", args.has.as_deref());
            return Pages::whole(session, url, &args.page).show(row, empty).await;
        }
        Some(Action::Find { text }) => return find(session, &text.join(" ")).await,
        Some(Action::Update { from }) => return update(session, from).await,
        Some(Action::Discover { file }) => return discover(session, &file).await,
        Some(Action::Unsubscribe { who, yes }) => return unsubscribe(session, &who, yes).await,
        Some(Action::Remove { who }) => {
            let answer = session.post(&url.part(&who).word("remove"), json!({})).await?;
            let Some(removed) = screen.json_or::<CompanyJson>(&answer)? else { return Ok(()) };
            screen.say("companies-removed", &Facts::none().text("name", plain(&removed.who.company)))?;
            return say_how_to_undo(screen, removed.corrections.first().filter(|one| one.what == "no_company"));
        }
        Some(Action::Rename { who, name }) => {
            let answer = session.post(&url.part(&who).word("rename"), json!({ "name": name })).await?;
            return say_corrected(screen, &answer, 1);
        }
        Some(Action::Set { who, said }) => {
            let count = usize::from(said.category.is_some()) + usize::from(said.contract.is_some());
            return say_corrected(screen, &session.post(&url.part(&who).word("set"), json!(said)).await?, count);
        }
        Some(Action::Corrections) => {
            let pages = Pages::whole(session, Url::new("/v1/corrections"), &args.page);
            return pages.show(correction_row, "corrections-none").await;
        }
        Some(Action::Undo { id }) => {
            let answer = session.post(&Url::new("/v1/corrections").part(&id).word("undo"), json!({})).await?;
            return screen.json_or_say(&answer, "corrections-undone", &Facts::none().number("count", 1));
        }
        Some(Action::Merge { who, into, yes }) => (merge(session, &who, &into, yes).await?, Some("companies-merged")),
        Some(Action::Reset { who }) => {
            let answer = session.post(&url.part(&who).word("reset"), json!({})).await?;
            return screen.json_or_say(&answer, "companies-apart", &Facts::none());
        }
        Some(Action::Show { who }) => (session.get(&url.part(&who)).await?, None),
        Some(Action::Add(new)) => (session.post(&url, json!(new)).await?, Some("companies-added")),
        Some(Action::Note { who, what, not }) => {
            let noted = session.post(&url.part(&who).word("note"), json!({ "what": what, "not": not })).await?;
            (noted, Some("companies-noted"))
        }
    };
    let Some(company) = screen.json_or::<CompanyJson>(&answer)? else { return Ok(()) };
    let facts = Facts::none().text("name", &company.who.company);
    if let Some(done) = done {
        screen.say(done, &facts)?;
    }
    show(screen, &company)?;
    let (who, facts) = (&company.who, facts.text("who", &company.who.handle));
    if let Some(other) = company.namesakes.first() {
        screen.say("companies-namesake", &facts.clone().text("other", other))?;
    }
    if who.needs_country {
        screen.say("companies-next-country", &facts)?;
    }
    let next = if who.peer.is_some() || who.is_confirmed() { "companies-next-ask" } else { how_to_address(who) };
    screen.say(next, &facts.text("claims", who.claimed_by()))
}

/// Prints the newest `count` corrections of the company in `answer`. A peer is renamed without one.
fn say_corrected(screen: &Screen, answer: &serde_json::Value, count: usize) -> Done {
    let Some(company) = screen.json_or::<CompanyJson>(answer)? else { return Ok(()) };
    if !company.who.id.starts_with(ID_PREFIX) {
        return show(screen, &company);
    }
    for correction in company.corrections.iter().take(count).rev() {
        screen.print(&correction.text(&Locale::new(screen.lang())))?;
        say_how_to_undo(screen, Some(correction))?;
    }
    Ok(())
}

fn say_how_to_undo(screen: &Screen, correction: Option<&CorrectionJson>) -> Done {
    correction.map_or(Ok(()), |one| screen.say("corrections-next-undo", &Facts::none().text("id", &one.correction)))
}

fn correction_row(screen: &Screen, correction: &CorrectionJson) -> Row {
    vec![
        ("corrections-id", plain(&correction.correction)),
        ("corrections-day", forms::day(screen, &correction.at)),
        ("corrections-what", correction.text(&Locale::new(screen.lang()))),
    ]
}

/// Prints how to address a letter whose recipient the person has not confirmed.
pub fn say_how_to_address(screen: &Screen, who: &Who) {
    let facts = Facts::none().text("name", &who.company).text("who", who.letter_handle());
    if who.needs_country {
        screen.note(&screen.text("companies-next-country", &facts));
    }
    screen.note(&screen.text(how_to_address(who), &facts.text("claims", who.claimed_by())));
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
async fn merge(session: &Session, who: &str, into: &str, yes: bool) -> Done<serde_json::Value> {
    let (screen, consent, url) = (&session.screen, asking::consent(yes), Url::new("/v1/companies"));
    let find = |name| url.clone().part(name).with("all", "true");
    let who: CompanyJson = session.fetch(&find(who)).await?;
    let into: CompanyJson = session.fetch(&find(into)).await?;
    let url = url.part(&who.who.id).word("merge");
    let would_be = session.post(&url, json!({ "into": into.who.id, "dry_run": true })).await?;
    if consent == Consent::Asked || !screen.is_json() {
        let merged: CompanyJson = answers::read(&would_be)?;
        for one in [&who, &into] {
            let mut known = vec![evidence(screen, one)];
            known.extend(one.mail.iter().map(|mail| plain(&mail.sender)));
            screen.note(&format!("  {} ({})", plain(&one.who.company), known.join(", ")));
        }
        consequences(&merged).iter().for_each(|(id, facts)| screen.note(&screen.text(id, facts)));
        for peer in &merged.peers {
            screen.note(&format!("{}{}{}", plain(peer), screen.word("label-colon"), unproven_of(session, peer).await));
        }
        screen.note(&screen.text("companies-merge-undo", &Facts::none().text("who", &merged.who.handle)));
    }
    asking::confirm_or_end(session, consent, "companies-merge-ask", &Facts::none()).await?;
    session.post(&url, json!({ "into": into.who.id })).await
}

/// Names the sites that would be called, asks, and calls exactly those.
async fn unsubscribe(session: &Session, who: &str, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes));
    let url = |who: &str| Url::new("/v1/companies").part(who).word("unsubscribe");
    let mut answer = session.post(&url(who), json!({ "dry_run": true })).await?;
    let offer: UnsubscribeJson = answers::read(&answer)?;
    let facts = Facts::none().text("name", &offer.company).text("who", who);
    if offer.state == UnsubscribeState::Offered {
        if consent == Consent::Asked || !screen.is_json() {
            for list in &offer.lists {
                let list = Facts::none().text("sender", &list.sender).text("host", &list.host);
                screen.note(&screen.text("unsubscribe-list", &list));
            }
            screen.note(&screen.word("unsubscribe-learns"));
        }
        asking::confirm_or_end(session, consent, "unsubscribe-ask", &facts).await?;
        let hosts: Vec<_> = offer.lists.iter().map(|list| &list.host).collect();
        answer = session.post(&url(&offer.id), json!({ "hosts": hosts })).await?;
    }
    let Some(done) = screen.json_or::<UnsubscribeJson>(&answer)? else { return Ok(()) };
    match done.state {
        UnsubscribeState::Unsubscribed => screen.say("unsubscribe-done", &facts),
        UnsubscribeState::Offered => screen.say("unsubscribe-changed", &facts),
        UnsubscribeState::NotOffered => {
            screen.say("unsubscribe-not-offered", &facts)?;
            screen.say("unsubscribe-next-object", &facts)
        }
    }
}

/// Returns a summary such as "58 mails, 61 payments".
fn evidence(screen: &Screen, company: &CompanyJson) -> String {
    let each = company.counts().into_iter().map(|(id, count)| screen.text(id, &Facts::none().number("count", count)));
    let others = company.known_by.iter().filter(|way| ["typed", "peer"].contains(&way.as_str()));
    each.chain(others.map(|way| screen.word(&format!("companies-by-{way}")))).collect::<Vec<_>>().join(", ")
}

fn row(screen: &Screen, company: &CompanyJson) -> Row {
    let holds = |sure| {
        let names = company.holds.iter().filter(|hold| hold.sure == sure).map(|hold| match &hold.what {
            what if things::known().any(|known| known == what) => screen.word(&format!("companies-your-{what}")),
            what => plain(&forms::thing(screen, what)),
        });
        names.collect::<Vec<_>>().join(", ")
    };
    let name = match &company.who {
        who if who.handle == who.company => plain(&who.company),
        who => format!("{} ({})", plain(&who.company), forms::short(&who.handle)),
    };
    let [first, last] = [&company.first, &company.last].map(|time| forms::day(screen, time));
    vec![
        ("companies-company", name),
        ("companies-has", holds(true)),
        ("companies-may-have", holds(false)),
        ("companies-known-by", evidence(screen, company)),
        ("companies-first", first),
        ("companies-last", last),
    ]
}

fn one_line(text: &Option<String>) -> String {
    plain(&text.as_deref().unwrap_or_default().replace('\n', ", "))
}

fn show(screen: &Screen, company: &CompanyJson) -> Done {
    let who = &company.who;
    let senders: Vec<_> = company.mail.iter().map(|mail| plain(&mail.sender)).collect();
    let mut lines = row(screen, company);
    lines.extend(company.guess.category.as_deref().map(|category| {
        let name = category_name(&Locale::new(screen.lang()), category);
        let guess = screen.text("corrections-guess", &Facts::none().text("category", &name));
        ("corrections-category", if company.guess.category_guessed { guess } else { name })
    }));
    lines.extend([
        ("companies-merged-from", forms::texts(&company.merged)),
        ("companies-connected-as", forms::texts(&company.peers)),
        ("companies-writes-from", senders.join(", ")),
        ("companies-legal-name", one_line(&who.legal_name)),
        ("companies-thing-email", one_line(&who.email)),
        ("companies-thing-address", one_line(&who.address)),
        ("companies-web", one_line(&who.web)),
        ("companies-contract-email", one_line(&who.contract_email)),
        ("companies-contract-address", one_line(&who.contract_address)),
        ("companies-number", one_line(&who.number)),
    ]);
    lines.extend((company.requests > 0).then(|| ("companies-requests", company.requests.to_string())));
    screen.properties(&lines)
}

async fn find(session: &Session, text: &str) -> Done {
    let (screen, answer) = (&session.screen, session.get(&Url::new("/v1/directory").with("q", text)).await?);
    if answers::read::<DirectoryJson>(&answer)?.companies == 0 {
        return Err(CliError::failed(Code::NotFound, "companies-no-list", Facts::none()));
    }
    let Some(list) = screen.json_or::<DirectoryJson>(&answer)? else { return Ok(()) };
    let Some(first) = list.items.first() else {
        return screen.say("companies-not-listed", &Facts::none().text("name", text));
    };
    let row = |_: &Screen, listed: &ListedJson| {
        vec![
            ("companies-company", plain(&listed.company)),
            ("companies-web", one_line(&listed.domain)),
            ("companies-thing-email", one_line(&listed.email)),
            ("companies-thing-address", one_line(&listed.address)),
        ]
    };
    screen.table(screen.tabulate(&list.items, row))?;
    if list.found > list.items.len() {
        screen.say("import-and-more", &Facts::none().number("count", (list.found - list.items.len()) as u64))?;
    }
    screen.say("companies-next-add", &Facts::none().text("name", &first.company))
}

async fn update(session: &Session, mut from: Option<String>) -> Done {
    if let Some(file) =
        from.as_deref().filter(|from| !from.contains("://") && *from != super::directory::CNIL).map(Path::new)
    {
        from = Some(canonical(file).map_err(|error| CliError::file(file, &error))?.display().to_string());
    }
    let (screen, list) = (&session.screen, session.post(&Url::new("/v1/directory"), json!({ "from": from })).await?);
    let Some(list) = screen.json_or::<DirectoryJson>(&list)? else { return Ok(()) };
    let facts = Facts::none().number("count", list.companies as u64).text("day", forms::day(screen, &list.date));
    screen.say("companies-updated", &facts)
}

async fn discover(session: &Session, paths: &[PathBuf]) -> Done {
    let (screen, mut survey) = (&session.screen, Survey::default());
    // Fail on a stopped or locked node before reading gigabytes of mail.
    session.get(&Url::new("/v1/imports").with("limit", "1")).await?;
    for path in paths {
        std::fs::metadata(path).map_err(|error| CliError::file(path, &error))?;
    }
    let mut files = Files::behind(paths);
    while let Some(file) = files.next(screen).await? {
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
    let mut answer = session.post(&Url::new("/v1/discover"), json!({})).await?;
    let all: Vec<CompanyJson> = answers::items(&answer)?;
    let (count, new): (_, Vec<_>) = (all.len() as u64, all.into_iter().filter(|one| one.new == Some(true)).collect());
    if screen.is_json() {
        (answer["mails"], answer["new"]) = (survey.mails.into(), new.len().into());
        return screen.json(&answer);
    }
    screen.table(screen.tabulate(&new, row))?;
    if survey.mails > 0 {
        screen.say("companies-mail-read", &Facts::none().number("count", survey.mails))?;
    }
    if count > 0 {
        screen.say("companies-discovered", &Facts::none().number("count", count).number("new", new.len() as u64))?;
    }
    screen.say(if count == 0 { "companies-none" } else { "companies-next-list" }, &Facts::none())
}

fn no_mail(name: &str) -> CliError {
    CliError::failed(Code::Invalid, "companies-no-mail", Facts::none().text("name", name))
}
