//! Splits a bank's label such as `/IBAN/NL00…/NAME/Molenaar/REMI/Nieuwe band` into the fields of a
//! payment.
//!
//! The form comes from MT940, and banks copy it into their other files.

use std::borrow::Cow;

use crate::vocabulary::Direction;

/// The words that Dutch and other banks put between slashes.
const KEYWORDS: [&str; 27] = [
    "ACCW", "ADDR", "BBAN", "BENM", "BIC", "CHGS", "CNTP", "CREF", "CSID", "EREF", "EXCH", "IBAN",
    "ID", "IREF", "ISDT", "MARF", "NAME", "OCMT", "ORDP", "PREF", "PURP", "REMI", "RTRN", "TRTP",
    "ULTB", "ULTC", "ULTD",
];
/// The fields of the parts of `/CNTP/`.
const PARTY_FIELDS: [&str; 4] = [
    "counterparty_account",
    "counterparty_bank",
    "counterparty",
    "counterparty_city",
];

/// Whether a label has keywords between slashes.
#[must_use]
pub fn recognises(label: &str) -> bool {
    leading_keyword(label).is_some() || label.contains("/NAME/")
}

/// The parts of a label in their order, each with the name of its field. A part may be empty, and a
/// field may come twice. `direction` is the way that the money went.
#[must_use]
pub fn parse(label: &str, direction: Direction) -> Vec<(Cow<'static, str>, &str)> {
    // `ORDP` introduces the payer, `BENM` the payee, and `ULT…` an ultimate party. The details of
    // the account holder's own side and of ultimate parties are not the counterparty's. A returned
    // payment names only the party of the original.
    let names_both = label.contains("/ORDP/") && label.contains("/BENM/");
    let own_side = match direction {
        _ if !names_both => "ULT",
        Direction::Out => "ORDP",
        Direction::In => "BENM",
    };

    let mut party = "";
    let mut fields = Vec::new();
    for (word, value) in split_at_keywords(label) {
        if matches!(word, "BENM" | "ORDP" | "ULTB" | "ULTC" | "ULTD") {
            party = word;
        }

        let is_other_side = !party.starts_with("ULT") && party != own_side;
        let mut text = value.trim().trim_matches('/');
        let field: Cow<'static, str> = match word {
            "CNTP" => {
                let names = PARTY_FIELDS.into_iter().map(Cow::Borrowed);
                fields.extend(names.zip(split_party(value)));
                continue;
            }
            "NAME" if is_other_side => "counterparty".into(),
            "IBAN" | "BBAN" if is_other_side => "counterparty_account".into(),
            "BIC" if is_other_side => "counterparty_bank".into(),
            "REMI" => {
                let forms = ["USTD//", "STRD/CUR/", "STRD/ISO/"];
                let stripped = forms.iter().find_map(|form| text.strip_prefix(form));
                text = stripped.unwrap_or(text);
                "description".into()
            }
            "TRTP" | "" => "booking_text".into(),
            "MARF" => "mandate".into(),
            "CSID" => "creditor_id".into(),
            "EREF" => "end_to_end_id".into(),
            other => format!("details.{}", other.to_lowercase()).into(),
        };
        fields.push((field, text));
    }
    fields
}

/// Splits the value of `/CNTP/` into the parts that [`PARTY_FIELDS`] names.
fn split_party(value: &str) -> Vec<&str> {
    // The name may hold a slash, so the city is taken from the end.
    let mut parts: Vec<&str> = value.splitn(3, '/').collect();
    let last = parts.pop().unwrap_or_default();
    let last = last.strip_suffix('/').unwrap_or(last);
    parts.extend(last.rsplit_once('/').map_or([last, ""], <[&str; 2]>::from));
    parts
}

/// The known word with which a text begins, as in `/NAME/…`.
fn leading_keyword(text: &str) -> Option<&'static str> {
    let text = text.strip_prefix('/')?;
    KEYWORDS.into_iter().find(|word| {
        text.strip_prefix(word)
            .is_some_and(|rest| rest.starts_with('/'))
    })
}

/// Splits a text into pairs of a known keyword and its value, which may contain slashes. The first
/// pair has an empty keyword, and holds any leading text.
fn split_at_keywords(text: &str) -> Vec<(&'static str, &str)> {
    let mut parts = Vec::new();
    let mut keyword = "";
    let mut start = 0;
    for (offset, _) in text.match_indices('/') {
        if let Some(next) = leading_keyword(&text[offset..])
            && offset >= start
        {
            parts.push((keyword, &text[start..offset]));
            keyword = next;
            start = offset + next.len() + 2;
        }
    }

    parts.push((keyword, &text[start..]));
    parts
}
