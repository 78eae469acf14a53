//! Finds the invoice that a PDF carries, and the text of its pages.
//!
//! The libraries panic, overflow the stack or never end on some files, so the node runs this only
//! in the sandbox.

mod flatten;

use std::{
    collections::HashSet,
    panic::{AssertUnwindSafe, catch_unwind},
};

use pdf_extract::{Dictionary, Document, Object, output_doc_page};

use super::{
    DocumentContent, guess, invoice,
    rows::{self, PdfPage},
};
use crate::import::limits::{DOCUMENT_TEXT_MAX_BYTES, PAGES_MAX};

/// Reads a PDF, and calls `on_progress` with its content so far: for the embedded invoice if there
/// is one, after the first page, and after the last. Without an embedded invoice the values are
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
    let mut report = |rows: &[rows::Row]| match embedded.clone() {
        Some(invoice) if rows.is_empty() => on_progress(invoice),
        Some(invoice) => on_progress(guess::complete_invoice(invoice, rows)),
        None => on_progress(guess::guess_content(rows)),
    };
    let mut rows = Vec::new();

    for (number, id) in document.get_pages().into_iter().take(PAGES_MAX) {
        if number == 2 {
            report(&rows);
        }

        let mut page = PdfPage::default();
        // After a panic, the letters that were extracted before it are still used.
        let _ = catch_unwind(AssertUnwindSafe(|| {
            flatten::flatten(&mut document, id)?;
            output_doc_page(&document, &mut page, number).ok()
        }));
        rows.extend(page.into_rows());
        let text_bytes: usize = rows.iter().flatten().map(|cell| cell.text.len()).sum();
        if text_bytes > DOCUMENT_TEXT_MAX_BYTES {
            break;
        }
    }
    report(&rows);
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
