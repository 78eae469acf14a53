//! A breach on the page with what the person can do, and the question about an unusual month.

use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    features::domain::page::identity,
    page::{
        Guest, Item, Page, Rank, Reader, Room, Sent, Shown, Speech, back, bdi, company_path, get_post, go, items,
        mention_own, nothing_there, number, post, take_back_path, text, texts, things::purpose, time,
    },
};

pub fn routes() -> Router<Page> {
    Router::new().route("/leaks/{id}", get_post(one, done)).route("/companies/{peer}/why", post(ask_why))
}

fn things(speech: &Speech, breach: &Value) -> Markup {
    speech.say("watching-things", [("things", mention_own(speech, &texts(&breach["selectors"])).into())])
}

/// The notices that the person has not dealt with.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (all, speech) = (reader.get(&Url::new("/v1/breaches")).await?, &reader.speech);
    let item = |breach: &Value| {
        let (peer, path) = (text(&breach["peer"]), format!("/leaks/{}", text(&breach["breach"])));
        Item::new(Rank::Breach, speech.about("page-leak-title", peer), path.clone(), things(speech, breach))
            .actions(html! { a.button href=(path) { (speech.word("page-leak-see")) } })
            .notice(speech.text("page-leak-title", [("peer", peer.into())]), speech.text("page-leak-see", []))
    };
    Ok(items(&all).iter().filter(|breach| breach["done"] == false).map(item).collect())
}

async fn one(guest: Guest, id: String) -> Shown {
    let all = guest.get(&Url::new("/v1/breaches")).await?;
    let Some(breach) = items(&all).iter().find(|breach| breach["breach"] == id) else {
        return Ok(nothing_there(guest).await);
    };
    let (speech, name) = (&guest.speech, text(&breach["peer"]));
    let peer = guest.peer(name).await?;
    let mut loans =
        guest.all(&Url::new("/v1/grants").with("direction", "given").with("peer", name), usize::MAX).await?;
    loans.retain(|loan| texts(&breach["grants"]).contains(&text(&loan["grant"])));
    let still_lent: Vec<String> = texts(&breach["still_lent"]).into_iter().map(str::to_owned).collect();
    let say = |id| speech.about(id, name);
    let day = |at: &Value| speech.day(text(at));
    let request = |right| Url::new("/requests/new").with("who", name).with("right", right);
    let content = html! {
        (back("/", speech.word("page-place-today")))
        div.top {
            h1 { (say("page-leak-title")) }
            p.lead { (things(speech, breach)) @if breach["since"].is_string() { " " (speech.say("watching-since", [("day", day(&breach["since"]).into())])) } }
            p { (speech.say("page-leak-wrote", [("day", day(&breach["at"]).into())])) " " q { (bdi(text(&breach["text"]))) } }
            p.soft { (identity(speech, &peer)) }
        }
        section.part {
            h2 { (speech.word("page-leak-loans")) }
            ul.ledger {
                @for loan in &loans {
                    li { div.row {
                        span { (speech.say("page-leak-loan", [("day", day(&loan["from"]).into()), ("purpose", purpose(speech, loan).into())])) }
                        span.end.until { @if loan["state"] == "active" { (speech.until(time(&loan["until"]))) } @else { (speech.word("rules-loan-over")) } }
                    } }
                }
            }
        }
        section.part {
            h2 { (speech.word("page-leak-do")) }
            ul.terms {
                @for advice in texts(&breach["advice"]) { li { span { (speech.about(&format!("watching-advice-{advice}"), name)) } } }
                @if !still_lent.is_empty() { li { span { a href=(take_back_path(name, &still_lent)) { (say("page-leak-take-back")) } " " (say("page-leak-stays")) } } }
                li { a href=(request("access").as_str()) { (say("page-leak-access")) } }
                li { a href=(request("erase").as_str()) { (say("page-leak-erase")) } }
            }
        }
        @if breach["done"] == false {
            form.actions method="post" action=(guest.to(&format!("/leaks/{id}"))) { button.second { (say("page-leak-done")) } }
        }
    };
    Ok(guest.screen(Room::Today, &speech.text("page-leak-title", [("peer", name.into())]), &content))
}

async fn done(guest: Guest, id: String) -> Shown {
    guest.post(&Url::new("/v1/breaches").part(&id).word("done"), json!({})).await?;
    Ok(guest.done("/", guest.speech.word("watching-done")))
}

/// The form that asks a company about its latest unusual month, if it had one.
pub fn why_form(guest: &Guest, peer: &str, used: &[Value]) -> Markup {
    let Some(report) = used.iter().rfind(|report| report["unusual"].is_object()) else { return html! {} };
    let (speech, unusual) = (&guest.speech, &report["unusual"]);
    // Months are counted in UTC, and the middle of one has the same name everywhere.
    let middle = json!(format!("{}-15T12:00:00Z", text(&report["at"]).get(..7).unwrap_or_default()));
    let month = time(&middle).map(|at| speech.month(at)).unwrap_or_default();
    let [count, usual] = ["count", "usual"].map(|name| (name, number(&unusual[name]).into()));
    let parts = [("month", month.into()), count, usual];
    let fields = html! {
        div.field {
            label for="why" { (speech.word("page-why-text")) " " span.hint { (speech.word("page-why-how")) } }
            textarea #why name="text" maxlength="500" required { (speech.text("watching-question", parts)) }
        }
    };
    let summary = html! { span { (speech.about("page-why", peer)) } };
    guest.drawer(summary, &format!("{}/why", company_path(peer)), "page-why-send", fields)
}

async fn ask_why(guest: Guest, name: String, sent: Sent) -> Shown {
    let new = json!({ "who": guest.peer(&name).await?["id"], "right": "access", "text": sent.one("text") });
    let answer = guest.post(&Url::new("/v1/rights"), new).await?;
    Ok(go(Url::new("/requests").part(text(&answer["request"])).as_str()))
}
