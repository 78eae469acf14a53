//! Joins cancellations with the payments: which contract one ends, and whether a debit follows.

use std::{cmp::Reverse, collections::HashMap};

use allod_api::{
    CancellingJson, CompanyJson, ContractKind, ContractNotice, Day, NoticeRequest, RightWord,
    RunningJson, ShowCancelling, StepKind, addressee_id,
};
use allod_app::{
    books::books,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_core::country;
use allod_finance::{Books, Payment, contracts::Contract, days_between};
use allod_messages::{
    insights::decimal_text,
    letters::{contracts, refusal::LetterRefusal, standing},
};
use allod_protocol::step::command;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    listing::{over_allod, today},
    store,
};
use crate::companies::lookup;

/// A contract whose payments are at least this many days apart is paid once a year.
const YEARLY_DAYS: i64 = 350;

pub async fn letter_contracts(
    api: Api,
    ShowCancelling { who }: ShowCancelling,
) -> Reply<CancellingJson> {
    let company = lookup::one(&api, &who).await?;
    let books = books(&api).await?;
    let running = |contract: &Contract| RunningJson {
        price: decimal_text(contract.price),
        currency: contract.currency.clone(),
        renews: renews(contract),
    };
    Ok(CancellingJson {
        guess: company
            .guess
            .category
            .as_deref()
            .and_then(ContractKind::from_category),
        country: country::find_code(&load_sender(&api).await?.country)
            .unwrap_or_default()
            .to_owned(),
        contracts: contracts_of(&company.ids, &books)
            .into_iter()
            .map(running)
            .collect(),
        company: company.who.with_contract_addresses(),
        today: today(&api),
    })
}

fn contracts_of<'b>(ids: &[String], books: &'b Books) -> Vec<&'b Contract> {
    let is_its = |contract: &&Contract| ids.contains(&addressee_id("", &contract.name));
    books.contracts.iter().filter(is_its).collect()
}

fn renews(contract: &Contract) -> Option<Day> {
    (days_between(contract.last_day, contract.next_day) >= YEARLY_DAYS)
        .then(|| contract.next_day.into())
}

/// Finds the contract among the company's payments.
///
/// # Errors
/// `letter-which-contract` if it has several, and the price names none of them.
pub async fn notice(
    asked: &NoticeRequest,
    api: &Api,
    company: &CompanyJson,
    country: String,
) -> Reply<ContractNotice> {
    let books = books(api).await?;
    let all = contracts_of(&company.ids, &books);
    let price = asked.price.replace(',', ".").parse::<Decimal>().ok();
    let contract = match (
        all.iter().find(|contract| Some(contract.price) == price),
        all.as_slice(),
    ) {
        (None, []) => None,
        (Some(contract), _) | (None, [contract]) => Some(*contract),
        (None, _) => {
            let prices = all
                .iter()
                .map(|contract| decimal_text(contract.price))
                .join(", ");
            return Err(LetterRefusal::WhichContract {
                peer: company.who.company.clone(),
                prices,
            }
            .into());
        }
    };

    let mut notice = ContractNotice {
        kind: asked.kind,
        country,
        ..ContractNotice::default()
    };
    if contracts::find_rule(&notice).is_some_and(|rule| rule.shorter.is_some()) {
        asked.reason.trim().clone_into(&mut notice.reason);
    }

    if let Some(contract) = contract {
        notice.renews = renews(contract);
        if all.len() > 1 || has_purchases(contract, &books) {
            notice.price = contract.price.to_string();
        }
    }
    Ok(notice)
}

/// Whether its payee was paid more often in a year than the contract explains.
fn has_purchases(contract: &Contract, books: &Books) -> bool {
    let recent = books
        .payments
        .iter()
        .rev()
        .take_while(|paid| days_between(paid.day, contract.last_day) < YEARLY_DAYS);
    let count = recent
        .filter(|paid| {
            paid.payee
                .as_ref()
                .is_some_and(|payee| payee.name == contract.name)
        })
        .count();

    // A short month must not look like a purchase, so two more are allowed.
    i64::try_from(count).unwrap_or(i64::MAX)
        > 366 / days_between(contract.last_day, contract.next_day).max(1) + 2
}

/// A cancellation that went out, and that was neither refused nor taken back.
pub struct Cancellation {
    pub request: String,
    pub who: String,
    pub sent: Day,
    /// The contract's last day, if the person or the rule tells it.
    pub last_day: Option<Day>,
    /// The person said that day, so it is not an estimate.
    pub is_sure: bool,
    /// The ids of the company, which follow a rename or a merge.
    ids: Vec<String>,
    price: Option<Decimal>,
}

impl Cancellation {
    /// All of them, by letter and over Allod, the newest first.
    pub async fn all(api: &Api, books: &Books) -> Reply<Vec<Self>> {
        let mut all = Vec::new();
        let today = today(api);

        for letter in store::all(api, "")
            .await?
            .into_iter()
            .filter(|letter| letter.right == RightWord::Cancel)
        {
            let Some(posted) = letter.last_posted(StepKind::Request) else {
                continue;
            };
            if !standing::compute(&letter, today).state.is_void() {
                let price = letter
                    .notice
                    .as_ref()
                    .and_then(|notice| notice.price.parse().ok());
                let sent = posted.sent.on;
                let last_day = standing::last_day(&letter, today);
                let is_sure = letter.stated_end().is_some();

                // A company that was taken off the list is still known by its id.
                let id = letter.addressee();
                let (who, ids) = lookup::names(api, &id)
                    .await
                    .unwrap_or((letter.who, vec![id]));
                all.push(Self {
                    request: letter.request,
                    who,
                    sent,
                    last_day,
                    is_sure,
                    ids,
                    price,
                });
            }
        }
        for one in over_allod(api, Some(true)).await? {
            if one.right != RightWord::Cancel || one.state.is_void() {
                continue;
            }

            // A peer chose its own name, so only a merge ties it to payments.
            let Ok(peer) = api
                .output(command::Peer {
                    name: one.who.clone(),
                })
                .await
            else {
                continue;
            };

            let Ok((who, ids)) = lookup::names(api, &peer.id.long()).await else {
                continue;
            };

            let sent = Day::from_timestamp(one.asked.0);
            let price = match contracts_of(&ids, books)[..] {
                [] => None,
                [contract] => has_purchases(contract, books).then_some(contract.price),
                // Its words do not tell Allod which of them it ends.
                _ => continue,
            };
            all.push(Self {
                request: one.request,
                who,
                sent,
                last_day: None,
                is_sure: false,
                ids,
                price,
            });
        }
        all.sort_by_key(|one| Reverse(one.sent));
        Ok(all)
    }

    fn is_of(&self, payee: &str, amount: Decimal) -> bool {
        self.price.is_none_or(|price| price == amount)
            && self.ids.contains(&addressee_id("", payee))
    }

    /// Whether it went to the company with these ids.
    pub fn went_to(&self, ids: &[String]) -> bool {
        self.ids.iter().any(|id| ids.contains(id))
    }

    pub fn ends(&self, contract: &Contract) -> bool {
        let mut prices =
            std::iter::once(contract.price).chain(contract.price_rise.map(|(before, _)| before));
        prices.any(|price| self.is_of(&contract.name, price))
    }

    /// The newest payment after the last day. If that day is not known, the newest after the
    /// cancellation.
    pub fn debit<'b>(&self, books: &'b Books) -> Option<&'b Payment> {
        let after = self.last_day.unwrap_or(self.sent).date();
        let later = books
            .payments
            .iter()
            .rev()
            .take_while(|paid| paid.day > after);
        let mut priced = later.filter(|paid| self.price.is_none_or(|price| price == paid.amount));
        let mut is_its = HashMap::new();
        priced.find(|paid| {
            let Some(payee) = &paid.payee else {
                return false;
            };
            *is_its
                .entry(&payee.key)
                .or_insert_with(|| self.is_of(&payee.name, paid.amount))
        })
    }
}
