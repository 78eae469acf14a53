//! Lookups in the register for other features: which company a name means, where its letters go,
//! and who holds a thing.

use std::{collections::HashMap, sync::Arc};

use allod_api::{CompanyJson, HoldJson, KnownBy, PaidJson, data_categories};
use allod_app::{
    books::books,
    peers::load_given_grants,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_formats::time_text::format_sortable;
use allod_protocol::{
    exchanges::rights,
    model::{
        id::RelationshipId,
        refusal::{Code, Refusal},
    },
    step::command::{GrantState, GrantView, NodeKind, PeerState},
};
use itertools::Itertools;
use tokio::sync::Mutex;

use super::{
    corrections::paid_in,
    directory::Match,
    peer_cache,
    recipient::recipient,
    register::{Entry, Register, Sources},
    stored_record::StoredRecord,
};
use crate::non_empty;

/// The present name of the company that `who` names, and every id that names it.
pub async fn names(api: &Api, who: &str) -> Reply<(String, Vec<String>)> {
    let entry = Register::find(api, who).await?;
    Ok((entry.name.clone(), entry.ids().collect()))
}

/// The company of the register, or the peer, that `who` names.
pub async fn one(api: &Api, who: &str) -> Reply<CompanyJson> {
    shown(api, &Register::find(api, who).await?).await
}

/// Describes one entry.
pub async fn shown(api: &Api, entry: &Entry) -> Reply<CompanyJson> {
    Ok(described(api, std::slice::from_ref(entry)).await?.remove(0))
}

/// Returns the petname that the engine needs for the peer that `who` names. An unknown name is
/// returned unchanged.
///
/// # Errors
/// `node-several-companies` if a peer and a company that were not merged have the name, `no-peer`
/// for a company without a peer.
pub async fn peer(api: &Api, who: String) -> Reply<String> {
    let entry = match Register::find(api, &who).await {
        Err(failure) if failure.code == Code::NotFound => return Ok(who),
        found => found?,
    };
    let peer = entry
        .chosen()
        .or(entry.peers.first())
        .map(|peer| peer.peer.clone());
    peer.ok_or_else(|| {
        Refusal::NoPeer {
            name: who,
            nearest: String::new(),
        }
        .into()
    })
}

/// The last answer of [`brief`], with all else that it depends on. It is cached with the books.
type Brief = Mutex<Option<(Basis, Arc<[CompanyJson]>)>>;
/// The revision of the `company` records, and the relationships.
type Basis = (
    u64,
    Vec<(RelationshipId, String, PeerState, Option<NodeKind>)>,
);

/// The companies that are not connected, contracts first. Of their requests only letters are
/// counted, and the public list is not read.
pub async fn without_allod(api: &Api) -> Reply<Vec<CompanyJson>> {
    let mut all = brief(api).await?.to_vec();
    let letters = if all.is_empty() {
        HashMap::new()
    } else {
        letter_addressees(api).await?.counts()
    };
    for one in &mut all {
        one.requests = one
            .ids
            .iter()
            .filter_map(|id| letters.get(id))
            .sum::<usize>() as u64;
    }
    Ok(all)
}

async fn brief(api: &Api) -> Reply<Arc<[CompanyJson]>> {
    let sources = Sources::without_peers(api).await?;
    if sources.is_empty() {
        return Ok(Arc::default());
    }

    let sources = sources.with_peers(api).await?;
    let peers = sources
        .peers
        .iter()
        .map(|peer| (peer.id, peer.peer.clone(), peer.state, peer.kind));
    let basis: Basis = (sources.revision(), peers.collect());
    let cache = sources.books.get_or_derive(|_| Brief::default());
    let mut cached = cache.lock().await;
    if let Some((_, all)) = cached.as_ref().filter(|(known, _)| *known == basis) {
        return Ok(Arc::clone(all));
    }

    let mut entries = sources.join().listed();
    entries.retain(|entry| {
        !entry.is_connected() && (!entry.keys.is_empty() || !entry.typed.is_empty())
    });
    let all = entries
        .iter()
        .map(|entry| company_json(entry, &[], Match::default()));
    Ok(Arc::clone(
        &cached
            .insert((
                basis,
                all.sorted_by_cached_key(CompanyJson::sort_key).collect(),
            ))
            .1,
    ))
}

/// The companies that have a thing, and then those that may have it. Their `holds` name that thing
/// alone.
pub async fn having(api: &Api, what: &str) -> Reply<Vec<CompanyJson>> {
    // Most are shops that hold nothing, and need no description.
    let mut entries = Register::read(api).await?.listed();
    entries.retain(|entry| !entry.peers.is_empty() || !holds(entry, &[]).is_empty());
    let mut companies = described(api, &entries).await?;
    companies.iter_mut().for_each(|company| {
        company
            .holds
            .retain(|hold| data_categories::matches_query(&hold.what, what))
    });
    companies.retain(|company| !company.holds.is_empty());
    companies.sort_by_cached_key(|company| !company.holds.iter().any(|hold| hold.sure));
    Ok(companies)
}

/// The company's id for each request that went by letter.
async fn letter_addressees(api: &Api) -> Reply<impl Iterator<Item = String> + use<>> {
    Ok(StoredRecord::all(api, "request")
        .await?
        .into_iter()
        .map(|letter| letter.addressee()))
}

/// How many requests went by letter to each id, and over Allod to each petname.
async fn requests(api: &Api) -> Reply<HashMap<String, usize>> {
    let by_letter = letter_addressees(api).await?;
    let over_allod = api
        .list_all(|page| rights::ListRequests {
            ours: Some(true),
            page,
        })
        .await?;
    Ok(over_allod
        .into_iter()
        .map(|request| request.peer)
        .chain(by_letter)
        .counts())
}

/// Describes these entries, those with a contract first and shops last.
pub async fn described(api: &Api, entries: &[Entry]) -> Reply<Vec<CompanyJson>> {
    let loans = match entries.iter().flat_map(|entry| &entry.peers).collect_vec()[..] {
        [] => Vec::new(),
        [peer] => load_given_grants(api, Some(peer.peer.clone())).await?,
        _ => peer_cache::loans(api, &*books(api).await?).await?,
    };
    let by_peer = loans.iter().into_group_map_by(|loan| &loan.peer);
    let requests = requests(api).await?;
    let directory = super::directory_files::load(api).await?;
    let country = load_sender(api).await?.country;

    let describe = |(entry, found): (&Entry, _)| {
        let loans = entry
            .peers
            .iter()
            .filter_map(|peer| by_peer.get(&peer.peer))
            .flatten();
        let company = company_json(entry, &loans.copied().collect_vec(), found);
        let requests: usize = company
            .ids
            .iter()
            .chain(&company.peers)
            .filter_map(|name| requests.get(name))
            .sum();
        CompanyJson {
            requests: requests as u64,
            ..company
        }
    };

    let companies = entries
        .iter()
        .zip(directory.matches(entries, &country))
        .map(describe);
    Ok(companies
        .sorted_by_cached_key(CompanyJson::sort_key)
        .collect())
}

pub fn company_json(entry: &Entry, loans: &[&GrantView], found: Match<'_>) -> CompanyJson {
    let Entry {
        peers,
        typed,
        senders,
        paid,
        ..
    } = entry;
    let of_mail = senders
        .iter()
        .flat_map(|sender| [&sender.first, &sender.last]);
    let of_payments = paid.iter().flat_map(|paid| [&paid.first, &paid.last]);
    let mut times = of_mail
        .chain(of_payments)
        .filter(|time| !time.is_empty())
        .cloned()
        .collect_vec();

    times.extend(
        peers
            .iter()
            .flat_map(|peer| [Some(peer.since), peer.last_seen])
            .flatten()
            .map(format_sortable),
    );
    if times.is_empty() {
        times.extend(typed.iter().filter_map(|typed| typed.text("added")));
    }

    let ways = [
        (KnownBy::Mail, !senders.is_empty()),
        (KnownBy::Bank, paid.is_some()),
        (KnownBy::Typed, !typed.is_empty()),
        (KnownBy::Peer, !peers.is_empty()),
    ];
    let newest = loans
        .iter()
        .filter(|loan| loan.state == GrantState::Active)
        .max_by_key(|loan| loan.from);
    let holds = holds(entry, loans);

    CompanyJson {
        shop: holds.is_empty()
            && peers.is_empty()
            && paid.as_ref().is_some_and(PaidJson::is_at_a_till),
        ids: entry.ids().collect(),
        peers: peers.iter().map(|peer| peer.peer.clone()).collect(),
        merged: entry.parts().to_vec(),
        namesakes: entry.namesakes.clone(),
        who: recipient(entry, found),
        known_by: ways
            .iter()
            .filter(|way| way.1)
            .map(|way| way.0.into())
            .collect(),
        first: times.iter().min().cloned(),
        last: times.into_iter().max(),
        holds,
        requests: 0,
        agreement: newest.map(|loan| loan.agreement.clone()),
        mail: senders.clone(),
        bank: paid.clone(),
        guess: entry.guess.clone(),
        unlisted: !entry.is_listed,
        corrections: entry
            .corrections
            .iter()
            .map(|one| paid_in(one, &entry.guess.currencies))
            .collect(),
        new: None,
    }
}

/// Works out what a company holds. A mail proves the email address, and a direct debit or a salary
/// proves the bank account. All else is a guess unless it is lent or the person noted it.
fn holds(entry: &Entry, loans: &[&GrantView]) -> Vec<HoldJson> {
    let mut found = Vec::new();
    let mut add = |what: &str, since: &str, sure, by: KnownBy| {
        let since = non_empty(since);
        found.push(HoldJson {
            what: what.to_owned(),
            since,
            sure,
            lent: sure && by == KnownBy::Peer,
            by: by.into(),
        });
    };

    for loan in loans {
        let runs = matches!(loan.state, GrantState::Active | GrantState::Suspended);
        let since = format_sortable(loan.from);
        // A company may remember what was taken back.
        for selector in loan.selectors.iter().chain(&loan.revoked_selectors) {
            add(
                &selector.to_string(),
                &since,
                runs && !loan.revoked_selectors.contains(selector),
                KnownBy::Peer,
            );
        }
    }

    for sender in &entry.senders {
        add("email", &sender.first, sender.proven, KnownBy::Mail);
        if sender.ads < sender.mails {
            add("address", &sender.first, false, KnownBy::Mail);
        }
    }

    if let Some(paid) = entry.paid.as_ref().filter(|paid| !paid.is_at_a_till()) {
        if paid.may_show_account() {
            add(
                "bank_account",
                paid.account_since.as_ref().unwrap_or(&paid.first),
                paid.account_since.is_some(),
                KnownBy::Bank,
            );
        }
        add("address", &paid.first, false, KnownBy::Bank);
    }

    let mut denied = Vec::new();
    for (what, since) in entry.notes() {
        match since {
            Some(since) => add(&what, &since, true, KnownBy::Typed),
            None => denied.push(what),
        }
    }

    found.retain(|hold| {
        hold.sure
            || !denied
                .iter()
                .any(|what| data_categories::matches_query(&hold.what, what))
    });
    found
        .into_iter()
        .sorted_by_cached_key(|hold| !hold.sure)
        .unique_by(|hold| hold.what.clone())
        .collect()
}
