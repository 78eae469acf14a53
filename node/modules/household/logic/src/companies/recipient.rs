//! The recipient of letters to a company, as the person confirmed it or else as Allod guesses it.

use allod_api::{SenderClaimJson, Who};
use itertools::Itertools;

use super::{directory::DirectoryMatch, register::CompanyEntry};
use crate::non_empty;

/// Works out where letters to a company go. `matched` is its match in the public list.
pub fn resolve_recipient(entry: &CompanyEntry, matched: DirectoryMatch<'_>) -> Who {
    let mut who = typed_recipient(entry);
    // A guess is never mixed with what the person typed.
    if !who.is_reachable() {
        guess_addresses(&mut who, entry, matched);
    }
    who.guessed = who.is_reachable() && entry.address_record().is_none();

    // The legal name is used only if the letter goes to the listed company.
    if let Some(listed) = matched.listed {
        let has_listed_email = who.email.is_some() && who.email == listed.email;
        let has_listed_address = who.address.is_some() && who.address == listed.address;
        if who.guessed || has_listed_email || has_listed_address {
            who.legal_name = Some(listed.company.clone());
        }
    }
    who
}

/// The recipient with only those details that the person typed.
fn typed_recipient(entry: &CompanyEntry) -> Who {
    let address_field = |name| entry.address_record().and_then(|record| record.text(name));
    // These may be in any of its records, and the one that is written to takes precedence.
    let preferred = entry.address_record().or(entry.notes_record());
    let contract_field = |name| {
        let mut records = preferred.into_iter().chain(&entry.typed_records);
        records.find_map(|record| record.text(name))
    };

    Who {
        company: entry.name.clone(),
        id: entry.id(),
        handle: entry.handle(),
        peer: entry.recipient_peer().map(|peer| peer.peer.clone()),
        relationship: entry.recipient_peer().map(|peer| peer.id.to_full_string()),
        email: address_field("email"),
        address: address_field("address"),
        web: address_field("web"),
        contract_email: contract_field("contract_email"),
        contract_address: contract_field("contract_address"),
        number: contract_field("number"),
        ..Who::default()
    }
}

/// Fills in the addresses from the public list, or else from the company's mail. If several senders
/// claim its name, they are only listed, and the person must choose.
fn guess_addresses(who: &mut Who, entry: &CompanyEntry, matched: DirectoryMatch<'_>) {
    if entry.senders.len() > 1 {
        // The order must not depend on who sends most.
        let senders = entry.senders.iter().sorted_by_key(|sender| &sender.sender);
        who.claims = senders
            .map(|sender| SenderClaimJson {
                sender: sender.sender.clone(),
                email: non_empty(&sender.reply),
            })
            .collect();
    } else if let Some(listed) = matched.listed {
        who.email.clone_from(&listed.email);
        who.address.clone_from(&listed.address);
        who.web.clone_from(&listed.web);
    } else {
        who.email = entry
            .senders
            .first()
            .and_then(|sender| non_empty(&sender.reply));
        who.needs_country = matched.needs_country;
    }
}
