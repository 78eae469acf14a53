//! What a computer's features add to the shared screens, and which of those they replace.

use allod_api::{ListMailboxes, OptionalWord, PeerJson, ZIP_FORMAT};
use allod_formats::import::mail::key;
use allod_messages::things::ME;
use allod_protocol::step::command::{NodeKind, PeerState};
use maud::{Markup, html};

use super::{
    answers, assistants, bills, buying, companies, customer, customer_list, daily_backups, letters, places, restart,
    search, settings, shop,
};
use crate::{
    framework::{
        Handover, PageContext, PageError, Section,
        features::{CompanySections, OtherCompanies},
        go,
        parts::*,
    },
    screens::today::way,
};

pub async fn render(context: &PageContext, section: Section<'_>) -> Result<Markup, PageError> {
    Ok(match section {
        Section::WaysToBegin => html! {
            (way("/import", "page-now-import", "page-now-import-how"))
            @if context.items(ListMailboxes::new()).await?.is_empty() {
                (way("/mail", "page-mailbox-title", "page-mailbox-lead"))
            }
        },
        Section::BelowNews => daily_backups::reminder(context).await,
        Section::Uncomputed(selectors) => answers::not_computed(selectors),
        Section::FollowUps(id) => letters::follow_ups(id, false),
        Section::DataPlaces => places::data_places("/data"),
        Section::AboveRecords => search::search_box(""),
        Section::AboveFields { path, title, is_empty } => html! {
            @if context.is_company() && path != ME && !is_empty {
                (customer_list::section(context, path, title).await?)
            }
            (companies::correct::payment(context, path).await?)
            (bills::of_record(context, path).await?)
        },
        Section::BelowFields(path) => html! {
            @if path == ME && !context.is_company() { (link_line("/move", "page-move-link")) }
        },
        Section::Removal => daily_backups::holding(context).await.unwrap_or_default(),
        Section::Settings => settings::sections(context),
        Section::Unlocking => restart::setting(context),
        Section::Exports => settings::export_link(),
    })
}

pub async fn take_over(context: &PageContext, screen: Handover<'_>) -> Result<(), PageError> {
    let replacement = match screen {
        Handover::Today if context.is_company() => shop::today(context).await?,
        Handover::Having(what) => companies::having(context, what).await?,
        Handover::Company(name) => match customer::instead_of_company(context, name).await? {
            Some(customer) => customer,
            None if assistants::all(context).await?.iter().any(|agent| agent.agent == name) => {
                go(assistants::shown::path(name, ""))
            }
            None => return Ok(()),
        },
        Handover::Unconnected(name) => {
            let bills = bills::of_company(context, name).await?;
            companies::one(context, name, companies::open_requests(context).await?, bills).await?
        }
        Handover::Ask(detail) if detail.agent.is_some() => assistants::question::screen(context, detail, None),
        Handover::Request(letter) => letters::one(context, letter),
        Handover::Found(words) => search::found(context, words).await?,
        Handover::Kind("transaction", records) if !context.is_company() => search::money(context, records).await?,
        Handover::Export(ZIP_FORMAT) => settings::with_originals(context).await?,
        _ => return Ok(()),
    };
    Err(replacement.into())
}

/// Lists the assistants, and the companies without Allod.
pub async fn of_companies(context: &PageContext, searched: &str) -> Result<OtherCompanies, PageError> {
    let agents = assistants::all(context).await?;
    let assistants = assistants::section(context, &agents).await?;
    let mut others = companies::without_allod(context).await?;
    let (known, sought) = (others.len(), key(&searched.to_lowercase()));
    others.retain(|other| sought.is_empty() || key(&other.who.company).contains(&sought));
    let requests = if others.is_empty() { Vec::new() } else { companies::open_requests(context).await? };
    let register = companies::section(context, &others, &requests, searched);
    Ok(OtherCompanies {
        known,
        found: others.len(),
        // The register can be many screens long.
        above_pager: html! { @if !agents.is_empty() { (assistants) } (register) },
        last: html! { @if agents.is_empty() { (assistants) } },
        peers: agents.into_iter().map(|agent| agent.agent).collect(),
    })
}

pub async fn of_company(context: &PageContext, peer: &PeerJson) -> Result<CompanySections, PageError> {
    let (entry, is_company) = (companies::read(context, &peer.id).await?, peer.kind.is(NodeKind::Vendor));
    let may_offer = is_company && !context.is_company() && peer.state == PeerState::Paired;
    Ok(CompanySections {
        notes: html! { @if is_company { (companies::same::namesakes(&entry)) } },
        below_loans: html! {
            (companies::besides_loans(context, &entry).await?)
            (bills::of_company(context, &peer.id).await?)
        },
        below_requests: html! { @if may_offer { (buying::sources::of_company(context, peer).await?) } },
        below_events: html! { @if is_company { (companies::same::section(context, &entry)) } },
    })
}
