//! Handlers for the register.

use std::collections::BTreeSet;

use allod_api::{
    AddCompany, CompanyJson, DiscoverCompanies, Items, ListCompanies, NoteCompany, ShowCompany,
    data_categories,
};
use allod_app::server::{
    Api, Reply, Routes, parse_optional_timestamp,
    rows::{SingletonRow, short_digest},
};
use allod_formats::{import::mail::name_key, time_text::format_sortable};
use allod_messages::{letter_format::is_email, plain_lines};
use allod_protocol::model::{
    codec::Coded,
    value::{Scalar, Value},
};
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
    stored_record::{StoredRecord, bad_detail, lock, now, words},
};

/// The longest email, postal or web address.
const DETAIL_MAX_BYTES: usize = 1_000;
/// How many companies `discover` remembers having listed. This many fit in one row.
const DISCOVERED_MAX: usize = 25_000;

pub fn routes() -> Routes {
    routes!(
        "companies",
        [
            companies_list,
            companies_add,
            companies_show,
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

async fn companies_list(api: Api, request: ListCompanies) -> Reply<Items<CompanyJson>> {
    Ok(Items::single_page(match request.has {
        Some(what) => lookup::having(&api, &what).await?,
        None if request.brief => lookup::without_allod(&api).await?,
        None => lookup::described(&api, &Register::read(&api).await?.listed()).await?,
    }))
}

async fn companies_show(api: Api, ShowCompany { who, all }: ShowCompany) -> Reply<CompanyJson> {
    if all {
        lookup::shown(&api, &Register::find_any(&api, &who).await?).await
    } else {
        lookup::one(&api, &who).await
    }
}

async fn companies_add(api: Api, request: AddCompany) -> Reply<CompanyJson> {
    let name = words(&request.name, "name")?;
    let mut fields = Vec::new();
    for (what, text) in [
        ("email", request.email),
        ("address", request.address),
        ("web", request.web),
        ("contract_email", request.contract_email),
        ("contract_address", request.contract_address),
        ("number", request.number),
    ] {
        let Some(text) = text else { continue };
        let text = plain_lines(&text).trim().to_owned();
        let checked = match what {
            _ if text.len() > DETAIL_MAX_BYTES => None,
            "email" | "contract_email" if !text.is_empty() => is_email(&text).then_some(text),
            "web" if !text.is_empty() => directory::web_address(&text),
            _ => Some(text),
        };
        fields.push((
            what,
            Value::text(checked.ok_or_else(|| bad_detail(what.trim_start_matches("contract_")))?),
        ));
    }

    let _lock = lock(&api).await;
    let entry = Register::read(&api).await?.take_or_add(&name)?;
    entry
        .write(&api, entry.addressed().or(entry.noted()), fields)
        .await?;
    lookup::one(&api, &entry.id()).await
}

async fn companies_note(api: Api, request: NoteCompany) -> Reply<CompanyJson> {
    let _lock = lock(&api).await;
    let entry = Register::find(&api, &request.who).await?;
    let since =
        parse_optional_timestamp(&request.since)?.map_or_else(|| now(&api), format_sortable);
    let mut notes = entry.noted().map(StoredRecord::notes).unwrap_or_default();
    for what in &request.what {
        let what = words(what, "thing")?;
        let what = if data_categories::is_path(&what) {
            &what
        } else {
            data_categories::category_of(&what)
        };
        if request.not {
            notes.retain(|noted, _| !data_categories::matches_query(noted, what));
            notes.insert(what.to_owned(), None);
        } else {
            notes
                .entry(what.to_owned())
                .or_default()
                .get_or_insert_with(|| since.clone());
        }
    }

    let notes = notes
        .into_iter()
        .map(|(what, since)| (what, since.map_or(Scalar::Boolean(false), Scalar::Text)));
    entry
        .write(
            &api,
            entry.noted(),
            vec![("has", Value::Map(notes.collect()))],
        )
        .await?;
    lookup::one(&api, &entry.id()).await
}

/// The fingerprints of the companies that `discover` listed last.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Discovered(BTreeSet<u64>);

impl Coded for Discovered {}

impl SingletonRow for Discovered {
    const NAME: &'static str = "discovered";
}

async fn companies_discover(api: Api, _: DiscoverCompanies) -> Reply<Items<CompanyJson>> {
    let mut entries = Register::read(&api).await?.listed();
    entries.retain(|entry| entry.paid.is_some() || !entry.senders.is_empty());
    let mut companies = lookup::described(&api, &entries).await?;
    let listed = entries
        .iter()
        .map(|entry| short_digest(name_key(&entry.name).as_bytes()))
        .take(DISCOVERED_MAX)
        .collect();
    let before = api.change_row(move |row| *row = Discovered(listed)).await?;

    entries.retain(|entry| {
        !entry
            .keys
            .iter()
            .any(|key| before.0.contains(&short_digest(key.as_bytes())))
    });
    let new: BTreeSet<&String> = entries.iter().map(|entry| &entry.name).collect();
    companies
        .iter_mut()
        .for_each(|company| company.new = Some(new.contains(&company.who.company)));
    Ok(Items::single_page(companies))
}
