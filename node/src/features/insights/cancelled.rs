//! Contracts that the person cancelled, and the warning that a payment followed.

use std::collections::HashMap;

use allod_core::{
    failure::Failure,
    finance::{Books, contracts::Contract},
    index::Index,
};
use maud::html;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    figures::{day, label, money, number},
    routes::ContractJson,
};
use crate::{
    api::Api,
    features::{
        records::search::with_index,
        rights::{letters::cancelling::Cancellation, shown::path},
    },
    page::{Item, Locale, Rank},
};

/// A payment after the end is news for this many days, so that a monthly statement still brings it in time.
const DEBIT_DAYS: i64 = 60;
/// A cancellation is news until the contract's last day, and for at least this many days.
const CANCELLED_DAYS: i64 = 14;

/// A cancellation that went out, and that was neither refused nor taken back.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CancelledJson {
    pub request: String,
    pub company: String,
    /// The day on which it went out.
    pub sent: String,
    pub last_day: Option<String>,
    /// The person said that day. Otherwise it is counted from the rule.
    pub sure: bool,
    /// The newest payment after the last day, or after `sent` if that is not known.
    pub debit: Option<LateDebitJson>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LateDebitJson {
    pub date: String,
    pub amount: String,
    pub currency: String,
}

/// Returns the contracts, each with its cancellation, and all cancellations. Some end a contract that has stopped.
pub async fn contracts(api: &Api, books: &Books) -> Result<(Vec<ContractJson>, Vec<CancelledJson>), Failure> {
    let mut labels = labels(api, books).await?;
    let all = Cancellation::all(api, books).await?;
    let described = |one: &Cancellation| CancelledJson {
        request: one.request.clone(),
        company: one.who.clone(),
        sent: one.sent.into(),
        last_day: one.last_day.map(String::from),
        sure: one.is_sure,
        debit: one.debit(books).map(|paid| LateDebitJson {
            date: paid.day.to_string(),
            amount: paid.amount.normalize().to_string(),
            currency: paid.currency.to_string(),
        }),
    };
    let marked = |contract: &Contract| ContractJson {
        record: last_record(books, contract).to_owned(),
        label: labels.remove(last_record(books, contract)).filter(|label| !label.is_empty()),
        cancelled: all.iter().find(|one| one.ends(contract)).map(described),
        ..contract.into()
    };
    Ok((books.contracts.iter().map(marked).collect(), all.iter().map(described).collect()))
}

/// The id of a contract's last payment.
fn last_record<'b>(books: &'b Books, contract: &Contract) -> &'b str {
    contract.payments.last().and_then(|place| books.payments.get(*place)).map_or("", |payment| &*payment.record)
}

/// The bank's texts of the contracts whose payee has several, by the id of their last payment.
async fn labels(api: &Api, books: &Books) -> Result<HashMap<String, String>, Failure> {
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for contract in &books.contracts {
        *counts.entry(contract.key.as_str()).or_default() += 1;
    }
    let mut ids: Vec<String> = Vec::new();
    for contract in &books.contracts {
        if counts[contract.key.as_str()] > 1 {
            ids.push(last_record(books, contract).to_owned());
        }
    }
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    with_index(api, move |index: &mut Index| {
        let mut found: HashMap<String, String> = HashMap::new();
        for id in ids {
            let record = format!("transaction/{id}");
            let texts = ["counterparty", "description"].map(|field| index.text(&record, field).unwrap_or_default());
            found.insert(id, label(texts));
        }
        Ok(found)
    })
    .await
}

impl CancelledJson {
    /// Says when it was cancelled, and when it ends.
    pub fn line(&self, locale: &Locale) -> String {
        let last = self.last_day.as_ref().map(|last| locale.date_text(day(last))).unwrap_or_default();
        let (sent, sure) = (locale.date_text(day(&self.sent)), u64::from(self.sure));
        locale.text("insights-cancelled-when", [("sent", sent.into()), ("last", last.into()), ("sure", sure.into())])
    }

    /// Says that a payment followed, if one did.
    pub fn warning(&self, locale: &Locale) -> Option<String> {
        let debit = self.debit.as_ref()?;
        let parts = [
            ("name", (&self.company).into()),
            ("amount", money(locale, number(&debit.amount), &debit.currency).into()),
            ("day", locale.date_text(day(&debit.date)).into()),
        ];
        Some(locale.text(if self.last_day.is_some() { "insights-debit-late" } else { "insights-debit-since" }, parts))
    }
}

/// Returns a news item for each contract that is ending, or that was paid after its end.
pub fn news(locale: &Locale, all: &[CancelledJson]) -> Vec<Item> {
    let item = |one: &CancelledJson| {
        if one.debit.as_ref().is_some_and(|debit| day(&debit.date) >= locale.day_ahead(-DEBIT_DAYS)) {
            let line = html! { (one.line(locale)) " " (locale.word("insights-debit-check")) };
            let item = Item::new(Rank::Waits, html! { (one.warning(locale)?) }, path(&one.request), line);
            return Some(
                item.notice(locale.text("insights-notice-debit", []), locale.text("insights-debit-check", [])),
            );
        }
        let is_ending = one.last_day.as_ref().is_some_and(|last| day(last) >= locale.day_ahead(0));
        let title = locale.say("insights-cancelled", [("name", (&one.company).into())]);
        (is_ending || day(&one.sent) >= locale.day_ahead(-CANCELLED_DAYS))
            .then(|| Item::new(Rank::Ends, title, path(&one.request), html! { (one.line(locale)) }))
    };
    all.iter().filter_map(item).collect()
}
