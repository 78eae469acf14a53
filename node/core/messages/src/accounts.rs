//! Writes bank accounts, and the values that a transfer needs.

use allod_api::{ACCOUNT_SEPARATOR, TransferJson};
use allod_text::account::{self, Account};
use itertools::Itertools;

use crate::locale::Locale;

/// Writes a list of bank accounts as a bill prints them.
#[must_use]
pub fn print_accounts(list: &str) -> String {
    let accounts = account::split(list).map(|account| account.printed());
    accounts.collect_vec().join(ACCOUNT_SEPARATOR)
}

/// A value that a bank's form for a transfer asks for.
pub struct TransferField {
    pub label: String,
    pub printed: String,
    /// As the form takes it.
    pub value: String,
}

/// The bank's code, the account and the reference of a transfer, as far as it has them.
#[must_use]
pub fn transfer_fields(transfer: &TransferJson, locale: &Locale) -> Vec<TransferField> {
    let field = |label: String, value: &str| TransferField {
        label,
        printed: value.to_owned(),
        value: value.to_owned(),
    };

    let mut fields = Vec::new();
    if let Some(account) = Account::parse_or_keep(&transfer.account) {
        if let Some((name, code)) = account.bank_code() {
            fields.push(field(name.to_owned(), code));
        }
        let label = match account.number_name() {
            Some(name) => name.to_owned(),
            None => locale.text("documents-transfer-account"),
        };
        fields.push(TransferField {
            printed: account.printed_number(),
            ..field(label, account.number())
        });
    }
    if let Some(bic) = &transfer.bic {
        fields.push(field(locale.text("page-label-document-bic"), bic));
    }
    if let Some(reference) = &transfer.reference {
        fields.push(field(
            locale.text("documents-transfer-reference"),
            reference,
        ));
    }
    fields
}
