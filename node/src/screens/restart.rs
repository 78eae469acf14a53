//! The setting that lets the keyring unlock Allod after a restart. Without it, Allod stays locked.

use axum::Router;
use maud::{Markup, html};
use serde_json::json;
use zeroize::Zeroizing;

use crate::{
    client::{ClientError, Url},
    page::{Choice, Field, Locale, Page, PageContext, Sent, Shown, post},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/restart", post(change))
}

/// Renders the checkbox with its explanation.
pub fn choice(locale: &Locale, ticked: bool) -> Markup {
    let hint = html! { (locale.word("page-keyring-means")) " " (locale.word("agent-keyring-means")) };
    Choice::new("checkbox", "auto", "auto", "yes").checked(ticked).titled(locale.word("page-keyring"), hint)
}

/// Renders its entry in Settings.
pub fn setting(context: &PageContext) -> Markup {
    let (locale, chosen) = (&context.locale, context.page.uses_keyring());
    html! {
        li {
            h3 { (locale.word("page-restart-title")) }
            p { (locale.word(if chosen { "page-keyring-opens" } else { "page-restart-what" })) }
            details {
                summary { (locale.word("page-change-it")) }
                form.opened method="post" action=(context.to("/settings/restart")) {
                    (choice(locale, chosen))
                    @if !chosen {
                        (Field {
                            name: "pass",
                            label: locale.word("page-passphrase"),
                            kind: "password",
                            complete: "current-password",
                            value: "",
                        })
                    }
                    div.actions { button { (locale.word("page-save")) } }
                }
            }
        }
    }
}

async fn change(context: PageContext, sent: Sent) -> Shown {
    let (page, wanted, pass) = (&context.page, sent.one("auto") == "yes", sent.exact("pass"));
    let wrong = if wanted == page.uses_keyring() {
        None
    } else if wanted {
        match context.try_post(&Url::new("/v1/unlock"), json!({ "passphrase": pass })).await {
            Ok(()) if page.set_keyring(Some(Zeroizing::new(pass.to_owned()))).await => {
                page.start_at_login().await;
                None
            }
            Ok(()) => Some("page-keyring-failed"),
            Err(ClientError::Answered(_)) => Some("page-locked-wrong"),
            Err(error) => return Err(context.trouble(&error)),
        }
    } else {
        (!page.set_keyring(None).await).then_some("page-keyring-stays")
    };
    Ok(context.tell(
        "/settings",
        html! {
            span.late[wrong.is_some()].best[wrong.is_none()] { (context.locale.word(wrong.unwrap_or("page-saved"))) }
        },
    ))
}
