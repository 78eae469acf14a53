//! Screens that show an answer's outcome, lend its records to another company, and send corrections.

use std::collections::BTreeMap;

use allod_api::{
    FieldJson, Lend, ListPeers, OptionalWord, ReadFields, ReadRightValues, RequestJson, RequestRight, RightTallyJson,
    RightWord, ShowRight, SystemPartJson, Text, Time, Url, WriteLetter, is_annex, lendable,
};
use allod_messages::{
    rights::correct_path,
    things::{self, ME, field_label, kind_label, of_fields, parts},
};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, LENT_COPY},
    model::{limits::SELECTORS_MAX, path::Selector},
    step::command::PeerState,
    wire::body::NodeKind,
};
use axum::Router;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        Choice, FormData, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, company_path, get_post, go,
        marked, record_path,
    },
};

/// The purposes offered when an answer's records are lent to another company.
const PURPOSES: [&str; 3] = ["VendorSelectionAssessment", "RequestedServiceProvision", "ServicePersonalisation"];
/// Values of one column that are shown before it is lent.
const SAMPLES: usize = 8;
/// How long such a loan lasts unless the person chooses another day.
const LENT_DAYS: i64 = 90;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/requests/correct", get_post(choose_corrections, correct))
        .route("/requests/{id}/lend", get_post(choose_loan, lend))
}

/// A list of what was given, erased, corrected or kept.
pub fn tallies(locale: &Locale, heading: &str, tallies: &[RightTallyJson]) -> Markup {
    html! {
        section.part {
            h2 { (locale.say(heading)) }
            @if tallies.is_empty() {
                p { (locale.say("rights-list-nothing")) }
            } @else {
                ul.ledger {
                    @for tally in tallies {
                        @let fields = tally.fields.iter().filter(|field| !field.ends_with(CONCLUDED));
                        @let labels: Vec<String> =
                            fields.map(|field| field_label(locale, &tally.kind, field)).collect();
                        li {
                            div.row {
                                b {
                                    (bdi(&kind_label(locale, &tally.kind)))
                                    @if tally.lent { " " (locale.say("page-answer-lent")) }
                                }
                                span.end { (locale.say(msg!("page-answer-records", count = tally.records))) }
                            }
                            @if !is_annex(&tally.kind) { p.soft { (bdi(&labels.join(", "))) } }
                        }
                    }
                }
            }
        }
    }
}

/// What each of a company's systems gave for an answer, and which ones have not.
pub fn systems(locale: &Locale, systems: &[SystemPartJson], waiting_for: &[String]) -> Markup {
    html! {
        @if !systems.is_empty() || !waiting_for.is_empty() {
            section.part {
                h2 { (locale.say("rights-systems")) }
                ul.ledger {
                    @for part in systems {
                        @let system = &part.system;
                        @let facts = |kind, count: u32| facts!(system, kind = bdi(&kind_label(locale, kind)), count);
                        li {
                            @if part.is_empty() { p { (locale.say(msg!("rights-system-nothing", system))) } }
                            @for (id, one) in part.done() {
                                p { (locale.say(msg!(id, ..facts(&one.kind, one.records)))) }
                            }
                            @for one in &part.kept {
                                @let (until, ground) = (locale.day(&one.until), &one.ground);
                                p { (locale.say(msg!(one.message(), until, ground, ..facts(&one.kind, one.records)))) }
                            }
                        }
                    }
                    @for name in waiting_for {
                        li { p.late { (locale.say(msg!("rights-system-waits", system = name))) } }
                    }
                }
            }
        }
    }
}

/// What the answer to a request did, and on the person's side what it brought.
pub async fn outcome(context: &PageContext, request: &RequestJson) -> Result<Markup, PageError> {
    let (locale, outcome, is_ours) = (&context.locale, &request.outcome, request.is_ours());
    let say = |id| locale.about(id, &request.who);
    let until = |id: &str, at: &Time| locale.say(msg!(id, until = locale.day(at)));
    let values = if is_ours && outcome.given.is_some() { values(context, &request.request).await? } else { Vec::new() };
    let mut lists = outcome.lists();
    // The values themselves say more than their count.
    lists.retain(|(heading, _)| values.is_empty() || *heading != "rights-list-given");
    Ok(html! {
        @if let Some(id) = request.transfer_message() { p { (say(id)) } }
        @if let Some(id) = request.copies_message() { section.note { p { (say(id)) } } }
        @if !values.is_empty() { (brought(context, request, &values)) }
        @for (heading, list) in lists { (tallies(locale, heading, list)) }
        @if let Some(at) = &outcome.kept_until { p { b { (until("rights-kept-until", at)) } } }
        @if outcome.keeps_without_end() { p { b { (say("rights-kept-no-end")) } } }
        @if outcome.erased.is_some() { p { (locale.say("rights-connection-stays")) } }
        (systems(locale, &outcome.systems, &[]))
        @if !values.is_empty() {
            section.part {
                h2 { (locale.say("page-answer-now")) }
                div.actions {
                    @if !lendable(values).is_empty() {
                        a.button href={ "/requests/" (request.request) "/lend" } { (locale.say("page-answer-lend")) }
                    }
                    a.button.second
                        href=(Url::new("/requests/new").with("who", &request.who).with("right", "erase").as_str())
                    {
                        (locale.say("page-answer-erase"))
                    }
                    (locale.link("/requests", "page-answer-enough"))
                }
            }
        }
        @if let Some(at) = &outcome.proof_until {
            p.soft {
                @if is_ours && outcome.kept.is_some() { (say("page-answer-its-word")) " " }
                (until("rights-proof-until", at))
            }
        }
    })
}

async fn values(context: &PageContext, id: &str) -> Result<Vec<FieldJson>, PageError> {
    context.items(ReadRightValues::new(id)).await
}

fn written(locale: &Locale, field: &FieldJson) -> String {
    things::shortened(&things::value(locale, field))
}

fn record_of(field: &FieldJson) -> &str {
    field.path.rsplit_once('/').unwrap_or_default().0
}

fn brought(context: &PageContext, request: &RequestJson, values: &[FieldJson]) -> Markup {
    let locale = &context.locale;
    let say = |id| locale.about(id, &request.who);
    let by_path: BTreeMap<&str, &FieldJson> = values.iter().map(|one| (one.path.as_str(), one)).collect();
    let concluded: Vec<_> =
        values.iter().filter_map(|why| Some((*by_path.get(why.path.strip_suffix(CONCLUDED)?)?, why))).collect();
    let (annexes, mut records): (Vec<_>, Vec<_>) =
        values.chunk_by(|one, next| record_of(one) == record_of(next)).partition(|fields| {
            let kind = parts(&fields[0].path).0;
            is_annex(kind) && kind != LENT_COPY
        });
    records.sort_by_key(|fields| parts(&fields[0].path).0 == LENT_COPY);
    let mut annexes: Vec<&str> = annexes.iter().map(|fields| parts(&fields[0].path).0).collect();
    annexes.dedup();
    html! {
        @if !concluded.is_empty() {
            section.part {
                h2 { (say("page-answer-concluded")) }
                dl.record {
                    @for (one, why) in concluded {
                        @let (kind, _, field) = parts(&one.path);
                        div {
                            dt { (bdi(&field_label(locale, kind, field))) }
                            dd.value { (marked(bdi(&written(locale, one)))) }
                            dd { (locale.say("page-answer-criteria")) " " q { (bdi(&things::value(locale, why))) } }
                        }
                    }
                }
            }
        }
        section.part {
            h2 { (say("page-answer-has")) }
            p { (say("page-answer-yours")) }
            ul.ledger {
                @for fields in context.paged(&records) {
                    @let (kind, record) = (parts(&fields[0].path).0, record_of(&fields[0]));
                    @let original = by_path
                        .get(format!("{record}/copy_of").as_str())
                        .map_or(kind, |of| parts(of.value.as_text()).0);
                    @let shown = fields.iter().filter(|one| {
                        !one.path.ends_with(CONCLUDED)
                            && !["their_id", "copy_of", "lent_for"].contains(&parts(&one.path).2)
                    });
                    li {
                        div.row {
                            h3.name { a href=(record_path(record)) { (bdi(&kind_label(locale, kind))) } }
                            @if kind != LENT_COPY {
                                a.end href=(correct_path(&request.who, record)) { (locale.say("page-answer-wrong")) }
                            }
                        }
                        @for one in shown {
                            p {
                                (bdi(&field_label(locale, original, parts(&one.path).2))) " "
                                mark.yours { (bdi(&written(locale, one))) }
                            }
                        }
                    }
                }
                @for kind in annexes { li { a href={ "/data/" (kind) } { (kind_label(locale, kind)) } } }
            }
            (context.pager(records.len()))
        }
    }
}

fn column_of(field: &FieldJson) -> String {
    let (kind, _, name) = parts(&field.path);
    format!("{kind}/*/{name}")
}

/// Renders the checkbox for one thing that can be sent.
fn tick(locale: &Locale, value: &str, label: &str, shown: &str, is_ticked: bool) -> Markup {
    let id = value.replace(' ', "+");
    html! {
        div.item {
            input type="checkbox" id=(id) name="what" value=(value) checked[is_ticked];
            label for=(id) {
                span.what { (bdi(label)) }
                " "
                span.value { (marked(bdi(shown))) }
                " "
                span.stays { (locale.say("page-ask-stays")) }
            }
        }
    }
}

async fn choose_loan(context: PageContext, id: String) -> PageResult {
    let request = context.call(ShowRight::new(&id)).await?;
    let mut others = context.items(ListPeers::new()).await?;
    let (locale, here) = (&context.locale, Url::new("/requests").part(&id));
    others.retain(|peer| peer.kind.is(NodeKind::Vendor) && peer.state == PeerState::Paired && peer.peer != request.who);
    let mut columns: BTreeMap<String, Vec<FieldJson>> = BTreeMap::new();
    for one in lendable(values(&context, &id).await?) {
        columns.entry(column_of(&one)).or_default().push(one);
    }
    let content = html! {
        (back(here.as_str(), locale.say("page-answer-back")))
        div.top { h1 { (locale.about("page-answer-lend-title", &request.who)) } }
        @if others.is_empty() {
            p { (locale.link("/connect", "page-answer-lend-nobody")) }
        } @else {
            form.stack method="post" action=(context.to(&format!("{}/lend", here.as_str()))) {
                fieldset.part {
                    legend { (locale.say("page-answer-lend-to")) }
                    div.choices {
                        @for peer in &others {
                            (Choice::new("radio", "peer", &peer.id, &peer.peer)
                                .required(true)
                                .titled(bdi(&peer.peer), identity(locale, peer)))
                        }
                    }
                }
                fieldset.part {
                    legend { (locale.say("page-answer-lend-what")) }
                    p { (locale.say("page-answer-lend-stays")) }
                    div.asked {
                        @for (column, fields) in &columns {
                            @let (kind, _, name) = parts(column);
                            @let more = (fields.len() > SAMPLES)
                                .then(|| locale.text(msg!("page-answer-more", count = fields.len() - SAMPLES)));
                            @let shown: Vec<String> =
                                fields.iter().take(SAMPLES).map(|one| written(locale, one)).chain(more).collect();
                            @let is_delicate =
                                fields.iter().flat_map(|one| one.path.parse::<Selector>()).any(|one| one.is_delicate());
                            @let label = format!("{} ({})", field_label(locale, kind, name), kind_label(locale, kind));
                            (tick(locale, column, &label, &shown.join(" · "), !is_delicate))
                        }
                    }
                }
                fieldset.part {
                    legend { (locale.say("page-answer-lend-for")) }
                    div.choices {
                        @for purpose in PURPOSES {
                            (Choice::new("radio", "purpose", purpose, purpose)
                                .checked(purpose == PURPOSES[0])
                                .label(html! { b { (locale.say(format!("purpose-{purpose}"))) } }))
                        }
                    }
                }
                div.field {
                    label for="day" { (locale.say("page-ask-until")) }
                    input #day type="date" name="day" required min=(locale.day_ahead(0).to_string())
                        value=(locale.day_ahead(LENT_DAYS).to_string());
                }
                section.note {
                    h2 { (locale.say("page-ask-cannot-undo")) }
                    p { (locale.say("page-ask-once")) " " (locale.say("page-may-remember")) }
                }
                (locale.submit_or("page-ask-lend", here.as_str(), "page-not-now"))
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("page-answer-lend"), &content))
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let (all, ticked, peer) = (lendable(values(&context, &id).await?), sent.all("what"), sent.one("peer"));
    let paths: Vec<&str> =
        all.iter().filter(|one| ticked.contains(&column_of(one).as_str())).map(|one| one.path.as_str()).collect();
    let Some(until) = context.locale.end_of_day(sent.one("day")).filter(|_| !paths.is_empty()) else {
        context.said =
            Some(context.locale.say(if paths.is_empty() { "page-answer-tick-one" } else { "page-ask-no-day" }));
        return choose_loan(context, id).await;
    };
    for selectors in paths.chunks(SELECTORS_MAX) {
        context.call(Lend::new(peer, selectors, sent.one("purpose")).until(&until).mode("once")).await?;
    }
    let said = context.locale.say(msg!("page-answer-lend-done", peer, count = paths.len()));
    Ok(context.tell(&company_path(peer), said))
}

async fn choose_corrections(context: PageContext, sent: FormData) -> PageResult {
    let (locale, who, record) = (&context.locale, sent.one("who"), sent.some("record").unwrap_or(ME));
    let peer = context.peer(who).await?;
    let mut fields = things::in_order(&context.items(ReadFields::new([record])).await?);
    fields.retain(|field| !["/their_id", CONCLUDED].iter().any(|end| field.path.ends_with(end)));
    let all = of_fields(locale, &fields);
    let content = html! {
        (back("/requests", locale.say("page-requests")))
        form.stack method="post" action=(context.to("/requests/correct")) {
            input type="hidden" name="who" value=(who);
            input type="hidden" name="record" value=(record);
            fieldset.part {
                legend { h1 { (locale.about("page-correct-title", who)) } }
                p.soft { (identity(locale, &peer)) }
                p {
                    (locale.about("page-correct-how", who)) " "
                    (locale.link(record_path(record), "page-correct-first"))
                }
                div.asked {
                    @for thing in &all { (tick(locale, &thing.selectors.join(" "), &thing.label, &thing.value, false)) }
                }
            }
            div.field {
                label for="text" { (locale.say("page-request-text")) }
                input #text type="text" name="text" maxlength="500";
            }
            (locale.note("page-ask-cannot-undo", msg!("page-correct-keeps", peer = who)))
            (locale.submit_or("page-request-send", "/requests", "page-not-now"))
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("right-rectify"), &content))
}

async fn correct(context: PageContext, sent: FormData) -> PageResult {
    let paths: Vec<&str> = sent.all("what").into_iter().flat_map(|paths| paths.split(' ')).collect();
    if paths.is_empty() && sent.one("text").is_empty() {
        let form = correct_path(sent.one("who"), sent.one("record"));
        return Ok(context.tell(&form, context.locale.say("page-answer-tick-one")));
    }
    let who = context.peer(sent.one("who")).await?.id;
    let new = RequestRight::new(who, RightWord::Rectify).paths(paths).text(sent.one("text"));
    let answer = match context.try_call(&new).await {
        Err(allod_client::ClientError::Answered(error)) if error.id == "peer-too-old" => {
            context.say_next(context.locale.about("letter-too-old", sent.one("who")));
            let lang = context.locale.lang().as_str();
            context.call(WriteLetter::new(new.who, new.right).paths(new.paths).text(new.text).lang(lang)).await?
        }
        other => other.map_err(|error| context.trouble(&error))?,
    };
    Ok(go(&allod_messages::rights::path(&answer.request.request)))
}
