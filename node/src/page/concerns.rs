//! What is wrong with a company, and what it has not confirmed, in the terminal's sentences.

use maud::{Markup, html};

use super::locale::Locale;
use crate::{
    api::json::{GrantJson, PeerJson, Text},
    messages::Facts,
};

/// All that is wrong with a company although the relationship goes on.
pub fn about(locale: &Locale, peer: &PeerJson) -> Option<Markup> {
    let sentences = peer.concerns.iter().filter_map(|concern| {
        locale.terminal(&concern.id, &Facts::none().number("count", concern.count).text("peer", &peer.peer))
    });
    (!peer.concerns.is_empty()).then(|| html! { (sentences.collect::<Vec<_>>().join(" ")) })
}

/// Why the company has not confirmed that it dropped one of these grants, if more is known than that it was not reached.
pub fn unconfirmed(locale: &Locale, grants: &[GrantJson]) -> Option<Markup> {
    let grant = grants.iter().find(|grant| matches!(grant.unconfirmed.as_text(), "heard" | "lost"))?;
    let id = if grant.unconfirmed.as_text() == "lost" { "purge-unconfirmed-lost" } else { "purge-unconfirmed-heard" };
    Some(html! { (locale.terminal(id, &Facts::none().text("peer", &grant.peer))?) })
}
