//! Companies, and one of them: what it has, how it used that, what it lends, and how to end it.

use std::collections::BTreeMap;

use axum::{
    Router,
    extract::Query,
    response::{IntoResponse, Redirect},
    routing::{get, post},
};
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    import::mail::key,
    nouns::{
        agents::page as assistants, asks::page::needs, companies::page as register, grants::page::values,
        peers::page::views,
    },
    page::{
        Page,
        door::Guest,
        frame::{self, Field, Named, Room, Sent, Shown, back, company, company_path, tally},
        happened,
        json::{items, number, text, texts, time},
        lent::{Holding, Lent},
        paging::LINES,
        places::{company_places, take_back_path},
        speech::{Speech, bdi, marked},
        things::{self, gather},
        usual,
    },
};

/// Values of one company that a page shows; the rest is in its list.
const VALUES_SHOWN: usize = 200;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/companies", get(all))
        .route("/companies/{peer}", get(one))
        .route("/companies/{peer}/name", post(rename))
        .route("/companies/{peer}/resume", post(resume))
        .route("/companies/{peer}/end", get(end_first).post(end))
}

/// How many things, and "4 things until 3 March".
#[must_use]
pub fn things_until(speech: &Speech, holding: &Holding) -> (usize, Markup) {
    let selectors = holding.selectors.iter().map(|selector| (selector.as_str(), None));
    let count = gather(speech, selectors).len();
    (count, speech.say("page-things-until", [("count", count.into()), ("until", speech.until(holding.until).into())]))
}

#[derive(serde::Deserialize)]
struct Wanted {
    /// Part of a name.
    #[serde(default)]
    q: String,
    /// A thing that they have: a word like `address`, or a path.
    has: Option<String>,
}

async fn all(guest: Guest, Query(wanted): Query<Wanted>) -> Shown {
    if let Some(what) = wanted.has.as_deref().filter(|what| !what.is_empty()) {
        return register::having(&guest, what).await;
    }
    let (overview, lent) = (guest.overview().await?, Lent::all(&guest).await?);
    let (asks, words) = (&overview.asks, wanted.q.trim().to_lowercase());
    let speech = &guest.speech;
    let holdings: BTreeMap<String, Holding> =
        lent.by_company().into_iter().map(|holding| (holding.peer.clone(), holding)).collect();
    let mut names: Vec<&str> =
        overview.companies.iter().filter(|(_, company)| !company.is_closed).map(|(name, _)| name.as_str()).collect();
    let agents = assistants::all(&guest).await?;
    names.retain(|name| agents.iter().all(|agent| agent.agent != *name));
    let lent_to = holdings.len() - agents.iter().filter(|agent| holdings.contains_key(&agent.agent)).count();
    let agents = assistants::section(&guest, &agents).await?;
    let mut others = register::without_allod(&guest).await?;
    let known = names.len() + others.len();
    others.retain(|other| key(&other.who.company).contains(&key(&words)));
    let without_allod = register::section(&guest, &others, wanted.q.trim()).await?;
    names.retain(|name| name.to_lowercase().contains(&words));
    names.sort_by_cached_key(|name| (!holdings.contains_key(*name), name.to_lowercase()));
    let peers = views(&guest, guest.paged(&names)).await?;
    let last_use =
        |name: &str| overview.companies.get(name)?.grants.iter().filter_map(|grant| time(&grant["last_use"])).max();
    let title = if !words.is_empty() {
        speech.say(
            "page-companies-found",
            [("count", (names.len() + others.len()).into()), ("words", (&wanted.q).into())],
        )
    } else if names.is_empty() && !others.is_empty() {
        speech.say("page-register-count", [("count", others.len().into())])
    } else {
        speech.say("page-companies-title", [("count", lent_to.into())])
    };
    let content = html! {
        div.top {
            h1 { (title) }
            (company_places(speech, "/companies"))
            @if known > LINES || !words.is_empty() { (frame::search_form(speech, "/companies", ["page-companies-search"; 2], &wanted.q)) }
            @else if known == 0 {
                p.lead { (speech.word("page-companies-empty")) }
                div.actions { a.button href="/connect" { (speech.word("page-connect-title")) } }
            }
        }
        @if !peers.is_empty() { ul.ledger {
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
                        p { b { (speech.say("page-company-it-asks", [("count", crate::nouns::asks::page::things(speech, ask, &[]).len().into())])) } " " a href={ "/asks/" (text(&ask["ask"])) } { (speech.word("page-ask-see")) } }
                    }
                    @if let Some(state) = crate::nouns::peers::page::first(speech, peer).or_else(|| standing(speech, peer)) { p { (state) } }
                    @else if let Some(at) = last_use(name) { p { (speech.say("page-company-used", [("when", speech.moment(at).into())])) } }
                }
            }
        } }
        (without_allod)
        (guest.pager(names.len().max(others.len())))
        @if known > 0 { div.actions { a.button href="/connect" { (speech.word("page-connect-title")) } } }
        (agents)
    };
    Ok(guest.screen(Room::Companies, &speech.text("page-place-companies", []), &content))
}

/// What is out of the ordinary with a company; nothing if nothing is.
fn standing(speech: &Speech, peer: &Value) -> Option<Markup> {
    let name = bdi(text(&peer["peer"]));
    match text(&peer["state"]) {
        "frozen" if peer["doubts"].is_array() => None,
        "frozen" => Some(speech.say("page-company-frozen", [("peer", name.into())])),
        "restored" => Some(speech.say("page-company-paused", [("peer", name.into())])),
        "closed" => Some(speech.say("page-ended", [("peer", name.into())])),
        "pending" => Some(speech.word("page-company-pending")),
        _ if peer["online"] == true => crate::page::concerns::about(speech, peer),
        _ => {
            let since = time(&peer["last_seen"])
                .or_else(|| time(&peer["since"]))
                .map(|at| speech.since(at))
                .unwrap_or_default();
            Some(speech.say("page-company-away", [("since", since.into())]))
        }
    }
}

async fn one(guest: Guest, Named(name): Named) -> Shown {
    let guest = guest.about(&name).await;
    if assistants::all(&guest).await?.iter().any(|agent| agent.agent == name) {
        return Ok(Redirect::to(&crate::nouns::agents::shown::path(&name, "")).into_response());
    }
    let peer = match guest.page.client().get(&Url::new("/v1/peers").part(&name)).await {
        Err(ClientError::Answered(error)) if error["code"] == "not_found" => return register::one(&guest, &name).await,
        peer => peer.map_err(|error| guest.trouble(&error))?,
    };
    let besides = register::besides_loans(&guest, &name).await?;
    let lent = Lent::to(&guest, &name).await?;
    let events = happened::of_late(&guest, Some(&name), 8).await?;
    let asks: Vec<Value> = guest.overview().await?.asks.iter().filter(|ask| ask["peer"] == name).cloned().collect();
    let mut used = guest.all(&Url::new("/v1/used").with("peer", &name), usize::MAX).await?;
    used.retain(|used| used["direction"] == "given");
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
            @if let Some(holding) = &holding { p.lead.sentence { (why(speech, &lent, holding)) } }
            p.soft {
                (speech.say("page-company-since", [("since", since.into()), ("heard", heard.into())]))
                " " (crate::nouns::domain::page::identity(speech, &peer))
            }
            (crate::nouns::peers::page::notes(&guest, &peer))
            @if let Some(state) = standing(speech, &peer) { div.note { p { (state) } @if peer["state"] == "restored" { (resume_form(&guest, &name)) } } }
        }
        @if !asks.is_empty() { (needs(speech, &asks)) }
        @if count > 0 {
            section.part {
                (values_list(speech, &name, &values, &used))
                div.actions { a.button.second href=(take_back_path(&name, &[])) { (speech.word("page-take-back-all")) } }
            }
        }
        (besides)
        (uses(speech, &name, &used))
        (crate::nouns::watching::page::why_form(&guest, &name, &used))
        @if !told.is_empty() {
            // Each look at these values is counted and reported, so the page does not look by itself.
            section.part data-still {
                h2 { (speech.word("page-company-told")) }
                ul.ledger {
                    @for thing in told.iter().take(LINES) { li { div.row { span { (bdi(&thing.label)) } span.end.yours { (bdi(&things::shortened(&thing.value))) } } } }
                }
            }
        }
        (crate::nouns::grants::gift_page::held(speech, &held))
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
        let purpose = if speech.has(&id) { speech.word(&id) } else { bdi(text(&grant["purpose"])) };
        if !purposes.iter().any(|known| known.0 == purpose.0) {
            purposes.push(purpose);
        }
    }
    speech.say(
        "page-company-why",
        [("until", speech.until(holding.until).into()), ("purposes", speech.list(&purposes).into())],
    )
}

fn values_list(speech: &Speech, peer: &str, values: &[(String, Option<Value>)], used: &[Value]) -> Markup {
    let things = gather(speech, values.iter().map(|(selector, value)| (selector.as_str(), value.as_ref())));
    let month = crate::time_text::rfc3339(crate::time_text::now());
    html! {
        dl.record {
            @for thing in things.iter().take(VALUES_SHOWN) {
                // The lines of an address are used together, and count once.
                @let times = thing.selectors.iter().map(|selector| used.iter()
                    .filter(|used| text(&used["at"]).get(..7) == month.get(..7) && crate::page::lent::covers(selector, text(&used["path"])))
                    .map(|used| number(&used["count"])).fold(0, u64::saturating_add)).max().unwrap_or(0);
                div {
                    dt { (bdi(&thing.label)) }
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

/// How often it used what it has, month by month, and this month's uses in a table.
fn uses(speech: &Speech, peer: &str, used: &[Value]) -> Markup {
    let months = usual::by_month(used);
    let Some((newest, times)) = months.iter().next_back().map(|(month, times)| ((*month).to_owned(), *times)) else {
        return html! {};
    };
    let mut rows: BTreeMap<(&str, &str, &str), u64> = BTreeMap::new();
    for use_of in used.iter().filter(|used| text(&used["at"]).starts_with(&newest)) {
        *rows.entry((text(&use_of["path"]), text(&use_of["purpose"]), text(&use_of["reason"]))).or_default() +=
            usual::count(use_of);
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
            @if let Some(usual) = usual::exceeded(used) { p { (speech.say("page-used-unusual", [("count", usual.into())])) } }
            @if shown.len() > 1 {
                figure.chart {
                    svg height="150" role="img" aria-label=(speech.text("page-used-chart", [])) {
                        @for (place, (month, times)) in shown.iter().rev().enumerate() {
                            @let height = (*times * 100).div_ceil(most);
                            @let x = step * (place + 11 - shown.len()) as f64;
                            rect.bar.now[place + 1 == shown.len()] x=(format!("{:.2}%", x + 1.5)) y=(126 - height) width="6%" height=(height) rx="2" {}
                            text.say x=(format!("{:.2}%", x + 4.5)) y=(120 - height) { (times) }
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
                            @for ((path, purpose, reason), times) in &rows {
                                tr {
                                    th scope="row" { (things::selector_label(speech, path)) }
                                    td { (speech.text(&format!("purpose-{purpose}"), [])) @if !reason.is_empty() { " " q { (bdi(reason)) } } }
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
    let active =
        held.iter().filter(|grant| grant["state"] == "active" && matches!(text(&grant["mode"]), "follow" | "once"));
    let records = active.flat_map(|grant| texts(&grant["selectors"])).filter(|selector| !selector.contains("/*/"));
    let paths: Vec<&str> = records.take(50).collect();
    let mut told = Vec::new();
    for path in paths {
        // One that has not come yet is no reason to show nothing.
        if let Ok(answer) = guest.page.client().get(&Url::new("/v1/fields").with("path", path).with("from", peer)).await
        {
            let fields = items(&answer).iter().map(|field| (text(&field["path"]), Some(field)));
            told.extend(gather(&guest.speech, fields));
        }
    }
    Ok(told)
}

async fn rename(guest: Guest, Named(name): Named, sent: Sent) -> Shown {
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

async fn resume(guest: Guest, Named(name): Named) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("resume"), frame::nothing()).await?;
    guest.say_next(html! { span.best { (guest.speech.say("page-resumed", [("peer", bdi(&name).into())])) } });
    Ok(Redirect::to(&company_path(&name)).into_response())
}

async fn end_first(guest: Guest, Named(name): Named) -> Shown {
    let guest = guest.about(&name).await;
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

async fn end(guest: Guest, Named(name): Named) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("forget"), frame::nothing()).await?;
    guest.say_next(html! { span.best { (guest.speech.say("page-ended", [("peer", bdi(&name).into())])) } });
    Ok(Redirect::to("/companies").into_response())
}
