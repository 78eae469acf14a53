//! Guesses which questions of a request a company's reply answers.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::Proceeding;
use allod_messages::Lang;
use itertools::Itertools;
use serde::Deserialize;
use strum::IntoEnumIterator;

use super::{standing, wording::path_label};

/// A shorter line that also stands in the request may be a heading of the answer.
const QUOTED_MIN_BYTES: usize = 40;

#[derive(Deserialize)]
struct Phrases {
    questions: BTreeMap<String, Vec<String>>,
}

static PHRASES: LazyLock<Phrases> = data!("answers.toml");

/// The questions and paths of a request that a text mentions. This is a guess, and the person can
/// correct it.
pub fn covered_questions(proceeding: &Proceeding, text: &str) -> Vec<String> {
    let text = unquoted_text(proceeding, text);
    let mut questions = standing::questions_and_paths(proceeding);
    questions.retain(|question| mentions(&text, question));
    questions
}

/// Returns a company's reply in lower case and on one line, without the lines that quote our own
/// letters, since those would seem to answer every question. Not every mail program marks a
/// quotation with `>`, so long lines are also compared with the letters.
fn unquoted_text(proceeding: &Proceeding, reply: &str) -> String {
    let letters = proceeding
        .steps
        .iter()
        .filter_map(|step| step.letter.as_ref());
    let own_text = letters
        .map(|letter| letter.body.join(" ").to_lowercase())
        .join(" ");
    let is_quoted = |line: &str| {
        line.starts_with('>') || (line.len() >= QUOTED_MIN_BYTES && own_text.contains(line))
    };

    let reply = reply.to_lowercase().replace('_', " ");
    reply
        .lines()
        .filter(|line| !is_quoted(line.trim_end()))
        .join(" ")
}

/// Whether a text has one of the phrases of a question, or the label of a path.
fn mentions(text: &str, question: &str) -> bool {
    match PHRASES.questions.get(question) {
        Some(phrases) => phrases.iter().any(|phrase| text.contains(phrase)),
        // Only records show that a copy came.
        None if question == "copy" => false,
        None => Lang::iter().any(|lang| text.contains(&path_label(question, lang).to_lowercase())),
    }
}
