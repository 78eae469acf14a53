//! The list of bills and other documents, and what a company's page shows of them.

mod bill;
mod bill_screen;
mod correction;
mod debt;
pub(crate) mod news;
mod senders;
mod table;
mod totals;

use std::collections::HashSet;

use allod_api::{
    AcceptDocuments, CompanyJson, DOCUMENT_KIND, DocumentJson, INVOICE_KIND, ListDocuments,
    ShowDocument, Url, WAITING_DOCUMENT_KIND,
};
use allod_messages::fields::split_path;
use axum::response::Response;
use itertools::{Itertools, chain};
use maud::{Markup, Render, html};

use self::{
    bill::{Bill, LIST_PATH, Status, TrustedSenders},
    table::{Layout, render_table},
    totals::Totals,
};
use crate::framework::{
    FormData, OpenGrants, PageContext, PageError, PageResult, Routes, Tab, Topic, call_with_index,
    parts::*, say_about_peers,
};

/// How many of a company's documents its screen shows.
const OF_COMPANY_SHOWN: usize = 5;
/// How many possible scams stand above the real bills that are not overdue. Anybody can send more.
const SCAMS_ON_TOP: usize = 1;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(LIST_PATH, show_list, accept_waiting)
        .get("/documents/{id}", bill_screen::show)
        .post("/documents/{id}/correct", bill_screen::correct)
        .post("/documents/{id}/paid", bill_screen::mark_paid)
        .post("/documents/{id}/confirm", senders::confirm)
        .post("/documents/{id}/join", debt::join)
}

/// The tabs of the list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    Unpaid,
    Paid,
    Older,
    Other,
}

impl View {
    const ALL: [Self; 4] = [Self::Unpaid, Self::Paid, Self::Older, Self::Other];

    const fn of(status: Status) -> Self {
        match status {
            Status::Paid => Self::Paid,
            Status::Older => Self::Older,
            Status::NoBill => Self::Other,
            _ => Self::Unpaid,
        }
    }

    /// Its value of `show` in the address, and the id of its name.
    const fn word_and_name(self) -> (&'static str, &'static str) {
        match self {
            Self::Unpaid => ("unpaid", "documents-tab-unpaid"),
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
    let locale = locale();
    let trusted = TrustedSenders::among(&documents);
    let bills = Bill::assess_all(&documents, &trusted, &locale);
    let waiting_count = bills.iter().filter(|bill| bill.waiting).count();

    context.screen(Tab::Bills, "documents-place").show(html! {
        (PageHeader::new("documents-place").action(secondary_button_to("/import", "documents-add")))
        @if bills.is_empty() {
            (card(empty_state(Icon::Bill, "documents-empty", button_to("/mail", "page-mailbox-add"))))
        } @else {
            @if waiting_count > 0 { (render_waiting_notice(waiting_count)) }
            (figures(Totals::of(&bills).all_figures()))
            (render_view(&context, &bills, View::from_query(&query)))
            (senders::render_questions(&bills))
            (footnote(help_link(Topic::Bills)))
        }
    })
}

fn render_waiting_notice(count: usize) -> Notice {
    Notice::new(Icon::Clock, msg!("documents-news-waiting", count))
        .link(bill::WAITING_PATH, "documents-review")
}

/// Renders the tabs, and the table of the chosen one.
fn render_view(context: &PageContext, bills: &[Bill<'_>], view: View) -> Markup {
    // A new sender's unpaid bills are behind its question.
    let is_listed =
        |bill: &&Bill<'_>| View::of(bill.status) == view && bill.status != Status::NewSender;
    let mut listed = bills.iter().filter(is_listed).copied().collect_vec();
    let mut layout = Layout::Archive;
    let mut totals = Totals::default();
    if view == View::Unpaid {
        listed = sort_worst_first(listed);
        layout = Layout::Unpaid;
        totals = Totals::of(bills);
    }

    let has_older = bills.iter().any(|bill| bill.status == Status::Older);
    let views = View::ALL
        .into_iter()
        .filter(|other| *other != View::Older || has_older);
    let content = if !listed.is_empty() {
        render_table(context, context.current_page(&listed), layout, &totals)
    } else if view != View::Unpaid {
        empty_state(Icon::Bill, "documents-nothing-here", Markup::default())
    } else if bills.iter().any(|bill| bill.status == Status::NewSender) {
        empty_state(Icon::Question, "documents-only-new", Markup::default())
    } else {
        empty_state(Icon::Check, "documents-nothing-to-pay", Markup::default())
    };

    Card::untitled()
        .part(tabs(
            "documents-place",
            &view.link().0,
            views.map(View::link),
        ))
        .part(content)
        .footer(context.pager(listed.len()))
        .render()
}

/// Sorts by status and due day. Possible scams keep their order, since a stranger chose their days.
fn sort_worst_first(bills: Vec<Bill<'_>>) -> Vec<Bill<'_>> {
    let (mut scams, mut others): (Vec<_>, Vec<_>) = bills
        .into_iter()
        .partition(|bill| bill.status == Status::Scam);
    others.sort_by_cached_key(|bill| (bill.status, bill.due_day()));

    let further_scams = scams.split_off(scams.len().min(SCAMS_ON_TOP));
    let not_overdue =
        others.split_off(others.partition_point(|bill| bill.status == Status::Overdue));
    chain!(others, scams, not_overdue, further_scams).collect()
}

/// Moves strangers' documents behind the others, and possible scams to the end.
fn sort_trusted_first(bills: &mut [Bill<'_>]) {
    bills.sort_by_key(|bill| (bill.status == Status::Scam, bill.is_only_claimed()));
}

/// Shows the documents with some words, of one company or sender, or all of them, in one table.
async fn show_selection(context: &PageContext, query: &FormData) -> PageResult {
    let request = ListDocuments::new()
        .q(query.non_empty("q"))
        .company(query.non_empty("company"));
    let documents = call_with_index(context, request).await?.items;
    let trusted = TrustedSenders::load_for(context, &documents).await?;

    let locale = locale();
    let mut bills = Bill::assess_all(&documents, &trusted, &locale);
    if let Some(sender) = query.non_empty("sender") {
        bills.retain(|bill| bill.issuer() == sender);
    }
    sort_trusted_first(&mut bills);

    let mut header = PageHeader::new("documents-of-company");
    if let Some(words) = query.non_empty("q") {
        header = header.line(quoted(words));
    }
    let content = if bills.is_empty() {
        empty_state(Icon::Search, "documents-none-found", Markup::default())
    } else {
        render_table(
            context,
            context.current_page(&bills),
            Layout::Archive,
            &Totals::of(&bills),
        )
    };

    context
        .screen(Tab::Bills, "documents-of-company")
        .show(html! {
            (back_link(LIST_PATH, "documents-place"))
            (header)
            (Card::untitled().part(content).footer(context.pager(bills.len())))
        })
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
    let trusted = TrustedSenders::among(&documents);
    let mut bills = Bill::assess_all(&documents, &trusted, &locale);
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
    let table = render_table(context, shown, Layout::Archive, &Totals::default());

    context.screen(Tab::Bills, "documents-waiting-title").show(html! {
        (back_link(LIST_PATH, "documents-place"))
        (headline("documents-waiting-title"))
        (Card::untitled().part(table).footer(context.pager(bills.len())))
        @if !holders.is_empty() { p { (say_about_peers("documents-waiting-who", &holders)) } }
        (context.confirmation_form(LIST_PATH, &ids, "documents-accept", LIST_PATH, "page-not-now"))
    })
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
        .map(|document| {
            context.redirect_keeping_message(Url::new(LIST_PATH).segment(document.id()))
        }))
}

/// Renders a table of at most `limit` of the documents that a search found.
pub async fn render_found(
    context: &PageContext,
    documents: &[DocumentJson],
    limit: usize,
) -> Result<Markup, PageError> {
    let trusted = TrustedSenders::load_for(context, documents).await?;
    let locale = locale();
    let mut bills = Bill::assess_all(documents, &trusted, &locale);
    sort_trusted_first(&mut bills);
    bills.truncate(limit);
    Ok(render_table(
        context,
        &bills,
        Layout::Archive,
        &Totals::default(),
    ))
}

/// The ids of the companies that sent a possible scam, and nothing that can be trusted.
pub struct SuspectCompanies(HashSet<String>);

impl SuspectCompanies {
    /// Finds them among the documents of this listing.
    pub async fn load(context: &PageContext, request: ListDocuments) -> Result<Self, PageError> {
        let documents = context.list_optional(request).await?;
        let trusted = TrustedSenders::load_for(context, &documents).await?;
        let locale = locale();
        let bills = Bill::assess_all(&documents, &trusted, &locale);

        let scams = bills.iter().filter(|bill| bill.status == Status::Scam);
        let mut ids: HashSet<_> = scams.filter_map(|bill| bill.company_id.clone()).collect();
        let own = bills.iter().filter(|bill| !bill.is_only_claimed());
        for id in own.filter_map(|bill| bill.company_id.as_ref()) {
            ids.remove(id);
        }
        Ok(Self(ids))
    }

    /// Whether this company is one. A company that the person has paid is not, whoever uses its
    /// name.
    pub fn contains(&self, company: &CompanyJson) -> bool {
        company.bank.is_none() && self.0.contains(&company.who.id)
    }
}

/// Renders a card with the unpaid and the newest documents of the company with this id. Those that
/// only use its name stand apart, so that a stranger can neither pass for it nor push its bills out
/// of sight.
pub async fn of_company(context: &PageContext, id: &str) -> Result<Markup, PageError> {
    let documents = context
        .list_optional(ListDocuments::new().company(id))
        .await?;
    let trusted = TrustedSenders::load_for(context, &documents).await?;

    let locale = locale();
    let mut bills = Bill::assess_all(&documents, &trusted, &locale);
    bills.sort_by_key(|bill| bill.status.min(Status::Paid));
    let (claimed, own): (Vec<_>, Vec<_>) = bills.into_iter().partition(Bill::is_only_claimed);

    let render_first = |bills: &[Bill<'_>]| {
        let shown = &bills[..bills.len().min(OF_COMPANY_SHOWN)];
        render_table(context, shown, Layout::OfCompany, &Totals::of(bills))
    };
    let mut card = Card::new("documents-place")
        .id("documents")
        .part(render_first(&own));
    if !claimed.is_empty() {
        card = card.part(fold(
            msg!("documents-only-claimed", count = claimed.len()),
            render_first(&claimed),
        ));
    }
    if own.len().max(claimed.len()) > OF_COMPANY_SHOWN {
        card = card.link(
            Url::new(LIST_PATH).with_param("company", id),
            "page-see-all",
        );
    }
    Ok(card.render())
}
