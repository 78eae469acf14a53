//! Taking back: what happens, a button, and how far it is.

use axum::{
    Router,
    extract::RawQuery,
    response::{IntoResponse, Redirect},
    routing::get,
};
use maud::html;
use serde_json::{Value, json};

use crate::{
    client::Url,
    page::{
        Page,
        door::Guest,
        frame::{self, Room, Sent, Shown, back, company_path},
        happened::{mention, mention_own},
        json::{items, number, text, texts, time},
        lent::Lent,
        paging::LINES,
        speech::bdi,
        things::gather,
    },
};

pub fn routes() -> Router<Page> {
    super::gift_page::routes().route("/take-back", get(first).post(take_back)).route("/taken-back", get(taken_back))
}

/// The query as a form: a name may stand in it several times.
fn read(query: Option<String>) -> Sent {
    let uri: axum::http::Uri = format!("/?{}", query.unwrap_or_default()).parse().unwrap_or_default();
    axum::extract::Query::<Vec<(String, String)>>::try_from_uri(&uri)
        .map(|query| Sent::from(query.0))
        .unwrap_or_default()
}

async fn first(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let asked = read(query);
    let (peer, what) = (asked.one("from"), asked.all("what"));
    let lent = Lent::to(&guest, peer).await?;
    let values = values(&guest, &lent).await?;
    let guest = guest.about(peer).await;
    let speech = &guest.speech;
    let is_taken =
        |selector: &str| what.is_empty() || what.iter().any(|path| crate::page::lent::covers(selector, path));
    let part = |taken: bool| {
        gather(
            speech,
            values
                .iter()
                .filter(|(selector, _)| is_taken(selector) == taken)
                .map(|(selector, value)| (selector.as_str(), value.as_ref())),
        )
    };
    let (taken, kept) = (part(true), part(false));
    if taken.is_empty() {
        return Ok(Redirect::to(&company_path(peer)).into_response());
    }
    let (shown, selectors) =
        (bdi(peer), taken.iter().flat_map(|thing| &thing.selectors).map(String::as_str).collect::<Vec<_>>());
    let title = speech.say(
        "page-take-back-title",
        [("things", mention_own(speech, &selectors).into()), ("peer", shown.clone().into())],
    );
    let ends = |is_gift: bool| {
        let mut grants = lent.grants().iter().filter(|grant| (grant["mode"] == "give") == is_gift);
        grants.any(|grant| texts(&grant["selectors"]).into_iter().any(is_taken))
    };
    let content = html! {
        (back(&company_path(peer), &shown))
        div.top {
            h1 { (title) }
            @for thing in taken.iter().filter(|thing| !thing.value.is_empty()).take(12) { p.lead { mark.yours { (thing.value) } } }
        }
        ul.terms {
            li { span { (speech.word("page-take-back-nothing-new")) } }
            @if ends(false) { li { span { (speech.word("page-take-back-drop")) } } }
            @if ends(true) { li { span { (speech.say("page-gift-stays", [("peer", peer.into())])) } } }
            li { span { (speech.word("page-may-remember")) } }
        }
        @if !kept.is_empty() {
            @let kept: Vec<&str> = kept.iter().flat_map(|thing| &thing.selectors).map(String::as_str).collect();
            p { (speech.say("page-take-back-keeps", [("peer", shown.into()), ("things", mention(speech, &kept).into())])) }
        }
        form.actions method="post" action=(guest.to("/take-back")) {
            input type="hidden" name="from" value=(peer);
            @for selector in selectors.iter().filter(|_| !what.is_empty()) { input type="hidden" name="what" value=(selector); }
            button { (speech.word("page-take-back-do")) }
            a href=(company_path(peer)) { (speech.word("page-take-back-leave")) }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-take-back", []), &content))
}

async fn take_back(guest: Guest, sent: Sent) -> Shown {
    let (peer, what) = (sent.one("from"), sent.all("what"));
    let answer = guest.post(&Url::new("/v1/peers").part(peer).word("revoke"), json!({ "selectors": what })).await?;
    let mut url = Url::new("/taken-back").with("from", peer).with_some("until", answer["lease_until"].as_str());
    for revoked in crate::page::json::list(&answer["revoked"]) {
        url = url.with("grant", text(&revoked["grant"])).with_some("at", revoked["at"].as_str());
        url = texts(&revoked["selectors"]).into_iter().fold(url, |url, selector| url.with("what", selector));
    }
    Ok(Redirect::to(url.as_str()).into_response())
}

/// How far it is: taken back here, heard there, dropped there.
async fn taken_back(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let asked = read(query);
    let (peer, what) = (asked.one("from"), asked.all("what"));
    let mut grants = Vec::new();
    for id in asked.all("grant") {
        grants.push(guest.get(&Url::new("/v1/grants").part(id)).await?);
    }
    let view = guest.get(&Url::new("/v1/peers").part(peer)).await?;
    let guest = guest.about(peer).await;
    let speech = &guest.speech;
    let dropped = grants.iter().all(|grant: &Value| grant["purge"] != "awaited");
    let heard = dropped && grants.iter().all(|grant| grant["mode"] != "give") || view["queued"] == 0;
    let at = time(&json!(asked.one("at"))).map(|at| speech.moment(at)).unwrap_or_default();
    let until = time(&json!(asked.one("until"))).map(|until| speech.date(until));
    let shown = bdi(peer);
    let mut steps = [
        (true, speech.word("page-taken-you"), speech.say("page-taken-you-at", [("at", at.into())])),
        (
            heard,
            speech.say(if heard { "page-taken-heard" } else { "page-taken-unheard" }, [("peer", shown.clone().into())]),
            if heard {
                html! {}
            } else {
                speech.say("page-taken-away", [("peer", shown.clone().into())])
            },
        ),
        (
            dropped,
            speech.say(
                if dropped { "page-taken-dropped" } else { "page-taken-waiting" },
                [("peer", shown.clone().into())],
            ),
            crate::page::concerns::unconfirmed(speech, &grants).unwrap_or_else(|| match (dropped, until) {
                (false, Some(until)) => speech.say("page-taken-until", [("day", until.into())]),
                _ => html! {},
            }),
        ),
    ];
    if grants.iter().all(|grant| grant["mode"] == "give") && !grants.is_empty() {
        steps[2] = (true, speech.say("page-gift-stays", [("peer", peer.into())]), html! {});
    }
    let done = steps.iter().take_while(|(done, ..)| *done).count();
    let title = if what.is_empty() {
        speech.word("page-taken-title-all")
    } else {
        speech.say("page-taken-title", [("things", mention_own(speech, &what).into())])
    };
    let content = html! {
        div.top { h1 { (title) } }
        ol.way aria-live="polite" {
            @for (place, (_, said, more)) in steps.iter().enumerate() {
                li.now[place + 1 == done && done < steps.len()].ahead[place >= done] { b { (said) } span.soft { (more) } }
            }
        }
        div.actions { a.button href=(company_path(peer)) { span { (speech.say("page-back-company", [("peer", shown.into())])) } } @if !dropped { a href=(guest.here.to_string()) { (speech.word("page-look-again")) } } }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-take-back", []), &content))
}

/// The values that a company has, with the selector under which it has them.
///
/// # Errors
/// The page that says what went wrong.
pub async fn values(guest: &Guest, lent: &Lent) -> Result<Vec<(String, Option<Value>)>, frame::Trouble> {
    let selectors: Vec<String> = lent.by_company().into_iter().flat_map(|holding| holding.selectors).collect();
    let is_column = |selector: &str| selector.contains("/*/");
    let single: Vec<&String> = selectors.iter().filter(|selector| !is_column(selector)).collect();
    let mut fields = Vec::new();
    for some in single.chunks(LINES) {
        let asked = json!({ "peer": lent.grants()[0]["peer"], "selectors": some, "skip_missing": true });
        fields.extend_from_slice(items(&guest.post(&Url::new("/v1/preview"), asked).await?));
    }
    let following = lent.following();
    let said = |id| Some(json!({ "value": guest.speech.text(id, []), "type": "text" }));
    let mut values = Vec::new();
    for selector in selectors {
        let field = fields.iter().find(|field| text(&field["selector"]) == selector);
        let grants = lent.grants().iter().filter(|grant| texts(&grant["selectors"]).contains(&selector.as_str()));
        let lent_at = grants.filter_map(|grant| time(&grant["from"])).max();
        let value = match field {
            _ if is_column(&selector) => said("page-column-all"),
            // What was lent once stays as it was then, whatever it is here now.
            Some(field) if time(&field["at"]) > lent_at && following.holders(&selector).is_empty() => {
                let history = guest.all(&Url::new("/v1/history").with("path", &selector), usize::MAX).await?;
                let then = history.into_iter().filter(|version| time(&version["at"]) <= lent_at);
                then.max_by_key(|version| number(&version["version"])).or_else(|| Some(field.clone()))
            }
            field => field.cloned(),
        };
        values.push((selector, value));
    }
    Ok(values)
}
