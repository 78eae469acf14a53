//! Screens that show and choose the person's terms, answer a company's terms, and list what was
//! signed.

mod choice;
mod clauses;
mod proposal;

use allod_api::{
    AskDetailJson, AskWay, ClauseJson, ListProposals, ListTerms, OpenProposalState, ProposalJson,
    ProposeTerms, RecipientJson, TermsChoiceJson, TermsJson, TermsState, Url, needs_letter,
};
use allod_client::ClientError;
use allod_messages::terms::title;
use allod_protocol::{model::sorting::CompactSort, sharing::terms::sets};
use axum::response::Response;
use maud::{Html, ToHtml, html};

use self::clauses::{clause_rows, enforcement_tag, everyday_sentence, signed_sentence};
pub use self::{clauses::numbered, proposal::path};
use crate::framework::{
    Choice, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes,
    Select, Tab, Topic, bdi, parts::*, redirect,
};

/// The most proposals or loans that a screen loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Routes {
    Routes::new()
        .get("/terms", terms_screen)
        .get_post("/terms/choose", choice::choice_screen, choice::save)
        .post("/terms/propose", propose)
        .get_post("/terms/{id}", proposal::proposal_screen, proposal::answer)
        .get("/receipts/{id}", proposal::download_receipt)
}

/// Finds the person's default terms. A company has none.
fn find_default(sets: &[TermsJson]) -> Option<&TermsJson> {
    sets.iter()
        .find(|set| set.default_for.iter().any(|scope| scope == sets::ALL))
}

async fn terms_screen(context: PageContext) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let default = find_default(&sets);
    let mut proposals = context
        .list_at_least(LISTED_MAX, ListProposals::new())
        .await?;
    proposals.reverse();
    proposals.compact_sort_by_key(|proposal| (proposal.answers.is_empty(), proposal.ended));

    let mut agreements = Card::new("terms-page-agreements");
    if proposals.is_empty() {
        agreements = agreements.part(empty_state(
            Icon::Contract,
            "terms-no-agreements",
            Html::default(),
        ));
    } else {
        agreements = agreements.part(proposal_table(context.current_page(&proposals)));
    }

    // On a phone the terms can only be read.
    let mut header = PageHeader::new("terms-page");
    if !context.is_phone() {
        header = header.action(secondary_button_to("/terms/choose", "terms-page-choose"));
        if let Some(set) = default {
            agreements = agreements.part(load_proposal_form(&context, set).await?);
        }
    }
    let tabs = context.companies_tabs("/terms").await?;
    context.screen(Tab::Companies, "terms-page").show(html! {
        (header)
        (tabs)
        @if let Some(set) = default { (default_terms_card(set, &sets)) }
        (agreements)
        (context.pager(proposals.len()))
    })
}

/// Renders the default terms, with a disclosure for each set that applies to some purposes instead.
fn default_terms_card(default: &TermsJson, sets: &[TermsJson]) -> Card {
    let row = |clause| Row::plain(everyday_sentence(clause)).end(enforcement_tag(clause));
    let mut card =
        Card::new(bdi(&title(&default.terms, lang()))).part(rows(default.clauses.iter().map(row)));

    if default.terms != sets::BUILT_IN {
        card = card.part(fold("terms-page-signed-text", numbered(&default.clauses)));
    }
    for other in sets {
        if other.terms != default.terms && !other.default_for.is_empty() {
            let summary = msg!("terms-page-other", name = title(&other.terms, lang()));
            card = card.part(fold(html! { span { (summary) } }, numbered(&other.clauses)));
        }
    }
    card.footer(
        html! { (footnote("terms-page-copies")) (link_to(Topic::Terms.path(), "page-help")) },
    )
}

fn proposal_table(proposals: &[ProposalJson]) -> Table {
    let line = |proposal: &ProposalJson| {
        TableLine::new(name_link(path(&proposal.proposal), &proposal.who))
            .cell(locale().day(&proposal.at))
            .cell(proposal::state_tag(proposal))
    };
    Table::new("terms-page-agreements", "terms-column-name")
        .column("documents-label-date")
        .state_column("page-status")
        .lines(proposals.iter().map(line))
}

/// Renders the form that proposes these terms to a company, if there is a company.
async fn load_proposal_form(context: &PageContext, set: &TermsJson) -> Result<Html, PageError> {
    let companies = context.addressees().await?;
    if companies.is_empty() {
        return Ok(Html::default());
    }

    let options = companies
        .iter()
        .map(|(handle, name)| (handle, name.to_html()));
    let fields = html! {
        (no_default_button())
        (hidden_field("terms", &set.terms))
        (Select::new("who", "companies-company").options(options))
        (footnote("terms-page-which-hint"))
    };
    Ok(context.folded_form(
        "terms-page-propose",
        "/terms/propose",
        "terms-page-propose-do",
        fields,
    ))
}

async fn propose(context: PageContext, sent: FormData) -> PageResult {
    let who = sent.value("who");
    let terms = sent.value("terms");
    match context.try_call(ProposeTerms::new(who, terms)).await {
        Ok(answer) => Ok(redirect(path(&answer.proposal))),
        Err(ClientError::Rejected(error)) if needs_letter(&error.id) => Ok(redirect(
            Url::new("/terms/letter")
                .with_param("who", who)
                .with_param("terms", terms),
        )),
        Err(error) => Err(context.error_screen(&error)),
    }
}

/// Redirects to the company's terms, if the person has to answer those before the ask.
pub fn before_ask(detail: &AskDetailJson) -> Option<Response> {
    let choice = detail
        .under
        .as_ref()
        .filter(|choice| choice.needs_answer())?;
    let id = &detail.ask.ask;
    Some(redirect(
        Url::new("/terms")
            .segment(choice.proposal.as_deref().unwrap_or(id))
            .with_param("ask", id),
    ))
}

/// Whether an ask cannot be answered because its terms are not signed.
pub fn holds_back(detail: &AskDetailJson) -> bool {
    detail.under.as_ref().is_some_and(is_unsigned)
}

fn is_unsigned(under: &TermsChoiceJson) -> bool {
    under.needs_answer()
        || matches!(
            under.state.known(),
            Some(TermsState::Proposed | TermsState::Declined | TermsState::CannotSign)
        )
}

/// The part of a form that shows the terms of a loan, which needs no card around it. Where they are
/// not signed, its input `terms` offers the basic ones.
pub fn going_with(under: &TermsChoiceJson, peer: &str, recipients: &[RecipientJson]) -> Html {
    if under.state == TermsState::BuiltIn {
        return card(fold("terms-page-basic", basic_rows(under, recipients)));
    }
    if under.state == TermsState::Differs {
        // Lending accepts them, so they are not folded away.
        return Card::new("terms-page-theirs")
            .id("their-terms")
            .part(rows(under.changes.iter().map(proposal::change_row)))
            .footer(footnote("terms-page-lending-accepts"))
            .to_html();
    }

    // Signed terms keep their words, so recipients are an exception to them.
    let state = html! {
        (footnote(msg!(under.state_message_id(), peer)))
        @if !recipients.is_empty() {
            (footnote(msg!("recipients-exception", peer, names = recipient_names(recipients))))
        }
    };
    let mut terms = Card::untitled()
        .part(fold(
            "terms-page",
            clause_rows(under.clauses.iter().map(signed_sentence)),
        ))
        .padded(state);

    if is_unsigned(under) {
        let basic = Choice::checkbox("terms", sets::BUILT_IN, sets::BUILT_IN);
        terms = terms.part(basic.label_with_title("terms-page-anyway", "terms-hint-built-in"));
    }
    terms.to_html()
}

/// Renders the basic terms with their name, for a disclosure.
pub fn basic_clauses(under: &TermsChoiceJson, recipients: &[RecipientJson]) -> Html {
    html! { (paragraph(bold("terms-page-basic"))) (basic_rows(under, recipients)) }
}

fn basic_rows(under: &TermsChoiceJson, recipients: &[RecipientJson]) -> Html {
    let clauses = under.clauses.iter();
    clause_rows(clauses.map(|clause| basic_sentence(clause, recipients)))
}

/// Renders a clause of the basic terms. A loan with recipients goes under the second built-in
/// agreement, which lets the company pass it on to them.
fn basic_sentence(clause: &ClauseJson, recipients: &[RecipientJson]) -> Html {
    if clause.clause == "no-sharing" && !recipients.is_empty() {
        say(msg!(
            "recipients-clause",
            names = recipient_names(recipients)
        ))
    } else {
        everyday_sentence(clause)
    }
}

fn recipient_names(recipients: &[RecipientJson]) -> Html {
    join_all_names(recipients.iter().map(|recipient| &recipient.name))
}

/// Returns a news item for each proposal that waits for an answer.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    for state in [OpenProposalState::Countered, OpenProposalState::Proposed] {
        for proposal in reader.list_all(ListProposals::new().state(state)).await? {
            if !proposal.answers.is_empty() && !proposal.ended {
                news.push(proposal_item(&proposal));
            }
        }
    }
    Ok(news)
}

fn proposal_item(proposal: &ProposalJson) -> NewsItem {
    let line = if proposal.direction == AskWay::Out {
        "terms-page-wants-others"
    } else {
        "terms-page-wants-signature"
    };
    let link = path(&proposal.proposal);
    NewsItem::new(Rank::Waits, bdi(&proposal.who), &link, line)
        .sent_by(&proposal.who)
        .icon(Icon::Contract)
        .action(&link, "label-review")
        .cause(proposal.at)
        .notification(
            msg!(proposal.state_message_id(), peer = &proposal.who),
            "terms-page-waits",
        )
}
