//! A company asks: exactly what would go, lent in part or not at all.

use axum::{
    Router,
    extract::Path,
    response::{IntoResponse, Redirect},
    routing::{get, post},
};
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::Url,
    nouns::terms,
    page::{
        Page,
        door::Guest,
        frame::{self, Field, Room, Sent, Shown, back, company_path, tally},
        happened::mention_own,
        json::{list, text, time},
        news::{Item, Rank},
        places::take_back_path,
        records::own_details,
        speech::{Speech, bdi, marked},
        things::{Thing, gather, parts, purpose},
    },
};

/// What needs the person that is shown at once; the rest is behind a link.
pub const NEEDS_SHOWN: usize = 3;

/// The shorter time that is offered beside the one that was asked for. Days.
const SHORTER_DAYS: i64 = 90;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/asks", get(all))
        .route("/asks/{id}", get(one).post(lend))
        .route("/asks/{id}/no", get(no_done).post(say_no))
        .route("/asks/{id}/why", post(say_why))
        .route("/asks/{id}/lent", get(lent))
}

/// What is asked for, with the values that would go. What is needed and what is not are never one thing.
#[must_use]
pub fn things(speech: &Speech, ask: &Value, values: &[Value]) -> Vec<(Thing, bool)> {
    let mut things = Vec::new();
    for needed in [true, false] {
        let asked = list(&ask["selectors"]).iter().filter(|each| (each["required"] == true) == needed);
        let with_values: Vec<(&str, Option<Value>)> = asked
            .map(|each| {
                let selector = text(&each["selector"]);
                let mut found = values
                    .iter()
                    .filter(|value| text(&value["selector"]) == selector || text(&value["path"]) == selector);
                let value = if selector.contains("/*/") {
                    let count = found.count();
                    let id = if count < allod_protocol::limits::PREVIEW_MAX_VALUES {
                        "page-column-values"
                    } else {
                        "page-column-many"
                    };
                    (count > 0).then(|| json!({ "value": speech.text(id, [("count", count.into())]), "type": "text" }))
                } else {
                    found.next().cloned()
                };
                (selector, value)
            })
            .collect();
        let gathered = gather(speech, with_values.iter().map(|(selector, value)| (*selector, value.as_ref())));
        things.extend(gathered.into_iter().map(|thing| (thing, needed)));
    }
    things
}

async fn all(guest: Guest) -> Shown {
    let (asks, speech) = (open_asks(&guest).await?, &guest.speech);
    let content = html! {
        (back("/", speech.word("page-place-today")))
        div.top { h1 { (speech.say("page-asks-title", [("count", asks.len().into())])) } }
        ul.ledger {
            @for ask in guest.paged(&asks) {
                li { div.row {
                    h2.name { a href={ "/asks/" (text(&ask["ask"])) } { (asks_title(speech, ask)) } }
                    p.end.until { (tally(things(speech, ask, &[]).len())) (time(&ask["at"]).map(|at| speech.moment(at)).unwrap_or_default()) }
                } }
            }
        }
        (guest.pager(asks.len()))
    };
    Ok(guest.screen(Room::Companies, &speech.text("page-asks-title", [("count", asks.len().into())]), &content))
}

async fn one(guest: Guest, Path(id): Path<String>) -> Shown {
    let ask = guest.get(&Url::new("/v1/asks").part(&id)).await?;
    let peer = text(&ask["peer"]).to_owned();
    let view = guest.get(&Url::new("/v1/peers").part(&peer)).await?;
    let guest = guest.about(&peer).await;
    let speech = &guest.speech;
    if ask["state"] != "open" {
        let content = html! {
            (back(&company_path(&peer), bdi(&peer)))
            div.top { h1 { (speech.word("page-ask-over")) } }
            div.actions { a.button href="/" { (speech.word("page-back-today")) } }
        };
        return Ok(guest.question(Room::Companies, &speech.text("page-ask-over", []), &content));
    }
    if ask["agent"].is_object() {
        return Ok(crate::nouns::agents::question::screen(&guest, &ask, None));
    }
    if let Some(terms_first) = terms::page::before_ask(&ask) {
        return Ok(terms_first);
    }
    let things = things(speech, &ask, list(&ask["values"]));
    let shown = bdi(&peer);
    let missing: Vec<&Thing> =
        things.iter().filter(|(thing, _)| thing.value.is_empty()).map(|(thing, _)| thing).collect();
    let mine = own_details(&guest).await?;
    let connected = time(&view["since"]).map(|at| speech.date(at)).unwrap_or_default();
    let content = html! {
        (back("/", speech.word("page-place-today")))
        div.top {
            h1 { (asks_title(speech, &ask)) }
            p.lead {
                (speech.say("page-ask-purpose", [("purpose", purpose(speech, &ask).into())]))
                @if let Some(reason) = ask["reason"].as_str().filter(|reason| !reason.is_empty()) {
                    br; (speech.say("page-ask-reason", [("reason", reason.into())]))
                }
            }
            p.soft { (crate::nouns::domain::page::identity(speech, &view)) " " (speech.say("page-ask-words", [("day", connected.into())])) }
        }
        (crate::nouns::rules::page::flags(speech, &ask))
        @if !missing.is_empty() { (write_down(&guest, &id, &missing, &ask, &mine)) }
        form.stack method="post" action=(guest.to(&format!("/asks/{id}"))) {
            fieldset.part {
                legend { (speech.say("page-ask-exactly", [("peer", shown.clone().into())])) }
                p { (speech.word("page-ask-untick")) }
                div.asked {
                    @for (place, (thing, needed)) in things.iter().enumerate() { (item(speech, &ask, &peer, place, thing, *needed)) }
                }
            }
            (until(speech, &ask, &peer))
            (terms::page::in_ask(speech, &ask))
            section.note { h2 { (speech.word("page-ask-cannot-undo")) } p { (speech.say("page-ask-may-remember", [("peer", shown.into())])) } }
            div.actions {
                button.counts { (speech.word("page-ask-lend")) }
                button.second formnovalidate formaction=(guest.to(&format!("/asks/{id}/no"))) { (speech.word("page-ask-no")) }
                a href="/" { (speech.word("page-ask-later")) }
            }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-ask-title-plain", [("peer", (&peer).into())]), &content))
}

/// A thing that is asked for. What is needed and there is ticked; what is delicate or not needed is left to the person.
fn item(speech: &Speech, ask: &Value, peer: &str, place: usize, thing: &Thing, needed: bool) -> Markup {
    let id = format!("thing{place}");
    html! {
        div.item {
            input type="checkbox" id=(id) name="lend" value=(thing.selectors.join(" ")) checked[needed && !thing.is_delicate() && !thing.value.is_empty()];
            label for=(id) {
                span.what { (bdi(&thing.label)) " " @if needed { b { (speech.word("page-ask-needed")) } } @else { span { (speech.word("page-ask-choice")) } } }
                " " span.value { @if thing.value.is_empty() { span.soft { (speech.word("page-value-none")) } } @else { (marked(&thing.value)) } }
                " " span.stays {
                    @if needed { (speech.say("page-ask-stays-needed", [("peer", bdi(peer).into())])) } @else { (speech.word("page-ask-stays")) }
                    @if thing.is_delicate() { " " (speech.word("page-ask-delicate")) }
                    @if let Some(benefit) = ask["benefit"].as_str().filter(|benefit| !needed && !benefit.is_empty()) {
                        " " (speech.say("page-ask-benefit", [("peer", bdi(peer).into()), ("benefit", benefit.into())]))
                    }
                }
            }
        }
    }
}

/// What is asked for and not there yet can be written down here: it stays at home until it is lent. Where something like it
/// is kept under another name, that is filled in.
fn write_down(guest: &Guest, id: &str, missing: &[&Thing], ask: &Value, mine: &[Value]) -> Markup {
    let speech = &guest.speech;
    let fields = missing.iter().flat_map(|thing| &thing.selectors).filter(|selector| !selector.contains("/*/"));
    let fields: Vec<&String> = fields.collect();
    if fields.is_empty() {
        return html! {};
    }
    let is_needed = |field: &&String| {
        list(&ask["selectors"]).iter().any(|asked| asked["selector"] == **field && asked["required"] == true)
    };
    let like = |field: &str| {
        let (kind, _, name) = parts(field);
        let own_address = || mine.iter().find(|own| kind == "address" && parts(text(&own["path"])).2 == name);
        list(&ask["alike"]).iter().find(|like| like["selector"] == field).or_else(own_address)
    };
    html! {
        details open[fields.iter().any(is_needed)] {
            summary { span { (speech.say("page-ask-missing", [("things", mention_own(speech, &fields.iter().map(|field| field.as_str()).collect::<Vec<_>>()).into())])) } }
            form.opened method="post" action=(guest.to(&format!("/set/again?then=/asks/{id}"))) {
                @for field in fields {
                    @let value = like(field).map_or("", |like| text(&like["value"]));
                    (Field { name: field, label: bdi(&crate::page::things::selector_label(speech, field)), kind: "text", complete: "off", value })
                }
                div.actions { button { (speech.word("page-keep")) } }
            }
        }
    }
}

fn until(speech: &Speech, ask: &Value, peer: &str) -> Markup {
    let asked = time(&ask["until"]);
    let shorter = speech.day_ahead(SHORTER_DAYS).to_string();
    let shorter_at = speech.end_of_day(&shorter).and_then(|end| time(&json!(end)));
    let offers_shorter = asked.is_none_or(|asked| shorter_at.is_some_and(|shorter| shorter < asked));
    let name = bdi(peer);
    html! {
        fieldset.part {
            legend { (speech.word("page-ask-until")) }
            div.choices {
                div.choice {
                    input type="radio" name="until" id="u1" value="" checked;
                    label for="u1" {
                        @if let Some(asked) = asked { b { (speech.date(asked)) } " " span.hint { (speech.say("page-ask-until-asked", [("peer", name.clone().into())])) } }
                        @else { b { (speech.word("page-ask-until-taken")) } }
                    }
                }
                @if offers_shorter {
                    div.choice {
                        input type="radio" name="until" id="u2" value=(shorter);
                        label for="u2" { b { (shorter_at.map(|at| speech.date(at)).unwrap_or_default()) } " " span.hint { (speech.word("page-ask-until-shorter")) } }
                    }
                }
                div.choice {
                    input type="radio" name="until" id="u3" value="day";
                    div.field { label for="u3" { b { (speech.word("page-ask-until-other")) } } input type="date" name="day" min=(speech.day_ahead(0).to_string()) aria-label=(speech.text("page-ask-until-which", [])); }
                }
            }
            @if ask["mode"] == "follow" {
                div.choice {
                    input type="checkbox" id="follow" name="follow" value="yes" checked;
                    label for="follow" { b { (speech.word("page-ask-follow")) } " " span.hint { (speech.say("page-ask-follow-how", [("peer", name.into())])) } }
                }
            } @else if ask["mode"] == "once" { p.soft { (speech.word("page-ask-once")) } }
            @else { p.soft { (speech.word("page-ask-reference")) } }
        }
    }
}

async fn lend(guest: Guest, Path(id): Path<String>, sent: Sent) -> Shown {
    let only: Vec<&str> = sent.all("lend").into_iter().flat_map(|selectors| selectors.split(' ')).collect();
    if only.is_empty() {
        guest.say_next(guest.speech.word("page-ask-nothing-ticked"));
        return Ok(Redirect::to(&format!("/asks/{id}")).into_response());
    }
    let ask = guest.get(&Url::new("/v1/asks").part(&id)).await?;
    let mut answer = json!({ "only": only });
    // A day that was typed counts, also if its radio button was forgotten.
    let day = if sent.one("day").is_empty() { sent.one("until") } else { sent.one("day") };
    if let Some(until) = guest.speech.end_of_day(day) {
        answer["until"] = until.into();
    } else if sent.one("until") == "day" {
        guest.say_next(guest.speech.word("page-ask-no-day"));
        return Ok(Redirect::to(&format!("/asks/{id}")).into_response());
    }
    if ask["mode"] == "follow" && sent.one("follow").is_empty() {
        answer["mode"] = "once".into();
    }
    if !sent.one("terms").is_empty() {
        answer["terms"] = sent.one("terms").into();
    }
    if let Err(trouble) = guest.post(&Url::new("/v1/asks").part(&id).word("answer"), answer).await {
        if !sent.one("terms").is_empty() || !terms::page::holds_back(&guest.get(&Url::new("/v1/asks").part(&id)).await?)
        {
            return Err(trouble);
        }
        guest.say_next(guest.speech.say("terms-page-held", [("peer", bdi(text(&ask["peer"])).into())]));
        return Ok(Redirect::to(&format!("/asks/{id}")).into_response());
    }
    Ok(Redirect::to(&format!("/asks/{id}/lent")).into_response())
}

async fn lent(guest: Guest, Path(id): Path<String>) -> Shown {
    let ask = guest.get(&Url::new("/v1/asks").part(&id)).await?;
    let Some(grant) = ask["grant"].as_str() else { return Ok(Redirect::to(&format!("/asks/{id}")).into_response()) };
    let grant = guest.get(&Url::new("/v1/grants").part(grant)).await?;
    let selectors = crate::page::json::texts(&grant["selectors"]);
    let preview = guest
        .post(&Url::new("/v1/preview"), json!({ "peer": ask["peer"], "selectors": selectors, "skip_missing": true }))
        .await?;
    let peer = text(&ask["peer"]);
    let guest = guest.about(text(&ask["peer"])).await;
    let (speech, shown) = (&guest.speech, bdi(peer));
    let (all, values) = (things(speech, &ask, crate::page::json::items(&preview)), crate::page::json::items(&preview));
    let is_lent = |thing: &Thing| thing.selectors.iter().any(|selector| selectors.contains(&selector.as_str()));
    let stayed: Vec<&str> = all
        .iter()
        .filter(|(thing, _)| !is_lent(thing))
        .flat_map(|(thing, _)| &thing.selectors)
        .map(String::as_str)
        .collect();
    let has_it = !grant["last_delivery"].is_null();
    let count = all.iter().filter(|(thing, _)| is_lent(thing)).count();
    let content = html! {
        div.top {
            h1 { (speech.say("page-lent-title", [("peer", shown.clone().into()), ("until", speech.until(time(&grant["until"])).into())])) }
            p.lead aria-live="polite" { (speech.say(if has_it { "page-lent-has" } else { "page-lent-waits" }, [("peer", shown.into()), ("count", count.into())])) }
        }
        dl.record {
            @for (thing, _) in things(speech, &ask, values).iter().filter(|(thing, _)| is_lent(thing)) {
                div { dt { (bdi(&thing.label)) } dd.value { (marked(&thing.value)) } }
            }
        }
        p { @if !stayed.is_empty() { (speech.say("page-lent-stayed", [("things", mention_own(speech, &stayed).into())])) " " } (speech.word("page-lent-see")) }
        div.actions { a.button href="/" { (speech.word("page-back-today")) } a href=(take_back_path(peer, &[])) { (speech.word("page-lent-take-back")) } }
    };
    Ok(guest.question(Room::Companies, peer, &content))
}

async fn say_no(_guest: Guest, Path(id): Path<String>) -> Shown {
    Ok(Redirect::to(&format!("/asks/{id}/no")).into_response())
}

/// Before it is said: why, if the person likes to say so.
async fn no_done(guest: Guest, Path(id): Path<String>) -> Shown {
    let ask = guest.get(&Url::new("/v1/asks").part(&id)).await?;
    let (speech, peer) = (&guest.speech, text(&ask["peer"]));
    let shown = bdi(peer);
    let content = html! {
        (back(&format!("/asks/{id}"), speech.word("page-ask-back")))
        div.top {
            h1 { (speech.say("page-no-title", [("peer", shown.clone().into())])) }
            p.lead { (speech.say("page-no-learns", [("peer", shown.clone().into())])) }
        }
        form.part method="post" action=(guest.to(&format!("/asks/{id}/why"))) {
            div.field { label for="why" { (speech.word("page-no-why")) " " span.hint { (speech.say("page-no-why-how", [("peer", shown.into())])) } } textarea #why name="why" maxlength="1000" {} }
            div.actions { button { (speech.word("page-ask-no")) } a href={ "/asks/" (id) } { (speech.word("page-ask-later")) } }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-ask-no", []), &content))
}

async fn say_why(guest: Guest, Path(id): Path<String>, sent: Sent) -> Shown {
    let why = sent.one("why");
    let body = if why.is_empty() { json!({}) } else { json!({ "reason": why }) };
    guest.post(&Url::new("/v1/asks").part(&id).word("decline"), body).await?;
    guest.say_next(html! { span.best { (guest.speech.word("page-no-done")) } });
    Ok(Redirect::to("/").into_response())
}

/// Asks that wait for an answer.
///
/// # Errors
/// The page that says what went wrong.
pub async fn open_asks(guest: &Guest) -> Result<std::sync::Arc<[Value]>, frame::Trouble> {
    Ok(guest.overview().await?.asks.clone())
}

/// The first asks, and a link to all of them.
pub fn needs(speech: &Speech, asks: &[Value]) -> Markup {
    html! { ul.needs { @for item in ask_items(speech, asks) { (item) } } (all_asks(speech, asks)) }
}

pub fn all_asks(speech: &Speech, asks: &[Value]) -> Markup {
    html! { @if asks.len() > NEEDS_SHOWN { p { a href="/asks" { (speech.say("page-asks-all", [("count", asks.len().into())])) } } } }
}

pub fn ask_items(speech: &Speech, asks: &[Value]) -> Vec<Item> {
    let item = |(place, ask): (usize, &Value)| {
        let path = format!("/asks/{}", text(&ask["ask"]));
        let needed = things(speech, ask, &[]).iter().filter(|(_, needed)| *needed).count();
        let parts = [("needed", needed.into()), ("purpose", purpose(speech, ask).into())];
        let item =
            Item::new(Rank::Asks, asks_title(speech, ask), path.clone(), speech.say("page-ask-why-short", parts));
        if place == 0 { item.actions(html! { a.button href=(path) { (speech.word("page-ask-see")) } }) } else { item }
    };
    asks.iter().take(NEEDS_SHOWN).enumerate().map(item).collect()
}

/// "Trois Ponts asks for 5 things about you".
#[must_use]
pub fn asks_title(speech: &Speech, ask: &Value) -> Markup {
    let count = things(speech, ask, &[]).len();
    speech.say("page-company-asks", [("peer", text(&ask["peer"]).into()), ("count", count.into())])
}
