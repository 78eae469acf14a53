//! What a line of the audit is about, for the command and the page.

use allod_api::AuditJson;
use allod_protocol::model::audit::AuditAction;

use crate::{Lang, Messages};

/// The invoices, records or operations that a line of the audit log is about, in words. Returns
/// `None` unless the line records something given, changed or refused. An operation without a
/// message keeps the name that the program has for it.
#[must_use]
pub fn subjects(lang: Lang, line: &AuditJson) -> Option<Vec<String>> {
    let messages = Messages::of(lang);
    let describe = |subject: &String| match subject.split_once('/') {
        Some((allod_api::INVOICE_KIND, number)) => messages.text(msg!("audit-invoice", number)),
        Some((method, route)) if method.ends_with(' ') => messages.text(screen_id(route)),
        _ => messages
            .find(&operation_id(subject))
            .unwrap_or_else(|| subject.clone()),
    };

    match line.deed.known()? {
        AuditAction::Gave | AuditAction::Changed | AuditAction::Refused => {
            Some(line.paths.iter().map(describe).collect())
        }
        _ => None,
    }
}

/// To whom a line's values were handed over, as "to DPD". Returns `None` for any other line.
#[must_use]
pub fn recipients(lang: Lang, line: &AuditJson) -> Option<String> {
    if line.recipients.is_empty() {
        return None;
    }
    let names = line.recipients.join(", ");
    Some(Messages::of(lang).text(msg!("audit-to", names = &names)))
}

/// The id of the name of the part of the page that has this route.
fn screen_id(route: &str) -> &'static str {
    match route.split('/').next().unwrap_or_default() {
        "settings" | "staff" | "audit" => "page-place-settings",
        "customers" | "customer-list" | "downloads" => "page-place-customers",
        "counter" | "parcel" | "code" | "connect" => "audit-screen-counter",
        "messages" => "threads-place",
        "requests" => "label-requests",
        "shop" => "label-offers",
        "import" => "label-import",
        _ => "audit-screen-other",
    }
}

/// The id of the words for an operation.
///
/// It is derived from the name of the operation's handler, because each feature adds its own
/// routes and no enum lists them.
fn operation_id(handler: &str) -> String {
    format!("audit-operation-{}", handler.replace('_', "-"))
}
