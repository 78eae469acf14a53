//! The tab "Quotes": the list of quote requests, and the way from one of them to a chosen offer.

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

use allod_api::{CancelChoice, CloseWish, ListWishes, ShowWish, WishJson};
use allod_messages::buying;
use maud::{Markup, Render, html};

use self::parts::{render_recipients, state_tag, still_listed_message, wish_path};
use crate::{
    computer::tabs::contracts_tabs,
    framework::{PageContext, PageResult, Routes, Tab, bdi, parts::*},
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/buy", show_list)
        .get_post("/buy/new", new_wish::show_form, new_wish::save)
        .get("/buy/sources", sources::show)
        .get_post("/buy/sources/block", sources::ask_to_block, sources::block)
        .post("/buy/sources/follow", sources::follow)
        .get("/buy/{id}", comparison::show)
        .post("/buy/{id}/hours", usage::save_off_peak_hours)
        .post("/buy/{id}/usage", comparison::save_yearly_kwh)
        .post("/buy/{id}/switch", switching::save)
        .get_post("/buy/{id}/tariff", tariff::show_form, tariff::save)
        .post("/buy/{id}/remove", tariff::remove)
        .get_post(
            "/buy/{id}/tell",
            publishing::show_form,
            publishing::submit_step,
        )
        .get_post(
            "/buy/{id}/choose",
            choice_confirmation::ask,
            choice_confirmation::choose,
        )
        .post("/buy/{id}/cancel", cancel_choice)
        .get_post("/buy/{id}/close", ask_to_close, close)
}

async fn show_list(context: PageContext) -> PageResult {
    let mut wishes = context.list_first_page(ListWishes::new()).await?;
    wishes.sort_by_key(|wish| !wish.is_open());

    let header = PageHeader::new("page-place-buy")
        .action(button_to("/buy/new", "wishes-page-new"))
        .menu(Menu::new("page-place-buy").link("/buy/sources", "wishes-page-sources"));
    let content = if wishes.is_empty() {
        empty_state(Icon::Offer, "wishes-page-none", Markup::default())
    } else {
        Table::new("page-place-buy", "wishes-column-wish")
            .column("wishes-column-sent")
            .column("wishes-last-day")
            .state_column("page-status")
            .lines(context.current_page(&wishes).iter().map(wish_line))
            .render()
    };

    context
        .screen(Tab::Contracts, "page-place-buy")
        .show(html! {
            (header)
            (contracts_tabs("/buy"))
            (card(content))
            (context.pager(wishes.len()))
        })
}

fn wish_line(wish: &WishJson) -> TableLine {
    TableLine::new(name_link(wish_path(&wish.intent), &wish.text))
        .badge(icon_badge(Tone::Plain, Icon::Offer))
        .line(buying::category(lang(), wish.category.as_str()).render())
        .line(still_listed_message(wish).map(say).unwrap_or_default())
        .cell(render_recipients(wish))
        .cell(html! { @if wish.is_open() { (locale().day(&wish.until)) } })
        .cell(state_tag(wish))
}

async fn cancel_choice(context: PageContext, id: String) -> PageResult {
    context.call(CancelChoice::new(&id)).await?;
    Ok(context.redirect_with_success(wish_path(&id), "wishes-cancelled"))
}

async fn ask_to_close(context: PageContext, id: String) -> PageResult {
    let wish = context.call(ShowWish::new(&id)).await?;
    let is_shared = !wish.sent_to.is_empty() || !wish.relays.is_empty();
    let consequences = html! {
        (say("wishes-page-close-what"))
        @if is_shared { " " (say("wishes-page-close-told")) }
        @if wish.is_waiting() { " " (bold("wishes-page-close-choice")) }
    };
    let no = secondary_button_to(wish_path(&id), "page-not-now");
    let buttons = decision(consequences, no, main_button("wishes-page-close"));

    context.sheet("wishes-page-close-title").show(html! {
        (heading("wishes-page-close-title", bdi(&wish.text)))
        (context.form(wish_path(&id).literal_segment("close"), buttons))
    })
}

async fn close(context: PageContext, id: String) -> PageResult {
    context.call(CloseWish { id }).await?;
    Ok(context.redirect_with_success("/buy", "wishes-closed"))
}
