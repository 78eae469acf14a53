//! The person's name and address for use as a letter's sender.

use allod_messages::letter_format::is_email;
use allod_protocol::step::command::{self, FieldView};
use allod_text::{
    address::{Address, Line},
    json,
};
use serde_json::Value as Json;

use crate::server::{Api, Reply, input::parse_path};

/// The person's own details.
#[derive(Default)]
pub struct LetterSender {
    pub name: String,
    pub email: String,
    /// It is empty unless a letter can reach it.
    pub address: Address,
    pub postcode: String,
    pub country: String,
}

/// The fields at a path; none if nothing is there.
pub async fn load_fields(api: &Api, path_text: &str) -> Reply<Vec<FieldView>> {
    let get = command::Get::new(vec![parse_path(path_text)?], None);
    Ok(api.find(get).await?.unwrap_or_default())
}

/// A field's value as text.
pub fn field_text(field: &FieldView) -> String {
    match json::to_json(&field.value) {
        Json::String(text) => text,
        other => other.to_string(),
    }
}

/// The last part of a field's path.
pub fn field_name(field: &FieldView) -> &str {
    field.path.rsplit('/').next().unwrap_or_default()
}

/// Reads the sender from `contact/me`. An address without a street or a town is left out.
pub async fn load_sender(api: &Api) -> Reply<LetterSender> {
    let card = load_fields(api, "contact/me").await?;
    let detail = |detail_name: &str| {
        card.iter()
            .find(|field| field_name(field) == detail_name)
            .map(field_text)
            .unwrap_or_default()
    };

    let mut address = Address::from_fn(&detail);
    let lacks = |lines: [Line; 2]| lines.iter().all(|line| address.get(*line).is_empty());
    if lacks([Line::Street, Line::PostBox]) || lacks([Line::Postcode, Line::City]) {
        address = Address::default();
    }

    // Any other text in this field may be private, and gives the company no way to answer.
    let mut email = detail("email").trim().to_owned();
    if !is_email(&email) {
        email.clear();
    }

    Ok(LetterSender {
        name: detail("name"),
        email,
        address,
        postcode: detail("postcode"),
        country: detail("country"),
    })
}
