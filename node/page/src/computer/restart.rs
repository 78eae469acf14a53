//! The setting that lets the keyring unlock Allod after a restart. Without it, Allod stays locked.

use allod_api::{Secret, Unlock};
use allod_client::ClientError;
use maud::{Markup, html};
use zeroize::Zeroizing;

use crate::{
    framework::{Choice, Field, FormData, PageContext, PageResult, Routes, parts::*},
    screens::settings,
};

pub fn routes() -> Routes {
    Routes::new().post("/settings/restart", change)
}

/// Renders the checkbox with its explanation.
pub fn choice(ticked: bool) -> Markup {
    let hint = html! { (say("page-keyring-means")) " " (say("agent-keyring-means")) };
    Choice::checkbox("auto", "auto", "yes")
        .checked(ticked)
        .label_with_title("page-keyring", hint)
}

/// Renders its entry in Settings.
pub fn setting(context: &PageContext) -> Markup {
    let chosen = context.page.uses_keyring();
    let fields =
        html! { (choice(chosen)) @if !chosen { (Field::passphrase("pass", "page-passphrase")) } };
    let form = context.folded_form("page-change-it", "/settings/restart", "page-save", fields);
    settings::setting(
        "page-restart-title",
        if chosen {
            "page-keyring-opens"
        } else {
            "page-restart-what"
        },
        form,
    )
}

async fn change(context: PageContext, sent: FormData) -> PageResult {
    let page = &context.page;
    let wanted = sent.value("auto") == "yes";
    let pass = sent.untrimmed("pass");
    let wrong = if wanted == page.uses_keyring() {
        None
    } else if wanted {
        match context
            .try_call(Unlock::new().passphrase(Secret::new(pass)))
            .await
        {
            Ok(_)
                if page
                    .set_keyring(Some(Zeroizing::new(pass.to_owned())))
                    .await =>
            {
                page.enable_autostart().await;
                None
            }
            Ok(_) => Some("page-keyring-failed"),
            Err(ClientError::Rejected(_)) => Some("page-locked-wrong"),
            Err(error) => return Err(context.error_screen(&error)),
        }
    } else {
        (!page.set_keyring(None).await).then_some("page-keyring-stays")
    };

    Ok(context.redirect_with_message(
        "/settings",
        html! {
            span.late[wrong.is_some()].best[wrong.is_none()] { (say(wrong.unwrap_or("page-saved"))) }
        },
    ))
}
