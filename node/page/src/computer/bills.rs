//! The screens of all documents and of one, and the parts that other screens show about them.

pub(crate) mod news;

use allod_api::{
    AcceptDocuments, BillState, ConfirmDocument, CorrectDocument, DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, DOCUMENT_KIND,
    DocumentJson, ListDocuments, PayDocument, ShowDocument, Url, WAITING_DOCUMENT_KIND,
};
use allod_messages::{
    bills::{Worded, as_taken, id_of},
    things::parts,
};
use axum::Router;
use maud::{Markup, html};

use crate::{
    computer::{files, places::data_places},
    framework::{
        Field, FormData, Lent, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, company_path, get,
        get_post, indexed, late, post, record_path, search_form,
    },
};

/// How many of a company's documents its screen shows.
const OF_COMPANY_SHOWN: usize = 5;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/documents", get_post(list, accept))
        .route("/documents/{id}", get(one))
        .route("/documents/{id}/correct", post(correct))
        .route("/documents/{id}/paid", post(paid))
        .route("/documents/{id}/confirm", post(confirm))
}

async fn list(context: PageContext, wanted: FormData) -> PageResult {
    let (locale, is_due) = (&context.locale, wanted.some("due").is_some());
    let request = ListDocuments::new().q(wanted.some("q")).company(wanted.some("company"));
    let mut all = indexed(&context, request).await?.items;
    let due = all.iter().filter(|one| one.state == BillState::Due).count();
    let waiting = all.iter().filter(|one| one.waiting).count();
    let is_waiting = wanted.some("waiting").is_some() && waiting > 0;
    all.retain(|one| (!is_due || one.state == BillState::Due) && (!is_waiting || one.waiting));
    if is_due {
        all.sort_by_key(DocumentJson::due_day);
    }
    let is_narrowed = is_due || is_waiting || ["q", "company"].iter().any(|name| wanted.some(name).is_some());
    let count = all.len();
    let title = match wanted.some("q") {
        Some(words) => locale.say(msg!("documents-title-found", count, words)),
        None if is_waiting => locale.say(msg!("documents-news-waiting", count)),
        None if is_due => locale.say(msg!("documents-title-due", count)),
        None => locale.say(msg!("documents-title", count)),
    };
    let consent = if is_waiting { consent(&context, context.paged(&all)).await? } else { Markup::default() };
    let content = html! {
        div.top {
            h1 { (title) }
            (data_places(locale, "/documents"))
            @if all.is_empty() && !is_narrowed {
                p.lead { (locale.say("documents-empty")) }
                div.actions {
                    a.button href="/mail" { (locale.say("documents-connect")) }
                    (locale.link("/import", "page-data-import"))
                }
            } @else {
                (search_form(locale, "/documents", ["documents-search", "documents-search-example"], wanted.exact("q")))
                p.actions {
                    @if is_narrowed {
                        (locale.link("/documents", "documents-see-all"))
                    } @else {
                        @if due > 0 {
                            (locale.link("/documents?due=true", msg!("documents-title-due", count = due)))
                        }
                        @if waiting > 0 {
                            (locale.link("/documents?waiting=true", msg!("documents-news-waiting", count = waiting)))
                        }
                    }
                }
            }
        }
        (ledger(locale, context.paged(&all)))
        (context.pager(all.len()))
        (consent)
    };
    Ok(context.screen(Tab::Data, &locale.text("documents-place"), &content))
}

fn ledger(locale: &Locale, documents: &[DocumentJson]) -> Markup {
    html! {
        ul.ledger {
            @for one in documents.iter().map(|one| Worded::new(one, locale)) {
                li {
                    div.row {
                        span.name { a href=(one.path()) { (one.heading()) } }
                        @if let Some(amount) = one.shown("amount") { span.end.yours { (bdi(&amount)) } }
                    }
                    @if one.state != BillState::None || !one.warnings.is_empty() { p { (one.line()) } }
                    p.small.soft {
                        @let day = one.shown("date").or_else(|| Some(locale.day(one.received.as_ref()?)));
                        @let company = one.company.clone().filter(|_| !one.is_bill_or_credit());
                        @let from = one.sent_from().cloned().or(company);
                        @for (place, fact) in [day, one.reference.clone(), from].iter().flatten().enumerate() {
                            @if place > 0 { " · " }
                            (bdi(fact))
                        }
                    }
                }
            }
        }
    }
}

/// Renders who would get these waiting documents, and the button that accepts them.
async fn consent(context: &PageContext, waiting: &[DocumentJson]) -> Result<Markup, PageError> {
    let (locale, lent) = (&context.locale, Lent::all(context).await?);
    let holders = lent.having(|selector| matches!(parts(selector), (DOCUMENT_KIND, "*", _)));
    let holders: Vec<&str> = holders.iter().map(|holding| holding.peer.as_str()).collect();
    let ids: Vec<(&str, &str)> = waiting.iter().map(|one| ("document", one.id())).collect();
    Ok(html! {
        section.part {
            p {
                (locale.say("documents-waiting-why")) " "
                @if !holders.is_empty() { (locale.about_all("documents-waiting-who", &holders)) }
            }
            (context.confirm("/documents", &ids, locale.say("documents-accept"), "/documents", "documents-accept-not"))
        }
    })
}

async fn accept(context: PageContext, sent: FormData) -> PageResult {
    let count = context.call(AcceptDocuments::new(sent.all("document"))).await?.accepted;
    Ok(context.done("/documents", context.locale.say(msg!("documents-accepted", count))))
}

async fn one(context: PageContext, id: String) -> PageResult {
    let document = indexed(&context, ShowDocument::new(id_of(&id))).await?;
    Ok(screen(&context, &document, None))
}

/// `refused` is a correction that was sent, with the reason why it was not taken.
fn screen(context: &PageContext, one: &DocumentJson, refused: Option<(&FormData, String)>) -> axum::response::Response {
    let (locale, one) = (&context.locale, Worded::new(one, &context.locale));
    let is_shown = |name: &&str| *name != "payable" || one.payable != one.amount;
    let content = html! {
        (back("/documents", locale.say("documents-place")))
        div.top {
            h1 { (one.heading()) }
            @if let Some(amount) = one.shown("amount") { p.lead { b.yours { (bdi(&amount)) } } }
            (warnings(context, one))
            (payment(context, one))
            @if one.waiting {
                @let waits = locale.say(msg!("documents-news-waiting", count = 1_u64));
                p { a href="/documents?waiting=true" { (waits) } }
            }
        }
        section.part {
            dl.record {
                @for name in ["payable", "date", "due", "author", "reference", "iban"].into_iter().filter(is_shown) {
                    @if let Some(value) = one.shown(name) { (row(locale, name, bdi(&value))) }
                }
                @if let Some(company) = &one.company {
                    (row(locale, "company", html! {
                        @if let Some(id) = &one.company_id { a href=(company_path(id)) { (bdi(company)) } }
                        @else { (bdi(company)) }
                    }))
                }
                @if let Some(sender) = one.sent_from() { (row(locale, "sender", bdi(sender))) }
                @if let Some(at) = &one.received { (row(locale, "received", html! { (locale.day(at)) })) }
            }
            @if let Some(original) = &one.original {
                div.actions { a.button.second href=(files::link(original)) { (locale.say("documents-download")) } }
            }
        }
        (correction(context, one, refused))
        div.actions {
            (locale.link(record_path(&one.document), "documents-record"))
            (locale.link(Url::new("/remove").with("path", &one.document).as_str(), "page-remove-do"))
        }
        @if one.confirmed {
            form.actions method="post" action=(context.to(&format!("{}/confirm", one.path()))) {
                button.second name="undo" value="true" { (locale.say("documents-confirm-undo")) }
            }
        }
    };
    context.screen(Tab::Data, &allod_messages::plain(&one.title), &content)
}

fn row(locale: &Locale, name: &str, value: Markup) -> Markup {
    html! { div { dt { (label(locale, name)) } dd.value { (value) } } }
}

fn label(locale: &Locale, name: &str) -> Markup {
    locale.say(format!("documents-label-{name}"))
}

fn warnings(context: &PageContext, one: Worded<'_>) -> Markup {
    let (locale, action) = (&context.locale, format!("{}/confirm", one.path()));
    html! {
        @if !one.warnings.is_empty() {
            @let is_alarming = one.is_alarming();
            div #warnings class=[is_alarming.then_some("note bad")] {
                @if is_alarming {
                    @for id in one.warning_ids() { p { b { (one.say(id)) } } }
                    p { (locale.say("documents-warning-advice")) }
                } @else {
                    p.soft { "(" (one.short_warnings()) ")" }
                }
                (context.drawer(
                    locale.say("documents-confirm-open"),
                    &action,
                    "documents-confirm-do",
                    html! { p { (one.say(one.confirming_id())) } },
                ))
            }
        }
    }
}

fn payment(context: &PageContext, one: Worded<'_>) -> Markup {
    let (locale, is_guess) = (&context.locale, one.is_guessed("paid_by"));
    html! {
        @if one.state != BillState::None {
            p {
                @for id in one.standing_ids() { (one.say(id)) " " }
                @if let Some(id) = one.why_not_due_id() { (locale.say(id)) " " }
                @if let Some(by) = &one.paid_by { (locale.link(record_path(by), "documents-see-payment")) }
            }
            form.actions #paid method="post" action=(context.to(&format!("{}/paid", one.path()))) {
                @if one.state != BillState::Paid { button.second { (locale.say("documents-mark-paid")) } }
                @if is_guess {
                    button.second name="payment" value=[&one.paid_by] { (locale.say("documents-is-payment")) }
                    button.second name="undo" value="true" { (locale.say("documents-is-not-payment")) }
                } @else if one.state == BillState::Paid {
                    button.second name="undo" value="true" { (locale.say("documents-mark-unpaid")) }
                }
            }
        }
    }
}

/// Renders the form with all that was read. It is open while any of that is a guess.
fn correction(context: &PageContext, one: Worded<'_>, refused: Option<(&FormData, String)>) -> Markup {
    let (locale, has_guesses) = (&context.locale, one.guessed.iter().any(|name| name != "paid_by"));
    let is_offered = |name: &&str| match *name {
        "category" | "iban" | "direct_debit" => false,
        "payable" => one.payable.is_some(),
        _ => true,
    };
    let value = |name: &str| match (&refused, one.value(name)) {
        (Some((sent, _)), _) => sent.one(name).to_owned(),
        (None, Some(amount)) if matches!(name, "amount" | "payable") => locale.amount(amount),
        (None, value) => value.unwrap_or_default().to_owned(),
    };
    let choice = |name: &str, options: &[&str]| {
        html! {
            div.field {
                label for=(name) { (label(locale, name)) }
                select id=(name) name=(name) {
                    @for one in options {
                        option value=(one) selected[value(name) == *one] {
                            (locale.say(format!("documents-{name}-{one}")))
                        }
                    }
                }
            }
        }
    };
    html! {
        details #correct open[has_guesses || refused.is_some()] {
            summary { (locale.say("documents-correct")) }
            form.opened method="post" action=(context.to(&format!("{}/correct", one.path()))) {
                @if let Some((_, why)) = &refused { p role="alert" { (late(why)) } }
                @if has_guesses { p { (locale.say("documents-correct-guessed")) } }
                div.filters {
                    @for name in DOCUMENT_FIELDS.map(|(name, _)| name).into_iter().filter(is_offered) {
                        @let kind = if matches!(name, "date" | "due") { "date" } else { "text" };
                        @let value = value(name);
                        (Field { kind, ..Field::text(name, label(locale, name), &value) })
                    }
                    @if DOCUMENT_CATEGORIES.contains(&one.category.as_str()) {
                        (choice("category", &DOCUMENT_CATEGORIES))
                        (choice("direct_debit", &["false", "true"]))
                    }
                }
                @let iban = value("iban");
                (Field::text("iban", label(locale, "iban"), &iban))
                (locale.submit("documents-correct-do"))
            }
        }
    }
}

async fn correct(context: PageContext, id: String, sent: FormData) -> PageResult {
    let one = context.call(ShowDocument::new(id_of(&id))).await?;
    let names = DOCUMENT_FIELDS.map(|(name, _)| name).into_iter().filter(|name| !sent.all(name).is_empty());
    let taken: Option<Vec<_>> = names.map(|name| as_taken(name, sent.one(name), context.locale.lang())).collect();
    let Some(taken) = taken else {
        return Ok(screen(&context, &one, Some((&sent, context.locale.text("documents-bad-amount")))));
    };
    let values = taken.into_iter().filter(|(name, value)| value != one.value(name).unwrap_or_default()).collect();
    match context.try_call(CorrectDocument { id: id_of(&id).to_owned(), values, rest_is_right: true }).await {
        Ok(_) => {
            Ok(context.done(&Worded::new(&one, &context.locale).path(), context.locale.say("documents-corrected")))
        }
        Err(error) => Ok(screen(&context, &one, Some((&sent, context.refusal(&error)?)))),
    }
}

async fn paid(context: PageContext, id: String, sent: FormData) -> PageResult {
    let undo = sent.some("undo").is_some();
    let one = context.call(PayDocument::new(id_of(&id)).payment(sent.some("payment")).undo(undo)).await?;
    let one = Worded::new(&one, &context.locale);
    let said = one.say(if undo { "documents-noted-unpaid" } else { "documents-noted-paid" });
    Ok(context.done(&sent.some("then").map_or_else(|| one.path(), |_| sent.then()), said))
}

async fn confirm(context: PageContext, id: String, sent: FormData) -> PageResult {
    let undo = sent.some("undo").is_some();
    let one = context.call(ConfirmDocument::new(id_of(&id)).undo(undo)).await?;
    let one = Worded::new(&one, &context.locale);
    let said = one.say(if undo { "documents-unconfirmed" } else { "documents-confirmed" });
    Ok(context.done(&one.path(), said))
}

/// Renders the newest documents of the company with this id, if it has any.
pub async fn of_company(context: &PageContext, id: &str) -> Result<Markup, PageError> {
    let all = context.items_if_any(ListDocuments::new().company(id)).await?;
    let locale = &context.locale;
    Ok(html! {
        @if !all.is_empty() {
            section.part #documents {
                h2 { (locale.say("documents-of-company")) }
                (ledger(locale, &all[..all.len().min(OF_COMPANY_SHOWN)]))
                @if all.len() > OF_COMPANY_SHOWN {
                    p {
                        a href=(Url::new("/documents").with("company", id).as_str()) {
                            (locale.say(msg!("documents-all-of-company", count = all.len())))
                        }
                    }
                }
            }
        }
    })
}

/// Renders a document's warnings and the link to its screen, for the screen of its record.
pub async fn of_record(context: &PageContext, record: &str) -> Result<Markup, PageError> {
    if context.is_company() || ![DOCUMENT_KIND, WAITING_DOCUMENT_KIND].contains(&parts(record).0) {
        return Ok(Markup::default());
    }
    let one = context.call_if_any(ShowDocument::new(id_of(record))).await?;
    Ok(html! {
        @if let Some(one) = one.filter(|one| one.original.is_some() || !one.warnings.is_empty()) {
            @let one = Worded::new(&one, &context.locale);
            p { (one.line()) (context.locale.link(one.path(), "documents-look")) }
        }
    })
}
