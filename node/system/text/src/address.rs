//! A postal address, written as its country writes it.
//!
//! [`Address::label`] is for the post, and [`Address::lines`] for a screen. Both follow the layout
//! in `address/countries.txt`. An address without a known country has the postcode before the city.
//!
//! ```
//! use allod_text::{address::Address, lang::Lang};
//!
//! let address = Address::from_fields([
//!     ("street", "18 Weaver Street"),
//!     ("address_extra", "Flat 3B"),
//!     ("postcode", "BS1 4ZZ"),
//!     ("city", "Bristol"),
//!     ("country", "GB"),
//! ]);
//! assert_eq!(
//!     address.one_line(Lang::English),
//!     "Flat 3B, 18 Weaver Street, Bristol, BS1 4ZZ, United Kingdom"
//! );
//! ```

mod country;
mod town;

use std::collections::BTreeMap;

pub use allod_protocol::model::postal::Line;
use itertools::Itertools;

use self::country::{USUAL_LAYOUT, fold};
pub use self::{
    country::{Country, currency_of},
    town::Town,
};
use crate::lang::Lang;

/// The field names of the parts of a vCard's `ADR`, in their order (RFC 6350, section 6.3.1).
pub const VCARD_PARTS: [&str; 7] = [
    Line::PostBox.name(),
    Line::Extra.name(),
    Line::Street.name(),
    Line::City.name(),
    Line::Region.name(),
    Line::Postcode.name(),
    Line::Country.name(),
];

/// The fields that say to whom a parcel goes.
pub const ADDRESSEE_FIELDS: [&str; 4] = ["name", "given_name", "family_name", "organisation"];

/// What stands between the street and the flat, and the countries that write them so. All others
/// write the flat above the street.
///
/// These are the examples of the Universal Postal Union's "Postal addressing systems", one sheet a
/// country, and for the United States section 213 of USPS Publication 28. Sweden's is from its post.
/// No source was found for MD and UY, nor for the last row.
const FLAT_SEPARATORS: [(&str, &str); 7] = [
    (" ", "AM BE BZ FI HR HU ME PL PT RS SE"),
    (" ", "AS FM GU MP PR PW US VI"),
    (", ", "BG BY CL DK ES GE KG KZ LV MD RO RU UA UY"),
    ("/", "AT"),
    (" // ", "DE"),
    ("\n", "AL AR BT EC GQ GT IR JO MZ SG"),
    ("\n", "CZ GR PE SI SK TR"),
];

/// The countries that join a flat's number to the house's with a hyphen, as in "Drieslag 5-1". The
/// source is that of [`FLAT_SEPARATORS`].
const FLAT_AFTER_HYPHEN: [&str; 3] = ["EE", "LT", "NL"];

/// The lines of an address. Any of them may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address([String; Line::ALL.len()]);

/// Whom an address is written for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reader {
    /// It gets the country's capitals and prefixes, and no region where the country writes none.
    Post,
    /// She gets every line as it was typed.
    Person,
}

impl Address {
    /// Collects the lines among these fields. Each is named by its field's name or its whole path.
    pub fn from_fields(
        fields: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>,
    ) -> Self {
        let mut address = Self::default();
        for (path, text) in fields {
            if let Some(line) = path.as_ref().rsplit('/').next().and_then(Line::parse) {
                address.set(line, text.as_ref());
            }
        }
        address
    }

    /// Asks `text_of` for each line, by its field's name.
    pub fn from_fn<T: AsRef<str>>(mut text_of: impl FnMut(&'static str) -> T) -> Self {
        Self::from_fields(Line::ALL.map(|line| (line.name(), text_of(line.name()))))
    }

    /// Replaces a line. Space around the text is dropped.
    pub fn set(&mut self, line: Line, text: &str) {
        text.trim().clone_into(&mut self.0[line as usize]);
    }

    /// The text of a line.
    #[must_use]
    pub fn get(&self, line: Line) -> &str {
        &self.0[line as usize]
    }

    /// Whether it has no line at all.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.iter().all(String::is_empty)
    }

    /// The lines that are not empty, each with its field's name.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, &str)> {
        Line::ALL
            .into_iter()
            .map(|line| (line.name(), self.get(line)))
            .filter(|(_, text)| !text.is_empty())
    }

    /// [`Self::fields`] as a map.
    #[must_use]
    pub fn to_map(&self) -> BTreeMap<String, String> {
        self.fields()
            .map(|(name, text)| (name.to_owned(), text.to_owned()))
            .collect()
    }

    /// Its country, if it names one that is known.
    #[must_use]
    pub fn country(&self) -> Option<&'static Country> {
        Country::find(self.get(Line::Country))
    }

    /// The empty lines that its country's post needs. A PO box can stand for the street. Without a
    /// known country, the street and the city are needed.
    #[must_use]
    pub fn missing(&self) -> Vec<Line> {
        let country = self.country();
        let is_required = |line| match (line, country) {
            (Line::Street, _) => self.get(Line::PostBox).is_empty(),
            (_, Some(country)) => country.requires(line),
            (_, None) => line == Line::City,
        };
        Line::ALL
            .into_iter()
            .filter(|line| self.get(*line).is_empty() && is_required(*line))
            .collect()
    }

    /// Whether its postcode has none of the shapes that are known for its country.
    #[must_use]
    pub fn has_wrong_postcode(&self) -> bool {
        let (typed, Some(country)) = (self.get(Line::Postcode), self.country()) else {
            return false;
        };
        let mut shapes = Vec::from_iter(postcode_shapes(country.code).split_terminator('|'));
        shapes.extend(other_postcode_shapes(country.code).split_terminator('|'));
        let digits = town::digits_in(country.code).map(|count| "9".repeat(count));
        shapes.extend(digits.as_deref());

        // The letters of `CH-8001` or `F-69003` name the country again.
        let bare = match typed.split_once('-') {
            Some((prefix, rest)) if prefix.bytes().all(|sign| sign.is_ascii_alphabetic()) => rest,
            _ => typed,
        };
        let fits = |shape: &&str| fit_postcode(bare, shape).is_some();
        !typed.is_empty() && !shapes.is_empty() && !shapes.iter().any(fits)
    }

    /// The lines of an envelope or a parcel. `recipient` is a name, and then an organisation. The
    /// last line is the country in `lang`, unless the post is sent `from` there.
    #[must_use]
    pub fn label(&self, recipient: &[&str], from: Option<&Country>, lang: Lang) -> Vec<String> {
        let mut lines = self.lay_out(recipient, Reader::Post);
        if from.is_none() || from != self.country() {
            lines.push(self.country_name(lang).to_uppercase());
        }
        lines.retain(|line| !line.is_empty());
        lines
    }

    /// Its lines for a screen: in its country's order, as they were typed, and with none left out.
    #[must_use]
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let mut lines = self.lay_out(&[], Reader::Person);
        lines.push(self.country_name(lang).to_owned());
        lines.retain(|line| !line.is_empty());
        lines
    }

    /// [`Self::lines`], joined by commas.
    #[must_use]
    pub fn one_line(&self, lang: Lang) -> String {
        self.lines(lang).join(", ")
    }

    fn country_name(&self, lang: Lang) -> &str {
        match self.country() {
            Some(country) => country.name(lang),
            None => self.get(Line::Country),
        }
    }

    /// Fills in the country's layout.
    fn lay_out(&self, recipient: &[&str], reader: Reader) -> Vec<String> {
        let country = self.country();
        let layout = self.layout(reader);
        let text_of = |part| {
            let text = match part {
                'n' => recipient.first().copied().unwrap_or_default().to_owned(),
                'o' => recipient.iter().skip(1).join("\n"),
                'a' => self.street_lines(&layout),
                // Beijing is both a region and a city, and is written once.
                'c' if layout.contains("rc") && self.get(Line::City) == self.get(Line::Region) => {
                    String::new()
                }
                'c' => self.get(Line::City).to_owned(),
                'r' => self.get(Line::Region).to_owned(),
                'p' if reader == Reader::Post => self.postcode_for_post(),
                'p' => self.get(Line::Postcode).to_owned(),
                // A neighbourhood is typed among the lines of the street.
                _ => String::new(),
            };
            if reader == Reader::Post && country.is_some_and(|country| country.capitalises(part)) {
                text.to_uppercase()
            } else {
                text
            }
        };

        let mut lines = Vec::new();
        for pattern in layout.split('/') {
            let filled = fill_line(pattern, text_of);
            let filled = filled.lines().map(str::trim);
            lines.extend(filled.filter(|line| !line.is_empty()).map(str::to_owned));
        }
        // A layout may have a line such as "JERSEY", which was also typed as the city.
        lines.dedup_by(|later, earlier| !layout.contains('r') && fold(later) == fold(earlier));
        lines
    }

    /// The country's layout for the script of this address, with a place for each line that it
    /// lacks one for.
    fn layout(&self, reader: Reader) -> String {
        let Some(country) = self.country() else {
            return USUAL_LAYOUT.to_owned();
        };
        let mut layout = if self.is_in_latin_letters() {
            country.latin_layout().to_owned()
        } else {
            country.layout().to_owned()
        };

        let city = fold(self.get(Line::City));
        let is_city_said =
            city == fold(self.get(Line::Region)) || city == fold(country.name(Lang::English));
        if !layout.contains('c') && !is_city_said {
            layout = if layout.contains("r/a") {
                layout.replace("r/a", "rc/a")
            } else if layout.contains("a, r") {
                layout.replace("a, r", "a/c, r")
            } else {
                layout.replace('a', "a/c")
            };
        }
        if !layout.contains('p') {
            layout.push_str("/p");
        }
        if !layout.contains('r') && reader == Reader::Person {
            layout.push_str("/r");
        }
        layout
    }

    fn is_in_latin_letters(&self) -> bool {
        let is_latin = |letter| matches!(letter, 'A'..='\u{2af}' | '\u{1e00}'..='\u{1eff}');
        [Line::Street, Line::City, Line::Region]
            .into_iter()
            .flat_map(|line| self.get(line).chars())
            .filter(|letter| letter.is_alphabetic())
            .all(is_latin)
    }

    /// The street with the flat and the PO box. The flat comes first, except where the country's
    /// post wants it later, where a neighbourhood may stand in its line, and where the layout goes
    /// from the large to the small.
    fn street_lines(&self, layout: &str) -> String {
        let street = self.get(Line::Street);
        let extra = self.get(Line::Extra);
        let is_descending = layout.find('a') < layout.find('n');
        let code = self.country().map_or("", |country| country.code);
        let is_bare_number = extra.bytes().all(|byte| byte.is_ascii_digit());
        let (first, between, second) = match flat_separator(code, extra) {
            // DHL wants the customer's post number on its own line, above the pickup point.
            _ if is_pickup_point(street) => (extra, "\n", street),
            _ if is_pickup_point(extra) => (street, "\n", extra),
            // It belongs to the recipient, and not to the house.
            _ if extra.to_lowercase().starts_with("c/o") && !is_descending => (extra, "\n", street),
            Some(between) => (street, between, extra),
            // Canada writes "10-123 Main Street".
            None if code == "CA" && is_bare_number => (extra, "-", street),
            None if layout.contains('d') || is_descending => (street, "\n", extra),
            None => (extra, "\n", street),
        };

        let place = [first, second]
            .into_iter()
            .filter(|text| !text.is_empty())
            .join(between);
        [place, self.post_box()]
            .into_iter()
            .filter(|line| !line.is_empty())
            .join("\n")
    }

    /// The postcode with its country's spacing and capitals. One that has none of the country's
    /// shapes stays as it was typed.
    fn postcode_for_post(&self) -> String {
        let typed = self.get(Line::Postcode);
        self.country()
            .map_or("", |country| postcode_shapes(country.code))
            .split('|')
            .find_map(|shape| fit_postcode(typed, shape))
            .unwrap_or_else(|| typed.to_owned())
    }

    /// The PO box. A bare number gets the country's word for it.
    fn post_box(&self) -> String {
        let text = self.get(Line::PostBox);
        if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()) {
            return text.to_owned();
        }

        let word = match self.country().map(|country| country.code) {
            Some("FR" | "BE" | "LU" | "MC") => "BP",
            Some("DE" | "AT" | "CH" | "LI") => "Postfach",
            _ => "PO Box",
        };
        format!("{word} {text}")
    }
}

/// What stands between the street and this flat, if the country writes the flat after the street.
fn flat_separator(code: &str, flat: &str) -> Option<&'static str> {
    if FLAT_AFTER_HYPHEN.contains(&code) {
        let is_number = flat.starts_with(|sign: char| sign.is_ascii_digit());
        return Some(if is_number { "-" } else { " " });
    }
    FLAT_SEPARATORS
        .into_iter()
        .find(|(_, codes)| codes.split(' ').any(|other| other == code))
        .map(|(between, _)| between)
}

/// The shapes of a country's postcodes, separated by `|`. `9` is a digit, `A` a letter and `X`
/// either. It is empty where postcodes have neither letters nor separators, or no shape is known.
fn postcode_shapes(code: &str) -> &'static str {
    match code {
        "GB" | "GG" | "GI" | "IM" | "JE" => "A9 9AA|A9X 9AA|AA9 9AA|AA9X 9AA",
        "AR" => "A9999AAA",
        "BR" => "99999-999",
        "CA" => "A9A 9A9",
        "CZ" | "GR" | "SE" | "SK" => "999 99",
        "IE" => "A9X XXXX",
        "JP" => "999-9999",
        "MT" => "AAA 9999",
        "NL" => "9999 AA",
        "PL" => "99-999",
        "PT" => "9999-999",
        "PR" | "US" => "99999-9999",
        _ => "",
    }
}

/// The shapes that a country's post also takes, and that a label writes as they were typed.
fn other_postcode_shapes(code: &str) -> &'static str {
    match code {
        // The forces' post.
        "GB" => "AAAA 9|AAAA 99|AAAA 999|AAAA 9999",
        "AR" | "DK" | "LU" => "9999",
        "GI" => "AA99 9AA",
        "IE" => "A9X",
        "PR" | "US" => "99999",
        "RO" | "SG" => "999999",
        _ => "",
    }
}

/// Whether a line names a place where DHL holds parcels in Germany.
fn is_pickup_point(line: &str) -> bool {
    let line = fold(line);
    let name = line.trim_start_matches("dhl");
    ["packstation", "postfiliale", "paketshop"]
        .iter()
        .any(|kind| name.starts_with(kind))
}

/// Writes a postcode in a shape of [`postcode_shapes`], if its letters and digits fit that shape.
fn fit_postcode(typed: &str, shape: &str) -> Option<String> {
    let is_separator = |sign: char| sign == '-' || sign.is_whitespace();
    let mut signs = typed.chars().filter(|sign| !is_separator(*sign));
    let mut written = String::new();
    for place in shape.chars() {
        if is_separator(place) {
            written.push(place);
            continue;
        }

        let sign = signs.next()?;
        let fits = match place {
            '9' => sign.is_ascii_digit(),
            'A' => sign.is_ascii_alphabetic(),
            _ => sign.is_ascii_alphanumeric(),
        };
        if !fits {
            return None;
        }
        written.push(sign.to_ascii_uppercase());
    }
    signs.next().is_none().then_some(written)
}

/// Fills in one line of a layout. Text between two parts is written only if there is a part before
/// and after it, and a prefix such as `CH-` only if its part is there and lacks it.
fn fill_line(pattern: &str, text_of: impl Fn(char) -> String) -> String {
    let mut line = String::new();
    let mut between = String::new();
    let mut is_first = true;
    for letter in pattern.chars() {
        if !letter.is_ascii_lowercase() {
            between.push(if letter == '%' { '/' } else { letter });
            continue;
        }

        let text = text_of(letter);
        let before = std::mem::take(&mut between);
        let is_word = before.contains(char::is_alphabetic);
        let is_written = if is_first {
            !text.is_empty() && !text.to_uppercase().starts_with(&before)
        } else {
            !text.is_empty() && (!line.is_empty() || is_word)
        };
        if is_written {
            line.push_str(&before);
        }
        line.push_str(&text);
        is_first = false;
    }
    line + &between
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An address from its lines in the order of [`Line::ALL`].
    fn address(lines: &str) -> Address {
        Address::from_fields(Line::ALL.map(Line::name).into_iter().zip(lines.split('|')))
    }

    fn label(lines: &str) -> String {
        address(lines)
            .label(&["Ada"], None, Lang::English)
            .join("|")
    }

    #[test]
    fn a_label_is_written_as_its_country_writes_it() {
        let cases = [
            (
                "18 Weaver Street|Flat 3B||bs1 4zz|Bristol|Avon|United Kingdom",
                "Ada|Flat 3B|18 Weaver Street|BRISTOL|BS1 4ZZ|UNITED KINGDOM",
            ),
            (
                "7 rue de Siam|Bât. B|12|29200|Brest||FR",
                "Ada|Bât. B|7 rue de Siam|BP 12|29200 BREST|FRANCE",
            ),
            (
                "5 Elm St|||94110|San Francisco|ca|USA",
                "Ada|5 Elm St|SAN FRANCISCO, CA 94110|UNITED STATES",
            ),
            (
                "Rua Augusta, 90|Consolação||01305-000|São Paulo|SP|Brasil",
                "Ada|Rua Augusta, 90|Consolação|SÃO PAULO-SP|01305-000|BRAZIL",
            ),
            (
                "丸の内1-1|||100-0005|千代田区|東京都|日本",
                "〒100-0005|東京都千代田区|丸の内1-1|Ada|JAPAN",
            ),
            (
                "1-1 Marunouchi|||100-0005|Chiyoda-ku|Tokyo|JP",
                "Ada|1-1 Marunouchi|Chiyoda-ku, TOKYO|100-0005|JAPAN",
            ),
            (
                "建国路1号|||100022|北京市|北京市|CN",
                "100022|北京市|建国路1号|Ada|CHINA",
            ),
            (
                "Calle Mayor 5|3 B||28801|Alcalá|Madrid|ES",
                "Ada|Calle Mayor 5, 3 B|28801 ALCALÁ MADRID|SPAIN",
            ),
            ("Street 850||||Doha||Qatar", "Ada|STREET 850|DOHA|QATAR"),
            (
                "Rain 2|||CH-8001|Zürich||Suisse",
                "Ada|Rain 2|CH-8001 Zürich|SWITZERLAND",
            ),
            (
                "1 Bay Rd|||018956|Singapore||SG",
                "Ada|1 Bay Rd|SINGAPORE 018956|SINGAPORE",
            ),
            ("8 rue Haute|||69003|Lyon||", "Ada|8 rue Haute|69003 Lyon"),
        ];
        for (lines, expected) in cases {
            assert_eq!(label(lines), expected);
        }
    }

    #[test]
    fn the_flat_follows_the_street_where_the_post_wants_it() {
        for (lines, expected) in [
            ("Fő út 12.|2. em.|||||HU", "|FŐ ÚT 12. 2. EM.|"),
            ("ul. Długa 5|m. 3|||||PL", "|ul. Długa 5 m. 3|"),
            ("Rua Augusta 20|3 Esq|||||PT", "|Rua Augusta 20 3 Esq|"),
            ("Rua Augusta 20||||||PT", "|Rua Augusta 20|"),
            ("5 Elm St|Apt 2|||||US", "|5 Elm St Apt 2|"),
            ("Ringweg 25|2/15|||||AT", "|Ringweg 25/2/15|"),
            ("Ringweg 6|App. 47|||||DE", "|Ringweg 6 // App. 47|"),
            ("Ringweg 6|c/o Weber|||||DE", "|c/o Weber|Ringweg 6|"),
            (
                "Packstation 123|987654321|||||DE",
                "Ada|987654321|Packstation 123|",
            ),
            (
                "987654321|DHL Packstation 123|||||DE",
                "Ada|987654321|DHL Packstation 123|",
            ),
            (
                "Postfiliale 502|987654321|||||DE",
                "Ada|987654321|Postfiliale 502|",
            ),
            ("Damrak 263|2|||||NL", "|Damrak 263-2|"),
            ("Damrak 263|bis|||||NL", "|Damrak 263 bis|"),
            ("35 Bay Rd|#13-37|||||SG", "|35 Bay Rd|#13-37|"),
            ("Florida 230|Piso 4|||||AR", "|FLORIDA 230|PISO 4|"),
            ("123 Main St|10|||||CA", "|10-123 MAIN ST|"),
            ("123 Main St||||||CA", "|123 MAIN ST|"),
        ] {
            assert!(label(lines).contains(expected), "{}", label(lines));
        }
    }

    #[test]
    fn a_label_respaces_only_a_postcode_that_fits_its_country() {
        for (country, typed, expected) in [
            ("GB", "sw1a2aa", "SW1A 2AA"),
            ("GB", "m11ae", "M1 1AE"),
            ("GB", "BFPO 61", "BFPO 61"),
            ("CA", "h3z2y7", "H3Z 2Y7"),
            ("NL", "1012lg", "1012 LG"),
            ("NL", "1012", "1012"),
            ("IE", "d6wf209", "D6W F209"),
            ("SE", "11455", "114 55"),
            ("PL", "00238", "00-238"),
            ("PL", "002388", "002388"),
            ("PT", "1100 053", "1100-053"),
            ("JP", "1000005", "100-0005"),
            ("BR", "01305000", "01305-000"),
            ("US", "94110", "94110"),
            ("FR", "69 003", "69 003"),
        ] {
            let written = address(&format!("|||{typed}|||{country}")).postcode_for_post();
            assert_eq!(written, expected);
        }
        assert!(label("Damrak 1|||1012lg|Amsterdam||NL").contains("|1012 LG AMSTERDAM|"));
    }

    #[test]
    fn a_postcode_is_wrong_only_if_its_country_has_no_such_shape() {
        let is_wrong = |typed: &str| {
            let (country, postcode) = typed.split_once(' ').unwrap();
            address(&format!("|||{postcode}|||{country}")).has_wrong_postcode()
        };
        for typed in [
            "GB xx",
            "GB BS1",
            "FR 6900",
            "DE 531133",
            "US 941",
            "NL 1012",
        ] {
            assert!(is_wrong(typed), "{typed}");
        }
        for typed in [
            "GB bs14zz",
            "GB BFPO 61",
            "FR 69 003",
            "CH CH-8001",
            "US 94110",
            "US 94110-1234",
            "IE ",
            "QA any",
        ] {
            assert!(!is_wrong(typed), "{typed}");
        }
    }

    #[test]
    fn a_letter_within_a_country_does_not_name_it() {
        let brest = address("7 rue de Siam|||29200|Brest||France");
        let from = |code| brest.label(&[], Country::find(code), Lang::French).len();
        assert_eq!((from("FR"), from("GB")), (2, 3));
    }

    #[test]
    fn a_screen_shows_every_line_in_every_country() {
        for country in Country::all() {
            for street in ["Sss", "通"] {
                let lines = format!("{street}|Eee|Bbb|123|Ccc|Rrr|{}", country.code);
                let shown = address(&lines).one_line(Lang::French);
                for text in [street, "Eee", "Bbb", "123", "Ccc", "Rrr"] {
                    assert_eq!(shown.matches(text).count(), 1, "{shown}");
                }
            }
        }
    }

    #[test]
    fn each_country_requires_its_own_lines() {
        assert_eq!(address("Street 850||||Doha||QA").missing(), []);
        assert_eq!(address("||77||Doha||QA").missing(), []);
        assert_eq!(
            address("5 Elm St||||Reno||US").missing(),
            [Line::Postcode, Line::Region]
        );
        assert_eq!(address("|||69003|||").missing(), [Line::Street, Line::City]);
    }

    #[test]
    fn a_country_is_found_by_its_codes_and_names() {
        for country in Country::all() {
            for lang in [Lang::English, Lang::French] {
                assert_eq!(Country::find(country.name(lang)), Some(country));
            }
        }
        for (typed, code) in [
            ("deu", "DE"),
            ("Deutschland", "DE"),
            ("Frankreich", "FR"),
            ("etats unis", "US"),
            ("U.K.", "GB"),
            (" The Netherlands", "NL"),
        ] {
            assert_eq!(Country::find(typed).unwrap().code, code);
        }
        assert_eq!(Country::find("Atlantis"), None);
        assert_eq!(Country::find(""), None);
    }
}
