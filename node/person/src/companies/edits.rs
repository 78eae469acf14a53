//! Routes that correct a company or any other payee: rename, merge, set, remove, and reset.

use allod_api::{
    CompanyJson, CorrectCompany, MergeCompany, RemoveCompany, RenameCompany, ResetCompany,
    ShowPayee,
};
use allod_app::server::{Api, Reply, bad_parameter};
use allod_core::failure::{Failure, NodeRefusal};
use allod_finance::corrections::{Change, Correction, Corrections};
use allod_protocol::{
    model::refusal::Refusal,
    step::{
        command,
        command::{NodeKind, PeerState},
    },
};
use rust_decimal::Decimal;

use super::{
    corrections::{category, correction_json, next_time, store},
    directory::Match,
    lookup,
    lookup::shown,
    register::{Register, Sources, undo},
    stored_record::{lock, words},
};

/// Stores corrections, and answers with the company that has this id afterwards.
async fn correct(
    api: &Api,
    sources: &Sources,
    corrections: Vec<Correction>,
    id: &str,
) -> Reply<CompanyJson> {
    store(api, &sources.books.corrections, corrections).await?;
    shown(api, &Register::find_any(api, id).await?).await
}

fn no_payee(who: &str) -> Failure {
    NodeRefusal::NoCompany {
        name: who.to_owned(),
    }
    .into()
}

pub async fn companies_payee(api: Api, ShowPayee { who }: ShowPayee) -> Reply<CompanyJson> {
    shown(
        &api,
        Register::read(&api)
            .await?
            .payee(&who)
            .ok_or_else(|| no_payee(&who))?,
    )
    .await
}

pub async fn companies_rename(
    api: Api,
    RenameCompany { who, name }: RenameCompany,
) -> Reply<CompanyJson> {
    let name = words(&name, "name")?;
    let _lock = lock(&api).await;
    let sources = Sources::read(&api).await?;
    let entry = sources.join().take_any(&who)?;
    let register = sources.join();
    if let Some(peer) = entry.peer()
        && entry.keys.is_empty()
    {
        api.run(command::Rename {
            old: peer.peer.clone(),
            new: name,
        })
        .await?;
        return correct(&api, &sources, Vec::new(), &entry.id()).await;
    }

    let correction = match register
        .payee(&name)
        .filter(|other| other.id() != entry.id())
    {
        None => entry.correction(Change::Rename(name)),
        Some(other) if entry.peers.is_empty() && other.peers.is_empty() => other.merge(&entry),
        // Requests with values would follow, so the user must confirm a merge.
        Some(_) => return Err(NodeRefusal::RenamesToAPeer { who, name }.into()),
    };
    correct(&api, &sources, vec![correction], &entry.id()).await
}

pub async fn companies_merge(api: Api, request: MergeCompany) -> Reply<CompanyJson> {
    let _lock = lock(&api).await;
    let sources = Sources::read(&api).await?;
    let who = sources.join().take_any(&request.who)?;
    let into = sources.join().take_any(&request.into)?;
    if who.id() == into.id() {
        return Err(NodeRefusal::SameCompany { name: into.name }.into());
    }

    for peer in who.peers.iter().chain(&into.peers) {
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending {
                peer: peer.peer.clone(),
            }
            .into());
        }
        if peer.kind != Some(NodeKind::Company) {
            return Err(NodeRefusal::MergesNoCompany {
                name: peer.peer.clone(),
            }
            .into());
        }
    }

    let id = if into.keys.is_empty() && !who.keys.is_empty() {
        who.id()
    } else {
        into.id()
    };
    if !request.dry_run {
        return correct(&api, &sources, vec![into.merge(&who)], &id).await;
    }

    let mut all = sources.books.corrections.all().to_vec();
    all.push(Correction {
        made_at: Some(next_time(&api, &sources.books.corrections)),
        ..into.merge(&who)
    });
    shown(
        &api,
        &Register::join(&sources, &Corrections::replay(all)).take_any(&id)?,
    )
    .await
}

pub async fn companies_set(api: Api, request: CorrectCompany) -> Reply<CompanyJson> {
    let category = request.category.as_deref().map(category).transpose()?;
    let price = |text: &str| {
        text.replace(',', ".")
            .parse::<Decimal>()
            .map_err(|_| bad_parameter("amount", "is no number"))
    };
    let price = request.amount.as_deref().map(price).transpose()?;
    if category.is_none() && request.contract.is_none() {
        return Err(bad_parameter("category", "or contract is needed"));
    }

    let _lock = lock(&api).await;
    let sources = Sources::read(&api).await?;
    let register = sources.join();
    let entry = register
        .payee(&request.who)
        .ok_or_else(|| no_payee(&request.who))?;
    let contract = request.contract.map(|is_contract| match price {
        Some(price) if !is_contract && entry.guess.contracts.len() > 1 => {
            Change::NoContractAtPrice(price.abs())
        }
        _ => Change::Contract(is_contract),
    });
    let changes = category.map(Change::Category).into_iter().chain(contract);

    correct(
        &api,
        &sources,
        changes.map(|change| entry.correction(change)).collect(),
        &entry.id(),
    )
    .await
}

pub async fn companies_remove(
    api: Api,
    RemoveCompany { who }: RemoveCompany,
) -> Reply<CompanyJson> {
    let _lock = lock(&api).await;
    let sources = Sources::read(&api).await?;
    let entry = sources.join().take(&who)?;
    if entry.is_connected() {
        return Err(NodeRefusal::CompanyConnected {
            name: entry.peers[0].peer.clone(),
        }
        .into());
    }

    let mut made = Vec::new();
    if entry.is_only_typed() {
        entry.forget(&api).await?;
    } else {
        made = store(
            &api,
            &sources.books.corrections,
            vec![entry.correction(Change::NoCompany)],
        )
        .await?;
        made.extend(entry.corrections.iter().map(correction_json));
    }

    Ok(CompanyJson {
        unlisted: true,
        corrections: made,
        ..lookup::company_json(&entry, &[], Match::default())
    })
}

pub async fn companies_reset(api: Api, ResetCompany { who }: ResetCompany) -> Reply<CompanyJson> {
    let _lock = lock(&api).await;
    let mut entry = Register::find_any(&api, &who).await?;
    if entry.corrections.is_empty() {
        return Err(NodeRefusal::NotMerged { name: entry.name }.into());
    }

    for correction in std::mem::take(&mut entry.corrections) {
        undo(&api, &correction).await?;
    }

    shown(
        &api,
        &Register::read(&api)
            .await?
            .take_any(&entry.id())
            .unwrap_or(entry),
    )
    .await
}
