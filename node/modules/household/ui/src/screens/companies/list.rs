//! The lists of companies without Allod: their part of Companies, and who has a given detail.

use std::collections::HashSet;

use allod_api::{
    CompanyJson, HoldJson, ListCompanies, ListRights, RequestDirection, RequestJson, RequestState,
    Url,
    data_categories::{category_of, is_path, matches_query},
};
use allod_messages::HtmlExt;
use allod_page::{
    computer::tabs::back_to_companies,
    framework::{
        LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, Tab, Topic, bdi,
        company_page_link, module::OtherCompanies, parts::*,
    },
};
use allod_text::sender_names::name_key;
use maud::{Html, ToHtml, html};

use super::{
    awaits_answer, company_link, describe_sources,
    details::{detail_label, detail_mention},
    suggestions::suggestions_card,
    sure_count, went_to, without_allod,
};
use crate::screens::bills;

/// How many details a line of a table names, for certain and possibly.
const DETAILS_SHOWN: usize = 6;

/// Loads the part of Companies with those that are not connected and whose name contains `search`.
pub async fn load_unconnected(
    context: &PageContext,
    search: &str,
) -> Result<OtherCompanies, PageError> {
    let mut companies = without_allod(context).await?;
    let search_key = name_key(&search.to_lowercase());
    companies.retain(|company| name_key(&company.who.company).contains(&search_key));

    // The register calls a payee a shop only if nothing shows that it has any of her details.
    let (shops, companies): (Vec<_>, Vec<_>) =
        companies.into_iter().partition(|company| company.shop);
    let requests = if companies.is_empty() {
        Vec::new()
    } else {
        load_open_requests(context).await?
    };

    let list = Card::with_count("page-register-title", companies.len())
        .link(Topic::Companies.path(), Topic::Companies.title_id())
        .part(company_table(context.current_page(&companies), &requests));
    let cards = html! {
        (list)
        @if search.is_empty() { (suggestions_card(&companies)) }
        @if !shops.is_empty() { (card(shops_fold(&shops, search))) }
    };

    let empty_action = if search.is_empty() {
        secondary_button_to("/companies/find", "page-find-do")
    } else {
        secondary_button_to(
            Url::new("/companies/search").with_param("q", search),
            "page-directory-search",
        )
    };
    Ok(OtherCompanies {
        peers: Vec::new(),
        reported_peers: bills::load_reported_peers(context).await?,
        line_count: companies.len(),
        cards,
        menu_items: html! {
            (menu_link("/companies/find", "page-find-do"))
            (menu_link("/companies/add", "page-register-add-do"))
            (menu_link("/companies?has=address", "page-who-has-what"))
            @if context.has_connected_company().await? { (menu_link("/answers", "answers-place")) }
            (menu_link("/corrections", "corrections-title"))
        },
        empty_action,
    })
}

/// Loads the user's requests that no company has answered yet.
async fn load_open_requests(context: &PageContext) -> Result<Vec<RequestJson>, PageError> {
    let mut requests = context
        .list_all(ListRights::new().direction(RequestDirection::Out))
        .await?;
    requests.retain(awaits_answer);
    Ok(requests)
}

/// Renders a line for each company, with the deadline of the first of `requests` that went to it.
pub fn company_table(companies: &[CompanyJson], requests: &[RequestJson]) -> Table {
    let mut table = Table::new("page-place-companies", "companies-company")
        .column("companies-has")
        .column("companies-may-have");
    if !requests.is_empty() {
        table = table.state_column("page-status");
    }

    table.lines(companies.iter().map(|company| {
        let request = requests.iter().find(|request| went_to(request, company));
        let certain = detail_labels(company.holds.iter().filter(|hold| hold.sure));
        let possible = detail_labels(company.holds.iter().filter(|hold| !hold.sure));
        TableLine::new(company_link(company))
            .badge(letter_badge(&company.who.company))
            .line(describe_sources(company))
            .cell(html! { @if !certain.is_empty() { (marks(certain)) } })
            .cell(html! { @for (index, label) in possible.iter().enumerate() { @if index > 0 { ", " } (label) } })
            .cell(request.map(deadline_tag).unwrap_or_default())
    }))
}

/// Renders the labels of the first few details, and counts the rest.
/// Renders a row for each company, with what it has for certain, or else with how Allod knows it.
pub fn render_holder_rows(companies: &[CompanyJson]) -> Html {
    let row = |company: &CompanyJson| {
        let certain = detail_labels(company.holds.iter().filter(|hold| hold.sure));
        let row = Row::new(company_link(company));
        if certain.is_empty() {
            row.line(describe_sources(company))
        } else {
            row.below(marks(certain))
        }
    };
    html! { @for company in companies { (row(company)) } }
}

fn detail_labels<'h>(mut holds: impl Iterator<Item = &'h HoldJson>) -> Vec<Html> {
    let shown = holds.by_ref().take(DETAILS_SHOWN);
    let mut labels: Vec<Html> = shown.map(|hold| bdi(&detail_label(&hold.what))).collect();

    let hidden_count = holds.count();
    if hidden_count > 0 {
        labels.push(html! { "+" (hidden_count) });
    }
    labels
}

/// Renders a row for each company, with how Allod knows it.
fn company_rows(companies: &[CompanyJson]) -> Html {
    rows(companies.iter().map(|company| {
        Row::new(company_link(company))
            .badge(letter_badge(&company.who.company))
            .line(describe_sources(company))
    }))
}

fn deadline_tag(request: &RequestJson) -> Html {
    if request.state == RequestState::Overdue {
        return tag(Tone::Bad, "page-register-late");
    }

    // The deadline is a date. Using noon keeps it the same date in the reader's time zone.
    let noon = format!("{:.10}T12:00:00Z", request.due.to_string());
    tag(
        Tone::Plain,
        msg!("page-register-due", day = locale().day(&noon)),
    )
}

/// Renders the shops that were only paid by card at a till. A search shows them.
fn shops_fold(shops: &[CompanyJson], search: &str) -> Html {
    let links = shops.iter().take(LINES_PER_PAGE).map(company_link);
    let content = html! {
        p { (join_full_list(links)) }
        @if shops.len() > LINES_PER_PAGE { (link_line("/payments", "page-see-all")) }
    };
    fold_open_if(
        msg!("page-register-shops", count = shops.len()),
        !search.is_empty(),
        content,
    )
}

/// Shows who has a detail, such as the address, from loans, notes and evidence together.
pub async fn holders_screen(context: &PageContext, what: &str) -> PageResult {
    let mut companies = context
        .list_first_page(ListCompanies::new().has(what))
        .await?;
    companies.sort_by_cached_key(|company| sure_count(company) == 0);
    let is_sure = |company: &CompanyJson| sure_count(company) > 0;
    let certain_count = companies.partition_point(is_sure);
    let shown = context.current_page(&companies);
    let (certain, possible) = shown.split_at(shown.partition_point(is_sure));

    // People and assistants borrow too, and are not in the register.
    let lent = OpenGrants::load_all(context).await?;
    let listed: HashSet<_> = companies
        .iter()
        .flat_map(|company| &company.peers)
        .collect();
    let mut borrowers = lent.holdings_matching(|selector| matches_query(selector, what));
    borrowers.retain(|borrower| !listed.contains(&borrower.peer));
    let recipients = lent.recipients(|selector| matches_query(selector, what));

    let certain_card = Card::with_count("page-having-sure", certain_count + borrowers.len())
        .part(company_rows(certain))
        .part(rows(borrowers.iter().map(|borrower| {
            Row::new(company_page_link(&borrower.peer)).badge(letter_badge(&borrower.peer))
        })));
    let possible_count = companies.len() - certain_count + recipients.len();
    let mut possible_card =
        Card::with_count("page-having-maybe", possible_count).part(company_rows(possible));
    if !recipients.is_empty() {
        possible_card = possible_card.footer(footnote(msg!(
            "recipients-may-have",
            names = join_all_names(recipients)
        )));
    }

    let detail = if is_path(what) {
        what
    } else {
        category_of(what)
    };
    let title = msg!("page-having-title", thing = detail_mention(detail));
    let mut header = PageHeader::new(title.clone());
    if what == "address" {
        header = header.action(secondary_button_to("/move", "page-move-link"));
    }

    let cards = html! { (certain_card) (possible_card) };
    context.screen(Tab::Companies, title).show(html! {
        (back_to_companies())
        (header)
        (detail_tabs(what))
        @if cards.is_empty() { (nobody_found_card()) } @else { (cards) }
        (context.pager(companies.len()))
    })
}

fn detail_tabs(current: &str) -> Html {
    let path = |what: &str| format!("/companies?has={what}");
    let links = ["address", "email", "phone", "bank_account"]
        .map(|what| (path(what), detail_label(what).to_html()));
    tabs("page-who-has-what", &path(current), links)
}

/// Renders the card that stands in for an empty list of companies.
pub fn nobody_found_card() -> Html {
    let find = secondary_button_to("/companies/find", "page-find-do");
    card(empty_state(Icon::Shop, "page-companies-no-match", find))
}
