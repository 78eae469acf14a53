//! My data: what there is, found, read, changed in place, with who has it and how it came.

use std::collections::BTreeSet;

use axum::{
    Router,
    extract::{Path, Query},
    response::{IntoResponse, Redirect},
    routing::{get, post},
};
use futures::future::join_all;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    page::{
        Page,
        door::{Guest, Then},
        frame::{Field, Room, Sent, Shown, Trouble, back, company, tally},
        json::{items, list, number, text, time},
        lent::Lent,
        places::{data_places, record_path, take_back_path},
        records::{beside, indexed, own_details},
        speech::{Speech, bdi, marked},
        things::{self, ME, field_label, kind_label, parts},
    },
};

/// Records of a kind on one page.
const RECORDS_SHOWN: usize = crate::page::paging::LINES;
/// Companies that are named under one value.
const HOLDERS_SHOWN: usize = 5;
/// Kinds that a person can add by hand, in the order in which they are offered.
const ADDED: [&str; 5] = ["address", "contact", "identity", "preference", "document"];
/// What is asked for each of them; the rest can be added to the record.
const FIELDS_ASKED: [&[&str]; 5] = [
    &["label", "street", "postcode", "city", "country"],
    &["name", "phone", "email", "street", "postcode", "city", "birthday"],
    &["document_type", "document_number", "given_names", "family_name", "issued", "expires"],
    &["name", "value", "note"],
    &["title", "category", "date", "expires", "amount", "currency"],
];
/// Kinds that Allod keeps itself, each with the screen that shows them and that screen's name.
const OWN_SCREENS: [(&str, &str, &str); 4] = [
    ("company", "/companies", "page-place-companies"),
    ("request", "/requests", "page-requests"),
    ("terms", "/terms", "terms-page"),
    ("rule", "/rules", "page-rules"),
];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/data", get(all))
        .route("/data/{kind}", get(of_kind))
        .route("/data/{kind}/{id}", get(record))
        .route("/add", get(add).post(added))
        .route("/set", post(set))
        .route("/set/again", post(set_again))
        .route("/remove", get(remove_first).post(remove))
        .route("/me", post(me))
}

#[derive(Deserialize)]
struct Asked {
    #[serde(default)]
    q: String,
}

/// The screen, and its name, that stands in for the raw records of this kind or path.
fn own_screen(path: &str) -> Option<(&'static str, &'static str)> {
    OWN_SCREENS.into_iter().find(|(kind, ..)| *kind == parts(path).0).map(|(_, screen, name)| (screen, name))
}

fn search_box(speech: &Speech, value: &str) -> Markup {
    crate::page::frame::search_form(speech, "/data", ["page-data-search", "page-data-search-for"], value)
}

async fn all(guest: Guest, Query(asked): Query<Asked>) -> Shown {
    if !asked.q.trim().is_empty() {
        return found(&guest, asked.q.trim()).await;
    }
    let kinds = indexed(&guest, &Url::new("/v1/kinds")).await?;
    let mine = own_details(&guest).await?;
    let lent = Lent::all(&guest).await?;
    let speech = &guest.speech;
    let content = html! {
        div.top { h1 { (speech.word("page-place-data")) } (data_places(speech, "/data")) }
        (search_box(speech, ""))
        ul.ledger {
            li {
                div.row { h2.name { a href=(record_path(ME)) { (speech.word("page-about-me")) } } (who_has_some(speech, &lent, things::is_mine)) }
                p.yours {
                    @if mine.is_empty() { span.soft { (speech.word("page-value-none")) } }
                    @for (place, thing) in things::gather(speech, mine.iter().map(|field| (text(&field["path"]), Some(field)))).iter().take(4).enumerate() {
                        @if place > 0 { ", " }
                        @if thing.selectors.iter().any(|path| !lent.holders(path).is_empty()) { (marked(&thing.value)) } @else { (thing.value) }
                    }
                }
            }
            @for kind in items(&kinds) {
                @let name = text(&kind["kind"]);
                @let others = number(&kind["records"]).saturating_sub(u64::from(name == "contact" && !mine.is_empty()));
                @if let Some((screen, title)) = own_screen(name) {
                    li { h2.name { a href=(screen) { (speech.word(title)) } } }
                } @else if others > 0 {
                    li {
                        div.row { h2.name { a href={ "/data/" (name) } { (kind_label(speech, name)) } } (who_has_some(speech, &lent, |path| parts(path).0 == name && !things::is_mine(path))) }
                        @let counted = format!("page-records-{name}");
                        p.yours { (speech.say(if speech.has(&counted) { &counted } else { "page-records" }, [("count", others.into())])) }
                    }
                }
            }
        }
        details {
            summary.button.second { (speech.word("page-add")) }
            form.opened action="/add" {
                div.field { label for="kind" { (speech.word("page-add-what")) } select #kind name="kind" { @for kind in ADDED { option value=(kind) { (speech.word(&format!("page-add-{kind}"))) } } } }
                div.actions { button { (speech.word("page-go-on")) } }
            }
        }
    };
    Ok(guest.screen(Room::Data, &speech.text("page-place-data", []), &content))
}

/// "4 companies have some of it", or that nobody has.
fn who_has_some(speech: &Speech, lent: &Lent, is_of_it: impl Fn(&str) -> bool) -> Markup {
    let count =
        lent.by_company().iter().filter(|holding| holding.selectors.iter().any(|selector| is_of_it(selector))).count();
    html! { p.end.until { (tally(count)) (speech.say("page-have-some", [("count", count.into())])) } }
}

async fn found(guest: &Guest, words: &str) -> Shown {
    let answer =
        indexed(guest, &Url::new("/v1/search").with("q", words).with("limit", &RECORDS_SHOWN.to_string())).await?;
    let (speech, lent) = (&guest.speech, Lent::all(guest).await?);
    let screen_of = |field: &Value| own_screen(text(&field["path"]));
    let screens: BTreeSet<_> = items(&answer).iter().filter_map(screen_of).collect();
    let found: Vec<&Value> = items(&answer).iter().filter(|field| screen_of(field).is_none()).collect();
    let (count, is_all) = (screens.len() + found.len(), items(&answer).len() < RECORDS_SHOWN);
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        div.top { h1 { (speech.say(if is_all { "page-found-title" } else { "page-found-many" }, [("count", count.into()), ("words", bdi(words).into())])) } }
        (search_box(speech, words))
        ul.ledger {
            @for (screen, title) in screens { li { a href=(screen) { (speech.word(title)) } } }
            @for field in found {
                @let path = text(&field["path"]);
                @let (kind, _, name) = parts(path);
                @let (holders, beside) = (lent.holders(path).len(), beside(speech, &field["beside"]));
                li {
                    div.row {
                        a.yours href=(record_path(path)) { @let shown = hits(&things::value(speech, field), words); @if holders > 0 { (marked(shown)) } @else { (shown) } }
                        p.end.until { (speech.say("page-have", [("count", holders.into())])) }
                    }
                    p.small.soft { @if things::is_mine(path) { (speech.word("page-about-me")) } @else { (kind_label(speech, kind)) } ", " (field_label(speech, kind, name)) @if let Some(of) = field["record"].as_str() { ", " (bdi(of)) } @if !beside.is_empty() { ", " (beside) } }
                }
            }
        }
        p.soft { (speech.word("page-found-not")) }
    };
    Ok(guest.screen(Room::Data, words, &content))
}

/// The text with what was searched for in bold.
pub fn hits(value: &str, words: &str) -> Markup {
    let shown = things::shortened(value);
    let lower = shown.to_lowercase();
    let first = words.split_whitespace().next().unwrap_or_default().to_lowercase();
    // Only where small letters take the same room: else the places would not be those of the text.
    match lower.find(&first).filter(|_| lower.len() == shown.len() && !first.is_empty()) {
        Some(start) if shown.is_char_boundary(start) && shown.is_char_boundary(start + first.len()) => {
            let end = start + first.len();
            html! { (&shown[..start]) b { (&shown[start..end]) } (&shown[end..]) }
        }
        _ => html! { (shown) },
    }
}

async fn of_kind(guest: Guest, Path(kind): Path<String>) -> Shown {
    if let Some((screen, _)) = own_screen(&kind) {
        return Ok(Redirect::to(screen).into_response());
    }
    let url = Url::new("/v1/kinds").part(&kind).with("skip", &guest.skipped().to_string());
    let listed = indexed(&guest, &url.with("limit", &(RECORDS_SHOWN + 1).to_string())).await?;
    let records = items(&listed);
    if records.is_empty() {
        guest.said.iter().for_each(|said| guest.say_next(said.clone()));
        return Ok(Redirect::to("/data").into_response());
    }
    let speech = &guest.speech;
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        div.top { h1 { (kind_label(speech, &kind)) } }
        (search_box(speech, ""))
        ul.ledger {
            @for record in records.iter().take(RECORDS_SHOWN).filter(|record| text(&record["record"]) != ME) {
                li { div.row { h2.name { a href=(record_path(text(&record["record"]))) { (bdi(&name_of(speech, record))) } } p.end.soft { (beside(speech, &record["fields"])) } } }
            }
        }
        (guest.pager(guest.skipped() + records.len()))
    };
    Ok(guest.screen(Room::Data, &kind_label(speech, &kind), &content))
}

/// What a person would call a record.
fn name_of(speech: &Speech, record: &Value) -> String {
    const NAMES: [&str; 9] = [
        "name",
        "label",
        "title",
        "counterparty",
        "description",
        "document_type",
        "given_name",
        "organisation",
        "item",
    ];
    let fields = &record["fields"];
    let named = NAMES.iter().map(|name| things::value(speech, &fields[*name])).find(|name| !name.is_empty());
    things::shortened(named.as_deref().unwrap_or_else(|| parts(text(&record["record"])).1))
}

async fn record(guest: Guest, Path((kind, id)): Path<(String, String)>) -> Shown {
    if let Some((screen, _)) = own_screen(&kind) {
        return Ok(Redirect::to(screen).into_response());
    }
    let path = format!("{kind}/{id}");
    let fields = match guest.page.client().get(&Url::new("/v1/fields").with("path", &path)).await {
        Ok(answer) => things::in_order(items(&answer)),
        Err(ClientError::Answered(error)) if error["code"] == "not_found" && path == ME => Vec::new(),
        Err(error) => return Err(guest.trouble(&error)),
    };
    let lent = Lent::all(&guest).await?;
    let following = lent.following();
    let others = if path == ME { crate::nouns::companies::page::without_allod(&guest).await? } else { Vec::new() };
    let histories = join_all(guest.paged(&fields).iter().map(|field| history(&guest, field))).await;
    let speech = &guest.speech;
    let title = title_of(speech, &path, &fields);
    let (up, up_name) = if path == ME || fields.is_empty() {
        ("/data".to_owned(), speech.text("page-place-data", []))
    } else {
        (format!("/data/{kind}"), kind_label(speech, &kind))
    };
    let content = html! {
        (back(&up, up_name))
        div.top { h1 { (bdi(&title)) } p { (speech.word("page-record-marked")) } }
        dl.record {
            @for (place, (field, versions)) in guest.paged(&fields).iter().zip(&histories).enumerate() { (one_field(&guest, [&lent, &following], crate::nouns::companies::page::holders(&others, text(&field["path"])), place, field, versions)) }
        }
        (guest.pager(fields.len()))
        @if path == ME { p { a href="/move" { (speech.word("page-move-link")) } } }
        details open[fields.is_empty()] {
            summary.button.second { (speech.word("page-add-line")) }
            form.opened method="post" action=(guest.to("/set")) {
                input type="hidden" name="record" value=(path);
                div.field { label for="what" { (speech.word("page-add-what")) } input #what name="what" list="known" required; datalist #known { @for name in known(speech, &kind) { option value=(name) {} } } }
                (Field { name: "is", label: speech.word("page-write-down"), kind: "text", complete: "off", value: "" })
                div.actions { button { (speech.word("page-keep")) } }
            }
        }
        @if path != ME && !fields.is_empty() { p { a href=(Url::new("/remove").with("path", &path).as_str()) { (speech.word("page-remove-record")) } } }
    };
    Ok(guest.screen(Room::Data, &title, &content))
}

fn title_of(speech: &Speech, record: &str, fields: &[Value]) -> String {
    if record == ME {
        return speech.text("page-about-me", []);
    }
    let by_name: serde_json::Map<String, Value> =
        fields.iter().map(|field| (parts(text(&field["path"])).2.to_owned(), field.clone())).collect();
    name_of(speech, &json!({ "record": record, "fields": by_name }))
}

async fn history(guest: &Guest, field: &Value) -> Vec<Value> {
    if number(&field["version"]) < 2 {
        return vec![field.clone()];
    }
    let url = Url::new("/v1/history").with("path", text(&field["path"])).with("limit", "50");
    // A record is shown without its past rather than not at all.
    guest.page.client().get(&url).await.map_or_else(|_| vec![field.clone()], |answer| items(&answer).to_vec())
}

fn known(speech: &Speech, kind: &str) -> Vec<String> {
    let schema =
        allod_protocol::path::Kind::parse(kind).ok().and_then(|kind| allod_protocol::schema::Schema::of(&kind));
    schema
        .into_iter()
        .flat_map(|schema| &schema.fields)
        .map(|field| field_label(speech, kind, field.name.as_str()))
        .collect()
}

fn one_field(
    guest: &Guest,
    [lent, following]: [&Lent; 2],
    (sure, maybe): (usize, usize),
    place: usize,
    field: &Value,
    versions: &[Value],
) -> Markup {
    let speech = &guest.speech;
    let path = text(&field["path"]);
    let (kind, _, name) = parts(path);
    let (label, value) = (field_label(speech, kind, name), things::value(speech, field));
    let (holders, told) = (lent.holders(path), following.holders(path));
    let (group, input) = (format!("field{place}"), format!("value{place}"));
    let is_long = value.len() > 80 || text(&field["value"]).contains('\n');
    let written = field["value"].as_str().map_or_else(|| field["value"].to_string(), str::to_owned);
    html! {
        div {
            dt { (label) }
            dd.value { @if holders.len() + sure == 0 { (value) } @else { (marked(&value)) } }
            dd.drawers {
                @if field["type"] != "bytes" {
                    details name=(group) {
                        summary { (speech.word("page-change")) span.unseen { " " (label) } }
                        form.opened method="post" action=(guest.to("/set")) {
                            input type="hidden" name="path" value=(path);
                            div.field {
                                label for=(input) { (label) @if !told.is_empty() { " " span.hint { (speech.say("page-change-goes", [("peers", names(speech, &told).into()), ("count", told.len().into())])) } } }
                                @if is_long { textarea id=(input) name="value" { (written) } } @else { input type=(if field["type"] == "date" { "date" } else { "text" }) id=(input) name="value" value=(if field["type"] == "decimal" || field["type"] == "boolean" { &value } else { &written }); }
                            }
                            div.actions { button { (speech.word("page-save")) } a href=(Url::new("/remove").with("path", path).as_str()) { (speech.word("page-remove")) } }
                        }
                    }
                }
                details name=(group) {
                    summary {
                        @if holders.len() + sure == 0 && maybe > 0 { (speech.say("page-having-may", [("count", maybe.into())])) }
                        @else { (speech.say("page-have", [("count", (holders.len() + sure).into())])) }
                    }
                    div.opened {
                        @if sure + maybe > 0 { p { a href=(Url::new("/companies").with("has", path).as_str()) { (speech.word("page-having-see")) } } }
                        @else if holders.is_empty() { p { (speech.word("page-have-nobody")) } }
                        ul.tight {
                            @if holders.len() > HOLDERS_SHOWN { li { a href=(Url::new("/companies").with("has", path).as_str()) { (speech.say("page-all-companies", [("count", holders.len().into())])) } } }
                            @for (peer, until) in holders.iter().take(HOLDERS_SHOWN) {
                                li.row { (company(peer)) span.end.until { (speech.until(*until)) " " a href=(take_back_path(peer, &[path.to_owned()])) { (speech.word("page-take-back")) span.unseen { " " (speech.say("page-from", [("peer", (*peer).into())])) } } } }
                            }
                        }
                    }
                }
                details name=(group) {
                    summary { (source(speech, field)) }
                    div.opened {
                        ul.happened {
                            @for version in versions {
                                li { time { (time(&version["at"]).map(|at| speech.moment(at)).unwrap_or_default()) } p { span.yours { (things::value(speech, version)) } br; span.small.soft { (source(speech, version)) } } }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn names(speech: &Speech, holders: &[(&str, Option<allod_protocol::time::Timestamp>)]) -> Markup {
    speech.some_of(&holders.iter().map(|(peer, _)| bdi(peer)).collect::<Vec<_>>())
}

/// "typed by you", "from contacts.vcf", "from Clairval".
fn source(speech: &Speech, field: &Value) -> Markup {
    match text(&field["source"]) {
        "typed" => speech.word("page-source-typed"),
        source => {
            let name = source.split_once(':').map_or(source, |(_, name)| name);
            speech.say("page-source-file", [("file", name.into())])
        }
    }
}

/// Writes fields, and says who has the new ones.
///
/// # Errors
/// The page that says what went wrong.
pub async fn write(guest: &Guest, fields: &[(String, &str)], then: &str) -> Result<Value, Trouble> {
    let items: Vec<Value> = fields.iter().map(|(path, value)| json!({ "path": path, "text": value })).collect();
    guest.try_post(&Url::new("/v1/set"), json!({ "items": items })).await.map_err(|error| match error {
        ClientError::Answered(error) if error["code"] != "locked" => not_kept(guest, fields, &error, then).into(),
        error => guest.trouble(&error),
    })
}

/// "Saved. Clairval has the new one."
#[must_use]
pub fn saved(speech: &Speech, answer: &Value) -> Markup {
    let told = |state: &str| -> Vec<Markup> {
        list(&answer["told"])
            .iter()
            .filter(|told| told["state"] == state)
            .map(|told| bdi(text(&told["peer"])))
            .collect()
    };
    let (have, wait) = (told("delivered"), told("queued"));
    html! {
        span.best { (speech.word("page-saved")) }
        @if !have.is_empty() { " " (speech.say("page-saved-have", [("peers", speech.some_of(&have).into()), ("count", have.len().into())])) }
        @if !wait.is_empty() { " " (speech.say("page-saved-wait", [("peers", speech.some_of(&wait).into()), ("count", wait.len().into())])) }
    }
}

async fn set(guest: Guest, sent: Sent) -> Shown {
    let path = match sent.one("path") {
        "" => format!(
            "{}/{}",
            sent.one("record"),
            field_named(&guest.speech, parts(sent.one("record")).0, sent.one("what"))
        ),
        path => path.to_owned(),
    };
    let value = if sent.one("path").is_empty() { sent.one("is") } else { sent.one("value") };
    let then = record_path(&path);
    let answer = write(&guest, &[(path, value)], &then).await?;
    guest.say_next(saved(&guest.speech, &answer));
    Ok(Redirect::to(&then).into_response())
}

/// What was typed stays: it is there to be tried again.
fn not_kept(guest: &Guest, fields: &[(String, &str)], error: &Value, then: &str) -> axum::response::Response {
    let speech = &guest.speech;
    let label = |path: &str| field_label(speech, parts(path).0, parts(path).2);
    let wrong = fields.iter().position(|(path, _)| error["facts"]["path"] == *path).unwrap_or(0);
    let title = speech.text("page-not-kept", [("thing", label(&fields[wrong].0).into())]);
    let example = format!("page-write-{}", text(&error["facts"]["expected"]));
    let why = if speech.has(&example) { speech.text(&example, []) } else { guest.reason(error) };
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        div.top { h1 { (title) } }
        div.note.bad role="alert" { p { (speech.word("page-trouble-safe")) " " b #said { (why) } } }
        form.part method="post" action=(guest.to(Url::new("/set/again").with("then", then).as_str())) {
            @for (place, (path, value)) in fields.iter().enumerate() {
                (Field { name: path, label: html! { (label(path)) }, kind: "text", complete: "off", value }.checked(place == wrong))
            }
            div.actions { button { (speech.word("page-try-again")) } }
        }
    };
    guest.question(Room::Data, &title, &content)
}

async fn set_again(guest: Guest, Query(then): Query<Then>, sent: Sent) -> Shown {
    let typed = sent.pairs().iter().map(|(path, value)| (path.clone(), value.trim()));
    let fields: Vec<(String, &str)> = typed.filter(|(_, value)| !value.is_empty()).collect();
    if !fields.is_empty() {
        guest.say_next(saved(&guest.speech, &write(&guest, &fields, &then.path()).await?));
    }
    Ok(Redirect::to(&then.path()).into_response())
}

/// The field that a person means by these words: that of the schema with this label, else a name made of them.
fn field_named(speech: &Speech, kind: &str, words: &str) -> String {
    let schema =
        allod_protocol::path::Kind::parse(kind).ok().and_then(|kind| allod_protocol::schema::Schema::of(&kind));
    let wanted = words.to_lowercase();
    let known = schema.and_then(|schema| {
        let is_it = |name: &str| field_label(speech, kind, name).to_lowercase() == wanted;
        schema.fields.iter().find(|field| is_it(field.name.as_str()) || field.also.contains(&wanted))
    });
    known.map_or_else(|| crate::import::field_name(words), |field| field.name.as_str().to_owned())
}

#[derive(Deserialize)]
struct Kind {
    #[serde(default)]
    kind: String,
}

async fn add(guest: Guest, Query(Kind { kind }): Query<Kind>) -> Shown {
    if !ADDED.contains(&kind.as_str()) {
        return Ok(Redirect::to("/data").into_response());
    }
    let speech = &guest.speech;
    let schema =
        allod_protocol::path::Kind::parse(&kind).ok().and_then(|kind| allod_protocol::schema::Schema::of(&kind));
    let asked = ADDED.iter().position(|added| *added == kind).map_or(&[][..], |place| FIELDS_ASKED[place]);
    let fields = asked.iter().filter_map(|name| schema?.fields.iter().find(|field| field.name.as_str() == *name));
    let title = speech.text(&format!("page-add-{kind}"), []);
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        form.stack method="post" action=(guest.to("/add")) {
            input type="hidden" name="kind" value=(kind);
            div.part {
                div.top { h1 { (title) } p.lead { (speech.word("page-add-lead")) } }
                @for field in fields {
                    @let input = if field.value_type.as_str() == "date" { "date" } else { "text" };
                    (Field { name: field.name.as_str(), label: html! { (field_label(speech, &kind, field.name.as_str())) }, kind: input, complete: "off", value: "" })
                }
            }
            div.actions { button { (speech.word("page-keep")) } a href="/data" { (speech.word("page-not-now")) } }
        }
    };
    Ok(guest.question(Room::Data, &title, &content))
}

async fn added(guest: Guest, sent: Sent) -> Shown {
    let kind = sent.one("kind");
    let typed: Vec<&(String, String)> =
        sent.pairs().iter().filter(|(name, value)| name != "kind" && !value.trim().is_empty()).collect();
    let Some((_, first)) = typed.first() else {
        guest.say_next(guest.speech.word("page-add-nothing"));
        return Ok(Redirect::to(&format!("/add?kind={kind}")).into_response());
    };
    let record = format!("{kind}/{}", free_id(&guest, kind, first).await?);
    let fields: Vec<(String, &str)> =
        typed.iter().map(|(name, value)| (format!("{record}/{name}"), value.trim())).collect();
    let answer = write(&guest, &fields, &record_path(&record)).await?;
    guest.say_next(saved(&guest.speech, &answer));
    Ok(Redirect::to(&record_path(&record)).into_response())
}

/// An id like what was written, which nothing has yet.
async fn free_id(guest: &Guest, kind: &str, like: &str) -> Result<String, Trouble> {
    let base = crate::import::record_name(like);
    for number in 1..1_000 {
        let id = if number == 1 { base.clone() } else { format!("{base}-{number}") };
        let is_free = match guest.page.client().get(&Url::new("/v1/fields").with("path", &format!("{kind}/{id}"))).await
        {
            Ok(_) => false,
            Err(ClientError::Answered(error)) if error["code"] == "not_found" => true,
            Err(error) => return Err(guest.trouble(&error)),
        };
        if is_free && format!("{kind}/{id}") != ME {
            return Ok(id);
        }
    }
    Ok(format!("{base}-{}", &crate::page::letters()[..8]))
}

#[derive(Deserialize)]
struct Removed {
    #[serde(default)]
    path: String,
}

async fn remove_first(guest: Guest, Query(Removed { path }): Query<Removed>) -> Shown {
    if path.is_empty() {
        return Ok(Redirect::to("/data").into_response());
    }
    let lent = Lent::all(&guest).await?;
    let speech = &guest.speech;
    let (kind, id, name) = parts(&path);
    let what = if name.is_empty() {
        let fields = guest.get(&Url::new("/v1/fields").with("path", &path)).await?;
        title_of(speech, &path, items(&fields))
    } else {
        field_label(speech, kind, name)
    };
    let record = format!("{kind}/{id}/");
    let holders: Vec<Markup> = lent
        .by_company()
        .iter()
        .filter(|holding| {
            holding.selectors.iter().any(|selector| {
                crate::page::lent::covers(selector, &path) || (name.is_empty() && selector.starts_with(&record))
            })
        })
        .map(|holding| bdi(&holding.peer))
        .collect();
    let content = html! {
        (back(&record_path(&path), speech.word("page-place-data")))
        div.top { h1 { (speech.say("page-remove-title", [("thing", (&what).into())])) } }
        ul.terms {
            li { span { (speech.word("page-remove-gone")) } }
            @if !holders.is_empty() { li { span { (speech.say("page-remove-told", [("peers", speech.some_of(&holders).into()), ("count", holders.len().into())])) } } }
        }
        form.actions method="post" action=(guest.to("/remove")) {
            input type="hidden" name="path" value=(path);
            button { (speech.word("page-remove-do")) }
            a href=(record_path(&path)) { (speech.word("page-remove-not")) }
        }
    };
    Ok(guest.question(Room::Data, &what, &content))
}

async fn remove(guest: Guest, sent: Sent) -> Shown {
    let path = sent.one("path");
    guest.post(&Url::new("/v1/remove"), json!({ "path": path })).await?;
    guest.say_next(html! { span.best { (guest.speech.word("page-removed")) } });
    let (kind, id, name) = parts(path);
    let is_gone = guest.page.client().get(&Url::new("/v1/fields").with("path", &format!("{kind}/{id}"))).await.is_err();
    Ok(Redirect::to(&if name.is_empty() || is_gone { format!("/data/{kind}") } else { record_path(path) })
        .into_response())
}

/// The person's own details, from whichever form they were written in.
async fn me(guest: Guest, Query(then): Query<Then>, sent: Sent) -> Shown {
    let typed = sent.pairs().iter().filter(|(_, value)| !value.trim().is_empty());
    let fields: Vec<(String, &str)> = typed.map(|(name, value)| (format!("{ME}/{name}"), value.trim())).collect();
    if !fields.is_empty() {
        let answer = write(&guest, &fields, &then.path()).await?;
        let said = if list(&answer["told"]).is_empty() {
            html! { span.best { (guest.speech.word("page-details-kept")) } }
        } else {
            saved(&guest.speech, &answer)
        };
        guest.say_next(said);
    }
    Ok(Redirect::to(&then.path()).into_response())
}

#[cfg(test)]
mod tests {
    use super::own_screen;

    #[test]
    fn what_allod_keeps_itself_leads_to_its_own_screen() {
        assert_eq!(own_screen("request/r-1/steps.0.letter.to"), Some(("/requests", "page-requests")));
        assert_eq!(own_screen("rule"), Some(("/rules", "page-rules")));
        assert_eq!(own_screen("company_log/1"), None);
    }
}
