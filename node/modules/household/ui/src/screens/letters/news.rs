//! News items and notifications about replies, deadlines and letters that wait.
//!
//! All items of one request name the same matter, so that Today shows only the most urgent.

use std::time::Duration;

use allod_api::{
    LetterJson, LetterReply, ListRights, NextStep, NextStepJson, ReplyKind, RequestDirection,
    RequestJson,
};
use allod_client::ClientError;
use allod_household_wording::letters::wording;
use allod_messages::{
    Message,
    rights::{path, state_text},
};
use allod_text::time_text::now;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use allod_page::{
    framework::{
        bdi,
        news::{NEAR_DEADLINE, NewsContext, NewsItem, Rank},
        parts::*,
    },
    rights::summary::{StateLabel, deadline, deadline_text, matter, topic},
};

/// For how long an automatic reply is news.
const AUTOMATIC_NEWS_DAYS: i64 = 7;
/// For how long it is news that an authority's update is late.
const LATE_UPDATE_NEWS: Duration = Duration::from_secs(30 * 86_400);

/// Returns news items for replies, for the answers that companies owe and for the letters that
/// wait.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut requests = reader
        .list_all(ListRights::new().direction(RequestDirection::Out))
        .await?;
    requests.sort_by_key(|request| request.next.as_ref().map(|next| next.on));

    // Several drafts share one row, so that they do not bury the news.
    let unsent = requests
        .iter()
        .filter(|request| is_unsent(request))
        .collect_vec();
    let are_drafts_joined = unsent.len() > 1;

    let mut items = Vec::new();
    for request in &requests {
        let reply = reply_news(request);
        let is_in_joined_row = are_drafts_joined && is_unsent(request);

        // A reply takes the place of a far deadline. A near or late one stays in sight whatever
        // email comes.
        if !is_in_joined_row
            && let Some(step) = next_step_news(request, reply.is_some())
            && (reply.is_none() || step.rank != Rank::Ends)
        {
            items.push(step);
        }
        items.extend(reply);
        items.extend(lost_reply_news(request));
    }

    if are_drafts_joined {
        items.push(drafts_news(&unsent));
    }
    Ok(items)
}

fn is_unsent(request: &RequestJson) -> bool {
    request.letter.as_ref().is_some_and(|view| {
        view.standing.next == NextStep::Send && view.proceeding.failed_mailing().is_none()
    })
}

fn drafts_news(unsent: &[&RequestJson]) -> NewsItem {
    let names = unsent.iter().map(|request| &request.who).collect_vec();
    let name = msg!("letter-drafts", count = names.len());
    NewsItem::new(Rank::Waits, name, "/requests", join_short_names(&names))
        .icon(Icon::Mail)
        .cause(names.iter().join(" "))
}

/// Begins an item with the company's name. Its line is the request's topic and then `event`.
fn request_item(rank: Rank, request: &RequestJson, link: String, event: Html) -> NewsItem {
    let line = html! { (say(topic(request))) " · " (event) };
    NewsItem::new(rank, bdi(&request.who), link, line)
        .icon(Icon::Mail)
        .matter(matter(request))
}

/// The most telling reply that the user has not dealt with.
fn find_new_reply(view: &LetterJson) -> Option<&LetterReply> {
    let proceeding = &view.proceeding;
    // Some help desks mark a clerk's answer as automatic, so those are mentioned too, for a while.
    let is_news = |reply: &&LetterReply| {
        let is_fresh = view.standing.today.days_since(reply.day()) <= AUTOMATIC_NEWS_DAYS;
        let is_automatic = reply.kind == ReplyKind::Automatic && reply.may_answer() && !reply.aside;
        let is_awaited = view.standing.next == NextStep::Remind && !proceeding.has_filed(reply);
        proceeding.is_open(reply)
            || (is_automatic && is_fresh && is_awaited && !proceeding.has_replied_to(reply))
    };

    let open = proceeding.replies_by_arrival().into_iter().filter(is_news);
    open.max_by_key(|reply| (reply.kind == ReplyKind::Reply, reply.sure))
}

fn reply_news(request: &RequestJson) -> Option<NewsItem> {
    let reply = find_new_reply(request.letter.as_ref()?)?;
    let event = match reply.kind {
        _ if !reply.sure => "letter-news-unsure",
        ReplyKind::Reply => "letter-news-reply",
        _ => "letter-news-automatic",
    };
    let rank = match reply.kind {
        // A stranger must not push a bill out of sight.
        ReplyKind::Reply if reply.is_doubtful() => Rank::Waits,
        ReplyKind::Reply => Rank::Mail,
        _ => Rank::Ends,
    };

    let link = format!("{}#replies", path(&request.request));
    let event = msg!(event, day = locale().date_text(reply.day().0));
    let mut item = request_item(rank, request, link.clone(), event.to_html())
        .action(link, "threads-read")
        .cause(&reply.reply);
    if !reply.sure {
        item = item.tag(Tone::Doubt, "page-domain-unverified");
    }
    if reply.is_doubtful() {
        item = item.untrusted();
    }
    if reply.kind == ReplyKind::Reply {
        let title = if reply.sure {
            "letter-notice-reply"
        } else {
            "letter-notice-unsure"
        };
        item = item.notification(msg!(title, peer = &request.who), event);
    }
    Some(item)
}

/// The news that the user's own reply bounced, or may not have left.
fn lost_reply_news(request: &RequestJson) -> Option<NewsItem> {
    let view = request.letter.as_ref()?;
    let event = wording::own_reply_title(view, lang(), view.proceeding.lost_reply()?);
    let item = request_item(
        Rank::Overdue,
        request,
        path(&request.request),
        event.to_html(),
    );
    Some(item.cause(event))
}

/// The news of a request's deadline, or of the step that waits for the user.
fn next_step_news(request: &RequestJson, has_new_email: bool) -> Option<NewsItem> {
    let next = request.next.as_ref()?;
    let rank = rank_of(request, next)?;
    let link = path(&request.request);
    let state = state_text(&locale(), request);
    let label = StateLabel::of(request);

    let letter = request.letter.as_ref();
    if let Some(mailing) = letter.and_then(|view| view.proceeding.failed_mailing()) {
        let event = say(msg!("letter-news-to", address = &mailing.to));
        let item = request_item(Rank::Overdue, request, link, event)
            .tag(label.tone, label.text)
            .cause(&state)
            .without_done_button();
        return Some(item.notification(state, "letter-next-send"));
    }

    // An email that may be the answer should be read before anybody is reminded.
    let has_unfiled_email =
        has_new_email || letter.is_some_and(|view| view.proceeding.has_unfiled_reply());
    let is_email_first = has_unfiled_email && next.what == NextStep::Remind;
    let event = if is_email_first {
        Message::from("letter-news-unfiled")
    } else {
        describe_next_step(request, next, rank)
    };

    let mut item = request_item(rank, request, link.clone(), event.to_html()).cause(&next.what);
    if matches!(rank, Rank::Due | Rank::Ends) {
        // A day that a company has missed is no deadline of the user's.
        item = item.deadline(deadline(request));
    }
    if rank == Rank::Overdue || is_email_first {
        item = item.tag(label.tone, label.text);
    }

    item = match next.what.known() {
        _ if is_email_first => item.action(link, "threads-read"),
        Some(NextStep::Remind) if rank == Rank::Overdue => {
            item.action(link + "/write?what=reminder", "letter-do-remind")
        }
        Some(NextStep::Complain) if rank == Rank::Overdue => {
            item.action(link + "/write?what=complaint", "letter-do-complain")
        }
        _ => item,
    };

    // A title is notified only once, so the steps after a reminder need their own titles.
    Some(match rank {
        Rank::Overdue if next.what != NextStep::Remind => item.notification(event, state),
        Rank::Overdue if letter.is_some() => item.notification(state, event),
        Rank::Due if next.what == NextStep::Remind => item.notification(state, event),
        _ => item,
    })
}

/// How urgent the next step is. Returns `None` if it is no news.
fn rank_of(request: &RequestJson, next: &NextStepJson) -> Option<Rank> {
    let now = now();
    let due = next.on.known()?;
    let is_late = request
        .letter
        .as_ref()
        .map_or(due < now, LetterJson::is_next_step_due);

    match next.what.known() {
        Some(NextStep::Send | NextStep::Resume) => Some(Rank::Waits),
        // An authority reports directly to the user, who has nothing to note here.
        Some(NextStep::Inquire) if !is_late || due.after(LATE_UPDATE_NEWS) < now => None,
        _ if is_late => Some(Rank::Overdue),
        _ if due < now.after(NEAR_DEADLINE) => Some(Rank::Due),
        _ => Some(Rank::Ends),
    }
}

fn describe_next_step(request: &RequestJson, next: &NextStepJson, rank: Rank) -> Message {
    match next.what.known() {
        Some(NextStep::Send) => "letter-next-send".into(),
        Some(NextStep::Resume) => "letter-next-resume".into(),
        _ if rank != Rank::Overdue => msg!("letter-next-reply", day = deadline_text(request)),
        Some(NextStep::Complain) => msg!("letter-next-complain", to = &next.to),
        Some(NextStep::Inquire) => msg!("letter-next-inquire", to = &next.to),
        _ => "letter-next-remind".into(),
    }
}
