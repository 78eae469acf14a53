//! The tab "To buy": the list of wishes, and the way from a wish to a chosen offer.

mod card;
mod choosing;
mod comparison;
mod months;
mod new;
pub(crate) mod news;
mod parts;
mod publishing;
pub(crate) mod sources;
mod tariff;
mod visits;

use allod_api::{CancelChoice, CloseWish, ListWishes, ShowWish};
use axum::Router;
use maud::html;

use self::parts::{category_and_end, path, standing};
use crate::framework::{Page, PageContext, PageResult, Tab, bdi, get, get_post, parts::*, post};

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/buy", get(all))
        .route("/buy/new", get_post(new::form, new::keep))
        .route("/buy/sources", get(sources::all))
        .route("/buy/sources/block", get_post(sources::block_first, sources::block))
        .route("/buy/sources/follow", post(sources::follow))
        .route("/buy/{id}", get(comparison::screen))
        .route("/buy/{id}/hours", post(tariff::keep_hours))
        .route("/buy/{id}/tariff", get_post(tariff::form, tariff::keep))
        .route("/buy/{id}/remove", post(tariff::remove))
        .route("/buy/{id}/tell", get_post(publishing::form, publishing::step))
        .route("/buy/{id}/choose", get_post(choosing::question, choosing::choose))
        .route("/buy/{id}/cancel", post(cancel))
        .route("/buy/{id}/close", get_post(close_first, close))
}

async fn all(context: PageContext) -> PageResult {
    let mut wishes = context.items(ListWishes::new()).await?;
    wishes.sort_by_key(|wish| !wish.is_open());
    let open = wishes.iter().filter(|wish| wish.is_open()).count();
    let content = html! {
        (heading(msg!("wishes-page-title", count = open), "wishes-page-lead"))
        @if !wishes.is_empty() {
            (ledger(context.paged(&wishes), |wish| html! {
                div.row {
                    h2.name { (name_link(path(&wish.intent), &wish.text)) }
                    p.end.until { (category_and_end(wish)) }
                }
                p { (standing(wish)) }
            }))
        }
        (context.pager(wishes.len()))
        div.actions {
            (button_to("/buy/new", "wishes-page-new"))
            (link_to("/buy/sources", "wishes-page-sources"))
        }
    };
    Ok(context.screen(Tab::Buy, "page-place-buy", &content))
}

async fn cancel(context: PageContext, id: String) -> PageResult {
    context.call(CancelChoice::new(&id)).await?;
    Ok(context.done(path(&id), "wishes-cancelled"))
}

async fn close_first(context: PageContext, id: String) -> PageResult {
    let (wish, home) = (context.call(ShowWish::new(&id)).await?, path(&id));
    let content = html! {
        (back(&home, bdi(&wish.text)))
        div.top {
            h1 { (say("wishes-page-close-title")) }
            (lead_line("wishes-page-close-what"))
            @if !wish.sent_to.is_empty() || !wish.markets.is_empty() { (paragraph("wishes-page-close-told")) }
            @if wish.is_waiting() { (bold_line("wishes-page-close-choice")) }
        }
        (context.confirm(path(&id).word("close"), &[], "wishes-page-close", home, "page-not-now"))
    };
    Ok(context.question(Tab::Buy, "wishes-page-close-title", &content))
}

async fn close(context: PageContext, id: String) -> PageResult {
    context.call(CloseWish { id }).await?;
    Ok(context.done("/buy", "wishes-closed"))
}
