//! Writes the values that were typed into a form.

use allod_api::{SetFields, SetItemJson, Url, WrittenJson};
use allod_client::ClientError;
use allod_messages::{
    delivery::{GROUPED, Progress},
    fields::{self, field_label, split_path},
    letter_format::long_date,
    typed,
};
use allod_protocol::model::value::Type;
use jiff::civil::Date;
use maud::{Html, ToHtml, html};

use super::{
    context::PageContext,
    form::Field,
    frame::{is_refusal, say_about_peers},
    navigation::record_path,
    page_error::PageError,
    parts::*,
};

/// How many companies get a sentence of their own about why a change is withheld.
const WITHHELD_SHOWN: usize = 10;

/// Renders a confirmation such as "Saved. Clairval has the new one."
#[must_use]
pub fn render_saved(answer: &WrittenJson, fields: &[(String, &str)]) -> Html {
    let sentence = |id, shown| {
        let statuses = answer
            .deliveries
            .iter()
            .filter(|status| Progress::from_reply(status).change_id() == id);
        let peers = Vec::from_iter(statuses.map(|status| status.peer.as_str()));
        html! { @if !peers.is_empty() { " " (say_about_peers(shown, &peers)) } }
    };

    let withheld = answer
        .deliveries
        .iter()
        .filter(|status| !GROUPED.contains(&Progress::from_reply(status).change_id()));
    html! {
        (success_text("page-saved"))
        @for id in GROUPED { (sentence(id, if id == "delivery-delivered" { "page-saved-have" } else { id })) }
        @for told in withheld.take(WITHHELD_SHOWN) { " " (Progress::from_reply(told).change_message(&told.peer)) }
        (ambiguous_date_notes(fields))
    }
}

/// Writes fields, each given as its path and the text that was typed.
///
/// # Errors
/// If a value is refused, the form with the typed values, which leads to `return_path` once it is
/// corrected.
pub async fn write_fields(
    context: &PageContext,
    fields: &[(String, &str)],
    return_path: &str,
) -> Result<WrittenJson, PageError> {
    write_labelled_fields(context, fields, None, return_path).await
}

/// Works like [`write_fields`], with the label that the person typed as the name of a new field.
pub async fn write_labelled_fields(
    context: &PageContext,
    fields: &[(String, &str)],
    label: Option<&str>,
    return_path: &str,
) -> Result<WrittenJson, PageError> {
    let mut items = Vec::new();
    for (path, text) in fields {
        let value = normalise_input(path, text)
            .map_err(|id| correction_screen(context, fields, path, &say_text(id), return_path))?;
        items.push(SetItemJson {
            label: label.map(str::to_owned),
            ..SetItemJson::new(path, value)
        });
    }

    match context.try_call(SetFields::new(items)).await {
        Ok(written) => Ok(written),
        Err(ClientError::Rejected(error)) if is_refusal(&error) => {
            // An example of the expected type helps more than the node's own reason.
            let example = example_id(error.fact("expected")).map(say_text);
            let reason = example.unwrap_or_else(|| context.error_text(&error));
            Err(correction_screen(
                context,
                fields,
                error.fact("path"),
                &reason,
                return_path,
            ))
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

/// The id of the sentence that shows how to type a value of the type with this name.
fn example_id(type_name: &str) -> Option<&'static str> {
    match type_name {
        "integer" => Some("page-write-integer"),
        "decimal" => Some("page-write-decimal"),
        "date" => Some("page-write-date"),
        "instant" => Some("page-write-instant"),
        _ => None,
    }
}

/// The id of the sentence that says why this text can't be the phone number or the email address of a
/// contact. An empty text is no mistake.
pub fn find_mistake(path: &str, text: &str) -> Option<&'static str> {
    let text = text.trim();
    match split_path(path) {
        _ if text.is_empty() => None,
        // The shortest numbers of services have three digits.
        ("contact", _, "phone") if text.chars().filter(|sign| sign.is_numeric()).count() < 3 => {
            Some("page-write-phone")
        }
        ("contact", _, "email") if !is_email_address(text) => Some("page-write-email"),
        _ => None,
    }
}

fn is_email_address(text: &str) -> bool {
    let (mailbox, domain) = text.rsplit_once('@').unwrap_or_default();
    !mailbox.is_empty() && domain.trim_matches('.').contains('.') && !domain.contains([' ', ','])
}

/// Converts what was typed for the field at `path` to the notation of the API.
///
/// # Errors
/// The id of the sentence that says how to type it.
fn normalise_input(path: &str, text: &str) -> Result<String, &'static str> {
    if let Some(mistake) = find_mistake(path, text) {
        return Err(mistake);
    }

    match fields::type_at(path) {
        Some(Type::Date) => Ok(typed::normalise_day_first(text).unwrap_or_else(|| text.to_owned())),
        Some(Type::Decimal) => typed::normalise_amount(text, lang()).ok_or("page-write-decimal"),
        Some(Type::List) if !text.starts_with('[') => {
            let items = text
                .split(',')
                .map(str::trim)
                .filter(|item| !item.is_empty());
            let list: serde_json::Value = items.collect();
            Ok(list.to_string())
        }
        _ => Ok(text.to_owned()),
    }
}

/// Says how each date was read whose day could be taken for its month, with a link to change it.
pub fn ambiguous_date_notes(fields: &[(String, &str)]) -> Html {
    html! {
        @for (path, text) in fields {
            @if let Some(day) = read_ambiguous_date(path, text) {
                " " (msg!("page-date-read", typed = *text, day = long_date(day, lang())))
                " " (link_to(record_path(path), "page-change"))
            }
        }
    }
}

/// Reads `text` with the day first, if the field is a date and the text has no certain reading.
fn read_ambiguous_date(path: &str, text: &str) -> Option<Date> {
    let is_date = fields::type_at(path) == Some(Type::Date);
    if !is_date || typed::normalise(Type::Date, text, lang()).is_some() {
        return None;
    }
    typed::normalise_day_first(text)?.parse().ok()
}

/// Renders the form again with the typed values, and says why the field at `refused_path` was not
/// saved.
fn correction_screen(
    context: &PageContext,
    fields: &[(String, &str)],
    refused_path: &str,
    reason: &str,
    return_path: &str,
) -> PageError {
    let label = |path: &str| {
        let (kind, _, field) = split_path(path);
        field_label(&locale(), kind, field)
    };
    let wrong_index = fields
        .iter()
        .position(|(path, _)| refused_path == path)
        .unwrap_or(0);
    let (wrong_path, _) = &fields[wrong_index];
    let title = say_text(msg!("page-not-kept", thing = label(wrong_path)));

    let inputs = html! {
        @for (index, (path, value)) in fields.iter().enumerate() {
            @let field = Field::text(path, label(path).to_html(), value);
            (field.render_invalid_if(index == wrong_index))
        }
        (submit_or("page-try-again", return_path, "page-not-now"))
    };
    let content = html! {
        (headline(title.to_html()))
        div #said role="alert" { (Notice::warning(html! { (reason) })) }
        (context.form(Url::new("/set/again").with_param("then", return_path), inputs))
    };
    context.sheet(&title).response(content).into()
}
