//! News items for Today from payments and meter readings.
//!
//! A notification names neither a company nor an amount, because whom one pays can be sensitive.

use allod_api::{ContractJson, ListOfKind, ListSums, ShowInsights, SortedRecordJson, SumJson, Url};
use allod_client::ClientError;
use allod_core::finance::sums::REFUNDS;
use allod_messages::{
    insights::{
        figures::{comparison, day, hint, measure, number, renews_within, rise, rose_within, used},
        period::{Period, opens},
    },
    things::named,
};
use allod_protocol::sharing::gift::is_given;
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::cancelled::dates;
use crate::{
    computer::corrections::{Forms, not_a_contract_button},
    framework::{Item, Locale, Rank, Reader, bdi, charges_path},
};

/// A renewal is shown this many days ahead, since many contracts ask for a month's notice.
const RENEWS_DAYS: i64 = 45;
/// A higher price is news for this many days, so that a monthly statement still brings it in time.
const DEARER_DAYS: i64 = 35;
/// After this many days without a payment, Today asks for a newer statement.
const STALE_DAYS: i64 = 14;
/// The kind of the records that say which renewals the person wants.
pub const KEPT: &str = "renewal";

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let overview = reader.call(ShowInsights::new()).await?;
    let kept = reader.items(ListOfKind::new(KEPT).limit(1000)).await?;
    // An earlier version let a company give records of this kind.
    let is_typed = |record: &&SortedRecordJson| record.record.parse().is_ok_and(|record| !is_given(&record));
    let is_kept = |contract: &ContractJson| {
        let mut all = kept.iter().filter(is_typed).map(|record| &record.fields);
        all.any(|fields| *named(fields, "name").1 == contract.group && *named(fields, "date").1 == contract.to)
    };
    let (locale, mut news) = (&reader.locale, Vec::new());
    let weekly = || locale.text("insights-notice");
    for contract in overview.contracts.iter().filter(|one| renews_within(locale, one, RENEWS_DAYS) && !is_kept(one)) {
        let actions = html! {
            (end_it(locale, contract))
            form method="post" action=(reader.to("/insights/renews")) {
                input type="hidden" name="name" value=(contract.group);
                input type="hidden" name="date" value=(contract.to);
                button.plain { (locale.say("insights-keep")) }
            }
            (not_a_contract_button(reader, &contract.group, &contract.value, "/"))
        };
        let line = locale.text(msg!("insights-notice-renews", day = locale.date_text(day(&contract.to))));
        news.push(renewal(locale, contract).actions(actions).notice(weekly(), line));
    }
    for rise in rises(reader, &overview.contracts, DEARER_DAYS, "/") {
        news.push(rise.notice(weekly(), locale.text("insights-notice-dearer")));
    }
    news.extend(super::cancelled::news(locale, &overview.cancelled));
    news.extend(spending(locale, &overview.week, &overview.refunded));
    let mut meters = overview.meters.iter().filter(|meter| meter.group != "steps");
    // Old readings are only news where there is no other.
    if let Some(meter) = meters.find(|meter| news.is_empty() || day(&meter.last) >= locale.day_ahead(-STALE_DAYS)) {
        let (title, line) = match comparison(locale, meter) {
            Some(comparison) => comparison,
            None => {
                let mut sums = reader.items(ListSums::new().of("energy").until(&meter.last)).await?.into_iter();
                let last = sums.rfind(|sum| sum.group == meter.group && sum.unit == meter.unit);
                let amount = measure(locale, last.map(|sum| number(&sum.value)).unwrap_or_default(), &meter.unit);
                (used(locale, &meter.group, amount, day(&meter.last)), locale.text("insights-one-year"))
            }
        };
        news.push(Item::new(Rank::Figure, html! { (title) }, "/insights/energy".to_owned(), html! { (line) }));
    }
    Ok(news)
}

fn spending(locale: &Locale, week: &[SumJson], refunded: &[SumJson]) -> Option<Item> {
    let last = day(&week.first()?.to);
    let (id, sign) = match week.iter().all(|sum| number(&sum.value) < Decimal::ZERO) {
        true => ("insights-week-back", Decimal::NEGATIVE_ONE),
        false => ("insights-week", Decimal::ONE),
    };
    let amounts: Vec<_> =
        week.iter().map(|sum| html! { (locale.money(sign * number(&sum.value), &sum.unit)) }).collect();
    let title = locale.say(msg!(id, amount = locale.list(&amounts), day = locale.date_text(last)));
    let period = Period::of(week.first()?);
    let refund = |sum: &SumJson| {
        opens(&period.payments(&sum.unit).with("category", REFUNDS), locale.money(number(&sum.value), &sum.unit))
    };
    let refunds = locale.list(&refunded.iter().map(refund).collect::<Vec<_>>());
    let line = html! {
        (locale.say(msg!("insights-week-count", count = week.iter().map(|sum| sum.count).sum::<u64>())))
        @if !refunded.is_empty() { " " (locale.say(msg!("insights-week-refunds", amount = refunds))) }
        @if let [sum] = week {
            @if !sum.group.is_empty() && sum.count > 1 {
                @let payments = period.payments(&sum.unit).with("payee", &sum.group);
                @let name = html! { a href=(payments.as_str()) { (bdi(&sum.group)) } };
                " " (locale.say(msg!("insights-week-most", name)))
            }
        }
        " " (locale.link("/insights", "page-import-spending")) "."
    };
    if last < locale.day_ahead(-STALE_DAYS) {
        let line = html! { (title) ". " (line) " " (locale.link("/import", "insights-stale")) };
        return Some(Item::new(
            Rank::Figure,
            locale.say(msg!("insights-stale-title", day = locale.date_text(last))),
            "/import".to_owned(),
            line,
        ));
    }
    Some(Item::new(Rank::Figure, title, period.on(Url::new("/payments")).as_str().to_owned(), line))
}

pub fn end_it(locale: &Locale, contract: &ContractJson) -> Markup {
    if let Some(cancelled) = &contract.cancelled {
        return html! { a href={ "/requests/" (cancelled.request) } { (dates(locale, cancelled)) } };
    }
    let letter = Url::new("/requests/new").with("who", &contract.group).with("right", "cancel");
    html! { a.button href=(letter.with("price", &contract.value).as_str()) { (locale.say("insights-end-it")) } }
}

/// Leads to the person's wish of that category, or else to a new one with what the payments suggest filled in.
pub fn compare(locale: &Locale, contract: &ContractJson) -> Markup {
    let category = Some(contract.category.as_str()).filter(|word| *word != "other");
    let currency = Some(contract.unit.as_str()).filter(|unit| !unit.is_empty());
    let wish = Url::new("/buy/new").with("from", &contract.group).with_some("category", category);
    html! {
        a.button.second href=(wish.with_some("currency", currency).as_str()) {
            (locale.say("wishes-page-compare-offers")) span.unseen { " (" (bdi(&contract.group)) ")" }
        }
    }
}

pub fn renewal(locale: &Locale, contract: &ContractJson) -> Item {
    let amount = locale.money(number(&contract.value), &contract.unit);
    let months = contract.months;
    let on = |id: &str, date| locale.say(msg!(id, amount = amount.clone(), day = locale.date_text(day(date)), months));
    let title = locale.say(msg!("insights-renews", name = &contract.group, months));
    let line = html! { (on("insights-renews-why", &contract.from)) (hint(contract)) };
    Item::new(Rank::Renews, title, charges_path(&contract.group), line).end(on("insights-renews-on", &contract.to))
}

/// Returns the contracts whose price rose in the last `days`, the latest first. `here` is the screen that shows them.
pub fn rises(forms: &impl Forms, contracts: &[ContractJson], days: i64, here: &str) -> Vec<Item> {
    let locale = forms.locale();
    let mut risen: Vec<_> = contracts.iter().filter(|contract| rose_within(locale, contract, days)).collect();
    risen.sort_by(|one, other| other.since.cmp(&one.since));
    let item = |contract: &ContractJson| {
        let more = contract.yearly(&contract.value) - contract.yearly(contract.before.as_ref()?);
        let title = locale.say(msg!("insights-dearer", name = &contract.group));
        let line = html! { (rise(locale, contract)?) (hint(contract)) };
        let item = Item::new(Rank::Dearer, title, charges_path(&contract.group), line);
        let denial = not_a_contract_button(forms, &contract.group, &contract.value, here);
        let item = item.actions(html! { (compare(locale, contract)) (denial) });
        Some(item.end(locale.say(msg!("insights-dearer-by", amount = locale.money(more, &contract.unit)))))
    };
    risen.into_iter().filter_map(item).collect()
}
