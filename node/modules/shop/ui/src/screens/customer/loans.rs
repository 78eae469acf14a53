//! What a customer lends or has lent, and the screen that shows the values.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{
    FieldJson, GrantDirection, GrantJson, ListGrants, PeerJson, ReadLent, ReadLentJson,
    ShowDealings, Url, claims_age,
};
use allod_messages::{
    fields::{self, split_path},
    purpose_id,
};
use allod_page::framework::{
    Choice, FormData, LINES_PER_PAGE, PageContext, PageResult, Routes, Tab,
    address::incomplete_tag, bdi, customer_names::petname_text, customer_path,
    history::render_marks, labelled_control, lapse, list_peer_details, parts::*, redirect,
    timestamp_of,
};
use allod_protocol::{
    model::postal::Line,
    step::command::{GrantState, Mode, PeerState, PurgeState},
};
use allod_text::time_text::now;
use maud::{Html, ToHtml, html};

use super::{
    back_to_customer, group_into_details,
    label::{Label, load_running_loans, separate_addresses, to_field},
    load_customer, record, render_lent_values, render_purpose, subpath,
};

/// How many lent values are shown at once.
const VALUES_SHOWN: usize = 200;

pub fn routes() -> Routes {
    Routes::new().get_post("/customers/{id}/values", refresh_values, show_values)
}

/// Renders the customer's label, the running loans that it doesn't say all about, and the form that
/// shows all their values.
pub fn render_running(
    context: &PageContext,
    peer: &PeerJson,
    loans: &[&GrantJson],
    label: &Label,
) -> Html {
    let here = customer_path(&peer.id);
    let card = Card::new("page-serve-lends").id("lent");
    if loans.is_empty() {
        let ask = html! {
            @if peer.state == PeerState::Paired {
                (secondary_button_to(subpath(peer, "ask"), "page-serve-ask"))
            }
        };
        return card
            .part(empty_state(Icon::Person, "page-has-nothing", ask))
            .padded(label.render_actions(context, peer, &here))
            .to_html();
    }

    let listed = loans
        .iter()
        .filter(|loan| !label.shows(loan) || is_unusual(loan, loans));
    let is_all_shown = loans.iter().all(|loan| label.shows(loan));
    card.padded(label.render_values(context, peer, &here))
        .padded(label.render_actions(context, peer, &here))
        .part(rows(
            listed
                .take(LINES_PER_PAGE)
                .map(|loan| running_row(loan, loans)),
        ))
        .part(render_values_form(context, peer, loans, is_all_shown))
        .footer(footnote("counter-told"))
        .to_html()
}

/// Whether a loan's row says something that its values don't.
fn is_unusual(loan: &GrantJson, loans: &[&GrantJson]) -> bool {
    loan.mode != Mode::Follow
        || loan.parcel.is_some()
        || is_incomplete(loan, loans)
        || lapse::is_near(timestamp_of(&loan.lapses))
}

/// Whether a loan has a street, and the loans for its purpose lack another line of the address.
fn is_incomplete(loan: &GrantJson, loans: &[&GrantJson]) -> bool {
    let for_purpose = loans.iter().filter(|other| other.purpose == loan.purpose);
    let all_selectors = Vec::from_iter(for_purpose.flat_map(|other| &other.selectors));
    let has_street = loan
        .selectors
        .iter()
        .any(|it| split_path(it).2 == Line::Street.name());
    has_street && fields::is_incomplete_address(&all_selectors)
}

/// Names the web order that a loan is for, if any.
fn render_order(loan: &GrantJson) -> Html {
    html! {
        @if let Some(parcel) = &loan.parcel {
            @match &parcel.order {
                Some(order) => (msg!("parcel-of-order", code = &parcel.code, order)),
                None => (msg!("parcel-of-web-order", code = &parcel.code)),
            }
        }
    }
}

fn running_row(loan: &GrantJson, loans: &[&GrantJson]) -> Row {
    let lapses = timestamp_of(&loan.lapses);
    let until = match timestamp_of(&loan.until) {
        None => say("page-serve-no-end"),
        until => locale().until(until),
    };
    let row = Row::plain(render_marks(&loan.selectors))
        .line(render_order(loan))
        .line(html! { (render_purpose(&loan.purpose)) ", " (until) })
        .below(lapse::line_for_company(lapses))
        .end(html! { @if is_incomplete(loan, loans) { (incomplete_tag()) } });

    if lapse::is_past(lapses) {
        return row.end(lapse::state_tag(lapses));
    }
    if timestamp_of(&loan.lease_until).is_some_and(|until| until < now()) {
        return row
            .line("page-serve-unheard")
            .tag(Tone::Bad, "page-serve-unreadable");
    }
    match loan.mode.known() {
        Some(Mode::Follow) => row.tag(Tone::Plain, "page-serve-mode-follow"),
        Some(Mode::Once) => row.tag(Tone::Plain, "page-serve-mode-once"),
        Some(Mode::Reference) => row.tag(Tone::Plain, "page-serve-mode-reference"),
        Some(Mode::Give) | None => row,
    }
}

/// Renders the form that names a purpose. It offers a choice only if the loans have several. It is
/// folded away if the label shows all values already.
fn render_values_form(
    context: &PageContext,
    peer: &PeerJson,
    loans: &[&GrantJson],
    is_all_shown: bool,
) -> Html {
    let readable = loans
        .iter()
        .filter(|loan| !loan.has_lapsed(now()) && loan.parcel.is_none());
    let mut purposes: BTreeSet<&str> = readable.map(|loan| loan.purpose.as_str()).collect();
    purposes.retain(|purpose| locale().has(&purpose_id(purpose)));
    let Some(first) = purposes.first() else {
        return Html::default();
    };

    let note = html! { input #reason type="text" name="reason" autocomplete="off" maxlength="60"; };
    let form = context.part_form(subpath(peer, "values"), html! {
        @if purposes.len() == 1 {
            (hidden_field("purpose", first))
        } @else {
            (choice_group("page-asking-purpose", html! {
                @for purpose in &purposes {
                    (Choice::radio("purpose", purpose, purpose).required(true).label(render_purpose(purpose)))
                }
            }))
        }
        div.inline {
            (labelled_control("reason", &say("page-serve-show-why"), note))
            (secondary_button(if is_all_shown { "page-go-on" } else { "label-show" }))
        }
    });
    if is_all_shown {
        fold("page-serve-compare", form)
    } else {
        form
    }
}

/// Renders what was taken back or has run out, and which systems have yet to delete their copies.
pub fn render_ended(peer: &PeerJson, held: &[&GrantJson], waits_for: &[String]) -> Html {
    let ended = held
        .iter()
        .filter(|grant| !grant.is_open() || !grant.taken_back.is_empty())
        .take(LINES_PER_PAGE);
    let waiting = html! {
        @if !waits_for.is_empty() {
            (footnote(msg!("page-serve-waits", peer = &petname_text(peer), systems = join_all_names(waits_for))))
        }
    };

    Card::new("page-serve-ended")
        .id("ended")
        .part(rows(ended.map(|grant| ended_row(grant))))
        .footer(waiting)
        .to_html()
}

fn ended_row(grant: &GrantJson) -> Row {
    let selectors = if grant.is_open() {
        &grant.taken_back
    } else {
        &grant.selectors
    };
    let how = match grant.state.known() {
        Some(GrantState::Expired) => "label-ended",
        _ if grant.given_back => "page-serve-given-back",
        _ => "page-serve-taken-back",
    };

    let mut row = Row::new(list_peer_details(selectors)).line(html! {
        (render_purpose(&grant.purpose)) " · " (say(how))
        @if grant.ended_at.is_some() { " · " (locale().day(&grant.ended_at)) }
    });
    row = row.line(render_order(grant));
    if grant.is_invoiced() && grant.parcel.is_some() {
        row = row.line("parcel-was-invoiced");
    }
    for recipient in grant
        .other_companies()
        .filter(|recipient| !recipient.passed.is_empty())
    {
        row = row.line(msg!(
            "recipients-was-given",
            name = &recipient.name,
            day = recipient.passed_at
        ));
    }

    match grant.purge.known() {
        Some(PurgeState::Confirmed) => row.tag(Tone::Good, "page-serve-dropped"),
        Some(PurgeState::Awaited) => row.tag(Tone::Bad, "page-serve-dropping"),
        _ => row,
    }
}

/// Keeps an open screen of values true. Once nothing is lent any more, the customer's screen takes
/// its place.
async fn refresh_values(context: PageContext, id: String, shown: FormData) -> PageResult {
    if !context.is_refresh() {
        return Ok(redirect(customer_path(&id)));
    }

    let request = ListGrants::new().peer(&id).direction(GrantDirection::Held);
    let loans = context.list_all(request).await?;
    let is_shown = |loan: &GrantJson| loan.purpose == shown.value("purpose") && loan.is_open();
    if loans.iter().any(is_shown) {
        show_values(context, id, shown).await
    } else {
        Ok(redirect(customer_path(&id)))
    }
}

/// Shows what is lent for one purpose. That counts as one use for each employee and day, and once
/// more with a note for the customer.
async fn show_values(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let here = customer_path(&peer.id);
    let Some(wanted) = sent.non_empty("purpose") else {
        return Ok(context.redirect_with_message(&here, "page-asking-no-purpose"));
    };

    let refresh = Url::new(&subpath(&peer, "values")).with_param("purpose", wanted);
    let contact = context.call(ShowDealings::new(&peer.id)).await?.contact;
    let ReadLentJson {
        values,
        live,
        is_cut,
    } = context
        .call_or_redirect(
            ReadLent::new(&peer.id, wanted)
                .reason(sent.value("reason"))
                .shown(true),
            &here,
        )
        .await?;
    let is_cut = is_cut || values.len() > VALUES_SHOWN;
    let values = &values[..values.len().min(VALUES_SHOWN)];

    let mut lent_once = BTreeMap::<_, Vec<String>>::new();
    for value in values {
        if let Some(at) = timestamp_of(&value.as_of) {
            lent_once.entry(at).or_default().push(value.path.clone());
        }
    }

    let loans = load_running_loans(&context, &peer).await?;
    let (details, addresses) = separate_addresses(&loans, values);
    let mut addresses = addresses.into_iter();
    let latest = addresses.next().map(|(_, lines)| lines).unwrap_or_default();
    let lent = Vec::from_iter(details.into_iter().chain(latest).map(to_field));
    let others = addresses.map(|(loan, lines)| {
        let lines = Vec::from_iter(lines.into_iter().map(to_field));
        Card::new(msg!(
            "counter-other-address",
            day = locale().day(&loan.from)
        ))
        .part(render_lent_values(
            &group_into_details(&lines),
            fields::shortened,
        ))
    });

    let remarks = html! {
        @for (at, paths) in &lent_once {
            (footnote(msg!("page-serve-values-as-of", things = list_peer_details(paths), day = *at)))
        }
        @if lent.iter().any(|field| split_path(&field.path).0 == "answer") { (footnote("answers-held")) }
        @if lent.iter().any(|field| claims_age(&field.path)) { (paragraph("checked-their-word")) }
        @if is_cut { (footnote("page-serve-values-cut")) }
        @if !live.is_empty() { (footnote(msg!("page-serve-values-live", things = list_peer_details(&live)))) }
    };
    let only_for = msg!("page-serve-values-only", purpose = render_purpose(wanted));

    context
        .screen(Tab::Customers, petname_text(&peer))
        .show(html! {
            (back_to_customer(&peer))
            (heading(bdi(&petname_text(&peer)), only_for))
            div.stack data-refresh=(refresh.as_str()) {
                (values_card(&peer, &contact, &lent).padded(remarks))
                @for card in others { (card) }
            }
        })
}

/// The card with the `lent` values, beside the company's own `contact` record if it has one.
fn values_card(peer: &PeerJson, contact: &[FieldJson], lent: &[FieldJson]) -> Card {
    let card = Card::new("page-serve-lends").id("values");
    let details = group_into_details(lent);
    if details.is_empty() {
        return card.part(empty_state(
            Icon::Eye,
            "page-serve-values-none",
            Html::default(),
        ));
    }

    let values = if contact.is_empty() {
        render_lent_values(&details, fields::shortened)
    } else {
        record::render_comparison(contact, &details, lent)
    };
    card.part(values).footer(footnote(say_about(
        "page-serve-values-counted",
        &petname_text(peer),
    )))
}
