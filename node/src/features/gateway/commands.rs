//! The commands `keys` and `systems`.

use allod_protocol::{model::refusal::Refusal, sharing::systems::MIRROR};
use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{AddedKeyJson, AddedSystemJson, KeyJson, SystemJson};
use crate::{
    cli::{Done, Page, Pages, Row, Screen, Session, answers, asking, forms},
    client::Url,
    features::review::{commands as review, routes::ReviewJson},
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct KeysArgs {
    #[command(subcommand)]
    action: Option<KeyAction>,
    #[command(flatten)]
    page: Page,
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
    let (screen, url) = (&session.screen, Url::new("/v1/keys"));
    match args.action {
        None => {
            Pages::whole(session, url, &args.page).show(key_row, "keys-none").await?;
            review::say(screen, &ReviewJson { keys: review::to_mention(session).await.keys, ..ReviewJson::default() })
        }
        Some(KeyAction::Add { name, scope, system, until }) => {
            let until = forms::end(session, until.as_deref())?;
            let request = json!({ "name": name, "scopes": scope, "system": system, "until": until });
            let Some(added) = screen.json_or::<AddedKeyJson>(&session.post(&url, request).await?)? else {
                return Ok(());
            };
            screen.say("keys-added", &Facts::none().text("key", forms::short(&added.key)))?;
            screen.print(&added.secret)?;
            match session.get(&Url::new("/v1/status")).await?["gateway"].as_str() {
                Some(gateway) => screen.say("keys-added-where", &Facts::none().text("url", gateway)),
                None => forms::say_with_try(screen, "keys-added-nowhere", &Facts::none()),
            }
        }
        Some(KeyAction::Remove { key }) => {
            let removed = session.post(&url.part(&key).word("remove"), json!({})).await?;
            let KeyJson { key, name, .. } = answers::read(&removed)?;
            let facts = Facts::none().text("key", forms::short(&key)).text("name", name);
            screen.json_or_say(&removed, "keys-removed", &facts)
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
    page: Page,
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
    let (screen, url) = (&session.screen, Url::new("/v1/systems"));
    match args.action {
        None => Pages::whole(session, url, &args.page).show(system_row, "systems-none").await,
        Some(SystemAction::Add { name, rights, webhook }) => {
            let added = session.post(&url, json!({ "name": name, "rights": rights, "webhook": webhook })).await?;
            let Some(added) = screen.json_or::<AddedSystemJson>(&added)? else { return Ok(()) };
            forms::say_with_try(screen, "systems-added", &Facts::none().text("name", added.system))?;
            let Some(secret) = added.webhook_secret else { return Ok(()) };
            screen.say("systems-added-secret", &Facts::none())?;
            screen.print(&secret)
        }
        Some(SystemAction::Remove { name, yes }) => {
            let known: Vec<SystemJson> = answers::items(&session.get(&url).await?)?;
            if name == MIRROR {
                return Err(Refusal::SystemIsMirror {}.into());
            } else if known.iter().all(|known| known.system != name) {
                return Err(Refusal::NoSystem { name }.into());
            }
            let facts = Facts::none().text("name", &name);
            asking::confirm_or_end(session, asking::consent(yes), "systems-remove-ask", &facts).await?;
            session.order(&url.part(&name).word("remove"), json!({}), "systems-removed", &facts).await
        }
    }
}

fn system_row(screen: &Screen, system: &SystemJson) -> Row {
    let said = |has: bool| screen.word(if has { "systems-yes" } else { "systems-no" });
    vec![
        ("systems-column-system", forms::text(&system.system)),
        ("systems-column-behind", system.behind.to_string()),
        ("column-since", screen.time(&system.oldest)),
        ("systems-column-rights", said(system.rights)),
        ("systems-column-webhook", said(system.webhook)),
    ]
}
