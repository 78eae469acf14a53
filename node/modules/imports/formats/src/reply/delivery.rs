//! Detects whether a mail is a mail server's report about another mail, and what it reports.
//!
//! A standard report (RFC 3464) says so in its `Action` lines. Many servers write only prose, which
//! is read if its sender or its subject is that of a report.

use itertools::Itertools;
use mail_parser::Message;
use serde::{Deserialize, Serialize};

use crate::mime;

/// What happened to a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Delivery {
    /// The server has given up.
    Failed,
    /// The server keeps trying.
    Delayed,
    /// The mail was delivered, passed on or opened.
    Other,
}

/// How much of a report's prose is searched. The returned mail follows it.
const PROSE_BYTES: usize = 2_000;
const DAEMON_SENDERS: &str =
    "mailer-daemon|mailer_daemon|mailerdaemon|postmaster|post_master|mail delivery|<>";
const FAILURE_SUBJECTS: &str = "undeliver|returned mail|returned to sender|failure notice|\
    delivery fail|mail failure|delivery status notification|could not be delivered|non remis|\
    non distribu|unzustellbar";
const DELAY_SUBJECTS: &str = "delay|warning|still being retried|retardé|différé|verzögert";
const DELAY_PHRASES: &str = "warning only|warning message only|only a warning|not need to resend|\
    not yet been delivered|has been delayed|is delayed|will keep trying|will continue to try|\
    will be retried|will retry|attempts will continue";
const FAILURE_PHRASES: &str = "permanent|given up|giving up|not be delivered|n't be delivered|\
    not delivered|undeliver|able to deliver|invalid|failed|failure|unknown|not found|not exist|\
    rejected|quota|is full|550 |552 |553 |554 ";

/// Whether a text contains one of the phrases, which `|` separates.
fn has_any_phrase(text: &str, phrases: &str) -> bool {
    phrases.split('|').any(|phrase| text.contains(phrase))
}

/// Detects a bounce or another delivery report, and returns what happened to the original mail.
/// Returns `None` for an ordinary mail. `raw` is the undecoded body, and `text` is what a person
/// would read.
pub(super) fn parse_report(mail: &Message<'_>, raw: &str, text: &str) -> Option<Delivery> {
    let header = |name: &'static str| {
        let raw = mail.headers().get(name).map(|header| header.raw_value());
        String::from_utf8_lossy(raw.unwrap_or_default())
            .trim()
            .to_lowercase()
    };
    let media = header("content-type");
    let subject = mail.subject().unwrap_or_default().to_lowercase();
    let is_report = media.starts_with("multipart/report");
    if is_report && has_any_phrase(&media, "disposition-notification|feedback-report") {
        return Some(Delivery::Other);
    }

    let names_failed = !header("x-failed-recipients").is_empty();
    let is_daemon = has_any_phrase(&header("from"), DAEMON_SENDERS);
    let has_subject = has_any_phrase(&subject, FAILURE_SUBJECTS);

    // A clerk may forward a bounce, or write about one. A notice of absence has no return path
    // either.
    let reads_like_report = has_subject || text.contains("Could not be delivered to");
    if !(is_report
        || names_failed
        || is_daemon
        || (reads_like_report && header("return-path") == "<>"))
    {
        return None;
    }

    let status = mail
        .root()
        .parts()
        .find(|part| mime::media_type(*part).ends_with("delivery-status"));
    let status = status.map(|part| part.decoded()).unwrap_or_default();
    if let Some(delivery) =
        worst_action(&String::from_utf8_lossy(&status)).or_else(|| worst_action(raw))
    {
        return Some(delivery);
    }

    let prose = if text.trim().is_empty() { raw } else { text };
    let prose = prose[..prose.floor_char_boundary(PROSE_BYTES)]
        .split_whitespace()
        .join(" ");
    let prose = prose.to_lowercase();
    if has_any_phrase(&subject, DELAY_SUBJECTS) || has_any_phrase(&prose, DELAY_PHRASES) {
        Some(Delivery::Delayed)
    } else {
        // A postmaster also answers in person, or is on holiday.
        (names_failed || has_subject || has_any_phrase(&prose, FAILURE_PHRASES))
            .then_some(Delivery::Failed)
    }
}

/// The worst outcome among the `Action` lines of a delivery report, where a failure is worse than a
/// delay. Returns `None` if there is no such line.
fn worst_action(status: &str) -> Option<Delivery> {
    let lower = status.to_ascii_lowercase();
    let actions: Vec<&str> = lower
        .lines()
        .filter_map(|line| Some(line.strip_prefix("action:")?.trim()))
        .collect();
    let outcomes = [
        ("fail", Delivery::Failed),
        ("delayed", Delivery::Delayed),
        ("deliver|relayed|expanded", Delivery::Other),
    ];
    let worst = outcomes
        .into_iter()
        .find(|(words, _)| actions.iter().any(|action| has_any_phrase(action, words)));
    worst.map(|(_, delivery)| delivery)
}
