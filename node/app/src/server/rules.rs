//! The JSON Schema constraints on requests, for the OpenAPI document.
//!
//! The readers in `input` and the engine enforce them. A name means the same in most requests, so each rule is
//! stated once, by name.

use allod_core::limits::{PAGE_MAX, PASSPHRASE_MAX_BYTES};
use allod_formats::import::Format;
use allod_protocol::{
    model::{
        limits::{
            INVITATION_LIFETIME_MAX, LASTS_MAX, LEASE_MAX, LEASE_MIN, PETNAME_MAX_BYTES, SELECTORS_MAX,
            SHORT_TEXT_MAX_BYTES, TEXT_MAX_BYTES,
        },
        purpose::Purpose,
        value::Type,
    },
    sharing::terms::sets,
};
use serde_json::{Value, json};

const NAME: &str = "[a-z][a-z0-9_.-]{0,63}";
const ID: &str = r"[^/*=\s\x00-\x1f\x7f-\x9f]{1,128}";
const LABEL_END: &str = "([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
const IN_EMAIL: &str = r"[\p{L}\p{N}._+'&=-]";
/// Matches an invalid petname, which has a space at either end, looks like an id or an option, or has an invisible
/// character.
const NO_PETNAME: &str =
    r"^[\s-]|\s$|^[acgiklnoprstv]-.|^(every|no)body$|[\xad\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]";

fn text(pattern: &str) -> Value {
    json!({ "pattern": format!("^({pattern})$") })
}

fn list(least: usize, mut item: Value) -> Value {
    item["type"] = "string".into();
    json!({ "minItems": least, "items": item })
}

/// The rule for a field of the operation or schema `owner`.
fn rule(owner: &str, name: &str) -> Value {
    let owner = if matches!(owner, "PlannedAskJson" | "AskEverybody") { "SendAsk" } else { owner };
    let (path, selector) = (format!("{NAME}/{ID}(/{NAME})?"), format!(r"{NAME}/(\*|{ID})/{NAME}"));
    let words = json!({ "pattern": r"[\p{L}\p{N}]", "maxLength": 200 });
    match (owner, name) {
        ("Search" | "ReadLatest" | "ListOfKind" | "RunQuery", "limit")
        | ("Search" | "ListChanges" | "ListPayments", "after")
        | ("ListSums", "largest")
        | (_, "skip") => json!({ "format": "uint64", "maximum": u64::MAX }),
        ("Sender", "mails" | "purchases" | "ads") => json!({ "format": "uint32", "maximum": u32::MAX }),
        (_, "limit") => json!({ "minimum": 1, "maximum": PAGE_MAX }),
        (_, "lease_s") => json!({ "minimum": LEASE_MIN.as_secs(), "maximum": LEASE_MAX.as_secs() }),
        (_, "expires_s") => json!({ "minimum": 1, "maximum": INVITATION_LIFETIME_MAX.as_secs() }),
        (_, "lasts_s") => json!({ "minimum": 1, "maximum": LASTS_MAX.as_secs() }),
        ("ListSums" | "ListPayments", "until" | "since") => json!({ "format": "date" }),
        (_, "until" | "since") => json!({ "format": "date-time" }),
        ("AddLetterStep", "on" | "received") => json!({ "anyOf": [{ "format": "date" }, { "const": "" }] }),

        ("SendAsk", "mode") => json!({ "enum": ["follow", "once", "reference"] }),
        (_, "mode") => json!({ "enum": ["follow", "once", "reference", "give"] }),
        (_, "purpose") => json!({ "enum": Vec::from_iter(Purpose::all()) }),
        (_, "purposes") => list(0, rule(owner, "purpose")),
        (_, "for") => json!({ "enum": Vec::from_iter(Purpose::all().chain(sets::CLASSES).chain([sets::ALL])) }),
        ("ListGrants", "direction") => json!({ "enum": ["given", "held"] }),
        (_, "direction") => json!({ "enum": ["in", "out"] }),
        (_, "seen") => json!({ "enum": ["open", "comparing", "waiting", "paired", "ended"] }),
        (_, "format") => json!({ "enum": Format::WORDS }),
        ("ListSums", "by") => json!({ "enum": ["day", "month", "year", "whole"] }),
        ("ListSums", "group") => json!({ "enum": ["category", "payee", "none"] }),
        ("ListProposals", "state") => json!({ "enum": ["proposed", "countered"] }),
        ("SetItemJson", "type") => json!({ "enum": Vec::from_iter(Type::ALL.iter().map(|each| each.as_str())) }),
        ("AddLetterStep", "what") => json!({ "not": { "enum": ["request", "escalation", "bounced"] } }),

        ("Lend" | "PreviewGrant" | "SendAsk", "selectors" | "optional") => {
            let mut rule = list(usize::from(owner != "SendAsk"), text(&selector));
            (rule["maxItems"], rule["uniqueItems"]) = (SELECTORS_MAX.into(), true.into());
            rule
        }
        ("ReportBreach", "selectors") | (_, "only") => list(1, text(&selector)),
        (_, "selectors") => list(0, text(&selector)),
        ("RequestRight", "paths") => list(0, text(&format!("{path}|{selector}"))),
        ("AddRule", "what") => list(0, text(&format!(r"{NAME}(/(\*|{ID})(/{NAME})?)?"))),
        ("ReadFields", "path") => list(1, text(&path)),
        ("ReadHistory" | "ShowAccess", "path") => text(&format!("{NAME}/{ID}/{NAME}")),
        (_, "path") => text(&path),
        (_, "prefix") => text(&format!("{NAME}(/{ID})?")),
        ("ImportFile" | "ExportRecords" | "Search" | "ShowGift" | "AcceptGift" | "RefuseGift", "kind") => text(NAME),
        ("ListRecords" | "ExportRecords", "after") => text(&format!("{NAME}/{ID}")),
        ("ReadHistory" | "RunQuery", "after") => text("[0-9]{1,19}"),
        ("WriteLetter", "request") => text("r-[0-7][0-9a-hjkmnp-tv-z]{25}"),

        ("ReadFields" | "GatewayReadPerson" | "GatewayUsed" | "ReadLent", "reason") | (_, "account" | "customer") => {
            json!({ "maxLength": SHORT_TEXT_MAX_BYTES })
        }
        (_, "reason" | "benefit") => json!({ "maxLength": TEXT_MAX_BYTES }),
        (_, "q") | ("WriteTermsLetter", "who") => json!({ "minLength": 1 }),
        ("ReportBreach", "text") | (_, "concluded" | "runs_at") => json!({ "pattern": r"[^\s\x85]" }),
        ("SetItemJson", "bytes") => json!({ "format": "byte" }),
        ("AddTerms", "name") => json!({ "pattern": format!("^{ID}$"), "not": { "pattern": "^[tsa]-" } }),
        (_, "clauses") => list(1, json!({ "minLength": 1 })),
        ("AddCompany", "name") => words,
        ("NoteCompany", "what") => list(0, words),
        (_, "email") => text(&format!(r"[\s\x00-\x1f\x7f-\x9f]*|{IN_EMAIL}+@{IN_EMAIL}*\.{IN_EMAIL}*")),
        (_, "web") => text(concat!(
            r"[\s\x00-\x1f\x7f-\x9f]*|",
            r"(https?://)?[A-Za-z0-9-]*\.[A-Za-z0-9.-]*(:[0-9]{1,4})?(/[A-Za-z0-9/._~%?&=#+-]*)?"
        )),
        ("UpdateDirectory", "from") => json!({ "pattern": "^/|^https://[a-z0-9.-]+(/[!-~]*)?$" }),
        (_, "sender") => json!({ "pattern": r"\." }),
        (_, "domain") => text(&format!(r"(https://)?([A-Za-z0-9]{LABEL_END}\.)+[A-Za-z]{LABEL_END}[/.]*")),
        ("RenamePeer", "to") | ("AcceptInvitation" | "AddAgent", "name") => json!({
            "maxLength": PETNAME_MAX_BYTES,
            "pattern": r"^[^/\x00-\x1f\x7f-\x9f]+$",
            "not": { "type": "string", "pattern": NO_PETNAME },
        }),
        ("ChangePassphrase", "new") => json!({ "maxLength": PASSPHRASE_MAX_BYTES, "pattern": r"^[^\r\n]+$" }),
        _ => json!({}),
    }
}

/// Adds the rules that concern several members or parameters together.
pub(super) fn combine(request: &mut Value, owner: &str) {
    let with = |name: &str, rule: Value| json!({ "required": [name], "properties": { name: rule } });
    let has = |name: &str| with(name, json!({ "not": { "type": "null" } }));
    let is = |name: &str, word: Value| with(name, json!({ "const": word }));
    let filled = |name: &str| with(name, json!({ "minItems": 1, "minLength": 1 }));
    match owner {
        "Unlock" => request["not"] = json!({ "allOf": [has("passphrase"), has("phrase")] }),
        "ChangePassphrase" => request["not"] = json!({ "allOf": [has("old"), has("phrase")] }),
        "SendAsk" | "PlannedAskJson" | "AskEverybody" => {
            request["anyOf"] = json!([filled("selectors"), filled("optional")])
        }
        "ShowAccess" => request["oneOf"] = json!([filled("path"), filled("peer")]),
        "Sender" => request["required"] = json!(["sender"]),
        "AddLetterStep" => request["required"] = json!(["what"]),
        "AnswerProposal" => request["not"] = json!({ "oneOf": [is("answer", "counter".into()), has("terms")] }),
        "AnswerRight" => {
            let keeps = json!({ "anyOf": [filled("keep"), has("until")] });
            request["not"] = json!({ "allOf": [is("by_hand", true.into()), keeps] });
            request["anyOf"] = json!([is("outcome", "done".into()), filled("ground"), filled("text")]);
        }
        "AddRule" => {
            let refuses = |name| json!({ "allOf": [is("action", "refuse".into()), filled(name)] });
            request["anyOf"] = json!([has("who"), refuses("purposes"), refuses("what")]);
        }
        "SetItemJson" => {
            request["properties"]["text"] = json!({ "description": "Another name for `value`." });
            request["not"] = json!({ "required": ["value", "text"] });
            let contents = ["value", "text", "bytes"].map(has);
            let writes = json!({ "oneOf": contents, "properties": { "path": rule("ReadHistory", "path") } });
            let more = json!({ "anyOf": [{ "anyOf": contents }, has("type"), has("concluded")] });
            let only_about = json!({ "allOf": [has("about")], "not": more });
            request["anyOf"] = json!([writes, only_about]);
        }
        _ => {}
    }
}

pub(super) fn constrain(schema: &mut Value, owner: &str, name: &str) {
    let Value::Object(rule) = rule(owner, name) else { return };
    rule.into_iter().for_each(|(key, value)| schema[key] = value);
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
        let is_name = |text: &&str| text.starts_with(char::is_uppercase) && text.chars().all(char::is_alphabetic);
        let mut names = BTreeSet::from_iter(include_str!("rules.rs").split('"').filter(is_name));
        assert!(names.len() > 40, "{names:?}");
        names.retain(|name| !declared.contains(name));
        assert!(names.is_empty(), "the rules of {names:?} apply to nothing");
    }

    fn source(path: &Path) -> String {
        match fs::read_dir(path) {
            Ok(entries) => entries.map(|entry| source(&entry.unwrap().path())).collect(),
            Err(_) => fs::read_to_string(path).unwrap(),
        }
    }
}
