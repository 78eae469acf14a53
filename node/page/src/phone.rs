//! The features of a phone, which has the shared screens and knows only connected companies.

mod first;
mod notes;
mod words;

use allod_api::{ListPeers, OptionalWord, RequestRight, RightWord, Url};
use allod_messages::rights::path;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{NodeKind, PeerState},
};
use futures::FutureExt;
use maud::Markup;

use crate::{
    framework::{
        Features, FormData, Handover, PageContext, PageResult, Reader, Routes, Section, Tab,
        chosen, features::Added, frame::TabLink, go, news::Source, warning_span,
    },
    rights::new::{choose_company, choose_right},
    screens, terms,
};

/// The features that need no operating system. They need a page whose host is a phone's.
pub struct Phone;

impl Features for Phone {
    fn routes(&self) -> Routes {
        screens::routes()
            .merge([first::routes, words::routes])
            .post("/requests", send_request)
            .get("/requests/new", new_request)
    }

    fn tabs(&self, _: bool) -> &'static [TabLink] {
        &[Tab::TODAY, Tab::DATA, Tab::COMPANIES, Tab::SETTINGS]
    }

    fn news<'c>(&self, reader: &'c Reader) -> Vec<Source<'c>> {
        let mut sources = screens::news::of_lending(reader);
        sources.push(terms::news(reader).boxed());
        sources
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Markup> {
        Box::pin(async move {
            match section {
                Section::Agreeing(hosts) => Ok(notes::shared_domain(context, hosts)),
                Section::Lending(peer) => notes::before_lending(context, peer).await,
                Section::BelowNews => notes::on_today(context).await,
                Section::Settings => Ok(notes::trust(context)),
                _ => Ok(Markup::default()),
            }
        })
    }

    fn take_over<'c>(&self, context: &'c PageContext, screen: Handover<'c>) -> Added<'c, ()> {
        Box::pin(async move {
            match screen {
                Handover::NeedsWords(then) if words::unconfirmed(context).await?.is_some() => {
                    Err(go(Url::new("/words").with_param("then", then)).into())
                }
                _ => Ok(()),
            }
        })
    }

    fn backups<'c>(&self, context: &'c PageContext) -> Added<'c, (Option<Timestamp>, Markup)> {
        Box::pin(async { Ok((context.phone().last_copy(), Markup::default())) })
    }

    fn addressees<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<(String, String)>> {
        Box::pin(async {
            let mut peers = context.items(ListPeers::new()).await?;
            peers.retain(|peer| peer.kind.is(NodeKind::Company) && peer.state != PeerState::Closed);
            Ok(peers.into_iter().map(|peer| (peer.id, peer.peer)).collect())
        })
    }
}

async fn new_request(context: PageContext, sent: FormData) -> PageResult {
    let Some(who) = sent.some("who") else {
        return choose_company(&context).await;
    };

    let peer = context.peer(who).await?;
    Ok(choose_right(
        &context,
        &sent,
        [&peer.id, &peer.peer],
        Some(&peer),
        &Markup::default(),
    ))
}

async fn send_request(mut context: PageContext, sent: FormData) -> PageResult {
    let right: RightWord = chosen(sent.one("right")).map_err(|error| context.trouble(&error))?;
    match context
        .try_call(RequestRight::new(sent.one("who"), right).text(sent.one("text")))
        .await
    {
        Ok(made) => Ok(go(path(&made.request.request))),
        Err(error) => {
            context.said = Some(warning_span(context.refusal(&error)?));
            new_request(context, sent).await
        }
    }
}
