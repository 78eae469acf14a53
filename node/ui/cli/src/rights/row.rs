//! A rights request as a row of a table.

use allod_api::{RequestDirection, RequestJson, RequestState};

use crate::terminal::{
    Row,
    formatting::{format_utc_day, short_id},
    screen::{lang, translate, translate_word},
};

pub fn request_row(request: &RequestJson) -> Row {
    let state = match request.letter.as_ref().map(|letter| &letter.proceeding) {
        Some(proceeding) if proceeding.is_in_doubt() => translate("rights-state-doubtful"),
        Some(proceeding) if proceeding.failed_mailing().is_some() => {
            translate("rights-state-bounced")
        }
        _ => translate_word(&request.state, state_id),
    };
    let is_stopped = matches!(
        request.state.known(),
        Some(RequestState::Draft | RequestState::Paused | RequestState::Cancelled)
    );

    row! {
        "rights-column-request" => short_id(&request.request),
        "column-peer" => request.who,
        "column-direction" => translate_word(&request.direction, direction_id),
        "column-what" => allod_messages::rights::subject(request, lang()),
        "rights-column-due" => (!is_stopped).then(|| format_utc_day(&request.due)),
        "column-state" => state,
    }
}

const fn direction_id(direction: RequestDirection) -> &'static str {
    match direction {
        RequestDirection::In => "rights-direction-in",
        RequestDirection::Out => "rights-direction-out",
    }
}

const fn state_id(state: RequestState) -> &'static str {
    match state {
        RequestState::Waiting => "rights-state-waiting",
        RequestState::Extended => "rights-state-extended",
        RequestState::Overdue => "rights-state-overdue",
        RequestState::Answered => "rights-state-answered",
        RequestState::Partly => "rights-state-partly",
        RequestState::Refused => "rights-state-refused",
        RequestState::Withdrawn => "rights-state-withdrawn",
        RequestState::Draft => "rights-state-draft",
        RequestState::Paused => "rights-state-paused",
        RequestState::Complained => "rights-state-complained",
        RequestState::Cancelled => "rights-state-cancelled",
    }
}
