//! The screens that only computers have, and the parts that the screens of several modules share.

pub mod amounts;
pub mod app_address;
mod assistants;
pub mod chart;
pub mod daily_backups;
pub mod filled_form;
pub mod folder_choice;
pub mod limits;
pub mod links;
pub mod reachability;
mod restart;
pub mod search;
mod settings;
pub mod setup;
pub mod tabs;
mod unlocking;
pub mod upgrade;

use crate::framework::company_path;
use allod_api::{ListAgents, ShowBackups, ZIP_FORMAT};
use allod_protocol::model::time::Timestamp;
use axum::response::Response;
use futures::FutureExt;
use maud::{Html, ToHtml, html};

use crate::{
    framework::{
        NewsContext, PageContext, PageError, ReplaceableScreen, Routes, Screens, Section, assets,
        module::{Added, OtherCompanies},
        news::NewsSource,
        parts::*,
        redirect, timestamp_of,
    },
    screens::settings::export_row,
    terms, upgrade_notes,
};

/// The screens of a computer. They need a page that
/// [`Page::for_home`](crate::framework::Page::for_home) made.
pub struct Computer;

impl Screens for Computer {
    fn routes(&self) -> Routes {
        Routes::new().merge([
            app_address::routes,
            assets::routes,
            assistants::routes,
            daily_backups::routes,
            setup::routes,
            reachability::routes,
            restart::routes,
            unlocking::routes,
            upgrade::routes,
        ])
    }

    fn default_routes(&self) -> Vec<Routes> {
        let customers = Routes::new()
            .get("/customers", async |_: PageContext| redirect("/companies"))
            .get("/customers/{id}", async |_: PageContext, id: String| {
                redirect(company_path(&id))
            });
        vec![customers, search::routes()]
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        let first = if locale().for_company {
            upgrade_notes::news(reader).boxed()
        } else {
            terms::news(reader).boxed()
        };
        vec![
            first,
            daily_backups::news(reader).boxed(),
            limits::news(reader).boxed(),
            upgrade::news(reader).boxed(),
        ]
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Html> {
        Box::pin(render_section(context, section))
    }

    fn replacement<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> Added<'c, Option<Response>> {
        Box::pin(find_replacement(context, screen))
    }

    fn add_companies<'c>(
        &self,
        context: &'c PageContext,
        _: &'c str,
        others: &'c mut OtherCompanies,
    ) -> Added<'c> {
        Box::pin(add_assistants(context, others))
    }

    fn backups<'c>(&self, context: &'c PageContext) -> Added<'c, (Option<Timestamp>, Html)> {
        Box::pin(async {
            let backups = context.call(ShowBackups::new()).await?;
            let last_backup_at = timestamp_of(&backups.last);
            Ok((last_backup_at, daily_backups::setting(context, &backups)))
        })
    }
}

async fn render_section(context: &PageContext, section: Section<'_>) -> Result<Html, PageError> {
    Ok(match section {
        Section::BelowNews => daily_backups::reminder(context).await,
        Section::AboveRecords if context.is_company() => search::render_records_filter(""),
        Section::Removal => daily_backups::holding(context).await.unwrap_or_default(),
        Section::Settings => assistants::setting(),
        Section::Unlocking if !context.page.host().is_demo() => restart::setting(context),
        Section::Exports => export_row(ZIP_FORMAT, "page-leaving-do").to_html(),
        _ => Html::default(),
    })
}

async fn find_replacement(
    context: &PageContext,
    screen: ReplaceableScreen<'_>,
) -> Result<Option<Response>, PageError> {
    let replacement = match screen {
        ReplaceableScreen::Company(name) => {
            let agents = context.list_first_page(ListAgents::new()).await?;
            let is_assistant = agents.iter().any(|agent| agent.agent == name);
            return Ok(is_assistant.then(|| redirect(assistants::shared_markup::path(name, ""))));
        }
        ReplaceableScreen::Ask(ask) if ask.agent.is_some() => {
            assistants::question::screen(context, ask, None)?
        }
        ReplaceableScreen::SearchResults(words) => search::show_records(context, words).await?,
        ReplaceableScreen::Export(ZIP_FORMAT) => settings::with_originals(context).await?,
        _ => return Ok(None),
    };
    Ok(Some(replacement))
}

async fn add_assistants(
    context: &PageContext,
    others: &mut OtherCompanies,
) -> Result<(), PageError> {
    let agents = context.list_first_page(ListAgents::new()).await?;

    // The register can be many screens long, so connected assistants come before it.
    others.cards = html! { (assistants::section(context, &agents).await?) (others.cards) };
    others.menu_items = html! { (others.menu_items) (menu_link("/assistants", "agent-connect")) };
    others.peers = agents.into_iter().map(|agent| agent.agent).collect();
    Ok(())
}
