//! Offers a restart when a new version is installed, and the node can't unlock itself after one.

use allod_api::{Restart, ShowStatus};
use allod_client::ClientError;
use axum::http::StatusCode;
use maud::html;

use crate::framework::{
    NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, document::bare_screen, parts::*,
    redirect,
};

const PATH: &str = "/upgrade";

pub fn routes() -> Routes {
    Routes::new().get(PATH, ask).post(PATH, restart)
}

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let status = reader.call(ShowStatus::new().brief(true)).await?;
    Ok(Vec::from_iter(status.replaced.then(item)))
}

/// The row on Today.
pub fn item() -> NewsItem {
    NewsItem::new(Rank::Waits, "upgrade-title", PATH, "upgrade-line")
        .icon(Icon::Settings)
        .action(PATH, "upgrade-restart")
        .notification("upgrade-title", "upgrade-line")
        .without_done_button()
}

async fn ask(context: PageContext) -> PageResult {
    if !context.load_brief_status().await?.replaced {
        return Ok(redirect("/"));
    }
    context.sheet("upgrade-title").show(html! {
        (heading("upgrade-question", "upgrade-means"))
        (context.form(PATH, submit_or("upgrade-restart", "/", "page-not-now")))
    })
}

/// Restarts the node. No session outlives that, so the answer says how to come back.
async fn restart(context: PageContext) -> PageResult {
    context.call(Restart::new()).await?;
    let content = html! {
        (heading("upgrade-restarting", "upgrade-come-back"))
        pre.code { "allod open" }
    };
    Ok(bare_screen(StatusCode::OK, "upgrade-restarting", &content))
}
