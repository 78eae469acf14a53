//! Writes the values that were typed into a form.

use allod_api::{SetFields, SetItemJson, Url, WrittenJson};
use allod_client::ClientError;
use allod_messages::{
    fields::{self, field_label, split_path},
    letter_format::long_date,
    typed,
};
use allod_protocol::model::value::Type;
use maud::{Markup, Render, html};

use super::{
    context::PageContext,
    form::Field,
    frame::{PageError, Tab, is_refusal},
    parts::*,
    places::record_path,
};

/// Writes fields. If a value is refused, the person gets the form back.
pub async fn write(
    context: &PageContext,
    fields: &[(String, &str)],
    then: &str,
) -> Result<WrittenJson, PageError> {
    write_labelled(context, fields, None, then).await
}

/// The same with the words that the person typed as the name of a new field.
pub async fn write_labelled(
    context: &PageContext,
    fields: &[(String, &str)],
    label: Option<&str>,
    then: &str,
) -> Result<WrittenJson, PageError> {
    let mut items = Vec::new();
    for (path, text) in fields {
        let value = understood(path, text)
            .map_err(|why| not_kept(context, fields, path, &say_text(why), then))?;
        items.push(SetItemJson {
            label: label.map(str::to_owned),
            ..SetItemJson::new(path, value)
        });
    }

    context
        .try_call(SetFields::new(items))
        .await
        .map_err(|error| match error {
            ClientError::Rejected(error) if is_refusal(&error) => {
                let example = locale().find(&format!("page-write-{}", error.fact("expected")));
                not_kept(
                    context,
                    fields,
                    error.fact("path"),
                    &example.unwrap_or_else(|| context.reason(&error)),
                    then,
                )
            }
            error => context.trouble(&error),
        })
}

/// What was typed, as the API takes it.
///
/// # Errors
/// The id of the sentence that says how to type it.
fn understood(path: &str, text: &str) -> Result<String, &'static str> {
    Ok(match fields::type_at(path) {
        Some(Type::Date) => typed::normalise_day_first(text).unwrap_or_else(|| text.to_owned()),
        Some(Type::Decimal) => typed::normalise_amount(text, lang()).ok_or("page-write-decimal")?,
        Some(Type::List) if !text.starts_with('[') => serde_json::Value::from_iter(
            text.split(',')
                .map(str::trim)
                .filter(|item| !item.is_empty()),
        )
        .to_string(),
        _ => text.to_owned(),
    })
}

/// Says how each date was read whose day could be taken for its month.
pub fn dates_read(fields: &[(String, &str)]) -> Markup {
    let read = fields.iter().filter_map(|(path, text)| {
        let is_open = fields::type_at(path) == Some(Type::Date)
            && typed::normalise(Type::Date, text, lang()).is_none();
        if !is_open {
            return None;
        }

        let day = typed::normalise_day_first(text)?.parse().ok()?;
        Some((
            path,
            msg!(
                "page-date-read",
                typed = *text,
                day = long_date(day, lang())
            ),
        ))
    });
    html! { @for (path, said) in read { " " (said) " " (link_to(record_path(path), "page-change")) } }
}

/// The form again, with the values that were typed.
fn not_kept(
    context: &PageContext,
    fields: &[(String, &str)],
    refused: &str,
    why: &str,
    then: &str,
) -> PageError {
    let label = |path: &str| field_label(&locale(), split_path(path).0, split_path(path).2);
    let wrong = fields
        .iter()
        .position(|(path, _)| refused == path)
        .unwrap_or(0);
    let title = say_text(msg!("page-not-kept", thing = label(&fields[wrong].0)));
    PageError::from(context.question(Tab::Data, &title).response(html! {
        (back("/data", "page-place-data"))
        div.top { h1 { (title) } }
        div.note.bad role="alert" { p { (say("page-trouble-safe")) " " b #said { (why) } } }
        (context.part_form(Url::new("/set/again").with_param("then", then), html! {
            @for (place, (path, value)) in fields.iter().enumerate() {
                (Field::text(path, label(path).render(), value).checked(place == wrong))
            }
            (submit("page-try-again"))
        }))
    }))
}
