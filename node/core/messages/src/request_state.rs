//! Names the state of a rights request, whether it went over Allod or by letter.

use allod_api::{RequestState, Word, placeholder_id};

/// The id of the sentence about a state that a request over Allod can have.
pub(crate) fn state_id(state: &Word<RequestState>) -> String {
    let id = match state.known() {
        Some(RequestState::Waiting) => "page-request-is-waiting",
        Some(RequestState::Extended) => "page-request-is-extended",
        Some(RequestState::Overdue) => "page-request-is-overdue",
        Some(RequestState::Answered) => "page-request-is-answered",
        Some(RequestState::Partly) => "page-request-is-partly",
        Some(RequestState::Refused) => "page-request-is-refused",
        Some(RequestState::Withdrawn) => "page-request-is-withdrawn",
        _ => return placeholder_id("page-request-is", state.as_str()),
    };
    id.to_owned()
}
