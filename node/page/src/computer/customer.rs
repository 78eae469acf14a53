//! A company's screen of one customer: who this is, what they lend, and what was asked and given.
//!
//! It shows no lent value, so opening it does not count as a use. Values are shown only after a
//! form names a purpose. The screens on which the company acts are in the folder beside it.

mod age;
mod ask_screens;
mod breach_report;
mod domain;
mod invoice;
mod labels;
mod recipients;
mod record;
mod terms;

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{DefaultHasher, Hash, Hasher},
};

use allod_api::{
    AskJson, AskWay, DealingsJson, FieldJson, GrantDirection, GrantJson, ListGrants, OptionalWord,
    PeerJson, ReadLent, ReadLentJson, RequestState, ShowDealings, ShowPeer, Url,
};
use allod_formats::time_text::now;
use allod_messages::{
    customers::purpose_name,
    fields::{self, groups_of_fields, kind_label, split_path},
    rights,
};
use allod_protocol::step::command::{
    AskState, GrantState, Mode, NodeKind, PeerState, PurgeState, Via,
};
use axum::{
    http::StatusCode,
    response::{IntoResponse, Response},
};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    asks::needs,
    computer::{selling, tabs::for_a_company},
    domain::identity,
    framework::{
        Choice, FormData, LINES_PER_PAGE, Locale, PageContext, PageError, PageResult, Routes, Tab,
        bdi, company_path, concerns, customer_path, lent_row, list_peer_details, marked,
        open_grants::is_grant_open, parts::*, record_path, redirect, revoke_path, selector_covers,
        timestamp_of,
    },
    markets, peers,
    rights::queue,
};

/// How many lent values are shown at once.
const VALUES_SHOWN: usize = 200;
/// How many values of one of the company's own records are shown in its line.
const RECORD_VALUES_SHOWN: usize = 5;

pub fn routes() -> Routes {
    Routes::new()
        .get("/customers/{id}", one)
        .get_post("/customers/{id}/values", refresh_values, show_values)
        .merge([
            age::routes,
            ask_screens::routes,
            domain::routes,
            invoice::routes,
            labels::routes,
            breach_report::routes,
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

    /// The buttons of the confirmation. The message `send` gets the number of customers.
    fn buttons(send: &str, count: usize) -> Markup {
        html! {
            @if count > 0 { button name="step" value="send" { (msg!(send, count)) } }
            (value_button("step", "change", "page-change-it"))
        }
    }
}

/// Fetches a customer, and words the screen for them.
async fn open(context: &PageContext, id: &str) -> Result<PeerJson, PageError> {
    for_a_company(context, "/")?;
    let peer = context.load_peer(id).await?;
    Locale::set_of_person(!peer.kind.is(NodeKind::Company));
    Ok(peer)
}

/// The path of a screen below a customer's.
fn below(peer: &PeerJson, screen: &str) -> String {
    format!("{}/{screen}", customer_path(&peer.id))
}

fn back_to(peer: &PeerJson) -> Markup {
    back_link(customer_path(&peer.id), bdi(&peer.peer))
}

/// Says who this is. Every screen with a decision about a customer shows it.
fn who(peer: &PeerJson) -> Markup {
    html! {
        @if let Some(number) = &peer.customer { (msg!("page-serve-number", number)) " " }
        @if let Some(account) = &peer.account { (msg!("page-company-account", account)) " " }
        @if peer.self_named {
            (identity(peer))
        } @else if peer.customer.is_none() && peer.account.is_none() {
            (say("page-serve-named"))
        }
    }
}

fn purpose(purpose: &str) -> Markup {
    bdi(&purpose_name(&locale(), purpose))
}

/// Whether a running gift to the customer covers one of these fields.
fn is_given(grants: &[GrantJson], fields: &[FieldJson]) -> bool {
    let gifts = grants.iter().filter(|grant| {
        grant.direction == GrantDirection::Given && grant.mode == Mode::Give && is_grant_open(grant)
    });
    gifts.flat_map(|gift| &gift.selectors).any(|selector| {
        fields
            .iter()
            .any(|field| selector_covers(selector, &field.path))
    })
}

async fn to_customer(_: PageContext, id: String) -> Response {
    redirect(customer_path(&id))
}

async fn one(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    let dealings = context.call(ShowDealings::new(&peer.id)).await?;
    let mut grants = context.list_all(ListGrants::new().peer(&peer.id)).await?;
    let name = &peer.peer;

    // The newest come first.
    grants.reverse();
    let held = grants
        .iter()
        .filter(|grant| grant.direction == GrantDirection::Held && grant.mode != Mode::Give)
        .collect_vec();
    let loans = held
        .iter()
        .copied()
        .filter(|grant| is_grant_open(grant))
        .collect_vec();
    let lent = loans.iter().flat_map(|loan| &loan.selectors).collect_vec();
    let count = fields::groups_of_selectors(&locale(), &lent).len();
    let heard = locale().when(&peer.last_seen.unwrap_or(peer.since));

    context.screen(Tab::Customers, name).show(html! {
        (back_link("/customers", "page-place-customers"))
        div.top {
            h1 { (msg!("page-serve-title", peer = name, count)) }
            (lead_line(who(&peer)))
            (muted_paragraph(msg!("page-company-since", since = peer.since, heard)))
            (peers::notes(&context, &peer))
            (standing(&context, &peer))
            @if peer.via.is(Via::Market) { (markets::way(&peer)) }
            div.actions {
                (secondary_button_to(crate::threads::path(&peer.id), "threads-place"))
                @if peer.state == PeerState::Paired {
                    (secondary_button_to(below(&peer, "ask"), "page-serve-ask"))
                    (secondary_button_to(below(&peer, "invoice"), "page-serve-invoice"))
                }
            }
        }
        (requests(&dealings))
        (selling::chosen_by_customer(&dealings.chosen))
        (record::section(&dealings.contact, &lent))
        (lends(&context, &peer, &loans))
        (recipients::section(&context, &peer, &loans))
        (age::section(&context, &peer).await?)
        (ended(name, &held, &dealings.waits_for))
        (asked(&context, &peer, &dealings.asks))
        (records(&dealings, &grants))
        (given(&peer, &grants))
        (link_line(Url::new("/audit").with_param("customer", &peer.id), "audit-title"))
        (labels::section(&context, &peer, dealings.sharing_number))
    })
}

/// Describes the relationship's state if it is unusual. That a customer is offline is not.
fn standing(context: &PageContext, peer: &PeerJson) -> Markup {
    html! {
        @if let Some(said) = concerns::describe_state(peer, concerns::describe_concerns(peer)) {
            div.note {
                p { (said) }
                @if peer.state == PeerState::Restored {
                    @let resume = format!("{}/resume", company_path(&peer.peer));
                    (context.post_button("actions", "", resume, "page-serve-resume"))
                }
            }
        }
    }
}

/// The customer's requests about their data, and their terms.
fn requests(dealings: &DealingsJson) -> Markup {
    html! {
        @if !dealings.requests.is_empty() || !dealings.proposals.is_empty() {
            section.part #requests {
                (subheading("page-serve-requests"))
                ul.ledger {
                    @for request in dealings.requests.iter().filter(|request| !request.is_ours()) {
                        li {
                            (link_to(rights::path(&request.request), say(request.right.message("right"))))
                            p.late[request.state == RequestState::Overdue] {
                                (queue::standing(request))
                            }
                        }
                    }
                    @for one in &dealings.proposals {
                        li {
                            (link_to(crate::terms::path(&one.proposal), "page-serve-their-terms"))
                            p { (say_about(&one.state_message_id(), &one.who)) }
                        }
                    }
                }
            }
        }
    }
}

/// The running loans, and the form that shows their values.
fn lends(context: &PageContext, peer: &PeerJson, loans: &[&GrantJson]) -> Markup {
    let mut purposes = BTreeSet::from_iter(loans.iter().map(|loan| loan.purpose.as_str()));
    purposes.retain(|purpose| locale().has(&format!("purpose-{purpose}")));
    html! {
        @if !loans.is_empty() {
            section.part #lent {
                (subheading("page-serve-lends"))
                (ledger(loans.iter().take(LINES_PER_PAGE), |loan| html! {
                    @let until = match timestamp_of(&loan.until) {
                        None => say("page-serve-no-end"),
                        until => locale().until(until),
                    };
                    (dated_row(marked(list_peer_details(&loan.selectors)), until))
                    p.soft {
                        (purpose(&loan.purpose)) ". "
                        (say(format!("page-serve-mode-{}", loan.mode)))
                    }
                    @if timestamp_of(&loan.lease_until).is_some_and(|until| until < now()) {
                        (warning_line(say_about("page-serve-unheard", &peer.peer)))
                    }
                }))
                @if !purposes.is_empty() {
                    (context.part_form(below(peer, "values"), html! {
                        fieldset {
                            legend.label { (say("page-serve-show-for")) }
                            @for one in &purposes {
                                (Choice::radio("purpose", one, one)
                                    .required(true)
                                    .checked(purposes.len() == 1)
                                    .label(purpose(one)))
                            }
                        }
                        div.field {
                            label for="reason" {
                                (with_hint("page-serve-show-why", say_about("page-serve-show-counts", &peer.peer)))
                            }
                            input #reason type="text" name="reason" autocomplete="off" maxlength="60";
                        }
                        (submit("page-serve-show"))
                    }))
                }
            }
        }
    }
}

/// A digest of the customer's running loans for this purpose, which changes when their values do.
/// It is `None` if there is no such loan.
async fn loans_digest(
    context: &PageContext,
    peer: &PeerJson,
    purpose: &str,
) -> Result<Option<String>, PageError> {
    let mut loans = context.list_all(ListGrants::new().peer(&peer.id)).await?;
    loans.retain(|loan| {
        loan.direction == GrantDirection::Held && loan.purpose == purpose && is_grant_open(loan)
    });
    if loans.is_empty() {
        return Ok(None);
    }

    let mut digest = DefaultHasher::new();
    for loan in &loans {
        (
            &loan.grant,
            &loan.selectors,
            timestamp_of(&loan.last_delivery),
        )
            .hash(&mut digest);
    }
    Ok(Some(format!("{:x}", digest.finish())))
}

/// Keeps an open screen of values true. They are read again only after a change, since each reading
/// counts as a use. Once nothing is lent any more, the customer's screen takes its place.
async fn refresh_values(context: PageContext, id: String, shown: FormData) -> PageResult {
    if !context.is_refresh() {
        return Ok(redirect(customer_path(&id)));
    }
    let peer = open(&context, &id).await?;
    match loans_digest(&context, &peer, shown.value("purpose")).await? {
        None => Ok(redirect(customer_path(&id))),
        Some(digest) if digest == shown.value("shown") => {
            Ok(StatusCode::NO_CONTENT.into_response())
        }
        Some(_) => show_values(context, id, shown).await,
    }
}

/// Shows what is lent for one purpose, which counts as one use.
async fn show_values(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    let here = customer_path(&peer.id);
    let Some(wanted) = sent.non_empty("purpose") else {
        return Ok(context.redirect_with_message(&here, "page-asking-no-purpose"));
    };

    // It is taken before the values, so that a change in between is not missed.
    let digest = loans_digest(&context, &peer, wanted).await?;
    let refresh = Url::new(&below(&peer, "values"))
        .with_param("purpose", wanted)
        .with_param("reason", sent.value("reason"))
        .with_optional_param("shown", digest.as_deref());
    let contact = context.call(ShowDealings::new(&peer.id)).await?.contact;
    let ReadLentJson {
        values,
        live,
        is_cut,
    } = context
        .call_or_redirect(
            ReadLent::new(&peer.id, wanted).reason(sent.value("reason")),
            &here,
        )
        .await?;
    let is_cut = is_cut || values.len() > VALUES_SHOWN;
    let mut fields = Vec::new();
    let mut lent_once = BTreeMap::<_, Vec<String>>::new();

    for one in values.into_iter().take(VALUES_SHOWN) {
        if let Some(at) = timestamp_of(&one.as_of) {
            lent_once.entry(at).or_default().push(one.path.clone());
        }
        fields.push(FieldJson {
            path: one.path,
            r#type: one.r#type,
            value: one.value,
            ..FieldJson::default()
        });
    }

    let things = groups_of_fields(&locale(), &fields::in_schema_order(&fields));
    context.question_screen(Tab::Customers, &peer.peer).show(html! {
        (back_to(&peer))
        div.top data-refresh=(refresh.as_str()) {
            h1 { (say_about("page-serve-values", &peer.peer)) }
            (lead_line(msg!("page-serve-values-only", purpose = purpose(wanted))))
        }
        @if things.is_empty() {
            (paragraph("page-serve-values-none"))
        } @else {
            @if contact.is_empty() {
                dl.record { @for thing in &things { (lent_row(&thing.label, &fields::shortened(&thing.value))) } }
            } @else {
                (record::beside(&contact, &things, &fields))
            }
            @for (at, paths) in &lent_once {
                p { (msg!("page-serve-values-as-of", things = list_peer_details(paths), day = *at)) }
            }
            @if fields.iter().any(|field| split_path(&field.path).0 == "answer") { (paragraph("answers-held")) }
            @if fields.iter().any(|field| allod_api::claims_age(&field.path)) { (bold_line("checked-their-word")) }
            p { (say_about("page-serve-values-counted", &peer.peer)) }
        }
        @if is_cut { (paragraph("page-serve-values-cut")) }
        @if !live.is_empty() { p { (msg!("page-serve-values-live", things = list_peer_details(&live))) } }
        div.actions { a.button href=(here) { span { (say_about("page-back-company", &peer.peer)) } } }
    })
}

/// What was taken back or has run out, and whether the customer was told that the copies are
/// dropped.
fn ended(name: &str, held: &[&GrantJson], waits_for: &[String]) -> Markup {
    let ended = Vec::from_iter(
        held.iter()
            .filter(|grant| !is_grant_open(grant) || !grant.taken_back.is_empty()),
    );
    let waiting = msg!(
        "page-serve-waits",
        peer = name,
        systems = join_all_names(waits_for),
        count = waits_for.len()
    );

    html! {
        @if !ended.is_empty() || !waits_for.is_empty() {
            section.part #ended {
                (subheading("page-serve-ended"))
                @if !waits_for.is_empty() { (untitled_note(waiting)) }
                (ledger(ended.iter().take(LINES_PER_PAGE), |grant| html! {
                    @let gone = if is_grant_open(grant) { &grant.taken_back } else { &grant.selectors };
                    @let how = match grant.state.known() {
                        Some(GrantState::Expired) => "page-serve-expired",
                        _ if grant.given_back => "page-serve-given-back",
                        _ => "page-serve-taken-back",
                    };
                    (dated_row(list_peer_details(gone), locale().day(&grant.ended_at)))
                    p.soft {
                        (purpose(&grant.purpose)) ". " (say(how)) " "
                        @match grant.purge.known() {
                            Some(PurgeState::Confirmed) => (say("page-serve-dropped")),
                            Some(PurgeState::Awaited) => (say("page-serve-dropping")),
                            _ => {},
                        }
                        @for one in grant.recipients.iter().filter(|one| !one.passed.is_empty()) {
                            " " (msg!("recipients-was-given", name = &one.name, day = one.passed_at))
                        }
                    }
                }))
            }
        }
    }
}

/// What the company asked for, and what the customer asks of it.
fn asked(context: &PageContext, peer: &PeerJson, asks: &[AskJson]) -> Markup {
    let (ours, mut theirs): (Vec<_>, Vec<_>) = asks
        .iter()
        .cloned()
        .partition(|ask| ask.direction == AskWay::Out);
    theirs.retain(|ask| ask.state == AskState::Open);
    html! {
        @if !theirs.is_empty() { (needs(&theirs)) }
        @if !ours.is_empty() {
            section.part #asked {
                (subheading("page-serve-asked"))
                (ledger(&ours, |ask| html! {
                    @let things = list_peer_details(&ask.selectors.iter().map(|one| &one.selector).collect_vec());
                    (dated_row(&things, locale().day(&ask.at)))
                    p.soft {
                        (purpose(&ask.purpose)) ". "
                        (say(format!("page-serve-ask-{}", ask.state)))
                        @if let Some(why) = &ask.declined_because { " " (quoted(&fields::shortened(why))) }
                    }
                    @if ask.state == AskState::Open {
                        form method="post" action=(context.form_action(below(peer, "withdraw"))) {
                            button.plain name="ask" value=(ask.ask) {
                                (with_screen_reader_text("page-serve-withdraw", things))
                            }
                        }
                    }
                }))
            }
        }
    }
}

/// The company's records about the customer, besides its contact record and its checks.
fn records(dealings: &DealingsJson, grants: &[GrantJson]) -> Markup {
    let is_shown_above = |first: &FieldJson| {
        split_path(&first.path).0 == allod_api::CHECK_KIND
            || dealings
                .contact
                .iter()
                .any(|field| field.path == first.path)
    };
    let others = dealings
        .records
        .iter()
        .filter(|fields| fields.first().is_some_and(|first| !is_shown_above(first)));

    html! {
        @if others.clone().next().is_some() || dealings.record_count > dealings.records.len() as u64 {
            section.part #records {
                (subheading("page-serve-records"))
                (ledger(others, |fields| html! {
                    @let (kind, id, _) = split_path(&fields[0].path);
                    @let shown = groups_of_fields(&locale(), &fields::in_schema_order(fields))
                        .into_iter()
                        .take(RECORD_VALUES_SHOWN);
                    @let values = shown.map(|one| fields::shortened(&one.value)).join(" · ");
                    div.row {
                        a href=(record_path(&format!("{kind}/{id}"))) {
                            (bdi(&kind_label(&locale(), kind))) " · " (bdi(id))
                        }
                        @if is_given(grants, fields) { span.end.until { (say("page-serve-given")) } }
                    }
                    p.yours { (bdi(&values)) }
                }))
                @if dealings.record_count > dealings.records.len() as u64 {
                    (muted_paragraph(msg!("page-serve-records-more", count = dealings.records.len())))
                }
            }
        }
    }
}

/// What the company lends or gives, while changes go to the customer or where the customer refused
/// it.
fn given(peer: &PeerJson, grants: &[GrantJson]) -> Markup {
    let ours = grants
        .iter()
        .filter(|grant| grant.direction == GrantDirection::Given);
    let shown = Vec::from_iter(
        ours.filter(|grant| is_grant_open(grant) || grant.given_back)
            .take(LINES_PER_PAGE),
    );
    html! {
        @if !shown.is_empty() {
            section.part #given {
                (subheading("page-serve-gives"))
                (ledger(shown, |grant| html! {
                    @let kinds = grant.selectors.iter().map(|selector| split_path(selector).0).sorted().dedup();
                    @let kinds = join_all_names(kinds.map(|kind| kind_label(&locale(), kind)));
                    div.row {
                        span { (kinds) }
                        @if is_grant_open(grant) {
                            a.end href=(revoke_path(&peer.peer, &grant.selectors)) {
                                (with_screen_reader_text("page-serve-stop", kinds))
                            }
                        }
                    }
                    (muted_paragraph(match grant.mode.known() {
                        _ if grant.given_back => "page-serve-refused",
                        Some(Mode::Give) => "page-serve-gift",
                        _ => "page-serve-loan",
                    }))
                }))
            }
        }
    }
}
