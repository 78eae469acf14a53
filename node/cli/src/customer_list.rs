//! The commands `customer-list` and `customer-list link`.

use allod_api::{LinkByNumber, LinkedJson, ListedRowJson, ShowCustomerList, Text};
use allod_messages::record_text::{name_in, text_in};
use allod_protocol::operations::customer_list::NUMBER;
use clap::{Args, Subcommand};

use crate::terminal::{Done, PagingArgs, Row, Session, notes::Notes, screen::say};

commands! {
    CustomerList(CustomerListArgs) => customer_list,
        Notes::items::<ListedRowJson>().example("allod customer-list link");
}

#[derive(Args)]
pub struct CustomerListArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long)]
    linked: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
enum Action {
    Link,
}

async fn customer_list(session: &Session, args: CustomerListArgs) -> Done {
    if args.action.is_some() {
        let LinkedJson { linked } = session.answer(LinkByNumber::new()).await?;
        return say(msg!("customer-list-linked-now", count = linked));
    }
    let empty = if args.linked { "customer-list-none-linked" } else { "customer-list-none-unlinked" };
    session.pages(ShowCustomerList::new().linked(args.linked), &args.page).show(empty, row).await
}

fn row(row: &ListedRowJson) -> Row {
    let peer = row.link.person.as_text();
    row! {
        "customer-list-column-record" => row.record,
        "customer-list-column-name" => name_in(&row.fields),
        "customer-list-number" => text_in(&row.fields, NUMBER),
        "column-state" => msg!(format!("customer-list-is-{}", row.link.state), peer),
    }
}
