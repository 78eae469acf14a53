//! What follows the scan of a company's code: the fetch of its request, and the consent to a new
//! relay if the node asks for that.
//!
//! Fetching tells nobody who asks, so a link may start it. Connecting always takes a tap of the
//! person's.

use allod_api::{
    ErrorBody, ErrorId, NO_PREVIEW, PAIRING_DEADLINE, PreviewCode, PreviewJson, RELAYS_NOT_AGREED,
};
use allod_client::ClientError;
use allod_protocol::{model::refusal::Code, peer::pairing::invitation::parse_scanned};
use maud::{Html, html};

use super::{
    Aim, accept, refuse, relays_question,
    request_sheet::{self, render_stranger},
};
use crate::{
    asks::loan_form::render_namesake,
    framework::{PageContext, PageResult, parts::*, redirect},
};

/// How a code has reached the page.
#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    /// The person has put it into the form that connects.
    Form,
    /// It came as a link, which anybody can make.
    Link,
}

/// Fetches the request of a code, and leads to its sheet. The person has just agreed to these
/// `relays`.
pub async fn open(
    context: &PageContext,
    typed: &str,
    source: Source,
    relays: &[&str],
) -> PageResult {
    let client = context.page.client().clone().with_lang(lang());
    let request = PreviewCode::new(typed).relays(relays);
    let preview = match client.call_within(request, PAIRING_DEADLINE).await {
        Ok(preview) => Some(preview),
        Err(ClientError::Rejected(error)) if error.id == NO_PREVIEW => None,
        Err(ClientError::Rejected(error)) if error.code != Code::Locked => {
            return explain(context, typed, &error).await;
        }
        Err(error) => return Err(context.error_screen(&error)),
    };

    match preview {
        Some(preview) if !preview.needs_words() => {
            // A phone's tab may be reloaded at any time, and then finds the request again.
            let url = request_sheet::path(&preview.id)
                .with_optional_param("text", context.is_phone().then_some(typed))
                .with_optional_param("agreed", (!relays.is_empty()).then_some("yes"));
            Ok(redirect(url))
        }
        // Agreeing to a relay is no yes to the connection.
        _ if source == Source::Form && relays.is_empty() => {
            accept(context, typed, Aim::Company, relays).await
        }
        preview => connect_question(context, typed, preview.as_ref()).await,
    }
}

/// Shows why a code has brought no request, and what can be done about it.
async fn explain(context: &PageContext, typed: &str, error: &ErrorBody) -> PageResult {
    if error.id == RELAYS_NOT_AGREED {
        let named = Vec::from_iter(error.fact("relays").split(", "));
        return relays_question(context, typed, Aim::Company, &named).await;
    }

    let is_of_other_version =
        error.id == ErrorId::InvitationNewer || error.id == ErrorId::CodeOlder;
    let why = if parse_scanned(typed).is_err() && !is_of_other_version {
        say_text("page-connect-not-a-code")
    } else {
        context.error_text(error)
    };
    refuse(context, typed, Aim::Company, why).await
}

/// Asks before an invitation is used, whose six words are compared next. That of a person has no
/// `preview`.
async fn connect_question(
    context: &PageContext,
    typed: &str,
    preview: Option<&PreviewJson>,
) -> PageResult {
    let (title, identity, namesake) = match preview {
        Some(preview) => (
            msg!("page-by-code-title", peer = &preview.name),
            render_stranger(preview),
            preview.namesake.as_ref(),
        ),
        None => ("page-invitation-title".into(), Html::default(), None),
    };

    let form = html! {
        (hidden_field("text", typed))
        (hidden_field("connect", "yes"))
        (confirm_or_leave("page-invitation-words", "label-connect", "/"))
    };
    context.sheet(&title).show(html! {
        (heading(title, identity))
        (render_namesake(namesake))
        (context.upload_form("/connect", form))
    })
}
