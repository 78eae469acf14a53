//! A bill on paper, which the person adds as a photo and three values.

use super::DocumentJson;
use crate::file_format::{PhotoFormat, is_pdf};

operations! {
    /// Adds a bill whose values the person typed. The body is its photo (JPEG, PNG, WebP or HEIC)
    /// or its scan (PDF), of 32 MiB at most, which is stored and never read. A file that is already
    /// a bill is refused.
    POST "/v1/paper-bills" AddPaperBill(
        company: String,
        /// What is to pay, above zero and with a decimal point, such as `84.50`.
        amount: String,
    ) {
        /// The due day, such as `2027-01-31`.
        due: Option<String>,
        /// Such as `EUR`. Without it, the person's country decides.
        currency: Option<String>,
        /// The name of the file.
        name: Option<String>,
    } -> DocumentJson, is_upload = true;
}

/// The media type and the extension of a file that [`AddPaperBill`] takes, by its first bytes.
#[must_use]
pub fn paper_bill_file_type(bytes: &[u8]) -> Option<(&'static str, &'static str)> {
    match PhotoFormat::detect(bytes) {
        Some(format) => Some((format.media_type(), format.extension())),
        None if is_pdf(bytes) => Some(("application/pdf", "pdf")),
        None => None,
    }
}
