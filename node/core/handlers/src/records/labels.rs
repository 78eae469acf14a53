//! Stores the spelling of the labels that the user typed or imported, for as long as a record has
//! their field.

use allod_api::{Items, LabelJson, ListLabels};
use allod_messages::fields::is_spelling_of;
use allod_protocol::{
    model::{
        path::{FieldName, Kind},
        schema::Schema,
    },
    record::labels::Labels,
};

use crate::{
    index::with_index,
    server::{Api, Reply, rows::SingletonRow},
};

/// Every screen reads all labels. Further fields are called by their names.
const LABELS_MAX: usize = 500;

impl SingletonRow for Labels {
    const NAME: &'static str = Self::ROW;
}

/// Handles `GET /v1/labels`.
pub(super) async fn list_labels(api: Api, _: ListLabels) -> Reply<Items<LabelJson>> {
    let Labels(labels) = api.load_row().await?;
    let json = |((kind, field), label): ((Kind, FieldName), _)| LabelJson {
        kind: kind.into(),
        field: field.into(),
        label,
    };
    Ok(labels.into_iter().map(json).collect())
}

/// Stores labels for fields, such as "Numéro client" for a field whose name can't have accents or
/// spaces. It ignores a label that is not a spelling of its field's name, one for a field that a
/// schema defines, and any beyond `LABELS_MAX`.
pub async fn remember(api: &Api, mut new_labels: Vec<(Kind, FieldName, String)>) -> Reply<()> {
    new_labels.retain(|(kind, field, label)| {
        is_spelling_of(label, field.as_str())
            && Schema::for_kind(kind).is_none_or(|schema| schema.field(field).is_none())
    });
    if new_labels.is_empty() {
        return Ok(());
    }

    let add = move |Labels(labels): &mut Labels| {
        for (kind, field, label) in new_labels {
            if labels.len() < LABELS_MAX {
                labels.insert((kind, field), label);
            }
        }
    };
    api.change_row(add).await.map(drop)
}

/// Drops the labels that no record needs, of one kind or of all. A label alone can tell something
/// about a person.
pub async fn forget_unused(api: &Api, only_kind: Option<&Kind>) -> Reply<()> {
    let Labels(mut labels) = api.load_row().await?;
    labels.retain(|(kind, _), _| only_kind.is_none_or(|only_kind| only_kind == kind));
    if labels.is_empty() {
        return Ok(());
    }

    let unused = with_index(api, move |index| {
        labels.retain(|(kind, field), _| !index.has_field(kind.as_str(), field.as_str()));
        labels
    });
    let unused = unused.await?;
    api.shred_in_row(move |Labels(all): &mut Labels| all.retain(|key, _| !unused.contains_key(key)))
        .await
}
