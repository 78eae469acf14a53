//! The rows of a table that are not records yet, because their signs and ids depend on the other rows.
//!
//! They are kept encoded. Going through them allocates nothing, and leaves their fields as they are.

use allod_protocol::model::{
    path::FieldName,
    value::{Decimal, Scalar, Value},
};
use serde::{Deserialize, Serialize};

use super::{money::Paid, signs::Reading};
use crate::import::{
    digest::Digest,
    records::{Blocks, Words},
};

const SOUND: &str = "a draft was encoded here";

/// A row without its fields.
#[derive(Serialize, Deserialize)]
pub(super) struct RowDraft<'d> {
    pub(super) line: u64,
    pub(super) paid: Option<Paid>,
    /// A payment's signed amount, once the table's sign convention is known.
    pub(super) amount: Option<Decimal>,
    pub(super) balance: Option<Decimal>,
    pub(super) day: Option<&'d str>,
    pub(super) account: &'d str,
    /// The text that identifies the row together with its date, account and amount.
    pub(super) told_by: Option<&'d str>,
    /// The title of the identifier column, and this row's value in it.
    pub(super) given: Option<(&'d str, &'d str)>,
    pub(super) about: Option<&'d str>,
    pub(super) content: Digest,
}

/// The rows in the order of the file.
#[derive(Default)]
pub(super) struct RowDrafts {
    /// What is decided about the amounts so far. It applies to each row as it is read.
    pub(super) reading: Reading,
    /// Whether any row has a balance, and whether any has a fee.
    pub(super) have_balances: bool,
    pub(super) have_fees: bool,
    words: Words,
    rows: Blocks,
    scratch: Vec<u8>,
}

impl RowDrafts {
    /// Adds a row. Its balance is taken from its fields.
    pub(super) fn push(&mut self, mut draft: RowDraft<'_>, fields: &[(FieldName, Value)]) {
        if let Some((_, Value::Scalar(Scalar::Decimal(balance)))) =
            fields.iter().find(|(name, _)| name.as_str() == "balance")
        {
            (draft.balance, self.have_balances) = (Some(*balance), true);
        }
        self.have_fees |= draft.paid.is_some_and(|paid| paid.fee.is_some());
        self.scratch.clear();
        bincode::serde::encode_into_std_write(&draft, &mut self.scratch, bincode::config::standard()).expect(SOUND);
        self.words.put_fields(&mut self.scratch, fields);
        self.rows.push(&self.scratch);
    }

    /// Frees the memory of the rows before this one, if it is called for each row in turn.
    pub(super) fn free_before(&mut self, index: usize) {
        self.rows.free_before(index);
    }

    pub(super) const fn len(&self) -> usize {
        self.rows.len()
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub(super) fn get(&self, index: usize) -> RowDraft<'_> {
        self.split(index).0
    }

    pub(super) fn with_fields(&self, index: usize) -> (RowDraft<'_>, Vec<(FieldName, Value)>) {
        let (draft, mut rest) = self.split(index);
        let mut fields = self.words.take_fields(&mut rest, Some).expect(SOUND);
        self.reading.complete(&draft, &mut fields);
        (draft, fields)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = RowDraft<'_>> {
        (0..self.len()).map(|index| self.get(index))
    }

    fn split(&self, index: usize) -> (RowDraft<'_>, &[u8]) {
        let bytes = self.rows.get(index);
        let (mut draft, read) =
            bincode::serde::borrow_decode_from_slice(bytes, bincode::config::standard()).expect(SOUND);
        self.reading.apply(&mut draft);
        (draft, &bytes[read..])
    }
}
