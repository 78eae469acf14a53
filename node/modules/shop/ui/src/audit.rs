//! What a line of the audit is about, for the command and the page.

use allod_api::{AuditJson, INVOICE_KIND};
use allod_protocol::model::audit::AuditAction;

use allod_messages::{Lang, Messages};

/// The invoices, records or operations that a line of the audit log is about, in words. Returns
/// `None` unless the line records something given, changed or refused. An operation without a
/// message keeps the name that the program has for it.
#[must_use]
pub fn subjects(lang: Lang, line: &AuditJson) -> Option<Vec<String>> {
    let messages = Messages::of(lang);
    let describe = |subject: &String| match subject.split_once('/') {
        Some((INVOICE_KIND, number)) => messages.text(msg!("audit-invoice", number)),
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

/// The id of the message that names a deed.
#[must_use]
pub const fn deed_id(deed: AuditAction) -> &'static str {
    match deed {
        AuditAction::Opened => "audit-deed-opened",
        AuditAction::Read => "audit-deed-read",
        AuditAction::Downloaded => "audit-deed-downloaded",
        AuditAction::Answered => "audit-deed-answered",
        AuditAction::Exported => "audit-deed-exported",
        AuditAction::Passed => "audit-deed-passed",
        AuditAction::Wrote => "audit-deed-wrote",
        AuditAction::Numbered => "audit-deed-numbered",
        AuditAction::Searched => "audit-deed-searched",
        AuditAction::Checked => "audit-deed-checked",
        AuditAction::Viewed => "audit-deed-viewed",
        AuditAction::Gave => "audit-deed-gave",
        AuditAction::Renamed => "audit-deed-renamed",
        AuditAction::Asked => "audit-deed-asked",
        AuditAction::Connected => "audit-deed-connected",
        AuditAction::Disconnected => "audit-deed-disconnected",
        AuditAction::Changed => "audit-deed-changed",
        AuditAction::Refused => "audit-deed-refused",
    }
}
