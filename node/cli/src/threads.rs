//! The commands `message` and `messages`, which send and show the messages exchanged with a peer.

use allod_api::{
    ListThreads, MessageJson, MutePeer, SendMessage, SettleThread, ShowThread, ThreadJson,
    UnmutePeer,
};
use allod_messages::for_shell;
use allod_protocol::exchanges::threads::MessageState;
use clap::{Args, Subcommand};

use crate::terminal::{
    Done, PagingArgs, Row, Session,
    forms::safe_text,
    notes::Notes,
    screen::{local_time, note_more, print, say, translate},
};

commands! {
    Message(MessageArgs) => message,
        Notes::json::<MessageJson>().example("allod message Ana 'Your order is ready.'");
    Messages(MessagesArgs) => messages,
        Notes::items::<ThreadJson>().or::<allod_api::Items<MessageJson>>("PEER");
}

#[derive(Args)]
pub struct MessageArgs {
    #[arg(value_name = "PEER")]
    peer: String,
    #[arg(value_name = "TEXT")]
    text: String,
}

async fn message(session: &Session, MessageArgs { peer, text }: MessageArgs) -> Done {
    let sent = session.answer(SendMessage::new(&peer, text)).await?;
    let id = match sent.state.known() {
        Some(MessageState::Delivered) => "threads-sent-delivered",
        Some(MessageState::Waiting) => "threads-sent-waiting",
        Some(MessageState::Kept) => "threads-sent-kept",
        Some(MessageState::NotDelivered) => "threads-sent-not-delivered",
        _ => "threads-sent-unconfirmed",
    };
    say(msg!(id, peer = &peer))
}

#[derive(Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct MessagesArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(value_name = "PEER")]
    peer: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum Action {
    Mute(Whose),
    Unmute(Whose),
    Done(Whose),
}

#[derive(Args)]
pub struct Whose {
    #[arg(value_name = "PEER")]
    peer: String,
}

async fn messages(session: &Session, args: MessagesArgs) -> Done {
    match (args.action, args.peer) {
        (Some(Action::Mute(Whose { peer })), _) => {
            session
                .order(MutePeer::new(&peer), msg!("threads-muted", peer = &peer))
                .await
        }
        (Some(Action::Unmute(Whose { peer })), _) => {
            let request = UnmutePeer::new(&peer);
            session
                .order(request, msg!("threads-unmuted", peer = &peer))
                .await
        }
        (Some(Action::Done(Whose { peer })), _) => {
            session
                .order(SettleThread::new(&peer), "threads-settled")
                .await
        }
        (None, Some(peer)) => thread(session, &peer, &args.page).await,
        (None, None) => {
            session
                .pages(ListThreads::new(), &args.page)
                .show("threads-none", thread_row)
                .await
        }
    }
}

fn thread_row(thread: &ThreadJson) -> Row {
    row! {
        "column-peer" => thread.peer,
        "column-at" => thread.at,
        "column-state" => thread.standing().map(translate),
    }
}

/// Prints the newest message last, where a terminal shows it.
async fn thread(session: &Session, peer: &str, page: &PagingArgs) -> Done {
    let mut pages = session.pages(ShowThread::new(peer), page);
    let messages = pages.answer().await?;
    if messages.is_empty() {
        say("threads-none")?;
    }

    for message in messages.iter().rev() {
        // A text stays on its one line, so that it can't pass for a further message.
        let at = local_time(&message.at);
        let standing = translate(message.standing());
        print(&format!("{at}  {standing}\n  {}", safe_text(&message.text)))?;
    }
    if pages.about()["muted"] == true {
        say(msg!("threads-to-unmute", peer, name = for_shell(peer)))?;
    }

    note_more(pages.rest());
    Ok(())
}
