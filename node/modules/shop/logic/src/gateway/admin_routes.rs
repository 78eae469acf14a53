//! Routes of the control socket under `/v1/keys` and `/v1/systems`. No key of the gateway reaches
//! them.

use allod_api::{
    AddKey, AddSystem, AddedKeyJson, AddedSystemJson, ChangeWebhook, ChangedWebhookJson, DoneJson,
    Items, KeyJson, ListKeys, ListSystems, RemoveKey, RemoveSystem, SystemJson, Time,
};
use allod_daemon::HasNode;
use allod_handlers::server::{Api, Reply, Routes, parse_optional_timestamp};
use allod_protocol::{
    back_office::{
        api_keys::SecretHash,
        systems::{self, MIRROR, SecretChange, Webhook},
    },
    model::refusal::Refusal,
};
use allod_runtime::failure::NodeRefusal;
use allod_shop_engine::api_keys;
use data_encoding::HEXLOWER;
use rand_core::Rng;

use crate::gateway::webhook;

/// The beginning of every secret, by which scanners of source code can find one.
const SECRET_PREFIX: &str = "allod_";

/// The routes of this module.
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

async fn key_list(api: Api, _: ListKeys) -> Reply<Items<KeyJson>> {
    Ok(Items::single_page(api.output(api_keys::ListKeys).await?))
}

async fn key_add(api: Api, request: AddKey) -> Reply<AddedKeyJson> {
    let scopes = request
        .scopes
        .iter()
        .map(|scope| scope.parse())
        .collect::<Result<_, Refusal>>()?;
    let until = parse_optional_timestamp(&request.until)?;

    let mut random = zeroize::Zeroizing::new([0; 32]);
    allod_platform::rng().fill_bytes(&mut *random);
    let secret = format!("{SECRET_PREFIX}{}", HEXLOWER.encode(&*random));
    let name = request.name.trim().to_owned();
    let hash = SecretHash::from_secret(secret.as_bytes());

    let key = api
        .output(api_keys::AddKey {
            name,
            scopes,
            system: request.system,
            until,
            hash,
        })
        .await?;

    Ok(AddedKeyJson {
        key: key.id.to_full_string(),
        secret,
    })
}

async fn key_remove(api: Api, RemoveKey { id }: RemoveKey) -> Reply<KeyJson> {
    Ok(api.output(api_keys::RemoveKey(id)).await?.into())
}

async fn system_list(api: Api, _: ListSystems) -> Reply<Items<SystemJson>> {
    let views = api.output(systems::ListSystems).await?;
    let attempts = api.state::<webhook::AttemptStats>();
    let failures: Vec<_> = views
        .iter()
        .map(|view| attempts.last_failure(view.webhook.as_ref()?))
        .collect();
    let mut systems = Items::<SystemJson>::single_page(views);
    for (system, failure) in systems.items.iter_mut().zip(failures) {
        system.webhook_failed = failure;
    }

    Ok(systems)
}

async fn system_add(api: Api, request: AddSystem) -> Reply<AddedSystemJson> {
    let system = reject_mirror_name(request.name)?;
    let url = validate_webhook_url(&api, request.webhook).await?;
    let webhook = url.map(|url| Webhook {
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

    let system = reject_mirror_name(request.name)?;
    let url = validate_webhook_url(&api, request.url).await?;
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

    api.state::<webhook::WebhookChanged>().0.notify_one();
    Ok(ChangedWebhookJson {
        system,
        webhook_secret,
        former_secret_until,
    })
}

async fn validate_webhook_url(api: &Api, url: Option<String>) -> Reply<Option<String>> {
    let Some(url) = url else { return Ok(None) };
    let reach = webhook::allowed_reach(api.node());
    Ok(Some(webhook::validate_url(url, reach).await?))
}

async fn system_remove(api: Api, RemoveSystem { name }: RemoveSystem) -> Reply<DoneJson> {
    let system = reject_mirror_name(name)?;
    api.run(systems::RemoveSystem(system)).await?;
    Ok(DoneJson::done())
}

/// Returns the name of a system, unless it is the one that is reserved for the mirror.
fn reject_mirror_name(name: String) -> Result<String, Refusal> {
    if name.eq_ignore_ascii_case(MIRROR) {
        Err(Refusal::SystemIsMirror {})
    } else {
        Ok(name)
    }
}
