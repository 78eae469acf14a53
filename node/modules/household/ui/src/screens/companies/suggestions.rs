//! Suggests which companies to write to: those that send the most ads, and those that are no longer
//! used.

use std::{cmp::Reverse, time::Duration};

use allod_api::CompanyJson;
use allod_messages::Message;
use allod_page::{
    framework::{bdi, parts::*},
    rights::new_request::request_path,
};
use allod_protocol::model::time::Timestamp;
use allod_text::time_text::{now, parse_rfc3339};
use itertools::Itertools;
use maud::{Html, html};

use super::{company_link, sure_count};

/// Each list shows at most this many companies.
const LISTED_MAX: usize = 20;
/// Fewer ads than this are not worth a letter.
const ADS_MIN: u64 = 10;
/// A yearly bill may be late, so a company counts as unused only after more than a year without a
/// payment.
const UNPAID_FOR: Duration = Duration::from_secs(400 * 86_400);
/// A company that is known only by its mail may write rarely.
const SILENT_FOR: Duration = Duration::from_secs(730 * 86_400);

/// Renders who writes most and who is no longer used. Those to which the user has written already
/// are left out.
pub(super) fn suggestions_card(companies: &[CompanyJson]) -> Card {
    Card::untitled()
        .part(counted_fold(
            "page-register-writes-most",
            &advertiser_rows(companies),
        ))
        .part(counted_fold(
            "page-register-unused",
            &unused_rows(companies),
        ))
}

fn counted_fold(title: &'static str, suggestions: &[Row]) -> Html {
    let summary =
        html! { span { (say(title)) " " (tag(Tone::Plain, html! { (suggestions.len()) })) } };
    html! { @if !suggestions.is_empty() { (fold(summary, rows(suggestions))) } }
}

fn advertiser_rows(companies: &[CompanyJson]) -> Vec<Row> {
    let ad_count = |company: &CompanyJson| {
        company
            .mail
            .iter()
            .map(|sender| u64::from(sender.ads))
            .sum::<u64>()
    };
    companies
        .iter()
        .filter(|company| company.requests == 0 && ad_count(company) >= ADS_MIN)
        .sorted_by_cached_key(|company| Reverse(ad_count(company)))
        .take(LISTED_MAX)
        .map(|company| {
            let reason = msg!("page-register-ads", count = ad_count(company));
            suggestion_row(company, reason, "object", "unsubscribe-object")
        })
        .collect()
}

fn unused_rows(companies: &[CompanyJson]) -> Vec<Row> {
    // Time is counted back from where the files end, since an old statement does not show that
    // anything has stopped. A sender can write any date, so none counts beyond today.
    let statements_end = companies
        .iter()
        .filter_map(last_payment)
        .max()
        .min(Some(now()));
    let mail_end = companies
        .iter()
        .filter_map(last_mail)
        .max()
        .min(Some(now()));

    let mut unused = Vec::new();
    for company in companies {
        let (last, end, limit, reason) = match (last_payment(company), last_mail(company)) {
            (Some(last), _) => (
                last,
                statements_end,
                UNPAID_FOR,
                "page-register-unpaid-since",
            ),
            (None, Some(last)) => (last, mail_end, SILENT_FOR, "page-register-silent-since"),
            (None, None) => continue,
        };
        let is_quiet = end.is_some_and(|end| end.since(last) > limit);
        if is_quiet && company.requests == 0 && !company.holds.is_empty() {
            unused.push((company, last, reason));
        }
    }

    unused
        .into_iter()
        .sorted_by_cached_key(|(company, last, _)| (Reverse(sure_count(company)), *last))
        .take(LISTED_MAX)
        .map(|(company, last, reason)| {
            let reason = msg!(reason, month = locale().month(last));
            suggestion_row(company, reason, "erase", "page-lend-erase")
        })
        .collect()
}

/// Renders a company with the reason, and a link to the letter that uses `right`.
fn suggestion_row(
    company: &CompanyJson,
    reason: Message,
    right: &str,
    action: &'static str,
) -> Row {
    let letter = request_path(&company.who.handle, right);
    Row::new(company_link(company))
        .line(reason)
        .action(row_link(letter, action, bdi(&company.who.company)))
}

fn last_payment(company: &CompanyJson) -> Option<Timestamp> {
    parse_rfc3339(&company.bank.as_ref()?.last)
}

fn last_mail(company: &CompanyJson) -> Option<Timestamp> {
    company
        .mail
        .iter()
        .filter_map(|sender| parse_rfc3339(&sender.last))
        .max()
}
