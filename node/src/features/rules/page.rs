//! Rules on the page: their screen, their loans on Today, and the flags above an ask.

use allod_protocol::model::purpose::Purpose;
use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    features::domain::page::identity,
    page::{
        Choice, Guest, Item, Page, Rank, Reader, Room, Sent, Shown, Speech, bdi, company_path, company_places,
        get_post, items, list, mention, mention_own, number, post, take_back_path, text, texts,
        things::{kind_label, purpose},
        time,
    },
};

/// The things that the form offers to refuse.
const THINGS: [&str; 7] =
    ["contact/me/phone", "contact/me/email", "contact/me/birthday", "contact/*", "identity", "account", "transaction"];
/// The purposes that people call ads.
const ADS: [&str; 2] = ["DirectMarketing", "TargetedAdvertising"];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/rules", get_post(all, add))
        .route("/rules/{id}/end", post(end))
        .route("/rules/keep/{id}", post(keep))
}

async fn all(guest: Guest) -> Shown {
    let (rules, speech) = (guest.get(&Url::new("/v1/rules")).await?, &guest.speech);
    let (lending, refusing): (Vec<&Value>, Vec<&Value>) =
        items(&rules).iter().partition(|rule| rule["action"] == "lend");
    let (peers, candidates) =
        (guest.get(&Url::new("/v1/peers")).await?, guest.get(&Url::new("/v1/rules/candidates")).await?);
    let without_rule =
        items(&candidates).iter().filter(|one| items(&rules).iter().all(|rule| rule["who"] != one["who"]));
    let peer_of = |one: &Value| items(&peers).iter().find(|peer| peer["peer"] == one["who"]);
    let offered: Vec<_> = without_rule.filter_map(|one| Some((peer_of(one)?, &one["selectors"]))).collect();
    let title = match (refusing.len(), lending.len()) {
        (0, 0) => speech.word("rules-none"),
        (no, yes) => speech.say("page-rules-title", [("no", no.into()), ("yes", yes.into())]),
    };
    let content = html! {
        div.top { h1 { (title) } (company_places(speech, "/rules")) p.lead { (speech.word("page-rules-lead")) } }
        section.part { h2 { (speech.word("rules-refuses")) } (ledger(&guest, &refusing)) (refuse_form(&guest, items(&peers))) }
        section.part {
            h2 { (speech.word("rules-lends")) }
            (ledger(&guest, &lending))
            p.soft { (speech.word(if lending.is_empty() && offered.is_empty() { "page-rules-lend-first" } else { "page-rules-today" })) }
            @if !offered.is_empty() { (lend_form(&guest, &offered)) }
        }
    };
    Ok(guest.screen(Room::Companies, &speech.text("page-rules", []), &content))
}

fn thing(speech: &Speech, what: &str) -> Markup {
    match what.matches('/').count() {
        _ if what == "contact/*" => speech.word("page-rules-what-contacts"),
        0 if THINGS.contains(&what) => speech.word(&format!("page-rules-what-{what}")),
        0 => bdi(&kind_label(speech, what)),
        1 => bdi(what),
        _ => mention_own(speech, &[what]),
    }
}

fn purposes(speech: &Speech, terms: &[&str]) -> Markup {
    if terms == ADS {
        return speech.word("page-rules-ads");
    }
    either(speech, terms.iter().map(|term| purpose(speech, &json!({ "purpose": term }))).collect())
}

fn either(speech: &Speech, parts: Vec<Markup>) -> Markup {
    html! { @for (place, part) in parts.iter().enumerate() { @if place > 0 { " " (speech.word("page-rules-or")) " " } (part) } }
}

/// "Toits d’Avril", or "Whoever asks for your phone".
fn name(speech: &Speech, rule: &Value) -> Markup {
    let (what, terms) = (texts(&rule["what"]), texts(&rule["purposes"]));
    let things = if what.is_empty() {
        speech.word("page-rules-something")
    } else {
        either(speech, what.iter().map(|what| thing(speech, what)).collect())
    };
    let wish = html! { (things) " " (purposes(speech, &terms)) };
    match rule["who"].as_str() {
        Some(who) if what.is_empty() && terms.is_empty() => bdi(who),
        Some(who) => speech.say("page-rules-when", [("peer", who.into()), ("wish", wish.into())]),
        None if rule["relationship"].is_string() => speech.word("rules-stranger"),
        None => speech.say("page-rules-whoever", [("wish", wish.into())]),
    }
}

fn ledger(guest: &Guest, rules: &[&Value]) -> Markup {
    let speech = &guest.speech;
    let line = |rule: &Value| {
        let (name, lends) = (name(speech, rule), texts(&rule["selectors"]));
        let day = speech.day(text(&rule["last"]));
        html! {
            div.row {
                h3.name { (name) }
                form.end method="post" action=(guest.to(Url::new("/rules").part(text(&rule["rule"])).word("end").as_str())) {
                    button.second { (speech.word("page-rules-end")) span.unseen { " " (name) } }
                }
            }
            p {
                @if !lends.is_empty() { (speech.say("page-rules-gets", [("things", mention(speech, &lends).into())])) " " }
                @else if rule["action"] == "lend" { (speech.word("page-rules-idle")) " " }
                (speech.say("page-rules-answered", [("count", number(&rule["answered"]).into()), ("peer", text(&rule["last_peer"]).into()), ("day", day.into())]))
            }
        }
    };
    html! { @if !rules.is_empty() { ul.ledger { @for rule in rules { li { (line(rule)) } } } } }
}

fn refuse_form(guest: &Guest, peers: &[Value]) -> Markup {
    let speech = &guest.speech;
    let fields = html! {
        div.field {
            label for="no" { (speech.word("page-rules-who")) " " span.hint { (speech.word("page-rules-who-hint")) } }
            select #no name="no" required {
                option value="" { (speech.word("page-rules-choose")) }
                @for peer in peers.iter().filter(|peer| peer["state"] != "closed" && peer["kind"] != "agent") {
                    option value={ "who " (text(&peer["id"])) } { (text(&peer["peer"])) }
                }
                optgroup label=(speech.text("page-rules-by-thing", [])) {
                    @for what in THINGS { option value={ "what " (what) } { (thing(speech, what)) } }
                }
                optgroup label=(speech.text("page-rules-by-purpose", [])) {
                    option value={ "for " (ADS.join(" ")) } { (purposes(speech, &ADS)) }
                    @for term in Purpose::all().filter(|term| !ADS.contains(term)) { option value={ "for " (term) } { (purposes(speech, &[term])) } }
                }
            }
        }
    };
    guest.drawer(speech.word("page-rules-refuse"), "/rules", "page-rules-refuse-do", fields)
}

fn lend_form(guest: &Guest, offered: &[(&Value, &Value)]) -> Markup {
    let speech = &guest.speech;
    let fields = html! {
        fieldset.part {
            legend { (speech.word("page-rules-which")) }
            p { (speech.word("rules-limits")) }
            div.choices {
                @for (peer, selectors) in offered {
                    @let id = text(&peer["id"]);
                    @let hint = html! { (speech.say("page-rules-gets", [("things", mention(speech, &texts(selectors)).into())])) " " (identity(speech, peer)) };
                    (Choice::new("radio", "again", id, id).required(true).titled(bdi(text(&peer["peer"])), hint))
                }
            }
        }
    };
    guest.drawer(speech.word("page-rules-lend"), "/rules", "page-rules-lend-do", fields)
}

async fn add(guest: Guest, sent: Sent) -> Shown {
    let new = match sent.one("no").split_once(' ') {
        Some(("who", who)) => json!({ "action": "refuse", "who": who }),
        Some(("what", what)) => json!({ "action": "refuse", "what": [what] }),
        Some((_, terms)) => json!({ "action": "refuse", "purposes": terms.split(' ').collect::<Vec<_>>() }),
        None => json!({ "action": "lend", "who": sent.all("again").first() }),
    };
    act(&guest, &Url::new("/v1/rules"), new, "page-rules-added", "/rules").await
}

async fn end(guest: Guest, id: String) -> Shown {
    act(&guest, &Url::new("/v1/rules").part(&id).word("remove"), json!({}), "rules-ended", "/rules").await
}

async fn keep(guest: Guest, id: String) -> Shown {
    act(&guest, &Url::new("/v1/grants").part(&id).word("keep"), json!({}), "rules-kept", "/").await
}

async fn act(guest: &Guest, url: &Url, body: Value, done: &str, then: &str) -> Shown {
    guest.post(url, body).await?;
    Ok(guest.done(then, guest.speech.word(done)))
}

/// What rules lent, until the person keeps it or takes it back.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (loans, speech) = (reader.get(&Url::new("/v1/rules/loans")).await?, &reader.speech);
    let item = |loan: &Value| {
        let (peer, selectors, grant) = (text(&loan["peer"]), texts(&loan["selectors"]), text(&loan["grant"]));
        let (things, day) = (mention(speech, &selectors), speech.day(text(&loan["at"])));
        let parts = [("things", things.into()), ("purpose", purpose(speech, loan).into()), ("day", day.into())];
        let line = speech.say("page-rules-lent-what", parts);
        let actions = html! {
            @if loan["active"] == true {
                a.button href=(take_back_path(peer, &selectors.iter().map(ToString::to_string).collect::<Vec<_>>())) { (speech.word("page-rules-take-back")) }
            }
            form method="post" action=(reader.to(&format!("/rules/keep/{grant}"))) { button.second { (speech.word("page-rules-keep")) } }
            a href="/rules" { (speech.word("page-rules")) }
        };
        let end =
            if loan["active"] == true { speech.until(time(&loan["until"])) } else { speech.word("rules-loan-over") };
        // Each loan has a link of its own, so that each is notified.
        Item::new(Rank::ByRule, speech.about("page-rules-lent", peer), format!("{}#{grant}", company_path(peer)), line)
            .end(end)
            .actions(actions)
            .notice(speech.text("page-rules-lent", [("peer", peer.into())]), speech.text("page-rules-notice", []))
    };
    Ok(items(&loans).iter().map(item).collect())
}

/// What stands out in an ask. It goes above the question.
pub fn flags(speech: &Speech, ask: &Value) -> Markup {
    html! {
        @if !list(&ask["flags"]).is_empty() {
            section.note {
                h2 { (speech.word("page-rules-flags")) }
                @for flag in list(&ask["flags"]) {
                    @let things = html! { b { (mention_own(speech, &texts(&flag["selectors"]))) } };
                    p { (speech.say(&format!("rules-beyond-{}", text(&flag["beyond"])), [("things", things.into())])) }
                }
            }
        }
    }
}
