//! The commands `admin key` and `admin system`, which manage the API keys of a company's gateway
//! and the company's own systems that use them.

use allod_api::{
    AddKey, AddSystem, ChangeWebhook, KeyJson, ListKeys, ListSystems, RemoveKey, RemoveSystem,
    ShowStatus, SystemJson,
};
use allod_cli::terminal::{
    CliResult, Consent, Row, Session,
    arguments::{PagingArgs, UntilArg},
    formatting::{print_with_hint, short_id},
    screen::{print, print_message, translate},
};
use allod_protocol::{back_office::systems::MIRROR, model::refusal::Refusal};
use clap::Subcommand;

use crate::commands::review;

#[derive(Subcommand)]
pub enum KeyAction {
    List(PagingArgs),
    // Clap would show the name last, where it is read as another scope.
    #[command(override_usage = "allod admin key add [OPTIONS] <NAME> --scope <SCOPE>...")]
    Add {
        name: String,
        #[arg(long, required = true, num_args = 1.., value_delimiter = ',')]
        scope: Vec<String>,
        #[arg(long, value_name = "NAME")]
        system: Option<String>,
        #[command(flatten)]
        until: UntilArg,
    },
    Remove {
        key: String,
        // Nothing is asked, since a leaked key must end at once. Scripts pass this to every command
        // that removes.
        #[command(flatten)]
        _consent: Consent,
    },
}

pub async fn keys(session: &Session, action: KeyAction) -> CliResult {
    match action {
        KeyAction::List(page) => {
            session
                .unpaged_listing(ListKeys::new(), &page)
                .print("keys-none", key_row)
                .await?;
            review::print_pending_keys(&review::fetch_pending(session).await)
        }
        KeyAction::Add {
            name,
            scope,
            system,
            until,
        } => {
            let request = AddKey::new(name, scope)
                .system(system)
                .until(until.parse_future()?);
            add_key(session, request).await
        }
        KeyAction::Remove { key, .. } => {
            let KeyJson { key, name, .. } = session.call_or_print_json(RemoveKey::new(key)).await?;
            print_message(msg!("keys-removed", key, name))
        }
    }
}

/// Creates an API key, and prints its secret and the gateway's address.
async fn add_key(session: &Session, request: AddKey) -> CliResult {
    let added = session.call_or_print_json(request).await?;
    print_message(msg!("keys-added", key = &added.key))?;
    print(&added.secret)?;

    match session.call(ShowStatus::new()).await?.gateway {
        Some(gateway) => print_message(msg!("keys-added-where", url = gateway)),
        None => print_with_hint("keys-added-nowhere"),
    }
}

fn key_row(key: &KeyJson) -> Row {
    row! {
        "keys-column-key" => short_id(&key.key),
        "keys-column-name" => key.name,
        "keys-column-scopes" => key.scopes,
        "systems-column-system" => key.system,
        "column-until" => key.until,
        "column-last-use" => key.last_use,
    }
}

#[derive(Subcommand)]
pub enum SystemAction {
    List(PagingArgs),
    Add {
        name: String,
        #[arg(long)]
        rights: bool,
        #[arg(long, value_name = "URL")]
        webhook: Option<String>,
    },
    Webhook {
        name: String,
        #[arg(long)]
        url: Option<String>,
        #[arg(long)]
        new_secret: bool,
    },
    Remove {
        name: String,
        #[command(flatten)]
        consent: Consent,
    },
}

pub async fn systems(session: &Session, action: SystemAction) -> CliResult {
    match action {
        SystemAction::List(page) => {
            session
                .unpaged_listing(ListSystems::new(), &page)
                .print("systems-none", system_row)
                .await
        }
        SystemAction::Add {
            name,
            rights,
            webhook,
        } => {
            add_system(
                session,
                AddSystem {
                    name,
                    rights,
                    webhook,
                },
            )
            .await
        }
        SystemAction::Webhook {
            name,
            url,
            new_secret,
        } => {
            change_webhook(
                session,
                ChangeWebhook {
                    name,
                    url,
                    new_secret,
                },
            )
            .await
        }
        SystemAction::Remove { name, consent } => remove_system(session, name, consent).await,
    }
}

async fn add_system(session: &Session, request: AddSystem) -> CliResult {
    let added = session.call_or_print_json(request).await?;
    print_with_hint(msg!("systems-added", name = added.system))?;

    if let Some(secret) = added.webhook_secret {
        print_message("systems-added-secret")?;
        print(&secret)?;
    }
    Ok(())
}

async fn change_webhook(session: &Session, request: ChangeWebhook) -> CliResult {
    let has_new_url = request.url.is_some();
    let changed = session.call_or_print_json(request).await?;
    if has_new_url {
        print_message(msg!("systems-webhook-moved", name = changed.system))?;
    }

    if let Some(secret) = changed.webhook_secret {
        print_message("systems-added-secret")?;
        print(&secret)?;
        if let Some(until) = changed.former_secret_until {
            print_message(msg!("systems-webhook-overlap", until))?;
        }
    }
    Ok(())
}

async fn remove_system(session: &Session, name: String, consent: Consent) -> CliResult {
    // A name that the node would refuse is reported before the prompt.
    let systems = session.call(ListSystems::new()).await?.items;
    if name == MIRROR {
        return Err(Refusal::SystemIsMirror {}.into());
    }
    if systems.iter().all(|system| system.system != name) {
        return Err(Refusal::NoSystem { name }.into());
    }

    consent
        .confirm(msg!("systems-remove-ask", name = &name))
        .await?;
    session
        .call_and_report(RemoveSystem::new(&name), msg!("systems-removed", name))
        .await
}

fn system_row(system: &SystemJson) -> Row {
    let yes_or_no = |is_set: bool| translate(if is_set { "systems-yes" } else { "systems-no" });
    let webhook = match system.webhook_failed.map(u64::from) {
        None if system.needs_webhook => {
            translate(msg!("systems-webhook-missing", name = &system.system))
        }
        None => yes_or_no(system.webhook),
        Some(status @ 300..400) => translate(msg!("systems-webhook-redirects", status)),
        Some(status) => translate(msg!("systems-webhook-fails", status)),
    };

    row! {
        "systems-column-system" => system.system,
        "systems-column-behind" => system.behind,
        "column-since" => system.oldest,
        "systems-column-rights" => yes_or_no(system.rights),
        "systems-column-webhook" => webhook,
    }
}
