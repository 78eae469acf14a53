//! Links to a request and wording for its state, shared by several screens.

use std::time::Duration;

use allod_api::{LetterJson, RequestJson, Url};

use crate::{Lang, Messages, locale::Locale, request_state::state_id};

/// The letter of a request, if it was made by letter. On a phone this is always `None`, so that the
/// code for wording letters is left out of the phone's download.
pub fn letter_of(request: &RequestJson) -> Option<&LetterJson> {
    if cfg!(target_arch = "wasm32") {
        return None;
    }
    request.letter.as_ref()
}

/// What is asked, in a few words.
pub fn subject(request: &RequestJson, lang: Lang) -> String {
    match letter_of(request) {
        Some(letter) => crate::letter_state::subject(letter, lang),
        None => Messages::of(lang).text(request.right.subject_id()),
    }
}

/// The state of a request in one line.
pub fn state_text(locale: &Locale, request: &RequestJson) -> String {
    if let Some(letter) = letter_of(request) {
        return crate::letter_state::title(letter, locale.lang());
    }
    let id = state_id(&request.state);
    locale.text(msg!(
        id,
        peer = &request.who,
        day = last_day(locale, request)
    ))
}

/// Formats the deadline, which is a day in UTC. Its noon is used, since that has the same date in
/// local time.
pub fn last_day(locale: &Locale, request: &RequestJson) -> String {
    request
        .due
        .known()
        .map(|due| locale.date(due.before(Duration::from_secs(12 * 3_600))))
        .unwrap_or_default()
}

/// The screen of a request.
pub fn path(id: &str) -> String {
    Url::new("/requests").segment(id).as_str().to_owned()
}

/// Returns the path of the screen that sends a company the correct values of a record.
pub fn correct_path(who: &str, record: &str) -> String {
    Url::new("/requests/correct")
        .with_param("who", who)
        .with_param("record", record)
        .as_str()
        .to_owned()
}
