//! Routes for a company's logins and for its audit. No key of the gateway reaches them.
//!
//! [`port`] serves the page to employees. The page itself keeps their sessions and knows what each
//! role may do.

mod certificate;
pub mod port;

use std::sync::Arc;

use allod_api::{
    AddLogin, AddedLoginJson, AuditAttempt, AuditJson, CheckLogin, DoneJson, Items, ListAudit,
    ListStaff, LoginJson, RemoveLogin,
};
use allod_crypto::{ct_eq, hash_password};
use allod_handlers::server::{Api, Reply, Routes, bad_parameter, internal_failure, parse_page};
use allod_protocol::{
    back_office::{
        audit::RecordAttempt,
        staff::{PasswordHash, ProxySecret},
    },
    model::refusal::Refusal,
    step::command::ReadAudit,
};
use allod_runtime::{computer::blocking, passphrase};
use allod_shop_engine::logins::{FindLogin, ListLogins};
use rand_core::Rng;
use zeroize::Zeroizing;

/// Lets one password be hashed at a time, since each takes 64 MiB and a processor.
#[derive(Default)]
struct HashingLock(Arc<tokio::sync::Mutex<()>>);

/// The routes of this module. Whoever has a page to serve adds those of [`port`].
pub(crate) fn routes() -> Routes {
    routes!(
        "staff",
        [
            list_staff,
            add_login,
            remove_login,
            check_login,
            list_audit,
            audit_attempt
        ]
    )
}

/// Hashes a password on a blocking thread, one at a time.
async fn hash_in_turn(api: &Api, password: Zeroizing<String>, salt: [u8; 32]) -> Reply<[u8; 32]> {
    let guard = Arc::clone(&api.state::<HashingLock>().0).lock_owned().await;
    // The lock is held until the hashing ends, even if the caller has disconnected.
    blocking(move || {
        let _guard = guard;
        hash_password(password.as_bytes(), &salt).ok_or_else(|| internal_failure("password"))
    })
    .await
}

async fn list_staff(api: Api, _: ListStaff) -> Reply<Items<LoginJson>> {
    let logins = api.output(ListLogins).await?;
    Ok(logins
        .into_iter()
        .map(|(off, login)| LoginJson {
            off,
            ..login.into()
        })
        .collect())
}

async fn add_login(api: Api, AddLogin { name, role }: AddLogin) -> Reply<AddedLoginJson> {
    let role = role
        .known()
        .ok_or_else(|| bad_parameter("role", "is not owner, serve or view"))?;

    let password = passphrase::generate_suggestion();
    let mut salt = [0; 32];
    allod_platform::rng().fill_bytes(&mut salt);
    let hash = hash_in_turn(&api, Zeroizing::new(password.clone()), salt).await?;

    let login = api
        .output(allod_shop_engine::logins::AddLogin {
            name,
            role,
            password: PasswordHash { salt, hash },
        })
        .await?;
    Ok(AddedLoginJson {
        name: login.name,
        password,
    })
}

async fn remove_login(api: Api, RemoveLogin { name }: RemoveLogin) -> Reply<LoginJson> {
    Ok(api
        .output(allod_shop_engine::logins::RemoveLogin(name))
        .await?
        .into())
}

async fn check_login(api: Api, request: CheckLogin) -> Reply<LoginJson> {
    let name = request.name;
    let login = match (request.password, request.proxy_secret) {
        (Some(password), None) => {
            let login = api.output(FindLogin { name, proxy: None }).await?;
            // An unknown name is hashed too, so that it takes as long as a known one.
            let stored = login.as_ref().map(|login| login.password.clone());
            let PasswordHash { salt, hash } = stored.unwrap_or_default();

            let typed = normalize_password(&password.into_zeroizing());
            let typed_hash = hash_in_turn(&api, typed, salt).await?;
            if ct_eq(&typed_hash, &hash) {
                login
            } else {
                None
            }
        }
        (None, Some(secret)) => {
            let proxy = Some(ProxySecret::from_secret(secret.into_zeroizing().as_bytes()));
            api.output(FindLogin { name, proxy }).await?
        }
        _ => None,
    };
    Ok(login.ok_or(Refusal::LoginRefused {})?.into())
}

/// Removes the capitals and extra spaces that a tablet's keyboard adds.
fn normalize_password(typed: &str) -> Zeroizing<String> {
    let lowercase = Zeroizing::new(typed.to_lowercase());
    let words: Vec<_> = lowercase.split_whitespace().collect();
    Zeroizing::new(words.join(" "))
}

async fn list_audit(api: Api, request: ListAudit) -> Reply<Items<AuditJson>> {
    let page = parse_page(request.limit, request.after)?;
    let read = ReadAudit {
        customer: request.customer,
        by: request.by,
        page,
    };
    Ok(Items::from_listing(api.output(read).await?))
}

async fn audit_attempt(
    api: Api,
    AuditAttempt { operation, refused }: AuditAttempt,
) -> Reply<DoneJson> {
    api.run(RecordAttempt {
        operation,
        was_refused: refused,
    })
    .await?;
    Ok(DoneJson::done())
}
