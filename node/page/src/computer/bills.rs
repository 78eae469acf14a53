//! The screens of all documents and of one, and the parts that other screens show about them.

mod debt;
pub(crate) mod news;

use allod_api::{
    AcceptDocuments, BillState, BillWarning, ConfirmDocument, CorrectDocument, DOCUMENT_CATEGORIES,
    DOCUMENT_FIELDS, DOCUMENT_KIND, DocumentJson, INVOICE_KIND, ListDocuments, PayDocument,
    ShowDocument, Subtype, Url, WAITING_DOCUMENT_KIND,
};
use allod_messages::{
    bills::{Worded, as_taken, id_of},
    fields::split_path,
};
use maud::{Markup, Render, html};

use crate::{
    computer::file_downloads,
    framework::{
        Field, FormData, OpenGrants, PageContext, PageError, PageResult, Routes, Select, Tab, bdi,
        call_with_index, company_path, parts::*, record_path, say_about_peers, search_form,
        warning_span,
    },
};

/// How many of a company's documents its screen shows.
const OF_COMPANY_SHOWN: usize = 5;

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/documents", list, accept)
        .get("/documents/{id}", one)
        .post("/documents/{id}/correct", correct)
        .post("/documents/{id}/paid", paid)
        .post("/documents/{id}/confirm", confirm)
        .post("/documents/{id}/join", debt::join)
}

async fn list(context: PageContext, wanted: FormData) -> PageResult {
    let is_due = wanted.has("due");
    let request = ListDocuments::new()
        .q(wanted.non_empty("q"))
        .company(wanted.non_empty("company"));
    let mut all = call_with_index(&context, request).await?.items;
    let due = all.iter().filter(|one| one.state == BillState::Due).count();
    let waiting = all.iter().filter(|one| one.waiting).count();
    let is_waiting = wanted.has("waiting") && waiting > 0;
    all.retain(|one| (!is_due || one.state == BillState::Due) && (!is_waiting || one.waiting));
    if is_due {
        all.sort_by_cached_key(DocumentJson::due_day);
    }

    let is_narrowed = is_due || is_waiting || wanted.has("q") || wanted.has("company");
    let count = all.len();
    let title = match wanted.non_empty("q") {
        Some(words) => msg!("documents-title-found", count, words),
        None if is_waiting => msg!("documents-news-waiting", count),
        None if is_due => msg!("documents-title-due", count),
        None => msg!("documents-title", count),
    };
    let consent = if is_waiting {
        consent(&context, context.current_page(&all)).await?
    } else {
        Markup::default()
    };

    context.screen(Tab::Bills, "documents-place").show(html! {
        div.top {
            h1 { (title) }
            @if all.is_empty() && !is_narrowed {
                (lead_line("documents-empty"))
                div.actions {
                    (button_to("/mail", "documents-connect"))
                    (link_to("/import", "page-data-import"))
                }
            } @else {
                (search_form("/documents", ["documents-search", "documents-search-example"], wanted.untrimmed("q")))
                p.actions {
                    @if is_narrowed {
                        (link_to("/documents", "documents-see-all"))
                    } @else {
                        @if due > 0 {
                            (link_to("/documents?due=true", msg!("documents-title-due", count = due)))
                        }
                        @if waiting > 0 {
                            (link_to("/documents?waiting=true", msg!("documents-news-waiting", count = waiting)))
                        }
                    }
                }
            }
        }
        (document_list(context.current_page(&all)))
        (context.pager(all.len()))
        (consent)
    })
}

/// Whether only the document itself says that it is from its company.
fn is_only_claimed(one: &DocumentJson) -> bool {
    let is_doubt = |warning: &BillWarning| {
        !matches!(
            warning,
            BillWarning::AccountChanged | BillWarning::UnknownAccount
        )
    };

    // A paper that asks for no money gets no warning, whoever sent it.
    let is_unjudged = !one.is_bill_or_credit()
        && (one.amount.is_none() || one.subtype == Some(Subtype::PriceNotice))
        && !one.confirmed;
    one.received.is_some() && (is_unjudged || one.warnings.iter().any(is_doubt))
}

/// The link to a document's company. A sender who only uses a company's name gets none.
fn company_link(one: &DocumentJson) -> Option<Markup> {
    let (id, name) = one.company_id.as_ref().zip(one.company.as_ref())?;
    (!is_only_claimed(one)).then(|| name_link(company_path(id), name))
}

fn document_list(documents: &[DocumentJson]) -> Markup {
    let locale = locale();
    ledger(documents, |one| {
        let one = Worded::new(one, &locale);
        let day = one
            .shown("date")
            .or_else(|| Some(locale.day(one.received.as_ref()?)));
        let company = company_link(&one);
        let from = match one.sent_from() {
            None if !one.is_bill_or_credit() && company.is_none() => one.company.as_ref(),
            sender => sender,
        };
        let facts = [day.as_ref(), one.reference.as_ref(), from]
            .into_iter()
            .flatten()
            .map(|fact| bdi(fact));

        html! {
            div.row {
                span.name { (link_to(one.path(), one.heading())) }
                @if let Some(amount) = one.shown("amount") { span.end.yours { (bdi(&amount)) } }
            }
            @if !one.standing_ids().is_empty() || !one.warnings.is_empty() { p { (one.line()) } }
            p.small.soft {
                @for (place, fact) in company.into_iter().chain(facts).enumerate() {
                    @if place > 0 { " · " }
                    (fact)
                }
            }
        }
    })
}

/// Renders who would get these waiting documents, and the button that accepts them.
async fn consent(context: &PageContext, waiting: &[DocumentJson]) -> Result<Markup, PageError> {
    let lent = OpenGrants::load_all(context).await?;
    let holders =
        lent.holdings_matching(|selector| matches!(split_path(selector), (DOCUMENT_KIND, "*", _)));
    let holders: Vec<&str> = holders
        .iter()
        .map(|holding| holding.peer.as_str())
        .collect();
    let ids: Vec<(&str, &str)> = waiting
        .iter()
        .flat_map(DocumentJson::waiting_ids)
        .map(|id| ("document", id))
        .collect();

    Ok(html! {
        section.part {
            p {
                (say("documents-waiting-why")) " "
                @if !holders.is_empty() { (say_about_peers("documents-waiting-who", &holders)) }
            }
            (context.confirmation_form("/documents", &ids, "documents-accept", "/documents", "documents-accept-not"))
        }
    })
}

async fn accept(context: PageContext, sent: FormData) -> PageResult {
    let count = context
        .call(AcceptDocuments::new(sent.values("document")))
        .await?
        .accepted;
    Ok(context.redirect_with_success("/documents", msg!("documents-accepted", count)))
}

async fn one(context: PageContext, id: String) -> PageResult {
    let document = call_with_index(&context, ShowDocument::new(id_of(&id))).await?;
    screen(&context, &document, None)
}

/// `refused` is a correction that was sent, with the reason why it was not taken.
fn screen(
    context: &PageContext,
    one: &DocumentJson,
    refused: Option<(&FormData, String)>,
) -> PageResult {
    let locale = locale();
    let one = Worded::new(one, &locale);
    let is_shown = |name: &&str| match *name {
        "payable" => one.payable != one.amount && one.payments.is_empty() && one.papers.is_empty(),
        "due" => one.category == DOCUMENT_CATEGORIES[0],
        _ => true,
    };
    context.screen(Tab::Bills, allod_messages::plain(&one.title)).show(html! {
        (back_link("/documents", "documents-place"))
        div.top {
            h1 { (one.heading()) }
            @let left = if one.has_other_rest() { one.shown("left") } else { None };
            @if let Some(left) = left {
                @let amount = one.shown("amount").unwrap_or_default();
                p.lead { (msg!("documents-left-of", left = bold(bdi(&left)), amount = amount)) }
            } @else if let Some(amount) = one.shown("amount") {
                p.lead { b.yours { (bdi(&amount)) } }
            }
            @if one.is_alarming() { (warnings(context, one)) }
            (payment(context, one))
            @if !one.is_alarming() { (warnings(context, one)) }
            (debt::question(context, one))
            @if one.waiting { (link_line("/documents?waiting=true", msg!("documents-news-waiting", count = 1_u64))) }
        }
        (debt::history(context, one))
        div.beside { section.part {
            dl.record {
                @let names = ["payable", "vat", "date", "due", "author", "reference", "iban"];
                @for name in names.into_iter().filter(is_shown) {
                    @if let Some(value) = one.shown(name) { (row(name, bdi(&value))) }
                }
                @if let Some(company) = &one.company {
                    (row("company", company_link(&one).unwrap_or_else(|| bdi(company))))
                }
                @if let Some(sender) = one.sent_from() { (row("sender", bdi(sender))) }
                @if let Some(at) = &one.received { (row("received", locale.day(at))) }
            }
            @if let Some(original) = &one.original {
                (secondary_action_row_to(file_downloads::link(original), "documents-download"))
            }
            (correction(context, one, refused))
        } (debt::text(one)) }
        div.actions {
            (link_to(record_path(&one.document), "documents-record"))
            (link_to(Url::new("/remove").with_param("path", &one.document), "page-remove-do"))
        }
        @if one.confirmed {
            (context.actions_form(one.path() + "/confirm", value_button("undo", "true", "documents-confirm-undo")))
        }
    })
}

fn row(name: &str, value: impl Render) -> Markup {
    html! { div { dt { (label(name)) } dd.value { (value) } } }
}

fn label(name: &str) -> Markup {
    say(format!("documents-label-{name}"))
}

fn warnings(context: &PageContext, one: Worded<'_>) -> Markup {
    html! {
        @if !one.warnings.is_empty() {
            @let is_alarming = one.is_alarming();
            div #warnings class=[is_alarming.then_some("note bad")] {
                @if is_alarming {
                    @for id in one.warning_ids() { (bold_line(one.say(id))) }
                    (paragraph("documents-warning-advice"))
                } @else {
                    p.soft { "(" (one.short_warnings()) ")" }
                }
                @let asked = paragraph(one.say(one.confirming_id()));
                (context.drawer_form("documents-confirm-open", one.path() + "/confirm", "documents-confirm-do", asked))
            }
        }
    }
}

fn payment(context: &PageContext, one: Worded<'_>) -> Markup {
    let is_guess = one.is_guessed("paid_by");
    html! {
        @if !one.standing_ids().is_empty() {
            p {
                @for id in one.standing_ids().into_iter().filter(|id| *id != "documents-left") { (one.say(id)) " " }
                @if let Some(id) = one.why_not_due_id() { (say(id)) " " }
                @if let Some(by) = &one.paid_by { (link_to(record_path(by), "documents-see-payment")) }
            }
        }
        @if one.state != BillState::None {
            form.actions #paid method="post" action=(context.form_action(one.path() + "/paid")) {
                @if one.state == BillState::Credit || one.reminded.is_some() {
                    (secondary_button("documents-mark-settled"))
                } @else if one.state != BillState::Paid {
                    (secondary_button("documents-mark-paid"))
                }
                @if is_guess {
                    button.second name="payment" value=[&one.paid_by] { (say("documents-is-payment")) }
                    (value_button("undo", "true", "documents-is-not-payment"))
                } @else if one.state == BillState::Paid
                    && (one.marked_paid || one.is_settled() || one.payable.is_some()) {
                    (value_button("undo", "true", "documents-mark-unpaid"))
                }
            }
        }
    }
}

/// Renders the form with all that was read. It is open while any of that is a guess.
fn correction(
    context: &PageContext,
    one: Worded<'_>,
    refused: Option<(&FormData, String)>,
) -> Markup {
    let has_guesses = one
        .guessed
        .iter()
        .any(|name| !["paid_by", "left"].contains(&name.as_str()));
    let is_offered = |name: &&str| match *name {
        "category" | "iban" | "direct_debit" => false,
        "payable" => one.payable.is_some(),
        "author" => !one.from_shop,
        _ => true,
    };
    let value = |name: &str| match (&refused, one.field_value(name)) {
        (Some((sent, _)), _) => sent.value(name).to_owned(),
        (None, Some(amount)) if matches!(name, "amount" | "payable") => locale().amount(amount),
        (None, value) => value.unwrap_or_default().to_owned(),
    };

    let choice = |name, options: &[&str]| {
        let options = options
            .iter()
            .map(|one| (one, say(format!("documents-{name}-{one}"))));
        Select::new(name, label(name))
            .options(options)
            .selected(value(name))
    };

    html! {
        details #correct open[has_guesses || refused.is_some()] {
            (summary_line("documents-correct"))
            (context.unfolded_form(one.path() + "/correct", html! {
                @if let Some((_, why)) = &refused { p role="alert" { (warning_span(why)) } }
                @if has_guesses { (paragraph("documents-correct-guessed")) }
                div.filters {
                    @for name in DOCUMENT_FIELDS.map(|(name, _)| name).into_iter().filter(is_offered) {
                        @let kind = if matches!(name, "date" | "due") { "date" } else { "text" };
                        (Field { input_type: kind, ..Field::text(name, label(name), &value(name)) })
                    }
                    @if DOCUMENT_CATEGORIES.contains(&one.category.as_str()) {
                        (choice("category", &DOCUMENT_CATEGORIES))
                        (choice("direct_debit", &["false", "true"]))
                    }
                }
                (Field::text("iban", label("iban"), &value("iban")))
                (submit("documents-correct-do"))
            }))
        }
    }
}

async fn correct(context: PageContext, id: String, sent: FormData) -> PageResult {
    let one = context.call(ShowDocument::new(id_of(&id))).await?;
    let names = DOCUMENT_FIELDS
        .map(|(name, _)| name)
        .into_iter()
        .filter(|name| !sent.values(name).is_empty());
    let Some(taken) = names
        .map(|name| as_taken(name, sent.value(name), lang()))
        .collect::<Option<Vec<_>>>()
    else {
        return screen(
            &context,
            &one,
            Some((&sent, say_text("documents-bad-amount"))),
        );
    };

    let values = taken
        .into_iter()
        .filter(|(name, value)| value != one.field_value(name).unwrap_or_default())
        .collect();
    match context
        .try_call(CorrectDocument {
            id: id_of(&id).to_owned(),
            values,
            rest_is_right: true,
        })
        .await
    {
        Ok(_) => Ok(context
            .redirect_with_success(Worded::new(&one, &locale()).path(), "documents-corrected")),
        Err(error) => screen(&context, &one, Some((&sent, context.refusal_text(&error)?))),
    }
}

async fn paid(context: PageContext, id: String, sent: FormData) -> PageResult {
    let undo = sent.has("undo");
    let one = context
        .call(
            PayDocument::new(id_of(&id))
                .payment(sent.non_empty("payment"))
                .undo(undo),
        )
        .await?;
    let locale = locale();
    let one = Worded::new(&one, &locale);
    let said = one.say(if undo {
        "documents-noted-unpaid"
    } else {
        "documents-noted-paid"
    });
    if !sent.has("then") {
        return Ok(context.redirect_with_success(one.path(), said));
    }

    // The bill has left the screen that comes next, so the way back stands in the message.
    let said = html! {
        (success_text(said))
        @if !undo {
            form.correct method="post" action=(context.form_action(one.path() + "/paid")) {
                (hidden_field("then", sent.return_path()))
                button.plain name="undo" value="yes" { (say("page-undo")) }
            }
        }
    };
    Ok(context.redirect_with_message(sent.return_path(), said))
}

async fn confirm(context: PageContext, id: String, sent: FormData) -> PageResult {
    let undo = sent.has("undo");
    let one = context
        .call(ConfirmDocument::new(id_of(&id)).undo(undo))
        .await?;
    let locale = locale();
    let one = Worded::new(&one, &locale);
    let said = one.say(if undo {
        "documents-unconfirmed"
    } else {
        "documents-confirmed"
    });
    Ok(context.redirect_with_success(one.path(), said))
}

/// Renders the due and the newest documents of the company with this id. Those that only use its
/// name stand apart, so that a stranger can neither pass for it nor push its bills out of sight.
pub async fn of_company(context: &PageContext, id: &str) -> Result<Markup, PageError> {
    let mut all = context
        .list_optional(ListDocuments::new().company(id))
        .await?;
    all.sort_by_cached_key(|one| (is_only_claimed(one), one.state != BillState::Due));
    let (own, claimed) = all.split_at(all.partition_point(|one| !is_only_claimed(one)));
    let first = |part: &[DocumentJson]| document_list(&part[..part.len().min(OF_COMPANY_SHOWN)]);
    Ok(html! {
        @if !all.is_empty() {
            section.part #documents {
                (subheading("documents-of-company"))
                (first(own))
                @if !claimed.is_empty() {
                    details open[own.is_empty()] {
                        (summary_line(msg!("company-page-unconfirmed", count = claimed.len())))
                        div.opened { (first(claimed)) }
                    }
                }
                @if own.len().max(claimed.len()) > OF_COMPANY_SHOWN {
                    @let more = Url::new("/documents").with_param("company", id);
                    (link_line(more, msg!("documents-all-of-company", count = all.len())))
                }
            }
        }
    })
}

/// Renders a document's warnings and the link to its screen, for the screen of its record.
pub async fn of_record(context: &PageContext, record: &str) -> Result<Markup, PageError> {
    if context.is_company()
        || ![DOCUMENT_KIND, WAITING_DOCUMENT_KIND, INVOICE_KIND].contains(&split_path(record).0)
    {
        return Ok(Markup::default());
    }

    let one = context
        .call_optional(ShowDocument::new(id_of(record)))
        .await?;
    let one = one
        .filter(|one| one.original.is_some() || one.received.is_some() || !one.warnings.is_empty());
    Ok(html! {
        @if let Some(one) = one {
            @let locale = locale();
            @let one = Worded::new(&one, &locale);
            p { (one.line()) (link_to(one.path(), "documents-look")) }
        }
    })
}
