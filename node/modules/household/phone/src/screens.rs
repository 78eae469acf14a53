//! A phone's bills, which are the invoices that connected companies sent: the list, one bill, and
//! what Today says of them.
//!
//! A phone has no bank statements, so a bill is paid when the person says so, and none is called
//! late. Anybody who is connected can send one, so it is not urgent until she has accepted its
//! sender's bills.

use allod_api::{
    DOCUMENT_NEW_DAYS, INVOICE_KIND, InvoiceJson, InvoiceState, ListInvoices, OwedSumJson,
    PAID_BY_HAND, RemovePath, SetFields, SetItemJson, SumInvoices, Url, value_text,
};
use allod_client::ClientError;
use allod_messages::{
    accounts::print_accounts,
    fields::{field_label, split_path},
    figures::{day_of, parse_number},
};
use allod_page::{
    domain::identity,
    file_downloads,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi,
        call_with_index, company_page_link, news::interleave_by_sender, not_found_screen, parts::*,
        record_path, removal_path,
    },
    gifts::{self, ITEMS_PER_GIVER},
};
use allod_text::{time_text::days_between, untrusted::plain_lines};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::{
    BILLS_TAB,
    invoices::{self, deadline, format_amount, is_past_due, record_of},
    transfer,
};

pub const HERE: &str = "/documents";
/// How many bills get a row of their own on Today.
const NAMED_MAX: usize = 20;

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, list_screen)
        .get("/documents/{id}", bill_screen)
        .post("/documents/{id}/paid", mark_paid)
}

/// The path of the bill whose record has this id.
pub fn path(id: &str) -> Url {
    Url::new(HERE).segment(id)
}

/// Returns an item for each bill that is open or new. Those of senders whom the person has not
/// accepted come last.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut bills = reader.list_first_page(ListInvoices::new()).await?;
    bills.retain(is_news);
    let (accepted, offered): (Vec<_>, Vec<_>) = bills.iter().partition(|bill| bill.accepted);

    let mut shown = interleave_by_sender(accepted, |bill| &bill.id);
    let by_sender = offered.into_iter().sorted_by_key(|bill| &bill.id);
    for (_, bills) in &by_sender.chunk_by(|bill| &bill.id) {
        shown.extend(bills.take(ITEMS_PER_GIVER));
    }
    shown.truncate(NAMED_MAX);

    let mut items = Vec::from_iter(shown.iter().map(|bill| bill_item(reader, bill)));
    if shown.len() < bills.len() {
        let name = msg!("documents-news-more", count = bills.len() - shown.len());
        items.push(NewsItem::new(Rank::NewBill, name, HERE, Html::default()));
    }
    Ok(items)
}

/// Whether something is left of a bill, or it came lately and was paid already.
fn is_news(bill: &InvoiceJson) -> bool {
    match bill.state {
        InvoiceState::Due | InvoiceState::Credit | InvoiceState::Repeated => true,
        InvoiceState::Settled => day_of(bill.date.as_deref())
            .is_some_and(|day| days_between(day, locale().day_ahead(0)) <= DOCUMENT_NEW_DAYS),
        InvoiceState::Paid | InvoiceState::Replaced => false,
    }
}

fn bill_item(reader: &NewsContext, bill: &InvoiceJson) -> NewsItem {
    let rank = match bill.state {
        InvoiceState::Due if !bill.accepted => Rank::Waits,
        InvoiceState::Due if is_past_due(bill) => Rank::Unpaid,
        InvoiceState::Due => Rank::Due,
        _ => Rank::NewBill,
    };
    let title = invoices::render_title(bill);
    let mut item = NewsItem::new(
        rank,
        title,
        path(&bill.invoice),
        invoices::render_line(bill),
    )
    .icon(Icon::Bill)
    .deadline(deadline(bill))
    .money(bill.left.as_deref().unwrap_or_default())
    .cause(&bill.invoice);

    if !bill.accepted {
        return item.sent_by(&bill.peer).untrusted();
    }
    if let Some((tone, state)) = invoices::state_tag(bill) {
        item = item.tag(tone, state);
    }
    if bill.state == InvoiceState::Due {
        let action = path(&bill.invoice).segment("paid");
        item = item
            .menu_item(reader.menu_button(action, "documents-mark-paid"))
            .without_done_button();
    }
    item
}

async fn list_screen(context: PageContext) -> PageResult {
    let bills = call_with_index(&context, ListInvoices::new()).await?.items;
    let owed = call_with_index(&context, SumInvoices::new()).await?;
    let mut list = Card::untitled()
        .part(rows(context.current_page(&bills).iter().map(invoices::row)))
        .footer(context.pager(bills.len()));
    if bills.is_empty() {
        list = list.part(empty_state(Icon::Bill, "invoices-none", Html::default()));
    }

    context
        .screen(BILLS_TAB, "documents-place")
        .show(html! { (headline("documents-place")) (figures(build_total(&owed))) (list) })
}

/// The figure of what is left to pay on the bills of accepted senders, if there are any.
fn build_total(owed: &OwedSumJson) -> Option<Figure> {
    if owed.count == 0 {
        return None;
    }

    let amounts = owed
        .amounts
        .iter()
        .map(|part| locale().money(parse_number(&part.amount), &part.currency));
    let figure = Figure::new("documents-total", join_short_list(amounts));
    Some(figure.hint(msg!("documents-count", count = owed.count)))
}

async fn bill_screen(context: PageContext, id: String) -> PageResult {
    let bills = call_with_index(&context, ListInvoices::new()).await?.items;
    let Some(bill) = bills.iter().find(|bill| bill.invoice == id) else {
        return show_unlisted(context, &id).await;
    };
    let sender = context.load_peer(&bill.id).await?;

    let menu =
        Menu::new("documents-category-bill").link(removal_path(&record_of(bill)), "page-remove");
    let header = PageHeader::new(company_page_link(&bill.peer))
        .badge(letter_badge(&bill.peer))
        .line(identity(&sender))
        .menu(menu);
    let mut details = Card::new("documents-category-bill")
        .id("bill")
        .part(render_facts(bill))
        .padded(load_text(&context, bill).await?)
        .footer(render_download(bill));
    if let Some((tone, state)) = invoices::state_tag(bill) {
        details = details.hint(tag(tone, state));
    }

    context.screen(BILLS_TAB, "documents-category-bill").show(html! {
        (back_link(HERE, "documents-place"))
        (header)
        (render_notices(bill))
        (render_figures(bill))
        @if let Some(transfer) = &bill.transfer { (transfer::render(&context, transfer)) }
        (details)
        @if bill.accepted { (render_paid_form(&context, bill)) } @else { (render_question(&context, bill)) }
    })
}

/// Shows the record of a bill that is not listed, since it was refused or is too old.
async fn show_unlisted(context: PageContext, id: &str) -> PageResult {
    let record = format!("{INVOICE_KIND}/{id}");
    if context.load_fields_or_empty(&record).await?.is_empty() {
        return Ok(not_found_screen(context).await);
    }
    Ok(context.redirect_keeping_message(record_path(&record)))
}

/// The path of a bill's screen, if the record at this path is a bill that is listed.
pub async fn screen_of(context: &PageContext, record: &str) -> Result<Option<Url>, PageError> {
    let (kind, id, _) = split_path(record);
    if kind != INVOICE_KIND {
        return Ok(None);
    }
    let bills = call_with_index(context, ListInvoices::new()).await?.items;
    Ok(bills
        .iter()
        .any(|bill| bill.invoice == id)
        .then(|| path(id)))
}

/// Says that a bill repeats a number or names another account, and what its sender added after
/// delivering it.
fn render_notices(bill: &InvoiceJson) -> Html {
    let locale = locale();
    let labels = bill.added_later.iter();
    let added = labels
        .map(|name| field_label(&locale, INVOICE_KIND, name))
        .join(", ");
    html! {
        @if bill.state == InvoiceState::Repeated { (Notice::new(Icon::Warning, "invoices-repeated-why")) }
        @if !added.is_empty() {
            (Notice::new(Icon::Warning, msg!("invoices-added-later", added)))
        } @else if bill.account_changed {
            @let reason = say(msg!("documents-warning-account", name = &bill.peer));
            (Notice::warning(html! { (reason) " " (say("documents-advice")) }).title("documents-scam-title"))
        }
    }
}

fn render_figures(bill: &InvoiceJson) -> Html {
    let (label, amount) = match bill.state {
        InvoiceState::Due => ("page-label-invoice-payable", &bill.left),
        InvoiceState::Credit => ("documents-tag-credit", &bill.left),
        _ => ("page-label-invoice-total", &bill.total),
    };
    let amount = format_amount(bill, amount.as_deref()).map(|amount| Figure::new(label, amount));

    let due =
        deadline(bill).map(|day| Figure::new("page-label-invoice-due", locale().date_text(day)));
    figures(amount.into_iter().chain(due))
}

fn render_facts(bill: &InvoiceJson) -> Html {
    let is_open = matches!(bill.state, InvoiceState::Due | InvoiceState::Credit);
    let mut total = String::new();
    if is_open && bill.total != bill.left {
        total = format_amount(bill, bill.total.as_deref()).unwrap_or_default();
    }
    let date = day_of(bill.date.as_deref()).map(|day| locale().date_text(day));
    let mut accounts = String::new();
    if bill.transfer.is_none() {
        accounts = print_accounts(&bill.iban);
    }

    let values = [
        ("total", &total),
        ("number", &bill.number),
        ("date", &date.unwrap_or_default()),
        ("refers_to", &bill.refers_to),
        ("iban", &accounts),
    ];
    facts(html! {
        @for (name, value) in values.into_iter().filter(|(_, value)| !value.is_empty()) {
            (fact(field_label(&locale(), INVOICE_KIND, name).to_html(), bdi(value)))
        }
    })
}

/// Loads a bill's lines and its note, in the company's own words.
async fn load_text(context: &PageContext, bill: &InvoiceJson) -> Result<Html, PageError> {
    let mut lines = Vec::new();
    for name in ["lines", "text"] {
        let path = format!("{}/{name}", record_of(bill));
        for field in context.load_fields_or_empty(&path).await? {
            match field.value.as_array() {
                Some(items) => lines.extend(items.iter().map(value_text)),
                None => lines.push(value_text(&field.value)),
            }
        }
    }

    let text = plain_lines(&lines.join("\n"));
    Ok(
        html! { @for line in text.lines().filter(|line| !line.is_empty()) { p.small { (bdi(line)) } } },
    )
}

fn render_download(bill: &InvoiceJson) -> Html {
    let text = if bill.file_name.ends_with(".pdf") {
        "invoices-save-pdf"
    } else {
        "label-download"
    };
    html! {
        @if !bill.file_name.is_empty() { (secondary_action_row_to(file_downloads::link(&bill.invoice), text)) }
    }
}

fn render_paid_form(context: &PageContext, bill: &InvoiceJson) -> Html {
    let controls = match bill.state {
        InvoiceState::Due => submit("documents-mark-paid"),
        InvoiceState::Credit | InvoiceState::Repeated => secondary_submit("documents-mark-settled"),
        InvoiceState::Paid => {
            html! { (hidden_field("undo", "yes")) (secondary_submit("documents-mark-unpaid")) }
        }
        InvoiceState::Replaced | InvoiceState::Settled => return Html::default(),
    };
    context.form(path(&bill.invoice).segment("paid"), controls)
}

/// Asks, once for each company, whether the person accepts its bills.
fn render_question(context: &PageContext, bill: &InvoiceJson) -> Html {
    let no = value_button("answer", "no", "label-say-no");
    let yes = html! { button name="answer" value="yes" { (say("page-gifts-yes")) } };
    let question = decision(say_about("invoices-accept", &bill.peer), no, yes);
    context.form(gifts::path(&bill.id, INVOICE_KIND), question)
}

async fn mark_paid(context: PageContext, id: String, form: FormData) -> PageResult {
    let bills = call_with_index(&context, ListInvoices::new()).await?.items;
    let Some(bill) = bills.iter().find(|bill| bill.invoice == id) else {
        return Ok(not_found_screen(context).await);
    };
    let mark_of = |document: &str| format!("{INVOICE_KIND}/{document}/paid_by");

    if form.has("undo") {
        for document in bill.credit_notes.iter().chain([&id]) {
            let removal = RemovePath::new(mark_of(document));
            context.call_or_none(removal).await?;
        }
        return Ok(context.redirect_with_success(path(&id), "invoices-is-unpaid"));
    }

    let newest = bill.credit_notes.last().unwrap_or(&id);
    let marked = SetFields::new(vec![SetItemJson::new(mark_of(newest), PAID_BY_HAND)]);
    context.call(marked).await?;
    Ok(context.redirect_with_success(HERE, "invoices-is-paid"))
}
