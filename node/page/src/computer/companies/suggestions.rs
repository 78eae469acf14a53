//! Suggests which companies to write to: those that send the most ads, and those that are no longer
//! used.

use std::{cmp::Reverse, time::Duration};

use allod_api::CompanyJson;
use allod_formats::time_text::{now, parse_rfc3339};
use allod_messages::Message;
use allod_protocol::model::time::Timestamp;
use itertools::Itertools;
use maud::{Markup, html};

use super::{link, sure_count};
use crate::{
    framework::{bdi, parts::*},
    rights::new_request::request_path,
};

/// Each list shows this many companies, and folds away the others up to the second number.
const SHOWN: usize = 3;
const LISTED_MAX: usize = 20;
/// Fewer ads than this are not worth a letter.
const ADS_MIN: u64 = 10;
/// A yearly bill may be late, so a company counts as unused only after more than a year without a
/// payment.
const UNPAID_FOR: Duration = Duration::from_secs(400 * 86_400);
/// A company that is known only by its mail may write rarely.
const SILENT_FOR: Duration = Duration::from_secs(730 * 86_400);

fn last_payment(one: &CompanyJson) -> Option<Timestamp> {
    parse_rfc3339(&one.bank.as_ref()?.last)
}

fn last_mail(one: &CompanyJson) -> Option<Timestamp> {
    one.mail
        .iter()
        .filter_map(|sender| parse_rfc3339(&sender.last))
        .max()
}

/// Renders who writes most and who is no longer used. Those to which the user has written already
/// are left out.
pub fn suggestions(list: &[CompanyJson]) -> Markup {
    let open = || list.iter().filter(|one| one.requests == 0);
    let ads = |one: &CompanyJson| {
        one.mail
            .iter()
            .map(|sender| u64::from(sender.ads))
            .sum::<u64>()
    };
    let writing = open()
        .filter(|one| ads(one) >= ADS_MIN)
        .sorted_by_cached_key(|one| Reverse(ads(one)));
    let writing = writing.map(|one| (one, msg!("page-register-ads", count = ads(one))));

    // Time is counted back from where the files end, since an old statement does not show that
    // anything has stopped. A sender can write any date, so none counts beyond today.
    let [paid_until, read_until] =
        [last_payment, last_mail].map(|last| list.iter().filter_map(last).max().min(Some(now())));
    let unused = open()
        .filter(|one| !one.holds.is_empty())
        .filter_map(|one| {
            let (last, until, quiet, id) = match last_payment(one) {
                Some(last) => (last, paid_until?, UNPAID_FOR, "page-register-unpaid-since"),
                None => (
                    last_mail(one)?,
                    read_until?,
                    SILENT_FOR,
                    "page-register-silent-since",
                ),
            };
            (until.since(last) > quiet).then_some((one, last, id))
        });
    let unused = unused.sorted_by_cached_key(|(one, last, _)| (Reverse(sure_count(one)), *last));
    let unused = unused.map(|(one, last, id)| (one, msg!(id, month = locale().month(last))));
    html! {
        (part(["page-register-writes-most", "object", "page-register-stop-ads"], writing))
        (part(["page-register-unused", "erase", "page-register-ask-to-delete"], unused))
    }
}

/// Renders companies, each with the reason and a link to the letter that uses `right`.
fn part<'c>(
    [title, right, action]: [&'static str; 3],
    all: impl Iterator<Item = (&'c CompanyJson, Message)>,
) -> Markup {
    let line = |(one, why): &(&CompanyJson, Message)| {
        html! {
            div.row {
                h3.name { (link(one)) }
                a.end href=(request_path(&one.who.handle, right).as_str()) {
                    (with_screen_reader_text(action, bdi(&one.who.company)))
                }
            }
            p { (why) }
        }
    };
    let all: Vec<_> = all.take(LISTED_MAX).collect();
    let (first, rest) = all.split_at(all.len().min(SHOWN));

    html! {
        @if !first.is_empty() {
            section.part {
                (subheading(title))
                (ledger(first, line))
                @if !rest.is_empty() { (collapsible(msg!("page-register-more", count = rest.len()), ledger(rest, line))) }
            }
        }
    }
}
