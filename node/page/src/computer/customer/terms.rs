//! The screen on which a company chooses the terms that it signs automatically, and sees the
//! proposals that wait.

use allod_api::{AcceptTerms, ListProposals, ListTerms, OpenProposalState};
use allod_messages::terms::title;
use allod_protocol::sharing::terms::sets::BUILT_IN;
use maud::html;

use crate::{
    computer::tabs::for_a_company,
    framework::{Choice, FormData, PageContext, PageResult, Routes, Tab, bdi, parts::*},
    terms::{numbered, path},
};

const HERE: &str = "/shop/terms";
/// The most proposals that the screen loads.
const LISTED_MAX: usize = 1_000;

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, accept)
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    let mut sets = context.list_first_page(ListTerms::new()).await?;
    // Nobody has to sign the basic terms.
    sets.retain(|set| set.terms != BUILT_IN || set.accepted);
    let mut waiting = context
        .list_at_least(
            LISTED_MAX,
            ListProposals::new().state(OpenProposalState::Proposed),
        )
        .await?;
    waiting.retain(|one| !one.answers.is_empty());
    let count = sets.iter().filter(|set| set.accepted).count();

    context
        .screen(Tab::Settings, "page-serve-terms")
        .show(html! {
            (back_link("/settings", "page-place-settings"))
            (heading(msg!("page-serve-terms-title", count), "page-serve-terms-lead"))
            @if !waiting.is_empty() {
                section.part #waiting {
                    (subheading("page-serve-terms-waiting"))
                    (ledger(context.current_page(&waiting), |one| html! {
                        div.row {
                            (link_to(path(&one.proposal), say_about(&one.state_message_id(), &one.who)))
                            span.end.until { (locale().day(&one.at)) }
                        }
                    }))
                    (context.pager(waiting.len()))
                }
            }
            (context.form(HERE, html! {
                fieldset.part {
                    (legend("page-serve-terms-which"))
                    (paragraph("page-serve-terms-voice"))
                    @for (place, set) in sets.iter().enumerate() {
                        div.tight {
                            (Choice::checkbox("terms", &format!("set{place}"), &set.terms)
                                .checked(set.accepted)
                                .label(bold(bdi(&title(&set.terms, lang())))))
                            (numbered(&set.clauses))
                        }
                    }
                }
                (note("page-ask-cannot-undo", "page-serve-terms-binding"))
                (submit("page-serve-terms-do"))
            }))
        })
}

async fn accept(context: PageContext, sent: FormData) -> PageResult {
    let names = sent.values("terms");
    context
        .call_or_redirect(AcceptTerms::new(&names), HERE)
        .await?;
    let titles = names.iter().map(|name| quoted(&title(name, lang())));
    let said = if names.is_empty() {
        "terms-accepting-none"
    } else {
        "terms-accepting"
    };
    Ok(context.redirect_with_success(HERE, msg!(said, names = join_full_list(titles))))
}
