//! The rows of a table that are not records yet, because their signs and ids depend on the other
//! rows.
//!
//! They are kept encoded. Going through them allocates nothing, and leaves their fields as they
//! are.

use allod_protocol::model::{
    path::FieldName,
    value::{Decimal, Scalar, Value},
};
use allod_text::vocabulary::Direction;
use serde::{Deserialize, Serialize};

use super::money::{RawAmount, is_zero};
use crate::import::{
    cell_parsing::Amount,
    digest::Digest,
    records::{Blocks, Dictionary},
};

const ENCODED_HERE: &str = "a draft was encoded here";

/// A row without its fields.
#[derive(Serialize, Deserialize)]
pub(super) struct RowDraft<'d> {
    pub(super) line: u64,
    pub(super) raw_amount: Option<RawAmount>,
    /// A payment's signed amount, once the table's sign convention is known.
    pub(super) amount: Option<Decimal>,
    pub(super) balance: Option<Decimal>,
    pub(super) day: Option<&'d str>,
    pub(super) account: &'d str,
    /// The text that identifies the row together with its date, account and amount.
    pub(super) identifying_text: Option<&'d str>,
    /// The title of the identifier column, and this row's value in it.
    pub(super) source_id: Option<(&'d str, &'d str)>,
    pub(super) about: Option<&'d str>,
    pub(super) content: Digest,
}

/// The encoded rows of one file, in its order. They are filled while the file is read, and freed
/// one by one as they become records.
#[derive(Default)]
pub(super) struct RowDrafts {
    /// What is decided about the amounts so far. It applies to each row as it is read.
    pub(super) rules: AmountRules,
    /// Whether any row has a balance, and whether any has a fee.
    pub(super) have_balances: bool,
    pub(super) have_fees: bool,
    words: Dictionary,
    rows: Blocks,
    scratch: Vec<u8>,
}

impl RowDrafts {
    /// Encodes a row with its fields, and appends it. The draft's balance is taken from the field
    /// `balance`.
    pub(super) fn push(&mut self, mut draft: RowDraft<'_>, fields: &[(FieldName, Value)]) {
        if let Some((_, Value::Scalar(Scalar::Decimal(balance)))) =
            fields.iter().find(|(name, _)| name.as_str() == "balance")
        {
            draft.balance = Some(*balance);
            self.have_balances = true;
        }

        self.have_fees |= draft.raw_amount.is_some_and(|paid| paid.fee.is_some());
        self.scratch.clear();
        bincode::serde::encode_into_std_write(
            &draft,
            &mut self.scratch,
            bincode::config::standard(),
        )
        .expect(ENCODED_HERE);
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
        self.decode(index).0
    }

    /// Decodes the row at `index` together with its fields, to which the table's rules for amounts
    /// are applied.
    pub(super) fn with_fields(&self, index: usize) -> (RowDraft<'_>, Vec<(FieldName, Value)>) {
        let (draft, mut rest) = self.decode(index);
        let mut fields = self.words.take_fields(&mut rest, Some).expect(ENCODED_HERE);
        self.rules.complete_fields(&draft, &mut fields);
        (draft, fields)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = RowDraft<'_>> {
        (0..self.len()).map(|index| self.get(index))
    }

    /// Decodes a row, and returns it with the encoded fields that follow it.
    fn decode(&self, index: usize) -> (RowDraft<'_>, &[u8]) {
        let bytes = self.rows.get(index);
        let (mut draft, length) =
            bincode::serde::borrow_decode_from_slice(bytes, bincode::config::standard())
                .expect(ENCODED_HERE);
        self.rules.apply(&mut draft);
        (draft, &bytes[length..])
    }
}

/// A table's sign convention.
///
/// Money out has a usual sign, and so has money in. An amount with the other sign is a reversal.
#[derive(Clone, Copy, Default)]
pub(super) struct SignConvention {
    pub(super) out_has_minus: bool,
    pub(super) in_has_minus: bool,
    /// Whether an amount with neither a direction nor a minus is money out.
    pub(super) plus_is_out: bool,
}

impl SignConvention {
    /// Whether an amount has the sign that is unusual for its direction.
    pub(super) fn is_reversal(self, amount: Amount) -> bool {
        let usually_has_minus = match amount.direction {
            Some(Direction::Out) => self.out_has_minus,
            Some(Direction::In) => self.in_has_minus,
            None => return false,
        };
        !is_zero(amount.magnitude) && usually_has_minus != amount.is_negative
    }

    /// The amount as it is stored, which is negative for money out.
    pub(super) fn signed(self, amount: Amount) -> Decimal {
        let is_out = match amount.direction {
            Some(direction) => (direction == Direction::Out) != self.is_reversal(amount),
            None => amount.is_negative != self.plus_is_out,
        };
        if is_out {
            amount.magnitude.negated()
        } else {
            amount.magnitude
        }
    }
}

/// What is decided about a table's amounts.
#[derive(Default)]
pub(super) struct AmountRules {
    pub(super) signs: Option<SignConvention>,
    /// Whether a word in each row gives its direction.
    pub(super) has_direction_words: bool,
    /// The field that names the payer, if payer and payee have a column each.
    pub(super) payer: Option<FieldName>,
    /// Whether a fee usually has a minus. It is `None` unless fees were charged on top of the
    /// amounts.
    pub(super) fees_have_minus: Option<bool>,
    pub(super) is_in_cents: bool,
}

impl AmountRules {
    /// Computes a row's signed `amount` from the amount as it was written. A fee that was charged
    /// on top is subtracted, and cents are converted to whole units, in the balance too.
    fn apply(&self, draft: &mut RowDraft<'_>) {
        if let (Some(signs), Some(paid)) = (self.signs, &mut draft.raw_amount) {
            let amount = signs.signed(paid.amount);
            if self.has_direction_words && !paid.is_by_type {
                paid.is_marked_out = amount.is_negative();
            }
            draft.amount = match (paid.fee, self.fees_have_minus) {
                (Some(fee), Some(has_minus)) => {
                    amount.checked_add(if has_minus { fee } else { fee.negated() })
                }
                _ => Some(amount),
            };
        }
        if self.is_in_cents {
            draft.amount = draft.amount.map(cents_to_units);
            draft.balance = draft.balance.map(cents_to_units);
        }
    }

    /// Completes the fields of a payment once its sign is known. For money in, the payer becomes
    /// the `counterparty`, and the payee moves to `recipient`. A balance or a fee in cents is
    /// converted, and the field `amount` is added.
    fn complete_fields(&self, draft: &RowDraft<'_>, fields: &mut Vec<(FieldName, Value)>) {
        let Some(signs) = self.signs else { return };
        // The payer is the counterparty of money in.
        let is_in = || {
            draft
                .raw_amount
                .is_some_and(|paid| !signs.signed(paid.amount).is_negative())
        };
        if let Some(payer) = self.payer.as_ref()
            && is_in()
        {
            let index_of = |name: &str| fields.iter().position(|(field, _)| field.as_str() == name);
            if let (Some(payer), Some(payee), None) = (
                index_of(payer.as_str()),
                index_of("counterparty"),
                index_of("recipient"),
            ) {
                let other_side = fields[payer].1.clone();
                let recipient = std::mem::replace(&mut fields[payee].1, other_side);
                if payer != payee {
                    fields.push((field_name("recipient"), recipient));
                }
            }
        }

        if self.is_in_cents {
            for (name, value) in fields.iter_mut() {
                if let ("balance" | "fee", Value::Scalar(Scalar::Decimal(number))) =
                    (name.as_str(), value)
                {
                    *number = cents_to_units(*number);
                }
            }
        }

        if let Some(amount) = draft.amount {
            fields.push((field_name("amount"), Value::Scalar(Scalar::Decimal(amount))));
        }
    }
}

/// Divides a whole number by 100. A number with a fraction stays as it is.
fn cents_to_units(number: Decimal) -> Decimal {
    number
        .to_string()
        .parse()
        .map_or(number, |cents| Decimal::new(cents, 2))
}

/// Converts a name that is known to be valid.
pub(super) fn field_name(name: &str) -> FieldName {
    FieldName::parse(name).expect("this is a name")
}
