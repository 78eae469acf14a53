//! The recipient of letters to a company, as the person confirmed it or else as Allod guesses it.

use allod_formats::import::mail::key;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    directory::Match,
    register::{Entry, ID_PREFIX},
};

/// A mailbox whose name contains one of these handles privacy requests, and cannot end a contract.
const PRIVACY_MAILBOXES: [&str; 10] =
    ["privacy", "dpo", "dpd", "rgpd", "gdpr", "cnil", "datenschutz", "dataprotection", "donnees", "vieprivee"];

/// A company, and how to reach it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Who {
    pub company: String,
    /// It names this company alone: `company/…`, or the `c-` id of a peer that was merged with nothing.
    #[serde(default)]
    pub id: String,
    /// What to type as WHO: its name, or its id where the name fits another company too.
    #[serde(default, rename = "who")]
    pub handle: String,
    /// The peer that gets its requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// The `c-` id of that peer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relationship: Option<String>,
    /// Its name in the public list.
    pub legal_name: Option<String>,
    pub email: Option<String>,
    /// A postal address, which may have several lines.
    pub address: Option<String>,
    pub web: Option<String>,
    /// Where notices about a contract go, if the person said so. The addresses above are for questions about data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract_email: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract_address: Option<String>,
    /// The person's customer or contract number there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// Whether `email`, `address` and `web` come from the public list or from its mail, and are not confirmed.
    pub guessed: bool,
    /// Where several domains write under its name, none is guessed, and all are here.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub claims: Vec<ClaimJson>,
    /// The public list has an address for some countries, and `contact/me/country` is empty.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_country: bool,
}

/// One of several domains that write under a company's name.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ClaimJson {
    pub sender: String,
    /// The address that seems to take replies.
    pub email: Option<String>,
}

impl Who {
    pub(super) fn of(entry: &Entry, found: Match<'_>) -> Self {
        let typed = |name| entry.addressed().and_then(|typed| typed.text(name));
        let written_to = entry.addressed().or(entry.noted());
        let noted = |name| written_to.into_iter().chain(&entry.typed).find_map(|typed| typed.text(name));
        let mut who = Self {
            company: entry.name.clone(),
            id: entry.id(),
            handle: entry.handle(),
            peer: entry.peer().map(|peer| peer.peer.clone()),
            relationship: entry.peer().map(|peer| peer.id.long()),
            email: typed("email"),
            address: typed("address"),
            web: typed("web"),
            contract_email: noted("contract_email"),
            contract_address: noted("contract_address"),
            number: noted("number"),
            ..Self::default()
        };
        let reply = |reply: &String| Some(reply.clone()).filter(|reply| !reply.is_empty());
        match (entry.senders.as_slice(), found.listed.cloned()) {
            // A guess is never mixed with what the person typed.
            _ if who.is_reachable() => {}
            ([_, _, ..], _) => {
                let claims = entry.senders.iter();
                who.claims =
                    claims.map(|one| ClaimJson { sender: one.sender.clone(), email: reply(&one.reply) }).collect();
                // The order must not depend on who sends most.
                who.claims.sort_by(|one, other| one.sender.cmp(&other.sender));
            }
            (_, Some(listed)) => (who.email, who.address, who.web) = (listed.email, listed.address, listed.web),
            (senders, None) => {
                who.email = senders.first().and_then(|only| reply(&only.reply));
                who.needs_country = found.needs_country;
            }
        }
        who.guessed = who.is_reachable() && entry.addressed().is_none();
        let is_same = |ours: &Option<String>, listed: &Option<String>| ours.is_some() && ours == listed;
        let is_meant = who.guessed
            || found.listed.is_some_and(|one| is_same(&who.email, &one.email) || is_same(&who.address, &one.address));
        who.legal_name = found.listed.filter(|_| is_meant).map(|listed| listed.company.clone());
        who
    }

    /// Returns it with the addresses for a contract. Without those, the others serve unless they are for privacy
    /// requests, as all of the public list are. That holds even if the person confirmed them, which was for data.
    #[must_use]
    pub fn for_a_contract(mut self) -> Self {
        if self.contract_email.is_some() || self.contract_address.is_some() {
            let (email, address) = (self.contract_email.clone(), self.contract_address.clone());
            self = Self { legal_name: None, email, address, web: None, guessed: false, claims: Vec::new(), ..self };
        } else if self.legal_name.is_some() {
            self = Self { legal_name: None, email: None, address: None, web: None, guessed: false, ..self };
        } else if self.email.take_if(|email| is_privacy_mailbox(email)).is_some() {
            self.guessed = false;
        }
        for claim in &mut self.claims {
            claim.email.take_if(|email| is_privacy_mailbox(email));
        }
        Self { needs_country: false, ..self }
    }

    /// Whether any way to send it a letter is known or guessed.
    pub fn is_reachable(&self) -> bool {
        self.email.is_some() || self.address.is_some() || self.web.is_some()
    }

    /// Whether the person said where its letters go.
    pub fn is_confirmed(&self) -> bool {
        self.is_reachable() && !self.guessed
    }

    /// Returns the argument for `companies add`, which accepts a peer only by its id.
    pub fn letter_handle(&self) -> &str {
        if self.id.starts_with(ID_PREFIX) { &self.handle } else { &self.id }
    }

    /// Lists the senders that use its name, separated by commas.
    pub fn claimed_by(&self) -> String {
        let each = self.claims.iter().map(|claim| claim.email.as_deref().unwrap_or(&claim.sender));
        each.collect::<Vec<_>>().join(", ")
    }
}

pub fn is_privacy_mailbox(email: &str) -> bool {
    let name = key(email.split('@').next().unwrap_or_default());
    PRIVACY_MAILBOXES.iter().any(|word| name.contains(word))
}
