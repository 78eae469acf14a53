//! The part of a company's screen about its newsletters, and the news that they go on after
//! unsubscribing.

use allod_api::{CompanyJson, ListUnsubscribed, Unsubscribe, UnsubscribeState, UnsubscribedJson};
use allod_client::ClientError;
use allod_household_wording::senders::unsubscribe_site;
use allod_messages::Message;
use itertools::Itertools;
use maud::{Html, html};

use allod_page::{
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, bdi,
        company_path, parts::*,
    },
    rights::new_request::request_path,
};

/// A newsletter that came after unsubscribing is news for this many days.
const NEWS_DAYS: i64 = 21;

/// Loads the disclosure about a company's newsletters. It is empty if the company sent none.
pub(super) async fn load_fold(
    context: &PageContext,
    company: &CompanyJson,
) -> Result<Html, PageError> {
    let mut lists: Vec<_> = company.mail.iter().filter_map(unsubscribe_site).collect();
    if lists.is_empty() && company.mail.iter().all(|sender| sender.ads == 0) {
        return Ok(Html::default());
    }

    let mut ended = context.list_first_page(ListUnsubscribed::new()).await?;
    ended.retain(|ended| {
        company
            .mail
            .iter()
            .any(|sender| sender.sender == ended.sender)
    });
    lists.retain(|list| {
        ended
            .iter()
            .all(|ended| ended.sender != list.sender || ended.goes_on.is_some())
    });
    let is_ignored = ended
        .iter()
        .any(|ended| ended.goes_on.is_some() && !ended.objected);
    let has_no_way = lists.is_empty() && ended.is_empty();

    let id = &company.who.id;
    let objection = secondary_button_to(request_path(id, "object"), "unsubscribe-object");
    let fields = html! {
        @for ended in &ended { (paragraph(describe_ended(ended))) }
        @if has_no_way { (paragraph(msg!("unsubscribe-not-offered", name = &company.who.company))) }
        @if !lists.is_empty() {
            p {
                @for list in &lists { (msg!("unsubscribe-list", sender = &list.sender, host = &list.host)) " " }
                (say("unsubscribe-learns"))
            }
            (hidden_field("hosts", lists.iter().map(|list| &list.host).join(" ")))
            div.actions { (secondary_button("unsubscribe-do")) (objection) }
        } @else if has_no_way || is_ignored {
            div.actions { (objection) }
        }
    };

    let form = context.part_form(format!("{}/unsubscribe", company_path(id)), fields);
    Ok(form_fold("unsubscribe-title", is_ignored, form))
}

fn describe_ended(ended: &UnsubscribedJson) -> Message {
    let sender = &ended.sender;
    let day = locale().day(&ended.at);
    match &ended.goes_on {
        Some(last) => msg!(
            "unsubscribe-goes-on-why",
            sender,
            day,
            last = locale().day(last)
        ),
        None => msg!("unsubscribe-since", sender, day),
    }
}

pub(super) async fn unsubscribe(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = company_path(&id);
    let hosts = Vec::from_iter(sent.value("hosts").split(' '));
    let outcome = context
        .call_or_redirect(Unsubscribe::new(id).hosts(hosts), &here)
        .await?;

    let name = &outcome.company;
    Ok(match outcome.state {
        UnsubscribeState::Unsubscribed => {
            context.redirect_with_success(&here, msg!("unsubscribe-done", name))
        }
        UnsubscribeState::Offered => {
            context.redirect_with_message(&here, msg!("unsubscribe-changed", name))
        }
        UnsubscribeState::NotOffered => {
            context.redirect_with_message(&here, msg!("unsubscribe-not-offered", name))
        }
    })
}

/// Returns an item for each company that still advertises after the user unsubscribed, until they
/// object.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut ignored = reader.list_first_page(ListUnsubscribed::new()).await?;
    ignored.retain(|ended| {
        let last = ended.goes_on.and_then(|last| locale().local_date(last.0));
        !ended.objected && last >= Some(locale().day_ahead(-NEWS_DAYS))
    });
    ignored.dedup_by(|ended, other| ended.id == other.id);

    let item = |ended: &UnsubscribedJson| {
        NewsItem::new(
            Rank::Dearer,
            bdi(&ended.company),
            company_path(&ended.id),
            "unsubscribe-goes-on",
        )
        .icon(Icon::Mail)
        .action(request_path(&ended.id, "object"), "unsubscribe-object")
        .cause(ended.goes_on.unwrap_or_default())
        .notification("insights-notice", "unsubscribe-notice")
    };
    Ok(ignored.iter().map(item).collect())
}
