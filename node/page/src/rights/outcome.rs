//! Screens that show an answer's outcome, lend its records to another company, and send
//! corrections.

use std::collections::BTreeMap;

use allod_api::{
    FieldJson, Lend, ListPeers, OptionalWord, ReadFields, ReadRightValues, RequestJson,
    RequestRight, RightTallyJson, RightWord, ShowRight, SystemPartJson, Text, Url, WriteLetter,
    is_annex, retain_lendable,
};
use allod_client::ClientError;
use allod_messages::{
    fields::{self, ME, field_label, groups_of_fields, kind_label, split_path},
    rights::{correct_path, path},
};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, LENT_COPY},
    model::{limits::SELECTORS_MAX, path::Selector},
    record::labels::THEIR_LABELS,
    step::command::Mode,
    step::command::PeerState,
    wire::body::NodeKind,
};
use itertools::Itertools;
use maud::{Markup, html};

use super::new_request::request_path;
use crate::{
    domain::identity,
    framework::{
        Choice, FormData, PageContext, PageError, PageResult, Routes, Tab, bdi, company_path,
        marked, parts::*, record_path, redirect,
    },
};

/// The purposes offered when an answer's records are lent to another company.
const PURPOSES: [&str; 3] = [
    "VendorSelectionAssessment",
    "RequestedServiceProvision",
    "ServicePersonalisation",
];
/// Values of one column that are shown before it is lent.
const SAMPLES: usize = 8;
/// How long such a loan lasts unless the person chooses another day.
const LENT_DAYS: i64 = 90;

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/requests/correct", choose_corrections, correct)
        .get_post("/requests/{id}/lend", choose_loan, lend)
}

/// A list of what was given, erased, corrected or kept.
pub fn tallies(heading: &str, tallies: &[RightTallyJson]) -> Markup {
    html! {
        section.part {
            h2 { (say(heading)) }
            (if tallies.is_empty() { paragraph("rights-list-nothing") } else { ledger(tallies, tally_row) })
        }
    }
}

fn tally_row(
    RightTallyJson {
        kind,
        fields,
        lent,
        records,
        ..
    }: &RightTallyJson,
) -> Markup {
    let fields = fields.iter().filter(|field| !field.ends_with(CONCLUDED));
    let labels = fields
        .map(|field| field_label(&locale(), kind, field))
        .join(", ");
    html! {
        div.row {
            b { (bdi(&kind_label(&locale(), kind))) @if *lent { " " (say("page-answer-lent")) } }
            span.end { (msg!("page-answer-records", count = *records)) }
        }
        @if !is_annex(kind) { (muted_paragraph(bdi(&labels))) }
    }
}

/// What each of a company's systems gave for an answer, and which ones have not.
pub fn systems(systems: &[SystemPartJson], waiting_for: &[String]) -> Markup {
    html! {
        @if !systems.is_empty() || !waiting_for.is_empty() {
            section.part {
                (subheading("rights-systems"))
                ul.ledger {
                    @for part in systems {
                        @let system = &part.system;
                        @let facts = |kind, count: u32| facts!(system, kind = bdi(&kind_label(&locale(), kind)), count);
                        li {
                            @if part.is_empty() { p { (msg!("rights-system-nothing", system)) } }
                            @for (id, one) in part.given_and_erased() {
                                p { (msg!(id, ..facts(&one.kind, one.records))) }
                            }
                            @for one in &part.kept {
                                @let until = locale().day(&one.until);
                                @let ground = &one.ground;
                                p { (msg!(one.message_id(), until, ground, ..facts(&one.kind, one.records))) }
                            }
                        }
                    }
                    @for name in waiting_for {
                        li { p.late { (msg!("rights-system-waits", system = name)) } }
                    }
                }
            }
        }
    }
}

/// What the answer to a request did, and on the person's side what it brought.
pub async fn outcome(context: &PageContext, request: &RequestJson) -> Result<Markup, PageError> {
    let outcome = &request.outcome;
    let is_ours = request.is_ours();
    let peer = &request.who;
    let values = if is_ours && outcome.given.is_some() {
        values(context, &request.request).await?
    } else {
        Vec::new()
    };
    let mut lists = outcome.lists();

    // The values themselves say more than their count.
    lists.retain(|(heading, _)| values.is_empty() || *heading != "rights-list-given");
    Ok(html! {
        @if let Some(id) = request.transfer_message_id() { p { (msg!(id, peer)) } }
        @if let Some(id) = request.copies_message_id() { section.note { p { (msg!(id, peer)) } } }
        @if !values.is_empty() { (received(context, request, &values)) }
        @for (heading, list) in lists { (tallies(heading, list)) }
        @if let Some(at) = &outcome.kept_until { (bold_line(msg!("rights-kept-until", until = locale().day(at)))) }
        @if outcome.keeps_without_end() { (bold_line(msg!("rights-kept-no-end", peer))) }
        @if outcome.erased.is_some() { (paragraph("rights-connection-stays")) }
        (systems(&outcome.systems, &[]))
        @if !values.is_empty() {
            section.part {
                (subheading("page-answer-now"))
                div.actions {
                    @if !retain_lendable(values).is_empty() {
                        (button_to(format!("/requests/{}/lend", request.request), "page-answer-lend"))
                    }
                    (secondary_button_to(request_path(peer, "erase"), "page-answer-erase"))
                    (link_to("/requests", "page-answer-enough"))
                }
            }
        }
        @if let Some(at) = &outcome.proof_until {
            p.soft {
                @if is_ours && outcome.kept.is_some() { (msg!("page-answer-its-word", peer)) " " }
                (msg!("rights-proof-until", until = locale().day(at)))
            }
        }
    })
}

async fn values(context: &PageContext, id: &str) -> Result<Vec<FieldJson>, PageError> {
    let values = context.list_first_page(ReadRightValues::new(id)).await?;
    fields::use_company_labels(&values);
    Ok(values)
}

fn written(field: &FieldJson) -> String {
    fields::shortened(&fields::format_field(&locale(), field))
}

fn record_of(field: &FieldJson) -> &str {
    field.path.rsplit_once('/').unwrap_or_default().0
}

/// The kind of the record with these fields.
fn kind_of(fields: &[FieldJson]) -> &str {
    split_path(&fields[0].path).0
}

/// Renders the values that came with an answer.
fn received(context: &PageContext, request: &RequestJson, values: &[FieldJson]) -> Markup {
    let peer = &request.who;
    let by_path = BTreeMap::from_iter(values.iter().map(|one| (one.path.as_str(), one)));
    let concluded = values
        .iter()
        .filter_map(|why| Some((*by_path.get(why.path.strip_suffix(CONCLUDED)?)?, why)))
        .collect_vec();
    let (annexes, mut records): (Vec<_>, Vec<_>) = values
        .chunk_by(|one, next| record_of(one) == record_of(next))
        .partition(|fields| is_annex(kind_of(fields)) && kind_of(fields) != LENT_COPY);
    records.sort_by_cached_key(|fields| kind_of(fields) == LENT_COPY);

    html! {
        @if !concluded.is_empty() {
            section.part {
                h2 { (msg!("page-answer-concluded", peer)) }
                dl.record {
                    @for (one, why) in concluded {
                        @let (kind, _, field) = split_path(&one.path);
                        div {
                            dt { (bdi(&field_label(&locale(), kind, field))) }
                            dd.value { (marked(bdi(&written(one)))) }
                            dd { (say("page-answer-criteria")) " " (quoted(&fields::format_field(&locale(), why))) }
                        }
                    }
                }
            }
        }
        section.part {
            h2 { (msg!("page-answer-has", peer)) }
            p { (msg!("page-answer-yours", peer)) }
            ul.ledger {
                @for fields in context.current_page(&records) {
                    @let kind = kind_of(fields);
                    @let record = record_of(&fields[0]);
                    @let original = by_path
                        .get(format!("{record}/copy_of").as_str())
                        .map_or(kind, |of| split_path(of.value.as_text()).0);
                    @let shown = fields.iter().filter(|one| {
                        !one.path.ends_with(CONCLUDED)
                            && !["their_id", THEIR_LABELS, "copy_of", "lent_for"].contains(&split_path(&one.path).2)
                    });
                    li {
                        div.row {
                            h3.name { (name_link(record_path(record), &kind_label(&locale(), kind))) }
                            @if kind != LENT_COPY {
                                a.end href=(correct_path(peer, record)) { (say("page-answer-wrong")) }
                            }
                        }
                        @for one in shown.sorted_by_cached_key(|one| fields::schema_position(&one.path)) {
                            p {
                                (bdi(&field_label(&locale(), original, split_path(&one.path).2))) " "
                                mark.yours { (bdi(&written(one))) }
                            }
                        }
                    }
                }
                @for kind in annexes.into_iter().map(kind_of).dedup() {
                    li { a href={ "/data/" (kind) } { (kind_label(&locale(), kind)) } }
                }
            }
            (context.pager(records.len()))
        }
    }
}

fn column_of(field: &FieldJson) -> String {
    let (kind, _, name) = split_path(&field.path);
    format!("{kind}/*/{name}")
}

/// Renders the checkbox for one thing that can be sent.
fn tick(value: &str, label: &str, shown: &str, is_ticked: bool) -> Markup {
    let id = value.replace(' ', "+");
    Choice::checkbox("what", &id, value)
        .checked(is_ticked)
        .lendable_item(bdi(label), marked(bdi(shown)), "page-ask-stays")
}

/// Renders the checkbox for a column, with its first values. A sensitive one is not ticked.
fn tick_column(column: &str, fields: &[FieldJson]) -> Markup {
    let (kind, _, name) = split_path(column);
    let more = (fields.len() > SAMPLES)
        .then(|| say_text(msg!("page-answer-more", count = fields.len() - SAMPLES)));
    let shown = fields
        .iter()
        .take(SAMPLES)
        .map(written)
        .chain(more)
        .join(" · ");
    let is_delicate = fields
        .iter()
        .flat_map(|one| one.path.parse::<Selector>())
        .any(|one| one.is_sensitive());
    let label = format!(
        "{} ({})",
        field_label(&locale(), kind, name),
        kind_label(&locale(), kind)
    );
    tick(column, &label, &shown, !is_delicate)
}

async fn choose_loan(context: PageContext, id: String) -> PageResult {
    let request = context.call(ShowRight::new(&id)).await?;
    let mut others = context.list_first_page(ListPeers::new()).await?;
    let here = Url::new("/requests").segment(&id);
    others.retain(|peer| {
        peer.kind.is(NodeKind::Company)
            && peer.state == PeerState::Paired
            && peer.peer != request.who
    });
    let columns = BTreeMap::from_iter(
        retain_lendable(values(&context, &id).await?)
            .into_iter()
            .into_group_map_by(column_of),
    );

    context.question_screen(Tab::Companies, "page-answer-lend").show(html! {
        (back_link(&here, "page-answer-back"))
        (headline(say_about("page-answer-lend-title", &request.who)))
        @if others.is_empty() {
            (link_line("/connect", "page-answer-lend-nobody"))
        } @else {
            (context.form(here.clone().literal_segment("lend"), html! {
                (choice_group("page-answer-lend-to", html! {
                    @for peer in &others {
                        (Choice::radio("peer", &peer.id, &peer.peer)
                            .required(true)
                            .label_with_title(bdi(&peer.peer), identity(peer)))
                    }
                }))
                fieldset.part {
                    (legend("page-answer-lend-what"))
                    (paragraph("page-answer-lend-stays"))
                    div.asked { @for (column, fields) in &columns { (tick_column(column, fields)) } }
                }
                (choice_group("page-answer-lend-for", html! {
                    @for purpose in PURPOSES {
                        (Choice::radio("purpose", purpose, purpose)
                            .checked(purpose == PURPOSES[0])
                            .label(bold(say(format!("purpose-{purpose}")))))
                    }
                }))
                div.field {
                    label for="day" { (say("page-ask-until")) }
                    input #day type="date" name="day" required min=(locale().day_ahead(0))
                        value=(locale().day_ahead(LENT_DAYS));
                }
                section.note {
                    (subheading("page-ask-cannot-undo"))
                    p { (say("page-ask-once")) " " (say("page-may-remember")) }
                }
                (submit_or("page-ask-lend", &here, "page-not-now"))
            }))
        }
    })
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let all = retain_lendable(values(&context, &id).await?);
    let ticked = sent.values("what");
    let peer = sent.value("peer");
    let paths = all
        .iter()
        .filter(|one| ticked.contains(&column_of(one).as_str()))
        .map(|one| &one.path)
        .collect_vec();
    if paths.is_empty() {
        context.flash = Some(say("page-answer-tick-one"));
        return choose_loan(context, id).await;
    }
    let Some(until) = locale().end_of_day(sent.value("day")) else {
        context.flash = Some(say("page-ask-no-day"));
        return choose_loan(context, id).await;
    };

    for selectors in paths.chunks(SELECTORS_MAX) {
        context
            .call(
                Lend::new(peer, selectors, sent.value("purpose"))
                    .until(until)
                    .mode(Mode::Once),
            )
            .await?;
    }

    Ok(context.redirect_with_message(
        company_path(peer),
        msg!("page-answer-lend-done", peer, count = paths.len()),
    ))
}

async fn choose_corrections(context: PageContext, sent: FormData) -> PageResult {
    let who = sent.value("who");
    let record = sent.value_or("record", ME);
    let peer = context.load_peer(who).await?;
    let mut fields =
        fields::in_schema_order(&context.list_first_page(ReadFields::new([record])).await?);
    fields::use_company_labels(&fields);
    fields.retain(|field| {
        !["/their_id", THEIR_LABELS, CONCLUDED]
            .iter()
            .any(|end| field.path.ends_with(end))
    });
    let all = groups_of_fields(&locale(), &fields);

    context.question_screen(Tab::Companies, "right-rectify").show(html! {
        (back_link("/requests", "page-requests"))
        (context.form("/requests/correct", html! {
            (hidden_field("who", who))
            (hidden_field("record", record))
            fieldset.part {
                (title_legend(say_about("page-correct-title", who)))
                (muted_paragraph(identity(&peer)))
                p {
                    (say_about("page-correct-how", who)) " "
                    (link_to(record_path(record), "page-correct-first"))
                }
                div.asked {
                    @for thing in &all { (tick(&thing.selectors.join(" "), &thing.label, &thing.value, false)) }
                }
            }
            div.field {
                label for="text" { (say("page-request-text")) }
                input #text type="text" name="text" maxlength="500";
            }
            @if allod_api::is_check(record) { (untitled_note("checked-needs-new")) }
            (note("page-ask-cannot-undo", msg!("page-correct-keeps", peer = who)))
            (submit_or("page-request-send", "/requests", "page-not-now"))
        }))
    })
}

async fn correct(context: PageContext, sent: FormData) -> PageResult {
    let paths = sent.split_values("what");
    if paths.is_empty() && !sent.has("text") {
        return Ok(context.redirect_with_message(
            correct_path(sent.value("who"), sent.value("record")),
            "page-answer-tick-one",
        ));
    }

    let who = context.load_peer(sent.value("who")).await?.id;
    let new = RequestRight::new(who, RightWord::Rectify)
        .paths(paths)
        .text(sent.value("text"));
    let answer = match context.try_call(&new).await {
        Err(ClientError::Rejected(error)) if error.id == "peer-too-old" => {
            context.set_flash(say_about("letter-too-old", sent.value("who")));
            let letter = WriteLetter::new(new.who, new.right)
                .paths(new.paths)
                .text(new.text);
            context.call(letter.lang(lang().as_str())).await?
        }
        other => other.map_err(|error| context.error_screen(&error))?,
    };
    Ok(redirect(path(&answer.request.request)))
}
