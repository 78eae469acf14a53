//! What a chosen offer does to the contracts: it begins one, and ends the one that it replaces.
//!
//! The new contract counts once the switch is done or its first payment shows, and the old one
//! stops counting at that moment. So the total never has both, and never neither.

use allod_api::{Means, PriceSource, SwitchStage, addressee_id};
use allod_finance::{
    Books, Payment,
    contracts::{Contract, MISSED_DAYS},
    corrections::parse_category,
    payee::category::OTHER,
};
use allod_handlers::{
    relays,
    server::{Api, Reply},
};
use allod_protocol::{model::relay::Category, step::command};
use allod_runtime::system::BoxFuture;
use allod_text::{
    names,
    rhythm::Rhythm,
    sender_names::{first_label, name_key},
    time_text::days_between,
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::record::{Choice, Record, is_denied};
use crate::companies::peer_cache;

/// An old contract that is paid more than this many days after the new one began has not ended.
const FINAL_BILL_DAYS: i64 = 45;
/// Two payments that are further apart than this show a slower rhythm than the offer's.
const MONTH_DAYS_MAX: i64 = 45;

/// How another module loads the chosen offers, the oldest first.
pub struct ChosenOffers(
    pub for<'a> fn(&'a Api, &'a Books) -> BoxFuture<'a, Reply<Vec<ChosenOffer>>>,
);

/// Applies a chosen offer. `records` begin with the contracts of the books, in their order.
pub fn apply_offer(records: &mut Vec<Record>, books: &Books, offer: &ChosenOffer) {
    let is_done = offer.stage == SwitchStage::Done;
    if let Some(old) = offer.replaces
        && is_named_like_seller(&records[old].observed.name, offer)
    {
        change_tariff(&mut records[old], offer);
        return;
    }

    let payments = find_new_payments(books, offer);
    let first_paid = payments.first().map(|index| books.payments[*index].day);
    let has_begun = is_done || first_paid.is_some();
    if has_begun {
        begin_contract(records, books, offer, &payments);
    }

    if let Some(old) = offer.replaces {
        let old = &mut records[old];
        old.replaced_by = Some(offer.quote_request.clone());
        old.is_switched = has_begun && has_stopped(&old.observed, offer.chosen_on, first_paid);
    }
}

/// Whether a payee's name begins with the seller's name or domain, or the other way round.
fn is_named_like_seller(payee: &str, offer: &ChosenOffer) -> bool {
    let seller = if offer.is_typed {
        offer.seller.as_str()
    } else {
        first_label(&offer.seller)
    };
    let begins_with = |name: &str, start: &str| {
        let start = name_key(start);
        let mut letters = String::new();
        name.split_whitespace().any(|word| {
            letters.push_str(&name_key(word));
            !start.is_empty() && letters == start
        })
    };
    begins_with(&names::key(payee), seller) || begins_with(&names::key(seller), payee)
}

/// Applies an offer of the company that the person pays already, whose contract goes on.
fn change_tariff(record: &mut Record, offer: &ChosenOffer) {
    if record.observed.last_day > offer.chosen_on {
        return;
    }
    if offer.stage == SwitchStage::Chosen {
        record.replaced_by = Some(offer.quote_request.clone());
        return;
    }

    if let (Some(price), Some(rhythm)) = (offer.price, offer.rhythm)
        && offer.currency == record.terms.currency
    {
        let yearly = price * Decimal::from(rhythm.per_year());
        let price = (yearly / Decimal::from(record.terms.per_year.max(1))).round_dp(2);
        record.set_price(
            price,
            offer.chosen_on,
            PriceSource::Offer,
            &offer.quote_request,
        );
        record.terms.price_rise = None;
    }
}

/// Whether nothing but a final bill was paid for a contract since its successor began.
fn has_stopped(old: &Contract, chosen_on: Date, first_paid: Option<Date>) -> bool {
    // A payment for a quarter or longer is a renewal, and never a final bill.
    if old.rhythm.per_year() <= 4 {
        return old.last_day <= chosen_on;
    }
    days_between(first_paid.unwrap_or(chosen_on), old.last_day) <= FINAL_BILL_DAYS
}

/// Finds the positions of the payments to the chosen seller, the oldest first.
///
/// The payee has the seller's name. Or else the seller has confirmed, and it is the only new payee
/// that debits the person in the offer's category. A name that a seller chose never leads to
/// somebody who was paid before.
fn find_new_payments(books: &Books, offer: &ChosenOffer) -> Vec<usize> {
    let Some(rhythm) = offer.rhythm else {
        return Vec::new();
    };
    let payments = &books.payments;
    let start = payments.partition_point(|payment| payment.day < offer.chosen_on);
    let is_of_older_contract = |index: &usize| {
        books.contracts.iter().any(|contract| {
            contract.payments.first().is_some_and(|it| *it < start)
                && contract.payments.binary_search(index).is_ok()
        })
    };
    let is_new_payee = |first: &Payment| {
        let mut earlier = payments[..start].iter();
        earlier.all(|payment| payment.payee_name() != first.payee_name())
    };

    let by_payee = (start..payments.len())
        .filter(|index| payments[*index].payee.is_some())
        .into_group_map_by(|index| payments[*index].payee_name());

    let mut by_name = Vec::new();
    let mut by_category = Vec::new();
    for (name, mut positions) in by_payee {
        let first = &payments[positions[0]];
        if days_between(offer.chosen_on, first.day) > first_payment_days(rhythm) {
            continue;
        }

        if is_named_like_seller(name, offer) {
            if offer.is_typed || is_new_payee(first) {
                positions.retain(|index| !is_of_older_contract(index));
                by_name.push(positions);
            }
        } else if offer.stage != SwitchStage::Chosen
            && is_debit_for(books, &positions, offer)
            && is_new_payee(first)
        {
            by_category.push(positions);
        }
    }

    by_name.retain(|positions| !positions.is_empty());
    match by_name.into_iter().min() {
        Some(positions) => positions,
        None => by_category.into_iter().exactly_one().unwrap_or_default(),
    }
}

/// Whether these payments begin with a direct debit for the kind of thing that was offered.
fn is_debit_for(books: &Books, positions: &[usize], offer: &ChosenOffer) -> bool {
    let first = &books.payments[positions[0]];
    first.means == Some(Means::DirectDebit)
        && first.category != OTHER
        && first.category == offer.category.as_str()
        && Contract::assume(&books.payments, &positions[..1], Rhythm::Months(1))
            .is_some_and(|contract| !contract.is_water())
}

/// The most days from a choice to the first payment. A yearly contract may only begin when the old
/// one has run out.
fn first_payment_days(rhythm: Rhythm) -> i64 {
    if rhythm == Rhythm::Months(12) {
        366
    } else {
        FIRST_PAYMENT_DAYS
    }
}

/// Ties the offer to the record that has its `payments`, or else adds one.
fn begin_contract(
    records: &mut Vec<Record>,
    books: &Books,
    offer: &ChosenOffer,
    payments: &[usize],
) {
    let Some(rhythm) = offer.rhythm else {
        return;
    };

    let known = records.iter().position(|record| {
        let last = record.observed.payments.last();
        last.is_some_and(|index| payments.contains(index))
    });
    let position = match known {
        Some(position) => position,
        None => {
            let record = if payments.is_empty() {
                let old = offer.replaces.map(|old| &records[old].terms);
                build_unpaid(books, offer, rhythm, old)
            } else {
                build_paid(books, payments, rhythm)
            };
            let Some(record) = record else {
                return;
            };
            records.push(record);
            records.len() - 1
        }
    };

    let record = &mut records[position];
    if record.terms.category == OTHER {
        record.terms.category = parse_category(offer.category.as_str()).unwrap_or(OTHER);
    }
    record.choice = Some(Choice {
        quote_request: offer.quote_request.clone(),
        day: offer.chosen_on,
        peer_id: offer.peer_id.clone(),
    });
}

/// For how many days the statements go on after `day`.
fn days_covered_after(books: &Books, day: Date) -> i64 {
    let mut payments = books.payments.iter();
    let newest = payments.rfind(|payment| !payment.is_from_company);
    newest.map_or(0, |payment| days_between(day, payment.day))
}

/// The record of a contract with too few payments to be detected, unless they have stopped.
fn build_paid(books: &Books, payments: &[usize], offered: Rhythm) -> Option<Record> {
    let day = |index: usize| books.payments[index].day;
    let (rhythm, late_days_max) = match *payments {
        [.., previous, last] => {
            let gap = days_between(day(previous), day(last));
            if gap > MONTH_DAYS_MAX {
                (Rhythm::nearest(gap), MONTH_DAYS_MAX)
            } else {
                (Rhythm::Months(1), MISSED_DAYS)
            }
        }
        // The second payment may come two months after the first.
        _ => (offered, MONTH_DAYS_MAX),
    };

    let contract = Contract::assume(&books.payments, payments, rhythm)?;
    let has_ended = days_covered_after(books, contract.next_day) > late_days_max;
    if has_ended || is_denied(books, &contract) {
        return None;
    }
    Some(Record::assumed(contract))
}

/// The record of a contract that only its offer shows, unless its first payment is long overdue.
fn build_unpaid(
    books: &Books,
    offer: &ChosenOffer,
    rhythm: Rhythm,
    old: Option<&Contract>,
) -> Option<Record> {
    if days_covered_after(books, offer.chosen_on) > first_payment_days(rhythm) {
        return None;
    }

    let (price, currency, source) = match (offer.price, old) {
        (Some(price), _) => (price, &offer.currency, PriceSource::Offer),
        (None, Some(old)) => {
            let price = old.yearly_cost() / Decimal::from(rhythm.per_year());
            (price.round_dp(2), &old.currency, PriceSource::Former)
        }
        (None, None) => (Decimal::ZERO, &offer.currency, PriceSource::Unknown),
    };
    let mut record = Record::assumed(Contract {
        key: names::key(&offer.seller),
        name: offer.seller.clone(),
        currency: currency.clone(),
        category: OTHER,
        rhythm,
        per_year: rhythm.per_year(),
        price,
        is_variable: false,
        last_day: offer.chosen_on,
        next_day: Rhythm::Months(1).add_intervals(offer.chosen_on, 1),
        statements_end: offer.chosen_on,
        price_rise: None,
        payments: Vec::new(),
    });

    record.source = source;
    record.source_id = Some(offer.quote_request.clone());
    record.company_id = match &offer.peer_id {
        _ if offer.is_typed => addressee_id("", &offer.seller),
        Some(peer_id) => peer_id.clone(),
        None => String::new(),
    };
    Some(record)
}

/// A supplier takes its first payment within this many days of the choice.
pub const FIRST_PAYMENT_DAYS: i64 = 120;

/// An offer that the user chose, and whose switch was not given up.
pub struct ChosenOffer {
    /// The id of its quote request.
    pub quote_request: String,
    pub category: Category,
    pub chosen_on: Date,
    pub stage: SwitchStage,
    /// The seller's name or domain.
    pub seller: String,
    /// Whether the user typed that name. Otherwise the seller chose it.
    pub is_typed: bool,
    /// The `c-` id of the seller, if it is connected.
    pub peer_id: Option<String>,
    pub currency: String,
    /// How often it is paid, or `None` for a purchase.
    pub rhythm: Option<Rhythm>,
    /// What one payment is, unless that depends on a usage which is not known.
    pub price: Option<Decimal>,
    /// The index in [`Books::contracts`] of the contract that it replaces.
    pub replaces: Option<usize>,
}

/// Whether offers can come: from the market of a relay, or from a connected company.
pub async fn has_offer_source(api: &Api, books: &Books) -> Reply<bool> {
    if !relays::own_relays::clients(api).await?.is_empty() {
        return Ok(true);
    }

    // Most screens ask this, so it must not read every relationship.
    let peers = peer_cache::load_peers(api, books).await?;
    Ok(peers.iter().any(|peer| {
        peer.kind == Some(command::NodeKind::Company) && peer.state == command::PeerState::Paired
    }))
}
