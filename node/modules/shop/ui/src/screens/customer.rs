//! A company's screen of one customer: who this is, what they lend, and what was asked and given.
//!
//! Of the lent values it shows only their [`label`]. The others are shown after a form names a
//! purpose. The screens on which the company acts are in the folder beside it.

mod activity_cards;
mod age;
mod ask_screens;
mod breach_report;
mod domain;
mod invoice;
pub mod label;
mod labels;
mod loans;
mod recipients;
mod record;
mod terms;

use allod_api::{
    FieldJson, GrantDirection, GrantJson, ListGrants, OptionalWord, PeerJson, ShowDealings,
    ShowPeer, Url,
};
use allod_messages::{
    customers::{purpose_name, short_number},
    fields::{self, FieldGroup},
};
use allod_page::{
    computer::tabs::for_a_company,
    domain::identity,
    framework::{
        Choice, FormData, Locale, PageContext, PageError, PageResult, Routes, Section, Tab, bdi,
        company_path, concerns,
        customer_names::{CustomerNames, petname_text},
        customer_path,
        parts::*,
    },
    peers::{Place, doubt_notice},
    relays, threads,
};
use allod_protocol::step::command::{Mode, NodeKind, PeerState, Via};
use axum::response::Response;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use self::label::Label;

pub fn routes() -> Routes {
    Routes::new().get("/customers/{id}", show_customer).merge([
        age::routes,
        ask_screens::routes,
        breach_report::routes,
        domain::routes,
        invoice::routes,
        label::routes,
        labels::routes,
        loans::routes,
        recipients::routes,
        record::routes,
        terms::routes,
    ])
}

/// On a company's page, redirects from `/companies/NAME` to that customer. Another company keeps
/// its screen.
pub async fn instead_of_company(
    context: &PageContext,
    name: &str,
) -> Result<Option<Response>, PageError> {
    if !context.is_company() {
        return Ok(None);
    }
    let peer = context.call_or_none(ShowPeer::new(name)).await?;
    Ok(peer
        .filter(|peer| peer.kind.is(NodeKind::Person))
        .map(|peer| context.redirect_keeping_message(customer_path(&peer.id))))
}

/// The button that sent a form which reaches many customers.
#[derive(PartialEq)]
enum Step {
    Count,
    Change,
    Send,
}

impl Step {
    fn of(sent: &FormData) -> Self {
        match sent.value("step") {
            "send" => Self::Send,
            "change" => Self::Change,
            _ => Self::Count,
        }
    }

    /// Renders the decision between changing the form and sending it to `count` customers. `line`
    /// says what sending means.
    fn render_decision(line: &'static str, count: usize) -> Html {
        let change = value_button("step", "change", "label-edit");
        if count == 0 {
            return html! { div.actions { (change) } };
        }

        let send = html! { button name="step" value="send" { (say("label-send")) } };
        decision(line, change, send)
    }
}

/// Fetches a customer, and words the screen for them.
async fn load_customer(context: &PageContext, id: &str) -> Result<PeerJson, PageError> {
    for_a_company(context, "/")?;
    let peer = context.load_peer(id).await?;
    Locale::set_of_person(!peer.kind.is(NodeKind::Company));
    Ok(peer)
}

/// The path of a screen below a customer's.
fn subpath(peer: &PeerJson, screen: &str) -> String {
    format!("{}/{screen}", customer_path(&peer.id))
}

fn back_to_customer(peer: &PeerJson) -> Html {
    back_link(customer_path(&peer.id), bdi(&petname_text(peer)))
}

/// Renders who this is: their number and their account, and until the company has linked a number,
/// whether they chose their own name. Every screen with a decision about a customer shows it.
fn render_identity(peer: &PeerJson) -> Html {
    html! {
        @if let Some(number) = &peer.customer { (msg!("customers-number", number)) " " }
        @if let Some(account) = &peer.account { (msg!("page-serve-account", account)) " " }
        @if peer.self_named && peer.customer.is_none() { (identity(peer)) }
    }
}

fn render_purpose(purpose: &str) -> Html {
    bdi(&purpose_name(&locale(), purpose))
}

/// Renders lent values in large type, to be read or copied.
fn render_lent_values(details: &[FieldGroup], text_of: impl Fn(&str) -> String) -> Html {
    rows(details.iter().map(|detail| {
        let value = html! { span.value { (marked_value(&text_of(&detail.value))) } };
        Row::labelled(bdi(&detail.label), value)
    }))
}

/// Groups fields into details in their usual order, so that the lines of an address are one.
fn group_into_details(fields: &[FieldJson]) -> Vec<FieldGroup> {
    fields::groups_of_fields(&locale(), &fields::in_schema_order(fields))
}

async fn show_customer(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let dealings = context.call(ShowDealings::new(&peer.id)).await?;
    let age_check = age::load_newest(&context, &peer).await?;
    let mut grants = context.list_all(ListGrants::new().peer(&peer.id)).await?;
    // The newest come first.
    grants.reverse();

    let held: Vec<&GrantJson> = grants
        .iter()
        .filter(|grant| grant.direction == GrantDirection::Held && grant.mode != Mode::Give)
        .collect();
    let running = held
        .iter()
        .copied()
        .filter(|grant| grant.is_open())
        .collect_vec();
    let lent = running
        .iter()
        .flat_map(|loan| &loan.selectors)
        .collect_vec();

    let names = CustomerNames::load(&context, vec![&peer]).await?;
    let label = Label::load(&context, &peer).await?;

    let main = html! {
        (activity_cards::render_their_asks(&dealings.asks))
        (loans::render_running(&context, &peer, &running, &label))
        (activity_cards::render_requests(&dealings))
        (context.section(Section::Dealings(&dealings)).await?)
        (activity_cards::render_our_asks(&context, &peer, &dealings.asks))
        (loans::render_ended(&peer, &held, &dealings.waits_for))
        (activity_cards::render_records(&dealings, &grants))
        (activity_cards::render_given(&peer, &grants))
    };
    let aside = html! {
        (record::render_card(&dealings.contact, &lent))
        (render_connection(&context, &peer, age_check, dealings.sharing_number))
    };

    context
        .screen(Tab::Customers, petname_text(&peer))
        .show(html! {
            (back_link("/customers", "page-place-customers"))
            (render_header(&context, &peer, &names))
            (render_notice(&context, &peer))
            div data-refresh=(customer_path(&peer.id)) { (sides(main, aside)) }
        })
}

fn render_header(context: &PageContext, peer: &PeerJson, names: &CustomerNames) -> Html {
    let mut header = PageHeader::new(names.render(peer))
        .badge(names.badge(peer))
        .line(render_identity(peer))
        .action(secondary_button_to(
            threads::path(&peer.id),
            "threads-place",
        ));
    let mut menu = Menu::new(bdi(&petname_text(peer)));

    if peer.state == PeerState::Paired {
        header = header.action(secondary_button_to(
            subpath(peer, "invoice"),
            "page-serve-invoice",
        ));
        menu = menu.link(subpath(peer, "ask"), "page-serve-ask");
    }

    menu = if peer.customer.is_some() {
        menu.link(subpath(peer, "number"), "page-serve-relink")
            .item(context.menu_button(subpath(peer, "unlink"), "page-serve-unlink"))
    } else {
        menu.link(subpath(peer, "number"), "page-serve-link")
    };
    menu = menu.link(
        Url::new("/audit").with_param("customer", &peer.id),
        "audit-title",
    );
    if peer.state != PeerState::Closed {
        menu = menu.link(subpath(peer, "end"), "page-end-link");
    }

    header.menu(menu).to_html()
}

/// Renders all that is unusual about the relationship as one notice.
fn render_notice(context: &PageContext, peer: &PeerJson) -> Html {
    let notices = [
        doubt_notice(context, peer, Place::OwnPage),
        state_notice(context, peer),
    ];
    Notice::render_joined(notices.into_iter().flatten())
}

/// Returns a notice if the relationship's state is unusual. That a customer is offline is not.
fn state_notice(context: &PageContext, peer: &PeerJson) -> Option<Notice> {
    let state = concerns::describe_state(peer, concerns::describe_concerns(peer))?;

    let mut notice = Notice::new(Icon::Warning, state);
    if peer.state == PeerState::Restored && !peer.away {
        let path = format!("{}/resume", company_path(&peer.peer));
        notice = notice.action(context.post_form(path, secondary_button("page-serve-resume")));
    }
    Some(notice)
}

/// Renders what the company knows of the connection. `sharing_number` other customers have the same
/// number.
fn render_connection(
    context: &PageContext,
    peer: &PeerJson,
    age_check: Html,
    sharing_number: u64,
) -> Html {
    let last_heard = locale().when(&peer.last_seen.unwrap_or(peer.since));
    let known = html! {
        @if let Some(number) = peer.number { (fact("counter-number", short_number(&locale(), number))) }
        (fact("customers-column-since", locale().day(&peer.since)))
        (fact("page-serve-last-heard", last_heard))
        (fact("checked-title", age_check))
    };
    let remarks = html! {
        @if sharing_number > 0 { (footnote(msg!("page-serve-shared", count = sharing_number))) }
        @if peer.via.is(Via::Relay) { (relays::way(peer)) }
    };

    Card::new("customers-column-name")
        .id("who")
        .part(facts(known))
        .padded(remarks)
        .part(age::render_form(context, peer))
        .part(labels::render_rename(context, peer))
        .to_html()
}

/// The name of the box with which staff say that what looks like a slip is none.
const CONFIRMED: &str = "confirmed";

/// Renders that box. Its value is what was doubted, so that it confirms nothing else.
fn confirmation(doubted: &str) -> Html {
    Choice::checkbox(CONFIRMED, CONFIRMED, doubted).label("page-serve-is-right")
}
