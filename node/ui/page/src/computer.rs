//! The features that only computers run, and the one place that registers their routes, tabs, news
//! and sections.

mod answers;
mod app_address;
mod assistants;
mod bills;
mod buying;
mod checkout;
mod checks;
mod codes;
mod collected_folders;
mod companies;
mod company_discovery;
mod corrections;
mod counter;
mod customer;
mod customer_links;
mod customers;
mod daily_backups;
mod folder_choice;
mod importing;
mod insights;
mod letters;
mod limits;
mod mail_accounts;
mod moving;
mod offer_file;
mod offer_form;
mod payments;
mod private_mail;
mod reachability;
mod restart;
mod restore_review;
mod search;
mod selling;
mod settings;
mod setup;
mod sign_test;
mod staff;
mod statements;
mod suggestions;
mod tabs;
mod unlocking;
mod upgrade;
mod webhooks;

use allod_api::{
    CompanyJson, ListAgents, ListCompanies, ListMailAccounts, OptionalWord, PeerJson, ShowBackups,
    ShowCompany, ZIP_FORMAT,
};
use allod_messages::fields::ME;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{NodeKind, PeerState},
};
use axum::response::Response;
use futures::FutureExt;
use maud::{Html, html};

use crate::{
    framework::{
        Features, NewsContext, PageContext, PageError, ReplaceableScreen, Routes, Section, Tab,
        assets,
        features::{CompanySections, FeatureFuture, OtherCompanies},
        news::NewsSource,
        parts::*,
        redirect, timestamp_of,
    },
    screens::{self, today::way},
    terms,
};

/// The features of a computer, which are all of them. They need a page that
/// [`Page::for_home`](crate::framework::Page::of) made.
pub struct Computer;

impl Features for Computer {
    fn routes(&self) -> Routes {
        screens::routes().merge([
            answers::routes,
            app_address::routes,
            assets::routes,
            assistants::routes,
            bills::routes,
            buying::routes,
            checkout::routes,
            sign_test::routes,
            checks::routes,
            codes::routes,
            counter::routes,
            collected_folders::routes,
            companies::routes,
            customer::routes,
            customer_links::routes,
            customers::routes,
            daily_backups::routes,
            company_discovery::routes,
            setup::routes,
            importing::routes,
            insights::routes,
            letters::routes,
            mail_accounts::routes,
            moving::routes,
            payments::routes,
            private_mail::routes,
            reachability::routes,
            restart::routes,
            unlocking::routes,
            upgrade::routes,
            restore_review::routes,
            search::routes,
            selling::routes,
            staff::routes,
            webhooks::routes,
        ])
    }

    fn tabs(&self, is_company: bool) -> &'static [Tab] {
        if is_company {
            &[
                Tab::Today,
                Tab::Customers,
                Tab::Messages,
                Tab::Requests,
                Tab::Offers,
            ]
        } else {
            &[
                Tab::Today,
                Tab::Bills,
                Tab::Contracts,
                Tab::Spending,
                Tab::Companies,
                Tab::Data,
            ]
        }
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        if locale().for_company {
            // The other sources are about a person, and read all relationships.
            return vec![
                customers::news::news(reader).boxed(),
                collected_folders::news(reader).boxed(),
                daily_backups::news(reader).boxed(),
                selling::news::news(reader).boxed(),
                limits::news(reader).boxed(),
                upgrade::news(reader).boxed(),
                crate::upgrade_notes::news(reader).boxed(),
                restore_review::news(reader).boxed(),
            ];
        }

        let mut sources = screens::news::of_lending(reader);
        sources.extend([
            bills::news::news(reader).boxed(),
            statements::news(reader).boxed(),
            collected_folders::offer_news(reader).boxed(),
            insights::news::news(reader).boxed(),
            letters::news::news(reader).boxed(),
            moving::news(reader).boxed(),
            buying::news::news(reader).boxed(),
            terms::news(reader).boxed(),
            restore_review::news(reader).boxed(),
            mail_accounts::news(reader).boxed(),
            private_mail::news(reader).boxed(),
            collected_folders::news(reader).boxed(),
            daily_backups::news(reader).boxed(),
            limits::news(reader).boxed(),
            upgrade::news(reader).boxed(),
            companies::newsletters::news(reader).boxed(),
            corrections::news(reader).boxed(),
            companies::disambiguation::news(reader).boxed(),
        ]);
        sources
    }

    fn addressees<'c>(&self, context: &'c PageContext) -> FeatureFuture<'c, Vec<(String, String)>> {
        Box::pin(async move {
            let mut addressees = Vec::new();
            for company in context.list_first_page(ListCompanies::new()).await? {
                let name = companies::told_apart(&company.who);
                addressees.push((company.who.handle, name));
            }
            Ok(addressees)
        })
    }

    fn section<'c>(
        &self,
        context: &'c PageContext,
        section: Section<'c>,
    ) -> FeatureFuture<'c, Html> {
        Box::pin(render_section(context, section))
    }

    fn replace_screen<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> FeatureFuture<'c, ()> {
        Box::pin(async move {
            match find_replacement(context, screen).await? {
                Some(replacement) => Err(replacement.into()),
                None => Ok(()),
            }
        })
    }

    fn other_holders<'c>(&self, context: &'c PageContext) -> FeatureFuture<'c, Vec<CompanyJson>> {
        companies::without_allod(context).boxed()
    }

    fn other_companies<'c>(
        &self,
        context: &'c PageContext,
        search: &'c str,
    ) -> FeatureFuture<'c, OtherCompanies> {
        Box::pin(load_other_companies(context, search))
    }

    fn company_sections<'c>(
        &self,
        context: &'c PageContext,
        peer: &'c PeerJson,
    ) -> FeatureFuture<'c, CompanySections> {
        Box::pin(load_company_sections(context, peer))
    }

    fn backups<'c>(
        &self,
        context: &'c PageContext,
    ) -> FeatureFuture<'c, (Option<Timestamp>, Html)> {
        Box::pin(async {
            let backups = context.call(ShowBackups::new()).await?;
            let last_backup_at = timestamp_of(&backups.last);
            Ok((last_backup_at, daily_backups::setting(context, &backups)))
        })
    }
}

/// Renders what a computer adds at this point of a shared screen.
async fn render_section(context: &PageContext, section: Section<'_>) -> Result<Html, PageError> {
    let markup = match section {
        Section::GettingStarted => html! {
            @if !importing::has_imported_file(context).await? {
                (way("/import", "label-import-a-file", "page-now-import-how"))
            }
            @if context.list_first_page(ListMailAccounts::new()).await?.is_empty() {
                (way("/mail", "page-mail-account-title", "page-mail-account-lead"))
            }
        },
        Section::BelowNews => daily_backups::reminder(context).await,
        Section::FoundHolders(found) => companies::list::render_holder_rows(found),
        Section::Uncomputed(selectors) => answers::not_computed(selectors),
        Section::BeforeAccepting(peer) if !context.is_company() => {
            companies::render_namesake_warning(context, &peer.id).await?
        }
        Section::FollowUps(id) => letters::render_follow_ups(id),
        Section::DataNavigation if context.is_company() => context.companies_tabs("/data").await?,
        Section::AboveRecords if context.is_company() => search::render_records_filter(""),
        Section::AboveFields {
            path,
            title,
            is_empty,
        } => html! {
            @if context.is_company() && path != ME && !is_empty {
                (customer_links::section(context, path, title).await?)
            }
            (companies::correction_forms::payment(context, path).await?)
        },
        Section::BelowFields(path) if path == ME && !context.is_company() => {
            moving::below_details(context).await?
        }
        Section::Removal => daily_backups::holding(context).await.unwrap_or_default(),
        Section::Settings => settings::render_cards(context),
        Section::Unlocking if context.page.host().is_demo() => Html::default(),
        Section::Unlocking => restart::setting(context),
        Section::Exports => settings::render_export_row(),
        Section::DataNavigation
        | Section::AboveRecords
        | Section::BelowFields(_)
        | Section::RelayConsent(_)
        | Section::BeforeLending(_)
        | Section::BeforeAccepting(_)
        | Section::OnReceipt(_) => Html::default(),
    };
    Ok(markup)
}

/// Renders the screen that a computer shows in place of a shared one, if it has one.
async fn find_replacement(
    context: &PageContext,
    screen: ReplaceableScreen<'_>,
) -> Result<Option<Response>, PageError> {
    let replacement = match screen {
        ReplaceableScreen::Today if context.is_company() => counter::show(context).await?,
        ReplaceableScreen::HoldersOf(detail) => {
            companies::list::holders_screen(context, detail).await?
        }
        ReplaceableScreen::Company(name) => return find_customer_or_assistant(context, name).await,
        ReplaceableScreen::Unconnected(name) => {
            companies::company_screen::unconnected_screen(context, name).await?
        }
        ReplaceableScreen::Ask(ask) if ask.agent.is_some() => {
            assistants::question::screen(context, ask, None)?
        }
        ReplaceableScreen::Request(letter) => letters::request_screen(context, letter),
        ReplaceableScreen::SearchResults(words) if context.is_company() => {
            search::show_company_records(context, words).await?
        }
        ReplaceableScreen::SearchResults(words) => redirect(search::results_path(words)),
        ReplaceableScreen::Record(path) if !context.is_company() => {
            return bills::instead_of_record(context, path).await;
        }
        ReplaceableScreen::Kind("transaction") if !context.is_company() => {
            context.redirect_keeping_message("/payments")
        }
        ReplaceableScreen::Kind(kind) if !context.is_company() => {
            // For meter and health readings, this returns the replacement as its error.
            insights::readings::instead_of_list(context, kind)?;
            return Ok(None);
        }
        ReplaceableScreen::Export(ZIP_FORMAT) => settings::with_originals(context).await?,
        _ => return Ok(None),
    };
    Ok(Some(replacement))
}

/// Returns the response for a peer that is a customer or an assistant, which have screens of their
/// own.
async fn find_customer_or_assistant(
    context: &PageContext,
    name: &str,
) -> Result<Option<Response>, PageError> {
    if let Some(response) = customer::instead_of_company(context, name).await? {
        return Ok(Some(response));
    }

    let agents = context.list_first_page(ListAgents::new()).await?;
    let is_assistant = agents.iter().any(|agent| agent.agent == name);
    Ok(is_assistant.then(|| redirect(assistants::shared_markup::path(name, ""))))
}

/// Lists the assistants, and the companies without Allod whose name contains `search`.
async fn load_other_companies(
    context: &PageContext,
    search: &str,
) -> Result<OtherCompanies, PageError> {
    let agents = context.list_first_page(ListAgents::new()).await?;
    let mut others = companies::list::load_unconnected(context, search).await?;

    // The register can be many screens long, so connected assistants come before it.
    others.cards = html! { (assistants::section(context, &agents).await?) (others.cards) };
    others.menu_items = html! { (others.menu_items) (menu_link("/assistants", "agent-connect")) };
    others.peers = agents.into_iter().map(|agent| agent.agent).collect();
    Ok(others)
}

/// Renders the parts of a peer's screen that come from the register and from buying.
async fn load_company_sections(
    context: &PageContext,
    peer: &PeerJson,
) -> Result<CompanySections, PageError> {
    let entry = context
        .call(ShowCompany::new(&peer.id).values(true))
        .await?;
    let mut sections = companies::company_screen::load_connected_sections(context, entry).await?;

    if !peer.kind.is(NodeKind::Company) {
        // A person is never merged with a company.
        sections.notice = Html::default();
        sections.menu_items = Html::default();
    } else if !context.is_company() && peer.state == PeerState::Paired {
        let follow_offers = buying::sources::of_company(context, peer).await?;
        sections.side_cards = html! { (sections.side_cards) (follow_offers) };
    }
    Ok(sections)
}
