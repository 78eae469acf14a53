//! Guesses which questions of a request a company's reply answers.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::Proceeding;
use itertools::Itertools;
use serde::Deserialize;
use strum::IntoEnumIterator;

use super::{standing, wording::label};
use crate::Lang;

/// A shorter line that also stands in the request may be a heading of the answer.
const QUOTED_MIN_BYTES: usize = 40;

#[derive(Deserialize)]
struct Phrases {
    questions: BTreeMap<String, Vec<String>>,
}

static PHRASES: LazyLock<Phrases> = data!("answers.toml");

/// The questions and paths of a request that a text mentions. This is a guess, and the person can
/// correct it.
pub fn covered(proceeding: &Proceeding, text: &str) -> Vec<String> {
    let text = text.to_lowercase().replace('_', " ");
    // A reply often quotes the request, whose own words prove nothing. Not every mail program marks
    // a quotation.
    let letters = proceeding
        .steps
        .iter()
        .filter_map(|step| step.letter.as_ref());
    let own = letters
        .map(|letter| letter.body.join(" ").to_lowercase())
        .join(" ");
    let is_quoted = |line: &str| {
        line.starts_with('>') || (line.len() >= QUOTED_MIN_BYTES && own.contains(line))
    };
    let text = text
        .lines()
        .filter(|line| !is_quoted(line.trim_end()))
        .join(" ");
    let mut asked = standing::asked(proceeding);

    asked.retain(|asked| match PHRASES.questions.get(asked) {
        Some(phrases) => phrases.iter().any(|phrase| text.contains(phrase)),
        None => {
            asked != "copy"
                && Lang::iter().any(|lang| text.contains(&label(asked, lang).to_lowercase()))
        }
    });
    asked
}
