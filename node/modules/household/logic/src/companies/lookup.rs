//! Lookups in the register for other features: which company a name means, where its letters go,
//! and who holds which of the person's data.

use std::{collections::HashMap, sync::Arc};

use allod_api::{CompanyJson, HoldJson, KnownBy, PaidJson, data_categories};
use allod_handlers::{
    peers::load_given_grants,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_protocol::{
    exchanges::rights,
    model::{
        id::RelationshipId,
        refusal::{Code, Refusal},
    },
    step::command::{GrantState, GrantView, NodeKind, PeerState},
};
use allod_text::time_text::format_sortable;
use itertools::Itertools;
use tokio::sync::Mutex;

use super::{
    corrections::correction_json_with_currency,
    directory::DirectoryMatch,
    directory_files::load_directory,
    peer_cache,
    recipient::resolve_recipient,
    register::{CompanyEntry, Register, RegisterSources},
    stored_record::StoredRecord,
};
use crate::{books::books, non_empty};

/// Returns the present name of the company that `who` names, and every id that names it.
pub async fn find_name_and_ids(api: &Api, who: &str) -> Reply<(String, Vec<String>)> {
    let entry = Register::find_entry(api, who).await?;
    Ok((entry.name.clone(), entry.ids().collect()))
}

/// Finds and describes the company of the register, or the peer, that `who` names.
pub async fn find_company(api: &Api, who: &str) -> Reply<CompanyJson> {
    describe_entry(api, &Register::find_entry(api, who).await?).await
}

/// Describes one entry.
pub async fn describe_entry(api: &Api, entry: &CompanyEntry) -> Reply<CompanyJson> {
    let mut companies = describe_entries(api, &[entry]).await?;
    Ok(companies.remove(0))
}

/// Returns the petname that the engine needs for the peer that `who` names. An unknown name is
/// returned unchanged.
///
/// # Errors
/// `node-several-companies` if a peer and a company that were not merged have the name, `no-peer`
/// for a company without a peer.
pub async fn resolve_petname(api: &Api, who: String) -> Reply<String> {
    let entry = match Register::find_entry(api, &who).await {
        Err(failure) if failure.code == Code::NotFound => return Ok(who),
        found => found?,
    };

    match entry.chosen_peer().or(entry.peers.first()) {
        Some(peer) => Ok(peer.peer.clone()),
        None => Err(Refusal::NoPeer {
            name: who,
            nearest: String::new(),
        }
        .into()),
    }
}

/// The last result of [`load_unconnected`]. It is cached with the books.
struct UnconnectedCache {
    key: CacheKey,
    companies: Arc<[CompanyJson]>,
}

/// What that result depends on besides the books.
#[derive(PartialEq)]
struct CacheKey {
    /// The revision of the `company` records.
    revision: u64,
    peers: Vec<(RelationshipId, String, PeerState, Option<NodeKind>)>,
}

impl CacheKey {
    fn new(sources: &RegisterSources) -> Self {
        let peers = sources.peers.iter();
        Self {
            revision: sources.revision(),
            peers: peers
                .map(|peer| (peer.id, peer.peer.clone(), peer.state, peer.kind))
                .collect(),
        }
    }
}

/// Lists the companies that are not connected, those with a contract first. Of their requests only
/// letters are counted, and the public list is not read.
pub async fn list_unconnected(api: &Api) -> Reply<Vec<CompanyJson>> {
    let mut companies = load_unconnected(api).await?.to_vec();
    if companies.is_empty() {
        return Ok(companies);
    }

    let letter_counts = load_letter_addressees(api).await?.counts();
    for company in &mut companies {
        let letters: usize = company
            .ids
            .iter()
            .filter_map(|id| letter_counts.get(id))
            .sum();
        company.requests = letters as u64;
    }
    Ok(companies)
}

/// Describes the companies that are not connected, or returns them from the cache.
async fn load_unconnected(api: &Api) -> Reply<Arc<[CompanyJson]>> {
    let sources = RegisterSources::load_without_peers(api).await?;
    if sources.is_empty() {
        return Ok(Arc::default());
    }
    let sources = sources.with_peers(api).await?;

    let key = CacheKey::new(&sources);
    let shared = sources
        .books
        .get_or_derive(|_| Mutex::<Option<UnconnectedCache>>::default());
    let mut cache = shared.lock().await;
    if let Some(cached) = &*cache
        && cached.key == key
    {
        return Ok(Arc::clone(&cached.companies));
    }

    let register = sources.register();
    let mut entries = register.listed();
    entries.retain(|entry| {
        let is_only_a_peer = entry.keys.is_empty() && entry.typed_records.is_empty();
        !entry.is_connected() && !is_only_a_peer
    });
    let companies: Arc<[CompanyJson]> = entries
        .iter()
        .map(|entry| company_json(entry, &[], DirectoryMatch::default()))
        .sorted_by_cached_key(CompanyJson::sort_key)
        .collect();

    *cache = Some(UnconnectedCache {
        key,
        companies: Arc::clone(&companies),
    });
    Ok(companies)
}

/// Lists the companies that hold the data that `query` names, and then those that may hold it.
/// Their `holds` are reduced to that data.
pub async fn list_holders(api: &Api, query: &str) -> Reply<Vec<CompanyJson>> {
    // Most are shops that hold nothing, and need no description.
    let register = Register::load(api).await?;
    let mut entries = register.listed();
    entries.retain(|entry| !entry.peers.is_empty() || !infer_holdings(entry, &[]).is_empty());

    let mut companies = describe_entries(api, &entries).await?;
    for company in &mut companies {
        company
            .holds
            .retain(|hold| data_categories::matches_query(&hold.what, query));
    }
    companies.retain(|company| !company.holds.is_empty());
    companies.sort_by_cached_key(|company| !company.holds.iter().any(|hold| hold.sure));
    Ok(companies)
}

/// Loads the company's id for each rights request that went by letter.
async fn load_letter_addressees(api: &Api) -> Reply<impl Iterator<Item = String> + use<>> {
    let letters = StoredRecord::load_all(api, "request").await?;
    Ok(letters.into_iter().map(|letter| letter.addressee_id()))
}

/// Counts the rights requests that went by letter to each id, and over Allod to each petname.
async fn count_requests(api: &Api) -> Reply<HashMap<String, usize>> {
    let by_letter = load_letter_addressees(api).await?;
    let over_allod = api
        .list_all(|page| rights::ListRequests {
            ours: Some(true),
            page,
        })
        .await?;

    let petnames = over_allod.into_iter().map(|request| request.peer);
    Ok(petnames.chain(by_letter).counts())
}

/// Loads at least the grants that the person gave to the peers of these entries.
async fn load_grants(api: &Api, entries: &[&CompanyEntry]) -> Reply<Vec<GrantView>> {
    let peers = entries.iter().flat_map(|entry| &entry.peers).collect_vec();
    match peers[..] {
        [] => Ok(Vec::new()),
        [peer] => load_given_grants(api, Some(peer.id.into())).await,
        _ => peer_cache::load_grants(api, &*books(api).await?).await,
    }
}

/// Describes these entries, those with a contract first and shops last.
pub async fn describe_entries(api: &Api, entries: &[&CompanyEntry]) -> Reply<Vec<CompanyJson>> {
    let grants = load_grants(api, entries).await?;
    let grants_by_peer = grants.iter().into_group_map_by(|grant| &grant.peer);
    let request_counts = count_requests(api).await?;
    let directory = load_directory(api).await?;
    let country = load_sender(api).await?.country;

    let mut companies = Vec::new();
    for (entry, matched) in entries
        .iter()
        .zip(directory.match_entries(entries, &country))
    {
        let grant_lists = entry
            .peers
            .iter()
            .filter_map(|peer| grants_by_peer.get(&peer.peer));
        let entry_grants = grant_lists.flatten().copied().collect_vec();
        let mut company = company_json(entry, &entry_grants, matched);

        let addressees = company.ids.iter().chain(&company.peers);
        let requests: usize = addressees.filter_map(|name| request_counts.get(name)).sum();
        company.requests = requests as u64;
        companies.push(company);
    }

    companies.sort_by_cached_key(CompanyJson::sort_key);
    Ok(companies)
}

/// Describes an entry, given the grants to its peers and its match in the public list. Its requests
/// are not counted.
pub fn company_json(
    entry: &CompanyEntry,
    grants: &[&GrantView],
    matched: DirectoryMatch<'_>,
) -> CompanyJson {
    let times = contact_times(entry);
    let holds = infer_holdings(entry, grants);
    let is_shop = holds.is_empty()
        && entry.peers.is_empty()
        && entry.paid.as_ref().is_some_and(PaidJson::is_at_a_till);
    let newest_grant = grants
        .iter()
        .filter(|grant| grant.state == GrantState::Active)
        .max_by_key(|grant| grant.from);

    CompanyJson {
        shop: is_shop,
        ids: entry.ids().collect(),
        peers: entry.peers.iter().map(|peer| peer.peer.clone()).collect(),
        merged: entry.merged_names().to_vec(),
        namesakes: entry.namesakes.clone(),
        who: resolve_recipient(entry, matched),
        known_by: evidence_kinds(entry).into_iter().map(Into::into).collect(),
        first: times.iter().min().cloned(),
        last: times.into_iter().max(),
        holds,
        requests: 0,
        agreement: newest_grant.map(|grant| grant.agreement.clone()),
        mail: entry.senders.clone(),
        bank: entry.paid.clone(),
        guess: entry.guess.clone(),
        unlisted: !entry.is_listed,
        corrections: entry
            .corrections
            .iter()
            .map(|correction| correction_json_with_currency(correction, &entry.guess.currencies))
            .collect(),
        new: None,
    }
}

/// The times of the first and last mail, payment and contact with a company, as sortable text.
/// Without any, these are the times at which the person added it.
fn contact_times(entry: &CompanyEntry) -> Vec<String> {
    let mut times = Vec::new();
    for sender in &entry.senders {
        times.extend([sender.first.clone(), sender.last.clone()]);
    }
    if let Some(paid) = &entry.paid {
        times.extend([paid.first.clone(), paid.last.clone()]);
    }
    times.retain(|time| !time.is_empty());

    for peer in &entry.peers {
        times.push(format_sortable(peer.since));
        times.extend(peer.last_seen.map(format_sortable));
    }

    if times.is_empty() {
        times.extend(
            entry
                .typed_records
                .iter()
                .filter_map(|record| record.text("added")),
        );
    }
    times
}

/// The sources from which a company is known.
fn evidence_kinds(entry: &CompanyEntry) -> Vec<KnownBy> {
    let mut kinds = Vec::new();
    if !entry.senders.is_empty() {
        kinds.push(KnownBy::Mail);
    }
    if entry.paid.is_some() {
        kinds.push(KnownBy::Bank);
    }
    if !entry.typed_records.is_empty() {
        kinds.push(KnownBy::Typed);
    }
    if !entry.peers.is_empty() {
        kinds.push(KnownBy::Peer);
    }
    kinds
}

/// Works out what a company holds, with what is certain first. A mail proves the email address, and
/// a direct debit or a salary proves the bank account. All else is a guess unless it is granted or
/// the person noted it.
fn infer_holdings(entry: &CompanyEntry, grants: &[&GrantView]) -> Vec<HoldJson> {
    let mut holds = Vec::new();
    for grant in grants {
        holds.extend(holdings_from_grant(grant));
    }

    for sender in &entry.senders {
        holds.push(HoldJson {
            sure: sender.proven || entry.has_answered_sender(),
            ..guessed_holding("email", &sender.first, KnownBy::Mail)
        });
        let sends_more_than_ads = sender.ads < sender.mails;
        if sends_more_than_ads {
            holds.push(guessed_holding("address", &sender.first, KnownBy::Mail));
        }
    }

    if let Some(paid) = &entry.paid
        && !paid.is_at_a_till()
    {
        if paid.may_show_account() {
            let since = paid.account_since.as_ref().unwrap_or(&paid.first);
            holds.push(HoldJson {
                sure: paid.account_since.is_some(),
                ..guessed_holding("bank_account", since, KnownBy::Bank)
            });
        }
        holds.push(guessed_holding("address", &paid.first, KnownBy::Bank));
    }

    let mut denied = Vec::new();
    for (what, since) in entry.notes() {
        match since {
            Some(since) => holds.push(HoldJson {
                sure: true,
                ..guessed_holding(&what, &since, KnownBy::Typed)
            }),
            None => denied.push(what),
        }
    }

    // The person can deny a guess, but not what is certain.
    let is_denied = |hold: &HoldJson| {
        denied
            .iter()
            .any(|what| data_categories::matches_query(&hold.what, what))
    };
    holds.retain(|hold| hold.sure || !is_denied(hold));
    holds.sort_by_key(|hold| !hold.sure);
    holds
        .into_iter()
        .unique_by(|hold| hold.what.clone())
        .collect()
}

/// What a company holds under one grant. What was revoked or has ended remains as a guess, since
/// the company may remember it.
fn holdings_from_grant(grant: &GrantView) -> Vec<HoldJson> {
    let is_open = matches!(grant.state, GrantState::Active | GrantState::Suspended);
    let since = format_sortable(grant.from);

    let mut holds = Vec::new();
    for selector in grant.selectors.iter().chain(&grant.revoked_selectors) {
        let is_granted = is_open && !grant.revoked_selectors.contains(selector);
        holds.push(HoldJson {
            sure: is_granted,
            lent: is_granted,
            ..guessed_holding(&selector.to_string(), &since, KnownBy::Peer)
        });
    }
    holds
}

fn guessed_holding(what: &str, since: &str, source: KnownBy) -> HoldJson {
    HoldJson {
        what: what.to_owned(),
        since: non_empty(since),
        sure: false,
        lent: false,
        by: source.into(),
        move_notice: None,
        values: Vec::new(),
        changed: false,
    }
}
