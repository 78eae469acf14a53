//! The recipient of letters to a company, as the person confirmed it or else as Allod guesses it.

use allod_api::{SenderClaimJson, Who};
use itertools::Itertools;

use super::{directory::Match, register::Entry};
use crate::non_empty;

pub fn recipient(entry: &Entry, found: Match<'_>) -> Who {
    let typed = |name| entry.addressed().and_then(|typed| typed.text(name));
    let written_to = entry.addressed().or(entry.noted());
    let noted = |name| {
        written_to
            .into_iter()
            .chain(&entry.typed)
            .find_map(|typed| typed.text(name))
    };
    let mut who = Who {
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
        ..Who::default()
    };

    match (entry.senders.as_slice(), found.listed.cloned()) {
        // A guess is never mixed with what the person typed.
        _ if who.is_reachable() => {}
        ([_, _, ..], _) => {
            // The order must not depend on who sends most.
            let claims = entry.senders.iter().sorted_by_key(|one| &one.sender);
            who.claims = claims
                .map(|one| SenderClaimJson {
                    sender: one.sender.clone(),
                    email: non_empty(&one.reply),
                })
                .collect();
        }
        (_, Some(listed)) => {
            (who.email, who.address, who.web) = (listed.email, listed.address, listed.web)
        }
        (senders, None) => {
            who.email = senders.first().and_then(|only| non_empty(&only.reply));
            who.needs_country = found.needs_country;
        }
    }
    who.guessed = who.is_reachable() && entry.addressed().is_none();
    let is_same = |ours: &Option<String>, listed: &Option<String>| ours.is_some() && ours == listed;
    let is_meant = who.guessed
        || found.listed.is_some_and(|one| {
            is_same(&who.email, &one.email) || is_same(&who.address, &one.address)
        });
    who.legal_name = if is_meant {
        found.listed.map(|listed| listed.company.clone())
    } else {
        None
    };
    who
}
