//! The market's screens, and what they add to the shared ones.

mod buying;
mod offer_file;
mod selling;

use allod_api::{OptionalWord, PeerJson};
use allod_client::ClientError;
use allod_messages::relays;
use allod_page::framework::{
    NewsContext, PageContext, Routes, Screens, Section, Tab,
    module::{Added, CompanySections, CompanyToday},
    news::NewsSource,
    parts::*,
};
use allod_protocol::step::command::{NodeKind, PeerState};
use futures::{FutureExt, future::BoxFuture};
use maud::{Html, html};

/// The place of a company's offers.
const OFFERS_TAB: Tab = Tab::Added("/shop/offers", "label-offers", Icon::Offer);

pub struct Market;

impl Screens for Market {
    fn routes(&self) -> Routes {
        buying::routes().merge([selling::routes])
    }

    fn tabs(&self, is_company: bool) -> &'static [Tab] {
        if is_company { &[OFFERS_TAB] } else { &[] }
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        if locale().for_company {
            vec![selling::news::news(reader).boxed()]
        } else {
            vec![buying::news::news(reader).boxed()]
        }
    }

    fn company_today<'c>(
        &self,
        reader: &'c NewsContext,
    ) -> BoxFuture<'c, Result<CompanyToday, ClientError>> {
        selling::news::today(reader).boxed()
    }

    fn section<'c>(&self, _: &'c PageContext, section: Section<'c>) -> Added<'c, Html> {
        let markup = match section {
            Section::Dealings(dealings) => selling::chosen_by_customer(&dealings.chosen),
            _ => Html::default(),
        };
        Box::pin(async { Ok(markup) })
    }

    fn add_to_company<'c>(
        &self,
        context: &'c PageContext,
        peer: &'c PeerJson,
        sections: &'c mut CompanySections,
    ) -> Added<'c> {
        Box::pin(async move {
            if peer.kind.is(NodeKind::Company)
                && !context.is_company()
                && peer.state == PeerState::Paired
            {
                let follow_offers = buying::sources::of_company(context, peer).await?;
                sections.side_cards = html! { (sections.side_cards) (follow_offers) };
            }
            Ok(())
        })
    }
}

fn category_name(word: &str) -> String {
    relays::category(lang(), word)
}
