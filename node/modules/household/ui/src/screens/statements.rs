//! What the page says about the person's bank statements: when they end, that a newer one is
//! needed, and that some payments may count twice.

use allod_api::{ShowStatements, StatementsJson};
use allod_client::ClientError;
use allod_household_wording::statements::describe_end;
use maud::{Html, html};

use allod_page::framework::{NewsContext, NewsItem, PageContext, PageError, Rank, parts::*};

/// The matter of the request for a statement.
pub const MATTER: &str = "statements";
pub const DUPLICATES_PATH: &str = "/duplicates";

/// Renders the line below a screen's title that says when the statements end. It is empty if there
/// are none.
pub async fn load_line(context: &PageContext) -> Result<Html, PageError> {
    let statements = context.call(ShowStatements::new()).await?;
    if statements.accounts.is_empty() {
        return Ok(Html::default());
    }
    Ok(html! {
        (say(describe_end(&locale(), &statements)))
        @if statements.duplicates.is_some() { ". " (link_to(DUPLICATES_PATH, "duplicates-title")) }
    })
}

/// Asks for a statement if one is needed, and about payments that may count twice.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let statements = reader.call(ShowStatements::new()).await?;
    let mut news = Vec::new();
    if statements.needed {
        news.push(build_request(&statements));
    }

    if let Some(count) = statements.duplicates {
        let item = NewsItem::new(
            Rank::Outdated,
            "duplicates-title",
            DUPLICATES_PATH,
            "duplicates-lead",
        );
        news.push(
            item.action(DUPLICATES_PATH, "duplicates-check")
                .cause(count.to_string()),
        );
    }
    Ok(news)
}

fn build_request(statements: &StatementsJson) -> NewsItem {
    let name = match statements.end() {
        Some(_) => "statements-ask-newer",
        None => "statements-ask-first",
    };
    let line = describe_end(&locale(), statements);
    let end = statements.end().unwrap_or_default();

    NewsItem::new(Rank::Outdated, name, "/import", line)
        .action("/import", "label-import")
        .matter(MATTER)
        .cause(format!("{end} {}", statements.bills_waiting))
}
