//! The page of a company with several shards, which it calls groups.
//!
//! Lists cover the company, since the control API merges them. A screen about one customer, or about what a shard keeps
//! of them, is served whole from that shard, below `/shard/N`. Screens know nothing of this: the prefix is taken off a
//! request before it is routed, and put on the links and redirects that lead to another such screen.

use std::sync::{Arc, Weak};

use allod_api::FindShard;
use allod_client::shards::listed;
use allod_gateway::shards::Shards;
use axum::{
    Router,
    extract::{Request, State},
    http::{Uri, header::LOCATION},
    middleware::{self, Next},
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, PreEscaped, html};

use super::{Page, auth::PageContext, frame::PageError};

const PREFIX: &str = "/shard/";
/// The id of the refusal for a shard that does not answer.
pub const AWAY: &str = "node-gateway-shard-away";

/// Marks a request whose address named a shard.
#[derive(Clone, Copy)]
pub(super) struct OnShard(pub u8);

fn segments(address: &str) -> Vec<&str> {
    address.split(['?', '#']).next().unwrap_or_default().split('/').skip(1).collect()
}

/// The id by which the shard of a screen is found, if its address holds one.
fn id_in(address: &str) -> Option<&str> {
    match segments(address)[..] {
        ["customers" | "requests" | "asks" | "terms" | "receipts" | "give-back", id, ..] => {
            Some(id).filter(|id| id.get(1..2) == Some("-"))
        }
        _ => None,
    }
}

/// Whether a screen shows or changes what one shard keeps.
fn is_of_a_shard(address: &str) -> bool {
    id_in(address).is_some()
        || matches!(
            segments(address)[..],
            ["companies" | "gifts", _, ..]
                | ["take-back" | "taken-back" | "customer-list" | "data" | "add" | "set" | "remove" | "me", ..]
        )
}

/// The address of a screen on this shard. Without one, or for a screen of the whole company, it stays as it is.
#[must_use]
pub fn on_shard(shard: Option<u8>, address: &str) -> String {
    match shard {
        Some(shard) if is_of_a_shard(address) => format!("{PREFIX}{shard}{address}"),
        _ => address.to_owned(),
    }
}

/// Makes the links and forms of this markup lead to a shard. Quotation marks in a text are escaped, so that only our
/// own attributes are found.
#[must_use]
pub fn leading_to(shard: Option<u8>, markup: &Markup) -> Markup {
    if shard.is_none() {
        return markup.clone();
    }
    let (mut rewritten, mut is_address) = (Vec::new(), false);
    for piece in markup.0.split('"') {
        rewritten.push(if is_address && piece.starts_with('/') { on_shard(shard, piece) } else { piece.to_owned() });
        is_address = [" href=", " action=", " formaction="].iter().any(|attribute| piece.ends_with(attribute));
    }
    PreEscaped(rewritten.join("\""))
}

/// Serves these screens below each shard's prefix too.
pub(super) fn around(screens: Router, page: Page) -> Router {
    Router::new().fallback_service(screens).layer(middleware::from_fn_with_state(page, unprefixed))
}

async fn unprefixed(State(page): State<Page>, mut request: Request, next: Next) -> Response {
    let named = request.uri().path_and_query().and_then(|address| {
        let rest = address.as_str().strip_prefix(PREFIX)?;
        let (shard, address) = rest.split_at(rest.find('/')?);
        Some((shard.parse::<u8>().ok()?, address.parse::<Uri>().ok().filter(|_| is_of_a_shard(address))?))
    });
    let Some((shard, address)) = named.filter(|_| page.shards().is_some()) else { return next.run(request).await };
    *request.uri_mut() = address;
    request.extensions_mut().insert(OnShard(shard));
    let mut response = next.run(request).await;
    let onward = response.headers().get(LOCATION).and_then(|address| address.to_str().ok());
    if let Some(Ok(onward)) = onward.map(|address| on_shard(Some(shard), address).parse()) {
        response.headers_mut().insert(LOCATION, onward);
    }
    response
}

impl Page {
    /// Tells the page that its node is one of a company's shards.
    pub fn belongs_to(&self, shards: &Arc<Shards>) {
        self.0.shards.get_or_init(|| Arc::downgrade(shards));
    }

    fn shards(&self) -> Option<Arc<Shards>> {
        self.0.shards.get().and_then(Weak::upgrade)
    }

    /// The number of this node's shard and of all shards, unless it is known to be the only one.
    pub(super) fn several_shards(&self) -> Option<(u8, Vec<u8>)> {
        let shards = self.shards()?;
        let all = Vec::from_iter(shards.members().iter().map(|member| member.row.shard));
        (all.len() != 1).then(|| (shards.own(), all))
    }
}

impl PageContext {
    /// The shard that has this id, if it is another than this node's.
    pub async fn shard_of(&self, id: &str) -> Result<Option<u8>, PageError> {
        let Some((own, _)) = self.page.several_shards() else { return Ok(None) };
        let found = self.page.client().afresh().call(FindShard::new(id)).await;
        Ok(found.map_err(|error| self.trouble(&error))?.shard.filter(|shard| *shard != own))
    }

    /// Sends a request whose address holds an id on to the shard that has it.
    pub(super) async fn settled(self, address: &Uri) -> Result<Self, Response> {
        let Some(id) = id_in(address.path()).filter(|_| self.shard.is_none()) else { return Ok(self) };
        let Some(shard) = self.shard_of(id).await.map_err(IntoResponse::into_response)? else { return Ok(self) };
        self.said.iter().for_each(|said| self.say_next(said.clone()));
        Err(Redirect::temporary(&on_shard(Some(shard), &address.to_string())).into_response())
    }

    /// Whether every shard has answered what this screen asked so far.
    pub fn is_complete(&self) -> bool {
        self.client.missing().all().is_empty()
    }

    /// The title that gives a count. That there is nothing is not said while a shard is missing.
    pub fn counted(&self, count: usize, title: Markup) -> Markup {
        if count > 0 || self.is_complete() { title } else { self.locale.say("page-shards-incomplete") }
    }

    /// Says that customers are left out, if a shard is missing.
    pub(super) fn missing_note(&self) -> Markup {
        let missing = self.client.missing().all();
        html! {
            @if !missing.is_empty() {
                p.note #missing role="status" {
                    b { (self.locale.say("page-shards-missing")) } " " (self.tell_operator(&missing))
                }
            }
        }
    }

    /// The sentence that names these shards for whoever can bring them back.
    pub fn tell_operator(&self, shards: &[u8]) -> Markup {
        self.locale.say(msg!("page-shards-operator", count = shards.len(), shards = listed(shards)))
    }

    /// Says with this message that a screen covers one shard only, if there are others.
    pub fn one_shard_note(&self, id: &str) -> Markup {
        html! {
            @if let Some((own, _)) = self.page.several_shards() {
                p.soft { (self.locale.say(msg!(id, shard = self.shard.unwrap_or(own)))) }
            }
        }
    }

    /// The same for a screen that every shard has, with a link to each one's.
    pub fn shard_places(&self, id: &str, path: &str) -> Markup {
        let Some((own, all)) = self.page.several_shards() else { return Markup::default() };
        let current = self.shard.unwrap_or(own);
        html! {
            div.tight {
                (self.one_shard_note(id))
                nav.local aria-label=(self.locale.text("page-shards-groups")) {
                    @for shard in all {
                        a href=(on_shard(Some(shard), path)) aria-current=[(shard == current).then_some("true")] {
                            (self.locale.say(msg!("page-shards-group", shard)))
                        }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_our_own_links_to_what_a_shard_keeps_stay_on_that_shard() {
        let markup = html! {
            a href="/customers" {} a href="/customers/c-1/ask" {} a href="/requests/earlier" {}
            form action="/set?token=t" { input value="/data/a"; } p { r#" href="/data/b""# }
        };
        let expected = html! {
            a href="/customers" {} a href="/shard/2/customers/c-1/ask" {} a href="/requests/earlier" {}
            form action="/shard/2/set?token=t" { input value="/data/a"; } p { r#" href="/data/b""# }
        };
        assert_eq!(leading_to(Some(2), &markup).0, expected.0);
    }
}
