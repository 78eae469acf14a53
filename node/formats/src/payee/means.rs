//! Detects the means of a payment, which decides what it proves.
//!
//! A direct debit or a salary needs the person's bank account. A card or a wallet such as PayPal hides it.

use std::{collections::BTreeMap, sync::LazyLock};

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Payee, key};

/// How many leading words of a label are searched. The bank writes those, and anybody may have written the rest.
const LEADING_WORDS: usize = 4;
/// The fields in which a file names the type of a payment.
const TYPE_FIELDS: [&str; 6] = ["type_code", "booking_text", "type", "mutatiesoort", "vorgang", "payment_method"];
/// The fields that only a direct debit has.
const MANDATE_FIELDS: [&str; 6] =
    ["mandate", "creditor_id", "mandatsreferenz", "glaeubiger_id", "machtigingskenmerk", "incassant_id"];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Phrases {
    labels: BTreeMap<Means, Vec<String>>,
    codes: BTreeMap<Means, Vec<String>>,
    wallets: Vec<String>,
    online: Vec<String>,
    salary: Vec<String>,
    rent: Vec<String>,
    firms: Vec<String>,
}

static PHRASES: LazyLock<Phrases> =
    LazyLock::new(|| toml::from_str(include_str!("means.toml")).expect("the table is built in, and a test reads it"));

/// A way of paying.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Means {
    DirectDebit,
    /// The company pays the person.
    Salary,
    /// The rent, or a standing order to a firm.
    Rent,
    Transfer,
    /// By card on a web site, or through a wallet.
    Online,
    /// By card, with no sign of a web site.
    Card,
    Unknown,
}

impl Means {
    /// Detects the means from the payment's fields, whose texts `field` gives. Money in has a means only if it is a
    /// salary.
    pub fn of<'t>(field: impl Fn(&str) -> &'t str, payee: &Payee, is_income: bool) -> Option<Self> {
        let types = key(&TYPE_FIELDS.map(&field).join(" "));
        let labels = [key(field("counterparty")), key(field("description"))];
        let whole = format!("{types} {}", labels.join(" "));
        let typed = |means| {
            [&PHRASES.labels, &PHRASES.codes].iter().any(|table| table.get(&means).is_some_and(|all| has(&types, all)))
        };
        let says = |means| typed(means) || labels.iter().any(|label| leading(label) == Some(means));
        // Some banks book a card payment as a debit, so the card is looked for first.
        if says(Self::Card) {
            let is_online = has(&whole, &PHRASES.online) || has(&whole, &PHRASES.wallets);
            return (!is_income).then_some(if is_online { Self::Online } else { Self::Card });
        }
        if is_income {
            return (typed(Self::Salary) || has(&whole, &PHRASES.salary)).then_some(Self::Salary);
        }
        // The wallet knows the account, but the shop behind it does not.
        if has(&whole, &PHRASES.wallets) && !has(&payee.key, &PHRASES.wallets) {
            return Some(Self::Online);
        }
        let is_mandate = |name: &&str| !matches!(field(name), "" | "NOTPROVIDED");
        let is_transfer = payee.is_transfer || says(Self::Transfer) || says(Self::Rent);
        let is_standing = says(Self::Rent) || has(&labels.join(" "), &PHRASES.labels[&Self::Rent]);
        Some(if says(Self::DirectDebit) || MANDATE_FIELDS.iter().any(is_mandate) {
            Self::DirectDebit
        } else if !is_transfer {
            Self::Unknown
        } else if has(&whole, &PHRASES.rent) || (is_standing && has(&whole, &PHRASES.firms)) {
            Self::Rent
        } else {
            Self::Transfer
        })
    }

    /// Whether such a payment shows that the company knows the person's bank account.
    #[must_use]
    pub fn proves_account(self) -> bool {
        matches!(self, Self::DirectDebit | Self::Salary)
    }
}

/// Whether a text contains one of the phrases as whole words. Both must be normalised by [`key`].
fn has(text: &str, phrases: &[String]) -> bool {
    phrases.iter().any(|phrase| text.match_indices(phrase).any(|(at, _)| is_whole(text, at, phrase)))
}

fn is_whole(text: &str, at: usize, phrase: &str) -> bool {
    let (before, after) = (&text[..at], &text[at + phrase.len()..]);
    (before.is_empty() || before.ends_with(' ')) && (after.is_empty() || after.starts_with(' '))
}

/// The first means that the start of a label names. The longest phrase wins, so "debit card" is a card.
fn leading(label: &str) -> Option<Means> {
    let starts = std::iter::once(0).chain(label.match_indices(' ').map(|(at, _)| at + 1));
    starts.take(LEADING_WORDS).find_map(|at| {
        let all = PHRASES.labels.iter().flat_map(|(means, all)| all.iter().map(move |phrase| (phrase, *means)));
        let fitting = all.filter(|(phrase, _)| label[at..].starts_with(*phrase) && is_whole(label, at, phrase));
        fitting.max_by_key(|(phrase, _)| phrase.len()).map(|(_, means)| means)
    })
}

/// The count and period of the payments with one payee by one means.
#[derive(Clone, Copy)]
pub struct Run {
    pub payments: u64,
    pub first: Date,
    pub last: Date,
}

/// How the person and each payee paid each other, by the payee's key.
#[derive(Default)]
pub struct Dealings(pub BTreeMap<String, (Payee, BTreeMap<Means, Run>)>);

impl Dealings {
    pub fn add(&mut self, payee: &Payee, means: Means, day: Date) {
        let (_, runs) = self.0.entry(payee.key.clone()).or_insert_with(|| (payee.clone(), BTreeMap::new()));
        let run = runs.entry(means).or_insert(Run { payments: 0, first: day, last: day });
        *run = Run { payments: run.payments + 1, first: run.first.min(day), last: run.last.max(day) };
    }
}

#[cfg(test)]
mod tests {
    use super::{Means::*, *};

    /// A payment is `TYPE|COUNTERPARTY|DESCRIPTION`, with `+` in front if the money came in.
    fn read(payment: &str) -> (String, Option<Means>) {
        let parts: Vec<&str> = payment.trim_start_matches('+').split('|').collect();
        let place = |name: &str| ["booking_text", "counterparty", "description"].iter().position(|one| *one == name);
        let payee = crate::payee::of(parts[1], parts[2]).unwrap();
        let means = Means::of(|name| place(name).map_or("", |place| parts[place]), &payee, payment.starts_with('+'));
        (payee.name, means)
    }

    #[test]
    fn only_a_direct_debit_or_a_salary_proves_the_account() {
        for (payment, name, means) in [
            ("||PRLV SEPA ONDELLE ECH/010227 CARTE FIDELITE", "Ondelle", Some(DirectDebit)),
            ("||DIRECT DEBIT O2 REF 77", "O2", Some(DirectDebit)),
            ("FOLGELASTSCHRIFT|Stadtwerke Au|Abschlag", "Stadtwerke Au", Some(DirectDebit)),
            ("||SEPA Incasso algemeen doorlopend Naam: Kabelnet Machtiging: 7", "Kabelnet", Some(DirectDebit)),
            ("DIRECTDEBIT|Clairval|", "Clairval", Some(DirectDebit)),
            ("RDDT ESDD|Clairval|", "Clairval", Some(DirectDebit)),
            ("||PRLV SEPA PAYPAL EUROPE", "Paypal Europe", Some(DirectDebit)),
            ("||PRLV SEPA PAYPAL *SONORA", "Sonora", Some(Online)),
            ("||CB LIVRES.COM 12/01", "Livres.com", Some(Online)),
            ("||CB AU FOURNIL 12/01", "Au Fournil", Some(Card)),
            ("||DEBIT CARD PURCHASE CORNER SHOP", "Corner Shop", Some(Card)),
            ("Lastschrift|VISA BACKHAUS|", "Backhaus", Some(Card)),
            ("SEPA-ELV-LASTSCHRIFT|Backhaus|", "Backhaus", Some(Card)),
            ("Betaalautomaat|Bakker Jan|", "Bakker Jan", Some(Card)),
            ("POS|Corner Shop|", "Corner Shop", Some(Card)),
            ("DEBIT|Corner Shop|", "Corner Shop", Some(Unknown)),
            ("||VIR SEPA CHLOE BESSON /MOTIF prelevement", "Chloe Besson", Some(Transfer)),
            ("||VIR PERMANENT LEO ROUSSEL", "Leo Roussel", Some(Transfer)),
            ("||VIR PERMANENT SCI LES TILLEULS LOYER", "Sci Les Tilleuls", Some(Rent)),
            ("||VIR PERMANENT LOYER SCI LES TILLEULS", "Sci Les Tilleuls", Some(Rent)),
            ("Dauerauftrag|Hausverwaltung Au|Whg 4", "Hausverwaltung Au", Some(Rent)),
            ("||STANDING ORDER J MILLER RENT", "J Miller", Some(Rent)),
            ("+||VIR SEPA RECU /DE ATELIER MOREL SAS /MOTIF SALAIRE", "Atelier Morel", Some(Salary)),
            ("+||VIR SALAIRE ATELIER MOREL", "Atelier Morel", Some(Salary)),
            ("+Lohn/Gehalt|Werk Au GmbH|", "Werk Au", Some(Salary)),
            ("+|Molen BV|Salaris mei", "Molen", Some(Salary)),
            ("+||VIR CHLOE BESSON je te paie le resto", "Chloe Besson je te paie", None),
            ("+||AVOIR CB DARTY", "Darty", None),
        ] {
            assert_eq!(read(payment), (name.to_owned(), means), "{payment}");
        }
    }
}
