//! Guesses the due day from terms of payment in words, such as "payable within 14 days".
//!
//! There is one rule. The first clause that speaks of paying, and that is not about a discount or a
//! penalty, gives the day: as a date, as a period, or as "at once".

use allod_protocol::model::value::Date;
use itertools::Itertools;

use super::{
    labels::{Role, has_any_word, has_phrase, has_role, is_listed, split_sentences, split_words},
    values,
};
use crate::import::document::{add_days, end_of_month};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
const PAYING: &str = "pay payable payment due terms net settle remit debit* collected charged \
    paiement payer verser regler reglement echeance conditions prelev* zahl* uberweis* begleich* fallig* \
    netto abgebucht eingezogen betal* voldoen overmaken pago pagar pagamento pagare";
/// The words of a clause about another deadline, or about a payment that was made.
const OTHER_MATTERS: &str = "if late overdue interest refund* return* next last received ship* \
    deliver* cancel* warranty si retard penalit* rembours* retract* prochain* dernier* recu livr* \
    garantie verzug* erstatt* widerr* nachste* letzte* erhalten liefer* indien volgende";
const NEGATIONS: &str = "no without sans pas aucun neant ohne kein* geen zonder sin senza";
const BEFORE_A_PERIOD: &str = "within in a sous dans delai innerhalb binnen von plazo entro";
const DAYS: &str = "day days jour jours j tag tage tagen dag dagen dia dias giorni gg";
const WEEKS: &str = "week weeks semaine* woche* weken semana* settiman*";
const QUALIFIERS: &str = "calendar net nets";
const MONTH_END: [&str; 7] = [
    " fin de mois ",
    " fin du mois ",
    " end of month ",
    " end of the month ",
    " monatsende ",
    " fin de mes ",
    " fine mese ",
];
const AT_ONCE: [&str; 12] = [
    " on receipt ",
    " upon receipt ",
    " immediat",
    " a reception ",
    " a la reception ",
    " des reception ",
    " comptant ",
    " sofort ",
    " nach erhalt ",
    " bei erhalt ",
    " na ontvangst ",
    " per omgaande ",
];
/// A longer period is that of something else, such as a contract.
pub(super) const PERIOD_MAX_DAYS: u16 = 120;
/// A longer clause is a table or small print.
const CLAUSE_MAX_BYTES: usize = 400;
const LABEL_WORDS_MAX: usize = 4;

/// The due day by a text that holds only terms of payment, for a bill of the day `issued`.
pub(in crate::import::document) fn due_by_terms(terms: &str, issued: Date) -> Option<Date> {
    clauses(terms)
        .iter()
        .find_map(|clause| due_by_clause(clause, issued, false))
}

/// The due day by the terms that stand somewhere in the text of a bill of the day `issued`.
pub(in crate::import::document) fn due_by_text(
    text: &str,
    issued: Date,
    is_month_first: bool,
) -> Option<Date> {
    clauses(text)
        .iter()
        .filter(|clause| {
            has_any_word(clause, PAYING)
                || has_role(clause, Role::Collected)
                || has_role(clause, Role::Mandate)
                || has_phrase(clause, &MONTH_END)
        })
        .find_map(|clause| due_by_clause(clause, issued, is_month_first))
}

/// Whether a text offers a discount, unlike "no discount for early payment".
pub(super) fn offers_discount(text: &str) -> bool {
    has_role(text, Role::Discount) && (text.contains('%') || !has_any_word(text, NEGATIONS))
}

fn due_by_clause(clause: &str, issued: Date, is_month_first: bool) -> Option<Date> {
    if has_any_word(clause, OTHER_MATTERS) || has_role(clause, Role::Renewal) {
        return None;
    }

    let periods = periods_in_days(clause);
    if offers_discount(clause) || clause.contains('%') {
        // In "10 days 2 % 30 days net", the longest period is the one without a discount.
        let is_with_full_price = periods.len() > 1 && has_any_word(clause, "net netto ohne sans");
        if !is_with_full_price {
            return None;
        }
        return add_days(issued, periods.into_iter().max()?);
    }

    if let Some(date) = stated_date(clause, issued, is_month_first) {
        return Some(date);
    }
    match periods.first() {
        Some(days) if has_phrase(clause, &MONTH_END) => end_of_month(add_days(issued, *days)?),
        Some(days) => add_days(issued, *days),
        None => has_phrase(clause, &AT_ONCE).then_some(issued),
    }
}

/// The one date after `issued` that a clause names. Two are a period.
fn stated_date(clause: &str, issued: Date, is_month_first: bool) -> Option<Date> {
    let dates = values::find_dates_from(clause, Some(issued), PERIOD_MAX_DAYS);
    let dates = dates.iter().filter_map(|date| date.resolve(is_month_first));
    let others = dates.filter(|date| *date != issued);
    others.exactly_one().ok().filter(|date| *date > issued)
}

/// The periods that a clause names, such as "30 days", "2 weeks" and "net 30".
fn periods_in_days(clause: &str) -> Vec<u16> {
    let words = split_words(clause);
    let word_at = |index: usize| words.get(index).map_or("", |(word, _)| word.as_str());
    // Beside an amount, "30 days" may be what was bought.
    let has_amount = !values::find_amounts(clause).is_empty();

    let mut periods = Vec::new();
    for (index, (word, _)) in words.iter().enumerate() {
        let Ok(number) = word.parse::<u8>().map(u16::from) else {
            continue;
        };
        let before = index.checked_sub(1).map_or("", word_at);
        let is_announced = words[index.saturating_sub(2)..index]
            .iter()
            .any(|(word, _)| is_listed(word, BEFORE_A_PERIOD));
        if has_amount && !is_announced && !clause.contains('%') {
            continue;
        }

        let mut unit = word_at(index + 1);
        if is_listed(unit, QUALIFIERS) {
            unit = word_at(index + 2);
        }
        if is_listed(unit, DAYS) || (before == "net" && unit.is_empty() && !has_amount) {
            periods.push(number);
        } else if is_listed(unit, WEEKS) {
            periods.push(7 * number);
        }
    }
    periods.retain(|days| *days <= PERIOD_MAX_DAYS);
    periods
}

/// Splits a text at the ends of its lines, cells and sentences, and at its semicolons and commas.
fn clauses(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in text.split(['\n', '\t']).map(str::trim) {
        match lines.last_mut() {
            Some(last) if is_continued_by(last, line) => last.extend([" ", line]),
            _ => lines.push(line.to_owned()),
        }
    }

    let mut clauses: Vec<String> = Vec::new();
    for sentence in lines.iter().flat_map(|line| split_sentences(line)) {
        for part in sentence.split(';').flat_map(|part| part.split(", ")) {
            // The comma in "March 3, 2026" ends nothing.
            let is_year = part.bytes().take_while(u8::is_ascii_digit).count() == 4;
            match clauses.last_mut() {
                Some(last) if is_year => last.extend([", ", part]),
                _ => clauses.push(part.to_owned()),
            }
        }
    }
    clauses.retain(|clause| clause.len() <= CLAUSE_MAX_BYTES);
    clauses
}

/// Whether `next` is the rest of a wrapped line, or the value of a label such as "Terms".
fn is_continued_by(line: &str, next: &str) -> bool {
    let ends_with_amount = || {
        let mut last_words = line.rsplit(' ').take(2);
        last_words.any(|word| word == "€" || !values::find_amounts(word).is_empty())
    };
    let is_label = || {
        line.split(' ').count() <= LABEL_WORDS_MAX
            && !line.contains(char::is_numeric)
            && !has_phrase(line, &AT_ONCE)
            && has_any_word(line, PAYING)
    };
    line.len() <= CLAUSE_MAX_BYTES
        && (next.starts_with(char::is_lowercase)
            || (next.starts_with(char::is_numeric) && !ends_with_amount())
            || is_label())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn due(text: &str) -> String {
        let issued = Date::parse("2026-03-10").unwrap();
        due_by_text(text, issued, false).map_or("-".to_owned(), |due| due.to_string())
    }

    #[test]
    fn terms_give_a_date_a_period_or_the_day_of_the_bill() {
        for (text, expected) in [
            ("Paiement à 15 jours", "2026-03-25"),
            ("Payable à réception", "2026-03-10"),
            ("30 jours fin de mois", "2026-04-30"),
            ("Conditions de règlement\n30 jours", "2026-04-09"),
            ("Règlement à 30 jours sans escompte", "2026-04-09"),
            ("Elle sera prélevée le 11 avril 2026.", "2026-04-11"),
            ("Payment due within 14 days of receipt", "2026-03-24"),
            ("Total\t90,00 €\n30 jours net\tTVA 20 %", "2026-04-09"),
            ("Payment terms\tOn receipt", "2026-03-10"),
            ("Terms: Net 30", "2026-04-09"),
            ("Please pay £80.00 within 2 weeks.", "2026-03-24"),
            ("Kindly settle before April 2, 2026.", "2026-04-02"),
            ("Please pay by April 2nd.", "2026-04-02"),
            ("AutoPay is scheduled for Apr 5", "2026-04-05"),
            ("It will be collected on or after 4 May.", "2026-05-04"),
            ("Zahlbar innerhalb 30 Tagen netto", "2026-04-09"),
            ("Bitte überweisen Sie bis zum\n2. April 2026.", "2026-04-02"),
            ("Den Betrag buchen wir am 06.04.2026 ab.", "2026-04-06"),
            ("Het wordt afgeschreven op 06-04-2026.", "2026-04-06"),
            (
                "Wir erwarten Ihre Zahlung bis spätestens 15.04.2026.",
                "2026-04-15",
            ),
            (
                "Ce montant sera débité à partir du 18.03.2026.",
                "2026-03-18",
            ),
            ("Payment will be taken on 19 Mar 26", "2026-03-19"),
            ("Zahlbar sofort ohne Abzug.", "2026-03-10"),
            ("Gelieve binnen 8 dagen te betalen.", "2026-03-18"),
        ] {
            assert_eq!(due(text), expected, "{text}");
        }
    }

    #[test]
    fn the_deadline_of_a_discount_or_of_another_matter_is_no_due_day() {
        for (text, expected) in [
            ("Zahlbar in 7 Tagen mit 2 % Skonto", "-"),
            (
                "Zahlbar bis 17.03.2026 mit 2 % Skonto, netto in 21 Tagen",
                "2026-03-31",
            ),
            ("Zahlung: 7 Tage 2% Skonto 21 Tage netto", "2026-03-31"),
            ("Pénalités de retard : paiement après 45 jours", "-"),
            ("Garantie 30 jours", "-"),
            ("Buchen Sie bis zum 06.04.2026 Ihre Reise.", "-"),
            ("Pass 30 days\tAmount due\t€12.00", "-"),
            ("Your payment on 01/03/2026 is included.", "-"),
            ("Payment for 1 April 2026 to 30 April 2026", "-"),
            ("Payable within 200 days", "-"),
        ] {
            assert_eq!(due(text), expected, "{text}");
        }
    }
}
