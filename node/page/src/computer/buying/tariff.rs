//! The form for what the user pays now, or for an offer that they found elsewhere.

use allod_api::{
    ComparedJson, OfferNumber, RemoveTypedOffer, SetFields, SetItemJson, ShowWish, Text, TypeOffer,
};
use allod_formats::{offer::HourRange, time_text};
use allod_messages::buying;
use allod_protocol::model::market::Category;
use itertools::Itertools;
use jiff::tz::TimeZone;
use maud::{Markup, html};

use super::parts::{Form, offers_here, passed_on, path, typed_currency, usual_currency};
use crate::{
    computer::{
        offer_file::{OfferFile, Price, Rate},
        offer_form::{Mistake, typed_price},
    },
    framework::{Choice, Field, FormData, PageContext, PageError, PageResult, Tab, bdi, parts::*},
};

const OFF_PEAK: &str = "preference/energy/off_peak";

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

pub async fn form(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let comparison = offers_here(&context, &id).await?;
    let system = TimeZone::system();
    let zone = system.iana_name().unwrap_or_default();
    let figure = |number| buying::format_number(lang(), number);
    let shown = |number: OfferNumber| {
        if number.is_zero() {
            String::new()
        } else {
            figure(number)
        }
    };

    let typed = match comparison
        .items
        .iter()
        .find(|offer| offer.offer == wanted.value("offer"))
    {
        Some(ComparedJson {
            offer,
            from,
            name,
            current,
            tariff,
            ..
        }) => {
            let hours = tariff
                .rates
                .iter()
                .filter(|rate| !rate.is_by_meter())
                .map(|rate| &rate.hours)
                .join(", ");
            FormData::from_pairs(&[
                ("offer", offer),
                ("from", from),
                ("name", if name == from { "" } else { name }),
                ("current", if *current { "yes" } else { "" }),
                ("currency", &tariff.currency),
                ("once", &shown(tariff.once)),
                ("monthly", &shown(tariff.monthly)),
                ("kwh", &tariff.kwh.map(figure).unwrap_or_default()),
                (
                    "off_peak",
                    &tariff
                        .rates
                        .first()
                        .map(|rate| figure(rate.kwh))
                        .unwrap_or_default(),
                ),
                ("hours", &hours),
                ("zone", tariff.zone.as_deref().unwrap_or(zone)),
            ])
        }
        None => {
            let usual = comparison
                .currency
                .as_deref()
                .unwrap_or(usual_currency(&comparison.wish.area));
            let [from, current] = ["from", "current"].map(|name| (name, wanted.value(name)));
            FormData::from_pairs(&[
                from,
                current,
                ("currency", wanted.value_or("currency", usual)),
                ("zone", zone),
            ])
        }
    };
    screen(context, &id, &typed, None).await
}

async fn screen(
    mut context: PageContext,
    id: &str,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let wish = context.call(ShowWish::new(id)).await?;
    let form = Form::new(&mut context, typed, mistake);
    let home = path(id);
    let is_current = typed.has("current");
    let title = if is_current {
        "wishes-page-current-title"
    } else {
        "wishes-page-type-title"
    };
    let has_off_peak = typed.has("off_peak") || typed.has("hours");

    context.question_screen(Tab::Buy, title).show(html! {
        (back_link(&home, bdi(&wish.text)))
        (heading(title, "wishes-page-type-lead"))
        (context.form(path(id).literal_segment("tariff"), html! {
            (passed_on(typed, &["offer"]))
            div.part {
                (form.text("from", "wishes-page-from"))
                (form.text("name", "wishes-page-name"))
                (form.text("monthly", "wishes-page-monthly"))
                @if wish.category == Category::Energy || typed.has("kwh") {
                    (form.text("kwh", "wishes-page-kwh"))
                    details open[has_off_peak] {
                        (summary_line("wishes-page-has-off-peak"))
                        div.opened {
                            (form.text("off_peak", "wishes-page-off-peak"))
                            (form.text("hours", "wishes-page-hours"))
                            (form.text("zone", "wishes-page-zone"))
                        }
                    }
                }
                (form.text("once", "wishes-page-once"))
                (form.text("currency", "wishes-page-currency"))
                (Choice::checkbox("current", "current", "yes")
                    .checked(is_current)
                    .label(label_with_hint("wishes-page-is-current", "hint")))
            }
            (submit_or("wishes-page-compare", &home, "page-not-now"))
        }))
    })
}

/// The form as an offer's file.
fn file(sent: &FormData) -> Result<OfferFile, Mistake> {
    let price = |name, decimals, id: &'static str| {
        sent.non_empty(name)
            .map(|text| typed_price(text, decimals).ok_or_else(|| Mistake::at(name, id)))
            .transpose()
    };
    let from = sent
        .non_empty("from")
        .ok_or_else(|| Mistake::at("from", "wishes-page-from-wrong"))?;
    let monthly = price("monthly", 2, "wishes-page-amount-wrong")?;
    let kwh = price("kwh", 6, "wishes-page-kwh-wrong")?;
    let off_peak = price("off_peak", 6, "wishes-page-kwh-wrong")?;
    let once = price("once", 2, "wishes-page-amount-wrong")?;

    let rates = match (&off_peak, sent.non_empty("hours")) {
        (None, None) => Ok(Vec::new()),
        (None, Some(_)) => Err(Mistake::at("off_peak", "wishes-page-kwh-wrong")),
        _ if kwh.is_none() => Err(Mistake::at("kwh", "wishes-page-kwh-wrong")),
        _ if time_text::find_zone(sent.value("zone")).is_none() => {
            Err(Mistake::at("zone", "wishes-page-zone-wrong"))
        }
        (_, hours) => Rate::off_peak(hours, off_peak)
            .ok_or_else(|| Mistake::at("hours", "wishes-page-hours-wrong")),
    }?;

    if monthly.is_none() && kwh.is_none() && once.is_none() {
        return Err(Mistake::at("monthly", "wishes-page-price-wrong"));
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

/// Keeps the offer. One that is changed is removed only when its new form is there.
pub async fn keep(context: PageContext, id: String, sent: FormData) -> PageResult {
    let mut file = match file(&sent) {
        Ok(file) => file,
        Err(mistake) => return screen(context, &id, &sent, Some(mistake)).await,
    };
    let before = offers_here(&context, &id)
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
            return screen(context, &id, &sent, Some(mistake)).await;
        }
    };

    if let Some(before) = before.filter(|before| before.offer != kept.offer)
        && offers_here(&context, &id)
            .await?
            .items
            .iter()
            .any(|offer| offer.offer == before.offer)
    {
        context.call(RemoveTypedOffer::new(&before.offer)).await?;
    }
    Ok(context.redirect_with_success(path(&id), "page-saved"))
}

pub async fn remove(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(RemoveTypedOffer::new(sent.value("offer")))
        .await?;
    Ok(context.redirect_with_success(path(&id), "wishes-removed"))
}

/// The form for the off-peak hours of the user's meter. It is open while an offer has no price
/// without them.
pub fn hours_form(context: &PageContext, id: &str, hours: &str, is_needed: bool) -> Markup {
    html! {
        details open[is_needed] {
            summary {
                @if is_needed {
                    (say("wishes-page-meter-needed"))
                } @else {
                    span { (msg!("wishes-page-meter-known", hours)) }
                }
            }
            (context.unfolded_form(path(id).literal_segment("hours"), html! {
                (Field::text("hours", with_hint("wishes-page-meter-hours", "wishes-page-meter-hours-hint"), hours))
                (secondary_submit("page-save"))
            }))
        }
    }
}

pub async fn hours(context: &PageContext) -> Result<String, PageError> {
    let fields = context.load_fields_or_empty(OFF_PEAK).await?;
    Ok(fields
        .first()
        .map_or("", |field| field.value.as_text())
        .to_owned())
}

pub async fn keep_hours(context: PageContext, id: String, sent: FormData) -> PageResult {
    let Some(ranges) = HourRange::parse_all(sent.value("hours")) else {
        return Ok(
            context.redirect_with_message(path(&id), failure_text("wishes-page-hours-wrong"))
        );
    };
    context
        .call(SetFields::new(vec![SetItemJson::new(
            OFF_PEAK,
            ranges.iter().join(", "),
        )]))
        .await?;
    Ok(context.redirect_with_success(path(&id), "page-saved"))
}
