//! The commands `keys` and `systems`, which manage the API keys of a company's gateway and the
//! company's own systems that use them.

use allod_api::{
    AddKey, AddSystem, AddedKeyJson, AddedSystemJson, ChangeWebhook, ChangedWebhookJson, KeyJson,
    ListKeys, ListSystems, RemoveKey, RemoveSystem, ShowStatus, SystemJson,
};
use allod_protocol::{model::refusal::Refusal, sharing::systems::MIRROR};
use clap::Subcommand;

use crate::{
    review,
    terminal::{
        Consent, Done, Row, Session,
        arguments::{ListingArgs, Until},
        forms::{say_with_try, short_form},
        notes::Notes,
        screen::{print, say, translate},
    },
};

commands! {
    Keys(ListingArgs<KeyAction>) => keys,
        Notes::items::<KeyJson>()
            .or::<AddedKeyJson>("add")
            .example("allod keys add site --scope connect");
    Systems(ListingArgs<SystemAction>) => systems,
        Notes::items::<SystemJson>()
            .or::<AddedSystemJson>("add")
            .or::<ChangedWebhookJson>("webhook")
            .example("allod systems add crm");
}

#[derive(Subcommand)]
pub enum KeyAction {
    // Clap would show the name last, where it is read as another scope.
    #[command(override_usage = "allod keys add [OPTIONS] <NAME> --scope <SCOPE>...")]
    Add {
        name: String,
        #[arg(long, required = true, num_args = 1.., value_delimiter = ',')]
        scope: Vec<String>,
        #[arg(long, value_name = "NAME")]
        system: Option<String>,
        #[command(flatten)]
        until: Until,
    },
    Remove {
        key: String,
        // Nothing is asked, since a leaked key must end at once. Scripts pass this to every command
        // that removes.
        #[command(flatten)]
        _consent: Consent,
    },
}

async fn keys(session: &Session, args: ListingArgs<KeyAction>) -> Done {
    match args.action {
        None => {
            session
                .list(ListKeys::new(), &args.page)
                .show("keys-none", key_row)
                .await?;
            review::show_keys(&review::to_mention(session).await)
        }
        Some(KeyAction::Add {
            name,
            scope,
            system,
            until,
        }) => {
            let request = AddKey::new(name, scope).system(system).until(until.end()?);
            add_key(session, request).await
        }
        Some(KeyAction::Remove { key, .. }) => {
            let KeyJson { key, name, .. } = session.answer(RemoveKey::new(key)).await?;
            say(msg!("keys-removed", key, name))
        }
    }
}

/// Creates an API key, and prints its secret and the gateway's address.
async fn add_key(session: &Session, request: AddKey) -> Done {
    let added = session.answer(request).await?;
    say(msg!("keys-added", key = &added.key))?;
    print(&added.secret)?;

    match session.call(ShowStatus::new()).await?.gateway {
        Some(gateway) => say(msg!("keys-added-where", url = gateway)),
        None => say_with_try("keys-added-nowhere"),
    }
}

fn key_row(key: &KeyJson) -> Row {
    row! {
        "keys-column-key" => short_form(&key.key),
        "keys-column-name" => key.name,
        "keys-column-scopes" => key.scopes,
        "systems-column-system" => key.system,
        "column-until" => key.until,
        "column-last-use" => key.last_use,
    }
}

#[derive(Subcommand)]
pub enum SystemAction {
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

async fn systems(session: &Session, args: ListingArgs<SystemAction>) -> Done {
    match args.action {
        None => {
            session
                .list(ListSystems::new(), &args.page)
                .show("systems-none", system_row)
                .await
        }
        Some(SystemAction::Add {
            name,
            rights,
            webhook,
        }) => {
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
        Some(SystemAction::Webhook {
            name,
            url,
            new_secret,
        }) => {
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
        Some(SystemAction::Remove { name, consent }) => remove_system(session, name, consent).await,
    }
}

async fn add_system(session: &Session, request: AddSystem) -> Done {
    let added = session.answer(request).await?;
    say_with_try(msg!("systems-added", name = added.system))?;

    if let Some(secret) = added.webhook_secret {
        say("systems-added-secret")?;
        print(&secret)?;
    }
    Ok(())
}

async fn change_webhook(session: &Session, request: ChangeWebhook) -> Done {
    let has_new_url = request.url.is_some();
    let changed = session.answer(request).await?;
    if has_new_url {
        say(msg!("systems-webhook-moved", name = changed.system))?;
    }

    if let Some(secret) = changed.webhook_secret {
        say("systems-added-secret")?;
        print(&secret)?;
        if let Some(until) = changed.former_secret_until {
            say(msg!("systems-webhook-overlap", until))?;
        }
    }
    Ok(())
}

async fn remove_system(session: &Session, name: String, consent: Consent) -> Done {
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
        .order(RemoveSystem::new(&name), msg!("systems-removed", name))
        .await
}

fn system_row(system: &SystemJson) -> Row {
    let yes_or_no = |is_set: bool| translate(if is_set { "systems-yes" } else { "systems-no" });
    let webhook = match system.webhook_failed.map(u64::from) {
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
