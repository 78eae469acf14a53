//! The routes that list and show the register's companies, with what each holds of the person.
//!
//! The register knows which details a company has, and since when. This module adds what its
//! bills print, what it was told of a move, and the values that those details had then.

use allod_api::{
    ADDRESS_PATH, CompanyJson, HoldJson, Items, KnownBy, ListCompanies, MaybeTime, MoveNotice,
    MoveTaskState, ShowCompany, ShowMove, convert_all, data_categories::matches_query,
};
use allod_handlers::server::{Api, Reply, Routes, input::parse_field_path};
use allod_protocol::{
    model::{path::Path, postal, time::Timestamp},
    operations::view::History,
    step::command::{FieldView, Get},
};
use allod_text::time_text::format_sortable;

use crate::{
    companies::{lookup, register::Register},
    moving::routes::show_move,
    suggestions::ConfirmedBills,
};

pub fn routes() -> Routes {
    routes!("companies", [companies_list, companies_show])
}

/// Handles `GET /v1/companies`.
async fn companies_list(api: Api, request: ListCompanies) -> Reply<Items<CompanyJson>> {
    let mut companies = match request.has {
        Some(query) => lookup::list_holders(&api, &query).await?,
        None if request.brief => lookup::list_unconnected(&api).await?,
        None => {
            let register = Register::load(&api).await?;
            lookup::describe_entries(&api, &register.listed()).await?
        }
    };
    add_printed_addresses(&api, &mut companies).await?;
    add_move_notices(&api, &mut companies).await?;
    Ok(Items::single_page(companies))
}

/// Handles `GET /v1/companies/{who}`.
async fn companies_show(api: Api, request: ShowCompany) -> Reply<CompanyJson> {
    let mut company = if request.all {
        let entry = Register::find_including_hidden(&api, &request.who).await?;
        lookup::describe_entry(&api, &entry).await?
    } else {
        lookup::find_company(&api, &request.who).await?
    };

    add_printed_addresses(&api, std::slice::from_mut(&mut company)).await?;
    add_move_notices(&api, std::slice::from_mut(&mut company)).await?;
    if request.values {
        add_values(&api, &mut company.holds).await?;
    }
    Ok(company)
}

/// Whether this is the person's address, which the company has other than by a loan.
fn is_unlent_address(hold: &HoldJson) -> bool {
    hold.by != KnownBy::Peer && matches_query(&hold.what, ADDRESS_PATH)
}

/// Marks the address as certain at each company whose own bills print it.
async fn add_printed_addresses(api: &Api, companies: &mut [CompanyJson]) -> Reply<()> {
    let is_guess = |hold: &HoldJson| !hold.sure && is_unlent_address(hold);
    let mut holds = companies.iter().flat_map(|company| &company.holds);
    if !holds.any(is_guess) {
        return Ok(());
    }

    let bills = ConfirmedBills::load(api).await?;
    let printing = bills.find_printing_address(api).await?;
    for company in companies {
        if !company.ids.iter().any(|id| printing.contains(id)) {
            continue;
        }
        for hold in company.holds.iter_mut().filter(|hold| is_guess(hold)) {
            hold.sure = true;
            hold.by = KnownBy::Bill.into();
        }
        company.holds.sort_by_key(|hold| !hold.sure);
    }
    Ok(())
}

/// Marks the address of each company that was told of the move, by a letter or by the person. After
/// the move, such a company has the present address for certain.
async fn add_move_notices(api: &Api, companies: &mut [CompanyJson]) -> Reply<()> {
    let mut holds = companies.iter().flat_map(|company| &company.holds);
    if !holds.any(is_unlent_address) {
        return Ok(());
    }

    let brief = show_move(api.clone(), ShowMove::new().brief(true)).await?;
    if brief.superseded || !(brief.stage.is_pending() || brief.stage.has_moved()) {
        return Ok(());
    }

    let checklist = show_move(api.clone(), ShowMove::new()).await?;
    let told = checklist.in_state(&[MoveTaskState::Sent, MoveTaskState::Told]);
    for company in companies {
        if told.iter().all(|task| task.id != company.who.id) {
            continue;
        }
        for hold in company.holds.iter_mut().filter(|it| is_unlent_address(it)) {
            if checklist.stage.has_moved() {
                hold.move_notice = Some(MoveNotice::Moved.into());
                hold.sure = true;
                hold.since = Some(format_sortable(api.now()));
            } else {
                hold.move_notice = Some(MoveNotice::Announced.into());
            }
        }
    }
    Ok(())
}

/// Adds to each hold the person's details as they were when it began. A loan has none, since
/// `GET /v1/peers/{name}/held` knows exactly what was lent.
async fn add_values(api: &Api, holds: &mut [HoldJson]) -> Reply<()> {
    let read = Get::new(vec![Path::Record(postal::home())], None);
    let own_fields = api.find(read).await?.unwrap_or_default();

    for hold in holds.iter_mut().filter(|hold| !hold.lent) {
        let mut values = Vec::new();
        for field in &own_fields {
            if matches_query(&hold.what, &field.path) {
                // A bill was compared with the present address.
                let then = if hold.by == KnownBy::Bill {
                    field.clone()
                } else {
                    load_version_at(api, field, hold.since.timestamp()).await?
                };
                hold.changed |= then.value != field.value;
                values.push(then);
            }
        }
        hold.values = convert_all(values);
    }
    Ok(())
}

/// The version that a field had at this time. A company may be older than anything that the person
/// typed into Allod, and then this is the first version.
async fn load_version_at(api: &Api, field: &FieldView, at: Option<Timestamp>) -> Reply<FieldView> {
    if field.version < 2 || Some(field.at) <= at {
        return Ok(field.clone());
    }

    let path = parse_field_path(&field.path)?;
    let list = |page| History {
        path: path.clone(),
        page,
    };
    let newest_first = api.list_all(list).await?;
    let then = newest_first.iter().find(|version| Some(version.at) <= at);
    Ok(then.or(newest_first.last()).unwrap_or(field).clone())
}
