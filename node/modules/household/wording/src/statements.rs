//! Says how far the person's bank statements go.

use allod_api::{DuplicatesJson, StatementAccountJson, StatementsJson};
use itertools::Itertools;

use allod_messages::{
    Message,
    figures::{parse_day, parse_number},
    locale::Locale,
};

/// How many accounts a line names.
const NAMED_MAX: usize = 4;

/// Says up to which day a figure holds, as in "as of 31 December". `end` is the day on which the
/// statements end, if there are any.
pub fn as_of(locale: &Locale, end: Option<&str>) -> Message {
    match end {
        Some(day) => msg!("statements-as-of", day = locale.date_text(parse_day(day))),
        None => "documents-no-statements".into(),
    }
}

/// Says when the statements end. If the accounts differ in that, it names each with its day.
pub fn describe_end(locale: &Locale, statements: &StatementsJson) -> Message {
    let day_of = |account: &StatementAccountJson| locale.date_text(parse_day(&account.end));
    let Some(first) = statements.accounts.first() else {
        return "statements-none".into();
    };
    if statements.accounts.iter().all(|it| it.end == first.end) {
        return msg!("statements-end", day = day_of(first));
    }

    let mut days = statements
        .accounts
        .iter()
        .take(NAMED_MAX)
        .map(|account| format!("{} ({})", day_of(account), account.name));
    msg!("statements-ends", days = days.join(", "))
}

/// Names two files that seem to share payments, with one of those.
pub fn describe_duplicates(locale: &Locale, duplicates: &DuplicatesJson) -> Message {
    let file = |index: usize| duplicates.files.get(index).map_or("", String::as_str);
    msg!(
        "duplicates-shared",
        count = duplicates.count,
        one = file(0),
        other = file(1),
        payee = &duplicates.payee,
        amount = locale.money(parse_number(&duplicates.amount), &duplicates.currency),
        day = locale.date_text(parse_day(&duplicates.date))
    )
}
