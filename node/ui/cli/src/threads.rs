//! The `message` command, which sends and shows the messages exchanged with a peer.

use allod_api::{
    ListThreads, MutePeer, SendMessage, SettleThread, ShowThread, ThreadJson, UnmutePeer,
};
use allod_messages::for_shell;
use allod_protocol::exchanges::threads::MessageState;
use clap::{Args, Subcommand};

use crate::terminal::{
    CliResult, PagingArgs, Row, Session,
    formatting::safe_text,
    screen::{format_local_time, print, print_message, print_next_page_hint, translate},
};

#[derive(Args)]
pub struct MessageArgs {
    #[arg(value_name = "PEER")]
    peer: String,
    #[arg(value_name = "TEXT")]
    text: String,
}

pub async fn message(session: &Session, MessageArgs { peer, text }: MessageArgs) -> CliResult {
    let sent = session
        .call_or_print_json(SendMessage::new(&peer, text))
        .await?;
    let id = match sent.state.known() {
        Some(MessageState::Delivered) => "threads-sent-delivered",
        Some(MessageState::Waiting) => "threads-sent-waiting",
        Some(MessageState::Relayed) => "threads-sent-relayed",
        Some(MessageState::NotDelivered) => "threads-sent-not-delivered",
        _ => "threads-sent-unconfirmed",
    };
    print_message(msg!(id, peer = &peer))
}

#[derive(Args)]
pub struct ListArgs {
    #[arg(value_name = "PEER")]
    peer: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum Action {
    List(ListArgs),
    Mute(PeerArg),
    Unmute(PeerArg),
    Done(PeerArg),
}

#[derive(Args)]
pub struct PeerArg {
    #[arg(value_name = "PEER")]
    peer: String,
}

pub async fn messages(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Mute(PeerArg { peer }) => {
            session
                .call_and_report(MutePeer::new(&peer), msg!("threads-muted", peer = &peer))
                .await
        }
        Action::Unmute(PeerArg { peer }) => {
            let request = UnmutePeer::new(&peer);
            session
                .call_and_report(request, msg!("threads-unmuted", peer = &peer))
                .await
        }
        Action::Done(PeerArg { peer }) => {
            session
                .call_and_report(SettleThread::new(&peer), "threads-settled")
                .await
        }
        Action::List(ListArgs {
            peer: Some(peer),
            page,
        }) => show_thread(session, &peer, &page).await,
        Action::List(ListArgs { peer: None, page }) => {
            session
                .paged_listing(ListThreads::new(), &page)
                .print("threads-none", thread_row)
                .await
        }
    }
}

pub fn thread_row(thread: &ThreadJson) -> Row {
    row! {
        "column-peer" => thread.peer,
        "column-at" => thread.at,
        "column-state" => thread.state_message_id().map(translate),
    }
}

/// Prints the newest message last, where a terminal shows it.
async fn show_thread(session: &Session, peer: &str, page: &PagingArgs) -> CliResult {
    let mut pages = session.paged_listing(ShowThread::new(peer), page);
    let messages = pages.fetch_or_print_json().await?;
    if messages.is_empty() {
        print_message("threads-none")?;
    }

    for message in messages.iter().rev() {
        // A text stays on its one line, so that it can't pass for a further message.
        let at = format_local_time(&message.at);
        let standing = translate(message.state_message_id());
        print(&format!("{at}  {standing}\n  {}", safe_text(&message.text)))?;
    }
    if pages.metadata()["muted"] == true {
        print_message(msg!("threads-to-unmute", peer, name = for_shell(peer)))?;
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}
