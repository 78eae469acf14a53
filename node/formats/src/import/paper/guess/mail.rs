//! Guesses a bill or a higher price from the words of a mail that has no bill attached.
//!
//! Advertising is full of amounts, so the subject must name a bill or a price, or a sentence must
//! say "your bill" with its amount. No link is kept.

use allod_protocol::model::value::Decimal;
use itertools::Itertools;

use super::{
    Sheet, VAGUE_REMINDERS, first_day,
    labels::{self, Role, words},
    values::{self, Money},
};
use crate::import::paper::{Category, Reading, Subtype, rows};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
const ADVERTISING: &str = "beat buy shop profit* save saving* cut reduce lower win off discount* deal* sale \
    economis* reduis* baisse* gagne* offert* promo* remise* spar* senk* rabatt* gewinn* bespaar* korting* \
    ahorr* risparmi*";
const OWNERS: &str = "your our votre notre ihre unsere deine uw je onze su tu tua vostra";
const OVERDUE: &str =
    "overdue unpaid reminder impaye* relance rappel uberfallig mahnung herinnering";
const PAID: &str = "receipt paid received recu quittung bezahlt erhalten ontvangen recibo ricevuta";
const AMOUNTS: &str = "amount montant betrag bedrag importe importo";
const PRICES: &str = "price* pricing rate rates fee fees premium tariff* prix tarif* cotisation* mensualite* preis* \
    beitrag* abschlag* prijs prijz* tarief tarieven precio* prezz*";
const CONTRACTS: &str =
    "plan subscription membership contract abonnement offre forfait contrat abo vertrag";
const RISES: &str = "increas* rise rises rising raising up hausse* augment* erhoh* preiserhoh* beitragserhoh* steig* \
    verhog* prijsverhog* stijg* aument* subida sube";
const CHANGES: &str = "chang* updat* adjust* evolu* modifi* jour revis* revaloris* passe* nouveau* anpass* \
    preisanpass* beitragsanpass* ander* preisander* wijzig* prijswijzig* cambi* actualiz* aggiorn*";
/// How many words may stand between "bill" and its amount.
const BETWEEN_MAX: usize = 14;

/// Whether a mail's subject speaks of a bill, or of a price that changes.
#[must_use]
pub fn is_about_money(subject: &str) -> bool {
    category(subject).is_some() || is_about_a_price(subject)
}

/// What a mail says. It is [`Subtype::Unread`] if its subject names a bill and no amount is found.
#[cfg_attr(
    target_arch = "wasm32",
    expect(dead_code, reason = "a phone reads no mail")
)]
pub(in crate::import::paper) fn reading(subject: &str, text: &str) -> Reading {
    let text = format!("{}\n\n{}", without_links(subject), without_links(text));
    let is_announced = is_about_a_price(subject);
    if let Some(notice) = price_notice(subject, &text)
        .filter(|it| is_announced || it.former_amount.is_some() && has(&text, PRICES))
    {
        return Reading { text, ..notice };
    }

    let is_hers = |sentence: &String| {
        let mut bills = labels::find(sentence)
            .into_iter()
            .filter(|(role, _)| matches!(role, Role::Bill | Role::Reference | Role::Issued));
        bills.any(|(_, place)| {
            has(
                &sentence[..place.start]
                    .split_whitespace()
                    .rev()
                    .take(2)
                    .join(" "),
                OWNERS,
            )
        }) && billed(sentence).is_some()
    };

    let hers = if has(subject, ADVERTISING) {
        None
    } else {
        sentences(&text).find(is_hers)
    };
    let Some(category) = category(subject).or(hers.as_ref().map(|_| Category::Bill)) else {
        return Reading::default();
    };

    let rows = rows::of_text(&text);
    let sheet = Sheet::of(&rows);
    let is_paid = has(subject, PAID) && !has(subject, "invoice bill facture rechnung factuur")
        || has(subject, "payment paiement zahlung betaling") && has(subject, PAID);
    let Some(total) = hers
        .as_deref()
        .and_then(billed)
        .or_else(|| billed(&text))
        .or_else(|| sheet.total())
    else {
        return Reading {
            subtype: (!is_paid).then_some(Subtype::Unread),
            text,
            ..Reading::default()
        };
    };

    let debited = sentences(&text).find_map(|sentence| {
        let (_, place) = labels::find(&sentence)
            .into_iter()
            .find(|(role, _)| *role == Role::Collected)?;
        // The day may stand before the verb, but so may that of the bill.
        Some(
            [
                sentence[place.end..].to_owned(),
                sentence[..place.start]
                    .rsplit(['€', '£', '$'])
                    .next()?
                    .to_owned(),
            ]
            .join(" "),
        )
    });
    let mut reading = sheet.reading(category, total, text.clone());
    let is_month_first = reading.currency.as_deref() == Some("USD");

    // Any other day in a mail is more often that of the payment, and the mail has its own.
    reading.date = sheet.days(Role::Issued, is_month_first).next();
    reading.due = sheet
        .days(Role::Due, is_month_first)
        .next()
        .or_else(|| first_day(&debited?, is_month_first));
    reading.payable = is_paid.then_some(Decimal::new(0, 0)).or(reading.payable);
    let is_overdue =
        has_role(subject, Role::Reminder) || hers.is_some_and(|sentence| has(&sentence, OVERDUE));
    let subtype = (is_overdue && category == Category::Bill).then_some(Subtype::Reminder);
    Reading {
        subtype: subtype.or(reading.subtype).or(Some(Subtype::Announcement)),
        ..reading
    }
}

/// The first amount that closely follows a word for a bill, as in "your bill of €19.99".
pub(super) fn billed(text: &str) -> Option<Money> {
    sentences(text)
        .filter(|sentence| !has(sentence, ADVERTISING))
        .find_map(|sentence| {
            let is_bill = |role| {
                matches!(
                    role,
                    Role::Bill | Role::Reference | Role::Issued | Role::CreditNote
                )
            };
            let label = labels::find(&sentence)
                .into_iter()
                .find(|(role, _)| is_bill(*role))
                .map(|(_, place)| place.end);

            let word = || {
                words(&sentence)
                    .into_iter()
                    .find(|(word, _)| has(word, AMOUNTS))
                    .map(|(_, place)| place.end)
            };
            let near = sentence[label.or_else(word)?..]
                .split_whitespace()
                .take(BETWEEN_MAX + 2)
                .join(" ");
            prices(&near).into_iter().next()
        })
}

/// The amounts that have a currency. The year in "4 Nov 2025 CAD 7.50" is none.
fn prices(text: &str) -> Vec<Money> {
    let mut rest = text.to_owned();
    values::days(text)
        .into_iter()
        .rev()
        .for_each(|day| rest.replace_range(day.place, ";"));
    Vec::from_iter(
        values::amounts(&rest)
            .into_iter()
            .filter(|money| money.currency.is_some()),
    )
}

fn category(subject: &str) -> Option<Category> {
    if has(subject, ADVERTISING) {
        return None;
    }

    let category = |(role, place): (Role, std::ops::Range<usize>)| match role {
        Role::CreditNote
            if !subject[place.clone()].eq_ignore_ascii_case("avoir") || has(subject, "votre") =>
        {
            Some(Category::CreditNote)
        }
        Role::Reminder if VAGUE_REMINDERS.contains(&subject[place].to_lowercase().as_str()) => None,
        Role::Bill | Role::Reference | Role::Issued | Role::Reminder | Role::Correction => {
            Some(Category::Bill)
        }
        Role::Left => Some(Category::Bill),
        _ => None,
    };
    labels::find(subject).into_iter().find_map(category)
}

fn is_about_a_price(subject: &str) -> bool {
    let changes = has(subject, RISES) || has(subject, CHANGES);
    changes && (has(subject, PRICES) || has(subject, CONTRACTS)) && !has(subject, ADVERTISING)
}

/// A price that goes up. Two amounts in one sentence are the old and the new one.
fn price_notice(subject: &str, text: &str) -> Option<Reading> {
    let is_telling = |sentence: &String| {
        has(sentence, RISES) || has(sentence, CHANGES) || has(sentence, "new will")
    };
    let priced = |sentence: String| {
        let amounts = prices(&sentence);
        (!amounts.is_empty() && !has(&sentence, ADVERTISING)).then_some((amounts, sentence))
    };
    let all = Vec::from_iter(sentences(text).filter(is_telling).filter_map(priced));
    let size = |money: &Money| money.amount.millionths();

    let (former, new) = match all
        .iter()
        .find(|(amounts, _)| amounts.len() > 1)
        .or(all.first())
    {
        Some((amounts, sentence)) if amounts.len() > 1 => {
            // The new price comes first in "€12 instead of €10".
            let is_turned = has(sentence, "instead lieu contre statt anstatt plaats")
                || has(sentence, RISES) && size(&amounts[0]) > size(&amounts[1]);
            let [former, new] = if is_turned {
                [amounts[1], amounts[0]]
            } else {
                [amounts[0], amounts[1]]
            };

            // In "up by €3 to €22.99" the small amount is the difference.
            let is_difference = size(&former).map(|size| size.saturating_mul(2)) < size(&new);
            let before = match new.amount.plus(former.amount.negated()) {
                Some(before) if is_difference => before,
                _ => former.amount,
            };
            (size(&new) > size(&former)).then_some((
                Some(Money {
                    amount: before,
                    ..former
                }),
                Some(new),
            ))?
        }
        // In "up by €2" the amount is not the price.
        Some((amounts, sentence)) => {
            let is_difference = has(sentence, "by um met more plus")
                || has(sentence, "augment* hausse") && !sentence.contains("à ");
            (None, (!is_difference).then_some(amounts[0]))
        }
        None => (None, None),
    };

    if former.is_none()
        && !(has(text, PRICES)
            && has(text, "your votre vos ihr ihre dein uw je su tu")
            && (has(subject, PRICES) || has(text, RISES)))
    {
        return None;
    }

    let currency = new.and_then(|new| values::currency_code(new.currency, text));
    Some(Reading {
        subtype: Some(Subtype::PriceNotice),
        amount: new.map(|new| new.amount),
        former_amount: former.map(|former| former.amount),
        currency: currency.map(str::to_owned),
        due: sentences(text)
            .filter(is_telling)
            .find_map(|sentence| first_day(&sentence, currency == Some("USD"))),
        ..Reading::default()
    })
}

/// The sentences of a text whose lines may be wrapped.
fn sentences(text: &str) -> impl Iterator<Item = String> {
    let paragraphs = text
        .split("\n\n")
        .map(|paragraph| paragraph.split_whitespace().join(" "));
    paragraphs.flat_map(|paragraph| {
        // A point that a small letter or a digit follows ends an abbreviation, or the day in a
        // German date.
        let ends = paragraph
            .match_indices(['.', '!', '?'])
            .map(|(at, _)| at + 1)
            .filter(|end| {
                let is_day = paragraph[..end - 1]
                    .rsplit(' ')
                    .next()
                    .is_some_and(|word| word.parse::<u8>().is_ok());
                !is_day
                    && paragraph[*end..]
                        .strip_prefix(' ')
                        .is_some_and(|rest| rest.starts_with(char::is_uppercase))
            });
        let cuts = [0].into_iter().chain(ends).chain([paragraph.len()]);
        Vec::from_iter(
            cuts.tuple_windows()
                .map(|(start, end)| paragraph[start..end].to_owned()),
        )
    })
}

fn has(text: &str, list: &str) -> bool {
    let is_listed = |word: &str| {
        list.split_whitespace().any(|one| {
            one.strip_suffix('*')
                .map_or(one == word, |stem| word.starts_with(stem))
        })
    };
    words(text).iter().any(|(word, _)| is_listed(word))
}

fn has_role(text: &str, role: Role) -> bool {
    labels::find(text).iter().any(|(found, _)| *found == role)
}

/// A link in a mail about money is what a fraudster wants her to follow.
fn without_links(text: &str) -> String {
    let is_link = |word: &&str| {
        let host = word.split_once('/').map_or("", |(host, _)| host);
        word.contains("://")
            || word.contains("www.")
            || host
                .rsplit_once('.')
                .is_some_and(|(_, end)| end.len() > 1 && end.chars().all(char::is_alphabetic))
    };

    let lines = text.lines().map(|line| {
        line.split_whitespace()
            .filter(|word| !is_link(word))
            .join(" ")
    });
    lines
        .dedup_by(|one, next| one.is_empty() && next.is_empty())
        .join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(subject: &str, text: &str) -> String {
        let Reading {
            subtype,
            former_amount,
            amount,
            currency,
            due,
            reference,
            text,
            ..
        } = reading(subject, text);
        assert!(!text.contains("pay.example"), "{text}");

        let amounts = [former_amount, amount]
            .into_iter()
            .flatten()
            .map(|amount| amount.to_string());
        let words = subtype
            .map(|subtype| subtype.as_str().to_owned())
            .into_iter()
            .chain(amounts)
            .chain(currency);
        words
            .chain(due.map(|due| due.to_string()))
            .chain(reference)
            .join(" ")
    }

    #[test]
    fn a_bill_in_a_sentence_is_guessed_and_advertising_is_not() {
        for (subject, text, expected) in [
            (
                "Votre facture de 19,99 € est disponible",
                "Voir : https://pay.example/1",
                "announcement 19.99 EUR",
            ),
            (
                "Your bill is ready",
                "Save £5 on your bill with a friend. Your bill for March\nis £23.40. It will be collected on 5 April \
                 2027. pay.example/now",
                "announcement 23.4 GBP 2027-04-05",
            ),
            (
                "Ihre Rechnung",
                "Betrag: 31,00 €\nFällig am 12.04.2027",
                "announcement 31 EUR 2027-04-12",
            ),
            (
                "Reminder: invoice A-1043",
                "The amount of €80.00 is still unpaid.",
                "reminder 80 EUR A-1043",
            ),
            (
                "Your bill is ready",
                "Sign in at www.pay.example to see it.",
                "unread",
            ),
            (
                "Action required",
                "Your invoice A-1043 of €80.00 is overdue.",
                "reminder 80 EUR A-1043",
            ),
            (
                "Votre compte",
                "Votre facture du 20 décembre 2026 de 9,50 € sera prélevée le 5 janvier 2027.",
                "announcement 9.5 EUR 2027-01-05",
            ),
            (
                "Your receipt",
                "Amount paid on Nov 4, 2025 CAD 756.16",
                "announcement 756.16 CAD",
            ),
            ("Payment received for your invoice", "Thank you.", ""),
            ("Cut your bill by £100", "Your bill could be £10.00.", ""),
            ("Reminder: your appointment", "The amount is €30.00.", ""),
        ] {
            assert_eq!(said(subject, text), expected, "{subject}");
        }
    }

    #[test]
    fn a_higher_price_is_a_notice_and_a_lower_one_is_not() {
        for (subject, text, expected) in [
            (
                "We’re updating our prices",
                "On 3 February 2027, your monthly price will change from €13.49 to €14.99.",
                "price_notice 13.49 14.99 EUR 2027-02-03",
            ),
            (
                "Évolution de votre offre",
                "Elle passera à 21,99 € au lieu de 19,99 €.",
                "price_notice 19.99 21.99 EUR",
            ),
            (
                "Preisanpassung",
                "Ihr Preis steigt zum 1. März 2027 auf 12,00 €.",
                "price_notice 12 EUR 2027-03-01",
            ),
            (
                "Our prices are going up",
                "Your price rises by £2.00 a month.",
                "price_notice",
            ),
            (
                "Price increase",
                "Your price will increase by €3.00 to €22.99.",
                "price_notice 19.99 22.99 EUR",
            ),
            ("Beat the price increase", "Your new sofa for €499.00.", ""),
            (
                "Price change",
                "Your price will change from €14.99 to €9.99.",
                "",
            ),
            (
                "Changes to your plan",
                "You can now watch on two screens.",
                "",
            ),
        ] {
            assert_eq!(said(subject, text), expected, "{subject}");
        }
    }
}
