//! Routes under `/v1/domain`, with which a company proves its own domain.

use allod_api::{
    DomainState, DoneJson, OwnDomainJson, ProveDomain, RemoveDomain, RestoreKeyJson, ShowDomain,
    Time,
};
use allod_app::server::{Api, Reply, Routes};
use allod_core::{computer::COMPUTER, domain_file, domain_file::format_key};
use allod_daemon::{HasNode, shard_addresses};
use allod_protocol::{
    model::refusal::Refusal,
    peer::{
        domain::{CheckResult, ListedAddresses, ManageDomain, usable_addresses},
        pairing::invitation_mailboxes::ListCounterMailboxes,
        restore_key::{ListRecentKeys, MarkPublished},
    },
    step::command,
};

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("domain", [prove_domain, show_domain, remove_domain])
}

/// Whether the domain's file is fetched, to see if it is published.
#[derive(Clone, Copy)]
enum FileCheck {
    Fetch,
    Skip,
}

/// Runs a task on the company's domain, and describes the file to publish and whether it is.
async fn run_domain_task(api: &Api, task: ManageDomain, check: FileCheck) -> Reply<OwnDomainJson> {
    let claim = api.output(task).await?.ok_or(Refusal::NoDomain {})?;
    let status = api.output(command::Status {}).await?;
    let mut restores = api.output(ListRecentKeys).await?;
    let restore_keys: Vec<_> = restores.iter().map(|restore| restore.key).collect();

    let (result, published_addresses, published_keys) = match check {
        FileCheck::Fetch => domain_file::fetch_with_restores(COMPUTER, &claim).await,
        FileCheck::Skip => (
            CheckResult::NoAnswer,
            ListedAddresses::default(),
            Vec::new(),
        ),
    };

    if result != CheckResult::NoAnswer && !restore_keys.is_empty() {
        let published = restore_keys
            .iter()
            .copied()
            .filter(|key| published_keys.contains(&format_key(key)));
        restores = api.output(MarkPublished(published.collect())).await?;
    }

    let is_published = restores.iter().all(|restore| restore.is_published);
    let restore = restores.first().map(|newest| RestoreKeyJson {
        at: Time(newest.at),
        is_published,
    });

    let addresses = addresses_to_publish(api, &status.addresses).await?;
    let (file, required_addresses) = domain_file::render(&claim.key, &restore_keys, addresses);
    let is_outdated = result == CheckResult::Named
        && !domain_file::covers(&published_addresses, &required_addresses);
    let state = match result {
        CheckResult::Named => DomainState::Proven,
        CheckResult::NotNamed => DomainState::Denied,
        CheckResult::NoAnswer => DomainState::Unchecked,
    };
    let key = format_key(&claim.key);
    let url = domain_file::url(&claim);

    Ok(OwnDomainJson {
        domain: claim.domain,
        key,
        url,
        file,
        state: state.into(),
        is_outdated,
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
            shards: Vec::new(),
            counter: api.output(ListCounterMailboxes).await?,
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
        counter: Vec::new(),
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
