//! The files that a web shop publishes.

use allod_api::{OwnDomainJson, SiteFileJson, SiteFileState};
use allod_handlers::server::{Reply, internal_failure};
use allod_protocol::peer::pairing::checkout_link::ListedCheckout;
use serde_json::json;

/// The HTML that loads the script.
pub const TAG: &str = r#"<script src="/.well-known/allod.js"></script>"#;

const SCRIPT: &str = include_str!("allod.js");
/// The statement of the script that gets the shop's own values.
const SHOP_STATEMENT: &str = "const SHOP = {};";
const SCRIPT_WITHOUT_BUTTON: &str = "// This shop has removed Allod from its checkout.\n";
const HTACCESS: &str = include_str!("htaccess");

/// The two files that a website serves.
pub struct SiteFiles {
    /// `allod.json`.
    pub proof: SiteFileJson,
    /// `allod.js`.
    pub script: SiteFileJson,
}

impl SiteFiles {
    /// The files of a domain that has this checkout.
    pub fn with_button(own: &OwnDomainJson, checkout: &ListedCheckout) -> Reply<Self> {
        let code = allod_qr::Code::new(&checkout.link)
            .map_err(|_| internal_failure("drawing the checkout's QR code"))?;
        Ok(Self::new(own, render_script(&checkout.link, &code)))
    }

    /// The files of a domain that no longer has a checkout.
    pub fn without_button(own: &OwnDomainJson) -> Self {
        Self::new(own, SCRIPT_WITHOUT_BUTTON.to_owned())
    }

    fn new(own: &OwnDomainJson, script: String) -> Self {
        let served = |name: &str, text| SiteFileJson {
            name: name.to_owned(),
            url: Some(format!("https://{}/.well-known/{name}", own.domain)),
            state: SiteFileState::Unchecked.into(),
            text,
        };
        Self {
            proof: served("allod.json", format!("{}\n", own.file)),
            script: served("allod.js", script),
        }
    }

    /// Both files, and Apache's settings for them.
    pub fn into_list(self) -> Vec<SiteFileJson> {
        let htaccess = SiteFileJson {
            name: SiteFileJson::HTACCESS.to_owned(),
            url: None,
            state: SiteFileState::Unchecked.into(),
            text: HTACCESS.to_owned(),
        };
        vec![self.proof, self.script, htaccess]
    }
}

/// The script for a link and its QR code. It is ASCII, since a server may name no encoding for it.
fn render_script(link: &str, code: &allod_qr::Code) -> String {
    let shop = json!({ "link": link, "qr": code.to_rows() });
    let statement = format!("const SHOP = {shop:#};").replace('\n', "\n  ");

    let mut script = String::new();
    for unit in SCRIPT.replace(SHOP_STATEMENT, &statement).encode_utf16() {
        match u8::try_from(unit) {
            Ok(byte) if byte.is_ascii() => script.push(char::from(byte)),
            _ => script += &format!("\\u{unit:04x}"),
        }
    }
    script
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_has_the_shops_link_and_needs_no_encoding() {
        let link = "https://app.example/#ALLOD:AAAA";
        let script = render_script(link, &allod_qr::Code::new(link).unwrap());

        assert!(script.contains(&format!(r#""link": "{link}""#)));
        assert!(script.is_ascii() && script.contains("t\\u00e9l\\u00e9phone"));
    }
}
