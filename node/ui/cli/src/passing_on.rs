//! Says to whom a company passes on what it borrows.

use allod_api::{AskJson, RecipientJson};
use allod_messages::plain;
use itertools::Itertools;

use crate::terminal::{formatting::describe_selectors, screen::translate};

pub fn join_names(recipients: &[RecipientJson]) -> String {
    recipients
        .iter()
        .map(|recipient| plain(&recipient.name))
        .join(", ")
}

/// Who else would get what is asked for, and what that means for the terms. If it is for an order,
/// that may be a stranger's.
pub fn describe_for_ask(ask: &AskJson) -> Vec<String> {
    let mut lines = describe_for_new_loan(&ask.peer, &ask.recipients);
    if let Some(order) = &ask.order {
        lines.push(translate(msg!("parcel-ask-warning", order)));
    }
    lines
}

/// Describes what these recipients would get under a new loan to `peer`.
pub fn describe_for_new_loan(peer: &str, recipients: &[RecipientJson]) -> Vec<String> {
    if recipients.is_empty() {
        return Vec::new();
    }

    let mut lines = Vec::new();
    for recipient in recipients {
        let things = describe_selectors(&recipient.selectors);
        lines.push(translate(msg!(
            "recipients-would-get",
            peer,
            things,
            name = &recipient.name,
            site = &recipient.site
        )));
    }

    let facts = facts!(peer, names = join_names(recipients));
    lines.push(translate(msg!("recipients-exception", ..facts)));
    lines.push(translate(msg!("recipients-only-lent", ..facts)));
    lines
}

/// Describes what the recipients of our grants have received and may receive, and that a revocation
/// does not reach them.
pub fn describe_for_grant<'r>(
    peer: &str,
    recipients: impl IntoIterator<Item = &'r RecipientJson>,
) -> Vec<String> {
    let mut lines = Vec::new();
    for recipient in RecipientJson::merge_all(recipients) {
        let name = &recipient.name;
        let unreported = recipient.unreported();
        if !recipient.passed.is_empty() {
            let things = describe_selectors(&recipient.passed);
            lines.push(translate(msg!(
                "recipients-gave",
                peer,
                things,
                name,
                day = recipient.passed_at
            )));
        }

        if !unreported.is_empty() {
            lines.push(translate(msg!(
                "recipients-unreported",
                peer,
                things = describe_selectors(&unreported),
                name
            )));
        }
        lines.push(translate(msg!(
            "recipients-beyond",
            name,
            site = &recipient.site
        )));
    }
    lines
}

/// Lists whom a company must notify of an erasure or a correction, if anybody.
pub fn describe_whom_to_notify(recipients: &[RecipientJson]) -> Option<String> {
    if recipients.is_empty() {
        return None;
    }

    let mut lines = Vec::new();
    for recipient in recipients {
        lines.push(translate(msg!(
            "recipients-to-tell",
            name = &recipient.name,
            site = &recipient.site,
            things = recipient.passed.iter().map(|path| plain(path)).join(", "),
            day = recipient.passed_at
        )));
    }
    lines.push(translate("recipients-told-how"));
    Some(lines.join("\n"))
}
