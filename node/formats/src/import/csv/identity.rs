//! Identifies rows, so that a later export matches them even if their order or other details changed.

use allod_protocol::{
    model::{
        path::{FieldName, RecordId},
        schema::Schema,
        value::{Decimal, Value},
    },
    step::command::Identity,
};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use super::money::Paid;
use crate::import::{
    digest::Digest,
    drafts::{PHONE_DIGITS, name_of},
    names::Ids,
    text_of,
};

/// The fields that distinguish people with the same name.
const TELLING: [&str; 2] = ["email", "phone"];

/// Reduces a text to lowercase letters and digits without accents, so that encoding, spacing and case don't matter.
pub(super) fn letters(text: &str) -> String {
    if text.is_ascii() {
        return text.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect();
    }
    let plain = text.nfkd().filter(|letter| letter.is_alphanumeric() && !is_combining_mark(*letter));
    plain.flat_map(char::to_lowercase).collect()
}

/// Gives each row an id and an identity. A duplicate row of a named kind gets no id.
///
/// Equal rows are numbered, independently of their position in the file.
pub(super) fn settle(schema: Option<&Schema>, drafts: &[RowDraft]) -> (Vec<Option<RecordId>>, Vec<Identity>) {
    let keys: Vec<Digest> = drafts.iter().map(key).collect();
    let mut order: Vec<usize> = (0..drafts.len()).collect();
    order.sort_unstable_by_key(|at| (keys[*at], drafts[*at].content, *at));
    let is_named = schema.is_some_and(|schema| !schema.key.is_empty());
    let (mut ids, mut found) = (Ids::default(), vec![None; drafts.len()]);
    let mut identities = vec![Identity::default(); drafts.len()];
    let (mut last, mut equal, mut same) = (None, 0, 0);
    for at in order {
        let draft = &drafts[at];
        let (key, content) = (keys[at], draft.content);
        equal = if last.is_some_and(|(other, _)| other == key) { equal + 1 } else { 1 };
        same = if last == Some((key, content)) { same + 1 } else { 1 };
        last = Some((key, content));
        let given = draft.given.as_ref().map(|(title, value)| {
            // The two sides of a transfer between one's own accounts may share an identifier.
            let is_out = draft.paid.map(|paid| paid.is_marked_out).or(draft.amount.map(Decimal::is_negative));
            let way = is_out.map_or("", |is_out| if is_out { "-" } else { "+" });
            format!("{title}:{}:{way}:{value}", draft.account)
        });
        let mut likely = Vec::with_capacity(2);
        if is_named {
            likely.extend(people(&draft.fields));
            found[at] = ids.give(schema, &draft.fields, None, content);
        } else {
            likely.push(format!("row:{}:{equal}", key.short()));
            let told = given.as_ref().map_or(key, |given| Digest::of([given]));
            let day = draft.day.as_ref().map_or_else(String::new, |day| format!("{day}-"));
            found[at] = Some(ids.numbered(format!("{day}{}", told.short())));
        }
        let by_content = format!("content:{}:{same}", content.short());
        match draft.paid {
            // The content digest ignores signs, so it alone would confuse the two sides of a transfer.
            Some(Paid { form, .. }) => likely.extend([
                format!("{}{}:{}:{form}:{same}", Identity::EXACT, content.short(), draft.account),
                format!("{}{by_content}", Identity::FORMER),
            ]),
            None => likely.push(by_content),
        }
        identities[at] = Identity { given, likely };
    }
    (found, identities)
}

/// The digest of a row's identifying fields.
fn key(draft: &RowDraft) -> Digest {
    let Some(told_by) = &draft.told_by else { return draft.content };
    let amount = draft.amount.map(|amount| amount.to_string()).unwrap_or_default();
    Digest::of([draft.day.as_deref().unwrap_or_default(), &draft.account, &amount, told_by])
}

/// One identity for the name with the email address, and one for the name with the phone number.
fn people(fields: &[(FieldName, Value)]) -> Vec<String> {
    let name = name_of(fields);
    let telling = TELLING.into_iter().filter_map(|telling| Some((telling, text_of(fields, telling)?)));
    telling
        .map(|(telling, value)| {
            let digits: String = value.chars().filter(char::is_ascii_digit).collect();
            let last = &digits[digits.len().saturating_sub(PHONE_DIGITS)..];
            let value = if telling == "phone" { last.to_owned() } else { value.trim().to_lowercase() };
            format!("{telling}:{value}:{name}")
        })
        .collect()
}

/// A row that is not a record yet. Its sign and its number among equal rows depend on the other rows.
pub struct RowDraft {
    pub(super) line: u64,
    pub(super) fields: Vec<(FieldName, Value)>,
    pub(super) paid: Option<Paid>,
    /// A payment's signed amount, once the table's sign convention is known.
    pub(super) amount: Option<Decimal>,
    pub(super) day: Option<String>,
    pub(super) account: String,
    /// The text that identifies the row together with its date, account and amount.
    pub(super) told_by: Option<String>,
    /// The title of the identifier column, and this row's value in it.
    pub(super) given: Option<(String, String)>,
    pub(super) about: Option<String>,
    pub(super) content: Digest,
}
