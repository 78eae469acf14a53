//! The `mail` command, which connects, lists, syncs and removes the person's mail accounts.

mod sync;

use std::{
    fs::File,
    path::{Path, PathBuf},
};

use allod_api::{
    AddMailbox, FindMailServers, Items, ListMailboxes, MAILBOX_CA_MAX_BYTES, MailServersJson,
    MailSyncedJson, MailboxJson, RemoveMailbox, Secret,
};
use allod_messages::{Facts, Message};
use allod_platform::file::others_can_read;
use clap::{Args, Subcommand};
use zeroize::Zeroizing;

use crate::terminal::{
    CliError, Consent, Done, PagingArgs, Session,
    arguments::ActionArgs,
    asking,
    error::AtPath,
    forms::{say_with_try, typed_duration},
    notes::Notes,
    row::print_table,
    screen::{note_more, notice, remark, translate},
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
    #[command(flatten)]
    consent: Consent,
}

async fn mail(session: &Session, args: ActionArgs<MailVerb>) -> Done {
    let action = args
        .action
        .unwrap_or_else(|| MailVerb::List(PagingArgs::default()));
    match action {
        MailVerb::Add(args) => add(session, args).await,
        MailVerb::List(page) => list(session, &page).await,
        MailVerb::Sync(args) => sync::sync(session, args).await,
        MailVerb::Remove { address } => {
            let request = RemoveMailbox::new(&address);
            session
                .order(request, msg!("mailbox-removed", mailbox = address))
                .await
        }
    }
}

/// Connects a mail account. The person confirms the servers before the password is read.
async fn add(session: &Session, args: AddArgs) -> Done {
    let every = typed_duration("--every", args.every.as_deref())?;
    let ca = args.ca.as_deref().map(read_text).transpose()?;
    let lookup = FindMailServers {
        mailbox: args.address,
        imap: args.imap,
        smtp: args.smtp,
        user: args.user,
    };
    let MailServersJson {
        mailbox,
        imap,
        smtp,
        user,
        app_password,
        connected,
    } = session.call(lookup).await?;
    let facts = facts!(mailbox = &mailbox, user = &user, imap = &imap);

    // Whoever is asked sees the servers first, even with `--json`.
    let consent = args.consent;
    let show = |message: Message| {
        if consent.is_asked() {
            notice(message)
        } else {
            remark(message)
        }
    };
    show(msg!("mailbox-goes-to", ..facts));
    match &smtp {
        Some(smtp) => show(msg!("mailbox-sends-through", smtp)),
        None => remark("mailbox-only-read"),
    }

    remark("mailbox-promise");
    if app_password {
        remark("mailbox-app-password");
    }

    consent.confirm("mailbox-confirm").await?;
    let password = password(args.password_file.as_deref(), &facts).await?;
    let password = Secret::new(password.trim_end_matches(['\r', '\n']));
    let imap = if connected { None } else { Some(imap) };
    let request = AddMailbox::new(mailbox, password)
        .imap(imap)
        .smtp(smtp)
        .user(user)
        .ca(ca.as_deref())
        .every_s(every.map(|every| every.as_secs()));

    let done = if connected {
        "mailbox-added-again"
    } else {
        "mailbox-added"
    };
    session.order(request, msg!(done, ..facts)).await
}

async fn password(file: Option<&Path>, facts: &Facts) -> Done<Zeroizing<String>> {
    match file {
        Some(path) => {
            if others_can_read(path) {
                remark(msg!("mailbox-file-open", path = path.display()));
            }
            read_text(path)
        }
        None if asking::has_terminal() => {
            asking::hidden(translate(msg!("mailbox-ask-password", ..facts)) + " ").await
        }
        None => Err(CliError::usage(msg!("mailbox-no-password", ..facts))),
    }
}

/// Reads one byte more than the node takes, so that it refuses a file that was cut here.
fn read_text(path: &Path) -> Done<Zeroizing<String>> {
    File::open(path)
        .and_then(|file| asking::read_secret(file, MAILBOX_CA_MAX_BYTES + 1))
        .at_path(path)
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let mut pages = session.list(ListMailboxes::new(), page);
    let mailboxes = pages.answer_or("mailbox-none").await?;
    print_table(&mailboxes, |account| {
        row! {
            "mailbox-column-address" => account.mailbox,
            "mailbox-column-state" => translate(account.state.message()),
            "mailbox-column-last" => account.last,
            "mailbox-column-mails" => account.mails,
        }
    })?;

    for account in mailboxes
        .iter()
        .filter(|account| account.state.is_failing())
    {
        say_with_try(msg!(
            format!("{}-why", account.state.message()),
            mailbox = &account.mailbox
        ))?;
    }

    note_more(pages.rest());
    Ok(())
}
