//! Guesses the [`Details`] of a document. The reader's own address and email are printed on it too,
//! so a doubtful value is left out.

use allod_protocol::model::value::{Date, Decimal};
use allod_text::sender_names::{first_label, is_provider, name_key};
use itertools::Itertools;

use super::{
    LabelledRows,
    labels::{self, Role, has_any_word, is_listed},
    values,
};
use crate::import::document::{Details, rows};

/// The most groups in which a customer number is printed.
const NUMBER_GROUPS_MAX: usize = 6;
/// The most lines of an address, the most words of one, and the most digits before the town's line.
const ADDRESS_LINES_MAX: usize = 4;
const LINE_WORDS_MAX: usize = 10;
const LINE_DIGITS_MAX: usize = 6;
/// The most places at which an address is looked for.
const ADDRESS_PLACES_MAX: usize = 16;
/// The words of an address's line that has no number.
const ADDRESS_WORDS: &str = "rue avenue boulevard place route chemin quai allee zi za zac service \
    road street lane house park way estate postfach";
/// How the local parts of addresses begin that belong to a company rather than to a person.
const ROLE_MAILBOXES: &str = "contact* info service* support* client* customer* hello bonjour \
    accueil gestion* compta* factur* billing accounts kunden* rechnung* buchhaltung klanten*";
const NO_REPLY: [&str; 3] = ["noreply", "donotreply", "nepasrepondre"];
const YEARLY: &str = "annual* yearly year annuel* annee jahres* jahr jaar* anual annuo";
const PER_YEAR: [&str; 4] = ["12 mo", "12 derniers mois", "par an", "kWh/a"];
const USE: &str = "consumption usage used consommation* consomme* verbrauch* stromverbrauch \
    verbruik* consumo";
const GAS: &str = "gas gaz gasverbrauch erdgas* aardgas pce";
const ELECTRICITY: &str = "electric* elektri* strom* stroom* linky pdl";
/// The words with which a bill that settles a year names itself, and the lines in which it does.
const TITLE_LINES: usize = 15;
const YEARLY_BILL: &str = "regularisation jahresabrechnung jahresrechnung jaarafrekening jaarnota";

impl LabelledRows<'_> {
    /// The details of a document that `author` issued.
    pub(super) fn details(&self, author: Option<&str>) -> Details {
        let text = rows::to_text(self.rows);
        Details {
            customer_number: self.customer_number(),
            author_address: self.author_address(author),
            author_email: find_author_email(&text, author.unwrap_or_default()),
            yearly_kwh: find_yearly_kwh(&text, self.is_month_first),
            renews_on: self.renewal_day(&text),
        }
    }

    /// The labelled day of renewal, or else the first day of the year that a premium covers.
    fn renewal_day(&self, text: &str) -> Option<Date> {
        let labelled = self.labelled_dates(Role::Renewal).next();
        labelled.or_else(|| {
            self.labels_with_role(Role::Premium).next()?;
            find_start_of_year(text, self.is_month_first)
        })
    }

    /// What the bill asks to be quoted with a transfer.
    pub(super) fn payment_reference(&self) -> Option<String> {
        self.labels_with_role(Role::PaymentReference)
            .find_map(|label| self.texts_near(label).find(|text| !is_blank(text)))
            .and_then(parse_payment_reference)
    }

    /// The number of the customer, or else that of the contract.
    fn customer_number(&self) -> Option<String> {
        [Role::CustomerNumber, Role::ContractNumber]
            .into_iter()
            .flat_map(|role| self.labels_with_role(role))
            .find_map(|label| self.texts_near(label).find_map(parse_customer_number))
    }

    /// The address that follows a label such as "Registered office", or else the author's name.
    fn author_address(&self, author: Option<&str>) -> Option<String> {
        let mut places = Vec::new();
        for label in self.labels_with_role(Role::Office) {
            places.push((label.row, label.cell, label.range.end));
        }
        for (row, cells) in self.rows.iter().enumerate() {
            for cell in cells {
                if let Some(author) = author
                    && let Some(start) = cell.text.find(author)
                {
                    places.push((row, cell, start + author.len()));
                }
            }
        }

        places.truncate(ADDRESS_PLACES_MAX);
        places.into_iter().find_map(|(row, cell, start)| {
            let below = self.rows[row + 1..]
                .iter()
                .take(ADDRESS_LINES_MAX)
                .flatten()
                .filter(|other| other.left < cell.right && cell.left < other.right)
                .flat_map(|other| split_parts(&other.text));
            // A legal notice has other things between the name and the address.
            let beside = split_parts(&cell.text[start..])
                .skip_while(|part| !is_street_line(part) && !is_town_line(part));
            parse_address(beside.chain(below))
        })
    }
}

/// The groups of digits and capitals with which a text begins, such as `4 021 338 K`.
fn parse_customer_number(text: &str) -> Option<String> {
    let is_group = |word: &&str| {
        let is_check_letter = word.len() == 1 && word.starts_with(char::is_uppercase);
        is_check_letter || word.contains(|letter: char| letter.is_ascii_digit())
    };
    let number = text
        .trim_start_matches([' ', ':', '#', '°', '.'])
        .split(' ')
        .take_while(is_group)
        .take(NUMBER_GROUPS_MAX)
        .join(" ");
    let number = number.trim_end_matches(['.', ',', ';', ')']);

    let is_other = !values::find_dates(number).is_empty() || number.contains(',');
    (count_digits(number) >= 3 && !is_other).then(|| number.to_owned())
}

fn is_blank(text: &str) -> bool {
    !text.contains(char::is_alphanumeric)
}

/// The first words of a text up to the end of their first run of numbers, as in `Rechnung 2027-14`.
/// Returns `None` for a sentence such as "please use your invoice number".
fn parse_payment_reference(text: &str) -> Option<String> {
    const LEADING_WORDS_MAX: usize = 2;

    let text = text.trim_start_matches([' ', ':', '#', '.']);
    let words = text.split([',', ';', '(']).next()?.split(' ').collect_vec();
    let first = words.iter().position(|word| count_digits(word) > 0)?;
    let numbers = words[first..]
        .iter()
        .take_while(|word| count_digits(word) > 0)
        .take(NUMBER_GROUPS_MAX);
    let reference = words[..first].iter().chain(numbers).join(" ");

    let is_sentence = first > LEADING_WORDS_MAX || text.starts_with(char::is_lowercase);
    (!is_sentence).then(|| reference.trim_end_matches('.').to_owned())
}

/// The parts of a line between separators such as `|` and commas.
fn split_parts(text: &str) -> impl Iterator<Item = &str> {
    text.split(['|', '·', '•', ':', ',', '–', '—'])
        .flat_map(|part| part.split(" - "))
        .map(|part| part.trim_matches([' ', '.', '-']))
        .filter(|part| !part.is_empty())
}

/// Joins the lines up to that of the town. Returns `None` if anything else comes first, since that
/// may be the reader's name.
fn parse_address<'t>(parts: impl Iterator<Item = &'t str>) -> Option<String> {
    let mut lines = Vec::new();
    let mut parts = parts.take(ADDRESS_LINES_MAX).peekable();
    while let Some(part) = parts.next() {
        lines.push(part);
        if is_town_line(part) {
            return Some(lines.join("\n"));
        }

        // A British town stands alone before its postcode.
        let is_town = lines.len() > 1 && parts.peek().is_some_and(|next| is_british_postcode(next));
        if !is_street_line(part) && !is_town {
            return None;
        }
    }
    None
}

/// Whether a text is short, and has no amount, date or word of a bill.
fn may_be_address_line(text: &str) -> bool {
    text.split(' ').count() <= LINE_WORDS_MAX
        && !text.contains('@')
        && values::find_amounts(text).is_empty()
        && values::find_dates(text).is_empty()
        && labels::find(text)
            .iter()
            .all(|(role, range)| *role == Role::Buyer && range.start > 0)
}

fn is_street_line(text: &str) -> bool {
    let digits = count_digits(text);
    may_be_address_line(text)
        && digits <= LINE_DIGITS_MAX
        && (digits > 0 || has_any_word(text, ADDRESS_WORDS))
}

/// Whether a text has a postcode with its town. One of four digits must stand first.
fn is_town_line(text: &str) -> bool {
    let words = text.split(' ').collect_vec();
    let has_postcode = words.windows(2).enumerate().any(|(index, pair)| {
        let code = pair[0].trim_start_matches(['D', 'F', '-']);
        let has_length = code.len() == 5 || (code.len() == 4 && index == 0);
        has_length && count_digits(code) == code.len() && pair[1].starts_with(char::is_uppercase)
    });
    let last_two = words[words.len().saturating_sub(2)..].join(" ");
    may_be_address_line(text) && (has_postcode || is_british_postcode(&last_two))
}

/// Whether a text is like `BS1 4ZZ`.
fn is_british_postcode(text: &str) -> bool {
    let Some((district, [digit, letters @ ..])) = text
        .split_once(' ')
        .map(|(district, rest)| (district, rest.as_bytes()))
    else {
        return false;
    };
    district.len() <= 4
        && district.starts_with(|first: char| first.is_ascii_uppercase())
        && count_digits(district) > 0
        && digit.is_ascii_digit()
        && letters.len() == 2
        && letters.iter().all(u8::is_ascii_uppercase)
}

fn count_digits(text: &str) -> usize {
    text.bytes().filter(u8::is_ascii_digit).count()
}

/// The first email address that is a company's by its local part, or the author's by its name.
fn find_author_email(text: &str, author: &str) -> Option<String> {
    let author_key = name_key(author);
    let is_authors = |address: &&str| {
        let Some((mailbox, domain)) = address.split_once('@') else {
            return false;
        };
        let mailbox = name_key(mailbox);
        let name = if is_provider(domain) {
            mailbox.clone()
        } else {
            name_key(first_label(domain))
        };

        let is_named = name.len() >= 3 && author_key.contains(&name);
        domain.contains('.')
            && !NO_REPLY.iter().any(|word| mailbox.contains(*word))
            && (is_named || is_listed(&mailbox, ROLE_MAILBOXES))
    };

    text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"@.-_+".contains(letter))
        .map(|word| word.trim_matches('.'))
        .find(is_authors)
        .map(str::to_ascii_lowercase)
}

/// The kilowatt hours of electricity on a line that calls them a year's, or else the use on a bill
/// for a year. Gas is billed in the same unit, so a document or a line about gas gives none.
fn find_yearly_kwh(text: &str, is_month_first: bool) -> Option<Decimal> {
    let count_lines = |words: &str| {
        text.lines()
            .filter(|line| has_any_word(line, words))
            .count()
    };
    if count_lines(GAS) > count_lines(ELECTRICITY) {
        return None;
    }
    let lines = || text.lines().filter(|line| !has_any_word(line, GAS));

    let spans_a_year = |line: &str| {
        let dates = values::find_dates(line);
        let mut pairs = dates
            .iter()
            .filter_map(|date| date.resolve(is_month_first))
            .tuple_windows::<(_, _)>();
        pairs.any(|(first, last)| Details::is_about_a_year(first, last))
    };
    let is_yearly = |line: &str| {
        has_any_word(line, YEARLY)
            || PER_YEAR.iter().any(|words| line.contains(*words))
            || spans_a_year(line)
    };

    let stated = lines().filter(|line| is_yearly(line)).find_map(parse_kwh);
    let mut head = text.lines().take(TITLE_LINES);
    let is_for_a_year =
        head.any(|line| has_any_word(line, YEARLY_BILL)) || text.lines().any(spans_a_year);
    if stated.is_some() || !is_for_a_year {
        return stated;
    }

    // The use at peak hours is a part of the whole.
    lines()
        .filter(|line| has_any_word(line, USE))
        .filter_map(parse_kwh)
        .max_by_key(|kwh| kwh.millionths())
}

/// The whole number before the first "kWh" of a line that has one.
fn parse_kwh(line: &str) -> Option<Decimal> {
    let lowercase = line.to_ascii_lowercase();
    lowercase.match_indices("kwh").find_map(|(end, _)| {
        let number = lowercase[..end]
            .trim_end()
            .rsplit(|letter: char| !letter.is_ascii_digit() && !" .,'".contains(letter))
            .next()?;
        let mut groups = number.rsplit([' ', '.', ',', '\'']).peekable();
        let has_decimals = number
            .rsplit_once(['.', ','])
            .is_some_and(|(_, last)| last.len() < 3);
        if has_decimals {
            groups.next();
        }

        let units = groups.next()?;
        let thousands = groups
            .next_if(|group| units.len() == 3 && group.len() <= 2)
            .unwrap_or_default();
        let kwh = format!("{thousands}{units}").parse::<u32>().ok()?;
        (kwh > 0).then(|| Decimal::new(kwh.into(), 0))
    })
}

/// The first day of a period of one year, as in "from 01/01/2027 to 31/12/2027".
fn find_start_of_year(text: &str, is_month_first: bool) -> Option<Date> {
    let to_civil = |day: &Date| day.to_string().parse::<jiff::civil::Date>().ok();
    text.lines().find_map(|line| {
        let dates = values::find_dates(line);
        let days = dates.iter().filter_map(|it| it.resolve(is_month_first));
        let (start, end) = days.collect_tuple()?;
        let length = to_civil(&end)?.since(to_civil(&start)?).ok()?;
        (364..=366).contains(&length.get_days()).then_some(start)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_reference_is_a_number_and_never_a_sentence() {
        for (text, expected) in [
            (": RF18 5390 0754 7034", Some("RF18 5390 0754 7034")),
            (" Rechnung 2027-14 angeben.", Some("Rechnung 2027-14")),
            (": please use invoice 14", None),
            (": Your name", None),
        ] {
            assert_eq!(parse_payment_reference(text).as_deref(), expected);
        }
    }

    #[test]
    fn only_a_period_of_a_year_gives_a_day_of_renewal() {
        let start = |text| find_start_of_year(text, false);
        assert_eq!(
            start("Période du 01/01/2027 au 31/12/2027"),
            Date::parse("2027-01-01")
        );
        assert_eq!(start("Période du 01/01/2027 au 31/03/2027"), None);
    }

    #[test]
    fn the_yearly_use_of_gas_is_not_taken_for_electricity() {
        let gas = "Facture de gaz\nConsommation annuelle : 11 200 kWh";
        let both = "Consommation annuelle de gaz : 11 200 kWh\n\
            Consommation annuelle d'electricite : 3 420 kWh";

        assert_eq!(find_yearly_kwh(gas, false), None);
        assert_eq!(find_yearly_kwh(both, false), Some(Decimal::new(3_420, 0)));
    }
}
