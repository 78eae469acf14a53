//! Guesses who moves the money: the company by itself, or the reader by hand.
//!
//! Only a statement counts. An offer, a condition or a threat that mentions a direct debit says
//! nothing, since taking it for one would hide a bill that is due.

use std::ops::Range;

use allod_protocol::model::value::Decimal;

use super::{
    labels::{
        self, Role, has_any_word, has_phrase, has_role, is_listed, split_passages, split_words,
    },
    transfer::ends_collection,
    values,
};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
/// With one of these, the name of a way to pay becomes a statement.
const AFFIRMING: &str = "will ll scheduled enrolled enabled active method collect* taken paying \
    payable paid pays date zahlungsart zahlart zahlungsweise zahlweise erfolgt wird werden mode";
const OFFERING: &str = "why way ways easy easier easiest switch sign enroll enrol save can could \
    prefer option* consider konnen mochten nutzen erteilen empfehlen pouvez optez choisissez";
const CONDITIONS: &str = "if unless until once should sofern falls wenn soweit sollte* si indien";
/// A condition with one of these holds while the reader does nothing.
const DOING_NOTHING: &str = "cancel happy nothing renew continue hear kundig* resili*";
const PENALTIES: &str = "late interest penalt* surcharge verzug* mahngebuhr* saumnis* penalit*";
const NEGATIONS: &str = "not no off inactive nicht nichts kein* pas";
/// A negation before one of these is about that word, as in "do not pay".
const NEGATED_ALONE: &str = "pay need action payment earlier sooner later";
const REQUESTS: [&str; 9] = [
    " please pay ",
    " please remit ",
    " please send payment ",
    " please make payment ",
    " zahlen sie ",
    " begleichen sie ",
    " merci de regler ",
    " veuillez regler ",
    " veuillez payer ",
];
/// A negation applies to a label that is at most this many words away.
const NEGATION_REACH_WORDS: usize = 3;
/// A longer passage is a table or small print.
const STATEMENT_MAX_BYTES: usize = 600;

/// How a bill is paid, according to its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Collection {
    Automatic,
    ByHand,
    Unstated,
}

/// Reads how a bill is paid.
///
/// A request for a transfer wins over a direct debit, which is then that of the coming instalments.
/// A mere "please pay" does not, since forms print it on every bill.
pub(super) fn read(text: &str) -> Collection {
    let statements = find_statements(text);
    let has = |test: fn(&str) -> bool| statements.iter().any(|passage| test(passage));

    if has(|passage| affirms(passage, Role::Transfer)) || has(ends_collection) {
        Collection::ByHand
    } else if has(announces_debit) {
        Collection::Automatic
    } else if has(|passage| has_phrase(passage, &REQUESTS)) {
        Collection::ByHand
    } else {
        Collection::Unstated
    }
}

/// The sentences of a text that are about this bill as it is.
fn find_statements(text: &str) -> Vec<String> {
    let mut passages = split_passages(text);
    passages.retain(|passage| passage.len() <= STATEMENT_MAX_BYTES && !is_hypothetical(passage));
    passages
}

/// Whether a statement says that its balance goes on the next one, while a direct debit runs. A
/// "balance carried forward" without "will" is that of the last bill.
pub(super) fn carries_balance_forward(text: &str) -> bool {
    let carries = |passage: &String| has_all(passage, &["ll will", "carry carried", "balance"]);
    read(text) != Collection::ByHand
        && has_role(text, Role::Mandate)
        && find_statements(text).iter().any(carries)
}

/// Whether a text states that its bill is paid. A sentence with another amount than the `total` is
/// about a deposit.
pub(super) fn says_paid(text: &str, total: Decimal) -> bool {
    let states = |passage: &String| {
        let amounts = values::find_amounts_among_dates(passage);
        affirms(passage, Role::Paid) && amounts.iter().all(|money| money.amount == total)
    };
    find_statements(text).iter().any(states)
}

/// Whether a sentence asks for money, as "please pay £80" does.
pub(super) fn is_demand(sentence: &str) -> bool {
    let is_asked = has_phrase(sentence, &REQUESTS) || affirms(sentence, Role::Transfer);
    (is_asked || has_phrase(sentence, &[" is due "])) && !is_hypothetical(sentence)
}

/// Whether a sentence says that the money is taken automatically.
pub(super) fn announces_debit(sentence: &str) -> bool {
    let names_mandate = affirms(sentence, Role::Mandate) && has_any_word(sentence, AFFIRMING);
    let is_offer = has_role(sentence, Role::Mandate) && has_any_word(sentence, OFFERING);
    let takes_money = has_all(sentence, &["we", "ll will", "take", "from", "account card"]);
    let is_stated = affirms(sentence, Role::Collected) || names_mandate || takes_money;
    is_stated && !is_offer && !is_hypothetical(sentence) && !ends_collection(sentence)
}

/// Whether a sentence has a word of each list.
fn has_all(sentence: &str, lists: &[&str]) -> bool {
    lists.iter().all(|words| has_any_word(sentence, words))
}

/// Whether a sentence is about what would happen in another case.
fn is_hypothetical(sentence: &str) -> bool {
    has_any_word(sentence, PENALTIES)
        || has_any_word(sentence, CONDITIONS) && !has_any_word(sentence, DOING_NOTHING)
}

/// Whether a sentence has a label with this role that is not negated.
fn affirms(sentence: &str, role: Role) -> bool {
    labels::find(sentence)
        .into_iter()
        .any(|(found, range)| found == role && !is_negated(sentence, &range))
}

/// Whether a negation stands near a label, in the same clause.
fn is_negated(sentence: &str, label: &Range<usize>) -> bool {
    let before = sentence[..label.start].rsplit([',', ';']).next();
    let before = split_words(before.unwrap_or_default());
    let after = sentence[label.end..].split([',', ';']).next();
    let after = split_words(after.unwrap_or_default());

    let negates = |words: &[(String, Range<usize>)], index: usize| {
        let is_about_next = words
            .get(index + 1)
            .is_some_and(|(next, _)| is_listed(next, NEGATED_ALONE));
        is_listed(&words[index].0, NEGATIONS) && !is_about_next
    };
    let mut near_before = before.len().saturating_sub(NEGATION_REACH_WORDS)..before.len();
    let mut near_after = 0..after.len().min(NEGATION_REACH_WORDS);
    near_before.any(|index| negates(&before, index))
        || near_after.any(|index| negates(&after, index))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn assert_all(texts: &[&str], expected: Collection) {
        for text in texts {
            assert_eq!(read(text), expected, "{text}");
        }
    }

    #[test]
    fn a_statement_in_any_wording_makes_a_bill_automatic() {
        let texts = [
            "You pay by Direct Debit, so there’s nothing to do.",
            "Payment method\tDirect Debit",
            "We’ll take £31.00 from your account on or after 4 May.",
            "Unless you cancel, we’ll charge the card ending 4417.",
            "Please pay this amount\t$88.10\nDO NOT PAY - AutoPay is scheduled for 05/04/2026",
            "You’re enrolled in Auto Pay.",
            "We will collect it by Direct Debit on 4 May 2026.",
            "Your payment will be automatically withdrawn on May 4.",
            "Zahlungsart: SEPA-Lastschrift",
            "Der Betrag wird abgebucht. Bitte überweisen Sie nicht.",
            "Mode de paiement : prélèvement automatique",
        ];
        assert_all(&texts, Collection::Automatic);
    }

    #[test]
    fn an_offer_a_condition_and_a_threat_say_nothing() {
        let texts = [
            "Ways to pay\nDirect Debit\nBank transfer",
            "Sign up for AutoPay and your bill will always be on time.",
            "You are not enrolled in AutoPay.",
            "A late fee of $10.00 will be charged.",
            "If you pay by Direct Debit, it will be collected on 4 May.",
            "Sofern Sie uns für dieses Vertragskonto bereits ein gültiges\n\
             SEPA-Mandat erteilt haben, buchen wir den Betrag ab.",
        ];
        assert_all(&texts, Collection::Unstated);
    }

    #[test]
    fn a_request_or_a_failed_debit_makes_a_bill_one_to_pay_by_hand() {
        let texts = [
            "Please pay by 4 May.",
            "Bitte überweisen Sie die Nachzahlung.\nDie neuen Abschläge buchen wir monatlich ab.",
            "Your Direct Debit was returned by your bank.",
            "Die Lastschrift konnte nicht eingezogen werden.",
            "Die Lastschrift konnte von Ihrem Konto leider nicht eingezogen werden.",
            "Wir konnten den Betrag nicht abbuchen.",
            "Your payment could not be collected.",
        ];
        assert_all(&texts, Collection::ByHand);
    }
}
