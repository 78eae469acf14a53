//! Compares accounts as different formats of statements write them.

use allod_text::account::compact_reference;

/// A card shows its last four digits. A shorter run of digits names no account.
const DIGITS_MIN: usize = 4;

/// Whether two files name the same account. It is `None` if that is open, as between a number and a
/// name, or an IBAN and a number that is part of it.
pub(crate) fn are_same_account(one: &str, other: &str) -> Option<bool> {
    let ours = compact_reference(one);
    let theirs = compact_reference(other);
    if ours.is_empty() || theirs.is_empty() {
        return None;
    }
    if ours == theirs {
        return Some(true);
    }

    let may_be_same = match (last_number(one), last_number(other)) {
        (Some(our_number), Some(their_number)) => {
            theirs.contains(&our_number) || ours.contains(&their_number)
        }
        (None, None) => false,
        _ => true,
    };
    (!may_be_same).then_some(false)
}

/// The last run of digits in an account that is long enough to be the end of its number, without
/// leading zeros.
fn last_number(account: &str) -> Option<String> {
    let joined = account.replace([' ', '-', '.'], "");
    let mut runs = joined.rsplit(|letter: char| !letter.is_ascii_digit());
    let run = runs.find(|run| run.len() >= DIGITS_MIN)?;
    Some(run.trim_start_matches('0').to_owned())
}
