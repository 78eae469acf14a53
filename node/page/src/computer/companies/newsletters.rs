//! The part of a company's screen about its newsletters, and the news that they go on after
//! unsubscribing.

use allod_api::{CompanyJson, ListUnsubscribed, Unsubscribe, UnsubscribeState, UnsubscribedJson};
use allod_client::ClientError;
use allod_messages::{Message, imports::unsubscribe_site};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, company_path,
        parts::*,
    },
    rights::new_request::request_path,
};

/// A newsletter that came after unsubscribing is news for this many days.
const NEWS_DAYS: i64 = 21;

fn objection(id: &str) -> Markup {
    secondary_button_to(request_path(id, "object"), "unsubscribe-object")
}

fn since(left: &UnsubscribedJson) -> Message {
    let sender = &left.sender;
    let day = locale().day(&left.at);
    match &left.goes_on {
        Some(last) => msg!(
            "unsubscribe-goes-on-why",
            sender,
            day,
            last = locale().day(last)
        ),
        None => msg!("unsubscribe-since", sender, day),
    }
}

/// Renders nothing for a company that sent no newsletter.
pub async fn section(context: &PageContext, one: &CompanyJson) -> Result<Markup, PageError> {
    let mut lists: Vec<_> = one.mail.iter().filter_map(unsubscribe_site).collect();
    if lists.is_empty() && one.mail.iter().all(|sender| sender.ads == 0) {
        return Ok(Markup::default());
    }

    let mut left = context.list_first_page(ListUnsubscribed::new()).await?;
    left.retain(|left| one.mail.iter().any(|sender| sender.sender == left.sender));
    lists.retain(|list| {
        left.iter()
            .all(|left| left.sender != list.sender || left.goes_on.is_some())
    });
    let is_ignored = left
        .iter()
        .any(|left| left.goes_on.is_some() && !left.objected);
    let has_no_way = lists.is_empty() && left.is_empty();

    Ok(html! {
        section.part {
            (subheading("unsubscribe-title"))
            @for left in &left { p { (since(left)) } }
            @if has_no_way { p { (msg!("unsubscribe-not-offered", name = &one.who.company)) } }
            @if has_no_way || is_ignored { div.actions { (objection(&one.who.id)) } }
            @if !lists.is_empty() {
                (context.part_form(format!("{}/unsubscribe", company_path(&one.who.id)), html! {
                    p {
                        @for list in &lists {
                            (msg!("unsubscribe-list", sender = &list.sender, host = &list.host)) " "
                        }
                        (say("unsubscribe-learns"))
                    }
                    (hidden_field("hosts", lists.iter().map(|list| &list.host).join(" ")))
                    div.actions {
                        (secondary_button("unsubscribe-do"))
                        @if !is_ignored { (objection(&one.who.id)) }
                    }
                }))
            }
        }
    })
}

pub async fn unsubscribe(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = company_path(&id);
    let hosts = Vec::from_iter(sent.value("hosts").split(' '));
    let done = context
        .call_or_redirect(Unsubscribe::new(id).hosts(hosts), &here)
        .await?;
    let said = |id: &str| msg!(id, name = &done.company);
    Ok(match done.state {
        UnsubscribeState::Unsubscribed => {
            context.redirect_with_success(&here, said("unsubscribe-done"))
        }
        UnsubscribeState::Offered => {
            context.redirect_with_message(&here, said("unsubscribe-changed"))
        }
        UnsubscribeState::NotOffered => {
            context.redirect_with_message(&here, said("unsubscribe-not-offered"))
        }
    })
}

/// Returns an item for each company that still advertises after the user unsubscribed, until they
/// object.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut all = reader.list_first_page(ListUnsubscribed::new()).await?;
    all.retain(|left| {
        let last = left.goes_on.and_then(|last| locale().local_date(last.0));
        !left.objected && last >= Some(locale().day_ahead(-NEWS_DAYS))
    });
    all.dedup_by(|one, other| one.id == other.id);
    let item = |left: &UnsubscribedJson| {
        let title = msg!("unsubscribe-goes-on", name = &left.company);
        NewsItem::new(Rank::Dearer, title, company_path(&left.id), since(left))
            .action_control(objection(&left.id))
            .cause(left.goes_on.unwrap_or_default())
            .notification("insights-notice", "unsubscribe-notice")
    };
    Ok(all.iter().map(item).collect())
}
