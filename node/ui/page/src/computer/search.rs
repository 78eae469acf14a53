//! The one search of a person's page, and the search in a company's records.

use std::collections::BTreeMap;

use allod_api::{CompanyJson, FoundJson, ListDocuments, Search, Url};
use allod_messages::{
    HtmlExt,
    fields::{self, field_label, kind_label, split_path},
};
use allod_text::sender_names::name_key;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::{
    computer::{bills, companies, payments},
    domain::load_unverified,
    framework::{
        Field, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, Routes, Tab, bdi,
        call_with_index, company_path, load_own_details, marked, parts::*, record_path,
        record_summary, redirect,
    },
    screens::{data::own_screen, holders::holders_among},
};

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

/// Renders the filter above a company's records.
pub fn render_records_filter(words: &str) -> Html {
    let field = Field {
        input_type: "search",
        ..Field::text("q", "page-data-search", words)
    };
    html! { form.inline action="/data" { (field) (secondary_button("page-search")) } }
}

/// Shows the values in a company's own records that contain these words.
pub async fn show_company_records(context: &PageContext, words: &str) -> PageResult {
    let found = find_values(context, words).await?;
    let values = ValueRows::load(context, words, &[]).await?;
    let own_values = found
        .iter()
        .filter(|field| own_screen(&field.path).is_none());
    let list = rows(own_values.map(|field| values.render(field)));

    context.screen(Tab::Data, "page-search").show(html! {
        (back_link("/data", "page-place-data"))
        (headline("page-search"))
        (render_records_filter(words))
        @if list.is_empty() { (render_nothing_found()) } @else { (card(list)) }
        (render_limit(&found))
    })
}

async fn find_values(context: &PageContext, words: &str) -> Result<Vec<FoundJson>, PageError> {
    let request = Search::new(words).limit(LINES_PER_PAGE);
    Ok(call_with_index(context, request).await?.items)
}

fn render_nothing_found() -> Html {
    card(empty_state(Icon::Search, "page-found-not", Html::default()))
}

/// Says that there may be more results, if the search returned as many as it may.
fn render_limit(found: &[FoundJson]) -> Html {
    html! { @if found.len() >= LINES_PER_PAGE { (footnote("page-found-many")) } }
}

/// What the row of a found value needs to know.
struct ValueRows<'w> {
    words: &'w str,
    grants: OpenGrants,
    /// For each of the person's own details, how many companies have it without a grant.
    other_holders: BTreeMap<String, usize>,
}

impl<'w> ValueRows<'w> {
    async fn load(
        context: &PageContext,
        words: &'w str,
        register: &[CompanyJson],
    ) -> Result<Self, PageError> {
        let details = load_own_details(context).await?;
        let other_holders = details
            .iter()
            .map(|detail| (detail.path.clone(), holders_among(register, detail).sure))
            .collect();

        Ok(Self {
            words,
            grants: OpenGrants::load_all(context).await?,
            other_holders,
        })
    }

    fn render(&self, field: &FoundJson) -> Row {
        let locale = locale();
        let path = &field.path;
        let (kind, _, name) = split_path(path);
        let count = self.grants.holders(path).len() + self.other_holders.get(path).unwrap_or(&0);

        let value = fields::format_value(&locale, path, field.r#type.as_str(), &field.value);
        let value = hits(&value, self.words);
        let value = if count > 0 { marked(value) } else { value };
        let place = html! {
            @if fields::is_own_detail(path) { (say("page-about-me")) } @else { (kind_label(&locale, kind)) }
            " · " (field_label(&locale, kind, name))
            @if let Some(record) = &field.record { " · " (bdi(record)) }
        };

        let value = html! { bdi { (value) } };
        let link = record_path(path);
        let mut row = match &field.record {
            _ if kind != "transaction" => Row::new(link_to(link, value)).line(place),
            // The row's end has the amount and the day.
            Some(payee) if count == 0 && field.beside.get(name).is_some() => {
                Row::new(name_link(link, payee))
            }
            Some(payee) => Row::new(name_link(link, payee)).line(value),
            None => Row::new(link_to(link, value)),
        };
        if count > 0 && !locale.for_company {
            row = row.line(msg!("page-have", count));
        }
        row.end(muted_text(record_summary(&locale, &field.beside).to_html()))
    }
}

/// The text with what was searched for in bold.
pub fn hits(value: &str, words: &str) -> Html {
    let shown = fields::shortened(value);
    let lower = shown.to_lowercase();
    let first = words
        .split_whitespace()
        .next()
        .unwrap_or_default()
        .to_lowercase();

    // The offsets only fit the original if lowercasing kept its length.
    if lower.len() != shown.len() || first.is_empty() {
        return html! { (shown) };
    }

    match lower.find(&first) {
        Some(start)
            if shown.is_char_boundary(start) && shown.is_char_boundary(start + first.len()) =>
        {
            let end = start + first.len();
            html! { (&shown[..start]) b { (&shown[start..end]) } (&shown[end..]) }
        }
        _ => html! { (shown) },
    }
}
