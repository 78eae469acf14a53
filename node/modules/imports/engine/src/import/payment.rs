//! Distinguishes an updated payment from a different payment with the same identifier.
//!
//! Banks reuse identifiers: some count from 1 in each download, and some restart each day or year.
//! But a pending payment keeps its identifier when it is booked, and may get a later date, a fuller
//! text, or an added tip. A file reader sees only one file and cannot tell these cases apart, so
//! the item is compared with the stored payment here.

use allod_protocol::{
    model::value::{Moment, Value},
    record::{RecordRow, SOURCE_TYPED, load_value},
    step::{command::ImportItem, store::StoreResult, table::Key, tx::Tx},
};

/// The most days from pending to booked. This covers a long weekend, and is less than the interval
/// of a weekly payment.
const BOOKED_WITHIN_DAYS: u64 = 6;
/// An identifier below this number is assumed to be a position in its download.
const COUNTER_MAX: u32 = 10_000;
/// The fields that say who was paid, best first.
const PAYEE_FIELDS: [&str; 2] = ["counterparty", "description"];
const PAYMENT: &str = "transaction";
const DAY_MICROS: u64 = 86_400_000_000;

/// Whether the item is a different payment from the stored one. Values that the person typed are
/// ignored.
pub(super) fn is_other_payment(
    tx: &Tx<'_>,
    record: [u8; 16],
    item: &ImportItem,
) -> StoreResult<bool> {
    let kind = &item.record.kind;
    if kind.as_str() != PAYMENT {
        return Ok(false);
    }
    match tx.get_packed::<RecordRow>(&Key::record(tx.kind_tag(kind), record))? {
        Some(row) => is_other_payment_than(tx, &row, item),
        None => Ok(false),
    }
}

/// Whether the imported item is a different payment from the stored `row`, and not an update of it.
/// It is if the dates are more than [`BOOKED_WITHIN_DAYS`] apart, if both amount and payee differ,
/// or if its identifier is a small counter that a later download seems to have reused.
pub(super) fn is_other_payment_than(
    tx: &Tx<'_>,
    row: &RecordRow,
    item: &ImportItem,
) -> StoreResult<bool> {
    if row.kind.as_str() != PAYMENT {
        return Ok(false);
    }

    let dates = load_both(tx, row, item, "date")?;
    let days = dates
        .and_then(|(stored, imported)| days_apart(&stored, &imported))
        .unwrap_or(0);
    if days > BOOKED_WITHIN_DAYS {
        return Ok(true);
    }

    let amounts = load_both(tx, row, item, "amount")?;
    let amounts_differ = amounts.is_some_and(|(stored, imported)| stored != imported);
    if days == 0 && !amounts_differ {
        return Ok(false);
    }

    let (stored, imported) = load_payees(tx, row, item)?;
    let is_other_payee =
        !is_abbreviation_of(&stored, &imported) && !is_abbreviation_of(&imported, &stored);

    // The first payment of the next download may have the same amount, at the same shop or at
    // another.
    let may_be_next_download =
        days > 0 && item.identity.source_id.as_deref().is_some_and(is_counter);
    let is_either_pending = is_pending(&stored) || is_pending(&imported);
    let looks_like_next = stored == imported || (is_other_payee && !is_either_pending);
    Ok((may_be_next_download && looks_like_next) || (amounts_differ && is_other_payee))
}

/// The stored and the imported value of a field, if there are both and the stored one was not
/// typed.
fn load_both(
    tx: &Tx<'_>,
    row: &RecordRow,
    item: &ImportItem,
    name: &str,
) -> StoreResult<Option<(Value, Value)>> {
    let stored = row
        .fields
        .iter()
        .find(|field| field.name.as_str() == name && field.source != SOURCE_TYPED);
    let imported = item.fields.iter().find(|(field, _)| field.as_str() == name);
    let (Some(stored), Some((_, imported))) = (stored, imported) else {
        return Ok(None);
    };

    let stored = load_value(tx, &row.path().field(stored.name.clone()), stored)?;
    Ok(Some((stored, imported.clone())))
}

/// Who was paid according to the stored and to the imported payment, in lower case. Both are empty
/// if the two share no such field.
fn load_payees(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<(String, String)> {
    for name in PAYEE_FIELDS {
        if let Some((stored, imported)) = load_both(tx, row, item, name)? {
            return Ok((
                stored.to_string().to_lowercase(),
                imported.to_string().to_lowercase(),
            ));
        }
    }
    Ok((String::new(), String::new()))
}

/// The number of days between two dates. `None` if they differ and either is not a date.
fn days_apart(one: &Value, other: &Value) -> Option<u64> {
    if one == other {
        return Some(0);
    }
    let midnight =
        |date: &Value| Moment::parse(&format!("{date}T00:00:00Z")).map(Moment::as_micros);
    Some(midnight(one)?.abs_diff(midnight(other)?) / DAY_MICROS)
}

/// Whether an identifier ends in a number so small that it is probably a position in its download.
fn is_counter(identifier: &str) -> bool {
    identifier
        .rsplit(':')
        .next()
        .and_then(|id| id.parse::<u32>().ok())
        .is_some_and(|number| number < COUNTER_MAX)
}

/// Whether a payment's text, in lower case, says that it is not booked yet.
fn is_pending(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphabetic())
        .any(|word| matches!(word, "pending" | "hold" | "authorization"))
}

/// Whether each word of the short text is in the full one, as `sq *lark` is in
/// `lark bakery portland`.
fn is_abbreviation_of(short: &str, full: &str) -> bool {
    let words = short.split(|letter: char| !letter.is_alphabetic());
    let mut significant = words
        .filter(|word| word.chars().count() > 2 && *word != "pending")
        .peekable();
    if significant.peek().is_some() {
        significant.all(|word| full.contains(word))
    } else {
        full.contains(short)
    }
}
