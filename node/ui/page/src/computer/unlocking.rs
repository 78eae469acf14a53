//! Locks and unlocks a computer, and changes its passphrase. A phone has none.

use allod_api::{ChangePassphrase, Lock, Secret, ShowStatus, Unlock, Url, VaultState};
use allod_client::ClientError;
use allod_protocol::model::refusal::Code;
use axum::{http::StatusCode, response::Response, routing};
use maud::html;

use crate::{
    framework::{
        Field, FormData, PageContext, PageResult, Routes, context::MaybeLockedContext,
        document::bare_screen, labelled_control, parts::*, redirect, warning_span,
    },
    recovery::words_field,
};

pub fn routes() -> Routes {
    Routes::new()
        .post("/settings/passphrase", change_passphrase)
        .post("/settings/words", check_words)
        .post("/lock", lock)
        .route("/open", routing::get(ask_to_unlock).post(unlock))
}

async fn change_passphrase(context: PageContext, sent: FormData) -> PageResult {
    let new = sent
        .new_passphrase()
        .map_err(|wrong| context.redirect_with_message("/settings", warning_span(say(wrong))))?;
    let request = ChangePassphrase::new()
        .old(sent.secret("old"))
        .next(Secret::new(new));
    let done = if context.page.host().has_passphrase() {
        "page-passphrase-changed"
    } else {
        "page-passphrase-is-set"
    };

    match context.try_call(request).await {
        Ok(_) => Ok(context.redirect_with_success("/settings", done)),
        Err(ClientError::Rejected(error)) => Ok(
            context.redirect_with_message("/settings", warning_span(context.error_text(&error)))
        ),
        Err(error) => Err(context.error_screen(&error)),
    }
}

/// Checks the 24 words. The node does not keep them, so it can't say which one is wrong.
async fn check_words(context: PageContext, sent: FormData) -> PageResult {
    match context
        .try_call(Unlock::new().phrase(Secret::new(sent.value("words"))))
        .await
    {
        Ok(_) => Ok(context.redirect_with_success("/settings", "page-words-right")),
        Err(ClientError::Rejected(_)) => {
            Ok(context.redirect_with_message("/settings", failure_text("page-locked-wrong-words")))
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

async fn lock(context: PageContext) -> PageResult {
    context.call(Lock::new()).await?;
    Ok(redirect("/open"))
}

async fn ask_to_unlock(MaybeLockedContext(context): MaybeLockedContext) -> PageResult {
    if context.page.host().is_first_visit() {
        return Ok(redirect("/first"));
    }
    Ok(unlock_screen(&context, "", None).await)
}

/// Asks for the passphrase or the 24 words. The title says whether the node is locked or only the
/// session.
async fn unlock_screen(context: &PageContext, words: &str, wrong: Option<&str>) -> Response {
    let status = context.try_call(ShowStatus::new().brief(true)).await;
    let revocation_waits = status.as_ref().is_ok_and(|status| status.revocation_waits);
    let sealed = !status.is_ok_and(|status| status.vault == VaultState::Open);
    let (title, lead) = match (sealed, context.page.host().is_assistant_connected()) {
        (true, _) => ("page-locked-title", "page-locked-lead"),
        (false, true) => ("agent-door", "agent-door-why"),
        (false, false) => ("page-closed-title", "page-closed-lead"),
    };
    let action =
        context.form_action(Url::new("/open").with_param("then", &context.query.return_path()));
    let by_words = !words.is_empty();
    let is_passphrase_wrong = wrong.is_some() && !by_words;
    let has_passphrase = context.page.host().has_passphrase();
    let passphrase = html! {
        input #pass type="password" name="pass" autocomplete="current-password" autofocus[!by_words]
            aria-invalid=[is_passphrase_wrong.then_some("true")]
            aria-describedby=[is_passphrase_wrong.then_some("said")];
    };

    let content = html! {
        (PageHeader::new(title).icon(Icon::Lock).line(lead))
        @if let Some(wrong) = wrong {
            div.note #said { span.late { (say(wrong)) } }
        } @else if revocation_waits {
            (Notice::warning("page-locked-revocation-waits"))
        }
        form.stack method="post" action=(action) {
            @if has_passphrase { (labelled_control("pass", &say("page-passphrase"), passphrase)) }
            (submit("page-open"))
        }
        @if has_passphrase {
            details.fold open[by_words] {
                summary { (say("page-forgotten")) }
                form.part method="post" action=(action) {
                    (words_field(words, by_words))
                    (Field::new_passphrase("page-passphrase-new", false))
                    (secondary_submit("page-open"))
                }
            }
        }
    };
    bare_screen(StatusCode::OK, title, &content)
}

async fn unlock(MaybeLockedContext(context): MaybeLockedContext, sent: FormData) -> PageResult {
    let words = sent.value("words");
    let (request, wrong) = match sent.new_passphrase() {
        _ if words.is_empty() => (
            Unlock::new().passphrase(sent.secret("pass")),
            "page-locked-wrong",
        ),
        Err(wrong) => {
            return Ok(unlock_screen(&context, words, Some(wrong)).await);
        }
        _ => (
            Unlock::new().phrase(Secret::new(words)),
            "page-locked-wrong-words",
        ),
    };

    match context.try_call(request).await {
        Ok(_) => context.unlock_session(),
        Err(ClientError::Rejected(error))
            if matches!(
                error.code.known(),
                Some(Code::Locked | Code::Invalid | Code::Usage)
            ) =>
        {
            return Ok(unlock_screen(&context, words, Some(wrong)).await);
        }
        Err(error) => return Err(context.error_screen(&error)),
    }

    if !words.is_empty() {
        let request = ChangePassphrase::new().phrase(Secret::new(words));
        context
            .call(request.next(Secret::new(sent.untrimmed("p1"))))
            .await?;
        context.set_flash(success_text("page-passphrase-changed"));
    }
    Ok(redirect(context.query.return_path()))
}
