//! The one search of a person's page.

use allod_api::{CompanyJson, ListDocuments, Url};
use allod_messages::{HtmlExt, fields::split_path};
use allod_page::{
    computer::search::{ValueRows, find_values, render_limit, render_nothing_found},
    domain::load_unverified,
    framework::{
        LINES_PER_PAGE, PageContext, PageError, PageResult, Routes, Tab, call_with_index,
        company_path, parts::*, record_path, redirect,
    },
    screens::data::own_screen,
};
use allod_text::sender_names::name_key;
use itertools::Itertools;
use maud::{Html, html};

use crate::screens::{bills, companies, payments};

/// How many results of one group are in sight.
const RESULTS_SHOWN: usize = 5;

pub fn routes() -> Routes {
    Routes::new().get("/search", show_results)
}

/// The address of a person's results for these words.
pub fn results_path(words: &str) -> Url {
    Url::new("/search").with_param("q", words)
}

async fn show_results(context: PageContext) -> PageResult {
    let words = context.query.value("q");
    if context.is_company() {
        return Ok(redirect(Url::new("/customers").with_param("q", words)));
    }
    if words.is_empty() {
        return context
            .screen(Tab::Search, "page-search")
            .show(headline("page-search"));
    }

    let cards = render_groups(&context, words).await?;
    context.screen(Tab::Search, "page-search").show(html! {
        (heading("page-search", quoted(words)))
        @if cards.is_empty() { (render_nothing_found()) } @else { (cards) }
    })
}

/// Renders a card for each group that has results.
async fn render_groups(context: &PageContext, words: &str) -> Result<Html, PageError> {
    let found = find_values(context, words).await?;
    let register = companies::without_allod(context).await?;
    let values = ValueRows::load(context, words, &register).await?;
    let (paid, others): (Vec<_>, Vec<_>) = found
        .iter()
        .partition(|field| split_path(&field.path).0 == "transaction");

    let mut payments = Card::new("label-payments").id("payments");
    if !paid.is_empty() {
        let paid = paid.into_iter().unique_by(|field| record_path(&field.path));
        payments = with_rows(
            payments,
            &paid.map(|field| values.render(field)).collect_vec(),
        )
        .footer(payments::of_search(context, words).await);
    }

    // Only Bills can tell whether a document is from the company that it names.
    let others = others
        .into_iter()
        .filter(|field| !bills::is_listed(&field.path));
    let screens = found
        .iter()
        .filter_map(|field| own_screen(&field.path))
        .filter(|(path, _)| *path != "/companies")
        .unique()
        .map(|(path, title)| Row::new(link_to(path, title)));
    let data = others
        .filter(|field| own_screen(&field.path).is_none())
        .map(|field| values.render(field))
        .chain(screens)
        .collect_vec();

    Ok(html! {
        (render_companies(context, words, &register).await?)
        (render_bills(context, words).await?)
        (payments)
        (with_rows(Card::new("page-place-data").id("data"), &data))
        (render_limit(&found))
    })
}

/// Adds the first rows to a card, and the others in a disclosure.
fn with_rows(card: Card, all: &[Row]) -> Card {
    let (first, others) = all.split_at(all.len().min(RESULTS_SHOWN));
    let card = card.part(rows(first));
    if others.is_empty() {
        return card;
    }
    card.part(fold("page-see-all", rows(others)))
}

async fn render_companies(
    context: &PageContext,
    words: &str,
    register: &[CompanyJson],
) -> Result<Card, PageError> {
    let overview = context.load_overview().await?;
    let suspects = bills::SuspectCompanies::load(context).await?;
    let reported = bills::load_reported_peers(context).await?;
    let key = name_key(&words.to_lowercase());
    let is_match = |name: &str| !key.is_empty() && name_key(name).contains(&key);

    let connected = overview
        .companies
        .iter()
        .filter(|(name, company)| !company.is_device && is_match(name))
        .map(|(name, _)| name.as_str())
        .take(LINES_PER_PAGE)
        .collect_vec();
    let unverified = load_unverified(context, connected.clone()).await?;

    let row = |name: &str, path| Row::new(name_link(path, name)).badge(letter_badge(name));
    let connected_rows = connected.into_iter().map(|name| {
        let company = overview.companies.get(name);
        let is_reported = company.is_some_and(|company| reported.contains(&company.id));
        let state = html! {
            @if is_reported { (tag(Tone::Danger, "documents-tag-reported")) " " }
            @if unverified.contains(name) { (unverified_tag()) }
        };
        row(name, company_path(name)).end(state)
    });
    let known_rows = register
        .iter()
        .filter(|company| is_match(&company.who.company))
        .sorted_by_key(|company| suspects.contains(company))
        .map(|company| {
            let row = row(&company.who.company, company_path(&company.who.id));
            if suspects.contains(company) {
                row.tag(Tone::Danger, "documents-tag-scam")
            } else {
                row
            }
        });

    let found = connected_rows
        .chain(known_rows)
        .take(LINES_PER_PAGE)
        .collect_vec();
    Ok(with_rows(
        Card::new("page-place-companies").id("companies"),
        &found,
    ))
}

async fn render_bills(context: &PageContext, words: &str) -> Result<Card, PageError> {
    let documents = call_with_index(context, ListDocuments::new().q(words))
        .await?
        .items;

    let table = bills::render_found(context, &documents, RESULTS_SHOWN);
    let card = Card::new("documents-place").id("bills").part(table);
    if documents.len() > RESULTS_SHOWN {
        return Ok(card.link(
            Url::new("/documents").with_param("q", words),
            "page-see-all",
        ));
    }
    Ok(card)
}
