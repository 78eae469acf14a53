//! The household's screens on a computer, and what they add to the shared ones.

mod after_import;
mod answers;
mod bills;
mod collected_folders;
mod companies;
mod company_discovery;
mod corrections;
mod forms;
mod insights;
mod letters;
mod mail_accounts;
mod moving;
mod payments;
mod private_mail;
mod search;
mod statement_preview;
mod statements;
mod suggestions;

use std::any::Any;

use allod_api::{
    CompanyJson, ListCompanies, ListMailAccounts, OptionalWord, PeerJson, ShowCompany,
};
use allod_client::ClientError;
use allod_household_phone::{BILLS_TAB, invoices};
use allod_messages::fields::ME;
use allod_page::{
    computer::links::{CONTRACTS_TAB, not_computed},
    framework::{
        NewsContext, PageContext, PageError, ReplaceableScreen, Routes, Screens, Section, Tab,
        module::{Added, CompanySections, CompanyToday, OtherCompanies},
        news::NewsSource,
        parts::*,
        redirect,
    },
    screens::today::way,
};
use allod_protocol::step::command::NodeKind;
use axum::response::Response;
use futures::{FutureExt, future::BoxFuture};
use maud::{Html, html};

/// The place of the sums and the payments.
const SPENDING_TAB: Tab = Tab::Added("/insights", "insights-place", Icon::Chart);

pub struct Household;

impl Screens for Household {
    fn routes(&self) -> Routes {
        Routes::new().merge([
            answers::routes,
            bills::routes,
            collected_folders::routes,
            companies::routes,
            company_discovery::routes,
            insights::routes,
            letters::routes,
            mail_accounts::routes,
            moving::routes,
            payments::routes,
            private_mail::routes,
            search::routes,
            statement_preview::routes,
        ])
    }

    fn tabs(&self, is_company: bool) -> &'static [Tab] {
        if is_company {
            &[]
        } else {
            &[BILLS_TAB, CONTRACTS_TAB, SPENDING_TAB]
        }
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        if locale().for_company {
            return vec![collected_folders::news(reader).boxed()];
        }
        vec![
            bills::news::news(reader).boxed(),
            statements::news(reader).boxed(),
            collected_folders::offer_news(reader).boxed(),
            insights::news::news(reader).boxed(),
            letters::news::news(reader).boxed(),
            moving::news(reader).boxed(),
            mail_accounts::news(reader).boxed(),
            private_mail::news(reader).boxed(),
            collected_folders::news(reader).boxed(),
            companies::newsletters::news(reader).boxed(),
            corrections::news(reader).boxed(),
            companies::disambiguation::news(reader).boxed(),
        ]
    }

    fn company_today<'c>(
        &self,
        reader: &'c NewsContext,
    ) -> BoxFuture<'c, Result<CompanyToday, ClientError>> {
        Box::pin(async { Ok((collected_folders::news(reader).await?, None)) })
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

    fn addressees<'c>(&self, context: &'c PageContext) -> Added<'c, Option<Vec<(String, String)>>> {
        Box::pin(async move {
            let mut addressees = Vec::new();
            for company in context.list_first_page(ListCompanies::new()).await? {
                let name = companies::told_apart(&company.who);
                addressees.push((company.who.handle, name));
            }
            Ok(Some(addressees))
        })
    }

    fn other_holders<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<CompanyJson>> {
        companies::without_allod(context).boxed()
    }

    fn add_companies<'c>(
        &self,
        context: &'c PageContext,
        search: &'c str,
        others: &'c mut OtherCompanies,
    ) -> Added<'c> {
        Box::pin(async move {
            *others = companies::list::load_unconnected(context, search).await?;
            Ok(())
        })
    }

    fn add_to_company<'c>(
        &self,
        context: &'c PageContext,
        peer: &'c PeerJson,
        sections: &'c mut CompanySections,
    ) -> Added<'c> {
        Box::pin(async move {
            let entry = context
                .call(ShowCompany::new(&peer.id).values(true))
                .await?;
            *sections = companies::company_screen::load_connected_sections(context, entry).await?;
            if !peer.kind.is(NodeKind::Company) {
                // A person is never merged with a company.
                sections.notice = Html::default();
                sections.menu_items = Html::default();
            }
            Ok(())
        })
    }

    fn gift_rows<'c>(
        &self,
        context: &'c PageContext,
        kind: &'c str,
    ) -> Added<'c, Vec<(String, Row)>> {
        Box::pin(invoices::gift_rows(context, kind))
    }

    fn contributions(&self) -> &'static [&'static (dyn Any + Send + Sync)] {
        static ALL: [&(dyn Any + Send + Sync); 2] =
            [&after_import::EXTRAS, &statement_preview::TRIAL];
        &ALL
    }
}

async fn render_section(context: &PageContext, section: Section<'_>) -> Result<Html, PageError> {
    Ok(match section {
        Section::GettingStarted => html! {
            @if context.list_first_page(ListMailAccounts::new()).await?.is_empty() {
                (way("/mail", "page-mail-account-title", "page-mail-account-lead"))
            }
        },
        Section::FoundHolders(found) => companies::list::render_holder_rows(found),
        Section::Uncomputed(selectors) => not_computed(selectors),
        Section::BeforeAccepting(peer) if !context.is_company() => {
            companies::render_namesake_warning(context, &peer.id).await?
        }
        Section::FollowUps(id) => letters::render_follow_ups(id),
        Section::AboveFields { path, .. } => {
            companies::correction_forms::payment(context, path).await?
        }
        Section::BelowFields(path) if path == ME && !context.is_company() => {
            moving::below_details(context).await?
        }
        _ => Html::default(),
    })
}

async fn find_replacement(
    context: &PageContext,
    screen: ReplaceableScreen<'_>,
) -> Result<Option<Response>, PageError> {
    let replacement = match screen {
        ReplaceableScreen::HoldersOf(detail) => {
            companies::list::holders_screen(context, detail).await?
        }
        ReplaceableScreen::Unconnected(name) => {
            companies::company_screen::unconnected_screen(context, name).await?
        }
        ReplaceableScreen::Request(letter) => letters::request_screen(context, letter),
        _ if context.is_company() => return Ok(None),
        ReplaceableScreen::SearchResults(words) => redirect(search::results_path(words)),
        ReplaceableScreen::Record(path) => return bills::instead_of_record(context, path).await,
        ReplaceableScreen::Kind("transaction") => context.redirect_keeping_message("/payments"),
        ReplaceableScreen::Kind(kind) => {
            // For meter and health readings, this returns the replacement as its error.
            insights::readings::instead_of_list(context, kind)?;
            return Ok(None);
        }
        _ => return Ok(None),
    };
    Ok(Some(replacement))
}
