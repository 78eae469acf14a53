//! Finds the person's own card in a file that they imported with `--me`.

use std::collections::BTreeSet;

use allod_api::file_format::Format;
use allod_formats::import::Records;
use allod_handlers::server::Reply;
use allod_protocol::{
    model::{path::FieldName, value::Value},
    step::command::{FieldView, ImportItem},
};
use allod_runtime::failure::NodeRefusal;

/// Groups of identifying fields, strongest first. The card that matches `contact/me` in the
/// strongest group is chosen.
const IDENTIFYING: [&[&str]; 3] = [&["uid"], &["email", "phone", "birthday"], &["name"]];
/// The most names that a refusal lists.
const NAMED_MAX: usize = 5;

/// Returns the index of the person's card: `contact/me` in an Allod export, the only card, or the
/// one that matches their known details.
///
/// # Errors
/// [`NodeRefusal::NoOwnCard`] or [`NodeRefusal::SeveralOwnCards`].
pub(super) fn find_own_card(
    format: Format,
    records: &Records,
    known: &[FieldView],
) -> Reply<usize> {
    let is_own = |item: ImportItem| {
        (item.record.kind.as_str(), item.record.id.as_str()) == ("contact", "me")
    };
    if format == Format::Allod
        && let Some(index) = records.iter().position(is_own)
    {
        return Ok(index);
    }

    let cards = || {
        records
            .iter()
            .enumerate()
            .filter(|(_, item)| item.record.kind.as_str() == "contact")
    };
    let all: Vec<usize> = cards().map(|(index, _)| index).collect();
    if let [only] = all[..] {
        return Ok(only);
    }

    for group in IDENTIFYING {
        let own_values = values_in_group(known, group);
        let is_own_value = |(name, value): &(FieldName, Value)| {
            is_in_group(name.as_str(), group) && own_values.contains(&value)
        };
        let fitting: Vec<usize> = cards()
            .filter(|(_, card)| card.fields.iter().any(is_own_value))
            .map(|(index, _)| index)
            .collect();

        match fitting[..] {
            [] => {}
            [only] => return Ok(only),
            _ => {
                return Err(NodeRefusal::SeveralOwnCards {
                    fits: list_card_ids(records, &fitting),
                }
                .into());
            }
        }
    }

    Err(NodeRefusal::NoOwnCard {
        cards: all.len() as u64,
    }
    .into())
}

/// Returns the values of the `fields` whose names are in `group`, such as all email addresses and
/// phone numbers.
fn values_in_group<'f>(fields: &'f [FieldView], group: &[&str]) -> Vec<&'f Value> {
    let mut values = Vec::new();
    for field in fields {
        let name = field.path.rsplit('/').next().unwrap_or_default();
        if is_in_group(name, group) {
            values.push(&field.value);
        }
    }
    values
}

/// Whether a field's name is in `group`, apart from a number at its end. `phone` and `phone_2`
/// match `phone`, and `phone.property` does not.
fn is_in_group(name: &str, group: &[&str]) -> bool {
    let base = name
        .trim_end_matches(|letter: char| letter.is_ascii_digit())
        .trim_end_matches('_');
    group.contains(&base)
}

/// Lists the ids of the first few of these cards, for a refusal.
fn list_card_ids(records: &Records, indexes: &[usize]) -> String {
    let ids: BTreeSet<String> = indexes
        .iter()
        .map(|index| records.get(*index).record.id.to_string())
        .collect();
    let mut names: Vec<String> = ids.into_iter().take(NAMED_MAX).collect();
    if indexes.len() > NAMED_MAX {
        names.push("…".to_owned());
    }
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::time::Timestamp;

    use super::*;

    fn card(id: &str, fields: &[(&str, &str)]) -> ImportItem {
        let fields = fields
            .iter()
            .map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(*text)));
        ImportItem::new(format!("contact/{id}").parse().unwrap(), fields.collect())
    }

    fn known(name: &str, text: &str) -> FieldView {
        FieldView {
            about: None,
            path: format!("contact/me/{name}"),
            value: Value::text(text),
            version: 1,
            at: Timestamp::default(),
            source: "typed".to_owned(),
            peer: None,
            grant: None,
            selector: None,
        }
    }

    #[test]
    fn the_only_card_is_meant_and_of_many_the_one_that_fits() {
        let ana = card("ana", &[("name", "Ana"), ("phone", "1"), ("phone_2", "2")]);
        let other = card("ana-2", &[("name", "Ana"), ("phone", "3")]);
        let row = ImportItem::new("transaction/1".parse().unwrap(), Vec::new());
        assert_eq!(
            find_own_card(Format::VCard, &Records::from_iter([row, ana.clone()]), &[]).unwrap(),
            1
        );

        let both = Records::from_iter([other, ana]);
        assert_eq!(
            find_own_card(
                Format::VCard,
                &both,
                &[known("name", "Ana"), known("phone", "2")]
            )
            .unwrap(),
            1
        );

        let failure = find_own_card(Format::VCard, &both, &[known("name", "Ana")]).unwrap_err();
        assert_eq!(failure.id, "node-several-own-cards");
        let export = Records::from_iter([both.get(0), card("me", &[("name", "Ana")])]);
        assert_eq!(find_own_card(Format::Allod, &export, &[]).unwrap(), 1);
        assert_eq!(
            find_own_card(Format::VCard, &both, &[known("name", "Bo")])
                .unwrap_err()
                .id,
            "node-no-own-card"
        );
    }
}
