//! Offers to keep trying a counter code whose company did not respond, and tells how that ended.

use allod_api::{
    AskWay, ListAsks, ListRetries, RetryCode, RetryJson, RetryState, ShowPeer, StopRetry, Time, Url,
};
use allod_client::ClientError;
use allod_protocol::{
    model::refusal::Code,
    step::command::{AskState, PeerState},
};
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, bdi,
        company_path, parts::*,
    },
};

/// Takes the place of the request's sheet. A code must not get round the person's yes by staying
/// silent at first.
pub fn question(
    context: &PageContext,
    typed: &str,
    relays: &[&str],
    why: impl Phrase,
) -> PageResult {
    let consequences = [
        Row::new("page-retry-how")
            .badge(icon_badge(Tone::Plain, Icon::Clock))
            .line("page-retry-shows"),
        Row::new("page-retry-unnamed")
            .badge(icon_badge(Tone::Plain, Icon::Question))
            .line("page-ask-by-code"),
    ];
    let no = secondary_button_to("/connect", "page-not-now");

    context.sheet("page-retry-title").show(html! {
        (heading("page-retry-title", why))
        // A refresh would call the company again.
        div data-still { (card(rows(consequences))) }
        (context.form("/connect/retries", html! {
            (hidden_field("text", typed))
            @for relay in relays { (hidden_field("relay", relay)) }
            (decision("page-connect-lead", no, main_button("page-retry-do")))
        }))
    })
}

pub async fn begin(context: PageContext, sent: FormData) -> PageResult {
    let typed = sent.value("text");
    let relays = sent.values("relay");
    let why = match context
        .try_call(RetryCode::new(typed).relays(&relays[..]))
        .await
    {
        Ok(_) => return Ok(context.redirect_with_success("/", "page-retry-begun")),
        Err(ClientError::Rejected(error)) if error.code == Code::Conflict => {
            say("page-retry-too-many")
        }
        Err(error) => bdi(&context.refusal_text(&error)?),
    };
    Ok(context.redirect_with_message(
        Url::new("/connect").with_param("text", typed),
        failure_text(why),
    ))
}

pub async fn stop(context: PageContext, id: String) -> PageResult {
    Ok(match context.call_or_none(StopRetry::new(id)).await? {
        Some(_) => context.redirect_with_success("/", "page-retry-stopped"),
        None => context.redirect_with_message("/", "page-retry-over"),
    })
}

/// Lists the codes that are tried, so that she can stop one that she has put off on Today.
pub async fn under_way(context: &PageContext) -> Result<Markup, PageError> {
    let listed = context.list_first_page(ListRetries::new()).await?;
    let row = |retry: &RetryJson| {
        let stop = context.post_form(
            stop_path(retry),
            row_button("page-retry-stop", code_name(retry)),
        );
        Row::new(code_name(retry))
            .badge(icon_badge(Tone::Ask, Icon::Clock))
            .line(say_with_time("page-retry-until", &retry.until))
            .action(stop)
    };
    let running = listed
        .iter()
        .filter(|retry| retry.state == RetryState::Trying);
    Ok(card(rows(running.map(row))))
}

/// Returns a news item for each code that is tried or has ended lately.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    for retry in reader.list_first_page(ListRetries::new()).await? {
        let item = match (retry.state.known(), &retry.peer) {
            (_, Some(peer)) => reached(reader, peer).await?,
            (Some(RetryState::Trying), _) => Some(trying(reader, &retry)),
            (Some(RetryState::Unanswered), _) => {
                Some(not_connected(&retry, "page-retry-unanswered"))
            }
            (Some(RetryState::Withdrawn), _) => {
                let item = not_connected(&retry, "page-retry-withdrawn");
                Some(item.action("/connect", "page-connect-other-code"))
            }
            (Some(RetryState::Restored), _) => Some(not_connected(&retry, "page-retry-restored")),
            _ => Some(not_connected(&retry, "page-retry-failed")),
        };
        news.extend(item.map(|item| item.cause(retry.scanned.0.as_millis())));
    }
    Ok(news)
}

fn trying(reader: &NewsContext, retry: &RetryJson) -> NewsItem {
    let line = say_with_time("page-retry-until", &retry.until);
    NewsItem::new(Rank::Ends, code_name(retry), "/connect", line)
        .icon(Icon::Scan)
        .action_control(reader.post_button(stop_path(retry), "page-retry-stop"))
        .without_done_button()
}

fn not_connected(retry: &RetryJson, why: &'static str) -> NewsItem {
    NewsItem::new(Rank::Waits, code_name(retry), "/connect", why)
        .icon(Icon::Scan)
        .tag(Tone::Bad, "page-connect-failed")
        .action("/connect", "page-try-again")
        .notification("page-connect-failed", why)
}

/// The connection is no longer news once she has answered a request of that company.
async fn reached(reader: &NewsContext, peer: &str) -> Result<Option<NewsItem>, ClientError> {
    let asks = reader
        .list_all(ListAsks::new().direction(AskWay::In))
        .await?;
    if asks.iter().any(|ask| {
        ask.peer == peer && ask.state != AskState::Open && ask.state != AskState::Withdrawn
    }) {
        return Ok(None);
    }

    let company = reader.call(ShowPeer::new(peer)).await?;
    let state = if company.state == PeerState::Pending {
        "page-retry-pending"
    } else {
        "page-retry-connected"
    };
    let line = html! { (say(state)) " " (identity(&company)) };
    Ok(Some(
        NewsItem::new(Rank::Ends, bdi(peer), company_path(peer), line).icon(Icon::Shop),
    ))
}

/// A code holds no name, so it is known by the time of its scan.
fn code_name(retry: &RetryJson) -> Markup {
    say_with_time("page-retry-scanned", &retry.scanned)
}

fn say_with_time(id: &str, moment: &Time) -> Markup {
    say(msg!(
        id,
        day = locale().date(moment.0),
        time = locale().time_of_day(moment.0)
    ))
}

fn stop_path(retry: &RetryJson) -> String {
    format!("/connect/retries/{}/stop", retry.id)
}
