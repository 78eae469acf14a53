//! The tab "To buy": the list of wishes, and the way from a wish to a chosen offer.

mod choice_confirmation;
mod comparison;
mod monthly_chart;
mod new_wish;
pub(crate) mod news;
mod offer_card;
mod parts;
mod publishing;
pub(crate) mod sources;
mod switching;
mod tariff;
mod usage;
mod visits;

use allod_api::{
    CancelChoice, CloseWish, ListWishes, SetFields, SetItemJson, ShowWish, YEARLY_KWH,
};
use maud::html;

use self::parts::{category_and_end, path, standing};
use crate::framework::{FormData, PageContext, PageResult, Routes, Tab, bdi, parts::*};

pub fn routes() -> Routes {
    Routes::new()
        .get("/buy", all)
        .get_post("/buy/new", new_wish::form, new_wish::keep)
        .get("/buy/sources", sources::all)
        .get_post("/buy/sources/block", sources::block_first, sources::block)
        .post("/buy/sources/follow", sources::follow)
        .get("/buy/{id}", comparison::screen)
        .post("/buy/{id}/hours", tariff::keep_hours)
        .post("/buy/{id}/usage", keep_usage)
        .post("/buy/{id}/switch", switching::note)
        .get_post("/buy/{id}/tariff", tariff::form, tariff::keep)
        .post("/buy/{id}/remove", tariff::remove)
        .get_post("/buy/{id}/tell", publishing::form, publishing::step)
        .get_post(
            "/buy/{id}/choose",
            choice_confirmation::question,
            choice_confirmation::choose,
        )
        .post("/buy/{id}/cancel", cancel)
        .get_post("/buy/{id}/close", close_first, close)
}

async fn all(context: PageContext) -> PageResult {
    let mut wishes = context.list_first_page(ListWishes::new()).await?;
    wishes.sort_by_key(|wish| !wish.is_open());
    let open = wishes.iter().filter(|wish| wish.is_open()).count();
    context.screen(Tab::Buy, "page-place-buy").show(html! {
        (heading(msg!("wishes-page-title", count = open), "wishes-page-lead"))
        @if !wishes.is_empty() {
            (ledger(context.current_page(&wishes), |wish| html! {
                (titled_row(name_link(path(&wish.intent), &wish.text), category_and_end(wish)))
                p { (standing(wish)) }
            }))
        }
        (context.pager(wishes.len()))
        div.actions {
            (button_to("/buy/new", "wishes-page-new"))
            (link_to("/buy/sources", "wishes-page-sources"))
        }
    })
}

/// Saves the yearly kWh, or shows the offers again with what was typed.
async fn keep_usage(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let Some(kwh) = usage::read(sent.value("kwh")) else {
        context.flash = Some(failure_text("wishes-page-yearly-wrong"));
        return comparison::show(context, id, Some(sent.value("kwh"))).await;
    };

    context
        .call(SetFields::new(vec![SetItemJson::new(
            YEARLY_KWH,
            kwh.to_string(),
        )]))
        .await?;
    Ok(context.redirect_with_success(path(&id), "page-saved"))
}

async fn cancel(context: PageContext, id: String) -> PageResult {
    context.call(CancelChoice::new(&id)).await?;
    Ok(context.redirect_with_success(path(&id), "wishes-cancelled"))
}

async fn close_first(context: PageContext, id: String) -> PageResult {
    let wish = context.call(ShowWish::new(&id)).await?;
    let home = path(&id);
    context.question_screen(Tab::Buy, "wishes-page-close-title").show(html! {
        (back_link(&home, bdi(&wish.text)))
        div.top {
            h1 { (say("wishes-page-close-title")) }
            (lead_line("wishes-page-close-what"))
            @if !wish.sent_to.is_empty() || !wish.markets.is_empty() { (paragraph("wishes-page-close-told")) }
            @if wish.is_waiting() { (bold_line("wishes-page-close-choice")) }
        }
        (context.confirmation_form(path(&id).literal_segment("close"), &[], "wishes-page-close", home, "page-not-now"))
    })
}

async fn close(context: PageContext, id: String) -> PageResult {
    context.call(CloseWish { id }).await?;
    Ok(context.redirect_with_success("/buy", "wishes-closed"))
}
