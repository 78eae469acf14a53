//! The JSON Schema constraints on requests, for the OpenAPI document.
//!
//! The readers in `input` and the engine enforce them. A name means the same in most requests, so
//! each rule is stated once, by name.

use allod_core::limits::{PAGE_MAX, PASSPHRASE_MAX_BYTES};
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
const IN_EMAIL: &str = r"[\p{L}\p{N}._+'&=-]";
/// Matches an invalid petname, which has a space at either end, looks like an id or an option, or
/// has an invisible character.
const NO_PETNAME: &str = concat!(
    r"^[\s-]|\s$|^[acgiklnoprstv]-.|^(every|no)body$|",
    r"[\xad\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]"
);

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

fn not(keyword: Keyword) -> Keyword {
    Not(schema_of([keyword]))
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
    let short_name = vec![Pattern(r"[\p{L}\p{N}]".into()), MaxLength(200)];

    match (owner, name) {
        ("Search" | "ReadLatest" | "ListOfKind" | "RunQuery", "limit")
        | ("Search" | "ListChanges" | "ListPayments", "after")
        | ("ListSums", "largest")
        | (_, "skip") => vec![Format("uint64"), Maximum(u64::MAX)],
        ("Sender", "mails" | "purchases" | "ads") => {
            vec![Format("uint32"), Maximum(u32::MAX.into())]
        }
        (_, "limit") => vec![Minimum(1), Maximum(PAGE_MAX as u64)],
        (_, "lease_s") => vec![Minimum(LEASE_MIN.as_secs()), Maximum(LEASE_MAX.as_secs())],
        (_, "expires_s") => vec![Minimum(1), Maximum(INVITATION_LIFETIME_MAX.as_secs())],
        (_, "lasts_s") => vec![Minimum(1), Maximum(GRANT_DURATION_MAX.as_secs())],
        ("ListSums" | "ListPayments", "until" | "since") => vec![Format("date")],
        (_, "until" | "since") => vec![Format("date-time")],
        ("AddLetterStep", "on" | "received") => {
            vec![AnyOf(vec![
                schema_of([Format("date")]),
                schema_of([Const("".into())]),
            ])]
        }

        ("SendAsk", "mode") => one_of_words(["follow", "once", "reference"]),
        (_, "mode") => one_of_words(["follow", "once", "reference", "give"]),
        (_, "purpose") => one_of_words(Purpose::all()),
        (_, "purposes") => list_of_strings(0, field_constraints(owner, "purpose")),
        (_, "for") => one_of_words(Purpose::all().chain(sets::CLASSES).chain([sets::ALL])),
        (_, "format") => one_of_words(allod_api::file_format::Format::WORDS.iter().copied()),
        ("SetItemJson", "type") => {
            one_of_words(value::Type::iter().map(|value_type| value_type.as_str()))
        }
        ("AddLetterStep", "what") => vec![not(Enum(vec!["request", "escalation", "bounced"]))],

        ("Lend" | "PreviewGrant" | "SendAsk", "selectors" | "optional") => {
            // An ask may leave one of its two lists empty. The others need at least one selector.
            let mut rule = list_of_strings(usize::from(owner != "SendAsk"), matching(&selector));
            rule.extend([MaxItems(SELECTORS_MAX), UniqueItems(true)]);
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
        (_, "q") | ("WriteTermsLetter", "who") => vec![MinLength(1)],
        ("ReportBreach" | "SendMessage" | "GatewaySendMessage", "text")
        | (_, "concluded" | "runs_at") => {
            vec![Pattern(r"[^\s\x85]".into())]
        }
        ("SetItemJson", "bytes") => vec![Format("byte")],
        ("AddTerms", "name") => vec![Pattern(format!("^{ID}$")), not(Pattern("^[tsa]-".into()))],
        (_, "clauses") => list_of_strings(1, vec![MinLength(1)]),
        ("AddCompany", "name") => short_name,
        ("NoteCompany", "what") => list_of_strings(0, short_name),
        (_, "email") => matching(&format!(
            r"[\s\x00-\x1f\x7f-\x9f]*|{IN_EMAIL}+@{IN_EMAIL}*\.{IN_EMAIL}*"
        )),
        (_, "web") => matching(concat!(
            r"[\s\x00-\x1f\x7f-\x9f]*|",
            r"(https?://)?[A-Za-z0-9-]*\.[A-Za-z0-9.-]*(:[0-9]{1,4})?(/[A-Za-z0-9/._~%?&=#+-]*)?"
        )),
        ("UpdateDirectory", "from") => vec![Pattern("^/|^https://[a-z0-9.-]+(/[!-~]*)?$".into())],
        (_, "sender") => vec![Pattern(r"\.".into())],
        (_, "domain") => matching(&format!(
            r"(https://)?([A-Za-z0-9]{LABEL_END}\.)+[A-Za-z]{LABEL_END}[/.]*"
        )),
        ("RenamePeer", "to") | ("AcceptInvitation" | "AddAgent", "name") => vec![
            MaxLength(PETNAME_MAX_BYTES),
            Pattern(r"^[^/\x00-\x1f\x7f-\x9f]+$".into()),
            Not(schema_of([Type("string"), Pattern(NO_PETNAME.into())])),
        ],
        ("ChangePassphrase", "new") => vec![
            MaxLength(PASSPHRASE_MAX_BYTES),
            Pattern(r"^[^\r\n]+$".into()),
        ],
        _ => Vec::new(),
    }
}

/// Adds to the schema `request` of the operation `owner` the rules that concern several of its
/// members or parameters together.
pub(super) fn add_cross_field_constraints(request: &mut Value, owner: &str) {
    let rules = match owner {
        "Unlock" => vec![not(AllOf(vec![present("passphrase"), present("phrase")]))],
        "ChangePassphrase" => vec![not(AllOf(vec![present("old"), present("phrase")]))],
        "SendAsk" | "PlannedAskJson" | "AskEverybody" => {
            vec![AnyOf(vec![not_empty("selectors"), not_empty("optional")])]
        }
        "ShowAccess" => vec![OneOf(vec![not_empty("path"), not_empty("peer")])],
        "Sender" => vec![Required(vec!["sender"])],
        "AddLetterStep" => vec![Required(vec!["what"])],
        // Either both hold, or neither does.
        "AnswerProposal" => vec![not(OneOf(vec![
            equals("answer", "counter"),
            present("terms"),
        ]))],
        "AnswerRight" => answer_right_constraints(),
        "AddRule" => add_rule_constraints(),
        "SetItemJson" => {
            request["properties"]["text"] = schema_of([Description("Another name for `value`.")]);
            set_item_constraints()
        }
        _ => return,
    };
    add_keywords(request, rules);
}

/// The schema rules for the answer to a rights request. One that is carried out `by_hand` has
/// neither `keep` nor `until`, and any outcome but `done` needs a ground or a text.
fn answer_right_constraints() -> Vec<Keyword> {
    let retains = schema_of([AnyOf(vec![not_empty("keep"), present("until")])]);
    vec![
        not(AllOf(vec![equals("by_hand", true), retains])),
        AnyOf(vec![
            equals("outcome", "done"),
            not_empty("ground"),
            not_empty("text"),
        ]),
    ]
}

/// The schema rule for adding one of the person's rules. It must name a peer, unless it refuses by
/// purpose or by what is asked for.
fn add_rule_constraints() -> Vec<Keyword> {
    let refuses_by = |name| schema_of([AllOf(vec![equals("action", "refuse"), not_empty(name)])]);
    vec![AnyOf(vec![
        present("who"),
        refuses_by("purposes"),
        refuses_by("what"),
    ])]
}

/// The schema rules for an item of `POST /v1/set`. It writes exactly one value to a field, or only
/// says whom a record is about.
fn set_item_constraints() -> Vec<Keyword> {
    let contents = vec![present("value"), present("text"), present("bytes")];
    let writes_value = schema_of([
        OneOf(contents.clone()),
        property("path", field_constraints("ReadHistory", "path")),
    ]);

    let has_more = AnyOf(vec![
        schema_of([AnyOf(contents)]),
        present("type"),
        present("concluded"),
    ]);
    let only_about = schema_of([AllOf(vec![present("about")]), not(has_more)]);
    vec![
        not(Required(vec!["value", "text"])),
        AnyOf(vec![writes_value, only_about]),
    ]
}

/// Constrains one member of an object, if it is there.
fn property(name: &'static str, keywords: Vec<Keyword>) -> Keyword {
    Properties(Value::from_iter([(name, schema_of(keywords))]))
}

/// The schema of an object that has this member, with these keywords.
fn with_property(name: &'static str, keywords: Vec<Keyword>) -> Value {
    schema_of([Required(vec![name]), property(name, keywords)])
}

/// The schema of an object whose member `name` is there, and is not `null`.
fn present(name: &'static str) -> Value {
    with_property(name, vec![not(Type("null"))])
}

/// The schema of an object whose member `name` has this value.
fn equals(name: &'static str, value: impl Into<Value>) -> Value {
    with_property(name, vec![Const(value.into())])
}

/// The schema of an object whose member `name` is a list or a string that is not empty.
fn not_empty(name: &'static str) -> Value {
    with_property(name, vec![MinItems(1), MinLength(1)])
}

/// Adds the constraints on the field `name` of `owner` to its schema.
pub(super) fn add_field_constraints(schema: &mut Value, owner: &str, name: &str) {
    add_keywords(schema, field_constraints(owner, name));
    // An empty default would break the rule.
    if ["what", "sender"].contains(&name)
        && let Some(schema) = schema.as_object_mut()
    {
        schema.remove("default");
    }

    // A list of types means that `null` is one of them.
    if schema["type"].is_array()
        && let Some(Value::Array(words)) = schema.get_mut("enum")
    {
        words.push(Value::Null);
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
        assert!(names.len() > 40, "{names:?}");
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
