//! The features that only computers run, and the one place that registers their routes, tabs, news and sections.

mod answers;
mod assistants;
mod bills;
mod buying;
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
mod mail;
mod mailboxes;
mod moving;
mod offer_file;
mod payments;
mod places;
mod restart;
mod review;
mod search;
mod sections;
mod selling;
mod settings;
mod shop;

use allod_api::{CompanyJson, ListCompanies, PeerJson, ShowBackups};
use allod_protocol::model::time::Timestamp;
use futures::FutureExt;
use maud::Markup;

use crate::{
    framework::{
        Features, Handover, PageContext, Reader, Routes, Section,
        features::{Added, CompanySections, OtherCompanies},
        frame::TabLink,
        news::Source,
        parts::*,
        time,
    },
    screens, terms,
};

/// All features. They need a page that [`Page::of`] made.
pub struct Computer;

impl Features for Computer {
    fn routes(&self) -> Routes {
        screens::routes().merge([
            answers::routes,
            assistants::routes,
            bills::routes,
            buying::routes,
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
            mail::routes,
            mailboxes::routes,
            moving::routes,
            payments::routes,
            restart::routes,
            review::routes,
            selling::routes,
        ])
    }

    fn tabs(&self, is_company: bool) -> &'static [TabLink] {
        if is_company { places::OF_A_COMPANY } else { places::OF_A_PERSON }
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
        Box::pin(async move { Ok(context.items(ListCompanies::new()).await?.into_iter().map(named).collect()) })
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Markup> {
        sections::render(context, section).boxed()
    }

    fn take_over<'c>(&self, context: &'c PageContext, screen: Handover<'c>) -> Added<'c, ()> {
        sections::take_over(context, screen).boxed()
    }

    fn other_holders<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<CompanyJson>> {
        companies::without_allod(context).boxed()
    }

    fn other_companies<'c>(&self, context: &'c PageContext, searched: &'c str) -> Added<'c, OtherCompanies> {
        sections::of_companies(context, searched).boxed()
    }

    fn company_sections<'c>(&self, context: &'c PageContext, peer: &'c PeerJson) -> Added<'c, CompanySections> {
        sections::of_company(context, peer).boxed()
    }

    fn backups<'c>(&self, context: &'c PageContext) -> Added<'c, (Option<Timestamp>, Markup)> {
        Box::pin(async {
            let backups = context.call(ShowBackups::new()).await?;
            let last = time(&backups.last).or_else(|| time(&context.page.place().copied));
            Ok((last, daily_backups::setting(context, &backups)))
        })
    }
}
