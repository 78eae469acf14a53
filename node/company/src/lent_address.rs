//! The address in what a customer lends, as the gateway and the mirror give it to a company's
//! programs.

use allod_api::LentAddressJson;
use allod_formats::{address::Address, lang::Lang, text::plain};
use allod_protocol::model::{
    path::{FieldName, RecordPath, Selector},
    postal::{self, Line},
    value::Value,
};

/// The address in the `fields` that a grant with these `selectors` lends of a record. There is none
/// if the grant has only single lines, such as the city.
///
/// The recipient comes from the same grant, so that a label never outlasts the loan of its name.
pub fn describe(
    selectors: &[Selector],
    record: &RecordPath,
    fields: &[(FieldName, Value)],
) -> Option<LentAddressJson> {
    let street = selectors.iter().find(|selector| {
        let is_of_record = match selector {
            Selector::Field(path) => path.record == *record,
            Selector::Column { kind, .. } => *kind == record.kind,
        };
        is_of_record && Line::of(selector) == Some(Line::Street)
    })?;
    if !postal::is_in_named_address(street, selectors) {
        return None;
    }

    // A customer chooses these texts, and must not add lines to a label.
    let text = |wanted: &str| {
        let field = fields.iter().find(|(name, _)| name.as_str() == wanted);
        field.map_or_else(String::new, |(_, value)| plain(&value.to_string()))
    };
    let address = Address::from_fn(text);
    if address.is_empty() {
        return None;
    }

    let mut name = text("name");
    if name.is_empty() {
        name = format!("{} {}", text("given_name"), text("family_name"));
    }
    Some(LentAddressJson {
        label: address.label(&[name.trim(), &text("organisation")], None, Lang::English),
        country_code: address.country().map(|country| country.code.to_owned()),
        incomplete: !postal::is_in_whole_address(street, selectors),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Describes Robin's card under a grant of these fields.
    fn lent(names: &[&str]) -> Option<LentAddressJson> {
        let card = [
            ("name", "Robin\nAshdown"),
            ("address_extra", "Flat 3B"),
            ("street", "18 Weaver Street"),
            ("postcode", "BS1 4ZZ"),
            ("city", "Bristol"),
            ("country", "United Kingdom"),
        ];
        let fields: Vec<_> = card
            .into_iter()
            .filter(|(name, _)| names.contains(name))
            .map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(text)))
            .collect();
        let selectors: Vec<Selector> = names
            .iter()
            .map(|name| format!("contact/me/{name}").parse().unwrap())
            .collect();
        describe(&selectors, &postal::home(), &fields)
    }

    #[test]
    fn a_whole_address_has_its_label_and_an_older_loan_is_incomplete() {
        let whole = lent(&[&["name"][..], &postal::LINE_NAMES].concat()).unwrap();
        assert_eq!(
            whole.label.join("|"),
            "Robin Ashdown|Flat 3B|18 Weaver Street|BRISTOL|BS1 4ZZ|UNITED KINGDOM"
        );
        assert_eq!(whole.country_code.as_deref(), Some("GB"));
        assert!(!whole.incomplete, "its empty lines are lent too");

        assert!(lent(&["street", "postcode", "city"]).unwrap().incomplete);
        assert!(lent(&["name", "postcode", "city"]).is_none());
    }
}
