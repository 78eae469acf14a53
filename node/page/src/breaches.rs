//! The screen for a breach notice, and the form that asks a company about an unusual month.

use allod_api::{
    BreachJson, CloseBreach, GrantDirection, ListBreaches, ListGrants, RequestRight, RightWord, Url, UsedJson,
};
use allod_client::ClientError;
use allod_messages::things::purpose;
use allod_protocol::step::command::GrantState;
use axum::Router;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        FormData, Item, Locale, Page, PageContext, PageResult, Rank, Reader, Tab, back, bdi, company_path, get_post,
        go, mention_own, nothing_there, post, take_back_path, texts, time,
    },
};

pub fn routes() -> Router<Page> {
    Router::new().route("/leaks/{id}", get_post(one, done)).route("/companies/{peer}/why", post(ask_why))
}

fn things(locale: &Locale, breach: &BreachJson) -> Markup {
    locale.say(msg!("watching-things", things = mention_own(locale, &texts(&breach.selectors))))
}

/// Returns a news item for each notice that the person has not dealt with.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (all, locale) = (reader.items(ListBreaches::new()).await?, &reader.locale);
    let item = |breach: &BreachJson| {
        let (peer, path) = (&breach.peer, format!("/leaks/{}", breach.breach));
        Item::new(Rank::Breach, locale.about("page-leak-title", peer), path.clone(), things(locale, breach))
            .actions(html! { a.button href=(path) { (locale.say("page-leak-see")) } })
            .notice(locale.text(msg!("page-leak-title", peer)), locale.text("page-leak-see"))
    };
    Ok(all.iter().filter(|breach| !breach.done).map(item).collect())
}

async fn one(context: PageContext, id: String) -> PageResult {
    let all = context.items(ListBreaches::new()).await?;
    let Some(breach) = all.iter().find(|breach| breach.breach == id) else {
        return Ok(nothing_there(context).await);
    };
    let (locale, name) = (&context.locale, &breach.peer);
    let peer = context.peer(name).await?;
    let mut loans = context.all(ListGrants::new().direction(GrantDirection::Given).peer(name)).await?;
    loans.retain(|loan| breach.grants.contains(&loan.grant));
    let say = |id| locale.about(id, name);
    let request = |right| Url::new("/requests/new").with("who", name).with("right", right);
    let content = html! {
        (back("/", locale.say("page-place-today")))
        div.top {
            h1 { (say("page-leak-title")) }
            p.lead {
                (things(locale, breach))
                @if breach.since.is_some() {
                    " " (locale.say(msg!("watching-since", day = breach.since)))
                }
            }
            p { (locale.say(msg!("page-leak-wrote", day = breach.at))) " " q { (bdi(&breach.text)) } }
            p.soft { (identity(locale, &peer)) }
        }
        section.part {
            h2 { (locale.say("page-leak-loans")) }
            ul.ledger {
                @for loan in &loans {
                    li {
                        div.row {
                            @let purpose = purpose(locale, &loan.purpose);
                            span { (locale.say(msg!("page-leak-loan", day = loan.from, purpose))) }
                            span.end.until {
                                @if loan.state == GrantState::Active {
                                    (locale.until(time(&loan.until)))
                                } @else {
                                    (locale.say("rules-loan-over"))
                                }
                            }
                        }
                    }
                }
            }
        }
        section.part {
            h2 { (locale.say("page-leak-do")) }
            ul.terms {
                @for advice in &breach.advice {
                    li { span { (locale.about(&format!("watching-advice-{advice}"), name)) } }
                }
                @if !breach.still_lent.is_empty() {
                    li {
                        span {
                            a href=(take_back_path(name, &breach.still_lent)) { (say("page-leak-take-back")) }
                            " "
                            (say("page-leak-stays"))
                        }
                    }
                }
                li { a href=(request("access").as_str()) { (say("page-leak-access")) } }
                li { a href=(request("erase").as_str()) { (say("page-leak-erase")) } }
            }
        }
        @if !breach.done {
            form.actions method="post" action=(context.to(&format!("/leaks/{id}"))) {
                button.second { (say("page-leak-done")) }
            }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text(msg!("page-leak-title", peer = name)), &content))
}

async fn done(context: PageContext, id: String) -> PageResult {
    context.call(CloseBreach::new(&id)).await?;
    Ok(context.done("/", context.locale.say("watching-done")))
}

/// The form that asks a company about its latest unusual month, if it had one.
pub fn why_form(context: &PageContext, peer: &str, used: &[UsedJson]) -> Markup {
    let last = used.iter().rev().find_map(|report| Some((report, report.unusual.as_ref()?)));
    let (Some((report, unusual)), locale) = (last, &context.locale) else { return html! {} };
    // Months are counted in UTC, and the middle of one has the same name everywhere.
    let middle = format!("{}-15T12:00:00Z", report.at.to_string().get(..7).unwrap_or_default());
    let month = time(&middle).map(|at| locale.month(at)).unwrap_or_default();
    let question = msg!("watching-question", month, count = unusual.count, usual = unusual.usual);
    let fields = html! {
        div.field {
            label for="why" { (locale.hinted("page-why-text", "page-why-how")) }
            textarea #why name="text" maxlength="500" required { (locale.text(question)) }
        }
    };
    let summary = html! { span { (locale.about("page-why", peer)) } };
    context.drawer(summary, &format!("{}/why", company_path(peer)), "page-why-send", fields)
}

async fn ask_why(context: PageContext, name: String, sent: FormData) -> PageResult {
    let request = RequestRight::new(context.peer(&name).await?.id, RightWord::Access).text(sent.one("text"));
    let answer = context.call(request).await?;
    Ok(go(Url::new("/requests").part(&answer.request.request).as_str()))
}
