//! Links cancellations to the person's payments: which contract a cancellation ends, and whether
//! the company still debits afterwards.

use std::{cmp::Reverse, collections::HashMap};

use allod_api::{
    CancellingJson, CompanyJson, ContractKind, ContractNotice, Day, NoticeRequest, Proceeding,
    RequestJson, RightWord, RunningJson, ShowCancelling, StepKind, addressee_id,
};
use allod_finance::{Books, Payment, contracts::Contract};
use allod_handlers::{
    index::with_index,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_household_wording::{
    insights::decimal_text,
    letters::{contracts, refusal::LetterRefusal, standing},
};
use allod_protocol::step::command;
use allod_runtime::country;
use allod_text::time_text::days_between;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{listing::list_sent_over_allod, store};
use crate::{
    bills::{
        contract_document::{ContractDocument, printed_renewal},
        listing::load_listing,
    },
    collected_statements::believed_books,
    companies::lookup,
    contract_notes::{self, NoteSubject},
    today,
};

/// A contract whose payments are at least this many days apart is paid once a year.
const YEARLY_DAYS: i64 = 350;

/// Returns what the cancellation form needs: the company, its running contracts and the person's
/// country.
pub async fn letter_contracts(
    api: Api,
    ShowCancelling { who }: ShowCancelling,
) -> Reply<CancellingJson> {
    let company = lookup::find_company(&api, &who).await?;
    let books = believed_books(&api).await?;
    let sender = load_sender(&api).await?;

    let category = company.guess.category.as_deref();
    let country = country::find_code(&sender.country).unwrap_or_default();
    let mut contracts = Vec::new();
    for contract in contracts_with_company(&company.ids, &books) {
        contracts.push(RunningJson {
            price: decimal_text(contract.price),
            currency: contract.currency.clone(),
            renews: load_yearly_renewal(&api, &books, &company.ids, contract).await?,
        });
    }

    Ok(CancellingJson {
        guess: category.and_then(ContractKind::from_category),
        country: country.to_owned(),
        contracts,
        company: company.who.with_contract_addresses(),
        today: today(&api),
    })
}

fn contracts_with_company<'b>(company_ids: &[String], books: &'b Books) -> Vec<&'b Contract> {
    books
        .contracts
        .iter()
        .filter(|contract| company_ids.contains(&addressee_id("", &contract.name)))
        .collect()
}

/// The renewal date that the person set, or else the one on the newest bill, or else the day of the
/// next payment if the contract is paid once a year.
async fn load_yearly_renewal(
    api: &Api,
    books: &Books,
    company_ids: &[String],
    contract: &Contract,
) -> Reply<Option<Day>> {
    let subject = NoteSubject {
        contract,
        quote_request: None,
    };
    let note = contract_notes::load_notes(api, books, &[subject])
        .await?
        .pop();
    let stated = match note.and_then(|note| note.renews) {
        Some(day) => Some(day),
        None => load_printed_renewal(api, books, company_ids, contract).await?,
    };
    if let Some(day) = stated {
        let next = contract_notes::next_anniversary(day, today(api).date());
        return Ok(Some(next.into()));
    }

    let is_yearly = days_between(contract.last_day, contract.next_day) >= YEARLY_DAYS;
    Ok(is_yearly.then(|| contract.next_day.into()))
}

/// The renewal date that the contract's newest confirmed bill prints.
async fn load_printed_renewal(
    api: &Api,
    books: &Books,
    company_ids: &[String],
    contract: &Contract,
) -> Reply<Option<Date>> {
    let contract_count = contracts_with_company(company_ids, books).len();
    let day = today(api).date();
    let listing = load_listing(api).await?;
    let newest = listing
        .documents
        .iter()
        .filter_map(|listed| ContractDocument::read(listed, day))
        .filter(|document| company_ids.contains(&document.company_id))
        .find(|document| document.is_bill_for(contract.price, contract_count));

    match newest {
        Some(bill) => with_index(api, move |index| printed_renewal(index, &bill.path)).await,
        None => Ok(None),
    }
}

/// Builds the notice that identifies the cancelled contract, from the payments to the company.
///
/// # Errors
/// `letter-which-contract` if the company has several contracts, and none has the requested price.
pub async fn build_contract_notice(
    request: &NoticeRequest,
    api: &Api,
    company: &CompanyJson,
    country: String,
) -> Reply<ContractNotice> {
    let books = believed_books(api).await?;
    let candidates = contracts_with_company(&company.ids, &books);
    let contract = select_contract(&candidates, &request.price, company)?;

    let mut notice = ContractNotice {
        kind: request.kind,
        country,
        ..ContractNotice::default()
    };

    // The person's reason is disclosed only where it can shorten the notice period.
    if contracts::find_rule(&notice).is_some_and(|rule| rule.shorter.is_some()) {
        request.reason.trim().clone_into(&mut notice.reason);
    }

    if let Some(contract) = contract {
        notice.renews = load_yearly_renewal(api, &books, &company.ids, contract).await?;

        // The price sets this contract's debits apart from other payments to the company.
        if candidates.len() > 1 || has_other_purchases(contract, &books) {
            notice.price = contract.price.to_string();
        }
    }
    Ok(notice)
}

/// Picks the contract with the price that the person typed, or else the only one.
fn select_contract<'b>(
    candidates: &[&'b Contract],
    typed_price: &str,
    company: &CompanyJson,
) -> Result<Option<&'b Contract>, LetterRefusal> {
    let price = typed_price.replace(',', ".").parse::<Decimal>().ok();
    if let Some(contract) = candidates
        .iter()
        .find(|contract| Some(contract.price) == price)
    {
        return Ok(Some(contract));
    }

    match candidates {
        [] => Ok(None),
        [only] => Ok(Some(only)),
        _ => Err(LetterRefusal::WhichContract {
            peer: company.who.company.clone(),
            prices: candidates
                .iter()
                .map(|contract| decimal_text(contract.price))
                .join(", "),
        }),
    }
}

/// Whether the contract's payee was paid more often in a year than the contract explains.
fn has_other_purchases(contract: &Contract, books: &Books) -> bool {
    let payment_count = books
        .payments
        .iter()
        .rev()
        .take_while(|payment| days_between(payment.day, contract.last_day) < YEARLY_DAYS)
        .filter_map(|payment| payment.payee.as_ref())
        .filter(|payee| payee.name == contract.name)
        .count();

    // A short month must not look like a purchase, so two more payments are allowed.
    let period_days = days_between(contract.last_day, contract.next_day).max(1);
    let expected_max = 366 / period_days + 2;
    i64::try_from(payment_count).unwrap_or(i64::MAX) > expected_max
}

/// A cancellation that was sent, and was neither refused nor withdrawn.
pub struct Cancellation {
    /// The id of the request that carries it.
    pub request: String,
    /// The company's name.
    pub who: String,
    pub sent_on: Day,
    /// The contract's last day, if the person stated it or the law determines it.
    pub last_day: Option<Day>,
    /// Whether the person stated `last_day`, so that it is not an estimate.
    pub is_last_day_stated: bool,
    /// All ids of the company, including those from before a rename or a merge.
    company_ids: Vec<String>,
    /// The contract's price, if the company receives other payments too.
    price: Option<Decimal>,
}

impl Cancellation {
    /// Loads all cancellations, by letter and over Allod, the newest first.
    pub async fn load_all(api: &Api, books: &Books) -> Reply<Vec<Self>> {
        let today = today(api);
        let mut cancellations = Vec::new();

        for proceeding in store::load_all(api).await? {
            cancellations.extend(Self::from_letter(api, proceeding, today).await);
        }
        for request in list_sent_over_allod(api).await? {
            cancellations.extend(Self::from_allod_request(api, request, books).await);
        }

        cancellations.sort_by_key(|cancellation| Reverse(cancellation.sent_on));
        Ok(cancellations)
    }

    /// Returns `None` unless the request is a cancellation that was sent and still stands.
    async fn from_letter(api: &Api, proceeding: Proceeding, today: Day) -> Option<Self> {
        if proceeding.right != RightWord::Cancel {
            return None;
        }
        let sent_on = proceeding.last_posted(StepKind::Request)?.sent.on;
        if standing::compute(&proceeding, today).state.is_void() {
            return None;
        }

        let price = proceeding
            .notice
            .as_ref()
            .and_then(|notice| notice.price.parse().ok());
        let last_day = standing::last_day(&proceeding, today);
        let is_last_day_stated = proceeding.stated_end().is_some();

        // A company that was removed from the register is still known by its id.
        let company_id = proceeding.addressee();
        let (who, company_ids) = lookup::find_name_and_ids(api, &company_id)
            .await
            .unwrap_or((proceeding.who, vec![company_id]));

        Some(Self {
            request: proceeding.request,
            who,
            sent_on,
            last_day,
            is_last_day_stated,
            company_ids,
            price,
        })
    }

    /// Returns `None` unless the request is a cancellation that still stands, and it is clear which
    /// contract it ends.
    async fn from_allod_request(api: &Api, request: RequestJson, books: &Books) -> Option<Self> {
        if request.right != RightWord::Cancel || request.state.is_void() {
            return None;
        }

        // A peer chooses its own name, so only a merge in the register ties it to payments.
        let name = request.who.clone();
        let peer = api.output(command::Peer { name: name.into() }).await.ok()?;
        let (who, company_ids) = lookup::find_name_and_ids(api, &peer.id.to_full_string())
            .await
            .ok()?;

        let price = match contracts_with_company(&company_ids, books)[..] {
            [] => None,
            [contract] => has_other_purchases(contract, books).then_some(contract.price),
            // The request's free text does not show which of several contracts it ends.
            _ => return None,
        };

        Some(Self {
            request: request.request,
            who,
            sent_on: Day::from_timestamp(request.asked.0),
            last_day: None,
            is_last_day_stated: false,
            company_ids,
            price,
        })
    }

    /// Whether a payment of `amount` to `payee` belongs to the cancelled contract.
    fn matches_payment(&self, payee: &str, amount: Decimal) -> bool {
        self.price.is_none_or(|price| price == amount)
            && self.company_ids.contains(&addressee_id("", payee))
    }

    /// Whether it was sent to the company with these ids.
    pub fn was_sent_to(&self, company_ids: &[String]) -> bool {
        self.company_ids.iter().any(|id| company_ids.contains(id))
    }

    /// Whether it ends this contract, at its present price or at the price before the last rise.
    pub fn ends_contract(&self, contract: &Contract) -> bool {
        self.matches_payment(&contract.name, contract.price)
            || contract
                .price_rise
                .is_some_and(|(former_price, _)| self.matches_payment(&contract.name, former_price))
    }

    /// Finds the newest payment after the contract's last day or, if that day is unknown, after the
    /// cancellation was sent.
    pub fn find_later_debit<'b>(&self, books: &'b Books) -> Option<&'b Payment> {
        let end = self.last_day.unwrap_or(self.sent_on).date();
        let later_payments = books
            .payments
            .iter()
            .rev()
            .take_while(|payment| payment.day > end)
            .filter(|payment| self.price.is_none_or(|price| price == payment.amount));

        // Many payments share a payee, whose id is derived only once.
        let mut match_cache = HashMap::new();
        for payment in later_payments {
            let Some(payee) = &payment.payee else {
                continue;
            };

            let is_match = *match_cache
                .entry(&payee.key)
                .or_insert_with(|| self.matches_payment(&payee.name, payment.amount));
            if is_match {
                return Some(payment);
            }
        }
        None
    }
}
