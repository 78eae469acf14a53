//! When the computer restarts: Allod stays locked, unless the person chose that the keyring opens it.

use axum::Router;
use maud::{Markup, html};
use serde_json::json;
use zeroize::Zeroizing;

use crate::{
    client::{ClientError, Url},
    page::{Choice, Field, Guest, Page, Sent, Shown, Speech, post},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/restart", post(change))
}

/// The box, with what it means beside it.
pub fn choice(speech: &Speech, ticked: bool) -> Markup {
    let hint = html! { (speech.word("page-keyring-means")) " " (speech.word("agent-keyring-means")) };
    Choice::new("checkbox", "auto", "auto", "yes").checked(ticked).titled(speech.word("page-keyring"), hint)
}

/// Its line in Settings.
pub fn setting(guest: &Guest) -> Markup {
    let (speech, chosen) = (&guest.speech, guest.page.uses_keyring());
    html! {
        li {
            h3 { (speech.word("page-restart-title")) } p { (speech.word(if chosen { "page-keyring-opens" } else { "page-restart-what" })) }
            details {
                summary { (speech.word("page-change-it")) }
                form.opened method="post" action=(guest.to("/settings/restart")) {
                    (choice(speech, chosen))
                    @if !chosen { (Field { name: "pass", label: speech.word("page-passphrase"), kind: "password", complete: "current-password", value: "" }) }
                    div.actions { button { (speech.word("page-save")) } }
                }
            }
        }
    }
}

async fn change(guest: Guest, sent: Sent) -> Shown {
    let (page, wanted, pass) = (&guest.page, sent.one("auto") == "yes", sent.exact("pass"));
    let wrong = if wanted == page.uses_keyring() {
        None
    } else if wanted {
        match guest.try_post(&Url::new("/v1/unlock"), json!({ "passphrase": pass })).await {
            Ok(_) if page.set_keyring(Some(Zeroizing::new(pass.to_owned()))).await => {
                page.start_at_login().await;
                None
            }
            Ok(_) => Some("page-keyring-failed"),
            Err(ClientError::Answered(_)) => Some("page-locked-wrong"),
            Err(error) => return Err(guest.trouble(&error)),
        }
    } else {
        (!page.set_keyring(None).await).then_some("page-keyring-stays")
    };
    Ok(guest.tell("/settings", html! { span.late[wrong.is_some()].best[wrong.is_none()] { (guest.speech.word(wrong.unwrap_or("page-saved"))) } }))
}
