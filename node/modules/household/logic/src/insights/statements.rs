//! The handler that says how far the person's statements go, and whether a newer one is needed.

use allod_api::{ShowStatements, StatementAccountJson, StatementsJson};
use allod_finance::coverage::CoveredAccount;
use allod_handlers::server::{Api, Reply};
use allod_text::account::compact_reference;

use super::duplicates;
use crate::{bills::listing::load_listing, collected_statements::believed_books, today};

/// How many of the last characters of an account's number name it.
const NUMBER_SHOWN: usize = 4;

pub(super) async fn show_statements(api: Api, _: ShowStatements) -> Reply<StatementsJson> {
    let books = believed_books(&api).await?;
    let accounts = &books.coverage.accounts;
    let today = today(&api).date();
    let is_outdated = accounts.iter().any(|account| account.is_outdated(today));

    let listing = load_listing(&api).await?;
    let bills = listing.documents.iter().map(|listed| &listed.json);
    let bills_waiting = bills
        .filter(|bill| bill.is_owed() && bill.awaits_statement)
        .count();
    let duplicates = duplicates::load_unanswered(&api).await?.len() as u64;

    Ok(StatementsJson {
        accounts: accounts.iter().map(describe_account).collect(),
        bills_waiting: bills_waiting as u64,
        needed: is_outdated || bills_waiting > 0,
        duplicates: (duplicates > 0).then_some(duplicates),
    })
}

fn describe_account(account: &CoveredAccount) -> StatementAccountJson {
    let number = compact_reference(&account.number);
    let has_digits = number.contains(|letter: char| letter.is_ascii_digit());
    let name = if has_digits && number.len() > NUMBER_SHOWN {
        format!("…{}", &number[number.len() - NUMBER_SHOWN..])
    } else if number.is_empty() {
        let file = account.files.last().map_or("", String::as_str);
        file.rsplit('/').next().unwrap_or_default().to_owned()
    } else {
        account.number.clone()
    };

    StatementAccountJson {
        name,
        end: account.end.to_string(),
    }
}
