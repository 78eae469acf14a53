//! The page of a company with several shards, which it calls groups.
//!
//! Lists cover the whole company, since the control API merges them. A screen about one customer,
//! or about what a shard stores of them, is served entirely from that shard, below `/shard/N`.
//! Screens know nothing of this: the prefix is removed from a request before it is routed, and
//! added to the links and redirects that lead to another such screen.

use allod_messages::HtmlExt;
use maud::Html;

/// What stands before a shard's number in an address.
pub const SHARD_PREFIX: &str = "/shard/";
/// The id of the refusal for a shard that does not answer.
pub const SHARD_AWAY_ERROR: &str = "node-gateway-shard-away";
/// The attributes whose value is the address of a screen.
const ADDRESS_ATTRIBUTES: [&str; 4] = [" href=", " action=", " formaction=", " data-refresh="];

/// Marks a request whose address named a shard.
#[derive(Clone, Copy)]
pub struct OnShard(pub u8);

fn path_segments(address: &str) -> Vec<&str> {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    path.split('/').skip(1).collect()
}

/// The id by which the shard of a screen is found, if its address holds one.
pub(super) fn routing_id(address: &str) -> Option<&str> {
    match path_segments(address)[..] {
        [
            "customers" | "requests" | "asks" | "terms" | "receipts" | "give-back" | "messages",
            id,
            ..,
        ] if is_id(id) => Some(id),
        _ => None,
    }
}

/// Whether a segment is an id, which begins with a letter for its type and a hyphen.
fn is_id(segment: &str) -> bool {
    segment.get(1..2) == Some("-")
}

/// Whether the screen at this address shows or changes what one shard stores.
pub fn is_single_shard_screen(address: &str) -> bool {
    match path_segments(address)[..] {
        ["companies" | "gifts", _, ..] => true,
        ["take-back" | "taken-back" | "customer-list", ..] => true,
        ["data" | "add" | "set" | "remove" | "me", ..] => true,
        _ => routing_id(address).is_some(),
    }
}

/// The address of a screen on this shard. Without one, or for a screen of the whole company, it
/// stays as it is.
#[must_use]
pub fn address_on_shard(shard: Option<u8>, address: &str) -> String {
    match shard {
        Some(shard) if is_single_shard_screen(address) => format!("{SHARD_PREFIX}{shard}{address}"),
        _ => address.to_owned(),
    }
}

/// Makes the links and forms of this markup lead to a shard. Quotation marks in a text are escaped,
/// so that only our own attributes are found.
#[must_use]
pub fn rewrite_links_for_shard(shard: Option<u8>, markup: &Html) -> Html {
    if shard.is_none() {
        return markup.clone();
    }

    let mut rewritten = Vec::new();
    let mut is_address = false;
    for piece in markup.source().split('"') {
        if is_address && piece.starts_with('/') {
            rewritten.push(address_on_shard(shard, piece));
        } else {
            rewritten.push(piece.to_owned());
        }
        // The next piece is the value of the attribute with which this one ends.
        is_address = ADDRESS_ATTRIBUTES
            .iter()
            .any(|attribute| piece.ends_with(attribute));
    }
    Html::from_already_escaped(rewritten.join("\""))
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
            a href="/customers" {} a href="/shard/2/customers/c-1/ask" {}
            a href="/requests/earlier" {}
            form action="/shard/2/set?token=t" { input value="/data/a"; } p { r#" href="/data/b""# }
            div data-refresh="/shard/2/customers/c-1/values" {}
        };
        assert_eq!(
            rewrite_links_for_shard(Some(2), &markup).source(),
            expected.source()
        );
    }
}
