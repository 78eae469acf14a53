//! The command `mail`, and the reading of the connected mailboxes.

mod sync;

use std::{
    fs::File,
    io::{self, Read},
    path::{Path, PathBuf},
};

use allod_api::{
    AddMailbox, FindMailServers, Items, ListMailboxes, MAILBOX_CA_MAX_BYTES, MailServersJson, MailSyncedJson,
    MailboxJson, RemoveMailbox, Secret,
};
use allod_messages::{Facts, Message};
use allod_platform::file::{others_can_read, secret_text};
use clap::{Args, Subcommand};
use zeroize::Zeroizing;

use crate::terminal::{
    CliError, Done, Pages, PagingArgs, Screen, Session, arguments::ActionArgs, asking, error::AtPath, forms,
    notes::Notes,
};

commands! {
    Mail(ActionArgs<MailVerb>) => mail,
        Notes::items::<MailboxJson>()
            .or::<Items<MailSyncedJson>>("sync")
            .example("allod mail add ana@post.example");
}

#[derive(Subcommand)]
pub enum MailVerb {
    Add(AddArgs),
    List(PagingArgs),
    Remove { address: String },
    Sync(sync::SyncArgs),
}

#[derive(Args)]
pub struct AddArgs {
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

async fn mail(session: &Session, args: ActionArgs<MailVerb>) -> Done {
    match args.action.unwrap_or_else(|| MailVerb::List(PagingArgs::default())) {
        MailVerb::Add(args) => add(session, args).await,
        MailVerb::List(page) => list(session, &page).await,
        MailVerb::Sync(args) => sync::sync(session, args).await,
        MailVerb::Remove { address } => {
            session.order(RemoveMailbox::new(&address), msg!("mailbox-removed", mailbox = address)).await
        }
    }
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let every = forms::duration("--every", args.every.as_deref())?;
    let ca = args.ca.as_deref().map(read_text).transpose()?;
    let given = FindMailServers { mailbox: args.address, imap: args.imap, smtp: args.smtp, user: args.user };
    let MailServersJson { mailbox, imap, smtp, user, app_password, connected } = session.call(given).await?;
    let facts = facts!(mailbox = &mailbox, user = &user, imap = &imap);
    // Whoever is asked sees the servers first, even with `--json`.
    let consent = asking::consent(args.yes);
    let show = |message: Message| match consent {
        asking::Consent::Asked => session.notice(message),
        _ => session.remark(message),
    };
    show(msg!("mailbox-goes-to", ..facts));
    match &smtp {
        Some(smtp) => show(msg!("mailbox-sends-through", smtp)),
        None => session.remark("mailbox-only-read"),
    }
    session.remark("mailbox-promise");
    if app_password {
        session.remark("mailbox-app-password");
    }
    session.confirm_or_end(consent, "mailbox-confirm").await?;
    let password = password(session, args.password_file.as_deref(), &facts).await?;
    let request = AddMailbox::new(mailbox, Secret::new(password.trim_end_matches(['\r', '\n'])))
        .imap((!connected).then_some(imap))
        .smtp(smtp)
        .user(user)
        .ca(ca.as_deref())
        .every_s(every.map(|every| every.as_secs()));
    let done = if connected { "mailbox-added-again" } else { "mailbox-added" };
    session.order(request, msg!(done, ..facts)).await
}

async fn password(screen: &Screen, file: Option<&Path>, facts: &Facts) -> Done<Zeroizing<String>> {
    match file {
        Some(path) => {
            if others_can_read(path) {
                screen.remark(msg!("mailbox-file-open", path = path.display()));
            }
            read_text(path)
        }
        None if asking::has_terminal() => {
            asking::hidden(screen.text(msg!("mailbox-ask-password", ..facts)) + " ").await
        }
        None => Err(CliError::usage(msg!("mailbox-no-password", ..facts))),
    }
}

/// Reads one byte more than the node takes, so that it refuses a file that was cut here.
fn read_text(path: &Path) -> Done<Zeroizing<String>> {
    // The buffer never grows, since that would leave a copy behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(MAILBOX_CA_MAX_BYTES + 2));
    let read = File::open(path).and_then(|file| file.take(MAILBOX_CA_MAX_BYTES as u64 + 1).read_to_end(&mut bytes));
    let text = read.and_then(|_| secret_text(&bytes).ok_or_else(|| io::Error::other("it is not UTF-8")));
    text.at_path(path)
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let mailboxes = Pages::whole(session, ListMailboxes::new(), page).answer().await?;
    if mailboxes.is_empty() {
        return session.say("mailbox-none");
    }
    let row = |screen: &Screen, one: &MailboxJson| {
        row! {
            "mailbox-column-address" => one.mailbox,
            "mailbox-column-state" => screen.text(one.state.message()),
            "mailbox-column-last" => screen.time(&one.last),
            "mailbox-column-mails" => one.mails.to_string(),
        }
    };
    session.print_table(&mailboxes, row)?;
    for one in mailboxes.iter().filter(|one| one.state.is_failing()) {
        session.say_with_try(msg!(format!("{}-why", one.state.message()), mailbox = &one.mailbox))?;
    }
    Ok(())
}
