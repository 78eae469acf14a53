//! Suggests values from confirmed bills: a customer number, a recipient, and the yearly use.
//!
//! A bill prints what its author likes. So only the documents of a confirmed sender are read, each
//! value names its bill, and nothing is stored: a recipient counts once the person has seen it and
//! added it to the register.

use std::{cmp::Reverse, collections::HashSet};

use allod_api::{
    CompanyJson, Day, ShowSuggestions, SuggestionJson, SuggestionsJson, YEARLY_KWH_RANGE,
    is_shared_sender,
};
use allod_bills::document::{Document, DocumentOrigin, OTHER};
use allod_formats::import::{document::Details, mail::is_no_reply};
use allod_handlers::{
    index::with_index,
    records::sender::{LetterSender, load_sender},
    server::{Api, Reply, Routes},
};
use allod_text::{address::Line, sender_names::name_key};
use itertools::Itertools;
use rust_decimal::{Decimal, prelude::ToPrimitive};

use crate::{
    bills::{
        details::load_details,
        listing::{ListedDocument, load_listing},
    },
    companies::lookup,
};

/// How many of a company's documents are read. Nearly every bill repeats the number and the
/// address.
const COMPANY_DOCUMENTS_MAX: usize = 6;
/// How many documents are read for the yearly use, which may stand on one bill a year. A household
/// gets fewer in that time.
const USAGE_DOCUMENTS_MAX: usize = 300;

/// The route that suggests what a letter needs.
pub fn routes() -> Routes {
    routes!("companies", [show_suggestions])
}

async fn show_suggestions(api: Api, request: ShowSuggestions) -> Reply<SuggestionsJson> {
    let company = lookup::find_company(&api, &request.who).await?;
    ConfirmedBills::load(&api)
        .await?
        .suggest_for(&api, &company)
        .await
}

/// One document of a confirmed sender.
struct ConfirmedDocument {
    company_id: String,
    company: String,
    document: Document,
}

impl ConfirmedDocument {
    fn suggest(&self, value: String) -> SuggestionJson {
        SuggestionJson {
            value,
            not_a_bill: self.document.category == OTHER,
            document: self.document.id.clone(),
            company: self.company.clone(),
            date: self.document.day().map(Day::from),
        }
    }
}

/// The documents from which values may be suggested, newest first.
pub struct ConfirmedBills {
    documents: Vec<ConfirmedDocument>,
    person: LetterSender,
}

impl ConfirmedBills {
    /// Loads the documents of all confirmed senders, except those of suspect bills.
    pub async fn load(api: &Api) -> Reply<Self> {
        let listing = load_listing(api).await?;
        let mut documents = Vec::from_iter(listing.documents.iter().flat_map(confirmed_documents));
        documents.sort_by_key(|confirmed| Reverse(confirmed.document.day()));
        Ok(Self {
            documents,
            person: load_sender(api).await?,
        })
    }

    /// Suggests what a letter to this company needs.
    pub async fn suggest_for(&self, api: &Api, company: &CompanyJson) -> Reply<SuggestionsJson> {
        let mut documents: Vec<_> = self
            .documents
            .iter()
            .filter(|confirmed| company.ids.contains(&confirmed.company_id))
            .collect();
        // A yes to a peer's bills must not lead the company's letters to it.
        documents.retain(|confirmed| match &confirmed.document.origin {
            DocumentOrigin::Shop(peer) => company.ids.contains(peer),
            _ => true,
        });
        // Anybody can write a file, so what the company itself sent comes first.
        documents.sort_by_key(|confirmed| !confirmed.document.has_proven_sender());

        let mut found = SuggestionsJson::default();
        for confirmed in documents.into_iter().take(COMPANY_DOCUMENTS_MAX) {
            let Details {
                customer_number,
                author_address,
                author_email,
                ..
            } = load_details(api, &confirmed.document).await?;

            let sender = confirmed.document.mail_sender();
            let own_mail = company
                .mail
                .iter()
                .find(|mail| mail.proven && Some(mail.sender.as_str()) == sender);
            let email = author_email
                .into_iter()
                .chain(own_mail.map(|mail| mail.reply.clone()))
                .find(|email| is_recipient(email, sender, &self.person.email));
            let street = self.person.address.get(Line::Street);
            let address = author_address.filter(|address| !is_at_street(address, street));

            let suggest = |value: Option<String>| value.map(|value| confirmed.suggest(value));
            found.number = found.number.or(suggest(customer_number));
            found.email = found.email.or(suggest(email));
            found.address = found.address.or(suggest(address));
        }
        Ok(found)
    }

    /// The ids of the companies whose recent documents print the person's present street and
    /// postcode.
    pub async fn find_printing_address(&self, api: &Api) -> Reply<HashSet<String>> {
        let lines = [Line::Street, Line::Postcode].map(|line| self.person.address.get(line));
        let wanted = lines.map(address_key);
        if wanted[0].is_empty() {
            return Ok(HashSet::new());
        }

        let by_company = self.documents.iter().map(|confirmed| {
            let record = confirmed.document.record_path();
            (confirmed.company_id.clone(), record)
        });
        let mut by_company = by_company.into_group_map();
        with_index(api, move |index| {
            let prints_address = |record: &String| {
                let text = address_key(&index.field_text(record, "text").unwrap_or_default());
                wanted.iter().all(|line| text.contains(line))
            };
            by_company.retain(|_, records| {
                records
                    .iter()
                    .take(COMPANY_DOCUMENTS_MAX)
                    .any(prints_address)
            });
            by_company.into_keys().collect()
        })
        .await
    }

    /// Suggests the electricity that the person uses in a year, in whole kWh.
    pub async fn suggest_yearly_kwh(&self, api: &Api) -> Reply<Option<(u32, SuggestionJson)>> {
        for confirmed in self.documents.iter().take(USAGE_DOCUMENTS_MAX) {
            let printed = load_details(api, &confirmed.document).await?.yearly_kwh;
            let kwh = printed
                .and_then(|kwh| kwh.to_string().parse::<Decimal>().ok())
                .and_then(|kwh| kwh.round().to_u32())
                .filter(|kwh| YEARLY_KWH_RANGE.contains(kwh));
            if let Some(kwh) = kwh {
                return Ok(Some((kwh, confirmed.suggest(kwh.to_string()))));
            }
        }
        Ok(None)
    }
}

fn confirmed_documents(listed: &ListedDocument) -> Vec<ConfirmedDocument> {
    let Some(company_id) = listed.confirmed_company() else {
        return Vec::new();
    };

    let confirm = |document: &Document| ConfirmedDocument {
        company_id: company_id.to_owned(),
        company: listed.json.name().to_owned(),
        document: document.clone(),
    };
    listed.confirmed_documents().map(confirm).collect()
}

/// Whether a letter could go to an email address that a document gives. A bill also prints
/// addresses of the customer and of a mediator, so one that came by mail counts only with an
/// address of its own `sender`, which is a domain or a whole address.
fn is_recipient(email: &str, sender: Option<&str>, own_email: &str) -> bool {
    let email = email.to_lowercase();
    let Some((_, host)) = email.split_once('@') else {
        return false;
    };

    let is_senders = sender.is_none_or(|sender| {
        let is_same = email == sender || host == sender || host.ends_with(&format!(".{sender}"));
        is_same && !is_shared_sender(sender)
    });
    is_senders && !is_no_reply(&email) && !email.eq_ignore_ascii_case(own_email)
}

/// The letters and digits of a text, with the usual words for a street written short.
fn address_key(text: &str) -> String {
    let shorten = |word: String| match word.as_str() {
        "street" | "saint" => "st".to_owned(),
        "road" => "rd".to_owned(),
        "lane" => "ln".to_owned(),
        "drive" => "dr".to_owned(),
        "avenue" | "ave" => "av".to_owned(),
        "boulevard" | "blvd" => "bd".to_owned(),
        _ => word.replace("straße", "str").replace("strasse", "str"),
    };
    text.split_whitespace().map(name_key).map(shorten).collect()
}

/// Whether a printed address has this street, so that it is the customer's own.
fn is_at_street(address: &str, street: &str) -> bool {
    let street = name_key(street);
    !street.is_empty()
        && address
            .lines()
            .any(|line| name_key(line).starts_with(&street))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_address_of_the_sender_that_takes_replies_is_a_recipient() {
        for (email, sender, is_suggested) in [
            ("Clients@maif.fr", Some("maif.fr"), true),
            ("gestion@contrats.maif.fr", Some("maif.fr"), true),
            ("jean@orange.fr", Some("jean@orange.fr"), true),
            ("contact@roux.example", None, true),
            ("no-reply@maif.fr", Some("maif.fr"), false),
            ("ne_pas_repondre@maif.fr", None, false),
            ("clients@notmaif.fr", Some("maif.fr"), false),
            ("saisine@mediateur.example", Some("maif.fr"), false),
            ("paul@orange.fr", Some("jean@orange.fr"), false),
            ("Ana@mail.example", None, false),
            ("", Some("maif.fr"), false),
        ] {
            let is_found = is_recipient(email, sender, "ana@mail.example");
            assert_eq!(is_found, is_suggested, "{email}");
        }
    }

    #[test]
    fn the_persons_own_address_is_not_the_companys() {
        let street = "23 rue du Moulin";
        assert!(is_at_street("23, RUE DU MOULIN\n75011 Paris", street));
        assert!(!is_at_street("123 rue du Moulin\n75011 Paris", street));
        assert!(!is_at_street("CS 90000\n79038 Niort", ""));
    }
}
