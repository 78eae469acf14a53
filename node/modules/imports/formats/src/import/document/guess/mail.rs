//! Guesses a bill or a higher price from the words of a mail that has no bill attached.
//!
//! Advertising is full of amounts, so the subject must name a bill or a price, or a sentence must
//! say "your bill" with its amount. No link is kept.

use allod_api::Subtype;
use allod_protocol::model::value::{Date, Decimal};
use allod_text::account;
use itertools::Itertools;

use super::{
    LabelledRows, VAGUE_REMINDERS,
    collection::{self, Collection},
    first_date, instalments,
    labels::{self, Role, has_any_word, has_role, split_sentences, split_words},
    terms, transfer,
    values::{self, Money},
};
use crate::import::document::{Category, DocumentContent, rows, with_checked_amount};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
const ADVERTISING: &str = "beat buy shop profit* save saving* cut reduce lower win off discount* \
    deal* sale economis* reduis* baisse* gagne* offert* promo* remise* spar* senk* rabatt* \
    gewinn* bespaar* korting* ahorr* risparmi*";
const POSSESSIVES: &str = "your our votre notre ihre unsere deine uw je onze su tu tua vostra";
const OVERDUE: &str =
    "overdue unpaid reminder impaye* relance rappel uberfallig mahnung herinnering";
const PAID: &str = "receipt paid received recu quittung bezahlt erhalten ontvangen recibo ricevuta";
const AMOUNTS: &str = "amount montant betrag bedrag importe importo";
const PRICES: &str = "price* pricing rate rates fee fees premium tariff* prix tarif* cotisation* \
    mensualite* preis* beitrag* abschlag* prijs prijz* tarief tarieven precio* prezz*";
const CONTRACTS: &str =
    "plan subscription membership contract abonnement offre forfait contrat abo vertrag";
const RISES: &str = "increas* rise rises rising raising up hausse* augment* erhoh* preiserhoh* \
    beitragserhoh* steig* verhog* prijsverhog* stijg* aument* subida sube";
const CHANGES: &str = "chang* updat* adjust* evolu* modifi* jour revis* revaloris* passe* \
    nouveau* anpass* preisanpass* beitragsanpass* ander* preisander* wijzig* prijswijzig* cambi* \
    actualiz* aggiorn*";
pub(super) const MONTHLY: &str =
    "monthly month instalment* mensu* mois monat* abschlag* maand* termijn*";
const DONATIONS: &str = "donat* spende* dons";
const COMING_PAYMENTS: &str = "renew* autopay payment statement due debit verlanger* \
    lastschrift* abbuchung* fallig* jahresbeitrag renouvel* prelevement";
const CONFIRMATIONS: &str =
    "thank* confirm* success* processed posted complete* renewed bestatig* eingegangen merci";
/// How many words may stand between "bill" and its amount.
const WORDS_BETWEEN_MAX: usize = 14;

/// Whether a mail's subject speaks of a bill, a receipt or a schedule, or of a price that changes.
#[must_use]
pub fn is_about_money(subject: &str) -> bool {
    category_of_subject(subject).is_some()
        || other_subtype_of_subject(subject).is_some()
        || is_about_a_price(subject)
        || may_announce_payment(subject)
}

/// Whether a subject speaks of a payment or a renewal. Only the mail's text shows if it is a bill.
fn may_announce_payment(subject: &str) -> bool {
    has_any_word(subject, COMING_PAYMENTS)
        && !has_any_word(subject, ADVERTISING)
        && !has_any_word(subject, PAID)
        && !has_any_word(subject, CONFIRMATIONS)
}

/// The amount that a mail says is due, or will be taken.
fn find_announced_payment(sheet: &LabelledRows<'_>, text: &str) -> Option<Money> {
    // A price alone may be that of an offer to renew.
    let is_automatic = collection::read(text) == Collection::Automatic;
    let is_due = sheet.largest_amount(&[Role::Payable, Role::Left]).is_some();
    if sheet.asks_for_payment() && (is_due || is_automatic) {
        return sheet.total();
    }
    if has_role(text, Role::CreditCard) {
        return None;
    }
    if !is_automatic {
        return find_price_in(text, collection::is_demand);
    }
    find_price_in(text, collection::announces_debit)
        .or_else(|| find_price_in(text, |sentence| has_any_word(sentence, COMING_PAYMENTS)))
}

/// The first price in a sentence that passes the `test`.
fn find_price_in(text: &str, test: impl Fn(&str) -> bool) -> Option<Money> {
    let mut passing = sentences(text).filter(|sentence| test(sentence));
    passing.find_map(|sentence| find_prices(&sentence).into_iter().next())
}

/// Whether the subject of a private person's mail, or the name of a file in it, makes it look like
/// a bill, a credit note or a receipt. `has_files` says whether the mail may have a file.
#[must_use]
pub fn looks_like_bill(text: &str, has_files: bool) -> bool {
    let is_answer = split_words(text)
        .first()
        .is_some_and(|(word, _)| ["re", "aw"].contains(&word.as_str()));
    if is_answer && !has_files {
        return false;
    }

    labels::find(text).into_iter().any(|(role, range)| {
        // Between friends, these are a name and everyday words.
        let words = text[range].to_lowercase();
        let is_vague = ["bill", "nota", "avoir", "reçu", "recu", "relance"].contains(&&*words)
            || VAGUE_REMINDERS.contains(&&*words);
        let is_document = matches!(
            role,
            Role::Bill
                | Role::Reference
                | Role::Issued
                | Role::Reminder
                | Role::Correction
                | Role::CreditNote
                | Role::SelfBilled
                | Role::Receipt
        );
        is_document && (has_files || !is_vague)
    })
}

/// Whether a file in a private person's mail may be an invoice, although its name has no such word:
/// it is XML, or a PDF that is named by a number or as a scanner names it.
#[must_use]
pub fn is_named_like_invoice(file_name: &str) -> bool {
    /// The fewest digits in a row that make a number among words.
    const NUMBER_DIGITS_MIN: usize = 3;
    /// The most letters of a name that is only a number, as in `FA-12`.
    const NUMBER_LETTERS_MAX: usize = 3;

    let name = file_name.trim_end_matches("?=").to_lowercase();
    let Some((stem, extension)) = name.rsplit_once('.') else {
        return false;
    };
    let digit_runs = stem.split(|letter: char| !letter.is_ascii_digit());
    let longest_run = digit_runs.map(str::len).max().unwrap_or_default();
    let letters: String = stem.matches(char::is_alphabetic).collect();
    let is_numbered =
        longest_run >= NUMBER_DIGITS_MIN || longest_run > 0 && letters.len() <= NUMBER_LETTERS_MAX;
    let is_unnamed = ["scan", "doc", "document", "dokument"].contains(&letters.as_str());
    extension == "xml" || extension == "pdf" && (is_numbered || is_unnamed)
}

/// Guesses a bill, a receipt, a schedule or a price notice from a mail's subject and text. Terms of
/// payment count from the bill's date, or else from `sent`. If the subject names a bill and no
/// amount is found, the subtype is [`Subtype::Unread`], unless the mail confirms a payment. Any
/// other mail gives empty content.
pub(in crate::import::document) fn guess_content(
    subject: &str,
    text: &str,
    sent: Option<Date>,
) -> DocumentContent {
    let text = format!("{}\n\n{}", without_links(subject), without_links(text));
    let rows = rows::from_text(&text);
    let read = |sheet: &LabelledRows<'_>| read_in_one_order(sheet, subject, &text, sent);
    LabelledRows::read_in_both_orders(&rows, read).unwrap_or_default()
}

fn read_in_one_order(
    sheet: &LabelledRows<'_>,
    subject: &str,
    text: &str,
    sent: Option<Date>,
) -> Option<DocumentContent> {
    let demanded = find_demanded_amount(text);
    if let Some(notice) = find_price_notice(subject, text) {
        let names_both_prices = notice.former_amount.is_some() && has_any_word(text, PRICES);
        if demanded.is_none() && (is_about_a_price(subject) || names_both_prices) {
            let text = text.to_owned();
            return Some(DocumentContent { text, ..notice });
        }
    }

    if let Some(subtype) = other_subtype_of_subject(subject) {
        let total = find_billed_amount(text).or_else(|| sheet.total());
        let mut other = sheet.to_other(subtype, total, text.to_owned());
        other.date = None;
        return other.amount.is_some().then_some(other);
    }
    let named = category_of_subject(subject);
    if sheet.denies_being_bill() && named.is_none() {
        return None;
    }

    let bill_sentence = if has_any_word(subject, ADVERTISING) {
        None
    } else {
        // Without an amount in that sentence, only a due day tells a bill from a mail about one.
        let has_due_day = sheet.labelled_due_dates().next().is_some()
            || sent.is_some_and(|sent| terms::due_by_text(text, sent, false).is_some());
        sentences(text).find(|sentence| {
            let with_amount = if has_due_day { text } else { sentence };
            names_readers_bill(sentence) && find_billed_amount(with_amount).is_some()
        })
    };
    let mut announced = None;
    if may_announce_payment(subject) {
        announced = find_announced_payment(sheet, text);
    }
    let asks = bill_sentence.is_some() || announced.is_some() || demanded.is_some();
    let category = named.or(asks.then_some(Category::Bill))?;

    let is_paid = is_receipt(subject) && demanded.is_none();
    let total = bill_sentence
        .as_deref()
        .and_then(find_billed_amount)
        .or(announced)
        .or_else(|| find_billed_amount(text))
        .or_else(|| sheet.total())
        .or(demanded)
        .or_else(|| find_price_in(text, collection::is_demand));
    let Some(total) = total else {
        if category == Category::CreditNote
            && let Some(credit) = sheet.as_credit_without_amount(text)
        {
            return Some(credit);
        }
        return Some(DocumentContent {
            subtype: (!is_paid).then_some(Subtype::Unread),
            text: text.to_owned(),
            ..DocumentContent::default()
        });
    };

    // Any other day in a mail is more often that of the payment, and the mail has its own.
    let mut reading = sheet.to_content(category, total, text.to_owned());
    reading.date = sheet.labelled_dates(Role::Issued).next();
    let issued = reading.date.or(sent);
    reading.due = sheet.labelled_due_dates().next();
    if is_paid {
        reading.payable = Some(Decimal::new(0, 0));
    }
    if reading.lacks_due_day() {
        reading.due = issued.and_then(|day| terms::due_by_text(text, day, sheet.is_month_first));
    }
    sheet.complete_terms(&mut reading, issued);
    reading.details = sheet.details(None);

    let is_overdue = has_role(subject, Role::Reminder)
        || bill_sentence.is_some_and(|sentence| has_any_word(&sentence, OVERDUE));
    if is_overdue && category == Category::Bill {
        reading.subtype = Some(Subtype::Reminder);
    }
    reading.subtype.get_or_insert(Subtype::Announcement);
    Some(with_checked_amount(reading))
}

/// The first amount of a mail that demands a transfer to an account which it names. Such a mail is
/// a bill whatever it calls itself, unless it asks for a gift.
fn find_demanded_amount(text: &str) -> Option<Money> {
    if has_any_word(text, DONATIONS)
        || !transfer::demands_transfer(text, true)
        || account::find(text).is_empty()
    {
        return None;
    }
    find_prices(text).into_iter().next()
}

/// Whether a sentence says "your bill" or the like.
fn names_readers_bill(sentence: &str) -> bool {
    let follows_possessive = |start: usize| {
        let two_before = sentence[..start].split_whitespace().rev().take(2).join(" ");
        has_any_word(&two_before, POSSESSIVES)
    };
    labels::find(sentence).into_iter().any(|(role, range)| {
        matches!(role, Role::Bill | Role::Reference | Role::Issued)
            && follows_possessive(range.start)
    })
}

/// Whether a subject confirms a payment, unlike "invoice received".
fn is_receipt(subject: &str) -> bool {
    let names_bill = has_any_word(subject, "invoice bill facture rechnung factuur");
    let names_payment = has_any_word(subject, "payment paiement zahlung betaling");
    has_any_word(subject, PAID) && (!names_bill || names_payment)
}

/// The first amount that closely follows a word for a bill, as in "your bill of €19.99".
fn find_billed_amount(text: &str) -> Option<Money> {
    sentences(text)
        .filter(|sentence| !has_any_word(sentence, ADVERTISING))
        .find_map(|sentence| amount_after_bill_word(&sentence))
}

/// The first amount with a currency shortly after the sentence's first word for a bill or a credit
/// note, or else after a word for "amount".
fn amount_after_bill_word(sentence: &str) -> Option<Money> {
    let bill_label = labels::find(sentence).into_iter().find(|(role, _)| {
        matches!(
            role,
            Role::Bill | Role::Reference | Role::Issued | Role::CreditNote
        )
    });
    let range = match bill_label {
        Some((_, range)) => range,
        None => {
            let (_, range) = split_words(sentence)
                .into_iter()
                .find(|(word, _)| has_any_word(word, AMOUNTS))?;
            range
        }
    };

    // An amount after "12 monthly payments" is that of one of them.
    let rest = &sentence[range.end..];
    let end = instalments::find_count(rest).map_or(rest.len(), |count| count.start);
    let following = rest[..end]
        .split_whitespace()
        .take(WORDS_BETWEEN_MAX + 2)
        .join(" ");
    find_prices(&following).into_iter().next()
}

/// The amounts in a text that have a currency.
fn find_prices(text: &str) -> Vec<Money> {
    let mut amounts = values::find_amounts_among_dates(text);
    amounts.retain(|money| money.currency.is_some());
    amounts
}

/// Whether a mail's subject names a bill or a credit note. Returns `None` if it names neither, or
/// looks like advertising.
fn category_of_subject(subject: &str) -> Option<Category> {
    if has_any_word(subject, ADVERTISING) {
        return None;
    }

    let category_of = |(role, range): (Role, std::ops::Range<usize>)| match role {
        // The French "avoir" also means "to have", so it needs "votre" to be a credit note.
        Role::CreditNote
            if !subject[range.clone()].eq_ignore_ascii_case("avoir")
                || has_any_word(subject, "votre") =>
        {
            Some(Category::CreditNote)
        }
        Role::Reminder if VAGUE_REMINDERS.contains(&subject[range].to_lowercase().as_str()) => None,
        Role::Bill | Role::Reference | Role::Issued | Role::Reminder | Role::Correction => {
            Some(Category::Bill)
        }
        Role::Left => Some(Category::Bill),
        Role::SelfBilled => Some(Category::CreditNote),
        _ => None,
    };
    labels::find(subject).into_iter().find_map(category_of)
}

/// Whether a subject that names no bill names a receipt or a schedule.
fn other_subtype_of_subject(subject: &str) -> Option<Subtype> {
    if has_any_word(subject, ADVERTISING) || category_of_subject(subject).is_some() {
        return None;
    }

    labels::find(subject)
        .into_iter()
        .find_map(|(role, range)| match role {
            // The French "reçu" also means "received".
            Role::Receipt if range.start == 0 || subject[range].to_lowercase() != "reçu" => {
                Some(Subtype::Receipt)
            }
            Role::Schedule => Some(Subtype::Schedule),
            _ => None,
        })
}

/// The price notice in a letter, if one of its `headings` announces a change.
pub(super) fn find_notice_in_letter<'h>(
    mut headings: impl Iterator<Item = &'h str>,
    text: &str,
) -> Option<DocumentContent> {
    let heading = headings.find(|heading| is_about_a_price(heading))?;
    Some(DocumentContent {
        heading: Some(heading.to_owned()),
        ..find_price_notice(heading, text).filter(|notice| notice.amount.is_some())?
    })
}

/// The first amount in a sentence that speaks of monthly payments.
pub(super) fn find_monthly_amount(text: &str) -> Option<Money> {
    find_price_in(text, |sentence| has_any_word(sentence, MONTHLY))
}

/// Whether a subject announces that a price or a contract changes, and is not advertising.
fn is_about_a_price(subject: &str) -> bool {
    let changes = has_any_word(subject, RISES) || has_any_word(subject, CHANGES);
    changes
        && (has_any_word(subject, PRICES) || has_any_word(subject, CONTRACTS))
        && !has_any_word(subject, ADVERTISING)
}

/// Finds the announcement of a price rise in a mail, and returns its date and its old and new
/// price, as far as the mail gives them. Two amounts in one sentence are taken for the old and the
/// new price. Returns `None` if there is no sign of a rise.
fn find_price_notice(subject: &str, text: &str) -> Option<DocumentContent> {
    let announces_change = |sentence: &String| {
        has_any_word(sentence, RISES)
            || has_any_word(sentence, CHANGES)
            || has_any_word(sentence, "new will")
    };
    let mut priced = Vec::new();
    for sentence in sentences(text).filter(announces_change) {
        let amounts = find_prices(&sentence);
        if !amounts.is_empty() && !has_any_word(&sentence, ADVERTISING) {
            priced.push((amounts, sentence));
        }
    }

    let best = priced
        .iter()
        .find(|(amounts, _)| amounts.len() > 1)
        .or(priced.first());
    let (former, new) = match best {
        Some((amounts, sentence)) if amounts.len() > 1 => {
            let (former, new) = former_and_new_price(sentence, amounts[0], amounts[1])?;
            (Some(former), Some(new))
        }
        // In "up by €2" the amount is not the price.
        Some((amounts, sentence)) => {
            let is_difference = has_any_word(sentence, "by um met more plus")
                || (has_any_word(sentence, "augment* hausse") && !sentence.contains("à "));
            (None, (!is_difference).then_some(amounts[0]))
        }
        None => (None, None),
    };

    let is_about_readers_price = || {
        has_any_word(text, PRICES)
            && has_any_word(text, "your votre vos ihr ihre dein uw je su tu")
            && (has_any_word(subject, PRICES) || has_any_word(text, RISES))
    };
    if former.is_none() && !is_about_readers_price() {
        return None;
    }

    let currency = new.and_then(|new| values::currency_code(new.currency, text));
    let is_month_first = currency == Some("USD");
    let due = sentences(text)
        .filter(announces_change)
        .find_map(|sentence| first_date(&sentence, is_month_first));
    Some(DocumentContent {
        subtype: Some(Subtype::PriceNotice),
        amount: new.map(|new| new.amount),
        former_amount: former,
        currency: currency.map(str::to_owned),
        due,
        ..DocumentContent::default()
    })
}

/// Decides which of the first two amounts of a sentence is the former price, and returns it with
/// the new one. Returns `None` unless the price goes up.
fn former_and_new_price(sentence: &str, first: Money, second: Money) -> Option<(Decimal, Money)> {
    let millionths = |money: Money| money.amount.millionths();

    // The new price comes first in "€12 instead of €10".
    let is_new_first = has_any_word(sentence, "instead lieu contre statt anstatt plaats")
        || (has_any_word(sentence, RISES) && millionths(first) > millionths(second));
    let (other, new) = if is_new_first {
        (second, first)
    } else {
        (first, second)
    };
    if millionths(new) <= millionths(other) {
        return None;
    }

    // In "up by €3 to €22.99" the small amount is the difference.
    let is_small = millionths(other).map(|size| size.saturating_mul(2)) < millionths(new);
    let is_from_to = has_any_word(sentence, "from passe* von van")
        && !has_any_word(sentence, "by um met more plus augment* hausse");
    let is_difference = is_small && !is_from_to;
    let former = match new.amount.checked_add(other.amount.negated()) {
        Some(former) if is_difference => former,
        _ => other.amount,
    };
    Some((former, new))
}

/// The sentences of a text whose lines may be wrapped.
fn sentences(text: &str) -> impl Iterator<Item = String> {
    let paragraphs = text
        .split("\n\n")
        .map(|paragraph| paragraph.split_whitespace().join(" "));
    paragraphs.flat_map(|paragraph| split_sentences(&paragraph))
}

/// Removes all links, since those in a mail about money are what a fraudster wants the reader to
/// follow.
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
        .dedup_by(|line, next| line.is_empty() && next.is_empty())
        .join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(subject: &str, text: &str) -> String {
        let DocumentContent {
            subtype,
            former_amount,
            amount,
            currency,
            due,
            reference,
            text,
            ..
        } = guess_content(subject, text, Date::parse("2027-03-10"));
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
                "Votre décompte de janvier",
                "Votre facture est disponible.\n\nMontant : 72,99 €\nÀ payer pour le : 22/03/2027",
                "announcement 72.99 EUR 2027-03-22",
            ),
            ("News", "Your bill has a new look.\n\nAmount: €9.00", ""),
            (
                "Your receipt",
                "Amount paid on Nov 4, 2025 CAD 756.16",
                "receipt 756.16 CAD",
            ),
            (
                "Facture ramonage",
                "Voici ma facture de 85,00 €. Paiement à 15 jours.",
                "announcement 85 EUR 2027-03-25",
            ),
            (
                "Votre échéancier",
                "Votre facture sera de 316,00 €, en mensualités. Ceci n’est pas une facture.\n\n\
                 05/04/2027 79,00 €\n05/05/2027 79,00 €",
                "schedule 79 EUR 2027-04-05",
            ),
            (
                "Action needed",
                "Please wire $212.40 to routing 021000021, account 483920175.",
                "announcement 212.4 USD",
            ),
            (
                "Your membership renews soon",
                "It renews on 2 April 2027. We’ll charge £95.00 to the card ending 4417.",
                "announcement 95 GBP 2027-04-02",
            ),
            (
                "Your statement is ready",
                "Previous balance: $140.00\nAmount due by Apr 2, 2027 $88.10",
                "announcement 88.1 USD 2027-04-02",
            ),
            (
                "Your statement is ready",
                "New balance: $1,240.00\nMinimum payment due: $35.00",
                "",
            ),
            ("Payment received for your invoice", "Thank you.", ""),
            ("Cut your bill by £100", "Your bill could be £10.00.", ""),
            ("Reminder: your appointment", "The amount is €30.00.", ""),
        ] {
            assert_eq!(said(subject, text), expected, "{subject}");
        }
    }

    #[test]
    fn the_balance_of_a_loan_is_not_confirmed_as_due_with_its_next_payment() {
        let content = guess_content(
            "Your payment is coming up",
            "Your $61.25 payment for the sofa is due on Apr 7, 2027. AutoPay is on.\n\n\
             Remaining balance\t$490.00",
            Date::parse("2027-04-04"),
        );
        let mut amounts = content.amount_lines.iter().map(|(amount, _)| *amount);
        assert!(amounts.contains(&Decimal::parse("61.25").unwrap()));
        assert!(!content.is_amount_confirmed);
    }

    #[test]
    fn a_numbered_or_scanned_pdf_and_any_xml_may_be_an_invoice() {
        for name in [
            "R-0877.pdf",
            "FA12.PDF",
            "Roux 2026-4.pdf",
            "Scan 2.pdf",
            "roux.xml",
        ] {
            assert!(is_named_like_invoice(name), "{name}");
        }
        for name in ["buche.pdf", "chapitre 12.pdf", "IMG_2041.jpg", "2026"] {
            assert!(!is_named_like_invoice(name), "{name}");
        }
    }

    #[test]
    fn a_private_mail_looks_like_a_bill_by_a_word_that_friends_hardly_use() {
        for (text, has_files, expected) in [
            ("Facture remise en état", false, true),
            ("Quittance de loyer", true, true),
            ("Facture_2027-12.pdf", true, true),
            ("Plumbing bill", true, true),
            ("Re: facture", true, true),
            ("Re: facture", false, false),
            ("Lunch with Bill", false, false),
            ("Rappel : dimanche", false, false),
            ("Devis toiture", true, false),
            ("Photos", true, false),
        ] {
            assert_eq!(looks_like_bill(text, has_files), expected, "{text}");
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
            (
                "Évolution du prix de votre abonnement",
                "Le prix de votre abonnement passera de 11,99 € à 49,99 € par mois.",
                "price_notice 11.99 49.99 EUR",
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
