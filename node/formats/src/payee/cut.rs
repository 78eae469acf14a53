//! Cuts the name out of one text of a payment, and says what kind of name it is.
//!
//! A label is the bank's words (see `lead`), a name, and a tail of numbers, places and purposes.
//! Some banks put the name behind a tag instead.

use itertools::Itertools;

use super::{
    brands::{self, Brand, Country},
    doubt,
    lead::Lead,
    means::{self, Means},
    places::{self, Address},
    trades,
    words::{Class, Gap, Word, begins, has, phrase, split},
};

/// The most words in a name, and the most bytes in a word.
const WORDS_MAX: usize = 5;
const WORD_MAX_BYTES: usize = 40;
/// The shop behind a wallet or an acquirer follows one of these.
const SHOP_TAGS: [&str; 7] = [
    "ihr einkauf bei",
    "purchase at ",
    "votre achat chez",
    "abwa+",
    "abwa:",
    "abwe+",
    "des:inst xfer id:",
];
/// The other party follows one of these.
const PARTY_TAGS: [&str; 15] = [
    "/ben ",
    "/de ",
    "/frm ",
    " de:",
    " pour:",
    " pour :",
    "beneficiaire:",
    "beneficiaire :",
    "empfänger:",
    "empfaenger:",
    "auftraggeber:",
    "naam:",
    "co name:",
    " co: ",
    "payee:",
];
/// These end a name even when they touch it.
const GLUED_ENDS: [&str; 7] = [
    "kto/iban",
    "buchungstext:",
    "eref+",
    "kref+",
    "mref+",
    "cred+",
    "svwz+",
];
/// The oil companies whose names alone are too short or too common to be sure of.
const FUEL: [&str; 6] = ["total", "esso", "shell", "avia", "bp", "agip"];

/// What a text names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Sort {
    #[default]
    Nothing,
    Cash,
    Cheque,
    /// A fee of the bank's.
    Fee,
    /// What was paid, such as the rent, or other words that are nobody's name.
    Charge,
    Person,
    /// A payment processor, with no shop behind it.
    Processor,
    Name,
}

#[derive(Default)]
pub(super) struct Cut {
    pub(super) sort: Sort,
    pub(super) name: String,
    pub(super) brand: Option<Brand>,
    /// The means that the text itself tells.
    pub(super) means: Option<Means>,
    /// The name has a legal form, a word such as "agency", or is a web address.
    pub(super) is_firm: bool,
    /// The text has the shape that a card terminal or a processor gives it, or tags the name as a
    /// shop's.
    pub(super) is_shop: bool,
    /// The name is in capitals, and has several words or a number behind it, as on a card's
    /// statement.
    pub(super) is_printed: bool,
    /// The name may be words of the bank's that the table lacks.
    pub(super) is_doubtful: bool,
}

impl Cut {
    /// `known` is the means that another field tells. `is_exact` says that the field is meant for
    /// the name alone.
    pub(super) fn of(
        text: &str,
        known: Option<Means>,
        country: Option<Country>,
        is_exact: bool,
    ) -> Self {
        if text.is_empty() {
            return Self::default();
        }

        let small = text.to_ascii_lowercase();
        // A German card label ends its place with `/DE`, which is also the French tag for the
        // sender.
        let is_country = |tag: &str, at: usize| {
            tag == "/de " && small[..at].contains('/') && !small[..at].ends_with(' ')
        };
        let place = |tag: &&str| {
            small
                .find(tag)
                .filter(|at| !is_country(tag, *at))
                .map(|at| at + tag.len())
        };
        let behind = |tags: &[&str]| tags.iter().filter_map(place).min();
        let words = split(places::before_column(before_glued_end(text)));
        let lead = Lead::read(&words, known, country);
        let means = lead.means.or_else(|| marked(&words[lead.length..], &small));
        let both = means::combined(known, means);
        let country = lead.country;
        let tagged = |at: Option<usize>, is_exact| {
            let words = split(before_glued_end(&text[at?..]));
            let cut = Self::named(&words, &Lead::read(&words, both, country), both, is_exact);
            (cut.sort != Sort::Nothing).then_some(cut)
        };

        let cut = tagged(behind(&SHOP_TAGS), true)
            .map(|cut| Self {
                is_shop: true,
                ..cut
            })
            .or_else(|| {
                if both == Some(Means::Card) && lead.length != 0 {
                    return None;
                }
                tagged(behind(&PARTY_TAGS), true)
            })
            .or_else(|| tagged(behind(&["svwz+"]), false))
            .unwrap_or_else(|| Self::named(&words, &lead, both, is_exact));

        Self {
            means: means::combined(means, cut.means),
            ..cut
        }
    }

    /// The category of its brand. Banks and processors have none.
    pub(super) fn category(&self) -> Option<&'static str> {
        self.brand?.category
    }

    fn named(all: &[Word<'_>], lead: &Lead, means: Option<Means>, is_exact: bool) -> Self {
        let mut words = &all[lead.length..];
        if lead.is_cash || lead.is_cheque {
            let is_fee = has(
                &all[..all.iter().take_while(|word| !word.is_code()).count()],
                Class::Fee,
            );
            let sort = if lead.is_cash {
                Sort::Cash
            } else {
                Sort::Cheque
            };

            return if is_fee {
                Self::charge(Sort::Fee, all)
            } else {
                Self {
                    sort,
                    ..Self::default()
                }
            };
        }

        // In `LOYER SCI LES TILLEULS`, the name follows what was paid.
        if let Some((length, _)) = phrase(words, Class::Charge)
            && !begins(words, Class::Fee)
            && let Some(next) = words.get(length)
            && matches!(
                means,
                Some(Means::DirectDebit | Means::Transfer | Means::Rent)
            )
            && (next.is([Class::Firm, Class::Title, Class::Given])
                || brands::find(next.rest, lead.country).is_some_and(|one| one.category.is_some()))
        {
            words = &words[length..];
        }

        let cut = Self::name(words, lead, means, is_exact);
        let Some(processor) = lead.processor.clone().map(|place| &all[place]) else {
            return cut;
        };

        // Without a star, a word such as `Europe` goes on with the processor's own name.
        let is_own = words
            .first()
            .is_some_and(|first| first.gap != Gap::Star && first.is([Class::Generic, Class::Form]));
        if matches!(cut.sort, Sort::Name | Sort::Person) && !is_own {
            return Self {
                is_shop: true,
                means: Some(Means::Card),
                ..cut
            };
        }

        let name = written(processor);
        Self {
            sort: Sort::Processor,
            brand: brands::find(&name, lead.country),
            name,
            ..Self::default()
        }
    }

    /// Reads the words from the name's first on.
    fn name(words: &[Word<'_>], lead: &Lead, means: Option<Means>, is_exact: bool) -> Self {
        let Some(first) = words.first() else {
            return Self::default();
        };

        let address = Address::find(words, lead.country);
        let is_american = address.as_ref().is_some_and(|address| address.is_american);
        let country = if is_american {
            Some(Country::UnitedStates)
        } else {
            lead.country
        };
        let is_transfer = matches!(means, Some(Means::Transfer | Means::Rent));
        let is_slashed = is_slashed(words);
        let is_shop = is_slashed || (address.is_some() && !is_transfer);
        let is_card =
            is_shop || means == Some(Means::Card) || (lead.processor.is_some() && !is_transfer);
        let has_town = is_card || (means.is_none() && !is_exact && first.is_in_capitals());
        let before_address = match address {
            Some(address) if is_shop => &words[..address.start],
            _ => words,
        };
        let name = taken(before_address, is_card, has_town);
        let after = &words[name.len()..];
        let is_firm = lead.has_form
            || after.iter().take(2).any(|word| word.is(Class::Form))
            || has(&name, Class::Firm)
            || name.iter().any(Word::is_domain);

        // Few people collect by direct debit, so there it takes a title to make a name a person's.
        let may_be_person =
            means != Some(Means::DirectDebit) || (is_exact && first.is(Class::Title));
        let person = if !is_firm && may_be_person {
            person(&name, is_exact)
        } else {
            None
        };
        let text = written(&name);
        let brand = || brands::find(first.rest, country).or_else(|| brands::find(&text, country));
        let brand = if is_transfer && person.is_some() {
            None
        } else {
            brand()
        };
        let is_french_card = is_card && (lead.has_french_card || country == Some(Country::France));
        let brand = brand.or_else(|| is_french_card.then(|| station(&name)).flatten());
        let says_fee = if means.is_none() && !is_exact {
            words
        } else {
            &name
        };
        let is_fee = || has(says_fee, Class::Fee) || trades::of_purpose(&text) == Some("bank");

        let is_bank_fee = || {
            (!is_card || name.last().is_some_and(|last| last.is(Class::Fee)))
                && is_fee()
                && trades::of_purpose(first.rest) == Some("bank")
                && !has_trade(&text)
        };
        let sort = match person {
            _ if brand.is_some_and(|brand| brand.category.is_some()) => Sort::Name,
            _ if name.iter().any(|word| word.key == "atm") && !is_fee() => Sort::Cash,
            _ if text.len() == 2 && trades::of_purpose(first.rest) == Some("cash") => Sort::Cash,
            _ if !is_card && is_account_fee(&name) => Sort::Fee,
            _ if !name.is_empty() && !is_firm && !is_shop && is_bank_fee() => Sort::Fee,
            _ if means.is_none()
                && !is_shop
                && !is_firm
                && !has_trade(&text)
                && first.is(Class::Fee)
                && brand.is_none() =>
            {
                Sort::Fee
            }
            _ if brand.is_some() => Sort::Name,
            _ if name.iter().map(|word| word.key.len()).sum::<usize>() < 2 => Sort::Nothing,
            _ if is_generic(&name) && !is_firm && has(&name, Class::Fee) => Sort::Fee,
            _ if !is_firm && (is_generic(&name) || (!is_card && begins(words, Class::Charge))) => {
                Sort::Charge
            }
            _ if !is_firm && places::is_town(&name) => Sort::Nothing,
            // A card pays a trader, whatever the trader is called. A wallet pays friends too.
            Some(person) if !is_card || lead.is_wallet => {
                return Self {
                    sort: Sort::Person,
                    name: written(person),
                    ..Self::default()
                };
            }
            _ => Sort::Name,
        };
        let is_printed = is_printed(&name, after);
        let brand = if sort == Sort::Name { brand } else { None };
        let has_shape = is_card || is_exact || means == Some(Means::DirectDebit);
        let is_doubtful =
            (sort == Sort::Name && brand.is_none() && !is_firm && lead.processor.is_none())
                && (doubt::is_named_later(before_address, name.len(), country)
                    || (!has_shape && doubt::may_be_notice(&name, after)));
        let means = is_slashed.then_some(Means::Card);

        Self {
            sort,
            name: text,
            brand,
            means,
            is_firm,
            is_shop,
            is_printed,
            is_doubtful,
        }
    }

    fn charge(sort: Sort, words: &[Word<'_>]) -> Self {
        let fits = |word: &&Word<'_>| word.text.len() <= WORD_MAX_BYTES && !word.is_code();
        Self {
            sort,
            name: written(&words[..words.iter().take(WORDS_MAX).take_while(fits).count()]),
            ..Self::default()
        }
    }
}

/// The oil company of a French petrol station, which is named after its village: `TOTAL VIGNEUX`.
fn station(name: &[Word<'_>]) -> Option<Brand> {
    let [first, place] = name else { return None };
    let is_station = FUEL.contains(&first.key.as_str()) && !has_trade(place.text);
    is_station
        .then(|| brands::find(first.text, Some(Country::France)))
        .flatten()
}

/// Whether a name is that of a bank's account, and then a word such as "fee".
fn is_account_fee(name: &[Word<'_>]) -> bool {
    name.split_last().is_some_and(|(last, account)| {
        last.is(Class::Fee) && trades::of_purpose(&written(account)) == Some("bank")
    })
}

fn before_glued_end(text: &str) -> &str {
    let small = text.to_ascii_lowercase();
    &text[..GLUED_ENDS
        .iter()
        .filter_map(|end| small.find(end))
        .min()
        .unwrap_or(text.len())]
}

/// The means that a mark behind the name tells. Some British banks end a label with a code.
fn marked(words: &[Word<'_>], small: &str) -> Option<Means> {
    let tail = words.get(1..).unwrap_or_default();
    let last = tail
        .last()
        .filter(|last| last.is_in_capitals() && last.key.len() == 2);
    let says =
        |mark, code| has(tail, mark) || last.is_some_and(|last| last.is(code) && last.key != "ba");
    if has(tail, Class::CardMark) && !has(tail, Class::DebitMark) || small.contains(")))") {
        Some(Means::Card)
    } else if says(Class::DebitMark, Class::DebitCode)
        || small.contains(" des:")
        || small.contains("mref+")
    {
        Some(Means::DirectDebit)
    } else if last.is_some_and(|last| last.is(Class::StandingCode)) {
        Some(Means::Rent)
    } else {
        says(Class::TransferMark, Class::TransferCode).then_some(Means::Transfer)
    }
}

/// Whether the words have the shape of a German card payment, `NAME//TOWN/DE` or
/// `NAME/STREET/TOWN/DE`.
fn is_slashed(words: &[Word<'_>]) -> bool {
    let mut slashed = words.iter().skip(1).filter(|word| word.gap == Gap::Slash);
    let has_two_slashes = words
        .first()
        .is_some_and(|first| first.rest.contains("//") && !first.rest.contains("://"));
    slashed.next().is_some() && (has_two_slashes || slashed.any(|word| word.text == "DE"))
}

/// The words of the name, without a number that is glued to the last and without a town.
fn taken<'t>(words: &[Word<'t>], is_card: bool, has_town: bool) -> Vec<Word<'t>> {
    let charge = phrase(words, Class::Charge).map_or(0, |(length, _)| length);
    let mut name: Vec<Word<'t>> = words[..charge].to_vec();
    for (at, word) in words.iter().enumerate().skip(charge) {
        let is_open = name.last().is_some_and(is_small);
        let is_tag =
            word.is(Class::Tag) && words.get(at + 1).is_some_and(|next| next.gap == Gap::Colon);

        // A gap ends neither `THE  OLD BELL` nor `Vogt, Lena`.
        let goes_on =
            at == 1 && (is_open || (!is_card && words.len() == 2 && word.is(Class::Given)));
        let is_apart = word.gap > Gap::Wide || (word.gap == Gap::Wide && !goes_on);
        let is_repeated = at > 1 && word.key == words[0].key && !is_open && !is_small(word);
        let is_purpose = !is_card && !is_open && begins(&words[at..], Class::Purpose);
        let ends = is_apart
            || is_repeated
            || is_purpose
            || begins(&words[at..], Class::Form)
            || word.is_domain();

        // In `CB LIB MOREL`, a French word that elsewhere begins a field begins the shop's name.
        let is_of_shop =
            |next: &Word<'_>| next.gap == Gap::Space && !next.is_code() && !next.is_banks();
        let is_first = at == 0 && is_card && words.get(1).is_some_and(is_of_shop);
        let is_end = phrase(&words[at..], Class::End).is_some_and(|(length, entry)| {
            !is_first || length > 1 || entry.country != Some(Country::France)
        });
        if (at > 0 && ends) || is_tag || word.text.len() > WORD_MAX_BYTES || is_end {
            break;
        }

        // A short number belongs to `Le 17` and to `Pharmacie du 8 Mai`.
        let goes_on = |last: &Word<'_>| {
            (is_open || last.key.len() == 1) && !matches!(last.key.as_str(), "on" | "at")
        };
        let is_of_name = word.text.len() <= 2 && name.last().is_some_and(goes_on);
        if word.is_code() && !is_of_name {
            name.extend(
                word.before_digits()
                    .filter(|letters| is_card || at == 0 || letters.key.len() > 4),
            );
            break;
        }
        name.push(word.clone());
    }

    trim(&mut name);
    // The town stays in `Café de Paris` and in `Pharmacie Lyon`, which would name any café or
    // chemist without it.
    if let Some(length) = places::known_at_end(&name)
        && has_town
    {
        let kept = &name[..name.len() - length];
        if !kept.last().is_some_and(is_small)
            && (kept.len() > 1 || !(has_trade(kept[0].text) || kept[0].is(Class::Firm)))
        {
            name.truncate(name.len() - length);
        }
    }

    name.truncate(WORDS_MAX);
    trim(&mut name);
    name
}

fn trim(name: &mut Vec<Word<'_>>) {
    while name.len() > 1
        && name
            .last()
            .is_some_and(|last| is_small(last) || last.is(Class::End))
    {
        name.pop();
    }
}

fn is_small(word: &Word<'_>) -> bool {
    word.key.is_empty() || word.is(Class::Small)
}

fn has_trade(name: &str) -> bool {
    trades::of_name(name).is_some_and(|category| category != "bank")
}

fn is_generic(name: &[Word<'_>]) -> bool {
    name.iter()
        .all(|word| word.is_banks() || word.is(Class::Small))
}

/// Whether a name looks as on a card's statement. Banks write their own notices in capitals too.
fn is_printed(name: &[Word<'_>], after: &[Word<'_>]) -> bool {
    let next = after.iter().find(|word| !is_small(word));
    let is_notice = name.iter().filter(|word| word.is_banks()).count() * 2 >= name.len();
    name.iter().all(Word::is_in_capitals)
        && name.iter().any(|word| word.key.len() >= 4)
        && (!is_notice || next.is_some_and(|next| next.text.starts_with('#')))
        && (name.len() > 1 || next.is_some_and(|next| next.gap > Gap::Space || !next.is_banks()))
}

/// The words that name a person, without titles. Unless the name `is_exact`, a purpose may follow
/// them.
fn person<'n, 't>(name: &'n [Word<'t>], is_exact: bool) -> Option<&'n [Word<'t>]> {
    let title = phrase(name, Class::Title).map_or(0, |(length, _)| length);
    let name = &name[title..];
    let is_given =
        |word: &Word<'_>| word.is(Class::Given) || (word.key.len() == 1 && word.digits == 0);
    let given = name.iter().take_while(|word| is_given(word)).count();
    let length = match name {
        [] => return None,
        [family] if family.is(Class::Family) => return Some(name),
        _ if given > 0 => {
            given
                + name[given..]
                    .iter()
                    .take_while(|word| is_small(word))
                    .count()
                + 1
        }
        [family, second, ..]
            if is_given(second) && !is_small(family) && (name.len() == 2 || !is_exact) =>
        {
            2
        }
        _ if title > 0 => 2,
        _ => return None,
    };

    let words = if is_exact {
        name
    } else {
        &name[..length.min(name.len())]
    };
    let has_and = words
        .iter()
        .take(2)
        .any(|word| word.key.is_empty() || word.text.contains('\''));
    (!has_and && !has_trade(&written(words))).then_some(words)
}

/// Writes a name as people do. Words in a bank's capitals get title case, unless they look like
/// abbreviations.
fn written(name: &[Word<'_>]) -> String {
    let word = |word: &Word<'_>| {
        let text = word
            .text
            .trim_matches(['-', '\'', '#'])
            .trim_start_matches(['.']);
        let text = if text.matches('.').count() == 1 {
            text.trim_end_matches('.')
        } else {
            text
        };
        let is_short = name.len() == 1 && text.len() <= 3;
        let has_vowel = word.key.contains(['a', 'e', 'i', 'o', 'u', 'y'])
            || word.is([Class::Title, Class::TownStart]);
        if is_short || !has_vowel || !word.is_in_capitals() {
            return text.to_owned();
        }

        let (article, rest) = text.split_at(if text.get(1..2) == Some("'") && text.len() > 3 {
            2
        } else {
            0
        });
        let title_case = |part: &str| -> String {
            part.chars()
                .take(1)
                .chain(part.to_lowercase().chars().skip(1))
                .collect()
        };
        article.to_owned()
            + &rest
                .split_inclusive('-')
                .map(title_case)
                .collect::<String>()
    };
    name.iter().map(word).join(" ")
}
