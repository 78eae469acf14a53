//! Reads the rows of bank statements, and classifies each as spending, income or a transfer.

use std::{collections::HashMap, sync::Arc};

use allod_formats::payee::{self, Payee, Texts, means::Means};
use jiff::tz::TimeZone;
use rust_decimal::Decimal;

use super::{
    CARD, Payment, amount,
    corrections::typed_category,
    day, label,
    label::{Label, Party},
    labels::{Labels, Reading},
    owner::Owner,
    row::{Row, compact},
};

/// The most currencies, since each gets its own sums and chart. The person's rows and companies'
/// rows count separately.
const CURRENCIES_MAX: usize = 48;

/// How a movement is classified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Spent,
    Refund,
    /// A credit that is not a refund.
    Income,
    /// Either end of a transfer between the owner's accounts, or the payout of a loan.
    Own,
    /// Either end of a card repayment, unless the card's own payments were imported.
    Repayment,
    /// A repayment of card payments that are counted individually.
    Repaid,
}

pub(super) struct Movement {
    /// Its amount is positive for both debits and credits.
    pub(super) payment: Payment,
    pub(super) is_credit: bool,
    /// Whether the person gave a category to this very payment, and not to its payee.
    pub(super) has_own_category: bool,
    /// Whether the person said that this very credit is a refund.
    pub(super) is_said_refund: bool,
    pub(super) role: Role,
    pub(super) label: Arc<Label>,
    /// The index of its account or file in [`Movements::ledgers`].
    pub(super) ledger: usize,
    /// The company that listed it, if it comes from a gift or an answer.
    pub(super) company: Option<Arc<str>>,
    /// Few movements have any, and all of them are in memory at once.
    numbers: Option<Box<Numbers>>,
}

/// The accounts that a movement may name, each as a [`number`].
struct Numbers {
    other_account: String,
    /// The description, if it may hold the IBAN that a transfer went to.
    in_label: String,
}

impl Movement {
    /// The counterparty's account as a [`number`], or an empty text.
    pub(super) fn other_account(&self) -> &str {
        self.numbers
            .as_ref()
            .map_or("", |numbers| &numbers.other_account)
    }

    fn number_in_label(&self) -> &str {
        self.numbers
            .as_ref()
            .map_or("", |numbers| &numbers.in_label)
    }

    /// Whether this company listed it, or its payee has a word of the company's name.
    pub(super) fn is_from(&self, company: &str) -> bool {
        let name = payee::key(company);
        let is_named = |payee: &Arc<Payee>| {
            payee
                .key
                .split(' ')
                .any(|word| name.split(' ').any(|own| own == word))
        };
        self.company.as_deref() == Some(company)
            || self.payment.payee.as_ref().is_some_and(is_named)
    }

    /// Whether the two may be in the same currency. A file often names none.
    pub(super) fn has_currency_of(&self, other: &Self) -> bool {
        let one = &self.payment.currency;
        let other = &other.payment.currency;
        one == other || one.is_empty() || other.is_empty()
    }
}

pub(super) struct Ledger {
    /// The account as a [`number`]. It is empty for a file.
    pub(super) account: String,
    /// The account as it is written, and the file that first showed it.
    pub(super) names: [String; 2],
}

#[derive(Default)]
pub(super) struct Movements {
    pub(super) all: Vec<Movement>,
    pub(super) ledgers: Vec<Ledger>,
    /// The number of rows that were left out because of [`CURRENCIES_MAX`].
    pub(super) skipped: u64,
    places: HashMap<String, usize>,
    labels: Labels,
    currencies: [Vec<Arc<str>>; 2],
}

impl Movements {
    /// Adds a row if it has an amount and a day. `company` is set if a company listed it.
    pub(super) fn add(
        &mut self,
        row: &Row,
        company: Option<&str>,
        owner: &mut Owner,
        zone: &TimeZone,
    ) -> Option<()> {
        let signed = amount(row.label("amount")).filter(|amount| !amount.is_zero())?;
        let day = ["date", "at", "value_date"]
            .iter()
            .find_map(|field| day(row.label(field), zone))?;
        let currency = self.currency(row.label("currency"), company.is_some())?;
        let is_credit = signed > Decimal::ZERO;
        let texts = Texts::of(|field| row.label(field), is_credit, owner.country);
        let Reading {
            label,
            payee,
            category,
            paid_by,
            is_filed_as_savings,
        } = self.labels.read(&texts, owner);
        let description = texts.description;
        let is_charge = matches!(category, "cash" | "bank");
        let is_own = label.means != Means::Card
            && !is_charge
            && (label.party == Party::Owner || label.is_savings);

        // QIF marks a transfer between the owner's accounts with the other account in brackets as
        // its category.
        let other = row.text("counterparty_account");
        let is_marked = company.is_none()
            && !other.is_empty()
            && row.text("category").starts_with(&format!("[{other}]"));
        let role = match is_credit {
            _ if is_marked && label::is_card_account(other) => Role::Repayment,
            _ if is_marked && !label::is_not_savings(other) => Role::Own,
            _ if (label.is_repayment || category == CARD) && !is_charge && company.is_none() => {
                Role::Repayment
            }
            _ if is_own || is_filed_as_savings => Role::Own,
            true if label.is_borrowed => Role::Own,
            true => Role::Income,
            false => Role::Spent,
        };

        let may_name_account =
            matches!(label.means, Means::Transfer | Means::Unknown) && !is_charge;
        let has_digits = description.bytes().filter(u8::is_ascii_digit).count() >= 10;
        let ledger = self.ledger(row, company.is_none().then_some(owner));
        let typed = typed_category(row);
        let other_account = compact(row.label("counterparty_account"));
        let in_label = if may_name_account && has_digits {
            compact(description)
        } else {
            String::new()
        };
        let has_numbers = !other_account.is_empty() || !in_label.is_empty();

        self.all.push(Movement {
            payment: Payment {
                record: row.id.as_str().into(),
                day,
                amount: signed.abs(),
                currency,
                payee,
                category: typed.unwrap_or(category),
                is_guessed: typed.is_none(),
                is_foreign: company.is_some(),
                means: paid_by,
            },
            is_credit,
            has_own_category: typed.is_some(),
            is_said_refund: false,
            role,
            label,
            ledger,
            company: company.map(Into::into),
            numbers: has_numbers.then(|| {
                Box::new(Numbers {
                    other_account,
                    in_label,
                })
            }),
        });
        Some(())
    }

    fn currency(&mut self, written: &str, is_foreign: bool) -> Option<Arc<str>> {
        let currency = match written.trim() {
            "€" => "EUR".to_owned(),
            "£" => "GBP".to_owned(),
            code => code.to_uppercase(),
        };
        let known = &mut self.currencies[usize::from(is_foreign)];
        if let Some(shared) = known.iter().find(|known| ***known == *currency) {
            return Some(Arc::clone(shared));
        }
        if known.len() == CURRENCIES_MAX {
            self.skipped += 1;
            return None;
        }

        known.push(currency.into());
        known.last().cloned()
    }

    /// Returns the index of a row's ledger. Its account is the owner's, unless a company listed the
    /// row.
    fn ledger(&mut self, row: &Row, owner: Option<&mut Owner>) -> usize {
        let written = if owner.is_some() {
            row.label("account")
        } else {
            ""
        };
        let account = compact(written);
        let name = if account.is_empty() {
            &row.source
        } else {
            &account
        };
        if let Some(place) = self.places.get(name) {
            return *place;
        }

        self.places.insert(name.clone(), self.ledgers.len());
        if let Some(owner) = owner {
            owner.add_account(written);
        }

        self.ledgers.push(Ledger {
            account,
            names: [written.to_owned(), row.source.clone()],
        });
        self.ledgers.len() - 1
    }

    /// Uses what is known only after the last row: which payees are companies, and which accounts
    /// are the owner's.
    pub(super) fn finish(&mut self, owner: &Owner) {
        let labels = std::mem::take(&mut self.labels);
        self.all
            .iter_mut()
            .filter_map(|one| one.payment.payee.as_mut())
            .for_each(|payee| labels.update(payee));
        for one in self
            .all
            .iter_mut()
            .filter(|one| matches!(one.role, Role::Spent | Role::Income))
        {
            let here = &self.ledgers[one.ledger].account;
            // A label may hold the IBAN of the account that paid, so it decides only if it names
            // nobody else.
            let is_in_label = !matches!(one.label.party, Party::Other(_))
                && owner.has_iban_in(one.number_in_label(), here);
            let is_charge =
                matches!(one.payment.category, "cash" | "bank") || one.label.means == Means::Card;
            if is_in_label
                || (!is_charge
                    && one.other_account() != here
                    && owner.has_account(one.other_account()))
            {
                one.role = Role::Own;
            }
        }
    }
}
