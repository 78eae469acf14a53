//! Screens that show an answer's outcome, lend its records to another company, and send
//! corrections.

use std::collections::BTreeMap;

use allod_api::{
    ErrorId, FieldJson, LendRightValues, ListPeers, OptionalWord, PreviewRectification,
    ReadRightValues, RequestJson, RequestRight, RightTallyJson, RightWord, ShowRight,
    SystemPartJson, Text, Url, WriteLetter, is_annex, is_check, retain_lendable,
};
use allod_client::ClientError;
use allod_messages::{
    fields::{self, ME, field_label, groups_of_fields, kind_label, split_path},
    rights::{correct_path, path},
};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, LENT_COPY},
    model::path::Selector,
    record::labels::THEIR_LABELS,
    step::command::PeerState,
    wire::body::NodeKind,
};
use itertools::Itertools;
use maud::{Html, html};

use super::new_request::request_path;
use crate::{
    domain::identity,
    framework::{
        Choice, FormData, PageContext, PageError, PageResult, Routes, Select, bdi, company_path,
        labelled_control, marked, parts::*, record_path, redirect,
    },
};

/// The purposes offered when an answer's records are lent to another company, each with the id of
/// its name. The first is preselected.
const PURPOSES: [(&str, &str); 3] = [
    (
        "VendorSelectionAssessment",
        "purpose-VendorSelectionAssessment",
    ),
    (
        "RequestedServiceProvision",
        "purpose-RequestedServiceProvision",
    ),
    ("ServicePersonalisation", "purpose-ServicePersonalisation"),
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

/// A card with what was given, erased, corrected or kept.
pub fn tally_card(title: &'static str, tallies: &[RightTallyJson]) -> Card {
    let table = Table::new(title, "column-what")
        .number_column("page-answer-count")
        .lines(tallies.iter().map(tally_line));
    Card::new(title)
        .part(table)
        .padded(html! { @if tallies.is_empty() { (footnote("rights-list-nothing")) } })
}

fn tally_line(tally: &RightTallyJson) -> TableLine {
    let kind = &tally.kind;
    let name = html! {
        (record_kind_name(kind))
        @if tally.lent { " " (tag(Tone::Plain, "label-lent")) }
    };
    let line = TableLine::new(name).number(tally.records);
    if is_annex(kind) {
        return line;
    }

    let fields = tally
        .fields
        .iter()
        .filter(|field| !field.ends_with(CONCLUDED));
    let labels = fields
        .map(|field| field_label(&locale(), kind, field))
        .join(", ");
    line.line(bdi(&labels))
}

/// A card with what each of a company's systems gave for an answer, and which ones have not.
pub fn systems_card(systems: &[SystemPartJson], waiting_for: &[String]) -> Card {
    let mut sentences = Vec::new();
    for part in systems {
        let system = &part.system;
        let counted = |kind, count: u32| facts!(system, kind = record_kind_name(kind), count);

        if part.is_empty() {
            sentences.push(msg!("rights-system-nothing", system));
        }
        for (id, tally) in part.given_and_erased() {
            sentences.push(msg!(id, ..counted(&tally.kind, tally.records)));
        }
        for kept in &part.kept {
            let until = locale().day(&kept.until);
            let ground = &kept.ground;
            sentences.push(msg!(
                kept.message_id(),
                until,
                ground,
                ..counted(&kept.kind, kept.records)
            ));
        }
    }

    let awaited = waiting_for.iter().map(|system| {
        Row::plain(msg!("rights-system-waits", system)).badge(icon_badge(Tone::Ask, Icon::Clock))
    });
    Card::new("rights-systems").part(rows(sentences.into_iter().map(Row::plain).chain(awaited)))
}

/// Renders what the answer to a request did, and on the person's side what it brought.
pub async fn render_outcome(
    context: &PageContext,
    request: &RequestJson,
) -> Result<Html, PageError> {
    let outcome = &request.outcome;
    let values = if request.is_ours() && outcome.given.is_some() {
        load_values(context, &request.request).await?
    } else {
        Vec::new()
    };

    // The values themselves say more than their count.
    let mut lists = outcome.lists();
    lists.retain(|(title, _)| values.is_empty() || *title != "rights-list-given");

    let peer = &request.who;
    let unfinished = request
        .transfer_message_id()
        .or_else(|| request.copies_message_id());
    Ok(html! {
        @if let Some(id) = unfinished { (Notice::new(Icon::Clock, msg!(id, peer))) }
        @if !values.is_empty() {
            (conclusions_card(peer, &values))
            (received_card(context, request, &values))
            (context.pager(displayed_records(&values).len()))
        }
        @for (title, list) in lists { (tally_card(title, list)) }
        (systems_card(&outcome.systems, &[]))
        (render_limits(request))
    })
}

/// Says for how long the company keeps something, and that the person has only its word.
fn render_limits(request: &RequestJson) -> Html {
    let outcome = &request.outcome;
    let peer = &request.who;
    let is_its_word = request.is_ours() && outcome.proof_until.is_some() && outcome.kept.is_some();
    html! {
        @if let Some(at) = &outcome.kept_until { (paragraph(msg!("rights-kept-until", until = locale().day(at)))) }
        @if outcome.keeps_without_end() { (paragraph(msg!("rights-kept-no-end", peer))) }
        @if outcome.erased.is_some() { (footnote("rights-connection-stays")) }
        @if is_its_word { (footnote(msg!("page-answer-its-word", peer))) }
    }
}

/// Renders the [`fact`] of how long an answered request is kept as proof.
pub fn render_proof_fact(request: &RequestJson) -> Html {
    html! { @if let Some(at) = &request.outcome.proof_until { (fact("page-answer-proof", locale().day(at))) } }
}

async fn load_values(context: &PageContext, id: &str) -> Result<Vec<FieldJson>, PageError> {
    let values = context.list_first_page(ReadRightValues::new(id)).await?;
    fields::use_company_labels(&values);
    Ok(values)
}

fn value_text(field: &FieldJson) -> String {
    fields::shortened(&fields::format_field(&locale(), field))
}

fn record_of(field: &FieldJson) -> &str {
    field.path.rsplit_once('/').unwrap_or_default().0
}

/// The kind of the record with these fields.
fn kind_of(fields: &[FieldJson]) -> &str {
    split_path(&fields[0].path).0
}

/// Whether a record only accompanies the others, such as the history of the connection.
fn is_only_linked(fields: &[FieldJson]) -> bool {
    is_annex(kind_of(fields)) && kind_of(fields) != LENT_COPY
}

fn split_into_records(values: &[FieldJson]) -> impl Iterator<Item = &[FieldJson]> {
    values.chunk_by(|field, next| record_of(field) == record_of(next))
}

/// The records whose values are shown. Copies of what the person lent come last.
fn displayed_records(values: &[FieldJson]) -> Vec<&[FieldJson]> {
    split_into_records(values)
        .filter(|fields| !is_only_linked(fields))
        .sorted_by_cached_key(|fields| kind_of(fields) == LENT_COPY)
        .collect()
}

/// A card with what the company concluded about the person, and by which criteria.
fn conclusions_card(peer: &str, values: &[FieldJson]) -> Card {
    let by_path = BTreeMap::from_iter(values.iter().map(|field| (field.path.as_str(), field)));
    let conclusions = values.iter().filter_map(|criteria| {
        let conclusion = by_path.get(criteria.path.strip_suffix(CONCLUDED)?)?;
        let (kind, _, name) = split_path(&conclusion.path);
        let criteria = quoted(&fields::format_field(&locale(), criteria));

        let row = Row::labelled(
            bdi(&field_label(&locale(), kind, name)),
            marked(bdi(&value_text(conclusion))),
        );
        Some(row.line(html! { (say("page-answer-criteria")) " " (criteria) }))
    });
    Card::new(msg!("page-answer-concluded", peer)).part(rows(conclusions))
}

/// A card with the values that came with an answer, and what the person can do with them.
fn received_card(context: &PageContext, request: &RequestJson, values: &[FieldJson]) -> Card {
    let peer = &request.who;
    let records = displayed_records(values);
    let shown = context.current_page(&records).iter();
    let linked = split_into_records(values)
        .filter(|fields| is_only_linked(fields))
        .map(kind_of)
        .dedup()
        .map(|kind| {
            Row::plain(name_link(
                format!("/data/{kind}"),
                &kind_label(&locale(), kind),
            ))
        });

    let can_lend = !retain_lendable(values.to_vec()).is_empty();
    Card::new(msg!("page-answer-has", peer))
        .link("/data", "page-answer-yours")
        .part(rows(shown.map(|fields| record_row(peer, fields)).chain(linked)))
        .footer(html! {
            div.actions {
                @if can_lend { (secondary_button_to(path(&request.request) + "/lend", "page-answer-lend")) }
                (secondary_button_to(request_path(peer, "erase"), "page-answer-erase"))
            }
        })
}

fn record_row(peer: &str, fields: &[FieldJson]) -> Row {
    const UNSHOWN: [&str; 4] = ["their_id", THEIR_LABELS, "copy_of", "lent_for"];
    let kind = kind_of(fields);
    let record = record_of(&fields[0]);
    let title = kind_label(&locale(), kind);

    // A copy's values have the labels of its original.
    let original = fields
        .iter()
        .find(|field| split_path(&field.path).2 == "copy_of");
    let labelled_kind = original.map_or(kind, |original| split_path(original.value.as_text()).0);
    let shown = fields
        .iter()
        .filter(|field| {
            !field.path.ends_with(CONCLUDED) && !UNSHOWN.contains(&split_path(&field.path).2)
        })
        .sorted_by_cached_key(|field| fields::schema_position(&field.path));

    let mut row = Row::new(name_link(record_path(record), &title));
    for field in shown {
        let label = field_label(&locale(), labelled_kind, split_path(&field.path).2);
        row = row.line(html! { (bdi(&label)) " " (marked(bdi(&value_text(field)))) });
    }
    if kind == LENT_COPY {
        return row;
    }
    row.action(row_link(
        correct_path(peer, record),
        "page-answer-wrong",
        bdi(&title),
    ))
}

fn column_of(field: &FieldJson) -> String {
    let (kind, _, name) = split_path(&field.path);
    format!("{kind}/*/{name}")
}

/// Renders the checkbox for one thing that can be sent.
fn render_detail(value: &str, label: &str, shown: &str, is_ticked: bool) -> Html {
    let id = value.replace(' ', "+");
    Choice::checkbox("what", &id, value)
        .checked(is_ticked)
        .detail(bdi(label), marked(bdi(shown)))
}

/// Renders the checkbox for a column, with its first values. A sensitive one is not ticked.
fn render_column(column: &str, fields: &[FieldJson]) -> Html {
    let (kind, _, name) = split_path(column);
    let mut samples = fields.iter().take(SAMPLES).map(value_text).collect_vec();
    if fields.len() > SAMPLES {
        samples.push(say_text(msg!(
            "page-answer-more",
            count = fields.len() - SAMPLES
        )));
    }

    let is_sensitive = fields
        .iter()
        .flat_map(|field| field.path.parse::<Selector>())
        .any(|selector| selector.is_sensitive());
    let label = format!(
        "{} ({})",
        field_label(&locale(), kind, name),
        kind_label(&locale(), kind)
    );
    render_detail(column, &label, &samples.join(" · "), !is_sensitive)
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
        retain_lendable(load_values(&context, &id).await?)
            .into_iter()
            .into_group_map_by(column_of),
    );

    let day_input = html! {
        input #day type="date" name="day" required min=(locale().day_ahead(0)) value=(locale().day_ahead(LENT_DAYS));
    };
    let purposes = Select::new("purpose", "column-purpose").options(PURPOSES);
    let no = secondary_button_to(&here, "page-not-now");

    context.sheet("page-answer-lend").show(html! {
        (headline(say_about("page-answer-lend-title", &request.who)))
        @if others.is_empty() {
            (card(empty_state(Icon::Shop, "page-answer-lend-nobody", Html::default())))
            (decision(Html::default(), no, button_to("/connect", "page-connect-title")))
        } @else {
            (context.form(here.clone().literal_segment("lend"), html! {
                (no_default_button())
                fieldset.fields aria-label=(say_text("label-company")) {
                    @for peer in &others {
                        (Choice::radio("peer", &peer.id, &peer.peer)
                            .required(true)
                            .label_with_title(bdi(&peer.peer), identity(peer)))
                    }
                }
                fieldset.fields.asked aria-label=(say_text("column-fields")) {
                    @for (column, fields) in &columns { (render_column(column, fields)) }
                }
                div.fields { (purposes) (labelled_control("day", &say("column-until"), day_input)) }
                (decision("page-answer-lend-line", no, main_button("page-ask-lend")))
            }))
        }
    })
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let ticked = sent.values("what");
    let peer = sent.value("peer");
    if ticked.is_empty() {
        context.flash = Some(say("page-answer-tick-one"));
        return choose_loan(context, id).await;
    }
    let Some(until) = locale().end_of_day(sent.value("day")) else {
        context.flash = Some(say("page-ask-no-day"));
        return choose_loan(context, id).await;
    };

    let request = LendRightValues::new(&id, peer, sent.value("purpose"))
        .paths(ticked)
        .until(until);
    let lent = context.call(request).await?;
    Ok(context.redirect_with_message(
        company_path(peer),
        msg!("page-answer-lend-done", peer, count = lent.values.len()),
    ))
}

async fn choose_corrections(context: PageContext, sent: FormData) -> PageResult {
    let who = sent.value("who");
    let record = sent.value_or("record", ME);
    let peer = context.load_peer(who).await?;
    let preview = PreviewRectification::new(&peer.id).paths([record]);
    let stored = context.call(preview).await?.items;
    let mut fields = fields::in_schema_order(&stored);
    fields::use_company_labels(&fields);
    fields.retain(|field| {
        !["/their_id", THEIR_LABELS, CONCLUDED]
            .iter()
            .any(|end| field.path.ends_with(end))
    });
    let details = groups_of_fields(&locale(), &fields);

    let message_input = html! { input #text type="text" name="text" maxlength="500"; };
    let line = html! {
        (msg!("page-correct-keeps", peer = who))
        @if is_check(record) { " " (say("checked-needs-new")) }
    };

    context.sheet("request-topic-rectify").show(html! {
        (heading(say_about("page-correct-title", who), identity(&peer)))
        (context.form("/requests/correct", html! {
            (no_default_button())
            (hidden_field("who", who))
            (hidden_field("record", record))
            @if !details.is_empty() {
                fieldset.fields.asked aria-label=(say_text("column-fields")) {
                    @for detail in &details {
                        (render_detail(&detail.selectors.join(" "), &detail.label, &detail.value, false))
                    }
                }
            }
            (footnote(link_to(record_path(record), "page-correct-first")))
            (labelled_control("text", &say("page-request-text"), message_input))
            (confirm_or_leave(line, "label-send", "/requests"))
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
        Err(ClientError::Rejected(error)) if error.id == ErrorId::PeerTooOld => {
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
