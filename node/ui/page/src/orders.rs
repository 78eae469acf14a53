//! The parts that show a person's orders at a web shop. Each order is a loan of its own.

use allod_api::{GrantJson, HeldValueJson, ListHeldValues, PeerJson, Url};
use allod_messages::fields::group_fields;
use allod_protocol::{
    model::sorting::CompactSort,
    step::command::{GrantState, Mode},
};
use allod_text::time_text;
use maud::{Html, ToHtml, html};

use crate::{
    framework::{LINES_PER_PAGE, PageContext, PageError, bdi, marked, parts::*},
    recipients,
};

/// Loads the card with her orders at a company, newest first. `given` are all her loans to it.
pub async fn load_card(
    context: &PageContext,
    company: &PeerJson,
    given: &[GrantJson],
) -> Result<Html, PageError> {
    let mut orders = Vec::from_iter(given.iter().filter(|loan| loan.parcel.is_some()));
    orders.compact_sort_by_key(|order| std::cmp::Reverse(order.from));
    let (open, ended): (Vec<_>, Vec<_>) = orders.into_iter().partition(|order| order.is_open());

    let mut open_rows = Vec::new();
    for order in open {
        let request = ListHeldValues::new(&company.id).grants([order.grant.as_str()]);
        let held = context.call(request).await?.items;
        open_rows.push(open_row(order, &held));
    }

    let mut card = Card::new("order-list").id("orders").part(rows(open_rows));
    if !ended.is_empty() {
        let latest = ended.into_iter().take(LINES_PER_PAGE);
        card = card.part(fold("order-ended-list", rows(latest.map(ended_row))));
    }
    Ok(card.to_html())
}

fn render_code(order: &GrantJson) -> Html {
    html! { @if let Some(parcel) = &order.parcel { span translate="no" { (parcel.code) } } }
}

fn open_row(order: &GrantJson, held: &[HeldValueJson]) -> Row {
    let values = held
        .iter()
        .map(|it| (it.selector.as_str(), it.field.as_ref()));
    let mut groups = group_fields(&locale(), values.collect());
    groups.retain(|group| !group.value.is_empty());

    let until = say_until(&order.until);
    let take_back = Url::new("/take-back")
        .with_param("from", &order.peer)
        .with_param("loan", &order.grant);
    let mut row = Row::new(render_code(order))
        .below(html! { @for group in &groups { p { (marked(bdi(&group.value))) } } })
        .line(html! { span.sentence { (msg!("order-lent", until)) } })
        .line(describe_use(order));
    if order.state == GrantState::Suspended {
        row = row.tag(Tone::Ask, "page-company-is-paused");
    }
    if order.mode == Mode::Follow {
        let form = Url::new("/address").with_param("record", order.address_record());
        row = row.line(link_to(form, "order-correct"));
    }
    row.action(row_link(take_back, "page-take-back", render_code(order)))
}

fn ended_row(order: &GrantJson) -> Row {
    let id = if order.given_back {
        "order-given-back"
    } else if order.state == GrantState::Revoked {
        "order-taken-back"
    } else {
        "order-ended"
    };
    let day = locale().day(&order.ended_at.or(order.until));
    Row::new(render_code(order))
        .line(msg!(id, day))
        .line(describe_use(order))
}

/// The shop's number of an order, once it has made the label.
fn number_of(loan: &GrantJson) -> Option<&str> {
    let parcel = loan.parcel.as_ref().filter(|parcel| parcel.labelled)?;
    parcel.order.as_deref()
}

/// Says for which order the shop has used a loan, and who got the address.
fn describe_use(order: &GrantJson) -> Html {
    let Some(number) = number_of(order) else {
        return html! {
            @if order.is_order_stranded(time_text::now()) {
                span.late { (say("order-stranded")) }
            } @else if order.is_open() {
                (say("order-no-label"))
            }
            @if order.is_invoiced() { " " (say("order-invoiced")) }
        };
    };

    let mut reached = Vec::from_iter(recipients::carriers(&order.recipients));
    reached.retain(|carrier| !carrier.passed.is_empty());
    let names = join_all_names(reached.iter().map(|carrier| &carrier.name));
    html! {
        @if reached.is_empty() { (msg!("order-read", number)) } @else { (msg!("order-given", names, number)) }
        @if order.is_invoiced() { " " (say("order-invoiced")) }
    }
}

/// Says what taking these loans back would do to their orders.
pub fn before_taking_back(peer: &str, ending: &[&GrantJson]) -> Vec<Row> {
    let mut orders = ending.to_vec();
    orders.retain(|loan| loan.parcel.is_some());

    let mut consequences = Vec::new();
    if orders.iter().any(|order| number_of(order).is_none()) {
        let row = Row::new(say_about("order-cannot-send", peer));
        let badge = icon_badge(Tone::Ask, Icon::Warning);
        consequences.push(row.badge(badge).line("order-not-cancelled"));
    } else if !orders.is_empty() {
        let row = Row::new("order-label-made").icon(Icon::Truck);
        consequences.push(row.line("order-not-cancelled"));
    }
    consequences.extend(leftovers(&orders, false));
    consequences
}

/// Says that the loans of the open orders among these go on.
pub fn going_on(peer: &str, loans: &[GrantJson]) -> Vec<Row> {
    let open = loans.iter().filter(|loan| loan.is_open());
    open.filter_map(GrantJson::order_name)
        .map(|order| Row::new(msg!("order-goes-on", peer, order)).icon(Icon::Truck))
        .collect()
}

/// Says what stays of the orders among these loans. `is_removed` says that the shop has confirmed
/// that it removed its copies.
pub fn leftovers(loans: &[&GrantJson], is_removed: bool) -> Vec<Row> {
    let mut leftovers = Vec::new();
    let names = Vec::from_iter(loans.iter().filter_map(|loan| loan.order_name()));
    if !names.is_empty() {
        leftovers.push(if is_removed {
            let removed = msg!(
                "order-removed",
                count = names.len(),
                orders = names.join(", ")
            );
            Row::new(removed)
                .icon(Icon::Shop)
                .line("order-site-still-keeps")
        } else {
            Row::new("order-site-still-keeps").icon(Icon::Shop)
        });
    }
    if loans.iter().any(|loan| loan.is_invoiced()) {
        leftovers.push(
            Row::new("order-invoiced")
                .icon(Icon::Bill)
                .line("order-invoice"),
        );
    }
    leftovers
}
