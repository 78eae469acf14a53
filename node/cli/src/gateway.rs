//! The commands `keys` and `systems`.

use allod_api::{
    AddKey, AddSystem, AddedKeyJson, AddedSystemJson, KeyJson, ListKeys, ListSystems, RemoveKey, RemoveSystem,
    ReviewJson, ShowStatus, SystemJson,
};
use allod_protocol::{model::refusal::Refusal, sharing::systems::MIRROR};
use clap::Subcommand;

use crate::{
    review,
    terminal::{Done, Pages, Row, Screen, Session, arguments::ListingArgs, asking, forms, notes::Notes},
};

commands! {
    Keys(ListingArgs<KeyAction>) => keys,
        Notes::items::<KeyJson>().or::<AddedKeyJson>("add").example("allod keys add site --scope connect");
    Systems(ListingArgs<SystemAction>) => systems,
        Notes::items::<SystemJson>().or::<AddedSystemJson>("add").example("allod systems add crm");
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
        #[arg(long, value_name = "TIME")]
        until: Option<String>,
    },
    Remove {
        key: String,
    },
}

async fn keys(session: &Session, args: ListingArgs<KeyAction>) -> Done {
    match args.action {
        None => {
            Pages::whole(session, ListKeys::new(), &args.page).show(key_row, "keys-none").await?;
            review::say(session, &ReviewJson { keys: review::to_mention(session).await.keys, ..ReviewJson::default() })
        }
        Some(KeyAction::Add { name, scope, system, until }) => {
            let until = session.typed_end(until.as_deref())?;
            let request = AddKey::new(name, scope).system(system).until(until);
            let added = session.answer(request).await?;
            session.say(msg!("keys-added", key = forms::short(&added.key)))?;
            session.print(&added.secret)?;
            match session.call(ShowStatus::new()).await?.gateway {
                Some(gateway) => session.say(msg!("keys-added-where", url = gateway)),
                None => session.say_with_try("keys-added-nowhere"),
            }
        }
        Some(KeyAction::Remove { key }) => {
            let KeyJson { key, name, .. } = session.answer(RemoveKey::new(key)).await?;
            session.say(msg!("keys-removed", key = forms::short(&key), name))
        }
    }
}

fn key_row(screen: &Screen, key: &KeyJson) -> Row {
    row! {
        "keys-column-key" => forms::short(&key.key),
        "keys-column-name" => key.name,
        "keys-column-scopes" => forms::texts(&key.scopes),
        "systems-column-system" => key.system,
        "column-until" => screen.time(&key.until),
        "column-last-use" => screen.time(&key.last_use),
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
    Remove {
        name: String,
        #[arg(long, short)]
        yes: bool,
    },
}

async fn systems(session: &Session, args: ListingArgs<SystemAction>) -> Done {
    match args.action {
        None => Pages::whole(session, ListSystems::new(), &args.page).show(system_row, "systems-none").await,
        Some(SystemAction::Add { name, rights, webhook }) => {
            let added = session.answer(AddSystem { name, rights, webhook }).await?;
            session.say_with_try(msg!("systems-added", name = added.system))?;
            let Some(secret) = added.webhook_secret else { return Ok(()) };
            session.say("systems-added-secret")?;
            session.print(&secret)
        }
        Some(SystemAction::Remove { name, yes }) => {
            let known = session.call(ListSystems::new()).await?.items;
            if name == MIRROR {
                return Err(Refusal::SystemIsMirror {}.into());
            } else if known.iter().all(|known| known.system != name) {
                return Err(Refusal::NoSystem { name }.into());
            }
            session.confirm_or_end(asking::consent(yes), msg!("systems-remove-ask", name = &name)).await?;
            session.order(RemoveSystem::new(&name), msg!("systems-removed", name)).await
        }
    }
}

fn system_row(screen: &Screen, system: &SystemJson) -> Row {
    let said = |has: bool| screen.text(if has { "systems-yes" } else { "systems-no" });
    row! {
        "systems-column-system" => system.system,
        "systems-column-behind" => system.behind.to_string(),
        "column-since" => screen.time(&system.oldest),
        "systems-column-rights" => said(system.rights),
        "systems-column-webhook" => said(system.webhook),
    }
}
