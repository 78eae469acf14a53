//! The part of a company's screen that tells a person what it found when it checked their age.

use allod_api::{ListAgeChecks, PeerJson};
use maud::{Markup, html};

use crate::{
    framework::{PageContext, PageError, parts::*},
    rights::new_request::request_path,
};

pub async fn kept_by(context: &PageContext, company: &PeerJson) -> Result<Markup, PageError> {
    // A company's list has its own checks of the peer, and not the peer's.
    let checks = if context.is_company() {
        Vec::new()
    } else {
        context
            .list_first_page(ListAgeChecks::new(&company.id))
            .await?
    };
    Ok(html! {
        @if let Some(newest) = checks.first() {
            section.note #checked {
                p { (say_about(if newest.over_18 { "checked-you-over" } else { "checked-you-under" }, &company.peer)) }
                (link_line(request_path(&company.id, "erase"), "checked-ask-to-delete"))
            }
        }
    })
}
