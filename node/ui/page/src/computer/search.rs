//! The search in the values of all records.

use std::collections::BTreeMap;

use allod_api::{CompanyJson, FoundJson, Search};
use allod_messages::{
    HtmlExt,
    fields::{self, field_label, kind_label, split_path},
};
use maud::{Html, ToHtml, html};

use crate::{
    framework::{
        Field, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, Routes, Tab, bdi,
        call_with_index, load_own_details, marked, parts::*, record_path, record_summary,
    },
    screens::{data::own_screen, holders::holders_among},
};

pub fn routes() -> Routes {
    Routes::new().get("/search", show_results)
}

async fn show_results(context: PageContext) -> PageResult {
    show_records(&context, context.query.value("q")).await
}

/// Renders the filter above a company's records.
pub fn render_records_filter(words: &str) -> Html {
    let field = Field {
        input_type: "search",
        ..Field::text("q", "page-data-search", words)
    };
    html! { form.inline action="/data" { (field) (secondary_button("page-search")) } }
}

/// Shows the values in the node's own records that contain these words.
pub async fn show_records(context: &PageContext, words: &str) -> PageResult {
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

pub async fn find_values(context: &PageContext, words: &str) -> Result<Vec<FoundJson>, PageError> {
    let request = Search::new(words).limit(LINES_PER_PAGE);
    Ok(call_with_index(context, request).await?.items)
}

pub fn render_nothing_found() -> Html {
    card(empty_state(Icon::Search, "page-found-not", Html::default()))
}

/// Says that there may be more results, if the search returned as many as it may.
pub fn render_limit(found: &[FoundJson]) -> Html {
    html! { @if found.len() >= LINES_PER_PAGE { (footnote("page-found-many")) } }
}

/// What the row of a found value needs to know.
pub struct ValueRows<'w> {
    words: &'w str,
    grants: OpenGrants,
    /// For each of the person's own details, how many companies have it without a grant.
    other_holders: BTreeMap<String, usize>,
}

impl<'w> ValueRows<'w> {
    pub async fn load(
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

    pub fn render(&self, field: &FoundJson) -> Row {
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
