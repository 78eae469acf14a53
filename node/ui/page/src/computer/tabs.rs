//! The tabs of a computer's page, and the links that several of its screens share.

use maud::Html;

use crate::framework::{PageContext, PageError, Tab, parts::*, redirect};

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
