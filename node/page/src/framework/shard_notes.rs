//! Finds the shard of a screen, and says which shards a screen covers.

use allod_api::FindShard;
use allod_client::shards::format_shards;
use axum::{
    http::Uri,
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, html};

use super::{
    context::PageContext,
    frame::PageError,
    parts::*,
    shards::{id_in, on_shard},
};

impl PageContext {
    /// The shard that has this id, if it is another than this node's.
    pub async fn shard_of(&self, id: &str) -> Result<Option<u8>, PageError> {
        let Some((own, _)) = self.page.host().several_shards() else {
            return Ok(None);
        };
        let found = self
            .page
            .client()
            .with_fresh_scope()
            .call(FindShard::new(id))
            .await;
        Ok(found
            .map_err(|error| self.trouble(&error))?
            .shard
            .filter(|shard| *shard != own))
    }

    /// Sends a request whose address holds an id on to the shard that has it.
    pub(super) async fn settled(self, address: &Uri) -> Result<Self, Response> {
        let Some(id) = id_in(address.path()) else {
            return Ok(self);
        };
        if self.shard.is_some() {
            return Ok(self);
        }

        let Some(shard) = self
            .shard_of(id)
            .await
            .map_err(IntoResponse::into_response)?
        else {
            return Ok(self);
        };

        self.said
            .iter()
            .for_each(|said| self.say_next(said.clone()));
        Err(Redirect::temporary(&on_shard(Some(shard), &address.to_string())).into_response())
    }

    /// Whether every shard has answered what this screen asked so far.
    pub fn is_complete(&self) -> bool {
        self.client.missing().all().is_empty()
    }

    /// The title that gives a count. That there is nothing is not said while a shard is missing.
    pub fn counted(&self, count: usize, title: impl Phrase) -> Markup {
        if count > 0 || self.is_complete() {
            title.markup()
        } else {
            say("page-shards-incomplete")
        }
    }

    /// Says that customers are left out, if a shard is missing.
    pub(super) fn missing_note(&self) -> Markup {
        let missing = self.client.missing().all();
        html! {
            @if !missing.is_empty() {
                p.note #missing role="status" {
                    (bold("page-shards-missing")) " " (self.tell_operator(&missing))
                }
            }
        }
    }

    /// The sentence that names these shards for whoever can bring them back.
    pub fn tell_operator(&self, shards: &[u8]) -> Markup {
        say(msg!(
            "page-shards-operator",
            count = shards.len(),
            shards = format_shards(shards)
        ))
    }

    /// Says with this message that a screen covers one shard only, if there are others.
    pub fn one_shard_note(&self, id: &str) -> Markup {
        html! {
            @if let Some((own, _)) = self.page.host().several_shards() {
                (aside(msg!(id, shard = self.shard.unwrap_or(own))))
            }
        }
    }

    /// The same for a screen that every shard has, with a link to each one's.
    pub fn shard_places(&self, id: &str, path: &str) -> Markup {
        let Some((own, all)) = self.page.host().several_shards() else {
            return Markup::default();
        };

        let current = self.shard.unwrap_or(own);
        html! {
            div.tight {
                (self.one_shard_note(id))
                nav.local aria-label=(say_text("page-shards-groups")) {
                    @for shard in all {
                        a href=(on_shard(Some(shard), path)) aria-current=[(shard == current).then_some("true")] {
                            (msg!("page-shards-group", shard))
                        }
                    }
                }
            }
        }
    }
}
