//! Collects the rows of self-describing formats, such as OFX and camt, and turns them into records.
//!
//! They get ids and identities by the same rules as table rows, so overlapping exports create no
//! duplicates.

use std::collections::HashMap;

use allod_api::file_format::Format;
use allod_protocol::model::{
    path::{FieldName, ID_FIELD, Kind},
    value::{Date, Decimal, Moment, Scalar, Value},
};

use super::{
    drafts::{RowDraft, RowDrafts},
    identity::{collect_records, fold_text},
    table::{PAYMENT_TEXT_FIELDS, READING_KEY_FIELDS},
};
use crate::import::{
    Collector, EncodedImport, ImportError, Notes, Position, Reason,
    budget::truncate_label,
    drafts::content_digest,
    field_text,
    limits::{PROPERTIES_PER_CARD_MAX, RECORDS_MAX},
    names::{SOURCE_ID, numbered_name},
};

/// The fields that a file may state once for all its rows.
const LABELS: [&str; 6] = [
    "account",
    "currency",
    "meter",
    "unit",
    "commodity",
    "direction",
];

/// One row. Empty values are omitted, and a repeated field name gets a number.
#[derive(Default)]
pub(in crate::import) struct Entry {
    line: u64,
    fields: Vec<(FieldName, Value)>,
    /// The type and value of the identifier that the source gave this row.
    pub(in crate::import) source_id: Option<(String, String)>,
    /// The text that identifies the row, in place of its fields' texts.
    pub(in crate::import) identifying_text: Option<String>,
}

impl Entry {
    pub(in crate::import) fn at_line(line: u64) -> Self {
        Self {
            line,
            ..Self::default()
        }
    }

    /// Adds a trimmed text as the field `name`, unless it is empty. A value that all rows of a file
    /// may repeat, such as the account, is shortened.
    pub(in crate::import) fn add_text(&mut self, name: &str, text: &str) -> &mut Self {
        let text = text.trim();
        if text.is_empty() {
            return self;
        }

        let value = if LABELS.contains(&name) {
            Value::text(truncate_label(text))
        } else {
            Value::text(text)
        };
        self.add(name, Some(value))
    }

    pub(in crate::import) fn add_number(
        &mut self,
        name: &str,
        number: Option<Decimal>,
    ) -> &mut Self {
        self.add(
            name,
            number.map(|number| Value::Scalar(Scalar::Decimal(number))),
        )
    }

    pub(in crate::import) fn add_date(&mut self, name: &str, day: Option<Date>) -> &mut Self {
        self.add(name, day.map(|day| Value::Scalar(Scalar::Date(day))))
    }

    pub(in crate::import) fn add_moment(
        &mut self,
        name: &str,
        moment: Option<Moment>,
    ) -> &mut Self {
        self.add(
            name,
            moment.map(|moment| Value::Scalar(Scalar::Instant(moment))),
        )
    }

    /// Adds a value, if there is one, as the field `name`. A name that is taken gets a number, as
    /// in `phone_2`, and the reserved name `id` is replaced by [`SOURCE_ID`].
    pub(in crate::import) fn add(&mut self, name: &str, value: Option<Value>) -> &mut Self {
        let Some(value) = value else {
            return self;
        };
        // This only bounds memory: a record with far fewer fields is already skipped and reported.
        if self.fields.len() >= PROPERTIES_PER_CARD_MAX {
            return self;
        }

        let name = self.next_field_name(if name == ID_FIELD { SOURCE_ID } else { name });
        self.fields.push((
            FieldName::parse(&name).expect("plain names are field names"),
            value,
        ));
        self
    }

    /// The field name that the next value for `name` would get: `name` itself if it is unused, or
    /// else `name` with the next number, as in `phone_2`.
    pub(in crate::import) fn next_field_name(&self, name: &str) -> String {
        let number = |(field, _): &(FieldName, Value)| match field.as_str().strip_prefix(name)? {
            "" => Some(1),
            rest => rest.strip_prefix('_')?.parse::<u32>().ok(),
        };
        let highest = self.fields.iter().filter_map(number).max();
        numbered_name(name, highest.map_or(1, |highest| highest as usize + 1))
    }

    pub(in crate::import) const fn line(&self) -> u64 {
        self.line
    }

    /// The value of a field as text; empty if there is none.
    pub(in crate::import) fn get(&self, name: &str) -> String {
        field_text(&self.fields, name).unwrap_or_default()
    }
}

/// The rows of one file, which become records when it is finished.
pub(in crate::import) struct Entries {
    kind: Kind,
    identifying_fields: &'static [&'static str],
    drafts: RowDrafts,
    collected: Collector,
}

impl Entries {
    /// Starts collecting rows of `kind`. They are identified by their day and the fields in
    /// `identifying_fields`. Only the size of `file` is used, to set the budget.
    pub(in crate::import) fn new(
        file: &[u8],
        kind: &str,
        identifying_fields: &'static [&'static str],
    ) -> Self {
        let kind = Kind::parse(kind).expect("readers name built-in kinds");
        Self {
            kind,
            identifying_fields,
            drafts: RowDrafts::default(),
            collected: Collector::for_file(file),
        }
    }

    pub(in crate::import) fn for_payments(file: &[u8]) -> Self {
        Self::new(file, "transaction", &PAYMENT_TEXT_FIELDS)
    }

    pub(in crate::import) fn for_readings(file: &[u8]) -> Self {
        Self::new(file, "consumption", &READING_KEY_FIELDS)
    }

    pub(in crate::import) fn skip(&mut self, line: u64, reason: Reason) {
        self.collected.skip(Position::Line(line), reason);
    }

    /// Adds a row. A payment or reading that lacks its date or amount is reported and skipped.
    /// Fails if the file has too many rows.
    pub(in crate::import) fn push(&mut self, entry: Entry) -> Result<(), ImportError> {
        if self.drafts.len() >= RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }

        let is_payment = self.kind.as_str() == "transaction";
        let day = ["date", "from"]
            .iter()
            .find_map(|field| entry.get(field).get(..10).map(str::to_owned));
        let amount = Decimal::parse(&entry.get("amount"));
        let needs_day_and_amount = is_payment || self.kind.as_str() == "consumption";
        if needs_day_and_amount && (day.is_none() || amount.is_none()) {
            let reason = if day.is_none() {
                Reason::NoDay {}
            } else {
                Reason::NoAmount {}
            };
            self.skip(entry.line, reason);
            return Ok(());
        }

        let texts = self
            .identifying_fields
            .iter()
            .map(|field| fold_text(&entry.get(field)))
            .filter(|text| !text.is_empty());
        // A payment is identified by its best text alone, and any other row by all its texts.
        let identifying_text = texts
            .take(if is_payment { 1 } else { usize::MAX })
            .collect::<Vec<_>>()
            .join("|");
        let identifying_text = entry
            .identifying_text
            .as_deref()
            .map_or(identifying_text, fold_text);
        let account = fold_text(&entry.get("account"));
        let position = Position::Line(entry.line);
        let check_value = |(name, value): (FieldName, Value)| {
            self.collected
                .check_value(value, &position, name.as_str())
                .map(|value| (name, value))
        };
        let fields: Vec<_> = entry.fields.into_iter().filter_map(check_value).collect();

        let draft = RowDraft {
            line: entry.line,
            raw_amount: None,
            amount: if is_payment { amount } else { None },
            balance: None,
            day: day.as_deref(),
            account: &account,
            identifying_text: Some(&identifying_text),
            source_id: entry
                .source_id
                .as_ref()
                .map(|(title, value)| (title.as_str(), value.as_str())),
            about: None,
            content: content_digest(&fields),
        };
        self.drafts.push(draft, &fields);
        Ok(())
    }

    /// Assigns the ids, and returns the records.
    pub(in crate::import) fn finish(
        mut self,
        format: Format,
    ) -> Result<EncodedImport, ImportError> {
        collect_records(&self.kind, self.drafts, HashMap::new(), &mut self.collected)?;
        Ok(self.collected.finish(format, Notes::default()))
    }
}
