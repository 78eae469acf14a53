//! What is wrong with a company, and what it has not confirmed, in the terminal's sentences.

use maud::{Markup, html};
use serde_json::Value;

use super::{json::text, locale::Locale};
use crate::messages::Facts;

/// All that is wrong with a company although the relationship goes on.
pub fn about(locale: &Locale, peer: &Value) -> Option<Markup> {
    let sentences = peer["concerns"].as_array()?.iter().filter_map(|concern| {
        locale.terminal(text(&concern["id"]), &Facts::of_json(concern).text("peer", text(&peer["peer"])))
    });
    Some(html! { (sentences.collect::<Vec<_>>().join(" ")) })
}

/// Why the company has not confirmed that it dropped one of these grants, if more is known than that it was not reached.
pub fn unconfirmed(locale: &Locale, grants: &[Value]) -> Option<Markup> {
    let grant = grants.iter().find(|grant| matches!(text(&grant["unconfirmed"]), "heard" | "lost"))?;
    let id = if grant["unconfirmed"] == "lost" { "purge-unconfirmed-lost" } else { "purge-unconfirmed-heard" };
    Some(html! { (locale.terminal(id, &Facts::none().text("peer", text(&grant["peer"])))?) })
}
