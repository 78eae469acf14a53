//! The gateway's calls that read and write the messages of one customer.

use allod_api::{
    GatewayListMessages, GatewaySendMessage, MessageJson, MessagesJson, SendMessage, ShowThread,
};
use allod_app::{
    server::{Api, Reply},
    threads,
};

use super::caller::find_customer;

/// Lists a page of the messages with one customer.
pub async fn list_messages(api: Api, request: GatewayListMessages) -> Reply<MessagesJson> {
    let name = find_customer(&api, request.person).await?.to_full_string();
    let thread = ShowThread {
        name,
        limit: request.limit,
        after: request.after,
    };
    threads::show_thread(api, thread).await
}

/// Sends a message to one customer.
pub async fn send_message(api: Api, request: GatewaySendMessage) -> Reply<MessageJson> {
    let name = find_customer(&api, request.person).await?.to_full_string();
    let text = request.text;
    threads::send_message(api, SendMessage { name, text }).await
}
