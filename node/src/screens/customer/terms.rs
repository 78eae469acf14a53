//! The screen on which a company chooses the terms that it signs unasked, and sees the proposals that wait.

use allod_protocol::sharing::terms::sets::BUILT_IN;
use axum::Router;
use maud::html;
use serde_json::json;

use super::for_a_company;
use crate::{
    client::Url,
    features::terms::{
        json::{ProposalJson, TermsJson, title},
        page::{numbered, path},
    },
    page::{Choice, Page, PageContext, Sent, Shown, Tab, back, bdi, get_post},
};

const HERE: &str = "/shop/terms";
/// The most proposals that the screen loads.
const LISTED_MAX: usize = 1_000;

pub fn routes() -> Router<Page> {
    Router::new().route(HERE, get_post(show, accept))
}

async fn show(context: PageContext) -> Shown {
    for_a_company(&context)?;
    let (locale, mut sets) = (&context.locale, context.items::<TermsJson>(&Url::new("/v1/terms")).await?);
    // Nobody has to sign the basic terms.
    sets.retain(|set| set.terms != BUILT_IN || set.accepted);
    let proposed = Url::new("/v1/proposals").with("state", "proposed");
    let mut waiting: Vec<ProposalJson> = context.all(&proposed, LISTED_MAX).await?;
    waiting.retain(|one| !one.answers.is_empty());
    let count = sets.iter().filter(|set| set.accepted).count();
    let content = html! {
        (back("/settings", locale.word("page-place-settings")))
        div.top {
            h1 { (locale.say("page-serve-terms-title", [("count", count.into())])) }
            p.lead { (locale.word("page-serve-terms-lead")) }
        }
        @if !waiting.is_empty() {
            section.part #waiting {
                h2 { (locale.word("page-serve-terms-waiting")) }
                ul.ledger {
                    @for one in context.paged(&waiting) {
                        li {
                            div.row {
                                a href=(path(&one.proposal)) { (locale.about(&one.standing(), &one.who)) }
                                span.end.until { (locale.day(&one.at)) }
                            }
                        }
                    }
                }
                (context.pager(waiting.len()))
            }
        }
        form.stack method="post" action=(context.to(HERE)) {
            fieldset.part {
                legend { (locale.word("page-serve-terms-which")) }
                p { (locale.word("page-serve-terms-voice")) }
                @for (place, set) in sets.iter().enumerate() {
                    div.tight {
                        (Choice::new("checkbox", "terms", &format!("set{place}"), &set.terms)
                            .checked(set.accepted)
                            .label(html! { b { (bdi(&title(&set.terms, locale.lang()))) } }))
                        (numbered(locale, &set.clauses))
                    }
                }
            }
            section.note {
                h2 { (locale.word("page-ask-cannot-undo")) } p { (locale.word("page-serve-terms-binding")) }
            }
            div.actions { button { (locale.word("page-serve-terms-do")) } }
        }
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-serve-terms", []), &content))
}

async fn accept(context: PageContext, sent: Sent) -> Shown {
    let (names, locale) = (sent.all("terms"), &context.locale);
    let accepted = context.try_post(&Url::new("/v1/accepted-terms"), json!({ "terms": names })).await;
    accepted.map_err(|error| context.refused(HERE, &error))?;
    let titles = Vec::from_iter(names.iter().map(|name| html! { q { (bdi(&title(name, locale.lang()))) } }));
    let said = if names.is_empty() { "terms-accepting-none" } else { "terms-accepting" };
    Ok(context.done(HERE, locale.say(said, [("names", locale.list(&titles).into())])))
}
