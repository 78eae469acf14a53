//! Lends the records that a company's answer brought to another peer.

use std::collections::BTreeSet;

use allod_api::{
    FieldJson, Lend, LendRightValues, LentRightValuesJson, convert_all, retain_lendable,
};
use allod_messages::fields::split_path;
use allod_protocol::{
    exchanges::rights::{ListArrivedFields, path_covers},
    model::{limits::SELECTORS_MAX, path::Selector},
    step::command::Mode,
};
use itertools::Itertools;

use crate::{
    grants,
    server::{Api, Reply, input::require_purpose, parse_optional_timestamp},
};

/// Handles `POST /v1/rights/{id}/lend`.
pub(super) async fn lend_right_values(
    api: Api,
    request: LendRightValues,
) -> Reply<LentRightValuesJson> {
    let purpose = require_purpose(&request.purpose)?;
    let until = parse_optional_timestamp(&request.until)?;
    let arrived = api.output(ListArrivedFields(request.id)).await?;
    let mut values = retain_lendable(convert_all(arrived));
    let left_out = retain_selected(&mut values, &request.paths);

    let mut grants = Vec::new();
    if !request.dry_run {
        for chunk in values.chunks(SELECTORS_MAX) {
            // She chooses column by column, so an address gets no line that she has left out.
            let selectors = chunk.iter().map(|value| &value.path).collect_vec();
            let loan = Lend::new(&request.peer, selectors, purpose.clone())
                .until(until)
                .mode(Mode::Once)
                .exact(true);
            grants.push(grants::grant(api.clone(), loan).await?);
        }
    }
    Ok(LentRightValuesJson {
        values,
        left_out: left_out.into_iter().collect(),
        grants,
    })
}

/// Removes the values that `paths` don't select, and the sensitive ones whose field no path names.
/// No paths select everything. Returns the selectors of the sensitive ones that were left out.
fn retain_selected(values: &mut Vec<FieldJson>, paths: &[String]) -> BTreeSet<String> {
    let mut left_out = BTreeSet::new();
    values.retain(|value| {
        let (kind, id, field) = split_path(&value.path);
        let matching = paths
            .iter()
            .filter(|path| path_covers(path, kind, id, field))
            .collect_vec();
        if !paths.is_empty() && matching.is_empty() {
            return false;
        }

        let is_sensitive = value
            .path
            .parse::<Selector>()
            .is_ok_and(|selector| selector.is_sensitive());
        let is_named = matching.iter().any(|path| {
            let (_, _, named_field) = split_path(path);
            named_field == field
        });
        if is_sensitive && !is_named {
            left_out.insert(format!("{kind}/*/{field}"));
            return false;
        }
        true
    });
    left_out
}
