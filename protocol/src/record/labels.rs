//! The spelling of fields that no schema knows, such as "Vin préféré" for `vin_prefere`.
//!
//! A field's name is ASCII. Its label is only shown, and decides nothing.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::FIELDS_PER_RECORD_MAX,
        path::{FieldName, Kind},
        value::{Scalar, Value},
    },
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// The field in which a record in the answer to a rights request lists the labels of its other
/// fields.
pub const THEIR_LABELS: &str = "their_labels";

/// The one row with all labels of a home.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Labels(pub BTreeMap<(Kind, FieldName), String>);

impl Coded for Labels {}

impl Labels {
    /// The name of the row.
    pub const ROW: &'static str = "records.labels";

    pub(crate) fn load_or_default(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(Self::ROW))?.unwrap_or_default())
    }

    /// Appends the field [`THEIR_LABELS`] to the fields of a record, with the labels of those
    /// fields and of no others. It does nothing if none has a label, the field exists already, or
    /// the record is full.
    pub(crate) fn attach_to(&self, kind: &Kind, fields: &mut Vec<(FieldName, Value)>) {
        let labels: Vec<Scalar> = fields
            .iter()
            .filter_map(|(name, _)| self.0.get(&(kind.clone(), name.clone())))
            .map(|label| Scalar::Text(label.clone()))
            .collect();

        let has_labels_field = fields.iter().any(|(name, _)| name.as_str() == THEIR_LABELS);
        if !labels.is_empty() && !has_labels_field && fields.len() < FIELDS_PER_RECORD_MAX {
            fields.push((FieldName::from_literal(THEIR_LABELS), Value::List(labels)));
        }
    }
}
