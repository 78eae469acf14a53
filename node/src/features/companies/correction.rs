//! Single corrections: how they are stored, listed and undone, and the category of one payment.

use std::collections::BTreeSet;

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::{
        Books, Payment,
        corrections::{Change, Correction, Corrections, category_named},
        sums::INCOME,
    },
};
use allod_formats::{
    import::record_name,
    payee::category::{ALL, OTHER, TRANSFERS},
    time_text::known_time,
};
use allod_protocol::model::time::Timestamp;
use axum::Json;
use maud::Markup;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    register::{Entry, Sources, undo},
    stored::{Turn, set},
};
use crate::{
    api::{Api, Body, Items, PathPart, Reply, Routes, input::record_path, routes},
    features::{
        corrections::{OWN, category_name},
        records::search::books,
    },
    messages::plain,
    page::{Locale, locale::Part},
};

pub fn routes() -> Routes {
    routes!("companies", [corrections_list, corrections_undo, payment_guess, payment_category])
}

/// One thing that the person corrected.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CorrectionJson {
    /// Its id.
    pub correction: String,
    /// Unknown for the corrections of an older Allod.
    pub at: Option<String>,
    /// What the company or the payee was called then.
    pub company: String,
    /// `merge`, `rename`, `category`, `own`, `payment`, `contract`, `no_contract`, `no_contract_at`, `no_company` or
    /// `leave`.
    pub what: String,
    /// The names that were merged into it, its new name, the category, or the price.
    pub value: Option<String>,
    /// The currency of the price, if the company was always paid in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
}

impl From<&Correction> for CorrectionJson {
    fn from(correction: &Correction) -> Self {
        let mut company = &correction.called;
        let (what, value) = match &correction.change {
            Change::Merge(parts) => {
                company = parts.first().unwrap_or(company);
                ("merge", parts.get(1..).map(|others| others.join(", ")))
            }
            Change::Rename(name) => ("rename", Some(name.clone())),
            Change::Category(OWN) => ("own", None),
            Change::Category(category) => ("category", Some((*category).to_owned())),
            Change::Payment(_, category) => ("payment", Some((*category).to_owned())),
            Change::Contract(true) => ("contract", None),
            Change::Contract(false) => ("no_contract", None),
            Change::NoContractAt(price) => ("no_contract_at", Some(price.to_string())),
            Change::NoCompany => ("no_company", None),
            Change::Leave => ("leave", None),
        };
        let at = correction.at.map(known_time);
        Self {
            correction: correction.id.clone(),
            at,
            company: company.clone(),
            what: what.to_owned(),
            value,
            currency: None,
        }
    }
}

impl CorrectionJson {
    /// Describes a correction of a company that was paid in these currencies. A price is stored without one.
    pub(super) fn paid_in(correction: &Correction, currencies: &BTreeSet<String>) -> Self {
        let is_known = matches!(correction.change, Change::NoContractAt(_)) && currencies.len() == 1;
        Self { currency: currencies.first().filter(|_| is_known).cloned(), ..Self::from(correction) }
    }

    /// The same with the currencies that the books show.
    fn of(correction: &Correction, books: &Books) -> Self {
        let mut currencies = BTreeSet::new();
        if matches!(correction.change, Change::NoContractAt(_)) {
            for payment in &books.payments {
                let payee = payment.payee.as_ref();
                if payee.is_some_and(|payee| payee.name == correction.called || correction.keys.contains(&payee.key)) {
                    currencies.insert(payment.currency.to_string());
                }
            }
        }
        Self::paid_in(correction, &currencies)
    }

    /// Says what it does, on the page.
    pub fn sentence(&self, locale: &Locale) -> Markup {
        locale.say(&format!("corrections-did-{}", self.what), self.parts(&self.value_text(locale)))
    }

    /// The same for the terminal.
    pub fn text(&self, locale: &Locale) -> String {
        plain(&locale.text(&format!("corrections-did-{}", self.what), self.parts(&self.value_text(locale))))
    }

    fn parts<'p>(&'p self, value: &'p str) -> [(&'static str, Part<'p>); 3] {
        let named = u64::from(!self.company.is_empty());
        [("name", (&self.company).into()), ("named", named.into()), ("value", value.into())]
    }

    fn value_text(&self, locale: &Locale) -> String {
        let value = self.value.as_deref().unwrap_or_default();
        match self.what.as_str() {
            "category" | "payment" => category_name(locale, value),
            "no_contract_at" => locale.money(value.parse().unwrap_or_default(), self.currency.as_deref().unwrap_or("")),
            _ => value.to_owned(),
        }
    }
}

/// The payee and the category of one payment.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PaymentGuessJson {
    pub payee: Option<String>,
    /// `income` for money that came in, and `own` for a transfer to the person's own account.
    pub category: String,
    pub guessed: bool,
    /// The money came in.
    pub credit: bool,
}

/// What `POST /v1/payments/{id}/category` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentCategoryRequest {
    category: String,
}

/// The category with this id.
///
/// # Errors
/// `node-no-category`, which lists those that a person can choose.
pub fn category(id: &str) -> Result<&'static str, Failure> {
    category_named(&id.to_lowercase()).ok_or_else(|| {
        let known = [&ALL[..], &[TRANSFERS, OTHER, OWN]].concat().join(", ");
        NodeRefusal::NoCategory { name: id.to_owned(), known }.into()
    })
}

/// The time of the next correction. It is after the last one even if the clock was set back.
pub fn next_time(api: &Api, before: &Corrections) -> Timestamp {
    let last = before.all().last().and_then(|last| last.at).map_or(0, |at| at.as_millis().saturating_add(1));
    Timestamp::from_millis(last).max(api.node().clock().now().wall)
}

/// Stores corrections after those that exist. The caller holds the [`Turn`].
pub async fn store(api: &Api, before: &Corrections, new: Vec<Correction>) -> Result<Vec<CorrectionJson>, Failure> {
    let (first, mut stored) = (next_time(api, before).as_millis(), Vec::new());
    for (correction, millis) in new.into_iter().zip(first..) {
        let id = format!("{}_{millis}", record_name(&correction.called));
        let correction = Correction { id, at: Some(Timestamp::from_millis(millis)), ..correction };
        set(api, &record_path(&format!("company/{}", correction.id))?, correction.written()).await?;
        stored.push((&correction).into());
    }
    Ok(stored)
}

/// All that the person corrected, the newest first.
#[utoipa::path(get, path = "/v1/corrections", responses((status = 200, body = Items<CorrectionJson>)))]
async fn corrections_list(api: Api) -> Reply<Items<CorrectionJson>> {
    let books = books(&api).await?;
    let items = books.corrections.all().iter().rev().map(|one| CorrectionJson::of(one, &books)).collect();
    Ok(Json(Items { items, next: None }))
}

/// Undoes one correction. All others stay.
#[utoipa::path(post, path = "/v1/corrections/{id}/undo", responses((status = 200, body = CorrectionJson)))]
async fn corrections_undo(api: Api, PathPart(id): PathPart) -> Reply<CorrectionJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let books = books(&api).await?;
    let correction = books.corrections.all().iter().find(|correction| correction.id == id);
    let correction = correction.ok_or(NodeRefusal::NoCorrection { id })?;
    undo(&api, correction).await?;
    Ok(Json(CorrectionJson::of(correction, &books)))
}

fn guess_of(books: &Books, id: &str) -> Result<PaymentGuessJson, Failure> {
    let lists = [(&books.payments, false), (&books.left_out, false), (&books.refunds, true), (&books.income, true)];
    let guess = |list: &[Payment], credit| {
        let payment = list.iter().find(|payment| &*payment.record == id)?;
        let category = if std::ptr::eq(list, &*books.income) { INCOME } else { payment.category };
        let payee = payment.payee.as_ref().map(|payee| payee.name.clone());
        Some(PaymentGuessJson { payee, category: category.to_owned(), guessed: payment.is_guessed, credit })
    };
    let found = lists.into_iter().find_map(|(list, credit)| guess(list, credit));
    found.ok_or_else(|| NodeRefusal::NoPayment { id: id.to_owned() }.into())
}

/// The payee and the category of the payment `transaction/{id}`.
#[utoipa::path(get, path = "/v1/payments/{id}/category", responses((status = 200, body = PaymentGuessJson)))]
async fn payment_guess(api: Api, PathPart(id): PathPart) -> Reply<PaymentGuessJson> {
    Ok(Json(guess_of(&*books(&api).await?, &id)?))
}

/// Corrects the category of this payment alone. That wins over the category of its payee. Money that came in
/// becomes a refund of that category, unless it is `own` or `income`.
#[utoipa::path(post, path = "/v1/payments/{id}/category", request_body = PaymentCategoryRequest,
    responses((status = 200, body = CorrectionJson)))]
async fn payment_category(
    api: Api,
    PathPart(id): PathPart,
    Body(request): Body<PaymentCategoryRequest>,
) -> Reply<CorrectionJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let sources = Sources::without_peers(&api).await?;
    let (guess, register, nobody) = (guess_of(&sources.books, &id)?, sources.join(), Entry::default());
    let category = if guess.credit && request.category == INCOME { INCOME } else { category(&request.category)? };
    let entry = guess.payee.and_then(|payee| register.payee(&payee)).unwrap_or(&nobody);
    let correction = entry.correction(Change::Payment(id, category));
    Ok(Json(store(&api, &sources.books.corrections, vec![correction]).await?.remove(0)))
}
