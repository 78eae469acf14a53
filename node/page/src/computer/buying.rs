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
use allod_messages::buying;
use axum::Router;
use maud::html;

use self::parts::{path, standing};
use crate::framework::{Page, PageContext, PageResult, Tab, back, bdi, get, get_post, post};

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
    let (locale, open) = (&context.locale, wishes.iter().filter(|wish| wish.is_open()).count());
    let content = html! {
        (locale.heading(msg!("wishes-page-title", count = open), "wishes-page-lead"))
        @if !wishes.is_empty() {
            ul.ledger {
                @for wish in context.paged(&wishes) {
                    li {
                        div.row {
                            h2.name { a href=(path(&wish.intent).as_str()) { (bdi(&wish.text)) } }
                            p.end.until {
                                (buying::category(locale.lang(), wish.category.as_str()))
                                @if wish.is_open() { ", " (locale.until(wish.until.known())) }
                            }
                        }
                        p { (standing(locale, wish)) }
                    }
                }
            }
        }
        (context.pager(wishes.len()))
        div.actions {
            a.button href="/buy/new" { (locale.say("wishes-page-new")) }
            (locale.link("/buy/sources", "wishes-page-sources"))
        }
    };
    Ok(context.screen(Tab::Buy, &locale.text("page-place-buy"), &content))
}

async fn cancel(context: PageContext, id: String) -> PageResult {
    context.call(CancelChoice::new(&id)).await?;
    Ok(context.done(path(&id).as_str(), context.locale.say("wishes-cancelled")))
}

async fn close_first(context: PageContext, id: String) -> PageResult {
    let (wish, locale, home) = (context.call(ShowWish::new(&id)).await?, &context.locale, path(&id));
    let content = html! {
        (back(home.as_str(), bdi(&wish.text)))
        div.top {
            h1 { (locale.say("wishes-page-close-title")) }
            p.lead { (locale.say("wishes-page-close-what")) }
            @if !wish.sent_to.is_empty() || !wish.markets.is_empty() { p { (locale.say("wishes-page-close-told")) } }
            @if wish.is_waiting() { p { b { (locale.say("wishes-page-close-choice")) } } }
        }
        @let (action, yes) = (path(&id).word("close"), locale.say("wishes-page-close"));
        (context.confirm(action.as_str(), &[], yes, home.as_str(), "page-not-now"))
    };
    Ok(context.question(Tab::Buy, &locale.text("wishes-page-close-title"), &content))
}

async fn close(context: PageContext, id: String) -> PageResult {
    context.call(CloseWish { id }).await?;
    Ok(context.done("/buy", context.locale.say("wishes-closed")))
}
