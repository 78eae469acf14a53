//! Finds the shard of a screen, and says which shards a screen covers.

use allod_api::FindShard;
use allod_client::shards::format_shards;
use axum::{
    http::Uri,
    response::{IntoResponse, Redirect, Response},
};
use maud::{Html, html};

use super::{
    context::PageContext,
    page_error::PageError,
    parts::*,
    shards::{address_on_shard, routing_id},
};

impl PageContext {
    /// Returns the shard that has this id, unless it is this node's own.
    pub async fn find_other_shard(&self, id: &str) -> Result<Option<u8>, PageError> {
        let Some((own, _)) = self.page.host().shard_numbers_if_several() else {
            return Ok(None);
        };

        let client = self.page.client().with_fresh_scope();
        let answer = client
            .call(FindShard::new(id))
            .await
            .map_err(|error| self.error_screen(&error))?;
        Ok(answer.shard.filter(|shard| *shard != own))
    }

    /// Returns the context, or as the error a redirect if the address holds an id that another
    /// shard has.
    pub(super) async fn redirect_if_on_other_shard(self, address: &Uri) -> Result<Self, Response> {
        let Some(id) = routing_id(address.path()) else {
            return Ok(self);
        };
        if self.shard.is_some() {
            return Ok(self);
        }

        let other_shard = self
            .find_other_shard(id)
            .await
            .map_err(IntoResponse::into_response)?;
        let Some(shard) = other_shard else {
            return Ok(self);
        };

        if let Some(message) = &self.flash {
            self.set_flash(message.clone());
        }
        let target = address_on_shard(Some(shard), &address.to_string());
        Err(Redirect::temporary(&target).into_response())
    }

    /// Whether every shard has answered what this screen asked so far.
    pub fn have_all_shards_answered(&self) -> bool {
        self.client.missing().all().is_empty()
    }

    /// Renders a title that gives a count. While a shard is missing, a count of zero may be wrong,
    /// so the title says that instead.
    pub fn count_title(&self, count: usize, title: impl Phrase) -> Html {
        if count > 0 || self.have_all_shards_answered() {
            title.markup()
        } else {
            say("page-shards-incomplete")
        }
    }

    /// Says that customers are left out, if a shard is missing.
    pub(super) fn missing_shards_note(&self) -> Html {
        let missing = self.client.missing().all();
        html! {
            @if !missing.is_empty() {
                div #missing role="status" {
                    (Notice::warning(self.operator_hint(&missing)).title("page-shards-missing"))
                }
            }
        }
    }

    /// The sentence that names these shards for whoever can bring them back.
    pub fn operator_hint(&self, shards: &[u8]) -> Html {
        say(msg!(
            "page-shards-operator",
            count = shards.len(),
            shards = format_shards(shards)
        ))
    }

    /// Says with this message that a screen covers one shard only, if there are others.
    pub fn one_shard_note(&self, id: &str) -> Html {
        html! {
            @if let Some((own, _)) = self.page.host().shard_numbers_if_several() {
                (footnote(msg!(id, shard = self.shard.unwrap_or(own))))
            }
        }
    }

    /// Renders [`Self::one_shard_note`] for a screen that every shard has, with a link to each
    /// shard's.
    pub fn shard_navigation(&self, id: &str, path: &str) -> Html {
        let Some((own, all)) = self.page.host().shard_numbers_if_several() else {
            return Html::default();
        };

        let current = self.shard.unwrap_or(own);
        html! {
            nav.local aria-label=(say_text("page-shards-groups")) {
                @for shard in all {
                    @let is_current = (shard == current).then_some("true");
                    a href=(address_on_shard(Some(shard), path)) aria-current=[is_current] {
                        (msg!("page-shards-group", shard))
                    }
                }
            }
            (self.one_shard_note(id))
        }
    }
}
