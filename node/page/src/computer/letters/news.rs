//! News items and notifications about replies, deadlines and letters that wait.

use std::time::Duration;

use allod_api::{
    LetterJson, LetterReply, ListRights, NextStep, ReplyKind, RequestDirection, RequestJson,
};
use allod_client::ClientError;
use allod_formats::time_text::now;
use allod_messages::{
    letters::wording,
    rights::{path, state_text},
};
use itertools::Itertools;
use maud::{Render, html};

use crate::framework::{
    news::{NEAR_DEADLINE, NewsContext, NewsItem, Rank},
    parts::*,
};

/// For how long an automatic reply is news.
const AUTOMATIC_NEWS_DAYS: i64 = 7;

/// The news of the most telling reply that the user has not dealt with.
fn reply_news(view: &LetterJson) -> Option<NewsItem> {
    let proceeding = &view.proceeding;
    let lang = lang();
    // Some help desks mark a clerk's answer as automatic, so those are mentioned too, for a while.
    let is_news = |reply: &&LetterReply| {
        let is_fresh = view.standing.today.days_since(reply.day()) <= AUTOMATIC_NEWS_DAYS;
        let is_automatic = reply.kind == ReplyKind::Automatic && reply.may_answer() && !reply.aside;
        let is_awaited = view.standing.next == NextStep::Remind && !proceeding.has_filed(reply);
        proceeding.is_open(reply)
            || (is_automatic && is_fresh && is_awaited && !proceeding.has_replied_to(reply))
    };
    let open = proceeding.replies_by_arrival().into_iter().filter(is_news);
    let reply = open.max_by_key(|reply| (reply.kind == ReplyKind::Reply, reply.sure))?;
    let id = match reply.kind {
        _ if !reply.sure => "letter-news-unsure",
        ReplyKind::Reply => "letter-news-reply",
        _ => "letter-news-automatic",
    };

    let (rank, line) = match reply.kind {
        ReplyKind::Reply => (
            // A stranger must not push a bill out of sight.
            if reply.is_doubtful() {
                Rank::Waits
            } else {
                Rank::Mail
            },
            if view.standing.next == NextStep::Remind {
                "letter-news-running"
            } else {
                "letter-news-read"
            },
        ),
        _ => (Rank::NewCompany, "letter-news-stands"),
    };
    let title = wording::sentence(view, lang, id, reply.day());
    let line = wording::sentence(view, lang, line, reply.day());
    let link = format!("{}#replies", path(&proceeding.request));
    let item = NewsItem::new(rank, title.render(), link, line.render()).cause(&reply.reply);
    let item = if reply.is_doubtful() {
        item.untrusted()
    } else {
        item
    };
    Some(if reply.kind == ReplyKind::Reply {
        item.notification(title, line)
    } else {
        item
    })
}

/// The news that the user's own reply bounced, or may not have left.
fn lost_reply_news(view: &LetterJson) -> Option<NewsItem> {
    let own = view.proceeding.lost_reply()?;
    let lang = lang();
    let title = wording::own_reply_title(view, lang, own);
    let line = wording::subject(view, lang);
    Some(NewsItem::new(
        Rank::Overdue,
        title.render(),
        path(&view.proceeding.request),
        line.render(),
    ))
}

/// Returns news items for replies, for the answers that companies owe and for the letters that
/// wait.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut requests = reader
        .list_all(ListRights::new().direction(RequestDirection::Out))
        .await?;
    requests.sort_by_key(|request| request.next.as_ref().map(|next| next.on));
    let now = now();
    let is_unsent = |request: &RequestJson| {
        request.letter.as_ref().is_some_and(|view| {
            view.standing.next == NextStep::Send && view.proceeding.failed_mailing().is_none()
        })
    };
    let unsent: Vec<_> = requests
        .iter()
        .filter(|request| is_unsent(request))
        .map(|request| &request.who)
        .collect();

    // Several drafts share one line, so that they do not bury the news.
    let drafts = (unsent.len() > 1).then(|| {
        let title = msg!("letter-drafts", count = unsent.len());
        NewsItem::new(
            Rank::Waits,
            title,
            "/requests",
            html! { (join_short_names(&unsent)) "." },
        )
        .cause(unsent.iter().join(" "))
    });

    // `mail` says what is known of an email that may be the answer.
    let item = |request: &RequestJson, mail: Option<&'static str>| {
        let next = request.next.as_ref()?;
        let on = next.on.known()?;
        let letter = request.letter.as_ref();
        let is_late = letter.map_or(on < now, LetterJson::is_next_step_due);
        let rank = match next.what.known() {
            Some(NextStep::Send | NextStep::Resume) => Rank::Waits,
            // An authority reports directly to the user, who has nothing to note here. Once late,
            // it is shown for a month.
            Some(NextStep::Inquire)
                if !is_late || on.after(Duration::from_secs(30 * 86_400)) < now =>
            {
                return None;
            }
            _ if is_late => Rank::Overdue,
            _ if on < now.after(NEAR_DEADLINE) => Rank::Due,
            _ => Rank::Ends,
        };
        let title = state_text(&locale(), request);
        let link = path(&request.request);
        if let Some(note) = letter.and_then(|letter| wording::mishap_note(letter, lang())) {
            let item = NewsItem::new(Rank::Overdue, title.render(), link, note.render())
                .without_done_button();
            return Some(item.notification(title, "letter-next-send"));
        }

        let is_reminder = next.what == NextStep::Remind;
        let advice = match letter {
            Some(letter) if is_late || !is_reminder => wording::advice(letter, lang()),
            _ => None,
        };
        let mail = if is_reminder { mail } else { None };
        let line = match (mail, advice) {
            (None, None) => say_text("page-notice-no-answer"),
            (mail, advice) => mail.map(say_text).into_iter().chain(advice).join(" "),
        };
        let item = NewsItem::new(rank, title.render(), link, line.render()).cause(&next.what);

        // A day that a company has missed is no deadline of the user's.
        let due = letter.map_or_else(
            || locale().local_date(on),
            |letter| Some(letter.standing.next_on.date()),
        );
        let item = match rank {
            Rank::Due | Rank::Ends => item.deadline(due),
            // "Done" could be taken for "sent".
            _ => item.done_label("page-today-ignore"),
        };

        // A title is notified only once, so the steps after a reminder need their own titles.
        Some(match rank {
            Rank::Overdue if next.what != NextStep::Remind => item.notification(line, title),
            Rank::Overdue if letter.is_some() => item.notification(title, line),
            Rank::Due if next.what == NextStep::Remind => item.notification(title, line),
            _ => item,
        })
    };

    let news = |request: &RequestJson| {
        let reply = request.letter.as_ref().and_then(reply_news);
        let is_replied_to = request
            .letter
            .iter()
            .any(|view| view.proceeding.has_unfiled_reply());
        let mail = if reply.is_some() {
            Some("letter-news-unfiled")
        } else {
            is_replied_to.then_some("letter-news-replied")
        };
        let own = if unsent.len() < 2 || !is_unsent(request) {
            item(request, mail)
        } else {
            None
        };
        let lost = request.letter.as_ref().and_then(lost_reply_news);

        // A reply takes the place of a far deadline. A near or late one stays in sight whatever
        // mail comes.
        [
            own.filter(|own| reply.is_none() || own.rank != Rank::Ends),
            reply,
            lost,
        ]
    };

    Ok(requests
        .iter()
        .flat_map(news)
        .flatten()
        .chain(drafts)
        .collect())
}
