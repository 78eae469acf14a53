//! What other nouns ask of the register: which company a name stands for, where its letters go, and who has a thing.

use std::collections::HashMap;

use allod_protocol::{
    command::{Answer, Command, GrantState, GrantView, Page},
    rights,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    directory::{Directory, ListedJson},
    register::{Entry, PaidJson, Register, Stored},
    things,
};
use crate::{
    api::Api,
    daemon::limits::PAGE_MAX,
    failure::Failure,
    import::mail::{Sender, key},
    nouns::peers::routes::loans,
    time_text::known_time,
};

/// A company, and how to reach it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Who {
    pub company: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// Its name in the public list.
    pub legal_name: Option<String>,
    pub email: Option<String>,
    /// A postal address, which may have several lines.
    pub address: Option<String>,
    pub web: Option<String>,
    /// Whether these come from the public list or from its mail, and the person has not confirmed them.
    pub guessed: bool,
}

/// A company of the register.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CompanyJson {
    #[serde(flatten)]
    pub who: Who,
    /// Any of `mail`, `bank`, `typed` and `peer`.
    pub known_by: Vec<String>,
    pub first: Option<String>,
    pub last: Option<String>,
    pub holds: Vec<HoldJson>,
    /// How many requests the person made to it.
    pub requests: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub agreement: Option<String>,
    pub mail: Vec<Sender>,
    pub bank: Option<PaidJson>,
    /// In the answer of `discover`: no earlier one has listed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub new: Option<bool>,
}

/// Something that a company has, or may have.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct HoldJson {
    /// One of `name email phone address birthday bank_account`, a selector, or the person's own words.
    pub what: String,
    pub since: Option<String>,
    pub sure: bool,
    pub lent: bool,
    /// `mail`, `bank`, `typed` or `peer`.
    pub by: String,
}

/// The company of the register, or the peer, that `who` names.
pub async fn resolve(api: &Api, who: &str) -> Result<Who, Failure> {
    Ok(one(api, who).await?.who)
}

/// As [`resolve`], with all that is known about it.
pub async fn one(api: &Api, who: &str) -> Result<CompanyJson, Failure> {
    Ok(described(api, &[entry(api, who).await?]).await?.remove(0))
}

pub(super) async fn entry(api: &Api, who: &str) -> Result<Entry, Failure> {
    let Ok(Answer::Peer(peer)) = api.ask(Command::Peer { name: who.to_owned() }).await else {
        return Register::read(api).await?.take(who);
    };
    let mut entry = Register::unless_empty(api).await?.take(&peer.peer).unwrap_or_else(|_| Entry::named(&peer.peer));
    entry.peer = Some(*peer);
    Ok(entry)
}

/// All companies, by name.
pub async fn all(api: &Api) -> Result<Vec<CompanyJson>, Failure> {
    described(api, &Register::read(api).await?.entries).await
}

/// The companies that have a thing, and then those that may have it. Their `holds` name that thing alone.
pub async fn having(api: &Api, what: &str) -> Result<Vec<CompanyJson>, Failure> {
    let mut companies = all(api).await?;
    companies.iter_mut().for_each(|company| company.holds.retain(|hold| things::answers(&hold.what, what)));
    companies.retain(|company| !company.holds.is_empty());
    companies.sort_by_key(|company| !company.holds.iter().any(|hold| hold.sure));
    Ok(companies)
}

/// How many requests went to each name, by letter or over Allod.
async fn requests(api: &Api) -> Result<HashMap<String, u64>, Failure> {
    let (mut counts, mut after) = (HashMap::new(), None);
    let mut count = |name: &str| *counts.entry(key(name)).or_default() += 1;
    Stored::all(api, "request").await?.iter().filter_map(|letter| letter.text("who")).for_each(|who| count(&who));
    loop {
        let (listing, _) = api.run(rights::List { ours: Some(true), page: Page { limit: PAGE_MAX, after } }).await?;
        listing.items.iter().for_each(|request| count(&request.peer));
        after = listing.next;
        if after.is_none() {
            return Ok(counts);
        }
    }
}

pub(super) async fn described(api: &Api, entries: &[Entry]) -> Result<Vec<CompanyJson>, Failure> {
    let loans = match entries {
        [Entry { peer: None, .. }] => Vec::new(),
        [Entry { peer: Some(peer), .. }] => loans(api, Some(peer.peer.clone())).await?,
        _ => loans(api, None).await?,
    };
    let mut by_peer: HashMap<&str, Vec<&GrantView>> = HashMap::new();
    loans.iter().for_each(|loan| by_peer.entry(&loan.peer).or_default().push(loan));
    let (requests, directory) = (requests(api).await?, Directory::load(api).await?);
    let describe = |(entry, listed): (&Entry, _)| {
        let loans = entry.peer.as_ref().and_then(|peer| by_peer.get(peer.peer.as_str()));
        let requests = entry.keys.iter().filter_map(|key| requests.get(key)).sum();
        CompanyJson { requests, ..CompanyJson::of(entry, loans.map_or(&[], Vec::as_slice), listed) }
    };
    let mut companies: Vec<_> = entries.iter().zip(directory.matches(entries)).map(describe).collect();
    companies.sort_by_cached_key(|company| key(&company.who.company));
    Ok(companies)
}

impl Who {
    fn of(entry: &Entry, listed: Option<&ListedJson>) -> Self {
        let typed = |name| entry.typed.as_ref().and_then(|typed| typed.text(name));
        let mut who = Self {
            company: entry.name.clone(),
            peer: entry.peer.as_ref().map(|peer| peer.peer.clone()),
            legal_name: None,
            email: typed("email"),
            address: typed("address"),
            web: typed("web"),
            guessed: false,
        };
        // A guess is never mixed with what the person typed.
        if !who.is_reachable() {
            match listed.cloned() {
                Some(listed) => (who.email, who.address, who.web) = (listed.email, listed.address, listed.web),
                None => who.email = entry.senders.first().map(|best| best.reply.clone()).filter(|to| !to.is_empty()),
            }
            who.guessed = who.is_reachable();
        }
        let is_meant = |listed: &&ListedJson| who.guessed || who.email.is_some() && who.email == listed.email;
        who.legal_name = listed.filter(is_meant).map(|listed| listed.company.clone());
        who
    }

    /// Whether any way to send it a letter is known.
    pub fn is_reachable(&self) -> bool {
        self.email.is_some() || self.address.is_some() || self.web.is_some()
    }
}

impl CompanyJson {
    pub(super) fn of(entry: &Entry, loans: &[&GrantView], listed: Option<&ListedJson>) -> Self {
        let Entry { peer, typed, senders, paid, .. } = entry;
        let mut times: Vec<String> = senders.iter().flat_map(|sender| [&sender.first, &sender.last]).cloned().collect();
        times.extend(paid.iter().flat_map(|paid| [&paid.first, &paid.last]).cloned());
        times.extend(peer.iter().flat_map(|peer| [Some(peer.since), peer.last_seen]).flatten().map(known_time));
        times.retain(|time| !time.is_empty());
        if times.is_empty() {
            times.extend(typed.as_ref().and_then(|typed| typed.text("added")));
        }
        let ways = [
            ("mail", !senders.is_empty()),
            ("bank", paid.is_some()),
            ("typed", typed.is_some()),
            ("peer", peer.is_some()),
        ];
        let newest = loans.iter().filter(|loan| loan.state == GrantState::Active).max_by_key(|loan| loan.from);
        Self {
            who: Who::of(entry, listed),
            known_by: ways.iter().filter(|way| way.1).map(|way| way.0.to_owned()).collect(),
            first: times.iter().min().cloned(),
            last: times.into_iter().max(),
            holds: holds(entry, loans),
            requests: 0,
            agreement: newest.map(|loan| loan.agreement.clone()),
            mail: senders.clone(),
            bank: paid.clone(),
            new: None,
        }
    }

    pub fn mails(&self) -> u64 {
        self.mail.iter().map(|sender| u64::from(sender.mails)).sum()
    }
}

/// A mail proves the mail address and a payment the bank account. All else is a guess unless it is lent or the person says so.
fn holds(entry: &Entry, loans: &[&GrantView]) -> Vec<HoldJson> {
    let mut found = Vec::new();
    let mut add = |what: &str, since: &str, sure, by: &str| {
        let since = (!since.is_empty()).then(|| since.to_owned());
        found.push(HoldJson { what: what.to_owned(), since, sure, lent: sure && by == "peer", by: by.to_owned() });
    };
    for loan in loans {
        let (runs, since) = (matches!(loan.state, GrantState::Active | GrantState::Suspended), known_time(loan.from));
        // A company may remember what was taken back.
        for selector in loan.selectors.iter().chain(&loan.taken_back) {
            add(&selector.to_string(), &since, runs && !loan.taken_back.contains(selector), "peer");
        }
    }
    for sender in &entry.senders {
        add("email", &sender.first, sender.proven, "mail");
        if sender.ads < sender.mails {
            add("address", &sender.first, false, "mail");
        }
    }
    if let Some(paid) = &entry.paid {
        add("bank_account", &paid.first, true, "bank");
        add("address", &paid.first, false, "bank");
    }
    let mut denied = Vec::new();
    for (what, since) in entry.typed.iter().flat_map(Stored::notes) {
        match since {
            Some(since) => add(&what, &since, true, "typed"),
            None => denied.push(what),
        }
    }
    found.retain(|hold| hold.sure || !denied.iter().any(|what| things::answers(&hold.what, what)));
    found.sort_by_key(|hold| !hold.sure);
    let mut seen = std::collections::HashSet::new();
    found.retain(|hold| seen.insert(hold.what.clone()));
    found
}
