//! Single corrections: how they are stored, listed and undone, and the category of one payment.

use std::collections::BTreeSet;

use allod_api::{
    CorrectionJson, CorrectionKind, Items, ListCorrections, OWN, PaymentGuessJson,
    SetPaymentCategory, ShowPaymentCategory, Time, UndoCorrection,
};
use allod_finance::{
    Books, Payment,
    corrections::{Change, Correction, Corrections, parse_category},
    payee::category::{ALL, OTHER, TRANSFERS},
    sums::INCOME,
};
use allod_handlers::server::{Api, Reply};
use allod_protocol::model::time::Timestamp;
use allod_runtime::failure::NodeRefusal;
use allod_text::names::derive_record_id;

use super::{
    register::{CompanyEntry, RegisterSources, undo_correction},
    stored_record::{lock_register, set_fields},
};
use crate::collected_statements::believed_books;

/// Describes a correction, without the currency of its price.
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

/// Describes a correction of a company that was paid in `currencies`. A price is stored without its
/// currency, so that is known only if there is a single one.
pub fn correction_json_with_currency(
    correction: &Correction,
    currencies: &BTreeSet<String>,
) -> CorrectionJson {
    let mut json = correction_json(correction);
    if has_price(correction) && currencies.len() == 1 {
        json.currency = currencies.first().cloned();
    }
    json
}

fn has_price(correction: &Correction) -> bool {
    matches!(correction.change, Change::NoContractAtPrice(_))
}

/// Describes a correction, and takes the currency of its price from the company's payments.
fn describe_correction(correction: &Correction, books: &Books) -> CorrectionJson {
    if !has_price(correction) {
        return correction_json(correction);
    }

    let mut currencies = BTreeSet::new();
    for payment in &books.payments {
        if let Some(payee) = &payment.payee
            && (payee.name == correction.displayed_name || correction.keys.contains(&payee.key))
        {
            currencies.insert(payment.currency.to_string());
        }
    }
    correction_json_with_currency(correction, &currencies)
}

/// The category with this id.
///
/// # Errors
/// `node-no-category`, which lists those that a person can choose.
pub fn require_category(id: &str) -> Reply<&'static str> {
    parse_category(&id.to_lowercase()).ok_or_else(|| {
        let known = [&ALL[..], &[TRANSFERS, OTHER, OWN]].concat().join(", ");
        NodeRefusal::NoCategory {
            name: id.to_owned(),
            known,
        }
        .into()
    })
}

/// The time for the next correction. It is after the last one even if the clock was set back.
pub fn next_correction_time(api: &Api, existing: &Corrections) -> Timestamp {
    let last_made_at = existing.all().last().and_then(|last| last.made_at);
    let earliest_millis = last_made_at.map_or(0, |at| at.as_millis().saturating_add(1));
    Timestamp::from_millis(earliest_millis).max(api.now())
}

/// Stores corrections after the existing ones, a millisecond apart so that they keep their order.
/// The caller holds the [`lock_register`].
pub async fn store_corrections(
    api: &Api,
    existing: &Corrections,
    new: Vec<Correction>,
) -> Reply<Vec<CorrectionJson>> {
    let first_millis = next_correction_time(api, existing).as_millis();

    let mut stored = Vec::new();
    for (mut correction, millis) in new.into_iter().zip(first_millis..) {
        correction.id = format!("{}_{millis}", derive_record_id(&correction.displayed_name));
        correction.made_at = Some(Timestamp::from_millis(millis));

        let record = format!("company/{}", correction.id);
        set_fields(api, &record, correction.to_fields()).await?;
        stored.push(correction_json(&correction));
    }
    Ok(stored)
}

/// Lists all corrections, newest first.
pub async fn corrections_list(api: Api, _: ListCorrections) -> Reply<Items<CorrectionJson>> {
    let books = believed_books(&api).await?;
    let newest_first = books.corrections.all().iter().rev();
    Ok(newest_first
        .map(|correction| describe_correction(correction, &books))
        .collect())
}

/// Undoes one correction, and returns it.
pub async fn corrections_undo(
    api: Api,
    UndoCorrection { id }: UndoCorrection,
) -> Reply<CorrectionJson> {
    let _lock = lock_register(&api).await;
    let books = believed_books(&api).await?;
    let correction = books
        .corrections
        .all()
        .iter()
        .find(|correction| correction.id == id)
        .ok_or(NodeRefusal::NoCorrection { id })?;

    undo_correction(&api, correction).await?;
    Ok(describe_correction(correction, &books))
}

/// Finds a payment by the id of its record, and describes its payee and its category.
fn find_payment_guess(books: &Books, id: &str) -> Reply<PaymentGuessJson> {
    let has_id = |payment: &&Payment| &*payment.record == id;

    if let Some(debit) = books.payments.iter().chain(&books.excluded).find(has_id) {
        Ok(debit_guess_json(debit))
    } else if let Some(refund) = books.refunds.iter().find(has_id) {
        Ok(PaymentGuessJson {
            credit: true,
            ..debit_guess_json(refund)
        })
    } else if let Some(income) = books.income.iter().find(has_id) {
        Ok(PaymentGuessJson {
            category: INCOME.to_owned(),
            credit: true,
            ..debit_guess_json(income)
        })
    } else {
        Err(NodeRefusal::NoPayment { id: id.to_owned() }.into())
    }
}

fn debit_guess_json(payment: &Payment) -> PaymentGuessJson {
    PaymentGuessJson {
        payee: payment.payee.as_ref().map(|payee| payee.name.clone()),
        category: payment.category.to_owned(),
        guessed: payment.is_guessed,
        credit: false,
    }
}

/// Shows the category of one payment, and whether Allod guessed it.
pub async fn payment_guess(
    api: Api,
    ShowPaymentCategory { id }: ShowPaymentCategory,
) -> Reply<PaymentGuessJson> {
    let books = believed_books(&api).await?;
    find_payment_guess(&books, &id)
}

/// Sets the category of one payment. Only a credit can be income.
pub async fn payment_category(api: Api, request: SetPaymentCategory) -> Reply<CorrectionJson> {
    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load_without_peers(&api).await?;
    let guess = find_payment_guess(&sources.books, &request.id)?;
    let category = if guess.credit && request.category == INCOME {
        INCOME
    } else {
        require_category(&request.category)?
    };

    let register = sources.register();
    let change = Change::Payment(request.id, category);
    let correction = match guess.payee.and_then(|payee| register.find_payee(&payee)) {
        Some(entry) => entry.new_correction(change),
        None => CompanyEntry::default().new_correction(change),
    };

    let mut stored = store_corrections(&api, &sources.books.corrections, vec![correction]).await?;
    Ok(stored.remove(0))
}
