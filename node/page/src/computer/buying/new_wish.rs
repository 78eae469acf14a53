//! The form for a new wish. A contract whose price went up fills it in, with `from`, `category` and
//! `currency`. If the user is already looking in that category, it leads to that wish instead.

use allod_api::{AddWish, ListTerms, ListWishes, Text, Url, WishJson, Word};
use allod_core::country;
use allod_messages::{buying, terms::title};
use allod_protocol::model::relay::{Area, Category};
use axum::response::Response;
use itertools::chain;
use maud::html;
use strum::IntoEnumIterator;

use super::parts::{pass_on, typed_currency, wish_path};
use crate::{
    computer::offer_form::{FilledForm, Input, Mistake, typed_price},
    framework::{
        FormData, PageContext, PageResult, load_own_details, own_detail, parts::*, redirect,
    },
};

pub async fn show_form(context: PageContext, wanted: FormData) -> PageResult {
    let wishes = context.list_first_page(ListWishes::new()).await?;
    // Wishes that have ended are ignored, so that another price rise gets a new one.
    let lasts = |wish: &WishJson| wish.is_open() || wish.is_waiting();
    if let Some(wish) = wishes
        .iter()
        .find(|wish| lasts(wish) && wish.category.as_str() == wanted.value("category"))
    {
        return Ok(context.redirect_with_message(wish_path(&wish.intent), "wishes-page-exists"));
    }

    let own_details = load_own_details(&context).await?;
    let area = typed_area(own_detail(&own_details, "country"))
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
            wanted.value_or("currency", country::usual_currency(&area)),
        ),
    ]);
    render_form(context, &typed, None).await
}

async fn render_form(
    mut context: PageContext,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let has_more =
        mistake.is_some() && ["max", "until", "terms"].iter().any(|name| typed.has(name));
    let form = FilledForm::new(&mut context, typed, mistake);
    let categories = chain(
        [("", say_text("wishes-page-category-none"))],
        Category::iter().map(|category| {
            (
                category.as_str(),
                buying::category(lang(), category.as_str()),
            )
        }),
    );
    let terms = chain(
        [("", say_text("wishes-page-terms-usual"))],
        sets.iter()
            .map(|set| (set.terms.as_str(), title(&set.terms, lang()))),
    );
    let no = secondary_button_to("/buy", "page-not-now");

    context.sheet("wishes-page-new").show(html! {
        (heading("wishes-page-new", "wishes-page-new-lead"))
        (context.form("/buy/new", html! {
            (pass_on(typed, &["guessed"]))
            div.fields {
                (form.text("text", "wishes-page-text"))
                (form.select("category", "wishes-column-category", categories))
                (form.text("area", with_hint("wishes-letter-area", "wishes-page-area-hint")))
                (form.text("from", "wishes-page-paid-now"))
            }
            (fold_open_if("wishes-page-more", has_more, html! {
                div.fields {
                    div.pair { (form.text("currency", "label-currency")) (form.number("max", "wishes-page-max")) }
                    (form.field(Input::Date, "until", with_hint("wishes-last-day", "wishes-page-until-hint")))
                    (form.select("terms", "terms-page", terms))
                }
            }))
            (decision("wishes-page-new-relays", no, main_button("page-save")))
        }))
    })
}

/// Reads an area's code, or a country's name.
fn typed_area(text: &str) -> Option<Area> {
    Area::parse(country::find_code(text).unwrap_or(text))
}

fn read_request(sent: &FormData) -> Result<AddWish, Mistake> {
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

pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let mistake = match read_request(&sent) {
        Ok(request) => match context.try_call(request).await {
            Ok(wish) => {
                return Ok(redirect_to_new_wish(
                    &context,
                    wish_path(&wish.intent),
                    &sent,
                ));
            }
            Err(error) => Mistake::refused(&context, &error)?,
        },
        Err(mistake) => mistake,
    };
    render_form(context, &sent, Some(mistake)).await
}

/// Leads to the new wish, or to the form for the price that the user pays now.
fn redirect_to_new_wish(context: &PageContext, wish: Url, sent: &FormData) -> Response {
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
    context.redirect_with_success(next.with_optional_param("currency", currency), "page-saved")
}
