//! Shows a computer's 24 words, and asks for three of them back.

use std::iter::repeat_with;

use itertools::Itertools;
use maud::{Html, html};
use rand_core::Rng;

use crate::{
    framework::{FormData, PageContext, labelled_control, parts::*},
    recovery::numbered_words,
};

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

/// Renders a computer's 24 words, and how to treat them.
pub fn words_list(words: &str) -> Html {
    html! {
        (Card::untitled().padded(numbered_words(words)))
        (Notice::new(Icon::Eye, "page-first-words-care").title("page-first-words-once"))
        (footnote("restore-words-where"))
    }
}

/// Renders a field for each word that is asked for.
pub fn word_fields(context: &PageContext, asked: [usize; 3]) -> Html {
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
