//! Links to a request and wording for its state, shared by several screens.

use std::time::Duration;

use allod_formats::time_text::parse_rfc3339;

use super::json::RequestJson;
use crate::{
    client::Url,
    messages::{Lang, Messages},
    page::Locale,
};

impl RequestJson {
    /// What is asked, in a few words.
    pub fn subject(&self, lang: Lang) -> String {
        let of_letter = self.letter.as_ref().map(|letter| letter.subject(lang));
        of_letter.unwrap_or_else(|| Messages::of(lang).word(&self.right.message("right")))
    }
}

/// The state of a request in one line.
pub fn standing(locale: &Locale, request: &RequestJson) -> String {
    if let Some(letter) = &request.letter {
        return letter.title(locale.lang());
    }
    let parts = [("peer", (&request.who).into()), ("day", last_day(locale, request).into())];
    locale.text(&format!("page-request-is-{}", request.state), parts)
}

/// Formats the deadline, which is a day in UTC. Its noon is used, since that has the same date in local time.
pub fn last_day(locale: &Locale, request: &RequestJson) -> String {
    parse_rfc3339(&request.due).map(|due| locale.date(due.before(Duration::from_secs(12 * 3_600)))).unwrap_or_default()
}

/// The screen of a request.
pub fn path(id: &str) -> String {
    Url::new("/requests").part(id).as_str().to_owned()
}

/// Returns the path of the screen that sends a company the correct values of a record.
pub fn correct_path(who: &str, record: &str) -> String {
    Url::new("/requests/correct").with("who", who).with("record", record).as_str().to_owned()
}
