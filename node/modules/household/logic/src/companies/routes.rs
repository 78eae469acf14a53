//! Handlers for the register.

use std::collections::BTreeSet;

use allod_api::{AddCompany, CompanyJson, DiscoverCompanies, Items, NoteCompany, data_categories};
use allod_handlers::server::{
    Api, Reply, Routes, parse_optional_timestamp,
    rows::{SingletonRow, short_digest},
};
use allod_messages::{letter_format::is_email, plain_lines};
use allod_protocol::model::{
    codec::Coded,
    value::{Scalar, Value},
};
use allod_text::{sender_names::name_key, time_text::format_sortable};
use serde::{Deserialize, Serialize};

use super::{
    corrections::{corrections_list, corrections_undo, payment_category, payment_guess},
    directory,
    edits::{
        companies_merge, companies_payee, companies_remove, companies_rename, companies_reset,
        companies_set,
    },
    lookup,
    register::Register,
    stored_record::{StoredRecord, invalid_detail, lock_register, now_as_text, validate_name},
};

/// The longest email, postal or web address.
const DETAIL_MAX_BYTES: usize = 1_000;
/// How many companies `discover` remembers having listed. This many fit in one row.
const DISCOVERED_MAX: usize = 25_000;

pub fn routes() -> Routes {
    routes!(
        "companies",
        [
            companies_add,
            companies_note,
            companies_discover,
            companies_payee,
            companies_rename,
            companies_merge,
            companies_set,
            companies_remove,
            companies_reset,
            corrections_list,
            corrections_undo,
            payment_guess,
            payment_category
        ]
    )
}

/// The kind of a detail that the person types about a company.
#[derive(Clone, Copy)]
enum DetailKind {
    Email,
    Address,
    Web,
    Number,
}

impl DetailKind {
    /// Validates and normalises a detail. An empty one is valid, and clears the field.
    fn validate(self, text: &str) -> Reply<String> {
        let text = plain_lines(text).trim().to_owned();
        let valid = match self {
            _ if text.len() > DETAIL_MAX_BYTES => None,
            Self::Email if !text.is_empty() => is_email(&text).then_some(text),
            Self::Web if !text.is_empty() => directory::parse_web_address(&text),
            _ => Some(text),
        };
        valid.ok_or_else(|| invalid_detail(self.as_str()))
    }

    /// Its name in a refusal.
    fn as_str(self) -> &'static str {
        match self {
            Self::Email => "email",
            Self::Address => "address",
            Self::Web => "web",
            Self::Number => "number",
        }
    }
}

/// Adds a company, or sets the given details of one that is known.
async fn companies_add(api: Api, request: AddCompany) -> Reply<CompanyJson> {
    let name = validate_name(&request.name, "name")?;
    let details = [
        ("email", DetailKind::Email, request.email),
        ("address", DetailKind::Address, request.address),
        ("web", DetailKind::Web, request.web),
        ("contract_email", DetailKind::Email, request.contract_email),
        (
            "contract_address",
            DetailKind::Address,
            request.contract_address,
        ),
        ("number", DetailKind::Number, request.number),
    ];
    let mut fields = Vec::new();
    for (field, kind, text) in details {
        if let Some(text) = text {
            fields.push((field, Value::text(kind.validate(&text)?)));
        }
    }

    let _lock = lock_register(&api).await;
    let entry = Register::load(&api).await?.resolve_or_create(&name)?;
    let record = entry.address_record().or(entry.notes_record());
    entry.write_typed_fields(&api, record, fields).await?;
    lookup::find_company(&api, &entry.id()).await
}

/// Notes that a company holds some of the person's data, or that it does not.
async fn companies_note(api: Api, request: NoteCompany) -> Reply<CompanyJson> {
    let _lock = lock_register(&api).await;
    let entry = Register::find_entry(&api, &request.who).await?;
    let since = match parse_optional_timestamp(&request.since)? {
        Some(since) => format_sortable(since),
        None => now_as_text(&api),
    };

    let mut notes = entry
        .notes_record()
        .map(StoredRecord::notes)
        .unwrap_or_default();
    for text in &request.what {
        let text = validate_name(text, "thing")?;
        let data = if data_categories::is_path(&text) {
            &text
        } else {
            data_categories::category_of(&text)
        };

        if request.not {
            notes.retain(|noted, _| !data_categories::matches_query(noted, data));
            notes.insert(data.to_owned(), None);
        } else {
            // A time that was noted earlier stays.
            let noted_since = notes.entry(data.to_owned()).or_default();
            noted_since.get_or_insert_with(|| since.clone());
        }
    }

    // A denial is stored as `false`.
    let stored_notes = notes
        .into_iter()
        .map(|(data, since)| (data, since.map_or(Scalar::Boolean(false), Scalar::Text)));
    let fields = vec![("has", Value::Map(stored_notes.collect()))];
    entry
        .write_typed_fields(&api, entry.notes_record(), fields)
        .await?;
    lookup::find_company(&api, &entry.id()).await
}

/// The fingerprints of the companies that `discover` listed last.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Discovered(BTreeSet<u64>);

impl Coded for Discovered {}

impl SingletonRow for Discovered {
    const NAME: &'static str = "discovered";
}

/// Lists the companies that mail or payments show, and marks those that the last call did not list.
async fn companies_discover(api: Api, _: DiscoverCompanies) -> Reply<Items<CompanyJson>> {
    let register = Register::load(&api).await?;
    let mut entries = register.listed();
    entries.retain(|entry| entry.paid.is_some() || !entry.senders.is_empty());
    let mut companies = lookup::describe_entries(&api, &entries).await?;

    let fingerprints = entries
        .iter()
        .map(|entry| short_digest(name_key(&entry.name).as_bytes()))
        .take(DISCOVERED_MAX)
        .collect();
    let Discovered(previous) = api
        .change_row(move |row| *row = Discovered(fingerprints))
        .await?;

    let was_listed = |key: &String| previous.contains(&short_digest(key.as_bytes()));
    let new_names: BTreeSet<&String> = entries
        .iter()
        .filter(|entry| !entry.keys.iter().any(was_listed))
        .map(|entry| &entry.name)
        .collect();
    for company in &mut companies {
        company.new = Some(new_names.contains(&company.who.company));
    }
    Ok(Items::single_page(companies))
}
