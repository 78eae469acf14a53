//! The shop's screens, and what they add to the shared ones.

mod checkout;
mod checks;
mod codes;
mod counter;
mod customer;
mod customer_links;
mod customers;
mod restore_review;
mod settings;
mod sign_test;
mod staff;
mod webhooks;

use allod_messages::fields::ME;
use allod_page::framework::{
    NewsContext, PageContext, PageError, ReplaceableScreen, Routes, Screens, Section, Tab,
    module::Added, news::NewsSource, parts::*,
};
use axum::response::Response;
use futures::FutureExt;
use maud::Html;

pub struct Shop;

impl Screens for Shop {
    fn routes(&self) -> Routes {
        Routes::new().merge([
            checkout::routes,
            sign_test::routes,
            checks::routes,
            codes::routes,
            counter::routes,
            customer::routes,
            customer_links::routes,
            customers::routes,
            restore_review::routes,
            staff::routes,
            webhooks::routes,
        ])
    }

    fn tabs(&self, is_company: bool) -> &'static [Tab] {
        if is_company {
            &[Tab::Customers, Tab::Messages, Tab::Requests]
        } else {
            &[]
        }
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        // A restore also leaves out some secrets of a person.
        let review = restore_review::news(reader).boxed();
        if locale().for_company {
            vec![customers::news::news(reader).boxed(), review]
        } else {
            vec![review]
        }
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Html> {
        Box::pin(render_section(context, section))
    }

    fn replacement<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> Added<'c, Option<Response>> {
        Box::pin(async move {
            match screen {
                ReplaceableScreen::Today if context.is_company() => {
                    Ok(Some(counter::show(context).await?))
                }
                ReplaceableScreen::Company(name) => {
                    customer::instead_of_company(context, name).await
                }
                _ => Ok(None),
            }
        })
    }

    fn company_redirect(&self, path: &str) -> Option<&'static str> {
        company_redirect_target(path)
    }
}

async fn render_section(context: &PageContext, section: Section<'_>) -> Result<Html, PageError> {
    Ok(match section {
        _ if !context.is_company() => Html::default(),
        Section::DataNavigation => context.companies_tabs("/data").await?,
        Section::AboveFields {
            path,
            title,
            is_empty,
        } if path != ME && !is_empty => customer_links::section(context, path, title).await?,
        Section::Settings => settings::render_card(),
        _ => Html::default(),
    })
}

/// Returns where a company is redirected from this path, if its screen is only for a person.
pub fn company_redirect_target(path: &str) -> Option<&'static str> {
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    let target = match segments[..] {
        ["companies"] | ["companies", "find" | "found" | "search" | "add"] => "/customers",
        ["terms"] | ["terms", "choose" | "letter"] => "/shop/terms",
        ["requests", "new" | "correct"] => "/requests",
        ["import", "how", _] | ["mail", ..] => "/import",
        [
            "buy" | "correct" | "corrections" | "insights" | "payments" | "answers" | "move"
            | "rules" | "happened" | "search",
            ..,
        ]
        | ["documents" | "contracts" | "devices" | "resume", ..]
        | ["settings", "backup", ..]
        | ["first", "details"] => "/",
        _ => return None,
    };
    Some(target)
}
