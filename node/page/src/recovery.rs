//! The parts of screens that show the 24 words, check them, and restore a backup with them.

use std::{io::Cursor, iter::repeat_with};

use allod_core::{
    backup::ClosedBackup,
    failure::Failure,
    restore::{fetch_backup, read_backup},
};
use allod_messages::Messages;
use allod_protocol::model::time::Timestamp;
use axum::{body::Bytes, http::StatusCode, response::Response};
use itertools::Itertools;
use maud::{Markup, html};
use rand_core::Rng;

use crate::framework::{
    Field, FormData, PageContext, document::bare_screen, labelled_control, parts::*, warning_span,
};

impl PageContext {
    /// Renders the status message of the previous step.
    pub fn said_first(&self) -> Markup {
        html! { @if let Some(said) = &self.flash { div.note #said role="status" { (said) } } }
    }
}

pub fn why_failed(failure: Failure) -> Markup {
    warning_span(Messages::of(lang()).text(msg!(failure.id, ..failure.facts.into())))
}

/// Picks the numbers of three different words, from 1 and in order.
pub fn three_of_24() -> [usize; 3] {
    let mut rng = allod_platform::rng();
    let numbers = repeat_with(|| (rng.next_u32() % 24) as usize + 1)
        .unique()
        .take(3);
    numbers
        .sorted()
        .collect_array()
        .expect("three numbers were taken")
}

/// Renders the 24 words, and how to treat them.
pub fn words_list(words: &str) -> Markup {
    let list =
        html! { ol.words.long lang="en" { @for word in words.split(' ') { li { (word) } } } };
    html! {
        (Card::untitled().padded(list))
        (Notice::new(Icon::Eye, "page-first-words-care").title("page-first-words-once"))
    }
}

/// Renders a field for each word that is asked for.
pub fn word_fields(context: &PageContext, asked: [usize; 3]) -> Markup {
    let is_retry = context.flash.is_some();
    html! {
        @for number in asked {
            @let name = format!("w{number}");
            (labelled_control(&name, &say(msg!("page-first-word", number)), html! {
                input id=(name) name=(name) autofocus[is_retry && number == asked[0]]
                    aria-describedby=[is_retry.then_some("said")] autocomplete="off"
                    autocapitalize="none" spellcheck="false";
            }))
        }
    }
}

/// Whether the form of [`word_fields`] has the right words.
pub fn are_right(words: &str, asked: [usize; 3], sent: &FormData) -> bool {
    let words: Vec<&str> = words.split(' ').collect();
    asked.iter().all(|number| {
        sent.value(&format!("w{number}"))
            .eq_ignore_ascii_case(words[number - 1])
    })
}

/// Renders the field for all 24 words.
pub fn words_field(typed: &str, is_wrong: bool) -> Markup {
    let area = html! {
        textarea #words name="words" required autocomplete="off" autocapitalize="none" spellcheck="false" lang="en"
            autofocus[is_wrong] aria-describedby=[is_wrong.then_some("said")]
        {
            (typed)
        }
    };
    labelled_control("words", &say("page-words-word"), area)
}

/// Asks for a backup and the words, and for whatever `more_fields` has.
pub fn restore_screen(context: &PageContext, more_fields: Markup) -> Response {
    let file = html! { input #file type="file" name="file"; };
    let content = html! {
        (headline("page-restore-title"))
        (context.said_first())
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action("/first/restore")) {
            div.fields {
                (labelled_control("file", &say("page-restore-file"), file))
                (Field::text("market", "page-restore-market", ""))
            }
            (words_field("", false))
            (more_fields)
            (submit_or("page-restore-do", "/first", "page-first-back"))
        }
    };
    bare_screen(StatusCode::OK, "page-restore-title", &content)
}

/// The backup that the form of [`restore_screen`] holds or names, with the name of its file or
/// market.
///
/// # Errors
/// The sentence that says why there is none.
pub async fn sent_backup(
    context: &PageContext,
    sent: &FormData,
    mut files: Vec<(String, Bytes)>,
) -> Result<(ClosedBackup<Cursor<Bytes>>, String), Markup> {
    let (path, bytes) = match (files.pop(), sent.non_empty("market")) {
        (Some(file), None) => file,
        (None, Some(market)) => {
            let fetched = fetch_backup(
                context.client.environment(),
                market,
                sent.untrimmed("words"),
            )
            .await;
            fetched
                .map(|(bytes, market)| (market, bytes.into()))
                .map_err(why_failed)?
        }
        _ => return Err(failure_text("page-restore-one")),
    };
    Ok((
        read_backup(Cursor::new(bytes), &path).map_err(why_failed)?,
        path,
    ))
}

/// Says that a backup of this time was restored. Only the person can tell whether a market gave her
/// the newest.
pub fn restored(at: Timestamp) -> Markup {
    html! { (say("page-restored")) " " (msg!("page-restored-at", day = at, time = locale().time_of_day(at))) }
}
