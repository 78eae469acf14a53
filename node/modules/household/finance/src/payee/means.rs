//! Detects the means of a payment, which decides what it proves.
//!
//! A direct debit or a salary needs the person's bank account. A card or a wallet such as PayPal
//! hides it.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::Means;
use allod_text::names::key;
use jiff::civil::Date;
use serde::Deserialize;

use super::{
    Payee, PaymentTexts,
    words::{self, Class, Word},
};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Phrases {
    wallets: Vec<String>,
    online: Vec<String>,
    salary: Vec<String>,
    rent: Vec<String>,
    firms: Vec<String>,
}

static PHRASES: LazyLock<Phrases> = LazyLock::new(|| {
    toml::from_str(include_str!("means.toml")).expect("the table is built in, and a test reads it")
});

/// The means of payment that the words of a payment's type name. [`Means::Rent`] stands for any
/// standing order.
pub(super) fn from_type_words(words: &[Word<'_>]) -> Option<Means> {
    // Some banks book a card payment as a debit, so the card is looked for first.
    let all = [
        ([Class::Card, Class::CardCode], Means::Card),
        ([Class::Debit, Class::DebitCode], Means::DirectDebit),
        ([Class::Standing, Class::StandingCode], Means::Rent),
        ([Class::Transfer, Class::TransferCode], Means::Transfer),
    ];
    all.iter()
        .find(|(classes, _)| words::contains_class(words, classes))
        .map(|(_, means)| *means)
}

/// Refines the means that the bank's words `stated`, by keywords in the payment's texts. A
/// payment through a wallet, or by card on a web site, becomes `Online`. A transfer for rent
/// becomes `Rent`, and a standing order stays that only for rent or to a firm. Money in has a
/// means only if it is a salary.
pub(super) fn refine(
    stated: Option<Means>,
    texts: &PaymentTexts<'_>,
    payee: &Payee,
) -> Option<Means> {
    let types = texts.types.join(" ");
    let all_texts = key(&[types.as_str(), texts.counterparty, texts.description].join(" "));
    if texts.is_credit {
        return (stated != Some(Means::Card) && has_phrase(&all_texts, &PHRASES.salary))
            .then_some(Means::Salary);
    }

    // The wallet knows the account, but the shop behind it does not.
    let is_behind_wallet =
        has_phrase(&all_texts, &PHRASES.wallets) && !has_phrase(&payee.key, &PHRASES.wallets);
    Some(match stated {
        _ if is_behind_wallet => Means::Online,
        Some(Means::Card)
            if has_phrase(&all_texts, &PHRASES.online)
                || has_phrase(&all_texts, &PHRASES.wallets) =>
        {
            Means::Online
        }
        Some(Means::Transfer | Means::Rent) if has_phrase(&all_texts, &PHRASES.rent) => Means::Rent,
        Some(Means::Rent) if !has_phrase(&all_texts, &PHRASES.firms) => Means::Transfer,
        stated => stated.unwrap_or(Means::Unknown),
    })
}

/// Whether a text contains one of the phrases as whole words. Both must be normalised by [`key`].
fn has_phrase(text: &str, phrases: &[String]) -> bool {
    phrases.iter().any(|phrase| {
        text.match_indices(phrase)
            .any(|(start, _)| is_whole_words(text, start, phrase))
    })
}

fn is_whole_words(text: &str, start: usize, phrase: &str) -> bool {
    let before = &text[..start];
    let after = &text[start + phrase.len()..];
    (before.is_empty() || before.ends_with(' ')) && (after.is_empty() || after.starts_with(' '))
}

/// Combines the means of payment that two fields show. The first wins, unless the second is more
/// specific: a debit may be a card payment, and a transfer a standing order ([`Means::Rent`]).
pub(super) fn combine(first: Option<Means>, second: Option<Means>) -> Option<Means> {
    match (first, second) {
        (Some(Means::DirectDebit), Some(Means::Card))
        | (Some(Means::Transfer), Some(Means::Rent)) => second,
        _ => first.or(second),
    }
}

/// The count and period of the payments with one payee by one means.
#[derive(Clone, Copy)]
pub struct PaymentSpan {
    pub payments: u64,
    pub first: Date,
    pub last: Date,
}

/// How the person and each payee paid each other, by the payee's key.
#[derive(Default)]
pub struct MeansByPayee(pub BTreeMap<String, (Payee, BTreeMap<Means, PaymentSpan>)>);

impl MeansByPayee {
    /// Counts one payment.
    pub fn add(&mut self, payee: &Payee, means: Means, day: Date) {
        let (_, runs) = self
            .0
            .entry(payee.key.clone())
            .or_insert_with(|| (payee.clone(), BTreeMap::new()));
        let run = runs.entry(means).or_insert(PaymentSpan {
            payments: 0,
            first: day,
            last: day,
        });
        run.payments += 1;
        run.first = run.first.min(day);
        run.last = run.last.max(day);
    }
}

#[cfg(test)]
mod tests {
    use allod_api::Means::*;

    use super::*;

    /// A payment is `TYPE|COUNTERPARTY|DESCRIPTION`, with `+` in front if the money came in.
    fn read(payment: &str) -> (String, Option<Means>) {
        let parts: Vec<&str> = payment.trim_start_matches('+').split('|').collect();
        let types = vec![parts[0]];
        let is_credit = payment.starts_with('+');
        let texts = PaymentTexts {
            types,
            counterparty: parts[1],
            description: parts[2],
            is_credit,
            ..PaymentTexts::default()
        };
        let guess = crate::payee::Guess::from_texts(&texts);
        (guess.payee.unwrap().name, guess.means)
    }

    #[test]
    fn only_a_direct_debit_or_a_salary_proves_the_account() {
        for (payment, name, means) in [
            (
                "||PRLV SEPA ONDELLE ECH/010227 CARTE FIDELITE",
                "Ondelle",
                Some(DirectDebit),
            ),
            ("||DIRECT DEBIT O2 REF 77", "O2", Some(DirectDebit)),
            (
                "FOLGELASTSCHRIFT|Stadtwerke Au|Abschlag",
                "Stadtwerke Au",
                Some(DirectDebit),
            ),
            (
                "||SEPA Incasso algemeen doorlopend Naam: Kabelnet Machtiging: 7",
                "Kabelnet",
                Some(DirectDebit),
            ),
            ("DIRECTDEBIT|Clairval|", "Clairval", Some(DirectDebit)),
            ("RDDT ESDD|Clairval|", "Clairval", Some(DirectDebit)),
            ("||PRLV SEPA PAYPAL EUROPE", "PayPal", Some(DirectDebit)),
            ("||PRLV SEPA PAYPAL *SONORA", "Sonora", Some(Online)),
            ("||CB LIVRES.COM 12/01", "Livres.com", Some(Online)),
            ("||CB AU FOURNIL 12/01", "Au Fournil", Some(Card)),
            (
                "||DEBIT CARD PURCHASE CORNER SHOP",
                "Corner Shop",
                Some(Card),
            ),
            ("Lastschrift|VISA BACKHAUS|", "Backhaus", Some(Card)),
            ("SEPA-ELV-LASTSCHRIFT|Backhaus|", "Backhaus", Some(Card)),
            ("Betaalautomaat|Bakker Jan|", "Bakker Jan", Some(Card)),
            ("POS|Corner Shop|", "Corner Shop", Some(Card)),
            ("DEBIT|Corner Shop|", "Corner Shop", Some(Unknown)),
            (
                "||VIR SEPA CHLOE BESSON /MOTIF prelevement",
                "Chloe Besson",
                Some(Transfer),
            ),
            ("||VIR PERMANENT LEO ROUSSEL", "Leo Roussel", Some(Transfer)),
            (
                "||VIR PERMANENT SCI LES TILLEULS LOYER",
                "Sci Les Tilleuls",
                Some(Rent),
            ),
            (
                "||VIR PERMANENT LOYER SCI LES TILLEULS",
                "Sci Les Tilleuls",
                Some(Rent),
            ),
            (
                "Dauerauftrag|Hausverwaltung Au|Whg 4",
                "Hausverwaltung Au",
                Some(Rent),
            ),
            ("||STANDING ORDER J MILLER RENT", "J Miller", Some(Rent)),
            (
                "+||VIR SEPA RECU /DE ATELIER MOREL SAS /MOTIF SALAIRE",
                "Atelier Morel",
                Some(Salary),
            ),
            (
                "+||VIR SALAIRE ATELIER MOREL",
                "Atelier Morel",
                Some(Salary),
            ),
            ("+Lohn/Gehalt|Werk Au GmbH|", "Werk Au", Some(Salary)),
            ("+|Molen BV|Salaris mei", "Molen", Some(Salary)),
            (
                "+||VIR CHLOE BESSON je te paie le resto",
                "Chloe Besson",
                None,
            ),
            ("+||AVOIR CB DARTY", "Darty", None),
        ] {
            assert_eq!(read(payment), (name.to_owned(), means), "{payment}");
        }
    }
}
