//! Routes under `/v1/domain`, with which a company proves its own domain.

use allod_api::{
    DomainState, DoneJson, OwnDomainJson, ProveDomain, RemoveDomain, RestoreKeyJson, ShowDomain,
    Time,
};
use allod_app::server::{Api, Reply, Routes};
use allod_core::{computer::COMPUTER, domain_file, domain_file::key_text};
use allod_daemon::{HasNode, ways};
use allod_protocol::{
    model::refusal::Refusal,
    peer::{
        domain::{Found, Listed, Ours, usable},
        pairing::entrances::ListCounter,
        restore_key::{Recent, Seen},
    },
    step::command,
};

pub fn routes() -> Routes {
    routes!("domain", [prove_domain, show_domain, remove_domain])
}

async fn own(api: &Api, task: Ours, fetches: bool) -> Reply<OwnDomainJson> {
    let claim = api.output(task).await?.ok_or(Refusal::NoDomain {})?;
    let status = api.output(command::Status {}).await?;
    let mut restores = api.output(Recent).await?;
    let keys = Vec::from_iter(restores.iter().map(|restore| restore.key));
    let (found, listed, named) = if fetches {
        domain_file::fetch_all(COMPUTER, &claim).await
    } else {
        (Found::NoAnswer, Listed::default(), Vec::new())
    };

    if found != Found::NoAnswer && !keys.is_empty() {
        let seen = keys
            .iter()
            .copied()
            .filter(|key| named.contains(&key_text(key)));
        restores = api.output(Seen(seen.collect())).await?;
    }

    let is_published = restores.iter().all(|restore| restore.is_published);
    let restore = restores.first().map(|newest| RestoreKeyJson {
        at: Time(newest.at),
        is_published,
    });
    let (file, wanted) =
        domain_file::write(&claim.key, &keys, to_list(api, &status.addresses).await?);
    let is_outdated = found == Found::Named && !domain_file::covers(&listed, &wanted);
    let state = match found {
        Found::Named => DomainState::Proven,
        Found::NotNamed => DomainState::Denied,
        Found::NoAnswer => DomainState::Unchecked,
    };
    let key = key_text(&claim.key);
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
async fn to_list(api: &Api, own: &[String]) -> Reply<Listed> {
    let members = api.node().shards_with_addresses()?;
    let [_, .., last] = &members[..] else {
        return Ok(Listed {
            addresses: usable(own),
            shards: Vec::new(),
            counter: api.output(ListCounter).await?,
        });
    };

    let mut shards = vec![Vec::new(); usize::from(last.row.shard) + 1];
    for member in &members {
        shards[usize::from(member.row.shard)] =
            usable(&ways::one_for_each_place(&member.row.notice.addresses));
    }

    Ok(Listed {
        addresses: usable(&ways::across(&members)),
        shards,
        counter: Vec::new(),
    })
}

async fn prove_domain(api: Api, request: ProveDomain) -> Reply<OwnDomainJson> {
    let task = if request.new_key {
        Ours::ProveAnew(request.domain)
    } else {
        Ours::Prove(request.domain)
    };
    own(&api, task, true).await
}

async fn show_domain(api: Api, request: ShowDomain) -> Reply<OwnDomainJson> {
    own(&api, Ours::Show, !request.unchecked).await
}

async fn remove_domain(api: Api, _: RemoveDomain) -> Reply<DoneJson> {
    api.output(Ours::Show).await?.ok_or(Refusal::NoDomain {})?;
    api.run(Ours::Remove).await?;
    Ok(DoneJson::done())
}
