//! The person's name and address for use as a letter's sender.

use allod_formats::json;
use allod_messages::letter_format::is_email;
use allod_protocol::step::command::{self, FieldView};
use serde_json::Value as Json;

use crate::server::{Api, Reply, input::path};

/// The person's own details.
#[derive(Default)]
pub struct Sender {
    pub name: String,
    pub email: String,
    /// The lines of the postal address.
    pub address: Vec<String>,
    pub postcode: String,
    pub country: String,
}

/// The fields at a path; none if nothing is there.
pub async fn fields(api: &Api, at: &str) -> Reply<Vec<FieldView>> {
    Ok(api
        .find(command::Get::new(vec![path(at)?], None))
        .await?
        .unwrap_or_default())
}

/// A field's value as text.
pub fn written(field: &FieldView) -> String {
    match json::to_json(&field.value) {
        Json::String(text) => text,
        other => other.to_string(),
    }
}

pub fn name(field: &FieldView) -> &str {
    field.path.rsplit('/').next().unwrap_or_default()
}

pub async fn sender(api: &Api) -> Reply<Sender> {
    let card = fields(api, "contact/me").await?;
    let own = |wanted: &str| {
        card.iter()
            .find(|field| name(field) == wanted)
            .map(written)
            .unwrap_or_default()
    };
    let mut address = vec![
        own("street"),
        format!("{} {}", own("postcode"), own("city"))
            .trim()
            .to_owned(),
    ];
    if address.iter().any(String::is_empty) {
        address.clear();
    }

    // Any other text in this field may be private, and gives the company no way to answer.
    let email = Some(own("email").trim().to_owned())
        .filter(|email| is_email(email))
        .unwrap_or_default();
    Ok(Sender {
        name: own("name"),
        email,
        address,
        postcode: own("postcode"),
        country: own("country"),
    })
}
