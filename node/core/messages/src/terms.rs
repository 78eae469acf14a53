//! Puts sets of terms and receipts into words.

use allod_api::{Text, Word, placeholder_id};
use allod_protocol::step::command::Mode;
use itertools::Itertools;
use serde_json::Value;

use crate::{Lang, Messages, plain};

/// The translated title of a set of terms that comes with Allod, or the name itself for any other
/// set.
pub fn title(name: &str, lang: Lang) -> String {
    let id = match name.to_lowercase().as_str() {
        "built-in" => "terms-set-built-in",
        "sd-base-dp" => "terms-set-sd-base-dp",
        "sd-base-a-dp" => "terms-set-sd-base-a-dp",
        "sd-base-atp-dp" => "terms-set-sd-base-atp-dp",
        _ => return plain(name),
    };
    Messages::of(lang).text(id)
}

/// The id of the name of a grant's mode.
#[must_use]
pub const fn mode_id(mode: Mode) -> &'static str {
    match mode {
        Mode::Follow => "mode-follow",
        Mode::Once => "mode-once",
        Mode::Reference => "mode-reference",
        Mode::Give => "mode-give",
    }
}

/// The id of a receipt's grant.
pub fn receipt_id(receipt: &Value) -> &str {
    receipt["dct:identifier"].as_text()
}

/// The items of a JSON array. Anything else has none.
fn items_of(member: &Value) -> &[Value] {
    member.as_array().map_or(&[], Vec::as_slice)
}

/// A JSON-LD receipt as text. Its times are in UTC, so that it does not depend on where it is made.
pub fn receipt_text(receipt: &Value, lang: Lang) -> String {
    let mut text = ReceiptText {
        messages: Messages::of(lang),
        lines: Vec::new(),
    };
    text.add_grant(receipt);
    text.add_terms(&receipt["agreement"]);
    text.add_notes(receipt);
    text.add_proofs(receipt);
    text.lines.join("\n") + "\n"
}

/// The lines of a receipt that are written so far.
struct ReceiptText {
    messages: &'static Messages,
    lines: Vec<String>,
}

impl ReceiptText {
    /// Adds the title, and what is lent to whom, why and for how long.
    fn add_grant(&mut self, receipt: &Value) {
        let messages = self.messages;
        let process = &receipt["dpv:hasProcess"][0];
        self.lines
            .push(messages.text(msg!("receipt-title", id = receipt_id(receipt))));
        self.add_blank_line();

        let holder = receipt["dpv:hasDataController"]["dpv:hasName"].as_text();
        self.add_labelled("receipt-holder", holder);
        self.add_labelled("receipt-what", &personal_data(process));
        // The first recipient is the holder itself.
        for recipient in items_of(&process["dpv:hasRecipient"]).iter().skip(1) {
            let name = recipient["dpv:hasName"].as_text();
            let site = recipient["domain"].as_text();
            let value = format!("{name} ({site}), {}", personal_data(recipient));
            self.add_labelled("receipt-recipient", &value);
        }

        let purpose = process["dpv:hasPurpose"][0]["@id"].as_text();
        let purpose = purpose.trim_start_matches("dpv:");
        self.lines
            .push(messages.text(msg!("receipt-purpose", purpose)));
        let mode = match Word::parse(process["mode"].as_text()) {
            Word::Known(mode) => messages.text(mode_id(mode)),
            Word::Unknown(word) => placeholder_id("mode", &word),
        };
        self.add_labelled("receipt-mode", &mode);
        self.add_labelled("receipt-from", process["from"]["@value"].as_text());
        self.add_labelled("receipt-until", process["until"]["@value"].as_text());
    }

    /// Adds the numbered clauses, each with the reader's language first.
    fn add_terms(&mut self, agreement: &Value) {
        let messages = self.messages;
        self.add_blank_line();
        self.lines.push(messages.text("receipt-terms"));

        for (clause, number) in items_of(&agreement["clauses"]).iter().zip(1..) {
            let sentences = items_of(&clause["sentences"])
                .iter()
                .sorted_by_key(|sentence| sentence["dct:language"] != messages.lang().as_str());
            let mut versions = Vec::new();
            for sentence in sentences {
                let language = sentence["dct:language"].as_text();
                let text = sentence["dct:description"].as_text();
                versions.push(plain(&format!("[{language}] {text}")));
            }
            versions.extend(clause["machine"].as_str().map(plain));
            self.lines
                .push(format!("{number:>2}. {}", versions.join("\n    ")));
        }
    }

    /// Adds the notes about what the receipt proves.
    fn add_notes(&mut self, receipt: &Value) {
        for note in items_of(&receipt["dct:description"]) {
            if note["@language"] == self.messages.lang().as_str() {
                self.add_blank_line();
                self.lines.push(plain(note["@value"].as_text()));
            }
        }
    }

    /// Adds the hashes of the agreement, and each signature.
    fn add_proofs(&mut self, receipt: &Value) {
        let messages = self.messages;
        let agreement = &receipt["agreement"];
        self.add_blank_line();
        self.add_labelled("receipt-hash", agreement["hash"].as_text());
        self.add_labelled("receipt-text-hash", agreement["textHash"].as_text());
        self.add_labelled("receipt-salt", agreement["salt"].as_text());

        for signature in items_of(&receipt["signatures"]) {
            let by = messages.text(signer_id(signature["by"].as_text()));
            let about = messages.text(signed_act_id(signature["about"].as_text()));
            self.add_blank_line();
            self.lines.push(format!("{by} {about}"));

            let members = [
                ("receipt-key", "key"),
                ("receipt-message", "message"),
                ("receipt-signature", "signature"),
            ];
            for (label_id, member) in members {
                if let Some(line) = self.labelled(label_id, signature[member].as_text()) {
                    self.lines.push(format!("  {line}"));
                }
            }
        }
    }

    fn add_blank_line(&mut self) {
        self.lines.push(String::new());
    }

    fn add_labelled(&mut self, label_id: &str, value: &str) {
        let line = self.labelled(label_id, value);
        self.lines.extend(line);
    }

    /// A value after its label. An empty value has no line.
    fn labelled(&self, label_id: &str, value: &str) -> Option<String> {
        if value.is_empty() {
            return None;
        }
        Some(format!("{} {}", self.messages.text(label_id), plain(value)))
    }
}

/// The selectors that a process or a recipient gets, separated by commas.
fn personal_data(owner: &Value) -> String {
    items_of(&owner["dpv:hasPersonalData"])
        .iter()
        .map(|data| data["dct:identifier"].as_text())
        .join(", ")
}

/// The id of the words for who made a signature of a receipt.
fn signer_id(by: &str) -> String {
    let id = match by {
        "person" => "receipt-by-person",
        "company" => "receipt-by-company",
        "domain" => "receipt-by-domain",
        other => return placeholder_id("receipt-by", other),
    };
    id.to_owned()
}

/// The id of the words for what a signature of a receipt is about.
fn signed_act_id(about: &str) -> String {
    let id = match about {
        "proffer" => "receipt-about-proffer",
        "counter" => "receipt-about-counter",
        "accept" => "receipt-about-accept",
        "decline" => "receipt-about-decline",
        "loan" => "receipt-about-loan",
        other => return placeholder_id("receipt-about", other),
    };
    id.to_owned()
}
