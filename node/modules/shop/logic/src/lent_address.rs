//! The address in what a customer lends, as the gateway and the mirror give it to a company's
//! programs.

use allod_api::LentAddressJson;
use allod_protocol::{
    model::{
        path::{FieldName, RecordPath, Selector},
        postal::{self, Line},
        time::Timestamp,
        value::Value,
    },
    step::command::HeldGrantView,
};
use allod_text::{
    address::{ADDRESSEE_FIELDS, Address},
    lang::Lang,
    untrusted::plain,
};

/// Like [`describe`], but the recipient of her own address may come from any of `loans` that has the
/// purpose of `loan`. They must have been read together, so that the use of the name is counted.
///
/// Also returns until when a copy may be read, which is no longer than the name on its label.
pub fn describe_among(
    loans: &[HeldGrantView],
    loan: &HeldGrantView,
    record: &RecordPath,
    fields: &[(FieldName, Value)],
) -> (Option<LentAddressJson>, Option<Timestamp>) {
    let alone = describe(&loan.selectors, record, fields);
    if alone.is_none() || *record != postal::home() {
        return (alone, loan.readable_until);
    }

    let mut all_fields = fields.to_vec();
    let mut ends = vec![loan.readable_until];
    for other in loans {
        if other.grant != loan.grant
            && other.purpose == loan.purpose
            && let Some((_, lent)) = other.records.iter().find(|(path, _)| path == record)
        {
            for (name, value) in lent {
                if ADDRESSEE_FIELDS.contains(&name.as_str()) {
                    all_fields.push((name.clone(), value.clone()));
                    ends.push(other.readable_until);
                }
            }
        }
    }

    let address = describe(&loan.selectors, record, &all_fields);
    (address, ends.into_iter().flatten().min())
}

/// The address in the `fields` that a grant with these `selectors` lends of a record. There is none
/// if the grant has only single lines, such as the city. The recipient comes from `fields` too.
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
    use allod_protocol::{model::purpose::Purpose, step::command::Mode};

    use super::*;

    /// Describes Robin's card under a grant of these fields.
    fn lent(names: &[&str]) -> Option<LentAddressJson> {
        let loan = loan_of(names, "DeliveryOfGoods");
        let (record, fields) = &loan.records[0];
        describe(&loan.selectors, record, fields)
    }

    fn loan_of(names: &[&str], purpose: &str) -> HeldGrantView {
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
        HeldGrantView {
            grant: names.concat(),
            purpose: Purpose::parse(purpose).unwrap(),
            mode: Mode::Follow,
            as_of: None,
            ends: None,
            readable_until: None,
            selectors,
            records: vec![(postal::home(), fields)],
        }
    }

    #[test]
    fn a_label_takes_her_name_from_another_loan_for_its_purpose_and_does_not_outlast_it() {
        let end = Timestamp::default();
        for (purpose, first_line, until) in [
            ("DeliveryOfGoods", "Robin Ashdown", Some(end)),
            ("DirectMarketing", "Flat 3B", None),
        ] {
            let name = HeldGrantView {
                readable_until: Some(end),
                ..loan_of(&["name"], purpose)
            };
            let loans = [name, loan_of(&postal::LINE_NAMES, "DeliveryOfGoods")];
            let (record, fields) = &loans[1].records[0];
            let (address, readable_until) = describe_among(&loans, &loans[1], record, fields);
            assert_eq!(address.unwrap().label[0], first_line);
            assert_eq!(readable_until, until);
        }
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
