//! Routes of the control socket under `/v1/keys` and `/v1/systems`. No key of the gateway reaches
//! them.

use allod_api::{
    AddKey, AddSystem, AddedKeyJson, AddedSystemJson, ChangeWebhook, ChangedWebhookJson, DoneJson,
    Items, KeyJson, ListKeys, ListSystems, RemoveKey, RemoveSystem, SystemJson, Time,
};
use allod_app::{
    server::{Api, Reply, Routes, parse_optional_timestamp},
    shards::OtherShards,
};
use allod_core::failure::NodeRefusal;
use allod_daemon::HasNode;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::{
        api_keys::{self, SecretHash},
        systems::{self, MIRROR, SecretChange, Webhook},
    },
};
use data_encoding::HEXLOWER;
use rand_core::Rng;

use crate::gateway::webhook;

/// The beginning of every secret, by which scanners of source code can find one.
const SECRET_PREFIX: &str = "allod_";

pub fn routes() -> Routes {
    routes!(
        "gateway",
        [
            key_list,
            key_add,
            key_remove,
            system_list,
            system_add,
            system_webhook,
            system_remove
        ]
    )
}

async fn key_list(api: Api, others: OtherShards, _: ListKeys) -> Reply<Items<KeyJson>> {
    let mut keys = Items::<KeyJson>::single_page(api.output(api_keys::ListKeys).await?);
    for theirs in others
        .forward_request::<Items<KeyJson>>()
        .await
        .into_iter()
        .flat_map(|(_, listed)| listed.items)
    {
        if let Some(ours) = keys.items.iter_mut().find(|ours| ours.key == theirs.key) {
            ours.last_use = ours.last_use.max(theirs.last_use);
        }
    }
    Ok(keys)
}

async fn key_add(api: Api, request: AddKey) -> Reply<AddedKeyJson> {
    let scopes = request
        .scopes
        .iter()
        .map(|word| word.parse())
        .collect::<Result<_, Refusal>>()?;
    let until = parse_optional_timestamp(&request.until)?;
    let mut random = zeroize::Zeroizing::new([0; 32]);
    allod_platform::rng().fill_bytes(&mut *random);
    let secret = format!("{SECRET_PREFIX}{}", HEXLOWER.encode(&*random));
    let name = request.name.trim().to_owned();
    let hash = SecretHash::from_secret(secret.as_bytes());

    let key = api
        .output(systems::AddKey {
            name,
            scopes,
            system: request.system,
            until,
            hash,
        })
        .await?;

    Ok(AddedKeyJson {
        key: key.id.long(),
        secret,
    })
}

async fn key_remove(api: Api, RemoveKey { id }: RemoveKey) -> Reply<KeyJson> {
    Ok(api.output(api_keys::RemoveKey(id)).await?.into())
}

async fn system_list(api: Api, others: OtherShards, _: ListSystems) -> Reply<Items<SystemJson>> {
    let views = api.output(systems::ListSystems).await?;
    let attempts = api.state::<webhook::Attempts>();
    let failures = Vec::from_iter(
        views
            .iter()
            .map(|view| attempts.failure(view.system.webhook.as_ref()?)),
    );
    let mut systems = Items::<SystemJson>::single_page(views);
    systems
        .items
        .iter_mut()
        .zip(failures)
        .for_each(|(system, failure)| system.webhook_failed = failure);

    for theirs in others
        .forward_request::<Items<SystemJson>>()
        .await
        .into_iter()
        .flat_map(|(_, listed)| listed.items)
    {
        match systems
            .items
            .iter_mut()
            .find(|ours| ours.system == theirs.system)
        {
            Some(ours) => {
                ours.behind = ours.behind.saturating_add(theirs.behind);
                ours.webhook_failed = ours.webhook_failed.or(theirs.webhook_failed);
                ours.oldest = ours.oldest.into_iter().chain(theirs.oldest).min();
            }
            None => systems.items.push(theirs),
        }
    }
    Ok(systems)
}

async fn system_add(api: Api, request: AddSystem) -> Reply<AddedSystemJson> {
    let system = other_than_mirror(request.name)?;
    let webhook = checked_url(&api, request.webhook)
        .await?
        .map(|url| Webhook {
            url,
            secret: webhook::new_secret(),
        });
    let webhook_secret = webhook.as_ref().map(|webhook| webhook.secret.clone());
    api.run(systems::AddSystem {
        name: system.clone(),
        answers_rights: request.rights,
        webhook,
    })
    .await?;
    Ok(AddedSystemJson {
        system,
        webhook_secret,
    })
}

async fn system_webhook(api: Api, request: ChangeWebhook) -> Reply<ChangedWebhookJson> {
    if request.url.is_none() && !request.new_secret {
        return Err(NodeRefusal::BadWebhook {}.into());
    }

    let system = other_than_mirror(request.name)?;
    let url = checked_url(&api, request.url).await?;
    let secret = webhook::new_secret();
    let replaces_secret = request.new_secret;
    let change = systems::ChangeWebhook {
        system: system.clone(),
        url,
        secret: secret.clone(),
        replaces_secret,
    };
    let (webhook_secret, former_secret_until) = match api.output(change).await? {
        SecretChange::Unchanged => (None, None),
        SecretChange::First => (Some(secret), None),
        SecretChange::Replaced(until) => (Some(secret), Some(Time(until))),
    };
    api.state::<webhook::Changed>().0.notify_one();
    Ok(ChangedWebhookJson {
        system,
        webhook_secret,
        former_secret_until,
    })
}

async fn checked_url(api: &Api, url: Option<String>) -> Reply<Option<String>> {
    let Some(url) = url else { return Ok(None) };
    Ok(Some(
        webhook::checked(url, api.node().settings.gateway.private_webhooks).await?,
    ))
}

async fn system_remove(api: Api, RemoveSystem { name }: RemoveSystem) -> Reply<DoneJson> {
    api.run(systems::RemoveSystem(other_than_mirror(name)?))
        .await?;
    Ok(DoneJson::done())
}

fn other_than_mirror(name: String) -> Result<String, Refusal> {
    if name.eq_ignore_ascii_case(MIRROR) {
        Err(Refusal::SystemIsMirror {})
    } else {
        Ok(name)
    }
}
