//! The screens that only a phone has.

mod arrival;
mod browser_warnings;
mod install;
mod recovery_sheet;
mod restore;
mod setup;

use crate::framework::parts::{Icon, button_to, say};
use allod_api::Url;
use allod_protocol::model::time::Timestamp;
use axum::response::Response;
use futures::FutureExt;
use maud::{Html, html};

use crate::{
    framework::{
        NewsContext, PageContext, ReplaceableScreen, Routes, Screens, Section, module::Added,
        news::NewsSource, redirect,
    },
    recovery, terms,
};

/// The screens of a phone. They need a page whose host is a
/// phone's.
pub struct Phone;

impl Screens for Phone {
    fn routes(&self) -> Routes {
        install::routes().merge([
            arrival::routes,
            setup::routes,
            recovery_sheet::routes,
            restore::routes,
        ])
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        vec![
            terms::news(reader).boxed(),
            recovery_sheet::news(reader).boxed(),
        ]
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Html> {
        Box::pin(async move {
            match section {
                Section::RelayConsent(hosts) => Ok(html! {
                    @if context.phone().is_only_looking() { (browser_warnings::trust(context)) }
                    (browser_warnings::shared_domain(context, hosts))
                }),
                Section::BeforeLending(hosts) => {
                    let warnings = browser_warnings::shared_domain(context, hosts);
                    Ok(html! { (warnings) (install::before_lending(context)) })
                }
                Section::OnReceipt(peer) => {
                    let backup = browser_warnings::on_receipt(context, peer).await?;
                    Ok(html! { (backup) (install::offer(context)) })
                }
                Section::TodayAction => Ok(button_to(
                    "/connect",
                    html! { (Icon::Scan) (say("page-today-scan")) },
                )),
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

    fn replacement<'c>(
        &self,
        context: &'c PageContext,
        screen: ReplaceableScreen<'c>,
    ) -> Added<'c, Option<Response>> {
        let replacement = match screen {
            ReplaceableScreen::NeedsRecoveryPhrase(return_path) if !context.phone().has_sheet() => {
                Some(redirect(
                    Url::new(recovery::SHEET).with_param("then", return_path),
                ))
            }
            _ => None,
        };
        Box::pin(async { Ok(replacement) })
    }

    fn backups<'c>(&self, context: &'c PageContext) -> Added<'c, (Option<Timestamp>, Html)> {
        Box::pin(async { Ok((context.phone().last_backup_at(), Html::default())) })
    }
}
