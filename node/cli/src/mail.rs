//! The `mail` command, which connects, lists, syncs and removes the person's mail accounts.

mod questions;
mod sync;

use std::{
    fs::File,
    path::{Path, PathBuf},
};

use allod_api::{
    AddMailbox, FindMailServers, Items, ListMailboxes, MAILBOX_CA_MAX_BYTES, MailQuestionsJson,
    MailServersJson, MailSyncedJson, MailboxJson, RemoveMailbox, Secret,
};
use allod_messages::{Facts, Message};
use allod_platform::file::others_can_read;
use clap::{Args, Subcommand};
use zeroize::Zeroizing;

use crate::terminal::{
    CliError, CliResult, Consent, PagingArgs, Session,
    arguments::ActionArgs,
    error::AtPath,
    formatting::{parse_duration_option, print_with_hint},
    help_notes::HelpNotes,
    prompt,
    row::print_table,
    screen::{eprint_message, eprint_unless_json, print_next_page_hint, translate},
};

commands! {
    Mail(ActionArgs<MailAction>) => mail,
        HelpNotes::items::<MailboxJson>()
            .with_option::<Items<MailSyncedJson>>("sync")
            .with_option::<MailQuestionsJson>("questions")
            .example("allod mail add ana@post.example");
}

#[derive(Subcommand)]
pub enum MailAction {
    Add(AddArgs),
    List(PagingArgs),
    Remove { address: String },
    Sync(sync::SyncArgs),
    Questions,
    Keep(questions::AnswerArgs),
    Ignore(questions::AnswerArgs),
    Undo { address: String },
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

async fn mail(session: &Session, args: ActionArgs<MailAction>) -> CliResult {
    let action = args
        .action
        .unwrap_or_else(|| MailAction::List(PagingArgs::default()));
    match action {
        MailAction::Add(args) => add(session, args).await,
        MailAction::List(page) => list(session, &page).await,
        MailAction::Sync(args) => sync::sync(session, args).await,
        MailAction::Questions => questions::list(session).await,
        MailAction::Keep(args) => questions::keep(session, args).await,
        MailAction::Ignore(args) => questions::ignore(session, args).await,
        MailAction::Undo { address } => questions::undo(session, address).await,
        MailAction::Remove { address } => {
            let request = RemoveMailbox::new(&address);
            session
                .call_and_report(request, msg!("mailbox-removed", mailbox = address))
                .await
        }
    }
}

/// Connects a mail account. The person confirms the servers before the password is read.
async fn add(session: &Session, args: AddArgs) -> CliResult {
    let every = parse_duration_option("--every", args.every.as_deref())?;
    let ca = args.ca.as_deref().map(read_secret_file).transpose()?;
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
        if consent.will_prompt() {
            eprint_message(message)
        } else {
            eprint_unless_json(message)
        }
    };
    show(msg!("mailbox-goes-to", ..facts));
    match &smtp {
        Some(smtp) => show(msg!("mailbox-sends-through", smtp)),
        None => eprint_unless_json("mailbox-only-read"),
    }

    eprint_unless_json("mailbox-promise");
    if app_password {
        eprint_unless_json("mailbox-app-password");
    }

    consent.confirm("mailbox-confirm").await?;
    let password = read_password(args.password_file.as_deref(), &facts).await?;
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
    session.call_and_report(request, msg!(done, ..facts)).await
}

async fn read_password(file: Option<&Path>, facts: &Facts) -> CliResult<Zeroizing<String>> {
    match file {
        Some(path) => {
            if others_can_read(path) {
                eprint_unless_json(msg!("mailbox-file-open", path = path.display()));
            }
            read_secret_file(path)
        }
        None if prompt::has_terminal() => {
            prompt::ask_secret(translate(msg!("mailbox-ask-password", ..facts)) + " ").await
        }
        None => Err(CliError::usage(msg!("mailbox-no-password", ..facts))),
    }
}

/// Reads one byte more than the node takes, so that it refuses a file that was cut here.
pub fn read_secret_file(path: &Path) -> CliResult<Zeroizing<String>> {
    File::open(path)
        .and_then(|file| prompt::read_secret(file, MAILBOX_CA_MAX_BYTES + 1))
        .at_path(path)
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListMailboxes::new(), page);
    let mailboxes = pages.fetch_nonempty_or_end("mailbox-none").await?;
    print_table(&mailboxes, |account| {
        row! {
            "mailbox-column-address" => account.mailbox,
            "mailbox-column-state" => translate(account.state.message_id()),
            "mailbox-column-last" => account.last,
            "mailbox-column-mails" => account.mails,
        }
    })?;

    for account in &mailboxes {
        if let Some(id) = account.state.failure_id() {
            print_with_hint(msg!(id, mailbox = &account.mailbox))?;
        }
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}
