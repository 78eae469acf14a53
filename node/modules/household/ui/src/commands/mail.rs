//! The `mail` command, which connects, lists, syncs and removes the person's mail accounts.

mod questions;
mod sync;

use std::path::{Path, PathBuf};

use allod_api::{
    AddMailAccount, FindMailServers, ListMailAccounts, MailServersJson, RemoveMailAccount, Secret,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, PagingArgs, Session,
    formatting::{parse_duration_option, print_with_hint},
    prompt::{self, read_secret_file},
    row::print_table,
    screen::{eprint_message, eprint_unless_json, print_next_page_hint, translate},
};
use allod_messages::{Facts, Message};
use allod_platform::file::others_can_read;
use clap::{Args, Subcommand};
use zeroize::Zeroizing;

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

pub async fn mail(session: &Session, action: MailAction) -> CliResult {
    match action {
        MailAction::Add(args) => add(session, args).await,
        MailAction::List(page) => list(session, &page).await,
        MailAction::Sync(args) => sync::sync(session, args).await,
        MailAction::Questions => questions::list(session).await,
        MailAction::Keep(args) => questions::keep(session, args).await,
        MailAction::Ignore(args) => questions::ignore(session, args).await,
        MailAction::Undo { address } => questions::undo(session, address).await,
        MailAction::Remove { address } => {
            let request = RemoveMailAccount::new(&address);
            session
                .call_and_report(
                    request,
                    msg!("mail-account-removed", mail_account = address),
                )
                .await
        }
    }
}

/// Connects a mail account. The person confirms the servers before the password is read.
async fn add(session: &Session, args: AddArgs) -> CliResult {
    let every = parse_duration_option("--every", args.every.as_deref())?;
    let ca = args.ca.as_deref().map(read_secret_file).transpose()?;
    let lookup = FindMailServers {
        mail_account: args.address,
        imap: args.imap,
        smtp: args.smtp,
        user: args.user,
    };
    let MailServersJson {
        mail_account,
        imap,
        smtp,
        user,
        app_password,
        connected,
    } = session.call(lookup).await?;
    let facts = facts!(mail_account = &mail_account, user = &user, imap = &imap);

    // Whoever is asked sees the servers first, even with `--json`.
    let consent = args.consent;
    let show = |message: Message| {
        if consent.will_prompt() {
            eprint_message(message)
        } else {
            eprint_unless_json(message)
        }
    };
    show(msg!("mail-account-goes-to", ..facts));
    match &smtp {
        Some(smtp) => show(msg!("mail-account-sends-through", smtp)),
        None => eprint_unless_json("mail-account-only-read"),
    }

    eprint_unless_json("mail-account-promise");
    if app_password {
        eprint_unless_json("mail-account-app-password");
    }

    consent.confirm("mail-account-confirm").await?;
    let password = read_password(args.password_file.as_deref(), &facts).await?;
    let password = Secret::new(password.trim_end_matches(['\r', '\n']));
    let imap = if connected { None } else { Some(imap) };
    let request = AddMailAccount::new(mail_account, password)
        .imap(imap)
        .smtp(smtp)
        .user(user)
        .ca(ca.as_deref())
        .every_s(every.map(|every| every.as_secs()));

    let done = if connected {
        "mail-account-added-again"
    } else {
        "mail-account-added"
    };
    session.call_and_report(request, msg!(done, ..facts)).await
}

async fn read_password(file: Option<&Path>, facts: &Facts) -> CliResult<Zeroizing<String>> {
    match file {
        Some(path) => {
            if others_can_read(path) {
                eprint_unless_json(msg!("mail-account-file-open", path = path.display()));
            }
            read_secret_file(path)
        }
        None if prompt::has_terminal() => {
            prompt::ask_secret(translate(msg!("mail-account-ask-password", ..facts)) + " ").await
        }
        None => Err(CliError::usage(msg!("mail-account-no-password", ..facts))),
    }
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListMailAccounts::new(), page);
    let mail_accounts = pages.fetch_nonempty_or_end("mail-account-none").await?;
    print_table(&mail_accounts, |account| {
        row! {
            "mail-account-column-address" => account.mail_account,
            "mail-account-column-state" => translate(account.state.message_id()),
            "mail-account-column-last" => account.last,
            "mail-account-column-mails" => account.mails,
        }
    })?;

    for account in &mail_accounts {
        if let Some(id) = account.state.failure_id() {
            print_with_hint(msg!(id, mail_account = &account.mail_account))?;
        }
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}
