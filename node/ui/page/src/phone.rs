//! The features of a phone, which has the shared screens and knows only connected companies.

mod arrival;
mod bills;
mod browser_warnings;
mod install;
mod recovery_sheet;
mod restore;
mod setup;

use allod_api::{ListPeers, OptionalWord, RequestRight, RightWord, ShowPeer, Url};
use allod_messages::rights::path;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{NodeKind, PeerState},
};
use futures::FutureExt;
use maud::{Html, html};

use crate::{
    framework::{
        Features, FormData, NewsContext, PageContext, PageResult, ReplaceableScreen, Routes,
        Section, Tab, features::FeatureFuture, news::NewsSource, parse_choice, redirect,
        warning_span,
    },
    rights::new_request::{choose_company, choose_right},
    screens, terms,
};

/// The features of a phone, which need no operating system. They need a page whose host is a
/// phone's.
pub struct Phone;

impl Features for Phone {
    fn routes(&self) -> Routes {
        screens::routes()
            .merge([install::routes, bills::routes, arrival::routes])
            .merge([setup::routes, recovery_sheet::routes, restore::routes])
            .post("/requests", send_request)
            .get("/requests/new", new_request)
            .get("/move", screens::addresses::show_move)
    }

    fn tabs(&self, _: bool) -> &'static [Tab] {
        &[Tab::Today, Tab::Bills, Tab::Companies, Tab::Data]
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        let mut sources = screens::news::of_lending(reader);
        sources.push(bills::news(reader).boxed());
        sources.push(terms::news(reader).boxed());
        sources.push(recovery_sheet::news(reader).boxed());
        sources
    }

    fn section<'c>(
        &self,
        context: &'c PageContext,
        section: Section<'c>,
    ) -> FeatureFuture<'c, Html> {
        Box::pin(async move {
            match section {
                Section::RelayConsent(hosts) => Ok(html! {
                    @if context.phone().is_only_looking() { (browser_warnings::trust(context)) }
                    (browser_warnings::shared_domain(context, hosts))
                }),
                Section::BeforeLending(hosts) => {
                    let warnings = browser_warnings::before_lending(context, hosts).await?;
                    Ok(html! { (warnings) (install::before_lending(context)) })
                }
                Section::OnReceipt(peer) => {
                    let backup = browser_warnings::on_receipt(context, peer).await?;
                    Ok(html! { (backup) (install::offer(context)) })
                }
                Section::BelowNews => browser_warnings::on_today(context).await,
                Section::Settings => Ok(html! {
                    (install::setting(context))
                    (browser_warnings::trust(context))
                    (restore::setting(context))
                }),
                _ => Ok(Html::default()),
            }
        })
    }

    fn replace_screen<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> FeatureFuture<'c, ()> {
        Box::pin(async move {
            match screen {
                ReplaceableScreen::Record(record) => {
                    match bills::screen_of(context, record).await? {
                        Some(path) => Err(context.redirect_keeping_message(path).into()),
                        None => Ok(()),
                    }
                }
                ReplaceableScreen::NeedsRecoveryPhrase(return_path)
                    if !context.phone().has_sheet() =>
                {
                    Err(
                        redirect(Url::new(crate::recovery::SHEET).with_param("then", return_path))
                            .into(),
                    )
                }
                _ => Ok(()),
            }
        })
    }

    fn backups<'c>(
        &self,
        context: &'c PageContext,
    ) -> FeatureFuture<'c, (Option<Timestamp>, Html)> {
        Box::pin(async { Ok((context.phone().last_backup_at(), Html::default())) })
    }

    fn addressees<'c>(&self, context: &'c PageContext) -> FeatureFuture<'c, Vec<(String, String)>> {
        Box::pin(async {
            let mut peers = context.list_first_page(ListPeers::new()).await?;
            peers.retain(|peer| peer.kind.is(NodeKind::Company) && peer.state != PeerState::Closed);
            Ok(peers.into_iter().map(|peer| (peer.id, peer.peer)).collect())
        })
    }
}

/// Asks to which company a rights request goes, and then which right it uses.
async fn new_request(mut context: PageContext, form: FormData) -> PageResult {
    let Some(addressee) = form.non_empty("who") else {
        return choose_company(&context).await;
    };

    let peer = match context.try_call(ShowPeer::new(addressee)).await {
        Ok(peer) => peer,
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            return choose_company(&context).await;
        }
    };
    Ok(choose_right(
        &context,
        &form,
        [&peer.id, &peer.peer],
        Some(&peer),
        &Html::default(),
    ))
}

/// Sends a rights request and redirects to it. If the node refuses, shows the form with the reason.
async fn send_request(mut context: PageContext, form: FormData) -> PageResult {
    let right: RightWord =
        parse_choice(form.value("right")).map_err(|error| context.error_screen(&error))?;
    let request = RequestRight::new(form.value("who"), right).text(form.value("text"));

    match context.try_call(request).await {
        Ok(answer) => Ok(redirect(path(&answer.request.request))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            new_request(context, form).await
        }
    }
}
