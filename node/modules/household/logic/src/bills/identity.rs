//! Finds the sender of each document, its company, and the known company whose name it uses.
//!
//! Only the person's answer makes a sender a known company. A printed or chosen name gives a
//! *claim*, which suggests the question and finds the payments that may be the bill's.

use std::{collections::HashMap, sync::Arc};

use allod_api::{ID_PREFIX, Means, SenderKind, is_shared_sender};
use allod_bills::document::{
    Confirmations, Document, DocumentOrigin, KnownCompany,
    sender::{SenderAnswer, words_of},
};
use allod_finance::payee::brands;
use allod_text::{
    look_alike::{spelling_key, to_latin, without_number},
    sender_names::{first_label, is_filler, is_mailing_service, name_key, short_name_key},
};
use itertools::Itertools;
use jiff::Timestamp;
use rust_decimal::Decimal;

use crate::companies::{
    register::{CompanyEntry, Register},
    sender_answers::SenderAnswers,
};

/// The fewest characters of a company's name that count as a part of a longer name.
const PART_MIN: usize = 3;
/// The fewest letters of a private address that count as a name. Many people share a shorter one.
const MAILBOX_MIN: usize = 8;
/// Many prices end with these cents, so two bills may have such an amount by chance.
const COMMON_CENTS: [i64; 5] = [0, 50, 90, 95, 99];

/// A document's company, or else its printed seller.
fn given_name(document: &Document) -> &str {
    if document.company.is_empty() {
        &document.author
    } else {
        &document.company
    }
}

fn file_under(document: &mut Document, entry: &CompanyEntry) {
    document.company.clone_from(&entry.name);
    document.company_id = entry.id();
    document.is_company_listed = entry.is_listed;
}

fn known_company(entry: &CompanyEntry) -> KnownCompany {
    KnownCompany {
        id: entry.id(),
        name: entry.name.clone(),
        domain: entry.listed_domain().map(str::to_owned),
    }
}

/// The key under which the person accepts a sender or its accounts, without saying who it is.
pub fn accepted_key(sender_key: &str) -> String {
    format!("accepted {sender_key}")
}

/// Gives each document its `Identity`, and the name and the id of its company.
pub fn identify(
    documents: &mut [Document],
    register: &Register,
    answers: &SenderAnswers,
    confirmations: &Confirmations,
) {
    mark_shops_with_one_name(documents, answers);

    let mut known = KnownNames {
        register,
        confirmed_names: HashMap::new(),
        confirmed_mailboxes: HashMap::new(),
        confirmed_amounts: HashMap::new(),
        debiting: find_debiting(register),
    };
    let mut unanswered = Vec::new();
    for document in documents {
        if matches!(document.origin, DocumentOrigin::Shop(_)) {
            document.identity.petname = document.company.clone();
        }
        file_by_sender_or_name(document, register);
        if document.origin == DocumentOrigin::Typed {
            continue;
        }

        let own_answer = answers.find(&document.document_key());
        let answer = own_answer.or_else(|| answers.find(&document.sender_key()));
        if let Some(answer) = answer {
            apply_answer(document, answer, register);
            document.identity.is_vouched_for = document
                .vouching_key()
                .is_some_and(|key| answers.find(&key).is_some());
            known.add(document);
        } else {
            unanswered.push(document);
        }
    }

    // A kept address is known to all that wrote after it, so keeping a forger confirms nothing.
    let (kept, others): (Vec<_>, Vec<_>) = unanswered.into_iter().partition(|document| {
        document.sender_kind() == SenderKind::Mail
            && confirmations.is_confirmed(&accepted_key(&document.sender_key()))
    });
    let first_uses = find_first_uses(&others);
    let by_sender = kept
        .into_iter()
        .into_group_map_by(|document| document.sender_key());
    let by_arrival = by_sender
        .into_iter()
        .sorted_by_cached_key(|(key, documents)| {
            let first = documents
                .iter()
                .filter_map(|document| document.received)
                .min();
            (first, key.clone())
        });
    for (_, mut documents) in by_arrival {
        let first = documents
            .iter()
            .filter_map(|document| document.received)
            .min();
        for document in &mut documents {
            known.mark_claim(document);
            let is_contested = name_keys(document)
                .iter()
                .filter_map(|key| first_uses.get(key))
                .any(|used| Some(*used) < first);
            document.identity.is_name_contested = is_contested;
        }
        for document in documents {
            if document.identity.claim.is_none() && !document.identity.is_name_contested {
                known.add(document);
            }
        }
    }

    for document in others {
        known.mark_claim(document);
    }
}

/// The companies that have made a direct debit, by the first word of their names.
fn find_debiting(register: &Register) -> HashMap<String, Vec<&CompanyEntry>> {
    let debiting = register.listed().into_iter().filter(|entry| {
        let paid = entry.paid.as_ref();
        paid.is_some_and(|paid| paid.means.contains(&Means::DirectDebit))
    });
    debiting
        .filter_map(|entry| Some((telling_words(&entry.name).into_iter().next()?, entry)))
        .into_group_map()
}

/// Marks the documents of connected companies whose names look the same. All of them are asked
/// about, since the forger may have been first.
fn mark_shops_with_one_name(documents: &mut [Document], answers: &SenderAnswers) {
    let from_shops = documents
        .iter_mut()
        .filter(|document| document.sender_kind() == SenderKind::Connected)
        .filter(|document| {
            let answer = answers.find(&document.sender_key());
            answer.is_none_or(|answer| !answer.is_scam)
        });
    let by_name = from_shops.into_group_map_by(|document| {
        spelling_key(&short_name_key(without_number(&document.company)))
    });

    for documents in by_name.into_values() {
        let is_shared = !documents
            .iter()
            .map(|document| &document.origin)
            .all_equal();
        for document in documents {
            document.identity.is_name_contested = is_shared;
        }
    }
}

/// The keys of the company's name and of the printed seller on a document, as they look.
fn name_keys(document: &Document) -> Vec<String> {
    [&document.company, &document.author]
        .into_iter()
        .map(|name| spelling_key(&short_name_key(name)))
        .filter(|key| !key.is_empty())
        .collect()
}

/// When each name first came in a mail that the provider confirmed, by its key.
fn find_first_uses(documents: &[&mut Document]) -> HashMap<String, Timestamp> {
    let mut uses = Vec::new();
    for document in documents {
        if let Some(received) = document.received
            && document.confirmed_sender().is_some()
        {
            uses.extend(name_keys(document).into_iter().map(|key| (key, received)));
        }
    }
    uses.into_iter().into_grouping_map().min()
}

/// A key that is the same for private addresses which differ only in their provider, their
/// punctuation, a final number or signs that look alike.
fn mailbox_key(document: &Document) -> Option<String> {
    if document.sender_kind() != SenderKind::Mail {
        return None;
    }
    let (mailbox, _) = document.confirmed_sender()?.split_once('@')?;
    let key = spelling_key(mailbox.trim_end_matches(|letter: char| !letter.is_alphabetic()));
    (key.len() >= MAILBOX_MIN).then_some(key)
}

/// Files a document under the register's entry of its sender, or else under that of its name.
fn file_by_sender_or_name(document: &mut Document, register: &Register) {
    let name = given_name(document).to_owned();
    let sender = document.mail_sender();
    let own_entry = sender.and_then(|sender| register.find_by_sender(sender));
    let imitated = sender.and_then(|sender| register.find_imitated_by(sender));
    let peer_id = match &document.origin {
        DocumentOrigin::Shop(id) => Some(id.clone()),
        _ => None,
    };
    let merged_into = peer_id.as_deref().and_then(|id| register.find_by_peer(id));
    let merged_into = merged_into.filter(|entry| !entry.keys.is_empty());

    let by_sender = if document.is_company_typed {
        None
    } else {
        merged_into.or(imitated).or(own_entry)
    };
    if let Some(entry) = by_sender.or_else(|| find_by_name(register, &name)) {
        file_under(document, entry);
    } else if !name_key(&name).is_empty() {
        document.company_id = format!("{ID_PREFIX}{}", short_name_key(&name));
    }

    document.identity.is_joined_peer = merged_into.is_some();
    document.identity.own_id = peer_id
        .or(own_entry.map(CompanyEntry::id))
        .unwrap_or_else(|| document.company_id.clone());
}

/// A name's key has no punctuation, so a stranger's name is never taken for an id.
fn find_by_name<'r>(register: &'r Register, name: &str) -> Option<&'r CompanyEntry> {
    [name_key(name), short_name_key(name)]
        .iter()
        .filter(|key| !key.is_empty())
        .find_map(|key| register.find_payee(key))
}

fn apply_answer(document: &mut Document, answer: &Arc<SenderAnswer>, register: &Register) {
    document.identity.answer = Some(Arc::clone(answer));
    if answer.is_scam {
        document.company_id.clear();
        document.identity.own_id.clear();
        return;
    }

    let key = answer.company_keys.first();
    if let Some(entry) = key.and_then(|key| register.find_payee(key)) {
        document.identity.is_joined_peer = true;
        if !document.is_company_typed {
            file_under(document, entry);
        }
    }
}

/// The names under which the person knows a company.
struct KnownNames<'r> {
    register: &'r Register,
    /// The companies of confirmed senders, by how their names and those that they print look.
    confirmed_names: HashMap<String, KnownCompany>,
    /// Those that write from a private address, by its [`mailbox_key`].
    confirmed_mailboxes: HashMap<String, KnownCompany>,
    /// The companies of confirmed senders, by each [`telling_amount`] that they billed.
    confirmed_amounts: HashMap<Decimal, Vec<KnownCompany>>,
    /// What [`find_debiting`] found.
    debiting: HashMap<String, Vec<&'r CompanyEntry>>,
}

impl KnownNames<'_> {
    /// Adds the names and the address on a confirmed sender's document.
    fn add(&mut self, document: &Document) {
        if document.company_id.is_empty() {
            return;
        }

        let company = KnownCompany {
            id: document.company_id.clone(),
            name: given_name(document).to_owned(),
            domain: None,
        };
        let printed = document.printed_seller().unwrap_or_default();
        // A domain of several words is a name too. One of a single word may be a town.
        let label = document
            .mail_sender()
            .filter(|sender| !sender.contains('@') && !is_shared_sender(sender))
            .map(first_label)
            .filter(|label| label.contains('-'))
            .unwrap_or_default();
        for key in [document.company.as_str(), printed, label].map(short_name_key) {
            if !key.is_empty() {
                self.confirmed_names
                    .entry(spelling_key(&key))
                    .or_insert_with(|| company.clone());
            }
        }
        if let Some(amount) = telling_amount(document) {
            let companies = self.confirmed_amounts.entry(amount).or_default();
            companies.push(company.clone());
        }
        if let Some(key) = mailbox_key(document) {
            self.confirmed_mailboxes.entry(key).or_insert(company);
        }
    }

    /// Notes on an unanswered document which known company it would be taken for, if any.
    fn mark_claim(&self, document: &mut Document) {
        let by_mailbox = || {
            self.confirmed_mailboxes
                .get(&mailbox_key(document)?)
                .cloned()
        };
        let Some(claim) = self.find_claim(document).or_else(by_mailbox) else {
            return;
        };

        if document.identity.own_id == claim.id {
            document.identity.own_id.clear();
        }
        if !document.is_company_typed {
            document.company_id.clone_from(&claim.id);
        }
        document.identity.claim = Some(claim);
    }

    /// Finds the known company that a document would be taken for.
    fn find_claim(&self, document: &Document) -> Option<KnownCompany> {
        if document.identity.is_joined_peer {
            return None;
        }

        let filed = self.register.find_payee(&document.company_id);
        let filed = filed.filter(|entry| entry.is_known()).map(known_company);
        // A service writes under its own name for all of its users.
        let is_by_service = document.sender_kind() == SenderKind::Service;
        if filed.is_some() && (!is_by_service || document.is_company_typed) {
            return filed;
        }

        let unless_printed = if document.author.is_empty() {
            filed
        } else {
            None
        };

        let mut names = vec![document.author.as_str(), &document.display_name];
        if document
            .confirmed_sender()
            .is_none_or(|sender| !is_mailing_service(sender))
        {
            names.push(&document.company);
        }
        let whole = |name: &&str| {
            let name: String = name.chars().map(to_latin).collect();
            self.find(&name_key(&name))
                .or_else(|| self.find(&short_name_key(&name)))
        };
        names
            .iter()
            .find_map(whole)
            .or_else(|| {
                names
                    .iter()
                    .find_map(|name| self.find_leading(&words_of(name)))
            })
            .or_else(|| names.iter().find_map(|name| self.find_brand(name)))
            .or_else(|| names.iter().find_map(|name| self.find_rotated(name)))
            .or_else(|| names.iter().find_map(|name| self.find_debiting(name)))
            .or_else(|| self.find_in_address(document))
            .or_else(|| self.find_copied(document, &names))
            .or(unless_printed)
    }

    fn find(&self, key: &str) -> Option<KnownCompany> {
        if key.is_empty() {
            return None;
        }
        match self.register.find_known(key) {
            Some(entry) => Some(known_company(entry)),
            None => self.confirmed_names.get(&spelling_key(key)).cloned(),
        }
    }

    /// Finds the company with the longest name that these words begin with. A friend who was paid
    /// is no company, and has a first name in common with many.
    fn find_leading(&self, words: &[String]) -> Option<KnownCompany> {
        let is_company = |key: &String| {
            let entry = self.register.find_known(key);
            entry.is_some_and(|entry| entry.is_listed)
                || self.confirmed_names.contains_key(&spelling_key(key))
        };
        (1..=words.len())
            .rev()
            .map(|count| words[..count].concat())
            .filter(|key| key.len() >= PART_MIN && is_company(key))
            .find_map(|key| self.find(&key))
    }

    /// Finds a name whose last words come first, since a bank may put the family name first.
    fn find_rotated(&self, name: &str) -> Option<KnownCompany> {
        let words = words_of(name);
        (1..words.len()).find_map(|count| {
            let (first, last) = words.split_at(count);
            self.find(&[last, first].concat().concat())
        })
    }

    /// Finds a company that collects its money, by a longer or a shorter form of its name.
    fn find_debiting(&self, name: &str) -> Option<KnownCompany> {
        let mut entries = self.debiting.get(telling_words(name).first()?)?.iter();
        let entry = entries.find(|entry| is_form_of(name, &entry.name))?;
        Some(known_company(entry))
    }

    /// Finds a company by another spelling of its name in the list of brands.
    fn find_brand(&self, name: &str) -> Option<KnownCompany> {
        self.find(&name_key(brands::find(name, None)?.name))
    }

    /// Finds a company that billed the very same amount, and has a word in common with one of the
    /// `names`. Neither sign is enough alone, since the word may be a town.
    fn find_copied(&self, document: &Document, names: &[&str]) -> Option<KnownCompany> {
        let mut companies = self
            .confirmed_amounts
            .get(&telling_amount(document)?)?
            .iter();
        let words = names.iter().flat_map(|name| telling_words(name));
        let words = words.filter(|word| word.len() > PART_MIN).collect_vec();
        let has_word = |company: &&KnownCompany| {
            let own_words = telling_words(&company.name);
            own_words.iter().any(|word| words.contains(word))
        };
        companies.find(has_word).cloned()
    }

    /// Finds a company anywhere in the sender's host, as in `relation-client-edf.fr`. The provider
    /// of a private address and a service say nothing about who wrote.
    fn find_in_address(&self, document: &Document) -> Option<KnownCompany> {
        let sender = document.mail_sender()?;
        let host = match sender.split_once('@') {
            Some((mailbox, _)) => mailbox,
            None if is_shared_sender(sender) => return None,
            None if document.sender_host.is_empty() => first_label(sender),
            None => document.sender_host.rsplit_once('.')?.0,
        };
        let words = words_of(host);
        (0..words.len()).find_map(|start| self.find_leading(&words[start..]))
    }
}

/// Whether a printed name is a payee's, with words spelled out that the bank cut short, or with
/// some left out. One word in common is not enough, since it may be a town.
fn is_form_of(printed: &str, payee: &str) -> bool {
    let printed = telling_words(printed);
    let payee = telling_words(payee);
    if payee.len() < 2 || printed.first() != payee.first() {
        return false;
    }
    if printed.len() == 1 {
        return payee[1..].iter().all(|word| word.len() < PART_MIN);
    }

    // Of two words, the second is as likely to be whole, like the "Gas" that begins "Gaskets".
    let stands_for = |(long, short): (&String, &String)| {
        let may_be_cut = short.len() < PART_MIN || payee.len() > 2;
        long == short || may_be_cut && long.starts_with(short.as_str())
    };
    let mut pairs = printed.iter().zip(&payee);
    let spells_out = printed.len() >= payee.len() && pairs.all(stands_for);
    let mut remaining = payee.iter();
    let leaves_out = printed.iter().all(|word| remaining.contains(word));
    spells_out || leaves_out
}

/// What a document asks for, unless another company may ask for the same by chance.
fn telling_amount(document: &Document) -> Option<Decimal> {
    let is_common = |amount: &Decimal| {
        let cents = amount.fract();
        COMMON_CENTS.iter().any(|it| cents == Decimal::new(*it, 2))
    };
    document.owed().filter(|amount| !is_common(amount))
}

/// The words of a name without those like "Ltd" or "Billing", each as its [`spelling_key`].
fn telling_words(name: &str) -> Vec<String> {
    let words = words_of(name).into_iter().filter(|word| !is_filler(word));
    words.map(|word| spelling_key(&word)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payees_name_is_known_spelled_out_or_shortened_but_not_by_its_town() {
        for (printed, payee, expected) in [
            ("Midshire Building Society", "Midshire B S", true),
            ("Midshire Building Society Arrears", "Midshire B S", true),
            ("Midshire", "Midshire B S", true),
            ("Leeds Council Billing", "Leeds City Council", true),
            ("Midshire Roofing", "Midshire B S", false),
            ("Leeds City Plumbing", "Leeds City Council", false),
            ("Midshire Gaskets", "Midshire Gas", false),
            ("Leeds Ltd", "Leeds City Council", false),
            ("York Council", "Leeds City Council", false),
        ] {
            assert_eq!(is_form_of(printed, payee), expected, "{printed}");
        }
    }
}
