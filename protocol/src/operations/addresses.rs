//! Lists a person's addresses.

use crate::{
    model::{
        path::{FieldName, Kind, RecordPath},
        postal::{self, ADDRESS_KIND, Line},
        purpose::Purpose,
    },
    peer::relationship::Relationship,
    record,
    sharing::{gift, lent_address},
    step::{
        command::Page,
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// How many records of the kind `address` are looked at for a list.
const LISTED_MAX: usize = 100;

/// One of a person's addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedAddress {
    /// `contact/me`, or a record of the kind `address`.
    pub record: RecordPath,
    /// What she calls it. It may be empty.
    pub label: String,
    /// The name on the label of an order: hers at home, and otherwise its `recipient`.
    pub recipient: Option<String>,
    /// The lines that have a value.
    pub lines: Vec<(Line, String)>,
}

/// Lists the home address and the saved ones, without those that are empty or that a company gave.
/// Also returns the record whose address a new grant lends unless she chooses another.
#[derive(Debug)]
pub struct ListAddresses {
    /// The peer's name or id. Without one, the second result is `contact/me`.
    pub peer: Option<String>,
    /// The purpose of the new grant, if it is known.
    pub purpose: Option<Purpose>,
}

impl Task for ListAddresses {
    type Output = (Vec<SavedAddress>, RecordPath);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = match &self.peer {
            Some(name) => Some(Relationship::resolve(tx, name)?.id),
            None => None,
        };
        let proposed = lent_address::proposed(tx, peer, self.purpose.as_ref())?;

        let kind = Kind::parse(ADDRESS_KIND).expect("a plain name");
        let page = Page {
            limit: LISTED_MAX,
            after: None,
        };
        let mut records = vec![postal::home()];
        for view in record::list(tx, Some(&kind), &page)?.items {
            let record = view.id.parse::<RecordPath>().ok();
            records.extend(record.filter(|record| !gift::is_given(record)));
        }
        if !records.contains(&proposed) {
            records.push(proposed.clone());
        }

        let mut addresses = Vec::new();
        for record in records {
            let address = load(tx, record)?;
            if !address.lines.is_empty() {
                addresses.push(address);
            }
        }
        Ok((addresses, proposed))
    }
}

fn load(tx: &Tx<'_>, record: RecordPath) -> StoreResult<SavedAddress> {
    let text_of = |name: &str| -> StoreResult<Option<String>> {
        let present = record::current_value(tx, &record.field(FieldName::from_literal(name)))?;
        Ok(present.map(|present| present.value.to_string()))
    };

    let lines = lent_address::load_lines(tx, &record)?;
    let label = text_of("label")?.unwrap_or_default();
    let name = postal::source_for_order(&record, &postal::home_name());
    let recipient = record::current_value(tx, &name)?.map(|present| present.value.to_string());
    Ok(SavedAddress {
        record,
        recipient,
        label,
        lines,
    })
}
