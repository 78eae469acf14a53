//! The addresses of screens that many others link to, and the tabs between them.

use maud::Markup;

use super::{frame::local, locale::Locale, things::parts};
use crate::client::Url;

const COMPANY_PLACES: &[(&str, &str)] = &[
    ("/companies", "page-companies-all"),
    ("/requests", "page-requests"),
    ("/terms", "terms-page"),
    ("/rules", "page-rules"),
    ("/connect", "page-companies-connect"),
];

/// Renders the navigation within Companies.
#[must_use]
pub fn company_places(locale: &Locale, here: &str) -> Markup {
    local(locale, "page-place-companies", here, COMPANY_PLACES)
}

const DATA_PLACES: [(&str, &str); 3] =
    [("/data", "page-data-records"), ("/insights", "insights-place"), ("/import", "page-data-import")];

/// Renders the navigation within My data.
#[must_use]
pub fn data_places(locale: &Locale, here: &str) -> Markup {
    local(locale, "page-place-data", here, &DATA_PLACES)
}

/// Returns the path of the screen that revokes these selectors, or everything if there are none.
#[must_use]
pub fn take_back_path(peer: &str, selectors: &[String]) -> String {
    let url = Url::new("/take-back").with("from", peer);
    selectors.iter().fold(url, |url, selector| url.with("what", selector)).as_str().to_owned()
}

/// The page of a record.
#[must_use]
pub fn record_path(record: &str) -> String {
    let (kind, id, _) = parts(record);
    Url::new("/data").part(kind).part(id).as_str().to_owned()
}
