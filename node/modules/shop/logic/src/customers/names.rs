//! The names and labels that a company's screens show of its customers.
//!
//! A customer who connects by a code sends no name, and the company stores none for them. A screen
//! asks for it each time, so it is gone from every screen once it is taken back.

use allod_api::{
    AddressLabelJson, Items, KnownNameJson, ReadLentJson, ShowCustomerNames, ShowLabel,
};
use allod_handlers::{
    index::contacts::Wait,
    relationships::overview::{read_lent_values, shown_today},
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_messages::record_text::name_in;
use allod_protocol::{
    back_office::audit,
    model::{id::RelationshipId, path::Selector, postal, purpose::Purpose},
    peer::{petname::imitates_short_number, relationship::Relationship},
    step::{
        command::{self, HeldGrantView, Mode, PersonView, Usage},
        table::Table,
        tx::{StepResult, Tx},
    },
};
use allod_search::contacts::load_contacts_of;
use itertools::Itertools;

use super::{
    lent_name::{NAME_FIELDS, lent_name},
    reading::read_customers,
    search::lock_contacts,
};

/// The most customers in one request for names: more than a screen lists.
const PEOPLE_MAX: usize = 200;
/// What a label has besides the name and the address.
const FURTHER_FIELDS: [&str; 3] = ["organisation", "phone", "email"];

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [customer_names, show_label])
}

fn own_selectors(fields: &[&str]) -> Vec<Selector> {
    let parse = |field| format!("contact/me/{field}").parse();
    fields
        .iter()
        .map(|field| parse(field).expect("it is a path"))
        .collect()
}

fn label_selectors() -> Vec<Selector> {
    [
        own_selectors(&NAME_FIELDS),
        postal::own_selectors(),
        own_selectors(&FURTHER_FIELDS),
    ]
    .concat()
}

/// Chooses the purpose for which a screen reads the `wanted` selectors: among the grants that have
/// any of them, that with most of a label. So a list and a label read the name from the same grant,
/// and count it once.
fn choose_purpose(view: &PersonView, wanted: &[Selector]) -> Option<Purpose> {
    let label = label_selectors();
    let count_among = |grant: &HeldGrantView, selectors: &[Selector]| {
        let lent = grant.selectors.iter();
        lent.filter(|selector| selectors.contains(selector)).count()
    };
    // A customer can make up a purpose, for which nothing may be read.
    let is_known = |purpose: &Purpose| Purpose::all().any(|known| known == purpose.as_str());

    view.grants
        .iter()
        .filter(|grant| grant.mode != Mode::Reference && is_known(&grant.purpose))
        .filter(|grant| count_among(grant, wanted) > 0)
        .max_by_key(|grant| count_among(grant, &label))
        .map(|grant| grant.purpose.clone())
}

async fn show_label(api: Api, ShowLabel { name, grant }: ShowLabel) -> Reply<AddressLabelJson> {
    let person = api.output(command::Peer { name: name.into() }).await?.id;
    let loans = command::ReadPerson {
        person,
        purposes: None,
        grant: grant.clone(),
        usage: Usage::NoValues,
    };
    let view = api.output(loans).await?;
    let wanted = label_selectors();
    let Some(purpose) = choose_purpose(&view, &wanted) else {
        return Ok(AddressLabelJson {
            purpose: None,
            lent: ReadLentJson::default(),
        });
    };

    let usage = shown_today(&api, String::new(), Some(wanted));
    let purposes = Some(vec![purpose.clone()]);
    Ok(AddressLabelJson {
        purpose: Some(purpose.to_string()),
        lent: read_lent_values(&api, person, purposes, grant, usage).await?,
    })
}

async fn customer_names(api: Api, request: ShowCustomerNames) -> Reply<Items<KnownNameJson>> {
    if request.people.len() > PEOPLE_MAX {
        let why = format!("has more than {PEOPLE_MAX} ids");
        return Err(bad_parameter("people", &why));
    }
    let people = request.people.iter().unique();
    let people: Option<Vec<_>> = people.map(|id| RelationshipId::parse(id)).collect();
    let people = people.ok_or_else(|| bad_parameter("people", "must be whole `c-` ids"))?;

    let people = api.step(move |tx| filter_nameless(tx, people)).await?;
    let mut nameless = read_customers(&api, &people, None, &Usage::NoValues).await?;

    let mut names = recorded_names(&api, nameless.iter().map(|view| view.id).collect()).await?;
    nameless.retain(|view| {
        let person = view.id.to_full_string();
        names.iter().all(|known| known.person != person)
    });
    names.extend(lent_names(&api, &nameless).await?);
    Ok(names.into_iter().collect())
}

fn filter_nameless(tx: &Tx<'_>, people: Vec<RelationshipId>) -> StepResult<Vec<RelationshipId>> {
    tx.prefetch([Table::Relationships], people.iter().copied())?;

    let mut nameless = Vec::new();
    for id in people {
        if Relationship::find(tx, id)?.is_some_and(|peer| peer.shown_number().is_some()) {
            nameless.push(id);
        }
    }
    Ok(nameless)
}

/// The names in the company's own records about these people.
async fn recorded_names(api: &Api, people: Vec<RelationshipId>) -> Reply<Vec<KnownNameJson>> {
    if people.is_empty() {
        return Ok(Vec::new());
    }

    // This links the contact of somebody who has just come with a customer number.
    drop(lock_contacts(api, Wait::ForScreen).await?);
    let contacts = api
        .step(move |tx| Ok(load_contacts_of(tx, &people)?))
        .await?;
    let mut names = Vec::new();
    let mut viewed = Vec::new();
    for (person, contact) in contacts {
        let name = name_in(&contact.fields);
        if !name.is_empty() {
            viewed.push(Some(person));
            names.push(KnownNameJson {
                person: person.to_full_string(),
                name,
                lent: false,
            });
        }
    }

    if api.login().is_some() {
        api.run(audit::RecordView(viewed)).await?;
    }
    Ok(names)
}

/// Reads the names that these customers lend. Their views need no values. A name that could be
/// read as a short number is left out, since a screen puts it before the real one.
async fn lent_names(api: &Api, customers: &[PersonView]) -> Reply<Vec<KnownNameJson>> {
    let wanted = own_selectors(&NAME_FIELDS);
    let mut by_purpose = Vec::<(Purpose, Vec<RelationshipId>)>::new();
    for view in customers {
        let Some(purpose) = choose_purpose(view, &wanted) else {
            continue;
        };
        match by_purpose.iter_mut().find(|(known, _)| *known == purpose) {
            Some((_, people)) => people.push(view.id),
            None => by_purpose.push((purpose, vec![view.id])),
        }
    }

    let usage = shown_today(api, String::new(), Some(wanted));
    let mut names = Vec::new();
    for (purpose, people) in by_purpose {
        for view in read_customers(api, &people, Some(vec![purpose]), &usage).await? {
            let name = lent_name(&view.grants);
            if !name.is_empty() && !imitates_short_number(&name) {
                names.push(KnownNameJson {
                    person: view.id.to_full_string(),
                    name,
                    lent: true,
                });
            }
        }
    }
    Ok(names)
}
