//! Wording for a company's problems and unconfirmed purges, taken from the terminal's messages.

use maud::{Markup, html};

use super::locale::Locale;
use crate::{
    api::json::{GrantJson, PeerJson, Text},
    messages::Facts,
};

/// Renders a company's problems that do not stop the relationship.
pub fn about(locale: &Locale, peer: &PeerJson) -> Option<Markup> {
    let sentences = peer.concerns.iter().filter_map(|concern| {
        locale.terminal(&concern.id, &Facts::none().number("count", concern.count).text("peer", &peer.peer))
    });
    (!peer.concerns.is_empty()).then(|| html! { (sentences.collect::<Vec<_>>().join(" ")) })
}

/// Explains why the company has not confirmed a purge of one of these grants, unless it simply was not reached.
pub fn unconfirmed(locale: &Locale, grants: &[GrantJson]) -> Option<Markup> {
    let grant = grants.iter().find(|grant| matches!(grant.unconfirmed.as_text(), "heard" | "lost"))?;
    let id = if grant.unconfirmed.as_text() == "lost" { "purge-unconfirmed-lost" } else { "purge-unconfirmed-heard" };
    Some(html! { (locale.terminal(id, &Facts::none().text("peer", &grant.peer))?) })
}
