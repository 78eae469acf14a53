//! Companies, and one of them: what it has, how it used that, what it lends, and how to end it.

use std::collections::BTreeMap;

use axum::{
    Router,
    extract::Path,
    response::{IntoResponse, Redirect},
    routing::{get, post},
};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    Page,
    door::Guest,
    frame::{self, Field, Room, Sent, Shown, back, company, company_path, local, tally},
    happened,
    json::{items, number, text, texts, time},
    lent::{Holding, Lent},
    speech::{Speech, bdi, marked},
    things::{self, gather},
    today::{asks_title, open_asks},
};
use crate::client::Url;

/// Values of one company that a page shows; the rest is in its list.
const VALUES_SHOWN: usize = 200;
const PLACES: [(&str, &str); 2] = [("/companies", "page-companies-all"), ("/connect", "page-companies-connect")];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/companies", get(all))
        .route("/companies/{peer}", get(one))
        .route("/companies/{peer}/name", post(rename))
        .route("/companies/{peer}/resume", post(resume))
        .route("/companies/{peer}/end", get(end_first).post(end))
}

/// The places inside Companies.
#[must_use]
pub fn places(speech: &Speech, here: &str) -> Markup {
    local(speech, "page-place-companies", here, &PLACES)
}

/// How many things, and "4 things until 3 March".
#[must_use]
pub fn things_until(speech: &Speech, holding: &Holding) -> (usize, Markup) {
    let selectors = holding.selectors.iter().map(|selector| (selector.as_str(), None));
    let count = gather(speech, selectors).len();
    (count, speech.say("page-things-until", [("count", count.into()), ("until", speech.until(holding.until).into())]))
}

async fn all(guest: Guest) -> Shown {
    let peers = guest.get(&Url::new("/v1/peers")).await?;
    let (lent, asks) = (Lent::all(&guest).await?, open_asks(&guest).await?);
    let speech = &guest.speech;
    let holdings: BTreeMap<String, Holding> =
        lent.by_company().into_iter().map(|holding| (holding.peer.clone(), holding)).collect();
    let peers: Vec<&Value> = items(&peers).iter().filter(|peer| peer["state"] != "closed").collect();
    let content = html! {
        div.top {
            h1 { (speech.say("page-companies-title", [("count", holdings.len().into())])) }
            (places(speech, "/companies"))
            @if peers.is_empty() {
                p.lead { (speech.word("page-companies-empty")) }
                div.actions { a.button href="/connect" { (speech.word("page-connect-title")) } }
            }
        }
        ul.ledger {
            @for peer in &peers {
                @let name = text(&peer["peer"]);
                li {
                    div.row {
                        h2.name { (company(name)) }
                        p.end.until {
                            @match holdings.get(name) {
                                Some(holding) => { (tally(things_until(speech, holding).0)) (things_until(speech, holding).1) }
                                None => (speech.word("page-has-nothing")),
                            }
                        }
                    }
                    @for ask in asks.iter().filter(|ask| text(&ask["peer"]) == name).take(1) {
                        p { b { (asks_title(speech, ask)) } " " a href={ "/asks/" (text(&ask["ask"])) } { (speech.word("page-ask-see")) } }
                    }
                    @if let Some(state) = standing(speech, peer) { p { (state) } }
                }
            }
        }
        @if !peers.is_empty() { div.actions { a.button href="/connect" { (speech.word("page-connect-title")) } } }
    };
    Ok(guest.screen(Room::Companies, &speech.text("page-place-companies", []), &content))
}

/// What is out of the ordinary with a company; nothing if nothing is.
fn standing(speech: &Speech, peer: &Value) -> Option<Markup> {
    let name = bdi(text(&peer["peer"]));
    match text(&peer["state"]) {
        "frozen" => Some(speech.say("page-company-frozen", [("peer", name.into())])),
        "restored" => Some(speech.say("page-company-paused", [("peer", name.into())])),
        "pending" => Some(speech.word("page-company-pending")),
        _ if peer["online"] == true => super::concerns::about(speech, peer),
        _ => {
            let since = time(&peer["last_seen"]).map(|at| speech.moment(at)).unwrap_or_default();
            Some(speech.say("page-company-away", [("since", since.into())]))
        }
    }
}

async fn one(guest: Guest, Path(name): Path<String>) -> Shown {
    let peer = guest.get(&Url::new("/v1/peers").part(&name)).await?;
    let lent = Lent::to(&guest, &name).await?;
    let events = happened::of_late(&guest, Some(&name), 92, 8).await?;
    let used = guest.all(&Url::new("/v1/used").with("peer", &name), 5_000).await?;
    let held = guest.all(&Url::new("/v1/grants").with("direction", "held").with("peer", &name), 1_000).await?;
    let told = told_us(&guest, &name, &held).await?;
    let holding = lent.by_company().pop();
    let values = values(&guest, &lent).await?;
    let speech = &guest.speech;
    let shown = bdi(&name);
    let count = gather(speech, values.iter().map(|(selector, value)| (selector.as_str(), value.as_ref()))).len();
    let heard = time(&peer["last_seen"]).map(|at| speech.moment(at)).unwrap_or_default();
    let since = time(&peer["since"]).map(|at| speech.date(at)).unwrap_or_default();
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        div.top {
            h1 { (speech.say("page-company-title", [("peer", shown.clone().into()), ("count", count.into())])) }
            @if let Some(holding) = &holding { p.lead { (why(speech, &lent, holding)) } }
            p.soft {
                (speech.say("page-company-since", [("since", since.into()), ("heard", heard.into())]))
                " " (speech.say("page-calls-itself", [("name", text(&peer["calls_itself"]).into())]))
            }
            @if let Some(state) = standing(speech, &peer) { div.note { p { (state) } @if peer["state"] == "restored" { (resume_form(&guest, &name)) } } }
        }
        @if count > 0 {
            section.part {
                (values_list(speech, &name, &values, &used))
                div.actions { a.button.second href=(take_back_path(&name, &[])) { (speech.word("page-take-back-all")) } }
            }
        }
        (uses(speech, &name, &used))
        @if !told.is_empty() {
            section.part {
                h2 { (speech.word("page-company-told")) }
                ul.ledger {
                    @for thing in &told { li { div.row { span { (thing.label) } span.end.yours { (thing.value) } } } }
                }
            }
        }
        @if !events.is_empty() {
            section.part {
                h2 { (speech.word("page-happened-short")) }
                (happened::list(&events))
                p { a href=(Url::new("/happened").with("peer", &name).as_str()) { (speech.word("page-happened-title")) } }
            }
        }
        details {
            summary.button.second { (speech.word("page-company-rename")) }
            form.opened method="post" action=(guest.to(&format!("{}/name", company_path(&name)))) {
                (Field { name: "name", label: speech.word("page-company-call"), kind: "text", complete: "off", value: &name })
                div.actions { button { (speech.word("page-save")) } }
            }
        }
        section.note {
            h2 { (speech.say("page-end-short", [("peer", shown.clone().into())])) }
            p { (speech.say("page-end-what", [("peer", shown.into()), ("count", count.into())])) }
            p { a href={ (company_path(&name)) "/end" } { (speech.word("page-end-link")) } }
        }
    };
    Ok(guest.screen(Room::Companies, &name, &content))
}

/// Until when and for what.
fn why(speech: &Speech, lent: &Lent, holding: &Holding) -> Markup {
    let mut purposes: Vec<Markup> = Vec::new();
    for grant in lent.grants() {
        let id = format!("page-for-{}", text(&grant["purpose"]));
        let purpose = if speech.has(&id) {
            speech.word(&id)
        } else {
            html! { (text(&grant["purpose"])) }
        };
        if !purposes.iter().any(|known| known.0 == purpose.0) {
            purposes.push(purpose);
        }
    }
    speech.say(
        "page-company-why",
        [("until", speech.until(holding.until).into()), ("purposes", speech.list(&purposes).into())],
    )
}

/// The values that a company has, with the selector under which it has them.
///
/// # Errors
/// The page that says what went wrong.
pub async fn values(guest: &Guest, lent: &Lent) -> Result<Vec<(String, Option<Value>)>, frame::Trouble> {
    let selectors: Vec<String> = lent.by_company().into_iter().flat_map(|holding| holding.selectors).collect();
    if selectors.is_empty() {
        return Ok(Vec::new());
    }
    let answer = guest.post(&Url::new("/v1/preview"), json!({ "selectors": selectors })).await?;
    let fields = items(&answer);
    let mut values = Vec::new();
    for selector in selectors {
        let mut of_it = fields.iter().filter(|field| text(&field["selector"]) == selector).peekable();
        if of_it.peek().is_none() {
            values.push((selector, None));
        } else if selector.contains("/*/") {
            let count = of_it.count();
            let said = guest.speech.text("page-column-values", [("count", count.into())]);
            values.push((selector, Some(json!({ "value": said, "type": "text" }))));
        } else {
            values.extend(of_it.map(|field| (text(&field["path"]).to_owned(), Some(field.clone()))));
        }
    }
    Ok(values)
}

fn values_list(speech: &Speech, peer: &str, values: &[(String, Option<Value>)], used: &[Value]) -> Markup {
    let things = gather(speech, values.iter().map(|(selector, value)| (selector.as_str(), value.as_ref())));
    let month = crate::time_text::now().before(std::time::Duration::from_secs(30 * 86_400));
    html! {
        dl.record {
            @for thing in things.iter().take(VALUES_SHOWN) {
                @let times: u64 = used.iter()
                    .filter(|used| time(&used["at"]).is_some_and(|at| at > month))
                    .filter(|used| thing.selectors.iter().any(|selector| super::lent::covers(selector, text(&used["path"]))))
                    .map(|used| number(&used["count"])).sum();
                div {
                    dt { (thing.label) }
                    dd.value { @if thing.value.is_empty() { span.soft { (speech.word("page-value-none")) } } @else { (marked(&thing.value)) } }
                    dd.row.small {
                        span.soft { (speech.say("page-used-month", [("count", times.into())])) }
                        a.end href=(take_back_path(peer, &thing.selectors)) {
                            (speech.word("page-take-back")) span.unseen { " " (thing.label) }
                        }
                    }
                }
            }
        }
    }
}

/// The page that takes these back; all of it if none are named.
#[must_use]
pub fn take_back_path(peer: &str, selectors: &[String]) -> String {
    let url = Url::new("/take-back").with("from", peer);
    selectors.iter().fold(url, |url, selector| url.with("what", selector)).as_str().to_owned()
}

/// How often it used what it has, month by month, and this month's uses in a table.
fn uses(speech: &Speech, peer: &str, used: &[Value]) -> Markup {
    let mut months: BTreeMap<&str, u64> = BTreeMap::new();
    for use_of in used {
        *months.entry(text(&use_of["at"]).get(..7).unwrap_or_default()).or_default() += number(&use_of["count"]);
    }
    let Some((newest, times)) = months.iter().next_back().map(|(month, times)| ((*month).to_owned(), *times)) else {
        return html! {};
    };
    let mut rows: BTreeMap<(&str, &str), u64> = BTreeMap::new();
    for use_of in used.iter().filter(|used| text(&used["at"]).starts_with(&newest)) {
        *rows.entry((text(&use_of["path"]), text(&use_of["purpose"]))).or_default() += number(&use_of["count"]);
    }
    let names = speech.text("page-months", []);
    let month_name = |month: &str| {
        let number = month.get(5..7).and_then(|number| number.parse::<usize>().ok()).unwrap_or(1);
        names.split('|').nth(number.saturating_sub(1)).unwrap_or_default().to_owned()
    };
    let shown: Vec<(&str, u64)> = months.iter().rev().take(11).map(|(month, times)| (*month, *times)).collect();
    let most = shown.iter().map(|(_, times)| *times).max().unwrap_or(1).max(1);
    let step = 100.0 / 11.0;
    let title = speech.say("page-used-title", [("count", times.into()), ("month", month_name(&newest).into())]);
    html! {
        section.part #used {
            h2 { (title) }
            @if shown.len() > 1 {
                figure.chart {
                    svg height="150" role="img" aria-label=(speech.text("page-used-chart", [])) {
                        @for (place, (month, times)) in shown.iter().rev().enumerate() {
                            @let height = (*times * 100).div_ceil(most);
                            @let x = step * (place + 11 - shown.len()) as f64;
                            rect.bar.now[place + 1 == shown.len()] x=(format!("{:.2}%", x + 1.5)) y=(126 - height) width="6%" height=(height) rx="2" {}
                            text x=(format!("{:.2}%", x + 4.5)) y="145" { (month_name(month).chars().take(3).collect::<String>()) }
                        }
                        line.axis x1="0" x2="100%" y1="126" y2="126" {}
                    }
                    figcaption.soft.small { (speech.say("page-used-counted", [("peer", bdi(peer).into())])) }
                }
            }
            details {
                summary { (speech.word("page-used-see")) }
                div.opened.scroll {
                    table {
                        caption { (speech.say("page-used-caption", [("month", month_name(&newest).into())])) }
                        thead { tr { th scope="col" { (speech.word("page-used-what")) } th scope="col" { (speech.word("page-used-for")) } th.number scope="col" { (speech.word("page-used-times")) } } }
                        tbody {
                            @for ((path, purpose), times) in &rows {
                                tr {
                                    th scope="row" { (things::selector_label(speech, path)) }
                                    td { (speech.text(&format!("purpose-{purpose}"), [])) }
                                    td.number { (times) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// What the company lends us.
async fn told_us(guest: &Guest, peer: &str, held: &[Value]) -> Result<Vec<things::Thing>, frame::Trouble> {
    let active = held.iter().filter(|grant| grant["state"] == "active" && grant["mode"] != "reference");
    let records = active.flat_map(|grant| texts(&grant["selectors"])).filter(|selector| !selector.contains("/*/"));
    let paths: Vec<&str> = records.take(50).collect();
    let mut told = Vec::new();
    for path in paths {
        // One that has not come yet is no reason to show nothing.
        if let Ok(answer) = guest.page.0.client.get(&Url::new("/v1/fields").with("path", path).with("from", peer)).await
        {
            let fields = items(&answer).iter().map(|field| (text(&field["path"]), Some(field)));
            told.extend(gather(&guest.speech, fields));
        }
    }
    Ok(told)
}

async fn rename(guest: Guest, Path(name): Path<String>, sent: Sent) -> Shown {
    let to = sent.one("name");
    if to == name {
        return Ok(Redirect::to(&company_path(&name)).into_response());
    }
    guest.post(&Url::new("/v1/peers").part(&name).word("rename"), json!({ "to": to })).await?;
    guest.say_next(html! { span.best { (guest.speech.say("page-renamed", [("peer", to.into())])) } });
    Ok(Redirect::to(&company_path(to)).into_response())
}

fn resume_form(guest: &Guest, name: &str) -> Markup {
    html! {
        form.actions method="post" action=(guest.to(&format!("{}/resume", company_path(name)))) {
            button { (guest.speech.word("page-resume")) }
        }
    }
}

async fn resume(guest: Guest, Path(name): Path<String>) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("resume"), frame::nothing()).await?;
    guest.say_next(html! { span.best { (guest.speech.say("page-resumed", [("peer", bdi(&name).into())])) } });
    Ok(Redirect::to(&company_path(&name)).into_response())
}

async fn end_first(guest: Guest, Path(name): Path<String>) -> Shown {
    let (lent, speech) = (Lent::to(&guest, &name).await?, &guest.speech);
    let count = lent.by_company().first().map_or(0, |holding| things_until(speech, holding).0);
    let shown = bdi(&name);
    let content = html! {
        (back(&company_path(&name), &shown))
        div.top { h1 { (speech.say("page-end-title", [("peer", shown.clone().into())])) } }
        ul.terms {
            li { span { (speech.say("page-end-takes", [("peer", shown.clone().into()), ("count", count.into())])) } }
            li { span { (speech.say("page-end-silence", [("peer", shown.clone().into())])) } }
            li { span { (speech.say("page-end-lent-you", [("peer", shown.clone().into())])) } }
            li { span { (speech.word("page-may-remember")) } }
        }
        form.actions method="post" action=(guest.to(&format!("{}/end", company_path(&name)))) {
            button { span { (speech.say("page-end-do", [("peer", shown.into())])) } }
            a href=(company_path(&name)) { (speech.word("page-end-not")) }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-end-title", [("peer", (&name).into())]), &content))
}

async fn end(guest: Guest, Path(name): Path<String>) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("forget"), frame::nothing()).await?;
    guest.say_next(html! { span.best { (guest.speech.say("page-ended", [("peer", bdi(&name).into())])) } });
    Ok(Redirect::to("/companies").into_response())
}
