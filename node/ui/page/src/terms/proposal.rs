//! The screens of one proposal: its clauses and receipts, or how a company's terms differ.

use allod_api::{
    AnswerProposal, AskDetailJson, AskJson, AskWay, ClauseJson, DeclineAsk, GrantJson, ListGrants,
    ProposalJson, ShowAsk, ShowProposal, ShowReceipt, TermsAnswerWord, TermsChangeJson, TermsState,
    Url,
};
use allod_messages::{
    fields::purpose,
    letter_format,
    terms::{receipt_id, receipt_text},
};
use allod_protocol::model::id::AskId;
use itertools::Itertools;
use maud::{Html, html};

use super::{
    LISTED_MAX,
    clauses::{machine_fold, numbered, signed_sentence},
};
use crate::{
    domain::identity,
    framework::{
        Choice, FormData, PageContext, PageResult, Tab, list_own_details, marked, parts::*,
        peer_mention, redirect,
    },
    recipients,
};

/// The screen of a proposal.
pub fn path(id: &str) -> String {
    Url::new("/terms").segment(id).as_str().to_owned()
}

/// Renders the tag that says where a proposal stands.
pub(super) fn state_tag(proposal: &ProposalJson) -> Html {
    match proposal.state.known() {
        Some(TermsState::Declined) => tag(Tone::Plain, "terms-page-is-declined"),
        Some(TermsState::Accepted) if proposal.ended => tag(Tone::Plain, "terms-page-is-ended"),
        Some(TermsState::Accepted) => tag(Tone::Good, "terms-page-is-signed"),
        _ if proposal.ended => tag(Tone::Plain, "terms-page-is-lapsed"),
        _ if proposal.answers.is_empty() => tag(Tone::Plain, "label-waiting"),
        _ => tag(Tone::Ask, "terms-page-is-your-turn"),
    }
}

/// Shows a proposal, or the terms in the ask with this id.
pub(super) async fn proposal_screen(
    context: PageContext,
    id: String,
    query: FormData,
) -> PageResult {
    if id.starts_with(AskId::PREFIX) {
        let AskDetailJson { ask, under, .. } = context.call(ShowAsk::new(&id)).await?;
        return match under.filter(|choice| choice.state == TermsState::Differs) {
            Some(choice) => {
                changes_sheet(&context, &id, &ask.peer, &choice.changes, Some(&ask)).await
            }
            None => Ok(redirect(Url::new("/asks").segment(&id))),
        };
    }

    let proposal = context.call(ShowProposal::new(&id)).await?;
    if proposal.direction == AskWay::Out && !proposal.answers.is_empty() {
        let ask = match query.non_empty("ask") {
            Some(ask) => Some(context.call(ShowAsk::new(ask)).await?.ask),
            None => None,
        };
        return changes_sheet(
            &context,
            &id,
            &proposal.who,
            &proposal.changes,
            ask.as_ref(),
        )
        .await;
    }
    clauses_screen(&context, &proposal).await
}

/// Shows the clauses of a proposal, and the receipts of the loans under it.
async fn clauses_screen(context: &PageContext, proposal: &ProposalJson) -> PageResult {
    let peer = &proposal.who;
    let mut loans = context
        .list_at_least(LISTED_MAX, ListGrants::new().peer(peer))
        .await?;
    loans.retain(|loan| proposal.hash.as_ref() == Some(&loan.agreement));
    let given = loans.iter().filter(|loan| !loan.is_held());

    let title = msg!("terms-page-with", peer = peer_mention(peer));
    let state = html! { (state_tag(proposal)) " " (locale().day(&proposal.at)) };
    let clauses = Card::untitled()
        .part(numbered(&proposal.clauses))
        .padded(
            html! { @if let Some(day) = proposal.until { (footnote(msg!("terms-until", day))) } },
        )
        .part(machine_fold(&proposal.clauses));
    let buttons = html! {
        (value_button("answer", "decline", "label-say-no"))
        button name="answer" value="accept" { (say("terms-page-sign")) }
    };

    context.screen(Tab::Companies, "terms-page").show(html! {
        (back_link("/terms", "terms-page"))
        (heading(title, state))
        (clauses)
        (recipients::reached(context, peer, given, &[]))
        @if !proposal.answers.is_empty() { (context.actions_form(path(&proposal.proposal), buttons)) }
        @if !loans.is_empty() { (receipts_card(context.current_page(&loans))) }
        (context.pager(loans.len()))
    })
}

fn receipts_card(loans: &[GrantJson]) -> Card {
    let row = |loan: &GrantJson| {
        let file = format!("/receipts/{}", loan.grant);
        let details = list_own_details(&loan.selectors);
        let day = locale().day(&loan.from);
        Row::new(html! { (day) })
            .line(details.clone())
            .action(row_link(&file, "label-download", &details))
            .menu(
                Menu::new(details)
                    .link(format!("{file}?format=iso27560"), "terms-page-receipt-data"),
            )
    };
    Card::new("terms-page-receipts").part(rows(loans.iter().map(row)))
}

/// Shows how a company's terms differ, and asks what the person answers. An `ask` may be waiting
/// for it.
async fn changes_sheet(
    context: &PageContext,
    id: &str,
    peer: &str,
    changes: &[TermsChangeJson],
    ask: Option<&AskJson>,
) -> PageResult {
    let company = context.load_peer(peer).await?;
    let title = msg!("terms-page-differs", peer, count = changes.len());
    let its_clauses = changes.iter().filter_map(|change| change.company.as_ref());
    let comparison = Card::untitled()
        .part(rows(changes.iter().map(change_row)))
        .part(machine_fold(its_clauses));

    let option = |answer, title: &'static str, hint: &'static str| {
        Choice::radio("answer", answer, answer)
            .required(true)
            .label_with_title(title, hint)
    };
    let fields = html! {
        (no_default_button())
        (hidden_field("ask", ask.map_or("", |ask| &ask.ask)))
        fieldset.card aria-label=(say_text("label-reply")) {
            (option("accept", "terms-page-accept", "terms-page-accept-hint"))
            (option("decline", "terms-page-decline", "terms-page-decline-hint"))
            @if ask.is_some() { (option("no", "terms-page-no", "terms-page-no-hint")) }
        }
        (submit_or("label-reply", "/", "page-not-now"))
    };

    context.sheet(&title).show(html! {
        (heading(title.clone(), identity(&company)))
        @if let Some(ask) = ask { (describe_ask(ask)) }
        (comparison)
        (context.form(path(id), fields))
    })
}

fn describe_ask(ask: &AskJson) -> Html {
    let selectors = ask
        .selectors
        .iter()
        .map(|asked| &asked.selector)
        .collect_vec();
    paragraph(msg!(
        "terms-page-asks",
        things = marked(list_own_details(&selectors)),
        purpose = purpose(&locale(), &ask.purpose)
    ))
}

/// Renders the company's clause, with the person's below it if it takes that one's place.
pub(super) fn change_row(change: &TermsChangeJson) -> Row {
    let sentence = |clause: &Option<ClauseJson>| clause.as_ref().map(signed_sentence);
    match (sentence(&change.person), sentence(&change.company)) {
        (Some(yours), Some(theirs)) => Row::plain(theirs)
            .line(msg!("terms-page-instead-of", text = yours))
            .tag(Tone::Ask, "terms-page-changed"),
        (None, Some(theirs)) => Row::plain(theirs).tag(Tone::Ask, "terms-page-added"),
        (yours, None) => Row::plain(yours.unwrap_or_default()).tag(Tone::Ask, "terms-page-dropped"),
    }
}

pub(super) async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    if sent.value("answer") == "no" {
        context.call(DeclineAsk::new(sent.value("ask"))).await?;
        return Ok(context.redirect_with_success("/", "page-no-done"));
    }
    let Some(answer) = TermsAnswerWord::parse(sent.value("answer")) else {
        return proposal_screen(context, id, sent).await;
    };

    let proposal = context.call(AnswerProposal::new(id, answer)).await?;
    Ok(if sent.has("ask") {
        redirect(Url::new("/asks").segment(sent.value("ask")))
    } else {
        redirect(path(&proposal.proposal))
    })
}

pub(super) async fn download_receipt(
    context: PageContext,
    id: String,
    query: FormData,
) -> PageResult {
    let receipt = context.call(ShowReceipt::new(&id)).await?;
    let (content_type, extension, body) = match query.value("format") {
        "iso27560" => ("application/ld+json", "jsonld", format!("{receipt:#}\n")),
        _ => (
            "text/plain; charset=utf-8",
            "txt",
            receipt_text(&receipt, lang()),
        ),
    };

    let file_name = format!("{}.{extension}", receipt_id(&receipt));
    Ok(letter_format::attachment(&file_name, content_type, body))
}
