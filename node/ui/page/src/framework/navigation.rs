//! The addresses of screens that many others link to, and the navigation within a tab.

use allod_api::{ListRelays, Url, addressee_id};
use allod_messages::fields::split_path;
use maud::Html;

use super::{context::PageContext, page_error::PageError, parts::*};

/// The screen on which Allod moves to another device.
pub const RELOCATION_PATH: &str = "/settings/move";

/// The tabs within Companies: each one's path, and the id of its text.
const COMPANIES_TABS: [(&str, &str); 2] = [
    ("/companies", "page-companies-all"),
    ("/requests", "label-requests"),
];

/// The further tab within Companies, which is of no use before one is connected.
const MESSAGES_TAB: (&str, &str) = ("/messages", "threads-place");

/// The tabs that follow it on a computer.
const COMPUTER_TABS: [(&str, &str); 2] = [("/terms", "terms-page"), ("/rules", "page-rules")];

/// The tabs within Customers, on a company's page.
const CUSTOMERS_TABS: [(&str, &str); 6] = [
    ("/customers", "page-companies-all"),
    ("/code", "page-place-code"),
    ("/data", "page-data-records"),
    ("/import", "label-import-a-file"),
    ("/ask-all", "page-place-ask-all"),
    ("/downloads", "label-downloads"),
];

impl PageContext {
    /// Renders the tabs within Companies, or within Customers on a company's page. Its Messages and
    /// Requests are places of their own, and have none.
    pub async fn companies_tabs(&self, current_path: &str) -> Result<Html, PageError> {
        if self.lists_customers() {
            if matches!(current_path, "/messages" | "/requests") {
                return Ok(Html::default());
            }
            return Ok(tabs("page-place-customers", current_path, CUSTOMERS_TABS));
        }

        let mut links = COMPANIES_TABS.to_vec();
        let is_on_further_tab = links.iter().all(|(path, _)| *path != current_path);
        if is_on_further_tab || self.has_connected_company().await? {
            links.push(MESSAGES_TAB);
            if !self.is_phone() {
                links.extend(COMPUTER_TABS);
            }
        }
        Ok(tabs("page-place-companies", current_path, links))
    }

    /// Whether the person is connected with a company, or ever was.
    pub async fn has_connected_company(&self) -> Result<bool, PageError> {
        let overview = self.load_overview().await?;
        Ok(overview
            .companies
            .values()
            .any(|company| !company.is_device))
    }

    /// Whether the person has a relay or a connected company. Until then, no screen offers what
    /// needs one of them.
    pub async fn has_relay_or_company(&self) -> Result<bool, PageError> {
        Ok(self.has_connected_company().await?
            || !self.list_first_page(ListRelays::new()).await?.is_empty())
    }
}

/// The screen of a company's customer, by the id of the relationship.
#[must_use]
pub fn customer_path(id: &str) -> String {
    Url::new("/customers").segment(id).as_str().to_owned()
}

/// Returns the path of the screen that revokes these selectors, or everything if there are none.
#[must_use]
pub fn revoke_path(peer: &str, selectors: &[String]) -> String {
    let mut url = Url::new("/take-back").with_param("from", peer);
    for selector in selectors {
        url = url.with_param("what", selector);
    }
    url.as_str().to_owned()
}

/// The path of the screen that asks before a record or a value is removed.
pub fn removal_path(path: &str) -> Url {
    Url::new("/remove").with_param("path", path)
}

/// The path of a record's screen.
#[must_use]
pub fn record_path(record: &str) -> String {
    let (kind, id, _) = split_path(record);
    Url::new("/data")
        .segment(kind)
        .segment(id)
        .as_str()
        .to_owned()
}

/// The path of a company's screen, by a peer's name or by an id or handle of the register.
///
/// A browser treats `.` and `..` as path steps, and a few names are those of other screens. These
/// get a leading space, which no name has and which the router removes again.
#[must_use]
pub fn company_path(peer: &str) -> String {
    let is_reserved = matches!(peer, "." | ".." | "find" | "found" | "search" | "add");
    let segment = if is_reserved {
        format!(" {peer}")
    } else {
        peer.to_owned()
    };
    Url::new("/companies").segment(&segment).as_str().to_owned()
}

/// The path of the screen of the company that a bank statement names. It goes by the id, so a peer
/// with that name is never meant.
#[must_use]
pub fn payee_company_path(payee: &str) -> String {
    company_path(&addressee_id("", payee))
}
