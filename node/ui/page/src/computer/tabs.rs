//! The tabs of a computer's page, and the links that several of its screens share.

use allod_api::{ListQuoteRequests, Url};
use maud::Html;

use crate::framework::{PageContext, PageError, Tab, parts::*, payee_company_path, redirect};

impl PageContext {
    /// The tab under which importing stands.
    pub fn import_tab(&self) -> Tab {
        if self.is_company() {
            Tab::Customers
        } else {
            Tab::Today
        }
    }
}

/// Renders the tabs within Contracts. There are none until offers can come, or the person has a
/// quote request.
pub async fn contracts_tabs(context: &PageContext, current_path: &str) -> Result<Html, PageError> {
    let has_quotes = current_path == "/buy"
        || context.has_relay_or_company().await?
        || !context
            .list_first_page(ListQuoteRequests::new())
            .await?
            .is_empty();
    if !has_quotes {
        return Ok(Html::default());
    }

    let links = [
        ("/contracts", "contracts-place"),
        ("/buy", "page-place-buy"),
    ];
    Ok(tabs("contracts-place", current_path, links))
}

/// Sends a person to `instead` from a screen that is only for a company.
pub fn for_a_company(context: &PageContext, instead: &str) -> Result<(), PageError> {
    if context.is_company() {
        Ok(())
    } else {
        Err(redirect(instead).into())
    }
}

pub fn back_to_companies() -> Html {
    back_link("/companies", "page-place-companies")
}

/// A name from a bank statement, as a link to its company's page.
pub fn payee_link(payee: &str) -> Html {
    name_link(payee_company_path(payee), payee)
}

/// The payments to one payee.
pub fn payee_path(payee: &str) -> Url {
    Url::new("/payments").with_param("payee", payee)
}
