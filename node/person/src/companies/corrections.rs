//! Single corrections: how they are stored, listed and undone, and the category of one payment.

use std::collections::BTreeSet;

use allod_api::{
    CorrectionJson, CorrectionKind, Items, ListCorrections, OWN, PaymentGuessJson,
    SetPaymentCategory, ShowPaymentCategory, Time, UndoCorrection,
};
use allod_app::{
    books::books,
    server::{Api, Reply},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{
    Books, Payment,
    corrections::{Change, Correction, Corrections, parse_category},
    sums::INCOME,
};
use allod_formats::{
    import::derive_record_id,
    payee::category::{ALL, OTHER, TRANSFERS},
};
use allod_protocol::model::time::Timestamp;

use super::{
    register::{Entry, Sources, undo},
    stored_record::{lock, set},
};

pub fn correction_json(correction: &Correction) -> CorrectionJson {
    let mut company = &correction.displayed_name;
    let (what, value) = match &correction.change {
        Change::Merge(parts) => {
            company = parts.first().unwrap_or(company);
            (
                CorrectionKind::Merge,
                parts.get(1..).map(|others| others.join(", ")),
            )
        }
        Change::Rename(name) => (CorrectionKind::Rename, Some(name.clone())),
        Change::Category(OWN) => (CorrectionKind::Own, None),
        Change::Category(category) => (CorrectionKind::Category, Some((*category).to_owned())),
        Change::Payment(_, category) => (CorrectionKind::Payment, Some((*category).to_owned())),
        Change::Contract(true) => (CorrectionKind::Contract, None),
        Change::Contract(false) => (CorrectionKind::NoContract, None),
        Change::NoContractAtPrice(price) => (CorrectionKind::NoContractAt, Some(price.to_string())),
        Change::NoCompany => (CorrectionKind::NoCompany, None),
        Change::Skip => (CorrectionKind::Leave, None),
    };

    CorrectionJson {
        correction: correction.id.clone(),
        at: correction.made_at.map(Time),
        company: company.clone(),
        what: what.into(),
        value,
        currency: None,
    }
}

/// Describes a correction of a company that was paid in these currencies. A price is stored without
/// one.
pub fn paid_in(correction: &Correction, currencies: &BTreeSet<String>) -> CorrectionJson {
    let is_known =
        matches!(correction.change, Change::NoContractAtPrice(_)) && currencies.len() == 1;
    CorrectionJson {
        currency: if is_known {
            currencies.first().cloned()
        } else {
            None
        },
        ..correction_json(correction)
    }
}

/// The same with the currencies that the books show.
fn with_currency(correction: &Correction, books: &Books) -> CorrectionJson {
    let mut currencies = BTreeSet::new();
    if matches!(correction.change, Change::NoContractAtPrice(_)) {
        for payment in &books.payments {
            let payee = payment.payee.as_ref();
            if payee.is_some_and(|payee| {
                payee.name == correction.displayed_name || correction.keys.contains(&payee.key)
            }) {
                currencies.insert(payment.currency.to_string());
            }
        }
    }
    paid_in(correction, &currencies)
}

/// The category with this id.
///
/// # Errors
/// `node-no-category`, which lists those that a person can choose.
pub fn category(id: &str) -> Reply<&'static str> {
    parse_category(&id.to_lowercase()).ok_or_else(|| {
        let known = [&ALL[..], &[TRANSFERS, OTHER, OWN]].concat().join(", ");
        NodeRefusal::NoCategory {
            name: id.to_owned(),
            known,
        }
        .into()
    })
}

/// The time of the next correction. It is after the last one even if the clock was set back.
pub fn next_time(api: &Api, before: &Corrections) -> Timestamp {
    let last = before
        .all()
        .last()
        .and_then(|last| last.made_at)
        .map_or(0, |at| at.as_millis().saturating_add(1));
    Timestamp::from_millis(last).max(api.now())
}

/// Stores corrections after those that exist. The caller holds the [`lock`].
pub async fn store(
    api: &Api,
    before: &Corrections,
    new: Vec<Correction>,
) -> Reply<Vec<CorrectionJson>> {
    let first = next_time(api, before).as_millis();
    let mut stored = Vec::new();
    for (correction, millis) in new.into_iter().zip(first..) {
        let id = format!("{}_{millis}", derive_record_id(&correction.displayed_name));
        let correction = Correction {
            id,
            made_at: Some(Timestamp::from_millis(millis)),
            ..correction
        };
        set(
            api,
            &format!("company/{}", correction.id),
            correction.to_fields(),
        )
        .await?;
        stored.push(correction_json(&correction));
    }
    Ok(stored)
}

pub async fn corrections_list(api: Api, _: ListCorrections) -> Reply<Items<CorrectionJson>> {
    let books = books(&api).await?;
    Ok(books
        .corrections
        .all()
        .iter()
        .rev()
        .map(|one| with_currency(one, &books))
        .collect())
}

pub async fn corrections_undo(
    api: Api,
    UndoCorrection { id }: UndoCorrection,
) -> Reply<CorrectionJson> {
    let _lock = lock(&api).await;
    let books = books(&api).await?;
    let correction = books
        .corrections
        .all()
        .iter()
        .find(|correction| correction.id == id);
    let correction = correction.ok_or(NodeRefusal::NoCorrection { id })?;
    undo(&api, correction).await?;
    Ok(with_currency(correction, &books))
}

fn guess_of(books: &Books, id: &str) -> Reply<PaymentGuessJson> {
    let find = |list: &[Payment], credit, category: Option<&str>| {
        let payment = list.iter().find(|payment| &*payment.record == id)?;
        Some(PaymentGuessJson {
            payee: payment.payee.as_ref().map(|payee| payee.name.clone()),
            category: category.unwrap_or(payment.category).to_owned(),
            guessed: payment.is_guessed,
            credit,
        })
    };

    let found = find(&books.payments, false, None)
        .or_else(|| find(&books.excluded, false, None))
        .or_else(|| find(&books.refunds, true, None))
        .or_else(|| find(&books.income, true, Some(INCOME)));
    Ok(found.ok_or(NodeRefusal::NoPayment { id: id.to_owned() })?)
}

pub async fn payment_guess(
    api: Api,
    ShowPaymentCategory { id }: ShowPaymentCategory,
) -> Reply<PaymentGuessJson> {
    guess_of(&*books(&api).await?, &id)
}

pub async fn payment_category(api: Api, request: SetPaymentCategory) -> Reply<CorrectionJson> {
    let _lock = lock(&api).await;
    let sources = Sources::without_peers(&api).await?;
    let guess = guess_of(&sources.books, &request.id)?;
    let register = sources.join();
    let nobody = Entry::default();
    let category = if guess.credit && request.category == INCOME {
        INCOME
    } else {
        category(&request.category)?
    };
    let entry = guess
        .payee
        .and_then(|payee| register.payee(&payee))
        .unwrap_or(&nobody);
    let correction = entry.correction(Change::Payment(request.id, category));
    Ok(store(&api, &sources.books.corrections, vec![correction])
        .await?
        .remove(0))
}
