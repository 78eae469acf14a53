//! Puts sets of terms and receipts into words.

use allod_api::Text;
use itertools::Itertools;
use serde_json::Value;

use crate::{Lang, Messages, plain};

/// The title of a ready set, or the name of an own one.
pub fn title(name: &str, lang: Lang) -> String {
    Messages::of(lang)
        .find(&format!("terms-set-{}", name.to_lowercase()))
        .unwrap_or_else(|| plain(name))
}

/// The id of a receipt's grant.
pub fn receipt_id(receipt: &Value) -> &str {
    receipt["dct:identifier"].as_text()
}

fn list(member: &Value) -> &[Value] {
    member.as_array().map_or(&[], Vec::as_slice)
}

/// A JSON-LD receipt as text. Its times are in UTC, so that it does not depend on where it is made.
pub fn receipt_text(receipt: &Value, lang: Lang) -> String {
    let messages = Messages::of(lang);
    let process = &receipt["dpv:hasProcess"][0];
    let agreement = &receipt["agreement"];
    let mut lines = vec![messages.text(msg!("receipt-title", id = receipt_id(receipt)))];
    let line = |id: &str, value: &str| {
        (!value.is_empty()).then(|| format!("{} {}", messages.text(id), plain(value)))
    };
    let data = |of: &Value| {
        list(&of["dpv:hasPersonalData"])
            .iter()
            .map(|one| one["dct:identifier"].as_text())
            .join(", ")
    };
    let purpose = process["dpv:hasPurpose"][0]["@id"]
        .as_text()
        .trim_start_matches("dpv:");
    lines.push(String::new());
    lines.extend(line(
        "receipt-holder",
        receipt["dpv:hasDataController"]["dpv:hasName"].as_text(),
    ));
    lines.extend(line("receipt-what", &data(process)));

    for one in list(&process["dpv:hasRecipient"]).iter().skip(1) {
        let [name, site] = ["dpv:hasName", "domain"].map(|key| one[key].as_text());
        lines.extend(line(
            "receipt-recipient",
            &format!("{name} ({site}), {}", data(one)),
        ));
    }

    lines.push(messages.text(msg!("receipt-purpose", purpose)));
    lines.extend(line(
        "receipt-mode",
        &messages.text(format!("mode-{}", process["mode"].as_text())),
    ));
    lines.extend(line("receipt-from", process["from"]["@value"].as_text()));
    lines.extend(line("receipt-until", process["until"]["@value"].as_text()));
    lines.extend([String::new(), messages.text("receipt-terms")]);
    for (clause, number) in list(&agreement["clauses"]).iter().zip(1..) {
        let sentences = list(&clause["sentences"])
            .iter()
            .sorted_by_key(|one| one["dct:language"] != lang.as_str());
        let said = sentences.map(|one| {
            format!(
                "[{}] {}",
                one["dct:language"].as_text(),
                one["dct:description"].as_text()
            )
        });
        let all = said
            .chain(clause["machine"].as_str().map(str::to_owned))
            .map(|one| plain(&one))
            .join("\n    ");
        lines.push(format!("{number:>2}. {all}"));
    }

    for note in list(&receipt["dct:description"])
        .iter()
        .filter(|note| note["@language"] == lang.as_str())
    {
        lines.extend([String::new(), plain(note["@value"].as_text())]);
    }

    lines.push(String::new());
    for (id, key) in [
        ("receipt-hash", "hash"),
        ("receipt-text-hash", "textHash"),
        ("receipt-salt", "salt"),
    ] {
        lines.extend(line(id, agreement[key].as_text()));
    }

    for one in list(&receipt["signatures"]) {
        let [by, about] = ["by", "about"]
            .map(|key| messages.text(format!("receipt-{key}-{}", one[key].as_text())));
        lines.extend([String::new(), format!("{by} {about}")]);
        for key in ["key", "message", "signature"] {
            lines.extend(
                line(&format!("receipt-{key}"), one[key].as_text()).map(|line| format!("  {line}")),
            );
        }
    }
    lines.join("\n") + "\n"
}
