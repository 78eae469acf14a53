//! The features that only computers run, and the one place that registers their routes, tabs, news
//! and sections.

mod answers;
mod assistants;
mod bills;
mod buying;
mod checks;
mod codes;
mod collect;
mod companies;
mod corrections;
mod customer;
mod customer_list;
mod customers;
mod daily_backups;
mod files;
mod finding;
mod first;
mod importing;
mod insights;
mod letters;
mod limits;
mod mailboxes;
mod moving;
mod offer_file;
mod offer_form;
mod payments;
mod places;
mod reach;
mod restart;
mod review;
mod search;
mod selling;
mod settings;
mod shop;
mod staff;
mod systems;

use allod_api::{
    CompanyJson, ListAgents, ListCompanies, ListMailboxes, OptionalWord, PeerJson, ShowBackups,
    ZIP_FORMAT,
};
use allod_formats::import::mail::name_key;
use allod_messages::fields::ME;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{NodeKind, PeerState},
};
use futures::FutureExt;
use maud::{Markup, html};

use crate::{
    framework::{
        Features, Handover, PageContext, Reader, Routes, Section,
        features::{Added, CompanySections, OtherCompanies},
        frame::TabLink,
        go,
        news::Source,
        parts::*,
        timestamp_of,
    },
    screens::{self, today::way},
    terms,
};

/// All features. They need a page that [`Page::select`] made.
pub struct Computer;

impl Features for Computer {
    fn routes(&self) -> Routes {
        screens::routes().merge([
            answers::routes,
            assistants::routes,
            bills::routes,
            buying::routes,
            checks::routes,
            codes::routes,
            collect::routes,
            companies::routes,
            customer::routes,
            customer_list::routes,
            customers::routes,
            daily_backups::routes,
            files::routes,
            finding::routes,
            first::routes,
            importing::routes,
            insights::routes,
            letters::routes,
            mailboxes::routes,
            moving::routes,
            payments::routes,
            reach::routes,
            restart::routes,
            review::routes,
            selling::routes,
            staff::routes,
            systems::routes,
        ])
    }

    fn tabs(&self, is_company: bool) -> &'static [TabLink] {
        if is_company {
            places::OF_A_COMPANY
        } else {
            places::OF_A_PERSON
        }
    }

    fn news<'c>(&self, reader: &'c Reader) -> Vec<Source<'c>> {
        if locale().for_company {
            // The other sources are about a person, and read all relationships.
            return vec![
                customers::news::news(reader).boxed(),
                collect::news(reader).boxed(),
                daily_backups::news(reader).boxed(),
                selling::news::news(reader).boxed(),
                limits::news(reader).boxed(),
                review::news(reader).boxed(),
            ];
        }

        let mut sources = screens::news::of_lending(reader);
        sources.extend([
            bills::news::news(reader).boxed(),
            insights::news::news(reader).boxed(),
            letters::news::news(reader).boxed(),
            moving::news(reader).boxed(),
            buying::news::news(reader).boxed(),
            terms::news(reader).boxed(),
            mailboxes::news(reader).boxed(),
            collect::news(reader).boxed(),
            daily_backups::news(reader).boxed(),
            limits::news(reader).boxed(),
            companies::news(reader).boxed(),
            companies::newsletters::news(reader).boxed(),
            corrections::news(reader).boxed(),
            companies::choices::news(reader).boxed(),
        ]);
        sources
    }

    fn addressees<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<(String, String)>> {
        let named = |one: CompanyJson| (one.who.handle.clone(), companies::told_apart(&one.who));
        Box::pin(async move {
            Ok(context
                .items(ListCompanies::new())
                .await?
                .into_iter()
                .map(named)
                .collect())
        })
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Markup> {
        Box::pin(async move {
            Ok(match section {
                Section::WaysToBegin => html! {
                    (way("/import", "page-now-import", "page-now-import-how"))
                    @if context.items(ListMailboxes::new()).await?.is_empty() {
                        (way("/mail", "page-mailbox-title", "page-mailbox-lead"))
                    }
                },
                Section::BelowNews => daily_backups::reminder(context).await,
                Section::Uncomputed(selectors) => answers::not_computed(selectors),
                Section::FollowUps(id) => letters::follow_ups(id, None),
                Section::DataPlaces => places::data_places("/data"),
                Section::AboveRecords => search::search_box(""),
                Section::AboveFields {
                    path,
                    title,
                    is_empty,
                } => html! {
                    @if context.is_company() && path != ME && !is_empty {
                        (customer_list::section(context, path, title).await?)
                    }
                    (companies::correct::payment(context, path).await?)
                    (bills::of_record(context, path).await?)
                },
                Section::BelowFields(path) => html! {
                    @if path == ME && !context.is_company() { (moving::below_details(context).await?) }
                },
                Section::Removal => daily_backups::holding(context).await.unwrap_or_default(),
                Section::Settings => settings::sections(context),
                Section::Unlocking if context.page.host().is_demo() => Markup::default(),
                Section::Unlocking => restart::setting(context),
                Section::Exports => settings::export_link(),
                Section::Agreeing(_) | Section::Lending(_) => Markup::default(),
            })
        })
    }

    fn take_over<'c>(&self, context: &'c PageContext, screen: Handover<'c>) -> Added<'c, ()> {
        Box::pin(async move {
            let replacement = match screen {
                Handover::Today if context.is_company() => shop::today(context).await?,
                Handover::Having(what) => companies::having(context, what).await?,
                Handover::Company(name) => match customer::instead_of_company(context, name).await?
                {
                    Some(customer) => customer,
                    None if context
                        .items(ListAgents::new())
                        .await?
                        .iter()
                        .any(|agent| agent.agent == name) =>
                    {
                        go(assistants::shown::path(name, ""))
                    }
                    None => return Ok(()),
                },
                Handover::Unconnected(name) => companies::one::unconnected(context, name).await?,
                Handover::Ask(detail) if detail.agent.is_some() => {
                    assistants::question::screen(context, detail, None)?
                }
                Handover::Request(letter) => letters::one(context, letter),
                Handover::Found(words) => search::found(context, words).await?,
                Handover::Kind("transaction", records) if !context.is_company() => {
                    search::money(context, records).await?
                }
                Handover::Kind(kind, _) if !context.is_company() => {
                    return insights::readings::instead_of_list(context, kind);
                }
                Handover::Export(ZIP_FORMAT) => settings::with_originals(context).await?,
                _ => return Ok(()),
            };
            Err(replacement.into())
        })
    }

    fn other_holders<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<CompanyJson>> {
        companies::without_allod(context).boxed()
    }

    /// Lists the assistants, and the companies without Allod.
    fn other_companies<'c>(
        &self,
        context: &'c PageContext,
        searched: &'c str,
    ) -> Added<'c, OtherCompanies> {
        Box::pin(async move {
            let agents = context.items(ListAgents::new()).await?;
            let assistants = assistants::section(context, &agents).await?;
            let mut others = companies::without_allod(context).await?;
            let known = others.len();
            let sought = name_key(&searched.to_lowercase());
            others.retain(|other| {
                sought.is_empty() || name_key(&other.who.company).contains(&sought)
            });
            let requests = if others.is_empty() {
                Vec::new()
            } else {
                companies::open_requests(context).await?
            };
            let register = companies::section(context, &others, &requests, searched);

            Ok(OtherCompanies {
                known,
                found: others.len(),
                // The register can be many screens long.
                above_pager: html! { @if !agents.is_empty() { (assistants) } (register) },
                last: html! { @if agents.is_empty() { (assistants) } },
                peers: agents.into_iter().map(|agent| agent.agent).collect(),
            })
        })
    }

    fn company_sections<'c>(
        &self,
        context: &'c PageContext,
        peer: &'c PeerJson,
    ) -> Added<'c, CompanySections> {
        Box::pin(async move {
            let entry = companies::read(context, &peer.id).await?;
            let is_company = peer.kind.is(NodeKind::Company);
            let may_offer = is_company && !context.is_company() && peer.state == PeerState::Paired;
            let mut sections = companies::one::connected(context, entry).await?;
            if may_offer {
                let follow = buying::sources::of_company(context, peer).await?;
                sections.below_requests = html! { (sections.below_requests) (follow) };
            }
            if !is_company {
                // A person is never merged with a company.
                (sections.notes, sections.below_events) = Default::default();
            }
            Ok(sections)
        })
    }

    fn backups<'c>(&self, context: &'c PageContext) -> Added<'c, (Option<Timestamp>, Markup)> {
        Box::pin(async {
            let backups = context.call(ShowBackups::new()).await?;
            let last = timestamp_of(&backups.last);
            Ok((last, daily_backups::setting(context, &backups)))
        })
    }
}
