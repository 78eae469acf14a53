//! The tabs of a computer's page, and the links that several of its screens share.

use allod_api::Url;
use maud::Markup;

use crate::framework::{PageContext, PageError, parts::*, payee_company_path, redirect};

impl PageContext {
    /// Renders the tabs within My data. A company's records stand under Customers.
    pub async fn data_tabs(&self, current_path: &str) -> Result<Markup, PageError> {
        if self.is_company() {
            return self.companies_tabs(current_path).await;
        }

        let mut links = vec![
            ("/data", "page-data-records"),
            ("/import", "label-import-a-file"),
        ];
        if current_path == "/answers" || self.has_connected_company().await? {
            links.push(("/answers", "answers-place"));
        }
        Ok(tabs("page-place-data", current_path, links))
    }
}

/// Renders the tabs within Contracts.
pub fn contracts_tabs(current_path: &str) -> Markup {
    let links = [
        ("/contracts", "contracts-place"),
        ("/buy", "page-place-buy"),
    ];
    tabs("contracts-place", current_path, links)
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
