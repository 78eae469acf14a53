//! The screen on which a company chooses the terms that it signs automatically, and sees the proposals that wait.

use allod_api::{AcceptTerms, ListProposals, ListTerms, OpenProposalState};
use allod_messages::terms::title;
use allod_protocol::sharing::terms::sets::BUILT_IN;
use axum::Router;
use maud::html;

use super::for_a_company;
use crate::{
    framework::{Choice, FormData, Page, PageContext, PageResult, Tab, back, bdi, get_post},
    terms::{numbered, path},
};

const HERE: &str = "/shop/terms";
/// The most proposals that the screen loads.
const LISTED_MAX: usize = 1_000;

pub fn routes() -> Router<Page> {
    Router::new().route(HERE, get_post(show, accept))
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context)?;
    let (locale, mut sets) = (&context.locale, context.items(ListTerms::new()).await?);
    // Nobody has to sign the basic terms.
    sets.retain(|set| set.terms != BUILT_IN || set.accepted);
    let mut waiting = context.at_least(LISTED_MAX, ListProposals::new().state(OpenProposalState::Proposed)).await?;
    waiting.retain(|one| !one.answers.is_empty());
    let count = sets.iter().filter(|set| set.accepted).count();
    let content = html! {
        (back("/settings", locale.say("page-place-settings")))
        (locale.heading(msg!("page-serve-terms-title", count), "page-serve-terms-lead"))
        @if !waiting.is_empty() {
            section.part #waiting {
                h2 { (locale.say("page-serve-terms-waiting")) }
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
                legend { (locale.say("page-serve-terms-which")) }
                p { (locale.say("page-serve-terms-voice")) }
                @for (place, set) in sets.iter().enumerate() {
                    div.tight {
                        (Choice::new("checkbox", "terms", &format!("set{place}"), &set.terms)
                            .checked(set.accepted)
                            .label(html! { b { (bdi(&title(&set.terms, locale.lang()))) } }))
                        (numbered(locale, &set.clauses))
                    }
                }
            }
            (locale.note("page-ask-cannot-undo", "page-serve-terms-binding"))
            (locale.submit("page-serve-terms-do"))
        }
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-serve-terms"), &content))
}

async fn accept(context: PageContext, sent: FormData) -> PageResult {
    let (names, locale) = (sent.all("terms"), &context.locale);
    let accepted = context.try_call(AcceptTerms::new(&names)).await;
    accepted.map_err(|error| context.refused(HERE, &error))?;
    let titles = Vec::from_iter(names.iter().map(|name| html! { q { (bdi(&title(name, locale.lang()))) } }));
    let said = if names.is_empty() { "terms-accepting-none" } else { "terms-accepting" };
    Ok(context.done(HERE, locale.say(msg!(said, names = locale.list(&titles)))))
}
