//! Extracts the name from one text of a payment, and says what kind of name it is.
//!
//! A label is the bank's words (see `lead`), a name, and a tail of numbers, places and purposes.
//! Some banks put the name after a tag instead. Variables call the bank's words `lead`, and the
//! extracted name `cut`.

use allod_api::Means;
use itertools::Itertools;

use super::{
    brands::{self, Brand, Country},
    doubt,
    lead::LabelPrefix,
    means,
    places::{self, Address},
    trades,
    words::{Class, Gap, Word, begins_with_class, contains_class, leading_phrase, split_label},
};

/// The most words in a name, and the most bytes in a word.
pub(super) const WORDS_MAX: usize = 5;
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
const OIL_COMPANIES: [&str; 6] = ["total", "esso", "shell", "avia", "bp", "agip"];

/// What a text names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum NameKind {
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

/// What a field of a payment is meant to hold.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldKind {
    NameOnly,
    FreeText,
}

/// The name in one text of a payment, with the evidence around it.
#[derive(Default)]
pub(super) struct ExtractedName {
    pub(super) kind: NameKind,
    pub(super) name: String,
    pub(super) brand: Option<Brand>,
    /// The means of payment that the text itself shows.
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

impl ExtractedName {
    /// Extracts the payee's name from one text of a payment. A name after a tag, such as
    /// `purchase at` or `payee:`, wins over the one after the bank's leading words. `known` is the
    /// means of payment that another field shows.
    pub(super) fn extract(
        text: &str,
        known: Option<Means>,
        country: Option<Country>,
        field: FieldKind,
    ) -> Self {
        if text.is_empty() {
            return Self::default();
        }

        let lowercase = text.to_ascii_lowercase();
        let words = split_label(places::strip_glued_town(before_glued_end(text)));
        let lead = LabelPrefix::parse(&words, known, country);
        let own_means = lead
            .means
            .or_else(|| means_from_suffix(&words[lead.length..], &lowercase));
        let means = means::combine(known, own_means);

        let after_tag = |tags: &[&str], field: FieldKind| {
            let start = end_of_first_tag(&lowercase, tags)?;
            let words = split_label(before_glued_end(&text[start..]));
            let lead = LabelPrefix::parse(&words, means, lead.country);
            let cut = Self::from_label(&words, &lead, means, field);
            (cut.kind != NameKind::Nothing).then_some(cut)
        };
        let is_card_label = means == Some(Means::Card) && lead.length != 0;
        let cut = if let Some(shop) = after_tag(&SHOP_TAGS, FieldKind::NameOnly) {
            Self {
                is_shop: true,
                ..shop
            }
        } else if !is_card_label && let Some(party) = after_tag(&PARTY_TAGS, FieldKind::NameOnly) {
            party
        } else if let Some(in_purpose) = after_tag(&["svwz+"], FieldKind::FreeText) {
            in_purpose
        } else {
            Self::from_label(&words, &lead, means, field)
        };

        Self {
            means: means::combine(own_means, cut.means),
            ..cut
        }
    }

    /// The category of its brand. Banks and processors have none.
    pub(super) fn category(&self) -> Option<&'static str> {
        self.brand?.category
    }

    /// Extracts the name from the words `all` of a label, which begin with the bank's words `lead`.
    /// Cash and cheques have no name. After a payment processor, the name is the shop's, or the
    /// processor's own if no shop follows.
    fn from_label(
        all: &[Word<'_>],
        lead: &LabelPrefix,
        means: Option<Means>,
        field: FieldKind,
    ) -> Self {
        if lead.is_cash || lead.is_cheque {
            let before_code = all.iter().take_while(|word| !word.is_code()).count();
            if contains_class(&all[..before_code], Class::Fee) {
                return Self::from_charge(NameKind::Fee, all);
            }
            let sort = if lead.is_cash {
                NameKind::Cash
            } else {
                NameKind::Cheque
            };
            return Self {
                kind: sort,
                ..Self::default()
            };
        }

        let mut words = &all[lead.length..];
        // In `LOYER SCI LES TILLEULS`, the name follows what was paid.
        if let Some((length, _)) = leading_phrase(words, Class::Charge)
            && !begins_with_class(words, Class::Fee)
            && let Some(next) = words.get(length)
            && matches!(
                means,
                Some(Means::DirectDebit | Means::Transfer | Means::Rent)
            )
            && (next.has_class([Class::Firm, Class::Title, Class::Given])
                || brands::find(next.rest, lead.country)
                    .is_some_and(|brand| brand.category.is_some()))
        {
            words = &words[length..];
        }

        let cut = Self::from_name_words(words, lead, means, field);
        let Some(processor) = lead.processor.clone().map(|range| &all[range]) else {
            return cut;
        };

        // Without a star, a word such as `Europe` goes on with the processor's own name.
        let continues_processor = words.first().is_some_and(|first| {
            first.gap != Gap::Star && first.has_class([Class::Generic, Class::Form])
        });
        if matches!(cut.kind, NameKind::Name | NameKind::Person) && !continues_processor {
            return Self {
                is_shop: true,
                means: Some(Means::Card),
                ..cut
            };
        }

        let name = format_name(processor);
        Self {
            kind: NameKind::Processor,
            brand: brands::find(&name, lead.country),
            name,
            ..Self::default()
        }
    }

    /// Extracts and classifies the name with which `words` begin, after the bank's words `lead`. It
    /// cuts off the address and other trailing words, looks for a brand, and decides whether the
    /// name is a firm's, a person's or only a charge.
    fn from_name_words(
        words: &[Word<'_>],
        lead: &LabelPrefix,
        means: Option<Means>,
        field: FieldKind,
    ) -> Self {
        let Some(first) = words.first() else {
            return Self::default();
        };

        let is_exact = field == FieldKind::NameOnly;
        let address = Address::find(words, lead.country);
        let is_american = address.as_ref().is_some_and(|address| address.is_american);
        let country = if is_american {
            Some(Country::UnitedStates)
        } else {
            lead.country
        };
        let is_transfer = matches!(means, Some(Means::Transfer | Means::Rent));
        let is_slashed = is_german_card_label(words);
        let is_shop = is_slashed || (address.is_some() && !is_transfer);
        let is_card =
            is_shop || means == Some(Means::Card) || (lead.processor.is_some() && !is_transfer);
        let has_town = is_card || (means.is_none() && !is_exact && first.is_in_capitals());

        let before_address = match address {
            Some(address) if is_shop => &words[..address.start],
            _ => words,
        };
        let name = take_name_words(before_address, is_card, has_town);
        let after = &words[name.len()..];
        let is_firm = lead.has_legal_form
            || after.iter().take(2).any(|word| word.has_class(Class::Form))
            || contains_class(&name, Class::Firm)
            || name.iter().any(Word::is_domain);

        // Few people collect by direct debit, so there it takes a title to make a name a person's.
        let may_be_person =
            means != Some(Means::DirectDebit) || (is_exact && first.has_class(Class::Title));
        let person = if !is_firm && may_be_person {
            person_name(&name, is_exact)
        } else {
            None
        };

        let text = format_name(&name);
        let brand = if is_transfer && person.is_some() {
            None
        } else {
            brands::find(first.rest, country).or_else(|| brands::find(&text, country))
        };

        let is_french_card = is_card && (lead.has_french_card || country == Some(Country::France));
        let brand = match brand {
            None if is_french_card => petrol_station_brand(&name),
            brand => brand,
        };

        let evidence = Evidence {
            words,
            name: &name,
            text: &text,
            brand,
            means,
            is_exact,
            is_card,
            is_shop,
            is_firm,
        };
        let sort = evidence.classify();
        // A card pays a trader, whatever the trader is called. A wallet pays friends too.
        if sort.is_none()
            && let Some(person) = person
            && (!is_card || lead.is_wallet)
        {
            return Self {
                kind: NameKind::Person,
                name: format_name(person),
                ..Self::default()
            };
        }

        let sort = sort.unwrap_or(NameKind::Name);
        let brand = if sort == NameKind::Name { brand } else { None };
        let is_unconfirmed =
            sort == NameKind::Name && brand.is_none() && !is_firm && lead.processor.is_none();
        let has_shape = is_card || is_exact || means == Some(Means::DirectDebit);
        let is_doubtful = is_unconfirmed
            && (doubt::is_named_later(before_address, name.len(), country)
                || (!has_shape && doubt::may_be_notice(&name, after)));
        let is_printed = is_printed(&name, after);
        let means = is_slashed.then_some(Means::Card);

        Self {
            kind: sort,
            name: text,
            brand,
            means,
            is_firm,
            is_shop,
            is_printed,
            is_doubtful,
        }
    }

    /// Names a fee or charge of the kind `sort` by the label's first words, up to a number or a
    /// reference.
    fn from_charge(sort: NameKind, words: &[Word<'_>]) -> Self {
        let fits = |word: &&Word<'_>| word.text.len() <= WORD_MAX_BYTES && !word.is_code();
        let length = words.iter().take(WORDS_MAX).take_while(fits).count();
        Self {
            kind: sort,
            name: format_name(&words[..length]),
            ..Self::default()
        }
    }
}

/// What is known about a name when its kind is decided.
struct Evidence<'e, 't> {
    /// The words of the label from the name's first on. There is at least one.
    words: &'e [Word<'t>],
    name: &'e [Word<'t>],
    /// The name as it is shown.
    text: &'e str,
    brand: Option<Brand>,
    means: Option<Means>,
    /// Whether the field is meant for the name alone.
    is_exact: bool,
    is_card: bool,
    is_shop: bool,
    is_firm: bool,
}

impl Evidence<'_, '_> {
    /// Classifies the name as a known brand's (`Name`), a withdrawal, a bank fee, another charge,
    /// or nothing, as a mere town is. Returns `None` for an ordinary name, which may be a firm's or
    /// a person's.
    fn classify(&self) -> Option<NameKind> {
        if self.brand.is_some_and(|brand| brand.category.is_some()) {
            return Some(NameKind::Name);
        }
        if self.is_withdrawal() {
            return Some(NameKind::Cash);
        }
        if self.is_bank_fee() {
            return Some(NameKind::Fee);
        }
        if self.brand.is_some() {
            return Some(NameKind::Name);
        }
        if self.name.iter().map(|word| word.key.len()).sum::<usize>() < 2 {
            return Some(NameKind::Nothing);
        }
        if self.is_firm {
            return None;
        }

        let has_only_banks_words = is_generic(self.name);
        if has_only_banks_words && contains_class(self.name, Class::Fee) {
            Some(NameKind::Fee)
        } else if has_only_banks_words
            || (!self.is_card && begins_with_class(self.words, Class::Charge))
        {
            Some(NameKind::Charge)
        } else {
            places::is_town(self.name).then_some(NameKind::Nothing)
        }
    }

    /// The category of spending that the label gives as its purpose, from the name on.
    fn purpose(&self) -> Option<&'static str> {
        trades::category_of_purpose(self.words[0].rest)
    }

    /// Whether the name has a word for a fee, or names a bank's service. In free text without a
    /// known means of payment, a word for a fee may also come after the name.
    fn mentions_fee(&self) -> bool {
        let is_free_label = self.means.is_none() && !self.is_exact;
        let searched = if is_free_label { self.words } else { self.name };
        contains_class(searched, Class::Fee)
            || trades::category_of_purpose(self.text) == Some("bank")
    }

    /// Whether the label is a cash withdrawal. Its name has `ATM` and no word for a fee, or has two
    /// letters while its purpose is cash.
    fn is_withdrawal(&self) -> bool {
        let names_machine = self.name.iter().any(|word| word.key == "atm");
        (names_machine && !self.mentions_fee())
            || (self.text.len() == 2 && self.purpose() == Some("cash"))
    }

    /// Whether the label is a fee of the bank's, and not a payment to a business that has such a
    /// word in its name.
    fn is_bank_fee(&self) -> bool {
        if !self.is_card && is_account_fee(self.name) {
            return true;
        }
        if self.is_firm || self.is_shop {
            return false;
        }

        let ends_with_fee = self
            .name
            .last()
            .is_some_and(|last| last.has_class(Class::Fee));
        let has_fee_purpose = !self.name.is_empty()
            && (!self.is_card || ends_with_fee)
            && self.mentions_fee()
            && self.purpose() == Some("bank");
        let begins_with_fee =
            self.means.is_none() && self.brand.is_none() && self.words[0].has_class(Class::Fee);
        (has_fee_purpose || begins_with_fee) && !has_trade(self.text)
    }
}

/// The offset after the earliest of these tags in a text that is in lower case.
fn end_of_first_tag(text: &str, tags: &[&str]) -> Option<usize> {
    let end_of = |tag: &&str| {
        let start = text.find(tag)?;
        // A German card label ends its place with `/DE`, which is also the French tag for the
        // sender.
        let before = &text[..start];
        let is_country = *tag == "/de " && before.contains('/') && !before.ends_with(' ');
        (!is_country).then_some(start + tag.len())
    };
    tags.iter().filter_map(end_of).min()
}

/// The oil company of a French petrol station, which is named after its village: `TOTAL VIGNEUX`.
fn petrol_station_brand(name: &[Word<'_>]) -> Option<Brand> {
    let [first, place] = name else { return None };
    if !OIL_COMPANIES.contains(&first.key.as_str()) || has_trade(place.text) {
        return None;
    }
    brands::find(first.text, Some(Country::France))
}

/// Whether a name is that of a bank's account, and then a word such as "fee".
fn is_account_fee(name: &[Word<'_>]) -> bool {
    name.split_last().is_some_and(|(last, account)| {
        last.has_class(Class::Fee)
            && trades::category_of_purpose(&format_name(account)) == Some("bank")
    })
}

/// The text up to the first marker such as `EREF+`, which ends a name even without a space before
/// it.
fn before_glued_end(text: &str) -> &str {
    let lowercase = text.to_ascii_lowercase();
    let end = GLUED_ENDS
        .iter()
        .filter_map(|end| lowercase.find(end))
        .min();
    &text[..end.unwrap_or(text.len())]
}

/// The means of payment that a word after the name shows, such as the two-letter code with which
/// some British banks end a label. `words` begin with the name, and `lowercase` is the whole label.
fn means_from_suffix(words: &[Word<'_>], lowercase: &str) -> Option<Means> {
    let tail = words.get(1..).unwrap_or_default();
    let last = tail
        .last()
        .filter(|last| last.is_in_capitals() && last.key.len() == 2);
    let is_marked = |mark, code| {
        contains_class(tail, mark)
            || last.is_some_and(|last| last.has_class(code) && last.key != "ba")
    };
    // `)))` is the symbol for a contactless payment.
    if contains_class(tail, Class::CardMark) && !contains_class(tail, Class::DebitMark)
        || lowercase.contains(")))")
    {
        Some(Means::Card)
    } else if is_marked(Class::DebitMark, Class::DebitCode)
        || lowercase.contains(" des:")
        || lowercase.contains("mref+")
    {
        Some(Means::DirectDebit)
    } else if last.is_some_and(|last| last.has_class(Class::StandingCode)) {
        Some(Means::Rent)
    } else {
        is_marked(Class::TransferMark, Class::TransferCode).then_some(Means::Transfer)
    }
}

/// Whether the words have the shape of a German card payment, `NAME//TOWN/DE` or
/// `NAME/STREET/TOWN/DE`.
fn is_german_card_label(words: &[Word<'_>]) -> bool {
    let mut slashed = words.iter().skip(1).filter(|word| word.gap == Gap::Slash);
    let has_two_slashes = words
        .first()
        .is_some_and(|first| first.rest.contains("//") && !first.rest.contains("://"));
    slashed.next().is_some() && (has_two_slashes || slashed.any(|word| word.text == "DE"))
}

/// Takes the payee's name from the beginning of `words`, up to the first word that ends a name. It
/// drops a number that is glued to the last word, and trailing articles. If `has_town` says that
/// the label may end with a town, a known one is dropped too.
fn take_name_words<'t>(words: &[Word<'t>], is_card: bool, has_town: bool) -> Vec<Word<'t>> {
    let charge = leading_phrase(words, Class::Charge).map_or(0, |(length, _)| length);
    let mut name: Vec<Word<'t>> = words[..charge].to_vec();
    for (index, word) in words.iter().enumerate().skip(charge) {
        // A name does not end with an article or a preposition.
        let is_open = name.last().is_some_and(is_particle);
        if ends_name(words, index, is_open, is_card) {
            break;
        }

        // A short number belongs to `Le 17` and to `Pharmacie du 8 Mai`.
        let takes_number = |last: &Word<'_>| {
            (is_open || last.key.len() == 1) && !matches!(last.key.as_str(), "on" | "at")
        };
        let is_of_name = word.text.len() <= 2 && name.last().is_some_and(takes_number);
        if word.is_code() && !is_of_name {
            name.extend(
                word.before_digits()
                    .filter(|letters| is_card || index == 0 || letters.key.len() > 4),
            );
            break;
        }
        name.push(word.clone());
    }

    trim_trailing_words(&mut name);
    // The town stays in `Café de Paris` and in `Pharmacie Lyon`, which would name any café or
    // chemist without it.
    if let Some(length) = places::known_town_at_end(&name)
        && has_town
    {
        let without_town = &name[..name.len() - length];
        if !without_town.last().is_some_and(is_particle)
            && (without_town.len() > 1
                || !(has_trade(without_town[0].text) || without_town[0].has_class(Class::Firm)))
        {
            name.truncate(name.len() - length);
        }
    }

    name.truncate(WORDS_MAX);
    trim_trailing_words(&mut name);
    name
}

/// Whether the word at `index` is past the end of the name. `is_open` says that the word before it
/// is an article or a preposition, and so can't be the last. `is_card` says that this is a card
/// payment, which has no purpose after the name.
fn ends_name(words: &[Word<'_>], index: usize, is_open: bool, is_card: bool) -> bool {
    let word = &words[index];
    let rest = &words[index..];
    let next = words.get(index + 1);
    let is_tag = word.has_class(Class::Tag) && next.is_some_and(|next| next.gap == Gap::Colon);
    if is_tag || word.text.len() > WORD_MAX_BYTES {
        return true;
    }

    if let Some((length, entry)) = leading_phrase(rest, Class::End) {
        // In `CB LIB MOREL`, a French word that elsewhere begins a field begins the shop's name.
        let is_of_shop =
            |next: &Word<'_>| next.gap == Gap::Space && !next.is_code() && !next.is_bank_word();
        let may_begin_shop = index == 0 && is_card && next.is_some_and(is_of_shop);
        let is_french_word = length == 1 && entry.country == Some(Country::France);
        if !(may_begin_shop && is_french_word) {
            return true;
        }
    }
    if index == 0 {
        return false;
    }

    // A gap ends neither `THE  OLD BELL` nor `Vogt, Lena`.
    let bridges_gap =
        index == 1 && (is_open || (!is_card && words.len() == 2 && word.has_class(Class::Given)));
    let is_apart = word.gap > Gap::Wide || (word.gap == Gap::Wide && !bridges_gap);
    let is_repeated = index > 1 && word.key == words[0].key && !is_open && !is_particle(word);
    let is_purpose = !is_card && !is_open && begins_with_class(rest, Class::Purpose);
    is_apart
        || is_repeated
        || is_purpose
        || begins_with_class(rest, Class::Form)
        || word.is_domain()
}

/// Removes articles, prepositions and words that end a name from the end of `name`. The first word
/// always stays.
fn trim_trailing_words(name: &mut Vec<Word<'_>>) {
    while name.len() > 1
        && name
            .last()
            .is_some_and(|last| is_particle(last) || last.has_class(Class::End))
    {
        name.pop();
    }
}

/// Whether a word is an article, a preposition, or a sign such as `&`.
fn is_particle(word: &Word<'_>) -> bool {
    word.key.is_empty() || word.has_class(Class::Small)
}

/// Whether a name mentions a trade other than banking, such as a bakery.
fn has_trade(name: &str) -> bool {
    trades::category_of_name(name).is_some_and(|category| category != "bank")
}

/// Whether a name has only words that banks use themselves, articles and prepositions.
fn is_generic(name: &[Word<'_>]) -> bool {
    name.iter()
        .all(|word| word.is_bank_word() || word.has_class(Class::Small))
}

/// Whether a name looks like a shop's on a card statement: it is in capitals, and has several words
/// or is followed by something other than the bank's words (`after`). Banks write their own notices
/// in capitals too, so a name that is half their words needs a branch number such as `#12`.
fn is_printed(name: &[Word<'_>], after: &[Word<'_>]) -> bool {
    let next = after.iter().find(|word| !is_particle(word));
    let is_notice = name.iter().filter(|word| word.is_bank_word()).count() * 2 >= name.len();
    name.iter().all(Word::is_in_capitals)
        && name.iter().any(|word| word.key.len() >= 4)
        && (!is_notice || next.is_some_and(|next| next.text.starts_with('#')))
        && (name.len() > 1
            || next.is_some_and(|next| next.gap > Gap::Space || !next.is_bank_word()))
}

/// The words of `name` that name a person, without a title, or `None` if it doesn't look like a
/// person's. It needs a known given name, an initial, a known family name alone, or a title. Unless
/// `is_exact` says that the field holds only the name, further words are taken for a purpose and
/// dropped.
fn person_name<'n, 't>(name: &'n [Word<'t>], is_exact: bool) -> Option<&'n [Word<'t>]> {
    let title = leading_phrase(name, Class::Title).map_or(0, |(length, _)| length);
    let name = &name[title..];
    let is_given = |word: &Word<'_>| {
        word.has_class(Class::Given) || (word.key.len() == 1 && word.digit_count == 0)
    };
    let given = name.iter().take_while(|word| is_given(word)).count();
    let length = match name {
        [] => return None,
        [family] if family.has_class(Class::Family) => return Some(name),
        _ if given > 0 => {
            let particles = name[given..].iter().take_while(|word| is_particle(word));
            given + particles.count() + 1
        }
        [family, second, ..]
            if is_given(second) && !is_particle(family) && (name.len() == 2 || !is_exact) =>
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
    (!has_and && !has_trade(&format_name(words))).then_some(words)
}

/// Writes a name as people do. Words in a bank's capitals get title case, unless they look like
/// abbreviations.
fn format_name(name: &[Word<'_>]) -> String {
    name.iter()
        .map(|word| format_word(word, name.len()))
        .join(" ")
}

/// Formats one word of a name that has `word_count` words. A word in capitals gets title case,
/// unless it looks like an abbreviation: it has no vowel, or is the whole name and has at most
/// three letters.
fn format_word(word: &Word<'_>, word_count: usize) -> String {
    let mut text = word
        .text
        .trim_matches(['-', '\'', '#'])
        .trim_start_matches(['.']);
    if text.matches('.').count() == 1 {
        text = text.trim_end_matches('.');
    }

    let is_short = word_count == 1 && text.len() <= 3;
    let has_vowel = word.key.contains(['a', 'e', 'i', 'o', 'u', 'y'])
        || word.has_class([Class::Title, Class::TownStart]);
    if is_short || !has_vowel || !word.is_in_capitals() {
        return text.to_owned();
    }

    // The word after an elided article keeps its capital, as in `L'Atelier`.
    let has_article = text.get(1..2) == Some("'") && text.len() > 3;
    let (article, rest) = text.split_at(if has_article { 2 } else { 0 });
    let mut formatted = article.to_owned();
    for part in rest.split_inclusive('-') {
        formatted.extend(part.chars().take(1));
        formatted.extend(part.to_lowercase().chars().skip(1));
    }
    formatted
}
