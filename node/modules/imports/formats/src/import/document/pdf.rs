//! Finds the invoice that a PDF carries, the text of its pages, and its codes for a transfer.
//!
//! The libraries panic, overflow the stack or never end on some files, so the node runs this only
//! in the sandbox.

mod codes;
mod flatten;

use std::{
    collections::HashSet,
    panic::{AssertUnwindSafe, catch_unwind},
};

use pdf_extract::{Dictionary, Document, Object, output_doc_page};

use super::{
    DocumentContent, guess, invoice,
    payment_part::PaymentPart,
    read_prose,
    rows::{self, PdfPage},
};
use crate::import::limits::{DOCUMENT_TEXT_MAX_BYTES, PAGES_MAX};

/// How many pages are drawn in search of a code. A payment part is on the first or the last.
const DRAWN_PAGES_MAX: usize = 2;

/// Reads a PDF, and calls `on_progress` with its content so far: for the embedded invoice if there
/// is one, after the first page, after the last, and for a code. Without an embedded invoice the values are
/// guessed from the text. There is no call if the file is unreadable or needs a password.
pub(super) fn read(bytes: &[u8], on_progress: &mut dyn FnMut(DocumentContent)) {
    // A file that opens without a password is decrypted while it is loaded.
    let Ok(Ok(mut document)) = catch_unwind(|| Document::load_mem(bytes)) else {
        return;
    };
    if document.is_encrypted() {
        return;
    }

    let embedded = embedded_invoice(&document);
    if let Some(invoice) = &embedded {
        on_progress(invoice.clone());
    }
    let mut report = |rows: &[rows::Row], parts: &[PaymentPart]| match embedded.clone() {
        Some(invoice) if rows.is_empty() => on_progress(invoice),
        Some(invoice) => on_progress(guess::complete_invoice(invoice, rows)),
        None => on_progress(read_prose(rows, parts)),
    };
    let mut rows = Vec::new();
    let mut pages_with_drawings = Vec::new();

    for (number, id) in document.get_pages().into_iter().take(PAGES_MAX) {
        if number == 2 {
            report(&rows, &PaymentPart::find_printed(&rows));
        }

        let mut page = PdfPage::default();
        // After a panic, the letters that were extracted before it are still used.
        let _ = catch_unwind(AssertUnwindSafe(|| {
            if flatten::flatten(&mut document, id)? {
                pages_with_drawings.push(number);
            }
            output_doc_page(&document, &mut page, number).ok()
        }));
        rows.extend(page.into_rows());
        let text_bytes: usize = rows.iter().flatten().map(|cell| cell.text.len()).sum();
        if text_bytes > DOCUMENT_TEXT_MAX_BYTES {
            break;
        }
    }
    let printed = PaymentPart::find_printed(&rows);
    report(&rows, &printed);

    // Drawing a page takes far longer than reading its text.
    if embedded.is_none() && printed.is_empty() && !pages_with_drawings.is_empty() {
        if pages_with_drawings.len() > DRAWN_PAGES_MAX {
            pages_with_drawings.drain(DRAWN_PAGES_MAX - 1..pages_with_drawings.len() - 1);
        }
        let coded = catch_unwind(|| codes::read(bytes, &pages_with_drawings)).unwrap_or_default();
        if !coded.is_empty() {
            report(&rows, &coded);
        }
    }
}

/// The first invoice in XML among the PDF's attachments, whatever its name. If another one has a
/// different number or amount, the result is marked as not exact.
fn embedded_invoice(document: &Document) -> Option<DocumentContent> {
    let mut invoices = attachments(document).into_iter().filter_map(|file| {
        let stream = file
            .get_deref(b"F", document)
            .or_else(|_| file.get_deref(b"UF", document))
            .ok()?;
        let bytes = stream.as_stream().ok()?.get_plain_content().ok()?;
        invoice::read(&bytes).map(|(_, invoice)| invoice)
    });
    let first = invoices.next()?;
    let is_exact =
        invoices.all(|other| (&other.reference, other.amount) == (&first.reference, first.amount));
    Some(DocumentContent { is_exact, ..first })
}

/// The dictionaries of the embedded files. One that an update has replaced can't be reached, and is
/// left out.
fn attachments(document: &Document) -> Vec<&Dictionary> {
    let mut found = Vec::new();
    let mut visited = HashSet::new();
    let mut pending: Vec<&Object> = document.trailer.get(b"Root").into_iter().collect();
    while let Some(object) = pending.pop() {
        match object {
            Object::Reference(id) if visited.insert(*id) => {
                pending.extend(document.objects.get(id))
            }
            Object::Array(items) => pending.extend(items.iter().rev()),
            Object::Dictionary(entries) => {
                found.extend(entries.get_deref(b"EF", document).and_then(Object::as_dict));
                pending.extend(entries.iter().map(|(_, value)| value));
            }
            _ => {}
        }
    }
    found
}
