//! The screen on which a company chooses the terms that it signs automatically, and sees the
//! proposals that wait.

use allod_api::{
    AcceptTerms, ListProposals, ListTerms, OpenProposalState, ProposalJson, TermsJson,
};
use allod_messages::terms::title;
use allod_protocol::sharing::terms::sets::BUILT_IN;
use maud::{Html, html};

use allod_page::{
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
    waiting.retain(|proposal| !proposal.answers.is_empty());

    context.screen(Tab::Settings, "page-serve-terms").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-serve-terms", "page-serve-terms-lead"))
        (Card::with_count("page-serve-terms-waiting", waiting.len())
            .id("waiting")
            .part(rows(context.current_page(&waiting).iter().map(proposal_row)))
            .footer(context.pager(waiting.len())))
        (context.form(HERE, html! {
            (no_default_button())
            div.columns { @for (index, set) in sets.iter().enumerate() { (render_set(index, set)) } }
            (decision("page-serve-terms-binding", Html::default(), main_button("page-serve-terms-do")))
        }))
    })
}

fn proposal_row(proposal: &ProposalJson) -> Row {
    Row::new(name_link(path(&proposal.proposal), &proposal.who))
        .line(say_about(&proposal.state_message_id(), &proposal.who))
        .end(muted_text(html! { (locale().day(&proposal.at)) }))
}

/// Renders a set of terms with its checkbox.
fn render_set(index: usize, set: &TermsJson) -> Html {
    let checkbox = Choice::checkbox("terms", &format!("set{index}"), &set.terms)
        .checked(set.accepted)
        .label(bold(bdi(&title(&set.terms, lang()))));
    html! { (Card::untitled().part(checkbox).part(numbered(&set.clauses))) }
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
