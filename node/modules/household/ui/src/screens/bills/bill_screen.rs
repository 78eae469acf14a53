//! The screen of one bill or other document.

use allod_api::{
    ACCOUNT_SEPARATOR, BillState, BillWarning, CorrectDocument, DocumentJson, ListDocuments,
    PayDocument, ShowDocument, Standing, Subtype, Url,
};
use allod_household_phone::transfer;
use allod_household_wording::{
    bills::{Worded, as_taken, id_of},
    statements::as_of,
};
use allod_messages::{accounts::print_accounts, fields::split_path, figures::parse_day, plain};
use allod_page::{
    file_downloads,
    framework::{
        Field, FormData, OpenGrants, PageContext, PageResult, bdi, call_with_index,
        company_page_link, company_path, parts::*, record_path,
    },
};
use maud::{Html, ToHtml, html};

use super::{
    bill::{Bill, Status, WAITING_PATH, document_path, is_typed, show_below_list},
    correction::{self, Refused},
    debt, paper_bill,
    questions::EARLIER_PATH,
    senders,
};
use crate::screens::forms;

pub async fn show(context: PageContext, id: String) -> PageResult {
    let document = call_with_index(&context, ShowDocument::new(id_of(&id))).await?;
    show_document(&context, &document, None).await
}

async fn show_document(
    context: &PageContext,
    document: &DocumentJson,
    refused: Option<Refused<'_>>,
) -> PageResult {
    let all = context.list_optional(ListDocuments::new()).await?;
    let grants = OpenGrants::load_all(context).await?;
    let confirmation = senders::render_confirmation(context, document).await?;
    let locale = locale();
    let bill = Bill::new(document, &locale);

    let details = build_details(context, &bill, &grants).part(correction::render_form(
        context,
        &bill,
        refused.as_ref(),
    ));
    let main = html! {
        @if bill.is_distrusted() {
            (confirmation) (details)
        } @else {
            (figures(build_figures(&bill)))
            (confirmation)
            (correction::render_question(context, &bill))
            (debt::render_pending_documents(context, &bill, &Bill::all(&all, &locale)))
            (render_payment_question(context, &bill))
            @if let Some(transfer) = &bill.transfer { (transfer::render(context, transfer)) }
            (render_due_question(context, &bill))
            (details)
        }
        (debt::render_join_question(context, &bill))
        (debt::render_instalments(context, &bill))
        (debt::render_history(context, &bill))
    };

    show_below_list(
        context,
        plain(&bill.listed_name()),
        html! {
            (build_header(context, &bill))
            @if let Some(notice) = find_notice(&bill) { (notice) }
            (even_sides(main, html! { (paper_bill::render_picture(document)) (debt::render_text(&bill)) }))
        },
    )
}

fn build_header(context: &PageContext, bill: &Bill<'_>) -> PageHeader {
    let line = html! {
        @if bill.is_bill_or_credit() || bill.listed_name() == bill.title {
            (bill.type_name())
        } @else {
            (quoted(&bill.title))
        }
        @if let Some(day) = bill.formatted("date") { " · " (day) }
        @if !matches!(bill.status, Status::NoBill | Status::Suspect) {
            @let (tone, status) = bill.status_tag();
            " " (tag(tone, status))
        }
    };

    let paid_form = |button: Html| context.post_form(bill.path() + "/paid", button);
    let undo_button =
        |text: &'static str| html! { (hidden_field("undo", "true")) (main_button(text)) };
    let mut header = PageHeader::new(bdi(&bill.listed_name()))
        .badge(bill.render_badge())
        .line(line);
    let mut menu = Menu::new(bdi(&bill.listed_name()));
    if let Some(original) = &bill.original {
        let path = file_downloads::link(original);
        header = header.action(secondary_button_to(path, "label-download"));
    }
    match bill.state {
        BillState::None | BillState::Scam => {}
        _ if bill.state == BillState::Credit || bill.reminded.is_some() => {
            header = header.action(paid_form(secondary_button("documents-mark-settled")));
        }
        BillState::Paid => {}
        _ if bill.in_doubt => menu = menu.item(paid_form(main_button("documents-mark-paid"))),
        _ if bill.is_to_pay() => {
            header = header.action(paid_form(main_button("documents-mark-paid")))
        }
        _ if bill.direct_debit => menu = menu.item(paid_form(main_button("documents-mark-paid"))),
        _ => header = header.action(paid_form(secondary_button("documents-mark-paid"))),
    }

    if bill.state == BillState::Paid
        && (bill.marked_paid || bill.is_settled() || bill.payable.is_some())
    {
        menu = menu.item(paid_form(undo_button("documents-mark-unpaid")));
    }

    if is_typed(bill) {
        menu = menu.link(record_path(&bill.document), "page-edit-details");
    }

    let remove_path = Url::new("/remove").with_param("path", &bill.document);
    header.menu(menu.link(remove_path, "page-remove"))
}

/// The most important thing to know about it, if there is one.
fn find_notice(bill: &Bill<'_>) -> Option<Notice> {
    if bill.is_distrusted() {
        return Some(senders::render_scam_notice(bill));
    }
    if bill.waiting {
        return Some(
            Notice::new(Icon::Clock, "documents-waiting-why")
                .link(WAITING_PATH, "documents-review"),
        );
    }

    if bill.status == Status::Earlier {
        return Some(
            Notice::new(Icon::Question, "documents-earlier-why")
                .link(EARLIER_PATH, "documents-review"),
        );
    }

    let id = match bill.subtype {
        _ if bill.reminded.is_some() => "documents-reminded",
        Some(Subtype::PriceNotice) if bill.state == BillState::None => "documents-price-notice",
        _ if bill.category == "credit_note" && bill.amount.is_none() => "documents-unread-credit",
        Some(Subtype::Unread) if bill.original.is_some() => "documents-unread-file",
        Some(Subtype::Unread) => "documents-unread-mail",
        _ => return None,
    };
    Some(Notice::new(Icon::Mail, bill.say(id)))
}

fn build_figures(bill: &Bill<'_>) -> Vec<Figure> {
    let mut figures = Vec::new();
    if let Some(amount) = bill.formatted(bill.main_field()) {
        let label = match bill.state {
            BillState::Credit => "documents-tag-credit",
            BillState::Due if bill.direct_debit => "documents-label-direct_debit",
            BillState::Due if bill.later.is_some() => "documents-tag-to-pay",
            BillState::Due => "documents-label-payable",
            BillState::Earlier if bill.has_other_rest() => "documents-label-payable",
            _ => "documents-label-amount",
        };
        let mut figure = Figure::new(label, bdi(&amount));
        figure = if bill.is_uncounted() {
            figure.hint("documents-not-counted")
        } else if bill.state == BillState::Due && !bill.instalments.is_empty() {
            figure.hint(link_to("#instalments", bill.render_due_instalment()))
        } else if bill.changes.is_empty() {
            figure
        } else {
            figure.hint(link_to("#documents", bill.render_last_change()))
        };
        if bill.is_owed() {
            figure = figure.remark(as_of(bill.locale, bill.as_of.as_deref()));
        }
        figures.push(figure);
    }

    if let (BillState::Due | BillState::Earlier, Some(day)) = (bill.state, bill.formatted("due")) {
        let figure = Figure::new("documents-label-due", day);
        figures.push(match bill.days_left() {
            Some(days) if bill.is_surely_late() => figure.late().hint(bill.lateness(days)),
            _ => figure,
        });
    }
    figures
}

/// Renders the field for the due day of a bill that names none.
fn render_due_question(context: &PageContext, bill: &Bill<'_>) -> Html {
    if !bill.lacks_due_day() {
        return Html::default();
    }

    let fields = html! {
        (Field::date("day", "documents-label-due", "").to_html())
        (secondary_submit("page-save"))
    };
    Card::new("documents-ask-due")
        .id("due-day")
        .part(context.part_form(bill.path() + "/due", fields))
        .to_html()
}

/// Renders the question whether a payment that fits is this bill's.
fn render_payment_question(context: &PageContext, bill: &Bill<'_>) -> Html {
    let Some(payment) = &bill.paid_by else {
        return Html::default();
    };
    if !bill.is_guessed("paid_by") {
        return Html::default();
    }

    let buttons = html! {
        (value_button("undo", "true", "documents-is-not-payment"))
        (value_button("payment", payment, "documents-is-payment"))
    };
    let content = html! {
        (paragraph(bill.say(bill.offer_id())))
        @if bill.payment_collected { (footnote("documents-payment-collected")) }
        (context.actions_form(bill.path() + "/paid", buttons))
    };
    Card::new("documents-ask-paid")
        .id("paid")
        .link(record_path(payment), "documents-see-payment")
        .padded(content)
        .to_html()
}

fn build_details(context: &PageContext, bill: &Bill<'_>, grants: &OpenGrants) -> Card {
    let list = html! {
        (render_amount_facts(bill))
        (render_origin_facts(bill))
        (render_payment_fact(bill))
        (render_holders_fact(bill, grants))
    };
    let mut card = Card::new("label-details").part(facts(list));
    if bill.is_distrusted() || !bill.has_guessed_details() && !bill.is_guessed("left") {
        return card;
    }

    if bill.is_unchecked() {
        card = card.hint(tag(Tone::Doubt, "label-unchecked"));
    }
    if bill.has_guessed_details() && bill.reading.is_none() {
        let button = html! { button.quiet { (say("documents-correct-do")) } };
        let form = context.post_form(bill.path() + "/correct", button);
        card = card.part(rows([
            Row::plain(footnote("documents-correct-guessed")).action(form)
        ]));
    }
    card
}

fn render_amount_facts(bill: &Bill<'_>) -> Html {
    let field = |name: &str, label: &'static str| {
        html! { @if let Some(value) = bill.formatted(name) { (fact(label, bdi(&value))) } }
    };
    html! {
        @if bill.is_distrusted() {
            @if let Some(amount) = bill.formatted(bill.main_field()) {
                (fact("documents-asks-for", with_hint(bdi(&amount), "documents-not-counted")))
            }
        } @else if bill.has_other_rest() || bill.state == BillState::Credit {
            (field("amount", "page-total"))
        }
        @if bill.discount.is_some() { (fact("documents-label-discounted", bill.say("documents-discount"))) }
        (field("vat", "documents-label-vat"))
        @if bill.is_distrusted() || bill.state == BillState::Paid { (field("due", "documents-label-due")) }
        (field("reference", "documents-label-reference"))
        @if let Some(accounts) = &bill.iban {
            @if bill.transfer.as_ref().is_none_or(|transfer| transfer.account != *accounts) {
                (fact("documents-label-iban", render_accounts(bill, accounts)))
            }
        }
    }
}

/// Renders a bill's accounts. Only those that make it suspect are red.
fn render_accounts(bill: &Bill<'_>, accounts: &str) -> Html {
    let is_suspect = has_suspect_warning(bill, BillWarning::AccountChanged);
    let is_demanded = has_suspect_warning(bill, BillWarning::TransferDemand);
    html! {
        @for (index, account) in accounts.split(ACCOUNT_SEPARATOR).enumerate() {
            @let is_changed = bill.changed_accounts.iter().any(|it| it == account);
            @let is_wrong = is_demanded || is_suspect && is_changed;
            @if index > 0 { br; }
            span.late[is_wrong] { (bdi(&print_accounts(account))) }
        }
    }
}

/// Whether it is suspect for this reason.
fn has_suspect_warning(bill: &Bill<'_>, warning: BillWarning) -> bool {
    bill.status == Status::Suspect && bill.warnings.contains(&warning)
}

/// Renders whom it is from. A sender who only uses a company's name gets no link to that company.
fn render_origin_facts(bill: &Bill<'_>) -> Html {
    html! {
        @if bill.standing != Standing::Confirmed {
            @if let Some(name) = bill.author.as_ref().or(bill.claims.as_ref()) {
                (fact("documents-claims", quoted(name)))
            }
        } @else {
            @if let Some((id, name)) = bill.company_id.as_ref().zip(bill.company.as_ref()) {
                (fact("label-company", name_link(company_path(id), name)))
            }
            @if let Some(author) = &bill.author {
                @if author != bill.name() { (fact("documents-label-author", bdi(author))) }
            }
        }
        @if let Some(sender) = bill.sent_from() {
            @let is_wrong = has_suspect_warning(bill, BillWarning::Imitation);
            (fact("documents-label-sender", html! {
                span.late[is_wrong] { (bdi(sender)) }
                @if let Some(usual) = &bill.usual_sender {
                    " " span.hint { (msg!("documents-usually", usual)) }
                }
            }))
        }
        @if let Some(time) = &bill.received { (fact("documents-label-received", bill.locale.day(time))) }
    }
}

fn render_payment_fact(bill: &Bill<'_>) -> Html {
    let is_unpaid = bill.state == BillState::Due;
    let value = match (bill.paid_id(), &bill.paid_by) {
        (Some(id), Some(payment)) if bill.is_settled() => {
            link_to(record_path(payment), bill.say(id))
        }
        (Some(id), _) => bill.say(id),
        _ if is_unpaid && bill.direct_debit => say("documents-label-direct_debit"),
        (_, None) if is_unpaid && !bill.is_distrusted() => match &bill.as_of {
            Some(end) => say(msg!(
                "statements-no-payment",
                day = bill.locale.date_text(parse_day(end))
            )),
            None => link_to("/import", "statements-ask-first"),
        },
        _ => return Html::default(),
    };
    fact("documents-label-payment", value)
}

/// Renders the companies that have some of its details.
fn render_holders_fact(bill: &Bill<'_>, grants: &OpenGrants) -> Html {
    let (kind, id, _) = split_path(&bill.document);
    let holdings = grants.holdings_matching(|selector| {
        let (lent_kind, lent_id, _) = split_path(selector);
        lent_kind == kind && [id, "*"].contains(&lent_id)
    });
    if holdings.is_empty() {
        return Html::default();
    }
    fact(
        "documents-lent-to",
        join_short_list(
            holdings
                .iter()
                .map(|holding| company_page_link(&holding.peer)),
        ),
    )
}

pub async fn correct(context: PageContext, id: String, form: FormData) -> PageResult {
    let document = context.call(ShowDocument::new(id_of(&id))).await?;
    let reason = match correction::read_changes(&form, &document) {
        None => say_text("documents-bad-amount"),
        Some(values) => {
            let request = CorrectDocument {
                id: id_of(&id).to_owned(),
                values,
                rest_is_right: true,
            };
            match context.try_call(request).await {
                Err(error) => context.refusal_text(&error)?,
                Ok(_) => {
                    let path = Worded::new(&document, &locale()).path();
                    return Ok(context.redirect_with_success(path, "documents-corrected"));
                }
            }
        }
    };
    show_document(
        &context,
        &document,
        Some(Refused {
            form: &form,
            reason,
        }),
    )
    .await
}

/// Sets the due day alone, so that the other guesses stay guesses.
pub async fn set_due_day(context: PageContext, id: String, form: FormData) -> PageResult {
    let path = document_path(&id);
    let Some((name, day)) = form
        .non_empty("day")
        .and_then(|day| as_taken("due", day, lang()))
    else {
        return Ok(context.redirect_with_message(path, "documents-due-missing"));
    };

    let mut request = CorrectDocument::new(id_of(&id));
    request.values.insert(name, day);
    context.call(request).await?;
    Ok(context.redirect_with_success(path, "documents-corrected"))
}

pub async fn mark_paid(context: PageContext, id: String, form: FormData) -> PageResult {
    let undo = form.has("undo");
    let request = PayDocument::new(id_of(&id))
        .payment(form.non_empty("payment"))
        .undo(undo);
    let document = context.call(request).await?;

    let locale = locale();
    let bill = Worded::new(&document, &locale);
    let message = bill.say(if undo {
        "documents-noted-unpaid"
    } else {
        bill.noted_paid_id()
    });
    if !form.has("then") {
        return Ok(context.redirect_with_success(bill.path(), message));
    }

    let then = form.return_path();
    // The bill has left the screen that comes next, so the way back stands in the message.
    let message = html! {
        (success_text(message))
        @if !undo { (forms::undo_button(&context, bill.path() + "/paid", &then, "undo", "yes")) }
    };
    Ok(context.redirect_with_message(then, message))
}
