//! Finds the accounts that a bill or a mail names.
//!
//! "Account number" is more often the customer's number than a bank account. So a number counts
//! only beside the code of a bank, or after the name of a payment system.

use std::ops::{Range, RangeInclusive};

use itertools::Itertools;
use unicode_normalization::UnicodeNormalization;

use super::{Account, Form};
use crate::iban;

/// A country's code for a bank or a branch.
struct BankCode {
    name: &'static str,
    /// The words that announce it.
    labels: &'static [&'static str],
    /// The lengths of the groups in which it is printed.
    groups: &'static [usize],
    /// How many digits the number of an account has.
    number_digits: RangeInclusive<usize>,
}

const SORT_CODE: BankCode = BankCode {
    name: "Sort code",
    labels: &["sort", "sortcode", "sorting"],
    groups: &[2, 2, 2],
    number_digits: 7..=8,
};
const ROUTING: BankCode = BankCode {
    name: "Routing",
    labels: &["routing", "aba", "rtn", "rtg"],
    groups: &[9],
    number_digits: 5..=17,
};
/// Canada's five digits of the branch, followed by three of the institution.
const TRANSIT: BankCode = BankCode {
    name: "Transit",
    labels: &["transit"],
    groups: &[5, 3],
    number_digits: 5..=12,
};
/// India's code has letters, and is known by its shape.
const IFSC: BankCode = BankCode {
    name: "IFSC",
    labels: &[],
    groups: &[11],
    number_digits: 9..=18,
};
/// Of two codes with the same length, the first is taken where no label tells them apart.
const BANK_CODES: [&BankCode; 6] = [
    &SORT_CODE,
    &ROUTING,
    &BankCode {
        name: "BSB",
        labels: &["bsb"],
        groups: &[3, 3],
        number_digits: 5..=10,
    },
    &BankCode {
        name: "BLZ",
        labels: &["blz", "bankleitzahl"],
        groups: &[8],
        number_digits: 3..=10,
    },
    &TRANSIT,
    &IFSC,
];
/// The systems in which a number alone is an account, with the digits that it has.
const NUMBERED_SYSTEMS: [(&str, RangeInclusive<usize>); 6] = [
    ("Bankgiro", 7..=8),
    ("Plusgiro", 4..=8),
    ("Swish", 10..=10),
    ("CLABE", 18..=18),
    ("CBU", 22..=22),
    ("Zelle", 10..=11),
];
/// The systems in which an email address or a user name is an account.
const NAMED_SYSTEMS: [&str; 7] = [
    "Zelle", "Venmo", "CashApp", "PayPal", "Interac", "PayID", "UPI",
];
const NEW_ZEALAND_GROUPS: [[usize; 4]; 2] = [[2, 4, 7, 2], [2, 4, 7, 3]];

/// The words that announce an account's number. "A/C" is split into two.
const NUMBER_LABELS: [&str; 9] = [
    "account",
    "acct",
    "acc",
    "ac",
    "c",
    "checking",
    "konto",
    "kontonummer",
    "kto",
];
/// The words that may stand between a label and its number.
const FILLERS: [&str; 11] = [
    "number", "no", "nr", "num", "nummer", "is", "now", "to", "at", "on", "our",
];
/// After these words, an account's number is the customer's.
const CUSTOMER_WORDS: [&str; 6] = ["your", "customer", "quote", "quoting", "ref", "reference"];
/// After these words, a sort code or a routing number that has its account's number behind it
/// needs no label.
const PAYING_WORDS: [&str; 8] = ["pay", "to", "into", "use", "details", "bacs", "ach", "wire"];
/// A bank's code follows its label within this many tokens, which leaves room for a table's head.
const CODE_TOKENS_MAX: usize = 10;
/// An account's number is this near to its bank's code.
const NUMBER_TOKENS_MAX: usize = 40;
const NUMBER_LINES_MAX: usize = 6;
/// An address follows the name of its system within this many words.
const ADDRESS_WORDS_MAX: usize = 8;
const ADDRESS_MAX_BYTES: usize = 64;

/// The accounts in a text, each once, with the IBANs first. A masked account is not found.
#[must_use]
pub fn find(text: &str) -> Vec<Account> {
    let text: String = text.nfkc().collect();
    let ibans = text.lines().flat_map(iban::find);
    // One masked IBAN in 97 has the right check digits.
    let mut found = ibans
        .filter(|iban| !iban.contains("XXX"))
        .map(|iban| Account::new(Form::Iban, "", iban))
        .collect_vec();

    let tokens = Tokens::new(&text);
    for index in 0..tokens.0.len() {
        found.extend(tokens.account_at_bank(index));
        found.extend(tokens.account_in_system(index));
        found.extend(tokens.new_zealand_account(index));
    }
    found.extend(text.lines().flat_map(find_addresses));
    found.into_iter().unique().collect()
}

/// The name of the code that a bank and a number of these shapes belong to.
pub(super) fn name_of_code(bank: &str, number: &str) -> Option<&'static str> {
    let fits = |code: &&BankCode| {
        code.length() == bank.len()
            && code.number_digits.contains(&number.len())
            && (is_digits(bank) && !code.labels.is_empty() || is_ifsc(bank))
    };
    let code = BANK_CODES.into_iter().find(fits)?;
    is_digits(number).then_some(code.name)
}

/// Writes the code with this name in its usual groups.
pub(super) fn print_code(name: &str, code: &str) -> String {
    let known = BANK_CODES.into_iter().find(|known| known.name == name);
    let groups = known.map(|known| known.groups).unwrap_or_default();
    let mut letters = code.chars();
    groups
        .iter()
        .map(|length| String::from_iter(letters.by_ref().take(*length)))
        .join("-")
}

impl BankCode {
    fn length(&self) -> usize {
        self.groups.iter().sum()
    }
}

/// A run of letters and digits, in lower case.
struct Token {
    text: String,
    line: usize,
    gap: Gap,
}

/// What separates a token from the one before.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Gap {
    /// A hyphen or a point, as inside a number.
    Hyphen,
    /// One blank, or a hyphen between blanks. The groups of a number may stand so.
    Blank,
    Wide,
}

/// A code or a number, and the tokens that it was read from.
struct Value {
    text: String,
    tokens: Range<usize>,
}

struct Tokens(Vec<Token>);

impl Tokens {
    fn new(text: &str) -> Self {
        let mut tokens = Vec::new();
        for (line, mut rest) in text.lines().enumerate() {
            let first_of_line = tokens.len();
            while let Some(start) = rest.find(char::is_alphanumeric) {
                let (before, after) = rest.split_at(start);
                let end = after.find(|letter: char| !letter.is_alphanumeric());
                let (word, after) = after.split_at(end.unwrap_or(after.len()));
                let gap = match before {
                    _ if tokens.len() == first_of_line => Gap::Wide,
                    "-" | "‐" | "–" | "." => Gap::Hyphen,
                    " " | " - " | " – " | ") " => Gap::Blank,
                    _ => Gap::Wide,
                };

                let text = word.to_lowercase();
                tokens.push(Token { text, line, gap });
                rest = after;
            }
        }
        Self(tokens)
    }

    /// The text of a token, which is empty past the end.
    fn word(&self, index: usize) -> &str {
        self.0.get(index).map_or("", |token| &token.text)
    }

    /// The account whose bank's code, or the label of that, begins at `index`.
    fn account_at_bank(&self, index: usize) -> Option<Account> {
        let (code, bank) = self.bank_code(index)?;
        let number = self
            .number_after(&bank, code)
            .or_else(|| self.labelled_number_near(&bank, code))
            .or_else(|| self.number_before(&bank, code))?;
        Some(Account::new(Form::AtBank(code.name), bank.text, number))
    }

    fn bank_code(&self, index: usize) -> Option<(&'static BankCode, Value)> {
        let word = self.word(index);
        if is_ifsc(word) {
            let text = word.to_ascii_uppercase();
            let tokens = index..index + 1;
            return Some((&IFSC, Value { text, tokens }));
        }
        if let Some(sort_code) = self.bare_sort_code(index) {
            return Some((&SORT_CODE, sort_code));
        }
        if PAYING_WORDS.contains(&word) {
            return self.code_to_pay(index);
        }

        // "SC" is also a state, and "S/C" is split into two.
        let is_short_label = word == "sc" || word == "s" && self.word(index + 1) == "c";
        if is_short_label {
            let start = index + 1 + usize::from(word == "s");
            return Some((&SORT_CODE, self.digits(start, &(6..=6))?));
        }

        let mut codes = BANK_CODES.into_iter();
        let code = codes.find(|code| code.labels.contains(&word))?;
        let mut value = self.code_after(index, code.length());
        if value.is_none() && code.name == TRANSIT.name {
            value = self.transit_in_two_parts(index);
        }
        Some((code, value?))
    }

    /// The first number of this length after the label at `index`, on its line or on the next.
    fn code_after(&self, index: usize, length: usize) -> Option<Value> {
        let last_line = self.0[index].line + 1;
        (index + 1..self.0.len())
            .take(CODE_TOKENS_MAX)
            .take_while(|start| self.0[*start].line <= last_line)
            .find_map(|start| self.digits(start, &(length..=length)))
    }

    fn transit_in_two_parts(&self, index: usize) -> Option<Value> {
        let branch = self.code_after(index, TRANSIT.groups[0])?;
        let institution = self
            .around(index)
            .filter(|label| matches!(self.word(*label), "institution" | "inst"))
            .find_map(|label| self.code_after(label, TRANSIT.groups[1]))?;
        Some(Value {
            text: branch.text + &institution.text,
            tokens: branch.tokens,
        })
    }

    /// A sort code that is written like `20-00-00` without its label, and can't be a date.
    fn bare_sort_code(&self, index: usize) -> Option<Value> {
        let value = self.hyphenated(index, SORT_CODE.groups)?;
        let pair = |offset: usize| self.word(index + offset).parse().unwrap_or(0_u8);
        let is_day = |day: u8, month: u8| (1..=31).contains(&day) && (1..=12).contains(&month);
        if is_day(pair(0), pair(1)) || is_day(pair(1), pair(0)) {
            return None;
        }
        Some(value)
    }

    /// The code without a label that follows the word at `index` on its line, as in
    /// "pay 204577 / 41928365". Neither it nor the number has blanks, as a telephone number would.
    fn code_to_pay(&self, index: usize) -> Option<(&'static BankCode, Value)> {
        let start = index + 1;
        if self.0.get(start)?.line != self.0[index].line {
            return None;
        }

        [&SORT_CODE, &ROUTING].into_iter().find_map(|code| {
            let mut bank = self.hyphenated(start, &[code.length()]);
            // "To 05-01-27" ends a period.
            if bank.is_none() && self.word(index) != "to" {
                bank = self.hyphenated(start, code.groups);
            }
            let bank = bank?;
            let number = self.number_after(&bank, code)?;
            (number == self.word(bank.tokens.end)).then_some((code, bank))
        })
    }

    /// The number that follows a bank's code on its line, with no word between them.
    fn number_after(&self, bank: &Value, code: &BankCode) -> Option<String> {
        let start = bank.tokens.end;
        if self.0.get(start)?.line != self.0[bank.tokens.start].line {
            return None;
        }
        Some(self.digits(start, &code.number_digits)?.text)
    }

    /// The number just before a bank's code, as in the row of a table.
    fn number_before(&self, bank: &Value, code: &BankCode) -> Option<String> {
        let before = &self.0[bank.tokens.start.checked_sub(1)?];
        let is_number = before.line == self.0[bank.tokens.start].line
            && is_digits(&before.text)
            && code.number_digits.contains(&before.text.len());
        is_number.then(|| before.text.clone())
    }

    /// The labelled number on the line that is nearest to a bank's code. Of two that are as near,
    /// the one after the code is taken.
    fn labelled_number_near(&self, bank: &Value, code: &BankCode) -> Option<String> {
        let start = bank.tokens.start;
        let mut candidates = Vec::new();
        for label in self.around(start) {
            let is_customers = label
                .checked_sub(1)
                .is_some_and(|before| CUSTOMER_WORDS.contains(&self.word(before)));
            let lines = self.0[label].line.abs_diff(self.0[start].line);
            if NUMBER_LABELS.contains(&self.word(label))
                && !is_customers
                && lines <= NUMBER_LINES_MAX
                && let Some(number) = self.number_after_label(label, &code.number_digits)
                && number.tokens.start != start
            {
                let distance = match label.checked_sub(bank.tokens.end) {
                    _ if lines > 0 => usize::from(label < start),
                    Some(between) => between,
                    None => start.saturating_sub(number.tokens.end),
                };
                candidates.push(((lines, distance, label.abs_diff(start)), number.text));
            }
        }
        candidates.into_iter().min().map(|(_, number)| number)
    }

    fn number_after_label(&self, label: usize, lengths: &RangeInclusive<usize>) -> Option<Value> {
        let mut after = (label + 1..).take(CODE_TOKENS_MAX);
        let start = after.find(|index| !FILLERS.contains(&self.word(*index)))?;
        self.digits(start, lengths)
    }

    /// The account whose system is named at `index`.
    fn account_in_system(&self, index: usize) -> Option<Account> {
        let word = self.word(index);
        let (name, lengths) = NUMBERED_SYSTEMS
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(word))?;
        let number = self.number_after_label(index, lengths)?;
        Some(Account::new(Form::InSystem(name), "", number.text))
    }

    fn new_zealand_account(&self, index: usize) -> Option<Account> {
        let mut shapes = NEW_ZEALAND_GROUPS.iter();
        shapes.find_map(|groups| self.hyphenated(index, groups))?;

        // The last group is printed with two digits or with three.
        let [bank, branch, number, suffix] = [0, 1, 2, 3].map(|offset| self.word(index + offset));
        let number = format!("{bank}-{branch}-{number}-{suffix:0>3}");
        Some(Account::new(Form::NewZealand, "", number))
    }

    /// The number at `start`, if it has groups of these lengths with hyphens between them.
    fn hyphenated(&self, start: usize, groups: &[usize]) -> Option<Value> {
        let tokens = self.0.get(start..start + groups.len())?;
        let lengths = tokens.iter().map(|token| token.text.len());
        if !lengths.eq(groups.iter().copied())
            || tokens[1..].iter().any(|token| token.gap != Gap::Hyphen)
        {
            return None;
        }

        let length = groups.iter().sum();
        self.digits(start, &(length..=length))
    }

    /// The longest number of an allowed length that begins at `start`. It may be printed in groups,
    /// but is never a part of a longer one with hyphens.
    fn digits(&self, start: usize, lengths: &RangeInclusive<usize>) -> Option<Value> {
        let continues_number = |index: usize| {
            let token = self.0.get(index);
            token.is_some_and(|token| token.gap == Gap::Hyphen && is_digits(&token.text))
                && is_digits(self.word(index - 1))
        };
        if continues_number(start) {
            return None;
        }

        let mut text = String::new();
        let mut longest = None;
        for (index, token) in self.0.iter().enumerate().skip(start) {
            let is_joined = index == start || token.gap != Gap::Wide;
            if !is_joined || !is_digits(&token.text) || text.len() > *lengths.end() {
                break;
            }

            text.push_str(&token.text);
            if lengths.contains(&text.len()) && !continues_number(index + 1) {
                longest = Some(Value {
                    text: text.clone(),
                    tokens: start..index + 1,
                });
            }
        }
        longest
    }

    /// The indexes of the tokens around this one.
    fn around(&self, index: usize) -> Range<usize> {
        index.saturating_sub(NUMBER_TOKENS_MAX)..self.0.len().min(index + NUMBER_TOKENS_MAX)
    }
}

/// The email addresses and user names that follow the name of a payment system in one sentence.
fn find_addresses(line: &str) -> Vec<Account> {
    let line = line.to_lowercase().replace("cash app", "cashapp");
    let mut found = Vec::new();
    for sentence in line.split(". ") {
        let words = sentence.split_whitespace().collect_vec();
        for (index, word) in words.iter().enumerate() {
            let word = word.trim_matches(|letter: char| !letter.is_ascii_alphabetic());
            let mut names = NAMED_SYSTEMS.into_iter();
            let mut after = words[index + 1..].iter().take(ADDRESS_WORDS_MAX);
            if let Some(name) = names.find(|name| name.eq_ignore_ascii_case(word))
                && let Some(address) = after.find_map(|word| parse_address(word))
            {
                found.push(Account::new(Form::InSystem(name), "", address));
            }
        }
    }
    found
}

/// The word without its punctuation, if it is like `ann@mail.example`, `@ann` or `$ann`.
fn parse_address(word: &str) -> Option<&str> {
    let address = word
        .trim_start_matches(['(', '<', '"'])
        .trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric());
    let (_, name) = address.split_once(['@', '$'])?;
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "@$.-_+".contains(letter);
    let is_address = name.starts_with(|first: char| first.is_ascii_alphabetic())
        && address.len() <= ADDRESS_MAX_BYTES
        && address.chars().all(is_plain);
    is_address.then_some(address)
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a word is like `HDFC0001234`.
fn is_ifsc(word: &str) -> bool {
    let bytes = word.as_bytes();
    bytes.len() == IFSC.length()
        && bytes[..4].iter().all(u8::is_ascii_alphabetic)
        && bytes[4] == b'0'
        && bytes[5..].iter().all(u8::is_ascii_alphanumeric)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_is_found_in_each_countrys_form_and_reads_back() {
        const BRITISH: &str = "Sort code 20-45-77 / 41928365";
        const AMERICAN: &str = "Routing 021000021 / 483920175";
        for (text, expected) in [
            ("Sort code: 20-45-77  Account number: 41928365", BRITISH),
            ("Account no. 4192 8365\nSort Code 20 45 77", BRITISH),
            ("S/C 204577 A/C 41928365", BRITISH),
            ("Please pay 204577 / 41928365", BRITISH),
            ("Send it to 021000021 / 483920175", AMERICAN),
            ("Please pay Barclays 20-45-77 41928365.", BRITISH),
            ("Sort code\tAccount\n20-45-77\t41928365", BRITISH),
            ("Account\tSort code\n41928365\t20-45-77", BRITISH),
            (
                "Account number 55501234\nTotal £80.00\nSort code 20-45-77\nAccount 41928365",
                BRITISH,
            ),
            (
                "Account 41928365\nSort code 20-45-77\nQuote your account number 55501234",
                BRITISH,
            ),
            ("Routing # (ABA): 021000021\nAcct #: 483920175", AMERICAN),
            (
                "Wire to account 483920175, routing\ntransit number 021000021.",
                AMERICAN,
            ),
            ("BSB: 062-000 Acc: 1234 5678", "BSB 062-000 / 12345678"),
            (
                "Institution 003, transit 12345, account 1002003",
                "Transit 12345-003 / 1002003",
            ),
            ("Pay to 12-3456-7890123-00", "12-3456-7890123-000"),
            (
                "A/c No: 50100012345678 IFSC: HDFC0001234",
                "IFSC HDFC0001234 / 50100012345678",
            ),
            ("Bankgiro: 5050-1055", "Bankgiro 50501055"),
            ("Kto. 532013000 BLZ 370 400 44", "BLZ 37040044 / 532013000"),
            (
                "Send it by Zelle® to Pay.Desk@mail.example.",
                "Zelle pay.desk@mail.example",
            ),
            ("Zelle: (415) 555-0134", "Zelle 4155550134"),
            ("Cash App $20.00 to $annpay", "CashApp $annpay"),
        ] {
            let found = find(text);
            assert_eq!(found.iter().join(", "), expected, "{text}");
            assert!(Account::parse(expected).as_ref() == found.first(), "{text}");
        }
    }

    #[test]
    fn an_account_without_labels_is_found_beside_the_one_that_it_replaces() {
        let found = find(
            "Our old account (sort code 20-45-77, account number 41928365) is closed.\n\
             Please pay 04-03-12 / 41882003",
        );
        assert_eq!(
            found.iter().join(", "),
            "Sort code 20-45-77 / 41928365, Sort code 04-03-12 / 41882003"
        );
    }

    #[test]
    fn a_customers_number_a_date_and_a_masked_account_are_no_accounts() {
        for text in [
            "Account number: 41928365",
            "Bill date 05-01-27 Account number 41928365",
            "Sort code 20-45-77, account ****8365",
            "Please pay invoice 202601 / 41928365",
            "Meter from 05-12-26 to 05-01-27 4192836",
            "Amount to pay\n000012345 0004192836",
            "Talk to 020794 600 0123",
            "Columbia, SC 29201\nAccount 41928365",
            "Account number 41928365\nCall 01.42.68.53.00",
            "IBAN DE89 XXXX XXXX XXXX XX30 00",
            "We accept Zelle. Questions? Write to help@mail.example",
        ] {
            assert!(find(text).is_empty(), "{text}");
        }
    }
}
