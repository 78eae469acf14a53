//! The setting that lets the keyring unlock Allod after a restart. Without it, Allod stays locked.

use allod_api::{Secret, Unlock};
use allod_client::ClientError;
use axum::Router;
use maud::{Markup, html};
use zeroize::Zeroizing;

use crate::framework::{Choice, Field, FormData, Locale, Page, PageContext, PageResult, post};

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/restart", post(change))
}

/// Renders the checkbox with its explanation.
pub fn choice(locale: &Locale, ticked: bool) -> Markup {
    let hint = html! { (locale.say("page-keyring-means")) " " (locale.say("agent-keyring-means")) };
    Choice::new("checkbox", "auto", "auto", "yes").checked(ticked).titled(locale.say("page-keyring"), hint)
}

/// Renders its entry in Settings.
pub fn setting(context: &PageContext) -> Markup {
    let (locale, chosen) = (&context.locale, context.page.uses_keyring());
    html! {
        li {
            h3 { (locale.say("page-restart-title")) }
            p { (locale.say(if chosen { "page-keyring-opens" } else { "page-restart-what" })) }
            details {
                summary { (locale.say("page-change-it")) }
                form.opened method="post" action=(context.to("/settings/restart")) {
                    (choice(locale, chosen))
                    @if !chosen { (Field::passphrase("pass", locale.say("page-passphrase"))) }
                    (locale.submit("page-save"))
                }
            }
        }
    }
}

async fn change(context: PageContext, sent: FormData) -> PageResult {
    let (page, wanted, pass) = (&context.page, sent.one("auto") == "yes", sent.exact("pass"));
    let wrong = if wanted == page.uses_keyring() {
        None
    } else if wanted {
        match context.try_call(Unlock::new().passphrase(Secret::new(pass))).await {
            Ok(_) if page.set_keyring(Some(Zeroizing::new(pass.to_owned()))).await => {
                page.start_at_login().await;
                None
            }
            Ok(_) => Some("page-keyring-failed"),
            Err(ClientError::Answered(_)) => Some("page-locked-wrong"),
            Err(error) => return Err(context.trouble(&error)),
        }
    } else {
        (!page.set_keyring(None).await).then_some("page-keyring-stays")
    };
    Ok(context.tell(
        "/settings",
        html! {
            span.late[wrong.is_some()].best[wrong.is_none()] { (context.locale.say(wrong.unwrap_or("page-saved"))) }
        },
    ))
}
