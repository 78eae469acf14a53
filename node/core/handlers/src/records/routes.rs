//! Routes that write and read the node's own records, and read those lent to it.

use allod_api::{
    ExportPageJson, ExportRecords, FieldJson, Items, ListRecords, ReadFields, ReadHistory,
    RecordJson, RemovePath, RemovedJson, SetFields, SetItemJson, Time, WrittenJson, convert_all,
    deliveries_json,
};
use allod_messages::{Lang, typed};
use allod_protocol::{
    exchanges::rights::CONCLUDED,
    model::{
        path::{FieldPath, Kind, Path, RecordPath},
        postal::{self, Line},
        refusal::{Code, Refusal},
        schema::Schema,
        value::{Scalar, Type, Value},
    },
    operations::{customer_list::NUMBER_FIELD, view},
    peer::{
        petname::{EVERYBODY, NOBODY},
        subject::RequireSameSubjects,
    },
    step::command::{self, Input, Page, ReadContext, SetItem},
};
use allod_text::json;
use axum::http::{HeaderMap, header::CONTENT_LANGUAGE};
use data_encoding::BASE64;

use super::labels::{self, list_labels};
use crate::{
    addresses::parse_country,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_field_path, parse_kind, parse_path, parse_purpose, parse_record_path},
        parse_page,
    },
};

pub fn routes() -> Routes {
    routes!(
        "records",
        [set, fields, records, history, remove, export, list_labels]
    )
}

/// Handles `POST /v1/set`. Each item writes a field, names the customer whom its record is about,
/// or does both. On a company's node, a record that gets a customer number is then linked to that
/// customer.
async fn set(api: Api, headers: HeaderMap, request: SetFields) -> Reply<WrittenJson> {
    let lang = language_of(&headers);
    let mut items = Vec::new();
    let mut about = Vec::new();
    let mut new_labels = Vec::new();
    for mut item in request.items {
        items.extend(build_criteria_item(&api, &item).await?);
        if let Some(subject) = item.about.take() {
            about.push((record_of(parse_path(&item.path)?), subject));
            let only_sets_subject =
                item.value.is_none() && item.bytes.is_none() && item.r#type.is_none();
            if only_sets_subject {
                continue;
            }
        }
        if let Some(label) = item.label.take() {
            let FieldPath { record, field } = parse_field_path(&item.path)?;
            new_labels.push((record.kind, field, label));
        }
        items.push(parse_set_item(item, lang)?);
    }

    reject_writes_about_others(&api, &items, &about).await?;
    let numbered_records = if api.is_company() {
        records_to_link(&items, &about)
    } else {
        Vec::new()
    };

    let (written, deliveries) = api.run(command::Set { items, about }).await?;
    crate::index::customer_numbers::link_records(&api, numbered_records).await?;
    labels::remember(&api, new_labels).await?;
    Ok(WrittenJson {
        written: convert_all(written),
        deliveries: deliveries_json(deliveries),
    })
}

/// Refuses to write values to a record that is already about another customer than the one whom
/// `about` names for it. Changing only a record's subject, without writing to it, is allowed.
async fn reject_writes_about_others(
    api: &Api,
    items: &[SetItem],
    about: &[(RecordPath, String)],
) -> Reply<()> {
    let mut written = about.to_vec();
    written.retain(|(record, _)| items.iter().any(|item| item.path.record == *record));
    if !written.is_empty() {
        api.run(RequireSameSubjects(written)).await?;
    }
    Ok(())
}

/// Returns the records to which `items` write a customer number, and for which `about` names no
/// subject. They are to be linked to the customer with that number.
fn records_to_link(items: &[SetItem], about: &[(RecordPath, String)]) -> Vec<RecordPath> {
    let mut records = Vec::new();
    for SetItem { path, .. } in items {
        let has_subject = about.iter().any(|(record, _)| *record == path.record);
        if path.field.as_str() == NUMBER_FIELD && !has_subject {
            records.push(path.record.clone());
        }
    }
    records
}

/// The language in which a request writes dates and numbers.
pub fn language_of(headers: &HeaderMap) -> Lang {
    headers
        .get(CONTENT_LANGUAGE)
        .and_then(|lang| lang.to_str().ok())
        .map_or(Lang::English, Lang::from_locale)
}

fn record_of(path: Path) -> RecordPath {
    let (Path::Record(record) | Path::Field(FieldPath { record, .. })) = path;
    record
}

/// If `item` is a value that the company has concluded about a customer, builds the extra field
/// `PATH.concluded`, which holds the criteria of that conclusion. Returns `None` for any other
/// item.
///
/// # Errors
/// If the criteria are empty, or the record is not about one peer: no answer to a rights request
/// would then include it.
async fn build_criteria_item(api: &Api, item: &SetItemJson) -> Reply<Option<SetItem>> {
    let Some(criteria) = &item.concluded else {
        return Ok(None);
    };

    let path = parse_field_path(&format!("{}{CONCLUDED}", item.path))?;
    let mut about = item.about.clone();
    if about.is_none() {
        let record = Path::Record(path.record.clone());
        let fields = api.find(command::Get::new(vec![record], None)).await?;
        about = fields.and_then(|mut fields| fields.pop()?.about);
    }

    let is_about_one_peer = about.is_some_and(|subject| subject != EVERYBODY && subject != NOBODY);
    if criteria.trim().is_empty() || !is_about_one_peer {
        return Err(Refusal::ConcludedAboutWhom {
            record: path.record.to_string(),
        }
        .into());
    }

    Ok(Some(SetItem {
        path,
        explicit_type: None,
        schema_type: None,
        input: Input::Typed(Value::text(criteria)),
    }))
}

/// Converts an item of a request, which has either a JSON `value` or Base64 `bytes`, into the
/// engine's form. A JSON string may write dates and numbers in the language `lang`.
fn parse_set_item(item: SetItemJson, lang: Lang) -> Reply<SetItem> {
    let path = parse_field_path(&item.path)?;
    let parse_type = |word: String| Type::parse(&word).ok_or(Refusal::UnknownType { word });
    let explicit = item.r#type.map(parse_type).transpose()?;
    let schema = Schema::for_kind(&path.record.kind).and_then(|schema| schema.type_of(&path.field));
    let expected = explicit.or(schema);

    let input = match (item.value, item.bytes) {
        (Some(value), None) => input_from_json(&path, expected, value, lang)?,
        (None, Some(text)) => {
            let bytes = BASE64
                .decode(text.as_bytes())
                .map_err(|_| bad_parameter("bytes", "is not Base64"))?;
            input_from_bytes(&path, expected, bytes, lang)?
        }
        _ => {
            return Err(bad_parameter(
                "items",
                "needs either value or bytes in each",
            ));
        }
    };

    Ok(SetItem {
        path,
        explicit_type: explicit,
        schema_type: schema,
        input,
    })
}

/// Turns a program's JSON into the engine's input. A string is the written form of any type, in the
/// language `lang`. A number, a flag, a list or an object has the type of its JSON.
///
/// # Errors
/// If the JSON does not fit the type `expected`, so that it never becomes text.
pub fn input_from_json(
    path: &FieldPath,
    expected: Option<Type>,
    value: serde_json::Value,
    lang: Lang,
) -> Reply<Input> {
    if let serde_json::Value::String(text) = value {
        return input_from_text(path, expected, text, lang);
    }

    // A country is text whatever type the caller names.
    let is_country = Line::at(path) == Some(Line::Country);
    let value_type = match expected.or_else(|| json::infer_type(&value)) {
        Some(value_type) if !is_country => value_type,
        _ => Type::Text,
    };
    json::from_json(value_type, &value)
        .map(Input::Typed)
        .map_err(|error| Refusal::bad_value(&path.to_string(), &error).into())
}

/// Turns typed text into the engine's input for a field of the type `expected`. Lists and maps
/// (JSON) and bytes (Base64) are parsed here. For other types the engine gets the text itself with
/// its `readings`, which are the values that it could mean in the language `lang`. If `expected` is
/// `None`, only the engine knows the type, and it gets a reading for each type that fits. A
/// country becomes its code.
fn input_from_text(
    path: &FieldPath,
    expected: Option<Type>,
    text: String,
    lang: Lang,
) -> Reply<Input> {
    if Line::at(path) == Some(Line::Country) {
        return Ok(Input::Typed(Value::text(parse_country(&text)?)));
    }

    match expected {
        Some(expected @ (Type::List | Type::Map | Type::Bytes)) => {
            json::parse_input(expected, &text)
                .map(Input::Typed)
                .map_err(|error| Refusal::bad_value(&path.to_string(), &error).into())
        }
        Some(expected) => {
            let readings = typed::parse_value(expected, &text, lang)
                .into_iter()
                .collect();
            Ok(Input::Written { text, readings })
        }
        None => {
            let as_json = [Type::List, Type::Map, Type::Bytes]
                .map(|candidate| json::parse_input(candidate, &text).ok());
            let in_words = [
                Type::Date,
                Type::Instant,
                Type::Integer,
                Type::Decimal,
                Type::Boolean,
            ]
            .map(|candidate| typed::parse_value(candidate, &text, lang));
            let readings = as_json.into_iter().chain(in_words).flatten().collect();
            Ok(Input::Written { text, readings })
        }
    }
}

/// Turns a file's bytes into the engine's input. They are read as UTF-8 text without its final line
/// ending, unless the field holds bytes, or has no known type and they are not UTF-8.
fn input_from_bytes(
    path: &FieldPath,
    expected: Option<Type>,
    bytes: Vec<u8>,
    lang: Lang,
) -> Reply<Input> {
    let is_country = Line::at(path) == Some(Line::Country);
    if expected == Some(Type::Bytes) && !is_country {
        return Ok(Input::Typed(Value::Scalar(Scalar::Bytes(bytes))));
    }
    match (String::from_utf8(bytes), expected) {
        (Ok(content), _) => {
            let text = content
                .strip_suffix("\r\n")
                .or_else(|| content.strip_suffix('\n'))
                .unwrap_or(&content);
            let mut input = input_from_text(path, expected, text.to_owned(), lang)?;
            // A field that holds bytes gets the file itself, even if that is valid Base64.
            if let Input::Written { readings, .. } = &mut input {
                readings.retain(|reading| reading.value_type() != Type::Bytes);
                readings.push(Value::Scalar(Scalar::Bytes(content.into_bytes())));
            }
            Ok(input)
        }
        (Err(not_utf8), None) => {
            let bytes = Scalar::Bytes(not_utf8.into_bytes());
            Ok(Input::Typed(Value::Scalar(bytes)))
        }
        (Err(_), Some(expected)) => Err(Refusal::BadValue {
            path: path.to_string(),
            expected: expected.to_string(),
        }
        .into()),
    }
}

/// Handles `GET /v1/fields`, which reads our own fields and computed answers. With `from` it reads
/// the fields that this peer lends us, for the given purpose and reason.
async fn fields(api: Api, request: ReadFields) -> Reply<Items<FieldJson>> {
    let paths = request
        .path
        .iter()
        .map(|text| parse_path(text))
        .collect::<Result<Vec<_>, _>>()?;
    let from = request.from;
    let why = ReadContext {
        purpose: request.purpose.as_deref().map(parse_purpose).transpose()?,
        reason: request.reason.unwrap_or_default(),
        copies_only: request.copies_only,
    };
    if paths.is_empty() {
        return Err(bad_parameter("path", "is missing"));
    }

    if from.is_none()
        && let Some(read) = api.hook(|logic| logic.read)
        && let Some(fields) = read(&api, &paths).await?
    {
        return Ok(Items::single_page(fields));
    }

    let get = command::Get { paths, from, why };
    if get.paths.iter().any(is_whole_address) {
        return read_with_address(&api, get).await;
    }
    api.answer(get).await
}

fn is_whole_address(path: &Path) -> bool {
    matches!(path, Path::Field(field) if field.text() == postal::WHOLE)
}

/// Reads paths of which one is `contact/me/address`. It stands for the lines of the home address
/// that can be read, unless a field has that path.
async fn read_with_address(api: &Api, get: command::Get) -> Reply<Items<FieldJson>> {
    let home = postal::home();
    let list = command::List {
        kind: None,
        record: Some(home.clone()),
        from: get.from.clone(),
        page: Page::ALL,
    };
    let records = api.find(list).await?.into_iter().flat_map(|all| all.items);
    let names: Vec<String> = records.flat_map(|record| record.fields).collect();

    let with_lines = |lines: &[Line]| {
        let mut paths = Vec::new();
        for path in &get.paths {
            if is_whole_address(path) {
                paths.extend(lines.iter().map(|line| Path::Field(line.path_in(&home))));
            } else {
                paths.push(path.clone());
            }
        }
        command::Get {
            paths,
            from: get.from.clone(),
            why: get.why.clone(),
        }
    };

    let has_field = names
        .iter()
        .any(|name| format!("{home}/{name}") == postal::WHOLE);
    let mut lines = Vec::from(Line::ALL);
    lines.retain(|line| names.iter().any(|name| name == line.name()));
    if !has_field && !lines.is_empty() {
        return api.answer(with_lines(&lines)).await;
    }

    // If the address is lent but can't be read now, the refusal of its street says why.
    let street = with_lines(&[Line::Street]);
    let refusal = match api.output(get).await {
        Err(failure) if failure.code == Code::NoGrant && !has_field => failure,
        fields => return Ok(Items::single_page(fields?)),
    };
    match api.output(street).await {
        Err(failure) if failure.code == Code::NoGrant => Err(refusal),
        fields => Ok(Items::single_page(fields?)),
    }
}

/// Handles `GET /v1/records`.
async fn records(api: Api, request: ListRecords) -> Reply<Items<RecordJson>> {
    let mut kind = None;
    let mut record = None;
    match request.prefix {
        Some(text) if text.contains('/') => record = Some(parse_record_path(&text)?),
        Some(text) => kind = Some(parse_kind(&text)?),
        None => {}
    }

    let page = parse_page(request.limit, request.after)?;
    api.answer(command::List {
        kind,
        record,
        from: request.from,
        page,
    })
    .await
}

/// Handles `GET /v1/history`.
async fn history(api: Api, request: ReadHistory) -> Reply<Items<FieldJson>> {
    let page = parse_page(request.limit, request.after)?;
    if let Some(history) = api.hook(|logic| logic.history)
        && let Some(versions) = history(&api, &request.path).await?
    {
        let listing = page.select(versions, |view| view.version.to_string());
        return Ok(Items::from_listing(listing));
    }

    api.answer(view::History {
        path: parse_field_path(&request.path)?,
        page,
    })
    .await
}

/// Handles `POST /v1/remove`.
async fn remove(api: Api, request: RemovePath) -> Reply<RemovedJson> {
    let path = parse_path(&request.path)?;
    let record = record_of(path.clone());
    let kind = record.kind.clone();
    let (removed, deliveries) = if request.whole_address {
        api.run(command::RemoveAddress { record }).await?
    } else {
        api.run(command::Remove { path }).await?
    };

    // The removal is durable, so the answer must not say that it failed. A later cleanup takes what
    // is left.
    if let Err(failure) = remove_traces(&api, Some(kind)).await {
        tracing::warn!(
            id = failure.id,
            "the traces of a removed record are removed later"
        );
    }

    let backup_until = match api.hook(|logic| logic.backup_until) {
        Some(backup_until) => backup_until(&api).await.map(Time),
        None => None,
    };
    Ok(RemovedJson {
        removed,
        deliveries: deliveries_json(deliveries),
        backup_until,
    })
}

/// Removes the files, labels, names and copies that only removed records needed, of this kind or of
/// any.
pub async fn remove_traces(api: &Api, kind: Option<Kind>) -> Reply<()> {
    for after_removal in api.hooks(|logic| logic.after_removal) {
        after_removal(api, &kind).await?;
    }
    labels::forget_unused(api, kind.as_ref()).await
}

/// Handles `GET /v1/export`, which returns one page of the node's own records. On a company's node,
/// the first page adds a line to the audit.
async fn export(api: Api, request: ExportRecords) -> Reply<ExportPageJson> {
    let kind = request.kind.map(|text| parse_kind(&text)).transpose()?;
    if api.is_company() && request.after.is_none() {
        api.run(allod_protocol::back_office::audit::RecordExport)
            .await?;
    }

    let page = parse_page(request.limit, request.after)?;
    let page = api.answer(view::Export { kind, page }).await?;
    Ok(ExportPageJson {
        exported: Time(api.now()),
        page,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_taken_as_it_is_given_out_and_as_the_persons_language_writes_it() {
        let reads_as =
            |path: &str, word: Option<&str>, value: serde_json::Value, expected: Type, lang| {
                let item = SetItemJson {
                    concluded: None,
                    label: None,
                    path: path.to_owned(),
                    r#type: word.map(str::to_owned),
                    value: Some(value),
                    bytes: None,
                    about: None,
                };
                match parse_set_item(item, lang).unwrap().input {
                    Input::Written { text, readings } => {
                        let reading = readings
                            .into_iter()
                            .find(|reading| reading.value_type() == expected);
                        reading
                            .or_else(|| Value::parse(expected, &text).ok())
                            .map(|value| json::to_json(&value).to_string())
                    }
                    Input::Typed(value) => Some(json::to_json(&value).to_string()),
                }
            };
        let french = Lang::French;

        for (path, word, typed, expected, value) in [
            (
                "contact/me/birthday",
                None,
                "12/03/1985",
                Type::Date,
                r#""1985-03-12""#,
            ),
            (
                "contact/me/born",
                Some("date"),
                "12/03/1985",
                Type::Date,
                r#""1985-03-12""#,
            ),
            ("body/me/weight", None, "62,5", Type::Decimal, r#""62.5""#),
            ("preference/me/news", None, "oui", Type::Boolean, "true"),
        ] {
            assert_eq!(
                reads_as(path, word, typed.into(), expected, french).as_deref(),
                Some(value),
                "{typed}"
            );
        }

        for (value, expected) in [
            ("42", Type::Integer),
            ("true", Type::Boolean),
            (r#"["a","b"]"#, Type::List),
        ] {
            let given = serde_json::from_str(value).unwrap();
            assert_eq!(
                reads_as("thing/1/value", None, given, expected, Lang::English).as_deref(),
                Some(value)
            );
        }
    }

    /// The type and the JSON of what is stored for this JSON, or the id of the refusal.
    fn stored(path: &str, json: &str) -> Result<(Type, String), &'static str> {
        let value: serde_json::Value = serde_json::from_str(json).unwrap();
        let item = parse_set_item(SetItemJson::new(path, value), Lang::French);
        match item.map_err(|failure| failure.id)?.input {
            Input::Typed(value) => Ok((value.value_type(), json::to_json(&value).to_string())),
            Input::Written { .. } => panic!("{json} would get the field's present type, or text"),
        }
    }

    #[test]
    fn json_that_names_no_type_keeps_its_own() {
        for (given, expected, read) in [
            ("42", Type::Integer, "42"),
            ("false", Type::Boolean, "false"),
            ("-62.5", Type::Decimal, r#""-62.5""#),
            ("-1.5e-7", Type::Decimal, r#""-0.00000015""#),
            ("1.25E1", Type::Decimal, r#""12.5""#),
            ("1e+3", Type::Integer, "1000"),
            (r#"[1,"a",true]"#, Type::List, r#"[1,"a",true]"#),
            (r#"{"a":1,"b":"1"}"#, Type::Map, r#"{"a":1,"b":"1"}"#),
        ] {
            assert_eq!(stored("plant/1/x", given), Ok((expected, read.to_owned())));
        }
    }

    #[test]
    fn json_that_cannot_be_kept_is_refused_and_never_becomes_text() {
        for (path, given, refusal) in [
            ("plant/1/x", "[[1]]", "bad-shape"),
            ("plant/1/x", "[null]", "bad-shape"),
            ("plant/1/x", r#"{"a":{"b":1}}"#, "bad-shape"),
            ("plant/1/x", "1e400", "bad-value"),
            ("contact/me/postcode", "69001", "bad-value"),
            ("contact/me/city", r#"["Lyon"]"#, "bad-value"),
            ("contact/me/country", "33", "bad-value"),
        ] {
            assert_eq!(stored(path, given), Err(refusal), "{given}");
        }
    }
}
