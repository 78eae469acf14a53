//! The setting that lets the keyring unlock Allod after a restart. Without it, Allod stays locked.

use allod_api::{Secret, Unlock};
use allod_client::ClientError;
use maud::{Html, html};
use zeroize::Zeroizing;

use crate::framework::{Choice, Field, FormData, PageContext, PageResult, Routes, parts::*};

const PATH: &str = "/settings/restart";

pub fn routes() -> Routes {
    Routes::new().post(PATH, change)
}

/// Renders the checkbox, with what it means.
pub fn render_choice(is_ticked: bool) -> Html {
    let hint = html! { (say("page-keyring-means")) " " (say("agent-keyring-means")) };
    Choice::checkbox("auto", "auto", "yes")
        .checked(is_ticked)
        .label_with_title("page-keyring", hint)
}

/// Renders its disclosure in Settings.
pub fn setting(context: &PageContext) -> Html {
    let uses_keyring = context.page.uses_keyring();
    let fields = html! {
        (render_choice(uses_keyring))
        (footnote("page-restart-what"))
        @if !uses_keyring { (Field::passphrase("pass", "page-passphrase")) }
    };
    context.folded_form("page-restart-title", PATH, "page-save", fields)
}

async fn change(context: PageContext, sent: FormData) -> PageResult {
    let is_wanted = sent.value("auto") == "yes";
    let is_changed = is_wanted != context.page.uses_keyring();
    if is_changed && is_wanted {
        return store_passphrase(&context, sent.untrimmed("pass")).await;
    }
    if is_changed && !context.page.set_keyring(None).await {
        return Ok(context.redirect_with_message("/settings", failure_text("page-keyring-stays")));
    }
    Ok(context.redirect_with_success("/settings", "page-saved"))
}

/// Checks the passphrase, and puts it in the keyring.
async fn store_passphrase(context: &PageContext, passphrase: &str) -> PageResult {
    let refuse = |id| Ok(context.redirect_with_message("/settings", failure_text(id)));
    match context
        .try_call(Unlock::new().passphrase(Secret::new(passphrase)))
        .await
    {
        Ok(_) => {}
        Err(ClientError::Rejected(_)) => return refuse("page-locked-wrong"),
        Err(error) => return Err(context.error_screen(&error)),
    }

    let passphrase = Zeroizing::new(passphrase.to_owned());
    if !context.page.set_keyring(Some(passphrase)).await {
        return refuse("page-keyring-failed");
    }
    context.page.enable_autostart().await;
    Ok(context.redirect_with_success("/settings", "page-saved"))
}
