//! The page of a company with several shards, which it calls groups.
//!
//! Lists cover the company, since the control API merges them. A screen about one customer, or
//! about what a shard keeps of them, is served whole from that shard, below `/shard/N`. Screens
//! know nothing of this: the prefix is taken off a request before it is routed, and put on the
//! links and redirects that lead to another such screen.

use maud::{Markup, PreEscaped};

pub const PREFIX: &str = "/shard/";
/// The id of the refusal for a shard that does not answer.
pub const AWAY: &str = "node-gateway-shard-away";
/// The attributes whose value is the address of a screen.
const ADDRESS_ATTRIBUTES: [&str; 4] = [" href=", " action=", " formaction=", " data-refresh="];

/// Marks a request whose address named a shard.
#[derive(Clone, Copy)]
pub struct OnShard(pub u8);

fn segments(address: &str) -> Vec<&str> {
    address
        .split(['?', '#'])
        .next()
        .unwrap_or_default()
        .split('/')
        .skip(1)
        .collect()
}

/// The id by which the shard of a screen is found, if its address holds one.
pub(super) fn id_in(address: &str) -> Option<&str> {
    match segments(address)[..] {
        [
            "customers" | "requests" | "asks" | "terms" | "receipts" | "give-back" | "messages",
            id,
            ..,
        ] => Some(id).filter(|id| id.get(1..2) == Some("-")),
        _ => None,
    }
}

/// Whether a screen shows or changes what one shard keeps.
pub fn is_of_a_shard(address: &str) -> bool {
    id_in(address).is_some()
        || matches!(
            segments(address)[..],
            ["companies" | "gifts", _, ..]
                | [
                    "take-back"
                        | "taken-back"
                        | "customer-list"
                        | "data"
                        | "add"
                        | "set"
                        | "remove"
                        | "me",
                    ..
                ]
        )
}

/// The address of a screen on this shard. Without one, or for a screen of the whole company, it
/// stays as it is.
#[must_use]
pub fn on_shard(shard: Option<u8>, address: &str) -> String {
    match shard {
        Some(shard) if is_of_a_shard(address) => format!("{PREFIX}{shard}{address}"),
        _ => address.to_owned(),
    }
}

/// Makes the links and forms of this markup lead to a shard. Quotation marks in a text are escaped,
/// so that only our own attributes are found.
#[must_use]
pub fn leading_to(shard: Option<u8>, markup: &Markup) -> Markup {
    if shard.is_none() {
        return markup.clone();
    }

    let mut rewritten = Vec::new();
    let mut is_address = false;
    for piece in markup.0.split('"') {
        rewritten.push(if is_address && piece.starts_with('/') {
            on_shard(shard, piece)
        } else {
            piece.to_owned()
        });
        is_address = ADDRESS_ATTRIBUTES
            .iter()
            .any(|attribute| piece.ends_with(attribute));
    }
    PreEscaped(rewritten.join("\""))
}

#[cfg(test)]
mod tests {
    use maud::html;

    use super::*;

    #[test]
    fn only_our_own_links_to_what_a_shard_keeps_stay_on_that_shard() {
        let markup = html! {
            a href="/customers" {} a href="/customers/c-1/ask" {} a href="/requests/earlier" {}
            form action="/set?token=t" { input value="/data/a"; } p { r#" href="/data/b""# }
            div data-refresh="/customers/c-1/values" {}
        };
        let expected = html! {
            a href="/customers" {} a href="/shard/2/customers/c-1/ask" {} a href="/requests/earlier" {}
            form action="/shard/2/set?token=t" { input value="/data/a"; } p { r#" href="/data/b""# }
            div data-refresh="/shard/2/customers/c-1/values" {}
        };
        assert_eq!(leading_to(Some(2), &markup).0, expected.0);
    }
}
