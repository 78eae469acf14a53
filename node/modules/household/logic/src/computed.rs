//! Puts computed answers beside the node's own fields, for the routes that read and lend them.
//!
//! A computed answer is a value that the node derives from the person's records, such as her yearly
//! use of electricity. The engine stores each value that is disclosed. One that comes from imports
//! is then "fixed", and can't change for the rest of that month. Any other is computed when it is
//! needed.

use allod_api::{YEARLY_KWH, YEARLY_KWH_RANGE};
use allod_finance::computed::{self, AsOf, MissingData};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_protocol::{
    model::{
        answer::{MonthlyAnswers, SOURCE_COMPUTED},
        path::{Path, RecordPath, Selector},
        refusal::Refusal,
        relay::ComputedAnswer,
        time::Timestamp,
        value::{Scalar, Value},
    },
    record::answers::{FixedAnswer, ListFixedAnswers},
    step::command::{self, FieldView, OnMissingField},
};
use allod_runtime::failure::NodeRefusal;
use allod_search::Index;
use allod_text::answers::YEARLY_MAX_KWH;
use jiff::civil::Date;
use strum::IntoEnumIterator;

use crate::books::cache::Indexed;

/// The yearly usage is disclosed as a multiple of this.
const YEARLY_STEP_KWH: i64 = 500;

/// One answer as it would be disclosed now.
pub struct AnswerState {
    pub answer: ComputedAnswer,
    pub value: Result<Scalar, MissingData>,
    /// Whether this value was disclosed this month.
    pub is_fixed: bool,
    /// Whether it comes from what the person typed, and so follows her corrections.
    is_typed: bool,
}

/// The present month, by the node's clock and time zone.
pub fn current_month(api: &Api) -> AsOf {
    AsOf::month_containing(api.now(), api.system().zone())
}

/// Returns the value that each of these computed answers would be disclosed with, in their order:
/// the stored one if it comes from imports and was already disclosed in the month `as_of`, or else a
/// fresh one. It stores nothing.
///
/// # Errors
/// The node is a company's, whose records are about other people.
pub async fn evaluate(
    api: &Api,
    as_of: &AsOf,
    answers: &[ComputedAnswer],
) -> Reply<Vec<AnswerState>> {
    if answers.is_empty() {
        return Ok(Vec::new());
    }
    if api.is_company() {
        return Err(Refusal::AnswersOfPersons {}.into());
    }

    let fixed = api.output(ListFixedAnswers).await?;
    let as_of = as_of.clone();
    let answers = answers.to_vec();
    with_index(api, move |index| {
        let index = &mut Indexed(index);
        let evaluate_one = |answer| {
            let disclosed = fixed
                .iter()
                .rfind(|fixed| fixed.is_for(answer, as_of.month()))
                .map(|fixed| &fixed.value);
            let typed = compute_from_typed(index, answer, &as_of);
            let is_typed = typed.is_some();
            let value = typed
                .or_else(|| disclosed.cloned().map(Ok))
                .unwrap_or_else(|| computed::compute(index, answer, &as_of));
            AnswerState {
                answer,
                is_fixed: disclosed.is_some() && disclosed == value.as_ref().ok(),
                is_typed,
                value,
            }
        };
        answers.into_iter().map(evaluate_one).collect()
    })
    .await
}

/// Computes an answer from what the person typed. Returns `None` for one that comes from imports.
///
/// The yearly energy use that she typed counts only while meter readings are missing. It is rounded
/// to the nearest [`YEARLY_STEP_KWH`] and capped, as a computed one is.
fn compute_from_typed(
    index: &mut Indexed<'_>,
    answer: ComputedAnswer,
    as_of: &AsOf,
) -> Option<Result<Scalar, MissingData>> {
    if !answer.drifts_with_imports() {
        return Some(computed::compute(index, answer, as_of));
    }
    if answer != ComputedAnswer::EnergyYearly || computed::compute(index, answer, as_of).is_ok() {
        return None;
    }

    let kwh = typed_kwh(index.0)?;
    let rounded = (i64::from(kwh) + YEARLY_STEP_KWH / 2) / YEARLY_STEP_KWH * YEARLY_STEP_KWH;
    let capped = rounded.min(YEARLY_MAX_KWH);
    Some(Ok(Scalar::Integer(capped.into())))
}

/// The electricity that the user says they use in a year.
pub fn typed_kwh(index: &Index) -> Option<u32> {
    let (record, field) = YEARLY_KWH.rsplit_once('/')?;
    index
        .field_text(record, field)?
        .parse()
        .ok()
        .filter(|kwh| YEARLY_KWH_RANGE.contains(kwh))
}

/// The answers that a grant of these selectors discloses, for [`command::WithAnswers`].
///
/// # Errors
/// A selector has a `*` or an unknown name, or an answer lacks its inputs.
pub async fn answers_to_lend(api: &Api, selectors: &[Selector]) -> Reply<MonthlyAnswers> {
    evaluate_selectors(api, &current_month(api), selectors, OnMissingField::Refuse).await
}

/// Evaluates the answers that these selectors name. `missing` says whether one that is unknown or
/// lacks its inputs is skipped or refused.
async fn evaluate_selectors(
    api: &Api,
    as_of: &AsOf,
    selectors: &[Selector],
    missing: OnMissingField,
) -> Reply<MonthlyAnswers> {
    let mut answers = Vec::new();
    for selector in selectors {
        match ComputedAnswer::from_selector(selector) {
            Ok(answer) => answers.extend(answer),
            Err(refusal) if missing == OnMissingField::Refuse => return Err(refusal.into()),
            Err(_) => {}
        }
    }

    let mut found = MonthlyAnswers {
        month: as_of.month(),
        values: Vec::new(),
        typed: Vec::new(),
    };
    if missing == OnMissingField::Skip && api.is_company() {
        return Ok(found);
    }

    for state in evaluate(api, as_of, &answers).await? {
        let answer = state.answer;
        if state.is_typed {
            found.typed.push(answer);
        }
        match state.value {
            Ok(value) => found.values.push((answer, value)),
            Err(_) if missing == OnMissingField::Skip => {}
            Err(missing_input) => {
                let path = answer.as_str().to_owned();
                let missing = missing_input.as_str().to_owned();
                return Err(NodeRefusal::AnswerLacks { path, missing }.into());
            }
        }
    }
    Ok(found)
}

/// Adds the computed answers that `selectors` name to `views`, which is the engine's preview of the
/// stored fields. `missing` says whether an answer without a value is skipped or refused.
pub async fn add_to_preview(
    api: &Api,
    selectors: &[Selector],
    missing: OnMissingField,
    views: &mut Vec<FieldView>,
) -> Reply<()> {
    let as_of = current_month(api);

    // An older home may have a record at an answer's path, which is never lent.
    views.retain(|view| {
        view.selector
            .as_ref()
            .is_none_or(|selector| !selector.kind().is_computed())
    });

    let found = evaluate_selectors(api, &as_of, selectors, missing).await?;
    for (answer, value) in found.values {
        views.push(FieldView {
            selector: Some(answer.selector()),
            ..answer_view(answer, value, as_of.start_of(as_of.first_day))
        });
    }
    Ok(())
}

/// Reads paths of the node's own data, of which some name computed answers. A record such as
/// `answer/age` gives its answers that have a value. Returns `None` if no path names an answer, and
/// the caller then asks the engine.
pub async fn read_paths(api: &Api, paths: &[Path]) -> Reply<Option<Vec<FieldView>>> {
    if !paths.iter().any(|path| record_of(path).kind.is_computed()) {
        return Ok(None);
    }

    let mut views = Vec::new();
    let month = current_month(api);
    for path in paths {
        views.extend(read_path(api, &month, path).await?);
    }
    Ok(Some(views))
}

fn record_of(path: &Path) -> &RecordPath {
    match path {
        Path::Record(record) => record,
        Path::Field(field) => &field.record,
    }
}

/// Reads one path, which names answers or stored fields.
async fn read_path(api: &Api, month: &AsOf, path: &Path) -> Reply<Vec<FieldView>> {
    let selectors: Vec<Selector> = match path {
        Path::Field(field) if field.record.kind.is_computed() => {
            vec![Selector::Field(field.clone())]
        }
        _ => ComputedAnswer::iter()
            .filter(|answer| *path == Path::Record(answer.path().record))
            .map(ComputedAnswer::selector)
            .collect(),
    };

    if selectors.is_empty() {
        if let Path::Record(record) = path
            && record.kind.is_computed()
        {
            return Err(Refusal::NoSuchAnswer {
                path: record.to_string(),
            }
            .into());
        }
        return api
            .output(command::Get::new(vec![path.clone()], None))
            .await;
    }

    let mut found = evaluate_selectors(api, month, &selectors, OnMissingField::Skip).await?;
    if found.values.is_empty() {
        // This fails with the reason why there is no value.
        found = evaluate_selectors(api, month, &selectors, OnMissingField::Refuse).await?;
    }

    let at = month.start_of(month.first_day);
    Ok(found
        .values
        .into_iter()
        .map(|(answer, value)| answer_view(answer, value, at))
        .collect())
}

/// Lists the values with which the computed answer at `path` was disclosed, newest first. Returns
/// `None` if `path` names no computed answer.
pub async fn history(api: &Api, path: &str) -> Reply<Option<Vec<FieldView>>> {
    let Some(answer) = ComputedAnswer::parse(path) else {
        return Ok(None);
    };

    let fixed = api.output(ListFixedAnswers).await?;
    let versions = fixed.iter().filter(|fixed| fixed.answer == answer);
    let mut views = Vec::new();
    for (fixed, version) in versions.zip(1..) {
        views.push(FieldView {
            version,
            ..fixed_view(api, fixed)
        });
    }
    views.reverse();
    Ok(Some(views))
}

/// Presents a stored, already disclosed answer as a field, dated to the start of its month.
fn fixed_view(api: &Api, fixed: &FixedAnswer) -> FieldView {
    let first_day = Date::new(fixed.month.year, fixed.month.month, 1).unwrap_or_default();
    answer_view(
        fixed.answer,
        fixed.value.clone(),
        current_month(api).start_of(first_day),
    )
}

/// Presents a computed answer as a field with version 1, written at `at`.
fn answer_view(answer: ComputedAnswer, value: Scalar, at: Timestamp) -> FieldView {
    FieldView::new(
        answer.as_str().to_owned(),
        Value::Scalar(value),
        1,
        at,
        SOURCE_COMPUTED.to_owned(),
    )
}

/// Returns each computed answer with the value that would be disclosed now, or `None` if its inputs
/// are missing. A company's node has no values. It stores nothing.
pub async fn current_values(api: &Api) -> Reply<Vec<(ComputedAnswer, Option<Scalar>)>> {
    if api.is_company() {
        return Ok(ComputedAnswer::iter()
            .map(|answer| (answer, None))
            .collect());
    }

    let answers: Vec<_> = ComputedAnswer::iter().collect();
    let states = evaluate(api, &current_month(api), &answers).await?;
    Ok(states
        .into_iter()
        .map(|state| (state.answer, state.value.ok()))
        .collect())
}
