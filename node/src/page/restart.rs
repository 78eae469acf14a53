//! When the computer restarts: Allod stays locked, unless the person chose that the keyring opens it.

use axum::{
    Router,
    response::{IntoResponse, Redirect},
    routing::post,
};
use maud::{Markup, html};
use serde_json::json;
use tokio::task::spawn_blocking;
use zeroize::Zeroizing;

use super::{
    Page,
    door::Guest,
    frame::{Field, Sent, Shown},
    speech::Speech,
};
use crate::{
    client::{ClientError, Url},
    desktop::{autostart::Autostart, keyring},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/restart", post(change))
}

impl Page {
    /// Whether the keyring opens this home.
    #[must_use]
    pub fn uses_keyring(&self) -> bool {
        self.place().keyring
    }

    /// Puts the passphrase into the keyring, or with `None` takes it out. Returns whether the keyring did so; it is not used otherwise.
    pub async fn set_keyring(&self, passphrase: Option<Zeroizing<String>>) -> bool {
        let (home, wanted) = (self.0.home.clone(), passphrase.is_some());
        let done = spawn_blocking(move || keyring::set(&home, passphrase.as_deref().map(String::as_str)))
            .await
            .unwrap_or(false);
        self.place().keyring = wanted && done;
        self.settle();
        done
    }

    /// Returns whether the node is open now.
    pub(super) async fn open_by_keyring(&self) -> bool {
        let (home, chosen) = (self.0.home.clone(), self.uses_keyring());
        let Ok(Some(passphrase)) = spawn_blocking(move || chosen.then(|| keyring::get(&home))?).await else {
            return false;
        };
        self.0.client.post(&Url::new("/v1/unlock"), json!({ "passphrase": *passphrase })).await.is_ok()
    }

    /// Makes Allod start at login. If that fails, it still starts when it is opened.
    pub(super) async fn start_at_login(&self) {
        let home = self.0.home.clone();
        let _ = spawn_blocking(move || Autostart::on_desktop(&home).map(|entry| entry.install(None))).await;
    }
}

/// The box, with what it means beside it.
pub fn choice(speech: &Speech, ticked: bool) -> Markup {
    html! {
        div.choice {
            input #auto type="checkbox" name="auto" value="yes" checked[ticked];
            label for="auto" { b { (speech.word("page-keyring")) } " " span.hint { (speech.word("page-keyring-means")) " " (speech.word("agent-keyring-means")) } }
        }
    }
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
    guest.say_next(html! { span.late[wrong.is_some()].best[wrong.is_none()] { (guest.speech.word(wrong.unwrap_or("page-saved"))) } });
    Ok(Redirect::to("/settings").into_response())
}
