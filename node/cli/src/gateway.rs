//! The commands `keys` and `systems`.

use allod_api::{
    AddKey, AddSystem, AddedKeyJson, AddedSystemJson, KeyJson, ListKeys, ListSystems, RemoveKey, RemoveSystem,
    ReviewJson, ShowStatus, SystemJson,
};
use allod_protocol::{model::refusal::Refusal, sharing::systems::MIRROR};
use clap::{Args, Subcommand};

use crate::{
    review,
    terminal::{Done, Pages, PagingArgs, Row, Screen, Session, asking, forms, notes::Notes},
};

commands! {
    Keys(KeysArgs) => keys,
        Notes::items::<KeyJson>().or::<AddedKeyJson>("add").example("allod keys add site --scope connect");
    Systems(SystemsArgs) => systems,
        Notes::items::<SystemJson>().or::<AddedSystemJson>("add").example("allod systems add crm");
}

#[derive(Args, Debug)]
pub struct KeysArgs {
    #[command(subcommand)]
    action: Option<KeyAction>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand, Debug)]
enum KeyAction {
    // Clap would show the name last, where it is read as another scope.
    #[command(override_usage = "allod keys add [OPTIONS] <NAME> --scope <SCOPE>...")]
    Add {
        name: String,
        #[arg(long, value_name = "SCOPE", required = true, num_args = 1.., value_delimiter = ',')]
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

pub async fn keys(session: &Session, args: KeysArgs) -> Done {
    let screen = &session.screen;
    match args.action {
        None => {
            Pages::whole(session, ListKeys::new(), &args.page).show(key_row, "keys-none").await?;
            review::say(screen, &ReviewJson { keys: review::to_mention(session).await.keys, ..ReviewJson::default() })
        }
        Some(KeyAction::Add { name, scope, system, until }) => {
            let until = forms::end(session, until.as_deref())?;
            let request = AddKey::new(name, scope).system(system).until(until);
            let Some(added) = session.answer(request).await? else {
                return Ok(());
            };
            screen.say(msg!("keys-added", key = forms::short(&added.key)))?;
            screen.print(&added.secret)?;
            match session.call(ShowStatus::new()).await?.gateway {
                Some(gateway) => screen.say(msg!("keys-added-where", url = gateway)),
                None => forms::say_with_try(screen, "keys-added-nowhere"),
            }
        }
        Some(KeyAction::Remove { key }) => {
            let Some(KeyJson { key, name, .. }) = session.answer(RemoveKey::new(key)).await? else { return Ok(()) };
            screen.say(msg!("keys-removed", key = forms::short(&key), name))
        }
    }
}

fn key_row(screen: &Screen, key: &KeyJson) -> Row {
    vec![
        ("keys-column-key", forms::short(&key.key)),
        ("keys-column-name", forms::text(&key.name)),
        ("keys-column-scopes", forms::texts(&key.scopes)),
        ("systems-column-system", forms::text(&key.system)),
        ("column-until", screen.time(&key.until)),
        ("column-last-use", screen.time(&key.last_use)),
    ]
}

#[derive(Args, Debug)]
pub struct SystemsArgs {
    #[command(subcommand)]
    action: Option<SystemAction>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand, Debug)]
enum SystemAction {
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

pub async fn systems(session: &Session, args: SystemsArgs) -> Done {
    let screen = &session.screen;
    match args.action {
        None => Pages::whole(session, ListSystems::new(), &args.page).show(system_row, "systems-none").await,
        Some(SystemAction::Add { name, rights, webhook }) => {
            let Some(added) = session.answer(AddSystem { name, rights, webhook }).await? else { return Ok(()) };
            forms::say_with_try(screen, msg!("systems-added", name = added.system))?;
            let Some(secret) = added.webhook_secret else { return Ok(()) };
            screen.say("systems-added-secret")?;
            screen.print(&secret)
        }
        Some(SystemAction::Remove { name, yes }) => {
            let known = session.call(ListSystems::new()).await?.items;
            if name == MIRROR {
                return Err(Refusal::SystemIsMirror {}.into());
            } else if known.iter().all(|known| known.system != name) {
                return Err(Refusal::NoSystem { name }.into());
            }
            asking::confirm_or_end(session, asking::consent(yes), msg!("systems-remove-ask", name = &name)).await?;
            session.order(RemoveSystem::new(&name), msg!("systems-removed", name)).await
        }
    }
}

fn system_row(screen: &Screen, system: &SystemJson) -> Row {
    let said = |has: bool| screen.text(if has { "systems-yes" } else { "systems-no" });
    vec![
        ("systems-column-system", forms::text(&system.system)),
        ("systems-column-behind", system.behind.to_string()),
        ("column-since", screen.time(&system.oldest)),
        ("systems-column-rights", said(system.rights)),
        ("systems-column-webhook", said(system.webhook)),
    ]
}
