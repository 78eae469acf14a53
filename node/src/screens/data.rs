//! My data: the list of kinds, the search, and each record with who has its values and where they came from.

use std::collections::BTreeSet;

use axum::Router;
use futures::future::join_all;
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::Url,
    features::companies::{page as register, page::Holders},
    page::{
        Field, Guest, LINES, Lent, Page, Room, Sent, Shown, Speech, back, bdi, beside, company, data_places, get, go,
        indexed, items, marked, number, own_details, record_path, search_form, take_back_path, tally, text, things,
        things::{ME, field_label, kind_label, of_fields, parts},
        time,
    },
};

/// Companies that are named under one value.
const HOLDERS_SHOWN: usize = 5;
/// The kinds that a person can add by hand, each with the fields of its form. Others can be added to the record later.
pub const ADDED: [(&str, &[&str]); 5] = [
    ("address", &["label", "street", "postcode", "city", "country"]),
    ("contact", &["name", "phone", "email", "street", "postcode", "city", "birthday"]),
    ("identity", &["document_type", "document_number", "given_names", "family_name", "issued", "expires"]),
    ("preference", &["name", "value", "note"]),
    ("document", &["title", "category", "date", "expires", "amount", "currency"]),
];
/// Kinds that Allod keeps itself, each with the screen that shows them and that screen's name.
const OWN_SCREENS: [(&str, &str, &str); 4] = [
    ("company", "/companies", "page-place-companies"),
    ("request", "/requests", "page-requests"),
    ("terms", "/terms", "terms-page"),
    ("rule", "/rules", "page-rules"),
];

pub fn routes() -> Router<Page> {
    Router::new().route("/data", get(all)).route("/data/{kind}", get(of_kind)).route("/data/{kind}/{id}", get(record))
}

/// The screen, and its name, that stands in for the raw records of this kind or path.
fn own_screen(path: &str) -> Option<(&'static str, &'static str)> {
    OWN_SCREENS.into_iter().find(|(kind, ..)| *kind == parts(path).0).map(|(_, screen, name)| (screen, name))
}

fn search_box(speech: &Speech, value: &str) -> Markup {
    search_form(speech, "/data", ["page-data-search", "page-data-search-for"], value)
}

async fn all(guest: Guest, asked: Sent) -> Shown {
    if let Some(words) = asked.some("q") {
        return found(&guest, words).await;
    }
    let kinds = indexed(&guest, &Url::new("/v1/kinds")).await?;
    let mine = own_details(&guest).await?;
    let lent = Lent::all(&guest).await?;
    let (speech, others) = (&guest.speech, register::without_allod(&guest).await?);
    let holders =
        others.chunks(1).filter(|one| mine.iter().any(|field| register::holders(one, field).sure > 0)).count();
    let is_marked = |path: &String| {
        let mut fields = mine.iter().filter(|field| field["path"] == *path);
        !lent.holders(path).is_empty() || fields.any(|field| register::holders(&others, field).sure > 0)
    };
    let content = html! {
        div.top { h1 { (speech.word("page-place-data")) } (data_places(speech, "/data")) }
        (search_box(speech, ""))
        ul.ledger {
            li {
                div.row { h2.name { a href=(record_path(ME)) { (speech.word("page-about-me")) } } (who_has_some(speech, lent.having(things::is_mine).len() + holders)) }
                p.yours {
                    @if mine.is_empty() { span.soft { (speech.word("page-value-none")) } }
                    @for (place, thing) in of_fields(speech, &mine).iter().take(4).enumerate() {
                        @if place > 0 { ", " }
                        @if thing.selectors.iter().any(is_marked) { (marked(&thing.value)) } @else { (thing.value) }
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
                        div.row { h2.name { a href={ "/data/" (name) } { (kind_label(speech, name)) } } (who_has_some(speech, lent.having(|path| parts(path).0 == name && !things::is_mine(path)).len())) }
                        @let counted = format!("page-records-{name}");
                        p.yours { (speech.say(if speech.has(&counted) { &counted } else { "page-records" }, [("count", others.into())])) }
                    }
                }
            }
        }
        details {
            summary.button.second { (speech.word("page-add")) }
            form.opened action="/add" {
                div.field { label for="kind" { (speech.word("page-add-what")) } select #kind name="kind" { @for (kind, _) in ADDED { option value=(kind) { (speech.word(&format!("page-add-{kind}"))) } } } }
                div.actions { button { (speech.word("page-go-on")) } }
            }
        }
    };
    Ok(guest.screen(Room::Data, &speech.text("page-place-data", []), &content))
}

/// "4 companies have some of it", or that it is not lent.
fn who_has_some(speech: &Speech, count: usize) -> Markup {
    html! { p.end.until { (tally(count)) (speech.say("page-have-some", [("count", count.into())])) } }
}

async fn found(guest: &Guest, words: &str) -> Shown {
    let answer = indexed(guest, &Url::new("/v1/search").with("q", words).with("limit", &LINES.to_string())).await?;
    let (speech, lent) = (&guest.speech, Lent::all(guest).await?);
    let (mine, others) = (own_details(guest).await?, register::without_allod(guest).await?);
    let elsewhere =
        |path: &str| mine.iter().find(|own| own["path"] == path).map_or(0, |own| register::holders(&others, own).sure);
    let screen_of = |field: &Value| own_screen(text(&field["path"]));
    let screens: BTreeSet<_> = items(&answer).iter().filter_map(screen_of).collect();
    let found: Vec<&Value> = items(&answer).iter().filter(|field| screen_of(field).is_none()).collect();
    let (count, is_all) = (screens.len() + found.len(), items(&answer).len() < LINES);
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        div.top { h1 { (speech.say(if is_all { "page-found-title" } else { "page-found-many" }, [("count", count.into()), ("words", words.into())])) } }
        (search_box(speech, words))
        ul.ledger {
            @for (screen, title) in screens { li { a href=(screen) { (speech.word(title)) } } }
            @for field in found {
                @let path = text(&field["path"]);
                @let (kind, _, name) = parts(path);
                @let (holders, beside) = (lent.holders(path).len() + elsewhere(path), beside(speech, &field["beside"]));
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
    // The offsets only fit the original if lowercasing kept its length.
    match lower.find(&first).filter(|_| lower.len() == shown.len() && !first.is_empty()) {
        Some(start) if shown.is_char_boundary(start) && shown.is_char_boundary(start + first.len()) => {
            let end = start + first.len();
            html! { (&shown[..start]) b { (&shown[start..end]) } (&shown[end..]) }
        }
        _ => html! { (shown) },
    }
}

async fn of_kind(guest: Guest, kind: String) -> Shown {
    if let Some((screen, _)) = own_screen(&kind) {
        return Ok(go(screen));
    }
    let url = Url::new("/v1/kinds").part(&kind).with("skip", &guest.skipped().to_string());
    let listed = indexed(&guest, &url.with("limit", &(LINES + 1).to_string())).await?;
    let records = items(&listed);
    if records.is_empty() {
        guest.said.iter().for_each(|said| guest.say_next(said.clone()));
        return Ok(go("/data"));
    }
    let speech = &guest.speech;
    let content = html! {
        (back("/data", speech.word("page-place-data")))
        div.top { h1 { (kind_label(speech, &kind)) } }
        (search_box(speech, ""))
        ul.ledger {
            @for record in records.iter().take(LINES).filter(|record| text(&record["record"]) != ME) {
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

async fn record(guest: Guest, path: String) -> Shown {
    if let Some((screen, _)) = own_screen(&path) {
        return Ok(go(screen));
    }
    let (kind, url) = (parts(&path).0.to_owned(), Url::new("/v1/fields").with("path", &path));
    let fields =
        things::in_order(items(&if path == ME { guest.get_or_null(&url).await? } else { guest.get(&url).await? }));
    let lent = Lent::all(&guest).await?;
    let following = lent.following();
    let others = if path == ME { register::without_allod(&guest).await? } else { Vec::new() };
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
            @for (place, (field, versions)) in guest.paged(&fields).iter().zip(&histories).enumerate() { (one_field(&guest, [&lent, &following], register::holders(&others, field), place, field, versions)) }
        }
        (guest.pager(fields.len()))
        @if path == ME { p { a href="/move" { (speech.word("page-move-link")) } } }
        details open[fields.is_empty()] {
            summary.button.second { (speech.word("page-add-line")) }
            form.opened method="post" action=(guest.to("/set")) {
                input type="hidden" name="record" value=(path);
                div.field { label for="what" { (speech.word("page-add-what")) } input #what name="what" list="known" required; datalist #known { @for field in things::schema(&kind).iter().flat_map(|schema| &schema.fields) { option value=(field_label(speech, &kind, field.name.as_str())) {} } } }
                (Field::text("is", speech.word("page-write-down"), ""))
                div.actions { button { (speech.word("page-keep")) } }
            }
        }
        @if path != ME && !fields.is_empty() { p { a href=(Url::new("/remove").with("path", &path).as_str()) { (speech.word("page-remove-record")) } } }
    };
    Ok(guest.screen(Room::Data, &title, &content))
}

pub fn title_of(speech: &Speech, record: &str, fields: &[Value]) -> String {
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
    guest.try_get(&url).await.map_or_else(|_| vec![field.clone()], |answer| items(&answer).to_vec())
}

fn one_field(
    guest: &Guest,
    [lent, following]: [&Lent; 2],
    Holders { sure, maybe, earlier }: Holders,
    place: usize,
    field: &Value,
    versions: &[Value],
) -> Markup {
    let speech = &guest.speech;
    let path = text(&field["path"]);
    let (kind, _, name) = parts(path);
    let (label, value) = (field_label(speech, kind, name), things::value(speech, field));
    let (holders, told) = (lent.holders(path), Vec::from_iter(following.holders(path).iter().map(|(peer, _)| *peer)));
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
                                label for=(input) { (label) @if !told.is_empty() { " " span.hint { (speech.about_all("page-change-goes", &told)) } } }
                                @if is_long { textarea id=(input) name="value" { (written) } } @else { input type=(if field["type"] == "date" { "date" } else { "text" }) id=(input) name="value" value=(if field["type"] == "decimal" || field["type"] == "boolean" { &value } else { &written }); }
                            }
                            div.actions { button { (speech.word("page-save")) } a href=(Url::new("/remove").with("path", path).as_str()) { (speech.word("page-remove")) } }
                        }
                    }
                }
                details name=(group) {
                    summary {
                        @if holders.len() + sure == 0 && maybe > 0 { (speech.say("page-having-may", [("count", maybe.into())])) }
                        @else if holders.len() + sure == 0 && earlier > 0 { (speech.say("page-having-earlier", [("count", earlier.into())])) }
                        @else { (speech.say("page-have", [("count", (holders.len() + sure).into())])) }
                    }
                    div.opened {
                        @if sure + maybe + earlier > 0 { p { a href=(Url::new("/companies").with("has", path).as_str()) { (speech.word("page-having-see")) } } }
                        @else if holders.is_empty() { p { (speech.word("page-have-nobody")) } }
                        ul.tight {
                            @if holders.len() > HOLDERS_SHOWN { li { a href=(Url::new("/companies").with("has", path).as_str()) { (speech.say("page-all-companies", [("count", holders.len().into())])) } } }
                            @for (peer, until) in holders.iter().take(HOLDERS_SHOWN) {
                                li.row { (company(peer)) span.end.until { (speech.until(*until)) " " a href=(take_back_path(peer, &[path.to_owned()])) { (speech.word("page-take-back")) span.unseen { " " (speech.about("page-from", peer)) } } } }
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
