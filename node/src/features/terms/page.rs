//! Screens that show and choose the person's terms, answer a company's terms, and list what was signed.

use allod_protocol::{
    model::id::AskId,
    sharing::terms::{clauses::Ready, sets},
};
use axum::{Router, response::Response};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    json::{ProposalJson, TermsJson, title},
    letter, receipt,
};
use crate::{
    api::json::{AskDetailJson, AskJson, ClauseJson, GrantJson, TermsChangeJson, TermsChoiceJson},
    client::{ClientError, Url},
    features::{
        companies::{page as register, recipient::Who},
        domain::page::identity,
    },
    letter::Letter,
    page::{
        Choice, Item, Locale, Page, PageContext, Rank, Reader, Sent, Shown, Tab, Trouble, back, bdi, company_places,
        get, get_post, go, marked, mention_own, post, texts, things::purpose,
    },
};

/// The most proposals or loans that a screen loads.
const LISTED_MAX: usize = 10_000;
/// The name of the set that is put together on the page.
const CHOSEN: &str = "my-terms";
/// The clauses that the page offers on top of a ready set.
const EXTRAS: [&str; 4] = ["no-ads", "drop-after-90-days", "no-ai-training", "human-decision"];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/terms", get(mine))
        .route("/terms/choose", get_post(choose, keep))
        .route("/terms/propose", post(propose))
        .route("/terms/letter", get(by_letter))
        .route("/terms/{id}", get_post(one, answer))
        .route("/receipts/{id}", get(download_receipt))
}

/// The screen of a proposal.
pub fn path(id: &str) -> String {
    Url::new("/terms").part(id).as_str().to_owned()
}

/// Renders a clause. A custom clause is quoted, since a company may have written it.
fn sentence(locale: &Locale, clause: &ClauseJson) -> Markup {
    let said = clause.said(locale.lang());
    html! { @if clause.is_own() { q { (bdi(&said)) } } @else { (said) } }
}

/// Renders clauses as a numbered list.
pub fn numbered(locale: &Locale, clauses: &[ClauseJson]) -> Markup {
    html! { ol.terms { @for clause in clauses { li { span { (sentence(locale, clause)) } } } } }
}

fn standing(locale: &Locale, one: &ProposalJson) -> Markup {
    locale.about(&one.standing(), &one.who)
}

fn choice(kind: &str, name: &str, value: &str, is_checked: bool, label: Markup, hint: Markup) -> Markup {
    Choice::new(kind, name, value, value).checked(is_checked).required(kind == "radio").titled(label, hint)
}

async fn all_sets(context: &PageContext) -> Result<Vec<TermsJson>, Trouble> {
    context.items(&Url::new("/v1/terms")).await
}

/// The person's default. A company has none.
fn default_of(sets: &[TermsJson]) -> Option<&TermsJson> {
    sets.iter().find(|set| set.default_for.iter().any(|scope| scope == sets::ALL))
}

async fn mine(context: PageContext) -> Shown {
    let (locale, sets) = (&context.locale, all_sets(&context).await?);
    let mut proposals: Vec<ProposalJson> = context.all(&Url::new("/v1/proposals"), LISTED_MAX).await?;
    proposals.reverse();
    proposals.sort_by_key(|one| (one.answers.is_empty(), one.ended));
    let default = default_of(&sets);
    let companies: Vec<Who> =
        if default.is_some() { context.items(&Url::new("/v1/companies")).await? } else { Vec::new() };
    let content = html! {
        div.top {
            h1 { (locale.say("terms-page-title", [("count", default.map_or(0, |set| set.clauses.len()).into())])) }
            (company_places(locale, "/terms"))
            @if default.is_some() { p.lead { (locale.word("terms-page-lead")) } }
        }
        @if let Some(set) = default {
            ul.ledger {
                @for clause in &set.clauses {
                    @let kept = locale.word(&format!("terms-kept-{}", clause.kept_by));
                    li {
                        div.row {
                            h2.name { (sentence(locale, clause)) }
                            p.end {
                                @match clause.kept_by.as_str() {
                                    "software" => span.best { (kept) },
                                    "check" => b { (kept) },
                                    _ => span.soft { (kept) },
                                }
                            }
                        }
                        p { (locale.word(&format!("terms-behind-{}", clause.clause))) }
                    }
                }
            }
            @for other in sets.iter().filter(|other| other.terms != set.terms && !other.default_for.is_empty()) {
                details {
                    summary {
                        span { (locale.say("terms-page-other", [("name", title(&other.terms, locale.lang()).into())])) }
                    }
                    div.opened { (numbered(locale, &other.clauses)) }
                }
            }
            div.actions { a.button href="/terms/choose" { (locale.word("terms-page-choose")) } }
        }
        section.part {
            h2 { (locale.word("terms-page-who")) }
            @if proposals.is_empty() {
                p { (locale.word("terms-no-agreements")) }
            } @else {
                ul.ledger {
                    @for one in context.paged(&proposals) {
                        li {
                            div.row {
                                a href=(path(&one.proposal)) { (standing(locale, one)) }
                                span.end.until { b { (locale.day(&one.at)) } }
                            }
                        }
                    }
                }
                (context.pager(proposals.len()))
            }
            @if let Some(set) = default.filter(|_| !companies.is_empty()) {
                details {
                    summary { (locale.word("terms-page-propose")) }
                    form.opened method="post" action=(context.to("/terms/propose")) {
                        input type="hidden" name="terms" value=(set.terms);
                        div.field {
                            label for="who" {
                                (locale.word("terms-page-which")) " "
                                span.hint { (locale.word("terms-page-which-hint")) }
                            }
                            select #who name="who" {
                                @for one in &companies {
                                    option value=(one.handle) { (register::told_apart(locale, one)) }
                                }
                            }
                        }
                        div.actions { button { (locale.word("terms-page-propose-do")) } }
                    }
                }
            }
        }
        @if default.is_some() {
            section.part {
                h2 { (locale.word("terms-page-rules")) } p { a href="/rules" { (locale.word("terms-page-rules-see")) } }
            }
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text("terms-page", []), &content))
}

async fn choose(context: PageContext) -> Shown {
    let (locale, sets) = (&context.locale, all_sets(&context).await?);
    let now = default_of(&sets).map_or(&[][..], |set| &set.clauses);
    let has = |word: &str| now.iter().any(|clause| clause.clause == word);
    let ready = &sets[..sets::READY.len().min(sets.len())];
    let base = ready.iter().rfind(|set| set.clauses.iter().all(|clause| has(&clause.clause)));
    // Clauses that were added in the terminal are offered too, or this form would drop them unseen.
    let is_added = |word: &&str| {
        !EXTRAS.contains(word) && base.is_none_or(|set| set.clauses.iter().all(|one| one.clause != *word))
    };
    let added = now.iter().map(|clause| clause.clause.as_str()).filter(is_added);
    let own = now.iter().filter(|clause| clause.is_own());
    let own: Vec<String> = own.map(|one| one.sentences.values().cloned().collect::<Vec<_>>().join(" | ")).collect();
    let content = html! {
        (back("/terms", locale.word("terms-page")))
        form.stack method="post" action=(context.to("/terms/choose")) {
            fieldset.part {
                legend { h1 { (locale.word("terms-page-what")) } }
                p { (locale.word("terms-page-what-lead")) }
                div.choices {
                    @for set in ready {
                        @let hint = locale.word(&format!("terms-hint-{}", set.terms.to_lowercase()));
                        (choice(
                            "radio",
                            "set",
                            &set.terms,
                            base.is_some_and(|base| base.terms == set.terms),
                            bdi(&title(&set.terms, locale.lang())),
                            hint,
                        ))
                    }
                }
            }
            fieldset.part {
                legend { (locale.word("terms-page-more")) }
                div.choices {
                    @for ready in EXTRAS.into_iter().chain(added).filter_map(Ready::named) {
                        @let clause = ClauseJson::from(&ready.clause());
                        @let hint = html! {
                            (locale.word(&format!("terms-hint-{}", clause.kept_by))) " "
                            (locale.word(&format!("terms-behind-{}", ready.word)))
                        };
                        (choice("checkbox", "clause", ready.word, has(ready.word), sentence(locale, &clause), hint))
                    }
                }
                details open[!own.is_empty()] {
                    summary { (locale.word("terms-page-own")) }
                    div.opened {
                        @for (place, words) in own.iter().map(String::as_str).chain([""]).enumerate() {
                            div.field {
                                label for={ "own" (place) } {
                                    (locale.word("terms-page-own-label")) " "
                                    span.hint { (locale.word("terms-behind-own")) }
                                }
                                input id={ "own" (place) } name="clause" value=(words) maxlength="500"
                                    pattern=r".*\S +\S.*";
                            }
                        }
                        p.soft { (locale.word("terms-own-words")) }
                    }
                }
            }
            div.actions {
                button { (locale.word("terms-page-use")) } a href="/terms" { (locale.word("terms-page-leave")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("terms-page-what", []), &content))
}

async fn keep(context: PageContext, sent: Sent) -> Shown {
    let mut clauses = vec![sent.one("set")];
    clauses.extend(sent.all("clause").into_iter().map(str::trim).filter(|clause| !clause.is_empty()));
    let name = if let [ready] = clauses[..] {
        ready
    } else {
        context.post(&Url::new("/v1/terms"), json!({ "name": CHOSEN, "clauses": clauses, "replace": true })).await?;
        CHOSEN
    };
    context.post(&Url::new("/v1/terms").part(name).word("default"), json!({})).await?;
    let said = if name == sets::BUILT_IN { "terms-chosen-built-in" } else { "terms-chosen" };
    Ok(context.tell("/terms", context.locale.word(said)))
}

async fn propose(context: PageContext, sent: Sent) -> Shown {
    let (who, terms) = (sent.one("who"), sent.one("terms"));
    match context.try_post_for::<ProposalJson>(&Url::new("/v1/proposals"), json!({ "who": who, "terms": terms })).await
    {
        Ok(answer) => Ok(go(&path(&answer.proposal))),
        Err(ClientError::Answered(error)) if letter::is_needed(&error) => {
            Ok(go(Url::new("/terms/letter").with("who", who).with("terms", terms).as_str()))
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

async fn by_letter(context: PageContext, wanted: Sent) -> Shown {
    let (locale, who, terms) = (&context.locale, wanted.one("who"), wanted.one("terms"));
    let url = Url::new("/v1/terms").part(terms).word("letter").with("who", who).with("lang", locale.lang().as_str());
    let letter: Letter = context.get(&url).await?;
    if let Some(format) = wanted.some("format") {
        return Ok(letter.download(&letter::stem(who), format, &[]));
    }
    let company = register::read(&context, who).await?.who;
    let file = |format| Url::new("/terms/letter").with("who", who).with("terms", terms).with("format", format);
    let content = html! {
        (back("/terms", locale.word("terms-page")))
        div.top {
            h1 { (locale.about("terms-page-letter", &company.company)) }
            p.lead { (locale.word("terms-page-letter-lead")) }
        }
        (letter.markup())
        @if company.guessed { p.note { (locale.about("letter-guessed", &company.company)) } }
        div.actions {
            a.button href=(file("eml").as_str()) { (locale.word("terms-page-letter-mail")) }
            a.button.second href=(file("pdf").as_str()) { (locale.word("terms-page-letter-print")) }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("terms-page", []), &content))
}

async fn one(context: PageContext, id: String, wanted: Sent) -> Shown {
    if id.starts_with(AskId::PREFIX) {
        let AskDetailJson { ask, under, .. } = context.get(&Url::new("/v1/asks").part(&id)).await?;
        return Ok(match under.filter(|choice| choice.state == "differs") {
            Some(choice) => question(&context, &id, &ask.peer, &choice.changes, Some(&ask)).await?,
            None => go(Url::new("/asks").part(&id).as_str()),
        });
    }
    let one: ProposalJson = context.get(&Url::new("/v1/proposals").part(&id)).await?;
    if one.direction == "out" && !one.answers.is_empty() {
        let ask = match wanted.some("ask") {
            Some(ask) => Some(context.get(&Url::new("/v1/asks").part(ask)).await?),
            None => None,
        };
        return question(&context, &id, &one.who, &one.changes, ask.as_ref()).await;
    }
    let mut loans: Vec<GrantJson> = context.all(&Url::new("/v1/grants").with("peer", &one.who), LISTED_MAX).await?;
    loans.retain(|loan| one.hash.as_ref() == Some(&loan.agreement));
    let locale = &context.locale;
    let content = html! {
        (back("/terms", locale.word("terms-page")))
        div.top { h1 { (standing(locale, &one)) } p.lead { (locale.day(&one.at)) } }
        (numbered(locale, &one.clauses))
        @if let Some(until) = &one.until { p { (locale.say("terms-until", [("day", locale.day(until).into())])) } }
        (machine_lines(locale, one.clauses.iter().collect()))
        @if !one.answers.is_empty() {
            form.actions method="post" action=(context.to(&path(&id))) {
                button name="answer" value="accept" { (locale.word("terms-page-sign")) }
                button.second name="answer" value="decline" { (locale.word("page-ask-no")) }
            }
        }
        @if !loans.is_empty() {
            section.part {
                h2 { (locale.word("terms-page-receipts")) }
                p { (locale.word("terms-page-receipts-lead")) }
                ul.ledger {
                    @for loan in context.paged(&loans) {
                        @let file = format!("/receipts/{}", loan.grant);
                        li {
                            div.row {
                                a href=(file) {
                                    (locale.say(
                                        "terms-page-receipt",
                                        [
                                            ("day", locale.day(&loan.from).into()),
                                            ("things", mention_own(locale, &texts(&loan.selectors)).into()),
                                        ],
                                    ))
                                }
                                a.end href={ (file) "?format=iso27560" } { (locale.word("terms-page-receipt-data")) }
                            }
                        }
                    }
                }
                (context.pager(loans.len()))
            }
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text("terms-page", []), &content))
}

fn machine_lines(locale: &Locale, clauses: Vec<&ClauseJson>) -> Markup {
    html! {
        @if !clauses.is_empty() {
            details {
                summary { (locale.word("terms-page-machine")) }
                div.opened { @for clause in clauses { p.soft { (bdi(&clause.machine)) } } }
            }
        }
    }
}

/// Shows how a company's terms differ, and asks what the person answers. `ask` is null if no ask waits for it.
async fn question(
    context: &PageContext,
    id: &str,
    peer: &str,
    changes: &[TermsChangeJson],
    ask: Option<&AskJson>,
) -> Shown {
    let known = context.peer(peer).await?;
    let locale = &context.locale;
    let say = |id: &str| locale.say(id, [("peer", peer.into()), ("count", changes.len().into())]);
    let side = |clause: &Option<ClauseJson>| match clause {
        Some(clause) => sentence(locale, clause),
        None => html! { span.soft { (locale.word("terms-says-nothing")) } },
    };
    let heading = |change: &TermsChangeJson| match (&change.person, &change.company) {
        (_, Some(new)) if locale.has(&format!("terms-wants-{}", new.clause)) => format!("terms-wants-{}", new.clause),
        (Some(_), Some(_)) => "terms-page-changed".to_owned(),
        (None, _) => "terms-page-added".to_owned(),
        (_, None) => "terms-page-dropped".to_owned(),
    };
    let asked: Vec<&str> = ask.iter().flat_map(|ask| &ask.selectors).map(|one| one.selector.as_str()).collect();
    let content = html! {
        (back("/terms", locale.word("terms-page")))
        div.top {
            h1 { (say("terms-page-differs")) }
            @if let Some(ask) = ask {
                p.lead {
                    (locale.say("terms-page-asks", [("things", marked(mention_own(locale, &asked)).into())])) " "
                    (locale.say("page-ask-purpose", [("purpose", purpose(locale, &ask.purpose).into())]))
                }
            }
            p.soft { (identity(locale, &known)) }
        }
        @for change in changes {
            section.part {
                h2 { (locale.word(&heading(change))) }
                dl.record {
                    div { dt { (locale.word("terms-page-you-say")) } dd { (side(&change.person)) } }
                    div { dt { (locale.word("terms-page-it-says")) } dd { (side(&change.company)) } }
                }
            }
        }
        (machine_lines(locale, changes.iter().filter_map(|change| change.company.as_ref()).collect()))
        form.stack method="post" action=(context.to(&path(id))) {
            input type="hidden" name="ask" value=(ask.map_or("", |ask| &ask.ask));
            fieldset.part {
                legend { (locale.word("terms-page-answer")) }
                div.choices {
                    @for answer in ["accept", "decline"].into_iter().chain(ask.map(|_| "no")) {
                        (choice(
                            "radio",
                            "answer",
                            answer,
                            false,
                            say(&format!("terms-page-{answer}")),
                            say(&format!("terms-page-{answer}-hint")),
                        ))
                    }
                }
            }
            div.actions {
                button { span { (say("terms-page-answer-do")) } } a href="/" { (locale.word("page-ask-later")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("terms-is-countered-out", [("peer", peer.into())]), &content))
}

async fn answer(context: PageContext, id: String, sent: Sent) -> Shown {
    let ask = Url::new("/asks").part(sent.one("ask"));
    if sent.one("answer") == "no" {
        return Ok(go(ask.word("no").as_str()));
    }
    let url = Url::new("/v1/proposals").part(&id).word("answer");
    let proposal: ProposalJson = context.post_for(&url, json!({ "answer": sent.one("answer") })).await?;
    Ok(if sent.one("ask").is_empty() { go(&path(&proposal.proposal)) } else { go(ask.as_str()) })
}

async fn download_receipt(context: PageContext, id: String, wanted: Sent) -> Shown {
    let data: Value = context.get(&Url::new("/v1/grants").part(&id).word("receipt")).await?;
    let (kind, extension, body) = match wanted.one("format") {
        "iso27560" => ("application/ld+json", "jsonld", format!("{data:#}\n")),
        _ => ("text/plain; charset=utf-8", "txt", receipt::as_text(&data, context.locale.lang())),
    };
    Ok(crate::letter::attachment(&format!("{}.{extension}", receipt::id(&data)), kind, body))
}

/// Redirects to the company's terms, if the person has to answer those before the ask.
pub fn before_ask(detail: &AskDetailJson) -> Option<Response> {
    let choice = detail.under.as_ref().filter(|choice| ["differs", "countered"].contains(&choice.state.as_str()))?;
    let id = &detail.ask.ask;
    Some(go(Url::new("/terms").part(choice.proposal.as_deref().unwrap_or(id)).with("ask", id).as_str()))
}

/// Whether an ask cannot be answered because its terms are not signed.
pub fn holds_back(detail: &AskDetailJson) -> bool {
    detail.under.as_ref().is_some_and(is_unsigned)
}

fn is_unsigned(under: &TermsChoiceJson) -> bool {
    matches!(under.state.as_str(), "proposed" | "countered" | "declined" | "differs" | "cannot_sign")
}

/// The part of an ask's form that shows the terms.
pub fn in_ask(locale: &Locale, detail: &AskDetailJson) -> Markup {
    detail.under.as_ref().map(|under| going_with(locale, under, &detail.ask.peer)).unwrap_or_default()
}

/// The part of a form that shows the terms of a loan. Where they are not signed, its input `terms` offers the basic
/// ones.
pub fn going_with(locale: &Locale, under: &TermsChoiceJson, peer: &str) -> Markup {
    let say = |id: &str| locale.about(id, peer);
    html! {
        section.part {
            h2 { (locale.word("terms-page-go-with")) }
            (numbered(locale, &under.clauses))
            p { b { (say(&under.standing())) } }
            @if is_unsigned(under) {
                (choice(
                    "checkbox",
                    "terms",
                    sets::BUILT_IN,
                    false,
                    say("terms-page-anyway"),
                    say("terms-hint-built-in"),
                ))
            }
            details { summary { (say("terms-page-broken")) } div.opened { p { (say("terms-page-broken-then")) } } }
        }
    }
}

/// Returns a news item for each proposal that waits for an answer.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (locale, mut news) = (&reader.locale, Vec::new());
    for state in ["countered", "proposed"] {
        let listed: Vec<ProposalJson> = reader.all(&Url::new("/v1/proposals").with("state", state)).await?;
        for one in listed.into_iter().filter(|one| !one.answers.is_empty()) {
            let item =
                Item::new(Rank::Waits, standing(locale, &one), path(&one.proposal), locale.word("terms-page-waits"));
            let title = locale.text(&one.standing(), [("peer", (&one.who).into())]);
            news.push(item.notice(title, locale.text("terms-page-waits", [])));
        }
    }
    Ok(news)
}
