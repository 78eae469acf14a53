//! The `mail` command, which connects, lists and removes mailboxes.

use std::{
    fs::File,
    io::{self, Read},
    path::{Path, PathBuf},
};

use allod_platform::file::{others_can_read, secret_text};
use clap::{Args, Subcommand};
use serde_json::json;
use zeroize::Zeroizing;

use crate::{
    cli::{CliError, Done, Page, Pages, Screen, Session, answers, asking, forms},
    client::Url,
    features::mailboxes::routes::{CA_MAX_BYTES, MailServersJson, MailboxJson},
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct MailArgs {
    #[command(subcommand)]
    action: Option<MailVerb>,
}

#[derive(Subcommand, Debug)]
enum MailVerb {
    Add(AddArgs),
    List(Page),
    Remove { address: String },
    Sync(super::sync::SyncArgs),
}

#[derive(Args, Debug)]
struct AddArgs {
    address: String,
    #[arg(long, value_name = "URL")]
    imap: Option<String>,
    #[arg(long, value_name = "URL")]
    smtp: Option<String>,
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    #[arg(long, value_name = "FILE")]
    password_file: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    ca: Option<PathBuf>,
    #[arg(long, value_name = "DURATION")]
    every: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

pub async fn mail(session: &Session, args: MailArgs) -> Done {
    let url = Url::new("/v1/mail");
    match args.action.unwrap_or_else(|| MailVerb::List(Page::default())) {
        MailVerb::Add(args) => add(session, args).await,
        MailVerb::List(page) => list(session, Pages::whole(session, url, &page)).await,
        MailVerb::Sync(args) => super::sync::sync(session, args).await,
        MailVerb::Remove { address } => {
            let facts = Facts::none().text("mailbox", &address);
            session.order(&url.word("remove"), json!({ "mailbox": address }), "mailbox-removed", &facts).await
        }
    }
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let (screen, every) = (&session.screen, forms::duration("--every", args.every.as_deref())?);
    let ca = args.ca.as_deref().map(read_text).transpose()?;
    let given = json!({ "mailbox": args.address, "imap": args.imap, "smtp": args.smtp, "user": args.user });
    let servers: MailServersJson = answers::read(&session.post(&Url::new("/v1/mail/servers"), given).await?)?;
    let facts = Facts::none().text("mailbox", &servers.mailbox).text("user", &servers.user).text("imap", &servers.imap);
    // Whoever is asked sees the servers first, even with `--json`.
    let consent = asking::consent(args.yes);
    let show = |id, facts: &Facts| match consent {
        asking::Consent::Asked => screen.note(&screen.text(id, facts)),
        _ => screen.remark(id, facts),
    };
    show("mailbox-goes-to", &facts);
    match &servers.smtp {
        Some(smtp) => show("mailbox-sends-through", &Facts::none().text("smtp", smtp)),
        None => screen.remark("mailbox-only-read", &Facts::none()),
    }
    screen.remark("mailbox-promise", &Facts::none());
    if servers.app_password {
        screen.remark("mailbox-app-password", &Facts::none());
    }
    asking::confirm_or_end(session, consent, "mailbox-confirm", &Facts::none()).await?;
    let password = password(screen, args.password_file.as_deref(), &facts).await?;
    let request = json!({
        "mailbox": servers.mailbox, "password": password.trim_end_matches(['\r', '\n']),
        "imap": (!servers.connected).then_some(&servers.imap), "smtp": servers.smtp, "user": servers.user,
        "ca": ca.as_deref(), "every_s": every.map(|every| every.as_secs()),
    });
    let done = if servers.connected { "mailbox-added-again" } else { "mailbox-added" };
    session.order(&Url::new("/v1/mail"), request, done, &facts).await
}

async fn password(screen: &Screen, file: Option<&Path>, facts: &Facts) -> Done<Zeroizing<String>> {
    match file {
        Some(path) => {
            if others_can_read(path) {
                screen.remark("mailbox-file-open", &Facts::none().text("path", path.display().to_string()));
            }
            read_text(path)
        }
        None if asking::has_terminal() => asking::hidden(screen.text("mailbox-ask-password", facts) + " ").await,
        None => Err(CliError::usage("mailbox-no-password", facts.clone())),
    }
}

/// Reads one byte more than the node takes, so that it refuses a file that was cut here.
fn read_text(path: &Path) -> Done<Zeroizing<String>> {
    // The buffer never grows, since that would leave a copy behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(CA_MAX_BYTES + 2));
    let read = File::open(path).and_then(|file| file.take(CA_MAX_BYTES as u64 + 1).read_to_end(&mut bytes));
    let text = read.and_then(|_| secret_text(&bytes).ok_or_else(|| io::Error::other("it is not UTF-8")));
    text.map_err(|error| CliError::file(path, &error))
}

async fn list(session: &Session, mut pages: Pages<'_>) -> Done {
    let screen = &session.screen;
    let Some(mailboxes) = pages.json_or::<MailboxJson>().await? else { return Ok(()) };
    if mailboxes.is_empty() {
        return screen.say("mailbox-none", &Facts::none());
    }
    let row = |screen: &Screen, one: &MailboxJson| {
        vec![
            ("mailbox-column-address", forms::text(&one.mailbox)),
            ("mailbox-column-state", screen.word(one.state.message())),
            ("mailbox-column-last", screen.time(&one.last)),
            ("mailbox-column-mails", one.mails.to_string()),
        ]
    };
    screen.table(screen.tabulate(&mailboxes, row))?;
    for one in mailboxes.iter().filter(|one| one.state.is_failing()) {
        let facts = Facts::none().text("mailbox", &one.mailbox);
        forms::say_with_try(screen, &format!("{}-why", one.state.message()), &facts)?;
    }
    Ok(())
}
