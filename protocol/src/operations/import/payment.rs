//! Distinguishes an updated payment from a different payment with the same identifier.
//!
//! Banks reuse identifiers: some count from 1 in each download, and some restart each day or year.
//! But a pending payment keeps its identifier when it is booked, and may get a later date, a fuller
//! text, or an added tip. A file reader sees only one file and cannot tell these cases apart, so
//! the item is compared with the stored payment here.

use crate::{
    model::value::{Moment, Value},
    record::{RecordRow, SOURCE_TYPED, load},
    step::{command::ImportItem, store::StoreResult, table::Key, tx::Tx},
};

/// The most days from pending to booked. This covers a long weekend, and is less than the interval
/// of a weekly payment.
const BOOKED_WITHIN: u64 = 6;
/// An identifier below this number is assumed to be a position in its download.
const COUNTER_MAX: u32 = 10_000;
/// The fields that say who was paid, best first.
const TEXTS: [&str; 2] = ["counterparty", "description"];
const PAYMENT: &str = "transaction";
const DAY_MICROS: u64 = 86_400_000_000;

/// Whether the item is a different payment from the stored one. Values that the person typed are
/// ignored.
pub(super) fn is_another(tx: &Tx<'_>, record: [u8; 16], item: &ImportItem) -> StoreResult<bool> {
    let kind = &item.record.kind;
    if kind.as_str() != PAYMENT {
        return Ok(false);
    }
    let row = tx.packed::<RecordRow>(&Key::record(tx.kind_tag(kind), record))?;
    row.map_or(Ok(false), |row| is_another_than(tx, &row, item))
}

/// Like [`is_another`], for a row that was read already.
pub(super) fn is_another_than(
    tx: &Tx<'_>,
    row: &RecordRow,
    item: &ImportItem,
) -> StoreResult<bool> {
    if row.kind.as_str() != PAYMENT {
        return Ok(false);
    }

    let both = |name: &str| -> StoreResult<Option<[Value; 2]>> {
        let stored = row
            .fields
            .iter()
            .find(|field| field.name.as_str() == name && field.source != SOURCE_TYPED);
        let brought = item.fields.iter().find(|(field, _)| field.as_str() == name);
        let Some(stored) = stored else {
            return Ok(None);
        };
        let Some((_, brought)) = brought else {
            return Ok(None);
        };

        Ok(Some([
            load(tx, &row.path().field(stored.name.clone()), stored)?,
            brought.clone(),
        ]))
    };

    let days = both("date")?
        .and_then(|dates| days_apart(&dates))
        .unwrap_or(0);
    if days > BOOKED_WITHIN {
        return Ok(true);
    }

    let amounts_differ = both("amount")?.is_some_and(|[stored, brought]| stored != brought);
    if days == 0 && !amounts_differ {
        return Ok(false);
    }

    let texts = TEXTS
        .iter()
        .find_map(|name| both(name).transpose())
        .transpose()?;
    let [stored, brought] = texts
        .map(|texts| texts.map(|text| text.to_string().to_lowercase()))
        .unwrap_or_default();
    let is_other_name = !is_within(&stored, &brought) && !is_within(&brought, &stored);

    // The first payment of the next download may have the same amount, at the same shop or at
    // another.
    let is_counted = days > 0 && item.identity.given.as_deref().is_some_and(is_counter);
    let is_next =
        stored == brought || (is_other_name && !is_pending(&stored) && !is_pending(&brought));
    Ok((is_counted && is_next) || (amounts_differ && is_other_name))
}

fn days_apart([one, other]: &[Value; 2]) -> Option<u64> {
    if one == other {
        return Some(0);
    }
    let midnight =
        |date: &Value| Moment::parse(&format!("{date}T00:00:00Z")).map(Moment::as_micros);
    Some(midnight(one)?.abs_diff(midnight(other)?) / DAY_MICROS)
}

fn is_counter(given: &str) -> bool {
    given
        .rsplit(':')
        .next()
        .and_then(|id| id.parse::<u32>().ok())
        .is_some_and(|number| number < COUNTER_MAX)
}

fn is_pending(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphabetic())
        .any(|word| matches!(word, "pending" | "hold" | "authorization"))
}

/// Whether each word of the short text is in the full one, as `sq *lark` is in
/// `lark bakery portland`.
fn is_within(short: &str, full: &str) -> bool {
    let words = short.split(|letter: char| !letter.is_alphabetic());
    let mut telling = words
        .filter(|word| word.chars().count() > 2 && *word != "pending")
        .peekable();
    if telling.peek().is_some() {
        telling.all(|word| full.contains(word))
    } else {
        full.contains(short)
    }
}
