//! The part of an answer's form in which a company decides about unlinked records.

use allod_api::{GuessesJson, RightWord, UnlinkedJson};
use allod_messages::record_text::{distinguishing_values, record_title};
use maud::{Markup, html};

use crate::framework::{Choice, FormData, bdi, parts::*, record_path};

/// Nothing is ticked, unless the company ticked it in the form that it `sent`.
pub fn fieldset(right: RightWord, guesses: &GuessesJson, sent: &FormData) -> Markup {
    let ticked = sent.values("include");
    let words = sent.value("q");
    let GuessesJson {
        probable,
        more,
        found,
    } = guesses;
    let list = |name: &str, records: &[UnlinkedJson]| {
        html! {
            ul.ledger id=(name) {
                @for (place, one) in records.iter().enumerate() {
                    li { (record(&format!("{name}{place}"), one, ticked.contains(&one.record.as_str()))) }
                }
            }
        }
    };

    html! {
        fieldset.part {
            legend { (msg!("page-probable-title", count = probable.len() as u64 + more)) }
            @if !probable.is_empty() { (paragraph("page-probable-guess")) }
            (paragraph(if right == RightWord::Erase { "page-probable-goes" } else { "page-probable-given" }))
            @if probable.iter().flat_map(|one| &one.evidence).any(|one| one.own_word) {
                (untitled_note("rights-own-word-warning"))
            }
            @for one in probable { (hidden_field("seen", &one.record)) }
            (list("probable", probable))
            @if *more > 0 { p { (msg!("rights-probable-more", count = *more)) } }
            div.field {
                label for="q" { (with_hint("page-probable-search", "page-probable-search-why")) }
                div.search {
                    input #q type="search" name="q" value=(words) autofocus[!words.is_empty()];
                    button.second name="search" value="yes" formnovalidate { (say("page-search")) }
                }
            }
            @if !words.is_empty() && found.is_empty() { p role="status" { (say("page-probable-no-other")) } }
            (list("found", found))
        }
    }
}

fn record(id: &str, one: &UnlinkedJson, is_ticked: bool) -> Markup {
    let title = record_title(&locale(), &one.record, &one.fields);
    let label = html! {
        b { (bdi(&title)) } " " span.hint.yours { (bdi(&distinguishing_values(&locale(), &one.fields))) }
        @for evidence in &one.evidence {
            @let [same, by] = evidence.message_ids();
            " " span.hint { (say(same)) " " span.late[evidence.own_word] { (say(by)) } }
        }
    };
    html! {
        (Choice::checkbox("include", id, &one.record).checked(is_ticked).label(label))
        a.small href=(record_path(&one.record)) { (with_screen_reader_text("page-probable-see", bdi(&title))) }
    }
}
