//! Screens that show and choose the person's terms, answer a company's terms, and list what was
//! signed.

use allod_api::{
    AddTerms, AnswerProposal, AskDetailJson, AskJson, AskWay, ClauseJson, DeclineAsk, Enforcement,
    ListGrants, ListProposals, ListTerms, OpenProposalState, ProposalJson, ProposeTerms,
    RecipientJson, SetDefaultTerms, ShowAsk, ShowProposal, ShowReceipt, TermsAnswerWord,
    TermsChangeJson, TermsChoiceJson, TermsJson, TermsState, Url, needs_letter,
};
use allod_client::ClientError;
use allod_messages::{
    Message,
    fields::purpose,
    letter_format,
    terms::{receipt_id, receipt_text, title},
};
use allod_protocol::{
    model::id::AskId,
    sharing::terms::{clauses::PredefinedClause, sets},
};
use axum::response::Response;
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::{
    domain::identity,
    framework::{
        Choice, FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Select,
        Tab, bdi, companies_navigation, list_own_details, marked, parts::*, peer_mention, redirect,
    },
};

/// The most proposals or loans that a screen loads.
const LISTED_MAX: usize = 10_000;
/// The name of the set that is put together on the page.
const CHOSEN: &str = "my-terms";
/// The clauses that the page offers on top of a ready set.
const EXTRAS: [&str; 4] = [
    "no-ads",
    "drop-after-90-days",
    "no-ai-training",
    "human-decision",
];

pub fn routes() -> Routes {
    Routes::new()
        .get("/terms", mine)
        .get_post("/terms/choose", choose, keep)
        .post("/terms/propose", propose)
        .get_post("/terms/{id}", one, answer)
        .get("/receipts/{id}", download_receipt)
}

/// The screen of a proposal.
pub fn path(id: &str) -> String {
    Url::new("/terms").segment(id).as_str().to_owned()
}

/// Renders a clause. A custom clause is quoted, since a company may have written it.
fn sentence(clause: &ClauseJson) -> Markup {
    let said = clause.text_in(lang());
    html! { @if clause.is_own() { (quoted(&said)) } @else { (said) } }
}

/// Renders clauses as a numbered list.
pub fn numbered(clauses: &[ClauseJson]) -> Markup {
    html! { ol.terms { @for clause in clauses { (term_item(sentence(clause))) } } }
}

fn standing(one: &ProposalJson) -> Message {
    msg!(one.state_message_id(), peer = &one.who)
}

/// The person's default. A company has none.
fn default_of(sets: &[TermsJson]) -> Option<&TermsJson> {
    sets.iter()
        .find(|set| set.default_for.iter().any(|scope| scope == sets::ALL))
}

async fn mine(context: PageContext) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let mut proposals = context
        .list_at_least(LISTED_MAX, ListProposals::new())
        .await?;
    proposals.reverse();
    proposals.sort_by_key(|one| (one.answers.is_empty(), one.ended));
    let default = default_of(&sets);
    let companies = if default.is_some() {
        context.page.features().addressees(&context).await?
    } else {
        Vec::new()
    };

    context.screen(Tab::Companies, "terms-page").show(html! {
        div.top {
            h1 { (msg!("terms-page-title", count = default.map_or(0, |set| set.clauses.len()))) }
            (companies_navigation("/terms"))
            @if default.is_some() { (lead_line("terms-page-lead")) }
        }
        @if let Some(set) = default {
            ul.ledger {
                @for clause in &set.clauses {
                    @let kept = say(format!("terms-kept-{}", clause.kept_by));
                    li {
                        div.row {
                            h2.name { (sentence(clause)) }
                            p.end {
                                @match clause.kept_by.known() {
                                    Some(Enforcement::Software) => (success_text(kept)),
                                    Some(Enforcement::Check) => (bold(kept)),
                                    _ => (muted_text(kept)),
                                }
                            }
                        }
                        p { (say(format!("terms-behind-{}", clause.clause))) }
                    }
                }
            }
            @for other in sets.iter().filter(|other| other.terms != set.terms && !other.default_for.is_empty()) {
                details {
                    summary { span { (msg!("terms-page-other", name = title(&other.terms, lang()))) } }
                    div.opened { (numbered(&other.clauses)) }
                }
            }
            (action_row_to("/terms/choose", "terms-page-choose"))
        }
        section.part {
            (subheading("terms-page-who"))
            @if proposals.is_empty() {
                (paragraph("terms-no-agreements"))
            } @else {
                (ledger(context.current_page(&proposals), |one| html! {
                    div.row {
                        (link_to(path(&one.proposal), standing(one)))
                        span.end.until { b { (locale().day(&one.at)) } }
                    }
                }))
                (context.pager(proposals.len()))
            }
            @let proposable = if companies.is_empty() { None } else { default };
            @if let Some(set) = proposable {
                @let who = Select::new("who", with_hint("terms-page-which", "terms-page-which-hint"))
                    .options(companies.iter().map(|(handle, name)| (handle, name.render())));
                @let fields = html! { (hidden_field("terms", &set.terms)) (who) };
                (context.folded_form("terms-page-propose", "/terms/propose", "terms-page-propose-do", fields))
            }
        }
        @if default.is_some() {
            section.part {
                (subheading("terms-page-rules")) (link_line("/rules", "terms-page-rules-see"))
            }
        }
    })
}

async fn choose(context: PageContext) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let now = default_of(&sets).map_or(&[][..], |set| &set.clauses);
    let has = |word: &str| now.iter().any(|clause| clause.clause == word);
    let ready = &sets[..sets::PREDEFINED.len().min(sets.len())];
    let base = ready
        .iter()
        .rfind(|set| set.clauses.iter().all(|clause| has(&clause.clause)));

    // Clauses that were added in the terminal are offered too, or this form would drop them unseen.
    let is_added = |word: &&str| {
        !EXTRAS.contains(word)
            && base.is_none_or(|set| set.clauses.iter().all(|one| one.clause != *word))
    };
    let added = now
        .iter()
        .map(|clause| clause.clause.as_str())
        .filter(is_added);
    let own = now.iter().filter(|clause| clause.is_own());
    let own = own
        .map(|one| one.sentences.values().join(" | "))
        .collect_vec();

    context.question_screen(Tab::Companies, "terms-page-what").show(html! {
        (back_link("/terms", "terms-page"))
        (context.form("/terms/choose", html! {
            fieldset.part {
                (title_legend("terms-page-what"))
                (paragraph("terms-page-what-lead"))
                div.choices {
                    @for set in ready {
                        @let hint = say(format!("terms-hint-{}", set.terms.to_lowercase()));
                        (Choice::radio("set", &set.terms, &set.terms)
                            .checked(base.is_some_and(|base| base.terms == set.terms))
                            .required(true)
                            .label_with_title(bdi(&title(&set.terms, lang())), hint))
                    }
                }
            }
            fieldset.part {
                (legend("terms-page-more"))
                div.choices {
                    @for ready in EXTRAS.into_iter().chain(added).filter_map(PredefinedClause::by_keyword) {
                        @let clause = ClauseJson::from(&ready.to_clause());
                        @let hint = html! {
                            (say(format!("terms-hint-{}", clause.kept_by))) " "
                            (say(format!("terms-behind-{}", ready.keyword)))
                        };
                        (Choice::checkbox("clause", ready.keyword, ready.keyword)
                            .checked(has(ready.keyword))
                            .label_with_title(sentence(&clause), hint))
                    }
                }
                details open[!own.is_empty()] {
                    (summary_line("terms-page-own"))
                    div.opened {
                        @for (place, words) in own.iter().map(String::as_str).chain([""]).enumerate() {
                            div.field {
                                label for={ "own" (place) } {
                                    (with_hint("terms-page-own-label", "terms-behind-own"))
                                }
                                input id={ "own" (place) } name="clause" value=(words) maxlength="500"
                                    pattern=r".*\S +\S.*";
                            }
                        }
                        (muted_paragraph("terms-own-words"))
                    }
                }
            }
            (submit_or("terms-page-use", "/terms", "terms-page-leave"))
        }))
    })
}

async fn keep(context: PageContext, sent: FormData) -> PageResult {
    let mut clauses = vec![sent.value("set")];
    clauses.extend(
        sent.values("clause")
            .into_iter()
            .map(str::trim)
            .filter(|clause| !clause.is_empty()),
    );
    let name = if let [ready] = clauses[..] {
        ready
    } else {
        context
            .call(AddTerms::new(CHOSEN, clauses).replace(true))
            .await?;
        CHOSEN
    };
    context.call(SetDefaultTerms::new(name)).await?;
    let said = if name == sets::BUILT_IN {
        "terms-chosen-built-in"
    } else {
        "terms-chosen"
    };
    Ok(context.redirect_with_message("/terms", said))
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

async fn one(context: PageContext, id: String, wanted: FormData) -> PageResult {
    if id.starts_with(AskId::PREFIX) {
        let AskDetailJson { ask, under, .. } = context.call(ShowAsk::new(&id)).await?;
        return match under.filter(|choice| choice.state == TermsState::Differs) {
            Some(choice) => question(&context, &id, &ask.peer, &choice.changes, Some(&ask)).await,
            None => Ok(redirect(Url::new("/asks").segment(&id))),
        };
    }

    let one = context.call(ShowProposal::new(&id)).await?;
    if one.direction == AskWay::Out && !one.answers.is_empty() {
        let ask = match wanted.non_empty("ask") {
            Some(ask) => Some(context.call(ShowAsk::new(ask)).await?.ask),
            None => None,
        };
        return question(&context, &id, &one.who, &one.changes, ask.as_ref()).await;
    }

    let mut loans = context
        .list_at_least(LISTED_MAX, ListGrants::new().peer(&one.who))
        .await?;
    loans.retain(|loan| one.hash.as_ref() == Some(&loan.agreement));
    context.screen(Tab::Companies, "terms-page").show(html! {
        (back_link("/terms", "terms-page"))
        div.top { h1 { (msg!(one.state_message_id(), peer = peer_mention(&one.who))) } p.lead { (locale().day(&one.at)) } }
        (numbered(&one.clauses))
        (crate::recipients::reached(&context, &one.who, loans.iter().filter(|loan| !loan.is_held()), &[]))
        @if let Some(day) = one.until { p { (msg!("terms-until", day)) } }
        (machine_lines(one.clauses.iter().collect()))
        @if !one.answers.is_empty() {
            (context.actions_form(path(&id), html! {
                button name="answer" value="accept" { (say("terms-page-sign")) }
                (value_button("answer", "decline", "page-ask-no"))
            }))
        }
        @if !loans.is_empty() {
            section.part {
                (subheading("terms-page-receipts"))
                (paragraph("terms-page-receipts-lead"))
                ul.ledger {
                    @for loan in context.current_page(&loans) {
                        @let file = format!("/receipts/{}", loan.grant);
                        li {
                            div.row {
                                @let things = list_own_details(&loan.selectors);
                                (link_to(&file, msg!("terms-page-receipt", day = loan.from, things)))
                                a.end href={ (file) "?format=iso27560" } { (say("terms-page-receipt-data")) }
                            }
                        }
                    }
                }
                (context.pager(loans.len()))
            }
        }
    })
}

fn machine_lines(clauses: Vec<&ClauseJson>) -> Markup {
    html! {
        @if !clauses.is_empty() {
            (collapsible("terms-page-machine", html! { @for clause in clauses { p.soft { (bdi(&clause.machine)) } } }))
        }
    }
}

/// Shows how a company's terms differ, and asks what the person answers. An `ask` may be waiting
/// for it.
async fn question(
    context: &PageContext,
    id: &str,
    peer: &str,
    changes: &[TermsChangeJson],
    ask: Option<&AskJson>,
) -> PageResult {
    let known = context.load_peer(peer).await?;
    let about = |id: &str| msg!(id, peer, count = changes.len());
    let side = |clause: &Option<ClauseJson>| {
        clause
            .as_ref()
            .map_or_else(|| muted_text("terms-says-nothing"), sentence)
    };
    let topic = |change: &TermsChangeJson| match (&change.person, &change.company) {
        (_, Some(new)) if locale().has(&format!("terms-wants-{}", new.clause)) => {
            say(format!("terms-wants-{}", new.clause))
        }
        (Some(_), Some(_)) => say("terms-page-changed"),
        (None, _) => say("terms-page-added"),
        (_, None) => say("terms-page-dropped"),
    };

    context.question_screen(Tab::Companies, msg!("terms-is-countered-out", peer)).show(html! {
        (back_link("/terms", "terms-page"))
        div.top {
            h1 { (msg!("terms-page-differs", peer = peer_mention(peer), count = changes.len())) }
            @if let Some(ask) = ask {
                p.lead {
                    @let asked = ask.selectors.iter().map(|one| &one.selector).collect_vec();
                    (msg!("terms-page-asks", things = marked(list_own_details(&asked)))) " "
                    (msg!("page-ask-purpose", purpose = purpose(&locale(), &ask.purpose)))
                }
            }
            (muted_paragraph(identity(&known)))
        }
        @for change in changes {
            section.part {
                h2 { (topic(change)) }
                dl.record {
                    (definition_row("terms-page-you-say", side(&change.person)))
                    (definition_row("terms-page-it-says", side(&change.company)))
                }
            }
        }
        (machine_lines(changes.iter().filter_map(|change| change.company.as_ref()).collect()))
        (context.form(path(id), html! {
            (hidden_field("ask", ask.map_or("", |ask| &ask.ask)))
            (choice_group("terms-page-answer", html! {
                @for answer in ["accept", "decline"].into_iter().chain(ask.map(|_| "no")) {
                    @let id = format!("terms-page-{answer}");
                    (Choice::radio("answer", answer, answer)
                        .required(true)
                        .label_with_title(about(&id), about(&format!("{id}-hint"))))
                }
            }))
            (submit_or(html! { span { (about("terms-page-answer-do")) } }, "/", "page-ask-later"))
        }))
    })
}

async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    let ask = Url::new("/asks").segment(sent.value("ask"));
    if sent.value("answer") == "no" {
        context.call(DeclineAsk::new(sent.value("ask"))).await?;
        return Ok(context.redirect_with_success("/", "page-no-done"));
    }
    let Some(answer) = TermsAnswerWord::parse(sent.value("answer")) else {
        return one(context, id, sent).await;
    };

    let proposal = context.call(AnswerProposal::new(id, answer)).await?;
    Ok(if sent.has("ask") {
        redirect(ask)
    } else {
        redirect(path(&proposal.proposal))
    })
}

async fn download_receipt(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let data = context.call(ShowReceipt::new(&id)).await?;
    let (kind, extension, body) = match wanted.value("format") {
        "iso27560" => ("application/ld+json", "jsonld", format!("{data:#}\n")),
        _ => (
            "text/plain; charset=utf-8",
            "txt",
            receipt_text(&data, lang()),
        ),
    };

    Ok(letter_format::attachment(
        &format!("{}.{extension}", receipt_id(&data)),
        kind,
        body,
    ))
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

/// The part of a form that shows the terms of a loan. Where they are not signed, its input `terms`
/// offers the basic ones.
pub fn going_with(under: &TermsChoiceJson, peer: &str, recipients: &[RecipientJson]) -> Markup {
    let is_basic = under.state == TermsState::BuiltIn;
    let names = || crate::recipients::names(recipients);
    // Such a loan goes under the second built-in agreement. Signed terms keep their words, and get
    // an exception.
    let is_eased =
        |clause: &ClauseJson| is_basic && !recipients.is_empty() && clause.clause == "no-sharing";
    let said = |clause| {
        if is_eased(clause) {
            say(msg!("recipients-clause", names = names()))
        } else {
            sentence(clause)
        }
    };

    html! {
        div {
            (collapsible(if is_basic { "terms-page-basic" } else { "terms-page-go-with" }, html! {
                ol.terms { @for clause in &under.clauses { (term_item(said(clause))) } }
                p { (bold("terms-page-broken")) " " (say_about("terms-page-broken-then", peer)) }
            }))
            @if !is_basic { (bold_line(msg!(under.state_message_id(), peer))) }
            @if !is_basic && !recipients.is_empty() { p { (msg!("recipients-exception", peer, names = names())) } }
            @if is_unsigned(under) {
                (Choice::checkbox("terms", sets::BUILT_IN, sets::BUILT_IN)
                    .label_with_title(msg!("terms-page-anyway", peer), msg!("terms-hint-built-in", peer)))
            }
        }
    }
}

/// Returns a news item for each proposal that waits for an answer.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    for state in [OpenProposalState::Countered, OpenProposalState::Proposed] {
        let listed = reader.list_all(ListProposals::new().state(state)).await?;
        for one in listed
            .into_iter()
            .filter(|one| !one.answers.is_empty() && !one.ended)
        {
            let item = NewsItem::new(
                Rank::Waits,
                standing(&one),
                path(&one.proposal),
                "terms-page-waits",
            );
            news.push(
                item.cause(one.at)
                    .done_label("page-today-ignore")
                    .notification(standing(&one), "terms-page-waits"),
            );
        }
    }
    Ok(news)
}
