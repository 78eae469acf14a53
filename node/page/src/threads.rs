//! The screens of messages: all threads, and one thread with the form that writes in it.
//!
//! Only a thread's own screen shows a text. It is never a link, and never part of Today or of a
//! notification.

use allod_api::{
    Items, ListThreads, MessageJson, MutePeer, OptionalWord, PeerJson, SendMessage, SettleThread,
    ShowThread, ThreadJson, UnmutePeer, Url,
};
use allod_client::ClientError;
use allod_messages::customers::time_element;
use allod_protocol::{
    exchanges::threads::MessageState,
    step::command::{NodeKind, PeerState},
};
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        FormData, LINES_PER_PAGE, Locale, NewsContext, NewsItem, PageContext, PageResult, Rank,
        Routes, Tab, TextArea, bdi, companies_navigation, company_path, customer_path, parts::*,
        redirect, warning_span,
    },
};

pub const HERE: &str = "/messages";
/// Letters of any script fit the engine's limit in bytes.
const LETTERS_MAX: u16 = 600;

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, all)
        .get_post("/messages/{id}", one, send)
        .post("/messages/{id}/done", settle)
        .post("/messages/{id}/mute", mute)
        .post("/messages/{id}/unmute", unmute)
}

pub fn path(id: &str) -> String {
    Url::new(HERE).segment(id).as_str().to_owned()
}

/// The way to the thread from a company's screen.
pub fn button(peer: &PeerJson) -> Markup {
    secondary_action_row_to(path(&peer.id), "threads-place")
}

/// Returns an item for each thread that awaits the person, or one for all that await a company.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let Items { items, next } = reader
        .call(ListThreads::new().awaiting(true).limit(LINES_PER_PAGE))
        .await?;
    if locale().for_company {
        let count = items.len();
        let newest = items.first().map(|thread| thread.at);
        let title = if next.is_some() {
            msg!("threads-await-more", count)
        } else {
            msg!("threads-await", count)
        };
        let item = |at| {
            NewsItem::new(
                Rank::Waits,
                title,
                HERE,
                join_short_list(items.iter().map(name)),
            )
            .cause(at)
            .without_done_button()
        };
        return Ok(Vec::from_iter(newest.map(item)));
    }

    let item = |thread: &ThreadJson| {
        let title = msg!("threads-wrote", peer = &thread.peer);
        let here = path(&thread.id);
        let item = NewsItem::new(
            Rank::Waits,
            title,
            &here,
            time_element(&locale(), thread.at),
        )
        .cause(thread.at)
        .without_done_button();
        item.action(&here, "threads-read")
            .further_actions(reader.post_button(format!("{here}/done"), "threads-settle"))
    };
    Ok(items.iter().map(item).collect())
}

fn name(thread: &ThreadJson) -> Markup {
    if thread.self_named {
        quoted(&thread.peer)
    } else {
        bdi(&thread.peer)
    }
}

/// The link to the next page of the screen at `path`.
fn older(path: &str, next: Option<&str>) -> Markup {
    html! { @if let Some(next) = next { (link_line(Url::new(path).with_param("after", next), "threads-older")) } }
}

async fn all(context: PageContext) -> PageResult {
    let Items { items, next } = context
        .call(
            ListThreads::new()
                .limit(LINES_PER_PAGE)
                .after(context.query.non_empty("after")),
        )
        .await?;
    context.screen(Tab::Companies, "threads-place").show(html! {
        (companies_navigation(HERE))
        (heading("threads-place", "threads-lead"))
        @if items.is_empty() {
            @if context.have_all_shards_answered() { (paragraph("threads-none")) }
        } @else {
            (ledger(&items, |thread| html! {
                (titled_row(link_to(path(&thread.id), name(thread)), time_element(&locale(), thread.at)))
                @if let Some(standing) = thread.state_message_id() { (bold_line(standing)) }
            }))
        }
        (older(HERE, next.as_deref()))
    })
}

async fn one(context: PageContext, id: String) -> PageResult {
    thread(&context, &id, "").await
}

async fn thread(context: &PageContext, id: &str, typed: &str) -> PageResult {
    let peer = context.load_peer(id).await?;
    Locale::set_of_person(!peer.kind.is(NodeKind::Company));
    let page = context
        .call(
            ShowThread::new(&peer.id)
                .limit(LINES_PER_PAGE)
                .after(context.query.non_empty("after")),
        )
        .await?;
    let here = path(&peer.id);
    let name = &peer.peer;
    let above = if context.is_company() {
        customer_path(&peer.id)
    } else {
        company_path(name)
    };
    let (newest, earlier) = page.items.split_first().unzip();

    let action = |action: &str, text: Markup| {
        context.post_button(
            "",
            "second",
            format!("{here}/{action}"),
            html! { span { (text) } },
        )
    };

    context.screen(Tab::Companies, "threads-place").bad_request_if(!typed.is_empty()).show(html! {
        (back_link(above, bdi(name)))
        div.top {
            h1 { (say_about("threads-title", name)) }
            @if peer.self_named || !context.is_company() { (muted_paragraph(identity(&peer))) }
            @if page.muted { (untitled_note(say_about("threads-muted", name))) }
        }
        // On a phone the form would push the message that she came to read off the screen.
        div aria-live="polite" { @if let Some(newest) = newest { ul.happened { (line(name, newest)) } } }
        @if page.items.iter().any(|message| message.state == MessageState::NotDelivered) {
            (muted_paragraph(say_about("threads-not-delivered-how", name)))
        }
        @if peer.state == PeerState::Paired {
            (context.part_form(&here, html! {
                (TextArea::new("text", label_with_hint("threads-text", "how"), typed).rows(3).max_length(LETTERS_MAX))
                (submit("threads-send"))
            }))
        } @else {
            (paragraph(say_about("threads-cannot-write", name)))
        }
        div.actions {
            @if page.awaits_answer { (action("done", say("threads-settle"))) }
            @if page.muted {
                (action("unmute", say_about("threads-unmute", name)))
            } @else {
                (action("mute", say_about("threads-mute", name)))
            }
        }
        section.part #messages {
            @if page.items.is_empty() {
                (paragraph("threads-none"))
            } @else {
                @if let Some(earlier) = earlier.filter(|earlier| !earlier.is_empty()) {
                    ul.happened { @for message in earlier { (line(name, message)) } }
                }
                (footnote("threads-beware"))
            }
            (older(&here, page.next.as_deref()))
        }
    })
}

fn line(peer: &str, message: &MessageJson) -> Markup {
    let is_theirs = message.state == MessageState::Received;
    let lines = message.text.lines().filter(|line| !line.trim().is_empty());
    let text =
        html! { @for (place, line) in lines.enumerate() { @if place > 0 { br; } (bdi(line)) } };
    html! {
        li {
            (time_element(&locale(), message.at))
            div {
                @if is_theirs {
                    (bold_line(bdi(peer)))
                    p { q { (text) } }
                } @else {
                    p {
                        (bold("threads-you")) " · "
                        span.late[message.state == MessageState::NotDelivered] { (say(message.state_message_id())) }
                    }
                    p.yours { (text) }
                }
            }
        }
    }
}

async fn send(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let text = sent.value("text").replace('\r', "");
    match context.try_call(SendMessage::new(&id, &text)).await {
        Ok(message) if message.state == MessageState::NotDelivered => {
            Ok(context.redirect_with_message(path(&id), failure_text(message.state_message_id())))
        }
        Ok(message) => Ok(context.redirect_with_message(path(&id), message.state_message_id())),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            thread(&context, &id, &text).await
        }
    }
}

async fn settle(context: PageContext, id: String) -> PageResult {
    context.call(SettleThread::new(&id)).await?;
    Ok(context.redirect_with_success(
        if context.is_company() { HERE } else { "/" },
        "threads-settled",
    ))
}

async fn mute(context: PageContext, id: String) -> PageResult {
    context.call(MutePeer::new(&id)).await?;
    Ok(redirect(path(&id)))
}

async fn unmute(context: PageContext, id: String) -> PageResult {
    context.call(UnmutePeer::new(&id)).await?;
    Ok(context.redirect_with_success(
        path(&id),
        say_about("threads-unmuted", &context.load_peer(&id).await?.peer),
    ))
}
