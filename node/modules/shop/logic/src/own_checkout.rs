//! A company's checkout as the engine stores it, and what the file of its domain says about it.

use allod_handlers::{
    pairing::links::app_link,
    server::{Api, Reply},
};
use allod_protocol::{
    model::address::is_domain,
    peer::pairing::{
        checkout_link::{ListedCheckout, is_page_of},
        checkout_settings::{CheckoutSettings, ShowSettings},
    },
    step::command::{self, CodeView},
};
use allod_runtime::failure::NodeRefusal;
use axum::http::Uri;

/// The page of a checkout.
#[derive(Debug, PartialEq, Eq)]
pub struct Page {
    pub url: String,
    pub host: String,
}

impl Page {
    /// Reads a URL that a customer's Allod would open, and writes it as a browser would.
    pub fn parse(typed: &str) -> Option<Self> {
        let typed = typed.trim();
        let uri: Uri = typed.parse().ok()?;
        let host = uri.host()?.to_ascii_lowercase();
        if !is_domain(&host) || !is_page_of(typed, &host) {
            return None;
        }

        let mut url = format!("https://{host}");
        if let Some(port) = uri.port_u16().filter(|port| *port != 443) {
            url += &format!(":{port}");
        }
        url += uri.path();
        if let Some(query) = uri.query() {
            url += &format!("?{query}");
        }
        Some(Self { url, host })
    }

    /// Refuses a page that is not on the company's domain, since no customer would be sent there.
    pub fn require_on(&self, domain: &str) -> Result<(), NodeRefusal> {
        if self.host == domain {
            return Ok(());
        }
        Err(NodeRefusal::CheckoutOtherSite {
            host: self.host.clone(),
            site: domain.to_owned(),
        })
    }
}

/// A company's checkout, which may have lost something that it needs.
pub struct Checkout {
    pub settings: CheckoutSettings,
    pub code: CodeView,
}

impl Checkout {
    pub async fn load(api: &Api) -> Reply<Option<Self>> {
        let Some(settings) = api.output(ShowSettings).await? else {
            return Ok(None);
        };
        let code = load_codes(api).await?.into_iter().next();
        Ok(code.map(|code| Self { settings, code }))
    }

    /// What the file of this domain says about the checkout.
    pub fn to_listed(&self, domain: &str) -> Result<ListedCheckout, NodeRefusal> {
        let page = Page::parse(&self.settings.page).ok_or(NodeRefusal::CheckoutBadPage {})?;
        page.require_on(domain)?;
        let link = app_link(self.code.app.as_deref(), &self.code.text);
        Ok(ListedCheckout {
            page: page.url,
            link: link.ok_or(NodeRefusal::CheckoutNeedsApp {})?,
        })
    }
}

/// The checkout codes, newest first. Two shards of an earlier version may each have made one.
pub async fn load_codes(api: &Api) -> Reply<Vec<CodeView>> {
    let mut codes = api.output(command::Codes {}).await?;
    codes.retain(|code| code.is_checkout);
    Ok(codes)
}

/// What the file of our domain says about the checkout, if there is one on that domain.
pub async fn listed_at(api: &Api, domain: &str) -> Reply<Option<ListedCheckout>> {
    let checkout = Checkout::load(api).await?;
    Ok(checkout.and_then(|checkout| checkout.to_listed(domain).ok()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_a_plain_https_address_on_a_domain() {
        for (typed, url) in [
            (" https://Shop.Example ", "https://shop.example/"),
            ("https://shop.example:443/Pay", "https://shop.example/Pay"),
            ("https://shop.example?p=8", "https://shop.example/?p=8"),
            ("https://shop.example:8443/", "https://shop.example:8443/"),
        ] {
            let page = Page::parse(typed).unwrap();
            assert_eq!([page.url, page.host], [url, "shop.example"]);
        }

        let long = format!("https://shop.example/{}", "a".repeat(2_000));
        for typed in [
            "",
            "shop.example/checkout",
            "http://shop.example/",
            "javascript:alert(1)",
            "https://shop.example/#pay",
            "https://shop.example@evil.example/",
            "https://shop.example:evil/",
            "https://192.0.2.1/",
            "https://shop.example/é",
            &long,
        ] {
            assert_eq!(Page::parse(typed), None, "{typed}");
        }
    }
}
