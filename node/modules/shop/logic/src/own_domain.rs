//! Routes under `/v1/domain`, with which a company proves its own domain.

use allod_api::{
    DomainState, DoneJson, OwnDomainJson, ProveDomain, RemoveDomain, RestoreKeyJson, ShowDomain,
    Time,
};
use allod_daemon::{HasNode, shard_addresses};
use allod_handlers::server::{Api, Reply, Routes};
use allod_protocol::{
    model::{codec::Coded, refusal::Refusal},
    peer::{
        card_key::ShowCardKey,
        domain::{CheckResult, ListedAddresses, ManageDomain, usable_addresses},
        pairing::{
            app_address::ShowAppAddress, card_check::SiteKey,
            invitation_mailboxes::ListCounterMailboxes,
        },
        restore_key::{ListRecentKeys, MarkPublished},
    },
    step::{command, table::Key},
};
use allod_runtime::{
    doctor::Check,
    domain_file,
    domain_file::{FileKeys, PublishedFile, format_key},
};
use serde::{Deserialize, Serialize};

use crate::own_checkout;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("domain", [prove_domain, show_domain, remove_domain])
}

/// Whether the domain's file is fetched, to see if it is published.
#[derive(Clone, Copy)]
pub(crate) enum FileCheck {
    Fetch,
    Skip,
}

/// The card key that our domain's file named when it last answered this node.
#[derive(Serialize, Deserialize)]
struct LastNamedCardKey(SiteKey);

impl Coded for LastNamedCardKey {}

impl LastNamedCardKey {
    /// Stores what the domain has said, unless it did not answer. Returns its last answer.
    async fn update(api: &Api, answer: SiteKey) -> Reply<SiteKey> {
        api.step(move |tx| {
            let key = Key::meta("named-card-key");
            let last = tx.get(&key)?.map_or(SiteKey::Unknown, |Self(last)| last);
            if answer == SiteKey::Unknown || answer == last {
                return Ok(last);
            }

            tx.put(&key, &Self(answer));
            Ok(answer)
        })
        .await
    }
}

/// Notes that our domain's file, if we have one, can't name the card key that was just drawn.
pub(crate) async fn note_new_card_key(api: &Api) -> Reply<()> {
    if api.output(ManageDomain::Show).await?.is_some() {
        LastNamedCardKey::update(api, SiteKey::Missing).await?;
    }
    Ok(())
}

/// The name of the check of the company's website.
pub(crate) const CHECK_NAME: &str = "domain";
/// Its finding if the website did not answer.
pub(crate) const UNANSWERED: &str = "sign-site-unanswered";

/// Checks that phones find the current file on the company's website, if it has named one.
pub(crate) async fn check_site(api: &Api) -> Option<Check> {
    let own = run_domain_task(api, ManageDomain::Show, FileCheck::Fetch)
        .await
        .ok()?;
    let check = if own.is_redirected {
        Check::problem(CHECK_NAME, "domain-own-redirected")
    } else if own.lacks_card_key && own.state == DomainState::Unchecked {
        Check::problem(CHECK_NAME, "sign-site-unanswered-since-change")
    } else if own.lacks_card_key || own.state == DomainState::Denied {
        Check::problem(CHECK_NAME, "domain-own-stops-codes")
    } else if own.is_hidden_from_phones {
        Check::problem(CHECK_NAME, "domain-own-hidden")
    } else if own.state == DomainState::Proven {
        Check::passed(CHECK_NAME, "sign-site-ok")
    } else {
        Check::problem(CHECK_NAME, UNANSWERED)
    };
    Some(check.with_text("site", own.domain))
}

/// The origin of the app at this URL. Without one, it is an origin that no website can know.
pub(crate) fn app_origin(url: Option<&str>) -> &str {
    url.map_or("https://app.invalid", |url| url.trim_end_matches('/'))
}

/// Runs a task on the company's domain, and describes the file to publish and whether it is.
pub(crate) async fn run_domain_task(
    api: &Api,
    task: ManageDomain,
    check: FileCheck,
) -> Reply<OwnDomainJson> {
    let claim = api.output(task).await?.ok_or(Refusal::NoDomain {})?;
    let status = api.output(command::Status {}).await?;
    let mut restores = api.output(ListRecentKeys).await?;
    let restore_keys: Vec<_> = restores.iter().map(|restore| restore.key).collect();

    let published_file = match check {
        FileCheck::Fetch => PublishedFile::fetch(api.system().environment(), &claim.domain).await,
        FileCheck::Skip => PublishedFile::UNANSWERED,
    };
    let result = published_file.find_key(&claim.key);
    let card_key = api.output(ShowCardKey).await?.ok_or(Refusal::NoDomain {})?;
    // The key under `card` is that of shard 0, and a later one may have another.
    let is_later_shard = api.shard().is_some_and(|shard| shard != 0);
    let answer = if is_later_shard && published_file.addresses().card_keys.contains(&card_key) {
        SiteKey::Named(card_key)
    } else {
        published_file.card_key()
    };
    let named_card_key = LastNamedCardKey::update(api, answer).await?;
    let lacks_card_key = ![SiteKey::Unknown, SiteKey::Named(card_key)].contains(&named_card_key);

    if result != CheckResult::NoAnswer && !restore_keys.is_empty() {
        restores = api.output(MarkPublished(published_file.restores())).await?;
    }

    let is_published = !lacks_card_key && restores.iter().all(|restore| restore.is_published);
    let restore = restores.first().map(|newest| RestoreKeyJson {
        at: Time(newest.at),
        is_published,
    });

    let addresses = addresses_to_publish(api, &status.addresses).await?;
    let keys = FileKeys {
        domain: &claim.key,
        card: &card_key,
        restores: &restore_keys,
    };
    let checkout = own_checkout::listed_at(api, &claim.domain).await?;
    let (file, required_addresses) = domain_file::render(keys, addresses, checkout.as_ref());
    let is_outdated = result == CheckResult::Named
        && !domain_file::covers(&published_file.addresses(), &required_addresses);
    let state = match result {
        CheckResult::Named => DomainState::Proven,
        CheckResult::NotNamed => DomainState::Denied,
        CheckResult::NoAnswer => DomainState::Unchecked,
    };
    let app = api.output(ShowAppAddress).await?;
    let origin = app_origin(app.as_deref());
    let is_hidden_from_phones = result == CheckResult::Named
        && domain_file::is_hidden_from_app(api.system().environment(), &claim.domain, origin).await;
    let key = format_key(&claim.key);
    let url = domain_file::url(&claim);

    Ok(OwnDomainJson {
        domain: claim.domain,
        key,
        url,
        file,
        state: state.into(),
        is_outdated,
        lacks_card_key,
        is_hidden_from_phones,
        is_redirected: published_file.is_redirected(),
        restore,
    })
}

/// What the file is to list: this node's addresses and counter, or the addresses of each shard if
/// there are several.
async fn addresses_to_publish(api: &Api, own_addresses: &[String]) -> Reply<ListedAddresses> {
    let members = api.node().shards_with_addresses()?;
    let [_, .., last] = &members[..] else {
        return Ok(ListedAddresses {
            addresses: usable_addresses(own_addresses),
            counter: api.output(ListCounterMailboxes).await?,
            ..ListedAddresses::default()
        });
    };

    let mut shards = vec![Vec::new(); usize::from(last.row.shard) + 1];
    for member in &members {
        let addresses = shard_addresses::one_per_endpoint(&member.row.notice.addresses);
        shards[usize::from(member.row.shard)] = usable_addresses(&addresses);
    }

    Ok(ListedAddresses {
        addresses: usable_addresses(&shard_addresses::interleave_addresses(&members)),
        shards,
        ..ListedAddresses::default()
    })
}

async fn prove_domain(api: Api, request: ProveDomain) -> Reply<OwnDomainJson> {
    let task = if request.new_key {
        ManageDomain::ProveWithNewKey(request.domain)
    } else {
        ManageDomain::Prove(request.domain)
    };
    run_domain_task(&api, task, FileCheck::Fetch).await
}

async fn show_domain(api: Api, request: ShowDomain) -> Reply<OwnDomainJson> {
    let check = if request.unchecked {
        FileCheck::Skip
    } else {
        FileCheck::Fetch
    };
    run_domain_task(&api, ManageDomain::Show, check).await
}

async fn remove_domain(api: Api, _: RemoveDomain) -> Reply<DoneJson> {
    api.output(ManageDomain::Show)
        .await?
        .ok_or(Refusal::NoDomain {})?;
    api.run(ManageDomain::Remove).await?;
    Ok(DoneJson::done())
}
