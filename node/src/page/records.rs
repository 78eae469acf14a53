//! Fetches and summarises the user's own records for several screens.

use allod_api::FieldJson;
use allod_protocol::operations::customer_list::NUMBER;
use maud::html;
use serde_json::Value;

use super::{
    auth::PageContext,
    frame::{Tab, Trouble},
    locale::Locale,
    places::record_path,
    things::{self, ME},
};
use crate::client::Typed;

/// How long a page waits for the search index.
const INDEX_AWAITED: std::time::Duration = std::time::Duration::from_secs(2);

/// Calls a route that needs the search index. If the index is still being built, after unlocking or a large import,
/// returns a waiting screen instead.
pub async fn indexed<R: Typed>(context: &PageContext, request: R) -> Result<R::Answer, Trouble> {
    tokio::time::timeout(INDEX_AWAITED, context.call(request)).await.unwrap_or_else(|_| {
        let locale = &context.locale;
        let content = html! {
            (locale.heading("page-data-reading", "page-data-reading-how"))
            div.actions data-wait {
                a.button href=(context.here.to_string()) { (locale.say("page-look-again")) }
                (locale.link(record_path(ME), "page-about-me"))
            }
        };
        Err(context.screen(Tab::Data, &locale.text("page-place-data"), &content).into())
    })
}

/// Returns the summary beside a record's name: an amount with its day, or how to reach a person.
pub fn beside(locale: &Locale, fields: &Value) -> String {
    let one = |name: &str| things::value_named(locale, fields, name);
    let amount = match text_in(fields, "amount").parse() {
        Ok(amount) if fields.get("unit").is_none() => locale.money(amount, &one("currency")),
        _ if fields.get("amount").is_none() => String::new(),
        _ => format!("{}\u{a0}{}{}", one("amount"), one("currency"), one("unit")).trim().to_owned(),
    };
    let parts = [amount, one("date"), one("phone"), one("city")];
    parts.into_iter().filter(|part| !part.is_empty()).take(3).collect::<Vec<_>>().join(", ")
}

/// The text of one field, out of a record's fields as the search index gives them. It is empty if there is none.
pub fn text_in(fields: &Value, name: &str) -> String {
    match things::named(fields, name).1 {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// The name of the person or company in such fields. It is empty if they have none.
pub fn name_in(fields: &Value) -> String {
    let text = |name| text_in(fields, name);
    let split = format!("{} {}", text("given_name"), text("family_name")).trim().to_owned();
    [text("name"), split, text("organisation")].into_iter().find(|name| !name.is_empty()).unwrap_or_default()
}

/// What to call a record with such fields: its name, or else its kind and id.
pub fn record_title(locale: &Locale, record: &str, fields: &Value) -> String {
    let ((kind, id, _), name) = (things::parts(record), name_in(fields));
    let title = match (kind, name.as_str()) {
        ("contact", name) if !name.is_empty() => name.to_owned(),
        (_, name) => format!("{} {id} {name}", things::kind_label(locale, kind)),
    };
    things::shortened(&crate::messages::plain(title.trim()))
}

/// The values by which a company tells one customer's record from another's, in one line.
pub fn telling_values(locale: &Locale, fields: &Value) -> String {
    const TELLING: [&str; 9] = [NUMBER, "email", "phone", "street", "postcode", "city", "birthday", "date", "amount"];
    let value = |name: &str| match name {
        NUMBER | "postcode" | "phone" => crate::messages::plain(&text_in(fields, name)),
        _ => things::value_named(locale, fields, name),
    };
    things::shortened(&Vec::from_iter(TELLING.into_iter().map(value).filter(|value| !value.is_empty())).join(" · "))
}

/// The person's own details, by field name; empty where there are none.
pub async fn own_details(context: &PageContext) -> Result<Vec<FieldJson>, Trouble> {
    Ok(things::in_order(&context.fields_or_none(ME).await?))
}
