//! Says in one line what a request by letter asks, and how far it has come.

use allod_api::{LetterJson, RequestState};

use crate::{Lang, Messages, letter_format::long_date};

/// The state in one line.
pub fn title(view: &LetterJson, lang: Lang) -> String {
    use RequestState::*;
    let state = &view.standing.state;
    let id = match state.known() {
        _ if view.proceeding.is_in_doubt() => "letter-is-in-doubt",
        _ if view.proceeding.failed_mailing().is_some() => "letter-is-bounced",
        Some(Waiting | Overdue) if !view.standing.by_law => "letter-is-asked",
        Some(Draft) => "letter-is-draft",
        Some(Paused) => "letter-is-paused",
        Some(Complained) => "letter-is-complained",
        Some(Answered) => "letter-is-answered",
        Some(Partly) => "letter-is-partly",
        Some(Withdrawn) => "letter-is-withdrawn",
        Some(Cancelled) => "letter-is-cancelled",
        _ => &crate::request_state::state_id(state),
    };
    let day = long_date(view.standing.due.0, lang);
    Messages::of(lang).text(msg!(id, peer = &view.proceeding.who, day))
}

/// What is asked, in a few words.
pub fn subject(view: &LetterJson, lang: Lang) -> String {
    let is_move = view.proceeding.move_notice().is_some();
    Messages::of(lang).text(if is_move {
        "letter-move-subject"
    } else {
        view.proceeding.right.subject_id()
    })
}
