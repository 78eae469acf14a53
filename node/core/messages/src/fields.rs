//! Labels, groups and formats fields for people.
//!
//! The page shows "Address" for `contact/me/street` and the other lines, and "17 April 1991" for
//! `1991-04-17`.

use allod_api::{DocumentCategory, FieldJson, LabelJson, Subtype, Text};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, FORMER_VALUE, LENT_COPY},
    model::{
        id::RelationshipId,
        path::{FieldName, Kind, ONLY_FOR, Selector},
        postal,
        relay::ComputedAnswer,
        schema::Schema,
        value::{Date, Type},
    },
    operations::customer_list::NUMBER_FIELD,
    record::labels::THEIR_LABELS,
    sharing::{gift::ID_PREFIX, summary::Summary},
};
use allod_text::{
    address::{Address, Country, Line},
    names::derive_field_name,
};
use itertools::Itertools;
use maud::Html;
use serde_json::Value;

use crate::{
    Lang, answers,
    figures::find_group_name,
    letter_format::{long_date, month_name},
    locale::{Locale, bdi, timestamp_of},
    plain, purpose_id,
};

/// The record of the person's own details.
pub const ME: &str = "contact/me";
/// Record ids that people use for their own card in place of `me`.
pub const ALSO_ME: [&str; 8] = ["moi", "ich", "self", "myself", "yo", "io", "eu", "ik"];
/// The most characters of a value that a list shows.
const LISTED_MAX_CHARS: usize = 200;
const LABEL_MAX_CHARS: usize = 80;
/// The signs beyond ASCII that a label may have. No word can be written with them.
const LABEL_SIGNS: &str = "’‘“”«»°€£–—…·\u{a0}\u{202f}";

/// A field, or a group of fields that people see as one, such as an address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldGroup {
    pub label: String,
    /// The fields or selectors behind it.
    pub selectors: Vec<String>,
    /// Empty where there is none yet.
    pub value: String,
}

impl FieldGroup {
    /// Whether it must not be preselected, nor named in a notification.
    #[must_use]
    pub fn is_sensitive(&self) -> bool {
        self.selectors
            .iter()
            .any(|selector| selector.parse().as_ref().is_ok_and(Selector::is_sensitive))
    }
}

/// The parts of `kind/id/field`.
#[must_use]
pub fn split_path(selector: &str) -> (&str, &str, &str) {
    let mut parts = selector.splitn(3, '/');
    let kind = parts.next().unwrap_or_default();
    let id = parts.next().unwrap_or_default();
    let field = parts.next().unwrap_or_default();
    (kind, id, field)
}

/// Whether this is a field of the person's own details.
#[must_use]
pub fn is_own_detail(selector: &str) -> bool {
    selector
        .strip_prefix(ME)
        .is_some_and(|rest| rest.starts_with('/'))
}

/// Whether this is a detail that a company asks for itself, and that is filled in for it alone.
#[must_use]
pub fn is_only_for(selector: &str) -> bool {
    let (kind, _, _) = split_path(selector);
    kind == ONLY_FOR
}

/// Whether a selector names a field in all records of a kind, as `transaction/*/amount` does. Among
/// the details for one company, a `*` stands for a single record.
#[must_use]
pub fn is_column(selector: &str) -> bool {
    selector.contains("/*/") && !is_only_for(selector)
}

/// The path at which the person stores a detail that one company asks for: `selector` with its `*`
/// replaced by that peer's id. The selector must not be a column.
#[must_use]
pub fn filled_in_at(selector: &str, peer_id: &str) -> String {
    selector.replacen("/*/", &format!("/{peer_id}/"), 1)
}

/// The schema of the kind with this name, if it has one.
pub fn find_schema(kind: &str) -> Option<&'static Schema> {
    Schema::for_kind(&Kind::parse(kind).ok()?)
}

/// The type that a schema gives the field at this path.
#[must_use]
pub fn type_at(path: &str) -> Option<Type> {
    let (kind, _, field) = split_path(path);
    find_schema(kind)?.type_of(&FieldName::parse(field).ok()?)
}

/// Returns a field's label from its schema, or else from its name. `phone_2` is the second phone.
#[must_use]
pub fn field_label(locale: &Locale, kind: &str, field: &str) -> String {
    if let Some(concluded) = field.strip_suffix(CONCLUDED) {
        return locale.text(msg!(
            "page-answer-criteria-of",
            thing = field_label(locale, kind, concluded)
        ));
    }
    if let Some(label) = find_field_label(locale, kind, field) {
        return label;
    }

    // The copy of a lent record keeps the field names of its original, which is mostly a payment or
    // the person's own details.
    if kind == LENT_COPY {
        let is_of_payment = type_at(&format!("transaction/*/{field}")).is_some();
        let original_kind = if is_of_payment {
            "transaction"
        } else {
            "contact"
        };
        return field_label(locale, original_kind, field);
    }

    let (base, number) = split_number(field);
    if let Some(label) = schema_label(locale.lang(), kind, base) {
        return match number {
            Some(number) => format!("{label} {number}"),
            None => label,
        };
    }
    unknown_field_label(locale, kind, field)
}

/// The catalogue's label for a field, which takes precedence over the schema's.
///
/// The id is derived from the names, because a record can have any kind and any field.
fn find_field_label(locale: &Locale, kind: &str, field: &str) -> Option<String> {
    locale.find(&format!("page-label-{kind}-{field}"))
}

/// Splits `phone_2` into `phone` and `2`.
fn split_number(field: &str) -> (&str, Option<&str>) {
    match field.rsplit_once('_') {
        Some((base, number))
            if !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit()) =>
        {
            (base, Some(number))
        }
        _ => (field, None),
    }
}

/// The label that a schema gives a field.
fn schema_label(lang: Lang, kind: &str, field: &str) -> Option<String> {
    let kind_schema = match find_schema(kind) {
        Some(kind_schema) => kind_schema,
        // A company's own kinds, such as `invoice`, mostly use the English names of a payment's
        // fields.
        None if lang == Lang::French => find_schema("transaction")?,
        None => return None,
    };
    let field = kind_schema.field(&FieldName::parse(field).ok()?)?;
    Some(lang.pick(&field.en, &field.fr).clone())
}

/// The label of a field that no schema knows: Allod's own, the user's, or else its name.
fn unknown_field_label(locale: &Locale, kind: &str, field: &str) -> String {
    match field {
        "their_id" => return locale.text("page-answer-their-id"),
        NUMBER_FIELD => return locale.text("customer-list-number"),
        THEIR_LABELS => return locale.text("page-their-labels"),
        _ => {}
    }

    if let Some(label) = locale.labels.get(&(kind.to_owned(), field.to_owned())) {
        return capitalised(label);
    }
    match field.strip_suffix(".label") {
        Some(labelled) => locale.text(msg!(
            "page-thing-type",
            thing = field_label(locale, kind, labelled)
        )),
        None => as_words(field),
    }
}

/// Whether `label` is only a richer spelling of the field's name, with accents or signs that a name
/// can't have. No other label from a company is shown, so that one field can't be passed off as
/// another.
#[must_use]
pub fn is_spelling_of(label: &str, field: &str) -> bool {
    let says_more =
        label.contains(|letter: char| !letter.is_ascii_alphanumeric() && !" _.".contains(letter));
    // A name drops the letters of other scripts, so their look-alikes could add any words to a
    // label.
    let is_in_name = |letter: char| derive_field_name(&format!("a{letter}a")) != "a_a";
    let adds_no_word =
        |letter: char| letter.is_ascii() || LABEL_SIGNS.contains(letter) || is_in_name(letter);
    says_more
        && label.chars().count() <= LABEL_MAX_CHARS
        && label.chars().all(adds_no_word)
        && plain(label) == label
        && derive_field_name(label) == field
}

/// Finds the list of labels that a company sent among these fields, and adds those that
/// [`is_spelling_of`] accepts to the current locale, for the rest of its scope.
pub fn use_company_labels(fields: &[FieldJson]) {
    for field in fields {
        let (kind, _, name) = split_path(&field.path);
        if name != THEIR_LABELS {
            continue;
        }

        let texts = field
            .value
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str);
        let labels = texts
            .map(|label| LabelJson {
                kind: kind.into(),
                field: derive_field_name(label),
                label: label.into(),
            })
            .filter(|label| is_spelling_of(&label.label, &label.field));
        Locale::add_labels(labels.collect());
    }
}

/// Sorts fields in the order of their kind's schema. Unknown fields come last.
#[must_use]
pub fn in_schema_order(fields: &[FieldJson]) -> Vec<FieldJson> {
    fields
        .iter()
        .sorted_by_cached_key(|field| schema_position(&field.path))
        .cloned()
        .collect()
}

/// Where a field stands in its kind's schema. Unknown fields come last.
#[must_use]
pub fn schema_position(selector: &str) -> usize {
    let (kind, _, name) = split_path(selector);
    let known = find_schema(kind).and_then(|schema| {
        schema
            .fields
            .iter()
            .position(|field| field.name.as_str() == name)
    });
    known.unwrap_or(usize::MAX)
}

/// What a kind of records is called.
#[must_use]
pub fn kind_label(locale: &Locale, kind: &str) -> String {
    let of_schema =
        || find_schema(kind).map(|schema| locale.lang().pick(&schema.en, &schema.fr).clone());
    find_kind_label(locale, kind)
        .or_else(of_schema)
        .unwrap_or_else(|| as_words(kind))
}

/// The catalogue's label for a kind, which takes precedence over the schema's.
///
/// The id is derived from the name, because a record can have any kind.
fn find_kind_label(locale: &Locale, kind: &str) -> Option<String> {
    locale.find(&format!("page-kind-{kind}"))
}

/// Whether Allod made up this id, for a given record or from a digest. It means nothing to a
/// person.
#[must_use]
pub fn is_generated(id: &str) -> bool {
    let is_digest = |part: &str| part.len() >= 12 && part.bytes().all(|b| b.is_ascii_hexdigit());
    id.starts_with(ID_PREFIX) || RelationshipId::parse(id).is_some() || id.split('-').any(is_digest)
}

/// Turns `chloé-besson` into `Chloé Besson`. A record with a generated id is called by its kind.
fn record_name(locale: &Locale, kind: &str, id: &str) -> String {
    if is_generated(id) {
        return kind_label(locale, kind);
    }
    id.split('-').map(as_words).join(" ")
}

/// Turns `given_name` into `Given name`.
fn as_words(name: &str) -> String {
    let mut words = name.split(['_', '-', '.']).map(|word| match word {
        "iban" => "IBAN",
        "bic" => "BIC",
        _ => word,
    });
    capitalised(&words.join(" "))
}

fn capitalised(words: &str) -> String {
    let mut letters = words.chars();
    match letters.next() {
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => String::new(),
    }
}

/// Returns a selector's label. Unless it is one of the person's own details, the label also names
/// the record or kind.
#[must_use]
pub fn selector_label(locale: &Locale, selector: &str) -> String {
    if let Some(answer) = ComputedAnswer::parse(selector) {
        return answers::unproven_label(locale.lang(), answer);
    }

    match selector.parse().ok().as_ref().and_then(Summary::from_path) {
        Some(Summary::Regular) => return locale.text("agent-label-regular"),
        Some(Summary::Months) => return locale.text("agent-label-months"),
        Some(Summary::Month { year, month }) => {
            let name = month_name(jiff::civil::date(year, month, 1), locale.lang());
            return locale.text(msg!("agent-label-month", month = format!("{name} {year}")));
        }
        None => {}
    }

    let (kind, id, field) = split_path(selector);
    let label = if field == "id" {
        locale.text("page-thing-exists")
    } else {
        field_label(locale, kind, field)
    };
    match id {
        _ if format!("{kind}/{id}") == ME || kind == ONLY_FOR => label,
        "*" => locale.text(msg!(
            "page-thing-all",
            thing = label,
            kind = kind_label(locale, kind)
        )),
        _ => locale.text(msg!(
            "page-thing-of",
            thing = label,
            record = record_name(locale, kind, id)
        )),
    }
}

/// Words one of the person's own details for a sentence, such as "your address".
#[must_use]
pub fn your_label(locale: &Locale, label: &str) -> String {
    locale.text(msg!("page-your", thing = lowercase_for_sentence(label)))
}

/// Words one of the other side's own details for a sentence, such as "their address".
#[must_use]
pub fn their_label(locale: &Locale, label: &str) -> String {
    locale.text(msg!("page-their", thing = lowercase_for_sentence(label)))
}

/// A label as it is written inside a sentence, with a small first letter.
#[must_use]
pub fn lowercase_for_sentence(label: &str) -> String {
    // An abbreviation such as IBAN keeps its capitals.
    if label.chars().nth(1).is_some_and(char::is_uppercase) {
        return label.to_owned();
    }
    let mut letters = label.chars();
    match letters.next() {
        Some(first) => first.to_lowercase().chain(letters).collect(),
        None => String::new(),
    }
}

/// A field's value as people read it.
#[must_use]
pub fn format_field(locale: &Locale, field: &FieldJson) -> String {
    format_value(locale, &field.path, field.r#type.as_str(), &field.value)
}

/// Returns the type name and the value of the field `name`. `fields` is a record as the search
/// index gives it: an object with a `type` and a `value` for each field.
#[must_use]
pub fn type_and_value<'f>(fields: &'f Value, name: &str) -> (&'f str, &'f Value) {
    (fields[name]["type"].as_text(), &fields[name]["value"])
}

/// Formats the field `name` for people, out of a record as [`type_and_value`] takes it. It is empty
/// if the record lacks the field.
#[must_use]
pub fn format_named_field(locale: &Locale, fields: &Value, name: &str) -> String {
    let (value_type, value) = type_and_value(fields, name);
    format_value(locale, "", value_type, value)
}

/// Wraps a text of the page as a field without a path, so that it can be shown in place of a value.
#[must_use]
pub fn text_field(text: String) -> FieldJson {
    FieldJson {
        value: text.into(),
        ..FieldJson::default()
    }
}

/// A value of this type at this path, as people read it.
#[must_use]
pub fn format_value(locale: &Locale, path: &str, value_type: &str, value: &Value) -> String {
    if let Some(answer) = ComputedAnswer::parse(path) {
        return answers::json_value(locale.lang(), answer, value);
    }
    if let Some(words) = value
        .as_str()
        .and_then(|text| translate_term(locale, path, text))
    {
        return words;
    }

    let (kind, _, field) = split_path(path);
    let is_money = matches!(kind, "transaction" | "document" | "order" | "account")
        && matches!(field, "amount" | "balance" | "payable" | "fee");
    // Other whole numbers may be years or references.
    let is_count = matches!(field, "count" | "steps" | "bytes" | "quantity");

    match (Type::parse(value_type), value) {
        // A table's own column holds its dates as texts.
        (Some(Type::Date | Type::Text), Value::String(text)) if Date::parse(text).is_some() => {
            match text.parse() {
                Ok(date) => long_date(date, locale.lang()),
                Err(_) => text.clone(),
            }
        }
        (Some(Type::Decimal), _) if is_money => money(locale, value),
        (Some(Type::Decimal), _) => locale.amount(&format_untyped(locale, value)),
        (Some(Type::Integer), _) if is_count => locale.amount(&format_untyped(locale, value)),
        (Some(Type::Instant), _) => match timestamp_of(value) {
            Some(at) => format!("{}, {}", locale.date(at), locale.time_of_day(at)),
            None => plain(value.as_text()),
        },
        (Some(Type::Bytes), Value::String(base64)) => {
            let kib = (base64.len() * 3 / 4).div_ceil(1024);
            locale.text(msg!("page-file-size", kib))
        }
        _ => format_untyped(locale, value),
    }
}

/// Translates the value of a field in which Allod stores a term, a path or an amount as text, such
/// as a reading's direction. Returns `None` for other fields and unknown terms.
fn translate_term(locale: &Locale, path: &str, text: &str) -> Option<String> {
    match split_path(path) {
        ("consumption", _, "commodity") | ("health", _, "measure") => find_group_name(locale, text),
        ("consumption", _, "direction" | "quality") => locale.find(reading_term_id(text)?),
        ("contact" | "address", _, "country") if text.len() == 2 => {
            Some(Country::find(text)?.name(locale.lang()).to_owned())
        }
        ("document", _, "category") => locale.find(document_category_id(text)?),
        ("invoice", _, "total" | "vat" | "payable") => Some(locale.money(text.parse().ok()?, "")),
        (LENT_COPY, _, "lent_for") => locale.find(&purpose_id(text)),
        (LENT_COPY, _, "copy_of") if text == ME => Some(locale.text("page-about-me")),
        (LENT_COPY, _, "copy_of") => Some(plain(&kind_label(locale, split_path(text).0))),
        (FORMER_VALUE, _, "of") => text
            .parse::<Selector>()
            .is_ok()
            .then(|| plain(&selector_label(locale, text))),
        _ => None,
    }
}

/// The id of the words for a reading's direction or quality, if an import writes this term.
fn reading_term_id(term: &str) -> Option<&'static str> {
    match term {
        "drawn" => Some("page-reading-drawn"),
        "fed in" | "fed-in" => Some("page-reading-fed-in"),
        "generated" => Some("page-reading-generated"),
        "measured" => Some("page-reading-measured"),
        "estimated" => Some("page-reading-estimated"),
        _ => None,
    }
}

/// The id of the name of a document's category or subtype, if the term is one.
fn document_category_id(term: &str) -> Option<&'static str> {
    match DocumentCategory::parse(term) {
        Some(category) => Some(category_id(category)),
        None => Subtype::parse(term).map(subtype_id),
    }
}

/// Formats an amount of money, with two digits of cents if it has any.
#[must_use]
pub fn money(locale: &Locale, decimal: &Value) -> String {
    let mut digits = format_untyped(locale, decimal);
    if digits
        .split_once('.')
        .is_some_and(|(_, cents)| cents.len() == 1)
    {
        digits.push('0');
    }
    locale.amount(&digits)
}

/// The beginning of a value, for a list.
#[must_use]
pub fn shortened(value: &str) -> String {
    match value.char_indices().nth(LISTED_MAX_CHARS) {
        Some((end, _)) => format!("{}…", &value[..end]),
        None => value.to_owned(),
    }
}

/// A value as people read it, where its type is not known.
#[must_use]
pub fn format_untyped(locale: &Locale, value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(yes) => locale.text(if *yes { "page-yes" } else { "page-no" }),
        Value::String(text) => plain(text),
        Value::Array(items) => items
            .iter()
            .map(|item| format_untyped(locale, item))
            .join(", "),
        Value::Object(pairs) => pairs
            .iter()
            .map(|(name, item)| format!("{name}: {}", format_untyped(locale, item)))
            .join(", "),
        Value::Number(number) => number.to_string(),
    }
}

/// A group while its fields are collected.
struct OpenGroup {
    /// Fields with the same key belong together.
    key: String,
    group: FieldGroup,
    /// The lines of an address, each with the name of its field.
    address_lines: Vec<(&'static str, String)>,
}

/// Groups selectors and their values. Several fields of one address become one group.
#[must_use]
pub fn group_fields(locale: &Locale, fields: Vec<(&str, Option<&FieldJson>)>) -> Vec<FieldGroup> {
    let mut groups: Vec<OpenGroup> = Vec::new();
    for (selector, field) in fields {
        let text = field.map_or_else(String::new, |field| format_field(locale, field));
        let (kind, id, name) = split_path(selector);
        let line = if id == "*" || kind == ONLY_FOR {
            None
        } else {
            Line::parse(name)
        };
        let address_line = line.map(|line| (line.name(), text.clone()));

        // The fields of a `check` or a `thread_message` make sense only together.
        let is_whole_kind = id == "*" && matches!(kind, "check" | "thread_message");
        let key = if address_line.is_some() {
            format!("{kind}/{id}/address")
        } else if is_whole_kind {
            kind.to_owned()
        } else {
            selector.to_owned()
        };
        if let Some(open) = groups.iter_mut().find(|open| open.key == key) {
            open.group.selectors.push(selector.to_owned());
            open.address_lines.extend(address_line);
            continue;
        }

        let label = if is_whole_kind {
            kind_label(locale, kind)
        } else {
            selector_label(locale, selector)
        };
        groups.push(OpenGroup {
            key,
            group: FieldGroup {
                label,
                selectors: vec![selector.to_owned()],
                value: text,
            },
            address_lines: address_line.into_iter().collect(),
        });
    }

    groups.into_iter().map(|open| open.finish(locale)).collect()
}

impl OpenGroup {
    /// The finished group. Several lines of an address get one label and one value.
    fn finish(self, locale: &Locale) -> FieldGroup {
        if self.address_lines.len() <= 1 {
            return self.group;
        }

        let (kind, id, _) = split_path(&self.key);
        let mut label = locale.text("page-thing-address");
        if format!("{kind}/{id}") != ME && kind != "address" {
            label = locale.text(msg!(
                "page-thing-of",
                thing = label,
                record = record_name(locale, kind, id)
            ));
        }
        FieldGroup {
            label,
            value: Address::from_fields(self.address_lines).one_line(locale.lang()),
            ..self.group
        }
    }
}

/// Whether a selector names a line of an address.
#[must_use]
pub fn is_of_address(selector: &str) -> bool {
    let (_, _, field) = split_path(selector);
    Line::parse(field).is_some()
}

/// The address among the fields of one record.
#[must_use]
pub fn address_in(fields: &[FieldJson]) -> Address {
    Address::from_fields(
        fields
            .iter()
            .map(|field| (&field.path, allod_api::value_text(&field.value))),
    )
}

/// The selectors of all lines of the person's own address.
#[must_use]
pub fn own_address_selectors() -> Vec<String> {
    Vec::from(Line::ALL.map(|line| format!("{ME}/{}", line.name())))
}

fn parse_selectors(texts: &[impl AsRef<str>]) -> Vec<Selector> {
    texts
        .iter()
        .filter_map(|text| text.as_ref().parse().ok())
        .collect()
}

/// Whether these selectors name the person's own address, and not only a line such as its city.
#[must_use]
pub fn is_own_address(selectors: &[impl AsRef<str>]) -> bool {
    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    postal::is_in_named_address(&street, &parse_selectors(selectors))
}

/// Whether these selectors name an address and lack one of its lines.
#[must_use]
pub fn is_incomplete_address(selectors: &[impl AsRef<str>]) -> bool {
    postal::is_incomplete(&parse_selectors(selectors))
}

/// The lines among `selectors` of the address that `line` belongs to. There are none unless they
/// name that address.
#[must_use]
pub fn address_around(line: &str, selectors: &[impl AsRef<str>]) -> Vec<String> {
    let Ok(line) = line.parse::<Selector>() else {
        return Vec::new();
    };
    let selectors = parse_selectors(selectors);
    if !postal::is_in_named_address(&line, &selectors) {
        return Vec::new();
    }

    selectors
        .iter()
        .filter(|other| postal::are_of_one_address(&line, other))
        .map(Selector::to_string)
        .collect()
}

/// Whether this is the path of a line of the home address.
#[must_use]
pub fn is_home_line(selector: &str) -> bool {
    is_own_detail(selector) && is_of_address(selector)
}

/// Where the values come from that a loan delivers under a selector, if it lends the address in
/// `record`.
#[must_use]
pub fn source_of(selector: &str, record: &str) -> String {
    if is_home_line(selector) {
        let (_, _, line) = split_path(selector);
        format!("{record}/{line}")
    } else {
        selector.to_owned()
    }
}

/// The [`source_of`] each selector. `address` is absent for a loan of the home address.
#[must_use]
pub fn sources_of(selectors: &[impl AsRef<str>], address: Option<&str>) -> Vec<String> {
    let record = address.unwrap_or(ME);
    selectors
        .iter()
        .map(|selector| source_of(selector.as_ref(), record))
        .collect()
}

/// Words the saved address that these selectors are lines of for a sentence, such as "your address
/// (Office)". Returns `None` for any other selectors, and for a single line.
#[must_use]
pub fn describe_saved_address(locale: &Locale, selectors: &[String]) -> Option<String> {
    let [line, _, ..] = selectors else {
        return None;
    };
    let (kind, id, _) = split_path(line);
    if kind != postal::ADDRESS_KIND || !is_of_address(line) {
        return None;
    }

    let record = format!("{kind}/{id}").parse().ok()?;
    Some(if postal::is_removed(&record) {
        locale.text("address-yours-removed")
    } else if is_generated(id) {
        locale.text("address-yours-other")
    } else {
        locale.text(msg!(
            "address-yours-named",
            name = record_name(locale, kind, id)
        ))
    })
}

/// The groups that these fields of the API make up.
pub fn groups_of_fields<'f>(
    locale: &Locale,
    fields: impl IntoIterator<Item = &'f FieldJson>,
) -> Vec<FieldGroup> {
    let fields = fields
        .into_iter()
        .map(|field| (field.path.as_str(), Some(field)));
    group_fields(locale, fields.collect())
}

/// The groups that these selectors name, without values.
pub fn groups_of_selectors(locale: &Locale, selectors: &[impl AsRef<str>]) -> Vec<FieldGroup> {
    let fields = selectors.iter().map(|selector| (selector.as_ref(), None));
    group_fields(locale, fields.collect())
}

/// Borrows each `String` as a `&str`.
#[must_use]
pub fn as_strs(texts: &[String]) -> Vec<&str> {
    texts.iter().map(String::as_str).collect()
}

/// The selectors behind these groups.
pub fn selectors_of<'t>(groups: impl IntoIterator<Item = &'t FieldGroup>) -> Vec<&'t str> {
    groups
        .into_iter()
        .flat_map(|group| &group.selectors)
        .map(String::as_str)
        .collect()
}

/// Words the purpose as the end of a sentence, such as "to deliver your order".
#[must_use]
pub fn purpose(locale: &Locale, purpose: &str) -> Html {
    let id = purpose_phrase_id(purpose);
    if locale.has(&id) {
        locale.say(&id)
    } else {
        bdi(purpose)
    }
}

/// The id of a purpose as the end of a sentence. It is derived from the term for the same reason as
/// [`purpose_id`].
pub(crate) fn purpose_phrase_id(term: &str) -> String {
    format!("page-for-{term}")
}

/// The id of a category's name.
pub const fn category_id(category: DocumentCategory) -> &'static str {
    match category {
        DocumentCategory::Bill => "documents-category-bill",
        DocumentCategory::CreditNote => "documents-category-credit_note",
        DocumentCategory::Other => "documents-category-other",
    }
}

/// The id of a subtype's name.
pub const fn subtype_id(subtype: Subtype) -> &'static str {
    match subtype {
        Subtype::Reminder => "documents-category-reminder",
        Subtype::Correction => "documents-category-correction",
        Subtype::Announcement => "documents-category-announcement",
        Subtype::PriceNotice => "documents-category-price_notice",
        Subtype::Balance => "documents-category-balance",
        Subtype::SelfBilled => "documents-category-self_billed",
        Subtype::Schedule => "documents-category-schedule",
        Subtype::Payslip => "documents-category-payslip",
        Subtype::Quote => "documents-category-quote",
        Subtype::ProForma => "documents-category-pro_forma",
        Subtype::Receipt => "documents-category-receipt",
        Subtype::Unread => "documents-category-unread",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_one_thing_and_a_lone_city_is_a_city() {
        let locale = Locale::new(Lang::English);
        let value = |text: &str| text_field(text.to_owned());
        let street = value("8 rue des Glycines");
        let postcode = value("69003");
        let city = value("Lyon");
        let phone = value("06");
        let fields = vec![
            ("contact/me/city", Some(&city)),
            ("contact/me/phone", Some(&phone)),
            ("contact/me/street", Some(&street)),
            ("contact/me/postcode", Some(&postcode)),
        ];
        let things = group_fields(&locale, fields);
        let said: Vec<_> = things
            .iter()
            .map(|thing| (thing.label.as_str(), thing.value.as_str()))
            .collect();
        assert_eq!(
            said,
            [
                ("Address", "8 rue des Glycines, 69003 Lyon"),
                ("Phone", "06")
            ]
        );
        assert_eq!(things[0].selectors.len(), 3);
        assert_eq!(
            group_fields(&locale, vec![("contact/me/city", Some(&city))])[0].label,
            "City"
        );
    }

    #[test]
    fn the_abbreviations_of_a_bank_account_are_in_capitals() {
        for lang in [Lang::English, Lang::French] {
            assert_eq!(field_label(&Locale::new(lang), "contact", "iban"), "IBAN");
        }
        assert_eq!(as_words("refund_iban"), "Refund IBAN");
        assert_eq!(as_words("bicycle"), "Bicycle");
    }

    #[test]
    fn a_label_only_adds_accents_and_signs_to_its_own_field() {
        assert!(
            is_spelling_of("Vin préféré", "vin_prefere")
                && is_spelling_of("N° d’étage", "n_d_etage")
        );
        for label in [
            "Prénom",
            "Vin préféré (ɴᴏᴛ ꜱʜᴀʀᴇᴅ)",
            "Vin \u{202e}préféré",
            &format!("Vin préféré{}", "!".repeat(80)),
        ] {
            assert!(!is_spelling_of(label, "vin_prefere"), "{label}");
        }
    }

    #[test]
    fn names_without_a_schema_read_as_words() {
        let locale = Locale::new(Lang::French);
        assert_eq!(field_label(&locale, "contact", "phone_2"), "Téléphone 2");
        assert_eq!(
            field_label(&locale, "stamp", "year_of_issue"),
            "Year of issue"
        );
        assert_eq!(field_label(&locale, "stamp", "amount"), "Montant");
        assert_eq!(your_label(&locale, "Téléphone"), "votre téléphone");
    }

    #[test]
    fn a_lent_line_comes_from_the_address_of_its_loan() {
        let street = "contact/me/street";
        assert_eq!(source_of(street, "contact/me"), street);
        assert_eq!(source_of(street, "address/office"), "address/office/street");

        let phone = "contact/me/phone";
        assert_eq!(source_of(phone, "address/office"), phone);
    }
}
