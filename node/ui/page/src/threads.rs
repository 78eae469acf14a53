//! The screens of messages: all threads, and one thread with the form that writes in it.
//!
//! Only a thread's own screen shows a text. It is never part of Today or of a notification.

mod links;

use allod_api::{
    Items, ListThreads, MessageJson, MessagesJson, MutePeer, OptionalWord, PeerJson, SendMessage,
    SettleThread, ShowThread, ThreadJson, UnmutePeer, Url,
};
use allod_client::ClientError;
use allod_messages::customers::time_element;
use allod_protocol::{
    exchanges::threads::MessageState,
    step::command::{NodeKind, PeerState},
};
use maud::{Html, html};

use self::links::KnownSites;
use crate::{
    domain::identity,
    framework::{
        FormData, LINES_PER_PAGE, Locale, NewsContext, NewsItem, PageContext, PageResult, Rank,
        Routes, Tab, TextArea, bdi, company_path,
        customer_names::{CustomerNames, petname_text},
        customer_path,
        parts::*,
        redirect, warning_span,
    },
};

pub const HERE: &str = "/messages";
/// This many letters of any script fit the engine's limit in bytes.
const LETTERS_MAX: u16 = 600;
/// How many of the newest messages stand above the form, so that both are in view on a phone.
const NEWEST_SHOWN: usize = 2;

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, threads_screen)
        .get_post("/messages/{id}", thread_screen, send)
        .post("/messages/{id}/done", settle)
        .post("/messages/{id}/mute", mute)
        .post("/messages/{id}/unmute", unmute)
}

/// The path of the thread with the peer that has this id.
pub fn path(id: &str) -> String {
    Url::new(HERE).segment(id).as_str().to_owned()
}

/// Renders the link from a company's screen to its thread.
pub fn button(peer: &PeerJson) -> Html {
    secondary_button_to(path(&peer.id), "threads-place")
}

/// Returns an item for each thread that awaits the person, or one for all that await a company.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let request = ListThreads::new().awaiting(true).limit(LINES_PER_PAGE);
    let Items {
        items: threads,
        next,
    } = reader.call(request).await?;
    if !locale().for_company {
        return Ok(threads
            .iter()
            .map(|thread| thread_item(reader, thread))
            .collect());
    }

    let mut items = Vec::from_iter(unnoticed_item(reader).await?);
    let Some(newest) = threads.first() else {
        return Ok(items);
    };
    let title_id = if next.is_some() {
        "threads-await-more"
    } else {
        "threads-await"
    };
    let names = join_short_list(threads.iter().map(render_peer_name));
    let item = NewsItem::new(
        Rank::Waits,
        msg!(title_id, count = threads.len()),
        HERE,
        names,
    )
    .icon(Icon::Message)
    .action(HERE, "threads-read")
    .cause(newest.at)
    .without_done_button();
    items.insert(0, item);
    Ok(items)
}

/// Returns a company's item for the customers who have not collected a message for a day.
async fn unnoticed_item(reader: &NewsContext) -> Result<Option<NewsItem>, ClientError> {
    let request = ListThreads::new().unnoticed(true).limit(LINES_PER_PAGE);
    let threads = reader.list_first_page(request).await?;
    let link = match &threads[..] {
        [] => return Ok(None),
        [only] => path(&only.id),
        _ => format!("{HERE}?unnoticed=yes"),
    };

    // A dismissed item comes back for a newer message, and not when somebody collects an older one.
    let newest = threads.iter().filter_map(|thread| thread.uncollected_since);
    let names = join_short_list(threads.iter().map(render_peer_name));
    let line = msg!("threads-unnoticed-how", names);
    let item = NewsItem::new(Rank::Waits, "threads-unnoticed", link, line)
        .icon(Icon::Message)
        .cause(newest.max().unwrap_or_default());
    Ok(Some(item))
}

/// Renders the line beside a company's Send button. A closed app hears nothing.
pub fn unnoticed_hint(context: &PageContext) -> Html {
    html! { @if context.is_company() { (footnote("threads-seen-later")) } }
}

fn thread_item(reader: &NewsContext, thread: &ThreadJson) -> NewsItem {
    let thread_path = path(&thread.id);
    let line = html! { (say("threads-wrote")) " · " (time_element(&locale(), thread.at)) };

    NewsItem::new(Rank::Waits, render_peer_name(thread), &thread_path, line)
        .sent_by(&thread.peer)
        .icon(Icon::Message)
        .action(&thread_path, "threads-read")
        .menu_item(reader.menu_button(format!("{thread_path}/done"), "threads-settle"))
        .cause(thread.at)
        .without_done_button()
}

/// Renders the peer's name, in quotation marks if the peer chose it.
fn render_peer_name(thread: &ThreadJson) -> Html {
    if thread.self_named {
        quoted(&thread.peer)
    } else {
        bdi(&petname_text(thread))
    }
}

/// Renders the link to the next page of the screen at `path`, if there is one.
fn render_older_link(path: &str, next: Option<&str>) -> Html {
    html! { @if let Some(next) = next { (link_to(Url::new(path).with_param("after", next), "threads-older")) } }
}

async fn threads_screen(context: PageContext) -> PageResult {
    let request = ListThreads::new()
        .unnoticed(context.query.has("unnoticed"))
        .limit(LINES_PER_PAGE)
        .after(context.query.non_empty("after"));
    let Items {
        items: threads,
        next,
    } = context.call(request).await?;

    let names = CustomerNames::load(&context, threads.iter().collect()).await?;

    let mut list = Card::untitled()
        .part(rows(
            threads.iter().map(|thread| thread_row(thread, &names)),
        ))
        .footer(render_older_link(HERE, next.as_deref()));
    if threads.is_empty() {
        let companies = secondary_button_to("/companies", "page-place-companies");
        list = list.part(empty_state(Icon::Message, "threads-lead", companies));
    }

    context.screen(Tab::Messages, "threads-place").show(html! {
        (headline("threads-place"))
        (context.companies_tabs(HERE).await?)
        (list)
    })
}

fn thread_row(thread: &ThreadJson, names: &CustomerNames) -> Row {
    let thread_path = path(&thread.id);
    let name = if thread.self_named {
        quoted(&thread.peer)
    } else {
        names.render(thread)
    };
    let mut row = Row::new(link_to(&thread_path, name))
        .badge(names.badge(thread))
        .line(time_element(&locale(), thread.at))
        .action(row_link(
            thread_path,
            "threads-read",
            render_peer_name(thread),
        ));

    if let Some(state) = thread.state_message_id() {
        let tone = if thread.awaits_answer {
            Tone::Ask
        } else {
            Tone::Plain
        };
        row = row.tag(tone, state);
    }
    row
}

async fn thread_screen(context: PageContext, id: String) -> PageResult {
    show_thread(&context, &id, "").await
}

/// Shows a thread. `refused_text` is a message that could not be sent, and stays in the form.
async fn show_thread(context: &PageContext, id: &str, refused_text: &str) -> PageResult {
    let peer = context.load_peer(id).await?;
    Locale::set_of_person(!peer.kind.is(NodeKind::Company));
    let request = ShowThread::new(&peer.id)
        .limit(LINES_PER_PAGE)
        .after(context.query.non_empty("after"));
    let thread = context.call(request).await?;

    let names = CustomerNames::load(context, vec![&peer]).await?;
    let sites = if context.is_company() {
        KnownSites::default()
    } else {
        KnownSites::of(&peer, &context.load_given_grants(Some(&peer.id)).await?)
    };

    let name = &petname_text(&peer);
    let (newest, earlier) = thread.items.split_at(thread.items.len().min(NEWEST_SHOWN));
    let render_messages = |messages: &[MessageJson]| {
        let oldest_first = messages.iter().rev();
        rows(oldest_first.map(|message| message_row(&peer, message, &sites)))
    };
    let earlier = html! {
        @if !earlier.is_empty() {
            (fold_open_if("threads-earlier", context.query.has("after"), html! {
                (render_older_link(&path(&peer.id), thread.next.as_deref()))
                (render_messages(earlier))
            }))
        }
    };
    let has_received = thread
        .items
        .iter()
        .any(|message| message.state == MessageState::Received);

    context
        .screen(Tab::Messages, "threads-place")
        .bad_request_if(!refused_text.is_empty())
        .show(html! {
            (back_link(HERE, "threads-place"))
            (thread_header(context, &peer, &thread, &names))
            @if thread.muted {
                @let id = if context.is_phone() { "threads-muted-phone" } else { "threads-muted" };
                (Notice::new(Icon::Message, say_about(id, name)))
            }
            div.card #messages {
                (earlier)
                div aria-live="polite" hidden[newest.is_empty()] { (render_messages(newest)) }
                (render_send_form(context, &peer, refused_text))
            }
            @if has_received { (footnote("threads-beware")) }
        })
}

fn thread_header(
    context: &PageContext,
    peer: &PeerJson,
    thread: &MessagesJson,
    names: &CustomerNames,
) -> PageHeader {
    let name = &petname_text(peer);
    let peer_path = if context.is_company() {
        customer_path(&peer.id)
    } else {
        company_path(name)
    };
    let action_path = |action: &str| format!("{}/{action}", path(&peer.id));

    let title = link_to(peer_path, names.render(peer));
    let mut header = PageHeader::new(html! { span.name { (title) } }).badge(names.badge(peer));
    if peer.self_named || !context.is_company() {
        header = header.line(identity(peer));
    }
    if thread.awaits_answer {
        header = header
            .action(context.post_form(action_path("done"), secondary_button("threads-settle")));
    }

    let mute_button = if thread.muted {
        context.menu_button(action_path("unmute"), "threads-unmute")
    } else {
        context.menu_button(action_path("mute"), "threads-mute")
    };
    header.menu(Menu::new(bdi(name)).item(mute_button))
}

fn render_send_form(context: &PageContext, peer: &PeerJson, text: &str) -> Html {
    if peer.state != PeerState::Paired {
        return html! { div.part { (footnote(say_about("threads-cannot-write", &petname_text(peer)))) } };
    }

    context.part_form(path(&peer.id), html! {
        (TextArea::new("text", "threads-text", text).rows(3).max_length(LETTERS_MAX))
        p.hint { (say("threads-text-how")) @if context.is_phone() { " " (say("threads-keep-open")) } }
        (unnoticed_hint(context))
        (submit("label-send"))
    })
}

fn message_row(peer: &PeerJson, message: &MessageJson, sites: &KnownSites) -> Row {
    let name = &petname_text(peer);
    let lines = message.text.lines().filter(|line| !line.trim().is_empty());
    let text = html! { @for (place, line) in lines.enumerate() { @if place > 0 { br; } (sites.render(line)) } };
    let time = time_element(&locale(), message.at);

    if message.state == MessageState::Received {
        return Row::new(bdi(name))
            .below(html! { p { q { (text) } } })
            .line(time);
    }

    let row = Row::new("threads-you").below(paragraph(text)).line(time);
    if message.state == MessageState::NotDelivered {
        row.line(say_about("threads-not-delivered-how", name))
            .tag(Tone::Bad, message.state_message_id())
    } else if message.state == MessageState::Waiting && peer.may_be_restored() {
        row.line("restore-message-held")
            .tag(Tone::Ask, message.state_message_id())
    } else if locale().for_company && is_uncollected(message) {
        row.line("threads-not-noticed")
            .tag(Tone::Plain, message.state_message_id())
    } else {
        row.tag(Tone::Plain, message.state_message_id())
    }
}

fn is_uncollected(message: &MessageJson) -> bool {
    message.state == MessageState::Waiting || message.state == MessageState::Relayed
}

async fn send(mut context: PageContext, id: String, form: FormData) -> PageResult {
    let text = form.value("text").replace('\r', "");
    match context.try_call(SendMessage::new(&id, &text)).await {
        Ok(message) if message.state == MessageState::NotDelivered => {
            Ok(context.redirect_with_message(path(&id), failure_text(message.state_message_id())))
        }
        Ok(message) => Ok(context.redirect_with_message(path(&id), message.state_message_id())),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_thread(&context, &id, &text).await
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
    Ok(redirect(path(&id)))
}
