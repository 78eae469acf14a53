//! The part of an answer's form in which a company decides about unlinked records.

use allod_api::{GuessesJson, RightWord, UnlinkedJson};
use allod_messages::record_text::{distinguishing_values, record_title};
use maud::{Html, html};

use crate::framework::{Choice, FormData, bdi, labelled_control, parts::*, record_path};

/// Renders the card of records that may be about the customer. Nothing is ticked, unless the
/// company ticked it in the form that it `sent`.
pub fn card_of_guesses(right: RightWord, guesses: &GuessesJson, sent: &FormData) -> Card {
    let probable = &guesses.probable;
    let ticked = sent.values("include");
    let effect = if right == RightWord::Erase {
        "page-probable-goes"
    } else {
        "page-probable-given"
    };
    let rests_on_own_word = probable
        .iter()
        .flat_map(|guess| &guess.evidence)
        .any(|evidence| evidence.own_word);

    let lines = html! {
        @for guess in probable { (hidden_field("seen", &guess.record)) }
        @if !probable.is_empty() || !guesses.found.is_empty() { (footnote(effect)) }
        @if rests_on_own_word { p.small.late { (say("page-probable-own-word")) } }
        @if guesses.more > 0 { (footnote(msg!("rights-probable-more", count = guesses.more))) }
    };
    Card::new("page-probable-title")
        .padded(lines)
        .part(render_choices("probable", probable, &ticked))
        .padded(render_search(sent.value("q"), &guesses.found))
        .part(render_choices("found", &guesses.found, &ticked))
}

fn render_search(words: &str, found: &[UnlinkedJson]) -> Html {
    let input =
        html! { input #q type="search" name="q" value=(words) autofocus[!words.is_empty()]; };
    html! {
        div.inline {
            (labelled_control("q", &say("page-probable-search"), input))
            button.second name="search" value="yes" formnovalidate { (say("page-search")) }
        }
        @if !words.is_empty() && found.is_empty() { p role="status" { (say("page-probable-no-other")) } }
    }
}

fn render_choices(list_id: &str, records: &[UnlinkedJson], ticked: &[&str]) -> Html {
    html! {
        @if !records.is_empty() {
            ul.rows id=(list_id) {
                @for (index, record) in records.iter().enumerate() {
                    (choice_row(&format!("{list_id}{index}"), record, ticked.contains(&record.record.as_str())))
                }
            }
        }
    }
}

fn choice_row(id: &str, guess: &UnlinkedJson, is_ticked: bool) -> Row {
    let title = record_title(&locale(), &guess.record, &guess.fields);
    let label = html! {
        b { (bdi(&title)) } " " span.hint { (bdi(&distinguishing_values(&locale(), &guess.fields))) }
        @for evidence in &guess.evidence {
            @let [same, source] = evidence.message_ids();
            " " span.hint { (say(same)) " " span.late[evidence.own_word] { (say(source)) } }
        }
    };

    let choice = Choice::checkbox("include", id, &guess.record).checked(is_ticked);
    Row::plain(choice.label(label)).action(row_link(
        record_path(&guess.record),
        "page-open",
        bdi(&title),
    ))
}
