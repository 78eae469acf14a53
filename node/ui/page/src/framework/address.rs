//! The parts that show an address, and the form in which one is typed.
//!
//! The form holds the fields and labels of every country. The style sheet shows those of the chosen
//! one, so it needs no script.

use std::hash::Hash;

use allod_api::{AddressesJson, GrantJson, ListAddresses, SavedAddressJson, SetAddress};
use allod_messages::{
    fields::ME,
    locale::{bdi, marked},
};
use allod_protocol::model::postal::{ADDRESS_KIND, LINE_MAX_BYTES};
use allod_text::address::{Address, Country, Line};
use maud::{Html, Output, ToHtml, html};
use rand_core::Rng;

use super::{
    context::PageContext,
    form::{Choice, Field, labelled_control},
    form_data::FormData,
    page_error::PageError,
    parts::*,
};

/// The names that lines have in some countries: the line, its term in the table of countries, and
/// its label. `style.css` has a rule for each term.
const LINE_TERMS: [(Line, &str, &str); 14] = [
    (Line::Extra, "neighbourhood", "address-extra-neighbourhood"),
    (Line::Postcode, "zip", "address-zip"),
    (Line::Postcode, "eircode", "address-eircode"),
    (Line::Postcode, "pin", "address-pin"),
    (Line::City, "post_town", "address-post-town"),
    (Line::City, "suburb", "address-suburb"),
    (Line::City, "district", "address-district"),
    (Line::Region, "state", "address-state"),
    (Line::Region, "county", "address-county"),
    (Line::Region, "prefecture", "address-prefecture"),
    (Line::Region, "emirate", "address-emirate"),
    (Line::Region, "island", "address-island"),
    (Line::Region, "department", "address-department"),
    (Line::Region, "parish", "address-parish"),
];

/// The value of the choice that stands for an address which is typed.
const TYPED: &str = "typed";

/// Renders an address as its country writes it, one line below the other.
pub fn address_block(address: &Address) -> Html {
    html! {
        @for (index, line) in address.lines(lang()).iter().enumerate() {
            @if index > 0 { br; }
            (bdi(line))
        }
    }
}

/// The tag of an address whose loan lacks lines.
pub fn incomplete_tag() -> Html {
    tag(Tone::Ask, "address-incomplete")
}

/// The address with which an empty form begins. On a phone it has the country of the browser's
/// region.
pub fn blank_address(context: &PageContext) -> Address {
    let phone = context.page.host().phone();
    let country = phone.and_then(|phone| Country::find(&phone.browser().region));
    Address::from_fields(country.map(|country| (Line::Country.name(), country.code)))
}

/// The fields of an address. Each is named as its line is.
pub struct AddressForm {
    address: Address,
    shows_mistake: bool,
}

impl AddressForm {
    /// A form that is filled in with this address.
    pub fn new(address: &Address) -> Self {
        Self {
            address: address.clone(),
            shows_mistake: false,
        }
    }

    /// An empty form for a new address, which is likely to be in the same country as `known`.
    pub fn near(known: &Address) -> Self {
        Self::new(&Address::from_fields([(
            Line::Country.name(),
            known.get(Line::Country),
        )]))
    }

    /// The form as it was sent.
    pub fn from_form(sent: &FormData) -> Self {
        Self::new(&Address::from_fn(|name| sent.value(name)))
    }

    /// Marks the first field that [`Self::read`] refuses, if there is one.
    pub fn with_mistake(self) -> Self {
        Self {
            shows_mistake: true,
            ..self
        }
    }

    /// The address that was typed, without the lines that its country has not. The form hides
    /// those, but still sends them.
    ///
    /// # Errors
    /// The sentence that says which line is missing, wrong or too long.
    pub fn read(&self) -> Result<Address, Html> {
        if let Some(line) = self.wrong_line() {
            let id = if self.address.get(line).is_empty() {
                "address-lacks"
            } else if line == Line::Postcode && self.address.has_wrong_postcode() {
                "address-wrong-postcode"
            } else {
                "address-too-long"
            };
            let line = say_text(self.label_id(line));
            return Err(failure_text(msg!(id, line)));
        }

        let mut address = self.address.clone();
        if let Some(country) = address.country() {
            for line in Line::ALL.into_iter().filter(|line| !country.uses(*line)) {
                address.set(line, "");
            }
        }
        Ok(address)
    }

    fn wrong_line(&self) -> Option<Line> {
        if self.address.get(Line::Country).is_empty() {
            return Some(Line::Country);
        }
        let is_too_long = |line: &Line| self.address.get(*line).len() > LINE_MAX_BYTES;
        let missing = self.address.missing().first().copied();
        let postcode = self.address.has_wrong_postcode().then_some(Line::Postcode);
        missing
            .or(postcode)
            .or_else(|| Line::ALL.into_iter().find(is_too_long))
    }

    fn is_marked(&self, line: Line) -> bool {
        self.shows_mistake && self.wrong_line() == Some(line)
    }

    /// The id of a line's label in the chosen country.
    fn label_id(&self, line: Line) -> &'static str {
        let country = self.address.country();
        let mut terms = country.into_iter().flat_map(terms_of);
        match terms.find(|(of, ..)| *of == line) {
            Some((_, _, id)) => id,
            None => usual_label_id(line),
        }
    }

    fn render_line(&self, line: Line, autocomplete: &str) -> Html {
        let label = html! {
            span.usual { (say(usual_label_id(line))) }
            @for (_, term, id) in LINE_TERMS.iter().filter(|(of, ..)| *of == line) {
                span.term.(term) { (say(*id)) }
            }
        };
        let field = Field {
            autocomplete,
            ..Field::text(line.name(), label, self.address.get(line))
        };
        field.render_invalid_if(self.is_marked(line))
    }

    fn render_country(&self) -> Html {
        let typed = self.address.get(Line::Country);
        let chosen = self.address.country();
        let is_wrong = self.is_marked(Line::Country);
        let select = html! {
            select #country name="country" autocomplete="country" autofocus[is_wrong]
                aria-invalid=[is_wrong.then_some("true")] aria-describedby=[is_wrong.then_some("said")] {
                option value="" {}
                @if chosen.is_none() && !typed.is_empty() { option selected { (typed) } }
                @for country in Country::sorted(lang()) {
                    @let is_chosen = chosen == Some(country);
                    // An imported name stays as it is, so that saving changes nothing unseen.
                    option value=(if is_chosen { typed } else { country.code })
                        class=[option_classes(country)] selected[is_chosen] { (country.name(lang())) }
                }
            }
        };
        labelled_control("country", &say("page-field-country"), select)
    }
}

impl ToHtml for AddressForm {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            div.fields.address {
                (self.render_country())
                (self.render_line(Line::Street, "address-line1"))
                (self.render_line(Line::Extra, "address-line2"))
                // Whoever has only a PO box types it as the street. One that was imported stays.
                @if !self.address.get(Line::PostBox).is_empty() {
                    (self.render_line(Line::PostBox, "off"))
                }
                div.pair {
                    (self.render_line(Line::Postcode, "postal-code"))
                    (self.render_line(Line::City, "address-level2"))
                }
                (self.render_line(Line::Region, "address-level1"))
            }
        });
    }
}

const fn usual_label_id(line: Line) -> &'static str {
    match line {
        Line::Street => "page-field-street",
        Line::Extra => "address-extra",
        Line::PostBox => "address-post-box",
        Line::Postcode => "page-field-postcode",
        Line::City => "page-field-city",
        Line::Region => "address-region",
        Line::Country => "page-field-country",
    }
}

/// Those of [`LINE_TERMS`] that a country uses.
fn terms_of(country: &Country) -> impl Iterator<Item = (Line, &'static str, &'static str)> {
    LINE_TERMS.into_iter().filter(|(line, term, _)| match line {
        Line::Extra => country.has_neighbourhoods(),
        _ => country.line_term(*line) == Some(term),
    })
}

/// The classes of a country's option, by which the style sheet hides and renames fields.
fn option_classes(country: &Country) -> Option<String> {
    let mut classes = Vec::new();
    for (line, term, _) in terms_of(country) {
        classes.push(format!("{term} own-{}", line.name()));
    }
    for line in Line::ALL.into_iter().filter(|line| !country.uses(*line)) {
        classes.push(format!("no-{}", line.name()));
    }
    (!classes.is_empty()).then(|| classes.join(" "))
}

/// The path of a record for a new address. Its id says nothing, and is never shown.
pub fn new_address_record() -> String {
    format!("{ADDRESS_KIND}/{:016x}", allod_platform::rng().next_u64())
}

/// The part of a form in which a person sees the address that a loan lends, and can choose or
/// type another one for it.
pub struct AddressChoice {
    saved: AddressesJson,
    /// What the form begins with if she has no address.
    blank: Address,
}

impl AddressChoice {
    /// Loads her addresses for a new loan. `peer` is `None` for a company that is not connected yet.
    pub async fn load(
        context: &PageContext,
        peer: Option<&str>,
        purpose: &str,
    ) -> Result<Self, PageError> {
        let request = ListAddresses::new().peer(peer).purpose(purpose);
        Ok(Self::new(context, context.call(request).await?))
    }

    /// Loads her addresses for a loan that she has made.
    pub async fn load_for(context: &PageContext, loan: &GrantJson) -> Result<Self, PageError> {
        let mut addresses = context.call(ListAddresses::new()).await?;
        loan.address_record().clone_into(&mut addresses.proposed);
        Ok(Self::new(context, addresses))
    }

    fn new(context: &PageContext, saved: AddressesJson) -> Self {
        Self {
            saved,
            blank: blank_address(context),
        }
    }

    /// The record whose address is lent unless she chooses another.
    pub fn record(&self) -> &str {
        &self.saved.proposed
    }

    /// The address in that record.
    pub fn address(&self) -> Address {
        let chosen = self
            .saved
            .items
            .iter()
            .find(|saved| saved.record == self.saved.proposed);
        chosen.map_or_else(Address::default, |saved| Address::from_fields(&saved.lines))
    }

    /// Whether she has to type the address, because there is none that the post would take.
    pub fn is_empty(&self) -> bool {
        !self.address().missing().is_empty()
    }

    /// Whether a form that she sent names no address at all. A country alone is none.
    pub fn is_left_blank(&self, sent: &FormData) -> bool {
        let is_typed = |line: &Line| *line != Line::Country && sent.has(line.name());
        let is_chosen = |saved: &SavedAddressJson| saved.record == sent.value("address");
        self.is_empty() && !Line::ALL.iter().any(is_typed) && !self.others().any(is_chosen)
    }

    /// The saved address that a form which she sent has picked or typed, if it is not the proposed one.
    pub fn find_chosen(&self, sent: &FormData) -> Option<&str> {
        if !self.is_empty() && !sent.has("other_address") {
            return None;
        }

        let picked = self.others().find(|it| it.record == sent.value("address"));
        let saved = picked.or_else(|| {
            let lines = AddressForm::from_form(sent).read().ok()?.to_map();
            self.saved.items.iter().find(|it| it.lines == lines)
        });
        saved.map(|saved| saved.record.as_str())
    }

    fn others(&self) -> impl Iterator<Item = &SavedAddressJson> {
        self.saved.items.iter().filter(|saved| {
            saved.record != self.saved.proposed
                && Address::from_fields(&saved.lines).missing().is_empty()
        })
    }

    /// Renders the choice, with only the `lent` lines of each saved address. `sent` is its form, if
    /// that is shown again.
    pub fn render_lines(&self, lent: &[String], sent: Option<&FormData>) -> Html {
        let address = self.address();
        if self.is_empty() {
            let begun = if address.is_empty() {
                &self.blank
            } else {
                &address
            };
            return self.render_others(lent, sent, AddressForm::new(begun));
        }

        let wants_other = sent.is_some_and(|sent| sent.has("other_address"));
        let sent_other = if wants_other { sent } else { None };
        let others = self.render_others(lent, sent_other, AddressForm::near(&address));
        html! {
            div.address-choice {
                p.chosen { (marked(bdi(&lent_part(&address, lent).one_line(lang())))) }
                (Choice::checkbox("other_address", "other_address", "yes")
                    .checked(wants_other)
                    .label(html! { span.small { (say("address-other")) } }))
                div.if-ticked { (others) }
            }
        }
    }

    /// Renders her other addresses to choose from, and the form for one more.
    fn render_others(&self, lent: &[String], sent: Option<&FormData>, blank: AddressForm) -> Html {
        let form = sent.map_or(blank, |sent| AddressForm::from_form(sent).with_mistake());
        let Some(first) = self.others().next() else {
            return form.to_html();
        };

        let chosen = match sent {
            Some(sent) => sent.value("address"),
            None if self.is_empty() => TYPED,
            None => &first.record,
        };
        html! {
            @for (index, saved) in self.others().enumerate() {
                @let line = lent_part(&Address::from_fields(&saved.lines), lent).one_line(lang());
                (Choice::radio("address", &format!("address{index}"), &saved.record)
                    .checked(chosen == saved.record)
                    .detail(name_of(saved), marked(bdi(&line))))
            }
            (Choice::radio("address", "address_typed", TYPED).checked(chosen == TYPED).label("address-type"))
            div.if-ticked { (form) }
        }
    }

    /// All that the choice shows: the record that it proposes, and the lines of each address.
    pub fn contents(&self) -> impl Hash {
        let saved = self.saved.items.iter();
        let addresses = Vec::from_iter(saved.map(|saved| (&saved.record, &saved.lines)));
        (self.record(), addresses)
    }

    /// Stores the address that she typed, if she did, and returns the record that the loan is to
    /// lend. A first address becomes her home, and any other leaves her home as it is.
    ///
    /// # Errors
    /// The inner error is the sentence that says what to correct.
    pub async fn save(
        &self,
        context: &PageContext,
        sent: &FormData,
    ) -> Result<Result<String, Html>, PageError> {
        if !self.is_empty() && !sent.has("other_address") {
            return Ok(Ok(self.record().to_owned()));
        }
        // A form that is sent twice must not save its address twice.
        if let Some(record) = self.find_chosen(sent) {
            return Ok(Ok(record.to_owned()));
        }

        let lines = match AddressForm::from_form(sent).read() {
            Ok(address) => address.to_map(),
            Err(mistake) => return Ok(Err(mistake)),
        };

        // A saved address that she has removed may still be that of another loan.
        let is_removed = self.address().is_empty() && self.record() != ME;
        let record = if self.is_empty() && !is_removed {
            self.record().to_owned()
        } else {
            new_address_record()
        };
        context.call(SetAddress::new(&record, lines)).await?;
        Ok(Ok(record))
    }
}

/// An address without the lines whose paths in `contact/me` are not `lent`.
fn lent_part(address: &Address, lent: &[String]) -> Address {
    let mut shown = address.clone();
    for line in Line::ALL {
        if !lent.contains(&format!("{ME}/{}", line.name())) {
            shown.set(line, "");
        }
    }
    shown
}

/// What a person calls one of her addresses.
fn name_of(saved: &SavedAddressJson) -> Html {
    if saved.record == ME {
        say("address-home")
    } else if saved.label.is_empty() {
        say("page-thing-address")
    } else {
        bdi(&saved.label)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_style_sheet_shows_every_name_of_a_line() {
        let style = include_str!("style.css");
        for (line, term, _) in LINE_TERMS {
            let rule = format!(".address:has(.{term}:checked) .term.{term}");
            assert!(style.contains(&rule), "{term}");
            assert!(style.contains(&format!(".own-{}:checked", line.name())));

            let mut used = Country::all().iter().flat_map(terms_of);
            assert!(used.any(|(_, other, _)| other == term), "{term}");
        }
    }

    #[test]
    fn a_loan_of_three_lines_shows_neither_the_flat_nor_the_country() {
        let address = Address::from_fields([
            ("street", "18 Weaver Street"),
            ("address_extra", "Flat 3B"),
            ("city", "Bristol"),
            ("country", "GB"),
        ]);
        let lent = ["street", "postcode", "city"].map(|line| format!("{ME}/{line}"));
        let expected = Address::from_fields([("street", "18 Weaver Street"), ("city", "Bristol")]);
        assert_eq!(lent_part(&address, &lent).to_map(), expected.to_map());
    }

    #[test]
    fn a_hidden_postcode_does_not_move_to_doha() {
        let sent = FormData::from_pairs(&[
            ("country", "QA"),
            ("street", "Street 850"),
            ("postcode", "69003"),
            ("city", "Doha"),
        ]);
        let Ok(address) = AddressForm::from_form(&sent).read() else {
            panic!("Qatar needs no postcode");
        };
        assert_eq!(address.get(Line::Postcode), "");
        assert_eq!(address.get(Line::City), "Doha");
    }
}
