//! Reads the rows of bank statements, and classifies each as spending, income or a transfer.

use std::{
    borrow::Cow,
    collections::{BTreeSet, HashMap},
    sync::Arc,
};

use allod_api::Means;
use allod_text::{
    account::compact_reference,
    row::{Row, file_of_source},
    subfields,
    vocabulary::Direction,
};
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use super::{
    CARD, Payment,
    categories::typed_category,
    label::{self, Label, Party},
    label_cache::{LabelCache, ParsedTexts},
    owner::Owner,
    parse_amount, parse_day,
};
use crate::payee::{Payee, PaymentTexts, boilerplate::Boilerplates};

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

/// One row of a statement, while it is being classified.
pub(super) struct Movement {
    /// Its amount is positive for both debits and credits.
    pub(super) payment: Payment,
    pub(super) is_credit: bool,
    /// Whether the person gave a category to this very payment, and not to its payee.
    pub(super) has_own_category: bool,
    /// Whether the person marked this very credit as a refund.
    pub(super) is_marked_refund: bool,
    pub(super) role: Role,
    pub(super) label: Arc<Label>,
    /// The index of its account or file in [`Movements::ledgers`].
    pub(super) ledger: usize,
    /// The company that listed it, if it comes from a gift or an answer.
    pub(super) company: Option<Arc<str>>,
    /// Few movements have any, and all of them are in memory at once.
    numbers: Option<Box<AccountNumbers>>,
}

/// The accounts that a movement may name, each in the form of [`compact_reference`].
struct AccountNumbers {
    other_account: String,
    /// The description, if it may hold the IBAN that a transfer went to.
    in_label: String,
}

impl Movement {
    /// The counterparty's account in the form of [`compact_reference`], or an empty text.
    pub(super) fn other_account(&self) -> &str {
        self.numbers
            .as_ref()
            .map_or("", |numbers| &numbers.other_account)
    }

    /// The description in the form of [`compact_reference`] if it may contain an IBAN, or else an
    /// empty text.
    fn number_in_label(&self) -> &str {
        self.numbers
            .as_ref()
            .map_or("", |numbers| &numbers.in_label)
    }

    /// Whether the movement names one of the owner's accounts other than `account`, on which it is
    /// booked. It is then a transfer between their accounts.
    fn names_other_own_account(&self, owner: &Owner, account: &str) -> bool {
        // A label may hold the IBAN of the account that paid, so it decides only if it names nobody
        // else.
        let names_somebody_else = matches!(self.label.party, Party::Other(_));
        if !names_somebody_else && owner.has_iban_in(self.number_in_label(), account) {
            return true;
        }

        let is_charge = is_cash_or_fee(self.payment.category) || self.label.means == Means::Card;
        !is_charge && self.other_account() != account && owner.has_account(self.other_account())
    }

    /// Whether this company listed it, or its payee has a word of the company's name.
    pub(super) fn is_from(&self, company: &str) -> bool {
        let name = allod_text::names::key(company);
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
        let ours = &self.payment.currency;
        let theirs = &other.payment.currency;
        ours == theirs || ours.is_empty() || theirs.is_empty()
    }
}

/// One account's statements, or one file if it names no account.
pub(super) struct Ledger {
    /// The account in the form of [`compact_reference`]. It is empty for a file.
    pub(super) account: String,
    /// The account as it is written, and the file that first showed it.
    pub(super) names: [String; 2],
    /// Where its rows came from.
    pub(super) sources: BTreeSet<String>,
}

impl Ledger {
    /// Whether any of its rows came from a file.
    pub(super) fn is_imported(&self) -> bool {
        self.sources.iter().any(|it| file_of_source(it).is_some())
    }
}

/// Collects the rows of all statements.
#[derive(Default)]
pub(super) struct Movements {
    pub(super) all: Vec<Movement>,
    pub(super) ledgers: Vec<Ledger>,
    /// The number of rows that were left out because of [`CURRENCIES_MAX`].
    pub(super) skipped: u64,
    ledger_by_name: HashMap<String, usize>,
    labels: LabelCache,
    /// The currencies of the person's own rows, and those of companies' rows.
    currencies: [Vec<Arc<str>>; 2],
}

/// The texts of a row. A label such as `/NAME/Molenaar/REMI/Nieuwe band` counts as the fields that
/// it holds, whichever format brought it.
struct RowTexts<'r> {
    row: &'r Row,
    /// The field with such a label, if there is one.
    label_field: Option<&'static str>,
    parts: Vec<(Cow<'static, str>, &'r str)>,
}

impl<'r> RowTexts<'r> {
    fn new(row: &'r Row, direction: Direction) -> Self {
        let label_field = ["counterparty", "description"]
            .into_iter()
            .find(|field| subfields::recognises(row.short_text(field)));
        let parts = label_field.map(|field| subfields::parse(row.short_text(field), direction));
        Self {
            row,
            label_field,
            parts: parts.unwrap_or_default(),
        }
    }

    /// A field's text. One that the row has by itself wins over a part of its label.
    fn get(&self, field: &str) -> &'r str {
        let own = self.row.short_text(field);
        if !own.is_empty() && self.label_field != Some(field) {
            return own;
        }

        let mut parts = self.parts.iter();
        let part = parts.find(|(name, text)| name == field && !text.is_empty());
        part.map_or("", |(_, text)| *text)
    }
}

impl AccountNumbers {
    /// Collects the account numbers of a row: the counterparty's account, and the description if it
    /// may be a transfer's and has enough digits for an IBAN. `reading` is the row's parsed label.
    /// Returns `None` if there is neither.
    fn read(fields: &RowTexts<'_>, description: &str, reading: &ParsedTexts) -> Option<Box<Self>> {
        let may_name_account = matches!(reading.label.means, Means::Transfer | Means::Unknown)
            && !is_cash_or_fee(reading.category);
        let has_digits = description.bytes().filter(u8::is_ascii_digit).count() >= 10;
        let in_label = if may_name_account && has_digits {
            compact_reference(description)
        } else {
            String::new()
        };

        let other_account = compact_reference(fields.get("counterparty_account"));
        if other_account.is_empty() && in_label.is_empty() {
            return None;
        }
        Some(Box::new(Self {
            other_account,
            in_label,
        }))
    }
}

/// The day on which a row was booked, or else its value date.
pub(super) fn day_of(row: &Row, zone: &TimeZone) -> Option<Date> {
    ["date", "at", "value_date"]
        .iter()
        .find_map(|field| parse_day(row.short_text(field), zone))
}

/// A currency's code in capitals, also if it is written as a sign that only it has.
pub(super) fn normalise_currency(text: &str) -> String {
    match text.trim() {
        "€" => "EUR".to_owned(),
        "£" => "GBP".to_owned(),
        code => code.to_uppercase(),
    }
}

fn is_cash_or_fee(category: &str) -> bool {
    matches!(category, "cash" | "bank")
}

/// Guesses a row's role from the row alone, before it is compared with any other. `reading` is its
/// parsed label, and `company` is set if a company listed it.
fn guess_role(row: &Row, reading: &ParsedTexts, is_credit: bool, company: Option<&str>) -> Role {
    // QIF marks a transfer between the owner's accounts with the other account in brackets as its
    // category.
    let other = row.text("counterparty_account");
    let is_marked = company.is_none()
        && !other.is_empty()
        && row.text("category").starts_with(&format!("[{other}]"));
    if is_marked && label::is_card_account(other) {
        return Role::Repayment;
    }
    if is_marked && !label::is_not_savings(other) {
        return Role::Own;
    }

    let label = &reading.label;
    let is_charge = is_cash_or_fee(reading.category);
    if (label.is_repayment || reading.category == CARD) && !is_charge && company.is_none() {
        return Role::Repayment;
    }

    let is_to_owner = label.means != Means::Card
        && !is_charge
        && (label.party == Party::Owner || label.is_savings);
    if is_to_owner || reading.is_filed_as_savings || (is_credit && label.is_borrowed) {
        Role::Own
    } else if is_credit {
        Role::Income
    } else {
        Role::Spent
    }
}

impl Movements {
    /// Starts without any rows, and looks for the payees behind `boilerplates`.
    pub(super) fn new(boilerplates: Boilerplates) -> Self {
        Self {
            labels: LabelCache::new(boilerplates),
            ..Self::default()
        }
    }

    /// The bank's words that were taken for a company in the rows so far.
    pub(super) fn take_boilerplates(&mut self) -> Boilerplates {
        self.labels.take_boilerplates()
    }

    /// Adds a `transaction` row as a movement, and adds the account of its statement to `owner`.
    /// `company` is set if a company listed it. Returns `None` if the row is left out, because it
    /// has no amount, no day, or a currency beyond [`CURRENCIES_MAX`].
    pub(super) fn add(
        &mut self,
        row: &Row,
        company: Option<&str>,
        owner: &mut Owner,
        zone: &TimeZone,
    ) -> Option<()> {
        let signed = parse_amount(row.short_text("amount")).filter(|amount| !amount.is_zero())?;
        let day = day_of(row, zone)?;
        let currency = self.intern_currency(row.short_text("currency"), company.is_some())?;

        // Where the owner's country is unknown, a sort code shows a British account.
        if company.is_none() && owner.currency.is_empty() && !row.text("sort_code").is_empty() {
            owner.currency = "GBP";
        }

        let is_credit = signed > Decimal::ZERO;
        let direction = if is_credit {
            Direction::In
        } else {
            Direction::Out
        };
        let fields = RowTexts::new(row, direction);
        let texts = PaymentTexts::from_fields(|field| fields.get(field), is_credit, owner.country);
        let reading = self.labels.parse(&texts, owner);
        let role = guess_role(row, &reading, is_credit, company);
        let numbers = AccountNumbers::read(&fields, texts.description, &reading);
        let ledger =
            self.find_or_add_ledger(row, if company.is_none() { Some(owner) } else { None });
        let typed = typed_category(row);

        self.all.push(Movement {
            payment: Payment {
                record: row.id.as_str().into(),
                day,
                amount: signed.abs(),
                currency,
                payee: reading.payee,
                category: typed.unwrap_or(reading.category),
                is_guessed: typed.is_none(),
                is_from_company: company.is_some(),
                statements: day..=day,
                means: reading.paid_by,
            },
            is_credit,
            has_own_category: typed.is_some(),
            is_marked_refund: false,
            role,
            label: reading.label,
            ledger,
            company: company.map(Into::into),
            numbers,
        });
        Some(())
    }

    /// Returns the shared code of a currency. If there are too many already, counts the row as
    /// skipped and returns `None`.
    fn intern_currency(&mut self, text: &str, is_from_company: bool) -> Option<Arc<str>> {
        let currency = normalise_currency(text);
        let known = &mut self.currencies[usize::from(is_from_company)];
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

    /// Returns the index of a row's ledger (its account, or else its file), which is added if it is
    /// new. A new account is also added to `owner`. `owner` is `None` if a company listed the row,
    /// whose account is then ignored.
    fn find_or_add_ledger(&mut self, row: &Row, owner: Option<&mut Owner>) -> usize {
        let account_text = if owner.is_some() {
            row.short_text("account")
        } else {
            ""
        };
        let account = compact_reference(account_text);
        let name = if account.is_empty() {
            &row.source
        } else {
            &account
        };
        if let Some(index) = self.ledger_by_name.get(name) {
            let sources = &mut self.ledgers[*index].sources;
            if !sources.contains(&row.source) {
                sources.insert(row.source.clone());
            }
            return *index;
        }

        self.ledger_by_name.insert(name.clone(), self.ledgers.len());
        if let Some(owner) = owner {
            owner.add_account(account_text);
        }

        self.ledgers.push(Ledger {
            account,
            names: [account_text.to_owned(), row.source.clone()],
            sources: BTreeSet::from([row.source.clone()]),
        });
        self.ledgers.len() - 1
    }

    /// Uses what is known only after the last row: which payees are companies, and which accounts
    /// are the owner's.
    pub(super) fn finish(&mut self, owner: &Owner) {
        let labels = std::mem::take(&mut self.labels);
        for movement in &mut self.all {
            if let Some(payee) = &mut movement.payment.payee {
                labels.upgrade_to_company(payee);
            }

            let account = &self.ledgers[movement.ledger].account;
            if matches!(movement.role, Role::Spent | Role::Income)
                && movement.names_other_own_account(owner, account)
            {
                movement.role = Role::Own;
            }
        }
    }
}
