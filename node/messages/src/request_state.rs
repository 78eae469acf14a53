//! Names the state of a rights request, whether it went over Allod or by letter.

use allod_api::{RequestState, Word};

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
        // A newer node's word has no message here, and is shown as this id.
        _ => return format!("page-request-is-{state}"),
    };
    id.to_owned()
}
