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
        pairing::invitation_boxes::ListCounterBoxes,
        restore_key::{ListRecentKeys, MarkPublished},
    },
    step::command,
};

pub fn routes() -> Routes {
    routes!("domain", [prove_domain, show_domain, remove_domain])
}

async fn own(api: &Api, task: ManageDomain, fetches: bool) -> Reply<OwnDomainJson> {
    let claim = api.output(task).await?.ok_or(Refusal::NoDomain {})?;
    let status = api.output(command::Status {}).await?;
    let mut restores = api.output(ListRecentKeys).await?;
    let keys = Vec::from_iter(restores.iter().map(|restore| restore.key));
    let (found, listed, named) = if fetches {
        domain_file::fetch_with_restores(COMPUTER, &claim).await
    } else {
        (
            CheckResult::NoAnswer,
            ListedAddresses::default(),
            Vec::new(),
        )
    };

    if found != CheckResult::NoAnswer && !keys.is_empty() {
        let seen = keys
            .iter()
            .copied()
            .filter(|key| named.contains(&format_key(key)));
        restores = api.output(MarkPublished(seen.collect())).await?;
    }

    let is_published = restores.iter().all(|restore| restore.is_published);
    let restore = restores.first().map(|newest| RestoreKeyJson {
        at: Time(newest.at),
        is_published,
    });
    let (file, wanted) =
        domain_file::render(&claim.key, &keys, to_list(api, &status.addresses).await?);
    let is_outdated = found == CheckResult::Named && !domain_file::covers(&listed, &wanted);
    let state = match found {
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
async fn to_list(api: &Api, own: &[String]) -> Reply<ListedAddresses> {
    let members = api.node().shards_with_addresses()?;
    let [_, .., last] = &members[..] else {
        return Ok(ListedAddresses {
            addresses: usable_addresses(own),
            shards: Vec::new(),
            counter: api.output(ListCounterBoxes).await?,
        });
    };

    let mut shards = vec![Vec::new(); usize::from(last.row.shard) + 1];
    for member in &members {
        shards[usize::from(member.row.shard)] = usable_addresses(
            &shard_addresses::one_per_endpoint(&member.row.notice.addresses),
        );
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
    own(&api, task, true).await
}

async fn show_domain(api: Api, request: ShowDomain) -> Reply<OwnDomainJson> {
    own(&api, ManageDomain::Show, !request.unchecked).await
}

async fn remove_domain(api: Api, _: RemoveDomain) -> Reply<DoneJson> {
    api.output(ManageDomain::Show)
        .await?
        .ok_or(Refusal::NoDomain {})?;
    api.run(ManageDomain::Remove).await?;
    Ok(DoneJson::done())
}
