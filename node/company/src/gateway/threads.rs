//! The gateway's calls that read and write the messages of one customer.

use allod_api::{
    GatewayListMessages, GatewaySendMessage, MessageJson, MessagesJson, SendMessage, ShowThread,
};
use allod_app::{
    server::{Api, Reply},
    threads,
};

use super::caller::person;

pub async fn list_messages(api: Api, request: GatewayListMessages) -> Reply<MessagesJson> {
    let name = person(&api, request.person).await?.long();
    threads::show_thread(
        api,
        ShowThread {
            name,
            limit: request.limit,
            after: request.after,
        },
    )
    .await
}

pub async fn send_message(api: Api, request: GatewaySendMessage) -> Reply<MessageJson> {
    let name = person(&api, request.person).await?.long();
    threads::send_message(
        api,
        SendMessage {
            name,
            text: request.text,
        },
    )
    .await
}
