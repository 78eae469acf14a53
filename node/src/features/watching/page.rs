//! A breach on the page with what the person can do, and the question about an unusual month.

use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    features::domain::page::identity,
    page::{
        Item, Locale, Page, PageContext, Rank, Reader, Sent, Shown, Tab, back, bdi, company_path, get_post, go, items,
        mention_own, nothing_there, number, post, take_back_path, text, texts, things::purpose, time,
    },
};

pub fn routes() -> Router<Page> {
    Router::new().route("/leaks/{id}", get_post(one, done)).route("/companies/{peer}/why", post(ask_why))
}

fn things(locale: &Locale, breach: &Value) -> Markup {
    locale.say("watching-things", [("things", mention_own(locale, &texts(&breach["selectors"])).into())])
}

/// The notices that the person has not dealt with.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (all, locale) = (reader.get(&Url::new("/v1/breaches")).await?, &reader.locale);
    let item = |breach: &Value| {
        let (peer, path) = (text(&breach["peer"]), format!("/leaks/{}", text(&breach["breach"])));
        Item::new(Rank::Breach, locale.about("page-leak-title", peer), path.clone(), things(locale, breach))
            .actions(html! { a.button href=(path) { (locale.word("page-leak-see")) } })
            .notice(locale.text("page-leak-title", [("peer", peer.into())]), locale.text("page-leak-see", []))
    };
    Ok(items(&all).iter().filter(|breach| breach["done"] == false).map(item).collect())
}

async fn one(context: PageContext, id: String) -> Shown {
    let all = context.get(&Url::new("/v1/breaches")).await?;
    let Some(breach) = items(&all).iter().find(|breach| breach["breach"] == id) else {
        return Ok(nothing_there(context).await);
    };
    let (locale, name) = (&context.locale, text(&breach["peer"]));
    let peer = context.peer(name).await?;
    let mut loans =
        context.all(&Url::new("/v1/grants").with("direction", "given").with("peer", name), usize::MAX).await?;
    loans.retain(|loan| texts(&breach["grants"]).contains(&text(&loan["grant"])));
    let still_lent: Vec<String> = texts(&breach["still_lent"]).into_iter().map(str::to_owned).collect();
    let say = |id| locale.about(id, name);
    let day = |at: &Value| locale.day(text(at));
    let request = |right| Url::new("/requests/new").with("who", name).with("right", right);
    let content = html! {
        (back("/", locale.word("page-place-today")))
        div.top {
            h1 { (say("page-leak-title")) }
            p.lead { (things(locale, breach)) @if breach["since"].is_string() { " " (locale.say("watching-since", [("day", day(&breach["since"]).into())])) } }
            p { (locale.say("page-leak-wrote", [("day", day(&breach["at"]).into())])) " " q { (bdi(text(&breach["text"]))) } }
            p.soft { (identity(locale, &peer)) }
        }
        section.part {
            h2 { (locale.word("page-leak-loans")) }
            ul.ledger {
                @for loan in &loans {
                    li { div.row {
                        span { (locale.say("page-leak-loan", [("day", day(&loan["from"]).into()), ("purpose", purpose(locale, loan).into())])) }
                        span.end.until { @if loan["state"] == "active" { (locale.until(time(&loan["until"]))) } @else { (locale.word("rules-loan-over")) } }
                    } }
                }
            }
        }
        section.part {
            h2 { (locale.word("page-leak-do")) }
            ul.terms {
                @for advice in texts(&breach["advice"]) { li { span { (locale.about(&format!("watching-advice-{advice}"), name)) } } }
                @if !still_lent.is_empty() { li { span { a href=(take_back_path(name, &still_lent)) { (say("page-leak-take-back")) } " " (say("page-leak-stays")) } } }
                li { a href=(request("access").as_str()) { (say("page-leak-access")) } }
                li { a href=(request("erase").as_str()) { (say("page-leak-erase")) } }
            }
        }
        @if breach["done"] == false {
            form.actions method="post" action=(context.to(&format!("/leaks/{id}"))) { button.second { (say("page-leak-done")) } }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text("page-leak-title", [("peer", name.into())]), &content))
}

async fn done(context: PageContext, id: String) -> Shown {
    context.post(&Url::new("/v1/breaches").part(&id).word("done"), json!({})).await?;
    Ok(context.done("/", context.locale.word("watching-done")))
}

/// The form that asks a company about its latest unusual month, if it had one.
pub fn why_form(context: &PageContext, peer: &str, used: &[Value]) -> Markup {
    let Some(report) = used.iter().rfind(|report| report["unusual"].is_object()) else { return html! {} };
    let (locale, unusual) = (&context.locale, &report["unusual"]);
    // Months are counted in UTC, and the middle of one has the same name everywhere.
    let middle = json!(format!("{}-15T12:00:00Z", text(&report["at"]).get(..7).unwrap_or_default()));
    let month = time(&middle).map(|at| locale.month(at)).unwrap_or_default();
    let [count, usual] = ["count", "usual"].map(|name| (name, number(&unusual[name]).into()));
    let parts = [("month", month.into()), count, usual];
    let fields = html! {
        div.field {
            label for="why" { (locale.word("page-why-text")) " " span.hint { (locale.word("page-why-how")) } }
            textarea #why name="text" maxlength="500" required { (locale.text("watching-question", parts)) }
        }
    };
    let summary = html! { span { (locale.about("page-why", peer)) } };
    context.drawer(summary, &format!("{}/why", company_path(peer)), "page-why-send", fields)
}

async fn ask_why(context: PageContext, name: String, sent: Sent) -> Shown {
    let new = json!({ "who": context.peer(&name).await?["id"], "right": "access", "text": sent.one("text") });
    let answer = context.post(&Url::new("/v1/rights"), new).await?;
    Ok(go(Url::new("/requests").part(text(&answer["request"])).as_str()))
}
