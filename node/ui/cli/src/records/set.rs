//! The `set` command, which writes fields given as `PATH[:TYPE]=VALUE`, `PATH=@FILE` or a bare
//! `PATH`.
//!
//! The value of a bare path comes from a prompt or stdin. One bare path takes all of stdin, and
//! several take a line each. A leading `@` in a value is written `@@`. With `--about`, a bare
//! record path only sets whom the record is about.

use std::{
    fs::File,
    io::{self, IsTerminal, Read},
    path::Path,
};

use allod_api::{ADDRESS_PATH, CompanyJson, ListCompanies, ListSenders, SetFields, SetItemJson};
use allod_messages::fields::ALSO_ME;
use allod_protocol::model::{
    limits::VALUE_MAX_BYTES,
    path::{FieldPath, Kind, PathError, RecordPath},
    refusal::{Code, Refusal},
    schema::{Field, Schema},
    value::Type,
};
use clap::Args;
use data_encoding::BASE64;
use itertools::Itertools;

use crate::terminal::{
    CliError, CliResult, Session,
    error::AtPath,
    formatting::print_delivery_statuses,
    prompt, response,
    screen::{eprint_message, print_message, translate},
};

/// The largest request body.
const REQUEST_MAX_BYTES: usize = 1024 * 1024;

/// Where a value comes from.
#[derive(Debug, PartialEq, Eq)]
enum ValueSource {
    Inline(String),
    File(String),
    PromptOrStdin,
    /// A record of which no value is written.
    None,
}

/// One argument.
#[derive(Debug, PartialEq, Eq)]
struct Assignment {
    path: String,
    explicit_type: Option<Type>,
    source: ValueSource,
}

/// A value as it goes into the request.
enum FieldValue {
    Text(String),
    Bytes(Vec<u8>),
}

#[derive(Args)]
pub struct SetArgs {
    #[arg(required = true, value_name = "PATH[:TYPE][=VALUE]")]
    fields: Vec<String>,
    #[arg(long, value_name = "PEER|everybody")]
    about: Option<String>,
    #[arg(long, value_name = "TEXT")]
    concluded: Option<String>,
}

/// Writes the fields in one request, and prints which holders get the change.
pub async fn set(session: &Session, args: SetArgs) -> CliResult {
    let about = args.about.as_deref();
    let allows_record_path = about.is_some() && args.concluded.is_none();
    let items: Vec<_> = args
        .fields
        .iter()
        .map(|typed| parse_assignment(typed, allows_record_path))
        .try_collect()?;

    let request = SetFields::new(build_request_items(&items, &args).await?);
    if response::to_json(&request)?.to_string().len() > REQUEST_MAX_BYTES {
        return Err(CliError::failed(
            Code::TooLarge,
            msg!("cli-too-much-at-once", most = REQUEST_MAX_BYTES),
        ));
    }

    let answer = session.call_or_print_json(request).await?;
    let written = answer.written.len();
    if written > 0 {
        print_message(msg!("set-done", count = written))?;
    }
    if let Some(about) = about {
        print_message(msg!("set-about", about))?;
    }
    if args.concluded.is_some() {
        print_message("set-concluded")?;
    }

    print_delivery_statuses(&answer.deliveries)?;
    let has_moved = answer
        .written
        .iter()
        .any(|field| field.path == "contact/me/street" && field.version > 1);
    if has_moved {
        list_companies_with_old_address(session).await?;
    }

    for item in &items {
        if let Some(usual) = suggest_standard_path(&item.path) {
            eprint_message(msg!("set-usual-path", typed = &item.path, path = usual));
        }
    }
    Ok(())
}

/// Reads each value from its source.
async fn build_request_items(items: &[Assignment], args: &SetArgs) -> CliResult<Vec<SetItemJson>> {
    let mut entered = read_entered_values(items).await?.into_iter();
    let mut request_items = Vec::new();
    for item in items {
        let content = match &item.source {
            ValueSource::Inline(text) => FieldValue::Text(text.clone()),
            ValueSource::File(file) => read_file(item, Path::new(file))?,
            ValueSource::PromptOrStdin => entered
                .next()
                .expect("one content was read for each item without a value"),
            ValueSource::None => {
                request_items.push(SetItemJson {
                    path: item.path.clone(),
                    about: args.about.clone(),
                    ..Default::default()
                });
                continue;
            }
        };
        request_items.push(to_request_item(item, content, args)?);
    }
    Ok(request_items)
}

/// Returns the standard path for a nonstandard one, such as `contact/me/phone` for
/// `contact/moi/telephone`.
fn suggest_standard_path(typed: &str) -> Option<String> {
    let FieldPath { record, field } = typed.parse().ok()?;
    let standard_field = Schema::for_kind(&record.kind)?
        .field_by_alias(&field)
        .map_or(&field, |standard_field| &standard_field.name);
    let is_me = record.kind.as_str() == "contact" && ALSO_ME.contains(&record.id.as_str());
    let id = if is_me { "me" } else { record.id.as_str() };
    let standard = format!("{}/{id}/{standard_field}", record.kind);
    (standard != typed).then_some(standard)
}

/// Parses one argument. With `allows_record_path`, it may also be a record's path without a value.
fn parse_assignment(typed: &str, allows_record_path: bool) -> CliResult<Assignment> {
    let (target, origin) = match typed.split_once('=') {
        None => (typed, ValueSource::PromptOrStdin),
        Some((target, value)) => match value.strip_prefix('@') {
            Some(rest) if rest.starts_with('@') => (target, ValueSource::Inline(rest.to_owned())),
            Some(file) => (target, ValueSource::File(file.to_owned())),
            None => (target, ValueSource::Inline(value.to_owned())),
        },
    };

    // A field's name contains no colon, but an id may.
    let field_start = target.rfind('/').map_or(0, |slash| slash + 1);
    let (path, explicit) = match target[field_start..].split_once(':') {
        None => (target, None),
        Some((field, type_name)) => {
            let explicit = Type::parse(type_name).ok_or_else(|| Refusal::UnknownType {
                word: type_name.to_owned(),
            })?;
            (&target[..field_start + field.len()], Some(explicit))
        }
    };

    match path.parse::<FieldPath>() {
        Ok(_) => Ok(Assignment {
            path: path.to_owned(),
            explicit_type: explicit,
            source: origin,
        }),
        Err(_)
            if allows_record_path
                && origin == ValueSource::PromptOrStdin
                && path.parse::<RecordPath>().is_ok() =>
        {
            Ok(Assignment {
                path: path.to_owned(),
                explicit_type: explicit,
                source: ValueSource::None,
            })
        }
        Err(PathError::Shape) if path.matches('/').count() == 1 => Err(Refusal::NeedsField {
            path: path.to_owned(),
        }
        .into()),
        Err(_) => Err(CliError::usage(msg!(
            "cli-set-path",
            typed = path,
            path = format!("contact/me/{}", guess_contact_field(path))
        ))),
    }
}

/// Guesses which field of `contact/me` a typed word means. The fallback is `street`, as an example.
fn guess_contact_field(typed: &str) -> &'static str {
    let word = typed.rsplit('/').next().unwrap_or_default().to_lowercase();
    let contact = Kind::parse("contact")
        .ok()
        .and_then(|kind| Schema::for_kind(&kind));
    let matches_word = |field: &&Field| {
        let words = [field.name.as_str(), &field.en, &field.fr].map(str::to_lowercase);
        words.contains(&word) || field.also.contains(&word)
    };
    contact
        .and_then(|contact| contact.fields.iter().find(matches_word))
        .map_or("street", |field| field.name.as_str())
}

fn to_request_item(
    item: &Assignment,
    content: FieldValue,
    args: &SetArgs,
) -> CliResult<SetItemJson> {
    let (size_bytes, value, bytes) = match content {
        FieldValue::Text(text) => (text.len(), Some(text.into()), None),
        FieldValue::Bytes(bytes) => (bytes.len(), None, Some(BASE64.encode(&bytes))),
    };
    if size_bytes > VALUE_MAX_BYTES {
        return Err(too_large_error(item, size_bytes));
    }

    let path = item.path.clone();
    let r#type = item
        .explicit_type
        .map(|explicit| explicit.as_str().to_owned());
    Ok(SetItemJson {
        path,
        r#type,
        value,
        bytes,
        about: args.about.clone(),
        label: None,
        concluded: args.concluded.clone(),
    })
}

fn too_large_error(item: &Assignment, size_bytes: usize) -> CliError {
    Refusal::ValueTooLarge {
        path: item.path.clone(),
        bytes: size_bytes as u64,
    }
    .into()
}

/// Returns bytes if they were asked for or are not UTF-8, and otherwise text without its final line
/// ending.
fn decode_value(item: &Assignment, bytes: Vec<u8>) -> FieldValue {
    if item.explicit_type == Some(Type::Bytes) {
        return FieldValue::Bytes(bytes);
    }
    match String::from_utf8(bytes) {
        Ok(mut text) => {
            if text.ends_with('\n') {
                text.pop();
                if text.ends_with('\r') {
                    text.pop();
                }
            }
            FieldValue::Text(text)
        }
        Err(error) => FieldValue::Bytes(error.into_bytes()),
    }
}

/// Reads a file as bytes, since only the node knows whether the field holds bytes or text.
fn read_file(item: &Assignment, path: &Path) -> CliResult<FieldValue> {
    let file = File::open(path).at_path(path)?;
    Ok(FieldValue::Bytes(read_value(file, path, item)?))
}

/// Reads a file to its end, unless it is larger than a value may be.
fn read_value(source: impl Read, name: &Path, item: &Assignment) -> CliResult<Vec<u8>> {
    // Allow two extra bytes, since a final line ending does not count.
    let max_bytes = VALUE_MAX_BYTES + 2;
    let mut bytes = Vec::new();
    let size_bytes = source
        .take(max_bytes as u64 + 1)
        .read_to_end(&mut bytes)
        .at_path(name)?;
    if size_bytes > max_bytes {
        Err(too_large_error(item, size_bytes))
    } else {
        Ok(bytes)
    }
}

/// Reads the values of the bare paths, in their order, from prompts or from stdin.
async fn read_entered_values(items: &[Assignment]) -> CliResult<Vec<FieldValue>> {
    let bare_paths = items
        .iter()
        .filter(|item| item.source == ValueSource::PromptOrStdin)
        .collect_vec();
    let Some(first) = bare_paths.first() else {
        return Ok(Vec::new());
    };

    let no_value = || CliError::usage(msg!("cli-no-value", path = &first.path));
    if io::stdin().is_terminal() {
        if !prompt::has_terminal() {
            return Err(no_value());
        }
        let mut contents = Vec::new();
        for item in &bare_paths {
            let question = translate(msg!("ask-value", path = &item.path));
            contents.push(FieldValue::Text(prompt::ask_line(question).await?));
        }
        return Ok(contents);
    }

    let bytes = read_value(io::stdin().lock(), Path::new("-"), first)?;
    // An empty stdin is a script's mistake far more often than a value; `PATH=` writes an empty
    // one.
    if bytes.is_empty() {
        return Err(no_value());
    }
    if let [item] = bare_paths[..] {
        return Ok(vec![decode_value(item, bytes)]);
    }

    let input = bytes.strip_suffix(b"\n").unwrap_or(&bytes);
    let lines = input.split(|byte| *byte == b'\n').collect_vec();
    if lines.len() != bare_paths.len() {
        return Err(CliError::usage(msg!(
            "cli-lines-and-paths",
            paths = bare_paths.len(),
            lines = lines.len()
        )));
    }

    Ok(bare_paths
        .iter()
        .zip(lines)
        .map(|(item, line)| decode_value(item, line.strip_suffix(b"\r").unwrap_or(line).to_vec()))
        .collect())
}

/// After a change of address, lists who still has the old one, with the command that writes to
/// each.
async fn list_companies_with_old_address(session: &Session) -> CliResult {
    // The address is saved by now, so a register that can't be read is no failure.
    let Ok(listed) = session.call(ListCompanies::new().has(ADDRESS_PATH)).await else {
        return Ok(());
    };

    let Ok(senders) = session.call(ListSenders::new()).await else {
        return Ok(());
    };
    let suspects = senders.items.into_iter().filter(|sender| sender.suspect);
    let suspects = suspects.filter_map(|sender| sender.own_id).collect_vec();

    for CompanyJson {
        who, holds, bank, ..
    } in listed.items
    {
        let is_suspect = bank.is_none() && suspects.contains(&who.id);
        if !is_suspect && !holds.iter().any(|hold| hold.lent) {
            let is_sure = holds.iter().any(|hold| hold.sure);
            print_message(msg!(
                "letter-how-move",
                peer = who.company,
                sure = u8::from(is_sure),
                who = who.handle
            ))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn item(path: &str, explicit: Option<Type>, origin: ValueSource) -> Assignment {
        Assignment {
            path: path.to_owned(),
            explicit_type: explicit,
            source: origin,
        }
    }

    #[test]
    fn a_type_stands_behind_the_field_and_everything_after_the_first_equals_sign_is_the_value() {
        let typed = |text: &str| ValueSource::Inline(text.to_owned());
        for (text, expected) in [
            (
                "contact/me/city=Paris",
                item("contact/me/city", None, typed("Paris")),
            ),
            (
                "contact/me/note=a=b/c:d",
                item("contact/me/note", None, typed("a=b/c:d")),
            ),
            (
                "contact/a:b/age:integer=7",
                item("contact/a:b/age", Some(Type::Integer), typed("7")),
            ),
            ("contact/me/city=", item("contact/me/city", None, typed(""))),
            (
                "contact/me/handle=@@ana",
                item("contact/me/handle", None, typed("@ana")),
            ),
            (
                "contact/me/photo:bytes=@p.jpg",
                item(
                    "contact/me/photo",
                    Some(Type::Bytes),
                    ValueSource::File("p.jpg".into()),
                ),
            ),
            (
                "contact/me/city:text",
                item(
                    "contact/me/city",
                    Some(Type::Text),
                    ValueSource::PromptOrStdin,
                ),
            ),
        ] {
            assert_eq!(parse_assignment(text, false).unwrap(), expected, "{text}");
        }
    }

    #[test]
    fn a_record_stands_alone_where_it_is_said_whom_it_is_about() {
        assert_eq!(
            parse_assignment("order/7", true).unwrap(),
            item("order/7", None, ValueSource::None)
        );
        assert_eq!(
            parse_assignment("order/7/amount", true).unwrap(),
            item("order/7/amount", None, ValueSource::PromptOrStdin)
        );
        assert_eq!(
            parse_assignment("order/7=x", true).unwrap_err().exit_code(),
            2
        );
    }

    #[test]
    fn a_record_an_unknown_type_and_a_path_that_is_none_are_wrong_usage() {
        for text in [
            "contact/me=x",
            "contact/me/age:number=7",
            "contact",
            "Contact/me/city=x",
            "",
        ] {
            assert_eq!(
                parse_assignment(text, false).unwrap_err().exit_code(),
                2,
                "{text}"
            );
        }
    }

    #[test]
    fn whoever_types_a_word_for_a_field_is_told_how_it_is_named() {
        for (typed, field) in [
            ("adresse", "street"),
            ("T\u{e9}l\u{e9}phone", "phone"),
            ("Contact/me/City", "city"),
            ("x", "street"),
        ] {
            assert_eq!(guess_contact_field(typed), field);
        }
    }

    #[test]
    fn a_name_of_ones_own_is_told_from_the_one_that_companies_ask_for() {
        for (typed, usual) in [
            ("contact/me/telephone", Some("contact/me/phone")),
            ("contact/moi/adresse", Some("contact/me/street")),
            ("contact/moi/nom", Some("contact/me/name")),
            ("contact/moi/phone", Some("contact/me/phone")),
            ("contact/camille/ville", Some("contact/camille/city")),
            ("contact/me/phone_2", None),
            ("contact/me/shoe_size", None),
            ("stamp/moi/telephone", None),
        ] {
            assert_eq!(suggest_standard_path(typed).as_deref(), usual, "{typed}");
        }
    }

    #[test]
    fn one_line_end_is_dropped_and_no_more() {
        let any = item("contact/me/note", None, ValueSource::PromptOrStdin);
        for (from, to) in [
            ("a\n", "a"),
            ("a\r\n", "a"),
            ("a\n\n", "a\n"),
            ("a", "a"),
            ("\n", ""),
        ] {
            assert!(
                matches!(decode_value(&any, from.into()), FieldValue::Text(text) if text == to),
                "{from:?}"
            );
        }
    }

    #[test]
    fn what_is_no_text_and_what_is_asked_for_as_bytes_is_carried_as_bytes() {
        let any = item("contact/me/photo", None, ValueSource::PromptOrStdin);
        assert!(
            matches!(decode_value(&any, vec![0xff, 0x0a]), FieldValue::Bytes(bytes) if bytes == [0xff, 0x0a])
        );
        let bytes = item(
            "contact/me/photo",
            Some(Type::Bytes),
            ValueSource::PromptOrStdin,
        );
        assert!(
            matches!(decode_value(&bytes, b"a\n".to_vec()), FieldValue::Bytes(bytes) if bytes == b"a\n")
        );
    }
}
