//! The gateway's calls that read and write the messages of one customer.

use allod_api::{GatewayListMessages, GatewaySendMessage, MessageJson, MessagesJson};
use allod_handlers::{
    server::{Api, Reply, parse_page},
    threads,
};

use super::caller::find_customer;

/// Lists a page of the messages with one customer.
pub async fn list_messages(api: Api, request: GatewayListMessages) -> Reply<MessagesJson> {
    let customer = find_customer(&api, request.person).await?;
    let page = parse_page(request.limit, request.after)?;
    threads::read_messages(&api, customer.into(), page).await
}

/// Sends a message to one customer.
pub async fn send_message(api: Api, request: GatewaySendMessage) -> Reply<MessageJson> {
    let customer = find_customer(&api, request.person).await?;
    threads::write_message(&api, customer.into(), request.text).await
}
