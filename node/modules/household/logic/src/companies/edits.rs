//! Routes that correct a company or any other payee: rename, merge, set, remove, and reset.

use allod_api::{
    CompanyJson, CorrectCompany, MergeCompany, RemoveCompany, RenameCompany, ResetCompany,
    ShowPayee,
};
use allod_finance::corrections::{Change, Correction, Corrections};
use allod_handlers::server::{Api, Reply, bad_parameter};
use allod_protocol::{
    model::refusal::Refusal,
    step::{
        command,
        command::{NodeKind, PeerState, PeerView},
    },
};
use allod_runtime::failure::NodeRefusal;
use rust_decimal::Decimal;

use super::{
    corrections::{correction_json, next_correction_time, require_category, store_corrections},
    directory::DirectoryMatch,
    lookup,
    lookup::describe_entry,
    register::{Register, RegisterSources, undo_correction},
    stored_record::{lock_register, validate_name},
};

/// Stores corrections, and answers with the company that has this id afterwards.
async fn store_and_describe(
    api: &Api,
    sources: &RegisterSources,
    corrections: Vec<Correction>,
    id: &str,
) -> Reply<CompanyJson> {
    store_corrections(api, &sources.books.corrections, corrections).await?;
    let entry = Register::find_including_hidden(api, id).await?;
    describe_entry(api, &entry).await
}

/// Shows any payee, even one that is not listed as a company.
pub async fn companies_payee(api: Api, ShowPayee { who }: ShowPayee) -> Reply<CompanyJson> {
    let register = Register::load(&api).await?;
    let entry = register.require_payee(&who)?;
    describe_entry(&api, entry).await
}

/// Renames a company. If another payee already has the new name, the two are merged.
pub async fn companies_rename(
    api: Api,
    RenameCompany { who, name }: RenameCompany,
) -> Reply<CompanyJson> {
    let name = validate_name(&name, "name")?;
    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load(&api).await?;
    let register = sources.register();
    let entry = register.resolve_including_hidden(&who)?;

    // An entry that is only a peer has no other name than its petname.
    if let Some(peer) = entry.recipient_peer()
        && entry.keys.is_empty()
    {
        let rename = command::Rename {
            old: peer.peer.clone(),
            new: name,
        };
        api.run(rename).await?;
        return store_and_describe(&api, &sources, Vec::new(), &entry.id()).await;
    }

    let namesake = register
        .find_payee(&name)
        .filter(|other| other.id() != entry.id());
    let correction = match namesake {
        None => entry.new_correction(Change::Rename(name)),
        Some(other) if entry.peers.is_empty() && other.peers.is_empty() => {
            other.new_merge_correction(&entry)
        }
        // After a merge the peer would get requests that carry values, so the person must ask for
        // it.
        Some(_) => return Err(NodeRefusal::RenamesToAPeer { who, name }.into()),
    };
    store_and_describe(&api, &sources, vec![correction], &entry.id()).await
}

/// Merges one company into another, or shows the result of that in a dry run.
pub async fn companies_merge(api: Api, request: MergeCompany) -> Reply<CompanyJson> {
    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load(&api).await?;
    let register = sources.register();
    let merged = register.resolve_including_hidden(&request.who)?;
    let target = register.resolve_including_hidden(&request.into)?;

    if merged.id() == target.id() {
        return Err(NodeRefusal::SameCompany { name: target.name }.into());
    }
    for peer in merged.peers.iter().chain(&target.peers) {
        require_confirmed_company(peer)?;
    }

    // The id of a name takes precedence over that of a peer.
    let result_id = if target.keys.is_empty() && !merged.keys.is_empty() {
        merged.id()
    } else {
        target.id()
    };
    let correction = target.new_merge_correction(&merged);
    if request.dry_run {
        preview_correction(&api, &sources, correction, &result_id).await
    } else {
        store_and_describe(&api, &sources, vec![correction], &result_id).await
    }
}

fn require_confirmed_company(peer: &PeerView) -> Reply<()> {
    let name = peer.peer.clone();
    if peer.state == PeerState::Pending {
        return Err(Refusal::PeerPending { peer: name }.into());
    }
    if peer.kind != Some(NodeKind::Company) {
        return Err(NodeRefusal::MergesNoCompany { name }.into());
    }
    Ok(())
}

/// Describes the company with this id as it would be after a correction. Nothing is stored.
async fn preview_correction(
    api: &Api,
    sources: &RegisterSources,
    correction: Correction,
    id: &str,
) -> Reply<CompanyJson> {
    let existing = &sources.books.corrections;
    let mut corrections = existing.all().to_vec();
    corrections.push(Correction {
        made_at: Some(next_correction_time(api, existing)),
        ..correction
    });

    let entry =
        Register::build(sources, &Corrections::replay(corrections)).resolve_including_hidden(id)?;
    describe_entry(api, &entry).await
}

/// Sets a payee's category, whether it has a contract, or both.
pub async fn companies_set(api: Api, request: CorrectCompany) -> Reply<CompanyJson> {
    let category = request
        .category
        .as_deref()
        .map(require_category)
        .transpose()?;
    let price = request.amount.as_deref().map(parse_price).transpose()?;
    if category.is_none() && request.contract.is_none() {
        return Err(bad_parameter("category", "or contract is needed"));
    }

    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load(&api).await?;
    let register = sources.register();
    let entry = register.require_payee(&request.who)?;

    let mut corrections = Vec::new();
    if let Some(category) = category {
        corrections.push(entry.new_correction(Change::Category(category)));
    }
    if let Some(is_contract) = request.contract {
        // Of several contracts with one payee, the price says which one is meant.
        let change = match price {
            Some(price) if !is_contract && entry.guess.contracts.len() > 1 => {
                Change::NoContractAtPrice(price.abs())
            }
            _ => Change::Contract(is_contract),
        };
        corrections.push(entry.new_correction(change));
    }
    store_and_describe(&api, &sources, corrections, &entry.id()).await
}

/// Parses a number with a decimal point or a decimal comma.
fn parse_price(text: &str) -> Reply<Decimal> {
    text.replace(',', ".")
        .parse()
        .map_err(|_| bad_parameter("amount", "is no number"))
}

/// Takes a company that is not connected off the list.
pub async fn companies_remove(
    api: Api,
    RemoveCompany { who }: RemoveCompany,
) -> Reply<CompanyJson> {
    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load(&api).await?;
    let entry = sources.register().resolve(&who)?;
    if entry.is_connected() {
        let name = entry.peers[0].peer.clone();
        return Err(NodeRefusal::CompanyConnected { name }.into());
    }

    let mut corrections = Vec::new();
    if entry.is_only_typed() {
        entry.remove_records(&api).await?;
    } else {
        // Its mail, payments or peer would list it again, so a correction hides it.
        let removal = entry.new_correction(Change::NoCompany);
        corrections = store_corrections(&api, &sources.books.corrections, vec![removal]).await?;
        corrections.extend(entry.corrections.iter().map(correction_json));
    }

    Ok(CompanyJson {
        unlisted: true,
        corrections,
        ..lookup::company_json(&entry, &[], DirectoryMatch::default())
    })
}

/// Undoes all corrections of a company.
pub async fn companies_reset(api: Api, ResetCompany { who }: ResetCompany) -> Reply<CompanyJson> {
    let _lock = lock_register(&api).await;
    let mut entry = Register::find_including_hidden(&api, &who).await?;
    if entry.corrections.is_empty() {
        return Err(NodeRefusal::NotMerged { name: entry.name }.into());
    }

    for correction in std::mem::take(&mut entry.corrections) {
        undo_correction(&api, &correction).await?;
    }

    // An entry that existed only through its corrections is gone now.
    let register = Register::load(&api).await?;
    let entry = register
        .resolve_including_hidden(&entry.id())
        .unwrap_or(entry);
    describe_entry(&api, &entry).await
}
