//! The commands `customer-list` and `customer-list link`.

use allod_protocol::operations::customer_list::NUMBER;
use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{LinkedJson, ListedRowJson};
use crate::{
    cli::{Done, Page, Pages, Row, Screen, Session, forms},
    client::Url,
    messages::Facts,
    page::records::{name_in, text_in},
};

#[derive(Args, Debug)]
pub struct CustomerListArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long)]
    linked: bool,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Link,
}

pub async fn customer_list(session: &Session, args: CustomerListArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/customer-list"));
    if args.action.is_some() {
        let answer = session.post(&url.word("link"), json!({})).await?;
        let Some(LinkedJson { linked }) = screen.json_or(&answer)? else { return Ok(()) };
        return screen.say("customer-list-linked-now", &Facts::none().number("count", linked));
    }
    let empty = if args.linked { "customer-list-none-linked" } else { "customer-list-none-unlinked" };
    Pages::new(session, url.with_some("linked", args.linked.then_some("true")), &args.page).show(row, empty).await
}

fn row(screen: &Screen, row: &ListedRowJson) -> Row {
    let facts = Facts::none().text("peer", forms::short(&row.link.person));
    vec![
        ("customer-list-column-record", forms::text(&row.record)),
        ("customer-list-column-name", forms::text(&name_in(&row.fields))),
        ("customer-list-number", forms::text(&text_in(&row.fields, NUMBER))),
        ("column-state", screen.text(&format!("customer-list-is-{}", row.link.state), &facts)),
    ]
}
