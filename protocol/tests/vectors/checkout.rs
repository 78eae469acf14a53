//! Vectors for the web checkout.

use allod_protocol::{
    model::{
        checkout::CheckoutState,
        id::GrantId,
        parcel_code::{ParcelCode, ParcelCodeError},
    },
    peer::pairing::checkout_link::is_page_of,
};
use serde_json::{Value, json};

use crate::{bytes16, bytes32, check, hex};

const DOMAIN: &str = "shop.example";

#[test]
fn checkout() {
    let code = derive("one", "order").to_string();
    let typed = [
        format!("Allod {code}"),
        code.to_lowercase().replace('-', " "),
        "oooo-oooo-oolY".to_owned(),
        "A110-D000-0007".to_owned(),
        "0000-0000-001Z".to_owned(),
        "0000-0000-010Y".to_owned(),
        "0000-0000-00Y".to_owned(),
        "UUUU-UUUU-UUUU".to_owned(),
    ];
    let links = [
        "https://app.example/#ALLOD:AB&checkout=abcdEFGH0123-_xy",
        "web+allod:ALLOD:AB&checkout=abcdEFGH0123-_xy&page=https://evil.example/",
        "ALLOD:AB&checkout=abcdEFGH0123-_x",
        "ALLOD:AB",
    ];
    let pages = [
        "https://shop.example",
        "https://Shop.Example:8443/checkout/?step=2",
        "http://shop.example/",
        "https://www.shop.example/",
        "https://shop.example@evil.example/",
        "https://shop.example:443@evil.example/",
        "https://shop.example/#top",
        "https://shop.example/a b",
    ];

    check(
        "checkout.json",
        "Parcel codes, the states in links, and the pages of the domain `domain` (section 36).",
        json!({
            "codes": [code_case("one", "order"), code_case("one", "gift"), code_case("two", "order")],
            "typed": typed.map(|text| typed_case(&text)),
            "links": links.map(|link| json!({ "link": link, "state": CheckoutState::find(link) })),
            "domain": DOMAIN,
            "pages": pages.map(|page| json!({ "page": page, "is_valid": is_page_of(page, DOMAIN) })),
        }),
    );
}

fn derive(relationship: &str, grant: &str) -> ParcelCode {
    ParcelCode::derive(&bytes32(relationship), GrantId::from_bytes(bytes16(grant)))
}

fn code_case(relationship: &str, grant: &str) -> Value {
    json!({
        "tag": hex(&bytes32(relationship)),
        "grant": hex(&bytes16(grant)),
        "code": derive(relationship, grant).to_string(),
    })
}

fn typed_case(text: &str) -> Value {
    let outcome = match text.parse::<ParcelCode>() {
        Ok(code) => code.to_string(),
        Err(ParcelCodeError::Form) => "malformed".to_owned(),
        Err(ParcelCodeError::Mistyped) => "mistyped".to_owned(),
    };
    json!({ "text": text, "outcome": outcome })
}
