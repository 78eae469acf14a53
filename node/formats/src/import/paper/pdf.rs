//! Finds the invoice that a PDF carries, and the text of its pages.
//!
//! The libraries panic, overflow the stack or never end on some files, so the node runs this only
//! in the sandbox.

mod flat;

use std::{
    collections::HashSet,
    panic::{AssertUnwindSafe, catch_unwind},
};

use pdf_extract::{Dictionary, Document, Object, output_doc_page};

use super::{
    Reading, guess, invoice,
    rows::{self, PdfPage},
};
use crate::import::limits::{PAGES_MAX, PAPER_TEXT_MAX_BYTES};

/// Calls `found` with the carried invoice, again after the first page, and again after the last.
pub(super) fn read(bytes: &[u8], found: &mut dyn FnMut(Reading)) {
    // A file that opens without a password is decrypted while it is loaded.
    let Ok(Ok(mut document)) = catch_unwind(|| Document::load_mem(bytes)) else {
        return;
    };
    if document.is_encrypted() {
        return;
    }

    let carried = carried(&document);
    carried.iter().cloned().for_each(&mut *found);
    let mut tell = |rows: &[rows::Row]| match carried.clone() {
        Some(invoice) if rows.is_empty() => found(invoice),
        Some(invoice) => found(Reading {
            text: rows::text(rows),
            ..invoice
        }),
        None => found(guess::reading(rows)),
    };
    let mut rows = Vec::new();

    for (number, id) in document.get_pages().into_iter().take(PAGES_MAX) {
        if number == 2 {
            tell(&rows);
        }

        let mut page = PdfPage::default();
        // After a fault, the letters that came before it still count.
        let _ = catch_unwind(AssertUnwindSafe(|| {
            flat::flatten(&mut document, id)?;
            output_doc_page(&document, &mut page, number).ok()
        }));
        rows.extend(page.rows());
        if rows
            .iter()
            .flatten()
            .map(|cell| cell.text.len())
            .sum::<usize>()
            > PAPER_TEXT_MAX_BYTES
        {
            break;
        }
    }
    tell(&rows);
}

/// The invoice among the attachments, whatever its name. If several differ, taking the first is a
/// guess.
fn carried(document: &Document) -> Option<Reading> {
    let mut invoices = attachments(document).into_iter().filter_map(|file| {
        let stream = file
            .get_deref(b"F", document)
            .or_else(|_| file.get_deref(b"UF", document))
            .ok()?;
        Some(invoice::read(&stream.as_stream().ok()?.get_plain_content().ok()?)?.1)
    });
    let first = invoices.next()?;
    let is_exact =
        invoices.all(|other| (&other.reference, other.amount) == (&first.reference, first.amount));
    Some(Reading { is_exact, ..first })
}

/// The dictionaries of the embedded files. One that an update has replaced can't be reached, and is
/// left out.
fn attachments(document: &Document) -> Vec<&Dictionary> {
    let mut found = Vec::new();
    let mut seen = HashSet::new();
    let mut waiting: Vec<&Object> = document.trailer.get(b"Root").into_iter().collect();
    while let Some(object) = waiting.pop() {
        match object {
            Object::Reference(id) if seen.insert(*id) => waiting.extend(document.objects.get(id)),
            Object::Array(items) => waiting.extend(items.iter().rev()),
            Object::Dictionary(entries) => {
                found.extend(entries.get_deref(b"EF", document).and_then(Object::as_dict));
                waiting.extend(entries.iter().map(|(_, value)| value));
            }
            _ => {}
        }
    }
    found
}
