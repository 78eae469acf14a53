//! The list of bills and other documents, and what a company's page shows of them.

mod bill;
mod bill_screen;
mod correction;
mod debt;
mod harmless_senders;
pub(crate) mod news;
pub(crate) mod paper_bill;
mod questions;
mod senders;
mod table;
mod totals;
mod upcoming;

use allod_api::{
    AcceptDocuments, DOCUMENT_KIND, DocumentJson, INVOICE_KIND, ListDocuments, ShowDocument,
    ShowOwed, ShowUpcoming, Standing, UpcomingJson, Url, WAITING_DOCUMENT_KIND,
};
use allod_household_phone::BILLS_TAB;
use allod_household_wording::statements::as_of;
use allod_messages::fields::split_path;
use allod_page::framework::{
    FormData, OpenGrants, PageContext, PageError, PageResult, Routes, Topic, call_with_index,
    parts::*, say_about_peers,
};
use axum::response::Response;
use itertools::{Itertools, chain};
use maud::{Html, ToHtml, html};

use self::{
    bill::{Bill, LIST_PATH, Status},
    table::{Layout, render_table},
};

pub use self::{
    bill::{document_path, join_with_dots, show_below_list},
    senders::{SuspectCompanies, load_reported_peers, render_questions_about},
};

/// How many of a company's documents its screen shows, unless more are open.
const OF_COMPANY_SHOWN: usize = 5;
/// How many it shows at most.
const OF_COMPANY_MAX: usize = 20;
/// How many possible scams stand above the real bills that are not overdue. Anybody can send more.
const SCAMS_ON_TOP: usize = 1;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(LIST_PATH, show_list, accept_waiting)
        .get("/documents/{id}", bill_screen::show)
        .post("/documents/{id}/correct", bill_screen::correct)
        .post("/documents/{id}/paid", bill_screen::mark_paid)
        .post("/documents/{id}/due", bill_screen::set_due_day)
        .post("/documents/{id}/join", debt::join)
        .merge([
            harmless_senders::routes,
            paper_bill::routes,
            questions::routes,
            senders::routes,
        ])
}

/// The tabs of the list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    Unpaid,
    Upcoming,
    Paid,
    Older,
    Other,
}

impl View {
    const ALL: [Self; 5] = [
        Self::Unpaid,
        Self::Upcoming,
        Self::Paid,
        Self::Older,
        Self::Other,
    ];

    const fn of(status: Status) -> Self {
        match status {
            Status::Paid => Self::Paid,
            Status::Earlier => Self::Older,
            Status::NoBill | Status::Scam => Self::Other,
            _ => Self::Unpaid,
        }
    }

    /// Its value of `show` in the address, and the id of its name.
    const fn word_and_name(self) -> (&'static str, &'static str) {
        match self {
            Self::Unpaid => ("unpaid", "documents-tab-unpaid"),
            Self::Upcoming => ("upcoming", "documents-upcoming"),
            Self::Paid => ("paid", "documents-tab-paid"),
            Self::Older => ("older", "documents-tab-older"),
            Self::Other => ("other", "documents-tab-other"),
        }
    }

    fn from_query(query: &FormData) -> Self {
        let is_chosen = |view: &Self| view.word_and_name().0 == query.value("show");
        Self::ALL
            .into_iter()
            .find(is_chosen)
            .unwrap_or(Self::Unpaid)
    }

    fn link(self) -> (String, &'static str) {
        let (word, name) = self.word_and_name();
        (format!("{LIST_PATH}?show={word}"), name)
    }
}

async fn show_list(context: PageContext, query: FormData) -> PageResult {
    if query.has("waiting") {
        return show_waiting(&context).await;
    }
    if ["q", "company", "sender", "all"]
        .into_iter()
        .any(|name| query.has(name))
    {
        return show_selection(&context, &query).await;
    }

    let documents = call_with_index(&context, ListDocuments::new()).await?.items;
    let owed = context.call(ShowOwed::new()).await?;
    let upcoming = context.call(ShowUpcoming::new()).await?;
    let sender_questions = senders::render_questions(&context).await?;
    let locale = locale();
    let bills = Bill::all(&documents, &locale);
    let waiting_count = bills.iter().filter(|bill| bill.waiting).count();
    let view = View::from_query(&query);
    let mut sums = totals::main_figures(&owed);
    sums.extend(upcoming::build_figure(&upcoming));

    context.screen(BILLS_TAB, "documents-place").show(html! {
        (PageHeader::new("documents-place").action(secondary_button_to(paper_bill::PATH, "paper-bill-add")))
        @if bills.is_empty() {
            (card(empty_state(Icon::Bill, "documents-empty", button_to("/mail", "page-mail-account-add"))))
            @if !upcoming.payments.is_empty() {
                (Card::new("documents-upcoming").part(upcoming::render_table(&upcoming)))
            }
        } @else {
            @if waiting_count > 0 { (render_waiting_notice(waiting_count)) }
            (figures(sums))
            (questions::build_card(&context, &owed))
            (render_view(&context, &bills, view, totals::table_lines(&owed), &upcoming))
            (sender_questions)
            (footnote(help_link(Topic::Bills)))
        }
    })
}

fn render_waiting_notice(count: usize) -> Notice {
    Notice::new(Icon::Clock, msg!("documents-news-waiting", count))
        .link(bill::WAITING_PATH, "documents-review")
}

/// Renders the tabs, and the table of the chosen one. Only the unpaid bills get `totals`.
fn render_view(
    context: &PageContext,
    bills: &[Bill<'_>],
    view: View,
    mut totals: Vec<TableLine>,
    upcoming: &UpcomingJson,
) -> Html {
    // A new sender's unpaid bills are behind its question.
    let is_listed =
        |bill: &&Bill<'_>| View::of(bill.status) == view && bill.status != Status::NewSender;
    let mut listed = bills.iter().filter(is_listed).copied().collect_vec();
    let mut layout = Layout::Archive;
    if view == View::Unpaid {
        listed = sort_worst_first(listed);
        layout = Layout::Unpaid;
    } else {
        totals.clear();
    }

    let has_older = bills.iter().any(|bill| bill.status == Status::Earlier);
    let views = View::ALL
        .into_iter()
        .filter(|other| *other != View::Older || has_older);
    let content = if view == View::Upcoming {
        upcoming::render_table(upcoming)
    } else if !listed.is_empty() {
        render_table(context, context.current_page(&listed), layout, totals)
    } else if view != View::Unpaid {
        empty_state(Icon::Bill, "documents-nothing-here", Html::default())
    } else if bills.iter().any(Bill::is_uncounted) {
        empty_state(Icon::Question, "documents-only-new", Html::default())
    } else {
        empty_state(Icon::Check, "documents-nothing-to-pay", Html::default())
    };

    Card::untitled()
        .part(tabs(
            "documents-place",
            &view.link().0,
            views.map(View::link),
        ))
        .part(content)
        .footer(context.pager(listed.len()))
        .to_html()
}

/// Sorts by status and due day. Possible scams keep their order, since a stranger chose their days.
fn sort_worst_first(bills: Vec<Bill<'_>>) -> Vec<Bill<'_>> {
    let (mut scams, mut others): (Vec<_>, Vec<_>) = bills
        .into_iter()
        .partition(|bill| bill.status == Status::Suspect);
    others.sort_by_cached_key(|bill| (bill.status, bill.due.is_none(), bill.due_day()));

    let further_scams = scams.split_off(scams.len().min(SCAMS_ON_TOP));
    let not_overdue =
        others.split_off(others.partition_point(|bill| bill.status == Status::Overdue));
    chain!(others, scams, not_overdue, further_scams).collect()
}

/// Moves the open bills to the front, strangers' documents behind the others, and possible scams to
/// the end.
fn sort_trusted_first(bills: &mut [Bill<'_>]) {
    bills.sort_by_key(|bill| {
        let is_strange = bill.standing != Standing::Confirmed && !bill.is_owed();
        (
            bill.is_distrusted(),
            is_strange,
            bill.status.min(Status::Paid),
        )
    });
}

/// Shows the documents with some words, of one company or sender, or all of them, in one table.
async fn show_selection(context: &PageContext, query: &FormData) -> PageResult {
    let request = ListDocuments::new()
        .q(query.non_empty("q"))
        .company(query.non_empty("company"));
    let documents = call_with_index(context, request).await?.items;
    let mut totals = Vec::new();
    if !query.has("q") && !query.has("sender") {
        let request = ShowOwed::new().company(query.non_empty("company"));
        totals = totals::table_lines(&context.call(request).await?);
    }

    let locale = locale();
    let mut bills = Bill::all(&documents, &locale);
    if let Some(sender) = query.non_empty("sender") {
        bills.retain(|bill| bill.sender_id.as_deref() == Some(sender));
    }
    sort_trusted_first(&mut bills);

    let mut header = PageHeader::new("documents-of-company");
    if let Some(words) = query.non_empty("q") {
        header = header.line(quoted(words));
    }
    let content = if bills.is_empty() {
        empty_state(Icon::Search, "documents-none-found", Html::default())
    } else {
        let shown = context.current_page(&bills);
        render_table(context, shown, Layout::Archive, totals)
    };

    show_below_list(
        context,
        "documents-of-company",
        html! {
            (header)
            (Card::untitled().part(content).footer(context.pager(bills.len())))
        },
    )
}

/// Shows the documents that wait, who would get them, and the button that accepts them.
async fn show_waiting(context: &PageContext) -> PageResult {
    let documents = call_with_index(context, ListDocuments::new()).await?.items;
    let grants = OpenGrants::load_all(context).await?;
    let holdings = grants
        .holdings_matching(|selector| matches!(split_path(selector), (DOCUMENT_KIND, "*", _)));
    let holders = holdings
        .iter()
        .map(|holding| holding.peer.as_str())
        .collect_vec();

    let locale = locale();
    let mut bills = Bill::all(&documents, &locale);
    bills.retain(|bill| bill.waiting);
    if bills.is_empty() {
        return Ok(context.redirect_keeping_message(LIST_PATH));
    }

    let shown = context.current_page(&bills);
    let ids = shown
        .iter()
        .flat_map(|bill| bill.waiting_ids())
        .map(|id| ("document", id))
        .collect_vec();
    let table = render_table(context, shown, Layout::Archive, Vec::new());

    show_below_list(
        context,
        "documents-waiting-title",
        html! {
            (headline("documents-waiting-title"))
            (Card::untitled().part(table).footer(context.pager(bills.len())))
            @if !holders.is_empty() { p { (say_about_peers("documents-waiting-who", &holders)) } }
            (context.confirmation_form(LIST_PATH, &ids, "documents-accept", LIST_PATH, "page-not-now"))
        },
    )
}

async fn accept_waiting(context: PageContext, form: FormData) -> PageResult {
    let count = context
        .call(AcceptDocuments::new(form.values("document")))
        .await?
        .accepted;
    Ok(context.redirect_with_success(LIST_PATH, msg!("documents-accepted", count)))
}

/// Whether the record at this path is one that Bills lists.
pub fn is_listed(record: &str) -> bool {
    matches!(
        split_path(record).0,
        DOCUMENT_KIND | WAITING_DOCUMENT_KIND | INVOICE_KIND
    )
}

/// Redirects from a record in My data to its document's screen. One that the person typed keeps its
/// record's screen, since only that can change each of its values.
pub async fn instead_of_record(
    context: &PageContext,
    record: &str,
) -> Result<Option<Response>, PageError> {
    if !is_listed(record) {
        return Ok(None);
    }

    let document = context
        .call_optional(ShowDocument::new(split_path(record).1))
        .await?;
    Ok(document
        .filter(|document| !bill::is_typed(document))
        .map(|document| context.redirect_keeping_message(document_path(document.id()))))
}

/// Renders a table of at most `limit` of the documents that a search found.
pub fn render_found(context: &PageContext, documents: &[DocumentJson], limit: usize) -> Html {
    let locale = locale();
    let mut bills = Bill::all(documents, &locale);
    sort_trusted_first(&mut bills);
    bills.truncate(limit);
    render_table(context, &bills, Layout::Archive, Vec::new())
}

/// Renders a card with the open and the newest documents of the company with this id, and with what
/// the person owes it.
pub async fn of_company(context: &PageContext, id: &str) -> Result<Html, PageError> {
    let documents = context
        .list_optional(ListDocuments::new().company(id))
        .await?;
    if documents.is_empty() {
        return Ok(Html::default());
    }
    let owed = context.call(ShowOwed::new().company(id)).await?;

    let locale = locale();
    let mut bills = Bill::all(&documents, &locale);
    bills.sort_by_key(|bill| (!bill.is_owed(), bill.status.min(Status::Paid)));
    let owed_count = bills.iter().filter(|bill| bill.is_owed()).count();
    bills.truncate(owed_count.clamp(OF_COMPANY_SHOWN, OF_COMPANY_MAX));

    let totals = totals::table_lines(&owed);
    let table = render_table(context, &bills, Layout::OfCompany, totals);
    let mut card = Card::new("documents-place").id("documents").part(table);
    if owed_count > 0 {
        card = card.hint(as_of(&locale, owed.as_of.as_deref()));
    }
    if bills.len() < documents.len() {
        card = card.link(
            Url::new(LIST_PATH).with_param("company", id),
            "page-see-all",
        );
    }
    Ok(card.to_html())
}
