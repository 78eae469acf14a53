//! The tabs of a computer's page, and the links that several of its screens share.

use allod_api::Url;
use maud::Markup;

use crate::framework::{
    PageContext, PageError, Tab, frame::TabLink, parts::*, payee_company_path, redirect,
    sub_navigation,
};

pub const OF_A_PERSON: &[TabLink] = &[
    Tab::TODAY,
    (Tab::Contracts, "/contracts", "contracts-place"),
    (Tab::Bills, "/documents", "documents-place"),
    Tab::COMPANIES,
    Tab::DATA,
    (Tab::Buy, "/buy", "page-place-buy"),
    Tab::SETTINGS,
];

pub const OF_A_COMPANY: &[TabLink] = &[
    Tab::TODAY,
    (Tab::Customers, "/customers", "page-place-customers"),
    (Tab::Offers, "/shop/offers", "offers-place"),
    (Tab::Requests, "/requests", "page-place-requests"),
    Tab::DATA,
    Tab::SETTINGS,
];

const DATA_PLACES: [(&str, &str); 4] = [
    ("/data", "page-data-records"),
    ("/answers", "answers-place"),
    ("/insights", "insights-place"),
    ("/import", "page-data-import"),
];

/// Renders the navigation within My data.
#[must_use]
pub fn data_places(here: &str) -> Markup {
    let [records, .., import] = DATA_PLACES;
    let of_a_company = [records, import];
    sub_navigation(
        "page-place-data",
        here,
        if locale().for_company {
            &of_a_company
        } else {
            &DATA_PLACES
        },
    )
}

/// Sends a person to `instead` from a screen that is only for a company.
pub fn for_a_company(context: &PageContext, instead: &str) -> Result<(), PageError> {
    if context.is_company() {
        Ok(())
    } else {
        Err(redirect(instead).into())
    }
}

pub fn back_to_companies() -> Markup {
    back_link("/companies", "page-place-companies")
}

/// A name from a bank statement, as a link to its company's page.
pub fn payee_link(payee: &str) -> Markup {
    name_link(payee_company_path(payee), payee)
}

/// The payments to one payee.
pub fn payee_path(payee: &str) -> Url {
    Url::new("/payments").with_param("payee", payee)
}
