//! Companies without Allod: their list, what one of them has, and who has a thing.

use std::time::Duration;

use axum::Router;
use maud::{Markup, Render, html};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    things::{answers, is_path, known, thing},
    who::{CompanyJson, HoldJson},
};
use crate::{
    client::{ClientError, Url},
    import::mail::key,
    page::{
        Field, Guest, Item, Lent, Page, Rank, Reader, Room, Sent, Shown, Speech, Trouble, back, bdi, company,
        company_path, go, items, marked, own_details, post, text,
        things::{is_mine, of_fields, selector_label, yours},
        time,
    },
    time_text::{self, parse_rfc3339},
};

/// A company is news for this long after its first mail or payment: a week, and the days that a bank takes to book.
const NEW_FOR: Duration = Duration::from_secs(9 * 86_400);

pub fn routes() -> Router<Page> {
    Router::new().route("/companies/{peer}/note", post(note)).route("/companies/{peer}/remove", post(remove))
}

fn brief() -> Url {
    Url::new("/v1/companies").with("brief", "true")
}

fn companies(listing: &Value) -> Vec<CompanyJson> {
    items(listing).iter().filter_map(|item| CompanyJson::deserialize(item).ok()).collect()
}

/// The companies that are not connected, by name.
pub async fn without_allod(guest: &Guest) -> Result<Vec<CompanyJson>, Trouble> {
    Ok(companies(&guest.get(&brief()).await?))
}

/// The person's requests whose answer is still due.
pub async fn open_requests(guest: &Guest) -> Result<Vec<Value>, Trouble> {
    let mut requests = guest.all(&Url::new("/v1/rights").with("direction", "out"), usize::MAX).await?;
    requests.retain(|request| matches!(text(&request["state"]), "waiting" | "extended" | "overdue"));
    Ok(requests)
}

fn due(speech: &Speech, request: &Value) -> Markup {
    // The deadline is a day, whatever the reader's time zone makes of its last second.
    let noon = format!("{}T12:00:00Z", text(&request["due"]).get(..10).unwrap_or_default());
    let id = if request["state"] == "overdue" { "page-register-late" } else { "page-register-due" };
    speech.say(id, [("day", speech.day(&noon).into())])
}

/// "your address".
fn in_sentence(speech: &Speech, what: &str) -> String {
    match what {
        _ if known().any(|known| known == what) => speech.text(&format!("companies-your-{what}"), []),
        _ if is_mine(what) => yours(speech, &selector_label(speech, what)),
        _ => label(speech, what),
    }
}

/// "Address".
fn label(speech: &Speech, what: &str) -> String {
    match what {
        _ if known().any(|known| known == what) => speech.text(&format!("companies-thing-{what}"), []),
        _ if is_path(what) => selector_label(speech, what),
        _ => what.to_owned(),
    }
}

/// "58 mails and 61 payments. It has your email. It may have your address."
pub fn summary(speech: &Speech, one: &CompanyJson) -> Markup {
    let counts =
        [("companies-by-mail", one.mails()), ("companies-by-bank", one.bank.as_ref().map_or(0, |paid| paid.payments))];
    let counts =
        counts.iter().filter(|(_, count)| *count > 0).map(|(id, count)| speech.say(id, [("count", (*count).into())]));
    let counts: Vec<_> = counts.collect();
    let sentence = |id, sure| {
        let names = one.holds.iter().filter(|hold| hold.sure == sure).map(|hold| bdi(&in_sentence(speech, &hold.what)));
        let names: Vec<_> = names.map(|name| if sure { marked(name) } else { name }).collect();
        html! { @if !names.is_empty() { (speech.say(id, [("things", speech.some_of(&names).into())])) " " } }
    };
    html! {
        @if !counts.is_empty() { (speech.list(&counts)) ". " }
        (sentence("page-register-has", true)) (sentence("page-register-may-have", false))
    }
}

/// A line for each company.
pub fn ledger(speech: &Speech, list: &[CompanyJson], requests: &[Value]) -> Markup {
    html! {
        ul.ledger { @for one in list { li {
            div.row {
                h3.name { (company(&one.who.company)) }
                p.end.until {
                    @if let Some(request) = requests.iter().find(|request| key(text(&request["who"])) == key(&one.who.company)) { (due(speech, request)) }
                    @else if let Some(first) = one.first.as_deref().and_then(parse_rfc3339) { (speech.say("page-register-since", [("month", speech.month(first).into())])) }
                }
            }
            p { (summary(speech, one)) }
        } } }
    }
}

/// The part of Companies below those that are connected.
pub async fn section(guest: &Guest, list: &[CompanyJson], searched: &str) -> Result<Markup, Trouble> {
    let speech = &guest.speech;
    let requests = if list.is_empty() { Vec::new() } else { open_requests(guest).await? };
    Ok(html! {
        section.part {
            @if !list.is_empty() {
                h2 { (speech.word("page-register-title")) }
                p { (speech.word("page-register-lead")) " " a href="/companies?has=address" { (speech.word("page-register-who-address")) } }
                (ledger(speech, guest.paged(list), &requests))
            } @else if searched.is_empty() {
                h2 { (speech.word("page-register-empty")) }
                p { (speech.word("page-register-empty-how")) }
            }
            p.actions {
                @if !searched.is_empty() { a href=(Url::new("/companies/search").with("q", searched).as_str()) { (speech.word("page-directory-search")) } }
                @else { a href="/companies/find" { (speech.word(if list.is_empty() { "page-register-find" } else { "page-register-find-others" })) } }
                a href="/companies/add" { (speech.word("page-register-add")) }
            }
        }
    })
}

/// "Who has my address?", over loans, notes and evidence together.
pub async fn having(guest: &Guest, what: &str) -> Shown {
    let all = companies(&guest.get(&Url::new("/v1/companies").with("has", what)).await?);
    // People and assistants borrow too, and are not in the register.
    let mut others = Lent::all(guest).await?.having(|lent| answers(lent, what));
    others.retain(|other| all.iter().all(|one| one.who.company != other.peer));
    let others: Vec<_> = others.iter().map(|other| company(&other.peer)).collect();
    let is_sure = |one: &CompanyJson| one.holds.iter().any(|hold| hold.sure);
    let (sure, maybe) = guest.paged(&all).split_at(guest.paged(&all).partition_point(is_sure));
    let (speech, count) = (&guest.speech, all.partition_point(is_sure));
    let name = in_sentence(speech, if is_path(what) { what } else { thing(what) });
    let (id, count) = if count == 0 { ("page-having-maybe-title", all.len()) } else { ("page-having-title", count) };
    let title = speech.text(id, [("count", count.into()), ("thing", name.into())]);
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        div.top {
            h1 { (title) }
            nav.local aria-label=(speech.text("page-having-other", [])) {
                @for other in ["address", "email", "phone", "bank_account"] { a href={ "/companies?has=" (other) } aria-current=[(other == what).then_some("page")] { (label(speech, other)) } }
            }
        }
        @if !sure.is_empty() { section.part { h2 { (speech.word("page-having-sure")) } (ledger(speech, sure, &[])) } }
        @if !others.is_empty() { p { (speech.say("page-having-others", [("names", speech.list(&others).into())])) } }
        @if !maybe.is_empty() { section.part { h2 { (speech.word("page-having-maybe")) } p { (speech.word("page-having-maybe-how")) } (ledger(speech, maybe, &[])) } }
        (guest.pager(all.len()))
        @if what == "address" { p { a href="/move" { (speech.word("page-move-link")) } } }
        p { a href="/companies/find" { (speech.word("page-register-find")) } }
    };
    Ok(guest.screen(Room::Companies, &title, &content))
}

/// How many of these companies have the field at `path`, and how many more may.
pub fn holders(list: &[CompanyJson], path: &str) -> (usize, usize) {
    let sure = |one: &CompanyJson| one.holds.iter().find(|hold| answers(&hold.what, path)).map(|hold| hold.sure);
    let (sure, maybe): (Vec<bool>, Vec<bool>) = list.iter().filter_map(sure).partition(|sure| *sure);
    (sure.len(), maybe.len())
}

pub async fn read(guest: &Guest, name: &str) -> Result<CompanyJson, Trouble> {
    let answer = guest.get(&Url::new("/v1/companies").part(name)).await?;
    CompanyJson::deserialize(&answer).map_err(|error| guest.trouble(&ClientError::Broken(error.to_string())))
}

/// The page of a company without Allod.
pub async fn one(guest: &Guest, name: &str) -> Shown {
    let one = read(guest, name).await?;
    if let Some(peer) = one.who.peer.as_deref().filter(|peer| *peer != name) {
        return Ok(go(&company_path(peer)));
    }
    let (speech, who, name) = (&guest.speech, &one.who, &one.who.company);
    let mut requests = open_requests(guest).await?;
    requests.retain(|request| key(text(&request["who"])) == key(name));
    let sure = one.holds.iter().filter(|hold| hold.sure).count();
    let title = match sure {
        0 => "page-register-one-unknown",
        _ if one.known_by == ["typed"] => "page-register-one-noted",
        _ => "page-register-one",
    };
    let (new, held) = (Url::new("/requests/new").with("who", name), holdings(guest, &one).await);
    let content = html! {
        (back("/companies", speech.word("page-place-companies")))
        div.top {
            h1 { (speech.say(title, [("name", name.into()), ("count", sure.into()), ("more", (one.holds.len() - sure).into())])) }
            p.lead { (speech.word("page-register-one-lead")) }
        }
        (held)
        section.part {
            h2 { (speech.say("page-register-write", [("name", name.into())])) }
            ul.ledger {
                @for request in &requests {
                    li { div.row { a href={ "/requests/" (text(&request["request"])) } { (speech.word(&format!("right-{}", text(&request["right"])))) } span.end.until { (due(speech, request)) } } }
                }
                @for right in ["access", "rectify", "erase"].into_iter().filter(|right| requests.iter().all(|open| open["right"] != *right)) {
                    li { a href=(new.clone().with("right", right).as_str()) { (speech.word(&format!("page-register-{right}"))) } span.soft { (speech.word(&format!("page-register-{right}-how"))) } }
                }
                li { a href=(new.as_str()) { (speech.word("page-register-other")) } }
            }
        }
        section.part {
            h2 { (speech.word("page-register-where")) }
            p { @for line in [&who.legal_name, &who.email, &who.address, &who.web].into_iter().flatten() { (bdi(&line.replace('\n', ", "))) br; }
                @if who.guessed { b { (speech.word("page-register-guessed")) } } @else if !who.is_reachable() { (speech.word("page-register-nowhere")) }
            }
            p.actions {
                a href=(Url::new("/companies/add").with("name", name).as_str()) { (speech.word(if who.guessed { "page-register-confirm" } else { "page-register-say-where" })) }
                a href=(Url::new("/companies/search").with("q", name).with("name", name).as_str()) { (speech.word("page-directory-search")) }
            }
        }
        details {
            summary { (speech.word("page-register-not-mine")) }
            form.opened method="post" action=(guest.to(&format!("{}/remove", company_path(name)))) {
                p { (speech.word("page-register-remove-how")) }
                div.actions { button.second { (speech.word("page-register-remove")) } }
            }
        }
    };
    Ok(guest.screen(Room::Companies, name, &content))
}

/// What a connected company has besides its loans.
pub async fn besides_loans(guest: &Guest, name: &str) -> Result<Markup, Trouble> {
    let mut one = read(guest, name).await?;
    one.holds.retain(|hold| hold.by != "peer");
    if one.holds.is_empty() {
        return Ok(html! {});
    }
    let held = holdings(guest, &one).await;
    Ok(html! { section.part { h2 { (guest.speech.word("page-register-besides")) } (held) } })
}

/// Each thing with the person's value for it, how Allod knows, and a way to say yes or no.
async fn holdings(guest: &Guest, one: &CompanyJson) -> Markup {
    // Without own details there are no values to show.
    let mine = own_details(guest).await.unwrap_or_default();
    let (speech, name) = (&guest.speech, &one.who.company);
    let value = |hold: &HoldJson| match one.mail.first() {
        Some(mail) if hold.by == "mail" && hold.what == "email" => mail.to.clone(),
        _ => {
            let fields = mine.iter().filter(|field| answers(&hold.what, text(&field["path"])));
            // A value that was written after the note may not be the one that the company has.
            let known_at = hold.since.as_deref().and_then(parse_rfc3339);
            let is_newer = hold.sure && fields.clone().any(|field| time(&field["at"]) > known_at);
            let thing = of_fields(speech, fields).into_iter().next().filter(|_| !is_newer);
            thing.map(|thing| thing.value).unwrap_or_default()
        }
    };
    let action = format!("{}/note", company_path(name));
    html! {
        @if !one.holds.is_empty() { dl.record { @for hold in &one.holds {
            @let value = Some(value(hold)).filter(|value| !value.is_empty()).unwrap_or_else(|| in_sentence(speech, &hold.what));
            @let label = label(speech, &hold.what);
            div {
                dt { @if label == hold.what { (speech.word("page-register-other-thing")) } @else { (bdi(&label)) } }
                dd.value { @if hold.sure { (marked(bdi(&value))) } @else { (bdi(&value)) } }
                dd.small.soft { (evidence(speech, one, hold)) }
                @if !hold.sure || hold.by == "typed" {
                    dd.small { form.actions method="post" action=(guest.to(&action)) {
                        input type="hidden" name="what" value=(hold.what);
                        @if !hold.sure { button.plain { (speech.word("page-register-yes")) span.unseen { " " (label) } } }
                        button.plain name="not" value="true" { (speech.word("page-register-no")) span.unseen { " " (label) } }
                    } }
                }
            }
        } } }
        @let what = Field::text("what", speech.say("page-register-note-what", [("name", name.into())]), "");
        (guest.drawer(speech.word("page-register-note"), &action, "page-register-note-do", what.render()))
    }
}

fn evidence(speech: &Speech, one: &CompanyJson, hold: &HoldJson) -> Markup {
    html! {
        @match (hold.by.as_str(), &one.bank) {
            ("mail", _) if hold.what == "email" => {
                @for mail in one.mail.iter().take(3) {
                    (speech.say("page-register-mails", [("count", u64::from(mail.mails).into()), ("sender", (&mail.sender).into()), ("bills", u64::from(mail.purchases).into())])) " "
                    @if !mail.last.is_empty() { (speech.say("page-register-last", [("day", speech.day(&mail.last).into())])) " " }
                    @if !mail.proven { (speech.word("page-register-unproven")) " " }
                }
            }
            ("bank", Some(paid)) if hold.sure => {
                (speech.say("companies-by-bank", [("count", paid.payments.into())])) ". "
                (speech.say("page-register-last", [("day", speech.day(&paid.last).into())])) " "
                a href=(Url::new("/insights").part(&paid.name).as_str()) { (speech.word("page-register-charges")) }
            }
            _ => (speech.word(if hold.sure { "page-register-you-noted" } else { "page-register-maybe" })),
        }
    }
}

async fn note(guest: Guest, name: String, sent: Sent) -> Shown {
    if !sent.one("what").is_empty() {
        let note = json!({ "what": [sent.one("what")], "not": sent.one("not") == "true" });
        guest.post(&Url::new("/v1/companies").part(&name).word("note"), note).await?;
        guest.say_next(html! { span.best { (guest.speech.say("companies-noted", [("name", (&name).into())])) } });
    }
    Ok(go(&company_path(&name)))
}

async fn remove(guest: Guest, name: String) -> Shown {
    guest.post(&Url::new("/v1/companies").part(&name).word("remove"), json!({})).await?;
    Ok(guest.tell("/companies", guest.speech.say("companies-removed", [("name", (&name).into())])))
}

/// The companies whose first mail or payment is recent.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (mut all, speech, now) = (companies(&reader.get(&brief()).await?), &reader.speech, time_text::now());
    all.retain(|one| one.known_by != ["typed"]);
    let is_new = |one: &&CompanyJson| {
        let first = one.first.as_deref().and_then(parse_rfc3339);
        first.is_some_and(|first| u128::from(now.as_millis().abs_diff(first.as_millis())) < NEW_FOR.as_millis())
    };
    let mut new: Vec<_> = all.iter().filter(is_new).collect();
    new.sort_by(|one, other| other.first.cmp(&one.first));
    let item = match new[..] {
        [] if all.is_empty() => return Ok(Vec::new()),
        // Where nothing older is known, none of them stands out as new.
        _ if new.is_empty() || new.len() == all.len() => {
            let title = speech.say("page-found-companies", [("count", all.len().into())]);
            let names: Vec<_> = all.iter().map(|one| bdi(&one.who.company)).collect();
            let line = html! { (speech.some_of(&names)) "." };
            return Ok(vec![Item::new(Rank::Figure, title, "/companies/found".to_owned(), line)]);
        }
        [one] => {
            let title = speech.say("page-register-new", [("name", (&one.who.company).into())]);
            Item::new(Rank::NewCompany, title, company_path(&one.who.company), summary(speech, one))
        }
        _ => {
            let names: Vec<_> = new.iter().map(|one| company(&one.who.company)).collect();
            let title = speech.say("page-register-news", [("count", new.len().into())]);
            Item::new(Rank::NewCompany, title, "/companies".to_owned(), html! { (speech.some_of(&names)) "." })
        }
    };
    // The name of a clinic would say too much on a screen that others see.
    let line = speech.text("page-register-news", [("count", new.len().into())]) + ".";
    Ok(vec![item.notice(speech.text("insights-notice", []), line)])
}
