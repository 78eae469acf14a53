//! The commands `customer-list` and `customer-list link`.

use allod_api::{LinkByNumber, LinkedJson, ListedRowJson, ShowCustomerList};
use allod_messages::record_text::{name_in, text_in};
use allod_protocol::operations::customer_list::NUMBER;
use clap::{Args, Subcommand};

use crate::terminal::{Done, Pages, PagingArgs, Row, Screen, Session, forms, notes::Notes};

commands! {
    CustomerList(CustomerListArgs) => customer_list,
        Notes::items::<ListedRowJson>().example("allod customer-list link");
}

#[derive(Args, Debug)]
pub struct CustomerListArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long)]
    linked: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand, Debug)]
enum Action {
    Link,
}

pub async fn customer_list(session: &Session, args: CustomerListArgs) -> Done {
    if args.action.is_some() {
        let Some(LinkedJson { linked }) = session.answer(LinkByNumber::new()).await? else { return Ok(()) };
        return session.screen.say(msg!("customer-list-linked-now", count = linked));
    }
    let empty = if args.linked { "customer-list-none-linked" } else { "customer-list-none-unlinked" };
    Pages::new(session, ShowCustomerList::new().linked(args.linked), &args.page).show(row, empty).await
}

fn row(screen: &Screen, row: &ListedRowJson) -> Row {
    let peer = forms::short(&row.link.person);
    vec![
        ("customer-list-column-record", forms::text(&row.record)),
        ("customer-list-column-name", forms::text(&name_in(&row.fields))),
        ("customer-list-number", forms::text(&text_in(&row.fields, NUMBER))),
        ("column-state", screen.text(msg!(format!("customer-list-is-{}", row.link.state), peer))),
    ]
}
