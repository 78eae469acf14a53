//! The cards of a customer's screen with what each side has asked for and what the company gives.

use allod_api::{
    AskJson, AskWay, CHECK_KIND, DealingsJson, FieldJson, GrantDirection, GrantJson, INVOICE_KIND,
    PeerJson, RequestJson,
};
use allod_messages::{
    fields::{self, kind_label, split_path},
    figures::day_of,
    plain, rights,
};
use allod_page::{
    asks::needs,
    framework::{
        LINES_PER_PAGE, PageContext, bdi, list_peer_details, parts::*, record_path, revoke_path,
        selector_covers,
    },
    rights::summary::{StateLabel, deadline_text},
    terms,
};
use allod_protocol::step::command::{AskState, Mode};
use itertools::Itertools;
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

use super::{group_into_details, render_purpose, subpath};

/// How many values of one of the company's own records are shown in its row.
const RECORD_VALUES_SHOWN: usize = 5;

/// Renders the customer's requests about their data, and their terms.
pub fn render_requests(dealings: &DealingsJson) -> Html {
    let requests = dealings
        .requests
        .iter()
        .filter(|request| !request.is_ours())
        .map(request_row);
    let proposals = dealings.proposals.iter().map(|proposal| {
        Row::new(link_to(
            terms::path(&proposal.proposal),
            "page-serve-their-terms",
        ))
        .line(say_about(&proposal.state_message_id(), &proposal.who))
    });

    Card::new("page-serve-requests")
        .id("requests")
        .part(rows(requests.chain(proposals)))
        .to_html()
}

fn request_row(request: &RequestJson) -> Row {
    let right = say(request.right.message("right"));
    let state = html! {
        @if request.state.is_running() { (msg!("request-due", day = deadline_text(request))) " " }
        (StateLabel::of(request))
    };
    Row::new(link_to(rights::path(&request.request), right)).line(state)
}

/// Renders what the customer asks of the company and still waits for.
pub fn render_their_asks(asks: &[AskJson]) -> Html {
    let open: Vec<AskJson> = asks
        .iter()
        .filter(|ask| ask.direction != AskWay::Out && ask.state == AskState::Open)
        .cloned()
        .collect();
    html! { @if !open.is_empty() { (needs(&open)) } }
}

/// Renders the company's open requests to the customer, and its latest one if they said no. What
/// they lent stands among the loans.
pub fn render_our_asks(context: &PageContext, peer: &PeerJson, asks: &[AskJson]) -> Html {
    let ours = asks.iter().filter(|ask| ask.direction == AskWay::Out);
    let latest = ours.clone().max_by_key(|ask| ask.at);
    let declined = latest.filter(|ask| ask.state == AskState::Declined);
    let shown = ours
        .filter(|ask| ask.state == AskState::Open)
        .chain(declined);
    Card::new("page-serve-our-asks")
        .id("asked")
        .part(rows(shown.map(|ask| ask_row(context, peer, ask))))
        .to_html()
}

fn ask_row(context: &PageContext, peer: &PeerJson, ask: &AskJson) -> Row {
    let selectors = ask
        .selectors
        .iter()
        .map(|asked| &asked.selector)
        .collect_vec();
    let details = list_peer_details(&selectors);
    let mut row = Row::new(details.clone())
        .line(html! { (render_purpose(&ask.purpose)) " · " (locale().day(&ask.at)) });
    if let Some(reason) = &ask.declined_because {
        row = row.line(quoted(&fields::shortened(reason)));
    }
    if ask.state == AskState::Declined {
        return row.tag(Tone::Plain, "page-serve-ask-declined");
    }

    let withdraw = html! {
        (hidden_field("ask", &ask.ask))
        (row_button("label-withdraw", details))
    };
    row.tag(Tone::Ask, "label-waiting")
        .action(context.post_form(subpath(peer, "withdraw"), withdraw))
}

/// Renders the company's records about the customer, besides its contact record and its checks.
pub fn render_records(dealings: &DealingsJson, grants: &[GrantJson]) -> Html {
    let is_shown_elsewhere = |first: &FieldJson| {
        split_path(&first.path).0 == CHECK_KIND
            || dealings
                .contact
                .iter()
                .any(|field| field.path == first.path)
    };
    let others = dealings.records.iter().filter(|record| {
        record
            .first()
            .is_some_and(|first| !is_shown_elsewhere(first))
    });
    let has_more = dealings.record_count > dealings.records.len() as u64;

    Card::new("page-serve-records")
        .id("records")
        .part(rows(others.map(|record| record_row(record, grants))))
        .footer(html! { @if has_more { (link_to("/data", "page-see-all")) } })
        .to_html()
}

/// The row of a record, which has at least one field.
fn record_row(record: &[FieldJson], grants: &[GrantJson]) -> Row {
    let (kind, id, _) = split_path(&record[0].path);
    let (title, values) = if kind == INVOICE_KIND {
        describe_invoice(record)
    } else {
        let title = html! { (bdi(&kind_label(&locale(), kind))) " · " (bdi(id)) };
        let values = group_into_details(record)
            .iter()
            .take(RECORD_VALUES_SHOWN)
            .map(|detail| fields::shortened(&detail.value))
            .join(" · ");
        (title, values)
    };

    let row = Row::new(link_to(record_path(&format!("{kind}/{id}")), title)).line(bdi(&values));
    if is_given(grants, record) {
        row.tag(Tone::Plain, "page-serve-given")
    } else {
        row
    }
}

/// An invoice's title and a line with its total and its days. The title has its number, since its id
/// is made up by Allod.
fn describe_invoice(record: &[FieldJson]) -> (Html, String) {
    let text = |name: &str| {
        let mut found = record.iter();
        let field = found.find(|field| split_path(&field.path).2 == name);
        field.map_or_else(String::new, |field| match field.value.as_str() {
            Some(text) => plain(text),
            None => field.value.to_string(),
        })
    };
    let day = |name: &str| day_of(Some(text(name).as_str())).map(|day| locale().date_text(day));

    let total = text("total").parse::<Decimal>().ok();
    let parts = [
        total.map(|total| locale().money(total, &text("currency"))),
        day("date"),
        day("due").map(|day| say_text(msg!("documents-due-on", day = &day))),
    ];
    let number = text("number");
    let title = html! { (say("page-serve-record-invoice")) " " (bdi(&fields::shortened(&number))) };
    (title, parts.into_iter().flatten().join(" · "))
}

/// Whether a running gift to the customer covers one of these fields.
fn is_given(grants: &[GrantJson], fields: &[FieldJson]) -> bool {
    let gifts = grants.iter().filter(|grant| {
        grant.direction == GrantDirection::Given && grant.mode == Mode::Give && grant.is_open()
    });
    gifts.flat_map(|gift| &gift.selectors).any(|selector| {
        fields
            .iter()
            .any(|field| selector_covers(selector, &field.path))
    })
}

/// Renders what the company lends or gives, while changes go to the customer or where the customer
/// refused it.
pub fn render_given(peer: &PeerJson, grants: &[GrantJson]) -> Html {
    let shown = grants
        .iter()
        .filter(|grant| grant.direction == GrantDirection::Given)
        .filter(|grant| grant.is_open() || grant.given_back)
        // Each new field of a kind makes a gift of its own.
        .unique_by(|grant| {
            let kinds = grant
                .selectors
                .iter()
                .map(|selector| split_path(selector).0);
            (kinds.sorted().dedup().collect_vec(), grant.is_open())
        })
        .take(LINES_PER_PAGE);

    Card::new("page-serve-gives")
        .id("given")
        .part(rows(shown.map(|grant| given_row(peer, grant))))
        .to_html()
}

fn given_row(peer: &PeerJson, grant: &GrantJson) -> Row {
    let kinds = grant
        .selectors
        .iter()
        .map(|selector| split_path(selector).0);
    let kinds = join_all_names(
        kinds
            .sorted()
            .dedup()
            .map(|kind| kind_label(&locale(), kind)),
    );

    let row = Row::new(kinds.clone());
    let row = match grant.mode.known() {
        _ if grant.given_back => row.tag(Tone::Plain, "page-serve-ask-declined"),
        Some(Mode::Give) => row.line("page-serve-gift"),
        _ => row.tag(Tone::Plain, "label-lent"),
    };
    if grant.is_open() {
        row.action(row_link(
            revoke_path(&peer.peer, &grant.selectors),
            "page-stop",
            kinds,
        ))
    } else {
        row
    }
}
