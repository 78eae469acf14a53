//! Routes that send, list and mute messages: `/v1/messages`, and those of one peer under
//! `/v1/peers`.

use allod_api::{
    Items, ListThreads, MessageJson, MessagesJson, MutePeer, SendMessage, SettleThread, ShowThread,
    ThreadJson, UnmutePeer,
};
use allod_protocol::{
    exchanges::threads::{
        ListThreads as ListThreadsTask, MarkNoAnswerNeeded, Mute, ShowThread as ShowThreadTask,
        WriteMessage,
    },
    model::lookup::PeerLookup,
    step::command::Page,
};

use crate::server::{Api, Reply, Routes, bad_parameter, internal_failure, parse_page};

pub fn routes() -> Routes {
    routes!(
        "messages",
        [
            list_threads,
            show_thread,
            send_message,
            settle_thread = |SettleThread { name }| Ok(MarkNoAnswerNeeded(name)),
            mute_peer = |MutePeer { name }| Ok(Mute {
                peer: name,
                is_muted: true
            }),
            unmute_peer = |UnmutePeer { name }| Ok(Mute {
                peer: name,
                is_muted: false
            })
        ]
    )
}

/// Handles `GET /v1/messages`.
async fn list_threads(api: Api, request: ListThreads) -> Reply<Items<ThreadJson>> {
    let page = parse_page(request.limit, request.after)?;
    api.answer(ListThreadsTask {
        only_awaiting: request.awaiting,
        only_unnoticed: request.unnoticed,
        page,
    })
    .await
}

/// Handles `GET /v1/peers/{name}/messages`.
async fn show_thread(api: Api, request: ShowThread) -> Reply<MessagesJson> {
    let page = parse_page(request.limit, request.after)?;
    read_messages(&api, request.name.into(), page).await
}

/// Reads a page of the messages with one peer. Its pages go back in time, so the cursor `after` is
/// the number of the message before which a page ends.
pub async fn read_messages(api: &Api, peer: PeerLookup, page: Page) -> Reply<MessagesJson> {
    let Page { limit, after } = page;
    let before = after.map(|after| after.parse::<u64>()).transpose();
    let before = before.map_err(|_| bad_parameter("after", "is not the `next` of a page"))?;

    let show = ShowThreadTask {
        peer,
        before,
        limit,
    };
    Ok(api.output(show).await?.into())
}

/// Handles `POST /v1/peers/{name}/messages`.
async fn send_message(api: Api, SendMessage { name, text }: SendMessage) -> Reply<MessageJson> {
    write_message(&api, name.into(), text).await
}

/// Sends a message, and reads it back to return it with its current status.
pub async fn write_message(api: &Api, peer: PeerLookup, text: String) -> Reply<MessageJson> {
    let number = api
        .output(WriteMessage {
            peer: peer.clone(),
            text,
        })
        .await?;

    // A peer that is online has accepted or rejected it by now.
    let mut page = api
        .output(ShowThreadTask {
            peer,
            before: Some(number + 1),
            limit: 1,
        })
        .await?;
    let message = page.messages.items.pop();
    Ok(message.ok_or_else(|| internal_failure("messages"))?.into())
}
