//! The JSON Schema constraints on requests, for the OpenAPI document.
//!
//! The readers in `input` and the engine enforce them. A name means the same in most requests, so
//! each rule is stated once, by name. A rule about several members stands only in their
//! descriptions, since generators make wrong clients of the keywords that could state it.
//!
//! A pattern begins with `^`, and has only what the regular expressions of all languages share.

use allod_protocol::{
    model::{
        limits::{
            GRANT_DURATION_MAX, INVITATION_LIFETIME_MAX, LEASE_MAX, LEASE_MIN, PETNAME_MAX_BYTES,
            SELECTORS_MAX, SHORT_TEXT_MAX_BYTES, TEXT_MAX_BYTES,
        },
        purpose::Purpose,
        value,
    },
    sharing::terms::sets,
};
use allod_runtime::limits::{PAGE_MAX, PASSPHRASE_MAX_BYTES};
use serde_json::Value;
use strum::IntoEnumIterator;

use super::keyword::{
    Keyword::{self, *},
    add_keywords, schema_of,
};

/// The pattern of the name of a kind or a field.
pub const NAME: &str = "[a-z][a-z0-9_.-]{0,63}";
/// The pattern of a record's id.
pub const ID: &str = r"[^/*=\s\x00-\x1f\x7f-\x9f]{1,128}";
const LABEL_END: &str = "([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";

/// The keywords of a string that matches this pattern as a whole.
fn matching(pattern: &str) -> Vec<Keyword> {
    vec![Pattern(format!("^({pattern})$"))]
}

/// The keywords of a list of strings, each of which has the keywords `item`.
fn list_of_strings(min_items: usize, mut item: Vec<Keyword>) -> Vec<Keyword> {
    item.push(Type("string"));
    vec![MinItems(min_items), Items(schema_of(item))]
}

fn one_of_words(words: impl IntoIterator<Item = &'static str>) -> Vec<Keyword> {
    vec![Enum(words.into_iter().collect())]
}

/// Returns the JSON Schema keywords that constrain the field `name` of the operation or schema
/// `owner`. The first matching arm wins, and most fields have none.
fn field_constraints(owner: &str, name: &str) -> Vec<Keyword> {
    let owner = if matches!(owner, "PlannedAskJson" | "AskEverybody") {
        "SendAsk"
    } else {
        owner
    };
    let path = format!("{NAME}/{ID}(/{NAME})?");
    let selector = format!(r"{NAME}/(\*|{ID})/{NAME}");
    let short_name = vec![MinLength(1), MaxLength(200)];

    match (owner, name) {
        ("Search" | "ReadLatest" | "ListOfKind" | "RunQuery", "limit")
        | ("Search" | "ListChanges" | "ListPayments", "after") => Vec::new(),
        (_, "limit") => vec![Minimum(1), Maximum(PAGE_MAX as u64)],
        (_, "lease_s") => vec![Minimum(LEASE_MIN.as_secs()), Maximum(LEASE_MAX.as_secs())],
        (_, "expires_s") => vec![Minimum(1), Maximum(INVITATION_LIFETIME_MAX.as_secs())],
        (_, "lasts_s") => vec![Minimum(1), Maximum(GRANT_DURATION_MAX.as_secs())],
        ("ListSums" | "ListPayments", "until" | "since") => vec![Format("date")],
        (_, "until" | "since") => vec![Format("date-time")],
        ("AddLetterStep", "on" | "received") => vec![Format("date")],

        ("SendAsk", "mode") => one_of_words(["follow", "once", "reference"]),
        (_, "mode") => one_of_words(["follow", "once", "reference", "give"]),
        (_, "purpose") => one_of_words(Purpose::all()),
        (_, "purposes") => list_of_strings(0, field_constraints(owner, "purpose")),
        (_, "for") => one_of_words(Purpose::all().chain(sets::CLASSES).chain([sets::ALL])),
        (_, "format") => one_of_words(allod_api::file_format::Format::WORDS.iter().copied()),
        ("SetItemJson", "type") => {
            one_of_words(value::Type::iter().map(|value_type| value_type.as_str()))
        }

        ("Lend" | "PreviewGrant" | "SendAsk", "selectors" | "optional") => {
            // An ask may leave one of its two lists empty. The others need at least one selector.
            let mut rule = list_of_strings(usize::from(owner != "SendAsk"), matching(&selector));
            rule.push(MaxItems(SELECTORS_MAX));
            rule
        }
        ("ReportBreach", "selectors") | (_, "only") => list_of_strings(1, matching(&selector)),
        (_, "selectors") => list_of_strings(0, matching(&selector)),
        ("RequestRight", "paths") => list_of_strings(0, matching(&format!("{path}|{selector}"))),
        ("AddRule", "what") => {
            list_of_strings(0, matching(&format!(r"{NAME}(/(\*|{ID})(/{NAME})?)?")))
        }
        ("ReadFields", "path") => list_of_strings(1, matching(&path)),
        ("ReadHistory" | "ShowAccess", "path") => matching(&format!("{NAME}/{ID}/{NAME}")),
        (_, "path") => matching(&path),
        (_, "prefix") => matching(&format!("{NAME}(/{ID})?")),
        (
            "ImportFile" | "ExportRecords" | "Search" | "ShowGift" | "AcceptGift" | "RefuseGift",
            "kind",
        ) => matching(NAME),
        ("ListRecords" | "ExportRecords", "after") => matching(&format!("{NAME}/{ID}")),
        ("ReadHistory" | "RunQuery" | "ShowThread" | "GatewayListMessages", "after") => {
            matching("[0-9]{1,19}")
        }
        ("WriteLetter", "request") => matching("r-[0-7][0-9a-hjkmnp-tv-z]{25}"),

        (
            "ReadFields" | "GatewayReadPerson" | "GatewayUsed" | "GatewayPassed" | "ReadLent",
            "reason",
        )
        | (_, "account" | "customer") => {
            vec![MaxLength(SHORT_TEXT_MAX_BYTES)]
        }
        (_, "reason" | "benefit") => vec![MaxLength(TEXT_MAX_BYTES)],
        ("WriteTermsLetter", "who")
        | ("ReportBreach" | "SendMessage" | "GatewaySendMessage", "text")
        | (_, "q" | "concluded" | "runs_at") => vec![MinLength(1)],
        ("SetItemJson", "bytes") => vec![Format("byte")],
        ("AddTerms", "name") => matching(ID),
        (_, "clauses") => list_of_strings(1, vec![MinLength(1)]),
        ("AddCompany", "name") => short_name,
        ("NoteCompany", "what") => list_of_strings(0, short_name),
        (_, "web") => matching(concat!(
            r"[\s\x00-\x1f\x7f-\x9f]*|",
            r"(https?://)?[A-Za-z0-9-]*\.[A-Za-z0-9.-]*(:[0-9]{1,4})?(/[A-Za-z0-9/._~%?&=#+-]*)?"
        )),
        ("UpdateDirectory", "from") => matching("/.*|https://[a-z0-9.-]+(/[!-~]*)?"),
        (_, "domain") => matching(&format!(
            r"(https://)?([A-Za-z0-9]{LABEL_END}\.)+[A-Za-z]{LABEL_END}[/.]*"
        )),
        ("RenamePeer", "to") | ("AcceptInvitation" | "AddAgent", "name") => vec![
            MaxLength(PETNAME_MAX_BYTES),
            Pattern(r"^[^/\x00-\x1f\x7f-\x9f]+$".into()),
        ],
        ("ChangePassphrase", "new") => vec![
            MaxLength(PASSPHRASE_MAX_BYTES),
            Pattern(r"^[^\r\n]+$".into()),
        ],
        _ => Vec::new(),
    }
}

/// Adds the constraints on the field `name` of `owner` to its schema.
pub(super) fn add_field_constraints(schema: &mut Value, owner: &str, name: &str) {
    add_keywords(schema, field_constraints(owner, name));
}

/// Adds the constraints on its members to the schema `request`, whose name is `owner`.
pub(super) fn add_member_constraints(request: &mut Value, owner: &str) {
    let members = request.get_mut("properties").and_then(Value::as_object_mut);
    for (name, schema) in members.into_iter().flatten() {
        add_field_constraints(schema, owner, name);
    }

    // These members have a default, which their handlers refuse.
    match owner {
        "Sender" => add_keywords(request, [Required(vec!["sender"])]),
        "AddLetterStep" => add_keywords(request, [Required(vec!["what"])]),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::Path};

    #[test]
    fn each_name_in_the_rules_is_an_operation_or_a_type_of_the_api() {
        let source = source(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../api/src"));
        let declared = BTreeSet::from_iter(source.split(|letter: char| !letter.is_alphabetic()));
        let is_name = |text: &&str| {
            text.starts_with(char::is_uppercase) && text.chars().all(char::is_alphabetic)
        };
        let mut names =
            BTreeSet::from_iter(include_str!("constraints.rs").split('"').filter(is_name));
        assert!(names.len() > 30, "{names:?}");
        names.retain(|name| !declared.contains(name));
        assert!(names.is_empty(), "the rules of {names:?} apply to nothing");
    }

    fn source(path: &Path) -> String {
        match fs::read_dir(path) {
            Ok(entries) => entries
                .map(|entry| source(&entry.unwrap().path()))
                .collect(),
            Err(_) => fs::read_to_string(path).unwrap(),
        }
    }
}
