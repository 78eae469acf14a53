//! The form for a new wish. A contract whose price went up fills it in, with `from`, `category` and
//! `currency`. If the user is already looking in that category, it leads to that wish instead.

use allod_api::{AddWish, ListTerms, ListWishes, Text, Url, WishJson, Word};
use allod_core::country;
use allod_messages::{buying, terms::title};
use allod_protocol::model::market::{Area, Category};
use axum::response::Response;
use maud::html;
use strum::IntoEnumIterator;

use super::parts::{Form, passed_on, path, typed_currency, usual_currency};
use crate::{
    computer::offer_form::{Mistake, typed_price},
    framework::{
        FormData, PageContext, PageResult, Tab, load_own_details, own_detail, parts::*, redirect,
    },
};

pub async fn form(context: PageContext, wanted: FormData) -> PageResult {
    let wishes = context.list_first_page(ListWishes::new()).await?;
    // Wishes that have ended are ignored, so that another price rise gets a new one.
    let lasts = |wish: &WishJson| wish.is_open() || wish.is_waiting();
    if let Some(wish) = wishes
        .iter()
        .find(|wish| lasts(wish) && wish.category.as_str() == wanted.value("category"))
    {
        return Ok(context.redirect_with_message(path(&wish.intent), "wishes-page-exists"));
    }

    let mine = load_own_details(&context).await?;
    let area = typed_area(own_detail(&mine, "country"))
        .map(|area| area.to_string())
        .unwrap_or_default();
    let from = wanted.value("from");
    let text = wanted
        .non_empty("from")
        .map(|from| say_text(msg!("wishes-page-less-than", from)));
    let typed = FormData::from_pairs(&[
        ("text", text.as_text()),
        ("category", wanted.value("category")),
        ("from", from),
        ("guessed", from),
        ("area", &area),
        (
            "currency",
            wanted.value_or("currency", usual_currency(&area)),
        ),
    ]);
    screen(context, &typed, None).await
}

async fn screen(
    mut context: PageContext,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let has_more =
        mistake.is_some() && ["max", "until", "terms"].iter().any(|name| typed.has(name));
    let form = Form::new(&mut context, typed, mistake);
    let categories =
        Category::iter().map(|one| (one.as_str(), buying::category(lang(), one.as_str())));
    let terms = sets
        .iter()
        .map(|set| (set.terms.as_str(), title(&set.terms, lang())));

    context.question_screen(Tab::Buy, "wishes-page-new-title").show(html! {
        (back_link("/buy", "page-place-buy"))
        div.top {
            h1 { (say("wishes-page-new-title")) }
            (lead_line("wishes-page-new-lead"))
            @if typed.has("guessed") { (paragraph("wishes-page-guessed")) }
        }
        (context.form("/buy/new", html! {
            (passed_on(typed, &["guessed"]))
            div.part {
                (form.text("text", "wishes-page-text"))
                (form.select("category", "wishes-page-category", "wishes-page-category-none", categories))
                (form.text("area", "wishes-page-area"))
                (form.text("from", "wishes-page-paid-now"))
                details open[has_more] {
                    (summary_line("wishes-page-more"))
                    div.opened {
                        (form.text("max", "wishes-page-max"))
                        (form.text("currency", "wishes-page-currency"))
                        (form.input("date", "until", "wishes-page-until"))
                        (form.select("terms", "wishes-page-terms", "wishes-page-terms-usual", terms))
                    }
                }
                (muted_paragraph("wishes-page-new-markets"))
            }
            (submit_or("wishes-page-keep", "/buy", "page-not-now"))
        }))
    })
}

/// Reads an area's code, or a country's name.
fn typed_area(text: &str) -> Option<Area> {
    Area::parse(country::find_code(text).unwrap_or(text))
}

fn request(sent: &FormData) -> Result<AddWish, Mistake> {
    let text = sent
        .non_empty("text")
        .ok_or_else(|| Mistake::at("text", "wishes-page-text-wrong"))?;
    let category = sent
        .non_empty("category")
        .ok_or_else(|| Mistake::at("category", "wishes-page-category-wrong"))?;
    let area = typed_area(sent.value("area"))
        .ok_or_else(|| Mistake::at("area", "wishes-page-area-wrong"))?;
    let most = |typed| {
        let number =
            typed_price(typed, 2).ok_or_else(|| Mistake::at("max", "wishes-page-amount-wrong"))?;
        Ok(format!("{number} {}", typed_currency(sent)?))
    };
    let until = |day| {
        locale()
            .end_of_day(day)
            .ok_or_else(|| Mistake::at("until", "wishes-page-until-wrong"))
    };
    let max = sent.non_empty("max").map(most).transpose()?;
    let until = sent.non_empty("until").map(until).transpose()?;

    Ok(AddWish {
        max,
        ..AddWish::new(text, Word::parse(category))
            .until(until)
            .area(area.as_str())
            .terms(sent.non_empty("terms"))
    })
}

pub async fn keep(context: PageContext, sent: FormData) -> PageResult {
    let mistake = match request(&sent) {
        Ok(request) => match context.try_call(request).await {
            Ok(wish) => return Ok(added(&context, path(&wish.intent), &sent)),
            Err(error) => Mistake::refused(&context, &error)?,
        },
        Err(mistake) => mistake,
    };
    screen(context, &sent, Some(mistake)).await
}

/// Leads to the new wish, or to the form for the price that the user pays now.
fn added(context: &PageContext, wish: Url, sent: &FormData) -> Response {
    let Some(from) = sent.non_empty("from") else {
        return redirect(wish);
    };

    let currency = if sent.has("guessed") {
        sent.non_empty("currency")
    } else {
        None
    };
    let next = wish
        .literal_segment("tariff")
        .with_param("current", "yes")
        .with_param("from", from);
    context.redirect_with_success(
        next.with_optional_param("currency", currency),
        "wishes-page-kept",
    )
}
