//! The part of a company's screen that tells a person what it found when it checked their age.

use allod_api::{ListAgeChecks, PeerJson};
use maud::{Html, ToHtml};

use crate::{
    framework::{PageContext, PageError, parts::*},
    rights::new_request::request_path,
};

/// Renders the result of the company's newest check, if it has made one.
pub async fn kept_by(context: &PageContext, company: &PeerJson) -> Result<Html, PageError> {
    // A company's list has its own checks of the peer, and not the peer's.
    if context.is_company() {
        return Ok(Html::default());
    }

    let checks = context
        .list_first_page(ListAgeChecks::new(&company.id))
        .await?;
    let Some(newest) = checks.first() else {
        return Ok(Html::default());
    };
    let result = if newest.over_18 {
        "checked-you-over"
    } else {
        "checked-you-under"
    };

    let row = Row::new(result)
        .icon(Icon::Person)
        .line("checked-you-kept")
        .line(link_to(
            request_path(&company.id, "erase"),
            "page-lend-erase",
        ));
    Ok(Card::untitled().id("checked").part(rows([row])).to_html())
}
