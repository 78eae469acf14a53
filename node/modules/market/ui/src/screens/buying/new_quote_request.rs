//! The form for a new quote request. A contract whose price went up fills it in, with `from`,
//! `contract`, `category` and `currency`. If the user is already looking in that category, it leads
//! to the existing request instead.

use allod_api::{
    AddQuoteRequest, ContractJson, ListContracts, ListQuoteRequests, ListTerms, QuoteRequestJson,
    Text, TypeOffer, Url, Word,
};
use allod_messages::terms::title;
use allod_page::{
    computer::filled_form::{FilledForm, Input, Mistake, typed_price},
    framework::{
        FormData, PageContext, PageError, PageResult, load_own_details, own_detail, parts::*,
        redirect,
    },
};
use allod_protocol::model::relay::{Area, Category};
use allod_runtime::country;
use axum::response::Response;
use itertools::chain;
use maud::html;
use strum::IntoEnumIterator;

use super::parts::{pass_on, quote_request_path, typed_currency};
use crate::screens::{
    category_name,
    offer_file::{OfferFile, Price},
};

pub async fn show_form(context: PageContext, wanted: FormData) -> PageResult {
    let quote_requests = context.list_first_page(ListQuoteRequests::new()).await?;
    // Quote requests that have ended are ignored, so that another price rise gets a new one.
    let lasts =
        |quote_request: &QuoteRequestJson| quote_request.is_open() || quote_request.is_waiting();
    if let Some(quote_request) = quote_requests.iter().find(|quote_request| {
        lasts(quote_request) && quote_request.category.as_str() == wanted.value("category")
    }) {
        return Ok(context.redirect_with_message(
            quote_request_path(&quote_request.quote_request),
            "quote-requests-page-exists",
        ));
    }

    let own_details = load_own_details(&context).await?;
    let area = typed_area(own_detail(&own_details, "country"))
        .map(|area| area.to_string())
        .unwrap_or_default();
    let from = wanted.value("from");
    let text = wanted
        .non_empty("from")
        .map(|from| say_text(msg!("quote-requests-page-less-than", from)));
    let typed = FormData::from_pairs(&[
        ("text", text.as_text()),
        ("category", wanted.value("category")),
        ("from", from),
        ("guessed", from),
        ("contract", wanted.value("contract")),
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
        [("", say_text("quote-requests-page-category-none"))],
        Category::iter().map(|category| (category.as_str(), category_name(category.as_str()))),
    );
    let terms = chain(
        [("", say_text("quote-requests-page-terms-usual"))],
        sets.iter()
            .map(|set| (set.terms.as_str(), title(&set.terms, lang()))),
    );
    let no = secondary_button_to("/buy", "page-not-now");

    context.sheet("quote-requests-page-new").show(html! {
        (heading("quote-requests-page-new", "quote-requests-page-new-lead"))
        (context.form("/buy/new", html! {
            (pass_on(typed, &["guessed", "contract"]))
            div.fields {
                (form.text("text", "quote-requests-page-text"))
                (form.select("category", "quote-requests-column-category", categories))
                (form.text("area", with_hint("quote-requests-letter-area", "quote-requests-page-area-hint")))
                (form.text("from", "quote-requests-page-paid-now"))
            }
            (fold_open_if("quote-requests-page-more", has_more, html! {
                div.fields {
                    div.pair {
                        (form.text("currency", "label-currency")) (form.number("max", "quote-requests-page-max"))
                    }
                    (form.field(
                        Input::Date,
                        "until",
                        with_hint("quote-requests-last-day", "quote-requests-page-until-hint"),
                    ))
                    (form.select("terms", "terms-page", terms))
                }
            }))
            (decision("quote-requests-page-new-relays", no, main_button("page-save")))
        }))
    })
}

/// Reads an area's code, or a country's name.
fn typed_area(text: &str) -> Option<Area> {
    Area::parse(country::find_code(text).unwrap_or(text))
}

fn read_request(sent: &FormData) -> Result<AddQuoteRequest, Mistake> {
    let text = sent
        .non_empty("text")
        .ok_or_else(|| Mistake::at("text", "quote-requests-page-text-wrong"))?;
    let category = sent
        .non_empty("category")
        .ok_or_else(|| Mistake::at("category", "quote-requests-page-category-wrong"))?;
    let area = typed_area(sent.value("area"))
        .ok_or_else(|| Mistake::at("area", "quote-requests-page-area-wrong"))?;
    let most = |typed| {
        let number = typed_price(typed, 2)
            .ok_or_else(|| Mistake::at("max", "quote-requests-page-amount-wrong"))?;
        Ok(format!("{number} {}", typed_currency(sent)?))
    };
    let until = |day| {
        locale()
            .end_of_day(day)
            .ok_or_else(|| Mistake::at("until", "quote-requests-page-until-wrong"))
    };
    let max = sent.non_empty("max").map(most).transpose()?;
    let until = sent.non_empty("until").map(until).transpose()?;

    Ok(AddQuoteRequest {
        max,
        ..AddQuoteRequest::new(text, Word::parse(category))
            .until(until)
            .area(area.as_str())
            .terms(sent.non_empty("terms"))
    })
}

pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let mistake = match read_request(&sent) {
        Ok(request) => match context.try_call(request).await {
            Ok(quote_request) => {
                let path = quote_request_path(&quote_request.quote_request);
                if add_current_price(&context, &quote_request, &sent).await? {
                    return Ok(context.redirect_with_success(path, "page-saved"));
                }
                return Ok(redirect_to_new_quote_request(&context, path, &sent));
            }
            Err(error) => Mistake::refused(&context, &error)?,
        },
        Err(mistake) => mistake,
    };
    render_form(context, &sent, Some(mistake)).await
}

/// Adds the price of the contract that the form came from as what the user pays now. Returns whether
/// it did. Energy is compared by its price per kWh, which no payment shows.
async fn add_current_price(
    context: &PageContext,
    quote_request: &QuoteRequestJson,
    sent: &FormData,
) -> Result<bool, PageError> {
    if !sent.has("contract") || quote_request.category == Category::Energy {
        return Ok(false);
    }

    let contracts = context.list_first_page(ListContracts::new()).await?;
    let is_named = |contract: &&ContractJson| {
        contract.record == sent.value("contract") && contract.group == sent.value("from")
    };
    let Some(contract) = contracts.iter().find(is_named) else {
        return Ok(false);
    };

    let mut price = Price {
        currency: match contract.unit.as_str() {
            "" => sent.value("currency").to_owned(),
            unit => unit.to_owned(),
        },
        ..Price::default()
    };
    if contract.per_year == 12 {
        price.monthly = Some(contract.value.clone());
    } else {
        price.once = Some(contract.yearly(&contract.value).to_string());
    }
    let file = OfferFile {
        name: Some(contract.group.clone()),
        price,
        ..OfferFile::default()
    };

    // If it is refused, as without a currency, the user is asked for the price.
    let request = TypeOffer::new(&quote_request.quote_request, &contract.group)
        .file(file.to_json().to_string())
        .current(true);
    Ok(context.try_call(request).await.is_ok())
}

/// Leads to the new quote request, or to the form for the price that the user pays now.
fn redirect_to_new_quote_request(
    context: &PageContext,
    quote_request: Url,
    sent: &FormData,
) -> Response {
    let Some(from) = sent.non_empty("from") else {
        return redirect(quote_request);
    };

    let currency = if sent.has("guessed") {
        sent.non_empty("currency")
    } else {
        None
    };
    let next = quote_request
        .literal_segment("tariff")
        .with_param("current", "yes")
        .with_param("from", from);
    context.redirect_with_success(next.with_optional_param("currency", currency), "page-saved")
}
