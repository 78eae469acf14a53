//! The form for what the user pays now, or for an offer that they found elsewhere.

use allod_api::{ComparedJson, OfferNumber, RemoveTypedOffer, ShowQuoteRequest, TypeOffer};
use allod_page::{
    computer::filled_form::{FilledForm, Mistake, typed_price},
    framework::{Choice, FormData, PageContext, PageResult, parts::*},
};
use allod_protocol::model::relay::Category;
use allod_runtime::country::usual_currency;
use allod_text::time_text;
use itertools::Itertools;
use jiff::tz::TimeZone;
use maud::html;

use super::parts::{load_offers, pass_on, quote_request_path, typed_currency};
use crate::{
    screens::offer_file::{OfferFile, Price, Rate},
    wording::buying,
};

/// Whether the form can show all of an offer's price and criteria. One from a file may hold more.
pub fn fits_the_form(offer: &ComparedJson) -> bool {
    let rates = &offer.tariff.rates;
    let has_one_price = rates
        .iter()
        .all(|rate| rate.days.is_empty() && rate.kwh == rates[0].kwh);
    has_one_price
        && offer.requires.is_empty()
        && (rates.len() < 2 || rates.iter().all(|rate| !rate.is_by_meter()))
}

pub async fn show_form(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let comparison = load_offers(&context, &id).await?;
    let system_zone = TimeZone::system();
    let zone = system_zone.iana_name().unwrap_or_default();

    let changed = comparison
        .items
        .iter()
        .find(|offer| offer.offer == wanted.value("offer"));
    let typed = if let Some(offer) = changed {
        fill_form(offer, zone)
    } else {
        let currency = comparison
            .currency
            .as_deref()
            .unwrap_or(usual_currency(&comparison.quote_request.area));
        FormData::from_pairs(&[
            ("from", wanted.value("from")),
            ("current", wanted.value("current")),
            ("currency", wanted.value_or("currency", currency)),
            ("zone", zone),
        ])
    };
    render_form(context, &id, &typed, None).await
}

/// The form as it is filled in for an offer that was typed before.
fn fill_form(offer: &ComparedJson, own_zone: &str) -> FormData {
    let tariff = &offer.tariff;
    let figure = |number: OfferNumber| buying::format_number(lang(), number);
    let unless_zero = |number: OfferNumber| {
        if number.is_zero() {
            String::new()
        } else {
            figure(number)
        }
    };
    let off_peak = tariff.rates.first().map(|rate| figure(rate.kwh));
    let hours = tariff
        .rates
        .iter()
        .filter(|rate| !rate.is_by_meter())
        .map(|rate| &rate.hours)
        .join(", ");

    FormData::from_pairs(&[
        ("offer", &offer.offer),
        ("from", &offer.from),
        (
            "name",
            if offer.name == offer.from {
                ""
            } else {
                &offer.name
            },
        ),
        ("current", if offer.current { "yes" } else { "" }),
        ("currency", &tariff.currency),
        ("once", &unless_zero(tariff.once)),
        ("monthly", &unless_zero(tariff.monthly)),
        ("kwh", &tariff.kwh.map(figure).unwrap_or_default()),
        ("off_peak", &off_peak.unwrap_or_default()),
        ("hours", &hours),
        ("zone", tariff.zone.as_deref().unwrap_or(own_zone)),
    ])
}

async fn render_form(
    mut context: PageContext,
    id: &str,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let quote_request = context.call(ShowQuoteRequest::new(id)).await?;
    let form = FilledForm::new(&mut context, typed, mistake);
    let is_current = typed.has("current");
    let title = if is_current {
        "quote-requests-page-way-current"
    } else {
        "quote-requests-page-type-title"
    };
    let is_energy = quote_request.category == Category::Energy || typed.has("kwh");
    let has_off_peak = typed.has("off_peak") || typed.has("hours");

    context.sheet(title).show(html! {
        (heading(title, "quote-requests-page-type-lead"))
        (context.form(quote_request_path(id).literal_segment("tariff"), html! {
            (pass_on(typed, &["offer"]))
            div.fields {
                (form.text("from", "quote-requests-column-company"))
                (form.text("name", "quote-requests-page-name"))
            }
            div.fields {
                (form.number("monthly", "quote-requests-page-monthly"))
                @if is_energy {
                    (form.number("kwh", with_hint("offers-form-price-kwh", "quote-requests-page-kwh-hint")))
                }
                div.pair {
                    (form.text("currency", "label-currency"))
                    (form.number("once", "offers-form-price-once"))
                }
            }
            @if is_energy {
                (fold_open_if("quote-requests-page-hours", has_off_peak, html! {
                    div.fields {
                        (form.number("off_peak", "offers-form-price-rates"))
                        (form.text("hours", with_hint("quote-requests-page-hours", "quote-requests-page-hours-hint")))
                        (form.text("zone", "quote-requests-page-zone"))
                    }
                }))
            }
            (Choice::checkbox("current", "current", "yes").checked(is_current).label("quote-requests-page-is-current"))
            (submit_or("page-save", quote_request_path(id), "page-not-now"))
        }))
    })
}

/// The form as an offer's file.
fn read_offer_file(sent: &FormData) -> Result<OfferFile, Mistake> {
    let price = |name, decimals, id: &'static str| {
        sent.non_empty(name)
            .map(|text| typed_price(text, decimals).ok_or_else(|| Mistake::at(name, id)))
            .transpose()
    };
    let from = sent
        .non_empty("from")
        .ok_or_else(|| Mistake::at("from", "quote-requests-page-from-wrong"))?;
    let monthly = price("monthly", 2, "quote-requests-page-amount-wrong")?;
    let kwh = price("kwh", 6, "quote-requests-page-kwh-wrong")?;
    let off_peak = price("off_peak", 6, "quote-requests-page-kwh-wrong")?;
    let once = price("once", 2, "quote-requests-page-amount-wrong")?;

    let rates = match (&off_peak, sent.non_empty("hours")) {
        (None, None) => Ok(Vec::new()),
        (None, Some(_)) => Err(Mistake::at("off_peak", "quote-requests-page-kwh-wrong")),
        _ if kwh.is_none() => Err(Mistake::at("kwh", "quote-requests-page-kwh-wrong")),
        _ if time_text::find_zone(sent.value("zone")).is_none() => {
            Err(Mistake::at("zone", "quote-requests-page-zone-wrong"))
        }
        (_, hours) => Rate::off_peak(hours, off_peak)
            .ok_or_else(|| Mistake::at("hours", "quote-requests-page-hours-wrong")),
    }?;

    if monthly.is_none() && kwh.is_none() && once.is_none() {
        return Err(Mistake::at("monthly", "quote-requests-page-price-wrong"));
    }

    let zone = if rates.is_empty() {
        None
    } else {
        sent.non_empty("zone").map(str::to_owned)
    };
    let price = Price {
        currency: typed_currency(sent)?,
        once,
        monthly,
        kwh,
        zone,
        rates,
    };

    Ok(OfferFile {
        name: Some(sent.value_or("name", from).to_owned()),
        price,
        ..OfferFile::default()
    })
}

/// Saves the offer. One that is changed is removed only when its new form is there.
pub async fn save(context: PageContext, id: String, sent: FormData) -> PageResult {
    let mut file = match read_offer_file(&sent) {
        Ok(file) => file,
        Err(mistake) => return render_form(context, &id, &sent, Some(mistake)).await,
    };
    let before = load_offers(&context, &id)
        .await?
        .items
        .into_iter()
        .find(|offer| offer.offer == sent.value("offer"));
    if let Some(before) = &before {
        file.facts.extend(before.facts.clone());
        file.asks.clone_from(&before.asks);
    }

    let request = TypeOffer::new(&id, sent.value("from"))
        .file(file.to_json().to_string())
        .current(sent.has("current"));
    let kept = match context.try_call(request).await {
        Ok(kept) => kept,
        Err(error) => {
            let mistake = Mistake::refused(&context, &error)?;
            return render_form(context, &id, &sent, Some(mistake)).await;
        }
    };

    if let Some(before) = before.filter(|before| before.offer != kept.offer)
        && load_offers(&context, &id)
            .await?
            .items
            .iter()
            .any(|offer| offer.offer == before.offer)
    {
        context.call(RemoveTypedOffer::new(&before.offer)).await?;
    }
    Ok(context.redirect_with_success(quote_request_path(&id), "page-saved"))
}

pub async fn remove(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(RemoveTypedOffer::new(sent.value("offer")))
        .await?;
    Ok(context.redirect_with_success(quote_request_path(&id), "quote-requests-removed"))
}
