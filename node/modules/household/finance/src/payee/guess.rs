//! Guesses a payment's payee, category and means of payment from all its fields.
//!
//! Variables call the name that was extracted from a field `cut`, and the means that the bank's own
//! words give `stated`.

use allod_api::Means;
use allod_text::names::key;

use super::{
    Kind, Payee,
    brands::Country,
    category,
    means::{self, combine},
    name::{ExtractedName, FieldKind, NameKind},
    trades,
    words::{Class, Word, begins_with_class, contains_class, split_label},
};

/// The fields in which a file names the type of a payment. The first may hold the whole label
/// instead.
pub const TYPE_FIELDS: [&str; 7] = [
    "booking_text",
    "type_code",
    "type",
    "mutatiesoort",
    "vorgang",
    "payment_method",
    "posting_text",
];
/// The fields that only a direct debit has, and those that only a card's statement has.
const MANDATE_FIELDS: [&str; 6] = [
    "mandate",
    "creditor_id",
    "mandatsreferenz",
    "glaeubiger_id",
    "machtigingskenmerk",
    "incassant_id",
];
const CARD_FIELDS: [&str; 5] = [
    "card_no",
    "card_number",
    "card_member",
    "cardholder",
    "member_name",
];
/// The fields for a merchant category code. OFX calls it SIC.
const CODE_FIELDS: [&str; 5] = [
    "mcc",
    "mcc_code",
    "merchant_category_code",
    "sic",
    "mcc_sic_code",
];
/// The fields for the shop behind an acquirer.
const ULTIMATE_FIELDS: [&str; 3] = [
    "ultimate_counterparty",
    "abweichender_empfanger",
    "ultimate_receiver_name",
];
/// A longer type is a sentence, whose words may be about anything.
const TYPE_WORDS_MAX: usize = 4;
/// A name of at least this many bytes may have been cut short. OFX allows 32, and some banks fewer.
const TRUNCATED_MIN_BYTES: usize = 22;

/// All that a guess is made from.
#[derive(Default)]
pub struct PaymentTexts<'t> {
    pub counterparty: &'t str,
    /// The one for whom the counterparty collects.
    pub ultimate_counterparty: &'t str,
    pub description: &'t str,
    /// What the file says about the type of the payment, with the booking text first.
    pub types: Vec<&'t str>,
    /// The category that the file or the person wrote.
    pub heading: &'t str,
    /// The merchant category code.
    pub merchant_code: Option<u16>,
    /// The means that a mandate or a card's number shows.
    pub evident_means: Option<Means>,
    /// The file gives the counterparty's account, as it does for a transfer.
    pub has_account: bool,
    pub is_credit: bool,
    /// Where the person probably pays. The label's language and shape win over it.
    pub country: Option<Country>,
}

impl<'t> PaymentTexts<'t> {
    /// Collects the texts of a transaction, whose fields `field` gives. `home` is the person's
    /// country.
    pub fn from_fields(
        field: impl Fn(&str) -> &'t str,
        is_credit: bool,
        home: Option<Country>,
    ) -> Self {
        let first = |names: &[&str]| {
            names
                .iter()
                .map(|name| field(name))
                .find(|text| !matches!(*text, "" | "NOTPROVIDED"))
        };
        let code = first(&CODE_FIELDS)
            .and_then(|code| code.parse().ok())
            .filter(|code| *code > 0);
        let card = first(&CARD_FIELDS).map(|_| Means::Card);

        Self {
            counterparty: field("counterparty"),
            ultimate_counterparty: first(&ULTIMATE_FIELDS).unwrap_or_default(),
            description: first(&["description", "vwz1", "reason", "payment_reference"])
                .unwrap_or_default(),
            types: TYPE_FIELDS.map(&field).into(),
            heading: field("category"),
            merchant_code: code,
            evident_means: first(&MANDATE_FIELDS)
                .map(|_| Means::DirectDebit)
                .or(card)
                .or(code.map(|_| Means::Card)),
            has_account: !field("counterparty_account").is_empty(),
            is_credit,
            country: match field("currency") {
                "GBP" | "£" => Some(Country::Britain),
                "USD" => Some(Country::UnitedStates),
                "EUR" | "€" => {
                    home.filter(|home| matches!(home, Country::France | Country::Germany))
                }
                _ => home,
            },
        }
    }

    /// Appends to `pattern` a key for caching guesses. It is the same for payments whose texts
    /// differ only in their dates and references, which get the same guess.
    pub fn write_pattern(&self, pattern: &mut Vec<u8>) {
        let texts = [
            self.counterparty,
            self.ultimate_counterparty,
            self.description,
        ];
        for text in texts.iter().chain(&self.types[..self.types.len().min(1)]) {
            for word in text.as_bytes().split_inclusive(|byte| *byte == b' ') {
                write_masked(word, pattern);
            }
            pattern.push(u8::MAX);
        }

        for text in self.types.iter().skip(1).chain([&self.heading]) {
            pattern.extend(text.bytes().chain([u8::MAX]));
        }

        pattern.extend(self.merchant_code.unwrap_or(0).to_le_bytes());
        let shown = self.evident_means.map(|means| means as u8);
        let country = self.country.map(|country| country as u8);
        pattern.extend([
            shown.unwrap_or(u8::MAX),
            country.unwrap_or(u8::MAX),
            self.is_credit.into(),
            self.has_account.into(),
        ]);
    }
}

/// Appends a word to `pattern`, with zeros in place of its digits if it has four or more, and in
/// place of a reference in which letters and digits alternate.
fn write_masked(word: &[u8], pattern: &mut Vec<u8>) {
    // A few digits may be part of a name, and `GVC105` is a type.
    let is_number = word.iter().filter(|byte| byte.is_ascii_digit()).count() >= 4;
    for run in word.split_inclusive(|byte| !byte.is_ascii_alphanumeric()) {
        let numbers = || {
            run.split(|byte| !byte.is_ascii_digit())
                .filter(|number| !number.is_empty())
                .count()
        };
        let letters = run.iter().take_while(|byte| !byte.is_ascii_digit()).count();
        let is_reference = run.len() > 6 && letters < 3 && numbers() > 1;
        let is_masked = |byte: u8| {
            (is_number && byte.is_ascii_digit()) || (is_reference && byte.is_ascii_alphanumeric())
        };
        pattern.extend(
            run.iter()
                .map(|byte| if is_masked(*byte) { b'0' } else { *byte }),
        );
    }
}

/// What a payment's texts suggest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    /// Cash, cheques and labels without a name have none.
    pub payee: Option<Payee>,
    /// One of [`category::ALL`], or else [`category::TRANSFERS`] or [`category::OTHER`].
    pub category: &'static str,
    /// How the payee was paid. Money in has a means only if it is a salary.
    pub means: Option<Means>,
    /// The means that the bank's own words give, also for money in. [`Means::Rent`] stands for any
    /// standing order.
    pub stated_means: Option<Means>,
}

impl Guess {
    /// Guesses the payee, the category and the means of one payment.
    #[must_use]
    pub fn from_texts(texts: &PaymentTexts<'_>) -> Self {
        let mut description = texts.description;
        let mut types = &texts.types[..];
        if let ("", "", [booking_text, others @ ..]) = (texts.counterparty, description, types) {
            description = booking_text;
            types = others;
        }

        let types = types.join(" ");
        let type_words = split_label(&types);
        let contactless = types.contains(")))").then_some(Means::Card);
        let type_means = combine(
            contactless.or_else(|| means::from_type_words(&type_words)),
            texts.evident_means,
        );
        let (mut first, second) =
            extract_names(texts.counterparty, description, type_means, texts.country);
        let stated = combine(combine(type_means, first.means), second.means);
        let ultimate = ExtractedName::extract(
            texts.ultimate_counterparty,
            stated,
            texts.country,
            FieldKind::NameOnly,
        );
        if is_shop_behind(&first, &ultimate)
            || (ultimate.kind == NameKind::Name && first.kind == NameKind::Processor)
        {
            first = ultimate;
        }

        // The card terminal's name for a shop may show the trade that its account's name lacks.
        let at_terminal = if second.is_shop {
            trades::category_of_name(&second.name)
        } else {
            None
        };
        let (mut cut, is_counterparty) = choose_name(first, second);
        cut.kind = refine_kind_by_type(&cut, &type_words);
        let is_transfer = matches!(stated, Some(Means::Transfer | Means::Rent));
        let all_texts = [&types, texts.counterparty, description].join(" ");

        // American Express writes a number and the shop's trade as the memo.
        let memo_trade = || {
            let (number, trade) = description.split_once("  ")?;
            if !is_counterparty || number.parse::<u64>().is_err() {
                return None;
            }
            trades::category_of_name(trade)
        };
        let mut guessed_category = category_by_evidence(&cut, stated, texts.merchant_code)
            .or_else(|| category_by_words(&cut, stated, &all_texts))
            .or_else(memo_trade);
        if cut.kind == NameKind::Name && stated == Some(Means::Card) {
            guessed_category = guessed_category.or(at_terminal);
        }

        let is_sent = is_transfer || cut.kind == NameKind::Person;
        let fallback = if is_sent && !cut.is_firm {
            category::TRANSFERS
        } else {
            category::OTHER
        };
        let category = trades::category_of_heading(texts.heading)
            .or(guessed_category)
            .unwrap_or(fallback);
        let payee_kind = if cut.name.is_empty() && cut.brand.is_none() {
            None
        } else {
            payee_kind_of(&cut, stated, is_counterparty, texts.has_account)
        };

        let payee = payee_kind.and_then(|kind| to_payee(&cut, kind, is_transfer));
        let means = payee
            .as_ref()
            .and_then(|payee| means::refine(stated, texts, payee));
        Self {
            payee,
            category,
            means,
            stated_means: stated,
        }
    }
}

/// Builds the payee from an extracted name. A company of a known brand gets the brand's name.
/// Returns `None` if no printable name remains.
fn to_payee(cut: &ExtractedName, kind: Kind, is_transfer: bool) -> Option<Payee> {
    let name = match cut.brand {
        Some(brand) if kind == Kind::Company => brand.name,
        _ => &cut.name,
    };

    // A stranger may have chosen the name, which goes into links and titles.
    let name = allod_text::untrusted::plain(name);
    if name.is_empty() {
        return None;
    }
    Some(Payee {
        key: key(&name),
        name,
        is_transfer,
        kind,
    })
}

/// Extracts a name from the counterparty and one from the description, and returns them in that
/// order. Each is parsed with the means of payment that the type or the other text shows.
fn extract_names(
    counterparty: &str,
    description: &str,
    type_means: Option<Means>,
    country: Option<Country>,
) -> (ExtractedName, ExtractedName) {
    // OFX cuts the name short, and the memo may have all of it.
    let is_cut_short =
        counterparty.len() >= TRUNCATED_MIN_BYTES && description.starts_with(counterparty);
    let counterparty = if is_cut_short {
        description
    } else {
        counterparty
    };
    let first = ExtractedName::extract(counterparty, type_means, country, FieldKind::NameOnly);
    let second = ExtractedName::extract(
        description,
        combine(type_means, first.means),
        country,
        FieldKind::FreeText,
    );
    let means = combine(type_means, second.means);

    match first.kind {
        NameKind::Name | NameKind::Person if means != type_means && first.means.is_none() => (
            ExtractedName::extract(counterparty, means, country, FieldKind::NameOnly),
            second,
        ),
        _ => (first, second),
    }
}

/// Whether `first` is a payment processor or a bank that only collects the money, and `second`
/// names the shop that it collects for.
fn is_shop_behind(first: &ExtractedName, second: &ExtractedName) -> bool {
    let is_known = |cut: &ExtractedName| cut.category().is_some();
    let is_named =
        second.kind == NameKind::Name || (second.kind == NameKind::Person && second.is_shop);
    match first.kind {
        NameKind::Processor => is_named && (second.is_shop || is_known(second) || second.is_firm),
        NameKind::Name => {
            let is_bank = first.brand.is_some()
                || key(&first.name)
                    .split(' ')
                    .any(|word| word.ends_with("bank"));
            is_named && is_bank && !is_known(first) && second.is_shop
        }
        _ => false,
    }
}

/// Chooses the payee's name between `first`, from the counterparty, and `second`, from the
/// description. The flag is true if it chose the counterparty. The description wins if the
/// counterparty names nobody, or only a charge, a processor or a bank in the shop's place, and for
/// a cash withdrawal.
fn choose_name(first: ExtractedName, second: ExtractedName) -> (ExtractedName, bool) {
    let is_known = first.category().is_some();
    let is_second = match (first.kind, second.kind) {
        (NameKind::Nothing, _) => true,
        (NameKind::Charge, NameKind::Name) => {
            second.is_shop || second.brand.is_some() || first.means == Some(Means::Card)
        }
        // The counterparty of a withdrawal is the machine's bank, and that of a fee is one's own.
        (NameKind::Name | NameKind::Charge, NameKind::Cash) => {
            !is_known && !matches!(first.means, Some(Means::Transfer))
        }
        _ => is_shop_behind(&first, &second),
    };

    if is_second {
        (second, false)
    } else {
        (first, true)
    }
}

/// Corrects the kind of an extracted name by the words of the payment's type, which may say that it
/// is a fee, a cash withdrawal or a cheque.
fn refine_kind_by_type(cut: &ExtractedName, types: &[Word<'_>]) -> NameKind {
    let is_type =
        |classes: &[Class]| types.len() <= TYPE_WORDS_MAX && contains_class(types, classes);
    // Some banks give a direct debit the type `CASH`.
    let is_paid = is_type(&[Class::CardCode])
        || (cut.kind == NameKind::Name && cut.means == Some(Means::DirectDebit));
    match cut.kind {
        _ if is_type(&[Class::FeeCode]) && cut.category().is_none() => NameKind::Fee,
        NameKind::Fee => NameKind::Fee,
        _ if is_type(&[Class::Cash, Class::CashCode]) && !is_paid => NameKind::Cash,
        NameKind::Nothing if begins_with_class(types, Class::Cheque) => NameKind::Cheque,
        sort => sort,
    }
}

/// The category of spending by strong evidence: a withdrawal or a bank fee, else the brand of the
/// name `cut`, else the merchant category `code`.
fn category_by_evidence(
    cut: &ExtractedName,
    stated: Option<Means>,
    code: Option<u16>,
) -> Option<&'static str> {
    match (cut.kind, cut.category()) {
        (NameKind::Cash, _) => Some("cash"),
        (NameKind::Fee, _) => Some("bank"),
        // An oil company takes a card for fuel, and a direct debit for gas and electricity.
        (_, Some("transport"))
            if stated == Some(Means::DirectDebit) && key(&cut.name).contains("energie") =>
        {
            Some("energy")
        }
        (_, known) => known.or_else(|| code.and_then(category::from_merchant_code)),
    }
}

/// Guesses the category of spending from keywords: a trade in the extracted name `cut`, or a
/// purpose in `all_texts`. The kind of the name and the `stated` means decide which of the two is
/// used.
fn category_by_words(
    cut: &ExtractedName,
    stated: Option<Means>,
    all_texts: &str,
) -> Option<&'static str> {
    let purpose = || trades::category_of_purpose(all_texts);
    // A club's fee is not a bank fee, and cash for a friend is not a withdrawal.
    let for_payee = || purpose().filter(|category| !matches!(*category, "bank" | "cash"));
    match cut.kind {
        NameKind::Name if cut.brand.is_some() && stated == Some(Means::Card) => None,
        NameKind::Name if cut.brand.is_some() => purpose(),
        NameKind::Name if cut.is_shop || stated == Some(Means::Card) => {
            trades::category_of_name(&cut.name)
        }
        NameKind::Name => trades::category_of_name(&cut.name)
            .filter(|category| *category != "bank")
            .or_else(for_payee),
        NameKind::Person | NameKind::Processor => for_payee(),
        NameKind::Charge if stated == Some(Means::Transfer) => purpose(),
        NameKind::Charge => purpose().or_else(|| trades::category_of_name(&cut.name)),
        NameKind::Nothing => purpose(),
        NameKind::Cash | NameKind::Cheque | NameKind::Fee => None,
    }
}

/// Decides whether the extracted name `cut` is a company, a charge such as a fee, or unknown.
/// Returns `None` if the payment has no payee, as with cash and cheques. `is_counterparty` says
/// that the name comes from that field, and `has_account` that the file gives the other party's
/// account.
fn payee_kind_of(
    cut: &ExtractedName,
    stated: Option<Means>,
    is_counterparty: bool,
    has_account: bool,
) -> Option<Kind> {
    let has_trade =
        || cut.name.contains([' ', '-']) && trades::category_of_name(&cut.name).is_some();
    let has_evidence = || match stated {
        _ if cut.brand.is_some() || cut.is_firm || cut.is_shop => true,
        Some(Means::Card | Means::DirectDebit) => true,
        Some(_) => {
            has_trade() || (is_counterparty && trades::category_of_name(&cut.name).is_some())
        }
        // Two words may be a person whose given name is not in the table.
        None if cut.name.split(' ').count() == 2 && (has_account || !cut.is_printed) => has_trade(),
        None => is_counterparty || cut.is_printed || has_trade(),
    };

    match cut.kind {
        NameKind::Nothing | NameKind::Cash | NameKind::Cheque => None,
        NameKind::Fee | NameKind::Charge => Some(Kind::Charge),
        NameKind::Processor => Some(Kind::Company),
        NameKind::Name if !cut.is_doubtful && has_evidence() => Some(Kind::Company),
        NameKind::Name | NameKind::Person => Some(Kind::Unknown),
    }
}
